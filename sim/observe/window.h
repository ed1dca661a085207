/* The selected part of a run: an interval of time, some nodes, some types of records. */
#ifndef DASIM_OBSERVE_WINDOW_H
#define DASIM_OBSERVE_WINDOW_H

#include "kernel/world.h"

#include <glib.h>

/* Nodes from .. until, both included. */
typedef struct node_span {
    uint32_t from, until;
} node_span;

typedef struct window {
    int64_t from, until; /* simulated time, ns; both ends are included */
    GArray *nodes;       /* node_span; empty: all */
    GPtrArray *types;    /* char *, owned; empty: all */
} window;

void window_init(window *x); /* the whole run */
void window_clear(window *x);
bool window_is_whole(const window *x);

/* Adds a list such as "0,3,5..7" to the nodes. Returns false if it is invalid. */
bool window_add_nodes(window *x, const char *list);
/* Adds "REQUEST,CRASH": names of messages, operations and timers (record_type_name), also as
 * "bully:LEADER"; changes of links, such as "cut"; or kinds of records (record_kind_name). */
void window_add_types(window *x, const char *list);
/* Returns NULL if the world has these nodes and types; otherwise an error message, which the caller
 * frees. */
char *window_error(const window *x, const world_config *config);

bool window_has_node(const window *x, uint32_t node);
/* Returns true if from .. to and the selected time have a common part. */
bool window_overlaps(const window *x, int64_t from, int64_t to);
/* Returns true if the record is selected. A record about a message or a link is selected with
 * either node. */
bool window_selects(const window *x, const world *w, const record *r);
/* The same at any time. A message is selected if one of its records is, and if it was in flight
 * during the selected time. */
bool window_concerns(const window *x, const world *w, const record *r);

#endif
