/*
 * The search for an order: depth first; known states are not visited again.
 *
 * A state consists of the progress of each chain and the value of each object. Some steps are
 * always safe and need no choice: a read of the present value, and a write that no read needs, if
 * no read needs the present value either. So the search only chooses among writes. It tries those
 * first that ended first, and never overwrites a value that a read still needs and no later write
 * restores. A value that no read needs is not part of the state.
 *
 * The search stores a hash of 128 bits for each state. Two states with the same hash are
 * practically impossible.
 */
#include "check/memory_order.h"

#include "base/rng.h"

#include <string.h>

static const uint64_t states_max = UINT64_C(1) << 21;

typedef struct key {
    uint64_t high, low;
} key;

typedef struct seen_states {
    key *keys; /* both 0: free */
    uint64_t capacity, count;
} seen_states;

typedef struct taken {
    uint32_t chain;
    uint32_t overwritten; /* the value before the step */
} taken;

/* A state and its choices. Those from `next` on were not tried yet. */
typedef struct frame {
    uint32_t taken, next, end;
} frame;

typedef struct search {
    const memory_order *o;
    uint64_t *effort;
    uint32_t *passed;  /* by chain: number of steps */
    uint32_t *blocker; /* by chain: the chain for which its next step waited last */
    uint32_t *current; /* by object: index of its value */
    uint32_t *counted; /* by object: the value that is in the hash; NO_STEP: none */
    uint32_t *reads_left, *writes_left; /* by value */
    uint32_t left;                      /* steps that are not optional */
    key state;
    GArray *taken, *frames, *choices; /* taken; frame; uint32_t: chains */
    seen_states seen;
} search;

/* ----------------------------------------------------------------------------------- states */

/* Adds a part of the state to the hash, or removes it (sign -1). */
static void update_hash(search *s, uint32_t kind, uint32_t index, uint32_t value, int sign)
{
    uint64_t x = ((uint64_t)index << 32 | value) + RNG_GOLDEN * kind;
    uint64_t high = rng_scramble(x), low = rng_scramble(high ^ UINT64_C(0xD1B54A32D192ED03));
    s->state.high += sign > 0 ? high : -high;
    s->state.low += sign > 0 ? low : -low;
}

/* Updates the hash after a change of the value, or of the reads that need it. */
static void refresh(search *s, uint32_t object)
{
    uint32_t value = s->reads_left[s->current[object]] > 0 ? s->current[object] : NO_STEP;
    if (value == s->counted[object]) {
        return;
    }
    if (s->counted[object] != NO_STEP) {
        update_hash(s, 1, object, s->counted[object], -1);
    }
    if (value != NO_STEP) {
        update_hash(s, 1, object, value, +1);
    }
    s->counted[object] = value;
}

static key *slot_of(const seen_states *seen, key k)
{
    uint64_t at = k.low & (seen->capacity - 1);
    while ((seen->keys[at].high | seen->keys[at].low) != 0 &&
           (seen->keys[at].high != k.high || seen->keys[at].low != k.low)) {
        at = (at + 1) & (seen->capacity - 1);
    }
    return &seen->keys[at];
}

static void grow(seen_states *seen)
{
    seen_states old = *seen;
    seen->capacity = old.capacity ? 2 * old.capacity : 1024;
    seen->keys = g_new0(key, seen->capacity);
    for (uint64_t i = 0; i < old.capacity; i++) {
        if ((old.keys[i].high | old.keys[i].low) != 0) {
            *slot_of(seen, old.keys[i]) = old.keys[i];
        }
    }
    g_free(old.keys);
}

/* Returns false if the state is known. */
static bool add_state(search *s)
{
    key k = s->state;
    k.low += (k.high | k.low) == 0; /* 0 means a free slot */
    if (2 * s->seen.count >= s->seen.capacity) {
        grow(&s->seen);
    }
    key *at = slot_of(&s->seen, k);
    if ((at->high | at->low) != 0) {
        return false;
    }
    *at = k;
    s->seen.count++;
    return true;
}

/* ------------------------------------------------------------------------------------ steps */

static void spend(search *s, uint64_t units)
{
    memory_spend(s->o, s->effort, units);
}

static uint32_t next_of(const search *s, uint32_t chain)
{
    return s->o->first[chain] + s->passed[chain];
}

static bool has_next(const search *s, uint32_t chain)
{
    return next_of(s, chain) < s->o->first[chain + 1];
}

/* Returns true if everything that must precede the next step of the chain has been passed. */
static bool is_due(search *s, uint32_t chain)
{
    const memory_order *o = s->o;
    const uint32_t *row = memory_row(o, o->before, next_of(s, chain));
    uint32_t *blocker = &s->blocker[chain];
    if (row[*blocker] > s->passed[*blocker]) {
        return false;
    }
    for (uint32_t c = 0; c < o->chain_count; c++) {
        if (row[c] > s->passed[c]) {
            *blocker = c;
            return false;
        }
    }
    spend(s, o->chain_count);
    return true;
}

static void take(search *s, uint32_t chain)
{
    const step *t = &s->o->steps[next_of(s, chain)];
    taken done = {chain, s->current[t->object]};
    update_hash(s, 0, chain, ++s->passed[chain], +1);
    s->left -= !t->is_optional;
    if (t->is_write) {
        s->writes_left[t->value]--;
        s->current[t->object] = t->value;
    } else {
        s->reads_left[t->value]--;
    }
    refresh(s, t->object);
    g_array_append_val(s->taken, done);
}

