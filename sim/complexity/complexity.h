/*
 * Compares the measured costs of an algorithm with the published formulas that its module declares
 * (dasim_cost). Each formula is measured for several numbers of nodes. Links have a delay of
 * T = 1 ms; a critical section takes E = 10 ms. README.md describes the experiments and how their
 * results are judged.
 */
#ifndef DASIM_COMPLEXITY_COMPLEXITY_H
#define DASIM_COMPLEXITY_COMPLEXITY_H

#include "plugin/plugin.h"

#include <glib.h>
#include <stdint.h>

enum { COMPLEXITY_NODES_MAX = 1024 };

typedef enum cost_finding {
    COST_EXACT,       /* every run agrees with the formula */
    COST_IN_INTERVAL, /* the formula is within the 99.99 % interval of the mean */
    COST_REACHED,     /* best or worst case: some operation has this cost, none is beyond it */
    COST_NOT_REACHED, /* best or worst case: no operation has this cost, none is beyond it */
    COST_UNDECIDED,   /* one order of a ring cannot decide it */
    COST_WRONG,       /* the measurement contradicts the formula */
    COST_FAILED       /* a run failed, see cost_row.error */
} cost_finding;

typedef struct cost_point {
    uint32_t n; /* number of nodes */
    uint64_t runs;
    double measured, low, high; /* low, high: the 99.99 % interval of a mean; for a best or worst
                                 * case the smallest and the largest cost */
    double formula;
    cost_finding finding;
} cost_point;

/* The measurements of one formula. */
typedef struct cost_row {
    const dasim_cost *cost;
    const char *load;     /* "idle", "saturated"; NULL if the metric does not depend on the load */
    bool is_time;         /* in ns; else a count */
    GArray *points;       /* cost_point, ascending by n */
    char *error;          /* why it could not be measured; else NULL */
    bool has_one_order;   /* the formula is about all orders of a ring, but only one was tried */
    bool omits_overlap;   /* the formula is also about operations that overlap, but none did */
    bool has_late_timers; /* they can send messages that belong to an earlier entry of a lock */
    bool holds;           /* no point is wrong or failed */
    bool lacks_unit;      /* a time that was not met has a term without T or E */
    /* Possible reasons why a wrong point is below the formula: */
    bool has_free_messages;    /* nodes have sent messages to themselves */
    bool may_have_coordinator; /* one node of a lock has sent or received every message */
} cost_row;

typedef struct complexity {
    const dasim_algorithm *algorithm;
    GPtrArray *rows;         /* cost_row * */
    bool holds;              /* all rows hold */
    bool has_points;         /* something was measured */
    bool has_unknown_metric; /* or one that cannot be measured under its load */
    bool has_two_holders;    /* a lock has violated mutual_exclusion, which it does not promise */
} complexity;

/* The default numbers of nodes, from 2 to 64. */
extern const uint32_t complexity_nodes[];
extern const size_t complexity_nodes_count;

/* Measures an algorithm. `nodes`: `count` numbers of nodes, ascending, 2 or more. Returns NULL and
 * an error if the module cannot be loaded or a formula is invalid. It returns NULL soon after
 * *interrupted was set, with an error only if the run knows why it was slow. */
complexity *complexity_measure(catalogue *modules, const char *name, const uint32_t *nodes,
                               size_t count, const volatile sig_atomic_t *interrupted,
                               GError **error);
void complexity_free(complexity *c); /* NULL is allowed */

/* A table for each formula. */
void complexity_append(const complexity *c, GString *text);
/* One line that summarises all formulas. */
void complexity_append_line(const complexity *c, GString *text);
/* One line for each point, with columns separated by tabs. */
void complexity_append_data(const complexity *c, GString *text, bool with_head);
/* A gnuplot script that draws all (complexity *): `settings`, plots/style.gp, then `script`.
 * `data`: the name of the file with the result of complexity_append_data(). */
void complexity_append_figure(const GPtrArray *all, const char *data, GString *settings,
                              GString *script);

#endif
