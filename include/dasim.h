/*
 * dasim.h: the contract between dasim, a simulator of distributed algorithms, and an algorithm.
 *
 * dasim simulates nodes (computers) that exchange messages over links. An algorithm is a module: a
 * C file that includes this header, defines one dasim_algorithm with DASIM_ALGORITHM(...), and is
 * compiled to a shared object. algorithms/README.md shows this step by step with a complete
 * example.
 *
 * A module describes itself (its messages, state and parameters) and has handlers. dasim calls a
 * handler when something happens at a node: a request, a message, a timer. The handler changes the
 * state of the node, and calls the functions at the end of this file, for example dasim_send().
 *
 * Rules for all modules:
 *  - One copy of the module serves all nodes. So everything that a node remembers is in its state
 *    or in its stable storage. A crash clears the state, but not the stable storage. Both are plain
 *    bytes without pointers. dasim refuses modules with static variables.
 *  - A handler runs at one instant of simulated time, and no other handler interrupts it. Requests
 *    and indications that it sends to other components of its node are handled after it has
 *    returned, in the order in which it sent them.
 *  - Times are int64_t nanoseconds on the clock of the node, which may run too fast or too slowly.
 *    A node cannot read the simulated time.
 *  - A module links against nothing: a call of rand(), time() or malloc() is a linker error. Only
 *    memcpy(), memmove(), memset(), memcmp(), strlen() and wcslen() exist, because compilers
 *    generate calls to them.
 *  - To test a C library that needs more, see `foreign` in dasim_algorithm.
 */
#ifndef DASIM_H
#define DASIM_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h> /* a module can call only the functions named above */

/* Lists such as {"wants", DASIM_BOOL, 0} leave members out on purpose. */
#if defined(__GNUC__)
#pragma GCC diagnostic ignored "-Wmissing-field-initializers"
#endif
/* pkg-config defines DASIM_KEEP_MISTAKES. Otherwise gcc removes writes through a pointer without a
 * value, and loops that leave their array, and dasim cannot name these mistakes. clang refuses
 * these options, and an older gcc would forget those of the command line. */
#if defined(DASIM_KEEP_MISTAKES) && !defined(__clang__) && __GNUC__ >= 12
#pragma GCC optimize("no-tree-pta", "no-aggressive-loop-optimizations")
#endif

#define DASIM_MAGIC 0x4D534144u /* "DASM" */
#define DASIM_ABI 7u            /* increases when a structure in this file changes */

#define DASIM_NO_NODE UINT32_MAX  /* in place of the ID of a node */
#define DASIM_MS INT64_C(1000000) /* a millisecond */

typedef struct dasim_node dasim_node;

/* ------------------------------------------------------------------------------------- services
 * The algorithms that run on a node are its components; they form a stack. A component provides a
 * service to the component above it. Above the top component are the clients that the scenario
 * describes. A component can use the services of components below it.
 *
 * A request goes down: a client requests a lock. An indication comes up: the lock is granted. The
 * terms are those of Cachin, Guerraoui, Rodrigues, "Introduction to Reliable and Secure Distributed
 * Programming", 2nd ed., 2011.
 *
 * A service is a name, and its requests and indications have numbers. dasim knows the services in
 * this list; their operations follow below. A module can provide a service with any other name:
 * then it declares the requests and indications itself, as it declares its messages:
 *
 *   enum { PROPOSE = DASIM_OWN };
 *   enum { DECIDE = DASIM_OWN };
 *   static const dasim_field fields[] = {{"value", DASIM_U64}, {0}};
 *
 *   DASIM_ALGORITHM(.provides = "consensus",
 *                   .requests = (const dasim_message[]){{"PROPOSE", 8, fields}, {0}},
 *                   .indications = (const dasim_message[]){{"DECIDE", 8, fields}, {0}}, ... */
