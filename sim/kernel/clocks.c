/*
 * Local clocks: piecewise linear functions of simulated time t, in exact integer arithmetic.
 *
 *   local(t) = local_anchor + (t - anchor) + floor((t - anchor) * rate / 10^9)
 *
 * The anchors move at each change, so a clock never runs backwards except by a step. A timer
 * expires at a local time; if the clock changes, its event is scheduled again. With a
 * monotonic clock (DASIM_MONOTONIC_CLOCK), this local time moves with each step.
 *
 * The time INT64_MAX, on a clock as in the simulation, means never. So the run ends before a clock
 * shows it (world_end_of_time), and no sum of times wraps around.
 */
#include "kernel/events.h"

enum { RATE_MAX = 500000000, SLEW_DEFAULT = 500000 };

static const int64_t billion = 1000000000;
/* 146 years before the start. No clock is set to an earlier time, so that the difference between
 * any local and any simulated time is an int64_t. */
static const int64_t local_min = -(INT64_C(1) << 62);
static const int64_t local_max = INT64_MAX - 1;

static int64_t clamp(int64_t value, int64_t min, int64_t max)
{
    return value < min ? min : value > max ? max : value;
}

/* The time that the clock shows at simulated time `at`, without limits. */
static __int128 exact_local(const node_clock *c, int64_t at)
{
    __int128 passed = (__int128)at - c->anchor;
    __int128 product = passed * c->rate; /* divided by 10^9, rounded towards minus infinity */
    return c->local_anchor + passed + product / billion - (product % billion < 0);
}

static int64_t limited(__int128 local)
{
    return local < local_min ? local_min : local > local_max ? local_max : (int64_t)local;
}

static int64_t clock_draw(world *w, uint32_t node, const distribution *d)
{
    return distribution_sample(d, choose(w, PURPOSE_CLOCK, node, w->clocks[node].draws++, 0));
}

/* The last time before the clock shows INT64_MAX. */
static int64_t end_of_clock(const world *w, uint32_t node)
{
    int64_t never = clock_simulated(w, node, INT64_MAX);
    return never > w->g.now ? never - 1 : w->g.now;
}

uint32_t world_end_of_time(const world *w, int64_t *end)
{
    uint32_t first = NOBODY;
    *end = INT64_MAX - 1;
    for (uint32_t node = 0; w->clocks && node < w->node_count; node++) {
        int64_t own = end_of_clock(w, node);
        if (own < *end) {
            *end = own;
            first = node;
        }
    }
    return first;
}

/* Changes the rate of a clock and adds `step` to its value. */
static void set_clock(world *w, uint32_t node, int64_t step, int64_t rate)
{
    node_clock *c = &w->clocks[node];
    int64_t before = local_now(w, node);
    bool is_exact_step = c->rate == 0 && rate == 0;
    c->local_anchor = limited(exact_local(c, w->g.now) + step);
    c->stepped = limited((__int128)c->stepped + c->local_anchor - before);
    c->set_back = clamp(limited((__int128)c->set_back + before - c->local_anchor), 0, INT64_MAX);
    c->anchor = w->g.now;
    c->rate = clamp(rate, -RATE_MAX, RATE_MAX);
    int64_t end = end_of_clock(w, node);
    w->g.end = end < w->g.end ? end : w->g.end;
    int64_t body[2] = {step, c->rate};
    emit(w, RECORD_CLOCK, 0, node, NOBODY, 0, w->cause, body, sizeof body, REASON_NONE);
    timers_move(w, node, before, is_exact_step);
}

static bool has_effect(const distribution *d)
{
    return d->kind != DISTRIBUTION_FIXED || d->a != 0;
}

static void schedule(world *w, uint32_t node, event_kind kind, int64_t after)
{
    event e = {.node = node, .peer = NOBODY, .kind = (uint8_t)kind};
    event_new(w, duration_after(w->g.now, after), &e, NULL, (uint64_t)w->g.now);
    w->g.background++;
}

void clocks_need(world *w)
{
    if (w->clocks == NULL) {
        w->clocks = kernel_allocate(w->node_count * sizeof *w->clocks);
    }
}

bool clocks_are_needed(const clock_config *c)
{
    return has_effect(&c->offset) || has_effect(&c->drift) || c->wander_every != 0 ||
           c->sync_every != 0;
}

void clocks_init(world *w)
{
    const clock_config *c = &w->config.clocks;
    if (!clocks_are_needed(c)) {
        return;
    }
    clocks_need(w);
    for (uint32_t node = 0; node < w->node_count; node++) {
        node_clock *clock = &w->clocks[node];
        clock->local_anchor = limited(clock_draw(w, node, &c->offset));
        clock->drift = clamp(clock_draw(w, node, &c->drift), -RATE_MAX, RATE_MAX);
        clock->rate = clock->drift;
        if (c->wander_every > 0) {
            schedule(w, node, EVENT_WANDER, c->wander_every);
        }
        if (c->sync_every > 0) {
            schedule(w, node, EVENT_SYNC, c->sync_every);
        }
    }
    world_end_of_time(w, &w->g.end);
}

