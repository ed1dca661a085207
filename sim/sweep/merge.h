/* Merges the databases of several machines. */
#ifndef DASIM_SWEEP_MERGE_H
#define DASIM_SWEEP_MERGE_H

#include "sweep/store.h"

typedef struct merge_counts {
    uint64_t runs, failures; /* added */
    uint64_t known;          /* runs that both databases have */
    uint64_t replaced;       /* failures that an added run has replaced */
    uint64_t changed;        /* scenarios that now have several versions */
} merge_counts;

/* Adds the content of the database `from`. If one database has a result and the other a failure,
 * the result stays. Returns false and an error, and adds nothing, if a file cannot be read or
 * written, or if the databases have different results for the same cell and seed. */
bool store_merge(store *into, const char *from, merge_counts *counts, GError **error);

#endif
