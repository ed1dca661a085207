/*
 * What a node can do, as numbers. A handler changes only its own node. So the same node in the same
 * state, with the same message, always does the same: its handler runs once, and from then on the
 * result is looked up.
 *
 * A number stands for everything that a node is (kernel/steps.h), together with its client: where
 * the client is in its program (clients.h), and which resources it holds.
 *
 * Time passes in ticks. It makes another node of each node: one whose timers expire earlier, and
 * whose stored times are longer ago.
 */
#ifndef DASIM_EXPLORE_NODE_STEPS_H
#define DASIM_EXPLORE_NODE_STEPS_H

#include "explore/led_terms.h"
#include "explore/client_program.h"
#include "explore/marks.h"
#include "explore/omissions.h"
#include "kernel/steps.h"

#include <glib.h>

typedef struct step_times {
    int64_t tick;       /* ns; 0: any time can pass between two steps */
    bool is_free;       /* if tick is 0: timers can expire at any moment, else there must be none */
    bool overtakes_own; /* in a run, events can come between two messages of a node to itself */
    bool delays_own;    /* in a run, time can pass before such a message arrives */
    uint32_t early_replies;   /* a bit for each node at which a reply can overtake such a message */
    int64_t memory;           /* ns: times that were stored longer ago are all the same */
    interval pause;           /* how long a node pauses, in ticks */
    struct time_watch *watch; /* of handlers in Lua; NULL: none */
    uint32_t in_c; /* a bit for each other component: only trials show what it does with times */
    bool shuffles; /* in a run, events of the same instant happen in any order */
    uint32_t instant_to[SEARCH_NODES_MAX]; /* see link_view */
} step_times;

/* Have the waiting messages of a node to itself begun to arrive? Nothing comes before those of its
 * first boot. */
enum { OWN_WAITS, OWN_ARRIVES, OWN_OF_START };

/* What a search must know about a node without looking into it. */
typedef struct node_view {
    uint64_t timers;  /* a bit for each timer that expires now, or can do so; at most 64 */
    uint32_t until;   /* at least so many ticks until a timer expires; UINT32_MAX: none is armed */
    interval client;  /* time until the client acts */
    uint32_t held;    /* a bit for each resource that the client holds */
    uint32_t reads;   /* the same for those that it holds or requests as a reader */
    uint32_t stray;   /* the same for those that it was granted without a request */
    uint32_t writes;  /* those of `held` and `stray` that it does not hold as a reader */
    uint32_t action;  /* node_input: what the client does next; 0: nothing, or it waits */
    uint32_t actions; /* it does one of so many inputs, from `action` on */
    uint32_t current; /* index in its program: what it does next, or for which answer it waits */
    uint32_t tag;     /* that its next request() to a memory would get */
    bool waits;       /* for an answer */
    bool is_granted_twice; /* it was granted a resource that it already had */
    bool is_up, is_paused;
    interval resumes;  /* time until it resumes, if it is paused */
    bool has_own;      /* messages to itself wait until it has handled other things */
    uint8_t takes_own; /* OWN_... */
    bool lets_request; /* a request of at() can come before the next of these messages */
    bool is_outside;   /* a field exceeds its bound */
    bool has_called;   /* the client has called an election, and learned of no leader since */
    uint8_t leader;    /* that the node names: its ID + 1; 0: none */
    uint32_t doubts;   /* for node_steps_doubts() */
    led_terms led;
} node_view;

/* What a node may have only if no other node has it. */
typedef struct node_rights {
    uint32_t held;    /* a bit for each resource */
    uint32_t writes;  /* those of them that it does not only read */
    uint32_t leads;   /* 1: without a term */
    uint32_t fencing; /* a bit for each fencing token: its number in `terms`, modulo 32 */
    uint32_t readable, writable; /* pages, as in node_marks */
} node_rights;

/* A declared field of which no value may be higher. */
typedef struct field_bound {
    uint32_t component, field; /* index in `stable` or `state` of the algorithm */
    bool is_stable;
    int64_t max;
} field_bound;

/* An input is the number of a message, or one of these. */
typedef enum node_input {
    INPUT_BOOT = 0x7F000000, /* higher than any number of a message */
    INPUT_CRASH,
    INPUT_RESTART, /* after a crash */
    INPUT_PAUSE,   /* the node does nothing more until it resumes */
    INPUT_RESUME,
    INPUT_ELECT,               /* the client calls an election */
    INPUT_LET_WAIT,            /* see node_steps_patient() */
    INPUT_OWN,                 /* the first of its waiting messages to itself arrives */
    INPUT_DOOM = 0x7F000010,   /* + moment of the next step at which the node crashes */
    INPUT_ACTION = 0x7F010000, /* + index in the program of the client */
    INPUT_TIMER = 0x7F018000,  /* + number of the timer */
    INPUT_TIME = 0x7F020000,   /* + number of ticks; only for steps of all nodes */
    INPUT_CALL = 0x7F100000    /* + number of a call of a process, see process_steps.h */
} node_input;

