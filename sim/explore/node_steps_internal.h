/* What node_steps.c shares with node_views.c and time_checks.c. */
#ifndef DASIM_EXPLORE_NODE_STEPS_INTERNAL_H
#define DASIM_EXPLORE_NODE_STEPS_INTERNAL_H

#include "base/map.h"
#include "explore/choices.h"
#include "explore/client_state.h"
#include "explore/judge.h"
#include "explore/node_desk.h"
#include "explore/node_steps.h"
#include "script/time_watch.h"
#include "explore/numbers.h"
#include "explore/process_steps.h"

#include <glib.h>

typedef struct message_head {
    uint32_t from, component, type;
    uint32_t token;                  /* 1 + the one that it hands on; 0: none */
    uint16_t seen[SEARCH_NODES_MAX]; /* see request_order */
} message_head;

struct node_steps {
    GArray *views; /* node_view, by number of a node. First: see node_steps_view() */
    world *world;
    uint32_t component; /* the lock */
    uint32_t election;  /* the component that names leaders; STACK_MAX: none */
    const client_program *clients;
    client client; /* of the node that makes a step */
    size_t size;   /* of a node with its client */
    numbers *nodes, *messages;
    numbers *rights; /* node_rights, see `brief` of a node_result */
    numbers *terms;  /* see led_terms; also fencing tokens, see node_rights */
    GArray *marks;   /* node_marks, by number of a node; empty if it follows none */
    mark_fields mark_fields;
    token_hands hands;   /* of the node that makes a step */
    GArray *own;         /* uint32_t: messages of this node to itself */
    GArray *sent;        /* node_output: other messages that cannot arrive before these, */
    bool sees_nodes;     /* which are only noted if this is true */
    uint64_t own_record; /* the SEND of the first one of `own`; 0: in an earlier step */
    guint before_own;    /* the `outputs` below this index were sent before it */
    bool has_own;        /* the step has sent some */
    numbers *waiting;    /* lists of them */
    uint64_t zero_timers[SEARCH_NODES_MAX]; /* see node_steps_zero_timers() */
    /* For each node, a bit for each timer that its first boot can arm, and for each type of message
     * (modulo 64) of each component that the first boot of another node can send to it. */
    uint64_t boot_timers[SEARCH_NODES_MAX], boot_messages[SEARCH_NODES_MAX][STACK_MAX];
    GArray *results;          /* node_result; the first is unused */
    GArray *outputs;          /* node_output */
    GArray *answers;          /* node_answer */
    GArray *facts;            /* uint32_t, see past.h */
    GArray *moments;          /* step_moment */
    numbers *then;            /* what nodes are at these moments, without their clients */
    uint32_t first_fact;      /* of the present step */
    property_judge *judge;    /* NULL: the search remembers nothing */
    process_steps *processes; /* NULL: none makes calls */
    node_desk *desks;         /* of the node that makes a step, by resource; after its client */
    node_doubts *doubts;      /* at the end of this block; NULL: there are no servers */
    numbers *all_doubts;      /* each node_doubts that a node has had */
    size_t desks_size;        /* bytes of this block */
    uint32_t desk_count;
    uint64_t tried_numbers;   /* how often handlers have run with other large random numbers */
    uint64_t aged_steps;      /* that were tried with other ages of their times */
    uint64_t scattered_steps; /* the same with irregular distances of their times */
    uint64_t early_steps;     /* the same with clocks at the start of a run */
    int64_t max_age;          /* of the times that such a step sees */
    uint32_t clock_readers;   /* a bit for each component, in the handlers of the step so far */
    uint32_t readers_in_c;    /* see node_steps_readers_in_c() */
    uint32_t with_times;      /* before the present step, see steps_with_times() */
    uint32_t lowest;          /* no component below this one has a record in it, so none has run */
    uint32_t reversed; /* the ties of the present step that get the other result, a bit for each */
    uint32_t used;     /* see node_steps_used() */
    bool fails_at_random;
    uint64_t course;      /* a checksum of what the last step has done on the way to its result */
    uint32_t own_handled; /* messages of the node to itself, in the present step */
    uint32_t own_until_failure;     /* see node_steps_own_until_failure() */
    bool has_extra_grants;          /* in any step so far */
    uint32_t omissions;             /* the same: OMITS_... */
    const char *uncertain_answer;   /* see node_steps_uncertain_answer() */
    record without_link;            /* see node_steps_without_link() */
    uint32_t doom;                  /* of the present step, see `client` */
    uint32_t events;                /* of the present step that have begun */
    bool loses_unsynced;            /* see node_result */
    bool crashes_between, has_lost; /* see node_result */
    GByteArray *triggers;           /* of the present step, see node_steps_triggers() */
    numbers *trigger_lists, *duration_lists;
    node_rights received;      /* in the present step */
    map known;                 /* node and input -> index of the first result */
    GArray *crashes;           /* node_crash; the first is unused */
    map crashes_of;            /* node and input -> 1 + index of the first one */
    map timeless;              /* node -> what it is if all its declared times are the same */
    map old_times;             /* node -> 1 + the count of its times whose age is not known */
    map accepted;              /* node and message -> 1: no, 2: yes */
    map later, later_messages; /* node or message, and ticks -> what it is then */
    GByteArray *buffer, *packed;
    char *unpacked[2]; /* a node, see node_steps_bytes() */
    choices choices;   /* of the step */
    large_draw large_draw;
    bool hides_senders, is_selective;
    bool restarts; /* nodes can start again */
    step_times times;
    const field_bound *limits; /* of declared fields */
    uint32_t limit_count;
    time_shift before,
        after; /* of a step: how it changes the times that its handler sees, and back */
    bool (*must_stop)(void *context); /* see node_steps_limit() */
    void *stop_context;
    step_problem problem;
    step_problem failure_doubt; /* see node_steps_failure_doubt() */
    int64_t need;
    char text[160];
};

