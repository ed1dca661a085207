/* The inside of faults. Private to fault.c, the files below and missed.c. */
#ifndef DASIM_DRIVE_FAULT_INTERNAL_H
#define DASIM_DRIVE_FAULT_INTERNAL_H

#include "drive/fault.h"

#include "base/access_tags.h"

#include <glib.h>

/* For world_choose(); README.md says which numbers are in use. */
enum {
    PURPOSE_EVERY = PURPOSE_DRIVER + 16,
    PURPOSE_TARGET,
    PURPOSE_GROUP,
    PURPOSE_HANDLER,
    PURPOSE_AFTER,
    PURPOSE_LASTS,
    PURPOSE_RULE_DELAY,
    PURPOSE_RULE_HIT
};

/* The nodes of the event that triggered a fault; NOBODY: there is no such node. */
typedef struct occasion {
    uint32_t self, sender, receiver;
} occasion;

extern const occasion no_occasion;
occasion occasion_of(const record *r);

/* ---------------------------------------------------------------------------------- match.c */

/* A pattern, and for each component which types have its name, as bits: `known` says which types
 * below 64 were compared, `matching` the result. */
typedef struct matcher {
    event_pattern event;
    uint64_t known[STACK_MAX], matching[STACK_MAX];
    /* The node whose handler runs, if it had the role `from` before; otherwise NOBODY. */
    uint32_t had_role;
} matcher;

void matcher_init(matcher *m, const event_pattern *event);
/* Receives each record, after matcher_counts(), if the pattern has a role. A handler can give its
 * role up, as when it passes a token on; its messages are still from this role. */
void matcher_follow_role(matcher *m, const faults *f, const record *r);
/* The kind of the record must be that of the pattern. */
bool matcher_matches(matcher *m, const faults *f, const world *w, const record *r);
/* Returns true if the record matches and is one of those that count. Its kind must be that of the
 * pattern. *count is the number of matching records so far. *matched_at also gets the time of a
 * record that only lacks the `body`: as long as such records come, the awaited one can follow. */
bool matcher_counts(matcher *m, const faults *f, const world *w, const record *r, uint64_t *count,
                    int64_t *matched_at);

/* ----------------------------------------------------------------------------------- the state
 * It contains no pointers, so that it is saved and restored with the world. */

/* An alarm of the driver; act.c describes the data of an end. */
typedef struct planned_end {
    int64_t at;
    uint64_t data;
} planned_end;

/* The state of a fault or a message rule. */
typedef struct fault_progress {
    uint64_t count;              /* times that it happened; with a pattern: matching records */
    int64_t matched_at;          /* see matcher_counts(); also after faults_stop() */
    uint64_t draws;              /* n of its random draws of targets */
    int64_t changed_at;          /* of its last occurrence; 0 if that has changed nothing */
    uint64_t lasts_draws;        /* n of its random draws of `lasts` */
    int64_t last_drawn_end;      /* the latest end that they have given; 0: none */
    uint64_t delays;             /* of a fault with a delay: the actions that it has planned */
    int64_t first_due, last_due; /* the earliest and the latest of their times; 0: none */
    uint64_t alarms;             /* that have led to its action */
    uint64_t requests, made; /* of ACTION_REQUEST: all, and those that their node has received */
    uint32_t effect;         /* fault_effect; not of a message rule */
    uint32_t member;         /* of a partition, for which it has found no node: index in `chosen` */
    uint32_t from, to;       /* the nodes of EFFECT_NO_LINK */
    uint64_t is_left_out;    /* it would have happened after faults_stop() */
    int64_t first_end;       /* by `lasts`, of its first occurrence; 0: none */
    int64_t early_repair;    /* planned time of its first occurrence, if that was at the stop */
    planned_end end;         /* the same of its last occurrence */
    uint64_t first_hit, last_hit; /* of a message rule: SEND records; 0: none */
    uint64_t hits, spared;        /* of the messages that the rule counts from its `nth` on */
    uint64_t wasted;              /* messages that the rule has hit, and that were lost anyway */
    uint64_t unchanged;           /* messages that a change() has hit, and that had its values */
    uint64_t has_missed_loss; /* of a crash that loses stable storage: a node was down already */
    uint64_t has_seen_short;  /* of change(): a matching message has lacked one of its fields */
} fault_progress;

