/*
 * Can a client wait for ever in a run that never ends? A search notes the states in which a client
 * waits, and the steps that are possible there. Then fair_cycle.h finds the answer.
 */
#ifndef DASIM_EXPLORE_STARVATION_H
#define DASIM_EXPLORE_STARVATION_H

#include "explore/story.h"

typedef struct starvation starvation;

starvation *starvation_new(const client_program *clients, const node_steps *nodes);
void starvation_free(starvation *s);

/* Must be called before so many states and steps are noted. */
void starvation_make_room(starvation *s, uint32_t states, uint32_t steps);

/* What waits is the client of a node, a process, or a property: it is false for as long as nothing
 * else happens. */
enum { WAITING_PROPERTY = 15 };

/* The search now notes the steps of the next state. `waiting`: a bit for each that waits. */
void starvation_begin_state(starvation *s, uint16_t waiting);
/* Changes the bit WAITING_PROPERTY. It may be set only if the state began with it. */
void starvation_set_property(starvation *s, uint32_t state, bool is_false);
/* `durations`: see node_result. `is_alone`: see ACTION_ALONE in fair_cycle.h. */
void starvation_note_step(starvation *s, const origin *step, uint32_t durations, uint32_t to,
                          bool is_alone);

/* Bytes that it needs after so many more steps from so many more states, also to find the answer.
 * `s` can be NULL. */
uint64_t starvation_memory(const starvation *s, uint64_t states, uint64_t steps);

/* Limits for the functions below. `spare`: the bytes that they may use in addition to
 * starvation_memory(). `must_stop`: see state_graph. */
void starvation_limit(starvation *s, uint64_t spare, bool (*must_stop)(void *context),
                      void *context);
/* Has one of them ended at a limit? Then it can have missed cycles and states. */
bool starvation_is_cut(const starvation *s);

/* Returns 0, or a state from which one of them can wait for ever; then *node is its bit, and
 * `cycle` (of origin) gets the steps that can repeat for ever from there. */
uint32_t starvation_find(starvation *s, uint32_t *node, GArray *cycle);
/* Is this cycle fair only because it arms a timer anew before it expires? Without times, a search
 * does not know whether the steps are fast enough for that. So it prefers other cycles. */
bool starvation_postpones_timer(const starvation *s);
/* Does a step of this cycle draw a random number for which another value leaves the cycle, and can
 * end the waiting? A run repeats such a cycle for ever only with probability 0. So a search
 * prefers a cycle after which no steps can end the waiting. */
bool starvation_needs_draws(const starvation *s);

/* From now on, only clients that wait count, in runs whose requests have stopped. Returns false if
 * there are no such requests, see origin_can_stop(). */
bool starvation_stop_requests(starvation *s);

/* Returns for each state whether a fair run can be judged there. Its requests stop at any late
 * time. Then it comes back to this state for ever, or no step must follow. Only noted steps count.
 * For g_free(). */
bool *starvation_final_states(starvation *s);

#endif
