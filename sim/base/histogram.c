/*
 * A value below 2048 is its own step. For a higher value the highest eleven bits determine the
 * step: there are 1024 steps in each power of two, numbered without gaps.
 *
 * The first FEW_MAX values are stored as a list. A short run needs no more: its quantiles are
 * exact, and it would take less time than setting a table of all steps to zero. Later values are
 * collected in a short list, too, and counted in the table together: the processor then waits for
 * its memory only once.
 */
#include "base/histogram.h"

#include "base/hints.h"
#include "base/varint.h"

#include <stdlib.h>
#include <string.h>

enum {
    STEP_BITS = 10,
    EXACT = 2 << STEP_BITS, /* a lower value is its own step */
    POWERS = 63 - STEP_BITS - 1,
    STEPS = EXACT + (POWERS << STEP_BITS),
    FEW_MIN = 256,
    FEW_MAX = 4096,
    COLLECTED_MAX = 256, /* values that are counted together */
    PPM = 1000000
};

static_assert(STEPS <= UINT16_MAX, "a step fits into the sorted list");

struct histogram {
    unsigned __int128 sum;
    uint64_t count;
    int64_t min, max; /* undefined if count is 0 */
    uint64_t *steps;  /* the table: the count of each step. NULL: there is none yet */
    int64_t *few;     /* the list: values that are not in the table */
    uint32_t listed, room;
};

static void *checked(void *block)
{
    if (block == NULL) {
        abort();
    }
    return block;
}

static uint32_t step_of(int64_t value)
{
    if (value < EXACT) {
        return (uint32_t)value;
    }
    uint32_t shift = 63 - STEP_BITS - (uint32_t)__builtin_clzll((uint64_t)value);
    return (shift << STEP_BITS) + (uint32_t)((uint64_t)value >> shift);
}

/* The highest value of a step. */
static int64_t end_of(uint32_t step)
{
    if (step < EXACT) {
        return step;
    }
    uint32_t shift = (step >> STEP_BITS) - 1;
    uint64_t top = step - (shift << STEP_BITS);
    return (int64_t)(((top + 1) << shift) - 1);
}

static void *resized(void *block, size_t size)
{
    return checked(realloc(block, size));
}

static HOT void empty_list(histogram *h)
{
    for (uint32_t i = 0; i < h->listed; i++) {
        h->steps[step_of(h->few[i])]++;
    }
    h->listed = 0;
}

static void make_table(histogram *h)
{
    h->steps = checked(calloc(STEPS, sizeof *h->steps));
    empty_list(h);
    h->room = COLLECTED_MAX;
    h->few = resized(h->few, h->room * sizeof *h->few);
}

static NOINLINE void make_room(histogram *h)
{
    if (h->steps) {
        empty_list(h);
    } else if (h->room == FEW_MAX) {
        make_table(h);
    } else {
        h->room = h->room ? 4 * h->room : FEW_MIN;
        h->few = resized(h->few, h->room * sizeof *h->few);
    }
}

/* The caller then increments h->count. */
static void add_value(histogram *h, int64_t value)
{
    if (h->listed == h->room) {
        make_room(h);
    }
    h->few[h->listed++] = value;
}

/* For readers: the table, if there is one, then contains all values. */
static void complete(const histogram *h)
{
    if (h->steps) {
        empty_list((histogram *)(uintptr_t)h);
    }
}

/* Replaces each count by the sum of those before it. */
static void sum_up(uint16_t *counts, uint32_t last)
{
    for (uint32_t i = 0, sum = 0; i <= last; i++) {
        uint32_t count = counts[i];
        counts[i] = (uint16_t)sum;
        sum += count;
    }
}

/* Sorts the steps of the list into sorted[listed]: a radix sort by the low byte, then by the high
 * byte. */
static void sort_few(const histogram *h, uint16_t *sorted)
{
    uint16_t spare[FEW_MAX], low[256] = {0}, high[256] = {0};
    const uint32_t count = h->listed;
    for (uint32_t i = 0; i < count; i++) {
        uint32_t step = sorted[i] = (uint16_t)step_of(h->few[i]);
        low[step & 255]++;
        high[step >> 8]++;
    }
    sum_up(low, 255);
    sum_up(high, step_of(h->max) >> 8);
    for (uint32_t i = 0; i < count; i++) {
        spare[low[sorted[i] & 255]++] = sorted[i];
    }
    for (uint32_t i = 0; i < count; i++) {
        sorted[high[spare[i] >> 8]++] = spare[i];
    }
}

