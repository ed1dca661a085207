/* Remarks about requests and indications that are missing, ignored or wrong. */
#include "run/summary_causes.h"

#include "base/service.h"
#include "observe/breaches.h"
#include "observe/names.h"
#include "observe/stack_name.h"
#include "plugin/plugin.h"
#include "run/summary.h"
#include "script/external.h"

#include <inttypes.h>

/* It often explains why a process still waits. */
static void put_stray_answer(page *p, const scenario *s, const run_result *r)
{
    const disturbances *d = r->breaches ? breaches_disturbances(r->breaches) : NULL;
    if (d && d->stray.number > 0) {
        put_remark(p, IGNORED_REMARK, "ignored",
                   g_strdup_printf("%s answered %s for process %" PRIu32 " of node %" PRIu32
                                   " (record %" PRIu64 "), which did not wait for this answer",
                                   s->world.stack[d->stray.component].algorithm->name,
                                   record_type_name(r->world, &d->stray), d->answered,
                                   d->stray.node, d->stray.number));
    }
}

/* All properties can hold, although the lock now waits for a RELEASE that never comes. After
 * a wrong request, that is not the mistake of the lock. */
static void put_ignored_indication(page *p, const scenario *s, const run_result *r)
{
    const record *ignored = r->metrics ? &r->metrics->ignored : NULL;
    const wrong_lock_request *wrong = lock_requests_first_wrong(r->lock_requests);
    if (ignored && ignored->number > 0 && !(wrong && wrong->request.number < ignored->number)) {
        put_remark(p, IGNORED_REMARK, "ignored",
                   g_strdup_printf("%s indicated %s for resource %" PRIu32 " on node %" PRIu32
                                   " (record %" PRIu64 "), but the client %s",
                                   s->world.stack[ignored->component].algorithm->name,
                                   record_type_name(r->world, ignored),
                                   r->metrics->ignored_resource, ignored->node, ignored->number,
                                   ignored->type == DASIM_GRANTED
                                       ? "had no pending request for it"
                                       : "did not hold it; LOST does not end a request"));
    }
}

/* An indication without which a liveness property cannot hold. */
typedef struct needed_indication {
    const property *property;
    uint32_t op;
    bool is_answer; /* it follows a request; an election can also begin by itself, after a fault */
    const char *label, *meaning;
} needed_indication;

static const needed_indication needed_indications[] = {
    {&every_request_granted, DASIM_GRANTED, true, "no grant",
     "a client enters only after this indication"},
    {&agreement_on_leader, DASIM_LEADER, false, "no leader",
     "a node names a leader only with this indication, not with a field of its state"},
};

/* Can a loss between live nodes, or a node that is still paused, have stopped the component? */
static bool was_hindered(const run_result *r, uint32_t component)
{
    record loss;
    bool was = breaches_find(r->breaches, component, DASIM_RELIABLE, &loss);
    for (uint32_t node = 0; node < world_nodes(r->world); node++) {
        was |= world_is_paused(r->world, node) || world_incarnation(r->world, node) == 0;
    }
    return was;
}

/* The reason of a violation names a fault or a step without a message, which can be harmless.
 * Records do not show at which step an indication is missing. A broken assumption or a hindrance
 * says more, and so does any fault if an answer is missing. */
static void put_missing_indication(page *p, const scenario *s, const run_result *r,
                                   const needed_indication *needed)
{
    static const char of_program[] =
        "for this, a program sends its answer to the `src` of the client's request, such as c0";
    bool waits = false;
    for (guint i = 0; i < r->verdicts->len; i++) {
        const run_verdict *v = &g_array_index(r->verdicts, run_verdict, i);
        waits |= v->property == needed->property && v->finding.verdict == VERDICT_VIOLATED &&
                 !v->finding.lacks_request;
    }
    uint32_t component = property_component(&s->world, needed->property);
    if (!waits || component == STACK_MAX || r->breaches == NULL ||
        breaches_has_indicated(r->breaches, component, needed->op) || has_broken_assumption(s, r) ||
        was_hindered(r, component)) {
        return;
    }
    bool is_undisturbed = !r->has_fault && r->metrics && r->metrics->lost == 0;
    if (!needed->is_answer || (is_undisturbed && breaches_has_request(r->breaches, component))) {
        const dasim_algorithm *a = s->world.stack[component].algorithm;
        put_remark(p, "missing_answer", needed->label,
                   g_strdup_printf("%s has never indicated %s on any node; %s",
                                   stack_component_name(&s->world, component).text,
                                   operation_name(a, false, needed->op),
                                   external_is_algorithm(a) ? of_program : needed->meaning));
    }
}

/* The component above it then seems to be the one that does not survive a crash. */
static void put_missing_suspicion(page *p, const scenario *s, const run_result *r,
                                  uint32_t component)
{
    bool waits = false;
    for (guint i = 0; i < r->verdicts->len; i++) {
        const run_verdict *v = &g_array_index(r->verdicts, run_verdict, i);
        waits |= is_surprise(v) && v->property->liveness;
    }
    if (!waits || r->breaches == NULL || !s->stack[component].is_of_user ||
        !algorithm_provides(s->world.stack[component].algorithm, DASIM_DETECTOR) ||
        breaches_has_indicated(r->breaches, component, DASIM_SUSPECT)) {
        return;
    }
    uint32_t count, i = 0;
    const record *crashes = breaches_first_crashes(r->breaches, &count);
    while (i < count && world_is_up(r->world, crashes[i].node)) {
        i++;
    }
    if (i < count) {
        put_remark(p, "missing_answer", "no suspicion",
                   g_strdup_printf("node %" PRIu32
                                   " is down, but %s has never indicated SUSPECT on any node",
                                   crashes[i].node,
                                   stack_component_name(&s->world, component).text));
    }
}

