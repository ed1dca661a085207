/*
 * The world of one run: nodes, their stacks of components, links, clocks, pending events.
 *
 * The path of an event: the queue gives the next one; a component or a driver handles it; messages
 * that the handler sends become events; its requests and indications are handled after it has
 * returned, in their order. Each fact becomes a record, which observers see immediately.
 *
 * Observers see a const world and change nothing. Drivers act on the world: clients, faults.
 *
 * Everything that can change is in blocks of bytes without pointers. So a crash sets memory to
 * zero, world_save() copies it, and world_hash() hashes it.
 */
#ifndef DASIM_KERNEL_WORLD_H
#define DASIM_KERNEL_WORLD_H

#include "kernel/config.h"
#include "kernel/record.h"

#include "base/digest.h"

#include <signal.h>

typedef struct world world;

/* A message that will probably arrive a few events later. It is only a hint, with which observers
 * can load their data in advance: no result may depend on it. */
typedef struct coming_message {
    uint64_t send;     /* its record; 0: none is known, as in all worlds that fit into the caches */
    uint32_t receiver; /* can be NOBODY */
} coming_message;

/* A world begins with this, so that observers need no call for each record to read it. */
typedef struct world_head {
    int64_t worked_until, clients_stopped_from;
    coming_message coming;
} world_head;

static inline coming_message world_coming(const world *w)
{
    return ((const world_head *)(const void *)w)->coming;
}

/* An observer must not keep `w`: a run can go on in a restored world, and frees the old one. */
typedef struct observer {
    void *self;
    void (*on_record)(void *self, const world *w, const record *r);
    uint32_t records; /* the kinds that it needs, see RECORDS(); 0: every record */
} observer;

enum { COPIES_MAX = 4 };

/* What a driver does with a message that is being sent. */
typedef struct interception {
    bool drop;
    bool is_random;                 /* a random draw has decided `drop`, as `loss` of a link does */
    uint8_t duplicate;              /* number of additional copies */
    int64_t delay;                  /* additional delay, ns, not negative */
    int64_t copy_delay[COPIES_MAX]; /* the same, of each copy */
    unsigned char *body;            /* a copy that the driver can change, if it sets `changed` */
    bool changed;
} interception;

/* Adds what `more` does. Copies beyond COPIES_MAX are left out. */
void interception_add(interception *all, const interception *more);

/* Any callback can be NULL. Requests that a callback makes are handled after it has returned. A
 * driver keeps its data in world_driver_state(), which is saved and restored with the world. */
typedef struct driver {
    void *self;
    size_t state_bytes;
    void (*on_start)(void *self, world *w); /* at time 0, after all nodes have started */
    void (*on_boot)(void *self, world *w, uint32_t node, bool recovering);
    void (*on_crash)(void *self, world *w, uint32_t node);
    /* A component that notifies clients (world_is_heard) sends an indication. */
    void (*on_indication)(void *self, world *w, uint32_t node, uint32_t component, uint32_t op,
                          const void *arg, size_t size);
    void (*on_alarm)(void *self, world *w, uint32_t node, uint64_t data);
    /* Will on_alarm() ignore this alarm when its time `at` comes? See world_count_stale(). */
    bool (*is_stale)(void *self, const world *w, int64_t at, uint32_t node, uint64_t data);
    /* Sees each record. It may call world_post(), world_halt(), world_crash_in_broadcast() and
     * world_cancel_crash(), and nothing else that changes the world. */
    void (*on_record)(void *self, world *w, const record *r);
    /* Receives what world_post() has stored, after the event and all handlers that follow from it
     * on its node. */
    void (*on_post)(void *self, world *w, uint64_t data);
    /* A message is being sent; `send` is its SEND record. */
    void (*on_send)(void *self, world *w, const record *send, interception *result);
    /* A message that on_send() has delayed, duplicated or changed is lost as it enters its first
     * link, so this had no effect. `send` is its SEND record, without times. */
    void (*on_wasted)(void *self, world *w, const record *send);
} driver;

/* The purpose of a random draw. Append only: another number changes the draws, and so the
 * digests. */
typedef enum purpose_kind {
    PURPOSE_NODE = 1,  /* dasim_random(). subject: component << 32 | node */
    PURPOSE_DELAY = 2, /* this and the next: subject: source << 32 | destination; n: see links.c */
    PURPOSE_LOSS = 3,
    PURPOSE_BURST = 4,
    PURPOSE_DUPLICATE = 5,
    PURPOSE_REORDER = 6,
    PURPOSE_CORRUPT = 7,
    PURPOSE_BASE = 8, /* once for each pair of nodes */
    PURPOSE_CLOCK = 9,
    PURPOSE_SERVICE = 10,
    PURPOSE_TIE = 11,
    PURPOSE_TOPOLOGY = 12,
    PURPOSE_DISK = 13,
    PURPOSE_UPTIME = 14, /* the monotonic clock of foreign modules. n: incarnation */
    PURPOSE_DRIVER = 64  /* this and higher numbers: drivers, with world_choose() */
} purpose_kind;

/* Takes the place of randomness: returns a value below `bound` (0: any value) for the n-th choice
 * with this purpose and subject. */
typedef uint64_t (*chooser)(void *context, uint32_t purpose, uint64_t subject, uint64_t n,
                            uint64_t bound);