#define DASIM_APPLICATION "application"   /* no service: the component acts by itself */
#define DASIM_MUTEX "mutex"               /* mutual exclusion for config.resources resources */
#define DASIM_ELECTION "election"         /* all nodes agree on one leader */
#define DASIM_MEMORY "memory"             /* shared memory with config.resources objects */
#define DASIM_CHANNEL "channel"           /* system calls of processes: see dasim_channel.h */
#define DASIM_DETECTOR "failure_detector" /* which nodes have probably crashed? */
#define DASIM_TRANSPORT "transport"       /* reliable, ordered frames: see dasim_channel.h */

/* DASIM_MUTEX: requests and indications with a dasim_lock. For each resource, a node has at most
 * one request or one lock. */
enum {
    DASIM_ACQUIRE = 1,       /* the client requests the resource */
    DASIM_RELEASE = 2,       /* the client returns it */
    DASIM_ACQUIRE_SHARED = 3 /* like ACQUIRE, but other clients that request it in this way can hold
                              * the resource at the same time: readers. Only for algorithms that
                              * declare DASIM_SHARES */
};
enum {
    DASIM_GRANTED = 1, /* the client now holds the resource */
    DASIM_LOST,    /* the lease has expired: the client no longer holds it, and sends no RELEASE */
    DASIM_DEADLOCK /* the client waits, and is part of a cycle in the wait-for graph */
};
typedef struct dasim_lock {
    uint32_t resource; /* 0 .. resources-1 */
    uint32_t reserved; /* 0 */
    uint64_t fencing;  /* GRANTED: the fencing token, which increases with each grant; 0: none */
} dasim_lock;

/* DASIM_ELECTION: the request has no argument, the indication has a dasim_leader. */
enum { DASIM_ELECT = 1 };  /* the client suspects that the leader has crashed */
enum { DASIM_LEADER = 1 }; /* this node has a new leader */
typedef struct dasim_leader {
    uint32_t leader;   /* ID of the node; DASIM_NO_NODE: none, as after a leader has resigned */
    uint32_t reserved; /* 0 */
    uint64_t term;     /* increases with each election; 0 if the algorithm has no terms */
} dasim_leader;

/* DASIM_DETECTOR: indications with the ID of a node, a uint32_t. There are no requests. */
enum {
    DASIM_SUSPECT = 1, /* the node has probably crashed */
    DASIM_RESTORE = 2  /* the suspicion was wrong, or the node has recovered */
};

/* DASIM_MEMORY: requests and indications with a dasim_access. All objects are 0 at first. A client
 * can have several accesses in progress. */
enum { DASIM_READ = 1, DASIM_WRITE };
enum {
    DASIM_READ_DONE = 1, /* the access is complete */
    DASIM_WRITE_DONE,
    DASIM_WRITE_UNCERTAIN /* the client gives it up: it takes effect now, later or never */
};
typedef struct dasim_access {
    uint32_t object; /* 0 .. resources-1 */
    uint32_t tag;    /* the indication has the tag of its request. Pending accesses of a node differ
                      * in it, but the next access of a client can have the same */
    uint64_t value;  /* WRITE: the new value; READ_DONE: the value that was read. Scenarios and
                      * traces have it with a sign, so declare such fields as DASIM_I64 */
} dasim_access;

/* ------------------------------------------------------------------------ what a module declares
 * dasim shows messages, state and parameters by their names: in traces, in scenarios, in the
 * viewer and in `dasim doc`. Lists end with an entry whose `name` is NULL: {0}. Each `help` is a
 * short text for users. */

/* The part of a scenario on which the size of the state can depend. */
typedef struct dasim_config {
    uint32_t nodes;        /* 1 or more */
    uint32_t resources;    /* resources of a mutex, objects of a memory; 1 or more */
    const int64_t *params; /* the value of each declared parameter, within its min and max */
    uint32_t links;        /* the largest number of links of a node; 0: all nodes have links to
                            * each other */
} dasim_config;

/* The type of a field. BOOL: one byte, 0 or 1. NODE: a uint32_t, an ID or DASIM_NO_NODE. TIME: an
 * int64_t, ns on the clock of the node. STAMP: a TIME that serves as an ID, such as the number of a
 * session; it is shown as a number. */
