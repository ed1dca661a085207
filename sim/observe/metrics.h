/*
 * The costs of a run, counted from its records alone.
 *
 * The definitions are those of the literature. A message from a node to itself costs nothing. A
 * message to a crashed node counts as sent. Only completed entries count: granted and released. The
 * waiting time is the time from ACQUIRE to GRANTED, also of an entry that is not completed; a
 * process also waits for the other processes of its node, whose request comes first. The
 * synchronisation delay is the time from a RELEASE to the next GRANTED of the resource, if clients
 * wait for it all this time; a reader does not wait for a reader, and a grant that the node refuses
 * is none. Messages count until the end of the work, see measured_work.h.
 *
 * If clients acquire several resources together, these are one entry, which counts if the client
 * held all of them: it waits until it has the last one, and holds them until it releases the first.
 * In a run that also has processes, each resource is an entry.
 */
#ifndef DASIM_OBSERVE_METRICS_H
#define DASIM_OBSERVE_METRICS_H

#include "observe/accesses.h"
#include "observe/costs.h"
#include "observe/leadership.h"
#include "observe/recovery.h"
#include "observe/responses.h"

#include "base/histogram.h"
#include "base/recent.h"

#include <glib.h>

/* One value of the waiting time or the time of an access; without these, of the response time. */
typedef struct timed_request {
    int64_t at, took; /* ns */
    bool is_of_lock;
} timed_request;

/* Results, which only metrics.c and metrics_locks.c change. */
typedef struct delay_range {
    int64_t min, max; /* ns */
} delay_range;

typedef struct answer_counts {
    uint64_t of[RESPONSE_KINDS]; /* the answers in `response` */
    uint64_t early_results;      /* results after the warm-up for requests from it */
    uint64_t delayed_results;    /* of those: see responses_note_early_request() */
    /* Of `sent`, by message_owner, as long as a message can belong to such a request. */
    uint64_t messages[OWNER_KINDS];
    uint64_t final_results;   /* of final reads, which have no response time */
    uint64_t late_results;    /* of all these results: those after the `duration` */
    int64_t last_at;          /* ns */
    uint64_t sent_until_last; /* `sent` at that time */
} answer_counts;

typedef struct metrics {
    /* Messages to other nodes, of all components. */
    uint64_t sent, received, lost;
    uint64_t sent_later; /* after `work_ends_at`; only if a `duration` ended it, or `sent` is 0 */
    uint64_t sent_before_reads; /* after `work_ends_at` in any case, but before the final reads */
    /* No message was sent in the second half of the run until then, so none is periodic. */
    bool was_quiet_before_reads;
    uint64_t lost_by[REASON_KINDS]; /* by record_reason */
    histogram *delay;               /* from SEND to the first RECEIVE */

    /* The lock that clients use, if any. A crash or a LOST ends an entry without completing it. So
     * does a release that the resource rejects. A grant without a request is no entry. */
    bool has_lock;
    costs lock_costs;  /* per entry */
    uint64_t requests; /* ACQUIRE */
    uint64_t entries;  /* completed ones */
    uint64_t entries_lost;
    uint64_t waits_given_up;              /* by processes, after a timeout */
    histogram *waiting;                   /* of granted entries, completed or not */
    histogram *synchronisation, *holding; /* of completed entries */

    /* The first GRANTED without a request, or LOST without a holder; clients ignore both. It has
     * no body. Number 0: there was none. */
    record ignored;
    uint32_t ignored_resource;

    accesses *accesses; /* of the memory that clients use; NULL: none */
    costs memory_costs; /* per access */

    /* The election that clients use, or else the uppermost, if any. */
    bool has_election;
    uint64_t leaders; /* how often a node declared itself leader */
    histogram
        *agreeing; /* how long live nodes disagreed about the leader, or named a crashed one */

    GArray *own; /* values of the metrics of the scenario, see metric_table.c; NULL: none */

    recovery *recovery;
    lock_demand demand;        /* for `recovery` */
    uint32_t recovery_records; /* the kinds that it always needs */
    bool follows_recovery;     /* it needs the next record, whatever its kind */
    uint32_t service_records;  /* the kinds that need more than to be counted, now */
    responses *responses;      /* NULL: no service with answers */
    histogram *response;       /* their times */
    answer_counts answers;
    costs answer_costs; /* only for their rate, with a warm-up */

    /* Private to these files. */
    int64_t warm_up, last;
    int64_t end;                  /* of the measured part, see costs.h; -1: nothing is completed */
    int64_t part_ends_at;         /* costs_next() */
    int64_t first_fault_at;       /* INT64_MAX: there was none */
    int64_t completed_at;         /* the last entry or access; -1: none */
    int64_t requested_at;         /* of a request that has followed it; -1: none */
    int64_t worked_until;         /* of metrics_end() */
    bool has_ended;               /* metrics_end() was called */
    int64_t clients_stopped_from; /* see world_clients_stopped_from() */
    int64_t work_ends_at, clients_end_at; /* these four: of measured_work.c */
    bool has_own_request;
    struct work_counts *at_end_of_work;
    struct censoring *censoring; /* of censored_times.c; NULL: faults have not stopped */
    int64_t lost_by_chance_at;   /* the last such loss; -1: none */
    int64_t sync_failed_at;      /* the same for a sync that has failed by chance */
    early_messages *early;
    bool follows_early;  /* `early` still needs all records */
    message_owner owner; /* of the message that is sent now */
    message_count *messages;
    uint32_t message_total, component_first[STACK_MAX + 1]; /* first message of a component */
    uint64_t first_counted;   /* number of the first record at or after warm_up; 0: not yet */
    recent in_flight;         /* number of a SEND -> its time; ~time: it follows from a timer */
    recent_entry *lost_first; /* the same for the last lost messages, which can have a copy */
    uint64_t following;       /* of them, those that follow from what clients did */
    int64_t disturbed_at;     /* the last fault while they were in flight; or 0 */
    int64_t cut_short_at; /* the last such fault, or chance, that a loss of them followed; or 0 */
    bool is_of_timer;     /* the messages that are sent now follow from a timer or a recovery */
    uint64_t completions; /* of entries and accesses */
    int64_t duration;     /* of the scenario */
    leadership *election; /* NULL: none */
    bool election_needs_all;    /* records; see leadership_needs_all() */
    GArray *slow_messages;      /* each long delay, and each that is longer than all before it */
    int64_t slowest;            /* the longest of these delays */
    int64_t slowest_short;      /* the longest delay below `long_delay_min` */
    uint32_t long_delays;       /* their count; see metrics_long_delays() */
    int64_t long_delay_min;     /* INT64_MAX: none is kept */
    delay_range warm_up_delays; /* min > max: no message of the warm-up has arrived */
    int64_t disagreed_at;       /* -1: all live nodes name the same live node, or none is up */
    int64_t early_agreement_at; /* it has ended the last disagreement from the warm-up */
    int64_t agreed_at;          /* an agreement that is not counted yet; INT64_MAX: none */
    uint32_t lock;              /* component; everything below is about it */
    uint32_t nodes, resources;
    uint32_t together;                 /* resources of one entry */
    struct node_requests *requests_of; /* by node */
    uint64_t *entries_of;              /* by node: 0 if it never requested, else entries + 1 */
    map uses;                          /* node and resource -> lock_use */
    map *waits;            /* process, if a RECORD_CLIENT says since when it waits -> this time */
    map *paused;           /* see paused_requests.h */
    map *queued;           /* node and resource -> processes that wait, if the node has several */
    uint64_t all_waiters;  /* requests that are not granted */
    uint32_t *waiters;     /* by resource: those of them that are not abandoned, plus `queued` */
    int64_t *freed;        /* by resource: time of a release for which a client waits; -1: none */
    bool *freed_by_reader; /* by resource: that release was of a shared lock */
    int64_t handed_over_from, handed_over_at; /* from `freed` to the last grant, until it counts in
                                               * `synchronisation`; from -1: it does, or is none */
    bool is_between_readers;                  /* that release and that grant were of shared locks */
    struct fence *fences;                     /* by resource */

    GArray *timed_requests; /* NULL, or an array of the caller that receives each timed_request */
} metrics;

