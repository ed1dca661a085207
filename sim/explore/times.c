#include "explore/times.h"

#include "explore/clients.h"
#include "explore/links.h"

#include "base/duration.h"
#include "script/units.h"

#include <inttypes.h>
#include <string.h>

static const time_bounds no_gap = {0, 0};

static const char *latency_of(const world *w, uint32_t from, uint32_t to, time_bounds *latency,
                              time_bounds *unused, time_bounds *base)
{
    const link_quality *quality = world_quality(w, from, to);
    *base = bounds_of(&quality->base);
    const int64_t delay = links_matrix_delay(w, from, to);
    *latency = bounds_sum(bounds_of(&quality->delay), (time_bounds){delay, delay});
    if (quality->reorder.probability > 0) {
        const time_bounds held = bounds_sum(*latency, bounds_of(&quality->reorder.by));
        const bool is_certain = quality->reorder.probability == UINT64_MAX;
        *unused = is_certain ? no_gap : (time_bounds){latency->max, held.min};
        *latency = (time_bounds){is_certain ? held.min : latency->min, held.max};
    }
    return quality->bytes_per_second || quality->uplink || quality->downlink
               ? "its links have a limited bandwidth"
               : NULL;
}

/* --------------------------------------------------------------------------------------- ticks */

/* The highest power of ten that divides the value. */
static int64_t unit_of(int64_t value)
{
    int64_t unit = 1;
    while (value / unit % 10 == 0) {
        unit *= 10;
    }
    return unit;
}

/* The last digits of the value make the tick short, so they are not rounded. */
static void give_reason(times *t, const char *name, int64_t value)
{
    char exact[32];
    const int64_t digits = value / unit_of(value);
    quantity_format((quantity){DIMENSION_DURATION, value}, exact);
    g_snprintf(t->reason, sizeof t->reason, "%s %s", name,
               digits < 1000 ? duration_format(value).text : exact);
}

/* A value that is the tick explains it best; a value that is rounder than the tick does not. */
static void divide(times *t, int64_t value, const char *name)
{
    if (value <= 0 || value == INT64_MAX) {
        return;
    }
    int64_t a = t->tick, b = value;
    while (b != 0) {
        int64_t rest = a % b;
        a = b;
        b = rest;
    }
    if (a == value || (a != t->tick && unit_of(value) == unit_of(a))) {
        give_reason(t, name, value);
    }
    t->tick = a;
}

void times_add(times *t, int64_t value, const char *name)
{
    divide(t, value, name);
    t->longest = value < INT64_MAX ? MAX(t->longest, value) : t->longest;
}

static void add_bounds(times *t, const time_bounds *b, const char *name)
{
    times_add(t, b->min, name);
    times_add(t, b->max, name);
}

/* The scenario contains the times of single requests, and not the times between them. */
static void add_client(times *t, const client_program *p)
{
    int64_t at = 0;
    add_bounds(t, &p->start, "start");
    for (uint32_t k = 0; k < p->count; k++) {
        const client_action *a = &p->actions[k];
        if (p->returns == RETURN_APART) {
            at += a->time.min;
            divide(t, at, "a request at");
            t->longest = MAX(t->longest, a->time.min);
        } else {
            add_bounds(t, &a->time, a->name);
        }
    }
}

static void add_params(times *t, const scenario *s)
{
    for (uint32_t i = 0; i < s->world.stack_size; i++) {
        const component_config *c = &s->world.stack[i];
        const dasim_param *p = c->algorithm->params;
        for (uint32_t k = 0; p && p[k].name; k++) {
            if (p[k].unit == DASIM_DURATION && c->params[k] < STEPS_NOW / 4) {
                times_add(t, c->params[k], p[k].name);
            }
        }
    }
}

static bool is_zero(const distribution *d)
{
    return d->kind == DISTRIBUTION_FIXED
               ? d->a == 0
               : distribution_sample(d, 0) == 0 && distribution_sample(d, UINT64_MAX) == 0;
}

bool times_have_offsets(const scenario *s)
{
    return !is_zero(&s->world.clocks.offset) || !is_zero(&s->world.clocks.sync_error);
}

/* A `base` without a limit is tried with a value that most timeouts do not reach. */
static int64_t longest_base(const times *t, const time_bounds *base)
{
    int64_t most = t->tick * (INTERVAL_ENDLESS / 2), factor = 16;
    return base->max < INT64_MAX
               ? base->max
               : duration_after(base->min, MIN(t->longest, most / factor) * factor);
}

static time_bounds base_in(const times *t, uint32_t link, times_allowed allowed)
{
    time_bounds base = t->base[link];
    int64_t longest = longest_base(t, &base);
    return allowed == ALLOWS_MORE     ? base
           : allowed == SHORTEST_BASE ? (time_bounds){base.min, base.min}
                                      : (time_bounds){longest, longest};
}

