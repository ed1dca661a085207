/* Follows the steps back from a state, and tells them as search_result does. */
#ifndef DASIM_EXPLORE_STORY_H
#define DASIM_EXPLORE_STORY_H

#include "explore/search.h"

/* What happened to the message of a step. */
typedef enum fate {
    FATE_ARRIVES,
    FATE_LOST,
    FATE_DUPLICATE,
    FATE_FIRST, /* it arrives, or there is none; what the node then sends itself must wait */
    FATE_CRASH  /* + position in node_steps_crashes(): the node crashes within the step */
} fate;

/* The step that first led to a state. */
typedef struct origin {
    uint32_t state; /* index of the state before it */
    uint32_t input;
    uint8_t node : 4, from : 4;
    uint8_t fate;
    /* Which of the possible results, see COMBINATIONS_MAX. If a message of a FIFO link is lost or
     * duplicated: the number of equal messages before it. */
    uint16_t choice : 15;
    uint16_t is_optional : 1; /* a run can end, or go on for ever, without this step */
} origin;

/* Is it a request of a client without a limit of entries? All such requests stop together, at a
 * late time. A client that `stops_early` can stop at any time, so its requests are like faults. */
static inline bool origin_can_stop(const origin *o, const client_program *clients)
{
    return o->is_optional && o->fate == FATE_ARRIVES && input_action(o->input) != UINT32_MAX &&
           !clients[o->node].stops_early;
}

/* What the search knows. */
typedef struct story_source {
    node_steps *nodes;
    uint32_t n;
    const uint32_t *first; /* what each node is before it starts */
    GArray *origins;       /* origin, by index of the state */
    const search_options *options;
} story_source;

/* Sets `steps`, `repeats` and `messages` of the result. `cycle` (of origin): the steps that follow;
 * NULL: none. SEARCH_ENDLESS becomes SEARCH_STARVES if a server waits for a resource in them. */
void story_tell(const story_source *from, uint32_t state, const GArray *cycle,
                search_result *result);

#endif
