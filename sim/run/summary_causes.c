/* The remarks that name possible causes of a violation, or of the failure of a module: their order,
 * and the part of the run in which a cause can lie. */
#include "run/summary_causes.h"

#include "base/duration.h"
#include "base/plural.h"
#include "base/service.h"
#include "observe/breaches.h"
#include "script/external.h"

#include <inttypes.h>

const moment_of_run whole_run = {UINT64_MAX, INT64_MAX};

bool is_promised(const world_config *config, uint32_t component, const property *p)
{
    bool found = false;
    for (uint32_t k = component; k < config->stack_size; k++) {
        const char *const *promises = config->stack[k].algorithm->promises;
        found |= promises && g_strv_contains(promises, p->name);
    }
    return found;
}

bool is_surprise(const run_verdict *v)
{
    return v->finding.verdict == VERDICT_VIOLATED && !v->as_expected;
}

moment_of_run last_violation(const world_config *config, uint32_t component, const GArray *verdicts,
                             bool or_unpromised, moment_of_run of_wait)
{
    moment_of_run last = {0};
    for (guint i = 0; i < verdicts->len; i++) {
        const run_verdict *v = &g_array_index(verdicts, run_verdict, i);
        if (is_surprise(v) && (is_promised(config, component, v->property) ||
                               (or_unpromised && !is_promised(config, 0, v->property)))) {
            bool is_dated = v->finding.record > 0;
            take_later(&last,
                       is_dated ? (moment_of_run){v->finding.record, v->finding.at} : whole_run);
            if (v->property->liveness) {
                take_later(&last, of_wait);
            }
        }
    }
    return last;
}

bool is_until(const record *r, moment_of_run until)
{
    bool is_missed = r->kind == RECORD_LOST || r->kind == RECORD_RECEIVE;
    return r->number > 0 &&
           ((is_missed ? r->cause : r->number) <= until.record || r->at <= until.at);
}

moment_of_run last_timeout(const run_result *r, uint32_t component)
{
    const GArray *all = r->breaches ? breaches_timeouts(r->breaches, component) : NULL;
    if (all == NULL || all->len == 0) {
        return all ? (moment_of_run){0} : whole_run;
    }
    const moment_of_run end = g_array_index(all, expired_timeout, all->len - 1).end;
    return end.at < INT64_MAX ? end : whole_run;
}

moment_of_run last_unsafe_moment(const scenario *s, const run_result *r, uint32_t component)
{
    moment_of_run last = {0};
    for (guint i = 0; i < r->verdicts->len; i++) {
        const run_verdict *v = &g_array_index(r->verdicts, run_verdict, i);
        if (is_surprise(v) && !v->property->liveness &&
            is_promised(&s->world, component, v->property)) {
            take_later(&last, (moment_of_run){v->finding.record, v->finding.at});
        }
    }
    return last;
}

/* `is_whole`: the crashes that lose all stable storage; otherwise those with unsynced writes. */
static void put_storage_losses(page *p, const run_result *r, uint32_t component, const char *name,
                               moment_of_run until, bool is_whole)
{
    uint32_t all, count = 0;
    const storage_loss *losses = breaches_storage_losses(r->breaches, &all);
    const record *first = NULL, *last = NULL;
    bool has_torn = false;
    for (uint32_t i = 0; i < all && is_until(&losses[i].crash, until); i++) {
        if ((losses[i].components >> component & 1) &&
            (losses[i].crash.type == STABLE_LOST) == is_whole) {
            last = &losses[i].crash;
            first = count++ == 0 ? last : first;
            has_torn |= last->type == STABLE_TORN;
        }
    }
    if (count == 0) {
        return;
    }
    GString *text = g_string_new(NULL);
    g_string_printf(text, "node %" PRIu32 " %s at %s, and %s can need %s", last->node,
                    is_whole ? "lost it" : "crashed with unsynced writes",
                    duration_format(last->at).text, name, is_whole ? "it" : "them");
    if (!is_whole && !has_torn) {
        g_string_append(text, " unless it always syncs before it sends or answers");
    }
    if (count > 1) {
        g_string_append_printf(text,
                               "; %" PRIu32 " earlier %s %s, too, first on node %" PRIu32 " at %s",
                               count - 1, plural_of(count - 1, "crash", "crashes"),
                               is_whole ? "lost it" : "had such writes", first->node,
                               duration_format(first->at).text);
    }
    put_remark(p, "lost_storage", "stable storage", g_string_free(text, FALSE));
}

