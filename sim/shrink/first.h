/*
 * The first candidate: the scenario of the user without random faults. What happened by chance in
 * the run that fails is written as single faults: crashes of nodes at fixed times, lost messages.
 */
#ifndef DASIM_SHRINK_FIRST_H
#define DASIM_SHRINK_FIRST_H

#include "shrink/candidate.h"
#include "shrink/shrink.h"
#include "shrink/trial.h"

/* Runs the scenario with its random faults, and then the candidate. Returns false and an error if
 * one of the runs does not fail. `pool` keeps memory of its plan. `later` gets the
 * faults and requests that the candidate lacks, because they come after the failure. */
bool first_candidate(const shrink_options *o, trial *t, GPtrArray *pool, candidate *out,
                     shrink_size *later, GError **error);

#endif