typedef enum world_status {
    WORLD_LIMIT,   /* the time limit is reached; events are pending */
    WORLD_IDLE,    /* no event is pending */
    WORLD_STOPPED, /* world_stop() was called, or a DASIM_CHECK failed */
    WORLD_EVENTS,  /* the given number of events was handled */
    WORLD_STUCK,   /* ten million events at the same time: time does not advance */
    WORLD_OVER,    /* the end of time is reached (world_end_of_time); events are pending */
    WORLD_FLOODED  /* more events are pending than world_limit_pending() allows */
} world_status;

/* Copies `config`, but not what it points to. If the configuration is invalid (for example an
 * incomplete stack), returns NULL and the reason in *error: static text, or valid until the next
 * call. */
world *world_new(const world_config *config, const char **error);
void world_free(world *w);

/* ------------------------------------------------------------------------ failures of modules
 * Modules are the code of users: they fail. The first failure ends the run after the current
 * handler, or immediately if the handler cannot continue. It becomes the last RECORD_CHECK. */

typedef enum module_error {
    MODULE_CHECK,   /* a DASIM_CHECK is false */
    MODULE_NO_LINK, /* it needs a link that the topology lacks */
    MODULE_MISUSE,  /* a wrong call of a function of dasim.h */
    MODULE_WRITE,   /* a handler has written to memory that is not its own */
    MODULE_CRASH,   /* the processor has stopped the module */
    MODULE_LOOP,    /* a handler does not return */
    MODULE_ENDLESS, /* its requests and indications cause each other without end */
    MODULE_LEAVE,   /* it has called dasim_leave(), for example because its log is full */
    MODULE_ERRORS
} module_error;

/* The functions of a module that the kernel calls. */
typedef enum module_function {
    ON_BOOT,
    ON_REQUEST,
    ON_INDICATION,
    ON_MESSAGE,
    ON_TIMER,
    ACCEPTS,
    STATE_SIZE,
    STABLE_SIZE,
    TIMER_COUNT,
    ON_ANY,          /* only in failures: an algorithm in Lua calls it at the end of each handler */
    EARLIER_HANDLER, /* only in failures: see world_check_gaps() */
    MODULE_FUNCTIONS
} module_function;

typedef struct module_failure {
    module_error error;
    module_function function; /* that was running */
    uint32_t node, component;
    uint32_t line;   /* MODULE_CHECK: in the source of the module; 0: the text says where */
    uint32_t peer;   /* MODULE_NO_LINK: the node at the other end; otherwise NOBODY */
    uint64_t record; /* the last before the failure; MODULE_WRITE: the one that was handled */
    uint64_t cause;  /* the record that was handled */
    int64_t at;
    char text[168]; /* MODULE_CHECK: the condition; otherwise an explanation */

    /* Foreign modules: the functions that were running, the last one first. They depend on the
     * compiler, so no record contains them. */
    char calls[128];
    uint64_t address; /* MODULE_WRITE of a foreign module to its heap; otherwise 0 */
} module_failure;

const char *module_function_name(module_function f); /* "on_boot" */
const char *module_error_words(module_error e);      /* "crashed in" */

/* Judges a request to a component, or an indication that it sends. Returns false and the reason if
 * its algorithm does not have this operation, or if the argument is wrong. */
typedef bool (*call_check)(const dasim_algorithm *a, bool is_request, uint32_t op, const void *arg,
                           size_t size, const dasim_config *config, char *error, size_t error_size);

/* For algorithms that are part of dasim: what a handler that runs belongs to. */
typedef struct module_context {
    world *world;
    const dasim_algorithm *algorithm;
    bool
        stable_is_new; /* on_boot: the stable storage is zero, because the node starts for the first
                         * time or has lost it */
    /* The node crashes at this send of the handler, counted from 1; 0: at none. */
    uint32_t crashing_send;
    bool crashes_at_sync; /* instead, it crashes before the first sync of the handler */
} module_context;
module_context module_context_of(const dasim_node *self);
/* After on_boot has given first values to new stable storage. They stand for an empty disk, so a
 * crash does not lose them. */
void module_sets_first_values(const dasim_node *self);
/* The two parts of dasim_sync(), for a handler during which no observer may run. The first one has
 * no record. If it returns false, call the second one later. */
bool module_sync(dasim_node *self);
void module_note_failed_sync(dasim_node *self);
/* A failed assertion, as self->api->fail() reports it, but in on_any. */
void module_fails_in_any(const dasim_node *self, const char *condition, uint32_t line);
/* Only immediately before dasim_leave(), which drops all pending indications: makes the records of
 * those that the running component has sent. */
void module_record_indications(const dasim_node *self);

/* A service such as lin-kv is no node, and never fails. A request and its answer are one message of
 * the node to itself, which passes the service on its way. This is its body. */
typedef struct service_ticket {
    uint32_t service; /* index */
    uint32_t number;  /* of earlier requests of the node */
} service_ticket;
/* The request reaches the service. Returns the size of the answer. No handler is running. */
typedef uint32_t (*service_function)(world *w, uint32_t node, service_ticket ticket);
/* As dasim_send(). `size`: of the request. A world has only one `serve`. Returns false if nothing
 * is sent, for example because the node crashes before this message. */
bool module_send_to_service(dasim_node *self, uint32_t type, service_ticket ticket, uint32_t size,
                            service_function serve);

/* For handlers of signals. If a function of a module is running, but no function of dasim that it
 * has called, then returns true. `step` changes only when the kernel calls the next handler. */
bool module_is_running(uint64_t *step);
const world *modules_world(void); /* to which that function belongs */
/* For other threads: a number that changes each time the kernel begins to run modules, for some
 * events or one step of a search. 0: it runs none now. */
