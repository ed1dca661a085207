/* A search for one order that explains the whole history of a register. */
#ifndef DASIM_CHECK_REGISTER_SEARCH_H
#define DASIM_CHECK_REGISTER_SEARCH_H

#include "check/register_orders.h"

typedef struct register_operation {
    register_kind kind;
    uint32_t node;
    int64_t from, to; /* WRITE: only `to` */
    int64_t result;   /* READ: the value; CAS: 1 if it has written */
    moment_of_run request;
    moment_of_run answer; /* record 0: there is none, so it can take effect at any time, or never */
} register_operation;

/* `history` has the operations in the order of their requests. The first value is `zero` or
 * NO_VALUE. After a violation, *unexplained is the answer beyond which no order leads.
 * If the world is interrupted, only a small history is still decided; `w` can be NULL. */
verdict register_search(const world *w, const GArray *history, int64_t zero,
                        const register_operation **unexplained);

#endif
