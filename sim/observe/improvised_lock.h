/*
 * When is a semaphore or a word of a segment a lock? This rule is for runs and for searches.
 *
 * It is one as long as one process at a time takes it, and only this process returns it. A process
 * takes a semaphore with a wait, and returns it with a post. It takes a word with a test-and-set or
 * a compare-and-swap that changes it from 0, and returns it with the next change.
 *
 * One post of a free semaphore can open a lock that starts at 0, or be a request. It was a request
 * if the process that takes it waits for this semaphore again without a post. A run also takes it
 * for a request if that process seems to have begun its next round (descriptors.c).
 */
#ifndef DASIM_OBSERVE_IMPROVISED_LOCK_H
#define DASIM_OBSERVE_IMPROVISED_LOCK_H

#include <dasim_channel.h>

/* Its state. If a process holds it: IMPROVISED_HELD + a number that identifies the process. The bit
 * IMPROVISED_POSTED is added from such a post until a holder returns the semaphore. */
enum { IMPROVISED_FREE, IMPROVISED_NO_LOCK, IMPROVISED_HELD, IMPROVISED_POSTED = 0x80 };

/* The number of the process; negative: no process holds it. */
static inline int improvised_lock_holder(uint32_t state)
{
    return (int)(state % IMPROVISED_POSTED) - IMPROVISED_HELD;
}

/* Has a process posted the semaphore without holding it, or has it stopped being a lock in another
 * way? Only then can a successful wait for it be the arrival of a request. */
static inline bool improvised_lock_brings_requests(uint32_t state)
{
    return state == IMPROVISED_NO_LOCK || (state & IMPROVISED_POSTED);
}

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
    bool holds = improvised_lock_holder(state) == (int)process;
    if (takes) {
        bool is_free = state == IMPROVISED_FREE || state == IMPROVISED_POSTED;
        return is_free ? state + IMPROVISED_HELD + process : IMPROVISED_NO_LOCK;
    }
    if (returns) {
        return holds                      ? IMPROVISED_FREE
               : state == IMPROVISED_FREE ? IMPROVISED_POSTED
                                          : IMPROVISED_NO_LOCK;
    }
    return holds && op == DASIM_WAIT && (state & IMPROVISED_POSTED) ? IMPROVISED_NO_LOCK : state;
}

/* Do servers wait at this semaphore or monitor for requests? `has_client`: a process has
 * posted it, not just returned what it took, and has closed it. `is_shared`: several processes have
 * it open. `user_posts`: it is a semaphore, and one of them has posted it. Then the client has
 * perhaps only provided the units that the servers pass to each other. */
static inline bool is_for_requests(bool has_client, bool is_shared, bool user_posts)
{
    return user_posts ? has_client && !is_shared : has_client || !is_shared;
}

#endif
