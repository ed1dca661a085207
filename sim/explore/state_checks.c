#include "explore/state_checks.h"

#include "explore/elections.h"
#include "explore/judge.h"
#include "explore/node_desk.h"
#include "explore/process_steps.h"
#include "observe/improvised_lock.h"

static electorate electorate_of(const node_steps *s, const uint32_t *row, uint32_t n)
{
    electorate e = {.count = n};
    for (uint32_t i = 0; i < n; i++) {
        e.nodes[i] = node_steps_view(s, row[i]);
    }
    return e;
}

search_end state_brief_violation(const search_options *o, const node_steps *s, const uint32_t *row,
                                 uint32_t n, uint32_t node, node_rights brief)
{
    const bool holds = brief.held != 0 && !o->may_overlap;
    const bool leads = brief.leads && (o->elects & ONE_LEADER_PER_TERM);
    for (uint32_t i = 0; holds && i < n; i++) {
        const node_view *v = node_steps_view(s, row[i]);
        if (i != node && (brief.held & (v->held | v->stray) & (brief.writes | v->writes))) {
            return SEARCH_OVERLAP;
        }
    }
    const electorate e = electorate_of(s, row, n);
    return leads && election_has_rival(&e, node) ? SEARCH_TWO_LEADERS : SEARCH_COMPLETE;
}

static bool are_in_conflict(const search_options *o, node_rights a, node_rights b)
{
    const bool overlap = (a.held & b.held & (a.writes | b.writes)) != 0;
    return (overlap && !o->may_overlap) ||
           (overlap && (a.fencing & b.fencing) && judge_contains(o->judge, &fencing_safe)) ||
           (a.leads && b.leads && (o->elects & ONE_LEADER_PER_TERM));
}

void state_compare_rights(const search_options *o, node_steps *s, node_rights brief, uint32_t rival,
                          node_rights of_rival)
{
    if (are_in_conflict(o, brief, of_rival)) {
        node_steps_omit(s, OMITS_BRIEF_RIGHT);
    }
    if (brief.readable != 0) {
        const node_marks *m = node_steps_marks(s, rival);
        const uint32_t shared = brief.readable & (of_rival.readable | m->readable);
        if (shared & (brief.writable | of_rival.writable | m->writable)) {
            node_steps_omit(s, OMITS_OWN_MARKS);
        }
    }
}

bool state_calls_election(const search_options *o, const node_steps *s, const uint32_t *row,
                          uint32_t n, uint32_t node)
{
    if (!o->calls_elections) {
        return false;
    }
    const electorate e = electorate_of(s, row, n);
    return election_is_called(&e, node);
}

/* ------------------------------------------------------------------------------- processes */

/* The process as a number; see process_steps.h. */
static uint32_t process_in(const uint32_t *row, uint32_t n, uint32_t process)
{
    return row[n * (n + 1) + process];
}

/* The next step of the process, if it accesses a word; otherwise NULL. */
static const process_view *next_access(const process_steps *p, uint32_t number)
{
    const process_view *v = process_steps_view(p, number);
    return number != 0 && !process_waits(number) && v->word != 0 ? v : NULL;
}

/* Would the access write, if it were the next step? A compare-and-swap that fails only reads. */
static bool writes_now(const process_steps *p, node_steps *s, const uint32_t *nodes,
                       const process_view *v)
{
    uint32_t size;
    const process_call *c = process_steps_call(p, v->call, &size);
    if (c->op != DASIM_COMPARE_AND_SWAP) {
        return c->op != DASIM_LOAD;
    }
    const int64_t expected = dasim_update_of(&c->call).word;
    const node_view *node = node_steps_view(s, nodes[c->node]);
    bool can_step = node->is_up && !node->is_paused;
    uint32_t index = can_step ? node_steps_take(s, nodes[c->node], INPUT_CALL + v->call) : 0;
    const node_result *r = node_steps_result(s, index);
    return index != 0 && r->answers > 0 &&
           process_steps_result(p, node_steps_answer(s, r->first_answer)->answer) == expected;
}

/* If two accesses are possible at the same time, nothing orders them. And if nothing orders two
 * accesses of a run, then there is a run in which both are possible at the same time; for the
 * exceptions, see hidden_races.h. */