typedef enum dasim_type {
    /* clang-format off */
    DASIM_BOOL, DASIM_U8, DASIM_U16, DASIM_U32, DASIM_U64, DASIM_I32, DASIM_I64, DASIM_NODE,
    DASIM_TIME, DASIM_STAMP, DASIM_TYPES
    /* clang-format on */
} dasim_type;

/* `count` of a field whose number of values depends on the scenario. */
#define DASIM_PER_NODE UINT32_C(0xFFFFFF01)
#define DASIM_PER_RESOURCE UINT32_C(0xFFFFFF02)
#define DASIM_PER_RESOURCE_AND_NODE UINT32_C(0xFFFFFF03) /* [resource][node] */

/* A field of a message, of the state or of the stable storage. If it has several values, value i is
 * at byte offset + i * stride. */
typedef struct dasim_field {
    const char *name; /* [a-z][a-z0-9_]* */
    dasim_type type;
    uint32_t offset;  /* bytes from the start of the structure, or DASIM_AFTER */
    uint32_t count;   /* number of values, or DASIM_PER_...; 0 means 1 */
    uint32_t stride;  /* bytes from one value to the next; 0 means the size of the type */
    const char *role; /* the role of a node in which the value is not 0, for example "leader".
                       * Scenarios can cause faults at the node that has a role: role("leader", i)
                       * looks at value number i */
    const char *help;

    /* Names of the values 0, 1, ...; ends with NULL. They replace the numbers in traces and in
     * scenarios. Each is also the role of a node that has the value. NULL: no names. */
    const char *const *values;

    /* The name of the field in the same list that says how many of the values are in use. The
     * others must be 0; they are not shown. NULL: all values are in use. A body must contain the
     * values that are in use. Except in a request or an indication, they can be more than `count`:
     * then only the first ones are shown. */
    const char *used;
} dasim_field;

/* Directly after the last value of the previous field of the list, aligned. After an array of
 * structures, that field must be their last member, and their first member must be a field, too. */
#define DASIM_AFTER UINT32_MAX

/* A message type. Its index in `messages` is the number that dasim_send() takes. The compiler must
 * not insert padding into the body: declare a member for each gap, and set it to 0.
 *
 * A request or an indication of the module's own is described in the same way. Its number is
 * DASIM_OWN + its index in `requests` or `indications`. Its argument must contain all fields; only
 * a list can be shorter than declared. */
typedef struct dasim_message {
    const char *name;          /* [A-Z][A-Z0-9_]* */
    uint32_t size;             /* size of the longest body in bytes, 0 .. 65536 */
    const dasim_field *fields; /* of the body; NULL: none */
    const char *help;          /* what it says */
    bool token;          /* the message is the token of the resource in its field `resource`, or of
                          * resource 0 if there is no such field. The property single_token counts
                          * them */
    const char *answers; /* only for indications: the name of the request that it completes */
} dasim_message;

#define DASIM_OWN 64 /* services of dasim.h have operations with smaller numbers */

/* A service that an algorithm uses. Its index in `uses` is the number that dasim_request() takes
 * and on_indication() receives. */
typedef struct dasim_use {
    const char *service; /* DASIM_ELECTION, "consensus", ... */
    bool optional;       /* the algorithm also works without it: dasim_has() says if it is there */

    /* If dasim does not know the service: its operations, as this module expects them. dasim
     * refuses to combine it with a module that declares other names or sizes, or a field of the
     * same name at another place. NULL: not checked. */
    const dasim_message *requests, *indications;
} dasim_use;

/* The unit of a parameter, and how a scenario writes its value. COUNT: 5. SWITCH: true or false, as
 * 1 or 0. DURATION: "250ms", in ns. RATIO: "1%" or "50ppm", in parts per billion. BYTES: "4KiB".
 * ID: 3, the ID of a node; dasim refuses an ID that no node has. */
typedef enum dasim_unit {
    /* clang-format off */
    DASIM_COUNT, DASIM_SWITCH, DASIM_DURATION, DASIM_RATIO, DASIM_BYTES, DASIM_ID,
    DASIM_UNITS
    /* clang-format on */
} dasim_unit;

