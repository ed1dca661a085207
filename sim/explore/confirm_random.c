/* Random runs of the scenario, without what the search has left out. */
#include "explore/confirm_internal.h"

#include "explore/clients.h"
#include "explore/judge.h"
#include "explore/schedule.h"
#include "observe/names.h"
#include "run/run.h"
#include "run/summary.h"
#include "script/writer.h"

#include <string.h>

enum { RANDOM_RUNS = 32, RANDOM_EVENTS = 5000 };
/* A random run must be long enough for a violation that the search has found. */
enum { EVENTS_PER_STEP = 4 };
/* If a random run is cut after so many events at the same time, it can be stuck. */
enum { EVENTS_AT_INSTANT = 500 };
/* Limits of confirm_longer_run(). With this memory, a flood of messages ends early. */
enum { LONGER_EVENTS = 500000, LONGER_MEMORY = 64 << 20 };

run_result *confirm_longer_run(const exploration *x, scenario *s, uint64_t seed)
{
    const run_options options = {.events = LONGER_EVENTS,
                                 .memory = LONGER_MEMORY,
                                 .interrupted = x->options.interrupted};
    return s ? run_scenario(s, seed, &options, NULL) : NULL;
}

const finding *confirm_finding_in(const exploration *x, const run_result *r)
{
    for (guint i = 0; r && i < r->verdicts->len; i++) {
        const run_verdict *v = &g_array_index(r->verdicts, run_verdict, i);
        if (g_str_equal(v->property->name, x->result.property->name)) {
            return &v->finding;
        }
    }
    return NULL;
}

bool confirm_is_true_in(const exploration *x, const run_result *r)
{
    const finding *f = confirm_finding_in(x, r);
    return f && (r->status == RUN_DONE || r->status == RUN_LIMIT) &&
           (f->verdict == VERDICT_HOLDS || (f->verdict == VERDICT_INCONCLUSIVE && !f->reason));
}

/* In a search, the clients of all nodes call an election if there is no leader. */
static fault election_of(const exploration *x)
{
    static const char no_argument[1];
    return (fault){.trigger = TRIGGER_AT,
                   .times = 1,
                   .action = {.kind = ACTION_REQUEST,
                              .who = {.kind = TARGET_ANY},
                              .request = {x->options.election, DASIM_ELECT, 0, no_argument}}};
}

/* Does a random run get this election? `keeps_requests`: see leave_out(). */
static bool adds_election(const exploration *x, bool keeps_requests)
{
    bool has_requests = keeps_requests && x->leaves_out_requests;
    for (guint i = 0; i < x->scenario->faults->len; i++) {
        has_requests |=
            client_programs_take(x->scenario, &g_array_index(x->scenario->faults, fault, i));
    }
    return x->options.elects && !has_requests;
}

/* Takes from the scenario what the search has left out. `keeps_requests`: but no requests. */
static void leave_out(const exploration *x, scenario *s, bool keeps_requests)
{
    links_leave_out(&s->world);
    g_array_set_size(s->rules, 0);
    for (guint i = s->faults->len; i-- > 0;) {
        const fault *f = &g_array_index(s->faults, fault, i);
        bool can_request = f->action.kind == ACTION_REQUEST || f->action.kind == ACTION_CALL;
        if (!client_programs_take(s, f) && !(keeps_requests && can_request)) {
            g_array_remove_index(s->faults, i);
        }
    }
    if (adds_election(x, keeps_requests)) {
        const fault call = election_of(x);
        g_array_append_val(s->faults, call);
    }
}

/* With few --entries, no client can overtake often enough to violate bounded_bypass. The random
 * runs have all entries of the scenario, so there it counts only if it is expected to hold. */
static bool is_searched(const exploration *x, const run_verdict *v)
{
    return explore_extent(x, v->property) && !(v->property == &bounded_bypass && v->as_expected);
}

/* A limit has ended the search for this property, so a violation in a run shows no gap. */
static bool has_cut_search(const exploration *x, const property *p)
{
    const search_extent *extent = explore_extent(x, p);
    return extent && search_limit(extent->end);
}

const char confirm_a_failure[] = "a failure";

/* The property that the run violates; NULL: none. `wanted`: only this one counts. If it is NULL and
 * the run violates several, one that was searched. */
