/*
 * What can happen in a state: nodes start, messages arrive, timers expire, clients act, faults
 * happen, time passes. Each step leads to a state.
 *
 * If times matter, a message on its way has another number each time that some ticks have passed.
 * Time can pass as long as nothing must happen now: a timer expires, or a message or a client has
 * used up the longest time that it can take.
 */
#ifndef DASIM_EXPLORE_SUCCESSORS_H
#define DASIM_EXPLORE_SUCCESSORS_H

#include "explore/channels.h"
#include "explore/recent_steps.h"
#include "explore/step_block.h"

typedef struct successors {
    const search_options *options;
    node_steps *nodes;
    channels *channels;
    state_row row;        /* the state that is being explored, with the changes of a step */
    step_block *block;    /* gets the steps */
    recent_steps *recent; /* NULL: it gets all of them */
    uint32_t position;    /* of this state among those of the block */
    /* Messages of a node to itself. */
    bool has_own;       /* a step of this node has sent some */
    bool is_patient;    /* they wait after the next step */
    bool starts;        /* so they do after the first boot, which is this step */
    uint32_t tried;     /* 1, 2: the step is only tried, as the first or second one of two */
    origin first;       /* if it is the second one */
    uint32_t before;    /* what the node is before both */
    GArray *shown;      /* uint32_t: what it is after the first one, if others can see that */
    GArray *after_two;  /* uint64_t: fingerprints of the states after two steps */
    uint32_t events;    /* steps of this state that are not optional */
    bool skips_moments; /* no property is checked within a step */
    bool can_stay_down; /* in this state, no node must restart */
    bool has_requests;  /* this state has steps for which origin_can_stop() is true */
    bool can_request;   /* it has requests that a client can delay until the end of the run */
    /* The rights that each node has only within some step of this state. */
    node_rights brief[SEARCH_NODES_MAX];
    uint32_t with_brief; /* a bit for each node whose entry is valid */
    /* The step that is being taken: from this state, by this node, with a message of that one. */
    uint32_t state, node, from;
    uint32_t durations;              /* of its result, see node_result */
    const struct property *violated; /* SEARCH_JUDGED: this one */
} successors;

/* Takes all steps from the state in the row. `state`: its index. */
void successors_find(successors *s, uint32_t state);
/* The nodes start one after the other, in the order of their IDs, before anything else happens. */
void successors_start_node(successors *s, uint32_t state, uint32_t node);

/* What a running node does by itself, and which messages arrive at it. */
void successors_step_running(successors *s, uint32_t node);
/* The node handles an input that is no message; its messages to itself wait afterwards. */
void successors_step_patiently(successors *s, uint32_t node, uint32_t input);
/* The node crashes, or starts again, while messages of some node to itself wait. `is_patient` must
 * be set. */
void successors_fail_in_instant(successors *s, uint32_t node, bool can_start);

/* The last number of the first row. */
uint32_t successors_faults(const search_options *o);

#endif
