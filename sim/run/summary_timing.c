/*
 * What can have made a timeout wrong? One run cannot prove it. So each pause and step before the
 * violation is a possible cause if it is large enough and its node was not idle. Those that fit two
 * holders of a lease are named first, then the latest ones, then the clocks that changed the length
 * of a timeout most, and then the slowest message, unless a pause explains its delay. A clock that
 * fits a wrong suspicion comes before all of them. The clock of a node that had no part in the run
 * does not count, nor does a rate after the violation.
 * The last one is a message that is not delivered at the end, if it is already slower.
 * A message, or a pause that has ended, counts only if it overlaps the wait for a timeout.
 */
#include "run/summary.h"
#include "run/summary_internal.h"

#include "base/duration.h"
#include "base/map.h"
#include "kernel/short_timers.h"
#include "script/units.h"
#include "observe/breaches.h"
#include "observe/names.h"
#include "observe/suspicions.h"
#include "plugin/plugin.h"

#include <inttypes.h>
#include <string.h>

enum { FAULTS_NAMED_MAX = 3 };
/* If it is not known how much of a timeout is needed, an error of this part of it can matter. */
enum { UNKNOWN_MARGIN = 10 };

typedef struct period {
    char words[64];
} period;

typedef struct timing {
    uint32_t component;
    const component_config *config;
    int64_t until;       /* the time of the violation */
    int64_t timeout;     /* 0: the declaration of the component shows none */
    int64_t interval;    /* between two heartbeats of a failure detector; 0: there is none */
    int64_t slowest;     /* delay of a message */
    int64_t fastest;     /* the same */
    int64_t usual;       /* the same; see summary_doubts_timing() */
    period period;       /* of `slowest`, if the run or its metrics have another maximum */
    int64_t slack;       /* a shorter pause is harmless */
    int64_t clock_slack; /* and so is a smaller step of a clock */
    int64_t drift_slack; /* or a smaller error from its rate */
    int64_t drift;       /* in ppb, that the component allows for; -1: it has no `drift` */
    bool is_monotonic;   /* the component only measures durations */
    bool sees_steps;
    bool has_overdue;     /* a message that is still in flight is slower than `slowest` */
    bool has_only_timers; /* `timeout` is the shortest of them; the component reads no clock */
    bool was_right; /* a failure detector that has suspected no running node until the violation */
} timing;

static const int64_t *find_param(const component_config *c, uint32_t unit, const char *name)
{
    const dasim_param *params = c->algorithm->params;
    for (uint32_t i = 0; params && c->params && params[i].name; i++) {
        if (params[i].unit == unit && g_str_equal(params[i].name, name)) {
            return &c->params[i];
        }
    }
    return NULL;
}

bool has_duration_named(const component_config *c, const char *name)
{
    return find_param(c, DASIM_DURATION, name) != NULL;
}

bool is_switched_off(const component_config *c, const char *name)
{
    const int64_t *found = find_param(c, DASIM_SWITCH, name);
    return found && *found == 0;
}

int64_t duration_named(const component_config *c, const char *name)
{
    const int64_t *found = find_param(c, DASIM_DURATION, name);
    return found ? *found : 0;
}

int64_t timing_interval(const component_config *c)
{
    return algorithm_sends_heartbeats(c->algorithm) ? duration_named(c, "interval") : 0;
}

static int64_t allowed_drift(const component_config *c)
{
    const int64_t *drift = find_param(c, DASIM_RATIO, "drift");
    return drift && duration_named(c, "lease") > 0 && component_assumes(c) & DASIM_TIMELY ? *drift
                                                                                          : -1;
}

/* Record 0: no verdict is a surprise. */
static moment_of_run last_violation(const run_result *r)
{
    moment_of_run last = {0};
    for (guint i = 0; i < r->verdicts->len; i++) {
        const run_verdict *v = &g_array_index(r->verdicts, run_verdict, i);
        if (is_surprise(v)) {
            take_later(&last, (moment_of_run){v->finding.record, v->finding.at});
        }
    }
    return last;
}

/* A violation of liveness can have causes after the moment that its verdict names. */
static period period_of(const run_result *r, slow_message slowest, int64_t until)
{
    const metrics *m = r->metrics;
    if (slowest.delay < metrics_slowest_until(m, until).delay) {
        return (period){"during the wait for a timeout, "};
    }
    if (slowest.delay < metrics_slowest_until(m, INT64_MAX).delay) {
        const moment_of_run violation = last_violation(r);
        const bool is_later = violation.record > 0 && violation.at < until;
        period p;
        g_snprintf(p.words, sizeof p.words, "%suntil %s, ",
                   slowest.delay > until - slowest.sent_at ? "among those sent " : "",
                   is_later ? duration_format(until).text : "the violation");
        return p;
    }
    if (slowest.delay <= histogram_max(m->delay)) {
        return (period){""};
    }
    return slowest.sent_at < m->warm_up ? (period){"in the warm-up, "}
                                        : (period){"after the measured part of the run, "};
}

const char *timeout_rule(const dasim_param *param)
{
    const char *rule = param->timely && param->help ? strstr(param->help, "; must ") : NULL;
    return rule ? rule + strlen("; ") : NULL;
}

static bool has_timeout_rule(const component_config *c)
{
    const dasim_param *params = c->algorithm->params;
    bool has = false;
    for (uint32_t i = 0; params && c->params && params[i].name; i++) {
        has |= c->params[i] != 0 && timeout_rule(&params[i]) != NULL;
    }
    return has;
}

static bool measures_time(const world *w, uint32_t component)
{
    const component_config *c = &world_config_of(w)->stack[component];
    return algorithm_has_timers(c->algorithm) || component_timeout(c) > 0 ||
           world_has_read_clock(w, component);
}

