/*
 * Which messages the nodes have broadcast and delivered. Private to the properties of broadcasts.
 *
 * BROADCAST sends a value to all nodes, and each DELIVER hands it over on one node. A replicated
 * log is such a broadcast, too: APPEND and APPLIED. Values identify messages. If a value is
 * broadcast again, an algorithm may leave this repetition out, but all nodes must deliver the value
 * equally often, and a repetition that is delivered must be in order. If several nodes broadcast a
 * value, a delivery does not show its sender: for fifo_order and causal_order, only the first
 * delivery counts, and it is in order if it can be that of any of these broadcasts.
 *
 * A crash ends the requests of its node: a broadcast that no node has delivered until then is
 * abandoned. It need not be delivered, and the broadcasts of later incarnations need not wait for
 * it; but a node that has delivered one of those must not deliver it any more. After a crash, a
 * node may deliver messages again, but not in another order. A delivery on another node at the
 * instant of the crash does not count as earlier.
 *
 * The state is not flat: there can be any number of messages.
 */
#ifndef DASIM_CHECK_BROADCAST_HISTORY_H
#define DASIM_CHECK_BROADCAST_HISTORY_H

#include "check/operations.h"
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

    /* Only of the first message with a value. */
    bool is_delivered;    /* by any node */
    bool is_shared;       /* several nodes have broadcast it */
    int64_t delivered_at; /* for the first time */
    uint64_t times;       /* that it was broadcast; 0: it was only delivered */
} message;

/* How often a node has delivered a value. A repetition has only a place. */
typedef struct delivery {
    uint32_t place;       /* in `delivered`, from 1; 0: never */
    uint32_t incarnation; /* of the latest delivery */
    uint64_t times;       /* in that incarnation */
    uint64_t total;       /* in all incarnations */
} delivery;

typedef struct broadcasts {
    operation_reader reader;
    value_texts texts;
    uint32_t nodes;
    map known;        /* value -> index in `messages` + 1 */
    GArray *messages; /* message */
    map repetitions;  /* first message and n -> index of the n-th broadcast of its value, n > 1 */
    map by_number;    /* sender and number -> index */
    map deliveries;   /* message and node -> delivery */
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

    setbacks *setbacks;   /* of a liveness property */
    precedents *requests; /* of no_creation and no_duplication: by the index of the first message */
} broadcasts;

void broadcasts_start(broadcasts *self, const property *p, const world *w);
/* The same with `counts` and the other arrays for pairs of nodes, which are NULL otherwise. */
void broadcasts_start_orders(void *state, const world *w);
void broadcasts_finish(void *state, const world *w, finding *result);
void broadcasts_clear(void *state);
/* Takes the record into the state. Returns true for a delivery, with the index of its message. */
bool broadcasts_take(broadcasts *self, const record *r, uint32_t *index);
/* Appends the message to those that the node has delivered. */
void broadcasts_add_place(broadcasts *self, uint32_t index, uint32_t node);
/* "node 2 has DELIVER 7 at 5.00 ms, " and then the text. */
char *delivery_sentence(const broadcasts *self, const record *r, uint32_t index, const char *format,
                        ...) G_GNUC_PRINTF(4, 5);

#define BROADCAST_RULE(rule_name, its_start, function, ties)                                       \
    static const safety_rule rule_name = {.records = RECORDS_OF_BROADCASTS,                        \
                                          .tie_records = ties,                                     \
                                          .size = sizeof(broadcasts),                              \
                                          .start = its_start,                                      \
                                          .step = function,                                        \
                                          .finish = broadcasts_finish,                             \
                                          .clear = broadcasts_clear}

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

static inline uint64_t *index_at(map *indices, uint32_t owner, uint64_t number)
{
    return map_at(indices, (uint64_t)owner << 32 | number);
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

static inline shown_value text_of(const broadcasts *self, const message *m)
{
    return value_text_of(&self->texts, m->value);
}

#endif