/* A parameter that a scenario can set. Its index in `params` is also its index in self->params. */
typedef struct dasim_param {
    const char *name; /* [a-z][a-z0-9_]* */
    dasim_unit unit;
    int64_t value, min, max; /* the default value and the bounds, which are allowed values */
    const char *help;
    const char *needs; /* NULL, or other parameters: "lease", "lease and epochs". dasim refuses a
                        * scenario in which one of them is 0, but this parameter is neither 0 nor
                        * its default. Or "!" and an optional service of `uses`: "!election". A
                        * scenario that provides this service must not set the parameter */
    /* If the parameter is not 0: */
    bool timely;        /* the algorithm assumes that a message and its answer take less time than
                         * this: DASIM_TIMELY, or DASIM_EVENTUALLY_TIMELY if that is in `assumes`.
                         * Of a COUNT: than so many times the first parameter that it needs */
    bool together;      /* `tolerates` counts only if no parameter with `together` is 0 */
    uint32_t tolerates; /* it no longer assumes this: DASIM_RELIABLE | ... With
                         * DASIM_JOIN_IS_RECOVERY, it tolerates late nodes in that way */
} dasim_param;

/* A published cost, which `dasim complexity` compares with measurements. The formula is a Lua
 * expression with the number of nodes n, the message delay T, the time in the critical section E,
 * and H(n) = 1 + 1/2 + ... + 1/n. */
typedef struct dasim_cost {
    const char *metric;  /* for example "messages per entry"; NULL ends the list */
    const char *formula; /* for example "2*(n-1)" */
    const char *when;    /* "always", "isolated", "saturated", "best", "mean" or "worst" */
} dasim_cost;

/* What an algorithm assumes: its promises hold only in scenarios without the other faults. */
enum {
    DASIM_RELIABLE = 1,      /* every message arrives */
    DASIM_NO_DUPLICATES = 2, /* no message arrives twice */
    DASIM_FIFO = 4,          /* messages between two nodes arrive in the order of sending */
    DASIM_NO_CRASH = 8,      /* no node crashes */
    /* Not assumptions, but abilities: */
    DASIM_HANDLES_CORRUPTION = 16, /* dasim delivers corrupted messages, with the flag `corrupted`.
                                    * Without it, dasim discards them */
    DASIM_SHARES = 32,             /* a lock that accepts DASIM_ACQUIRE_SHARED */
    /* Assumptions again. If the timeouts are parameters, set `timely` in their declaration: */
    DASIM_TIMELY = 64, /* a message and its answer always take less time than the timeouts. With
                        * parameters, this flag is not needed */
    DASIM_EVENTUALLY_TIMELY = 128, /* they do so from some time on: partial synchrony, after C.
                                    * Dwork, N. Lynch, L. Stockmeyer, JACM 35(2), 1988 */
    /* dasim fulfils this one: dasim_clock() and the timers of the module ignore steps of the clock
     * of the node, as CLOCK_MONOTONIC does. They still drift, and the clock goes on while the node
     * is down. For modules that measure only durations. A scenario can take this clock away, with
     * clocks = { monotonic = false }. */
    DASIM_MONOTONIC_CLOCK = 256,
    /* For this module, a node that joins late starts like one that has lost its stable storage in a
     * crash: on_boot has `recovering`, because the other nodes have run without it. */
    DASIM_JOIN_IS_RECOVERY = 512
};

/* A message that has arrived. */
typedef struct dasim_envelope {
    uint32_t from; /* ID of the sender */
    uint32_t type; /* index in `messages` */
    uint32_t size; /* size of the body in bytes */
    bool corrupted;
    const void *body; /* aligned to 16 bytes; valid until the handler returns; NULL: size is 0 */
} dasim_envelope;

