/*
 * The inside of processes. Private to process*.c.
 *
 * A process has two numbers: its ID, which is its index in the state of the driver, and its index
 * on its node, which calls to components contain. A host is a node that has processes.
 */
#ifndef DASIM_DRIVE_PROCESS_INTERNAL_H
#define DASIM_DRIVE_PROCESS_INTERNAL_H

#include "drive/process.h"

#include <dasim_channel.h>
#include <glib.h>

typedef enum process_phase {
    PHASE_NEW, /* the node has not started yet; of a child: its slot is free */
    PHASE_STARTING,
    PHASE_RUNNING,
    PHASE_SLEEPING,
    PHASE_WAITING, /* for an answer */
    PHASE_READY,   /* it has the answer, and its alarm is set */
    PHASE_STOPPED, /* it would block after drain() */
    PHASE_OVER,
    PHASE_DEAD
} process_phase;

/* The last change that can matter to other processes. */
typedef struct last_change {
    int64_t at;
    uint64_t record; /* the last one before */
    uint64_t count;  /* number of changes so far */
} last_change;

/* Processes that can change what the steps of a loop do. */
typedef enum process_reach { REACH_NOTHING, REACH_NODE, REACH_ALL } process_reach;

/* Does a process return to the same position in its function, with the same answers to its steps?
 * See process_repeat.c. */
typedef struct process_period {
    uint64_t position;          /* at the first step of a possible period */
    uint64_t trail;             /* `trail` of the loop at this step */
    uint64_t answers, expected; /* checksums of the answers: of this period, of the first one */
    uint32_t steps;             /* one after the other */
    uint32_t length, left;      /* in steps; 0: no period is known */
    uint32_t reach;             /* process_reach */
    uint16_t compared;          /* number of positions that were compared after the window */
    uint16_t is_confirmed;      /* a second period has had the answers of the first one */
    uint32_t can_change;   /* a component could later give another answer to one of the steps */
    uint64_t states;       /* of the components of the user, at the first step: a checksum */
    int64_t began, lasts;  /* this period; ns of the one before */
    uint64_t runs, before; /* `runs` of the state: when the position was compared, and one period
                            * ago */
} process_period;

enum { ORBIT_ANSWER_BITS = 1024 };

/* Does a process stay in a loop that has no period? See process_repeat.c. */
typedef struct process_orbit {
    uint64_t position;                        /* to which it must return, without draws; 0: none */
    uint64_t answers[ORBIT_ANSWER_BITS / 64]; /* a bit for the checksum of each answer since then */
    uint32_t different, last_new; /* number of these bits; the step that has set the last one */
    uint64_t unseen;  /* not 0: since then it has changed something that no answer shows */
    uint64_t check;   /* number of the step at which the next search for the position begins */
    uint64_t drawn;   /* the position with the random draws, at the last return */
    uint32_t returns; /* the last search has found it ... */
    uint32_t draws;   /* ... and random numbers were drawn since the search before */
} process_orbit;

enum { POLLING_LOCKS_MAX = 3 };

/* Does a process only take locks, look, and return the locks? See process_polling.c. */
typedef struct process_polling {
    int32_t holds[POLLING_LOCKS_MAX]; /* descriptors of the locks, the outermost first */
    uint8_t names[POLLING_LOCKS_MAX]; /* checksums of their names, below 64 */
    uint8_t depth;                    /* their number */
    uint32_t returns;  /* how often it has returned a lock since its last other change; limited */
    uint16_t is_plain; /* the call in progress takes or returns a lock, and does nothing else */
    uint16_t wanted;   /* the checksum of the name of the last lock that it has asked for */
    uint64_t shared;   /* a bit for the checksum of each lock that it has asked for as a reader */
} process_polling;

