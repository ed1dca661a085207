/* The phases of a run, and its verdicts. */
#include "run/run.h"

#include "run/blocked.h"
#include "run/crashes.h"
#include "run/process_report.h"
#include "run/reasons.h"
#include "run/summary_internal.h"

#include "base/plural.h"
#include "base/duration.h"
#include "confine/limits.h"
#include "drive/chaos.h"
#include "observe/fault_hits.h"
#include "observe/metric_table.h"

#include <inttypes.h>
#include <stdlib.h>

enum { SLICE = 1 << 12 }; /* events between two checks of what else can end the run */

typedef struct execution {
    scenario *scenario;
    const run_options *options;
    run_result *result;
    session *session;
    checker *checker;        /* NULL if the options exclude results */
    checker *measures;       /* the same for measure() in the scenario */
    const property **needed; /* NULL: all properties are judged */
    digest *digest;
    fault_hits *hits;       /* NULL without chaos */
    uint64_t restore_after; /* 0: never, or it is done */
    progress_watch progress;
    bool outlives_clients; /* a property is about more than the clients, see check/property.h */
    int64_t completed_at;  /* when the workload became complete, the last time */
    bool is_blocked;       /* the first phase ended because the clients seemed to be blocked */
    unseen unseen;         /* when the first phase ended */
    bool is_at_rest;       /* clients have sent no new requests for a while */
    uint64_t hash;         /* of the world without times, after ROUNDS_WATCHED */
    bool only_repeats;     /* it was the same again later */
} execution;

/* ------------------------------------------------------------------------------- observers */

static const property *const *properties_of(const scenario *s)
{
    return (const property *const *)s->properties->pdata;
}

static const property *const *measures_of(const scenario *s)
{
    return (const property *const *)s->measures->pdata;
}

/* The values of measure() are metrics. */
static void finish_measures(const execution *x, const world *w, run_end end)
{
    GArray *unused = verdicts_new();
    checker_finish(x->measures, w, end, unused);
    verdicts_free(unused);
    for (const property *const *p = measures_of(x->scenario); *p; p++) {
        measured_value value = scenario_measured(*p);
        const char *unit = value.is_duration ? "ns" : "";
        const metric_kind *kind = metric_learn((*p)->name, (*p)->statement, unit, true);
        if (value.exists && kind) {
            histogram *times = value.is_duration ? histogram_new() : NULL;
            if (times) {
                histogram_add(times, value.numerator);
            }
            metric_set_own(x->result->metrics, kind,
                           (metric_value){value.numerator, value.denominator, times});
        }
    }
}

static bool outlives_clients(const execution *x)
{
    const GArray *expected = x->scenario->expectations;
    if (*measures_of(x->scenario)) {
        return true;
    }
    return verdicts_outlive_clients(x->session->world, properties_of(x->scenario),
                                    (const expectation *)(const void *)expected->data,
                                    expected->len);
}

static void make_checker(execution *x)
{
    const world *w = x->session->world;
    const property *const *properties = properties_of(x->scenario);
    const GArray *all = x->scenario->expectations;
    const expectation *expected = (const expectation *)(const void *)all->data;
    if (x->options->only_needed) {
        properties = x->needed = verdicts_needed(w, properties, expected, all->len);
    }
    x->checker = checker_new(w, properties, expected, all->len);
}

static void make_observers(execution *x)
{
    x->digest = digest_new();
    if (!x->options->without_results) {
        x->hits = x->options->chaos ? fault_hits_new(x->session->world) : NULL;
        x->result->metrics =
            metrics_new(x->session->world, x->scenario->warm_up, x->scenario->duration);
        x->result->notes = x->scenario->process_count > 0 ? notes_new() : NULL;
        x->result->breaches = breaches_new(x->session->world);
        x->result->reach = reach_new(x->scenario);
        make_checker(x);
        x->measures = checker_new(x->session->world, measures_of(x->scenario), NULL, 0);
    }
}