/* Algorithms also rely on their stable storage. Each loss before the violation can be its cause. */
static void put_lost_storage(page *p, const scenario *s, const run_result *r, uint32_t component)
{
    moment_of_run until = last_violation(&s->world, component, r->verdicts, true, whole_run);
    const component_config *c = &s->world.stack[component];
    const dasim_algorithm *a = c->algorithm;
    until = world_failure(r->world) ? whole_run : until;
    const bool allows_crash = !(component_assumes(c) & DASIM_NO_CRASH) || a->crashes_max > 0;
    if (r->breaches && until.record > 0 && algorithm_has_storage(a) && !external_is_algorithm(a) &&
        allows_crash) {
        put_storage_losses(p, r, component, a->name, until, false);
        put_storage_losses(p, r, component, a->name, until, true);
    }
}

/* An algorithm of the user above or below it can have broken the promise instead. */
static bool is_to_blame(const scenario *s, const run_result *r, uint32_t component)
{
    bool is = true;
    for (uint32_t i = 0; i < s->world.stack_size; i++) {
        is &= !(s->stack[i].is_of_user && ((world_below(r->world, i) >> component & 1) ||
                                           (world_below(r->world, component) >> i & 1)));
    }
    return is && !s->stack[component].is_of_user;
}

/* A declaration cannot express all conditions, such as parameters that need each other. */
static void put_unexplained(page *p, const scenario *s, const run_result *r)
{
    for (uint32_t i = s->world.stack_size; i-- > 0;) {
        const char *name = s->world.stack[i].algorithm->name;
        if (last_unsafe_moment(s, r, i).record > 0) {
            if (is_to_blame(s, r, i)) {
                put_remark(p, "unexplained_violation", "no known cause",
                           g_strdup_printf("%s has not kept a promise, and dasim has seen no "
                                           "broken assumption; `dasim" GLUE "doc" GLUE
                                           "%s` can name further conditions",
                                           name, name));
            }
            return;
        }
    }
}

/* The component also depends on the conditions of those below it. */
static char *words_of_conditions(const scenario *s, const run_result *r, uint32_t component)
{
    GString *text = g_string_new(s->world.stack[component].algorithm->name);
    g_string_append(text, " survives crashes only under the conditions that ");
    uint32_t count = 0;
    for (uint32_t i = s->world.stack_size; i-- > 0;) {
        if (i == component || world_below(r->world, component) >> i & 1) {
            g_string_append_printf(text, "%s`dasim" GLUE "doc" GLUE "%s`",
                                   count++ > 0 ? " and " : "", s->world.stack[i].algorithm->name);
        }
    }
    return g_string_free(g_string_append(text, count > 1 ? " name" : " names"), FALSE);
}

/* The same for a wait after a crash, which the reason of the verdict already names. If all nodes
 * are up again, a disk that still fails explains the wait better. */
static void put_unsurvived_crash(page *p, const scenario *s, const run_result *r)
{
    bool all_are_up = true, disk_fails = false;
    for (uint32_t node = 0; node < s->world.nodes; node++) {
        all_are_up &= world_is_up(r->world, node);
        disk_fails |= world_disk_refuses(r->world, node);
    }
    if (all_are_up && disk_fails) {
        return;
    }
    for (uint32_t i = s->world.stack_size; r->breaches && i-- > 0;) {
        record crash;
        if (last_violation(&s->world, i, r->verdicts, false, whole_run).record > 0) {
            if (is_to_blame(s, r, i) && breaches_find(r->breaches, i, DASIM_NO_CRASH, &crash)) {
                put_remark(p, "unexplained_violation", "conditions", words_of_conditions(s, r, i));
            }
            return;
        }
    }
}

void put_causes(page *p, const scenario *s, const run_result *r)
{
    put_doubts(p, s, r);
    put_weak_tests(p, s, r);
    const gsize before_causes = p->text->len;
    put_messages(p, s, r);
    put_indications(p, s, r);
    for (uint32_t i = 0; i < s->world.stack_size; i++) {
        put_indications_of(p, s, r, i);
        put_elections(p, s, r, i);
        const bool is_explained = put_broken_assumptions(p, s, r, i);
        put_timeouts(p, s, r, i, is_explained);
        put_lost_storage(p, s, r, i);
        put_lone_detector(p, s, r, i);
    }
    if (p->text->len == before_causes) {
        put_unexplained(p, s, r);
    }
    if (p->text->len == before_causes) {
        put_unsurvived_crash(p, s, r);
    }
}
