/*
 * Measures the cost of accesses to a distributed shared memory, one after the other, with nothing
 * else going on. The world has only the memory, links with a delay of 1 ms, and no faults.
 *
 * An access begins at the next multiple of 100 ms at which the one before it is complete and no
 * message or timer is pending. All messages until the next access belong to it. Each node has one
 * client, and the promises of the memory are checked.
 */
#ifndef DASIM_COMPLEXITY_ACCESS_SEQUENCE_H
#define DASIM_COMPLEXITY_ACCESS_SEQUENCE_H

#include "complexity/complexity.h"
#include "kernel/world.h"

#include <dasim.h>
#include <stdint.h>

/* An experiment can have one access for each node. */
enum { ACCESS_STEPS_MAX = COMPLEXITY_NODES_MAX, ACCESS_PARAMS_MAX = 256 };

typedef struct access_step {
    uint32_t node, object;
    bool writes;
    uint64_t messages; /* between different nodes */
    uint32_t asked;    /* the receiver of the first of these messages */
    int64_t took;      /* ns; -1: the access did not complete */
} access_step;

typedef struct access_sequence {
    const dasim_algorithm *algorithm;
    uint32_t nodes, objects;
    uint64_t seed;
    int64_t params[ACCESS_PARAMS_MAX];
    access_step steps[ACCESS_STEPS_MAX];
    uint32_t count, driver;
    uint32_t begun;                           /* number of accesses */
    int64_t began_at;                         /* of the last one */
    uint32_t delays;                          /* how often the next one was postponed */
    bool has_drawn;                           /* the memory has called dasim_random() */
    bool has_self_messages;                   /* a node has sent a message to itself */
    const volatile sig_atomic_t *interrupted; /* or NULL */
} access_sequence;

/* Without steps; all parameters have their defaults. */
void access_sequence_init(access_sequence *s, const dasim_algorithm *a, uint32_t nodes,
                          uint32_t objects);
/* Returns false if the algorithm does not have this parameter. */
bool access_sequence_set(access_sequence *s, const char *name, int64_t value);
void access_sequence_add(access_sequence *s, uint32_t node, bool writes, uint32_t object);

/* Does all accesses and stores their costs. Returns NULL, or a static text that says what
 * failed. */
const char *access_sequence_run(access_sequence *s);

#endif
