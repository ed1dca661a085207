/*
 * Which faults can be the cause of a wait that never ends? Private to sim/check, for liveness
 * properties.
 *
 * Records cannot prove that a fault was harmless: a node that restarts can serve many requests
 * before it misses something that it has forgotten. So every crash, pause that does not end, lost
 * message and overdue message is a possible cause, and the records only give them an order, see
 * `closeness`. A reason names the first three, and says if there are more. All messages that one
 * crash, partition or cut has lost are one fault, and so are the repetitions of a message. If there
 * is such a cause, and the wait is no election, the cuts and partitions that have lost nothing
 * follow it, and a fault that has only prolonged another one. So a cause is certain only if no
 * other one can replace it.
 *
 * A message that arrives changed or corrupted is never a certain cause, does not date the wait, and
 * follows the other faults of its closeness. It is remote unless it belongs to the request, the
 * broadcast or the decision, or is a direct fault of an election. No later message replaces it. The
 * changed messages of one type are one fault, and so are the corrupted ones.
 *
 * A message that chance or a rule loses while its receiver is down counts as lost to the crash,
 * unless the node starts again: no record shows when the message would have arrived.
 *
 * A crash or pause is late for a request to any service but an election if no message is in flight
 * to its node, no timer can be pending there, and no request, message, timer or crash of a holder
 * follows it, except for new requests of that node and their messages. It can only have prevented a
 * later step of a client. So it stays a possible cause, but it follows the earlier faults, and it
 * does not date the wait. If it is not late, but no message was sent to its node or by it
 * afterwards, it is not a certain cause either, unless the node held the resource or a message
 * waits for it.
 *
 * For a service other than a lock, a lasting crash after the last request that was served is not
 * remote if only components below have lost messages by it. Nor is a lasting cut or partition that
 * has lost their messages from the waiting node. A remote crash or pause of a node
 * without any message does not date the wait.
 *
 * A lost message of another request is a certain cause only for a lock. An election, a broadcast
 * and a decision have no certain cause: they are made to survive some faults.
 *
 * In an election, a crash after `since` is remote and follows the other faults, unless it has lost
 * a message of the election. A lost message is remote if all nodes named the right leader after it.
 *
 * A reason names the fault itself, and a lost message only if the fault has lost no other one. A
 * crash also loses state, so it is named with this message. If no record shows the fault, as with
 * repetitions that a rule drops, the first message stands for it, but only as a possible cause.
 *
 * The wait counts as without hope after the closest fault; among equally close ones, after the last
 * that is named. If all faults are remote, the reason also names the last message that arrived
 * because of the request and after which its receiver sent nothing, unless a long run has forgotten
 * it.
 */
#ifndef DASIM_CHECK_SETBACKS_H
#define DASIM_CHECK_SETBACKS_H

#include "check/followups.h"
#include "check/lasting_faults.h"

typedef struct setbacks setbacks;

typedef struct endless_wait {
    uint32_t node;
    uint32_t resource;     /* NOBODY: it is no wait for a lock */
    moment_of_run since;   /* the request */
    uint64_t served;       /* the latest request for the resource or service that was served */
    uint64_t holder_crash; /* the record of the last crash of a holder of the resource; 0: none */
    uint32_t ignored;      /* bits: components whose messages do not count */
    /* All nodes wait for the same result: a leader, a delivery or a decision. So `since` need not
     * be a request of this node, and `served` is the record after which it needs messages. */
    bool is_common;
    /* Elections survive most faults, so fewer are named: no messages of
     * the components below, and only the direct faults if there are any, with those before a
     * direct pause. */
    bool is_election;
    uint32_t leader; /* of an election: the one that the node should name */
    uint64_t
        agreed; /* of an election: the nodes have agreed despite the losses before this record */
    bool is_unasked;  /* it waits for a message or an indication, and has made no request */
    bool is_hopeless; /* from `since` on, so a later crash or pause is not its cause */
    /* The record of the crash or pause of a holder that the wait leads to, if the lock has not
     * granted its resource since then; 0: none. */
    uint64_t unreleased;
    /* With setbacks_separate(), if `since` is no request: the record of the request that has led to
     * it; 0: none is known. */
    uint64_t request;
    uint32_t sender; /* of a common wait with setbacks_separate(): the node of `since`, or NOBODY */
    uint64_t release;       /* the record with which the last holder lost the resource; 0: none */
    bool has_earlier_cause; /* the caller names one, so a fault is only another possible cause */
} endless_wait;

