#include "check/process_reduction.h"

#include <string.h>

/* An idle server that has returned all that it took from a semaphore would only wait there, too. */
static bool would_post(const process_graph *g, const process *user, const process *waiting)
{
    const caller *c =
        find_caller(g->descriptors, user->node, waiting->body.object, user->body.index);
    const object_use use = use_of(c, waiting->blocked.semaphore);
    return use.posts != use.takes || (use.posts > 0 && !user->needs_request);
}

static set_summary *summary_at(const process_graph *g, const blocker_set *set)
{
    g_array_set_size(g->summaries, blocker_sets_count(g->sets));
    return &g_array_index(g->summaries, set_summary, set->id);
}

/* Can the process unlock or shut down a descriptor that it shares with one that waits? Not if it
 * only repeats its steps, and nothing new happens. For the doubts about servers, it does not count:
 * otherwise any child that goes on would hide their deadlock. */
static bool can_intervene(const process_graph *g, const process *p)
{
    const bool has_news = is_before_death(&p->body)
                              ? g->loops_can_end
                              : p->body.future & (FUTURE_FAULT | FUTURE_EVENT);
    const bool can_change = !p->body.cycles || g->opening > 0 || has_news;
    /* Before a crash or a kill, it is not known whether a message for a waiting process can
     * come. */
    const bool is_unknown = is_before_death(&p->body) && !has_news && p->step == PROCESS_WAITS;
    return p->continues && can_change && !is_unknown && !g->only_posters && !g->keeps_trying;
}

/* Has the file a lock of which one owner waits, and no other one can intervene? */
static bool has_stuck_lock(const process_graph *g, const blocker_set *owners)
{
    const lock_share *shares = (const lock_share *)(const void *)owners->shares->data;
    bool has = false;
    for (guint i = 0; i < owners->shares->len && !has;) {
        bool waits = false, has_help = false;
        for (uint64_t lock = shares[i].lock; i < owners->shares->len && shares[i].lock == lock;
             i++) {
            const process *owner = process_with_index(g, owners->node, shares[i].index);
            waits |= owner && !owner->continues;
            has_help |= owner && can_intervene(g, owner);
        }
        has = waits && !has_help;
    }
    return has;
}

/* `call`: one of `p`. Each pass looks at a large set only once. If a process changes later in the
 * pass, there will be another pass. */
static set_summary summarise(const process_graph *g, const process *p, const blocked_call *call)
{
    enum { SMALL_SET_MAX = 8 };
    const blocker_set *set = call->processes;
    if (set == NULL) {
        return (set_summary){0};
    }
    set_summary *s = summary_at(g, set);
    const guint count = blocker_count(set);
    if (count > SMALL_SET_MAX && (s->pass == g->pass || !world_allows_check(g->world, count))) {
        return *s;
    }
    *s = (set_summary){g->pass, .opener_pass = s->opener_pass,
                       .has_stuck_opener = s->has_stuck_opener};
    for (guint i = 0; i < count; i++) {
        const process *member = member_at(g, set, i);
        s->some_ended |= member == NULL;
        if (member) {
            s->some_continue |= member->continues;
            s->some_intervene |= can_intervene(g, member);
            s->some_wait |= !member->continues;
            s->some_would_post |= member->continues && g->only_posters && call->semaphore != 0 &&
                                  would_post(g, member, p);
            take_later(&s->hopeless, member->hopeless);
        }
    }
    if (set->shares) {
        s->some_wait = has_stuck_lock(g, set);
    }
    return *s;
}

/* The processes that can shut down the socket at which `p` waits. */
static set_summary summarise_sharers(const process_graph *g, const process *p)
{
    return summarise(g, p, &(blocked_call){.processes = p->blocked.sharers});
}

static bool some_continue(const process_graph *g, const process *p, const blocked_call *call)
{
    const set_summary s = summarise(g, p, call);
    return g->only_posters && call->semaphore != 0 ? s.some_would_post : s.some_continue;
}

/* A process that continues has opened the semaphore or the monitor, or can still do so: one that
 * repeats its steps can leave its loop if anything new happens, also on another node. */
