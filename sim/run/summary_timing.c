/*
 * What can have made a timeout wrong? One run cannot prove it. So each pause, step and drift before
 * the violation is a possible cause if it is large enough and its node was not idle. The latest
 * ones are named, and then the slowest message, unless a pause explains its delay. A drift that
 * fits a wrong suspicion comes first. A message, or a pause that has ended, counts only if it
 * overlaps the wait for a timeout.
 */
#include "run/summary.h"
#include "run/summary_internal.h"

#include "base/duration.h"
#include "observe/breaches.h"
#include "plugin/plugin.h"

#include <inttypes.h>

enum { FAULTS_NAMED_MAX = 3 };

typedef struct timing {
    uint32_t component;
    int64_t timeout;     /* 0: the declaration of the component shows none */
    int64_t interval;    /* between two heartbeats of a failure detector; 0: there is none */
    int64_t slowest;     /* delay of a message */
    int64_t fastest;     /* the same */
    const char *period;  /* of `slowest`, if the run or its metrics have another maximum */
    int64_t slack;       /* a shorter pause is harmless */
    int64_t clock_slack; /* and so is a smaller error of a clock */
    bool is_monotonic;   /* the component only measures durations */
    bool sees_steps;
    bool was_right; /* a failure detector that has not suspected a running node */
} timing;

static const int64_t *find_duration(const component_config *c, const char *name)
{
    const dasim_param *params = c->algorithm->params;
    for (uint32_t i = 0; params && c->params && params[i].name; i++) {
        if (params[i].unit == DASIM_DURATION && g_str_equal(params[i].name, name)) {
            return &c->params[i];
        }
    }
    return NULL;
}

bool has_duration_named(const component_config *c, const char *name)
{
    return find_duration(c, name) != NULL;
}

int64_t duration_named(const component_config *c, const char *name)
{
    const int64_t *found = find_duration(c, name);
    return found ? *found : 0;
}

int64_t timing_interval(const component_config *c)
{
    return algorithm_sends_heartbeats(c->algorithm) ? duration_named(c, "interval") : 0;
}

static const char *period_of(const metrics *m, slow_message slowest, int64_t until)
{
    if (slowest.delay < metrics_slowest_until(m, until).delay) {
        return "during the wait for a timeout, ";
    }
    if (slowest.delay < metrics_slowest_until(m, INT64_MAX).delay) {
        bool was_in_flight = slowest.delay > until - slowest.sent_at;
        return was_in_flight ? "among those sent until the violation, " : "until the violation, ";
    }
    if (slowest.delay <= histogram_max(m->delay)) {
        return "";
    }
    return slowest.sent_at < m->warm_up ? "in the warm-up, "
                                        : "after the measured part of the run, ";
}

static timing timing_of(uint32_t component, const run_result *r, int64_t until)
{
    const component_config *c = &world_config_of(r->world)->stack[component];
    const slow_message slowest = metrics_slowest_until(r->metrics, until);
    timing t = {.component = component,
                .timeout = component_timeout(c),
                .interval = timing_interval(c),
                .slowest = slowest.delay,
                .fastest = metrics_all_delays(r->metrics).min,
                .period = period_of(r->metrics, slowest, until)};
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
    t.was_right = algorithm_provides(c->algorithm, DASIM_DETECTOR) &&
                  breaches_disturbances(r->breaches)->suspicion.number == 0;
    t.is_monotonic = c->algorithm->assumes & DASIM_MONOTONIC_CLOCK;
    t.sees_steps = !t.is_monotonic || world_config_of(r->world)->clocks.lacks_monotonic;
    return t;
}

/* The simulated time that the timeout takes on a clock with this drift. */
static int64_t drifted(int64_t timeout, int64_t ppb)
{
    __int128 billion = 1000000000, actual = timeout * billion / (billion + ppb);
    return (int64_t)MIN(actual, INT64_MAX);
}

/* The error that a drift adds to a timeout until this time. It can have begun just before. */
static int64_t drift_error(const timing *t, const timing_fault *f, int64_t until)
{
    const int64_t whole = drifted(t->timeout, f->amount) - t->timeout;
    const __int128 so_far = (__int128)(until - f->since.at) * ABS(f->amount) / 1000000000;
    return (int64_t)MIN(ABS(whole), so_far + 1); /* rounded up */
}

