/*
 * The configuration of a world: plain data that is complete before world_new() and does not change.
 *
 * Probabilities are parts per 2^64 (probability_of_ppb()), rates of clocks are ppb, times are ns.
 * Everything that pointers refer to must exist as long as the world.
 */
#ifndef DASIM_KERNEL_CONFIG_H
#define DASIM_KERNEL_CONFIG_H

#include "base/sample.h"
#include "base/service.h"

#include <dasim.h>

/* ---------------------------------------------------------------------------------- links */

/* Gilbert-Elliott: a link is in a good or in a bad state and may change with each message. */
typedef struct link_burst {
    uint64_t enter; /* probability that a good link becomes bad; 0: no bursts */
    uint64_t leave; /* probability that a bad link becomes good */
    uint64_t loss;  /* probability of loss in the bad state; in the good state it is `loss` */
} link_burst;

/* A message that is held back arrives later by a draw of `by`, so that later messages overtake
 * it. */
typedef struct link_reorder {
    uint64_t probability;
    distribution by;
} link_reorder;

/* How a link from one node to another treats messages. All zero: no delay, no limit, no fault.
 * link_keys (links.c) describes each field but `use_matrix`. */
typedef struct link_quality {
    distribution delay; /* drawn for each message */
    uint64_t loss;      /* probability that a message is lost, independent of the others */
    link_burst burst;
    uint64_t duplicate; /* probability that a second copy is sent, with its own delay */
    link_reorder reorder;
    uint64_t corrupt;          /* probability that one bit of the body is flipped */
    bool fifo;                 /* messages arrive in the order in which they were sent */
    uint64_t bytes_per_second; /* 0: no limit */
    uint64_t uplink, downlink; /* bytes per second that all links from the sender, or to the
                                * receiver, share; 0: no limit */
    uint64_t queue_limit;  /* fewer bytes than this wait for transmission; the rest is lost. 0: no
                            * limit; 1: nothing waits */
    uint64_t header_bytes; /* added to the size of each body if a rate is limited */
    distribution base;     /* drawn once for each pair of nodes, added to every delay */
    bool base_symmetric;   /* the base is the same in both directions */
    bool use_matrix;       /* add the delay between the places of the two nodes */
} link_quality;

/* The keys of `links = { ... }`, `link(a, b, { ... })` and `set_links({ ... })`. The numbers are
 * not stored anywhere. Messages list the keys in this order. */
typedef enum link_key_id {
    LINK_LATENCY,
    LINK_LOSS,
    LINK_BURST,
    LINK_DUPLICATE,
    LINK_REORDER,
    LINK_CORRUPT,
    LINK_FIFO,
    LINK_BANDWIDTH,
    LINK_UPLINK,
    LINK_DOWNLINK,
    LINK_QUEUE,
    LINK_HEADER,
    LINK_BASE,
    LINK_SYMMETRIC,
    LINK_KEYS /* at most 31 */
} link_key_id;

#define LINK_BIT(key) (UINT32_C(1) << (key))

/* The value of a key, and the type of its field. */
typedef enum link_value {
    LINK_VALUE_TIME,        /* distribution, ns, never negative */
    LINK_VALUE_PROBABILITY, /* uint64_t, parts per 2^64 */
    LINK_VALUE_COUNT,       /* uint64_t, `min` to `max` */
    LINK_VALUE_BYTES,       /* uint64_t, `min` to `max` */
    LINK_VALUE_LIMIT,       /* uint64_t, 1 + a number of bytes from `min` to `max`; 0: no limit */
    LINK_VALUE_RATE,        /* uint64_t, bytes per second, `min` to `max` */
    LINK_VALUE_SWITCH,      /* bool */
    LINK_VALUE_BURST,       /* link_burst */
    LINK_VALUE_REORDER      /* link_reorder */
} link_value;

typedef struct link_key {
    const char *name; /* in scenarios */
    link_value value;
    uint32_t offset, size; /* of the field in link_quality */
    int64_t min, max;
    uint32_t needs; /* LINK_BIT of keys, one of which must be set together with this one; 0: none */
    bool is_fault;  /* the key is set to zero when faults stop */
} link_key;

extern const link_key link_keys[LINK_KEYS];

/* Copies the fields of the keys in `mask` (LINK_BIT) from `changes` to `quality`. */
void link_quality_merge(link_quality *quality, uint32_t mask, const link_quality *changes);

/* The quality of the links from -> to (NOBODY: any node). Later rules win over earlier ones. */
typedef struct link_rule {
    uint32_t from, to;
    link_quality quality;
} link_rule;

/* One-way delays between places: delay[from * places + to], ns. */
typedef struct delay_matrix {
    uint32_t places;
    int64_t delay[];
} delay_matrix;

typedef enum topology_kind {
    TOPOLOGY_FULL,
    TOPOLOGY_RING, /* i and i+1 mod n, or the nodes of `ring` in this order */
    TOPOLOGY_LINE,
    TOPOLOGY_STAR,   /* 0 and each other node */
    TOPOLOGY_TREE,   /* i and its parent (i-1) / a */
    TOPOLOGY_GRID,   /* rows of `a` nodes; up to four neighbours */
    TOPOLOGY_TORUS,  /* a grid whose opposite sides are connected */
    TOPOLOGY_RANDOM, /* a random tree, and each other pair with `probability` */
    TOPOLOGY_EDGES,  /* `edges`, in both directions */
    TOPOLOGY_KINDS
} topology_kind;

