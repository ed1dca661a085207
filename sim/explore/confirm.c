#include "explore/confirm.h"

#include "base/duration.h"
#include "explore/answers.h"
#include "explore/clients.h"
#include "check/operations.h"
#include "explore/counterexample.h"
#include "explore/judge.h"
#include "explore/process_steps.h"
#include "explore/schedule.h"
#include "observe/names.h"
#include "run/blocked.h"
#include "run/run.h"
#include "run/summary.h"
#include "run/verdicts.h"
#include "script/writer.h"
#include "shrink/draft.h"
#include "shrink/trial.h"
#include "text/digits.h"

#include <string.h>

enum { RANDOM_RUNS = 32, RANDOM_EVENTS = 5000, REPEATED_EVENTS = 100000, SEEDS_MAX = 512 };
enum { SEEDS_OF_CYCLE = 32 };
/* A random run must be long enough for a violation that the search has found. */
enum { EVENTS_PER_STEP = 4 };
/* Runs that repeat a cycle with random numbers can be long. After so many events in all of them,
 * each attempt has only one seed; after twice as many, there is no further attempt. */
enum { EVENTS_OF_CYCLE = 500000 };
/* If a random run is cut after so many events at the same time, it can be stuck. */
enum { EVENTS_AT_INSTANT = 500 };
/* Limits of longer_run(). With this memory, a flood of messages ends early. */
enum { LONGER_EVENTS = 500000, LONGER_MEMORY = 64 << 20 };

static void doubt(exploration *x, const char *words)
{
    g_strlcpy(x->doubt, words, sizeof x->doubt);
}

/* --------------------------------------------------------------------------- the same violation */

/* The few values that were tried say nothing about the others. */
static bool repeats_samples(const exploration *x)
{
    bool has = false;
    for (guint i = x->result.repeats; i < x->result.steps->len; i++) {
        has |= g_array_index(x->result.steps, search_step, i).is_sampled;
    }
    return has;
}

static bool has_random_steps(const exploration *x)
{
    return x->result.is_partial || repeats_samples(x) || counterexample_draws(x);
}

/* Can other random numbers end the steps that repeat? */
static bool repeats_draws(const exploration *x)
{
    return x->result.repeats < x->result.steps->len &&
           (x->result.needs_draws || x->result.is_partial || repeats_samples(x));
}

/* The error names lines of `draft`, which the user never sees. */
static char *with_original_line(const scenario *s, const char *error, const char *draft)
{
    char *original = scenario_text(s);
    char *words = draft_original_error(draft, error, s->file, original);
    g_free(original);
    return words;
}

/* Only the scenario knows why its own property is false. */
static void keep_reason(exploration *x, const char *reason)
{
    if (x->result.end == SEARCH_JUDGED && scenario_owns(x->result.property)) {
        g_free(x->result.reason);
        x->result.reason = g_strdup(reason);
    }
}

static bool is_interrupted(const exploration *x)
{
    return x->options.interrupted && *x->options.interrupted;
}

/* The first attempt is made even after `--time`: the search can have used all of it. */
static bool may_try_more(const exploration *x)
{
    return search_outside_end(&x->options) == SEARCH_COMPLETE;
}

/* A property() can be false where a limit cuts a run, and true later. */
static bool can_become_true(const exploration *x)
{
    return x->result.end == SEARCH_JUDGED && scenario_owns(x->result.property);
}

/* The clients of a counterexample make no request after its steps, but others can. */
static bool can_write_later(const exploration *x)
{
    const property *p = x->result.property;
    return x->result.end == SEARCH_JUDGED && p->allows_later_writes &&
           (x->options.processes || !judge_only_clients_write(x->options.judge, p));
}

/* Repeats a run that a limit has cut, with a higher limit. NULL if `s` is NULL or cannot run. */
static run_result *longer_run(const exploration *x, scenario *s, uint64_t seed)
{
    const run_options options = {.events = LONGER_EVENTS,
                                 .memory = LONGER_MEMORY,
                                 .interrupted = x->options.interrupted};
    return s ? run_scenario(s, seed, &options, NULL) : NULL;
}

/* What the run says about the property that the search has found false; NULL: nothing. */
static const finding *finding_in(const exploration *x, const run_result *r)
{
    for (guint i = 0; r && i < r->verdicts->len; i++) {
        const run_verdict *v = &g_array_index(r->verdicts, run_verdict, i);
        if (g_str_equal(v->property->name, x->result.property->name)) {
            return &v->finding;
        }
    }
    return NULL;
}

/* A property() that is true where a limit cuts the run is inconclusive, and has no reason. */
static bool is_true_in(const exploration *x, const run_result *r)
{
    const finding *f = finding_in(x, r);
    return f && (r->status == RUN_DONE || r->status == RUN_LIMIT) &&
           (f->verdict == VERDICT_HOLDS || (f->verdict == VERDICT_INCONCLUSIVE && !f->reason));
}

static scenario *load_again(const exploration *x, scenario_files *files, uint64_t seed,
                            catalogue *modules, bool keeps_requests);

/* Is the property false early in a run of the scenario itself, and true later? A counterexample can
 * have such short latencies that it needs far more events to get there. */
