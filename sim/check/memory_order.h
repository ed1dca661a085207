/*
 * Is there an order of these accesses in which each read returns the last written value? All models
 * of memory use this; memory_judge.c selects the accesses, and how much of their order is given.
 *
 * Accesses are steps of chains, and the steps of a chain have a fixed order. For each step, a row
 * says how many steps of each chain must precede it. First everything that necessarily follows is
 * added to these rows (memory_order_derive); a cycle in them is a contradiction. Then an order is
 * searched for.
 *
 * If all steps use one object and each value is written only once, the derived rows already decide
 * the question, and the search never has to undo a choice. In general the question is NP-complete
 * (P. Gibbons, E. Korach, "Testing Shared Memories", SIAM J. Comput. 26(4), 1997; J. Cantin, M.
 * Lipasti, J. Smith, "The Complexity of Verifying Memory Coherence and Consistency", IEEE TPDS
 * 16(7), 2005).
 *
 * Private to sim/check.
 */
#ifndef DASIM_CHECK_MEMORY_ORDER_H
#define DASIM_CHECK_MEMORY_ORDER_H

#include "check/memory_history.h"

/* A write that the search may omit has its own chain. */
typedef struct step {
    const memory_access *access;
    uint32_t chain, index; /* in the chain, from 0 */
    uint32_t object;       /* index, in the order of the IDs */
    uint32_t value;        /* index of the pair (object, value) */
    bool is_write, is_optional;
} step;

/* A pair (object, value), and the steps that write and read it. */
typedef struct stored_value {
    uint32_t id;     /* of the object */
    uint32_t object; /* its index, as in steps */
    uint64_t value;
    bool is_initial;
    uint32_t writes, reads; /* number of steps, with the optional ones */
    uint32_t writer; /* the only step that writes it; NO_STEP: there is none, or more than one */
} stored_value;

#define NO_STEP UINT32_MAX

/* One step must precede another one because of the value that a read has returned. Either `earlier`
 * is this read and `later` overwrites the value, or `later` writes the value and `earlier` is
 * another write before the read. */
typedef struct memory_precedence {
    uint32_t earlier, later, read; /* steps */
} memory_precedence;

typedef struct memory_order {
    const world *world; /* for world_allows_check() */
    uint32_t step_count, chain_count, object_count, value_count;
    step *steps;            /* by chain, then index */
    uint32_t *first;        /* chain_count + 1: the first step of each chain */
    uint32_t *direct;       /* [step][chain]: rows that are given or derived */
    uint32_t *before;       /* [step][chain]: with everything that follows from them */
    stored_value *values;   /* by object, then value */
    uint32_t *initial;      /* by object: index of its initial value */
    uint32_t contradiction; /* a step that must precede itself, or a read whose value was never
                             * written. NO_STEP: there is no contradiction yet */
    bool is_too_large;      /* then the other members must not be used */
} memory_order;

typedef enum memory_answer {
    MEMORY_EXPLAINED,
    MEMORY_CONTRADICTORY,
    MEMORY_UNKNOWN /* a limit was reached */
} memory_answer;

/* Whether an access precedes another one that is requested at the instant at which it ends. */
typedef enum memory_ties {
    TIES_BY_RECORD, /* if its record is first */
    TIES_BY_CAUSE,  /* if it can have influenced the other one */
    TIES_OVERLAP    /* no */
} memory_ties;

/* `accesses` are in the order of their requests. Reads that end after record `until` are omitted.
 * An access that ended more than `slack` records before the request of another one precedes it: 0
 * for real time, MEMORY_NEVER for no such condition. Within a group of clients, real time always
 * counts. `ties` counts only if `slack` is 0. The order
 * is too large if `effort` is clearly not enough to derive it, or if an interrupt ends the
 * check. */
memory_order *memory_order_new(const world *w, const memory_access *const *accesses, uint32_t count,
                               uint64_t until, uint64_t slack, memory_ties ties, uint64_t effort);
void memory_order_free(memory_order *o);

/* No effort is left if an interrupt ends the check. */
static inline void memory_spend(const memory_order *o, uint64_t *effort, uint64_t units)
{
    *effort -= world_allows_check(o->world, units) ? MIN(*effort, units) : *effort;
}

static inline uint32_t *memory_row(const memory_order *o, uint32_t *rows, uint32_t index)
{
    return rows + (size_t)index * o->chain_count;
}

/* Is there an order of these accesses to one object that respects real time? Reads that end after
 * record `until` are omitted. The result is unknown if a value that was read has several writes, or
 * for TIES_BY_CAUSE. This needs no memory_order and takes O(n log n). */
memory_answer memory_zones_judge(const memory_access *const *accesses, uint32_t count,
                                 uint64_t until, memory_ties ties);

/* The same without real time. For several objects, or for a group of clients, the result can only
 * be a contradiction or unknown. */
memory_answer memory_clusters_judge(const memory_access *const *accesses, uint32_t count,
                                    uint64_t until);

/* Adds everything that must be in order. Returns false if there is a contradiction. Reduces *effort
 * by the units of work; if none are left, it derives less. Appends each new memory_precedence
 * to `derived`, unless it is NULL; each follows from those before it. */
bool memory_order_derive(memory_order *o, uint64_t *effort, GArray *derived);

/* Instead of memory_order_derive(): if there is a cycle, appends ": " and the words for it to
 * `text`. The accesses that they name have no order even without all others, unless the text says
 * that it is shortened. `last` is the read that the violation is about. */
void memory_order_argue(memory_order *o, uint64_t effort, const memory_access *last, GString *text);

/* Call memory_order_derive first. Appends the steps in the order that was found to `witness`
 * (uint32_t), unless it is NULL. */
memory_answer memory_order_search(const memory_order *o, uint64_t *effort, GArray *witness);

#endif