typedef enum closeness {
    NO_FAULT,
    /* A later request was served, a later message of its type arrived on the same way, it hit
     * another resource, service or separate request, or its node took no part in the wait. Or
     * the lock has served a request although this crash lost such a message of it. */
    FAULT_REMOTE,
    /* For a memory or another service with answers: it has served a request although this crash,
     * cut or partition lost such a message on the same way. The node can still be needed for
     * another object. */
    FAULT_SURVIVED,
    FAULT_NEAR, /* nothing of this speaks against it */
    /* The request has led to the lost message, or the node held the resource. In a common wait: the
     * lost message was for the node that waits, or this node is still paused, or it has left
     * the right leader during a pause of that leader that still lasts; or a node has crashed within
     * the handlers of the broadcast. */
    FAULT_DIRECT
} closeness;

/* The kinds that setbacks_record() needs. */
#define SETBACK_RECORDS                                                                            \
    (RECORDS(RECORD_CRASH) | RECORDS(RECORD_PAUSE) | RECORDS(RECORD_RESUME) |                      \
     RECORDS(RECORD_REQUEST) | RECORDS(RECORD_SEND) | RECORDS(RECORD_LOST) |                       \
     RECORDS(RECORD_RECEIVE) | RECORDS(RECORD_TIMER) | RECORDS(RECORD_LINKS) |                     \
     RECORDS(RECORD_INDICATION))

/* One bit for this component, and for each that it uses, directly or not. All bits if there is no
 * such component. */
uint32_t setbacks_components(const world *w, uint32_t top);

/* The messages that count are those of the component that the property judges, and of those below
 * it that provide its service, too. NULL: those of all components. */
setbacks *setbacks_new(const world *w, const property *p);
void setbacks_free(setbacks *s);
void setbacks_record(setbacks *s, const record *r);
/* Lets the world show it all MESSAGE_RECORDS. This is faster than setbacks_record(). */
void setbacks_observe_messages(setbacks *s, world *w);

/* The request with this record has been served, so a long run can forget earlier crashes. */
void setbacks_served(setbacks *s, uint64_t issued);

/* Returns the moment from which on the wait is without hope. *closest: of all faults. */
moment_of_run setbacks_date(const setbacks *s, const world *w, const endless_wait *wait,
                            closeness *closest);

/* Messages that follow from different requests do not replace each other: if one of them is lost, a
 * later one of the same type does not help. To be called before the first record. */
void setbacks_separate(setbacks *s);

/* The record of the request that has led to one of the latest records; 0: none is known. */
uint64_t setbacks_request(const setbacks *s, const record *r);

/* To be called in each judge(), before the functions below: they note the faults that they name. */
void setbacks_begin_reason(setbacks *s, run_end end);
/* The property names a fault itself. */
void setbacks_note(const setbacks *s, lasting_fault kind, uint32_t node);

/* As setbacks_date(), and puts the possible causes before the text: "node 3 crashed at 12.0 ms; ".
 * Unless it names a single fault that still lasts, those that last follow, and a link that loses
 * every repetition of a message. */
moment_of_run setbacks_find(const setbacks *s, const world *w, const endless_wait *wait,
                            GString *text);

/* As followups_delays(). */
message_delays setbacks_delays(const setbacks *s, const world *w, int64_t since);

/* Was a message to or from this node lost after the record `since`, and has no other one of its
 * type arrived on its way since then? */
bool setbacks_has_lost(const setbacks *s, uint32_t node, uint64_t since);

/* If a message to this node, of this component or one that it uses, was lost, and no other one of
 * its type has arrived on its way since then: puts the first one before the text, and returns true.
 * It is only a possible cause, because it can have been for another process or socket.
 * `is_repeated`: a transport repeats the messages, so only several losses in a row count, also
 * of messages from this node. */
bool setbacks_name_lost(const setbacks *s, const world *w, uint32_t node, uint32_t component,
                        bool is_repeated, GString *text);

/* The same for a message from this node. */
bool setbacks_name_sent(const setbacks *s, const world *w, uint32_t node, uint32_t component,
                        GString *text);

/* The same if the record with this number is a crash. `awaits_message`: the wait is only for a
 * message, which the node might never have sent. Then the crash can be just a possible cause. */
bool setbacks_name_crash(const setbacks *s, const world *w, uint64_t number, bool awaits_message,
                         GString *text);

#endif
