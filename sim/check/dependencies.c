#include "check/dependencies.h"

#define FIRST(d, index) g_array_index((d)->first, guint, index)

void dependencies_init(dependencies *d, guint count)
{
    d->all = g_array_new(FALSE, FALSE, sizeof(dependency));
    d->first = g_array_set_size(g_array_new(FALSE, TRUE, sizeof(guint)), count);
    d->count = count;
}

void dependencies_clear(dependencies *d)
{
    g_array_free(d->all, TRUE);
    g_array_free(d->first, TRUE);
}

void dependencies_add(dependencies *d, guint from, guint to, unsigned kind, int64_t key)
{
    if (from != to && from != EMPTY_GROUP) {
        const dependency new = {from, to, FIRST(d, from), kind, key};
        g_array_append_val(d->all, new);
        FIRST(d, from) = d->all->len;
    }
}

void dependencies_keep(dependencies *d, guint count)
{
    for (guint i = d->all->len; i-- > count;) {
        const dependency *last = &g_array_index(d->all, dependency, i);
        FIRST(d, last->from) = last->next;
    }
    g_array_set_size(d->all, count);
}

guint dependencies_group(dependencies *d, guint group, guint thing, unsigned kind, int64_t key)
{
    guint new = d->first->len;
    g_array_set_size(d->first, new + 1);
    dependencies_add(d, group, new, kind, key);
    dependencies_add(d, thing, new, kind, key);
    return new;
}

/* Returns a thing on a cycle; UINT32_MAX: there is none. */
static guint find_on_cycle(const dependencies *d, unsigned kinds)
{
    const dependency *all = (const void *)d->all->data;
    guint count = d->first->len, removed = 0, found = UINT32_MAX;
    guint *before = g_new0(guint, count + 1), *list = g_new0(guint, count + 1);
    for (guint i = 0; i < d->all->len; i++) {
        before[all[i].to] += (all[i].kind & kinds) != 0;
    }
    for (guint i = 0; i < count; i++) {
        if (before[i] == 0) {
            list[removed++] = i;
        }
    }
    for (guint i = 0; i < removed; i++) { /* nothing that is left must be before list[i] */
        for (guint k = FIRST(d, list[i]); k > 0; k = all[k - 1].next) {
            if ((all[k - 1].kind & kinds) && --before[all[k - 1].to] == 0) {
                list[removed++] = all[k - 1].to;
            }
        }
    }
    if (removed < count) { /* of those that are left, each has another one before it */
        for (guint i = 0; i < d->all->len; i++) {
            if ((all[i].kind & kinds) && before[all[i].from] > 0) {
                list[all[i].to] = all[i].from;
                found = all[i].to;
            }
        }
        for (guint i = 0; i < count || found >= d->count; i++) {
            found = list[found];
        }
    }
    g_free(before);
    g_free(list);
    return found;
}

typedef struct walk {
    const dependencies *d;
    guint *reached_by; /* see reach() */
    GArray *now;       /* guint: the things that were reached, in this order */
    GArray *ahead;     /* guint: things and groups, only for follow() */
} walk;

/* Reaches the end of dependency number k - 1, or all things that are after this group. */
static void follow(walk *w, guint k)
{
    const dependency *all = (const void *)w->d->all->data;
    g_array_set_size(w->ahead, 0);
    g_array_append_vals(w->ahead, &all[k - 1].to, 1);
    for (guint i = 0; i < w->ahead->len; i++) {
        guint to = g_array_index(w->ahead, guint, i);
        if (w->reached_by[to] > 0) {
            continue;
        }
        w->reached_by[to] = k;
        if (to < w->d->count) {
            g_array_append_val(w->now, to);
            continue;
        }
        for (guint next = FIRST(w->d, to); next > 0; next = all[next - 1].next) {
            g_array_append_vals(w->ahead, &all[next - 1].to, 1);
        }
    }
}

/* For each thing, index + 1 of the last dependency from a thing on the way from `start`; 0: none.
 * If `start` is on a cycle, it reaches itself. */
static guint *reach(const dependencies *d, guint start, unsigned kinds, unsigned avoided)
{
    const dependency *all = (const void *)d->all->data;
    walk w = {.d = d,
              .reached_by = g_new0(guint, d->first->len),
              .now = g_array_new(FALSE, FALSE, sizeof(guint)),
              .ahead = g_array_new(FALSE, FALSE, sizeof(guint))};
    GArray *later = g_array_new(FALSE, FALSE, sizeof(guint)); /* those to be avoided: index + 1 */
    g_array_append_val(w.now, start);
    for (guint i = 0, next = 0; w.reached_by[start] == 0; i++) {
        while (i == w.now->len && next < later->len) {
            follow(&w, g_array_index(later, guint, next++));
        }
        if (i == w.now->len) {
            break;
        }
        for (guint k = FIRST(d, g_array_index(w.now, guint, i)); k > 0; k = all[k - 1].next) {
            if (all[k - 1].kind & kinds & avoided) {
                g_array_append_val(later, k);
            } else if (all[k - 1].kind & kinds) {
                follow(&w, k);
            }
        }
    }
    g_array_free(w.now, TRUE);
    g_array_free(w.ahead, TRUE);
    g_array_free(later, TRUE);
    return w.reached_by;
}

