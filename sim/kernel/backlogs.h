/* The queues of nodes and links: how long do they need for what waits in them now? */
#ifndef DASIM_KERNEL_BACKLOGS_H
#define DASIM_KERNEL_BACKLOGS_H

#include "base/map.h"
#include "kernel/world.h"

/* Both add the queues that are at work to `lengths`, in ns. The key of a node is its ID, and the
 * length is an estimate, as in world_backlog(). The key of a link is from << 32 | to; `to` is
 * NOBODY for an uplink, and `from` for a downlink. */
void world_node_backlogs(const world *w, map *lengths);
void world_link_backlogs(const world *w, map *lengths);

/* The queue in which most messages wait now, with a key as above; of equal ones, the lowest key. */
typedef struct fullest_queue {
    uint64_t key, messages;
} fullest_queue;
fullest_queue world_fullest_node(const world *w);
fullest_queue world_fullest_link(const world *w);

/* Have messages passed a limited rate, and did all of them have 0 bytes, including the header? */
bool world_rates_had_no_bytes(const world *w);

#endif