/* Why an observer cannot take more records, to be freed; NULL: all can. */
static char *why_full(const execution *x)
{
    char *reason = NULL;
    for (size_t i = 0; i < x->options->observer_count && reason == NULL; i++) {
        const run_observer *each = &x->options->observers[i];
        reason = each->why_full ? each->why_full(each->self) : NULL;
    }
    return reason;
}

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
static void attach_observers(execution *x)
{
    world *w = x->session->world;
    observer each;
    world_set_digest(w, x->digest);
    world_set_interrupt(w, x->options->interrupted);
    if (x->options->check_all_writes) {
        world_check_all_writes(w);
    }
    if (x->options->watched_write) {
        world_watch_write(w, x->options->watched_write);
    }
    if (x->hits) {
        each = fault_hits_observer(x->hits);
        world_observe(w, &each);
    }
    if (x->result->metrics) {
        each = metrics_observer(x->result->metrics);
        world_observe(w, &each);
    }
    if (x->result->notes) {
        each = notes_observer(x->result->notes);
        world_observe(w, &each);
    }
    if (x->result->breaches) {
        each = breaches_observer(x->result->breaches);
        world_observe(w, &each);
    }
    if (x->checker) {
        checker_observe(x->checker, w);
        checker_observe(x->measures, w);
    }
    for (size_t i = 0; i < x->options->observer_count; i++) {
        const run_observer *next = &x->options->observers[i];
        each = (observer){next->self, next->on_record};
        if (next->on_record) {
            world_observe(w, &each);
        }
    }
    if (x->result->reach) {
        reach_follow(x->result->reach, w);
    }
    limit_pending(w, x->options->memory);
}

static void begin_observers(const execution *x)
{
    for (size_t i = 0; i < x->options->observer_count; i++) {
        const run_observer *each = &x->options->observers[i];
        if (each->begin) {
            each->begin(each->self, x->scenario, x->session->world, x->result->seed);
        }
    }
}

static void end_observers(const execution *x)
{
    for (size_t i = 0; i < x->options->observer_count; i++) {
        const run_observer *each = &x->options->observers[i];
        if (each->end) {
            each->end(each->self, x->scenario, x->result);
        }
    }
}

/* ---------------------------------------------------------------------------------- phases */

/* Always returns false. */
static bool end_early(execution *x, run_status status, char *explanation)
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
    g_assert(image != NULL);
    world_save(old->world, image);
    world_set_worked_until(new->world, world_worked_until(old->world));
    x->session = new;
    attach_observers(x);
    world_restore(new->world, image, size);
    free(image);
    g_array_append_vals(new->actions, old->actions->data, old->actions->len);
    faults_continue(new->faults, old->faults);
    session_free(old);
    x->restore_after = 0;
}

/* Returns false if the run must end because it has had so many events. */
static bool has_events_left(execution *x, uint64_t done, uint64_t *left)
{
    uint64_t own = x->scenario->events, max = x->options->events;
    bool is_own = max == 0 || own <= max;
    *left = (is_own ? own : max) - done;
    const char *advice = !is_own ? ", the maximum of this run: set a shorter `duration`"
                         : x->scenario->duration < 0
                             ? ": set `duration`, or a higher limit `events`"
                             : ": set a higher limit `events`";
    return *left > 0 || end_early(x, RUN_LIMIT,
                                  g_strdup_printf("stopped after %" PRIu64 " event%s%s", done,
                                                  plural_s(done), advice));
}

