/* The table `e` that a function for on() receives: a record with names instead of numbers. */
#include "sandbox/sandbox.h"
#include "script/script.h"
#include "script/shape.h"

#include "observe/names.h"

#include <lauxlib.h>

static void set_number(lua_State *L, const char *key, uint64_t value)
{
    lua_pushinteger(L, (lua_Integer)value);
    lua_setfield(L, -2, key);
}

static void set_node(lua_State *L, const char *key, uint32_t node)
{
    if (node != NOBODY) {
        set_number(L, key, node);
    }
}

static void set_text(lua_State *L, const char *key, const char *text)
{
    if (text && text[0]) {
        lua_pushstring(L, text);
        lua_setfield(L, -2, key);
    }
}

static void push_duration(lua_State *L, int64_t ns)
{
    quantity_push(L, (quantity){DIMENSION_DURATION, ns});
}

void field_push(lua_State *L, const dasim_field *field, int64_t value)
{
    dasim_type type = field->type;
    const char *name = field_value_name(field, value);
    if (name) {
        lua_pushstring(L, name);
    } else if (type == DASIM_BOOL) {
        lua_pushboolean(L, value != 0);
    } else if (type == DASIM_TIME) {
        push_duration(L, value);
    } else if (type == DASIM_NODE && (uint32_t)value == NOBODY) {
        push_nobody(L);
    } else {
        lua_pushinteger(L, value);
    }
}

static void set_body(lua_State *L, const world *w, const record *r)
{
    const dasim_field *fields = r->body && r->size > 0 ? record_fields(w, r) : NULL;
    if (fields) {
        lua_newtable(L);
        for (uint32_t i = 0; fields[i].name; i++) {
            field_push_all(L, world_config_of(w), fields, i, r->body, r->size);
            lua_setfield(L, -2, fields[i].name);
        }
        lua_setfield(L, -2, "body");
    }
}

static const char *kind_word(record_kind kind)
{
    static const char *const words[RECORD_KINDS] = {
        [RECORD_BOOT] = "boot",       [RECORD_CRASH] = "crash",
        [RECORD_PAUSE] = "pause",     [RECORD_RESUME] = "resume",
        [RECORD_SEND] = "sent",       [RECORD_RECEIVE] = "received",
        [RECORD_LOST] = "lost",       [RECORD_TIMER] = "timer",
        [RECORD_REQUEST] = "request", [RECORD_INDICATION] = "indication",
        [RECORD_SLOW] = "slow",       [RECORD_CLOCK] = "clock",
        [RECORD_LINKS] = "links",     [RECORD_CHECK] = "check",
        [RECORD_NOTE] = "note",       [RECORD_CLIENT] = "client",
        [RECORD_PROCESS] = "process",
    };
    return words[kind];
}

/* __index of `e`: a misspelt name must not be nil like a field that this record does not have. */
static int get_missing(lua_State *L)
{
    static const char *const names[] = {"kind", "name",       "algorithm", "number", "cause",
                                        "at",   "local_time", "node",      "from",   "to",
                                        "text", "reason",     "body",      NULL};
    const char *name = lua_type(L, 2) == LUA_TSTRING ? lua_tostring(L, 2) : "";
    if (!g_strv_contains(names, name)) {
        char found[128], hint[96], words[200];
        name_set known = {0};
        for (size_t i = 0; names[i]; i++) {
            name_set_add(&known, names[i]);
        }
        fail_at(L, line_of_caller(L), "a record has no field %s; it has %s%s",
                describe(L, 2, found), name_set_words(&known, words),
                did_you_mean(name, names, hint));
    }
    lua_pushnil(L);
    return 1;
}

static void protect_names(lua_State *L)
{
    static const char key;
    if (lua_rawgetp(L, LUA_REGISTRYINDEX, &key) == LUA_TNIL) {
        lua_pop(L, 1);
        static const luaL_Reg functions[] = {{"__index", get_missing}, {NULL, NULL}};
        luaL_newlib(L, functions);
        lua_pushvalue(L, -1);
        lua_rawsetp(L, LUA_REGISTRYINDEX, &key);
    }
    lua_setmetatable(L, -2);
}

void record_push(lua_State *L, const world *w, const record *r)
{
    bool arrives = r->kind == RECORD_RECEIVE;
    bool travels =
        arrives || r->kind == RECORD_SEND || r->kind == RECORD_LOST || r->kind == RECORD_LINKS;
    lua_createtable(L, 0, 12);
    set_text(L, "kind", kind_word((record_kind)r->kind));
    set_text(L, "name", record_type_name(w, r));
    set_text(L, "algorithm", name_as_written(L, record_component_name(w, r)));
    set_number(L, "number", r->number);
    if (r->cause > 0) {
        set_number(L, "cause", r->cause);
    }
    push_duration(L, r->at);
    lua_setfield(L, -2, "at");
    push_duration(L, r->local);
    lua_setfield(L, -2, "local_time");
    set_node(L, "node", r->node);
    if (travels) {
        set_node(L, "from", arrives ? r->peer : r->node);
        set_node(L, "to", arrives ? r->node : r->peer);
    }
    if (r->reason != REASON_NONE) {
        set_text(L, "reason", record_reason_name((record_reason)r->reason));
    }
    if (r->kind == RECORD_NOTE) {
        lua_pushlstring(L, r->body, r->size);
        lua_setfield(L, -2, "text");
    }
    set_body(L, w, r);
    protect_names(L);
}
