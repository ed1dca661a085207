/*
 * A search finds a race if both accesses are possible at the same time. That finds all races only
 * if a process learns nothing about another one without happened-before (check/race_node.h): then a
 * run without the steps that did not happen before the two accesses is a run, too.
 *
 * Some answers of a shared memory break this rule: a try that fails, ENOTRECOVERABLE, and an answer
 * to an ATTACH that depends on which process was first. So does a text that has found room in a
 * mailbox because the end of a process has removed other texts. Here they are called hints. A hint
 * can hide a race if an access depends on it, and no common mutex orders this access and a
 * conflicting one.
 *
 * The room is a hint only if this mailbox loses a text in some run. Otherwise it behaves as one
 * without a limit, also in the run without that end, and the removed texts concern no other
 * process.
 *
 * The end of a wait for a condition is a hint if the process can have become the first in the queue
 * by a signal from outside of the monitor: such a signal orders only the process that it wakes. A
 * signal from inside is ordered before all processes that enter later.
 */
#ifndef DASIM_EXPLORE_HIDDEN_RACES_H
#define DASIM_EXPLORE_HIDDEN_RACES_H

#include "explore/explore.h"

/* After a complete search for races: why it can have missed one, for g_free(); NULL: it cannot. */
char *hidden_race(const exploration *x);

#endif
