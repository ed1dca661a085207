#include "explore/border.h"

enum { DOUBLINGS = 6 };

/* Values with the same verdict as the start, and with the other one. */
typedef struct range {
    int64_t same, other;
} range;

/* A multiple of `step` between both values, or 0. */
static int64_t middle_of(const range *r, int64_t step)
{
    int64_t low = r->same < r->other ? r->same : r->other, high = r->same + r->other - low;
    int64_t middle = (low + (high - low) / 2) / step * step;
    middle += middle <= low ? step : 0;
    return middle < high ? middle : 0;
}

/* Returns false if a verdict is unknown. */
static bool narrow(const border_search *s, border_verdict verdict, int64_t step, range *r)
{
    int64_t middle;
    while ((middle = middle_of(r, step)) != 0) {
        border_verdict found = s->judge(s->context, middle);
        if (found == BORDER_UNKNOWN) {
            return false;
        }
        *(found == verdict ? &r->same : &r->other) = middle;
    }
    return true;
}

static bool is_close(const range *r)
{
    int64_t distance = r->same > r->other ? r->same - r->other : r->other - r->same;
    return distance <= (r->same < r->other ? r->same : r->other) / 100;
}

/* The largest power of ten that is not larger. */
static int64_t round_step(int64_t value)
{
    int64_t step = 1;
    while (step <= value / 10) {
        step *= 10;
    }
    return step;
}

/* About half of the value; 0: no smaller one is tried. A value below `coarse` makes the ticks
 * shorter, and so the search longer. */
static int64_t half_of(const border_search *s, int64_t value)
{
    const int64_t half = value / 2;
    if (value > s->coarse) {
        return half < s->coarse ? s->coarse : half / s->coarse * s->coarse;
    }
    const int64_t smaller = half / round_step(half) * round_step(half);
    return smaller >= s->coarse / 10 && s->is_fast(s->context) ? smaller : 0;
}

/* Searches with small values are fast, so they come first. */
static bool find_range(const border_search *s, int64_t start, border_verdict verdict, range *found)
{
    int64_t last[] = {start, start};
    bool goes_on[] = {true, true};
    for (int i = 0; goes_on[0] || goes_on[1]; i++) {
        int up = i % 2;
        bool can_double = i < 2 * DOUBLINGS && last[up] <= INT64_MAX / 4;
        int64_t value = !up ? half_of(s, last[up]) : can_double ? last[up] * 2 : 0;
        goes_on[up] &= value > 0;
        if (!goes_on[up]) {
            continue;
        }
        border_verdict now = s->judge(s->context, value);
        if (now != verdict && now != BORDER_UNKNOWN) {
            *found = (range){last[up], value};
            return true;
        }
        goes_on[up] = now == verdict;
        last[up] = value;
    }
    return false;
}

bool border_find(const border_search *s, int64_t start, border_verdict verdict, border *found)
{
    range r;
    if (verdict == BORDER_UNKNOWN || !find_range(s, start, verdict, &r)) {
        return false;
    }
    const int64_t fine = round_step(s->coarse);
    found->is_done = narrow(s, verdict, s->coarse, &r) && narrow(s, verdict, fine, &r);
    int64_t step = fine / 10;
    for (; found->is_done && step > 0 && !is_close(&r) && s->is_fast(s->context); step /= 10) {
        found->is_done = narrow(s, verdict, step, &r);
    }
    found->is_coarse = found->is_done && step > 0 && !is_close(&r);
    found->safe = verdict == BORDER_SAFE ? r.same : r.other;
    found->violated = verdict == BORDER_SAFE ? r.other : r.same;
    return true;
}
