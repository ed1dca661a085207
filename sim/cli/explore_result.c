/* What dasim explore prints: the verdicts, what was not checked, and how far the search came. */
#include "cli/explore.h"

#include "base/plural.h"
#include "base/duration.h"
#include "explore/hidden_races.h"
#include "explore/judge.h"
#include "explore/process_steps.h"
#include "explore/properties.h"
#include "observe/names.h"
#include "observe/stack_name.h"
#include "plugin/plugin.h"
#include "run/summary.h"
#include "run/verdicts.h"
#include "script/objects.h"
#include "text/escape.h"

#include <inttypes.h>

/* A line with `words`, which can contain text of the scenario. */
static void append_line(const char *before, const char *words, const char *after, GString *text)
{
    g_string_append(text, before);
    gsize from = text->len;
    append_visible(text, words);
    mark_false_verdicts(text, from);
    g_string_append_printf(text, "%s\n", after);
}

static void append_failure(const exploration *x, GString *text)
{
    const module_failure *f = world_failure(x->world);
    if (f->error == MODULE_NO_LINK) {
        char *words = run_missing_link_words(&x->config, f);
        append_line("  ", words, ".", text);
        g_free(words);
        return;
    }
    gsize from = text->len;
    g_string_append_printf(text, "  %s %s %s of node %" PRIu32 ": ",
                           x->config.stack[f->component].algorithm->name,
                           module_error_words(f->error), module_function_name(f->function),
                           f->node);
    append_visible(text, explore_failure_text(x));
    mark_false_verdicts(text, from);
    if (f->error == MODULE_CHECK && f->line > 0) {
        g_string_append_printf(text, " (line %d)", (int)f->line);
    }
    g_string_append_c(text, '\n');
    if (x->options.is_anonymous) {
        g_string_append(
            text, "  With --anonymous, no message has a sender. Does the algorithm need it?\n");
    }
}

static void append_inconclusive(const exploration *x, const search_extent *e, GString *text)
{
    g_string_append(text, "inconclusive");
    if (search_limit(e->end)) {
        g_string_append_printf(text, ": %" PRIu64 " state%s", e->states, plural_s(e->states));
    }
    if (search_limit(e->end) && e->seen > 0) {
        g_string_append_printf(text, ", every run of at most %" PRIu64 " step%s was seen%s",
                               e->seen, plural_s(e->seen),
                               x->options.processes ? " (each call counts, also one that opens)"
                                                    : "");
    }
}

static GPtrArray *without_expectation(const exploration *x)
{
    const scenario *s = x->scenario;
    return verdicts_without_expectation(x->world,
                                        (const property *const *)(void *)s->properties->pdata,
                                        (const expectation *)(const void *)s->expectations->data,
                                        s->expectations->len);
}

/* A search checks some properties of its clients even if a run has no expectation for them. Their
 * violation leaves all others inconclusive. */
static void append_remedy(const exploration *x, const char *name, GString *text)
{
    GPtrArray *others = without_expectation(x);
    for (guint i = 0; i < others->len; i++) {
        if (g_str_equal(((const property *)others->pdata[i])->name, name)) {
            g_string_append_printf(
                text,
                "      no algorithm promises it; to check the others: expect = { %s = \"any\" }\n",
                name);
        }
    }
    g_ptr_array_free(others, TRUE);
}

