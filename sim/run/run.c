/* A run: its first phase, its epilogue and its results. The second phase is in settling.c. */
#include "run/run.h"

#include "kernel/stack_barrier.h"
#include "run/crashes.h"
#include "run/module_watch.h"
#include "run/execution.h"
#include "run/missed_faults.h"
#include "run/reasons.h"
#include "run/summary.h"

#include "base/duration.h"
#include "confine/limits.h"
#include "drive/chaos.h"
#include "kernel/short_timers.h"
#include "script/external.h"

#include <inttypes.h>
#include <stdlib.h>

enum { SLICE = 1 << 12 }; /* events between two checks of what else can end the run */

/* ----------------------------------------------------------------------------- preparation */

/* Far more messages than an algorithm needs: 4 million, or four for each pair of nodes, and 512 MiB
 * of long ones. */
static void limit_pending(world *w, uint64_t memory)
{
    const uint64_t nodes = world_nodes(w);
    uint64_t events = MAX(UINT64_C(1) << 22, 4 * nodes * nodes), bytes = UINT64_C(1) << 29;
    if (memory > 0) {
        events = MIN(events, memory / 512);
        bytes = MIN(bytes, memory / 8);
    }
    world_limit_pending(w, events, bytes);
}

/* Observers keep no pointer to the world, so they can continue with a restored one. */
static void prepare_world(execution *x)
{
    world *w = x->session->world;
    world_set_digest(w, x->digest);
    world_set_interrupt(w, x->options->interrupted);
    if (x->options->check_all_writes) {
        world_check_all_writes(w);
    }
    if (x->options->watched_write) {
        world_watch_write(w, x->options->watched_write);
    }
    observers_attach(x);
    if (x->result->reach) {
        reach_follow(x->result->reach, w);
        x->session->reach = x->result->reach;
    }
    limit_pending(w, x->options->memory);
}

/* ---------------------------------------------------------------------------------- phases */

bool execution_end_early(execution *x, run_status status, char *explanation)
{
    x->result->status = status;
    g_free(x->result->explanation);
    x->result->explanation = explanation;
    return false;
}

/* Saves the world and continues with a restored copy. */
static void move_to_restored_world(execution *x)
{
    const char *error;
    session *old = x->session;
    session *new = session_new(x->scenario, x->result->seed, x->options->chaos, &error);
    g_assert(new != NULL);
    size_t size = world_image_size(old->world);
    void *image = calloc(1, size); /* most of it stays zero and needs no memory */
    if (image == NULL) {
        abort(); /* without a text: the handler of the signal names the limit of memory */
    }
    world_save(old->world, image);
    world_set_worked_until(new->world, world_worked_until(old->world));
    world_set_clients_stopped_from(new->world, world_clients_stopped_from(old->world));
    if (world_is_in_epilogue(old->world)) {
        world_begin_epilogue(new->world);
    }
    x->session = new;
    prepare_world(x);
    world_restore(new->world, image, size);
    world_copy_shortest_timers(new->world, old->world);
    free(image);
    g_array_append_vals(new->actions, old->actions->data, old->actions->len);
    new->actions_done = old->actions_done;
    new->last_acting = old->last_acting;
    faults_continue(new->faults, old->faults);
    session_free(old);
    x->restore_after = 0;
}

/* Returns false if the run must end because it has had so many events. */
static bool has_events_left(execution *x, uint64_t done, uint64_t *left)
{
    uint64_t own = x->scenario->events, max = x->options->events;
    bool is_own = max == 0 || own < max;
    *left = (is_own ? own : max) - done;
    const char *advice = !is_own ? ", the maximum of this run: shorten it with `duration`"
                         : x->scenario->duration < 0
                             ? ": set `duration`, or a higher limit `events`"
                             : ": set a higher limit `events`";
    return *left > 0 || execution_end_early(x, RUN_LIMIT, event_limit_words(x->session, advice));
}

