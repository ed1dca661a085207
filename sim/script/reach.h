/*
 * A question about the present states of the nodes: a case of `reach`, or an invariant. It
 * remembers what its function has read, because the answer stays the same until that changes.
 */
#ifndef DASIM_SCRIPT_REACH_H
#define DASIM_SCRIPT_REACH_H

#include "script/script.h"

typedef struct script_case {
    scenario_case head; /* first member */
    bool is_invariant;  /* then properties.c calls the function, and the next three are not used */
    int line, function; /* function: reference in Lua's registry */
    sandbox_stream random;
    /* What it has read when it was called last: */
    bool was_called, was_true;
    GArray *reads;     /* case_read, see reach.c */
    GByteArray *bytes; /* of all of them */
} script_case;

void case_init(script_case *c);
void case_clear(script_case *c);
/* False if the function must be called again. */
bool case_sees_the_same(const script_case *c, const world *w);
/* Its function is called next. Afterwards, the caller sets s->asked to NULL. */
void case_begin_call(script *s, script_case *c);

/* As world_is_up(), for a function that reads the nodes. */
bool is_seen_up(const script *s, uint32_t node);

#endif