static timing timing_of(uint32_t component, const run_result *r, int64_t until)
{
    const component_config *c = &world_config_of(r->world)->stack[component];
    const slow_message slowest = metrics_slowest_until(r->metrics, until);
    timing t = {.component = component,
                .until = until,
                .config = c,
                .timeout = component_timeout(c),
                .interval = timing_interval(c),
                .drift = allowed_drift(c),
                .slowest = slowest.delay,
                .fastest = metrics_all_delays(r->metrics).min,
                .period = period_of(r, slowest, until)};
    int64_t half = t.timeout / 2;
    int64_t delay = t.slowest < half ? t.slowest : t.fastest; /* a pause can have delayed it */
    /* At most half of the timeout, because it can be meant for more than two messages. */
    t.slack = delay < half ? MIN(half, t.timeout - 2 * delay) : half;
    /* Two clocks measure a lease, and only a message lies between their ends. */
    t.clock_slack = duration_named(c, "lease") > 0 ? MIN(t.slack, t.fastest) : t.slack;
    /* The interval between two heartbeats uses up a part of the timeout. */
    if (t.timeout > t.interval) {
        t.clock_slack = MIN(t.clock_slack, t.timeout - t.interval);
    }
    /* The margin is unknown if the timeout is meant for a whole round, or if messages are slow. */
    const bool has_margin = t.interval > 0 || (t.slowest < half && !has_timeout_rule(c));
    t.drift_slack = has_margin ? t.clock_slack : MIN(t.clock_slack, t.timeout / UNKNOWN_MARGIN);
    const record *suspicion = &breaches_disturbances(r->breaches)->suspicion;
    t.was_right = algorithm_provides(c->algorithm, DASIM_DETECTOR) &&
                  (suspicion->number == 0 || suspicion->at > until);
    t.is_monotonic = c->algorithm->assumes & DASIM_MONOTONIC_CLOCK;
    t.sees_steps = (!t.is_monotonic || world_config_of(r->world)->clocks.lacks_monotonic) &&
                   (measures_time(r->world, component) || world_config_of(r->world)->processes > 0);
    return t;
}

/* The clock of a node as a possible cause. */
typedef struct wrong_clock {
    uint32_t node;
    bool fits_suspicion;
    bool is_unlikely; /* it is slow, but lengthens neither a lease nor an interval */
    bool fits_lease;  /* it is slow at the first of two holders, or fast at their coordinator */
    bool is_estimate; /* the rate has changed, and the start of the timeout is not known */
    int64_t timeout;  /* that the clock has changed, in local time */
    int64_t length;   /* the same in simulated time */
    int64_t error;    /* by which the timeout was too short or too long */
} wrong_clock;

/* The time between two heartbeats of the node, in simulated time. */
static int64_t interval_of(const timing *t, const wrong_clock *c)
{
    const __int128 scaled = (__int128)t->interval * c->length / t->timeout;
    return (int64_t)MIN(scaled, INT64_MAX);
}

/* Without losses, a slow clock makes no suspicion wrong while its heartbeats arrive within half of
 * the timeout. The other half is left for a fast clock of the receiver. */
static bool beats_in_time(const timing *t, const wrong_clock *c)
{
    return t->interval > 0 && c->length > t->timeout &&
           interval_of(t, c) < t->timeout / 2 - t->slowest;
}

/* Measures a timeout that ends at the time `at`, or should end then. A change of the rate after the
 * violation does not count. Returns true if `drift` allows for its mean rate. */
static bool measure(const timing *t, const clock_history *h, int64_t at, wrong_clock *c)
{
    const int64_t start = MAX(clock_history_start(h, c->node, at, t->timeout), at - t->timeout);
    const int64_t gain = clock_history_gain(h, c->node, start, at);
    const __int128 billion = 1000000000, rate = billion + clock_history_drift(h, c->node, at);
    const __int128 passed = at - start,
                   length = clock_history_length(h, c->node, start, t->timeout, MAX(at, t->until));
    c->timeout = t->timeout;
    c->length = (int64_t)length;
    const int64_t earliest = clock_history_start(h, c->node, at, t->timeout);
    const __int128 longer = at - earliest,
                   shown = longer + clock_history_gain(h, c->node, earliest, at);
    c->is_estimate = ABS(t->timeout * longer / MAX(shown, 1) - length) > length / 500;
    /* A slow clock needs longer to make up what it has lost. */
    c->error =
        (int64_t)MIN(ABS(gain) * billion / (gain < 0 ? MIN(rate, billion) : billion), INT64_MAX);
    return t->drift > 0 && ABS(gain) - 1 <= passed * t->drift / billion;
}

/* Has the clock made this timeout wrong? */
static bool was_wrong(const timing *t, const clock_history *h, int64_t at, wrong_clock *c)
{
    const bool is_allowed = measure(t, h, at, c);
    const bool is_large = c->error > 1 && c->error >= t->drift_slack - 1; /* 1 ns: rounding */
    return is_large && !is_allowed && !beats_in_time(t, c);
}

/* A node suspects too early if its own clock is fast, or that of the other node is slow. */
static bool fits_suspicion(const timing *t, const breaches *b, moment_of_run until, wrong_clock *c)
{
    const disturbances *d = breaches_disturbances(b);
    return d->suspicion.number > 0 && d->suspicion.at <= until.at &&
           was_wrong(t, breaches_clocks(b), d->suspicion.at, c) &&
           c->node == (c->length < t->timeout ? d->suspicion.node : d->suspected);
}

/* Lost heartbeats can leave a part of the timeout, so that they explain a suspicion only together
 * with the clocks. Of the two clocks, one then uses up at least half of this rest. */
static bool adds_to_losses(const timing *t, const clock_history *h, const wrong_suspicion *s,
                           wrong_clock *c)
{
    const __int128 intervals = (__int128)s->losses + s->later_losses + 1;
    const __int128 rest = t->timeout - intervals * t->interval;
    if (s->losses == 0 || t->interval == 0 || rest <= 0 ||
        (c->node != s->node && c->node != s->suspected)) {
        return false;
    }
    const bool is_allowed = measure(t, h, s->when.at, c);
    const __int128 used =
        c->node == s->node ? t->timeout - c->length : intervals * (interval_of(t, c) - t->interval);
    return !is_allowed && 2 * used >= rest;
}

/* The same for the latest ones of the first `count` wrong suspicions. */
static bool adds_to_latest_losses(const timing *t, const breaches *b, uint32_t count,
                                  wrong_clock *c)
{
    const suspicion_log *log = breaches_suspicions(b, t->component);
    for (uint32_t i = 0; i < MIN(count, FAULTS_NAMED_MAX); i++) {
        if (adds_to_losses(t, breaches_clocks(b), suspicion_log_get(log, count - 1 - i), c)) {
            return true;
        }
    }
    return false;
}