bool state_race(const process_steps *p, node_steps *s, const uint32_t *nodes,
                const uint32_t *numbers, uint32_t race[2])
{
    for (uint32_t i = 0; i < process_steps_count(p); i++) {
        const process_view *a = next_access(p, numbers[i]);
        for (uint32_t k = 0; a && k < i; k++) {
            const process_view *b = next_access(p, numbers[k]);
            if (b && b->word == a->word && !(a->is_atomic && b->is_atomic) &&
                (writes_now(p, s, nodes, a) || writes_now(p, s, nodes, b))) {
                race[0] = k;
                race[1] = i;
                return true;
            }
        }
    }
    return false;
}

static bool has_failed(const search_options *o, const uint32_t *row, uint32_t n)
{
    bool has = false;
    for (uint32_t i = 0; i < process_steps_count(o->processes); i++) {
        has |= process_steps_view(o->processes, process_in(row, n, i))->next == PROCESS_FAILS;
    }
    return has;
}

/* A bit for each process that waits for a lock that it cannot receive, even if further requests
 * reach the servers: its holders have ended, or wait in the same way.
 *
 * An attempt counts as a wait. It matters only in a cycle of states in which the process makes no
 * other call. A write can get room from any of its readers that is not locked out. */
static uint32_t locked_out(const process_steps *p, const uint32_t *numbers)
{
    uint32_t count = process_steps_count(p), before, alive = 0, writers = 0, out = 0;
    for (uint32_t i = 0; i < count; i++) {
        if (numbers[i] != 0) {
            alive |= 1u << i;
            writers |= (uint32_t)process_steps_waits_for_room(p, numbers[i]) << i;
            out |= (uint32_t)(process_steps_waits_for_lock(p, numbers[i]) ||
                              process_steps_tries_lock(p, numbers[i]))
                   << i;
        }
    }
    out |= writers;
    do {
        before = out;
        for (uint32_t i = 0; i < count; i++) {
            if ((writers >> i & 1) && (process_steps_view(p, numbers[i])->readers & alive & ~out)) {
                out &= ~(1u << i);
            }
            uint32_t holders = 0;
            for (uint32_t k = 0; ((out & ~writers) >> i & 1) && k < count; k++) {
                bool holds =
                    numbers[k] != 0 && process_steps_is_blocked_by(p, numbers[i], numbers[k]);
                holders |= (uint32_t)holds << k;
            }
            out &= ~((uint32_t)(holders != 0 && (holders & out) == 0) << i);
        }
    } while (out != before);
    return out;
}

/* A server is meant to wait for requests, but not in a deadlock, nor for a memory. */
uint16_t state_processes_left(const search_options *o, const uint32_t *row, uint32_t n)
{
    uint32_t left = 0;
    bool server_waits = false;
    if (!(o->promises & EVERY_PROCESS_ENDS)) {
        return 0;
    }
    for (uint32_t i = 0; i < process_steps_count(o->processes); i++) {
        uint32_t number = process_in(row, n, i);
        bool serves = number != 0 && process_steps_view(o->processes, number)->serves;
        bool accesses = serves && (process_steps_waits_in(o->processes, number, PROCESS_READS) ||
                                   process_steps_waits_in(o->processes, number, PROCESS_WRITES));
        left |= (uint32_t)((number != 0 && !serves) || accesses) << i;
        server_waits |=
            serves && (process_waits(number) || process_steps_tries_lock(o->processes, number));
    }
    return (uint16_t)(server_waits ? left | locked_out(o->processes, &row[n * (n + 1)]) : left);
}

/* A bit for each process that holds what this one waits for or tries to take. An improvised lock
 * keeps its holder when that ends. */
static uint32_t holders_for(const process_steps *p, const node_doubts *d, const uint32_t *numbers,
                            uint32_t process)
{
    uint32_t size, holders = 0, number = numbers[process];
    const process_call *c = process_steps_call(p, process_steps_view(p, number)->call, &size);
    if (c->improvised != 0 && c->improvised <= IMPROVISED_MAX) {
        int holder = improvised_lock_holder(d->locks[c->improvised - 1]);
        return holder >= 0 && c->op != DASIM_POST && c->op != DASIM_STORE ? 1u << holder : 0;
    }
    bool wants = process_steps_waits_for_lock(p, number) || process_steps_tries_lock(p, number);
    for (uint32_t k = 0; wants && k < process_steps_count(p); k++) {
        holders |= (uint32_t)(numbers[k] != 0 && process_steps_is_blocked_by(p, number, numbers[k]))
                   << k;
    }
    return holders;
}