/* Runs until the simulated time `limit`. Returns false if the run must end now. */
static bool run_until(execution *x, int64_t limit, world_status *status)
{
    for (;;) {
        const volatile sig_atomic_t *interrupted = x->options->interrupted;
        uint64_t done = world_events(x->session->world), events = SLICE, left;
        if (x->restore_after > 0 && done >= x->restore_after) {
            move_to_restored_world(x);
        }
        if (interrupted && *interrupted) {
            return end_early(x, RUN_INTERRUPTED, interrupted_words(x->session));
        }
        if (!has_events_left(x, done, &left)) {
            return false;
        }
        events = MIN(events, left);
        if (x->restore_after > 0) {
            events = MIN(events, x->restore_after - done);
        }
        *status = world_run(x->session->world, limit, events);
        x->result->no_events_left = *status == WORLD_IDLE;
        if (*status == WORLD_STUCK) {
            return end_early(x, RUN_LIMIT, stuck_words(x->session));
        }
        if (*status == WORLD_OVER) {
            return end_early(x, RUN_LIMIT, end_of_time_words(x->session));
        }
        if (*status == WORLD_FLOODED) {
            return end_early(x, RUN_LIMIT, flood_words(x->session));
        }
        if (interrupted && *interrupted) {
            continue;
        }
        char *full = why_full(x);
        if (full) {
            return end_early(x, RUN_LIMIT, full);
        }
        if (*status != WORLD_EVENTS) {
            return true;
        }
    }
}

/* A function of the scenario has failed, or all of them have used up their instructions. */
static void end_by_scenario(execution *x, const GError *error)
{
    bool is_limit = g_error_matches(error, SCENARIO_ERROR, SCENARIO_ERROR_LIMIT);
    end_early(x, is_limit ? RUN_LIMIT : RUN_CALLBACK, g_strdup(error->message));
}

/* The world was stopped: by a failure, or only because the workload is complete. */
static bool has_failed(execution *x)
{
    const module_failure *failure = world_failure(x->session->world);
    const GError *error = scenario_callback_error(x->scenario);
    char *standstill = failure || error ? NULL : standstill_words(x->session);
    if (failure) {
        bool crashed = failure->error == MODULE_CRASH || failure->error == MODULE_LOOP;
        end_early(x, crashed ? RUN_CRASH : RUN_CHECK, failure_words(x->session, failure));
    } else if (error) {
        end_by_scenario(x, error);
    } else if (standstill) {
        end_early(x, RUN_LIMIT, standstill);
    }
    return failure || error || standstill;
}

/* The time until which a run goes on although all clients have ended. Some properties are about
 * more than clients: then the run uses its `duration`, or goes on until nothing new happens. */
static int64_t last_work(const execution *x)
{
    return x->outlives_clients ? INT64_MAX : faults_last_work(x->session->faults);
}

/* Metrics count nothing after the end of all clients, unless the work goes on. */
static void note_end_of_clients(execution *x)
{
    if (session_is_complete(x->session)) {
        int64_t last = MAX(x->completed_at, faults_last_request(x->session->faults));
        world_set_worked_until(x->session->world, last);
    }
}

/* The world was stopped: clients have ended, crashed or cannot continue. */
static void on_stop(execution *x)
{
    int64_t progress = session_last_progress(x->session);
    if (!x->outlives_clients || progress >= x->completed_at) {
        x->completed_at = world_now(x->session->world);
    }
    note_end_of_clients(x);
    progress_watch_stopped(&x->progress, x->session);
}

/* The first phase. Returns false if the run must end now. */
static bool run_experiment(execution *x)
{
    int64_t longest = x->scenario->duration < 0 ? INT64_MAX : x->scenario->duration;
    int64_t end = longest;
    world_status status;
    x->progress = progress_watch_begin(x->session, x->outlives_clients);
    note_end_of_clients(x); /* all of them can be on late nodes */
    for (;;) {
        int64_t round_end = x->progress.round_end;
        if (!run_until(x, MIN(end, round_end), &status) ||
            (status == WORLD_STOPPED && has_failed(x))) {
            return false;
        }
        if (status == WORLD_LIMIT && round_end < end) {
            if (!progress_watch_round(&x->progress, x->session)) {
                continue;
            }
            if (progress_watch_sees_work(&x->progress, x->session)) {
                x->result->explanation = progress_watch_words(&x->progress, x->session);
                x->is_blocked = !progress_watch_leaves_servers(&x->progress, x->session);
                bool is_unclear = x->is_blocked && progress_watch_sees_loop(x->session);
                x->result->status = is_unclear ? RUN_LIMIT : RUN_DONE;
            }
            return true;
        }
        bool complete = session_is_complete(x->session);
        if (status == WORLD_STOPPED) {
            on_stop(x);
        }
        if (status != WORLD_STOPPED && (status == WORLD_IDLE || end == longest)) {
            return true;
        }
        /* A fault can have prolonged another one since `end` was computed. One that happens at this
         * very time can still give new work. */
        int64_t last = last_work(x), now = world_now(x->session->world);
        if (complete && (status == WORLD_STOPPED ? last < now : last <= now)) {
            return true;
        }
        end = complete ? MIN(longest, last) : longest;
    }
}

