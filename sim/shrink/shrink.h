/*
 * Makes a failing run small: finds a scenario with few faults, nodes and entries that violates
 * the same property (trial.h), and writes it.
 *
 * The random faults of the run become faults at fixed times on fixed nodes. Then delta debugging
 * (A. Zeller, R. Hildebrandt, "Simplifying and Isolating Failure-Inducing Input", IEEE Transactions
 * on Software Engineering 28(2), 2002) removes what the failure does not need. Random draws are
 * keyed by their purpose, so that a removed fault does not change those of other parts.
 */
#ifndef DASIM_SHRINK_SHRINK_H
#define DASIM_SHRINK_SHRINK_H

#include "run/run.h"

#define SHRINK_ERROR (shrink_error_quark())
typedef enum shrink_error {
    SHRINK_ERROR_BAD,          /* the scenario cannot be changed, or one of its functions fails */
    SHRINK_ERROR_NO_FAILURE,   /* no property is violated */
    SHRINK_ERROR_INCONCLUSIVE, /* the run ended too early, or a verdict is inconclusive */
} shrink_error;
GQuark shrink_error_quark(void);

typedef struct shrink_options {
    const char *file;    /* of the scenario */
    const char *text;    /* its content */
    digest_value digest; /* of the text and of its data files */
    const scenario_setting *settings;
    size_t setting_count;
    uint64_t seed;
    const char *chaos;    /* value of --chaos; NULL: none */
    const char *property; /* the violation to keep; NULL: the first one */
    catalogue *modules;
    uint64_t runs_max;
    bool keeps_nodes;                         /* no node is removed */
    const volatile sig_atomic_t *interrupted; /* may be NULL */
} shrink_options;

typedef struct shrink_size {
    uint64_t faults, requests, nodes; /* faults and requests: in `faults`, or of act() */
    uint64_t late_messages;           /* delay() that replaces a random delay: no fault */
    uint64_t processes, programs;     /* in the list of the scenario; 0: there is none */
    uint64_t entries;   /* or accesses, of all clients; 0: unlimited, or there are none */
    bool has_accesses;  /* the clients use a shared memory */
    bool has_losses;    /* `links` still lose messages by chance */
    bool can_have_more; /* faults: they were counted in a run that a limit has cut */
} shrink_size;

typedef struct shrink_result {
    char *text; /* of a scenario that fails; for g_free() */
    shrink_size before, after;
    const char *doubt; /* why `text` may fail for another reason than the first run; can be NULL */
    const char *unasked;  /* the violated property, if the first run had no expectation for it */
    const char *expected; /* the violated property, if the scenario expects its violation */
    char *change;  /* a warning that `text` lacks all faults of the first failure; can be NULL; for
                   * g_free() */
    char *further; /* a warning that `text` violates a further property; as `change` */
    bool keeps_roles; /* more nodes have stayed because they can have fixed roles */
    uint64_t runs;
    bool is_minimal; /* no fault, client, entry or node can be removed. False: runs_max or a signal
                      * ended the search */
} shrink_result;

/* Returns false and an error, of SHRINK_ERROR or SCENARIO_ERROR, if there is no result. */
bool shrink_scenario(const shrink_options *options, shrink_result *result, GError **error);
/* The first words of the comment of a result, for g_free(). `violated`: the name of the property;
 * NULL: the run has ended early. */
char *shrink_failure_words(const char *violated);

#endif
