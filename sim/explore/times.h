/*
 * The times of a scenario as a search needs them. Of each distribution only the bounds matter,
 * but `reorder` can leave a gap among the latencies of a link. A
 * tick divides all of them, and all durations among the parameters of the algorithms. So if events
 * happen only at whole ticks, no order of events is left out. For comparisons of times, see
 * check_ties() in explore.c.
 */
#ifndef DASIM_EXPLORE_TIMES_H
#define DASIM_EXPLORE_TIMES_H

#include "explore/search.h"
#include "script/scenario.h"

/* Two times of a scenario are no simple intervals: a `base` is drawn once for each link, and a gap
 * of a process is no whole number of ticks. */
typedef enum times_allowed {
    ALLOWS_MORE,   /* than can happen: if nothing is violated, this is a proof */
    SHORTEST_BASE, /* less than can happen: each violation is one of the scenario */
    LONGEST_BASE,  /* the same */
} times_allowed;

typedef struct times {
    uint32_t nodes, links; /* `links`: elements of the next three, [from * nodes + to] */
    time_bounds latency[SEARCH_NODES_MAX * SEARCH_NODES_MAX]; /* without the `base` */
    time_bounds unused[SEARCH_NODES_MAX * SEARCH_NODES_MAX];  /* its gap, see latency_range */
    time_bounds base[SEARCH_NODES_MAX * SEARCH_NODES_MAX];
    time_bounds pause; /* how long a node pauses */
    int64_t gap;       /* how long a process waits after a step at the latest */
    times_allowed allowed;
    int64_t tick;    /* ns; 0: all times are 0 or have no limit */
    char reason[72]; /* the value that made the tick as small as it is */
    int64_t longest; /* ns; the longest finite time */
} times;

/* The world must be that of the scenario. Returns NULL, or why the times cannot be used; then
 * `key` is the key of the scenario that contains the reason. */
const char *times_read(times *t, const scenario *s, const world *w, const client_program *clients,
                       const char **key);
/* Another time that must be a whole number of ticks. */
void times_add(times *t, int64_t value, const char *name);

/* Sets the times of the options and of the clients, in ticks. `latency` has room for `links`
 * elements. Returns 0, or a time in ns that has too many ticks. */
int64_t times_apply(const times *t, client_program *clients, search_options *o,
                    latency_range *latency);
/* The shortest and longest latency of a link in this search, and whether it has a certain one. */
int64_t times_shortest_latency(const times *t, uint32_t link);
int64_t times_longest_latency(const times *t, uint32_t link);
bool times_have_latency(const times *t, uint32_t link, int64_t latency);
/* Do links have a `base` that is not always the same? */
bool times_have_base(const times *t);
/* Does a link or a client have a time that is not always the same? */
bool times_vary(const times *t, const client_program *clients);
bool times_of_clients_vary(const times *t, const client_program *clients);
/* Why ALLOWS_MORE contains runs that the scenario does not have; NULL: it contains none. */
const char *times_excess(const times *t, const client_program *clients);
/* Makes ticks shorter if there are then fewer such runs. Returns false if it does not. */
bool times_refine(times *t);

/* "latency 1.00 ms to 3.00 ms, think 0, hold 5.00 ms" */
void times_append(const times *t, const client_program *clients, GString *text);

/* Can a clock be ahead or behind from the start? */
bool times_have_offsets(const scenario *s);

#endif