/* If the component has only timers, a clock matters only if one of them has expired on its node.
 * `step`: the record of a step that must fall into the time of that timer; 0: the rate counts. */
static bool clock_matters(const timing *t, const breaches *b, uint32_t node, uint64_t step)
{
    const GArray *all = t->has_only_timers ? breaches_timeouts(b, t->component) : NULL;
    bool matters = all == NULL;
    for (guint i = 0; !matters && i < all->len; i++) {
        const expired_timeout *each = &g_array_index(all, expired_timeout, i);
        matters = each->end.at == INT64_MAX ||
                  (each->node == node &&
                   (step == 0 || (each->begin.record < step && step < each->end.record)));
    }
    return matters;
}

/* Replaces *worst if the clock has made the timeout that ends at this time more wrong. */
static void keep_worst(const timing *t, const clock_history *h, int64_t at, wrong_clock *worst)
{
    wrong_clock c = *worst;
    if (was_wrong(t, h, at, &c) && c.error > worst->error + worst->error / 100) {
        *worst = c;
    }
}

/* Finds the timeout that has expired on c->node, and that its clock has shortened most. */
static bool find_short_timeout(const timing *t, const breaches *b, moment_of_run until,
                               wrong_clock *c)
{
    const GArray *all = breaches_timeouts(b, t->component);
    c->error = 0;
    for (guint i = all ? all->len : 0; i-- > 0;) {
        const expired_timeout *each = &g_array_index(all, expired_timeout, i);
        if (each->node == c->node && each->end.record <= until.record && each->end.at <= until.at) {
            keep_worst(t, breaches_clocks(b), each->end.at, c);
        }
    }
    return c->error > 0 && c->length < c->timeout;
}

/* Finds the timeout that the clock of c->node has changed most, at the times that matter: at the
 * violation, or when a timeout of any node expired. Of similar ones, the latest counts. */
static bool find_wrong_timeout(const timing *t, const breaches *b, moment_of_run until,
                               wrong_clock *c)
{
    const clock_history *h = breaches_clocks(b);
    c->error = 0;
    keep_worst(t, h, until.at, c);
    const GArray *all = breaches_timeouts(b, t->component);
    int64_t known_until = all ? INT64_MAX : 0;
    guint count = all ? all->len : 0;
    if (count > 1 && g_array_index(all, expired_timeout, count - 1).end.at == INT64_MAX) {
        count--;
        known_until = g_array_index(all, expired_timeout, count - 1).end.at;
    }
    /* After that, a timeout can have expired at any time. */
    for (int64_t at = until.at; at > known_until;
         at = clock_history_change_before(h, c->node, at)) {
        keep_worst(t, h, at, c);
    }
    const bool is_steady = clock_history_change_before(h, c->node, until.at) <= 0;
    while (count-- > 0 && !(is_steady && c->error > 0)) {
        const moment_of_run end = g_array_index(all, expired_timeout, count).end;
        if (end.record <= until.record && end.at <= until.at) {
            keep_worst(t, h, end.at, c);
        }
    }
    return c->error > 0;
}

/* If the component reads no clock, a fast clock matters only through the timers of its own node
 * that have expired. A slow one matters when those of other nodes expire. */
static bool find_effect(const timing *t, const run_result *r, moment_of_run until, wrong_clock *c)
{
    const GArray *all = breaches_timeouts(r->breaches, t->component);
    const bool knows_all =
        all && all->len > 0 && g_array_index(all, expired_timeout, all->len - 1).end.at < INT64_MAX;
    if (!knows_all || world_has_read_clock(r->world, t->component)) {
        return find_wrong_timeout(t, r->breaches, until, c);
    }
    return find_short_timeout(t, r->breaches, until, c) ||
           (find_wrong_timeout(t, r->breaches, until, c) && c->length > c->timeout);
}

/* Is the clock wrong enough at any time? This saves the search for most clocks of a large run. */
static bool can_be_wrong(const timing *t, const clock_history *h, uint32_t node)
{
    const __int128 billion = 1000000000, ppb = clock_history_largest(h, node);
    return t->timeout * ppb / (billion - ppb) + 4 >= t->drift_slack;
}

static int compare_clocks(const void *left, const void *right)
{
    const wrong_clock *a = left, *b = right;
    if (a->fits_lease != b->fits_lease) {
        return a->fits_lease ? -1 : 1;
    }
    if (a->is_unlikely != b->is_unlikely) {
        return a->is_unlikely ? 1 : -1;
    }
    return a->error != b->error ? (a->error > b->error ? -1 : 1)
                                : (a->node > b->node) - (a->node < b->node);
}

/* The assumptions about timing are only about correct nodes. */
static bool is_byzantine(const run_result *r, uint32_t node)
{
    return node_set_has(world_config_of(r->world)->byzantine, node);
}

/* The violation up to `until` with two holders of a resource; NULL: there is none. */
static const finding *find_two_holders(const run_result *r, moment_of_run until)
{
    for (guint i = 0; i < r->verdicts->len; i++) {
        const finding *f = &g_array_index(r->verdicts, run_verdict, i).finding;
        if (f->holder > 0 && f->verdict == VERDICT_VIOLATED && f->record <= until.record) {
            return f;
        }
    }
    return NULL;
}

/* If a second node is granted a resource at this moment: the first one. Otherwise NOBODY. */
static uint32_t first_holder(const run_result *r, moment_of_run moment)
{
    const finding *f = find_two_holders(r, moment);
    return f && f->record == moment.record ? f->holder - 1 : NOBODY;
}

/* The moment up to `until` at which a second node was granted what this node held; otherwise
 * `until`, which can be that of a later violation. */
static moment_of_run end_of_sole_hold(const run_result *r, uint32_t node, moment_of_run until)
{
    const finding *f = find_two_holders(r, until);
    return f && f->holder == node + 1 ? (moment_of_run){f->record, f->at} : until;
}

static bool is_coordinator(const timing *t, const run_result *r, uint32_t node)
{
    return world_plays_role(r->world, node, t->component, "coordinator", 0);
}

/* Only the roles at the end are known. If no node has this one then, it can be any that is down. */
static bool can_be_coordinator(const timing *t, const run_result *r, uint32_t node)
{
    if (world_is_up(r->world, node)) {
        return is_coordinator(t, r, node);
    }
    bool has_other = false;
    for (uint32_t other = 0; other < world_nodes(r->world) && !has_other; other++) {
        has_other = world_is_up(r->world, other) && is_coordinator(t, r, other);
    }
    return !has_other;
}