static bool becomes_true_in_scenario(const exploration *x, catalogue *modules)
{
    scenario_files *files = scenario_files_new();
    run_options options = {.events = x->result.steps->len + 1,
                           .interrupted = x->options.interrupted};
    bool is_false = false, is_true = false;
    for (; !is_false && options.events <= RANDOM_EVENTS; options.events *= 2) {
        scenario *s = load_again(x, files, 1, modules, false);
        run_result *r = s ? run_scenario(s, 1, &options, NULL) : NULL;
        const finding *f = finding_in(x, r);
        is_false = f && f->verdict == VERDICT_VIOLATED;
        run_result_free(r);
        scenario_free(s);
    }
    if (is_false) {
        scenario *s = load_again(x, files, 1, modules, false);
        run_result *r = longer_run(x, s, 1);
        is_true = is_true_in(x, r);
        run_result_free(r);
        scenario_free(s);
    }
    scenario_files_free(files);
    return is_true;
}

/* The draft `text` has failed in a run that a limit has cut. This counts unless a longer run shows
 * that the property becomes true, which sets the doubt, or that a function fails. */
static bool still_fails(exploration *x, trial *t, const char *text)
{
    scenario *s = trial_load(t, text, NULL);
    run_result *r = longer_run(x, s, t->seed);
    const finding *f = finding_in(x, r);
    const bool is_cut = r && r->status == RUN_LIMIT;
    bool is_true = is_true_in(x, r);
    if (f && f->verdict == VERDICT_VIOLATED) {
        g_free(t->reason);
        t->reason = g_strdup(f->reason);
    }
    t->error = r && r->status == RUN_CALLBACK ? g_strdup(r->explanation) : NULL;
    run_result_free(r);
    scenario_free(s);
    is_true = is_true || (is_cut && becomes_true_in_scenario(x, t->modules));
    if (is_true) {
        doubt(x, judge_true_again);
    }
    return !is_true && !t->error;
}

/* A step includes the messages of its node to itself, so a search can find the violation before it
 * has seen the states between them. */
static void keep_cases(exploration *x, const run_result *r, uint32_t attempt)
{
    uint32_t count = 0;
    const reached_case *cases = r && r->reach ? reach_cases(r->reach, &count) : NULL;
    bool has_own = false;
    for (guint i = 0; i < x->result.steps->len; i++) {
        has_own |= step_at(x, i)->sends_own || step_at(x, i)->own_until_failure > 0;
    }
    schedule t = {0};
    if (count > 0 && has_own && schedule_make(&t, x, attempt)) {
        x->case_in_run = g_new0(bool, x->scenario->cases->len);
        for (uint32_t i = 0; i < MIN(count, x->scenario->cases->len); i++) {
            x->case_in_run[i] = cases[i].record != 0 && cases[i].at < schedule_end(x, &t);
        }
    }
    g_free(t.at);
}

/* Has a rule of the scenario waited in vain for a message of the steps? */
static bool misses_message(const run_result *r)
{
    missed_fault missed;
    bool misses = false;
    for (uint32_t next = 0;
         !misses && faults_missed(r->session->faults, r->world, &next, &missed);) {
        misses = missed.rule != NULL;
    }
    return misses;
}

/* Keeps what a run shows, but the steps of a search do not: that a full mailbox discards a text,
 * and the cases within a step. */
static void keep_details(exploration *x, trial *t, const char *text, uint32_t attempt)
{
    const run_options options = {.events = REPEATED_EVENTS, .interrupted = x->options.interrupted};
    const bool can_have =
        x->scenario->process_count > 0 || x->scenario->cases->len > 0 || x->options.times.tick > 0;
    scenario *s = can_have ? trial_load(t, text, NULL) : NULL;
    run_result *r = s ? run_scenario(s, t->seed, &options, NULL) : NULL;
    const channel_warning *first =
        r && x->scenario->process_count > 0 ? notes_warning(r->notes, 0) : NULL;
    char *words = first ? warning_words(first) : g_strdup("");
    g_strlcpy(x->warning, words, sizeof x->warning);
    keep_cases(x, r, attempt);
    x->steps_differ = r && misses_message(r);
    g_free(words);
    run_result_free(r);
    scenario_free(s);
}

/* In what the scenario of this attempt differs from the steps at one instant. */
static void keep_differences(exploration *x, uint32_t attempt)
{
    schedule t = {0};
    const bool is_made = schedule_make(&t, x, attempt);
    const bool moves = is_made && x->options.times.tick > 0 && schedule_moves_request(x, &t);
    x->order_can_differ = !schedule_fixes_order(x, &t);
    x->moves_request = moves && explore_has_request_at_answer(x, false);
    x->moves_request_at_tie = moves && x->order_can_differ;
    g_free(t.at);
}

/* How many seeds this attempt tries. */
static uint64_t seeds_of(const exploration *x, uint32_t attempt)
{
    const bool draws_order = attempt == COUNTEREXAMPLE_EXACT && x->scenario->world.shuffle_ties;
    /* No seed draws the same numbers for ever. */
    const uint64_t all = repeats_draws(x) ? SEEDS_OF_CYCLE : SEEDS_MAX;
    const uint64_t most = attempt > COUNTEREXAMPLE_EXACT ? MAX(all / COUNTEREXAMPLES, 1) : all;
    return draws_order || has_random_steps(x) ? most : 1;
}

/* Has the run of `draft` failed at the same place as the search? The texts can differ, because they
 * can contain the clock. But their words distinguish two assertions in one line. */
static bool fails_at_same_place(const exploration *x, const trial *t, const char *draft)
{
    const module_failure *run = &t->found, *search = &t->module;
    if (run->component != search->component || !have_same_words(run->text, search->text, "")) {
        return false;
    }
    char *original = scenario_text(x->scenario);
    const bool same = run->line == search->line || /* for example in another file */
                      draft_original_line(draft, (int)run->line, original) == (int)search->line;
    g_free(original);
    return same;
}

