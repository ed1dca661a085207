/* An algorithm keeps its promises only if its assumptions are true. If a property is violated, the
 * summary names the assumptions that the run has broken. It does the same if a module fails. */
#include "run/summary.h"
#include "run/summary_internal.h"

#include "base/duration.h"
#include "base/plural.h"
#include "base/service.h"
#include "check/followups.h"
#include "check/lasting_faults.h"
#include "kernel/backlogs.h"
#include "observe/breaches.h"
#include "observe/suspicions.h"
#include "observe/names.h"
#include "observe/stack_name.h"
#include "plugin/plugin.h"
#include "run/execution.h"
#include "script/external.h"
#include "run/session.h"

#include <inttypes.h>
#include <string.h>

static const moment_of_run whole_run = {UINT64_MAX, INT64_MAX};

/* Does this component promise the property, or one above it? */
static bool is_promised(const world_config *config, uint32_t component, const property *p)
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

/* The moment up to which a fault can be the reason of a violation; record 0: there is no violation.
 * A later fault cannot explain why a safety property is violated. But it can have prevented the end
 * of a wait; so for a liveness property, this moment is not before `of_wait`.
 *
 * A violation counts if the scenario does not expect it, and if the component promises the
 * property, or one above it. `or_unpromised`: or if no component promises the property. */
static moment_of_run last_violation(const world_config *config, uint32_t component,
                                    const GArray *verdicts, bool or_unpromised,
                                    moment_of_run of_wait)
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

/* A missing message can have an effect before the record of its loss or its late arrival. */
static bool is_until(const record *r, moment_of_run until)
{
    bool is_missed = r->kind == RECORD_LOST || r->kind == RECORD_RECEIVE;
    return r->number > 0 &&
           ((is_missed ? r->cause : r->number) <= until.record || r->at <= until.at);
}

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

