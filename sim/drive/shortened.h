/* Faults of the scenario that were shorter than planned, because the time for faults was over. */
#ifndef DASIM_DRIVE_SHORTENED_H
#define DASIM_DRIVE_SHORTENED_H

#include "drive/fault.h"

typedef struct shortened_fault {
    int line;
    bool is_repair;  /* such as recover(), which has happened earlier; else a fault with an end */
    bool is_rule;    /* this end is the `until` of a message rule, and not a `lasts` */
    int64_t planned; /* time of the repair */
} shortened_fault;

/* `at` is the time of faults_stop() or, without one, of the end of the run. A fault that repeats
 * counts only if not even its first occurrence had its full time. Returns a GArray of
 * shortened_fault with at most one for each line, to be freed. Of several repairs in a line, it
 * has the latest. */
GArray *faults_shortened(const faults *f, int64_t at);

/* Would faults_stop() recover or resume a node now? */
bool faults_stop_wakes_node(const faults *f);

#endif
