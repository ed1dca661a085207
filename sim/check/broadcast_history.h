/*
 * Which messages the nodes have broadcast and delivered. Private to the properties of broadcasts.
 *
 * BROADCAST sends a value to all nodes, and each DELIVER hands it over on one node. A replicated
 * log is such a broadcast, too: APPEND and APPLIED.
 *
 * Its value identifies a message. If DELIVER has a node in the field `origin`, equal values of
 * different senders count as different values. Any other field, such as `from` or `sender`, can be
 * a node that has passed the message on. But if no node delivers the value twice, with whatever
 * origin, the other broadcasts can be retries of a client: their absence is no certain violation.
 *
 * If a value is broadcast several times, a delivery can be that of any of these broadcasts. A
 * property is violated only if it is false for each such matching; a node that delivers the value
 * no more often than it was broadcast is assumed to deliver no duplicate. If several nodes have
 * broadcast the value (it is shared) and the matching can matter, the property is inconclusive. If
 * one node repeats its value, as a client does after a timeout, the property holds with a remark.
 * An algorithm may leave this repetition out, but all nodes must deliver the value equally often,
 * and a repetition that is delivered must be in order.
 *
 * A crash ends the requests of its node: a broadcast that no node has delivered until then is
 * abandoned. It need not be delivered, and the broadcasts of later incarnations need not wait for
 * it; but a node that has delivered one of those must not deliver it any more. After a crash, a
 * node may deliver messages again, but not in another order. A delivery on another node at the
 * instant of the crash does not count as earlier.
 *
 * A Byzantine node is never up, and its broadcasts and deliveries do not count: its messages are
 * "only delivered". With such nodes, `origin` can be forged, so it is a part of the message: it is
 * never taken for a wrong field, and a message with another origin is no retry.
 *
 * The state is not flat: there can be any number of messages.
 */
#ifndef DASIM_CHECK_BROADCAST_HISTORY_H
#define DASIM_CHECK_BROADCAST_HISTORY_H

#include "check/operations.h"
#include "check/pace.h"
#include "check/precedents.h"
#include "check/safety.h"
#include "check/setbacks.h"

#include "base/map.h"

extern const operation_names of_broadcasts;
extern const operation_names of_deliveries; /* the request needs no value */

#define RECORDS_OF_BROADCASTS                                                                      \
    (RECORDS(RECORD_BOOT) | RECORDS(RECORD_CRASH) | RECORDS(RECORD_REQUEST) |                      \
     RECORDS(RECORD_INDICATION))

typedef struct message {
    int64_t value, at;
    uint64_t record; /* of its first operation */
    uint32_t first;  /* index of the first message with this value; a repetition has another one */
    uint32_t sender;
    uint32_t number;      /* among the messages of its sender, from 1 */
    uint32_t incarnation; /* of its sender */
    uint32_t places;      /* number of messages that its sender had delivered before */
    bool is_abandoned;
    uint32_t named; /* the sender that tells it apart from messages with an equal value; NOBODY */

    /* Only of the first message with a value. */
    uint32_t origin;         /* NOBODY: deliveries do not show it */
    bool is_delivered;       /* by any node */
    bool is_delivered_twice; /* by one incarnation of a node */
    bool is_shared;          /* several nodes have broadcast it */
    bool is_omitted;         /* see broadcasts_omit() */
    int64_t delivered_at;    /* for the first time */
    uint64_t times;          /* that it was broadcast; 0: it was only delivered */
    uint64_t request; /* of a liveness property, without a sender: see endless_wait.request */
} message;

/* How often a node has delivered a value. A repetition has only `place` and `made`. */
typedef struct delivery {
    uint32_t place;       /* in `delivered`, from 1; 0: never */
    uint32_t incarnation; /* of the latest delivery */
    uint64_t times;       /* in that incarnation */
    uint64_t total;       /* in all incarnations */
    moment_of_run made;   /* of the delivery at `place` */
    uint32_t last_place;  /* of this value, with its repetitions */
    bool is_certain;      /* at `made`, the value had been broadcast at most once */
} delivery;

/* A node has left out a message. This violates an order, unless the message is a retry. */
typedef struct omission {
    uint32_t index, node;
    finding violation;
} omission;

typedef struct broadcasts {
    node_set byzantine;
    bool has_correct_origin; /* of a delivery */
    operation_reader reader;
    value_texts texts;
    uint32_t nodes;
    map known;             /* value -> the first message with it */
    GArray *messages;      /* message */
    bool has_origin;       /* DELIVER has this field */
    map namesakes;         /* index of that message and another sender -> index + 1 */
    bool has_wrong_origin; /* the field has named a node that had not broadcast the value */
    finding postponed;     /* see broadcasts_step() */
    map repetitions; /* first message and n -> index of the n-th broadcast of its value, n > 1 */
    map by_number;   /* sender and number -> index */
    map deliveries;  /* message and node -> delivery */
    GArray *
        *delivered; /* [node]: indices of its messages, in the order of delivery; each only once */
    uint32_t *sent, *incarnation; /* [node] */
    bool *up;                     /* [node] */

    /* For the orders. A message needs the first counts[sender] messages of each sender. */
    uint32_t *counts;  /* [node][sender]: messages that the node has delivered or left out */
    GArray *needs;     /* uint32_t, `nodes` for each message */
    uint32_t *checked; /* [a][b]: a has delivered all abandoned messages up to this place at b */
    uint32_t *latest;  /* [a][b]: of the messages that both have delivered, the latest place at b */
    uint32_t *previous; /* [node][sender]: index + 1 of the last delivery in this incarnation */
    GArray *omissions;  /* omission */

    setbacks *setbacks;   /* of a liveness property */
    pace pace;            /* the same; of the first delivery of each value at each node */
    precedents *requests; /* of no_creation and no_duplication: by the index of the first message */
} broadcasts;

