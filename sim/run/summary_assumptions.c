/* An algorithm keeps its promises only if its assumptions are true. If a property is violated, the
 * summary names the assumptions that the run has broken. It does the same if a module fails. */
#include "run/summary_causes.h"

#include "base/duration.h"
#include "base/plural.h"
#include "base/service.h"
#include "observe/breaches.h"
#include "observe/names.h"
#include "plugin/plugin.h"
#include "run/execution.h"
#include "run/summary.h"

#include <inttypes.h>

/* The first crash can be harmless, so the words also name other nodes that have crashed later. */
static char *crash_words(const run_result *r, const record *first, moment_of_run until)
{
    enum { OTHERS_NAMED_MAX = 3 };
    GString *text = g_string_new(NULL);
    g_string_printf(text, "node %" PRIu32 " crashed at %s", first->node,
                    duration_format(first->at).text);
    uint32_t count, others = 0;
    const record *all = breaches_first_crashes(r->breaches, &count);
    for (uint32_t i = 0; i < count && is_until(&all[i], until); i++) {
        if (all[i].number > first->number && ++others <= OTHERS_NAMED_MAX) {
            g_string_append_printf(text, ", node %" PRIu32 " at %s", all[i].node,
                                   duration_format(all[i].at).text);
        }
    }
    if (others > OTHERS_NAMED_MAX) {
        others -= OTHERS_NAMED_MAX;
        g_string_append_printf(text, ", and %" PRIu32 " more %s", others,
                               plural_of(others, "node", "nodes"));
    }
    return g_string_free(text, FALSE);
}

char *loss_words(const world *w, const record *r)
{
    return g_strdup_printf("%s from node %" PRIu32 " to node %" PRIu32 " was lost at %s%s",
                           record_type_name(w, r), r->node, r->peer, duration_format(r->at).text,
                           r->reason == REASON_RELAY_DOWN ? " (a node on its fixed route was down)"
                           : r->reason == REASON_NO_LINK
                               ? " (no link joins them, and there is no `routing`)"
                               : "");
}

static void append_breaking_loss(GString *text, const run_result *r, const record *loss)
{
    char *words = loss_words(r->world, loss);
    g_string_append(text, words);
    if (loss->reason == REASON_DOWN && breaches_is_before_join(r->breaches, loss)) {
        g_string_append_printf(text, ", because node %" PRIu32 " had not joined", loss->peer);
    }
    g_free(words);
}

/* A node that joins late mostly misses the first messages, so its loss must not hide the others. */
static char *breaking_loss_words(const run_result *r, const record *loss, moment_of_run until)
{
    GString *text = g_string_new(NULL);
    append_breaking_loss(text, r, loss);
    const record *other = breaches_other_loss(r->breaches, loss);
    if (other && is_until(other, until)) {
        g_string_append(text, "; and ");
        append_breaking_loss(text, r, other);
    }
    return g_string_free(text, FALSE);
}

static char *copy_words(const world *w, const record *r)
{
    return g_strdup_printf("%s from node %" PRIu32 " to node %" PRIu32 " was duplicated at %s",
                           record_type_name(w, r), r->node, r->peer, duration_format(r->at).text);
}

/* The first duplicate can be harmless, so the words also name the last one that is known. */
static char *duplicate_words(const run_result *r, uint32_t component, moment_of_run until)
{
    uint32_t index = 0, count = 0;
    const record *first = NULL, *last = NULL;
    for (const record *next;
         (next = breaches_next_duplicate(r->breaches, r->world, component, &index)) &&
         is_until(next, until);
         count++) {
        first = first ? first : next;
        last = next;
    }
    if (count < 2) {
        return first ? copy_words(r->world, first) : NULL;
    }
    char *earlier = copy_words(r->world, first), *later = copy_words(r->world, last);
    char *both = g_strconcat(earlier, "; and ", later, count > 2 ? ", among others" : "", NULL);
    g_free(earlier);
    g_free(later);
    return both;
}

/* An assumption guarantees only the promised properties. Returns "" if no other property is
 * violated against the expectation. To be freed. */
