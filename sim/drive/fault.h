/*
 * Faults as data, and the driver that causes them.
 *
 * A fault consists of a trigger (a time, a period or an event), an action (crash, cut, ...) and its
 * targets (a node, a role, a random node, the sender of a message, ...). Because it is data, it can
 * be printed again as a scenario, swept and shrunk.
 */
#ifndef DASIM_DRIVE_FAULT_H
#define DASIM_DRIVE_FAULT_H

#include "drive/load.h"
#include "kernel/unrecorded.h"
#include "kernel/world.h"

#include <glib.h>

typedef enum target_kind {
    TARGET_NODE,     /* the node with ID `number` */
    TARGET_ANY,      /* every node */
    TARGET_ROLE,     /* the lowest live node that has `role` (value `number`) at that time */
    TARGET_RANDOM,   /* a random live node; for recover() a node that is down, for resume() a paused
                      * node. As the second end of a link it differs from the first */
    TARGET_SENDER,   /* of the message of the event */
    TARGET_RECEIVER, /* of the message of the event */
    TARGET_SELF,     /* the node of the event */
    TARGET_LAST      /* the target of the previous fault, as in recover(last()) */
} target_kind;

typedef struct target {
    target_kind kind;
    uint32_t number;
    const char *role;
    const char *owner;     /* the name of the only component whose role counts; NULL: all count */
    uint32_t component;    /* the index of the owner */
    const uint32_t *among; /* TARGET_RANDOM: the `number` nodes that it can be; NULL: all nodes */
} target;

/* Can the target ever stand for this node? NOBODY is any node. */
bool target_can_be(target t, uint32_t node);

typedef enum action_kind {
    ACTION_CRASH,     /* who; lose_stable, sector; in_broadcast, sends, immediately, before_sync */
    ACTION_RECOVER,   /* who; also starts a node that joins late */
    ACTION_PAUSE,     /* who */
    ACTION_RESUME,    /* who */
    ACTION_SLOW,      /* who; amount: ns that each message or timer takes */
    ACTION_CUT,       /* who -> whom, one way; `both` for both ways */
    ACTION_MEND,      /* ends a cut */
    ACTION_PARTITION, /* groups */
    ACTION_HEAL,      /* ends all cuts and partitions */
    ACTION_QUALITY,   /* the links who -> whom get `quality` */
    ACTION_STEP,      /* moves the clock of `who` by amount ns */
    ACTION_DRIFT,     /* the clock of `who` drifts by amount ppb */
    ACTION_REQUEST,   /* `who` receives `request`, as from a client */
    ACTION_KILL,      /* kills the processes with the name `process` */
    ACTION_CALL,      /* calls `function` of the scenario */
    ACTION_DISK,      /* dasim_sync() of `who` fails or takes time, as `disk` says */
    ACTION_KINDS
} action_kind;

/* A request to a component. The argument has the form that its algorithm declares. */
typedef struct client_request {
    uint32_t component, op, size;
    const void *argument; /* identifies the request, also if it has no bytes. Lives as long as the
                           * faults */
    const struct shape *shape; /* of the argument, to write it as Lua; needed if it has bytes */
} client_request;

/* A member of a group of a partition that is not given by its ID. */
typedef struct partition_member {
    target who;
    uint16_t group;
} partition_member;

typedef struct action {
    action_kind kind;
    target who, whom;
    stable_loss lose_stable;
    uint32_t sector; /* see world_set_sector() */
    disk_config disk;
    bool both, in_broadcast;
    uint32_t sends;
    bool immediately;  /* with in_broadcast: directly after the last of `sends` messages */
    bool before_sync;  /* with in_broadcast: before the next sync, instead of a message */
    bool keeps_larger; /* DRIFT: a clock that drifts more than `amount` does not change */
    bool tests_disk;   /* CRASH of one node: if it has a disk, it loses its unsynced writes */
    int64_t amount;
    int64_t lasts; /* ns until the fault ends; 0: it does not end */
    /* Unless this is fixed, each occurrence draws its `lasts` from it. Until then, `lasts` is 1. */
    distribution random_lasts;
    const uint16_t *groups; /* PARTITION: by node; NULL: two random groups */
    /* PARTITION: these nodes leave their group in `groups`. A random one is taken from the group
     * `others`, which has the nodes that the scenario does not name. */
    const partition_member *chosen;
    uint32_t chosen_count;
    uint16_t others;
    /* ACTION_QUALITY: arguments of world_set_quality(). */
    link_quality quality;
    uint32_t quality_mask;
    int function;
    client_request request;
    char process[PROCESS_NAME_SIZE];
    int line; /* in the scenario */
} action;

/* Does it set clocks, latencies, rates, or the speed of a node or a disk for good? */
bool action_sets_timing(const action *a);

