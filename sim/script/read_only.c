/*
 * The functions of property(), measure() and `reach` only watch a run. Some commands do not call
 * them, so the run must not depend on them: they must not assign a variable that a process or a
 * function for on() or call() uses. constants.c has the rule for algorithms.
 *
 * Assignments are found in the bytecode before the run starts. shared_data.c finds changes to the
 * content of a table during the run.
 */
#include "script/bytecode.h"
#include "script/script.h"

#include <lauxlib.h>

/* Two tables on the Lua stack. `seen`: the functions that were visited. `assigned`: the variables
 * (name of a global, address of another) that watching functions assign, with the line. */
typedef struct search {
    lua_State *L;
    const char *user; /* "a process"; NULL: watching functions are searched */
    int seen, assigned, function;
    bool has_assignment;
} search;

static void visit(search *s);

/* Pops the key of a variable that the function uses. */
static void check_use(const search *s, const char *name)
{
    if (lua_rawget(s->L, s->assigned) != LUA_TNIL && s->user) {
        fail_at(s->L, (int)lua_tointeger(s->L, -1),
                "this changes the variable %s, which %s uses, but a function of property(), "
                "measure() or reach must not change the run; give it a `local` variable of its own",
                name, s->user);
    }
    lua_pop(s->L, 1);
}

static void on_fact(void *context, const fact *f)
{
    search *s = context;
    lua_State *L = s->L;
    if (f->kind == FACT_READS_GLOBAL) {
        lua_pushstring(L, f->name);
        check_use(s, f->name);
        lua_pushglobaltable(L);
        lua_pushstring(L, f->name);
        lua_rawget(L, -2);
        lua_remove(L, -2);
        visit(s);
    } else if (s->user == NULL && (f->kind == FACT_SETS_GLOBAL || f->kind == FACT_SETS_UPVALUE)) {
        if (f->kind == FACT_SETS_GLOBAL) {
            lua_pushstring(L, f->name);
        } else {
            lua_pushlightuserdata(L, lua_upvalueid(L, s->function, f->upvalue));
        }
        lua_pushinteger(L, f->line);
        lua_rawset(L, s->assigned);
        s->has_assignment = true;
    }
}

static bool is_new_function(const search *s, int index)
{
    lua_State *L = s->L;
    if (lua_type(L, index) != LUA_TFUNCTION || lua_iscfunction(L, index)) {
        return false;
    }
    bool is_new = lua_rawgetp(L, s->seen, lua_topointer(L, index)) == LUA_TNIL;
    lua_pop(L, 1);
    lua_pushboolean(L, true);
    lua_rawsetp(L, s->seen, lua_topointer(L, index));
    return is_new;
}

/* Visits the value on top of the stack and the functions that it names, and pops it. */
static void visit(search *s)
{
    lua_State *L = s->L;
    int function = lua_gettop(L), enclosing = s->function;
    luaL_checkstack(L, 20, "nested functions");
    if (is_new_function(s, function)) {
        const char *name;
        s->function = function;
        bytecode_read(L, on_fact, s);
        for (int i = 1; (name = lua_getupvalue(L, function, i)) != NULL; i++) {
            lua_pushlightuserdata(L, lua_upvalueid(L, function, i));
            check_use(s, name);
            visit(s);
        }
        s->function = enclosing;
    }
    lua_settop(L, function - 1);
}

static void visit_reference(search *s, int reference)
{
    if (reference > 0) {
        lua_rawgeti(s->L, LUA_REGISTRYINDEX, reference);
        visit(s);
    }
}

static void search_watchers(search *s, const scenario *of)
{
    for (guint i = 0; i < of->properties->len; i++) {
        visit_reference(s, property_function(of->properties->pdata[i]));
    }
    for (guint i = 0; i < of->measures->len; i++) {
        visit_reference(s, property_function(of->measures->pdata[i]));
    }
    for (guint i = 0; i < of->cases->len; i++) {
        visit_reference(s, case_function(of->cases->pdata[i]));
    }
}

/* `acting`: see list_acting(). */
static void search_users(search *s, const script *of, const int *acting)
{
    size_t first_on = of->out->process_count, first_call = first_on + of->record_callbacks->len;
    for (size_t i = 0; i < first_call + of->functions->len; i++) {
        s->user = i < first_on     ? "a process"
                  : i < first_call ? "a function for on()"
                                   : "a function for call()";
        visit_reference(s, acting[i]);
    }
}

/* The functions that are called before the end of the run. */
static const int *list_watching(lua_State *L, const scenario *of)
{
    int *all = script_allocate(L, (of->properties->len + of->cases->len) * sizeof *all),
        *next = all;
    for (guint i = 0; of->properties->pdata[i]; i++) {
        if (scenario_has_moments(of->properties->pdata[i])) {
            *next++ = property_function(of->properties->pdata[i]);
        }
    }
    for (guint i = 0; i < of->cases->len; i++) {
        *next++ = case_function(of->cases->pdata[i]);
    }
    *next = LUA_NOREF;
    return all;
}

/* Those of processes, then those for on(), then those for call(). */
static const int *list_acting(lua_State *L, const script *of)
{
    size_t count = (size_t)of->out->process_count + of->record_callbacks->len + of->functions->len;
    int *all = script_allocate(L, (count + 1) * sizeof *all), *next = all;
    for (uint32_t i = 0; i < of->out->process_count; i++) {
        *next++ = of->processes[i]->function;
    }
    for (guint i = 0; i < of->record_callbacks->len; i++) {
        *next++ = g_array_index(of->record_callbacks, record_callback, i).function;
    }
    for (guint i = 0; i < of->functions->len; i++) {
        *next++ = g_array_index(of->functions, planned_call, i).function;
    }
    *next = LUA_NOREF;
    return all;
}

int check_read_only(lua_State *L)
{
    const script *of = script_of(L);
    const int *acting = list_acting(L, of);
    lua_settop(L, 0);
    lua_newtable(L);
    lua_newtable(L);
    search s = {.L = L, .seen = 1, .assigned = 2};
    search_watchers(&s, of->out);
    if (s.has_assignment) {
        lua_newtable(L); /* both kinds of functions can call the same function */
        lua_replace(L, s.seen);
        search_users(&s, of, acting);
    }
    shared_data_find(L, list_watching(L, of->out), acting);
    return 0;
}
