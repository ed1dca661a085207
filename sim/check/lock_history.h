/* What a record means for the clients of a lock. Private to sim/check. */
#ifndef DASIM_CHECK_LOCK_HISTORY_H
#define DASIM_CHECK_LOCK_HISTORY_H

#include "check/property.h"

#include "base/map.h"

typedef enum lock_step {
    LOCK_OTHER,    /* the record is not about the lock */
    LOCK_ACQUIRE,  /* r->node requests *resource */
    LOCK_GRANTED,  /* r->node receives *resource */
    LOCK_RELEASE,  /* r->node releases *resource or loses it because its lease has expired */
    LOCK_DEADLOCK, /* r->node reports that it waits for *resource in a cycle */
    LOCK_CRASH,    /* r->node loses all its requests and resources; *resource is not set */
    /* Only from waiting_clients_step(): */
    LOCK_ABANDON, /* all clients of r->node that waited for *resource have given up; the request of
                   * the node can remain */
    LOCK_WAIT     /* a client of r->node begins to wait for *resource, and no other did */
} lock_step;

/* The kinds of records for which lock_step_of() returns something else than LOCK_OTHER. */
#define LOCK_RECORDS (RECORDS(RECORD_REQUEST) | RECORDS(RECORD_INDICATION) | RECORDS(RECORD_CRASH))

/* `resources`: of the scenario. Inline, because many properties ask it for each record. */
static inline lock_step lock_step_of(uint32_t component, uint32_t resources, const record *r,
                                     uint32_t *resource)
{
    static const uint8_t requests[] = {[DASIM_ACQUIRE] = LOCK_ACQUIRE,
                                       [DASIM_ACQUIRE_SHARED] = LOCK_ACQUIRE,
                                       [DASIM_RELEASE] = LOCK_RELEASE};
    static const uint8_t indications[] = {[DASIM_GRANTED] = LOCK_GRANTED,
                                          [DASIM_LOST] = LOCK_RELEASE,
                                          [DASIM_DEADLOCK] = LOCK_DEADLOCK};
    if (r->kind == RECORD_CRASH) {
        return LOCK_CRASH;
    }
    if ((r->kind != RECORD_REQUEST && r->kind != RECORD_INDICATION) || r->component != component ||
        r->type > DASIM_DEADLOCK || r->body == NULL || r->size < sizeof(dasim_lock)) {
        return LOCK_OTHER;
    }
    *resource = ((const dasim_lock *)r->body)->resource;
    return *resource >= resources
               ? LOCK_OTHER
               : (lock_step)(r->kind == RECORD_REQUEST ? requests[r->type] : indications[r->type]);
}

/*
 * Only the record after a GRANTED shows whether a client takes the grant: if the waits for it were
 * given up, that record is a CLIENT_REFUSES. A property that must know this keeps the grant, and
 * handles it before the next record, or at the end of the run.
 */
typedef struct kept_grant {
    record record; /* without its body */
    uint64_t token;
    uint32_t resource;
    bool is_pending;
} kept_grant;

#define KEPT_GRANT_RECORDS (LOCK_RECORDS | RECORDS(RECORD_CLIENT))

static inline void kept_grant_set(kept_grant *grant, const record *r)
{
    const dasim_lock *lock = r->body;
    *grant = (kept_grant){*r, lock->fencing, lock->resource, .is_pending = true};
    grant->record.body = NULL;
}

/* `next`: the record after the grant; NULL: there is none. */
static inline bool kept_grant_is_refused(const kept_grant *grant, const record *next)
{
    return next && next->kind == RECORD_CLIENT && next->type == CLIENT_REFUSES &&
           next->node == grant->record.node;
}

/* Ends the handling of the grant, and returns `is_violation`. A grant that violates the property
 * remains pending, so that each call of finish() reports it. */
static inline bool kept_grant_end(kept_grant *grant, bool is_violation, finding *v)
{
    grant->is_pending = is_violation;
    if (is_violation) {
        v->verdict = VERDICT_VIOLATED;
        v->record = grant->record.number;
        v->at = grant->record.at;
    }
    return is_violation;
}

/*
 * Does any client still wait for the request of its node? A node requests a resource once for all
 * its clients, and cannot cancel the request if they give up.
 */
typedef struct waiting_clients {
    map counts; /* node and resource -> uint64_t: clients that wait, if the node has several */
} waiting_clients;

#define WAITING_CLIENT_RECORDS (LOCK_RECORDS | RECORDS(RECORD_CLIENT))

void waiting_clients_init(waiting_clients *self);
void waiting_clients_clear(waiting_clients *self);
/* Private to the next function: for a RECORD_CLIENT or a RECORD_CRASH. */
lock_step waiting_clients_change(waiting_clients *self, uint32_t resources, const record *r,
                                 uint32_t *resource);

/* As lock_step_of(), with two further steps. Needs all records of WAITING_CLIENT_RECORDS. */
static inline lock_step waiting_clients_step(waiting_clients *self, uint32_t component,
                                             uint32_t resources, const record *r,
                                             uint32_t *resource)
{
    return r->kind == RECORD_CLIENT || r->kind == RECORD_CRASH
               ? waiting_clients_change(self, resources, r, resource)
               : lock_step_of(component, resources, r, resource);
}

/* For `missing` of a property of deadlock detectors. It applies to a lock that uses another lock,
 * because such a lock can see the wait-for graph. */
const char *missing_deadlock_detector(const world_config *config, const property *p);

#endif