uint32_t modules_job(void);
/* Ends the function of the module that is running, and the run. Only if module_is_running(). */
[[noreturn]] void module_abandon(module_error error, const char *text);
/* Writes module_failure.calls, from the stack of the process; NULL: nobody does. */
extern void (*module_name_calls)(char *text, size_t size);
/* A handler of signals calls this at each invalid access. True: a foreign module has written to its
 * variables for the first time, and can continue. The handler sets the variable when it is ready.
 * */
bool module_needs_page(const void *address);
extern bool module_writes_are_caught;
/* A handler of signals calls this after each single step of the processor. False: there should be
 * none. */
bool module_steps(void);
enum { NEAR_NULL = 2 << 20 }; /* lower addresses are those of members of a NULL pointer */
/* What has the value NULL in the handler that is running: "; ...", or "". */
const char *module_null_reason(void);
/* What the module that is running has done if it used an address near the states; NULL: not near */
const char *module_address_reason(const void *address);
/* Words for a crash that follows a write to the beginning of `self`; NULL: there was none. */
const char *module_self_reason(void);
/* The stack of the kernel begins here and grows towards lower addresses. */
const void *module_stack(void);
/* A handler may use so many MiB of the stack. The process needs MODULE_STACK_RESERVE_MIB more: for
 * the unused bytes above the handler, and for dasim. Change it only while no module runs. */
extern uint32_t module_stack_mib;
enum { MODULE_STACK_RESERVE_MIB = 2 };
void module_describe_full_stack(char *text, size_t size);

/* ----------------------------------------------------------------------- making a world */

/* Call these before world_start(). The structures are copied. world_drive() returns the index of
 * the driver. */
void world_check_all_writes(world *w); /* of modules, after every handler (guards.c): slow */
/* At the end of a run: if a handler has written to the unused bytes directly before a state, or
 * before the memory of node 0, the world has failed. */
void world_check_gaps(world *w);
/* The world will do the same as another one before, in which this wrong write was found. Now its
 * failure also has `calls`. */
void world_watch_write(world *w, const module_failure *write);
void world_check_calls(world *w, call_check check);
/* No crash will lose what a node has written since its last dasim_sync(), which then costs less:
 * STABLE_UNSYNCED_LOST and STABLE_TORN are not allowed. */
void world_keep_unsynced(world *w);
void world_observe(world *w, const observer *o);
uint32_t world_drive(world *w, const driver *d);
/* Adds every record to `d` (kernel/pack.h), which still belongs to the caller. */
void world_set_digest(world *w, digest *d);
void world_set_chooser(world *w, chooser choose, void *context);
/* world_run() returns WORLD_STOPPED after the current event if *flag is not 0. A very long event
 * ends as with world_halt(). */
void world_set_interrupt(world *w, const volatile sig_atomic_t *flag);
bool world_is_interrupted(const world *w);
/* Announces work that one event can repeat very often; `effort` is the number of nodes, links or
 * rules that it visits. Much effort after an interrupt halts the world. Returns false if the world
 * is halted: then the work can be left out. */
bool world_allows_effort(const world *w, uint64_t effort);
/* The same for the check of a property, whose loops can take far longer than the run. After an
 * interrupt, each check may use a little more effort, so that cheap ones still get a verdict. Then
 * this returns false until the next check begins, and the result of the check must not be used.
 * With `effort` 0, it only asks. */
bool world_allows_check(const world *w, uint64_t effort);
void world_begin_check(const world *w);

/* Observers that measure the work of clients can ask until when it lasted: INT64_MAX while it goes
 * on. In the replay of a trace, this is known from the beginning. */
void world_set_worked_until(world *w, int64_t at);
static inline int64_t world_worked_until(const world *w)
{
    return ((const world_head *)(const void *)w)->worked_until;
}
/* From this time on, the clients of the workload make no requests but final reads; 0: they were not
 * stopped, or not yet. If the work has no end so far, it ends just before. */
void world_set_clients_stopped_from(world *w, int64_t at);
static inline int64_t world_clients_stopped_from(const world *w)
{
    return ((const world_head *)(const void *)w)->clients_stopped_from;
}

/* The epilogue of a run (sim/run/README.md) begins. Only observers need to know that. */
void world_begin_epilogue(world *w);
bool world_is_in_epilogue(const world *w);
/* Removes all observers. In the epilogue, world_observe() can add new ones. Not from on_record. */
void world_remove_observers(world *w);
/* Removes all drivers and frees their states, for a world that is kept longer than they are. It can
 * still be read and checked, but must not run again. */
void world_remove_drivers(world *w);

/* Most pending events, and bytes of long messages among them. */
void world_limit_pending(world *w, uint64_t events, uint64_t bytes);
/* The requests and answers for which the pending tickets stand (service_ticket) now need so many
 * bytes. They count as long messages. */
void world_set_service_bytes(const world *w, uint64_t bytes);

/* Starts all nodes at time 0 in the order of their ids, then calls on_start of the drivers. */
void world_start(world *w);

/* Handles all events up to and including the time `limit`, but at most `events` of them. After
 * WORLD_LIMIT the time of the world is `limit`. world_run() can be called again to continue. */
world_status world_run(world *w, int64_t limit, uint64_t events);
/* world_run() returns after the current event. Outside of world_run(), the next call returns
 * without handling an event. */
