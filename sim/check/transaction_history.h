/*
 * Which transactions there were, and what they have read: TXN, TXN_OK and TXN_ABORTED, as the
 * clients of sim/drive/request_clients.h send and receive them.
 */
#ifndef DASIM_CHECK_TRANSACTION_HISTORY_H
#define DASIM_CHECK_TRANSACTION_HISTORY_H

#include "check/instant.h"
#include "check/operations.h"

typedef struct transaction {
    guint first, count; /* of its parts */
    uint32_t node;
    bool is_committed;   /* acknowledged, or another one has read what it has appended */
    bool is_aborted;     /* its answer is TXN_ABORTED: it has no effect, and no results */
    bool is_given_up;    /* it has an answer that leaves its effect open */
    uint64_t begin, end; /* records; end 0: neither TXN_OK nor TXN_ABORTED */
    int64_t begin_at, end_at;
    instant_view call;  /* of its client; earlier than `begin` if the request has waited */
    guint surplus;      /* numbers in the answer after the result of the last read */
    bool has_half_part; /* its request ends with a key alone */
} transaction;

/* An operation of a transaction. */
typedef struct part {
    int64_t key, value;  /* value: appended; 0: it reads */
    guint first, length; /* of the list that it has read, in `values` */
    guint transaction;
    bool has_result;
} part;

typedef struct transaction_history {
    guint *open; /* by node: index + 1 of the last transaction, until its end; 0: none */
    GArray *all, *parts, *values;
    GArray *ended; /* guint: indices of transactions, in the order of their ends */
    operation_reader reader;
    instant *instant;
    record overlap;   /* see operations_doubt() */
    finding unjudged; /* see operations_check_answer() */
    unknown_request unknown;
    old_answers old;
} transaction_history;

void transactions_init(transaction_history *h, const property *p, const world *w);
void transactions_clear(transaction_history *h);
/* Needs the records of requests, of indications and of crashes; for real time, INSTANT_RECORDS. */
void transactions_record(transaction_history *h, const world *w, const record *r);
/* The history without the answers after this record. Later transactions stay, because an earlier
 * one can have read their values. The result shares memory with `h`, and takes no records. */
transaction_history transactions_until(const transaction_history *h, uint64_t number);
/* Frees a result of transactions_until(). */
void transactions_clear_early(transaction_history *early);

static inline transaction *transaction_at(const transaction_history *h, guint index)
{
    return &g_array_index(h->all, transaction, index);
}

static inline part *part_at(const transaction_history *h, guint index)
{
    return &g_array_index(h->parts, part, index);
}

static inline int64_t value_at(const transaction_history *h, guint index)
{
    return g_array_index(h->values, int64_t, index);
}

#endif
