/*
 * Since when has a request been without hope? Private to sim/check, for liveness properties.
 *
 * Often a crash, a pause that does not end or a lost message decides that a request will never be
 * served. Records do not show which one, so this is a rule that fits most algorithms. A fault
 * counts if it came after the request, and
 * - it is a lost message from or to the node that waits,
 * - it is a lost message that was sent because of its request, such as a forwarded one, or
 * - no request that was issued after the fault has been served.
 * A lost message does not count if one of the same type was sent later and arrived on the same way.
 * A crash or pause does not count if its node has neither sent nor been sent a message since the
 * request: it has nothing to do with it. The first fault that counts is the answer. If there is
 * none, an earlier fault counts after which no request has been served. Without a fault, the answer
 * is the last message that arrived because of the request and after which its receiver sent
 * nothing. In a long run, such messages are forgotten; then the request was without hope from the
 * start. If the answer is a fault after the request, a message that was lost before the request is
 * named, too, unless a request from after this loss has been served.
 *
 * `object` is the resource for which the node waits, or NOBODY. A lost message that follows
 * from a request for another one is the answer only if no other fault counts.
 *
 * A fault can harm one request and spare later ones: a node that restarts forgets its queue. So a
 * message without an effect is named together with a crash of its receiver or of another node that
 * took part, or with a message that its receiver has missed. The later of the two gives the time.
 */
#ifndef DASIM_CHECK_SETBACKS_H
#define DASIM_CHECK_SETBACKS_H

#include "check/lasting_faults.h"

typedef struct setbacks setbacks;

/* The kinds that setbacks_record() needs. */
#define SETBACK_RECORDS                                                                            \
    (RECORDS(RECORD_CRASH) | RECORDS(RECORD_PAUSE) | RECORDS(RECORD_RESUME) |                      \
     RECORDS(RECORD_REQUEST) | RECORDS(RECORD_SEND) | RECORDS(RECORD_LOST) |                       \
     RECORDS(RECORD_RECEIVE) | RECORDS(RECORD_TIMER))

/* One bit for this component, and for each that it uses, directly or not. All bits if there is no
 * such component. */
uint32_t setbacks_components(const world *w, uint32_t top);

/* The messages that count are those of components that provide the service; NULL: of all. */
setbacks *setbacks_new(const world *w, const char *service);
void setbacks_free(setbacks *s);
void setbacks_record(setbacks *s, const record *r);
/* Lets the world show it all MESSAGE_RECORDS. This is faster than setbacks_record(). */
void setbacks_observe_messages(setbacks *s, world *w);

/* A request has been served; `issued` is the record with which it began. */
void setbacks_served(setbacks *s, uint64_t issued);
/* The same for a lock. The grant does not show that a loss was harmless for other resources. */
void setbacks_granted(setbacks *s, uint32_t resource, uint64_t issued);

/* Replaces *since, from which on the node has waited, by the first fault that counts, if there is
 * one. Only the messages of these components count. Returns true if it has chosen a lost message
 * from or to the node. */
bool setbacks_date(setbacks *s, uint32_t node, uint32_t object, uint32_t components,
                   moment_of_run *since);

/* Messages that follow from different requests do not replace each other: if one of them is lost, a
 * later one of the same type does not help. To be called before the first record. */
void setbacks_separate(setbacks *s);

/* For services whose requests seldom depend on each other, unlike those of a lock. If the first
 * fault is a lost message, one that follows from the request that waits is the better answer. */
void setbacks_prefer_own_losses(setbacks *s);

/* To be called in each judge(), before the functions below: they note the faults that they name. */
void setbacks_begin_reason(setbacks *s, run_end end);
/* The property names a fault itself. */
void setbacks_note(const setbacks *s, lasting_fault kind, uint32_t node);

/* For what happens at most once, such as a decision: `node` has not done it, and nothing has
 * changed since *since. A message to this node that was lost after the record `own` is the answer.
 * If there is none, it is the first crash, lasting pause or lost message after *since, of a node
 * that took part, or else the last earlier crash or pause of such a node that still lasts, or a
 * message that has been in flight for much longer than all others. Puts it before the text, and
 * replaces *since by it if it came later. After setbacks_separate(), only messages that follow from
 * the request with the record *since count. */
void setbacks_explain(const setbacks *s, const world *w, uint32_t node, uint64_t own,
                      moment_of_run *since, GString *text);

/* Requests have waited since the record *since at the time *at, the oldest of them at `node`.
 * Replaces *since and *at by those of the fault if it came later, and puts the fault before the
 * text: "node 3 crashed at 12.0 ms; ". If that fault is over, or if there is none, the faults
 * that still last follow it, because one of them can be the true reason. So do a link that loses
 * every repetition of a message, and a message that has been in flight for much longer than all
 * others. */
void setbacks_find(setbacks *s, const world *w, uint32_t node, uint32_t object, uint64_t *since,
                   int64_t *at, GString *text);

/* If a message to this node, of this component or one that it uses, was lost, and no other one of
 * its type has arrived on its way since then: puts the first one before the text, and returns true.
 * `is_repeated`: a transport repeats the messages, so only several losses in a row count, also
 * of messages from this node. */
bool setbacks_name_lost(const setbacks *s, const world *w, uint32_t node, uint32_t component,
                        bool is_repeated, GString *text);

/* The same for the last lost message of this component itself, whatever has arrived after it. */
bool setbacks_name_any_lost(const setbacks *s, const world *w, uint32_t node, uint32_t component,
                            GString *text);

/* The same if the record with this number is a loss that setbacks_date() has chosen. */
bool setbacks_name_loss(const setbacks *s, const world *w, uint64_t number, GString *text);

/* The same if the record with this number is a crash. */
bool setbacks_name_crash(const setbacks *s, const world *w, uint64_t number, GString *text);

/* The same for the last crash of the node, if it had sent or been sent a message until then. */
bool setbacks_name_last_crash(const setbacks *s, const world *w, uint32_t node, GString *text);

#endif
