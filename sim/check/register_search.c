/*
 * register_orders.c keeps all orders while a run goes on. They are too many if a dozen operations
 * are pending, and each write of a node that crashes stays pending for ever. At the end of the run
 * all results are known, so a depth-first search needs to try only few orders:
 *
 * - An operation that changes nothing takes effect as soon as the value explains its result.
 * - A write takes effect at its answer, or earlier if a pending operation needs its value.
 * - A write that was pending when another one took effect can be hidden directly before that one.
 * - Of equal changes, the one with the earliest answer is first.
 *
 * Changes without an answer are a supply from which each order takes some. After hundreds of
 * crashes, orders differ in too many ways in what they have left. See `supply_rule`.
 *
 * A result that needs a value which nobody has written by then is a violation without any search.
 *
 * The true order of events at one instant (instant.h) lies between two simple ones. An order that
 * keeps the order of the records is valid. A violation is certain if there is no order although
 * all events of an instant count as concurrent.
 */
#include "check/register_search.h"

#include "base/map.h"
#include "base/rng.h"

/* Limits of one search, in addition to what a history needs without any step back. */
enum { SPARE_STATES = 1 << 19, STATES_PER_OPERATION = 16, LOOKS_PER_STATE = 256 };
enum { INTERRUPTED_STATES_MAX = 1 << 10 };

#define NEVER UINT64_MAX

typedef enum supply_rule {
    SUPPLY_EXACT,
    /* Of the orders that explain the same answers, only those continue that have taken fewer
     * changes from the supply than all before them. An order that is found is valid. */
    SUPPLY_THRIFTY,
    /* Each change can be taken any number of times. A violation is certain. */
    SUPPLY_ENDLESS
} supply_rule;

typedef struct entry {
    const register_operation *operation;
    uint64_t begin, end;     /* records or times, from 1 */
    uint32_t previous, next; /* among those that have not taken effect; entry 0 is the head */
    uint32_t stack; /* without an answer: index in `supply`; `next` is its successor there */
} entry;

typedef struct position {
    int64_t value;
    uint64_t written; /* the deadline at which the last write took effect; 0: there was none */
    uint64_t done;    /* a hash of the set of the operations that have taken effect */
    uint32_t count;   /* their number */
    uint32_t taken;   /* the number of those without an answer */
} position;

/* The best position so far among those with the same `done` and `value`. */
typedef struct visit {
    uint64_t written; /* + 1; a later write can hide more than an earlier one */
    uint64_t taken;
} visit;

typedef struct move {
    position after; /* only `value` and `written` include this move */
    uint32_t entry; /* 0: the start */
} move;

typedef struct search {
    entry *entries;
    uint32_t *trail; /* the entries that have taken effect, in their order */
    position now;
    supply_rule rule;
    GArray
        *supply; /* uint32_t: for each stack of equal changes, its oldest entry; 0: it is empty */
    GArray *pending; /* uint32_t: the entries that can take effect now */
    GArray *moves;   /* move: still to try, the best one last */
    uint64_t looks;  /* at entries: the measure of the effort */
} search;

static void take(search *self, uint32_t index)
{
    const entry *e = &self->entries[index];
    if (e->end != NEVER) {
        self->entries[e->previous].next = e->next;
        self->entries[e->next].previous = e->previous;
    } else if (self->rule != SUPPLY_ENDLESS) {
        g_array_index(self->supply, uint32_t, e->stack) = e->next;
        self->now.taken++;
    } else {
        return;
    }
    self->trail[self->now.count++] = index;
    self->now.done += e->end != NEVER || self->rule == SUPPLY_EXACT ? rng_scramble(index) : 0;
}

static void make_move(search *self, const move *m)
{
    while (self->now.count > m->after.count) {
        uint32_t index = self->trail[--self->now.count];
        const entry *e = &self->entries[index];
        if (e->end != NEVER) {
            self->entries[e->previous].next = self->entries[e->next].previous = index;
        } else {
            g_array_index(self->supply, uint32_t, e->stack) = index;
        }
    }
    self->now = m->after;
    if (m->entry != 0) {
        take(self, m->entry);
    }
}

static bool only_looks(const register_operation *o)
{
    return o->kind == READ || (o->kind == CAS && o->answer.record > 0 && !o->result);
}

/* Can the operation take effect, with its result, if the register has this value? */
static bool fits(const register_operation *o, int64_t value)
{
    return o->kind == READ  ? value == o->result
           : o->kind == CAS ? (value == o->from) != only_looks(o)
                            : true;
}

/* Lets all operations take effect that only look at the present value. Returns the remaining
 * entry with the earliest end; 0: all answers are explained. */
static uint32_t find_due(search *self)
{
    const entry *all = self->entries;
    uint32_t due = 0;
    for (uint32_t i = all[0].next; i != 0 && all[i].begin <= all[due].end; i = all[i].next) {
        self->looks++;
        if (only_looks(all[i].operation) && fits(all[i].operation, self->now.value)) {
            take(self, i);
        } else if (all[i].end < all[due].end) {
            due = i;
        }
    }
    return due;
}

