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
    map_put(sums, operation_key((int64_t)sum), 1);
    if (map_count(sums) > list->len) {
        g_array_append_val(list, sum);
    }
}

bool subset_sums(const world *w, GArray *numbers, map *sums)
{
    GArray *list = g_array_new(FALSE, FALSE, sizeof(uint64_t));
    guint next = 0, group_max = 1, effort = 0;
    g_array_sort(numbers, ascending);
    const int64_t *all = (const void *)numbers->data;
    add_if_new(sums, list, 0);
    while (next < numbers->len && list->len <= SUMS_MAX &&
           effort <= (world_is_interrupted(w) ? INTERRUPTED_EFFORT_MAX : EFFORT_MAX)) {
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