static char *loss_words(const world *w, const record *r)
{
    return g_strdup_printf("%s from node %" PRIu32 " to node %" PRIu32 " was lost at %s%s",
                           record_type_name(w, r), r->node, r->peer, duration_format(r->at).text,
                           r->reason == REASON_RELAY_DOWN ? " (a node on its fixed route was down)"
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

/* A component such as a log elects a leader, but no property checks that it finds one. */
static bool has_unchecked_election(const world *w, uint32_t component)
{
    return component == world_component(w, DASIM_ELECTION) &&
           !property_fits(&agreement_on_leader, world_config_of(w)->stack[component].algorithm);
}

bool elects_by_itself(const world *w, uint32_t component)
{
    return has_unchecked_election(w, component) &&
           component_timeout(&world_config_of(w)->stack[component]) != 0;
}

/* Without a timeout, it needs a leader only after a request; put_no_requests() names the other
 * case. */
static bool lacks_leader(const run_result *r, uint32_t component)
{
    const world *w = r->world;
    return r->breaches && has_unchecked_election(w, component) &&
           (elects_by_itself(w, component) || breaches_has_request(r->breaches, component)) &&
           shows_no_leader(w, component) && leader_without_disks(w, component) == NOBODY;
}

/* Has it been without a leader for many timeouts at the end of the run, although a majority could
 * vote all that time? Its state shows that, even if it indicates nothing when a node gives up its
 * leader. If no event is left, it stays without one. */
static bool fails_to_elect(const run_result *r, uint32_t component)
{
    enum { TIMEOUTS_MIN = 10 };
    const world *w = r->world;
    const component_config *c = &world_config_of(w)->stack[component];
    if (!lacks_leader(r, component)) {
        return false;
    }
    int64_t since = breaches_disturbances(r->breaches)->changed_at;
    for (uint32_t node = 0; node < world_nodes(w); node++) {
        int64_t led_at = breaches_led_at(r->breaches, node);
        since = led_at > since && is_in_majority(w, node) ? led_at : since;
    }
    int64_t timeout = elects_by_itself(w, component)
                          ? MAX(component_timeout(c), duration_named(c, "spread"))
                          : component_longest_duration(c);
    bool has_waited = timeout > 0 && (world_now(w) - since) / TIMEOUTS_MIN >= timeout;
    return (has_waited || r->no_events_left) && has_connected_majority(w);
}

/* A fault after this moment has made no timeout of the component expire. */
static moment_of_run last_timeout(const run_result *r, uint32_t component)
{
    const GArray *all = r->breaches ? breaches_timeouts(r->breaches, component) : NULL;
    if (all == NULL || all->len == 0) {
        return all ? (moment_of_run){0} : whole_run;
    }
    const moment_of_run end = g_array_index(all, expired_timeout, all->len - 1).end;
    return end.at < INT64_MAX ? end : whole_run;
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
        algorithm_provides(s->world.stack[component].algorithm, "log") &&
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

char *likely_cause(const scenario *s, const run_result *r)
{
    const record *m = world_last_damaged(r->world);
    if (!has_failed(r)) {
        return NULL;
    }
    if (m->number > 0) {
        return g_strdup_printf("%s from node %" PRIu32 " to node %" PRIu32
                               " was %s (record %" PRIu64 ")",
                               record_type_name(r->world, m), m->peer, m->node,
                               m->reason == REASON_CORRUPT ? "corrupted" : "changed by a fault",
                               m->number);
    }
    /* The assumptions of other components are listed, too, but need not be the cause. */
    uint32_t failed = world_failure(r->world)->component;
    if (has_relevant_breach(s, r, failed)) {
        return g_strdup_printf("the run has broken an assumption of %s, see below",
                               s->world.stack[failed].algorithm->name);
    }
    return NULL;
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

static const char can_fail[] = "can fail if";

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

/* Frees the words. */
static void put_broken(page *p, const scenario *s, uint32_t component, const char *verb,
                       char *words)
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

/* The last moment at which a safety property that the component promises is violated, although the
 * scenario does not expect that; record 0: there is none. */
static moment_of_run last_unsafe_moment(const scenario *s, const run_result *r, uint32_t component)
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

enum { LOSSES_NAMED_MAX = 3 };

/* Appends cause number `index`, which counts from 0. `where`: words after "3 losses". */
static void append_losses(GString *text, const world *w, uint32_t index, const record *first,
                          uint64_t count, const char *where)
{
    char *loss = loss_words(w, first);
    g_string_append_printf(text, "; %s%s", index == 0 ? POSSIBLE_CAUSE : ALSO_POSSIBLE, loss);
    if (count > 1) {
        g_string_append_printf(text, ", the first of %" PRIu64 " losses %s", count, where);
    }
    g_free(loss);
}

/* A component that repeats its messages does not assume that they arrive. But its timeouts cannot
 * distinguish a series of losses from a crash. `length`: a shorter series does not count. Returns
 * the number of series. */
static uint32_t append_series(GString *text, const run_result *r, const series_log *log,
                              moment_of_run until, int64_t length)
{
    loss_series named[LOSSES_NAMED_MAX];
    const uint32_t count = series_log_find(log, until, length, named, LOSSES_NAMED_MAX);
    for (uint32_t i = 0; i < MIN(count, LOSSES_NAMED_MAX); i++) {
        append_losses(text, r->world, i, &named[i].first, named[i].count, "between these nodes");
    }
    return count;
}

static void append_losses_before(GString *text, const world *w, uint32_t index,
                                 const wrong_suspicion *suspicion)
{
    char *where = g_strdup_printf("within the timeout that expired at %s",
                                  duration_format(suspicion->when.at).text);
    append_losses(text, w, index, &suspicion->first_loss, suspicion->losses, where);
    g_free(where);
}

/* The losses before the latest wrong suspicions, once for each pair of nodes. Returns the number of
 * these pairs, but stops at the first one that is not named. */
static uint32_t append_lost_heartbeats(GString *text, const run_result *r, const suspicion_log *log,
                                       uint64_t until)
{
    uint64_t pairs[LOSSES_NAMED_MAX];
    uint32_t count = 0;
    for (uint32_t i = suspicion_log_count(log, until); i-- > 0;) {
        const wrong_suspicion *each = suspicion_log_get(log, i);
        const uint64_t pair =
            (uint64_t)MIN(each->node, each->suspected) << 32 | MAX(each->node, each->suspected);
        bool is_new = each->losses > 0;
        for (uint32_t k = 0; k < count; k++) {
            is_new &= pairs[k] != pair;
        }
        if (is_new && count == LOSSES_NAMED_MAX) {
            return count + 1;
        }
        if (is_new) {
            append_losses_before(text, r->world, count, each);
            pairs[count++] = pair;
        }
    }
    return count;
}

/* With `has_other_cause`, only a series counts that has lasted for half a timeout, as for the delay
 * of a message. So it is for a liveness property, whose reason names single losses itself. */
static void put_losses(page *p, const scenario *s, const run_result *r, uint32_t component,
                       bool has_other_cause)
{
    if (r->breaches == NULL) {
        return;
    }
    const series_log *log = breaches_loss_series(r->breaches, component);
    const moment_of_run unsafe = last_unsafe_moment(s, r, component);
    const moment_of_run until =
        unsafe.record > 0
            ? unsafe
            : last_violation(&s->world, component, r->verdicts, false, last_timeout(r, component));
    const int64_t length = has_other_cause || unsafe.record == 0
                               ? component_timeout(&s->world.stack[component]) / 2
                               : 0;
    GString *text = g_string_new("messages are lost until a timeout expires");
    const uint32_t count =
        log ? append_series(text, r, log, until, length)
            : append_lost_heartbeats(text, r, breaches_suspicions(r->breaches, component),
                                     unsafe.record);
    g_string_append(text, count > LOSSES_NAMED_MAX ? "; " MORE_POSSIBLE : "");
    char *words = g_string_free(text, count == 0);
    if (words) {
        put_broken(p, s, component, can_fail, words);
    }
}

/* The verdicts that a longer timeout could change, to be freed. No timeout ends a wait for a fault
 * that never ends. */
static GArray *verdicts_of_timeouts(const run_result *r)
{
    GArray *found = g_array_new(FALSE, FALSE, sizeof(run_verdict));
    for (guint i = 0; i < r->verdicts->len; i++) {
        const run_verdict *v = &g_array_index(r->verdicts, run_verdict, i);
        if (!v->property->liveness || !lasting_faults_exist(r->world)) {
            g_array_append_vals(found, v, 1);
        }
    }
    return found;
}

/* A timeout can have to be much longer than a message and its answer. Only its help says so:
 * "...; must be longer than two rounds; ...". It matters only if a timer has expired, and if
 * the run was long enough for this timeout. */
static void put_timeout_rules(page *p, const scenario *s, const run_result *r, uint32_t component)
{
    const component_config *c = &s->world.stack[component];
    const dasim_param *params = c->algorithm->params;
    if (r->breaches == NULL) {
        return;
    }
    GArray *verdicts = verdicts_of_timeouts(r);
    moment_of_run until = last_violation(&s->world, component, verdicts, true, whole_run);
    g_array_free(verdicts, TRUE);
    if (until.record == 0 ||
        !breaches_overlaps_timeout(r->breaches, component, 0, whole_run, until.record)) {
        return;
    }
    const char *caveat =
        world_is_split(r->world) && breaches_disturbances(r->breaches)->changed_at <= until.at
            ? "; but no timeout is long enough if the partition is the cause and never ends"
            : "";
    for (uint32_t i = 0; params && c->params && params[i].name; i++) {
        const char *rule = timeout_rule(&params[i]);
        const int64_t timeout = rule ? param_duration(c, i) : 0;
        if (timeout > 0 && can_have_expired(r, timeout, until.at)) {
            put_remark(p, "timeout_rule", "check the timeout",
                       g_strdup_printf("`%s` of %s is %s, and %.*s%s", params[i].name,
                                       c->algorithm->name, duration_format(timeout).text,
                                       (int)strcspn(rule, ";"), rule, caveat));
        }
    }
}

/* Such a failure detector suspects live nodes without any fault, even if all properties hold. */
static void put_short_timeout(page *p, const scenario *s, const run_result *r, uint32_t component)
{
    const component_config *c = &s->world.stack[component];
    int64_t timeout = component_timeout(c), interval = timing_interval(c);
    if (timeout > 0 && timeout <= interval && r->breaches &&
        breaches_disturbances(r->breaches)->suspicion.number > 0) {
        put_remark(p, "short_timeout", "check the timeout",
                   g_strdup_printf("%s has suspected live nodes; its timeout is %s, but must be "
                                   "longer than its `interval` of %s",
                                   c->algorithm->name, duration_format(timeout).text,
                                   duration_format(interval).text));
    }
}

uint32_t count_refusing_disks(const world *w, uint32_t *first)
{
    uint32_t count = 0;
    *first = NOBODY;
    for (uint32_t node = 0; node < world_nodes(w); node++) {
        if (world_disk_refuses(w, node) && count++ == 0) {
            *first = node;
        }
    }
    return count;
}

/* All properties of such a component can hold, although it has no leader. */
static void put_failed_elections(page *p, const scenario *s, const run_result *r,
                                 uint32_t component)
{
    if (!fails_to_elect(r, component)) {
        return;
    }
    int64_t changed_at = breaches_disturbances(r->breaches)->changed_at;
    GString *text = g_string_new(s->world.stack[component].algorithm->name);
    g_string_append(text, " has no leader at the end, or only one without a majority, although a "
                          "majority has been connected ");
    if (changed_at > 0) {
        g_string_append_printf(text, "at least since the last fault or repair, at %s",
                               duration_format(changed_at).text);
    } else {
        g_string_append(text, "since the start");
    }
    if (!elects_by_itself(r->world, component)) {
        g_string_append(text, "; it has no timeout that starts an election");
    }
    put_remark(p, "no_leader", "no leader", g_string_free(text, FALSE));
}

/* The same if too few nodes can vote. Other faults show in the lost messages, but a node that
 * cannot store its vote sends nothing. */
static void put_refusing_disks(page *p, const scenario *s, const run_result *r, uint32_t component)
{
    uint32_t first, count = count_refusing_disks(r->world, &first);
    if (count == 0 || !lacks_leader(r, component) || has_connected_majority(r->world) ||
        !has_active_majority(r->world)) {
        return;
    }
    GString *text = g_string_new(s->world.stack[component].algorithm->name);
    g_string_append_printf(text,
                           " has no leader at the end, or only one without a majority; a "
                           "node must store its vote, but node %" PRIu32,
                           first);
    if (count > 1) {
        g_string_append_printf(text, " and %" PRIu32 " more", count - 1);
    }
    g_string_append(text, count > 1 ? " cannot write to their disks" : " cannot write to its disk");
    put_remark(p, "no_leader", "no leader", g_string_free(text, FALSE));
}

/* The same if no node has links to a majority. Such a component tolerates the lost messages, so
 * the run does not end at the first missing link. */
static void put_too_few_links(page *p, const scenario *s, const run_result *r, uint32_t component)
{
    if (s->world.network.forwards || !lacks_leader(r, component)) {
        return;
    }
    for (uint32_t node = 0; node < world_nodes(r->world); node++) {
        uint32_t links;
        world_neighbours(r->world, node, &links);
        if (links + 1 > world_nodes(r->world) / 2) {
            return;
        }
    }
    put_remark(p, "no_leader", "no leader",
               g_strdup_printf("%s has no leader at the end; no node has links to a majority: "
                               "choose another topology or routing" GLUE "=" GLUE "\"shortest\"",
                               s->world.stack[component].algorithm->name));
}

/* A leader can keep its role without a disk, because its heartbeats store nothing. */
static void put_leader_without_disks(page *p, const scenario *s, const run_result *r,
                                     uint32_t component)
{
    const world *w = r->world;
    uint32_t leader =
        has_unchecked_election(w, component) ? leader_without_disks(w, component) : NOBODY;
    if (leader != NOBODY) {
        put_remark(
            p, "leader_without_disks", "leader cannot store",
            g_strdup_printf("node %" PRIu32 " leads %s at the end, but %s", leader,
                            s->world.stack[component].algorithm->name,
                            world_disk_is_broken(w, leader)
                                ? "it cannot write to its disk"
                                : "it reaches no majority of nodes that can write to their disks"));
    }
}

/* The same if no leader lasts. A fault can also be the reason of a new leader, so the words are
 * only about the parameters. */
static void put_rare_heartbeat(page *p, const scenario *s, const run_result *r, uint32_t component)
{
    const component_config *c = &s->world.stack[component];
    int64_t timeout = duration_named(c, "timeout"), heartbeat = duration_named(c, "heartbeat");
    if (timeout == 0 || r->metrics == NULL || r->metrics->leaders <= 1 ||
        component != world_component(r->world, DASIM_ELECTION)) {
        return;
    }
    if (timeout <= heartbeat) {
        put_remark(p, "short_timeout", "check the timeout",
                   g_strdup_printf("`timeout` of %s is %s, but must be longer than its `heartbeat` "
                                   "of %s, or followers can replace a leader that works",
                                   c->algorithm->name, duration_format(timeout).text,
                                   duration_format(heartbeat).text));
    } else if (heartbeat == 0 && algorithm_provides(c->algorithm, "log") &&
               has_duration_named(c, "heartbeat")) {
        put_remark(p, "short_timeout", "check the timeout",
                   g_strdup_printf("`heartbeat` of %s is 0, so followers can replace a leader that "
                                   "has nothing to send for the `timeout` of %s",
                                   c->algorithm->name, duration_format(timeout).text));
    }
}

typedef struct oldest_search {
    const world *world;
    record found; /* number 0: none yet */
} oldest_search;

static void keep_oldest(void *context, const record *send)
{
    oldest_search *s = context;
    if ((s->found.number == 0 || send->number < s->found.number) &&
        !world_is_paused(s->world, send->peer) && !record_passes_service(s->world, send)) {
        s->found = *send;
    }
}

/* The reason of a wait knows only the latest messages, but the world has all undelivered ones. */
static void put_old_message(page *p, const run_result *r)
{
    bool waits = false;
    for (guint i = 0; i < r->verdicts->len; i++) {
        const run_verdict *v = &g_array_index(r->verdicts, run_verdict, i);
        waits |= v->property->liveness && !v->as_expected && v->finding.reason &&
                 !strstr(v->finding.reason, NOT_DELIVERED);
    }
    oldest_search s = {.world = r->world};
    record refused;
    if (waits && !world_seems_stuck(r->world) && world_now(r->world) > 0 &&
        !world_refuses(r->world, &refused)) {
        world_each_undelivered(r->world, keep_oldest, &s);
    }
    const record *m = &s.found;
    if (m->number > 0 && world_records(r->world) - m->number > BACKLOG_RECORDS) {
        put_remark(p, "old_message", "old message",
                   g_strdup_printf("the %s from node %" PRIu32 " to node %" PRIu32
                                   " (record %" PRIu64 ") " NOT_DELIVERED
                                   "; it is the oldest such message, and need not be the cause",
                                   record_type_name(r->world, m), m->node, m->peer, m->number));
    }
}

/* Such a message looks as if it was lost: it has no RECEIVE. */
static void put_refused(page *p, const run_result *r)
{
    const module_failure *failure = world_failure(r->world);
    const bool has_failed_in_accepts = failure && failure->function == ACCEPTS;
    bool is_broken = false;
    record m;
    for (guint i = 0; i < r->verdicts->len; i++) {
        is_broken |= !g_array_index(r->verdicts, run_verdict, i).as_expected;
    }
    if ((is_broken || r->no_events_left) && !has_failed_in_accepts && world_refuses(r->world, &m)) {
        const char *name = world_config_of(r->world)->stack[m.component].algorithm->name;
        char *words =
            g_strdup_printf("the %s from node %" PRIu32 " (record %" PRIu64 ") has arrived at node "
                            "%" PRIu32 ", but `accepts` of %s still returns false or nothing "
                            "for it, instead of true",
                            record_type_name(r->world, &m), m.node, m.number, m.peer, name);
        put_remark(p, "not_accepted", "not accepted", words);
    }
}

static void append_change(GString *text, const world *w, const record *receive)
{
    g_string_append_printf(text, "the %s from node %" PRIu32 " to node %" PRIu32 " at %s",
                           record_type_name(w, receive), receive->peer, receive->node,
                           duration_format(receive->at).text);
}

/* The reason of a safety property names no fault, and no flag of `assumes` excludes lies. */
static void put_changes(page *p, const scenario *s, const run_result *r)
{
    const disturbances *d = r->breaches ? breaches_disturbances(r->breaches) : NULL;
    if (d == NULL || d->changes == 0) {
        return;
    }
    GString *text = g_string_new(NULL);
    append_grouped(text, d->changes);
    g_string_append(text, d->changes > 1 ? ", first " : ": ");
    append_change(text, r->world, &d->change);
    bool needs_key = s->world.byzantine.count > 0;
    for (guint i = 0; i < r->verdicts->len; i++) {
        const run_verdict *v = &g_array_index(r->verdicts, run_verdict, i);
        needs_key |= v->property->knows_byzantine;
    }
    const record *lie = &d->change_of_correct;
    if (needs_key && lie->number > 0) {
        if (lie->number != d->change.number) {
            g_string_append(text, ", and later ");
            append_change(text, r->world, lie);
        }
        g_string_append_printf(text,
                               "; node %" PRIu32
                               " is not in `byzantine`, so the properties count it as correct",
                               lie->peer);
    }
    put_remark(p, "changed_messages", "changed messages", g_string_free(text, FALSE));
}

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

/* breaches_broken() does not know the assumptions about time. */
static bool has_broken_assumption(const scenario *s, const run_result *r)
{
    bool has = breaches_broken(r->breaches, r->world) != 0;
    for (uint32_t i = 0; i < s->world.stack_size && !has; i++) {
        has = has_relevant_breach(s, r, i);
    }
    return has;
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

/* The last violation of a safety property, up to the record `until`, to which a suspicion is known
 * to have led. Returns its record; 0: there is none. */
static uint64_t violation_by_suspicion(const run_result *r, const suspicion_log *log,
                                       uint64_t until)
{
    uint64_t last = 0;
    for (guint i = 0; i < r->verdicts->len; i++) {
        const run_verdict *v = &g_array_index(r->verdicts, run_verdict, i);
        if (is_surprise(v) && !v->property->liveness && v->finding.record <= until &&
            suspicion_log_origin(log, v->finding.record) > 0) {
            last = MAX(last, v->finding.record);
        }
    }
    return last;
}

static void append_suspicion(GString *text, const char *before, const wrong_suspicion *suspicion)
{
    g_string_append_printf(text, "%snode %" PRIu32 " suspected node %" PRIu32 " at %s", before,
                           suspicion->node, suspicion->suspected,
                           duration_format(suspicion->when.at).text);
}

/* Begins with the one that has led to the violation, or else with the latest one before it. If
 * there is none, a wait can still last because of the first one after its beginning. */
static void put_suspicions(page *p, const scenario *s, const run_result *r, uint32_t component)
{
    enum { NAMED_MAX = 3 };
    if (r->breaches == NULL) {
        return;
    }
    moment_of_run begin =
        last_violation(&s->world, component, r->verdicts, true, (moment_of_run){0});
    moment_of_run end = last_violation(&s->world, component, r->verdicts, true, whole_run);
    const suspicion_log *log = breaches_suspicions(r->breaches, component);
    if (suspicion_log_count(log, end.record) == 0) {
        return;
    }
    const suspicion_log *of_paused = breaches_suspicions_of_paused(r->breaches, component);
    if (violation_by_suspicion(r, log, begin.record) == 0 &&
        violation_by_suspicion(r, of_paused, begin.record) > 0) {
        log = of_paused;
    }
    const uint32_t before = suspicion_log_count(log, begin.record);
    const uint64_t caused = violation_by_suspicion(r, log, begin.record);
    const uint32_t count = caused > 0 ? suspicion_log_origin(log, caused) : MAX(before, 1);
    const wrong_suspicion *blamed = suspicion_log_get(log, count - 1);
    GString *text = g_string_new(s->world.stack[component].algorithm->name);
    append_suspicion(text, " on ", blamed);
    g_string_append(text, log == of_paused ? ", although that node was only paused"
                                           : ", although that node was up");
    for (uint32_t i = 1; i < MIN(count, NAMED_MAX); i++) {
        append_suspicion(text, i == 1 ? "; before that, " : ", and ",
                         suspicion_log_get(log, count - 1 - i));
    }
    if (count > NAMED_MAX) {
        int64_t first = suspicion_log_get(log, 0)->when.at;
        if (suspicion_log_count(of_paused, end.record) > 0) {
            first = MIN(first, suspicion_log_get(of_paused, 0)->when.at);
        }
        g_string_append_printf(text, "; the first wrong suspicion was at %s",
                               duration_format(first).text);
    }
    const uint64_t unsafe = last_unsafe_moment(s, r, component).record;
    if (blamed->losses > 0 && blamed->when.record > unsafe) {
        append_losses_before(text, r->world, 0, blamed); /* put_losses() has not named them */
    }
    if (before > count) {
        const wrong_suspicion *latest = suspicion_log_get(log, before - 1);
        append_suspicion(text, "; later, ", latest);
        if (latest->losses > 0 && latest->when.record > MAX(unsafe, caused)) {
            append_losses_before(text, r->world, 0, latest); /* for another, later violation */
        }
    }
    put_remark(p, "wrong_suspicion", "wrong suspicion", g_string_free(text, FALSE));
}

/* The first node that is up and has no link to this one; NOBODY: there is none. */
static uint32_t first_without_link(const world *w, uint32_t to)
{
    uint32_t links;
    world_neighbours(w, to, &links);
    for (uint32_t node = 0; links + 1 < world_nodes(w) && node < world_nodes(w); node++) {
        if (node != to && world_is_up(w, node) && !world_has_link(w, to, node)) {
            return node;
        }
    }
    return NOBODY;
}

/* A detector that monitors only neighbours can let other nodes wait for a crashed node forever. */
static void put_unmonitored_node(page *p, const scenario *s, const run_result *r,
                                 uint32_t component)
{
    const component_config *c = &s->world.stack[component];
    bool waits = false;
    for (guint i = 0; i < r->verdicts->len; i++) {
        const run_verdict *v = &g_array_index(r->verdicts, run_verdict, i);
        waits |= is_surprise(v) && v->property->liveness;
    }
    if (!waits || timing_interval(c) == 0 || !is_switched_off(c, "all_nodes")) {
        return;
    }
    for (uint32_t node = 0; node < world_nodes(r->world); node++) {
        const bool is_down = !world_is_up(r->world, node);
        const uint32_t other = is_down || world_is_paused(r->world, node)
                                   ? first_without_link(r->world, node)
                                   : NOBODY;
        if (other != NOBODY) {
            put_remark(p, "unmonitored_node", "not monitored",
                       g_strdup_printf("node %" PRIu32 " is %s, but %s on node %" PRIu32
                                       " monitors only its neighbours: set all_nodes" GLUE "=" GLUE
                                       "true%s",
                                       node, is_down ? "down" : "paused", c->algorithm->name, other,
                                       s->world.network.forwards ? ""
                                                                 : " and routing" GLUE "=" GLUE
                                                                   "\"shortest\""));
            return;
        }
    }
}

/* `is_whole`: the crashes that lose all stable storage; otherwise those with unsynced writes. */
static void put_storage_losses(page *p, const run_result *r, uint32_t component, const char *name,
                               moment_of_run until, bool is_whole)
{
    uint32_t all, count = 0;
    const storage_loss *losses = breaches_storage_losses(r->breaches, &all);
    const record *first = NULL, *last = NULL;
    for (uint32_t i = 0; i < all && is_until(&losses[i].crash, until); i++) {
        if ((losses[i].components >> component & 1) &&
            (losses[i].crash.type == STABLE_LOST) == is_whole) {
            last = &losses[i].crash;
            first = count++ == 0 ? last : first;
        }
    }
    if (count == 0) {
        return;
    }
    GString *text = g_string_new(NULL);
    g_string_printf(text, "node %" PRIu32 " %s at %s, and %s can need %s", last->node,
                    is_whole ? "lost it" : "crashed with unsynced writes",
                    duration_format(last->at).text, name, is_whole ? "it" : "them");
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

/* The same for a wait after a crash, which the reason of the verdict already names. */
static void put_unsurvived_crash(page *p, const scenario *s, const run_result *r)
{
    for (uint32_t i = s->world.stack_size; r->breaches && i-- > 0;) {
        const char *name = s->world.stack[i].algorithm->name;
        record crash;
        if (last_violation(&s->world, i, r->verdicts, false, whole_run).record > 0) {
            if (is_to_blame(s, r, i) && breaches_find(r->breaches, i, DASIM_NO_CRASH, &crash)) {
                put_remark(p, "unexplained_violation", "conditions",
                           g_strdup_printf("%s survives crashes only under the conditions that "
                                           "`dasim" GLUE "doc" GLUE "%s` names",
                                           name, name));
            }
            return;
        }
    }
}

void put_assumptions(page *p, const scenario *s, const run_result *r)
{
    put_doubts(p, s, r);
    put_weak_tests(p, s, r);
    const gsize before_causes = p->text->len;
    put_changes(p, s, r);
    put_refused(p, r);
    put_old_message(p, r);
    put_stray_answer(p, s, r);
    put_ignored_indication(p, s, r);
    for (size_t i = 0; i < G_N_ELEMENTS(needed_indications); i++) {
        put_missing_indication(p, s, r, &needed_indications[i]);
    }
    put_unhandled_indication(p, s, r);
    put_wrong_request(p, s, r);
    put_guessed_pairs(p, r);
    for (uint32_t i = 0; i < s->world.stack_size; i++) {
        bool is_explained = false;
        put_missing_suspicion(p, s, r, i);
        put_uncounted_failure(p, s, r, i);
        put_failed_elections(p, s, r, i);
        put_refusing_disks(p, s, r, i);
        put_too_few_links(p, s, r, i);
        put_leader_without_disks(p, s, r, i);
        put_rare_heartbeat(p, s, r, i);
        for (size_t k = 0; k < ASSUMPTIONS; k++) {
            char *breach = relevant_breach(s, r, i, &assumptions[k]);
            if (breach) {
                put_assumption(p, s, i, &assumptions[k], breach);
                is_explained = true;
            }
            g_free(breach);
        }
        char *drift = drift_breach(s, r, i);
        if (drift) {
            put_broken(p, s, i, "assumes that", drift);
            is_explained = true;
        }
        put_losses(p, s, r, i, is_explained);
        put_timeout_rules(p, s, r, i);
        put_short_timeout(p, s, r, i);
        put_suspicions(p, s, r, i);
        put_unmonitored_node(p, s, r, i);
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
