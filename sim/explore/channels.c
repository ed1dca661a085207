#include "explore/channels.h"

#include "base/map.h"
#include "explore/numbers.h"

#include <glib.h>
#include <string.h>

/* A list contains numbers of messages if times do not matter, and numbers of transits otherwise. */
struct channels {
    node_steps *nodes;
    bool is_fifo, is_set, is_timed, is_full;
    numbers *lists;
    map longer, shorter; /* channel and item -> channel; channel and position -> channel */
    GArray *transits;    /* transit, by number; the first is unused */
    map transit_numbers; /* transit -> number */
    map gap_numbers;     /* number of a transit without its gap, and the gap -> number */
    map later;           /* channel and ticks -> channel */
    GArray *waits;       /* interval, by channel */
};

static const interval any_time = {0, INTERVAL_ENDLESS}, unknown = {1, 0}, no_gap = {0, 0};
static const interval never = {INTERVAL_ENDLESS, INTERVAL_ENDLESS};

channels *channels_new(node_steps *nodes, bool is_fifo, bool is_set, bool is_timed)
{
    channels *c = g_new0(channels, 1);
    *c = (channels){.nodes = nodes,
                    .is_fifo = is_fifo,
                    .is_set = is_set,
                    .is_timed = is_timed,
                    .lists = numbers_new(),
                    .transits = g_array_new(FALSE, TRUE, sizeof(transit)),
                    .waits = g_array_new(FALSE, FALSE, sizeof(interval))};
    map_init(&c->longer, sizeof(uint64_t));
    map_init(&c->shorter, sizeof(uint64_t));
    map_init(&c->transit_numbers, sizeof(uint64_t));
    map_init(&c->gap_numbers, sizeof(uint64_t));
    map_init(&c->later, sizeof(uint64_t));
    g_array_set_size(c->transits, 1);
    return c;
}

void channels_free(channels *c)
{
    if (c) {
        numbers_free(c->lists);
        map_clear(&c->longer);
        map_clear(&c->shorter);
        map_clear(&c->transit_numbers);
        map_clear(&c->gap_numbers);
        map_clear(&c->later);
        g_array_free(c->transits, TRUE);
        g_array_free(c->waits, TRUE);
        g_free(c);
    }
}

uint64_t channels_memory(const channels *c)
{
    return numbers_memory(c->lists) + c->transits->len * sizeof(transit) +
           c->waits->len * sizeof(interval) + map_bytes(&c->longer) + map_bytes(&c->shorter) +
           map_bytes(&c->transit_numbers) + map_bytes(&c->gap_numbers) + map_bytes(&c->later);
}

bool channels_overflow(const channels *c)
{
    return c->is_full;
}

/* -------------------------------------------------------------------------------------- items */

/* The number that `known` has for `first` and `second`. If they are new, it becomes that of `t`. */
static uint32_t number_in(channels *c, map *known, uint32_t first, interval second, transit t)
{
    const uint64_t key = (uint64_t)first << 32 | (uint32_t)second.min << 16 | second.max;
    uint64_t *number = map_at(known, key);
    if (*number == 0) {
        *number = c->transits->len;
        g_array_append_vals(c->transits, &t, 1);
    }
    return (uint32_t)*number;
}

static uint32_t item_of(channels *c, const transit *t)
{
    if (!c->is_timed) {
        return t->message;
    }
    const transit plain = {t->message, t->wait, no_gap};
    const uint32_t item = number_in(c, &c->transit_numbers, t->message, t->wait, plain);
    return t->gap.max > 0 ? number_in(c, &c->gap_numbers, item, t->gap, *t) : item;
}

static transit transit_of(const channels *c, uint32_t item)
{
    return c->is_timed ? g_array_index(c->transits, transit, item)
                       : (transit){item, any_time, no_gap};
}

/* -------------------------------------------------------------------------------------- lists */

static uint32_t make_longer(channels *c, uint32_t channel, uint32_t item)
{
    uint32_t all[CHANNEL_MAX], size = 0, at;
    const uint32_t *before = channel ? numbers_bytes(c->lists, channel, &size) : all;
    uint32_t count = size / sizeof *all;
    if (count + 1 >= CHANNEL_MAX) {
        c->is_full = true;
        return channel;
    }
    for (at = count; !c->is_fifo && at > 0 && before[at - 1] > item; at--) {
    }
    if (c->is_set && at > 0 && before[at - 1] == item) {
        return channel;
    }
    memcpy(all, before, at * sizeof *all);
    all[at] = item;
    memcpy(all + at + 1, before + at, (count - at) * sizeof *all);
    return numbers_of(c->lists, all, (count + 1) * (uint32_t)sizeof *all);
}

uint32_t channels_add(channels *c, uint32_t channel, const transit *t)
{
    uint32_t item = item_of(c, t);
    uint64_t *known = map_at(&c->longer, (uint64_t)channel << 32 | item);
    if (*known == 0) {
        *known = make_longer(c, channel, item);
    }
    return (uint32_t)*known;
}