/* `is_final`: the property says what must happen in the end. `e`: of the search for it. */
static void append_verdict(const exploration *x, const char *name, bool is_final,
                           const search_extent *e, GString *text)
{
    char *hidden = g_str_equal(name, "race_free") ? hidden_race(x) : NULL;
    g_string_append_printf(text, "  %-23s ", name);
    if (x->doubt[0]) {
        g_string_append(text, "inconclusive, see below");
    } else if (g_strcmp0(name, explore_violated(x)) == 0) {
        g_string_append(text, "violated");
    } else if (!e->has_run || e->end != SEARCH_COMPLETE) {
        append_inconclusive(x, e, text);
    } else if (hidden) {
        g_string_append(text, "inconclusive: ");
        gsize from = text->len;
        g_string_append(text, hidden);
        mark_false_verdicts(text, from);
    } else if (is_final && x->result.has_no_end && !e->may_repeat) {
        g_string_append(text, "not violated within the bound\n"
                              "      but no run ends within it, so it can stay false in all runs");
    } else if (is_final && x->options.keeps && !e->may_repeat && x->config.nodes > 1) {
        g_string_append(text, "holds if each message arrives again and again\n"
                              "      it can be false if a message arrives only once: also search "
                              "without --keep");
    } else {
        g_string_append(
            text, e->may_repeat && is_final
                      ? "inconclusive: holds in all runs that end, the others were not checked"
                  : x->result.is_sampled ? "holds with the random numbers that were tried"
                                         : "holds in all runs");
        const bool is_plain = !(e->may_repeat && is_final) && !x->result.is_sampled;
        g_string_append(text, is_plain && x->result.is_bounded ? " within the bound" : "");
        if (is_final && x->result.is_bounded) {
            g_string_append(text, "\n      it can stay false in runs that exceed the bound");
        }
    }
    g_string_append_c(text, '\n');
    g_free(hidden);
    if (g_strcmp0(name, explore_violated(x)) == 0) {
        append_remedy(x, name, text);
    }
}

static bool violates_assertion(const exploration *x)
{
    return (x->result.end == SEARCH_FAILED || x->result.end == SEARCH_RAISES) &&
           !explore_mistake(x);
}

/* A module reports only an assertion that fails. So there may be none that holds. */
static void append_assertions(const exploration *x, GString *text)
{
    g_string_append_printf(text, "  %-23s ", "assertions");
    if (x->doubt[0]) {
        g_string_append(text, "inconclusive, see below");
    } else if (x->result.end == SEARCH_COMPLETE) {
        g_string_append(text, x->result.is_sampled
                                  ? "none fails with the random numbers that were tried"
                              : x->result.is_bounded ? "none fails in any run within the bound"
                                                     : "none fails in any run");
    } else if (violates_assertion(x)) {
        g_string_append(text, "violated");
    } else {
        append_inconclusive(x, &x->first, text);
    }
    g_string_append_c(text, '\n');
}

/* For a property that the search decides by itself. It does not look for the subject. */
static void append_untested(const exploration *x, const property *p, GString *text)
{
    if (x->tested && !x->lacks_runs && p->subject && !x->doubt[0] &&
        !g_ptr_array_find(x->tested, p, NULL)) {
        g_string_append_printf(
            text, "      perhaps never tested: random runs without faults have no %s\n",
            p->subject);
    }
}

/* Without this line, the verdict of the assertions would seem to be about the algorithm's task. */
static void append_no_property(const exploration *x, GString *text)
{
    const scenario *s = x->scenario;
    char *offer = verdicts_offer(x->world, (const property *const *)(void *)s->properties->pdata,
                                 (const expectation *)(const void *)s->expectations->data,
                                 s->expectations->len);
    if (offer) {
        append_line("  no property checked     ", offer, "", text);
        g_free(offer);
    }
}

static void append_verdicts(const exploration *x, GString *text)
{
    const char *const *checked = checked_properties(x->client_kind, &x->options);
    const expectation *named = (const expectation *)(const void *)x->scenario->expectations->data;
    gsize before = text->len;
    for (const char *const *name = checked; *name; name++) {
        if (explore_extent(x, property_find(*name))) {
            append_verdict(x, *name, property_is_final(*name), &x->first, text);
            append_untested(x, property_find(*name), text);
        }
    }
    for (uint32_t i = 0; i < judge_count(x->options.judge); i++) {
        const char *reason;
        const property *p = judge_property(x->options.judge, i, &reason);
        bool is_tested = judge_is_tested(x->options.judge, i);
        if (!is_tested &&
            verdicts_is_optional(x->world, p, named, x->scenario->expectations->len)) {
            continue;
        }
        if (reason && g_strcmp0(p->name, explore_violated(x)) != 0) {
            g_string_append_printf(text, "  %-23s not checked: %s\n", p->name, reason);
        } else {
            append_verdict(x, p->name, judge_is_final(x->options.judge, i), &x->first, text);
        }
        const char *remark = judge_remark(x->options.judge, i);
        if (remark && g_strcmp0(p->name, explore_violated(x)) != 0) {
            g_string_append_printf(text, "      %s\n", remark);
        }
        if (property_replaces(p)) {
            g_string_append_printf(text, "      (%s is defined by the scenario, not by dasim)\n",
                                   p->name);
        }
        if (!is_tested && x->first.end == SEARCH_COMPLETE) {
            char *untested = property_never_tested(p, &x->config);
            g_string_append_printf(text, "      %s\n", untested);
            g_free(untested);
        }
    }
    for (guint i = 0; i < x->expected->len; i++) {
        const property *p = x->expected->pdata[i];
        if (!g_strv_contains(checked, p->name) && !judge_contains(x->options.judge, p) &&
            explore_extent(x, p)) {
            append_verdict(x, p->name, p->liveness, explore_extent(x, p), text);
            append_untested(x, p, text);
        } else if (!explore_extent(x, p) && explore_decides(x, p) && !explore_violated(x)) {
            append_verdict(x, p->name, p->liveness, &x->first, text); /* it follows from another */
        }
    }
    const bool has_verdict = text->len > before;
    if (!has_verdict || violates_assertion(x)) {
        append_assertions(x, text);
    }
    if (!has_verdict) {
        append_no_property(x, text);
    }
}