void world_stop(world *w);
/* Ends the run during an event: no record follows, and world_run() returns WORLD_STOPPED, also when
 * it is called again. An observer that has no more room can call this, although its world is
 * constant: the records up to here stay the same. */
void world_halt(const world *w);
bool world_is_halted(const world *w);
/* After WORLD_FLOODED: the type that most of the pending messages have. */
typedef struct message_flood {
    uint64_t pending, messages; /* events; messages of this type */
    uint32_t component, type;
} message_flood;
message_flood world_flood(const world *w);
/* The type of a pending message that the component has sent from this node to itself; NOBODY: there
 * is none. */
uint32_t world_message_to_itself(const world *w, uint32_t node, uint32_t component);
/* True if a timer of this component and node expires at the present instant. */
bool world_has_timer_now(const world *w, uint32_t node, uint32_t component);

/* ----------------------------------------------------------------- reading (observers, drivers) */

int64_t world_now(const world *w); /* simulated time, ns */
/* The last time that a run can reach: 2^63 - 2 ns after the start, which is 292 years, or less if
 * the clock of a node would show a later time. Returns this node, or NOBODY. */
uint32_t world_end_of_time(const world *w, int64_t *end);
/* When the last event will happen that is pending now and will have an effect (without the changes
 * of clocks): of any kind, and of messages only. Times before now if there is none. `next`,
 * `last_step`: when the first and the last timer or message will reach a component; INT64_MAX and
 * -1 if there is none. `oldest`: the first record that led to one of them; UINT64_MAX: none. Of
 * a message, these times cover only the present link or queue: see world_deliveries(). */
typedef struct world_outlook {
    int64_t last, last_message, next, last_step;
    bool has_timers;
    bool has_busy_node; /* several events wait at a node; the times cover only the first one */
    uint64_t oldest;
    int64_t last_planned;     /* the last timer or alarm; -1: there is none */
    bool has_message_at_node; /* it has arrived, and is the next event of a busy node */
} world_outlook;
world_outlook world_look_ahead(const world *w);
/* The messages that were sent up to `last_record`, and are in flight or wait at a busy node. Only
 * their present link or queue is known; the run must go on to show the rest of their way. */
typedef struct deliveries {
    int64_t until; /* one of them is pending at least until then; -1: none is left */
    bool can_grow; /* one of them can need longer */
} deliveries;
deliveries world_deliveries(const world *w, uint64_t last_record);
/* Estimates for nodes that are slow or have a slow disk, in ns; 0 if there are none. The time that
 * all nodes together need for one event each, and the longest time that a node needs for the events
 * that wait at it now. */
int64_t world_service_tour(const world *w);
int64_t world_backlog(const world *w);
/* No message passes more links on its way than this; 1 without routing. */
uint32_t world_route_links(const world *w);
/* For each node, the next one on its route to `to`, or NOBODY; to be freed with free(). NULL: there
 * is no routing. Unlike a message, this costs the run no effort, so observers can call it. */
uint32_t *world_next_hops(const world *w, uint32_t to);
/* Messages that could be lost or damaged by chance, and how many of them were. A sync that can fail
 * by chance counts as a message to the disk. */
typedef struct message_luck {
    uint64_t sent, lost;
    uint64_t draws; /* random decisions of links, also about duplicates and reordering */
    uint64_t keys;  /* link_random_faults() of all changes of links so far */
} message_luck;
message_luck world_luck(const world *w);
/* The last time at which the handler of a timer drew one of several random values; 0: never. */
int64_t world_timer_drew_at(const world *w);
/* The last time at which a full queue lost a message; 0: never, or only at the start. */
int64_t world_queue_lost_at(const world *w);
/* The SEND, without its body, of one of the first few hundred messages of the component that a link
 * or a fault has duplicated; index 0 is the first one. NULL: no further one is known. */
const record *world_duplicate(const world *w, uint32_t component, uint32_t index);
/* How many copies of the message with this SEND have been in flight: 1 if it was not duplicated.
 * The world can forget a message after thousands of records; then the result is 1, too. */
uint32_t world_copies(const world *w, uint64_t send);
/* How many of these copies a driver has added, see `interception`. */
uint32_t world_copies_by_drivers(const world *w, uint64_t send);
/* The RECEIVE, without its body, of the last message that was corrupted or that a fault has
 * changed; its number is 0 if there is none. */
const record *world_last_damaged(const world *w);
/* The last node whose crash could not lose unsynced writes, because it had not called dasim_sync()
 * before; NOBODY: none. */
uint32_t world_kept_unsynced(const world *w);
/* For drivers: a random crash of this node would lose unsynced writes if the node had a disk. That
 * counts for world_kept_unsynced() if a component has stored something there without a sync, and
 * calls dasim_sync() on any node at any time of the run. */
void world_note_spared(world *w, uint32_t node);
/* Has a dasim_sync() of this node succeeded, so that a crash can lose later writes? */
bool world_has_disk(const world *w, uint32_t node);
bool world_disk_is_broken(const world *w, uint32_t node); /* see disk_always_fails() */
bool world_disk_refuses(const world *w, uint32_t node);   /* it is, and a sync has found that */
int64_t world_sync_time(const world *w, uint32_t node);   /* ns; 0: the disk is not slow */
/* The last node that crashed while its slow disk was busy; NOBODY: none. */
uint32_t world_crashed_in_sync(const world *w);
/* The last node whose unsynced writes were all in one sector at a crash with STABLE_TORN. NOBODY:
 * there is none, or another such crash had several sectors. */