typedef enum trigger_kind {
    TRIGGER_AT,    /* once, at `at` */
    TRIGGER_EVERY, /* at `at`, then again after each `every`, until `until`, at most `times` */
    TRIGGER_WHEN,  /* at the records that match `event`, or `after` them */
} trigger_kind;

/* Values for some fields of a body: the bits of `mask` in `value`. Both have `size` bytes. */
typedef struct body_values {
    const unsigned char *value, *mask; /* NULL: there are no values */
    uint32_t size, component;          /* whose bodies have these fields */
    uint32_t size_min;                 /* a shorter body lacks one of the fields */
    const struct body_values *next;    /* for another component with such a body; NULL: none */
} body_values;

/* The records that a trigger or a rule waits for. */
typedef struct event_pattern {
    record_kind kind;        /* RECORD_RECEIVE, RECORD_SEND, RECORD_INDICATION, ... */
    const char *type;        /* name of the message, operation or timer; NULL: any */
    target from, to;         /* sender (or node) and receiver: TARGET_NODE, _ANY or _ROLE */
    uint64_t nth;            /* the first matching record that counts; 1: the first of all */
    uint64_t times;          /* how many records count from there; UINT64_MAX: all */
    const char *line_type;   /* of a message of a program: `type` in its JSON body; NULL: any */
    const body_values *body; /* that the record must have; NULL: any */
    const char *body_text;   /* the same as Lua: { term = 2 } */
    bool body_has_time;      /* one of its fields is a time or a stamp */
} event_pattern;

enum { LINE_TYPE_SIZE = 128 }; /* bytes of a line_type, with its zero byte */

bool pattern_has_role(const event_pattern *event);
/* Has the record the line_type and the body of the pattern? It must have its `type`. */
bool pattern_fits_content(const event_pattern *event, const record *r);

typedef struct fault {
    trigger_kind trigger;
    int64_t at, until; /* until: INT64_MAX: no end */
    distribution every;
    bool draw_first; /* TRIGGER_EVERY: the first one also comes after `every`, not at `at` */
    uint64_t times;
    event_pattern event;
    distribution after; /* TRIGGER_WHEN: ns from the record to the action; fixed 0: no delay */
    /* It is a further action of the trigger of the fault before it, and has the same times. */
    bool shares_trigger;
    action action;
    /* Only for the crashes of drive/chaos.h: until `until`, a node also tries to crash within a
     * handler, at one of so many instants at which it is active. 0: never. */
    uint32_t in_handlers;
    /* Only for drive/chaos.h: so many faults before this one were left out. It has the random draws
     * that it would have with them. */
    uint32_t omitted_before;
    int line; /* in the scenario, for messages */
} fault;

/* A fault can have a delay only if its index and the number of nodes are at most these. */
enum { DELAYED_FAULTS_MAX = (1 << 18) - 1, DELAYED_NODES_MAX = (1 << 21) - 1 };

bool fault_has_delay(const fault *t);
/* Is its period or its delay drawn from the seed? */
bool fault_has_random_times(const fault *t);
/* Can its times, its length or its nodes be drawn from the seed? */
bool fault_is_random(const fault *t);

/* Delays, drops, duplicates or changes the messages that match. With such rules a scenario can
 * force a particular interleaving. event.kind is RECORD_SEND. */
typedef struct message_rule {
    event_pattern event;
    interception what;
    /* Unless this is fixed, each message draws its delay from it, or that of its copy. In `what`,
     * this delay is 1. */
    distribution random_delay;
    body_values change;
    /* The rule sees only messages that are sent from `since` on, and before `until` (0: no end). */
    int64_t since, until;
    /* It spares each message that it counts with this probability, in units of 2^-64. */
    uint64_t spares;
    int line;
    uint32_t faults_before; /* the scenario lists so many of faults_config.faults before it */
} message_rule;

/* Once it has begun, does the rule hit all matching messages for ever? */
bool rule_is_permanent(const message_rule *rule);

typedef struct faults_config {
    const fault *faults;
    uint32_t fault_count;
    const message_rule *rules;
    uint32_t rule_count;
    void (*call)(void *context, world *w, int function); /* for ACTION_CALL */
    void *context;
    /* Returns the name of the message, operation or timer of a record. Not to be freed. */
    const char *(*type_name)(const world *w, const record *r);
    /* For ACTION_KILL. Returns the node of the first process that it has killed, or NOBODY. */
    uint32_t (*kill)(void *context, world *w, const char *process);
    bool has_clients;                             /* a workload or processes make requests, too */
    bool has_functions;                           /* of the scenario, which can call faults_act() */
    bool on_can_act;                              /* a function for on() can reach act() */
    bool (*can_act)(void *context, int function); /* of an ACTION_CALL; NULL: none can */
    bool calls_can_set_timing;                    /* those that can act: see action_sets_timing() */
    int64_t stop_before; /* faults_stop() comes before this time; 0: it is not known */
} faults_config;

