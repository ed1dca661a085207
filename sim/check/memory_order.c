#include "check/memory_order.h"

#include "base/map.h"

#include <stdlib.h>
#include <string.h>

/* `direct` and `before` need at most 64 MiB each. */
static const uint64_t cells_max = UINT64_C(1) << 24;
/* memory_order_derive() needs at least one unit of effort for this number of cells. */
enum { CELLS_PER_EFFORT = 8 };

/* Returns false for a write that may have no effect, and for a read that is omitted. */
static bool is_certain(const memory_access *a, uint64_t until)
{
    return a->done != MEMORY_NEVER && (a->is_write || a->done <= until);
}

/* ----------------------------------------------------------------------------------- values */

static int by_object_and_value(const void *a, const void *b)
{
    const stored_value *x = a, *y = b;
    if (x->id != y->id) {
        return x->id < y->id ? -1 : 1;
    }
    return (x->value > y->value) - (x->value < y->value);
}

static stored_value *value_of(const memory_order *o, const memory_access *a)
{
    stored_value key = {.id = a->object, .value = a->value};
    return bsearch(&key, o->values, o->value_count, sizeof key, by_object_and_value);
}

/* All values that these accesses wrote or read, and the initial value 0 of each object. */
static void collect_values(memory_order *o, const memory_access *const *accesses, uint32_t count,
                           uint64_t until)
{
    o->values = g_new0(stored_value, 2 * (size_t)count + 1);
    for (uint32_t i = 0; i < count; i++) {
        const memory_access *a = accesses[i];
        if (is_certain(a, until)) {
            o->values[o->value_count++] = (stored_value){.id = a->object, .value = a->value};
            o->values[o->value_count++] = (stored_value){.id = a->object};
        }
    }
    qsort(o->values, o->value_count, sizeof *o->values, by_object_and_value);
    uint32_t kept = 0;
    for (uint32_t i = 0; i < o->value_count; i++) {
        if (kept == 0 || by_object_and_value(&o->values[kept - 1], &o->values[i]) != 0) {
            o->values[kept++] = o->values[i];
        }
    }
    o->value_count = kept;
    o->initial = g_new(uint32_t, kept + 1);
    for (uint32_t i = 0; i < kept; i++) {
        o->values[i].writer = NO_STEP;
        o->values[i].is_initial = o->values[i].value == 0;
        if (o->values[i].is_initial) { /* 0 is the smallest value of each object */
            o->initial[o->object_count++] = i;
        }
        o->values[i].object = o->object_count - 1;
    }
}

/* ----------------------------------------------------------------------------------- chains */

typedef struct layout {
    map *chains;      /* client -> chain */
    GArray *lengths;  /* uint32_t by chain */
    GArray *steps;    /* step, in the order of their requests */
    GArray *earlier;  /* uint32_t by step: number of earlier steps of the same client */
    uint32_t clients; /* number of the first chains, which belong to clients */
} layout;

static uint32_t chain_of(layout *l, const memory_access *a, bool add)
{
    int64_t chain;
    if (map_get(l->chains, a->client, &chain)) {
        return (uint32_t)chain;
    }
    if (!add) {
        return UINT32_MAX;
    }
    uint32_t none = 0;
    g_array_append_val(l->lengths, none);
    map_put(l->chains, a->client, l->lengths->len - 1);
    return l->lengths->len - 1;
}

static uint32_t *length_of(const layout *l, uint32_t chain)
{
    return &g_array_index(l->lengths, uint32_t, chain);
}

static void add_step(layout *l, const memory_order *o, const memory_access *a, stored_value *v,
                     uint32_t chain, uint32_t earlier)
{
    step s = {.access = a,
              .chain = chain,
              .index = (*length_of(l, chain))++,
              .object = v->object,
              .value = (uint32_t)(v - o->values),
              .is_write = a->is_write};
    v->writes += a->is_write;
    v->reads += !a->is_write;
    g_array_append_val(l->steps, s);
    g_array_append_val(l->earlier, earlier);
}

/* First come the certain accesses. Then come the uncertain writes whose value was read; each has
 * its own chain, because no later access of its client waits for it. */
static void add_steps(layout *l, memory_order *o, const memory_access *const *accesses,
                      uint32_t count, uint64_t until, GArray *unfinished)
{
    for (uint32_t i = 0; i < count; i++) {
        const memory_access *a = accesses[i];
        if (is_certain(a, until)) {
            uint32_t chain = chain_of(l, a, true);
            add_step(l, o, a, value_of(o, a), chain, *length_of(l, chain));
        } else if (a->is_write) {
            uint32_t chain = chain_of(l, a, false);
            uint32_t earlier = chain == UINT32_MAX ? 0 : *length_of(l, chain);
            g_array_append_val(unfinished, i);
            g_array_append_val(unfinished, earlier);
        }
    }
    l->clients = l->lengths->len;
    for (guint i = 0; i < unfinished->len; i += 2) {
        const memory_access *a = accesses[g_array_index(unfinished, uint32_t, i)];
        stored_value *v = value_of(o, a);
        if (v && v->reads > 0) {
            uint32_t none = 0;
            g_array_append_val(l->lengths, none);
            add_step(l, o, a, v, l->lengths->len - 1, g_array_index(unfinished, uint32_t, i + 1));
            g_array_index(l->steps, step, l->steps->len - 1).is_optional = true;
        }
    }
}

