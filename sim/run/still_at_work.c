/* Quiet rounds at the end of a run do not always prove that nothing more will happen. */
#include "run/execution.h"

#include "base/duration.h"
#include "drive/request_clients.h"
#include "plugin/plugin.h"

typedef bool node_test(const world *w, uint32_t node);

static bool is_active(const world *w, uint32_t node)
{
    return world_is_up(w, node) && !world_is_paused(w, node);
}

/* An algorithm that uses a disk stores its vote first. */
static bool can_vote(const world *w, uint32_t node)
{
    return is_active(w, node) && !(world_has_synced(w) && world_disk_is_broken(w, node));
}

static bool are_connected(const world *w, uint32_t a, uint32_t b)
{
    return a == b || (world_has_working_route(w, a, b) && world_has_working_route(w, b, a));
}

/* `draw`: see world_route_latency(). */
static int64_t round_trip(const world *w, uint32_t a, uint32_t b, uint64_t draw)
{
    return duration_after(world_route_latency(w, a, b, draw), world_route_latency(w, b, a, draw));
}

/* Can a majority answer the node within `patience` (ns on its clock; 0: no limit), with the links
 * and the clock as they are now? `counts`: is_active() or can_vote(). */
static bool reaches_majority(const world *w, uint32_t node, int64_t patience, node_test *counts)
{
    int64_t limit = patience > 0 ? world_simulated_duration(w, node, patience) : INT64_MAX;
    uint32_t count = 0;
    for (uint32_t i = 0; counts(w, node) && i < world_nodes(w); i++) {
        count += counts(w, i) && are_connected(w, node, i) && round_trip(w, node, i, 0) <= limit;
    }
    return count > world_nodes(w) / 2;
}

bool is_in_majority(const world *w, uint32_t node)
{
    return reaches_majority(w, node, 0, can_vote);
}

static bool has_majority(const world *w, node_test *counts)
{
    for (uint32_t node = 0; node < world_nodes(w) && !world_is_interrupted(w); node++) {
        if (reaches_majority(w, node, 0, counts)) {
            return true;
        }
    }
    return false;
}

bool has_connected_majority(const world *w)
{
    return has_majority(w, can_vote);
}

bool has_active_majority(const world *w)
{
    return has_majority(w, is_active);
}

/* Has it happened in the last half of `settle`, which is longer while clients wait? `at`: the last
 * time; 0: never. */
static bool still_happens(const execution *x, int64_t at)
{
    return at > 0 && world_now(x->session->world) - at <= settling_time(x->session) / 2;
}

/* Timers still expire and draw their next time, as those of candidates do after a split vote. */
static bool repeats_elections(const execution *x)
{
    const world *w = x->session->world;
    return has_election(x->scenario) && world_look_ahead(w).has_timers &&
           still_happens(x, world_timer_drew_at(w));
}

/* Is the node, or one that it is connected with, able to win an election? `winners`: by node; 0:
 * not known yet, 1: it is, -1: it is not. An interrupt ends the search. */
static bool can_have_leader(const world *w, uint32_t node, int64_t patience, int8_t *winners)
{
    for (uint32_t i = 0; i < world_nodes(w) && !world_is_interrupted(w); i++) {
        if (winners[i] == 0) {
            winners[i] = reaches_majority(w, i, patience, can_vote) ? 1 : -1;
        }
        if (winners[i] > 0 && can_vote(w, node) && are_connected(w, node, i)) {
            return true;
        }
    }
    return world_is_interrupted(w);
}

/* Each further attempt can succeed, unless a node that needs a leader cannot have one: a node with
 * a waiting client or, if no client waits, any active node. No attempt succeeds if a node has a
 * long queue. `patience`: see reaches_majority(). */