static bool fits_lease(const timing *t, const run_result *r, moment_of_run until,
                       const wrong_clock *c)
{
    const uint32_t holder = t->drift >= 0 ? first_holder(r, until) : NOBODY;
    return holder != NOBODY &&
           (c->length > c->timeout ? c->node == holder
                                   : c->node != holder && can_be_coordinator(t, r, c->node));
}

/* At most one wrong_clock for each node: the likely ones first, and then by the size of their
 * errors. To be freed. */
static GArray *wrong_clocks(const timing *t, const run_result *r, moment_of_run until)
{
    GArray *all = g_array_new(FALSE, FALSE, sizeof(wrong_clock));
    const clock_history *h = breaches_clocks(r->breaches);
    uint32_t count;
    const uint32_t *nodes = clock_history_nodes(h, &count);
    const uint32_t suspicions =
        suspicion_log_count(breaches_suspicions(r->breaches, t->component), until.record);
    until.at = MIN(until.at, world_now(r->world));
    for (uint32_t i = 0; t->timeout > 0 && !t->was_right && i < count; i++) {
        /* The timer that should have ended the hold can still be pending. */
        const moment_of_run overlap = end_of_sole_hold(r, nodes[i], until);
        const bool can_hold_too_long = nodes[i] == first_holder(r, overlap) &&
                                       clock_history_drift(h, nodes[i], overlap.at) < 0;
        if (is_byzantine(r, nodes[i]) ||
            !(can_hold_too_long || clock_matters(t, r->breaches, nodes[i], 0))) {
            continue;
        }
        timing of_node = *t; /* of several timeouts, only the lease ends a hold */
        if (can_hold_too_long && duration_named(t->config, "lease") > 0) {
            of_node.timeout = duration_named(t->config, "lease");
        }
        const moment_of_run end = can_hold_too_long ? overlap : until;
        wrong_clock c = {.node = nodes[i]};
        c.fits_suspicion = fits_suspicion(t, r->breaches, until, &c) ||
                           adds_to_latest_losses(t, r->breaches, suspicions, &c);
        if (c.fits_suspicion ||
            (breaches_was_involved(r->breaches, r->world, c.node, until.record) &&
             can_be_wrong(&of_node, h, c.node) && find_effect(&of_node, r, end, &c))) {
            c.is_unlikely = c.length > c.timeout && t->drift < 0 && t->interval == 0;
            c.fits_lease = fits_lease(t, r, end, &c);
            g_array_append_val(all, c);
        }
    }
    g_array_sort(all, compare_clocks);
    return all;
}

/* `drift` keeps a lease safe, but does not lengthen it for its holder. So a fast clock that `drift`
 * allows for can still leave no time for a message and its answer. drift_words() names the other
 * clocks. To be freed. */
static GArray *allowed_fast_clocks(const timing *t, const run_result *r, moment_of_run until)
{
    GArray *all = g_array_new(FALSE, FALSE, sizeof(wrong_clock));
    const clock_history *h = breaches_clocks(r->breaches);
    uint32_t count;
    const uint32_t *nodes = clock_history_nodes(h, &count);
    const bool is_enough = t->slowest < t->timeout / 2; /* for exact clocks */
    for (uint32_t i = 0; is_enough && i < count; i++) {
        wrong_clock c = {.node = nodes[i]};
        if (measure(t, h, MIN(until.at, world_now(r->world)), &c) && c.length <= 2 * t->slowest &&
            !is_byzantine(r, c.node) && !is_coordinator(t, r, c.node) &&
            breaches_was_involved(r->breaches, r->world, c.node, until.record)) {
            g_array_append_val(all, c);
        }
    }
    g_array_sort(all, compare_clocks);
    return all;
}

static bool is_possible(const timing *t, const timing_fault *f)
{
    if (f->kind == TIMING_PAUSE) {
        return !f->was_idle && f->amount >= t->slack;
    }
    if (f->kind == TIMING_SLOW_NODE || f->kind == TIMING_SLOW_DISK) { /* see append_slow() */
        return false;
    }
    return t->sees_steps && !(f->was_idle && t->is_monotonic) && ABS(f->amount) >= t->clock_slack;
}

/* A holder must notice the end of its lease in time, so even a short delay matters if it lasts
 * until the violation. */
static bool can_delay_end_of_lease(const timing *t, const timing_fault *f, const run_result *r,
                                   moment_of_run until)
{
    return (f->kind == TIMING_SLOW_NODE || (f->kind == TIMING_PAUSE && !f->was_idle)) &&
           duration_named(t->config, "lease") > 0 && f->amount >= until.at - f->since.at &&
           first_holder(r, until) == f->node;
}

/* Any of several timeouts can have expired. Returns false, and appends nothing, unless one of them
 * is longer than the shortest. */
static bool append_all_timeouts(GString *text, const timing *t, int64_t other)
{
    const dasim_param *params = t->config->algorithm->params;
    const gsize start = text->len;
    bool differ = false;
    for (uint32_t i = 0; params && t->config->params && params[i].name; i++) {
        const int64_t timeout = params[i].timely ? param_duration(t->config, i) : 0;
        if (timeout > 0) {
            g_string_append_printf(text, "%s%s (`%s`)",
                                   text->len == start ? ", and the timeouts are " : " and ",
                                   duration_format_beside(timeout, other).text, params[i].name);
            differ |= timeout != t->timeout;
        }
    }
    g_string_truncate(text, differ ? text->len : start);
    return differ;
}

/* `other`: the duration that the reader compares with the timeout; 0: none. */
static void append_timeout(GString *text, const timing *t, int64_t other)
{
    if (t->timeout > 0 && !append_all_timeouts(text, t, other)) {
        g_string_append_printf(text, ", and a timeout is %s",
                               duration_format_beside(t->timeout, other).text);
    }
    if (t->timeout > 0 && t->interval > 0) {
        g_string_append_printf(text, " with an interval of %s", duration_format(t->interval).text);
    }
}

