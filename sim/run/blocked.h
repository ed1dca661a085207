/*
 * Detects that nothing new will happen in a run, although events go on without end: clients wait,
 * or have ended, and only timers repeat, for example those of heartbeats.
 *
 * Simulated time is divided into rounds. A round lasts until everything has happened that is
 * pending at its beginning: each timer expires, each thinking client sends its request, each
 * process that sleeps continues. It also lasts long enough for a message to visit all nodes,
 * and to be handled there.
 * Clients are blocked if none of them has made progress for ROUNDS_MAX rounds and no fault is
 * planned. With timeouts that double each time, these are as many repetitions. A node at which
 * several events wait handles only one of them in a round, so it gets more rounds, and the watch
 * waits for a queue that becomes shorter.
 *
 * Timers can repeat until a time that only a component knows, such as the end of a lease: it looks
 * at its clock each time. So the clients must also have waited for as long as `settle`, unless too
 * many events happen in this time.
 *
 * This is certain only if a further repetition cannot have another result. If messages were lost by
 * chance or by a rule for a limited number of them, faults happened, or clients lost what they had
 * acquired, the watch waits for many more rounds, and the end is still a guess: see
 * progress_watch_is_guess().
 *
 * Rounds can become longer and longer, and heavy losses need very many. So one more rule ends each
 * run without a `duration`: the watch gives up after two million events without progress, or more
 * with many nodes. It counts them when all has happened that was planned at the last progress.
 * Steps of servers, and attempts that end with a timeout, are no progress for this rule.
 * dasim does not know whether an answer means "done" or "try again". So other steps of processes
 * are progress only if a process ends or advances in a `for` loop. But they can be real work, so
 * the watch waits five times as long.
 *
 * All of this depends on the world alone, so it is the same in every repetition of the run.
 */
#ifndef DASIM_RUN_BLOCKED_H
#define DASIM_RUN_BLOCKED_H

#include "run/session.h"

#include "base/map.h"
#include "observe/metrics.h"

typedef struct event_budget {
    uint64_t next_check; /* a number of events; 0: there is none */
    int64_t checked_at;
    int64_t counts_from; /* events before this time are free */
    uint64_t size, used;
    process_activity activity; /* between the last two checks */
    bool only_loops; /* in this time, processes have worked without coming nearer to an end */
    bool is_used_up;
} event_budget;

typedef struct progress_watch {
    event_budget budget;
    int64_t round_end;     /* simulated time; INT64_MAX: the run is not watched now */
    int64_t since;         /* the beginning of the first round without progress */
    int64_t late_from;     /* the end of the first ROUNDS_MAX / 2 of these rounds */
    uint32_t rounds;       /* without progress */
    uint32_t ends;         /* of faults and queues that were awaited since then: they can repeat */
    uint32_t fresh_starts; /* of the watch since the last progress, because faults had ended all
 * clients: a client can crash again and again before it makes any */
    uint64_t awaited;      /* see faults_awaited() */
    message_luck luck;     /* the next five: until `since` */
    uint64_t faults, series_hits, setbacks, events;
    int64_t backlog;    /* world_backlog() at the beginning of the round */
    bool has_waited;    /* for as long as `settle` */
    bool goes_on;       /* the run goes on when all clients have ended */
    const char *repeat; /* "timers": what is pending; NULL: nothing that repeats */
    bool has_busy_node; /* at the beginning of a round after `since` */
    uint64_t unread;    /* the highest unread_bytes() at the end of a round */
} progress_watch;

/* After the start of the world. `goes_on`: when all clients have ended, the run goes on until only
 * timers repeat. `budget`: see run_options. */
progress_watch progress_watch_begin(const session *s, bool goes_on, uint64_t budget);
/* To be called when the world was stopped. If no process can continue, or if all clients have
 * ended, a new round begins, because the present one can be long. This also watches a run with a
 * given duration whose processes cannot continue. */
void progress_watch_stopped(progress_watch *p, const session *s);
/* To be called at the end of a round; begins the next one. True: the clients are blocked, or they
 * have ended and nothing new happens. `stages`: as for progress_watch_gives_up(). */
bool progress_watch_round(progress_watch *p, map *stages, const session *s);
/* To be called after `budget.next_check` events. True: the watch gives up.
 * `stages`: the same map in each call; it remembers how far the processes have been. */
bool progress_watch_gives_up(progress_watch *p, map *stages, const session *s);
/* It has given up while processes tried again or served. They could still do something else. */
bool progress_watch_cuts_processes(const progress_watch *p);
/* When the watch has ended the phase: have clients not finished? They can also crash each time they
 * recover. */
bool progress_watch_sees_work(const progress_watch *p, const session *s);
/* The clients are blocked, but some of them could continue: processes that sleep, read or try again
 * in a loop. Whether it ends is not certain. */
bool progress_watch_sees_loop(const session *s);
/* The same, but all of them have called p:serve(). The run can end, but is short. */
bool progress_watch_leaves_servers(const progress_watch *p, const session *s);
/* The clients are blocked, but a further repetition could have had another result. */
bool progress_watch_is_guess(const progress_watch *p, const session *s);
/* The same, and more than idle servers are left. */
bool progress_watch_can_miss_work(const progress_watch *p, const session *s);
/* "no client has made progress since 52.0 ms; clients of nodes 1 and 2 wait; only timers repeat"
 * It also names the messages that repeat, unless `m` is NULL. */
char *progress_watch_words(const progress_watch *p, const session *s, const metrics *m);

/* After the first phase: the end of a round that begins now. Clients that neither wait nor hold
 * anything do not matter any more. It includes all events that wait at busy nodes: `settle` limits
 * this phase, even if their number grows in each round. */
int64_t settling_round_end(const session *s);
/* The time in which a message could visit all nodes now, in ns. No round is shorter. */
int64_t settling_tour(const session *s);
/* Does a client of this node wait for a service? */
bool settling_client_waits(const session *s, uint32_t node);
/* Will a client that holds something still take a step, for example its release? */
bool settling_awaits_client(const session *s);
/* The time of the last progress or disturbance, if faults stop now. */
int64_t settling_last_change(const session *s);
/* `settle`. While clients wait, its default is several times load_timeouts_in_a_row(). */
int64_t settling_time(const session *s);
/* The same if clients wait. */
int64_t settling_time_of_waits(const scenario *s, const world *w);
/* A component can still wait for a time that follows from its parameters, such as the end of a
 * lease. `last_change`: see above. */
bool settling_misses_timeout(const session *s, int64_t last_change);
/* So many events wait at a node that a few more messages take longer than the clients have waited.
 * If it receives more events than it can handle, this remains so, however long the run is. */
bool settling_sees_overload(const session *s);
/* Nothing has changed for so long that the second phase can be short. */
bool settling_has_been_quiet(const session *s);

#endif