static bool can_elect(const execution *x, int64_t patience)
{
    const session *s = x->session;
    int8_t *winners = g_new0(int8_t, world_nodes(s->world));
    bool can = world_backlog(s->world) <= x->scenario->settle / 2;
    bool has_clients = !session_is_idle(s);
    for (uint32_t node = 0; can && node < world_nodes(s->world); node++) {
        bool needs = has_clients ? settling_client_waits(s, node) : is_active(s->world, node);
        can = !needs || can_have_leader(s->world, node, patience, winners);
    }
    g_free(winners);
    return can;
}

/* A node that was down needs a round trip for each entry that it lacks: no timeout limits that.
 * Without a leader, the messages are those of elections, and a small drift can end a tie late. */
static bool can_catch_up(const execution *x)
{
    const world *w = x->session->world;
    const world_outlook next = world_look_ahead(w);
    return !x->scenario->has_settle && stack_providers(world_config_of(w), LOG_SERVICE_NAME) != 0 &&
           session_clients_wait(x->session) &&
           (next.last_message >= 0 || next.has_message_at_node) && can_elect(x, 0);
}

/* The first node with this role that reaches a majority; NOBODY: none. */
static uint32_t find_leader(const world *w, uint32_t component, node_test *counts)
{
    for (uint32_t node = 0; node < world_nodes(w); node++) {
        if (world_plays_role(w, node, component, ROLE_LEADER, 0) &&
            reaches_majority(w, node, 0, counts)) {
            return node;
        }
    }
    return NOBODY;
}

bool shows_no_leader(const world *w, uint32_t component)
{
    return world_role_values(world_config_of(w), component, ROLE_LEADER) > 0 &&
           find_leader(w, component, can_vote) == NOBODY;
}

uint32_t leader_without_disks(const world *w, uint32_t component)
{
    return shows_no_leader(w, component) ? find_leader(w, component, is_active) : NOBODY;
}

static bool log_lacks_leader(const world *w)
{
    const world_config *config = world_config_of(w);
    for (uint32_t i = 0; i < config->stack_size; i++) {
        if (algorithm_provides(config->stack[i].algorithm, LOG_SERVICE_NAME) &&
            shows_no_leader(w, i)) {
            return true;
        }
    }
    return false;
}

/* Has each node that the leader reaches committed all entries of the leader? */
static bool log_is_complete(const world *w, uint32_t component)
{
    const uint32_t leader = find_leader(w, component, can_vote);
    const int64_t length = leader == NOBODY ? -1 : world_field(w, leader, component, "length");
    bool is = length >= 0;
    for (uint32_t node = 0; is && node < world_nodes(w); node++) {
        is = !is_active(w, node) || !are_connected(w, leader, node) ||
             world_field(w, node, component, "committed") == length;
    }
    return is;
}

static bool logs_are_complete(const world *w)
{
    const uint32_t logs = stack_providers(world_config_of(w), LOG_SERVICE_NAME);
    bool are = true;
    for (uint32_t i = 0; are && logs >> i != 0; i++) {
        are = !(logs >> i & 1) || log_is_complete(w, i);
    }
    return are;
}

/* If a log serves only as the election of another component, no client waits for its entries. */
static bool log_only_elects(const world *w)
{
    const world_config *config = world_config_of(w);
    for (uint32_t i = 0; i < config->stack_size; i++) {
        const dasim_algorithm *a = config->stack[i].algorithm;
        bool needs_entries = algorithm_provides(a, LOG_SERVICE_NAME) && world_is_heard(w, i);
        for (const dasim_use *use = a->uses; use && use->service; use++) {
            needs_entries |= service_is(use->service, LOG_SERVICE_NAME);
        }
        if (needs_entries) {
            return false;
        }
    }
    return true;
}

/* Do the answers of some node arrive within `timeout` (ns on the clock of `node`) only by luck?
 * `in_order`: see round_trip_in_order(). */
