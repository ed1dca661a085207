/*
 * The requests that an indication needs before it, such as the proposal of a value that a node
 * decides. Private to sim/check.
 *
 * A request of the same instant counts only if the node of the indication can know of it, see
 * instant.h: in another order of the same events, the indication is first.
 */
#ifndef DASIM_CHECK_PRECEDENTS_H
#define DASIM_CHECK_PRECEDENTS_H

#include "kernel/record.h"

typedef struct precedents precedents;

precedents *precedents_new(uint32_t nodes);
void precedents_free(precedents *p); /* NULL is allowed */

/* Every RECEIVE, at least those after a request of the same instant. */
void precedents_receive(precedents *p, const record *r);
/* `key` says what the request is about. */
void precedents_add(precedents *p, uint64_t key, const record *request);

/* The number of requests with this key that are before the record, but at most `max`. */
uint64_t precedents_count(precedents *p, uint64_t key, const record *r, uint64_t max);
/* Words to append to a violation if the records show more requests than these `count`; else "". */
const char *precedents_remark(const precedents *p, uint64_t key, uint64_t count);

#endif