static void take_back(search *s, uint32_t until)
{
    while (s->taken->len > until) {
        taken last = g_array_index(s->taken, taken, s->taken->len - 1);
        update_hash(s, 0, last.chain, s->passed[last.chain]--, -1);
        const step *t = &s->o->steps[next_of(s, last.chain)];
        s->left += !t->is_optional;
        s->current[t->object] = last.overwritten;
        if (t->is_write) {
            s->writes_left[t->value]++;
        } else {
            s->reads_left[t->value]++;
        }
        refresh(s, t->object);
        g_array_set_size(s->taken, s->taken->len - 1);
    }
}

/* Returns true if it is safe to take the step now, whatever follows. */
static bool is_safe(const search *s, const step *t)
{
    uint32_t current = s->current[t->object];
    if (!t->is_write) {
        return t->value == current;
    }
    return !t->is_optional && s->reads_left[t->value] == 0 && s->reads_left[current] == 0;
}

static void take_safe_steps(search *s)
{
    const memory_order *o = s->o;
    for (bool moved = true; moved;) {
        moved = false;
        for (uint32_t c = 0; c < o->chain_count; c++) {
            while (has_next(s, c) && is_safe(s, &o->steps[next_of(s, c)]) && is_due(s, c)) {
                take(s, c);
                moved = true;
            }
        }
        spend(s, 2 * (uint64_t)o->chain_count);
    }
}

/* ---------------------------------------------------------------------------------- choices */

static bool is_choice(const search *s, const step *t)
{
    uint32_t current = s->current[t->object];
    if (!t->is_write || (t->is_optional && s->reads_left[t->value] == 0)) {
        return false;
    }
    return t->value == current || s->reads_left[current] == 0 || s->writes_left[current] > 0;
}

static uint64_t done_at(const search *s, uint32_t chain)
{
    return s->o->steps[next_of(s, chain)].access->done;
}

/* Adds the present state with its choices, sorted by the ends of the accesses. */
static void open_state(search *s)
{
    frame f = {.taken = s->taken->len, .next = s->choices->len};
    for (uint32_t c = 0; c < s->o->chain_count; c++) {
        if (has_next(s, c) && is_choice(s, &s->o->steps[next_of(s, c)]) && is_due(s, c)) {
            g_array_append_val(s->choices, c);
            uint32_t *all = &g_array_index(s->choices, uint32_t, 0), i = s->choices->len - 1;
            for (; i > f.next && done_at(s, all[i - 1]) > done_at(s, c); i--) {
                all[i] = all[i - 1];
            }
            all[i] = c;
        }
    }
    spend(s, 8 + 2 * (uint64_t)s->o->chain_count);
    f.end = s->choices->len;
    g_array_append_val(s->frames, f);
}

static memory_answer run(search *s)
{
    take_safe_steps(s);
    add_state(s);
    open_state(s);
    while (s->left > 0) {
        if (s->frames->len == 0) {
            return MEMORY_CONTRADICTORY;
        }
        if (*s->effort == 0 || s->seen.count >= states_max) {
            return MEMORY_UNKNOWN;
        }
        frame *f = &g_array_index(s->frames, frame, s->frames->len - 1);
        take_back(s, f->taken);
        if (f->next == f->end) {
            g_array_set_size(s->frames, s->frames->len - 1);
            continue;
        }
        g_array_set_size(s->choices, f->end);
        take(s, g_array_index(s->choices, uint32_t, f->next++));
        take_safe_steps(s);
        if (add_state(s)) {
            open_state(s);
        }
    }
    return MEMORY_EXPLAINED;
}

/* ------------------------------------------------------------------------------- begin, end */

static void begin(search *s)
{
    const memory_order *o = s->o;
    s->passed = g_new0(uint32_t, o->chain_count + 1);
    s->blocker = g_new0(uint32_t, o->chain_count + 1);
    s->current = g_new(uint32_t, o->object_count + 1);
    s->counted = g_new(uint32_t, o->object_count + 1);
    s->reads_left = g_new(uint32_t, o->value_count + 1);
    s->writes_left = g_new(uint32_t, o->value_count + 1);
    s->taken = g_array_new(FALSE, FALSE, sizeof(taken));
    s->frames = g_array_new(FALSE, FALSE, sizeof(frame));
    s->choices = g_array_new(FALSE, FALSE, sizeof(uint32_t));
    for (uint32_t i = 0; i < o->value_count; i++) {
        s->reads_left[i] = o->values[i].reads;
        s->writes_left[i] = o->values[i].writes;
    }
    for (uint32_t i = 0; i < o->step_count; i++) {
        s->left += !o->steps[i].is_optional;
    }
    for (uint32_t i = 0; i < o->object_count; i++) {
        s->current[i] = o->initial[i];
        s->counted[i] = NO_STEP;
        refresh(s, i);
    }
}

static void end(search *s)
{
    g_free(s->passed);
    g_free(s->blocker);
    g_free(s->current);
    g_free(s->counted);
    g_free(s->reads_left);
    g_free(s->writes_left);
    g_free(s->seen.keys);
    g_array_free(s->taken, TRUE);
    g_array_free(s->frames, TRUE);
    g_array_free(s->choices, TRUE);
}

memory_answer memory_order_search(const memory_order *o, uint64_t *effort, GArray *witness)
{
    if (o->is_too_large || *effort == 0) { /* without effort, `before` can be incomplete */
        return MEMORY_UNKNOWN;
    }
    search s = {.o = o, .effort = effort};
    begin(&s);
    memory_answer answer = run(&s);
    memset(s.passed, 0, o->chain_count * sizeof *s.passed);
    for (guint i = 0; witness && answer == MEMORY_EXPLAINED && i < s.taken->len; i++) {
        uint32_t chain = g_array_index(s.taken, taken, i).chain, next = next_of(&s, chain);
        g_array_append_val(witness, next);
        s.passed[chain]++;
    }
    end(&s);
    return answer;
}
