/*
 * Lock clients: the client on each client node thinks, acquires a resource, holds it, releases it,
 * and thinks again. Times are simulated time, because clients are the environment and not part of
 * the algorithm.
 *
 * With `together`, a client acquires several resources for one entry. It requests each one when it
 * has the one before, and releases all of them at the same time, in the order in which it acquired
 * them. So it holds resources while it waits for others, and deadlocks are possible.
 *
 * A crash ends what the client was doing. After the recovery of its node it begins to think; the
 * entries that it had completed still count. If a client loses a resource because its lease has
 * expired, it releases the others as soon as it does not wait for one, and tries again. If the time
 * to think is 0, it sends the next request at the time of its release. The client ignores a GRANTED
 * for which it does not wait.
 */
#ifndef DASIM_DRIVE_LOCK_CLIENTS_H
#define DASIM_DRIVE_LOCK_CLIENTS_H

#include "drive/load.h"

enum { TOGETHER_MAX = 64 };

typedef struct lock_clients_config {
    const uint32_t *clients; /* IDs of nodes, ascending; NULL: all nodes */
    uint32_t client_count;
    distribution think; /* from boot or release to the next request */
    distribution hold;  /* from grant to release */
    distribution start; /* before a client thinks for the first time; FIXED 0 for none */
    client_exceptions except;
    uint64_t entries; /* for each client; 0: no limit */
    /* Only one request at a time in the whole system. After `think`, a random client requests; if
     * its node is down, the client on the next higher live node does. `entries` is the total. */
    bool isolated;
    load_pick pick;
    uint32_t resource; /* for PICK_FIXED */
    /* Number of different resources that a client acquires for one entry: the one that `pick` gives
     * and those after it (the first follows the last), or random ones with PICK_RANDOM. From 1 to
     * TOGETHER_MAX, and at most as many as there are resources; 0 means 1. */
    uint32_t together;
    bool ordered;    /* acquire them in ascending order instead of the order of picking */
    uint64_t shared; /* probability that an entry only reads, so that readers can hold a resource
                      * together; in 1/2^64, UINT64_MAX: always */
} lock_clients_config;

/* Registers a driver. `config`, a lock_clients_config, is copied, but not what it points to. */
client_load *lock_clients_make(world *w, const void *config);
bool lock_clients_has_client(const void *config, uint32_t node);

#endif