typedef struct dasim_algorithm {
    uint32_t magic, abi, size; /* DASIM_ALGORITHM sets them */
    const char *name;          /* [a-z][a-z0-9_]*, the same as the name of the file */
    const char *title;         /* one line for `dasim list` */
    const char *reference;     /* the paper or book that describes the algorithm */
    const char *description;   /* how the algorithm works, in a few lines for `dasim doc` */
    const char *provides;      /* a service. Scenarios create the component as SERVICE.NAME */

    /* More services that it provides; ends with NULL. At most one of all can be a service of
     * dasim.h. A component that uses one of them receives only the indications of that service. */
    const char *const *also_provides;

    const dasim_use *uses;
    uint32_t assumes;            /* DASIM_RELIABLE | ... */
    uint32_t losses_max;         /* DASIM_RELIABLE, but so many messages can be lost; usually 0 */
    uint32_t crashes_max;        /* DASIM_NO_CRASH, but so many crashes can happen; usually 0 */
    uint32_t nodes_max;          /* dasim refuses scenarios with more nodes; 0: no limit */
    const char *const *promises; /* properties that hold under these assumptions; ends with NULL.
                                  * dasim checks them in every run */

    /* The lists end with {0}, `timers` with NULL. A list can be NULL. */
    const dasim_cost *costs;
    const dasim_message *messages;
    const dasim_message *requests, *indications; /* operations of its own */
    const dasim_field *state, *stable;
    const dasim_param *params;
    const char *const *timers; /* names; the index is the number that dasim_arm() takes */

    /* Bytes of state and of stable storage that one node needs, at most 1 GiB. The result may
     * depend only on `config`. NULL: none. */
    size_t (*state_size)(const dasim_config *config);
    size_t (*stable_size)(const dasim_config *config);

    /* The number of timers of a node, if it depends on the scenario: for example, one for each
     * client that a component serves. Timers after the end of `timers` have its last name. At most
     * 65536; NULL: the timers of the list. */
    uint32_t (*timer_count)(const dasim_config *config);

    /* The handlers. Those that the algorithm does not need can be NULL.
     * on_boot: the node starts, for the first time or (`recovering`) after a crash. Its state is
     * zero; its stable storage is zero only the first time.
     * on_request: the component above, or a client, sends request `op`, such as DASIM_ACQUIRE.
     * on_indication: the component that provides service number `from` of `uses` sends indication
     * `op`.
     * `arg` has `size` bytes, and is valid until the handler returns. */
    void (*on_boot)(dasim_node *self, bool recovering);
    void (*on_request)(dasim_node *self, uint32_t op, const void *arg, size_t size);
    void (*on_indication)(dasim_node *self, uint32_t from, uint32_t op, const void *arg,
                          size_t size);
    void (*on_message)(dasim_node *self, const dasim_envelope *message);
    void (*on_timer)(dasim_node *self, uint32_t timer);

    /* Can the node handle this message now? If not, the message waits. dasim asks again after the
     * next handler of the node. On a link with `fifo`, later messages of that link wait, too;
     * others can be handled earlier. This function only looks at the state and the message: it
     * changes nothing, and calls no function of dasim. It is not asked about messages of the node
     * to itself. NULL: all messages, at any time. */
    bool (*accepts)(dasim_node *self, const dasim_envelope *message);

    /* The module contains a C library that knows nothing of dasim. It can call malloc(), and has
     * static variables: each node has its own heap and its own copy of them. A crash of the node
     * clears both. `self`, the state and the stable storage of a node are always at the same
     * address, so the module can keep pointers to them. Build it with the flags of
     * `pkg-config dasim-foreign`. */
    bool foreign;
    uint32_t heap_size; /* bytes of the heap of a node; 0: 1 MiB. Only for foreign modules */
} dasim_algorithm;

/* Defines the only symbol that a module exports:
 * DASIM_ALGORITHM(.name = "my_lock", .provides = DASIM_MUTEX, ...); */
#define DASIM_ALGORITHM(...)                                                                       \
    __attribute__((visibility("default"))) extern const dasim_algorithm dasim_module;              \
    const dasim_algorithm dasim_module = {.magic = DASIM_MAGIC,                                    \
                                          .abi = DASIM_ABI,                                        \
                                          .size = sizeof(dasim_algorithm),                         \
                                          __VA_ARGS__}