/* Returns true if the words name the slowest message. */
static bool append_clock(GString *text, const timing *t, const wrong_clock *c)
{
    const bool is_fast = c->length < c->timeout;
    if (!is_fast && t->interval > 0) {
        const int64_t interval = interval_of(t, c);
        g_string_append_printf(text,
                               "the slow clock of node %" PRIu32 " lengthens its interval to %s",
                               c->node, duration_format_beside(interval, t->timeout).text);
        append_timeout(text, t, interval);
        return false;
    }
    if (t->interval > 0) {
        g_string_append_printf(text, "the interval is %s, ", duration_format(t->interval).text);
    }
    const bool names_slowest = is_fast && !t->has_overdue && t->slowest > 0; /* 0: none arrived */
    if (names_slowest) {
        g_string_append_printf(text, "%sthe slowest message took %s, and ", t->period.words,
                               duration_format(t->slowest).text);
    }
    g_string_append_printf(text, "the %s clock of node %" PRIu32 " %s %s %s to %s%s",
                           is_fast ? "fast" : "slow", c->node, is_fast ? "shortens" : "lengthens",
                           t->has_only_timers ? "its timers: each"
                                              : "a timeout of", /* of any node */
                           duration_format_beside(c->timeout, c->length).text,
                           c->is_estimate ? "about " : "",
                           duration_format_beside(c->length, c->timeout).text);
    return names_slowest;
}

static void append_fault(GString *text, const timing_fault *f)
{
    if (f->kind == TIMING_STEP) {
        g_string_append_printf(text, "the clock of node %" PRIu32 " jumped %sby %s at %s", f->node,
                               f->amount < 0 ? "back " : "", duration_format(ABS(f->amount)).text,
                               duration_format(f->since.at).text);
        return;
    }
    const int64_t end = duration_after(f->since.at, f->amount);
    g_string_append_printf(text, "node %" PRIu32 " was %s from %s", f->node,
                           f->kind == TIMING_PAUSE ? "paused" : "slow",
                           duration_format_beside(f->since.at, end).text);
    if (f->amount < INT64_MAX) {
        g_string_append_printf(text, " to %s", duration_format_beside(end, f->since.at).text);
    }
}

typedef struct causes {
    uint32_t count;
    bool names_slowest; /* together with a clock */
    bool has_message;   /* the text names a slow message, which `count` leaves out */
    /* The length of the longest pause that is long enough and can have delayed the slowest
     * message: the pause has ended before this message was delivered. */
    int64_t longest_pause;
} causes;

/* Counts one more cause, and begins its words. Returns false if too many are named already. */
static bool begin_cause(GString *text, causes *found)
{
    if (++found->count <= FAULTS_NAMED_MAX) {
        g_string_append(text, found->count == 1 && !found->has_message ? POSSIBLE_CAUSE
                                                                       : "; " ALSO_POSSIBLE);
    }
    return found->count <= FAULTS_NAMED_MAX;
}

/* Where a clock stands among the other causes. */
typedef enum clock_rank { BEFORE_FAULTS, AFTER_FAULTS, AFTER_MESSAGES } clock_rank;

static void append_clocks(GString *text, const timing *t, const GArray *all, clock_rank rank,
                          causes *found)
{
    for (guint i = 0; i < all->len; i++) {
        const wrong_clock *c = &g_array_index(all, wrong_clock, i);
        const clock_rank own = c->fits_suspicion ? BEFORE_FAULTS
                               : c->is_unlikely  ? AFTER_MESSAGES
                                                 : AFTER_FAULTS;
        if (own == rank && begin_cause(text, found)) {
            found->names_slowest |= append_clock(text, t, c);
        }
    }
}

static bool sends_times(const dasim_algorithm *a)
{
    bool sends = false;
    for (const dasim_message *m = a->messages; m && m->name; m++) {
        for (const dasim_field *f = m->fields; f && f->name; f++) {
            sends |= field_is_from_clock(f);
        }
    }
    return sends;
}

/* Offsets matter only if a node compares its clock with that of another one. */
static void append_offsets(GString *text, const timing *t, const run_result *r, causes *found)
{
    const disturbances *d = breaches_disturbances(r->breaches);
    if (d->skew > 0 && d->skew >= t->clock_slack && sends_times(t->config->algorithm) &&
        !t->is_monotonic && world_has_read_clock(r->world, t->component) &&
        begin_cause(text, found)) {
        g_string_append_printf(text,
                               "at the start, the clock of node %" PRIu32
                               " was %s behind that of node %" PRIu32,
                               d->last_clock, duration_format(d->skew).text, d->first_clock);
    }
}

/* A pause that lasts beyond the violation can also matter for a later timeout, or for a component
 * that reads its clock. */
static bool is_harmless_pause(const timing *t, const timing_fault *f, const run_result *r,
                              moment_of_run until)
{
    const bool lasts = f->end.record > until.record;
    return f->kind == TIMING_PAUSE && f->end.record > 0 &&
           !(lasts && world_has_read_clock(r->world, t->component)) &&
           !breaches_overlaps_timeout(r->breaches, t->component, f->since.at, f->end,
                                      lasts ? UINT64_MAX : until.record);
}

/* If the component declares no timeout, its shortest timer stands for one. */
static timing timing_of_clocks(const timing *t, const run_result *r)
{
    timing of_clocks = *t;
    if (t->timeout == 0) {
        of_clocks.timeout = world_shortest_timer(r->world, t->component);
        of_clocks.has_only_timers = of_clocks.timeout > 0;
        of_clocks.clock_slack = of_clocks.drift_slack = of_clocks.timeout / UNKNOWN_MARGIN;
    }
    return of_clocks;
}

/* Can the message have waited for the end of this pause? Any node can be on a longer route. */
static bool has_delayed(const timing_fault *pause, const run_result *r, slow_message m)
{
    const bool is_on_way = pause->node == m.receiver || pause->node == m.sender ||
                           world_config_of(r->world)->network.forwards;
    return is_on_way && pause->amount <= m.sent_at + m.delay - pause->since.at &&
           pause->amount >= m.sent_at - pause->since.at;
}

/* Can the fault have let the first of two holders keep its lease for longer than the coordinator
 * thought? It must fall into the time of the last two leases. */
