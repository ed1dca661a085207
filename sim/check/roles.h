/*
 * Fields of the state of algorithms that have a role for properties ("token_holder", "reader",
 * "writer"), and messages that carry a token. For sim/check and sim/explore.
 */
#ifndef DASIM_CHECK_ROLES_H
#define DASIM_CHECK_ROLES_H

#include "check/property.h"

typedef struct role_field {
    const dasim_field *field; /* NULL: the algorithm does not declare the role */
    uint32_t component, offset;
    uint32_t values; /* one for each resource or page */
} role_field;

/* The field of the state that has this role; NULL: there is none. */
const dasim_field *role_declared(const dasim_algorithm *a, const char *role);
/* That field in the component that the property judges. */
role_field role_find(const world_config *config, const property *p, const char *role);
/* Has the algorithm messages that carry a token? */
bool role_sends_token(const dasim_algorithm *a);
bool role_is_set(const world *w, const role_field *f, uint32_t node, uint32_t index);
/* The first index from `from` on for which role_is_set() differs from known[index]; `end` if there
 * is none before it. No record says which values a handler has written, so all must be compared. */
uint32_t role_next_change(const world *w, const role_field *f, uint32_t node, const bool *known,
                          uint32_t from, uint32_t end);

#define NO_TOKEN UINT32_MAX

/* The resource whose token a message carries; NO_TOKEN: it carries none. As for its receiver, a
 * field that is not in the `size` bytes of the body is 0. */
uint32_t message_token(const world_config *config, uint32_t component, uint32_t type,
                       const void *body, size_t size);

#endif