static bool has_user(const process_graph *g, const process *p)
{
    bool is_new = g->opening > 0 || (p->body.future & (FUTURE_FAULT | FUTURE_EVENT));
    return (!g->only_users && is_new && g->continuing[p->node] > 0) ||
           some_continue(g, p, &p->blocked);
}

static uint64_t side_key(const open_end *stream, uint32_t side)
{
    return stream->object << 2 | side;
}

static void note_sides(process_graph *g, const process *p)
{
    for (uint32_t component = 0; g->only_posters && component < STACK_MAX; component++) {
        const caller *c = find_caller(g->descriptors, p->node, component, p->body.index);
        for (guint i = 0; c && i < c->ends->len; i++) {
            const open_end *end = &g_array_index(c->ends, open_end, i);
            if (end->kind == KIND_STREAM && end->side != 0) {
                *(uint64_t *)map_at(&g->sides, side_key(end, end->side)) |= p->continues;
            }
        }
    }
}

/* No request from outside arrives in a connection between two processes of the scenario. Returns
 * true if the process waits only for such connections, and none of their peers continues. Until a
 * connection is accepted, its peer is the listener. */
static bool waits_for_waiting_peers(const process_graph *g, const process *p)
{
    const GArray *streams = g->only_posters ? p->blocked.streams : NULL;
    bool all = streams && streams->len > 0 && p->step == PROCESS_WAITS;
    for (guint i = 0; all && i < streams->len; i++) {
        const open_end *own = &g_array_index(streams, open_end, i);
        uint32_t other = own->side == SIDE_ACCEPTED ? SIDE_CONNECTED : SIDE_ACCEPTED;
        const uint64_t *continues = map_find(&g->sides, side_key(own, other));
        if (continues == NULL && other == SIDE_ACCEPTED) {
            continues = map_find(&g->sides, side_key(own, SIDE_BOUND));
        }
        all = continues && !*continues;
    }
    return all;
}

/* Another process of its node cannot open another named pipe. Each may be about to open the pipe
 * for which the other one waits. */
static bool has_stuck_opener(const process_graph *g, const process *p)
{
    set_summary *s = summary_at(g, p->blocked.processes);
    if (s->opener_pass == g->pass) {
        return s->has_stuck_opener;
    }
    bool has = false;
    for (guint i = 0; i < g->processes->len && !has && world_allows_check(g->world, 1); i++) {
        const process *other = process_at(g, i);
        has = other->node == p->node && !other->continues && other->blocked.pipe &&
              strcmp(other->blocked.pipe, p->blocked.pipe) != 0;
    }
    s->opener_pass = g->pass;
    s->has_stuck_opener = has;
    return has;
}

/* Any process of the node, or of all nodes, can end the wait. */
static bool waits_for_any(const process *p)
{
    return (p->body.awaits == AWAITS_ANSWER || p->body.awaits == AWAITS_REPLY) &&
           p->blocked.scope >= BLOCKED_BY_NODE;
}

/* For a server that looks for room again and again. */
static bool room_can_come(const process_graph *g, const process *p)
{
    const blocker_scope scope = p->polling.scope;
    const bool has_reader = scope == BLOCKED_BY_ENDS
                                ? some_continue(g, p, &p->polling)
                                : g->continuing[scope == BLOCKED_BY_NODE ? p->node : g->nodes] > 0;
    return has_reader || (p->body.future & (FUTURE_FAULT | FUTURE_EVENT));
}

/* Processes share the variables of Lua, so any process that does something new can end a loop. */
static bool can_leave_loop(const process_graph *g, const process *p)
{
    uint32_t by = p->blocked.scope == BLOCKED_BY_NODE ? p->node : g->nodes;
    return g->opening > 0 || g->loops_can_end || (p->body.future & FUTURE_FAULT) ||
           (p->body.awaits == AWAITS_ANSWER && g->continuing[by] > 0) ||
           (p->body.awaits == AWAITS_ROOM && room_can_come(g, p));
}

