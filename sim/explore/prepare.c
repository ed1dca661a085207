/* Takes from a scenario what a search needs, or says why it cannot be explored. */
#include "explore/explore_internal.h"

#include "base/duration.h"
#include "explore/clients.h"
#include "explore/field_bounds.h"
#include "explore/judge.h"
#include "explore/properties.h"
#include "explore/process_steps.h"
#include "explore/sharing.h"
#include "run/crashes.h"
#include "shrink/draft.h"

#include <inttypes.h>
#include <string.h>

/* `line`: of the scenario; 0: it is not known. */
static bool refuse_at(const scenario *s, GError **error, int line, const char *reason)
{
    char location[16] = "";
    if (line > 0) {
        g_snprintf(location, sizeof location, ":%d", line);
    }
    g_set_error(error, SCENARIO_ERROR, SCENARIO_ERROR_BAD, "%s%s: not all runs can be explored: %s",
                s->file, location, reason);
    return false;
}

/* 0: `scenario { ... }` does not contain the key itself. */
static int line_of(const scenario *s, const char *key)
{
    char *text = scenario_text(s);
    char *chosen = draft_has_several(text) ? draft_choose(text, s->line) : g_strdup(text);
    int line = chosen ? draft_line(chosen, key) : 0;
    g_free(chosen);
    g_free(text);
    return line;
}

bool explore_refuse(const scenario *s, GError **error, const char *key, const char *reason)
{
    int line = line_of(s, key);
    line = line > 0 ? line : line_of(s, "run");
    bool has_line = strstr(reason, "(line ") || g_str_has_prefix(reason, s->file);
    return refuse_at(s, error, has_line ? 0 : line, reason);
}

/* The key that contains the clients. */
static const char *clients_key(const scenario *s)
{
    return s->process_count > 0 ? "processes" : "workload";
}

/* Returns false and an error if a search cannot have the nodes of the scenario. */
static bool check_nodes(const exploration *x, GError **error)
{
    const scenario *s = x->scenario;
    char text[96];
    if (s->world.nodes > SEARCH_NODES_MAX) {
        g_snprintf(text, sizeof text, "it has %" PRIu32 " nodes, but at most %d are possible",
                   s->world.nodes, SEARCH_NODES_MAX);
        return explore_refuse(s, error, "nodes", text);
    }
    if ((x->options.crash_nodes | x->options.restart_nodes) >> s->world.nodes != 0) {
        return explore_refuse(s, error, "nodes", "--faults names a node that does not exist");
    }
    if (scenario_calls_back(s)) {
        return refuse_at(s, error, scenario_callback_line(s), "it uses on()");
    }
    if (s->world.late_count > 0) {
        return explore_refuse(s, error, "late", "it has nodes that start late");
    }
    return !s->world.network.forwards || explore_refuse(s, error, "routing", "it uses `routing`");
}

bool explore_check_functions(const scenario *s, GError **error)
{
    if (s->remembering_line) {
        return refuse_at(s, error, s->remembering_line,
                         "a function of property() or reach changes a variable outside of it, "
                         "which a search cannot follow; compute the value from `run`");
    }
    return s->drawing_line == 0 ||
           refuse_at(s, error, s->drawing_line,
                     "a function of property() or reach draws a random number, of which a search "
                     "would try only some values; use a loop over all of them");
}

/* What the clients use: that is the same for all of them. */
static client_kind kind_of(const exploration *x)
{
    client_kind kind = CLIENTS_NONE;
    for (uint32_t i = 0; i < x->config.nodes; i++) {
        const client_action *first = x->clients[i].actions;
        if (first && first->answer != 0 && kind != CLIENTS_OF_LOCK) {
            kind = first->acquires ? CLIENTS_OF_LOCK : CLIENTS_OF_MEMORY;
        }
    }
    return kind;
}