typedef struct node_output {
    uint32_t to, message; /* number of the message */
} node_output;

/* A record of a step at which a property is checked. */
typedef struct step_moment {
    uint32_t facts;  /* of the same step, before it */
    uint32_t record; /* see judge_moment() */
    uint32_t node;   /* what the node is then, for node_steps_load_moment() */
    bool is_operation;
} step_moment;

/* The answer to a call of a process: its number, see process_steps.h. */
typedef struct node_answer {
    uint32_t process, answer;
} node_answer;

/* One possible result of a step. Several exist if the algorithm draws random numbers, or if the
 * node crashes with unsynced writes. */
typedef struct node_result {
    uint32_t node;              /* what the node is afterwards */
    uint32_t first, count;      /* of its outputs */
    uint32_t first_fact, facts; /* what the search remembers of the step */
    uint32_t first_moment, moments;
    uint32_t first_answer, answers; /* to processes of the node */
    uint32_t brief;                 /* see node_steps_brief_rights(); 0: none */
    bool has_own : 1;               /* it has sent itself messages */
    bool has_lost : 1;        /* messages, on links that lose all, or where there is no link */
    bool has_synced : 1;      /* its stable storage */
    bool crashes_between : 1; /* two events, and not within a handler */
    bool loses_unsynced : 1;  /* writes, in a crash */
    bool has_drawn : 1;       /* random numbers */
    bool is_sampled : 1;      /* not all values of these numbers were tried */
    uint8_t large_draws;      /* numbers with too many values (choices.h), modulo 256 */
    uint32_t triggers;        /* see node_steps_triggers() */
    uint32_t durations;       /* see node_steps_duration() */
    uint32_t next;            /* index of the next possible result; 0: this is the last */
} node_result;

/* The events of a step are its input, and then the messages of the node to itself. Each event has
 * EVENT_MOMENTS moments for a crash: before the first message of a handler, directly after it,
 * before the second one, and so on. If the event ends earlier, the node crashes before the next.
 * SYNC_MOMENT is before the first sync of the event. */
typedef struct node_crash {
    uint32_t moment;
    uint32_t result; /* index of the first one; in some of them, the node can still be up */
    uint32_t next;   /* index of the next crash; 0: this is the last */
} node_crash;
enum { SYNC_MOMENT = 200, EVENT_MOMENTS = 202, STEP_CRASHES_MAX = 250 };

static inline uint32_t crash_event(uint32_t moment)
{
    return moment / EVENT_MOMENTS;
}

static inline uint32_t crash_sends(uint32_t moment)
{
    return (moment % EVENT_MOMENTS + 1) / 2;
}

static inline bool crash_is_before_sync(uint32_t moment)
{
    return moment % EVENT_MOMENTS == SYNC_MOMENT;
}

static inline bool crash_is_immediate(uint32_t moment)
{
    return moment % 2 == 1;
}

static inline bool input_is_timer(uint32_t input)
{
    return input >= INPUT_TIMER && input < INPUT_TIME;
}

static inline bool input_is_time(uint32_t input)
{
    return input > INPUT_TIME && input < INPUT_CALL;
}

/* The index of the action in the program of the client, or UINT32_MAX: it is another input. */
static inline uint32_t input_action(uint32_t input)
{
    return input >= INPUT_ACTION && input < INPUT_TIMER ? input - INPUT_ACTION : UINT32_MAX;
}

enum { STEP_MUST_WAIT = INT32_MAX, CRASHES_UNKNOWN = INT32_MAX };

struct property_judge;
struct process_steps;
typedef struct node_steps node_steps;

/* `component`: the lock that the clients use. `clients`: their programs, one for each node; NULL:
 * there are none. `judge`: says what the search remembers; NULL: nothing. The world must be new; it
 * still belongs to the caller. */
node_steps *node_steps_new(world *w, uint32_t component, const client_program *clients,
                           const step_times *times, struct property_judge *judge);
void node_steps_free(node_steps *s);

/* Sets `is_outside` of all nodes. The bounds must exist as long as this. */
void node_steps_bound(node_steps *s, const field_bound *bounds, uint32_t count);

/* `must_stop` is called before each handler; NULL: nothing is. If it returns true, the step has no
 * result, and the search must end. */
void node_steps_limit(node_steps *s, bool (*must_stop)(void *context), void *context);

/* What the steps until now leave out: OMITS_... */
uint32_t node_steps_omissions(const node_steps *s);
/* The name of an answer with which a step has given up the request of a client, such as
 * "WRITE_UNCERTAIN"; NULL: none has. */