/* No cycle through `start` has fewer of the kind `avoided`. NULL: there is none. */
static GArray *cycle_through(const dependencies *d, guint start, unsigned kinds, unsigned avoided)
{
    const dependency *all = (const void *)d->all->data;
    guint *reached_by = reach(d, start, kinds, avoided), first = start, at;
    if (reached_by[start] == 0) {
        g_free(reached_by);
        return NULL;
    }
    for (at = all[reached_by[start] - 1].from; at != start; at = all[reached_by[at] - 1].from) {
        first = MIN(first, at);
    }
    GArray *cycle = g_array_new(FALSE, FALSE, sizeof(dependency));
    at = first;
    do { /* from the last one to the first */
        dependency step = all[reached_by[at] - 1];
        step.to = at; /* instead of a group */
        g_array_prepend_val(cycle, step);
        at = step.from;
    } while (at != first);
    g_free(reached_by);
    return cycle;
}

static guint count_kind(const GArray *cycle, unsigned kind)
{
    guint count = 0;
    for (guint i = 0; i < cycle->len; i++) {
        count += (g_array_index(cycle, dependency, i).kind & kind) != 0;
    }
    return count;
}

static bool has_kind(const dependencies *d, guint from, unsigned kind)
{
    const dependency *all = (const void *)d->all->data;
    guint k = FIRST(d, from);
    while (k > 0 && !(all[k - 1].kind & kind)) {
        k = all[k - 1].next;
    }
    return k > 0;
}

/* A cycle with only one of the kind `avoided`; NULL: none was found. The search takes quadratic
 * time, so it is limited. It begins with the last things, because they close cycles. */
static GArray *cycle_with_one(const dependencies *d, unsigned kinds, unsigned avoided)
{
    enum { EFFORT_MAX = 4000000 };
    guint tries = EFFORT_MAX / (d->all->len + d->first->len);
    for (guint start = d->count; start-- > 0 && tries > 0;) {
        if (!has_kind(d, start, avoided)) {
            continue;
        }
        tries--;
        GArray *cycle = cycle_through(d, start, kinds, avoided);
        if (cycle && count_kind(cycle, avoided) <= 1) {
            return cycle;
        }
        if (cycle) {
            g_array_free(cycle, TRUE);
        }
    }
    return NULL;
}

GArray *dependencies_cycle(const dependencies *d, unsigned kinds, unsigned avoided)
{
    guint start = find_on_cycle(d, kinds);
    if (start == UINT32_MAX) {
        return NULL;
    }
    GArray *cycle = cycle_through(d, start, kinds, avoided);
    GArray *better = count_kind(cycle, avoided) > 1 ? cycle_with_one(d, kinds, avoided) : NULL;
    if (better) {
        g_array_free(cycle, TRUE);
    }
    return better ? better : cycle;
}

/* Each thing i becomes two: its beginning 2i and its end 2i + 1. A dependency of the kind `single`
 * leads from a beginning to an end, all others from an end to a beginning. */
GArray *dependencies_cycle_without_pairs(const dependencies *d, unsigned kinds, unsigned single)
{
    const unsigned within = 1u << 31; /* from the beginning of a thing to its end */
    dependencies halves;
    dependencies_init(&halves, 2 * d->count);
    g_array_set_size(halves.first, d->first->len + d->count);
    for (guint i = 0; i < d->count; i++) {
        dependencies_add(&halves, 2 * i, 2 * i + 1, within, 0);
    }
    for (guint i = 0; i < d->all->len; i++) {
        const dependency *e = &g_array_index(d->all, dependency, i);
        const bool is_single = e->kind == single;
        dependencies_add(&halves,
                         e->from < d->count ? 2 * e->from + !is_single : e->from + d->count,
                         e->to < d->count ? 2 * e->to + is_single : e->to + d->count, e->kind,
                         e->key);
    }
    GArray *cycle = dependencies_cycle(&halves, kinds | within, single);
    for (guint i = cycle ? cycle->len : 0; i-- > 0;) {
        dependency *step = &g_array_index(cycle, dependency, i);
        step->from /= 2;
        step->to /= 2;
        if (step->kind == within) {
            g_array_remove_index(cycle, i);
        }
    }
    dependencies_clear(&halves);
    return cycle;
}
