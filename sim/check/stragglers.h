/*
 * Messages that a final read has not waited for. Private to sim/check.
 *
 * A node of a correct algorithm can miss a change as long as a message with it is in flight or
 * waits at a busy node. No record shows what a message is about, and heartbeats are always in
 * flight. So this file looks at chains: a request or a timer causes a message, whose delivery
 * causes the next one, and so on. A straggler is a message that is not delivered when the read
 * begins, and whose chain has begun before the middle of the time between the last acknowledgement
 * and the read.
 *
 * Two kinds of messages are no stragglers, because more time would not help: those of an endless
 * chain, such as a token, and those to a node that is paused at the end.
 */
#ifndef DASIM_CHECK_STRAGGLERS_H
#define DASIM_CHECK_STRAGGLERS_H

#include "check/property.h"

#include "observe/moment.h"

#include <glib.h>

typedef struct stragglers stragglers;

stragglers *stragglers_new(uint32_t nodes);
void stragglers_free(stragglers *s);

/* The kinds that stragglers_record() needs. It ignores the others. */
#define STRAGGLER_RECORDS                                                                          \
    (MESSAGE_RECORDS | RECORDS(RECORD_TIMER) | RECORDS(RECORD_PAUSE) | RECORDS(RECORD_RESUME) |    \
     RECORDS(RECORD_CRASH) | RECORDS(RECORD_CLOCK) | RECORDS(RECORD_SLOW))
void stragglers_record(stragglers *s, const record *r);
void stragglers_acknowledge(stragglers *s, const record *r);

/* The finding about a final read that misses a change, as finding_at_end() makes it. But if the
 * read has a straggler, it is inconclusive and names the oldest one, if possible of those that
 * were sent before the read, and to the node `reader`. So it is if this node is paused: its client
 * may not have finished; or if a node is very slow. A violation names a clock that was set back far
 * enough to delay a timer until the read. Frees `reason`. */
finding stragglers_judge(const stragglers *s, const world *w, run_end end, uint32_t reader,
                         moment_of_run read, moment_of_run answer, GString *reason);

/* The finding about a run without a final read. If it was too short, this names a straggler. */
finding stragglers_without_read(const stragglers *s, const world *w, run_end end,
                                const char *reason);

/* Why a read is not final, although it began after the last acknowledgement. */
#define NOT_FINAL_WORDS "has then crashed or received another request"

/* For `dasim doc`. */
#define FINAL_WORDS(read)                                                                          \
    "A " read                                                                                      \
    " is final if it begins after the last acknowledgement, and afterwards its node does\n"        \
    "not crash, and receives no further " read " or change. Changes without a final " read "\n"    \
    "make the verdict inconclusive.\n"
#define STRAGGLER_WORDS                                                                            \
    "If a node misses a change while an old message is still in flight, or waits at a busy\n"      \
    "node, the verdict is inconclusive. So it is if this node is paused at the end, or if a "      \
    "very\n"                                                                                       \
    "slow node or disk can have delayed a timer."

#endif
