/* What the steps of the search share. Private to shrink.c and the files of its steps. */
#ifndef DASIM_SHRINK_SEARCH_INTERNAL_H
#define DASIM_SHRINK_SEARCH_INTERNAL_H

#include "shrink/candidate.h"
#include "shrink/shrink.h"
#include "shrink/trial.h"

typedef struct search {
    const shrink_options *options;
    trial trial;
    candidate best;            /* the smallest one that fails */
    GArray *permanent;         /* its outages without an end; no other candidate may have more */
    uint32_t nodes;            /* of its run: the file can compute another number than `best` has */
    int requests;              /* that have happened in its run */
    majority majority;         /* of its run */
    expected_verdict expected; /* of the property that it violates */
    bool needs_links;          /* the failure needs no fault, but plain links have worked */
    bool has_tested_draws;     /* `needs_draws` is known */
    bool needs_draws;          /* the failure needs no fault, but other seeds have worked */
    bool has_doubt;            /* `best` may fail only because work was removed */
    char *first_reason;        /* of the failure of the first run */
    int64_t first_at;          /* its time; -1: it has none */
    bool needs_no_fault;       /* a candidate without faults has had exactly that failure */
    bool has_replaced_fault;   /* late messages stand for a fault that has made delays random */
    GPtrArray *pool;           /* memory of the plans */
} search;

/* If the candidate fails, it becomes the best one. Takes it. */
bool search_try(search *s, candidate c);
/* The same with its seed, and then with the seeds 1, 2, ... */
bool search_try_seeds(search *s, candidate c, uint64_t seeds);
/* The longest latency that links without a rule can have, in ns. */
int64_t search_latency_max(search *s, const candidate *c);
/* Gives a key of the text another value; NULL: removes it. Returns false if the text does not allow
 * that. */
bool search_set(candidate *c, const char *path, const char *value);

/* Delta debugging: removes faults until the failure needs each of them. */
bool search_reduce_faults(search *s);

/* Tries a single kind of faults, and otherwise all kinds but one, also at earlier times. */
void search_fewer_kinds(search *s);

/* Tries very small worlds with the same faults: with two clients, one entry, other seeds. */
void search_small_worlds(search *s);

/* If only few messages must be late, then all others take the same time. */
void search_constant_delays(search *s);

#endif