/* The measured work ends when all clients have finished and no request is planned, otherwise with
 * the `duration` (observe/measured_work.h). Whether events are left after a hang makes no
 * difference. */
static int64_t end_of_work(const execution *x, bool ended_early)
{
    int64_t duration = x->scenario->duration, now = world_now(x->session->world);
    if (session_is_complete(x->session)) {
        return MAX(x->completed_at, MIN(now, faults_last_request(x->session->faults)));
    }
    return duration >= 0 && ended_early ? now : duration;
}

static bool has_election(const scenario *s)
{
    for (uint32_t i = 0; i < s->world.stack_size; i++) {
        if (algorithm_provides(s->world.stack[i].algorithm, DASIM_ELECTION)) {
            return true;
        }
    }
    return false;
}

/* Rounds (see blocked.h) of the second phase. After ROUNDS_MIN quiet ones, a client that waits
 * will do so for ever. With properties that are about more than clients, the phase lasts for
 * `settle` if the scenario gives it. Otherwise it is cut after ROUNDS_MAX, so that heartbeats do
 * not make each run long; from ROUNDS_WATCHED on, dasim finds out whether that hides anything. */
enum { ROUNDS_MIN = 2, ROUNDS_WATCHED = 20, ROUNDS_MAX = 30 };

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

/* At the end of a round. */
static void look_for_repetition(execution *x, uint32_t rounds)
{
    world *w = x->session->world;
    if (!x->outlives_clients || x->scenario->has_settle || has_election(x->scenario) ||
        x->only_repeats || rounds < ROUNDS_WATCHED || rounds > ROUNDS_MAX) {
        return;
    }
    bool begins = world_take_clock_read(w) || rounds == ROUNDS_WATCHED;
    uint64_t hash = world_hash_without_times(w);
    x->only_repeats = !begins && hash == x->hash;
    x->hash = begins ? hash : x->hash;
}

/* What does an entry or an access cost? If the algorithm does not declare it, the run shows it. */
static bool measures_costs(const execution *x)
{
    static const char *const services[] = {DASIM_MUTEX, DASIM_MEMORY};
    const world *w = x->session->world;
    bool measures = false;
    for (size_t i = 0; i < G_N_ELEMENTS(services); i++) {
        uint32_t component = world_component(w, services[i]);
        measures |= component < STACK_MAX && world_is_heard(w, component) &&
                    x->scenario->world.stack[component].algorithm->costs == NULL;
    }
    return measures;
}

/* After the last release, the run goes on until the messages in flight have arrived, and those that
 * follow from them: they belong to the costs. Returns false if the run must end now. */
static bool run_aftermath(execution *x)
{
    enum { HOPS_MAX = 100 }; /* a token circulates for ever */
    world_status status = WORLD_LIMIT;
    bool goes_on = session_is_complete(x->session) && is_idle(x, 0) && measures_costs(x);
    for (uint32_t hops = 0; goes_on && hops < HOPS_MAX; hops++) {
        int64_t last = world_look_ahead(x->session->world).last_message;
        goes_on = last >= world_now(x->session->world);
        if (goes_on &&
            (!run_until(x, last, &status) || (status == WORLD_STOPPED && has_failed(x)))) {
            return false;
        }
    }
    return true;
}

/* Clients that were blocked without any fault or loss are still so if nothing is lost. But a
 * process in an endless loop needs time to stop at the step that it repeats. */