enum {
    END_CRASH = 1,
    END_PAUSE,
    END_SLOW,
    END_CUT,
    END_PARTITION,
    CLIENT_REQUEST,
    END_DISK,
    END_DRIFT,
    END_QUALITY,
    DELAYED_ACTION
};

/* If faults of the same kind overlap, the node recovers or resumes when the last one ends. */
typedef struct node_mark {
    int64_t until[END_DRIFT + 1]; /* planned ends; 0: none. Node 0 has that of the partition */
    int64_t drift_after;          /* ppb of its clock after END_DRIFT */
    int64_t down_for;             /* duration of a planned crash in a broadcast; 0: no end */
    int64_t started_at;           /* its last boot; only for fault_watch_handlers() */
    uint32_t in_broadcast;    /* a crash in its next broadcast is planned: fault_index_of() + 1 */
    uint32_t requests;        /* of ACTION_REQUEST, whose alarms are pending */
    access_tags tags;         /* of such requests to a memory */
    uint32_t acquires, holds; /* bit resource % 32: a request() has asked for it; it is granted */
    uint32_t waits;           /* such requests for a resource that are not granted yet */
    uint32_t questions;       /* requests to a service of the user that lack their answer */
    uint32_t leads;           /* a bit for each election whose last LEADER names this node */
} node_mark;

typedef struct fault_state {
    uint64_t done;
    uint64_t groupings;          /* n of the random draws of groups */
    uint64_t qualities;          /* number of changes of links so far that have an end */
    uint64_t first;              /* 1 + faults_first(); 0: nothing has happened yet */
    int64_t last_end;            /* time of the last end so far */
    uint64_t questions, answers; /* to a service of the user, except those that a crash has ended */
    int64_t unanswered_since;    /* the last of them that was made while none was pending */
    uint64_t own_requests, news; /* all requests to such a service, and its other indications */
    uint64_t stop_record;        /* the last record before the end of the first faults_stop() */
    int64_t stopped_at;          /* the time of that call */
    uint32_t last;               /* TARGET_LAST: ID + 1; 0: there was none yet */
    uint32_t stopping, stopped;  /* see faults_stop() */
    /* Faults, rules, faults_act(). Then the node_mark of each node. Then, for each node and
     * election, the term of its last indication LEADER. */
    fault_progress progress[];
} fault_state;

/* A request of a client that an alarm refers to. */
typedef struct kept_request {
    client_request request;
    uint32_t fault; /* that makes it: fault_index_of() */
} kept_request;

/* The request that a fault has made last. It matters only during its event. */
typedef struct made_request {
    uint64_t event; /* world_events() */
    uint32_t node, component, op;
    int line;
} made_request;

/* The actions of one kind in one line that functions give to act(), as if they were a fault.
 * They are only for the verdicts and remarks, and so not part of the saved state. */
typedef struct action_line {
    fault fault;
    fault_progress progress;
    int64_t slowness_max; /* of action_slowness() */
} action_line;

struct faults {
    faults_config config;
    world *world;
    uint32_t driver; /* ID in the world */
    bool has_role_patterns;
    uint32_t elections;   /* a bit for each component that is one; 0 if no action needs them */
    uint32_t election;    /* the one of world_component(); STACK_MAX: none */
    uint32_t in_handlers; /* 1 + the index of the fault that has `in_handlers`; 0: none */
    GArray *requests;     /* kept_request: those that alarms refer to by their index */
    made_request last_made;
    uint32_t acting;        /* during faults_act(): index in `action_lines` */
    GArray *action_lines;   /* action_line */
    planned_end newest_end; /* of fault_end_after(); used only during an action */
    late_action late_repair,
        late_timing;       /* the first that can end an outage, and the first other */
    int late_release_line; /* of an act() that would have released a lock after the stop */
    prolonging last_prolonging;
    const action *link_action; /* see faults_link_action() */
    GHashTable *request_index; /* index + 1 by the address of the fault or the argument */
    /* The number of each fault for its random draws and alarms, and the fault of each number; see
     * number_faults(). */
    uint32_t *numbers, *with_number;
    uint32_t *trigger_numbers; /* for the draws of times: equal for faults that share a trigger */
    matcher *matchers;         /* of the faults, then of the rules */
    uint32_t *by_kind;         /* faults with TRIGGER_WHEN, sorted by kind of record */
    uint32_t kinds[RECORD_KINDS + 1]; /* where those of each kind begin in `by_kind` */
    uint16_t *groups;                 /* buffer for random groups */
    GArray *posted;                   /* by the present event, see fault.c */
    uint64_t posted_in;               /* number of events before that one */
    const fault *endless;             /* see faults_endless() */
    GArray *log;                      /* see faults_log(); NULL: none */
    GPtrArray *logged_groups;         /* of the partitions in it */
};