static void find_pending(search *self, uint64_t deadline)
{
    const entry *all = self->entries;
    g_array_set_size(self->pending, 0);
    for (guint k = 0; k < self->supply->len; k++) {
        uint32_t i = g_array_index(self->supply, uint32_t, k);
        if (i != 0 && all[i].begin <= deadline) {
            g_array_append_val(self->pending, i);
        }
    }
    for (uint32_t i = all[0].next; i != 0 && all[i].begin <= deadline; i = all[i].next) {
        g_array_append_val(self->pending, i);
    }
    self->looks += self->pending->len;
}

/* Is it of any use that this change takes effect before the entry that is due? */
static bool is_useful(search *self, uint32_t index)
{
    const entry *all = self->entries;
    const register_operation *o = all[index].operation;
    bool is_needed = o->kind == CAS;
    for (guint k = 0; k < self->pending->len; k++) {
        uint32_t i = g_array_index(self->pending, uint32_t, k);
        const register_operation *other = all[i].operation;
        bool is_equal = other->kind == o->kind && other->to == o->to && !only_looks(other) &&
                        (o->kind == WRITE || other->from == o->from);
        self->looks++;
        if (is_equal &&
            (all[i].end < all[index].end || (all[i].end == all[index].end && i < index))) {
            return false;
        }
        is_needed |= other->kind != WRITE && fits(other, o->to);
    }
    return is_needed;
}

static void add_change(search *self, uint32_t index, uint64_t deadline)
{
    const register_operation *o = self->entries[index].operation;
    move m = {self->now, index};
    m.after.value = o->to;
    m.after.written = o->kind == WRITE ? deadline : m.after.written;
    g_array_append_val(self->moves, m);
}

static void add_moves(search *self, uint32_t due)
{
    const entry *all = self->entries;
    const register_operation *first = all[due].operation;
    find_pending(self, all[due].end);
    /* Changes without an answer are tried last, and so is any value but the one that is needed. */
    for (uint32_t rank = 0; rank < 4; rank++) {
        for (guint k = 0; k < self->pending->len; k++) {
            uint32_t i = g_array_index(self->pending, uint32_t, k);
            const register_operation *o = all[i].operation;
            if (i != due && 2u * fits(first, o->to) + (all[i].end != NEVER) == rank &&
                !only_looks(o) && fits(o, self->now.value) && is_useful(self, i)) {
                add_change(self, i, all[due].end);
            }
        }
    }
    if (!only_looks(first) && fits(first, self->now.value)) {
        add_change(self, due, all[due].end);
    }
    if (first->kind == WRITE && all[due].begin <= self->now.written) {
        const move hidden = {self->now, due};
        g_array_append_val(self->moves, hidden);
    }
}

static verdict try_moves(search *self, const world *w, uint64_t states_max,
                         const register_operation **unexplained)
{
    map seen;
    uint64_t states = 0, furthest = 0;
    verdict result = VERDICT_VIOLATED;
    map_init(&seen, sizeof(visit));
    while (result == VERDICT_VIOLATED && self->moves->len > 0) {
        make_move(self, &g_array_index(self->moves, move, self->moves->len - 1));
        g_array_set_size(self->moves, self->moves->len - 1);
        uint32_t due = find_due(self);
        visit *best = map_at(&seen, rng_combine(self->now.done, (uint64_t)self->now.value) >> 1);
        states_max = w && world_is_interrupted(w) ? INTERRUPTED_STATES_MAX : states_max;
        if (due == 0) {
            result = VERDICT_HOLDS;
        } else if (states > states_max || self->looks > states_max * LOOKS_PER_STATE) {
            result = VERDICT_INCONCLUSIVE;
        } else if (best->written == 0 || self->now.taken < best->taken ||
                   (self->now.taken == best->taken && best->written <= self->now.written)) {
            *best = (visit){self->now.written + 1, self->now.taken};
            states++;
            /* By records, because an order can explain the first answers of an instant. */
            const register_operation *o = self->entries[due].operation;
            if (o->answer.record > furthest && o->kind != WRITE) {
                furthest = o->answer.record;
                *unexplained = o;
            }
            add_moves(self, due);
        }
    }
    map_clear(&seen);
    return result;
}

static uint64_t rank_of(moment_of_run m, bool by_records)
{
    return m.record == 0 ? NEVER : by_records ? m.record : (uint64_t)m.at + 1;
}

/* Puts the entry below those with the same change. `bottoms`: change -> the last such entry. */
static void add_to_supply(search *self, map *bottoms, uint32_t index)
{
    entry *e = &self->entries[index];
    const register_operation *o = e->operation;
    uint64_t from = o->kind == CAS ? rng_combine((uint64_t)o->from, CAS) : 0;
    uint64_t *bottom =
        map_at(bottoms, rng_combine(rng_combine((uint64_t)o->to, o->kind), from) >> 1);
    if (*bottom == 0) {
        e->stack = self->supply->len;
        g_array_append_val(self->supply, index);
    } else {
        e->stack = self->entries[*bottom].stack;
        self->entries[*bottom].next = index;
    }
    *bottom = index;
}