/* Without messages, no other node can change the answers of a channel. */
static bool has_messages(const world *w)
{
    const world_config *config = world_config_of(w);
    bool has = false;
    for (uint32_t i = 0; i < config->stack_size; i++) {
        const dasim_message *messages = config->stack[i].algorithm->messages;
        has |= messages && messages[0].name;
    }
    return has;
}

/* It waits for something that can also come without a process that continues now. */
static bool has_future(const process_graph *g, const process *p)
{
    bool is_open = p->body.awaits == AWAITS_RESOURCE || p->body.awaits == AWAITS_SERVICE ||
                   (waits_for_any(p) && p->blocked.scope == BLOCKED_BY_ANY);
    is_open &= !(p->step == PROCESS_REPEATS && is_before_death(&p->body)) || has_messages(g->world);
    is_open &= !(g->lacks_room && p->body.serves && p->blocked.needs_room);
    return is_open && (g->ignores_pauses || (p->body.future & (FUTURE_FAULT | FUTURE_EVENT)));
}

/* The endless loop of a server does nothing but try locks or make futile calls, so it sees no
 * request. A loop that finds no room is never certain to wait: it can be meant to drop its data. */
static bool only_tries(const process *p)
{
    enum { PERIOD_MAX = 32 }; /* calls of such a loop, see drive/process_repeat.c */
    return p->body.awaits == AWAITS_CLOSED_INPUT ||
           (p->blocked.scope == BLOCKED_BY_NODE && p->failures > PERIOD_MAX &&
            !p->blocked.can_be_request);
}

static bool owners_continue(const process_graph *g, const process *p, const blocked_call *attempt)
{
    const set_summary owners = summarise(g, p, attempt);
    return !attempt->is_abandoned && !owners.some_wait && !owners.some_ended;
}

static bool attempt_can_succeed(const process_graph *g, const process *p)
{
    if (p->body.awaits == AWAITS_ROOM) {
        return room_can_come(g, p);
    }
    if (p->body.awaits == AWAITS_CLOSED_INPUT) {
        return false;
    }
    if (p->polled) {
        return some_continue(g, p, &p->polling);
    }
    if (tries_resource_again(p)) {
        const process *holder = process_with_number(g, p->body.holder);
        const process *ended = ended_with_number(g, p->body.holder);
        const bool is_lost =
            p->tries_free_resource || (ended && ended->body.since <= g->reported_at / 2);
        return (holder && holder->continues) ||
               (!is_lost && (p->body.future & (FUTURE_FAULT | FUTURE_EVENT)));
    }
    bool can = false;
    blocked_call attempt;
    char *call;
    for (guint i = 0;
         !can && (call = blockers_of_try(g->sets, p->node, p->body.index, i, &attempt)); i++) {
        can = owners_continue(g, p, &attempt);
        blocked_call_clear(&attempt);
        g_free(call);
    }
    return can;
}

/* One of the known blockers continues. For a lock, all owners must do so. */
static bool blockers_continue(const process_graph *g, const process *p)
{
    /* During the run, a busy node has perhaps not handled the end of a blocker yet. */
    const bool ended_helps = is_before_death(&p->body);
    if (ended_helps && p->body.awaits == AWAITS_ANSWER && p->blocked.scope == BLOCKED_BY_OWNERS &&
        !p->blocked.is_abandoned && blocker_count(known_blockers(p)) == 0) {
        return true; /* the last owner can still be in the step of its p:wait() */
    }
    if (known_blockers(p)) {
        const set_summary s = summarise(g, p, &p->blocked);
        bool some = s.some_continue || (s.some_ended && ended_helps) ||
                    summarise_sharers(g, p).some_intervene;
        bool all = !p->blocked.is_abandoned && !s.some_wait && (!s.some_ended || ended_helps);
        /* Without an owner, the module forgot to wake it. */
        return some && (all || p->blocked.scope != BLOCKED_BY_OWNERS);
    }
    bool some = false;
    process *blocker;
    for (guint i = 0; !some && nth_blocker(g, p, i, &blocker); i++) {
        some = blocker ? blocker->continues : ended_helps;
    }
    return some;
}