uint32_t world_not_torn(const world *w);
/* A bit for each component with writes that are not on the disk of the node. Not after
 * world_keep_unsynced(). */
uint32_t world_unsynced_components(const world *w, uint32_t node);
bool world_has_drawn(const world *w); /* has an algorithm called dasim_random()? */
/* Has the node called dasim_sync() while its disk had a fault? NOBODY: has any node? */
bool world_has_synced_in_fault(const world *w, uint32_t node);
uint32_t world_syncs(const world *w);             /* calls of dasim_sync(), modulo 2^32 */
bool world_has_synced(const world *w);            /* has an algorithm called dasim_sync()? */
uint64_t world_events(const world *w);            /* number of events that have been handled */
uint64_t world_events_at_instant(const world *w); /* the last ones, all at the same time */
bool world_seems_stuck(const world *w);           /* these are very many, and most of all events */
uint64_t world_records(const world *w);           /* number of the last record */
/* For drivers: the record that has led to the present event; 0: none. */
uint64_t world_cause(const world *w);
/* In on_alarm: the last record becomes the cause of all further steps of this event. */
void world_follow_last_record(world *w);
uint64_t world_last_crash(const world *w); /* in on_crash: the number of the RECORD_CRASH */
const world_config *world_config_of(const world *w);
uint32_t world_nodes(const world *w);
uint32_t world_incarnation(const world *w, uint32_t node); /* 1, 2, ...; 0 before the first start */
bool world_is_up(const world *w, uint32_t node);
bool world_is_paused(const world *w, uint32_t node);
/* A message that has arrived, but that the algorithm does not accept yet: its SEND, without the
 * time. Returns false if there is none. */
bool world_refuses(const world *w, record *message);
/* True if a timer expired while the node was paused or busy, and is not handled yet. */
bool world_has_overdue_timer(const world *w, uint32_t node, uint32_t component);
bool world_has_armed_timer(const world *w, uint32_t node, uint32_t component); /* not expired */
/* True if the node has an armed timer, or has ever sent a message to another node. */
bool world_is_involved(const world *w, uint32_t node);
/* The messages that the node has sent to other nodes so far. */
uint64_t world_messages_sent(const world *w, uint32_t node);
/* True if events wait because the node is paused or busy. */
bool world_has_waiting_events(const world *w, uint32_t node);
int64_t world_local_time(const world *w, uint32_t node);
/* So many bytes after a state or a stable storage can be read, too; they mean nothing. */
enum { READABLE_AFTER_STATE = 64 };
const void *world_state(const world *w, uint32_t node, uint32_t component);
const void *world_stable(const world *w, uint32_t node, uint32_t component);
/* True if there is a link that is neither cut nor between two groups of a partition. If nodes
 * forward messages: if this is true for each link on the way. */
bool world_is_reachable(const world *w, uint32_t from, uint32_t to);
/* The same, no link on the way has link_certain_faults(), and every node that must forward a
 * message between the two is up. */
bool world_has_working_route(const world *w, uint32_t from, uint32_t to);
/* True if a partition lasts that has more than one group. */
bool world_is_split(const world *w);
/* True if clients receive the indications of this component: no other component uses it, or the
 * scenario offers it to clients as well. */
bool world_is_heard(const world *w, uint32_t component);
/* The component that stands for a service, for clients and metrics: one of stack_best_providers().
 * STACK_MAX if there is none, or if there are several and clients cannot use them. (A scenario lets
 * clients use several only if they are channels; then this is the last one.) */
uint32_t world_component(const world *w, const char *service);
/* One bit for each component that `component` uses, directly or indirectly, and for itself. */
uint32_t world_below(const world *w, uint32_t component);
/* The failure of a module that has ended the run; NULL: none. */
const module_failure *world_failure(const world *w);
/* Sets function, node and component to those of the last handler. False: none has run. */
bool world_last_handler(const world *w, module_failure *where);

/* The address of the function that the kernel will call first because of this record, or, for a
 * SEND or CHECK, of the function that is writing it (`is_running`). 0: there is none. */
uintptr_t world_handler(const world *w, const record *r, bool *is_running);

/* As dasim_neighbours(), for any node. */
const uint32_t *world_neighbours(const world *w, uint32_t node, uint32_t *count);
/* Are these two nodes neighbours in the topology? Faults and routing do not matter. */
bool world_has_link(const world *w, uint32_t from, uint32_t to);

/* True if local times can differ from simulated time (before the start: if they will). */
bool world_keeps_clocks(const world *w);
/* True if the state, or the stable storage, is zero only because on_boot has not run yet: before
 * the first start, at a RECORD_BOOT, or after the stable storage was lost. */
bool world_is_unwritten(const world *w, uint32_t node, bool is_stable);
/* False if the world replays a trace that does not contain states: they are all zero. */
bool world_has_states(const world *w);
bool world_is_replay(const world *w); /* it follows the records of a trace */

/* Declared fields of a message body, a state or a stable storage. field_value() returns value
 * number `index` of the field that begins at `offset`. */
int64_t field_value(const void *block, const dasim_field *field, uint32_t offset, uint32_t index);
void field_set(void *block, const dasim_field *field, uint32_t offset, uint32_t index,
               int64_t value);
bool field_is_list(const dasim_field *field);       /* even if it has room for only one value */
uint32_t field_stride(const dasim_field *field);    /* bytes from one value to the next */
bool field_is_from_clock(const dasim_field *field); /* DASIM_TIME or DASIM_STAMP */
uint32_t field_count(const dasim_field *field, uint32_t nodes, uint32_t resources);
/* The number of values for which a block of `size` bytes has room from `offset` on, even if the
 * field declares fewer. */
