/*
 * The timeout of a client whose service can ignore a late answer: programs number their requests
 * (script/external.c). The client sends GIVE_UP, and the component ends the request with
 * NAME_UNCERTAIN, unless it has just answered it. So each request has exactly one answer, and no
 * property has to know about timeouts.
 *
 * A final read needs a result, so its client sends REPEAT instead. The program gets the request
 * again, and the first answer to any attempt counts. For the properties, it remains one request.
 */
#ifndef DASIM_DRIVE_GIVE_UP_H
#define DASIM_DRIVE_GIVE_UP_H

#include "kernel/world.h"

/* The only field of GIVE_UP, a uint32_t: the operation. The GIVE_UP of a lock has other fields. */
#define GIVE_UP_FIELD "timed_out_request"
/* The same for REPEAT. */
#define REPEAT_FIELD "repeated_request"

/* The number of this request; 0: the algorithm does not declare it. */
uint32_t give_up_find(const dasim_algorithm *a);
/* Gives up the last request `op` of the node. Returns false if the component cannot do that. */
bool give_up_send(world *w, uint32_t node, uint32_t component, uint32_t op);
/* The same two for REPEAT. The request `op` must not change anything. */
uint32_t repeat_find(const dasim_algorithm *a);
bool repeat_send(world *w, uint32_t node, uint32_t component, uint32_t op);

#endif
