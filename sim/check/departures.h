/*
 * The clients that have left a resource at the current instant. Private to sim/check.
 *
 * The order of the records of an instant means nothing, see instant.h. So a client that receives a
 * resource at the instant at which another client leaves it enters too early, unless its node can
 * know of that: in another order of the same events, both hold the resource.
 */
#ifndef DASIM_CHECK_DEPARTURES_H
#define DASIM_CHECK_DEPARTURES_H

#include "kernel/record.h"

#include <stdint.h>

typedef struct departures departures;

/* A client that holds a resource, or has just left it. */
typedef struct lock_user {
    uint32_t node, resource;
    uint64_t token; /* its fencing token, if that counts */
    bool reads;     /* it only reads the resource */
} lock_user;

departures *departures_new(uint32_t nodes, uint32_t resources);
void departures_free(departures *d);

/* Every RECEIVE, at least those after a departure of the same instant. */
void departures_receive(departures *d, const record *r);
/* Every other record that is no step of a client: an indication of a lower component can lead to a
 * departure. */
void departures_other(departures *d, const record *r);
/* The client leaves the resource with this RELEASE, LOST or CRASH. */
void departures_add(departures *d, const record *r, lock_user left);

/* The client receives the resource with this GRANTED. Returns a node whose client has left it at
 * the same instant, but could still be there for all that the other node knows; NOBODY: there is
 * none. Clients that both read, or that have different tokens, do no harm to each other. */
uint32_t departures_rival(departures *d, const record *r, lock_user granted);

#endif