static int64_t end_of_settling(const execution *x)
{
    const session *s = x->session;
    bool is_certain = x->is_blocked && x->progress.has_waited &&
                      !progress_watch_is_guess(&x->progress, s) &&
                      !(s->processes && processes_repeat(s->processes, s->world));
    return duration_after(world_now(s->world), is_certain ? 0 : x->scenario->settle);
}

static bool has_busy_node(const execution *x)
{
    return world_look_ahead(x->session->world).has_busy_node;
}

/* Runs until `end`, or until nothing is left to wait for. Counts the complete rounds, and the quiet
 * ones: those since the last progress of a client at whose end no node is busy. Both are UINT32_MAX
 * if no events are left. Returns false if the run must end now. */
static bool settle(execution *x, int64_t end, uint32_t *rounds, uint32_t *quiet)
{
    world_status status = WORLD_STOPPED;
    int64_t round_end = settling_round_end(x->session);
    int64_t progress = session_last_progress(x->session);
    bool counts = true; /* false: the rest of the phase is not divided into rounds */
    for (*rounds = 0; !is_idle(x, *rounds) && world_now(x->session->world) < end;) {
        if (!run_until(x, MIN(end, round_end), &status) ||
            (status == WORLD_STOPPED && has_failed(x))) {
            return false;
        }
        if (status == WORLD_IDLE) {
            *rounds = *quiet = UINT32_MAX;
            return true;
        }
        bool has_progress = counts && session_last_progress(x->session) > progress;
        *quiet = has_progress ? 0 : *quiet;
        if (status == WORLD_LIMIT && world_now(x->session->world) >= round_end) {
            *quiet += !has_progress && !has_busy_node(x);
            progress = session_last_progress(x->session);
            counts = ++*rounds < ROUNDS_MAX || *quiet < ROUNDS_MIN;
            round_end = counts ? settling_round_end(x->session) : end;
            look_for_repetition(x, *rounds);
        }
    }
    return true;
}