static const char *violated_in(const exploration *x, const run_result *r, const char *wanted)
{
    bool has_failed = r->status == RUN_CHECK || r->status == RUN_CRASH || r->status == RUN_CALLBACK;
    bool is_cut = r->status == RUN_LIMIT || r->status == RUN_INTERRUPTED;
    const char *name =
        has_failed && (!wanted || wanted == confirm_a_failure) ? confirm_a_failure : NULL;
    for (guint i = 0; i < r->verdicts->len; i++) {
        const run_verdict *v = &g_array_index(r->verdicts, run_verdict, i);
        bool is_violated = v->finding.verdict == VERDICT_VIOLATED &&
                           !(is_cut && v->property->allows_later_writes) &&
                           (wanted || !has_cut_search(x, v->property));
        if (is_violated && (wanted ? g_str_equal(wanted, v->property->name) : is_searched(x, v))) {
            return v->property->name;
        }
        name = is_violated && !v->as_expected && !wanted ? v->property->name : name;
    }
    return name;
}

/* The reason of this violation, or the error of a function of the scenario; NULL: there is none. */
static const char *detail_of(const run_result *r, const char *violated)
{
    for (guint i = 0; i < r->verdicts->len; i++) {
        const run_verdict *v = &g_array_index(r->verdicts, run_verdict, i);
        if (v->property->name == violated) {
            return scenario_owns(v->property) ? v->finding.reason : NULL;
        }
    }
    return r->status == RUN_CALLBACK ? r->explanation : NULL;
}

/* In place of a property: time does not advance in the run. */
static const char a_standstill[] = "a standstill";

/* "`dasim run lock.lua --seed 4` violates mutual_exclusion" */
static char *words_with(const exploration *x, uint64_t seed, const char *options,
                        const char *violated)
{
    GString *text =
        g_string_new(x->leaves_out_faults || x->links.left_out ? "without faults, " : "");
    if (adds_election(x, false)) {
        const fault call = election_of(x);
        g_string_append(text, text->len > 0 ? "but with `faults = { " : "with `faults = { ");
        write_fault(text, &call, &x->config);
        g_string_append(text, " }`, ");
    }
    g_string_append_c(text, '`');
    summary_append_command(x->scenario, seed, false, text);
    g_string_append(text, options);
    if (violated == confirm_a_failure) {
        g_string_append(text, "` fails");
    } else if (violated == a_standstill) {
        g_string_append(text, "` is stuck at one instant");
    } else {
        g_string_append_printf(text, "` violates %s", violated);
    }
    return g_string_free(text, FALSE);
}

static char *words_for(const exploration *x, uint64_t seed, const char *violated)
{
    return words_with(x, seed, "", violated);
}

static scenario *load_again(const exploration *x, scenario_files *files, uint64_t seed,
                            catalogue *modules, bool keeps_requests)
{
    GArray *settings = g_array_new(FALSE, FALSE, sizeof(scenario_setting));
    for (guint i = 0; i < x->scenario->params->len; i++) {
        const scenario_param *p = &g_array_index(x->scenario->params, scenario_param, i);
        const scenario_setting setting = {p->name, p->value};
        if (p->is_set) {
            g_array_append_val(settings, setting);
        }
    }
    scenario *s = scenario_load_from(files, x->scenario->file,
                                     (const scenario_setting *)(const void *)settings->data,
                                     settings->len, seed, modules, NULL);
    if (s) {
        leave_out(x, s, keeps_requests);
    }
    g_array_free(settings, TRUE);
    return s;
}

bool confirm_becomes_true(const exploration *x, catalogue *modules)
{
    scenario_files *files = scenario_files_new();
    run_options options = {.events = x->result.steps->len + 1,
                           .interrupted = x->options.interrupted};
    bool is_false = false, is_true = false;
    for (; !is_false && options.events <= RANDOM_EVENTS; options.events *= 2) {
        scenario *s = load_again(x, files, 1, modules, false);
        run_result *r = s ? run_scenario(s, 1, &options, NULL) : NULL;
        const finding *f = confirm_finding_in(x, r);
        is_false = f && f->verdict == VERDICT_VIOLATED;
        run_result_free(r);
        scenario_free(s);
    }
    if (is_false) {
        scenario *s = load_again(x, files, 1, modules, false);
        run_result *r = confirm_longer_run(x, s, 1);
        is_true = confirm_is_true_in(x, r);
        run_result_free(r);
        scenario_free(s);
    }
    scenario_files_free(files);
    return is_true;
}

static void note_cases(const exploration *x, const run_result *r)
{
    uint32_t count = 0;
    const reached_case *cases =
        r && r->reach && x->case_seeds ? reach_cases(r->reach, &count) : NULL;
    for (uint32_t i = 0; i < MIN(count, x->scenario->cases->len); i++) {
        if (cases[i].record != 0 && x->case_seeds[i] == 0) {
            x->case_seeds[i] = r->seed;
        }
    }
}

static void note_tested(const exploration *x, const run_result *r)
{
    for (guint i = 0; r && x->tested && i < r->verdicts->len; i++) {
        const run_verdict *v = &g_array_index(r->verdicts, run_verdict, i);
        if (v->property->subject && !v->finding.is_empty) {
            g_ptr_array_add(x->tested, (gpointer)(uintptr_t)v->property);
        }
    }
}