static char *limit_of_advice(const run_result *r, uint32_t component)
{
    const world_config *config = world_config_of(r->world);
    for (guint i = 0; i < r->verdicts->len; i++) {
        const run_verdict *v = &g_array_index(r->verdicts, run_verdict, i);
        if (is_surprise(v) && !is_promised(config, 0, v->property)) {
            return g_strdup_printf("; that need not be enough for %s, which is not among the "
                                   "promises of %s",
                                   v->property->name, config->stack[component].algorithm->name);
        }
    }
    return g_strdup("");
}

static char *order_words(const run_result *result, uint32_t component, const record *r)
{
    const world *w = result->world;
    bool is_delivered = r->kind == RECORD_RECEIVE;
    const char *advice = world_config_of(w)->network.usual.fifo
                             ? "`links` has `fifo" GLUE "=" GLUE "true`, but set_links() or link() "
                               "can turn it off"
                             : "add `fifo" GLUE "=" GLUE "true` to `links`";
    char *limit = limit_of_advice(result, component);
    char *words =
        g_strdup_printf("%s from node %" PRIu32 " to node %" PRIu32 " was overtaken and %s%s; %s%s",
                        record_type_name(w, r), is_delivered ? r->peer : r->node,
                        is_delivered ? r->node : r->peer,
                        is_delivered ? "arrived at " : "not delivered before the end of the run",
                        is_delivered ? duration_format(r->at).text : "", advice, limit);
    g_free(limit);
    return words;
}

/* A component that counts its tries survives a single loss. Finds the first loss of a series that
 * has lasted for half of its timeout. */
static bool find_long_series(const run_result *r, uint32_t component, moment_of_run until,
                             record *first)
{
    const series_log *log = breaches_loss_series(r->breaches, component);
    const int64_t timeout = component_timeout(&world_config_of(r->world)->stack[component]);
    loss_series series;
    if (log == NULL || series_log_find(log, until, timeout / 2, &series, 1) == 0) {
        return false;
    }
    *first = series.first;
    return true;
}

/* How the run has broken the assumption. NULL: it has not. To be freed. */
static char *breach_words(const run_result *r, uint32_t component, uint32_t flag,
                          moment_of_run until)
{
    record first;
    if (flag & (DASIM_TIMELY | DASIM_EVENTUALLY_TIMELY)) {
        char *words = timing_words(component, r, until, 0);
        if (words || !component_counts_tries(&world_config_of(r->world)->stack[component])) {
            return words;
        }
        if (find_long_series(r, component, until, &first)) {
            return loss_words(r->world, &first);
        }
        flag = DASIM_RELIABLE;
    }
    if (flag == DASIM_NO_DUPLICATES) {
        return duplicate_words(r, component, until);
    }
    if (flag == DASIM_FIFO && breaches_find(r->breaches, component, flag, &first)) {
        first =
            is_until(&first, until) ? first : *breaches_oldest_overtaken(r->breaches, component);
        return is_until(&first, until) ? order_words(r, component, &first) : NULL;
    }
    if (!breaches_find(r->breaches, component, flag, &first) || !is_until(&first, until)) {
        const record *loss =
            flag == DASIM_RELIABLE ? breaches_doubtful_loss(r->breaches, component) : NULL;
        return loss && is_until(loss, until) ? breaking_loss_words(r, loss, until) : NULL;
    }
    return flag == DASIM_NO_CRASH ? crash_words(r, &first, until)
                                  : breaking_loss_words(r, &first, until);
}

/* A missing link is a mistake of the scenario, which its own message explains. */
static bool has_failed(const run_result *r)
{
    const module_failure *failure = world_failure(r->world);
    return failure && failure->error != MODULE_NO_LINK && r->breaches;
}

/* `settle` has not been enough, and a node or a disk is still slow. If that makes all answers later
 * than the timeouts, no `settle` is enough. */
static bool is_short_while_slow(const run_result *r)
{
    uint32_t count = 0;
    const timing_fault *all =
        r->status == RUN_SHORT && r->breaches ? breaches_timing_faults(r->breaches, &count) : NULL;
    bool is_slow = false;
    for (uint32_t i = 0; i < count; i++) {
        is_slow |= (all[i].kind == TIMING_SLOW_NODE || all[i].kind == TIMING_SLOW_DISK) &&
                   all[i].amount == INT64_MAX;
    }
    return is_slow;
}

