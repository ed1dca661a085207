/* The second phase of a run: faults stop, and what is pending gets time to finish. */
#include "run/execution.h"

#include "base/duration.h"
#include "drive/request_clients.h"

static bool has_election(const scenario *s)
{
    for (uint32_t i = 0; i < s->world.stack_size; i++) {
        if (algorithm_provides(s->world.stack[i].algorithm, DASIM_ELECTION)) {
            return true;
        }
    }
    return false;
}

/* Rounds (see blocked.h) of the second phase. After quiet_rounds_needed() quiet ones, a client
 * that waits will do so for ever; the rest of the phase then has at most LONG_ROUNDS rounds. With
 * properties that are about more than clients, the phase lasts for `settle` if the scenario gives
 * it. Otherwise it is cut after ROUNDS_MAX, so that heartbeats do not make each run long; from
 * ROUNDS_WATCHED on, and in the second half of `settle`, dasim finds out whether the end of the
 * phase hides anything. */
enum { ROUNDS_MIN = 2, ROUNDS_WATCHED = 20, ROUNDS_MAX = 30, LONG_ROUNDS = 64 };

static bool is_cut(const execution *x, uint32_t rounds)
{
    return rounds >= ROUNDS_MAX && !x->scenario->has_settle;
}

/* An election cannot be asked whether it is finished, so the second phase with an election lasts
 * until no events are left or `settle` has passed. */
static bool is_idle(const execution *x, uint32_t rounds)
{
    return !has_election(x->scenario) && session_is_idle(x->session) &&
           (!x->outlives_clients || x->result->no_events_left || is_cut(x, rounds));
}

/* A process in an endless loop waits, too. */
static bool clients_wait(const session *s)
{
    return !session_is_idle(s) || (s->processes && processes_repeat(s->processes, s->world));
}

bool execution_end_round(execution *x)
{
    if (x->progress.rounds >= ROUNDS_WATCHED) {
        repetition_look(&x->repetition, x->session, repetition_needed(x->session));
    }
    return progress_watch_round(&x->progress, x->session);
}

/* At the end of a round of the second phase. */
static void look_for_repetition(execution *x, uint32_t rounds)
{
    bool ends_soon = x->settles_until - world_now(x->session->world) <= x->scenario->settle / 2;
    if (is_idle(x, ROUNDS_MAX) && (rounds >= ROUNDS_WATCHED || ends_soon)) {
        repetition_look(&x->repetition, x->session, WHOLE_WORLD);
    } else if (clients_wait(x->session) || (ends_soon && rounds < ROUNDS_MAX)) {
        repetition_look(&x->repetition, x->session, repetition_needed(x->session));
    }
}

/* What does an entry, an access or another request cost? If the algorithm does not declare it, the
 * run shows it. */
static bool measures_costs(const execution *x)
{
    const world_config *config = &x->scenario->world;
    bool measures = false;
    for (uint32_t i = 0; i < config->stack_size; i++) {
        const dasim_algorithm *a = config->stack[i].algorithm;
        measures |= world_is_heard(x->session->world, i) && a->costs == NULL &&
                    (algorithm_provides(a, DASIM_MUTEX) || algorithm_provides(a, DASIM_MEMORY) ||
                     operation_of(a, true, DASIM_OWN));
    }
    return measures;
}

bool has_final_reads(const scenario *s)
{
    request_service service;
    return s->workload.make == request_clients_make && request_service_find(&s->world, &service) &&
           service.read > 0;
}

/* Would the second phase take no time? request_clients become idle only in this phase; without
 * final reads, they do so immediately. */
static bool ends_with_clients(const execution *x)
{
    const scenario *s = x->scenario;
    bool become_idle = s->workload.make == request_clients_make && !has_final_reads(s) &&
                       !has_election(s) && !x->outlives_clients;
    return session_is_complete(x->session) && (become_idle || is_idle(x, 0));
}

/* After the last request, the run goes on until the messages in flight have arrived, and those that
 * follow from them: they belong to the costs. Returns false if the run must end now. */