static bool fault_fits_lease(const timing *t, const timing_fault *f, const run_result *r,
                             moment_of_run until)
{
    const finding *both = find_two_holders(r, until);
    const int64_t lease = MAX(duration_named(t->config, "lease"), t->timeout);
    const int64_t end = duration_after(f->since.at, f->kind == TIMING_STEP ? 0 : f->amount);
    if (both == NULL || f->since.at > both->at || (both->at - end) / 2 > lease) {
        return false;
    }
    const bool is_of_holder = f->node == both->holder - 1;
    return f->kind == TIMING_STEP && f->amount > 0
               ? !is_of_holder && can_be_coordinator(t, r, f->node)
               : is_of_holder;
}

typedef enum fault_rank { FITS_LEASE, IS_LARGE, IS_SHORT } fault_rank;

typedef struct ranked_fault {
    const timing_fault *fault;
    fault_rank rank;
} ranked_fault;

/* Of one rank, the latest fault comes first, and of those at the same time the largest. */
static int compare_faults(const void *left, const void *right)
{
    const ranked_fault *a = left, *b = right;
    const timing_fault *f = a->fault, *g = b->fault;
    return a->rank != b->rank                 ? (a->rank < b->rank ? -1 : 1)
           : f->since.at != g->since.at       ? (f->since.at > g->since.at ? -1 : 1)
           : ABS(f->amount) != ABS(g->amount) ? (ABS(f->amount) > ABS(g->amount) ? -1 : 1)
                                              : (f < g) - (f > g);
}

/* A ranked_fault for each pause, step or slow period that can matter, the likeliest first.
 * To be freed. */
static GArray *rank_faults(const timing *of_clocks, const run_result *r, moment_of_run until)
{
    uint32_t count;
    const timing_fault *all = breaches_timing_faults(r->breaches, &count);
    GArray *ranked = g_array_new(FALSE, FALSE, sizeof(ranked_fault));
    for (uint32_t i = 0; i < count; i++) {
        const timing_fault *f = &all[i];
        const bool is_large = is_possible(of_clocks, f);
        if ((is_large || can_delay_end_of_lease(of_clocks, f, r, until)) &&
            (f->kind != TIMING_STEP ||
             clock_matters(of_clocks, r->breaches, f->node, f->since.record))) {
            const ranked_fault next = {f, !is_large                                  ? IS_SHORT
                                          : fault_fits_lease(of_clocks, f, r, until) ? FITS_LEASE
                                                                                     : IS_LARGE};
            g_array_append_val(ranked, next);
        }
    }
    g_array_sort(ranked, compare_faults);
    return ranked;
}

/* Leaves out the clocks of the rank AFTER_MESSAGES. */
static causes append_faults(GString *text, const timing *t, const run_result *r,
                            const GArray *clocks, moment_of_run until, slow_message slowest)
{
    causes found = {0};
    const timing of_clocks = timing_of_clocks(t, r);
    append_clocks(text, &of_clocks, clocks, BEFORE_FAULTS, &found);
    GArray *ranked = rank_faults(&of_clocks, r, until);
    for (guint i = 0; i < ranked->len; i++) {
        const timing_fault *f = g_array_index(ranked, ranked_fault, i).fault;
        if (f->kind == TIMING_PAUSE && has_delayed(f, r, slowest)) {
            found.longest_pause = MAX(found.longest_pause, f->amount);
        }
        if (f->since.at > until.at || is_harmless_pause(t, f, r, until) ||
            is_byzantine(r, f->node)) {
            continue; /* but the delays that its pause explains are no slow messages */
        }
        if (begin_cause(text, &found)) {
            append_fault(text, f);
        }
        if (found.count == 1) {
            append_timeout(text, t, 0);
        }
    }
    g_array_free(ranked, TRUE);
    append_offsets(text, t, r, &found);
    append_clocks(text, &of_clocks, clocks, AFTER_FAULTS, &found);
    return found;
}

/* The time at which a pause has ended -> its length. To be freed. */
static map *pauses_by_end(const run_result *r)
{
    uint32_t count;
    const timing_fault *all = breaches_timing_faults(r->breaches, &count);
    map *pauses = map_new();
    for (uint32_t i = count; i-- > 0;) {
        if (all[i].kind == TIMING_PAUSE && all[i].amount < INT64_MAX) {
            map_put(pauses, (uint64_t)(all[i].since.at + all[i].amount), all[i].amount);
        }
    }
    return pauses;
}

static uint64_t pair_of(uint32_t sender, uint32_t receiver)
{
    return (uint64_t)sender << 32 | receiver;
}

/* A link -> the longest of these delays on it. To be freed. */
static map *slowest_by_link(const GArray *messages)
{
    map *slowest = map_new();
    for (guint i = 0; i < messages->len; i++) {
        const slow_message *m = &g_array_index(messages, slow_message, i);
        int64_t *delay = map_at(slowest, pair_of(m->sender, m->receiver));
        *delay = MAX(*delay, m->delay);
    }
    return slowest;
}

/* If the timeout is for a message and its answer: is it enough for this message together with the
 * slowest one in the other direction? */
static bool fits_round_trip(const timing *t, const run_result *r, const map *slowest,
                            const slow_message *m)
{
    int64_t back = 0;
    map_get(slowest, pair_of(m->receiver, m->sender), &back);
    return t->interval == 0 && !has_timeout_rule(t->config) &&
           m->delay < t->timeout - MAX(back, r->metrics->slowest_short);
}

/* The slowest message that can have caused a timeout: a component waits only for its own messages
 * and for those below it. If there is none, its delay is less than half of the timeout. The time
 * that a message has waited for the end of a pause does not count for this choice. */
static slow_message slowest_suspect(const timing *t, const run_result *r, moment_of_run until)
{
    const uint32_t awaited = world_below(r->world, t->component);
    const GArray *all = t->timeout > 0 ? metrics_long_delays(r->metrics) : NULL;
    slow_message slowest = {0};
    if (all == NULL) { /* then any timeout is enough */
        const moment_of_run end = {UINT64_MAX, INT64_MAX};
        return breaches_overlaps_timeout(r->breaches, t->component, 0, end, until.record)
                   ? metrics_slowest_until(r->metrics, until.at)
                   : slowest;
    }
    map *pauses = pauses_by_end(r), *by_link = slowest_by_link(all);
    int64_t longest = -1;
    for (guint i = 0; i < all->len; i++) {
        const slow_message *m = &g_array_index(all, slow_message, i);
        const moment_of_run arrival = {m->arrival, m->sent_at + m->delay};
        int64_t pause = 0;
        map_get(pauses, (uint64_t)arrival.at, &pause);
        const int64_t rest = m->delay - pause < t->timeout / 2 ? 0 : m->delay - pause;
        const bool is_slower = rest > longest || (rest == longest && m->delay > slowest.delay);
        if (is_slower && m->sent_at <= until.at && (awaited >> m->component & 1) &&
            !fits_round_trip(t, r, by_link, m) &&
            breaches_overlaps_timeout(r->breaches, t->component, m->sent_at, arrival,
                                      until.record)) {
            slowest = *m;
            longest = rest;
        }
    }
    map_free(pauses);
    map_free(by_link);
    return slowest;
}

