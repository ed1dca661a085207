/* The path of a compared value can lead to several declarations, for example if one function
 * handles two messages. The comparison is refused only if it is a mistake for all of them. */
#ifndef DASIM_SCRIPT_COMPARISONS_INTERNAL_H
#define DASIM_SCRIPT_COMPARISONS_INTERNAL_H

#include "script/comparisons.h"

/* What the declarations so far say about a comparison. */
typedef struct judgement {
    lua_State *L;
    const fact *fact;
    bool is_copy;   /* the value comes from `run`: it can be nil, and nested values are flat */
    bool exists;    /* ... but this one is not nil */
    bool is_own;    /* it is a field of `me` */
    bool is_nobody; /* it is compared with nobody */
    bool is_with_table_of_run; /* it is compared with run.nodes[i], run.DONE or run.DONE[i] */
    bool is_with_table; /* it is certain to be compared with a table outside of the function */
    uint32_t others;    /* a bit for each component that a name such as "raft.role" excludes */
    const shape *wrong; /* a declaration for which the comparison is a mistake */
    bool can_be_right;
    bool is_in_c; /* `wrong` is a field of a module in C */
} judgement;

/* comparisons.c */

/* A <const> variable looks like a number that is written out, but it can be a setting. */
bool number_can_be_named(lua_State *L);
/* Can the comparison have both results for a value of this declaration? */
bool judgement_allows(const judgement *j, const shape *value, bool can_be_nil);
/* A copy has a field for each leaf: log_term for log = list(9, { term = 0 }). Returns the leaf in
 * `of` that has this name, or NULL. If the field has several values, it sets `table` to
 * the outermost list or per_node. */
const shape *shape_flat_field(lua_State *L, const shape *of, const char *name, const shape **table);
/* Follows the path from step `first` on, which is a member of the record `value`. */
void judgement_follow_path(judgement *j, const shape *value, int first);
/* A field that dasim provides, such as me.id. A test for nil or nobody is always accepted. */
void judgement_add_built_in(judgement *j, shape_kind kind);
/* "run.nodes[...].term". The text stays on the stack. */
const char *value_path_push(lua_State *L, const value_path *path);
/* Both raise the error that explains the mistake. */
[[noreturn]] void comparison_refuse_index(lua_State *L, const fact *f);
[[noreturn]] void judgement_refuse(const judgement *j, const shape *value);
bool judgement_is_mistake(const judgement *j);
/* The field can belong to any table, so only a text that resembles a right one counts, and only if
 * the scenario cannot make this text. */
void judgement_check_spelling(const judgement *j, const lua_component *c);
/* Is this the function that the search is reading? */
bool data_search_is_at(const data_search *s, int reference);
/* Can a path from a variable outside of the function lead to a value of this type? The variables
 * that a handler reads do not change during the run. */
bool value_path_is_outer(const data_search *s, const value_path *path, int type);
bool compares_with_nobody(const fact *f);
/* One function can serve several algorithms or variants, whose one_of() have different names. A
 * property can also store a text of its own in its copy. */
bool judgement_can_be_of_variant(const judgement *j);
bool value_path_is_field_of_me(const value_path *path, const char *name);
/* Refuses a length of a per_node that is compared with something that is meant for a count. */
void comparison_check_count(const data_search *s, const fact *f);

#endif