static bool needs_luck(const world *w, uint32_t node, int64_t timeout, int64_t in_order)
{
    int64_t limit = world_simulated_duration(w, node, timeout);
    for (uint32_t i = 0; i < world_nodes(w) && !world_is_interrupted(w); i++) {
        if (!is_active(w, i) || !are_connected(w, node, i)) {
            continue;
        }
        int64_t fastest = round_trip(w, node, i, 0),
                median = round_trip(w, node, i, UINT64_MAX / 2);
        if (fastest < limit && fastest < median && MAX(median, in_order) >= limit) {
            return true;
        }
    }
    return false;
}

static bool has_permanent_fault(const session *s)
{
    GArray *outages = faults_permanent(s->faults, false);
    bool has = outages->len > 0 || faults_unrecorded(s->faults).messages_fail_for_ever;
    g_array_unref(outages);
    return has;
}

/* On a FIFO link, a message also waits for slower ones before it, so only the run shows the median
 * round trip. 0: the links are not FIFO, or a permanent fault is the likelier reason for a wait. */
static int64_t round_trip_in_order(const execution *x)
{
    const metrics *m = x->result->metrics;
    bool counts = m && x->scenario->world.network.usual.fifo && !has_permanent_fault(x->session);
    int64_t median = counts ? histogram_quantile(m->delay, 500000) : 0;
    return duration_after(median, median);
}

/* Most answers miss a timeout, such as a lease, but each further attempt can be fast enough. */
static bool can_be_lucky(const execution *x)
{
    const session *s = x->session;
    const world *w = s->world;
    if (x->scenario->has_settle || !world_look_ahead(w).has_timers) {
        return false;
    }
    const int64_t in_order = round_trip_in_order(x);
    for (uint32_t i = 0; i < x->scenario->world.stack_size; i++) {
        int64_t timeout = component_timeout(&x->scenario->world.stack[i]);
        for (uint32_t node = 0; timeout > 0 && node < world_nodes(w); node++) {
            if (is_active(w, node) && settling_client_waits(s, node) &&
                needs_luck(w, node, timeout, in_order)) {
                return true;
            }
        }
    }
    return false;
}

/* Do the messages of the first node whose client waits take random times? */
static bool waits_for_random_delays(const session *s)
{
    const world *w = s->world;
    uint32_t node = 0;
    while (node < world_nodes(w) && !(is_active(w, node) && settling_client_waits(s, node))) {
        node++;
    }
    for (uint32_t i = 0; node < world_nodes(w) && i < world_nodes(w); i++) {
        if (i != node && is_active(w, i) && are_connected(w, node, i) &&
            round_trip(w, node, i, 0) < round_trip(w, node, i, UINT64_MAX)) {
            return true;
        }
    }
    return false;
}

/* Whether messages collide in a queue depends on the distances between their arrivals. If clocks
 * have different rates, or latencies are random, later rounds have distances that no earlier round
 * has tried. Beside random latencies, a permanent fault is the likelier reason for a wait. */
static bool collisions_can_end(const execution *x)
{
    const world *w = x->session->world;
    int64_t slowest = INT64_MAX, fastest = INT64_MIN;
    for (uint32_t node = 0; node < world_nodes(w); node++) {
        if (is_active(w, node)) {
            slowest = MIN(slowest, world_clock_drift(w, node));
            fastest = MAX(fastest, world_clock_drift(w, node));
        }
    }
    return !x->scenario->has_settle && still_happens(x, world_queue_lost_at(w)) &&
           (slowest < fastest ||
            (!has_permanent_fault(x->session) && waits_for_random_delays(x->session)));
}

/* Do the rounds so far fail to show what later ones do? An algorithm of the user can count its
 * timers or read its clock, and answer at any later time. */
static bool can_answer_later(const execution *x)
{
    const session *s = x->session;
    uint32_t components = repetition_needed(s);
    return session_clients_wait(s) && world_look_ahead(s->world).last_step >= 0 &&
           (collisions_can_end(x) ||
            (components != 0 && !repetition_is_shown(&x->repetition, s, components)));
}

