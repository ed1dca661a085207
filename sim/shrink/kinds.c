/* Delta debugging assumes that most faults do not matter. But each lost message shifts all later
 * ones. If the failure needs a coincidence late in the run, such as a pause of the holder, it then
 * disappears with almost any fault that is removed. So this step removes whole kinds of faults, and
 * lets the others happen at several earlier times, where the coincidence can happen again. */
#include "shrink/plan.h"
#include "shrink/search_internal.h"

/* The faults happen 1, 2, 4, ... times as early: a run with fewer faults also ends earlier. */
enum { HURRY_MAX = 32 };

/* The last fault of each kind, the latest one first: it is nearest to the failure. */
static GArray *find_kinds(const GArray *plan)
{
    GArray *kinds = g_array_new(FALSE, FALSE, sizeof(planned));
    for (guint i = plan->len; i-- > 0;) {
        const planned *p = &g_array_index(plan, planned, i);
        bool is_new = p->kind != PLANNED_TEXT;
        for (guint k = 0; k < kinds->len && is_new; k++) {
            is_new = !plan_is_same_kind(p, &g_array_index(kinds, planned, k));
        }
        if (is_new) {
            g_array_append_val(kinds, *p);
        }
    }
    return kinds;
}

/* `is_alone`: removes all other kinds; otherwise this one. Faults of the user stay. */
static bool try_kind(search *s, const planned *kind, bool is_alone, uint64_t hurry)
{
    candidate c = candidate_copy(&s->best);
    for (guint i = c.plan->len; i-- > 0;) {
        const planned *p = &g_array_index(c.plan, planned, i);
        if (p->kind != PLANNED_TEXT && plan_is_same_kind(p, kind) != is_alone) {
            g_array_remove_index(c.plan, i);
        }
    }
    plan_hurry(c.plan, 1, hurry);
    return search_try(s, c);
}

void search_fewer_kinds(search *s)
{
    GArray *kinds = find_kinds(s->best.plan);
    bool is_single = kinds->len <= 1;
    for (uint64_t hurry = 1; hurry <= HURRY_MAX && !is_single; hurry *= 2) {
        for (guint k = 0; k < kinds->len && !is_single; k++) {
            is_single = try_kind(s, &g_array_index(kinds, planned, k), true, hurry);
        }
    }
    for (guint k = kinds->len; k-- > 0 && !is_single;) {
        bool is_removed = false;
        for (uint64_t hurry = 1; hurry <= HURRY_MAX && !is_removed; hurry *= 4) {
            is_removed = try_kind(s, &g_array_index(kinds, planned, k), false, hurry);
        }
    }
    g_array_unref(kinds);
}
