/*
 * Processes: sequential clients; a node can have several. A process is a function that receives the
 * answer to its last operation and returns its next one. The owner of these functions (a script)
 * provides `resume`, which calls them. An operation that blocks is answered when the simulated
 * world has answered it; until then the process waits.
 *
 * Locks: for a component, a node is one client of each resource. So processes of the same node that
 * want the same resource wait in a queue here, and the node sends one request for all of them. If
 * the request of a process times out, the node's request remains: the next process that wants the
 * resource uses it. A grant for which no process waits is released immediately.
 *
 * Requests that an algorithm declares: no answer says to which process of the node it belongs. So
 * processes of a node that make the same request do so one after the other. If a process gives up,
 * the next one sends its request; an answer that still comes counts for this one.
 *
 * System calls go to a channel component. They contain the index of the process on its node: first
 * the processes of the scenario in their order, then children. A child gets the lowest free index
 * of its node, and has it until its parent has waited for its end or has ended itself. When a
 * process ends, all components that know it are notified.
 *
 * Times are simulated time. If a node crashes, its processes end; those with `on_recover` start
 * again when the node recovers. The processes of a paused node wait. The state of the driver
 * contains everything except the position of each process in its function: the owner must store it.
 */
#ifndef DASIM_DRIVE_PROCESS_H
#define DASIM_DRIVE_PROCESS_H

#include "drive/load.h"

struct dasim_call;

enum { PROCESS_TEXT_MAX = ARGUMENT_MAX - 64 };

/* The status of a process that a signal has ended is STATUS_SIGNAL plus one of these numbers. */
enum { STATUS_SIGNAL = 256, SIGNAL_KILL = 9, SIGNAL_PIPE = 13 };

typedef enum operation_kind {
    /* These operations block. */
    OPERATION_SLEEP, /* for `time` */
    OPERATION_LOCK,  /* resource `object`, together with others if `value` is 1 and they do the
                      * same; the answer is its fencing token, 0: it has none */
    OPERATION_READ,  /* `object`; the answer is its value */
    OPERATION_WRITE, /* `value` into `object` */
    OPERATION_ELECT, /* starts an election; the answer is the next leader that is named */
    OPERATION_ASK,   /* request `call` of the component `object`, with argument(). The answer is the
                      * number of the indication that completes the request; indicated() receives
                      * its argument. 0: no indication does, so the process has not waited */
    OPERATION_HEAR,  /* the next indication `call` of the component `object`; the answer is `call`.
                      * `value` is 1 if the owner has already received it with indicated() */
    OPERATION_CALL,  /* `call` of the channel component `object`; answered() receives the answer */
    OPERATION_FORK,  /* starts a child; the answer is its ID. -errno: a component refused it;
                      * NOBODY: there is no free slot */
    OPERATION_AWAIT, /* waits for the end of child `value`, NOBODY: of any child. The answer is its
                      * ID and, from bit 32, its status; NOBODY: there is no such child */
    OPERATION_KILL,  /* kills process `value`, or with `text` all processes of this name, but only
                      * on the same node. The answer is the number of these processes */

    /* These are answered immediately. */
    OPERATION_UNLOCK, /* resource `object`; the answer is 1, or 0 if the process does not hold it,
                       * because its lease has expired */
    OPERATION_LEADER, /* the answer is the leader that was named last on this node; NOBODY */
    OPERATION_RANDOM, /* the answer is a random number from 0 to value - 1 */
    OPERATION_NOTE,   /* writes a RECORD_NOTE with `text` */

    /* These end the process. */
    OPERATION_END, /* `value` is its status */
    OPERATION_FAIL /* ends the run, too; a `text` that is not empty becomes a RECORD_NOTE */
} operation_kind;

typedef struct operation {
    operation_kind kind;
    uint32_t object;
    uint64_t value;
    uint32_t call;      /* CALL: DASIM_INPUT, ...; ASK, HEAR: an operation */
    uint32_t flags;     /* CALL */
    int32_t descriptor; /* CALL; -1: none */
    int64_t
        timeout; /* of all that wait for an answer: ns; -1: none. 0: only an immediate one counts */
    distribution time; /* SLEEP: ns; a random draw of this process */
    const char *text;  /* NOTE, CALL, KILL: valid until the next resume() */
    size_t size;       /* CALL: at most PROCESS_TEXT_MAX */
    /* CALL: of the object of the descriptor, the same in all processes; or NULL */
    const char *name;
} operation;

typedef enum answer_kind {
    ANSWER_START,
    ANSWER_DONE,
    ANSWER_TIMED_OUT,
    ANSWER_LOST /* LOCK is done, but the process has lost the resource before it could continue */
} answer_kind;

typedef struct answer {
    answer_kind kind;
    bool at_once; /* the operation was answered immediately: nothing else has happened since */
    uint64_t value;
} answer;

/* Who decides when a process that could continue does so: process_preempt.c explains the kinds. */
typedef enum preempt_kind {
    PREEMPT_NEVER,
    PREEMPT_RANDOM,
    PREEMPT_PRIORITIES,
    PREEMPT_ORDER
} preempt_kind;

