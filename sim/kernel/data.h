/*
 * The data of a world. Only internal.h includes this.
 *
 * Blocks of memory, all without pointers, so that they can be copied and hashed:
 *   nodes         for each node `node_stride` bytes: core, draw counters, timers, volatile states.
 *                 They are adjacent, so an event touches neighbouring cache lines
 *   stable        the stable storages
 *   clocks        exists only if a clock can differ from simulated time
 *   events        slab of pending events; `pending` orders their slots by time
 *   long_bodies   slabs of message bodies that do not fit into an event, one for each size class
 *   pairs, cuts, qualities: links; driver_state
 */
#ifndef DASIM_KERNEL_DATA_H
#define DASIM_KERNEL_DATA_H

#include "kernel/pack.h"
#include "kernel/short_timers.h"
#include "kernel/world.h"

#include "base/duration.h"
#include "base/hints.h"
#include "base/jump.h"
#include "base/map.h"
#include "base/processor.h"
#include "base/queue.h"
#include "base/rng.h"
#include "base/service.h"
#include "base/slab.h"

#include <stdlib.h>
#include <string.h>

/* An invariant that holds in every build. */
#define ALWAYS(condition) (LIKELY(condition) ? (void)0 : kernel_abort(#condition, __LINE__))
[[noreturn]] void kernel_abort(const char *condition, int line);

/* For memory that the system can refuse: then it is no bug, and on_abort() of confine/limits.c says
 * why the process ends. */
#define NEED_MEMORY(condition) (LIKELY(condition) ? (void)0 : abort())

/* Bytes of a slot in the first size class. Each further class has twice as many. */
enum { FIRST_CLASS_SIZE = 64, BODY_CLASSES = 26 };
enum { STUCK_AFTER = 10000000, INLINE_MIN = 32, INLINE_MAX = 224, ARGUMENT_INLINE = 64 };
enum { TIMERS_MAX = 1 << 16 }; /* of a component: event.type has 16 bits */

/* A node whose flags are exactly CORE_UP handles an event immediately. */
enum core_flag {
    CORE_UP = 1,
    CORE_PAUSED = 2,
    CORE_SLOW = 4,
    CORE_WAITING = 8,
    CORE_LOST = 16,     /* only while it is down or booting: its stable storage is empty */
    CORE_CRASHING = 32, /* it has crashed within a handler; its indications are still pending */
    CORE_ALARMS = 64,   /* alarms may be among the events that wait */
    CORE_BOOTING = 128  /* observers are receiving its RECORD_BOOT */
};

enum { SENDS_MAX = 0x3FFFFFFF, CRASH_IMMEDIATELY = 0x40000000 }; /* in core.crash_after */
#define CRASH_BEFORE_SYNC UINT32_C(0x80000000)                   /* instead of a count there */

/* WAKE_LOOKS: the node will look for an event that it can handle. WAKE_SERVED: by then, it has also
 * spent the service time of one event. */
typedef enum wake_kind { WAKE_NONE, WAKE_LOOKS, WAKE_SERVED } wake_kind;

typedef struct core {
    uint64_t sent;   /* messages sent to other nodes: n of the draws of links */
    int64_t service; /* ns per handler, set by world_slow(); 0: as configured */
    uint32_t incarnation;
    uint32_t crash_after; /* 1 + `sends_left` when a step begins; 0: the node does not crash */
    uint32_t wait_head;   /* list of events that wait because the node is paused or busy */
    uint32_t wait_tail;
    uint32_t served; /* n of the draws of service times */
    uint16_t group;  /* in the current partition */
    uint8_t flags;
    uint8_t wake_pending; /* wake_kind of the pending EVENT_WAKE of this incarnation */
} core;

typedef struct timer_slot {
    int64_t deadline;    /* local time */
    uint64_t cause;      /* the record whose handler armed it */
    uint32_t generation; /* of the valid pending event; older ones are ignored */
    uint32_t armed;      /* timer_phase */
} timer_slot;

/* TIMER_DUE: the timer has expired, but the node is paused or busy. */
enum timer_phase { TIMER_IDLE, TIMER_ARMED, TIMER_DUE };