typedef struct faults faults;

#define ROLE_LEADER "leader"
/* Returns true if the component is an election without a field with ROLE_LEADER. It has this role
 * nevertheless: on each node whose last indication LEADER names the node itself. */
bool faults_follow_election(const world_config *config, uint32_t component);

/* Registers a driver. `config` is copied, but not what it points to. */
faults *faults_new(world *w, const faults_config *config);
/* `f` belongs to a world into which the world of `before` was restored. Alarms in it refer to
 * client requests by their index. */
void faults_continue(faults *f, const faults *before);
void faults_free(faults *f);

/* From now on there are no new faults. Present faults whose end is planned, by `lasts` or by a
 * later repair at a given time, end now. Those without an end are permanent, and stay, as do
 * permanent rules that have begun. See also world_calm().
 * Returns the last time at which a fault has acted that would have gone on or happened again, apart
 * from the random losses of links and disks; -1: there is none. */
int64_t faults_stop(faults *f, world *w);

/* Time of the last fault, or end of a fault, that will certainly happen; -1: there is none. This
 * includes faults at a given time or after a past event, but not those that wait for an event or
 * repeat without limit.
 * The time can be in the past. From `stop_before` on, an action counts only if it can end a present
 * outage. */
int64_t faults_last(const faults *f);
/* The same without each call() that only watches. */
int64_t faults_last_change(const faults *f);

/* The same for faults that can give new work to clients that have all finished: an election and, if
 * a node is down, its recovery or a function of the scenario, which can start it. */
int64_t faults_last_work(const faults *f);
/* The same for requests alone, such as an election. */
int64_t faults_last_request(const faults *f);
/* As faults_last(), but without the faults of an endless every() or of a when(). */
int64_t faults_last_planned(const faults *f);
/* If a fault repeats without end: the time of the last of the other planned faults, or -1.
 * Otherwise INT64_MAX. */
int64_t faults_last_beside_endless(const faults *f);
/* Can a request of a fault be pending? Its node has not handled it yet, for example because of a
 * pause, or it has an answer. */
bool faults_request_waits(const faults *f, world *w);
/* Does a service of the user still owe answers to request()s, and has it given one since the last
 * call? `answers` is its count between the calls, and 0 at first. */
bool faults_are_being_answered(const faults *f, uint64_t *answers);
/* ns: since when it has owed at least one answer all the time; -1: it owes none. */
int64_t faults_unanswered_since(const faults *f);
/* The line of a request() that faults_stop() has left out, and that can end a wait: a RELEASE of a
 * holder, or a single request to a service that owes an answer. 0: there is none. */
int faults_left_out_request(const faults *f);
/* The count of its other indications, such as DELIVER. They could go on for ever, so only one for
 * each request() and node counts. */
uint64_t faults_news(const faults *f);
/* Can the scenario make a request(), in `faults` or with act()? */
bool faults_can_request(const faults *f);
/* Can a listed or random fault crash or pause this node? Calls of act() do not count. */
bool faults_can_stop_node(const faults *f, uint32_t node);
/* For observers: the line of the request() that writes the present record; 0: there is none. */
int faults_request_line(const faults *f, const record *request);

/* Is a fault planned after the time `from` that could let a process continue, or the recovery of a
 * node that is down? A repeated fault counts only before its first time. So does a when() or a
 * rule, if a record has matched its pattern after the time `recently`. */
bool faults_follow(const faults *f, int64_t from, int64_t recently);
/* After faults_stop(): could a further repetition of a fault restart this node, itself or by a
 * function that calls act()? */
bool faults_can_restart(const faults *f, uint32_t node);
/* Does a fault of the scenario begin at a given time in (from, until]? Repairs do not count, nor
 * does a call() that only watches. */
bool faults_begin_between(const faults *f, int64_t from, int64_t until);
/* Does a fault that faults_follow() means end this process? */
bool faults_end_process(const faults *f, int64_t from, int64_t recently, uint32_t node,
                        const char *name);
/* A fault that can end a present outage, or trigger its end: such a when(), or one that
 * faults_stop() has left out. NULL: there is none. */
const fault *faults_next_repair(const faults *f, int64_t recently);
typedef struct late_action {
    int line;   /* 0: there is none */
    int64_t at; /* simulated time */
    bool is_shortened;
} late_action;
/* The first action that could end an outage, but that faults_act() left out after the stop. With
 * `is_shortened`: one that had made links or a node better until faults_stop() ended it early. */
late_action faults_late_repair(const faults *f);
/* The present outages that nothing planned can end: a GArray of outage, to be freed. `is_cut`: the
 * run has ended early, so the event of each when() could still come. */
GArray *faults_permanent(const faults *f, bool is_cut);