/* A step of PREEMPT_ORDER. */
typedef struct preempt_turn {
    uint32_t process;
    int64_t at; /* ns since the start: it begins then; 0: after the step before */
} preempt_turn;

typedef struct preempt_config {
    preempt_kind kind;
    uint32_t changes; /* PRIORITIES: number of change points */
    uint64_t steps;   /* PRIORITIES: they are among so many first steps of all processes together;
                       * 0: each run draws both numbers. ORDER: the length of `order` */
    const preempt_turn *order; /* ORDER */
} preempt_config;

/* A process continues at the latest this long after a step of this time (both in ns). INT64_MAX:
 * that depends on the other processes. */
int64_t preempt_longest_gap(const preempt_config *c, int64_t step);

typedef struct process_config {
    uint32_t node;
    bool on_recover;
} process_config;

/* An indication of a component, except those that answer a LOCK, READ, WRITE or CALL. */
typedef struct process_indication {
    uint32_t component, op;
    const void *argument;
    size_t size;
    bool answers; /* the ASK of this process */
} process_indication;

typedef struct processes_config {
    const process_config *processes; /* not copied; `context` neither */
    uint32_t count;
    /* Continues a process with the answer to its last operation, or starts it (ANSWER_START). May
     * read the world, but acts only through *next. */
    void (*resume)(void *context, world *w, uint32_t process, const answer *last, operation *next);
    /* The process ended because its node crashed or it was killed. It will not be continued. */
    void (*dead)(void *context, uint32_t process);
    void *context;
    /* A crash will now end the processes of the node, or a kill some of them.
     * `cause`: the bits of process_future that say which. Can be NULL. */
    void (*before_death)(void *context, uint32_t node, uint32_t cause);
    uint32_t children; /* number of slots for them; their IDs begin at `count` */
    /* The answer to the CALL of the process, followed by its text. To be kept until resume(). */
    void (*answered)(void *context, uint32_t process, const struct dasim_call *answer);
    /* The argument of the ASK with which the process waits. It can be sent later than the operation
     * begins. */
    const void *(*argument)(void *context, uint32_t process, size_t *size);
    /* An indication has reached the node of the process. To be kept: the answer to its ASK until
     * resume(), others until a HEAR of the process. */
    void (*indicated)(void *context, uint32_t process, const process_indication *i);
    /* `child` is now the process that the FORK of `parent` created. It starts later. */
    void (*forked)(void *context, uint32_t parent, uint32_t child, uint32_t index);
    /* The name of a process; NULL: there has never been a child with this ID. */
    const char *(*name)(void *context, uint32_t process);
    preempt_config preempt;
    /* What the process will do next, as a checksum: if it is the same at two operations, the
     * process does the same after the second one, as long as the answers are the same. 0: not
     * known. NULL: never known. */
    uint64_t (*position)(void *context, uint32_t process);
    /* The same without random draws: with other random numbers, the process can do something else.
     * NULL: the same as `position`. */
    uint64_t (*position_but_draws)(void *context, uint32_t process);
    /* The line of its program at which the process stands. NULL: not known. */
    int (*line)(void *context, uint32_t process);
    /* Is the process meant to go on for ever? NULL: none is. */
    bool (*serves)(void *context, uint32_t process);
    /* A workload whose clients can need servers, as servers can need them; NULL: none. */
    const client_load *clients;
    int64_t serving_time; /* ns after their last progress for which servers go on after drain() */
    bool has_duration;    /* of the run: servers go on until then */
    uint32_t of_user;     /* a bit for each component that is no module of dasim */
} processes_config;

typedef struct processes processes;

/* Registers a driver. Processes start when their node starts for the first time. */
processes *processes_new(world *w, const processes_config *config);
void processes_free(processes *p); /* NULL is allowed */

/* After drain(), a process stops at its next request, unless it holds a lock, or a holder or one of
 * the `clients` can need it. The load is idle if no process on a live node waits for an answer or
 * holds a lock, and no node has a pending request for a lock. */
client_load *processes_load(processes *p);

/* Kills all live processes with this name, as the signal SIGKILL of POSIX does: they make no
 * further step. Returns their number. Only from on_post() or on_alarm() of a driver.
 *
 * Each channel component receives DASIM_EXIT: it closes the descriptors of the process and releases
 * its file locks. Its mutexes stay locked unless they are robust, and so do the resources of a lock
 * service. Its children continue. A parent that waits for the process learns that it was killed.
 * Returns the node of the first victim; NOBODY: there is none. */
uint32_t processes_kill(const processes *p, world *w, const char *name);

/* The remark about a kill that has found no process `name`. `names`: those of all nodes. The caller
 * frees it. */
char *process_unknown_name(const char *name, const char *const *names, uint32_t count);

