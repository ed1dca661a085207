/* Decides whether a cell has enough runs (--precision). Private to sim/sweep. */
#ifndef DASIM_SWEEP_PRECISION_H
#define DASIM_SWEEP_PRECISION_H

#include "sweep/store.h"
#include "sweep/work.h"

typedef struct precision {
    store *store;
    const work *work;
    const int64_t *cells;       /* ids in the database */
    const char *const *metrics; /* NULL-ended */
    bool are_chosen;            /* the metrics are those of --metric */
    uint32_t ppm;               /* maximum relative width of the confidence intervals */
} precision;

/* For work_in_steps(): returns true if the first `count` seeds of the cell give a sufficiently
 * narrow confidence interval for each metric. Each chosen metric needs values, even if they are
 * rare; of the default ones, at least one does. */
bool precision_is_enough(void *context, uint32_t cell, uint64_t count);
/* Returns true if a run of one of the `cells` has a value of one of the metrics. */
bool precision_has_values(const precision *p, uint32_t cells);

#endif