/* A bit for each process that has the object of this one's call open, itself included. */
static uint32_t users_of(const process_steps *p, const uint32_t *numbers, uint32_t process)
{
    uint32_t users = 0;
    for (uint32_t k = 0; k < process_steps_count(p); k++) {
        users |= (uint32_t)(numbers[k] != 0 &&
                            process_steps_share_object(p, numbers[process], numbers[k]))
                 << k;
    }
    return users;
}

/* If the next step of the process only reads a word: a bit for each process that has its segment
 * open, itself included. A test-and-set counts: if no other call follows, it changes nothing. */
static uint32_t users_of_polled(const process_steps *p, node_steps *s, const uint32_t *nodes,
                                const uint32_t *numbers, uint32_t process)
{
    uint32_t size;
    const process_view *v = next_access(p, numbers[process]);
    bool polls = v && v->serves &&
                 (process_steps_call(p, v->call, &size)->op == DASIM_TEST_AND_SET ||
                  !writes_now(p, s, nodes, v));
    return polls ? users_of(p, numbers, process) : 0;
}

/* Of the `users` of a semaphore or a monitor: those that would post it. The best evidence counts:
 * they post it, or else have taken it, or else have it open. A process that takes and posts a
 * semaphore is no help while it waits. */
static uint32_t likely_posters(object_roles roles, uint32_t users, uint32_t waiting)
{
    if (roles.takers != 0 && (roles.posters & users)) {
        return roles.posters & users & ~(roles.takers & waiting);
    }
    return roles.have_taken & users ? roles.have_taken & users : users;
}

/* A bit for each process that waits for a semaphore or a condition which is not for requests, while
 * all that would post it wait in the same way. A known holder of a semaphore would post it, too.
 * Any other process can be the peer of a connection, and none that of a pipe without a name. */
static uint32_t unreachable_waiters(const process_steps *p, const uint32_t *numbers,
                                    const uint32_t *holders)
{
    uint32_t helpers[SEARCH_PROCESSES_MAX] = {0}, count = process_steps_count(p);
    uint32_t waiting = 0, alive = 0, out = 0, before;
    for (uint32_t i = 0; i < count; i++) {
        alive |= (uint32_t)(numbers[i] != 0) << i;
        waiting |= (uint32_t)process_waits(numbers[i]) << i;
    }
    for (uint32_t i = 0; i < count; i++) {
        if (numbers[i] != 0 && process_steps_waits_for_signal(p, numbers[i])) {
            const object_roles roles = process_steps_roles(p, numbers[i]);
            uint32_t users = users_of(p, numbers, i);
            uint32_t posters = roles.takers != 0 ? roles.posters & users : 0;
            bool has_client = (roles.posters & ~roles.takers & ~users) != 0;
            out |= (uint32_t)!is_for_requests(has_client, (users & ~(1u << i)) != 0, posters != 0)
                   << i;
            helpers[i] = likely_posters(roles, users, waiting) | holders[i];
        } else if ((waiting >> i & 1) && process_steps_view(p, numbers[i])->source != SOURCE_ANY) {
            helpers[i] = process_steps_view(p, numbers[i])->source == SOURCE_PEER ? alive : 0;
            out |= 1u << i;
        }
    }
    do {
        before = out;
        for (uint32_t i = 0; i < count; i++) {
            out &= ~((uint32_t)((helpers[i] & ~out) != 0) << i);
        }
    } while (out != before);
    return out;
}

/* A bit for each process that waits to open a named pipe which only such processes open, while one
 * of them on its node waits for another pipe. Each may be about to open the pipe of the other. */
