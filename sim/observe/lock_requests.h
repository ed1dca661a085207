/*
 * Does a component use the lock below it as dasim.h demands? For each resource, a node has at most
 * one request or one lock. The clients that dasim provides always follow this rule.
 */
#ifndef DASIM_OBSERVE_LOCK_REQUESTS_H
#define DASIM_OBSERVE_LOCK_REQUESTS_H

#include "kernel/world.h"

typedef struct lock_requests lock_requests;

typedef struct wrong_lock_request {
    record request; /* without its body */
    uint32_t resource;
    const char *reason; /* completes "the node ..." */
} wrong_lock_request;

lock_requests *lock_requests_new(const world *w); /* NULL: no component uses a lock */
void lock_requests_free(lock_requests *self);     /* NULL is allowed */
observer lock_requests_observer(lock_requests *self);

/* Returns NULL if there is none, or if `self` is NULL. */
const wrong_lock_request *lock_requests_first_wrong(const lock_requests *self);

#endif