size_t field_room(const dasim_field *field, size_t offset, size_t size);
/* The value of the field that `used` of fields[index] names; 0 if the block ends before it. Without
 * `used`, the declared number of values. */
uint64_t field_length(const void *block, size_t size, const dasim_field *fields, uint32_t index,
                      uint32_t nodes, uint32_t resources);
/* The number of values of fields[index] that a block of `size` bytes contains and that are in use:
 * see `used` in dasim.h. A message can be shorter than its fields. */
uint32_t field_present(const void *block, size_t size, const dasim_field *fields, uint32_t index,
                       uint32_t nodes, uint32_t resources);
/* The field with this name; NULL: none. `fields` can be NULL. */
const dasim_field *field_named(const dasim_field *fields, const char *name);
/* The first value of the field with this name, in the stable storage or else in the state of a node
 * that is up; -1: there is no such field. */
int64_t world_field(const world *w, uint32_t node, uint32_t component, const char *name);
/* Is there a field or a record with this name? A record consists of two or more fields with names
 * of the form NAME_MEMBER. `fields` can be NULL. */
bool fields_have(const dasim_field *fields, const char *name);
/* Has this one of the fields the name, or is it a member of the record with this name? */
bool field_belongs_to(const dasim_field *fields, const dasim_field *field, const char *name);
/* The name that the field gives to this value; NULL: none. */
const char *field_value_name(const dasim_field *field, int64_t value);
/* The offset of fields[index], also if it is declared as DASIM_AFTER. */
uint32_t field_offset(const dasim_field *fields, uint32_t index, uint32_t nodes,
                      uint32_t resources);
/* The field with a value of which a block of `size` bytes has only the first bytes; NULL: none.
 * *from: where this value begins. */
const dasim_field *field_cut(const dasim_field *fields, uint64_t size, uint32_t nodes,
                             uint32_t resources, uint32_t *from);
/* The first field that shares bytes with an earlier one, which is *other; NULL: none. It compares
 * the first value of each field with all values of the others. */
const dasim_field *fields_overlap(const dasim_field *fields, uint32_t nodes, uint32_t resources,
                                  const dasim_field **other);
/* The list with the name `values` or `value`, or else the only list; NULL: there is none. */
const dasim_field *fields_main_list(const dasim_field *fields);
uint32_t fields_main_index(const dasim_field *fields); /* of that list, or else 0 */
/* The number of bytes that a block needs to contain all fields. */
uint64_t fields_extent(const dasim_field *fields, uint32_t nodes, uint32_t resources);

/* Is the node up, and does this component of it play the role? It does if, in its state or stable
 * storage, value number `index` of a field has this name, or is not 0 and the field has this role.
 */
bool world_plays_role(const world *w, uint32_t node, uint32_t component, const char *role,
                      uint32_t index);
/* The largest number of values that a field of the component with this role has; 0: there is no
 * such field. */
uint32_t world_role_values(const world_config *config, uint32_t component, const char *role);

/* --------------------------------------------------------------------------- acting (drivers) */

/* `driver_index` is what world_drive() has returned. */

/* Zero at the start. The address is valid until world_restore(). */
void *world_driver_state(world *w, uint32_t driver_index);

/* Sends a request to a component. Returns false if the node is down or the component takes no
 * requests. `size` is at most ARGUMENT_MAX. */
bool world_request(world *w, uint32_t node, uint32_t component, uint32_t op, const void *arg,
                   size_t size);
/* The same if no client waits for the answer. If the algorithm declares one, the record shows this:
 * it has no cause, or REASON_PLANNED. */
void world_planned_request(world *w, uint32_t node, uint32_t component, uint32_t op,
                           const void *arg, size_t size);
/* world_request() for a client that has wanted to make the request since time `wanted_at`. If that
 * is earlier than now, a note with REASON_WAITED becomes its cause, and metrics count the wait. */
bool world_client_request(world *w, uint32_t node, uint32_t component, uint32_t op, const void *arg,
                          size_t size, int64_t wanted_at);

/* Emit a RECORD_NOTE, RECORD_CLIENT or RECORD_PROCESS. Not from on_record. */
void world_note(world *w, uint32_t node, uint32_t client, const char *text, size_t size);
void world_client(world *w, uint32_t node, client_step step, client_body body);
/* `body` is a process_body with its text. */
void world_process(world *w, uint32_t node, process_step step, uint64_t cause, const void *body,
                   size_t size);

/* Calls on_alarm(node, data) at simulated time `at`. An alarm of a node is dropped if the node
 * crashes, and waits while the node is paused. With NOBODY it always arrives. */
void world_alarm(world *w, uint32_t driver_index, int64_t at, uint32_t node, uint64_t data);
/* The same for an alarm that is due now and makes a request to `component`. If it must wait because
 * the node is paused or busy, a note with REASON_WAITS and this component becomes its cause. */
void world_request_alarm(world *w, uint32_t driver_index, uint32_t node, uint32_t component,
                         uint64_t data);
/* In on_alarm(): the time for which the alarm was set; it is earlier than now if the alarm has
 * waited at its node. Elsewhere: now. */
int64_t world_alarm_time(const world *w);
/* Up to so many alarms have become stale, or do so in this event; they must not prolong the run.
 * At a crash, the kernel itself counts one, for a client of the workload. */