/* A function of the scenario has failed, or has reached a limit of the run. */
static void end_by_scenario(execution *x, const GError *error)
{
    bool is_limit = g_error_matches(error, SCENARIO_ERROR, SCENARIO_ERROR_LIMIT);
    bool is_assertion = g_error_matches(error, SCENARIO_ERROR, SCENARIO_ERROR_ASSERTION);
    const session *s = x->session;
    bool follows_stop = s->processes && processes_fail_after_stop(s->processes, s->world);
    const char *doubt = follows_stop && !is_limit
                            ? "; but the end of the workload had stopped other clients, which "
                              "can be the cause: set a longer `duration`"
                            : "";
    execution_end_early(x,
                        is_limit || (is_assertion && follows_stop) ? RUN_LIMIT
                        : is_assertion                             ? RUN_CHECK
                                                                   : RUN_CALLBACK,
                        g_strconcat(is_assertion ? RUN_PROCESS_ASSERTION : "", error->message,
                                    doubt, NULL));
}

/* After WORLD_STOPPED: was it a failure, and not only the end of the workload? A failure ends the
 * run. */
static bool has_failed(execution *x)
{
    const module_failure *failure = world_failure(x->session->world);
    const GError *error = scenario_callback_error(x->scenario);
    char *limit = failure || error                      ? NULL
                  : scenario_reached_instructions() > 0 ? instruction_words()
                                                        : standstill_words(x->session);
    if (failure) {
        bool crashed = failure->error == MODULE_CRASH || failure->error == MODULE_LOOP ||
                       failure->error == MODULE_LEAVE;
        execution_end_early(x, crashed ? RUN_CRASH : RUN_CHECK, failure_words(x->session, failure));
    } else if (error) {
        end_by_scenario(x, error);
    } else if (limit) {
        execution_end_early(x, RUN_LIMIT, limit);
    }
    return failure || error || limit;
}

bool execution_run_until(execution *x, int64_t limit, world_status *status)
{
    for (;;) {
        const volatile sig_atomic_t *interrupted = x->options->interrupted;
        uint64_t done = world_events(x->session->world), events = SLICE, left;
        if (x->restore_after > 0 && done >= x->restore_after && world_can_save(x->session->world)) {
            move_to_restored_world(x);
        }
        if (interrupted && *interrupted) {
            return execution_end_early(x, RUN_INTERRUPTED,
                                       interrupted_words(x->session, *interrupted));
        }
        if (!has_events_left(x, done, &left)) {
            return false;
        }
        events = MIN(events, left);
        const event_budget *budget = &x->progress.budget;
        if (budget->next_check > 0) {
            if (done >= budget->next_check &&
                progress_watch_gives_up(&x->progress, x->stages, x->session)) {
                *status = WORLD_EVENTS;
                return true;
            }
            events = MIN(events, budget->next_check - done);
        }
        if (x->restore_after > 0) {
            events = MIN(events, x->restore_after - done);
        }
        bool is_followed = x->repetition.events_left > 0;
        *status = world_run(x->session->world, limit, is_followed ? 1 : events);
        if (is_followed && world_events(x->session->world) > done) {
            repetition_follow(&x->repetition, x->session->world);
        }
        x->result->no_events_left = *status == WORLD_IDLE;
        if (*status == WORLD_STUCK) {
            return execution_end_early(x, RUN_LIMIT, stuck_words(x->session));
        }
        if (*status == WORLD_OVER) {
            return execution_end_early(x, RUN_LIMIT, end_of_time_words(x->session));
        }
        if (*status == WORLD_FLOODED) {
            return execution_end_early(x, RUN_LIMIT, flood_words(x->session));
        }
        if (interrupted && *interrupted) {
            continue;
        }
        char *full = observers_why_full(x);
        if (full) {
            x->result->is_halted = true;
            return execution_end_early(x, RUN_LIMIT, full);
        }
        if (*status != WORLD_EVENTS) {
            return *status != WORLD_STOPPED || !has_failed(x);
        }
    }
}

/* Metrics count nothing after the end of all clients, unless the work goes on. */
static void note_end_of_clients(execution *x)
{
    x->was_complete = session_is_complete(x->session);
    if (x->was_complete) {
        int64_t last = MAX(x->completed_at, faults_last_request(x->session->faults));
        world_set_worked_until(x->session->world, last);
    }
}

