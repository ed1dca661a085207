/*
 * What the clients of sets and counters read in the end, after Maelstrom's workloads broadcast,
 * g-set, g-counter and pn-counter. Nodes may learn of each other's data at any later time, so only
 * the reads count that began after the last acknowledgement.
 *
 * BROADCAST or INSERT adds a value to a set, ADD a number to a sum, and READ_OK has what the node
 * knows. A request without an answer may have taken effect or not.
 *
 * The state is not flat: there can be any number of values.
 */
#ifndef DASIM_CHECK_FINAL_READS_H
#define DASIM_CHECK_FINAL_READS_H

#include "base/map.h"
#include "check/instant.h"
#include "check/operations.h"
#include "check/stragglers.h"

/* With request() or processes, a node can have several requests at the same time, and answer them
 * in any order. So the changes from the first request to the last answer form a batch. It is known
 * how many of them were acknowledged, but not which ones, unless the answers have their values. */
typedef struct change {
    int64_t value, at;
    uint64_t record;
    uint32_t node;
    uint32_t next;                /* index + 1 of the next change of the batch; 0: none */
    uint32_t count, acknowledged; /* of the batch if this is its first change, else 0 */
    uint32_t successes, failures; /* answers between this request and the next one of the batch */
    uint32_t same_before;         /* index + 1 of an equal change of the node before it; 0: none */
    bool is_named;                /* an acknowledgement has its value */
} change;

typedef struct read_answer {
    moment_of_run moment; /* of the READ_OK */
    guint first, count;   /* its part of `values` of the node */
} read_answer;

/* Reads of a node can overlap, too. Then each later answer can be the one to the last read. */
typedef struct node_state {
    bool up;
    uint32_t change, last_change;      /* index + 1 of the ends of the open batch; change 0: none */
    uint32_t changes_open, reads_open; /* number of missing answers */
    moment_of_run first_read;          /* of the reads that overlap with the last one */
    moment_of_run last_read;
    /* Was the read after all earlier acknowledgements: the last one; each from `first_read` on? */
    bool is_last_late, are_all_late;
    bool has_failure; /* since the last read, an answer to a read was no READ_OK */
    /* read_answer: those after the last read. A change after all of them removes them, because the
     * client had not finished. */
    GArray *answers;
    GArray *values; /* int64_t: of these answers, or else of the last ones */
} node_state;

typedef struct final_reads {
    operation_reader reader;
    value_texts texts;
    uint32_t read; /* number of the operation */
    const dasim_algorithm *algorithm;
    GArray *changes; /* change, in the order of the requests */
    instant *instant;
    stragglers *stragglers;
    GArray *last_answers; /* the last acknowledgements, see instant_add_last() */
    uint64_t last_done;   /* record of the very last one */
    int64_t last_done_at;
    uint64_t any_began;  /* the last read that was late, and has had an answer */
    node_state *of_node; /* [node] */
    finding unjudged;    /* see operations_check_answer() */
    unknown_request unknown;
    old_answers old;

    /* Unless an acknowledgement has shown that it does not repeat the added value. */
    bool names_values;
    map latest; /* a node and a value -> index + 1 of the change that the next answer names */
} final_reads;

/* `number`: index + 1. Returns NULL for 0. */
static inline change *change_at(const final_reads *self, uint32_t number)
{
    return number > 0 ? &g_array_index(self->changes, change, number - 1) : NULL;
}

/* The functions of the same names in `property`. */
void *final_reads_make(const property *p, const world *w);
void final_reads_record(void *state, const world *w, const record *r);
void final_reads_destroy(void *state);
/* What the algorithm would have to declare for this property; NULL: nothing. */
const char *final_reads_missing(const world_config *config, const property *p);

/* Decides whether an answer is right. A property puts it at the start of its own data. */
typedef struct read_judge {
    final_reads *reads;
    const world *world;
    /* Returns the sentence about a wrong answer to a final read; NULL: the answer is right. Sets
     * `can_lag` if a node that has not learned of all changes could give this answer. */
    GString *(*judge_answer)(struct read_judge *judge, uint32_t node, const read_answer *answer,
                             bool *can_lag);
    const char *gave_up; /* why an answer that seems wrong can be right; NULL: it cannot */
} read_judge;

/* The verdict about the final reads of all nodes. */
void final_reads_judge(read_judge *judge, run_end end, finding *result);

/* The beginning of a sentence about the node, to be freed. */
GString *final_reads_sentence(uint32_t node);
/* Appends how long the node has had to learn of the last change. */
void final_reads_append_wait(const final_reads *self, const read_answer *answer, GString *text);

#define FINAL_READ                                                                                 \
    FINAL_WORDS("read")                                                                            \
    "Other reads are not checked. A change without an acknowledgement may count or not,\n"         \
    "unless it is requested after the answer.\n"                                                   \
    "Missing answers are the subject of every_request_answered.\n" STRAGGLER_WORDS
#define MAELSTROM "Maelstrom, doc/workloads.md, "
#define RECORDS_OF_READS                                                                           \
    (RECORDS(RECORD_BOOT) | RECORDS(RECORD_CRASH) | RECORDS(RECORD_REQUEST) |                      \
     RECORDS(RECORD_INDICATION))

#endif