typedef struct process_loop {
    process_polling polling;
    process_period looks; /* only steps that change nothing for others */
    process_period steps; /* all steps */
    process_orbit orbit;
    uint64_t trail;                  /* a checksum of the last 16 steps */
    uint64_t changes, node_changes;  /* their counts before the first look */
    uint64_t sleep_lines;            /* since its last other step: a bit for each line, modulo 64 */
    last_change rests;               /* the last of these sleeps in a new line; `count` is 0 */
    last_change began;               /* the first look after the last step that was none */
    uint64_t has_looked;             /* since that step */
    uint32_t last_kind, last_object; /* of the last operation that was no sleep */
    int64_t last_line;               /* its line, if it was a step of a period; otherwise 0 */
    uint64_t can_change;             /* the same as in a period, for the last step */
    uint64_t repeats;                /* process_repeats() at the last step */
    uint64_t used_at;                /* the last of `steps` that has used something up; 0: none */
    uint64_t looked_at;       /* the same for a step that has looked, failed or had a timeout */
    uint64_t futile;          /* see count_futile_calls(); with only sleeps between them */
    uint64_t without_room;    /* the same for calls that have found no room */
    uint64_t needs_room;      /* the last call, see dasim_needs_room() */
    uint64_t has_descriptor;  /* the last call; a mailbox has none, and always takes a message */
    uint64_t is_of_round;     /* it is a child that a server has forked in one of many rounds */
    uint64_t watched;         /* remaining steps in which its effect on other loops is checked */
    uint64_t timeless_steps;  /* steps in a row that took no time, apart from their gaps */
    int64_t now;              /* time of the last step ... */
    uint64_t steps_now;       /* ... number of steps before it at the same time ... */
    uint64_t position_now;    /* ... and the position after STEPS_AT_INSTANT of them */
    int64_t timed_out_at;     /* the last timeout */
    int64_t answered_at;      /* the last time that it received something for which it had waited */
    uint32_t missed_resource; /* the resource of the last LOCK that has timed out ... */
    uint32_t misses; /* ... and how many have done so, with only sleeps between them; at most 2 */
} process_loop;

/* Of a process with `on_recover`. Each crash ends a life. */
typedef struct process_lives {
    uint64_t crashes;
    uint64_t answers, last_answers; /* hashes of all answers in this life, and in the last one */
    uint64_t equal;                 /* lives in a row with the answers of the one before */
    uint64_t position;              /* at the end of one of them */
    uint64_t is_known;              /* the position was that of an earlier life */
    uint64_t steps, steps_max;      /* of this life, and of the longest of the equal ones */
} process_lives;

/* The steps only lead to the position at which crashes have found the process again and again, so
 * they are no progress. */
static inline bool process_repeats_life(const process_lives *lives)
{
    return lives->is_known && lives->steps <= lives->steps_max;
}

typedef struct process {
    uint64_t draws;    /* n of its random draws */
    uint64_t value;    /* READY: the answer; WAITING with an ASK: its place in the queue;
                        * STOPPED: 1 if it has an indication for its next HEAR */
    int64_t since;     /* of the operation that blocks, or of the end of the process */
    int64_t wanted_at; /* `since`, less the time for which it had to wait for its node */
    int64_t attempted; /* `since`, or when it last attempted its call after it was woken */
    int64_t deferred;  /* 1 + the last time at which it waited for an overdue timer; 0: never */
    int64_t until;     /* WAITING: the end of the timeout; -1: none. SLEEPING: when it ends */
    uint64_t asked;    /* the last record before `since` */
    uint64_t cause;    /* the record that last let it continue, or that ended it; 0: none yet */
    uint32_t turn;     /* number of the operation that blocks */
    uint32_t object;
    uint32_t previous, next; /* in the queue for a resource: ID + 1; 0: none */
    uint32_t holds;          /* number of locks */
    uint16_t phase, kind;    /* kind: of the operation that blocks */
    uint32_t call;           /* CALL, ASK, HEAR; FORK: ID of the child + 1; LOCK: 1 if it only
                              * reads */
    uint32_t known;          /* bit by channel component: it has received a call of the process */
    uint8_t has_forked;
    uint8_t heard;         /* `call` + 1 of its last HEAR; 0: there was none */
    uint16_t is_woken;     /* WAITING: its alarm is set, at which it attempts its call again */
    uint32_t node, parent; /* of a child; parent: ID + 1; 0: it has none, or the parent is over */
    uint32_t index;        /* of a child, on its node; 0: the slot has none */
    uint32_t status;       /* of a child that is over */
    uint32_t late_calls;   /* see serves_waiting_client() */
    uint8_t timed_out;     /* the operation has timed out; WAITING: see give_up.h */
    uint8_t is_idle;       /* the operation that blocks changes nothing for others */
    uint8_t kill;          /* not 0: it ends before its next step. The `cause` for before_death();
 * with FUTURE_VICTIM after that call */
    uint8_t has_access;    /* it was killed during an access to the distributed memory, which will
                            * still be answered. Until then, its slot is not free */
    uint32_t spins;        /* PREEMPT_PRIORITIES: steps since others had their turn */
    int64_t priority;      /* PREEMPT_PRIORITIES */
    process_lives lives;
    process_loop loop;
} process;