/* When the step happens, in a search with times. */
static int64_t time_of(const exploration *x, guint step)
{
    return step_at(x, step)->at * x->options.times.tick;
}

/* Compares what the trial does not. If the clock can be the reason, the time matters, too:
 * some attempts make the steps late, and a run goes on after them. */
static bool has_same_failure(const exploration *x, const trial *t, const char *draft)
{
    const bool doubts = explore_doubts_failure(x);
    const guint steps = x->result.steps->len;
    if (doubts && x->options.times.tick > 0 && steps > 0 && t->found.at != time_of(x, steps - 1)) {
        return false;
    }
    const bool needs_place = x->result.end == SEARCH_FAILED && t->module.error == MODULE_CHECK &&
                             (doubts || !t->is_of_function);
    return !needs_place || g_str_equal(t->found.text, t->module.text) ||
           fails_at_same_place(x, t, draft);
}

/* The text of the search can contain its clock, which no run has. */
static void keep_failure(exploration *x, const trial *t, const char *draft)
{
    if (x->result.end == SEARCH_FAILED && fails_at_same_place(x, t, draft)) {
        x->result.reason = t->is_of_function ? with_original_line(x->scenario, t->found.text, draft)
                                             : g_strdup(t->found.text);
    }
}

static void set_end_of_answers(const exploration *x, uint32_t attempt)
{
    schedule t = {0};
    if (x->result.answers && schedule_make(&t, x, attempt)) {
        answers_set_end(x->result.answers, schedule_end(x, &t));
    }
    g_free(t.at);
}

/* Does the draft fail as the search says? `text` can be NULL. */
static bool fails_alike(const exploration *x, trial *t, const char *text)
{
    answers *a = x->result.answers;
    const run_observer compares = answers_observer(a);
    const run_options options = {.observers = &compares, .observer_count = a != NULL};
    return text && trial_fails(t, text, &options) && (!a || answers_are_repeated(a)) &&
           has_same_failure(x, t, text);
}

/* Returns the scenario with a seed with which it fails as the search says, or NULL. If a function
 * of the scenario fails and `*error` is NULL, sets it. Sets the doubt if only the beginning of the
 * run fails. `events` counts those of all attempts. If `error` is NULL, a function may fail. */
static char *that_fails(exploration *x, catalogue *modules, uint32_t attempt, uint64_t *events,
                        char **error)
{
    const bool ends = x->result.repeats == x->result.steps->len;
    if (!ends && has_random_steps(x) && *events >= 2 * EVENTS_OF_CYCLE) {
        return NULL;
    }
    const uint64_t seeds = seeds_of(x, attempt);
    trial t = {.file = x->scenario->file,
               .modules = modules,
               .interrupted = x->options.interrupted,
               .seed = 1,
               .runs_max = seeds,
               .all_events = *events,
               .events = REPEATED_EVENTS,
               .loss = LOSS_PERMANENT, /* any loss is allowed */
               .property = explore_violated(x),
               .any_text = true,
               .has_error = error == NULL,
               .is_of_function = x->result.end == SEARCH_RAISES || explore_mistake(x)};
    const module_failure *failure = world_failure(x->world);
    t.module = failure ? *failure : t.module;
    trial_begin(&t);
    set_end_of_answers(x, attempt);
    char *text = counterexample_text(x, x->scenario, attempt, t.seed);
    bool same = fails_alike(x, &t, text);
    while (text && !same && t.seed < seeds && (ends || t.all_events < EVENTS_OF_CYCLE) &&
           may_try_more(x)) {
        g_free(text);
        text = counterexample_text(x, x->scenario, attempt, ++t.seed);
        same = fails_alike(x, &t, text);
    }
    if (same && t.is_long && !t.is_final && can_become_true(x)) {
        same = still_fails(x, &t, text);
    } else if (same && t.is_cut && can_write_later(x)) {
        same = false;
    }
    if (same) {
        keep_reason(x, t.reason);
        keep_failure(x, &t, text);
        keep_details(x, &t, text, attempt);
        keep_differences(x, attempt);
    } else if (text && t.error && error && *error == NULL) {
        *error = with_original_line(x->scenario, t.error, text);
    }
    *events = t.all_events;
    trial_end(&t);
    if (!same) {
        g_clear_pointer(&text, g_free);
    }
    return text;
}

/* -------------------------------------------------------------------------------- random runs */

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

/* In place of a property: an assertion, a module or a function of the scenario fails. */
static const char a_failure[] = "a failure";

/* The property that the run violates; NULL: none. `wanted`: only this one counts. If it is NULL and
 * the run violates several, one that was searched. */