typedef struct topology {
    topology_kind kind;
    uint32_t a;
    uint64_t probability;
    const uint32_t (*edges)[2];
    uint32_t edge_count;
    const uint32_t *ring; /* each node once; NULL: in the order of the IDs */
} topology;

typedef struct network_config {
    link_quality usual; /* of all links without a rule */
    const link_rule *rules;
    uint32_t rule_count;
    const delay_matrix *matrix; /* NULL: none */
    const uint32_t *places;     /* the place of each node; NULL: node mod places */
    topology shape;
    bool forwards; /* nodes forward messages to nodes to which the sender has no link */
} network_config;

/* ---------------------------------------------------------------------------------- clocks */

typedef struct clock_config {
    distribution offset;     /* ns, drawn for each node at the start */
    distribution drift;      /* ppb, drawn for each node; at most +-500,000,000 */
    int64_t wander_every;    /* ns; 0: the drift is constant */
    distribution wander;     /* ppb added to the drift each time */
    int64_t sync_every;      /* ns between synchronisations, which work as in NTP; 0: none */
    distribution sync_error; /* ns, added to the measured offset */
    int64_t sync_step;       /* ns; a larger offset is corrected by a step; 0: never */
    int64_t sync_slew;       /* ppb; maximum change of the rate to correct an offset; 0: 500,000 */
    bool lacks_monotonic;    /* steps also affect components with DASIM_MONOTONIC_CLOCK */
} clock_config;

/* ------------------------------------------------------------------------------------ world */

/* A component of the stack. All nodes run the same stack. */
typedef struct component_config {
    const dasim_algorithm *algorithm;
    const int64_t *params; /* one per declared parameter */
    uint32_t given;        /* one bit for each optional service of its `uses` that is there */
    bool offered;    /* Clients can use it although another component uses it, too. This is possible
                   * only if both can distinguish their replies. */
    bool sees_steps; /* a step of the clock lets its timers expire, so it can set them again */
} component_config;

/* The shortest timeout among its parameters that must be longer than a message and its answer, in
 * ns; 0: there is none. */
int64_t component_timeout(const component_config *c);
/* The longest duration among its parameters, in ns; 0: there is none. */
int64_t component_longest_duration(const component_config *c);
/* Is one of its timeouts a number of tries? Then lost messages can make it wrong, too. */
bool component_counts_tries(const component_config *c);
/* The time for which a parameter stands. A count that needs a duration, such as a number of
 * repetitions, stands for so many of these durations. 0: it is no time. */
int64_t param_duration(const component_config *c, uint32_t param);
/* What it assumes with these parameters: DASIM_RELIABLE, ... */
uint32_t component_assumes(const component_config *c);

enum { STACK_MAX = 8, DRIVERS_MAX = 8, ARGUMENT_MAX = 1048576 };

/* The IDs belong to the scenario or the trace. So a copy stays valid if a world is replaced by a
 * restored one, unlike a pointer to its configuration. */
typedef struct node_set {
    const uint32_t *ids; /* ascending */
    uint32_t count;
} node_set;

/* `node` can be any number, such as the value of a field. */
static inline bool node_set_has(node_set set, int64_t node)
{
    uint32_t i = 0;
    while (i < set.count && set.ids[i] < node) {
        i++;
    }
    return i < set.count && set.ids[i] == node;
}

typedef struct world_config {
    uint32_t nodes;     /* 1 .. 2^30 */
    uint32_t resources; /* 1 or more */
    uint64_t seed;
    component_config stack[STACK_MAX]; /* bottom first */
    uint32_t stack_size;
    network_config network;
    clock_config clocks;
    distribution service_time; /* ns that a message or timer keeps its node busy; FIXED 0: none */
    bool shuffle_ties;    /* events at equal times have a random order, not that of scheduling */
    const uint32_t *late; /* ids of nodes that only world_recover() starts */
    uint32_t late_count;
    /* Only observers use these numbers. */
    uint32_t processes; /* clients that are processes */
    uint32_t together;  /* resources that a client acquires for one entry; 0: one */
    uint32_t answering; /* 1 + the component that request_clients use; 0: there are none */
    node_set byzantine; /* the nodes that are not correct */
} world_config;

/* The longest component_longest_duration() of the stack. */
int64_t stack_longest_duration(const world_config *config);
/* One bit for each component that this one uses directly. */
uint32_t stack_used_by(const world_config *config, uint32_t component);
/* One bit for this component, and for each below it whose messages can carry its data: those that
 * it uses, directly or not, other than as an election or a failure detector. STACK_MAX: none. */
uint32_t stack_carriers_of(const world_config *config, uint32_t component);
/* Do clients receive the indications of this component? */
bool stack_is_heard(const world_config *config, uint32_t component);

/* The following sets have one bit for each component. */
static inline bool stack_are_several(uint32_t components)
{
    return (components & (components - 1)) != 0;
}

/* Those of `components` that are nearest to the clients, see providers.c. */
uint32_t stack_highest(const world_config *config, uint32_t components);
/* All components that provide the service. */
uint32_t stack_providers(const world_config *config, const char *service);
/* The highest of them. At the same level, those count whose main service it is, such as an election
 * beside a log. */
uint32_t stack_best_providers(const world_config *config, const char *service);

/* Calls `see` at least once for each pair of neighbours. The topology is neither full nor random.
 */
void topology_each_link(const topology *t, uint32_t nodes,
                        void (*see)(void *context, uint32_t a, uint32_t b), void *context);

/* Converts a probability from ppb. 10^9 ppb gives 2^64 - 1, which means always. */
uint64_t probability_of_ppb(int64_t ppb);

#endif