/* Lists properties that have no verdict, and then each reason once. `usual`: the reason for those
 * without a known obstacle. Frees `all`. */
static void append_undecided(const exploration *x, const char *label, GPtrArray *all,
                             const char *usual, GString *text)
{
    GPtrArray *reasons = g_ptr_array_new();
    for (guint i = 0; i < all->len; i++) {
        const property *p = all->pdata[i];
        const char *obstacle = properties_obstacle(x, p), *reason = obstacle ? obstacle : usual;
        g_string_append_printf(text, "%s%s%s", i == 0 ? label : ", ", p->name,
                               i + 1 == all->len ? "\n" : "");
        if (!g_ptr_array_find(reasons, reason, NULL)) {
            g_ptr_array_add(reasons, (gpointer)(uintptr_t)reason);
        }
    }
    for (guint i = 0; i < reasons->len; i++) {
        g_string_append_printf(text, "      %s\n", (const char *)reasons->pdata[i]);
    }
    g_ptr_array_free(reasons, TRUE);
    g_ptr_array_free(all, TRUE);
}

/* Names the properties that should hold, but have no verdict: all that the scenario expects, and
 * those that an algorithm promises. */
static void append_unchecked(const exploration *x, GString *text)
{
    GPtrArray *undecided = g_ptr_array_new();
    for (guint i = 0; i < x->expected->len; i++) {
        if (!explore_decides(x, x->expected->pdata[i])) {
            g_ptr_array_add(undecided, x->expected->pdata[i]);
        }
    }
    append_undecided(x, "  not checked             ", undecided,
                     "a search of this scenario cannot decide this; `dasim sweep` checks many runs",
                     text);
    for (guint i = 0; i < x->inapplicable->len; i++) {
        const property *p = x->inapplicable->pdata[i];
        char *reason = verdicts_missing_part(x->world, p);
        g_string_append_printf(text, "  %-23s not checked: %s\n", p->name, reason);
        g_free(reason);
    }
}

/* Has the search a line about this property of the component? */
static bool is_reported(const exploration *x, const property *p, uint32_t component)
{
    return (explore_decides(x, p) || g_ptr_array_find(x->expected, p, NULL)) &&
           (p == &nodes_agree || property_component(&x->config, p) == component);
}

/* Only promises to clients are expected to hold. Without these lines, the search would seem to
 * cover every component of a stack. */
static void append_lower_promises(const exploration *x, GString *text)
{
    for (uint32_t i = 0; i < x->config.stack_size; i++) {
        const dasim_algorithm *a = x->config.stack[i].algorithm;
        GString *words = g_string_new(NULL);
        for (const char *const *name = a->promises; name && *name; name++) {
            const property *p = property_find(*name);
            if (p && !world_is_heard(x->world, i) && !is_reported(x, p, i)) {
                g_string_append_printf(words, "%s%s", words->len > 0 ? ", " : "", *name);
            }
        }
        if (words->len > 0) {
            g_string_append_printf(words, " of %s", stack_component_name(&x->config, i).text);
            append_line("  not checked             ", words->str,
                        ", which is below another component", text);
        }
        g_string_free(words, TRUE);
    }
}

/* A run also has verdicts for properties that nothing promises or expects. Without these lines, the
 * search would seem to have found no violation of them. */
