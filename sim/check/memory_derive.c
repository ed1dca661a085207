/*
 * The order that follows from the values that were read. If r reads the value that w wrote, and v
 * is another write to the same object, then:
 *  - w precedes r;
 *  - if v precedes r, v precedes w;
 *  - if w precedes v, r precedes v. (The initial value counts as the first write.)
 * These rules are applied until nothing new follows ("saturation": R. Biswas, C. Enea, "On the
 * Complexity of Checking Transactional Consistency", OOPSLA 2019). They need reads whose write is
 * known.
 */
#include "check/memory_order.h"

#include <stdlib.h>
#include <string.h>

/* A round that has begun can exceed the effort by this number of units for each step. With few
 * chains, that is enough to finish it. With thousands, a round can take minutes, and is cut. */
enum { RESERVE_PER_STEP = 256 };

/* Steps of one kind, sorted by group. */
typedef struct listing {
    uint32_t *steps;
    uint32_t *first; /* by group, and one more: index of its first step */
} listing;

typedef struct derivation {
    memory_order *o;
    uint64_t *effort;
    listing writes;  /* by chain, then object and index; without optional ones */
    listing reads;   /* by value, then chain and index */
    GArray *derived; /* memory_precedence, or NULL */
} derivation;

/* Returns false if this order was known. */
static bool requires(memory_order *o, uint32_t later, uint32_t earlier)
{
    const step *e = &o->steps[earlier];
    uint32_t *cell = &memory_row(o, o->direct, later)[e->chain];
    if (memory_row(o, o->before, later)[e->chain] > e->index || *cell > e->index) {
        return false;
    }
    *cell = e->index + 1;
    return true;
}

/* The same for an order that the value of `read` shows. */
static bool shows(derivation *d, uint32_t read, uint32_t later, uint32_t earlier)
{
    bool is_new = requires(d->o, later, earlier);
    if (is_new && d->derived) {
        const memory_precedence new = {earlier, later, read};
        g_array_append_val(d->derived, new);
    }
    return is_new;
}

/* --------------------------------------------------------------------------------- listings */

static void list_by_group(listing *l, const memory_order *o, bool writes)
{
    uint32_t groups = writes ? o->chain_count : o->value_count;
    l->first = g_new0(uint32_t, groups + 1);
    l->steps = g_new(uint32_t, o->step_count + 1);
    uint32_t *next = g_new(uint32_t, groups + 1);
    for (int filling = 0; filling < 2; filling++) {
        for (uint32_t i = 0; i < o->step_count; i++) {
            const step *s = &o->steps[i];
            uint32_t group = writes ? s->chain : s->value;
            if (s->is_write != writes || s->is_optional) {
                continue;
            }
            if (filling) {
                l->steps[next[group]++] = i;
            } else {
                l->first[group + 1]++;
            }
        }
        for (uint32_t g = 0; !filling && g < groups; g++) {
            next[g] = l->first[g];
            l->first[g + 1] += l->first[g];
        }
    }
    g_free(next);
}

static int by_object_and_index(const void *a, const void *b, void *context)
{
    const memory_order *o = context;
    const step *x = &o->steps[*(const uint32_t *)a], *y = &o->steps[*(const uint32_t *)b];
    if (x->object != y->object) {
        return x->object < y->object ? -1 : 1;
    }
    return (x->index > y->index) - (x->index < y->index);
}

