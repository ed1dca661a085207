/*
 * The result of one run, small enough to be sent between processes and to be stored a million
 * times: verdicts, metrics and distributions. All numbers are integers.
 */
#ifndef DASIM_SWEEP_RESULT_H
#define DASIM_SWEEP_RESULT_H

#include "sweep/frames.h"

#include "base/digest.h"
#include "observe/metric_table.h"
#include "run/run.h"

typedef struct result_verdict {
    const char *property;
    verdict verdict;
    expected_verdict expected;
    bool as_expected;
    uint64_t record;    /* the first record that violates the property; 0: none */
    int64_t at;         /* ns; the time of that record */
    const char *reason; /* NULL if the property was tested and holds */
} result_verdict;

typedef struct result_metric {
    const char *name; /* as in metric_all() */
    int64_t numerator, denominator;
} result_metric;

typedef struct result_histogram {
    const char *name;   /* as in metric_all() */
    const void *packed; /* base/histogram.h */
    size_t size;
} result_histogram;

typedef struct result {
    run_result run;     /* only the seed and the fields of run_field_all() */
    GArray *verdicts;   /* result_verdict, sorted by name */
    GArray *metrics;    /* result_metric, see result_sort_metrics(); only those that the run has */
    GArray *histograms; /* result_histogram, in the same order */
} result;

void result_init(result *r);
void result_clear(result *r);
void result_reset(result *r); /* for the next run: empties the arrays */
/* The order depends only on the names: a fixed list, then all others by name. */
void result_sort_metrics(result *r);

/* Packs the result of a run. The bytes depend on the result only. */
void result_pack_run(GByteArray *out, const run_result *run);
/* Packs a result that was unpacked, or read from a database: the same bytes. */
void result_pack(GByteArray *out, const result *r);
/* Texts and histograms point into the frame. Returns false if the frame is damaged. */
bool result_unpack(frame *f, result *r);

/* Checksum of a packed result in the cell with this key. */
digest_value result_hash(digest_value key, const void *packed, size_t size);

#endif