/* Names the last nodes or disks that became slow, of those that were so while the slowest
 * message was on its way, and not only after the violation. Returns false if there is none. */
static bool append_slow(GString *text, const run_result *r, slow_message message, int64_t until)
{
    uint32_t count;
    const timing_fault *all = breaches_timing_faults(r->breaches, &count);
    map *nodes = map_new();
    for (uint32_t i = count; i-- > 0 && map_count(nodes) <= FAULTS_NAMED_MAX;) {
        const timing_fault *f = &all[i];
        bool is_disk = f->kind == TIMING_SLOW_DISK && world_has_synced(r->world);
        if (!(is_disk || f->kind == TIMING_SLOW_NODE) || f->since.at > until ||
            f->since.at >= message.sent_at + message.delay ||
            f->amount <= message.sent_at - f->since.at || map_get(nodes, f->node, NULL)) {
            continue;
        }
        map_put(nodes, f->node, 0);
        if (map_count(nodes) > FAULTS_NAMED_MAX) {
            g_string_append(text, "; further nodes or disks were slow, too");
        } else {
            g_string_append_printf(text, "; %snode %" PRIu32 " became slow at %s",
                                   is_disk ? "the disk of " : "", f->node,
                                   duration_format(f->since.at).text);
        }
    }
    const bool has_named = map_count(nodes) > 0;
    map_free(nodes);
    return has_named;
}

/* Without long delays, heartbeats can still be too far apart: a slow one follows a fast one. */
static void append_jitter(GString *text, const timing *t)
{
    if (text->len == 0 && !t->was_right && 0 < t->interval && t->interval < t->timeout &&
        t->slowest < t->timeout / 2 && t->slowest - t->fastest >= t->timeout - t->interval) {
        g_string_append_printf(text, POSSIBLE_CAUSE "%smessages took from %s to %s",
                               t->period.words, duration_format_beside(t->fastest, t->slowest).text,
                               duration_format_beside(t->slowest, t->fastest).text);
        append_timeout(text, t, 0);
    }
}

/* A later message can have prolonged the violation of a liveness property, but one before it is the
 * likelier cause. Returns the time up to which messages count. */
static int64_t time_of_suspects(const timing *t, const run_result *r, moment_of_run until)
{
    const moment_of_run dated = last_violation(r);
    const bool is_earlier = t->timeout > 0 && dated.record > 0 && dated.at < until.at;
    return is_earlier && slowest_suspect(t, r, dated).delay >= t->timeout / 2 ? dated.at : until.at;
}

/* The first heartbeat must arrive within the timeout. After that, only the difference between two
 * delays matters, and it may use this part of the time that the interval leaves. */
static bool keeps_heartbeats_close(const timing *t, int64_t delay, int64_t part)
{
    return t->interval > 0 && delay < t->timeout &&
           delay - t->fastest < (t->timeout - t->interval) / part;
}

/* If the component declares no timeout, its timers show one. Nothing says for how many messages
 * they wait, so only a much shorter delay is harmless. */
static bool is_in_time(const timing *t, const run_result *r, int64_t delay)
{
    return t->timeout > 0
               ? delay < t->timeout / 2 || keeps_heartbeats_close(t, delay, 2)
               : delay <= t->usual ||
                     delay <= world_shortest_timer(r->world, t->component) / UNKNOWN_MARGIN;
}

typedef struct overdue_search {
    const timing *timing;
    const run_result *result;
    moment_of_run until;
    record oldest; /* with its time; number 0: there is none */
} overdue_search;

/* A pause or a crash of the receiver is a cause of its own. */
static void keep_overdue(void *context, const record *send)
{
    overdue_search *s = context;
    const run_result *r = s->result;
    const uint32_t component = s->timing->component;
    const int64_t at = metrics_sent_at(r->metrics, send->number);
    if (at >= 0 && at <= s->until.at && send->number <= s->until.record &&
        (s->oldest.number == 0 || send->number < s->oldest.number) &&
        (world_below(r->world, component) >> send->component & 1) &&
        world_is_up(r->world, send->peer) && !world_is_paused(r->world, send->peer) &&
        !is_byzantine(r, send->node) && !is_byzantine(r, send->peer) &&
        breaches_overlaps_timeout(r->breaches, component, at,
                                  (moment_of_run){UINT64_MAX, INT64_MAX}, s->until.record)) {
        s->oldest = *send;
        s->oldest.at = at;
    }
}

/* A run can end before the message arrives that was too slow. Number 0: there is none. */
static record find_overdue(const timing *t, const run_result *r, moment_of_run until,
                           int64_t slowest)
{
    overdue_search s = {t, r, until};
    record refused;
    if (!t->was_right && !world_refuses(r->world, &refused)) {
        world_each_undelivered(r->world, keep_overdue, &s);
    }
    const int64_t age = world_now(r->world) - s.oldest.at;
    return age <= slowest || is_in_time(t, r, age) ? (record){0} : s.oldest;
}

static void append_overdue(GString *text, const timing *t, const run_result *r, const record *m,
                           int64_t until)
{
    const bool is_alone = text->len == 0;
    const int64_t age = world_now(r->world) - m->at;
    g_string_append_printf(text,
                           "%sthe %s from node %" PRIu32 " to node %" PRIu32 " (record %" PRIu64
                           ") was not delivered for %s until the run ended",
                           is_alone ? POSSIBLE_CAUSE : "; " ALSO_POSSIBLE,
                           record_type_name(r->world, m), m->node, m->peer, m->number,
                           duration_format_beside(age, t->timeout).text);
    if (is_alone) {
        append_timeout(text, t, age);
        append_slow(text, r, (slow_message){m->at, age}, until);
    }
}

