/*
 * A safety property as a state machine: a block of bytes and a step function. Private to sim/check.
 *
 * The property file describes its machine in a `safety_rule`. SAFETY_FUNCTIONS are the same for all
 * of them: they allocate the state, call step() for each record, keep the first violation and
 * return it as the finding.
 *
 * Invariant of a flat state (`clear` is NULL): it contains no pointers, so a copy of its bytes is a
 * copy of the state, and two states with equal bytes behave in the same way from then on. A search
 * through all runs needs this to save states and to recognise them. Unused parts of a flat state
 * are zero. A state that grows during a run may contain pointers; then `clear` frees them, and the
 * file says why the state cannot be flat.
 */
#ifndef DASIM_CHECK_SAFETY_H
#define DASIM_CHECK_SAFETY_H

#include "check/property.h"

#include <stddef.h>

/* Takes the record into the state. Returns true if that violates the property, with a sentence in
 * v->reason. v->record and v->at are those of the record; a step that returns true may change them.
 * It is not called again after a violation. */
typedef bool safety_step(void *state, const world *w, const record *r, finding *v);

struct safety_rule {
    uint32_t records; /* the kinds of records that step() needs */
    /* More kinds, which matter only after one of the others at the same instant. Messages are the
     * most frequent records, and in most runs they take time. */
    uint32_t tie_records;
    size_t size;                      /* bytes of the state without its arrays */
    size_t (*arrays)(const world *w); /* bytes of the arrays after it; NULL: there are none */
    void (*start)(void *state, const world *w); /* the state is zero before */

    safety_step *step;

    /* At the end of a run without violation. `result` says that the property holds; finish() may
     * change that. NULL: nothing to do. */
    void (*finish)(void *state, const world *w, finding *result);
    void (*clear)(void *state); /* NULL: the state is flat */
};

void *safety_make(const property *p, const world *w);
void safety_record(void *self, const world *w, const record *r);
void safety_judge(void *self, const world *w, run_end end, finding *result);
void safety_destroy(void *self);

/* A caller can also call the steps itself, which is faster than safety_record(). If one of them
 * returns true, it calls safety_violate() with the finding, and no further step. */
void *safety_state(void *self);
void safety_violate(void *self, const finding *violation);
/* The time of the violation that the check has found so far; -1: there is none. */
int64_t safety_violated_at(const void *self);

/* The property that the state belongs to. */
const property *safety_property(const void *state);
/* How the run has ended. Only for finish(). */
const run_end *safety_end(const void *state);

#define SAFETY_FUNCTIONS                                                                           \
    .make = safety_make, .on_record = safety_record, .judge = safety_judge,                        \
    .destroy = safety_destroy

#endif