static time_bounds latency_in(const times *t, uint32_t link, times_allowed allowed)
{
    return bounds_sum(t->latency[link], base_in(t, link, allowed));
}

/* The highest latency of a message that is not held back, and the lowest of one that is. */
static time_bounds gap_in(const times *t, uint32_t link, times_allowed allowed)
{
    const time_bounds base = base_in(t, link, allowed);
    const time_bounds gap = bounds_sum(t->unused[link], (time_bounds){base.max, base.min});
    return gap.min < gap.max ? gap : no_gap;
}

static void add_latency(times *t, uint32_t link)
{
    times_allowed last = t->base[link].max == INT64_MAX ? SHORTEST_BASE : LONGEST_BASE;
    for (times_allowed i = ALLOWS_MORE; i <= last; i++) {
        const time_bounds latency = latency_in(t, link, i), gap = gap_in(t, link, i);
        add_bounds(t, &latency, "latency");
        add_bounds(t, &gap, "latency");
    }
}

/* The first link that can deliver a message; 0: there is none. */
static uint32_t first_link(const world *w)
{
    const uint32_t n = world_nodes(w);
    for (uint32_t i = 0; i < n * n; i++) {
        if (links_can_deliver(w, i / n, i % n)) {
            return i;
        }
    }
    return 0;
}

const char *times_read(times *t, const scenario *s, const world *w, const client_program *clients,
                       const char **key)
{
    const clock_config *clocks = &s->world.clocks;
    uint32_t n = s->world.nodes;
    *t = (times){.nodes = n, .links = n * n};
    t->gap = s->process_count > 0 ? preempt_longest_gap(&s->preempt, INT64_MAX) : 0;
    /* The other pairs of nodes get the times of the first link, so they add none of their own. */
    const uint32_t first = first_link(w);
    for (uint32_t i = 0; i < t->links; i++) {
        const uint32_t link = links_can_deliver(w, i / n, i % n) ? i : first;
        const char *reason =
            latency_of(w, link / n, link % n, &t->latency[i], &t->unused[i], &t->base[i]);
        if (reason) {
            *key = "links";
            return reason;
        }
    }
    for (uint32_t i = 0; i < n; i++) {
        add_client(t, &clients[i]);
    }
    for (uint32_t i = 0; i < t->links; i++) {
        if (i / n != i % n) {
            add_latency(t, i);
        }
    }
    add_params(t, s);
    if (times_have_offsets(s) || !is_zero(&clocks->drift) || clocks->wander_every > 0) {
        *key = "clocks";
        return "its `clocks` are not exact";
    }
    *key = "service_time";
    return is_zero(&s->world.service_time) ? NULL : "it has a `service_time`";
}

/* Sets `too_long` to a time that has too many ticks. */
static void to_ticks(const times *t, const time_bounds *b, interval *i, int64_t *too_long)
{
    int64_t min = b->min / t->tick, max = b->max == INT64_MAX ? INTERVAL_ENDLESS : b->max / t->tick;
    *i = (interval){(uint16_t)min, (uint16_t)max};
    const int64_t longest = b->max == INT64_MAX ? b->min : b->max;
    *too_long = longest / t->tick < INTERVAL_ENDLESS ? *too_long : MAX(*too_long, longest);
}

/* From `time.min` to `time.max` and the gap, which need not be a whole number of ticks. */
static void apply_gap(const times *t, client_action *a, int64_t *too_long)
{
    bool is_more = t->allowed == ALLOWS_MORE;
    int64_t gap = is_more ? duration_after(a->gap.max, t->tick - 1) : a->gap.min;
    const time_bounds all = {a->time.min, duration_after(a->time.max, gap)};
    to_ticks(t, &all, &a->wait, too_long);
}

static void apply_start(const times *t, client_program *p, int64_t *too_long)
{
    const time_bounds first =
        p->count > 0 ? bounds_sum(p->start, p->actions[0].time) : (time_bounds){0, 0};
    if (p->start.max > 0) {
        to_ticks(t, &first, &p->first, too_long);
    }
}

int64_t times_apply(const times *t, client_program *clients, search_options *o,
                    latency_range *latency)
{
    o->times.tick = t->tick;
    o->latency = latency;
    int64_t too_long = 0;
    to_ticks(t, &t->pause, &o->times.pause, &too_long);
    for (uint32_t i = 0; i < t->nodes; i++) {
        apply_start(t, &clients[i], &too_long);
        for (uint32_t k = 0; k < clients[i].count; k++) {
            apply_gap(t, &clients[i].actions[k], &too_long);
        }
    }
    for (uint32_t i = 0; i < t->links; i++) {
        const time_bounds all = latency_in(t, i, t->allowed), gap = gap_in(t, i, t->allowed);
        to_ticks(t, &gap, &latency[i].gap, &too_long);
        to_ticks(t, &all, &latency[i].all, &too_long);
    }
    return too_long;
}

