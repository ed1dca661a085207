/*
 * When is a semaphore or a word of a segment a lock? This rule is for runs and for searches.
 *
 * It is one as long as one process at a time takes it, and only this process returns it. A process
 * takes a semaphore with a wait, and returns it with a post. It takes a word with a test-and-set or
 * a compare-and-swap that changes it from 0, and returns it with the next change.
 */
#ifndef DASIM_OBSERVE_IMPROVISED_LOCK_H
#define DASIM_OBSERVE_IMPROVISED_LOCK_H

#include <dasim_channel.h>

/* Its state. If a process holds it: IMPROVISED_HELD + a number that identifies the process. */
enum { IMPROVISED_FREE, IMPROVISED_NO_LOCK, IMPROVISED_HELD };

static inline bool access_changes_word(uint32_t op, const dasim_call *reply)
{
    return reply->descriptor >= 0 &&
           (dasim_is_update(op) ? dasim_update_of(reply).word != reply->value : op == DASIM_STORE);
}

/* The state after the request of a call (`reply` is NULL), or after its answer. A post counts from
 * its request, which comes before the answer to the process that it wakes. */
static inline uint32_t improvised_lock_after(uint32_t state, uint32_t process, uint32_t op,
                                             const dasim_call *reply)
{
    bool takes = reply && op == DASIM_WAIT && reply->value >= 0;
    bool returns = reply == NULL && op == DASIM_POST;
    if (reply && access_changes_word(op, reply)) {
        takes = (op == DASIM_TEST_AND_SET || op == DASIM_COMPARE_AND_SWAP) && reply->value == 0;
        returns = state != IMPROVISED_FREE;
    }
    if (takes) {
        return state == IMPROVISED_FREE ? IMPROVISED_HELD + process : IMPROVISED_NO_LOCK;
    }
    if (returns) {
        return state == IMPROVISED_HELD + process ? IMPROVISED_FREE : IMPROVISED_NO_LOCK;
    }
    return state;
}

#endif
