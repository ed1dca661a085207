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
    WAIT_TIME,  /* only for the time `until` */
    WAIT_INPUT, /* for a line */
    WAIT_WORD,  /* until the word at `address` is not `value` any more */
    WAIT_CALL,  /* the call had no result yet: it is made again when another thread has run */
    WAIT_WATCH  /* the thread in which Go watches the others: see watch() in calls.c */
} wait_kind;

enum { SETS_MAX = 384 }; /* bytes of the descriptors of select() */

typedef struct thread {
    pid_t id, process;
    struct program *program;
    thread_state state;
    int signal;  /* that it receives when it continues */
    bool is_new; /* its first stop is still to come */

    wait_kind wait;
    system_call call;
    int64_t until;   /* for all kinds: PROGRAM_NEVER, or the time on the clock of the program */
    bool until_date; /* it waits for a date, so a step of the clock moves `until` */
    uint64_t address;
    uint32_t value;
    bool repeats;        /* WAIT_CALL: the same call is made again */
    uint64_t tried;      /* WAIT_CALL, WAIT_WATCH: `steps` of the program at that time */
    int64_t ahead;       /* WAIT_WATCH: by this time, its clock is fast */
    bool watches, slept; /* it is the thread that watches; it has slept before */
    char sets[SETS_MAX]; /* of select(), which changes them */
} thread;

struct program {
    pid_t process;
    int in, out, notes;       /* the ends of this process; `notes`: its standard error */
    int in_there;             /* the end of the program, to look at its flags */
    int64_t clock;            /* the time that the program sees, in ns; it never goes back */
    int64_t began;            /* `clock` at its start */
    int64_t stepped;          /* the sum of all steps of the node's clock; dates follow them */
    uint32_t looks;           /* at the clock, since it has continued */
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
    int status;   /* of waitpid() */
    char *ending; /* how it has ended, in words; NULL: not yet */
};

/* ---- calls.c. The thread stands still before a system call, or after one that was to be repeated.
 * These functions let it continue, or set what it waits for. */
void call_begins(thread *t);
void call_ends(thread *t);
/* The clock of the node has made a step of this size. */
void call_sees_step(thread *t, int64_t step);
/* Can a thread that waits continue now? If so, its next step is prepared. */
bool call_can_continue(thread *t);

/* ---- filter.c. In the new process: stops it before these calls. Returns false if Linux does not
 * allow that. */
bool filter_calls(void);

/* ---- threads.c */
typedef enum threads_end {
    THREADS_WAIT,  /* all of them */
    THREADS_ENDED, /* the program has ended */
    THREADS_RUN_ON /* for longer than anybody waits */
} threads_end;

/* The process is new, and only its first thread is there. */
void threads_begin(program *p);
/* Lets them run until all wait. `owner`, `wake`: see program_continue(). */
threads_end threads_run(program *p, int owner, int64_t *wake);
void threads_kill(program *p);
/* Lets the thread run; `until_end_of_call`: only to the end of the call before which it stands. */
void thread_continue(thread *t, bool until_end_of_call);

/* ---- program.c */
/* Takes what the program has written. Returns false if it is too much. */
bool program_collect(program *p);

#endif