static uint32_t stuck_openers(const process_steps *p, const uint32_t *numbers)
{
    uint32_t pipes[SEARCH_PROCESSES_MAX], count = process_steps_count(p), out = 0, before;
    for (uint32_t i = 0; i < count; i++) {
        pipes[i] = process_waits(numbers[i]) ? process_steps_view(p, numbers[i])->pipe : 0;
        out |= (uint32_t)(pipes[i] != 0) << i;
    }
    do {
        before = out;
        for (uint32_t i = 0; i < count; i++) {
            bool has_other = false;
            for (uint32_t k = 0; (out >> i & 1) && k < count; k++) {
                has_other |= (out >> k & 1) && pipes[k] != pipes[i] &&
                             process_steps_node(p, k) == process_steps_node(p, i);
            }
            if (!has_other || (process_steps_roles(p, numbers[i]).posters & ~out)) {
                out &= ~(1u << i);
            }
        }
    } while (out != before);
    return out;
}

/* Does the process look for a request, or wait for something that a request can bring? A lock and
 * an access to a memory do not count: a busy process waits for them in each round. */
static bool is_open_to_requests(const process_steps *p, const node_doubts *d,
                                const uint32_t *numbers, uint32_t process)
{
    uint32_t size, number = numbers[process];
    const process_view *v = process_steps_view(p, number);
    const process_call *c = process_steps_call(p, v->call, &size);
    if (c->kind != PROCESS_MAKES_CALL || process_steps_waits_for_lock(p, number)) {
        return false;
    }
    if (c->op == DASIM_WAIT && c->improvised != 0 && c->improvised <= IMPROVISED_MAX) {
        const bool only_polls = (c->call.flags & DASIM_WAIT_TRY) &&
                                !(process_steps_roles(p, number).posters >> process & 1);
        const uint32_t state = d->locks[c->improvised - 1];
        return only_polls || improvised_lock_brings_requests(state) ||
               (process_waits(number) && improvised_lock_holder(state) < 0);
    }
    return process_waits(number) || v->listens;
}

/* A bit for each process that waits for a lock or for room, although no request can reach the
 * processes that could end the wait, or the holders for which these wait. If this stays so, they
 * are in a loop that never ends it. `idle`: those that are open to requests. */
static uint32_t waiters_for_loops(const process_steps *p, const uint32_t *numbers,
                                  const uint32_t *holders, uint32_t idle)
{
    uint32_t count = process_steps_count(p), out = 0, before;
    do {
        before = idle;
        for (uint32_t i = 0; i < count; i++) {
            idle |= (uint32_t)(process_waits(numbers[i]) && (holders[i] & idle)) << i;
        }
    } while (idle != before);
    for (uint32_t i = 0; i < count; i++) {
        if (process_waits(numbers[i])) {
            uint32_t helpers =
                holders[i] | (process_steps_view(p, numbers[i])->readers & ~(1u << i));
            out |= (uint32_t)(helpers != 0 && (helpers & idle) == 0) << i;
        }
    }
    return out;
}

/* Of the `holders` of the lock that a process wants: those that wait for a request, although it has
 * already taken one. */
static uint32_t idle_holders(const process_steps *p, const uint32_t *numbers, uint32_t process,
                             uint32_t holders)
{
    uint32_t idle = 0;
    bool waits = process_steps_waits_for_lock(p, numbers[process]);
    for (uint32_t k = 0; waits && k < process_steps_count(p); k++) {
        idle |= (uint32_t)((holders >> k & 1) && numbers[k] != 0 &&
                           process_steps_has_request(p, numbers[process], numbers[k]))
                << k;
    }
    return idle;
}

/* Such a call changes nothing, so a loop that polls a word between these calls still only polls. */
static bool kills_ended_process(const process_steps *p, const uint32_t *numbers, uint32_t process)
{
    uint32_t size;
    const process_call *c =
        process_steps_call(p, process_steps_view(p, numbers[process])->call, &size);
    return c->kind == PROCESS_KILLS &&
           (c->call.flags >= process_steps_count(p) || numbers[c->call.flags] == 0);
}