typedef struct node_clock {
    int64_t anchor, local_anchor; /* simulated and local time of the last change */
    int64_t rate;                 /* ppb faster than simulated time, with corrections */
    int64_t drift;                /* ppb, without corrections */
    int64_t stepped;              /* ns, the sum of all steps */
    int64_t set_back;             /* ns, by which `stepped` is below its maximum so far */
    uint64_t was_used_back;       /* 1: while it was set back, it was read or has moved a timer */
    uint64_t draws;
} node_clock;

typedef enum event_kind {
    EVENT_MESSAGE,  /* node <- peer; type; body */
    EVENT_TIMER,    /* type: timer; component; generation */
    EVENT_ALARM,    /* component: driver; body: data, or a waiting_alarm; generation: incarnation,
                     * if a node */
    EVENT_WAKE,     /* the node continues with waiting events; generation: incarnation */
    EVENT_WANDER,   /* the node's drift changes */
    EVENT_SYNC,     /* the node's clock is synchronised */
    EVENT_DOWNLINK, /* the message reaches the downlink of node `position` */
    EVENT_RELAY,    /* node `position` must forward the message. If it is the sender, the message
                    * has passed an uplink and reaches a full queue. A message of a node to itself
                    * reaches its service (service_ticket) */
    EVENT_DEPARTURE /* the message has waited for the disk of its sender and enters its link */
} event_kind;

typedef struct event {
    uint64_t cause; /* number of the record that led to it; for a message, its SEND */
    uint32_t node, peer;
    union {
        uint32_t next;    /* in the list of waiting events */
        uint32_t number;  /* EVENT_DOWNLINK, EVENT_RELAY, EVENT_DEPARTURE: n of the sender */
        uint32_t full_at; /* EVENT_RELAY to a full queue: the node that has this queue */
        uint32_t asked;   /* EVENT_ALARM, until it waits: 1 + component of world_request_alarm() */
    };
    uint32_t size; /* of the body */
    union {
        uint32_t generation;
        uint32_t position;     /* EVENT_DOWNLINK, EVENT_RELAY */
        uint32_t answer_size;  /* EVENT_DOWNLINK from a service */
        uint32_t last_refused; /* a message that waits: see waiting.c */
    };
    uint16_t type;
    uint8_t kind;
    uint8_t component;
    /* The body follows, or the number of its slot in `long_bodies`. */
} event;

static_assert(sizeof(event) == 32, "bodies are aligned to 16");

/* The body of an alarm that waits at its node. */
typedef struct waiting_alarm {
    uint64_t data;
    int64_t since;
} waiting_alarm;

enum { EVENT_CORRUPTED = 0x80, EVENT_CHANGED = 0x40, EVENT_FLAGS = 0xC0 }; /* in `kind` */

/* Is it a message, on any part of its way? */
static inline bool event_carries_message(const event *e)
{
    event_kind kind = e->kind & ~EVENT_FLAGS;
    return kind == EVENT_MESSAGE || kind == EVENT_DOWNLINK || kind == EVENT_RELAY ||
           kind == EVENT_DEPARTURE;
}

/* The SEND of a message, without its times, its cause and its body. */
static inline record event_send_record(const event *e)
{
    return (record){.number = e->cause,
                    .node = e->peer,
                    .peer = e->node,
                    .component = e->component,
                    .type = e->type,
                    .kind = RECORD_SEND};
}

/* A component that uses another one as service number `use` of its list. It receives the
 * indications with numbers below DASIM_OWN, those from DASIM_OWN, or both. */
typedef struct component_user {
    uint8_t component, use;
    bool hears_known, hears_own;
} component_user;

static inline bool hears(const component_user *user, uint32_t op)
{
    return op < DASIM_OWN ? user->hears_known : user->hears_own;
}

/* What the kernel checks in the body of a declared message or operation. */
typedef struct body_form {
    const dasim_message *declared;
    const uint32_t *padding; /* offsets of bytes that must be 0, then NO_PADDING; see padding.c */
    size_t valid_size;       /* the last size that was found valid; SIZE_MAX: none */
} body_form;

enum { FORMS_OF_MESSAGES, FORMS_OF_REQUESTS, FORMS_OF_INDICATIONS, FORM_LISTS };