static void note_beyond_limit(exploration *x, const run_result *r)
{
    for (guint i = 0; r && x->tested && !x->beyond_limit && i < x->expected->len; i++) {
        const property *p = x->expected->pdata[i];
        if (has_cut_search(x, p) && violated_in(x, r, p->name)) {
            x->beyond_limit = words_for(x, r->seed, p->name);
        }
    }
}

static bool is_undecided(const exploration *x, const run_verdict *v)
{
    return v->property->operations && v->finding.verdict == VERDICT_INCONCLUSIVE &&
           v->finding.reason && judge_contains(x->options.judge, v->property);
}

/* The search knows that a final read is missing only in runs that end by themselves. Returns false
 * if a limit has cut the run before it could show that. */
static bool note_undecided(const exploration *x, const run_result *r)
{
    for (guint i = 0; r && x->tested && i < r->verdicts->len; i++) {
        const run_verdict *v = &g_array_index(r->verdicts, run_verdict, i);
        if (is_undecided(x, v) && r->status == RUN_LIMIT) {
            return false;
        }
        if (is_undecided(x, v) && (r->status == RUN_DONE || r->status == RUN_SHORT)) {
            judge_note_run(x->options.judge, v->property, &v->finding);
        }
    }
    return true;
}

/* The same with more events. If even these are too few, a final read can be missing. Frees `s`. */
static void note_undecided_later(const exploration *x, scenario *s, uint64_t seed)
{
    static char too_long[] = "there are too many events to see whether a final read follows; set a "
                             "shorter `duration`";
    run_result *r = confirm_longer_run(x, s, seed);
    const bool is_cut = !note_undecided(x, r);
    for (guint i = 0; is_cut && i < r->verdicts->len; i++) {
        const run_verdict *v = &g_array_index(r->verdicts, run_verdict, i);
        if (is_undecided(x, v) && v->property->has_stragglers) {
            judge_note_run(x->options.judge, v->property, &(finding){.reason = too_long});
        }
    }
    run_result_free(r);
    scenario_free(s);
}

/* A search takes a token that a node sends without having it for a copy. A run can doubt that. */
static void note_invented_token(exploration *x, const run_result *r)
{
    for (guint i = 0;
         r && x->tested && !x->doubt[0] && r->status == RUN_DONE && i < r->verdicts->len; i++) {
        const run_verdict *v = &g_array_index(r->verdicts, run_verdict, i);
        if (v->property == &single_token && explore_extent(x, v->property) &&
            v->finding.verdict == VERDICT_INCONCLUSIVE && v->finding.record > 0) {
            g_snprintf(x->doubt, sizeof x->doubt,
                       "in the run with seed %" PRIu64 ", single_token is inconclusive: %s",
                       r->seed, v->finding.reason);
        }
    }
}

static void note_unaccepted(exploration *x, const run_result *r)
{
    record m;
    if (r && x->tested && !x->unaccepted && r->no_events_left && world_refuses(r->world, &m)) {
        x->unaccepted = g_strdup_printf("in the run with seed %" PRIu64 ", node %" PRIu32
                                        " never accepts a message %s from node %" PRIu32,
                                        r->seed, m.peer, record_type_name(r->world, &m), m.node);
    }
}

/* No property sees such an indication or request, so the search alone would not mention it. */
static void note_ignored(exploration *x, const scenario *s, const run_result *r)
{
    if (r == NULL || r->remarks == NULL || !x->tested || x->ignored) {
        return;
    }
    size_t count;
    const export_remark *remarks = summary_remarks(s, r, &count);
    for (size_t i = 0; i < count && x->ignored == NULL; i++) {
        if (g_str_equal(remarks[i].kind, IGNORED_REMARK) ||
            g_str_equal(remarks[i].kind, UNCHECKED_REQUEST_REMARK)) {
            x->ignored =
                g_strdup_printf("in the run with seed %" PRIu64 ": %s", r->seed, remarks[i].text);
        }
    }
    summary_remarks_free(remarks, count);
}

/* A search assumes that each message arrives in the end. That is wrong if time stands still, for
 * example because a timer of 0 is armed again and again. Without times, only liveness depends on
 * it. */
static bool can_be_stuck(const exploration *x, const run_result *r)
{
    bool needs_time = x->options.times.tick > 0;
    for (guint i = 0; i < x->expected->len; i++) {
        needs_time |= ((const property *)x->expected->pdata[i])->liveness;
    }
    return needs_time && r && r->status == RUN_LIMIT &&
           world_events_at_instant(r->world) > EVENTS_AT_INSTANT;
}

