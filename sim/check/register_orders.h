/* The orders of the operations on one register that explain their results and keep real time. */
#ifndef DASIM_CHECK_REGISTER_ORDERS_H
#define DASIM_CHECK_REGISTER_ORDERS_H

#include "check/instant.h"
#include "check/operations.h"

enum { NO_VALUE = -1 };
typedef enum register_kind { READ, WRITE, CAS } register_kind;

typedef struct register_orders register_orders;

/* The first value is `zero` or NO_VALUE. `texts` has the words for values, and must live as long as
 * the result. `key` names the register in a violation; NULL: there is only one. */
register_orders *register_orders_new(const value_texts *texts, int64_t zero, const char *key);
void register_orders_free(void *orders);

/* A request, in the order of the records. WRITE has only `to`, READ neither of the values.
 * `call` is from instant_call(); its past now belongs to `self`.
 * Returns the index of the operation. */
uint32_t register_orders_begin(register_orders *self, const record *r, instant *now,
                               instant_view call, register_kind kind, int64_t from, int64_t to);
/* This operation has ended, or its client has given it up.
 * `result`: the value of a READ; 1 if a CAS has written, otherwise 0. */
void register_orders_end(register_orders *self, const record *r, uint32_t operation,
                         bool is_given_up, int64_t result);

/* At the end of the run: the first result that no order explains, or NULL. It belongs to `self`.
 * Sets *is_unknown if there were too many orders to find one. */
const finding *register_orders_judge(register_orders *self, const world *w, bool *is_unknown);

/* An operation whose answer can be that of another request. With any pairing, its result has come
 * about between these moments; record 0 in `answer`: nothing is known of it. */
typedef struct doubtful_operation {
    uint32_t operation;
    moment_of_run request, answer;
} doubtful_operation;

/* After a violation: the one that remains with this list of doubtful_operation; record 0: none.
 * For finding_clear(). */
finding register_orders_confirm(const register_orders *self, const world *w, const GArray *doubts);

#endif