/* Index of the first write of the chain that is not before (object, index). */
static uint32_t search_writes(const derivation *d, uint32_t chain, uint32_t object, uint32_t index)
{
    uint32_t low = d->writes.first[chain], high = d->writes.first[chain + 1];
    while (low < high) {
        uint32_t middle = low + (high - low) / 2;
        const step *s = &d->o->steps[d->writes.steps[middle]];
        if (s->object < object || (s->object == object && s->index < index)) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

/* The last write to the object among the first `count` steps of the chain. */
static uint32_t last_write(const derivation *d, uint32_t chain, uint32_t object, uint32_t count)
{
    uint32_t at = search_writes(d, chain, object, count);
    if (at == d->writes.first[chain]) {
        return NO_STEP;
    }
    uint32_t found = d->writes.steps[at - 1];
    return d->o->steps[found].object == object ? found : NO_STEP;
}

/* The first write of the chain to the object after `w`; if w is NO_STEP, the first of all. */
static uint32_t first_write_after(const derivation *d, uint32_t chain, uint32_t object, uint32_t w)
{
    memory_order *o = d->o;
    uint32_t low = search_writes(d, chain, object, 0), end = d->writes.first[chain + 1];
    uint32_t high = search_writes(d, chain, object, UINT32_MAX);
    while (w != NO_STEP && low < high) {
        uint32_t middle = low + (high - low) / 2;
        const uint32_t *row = memory_row(o, o->before, d->writes.steps[middle]);
        if (row[o->steps[w].chain] > o->steps[w].index) {
            high = middle;
        } else {
            low = middle + 1;
        }
    }
    bool found = low < end && o->steps[d->writes.steps[low]].object == object;
    return found ? d->writes.steps[low] : NO_STEP;
}

/* ------------------------------------------------------------------------------------ rules */

static bool is_known_initial(const stored_value *v)
{
    return v->is_initial && v->writes == 0;
}

static void order_reads(derivation *d)
{
    memory_order *o = d->o;
    for (uint32_t i = 0; i < o->step_count; i++) {
        const step *s = &o->steps[i];
        if (!s->is_write && o->values[s->value].writer != NO_STEP) {
            requires(o, i, o->values[s->value].writer);
        }
    }
}

/* All writes that precede the read also precede the write whose value it returned. */
static bool order_earlier_writes(derivation *d, uint32_t read)
{
    memory_order *o = d->o;
    const step *r = &o->steps[read];
    uint32_t w = o->values[r->value].writer;
    bool is_new = false;
    for (uint32_t c = 0; w != NO_STEP && c < o->chain_count; c++) {
        uint32_t count = memory_row(o, o->before, read)[c];
        uint32_t other = count > 0 ? last_write(d, c, r->object, count) : NO_STEP;
        if (other != NO_STEP && other != w) {
            is_new |= shows(d, read, w, other);
        }
    }
    return is_new;
}

/* All reads of a value precede every write that comes after the write of the value. */
static bool order_later_writes(derivation *d, uint32_t value)
{
    memory_order *o = d->o;
    const stored_value *v = &o->values[value];
    bool is_new = false;
    uint32_t first = d->reads.first[value], end = d->reads.first[value + 1];
    if (first == end || (v->writer == NO_STEP && !is_known_initial(v))) {
        return false;
    }
    for (uint32_t c = 0; *d->effort > 0 && c < o->chain_count; c++) {
        uint32_t next = first_write_after(d, c, v->object, v->writer);
        for (uint32_t i = first; next != NO_STEP && i < end; i++) {
            uint32_t read = d->reads.steps[i];
            bool is_last =
                i + 1 == end || o->steps[d->reads.steps[i + 1]].chain != o->steps[read].chain;
            if (is_last) { /* of its chain; the order of the earlier ones follows */
                is_new |= shows(d, read, next, read);
            }
        }
        memory_spend(o, d->effort, 4 + (end - first));
    }
    return is_new;
}

static bool derive_once(derivation *d)
{
    memory_order *o = d->o;
    bool is_new = false;
    for (uint32_t i = 0; *d->effort > 0 && i < o->step_count; i++) {
        if (!o->steps[i].is_write) {
            is_new |= order_earlier_writes(d, i);
            memory_spend(o, d->effort, 4 * (uint64_t)o->chain_count);
        }
    }
    for (uint32_t i = 0; i < o->value_count; i++) {
        is_new |= order_later_writes(d, i);
    }
    return is_new;
}

/* ------------------------------------------------------------------------- all that follows */

typedef struct progress {
    memory_order *o;
    uint32_t *passed;  /* by chain: number of steps */
    uint32_t *blocker; /* by chain: the first chain for which its next step may wait */
} progress;

static bool may_pass(progress *p, uint32_t chain, const uint32_t *row)
{
    for (uint32_t *c = &p->blocker[chain]; *c < p->o->chain_count; (*c)++) {
        if (row[*c] > p->passed[*c]) {
            return false;
        }
    }
    return true;
}

static void inherit(uint32_t *row, const uint32_t *from, uint32_t count)
{
    for (uint32_t c = 0; c < count; c++) {
        row[c] = MAX(row[c], from[c]);
    }
}

static uint32_t pass(progress *p, uint32_t chain)
{
    memory_order *o = p->o;
    uint32_t index = o->first[chain] + p->passed[chain]++, count = o->chain_count, rows = 1;
    uint32_t *row = memory_row(o, o->before, index);
    const uint32_t *direct = memory_row(o, o->direct, index);
    if (o->steps[index].index > 0) {
        memcpy(row, memory_row(o, o->before, index - 1), count * sizeof *row);
    }
    row[chain] = o->steps[index].index;
    for (uint32_t c = 0; c < count; c++) {
        if (direct[c] > row[c]) {
            inherit(row, memory_row(o, o->before, o->first[c] + direct[c] - 1), count);
            row[c] = MAX(row[c], direct[c]);
            rows++;
        }
    }
    p->blocker[chain] = 0;
    return rows;
}

/* Passes all steps, each after those that must precede it, and thereby computes `before`. Returns
 * false if steps wait for each other. Ends early if no effort is left. */
static bool close_rows(progress *p, uint64_t *effort)
{
    memory_order *o = p->o;
    uint32_t passed = 0;
    memset(p->passed, 0, o->chain_count * sizeof *p->passed);
    memset(p->blocker, 0, o->chain_count * sizeof *p->blocker);
    for (bool moved = true; moved;) {
        moved = false;
        for (uint32_t c = 0; c < o->chain_count; c++) {
            while (o->first[c] + p->passed[c] < o->first[c + 1] &&
                   may_pass(p, c, memory_row(o, o->direct, o->first[c] + p->passed[c]))) {
                if (*effort == 0) {
                    return true;
                }
                memory_spend(o, effort, 2 + (uint64_t)pass(p, c) * (1 + o->chain_count / 8));
                passed++;
                moved = true;
            }
        }
        memory_spend(o, effort, o->chain_count);
    }
    return passed == o->step_count;
}

/* After close_rows() has failed, each unfinished chain waits for another one. So these lead into a
 * cycle. */
static uint32_t step_in_cycle(const progress *p)
{
    const memory_order *o = p->o;
    uint32_t chain = 0;
    while (o->first[chain] + p->passed[chain] == o->first[chain + 1]) {
        chain++;
    }
    for (uint32_t i = 0; i < o->chain_count; i++) {
        chain = p->blocker[chain];
    }
    return o->first[chain] + p->passed[chain];
}

bool memory_order_derive(memory_order *o, uint64_t *effort, GArray *derived)
{
    if (o->is_too_large) {
        return true;
    }
    uint64_t reserve = (uint64_t)RESERVE_PER_STEP * o->step_count, left = *effort + reserve;
    derivation d = {.o = o, .effort = &left, .derived = derived};
    progress p = {o, g_new(uint32_t, o->chain_count + 1), g_new(uint32_t, o->chain_count + 1)};
    bool possible = o->contradiction == NO_STEP;
    list_by_group(&d.writes, o, true);
    list_by_group(&d.reads, o, false);
    for (uint32_t c = 0; c < o->chain_count; c++) {
        g_qsort_with_data(d.writes.steps + d.writes.first[c],
                          (gint)(d.writes.first[c + 1] - d.writes.first[c]), sizeof(uint32_t),
                          by_object_and_index, o);
    }
    order_reads(&d);
    for (bool more = possible; more;) {
        possible = close_rows(&p, &left);
        if (!possible) {
            o->contradiction = step_in_cycle(&p);
        }
        more = possible && left > reserve && derive_once(&d);
    }
    *effort = left - MIN(left, reserve);
    g_free(p.passed);
    g_free(p.blocker);
    g_free(d.writes.steps);
    g_free(d.writes.first);
    g_free(d.reads.steps);
    g_free(d.reads.first);
    return possible;
}
