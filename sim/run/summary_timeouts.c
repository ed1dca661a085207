/* Remarks about timeouts that have expired although the other node was up. */
#include "run/summary_causes.h"

#include "base/duration.h"
#include "check/lasting_faults.h"
#include "observe/breaches.h"
#include "observe/suspicions.h"

#include <inttypes.h>
#include <string.h>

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

/* The losses before the wrong suspicion that has led to a violation, and before the latest ones,
 * once for each pair of nodes. Returns the number of these pairs, but stops at the first one that
 * is not named. */
static uint32_t append_lost_heartbeats(GString *text, const run_result *r, const suspicion_log *log,
                                       uint64_t until)
{
    uint64_t pairs[LOSSES_NAMED_MAX];
    uint32_t count = 0;
    const uint32_t all = suspicion_log_count(log, until);
    const uint64_t caused = all > 0 ? violation_by_suspicion(r, log, until) : 0;
    for (uint32_t i = all + (caused > 0); i-- > 0;) {
        const wrong_suspicion *each =
            suspicion_log_get(log, i == all ? suspicion_log_origin(log, caused) - 1 : i);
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

void put_timeouts(page *p, const scenario *s, const run_result *r, uint32_t component,
                  bool has_other_cause)
{
    put_losses(p, s, r, component, has_other_cause);
    put_timeout_rules(p, s, r, component);
    put_short_timeout(p, s, r, component);
    put_suspicions(p, s, r, component);
    put_unmonitored_node(p, s, r, component);
}