typedef struct process_status {
    process_step step;     /* WAITS: for an answer, without a timeout */
    bool is_before_call;   /* the end of the workload has stopped it before its last operation */
    bool has_indication;   /* ... and one that it awaits or polls for has come */
    bool cycles;           /* see process_body */
    bool can_be_surprised; /* see FUTURE_SURPRISE */
    bool has_crashed;      /* only with `on_recover` */
    bool repeats_life;     /* crashes find it at the same position again and again */
    bool is_of_round;      /* a short child of a server that forks in each of its rounds */
    uint8_t kill;          /* the `cause` for before_death() of a kill that will end it; 0: none */
    bool has_timeout;      /* WAITS: it has expired, but the node has not handled that yet */
    process_awaits awaits;
    operation_kind loop_kind; /* REPEATS: `kind`, or that of the call before its sleep ... */
    uint32_t loop_object;     /* ... and the same for `object` */
    uint32_t loop_line;       /* the line of this call before its sleep; 0: there is none */
    operation_kind kind;      /* of its last operation that blocks */
    uint32_t object; /* LOCK: the resource; CALL, ASK, HEAR: the component; AWAIT: as in the
                          * operation */
    uint32_t call;   /* ASK, HEAR: as in the operation */
    uint32_t holder; /* as in a process_body */
    uint32_t index;  /* on its node, as in the calls */
    uint32_t parent; /* NOBODY: none */
    int64_t since;
    uint64_t steps;  /* that it has made */
    uint64_t record; /* the last one before it began to wait; ENDED: the cause of its end */
} process_status;

/* A process repeats the same steps until another one changes something; see PROCESS_REPEATS. */
bool processes_repeat(const processes *p, const world *w);

/* How long the longest of these repetitions takes. */
int64_t processes_longest_loop(const processes *p, const world *w);

/* ns: when a process has last ended, also by a crash or a kill; 0: none has. */
int64_t processes_last_end(const processes *p, const world *w);
/* A timer or a message is pending whose effect on the processes is not known yet: it has been on
 * its way since they last did something, or others like it had no time to repeat often. */
bool processes_await_event(const processes *p, const world *w);

/* A function of the scenario that is no process has run: it can have changed variables that the
 * processes read. */
void processes_variables_changed(const processes *p, const world *w);

/* A process makes the same steps again and again, with the same answers. */
bool processes_cycle(const processes *p, const world *w);
/* Such a process waits for an algorithm that has answered it so far, in a
 * call that it made after this time. */
bool processes_cycle_in_call(const processes *p, const world *w, int64_t after);
/* The time after which the present loops are certain to be endless, because no timeout of a
 * component can change their answers any more. -1: no loop waits for such a time. */
int64_t processes_certain_at(const processes *p, const world *w);
/* A process returns to the same position again and again, while random numbers are drawn. */
bool processes_wander(const processes *p, const world *w);

typedef enum process_activity {
    ACTIVITY_OTHER,
    ACTIVITY_RETRIES, /* processes that are no servers have had timeouts, but no answers */
    ACTIVITY_SERVERS  /* only servers have made steps */
} process_activity;

/* Classifies the steps of all processes after the time `since`. */
process_activity processes_activity(const processes *p, const world *w, int64_t since);

/* No process can continue unless a component does something. */
bool processes_are_stuck(const processes *p, const world *w);

/* A process that repeats the same steps without end, and these take no time; NOBODY: there is none.
 * It has stopped the world. */
uint32_t processes_endless(const processes *p, const world *w);

/* A process that has repeated the same steps very often without a pause; NOBODY: there is none. */
uint32_t processes_busy(const processes *p, const world *w);

/* Has a process stopped waiting for the answer to an access or to p:ask(), because of a timeout or
 * a kill? The answer can still come when all processes have ended. */
bool processes_have_left_request(const processes *p, const world *w);
/* Does a process stand still only because the workload has ended? */
bool processes_have_stopped(const processes *p, const world *w);
/* Does an ASK with this `object` and `call` wait for an indication? */
bool process_asks_for_answer(const world *w, uint32_t component, uint32_t op);
/* Has a process failed, and can the reason be that drain() had stopped other clients before? */
bool processes_fail_after_stop(const processes *p, const world *w);
/* Does it hold a resource, and wait for something that another process can cause, or stand still
 * in a loop? */
bool process_holds_and_waits(const processes *p, const world *w, uint32_t process);
/* Has a node requested a resource that is not granted yet? */
bool processes_await_grant(const processes *p, const world *w);

/* Is the process on this node, and does it wait for an answer, with or without a timeout? */
bool process_is_in_call(const processes *p, const world *w, uint32_t process, uint32_t node);

/* PROCESS_ENDED also if it has not started. */
process_step process_step_of(const processes *p, const world *w, uint32_t process);
/* Returns false if the process has not started. */
bool process_status_of(const processes *p, const world *w, uint32_t process, process_status *out);

/* May calls to this channel have DASIM_CALL_WAKE_FIRST? Not if it uses another channel: it could
 * pass a call on with its flags, but not DASIM_WAKE. */
bool process_channel_can_wake(const dasim_algorithm *a);

#endif