/* Have clients had work since the world stopped the last time? A crash after their end stops it,
 * too. */
static bool has_worked_again(const execution *x)
{
    return !x->was_complete || session_last_progress(x->session) > x->completed_at;
}

/* The world was stopped: clients have ended, failed, crashed or cannot continue. */
static void note_stop(execution *x)
{
    if (has_worked_again(x)) {
        x->completed_at = world_now(x->session->world);
        if (session_is_complete(x->session)) {
            x->recovers_until = faults_last_work(x->session->faults);
        }
    } else if (x->session->processes) { /* one has started again, but has made no progress */
        x->completed_at =
            MAX(x->completed_at, processes_last_end(x->session->processes, x->session->world));
    }
    note_end_of_clients(x);
}

static int64_t longest_experiment(const scenario *s)
{
    return s->duration < 0 ? INT64_MAX : s->duration;
}

/* The first phase, until `end` unless the work changes. Returns false if the run must end now. */
static bool run_experiment(execution *x, int64_t end)
{
    int64_t longest = longest_experiment(x->scenario);
    world_status status;
    x->progress = progress_watch_begin(x->session, x->horizon >= HORIZON_QUIET, x->options->budget);
    note_end_of_clients(x); /* all of them can be on late nodes */
    for (;;) {
        int64_t round_end = x->progress.round_end;
        if (!execution_run_until(x, MIN(end, round_end), &status)) {
            note_stop(x); /* the last client can have ended in the last event */
            return false;
        }
        if (status == WORLD_EVENTS || (status == WORLD_LIMIT && round_end < end)) {
            if (status == WORLD_LIMIT && !execution_end_round(x)) {
                continue;
            }
            if (progress_watch_sees_work(&x->progress, x->session)) {
                x->leaves_servers = progress_watch_leaves_servers(&x->progress, x->session);
                x->is_blocked = !x->leaves_servers;
                bool is_unclear = x->is_blocked && (progress_watch_sees_loop(x->session) ||
                                                    progress_watch_cuts_processes(&x->progress));
                execution_end_early(x, is_unclear ? RUN_LIMIT : RUN_DONE,
                                    progress_watch_words(&x->progress, x->session,
                                                         x->result->metrics));
            }
            return true;
        }
        bool complete = session_is_complete(x->session);
        if (status == WORLD_STOPPED) {
            /* Endless crashes would otherwise begin a new round before any has ended. */
            const bool is_new = !complete || has_worked_again(x);
            note_stop(x);
            if (is_new) {
                progress_watch_stopped(&x->progress, x->session);
            }
        }
        if (status != WORLD_STOPPED && (status == WORLD_IDLE || end == longest)) {
            return true;
        }
        /* A fault can have prolonged another one since `end` was computed. One that happens at this
         * very time can still give new work. */
        int64_t last = complete ? horizon_last_work(x) : longest,
                now = world_now(x->session->world);
        if (complete && (status == WORLD_STOPPED ? last < now : last <= now)) {
            return true;
        }
        end = MIN(longest, last);
    }
}

/* The measured work ends when all clients have finished and no request is planned, otherwise with
 * the `duration` (observe/measured_work.h). Whether events are left after a hang makes no
 * difference. */
static int64_t end_of_work(const execution *x, bool ended_early)
{
    int64_t duration = x->scenario->duration, now = world_now(x->session->world);
    /* A blocked run can end while its clients are down, and thus seem to be complete. */
    if (session_is_complete(x->session) && !(x->is_blocked && duration < 0)) {
        return MAX(x->completed_at, MIN(now, faults_last_request(x->session->faults)));
    }
    if (duration < 0) {
        return -1;
    }
    /* An endless loop would have gone on reading until the `duration`. */
    const session *s = x->session;
    bool cuts_reads = x->is_blocked && s->processes && processes_repeat(s->processes, s->world) &&
                      clients_use(s->world, DASIM_MEMORY);
    return ended_early || cuts_reads ? now : duration;
}

static int64_t end_of_experiment(const execution *x)
{
    return MIN(longest_experiment(x->scenario), horizon_last_work(x));
}

