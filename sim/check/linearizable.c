/*
 * Linearizability: each access has its effect at one instant between the moment it is asked for and
 * the moment it is done, and every read returns what was written last by then. That is sequential
 * consistency whose order keeps real time, too. It is local (theorem 1 of the paper): a history is
 * linearizable if and only if that of each object is.
 *
 * Several events can happen at the same instant, although a run handles them one after the other.
 * This order is no real time, so the history is linearizable if it is for any order of them that
 * keeps happened-before.
 */
#include "check/memory_history.h"

static void judge(void *state, const world *w, run_end end, finding *result)
{
    (void)end;
    memory_history_decide(state, w, MEMORY_LINEARIZABLE, MEMORY_EFFORT, result);
}

const property linearizable = {
    .name = "linearizable",
    .uses_real_time = true,
    .subject = "completed read, or no write",
    .statement = "each access takes effect at one instant between request and end",
    .reference = "M. Herlihy, J. Wing, \"Linearizability: A Correctness Condition for Concurrent "
                 "Objects\", ACM TOPLAS 12(3), 1990",
    .service = DASIM_MEMORY,
    .make = memory_history_make,
    .on_record = memory_history_record,
    .records = MEMORY_RECORDS,
    .tie_records = INSTANT_RECORDS,
    .judge = judge,
    .destroy = memory_history_free,
};
