/*
 * A scenario that the search can run. It consists of the text of the user's file and of the values
 * that the search changes: these are data, and are written into the text for each run.
 */
#ifndef DASIM_SHRINK_CANDIDATE_H
#define DASIM_SHRINK_CANDIDATE_H

#include "script/scenario.h"

typedef struct candidate {
    char *text;      /* other values have been changed already */
    GArray *plan;    /* planned: see plan.h */
    GArray *clients; /* uint32_t: nodes with a client, ascending; NULL: the workload has no list */
    GArray *parts;   /* const char *, interned: what stands in the list at parts_path; NULL: none */
    uint32_t nodes;
    uint32_t nodes_min; /* with fewer nodes, the scenario can fail for another reason */
    uint64_t entries;   /* of each client; 0: there are no such clients, or they have no limit */
    bool is_isolated;   /* `entries` is the number for all clients together */
    uint64_t seed;
    act_count acts;           /* in its run; known only after it has failed */
    const char *entries_path; /* "workload.entries"; NULL: there is no such key */
    const char *parts_path;   /* "processes", or "workload" for programs { ... } */
    /* The values in `text`: those that did not change stay as the user has written them. */
    uint32_t written_nodes;
    guint written_clients, written_parts;
    uint64_t written_entries;
} candidate;

/* The number of entries of all clients; 0: see `entries`. */
uint64_t candidate_entries(const candidate *c);

/* The scenario that was loaded from `text`. Its plan is empty. */
candidate candidate_new(const scenario *of, const char *text, uint64_t seed);
candidate candidate_copy(const candidate *c);
void candidate_clear(candidate *c);

/* No node can be removed if the file counts to their number. With fewer nodes, an algorithm that
 * needs three answers waits for ever, and a property such as `#run.DONE ~= 4` is violated. If no
 * run of the scenario works, no comparison of runs shows this, so the text decides. */
void candidate_keep_counted_nodes(candidate *c);
/* Were nodes removed although the file seems to have a quorum for all of them? */
bool candidate_may_break_quorum(const candidate *c);

/* The keys of `links` that lose, duplicate or damage messages by chance, NULL-ended. If rules say
 * which messages suffer, these keys are not needed: see witness.h. */
extern const char *const candidate_chances[];
void candidate_remove_chances(candidate *c);
bool candidate_has_chances(const candidate *c);

/* The complete text; NULL if the text of the user does not allow one of the changes. */
char *candidate_text(const candidate *c);
/* The same without faults and chances. Requests stay. `with_joins`: the nodes of `late` start. */
char *candidate_calm_text(const candidate *c, bool with_joins);

bool candidate_has_client(const candidate *c, uint32_t node);
/* Does a fault act on the node? */
bool candidate_has_fault(const candidate *c, uint32_t node);

/* Removes the node; those with higher IDs move down. Returns false if a client or a fault needs it,
 * or if there are only `nodes_min`.
 * `pool` keeps memory of the plan. */
bool candidate_remove_node(candidate *c, uint32_t node, GPtrArray *pool);

#endif