bool execution_has_experiment_left(const execution *x)
{
    int64_t now = world_now(x->session->world);
    return !x->is_blocked && session_is_complete(x->session) &&
           (x->result->settled ? now < x->scenario->duration
                               : now <= longest_experiment(x->scenario));
}

/* Continues the first phase after the end of the clients. Returns false if the run must end now. */
static bool continue_experiment(execution *x)
{
    if (!execution_has_experiment_left(x) || end_of_experiment(x) < world_now(x->session->world)) {
        return true;
    }
    x->result->settled = false;
    return run_experiment(x, end_of_experiment(x));
}

/* Names a module that has written before its state in a handler without a full check. A run that
 * was cut from outside keeps its reason. */
static void check_late_writes(execution *x)
{
    world *w = x->session->world;
    if (x->result->status != RUN_INTERRUPTED && !x->result->is_halted && !world_failure(w)) {
        world_check_gaps(w);
        if (world_failure(w)) {
            has_failed(x);
        }
    }
}

/* The run as it is without property() and measure(). */
static void run_both_phases(execution *x)
{
    run_result *r = x->result;
    bool can_settle = run_experiment(x, longest_experiment(x->scenario));
    horizon needed = can_settle ? horizon_after_clients(x) : x->horizon;
    if (needed > x->horizon) {
        x->horizon = needed;
        can_settle = continue_experiment(x);
    }
    x->unseen = unseen_now(x->session);
    r->worked_until = end_of_work(x, r->status != RUN_DONE);
    world_set_worked_until(x->session->world, r->worked_until < 0 ? INT64_MAX : r->worked_until);
    if (can_settle) {
        execution_settle(x);
    }
    check_late_writes(x);
    r->first_fault_at = faults_first(x->session->faults);
    r->unrecorded = faults_unrecorded(x->session->faults);
    r->has_fault = r->first_fault_at >= 0;
    if (r->metrics) {
        if (r->has_fault) {
            metrics_note_fault(r->metrics, r->first_fault_at);
        }
        if (r->stop_from > 0) {
            metrics_note_stop(r->metrics);
        }
        metrics_end(r->metrics, r->worked_until);
    }
    report_processes(x->session, &x->unseen, x->is_at_rest);
}

/* -------------------------------------------------------------------------------- epilogue */

static bool has_own_property(const scenario *s)
{
    const property *const *p = properties_of(s);
    while (*p && !scenario_owns(*p)) {
        p++;
    }
    return *p != NULL;
}

/* From now on, the metrics and properties of dasim see no records. */
static void begin_epilogue(execution *x)
{
    world *w = x->session->world;
    x->result->epilogue = (moment_of_run){world_records(w), world_now(w)};
    x->horizon = has_own_property(x->scenario) ? HORIZON_ENDLESS_FAULTS : HORIZON_QUIET;
    world_begin_epilogue(w);
    if (x->checker) {
        checker_begin_epilogue(x->checker, w, x->result->unrecorded);
    }
    world_remove_observers(w);
    observers_attach(x);
}

static bool needs_epilogue(const execution *x)
{
    return (has_own_property(x->scenario) || *measures_of(x->scenario)) &&
           x->result->status == RUN_DONE && !x->result->no_events_left &&
           (execution_has_experiment_left(x) || execution_has_settling_left(x));
}

/* The epilogue has reached a limit. If no property() needed it, only the measures are lost. */
static void cut_measures(execution *x, bool was_settled)
{
    x->result->has_cut_measures = true;
    x->result->measure_remark =
        g_strconcat("has no value, because it needs a longer run; ", x->result->explanation, NULL);
    if (!has_own_property(x->scenario)) {
        GError *limit = scenario_take_error(x->scenario); /* that of instructions */
        g_clear_error(&limit);
        x->result->settled = was_settled;
        execution_end_early(x, RUN_DONE, NULL);
    }
}

/* The world cannot return to the moment at which measure() alone would have stopped the faults. */
static bool prolongs_measures(const execution *x)
{
    return x->horizon == HORIZON_ENDLESS_FAULTS && *measures_of(x->scenario) &&
           x->scenario->duration < 0 && x->result->epilogue_faults > 0 &&
           faults_last_beside_endless(x->session->faults) < INT64_MAX;
}