histogram *histogram_new(void)
{
    return checked(calloc(1, sizeof(histogram)));
}

void histogram_free(histogram *h)
{
    if (h) {
        free(h->steps);
        free(h->few);
        free(h);
    }
}

void histogram_reset(histogram *h)
{
    free(h->steps);
    free(h->few);
    *h = (histogram){0};
}

static ALWAYS_INLINE void add_with_room(histogram *h, int64_t value)
{
    h->few[h->listed++] = value;
    h->min = h->count == 0 || value < h->min ? value : h->min;
    h->max = value > h->max ? value : h->max;
    h->sum += (uint64_t)value;
    h->count++;
}

static NOINLINE void add_without_room(histogram *h, int64_t value)
{
    make_room(h);
    add_with_room(h, value);
}

HOT void histogram_add(histogram *h, int64_t value)
{
    value = value < 0 ? 0 : value;
    if (LIKELY(h->listed < h->room)) {
        add_with_room(h, value);
    } else {
        add_without_room(h, value);
    }
}

void histogram_rank(const histogram *h, int64_t value, uint64_t *below, uint64_t *up_to)
{
    uint32_t last = step_of(value < 0 ? 0 : value);
    *below = *up_to = 0;
    for (uint32_t step = 0; h->steps && step <= last; step++) {
        *below = *up_to;
        *up_to += h->steps[step];
    }
    for (uint32_t i = 0; i < h->listed; i++) {
        *below += step_of(h->few[i]) < last;
        *up_to += step_of(h->few[i]) <= last;
    }
}

void histogram_merge(histogram *into, const histogram *from)
{
    uint64_t before = into->count, more = from->count;
    if (more == 0) {
        return;
    }
    if (into->steps == NULL && before + more > FEW_MAX) {
        make_table(into);
    }
    complete(from);
    if (from->steps) {
        for (uint32_t step = 0; step < STEPS; step++) {
            into->steps[step] += from->steps[step];
        }
        into->count += more;
    } else {
        for (uint64_t i = 0; i < more; i++) {
            add_value(into, from->few[i]);
            into->count++;
        }
    }
    into->min = before == 0 || from->min < into->min ? from->min : into->min;
    into->max = from->max > into->max ? from->max : into->max;
    into->sum += from->sum;
}

uint64_t histogram_count(const histogram *h)
{
    return h->count;
}

int64_t histogram_min(const histogram *h)
{
    return h->min;
}

int64_t histogram_max(const histogram *h)
{
    return h->max;
}

int64_t histogram_mean(const histogram *h)
{
    return h->count ? (int64_t)((h->sum + h->count / 2) / h->count) : 0;
}

unsigned __int128 histogram_sum(const histogram *h)
{
    return h->sum;
}

/* The value with this rank, 0, 1, ..., in the list, by C. A. R. Hoare's selection on a copy (CACM
 * 4(7), 1961). */
static int64_t select_value(const histogram *h, uint64_t rank)
{
    int64_t values[FEW_MAX];
    int64_t first = 0, last = (int64_t)h->listed - 1, wanted = (int64_t)rank;
    memcpy(values, h->few, h->listed * sizeof *values);
    while (first < last) {
        int64_t pivot = values[(first + last) / 2], low = first, high = last;
        while (low <= high) {
            while (values[low] < pivot) {
                low++;
            }
            while (values[high] > pivot) {
                high--;
            }
            if (low <= high) {
                int64_t value = values[low];
                values[low++] = values[high];
                values[high--] = value;
            }
        }
        if (wanted <= high) {
            last = high;
        } else if (wanted >= low) {
            first = low;
        } else {
            break;
        }
    }
    return values[wanted];
}

int64_t histogram_quantile(const histogram *h, uint32_t ppm)
{
    if (h->count == 0) {
        return 0;
    }
    complete(h);
    unsigned __int128 share = (unsigned __int128)h->count * (ppm < PPM ? ppm : PPM);
    uint64_t rank = (uint64_t)((share + PPM - 1) / PPM), seen = 0;
    rank = rank > 0 ? rank : 1;
    if (h->steps == NULL) {
        return select_value(h, rank - 1);
    }
    uint32_t step = step_of(h->min);
    for (; seen + h->steps[step] < rank; step++) {
        seen += h->steps[step];
    }
    return end_of(step) < h->max ? end_of(step) : h->max;
}

