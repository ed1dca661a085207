/*
 * Invariants: properties of a scenario with `at = "any"`. Like a case of `reach`, each is a
 * question about the present states of the nodes, and is asked only between two events.
 */
#ifndef DASIM_SCRIPT_INVARIANTS_H
#define DASIM_SCRIPT_INVARIANTS_H

#include "script/scenario.h"

/* After these records, a node can have another state: a handler runs, or the node crashes. */
enum {
    CHANGING_RECORDS = RECORDS(RECORD_BOOT) | RECORDS(RECORD_CRASH) | RECORDS(RECORD_RECEIVE) |
                       RECORDS(RECORD_TIMER) | RECORDS(RECORD_REQUEST) | RECORDS(RECORD_INDICATION)
};

bool scenario_is_invariant(const struct property *p);
bool scenario_has_invariants(const scenario *s);
/* In a run: all handlers of an event have ended, or a function that shares variables with an
 * invariant. A violation names the record with this number. */
void scenario_check_invariants(const scenario *s, const world *w, uint64_t number);
/* Before the replay of a trace: an event has ended after this record. The records alone do not
 * always show this. `p` can be any property. */
void invariant_note_event(const struct property *p, uint64_t number);

#endif