/* The next steps happen in this world, which must be new. */
void node_steps_use_world(node_steps *s, world *w);
/* The first problem counts. */
void node_steps_refuse(node_steps *s, step_problem problem);
/* To be called for each indication of the lock, before the client handles it. */
void node_steps_note_grant(node_steps *s, uint32_t op, const dasim_lock *lock);
/* The token in such a message; NO_TOKEN: none, or the search does not follow tokens. */
uint32_t node_steps_token_in(const node_steps *s, uint32_t component, uint32_t type,
                             const void *body, size_t size);
const client_program *node_steps_program(const node_steps *s); /* of the present client */

/* What a node is, with its client. `which`: 0 or 1, valid until the next call with this one; a load
 * uses 0. */
const char *node_steps_bytes(node_steps *s, uint32_t node, uint32_t which);
/* What a node is begins with so many bytes for its clients. */
static inline size_t node_steps_head(const node_steps *s)
{
    return sizeof(client) + s->desks_size;
}
void node_steps_take_message(void *self, const sent_message *m);
/* What steps_shift_message() returns for a copy of the message. */
time_shift node_steps_scan_message(node_steps *s, uint32_t message, time_shift shift);
/* Does the node accept the message? If so, it handles it, unless `only_asks`. */
bool node_steps_step_message(node_steps *s, uint32_t message, bool only_asks);

/* node_own.c: the messages of the present node to itself. Before a step, those that wait are the
 * first ones of `own`. */
void node_steps_load_own(node_steps *s);
/* After the first handler of a step: notes what can happen in a run before the messages of its node
 * to itself arrive. `first`: its first output. */
void node_steps_note_before_own(node_steps *s, uint32_t input, guint first);
/* After a step: notes its timers of 0, and the events that a first boot schedules. */
void node_steps_note_events(node_steps *s, bool has_booted, guint first);
/* Its messages arrive, in the order of sending. */
bool node_steps_handle_own(node_steps *s, bool has_booted);
bool node_steps_handle_first_own(node_steps *s); /* the others still wait */
/* They wait. `first`: of the outputs of this step. */
void node_steps_save_own(node_steps *s, guint first);

/* node_crashes.c: before each event of a step. A doomed node crashes now, or within the event. */
void node_steps_begin_event(node_steps *s);
void node_steps_note_trigger(node_steps *s, const record *r);

/* node_calls.c: a process makes a call; a component answers one. */
bool node_steps_make_call(node_steps *s, uint32_t number);
void node_steps_note_lost_texts(node_steps *s); /* after a step; see hidden_races.h */
void node_steps_take_answer(node_steps *s, world *w, uint32_t component, uint32_t op,
                            const void *arg, size_t size);

/* The number of the node that makes a step, as it is in the world now. */
uint32_t node_steps_save(node_steps *s);
/* Would it return this number? That is faster, and makes no new number. */
bool node_steps_is(node_steps *s, uint32_t node);
/* Runs the handler of the present node. Returns false if the module fails. */
bool node_steps_run(node_steps *s, uint32_t input);

/* node_views.c: what the present node is. Refuses timers that the search cannot have. */
node_view node_steps_look(node_steps *s);

/* time_checks.c: returns what handlers in Lua have done with times since the last call. `is_on`: it
 * notes this for the next ones. */
time_watch node_steps_watch_times(node_steps *s, bool is_on);
/* The clocks of a search are not those of a run. Returns false, and sets the problem, if that
 * matters for what a handler in Lua has done. */
bool node_steps_check_start(node_steps *s, const time_watch *seen);
/* Can a comparison or a division change its result only at a whole tick? Otherwise it sets the
 * problem. */
bool node_steps_check_ticks(node_steps *s, const time_watch *seen);
/* Is the result `r` of a step right at any other time, too? If not, says why. */
bool node_steps_check_times(node_steps *s, uint32_t node, uint32_t input, const node_result *r,
                            bool has_read_clock);
/* A handler of the node has failed. If it could measure a duration that the search does not know,
 * the problem is this duration, and not the failure. */
void node_steps_note_failure(node_steps *s, uint32_t node, uint32_t input, bool has_read_clock);
/* Sets `failure_doubt`. `seen`: what handlers in Lua have done with times before the failure. */
void node_steps_doubt_failure(node_steps *s, const time_watch *seen);
/* Is the message for a component in C, and has it or the node a time whose age is not known? */
bool node_steps_see_old_times_in_c(node_steps *s, uint32_t node, uint32_t message);
/* Notes whether the result would be another one with other large random numbers. Returns false if
 * the module then fails. `course`: that of the step. */
bool node_steps_check_numbers(node_steps *s, uint32_t node, uint32_t input, node_result *r,
                              uint64_t course);

#endif