void world_count_stale(world *w, uint32_t alarms);
/* Calls visit() for each pending alarm of a driver that is not stale, in no particular order. */
typedef void (*alarm_visitor)(void *context, int64_t at, uint32_t node, uint64_t data);
void world_each_alarm(const world *w, uint32_t driver_index, alarm_visitor visit, void *context);
/* Visits the messages that are in flight or wait at their receivers, in any order. `send` has no
 * times, no cause and no body. */
typedef void (*message_visitor)(void *context, const record *send);
void world_each_undelivered(const world *w, message_visitor visit, void *context);

/* Calls on_post(data) immediately after the current event. */
void world_post(world *w, uint32_t driver_index, uint64_t data);
/* The same, but before all pending posts: the driver sees the state before they act. */
void world_post_first(world *w, uint32_t driver_index, uint64_t data);
/* world_post() for something that can change the run, such as a fault, and does not only watch. */
void world_post_action(world *w, uint32_t driver_index, uint64_t data);
/* Has the current event led to such a post? */
bool world_awaits_action(const world *w);

/* A random draw of a driver; `purpose` is PURPOSE_DRIVER or higher. Parameters as for chooser. */
uint64_t world_choose(world *w, uint32_t purpose, uint64_t subject, uint64_t n, uint64_t bound);

/* Faults take effect immediately. Nodes must exist. A fault that changes nothing, for example the
 * crash of a node that is down, leaves no record. Not from on_record. */

/* What a crash does to stable storage. Append only: digests and traces contain these numbers. */
typedef enum stable_loss {
    STABLE_KEPT = 0,
    STABLE_LOST = 1,
    STABLE_UNSYNCED_LOST = 2, /* what was written after the last dasim_sync() */
    STABLE_TORN = 3           /* some of it */
} stable_loss;
extern const char *const stable_loss_names[]; /* as in scenarios; ends with NULL */
void world_crash(world *w, uint32_t node, stable_loss loss);
enum { SECTOR_MIN = 8, SECTOR_USUAL = 512, SECTOR_MAX = 65536 };
/* A crash of the node with STABLE_TORN keeps or loses pieces of so many bytes. 0: SECTOR_USUAL. */
void world_set_sector(world *w, uint32_t node, uint32_t bytes);
/* How dasim_sync() fails on a node from now on. */
typedef struct disk_config {
    int64_t slow;  /* ns that it takes */
    int64_t fails; /* ppb of the calls */
    bool full;     /* all fail */
} disk_config;
bool disk_has_fault(const disk_config *config);
bool disk_always_fails(const disk_config *config);
void world_disk(world *w, uint32_t node, const disk_config *config);
void world_recover(world *w, uint32_t node); /* also starts a node of `late` */
void world_pause(world *w, uint32_t node);
void world_resume(world *w, uint32_t node);
void world_slow(world *w, uint32_t node,
                int64_t service_ns); /* time per handler; 0: as configured */
/* The node crashes in the next step that sends more than `sends` messages, before the next one. A
 * step is a handler with all handlers that its requests and indications lead to on this node.
 * `immediately`: in the next step that sends so many, directly after the last one. Until then, what
 * the handlers have stored and indicated has happened. The rest of the handler has no effect. */
void world_crash_in_broadcast(world *w, uint32_t node, uint32_t sends, bool immediately,
                              stable_loss loss);
/* The node crashes in the same way when it next calls dasim_sync(), before the disk is written. */
void world_crash_before_sync(world *w, uint32_t node, stable_loss loss);
/* Takes that back. All three only concern later handlers, so on_record may call them. */
void world_cancel_crash(world *w, uint32_t node);
void world_clock_step(world *w, uint32_t node, int64_t by);   /* ns */
void world_clock_rate(world *w, uint32_t node, int64_t ppb);  /* new drift */
int64_t world_clock_drift(const world *w, uint32_t node);     /* ppb, with corrections */
int64_t world_clock_own_drift(const world *w, uint32_t node); /* without them */
/* The local time without the steps of the clock. Not for a world that replays a trace. */
int64_t world_steady_time(const world *w, uint32_t node);
/* The simulated time in which the clock advances by `local` ns, at its present rate; rounded up. */
int64_t world_simulated_duration(const world *w, uint32_t node, int64_t local);
/* The longest simulated time by which steps have postponed a deadline that the component can have
 * on a node that is up. A step counts only if it has moved a timer of the node, or if the node has
 * read its clock since then. Not for a world that replays a trace. */
int64_t world_set_back(const world *w, uint32_t component);

/* Cuts the links from -> to (NOBODY: any node). Messages in flight are lost on arrival. The cut
 * stays until world_mend(); the kernel only remembers for the caller until when it should last
 * (INT64_MAX: for ever). An existing cut that should end earlier is prolonged. */
void world_cut(world *w, uint32_t from, uint32_t to, int64_t until);
int64_t world_cut_until(const world *w, uint32_t from, uint32_t to); /* 0: there is no such cut */
void world_mend(world *w, uint32_t from, uint32_t to);               /* ends exactly this cut */
/* To repair only the links `mended` of `cut`, call world_keep_cut() for all its other links, and
 * then world_mend_part(). */
void world_keep_cut(world *w, link_set cut, link_set kept);
void world_mend_part(world *w, link_set cut, link_set mended);
/* Calls `visit` for each cut, in no particular order. It must not change the cuts. */
void world_each_cut(const world *w, void (*visit)(void *context, uint32_t from, uint32_t to),
                    void *context);