static void append_without_expectation(const exploration *x, GString *text)
{
    GPtrArray *others = without_expectation(x);
    GPtrArray *undecided = g_ptr_array_new();
    for (guint i = 0; i < others->len; i++) {
        const property *p = others->pdata[i];
        const uint32_t judged = property_component(&x->config, p);
        const bool is_below = judged < STACK_MAX && !world_is_heard(x->world, judged);
        if (properties_concern_clients(x, p) && !is_below && !explore_decides(x, p)) {
            g_ptr_array_add(undecided, others->pdata[i]);
        }
    }
    append_undecided(x, "  no expectation          ", undecided,
                     "not checked, because no algorithm promises them; to check one: expect = { "
                     "NAME = \"holds\" }",
                     text);
    g_ptr_array_free(others, TRUE);
}

/* Such an answer completes a request, so the verdicts do not show it. */
static void append_given_up(const exploration *x, GString *text)
{
    if (x->result.uncertain_answer) {
        append_line("  given up                in some runs, the answer to a request is ",
                    x->result.uncertain_answer, "", text);
    }
}

/* The steps do not show these messages and indications, and their handlers are not tested. */
static void append_undelivered(const exploration *x, GString *text)
{
    const record *m = &x->result.without_link;
    if (m->number > 0) {
        char *words = g_strdup_printf("the %s from node %" PRIu32 " to node %" PRIu32,
                                      record_type_name(x->world, m), m->node, m->peer);
        append_line(
            "  no link                 messages are lost where the topology has no link, such as ",
            words, "", text);
        g_free(words);
    }
    if (x->unaccepted) {
        append_line("  not accepted            ", x->unaccepted, "", text);
    }
    if (x->ignored) {
        append_line("  ignored                 ", x->ignored, "", text);
    }
}

void explore_append_properties(const exploration *x, GString *text)
{
    append_verdicts(x, text);
    append_unchecked(x, text);
    if (!x->result.steps) {
        append_lower_promises(x, text);
        append_without_expectation(x, text);
        append_given_up(x, text);
    }
    append_undelivered(x, text);
}

static void append_mistake(const char *words, GString *text)
{
    char *visible = visible_text(words);
    gsize from = text->len;
    g_string_append_printf(text, "  %s\n", visible);
    mark_false_verdicts(text, from);
    g_free(visible);
}

/* Calls that fail in any run are mistakes of the scenario. As in a run, every failed call can be
 * the reason if a process fails or does not end. */
static void append_mistakes(const exploration *x, const scenario *s, GString *text)
{
    bool all_end = x->result.end != SEARCH_RAISES &&
                   g_strcmp0(explore_violated(x), "every_process_ends") != 0 &&
                   !(x->result.omissions & OMITS_FURTHER_CLIENTS);
    const gsize from = text->len;
    for (uint32_t i = 0; i < s->process_count + s->child_count; i++) {
        const char *words;
        for (uint32_t k = 0; (words = scenario_process_failure(s, i, all_end, k)); k++) {
            append_mistake(words, text);
        }
    }
    char *separate = scenario_separate_objects(s);
    if (separate) {
        append_mistake(separate, text);
        g_free(separate);
    }
    if (x->result.steps && text->len > from) {
        g_string_insert(text, (gssize)from,
                        "\n  In some runs of the search, not necessarily in the run below:\n");
    }
    for (uint32_t i = 0, all = s->process_count + s->child_count; all > 1 && i < all; i++) {
        if (scenario_process_global(s, i)) {
            append_mistake(scenario_process_global(s, i), text);
            break; /* other processes mostly have the same code */
        }
    }
}