/* Returns NULL, or why the clients cannot be explored. */
static const char *read_clients(exploration *x)
{
    if (x->entries > 0 && x->scenario->workload.make == NULL) {
        return x->scenario->process_count > 0
                   ? "--entries is for a `workload`; change the loops of the processes instead"
                   : "--entries is for a `workload`; add further requests with at() instead";
    }
    if (sharing_is_possible(x->scenario)) {
        x->client_kind = CLIENTS_OF_CHANNELS;
        return sharing_read_processes(x);
    }
    const char *reason = client_programs_read(x->scenario, x->world, x->entries, x->clients);
    x->client_kind = kind_of(x);
    return reason;
}

/* Why nodes cannot start again after a crash; NULL: they can. */
static const char *clients_that_cannot_return(const exploration *x)
{
    const scenario *s = x->scenario;
    bool has_returning = false;
    for (uint32_t i = 0; i < s->process_count; i++) {
        has_returning |= s->processes[i].on_recover;
    }
    return has_returning ? "nodes cannot restart if a process has `on_recover`"
           : x->client_kind == CLIENTS_OF_MEMORY && s->process_count == 0
               ? "nodes cannot restart if clients read and write"
               : NULL;
}

static bool is_case(void *context, const world *w, uint32_t i)
{
    scenario *s = context;
    return scenario_reaches(s, w, s->cases->pdata[i]);
}

static const char *needing_order(const scenario *s)
{
    const char *name = NULL;
    for (uint32_t i = 0; i < s->world.stack_size; i++) {
        const dasim_algorithm *a = s->world.stack[i].algorithm;
        name = a->assumes & DASIM_FIFO ? a->name : name;
    }
    return name;
}

/* Messages of a link can overtake each other only if they can do so in a run. Without `fifo`, that
 * depends on the latency: then the order counts only for algorithms that need it. Returns NULL, or
 * why the links cannot be searched. */
static const char *set_links(exploration *x)
{
    const scenario *s = x->scenario;
    const char *reason;
    world *w = world_new(&s->world, &reason);
    if (w == NULL) {
        return reason;
    }
    x->lost_links = g_array_new(FALSE, FALSE, sizeof(link_rule));
    x->links = link_view_of(w, x->lost_links);
    world_free(w);
    x->needs_order = needing_order(s);
    x->options.fifo = x->links.is_fifo || (x->links.keeps_order && x->needs_order);
    if (s->world.nodes == 1 && (x->options.keeps || x->options.is_anonymous)) {
        x->options.fifo = false; /* there is no link that could keep an order */
    }
    x->config.network =
        (network_config){.usual.delay = {.kind = DISTRIBUTION_FIXED, .a = 1, .max = INT64_MAX},
                         .rules = (const link_rule *)(const void *)x->lost_links->data,
                         .rule_count = x->lost_links->len,
                         .shape = s->world.network.shape};
    return x->links.is_mixed ? "only some of its links keep the order of messages" : NULL;
}

/* After the clients are known. */
static void note_left_out(exploration *x)
{
    const scenario *s = x->scenario;
    x->leaves_out_faults = s->rules->len > 0;
    for (guint i = 0; i < s->faults->len; i++) {
        const fault *f = &g_array_index(s->faults, fault, i);
        if (client_programs_are_over(s, f)) {
            continue;
        }
        bool is_taken = client_programs_take(s, f);
        x->leaves_out_faults |= !is_taken;
        /* The function of call() can request something, too. */
        x->leaves_out_requests |=
            !is_taken && (f->action.kind == ACTION_REQUEST || f->action.kind == ACTION_CALL);
    }
}

