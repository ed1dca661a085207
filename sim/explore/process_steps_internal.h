/* What process_steps.c shares with process_objects.c. */
#ifndef DASIM_EXPLORE_PROCESS_STEPS_INTERNAL_H
#define DASIM_EXPLORE_PROCESS_STEPS_INTERNAL_H

#include "base/map.h"
#include "explore/numbers.h"
#include "explore/process_steps.h"
#include "script/scenario.h"

#include <glib.h>

typedef struct position {
    uint32_t process;
    uint32_t before, answer; /* the position and the answer that first led here; 0: the start */
    uint32_t opened;         /* on this way, the latest position after a new descriptor; 0: none */
    uint32_t known;          /* a bit for each component that the process has called */
    uint32_t woken_at;       /* it is a copy of this position, for a woken writer; 0: no copy */
    bool has_written;        /* the call is a further part of a long write */
    process_view view;
    char *words; /* "p:open("fifo")"; PROCESS_FAILS: the error; else NULL */
} position;

/* An answer that leads from one position to another; `to` is 0 if the process is then over. */
typedef struct process_move {
    uint32_t from, answer, to;
} process_move;

/* An answer, followed by its text. */
typedef struct process_answer {
    uint32_t op, kind; /* process_call_kind */
    dasim_call call;   /* `process` is 0 */
} process_answer;

/* How a process opens an object that is new. */
typedef struct opening {
    int64_t value; /* of a semaphore */
    uint32_t flags;
    bool is_known;
    bool is_disputed; /* it is opened with different values or options */
} opening;

struct process_steps {
    scenario *scenario;
    world *world; /* never started */
    uint32_t count;
    uint32_t nodes[SEARCH_PROCESSES_MAX], indexes[SEARCH_PROCESSES_MAX];
    uint32_t first[SEARCH_PROCESSES_MAX]; /* what it is at first, as a number */
    bool has_started[SEARCH_PROCESSES_MAX];
    uint32_t live[SEARCH_PROCESSES_MAX];      /* the position at which its function is; 0: none */
    uint64_t variables[SEARCH_PROCESSES_MAX]; /* see scenario_process_variables() */
    GByteArray *buffer;
    GArray *actions;   /* stays empty */
    GArray *positions; /* position; the first is unused */
    GArray *moves;     /* process_move */
    numbers *identities, *calls, *answers;
    numbers *names;      /* of objects: their node, kind and name */
    numbers *objects;    /* lists of open_object */
    numbers *words;      /* of the memory */
    numbers *improvised; /* see process_call */
    GArray *openings;    /* opening, by number in `names` */
    bool first_matters;  /* it matters which process opens an object first, */
    bool assumed_matter; /* and this was known when the search began */
    /* A process calls p:kill(). Then no call is private, and the end of a process is a step. */
    uint32_t killer; /* its index + 1; 0: there is none */
    bool assumed_kills;
    bool has_server, assumed_server;
    bool finds_races, has_plain_word;    /* a word is accessed that is not atomic */
    uint32_t made_room, lacked_room;     /* a bit for each node, see process_steps_note_room() */
    bool can_lose[SEARCH_PROCESSES_MAX]; /* see process_steps_note_loss() */
    uint64_t repeated; /* calls that processes have made again, to come back to a position */
    bool is_endless;
    map roles;     /* number in `names` -> object_roles */
    map after;     /* position and answer -> the process as a number */
    map sleeps;    /* see sleep_key() -> int64_t, ns; only if the process sleeps */
    int64_t slept; /* ns, since the latest answer that a process has received */
    char *warning; /* see process_steps_warning() */
    char error[400];
};

/* The number of a structure without padding, followed by a text. */
uint32_t process_number(process_steps *p, numbers *n, const void *head, size_t head_size,
                        const void *text, size_t size);
/* Runs the process again from its start, up to this position. */
void process_go_to(process_steps *p, uint32_t index);
/* What the process has open after an answer at this position. */
uint32_t process_objects_after(process_steps *p, uint32_t before, uint32_t answer);
/* The same for the resources that it holds. */
uint32_t process_held_after(const process_steps *p, uint32_t before);
/* For process_steps_roles(). */
void process_note_role(process_steps *p, const position *at);
void process_note_taking(process_steps *p, uint32_t before, uint32_t answer);
/* For the last position: sets `opened`, and what its view says about the peers of its call. */
void process_find_peers(const process_steps *p, position *at);
/* Sets `word`, `writes` and `is_private` of a position, from its call and what is open. */
void process_find_access(process_steps *p, process_view *v);

/* See `improvised` of process_call. */
uint32_t process_improvised(process_steps *p, uint32_t objects, const process_call *c);
/* See `converts` of process_call. */
bool process_converts_lock(const process_steps *p, uint32_t objects, const process_call *c);

/* Does the process open an object next whose value or options depend on its creator? */
bool process_opens_disputed(process_steps *p, const process_view *v);
/* The mutex that it locks next, or tries to lock: its number in `names`; 0: none. */
uint32_t process_wanted_mutex(const process_steps *p, const process_view *v);
/* The monitor whose condition it signals next, or waits for: likewise. 0 also if a wait can end
 * without a signal. `is_inside`: the process has locked it. */
uint32_t process_signal_monitor(const process_steps *p, const process_view *v, bool *is_inside);
/* Does it end or close something next, only in a shared memory, and while it holds no lock? */
bool process_only_closes(const process_steps *p, const process_view *v);
/* Is a mutex locked in both of these lists of open objects? */
bool process_hold_same_mutex(const process_steps *p, uint32_t objects, uint32_t others);

#endif