static bool write_goes_on(const execution *x)
{
    const session *s = x->session;
    bool writes = false;
    for (uint32_t i = 0; i < session_process_count(s) && !writes; i++) {
        process_status status;
        writes = process_status_of(s->processes, s->world, i, &status) &&
                 status.step == PROCESS_WAITS && status.kind == OPERATION_CALL &&
                 status.call == DASIM_OUTPUT;
    }
    return writes && marks_show_arriving_bytes(&x->marks, s->world, x->scenario->settle);
}

static bool has_paused_client(const session *s)
{
    bool has = false;
    for (uint32_t node = 0; node < world_nodes(s->world) && !has; node++) {
        has = world_is_paused(s->world, node) && settling_client_waits(s, node);
    }
    return has;
}

/* After the stop, no client begins another entry, so each such step brings the end closer. That
 * does not help a client whose node is paused. */
static bool still_exchange_resources(const execution *x)
{
    const session *s = x->session;
    bool have = false;
    for (uint32_t i = 0; i < s->load_count; i++) {
        const load_counts *counts = world_driver_state(s->world, s->loads[i]->driver);
        have |= counts->step_at > x->result->stopped_at && still_happens(x, counts->step_at);
    }
    return have && session_clients_wait(s) && world_look_ahead(s->world).last_step >= 0 &&
           !has_paused_client(s);
}

static process_step step_of(const session *s, uint32_t process)
{
    process_status status;
    return process_status_of(s->processes, s->world, process, &status) ? status.step
                                                                       : PROCESS_ENDED;
}

/* Only a process of the same node can end this wait. */
static bool wait_is_local(const session *s, const process_status *status)
{
    if (status->awaits != AWAITS_ANSWER) {
        return status->awaits == AWAITS_NODE || status->awaits == AWAITS_CHILD;
    }
    const dasim_algorithm *channel = s->scenario->world.stack[status->object].algorithm;
    return channel->messages == NULL && channel->uses == NULL;
}

/* dasim has stopped this holder of a resource in a loop. Has something happened since then that
 * can end the loop? */
static bool holder_can_continue(const execution *x, uint32_t holder)
{
    const session *s = x->session;
    process_step step = step_of(s, holder);
    return process_holds_and_waits(s->processes, s->world, holder) &&
           (step == PROCESS_CONTINUES || (step == PROCESS_REPEATS && x->unseen.event));
}

/* Can a step of another process let this holder of a resource continue? */
static bool holder_needs_others(const session *s, uint32_t holder)
{
    process_status status;
    if (!process_holds_and_waits(s->processes, s->world, holder) ||
        !process_status_of(s->processes, s->world, holder, &status) ||
        status.awaits == AWAITS_NOTHING) {
        return false;
    }
    uint32_t node = scenario_process_node(s->scenario, holder);
    bool needs = !wait_is_local(s, &status);
    for (uint32_t i = 0; i < session_process_count(s) && !needs; i++) {
        needs = i != holder && step_of(s, i) != PROCESS_ENDED &&
                scenario_process_node(s->scenario, i) == node;
    }
    return needs;
}

static char *stopped_words(const session *s, uint32_t process, const char *more)
{
    return g_strdup_printf("dasim has stopped %s after the `duration`, and its next steps can "
                           "still matter: set a longer `duration`%s",
                           scenario_process_name(s->scenario, process), more);
}

/* Does the process wait for a service, or poll while it holds a resource? Then the records do not
 * show whether it needs a step of another process. */
static bool can_need_any_step(const session *s, uint32_t process, process_status *status)
{
    return process_status_of(s->processes, s->world, process, status) &&
           ((status->step == PROCESS_WAITS &&
             (status->awaits == AWAITS_REPLY || status->awaits == AWAITS_INDICATION)) ||
            (status->step == PROCESS_REPEATS &&
             process_holds_and_waits(s->processes, s->world, process)));
}

/* A stopped process that can end such a wait, or that of a request(); NOBODY: there is none. It
 * probably cannot if the wait has lasted for most of the run, and the process is past its first
 * round, and is meant to go on or only repeats the same steps. */
