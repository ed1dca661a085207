/*
 * Intervals of a run, found from its records alone: when a client waits for a lock or holds it,
 * when a memory access or a system call is in progress, when a node leads, and when nodes and links
 * have failed. All figures and tables of intervals are made from this one list.
 *
 * Locks, memory, channels and elections are those of the components that clients use. The client of
 * a lock is a node or, if several processes share the node, one of these processes (RECORD_CLIENT).
 * It waits from ACQUIRE to GRANTED. It holds the lock from GRANTED to RELEASE, to the end of its
 * lease or to the crash of its node, even if it did not request the lock. A grant that no client
 * wants any more (CLIENT_REFUSES) is left out.
 */
#ifndef DASIM_OBSERVE_INTERVALS_H
#define DASIM_OBSERVE_INTERVALS_H

#include "kernel/world.h"

typedef enum interval_kind {
    INTERVAL_WAITING,     /* node, client, resource */
    INTERVAL_HOLDING,     /* node, client, resource */
    INTERVAL_UNSTARTED,   /* node: it is `late`, and has not joined yet */
    INTERVAL_CRASHED,     /* node */
    INTERVAL_PAUSED,      /* node */
    INTERVAL_PARTITIONED, /* node; resource: its group, or NOBODY if the record lacks it */
    INTERVAL_CUT,         /* links node -> peer; NOBODY: any. The last kind in .intervals.csv */
    INTERVAL_ACCESSING, /* node; client: the tag of the access; resource: the object. Accesses that
                           * take no time are left out */
    INTERVAL_CALLING,   /* node; client: the process that waits for the result of its call */
    INTERVAL_LEADING,   /* node, from naming itself as the leader to naming another node; see also
                         * intervals_follow_roles() */
    INTERVAL_ASKING,    /* node; peer: the component; resource: the request, which the algorithm
                      * declares. Until its answer, or until a client gives up and asks again */
    INTERVAL_KINDS
} interval_kind;

typedef struct interval {
    interval_kind kind;
    uint32_t node, peer, resource;
    int32_t client;       /* -1: the node itself */
    bool reads;           /* HOLDING, WAITING: the last request of its node was one to read */
    bool is_abandoned;    /* HOLDING of a mutex: the process has ended meanwhile */
    int64_t from, to;     /* simulated time, ns */
    uint64_t first, last; /* records that began and ended it; last 0: the run ended first */
} interval;

/* Formats give the mode only for holds: `reads` of a wait can be that of another process of the
 * node. */
static inline bool interval_is_shared_hold(const interval *i)
{
    return i->kind == INTERVAL_HOLDING && i->reads;
}

typedef struct intervals intervals;

/* `on_interval` receives each interval when it ends. Intervals that end with the same record arrive
 * in the order of their beginning. */
intervals *intervals_new(const world *w, void (*on_interval)(void *self, const interval *ended),
                         void *self);
/* Adds the intervals of the kind ASKING. To be called once, before the first record;
 * intervals_record() then needs the records of messages, too. */
void intervals_pair_answers(intervals *x, const world *w);
/* For a trace that has a limit: `size_of` returns the bytes that an open interval will need, whose
 * `to` is INT64_MAX. It must always return the same for it. Call this before the first record. */
void intervals_count_sizes(intervals *x,
                           uint64_t (*size_of)(const void *self, const interval *open));
/* The sum of these sizes. INTERVAL_UNSTARTED is not among the open intervals. */
uint64_t intervals_open_size(const intervals *x);
void intervals_free(intervals *x); /* NULL is allowed */
void intervals_record(intervals *x, const record *r);
/* A leader can step down without naming another node; only its state shows that. So this ends
 * INTERVAL_LEADING when the node loses the role "leader". A leader without a term stays one, as for
 * one_leader_per_term. If states are known, call it before intervals_record(), and with NULL before
 * intervals_end(). */
void intervals_follow_roles(intervals *x, const world *w, const record *r);
/* Does the node have an open interval of this kind? Never true for INTERVAL_UNSTARTED. */
bool intervals_is_open(const intervals *x, interval_kind kind, uint32_t node);
/* Reports all open intervals as if the run ended at time `at`, but leaves them open.
 * INTERVAL_UNSTARTED is not among them. */
void intervals_report_open(const intervals *x, int64_t at);
/* The run ends at time `at`: reports all intervals that are still open. */
void intervals_end(intervals *x, int64_t at);

/* Orders intervals by their beginning, for qsort() and g_array_sort(). No two intervals of a run
 * are equal. */
int interval_compare(const void *a, const void *b);

const char *interval_name(interval_kind kind); /* "waiting" */

#endif
