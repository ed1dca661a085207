/* Repeats a run in different ways and compares the digests. */
#ifndef DASIM_RUN_VERIFY_H
#define DASIM_RUN_VERIFY_H

#include "run/run.h"

typedef struct verify_way {
    const char *name; /* "repeated", ...; NULL: this run is missing */
    digest_value digest;
    uint64_t events, records;
} verify_way;

enum { VERIFY_PLAIN, VERIFY_CHECKED, VERIFY_WAYS = 4 };

typedef struct verify_result {
    verify_way ways[VERIFY_WAYS]; /* the others are compared with the first */
    bool interrupted;             /* then some ways are missing */
    /* The second way runs first, because it checks all writes of modules. If it finds a wrong one,
     * no other way runs: there the write could damage dasim itself. */
    bool has_wrong_write;
    bool has_function_error; /* a function of the scenario has failed */
    /* Of a module or a function of the scenario, in the first way that has one; NULL: none. */
    char *failure;
    const char *failed_way;
    char *limit; /* why a limit has ended the plain way; NULL: none has */
    bool same;
    int differing;       /* the first way that differs; -1: none */
    char *first, *other; /* the first record that differs, in JSON, from the first way and from the
                          * other one; NULL: the run has no more records. Both are NULL if all are
                          * equal, or if the difference did not appear again */
    char *hidden; /* then: the first record in which bytes outside of all fields differ; or NULL */
} verify_result;

/* The ways are: as `dasim run` does it, repeated, without metrics and verdicts, and saved in the
 * middle and restored into another world. `load` must load the scenario again each time, because
 * its callbacks can have a state. `chaos`: the value of --chaos, or NULL. Returns false if `load`
 * returns NULL (without an error), or if the scenario cannot be run (with an error). */
bool verify_scenario(scenario *(*load)(void *context), void *context, uint64_t seed,
                     const char *chaos, const volatile sig_atomic_t *interrupted,
                     verify_result *result, GError **error);
void verify_clear(verify_result *result);

#endif
