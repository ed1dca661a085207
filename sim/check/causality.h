/*
 * Happened-before, computed from records: which events can have influenced a node. Only events that
 * the caller has opened and not closed yet count.
 *
 * A vector clock (C. Fidge, 1988; F. Mattern, 1989) says how many events of each node are known.
 * Here one bit for each open event is enough, because nobody asks about the others: a set of known
 * events has a fraction of the size of a vector clock. It changes only if its node opens an event
 * or receives a message from a node that knows more, and is shared until then; a message costs one
 * reference. A lost message changes nothing. A node keeps its knowledge across a crash.
 */
#ifndef DASIM_CHECK_CAUSALITY_H
#define DASIM_CHECK_CAUSALITY_H

#include "kernel/world.h"

#include <stddef.h>
#include <stdint.h>

typedef struct causality causality;

/* `components`: a bit for each one whose messages count. memory: approximate limit in bytes. */
causality *causality_new(uint32_t nodes, uint32_t components, size_t memory);
void causality_free(causality *c); /* NULL is allowed */

/* Needs every record of the kinds in MESSAGE_RECORDS; ignores others. */
void causality_record(causality *c, const record *r);
/* Lets the world show it these records. This is faster than causality_record(). */
void causality_observe(causality *c, world *w);

/* An event happens at `node`. Returns its ID, which is valid until causality_close(). */
uint32_t causality_open(causality *c, uint32_t node);
void causality_close(causality *c, uint32_t event);

/* Keeps what a node knows now, under the ID that is returned, until causality_drop(). */
uint32_t causality_keep(causality *c, uint32_t node);
void causality_drop(causality *c, uint32_t known);

/* Whether the open event happened before `known` was kept, or is the last event of its node. */
bool causality_knows(const causality *c, uint32_t known, uint32_t event);

/* True if the memory limit was reached. From then on nothing is followed. */
bool causality_is_full(const causality *c);

#endif