/* -------------------------------------------------------------------- what a handler can use
 * `self` is the node on which the handler runs. */

/* The functions of dasim. Modules call them through the functions below. */
typedef struct dasim_api {
    void (*send)(dasim_node *self, uint32_t to, uint32_t type, const void *body, size_t size);
    void (*broadcast)(dasim_node *self, uint32_t type, const void *body, size_t size);
    void (*arm)(dasim_node *self, uint32_t timer, int64_t after);
    void (*disarm)(dasim_node *self, uint32_t timer);
    int64_t (*clock)(dasim_node *self);
    uint64_t (*random)(dasim_node *self, uint64_t bound);
    const uint32_t *(*neighbours)(dasim_node *self, uint32_t *count);
    void (*request)(dasim_node *self, uint32_t service, uint32_t op, const void *arg, size_t size);
    void (*indicate)(dasim_node *self, uint32_t op, const void *arg, size_t size);
    void (*fail)(dasim_node *self, const char *condition, uint32_t line);
    uint32_t (*next_hop)(dasim_node *self, uint32_t to);
    uint32_t (*ring_position)(dasim_node *self, uint32_t node);
    uint32_t (*ring_node)(dasim_node *self, uint64_t position);
    void (*note)(dasim_node *self, const char *format, ...) __attribute__((format(printf, 2, 3)));
    void (*leave)(dasim_node *self, const char *reason) __attribute__((noreturn));
    void (*agree)(dasim_node *self, uint64_t value, const char *format, ...)
        __attribute__((format(printf, 3, 4)));
    bool (*sync)(dasim_node *self);
} dasim_api;

struct dasim_node {
    const dasim_api *api;
    void *state;              /* state_size() bytes, aligned to 16 */
    void *stable;             /* stable_size() bytes, aligned to 16 */
    const int64_t *params;    /* the value of each parameter, by its index */
    const uint32_t id;        /* 0 .. nodes-1 */
    const uint32_t nodes;     /* the number of nodes */
    const uint32_t resources; /* the number of resources or objects */
    uint32_t below; /* one bit for each service of `uses` that is there: use dasim_has() */
};

/* Sends a message of a declared type to a node. dasim copies the body. A message to the node itself
 * uses no link and arrives without delay. */
static inline void dasim_send(dasim_node *self, uint32_t to, uint32_t type, const void *body,
                              size_t size)
{
    self->api->send(self, to, type, body, size);
}

/* Sends the message to all other nodes, in the order of their IDs: nodes - 1 messages. */
static inline void dasim_broadcast(dasim_node *self, uint32_t type, const void *body, size_t size)
{
    self->api->broadcast(self, type, body, size);
}

/* Starts a timer, or starts it again: dasim calls on_timer() once, `after` ns later on the clock of
 * the node. A negative time, such as `deadline - dasim_clock(self)` after the deadline, is the same
 * as 0. */
static inline void dasim_arm(dasim_node *self, uint32_t timer, int64_t after)
{
    self->api->arm(self, timer, after);
}

/* Stops a timer. Nothing happens if it is not running. */
static inline void dasim_disarm(dasim_node *self, uint32_t timer)
{
    self->api->disarm(self, timer);
}

/* The clock of the node, in ns. It never goes backwards, unless the scenario sets it back and the
 * module does not declare DASIM_MONOTONIC_CLOCK. */
static inline int64_t dasim_clock(dasim_node *self)
{
    return self->api->clock(self);
}

/* A random number in 0 .. bound-1; bound 0 means 2^64. Each node has its own sequence. */
static inline uint64_t dasim_random(dasim_node *self, uint64_t bound)
{
    return self->api->random(self, bound);
}

/* The nodes to which this node has a link, in ascending order, and their number in *count. The
 * result is NULL if the node has links to all other nodes; *count is then nodes - 1. */
static inline const uint32_t *dasim_neighbours(dasim_node *self, uint32_t *count)
{
    return self->api->neighbours(self, count);
}

