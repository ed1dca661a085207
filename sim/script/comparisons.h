/*
 * Refuses comparisons of declared fields that always have the same result: me.phase == "raedy",
 * m.ok == 0, run.nodes[1].since == 0. Lua does not report them, and a property that looks for
 * something impossible holds in every run. These checks come before the run; handles.c has those
 * that need the values.
 */
#ifndef DASIM_SCRIPT_COMPARISONS_H
#define DASIM_SCRIPT_COMPARISONS_H

#include "script/algorithm.h"
#include "script/data_search.h"

#define NEVER_A_TABLE                                                                              \
    "never equal to a table; compare its parts, or use sub(1) for a copy of a list"
#define NOT_COMES_FIRST                                                                            \
    "Lua applies `not` before it compares; add the parentheses that you mean, as in not (a == b)"
#define ASSERTS_FUNCTION                                                                           \
    "the condition of this assertion is a function, which is always true; call it, as in "         \
    "has_quorum(me)"

/* `f` is a FACT_COMPARES or FACT_READS_BELOW_ONE of a function that the search has reached from a
 * handler of `c`. */
void comparison_check_in_handler(const data_search *s, const lua_component *c, const fact *f);
/* The same for a FACT_COMPARES_GLOBAL: `leader` instead of me.leader is a function of dasim. */
void comparison_check_global(const data_search *s, const lua_component *c, const fact *f);
/* The same for a FACT_COMPARES_ME: me == 0. */
void comparison_check_me(const data_search *s, const fact *f);
/* The same for a FACT_COMPARES_LENGTH: #me.votes >= me.majority. */
void comparison_check_length(const data_search *s, const lua_component *c, const fact *f);
/* The same for a FACT_SENDS_TO_KEY, FACT_REMOVES_AT or FACT_COMPARES_FOUND: an index in a list is
 * mistaken for an entry, or the reverse. */
void comparison_check_list_use(const data_search *s, const lua_component *c, const fact *f);
/* A FACT_COMPARES, FACT_FINDS or FACT_READS_BELOW_ONE of a function for property(), measure() or
 * reach, whose reference is `watcher`. */
void comparison_check_in_watcher(const data_search *s, int watcher, const fact *f);
/* The same for a FACT_COMPARES_LENGTH: #run.nodes[i].votes < QUORUM. */
void comparison_check_length_in_watcher(const data_search *s, int watcher, const fact *f);
/* A FACT_COMPARES_STATE, in any function. */
void comparison_check_state(lua_State *L, const fact *f);
/* A FACT_COMPARES of a field of `e.body`, in a function for on(). */
void comparison_check_in_body(lua_State *L, const fact *f);
/* A FACT_READS_BELOW_ONE of a list of operations, in such a function. */
void comparison_check_index(lua_State *L, const fact *f);

/* A field of the state or of the stable storage; NULL: there is none. */
const shape *field_of_node(const lua_component *c, const char *name);
/* Is the variable called `me`, and does no call give it another value? `name` can be NULL. */
bool variable_is_me(lua_State *L, const char *name, int line);

#endif