/* Everything that begins before `warm_up` (ns) is excluded: requests, messages and releases.
 * `duration`: of the scenario, ns; -1: the run ends when its clients have finished. */
metrics *metrics_new(const world *w, int64_t warm_up, int64_t duration);
void metrics_free(metrics *m);
observer metrics_observer(metrics *m);

/* A fault has happened at this time. Records do not show all faults, for example not a delay(). To
 * be called before metrics_end(), at least for the first fault. */
void metrics_note_fault(metrics *m, int64_t at);
/* dasim has ended faults early, so that clients can finish; see recovery_note_stop(). */
void metrics_note_stop(metrics *m);
/* The clients have worked until this time (measured_work.h); -1: it is not known. To be called
 * before results are read. */
void metrics_end(metrics *m, int64_t worked_until);

/* The time for rates, in ns: from the warm-up until the clients have finished or the duration has
 * passed, or until the last completed entry or access if that is later. */
int64_t metrics_span(const metrics *m);
/* For each component and type of message, in that order, including unused types. */
const message_count *metrics_messages(const metrics *m, uint32_t *count);
typedef struct slow_message {
    int64_t sent_at, delay;
    uint64_t arrival; /* the record */
    uint32_t component, sender, receiver;
} slow_message;
/* Of the messages in `delay` and those of the warm-up; both 0 if there are none. */
delay_range metrics_all_delays(const metrics *m);
/* The slowest of the messages that were sent until this time, in the warm-up too, and have
 * arrived. */
slow_message metrics_slowest_until(const metrics *m, int64_t until);
/* All messages that took at least half of the shortest timeout of the stack, and some faster ones,
 * as slow_message. NULL: there are too many, or no timeout is known. */
const GArray *metrics_long_delays(const metrics *m);
/* When a message that is still in flight was sent; -1: it is not known. `send`: its record. */
int64_t metrics_sent_at(const metrics *m, uint64_t send);
/* Completed entries of a node. */
uint64_t metrics_entries_of(const metrics *m, uint32_t node);
/* Jain's fairness index of the entries per node, in millionths: 10^6 means that all nodes that
 * requested have the same number of entries. -1 without entries.
 * R. Jain, D. Chiu, W. Hawe, DEC TR-301, 1984. */
int64_t metrics_fairness(const metrics *m);

#endif