static void run_epilogue(execution *x)
{
    bool was_settled = x->result->settled;
    uint64_t faults_before = faults_done(x->session->faults, x->session->world);
    GArray *lines_before = faults_lines_done(x->session->faults, x->session->world, NULL);
    const horizon before = x->horizon;
    begin_epilogue(x);
    bool can_settle = continue_experiment(x);
    x->result->epilogue_faults = faults_done(x->session->faults, x->session->world) - faults_before;
    if (can_settle) {
        execution_settle(x);
    }
    check_late_writes(x);
    x->result->late_lines = faults_lines_done(x->session->faults, x->session->world, lines_before);
    g_array_free(lines_before, TRUE);
    if (x->result->status == RUN_LIMIT && *measures_of(x->scenario)) {
        cut_measures(x, was_settled);
    } else if (before < x->horizon && prolongs_measures(x)) {
        x->result->measure_remark =
            g_strdup("can have another value without property(), for which endless faults have "
                     "gone on; set `duration` to choose the length of the run");
    }
}

/* --------------------------------------------------------------------------------- results */

/* {"on":["crash","loss"],"hits":{"crash":{"holding":2}}} */
static char *suffered(const execution *x)
{
    GString *text = g_string_new("{\"on\":[");
    uint32_t on = chaos_on(x->options->chaos, x->result->seed);
    for (uint32_t kind = 0, count = 0; kind < CHAOS_KINDS; kind++) {
        if (on >> kind & 1) {
            g_string_append_printf(text, "%s\"%s\"", count++ > 0 ? "," : "", chaos_name(kind));
        }
    }
    g_string_append(text, "],\"hits\":");
    fault_hits_append_json(x->hits, text);
    g_string_append_c(text, '}');
    return g_string_free(text, FALSE);
}

/* The functions of the scenario can ask for anything about the end, so they get a remark. */
static void doubt_own_functions(execution *x, const char *reason)
{
    run_result *r = x->result;
    bool own_holds = false, own_lacks = false;
    for (guint i = 0; i < r->verdicts->len; i++) {
        const run_verdict *v = &g_array_index(r->verdicts, run_verdict, i);
        own_holds |= scenario_owns(v->property) && v->finding.verdict == VERDICT_HOLDS;
        own_lacks |= scenario_owns(v->property) && v->finding.verdict == VERDICT_VIOLATED &&
                     !v->finding.is_final && v->finding.record >= r->records;
    }
    if (*measures_of(x->scenario)) {
        g_free(r->measure_remark);
        r->measure_remark = g_strconcat("can have another value in a longer run; ", reason, NULL);
    }
    if (own_holds || own_lacks) {
        r->property_remark = g_strconcat(own_lacks ? "can have another verdict" : "can be false",
                                         " in a longer run; ", reason, NULL);
    }
}

/* A second phase that was too short does not matter to the verdicts if nothing was missing at its
 * end. `cuts_servers`: the explanation says why the first phase has ended, which remains true. */
static void forget_short_end(execution *x, bool cuts_servers)
{
    run_result *r = x->result;
    bool is_missing = false;
    for (guint i = 0; i < r->verdicts->len; i++) {
        const run_verdict *v = &g_array_index(r->verdicts, run_verdict, i);
        bool saw_end = r->epilogue.record == 0 || scenario_owns(v->property);
        is_missing |= saw_end && v->finding.verdict == VERDICT_INCONCLUSIVE &&
                      (v->property->liveness || v->expected != EXPECT_ANY);
    }
    if (r->status == RUN_SHORT && is_missing && *measures_of(x->scenario) && !r->measure_remark) {
        r->measure_remark =
            g_strdup("can have another value in a longer run, which a property needs, too");
    }
    if (r->status != RUN_SHORT || is_missing) {
        return;
    }
    r->status = RUN_DONE;
    if (!cuts_servers) {
        doubt_own_functions(x, r->explanation);
        execution_end_early(x, RUN_DONE, NULL);
    }
}