bool explore_prepare(exploration *x, scenario *s, GError **error)
{
    x->scenario = s;
    crashes_catch(x->options.interrupted, 0); /* a new world asks the modules for their sizes */
    if (!check_nodes(x, error) || !explore_check_functions(s, error)) {
        return false;
    }
    if (!scenario_watch_memory(s)) {
        return refuse_at(s, error, 0, "the functions of property() or reach use too much data");
    }
    x->config = s->world;
    x->options.times.watch = scenario_time_watch(s);
    x->options.times.in_c = ~scenario_components_in_lua(s);
    const char *reason = set_links(x);
    if (reason) {
        return explore_refuse(s, error, "links", reason);
    }
    const bool is_slow = bounds_of(&s->world.service_time).max > 0;
    x->options.times.overtakes_own = s->world.shuffle_ties || is_slow || x->links.has_instant;
    x->options.times.early_replies = s->world.shuffle_ties ? x->links.instant_cycles : 0;
    x->options.times.shuffles = s->world.shuffle_ties;
    memcpy(x->options.times.instant_to, x->links.instant_to, sizeof x->links.instant_to);
    x->options.times.delays_own = is_slow || x->options.pauses > 0;
    x->config.clocks = (clock_config){0};
    x->config.service_time = (distribution){0};
    x->config.shuffle_ties = false;
    sharing_shrink_tables(x);
    const char *message;
    x->world = world_new(&x->config, &message);
    if (x->world == NULL) {
        return explore_refuse(s, error, "run", message);
    }
    if ((x->options.keeps || x->options.is_anonymous) && x->options.fifo) {
        return explore_refuse(
            s, error, "links",
            x->options.keeps ? "its links keep the order of messages, so messages cannot stay"
                             : "its links keep the order of messages, so their senders matter");
    }
    reason = read_clients(x);
    if (reason) {
        return explore_refuse(s, error, clients_key(s), reason);
    }
    note_left_out(x);
    reason = x->options.restarts > 0 ? clients_that_cannot_return(x) : NULL;
    if (reason) {
        return explore_refuse(s, error, clients_key(s), reason);
    }
    x->component = world_component(x->world, DASIM_MUTEX);
    properties_find(x);
    x->options.cases = s->cases->len;
    x->options.sees_nodes = s->cases->len > 0;
    for (uint32_t i = 0; i < judge_count(x->options.judge); i++) {
        x->options.sees_nodes |= scenario_has_moments(judge_property(x->options.judge, i, &reason));
    }
    x->options.is_case = is_case;
    x->options.context = s;
    for (guint i = 0; x->options.is_anonymous && s->properties->pdata[i]; i++) {
        if (scenario_selects_by_sender(s->properties->pdata[i])) {
            return explore_refuse(
                s, error, "run",
                "the `at` of a property has `from`, but with --anonymous, no message has a sender");
        }
    }
    if (steps_timers(x->world) > 64) {
        return explore_refuse(s, error, "run", "its algorithms have more than 64 timers");
    }
    return true;
}

static const char depends_on_start[] =
    "what a node does depends on the time since the start of the run";

const char *explore_process_error(const exploration *x)
{
    return x->options.processes ? process_steps_error(x->options.processes) : NULL;
}

/* Prepares another search, with times. */
static bool begin_times(exploration *x, GError **error)
{
    const char *reason, *key = "run";
    world *w = world_new(&x->scenario->world, &reason);
    reason = w ? times_read(&x->times, x->scenario, w, x->clients, &key) : reason;
    /* All messages of a link have the same `base`, so they do not overtake each other. */
    x->options.fifo |= times_have_base(&x->times) && x->links.keeps_order && !x->options.keeps &&
                       !x->options.is_anonymous;
    x->times.pause = (time_bounds){0, x->pause > 0 ? x->pause : INT64_MAX};
    times_add(&x->times, x->pause, "a pause of");
    if (x->times.tick == 0) { /* the algorithm has timers; this is changed to fit them */
        times_add(&x->times, INT64_C(1000000000), "the default of");
    }
    world_free(w);
    x->options.times.memory = x->times.tick;
    return reason == NULL || explore_refuse(x->scenario, error, key, reason);
}