/* What the processes of one node share. */
typedef struct process_host {
    last_change change;
    uint32_t leader;    /* the leader that the node knows: ID + 1; 0: none */
    uint32_t has_tried; /* a process has tried to take a lock, or has waited with a timeout */
    /* For each depth: a bit for the name of each lock that loops take there. */
    uint64_t nested[POLLING_LOCKS_MAX];
    uint64_t attempts; /* a bit for each end of a pipe, or lock, see process_meetings.c */
} process_host;

/* A resource as the processes of one node see it. IDs of processes + 1; 0: none. */
typedef struct node_lock {
    uint32_t holder;
    uint32_t first, last;  /* queue of those that wait */
    uint32_t is_requested; /* the component has a request of this node ... */
    uint32_t is_shared;    /* ... for reading only */
} node_lock;

/* The state of the driver contains no pointers. After the processes come the hosts, and the locks
 * of each host by resource. */
typedef struct process_state {
    load_counts counts; /* first. Busy: it waits, has an answer, or holds a lock */
    uint32_t requests;  /* of nodes for locks, not granted yet; also if no process waits any more */
    uint32_t stopped;   /* processes in this phase */
    uint64_t steps;     /* PREEMPT_PRIORITIES and _ORDER: of all processes */
    uint64_t spinners;  /* PREEMPT_PRIORITIES: how often a process has spun */
    uint64_t runs; /* how often functions that can change variables of Lua have continued: those of
                    * processes outside of a known loop, and of the scenario */
    uint64_t period_runs;    /* the highest `runs` that a period has */
    uint64_t loops_interact; /* a loop has changed a variable of Lua that another loop has */
    uint64_t resumed;        /* ID of the process whose function has continued last */
    uint64_t own_kills;      /* reports before a p:kill() of a process that waits */
    last_change change;
    uint32_t endless;          /* ID + 1 of a process that does not let the time advance; 0: none */
    uint32_t has_left_request; /* see processes_have_left_request() */
    uint32_t has_awaited_lock; /* a process has waited for an indication of the lock component */
    uint32_t fails_after_stop; /* see processes_fail_after_stop() */
    process processes[];       /* those of the scenario, then slots for children */
} process_state;

struct processes {
    client_load load; /* first */
    processes_config config;
    uint32_t resources;
    uint32_t count;      /* with the slots for children */
    uint32_t channels;   /* bit by component */
    GByteArray *request; /* buffer for a call with its text */
    struct {
        int64_t time;                 /* load_patience_of() */
        uint32_t components;          /* a bit for this one, and for each that it uses */
    } patience[STACK_MAX];            /* see process_repeat.c */
    uint32_t mutex, memory, election; /* components; STACK_MAX: there is none */
    uint32_t mutex_parts; /* bits: `mutex` and the components below it that can have a lease */
    const struct known_channel *known_channels[STACK_MAX]; /* by component; NULL: not known */
    uint32_t hosts;
    uint32_t *host_of; /* by node; NOBODY: it has no processes */
    uint32_t *first;   /* by host, and one more: where its processes begin in `order` */
    uint32_t *order;   /* IDs of the processes, by host */
    uint32_t *index;   /* by ID: index on its node */
};

process_state *process_state_of(const processes *self, const world *w);
uint32_t process_node(const processes *self, const process_state *s, uint32_t id);
uint32_t process_index(const processes *self, const process_state *s, uint32_t id);
/* For world_choose(). It belongs to the slot of a child, as the counts of its draws do. */
uint64_t process_random_key(const processes *self, const process_state *s, uint32_t id);
/* The number of processes that the scenario has on the node. Indexes of children begin here. */
uint32_t process_first_child(const processes *self, uint32_t node);
/* The next process on the node, with the slots of its children; NOBODY: there are no more. *i is
 * 0 at first. */
uint32_t process_next(const processes *self, const process_state *s, uint32_t node, uint32_t *i);
process_host *process_host_at(const processes *self, process_state *s, uint32_t host);
/* The same for the node of a process. */
process_host *process_host_of(const processes *self, const world *w, uint32_t id);
/* False if it has not started, is over or dead. */
bool process_is_alive(const process *p);
/* It waits only for its turn. */
static inline bool process_could_run(const process *p)
{
    return p->phase == PHASE_STARTING || p->phase == PHASE_READY ||
           (p->phase == PHASE_WAITING && p->is_woken);
}

