#include "script/data_search.h"

#include "sandbox/sandbox.h"
#include "script/script.h"

#include <lauxlib.h>
#include <string.h>

const char *const lua_library_names[] = {"string", "table", "math", NULL};

bool value_leads_on(lua_State *L, int index)
{
    return lua_istable(L, index) || (lua_isfunction(L, index) && !lua_iscfunction(L, index)) ||
           sandbox_is_iterator(L, index);
}

bool fact_uses_all_globals(const fact *f)
{
    return f->kind == FACT_READS_GLOBAL &&
           (strcmp(f->name, "_G") == 0 || strcmp(f->name, "_ENV") == 0);
}

static bool is_globals(lua_State *L, int index)
{
    index = lua_absindex(L, index);
    lua_pushglobaltable(L);
    bool is = lua_rawequal(L, index, -1);
    lua_pop(L, 1);
    return is;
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
    s->has_reached_goal |= s->is_goal && s->is_goal(s, top);
    sandbox_open_pairs(L, top);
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

/* The same for a value of which a function uses only `field`; NULL: it can use all. A metatable
 * could lead to the other fields. */
static void enqueue_field(data_search *s, const char *name, const char *field)
{
    lua_State *L = s->L;
    int value = lua_gettop(L), function = s->object;
    luaL_checkstack(L, 8, "functions of the scenario");
    lua_pushvalue(L, value);
    sandbox_open_constant(L, value + 1);
    if (!s->follows_fields || field == NULL || !lua_istable(L, value) ||
        lua_getmetatable(L, value + 1)) {
        lua_settop(L, value);
        enqueue(s, name);
        return;
    }
    if (s->on_table) {
        s->object = value;
        s->on_table(s, name);
        s->object = function;
    }
    lua_pushstring(L, field);
    lua_rawget(L, value + 1);
    enqueue(s, name);
    lua_settop(L, value - 1);
}

/* After `local _ENV = module`, the globals of a function are fields of that table, or of one
 * from which it inherits. */
static void follow_global(data_search *s, const fact *f)
{
    lua_State *L = s->L;
    int top = lua_gettop(L);
    luaL_checkstack(L, 8, "functions of the scenario");
    bool has_more = lua_getupvalue(L, s->object, f->upvalue) != NULL;
    while (has_more && lua_istable(L, -1) && !is_globals(L, -1)) {
        sandbox_charge(L, 20); /* a table can inherit from itself */
        sandbox_open_constant(L, -1);
        lua_pushstring(L, f->name);
        bool is_missing = lua_rawget(L, -2) == LUA_TNIL;
        enqueue_field(s, f->name, f->text);
        has_more = is_missing && luaL_getmetafield(L, -1, "__index") != LUA_TNIL;
        lua_remove(L, top + 1);
    }
    lua_settop(L, top);
    global_push(L, f->name);
    enqueue_field(s, f->name, f->text);
}

static void follow_fact(void *context, const fact *f)
{
    data_search *s = context;
    if (s->on_fact) {
        s->on_fact(s, f);
    }
    s->line = f->line;
    if (f->kind == FACT_READS_GLOBAL) {
        follow_global(s, f);
    } else if (f->kind == FACT_READS_UPVALUE) {
        enqueue_field(s, lua_getupvalue(s->L, s->object, f->upvalue), f->name);
    } else if (f->kind == FACT_CALLS_METHOD) { /* a scenario can add functions to `string` */
        lua_getglobal(s->L, "string");
        sandbox_open_constant(s->L, -1);
        lua_pushstring(s->L, f->name);
        lua_rawget(s->L, -2); /* `string` has an error for the name "length" */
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
        lua_pop(s->L, 1);
        if (s->on_variable && strcmp(name, "_ENV") != 0) {
            s->on_variable(s, name, i);
        }
    }
}

static void visit_table(data_search *s, const char *name)
{
    lua_State *L = s->L;
    if (s->on_fact && is_globals(L, s->object)) { /* local G = _G */
        s->on_fact(s, &(fact){.kind = FACT_READS_GLOBAL, .line = s->line, .name = "_G"});
    }
    if (s->on_table) {
        s->on_table(s, name);
    }
    if (sandbox_is_iterator(L, s->object)) {
        return;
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
    s->has_reached_goal = false;
}

void data_search_visit_top(data_search *s)
{
    lua_State *L = s->L;
    enqueue(s, "");
    int top = lua_gettop(L);
    while (s->queued > 0 && !s->has_reached_goal) {
        lua_rawgeti(L, s->queue, s->queued--);
        const char *name = string_at(L, -1);
        bool is_table = lua_rawgeti(L, s->queue, s->queued--) == LUA_TTABLE;
        s->object = lua_gettop(L);
        if (is_table || sandbox_is_iterator(L, s->object)) {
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
