/* `me`, the first argument of each handler: the fields of the state and of the stable storage, what
 * dasim_node contains, and the methods. */
#include "script/algorithm.h"

#include "sandbox/sandbox.h"
#include "script/data_search.h"

#include <lauxlib.h>
#include <string.h>

/* What the table of names contains for a field: its index in the state, or STABLE + its index in
 * the stable storage; for what dasim_node contains, one of these. */
enum { STABLE = 1 << 16, ME_ID = 1 << 20, ME_NODES, ME_RESOURCES, ME_MAJORITY, ME_NEIGHBOURS };

/* A handler gets the same table at each read. */
static void push_neighbours(lua_State *L, lua_component *c)
{
    if (c->neighbours_line > 0) {
        lua_rawgetp(L, LUA_REGISTRYINDEX, &c->neighbours_line);
        return;
    }
    uint32_t count, self = c->self->id;
    const uint32_t *list = dasim_neighbours(c->self, &count);
    sandbox_charge(L, count / 4);
    lua_createtable(L, (int)count, 0);
    for (uint32_t i = 0; i < count; i++) {
        lua_pushinteger(L, list ? list[i] : i + (i >= self));
        lua_rawseti(L, -2, (lua_Integer)i + 1);
    }
    value_mark_list(L);
    lua_pushvalue(L, -1);
    lua_rawsetp(L, LUA_REGISTRYINDEX, &c->neighbours_line);
    c->neighbours_line = line_of_caller(L);
}

void me_check_neighbours(lua_State *L, lua_component *c)
{
    uint32_t count, self = c->self->id;
    const uint32_t *list = dasim_neighbours(c->self, &count);
    push_neighbours(L, c);
    bool is_same = lua_rawlen(L, -1) == count;
    for (uint32_t i = 0; i < count && is_same; i++, lua_pop(L, 1)) {
        is_same = lua_rawgeti(L, -1, (lua_Integer)i + 1) == LUA_TNUMBER &&
                  lua_tointeger(L, -1) == (list ? list[i] : i + (i >= self));
    }
    if (!is_same) {
        fail_at(L, c->neighbours_line,
                "this handler changes me.neighbours, which only describes the topology; change a "
                "copy, me.neighbours:sub(1), or a list in state = { ... }");
    }
}

static void push_constant(lua_State *L, lua_component *c, lua_Integer which)
{
    if (which == ME_NEIGHBOURS) {
        refuse_in_accepts(L, &c->current, "use me.neighbours");
        push_neighbours(L, c);
        return;
    }
    lua_pushinteger(L, which == ME_ID          ? c->self->id
                       : which == ME_NODES     ? c->self->nodes
                       : which == ME_RESOURCES ? c->self->resources
                                               : c->self->nodes / 2 + 1);
}

[[noreturn]] static void fail_field(lua_State *L, int numbers, const char *words)
{
    name_set known = {0}, fields = {0};
    char found[128], hint[96] = "";
    size_t count = sandbox_keys(L, numbers);
    for (size_t i = 1; i <= count; i++) {
        lua_rawgeti(L, -1, (lua_Integer)i);
        const char *name = string_at(L, -1);
        name_set_add(&known, name);
        if (lua_rawget(L, numbers) == LUA_TNUMBER) {
            name_set_add(&fields, name);
        }
        lua_pop(L, 1);
    }
    if (lua_type(L, 2) == LUA_TSTRING && !did_you_mean(string_at(L, 2), fields.list, hint)[0]) {
        did_you_mean(string_at(L, 2), known.list, hint);
    }
    fail_at(
        L, line_of_caller(L),
        "%s %s: declare it in state = { ... } with a default such as 0, false or nobody, not nil%s",
        describe(L, 2, found), words, hint);
}

static lua_component *component_of_fields(lua_State *L)
{
    lua_component *c = ((const me_handle *)lua_touserdata(L, 1))->component;
    if (c->self == NULL) {
        fail_at(L, line_of_caller(L), "`me` can be used only while a handler runs");
    }
    return c;
}

/* A view is used again until the field is replaced. Upvalue 2: a table of them. */
static void push_field(lua_State *L, const lua_component *c, block_kind block, const shape *field,
                       lua_Integer which)
{
    if (shape_is_leaf(field)) {
        value_push(L, &c->current, block, field, 0);
        return;
    }
    lua_rawgeti(L, lua_upvalueindex(2), which);
    if (!view_is_valid(L, -1)) {
        value_push(L, &c->current, block, field, 0);
        lua_pushvalue(L, -1);
        lua_rawseti(L, lua_upvalueindex(2), which);
    }
}

/* Does the current line call a name that the file gives to a function outside of any table? */
static bool calls_own_function(lua_State *L, const char *name)
{
    const source *text = &script_of(L)->text;
    global_push(L, name);
    const bool is_global = lua_isfunction(L, -1);
    lua_pop(L, 1);
    return source_calls(text, line_of_caller(L), name) && source_defines(text, name) &&
           (is_global || source_has_local(text, source_line_start(text, line_of_caller(L)), name));
}

bool is_way_to_wait(const char *name)
{
    static const char *const names[] = {"sleep", "lock", "receive", "wait", "await", "ask", NULL};
    return g_strv_contains(names, name);
}

[[noreturn]] static void fail_method(lua_State *L, const char *name)
{
    name_set all = {0};
    char words[200], hint[96];
    for (const luaL_Reg *method = me_methods; method->name; method++) {
        name_set_add(&all, method->name);
    }
    if (did_you_mean(name, all.list, hint)[0] != '\0') {
        fail_at(L, line_of_caller(L), "`me` has no method %.60s%s", name, hint);
    }
    fail_at(L, line_of_caller(L), "`me` has no method %.60s; its methods are %s", name,
            name_set_words(&all, words));
}

