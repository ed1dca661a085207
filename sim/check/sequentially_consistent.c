/*
 * Sequential consistency: there is one order of all accesses that keeps the order of each client
 * and in which every read returns what was written last.
 */
#include "check/memory_history.h"

static void judge(void *state, const world *w, run_end end, finding *result)
{
    (void)end;
    memory_history_decide(state, w, MEMORY_SEQUENTIAL, MEMORY_EFFORT, result);
}

const property sequentially_consistent = {
    .name = "sequentially_consistent",
    .subject = "completed read, or no write",
    .statement = "a single order that keeps each client's order explains all reads",
    .detail =
        "Each process is a client of its own: p:fork() and p:wait() do not order the accesses\n"
        "of a parent and its child. linearizable does.",
    .reference = "L. Lamport, \"How to Make a Multiprocessor Computer That Correctly Executes "
                 "Multiprocess Programs\", IEEE Trans. Computers C-28(9), 1979",
    .allows_later_writes = true,
    .service = DASIM_MEMORY,
    .make = memory_history_make,
    .on_record = memory_history_record,
    .records = MEMORY_RECORDS | RECORDS(RECORD_CLIENT),
    .deciding = MEMORY_RECORDS, /* a search has no children */
    .tie_records = RECORDS(RECORD_NOTE),
    .judge = judge,
    .destroy = memory_history_free,
};
