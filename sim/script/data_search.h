/*
 * Finds everything that Lua functions can reach: their variables, the globals that they read, and
 * from there on all functions and tables, with keys and metatables. The rules about shared data use
 * this before the run starts: constants.c, read_only.c, shared_data.c. So does callbacks.c.
 *
 * All functions are for a protected call. There is no recursion, so a long chain of tables does no
 * harm.
 */
#ifndef DASIM_SCRIPT_DATA_SEARCH_H
#define DASIM_SCRIPT_DATA_SEARCH_H

#include "script/bytecode.h"

#include <glib.h>

/* A user puts this at the start of its own structure, and sets `L` and the callbacks that it needs.
 * During a callback, `object` is the index of the function or table on the Lua stack. */
typedef struct data_search data_search;
struct data_search {
    lua_State *L;
    void (*on_fact)(data_search *s, const fact *f);
    void (*on_variable)(data_search *s, const char *name, int upvalue);
    /* Also for an iterator of gmatch(). `name`: of the variable that leads to it. */
    void (*on_table)(data_search *s, const char *name);
    /* A function that only writes helpers.double does not reach the other fields of `helpers`. Then
     * on_table can be called more than once for a table. */
    bool follows_fields;
    /* A search ends when it reaches a value for which this is true; NULL: there is none. */
    bool (*is_goal)(const struct data_search *s, int index);
    bool has_reached_goal;
    int object;
    GHashTable *seen; /* addresses of the functions and tables so far; it belongs to the script */
    int queue, line;  /* private */
    lua_Integer queued;
};

/* Pushes a table, which must stay on the stack while the search is in use. */
void data_search_begin(data_search *s);
/* Pops a value and visits what it can reach, unless the search has seen that before. */
void data_search_visit_top(data_search *s);
/* The same for a reference to the registry. LUA_NOREF, LUA_REFNIL and 0 are ignored. */
void data_search_visit(data_search *s, int reference);

/* Does the function use _G or _ENV, so that no search can know its globals? */
bool fact_uses_all_globals(const fact *f);
/* Is it a table, a function that is written in Lua, or an iterator of gmatch()? */
bool value_leads_on(lua_State *L, int index);
/* Pushes a global variable of the scenario, or one of Lua's libraries; nil for any other name. */
void global_push(lua_State *L, const char *name);
extern const char *const lua_library_names[]; /* ends with NULL */

#endif