const char *node_steps_uncertain_answer(const node_steps *s);
/* The loss of the first message for which the topology has no link; number 0: there was none. */
record node_steps_without_link(const node_steps *s);
void node_steps_omit(node_steps *s, omission kind);

/* Do messages not say who has sent them? */
void node_steps_hide_senders(node_steps *s, bool are_hidden);
/* Nodes can start again after a crash. */
void node_steps_allow_restarts(node_steps *s);
/* The processes that make calls. */
void node_steps_serve(node_steps *s, struct process_steps *processes);
/* The component that names leaders to the clients. */
void node_steps_watch_leaders(node_steps *s, uint32_t component);

/* What a node is before its first boot. Only before the first step. */
uint32_t node_steps_start(node_steps *s, uint32_t id);

/* Only if process_steps_have_servers(). Valid until the next step. */
const struct node_doubts *node_steps_doubts(const node_steps *s, uint32_t node);

/* Inline, because a search asks for it forty times in each state. A node_steps begins with the
 * array of all views. */
static inline const node_view *node_steps_view(const node_steps *s, uint32_t node)
{
    return &g_array_index(*(GArray *const *)(const void *)s, node_view, node);
}

/* See marks.h; `wanted`: FOLLOW_... Only before the first step. */
void node_steps_follow(node_steps *s, uint32_t wanted);
const node_marks *node_steps_marks(const node_steps *s, uint32_t node); /* only if it follows any */
/* The node becomes a part of the world, until its next step. */
void node_steps_load(node_steps *s, uint32_t node);
/* What the node, or the message, is some ticks later if nothing happens. */
uint32_t node_steps_pass(node_steps *s, uint32_t node, uint32_t ticks);
uint32_t node_steps_pass_message(node_steps *s, uint32_t message, uint32_t ticks);
/* The node that will crash at this moment of its next step. If the step ends before, the node
 * is still up after it. */
uint32_t node_steps_doomed(node_steps *s, uint32_t node, uint32_t moment);
/* The node that will let the messages to itself wait that its next handler sends: in a run, they
 * arrive after everything else that is due at this instant. Otherwise they arrive at once. */
uint32_t node_steps_patient(node_steps *s, uint32_t node);
/* Only before the first step: it notes what nodes send while messages to themselves wait. */
void node_steps_show(node_steps *s);
/* A bit for each timer that the node with this ID has armed with 0 in any step so far. */
uint64_t node_steps_zero_timers(const node_steps *s, uint32_t id);
/* How often has the node sent this message since then, so that it cannot arrive before them? */
uint32_t node_steps_just_sent(node_steps *s, uint32_t node, uint32_t to, uint32_t message);
/* The index of the first way to crash within the step; 0: there is none. The others have the next
 * indices. CRASHES_UNKNOWN: see node_steps_problem(). */
uint32_t node_steps_crashes(node_steps *s, uint32_t node, uint32_t input);
const node_crash *node_steps_crash(const node_steps *s, uint32_t index);
/* The kinds of the records with which handlers of the step begin, a byte each: when() of a scenario
 * can count them. TRIGGERS_CRASH follows the one that must cause the crash. */
const uint8_t *node_steps_triggers(const node_steps *s, const node_result *r, uint32_t *count);
enum { TRIGGERS_CRASH = UINT8_MAX };
/* The index of the first possible result. 0: none, see node_steps_problem(); STEP_MUST_WAIT: the
 * node does not accept this message yet. */
uint32_t node_steps_take(node_steps *s, uint32_t node, uint32_t input);
/* Can the node handle this message now? Only selective algorithms let some messages wait. */
bool node_steps_accepts(node_steps *s, uint32_t node, uint32_t message);
/* Can such an answer be wrong? Then node_steps_problem() says why. */
bool node_steps_refuse_accepts(const node_steps *s);
/* What the node has received and lost again within the step, so that no state shows it. */
node_rights node_steps_brief_rights(const node_steps *s, const node_result *r);
bool node_steps_are_selective(const node_steps *s);
const node_result *node_steps_result(const node_steps *s, uint32_t index);
const node_output *node_steps_output(const node_steps *s, uint32_t index);
const node_answer *node_steps_answer(const node_steps *s, uint32_t index);
uint32_t node_steps_fact(const node_steps *s, uint32_t index); /* its number, see past.h */
const step_moment *node_steps_moment(const node_steps *s, uint32_t index);
/* The node becomes a part of the world as it is at this moment, until its next step. */
void node_steps_load_moment(node_steps *s, const step_moment *m, uint32_t id);