/* The time that any message needs. Faults can have delayed even the fastest one that has arrived,
 * so the latency of `links` counts, too. */
static int64_t least_delay(const timing *t, const run_result *r)
{
    const link_quality *usual = &world_config_of(r->world)->network.usual;
    const int64_t latency =
        duration_after(distribution_sample(&usual->delay, 0), distribution_sample(&usual->base, 0));
    return MIN(latency, t->fastest);
}

static bool links_use_up_timeout(const timing *t, const run_result *r)
{
    const int64_t least = least_delay(t, r);
    return t->timeout > 0 && least >= t->timeout - least;
}

static char *words_of_own_timing(uint32_t component, const run_result *r, moment_of_run until,
                                 int64_t usual)
{
    timing t = timing_of(component, r, until.at);
    t.usual = usual;
    const int64_t sent_until = time_of_suspects(&t, r, until);
    const slow_message slowest = slowest_suspect(&t, r, (moment_of_run){until.record, sent_until});
    GString *text = g_string_new(NULL);
    const record overdue =
        find_overdue(&t, r, (moment_of_run){until.record, sent_until}, slowest.delay);
    t.has_overdue = overdue.number > 0;
    const timing of_clocks = timing_of_clocks(&t, r);
    GArray *clocks =
        t.drift < 0 ? wrong_clocks(&of_clocks, r, until) : allowed_fast_clocks(&t, r, until);
    causes found = append_faults(text, &t, r, clocks, until, slowest);
    int64_t delay = slowest.delay - found.longest_pause;
    bool was_in_time = t.was_right || is_in_time(&t, r, delay);
    if (delay > 0 && !was_in_time && !found.names_slowest) {
        bool is_alone = text->len == 0;
        found.has_message = true;
        /* with a fast answer, or with a timeout that dasim does not know */
        bool can_be_in_time = t.timeout == 0 || slowest.delay < t.timeout - least_delay(&t, r) ||
                              keeps_heartbeats_close(&t, slowest.delay, 1);
        /* A component that needs timely messages only from some time on survives some slow ones. */
        const uint32_t assumes =
            component_assumes(t.config) & (DASIM_TIMELY | DASIM_EVENTUALLY_TIMELY);
        can_be_in_time |= assumes == DASIM_EVENTUALLY_TIMELY && !links_use_up_timeout(&t, r);
        g_string_append_printf(text, "%s%sthe slowest message took %s",
                               !is_alone        ? "; " ALSO_POSSIBLE
                               : can_be_in_time ? POSSIBLE_CAUSE
                                                : "",
                               period_of(r, slowest, sent_until).words,
                               duration_format_beside(slowest.delay, t.timeout).text);
        if (is_alone) {
            append_timeout(text, &t, slowest.delay);
        }
        if (!append_slow(text, r, slowest, until.at) && is_alone && t.timeout > 0) {
            g_string_append(text, ": choose a longer one, or shorter delays");
        }
    }
    append_clocks(text, &of_clocks, clocks, AFTER_MESSAGES, &found);
    g_array_free(clocks, TRUE);
    g_string_append(text, found.count > FAULTS_NAMED_MAX ? "; " MORE_POSSIBLE : "");
    if (found.count > 0 && t.interval == 0 && links_use_up_timeout(&t, r)) {
        g_string_append_printf(text,
                               "; but even the fastest message took %s, so a message and its "
                               "answer use up a timeout without any fault",
                               duration_format(t.fastest).text);
    }
    append_jitter(text, &t);
    if (t.has_overdue) {
        append_overdue(text, &t, r, &overdue, until.at);
    }
    return g_string_free(text, text->len == 0);
}

/* The timeouts of a component that measures no time are those of the components below it, such as a
 * failure detector. If these measure none either, its clients can do so. */
char *timing_words(uint32_t component, const run_result *r, moment_of_run until, int64_t usual)
{
    const uint32_t below =
        measures_time(r->world, component) ? 0 : world_below(r->world, component);
    bool relies_on_below = false;
    char *words = NULL;
    for (uint32_t i = component; i-- > 0 && words == NULL;) {
        if ((below >> i & 1) && measures_time(r->world, i)) {
            relies_on_below = true;
            words = words_of_own_timing(i, r, until, usual);
        }
    }
    return relies_on_below ? words : words_of_own_timing(component, r, until, usual);
}

char *drift_words(uint32_t component, const run_result *r, moment_of_run until)
{
    const timing t = timing_of(component, r, until.at);
    if (t.drift < 0) {
        return NULL;
    }
    causes found = {0};
    GArray *clocks = wrong_clocks(&t, r, until);
    GString *text = g_string_new(NULL);
    char bound[32];
    g_string_printf(text, "clocks drift by at most `drift`, which is %s; ",
                    quantity_format((quantity){DIMENSION_RATIO, t.drift}, bound));
    append_clocks(text, &t, clocks, BEFORE_FAULTS, &found);
    append_clocks(text, &t, clocks, AFTER_FAULTS, &found);
    g_array_free(clocks, TRUE);
    g_string_append(text, found.count > FAULTS_NAMED_MAX ? "; " MORE_POSSIBLE : "");
    return g_string_free(text, found.count == 0);
}

bool can_have_expired(const run_result *r, int64_t timeout, int64_t until)
{
    const clock_history *h = breaches_clocks(r->breaches);
    const int64_t at = MIN(until, world_now(r->world));
    uint32_t count;
    const uint32_t *nodes = clock_history_nodes(h, &count);
    int64_t gain = 0;
    for (uint32_t i = 0; i < count; i++) {
        gain = MAX(gain, clock_history_gain(h, nodes[i], 0, at));
    }
    const moment_of_run step = breaches_disturbances(r->breaches)->step;
    return (step.record > 0 && step.at <= at) || timeout - gain <= at;
}

bool summary_doubts_timing(const run_result *r, moment_of_run until, int64_t usual)
{
    const world_config *config = world_config_of(r->world);
    bool doubts = false;
    for (uint32_t i = 0; i < config->stack_size && !doubts; i++) {
        if (component_assumes(&config->stack[i]) & (DASIM_TIMELY | DASIM_EVENTUALLY_TIMELY)) {
            char *words = timing_words(i, r, until, usual);
            words = words ? words : drift_words(i, r, until);
            doubts = words != NULL;
            g_free(words);
        }
    }
    return doubts;
}
