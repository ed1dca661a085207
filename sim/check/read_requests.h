/*
 * The pending requests to read a resource, and whether the lock has received them. A part of the
 * wait-for graph.
 *
 * A request is delivered if every message that it has caused, directly or through other messages,
 * is delivered. If the reader still waits then, the lock has decided that it must wait. Messages
 * that a timer sends later do not count.
 */
#ifndef DASIM_CHECK_READ_REQUESTS_H
#define DASIM_CHECK_READ_REQUESTS_H

#include "base/map.h"
#include "kernel/record.h"

#include <glib.h>

typedef struct read_request {
    uint64_t record;
    uint64_t undelivered; /* messages that are in flight or lost */
    GArray *effects;      /* uint64_t: its keys in read_requests.effects; NULL: not followed */
} read_request;

typedef struct read_requests {
    map pending; /* node and resource -> read_request */
    map effects; /* number of a record -> the request that has caused it */
    map losses;  /* node -> the last record of a lost message from or to it */
} read_requests;

void read_requests_init(read_requests *self);
void read_requests_clear(read_requests *self);

/* To follow messages takes time. Without `follows`, `undelivered` stays 0. */
void read_requests_begin(read_requests *self, const record *r, uint32_t resource, bool follows);
void read_requests_end(read_requests *self, uint32_t node, uint32_t resource);
/* Needs messages, requests and indications. */
void read_requests_record(read_requests *self, const record *r);

/* NULL: the node has no pending request to read the resource. */
const read_request *read_requests_find(const read_requests *self, uint32_t node, uint32_t resource);
/* Was a message from or to the node lost after this record? It may have been the grant. */
bool read_requests_has_lost(const read_requests *self, uint32_t node, uint64_t after);

#endif
