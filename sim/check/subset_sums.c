/* Equal numbers are added in groups of 1, 2, 4, ... and the rest: these can make up any count. */
#include "check/subset_sums.h"

#include "check/operations.h"

enum { SUMS_MAX = 1000000, EFFORT_MAX = 1 << 26, INTERRUPTED_EFFORT_MAX = 1 << 16 };

static int ascending(const void *first, const void *second)
{
    int64_t a = *(const int64_t *)first, b = *(const int64_t *)second;
    return (a > b) - (a < b);
}

static void add_if_new(map *sums, GArray *list, uint64_t sum)
{
    map_put(sums, operation_key((int64_t)sum), (int64_t)sum);
    if (map_count(sums) > list->len) {
        g_array_append_val(list, sum);
    }
}

static bool may_continue(const world *w, const map *sums, guint effort)
{
    return map_count(sums) <= SUMS_MAX &&
           effort <= (world_is_interrupted(w) ? INTERRUPTED_EFFORT_MAX : EFFORT_MAX);
}

bool subset_sums(const world *w, GArray *numbers, map *sums)
{
    GArray *list = g_array_new(FALSE, FALSE, sizeof(uint64_t));
    guint next = 0, group_max = 1, effort = 0;
    g_array_sort(numbers, ascending);
    const int64_t *all = (const void *)numbers->data;
    add_if_new(sums, list, 0);
    while (next < numbers->len && may_continue(w, sums, effort)) {
        guint first = next, known = list->len;
        uint64_t group = 0;
        group_max = first > 0 && all[first - 1] == all[first] ? 2 * group_max : 1;
        while (next < numbers->len && next - first < group_max && all[next] == all[first]) {
            group += (uint64_t)all[next++];
        }
        for (guint i = 0; i < known; i++) {
            add_if_new(sums, list, g_array_index(list, uint64_t, i) + group);
        }
        effort += known;
    }
    g_array_free(list, TRUE);
    return next == numbers->len;
}

/* `before` and `after` map the key of a sum to the fewest subtracted additions that are still
 * without an answer. A sum that is not in `before` needs none. */
typedef struct subtraction {
    const open_addition *addition;
    map before, after, sums;
} subtraction;

static void subtract_or_not(void *context, uint64_t key, int64_t sum)
{
    subtraction *s = context;
    int64_t before = 0, known;
    map_get(&s->before, key, &before);
    for (unsigned times = 0; times <= !s->addition->is_certain; times++) {
        int64_t rest = (int64_t)((uint64_t)sum - times * (uint64_t)s->addition->value);
        int64_t open = MAX(before + times - s->addition->failures, 0);
        key = operation_key(rest);
        if (open <= s->addition->open && (!map_get(&s->after, key, &known) || open < known)) {
            map_put(&s->sums, key, rest);
            map_put(&s->after, key, open);
        }
    }
}

/* A later answer could have excluded this sum. */
static bool is_unproven(const void *counts, uint64_t key, int64_t open)
{
    return map_get(counts, key, &open) && open > 0;
}

bool subset_sums_subtract(const world *w, const GArray *additions, map *sums, guint *effort)
{
    map empty;
    map_init(&empty, sizeof(int64_t));
    subtraction s = {.after = empty};
    guint next = 0;
    for (; next < additions->len && may_continue(w, sums, *effort); next++) {
        s = (subtraction){&g_array_index(additions, open_addition, next), s.after, empty, empty};
        map_each(sums, subtract_or_not, &s);
        *effort += 4 * (guint)map_count(sums);
        map_clear(&s.before);
        map_clear(sums);
        *sums = s.sums;
    }
    map_remove_if(sums, is_unproven, next < additions->len ? &s.after : &empty);
    map_clear(&s.after);
    return next == additions->len;
}