static bool run_aftermath(execution *x)
{
    enum { HOPS_MAX = 100 }; /* a token circulates for ever */
    world_status status = WORLD_LIMIT;
    bool goes_on = ends_with_clients(x) && measures_costs(x);
    for (uint32_t hops = 0; goes_on && hops < HOPS_MAX; hops++) {
        int64_t last = world_look_ahead(x->session->world).last_message;
        goes_on = last >= world_now(x->session->world);
        if (goes_on && (!execution_run_until(x, last, &status) ||
                        (status == WORLD_STOPPED && execution_has_failed(x)))) {
            return false;
        }
    }
    return true;
}

/* Without a `duration`, a safety property sees what follows the last client for ROUNDS_MAX rounds,
 * at most for `settle`. Faults do not stop. Returns false if the run must end now. */
static bool run_for_safety(execution *x)
{
    world_status status = WORLD_LIMIT;
    const int64_t end = duration_after(world_now(x->session->world), x->scenario->settle);
    const uint32_t rounds = x->safety_outlives_clients && ends_with_clients(x) ? ROUNDS_MAX : 0;
    for (uint32_t i = 0; i < rounds && world_now(x->session->world) < end &&
                         world_look_ahead(x->session->world).last_step >= 0;
         i++) {
        if (!execution_run_until(x, MIN(end, settling_round_end(x->session)), &status) ||
            (status == WORLD_STOPPED && execution_has_failed(x))) {
            return false;
        }
    }
    return true;
}

/* The wait before the final reads must not use up `settle`: they would be left out, or have no time
 * for their answers. */
static int64_t longest_settling(const scenario *s)
{
    if (!has_final_reads(s)) {
        return s->settle;
    }
    const requests_config *clients = s->workload.config;
    return duration_after(clients->final_read, s->settle);
}

/* Clients that were blocked without any fault or loss are still so if nothing is lost. But a
 * process in an endless loop needs time to stop at the step that it repeats, and a call in
 * progress needs time for its answer. A clock that was set back can need more time, too. */
static int64_t end_of_settling(const execution *x)
{
    const session *s = x->session;
    bool is_certain = x->is_blocked && x->progress.has_waited && load_set_back(s->world) == 0 &&
                      !progress_watch_is_guess(&x->progress, s) && !progress_watch_sees_loop(s) &&
                      !(s->processes && processes_repeat(s->processes, s->world));
    int64_t length = MAX(longest_settling(x->scenario), settling_time(s));
    return duration_after(world_now(s->world), is_certain ? 0 : length);
}

static bool has_busy_node(const execution *x)
{
    return world_look_ahead(x->session->world).has_busy_node;
}

/* Without timers, a round is only one tour of a message. An election on a ring needs three tours,
 * and the estimate of a tour can be too short. */
static uint32_t quiet_rounds_needed(const execution *x)
{
    enum { TOURS_MIN = 12 };
    return world_look_ahead(x->session->world).has_timers ? ROUNDS_MIN : TOURS_MIN;
}

/* Runs until `end`, or until nothing is left to wait for. Counts the complete rounds, and the quiet
 * ones: those since the last progress of a client at whose end no node is busy. Both are UINT32_MAX
 * if no events are left. Returns false if the run must end now. */