/* The moment up to which a breach of this assumption can explain a violation or a failure. Its
 * record is 0 if there is nothing to explain, or if `flag` is 0. */
static moment_of_run relevant_until(const scenario *s, const run_result *r, uint32_t component,
                                    uint32_t flag)
{
    const component_config *c = &s->world.stack[component];
    bool is_about_time = flag & (DASIM_TIMELY | DASIM_EVENTUALLY_TIMELY);
    bool is_vague = is_about_time && component_timeout(c) == 0;
    bool needs_cause = has_failed(r) ||
                       (is_about_time && (is_short_while_slow(r) || fails_to_elect(r, component)));
    return flag == 0 ? (moment_of_run){0}
           : needs_cause && !is_vague
               ? whole_run
               : last_violation(&s->world, component, r->verdicts, !is_vague,
                                is_about_time ? last_timeout(r, component) : whole_run);
}

/* Safety must also hold before the time from which messages are timely. Returns true if all
 * unexpected violations are of safety properties that the component promises itself. */
static bool breaks_only_own_safety(const scenario *s, const run_result *r, uint32_t component)
{
    const char *const *promises = s->world.stack[component].algorithm->promises;
    guint own = 0, all = 0;
    for (guint i = 0; promises && i < r->verdicts->len; i++) {
        const run_verdict *v = &g_array_index(r->verdicts, run_verdict, i);
        all += is_surprise(v);
        own += is_surprise(v) && !v->property->liveness &&
               g_strv_contains(promises, v->property->name);
    }
    return own > 0 && own == all;
}

/* How the run has broken an assumption that can explain a violation or a failure. NULL: it has not.
 * To be freed. */
static char *relevant_breach(const scenario *s, const run_result *r, uint32_t component,
                             const assumption *kind)
{
    uint32_t flag = component_assumes(&s->world.stack[component]) & kind->flag;
    if (flag == DASIM_EVENTUALLY_TIMELY &&
        algorithm_provides(s->world.stack[component].algorithm, LOG_SERVICE_NAME) &&
        !has_connected_majority(r->world)) {
        return NULL; /* no timing lets this log go on */
    }
    if (flag == DASIM_EVENTUALLY_TIMELY && breaks_only_own_safety(s, r, component)) {
        return NULL;
    }
    moment_of_run until = relevant_until(s, r, component, flag);
    return until.record > 0 ? breach_words(r, component, flag, until) : NULL;
}

/* The same for the parameter `drift`, with the words of this assumption. */
static char *drift_breach(const scenario *s, const run_result *r, uint32_t component)
{
    uint32_t flag = component_assumes(&s->world.stack[component]) & DASIM_TIMELY;
    moment_of_run until = relevant_until(s, r, component, flag);
    return until.record > 0 ? drift_words(component, r, until) : NULL;
}

static bool has_relevant_breach(const scenario *s, const run_result *r, uint32_t component)
{
    char *breach = drift_breach(s, r, component);
    for (size_t k = 0; breach == NULL && k < ASSUMPTIONS; k++) {
        breach = relevant_breach(s, r, component, &assumptions[k]);
    }
    const bool has = breach != NULL;
    g_free(breach);
    return has;
}

/* A module rarely asserts something that is false without faults. But a wrong call or a crash is
 * often a plain mistake, unless its node has received the damaged message. */
char *cause_of_failure(const scenario *s, const run_result *r)
{
    const record *m = world_last_damaged(r->world);
    if (!has_failed(r)) {
        return NULL;
    }
    const module_failure *failure = world_failure(r->world);
    const bool is_assertion = failure->error == MODULE_CHECK;
    if (m->number > 0) {
        return g_strdup_printf("%s cause: %s from node %" PRIu32 " to node %" PRIu32
                               " was %s (record %" PRIu64 ").",
                               is_assertion || m->node == failure->node ? "Likely" : "Possible",
                               record_type_name(r->world, m), m->peer, m->node,
                               m->reason == REASON_CORRUPT ? "corrupted" : "changed by a fault",
                               m->number);
    }
    /* The assumptions of other components are listed, too, but need not be the cause. */
    if (!has_relevant_breach(s, r, failure->component)) {
        return NULL;
    }
    return g_strdup_printf(
        is_assertion ? "Likely cause: the run has broken an assumption of %s, see below."
                     : "The run has also broken an assumption of %s, see below; that need not be "
                       "the cause.",
        s->world.stack[failure->component].algorithm->name);
}

