/*
 * What entries or accesses cost: messages and time.
 *
 * The measured part ends with the `duration` of the scenario, or with the last completed entry or
 * access if that is later: after the duration clients request nothing new, and what is sent then
 * for a client that waits in vain is no cost of the entries before.
 *
 * If a run goes on after its clients have ended, the measured part ends with the last completed
 * entry or access, and with the messages that follow from it: those that were in flight then, and
 * those that nodes sent because of them, but not because of a timer. Messages that follow from each
 * other without end, such as a token that circulates, do not count, even if a later fault or
 * a random loss ends them. Messages that are sent while clients still work always count.
 *
 * With a warm-up, the entries and accesses count that are requested after it, and the messages that
 * belong to them (early_messages.h).
 *
 * A rate is for the time until the end, from the end of the warm-up or of a request that was then
 * in progress. With a warm-up, it can end with the `duration`: see costs_rate_with_late().
 *
 * A run is steady if clients request until the `duration`, and if three quarters of their requests
 * end between two similar moments: the best cuts in the first and in the last tenth after the
 * warm-up. Its rate is that of the requests that end between the warm-up and the `duration`. The
 * rate between the cuts replaces it only if the two differ, over this time, by at most one round:
 * as many requests as nodes have made some, or as were in progress at the same time if that is
 * more. So the choice of the cuts cannot cause a greater error. It needs at least ten requests.
 *
 * If the owners of messages are uncertain, a steady run counts messages and requests between its
 * cuts. That is right on average; with owners, the cost of a few requests can be missing.
 * In other runs, the first request and the last one that finds as many others in progress
 * serve as cuts, if at most one round of requests follows.
 *
 * A run with faults has no cuts, because a fault can have its effect in the parts that cuts leave
 * out. Its rate is for the whole time after the warm-up. So are its messages if their owners are
 * uncertain, and the early requests cost more than the others: those that wait during an outage
 * would otherwise take all its messages. Cheaper ones have sent a part of theirs in the warm-up.
 */
#ifndef DASIM_OBSERVE_COSTS_H
#define DASIM_OBSERVE_COSTS_H

#include "base/map.h"

#include <stdint.h>

typedef struct message_count {
    uint32_t component, type;
    uint64_t sent, received, lost, bytes; /* bytes: of the bodies */
    uint64_t measured;       /* sent before the end of the measured part, and not early */
    uint64_t early;          /* of `sent`: they belong to requests from the warm-up */
    uint64_t measured_early; /* of `early`: sent before the end of the measured part */
    uint64_t unowned;        /* of `sent`: they will belong to the next completed request */
    /* Since the completion of an entry or access with the number `completion`: all messages, and
     * those that follow from what clients did. */
    uint64_t completion, since, following;
    int64_t last_sent_at; /* also in the warm-up; 0 if none was sent */
} message_count;

enum { STEADY_REQUESTS_MIN = 10 }; /* for a rate between cuts */

/* From the worst to the best. A cut is just before a request, or at the end of a tenth. */
typedef enum cut_kind {
    CUT_MISSING,
    CUT_AT_REQUEST,
    CUT_AT_IDLE_TIME,   /* no request is in progress */
    CUT_AT_IDLE_REQUEST /* no other request is in progress: the best place */
} cut_kind;

/* What was counted before a moment. */
typedef struct costs_cut {
    cut_kind kind;
    int64_t at;
    uint64_t ended;
    uint64_t *sent; /* by message */
} costs_cut;