static void add_entries(search *self, const GArray *history, bool by_records)
{
    entry *all = self->entries;
    map bottoms;
    map_init(&bottoms, sizeof(uint64_t));
    all[0].end = NEVER;
    for (uint32_t i = 1; i <= history->len; i++) {
        const register_operation *o = &g_array_index(history, register_operation, i - 1);
        all[i] = (entry){o, rank_of(o->request, by_records), rank_of(o->answer, by_records)};
        if (o->answer.record > 0) {
            all[i].previous = all[0].previous;
            all[all[i].previous].next = i;
            all[0].previous = i;
        } else if (o->kind != READ) {
            add_to_supply(self, &bottoms, i);
        }
    }
    map_clear(&bottoms);
}

static verdict search_by(const world *w, const GArray *history, int64_t zero, bool by_records,
                         supply_rule rule, const register_operation **unexplained)
{
    search self = {g_new0(entry, history->len + 1),
                   g_new(uint32_t, history->len + 1),
                   .rule = rule,
                   .supply = g_array_new(FALSE, FALSE, sizeof(uint32_t)),
                   .pending = g_array_new(FALSE, FALSE, sizeof(uint32_t)),
                   .moves = g_array_new(FALSE, FALSE, sizeof(move))};
    add_entries(&self, history, by_records);
    const move starts[] = {{.after.value = NO_VALUE}, {.after.value = zero}};
    g_array_append_vals(self.moves, starts, G_N_ELEMENTS(starts));
    uint64_t states_max = SPARE_STATES + (uint64_t)STATES_PER_OPERATION * history->len;
    /* Without a supply, the other rules would only repeat the exact search. */
    verdict result = rule == SUPPLY_EXACT || self.supply->len > 0
                         ? try_moves(&self, w, states_max, unexplained)
                         : VERDICT_INCONCLUSIVE;
    g_array_free(self.moves, TRUE);
    g_array_free(self.pending, TRUE);
    g_array_free(self.supply, TRUE);
    g_free(self.entries);
    g_free(self.trail);
    return result;
}

/* The earliest answer that needs a value which no operation can have written by then, or NULL. The
 * first value needs no write, until a write has ended. */
static const register_operation *find_unwritten(const GArray *history, int64_t zero)
{
    const register_operation *all = (const void *)history->data, *found = NULL;
    map written; /* value -> the rank of the earliest request that can write it */
    map_init(&written, sizeof(uint64_t));
    uint64_t overwritten = NEVER; /* a rank */
    for (const register_operation *o = all; o < all + history->len; o++) {
        if (!only_looks(o)) {
            overwritten = MIN(overwritten, rank_of(o->answer, false));
            uint64_t *since = map_at(&written, (uint64_t)o->to);
            *since = MIN(*since ? *since : NEVER, rank_of(o->request, false));
        }
    }
    for (const register_operation *o = all; o < all + history->len; o++) {
        int64_t value = o->kind == READ ? o->result : o->from;
        const bool can_be_first =
            (value == zero || value == NO_VALUE) && rank_of(o->request, false) <= overwritten;
        bool needs_write = o->answer.record > 0 && !can_be_first &&
                           (o->kind == READ || (o->kind == CAS && o->result));
        const uint64_t *since = map_find(&written, (uint64_t)value);
        if (needs_write && (since == NULL || *since > rank_of(o->answer, false)) &&
            (found == NULL || o->answer.record < found->answer.record)) {
            found = o;
        }
    }
    map_clear(&written);
    return found;
}

verdict register_search(const world *w, const GArray *history, int64_t zero,
                        const register_operation **unexplained)
{
    const register_operation *unwritten = history->len > 0 ? find_unwritten(history, zero) : NULL;
    if (unwritten) { /* a search can only name an earlier answer */
        if (search_by(w, history, zero, false, SUPPLY_EXACT, unexplained) != VERDICT_VIOLATED) {
            *unexplained = unwritten;
        }
        return VERDICT_VIOLATED;
    }
    if (search_by(w, history, zero, true, SUPPLY_THRIFTY, unexplained) == VERDICT_HOLDS ||
        search_by(w, history, zero, true, SUPPLY_EXACT, unexplained) == VERDICT_HOLDS) {
        return VERDICT_HOLDS;
    }
    verdict found = search_by(w, history, zero, false, SUPPLY_EXACT, unexplained);
    if (found == VERDICT_INCONCLUSIVE) {
        found = search_by(w, history, zero, false, SUPPLY_ENDLESS, unexplained);
    }
    return found == VERDICT_VIOLATED ? VERDICT_VIOLATED : VERDICT_INCONCLUSIVE;
}