enum { COMPONENT_NONE = 0xFF }; /* in `lower`: no component has this service */

/* The properties of a component, the same on all nodes. */
typedef struct component_info {
    const dasim_algorithm *algorithm;
    const int64_t *params;
    dasim_node self; /* what its handlers receive, without the members that depend on the node */
    uint32_t state_offset;  /* in the block of a node */
    uint32_t stable_offset; /* in the stable storage of a node */
    uint32_t state_size, stable_size;
    uint32_t timer_first, timer_count;
    uint32_t message_count;
    body_form *forms[FORM_LISTS]; /* of messages, own requests, own indications */
    uint32_t below;               /* one bit for each service of its `uses` that is there */
    uint8_t lower[USES_MAX];      /* the component that provides each of them, or COMPONENT_NONE */
    component_user upper[STACK_MAX * USES_MAX]; /* the components that use it, bottom first */
    uint8_t upper_count;
    bool is_heard; /* clients receive its indications */
} component_info;

typedef struct component_call {
    uint64_t cause;
    uint32_t node, incarnation;
    uint32_t op, size;
    uint8_t component; /* the one that provides the service */
    uint8_t is_request;
    uint8_t reason; /* of its record */
    /* As in `core`, less the messages that the step has sent so far. 0: a client has made the call,
     * or the node does not crash. */
    uint32_t crash_after;
} component_call;

/* A request or indication that waits until the current handler has returned. No call remains after
 * an event, so images do not contain calls, and a long argument can have its own memory. */
typedef struct waiting_call {
    component_call call;
    union {
        alignas(16) unsigned char arg[ARGUMENT_INLINE];
        void *block; /* if size > ARGUMENT_INLINE */
    };
} waiting_call;

typedef struct post {
    uint64_t cause, data;
    uint32_t driver;
} post;

/* The memory that a module receives besides the states: the body of a message or an argument, and
 * after it this structure. An unusable page follows. So a module that writes past the end of them
 * crashes, and never reaches the data of the kernel. */
typedef struct module_view {
    alignas(16) dasim_envelope message;
    alignas(16) dasim_node self;
} module_view;

/* What is checked after a handler, besides the guard bytes; see guards.c. */
typedef enum handler_checks { CHECKS_NONE, CHECKS_PROCESSOR, CHECKS_FULL } handler_checks;

/* The running handler of a component. */
typedef struct handler {
    world *world;
    core *core;
    uint32_t node, component;
    const component_info *info; /* of the component */
    size_t input_size;          /* of the body or argument; 0: the module has NULL */
    unsigned char *state_end;   /* GUARD_AFTER begins here */
    /* Before the node crashes; with CRASH_IMMEDIATELY if it does so directly after the last one.
     * UINT32_MAX: it does not crash. */
    uint32_t sends_left;
    uint64_t calls_left; /* of functions of dasim.h, before the handler is called an endless loop */
    uint64_t has_no_list; /* the cause of the last handler for which dasim_neighbours() was NULL */
    module_function function;
    volatile bool in_module; /* false: the kernel is running, perhaps called by the handler */
    uint8_t checks;          /* a handler_checks */
    bool formats_note;       /* dasim_note() reads the texts of the module */
    bool crashes;
    bool stable_is_new; /* of the node that started last */
    bool has_ended;     /* during the record of a failure that was found after the handler */
} handler;

/* What a full check compares after a handler; see guards.c. */
typedef enum guarded_part {
    GUARDED_BEFORE_NODE,
    GUARDED_AFTER_STATE,
    GUARDED_BEFORE_STABLE,
    GUARDED_AFTER_STABLE,
    GUARDED_KERNEL_DATA, /* of the node, before its first state */
    GUARDED_COMPONENTS_BELOW,
    GUARDED_INPUT, /* and the module_view */
    GUARDED_STACK, /* the STACK_GAP */
    GUARDED_STATE, /* these two only in `accepts` */
    GUARDED_STABLE,
    GUARDED
} guarded_part;
typedef struct guarded_bytes {
    const unsigned char *from;
    size_t size, capacity;
    unsigned char *copy;
} guarded_bytes;

