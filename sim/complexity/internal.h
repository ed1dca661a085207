/* Between complexity.c, which judges the costs, and the files that measure them. */
#ifndef DASIM_COMPLEXITY_INTERNAL_H
#define DASIM_COMPLEXITY_INTERNAL_H

#include "complexity/complexity.h"
#include "statistics/statistics.h"

#include "run/run.h"

/* T and E, ns. */
#define COST_DELAY DASIM_MS
#define COST_HOLD (10 * DASIM_MS)

/* Orders of the IDs on the ring of dasim_ring_node(). ORDER_RANDOM + i is the i-th random one. */
enum { ORDER_ASCENDING, ORDER_DESCENDING, ORDER_RANDOM };

/* How an election uses a ring. */
typedef enum ring_use {
    RING_NONE,
    RING_OF_IDS,     /* it computes its neighbours from its ID, so it has only one order */
    RING_OF_SCENARIO /* it follows dasim_ring_node() */
} ring_use;

/* What the runs of an algorithm have shown. The messages can explain a cost below the formula. */
typedef struct traffic {
    bool has_self_messages; /* a node has sent a message to itself */
    bool lacks_centre;      /* in some run, no node was the sender or receiver of every message */
    bool has_two_holders;   /* mutual_exclusion was violated */
    bool has_draws;         /* it has called dasim_random(), so equal runs can differ */
    bool has_late_timers;   /* a lock still had a timer after the last entry of a run */
} traffic;

/* The measurement of one formula. */
typedef struct experiment {
    catalogue *modules;
    const dasim_algorithm *algorithm;
    const dasim_cost *cost;
    bool is_saturated;
    const volatile sig_atomic_t *interrupted; /* or NULL */
    GHashTable *cache; /* results of earlier runs that other formulas need too: char * -> block of
                        * memory, both for g_free() */
    uint64_t seed;     /* changes when the runs of a method are repeated */
    uint64_t order;    /* of the ring: ORDER_ASCENDING, ... */
    traffic *traffic;  /* of all formulas of the algorithm, like `cache` */
} experiment;

/* The result of one run. */
typedef struct cost_sample {
    observation sum;  /* of the costs, and their number */
    int64_t min, max; /* of a single operation */
} cost_sample;

/* The loads that the experiment of a method can produce. */
typedef enum cost_load {
    LOAD_NONE,      /* it has no clients */
    LOAD_ISOLATED,  /* one operation at a time */
    LOAD_SATURATED, /* clients request again immediately */
    LOAD_BOTH       /* "always", "best" and "worst" are measured with each of the two */
} cost_load;

/* How a metric of a service is measured. */
typedef struct cost_method {
    const char *service;
    const char *metric; /* as in dasim_cost; a '*' at the start stands for the name of a message */
    bool is_time;
    cost_load load;
    uint32_t min_nodes;
    /* The number of different runs; 0: random runs, as many as needed. NULL: one run. */
    uint64_t (*runs)(const experiment *e, uint32_t n);
    /* Does run 0, 1, ... with n nodes. Returns false if it fails, or if the algorithm does not
     * behave as the experiment needs; *error (g_free) is the reason. */
    bool (*measure)(const experiment *e, uint32_t n, uint64_t run, cost_sample *s, char **error);
    const char *supplies; /* the service that it puts below the algorithm; NULL: none */
} cost_method;

/* The last method of a list has no metric. */
extern const cost_method cost_methods_of_deadlocks[], cost_methods_of_detectors[],
    cost_methods_of_elections[], cost_methods_of_locks[], cost_methods_of_memories[],
    cost_methods_of_transports[];

/* Finds it out in two small elections. RING_NONE for other services. */
ring_use cost_ring_use(const experiment *e);
/* The nodes in the order e->order, for g_free(). */
uint32_t *cost_ring(const experiment *e, uint32_t n);

void cost_sample_join(cost_sample *s, const cost_sample *more);
void cost_sample_add(cost_sample *s, int64_t value);
/* For `count` operations of which only the sum is known: min and max are the rounded mean. */
cost_sample cost_sample_of(int64_t sum, int64_t count);

/* Is the formula about each single operation ("always", "best", "worst"), and not about a mean? */
bool cost_is_of_each(const dasim_cost *cost);
/* "mutex.raymond { PARAMS }", for a scenario. */
char *cost_component(const experiment *e, const char *params);
/* The text of a scenario with this component on n nodes, links with the delay T, and other keys. */
char *cost_scenario(const experiment *e, uint32_t n, const char *params, const char *rest);
/* The first verdict (run_verdict) that is not as expected, for g_free(); NULL: there is none. */
char *cost_unexpected_verdict(const GArray *verdicts);

/* For experiments without a scenario: a world with only this algorithm, and links with the delay T.
 * Returns NULL and a static text if that is not possible. `interrupted` may be NULL. */
world *cost_world_new(const dasim_algorithm *a, const int64_t *params, uint32_t nodes,
                      uint32_t resources, uint64_t seed, const volatile sig_atomic_t *interrupted,
                      const char **error);
/* Starts it, runs it, checks the promises of the algorithm, and frees it. Returns NULL, or a static
 * text that says what failed. Sets *has_drawn if the algorithm has drawn a random number. */
const char *cost_world_run(world *w, int64_t until, bool *has_drawn);

typedef struct measured_run {
    scenario *scenario;
    run_result *result;
    uint32_t *ring;
} measured_run;

/* Runs the text of a scenario. Returns false if that fails or a verdict is not as expected; *error
 * is the reason. `watch` may be NULL. */
bool measured_run_start(const experiment *e, const char *text, uint64_t seed, const observer *watch,
                        measured_run *run, char **error);
void measured_run_clear(measured_run *run);
/* Number of sent messages of a type. */
int64_t measured_run_messages(const measured_run *run, const char *message);

#endif
