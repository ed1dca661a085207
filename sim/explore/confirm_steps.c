/* Repeats the steps that a search has found as a run of a scenario. */
#include "explore/confirm_internal.h"

#include "explore/answers.h"
#include "explore/counterexample.h"
#include "explore/judge.h"
#include "explore/schedule.h"
#include "run/run.h"
#include "run/session.h"
#include "shrink/draft.h"
#include "shrink/trial.h"
#include "text/digits.h"

#include <string.h>

enum { SEEDS_MAX = 512, SEEDS_OF_CYCLE = 32 };
/* Runs that repeat a cycle with random numbers can be long. After so many events in all of them,
 * each attempt has only one seed; after twice as many, there is no further attempt. */
enum { EVENTS_OF_CYCLE = 500000 };

/* The few values that were tried say nothing about the others. */
static bool repeats_samples(const exploration *x)
{
    bool has = false;
    for (guint i = x->result.repeats; i < x->result.steps->len; i++) {
        has |= g_array_index(x->result.steps, search_step, i).is_sampled;
    }
    return has;
}

bool confirm_has_random_steps(const exploration *x)
{
    return x->result.is_partial || repeats_samples(x) || counterexample_draws(x);
}

bool confirm_repeats_draws(const exploration *x)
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

/* The clients of a counterexample make no request after its steps, but others can. */
static bool can_write_later(const exploration *x)
{
    const property *p = x->result.property;
    return x->result.end == SEARCH_JUDGED && p->allows_later_writes &&
           (x->options.processes || !judge_only_clients_write(x->options.judge, p));
}

/* The draft `text` has failed in a run that a limit has cut. This counts unless a longer run shows
 * that the property becomes true, which sets the doubt, or that a function fails. */
static bool still_fails(exploration *x, trial *t, const char *text)
{
    scenario *s = trial_load(t, text, NULL);
    run_result *r = confirm_longer_run(x, s, t->seed);
    const finding *f = confirm_finding_in(x, r);
    const bool is_cut = r && r->status == RUN_LIMIT;
    bool is_true = confirm_is_true_in(x, r);
    if (f && f->verdict == VERDICT_VIOLATED) {
        g_free(t->reason);
        t->reason = g_strdup(f->reason);
    }
    t->error = r && r->status == RUN_CALLBACK ? g_strdup(r->explanation) : NULL;
    run_result_free(r);
    scenario_free(s);
    is_true = is_true || (is_cut && confirm_becomes_true(x, t->modules));
    if (is_true) {
        confirm_set_doubt(x, judge_true_again(x->result.property));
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
    const uint64_t all = confirm_repeats_draws(x) ? SEEDS_OF_CYCLE : SEEDS_MAX;
    const uint64_t most = attempt > COUNTEREXAMPLE_EXACT ? MAX(all / COUNTEREXAMPLES, 1) : all;
    return draws_order || confirm_has_random_steps(x) ? most : 1;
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

int64_t confirm_time_of_step(const exploration *x, guint step)
{
    return step_at(x, step)->at * x->options.times.tick;
}

/* Compares what the trial does not. If the clock can be the reason, the time matters, too:
 * some attempts make the steps late, and a run goes on after them. */
static bool has_same_failure(const exploration *x, const trial *t, const char *draft)
{
    const bool doubts = explore_doubts_failure(x);
    const guint steps = x->result.steps->len;
    if (doubts && x->options.times.tick > 0 && steps > 0 &&
        t->found.at != confirm_time_of_step(x, steps - 1)) {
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

/* The steps do not show the values of answers and states, so the result needs the reason of a
 * property that is about them. */
static void keep_reason(exploration *x, const char *reason)
{
    const property *p = x->result.end == SEARCH_JUDGED ? x->result.property : NULL;
    if (p && reason && !scenario_owns(p) &&
        (p->operations || p == &nodes_agree || g_strcmp0(p->service, DASIM_MEMORY) == 0)) {
        g_free(x->result.reason);
        x->result.reason =
            g_strconcat("The scenario that repeats these steps says: ", reason, NULL);
    } else {
        confirm_keep_reason(x, reason);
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
    if (!ends && confirm_has_random_steps(x) && *events >= 2 * EVENTS_OF_CYCLE) {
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
           confirm_may_try_more(x)) {
        g_free(text);
        text = counterexample_text(x, x->scenario, attempt, ++t.seed);
        same = fails_alike(x, &t, text);
    }
    if (same && t.is_long && !t.is_final && confirm_can_become_true(x)) {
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
            may_try = !repeats && confirm_may_try_more(x);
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
    for (times_allowed i = SHORTEST_BASE; i <= last && has_open_case(x) && confirm_may_try_more(x);
         i++) {
        exploration less;
        if (explore_less(x, i, &less)) {
            repeat_cases(x, &less, modules);
        }
        search_clear(&less.result);
        world_free(less.world);
    }
}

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
        g_free(
            confirm_violating_run(x, modules, "", false, NULL)); /* no violation ends these runs */
    }
}

char *confirm_repeat_steps(exploration *x, catalogue *modules, char **error)
{
    char *text = NULL;
    uint64_t events = 0;
    for (uint32_t i = 0; !text && !x->doubt[0] && i < COUNTEREXAMPLES; i++) {
        text = i == 0 || confirm_may_try_more(x) ? that_fails(x, modules, i, &events, error) : NULL;
    }
    return text;
}