/* group[i] is the group of node i. Messages pass only within a group. Replaces an older
 * partition. */
void world_partition(world *w, const uint16_t *group);
void world_join(world *w); /* ends the partition; cuts stay */
void world_heal(world *w); /* ends the partition and all cuts */
/* Changes the keys in `mask` (LINK_BIT) for all links from -> to (NOBODY: any node), also for links
 * that have a rule of their own. Their other keys stay as they are. */
void world_set_quality(world *w, uint32_t from, uint32_t to, uint32_t mask,
                       const link_quality *changes);
/* The same until world_end_quality() with this `id`, which is not 0. The links are then as if this
 * change had not been made, but all others had. */
void world_begin_quality(world *w, uint32_t id, uint32_t from, uint32_t to, uint32_t mask,
                         const link_quality *changes);
void world_end_quality(world *w, uint32_t id);
const link_quality *world_quality(const world *w, uint32_t from, uint32_t to);
/* ns: the median of what is drawn for each message, and the delay between the places of both
 * nodes. */
int64_t world_usual_latency(const world *w, uint32_t from, uint32_t to);
/* ns, of a message that is sent now, if each random draw has this value: 0 gives the least latency,
 * UINT64_MAX / 2 the median. The nodes must have a working route. */
int64_t world_route_latency(const world *w, uint32_t from, uint32_t to, uint64_t draw);
/* The keys (LINK_BIT) that let no message pass intact, which is no matter of chance: a loss or a
 * corruption of 100%, or a burst without an end that loses everything. */
uint32_t link_certain_faults(const link_quality *quality);
/* The keys of the faults that happen by chance. */
uint32_t link_random_faults(const link_quality *quality);
/* The keys (LINK_BIT) by which `after` is slower than `before`, keeps no order, or lets no message
 * pass. Faults by chance do not count. */
uint32_t link_worse_keys(const link_quality *before, const link_quality *after);
/* Calls `visit` for each rule that applies to the links which have no rule for fewer nodes. */
void world_each_link_rule(const world *w, void (*visit)(void *context, const link_rule *rule),
                          void *context);
/* A fault that stops a node, a link or a disk completely. */
typedef enum outage_kind {
    OUTAGE_DOWN, /* also a node that has not joined */
    OUTAGE_PAUSE,
    OUTAGE_DISK,  /* each sync fails */
    OUTAGE_SPLIT, /* `node` is in another group than node 0 */
    OUTAGE_CUT,
    OUTAGE_QUALITY,
    OUTAGE_KINDS
} outage_kind;
typedef struct outage {
    outage_kind kind;
    uint32_t node, peer; /* of links: from and to; NOBODY: any node */
    uint32_t keys;       /* OUTAGE_QUALITY: link_certain_faults() */
} outage;
/* Calls `visit` for each one that lasts now, in no particular order. */
typedef void (*outage_visitor)(void *context, outage found);
void world_each_outage(const world *w, outage_visitor visit, void *context);
/* From now on, links do not lose, duplicate, reorder or damage messages by chance, no sync fails by
 * chance, and no planned crash in a broadcast happens. Cuts, partitions, link_certain_faults(),
 * disks that always fail, pauses, slowness and crashes stay. */
void world_calm(world *w);
/* For repairs directly before world_calm(): the handlers of the nodes that they start already find
 * links and disks as they are after it. */
void world_begin_calm(world *w);

/* ---------------------------------------------------------------------------- replay (traces) */

/* A world without algorithms that follows the records of a trace, so that observers see the same as
 * during the run. It knows cuts, partitions and broken disks, but no other quality of links.
 * Between two records of a node, its local time is computed from the last known rate. States start
 * as zeros, and stay zero if `with_states` is false. Returns NULL as world_new() does. These
 * functions also work: world_free(), world_observe(), world_set_digest(), and all that read. */
world *world_replay_new(const world_config *config, bool with_states, const char **error);
void world_replay_clocks(world *w); /* the run had clocks from the start */
/* Follows the next record. Its number must be one higher than that of the last record. */
void world_replay(world *w, const record *r);
/* A state or a stable storage, for the changes that a handler has made. */
void *world_replay_block(world *w, uint32_t node, uint32_t component, bool stable);
void world_replay_until(world *w, int64_t at); /* time advances without records */

/* ------------------------------------------------------------------------- save, restore, hash */

/* An image contains everything that can change. It can be restored into any world with an equal
 * configuration and equal drivers. Only between calls of world_run(). State that no node uses needs
 * no physical memory in an image from calloc(). */
size_t world_image_size(const world *w);
void world_save(const world *w, void *image);
/* False while work is pending that began between two events. world_run() does it first. */
bool world_can_save(const world *w);
void world_restore(world *w, const void *image, size_t size);

/* Worlds with the same hash will do the same things at the same times. */
digest_value world_hash(const world *w);
/* Hashes that do not depend on the time: of the states and random draws of one node, and of the
 * pending events without their order. `components`: a bit for each one whose states, messages and
 * timers count, or WHOLE_WORLD. */
#define WHOLE_WORLD UINT32_MAX
uint64_t world_hash_of_node(const world *w, uint32_t node, uint32_t components);
uint64_t world_hash_of_events(const world *w, uint32_t components);
/* A bit for each component that has read its clock since the last call. */
uint32_t world_take_clock_readers(world *w);
/* The same for each one that has stopped or replaced a pending timer. */
uint32_t world_take_cancellers(world *w);

/* Bytes of memory in use. */
size_t world_bytes(const world *w);

#endif