/* A link_rule as the world keeps it. */
typedef struct quality_rule {
    uint32_t from, to;
    uint32_t features; /* of link_features() */
    uint32_t unused;
    link_quality quality;
} quality_rule;

/* A call of world_set_quality() or world_begin_quality(). */
typedef struct quality_change {
    uint32_t from, to, mask;
    uint32_t id; /* 0: it is permanent */
    link_quality quality;
} quality_change;

/* While changes of the quality last that will end: the rules before the first of them, and all
 * changes since then that can still matter. Otherwise both are empty. */
typedef struct quality_history {
    quality_rule *rules;
    quality_change *changes;
    uint32_t rule_count, change_count;
    uint32_t removed; /* the memory of `changes` begins so many entries before it */
} quality_history;

/* What a link remembers about a pair (from, to), if one of its features needs it. */
typedef struct pair_state {
    int64_t last_departure;           /* FIFO: of the last message that had to wait for a sync */
    int64_t last_arrival;             /* FIFO */
    int64_t last_passed;              /* FIFO: when the last message has passed the downlink */
    uint32_t arrival_tie, passed_tie; /* FIFO: the ties of these two events (shuffle_ties) */
    bool had_downlink; /* FIFO: messages can still be there after the downlink has ended */
    bool in_burst;
} pair_state;

/* What was decided at the SEND of a message that waits for the disk of its sender. */
typedef struct held_message {
    int64_t sent_at;
    uint64_t n;
    int64_t delay, copy_delay[COPIES_MAX]; /* these five as in `interception` */
    uint16_t drop, is_random;
    uint32_t duplicate;
} held_message;

/* See transmitters.c. Its waiting messages have the indexes from `first` to `end` - 1. */
typedef struct transmitter {
    int64_t busy_until; /* time at which all messages have left */
    int64_t reached_at; /* when the last message reaches it: it can still be in an uplink */
    uint64_t waiting_bytes;
    uint32_t id; /* 1, 2, ... */
    uint32_t first, end;
    uint32_t spare;         /* 2^-32 ns by which busy_until was rounded up */
    uint64_t has_had_bytes; /* 0 or 1; this type leaves no padding */
} transmitter;

/* A changed byte in the unused bytes before a state or a stable storage; see guards.c. */
typedef struct gap_write {
    uint32_t node, component;
    int32_t offset; /* from the start of the state or stable storage; 0: there is none */
    uint32_t is_stable;
} gap_write;

/* All single values that can change. */
typedef struct globals {
    int64_t now;
    int64_t end; /* no event after this time is handled; see world_end_of_time() */
    uint64_t records, events;
    uint64_t stale;      /* at most so many pending events are stale (timers.c) */
    uint64_t at_instant; /* events handled at `now` */
    uint64_t cuts;       /* number of cuts */
    message_luck luck;
    int64_t timer_drew_at;             /* see world_timer_drew_at() */
    int64_t queue_lost_at;             /* see world_queue_lost_at() */
    uint32_t fully_checked, unchecked; /* handlers that had a full check; that will have none */
    uint64_t background; /* pending events of clocks; a world is idle if only these remain */
    uint32_t partitioned, stopped, started;
    uint32_t failed; /* a module has failed, as `failure` says */
    module_failure failure;
    gap_write gap_write; /* the first one that was found */
} globals;

/* Does the world simulate, or does it follow the records of a trace (replay.c), with or without
 * the states of components? */
typedef enum world_mode { WORLD_SIMULATES, WORLD_REPLAYS, WORLD_REPLAYS_STATELESS } world_mode;

