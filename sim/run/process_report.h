/* What the processes do at the end of a run, as records: every_process_ends judges them, and traces
 * contain them. */
#ifndef DASIM_RUN_PROCESS_REPORT_H
#define DASIM_RUN_PROCESS_REPORT_H

#include "run/session.h"

/* What was still to come when the clients stopped: processes in a loop do not see it. */
typedef struct unseen {
    int64_t from;   /* the end of the first phase */
    bool event;     /* see processes_await_event() */
    GArray *paused; /* uint32_t: nodes */
    bool is_short;  /* `settle` has ended before something that was pending */
} unseen;

unseen unseen_now(const session *s);
void unseen_clear(unseen *u);

/* Writes a RECORD_PROCESS for each process that has started; nothing if all of them have ended and
 * no request is left. `is_at_rest`: clients have sent no new requests for a while, so a waiting
 * process does not wait for something that was in flight. Otherwise, waiting processes count as
 * those that continue. */
void report_processes(const session *s, const unseen *u, bool is_at_rest);

/* The same for the processes of one node, if a crash or a kill is about to end one that waits. It
 * could be stuck, which the end of the run would not show. The arguments: see processes_config. */
void report_before_death(const session *s, uint32_t node, uint32_t cause);

#endif
