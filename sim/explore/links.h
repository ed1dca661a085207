/*
 * The links of a scenario as a search sees them. It covers every delay that they can have, and
 * links that lose all messages. Their other faults are random: a search leaves them out, and
 * `--faults` lets the same happen at any moment.
 */
#ifndef DASIM_EXPLORE_LINKS_H
#define DASIM_EXPLORE_LINKS_H

#include "explore/marks.h"
#include "kernel/world.h"

#include <glib.h>

typedef struct link_view {
    bool is_fifo;            /* all links have `fifo` */
    bool is_mixed;           /* some have it, and others do not */
    bool keeps_order;        /* without `fifo`, too: the latency of each link is always the same */
    bool has_instant;        /* the latency of some link is often 0 */
    uint32_t instant_cycles; /* a bit for each node that can receive a reply without any delay */
    uint32_t left_out;       /* LINK_BIT of faults that some link has, but not the search */
    /* For each node, a bit for each node that its messages can reach without any delay. Without
     * `shuffle_ties`, this must happen often. */
    uint32_t instant_to[SEARCH_NODES_MAX];
} link_view;

/* The world must be that of the scenario. Appends to `rules` (link_rule) the links that lose all
 * messages. */
link_view link_view_of(const world *w, GArray *rules);

/* Do the two different nodes have a link that does not lose all messages? Only the latency and the
 * order of such links matter. The world must not have begun. */
bool links_can_deliver(const world *w, uint32_t from, uint32_t to);

/* The part of the latency that comes from the `matrix`. */
int64_t links_matrix_delay(const world *w, uint32_t from, uint32_t to);

/* Takes the faults of `left_out` from the links, for a run that the search contains. */
void links_leave_out(world_config *config);

/* "lost and duplicated messages": after the faults in the mask. */
void links_append_faults(uint32_t mask, GString *text);

#endif