/* Nodes that only repeat themselves still add to the operations, and to the counts of on(). */
static void doubt_growing_inputs(execution *x)
{
    const run_result *r = x->result;
    const world *w = x->session->world;
    const int64_t last_input = scenario_take_last_input(x->scenario);
    const int64_t since = MAX(r->stopped_at, session_last_progress(x->session));
    if (r->status == RUN_DONE && !x->scenario->has_settle && !r->measure_remark &&
        !r->property_remark && r->stopped_at >= 0 &&
        last_input > since + (world_now(w) - since) / 2 && world_look_ahead(w).last_step >= 0) {
        doubt_own_functions(
            x, "operations or calls of on() still go on: set `settle` to choose the end");
    }
}

static void name_processes(const scenario *s, GArray *verdicts)
{
    GArray *names = scenario_names(s);
    verdicts_name_processes(verdicts, (const export_name *)(const void *)names->data, names->len);
    g_array_free(names, TRUE);
}

/* A function that is called at the end of the run has failed. If a limit or a signal has cut the
 * run, the function can have missed something that a complete run has. */
static void end_by_late_error(execution *x, const GError *error)
{
    run_result *r = x->result;
    if (run_status_outcome(r->status) == OUTCOME_INCONCLUSIVE) {
        execution_end_early(x, r->status,
                            g_strconcat(r->explanation,
                                        "; perhaps because the run is incomplete, a function of "
                                        "the scenario then failed: ",
                                        error->message, NULL));
    } else {
        r->has_late_error = true;
        r->status_before = r->status;
        end_by_scenario(x, error);
    }
}

/* A handler has gone on after its records were cut, and has then failed. */
static void end_by_error_after_halt(execution *x, const GError *error)
{
    char *limit = g_steal_pointer(&x->result->explanation);
    end_by_scenario(x, error);
    execution_end_early(x, x->result->status,
                        g_strconcat(x->result->explanation, "; earlier in this event: ", limit,
                                    NULL));
    g_free(limit);
}

/* The run has ended by itself or at a limit, but a signal has cost a verdict. */
static void note_interrupted_check(execution *x)
{
    run_result *r = x->result;
    for (guint i = 0; i < r->verdicts->len; i++) {
        if (g_array_index(r->verdicts, run_verdict, i).finding.is_interrupted &&
            (r->status == RUN_DONE || r->status == RUN_SHORT || r->status == RUN_LIMIT)) {
            char *words = interrupted_check_words(*x->options->interrupted);
            char *all = r->status == RUN_LIMIT
                            ? g_strconcat(r->explanation, "; then: ", words, NULL)
                            : g_strdup(words);
            g_free(words);
            r->has_late_error = true;
            r->status_before = r->status;
            execution_end_early(x, RUN_INTERRUPTED, all);
        }
    }
}