/* The only way to change the phase of a process and its number of locks, so that the counts of the
 * state are right. */
void process_change(process_state *s, process *p, process_phase phase, uint32_t holds);
/* Sets an alarm, `after` ns from now. It is ignored if the process continues before. */
void process_wake(const processes *self, world *w, uint32_t id, int64_t after);
/* Answers the operation that blocks. */
void process_answer(const processes *self, world *w, uint32_t id, uint64_t value);
enum { PROCESS_ALARMS_MAX = 2 }; /* that one step leaves pending: its timeout and its end */
bool process_alarm_is_stale(void *context, const world *w, int64_t at, uint32_t node,
                            uint64_t data);
void process_on_alarm(void *context, world *w, uint32_t node, uint64_t data);
void process_on_post(void *context, world *w, uint64_t id);

/* ------------------------------------------------------------------------ process_polling.c */

/* The process begins a step. */
void polling_begin_step(const processes *self, world *w, uint32_t id, const operation *o);
/* Below 61, of at most `size` bytes; `name` can be NULL. Different names can have the same
 * checksum. Then a loop only stays uncertain. */
uint8_t process_name_checksum(const char *name, size_t size);
/* A call has an answer. True: it belongs to polling, and so changes nothing for others. */
bool polling_take_answer(const processes *self, const world *w, uint32_t id,
                         const dasim_call *reply);
/* The process waits. Could it be for a lock that a process which polls is about to return? */
bool polling_can_wake(const processes *self, const world *w, uint32_t id);

/* ----------------------------------------------------------------------- process_meetings.c */

/* NULL: dasim does not know which waits in this channel other processes can notice. */
const struct known_channel *meetings_find_channel(const dasim_algorithm *a);
/* The process begins a CALL. */
void meetings_begin_call(const processes *self, world *w, uint32_t id, const operation *o);
/* The CALL has looked, failed or had a timeout, and a later one can have another answer. */
void meetings_end_call(const processes *self, world *w, uint32_t id);

/* ------------------------------------------------------------------------- process_repeat.c */

/* Continues the function of the process until its next operation. */
void process_resume(const processes *self, world *w, uint32_t id, const answer *last,
                    operation *next);
/* The process has done something that can matter to others. */
void process_has_changed(const processes *self, world *w, uint32_t id);
void process_host_has_changed(const processes *self, world *w, uint32_t host);
/* The process begins the operation. */
void process_look(const processes *self, world *w, uint32_t id, const operation *o);
/* The operation is answered. */
void process_take_answer(const processes *self, const world *w, uint32_t id, const void *bytes,
                         size_t size);
/* To be called at each operation. True: the process is in an endless loop that takes no time. */
bool process_stops_time(const processes *self, world *w, uint32_t id);
/* The process repeats its last steps until another one changes something. */
bool process_repeats(const processes *self, const world *w, uint32_t id);
/* The process repeats its last steps as long as it receives the same answers. */
bool process_cycles(const processes *self, const world *w, uint32_t id);
/* The process cycles, and only something else than its own steps can end that. */
bool process_cycles_for_ever(const processes *self, const world *w, uint32_t id);
/* The process cycles, but timing or luck can give one of its steps another answer. */
bool process_can_be_surprised(const processes *self, const world *w, uint32_t id);
/* The process is a short child of a server that forks in each of its rounds. Its steps count as
 * those of the server. */
bool process_is_of_round(const process *p);
/* The process would cycle if no random numbers were drawn. */
bool process_wanders(const processes *self, const world *w, uint32_t id);
/* The last change that could have ended this loop. */
last_change process_loop_since(const processes *self, const world *w, uint32_t id);

/* ------------------------------------------------------------------------ process_preempt.c */

