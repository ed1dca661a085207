/*
 * The faults that still last at the end of a run. Each of them can be the reason why a liveness
 * property is violated, and records cannot exclude that: a node can wait for another one without
 * sending it anything. So the reason of such a violation names all of them.
 */
#ifndef DASIM_CHECK_LASTING_FAULTS_H
#define DASIM_CHECK_LASTING_FAULTS_H

#include "check/property.h"

#include "base/map.h"
#include "observe/paused_requests.h"

typedef enum lasting_fault {
    LASTING_CRASH,
    LASTING_PAUSE,
    LASTING_SPLIT,
    LASTING_CUTS
} lasting_fault;

/* Facts about a reason, which a property notes while it writes it. */
typedef struct reason_notes {
    map named;       /* the lasting faults that it names */
    uint64_t blamed; /* this and `parts`: as in a finding */
    char *parts[REASON_PARTS];
} reason_notes;

void reason_notes_init(reason_notes *notes);
void reason_notes_clear(reason_notes *notes);
/* The first `length` bytes of the text, which end with "; ", are this part. */
void reason_notes_add(reason_notes *notes, reason_part part, const GString *text, size_t length);

/* A property calls this if its reason names the fault. `notes`: see run_end. `node`: NOBODY for
 * faults of the network. */
void lasting_faults_note(reason_notes *notes, lasting_fault kind, uint32_t node);
/* The same for a crash, a pause, or the reason of a lost message. Other records name no fault. */
void lasting_faults_note_record(reason_notes *notes, const record *r);

/* ", the link from node 1 to node 2 is still cut"; nothing if no link is cut. */
void lasting_faults_append_cuts(const world *w, GString *text);

/* Is a node down or paused, a link cut, or the network split? */
bool lasting_faults_exist(const world *w);

/* For a property that demands an answer to each request, at the end of judge(). It cannot hold
 * while a request() still waits at its node. Only a pause makes this wait endless. */
void lasting_faults_judge_waiting(const waiting_requests *waiting, const world *w, run_end end,
                                  finding *result);

/* Adds those that the reason does not name yet: "; at the end, node 2 is still paused".
 * Moves the other notes into the violation. */
void lasting_faults_complete(const world *w, reason_notes *notes, finding *violation);

#endif
