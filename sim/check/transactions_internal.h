/*
 * What the parts of the properties of transactions share; transactions.c explains the method.
 * A function that finds an anomaly stores it in `wrong`. `kinds` is a set of dependency_kind.
 */
#ifndef DASIM_CHECK_TRANSACTIONS_INTERNAL_H
#define DASIM_CHECK_TRANSACTIONS_INTERNAL_H

#include "check/dependencies.h"
#include "check/transaction_history.h"

typedef enum dependency_kind { WW = 1, WR = 2, RW = 4, RT = 8 } dependency_kind;
enum { ALLOWS_RW_PAIRS = 16 };  /* a further bit in sets of kinds */
enum { WW_DEMANDED = WW | 32 }; /* no read shows this order, but snapshot isolation demands it */

typedef struct transactions {
    transaction_history history;
    dependencies dependencies; /* while the run is judged */
    const world *world;        /* the same */
    uint64_t until;            /* the last record whose answer counts; 0: all count */
    finding wrong;
} transactions;

#define TRANSACTION(self, index) transaction_at(&(self)->history, index)
#define PART(self, index) part_at(&(self)->history, index)
#define VALUE(self, index) value_at(&(self)->history, index)

/* What the transactions do with one list. */
typedef struct list {
    const part *longest; /* that was read; NULL: none */
    GArray *parts;       /* guint: their indices */
    guint checked;       /* so many values of the longest one are known to be right */
} list;

/* After an interrupt, only a small history is still judged. */
static inline bool is_given_up(const transactions *self)
{
    enum { INTERRUPTED_PARTS_MAX = 10000 };
    return self->history.parts->len > INTERRUPTED_PARTS_MAX && world_is_interrupted(self->world);
}

static inline bool goes_on(const transactions *self)
{
    return self->wrong.record == 0 && !is_given_up(self);
}

/* The transaction with this position in the order of the ends; NULL: there is none. */
static inline const transaction *nth_ended(const transactions *self, guint position)
{
    const GArray *ended = self->history.ended;
    return position < ended->len ? TRANSACTION(self, g_array_index(ended, guint, position)) : NULL;
}

/* ---------------------------------------------------------------------- transaction_reads.c */

/* Returns a table for transactions_writer(); the caller frees it. */
GHashTable *transactions_find_writers(transactions *self);
/* The part that has appended this value: index + 1; 0: there is none. */
guint transactions_writer(GHashTable *writers, int64_t key, int64_t value);
/* Returns a table from keys to `list`; the caller frees it. */
GHashTable *transactions_find_lists(const transactions *self);
/* True if the value is among the first `length` values that this part has read. */
bool transactions_has_read(const transactions *self, const part *p, guint length, int64_t value);
/* Checks each read by itself, and marks the transactions whose values it shows as committed.
 * Returns true if any read has a result. */
bool transactions_check_reads(transactions *self, GHashTable *writers, GHashTable *lists);

/* --------------------------------------------------------------------- transaction_cycles.c */

/* True if this part has committed a value that no read shows. It follows all values that were
 * read. The list must have been read. */
bool transactions_is_unread(const transactions *self, const list *l, const part *p);
/* Adds the dependencies ww, wr and rw of a list that has been read. */
void transactions_depend_on_list(transactions *self, GHashTable *writers, const list *l);
/* Adds the dependencies rt. */
void transactions_depend_on_time(transactions *self);
bool transactions_have_cycle(const transactions *self, unsigned kinds);
void transactions_check_cycles(transactions *self, unsigned kinds);

/* --------------------------------------------------------------------- snapshot_isolation.c */

/* Looks for an order of the unread values that snapshot isolation allows. */
void transactions_check_unread(transactions *self, GHashTable *by_key, unsigned kinds);

#endif
