/*
 * The faults of a draft. Those that the search has made are data, so that their times and nodes can
 * change; those that the user has written are text.
 */
#ifndef DASIM_SHRINK_PLAN_H
#define DASIM_SHRINK_PLAN_H

#include "drive/fault.h"

#include <glib.h>

typedef enum planned_kind { PLANNED_TEXT, PLANNED_FAULT, PLANNED_RULE } planned_kind;

typedef struct planned {
    planned_kind kind;
    int64_t at;       /* when it happened in the first run; -1: unknown */
    const char *text; /* PLANNED_TEXT; interned */
    fault fault;
    message_rule rule;
} planned;

/* GArray of planned, in the order of their times. */
void plan_sort(GArray *plan);

/* The value of `faults` in a scenario with so many nodes; NULL: there are no faults. */
char *plan_text(const GArray *plan, uint32_t nodes, const char *file); /* the text of the file */

/* elect() and request() are no faults, but work for the nodes. */
bool plan_is_request(const planned *p);
/* join() and recover() are the same action. It does nothing to a node that is up. */
bool plan_is_start(const planned *p);

/* Are both pauses, or both lost messages, and so on? Text has no kind. */
bool plan_is_same_kind(const planned *a, const planned *b);
/* A run goes on until its temporary faults have ended. This replaces such a fault by one that lasts
 * as long and does nothing. Returns false if it is no such fault. */
bool plan_make_harmless(GArray *plan, guint index, const char *file); /* the text of the file */

/* Does a fault act on this node, or on its links? Partitions do not count. */
bool plan_has_node(const GArray *plan, uint32_t node);
/* Removes these faults, and those whose text names the node. Returns false if there are none. */
bool plan_remove_faults_of(GArray *plan, uint32_t node);
/* Nodes with higher IDs than `node`, which has no faults, move down. Returns false if the text of a
 * fault names the node. Partitions get new groups in `pool`. */
bool plan_remove_node(GArray *plan, uint32_t node, uint32_t nodes, GPtrArray *pool);

/* Everything happens earlier: multiplies all times and counts by part / whole. */
void plan_hurry(GArray *plan, uint64_t part, uint64_t whole);

/* Each rule is about the message before: for a run in which one is not sent. Returns false if all
 * are about the first. */
bool plan_advance(GArray *plan);

/* 46.016529 ms with two digits: 46 ms. */
int64_t round_to_digits(int64_t value, int digits);
/* Rounds the times of a fault in this way. Returns false if that changes nothing. */
bool plan_round(GArray *plan, guint index, int digits);

#endif