struct world {
    world_head head; /* first */
    globals g;
    uint64_t cause; /* number of the record that is being handled */
    unsigned char *nodes;
    unsigned char *stable;
    unsigned char *disks; /* see disk.c; NULL: no algorithm has called dasim_sync() */
    node_clock *clocks;
    queue *pending;
    slab events;
    uint32_t node_stride, stable_stride, draws_offset, timers_offset, timer_count;
    uint32_t inline_size;
    uint32_t node_count;
    bool keeps_unsynced;   /* see world_keep_unsynced() */
    bool begins_calm;      /* from world_begin_calm() until world_calm(); no image is saved then */
    bool is_large;         /* its nodes do not fit into the fastest caches of a processor */
    bool is_selective;     /* an algorithm does not accept every message at any time */
    uint8_t clock_readers; /* a bit for each component that has read its clock; see steps.h */
    uint8_t cancellers;    /* the same for one that has stopped or replaced a pending timer */
    int64_t steps_clock;   /* what all clocks show in single steps; 0: there are none */
    bool steps_have_disks; /* see steps_add_disks() */
    bool steps_are_timed;  /* the times at which timers expire matter */
    struct time_field *time_fields; /* of a node, for single steps; NULL: there are no steps */
    bool halted, flooded;           /* see halt.c; flooded: it was halted by events_overflow() */
    uint32_t events_max;            /* that can be pending */
    uint64_t long_bytes_max;        /* for `long_bodies` and `service_bytes` together */
    uint64_t service_bytes;         /* see world_set_service_bytes() */
    uint32_t body_classes;          /* slabs of `long_bodies` that are in use */
    slab long_bodies[BODY_CLASSES]; /* bodies that are longer than inline_size, see body_class() */
    uint64_t records_at_halt;
    uint64_t last_crash; /* see world_last_crash() */
    short_timers short_timers;
    uint64_t shortest_timers[STACK_MAX]; /* ~world_shortest_timer(); 0: there is none yet */
    world_mode replays;
    uint64_t compact_at; /* number of stale events at which they are removed */

    component_info stack[STACK_MAX];
    bool has_constant_params;
    bool checks_all;              /* every handler has a full check, see guards.c */
    module_failure watched_write; /* see heaps.c; address 0: none */
    guarded_bytes guarded[GUARDED];
    call_check check_call; /* NULL: all requests and indications are good */
    handler handler;
    module_view *view;   /* for the running handler; its input ends here */
    size_t input_max;    /* room for the input, in bytes */
    jump exit;           /* from a handler that cannot continue, see failures.c */
    bool abandoned;      /* it was left for this reason, and its failure is not yet recorded */
    uintptr_t stack_end; /* below this address, a handler may not call functions of dasim */
    uint64_t rounding;   /* processor_rounding() when modules_run() began */
    const unsigned char *stack_guard; /* see failures.c */
    uint64_t calls_max;               /* functions of dasim.h that a handler may call */
    rng_key keys[PURPOSE_DRIVER];
    chooser choose;
    void *choose_context;
    service_function serve; /* NULL: no node has used a service yet */
    const volatile sig_atomic_t *interrupt;
    uint64_t late_effort;                      /* since the interrupt: see world_allows_effort() */
    uint64_t late_check;                       /* the same for world_allows_check() */
    record duplicates[STACK_MAX];              /* the first ones, see world_duplicate() */
    struct later_duplicates *later_duplicates; /* [component], see world_duplicate(); or NULL */
    struct copied_message *copied; /* see world_copies(); NULL: no message was duplicated */
    record damaged;                /* see world_last_damaged() */
    uint32_t kept_unsynced;        /* 1 + world_kept_unsynced(); 0: none */
    uint32_t not_torn;             /* 1 + world_not_torn(); 0: none; NOBODY: a crash could tear */
    uint32_t crashed_in_sync;      /* 1 + world_crashed_in_sync(); 0: none */
    uint32_t syncs;                /* see world_syncs() */
    uint32_t synced;               /* a bit for each component that has called dasim_sync() */
    uint32_t spared[STACK_MAX];    /* 1 + the last node of world_note_spared(); 0: none */

    union {
        struct {
            bool blocked;           /* there is a cut or partition */
            bool intercepted;       /* a driver sees messages before they are sent */
            bool has_link_features; /* see rules_summarise() */
            bool has_topology;      /* `neighbours` is not NULL */
        };
        uint32_t links_are_special; /* any of these: more than the latency can matter */
    };
    quality_rule *qualities; /* see link_rules.c */
    uint32_t quality_count, quality_capacity;
    map quality_index; /* pattern -> index of its rule */
    quality_history quality_history;
    map pairs;            /* pair -> pair_state */
    map held;             /* sender and `number` of an EVENT_DEPARTURE -> held_message */
    map transmitters;     /* pair, with NOBODY for an uplink or downlink */
    map waiting;          /* transmitter and index -> waiting_message */
    uint32_t **routes;    /* see routes.c; NULL: full mesh */
    bool forwards;        /* nodes forward messages along the routes */
    uint32_t route_links; /* with `forwards`: see world_route_links() */
    map cuts;             /* pattern -> uint64_t: 1 if cut */
    uint32_t *neighbour_first;
    const uint32_t *neighbours; /* constant memory; NULL: full mesh */
    uint32_t most_links;        /* of a node; 0: full mesh */
    uint32_t *ring_positions;   /* NULL: the ring has the order of the IDs */

