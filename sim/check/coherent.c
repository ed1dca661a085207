/*
 * Coherence: for each object there is one order of the accesses to it that keeps the order of each
 * client and in which every read returns what was written last. That is sequential consistency of
 * each object by itself; of several objects together it says nothing.
 */
#include "check/memory_history.h"

static void judge(void *state, const world *w, run_end end, finding *result)
{
    (void)end;
    memory_history_decide(state, w, MEMORY_COHERENT, MEMORY_EFFORT, result);
}

const property coherent = {
    .name = "coherent",
    .subject = "completed read, or no write",
    .statement = "each object on its own is sequentially consistent",
    .reference = "J. Cantin, M. Lipasti, J. Smith, \"The Complexity of Verifying Memory Coherence "
                 "and Consistency\", IEEE TPDS 16(7), 2005",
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