/* ------------------------------------------------------------------------- what is in order */

static bool precedes(const memory_access *a, const memory_access *b, uint64_t slack,
                     memory_ties ties)
{
    if (slack > 0 || ties == TIES_BY_RECORD || a->done_at != b->asked_at) {
        return b->asked > slack && a->done < b->asked - slack;
    }
    return ties == TIES_BY_CAUSE && a->done < b->asked &&
           (a->node == b->node || instant_past_has(b->past, a->node, a->done));
}

/* Number of steps of the chain that precede the access. */
static uint32_t done_before(const memory_order *o, uint32_t chain, const memory_access *a,
                            uint64_t slack, memory_ties ties)
{
    uint32_t low = o->first[chain], high = o->first[chain + 1];
    while (low < high) {
        uint32_t middle = low + (high - low) / 2;
        if (precedes(o->steps[middle].access, a, slack, ties)) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low - o->first[chain];
}

static void set_direct(memory_order *o, layout *l, uint32_t index, uint32_t earlier, uint64_t slack,
                       memory_ties ties)
{
    const step *s = &o->steps[index];
    uint32_t *row = memory_row(o, o->direct, index);
    int64_t chain;
    if (map_get(l->chains, s->access->client, &chain)) {
        row[chain] = earlier;
    }
    for (uint32_t c = 0; c < l->clients; c++) {
        if (slack > 0 && c != s->chain && o->steps[o->first[c]].access->group == s->access->group) {
            row[c] = MAX(row[c], done_before(o, c, s->access, 0, TIES_BY_RECORD));
        } else if (s->access->asked > slack) {
            row[c] = MAX(row[c], done_before(o, c, s->access, slack, ties));
        }
    }
}

static void set_order(memory_order *o, layout *l, uint64_t slack, memory_ties ties, uint64_t effort)
{
    o->chain_count = l->lengths->len;
    o->step_count = l->steps->len;
    o->is_too_large = (uint64_t)o->chain_count * o->step_count > cells_max ||
                      (uint64_t)(o->chain_count / CELLS_PER_EFFORT) * o->step_count > effort;
    if (o->is_too_large) {
        return;
    }
    o->first = g_new0(uint32_t, o->chain_count + 1);
    for (uint32_t c = 0; c < o->chain_count; c++) {
        o->first[c + 1] = o->first[c] + *length_of(l, c);
    }
    size_t cells = (size_t)o->chain_count * o->step_count;
    o->steps = g_new(step, o->step_count);
    o->direct = g_new0(uint32_t, cells);
    o->before = g_new0(uint32_t, cells);
    for (uint32_t i = 0; i < o->step_count; i++) {
        const step *s = &g_array_index(l->steps, step, i);
        o->steps[o->first[s->chain] + s->index] = *s;
    }
    for (uint32_t i = 0; i < o->step_count && !o->is_too_large; i++) {
        const step *s = &g_array_index(l->steps, step, i);
        o->is_too_large = !world_allows_check(o->world, o->chain_count);
        set_direct(o, l, o->first[s->chain] + s->index, g_array_index(l->earlier, uint32_t, i),
                   slack, ties);
    }
}

/* If only one step writes a value that was read, this write took effect. */
static void find_writers(memory_order *o)
{
    for (uint32_t i = 0; i < o->step_count; i++) {
        step *s = &o->steps[i];
        stored_value *v = &o->values[s->value];
        if (s->is_write && v->writes == 1 && !v->is_initial) {
            v->writer = i;
            s->is_optional = false; /* there is an optional step only if its value was read */
        } else if (!s->is_write && v->writes == 0 && !v->is_initial) {
            o->contradiction = MIN(o->contradiction, i);
        }
    }
}

memory_order *memory_order_new(const world *w, const memory_access *const *accesses, uint32_t count,
                               uint64_t until, uint64_t slack, memory_ties ties, uint64_t effort)
{
    memory_order *o = g_new0(memory_order, 1);
    layout l = {.chains = map_new(),
                .lengths = g_array_new(FALSE, FALSE, sizeof(uint32_t)),
                .steps = g_array_new(FALSE, FALSE, sizeof(step)),
                .earlier = g_array_new(FALSE, FALSE, sizeof(uint32_t))};
    GArray *unfinished = g_array_new(FALSE, FALSE, sizeof(uint32_t));
    o->world = w;
    o->contradiction = NO_STEP;
    collect_values(o, accesses, count, until);
    add_steps(&l, o, accesses, count, until, unfinished);
    set_order(o, &l, slack, ties, effort);
    if (!o->is_too_large) {
        find_writers(o);
    }
    map_free(l.chains);
    g_array_free(l.lengths, TRUE);
    g_array_free(l.steps, TRUE);
    g_array_free(l.earlier, TRUE);
    g_array_free(unfinished, TRUE);
    return o;
}

void memory_order_free(memory_order *o)
{
    g_free(o->steps);
    g_free(o->first);
    g_free(o->direct);
    g_free(o->before);
    g_free(o->values);
    g_free(o->initial);
    g_free(o);
}