bool explore_apply_times(exploration *x, GError **error)
{
    const int64_t too_long = times_apply(&x->times, x->clients, &x->options, x->latency);
    if (too_long == 0) {
        return true;
    }
    static const char fraction[] = "; no step is short enough for a fraction of a measured time, "
                                   "so use dasim sweep if a handler calculates one";
    static const char drawn[] = "; a search cannot try all durations of a timer that is drawn from "
                                "a distribution, so use dasim sweep, or " EXPLORE_FEW_DURATIONS;
    const step_problem problem = x->result.problem;
    char text[440];
    if (problem == STEP_COMPARES) {
        g_snprintf(text, sizeof text,
                   "a handler compares durations whose difference needs too short steps of time%s",
                   fraction);
    } else {
        g_snprintf(text, sizeof text,
                   "its times differ too much: %s needs ticks of %s, and a latency, pause or wait "
                   "of %s is longer than %d of them%s",
                   x->times.reason, duration_format(x->times.tick).text,
                   duration_format(too_long).text, INTERVAL_ENDLESS - 1,
                   problem == STEP_NEEDS_DRAWN                                 ? drawn
                   : problem == STEP_NEEDS_TICK || problem == STEP_DIVIDES_AGE ? fraction
                                                                               : "");
    }
    const int line = problem == STEP_NEEDS_DRAWN ? x->result.large_draw.line : 0;
    return refuse_at(x->scenario, error, line, text);
}

static bool has_foreign_module(const exploration *x)
{
    bool has = false;
    for (uint32_t i = 0; i < x->config.stack_size; i++) {
        has |= x->config.stack[i].algorithm->foreign;
    }
    return has;
}

static bool refuse_timed_processes(exploration *x, GError **error)
{
    bool has_sockets = false;
    for (uint32_t i = 0; i < x->config.stack_size; i++) {
        has_sockets |= strcmp(x->config.stack[i].algorithm->name, "socket") == 0;
    }
    char text[320];
    if (x->options.times.is_free) {
        g_snprintf(text, sizeof text,
                   "what a node does depends on the time, which a search of such processes does "
                   "not know; %s",
                   has_sockets ? "for sockets, try time_wait = 0" : "use dasim sweep");
    } else {
        g_snprintf(text, sizeof text,
                   "what a node does depends on the time, which dasim does not search if processes "
                   "share a node, or use a channel or a memory; %s",
                   has_sockets ? "for sockets, try time_wait = 0; for timers, try --untimed"
                               : "if the nodes have timers but compare no times, try --untimed; or "
                                 "use dasim sweep");
    }
    return explore_refuse(x->scenario, error, "processes", text);
}

static int first_token_line(const scenario *s)
{
    int line = 0;
    for (uint32_t i = 0; line == 0 && i < s->process_count; i++) {
        line = scenario_process_token_line(s, i);
    }
    return line;
}