static uint32_t stopped_before_its_turn(const execution *x)
{
    enum { STEPS_OF_ROUND = 10 };
    const session *s = x->session;
    process_status status;
    int64_t last_wait = faults_unanswered_since(s->faults);
    const bool request_waits = last_wait >= 0; /* the run does not go on until a sleep ends */
    for (uint32_t i = 0; i < session_process_count(s); i++) {
        last_wait = can_need_any_step(s, i, &status) ? MAX(last_wait, status.since) : last_wait;
    }
    for (uint32_t i = 0; last_wait >= 0 && i < session_process_count(s); i++) {
        if (process_status_of(s->processes, s->world, i, &status) &&
            (status.is_before_call || request_waits) && status.step == PROCESS_CONTINUES &&
            (last_wait > x->result->stopped_at / 2 || status.steps <= STEPS_OF_ROUND ||
             !(status.cycles || scenario_process_serves(s->scenario, i)))) {
            return i;
        }
    }
    return NOBODY;
}

/* While clients of the workload wait: a process that is stopped in the middle of what can be a job
 * for them. NOBODY: there is none. */
static uint32_t stopped_worker(const session *s)
{
    const bool clients_wait =
        s->scenario->workload.make == request_clients_make && !s->load->is_idle(s->load, s->world);
    for (uint32_t i = 0; clients_wait && i < session_process_count(s); i++) {
        process_status p;
        if (!process_status_of(s->processes, s->world, i, &p) || !p.is_before_call) {
            continue;
        }
        const bool hands_over =
            p.kind == OPERATION_FORK ||
            (p.kind == OPERATION_ASK && !process_asks_for_answer(s->world, p.object, p.call));
        if (p.has_indication || (hands_over && p.step == PROCESS_CONTINUES)) {
            return i;
        }
    }
    return NOBODY;
}

/* The `duration` has ended the work of processes that could go on. Such a process could still
 * release a resource, or let a holder do so. Unless it is meant to go on, a property of the whole
 * run can need the rest of its work, too, and so can a holder that polls a variable of Lua. */
static char *why_process_can_matter(const execution *x)
{
    const session *s = x->session;
    if (x->scenario->duration < 0 || x->is_blocked) {
        return NULL;
    }
    bool is_needed = false;
    bool needs_all = x->horizon >= HORIZON_QUIET || clients_use(s->world, DASIM_ELECTION);
    for (uint32_t i = 0; i < session_process_count(s); i++) {
        if (holder_can_continue(x, i)) {
            return stopped_words(s, i, "");
        }
        is_needed = is_needed || holder_needs_others(s, i);
        needs_all |=
            process_holds_and_waits(s->processes, s->world, i) && step_of(s, i) == PROCESS_REPEATS;
    }
    for (uint32_t i = 0; (is_needed || needs_all) && i < session_process_count(s); i++) {
        if (step_of(s, i) == PROCESS_CONTINUES &&
            (is_needed || !scenario_process_serves(s->scenario, i))) {
            return stopped_words(s, i,
                                 is_needed ? "" : ", or call p:serve() if it is meant to go on");
        }
    }
    const uint32_t worker = stopped_worker(s);
    const uint32_t stopped = worker != NOBODY ? worker : stopped_before_its_turn(x);
    return stopped == NOBODY
               ? NULL
               : stopped_words(s, stopped,
                               scenario_process_serves(s->scenario, stopped)
                                   ? ", or let the loops that make requests end before it"
                                   : ", or call p:serve() if it is meant to go on");
}