/* Number of records that faults and rules have counted while they wait for a later one, as in
 * nth(1000). It rises as long as such a fault comes nearer. */
uint64_t faults_awaited(const faults *f);
/* Number of messages so far that were hit by rules that are not permanent, as with nth(1, 1000).
 * While it rises, a later repetition can have another result. */
uint64_t faults_series_hits(const faults *f);

/* One of the faults that trigger each other without end at the same time. This has stopped the
 * world. NULL: there is none. */
const fault *faults_endless(const faults *f);

/* Number of faults that have changed something. Calls, elections and ends of faults do not
 * count. */
uint64_t faults_done(const faults *f, const world *w);

unrecorded_faults faults_unrecorded(const faults *f);

/* When an action or a message rule first had an effect, or made a request; -1: never. */
int64_t faults_first(const faults *f);

/* The most that a fault has done, from the least. */
typedef enum fault_effect {
    EFFECT_NONE,       /* its time or its event did not come */
    EFFECT_NO_TARGET,  /* it found no node or process */
    EFFECT_NO_PEER,    /* it found no node for the other end of the link */
    EFFECT_NO_LINK,    /* the topology has no link between its nodes */
    EFFECT_NO_CHANGE,  /* the node was down already, ... */
    EFFECT_IS_PENDING, /* a crash waits for a handler that sends enough, a request for its node */
    EFFECT_REPLACED,   /* such a crash was replaced by another crash of its node */
    EFFECT_NO_SYNC,    /* it needs a disk, but no algorithm has used one */
    EFFECT_IDLE_DISK,  /* disks are in use, but its node has not synced while it lasted */
    EFFECT_SPARED,     /* a rule with a probability has spared all messages that it has counted */
    EFFECT_WASTED,     /* all messages that a rule has hit were lost anyway */
    EFFECT_UNCHANGED,  /* all messages that a change() has hit had its values already */
    EFFECT_DONE
} fault_effect;

/* For observers: the cut(), mend() or set_links() that writes the present record; NULL: none. The
 * record of a set_links() looks like the record of its end. */
const action *faults_link_action(const faults *f);

/* Has any of the faults happened that dasim has drawn for --chaos? */
bool faults_any_drawn_done(const faults *f, const world *w);
/* The line of a set_links() that has replaced a key of such a fault for good; 0: there is none. */
int faults_line_replacing_drawn(const faults *f, const world *w, link_key_id *key);

/* A fault or a message rule of the scenario that did not happen. */
typedef struct missed_fault {
    int line;
    fault_effect effect;
    const event_pattern *event; /* that it waited for; NULL: it was planned for the time `at` */
    uint64_t seen; /* matching events; of a rule with an `effect`: the messages that it is about */
    uint64_t requests, made; /* with EFFECT_DONE: it has made only a part of its requests, or it
                                 * is a crash that could not lose the storage of a node */
    uint32_t from, to;       /* the nodes of EFFECT_NO_LINK */
    int64_t at;
    bool has_no_time;          /* its first period ends after `until` */
    bool is_triggered_by_stop; /* its event was the end of a fault that faults_stop() has ended */
    bool is_after_failure;     /* a module has failed between its event and its action */
    bool has_seen_short;       /* a change() has left out a message that was too short for it */
    const action *action;      /* NULL: a message rule */
    const message_rule *rule;  /* NULL: an action */
    const target *target; /* for which it found no node; NULL: for none, or it needs a process */
    int64_t early_repair; /* the stop has tried a repair that was planned for this time; 0: no */
} missed_fault;

/* Finds the next one. Begin with *next = 0. */
bool faults_missed(const faults *f, const world *w, uint32_t *next, missed_fault *out);
/* For each fault, missed or not: 1 if the scenario lists it first in its line, then 2, ... The one
 * that faults_missed() has found has index *next - 1. To be freed. */
uint32_t *faults_numbers_in_lines(const faults *f);
/* int: the lines in which a fault or a rule has had an effect so far, each once, but not the lines
 * in `except`, which can be NULL. To be freed. */
GArray *faults_lines_done(const faults *f, const world *w, const GArray *except);

/* Performs an action now, for callbacks of the scenario. Only from on_post() or on_alarm() of a
 * driver. */
void faults_act(faults *f, world *w, const action *a);

/* Those of these actions that have had an effect. Each kind counts once in each line. */
typedef struct act_count {
    uint32_t faults, requests;
} act_count;
act_count faults_acts(const faults *f);

/* From now on, appends to `log` (GArray of fault; NULL: none) each action of a fault that changes
 * something: as a fault at this time, on the same nodes. `line` is that of the scenario; random
 * faults (drive/chaos.h) have 0. The log can be used until faults_free(). */
void faults_log(faults *f, GArray *log);

/* The name in scenarios: "crash", "partition", ... */
const char *action_name(action_kind kind);

#endif
