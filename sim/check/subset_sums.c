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

/* A sum, and the fewest numbers that must be subtracted to get it. */
typedef struct difference {
    uint64_t sum;
    int64_t count;
} difference;

typedef struct differences {
    map *counts;  /* key of a sum -> its count; none: 0 */
    GArray *list; /* difference: a copy, because each number is subtracted only once */
} differences;

static void list_difference(void *context, uint64_t key, int64_t sum)
{
    differences *all = context;
    int64_t count;
    difference d = {(uint64_t)sum, map_get(all->counts, key, &count) ? count : 0};
    g_array_append_val(all->list, d);
}

bool subset_sums_subtract(const world *w, const GArray *numbers, guint most, map *sums,
                          guint *effort)
{
    differences all = {map_new(), g_array_new(FALSE, FALSE, sizeof(difference))};
    guint next = 0;
    for (; next < numbers->len && may_continue(w, sums, *effort); next++) {
        g_array_set_size(all.list, 0);
        map_each(sums, list_difference, &all);
        for (guint i = 0; i < all.list->len; i++) {
            difference d = g_array_index(all.list, difference, i);
            int64_t sum = (int64_t)(d.sum - g_array_index(numbers, uint64_t, next)), count;
            uint64_t key = operation_key(sum);
            bool is_better =
                map_get(all.counts, key, &count) ? d.count + 1 < count : !map_get(sums, key, NULL);
            if (d.count < most && is_better) {
                map_put(sums, key, sum);
                map_put(all.counts, key, d.count + 1);
            }
        }
        *effort += 4 * all.list->len; /* about one unit for each access to a map */
    }
    map_free(all.counts);
    g_array_free(all.list, TRUE);
    return next == numbers->len;
}