static void finish(execution *x)
{
    run_result *r = x->result;
    const world *w = x->session->world;
    unseen_clear(&x->unseen);
    map_free(x->stages);
    marks_clear(&x->marks);
    repetition_clear(&x->repetition);
    /* Servers have no events only because they were stopped. They can still do what is missing. */
    r->no_events_left &= !x->leaves_servers;
    if (x->checker) {
        bool cuts_servers = x->leaves_servers && r->status == RUN_DONE;
        r->status = cuts_servers ? RUN_SHORT : r->status;
        run_end end = end_of_status(r->status);
        end.has_events = !r->no_events_left;
        end.unrecorded = r->unrecorded;
        end.cuts_event |= world_is_halted(w);
        /* The result has the failed assertion. As after one of a handler, the functions of
         * properties and measures can still be called. */
        if ((r->status == RUN_CHECK || r->status == RUN_LIMIT) &&
            g_error_matches(scenario_callback_error(x->scenario), SCENARIO_ERROR,
                            SCENARIO_ERROR_ASSERTION)) {
            g_error_free(scenario_take_error(x->scenario));
        }
        bool had_error = scenario_callback_error(x->scenario) != NULL;
        checker_finish(x->checker, w, end, r->verdicts);
        name_processes(x->scenario, r->verdicts);
        if (!x->result->has_cut_measures) {
            observers_finish_measures(x, w, end);
        }
        checker_free(x->checker);
        checker_free(x->measures);
        g_free(x->needed);
        forget_short_end(x, cuts_servers);
        doubt_growing_inputs(x);
        const GError *error = scenario_callback_error(x->scenario);
        /* Perhaps of a property that was checked only now. If a module has failed, that is the
         * cause: for example, the nodes after it have not started and have no state. */
        if (error && r->status != RUN_CHECK && r->status != RUN_CRASH) {
            if (had_error && r->is_halted) {
                end_by_error_after_halt(x, error);
            } else if (had_error && !end.settled) {
                end_by_scenario(x, error);
            } else {
                end_by_late_error(x, error);
            }
        }
        note_interrupted_check(x);
    }
    const run_status last = r->has_late_error ? r->status_before : r->status;
    if (r->metrics && last != RUN_DONE && r->epilogue.record == 0) {
        recovery_note_cut(r->metrics->recovery);
    }
    if (r->breaches) {
        breaches_end(r->breaches, w);
    }
    if (x->hits) {
        r->suffered = suffered(x);
        fault_hits_free(x->hits);
    }
    r->reached = r->reach ? reach_json(r->reach) : NULL;
    r->exit_status = verdicts_exit_status(r->status, r->verdicts);
    r->events = world_events(w);
    r->records = world_records(w);
    r->ended_at = world_now(w);
    r->faults = faults_done(x->session->faults, w);
    r->digest = digest_now(x->digest);
    digest_free(x->digest);
    r->session = x->session;
    r->world = x->session->world;
    r->missed_faults = missed_faults_json(r);
    r->remarks = x->options->without_results ? NULL : summary_remarks_json(x->scenario, r);
}

run_result *run_scenario(scenario *s, uint64_t seed, const run_options *options, GError **error)
{
    static const run_options defaults = {0};
    const char *message;
    execution x = {.scenario = s, .options = options ? options : &defaults};
    GError *old = scenario_take_error(s); /* of an earlier run */
    g_clear_error(&old);
    x.restore_after = x.options->restore_after;
    external_begin_run(x.options->interrupted);
    crashes_catch(x.options->interrupted, x.options->handler_ms);
    crashes_suspect(s, seed, x.options->check_all_writes);
    module_watch_begin(s, x.options->handler_ms);
    x.session = session_new(s, seed, x.options->chaos, &message);
    if (x.session == NULL) {
        g_set_error(error, SCENARIO_ERROR, SCENARIO_ERROR_BAD, "%s: %s", s->file, message);
        stack_barrier_want(false);
        return NULL;
    }
    faults_log(x.session->faults, x.options->faults_log);
    x.result = g_new0(run_result, 1);
    x.result->seed = seed;
    x.result->stopped_at = x.result->safety_cut_at = -1;
    scenario_take_last_input(s); /* an earlier run can have left it */
    x.result->verdicts = verdicts_new();
    x.result->chaos = x.options->chaos;
    x.stages = map_new();
    observers_make(&x);
    x.horizon = horizon_at_start(&x);
    x.needs_whole_settle = hides_waits(&x);
    prepare_world(&x);
    observers_begin(&x);
    world_start(x.session->world);
    run_both_phases(&x);
    if (needs_epilogue(&x)) {
        run_epilogue(&x);
    }
    stack_barrier_want(false);
    finish(&x);
    observers_end(&x);
    return x.result;
}

void run_result_free(run_result *r)
{
    if (r == NULL) {
        return;
    }
    verdicts_free(r->verdicts);
    metrics_free(r->metrics);
    notes_free(r->notes);
    breaches_free(r->breaches);
    lock_requests_free(r->lock_requests);
    reach_free(r->reach);
    session_free(r->session);
    if (r->late_lines) {
        g_array_free(r->late_lines, TRUE);
    }
    g_free(r->explanation);
    g_free(r->measure_remark);
    g_free(r->property_remark);
    g_free(r->growing_queue);
    g_free(r->suffered);
    g_free(r->reached);
    g_free(r->missed_faults);
    g_free(r->remarks);
    g_free(r);
}