uint16_t state_doubtful_servers(const search_options *o, node_steps *s, const uint32_t *row,
                                uint32_t n)
{
    const process_steps *p = o->processes;
    if (!(o->promises & EVERY_PROCESS_ENDS) || !process_steps_have_servers(p)) {
        return 0;
    }
    const uint32_t *numbers = &row[n * (n + 1)];
    uint32_t holders[SEARCH_PROCESSES_MAX] = {0}, count = process_steps_count(p);
    uint32_t users[SEARCH_PROCESSES_MAX] = {0};
    uint32_t idle = 0, blocked = 0, futile = 0, servers = 0, open = 0, before;
    for (uint32_t i = 0; i < count; i++) {
        if (numbers[i] != 0) {
            const node_doubts *d = node_steps_doubts(s, row[process_steps_node(p, i)]);
            holders[i] = holders_for(p, d, numbers, i);
            idle |= idle_holders(p, numbers, i, holders[i]);
            open |= (uint32_t)is_open_to_requests(p, d, numbers, i) << i;
            futile |= (uint32_t)(d->is_futile[i] && !process_waits(numbers[i])) << i;
            futile |= (uint32_t)kills_ended_process(p, numbers, i) << i;
            servers |= (uint32_t)process_steps_view(p, numbers[i])->serves << i;
            users[i] = holders[i] == 0 ? users_of_polled(p, s, row, numbers, i) : 0;
        }
        if (holders[i] != 0 || users[i] != 0) {
            blocked |= 1u << i;
        } else if (numbers[i] == 0 || process_steps_waits_for_signal(p, numbers[i]) ||
                   (process_waits(numbers[i]) && process_steps_view(p, numbers[i])->reads_socket)) {
            idle |= 1u << i;
        }
    }
    do {
        before = blocked;
        for (uint32_t i = 0; i < count; i++) {
            bool has_hope = users[i] != 0 ? (users[i] & ~(blocked | idle)) != 0
                                          : (holders[i] & (blocked | idle)) == 0;
            blocked &= ~((uint32_t)has_hope << i);
        }
    } while (blocked != before);
    blocked |= unreachable_waiters(p, numbers, holders) | stuck_openers(p, numbers) |
               waiters_for_loops(p, numbers, holders, open);
    return (uint16_t)((blocked | futile) & servers);
}

/* A node makes no request while one of its processes holds the resource. */
uint16_t state_requesting_servers(const search_options *o, const node_steps *s,
                                  const uint32_t *nodes, const uint32_t *numbers)
{
    const process_steps *p = o->processes;
    uint32_t servers = 0;
    for (uint32_t i = 0; (o->promises & EVERY_REQUEST_GRANTED) && i < process_steps_count(p); i++) {
        const process_view *v = process_steps_view(p, numbers[i]);
        if (v->serves && process_steps_waits_in(p, numbers[i], PROCESS_LOCKS)) {
            uint32_t size;
            const process_call *c = process_steps_call(p, v->call, &size);
            bool is_held = node_steps_view(s, nodes[c->node])->held >> c->call.flags & 1;
            servers |= (uint32_t)!is_held << i;
        }
    }
    return (uint16_t)servers;
}

uint16_t state_waiting(const search_options *o, const node_steps *s, const uint32_t *row,
                       uint32_t n)
{
    uint32_t nodes = 0;
    if (o->processes) {
        return state_processes_left(o, row, n) |
               state_requesting_servers(o, s, row, &row[n * (n + 1)]);
    }
    if (o->elects & AGREEMENT_ON_LEADER) {
        const electorate e = electorate_of(s, row, n);
        return election_disagreeing(&e);
    }
    for (uint32_t i = 0; i < n && !o->may_wait; i++) {
        nodes |= (uint32_t)node_steps_view(s, row[i])->waits << i;
    }
    return (uint16_t)nodes;
}

bool state_clients_have_ended(const search_options *o, const node_steps *s, const uint32_t *row,
                              uint32_t n)
{
    bool have = true;
    for (uint32_t i = 0; i < n; i++) {
        const node_view *v = node_steps_view(s, row[i]);
        have &= v->action == 0 && !v->waits && (v->is_up || o->restarts == 0);
    }
    for (uint32_t i = 0; o->processes && i < process_steps_count(o->processes); i++) {
        have &= process_in(row, n, i) == 0;
    }
    return have;
}

