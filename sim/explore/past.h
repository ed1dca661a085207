/*
 * What has happened so far in a run, as a number: the requests and indications of clients, the
 * crashes of nodes, and whatever else a property needs, in their order. Two runs in which the same
 * has happened in the same order have the same number; 0 is the beginning.
 *
 * A fact has no time: it says only that it comes after the one before. PAST_TIME between two facts
 * says that time has passed.
 */
#ifndef DASIM_EXPLORE_PAST_H
#define DASIM_EXPLORE_PAST_H

#include "kernel/world.h"

#include <glib.h>

typedef bool (*record_filter)(void *context, const world *w, const record *r);

typedef struct past past;

past *past_new(void);
void past_free(past *p); /* NULL is allowed */

#define PAST_TIME UINT32_MAX /* a fact without a record */

/* The number of the record, without its time and its own number. */
uint32_t past_fact(past *p, const world *w, const record *r);
/* What has happened after one more fact. */
uint32_t past_after(past *p, uint32_t before, uint32_t fact);

/* What has happened without the last fact, which is *fact. */
uint32_t past_before(const past *p, uint32_t number, uint32_t *fact);
uint32_t past_length(const past *p, uint32_t number); /* facts */
/* The fact as a record; its body is valid until the next call of past_fact(). */
record past_record(const past *p, uint32_t fact);
uint64_t past_memory(const past *p); /* bytes */

#endif