/* The process begins, now or a little later. */
void process_start(const processes *self, world *w, uint32_t id);
/* How long the process does not continue after a step that has taken `step` ns. */
int64_t process_gap(const processes *self, world *w, uint32_t id, int64_t step);
/* DASIM_CALL_WAKE_FIRST if others may overtake the process when its wait ends; otherwise 0. */
uint32_t process_wake_flag(const processes *self, world *w, uint32_t id);
/* How long a woken process needs until it runs. */
int64_t process_wake_delay(const processes *self, world *w, uint32_t id);
/* The process makes a step. `only_reads`: perhaps it waits for a change. */
void process_count_step(const processes *self, world *w, uint32_t id, bool only_reads);
/* Does the list of `preempt` give the time of the next step? Then a sleep of random length is as
 * short as possible, so that this step is not late. */
bool process_follows_times(const processes *self, const world *w);
/* The process could continue now. 0: it may. Otherwise the time after which to ask again. */
int64_t process_must_wait(const processes *self, world *w, uint32_t id);

/* -------------------------------------------------------------------------- process_calls.c */

void process_call(const processes *self, world *w, uint32_t id, const operation *o);
/* The process was woken in its CALL, and runs now. */
void process_attempt_again(const processes *self, world *w, uint32_t id);
/* The CALL of the process has timed out. */
void process_give_up(const processes *self, world *w, uint32_t id);
/* An answer of a channel component. */
void process_on_answer(const processes *self, world *w, uint32_t node, uint32_t component,
                       uint32_t op, const dasim_call *answer, size_t size);

/* ------------------------------------------------------------------------- process_asking.c */

void process_ask(const processes *self, world *w, uint32_t id);
/* After a timeout. Returns true if the component will end the request: see give_up.h. */
bool process_give_up_asking(const processes *self, world *w, uint32_t id);
/* The process no longer waits for the answer to its ASK. */
void process_stop_asking(const processes *self, world *w, uint32_t id);
void process_on_indication(const processes *self, world *w, uint32_t node, process_indication of);

/* ----------------------------------------------------------------------- process_children.c */

void process_fork(const processes *self, world *w, uint32_t id);
/* A component has answered the FORK of the process. */
void process_on_fork(const processes *self, world *w, uint32_t id, int64_t value);
void process_await(const processes *self, world *w, uint32_t id, uint32_t child);
/* The process receives the answer to its AWAIT, so the slot of the child becomes free. */
void process_free_child(const processes *self, world *w, uint32_t id);
void process_end(const processes *self, world *w, uint32_t id, uint32_t status);
/* Performs a KILL, and returns the number of killed processes. */
uint64_t process_kill(const processes *self, world *w, uint32_t id, const operation *o);
/* Returns true if a signal has killed the process, which is still there. */
bool process_must_die(const process *p);
void process_die(const processes *self, world *w, uint32_t id);
/* Records the start or the timeout of a p:wait(). With the timeout 0, the process does not wait. */
void process_record_await(const processes *self, world *w, uint32_t id, client_step step);
/* The crash of its node ends a process that is alive. */
void process_crash(const processes *self, world *w, uint32_t id);
void process_crash_children(const processes *self, world *w, uint32_t node);

/* Sends a call to a component. False: the component does not accept it. */
bool process_send(const processes *self, world *w, uint32_t node, uint32_t component, uint32_t op,
                  dasim_call call, const char *text);

/* -------------------------------------------------------------------------- process_locks.c */

/* Bytes of the locks in the state; 0 if no component provides locks. */
size_t process_locks_size(const processes *self);
void process_lock(const processes *self, world *w, uint32_t id, uint32_t resource, bool shared);
/* The LOCK of the process has timed out. */
void process_leave_queue(const processes *self, world *w, uint32_t id, uint32_t resource);
bool process_holds(const processes *self, const world *w, uint32_t id, uint32_t resource);
/* False: the process does not hold the resource. */
bool process_unlock(const processes *self, world *w, uint32_t id, uint32_t resource);
void process_on_granted(const processes *self, world *w, uint32_t node, const dasim_lock *lock);
void process_on_lost(const processes *self, world *w, uint32_t node, const dasim_lock *lock);
void process_crash_locks(const processes *self, world *w, uint32_t node);
/* The process because of which this one waits for the resource: the one that holds it or, if both
 * only read, one that waits to write it. NOBODY: there is none. */
uint32_t process_in_front(const processes *self, const world *w, uint32_t id, uint32_t resource);
/* Records what the process holds, because from now on it is not the only one of its node. */
void process_record_held(const processes *self, world *w, uint32_t id);

static inline bool process_restarts(const processes *self, uint32_t id)
{
    return id < self->config.count && self->config.processes[id].on_recover;
}

#endif