/* ------------------------------------------------------------------------------------ packed */

size_t histogram_pack_size(const histogram *h)
{
    size_t used = 0;
    complete(h);
    for (uint32_t step = 0; h->steps && step < STEPS; step++) {
        used += h->steps[step] > 0;
    }
    used = h->steps ? used : h->count;
    return (5 + 2 * used) * VARINT_MAX;
}

static unsigned char *pack_table(const histogram *h, unsigned char *out)
{
    for (uint32_t step = 0, last = 0; step < STEPS; step++) {
        if (h->steps[step] > 0) {
            out = varint_put(varint_put(out, step - last), h->steps[step]);
            last = step;
        }
    }
    return out;
}

static unsigned char *pack_list(const histogram *h, unsigned char *out)
{
    uint16_t sorted[FEW_MAX];
    const uint32_t count = h->listed;
    sort_few(h, sorted);
    for (uint32_t i = 0, last = 0; i < count;) {
        uint32_t first = i, step = sorted[i];
        while (++i < count && sorted[i] == step) {
        }
        out = varint_put(varint_put(out, step - last), i - first);
        last = step;
    }
    return out;
}

size_t histogram_pack(const histogram *h, void *bytes)
{
    unsigned char *out = varint_put(bytes, h->count);
    if (h->count == 0) {
        return 1;
    }
    complete(h);
    out = varint_put(varint_put(out, (uint64_t)h->sum), (uint64_t)(h->sum >> 64));
    out = varint_put(varint_put(out, (uint64_t)h->min), (uint64_t)h->max);
    out = h->steps ? pack_table(h, out) : pack_list(h, out);
    return (size_t)(out - (unsigned char *)bytes);
}

/* Reads everything before the steps. */
static bool take_head(const unsigned char **at, const unsigned char *end, histogram *head)
{
    uint64_t low, high, min, max;
    if (!varint_take(at, end, &head->count)) {
        return false;
    }
    if (head->count == 0) {
        return *at == end;
    }
    if (!varint_take(at, end, &low) || !varint_take(at, end, &high) ||
        !varint_take(at, end, &min) || !varint_take(at, end, &max) || min > max ||
        max > INT64_MAX) {
        return false;
    }
    head->sum = (unsigned __int128)high << 64 | low;
    head->min = (int64_t)min;
    head->max = (int64_t)max;
    return true;
}

/* Checks that the steps are valid, ascending, and contain the values that the head describes. A
 * search for a quantile begins at the step of the minimum, so no value may be below it. */
static bool are_steps(const unsigned char *at, const unsigned char *end, const histogram *head)
{
    const uint64_t wanted = head->count;
    uint64_t step = 0, difference, count, seen = 0;
    for (bool first = true; at < end; first = false) {
        if (!varint_take(&at, end, &difference) || !varint_take(&at, end, &count) ||
            difference >= STEPS - step || count == 0 || count > wanted - seen ||
            (first ? difference != step_of(head->min) : difference == 0)) {
            return false;
        }
        step += difference;
        seen += count;
    }
    return seen == wanted && step == step_of(head->max);
}

bool histogram_is_packed(const void *bytes, size_t size)
{
    const unsigned char *at = bytes, *end = at + size;
    histogram head = {0};
    return take_head(&at, end, &head) && are_steps(at, end, &head);
}

bool histogram_merge_packed(histogram *into, const void *bytes, size_t size)
{
    const unsigned char *at = bytes, *end = at + size;
    histogram from = {0};
    uint64_t step = 0, difference = 0, count = 0;
    if (!take_head(&at, end, &from) || !are_steps(at, end, &from)) {
        return false;
    }
    if (from.count == 0) {
        return true;
    }
    if (into->steps == NULL && from.count > FEW_MAX - into->count) {
        make_table(into);
    }
    into->min = into->count == 0 || from.min < into->min ? from.min : into->min;
    into->max = from.max > into->max ? from.max : into->max;
    into->sum += from.sum;
    while (at < end && varint_take(&at, end, &difference) && varint_take(&at, end, &count)) {
        step += difference;
        int64_t value = end_of((uint32_t)step);
        for (uint64_t i = 0; into->steps == NULL && i < count; i++) {
            add_value(into, value < from.max ? value : from.max);
            into->count++;
        }
        if (into->steps) {
            into->steps[step] += count;
            into->count += count;
        }
    }
    return true;
}
