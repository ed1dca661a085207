/*
 * Which assumptions of the algorithms a run has broken: an algorithm keeps its promises only if its
 * assumptions are true. The world itself knows the duplicates: world_first_duplicate().
 */
#ifndef DASIM_OBSERVE_BREACHES_H
#define DASIM_OBSERVE_BREACHES_H

#include "kernel/world.h"

#include <stdbool.h>

typedef struct breaches breaches;

breaches *breaches_new(const world *w);
void breaches_free(breaches *b); /* NULL is allowed */
observer breaches_observer(breaches *b);

/* Returns false if the run has not broken the assumption `flag` (DASIM_RELIABLE, DASIM_FIFO or
 * DASIM_NO_CRASH) of the component. Otherwise, `first` is the first record that breaks it: a LOST,
 * a CRASH, or the RECEIVE of a message that another one has overtaken. */
bool breaches_find(const breaches *b, uint32_t component, uint32_t flag, record *first);

/* Returns true if the component has received a request, from a client or from another component. */
bool breaches_has_request(const breaches *b, uint32_t component);

typedef struct node_pause {
    uint32_t node;       /* NOBODY: no node was paused */
    int64_t from, until; /* until INT64_MAX: it has not continued */
} node_pause;

node_pause breaches_longest_pause(const breaches *b);

/* Events that no flag of `assumes` describes. Records with the number 0: there is no such event. */
typedef struct disturbances {
    record slow;        /* the first SLOW that makes a node slow */
    record jump;        /* the CLOCK with the largest step */
    int64_t step;       /* its size, in either direction */
    record lost_stable; /* the first CRASH that loses the stable storage */
    record suspicion;   /* the first SUSPECT of a node that is up and not paused */
    uint32_t suspected; /* this node */
    record stray;       /* the first answer of a channel to a call that is not in progress */
    uint32_t answered;  /* the process that it names */
} disturbances;

const disturbances *breaches_disturbances(const breaches *b);

#endif