/* The second phase. Whether it takes place depends on the scenario alone, not on the observers. */
static void run_settling(execution *x)
{
    uint32_t rounds = 0, quiet = 0;
    /* No client says when a request of a fault is complete, or one that a process has left. */
    const session *s = x->session;
    x->outlives_clients |= faults_request_waits(s->faults, s->world) ||
                           (s->processes && processes_have_left_request(s->processes, s->world));
    /* Processes on paused nodes count as idle, but some of these pauses end now. */
    bool takes_place = !is_idle(x, rounds) || x->unseen.paused->len > 0;
    int64_t end = takes_place ? end_of_settling(x) : 0, last_change = settling_last_change(s);
    if (takes_place) {
        bool was_quiet = settling_has_been_quiet(x->session);
        faults_stop(x->session->faults, x->session->world);
        session_drain(x->session);
        if (!settle(x, end, &rounds, &quiet)) {
            return;
        }
        /* A round is also short just before the end of a long delay, for which a client can wait.
         * So one round must have passed if clients wait. */
        bool is_quiet =
            session_is_idle(x->session) || (rounds > 0 && settling_has_been_quiet(x->session));
        quiet = was_quiet && is_quiet ? ROUNDS_MIN : quiet;
    }
    x->is_at_rest = true;
    bool is_short = quiet < ROUNDS_MIN && !x->is_blocked && !is_idle(x, rounds);
    if ((is_short || settling_misses_timeout(x->session, last_change)) &&
        x->result->status == RUN_DONE) {
        x->unseen.is_short = true;
        end_early(x, RUN_SHORT,
                  g_strdup_printf("`settle` = %s is too short for what is still pending",
                                  duration_format(x->scenario->settle).text));
    }
    if (x->outlives_clients && is_cut(x, rounds) && !x->result->no_events_left &&
        !x->only_repeats && world_now(x->session->world) < end && x->result->status == RUN_DONE) {
        end_early(x, RUN_SHORT,
                  g_strdup_printf("stopped after %d rounds of timers, but the nodes can still "
                                  "change: set `settle` to the time that they may take",
                                  ROUNDS_MAX));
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
            end_early(x, RUN_LIMIT,
                      g_strdup_printf("%s; clients continued after faults had stopped at %s",
                                      x->result->explanation,
                                      duration_format(x->unseen.from).text));
        }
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

/* A second phase that was too short does not matter if nothing was missing at its end. */
static void forget_short_end(run_result *r)
{
    bool is_missing = false;
    for (guint i = 0; i < r->verdicts->len; i++) {
        const run_verdict *v = &g_array_index(r->verdicts, run_verdict, i);
        is_missing |= v->finding.verdict == VERDICT_INCONCLUSIVE &&
                      (v->property->liveness || v->expected != EXPECT_ANY);
    }
    if (r->status == RUN_SHORT && !is_missing) {
        r->status = RUN_DONE;
        g_clear_pointer(&r->explanation, g_free);
    }
}

static void name_processes(const scenario *s, GArray *verdicts)
{
    GArray *names = scenario_names(s);
    verdicts_name_processes(verdicts, (const export_name *)(const void *)names->data, names->len);
    g_array_free(names, TRUE);
}

static void finish(execution *x)
{
    run_result *r = x->result;
    const world *w = x->session->world;
    if (r->metrics) {
        metrics_end(r->metrics, r->worked_until);
    }
    report_processes(x->session, &x->unseen, x->is_at_rest);
    unseen_clear(&x->unseen);
    if (x->checker) {
        run_end end = end_of_status(r->status);
        end.has_events = !r->no_events_left;
        checker_finish(x->checker, w, end, r->verdicts);
        name_processes(x->scenario, r->verdicts);
        finish_measures(x, w, end);
        checker_free(x->checker);
        checker_free(x->measures);
        g_free(x->needed);
        forget_short_end(r);
        const GError *error = scenario_callback_error(x->scenario);
        /* Perhaps of a property that was checked only now. If a module has failed, that is the
         * cause: for example, the nodes after it have not started and have no state. */
        if (error && r->status != RUN_CHECK && r->status != RUN_CRASH) {
            end_by_scenario(x, error);
        }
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
    r->missed_faults = result_missed_faults(r);
}

run_result *run_scenario(scenario *s, uint64_t seed, const run_options *options, GError **error)
{
    static const run_options defaults = {0};
    const char *message;
    execution x = {.scenario = s, .options = options ? options : &defaults};
    GError *old = scenario_take_error(s); /* of an earlier run */
    g_clear_error(&old);
    x.restore_after = x.options->restore_after;
    crashes_catch(x.options->interrupted, x.options->handler_ms);
    x.session = session_new(s, seed, x.options->chaos, &message);
    if (x.session == NULL) {
        g_set_error(error, SCENARIO_ERROR, SCENARIO_ERROR_BAD, "%s: %s", s->file, message);
        return NULL;
    }
    faults_log(x.session->faults, x.options->faults_log);
    x.result = g_new0(run_result, 1);
    x.result->seed = seed;
    x.result->verdicts = verdicts_new();
    x.result->chaos = x.options->chaos;
    make_observers(&x);
    x.outlives_clients = outlives_clients(&x);
    attach_observers(&x);
    begin_observers(&x);
    world_start(x.session->world);
    bool can_settle = run_experiment(&x);
    x.unseen = unseen_now(x.session);
    int64_t end = x.result->worked_until = end_of_work(&x, x.result->status != RUN_DONE);
    world_set_worked_until(x.session->world, end < 0 ? INT64_MAX : end);
    if (can_settle && run_aftermath(&x)) {
        run_settling(&x);
        judge_guess(&x);
    }
    finish(&x);
    end_observers(&x);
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
    reach_free(r->reach);
    session_free(r->session);
    g_free(r->explanation);
    g_free(r->suffered);
    g_free(r->reached);
    g_free(r->missed_faults);
    g_free(r);
}