/* An algorithm in Lua needs no handler for rare indications, such as LOST. */
static void put_unhandled_indication(page *p, const scenario *s, const run_result *r)
{
    const record *first = r->breaches ? &breaches_disturbances(r->breaches)->unhandled : NULL;
    if (first && first->number > 0) {
        uint32_t user = scenario_user_without_handler(s, first->component, first->type);
        const char *name = record_type_name(r->world, first);
        put_remark(p, IGNORED_REMARK, "ignored",
                   g_strdup_printf("%s indicated %s on node %" PRIu32 " (record %" PRIu64
                                   "), but %s has no handler for it; add %s = function(me, m) "
                                   "... end to its on_indication",
                                   stack_component_name(&s->world, first->component).text, name,
                                   first->node, first->number,
                                   stack_component_name(&s->world, user).text, name));
    }
}

/* A lock trusts its requests, so its verdicts say little after a wrong one. */
static void put_wrong_request(page *p, const scenario *s, const run_result *r)
{
    const wrong_lock_request *wrong = lock_requests_first_wrong(r->lock_requests);
    if (wrong == NULL) {
        return;
    }
    const record *request = &wrong->request;
    GString *words = g_string_new(NULL);
    g_string_printf(words,
                    "%s on node %" PRIu32 " received %s for resource %" PRIu32 " (record %" PRIu64
                    ")%s, but the node %s",
                    s->world.stack[request->component].algorithm->name, request->node,
                    record_type_name(r->world, request), wrong->resource, request->number,
                    wrong->line > 0 ? "" : " from the component above", wrong->reason);
    if (wrong->line > 0) {
        g_string_append_printf(words,
                               ". From this record on, the run says little about the lock: "
                               "request() in line %d does not check what the node holds or waits "
                               "for, and processes do not wait for it. Use only processes with "
                               "p:lock(), or lock_clients",
                               wrong->line);
    }
    put_remark(p, "wrong_request", "wrong request", g_string_free(words, FALSE));
}

static bool sounds_like_failure(const char *name)
{
    static const char *const words[] = {"BUSY",     "DENIED", "DROPPED", "ERROR",
                                        "FAIL",     "FAILED", "FAILURE", "REFUSED",
                                        "REJECTED", "SHED",   "TIMEOUT", "TIMED_OUT"};
    bool sounds = false;
    for (size_t i = 0; i < G_N_ELEMENTS(words); i++) {
        sounds |= g_str_has_suffix(name, words[i]);
    }
    for (response_kind kind = RESPONSE_RESULT + 1; kind < RESPONSE_KINDS; kind++) {
        sounds &= !g_str_has_suffix(name, response_endings[kind]);
    }
    return sounds && !g_str_has_prefix(name, "NO_");
}

/* Only the ending of its name tells the metrics that an answer is no success. */
static void put_uncounted_failure(page *p, const scenario *s, const run_result *r,
                                  uint32_t component)
{
    const dasim_algorithm *a = s->world.stack[component].algorithm;
    const dasim_message *all = a->indications;
    for (uint32_t i = 0; r->metrics && r->metrics->responses && all && all[i].name; i++) {
        if (responses_has_given(r->metrics->responses, component, i) &&
            sounds_like_failure(all[i].name) &&
            operation_answers(a, operation_find(a, true, all[i].answers)) > 1) {
            put_remark(p, "uncounted_failure", "counted as success",
                       g_strdup_printf("the answer %s, in the answers per second; to count it as a "
                                       "failure, call it %s_FAILED",
                                       all[i].name, all[i].answers));
            return;
        }
    }
}

/* After one wrong guess, as for a lost request, all later pairs can be wrong. */
static void put_guessed_pairs(page *p, const run_result *r)
{
    const metrics *m = r->metrics;
    if (m == NULL || m->responses == NULL || histogram_count(m->response) == 0) {
        return;
    }
    if (responses_can_be_old(m->responses)) {
        put_remark(p, "guessed_pairs", "guessed pairs",
                   g_strdup("the response times can be too short: a restarted node has given more "
                            "answers than it has got requests; an answer to a request from before "
                            "its crash can end a newer request"));
    } else if (responses_are_guessed(m->responses, m->warm_up)) {
        put_remark(p, "guessed_pairs", "guessed pairs",
                   g_strdup("the response times rest on a guess: if an answer fitted several "
                            "requests of its node, dasim took the oldest. They are exact if each "
                            "request has a unique value in a field such as `id`, and its answer "
                            "has the same values in all fields that both have"));
    }
}

void put_indications(page *p, const scenario *s, const run_result *r)
{
    put_stray_answer(p, s, r);
    put_ignored_indication(p, s, r);
    for (size_t i = 0; i < G_N_ELEMENTS(needed_indications); i++) {
        put_missing_indication(p, s, r, &needed_indications[i]);
    }
    put_unhandled_indication(p, s, r);
    put_wrong_request(p, s, r);
    put_guessed_pairs(p, r);
}

void put_indications_of(page *p, const scenario *s, const run_result *r, uint32_t component)
{
    put_missing_suspicion(p, s, r, component);
    put_uncounted_failure(p, s, r, component);
}
