#include "explore/confirm_internal.h"

#include "base/duration.h"
#include "explore/judge.h"
#include "explore/process_steps.h"
#include "explore/schedule.h"
#include "run/blocked.h"
#include "run/verdicts.h"

#include <string.h>

void confirm_set_doubt(exploration *x, const char *words)
{
    g_strlcpy(x->doubt, words, sizeof x->doubt);
}

void confirm_keep_reason(exploration *x, const char *reason)
{
    if (x->result.end == SEARCH_JUDGED && scenario_owns(x->result.property)) {
        g_free(x->result.reason);
        x->result.reason = g_strdup(reason);
    }
}

bool confirm_may_try_more(const exploration *x)
{
    return search_outside_end(&x->options) == SEARCH_COMPLETE;
}

bool confirm_can_become_true(const exploration *x)
{
    return x->result.end == SEARCH_JUDGED && scenario_owns(x->result.property);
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
    char *words = confirm_violating_run(x, modules, violated, true, NULL);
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
        if (confirm_time_of_step(x, i) > end) {
            return g_strdup_printf(
                "this run has a %s at %s, but %s at %s%s; try a longer `duration`",
                requests ? "request" : "step",
                duration_format_beside(confirm_time_of_step(x, i), end).text,
                requests ? "the clients stop" : "the runs of the scenario end",
                duration_format_beside(end, confirm_time_of_step(x, i)).text,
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
    char *words = late ? confirm_violating_run(x, modules, violated ? violated : confirm_a_failure,
                                               false, NULL)
                       : NULL;
    const bool is = late && !words;
    if (is) {
        confirm_set_doubt(x, late);
    }
    g_free(words);
    g_free(late);
    return is;
}

/* Without times, a scenario that repeats the steps has latencies of its own. If the clock can be
 * the reason of a failure, these can be, too. So the scenario itself must fail. */
static bool needs_other_times(exploration *x, catalogue *modules)
{
    if (!explore_doubts_failure(x) || x->options.times.tick > 0) {
        return false;
    }
    char *words = confirm_violating_run(x, modules, confirm_a_failure, false, NULL);
    const bool needs = words == NULL;
    if (needs) {
        confirm_set_doubt(x, confirm_why_not_repeated(x));
    }
    g_free(words);
    return needs;
}

/* If the order of the steps cannot be repeated, another run may violate the same. */
static char *repeat_violation(exploration *x, catalogue *modules)
{
    const char *violated = explore_violated(x);
    char *error = NULL, *reason = NULL, *text = confirm_repeat_steps(x, modules, &error);
    /* A function can miss requests that the steps do not need. That changes no verdict of dasim. */
    if (text == NULL && error && violated && !confirm_can_become_true(x)) {
        text = confirm_repeat_steps(x, modules, NULL);
        if (text) {
            g_snprintf(x->warning, sizeof x->warning,
                       "which has only the requests that the violation needs, a function of the "
                       "scenario fails: %s",
                       error);
        }
    }
    if (text == NULL) {
        x->lacks_time = !confirm_may_try_more(x);
        /* A run that never ends counts without a repetition, unless it depends on durations, on
         * ages, on random numbers or on a message that waits. */
        const bool ends = x->result.repeats == x->result.steps->len;
        const bool needs_run = ends || x->result.postpones_timer || confirm_repeats_draws(x) ||
                               schedule_can_pass_message(x) || explore_lacks_ages(x);
        /* Another run does not show that these steps also fail with the clock of a run. */
        char *words =
            explore_doubts_failure(x)
                ? NULL
                : confirm_violating_run(x, modules, violated ? violated : confirm_a_failure, false,
                                        &reason);
        if (words == NULL && !explore_doubts_failure(x) && confirm_sleeps_too_long(x)) {
            words = confirm_run_in_lockstep(x, modules, violated ? violated : confirm_a_failure);
        }
        if (ends) {
            char *of_other = reason ? g_strconcat("In another run, ", reason, NULL) : NULL;
            confirm_keep_reason(x, of_other);
            g_free(of_other);
        }
        g_strlcpy(x->witness, words ? words : "", sizeof x->witness);
        if (words || (needs_run && !x->doubt[0])) {
            const bool passes = !words && confirm_can_become_true(x) && confirm_may_try_more(x) &&
                                confirm_becomes_true(x, modules);
            confirm_set_doubt(x, words    ? ""
                                 : passes ? judge_true_again(x->result.property)
                                          : confirm_why_not_repeated(x));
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
    char *detail = NULL, *words = confirm_violating_run(x, modules, NULL, false, &detail);
    x->lacks_runs = x->options.interrupted && *x->options.interrupted;
    char *earlier = g_strdup(x->doubt); /* the search itself can have left something open */
    GString *text = g_string_new(NULL);
    const char *gap = earlier[0] ? earlier : confirm_why_no_proof(x, text);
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
        confirm_set_doubt(x, gap);
    }
    g_string_free(text, TRUE);
    g_free(earlier);
    g_free(detail);
    g_free(words);
}

static char *confirm_violation(exploration *x, catalogue *modules)
{
    if (can_lack_requests(x, modules)) {
        confirm_set_doubt(x, REQUESTS_LEFT_OUT);
        return NULL;
    }
    return is_too_late(x, modules) || needs_other_times(x, modules) ? NULL
                                                                    : repeat_violation(x, modules);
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
        confirm_set_doubt(
            x, "in some run, a module writes far before the start of its state or stable "
               "storage; check its indices, or let dasim sweep find such a run");
    }
}

char *explore_confirm(exploration *x, catalogue *modules)
{
    if (x->result.steps) {
        char *text = confirm_violation(x, modules);
        const bool is_open =
            explore_verdict_of(x) == EXPLORE_UNKNOWN && confirm_violates_final_read(x);
        return !text && is_open && confirm_may_try_more(x) ? confirm_other_violation(x, modules)
                                                           : text;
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
