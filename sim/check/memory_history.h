/*
 * The accesses of all clients to a memory, and whether their reads can be explained. Private to
 * sim/check. The properties of memories share it; they differ only in the model.
 *
 * A client is a pair (node, tag): one program that waits for each access before it requests the
 * next. Accesses of the same node with different tags belong to different clients and have no
 * order. The order of a client continues after a crash of its node. It ends when a new child gets
 * the tag (CLIENT_FORKED); a property that keeps real time does not need these records.
 *
 * An access begins with the call of its client, see instant.h. Calls that wait at a paused or busy
 * node can overlap although they get the same tag. Then they belong to different clients.
 *
 * Such clients form a group, and so do all request()s of a node, whose tags differ only because
 * they overlap (base/access_tags.h). Within a group, an access that has ended before the call of
 * another one comes first.
 *
 * If a component makes the accesses, its tags can stand for independent clients, or for the
 * accesses of one program. Not even causes show which: a queue begins the access of one client when
 * that of another one ends. So the verdict is inconclusive if it depends on this. A component says
 * that it is one client by the tags of a group: 0, and those above REQUEST_TAG.
 *
 * An access is given up if its node crashes or if the answer is WRITE_UNCERTAIN. If an access was
 * given up or never completed, it may have taken effect at any time after its request, or never:
 * such a write is used if it helps to explain a read, and such a read means nothing. Indications
 * without a request are ignored.
 *
 * If two pending accesses of a node have the same tag, an answer can belong to either. All answers
 * with this tag are then ignored until the node crashes. The other accesses can still show a
 * violation, but the verdict is never "holds".
 */
#ifndef DASIM_CHECK_MEMORY_HISTORY_H
#define DASIM_CHECK_MEMORY_HISTORY_H

#include "check/instant.h"
#include "check/property.h"

#include "base/map.h"

#define MEMORY_NEVER UINT64_MAX

typedef struct memory_access {
    uint32_t client; /* ID, in the order of the first accesses */
    uint32_t group;  /* ID of the first client of its group */
    uint32_t node, object;
    bool is_write;
    bool is_uncertain;    /* the answer was WRITE_UNCERTAIN, so its tag is free */
    bool shares_tag;      /* an earlier access with its tag can still be pending */
    uint64_t value;       /* written, or read if the access completed */
    uint64_t request;     /* record */
    uint64_t asked, done; /* records of call and end; done: MEMORY_NEVER if there is no end */
    int64_t asked_at, done_at;
    instant_past *past; /* what the node knew of other nodes at the call */
} memory_access;

typedef enum memory_model {
    MEMORY_COHERENT,    /* each object on its own is sequentially consistent */
    MEMORY_SEQUENTIAL,  /* a single order that keeps each client's order explains all reads */
    MEMORY_LINEARIZABLE /* ... and if one access ended before the request of another, it is first.
                         * What happens at the same instant can be in any order, unless one node or
                         * messages without delay determine it */
} memory_model;

enum { MEMORY_ACCESSES_MAX = 1 << 22, MEMORY_PASTS_MAX = 1 << 24 /* 256 MiB */ };

typedef struct memory_client {
    uint64_t done;   /* record: the end of its last access; 0: none */
    uint32_t next;   /* ID of another client with the same node and tag; 0: none */
    bool has_others; /* it is the first client of a group that has more clients */
} memory_client;

typedef struct memory_history {
    uint32_t component, objects;
    bool is_below;    /* another component makes the accesses */
    GArray *accesses; /* memory_access, in the order of their requests */
    GArray *clients;  /* memory_client, by ID */
    map *by_tag;      /* node and tag -> ID of the first client */
    map *open;        /* this ID -> index of the pending access with the tag */
    instant *instant;
    uint32_t pasts; /* sizes of the accesses' pasts */
    bool is_full;   /* there were more accesses or pasts than the limits */
    char *clash;    /* describes the first two pending accesses with the same tag; NULL: none */
} memory_history;

/* The make, on_record and destroy functions of the properties, and the records that they need. Real
 * time also needs INSTANT_RECORDS; the others need the notes among them. */
#define MEMORY_RECORDS                                                                             \
    (RECORDS(RECORD_REQUEST) | RECORDS(RECORD_INDICATION) | RECORDS(RECORD_CRASH))
void *memory_history_make(const property *p, const world *w);
void memory_history_record(void *self, const world *w, const record *r);
void memory_history_free(void *self);

/* In the order of their requests. */
const memory_access *memory_history_accesses(const memory_history *h, uint32_t *count);

/*
 * Finds the earliest read such that no order of the accesses explains the reads up to it; this is
 * the violation, and its record is the end of the read. (All writes count, even if they were
 * requested later: if an order need not respect real time, a read may return the value of a later
 * write.)
 *
 * The result is inconclusive if that would take more than `effort` units of work; a second is
 * enough for one or two hundred million. Adds the units that were used to *spent, unless it is
 * NULL. If the world is interrupted, only a small history is still decided.
 */
void memory_history_judge(const memory_history *h, const world *w, memory_model model,
                          uint64_t effort, uint64_t *spent, finding *result);
/* The same for the properties. If the search for a weaker model than linearizability reaches its
 * limit, a second one with the same effort looks for an order that keeps real time, which leaves
 * fewer choices. After an interrupt, a violation among the first accesses is still found. */
void memory_history_decide(const memory_history *h, const world *w, memory_model model,
                           uint64_t effort, finding *result);

/* The limit for the properties: about a second. */
#define MEMORY_EFFORT UINT64_C(150000000)

#endif