static bool is_old_wait_of_server(const process_graph *g, const process *p)
{
    return p->body.serves && p->step == PROCESS_WAITS &&
           (g->is_at_rest || p->body.since <= g->reported_at / 2) &&
           (p->body.awaits == AWAITS_RESOURCE || p->body.awaits == AWAITS_SERVICE ||
            p->body.awaits == AWAITS_REPLY);
}

static bool can_continue(const process_graph *g, const process *p)
{
    if (g->keeps_waiting && is_old_wait_of_server(g, p)) {
        return blockers_continue(g, p);
    }
    if (g->keeps_trying && tries_again(p)) {
        return attempt_can_succeed(g, p);
    }
    if (has_future(g, p) || (p->step == PROCESS_REPEATS && can_leave_loop(g, p))) {
        return true;
    }
    if (waits_for_waiting_peers(g, p)) {
        return false;
    }
    if (g->only_posters && p->blocked.pipe && p->blocked.processes) {
        return some_continue(g, p, &p->blocked) || !has_stuck_opener(g, p);
    }
    if (waits_for_any(p)) {
        return p->blocked.has_object
                   ? has_user(g, p)
                   : g->continuing[p->blocked.scope == BLOCKED_BY_NODE ? p->node : g->nodes] > 0;
    }
    return blockers_continue(g, p);
}

static void mark(process_graph *g, process *p)
{
    p->continues = true;
    g->continuing[p->node]++;
    g->continuing[g->nodes]++;
    g->opening += !p->body.cycles || (p->body.future & FUTURE_SURPRISE);
    note_sides(g, p);
}

/* Sets `order` by a depth-first search. In this order, one pass follows a whole chain of waits. */
static void put_blockers_first(process_graph *g)
{
    typedef struct visit {
        process *process;
        guint next; /* of its blockers, unless they are a set */
    } visit;
    const guint count = g->processes->len;
    if (g->order->len == count) {
        return;
    }
    visit *path = g_new(visit, count);
    bool *is_seen = g_new0(bool, count);
    guint *next_of_set = g_new0(guint, blocker_sets_count(g->sets)); /* earlier ones are seen */
    g_array_set_size(g->order, 0);
    for (guint i = 0, depth = 0; i < count; i++) {
        process *next = process_at(g, i);
        do {
            if (next && !is_seen[next - process_at(g, 0)]) {
                is_seen[next - process_at(g, 0)] = true;
                path[depth++] = (visit){next, 0};
            }
            if (depth == 0) {
                break;
            }
            visit *top = &path[depth - 1];
            const blocker_set *set = known_blockers(top->process);
            if (!nth_blocker(g, top->process, set ? next_of_set[set->id]++ : top->next++, &next)) {
                g_array_append_vals(g->order, &path[--depth].process, 1);
                next = NULL;
            }
        } while (depth > 0);
    }
    g_free(next_of_set);
    g_free(is_seen);
    g_free(path);
}

/* May the check look at all processes and nodes once more? */
static bool begin_pass(process_graph *g)
{
    g->pass++;
    return world_allows_check(g->world, (uint64_t)g->processes->len + g->ended->len + g->nodes);
}

/* A later p:kill() can hit any process of its node. Of the next call after the `duration`, only
 * the children count. Returns true if it has marked a process. */
static bool mark_possible_victims(process_graph *g)
{
    bool has_marked = false;
    bool *has_killer = g_new0(bool, g->nodes);
    for (guint i = 0; i < g->processes->len; i++) {
        const process *p = process_at(g, i);
        has_killer[p->node] |= p->continues && (p->body.future & FUTURE_CAN_KILL);
    }
    for (guint i = 0; i < g->processes->len; i++) {
        process *p = process_at(g, i);
        const process *parent = process_with_number(g, p->body.parent);
        const bool is_next =
            parent && parent->continues && (parent->body.future & FUTURE_KILLS_NEXT);
        if ((has_killer[p->node] || is_next) && !p->continues) {
            mark(g, p);
            has_marked = true;
        }
    }
    g_free(has_killer);
    return has_marked;
}

