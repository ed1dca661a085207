/*
 * Do the nodes only repeat themselves? They do if their states, messages and timers at the end of a
 * round (see blocked.h) are as after an earlier round, and they have used neither clocks nor random
 * numbers. Then something that is missing will never come.
 *
 * Within a round, a state can also change and change back, or a timer can be stopped before it
 * expires. Then the order of the events matters, and a random delay or timers with different
 * periods can change it later. So such a round is like an earlier one only if its events have the
 * same times since its beginning.
 *
 * While clients wait, this is asked only of algorithms of the user, which can have any limit in
 * their code. The limits of dasim's own are their parameters, and the usual `settle` exceeds them.
 */
#ifndef DASIM_RUN_REPETITION_H
#define DASIM_RUN_REPETITION_H

#include "run/session.h"

#include "base/map.h"

enum { REPETITION_ROUNDS = 32 }; /* the longest period that is found */

typedef struct repetition {
    uint32_t components; /* that are compared, see world_hash_of_node() */
    int64_t progress;    /* the last one of a client */
    uint64_t rounds;     /* since one of these has changed, or a clock was read */
    uint64_t repeated;   /* the last of these rounds that ended like an earlier one; 0: none */
    uint64_t hashes[REPETITION_ROUNDS];

    /* The present round. */
    map *states;          /* node -> the hash of its states at the beginning */
    int64_t began_at;     /* simulated time */
    uint64_t events_left; /* of which repetition_follow() must be notified */
    uint64_t times;       /* a hash of the times of these events */
    bool has_change;      /* one of them has changed a state */
} repetition;

/* A bit for each component that must repeat itself before a waiting client is a violation. */
uint32_t repetition_needed(const session *s);
/* The same, also if the scenario gives `settle`. */
uint32_t repetition_of_user(const session *s);
/* To be called at the end of a round. */
void repetition_look(repetition *r, const session *s, uint32_t components);
/* To be called after each event, while `events_left` is not 0. */
void repetition_follow(repetition *r, const world *w);
bool repetition_is_shown(const repetition *r, const session *s, uint32_t components);
/* Forgets all rounds, and frees their memory. */
void repetition_clear(repetition *r);

#endif