fault_state *fault_state_of(const faults *f, const world *w);
/* Counts a fault that only makes an earlier one last longer, because it writes no record. */
void fault_note_prolonging(faults *f, const world *w, prolonged_kind kind, uint32_t node,
                           uint32_t peer);
void fault_note_time(const faults *f, const world *w); /* for faults_first() */
int64_t fault_first_time(const faults *f, uint32_t i); /* can be after its `until` */
/* Time of repetition `n` = 0, 1, ... of fault `i`, if the one before is at `from`; -1: none. */
int64_t fault_repeats_at(const faults *f, world *w, uint32_t i, int64_t from, uint64_t n);
/* A when() or a rule waits for a later record, and one has matched after the time `recently`.
 * `i`: index in `progress`. */
bool fault_comes_nearer(const faults *f, uint32_t i, int64_t recently);
/* Has its time `since` come, and before faults_stop()? */
bool rule_has_begun(const message_rule *rule, const fault_state *s, int64_t now);
/* The time in ns that the action adds to each step of a node or to each sync. */
int64_t action_slowness(const action *a);
/* Is it recover(), resume(), mend() or heal()? */
bool action_only_repairs(const action *a);
/* Can the action end an outage that exists now? */
bool fault_is_needed(const faults *f, const action *a);
/* For faults_late_repair(). */
void fault_keep_late(faults *f, const action *a, late_action late);
void fault_note_late_action(faults *f, const action *a);
/* Can a further record trigger an action that ends one of `outages` or repairs the timing, or
 * with NULL any action? */
bool fault_can_react(const faults *f, const GArray *outages);
/* False only for a call() whose function cannot reach act(). */
bool action_can_act(const faults *f, const action *a);

/* ------------------------------------------------------------------------------------ act.c */

#define ID_BITS 30
#define ID_MASK ((UINT32_C(1) << ID_BITS) - 1)

/* Sets the alarm for the end of a fault; act.c describes `kind`, `a` and `b`. */
void fault_end_after(faults *f, world *w, int64_t lasts, unsigned kind, uint32_t a, uint32_t b);
/* The end that is planned for `until` (0 or INT64_MAX: none) is no longer needed. */
void fault_cancel_end(faults *f, world *w, int64_t until);
/* The present end of the fault that this ALARM_END, set for `at`, is about. */
int64_t fault_end_time(const faults *f, int64_t at, uint64_t data);

/* `end` is the last one that the action has planned. Returns false if repairs or other faults have
 * replaced its ends at all of its nodes or links. */
bool fault_awaits_end(const faults *f, const action *a, planned_end end);

/* What the data of an alarm stand for. */
typedef enum alarm_kind { ALARM_FAULT, ALARM_END, ALARM_REQUEST } alarm_kind;
alarm_kind alarm_kind_of(uint64_t data); /* for ALARM_FAULT, see fault_of_alarm() */

/* Performs the action. `who`: whose random draws (number of the fault). */
void fault_act(faults *f, world *w, const action *planned, const occasion *event, fault_progress *p,
               uint64_t who);
