/* Equal numbers are added in groups of 1, 2, 4, ... and the rest: these can make up any count. */
#include "check/subset_sums.h"

enum { SUMS_MAX = 1000000, EFFORT_MAX = 1 << 26, INTERRUPTED_EFFORT_MAX = 1 << 16 };

static int ascending(const void *first, const void *second)
{
    int64_t a = *(const int64_t *)first, b = *(const int64_t *)second;
    return (a > b) - (a < b);
}

static void add_if_new(map *sums, GArray *list, uint64_t sum)
{
    *(possible_sum *)map_at(sums, sum) = (possible_sum){(int64_t)sum, 0};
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

typedef struct subtraction {
    open_addition addition;
    map before, *after;
} subtraction;

static void subtract_or_not(void *context, uint64_t key, int64_t sum)
{
    subtraction *s = context;
    const possible_sum *before = map_find(&s->before, key);
    for (unsigned times = 0; times <= !s->addition.is_certain; times++) {
        int64_t rest = (int64_t)((uint64_t)sum - times * (uint64_t)s->addition.value);
        int64_t open = MAX(before->open + times - s->addition.failures, 0);
        const possible_sum *known = map_find(s->after, (uint64_t)rest);
        if (open <= (known ? known->open : s->addition.open)) {
            *(possible_sum *)map_at(s->after, (uint64_t)rest) = (possible_sum){rest, open};
        }
    }
}

bool subset_sums_subtract(const world *w, open_addition addition, map *sums, guint *effort)
{
    if (!may_continue(w, sums, *effort)) {
        return false;
    }
    subtraction s = {addition, *sums, sums};
    map_init(sums, sizeof(possible_sum));
    map_each(&s.before, subtract_or_not, &s);
    *effort += 4 * (guint)map_count(&s.before); /* about one unit for each access to a map */
    map_clear(&s.before);
    return true;
}
