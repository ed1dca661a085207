/*
 * The time to recover: how long a fault keeps clients from their service, from records alone.
 *
 * A fault is the beginning of a crash, a pause, a cut or a partition. Faults that begin at the same
 * time count as one. The time to recover begins with the fault or, if no client needs the service
 * then, when one does. It ends when the service works again:
 *  - Lock: clients need it while a request is not granted, even if its client has given up. It
 *    works again at the next grant.
 *  - Shared memory: clients need it while an access is in progress. It works again when the next
 *    access completes.
 *  - Replicated log: clients need it while a request has no answer. It works again at the next one.
 *  - Election: clients need it while the live nodes do not all name the same live leader. It works
 *    again when they do, unless a message or a timer that is already pending ends this agreement:
 *    then the next disagreement is added. Faults that have ended without a disagreement have no
 *    time if a node then starts, a client calls an election, or the quality of links, the speed of
 *    a node or a clock changes. Nor has a disagreement that begins after the end of the measured
 *    work (measured_work.h).
 * An answer (a grant, a completed access) counts only if a message that was sent after the fault
 * caused it, or a timer, or if no other client waits. A message of a node to itself is none: what
 * caused that message counts. The answer of a service such as lin-kv counts as a timer. If all
 * waiting clients crash, the time until the next request does not count. A request() at a paused or
 * busy node waits from its call on (paused_requests.h). So does the delayed request of another
 * client of a memory or a log, if it is made in the end, but not from before the last fault.
 *
 * A fault can also stop the service later: a token is used once more before it reaches the failed
 * node. So a trial follows, until as many requests from after its start are answered as there are
 * nodes, or until the next fault. The trial begins again when faults lose or delay the first
 * message of a type, and after that also at a repair. If clients wait longer for an answer during a
 * trial, then that is the time to recover. This wait begins again at each answer. It also begins
 * again at a release, unless the node of the holder was paused during the wait. An answer that a
 * client on the same node has caused (the node has the token, or a copy) does not count for a
 * trial. If other clients wait, neither do the releases that follow it. If the wait is already the
 * longest one at the next fault, and the clients do not wait for a release then, it counts until
 * its answer. But if a request from after the first fault has been answered, it counts only until
 * the next fault. If the wait never ends, the first fault has no time; it is also counted as
 * missing, unless such a request was answered.
 *
 * Later trials ignore a wait in which a rule drops a message, or that begins with a random loss.
 *
 * If faults overlap, each has its own time. A fault has none if no client needs the service before
 * the next fault or the end of the run. If the service is needed, but does not work again, the
 * fault is counted as missing. So is the last fault if clients still wait at the end, and fewer
 * later requests were answered than there are nodes. After these answers, it is missing only if no
 * client holds the resource, a node that was served after the fault has requested after the last
 * answer, and either a trial goes on or faults have lost or delayed a message since the last repair
 * and the last other loss.
 *
 * If a lock has several resources, these rules apply to each resource by itself. A fault has the
 * longest of these times. It has none, or is missing, if that is so for a resource for which a
 * client waits at the end. A resource that no client needs before the next fault does not count. If
 * a request() waits at its node, its resource is unknown, so the lock as a whole counts, too.
 *
 * The service is the lock that clients use; without a lock, the shared memory; otherwise the
 * election. If the component of the election receives a request that has an answer, it is a log.
 */
#ifndef DASIM_OBSERVE_RECOVERY_H
#define DASIM_OBSERVE_RECOVERY_H

#include "observe/leadership.h"

#include "base/histogram.h"

typedef struct recovery recovery;

typedef struct resource_demand {
    uint32_t waiting, held; /* counts of requests that are not granted, and of granted ones */
} resource_demand;

typedef struct lock_demand {
    resource_demand *of; /* by resource */
    uint32_t last;       /* the resource of the last record of the lock or of a client */
} lock_demand;

/* Faults before `warm_up` (ns) are not counted. Without any of these services, nothing is.
 * The caller updates `demand` before each recovery_on_record(), if there is a lock. */
recovery *recovery_new(const world *w, int64_t warm_up, const lock_demand *demand);
void recovery_free(recovery *y);

bool recovery_is_measured(const recovery *y); /* clients use one of these services */

/* The kinds of records that recovery_on_record() always needs. */
uint32_t recovery_records(const recovery *y);
/* After a call that returned true, it also needs the next record of any kind. `waiting`: the
 * requests for the lock or the log, or the accesses, that are not answered after this record.
 * `is_held`: a client holds a resource of the lock then. */
bool recovery_on_record(recovery *y, const world *w, const record *r, uint64_t waiting,
                        bool is_held, int64_t work_ends_at);

/* A limit, a signal or an error has ended the run, so clients that still wait need not be stuck. */
void recovery_note_cut(recovery *y);

/* dasim has ended faults early at this time; -1: at no known time. A fault that has begun at the
 * same instant has no time to recover. */
void recovery_note_stop(recovery *y, int64_t at);
/* Clients have worked until this time. The work can seem to end earlier, while they are down. */
void recovery_note_work(recovery *y, int64_t until);

const histogram *recovery_time(const recovery *y); /* ns; valid until the next call */
uint64_t recovery_missing(const recovery *y);      /* up to now */
/* The longest time to recover that is still growing, in ns; 0: there is none. */
int64_t recovery_longest_pending(const recovery *y, int64_t now);

#endif