int64_t clock_local(const world *w, uint32_t node, int64_t at)
{
    if (w->clocks == NULL) {
        return at;
    }
    return limited(exact_local(&w->clocks[node], at));
}

int64_t clock_simulated(const world *w, uint32_t node, int64_t local)
{
    if (w->clocks == NULL) {
        return local > w->g.now ? local : w->g.now;
    }
    const node_clock *c = &w->clocks[node];
    __int128 wanted = ((__int128)local - c->local_anchor) * billion;
    __int128 estimate = c->anchor + wanted / (billion + c->rate);
    int64_t at = estimate < w->g.now    ? w->g.now
                 : estimate > INT64_MAX ? INT64_MAX
                                        : (int64_t)estimate;
    /* The division can be wrong by rounding: search the first time at which the clock shows
     * `local`. */
    while (at > w->g.now && exact_local(c, at - 1) >= local) {
        at--;
    }
    while (at < INT64_MAX && exact_local(c, at) < local) {
        at++;
    }
    return at;
}

/* The correction of the last synchronisation continues. */
static void set_drift(world *w, uint32_t node, int64_t ppb)
{
    node_clock *c = &w->clocks[node];
    int64_t correction = c->rate - c->drift;
    c->drift = clamp(ppb, -RATE_MAX, RATE_MAX);
    set_clock(w, node, 0, c->drift + correction);
}

void clock_wander(world *w, uint32_t node)
{
    set_drift(w, node, w->clocks[node].drift + clock_draw(w, node, &w->config.clocks.wander));
    schedule(w, node, EVENT_WANDER, w->config.clocks.wander_every);
}

/* Synchronisation as in NTP (RFC 5905). The offset is measured with an error. A large offset is
 * corrected by a step, a small one by another rate until the next measurement. */
void clock_sync(world *w, uint32_t node)
{
    const clock_config *c = &w->config.clocks;
    node_clock *clock = &w->clocks[node];
    int64_t slew_max = c->sync_slew > 0 ? c->sync_slew : SLEW_DEFAULT;
    __int128 ahead = exact_local(clock, w->g.now) - w->g.now + clock_draw(w, node, &c->sync_error);
    if (!world_is_up(w, node)) { /* it measures nothing, and its last correction is complete */
        if (clock->rate != clock->drift) {
            set_clock(w, node, 0, clock->drift);
        }
    } else if (c->sync_step > 0 && (ahead > c->sync_step || -ahead > c->sync_step)) {
        set_clock(w, node, -limited(ahead), clock->drift);
    } else {
        __int128 wanted = -ahead * billion / c->sync_every;
        int64_t slew = wanted > slew_max    ? slew_max
                       : wanted < -slew_max ? -slew_max
                                            : (int64_t)wanted;
        set_clock(w, node, 0, clock->drift + slew);
    }
    schedule(w, node, EVENT_SYNC, c->sync_every);
}

void world_clock_step(world *w, uint32_t node, int64_t by)
{
    ALWAYS(node < w->node_count);
    clocks_need(w);
    set_clock(w, node, by, w->clocks[node].rate);
}

int64_t world_steady_time(const world *w, uint32_t node)
{
    return limited((__int128)local_now(w, node) - (w->clocks ? w->clocks[node].stepped : 0));
}

int64_t world_simulated_duration(const world *w, uint32_t node, int64_t local)
{
    const __int128 rate = billion + world_clock_drift(w, node);
    const __int128 duration = ((__int128)local * billion + rate - 1) / rate;
    return duration > INT64_MAX ? INT64_MAX : (int64_t)duration;
}

int64_t world_set_back(const world *w, uint32_t component)
{
    int64_t longest = 0;
    if (w->clocks == NULL || has_monotonic_clock(w, component)) {
        return 0;
    }
    for (uint32_t node = 0; node < w->node_count; node++) {
        int64_t own = world_simulated_duration(w, node, w->clocks[node].set_back);
        bool counts = world_is_up(w, node) && w->clocks[node].was_used_back;
        longest = own > longest && counts ? own : longest;
    }
    return longest;
}

void world_clock_rate(world *w, uint32_t node, int64_t ppb)
{
    ALWAYS(node < w->node_count);
    clocks_need(w);
    set_drift(w, node, ppb);
}

int64_t world_clock_drift(const world *w, uint32_t node)
{
    return w->clocks ? w->clocks[node].rate : 0;
}

int64_t world_clock_own_drift(const world *w, uint32_t node)
{
    return w->clocks ? w->clocks[node].drift : 0;
}

int64_t world_local_time(const world *w, uint32_t node)
{
    return local_now(w, node);
}
