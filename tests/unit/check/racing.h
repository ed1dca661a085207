/*
 * Runs of processes of one node as text, in words of three characters: process, action, object.
 *
 *   0rx 0wx   process 0 reads, writes word x (w, x, y, z: in segments; f, g: in files). Its line in
 *             the scenario is the number of the word in the text, from 1
 *   0Rx 0Wx   the same through an atomic descriptor
 *   0lm 0um   locks, unlocks mutex m (m, n)
 *   0cm 0gm   releases m to wait for a condition; has m again
 *   0sm       signals the condition
 *   0vs 0ps   waits for semaphore s (s, t); posts it
 *   0Ef 0Sf 0Uf   locks file f (f, g) exclusively, shared; unlocks it
 *   0df       detaches the file
 *   0kd 0jd   forks process d; has waited for its end
 *   0Jd       the same in a forged trace: the parent has the number 4,294,901,760
 *   0e.       ends
 *   0o. 0i.   writes to another channel; has read from it
 *   0a. 0b.   the node sends a request to another service; receives an indication
 *   0X.       the node crashes
 *   0Fm       fails to unlock mutex m
 *
 * Before its first word, a process attaches all objects. Word number i happens at i ms.
 */
#ifndef DASIM_TESTS_RACING_H
#define DASIM_TESTS_RACING_H

#include "../record_script.h"

#include "check/property.h"

enum { RACING_PROCESSES = 10 };

/* The verdict of race_free. To be cleared. */
finding racing_judge(const char *text);

/* The lines of the later and the earlier access of a violation. */
void racing_lines(const finding *f, unsigned *later, unsigned *earlier);

/* The number of the word, from 1, that violates the property; 0: there is none. */
unsigned racing_word(const finding *f);

#endif
