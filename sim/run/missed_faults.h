/* Why a fault of the scenario did not happen (faults_missed() in drive/fault.h), in words. Private
 * to sim/run. */
#ifndef DASIM_RUN_MISSED_FAULTS_H
#define DASIM_RUN_MISSED_FAULTS_H

#include "run/run.h"

#include "drive/fault.h"

/* ": it found no node with the role leader", or nothing if there is no more to say. */
void append_missed_reason(GString *text, const missed_fault *missed, const run_result *r);
/* "did not happen" and the reason. To be freed. Further words before the colon mean that the fault
 * happened in part: reports and the HTML page rely on this. */
char *missed_fault_words(const missed_fault *missed, const run_result *r);
/* Results and traces list only the first faults that did not happen, and count the others. */
enum { MISSED_FAULTS_LISTED = 1000 };
uint32_t missed_faults_left_out(const run_result *r);
/* The value of run_result.missed_faults. To be freed. */
char *missed_faults_json(const run_result *r);

#endif