    digest *digest;
    observer *observers; /* one list for each kind of record; each ends with an empty entry */
    observer *observers_of[RECORD_KINDS]; /* where these lists begin */
    driver drivers[DRIVERS_MAX];
    unsigned char *driver_state[DRIVERS_MAX];
    uint32_t observer_entries, driver_count;
    bool is_in_epilogue;
    bool watched;       /* an observer or driver receives records */
    bool shows_to_more; /* than observers, see publish.c */
    bool has_foreign;   /* a module is foreign: see foreign.c */

    waiting_call *calls; /* ring buffer; empty between events */
    uint32_t call_first, call_count, call_capacity;
    uint64_t call_bytes; /* of their arguments that are longer than ARGUMENT_INLINE */
    int64_t alarm_delay; /* how long the alarm that is being handled has waited; otherwise 0 */
    post *posts;
    uint32_t posts_done, post_count, post_capacity;
    bool has_posted_action; /* see world_awaits_action() */

    unsigned char *changed_body; /* of a message that a driver can change */
    unsigned char *stable_copy;  /* of the node that crashes in the running handler */
    unsigned char *state_copy;   /* the same of the state of this component */
    uint8_t *still_running;      /* for a node with CORE_CRASHING: a bit for each component */
    world_config config;
};

/* -------------------------------------------------------------------------- small helpers */

static inline core *core_of(const world *w, uint32_t node)
{
    return (core *)(void *)(w->nodes + (size_t)node * w->node_stride);
}

/* Is the node up, and still in this incarnation? */
static inline bool is_running(const core *c, uint32_t incarnation)
{
    return (c->flags & CORE_UP) && c->incarnation == incarnation;
}

/* The bytes of its state that return to their values at a crash within its handler. The state of a
 * foreign module contains its whole heap, which is too large to copy. */
static inline size_t undone_state_size(const component_info *c)
{
    return c->algorithm->foreign ? 0 : c->state_size;
}

static inline size_t nodes_bytes(const world *w)
{
    return (size_t)w->node_count * w->node_stride;
}

static inline size_t stable_bytes(const world *w)
{
    return (size_t)w->node_count * w->stable_stride;
}

static inline uint64_t *draws_of(const world *w, core *c)
{
    return (uint64_t *)(void *)((unsigned char *)c + w->draws_offset);
}

static inline timer_slot *timers_of(const world *w, core *c)
{
    return (timer_slot *)(void *)((unsigned char *)c + w->timers_offset);
}

static inline event *event_at(const world *w, uint32_t slot)
{
    return slab_at(&w->events, slot);
}

static inline uint64_t pair_key(uint32_t from, uint32_t to)
{
    return (uint64_t)from << 32 | to;
}

/* The key of a pattern, in which from and to can be NOBODY. (The key UINT64_MAX is not allowed.) */
static inline uint64_t pattern_key(uint32_t from, uint32_t to)
{
    return pair_key(from & INT32_MAX, to & INT32_MAX);
}

/* Can `node` be an end in such a pattern? */
static inline bool is_pattern(const world *w, uint32_t node)
{
    return node == NOBODY || node < w->node_count;
}

/* All random choices of the kernel. A chooser can take the place of randomness, for a search
 * through all runs. */
static inline uint64_t choose(world *w, uint32_t purpose, uint64_t subject, uint64_t n,
                              uint64_t bound)
{
    if (UNLIKELY(w->choose != NULL)) {
        return w->choose(w->choose_context, purpose, subject, n, bound);
    }
    return rng_below(rng_draw(rng_key_for(w->keys[purpose], subject), n), bound);
}

#endif