void broadcasts_start(broadcasts *self, const property *p, const world *w);
/* The same with `counts` and the other arrays for pairs of nodes, which are NULL otherwise. */
void broadcasts_start_orders(void *state, const world *w);
void broadcasts_finish(void *state, const world *w, finding *result);
/* The same for a property that judges only the messages of correct origins. */
void broadcasts_finish_correct(void *state, const world *w, finding *result);
/* Makes the finding inconclusive, because it depends on which message with this value a node has
 * delivered. */
void broadcasts_doubt(const broadcasts *self, const message *m, finding *result);
/* For a property that is true if the deliveries of equal values are matched in a certain way. Adds
 * the doubt or the remark if another matching `matters` for a value that a node has delivered;
 * NULL: for each one. */
void broadcasts_qualify(const broadcasts *self, bool (*matters)(const message *m), finding *result);
/* For a property that is also about the messages of Byzantine nodes. Their requests do not count,
 * so a second delivery can be a duplicate or another message. That makes "holds" inconclusive. */
void broadcasts_doubt_repetitions(const broadcasts *self, finding *result);
/* Makes the finding inconclusive if it rests on a field `origin` that has named a wrong node.
 * Otherwise a violation that names an origin gets a remark about this field. */
void broadcasts_check_origins(const broadcasts *self, finding *result);
/* The message can be a retry at another node if all deliveries of its value so far name one other
 * origin, this node has made one of them, and no node has made two. */
bool broadcasts_can_be_retry(const broadcasts *self, const message *m, uint32_t node);
/* The delivery has overtaken a message that can be a retry. Keeps the reason for
 * broadcasts_judge(), because later deliveries can show that it is none. */
void broadcasts_omit(broadcasts *self, const message *m, const record *r, char *reason);
/* Calls the step of a property. If `origin` tells messages apart, a later delivery can still show
 * that the field is wrong. So a violation is then postponed until broadcasts_judge(). */
bool broadcasts_step(safety_step *step, void *state, const world *w, const record *r, finding *v);
/* safety_judge(), and then what only the whole run shows about `origin`. */
void broadcasts_judge(void *check, const world *w, run_end end, finding *result);
void broadcasts_clear(void *state);
/* Takes the record into the state. Returns true for a delivery, with the index of its message. */
bool broadcasts_take(broadcasts *self, const record *r, uint32_t *index);
/* Does the field `origin` of this delivery name a Byzantine node? */
bool broadcasts_is_of_byzantine(const broadcasts *self, const record *r);
/* For `missing` of a property that is only about the messages of correct senders. */
const char *broadcasts_missing_origin(const world_config *config, const property *p);
/* Appends the message to those that the node of the record has delivered. */
void broadcasts_add_place(broadcasts *self, uint32_t index, const record *r);
/* "node 2 has DELIVER 7 at 5.00 ms, " and then the text. */
char *delivery_sentence(const broadcasts *self, const record *r, uint32_t index, const char *format,
                        ...) G_GNUC_PRINTF(4, 5);

#define BROADCAST_RULE(rule_name, its_start, function, its_finish, ties)                           \
    static bool rule_name##_step(void *state, const world *w, const record *r, finding *v)         \
    {                                                                                              \
        return broadcasts_step(function, state, w, r, v);                                          \
    }                                                                                              \
    static const safety_rule rule_name = {.records = RECORDS_OF_BROADCASTS,                        \
                                          .tie_records = ties,                                     \
                                          .size = sizeof(broadcasts),                              \
                                          .start = its_start,                                      \
                                          .step = rule_name##_step,                                \
                                          .finish = its_finish,                                    \
                                          .clear = broadcasts_clear}

#define BROADCAST_FUNCTIONS                                                                        \
    .make = safety_make, .on_record = safety_record, .judge = broadcasts_judge,                    \
    .destroy = safety_destroy

static inline const message *message_at(const broadcasts *self, uint32_t index)
{
    return &g_array_index(self->messages, message, index);
}

static inline uint64_t delivery_key(const broadcasts *self, uint32_t index, uint32_t node)
{
    return (uint64_t)index * self->nodes + node;
}

static inline const delivery *delivery_of(const broadcasts *self, uint32_t index, uint32_t node)
{
    static const delivery never;
    const delivery *found = map_find(&self->deliveries, delivery_key(self, index, node));
    return found ? found : &never;
}

static inline uint64_t index_key(uint32_t owner, uint64_t number)
{
    return (uint64_t)owner << 32 | number;
}

static inline uint64_t *index_at(map *indices, uint32_t owner, uint64_t number)
{
    return map_at(indices, index_key(owner, number));
}

/* The index of the n-th broadcast of the value of this message, from 1. */
static inline uint32_t nth_broadcast(broadcasts *self, uint32_t first, uint64_t n)
{
    return n == 1 ? first : (uint32_t)*index_at(&self->repetitions, first, n);
}

static inline message *sent_by(broadcasts *self, uint32_t sender, uint32_t number)
{
    return &g_array_index(self->messages, message, *index_at(&self->by_number, sender, number));
}

/* "7", or "7 of node 2" if another sender has the same value. */
shown_value message_text(const broadcasts *self, const message *m);

#endif
