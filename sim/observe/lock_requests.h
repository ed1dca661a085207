/*
 * Do components and the request()s of a scenario use a lock as dasim.h demands? For each resource,
 * a node has at most one request or one lock. Workloads and processes alone follow this rule.
 */
#ifndef DASIM_OBSERVE_LOCK_REQUESTS_H
#define DASIM_OBSERVE_LOCK_REQUESTS_H

#include "kernel/world.h"

typedef struct lock_requests lock_requests;

typedef struct wrong_lock_request {
    record request; /* without its body */
    uint32_t resource;
    const char *reason; /* completes "the node ..." */
    int line;           /* of the last request() for this node and resource; 0: there was none */
} wrong_lock_request;

/* The line of the request() that is just making this record; 0: it has another origin. */
typedef int request_line(const void *context, const record *request);

/* `line_of` is NULL if the scenario cannot have a request(). Returns NULL if no lock can receive a
 * wrong request. */
lock_requests *lock_requests_new(const world *w, request_line *line_of, const void *context);
void lock_requests_free(lock_requests *self); /* NULL is allowed */
observer lock_requests_observer(lock_requests *self);

/* Returns NULL if there is none, or if `self` is NULL. */
const wrong_lock_request *lock_requests_first_wrong(const lock_requests *self);

#endif
