#include "explore/explore.h"

#include "explore/clients.h"

#include "base/duration.h"
#include "explore/field_bounds.h"
#include "explore/judge.h"
#include "explore/hidden_races.h"
#include "explore/properties.h"
#include "explore/process_steps.h"
#include "explore/sharing.h"
#include "plugin/plugin.h"
#include "run/crashes.h"
#include "run/module_watch.h"
#include "run/verdicts.h"
#include "script/time_watch.h"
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

/* Names the line of this key of the scenario, or else that of `run`. A reason that is about a call
 * of a process names the line of this call itself. */
static bool refuse(const scenario *s, GError **error, const char *key, const char *reason)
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

/* ------------------------------------------------------------------------------------ scenarios */

/* Returns false and an error if a search cannot have the nodes of the scenario. */
static bool check_nodes(const exploration *x, GError **error)
{
    const scenario *s = x->scenario;
    char text[96];
    if (s->world.nodes > SEARCH_NODES_MAX) {
        g_snprintf(text, sizeof text, "it has %" PRIu32 " nodes, but at most %d are possible",
                   s->world.nodes, SEARCH_NODES_MAX);
        return refuse(s, error, "nodes", text);
    }
    if ((x->options.crash_nodes | x->options.restart_nodes) >> s->world.nodes != 0) {
        return refuse(s, error, "nodes", "--faults names a node that does not exist");
    }
    if (scenario_calls_back(s)) {
        return refuse_at(s, error, scenario_callback_line(s), "it uses on()");
    }
    if (s->world.late_count > 0) {
        return refuse(s, error, "late", "it has nodes that start late");
    }
    return !s->world.network.forwards || refuse(s, error, "routing", "it uses `routing`");
}

/* Returns false and an error if a function of property() or `reach` depends on more than the run
 * that it sees. A variable would keep its value from one run of the search to another. */
static bool check_functions(const scenario *s, GError **error)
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
    if (!check_nodes(x, error) || !check_functions(s, error)) {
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
        return refuse(s, error, "links", reason);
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
        return refuse(s, error, "run", message);
    }
    if ((x->options.keeps || x->options.is_anonymous) && x->options.fifo) {
        return refuse(s, error, "links",
                      x->options.keeps
                          ? "its links keep the order of messages, so messages cannot stay"
                          : "its links keep the order of messages, so their senders matter");
    }
    reason = read_clients(x);
    if (reason) {
        return refuse(s, error, clients_key(s), reason);
    }
    note_left_out(x);
    reason = x->options.restarts > 0 ? clients_that_cannot_return(x) : NULL;
    if (reason) {
        return refuse(s, error, clients_key(s), reason);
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
            return refuse(
                s, error, "run",
                "the `at` of a property has `from`, but with --anonymous, no message has a sender");
        }
    }
    if (steps_timers(x->world) > 64) {
        return refuse(s, error, "run", "its algorithms have more than 64 timers");
    }
    return true;
}

static const char depends_on_start[] =
    "what a node does depends on the time since the start of the run";

/* Why a process cannot be explored; NULL: no reason is known. */
static const char *process_error(const exploration *x)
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
        times_add(&x->times, INT64_C(1000000000), "a time of");
    }
    world_free(w);
    x->options.times.memory = x->times.tick;
    return reason == NULL || refuse(x->scenario, error, key, reason);
}

/* Returns false and an error if the times have too many ticks. If a handler uses half of a measured
 * time, each tick asks for a shorter one, and the last value is none of the scenario. */