typedef struct costs {
    uint32_t components; /* a bit for each: the service and all components that it uses */
    /* Private to costs.c. */
    uint32_t messages;          /* number of message types */
    int64_t warm_up, duration;  /* 0: there is no warm-up */
    uint64_t completed;         /* requests that were made after the warm-up */
    uint64_t ended;             /* all completed requests since the warm-up */
    uint64_t ended_in_duration; /* those of them that did not end after the duration */
    uint64_t in_progress_max;   /* requests at the same time, after the warm-up */
    map requesters;             /* the nodes that have made requests after the warm-up */
    bool is_steady;             /* see above; its cuts are `begin` and `end` */
    bool has_faults;            /* no cut is used */
    bool counts_early;          /* and the early requests count, with their later messages */
    bool has_losses;            /* see costs_note_losses() */
    bool is_uncertain;          /* see early_messages_uncertain() */
    costs_cut begin, end;       /* in the first and in the last tenth */
    uint32_t passed;            /* how many of these two tenths have ended */
    int64_t early_end;     /* of the first completed request, if it is from the warm-up; else 0 */
    uint64_t ended_first;  /* requests from the warm-up that have ended at `early_end` */
    costs_cut first, last; /* before the first request, and the last one with as many others */
    uint64_t others;       /* requests in progress at these two */
    const costs_cut *from, *until; /* between which messages count; NULL: there are no cuts */
} costs;

/* `messages`: number of message types; `duration`: -1 or INT64_MAX: none. */
void costs_init(costs *c, uint32_t components, uint32_t messages, int64_t warm_up,
                int64_t duration);
void costs_clear(costs *c);

/* When to call costs_pass() next: before the first record after this time is counted. INT64_MAX:
 * never. `is_busy`: requests are in progress. */
int64_t costs_next(const costs *c);
void costs_pass(costs *c, int64_t now, bool is_busy, const message_count *sent);

/* A client requests something after the warm-up. `others`: requests that are in progress. */
void costs_request(costs *c, uint32_t node, int64_t at, uint64_t others, const message_count *sent);
/* A request is completed. `is_early`: it was made before the end of the
 * warm-up. */
void costs_complete(costs *c, int64_t at, bool is_early);
/* Messages were lost by chance after the warm-up. */
static inline void costs_note_losses(costs *c)
{
    c->has_losses = true;
}
/* The run ends. `have_finished`: the clients had no more requests before the duration.
 * `counted`: the completed entries or accesses, without those for which a process has waited since
 * the warm-up. `has_faults`: before the end of the measured part.
 * `uncertain`: see early_messages_uncertain(). */
void costs_end(costs *c, uint64_t counted, bool have_finished, bool has_faults, uint32_t uncertain,
               bool is_busy, const message_count *sent);

/* Completed requests, and their messages of type `message`. */
uint64_t costs_completed(const costs *c);
uint64_t costs_sent(const costs *c, uint32_t message, const message_count *sent);
/* Messages of all types. */
uint64_t costs_messages(const costs *c, const message_count *sent);

/* The completed requests for each client, rounded. An estimate can be wrong by one round. */
uint64_t costs_rounds(const costs *c);
/* Can these messages differ from those that the requests after the warm-up have needed? */
bool costs_messages_are_estimate(const costs *c);
/* Can the rate be for other requests than those after the warm-up? */
bool costs_rate_is_estimate(const costs *c);

typedef struct costs_rate {
    uint64_t completed;
    int64_t time; /* ns */
} costs_rate;

/* `plain` ends with the `duration`; `all` also has the requests that end later, and their time.
 * These make the rate of regular requests exact, but one slow request can make it far too low.
 * Returns `plain` if the rate `all` would lose more than one request in the time of `plain`.
 * `is_disturbed`: by faults or losses. They stop at the `duration`, so a backlog can then end much
 * faster than before. In such a run, `all` may not gain more than one request either. */
costs_rate costs_rate_with_late(costs_rate plain, costs_rate all, bool is_disturbed);
/* `total`: from the warm-up to the end of the measured part. */
costs_rate costs_rate_of(const costs *c, int64_t total);
/* The same for a caller that counts the requests of the measured part itself. `late`: those of
 * `all` that have ended after the `duration`. */
costs_rate costs_rate_from(const costs *c, costs_rate all, uint64_t late);

#endif