/* Timeouts that are off by default are there to survive some losses and crashes, and so is a
 * failure detector or an election for crashes. The declaration keeps the assumption, because they
 * do not help against all of them. Appends "`lease` and its election", or nothing. */
static void append_remedies(GString *text, const component_config *c, uint32_t flag)
{
    const dasim_param *params = c->algorithm->params;
    const dasim_use *uses = c->algorithm->uses;
    for (uint32_t i = 0; params && c->params && params[i].name; i++) {
        if (params[i].timely && params[i].value == 0 && c->params[i] != 0) {
            g_string_append_printf(text, "%s`%s`", text->len > 0 ? " and " : "", params[i].name);
        }
    }
    for (uint32_t i = 0; flag == DASIM_NO_CRASH && uses && uses[i].service; i++) {
        bool is_detector = service_is(uses[i].service, DASIM_DETECTOR);
        if (uses[i].optional && (c->given >> i & 1) &&
            (is_detector || service_is(uses[i].service, DASIM_ELECTION))) {
            g_string_append_printf(text, "%sits %s", text->len > 0 ? " and " : "",
                                   is_detector ? "failure detector" : "election");
        }
    }
}

const char can_fail[] = "can fail if";

char *summary_assumption(const component_config *c, const assumption *kind, const char **verb)
{
    GString *remedies = g_string_new(NULL);
    if ((kind->flag & (DASIM_RELIABLE | DASIM_NO_CRASH)) &&
        assumption_exceptions(c->algorithm, kind->flag) == 0) {
        append_remedies(remedies, c, kind->flag);
    }
    const char *event = kind->flag == DASIM_NO_CRASH ? "a node crashes" : "a message is lost";
    char *words = remedies->len > 0 ? g_strdup_printf("%s, even with %s", event, remedies->str)
                                    : assumption_words(c->algorithm, kind);
    *verb = remedies->len > 0 ? can_fail : "assumes that";
    g_string_free(remedies, TRUE);
    return words;
}

void put_broken(page *p, const scenario *s, uint32_t component, const char *verb, char *words)
{
    char *label = g_strdup_printf("%s %s", s->world.stack[component].algorithm->name, verb);
    gsize line = p->text->len;
    put_remark(p, "broken_assumption", label, words);
    mark_label(p, line, s->stack[component].is_of_user);
    g_free(label);
}

static void put_assumption(page *p, const scenario *s, uint32_t component, const assumption *kind,
                           const char *breach)
{
    const char *verb;
    char *assumed = summary_assumption(&s->world.stack[component], kind, &verb);
    char *words =
        g_strdup_printf("%s; %s%s", assumed, breach,
                        verb == can_fail ? "; the first such fault need not be the cause" : "");
    put_broken(p, s, component, verb, words);
    g_free(assumed);
}

bool has_broken_assumption(const scenario *s, const run_result *r)
{
    bool has = breaches_broken(r->breaches, r->world) != 0;
    for (uint32_t i = 0; i < s->world.stack_size && !has; i++) {
        has = has_relevant_breach(s, r, i);
    }
    return has;
}

bool put_broken_assumptions(page *p, const scenario *s, const run_result *r, uint32_t component)
{
    bool is_broken = false;
    for (size_t k = 0; k < ASSUMPTIONS; k++) {
        char *breach = relevant_breach(s, r, component, &assumptions[k]);
        if (breach) {
            put_assumption(p, s, component, &assumptions[k], breach);
            is_broken = true;
        }
        g_free(breach);
    }
    char *drift = drift_breach(s, r, component);
    if (drift) {
        put_broken(p, s, component, "assumes that", drift);
        is_broken = true;
    }
    return is_broken;
}
