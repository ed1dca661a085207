/*
 * Operations that properties find by their names. A generic property is about any component that
 * declares them, whatever its service is called: in C, or in the scenario.
 *
 * An operation says what it is about in its field `value`, or in its only field. If it has a field
 * `index`, as the entries of a log have, each index stands for a decision of its own. In a
 * broadcast or a log, a field `origin` is the value only if there is no other one, and a field
 * next to it only if the other operation has no other name for its value. With several
 * other fields and no `value` it is not clear what must be equal: the properties do not apply.
 *
 * Properties compare values as numbers. A list is represented by a 64-bit hash of its entries, and
 * a value with a name by a hash of the name, because two operations can number their names
 * differently.
 */
#ifndef DASIM_CHECK_OPERATIONS_H
#define DASIM_CHECK_OPERATIONS_H

#include "check/property.h"

#include "observe/old_answers.h"

/* What a property reads of a request or an answer, see operations_mention_ignored(). */
typedef struct operation_use {
    const char *name;
    enum { USES_NO_VALUE, USES_VALUE, USES_LIST /* see operations_list() */ } value;
    const char *fields[3]; /* further ones */
} operation_use;

/* The component needs one of the requests and one of the indications. The lists end with NULL. */
struct operation_names {
    const char *const *requests, *const *indications;
    bool without_value;    /* the property does not compare values */
    bool only_indications; /* it does not compare the value of a request with others */
    bool is_per_node;      /* operations of different nodes have no order, unless they have the same
                         * value */
    bool has_synonyms;     /* the first two indications mean the same, so only one is allowed */
    bool knows_none;       /* a record of only `nobody`, or of only -1, is the value -1 */
    const operation_use *uses; /* ends with an entry without a name; NULL: not described */
};

/* The fields of an operation that make up a value: a list of records has several. */
typedef struct value_fields {
    uint64_t parts; /* a bit for each field; 0: the operation has no such value */
    bool is_list, has_names;
} value_fields;

typedef struct operation_reader {
    uint32_t component, nodes, resources;
    const dasim_message *request, *indication;
    uint32_t request_op, indication_op; /* their numbers */
    value_fields request_value, indication_value;
    bool has_no_value; /* neither has a value, although the property compares values */
    bool knows_none;   /* see operation_names */
} operation_reader;

typedef enum operation_direction {
    DIRECTION_NONE, /* the record is something else */
    DIRECTION_REQUEST,
    DIRECTION_INDICATION
} operation_direction;

typedef struct operation_step {
    operation_direction direction;
    int64_t value;
    uint64_t index; /* 0: there is none */
} operation_step;

/* The texts of values that are no plain numbers, for the reasons of verdicts. Zero at first. */
typedef struct value_texts {
    GHashTable *by_value;
    bool has_no_value;
} value_texts;

typedef struct shown_value {
    char text[160]; /* "7", "commit", "nobody", "[1 2]" */
} shown_value;

/* Returns false if it is not clear what the value of this operation is. */
bool operations_find_value(const dasim_message *o, value_fields *found);
bool operations_has_field(const dasim_message *o, const char *name);
/* Has the operation a field `origin` that is a node or an integer? NULL has none. */
bool operations_has_origin(const dasim_message *o);
/* Appends to the reason of a violation that it rests on this field of the indication. */
void operations_mention_origin(const operation_reader *reader, finding *violation);
/* A correct service can seem wrong if a field changes the meaning of an operation, as in CAS_OK =
 * { ok = false }. Appends to the reason of a violation the fields that the property ignores,
 * according to its `uses`. A field that an answer repeats from its request is not named again. */
void operations_mention_ignored(const world_config *config, const property *p, finding *violation);
/* The name of an operation in which the property reads a time or a stamp; NULL: there is none. */
const char *operations_with_time(const world_config *config, const property *p);
/* For a decision without `index`: the first of its further fields that the request has, too, or
 * else the first one; NULL: it has none. Such a field can be an index with another name, or a
 * ballot. The value, `origin`, counters and booleans are no further fields. */
const char *operations_further_field(const operation_reader *reader);
/* A hash of all further fields of this indication. */
uint64_t operations_hash_further(const operation_reader *reader, const record *r);
/* Has the request this further field of the indication, too? NULL is no such field. */
bool operations_share(const operation_reader *reader, const char *field);
/* Returns the reason, which it frees, with the advice to name this further field `index`; if
 * `field` is NULL, with the advice to add an `index`. */