/* Argument 2 is neither a field nor a method. */
[[noreturn]] static void fail_member(lua_State *L)
{
    const char *name = lua_type(L, 2) == LUA_TSTRING ? string_at(L, 2) : "";
    const source *text = &script_of(L)->text;
    const int line = line_of_caller(L);
    if (is_way_to_wait(name)) {
        fail_at(L, line, "me:%s(): " HANDLER_CANNOT_WAIT, name);
    }
    if (strcmp(name, "now") == 0) {
        fail_at(L, line, "me:now(): a node knows only its local time; write me:clock()");
    }
    if (strcmp(name, "from") == 0) {
        fail_at(L, line, "me.from: the sender is a field of the message; write m.from");
    }
    if (calls_own_function(L, name)) {
        fail_at(L, line,
                "%.60s is a function of the scenario, not a method of `me`; write %.60s(me, ...)",
                name, name);
    }
    if (strcmp(name, "state") == 0 || strcmp(name, "stable") == 0) {
        fail_at(L, line, "the fields of `%s` are fields of `me`: write me.NAME, not me.%s.NAME",
                name, name);
    }
    if (name[0] != '\0' && source_calls(text, line, name)) {
        fail_method(L, name);
    }
    fail_field(L, lua_upvalueindex(1), "is not a field of `me`");
}

/* Upvalue 1: the table of names. It has a number for a field, and the methods as they are. */
static int me_get(lua_State *L)
{
    lua_component *c = component_of_fields(L);
    lua_pushvalue(L, 2);
    int type = lua_rawget(L, lua_upvalueindex(1));
    if (type == LUA_TNIL) {
        fail_member(L);
    }
    if (type != LUA_TNUMBER) {
        return 1;
    }
    lua_Integer which = lua_tointeger(L, -1);
    if (which >= ME_ID) {
        push_constant(L, c, which);
    } else {
        bool is_stable = which >= STABLE;
        const shape *field = is_stable ? &c->stable.parts[which - STABLE] : &c->state.parts[which];
        push_field(L, c, is_stable ? BLOCK_STABLE : BLOCK_STATE, field, which);
    }
    return 1;
}

/* Upvalue: the table of numbers, which has one for each field. */
static int me_set(lua_State *L)
{
    lua_component *c = component_of_fields(L);
    lua_pushvalue(L, 2);
    if (lua_rawget(L, lua_upvalueindex(1)) != LUA_TNUMBER) {
        fail_field(L, lua_upvalueindex(1), "is not a field of `me` that can be changed");
    }
    refuse_in_accepts(L, &c->current, "change the state");
    lua_Integer which = lua_tointeger(L, -1);
    bool is_stable = which >= STABLE;
    const shape *s = is_stable ? &c->stable.parts[which - STABLE] : &c->state.parts[which];
    value_replace(L, 3, s->name, s, c->current.of[is_stable ? BLOCK_STABLE : BLOCK_STATE], 0,
                  c->self->nodes);
    return 0;
}

static void add_fields(lua_State *L, const lua_component *c, const shape *s, lua_Integer first,
                       int names, int numbers)
{
    for (uint32_t i = 0; i < s->count; i++) {
        const char *name = s->parts[i].name;
        if (lua_getfield(L, names, name) == LUA_TNUMBER) { /* but a field can hide a method */
            fail_at(L,
                    algorithm_line(L, c->declaration, first == STABLE ? "stable" : "state", name),
                    "%s: `me` already has %s; choose another name for the field", c->algorithm.name,
                    name);
        }
        lua_pop(L, 1);
        lua_pushinteger(L, first + i);
        lua_setfield(L, names, name);
        lua_pushinteger(L, first + i);
        lua_setfield(L, numbers, name);
    }
}

static int refuse_pairs(lua_State *L)
{
    fail_at(L, line_of_caller(L),
            "pairs() cannot list the fields of `me`; read or copy those that you need, as in "
            "{ term = me.term }");
}

void me_open(lua_State *L, lua_component *c)
{
    static const struct {
        const char *name;
        lua_Integer number;
    } constants[] = {{"id", ME_ID},
                     {"nodes", ME_NODES},
                     {"resources", ME_RESOURCES},
                     {"majority", ME_MAJORITY},
                     {"neighbours", ME_NEIGHBOURS}};
    me_handle *h = lua_newuserdatauv(L, sizeof *h, 0);
    *h = (me_handle){.head = {.kind = HANDLE_ME, .line = line_of_caller(L)}, .component = c};
    lua_newtable(L); /* the metatable */
    lua_newtable(L);
    luaL_setfuncs(L, me_methods, 0);
    lua_newtable(L);
    int names = lua_gettop(L) - 1, numbers = names + 1;
    for (size_t i = 0; i < G_N_ELEMENTS(constants); i++) {
        lua_pushinteger(L, constants[i].number);
        lua_setfield(L, names, constants[i].name);
    }
    add_fields(L, c, &c->state, 0, names, numbers);
    add_fields(L, c, &c->stable, STABLE, names, numbers);
    lua_pushcclosure(L, me_set, 1);
    lua_setfield(L, -3, "__newindex");
    lua_newtable(L);
    lua_pushcclosure(L, me_get, 2);
    lua_setfield(L, -2, "__index");
    lua_pushcfunction(L, refuse_pairs);
    lua_setfield(L, -2, "__pairs");
    lua_pushboolean(L, true);
    lua_setfield(L, -2, SANDBOX_IS_TABLE);
    lua_pushboolean(L, 0);
    lua_setfield(L, -2, "__metatable");
    lua_setmetatable(L, -2);
    c->me = luaL_ref(L, LUA_REGISTRYINDEX);
}