void fault_end(faults *f, world *w, uint64_t data);
/* Can the alarm, which is not stale, end this outage? */
bool fault_end_is_of(uint64_t data, const outage *o);
/* See faults_log(). It leaves out the actions of functions, which have no fault. */
void fault_log(faults *f, int64_t at, const action *a, uint64_t who);
/* The node, which is up, will crash within a handler. `index`: see fault_index_of(). */
void fault_plan_crash(faults *f, world *w, const action *a, uint32_t node, uint32_t index);
/* A node has crashed. If this was a planned crash in a broadcast, its end is planned now. */
void fault_crashed(faults *f, world *w, uint32_t node);
bool action_has_end(const action *a);
node_mark *fault_mark_of(const faults *f, world *w, uint32_t node);
void fault_had_effect(fault_progress *p, fault_effect effect);

/* --------------------------------------------------------------------------- fault_alarms.c */

/* Sets the alarm for fault `i`, which has a delay, and whose event has just happened. */
void fault_delay(faults *f, world *w, uint32_t i, const occasion *event);
/* The index of the fault that an ALARM_FAULT starts. */
uint32_t fault_of_alarm(const faults *f, uint64_t data);
/* Counts an ALARM_FAULT in the progress of its fault, and performs the action. */
void fault_act_at_alarm(faults *f, world *w, uint64_t data);

/* ---------------------------------------------------------------------------- act_targets.c */

/* Determines the node of a target; false: there is none. TARGET_ANY gives NOBODY, which means all
 * nodes. */
bool fault_find_target(const faults *f, world *w, const action *a, const target *t,
                       const occasion *event, uint32_t except, fault_progress *p, uint64_t who,
                       uint32_t *node);
/* For TARGET_ROLE in a pattern, where each node with the role counts. NOBODY has no role. */
bool fault_node_has_role(const faults *f, const target *t, uint32_t node);
/* The record is an indication of one of the `elections`. */
void fault_elected(faults *f, world *w, const record *r);

/* --------------------------------------------------------------------------- act_requests.c */

/* Is it a RELEASE that another client can wait for, or a request to a service of the user? */
bool action_can_end_wait(const faults *f, const action *a);
/* Sets the alarm for a request, if the node is up. */
void fault_request(const faults *f, world *w, uint32_t node, const client_request *r,
                   fault_progress *p);
/* The index under which a later effect of an action counts: that of `p` in `progress`, or for
 * faults_act() one that stands for its line. */
uint32_t fault_index_of(const faults *f, const world *w, const fault_progress *p);
fault_progress *fault_progress_at(const faults *f, const world *w, uint32_t index);
uint32_t fault_progress_count(const faults *f);
/* The fault with such an index; NULL: it is a message rule. */
const fault *fault_at(const faults *f, uint32_t i);
int fault_line_at(const faults *f, uint32_t index); /* not of a message rule */
/* At the alarm of a request. `index`: in `requests`. */
void fault_make_request(faults *f, world *w, uint32_t node, uint32_t index);
/* on_indication of the driver. */
void fault_indicated(void *self, world *w, uint32_t node, uint32_t component, uint32_t op,
                     const void *arg, size_t size);

/* ------------------------------------------------------------------------------ act_links.c */

bool action_is_on_links(const action *a);
/* NOBODY is any node. */
bool fault_has_link(const world *w, uint32_t from, uint32_t to);
void fault_act_on_links(faults *f, world *w, const action *a, uint32_t from, uint32_t to);

/* ------------------------------------------------------------------------------ shortened.c */

/* The fault has planned this end, unless its time is 0. */
void fault_note_end(fault_progress *p, planned_end end);
/* Before the stop, after which all ends look as if they were replaced. */
void fault_forget_replaced_ends(faults *f);
/* The present qualities of links: a GArray of link_rule, to be freed. */
GArray *fault_link_rules(const faults *f);
/* After the stop, for faults_late_repair(). `rules`: fault_link_rules() before the stop. */
void fault_note_shortened_help(faults *f, const GArray *rules);

/* ------------------------------------------------------------------------ handler_crashes.c */

/* For each record, if a fault has `in_handlers`. */
void fault_watch_handlers(faults *f, world *w, const record *r);

#endif
