/* A sweep: from its options to its results database. */
#ifndef DASIM_SWEEP_SWEEP_H
#define DASIM_SWEEP_SWEEP_H

#include "sweep/dispatcher.h"
#include "sweep/grid.h"
#include "sweep/pool.h"
#include "sweep/store.h"

#include <signal.h>

typedef struct sweep_progress {
    uint64_t total;      /* runs */
    uint64_t skipped;    /* runs that were already in the database */
    uint64_t finished;   /* runs that this sweep has done */
    uint64_t failures;   /* of both: without a result */
    uint64_t unexpected; /* of the finished runs: with an unexpected verdict */
    uint64_t events;     /* of the finished runs */
} sweep_progress;

/* Workers on other machines, used instead of those of the pool. */
typedef struct remote_workers {
    uint32_t slots;
    void (*start)(void *self, dispatcher *d);
    bool (*step)(void *self, int ms, char **error); /* as pool_step() */
    void *self;
} remote_workers;

typedef struct sweep_options {
    const char *file; /* of the scenario */
    const grid *grid;
    const char *const *path; /* folders with modules, NULL-ended */
    const char *database;    /* NULL: in memory, lost at the end */
    uint32_t jobs;           /* number of workers */
    uint32_t shard, shards;  /* 0 .. shards - 1 */
    run_limits limits;
    uint32_t
        precision_ppm; /* 0: run all seeds. Else a cell ends when the confidence interval of each
                             * metric is so narrow, relative to its mean. Not with shards */
    const char *const *metrics; /* for precision_ppm and the table, NULL-ended; NULL: defaults */
    /* Are these metrics known, when the scenario has defined its own? Complains if not. May be
     * NULL. */
    bool (*are_known)(const char *const *names);
    bool (*may_read)(const char *file); /* each input of a cell; complains if not. May be NULL */
    void (*on_loaded)(void);            /* the scenario of each cell was loaded; may be NULL */
    /* Then this is called with `context` for each algorithm of each cell; may be NULL. */
    void (*on_algorithm)(void *context, const char *name);
    const char *compare; /* an axis whose values the table compares; NULL: none */
    bool retry;          /* repeat runs that failed in an earlier sweep */
    pool *pool;          /* was started before; the sweep frees it. NULL: the sweep starts one */
    const remote_workers *remote;             /* NULL: the workers of the pool */
    const volatile sig_atomic_t *interrupted; /* the sweep ends soon after this is set */
    void (*on_progress)(void *context, const sweep_progress *p); /* about ten times per second */
    void *context;
} sweep_options;

typedef struct sweep {
    sweep_progress progress;
    store *store;  /* NULL if it could not be opened */
    GArray *cells; /* int64_t: ids in the database, in the order of the grid */
    int status;    /* exit status: 0, or 2, 4 or 70 if the sweep was impossible */
    char *error;   /* the reason, in one line; else NULL */
    bool interrupted;
    uint64_t earlier_failures; /* runs that had failed before, and were not repeated */
} sweep;

/* What `precision_ppm` is about, NULL-ended: the chosen metrics, or else the times of clients. */
const char *const *sweep_precise_metrics(const sweep_options *options);

/* The configuration of the fork server of such a sweep. */
void sweep_server_config(const sweep_options *options, fork_server_config *config);

/* Does all runs that the database does not contain. Afterwards the caller can read the database,
 * and must call sweep_clear(). */
void sweep_run(const sweep_options *options, sweep *s);
/* Commits and closes the database. Returns false, and sets `error`, if the last results are
 * lost. */
bool sweep_close(sweep *s);
void sweep_clear(sweep *s);

/* The exit status of `dasim sweep`: 5 if a run failed, 1 if a verdict is unexpected, 3 if one is
 * inconclusive. It considers all runs of the cells of this sweep. */
int sweep_exit_status(sweep *s);

#endif
