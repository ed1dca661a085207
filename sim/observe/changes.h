/*
 * Changes in the declared fields of nodes (state and stable storage), for each record.
 * changed_words.h says to which record a change belongs, and when it is found.
 */
#ifndef DASIM_OBSERVE_CHANGES_H
#define DASIM_OBSERVE_CHANGES_H

#include "kernel/world.h"

#include <stddef.h>

/* A new value of a field. */
typedef struct change {
    uint64_t record;          /* that the node handled */
    const dasim_field *field; /* of the component's `state` or `stable` */
    int64_t old, new;         /* as field_value() returns them */
    uint32_t node, index;     /* index: within the field */
    uint8_t component;
    bool stable;
    /* Index among all values of the node: components from the bottom up, state before stable
     * storage, fields in their order. */
    uint64_t slot;
} change;

typedef struct changes changes;

changes *changes_new(const world *w);
void changes_free(changes *c); /* NULL is allowed */

/* Receives each record. Returns the changes that it reveals, all of them from the handling of one
 * earlier record, ordered by component from the bottom up, state before stable storage, field, and
 * index. They are valid until the next call; NULL if *count is 0. */
const change *changes_record(changes *c, const world *w, const record *r, size_t *count);
/* The changes after the last record, at the end of the run. */
const change *changes_end(changes *c, const world *w, size_t *count);

#endif