void process_graph_reduce(process_graph *g, bool requests_come)
{
    memset(g->continuing, 0, (g->nodes + 1u) * sizeof *g->continuing);
    g->opening = 0;
    map_clear(&g->sides);
    for (guint i = 0; i < g->processes->len; i++) {
        process_at(g, i)->continues = false;
        note_sides(g, process_at(g, i));
    }
    for (guint i = 0; i < g->processes->len; i++) {
        process *p = process_at(g, i);
        bool is_request = p->step == PROCESS_REPEATS
                              ? !only_tries(p)
                              : (p->body.awaits == AWAITS_ANSWER &&
                                 p->blocked.scope != BLOCKED_BY_OWNERS && !p->blocked.needs_room);
        is_request &= !(g->only_users && p->blocked.is_internal) && !waits_for_waiting_peers(g, p);
        bool can = p->step == PROCESS_CONTINUES || (requests_come && p->body.serves && is_request);
        can &= !(g->keeps_trying && tries_again(p));
        if ((can && !is_frozen(g, p)) || (p->body.future & FUTURE_END)) {
            mark(g, p);
        }
    }
    put_blockers_first(g);
    for (bool has_changed = true; has_changed && begin_pass(g);) {
        has_changed = false;
        for (guint i = 0; i < g->order->len; i++) {
            process *p = g_array_index(g->order, process *, i);
            if (!p->continues && !is_frozen(g, p) && can_continue(g, p)) {
                mark(g, p);
                g->opening += p->step == PROCESS_REPEATS; /* it can leave its loop */
                has_changed = true;
            }
        }
        has_changed = has_changed || (g->kills_come && mark_possible_victims(g));
    }
}

/* When the last process of each node, and of all nodes, began to wait or ended. */
static void find_last(const process_graph *g, moment_of_run *last)
{
    const GArray *lists[] = {g->processes, g->ended};
    memset(last, 0, (g->nodes + 1u) * sizeof *last);
    for (guint i = 0; i < 2 * MAX(lists[0]->len, lists[1]->len); i++) {
        if (i / 2 < lists[i % 2]->len) {
            const process *p = &g_array_index(lists[i % 2], process, i / 2);
            moment_of_run since = p->continues ? (moment_of_run){0} : p->hopeless;
            take_later(&last[p->node], since);
            take_later(&last[g->nodes], since);
        }
    }
}

/* A wait is without hope only since all processes that could have ended it wait, too, or have
 * ended. */
void process_graph_date(process_graph *g)
{
    moment_of_run *last = g_new(moment_of_run, g->nodes + 1u);
    put_blockers_first(g);
    for (bool has_changed = true; has_changed && begin_pass(g);) {
        has_changed = false;
        find_last(g, last);
        for (guint i = 0; i < g->order->len; i++) {
            process *p = g_array_index(g->order, process *, i), *blocker;
            moment_of_run since = p->hopeless;
            bool waits = !p->continues && !is_frozen(g, p);
            since = p->continues || waits ? since : g->paused[p->node];
            if (waits && known_blockers(p)) {
                take_later(&since, summarise(g, p, &p->blocked).hopeless);
                take_later(&since, summarise_sharers(g, p).hopeless);
            }
            for (guint k = 0; waits && !known_blockers(p) && nth_blocker(g, p, k, &blocker); k++) {
                take_later(&since, blocker ? blocker->hopeless : since);
            }
            if (waits && p->body.awaits == AWAITS_RESOURCE && !p->could_share) {
                const process *holder = ended_holder(g, p);
                take_later(&since, holder ? holder->hopeless : since);
            }
            bool only_sleeps = p->step == PROCESS_REPEATS && p->body.awaits == AWAITS_NOTHING;
            if (waits && (waits_for_any(p) || only_sleeps)) { /* any process can end its loop */
                bool is_local = !only_sleeps && p->blocked.scope == BLOCKED_BY_NODE;
                take_later(&since, last[is_local ? p->node : g->nodes]);
            }
            if (waits) { /* a sleep has no record, so a later moment can have an earlier one */
                since.record = MAX(since.record, p->hopeless.record);
            }
            has_changed |= is_later(since, p->hopeless);
            p->hopeless = since;
        }
    }
    g_free(last);
}