char *operations_advise_index(const operation_reader *reader, const char *field, char *reason);
/* Has the algorithm one of the requests and one of the indications? */
bool operations_are_in(const dasim_algorithm *a, const operation_names *names);
/* Finds the operations of the property in property_component(). False: it cannot read them. */
bool operations_find(const world_config *config, const property *p, operation_reader *r);
/* The same for any operations and any component. */
bool operations_find_in(const world_config *config, uint32_t component,
                        const operation_names *names, operation_reader *r);
/* Can these fields or records of two operations be equal? NULL stands for the operation's value. */
bool operations_are_alike(const operation_reader *r, const dasim_message *a, const char *field_of_a,
                          const dasim_message *b, const char *field_of_b);
/* Why operations_find() returns false, as a sentence for g_free(). */
char *operations_missing(const world_config *config, const property *p);

/* `texts` receives the text of the value; it can be NULL. */
operation_step operations_read(const operation_reader *reader, const record *r, value_texts *texts);
/* Another value of the same operation; 0 if it does not have this one. */
int64_t operations_field(const operation_reader *reader, const record *r, const char *name,
                         value_texts *texts);
/* The field of an operation in which all bytes are 0: the empty list, the first name. NULL stands
 * for the operation's value. */
int64_t operations_zero(const operation_reader *reader, const dasim_message *o, const char *field);
shown_value value_text_of(const value_texts *texts, int64_t value);
void value_texts_clear(value_texts *texts);
/* Appends all values of its fields_main_list() (int64_t). */
void operations_list(const world *w, const record *r, GArray *values);
/* For an operation of the reader: all entries of its value, or else of its main list. */
void operations_values(const operation_reader *reader, const record *r, value_texts *texts,
                       GArray *values);

/* Can this indication end the request `op`? Each one can if the algorithm declares no answer. */
bool operations_can_end(const world *w, const record *indication, uint32_t op);
/* For a property that pairs each answer with the last request of its node. `overlap` is a request
 * that a node got before it had answered the one before; its number is 0 if there was none.
 * Otherwise no verdict is certain. */
void operations_doubt(const record *overlap, finding *result);

/* `known`: the answers that a property reads, such as CAS_OK and CAS_FAILED; ends with NULL. For
 * their requests, it also knows NAME_UNCERTAIN. If this indication is another declared answer to
 * one of them, the property cannot judge it: sets `doubt`, unless that has a record already. */
void operations_check_answer(const world *w, const record *indication, const char *const *known,
                             finding *doubt);
/* Is this indication the answer NAME_UNCERTAIN to the request `op`? */
bool operations_gives_up(const world *w, const record *indication, uint32_t op);
/* A property that holds becomes inconclusive if `doubt` has a record. */
void operations_apply_doubt(const finding *doubt, finding *result);

/* Calls old_answers_record() for the component of the reader. */
void operations_count_old(const world *w, const operation_reader *reader, const record *r,
                          old_answers *old);
/* A violation becomes inconclusive if it follows an answer that can have counted for a wrong
 * request. After any old answer, a property that holds gets a remark and the verdict `unjudged`. */
void operations_apply_old(const old_answers *old, verdict unjudged, finding *result);

/* A request that the property does not know, but that can change the data: DELETE, INCREMENT. */
typedef struct unknown_request {
    const char *name; /* NULL: there was none */
    uint32_t node;
    moment_of_run made;
} unknown_request;

/* Is the record such a request? It is not that of the reader, nor one of `known`, which ends with
 * NULL. It has a field `key` or one of the reader's request, unlike ADD_MEMBER, or no field at all,
 * as CLEAR. Requests that dasim knows from other services, such as CAMPAIGN, need such a field. */
bool operations_is_unknown(const world *w, const operation_reader *reader, const record *r,
                           const char *const *known);
/* Stores the request in `first`, unless that has one already. */
void operations_keep_unknown(const world *w, const record *request, unknown_request *first);
/* A violation after the request becomes inconclusive, and its reason names the request. Later
 * records than its own must not be needed to show the violation. */
void operations_apply_unknown(const unknown_request *request, finding *result);

/* For a property that calculates with values. False if one of `uses` has names instead of numbers,
 * or if one of its further fields is a list or a record. */
bool operations_are_numbers(const dasim_algorithm *a, const operation_names *names);

#endif