/* A fault that the stop has left out can end an outage. To be freed; NULL: there is none. */
static char *why_repair_can_come(const execution *x)
{
    const session *s = x->session;
    const int64_t stop = x->result->stopped_at, duration = x->scenario->duration;
    /* Final reads are the last progress, but the wait for them is what a repair would shorten. */
    const int64_t recently = has_final_reads(x->scenario) && stop >= 0
                                 ? MIN(session_recently(s), stop + (world_now(s->world) - stop) / 2)
                                 : session_recently(s);
    const fault *repair = faults_next_repair(s->faults, recently);
    if (repair == NULL) {
        return NULL;
    }
    const bool is_when = repair->trigger == TRIGGER_WHEN;
    const bool lacks_work = stop >= 0 && stop < duration && !x->is_blocked;
    return g_strdup_printf("the %s() in line %d is still to come%s: %s that includes %s",
                           is_when ? "when" : action_name(repair->action.kind), repair->line,
                           is_when ? "" : " and can lead to a repair",
                           lacks_work ? "let the clients work for a time" : "set a `duration`",
                           repair->trigger != TRIGGER_EVERY ? "it"
                           : repair->until < INT64_MAX ? "its `until_`"
                                                       : "its end, and give it one with `until_`");
}

char *execution_why_still_at_work(const execution *x)
{
    const session *s = x->session;
    char *repair = why_repair_can_come(x);
    if (repair) {
        return repair;
    }
    late_action late = faults_late_repair(s->faults);
    if (late.line > 0 && late.is_shortened) {
        return g_strdup_printf(
            "the action in line %d made links or a node better, but ended early, "
            "at %s: set a `duration` that includes its end, or remove `lasts`",
            late.line, duration_format(late.at).text);
    }
    if (late.line > 0) {
        return g_strdup_printf("the act() in line %d came at %s, after faults had stopped, and can "
                               "lead to a repair: set a `duration` that includes it",
                               late.line, duration_format(late.at).text);
    }
    const int request = faults_left_out_request(s->faults);
    if (request > 0) {
        return g_strdup_printf("the run ended before the request() in line %d, which can end a "
                               "wait: set a longer `duration`, and give each every() an `until_`",
                               request);
    }
    const uint32_t repairer = session_repairing_process(s);
    if (repairer != NOBODY) {
        return g_strdup_printf(
            "dasim has stopped %s, whose act() can still lead to a repair: set a "
            "`duration` that includes it",
            scenario_process_name(s->scenario, repairer));
    }
    char *stopped = why_process_can_matter(x);
    if (stopped) {
        return stopped;
    }
    int acting = session_acting_line(s);
    if (acting > 0 && (x->is_blocked || !execution_has_settling_left(x))) {
        return g_strdup_printf("the function for on() in line %d is still called and can call "
                               "act(): set `settle` to the time that it may take",
                               acting);
    }
    if (repeats_elections(x)) {
        return x->scenario->has_settle || !can_elect(x, load_patience(&x->scenario->world))
                   ? NULL
                   : g_strdup(
                         "random timeouts still expire and can start an election, and a majority "
                         "is connected: set `settle` to the time that elections may take");
    }
    if (can_catch_up(x) && (log_lacks_leader(s->world) ||
                            (!log_only_elects(s->world) && !logs_are_complete(s->world)))) {
        return g_strdup(log_lacks_leader(s->world)
                            ? "clients wait, and the log has no leader: set `settle` to the time "
                              "that its elections may take"
                            : "clients wait, but a node can still be catching up with the log: set "
                              "`settle` to the time that this may take");
    }
    if (x->is_blocked && !session_is_idle(s) && settling_sees_overload(s)) {
        return progress_watch_words(&x->progress, s, x->result->metrics);
    }
    if (still_exchange_resources(x)) {
        return g_strdup("clients wait, but some still get or lose resources, which can end this "
                        "wait: set `settle` to the time that this may take");
    }
    if (write_goes_on(x)) {
        return g_strdup("a process waits in p:write, but bytes still arrive in a socket: set "
                        "`settle` to the time that the transfer may take");
    }
    if (can_be_lucky(x)) {
        return g_strdup("clients wait, and most answers take longer than a timeout, but not all: "
                        "set `settle` to the time that a fast one may need to occur");
    }
    return can_answer_later(x) ? g_strdup("clients wait, but the nodes can still change: set "
                                          "`settle` to the time that they may take")
                               : NULL;
}
