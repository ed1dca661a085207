/*
 * Memory clients: the client on each client node thinks, reads or writes one object, and thinks
 * again. It has one access at a time, with the tag 0. Every written value is unique: the fifth
 * value of node 3 is 4000000005.
 *
 * A crash ends the pending access. After the recovery of its node the client begins to think; the
 * accesses that it had completed still count.
 */
#ifndef DASIM_DRIVE_MEMORY_CLIENTS_H
#define DASIM_DRIVE_MEMORY_CLIENTS_H

#include "drive/load.h"

typedef struct memory_config {
    const uint32_t *clients; /* IDs of nodes, ascending; NULL: all nodes */
    uint32_t client_count;
    distribution think; /* from boot, or the end of an access, to the next access */
    distribution start; /* before a client thinks for the first time; FIXED 0 for none */
    client_exceptions except;
    uint64_t accesses; /* for each client; 0: no limit */
    uint64_t writes;   /* probability that an access is a write, out of 2^64 */
    load_pick pick;
    uint32_t object; /* for PICK_FIXED */
} memory_config;

/* The value of the first, second, ... write of a node. */
static inline uint64_t memory_clients_value(uint32_t node, uint64_t nth)
{
    return (node + 1) * UINT64_C(1000000000) + nth;
}

/* Registers a driver. `config` is a memory_config; it is copied, but not what it points to. */
client_load *memory_clients_make(world *w, const void *config);
bool memory_clients_has_client(const void *config, uint32_t node);

#endif