uint32_t channels_repeat(channels *c, uint32_t channel, uint32_t position)
{
    const transit copy = channels_message(c, channel, position);
    if (!c->is_fifo) {
        return channels_add(c, channel, &copy);
    }
    uint32_t result = 0;
    for (uint32_t i = 0, count = channels_count(c, channel); i < count; i++) {
        const transit t = channels_message(c, channel, i);
        result = i == position ? channels_add(c, result, &copy) : result;
        result = channels_add(c, result, &t);
    }
    return result;
}

uint32_t channels_remove(channels *c, uint32_t channel, uint32_t position)
{
    uint64_t *known = map_at(&c->shorter, (uint64_t)channel << 32 | position);
    if (*known == 0) {
        uint32_t all[CHANNEL_MAX], size;
        const uint32_t *before = numbers_bytes(c->lists, channel, &size);
        uint32_t count = size / sizeof *all;
        memcpy(all, before, position * sizeof *all);
        memcpy(all + position, before + position + 1, (count - position - 1) * sizeof *all);
        *known = 1 + (count == 1 ? 0 : numbers_of(c->lists, all, size - (uint32_t)sizeof *all));
    }
    return (uint32_t)(*known - 1);
}

uint32_t channels_stay(channels *c, uint32_t channel, uint32_t position)
{
    if (!c->is_timed) {
        return channel;
    }
    const transit t = {channels_message(c, channel, position).message, any_time, no_gap};
    return channels_add(c, channels_remove(c, channel, position), &t);
}

uint32_t channels_hand_on(channels *c, uint32_t channel, uint32_t message)
{
    uint32_t result = 0, count = channels_count(c, channel);
    for (uint32_t i = 0; i < count; i++) {
        transit t = channels_message(c, channel, i);
        t.message = t.message == message ? node_steps_copy(c->nodes, message) : t.message;
        result = channels_add(c, result, &t);
    }
    return result;
}

uint32_t channels_count(const channels *c, uint32_t channel)
{
    uint32_t size = 0;
    if (channel != 0) {
        numbers_bytes(c->lists, channel, &size);
    }
    return size / (uint32_t)sizeof(uint32_t);
}

/* Can the message have arrived, although its receiver does not handle it? */
static bool can_wait(channels *c, uint32_t message, uint32_t position, uint32_t receiver)
{
    const node_view *v = node_steps_view(c->nodes, receiver);
    return (c->is_fifo && position > 0) || v->is_paused ||
           (v->is_up && !node_steps_accepts(c->nodes, receiver, message));
}

uint32_t channels_pass(channels *c, uint32_t channel, uint32_t ticks, uint32_t receiver)
{
    const uint64_t key = (uint64_t)channel << 32 | ticks;
    const uint64_t *known = map_find(&c->later, key);
    if (known) {
        return (uint32_t)*known;
    }
    uint32_t size, all[CHANNEL_MAX], result = 0;
    const uint32_t *before = numbers_bytes(c->lists, channel, &size);
    bool depends_on_receiver = false;
    memcpy(all, before, size);
    for (uint32_t i = 0; i < size / sizeof *all; i++) {
        transit t = transit_of(c, all[i]);
        const bool enters_gap = t.gap.max > 0 && ticks > t.gap.min;
        if (enters_gap && !can_wait(c, t.message, i, receiver)) { /* it is held back */
            t.wait.min = t.gap.max;
            t.gap = no_gap;
        }
        depends_on_receiver |= enters_gap;
        t.gap = interval_after(t.gap, ticks);
        t.message = node_steps_pass_message(c->nodes, t.message, ticks);
        t.wait = interval_after(t.wait, ticks);
        result = channels_add(c, result, &t);
    }
    if (!depends_on_receiver) {
        *(uint64_t *)map_at(&c->later, key) = result;
    }
    return result;
}

/* ------------------------------------------------------------------------------ what comes next */

uint32_t channels_next(const channels *c, uint32_t channel)
{
    uint32_t count = channels_count(c, channel);
    return c->is_fifo && count > 1 ? 1 : count;
}

transit channels_message(const channels *c, uint32_t channel, uint32_t position)
{
    uint32_t size;
    const uint32_t *items = numbers_bytes(c->lists, channel, &size);
    return transit_of(c, items[position]);
}

interval channels_wait(channels *c, uint32_t channel)
{
    while (channel >= c->waits->len) {
        g_array_append_val(c->waits, unknown);
    }
    interval *wait = &g_array_index(c->waits, interval, channel);
    if (wait->min > wait->max) {
        *wait = never;
        for (uint32_t i = 0; i < channels_next(c, channel); i++) {
            *wait = interval_sooner(*wait, channels_message(c, channel, i).wait);
        }
    }
    return *wait;
}
