/*
 * The faults that still last at the end of a run. Each of them can be the reason why a liveness
 * property is violated, and records cannot exclude that: a node can wait for another one without
 * sending it anything. So the reason of such a violation names all of them.
 */
#ifndef DASIM_CHECK_LASTING_FAULTS_H
#define DASIM_CHECK_LASTING_FAULTS_H

#include "check/property.h"

#include "base/map.h"

typedef enum lasting_fault {
    LASTING_CRASH,
    LASTING_PAUSE,
    LASTING_SPLIT,
    LASTING_CUTS
} lasting_fault;

/* A property calls this if its reason names the fault. `named`: see run_end. `node`: NOBODY for
 * faults of the network. */
void lasting_faults_note(map *named, lasting_fault kind, uint32_t node);
/* The same for a crash, a pause, or the reason of a lost message. Other records name no fault. */
void lasting_faults_note_record(map *named, const record *r);

/* ", the link from node 1 to node 2 is still cut"; nothing if no link is cut. */
void lasting_faults_append_cuts(const world *w, GString *text);

/* Adds those that the reason does not name yet: "; at the end, node 2 is still paused".
 * The record that was noted last becomes `blamed`: reasons are written from the end. */
void lasting_faults_complete(const world *w, const map *named, finding *violation);

#endif