/* The cases of `reach`: none of them is a mistake. */
static void append_cases(const exploration *x, GString *text)
{
    const GArray *cases = x->result.cases;
    for (guint i = 0; i < cases->len; i++) {
        const scenario_case *c = x->scenario->cases->pdata[i];
        const uint32_t steps = x->case_steps[i];
        gsize from = text->len;
        g_string_append_printf(text, "  %s", c->name);
        mark_false_verdicts(text, from);
        g_string_append_printf(text, "%*s", (int)MAX(26 - (gssize)(text->len - from), 1), "");
        if (steps > 0) {
            g_string_append_printf(text, "reached after %" PRIu32 " step%s\n", steps - 1,
                                   plural_s(steps - 1));
        } else if (x->case_seeds && x->case_seeds[i] != 0) {
            g_string_append_printf(text, "reached in the run with seed %" PRIu64 "\n",
                                   x->case_seeds[i]);
        } else if (c->unsearchable) {
            g_string_append_printf(text, "not checked: it reads %s\n", c->unsearchable);
        } else if (x->case_in_run && x->case_in_run[i]) {
            g_string_append(text, "reached in the run below\n");
        } else if (g_array_index(cases, uint32_t, i) > 0) {
            g_string_append(text, "not reached in a run, but the search cannot exclude it\n");
        } else {
            bool is_sure = x->result.end == SEARCH_COMPLETE && !x->doubt[0] &&
                           !x->result.is_sampled && !x->has_tied_case;
            g_string_append(text, is_sure && x->result.is_bounded ? "unreachable within the bound\n"
                                  : is_sure                       ? "unreachable\n"
                                  : x->result.steps ? "not reached before the violation\n"
                                                    : "not reached\n");
        }
    }
}

/* "  11602 states in the search for granted_in_order, 0.1 s" */
static void append_lock_search(const exploration *x, const lock_search *l, GString *text)
{
    const char *separator = "in the search for ";
    g_string_append_printf(text, "  %" PRIu64 " state%s ", l->extent.states,
                           plural_s(l->extent.states));
    for (guint i = 0; i < x->expected->len; i++) {
        const property *p = x->expected->pdata[i];
        if (explore_extent(x, p) == &l->extent || judge_contains(l->judge, p)) {
            g_string_append_printf(text, "%s%s", separator, p->name);
            separator = " and ";
        }
    }
    const char *limit = explore_limit_of(x, l->extent.end);
    g_string_append_printf(text, ", %.1f s%s%s\n", l->extent.seconds, limit ? "; " : "",
                           limit ? limit : "");
}

static void append_end(const exploration *x, GString *text)
{
    const char *limit = explore_limit(x);
    if (limit) {
        g_string_append_printf(text, "and there are more: %s", limit);
    } else if (x->result.end == SEARCH_COMPLETE) {
        g_string_append(text, x->doubt[0]            ? "and no others were found"
                              : x->result.is_bounded ? "complete up to the bound"
                                                     : "complete");
        if (x->result.may_repeat) {
            g_string_append(text, ", but no time or memory was left for runs that never end");
        }
    } else {
        g_string_append(text, x->doubt[0] ? "up to the first suspected violation"
                                          : "up to the first violation");
    }
}

static bool has_endless_latency(const exploration *x)
{
    bool has = false;
    for (uint32_t i = 0; x->options.latency && i < x->times.links; i++) {
        has |= i / x->times.nodes != i % x->times.nodes &&
               x->options.latency[i].all.max == INTERVAL_ENDLESS;
    }
    return has;
}

/* Properties of dasim whose past grows with each operation of a process. */
static void append_growing_past(const exploration *x, GString *text)
{
    const gsize from = text->len;
    for (uint32_t i = 0; x->options.processes && i < judge_count(x->options.judge); i++) {
        const char *reason;
        const property *p = judge_property(x->options.judge, i, &reason);
        if (!reason && !scenario_owns(p) && p != &nodes_agree) {
            g_string_append(text,
                            text->len > from
                                ? ", "
                                : "  Some properties read past operations, so each operation "
                                  "makes a new state. If one can repeat\n  without end, as in "
                                  "a spin loop, the search has no end either: limit the loop, "
                                  "or set these\n  properties to \"any\" in `expect`: ");
            g_string_append(text, p->name);
        }
    }
    g_string_append(text, text->len > from ? ".\n" : "");
}

/* The longest runs of the search can show why it has no end. Otherwise this is only a guess. */
static void append_cause_of_limit(const exploration *x, const scenario *s, GString *text)
{
    if (x->result.mostly_waits && has_endless_latency(x)) {
        g_string_append(
            text, "  Nearly all steps of the longest runs only let time pass, and stored times "
                  "or timers make each\n  tick a new state. A latency has no maximum: give it "
                  "one, as in uniform(\"0ms\", \"5ms\").\n");
    } else if (x->result.own_messages_wait) {
        g_string_append(text, "  In the longest runs, messages of a node to itself wait, and no "
                              "bound applies to them.\n  With --own-first, a node handles them "
                              "before anything else.\n");
    } else if (x->options.judge && scenario_operations_read(s) > 0) {
        g_string_append(
            text,
            "  A property of the scenario reads past operations, as in run.history, so "
            "each of them makes a\n  new state. If one can repeat without end, as in a "
            "spin loop, the search has no end either:\n  limit the loop or the "
            "requests, or use assert() instead of the property.\n  Otherwise, try fewer nodes.\n");
    } else {
        append_growing_past(x, text);
    }
    if (x->result.has_crowded_link) {
        g_string_append(text, "  In some states, four or more messages are in flight on one link. "
                              "If they can multiply\n  without end, limit them with an option "
                              "such as --in-flight 2.\n");
    }
}

