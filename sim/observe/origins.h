/*
 * Which request of a client led to which record? A request leads to the messages that its handler
 * sends, these to what their receivers do, and so on, also after a timer. The last 131,072
 * records are remembered.
 */
#ifndef DASIM_OBSERVE_ORIGINS_H
#define DASIM_OBSERVE_ORIGINS_H

#include "kernel/world.h"

typedef struct origins origins;

typedef struct origin {
    uint64_t request; /* number of its record; 0: none is known */
    uint32_t node;    /* of the request; NOBODY: none is known */
    bool is_repeated; /* a message in between arrived a second time: a copy of it */
} origin;

origins *origins_new(void);
void origins_free(origins *o); /* NULL is allowed */

/* To be called for each record of a run, in order. `is_request`: the record is a request of a
 * client, so what follows belongs to this one. */
origin origins_record(origins *o, const record *r, bool is_request);
/* What the handler that has written this last record has started belongs to no request. */
void origins_forget_handler(origins *o, const record *r);

#endif