/* Sets the doubt if time does not advance in a longer run of `s` either. Frees `s`. */
static void doubt_if_stuck(exploration *x, scenario *s, uint64_t seed)
{
    run_result *r = confirm_longer_run(x, s, seed);
    if (r && world_seems_stuck(r->world)) {
        char *words = words_for(x, seed, a_standstill);
        g_snprintf(x->doubt, sizeof x->doubt,
                   "%s, but the search assumes that time advances; look for a timer of 0, or a "
                   "message without latency, that repeats for ever",
                   words);
        g_free(words);
    }
    run_result_free(r);
    scenario_free(s);
}

char *confirm_violating_run(exploration *x, catalogue *modules, const char *wanted,
                            bool keeps_requests, char **detail)
{
    const uint64_t steps = x->result.steps ? x->result.steps->len : 0;
    const run_options options = {.events = MAX(RANDOM_EVENTS, EVENTS_PER_STEP * steps),
                                 .interrupted = x->options.interrupted};
    /* A run needs many events to recognise that it never ends. The first long run gets them. */
    run_options next = options;
    const bool can_miss_leaders = steps == 0 && (x->result.omissions & OMITS_LEADER_CYCLE);
    if ((x->result.end == SEARCH_ENDLESS || x->result.repeats < steps || can_miss_leaders) &&
        confirm_may_try_more(x)) {
        next.events = MAX(next.events, REPEATED_EVENTS);
    }
    scenario_files *files = scenario_files_new();
    scenario *s = load_again(x, files, 1, modules, keeps_requests);
    char *words = NULL;
    bool looks_for_standstill = !wanted && !x->doubt[0], has_prolonged = false;
    for (uint64_t seed = 1, last = RANDOM_RUNS; s && seed <= last && words == NULL; seed++) {
        run_result *r = run_scenario(s, seed, &next, NULL);
        if (r && r->events > options.events) {
            next = options;
        }
        const char *violated = r ? violated_in(x, r, wanted) : NULL;
        if (violated && wanted && r->status == RUN_LIMIT && confirm_can_become_true(x) &&
            !confirm_finding_in(x, r)->is_final) {
            scenario *again = load_again(x, files, seed, modules, keeps_requests);
            run_result *longer = confirm_longer_run(x, again, seed);
            violated = confirm_is_true_in(x, longer) ? NULL : violated;
            last = seed; /* longer runs take time, so there is only one */
            run_result_free(longer);
            scenario_free(again);
        }
        if (looks_for_standstill && !violated && can_be_stuck(x, r)) {
            looks_for_standstill = false; /* longer runs take time */
            doubt_if_stuck(x, load_again(x, files, seed, modules, keeps_requests), seed);
        }
        if (options.events > RANDOM_EVENTS && !confirm_may_try_more(x)) {
            last = seed;
        }
        if (violated) {
            words = words_for(x, seed, violated);
        }
        if (violated && detail) {
            *detail = g_strdup(detail_of(r, violated));
        }
        if (violated && !wanted && r->has_late_error && r->status != RUN_INTERRUPTED &&
            !x->leaves_out_requests) {
            g_strlcpy(x->property_error, r->explanation, sizeof x->property_error);
        }
        note_cases(x, r);
        note_tested(x, r);
        note_beyond_limit(x, r);
        if (!note_undecided(x, r) && !has_prolonged) {
            has_prolonged = true; /* longer runs take time */
            note_undecided_later(x, load_again(x, files, seed, modules, keeps_requests), seed);
        }
        note_invented_token(x, r);
        note_unaccepted(x, r);
        note_ignored(x, s, r);
        run_result_free(r);
        if (!s->serves_all_seeds) {
            scenario_free(s);
            s = load_again(x, files, seed + 1, modules, keeps_requests);
        }
    }
    scenario_free(s);
    scenario_files_free(files);
    return words;
}

char *confirm_run_in_lockstep(exploration *x, catalogue *modules, const char *wanted)
{
    const run_options options = {.events = RANDOM_EVENTS, .interrupted = x->options.interrupted};
    scenario_files *files = scenario_files_new();
    scenario *s = x->options.processes ? load_again(x, files, 1, modules, false) : NULL;
    char *words = NULL;
    if (s) {
        s->preempt = (preempt_config){.kind = PREEMPT_NEVER};
        run_result *r = run_scenario(s, 1, &options, NULL);
        const char *violated = r && r->status != RUN_LIMIT ? violated_in(x, r, wanted) : NULL;
        words = violated ? words_with(x, 1, " --set preempt=false", violated) : NULL;
        run_result_free(r);
    }
    scenario_free(s);
    scenario_files_free(files);
    return words;
}