static bool is_possible(const timing *t, const timing_fault *f, int64_t until)
{
    if (f->kind == TIMING_PAUSE) {
        return !f->was_idle && f->amount >= t->slack;
    }
    if (f->kind == TIMING_SLOW_NODE || f->kind == TIMING_SLOW_DISK) { /* see append_slow() */
        return false;
    }
    if (t->was_right && f->kind == TIMING_DRIFT) {
        return false;
    }
    if (f->kind == TIMING_STEP && (!t->sees_steps || (f->was_idle && t->is_monotonic))) {
        return false;
    }
    int64_t error = f->kind == TIMING_STEP ? f->amount : drift_error(t, f, until);
    return t->timeout > 0 && ABS(error) >= t->clock_slack;
}

static void append_timeout(GString *text, const timing *t)
{
    if (t->timeout > 0) {
        g_string_append_printf(text, ", and a timeout is %s", duration_format(t->timeout).text);
    }
    if (t->timeout > 0 && t->interval > 0) {
        g_string_append_printf(text, " with an interval of %s", duration_format(t->interval).text);
    }
}

static void append_fault(GString *text, const timing *t, const timing_fault *f)
{
    if (f->kind == TIMING_DRIFT && f->amount < 0 && t->interval > 0) {
        g_string_append_printf(text,
                               "the slow clock of node %" PRIu32 " lengthens its interval to %s",
                               f->node, duration_format(drifted(t->interval, f->amount)).text);
        append_timeout(text, t);
    } else if (f->kind == TIMING_DRIFT) {
        bool is_fast = f->amount > 0;
        if (t->interval > 0) {
            g_string_append_printf(text, "the interval is %s, ", duration_format(t->interval).text);
        }
        if (is_fast) {
            g_string_append_printf(text, "%sthe slowest message took %s, and ", t->period,
                                   duration_format(t->slowest).text);
        }
        g_string_append_printf(text, "the %s clock of node %" PRIu32 " %s a timeout of %s to %s",
                               is_fast ? "fast" : "slow", f->node,
                               is_fast ? "shortens" : "lengthens", duration_format(t->timeout).text,
                               duration_format(drifted(t->timeout, f->amount)).text);
    } else if (f->kind == TIMING_STEP) {
        g_string_append_printf(text, "the clock of node %" PRIu32 " jumped %sby %s at %s", f->node,
                               f->amount < 0 ? "back " : "", duration_format(ABS(f->amount)).text,
                               duration_format(f->since.at).text);
    } else {
        g_string_append_printf(text, "node %" PRIu32 " was paused from %s", f->node,
                               duration_format(f->since.at).text);
        if (f->amount < INT64_MAX) {
            g_string_append_printf(text, " to %s", duration_format(f->since.at + f->amount).text);
        }
    }
}

/* A node suspects too early if its own clock is fast, or that of the other node is slow. */
static bool fits_suspicion(const timing_fault *f, const disturbances *d)
{
    return f->kind == TIMING_DRIFT && f->since.record < d->suspicion.number &&
           f->node == (f->amount > 0 ? d->suspicion.node : d->suspected);
}

static bool is_harmless_pause(const timing *t, const timing_fault *f, const breaches *b,
                              moment_of_run until)
{
    return f->kind == TIMING_PAUSE && f->end.record > 0 && f->end.record < until.record &&
           !breaches_overlaps_timeout(b, t->component, f->since.at, f->end, until.record);
}

/* Returns the length of the longest pause that is a possible cause and has ended. */
static int64_t append_faults(GString *text, const timing *t, const breaches *b, moment_of_run until)
{
    uint32_t count, found = 0;
    int64_t longest = 0;
    const timing_fault *all = breaches_timing_faults(b, &count);
    for (uint32_t i = 2 * count; i-- > 0;) { /* two passes: first the faults that fit */
        const timing_fault *f = &all[i % count];
        if (fits_suspicion(f, breaches_disturbances(b)) != (i >= count) || f->since.at > until.at ||
            !is_possible(t, f, until.at) || is_harmless_pause(t, f, b, until)) {
            continue;
        }
        if (f->kind == TIMING_PAUSE && f->amount < INT64_MAX) {
            longest = MAX(longest, f->amount);
        }
        if (++found <= FAULTS_NAMED_MAX) {
            g_string_append(text, found == 1 ? POSSIBLE_CAUSE : "; " ALSO_POSSIBLE);
            append_fault(text, t, f);
        }
        if (found == 1 && f->kind != TIMING_DRIFT) {
            append_timeout(text, t);
        }
    }
    g_string_append(text, found > FAULTS_NAMED_MAX ? "; " MORE_POSSIBLE : "");
    return longest;
}

