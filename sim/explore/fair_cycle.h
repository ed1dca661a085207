/*
 * Fair cycles: how a client can wait for ever although every node and every channel gets its turn.
 *
 * A run that never ends visits some states again and again. It starves a client if the client waits
 * in all of them. It is fair (weakly fair) if it neglects no action: an action that is possible in
 * all these states is also taken, or postponed. And it leaves no message waiting: a message that
 * can be delivered in one of these states is also delivered (strong fairness).
 */
#ifndef DASIM_EXPLORE_FAIR_CYCLE_H
#define DASIM_EXPLORE_FAIR_CYCLE_H

#include <glib.h>
#include <stdint.h>

/* The action of all steps that a run may leave out for ever, such as faults. Such a step can be
 * part of a cycle, but a cycle without it can be fair, too. */
enum { ACTION_OPTIONAL = 0 };
/* The action of a step that no other action notices, and that a search therefore takes first. It
 * is the only edge of its state, but the other actions are as possible there as before and after
 * it. No cycle consists only of such steps. */
#define ACTION_ALONE UINT32_MAX

typedef struct graph_edge {
    uint32_t to;     /* the state after the step; 0: it is beyond a bound of the search */
    uint32_t action; /* equal for equal actions, such as "timer 3 of node 0 expires" */
} graph_edge;

typedef struct state_graph {
    uint32_t states;         /* numbered 1, 2, ...; fewer than 2^31 */
    const uint64_t *first;   /* first[s] ... first[s + 1] - 1: the edges of state s */
    const graph_edge *edges; /* all steps that are possible in the state */
    const uint16_t *waiting; /* by state: bit n is set if the client of node n waits */
    /* By action: the message that it delivers, as a number from 1 to 2^31 - 2; 0: none. NULL if
     * only its delivery ends the possibility to deliver a message: then weak fairness is enough. */
    const uint32_t *messages;
    /* Does the step of this edge postpone the action, as by arming its timer anew? NULL: never. */
    bool (*postpones)(const void *context, uint64_t edge, uint32_t action);
    /* May a cycle neglect the action of this edge, because another one stands for it? NULL: never.
     * Its region must still take it. */
    bool (*is_needless)(const void *context, uint64_t edge);
    /* Called again and again; NULL: never. If it returns true, the search ends. */
    bool (*must_stop)(void *context);
    void *context;
} state_graph;

typedef struct fair_cycle {
    uint32_t node;  /* its client waits in all states of the cycle */
    uint32_t state; /* where the cycle begins and ends */
    GArray *edges;  /* uint64_t: indexes in `edges` of the graph, in the order of the steps */
} fair_cycle;

enum { FAIR_CYCLE_BYTES = 9, FAIR_CYCLE_ACTION_BYTES = 8 }; /* for each state, and each action */

/* Returns NULL if there is none: then no fair run lets a client wait for ever, unless it ends. Of
 * several cycles, it returns a short one. After `must_stop`, NULL proves nothing. */
fair_cycle *fair_cycle_find(const state_graph *graph);
void fair_cycle_free(fair_cycle *cycle); /* NULL is allowed */

/* Returns for each state whether a fair run can come back to it for ever, whoever waits. For
 * g_free(). After `must_stop`, some states can be missing. */
bool *fair_cycle_states(const state_graph *graph);

#endif