int64_t times_shortest_latency(const times *t, uint32_t link)
{
    return latency_in(t, link, t->allowed).min;
}

int64_t times_longest_latency(const times *t, uint32_t link)
{
    return latency_in(t, link, t->allowed).max;
}

bool times_have_latency(const times *t, uint32_t link, int64_t latency)
{
    const time_bounds all = latency_in(t, link, t->allowed), gap = gap_in(t, link, t->allowed);
    return all.min <= latency && latency <= all.max && (latency <= gap.min || latency >= gap.max);
}

bool times_have_base(const times *t)
{
    bool has_base = false;
    for (uint32_t i = 0; i < t->links; i++) {
        has_base |= i / t->nodes != i % t->nodes && t->base[i].min != t->base[i].max;
    }
    return has_base;
}

bool times_vary(const times *t, const client_program *clients)
{
    bool vary = times_of_clients_vary(t, clients);
    for (uint32_t i = 0; i < t->links; i++) {
        const time_bounds latency = latency_in(t, i, ALLOWS_MORE);
        vary |= i / t->nodes != i % t->nodes && latency.min != latency.max;
    }
    return vary;
}

bool times_of_clients_vary(const times *t, const client_program *clients)
{
    bool vary = false;
    for (uint32_t i = 0; i < t->nodes; i++) {
        vary |= clients[i].start.min != clients[i].start.max;
        for (uint32_t k = 0; k < clients[i].count; k++) {
            const client_action *a = &clients[i].actions[k];
            vary |= a->time.min != a->time.max || a->gap.max > 0;
        }
    }
    return vary;
}

const char *times_excess(const times *t, const client_program *clients)
{
    const char *reason =
        times_have_base(t) ? "it depends on the `base` of the links, which is drawn once for each; "
                             "a search in which it can change with each message finds a violation, "
                             "and of the fixed values only a short and a long one were searched"
                           : NULL;
    for (uint32_t i = 0; i < t->nodes && t->tick > 0; i++) {
        for (uint32_t k = 0; k < clients[i].count; k++) {
            const time_bounds gap = clients[i].actions[k].gap;
            if (gap.max != gap.min || gap.max % t->tick != 0) {
                reason = "it depends on how long after a step a process continues; with "
                         "`--set preempt=false`, it does so immediately";
            }
        }
    }
    return reason;
}

bool times_refine(times *t)
{
    int64_t before = t->tick;
    times_add(t, t->gap, "a gap of");
    return t->tick != before;
}

/* ---------------------------------------------------------------------------------------- text */

static void append_bounds(const time_bounds *b, const char *name, GString *text)
{
    g_string_append_printf(text, "%s %s", name, duration_format(b->min).text);
    if (b->max == INT64_MAX) {
        g_string_append(text, " or more");
    } else if (b->max > b->min) {
        g_string_append_printf(text, " to %s", duration_format(b->max).text);
    }
}

/* "think 0, hold 5.00 ms", to be freed. */
static char *client_time_words(const client_program *client)
{
    GString *text = g_string_new(NULL);
    if (client->start.max > 0) {
        append_bounds(&client->start, "start", text);
    }
    for (uint32_t k = 0; k < client->count; k++) {
        const client_action *a = &client->actions[k];
        if (!a->is_other) {
            g_string_append(text, text->len > 0 ? ", " : "");
            append_bounds(&a->time, a->name, text);
        }
    }
    return g_string_free(text, FALSE);
}

void times_append(const times *t, const client_program *clients, GString *text)
{
    time_bounds latency = {INT64_MAX, 0};
    for (uint32_t i = 0; i < t->links; i++) {
        const time_bounds link = latency_in(t, i, t->allowed);
        latency.min = MIN(latency.min, link.min);
        latency.max = MAX(latency.max, link.max);
    }
    append_bounds(&latency, "latency", text);
    if (t->allowed != ALLOWS_MORE && times_have_base(t)) {
        g_string_append_printf(text, " (all links have %s `base`)",
                               t->allowed == SHORTEST_BASE ? "their shortest" : "a long");
    }
    if (t->gap > 0) {
        g_string_append(text, ", processes continue ");
        g_string_append_printf(text,
                               t->gap == INT64_MAX ? "at any time after a step"
                                                   : "up to %s after a step",
                               duration_format(t->gap).text);
    }
    char *usual = NULL;
    for (uint32_t node = 0; node < t->nodes; node++) {
        char *own = clients[node].has_entries ? client_time_words(&clients[node]) : NULL;
        if (own && usual == NULL) {
            usual = g_steal_pointer(&own);
            g_string_append_printf(text, ", %s", usual);
        } else if (own && strcmp(own, usual) != 0) {
            g_string_append_printf(text, " (node %" PRIu32 ": %s)", node, own);
        }
        g_free(own);
    }
    g_free(usual);
}