void explore_append_result(const exploration *x, const scenario *s, GString *text)
{
    const search_result *r = &x->result;
    gsize from = text->len;
    append_visible(text, s->file);
    mark_false_verdicts(text, from);
    g_string_append_printf(text, ", %" PRIu32 " node%s", x->config.nodes,
                           plural_s(x->config.nodes));
    summary_append_byzantine(&x->config, text);
    g_string_append(text, "\n  ");
    explore_append_bounds(x, text);
    if (x->options.times.tick > 0) {
        g_string_append_printf(text, "\n  time passes in ticks of %s, because of %s",
                               duration_format(x->times.tick).text, x->times.reason);
    }
    if (!r->steps) { /* a violation is repeated as a run, so it needs no assumption */
        explore_append_assumption(x, text);
    }
    g_string_append(text, "\n\n");
    explore_append_properties(x, text);
    append_cases(x, text);
    summary_append_doubts(s, text);
    append_mistakes(x, s, text);
    g_string_append_printf(text, "\n  %" PRIu64 " state%s, ", r->states, plural_s(r->states));
    append_end(x, text);
    g_string_append(text, "; ");
    if (r->starts > 1) {
        g_string_append_printf(text, "%" PRIu64 " of them at the start; ", r->starts);
    }
    g_string_append_printf(text, "%" PRIu64 " step%s, depth %" PRIu64 ", %.1f s\n", r->transitions,
                           plural_s(r->transitions), r->depth,
                           x->about->seconds + x->seconds_of_runs);
    for (int i = 0; i < LOCK_SEARCHES && x->about == &x->first; i++) {
        if (x->of_lock[i].extent.has_run) {
            append_lock_search(x, &x->of_lock[i], text);
        }
    }
    if (explore_limit(x)) {
        append_cause_of_limit(x, s, text);
    }
    if (x->lacks_runs) {
        g_string_append(text, "  The random runs that check the search were interrupted.\n");
    }
    if (x->beyond_limit) {
        append_line("  A random run has come further: ", x->beyond_limit, ".", text);
    }
    /* The violation in another run does not confirm these steps. */
    const bool is_unconfirmed = x->witness[0] && r->steps && r->repeats == r->steps->len;
    if (r->steps) {
        violation v;
        explore_violation(x, &v);
        g_string_append_printf(text,
                               x->doubt[0] || is_unconfirmed
                                   ? "\nThe search suspects a run that %s:\n"
                                   : "\nThe shortest run that %s:\n",
                               v.run);
        explore_append_steps(x, "  ", true, text);
    }
    if (r->end == SEARCH_FAILED) {
        append_failure(x, text);
    } else if (r->end == SEARCH_RAISES) {
        append_line("  ", process_steps_failure(x->options.processes, r->raised), "", text);
    } else if (r->reason) {
        append_line("  ", r->reason, "", text);
    } else if (r->end == SEARCH_RACES) {
        g_string_append(
            text, "  If this word is part of a lock of your own, use p:attach(..., { atomic = "
                  "true }).\n  This option covers the whole segment, so keep the protected "
                  "data in another one.\n");
    }
    if (x->warning[0]) {
        append_line("  In this run, ", x->warning, ".", text);
    }
    if (x->doubt[0]) {
        append_line("\nThis proves nothing: ", x->doubt, ".", text);
    } else if (x->witness[0]) {
        g_string_append_printf(
            text, "\ndasim has found no scenario that shows exactly this run%s%s %s%s.\n",
            x->lacks_time ? " in the time that it had" : "",
            is_unconfirmed ? ", so it may be no violation.\nBut" : ", but", x->witness,
            is_unconfirmed ? "" : ", too");
    }
}
