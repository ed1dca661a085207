#include "script/data_search.h"

#include "sandbox/sandbox.h"
#include "script/script.h"

#include <lauxlib.h>
#include <string.h>

const char *const lua_library_names[] = {"string", "table", "math", NULL};

bool value_leads_on(lua_State *L, int index)
{
    return lua_istable(L, index) || (lua_isfunction(L, index) && !lua_iscfunction(L, index));
}

void global_push(lua_State *L, const char *name)
{
    if (g_strv_contains(lua_library_names, name)) {
        lua_getglobal(L, name);
        return;
    }
    lua_pushglobaltable(L);
    lua_pushstring(L, name);
    lua_rawget(L, -2);
    lua_remove(L, -2);
}

/* Pops a value, which will be visited if it can lead to others. The queue has each value, and then
 * the name of its variable. */
static void enqueue(data_search *s, const char *name)
{
    lua_State *L = s->L;
    int top = lua_gettop(L);
    if (value_leads_on(L, top) &&
        g_hash_table_add(s->seen, (void *)(uintptr_t)lua_topointer(L, top))) {
        sandbox_charge(L, 20);
        lua_pushvalue(L, top);
        lua_rawseti(L, s->queue, ++s->queued);
        lua_pushstring(L, name);
        lua_rawseti(L, s->queue, ++s->queued);
    }
    lua_settop(L, top - 1);
}

static void follow_fact(void *context, const fact *f)
{
    data_search *s = context;
    if (s->on_fact) {
        s->on_fact(s, f);
    }
    if (f->kind == FACT_READS_GLOBAL) {
        global_push(s->L, f->name);
        enqueue(s, f->name);
    } else if (f->kind == FACT_CALLS_METHOD) { /* a scenario can add functions to `string` */
        lua_getglobal(s->L, "string");
        lua_getfield(s->L, -1, f->name);
        enqueue(s, f->name);
        lua_pop(s->L, 1);
    }
}

static void visit_function(data_search *s)
{
    const char *name;
    bytecode_read(s->L, follow_fact, s);
    lua_settop(s->L, s->object);
    for (int i = 1; (name = lua_getupvalue(s->L, s->object, i)) != NULL; i++) {
        if (strcmp(name, "_ENV") == 0) {
            lua_pop(s->L, 1);
            continue;
        }
        enqueue(s, name);
        if (s->on_variable) {
            s->on_variable(s, name, i);
        }
    }
}

static void visit_table(data_search *s, const char *name)
{
    lua_State *L = s->L;
    if (s->on_table) {
        s->on_table(s, name);
    }
    sandbox_open_constant(L, s->object);
    for (lua_pushnil(L); lua_next(L, s->object);) {
        enqueue(s, name);
        lua_pushvalue(L, -1);
        enqueue(s, name);
    }
    if (!sandbox_is_protected(L, s->object) && lua_getmetatable(L, s->object)) {
        enqueue(s, name);
    }
}

void data_search_begin(data_search *s)
{
    luaL_checkstack(s->L, 24, "functions of the scenario");
    s->seen = script_new_set(s->L);
    lua_newtable(s->L);
    s->queue = lua_gettop(s->L);
    s->queued = 0;
}

void data_search_visit_top(data_search *s)
{
    lua_State *L = s->L;
    enqueue(s, "");
    int top = lua_gettop(L);
    while (s->queued > 0) {
        lua_rawgeti(L, s->queue, s->queued--);
        const char *name = lua_tostring(L, -1);
        bool is_table = lua_rawgeti(L, s->queue, s->queued--) == LUA_TTABLE;
        s->object = lua_gettop(L);
        if (is_table) {
            visit_table(s, name);
        } else {
            visit_function(s);
        }
        lua_settop(L, top);
    }
}

void data_search_visit(data_search *s, int reference)
{
    if (reference > 0) {
        lua_rawgeti(s->L, LUA_REGISTRYINDEX, reference);
        data_search_visit_top(s);
    }
}