/* The slowest message that can have caused a timeout. If there is none, its delay is less than half
 * of the timeout. */
static slow_message slowest_suspect(const timing *t, const run_result *r, moment_of_run until)
{
    const GArray *all = t->timeout > 0 ? metrics_long_delays(r->metrics) : NULL;
    slow_message slowest = {0};
    if (all == NULL) { /* then any timeout is enough */
        const moment_of_run end = {UINT64_MAX, INT64_MAX};
        return breaches_overlaps_timeout(r->breaches, t->component, 0, end, until.record)
                   ? metrics_slowest_until(r->metrics, until.at)
                   : slowest;
    }
    for (guint i = 0; i < all->len; i++) {
        const slow_message *m = &g_array_index(all, slow_message, i);
        const moment_of_run arrival = {m->arrival, m->sent_at + m->delay};
        if (m->delay > slowest.delay && m->sent_at <= until.at &&
            breaches_overlaps_timeout(r->breaches, t->component, m->sent_at, arrival,
                                      until.record)) {
            slowest = *m;
        }
    }
    return slowest;
}

/* Names the last node or disk that became slow, of those that were so while the slowest message was
 * on its way, and not only after the violation. Returns false if there is none. */
static bool append_slow(GString *text, const run_result *r, slow_message message, int64_t until)
{
    uint32_t count;
    const timing_fault *all = breaches_timing_faults(r->breaches, &count);
    for (uint32_t i = count; i-- > 0;) {
        const timing_fault *f = &all[i];
        bool is_disk = f->kind == TIMING_SLOW_DISK && world_has_synced(r->world);
        if ((is_disk || f->kind == TIMING_SLOW_NODE) && f->since.at <= until &&
            f->since.at < message.sent_at + message.delay &&
            f->amount > message.sent_at - f->since.at) {
            g_string_append_printf(text, "; %snode %" PRIu32 " became slow at %s",
                                   is_disk ? "the disk of " : "", f->node,
                                   duration_format(f->since.at).text);
            return true;
        }
    }
    return false;
}

/* Without long delays, heartbeats can still be too far apart: a slow one follows a fast one. */
static void append_jitter(GString *text, const timing *t)
{
    if (text->len == 0 && !t->was_right && 0 < t->interval && t->interval < t->timeout &&
        t->slowest < t->timeout / 2 && t->slowest - t->fastest >= t->timeout - t->interval) {
        g_string_append_printf(text, POSSIBLE_CAUSE "%smessages took from %s to %s", t->period,
                               duration_format(t->fastest).text, duration_format(t->slowest).text);
        append_timeout(text, t);
    }
}

char *timing_words(uint32_t component, const run_result *r, moment_of_run until)
{
    const timing t = timing_of(component, r, until.at);
    const slow_message slowest = slowest_suspect(&t, r, until);
    GString *text = g_string_new(NULL);
    int64_t delay = slowest.delay - append_faults(text, &t, r->breaches, until);
    bool was_in_time = t.was_right || (t.timeout > 0 && delay < t.timeout / 2);
    if (delay > 0 && !was_in_time) {
        bool is_alone = text->len == 0;
        bool can_be_in_time = slowest.delay < t.timeout - t.fastest; /* with a fast answer */
        g_string_append_printf(text, "%s%sthe slowest message took %s",
                               !is_alone        ? "; " ALSO_POSSIBLE
                               : can_be_in_time ? POSSIBLE_CAUSE
                                                : "",
                               period_of(r->metrics, slowest, until.at),
                               duration_format(slowest.delay).text);
        if (is_alone) {
            append_timeout(text, &t);
        }
        if (!append_slow(text, r, slowest, until.at) && is_alone && t.timeout > 0) {
            g_string_append(text, ": choose a longer one, or shorter delays");
        }
    }
    append_jitter(text, &t);
    return g_string_free(text, text->len == 0);
}

bool summary_doubts_timing(const run_result *r, moment_of_run until)
{
    const world_config *config = world_config_of(r->world);
    bool doubts = false;
    for (uint32_t i = 0; i < config->stack_size && !doubts; i++) {
        if (component_assumes(&config->stack[i]) & (DASIM_TIMELY | DASIM_EVENTUALLY_TIMELY)) {
            char *words = timing_words(i, r, until);
            doubts = words != NULL;
            g_free(words);
        }
    }
    return doubts;
}
