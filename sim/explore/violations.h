/* The properties that a search checks, and how their violations are described. */
#ifndef DASIM_EXPLORE_VIOLATIONS_H
#define DASIM_EXPLORE_VIOLATIONS_H

#include "explore/search.h"

/* What the clients use. */
typedef enum client_kind {
    CLIENTS_NONE, /* or they only make requests, and wait for no answer */
    CLIENTS_OF_LOCK,
    CLIENTS_OF_MEMORY,
    CLIENTS_OF_CHANNELS /* processes that make system calls */
} client_kind;

typedef struct violation {
    const char *property; /* NULL: an assertion of a module */
    char question[512];   /* "How can ...?" */
    char run[96];         /* "The shortest run that ..." */
} violation;

/* How a search has ended. Returns false if nothing is violated. */
bool violation_of(const search_result *r, const world_config *config, client_kind clients,
                  violation *v);

/* The properties that the search itself checks, ending with NULL. Valid until the next call. */
const char *const *checked_properties(client_kind clients, const search_options *o);
/* Does the property say what must happen in the end? Then runs that never end matter. */
bool property_is_final(const char *name);

#endif
