#include "explore/choices.h"

#include "kernel/steps.h"

#include <glib.h>

/* 0, the highest value, and two between them. `bound`: 0 is 2^64. */
static uint64_t large_number(const choices *c, uint64_t bound)
{
    static const uint64_t parts[CHOICE_SAMPLES] = {0, UINT64_MAX, UINT64_C(0x61C8864680B583EB),
                                                   UINT64_C(0x9E3779B97F4A7C15)};
    uint64_t part = parts[c->sample];
    return bound == 0 ? part : (uint64_t)(((unsigned __int128)part * bound) >> 64);
}

uint64_t choices_draw(void *self, uint32_t purpose, uint64_t subject, uint64_t n, uint64_t bound)
{
    choices *c = self;
    (void)subject;
    (void)n;
    if (purpose != PURPOSE_NODE && purpose != PURPOSE_DISK) {
        return 0;
    }
    c->has_drawn |= purpose == PURPOSE_NODE;
    if (bound == 0 || bound > CHOICE_BOUND_MAX || c->drawn == CHOICES_MAX ||
        c->combinations * bound > COMBINATIONS_MAX) {
        uint64_t before = c->large_values, count = MIN(bound - 1, UINT32_MAX - 1) + 1;
        c->large_line = c->has_large || !c->line ? c->large_line : *c->line;
        c->has_large = true;
        c->large_count++;
        c->large_values = MIN(before * count, UINT32_MAX);
        return c->tries_all ? c->sample / before % count : large_number(c, bound);
    }
    if (c->drawn == c->count) {
        c->values[c->count] = 0;
        c->bounds[c->count++] = bound;
    }
    c->combinations *= bound;
    return c->values[c->drawn++];
}

void choices_begin(choices *c)
{
    c->count = 0;
    c->has_large = c->has_drawn = false;
    choices_repeat(c);
}

void choices_repeat(choices *c)
{
    c->drawn = c->large_count = 0;
    c->combinations = c->large_values = 1;
}

bool choices_next(choices *c)
{
    while (c->count > 0 && ++c->values[c->count - 1] == c->bounds[c->count - 1]) {
        c->count--;
    }
    choices_repeat(c);
    return c->count > 0;
}