bool explore_adapt_times(exploration *x, GError **error)
{
    const search_result *r = &x->result;
    const char *reason = explore_process_error(x);
    char text[360];
    if (reason) {
        return explore_refuse(x->scenario, error, "processes", reason);
    }
    switch (r->problem) {
    case STEP_NEEDS_TIME:
        if (x->options.processes) {
            return refuse_timed_processes(x, error);
        }
        if (x->options.times.is_free) {
            bool is_implied = x->options.keeps || x->options.is_anonymous;
            return explore_refuse(
                x->scenario, error, "run",
                is_implied ? "what a node does depends on the time; use --timed"
                           : "what a node does depends on the time; leave out --untimed");
        }
        if (!begin_times(x, error)) {
            return false;
        }
        break;
    case STEP_NEEDS_TICK:
    case STEP_NEEDS_DRAWN:
        times_add(&x->times, r->need, "a timer of");
        break;
    case STEP_COMPARES:
        times_add(&x->times, r->need, "compared durations that differ by");
        break;
    case STEP_DIVIDES_AGE:
        times_add(&x->times, r->need, "a division by");
        break;
    case STEP_NEEDS_MEMORY:
        x->options.times.memory *= 2;
        break;
    case STEP_NEEDS_START:
        return explore_refuse(x->scenario, error, "run", depends_on_start);
    case STEP_NEVER_EXPIRES:
        return explore_refuse(
            x->scenario, error, "run",
            "a timer lasts for more than a century; if it is meant never to expire, "
            "disarm it instead");
    case STEP_LONG_DURATION:
        return explore_refuse(
            x->scenario, error, "run",
            "a field has a duration of 6.5 to 26 days, or a time that is many days away, but a "
            "search knows a time by its size; make all times shorter by the same factor");
    case STEP_NEEDS_FIXED:
        g_snprintf(text, sizeof text,
                   "a node compares its clock with %s after the start of the run; if a stored time "
                   "of 0 means never, test that first",
                   duration_format(r->need).text);
        return explore_refuse(x->scenario, error, "run", text);
    case STEP_USES_START:
        g_snprintf(text, sizeof text,
                   "%s%s; a field that is still 0 means the start, so test that first, or store "
                   "me:clock() in on_boot",
                   depends_on_start, r->text);
        return explore_refuse(x->scenario, error, "run", text);
    case STEP_NEEDS_EARLY:
        g_snprintf(text, sizeof text,
                   "%s: if its clock shows %s, it does something else than long after the start; "
                   "if a stored time of 0 means never, test that first",
                   depends_on_start, duration_format(r->need).text);
        return explore_refuse(x->scenario, error, "run", text);
    case STEP_FAILS_LATE:
        g_snprintf(text, sizeof text,
                   "%s: a handler in C fails with the late clock of a search, but not at the "
                   "start; if a stored time of 0 means never, test that first",
                   depends_on_start);
        return explore_refuse(x->scenario, error, "run", text);
    case STEP_DIVIDES_TIME:
        return explore_refuse(
            x->scenario, error, "run",
            "a node uses /, // or % on a time of its clock, so what it does can depend on the time "
            "since the start of the run; subtract another time first, or use dasim sweep");
    case STEP_LOSES:
        return explore_refuse(
            x->scenario, error, "processes",
            "a process can lose a resource that it holds, and what it does can depend "
            "on the results of p:unlock(), or it locks re-entrantly");
    case STEP_READS_TOKEN:
        g_snprintf(text, sizeof text, USES_TOKEN " (line %d)", first_token_line(x->scenario));
        return explore_refuse(x->scenario, error, "processes", text);
    case STEP_ENDLESS:
        return explore_refuse(x->scenario, error, "run",
                              "a node sends messages to itself without end");
    default:
        g_snprintf(
            text, sizeof text,
            "%s contains a time, so it must hold nanoseconds of dasim_clock() and be declared "
            "as DASIM_TIME%s",
            r->text,
            has_foreign_module(x) ? "; a time in the heap or the variables of a C library "
                                    "cannot be declared, so use dasim sweep"
                                  : " (in Lua: with the default 0 * ms)");
        return explore_refuse(x->scenario, error, "run", text);
    }
    if (x->times.tick == 0 || x->options.times.memory > STEPS_NOW / 4) {
        return explore_refuse(
            x->scenario, error, "run",
            x->times.tick == 0 ? depends_on_start
            : r->problem == STEP_NEEDS_MEMORY
                ? "what a node does depends on the time since the start of the run, or on a time "
                  "that is over a day old; in that case, make all times shorter by the same factor"
                : "its times are longer than three days; make all of them shorter by the "
                  "same factor");
    }
    return explore_apply_times(x, error);
}

bool explore_bound(exploration *x, const char *text, GError **error)
{
    if (x->bounds == NULL) {
        x->bounds = g_array_new(FALSE, FALSE, sizeof(field_bound));
    }
    bool fine = field_bounds_add(x->bounds, &x->config, text, error);
    x->options.bounds = (const field_bound *)(const void *)x->bounds->data;
    x->options.bound_count = x->bounds->len;
    return fine;
}
