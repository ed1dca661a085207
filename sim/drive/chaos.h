/*
 * Random faults, which the seed of a run determines. As in swarm testing (A. Groce, C. Zhang,
 * E. Eide, Y. Chen, J. Regehr, "Swarm Testing", ISSTA 2012), each run omits some kinds of fault,
 * because one kind can hide the errors that another would reveal. No run omits all kinds that the
 * user has named.
 *
 * The result is a list of faults as in a scenario (drive/fault.h). They happen from time 0 until a
 * random end; then all faults end. Only the delays of links and the drifts of clocks stay.
 * If the `duration` is 30 s or more, some runs stretch their faults over two thirds of it.
 */
#ifndef DASIM_DRIVE_CHAOS_H
#define DASIM_DRIVE_CHAOS_H

#include "drive/fault.h"

#include <glib.h>

typedef enum chaos_kind {
    /* Nodes crash and recover. In half of the runs, they lose unsynced writes. Independently, in
     * half of the runs they also crash within handlers, see handler_crashes.c. */
    CHAOS_CRASH,
    CHAOS_PAUSE,
    CHAOS_SLOW,
    CHAOS_CUT, /* in one direction */
    CHAOS_PARTITION,
    CHAOS_LOSS,
    CHAOS_DUPLICATE,
    CHAOS_REORDER,
    CHAOS_DELAY, /* links get another distribution of delays */
    CHAOS_DRIFT, /* clocks run at other rates */
    CHAOS_KINDS
} chaos_kind;

#define CHAOS_ALL ((1u << CHAOS_KINDS) - 1)
/* A further bit of chaos_allowed(): the run has no more crashes than `crashes_max` allows. */
#define CHAOS_FEW_CRASHES (1u << CHAOS_KINDS)

const char *chaos_name(chaos_kind kind); /* "crash" */

/* The kinds of fault that no component of the world excludes by its assumptions (DASIM_RELIABLE,
 * DASIM_FIFO, ...), as bits. */
uint32_t chaos_allowed(const world_config *config);

/* Reads "allowed", "all", or names of kinds separated by commas. 0: the list is invalid, or no kind
 * is allowed. */
uint32_t chaos_kinds(const char *list, const world_config *config);

/* Appends the faults of a run to `out`, a GArray of fault that has those of the scenario.
 * `duration`: of the scenario, ns; -1: it has none. */
void chaos_draw(uint32_t kinds, uint64_t seed, int64_t duration, const world_config *config,
                GArray *out);

/* For the keys LINK_LOSS, LINK_DUPLICATE and LINK_REORDER. */
uint64_t chaos_probability_in(const link_quality *q, link_key_id key);

/* Those of `kinds` that occur in the run with this seed, as bits. */
uint32_t chaos_on(uint32_t kinds, uint64_t seed);

/* "crash every 100 ms for 50.0 ms; loss 5.0 %; until 3.00 s; not: pause, cut". To be freed. */
char *chaos_words(uint32_t kinds, uint64_t seed, int64_t duration);

#endif
