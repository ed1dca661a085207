/*
 * Operations that properties find by their names. A generic property is about any component that
 * declares them, whatever its service is called: in C, or in the scenario.
 *
 * An operation says what it is about in its field `value`, or in its only field. If it has a field
 * `index`, as the entries of a log have, each index stands for a decision of its own. With several
 * other fields and no `value` it is not clear what must be equal: the properties do not apply.
 * Nor do they if the value is a list, because they compare single numbers.
 */
#ifndef DASIM_CHECK_OPERATIONS_H
#define DASIM_CHECK_OPERATIONS_H

#include "check/property.h"

/* The component needs one of the requests and one of the indications. The lists end with NULL. */
struct operation_names {
    const char *const *requests, *const *indications;
    bool without_value; /* the property does not compare values */
    bool is_per_node;   /* operations of different nodes have no order, unless they have the same
                         * value */
};

typedef struct operation_reader {
    uint32_t component, nodes, resources;
    const dasim_message *request, *indication;
    uint32_t request_op, indication_op; /* their numbers */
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

/* Is it clear what the value of this operation is, and is it no list? */
bool operations_has_one_value(const dasim_message *o);
/* Finds the operations in the highest component that has them. Returns false if there is none. */
bool operations_find(const world_config *config, const operation_names *names, operation_reader *r);
/* The value as the key of a map, which cannot be UINT64_MAX. -1 shares a key with a value that
 * nobody uses. */
static inline uint64_t operation_key(int64_t value)
{
    return value == -1 ? (uint64_t)INT64_MIN + 1 : (uint64_t)value;
}

operation_step operations_read(const operation_reader *reader, const record *r);
/* Another field of the same operation; 0 if it does not have this one. */
int64_t operations_field(const operation_reader *reader, const record *r, const char *name);
/* Appends all values of its longest field (int64_t): the others say how many there are. */
void operations_list(const world *w, const record *r, GArray *values);

#endif