static bool apply_times(exploration *x, GError **error)
{
    if (times_apply(&x->times, x->clients, &x->options, x->latency)) {
        return true;
    }
    static const char fraction[] = "; no step is short enough for a fraction of a measured time, "
                                   "so use dasim sweep if a handler calculates one";
    static const char drawn[] = "; a search cannot try all durations of a timer that is drawn from "
                                "a distribution, so use dasim sweep, or " EXPLORE_FEW_DURATIONS;
    const step_problem problem = x->result.problem;
    char text[360];
    if (problem == STEP_COMPARES) {
        g_snprintf(text, sizeof text,
                   "a handler compares durations whose difference needs too short steps of time%s",
                   fraction);
    } else {
        g_snprintf(text, sizeof text,
                   "its times differ too much: %s is not a multiple of a longer step than %s%s",
                   x->times.reason, duration_format(x->times.tick).text,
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
    char text[240];
    if (x->options.times.is_free) {
        g_snprintf(text, sizeof text,
                   "what a node does depends on the time, which a search of such processes does "
                   "not know; %s",
                   has_sockets ? "for sockets, try time_wait = 0" : "use dasim sweep");
    } else {
        g_snprintf(text, sizeof text,
                   "what a node does depends on the time, and what the processes do depends on the "
                   "answers that they get; %s",
                   has_sockets ? "for sockets, try time_wait = 0; for timers, try --untimed"
                               : "try --untimed, or use dasim sweep");
    }
    return refuse(x->scenario, error, "processes", text);
}

static int first_token_line(const scenario *s)
{
    int line = 0;
    for (uint32_t i = 0; line == 0 && i < s->process_count; i++) {
        line = scenario_process_token_line(s, i);
    }
    return line;
}

/* Changes the times as the search needs it. Returns false and an error if that is not possible. */
static bool adapt_times(exploration *x, GError **error)
{
    const search_result *r = &x->result;
    const char *reason = process_error(x);
    char text[360];
    if (reason) {
        return refuse(x->scenario, error, "processes", reason);
    }
    switch (r->problem) {
    case STEP_NEEDS_TIME:
        if (x->options.processes) {
            return refuse_timed_processes(x, error);
        }
        if (x->options.times.is_free) {
            bool is_implied = x->options.keeps || x->options.is_anonymous;
            return refuse(x->scenario, error, "run",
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
        return refuse(x->scenario, error, "run", depends_on_start);
    case STEP_NEVER_EXPIRES:
        return refuse(x->scenario, error, "run",
                      "a timer lasts for more than a century; if it is meant never to expire, "
                      "disarm it instead");
    case STEP_NEEDS_FIXED:
        g_snprintf(text, sizeof text,
                   "a node compares its clock with %s after the start of the run; if a stored time "
                   "of 0 means never, test that first",
                   duration_format(r->need).text);
        return refuse(x->scenario, error, "run", text);
    case STEP_USES_START:
        g_snprintf(text, sizeof text,
                   "%s%s; a field that is still 0 means the start, so test that first, or store "
                   "me:clock() in on_boot",
                   depends_on_start, r->text);
        return refuse(x->scenario, error, "run", text);
    case STEP_NEEDS_EARLY:
        g_snprintf(text, sizeof text,
                   "%s: if its clock shows %s, it does something else than long after the start; "
                   "if a stored time of 0 means never, test that first",
                   depends_on_start, duration_format(r->need).text);
        return refuse(x->scenario, error, "run", text);
    case STEP_FAILS_LATE:
        g_snprintf(text, sizeof text,
                   "%s: a handler in C fails with the late clock of a search, but not at the "
                   "start; if a stored time of 0 means never, test that first",
                   depends_on_start);
        return refuse(x->scenario, error, "run", text);
    case STEP_DIVIDES_TIME:
        return refuse(
            x->scenario, error, "run",
            "a node uses /, // or % on a time of its clock, so what it does can depend on the time "
            "since the start of the run; subtract another time first, or use dasim sweep");
    case STEP_LOSES:
        return refuse(x->scenario, error, "processes",
                      "a process can lose a resource that it holds, and what it does can depend "
                      "on the results of p:unlock(), or it locks re-entrantly");
    case STEP_READS_TOKEN:
        g_snprintf(text, sizeof text, USES_TOKEN " (line %d)", first_token_line(x->scenario));
        return refuse(x->scenario, error, "processes", text);
    case STEP_ENDLESS:
        return refuse(x->scenario, error, "run", "a node sends messages to itself without end");
    default:
        g_snprintf(
            text, sizeof text,
            "%s contains a time, so it must hold nanoseconds of dasim_clock() and be declared "
            "as DASIM_TIME%s",
            r->text,
            has_foreign_module(x) ? "; a time in the heap or the variables of a C library "
                                    "cannot be declared, so use dasim sweep"
                                  : " (in Lua: with the default 0 * ms)");
        return refuse(x->scenario, error, "run", text);
    }
    if (x->times.tick == 0 || x->options.times.memory > STEPS_NOW / 4) {
        return refuse(
            x->scenario, error, "run",
            x->times.tick == 0 ? depends_on_start
            : r->problem == STEP_NEEDS_MEMORY
                ? "what a node does depends on the time since the start of the run, or on a time "
                  "that is over a day old; in that case, make all times shorter by the same factor"
                : "its times are longer than three days; make all of them shorter by the "
                  "same factor");
    }
    return apply_times(x, error);
}

const char *explore_failure_text(const exploration *x)
{
    return x->result.reason ? x->result.reason : world_failure(x->world)->text;
}

bool explore_doubts_failure(const exploration *x)
{
    return x->result.end == SEARCH_FAILED && x->result.failure_doubt != STEP_FINE;
}

bool explore_check_failure(exploration *x, GError **error)
{
    search_result *r = &x->result;
    if (!explore_doubts_failure(x) || x->doubt[0] == '\0') {
        return true;
    }
    r->problem = r->failure_doubt;
    return adapt_times(x, error); /* no times solve such a problem */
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

static void search_again(exploration *x)
{
    const char *message;
    do {
        search_clear(&x->result);
        close_lines *lines = &x->options.times.watch->lines;
        lines->with_result[false] = lines->with_result[true] = 0;
        world_free(x->world);
        x->world = world_new(&x->config, &message);
        search_run(x->world, x->component, &x->options, &x->result);
    } while (sharing_restore_tables(x));
}

/* Has a search found nothing, but left out orders that one with `sees_nodes` has? */
static bool must_see_nodes(const exploration *x)
{
    const search_options *o = &x->options;
    const bool reads_order =
        x->config.nodes > 1 && o->judge && scenario_operations_read(x->scenario) > 0;
    const bool compares_nodes = reads_order || o->elects != 0 || x->component != STACK_MAX ||
                                world_component(x->world, DASIM_MEMORY) != STACK_MAX;
    const uint32_t matter = OMITS_OWN_CLIENT | OMITS_OWN_MARKS |
                            (reads_order ? OMITS_OWN_ORDER : 0) |
                            (compares_nodes ? OMITS_OWN_REACTION : 0);
    return x->result.end == SEARCH_COMPLETE && !o->sees_nodes && search_has_instants(o) &&
           (x->result.omissions & matter);
}

/* A grant without a request makes a reader if the last request was to read. To remember this makes
 * more states different, so clients do so only after such a grant may have caused a violation.
 * Returns true if they begin with it now. */
static bool remember_readers(exploration *x)
{
    bool begins = false;
    const bool matters = x->result.end == SEARCH_OVERLAP && x->result.has_extra_grants;
    for (uint32_t i = 0; matters && i < x->config.nodes; i++) {
        client_program *p = &x->clients[i];
        for (uint32_t k = 0; k < p->count && !p->remembers_reads; k++) {
            p->remembers_reads = client_action_reads(&p->actions[k]);
            begins |= p->remembers_reads;
        }
    }
    return begins;
}

/* The tick of the last step. */
static int64_t length_of(const search_result *run)
{
    return g_array_index(run->steps, search_step, run->steps->len - 1).at;
}

static bool lacks_ages(const exploration *x, const search_result *run)
{
    const step_times *t = &x->options.times;
    const bool can_err = (run->omissions & OMITS_AGES) || (run->readers_in_c != 0 && t->tick > 0);
    return can_err && run->steps && !t->is_free && !x->options.processes &&
           length_of(run) * t->tick >= t->memory;
}

bool explore_lacks_ages(const exploration *x)
{
    return lacks_ages(x, &x->result);
}

/* Does the time of step i depend on the arrival of a message? That of a request does unless `at()`
 * plans it. */
static bool follows_arrival(const exploration *x, const search_step *all, guint i)
{
    while (!all[i].is_message && input_is_timer(all[i].input) && all[i].armed < i) {
        i = all[i].armed;
    }
    const bool is_planned = !all[i].is_message && input_action(all[i].input) != UINT32_MAX &&
                            x->scenario->workload.make == NULL;
    bool follows = false;
    for (guint k = 0; k <= i && !is_planned; k++) {
        follows |= all[k].is_message;
    }
    return follows;
}

bool explore_has_request_at_answer(const exploration *x, bool at_fixed_time)
{
    const char *name = explore_violated(x);
    const property *p = name ? property_find(name) : NULL;
    if (!p || !p->uses_real_time || judge_has_exact_times(x->options.judge) ||
        x->options.times.tick == 0 || x->options.processes) {
        return false;
    }
    const search_step *all = (const search_step *)(const void *)x->result.steps->data;
    const bool can_move = at_fixed_time && times_vary(&x->times, x->clients);
    bool has = false;
    for (guint i = 0; i < x->result.steps->len && !has; i++) {
        const bool is_request = !all[i].is_message && input_action(all[i].input) != UINT32_MAX;
        for (guint k = i; is_request && k-- > 0 && all[k].at == all[i].at;) {
            const bool can_answer =
                all[k].is_message || input_is_timer(all[k].input) || all[k].is_answered;
            has |= all[k].node != all[i].node && can_answer &&
                   !(can_move && (follows_arrival(x, all, i) || follows_arrival(x, all, k)));
        }
    }
    return has;
}

bool explore_orders_instant(const exploration *x)
{
    return explore_has_request_at_answer(x, true) && !times_of_clients_vary(&x->times, x->clients);
}

/* If the run is short, a search that remembers all its ages costs little. */
static bool wants_ages(const exploration *x, const search_result *run)
{
    enum { SHORT_RUN = 32 }; /* ticks */
    return (run->omissions & OMITS_AGES) && lacks_ages(x, run) && length_of(run) < SHORT_RUN;
}

/* Returns true if the result now asks for such a search, for its violation or for a case. */
static bool ask_for_ages(exploration *x)
{
    bool asks = wants_ages(x, &x->result);
    for (guint i = 0; x->result.end == SEARCH_COMPLETE && i < x->result.cases->len; i++) {
        asks |= wants_ages(x, &x->result.case_runs[i]);
    }
    if (asks) {
        x->result.end = SEARCH_PROBLEM;
        x->result.problem = x->options.times.tick > 0 ? STEP_NEEDS_MEMORY : STEP_NEEDS_TIME;
    }
    return asks;
}

/* Searches with other times until they fit the scenario. */
static bool finish_search(exploration *x, GError **error)
{
    while (x->result.end == SEARCH_PROBLEM || x->result.end == SEARCH_AGAIN || must_see_nodes(x) ||
           remember_readers(x) || ask_for_ages(x)) {
        x->options.sees_nodes |= must_see_nodes(x);
        if (x->result.end == SEARCH_PROBLEM && !adapt_times(x, error)) {
            return false;
        }
        search_again(x);
    }
    if (x->result.end == SEARCH_JUDGED && scenario_callback_error(x->scenario) && !x->error_steps) {
        x->error_steps = g_string_new(NULL);
        explore_append_steps(x, "  ", true, x->error_steps);
    }
    return true;
}

static bool search_with(exploration *x, times_allowed allowed, GError **error)
{
    x->times.allowed = allowed;
    if (!apply_times(x, error)) {
        return false;
    }
    search_again(x);
    return finish_search(x, error);
}

/* The search has allowed a little more than can happen. Is the violation among what can? If that
 * stays open, so does the result: a search with fewer times says nothing about all runs. */
static bool check_violation(exploration *x, GError **error)
{
    const char *excess = times_excess(&x->times, x->clients);
    while (excess && explore_verdict_of(x) == EXPLORE_VIOLATED) {
        times_allowed last = times_have_base(&x->times) ? LONGEST_BASE : SHORTEST_BASE;
        bool is_cut = false;
        for (times_allowed i = SHORTEST_BASE; i <= last; i++) {
            if (!search_with(x, i, error)) {
                return false;
            }
            if (explore_verdict_of(x) == EXPLORE_VIOLATED) {
                return true;
            }
            is_cut |= x->result.end != SEARCH_COMPLETE;
        }
        if (is_cut || !times_refine(&x->times)) {
            g_strlcpy(x->doubt, excess, sizeof x->doubt);
        } else if (!search_with(x, ALLOWS_MORE, error)) {
            return false;
        }
    }
    return true;
}

bool explore_allows_more(const exploration *x)
{
    /* A violation comes from a search with fewer times, see check_violation(). */
    return !x->result.steps && times_excess(&x->times, x->clients);
}

bool explore_less(const exploration *x, times_allowed allowed, exploration *less)
{
    *less = *x;
    less->result = (search_result){0};
    less->world = NULL;
    less->options.clients = less->clients;
    less->options.judge = NULL;
    less->options.on_progress = NULL;
    return search_with(less, allowed, NULL);
}

/* Can a handler run between two ticks? */
static bool has_free_times(const exploration *x)
{
    const search_options *o = &x->options;
    bool has = o->pauses > 0 || o->restarts > 0 || o->keeps || o->calls_elections;
    return has || times_vary(&x->times, x->clients);
}

/* Has the search seen a case of `reach` that `before` has not seen? */
static bool has_new_case(const search_result *r, const search_result *before)
{
    bool has = false;
    for (guint i = 0; i < r->cases->len; i++) {
        has |= g_array_index(r->cases, uint32_t, i) > 0 &&
               g_array_index(before->cases, uint32_t, i) == 0;
    }
    return has;
}

/* One way to round a run keeps the result of any single comparison. So rounding first changes a
 * result in a line for which the search has seen both. Returns those not yet reversible. */
static uint64_t doubtful_lines(const exploration *x)
{
    const close_lines *lines = &x->options.times.watch->lines;
    return lines->with_result[false] & lines->with_result[true] & ~lines->reversible;
}

static bool hides_ties(const exploration *x)
{
    const close_lines *lines = &x->options.times.watch->lines;
    return x->options.times.tick > 0 && (lines->has_untagged || lines->has_mixed);
}

/* Allows a little more than can happen. Returns true if nothing is violated then. */
static bool holds_with_reversed_ties(exploration *x, const search_result *before)
{
    close_lines *lines = &x->options.times.watch->lines;
    bool holds = true, had_untagged = lines->has_untagged;
    while (holds && (doubtful_lines(x) != 0 || had_untagged != lines->has_untagged)) {
        had_untagged = lines->has_untagged; /* steps before the first such duration rely on tags */
        lines->reversible |= doubtful_lines(x);
        holds = search_with(x, ALLOWS_MORE, NULL) && x->result.end == SEARCH_COMPLETE &&
                (x->result.omissions & OMITS_TIES) == 0;
        x->has_tied_case |= holds && has_new_case(&x->result, before);
    }
    lines->reversible = 0;
    return holds;
}

/* Returns true if a search with shorter ticks finds a violation. */
static bool is_violated_between_ticks(exploration *x)
{
    enum { HALVINGS = 3 };
    for (int i = 0; i < HALVINGS && x->times.tick % 2 == 0; i++) {
        times_add(&x->times, x->times.tick / 2, "compared times that can differ by");
        if (!search_with(x, ALLOWS_MORE, NULL) || !check_violation(x, NULL)) {
            return false;
        }
        if (x->result.end != SEARCH_COMPLETE) {
            return explore_verdict_of(x) == EXPLORE_VIOLATED;
        }
    }
    return false;
}

/* Nothing is violated at whole ticks. But `a < b` is also true if `a` is less than a tick earlier,
 * and the search has seen equal times instead. If nothing is violated with both results of each
 * such tie, this is a proof. Otherwise only a violation with shorter ticks changes the result.
 * If a handler calculates with measured durations, not all ties can be seen. Then a few states with
 * shorter ticks are searched in any case, although that is no proof. */
static void check_ties(exploration *x)
{
    enum { MORE_STATES = 16, FEW_STATES = 500000 };
    if (x->result.end != SEARCH_COMPLETE || (doubtful_lines(x) == 0 && !hides_ties(x)) ||
        x->doubt[0] != '\0' || !has_free_times(x)) {
        return;
    }
    search_result before = x->result;
    const search_options options = x->options;
    const times usual = x->times;
    const uint64_t most = MAX(before.states * MORE_STATES, FEW_STATES);
    x->result = (search_result){0};
    x->options.states = MIN(most, options.states > 0 ? options.states : UINT32_MAX - 1);
    const bool is_proof = holds_with_reversed_ties(x, &before);
    x->options.times = options.times;
    x->times = usual;
    x->options.states = is_proof ? MIN(x->options.states, FEW_STATES) : x->options.states;
    if ((!is_proof || hides_ties(x)) && is_violated_between_ticks(x)) {
        x->options.states = options.states;
        search_clear(&before);
        return;
    }
    search_clear(&x->result);
    x->result = before;
    x->options = options;
    x->times = usual;
    x->doubt[0] = '\0';
    x->rests_on_ties |= !is_proof;
    apply_times(x, NULL);
}

static bool messages_take_time(const exploration *x)
{
    const uint32_t nodes = x->config.nodes;
    bool take = true;
    for (uint32_t i = 0; i < nodes * nodes; i++) {
        take &= i / nodes == i % nodes || times_shortest_latency(&x->times, i) > 0;
    }
    return take;
}

/* If the violation can rest on an order of operations that overlap, searches without it. */
static bool check_instants(exploration *x, GError **error)
{
    if (!x->options.judge || !explore_orders_instant(x) || has_free_times(x) ||
        !messages_take_time(x)) {
        return true;
    }
    judge_use_exact_times(x->options.judge);
    search_again(x);
    return finish_search(x, error);
}

/* Searches until the times fit. `e`: gets how far it came. */
static bool search_once(exploration *x, search_extent *e, GError **error)
{
    gint64 begin = g_get_monotonic_time();
    search_again(x);
    bool fine = finish_search(x, error) && check_instants(x, error) && check_violation(x, error);
    if (fine) {
        check_ties(x);
    }
    const search_result *r = &x->result;
    double seconds = (double)(g_get_monotonic_time() - begin) / G_USEC_PER_SEC;
    *e = (search_extent){true, r->end, r->states, r->seen, r->may_repeat, seconds};
    return fine;
}

bool explore_first(exploration *x, GError **error)
{
    return search_once(x, &x->first, error);
}

/* Searches once more, and remembers more. If nothing is violated, the result stays as it is. */
static bool search_lock(exploration *x, lock_search *l, GError **error)
{
    search_result before = x->result;
    property_judge *judge = x->options.judge;
    uint32_t follows = x->options.follows;
    x->result = (search_result){0};
    x->options.judge = l->judge;
    x->options.follows = l->follows;
    bool fine = search_once(x, &l->extent, error);
    l->omissions = x->result.omissions;
    if (explore_verdict_of(x) == EXPLORE_VIOLATED) {
        x->about = &l->extent;
    } else {
        search_result other = x->result;
        x->result = before;
        before = other;
    }
    search_clear(&before);
    x->options.judge = judge;
    x->options.follows = follows;
    return fine;
}

/* Returns false and an error if a search is not possible. */
static bool search_locks(exploration *x, GError **error)
{
    bool fine = true;
    if (x->result.has_extra_grants || !x->first.has_run) {
        properties_find_of_lock(x, true);
    }
    for (int i = 0; i < LOCK_SEARCHES && fine; i++) {
        lock_search *l = &x->of_lock[i];
        if ((l->judge || l->follows) && x->about == &x->first &&
            explore_verdict_of(x) != EXPLORE_VIOLATED && x->result.end != SEARCH_INTERRUPTED) {
            fine = search_lock(x, l, error);
        }
    }
    return fine;
}

/* Names a variable without which the search could have come to its end, or why it was slow. */
static void explain_limit(exploration *x)
{
    const char *limit = x->result.end == SEARCH_MEMORY && x->has_little_memory
                            ? "the memory that this process may have is nearly used up"
                            : search_limit(x->result.end);
    char *counter =
        limit && x->options.processes ? process_steps_counter(x->options.processes) : NULL;
    if (counter == NULL && x->result.end == SEARCH_TIMEOUT && x->options.processes) {
        counter = process_steps_slow_socket(x->options.processes);
    }
    if (counter) {
        x->limit = g_strdup_printf("%s: %s", limit, counter);
    } else if (x->has_little_memory) {
        x->limit = g_strdup(limit);
    }
    g_free(counter);
}

bool explore_run(exploration *x, GError **error)
{
    x->options.clients = x->clients;
    x->options.end_at = x->time > 0 ? g_get_monotonic_time() + x->time / 1000 : 0;
    x->about = &x->first;
    crashes_catch(x->options.interrupted, 0);
    module_watch_begin(x->scenario, 0);
    /* If all else may be violated, the first search can take long and find nothing. */
    bool is_last = x->options.may_overlap && x->options.may_wait;
    if ((is_last && !search_locks(x, error)) ||
        (x->about == &x->first && !explore_first(x, error)) ||
        (!is_last && !search_locks(x, error))) {
        return false;
    }
    for (int i = 0; i < LOCK_SEARCHES; i++) { /* only these kinds depend on the property */
        x->result.omissions |=
            x->of_lock[i].omissions & (OMITS_BRIEF_RIGHT | OMITS_OWN_MARKS | OMITS_OWN_TOKEN);
    }
    const char *reason = process_error(x);
    explain_limit(x);
    scenario_check_memory(x->scenario);
    return reason ? refuse(x->scenario, error, "processes", reason)
                  : check_functions(x->scenario, error);
}

void explore_clear(exploration *x)
{
    client_programs_clear(x->clients, SEARCH_NODES_MAX);
    search_clear(&x->result);
    g_clear_pointer(&x->options.judge, judge_free);
    for (int i = 0; i < LOCK_SEARCHES; i++) {
        g_clear_pointer(&x->of_lock[i].judge, judge_free);
    }
    g_clear_pointer(&x->expected, g_ptr_array_unref);
    g_clear_pointer(&x->inapplicable, g_ptr_array_unref);
    g_clear_pointer(&x->limit, g_free);
    g_clear_pointer(&x->beyond_limit, g_free);
    g_clear_pointer(&x->unaccepted, g_free);
    g_clear_pointer(&x->ignored, g_free);
    g_clear_pointer(&x->case_seeds, g_free);
    g_clear_pointer(&x->case_in_run, g_free);
    g_clear_pointer(&x->case_steps, g_free);
    if (x->error_steps) {
        g_string_free(x->error_steps, TRUE);
    }
    g_clear_pointer(&x->tested, g_ptr_array_unref);
    sharing_clear(x);
    world_free(x->world);
    g_clear_pointer(&x->bounds, g_array_unref);
    g_clear_pointer(&x->lost_links, g_array_unref);
}

bool explore_is_selective(const exploration *x)
{
    bool is = false;
    for (uint32_t i = 0; i < x->config.stack_size; i++) {
        is |= x->config.stack[i].algorithm->accepts != NULL;
    }
    return is;
}

bool explore_violation(const exploration *x, violation *v)
{
    return violation_of(&x->result, &x->config, x->client_kind, v);
}

const char *explore_violated(const exploration *x)
{
    violation v;
    return explore_violation(x, &v) ? v.property : NULL;
}

const char *search_limit(search_end end)
{
    switch (end) {
    case SEARCH_LIMIT:
        return "the limit of --states is reached";
    case SEARCH_MEMORY:
        return "the limit of --memory is reached";
    case SEARCH_TIMEOUT:
        return "the limit of --time is reached";
    case SEARCH_FLOOD:
        return "over 1000 messages are on the way between two nodes";
    case SEARCH_INTERRUPTED:
        return "the search was interrupted";
    case SEARCH_COUNTS:
        return "a process does not come back to where it was";
    default:
        return NULL;
    }
}

const char *explore_limit(const exploration *x)
{
    return x->limit ? x->limit : search_limit(x->result.end);
}

explore_verdict explore_verdict_of(const exploration *x)
{
    bool is_complete = x->result.end == SEARCH_COMPLETE;
    bool is_cut = false;
    for (int i = 0; i < LOCK_SEARCHES && is_complete; i++) {
        is_cut |= x->of_lock[i].extent.end != SEARCH_COMPLETE;
    }
    char *hidden = is_complete ? hidden_race(x) : NULL;
    is_cut |= hidden != NULL;
    g_free(hidden);
    return x->doubt[0] != '\0' || is_cut || explore_limit(x) ||
                   (is_complete && properties_are_left_out(x))
               ? EXPLORE_UNKNOWN
           : is_complete ? EXPLORE_HOLDS
                         : EXPLORE_VIOLATED;
}