uint32_t node_steps_timers(const node_steps *s); /* of each node */
/* If timers expire at any moment: the duration with which the step arms this one, ns; else 0. */
int64_t node_steps_duration(const node_steps *s, const node_result *r, uint32_t timer);
/* Ticks until a timer of the node expires; INT64_MAX: it is not armed. */
int64_t node_steps_timer(node_steps *s, uint32_t node, uint32_t timer);
/* The token that this message hands on; NO_TOKEN: none. Only with FOLLOW_TOKENS. */
uint32_t node_steps_token(const node_steps *s, uint32_t message);
/* The same message as a copy, which does not hand on the token. */
uint32_t node_steps_copy(node_steps *s, uint32_t message);
/* The type of a message, and its body, which is valid until the next step. */
const void *node_steps_message(const node_steps *s, uint32_t message, uint32_t *component,
                               uint32_t *type, uint32_t *size);
uint64_t node_steps_memory(const node_steps *s); /* bytes */
/* Only 0 was tried for some random numbers, but their value matters: they can have more than 256
 * values, or a handler draws more than 32 of them. */
bool node_steps_are_partial(const node_steps *s);
/* The first such number, or that of STEP_NEEDS_DRAWN. */
typedef struct large_draw {
    int line;          /* 0: it is drawn in C */
    const char *timer; /* whose duration it is; NULL: none is known */
} large_draw;
large_draw node_steps_large_draw(const node_steps *s);
/* If each large number seems to be only the duration of a timer: a typical value of
 * the longest such timer, ns. Otherwise 0 or less. */
int64_t node_steps_drawn_timer(const node_steps *s);
bool node_steps_are_sampled(const node_steps *s);    /* a few values of such numbers were tried */
bool node_steps_fail_at_random(const node_steps *s); /* the failed step has drawn a number */
/* How many messages of its node to itself the failed step has included. The last one has failed. */
uint32_t node_steps_own_until_failure(const node_steps *s);

typedef enum step_problem {
    STEP_FINE,
    STEP_FAILED,        /* a module has failed, see world_failure() */
    STEP_NEEDS_TIME,    /* `tick` is 0, but it matters how much time has passed */
    STEP_NEEDS_TICK,    /* a timer expires between two ticks: `need` is its time, ns */
    STEP_NEEDS_DRAWN,   /* the same in a step that has drawn a number with too many values */
    STEP_COMPARES,      /* a handler compares durations that differ by `need` ns: no whole ticks */
    STEP_DIVIDES_AGE,   /* a handler divides an age by `need` ns: no whole ticks */
    STEP_NEEDS_MEMORY,  /* it matters how long ago a time is that is older than `memory` */
    STEP_NEEDS_START,   /* it matters when the run has begun: the clock modulo a period */
    STEP_NEVER_EXPIRES, /* a handler arms a timer for the end of time */
    STEP_LONG_DURATION, /* a field has a duration that looks like a time, see steps_is_time() */
    STEP_NEEDS_FIXED,   /* a handler compares its clock with `need`, a time since the start */
    STEP_USES_START,    /* a handler uses a time as a duration; `text` names the line */
    STEP_NEEDS_EARLY,   /* a handler does something else if its clock shows `need` ns */
    STEP_FAILS_LATE,    /* a handler fails with the clock of the search, but not at the start */
    STEP_DIVIDES_TIME,  /* a handler divides a time since the start */
    STEP_ENDLESS,       /* the node sends messages to itself without end */
    STEP_LOSES,         /* a process loses a resource, and would react to that */
    STEP_READS_TOKEN,   /* a process receives a fencing token, and would use it */
    STEP_HIDES_TIME,    /* a time is stored in another unit than ns, or not as a DASIM_TIME */
} step_problem;

/* Why a step is not possible. `need`: see STEP_NEEDS_TICK; `text`: where the time is stored. */
step_problem node_steps_problem(const node_steps *s, int64_t *need, const char **text);
/* After STEP_FAILED: how the step has used a time that is not that of a run. This can be the only
 * reason for the failure. `need` and `text` belong to this problem. STEP_FINE: it has not. */
step_problem node_steps_failure_doubt(const node_steps *s);

/* A bit for each component that has handled or indicated something in the steps until now. */
uint32_t node_steps_used(const node_steps *s);

/* The same for each component in C that has read its clock. */
uint32_t node_steps_readers_in_c(const node_steps *s);

/* Can a client get more grants than it has entries? It has begun an entry again after it lost a
 * resource, or has got a grant without a request. */
bool node_steps_have_extra_grants(const node_steps *s);

/* Returns false if the steps until now cannot form a part of a run that repeats, provided that no
 * time passes, and that a message arrives as it was sent, and only once unless a fault copies it.
 * It returns true after it has looked at `effort` steps without an answer. */
bool node_steps_may_repeat(const node_steps *s, uint64_t effort);

#endif