/* The neighbour that is next on the way to the node `to`; this node itself if it is `to`, and
 * DASIM_NO_NODE if no path leads there. The way has as few links as possible; of several such ways,
 * each node takes the one over its lowest neighbour. So all ways to one node form a tree. */
static inline uint32_t dasim_next_hop(dasim_node *self, uint32_t to)
{
    return self->api->next_hop(self, to);
}

/* The nodes form a ring, in the order that the scenario gives, for example with
 * `topology = ring { 0, 3, 1, 2 }`; without one, in the order of their IDs. This is the position of
 * a node on the ring, 0 .. nodes-1. */
static inline uint32_t dasim_ring_position(dasim_node *self, uint32_t node)
{
    return self->api->ring_position(self, node);
}

/* The node at this position of the ring, modulo the number of nodes. A position must not be
 * negative: the one before `p` is p + self->nodes - 1. */
static inline uint32_t dasim_ring_node(dasim_node *self, uint64_t position)
{
    return self->api->ring_node(self, position);
}

/* Returns true if the scenario gives this service of `uses` to this algorithm, as in
 * `failure_detector = ...`; one that only a component below has does not count. To share one, put
 * it into a Lua variable. Needed only if the service is optional. */
static inline bool dasim_has(const dasim_node *self, uint32_t service)
{
    return self->below >> service & 1;
}

/* Sends a request to the component that the scenario gives for this service of `uses`. The argument
 * has at most 1 MiB; dasim copies it. */
static inline void dasim_request(dasim_node *self, uint32_t service, uint32_t op, const void *arg,
                                 size_t size)
{
    self->api->request(self, service, op, arg, size);
}

/* Sends an indication to all components that use this one, and to the clients if it is the top
 * component. The same limit applies. */
static inline void dasim_indicate(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    self->api->indicate(self, op, arg, size);
}

/* Adds a remark to the trace, to find mistakes: dasim_note(self, "%u votes", my->votes). The format
 * is that of printf(), for whole numbers, characters and texts: %d %u %x %c %s, also with l, ll, j
 * or z. A remark changes nothing in the run but its digest. */
#define dasim_note(self, ...) ((self)->api->note((self), __VA_ARGS__))

/* Says something on which all nodes must agree: dasim_agree(self, hash, "entry %u", index). If
 * another node says another value for the same text, now or later, the property nodes_agree is
 * violated. The format is that of dasim_note(). */
#define dasim_agree(self, value, ...) ((self)->api->agree((self), (value), __VA_ARGS__))

/* Writes the stable storage of the component to the disk, and returns false if the disk fails. An
 * algorithm that never calls this needs no disk: what a handler has written survives each crash.
 * After the first call, a scenario can lose what was written since the last one. */
static inline bool dasim_sync(dasim_node *self)
{
    return self->api->sync(self);
}

/* An assertion: a condition that is always true if the algorithm is correct. If it is false, the
 * run ends after this handler and reports the condition. The handler itself continues: return from
 * it. */
#define DASIM_CHECK(self, condition)                                                               \
    ((condition) ? (void)0 : (self)->api->fail((self), #condition, __LINE__))

/* Ends the handler immediately, and the run with it: the algorithm cannot continue. The reason
 * completes the sentence "my_lock could not continue in on_timer: ...": "it has no leader".
 * In a foreign module, it counts as a crash, as abort() does. */
__attribute__((noreturn)) static inline void dasim_leave(dasim_node *self, const char *reason)
{
    self->api->leave(self, reason);
}

/* For foreign modules. A library can contain calls that this module never reaches, for example of
 * fopen(). dasim accepts the module if one of its files has a line for each such function, outside
 * of all functions: DASIM_NEVER_CALLED(fopen); If the library does call it, the run ends. */
#define DASIM_NEVER_CALLED(function)                                                               \
    void dasim_unexpected_call(const char *name);                                                  \
    void dasim_instead_of_##function(void) __asm__(#function);                                     \
    void dasim_instead_of_##function(void)                                                         \
    {                                                                                              \
        dasim_unexpected_call(#function);                                                          \
    }                                                                                              \
    _Static_assert(true, "a semicolon follows")

#endif