/* Do two clients hold the same resource, and not both as readers? */
static bool has_overlap(const node_steps *s, const uint32_t *row, uint32_t n)
{
    uint32_t held = 0, twice = 0, written = 0;
    for (uint32_t i = 0; i < n; i++) {
        const node_view *v = node_steps_view(s, row[i]);
        twice |= held & (v->held | v->stray);
        held |= v->held | v->stray;
        written |= v->writes;
    }
    return (twice & written) != 0;
}

static bool has_second_grant(const node_steps *s, const uint32_t *row, uint32_t n)
{
    bool has = false;
    for (uint32_t i = 0; i < n; i++) {
        has |= node_steps_view(s, row[i])->is_granted_twice;
    }
    return has;
}

static bool has_two_leaders(const node_steps *s, const uint32_t *row, uint32_t n)
{
    const electorate e = electorate_of(s, row, n);
    return election_has_two_leaders(&e);
}

/* May a node write a page that another may use? */
static bool shares_page(const node_steps *s, const uint32_t *row, uint32_t n)
{
    uint32_t used = 0, twice = 0, written = 0;
    for (uint32_t i = 0; i < n; i++) {
        const node_marks *m = node_steps_marks(s, row[i]);
        twice |= used & m->readable;
        used |= m->readable;
        written |= m->writable;
    }
    return (twice & written) != 0;
}

/* Has a resource two tokens, at nodes or on their way? */
static bool has_two_tokens(const node_steps *s, const channels *c, const uint32_t *row, uint32_t n)
{
    uint32_t tokens = 0;
    for (uint32_t i = 0; i < n; i++) {
        uint32_t own = node_steps_marks(s, row[i])->tokens;
        if (tokens & own) {
            return true;
        }
        tokens |= own;
    }
    for (uint32_t i = n; i < n * (n + 1); i++) {
        uint32_t before = 0, count = channels_count(c, row[i]);
        for (uint32_t k = 0; k < count; k++) {
            uint32_t message = channels_message(c, row[i], k).message;
            uint32_t token = node_steps_token(s, message);
            if (token == NO_TOKEN || message == before) { /* the same twice: a copy */
                continue;
            }
            if (tokens >> token & 1) {
                return true;
            }
            tokens |= UINT32_C(1) << token;
            before = message;
        }
    }
    return false;
}

static bool are_readers(const node_steps *s, uint32_t node, uint32_t other, uint32_t resource)
{
    return (node_steps_view(s, node)->reads & node_steps_view(s, other)->reads) >> resource & 1;
}

/* Has a node received a resource for which another waits whose request happened before? A reader
 * may overtake another reader. */
static bool has_overtaken(const node_steps *s, const uint32_t *row, uint32_t n)
{
    for (uint32_t i = 0; i < n * n; i++) {
        const node_marks *a = node_steps_marks(s, row[i / n]), *b = node_steps_marks(s, row[i % n]);
        uint32_t other = i % n;
        if (a->holds && b->waits && a->order.resource == b->order.resource &&
            b->order.before[other] <= a->order.before[other] &&
            !are_readers(s, row[i / n], row[other], a->order.resource)) {
            return true;
        }
    }
    return false;
}

search_end state_violation(const search_options *o, node_steps *s, const channels *c,
                           const uint32_t *row, uint32_t n)
{
    if (o->processes && has_failed(o, row, n)) {
        return SEARCH_RAISES;
    }
    uint32_t race[2];
    if ((o->promises & RACE_FREE) && state_race(o->processes, s, row, &row[n * (n + 1)], race)) {
        return SEARCH_RACES;
    }
    if ((o->elects & ONE_LEADER_PER_TERM) && has_two_leaders(s, row, n)) {
        return SEARCH_TWO_LEADERS;
    }
    if (!o->may_overlap && has_second_grant(s, row, n)) {
        return SEARCH_GRANTS_TWICE;
    }
    return !o->may_overlap && has_overlap(s, row, n)                      ? SEARCH_OVERLAP
           : (o->follows & FOLLOW_PAGES) && shares_page(s, row, n)        ? SEARCH_SHARES
           : (o->follows & FOLLOW_TOKENS) && has_two_tokens(s, c, row, n) ? SEARCH_TWO_TOKENS
           : (o->follows & FOLLOW_REQUESTS) && has_overtaken(s, row, n)   ? SEARCH_OVERTAKES
                                                                          : SEARCH_COMPLETE;
}