static bool settle(execution *x, int64_t end, uint32_t *rounds, uint32_t *quiet)
{
    world_status status = WORLD_STOPPED;
    int64_t round_end = settling_round_end(x->session);
    int64_t progress = session_last_progress(x->session);
    /* Once clients are quiet, longer rounds save time. They must still show a late progress. */
    const int64_t long_round = (end - world_now(x->session->world)) / LONG_ROUNDS;
    for (*rounds = 0; !is_idle(x, *rounds) && world_now(x->session->world) < end;) {
        if (!execution_run_until(x, MIN(end, round_end), &status) ||
            (status == WORLD_STOPPED && execution_has_failed(x))) {
            return false;
        }
        if (status == WORLD_IDLE) {
            *rounds = *quiet = UINT32_MAX;
            return true;
        }
        bool has_progress = session_last_progress(x->session) > progress;
        *quiet = has_progress ? 0 : *quiet;
        if (status == WORLD_LIMIT && world_now(x->session->world) >= round_end) {
            *quiet += !has_progress && !has_busy_node(x);
            progress = session_last_progress(x->session);
            round_end = settling_round_end(x->session);
            if (++*rounds >= ROUNDS_MAX && *quiet >= quiet_rounds_needed(x)) {
                round_end =
                    MAX(round_end, duration_after(world_now(x->session->world), long_round));
            }
            look_for_repetition(x, *rounds);
        }
    }
    return true;
}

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
 * and the clock as they are now? */
static bool reaches_majority(const world *w, uint32_t node, int64_t patience)
{
    int64_t limit = patience > 0 ? world_simulated_duration(w, node, patience) : INT64_MAX;
    uint32_t count = 0;
    for (uint32_t i = 0; can_vote(w, node) && i < world_nodes(w); i++) {
        count += can_vote(w, i) && are_connected(w, node, i) && round_trip(w, node, i, 0) <= limit;
    }
    return count > world_nodes(w) / 2;
}

/* Timers still expire and draw their next time, as those of candidates do after a split vote. */
static bool repeats_elections(const execution *x)
{
    const world *w = x->session->world;
    int64_t drew_at = world_timer_drew_at(w);
    return has_election(x->scenario) && world_look_ahead(w).has_timers && drew_at > 0 &&
           world_now(w) - drew_at <= x->scenario->settle / 2;
}

/* Is the node, or one that it is connected with, able to win an election? `winners`: by node; 0:
 * not known yet, 1: it is, -1: it is not. An interrupt ends the search. */
