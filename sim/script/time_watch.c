/* The rules of time_watch.h. handles.c calls them for the operations of Lua. */
#include "script/time_watch.h"

#include "kernel/steps.h"

#include <glib.h>
#include <math.h>

/* Factors such as 0.1 and 0.9 are rounded, so their sums are not exact. */
static bool is_zero(double factor)
{
    return fabs(factor) < 1e-12;
}

time_terms time_watch_read(const time_watch *w, int64_t time, bool is_stored)
{
    return (time_terms){.all = 1, .added = is_stored && time <= w->oldest};
}

time_terms time_terms_add(time_terms a, double factor, time_terms b)
{
    return (time_terms){a.constant + factor * b.constant, a.all + factor * b.all,
                        a.added + fabs(factor) * (factor > 0 ? b.added : b.subtracted),
                        a.subtracted + fabs(factor) * (factor > 0 ? b.subtracted : b.added)};
}

/* Does a comparison get another result if its difference grows, or shrinks, without a limit? */
static bool can_change(time_relation relation, int64_t difference, bool grows)
{
    if (difference != 0) {
        return grows == (difference < 0);
    }
    return relation == TIME_EQUAL || grows == (relation == TIME_AT_MOST);
}

/* The difference is 0 at one time since the start. The clocks of a search are later than that, or
 * it is so late that it stands for "never". */
static void compare_with_start(time_watch *w, time_terms terms)
{
    const double time = -terms.constant / terms.all;
    if (time >= 1 && time < (double)(STEPS_NOW / 4)) {
        w->fixed = (int64_t)(time + 0.5);
    }
}

void time_watch_compare(time_watch *w, time_relation relation, int64_t difference, time_terms terms)
{
    const bool grows = terms.subtracted > 0, shrinks = terms.added > 0; /* with the ages */
    if (!is_zero(terms.all)) {
        compare_with_start(w, terms);
    } else if (w->tick == 0) {
        w->needs_age |= grows || shrinks;
    } else if (grows != shrinks) {
        w->needs_age |= can_change(relation, difference, grows);
    } else if (grows) { /* no memory is long enough to know the distance of any two old times */
        const bool is_order = terms.added == 1 && terms.subtracted == 1 && terms.constant == 0;
        w->orders += is_order;
        w->is_lost |= !is_order;
    } else if (difference % w->tick != 0) {
        w->uneven = w->uneven > 0 ? MIN(w->uneven, ABS(difference)) : ABS(difference);
    }
}

void time_watch_divide(time_watch *w, time_terms terms, int64_t divisor)
{
    w->divides_time |= !is_zero(terms.all);
    w->is_lost |= terms.added > 0 || terms.subtracted > 0;
    if (w->tick > 0 && divisor % w->tick != 0) {
        w->divisor = ABS(divisor);
    }
}
