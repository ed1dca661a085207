/* Private to sim/programs. */
#ifndef DASIM_PROGRAMS_INTERNAL_H
#define DASIM_PROGRAMS_INTERNAL_H

#include "programs/program.h"
#include "programs/registers.h"

#include <sys/types.h>

typedef enum thread_state {
    THREAD_RUNS,
    THREAD_READY, /* it stands still, and can continue */
    THREAD_WAITS  /* before or after a system call that would wait: see `wait` */
} thread_state;

typedef enum wait_kind {
    WAIT_TIME,   /* only for the time `until` */
    WAIT_LOOK,   /* the same, before a look at the clock in a busy loop */
    WAIT_SIGNAL, /* only for a signal */
    WAIT_CHILD,  /* after vfork(), until the child calls execve() or ends */
    WAIT_INPUT,  /* until it can read from a pipe */
    WAIT_WORD,   /* until the word at `address` is not `value` any more */
    WAIT_CALL,   /* the call had no result yet: it is made again when another thread has run */
    WAIT_WATCH   /* the thread in which Go watches the others: see watch() in calls.c */
} wait_kind;

enum { SETS_MAX = 384 }; /* bytes of the descriptors of select() */

typedef struct thread {
    pid_t id, process;
    struct program *program;
    thread_state state;
    pid_t parent; /* the thread that waits for it with WAIT_CHILD; 0: none */
    bool is_new;  /* its first stop is still to come */

    wait_kind wait;
    system_call call;
    int64_t until;   /* for all kinds: PROGRAM_NEVER, or the time on the clock of the program */
    bool until_date; /* it waits for a date, so a step of the clock moves `until` */
    uint64_t address;
    uint32_t value;
    bool repeats;        /* WAIT_CALL: the same call is made again */
    bool is_interrupted; /* WAIT_CALL: ... for the last time, because of a signal */
    bool has_set_option; /* of the socket of its next connect() or listen() */
    uint64_t blocked;    /* its blocked signals before the call is made again */
    uint64_t tried;      /* WAIT_CALL, WAIT_WATCH: `steps` of the program at that time */
    int64_t ahead;       /* WAIT_WATCH: by this time, its clock is fast */
    bool watches, slept; /* it is the thread that watches; it has slept before */
    char sets[SETS_MAX]; /* of select(), which changes them */
} thread;

struct program {
    pid_t process;
    int in, out, notes;       /* the ends of this process; `notes`: its standard error */
    int in_there;             /* the end of the program: while it is open, write() cannot fail */
    int64_t clock;            /* the time that the program sees, in ns; it never goes back */
    int64_t uptime_at_0;      /* its monotonic clock when `clock` is 0 */
    int64_t stepped;          /* the sum of all steps of the node's clock; dates follow them */
    uint32_t looks;           /* at the clock, since it has last waited in another way */
    uint32_t polls;           /* calls that ask whether something has happened, but do not wait */
    int64_t busy;             /* ns that its looks at the clock have taken */
    bool has_signals;         /* perhaps: it has sent one, or a thread has ended */
    bool is_warned;           /* that two of its threads have run at the same time */
    bool has_set_timer;       /* it has tried to, and is warned */
    bool is_script;           /* so it may start other programs */
    bool has_windows_line;    /* its #! line ends with \r, and it has written no message yet */
    bool has_refused_start;   /* dasim has refused that since its last message */
    uint64_t random;          /* the state of its random numbers */
    uint64_t steps;           /* how often a thread has done something and then waited */
    GPtrArray *threads;       /* thread *, in the order of their starts */
    guint last;               /* index of the thread that has run last */
    GString *lines, *remarks; /* what it has written to its standard output and error */
    GString *last_remarks;    /* earlier remarks since its last message; they can explain its end */
    GString *input;           /* lines for which its pipe has no room yet */
    gint64 measured_at;       /* its memory; real time in us */
    bool has_begun;           /* the program itself has started */
    bool has_ended;
    bool runs_on; /* it has neither ended nor waited after the end of its input */
    int status;   /* of waitpid() */
    char *folder; /* in which it has started, as an absolute path; NULL: not known */
    char *ending; /* how it has ended, in words; NULL: not yet */
};

/* ---- calls.c. The thread stands still before a system call, or after one that was to be repeated.
 * These functions let it continue, or set what it waits for. */
void call_begins(thread *t);
void call_ends(thread *t);
void call_wait(thread *t, wait_kind kind, int64_t until);
/* The clock of the node has made a step of this size. */
void call_sees_step(thread *t, int64_t step);
/* These let a thread that waits continue, or return false: if its wait is over, or if it has a
 * signal. */
bool call_resume(thread *t);
bool call_interrupt(thread *t);

/* ---- status.c */
/* The number after `key` in the status of a thread; 0 if the thread has ended. */
uint64_t status_number(pid_t id, const char *key);
/* Does it wait inside a system call? */
bool status_is_blocked(pid_t id);
/* Is a signal pending that calls a handler or ends the process? */
bool status_has_signal(pid_t id, uint64_t blocked);
/* Would this signal stop its process? */
bool status_is_stopped_by(pid_t id, int signal);
/* The memory in its files of memfd_create(), except those in the set `counted`. Adds them to it. */
uint64_t status_memory_files_kib(pid_t id, GHashTable *counted);
/* Is this a pipe without bytes that still has a writer? */
bool status_pipe_is_empty(pid_t id, int descriptor);
/* Is this the other end of the pipe `own` of this process? */
bool status_is_same_pipe(pid_t id, int descriptor, int own);
/* Does read() wait if there are no bytes? */
bool status_read_waits(pid_t id, int descriptor);

/* ---- filter.c. In the new process: stops it before these calls. Returns false if Linux does not
 * allow that. */
bool filter_calls(void);

/* ---- threads.c */
typedef enum threads_end {
    THREADS_WAIT,  /* all of them */
    THREADS_ENDED, /* the program has ended */
    THREADS_BLOCK, /* in a system call that is not simulated, for too long */
    THREADS_RUN_ON /* for longer than anybody waits */
} threads_end;

/* The process is new, and only its first thread is there. */
void threads_begin(program *p);
/* Lets them run until all wait, but at most for `patience_s` seconds of the machine. `owner`,
 * `wake`: see program_continue(). */
threads_end threads_run(program *p, int owner, int patience_s, int64_t *wake);
void threads_kill(program *p);
/* Makes the program end for this reason, which it then owns. */
void threads_abort(program *p, char *reason);
/* Lets the thread run; `until_end_of_call`: only to the end of the call before which it stands. */
void thread_continue(thread *t, bool until_end_of_call);

/* ---- program.c */
/* Takes what the program has written. Returns false if it is too much. */
bool program_collect(program *p);
/* Adds a line of dasim to its standard error, after all that it has written until now. */
void program_notice(program *p, const char *text);

#endif