static bool can_have_leader(const world *w, uint32_t node, int64_t patience, int8_t *winners)
{
    for (uint32_t i = 0; i < world_nodes(w) && !world_is_interrupted(w); i++) {
        if (winners[i] == 0) {
            winners[i] = reaches_majority(w, i, patience) ? 1 : -1;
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

/* A node that was down needs a round trip for each entry that it lacks: no timeout limits that. */
static bool can_catch_up(const execution *x)
{
    const world *w = x->session->world;
    return !x->scenario->has_settle && world_component(w, "log") < STACK_MAX &&
           clients_wait(x->session) && world_look_ahead(w).last_message >= 0 && can_elect(x, 0);
}

/* Do the answers of some node arrive within `timeout` (ns on the clock of `node`) only by luck? */
static bool needs_luck(const world *w, uint32_t node, int64_t timeout)
{
    int64_t limit = world_simulated_duration(w, node, timeout);
    for (uint32_t i = 0; i < world_nodes(w) && !world_is_interrupted(w); i++) {
        if (is_active(w, i) && are_connected(w, node, i) &&
            round_trip(w, node, i, UINT64_MAX / 2) >= limit && round_trip(w, node, i, 0) < limit) {
            return true;
        }
    }
    return false;
}

/* Most answers miss a timeout, such as a lease, but each further attempt can be fast enough. */
static bool can_be_lucky(const execution *x)
{
    const session *s = x->session;
    const world *w = s->world;
    if (x->scenario->has_settle || !world_look_ahead(w).has_timers) {
        return false;
    }
    for (uint32_t i = 0; i < x->scenario->world.stack_size; i++) {
        int64_t timeout = component_timeout(&x->scenario->world.stack[i]);
        for (uint32_t node = 0; timeout > 0 && node < world_nodes(w); node++) {
            if (is_active(w, node) && settling_client_waits(s, node) &&
                needs_luck(w, node, timeout)) {
                return true;
            }
        }
    }
    return false;
}

/* An algorithm of the user can count its timers or read its clock, and answer at any later time. */
static bool can_answer_later(const execution *x)
{
    const session *s = x->session;
    uint32_t components = repetition_needed(s);
    return components != 0 && clients_wait(s) && world_look_ahead(s->world).last_step >= 0 &&
           !repetition_is_shown(&x->repetition, s, components);
}

/* Why the nodes can still complete what is missing, although their rounds were quiet. NULL: they
 * cannot. To be freed. */
static char *why_still_at_work(const execution *x)
{
    const session *s = x->session;
    const fault *repair = faults_next_repair(s->faults, session_recently(s));
    if (repair) {
        return g_strdup_printf(
            "the %s() in line %d is still to come%s: set a `duration` that includes %s",
            repair->trigger == TRIGGER_WHEN ? "when" : action_name(repair->action.kind),
            repair->line, repair->trigger == TRIGGER_WHEN ? "" : " and can lead to a repair",
            repair->trigger == TRIGGER_EVERY ? "its `until_`" : "it");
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
                   : g_strdup("elections with random timeouts still go on, and a majority is "
                              "connected: set `settle` to the time that they may take");
    }
    if (can_catch_up(x)) {
        return g_strdup("clients wait, but a node can still be catching up with the log: set "
                        "`settle` to the time that this may take");
    }
    if (x->is_blocked && !session_is_idle(s) && settling_sees_overload(s)) {
        return progress_watch_words(&x->progress, s);
    }
    if (can_be_lucky(x)) {
        return g_strdup("clients wait, and most answers take longer than a timeout, but not all: "
                        "set `settle` to the time that a fast one may need to occur");
    }
    return can_answer_later(x) ? g_strdup("clients wait, but the nodes can still change: set "
                                          "`settle` to the time that they may take")
                               : NULL;
}

/* Properties that are about more than clients can miss something that would still come. Returns why
 * the second phase has ended too early for them, to be freed; NULL: it has not. If timers are slow,
 * the usual `settle` is over before ROUNDS_MAX rounds. */
static char *why_cut_too_early(const execution *x, uint32_t rounds)
{
    const session *s = x->session;
    bool is_over = world_now(s->world) >= x->settles_until;
    uint32_t components = is_over ? repetition_needed(s) : WHOLE_WORLD;
    bool is_cut_off = is_over ? (x->outlives_clients || has_election(x->scenario)) &&
                                    rounds <= ROUNDS_MAX && components != 0 &&
                                    world_look_ahead(s->world).last_step >= 0
                              : x->outlives_clients && is_cut(x, rounds);
    if (!is_cut_off || x->result->no_events_left ||
        repetition_is_shown(&x->repetition, s, components)) {
        return NULL;
    }
    static const char advice[] =
        "but the nodes can still change: set `settle` to the time that they may take";
    return is_over ? g_strdup_printf("stopped after the default `settle` of %s, %s",
                                     duration_format(x->scenario->settle).text, advice)
                   : g_strdup_printf("stopped after %d rounds of events, %s", ROUNDS_MAX, advice);
}

bool execution_has_unawaited_request(const execution *x)
{
    const session *s = x->session;
    return faults_request_waits(s->faults, s->world) ||
           (s->processes && processes_have_left_request(s->processes, s->world));
}

static void stop_faults(execution *x)
{
    world *w = x->session->world;
    uint64_t before = world_records(w);
    faults_stop(x->session->faults, w);
    if (world_records(w) > before) {
        x->result->stop_from = before + 1;
        x->result->stop_until = world_records(w);
    }
}

/* The second phase. Whether it takes place depends on the scenario alone, not on the observers. */
static void run_settling(execution *x)
{
    uint32_t rounds = 0, quiet = 0;
    x->outlives_clients |= execution_has_unawaited_request(x);
    /* Processes on paused nodes count as idle, but some of these pauses end now. */
    bool takes_place = !is_idle(x, rounds) || x->unseen.paused->len > 0;
    if (takes_place && !x->result->settled) { /* otherwise the epilogue continues this phase */
        x->settles_until = end_of_settling(x);
    }
    int64_t end = x->settles_until, last_change = settling_last_change(x->session);
    if (takes_place) {
        bool was_quiet = settling_has_been_quiet(x->session);
        stop_faults(x);
        session_drain(x->session);
        if (!settle(x, end, &rounds, &quiet)) {
            return;
        }
        /* A round is also short just before the end of a long delay, for which a client can wait.
         * So one round must have passed if clients wait. */
        bool is_quiet =
            session_is_idle(x->session) || (rounds > 0 && settling_has_been_quiet(x->session));
        quiet = was_quiet && is_quiet ? ROUNDS_MAX : quiet;
    }
    x->is_at_rest = true;
    /* A watch that has given up has not counted its rounds. */
    bool has_had_rounds =
        x->is_blocked && (!x->progress.budget.is_used_up || session_is_idle(x->session));
    bool is_short = (quiet < quiet_rounds_needed(x) || settling_awaits_client(x->session)) &&
                    !has_had_rounds && !is_idle(x, rounds);
    /* While clients wait, the default `settle` covers all timeouts, but no steps of clocks. */
    bool needs_timeouts = session_is_idle(x->session)
                              ? has_election(x->scenario)
                              : x->scenario->has_settle || load_set_back(x->session->world) > 0;
    if ((is_short || (needs_timeouts && settling_misses_timeout(x->session, last_change))) &&
        x->result->status == RUN_DONE) {
        x->unseen.is_short = true;
        execution_end_early(x, RUN_SHORT,
                            g_strdup_printf("`settle` = %s is too short for what is still pending",
                                            duration_format(x->scenario->settle).text));
    }
    char *at_work = x->result->status == RUN_DONE ? why_still_at_work(x) : NULL;
    if (at_work) {
        x->unseen.is_short = true;
        execution_end_early(x, RUN_SHORT, at_work);
    }
    char *cut = takes_place && x->result->status == RUN_DONE ? why_cut_too_early(x, rounds) : NULL;
    if (cut) {
        execution_end_early(x, RUN_SHORT, cut);
    }
    x->result->settled = takes_place;
}

/* Were the clients blocked? If they have made progress after all, or if they have finished and more
 * faults or losses could have led to the same end, nothing is known about the missing entries. */
static void judge_guess(execution *x)
{
    const session *s = x->session;
    if (x->is_blocked && x->result->status == RUN_DONE && session_is_idle(s) &&
        (progress_watch_is_guess(&x->progress, s) || session_last_progress(s) > x->unseen.from)) {
        x->result->status = RUN_LIMIT;
        x->result->settled = false;
        if (session_last_progress(s) > x->unseen.from) {
            execution_end_early(
                x, RUN_LIMIT,
                g_strdup_printf("%s; clients continued after faults had stopped at %s",
                                x->result->explanation, duration_format(x->unseen.from).text));
        }
    }
}

/* The first phase has ended because processes seemed to be in endless loops. Its explanation is no
 * longer true if a client has made progress since then. */
static void correct_words_about_loops(execution *x)
{
    int64_t progress = session_last_progress(x->session);
    if (x->result->settled && progress > x->unseen.from) {
        execution_end_early(
            x, RUN_LIMIT,
            g_strdup_printf("processes were stopped at %s after millions of events without "
                            "progress, but a pending request was still completed at %s: call "
                            "p:sleep() in a loop that waits, or set `duration`",
                            duration_format(x->unseen.from).text, duration_format(progress).text));
    }
}

void execution_settle(execution *x)
{
    x->progress.budget.next_check = 0; /* `settle` limits the rest */
    if (run_aftermath(x) && run_for_safety(x)) {
        bool has_cut_loops = x->is_blocked && x->result->status == RUN_LIMIT;
        run_settling(x);
        if (has_cut_loops) {
            correct_words_about_loops(x);
        }
        judge_guess(x);
        /* Processes in endless loops have no events only because they were stopped. */
        x->result->no_events_left &= !x->is_blocked;
    }
}

bool execution_has_settling_left(const execution *x)
{
    return !x->outlives_clients && is_idle(x, 0);
}