static const char *violated_in(const exploration *x, const run_result *r, const char *wanted)
{
    bool has_failed = r->status == RUN_CHECK || r->status == RUN_CRASH || r->status == RUN_CALLBACK;
    bool is_cut = r->status == RUN_LIMIT || r->status == RUN_INTERRUPTED;
    const char *name = has_failed && (!wanted || wanted == a_failure) ? a_failure : NULL;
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
    if (violated == a_failure) {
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

/* The search knows that a final read is missing only in runs that end by themselves. */
static void note_undecided(const exploration *x, const run_result *r)
{
    for (guint i = 0; r && x->tested && r->status == RUN_DONE && i < r->verdicts->len; i++) {
        const run_verdict *v = &g_array_index(r->verdicts, run_verdict, i);
        if (v->property->operations && v->finding.verdict == VERDICT_INCONCLUSIVE) {
            judge_note_run(x->options.judge, v->property, &v->finding);
        }
    }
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
 * example because a timer of 0 is armed again and again. Only liveness depends on it. */
static bool can_be_stuck(const exploration *x, const run_result *r)
{
    bool has_liveness = false;
    for (guint i = 0; i < x->expected->len; i++) {
        has_liveness |= ((const property *)x->expected->pdata[i])->liveness;
    }
    return has_liveness && r && r->status == RUN_LIMIT &&
           world_events_at_instant(r->world) > EVENTS_AT_INSTANT;
}

/* Sets the doubt if time does not advance in a longer run of `s` either. Frees `s`. */
static void doubt_if_stuck(exploration *x, scenario *s, uint64_t seed)
{
    run_result *r = longer_run(x, s, seed);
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

/* The first of the random runs that violates this property; `wanted` is NULL: any. Returns its
 * description, or NULL if there is none. `detail` can be NULL; it gets a copy of detail_of(). */
static char *violating_run(exploration *x, catalogue *modules, const char *wanted,
                           bool keeps_requests, char **detail)
{
    const uint64_t steps = x->result.steps ? x->result.steps->len : 0;
    const run_options options = {.events = MAX(RANDOM_EVENTS, EVENTS_PER_STEP * steps),
                                 .interrupted = x->options.interrupted};
    /* A run needs many events to recognise that it never ends. The first long run gets them. */
    run_options next = options;
    if ((x->result.end == SEARCH_ENDLESS || x->result.repeats < steps) && may_try_more(x)) {
        next.events = MAX(next.events, REPEATED_EVENTS);
    }
    scenario_files *files = scenario_files_new();
    scenario *s = load_again(x, files, 1, modules, keeps_requests);
    char *words = NULL;
    bool looks_for_standstill = !wanted && !x->doubt[0];
    for (uint64_t seed = 1, last = RANDOM_RUNS; s && seed <= last && words == NULL; seed++) {
        run_result *r = run_scenario(s, seed, &next, NULL);
        if (r && r->events > options.events) {
            next = options;
        }
        const char *violated = r ? violated_in(x, r, wanted) : NULL;
        if (violated && wanted && r->status == RUN_LIMIT && can_become_true(x) &&
            !finding_in(x, r)->is_final) {
            scenario *again = load_again(x, files, seed, modules, keeps_requests);
            run_result *longer = longer_run(x, again, seed);
            violated = is_true_in(x, longer) ? NULL : violated;
            last = seed; /* longer runs take time, so there is only one */
            run_result_free(longer);
            scenario_free(again);
        }
        if (looks_for_standstill && !violated && can_be_stuck(x, r)) {
            looks_for_standstill = false; /* longer runs take time */
            doubt_if_stuck(x, load_again(x, files, seed, modules, keeps_requests), seed);
        }
        if (options.events > RANDOM_EVENTS && !may_try_more(x)) {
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
        note_undecided(x, r);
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

/* A list of steps lets processes sleep one after the other, which can take longer than the
 * `duration`. Equal processes often make the same steps if they sleep together and none is
 * preempted. Returns the words for this run if it violates the property, otherwise NULL. */
static char *run_in_lockstep(exploration *x, catalogue *modules, const char *wanted)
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

/* ---------------------------------------------------------------------------------------- cases */

/* Does the scenario that repeats the steps of the result reach the case? */
static bool attempt_reaches(const exploration *x, catalogue *modules, guint index, uint32_t attempt,
                            uint64_t seed)
{
    const run_options options = {.events = REPEATED_EVENTS, .interrupted = x->options.interrupted};
    trial t = {.file = x->scenario->file, .modules = modules, .seed = seed};
    trial_begin(&t);
    char *text = counterexample_text(x, x->scenario, attempt, seed);
    scenario *s = text ? trial_load(&t, text, NULL) : NULL;
    run_result *r = s ? run_scenario(s, seed, &options, NULL) : NULL;
    uint32_t count = 0;
    const reached_case *cases = r && r->reach ? reach_cases(r->reach, &count) : NULL;
    const bool reaches = index < count && cases[index].record != 0;
    run_result_free(r);
    scenario_free(s);
    g_free(text);
    trial_end(&t);
    return reaches;
}

enum { SEEDS_OF_KNOWN_CASE = 8 };

static bool repeats_case(const exploration *x, catalogue *modules, guint index)
{
    exploration of_case = *x;
    of_case.result = x->result.case_runs[index];
    bool repeats = false, may_try = of_case.result.steps != NULL;
    /* If a random run has reached the case, only the number of its steps is at stake. */
    const uint64_t most =
        x->case_seeds && x->case_seeds[index] != 0 ? SEEDS_OF_KNOWN_CASE : SEEDS_MAX;
    for (uint32_t attempt = 0; may_try && attempt < COUNTEREXAMPLES; attempt++) {
        const uint64_t seeds = MIN(seeds_of(&of_case, attempt), most);
        for (uint64_t seed = 1; may_try && seed <= seeds; seed++) {
            repeats = attempt_reaches(&of_case, modules, index, attempt, seed);
            may_try = !repeats && may_try_more(x);
        }
    }
    return repeats;
}

/* Has the search seen the case, but no run has repeated its steps yet? */
static bool is_open(const exploration *x, guint index)
{
    const scenario_case *c = x->scenario->cases->pdata[index];
    return g_array_index(x->result.cases, uint32_t, index) > 0 && c->unsearchable == NULL &&
           x->case_steps[index] == 0;
}

static bool has_open_case(const exploration *x)
{
    bool has = false;
    for (guint i = 0; i < x->result.cases->len; i++) {
        has |= is_open(x, i);
    }
    return has;
}

/* `searched`: x, or a search of its scenario with fewer times. */
static void repeat_cases(exploration *x, const exploration *searched, catalogue *modules)
{
    for (guint i = 0; i < x->result.cases->len; i++) {
        if (is_open(x, i) && repeats_case(searched, modules, i)) {
            x->case_steps[i] = g_array_index(searched->result.cases, uint32_t, i);
        }
    }
}

/* As for a violation, only the steps of a search that allows a little less count. */
static void repeat_cases_with_less(exploration *x, catalogue *modules)
{
    const times_allowed last = times_have_base(&x->times) ? LONGEST_BASE : SHORTEST_BASE;
    for (times_allowed i = SHORTEST_BASE; i <= last && has_open_case(x) && may_try_more(x); i++) {
        exploration less;
        if (explore_less(x, i, &less)) {
            repeat_cases(x, &less, modules);
        }
        search_clear(&less.result);
        world_free(less.world);
    }
}

/* --------------------------------------------------------------------------------------- public */

void explore_confirm_cases(exploration *x, catalogue *modules)
{
    x->case_steps = g_new0(uint32_t, x->scenario->cases->len);
    if (!explore_allows_more(x)) {
        repeat_cases(x, x, modules);
    } else {
        repeat_cases_with_less(x, modules);
    }
    if (has_open_case(x) && x->case_seeds == NULL) {
        x->case_seeds = g_new0(uint64_t, x->scenario->cases->len);
        g_free(violating_run(x, modules, "", false, NULL)); /* no violation ends these runs */
    }
}

static const char requests_left_out[] = "some requests or functions in `faults` are left out";

static const char *words_of_large_draw(const large_draw *d, GString *text)
{
    g_string_assign(text, "not all random numbers were tried, but they matter");
    if (d->timer) {
        g_string_append_printf(text, ": the timer '%s' has a random duration", d->timer);
    }
    if (d->line > 0) {
        g_string_append_printf(text, " (line %d)", d->line);
    }
    g_string_append(text, !d->timer     ? "; draw fewer numbers, with at most 256 values each"
                          : d->line > 0 ? "; " EXPLORE_FEW_DURATIONS
                                        : "; draw one of a few durations, or try --untimed");
    return text->str;
}

/* Why a search that has seen all its states is no proof. The result can be in `text`. */
static const char *gap_of(const exploration *x, GString *text)
{
    const search_result *r = &x->result;
    return r->starts == 0 ? "the state in which the nodes start is beyond the bound"
           : r->is_idle   ? "nothing happens within the bound: each first step of a node exceeds it"
           : r->transitions == 0 && !x->leaves_out_requests
               ? "nothing happens after the start: no client requests anything, and no node acts"
           : x->leaves_out_requests ? requests_left_out
           : x->config.network.shape.kind == TOPOLOGY_RANDOM
               ? "each seed has another random_graph, and only one was searched; give its links "
                 "with edges { ... }"
           : x->scenario->has_drawn
               ? "the scenario itself draws random numbers, and only those of one "
                 "seed were tried"
           : r->omissions & OMITS_FURTHER_CLIENTS
               ? "servers can end up in a deadlock with a semaphore, a condition, a socket, a "
                 "named pipe, a pipe of their own, a polled word or the lock of an idle server, "
                 "which only a further client could end, in a loop that finds only the end of a "
                 "stream, an error or no room, or behind a process that goes on for ever; "
                 "without p:serve(), and with loops that end, the search shows such a run"
           : r->omissions & OMITS_HIGH_RESOURCE
               ? "the lock grants a resource above 31, which a search does not follow"
           : r->omissions & OMITS_BRIEF_RIGHT
               ? "a node holds a resource or leads for no time, and another node can take a step "
                 "at the same instant; the search does not compare these two steps"
           : (r->omissions & OMITS_OWN_MARKS) && !search_has_instants(&x->options)
               ? "a node has a token or a page only between its messages to itself; with "
                 "--own-first, or with processes that depend on answers, the search does not check "
                 "these moments"
           : r->omissions & OMITS_OWN_TOKEN
               ? "a node sends itself a token that can be a second one; the search does not count "
                 "the tokens in such messages"
           : r->omissions & OMITS_OWN_REQUEST
               ? "a request at time 0 overtakes a message of its node to itself, and this order "
                 "was not searched; delay the request, or use --own-first"
           : r->omissions & OMITS_OWN_BETWEEN
               ? "with `shuffle_ties`, `service_time`, `accepts`, or a timer or latency of 0, "
                 "events can overtake the messages of a node to itself, and not all these orders "
                 "were searched; --own-first leaves them out"
           : r->omissions & OMITS_OWN_DELAY
               ? "a pause or `service_time` can delay a message of a node to itself while other "
                 "nodes go on, and these runs were not searched; --own-first leaves them out"
           : r->omissions & OMITS_STEP_CRASH
               ? "a node sends so many messages in one step that not all crashes between them "
                 "were searched"
           : r->omissions & OMITS_AGES
               ? "a handler divides the age of a stored time, or compares stored times with each "
                 "other, and only some ages were tried; compare an age with a duration, as in "
                 "me:clock() - me.since > 5 * ms"
           : (r->omissions & OMITS_START) && (r->omissions & OMITS_BACKDATED)
               ? "a handler stores a time minus a duration, and a time is compared with 0, but the "
                 "search cannot tell whether the stored time is negative early in a run; "
                 "store the time itself, and subtract later"
           : r->omissions & OMITS_CONVERSION
               ? "a process waits in p:flock() to change the kind of its lock, and the runs in "
                 "which others overtake it then were not searched; unlock the file first"
           : r->is_partial ? words_of_large_draw(&r->large_draw, text)
           : x->rests_on_ties
               ? "a handler compares times that are equal in the search, but can differ a little "
                 "in a run, and the search cannot exclude a violation then; add a margin to the "
                 "comparison"
               : NULL;
}

/* Do the faults have an elect()? Clients of a lock or a memory can depend on it. */
static bool calls_election(const scenario *s)
{
    bool calls = false;
    for (guint i = 0; i < s->faults->len; i++) {
        const action *a = &g_array_index(s->faults, fault, i).action;
        calls |= a->kind == ACTION_REQUEST && a->request.op == DASIM_ELECT &&
                 algorithm_provides(s->world.stack[a->request.component].algorithm, DASIM_ELECTION);
    }
    return calls;
}

/* Without the request that starts it, even a right algorithm does not reach its goal. So such a
 * violation counts only if a run with all requests has it, too. */
static bool can_lack_requests(exploration *x, catalogue *modules)
{
    const char *violated = explore_violated(x);
    const property *known = violated ? property_find(violated) : NULL;
    const bool has_clients = x->scenario->workload.make || x->scenario->process_count > 0;
    if (!x->leaves_out_requests || !violated || (known && !known->liveness) ||
        (has_clients && !calls_election(x->scenario))) {
        return false;
    }
    char *words = violating_run(x, modules, violated, true, NULL);
    bool can = words == NULL;
    g_free(words);
    return can;
}

/* A run waits for a request that has no answer only because of a property. */
static bool can_prolong_run(const exploration *x, const action *a)
{
    const scenario *s = x->scenario;
    const property *const *own = (const property *const *)(void *)s->properties->pdata;
    const expectation *named = (const expectation *)(const void *)s->expectations->data;
    return verdicts_outlive_clients(x->world, own, named, s->expectations->len, false) ||
           a->kind != ACTION_REQUEST || a->request.op < DASIM_OWN ||
           operation_answers(s->world.stack[a->request.component].algorithm, a->request.op) > 0;
}

/* No run of the scenario goes on after this time. */
static int64_t end_of_runs(const exploration *x)
{
    const scenario *s = x->scenario;
    bool can_settle = s->workload.make || s->process_count > 0 || x->options.election < STACK_MAX;
    for (guint i = 0; i < s->faults->len; i++) {
        can_settle |= can_prolong_run(x, &g_array_index(s->faults, fault, i).action);
    }
    for (guint i = 0; i < x->expected->len; i++) {
        const property *p = x->expected->pdata[i];
        can_settle |= p->liveness || scenario_owns(p);
    }
    return can_settle ? duration_after(s->duration, settling_time_of_waits(s, x->world))
                      : s->duration;
}

/* Says why the run that was found is too long for the scenario; NULL: it is not. */
static char *words_if_late(const exploration *x)
{
    const int64_t duration = x->scenario->duration;
    for (guint i = 0; duration >= 0 && x->entries == 0 && i < x->result.repeats; i++) {
        const search_step *s = step_at(x, i);
        const uint32_t index = s->is_message ? UINT32_MAX : input_action(s->input);
        const bool requests = index != UINT32_MAX && x->scenario->workload.make &&
                              !x->clients[s->node].actions[index].releases;
        const int64_t end = requests ? duration : end_of_runs(x);
        if (time_of(x, i) > end) {
            return g_strdup_printf(
                "this run has a %s at %s, but %s at %s%s; try a longer `duration`",
                requests ? "request" : "step", duration_format_beside(time_of(x, i), end).text,
                requests ? "the clients stop" : "the runs of the scenario end",
                duration_format_beside(end, time_of(x, i)).text,
                end > duration ? " at the latest" : "");
        }
    }
    return NULL;
}

/* A search goes on after `duration`. A violation that needs this counts only if a run of the
 * scenario has it, too. Otherwise this sets the doubt. */
static bool is_too_late(exploration *x, catalogue *modules)
{
    const char *violated = explore_violated(x);
    char *late = words_if_late(x);
    char *words =
        late ? violating_run(x, modules, violated ? violated : a_failure, false, NULL) : NULL;
    const bool is = late && !words;
    if (is) {
        doubt(x, late);
    }
    g_free(words);
    g_free(late);
    return is;
}

/* Does the run have a step that a search with --own-first leaves out? */
static bool lets_own_messages_wait(const exploration *x)
{
    bool lets = false;
    for (guint i = 0; i < x->result.repeats; i++) {
        lets |= step_at(x, i)->is_first;
    }
    return lets && !x->options.own_first;
}

/* The scenario that repeats a run has a line for each step, and one for each message. */
static bool is_too_long_for_file(const exploration *x)
{
    char *text = counterexample_text(x, x->scenario, 0, 1);
    const bool is = text && strlen(text) > scenario_size_max();
    g_free(text);
    return is;
}

/* In the scenario that repeats a search without times, one process sleeps at a time. */
static bool sleeps_too_long(const exploration *x)
{
    int64_t sum = 0;
    for (guint i = 0; i < x->result.repeats; i++) {
        sum = duration_after(sum, step_at(x, i)->slept);
    }
    return x->options.times.tick == 0 && x->scenario->duration >= 0 && sum > x->scenario->duration;
}

/* Is a property of dasim violated that reads a time in an operation? */
static bool compares_times(const exploration *x)
{
    const char *name = explore_violated(x);
    const property *p = name ? property_find(name) : NULL;
    return p && operations_with_time(&x->config, p);
}

/* A past has no messages, so it does not show whether such a read was only too early. */
static bool violates_final_read(const exploration *x)
{
    const char *name = explore_violated(x);
    const property *p = name ? property_find(name) : NULL;
    return p && p->has_stragglers;
}

/* Does a node that has just resumed make a step before a timer that is due? */
static bool passes_timer_after_pause(const exploration *x)
{
    const search_step *steps = (const void *)x->result.steps->data;
    bool passes = false;
    for (guint i = 0; i < x->result.steps->len; i++) {
        for (guint k = i; steps[i].passes_timer && k-- > 0 && steps[k].at == steps[i].at;) {
            passes |= !steps[k].is_message && steps[k].input == INPUT_RESUME &&
                      steps[k].node == steps[i].node;
        }
    }
    return passes;
}

/* The draws come first: a timer that expires and arms itself also postpones its expiry with other
 * random numbers, and times do not change that. */
static const char *why_not_repeated(const exploration *x)
{
    return is_interrupted(x)         ? "dasim was interrupted while it tried to repeat this run"
           : is_too_long_for_file(x) ? "these steps are too many for a scenario file that also has "
                                       "the original text, so dasim could not repeat them, "
                                       "and no random run that was tried has the violation"
           : sleeps_too_long(x)
               ? "to repeat these steps, dasim lets the processes sleep one after the other, which "
                 "takes longer than the `duration`; remove it, or set a longer one"
           : x->options.is_anonymous && x->result.end == SEARCH_FAILED
               ? "in a run, messages have a sender, and no run that was tried fails in this way; "
                 "search without --anonymous"
           : x->result.needs_draws
               ? "these steps repeat only as long as the algorithm draws the same random numbers "
                 "again, and no run that was tried has the violation; the search does not decide "
                 "whether other numbers always end the waiting"
           : x->result.postpones_timer
               ? "these steps arm a timer anew before it expires, and no run that was tried "
                 "repeats the violation; --timed searches only what the times of the scenario allow"
           : repeats_draws(x)
               ? "the search does not know whether these steps also repeat with the random "
                 "numbers that it has left out, and no run that was tried has the violation; if "
                 "runs are inconclusive, set `settle` to the time that the nodes may take"
           : compares_times(x)
               ? "the property reads a time or a stamp, and all of them are equal in a search; no "
                 "run that was tried has the violation, so use an integer instead"
           : violates_final_read(x) && may_try_more(x)
               ? "no run that was tried repeats this violation; a read may miss a change whose "
                 "message is still in flight, but the search cannot tell these cases apart from "
                 "violations; `dasim sweep` can"
           : !may_try_more(x) ? "`--time` ended the attempts to repeat this run"
           : has_random_steps(x)
               ? "no seed that was tried repeats this violation; it may need other random numbers, "
                 "or an order of steps that these runs do not have"
           : schedule_can_pass_message(x)
               ? "a message waits for `accepts` in these steps, and no run that was tried repeats "
                 "the violation; a run handles such a message as soon as its node accepts it, but "
                 "the search lets other steps pass it"
           : passes_timer_after_pause(x)
               ? "after the pause, a step comes before a timer of its node that is due. A real "
                 "process can do that, but a run keeps the order of arrival, and no run that was "
                 "tried repeats this violation"
           : explore_orders_instant(x)
               ? "in a run, operations of different nodes at the same instant overlap, but the "
                 "search gives them an order; no run that was tried with the times of the scenario "
                 "repeats this violation"
           : explore_lacks_ages(x)
               ? "the search does not know the age of all stored times in this run, and no run "
                 "that was tried with the latencies of the scenario repeats this violation"
           : x->options.times.tick == 0 && x->result.timers->len > 0
               ? "in a run, timers keep their durations, and no run that was tried has this order "
                 "then; --timed searches only the orders that these durations allow"
           : lets_own_messages_wait(x)
               ? "it needs a certain order of steps at the same instant, and no run that was tried "
                 "has this order; with --own-first, no node lets its messages to itself wait, and "
                 "the search can find another run"
           : schedule_has_ties(x) && !x->scenario->world.shuffle_ties
               ? "it needs a certain order of steps at the same instant, and no run that "
                 "was tried has this order; `shuffle_ties = true` allows more orders"
               : "none of the runs that were tried repeats this violation";
}

/* The first attempt that succeeds; see that_fails(). */
static char *first_that_fails(exploration *x, catalogue *modules, char **error)
{
    char *text = NULL;
    uint64_t events = 0;
    for (uint32_t i = 0; !text && !x->doubt[0] && i < COUNTEREXAMPLES; i++) {
        text = i == 0 || may_try_more(x) ? that_fails(x, modules, i, &events, error) : NULL;
    }
    return text;
}

/* If the order of the steps cannot be repeated, another run may violate the same. */
static char *repeat_violation(exploration *x, catalogue *modules)
{
    const char *violated = explore_violated(x);
    char *error = NULL, *reason = NULL, *text = first_that_fails(x, modules, &error);
    /* A function can miss requests that the steps do not need. That changes no verdict of dasim. */
    if (text == NULL && error && violated && !can_become_true(x)) {
        text = first_that_fails(x, modules, NULL);
        if (text) {
            g_snprintf(x->warning, sizeof x->warning,
                       "which has only the requests that the violation needs, a function of the "
                       "scenario fails: %s",
                       error);
        }
    }
    if (text == NULL) {
        x->lacks_time = !may_try_more(x);
        /* A run that never ends counts without a repetition, unless it depends on durations, on
         * random numbers or on a message that waits. */
        const bool ends = x->result.repeats == x->result.steps->len;
        const bool needs_run =
            ends || x->result.postpones_timer || repeats_draws(x) || schedule_can_pass_message(x);
        /* Another run does not show that these steps also fail with the clock of a run. */
        char *words =
            explore_doubts_failure(x)
                ? NULL
                : violating_run(x, modules, violated ? violated : a_failure, false, &reason);
        if (words == NULL && !explore_doubts_failure(x) && sleeps_too_long(x)) {
            words = run_in_lockstep(x, modules, violated ? violated : a_failure);
        }
        if (ends) {
            keep_reason(x, reason);
        }
        g_strlcpy(x->witness, words ? words : "", sizeof x->witness);
        if (words || (needs_run && !x->doubt[0])) {
            const bool passes = !words && can_become_true(x) && may_try_more(x) &&
                                becomes_true_in_scenario(x, modules);
            doubt(x, words ? "" : passes ? judge_true_again : why_not_repeated(x));
        }
        if (error && !words && needs_run) {
            g_snprintf(x->doubt, sizeof x->doubt,
                       "a function of the scenario fails in this run: %s", error);
        }
        g_free(words);
    }
    g_free(error);
    g_free(reason);
    return text;
}

static void look_for_gaps(exploration *x, catalogue *modules)
{
    x->tested = g_ptr_array_new();
    x->case_seeds = g_new0(uint64_t, x->scenario->cases->len);
    char *detail = NULL, *words = violating_run(x, modules, NULL, false, &detail);
    char *earlier = g_strdup(x->doubt); /* the search itself can have left something open */
    GString *text = g_string_new(NULL);
    const char *gap = earlier[0] ? earlier : gap_of(x, text);
    if (words && !gap && x->result.may_repeat) {
        gap = "the search has not looked at the runs that never end, so allow more --memory or "
              "--time";
    }
    if (words && gap) { /* the search can contain this run, and be unable to judge it */
        g_snprintf(x->doubt, sizeof x->doubt, "%s%s%s; %s", words, detail ? ": " : "",
                   detail ? detail : "", gap);
    } else if (words) {
        g_snprintf(x->doubt, sizeof x->doubt, "%s, which this search does not contain%s%s", words,
                   detail ? ": " : "", detail ? detail : "");
    } else if (gap) {
        doubt(x, gap);
    }
    g_string_free(text, TRUE);
    g_free(earlier);
    g_free(detail);
    g_free(words);
}

static char *confirm_violation(exploration *x, catalogue *modules)
{
    if (can_lack_requests(x, modules)) {
        doubt(x, requests_left_out);
        return NULL;
    }
    return is_too_late(x, modules) ? NULL : repeat_violation(x, modules);
}

/* No run has confirmed a final read that misses a change. A limited search that excuses such reads
 * looks for another violation. Unless a run confirms one, the result stays as it is. */
static char *confirm_other_violation(exploration *x, catalogue *modules)
{
    enum { STATES_MAX = 1000000 };
    exploration before = *x;
    const uint64_t states = x->options.states;
    x->result = (search_result){0};
    x->doubt[0] = x->warning[0] = '\0';
    x->options.states = states > 0 ? MIN(states, STATES_MAX) : STATES_MAX;
    x->options.on_progress = NULL;
    judge_excuse_lag(x->options.judge, true);
    const bool finds = explore_first(x, NULL) && x->result.steps && !x->doubt[0];
    judge_excuse_lag(x->options.judge, false);
    char *text = finds ? confirm_violation(x, modules) : NULL;
    if (finds && explore_verdict_of(x) == EXPLORE_VIOLATED) {
        search_clear(&before.result);
        return text;
    }
    search_clear(&x->result);
    before.world = x->world;
    *x = before;
    return NULL;
}

/* After each handler, a search checks only the bytes that are near a state. */
static void look_for_far_writes(exploration *x)
{
    const bool has_failed = world_failure(x->world) != NULL;
    world_check_gaps(x->world);
    if (!has_failed && world_failure(x->world)) {
        doubt(x, "in some run, a module writes far before the start of its state or stable "
                 "storage; check its indices, or let dasim sweep find such a run");
    }
}

char *explore_confirm(exploration *x, catalogue *modules)
{
    if (x->result.steps) {
        char *text = confirm_violation(x, modules);
        const bool is_open = explore_verdict_of(x) == EXPLORE_UNKNOWN && violates_final_read(x);
        return !text && is_open && may_try_more(x) ? confirm_other_violation(x, modules) : text;
    }
    if (x->result.end == SEARCH_COMPLETE) {
        look_for_far_writes(x);
        look_for_gaps(x, modules);
    }
    return NULL;
}

const char *explore_mistake(const exploration *x)
{
    if (x->result.end == SEARCH_FAILED) {
        /* Only errors of handlers in Lua, and assertions of foreign modules, have no line. */
        const module_failure *f = world_failure(x->world);
        bool is_foreign = x->config.stack[f->component].algorithm->foreign;
        return f->error == MODULE_CHECK && f->line == 0 && !is_foreign ? explore_failure_text(x)
                                                                       : NULL;
    }
    const process_steps *p = x->options.processes;
    return x->result.end == SEARCH_RAISES && process_steps_view(p, x->result.raised)->is_mistake
               ? process_steps_failure(p, x->result.raised)
               : NULL;
}
