/*
 * Handlers cannot change anything outside of `me` during the run: otherwise it would be a
 * variable that all nodes share, and that no trace, no saved world and no other run knows.
 *
 * Assignments to variables are found in the bytecode of the functions before the run starts. Tables
 * become constant: their content moves to another table, which `__index` reads.
 */
#include "script/algorithm.h"
#include "script/bytecode.h"

#include "sandbox/sandbox.h"

#include <lauxlib.h>
#include <string.h>

static const char content_key; /* its address is a key of the metatables */

/* ---------------------------------------------------------------------------- constant tables */

bool constant_push(lua_State *L, int index)
{
    if (!lua_getmetatable(L, index)) {
        return false;
    }
    bool is_constant = lua_rawgetp(L, -1, &content_key) == LUA_TTABLE;
    lua_remove(L, -2);
    if (!is_constant) {
        lua_pop(L, 1);
    }
    return is_constant;
}

static int refuse_change(lua_State *L)
{
    fail_at(
        L, line_of_caller(L),
        "this table is used by an algorithm, so it cannot change during the run: all nodes would "
        "share it. Declare a field in state = { ... }, and use me.field");
}

static int refuse_change_of_library(lua_State *L)
{
    fail_at(L, line_of_caller(L),
            "the tables string, table and math cannot change during the run: all nodes and "
            "properties would share the change. Use a table of your own");
}

static int content_length(lua_State *L)
{
    lua_pushinteger(L, (lua_Integer)lua_rawlen(L, lua_upvalueindex(1)));
    return 1;
}

static int content_pairs(lua_State *L)
{
    lua_getglobal(L, "pairs");
    lua_pushvalue(L, lua_upvalueindex(1));
    lua_call(L, 1, 3);
    return 3;
}

/* Moves the content of the table on top of the stack, and pops it. An assignment calls `refuse`. A
 * table with a metatable stays as it is, because the functions of that expect its content there. */
static void make_constant(lua_State *L, lua_CFunction refuse)
{
    int table = lua_gettop(L);
    if (!lua_istable(L, table) || lua_getmetatable(L, table)) {
        lua_settop(L, table - 1);
        return;
    }
    lua_newtable(L);
    int content = lua_gettop(L);
    for (lua_pushnil(L); lua_next(L, table); lua_pop(L, 1)) {
        sandbox_charge(L, 4);
        lua_pushvalue(L, -2);
        lua_pushvalue(L, -2);
        lua_rawset(L, content);
    }
    for (lua_pushnil(L); lua_next(L, content); lua_pop(L, 1)) {
        lua_pushvalue(L, -2);
        lua_pushnil(L);
        lua_rawset(L, table);
    }
    lua_newtable(L);
    lua_pushvalue(L, content);
    lua_rawsetp(L, -2, &content_key);
    lua_pushvalue(L, content);
    lua_setfield(L, -2, "__index");
    lua_pushcfunction(L, refuse);
    lua_setfield(L, -2, "__newindex");
    lua_pushvalue(L, content);
    lua_pushcclosure(L, content_length, 1);
    lua_setfield(L, -2, "__len");
    lua_pushvalue(L, content);
    lua_pushcclosure(L, content_pairs, 1);
    lua_setfield(L, -2, "__pairs");
    lua_pushboolean(L, 0);
    lua_setfield(L, -2, "__metatable");
    lua_setmetatable(L, table);
    lua_settop(L, table - 1);
}

/* ------------------------------------------------------------------------- what handlers reach */

/* Two tables on the Lua stack: `seen` has everything that was visited, and the variables (their
 * addresses) and names of globals that handlers read; `tables` are the tables to make constant. */
typedef struct search {
    lua_State *L;
    const char *reader;     /* name of the algorithm whose handlers are searched; NULL: observers */
    const shape *fields[2]; /* of `me` */
    int seen, tables, function;
} search;

static void visit(search *s);

static bool was_seen(const search *s, const void *address)
{
    bool seen = lua_rawgetp(s->L, s->seen, address) != LUA_TNIL;
    lua_pop(s->L, 1);
    return seen;
}

static void set_seen(const search *s, const void *address)
{
    lua_pushboolean(s->L, true);
    lua_rawsetp(s->L, s->seen, address);
}

static const shape *field_of_me(const search *s, const char *name)
{
    const shape *field = shape_member(s->fields[0], name);
    return field ? field : shape_member(s->fields[1], name);
}

/* What to write instead of a comparison of me.NAME that has always the same result. */
static const char *comparison_advice(shape_kind kind, compared with)
{
    switch (kind) {
    case SHAPE_NODE:
        return with == COMPARED_TEXT || with == COMPARED_NUMBER ? NULL : "nobody";
    case SHAPE_TIME:
        return with == COMPARED_NUMBER || with == COMPARED_TEXT ? "5 * ms" : "0 * ms";
    case SHAPE_NUMBER:
        return "0";
    default:
        return NULL;
    }
}

/* me.phase == "raedy" is always false: a text that is compared with a choice must be one of it. So
 * are other comparisons with a constant of another type, and Lua does not report them. */
static void check_comparison(const search *s, const fact *f)
{
    const shape *field = field_of_me(s, f->name);
    if (field == NULL || (f->with != COMPARED_TEXT && g_strcmp0(f->object, "me") != 0)) {
        return;
    }
    char hint[96];
    if (field->kind == SHAPE_CHOICE && f->with == COMPARED_TEXT) {
        if (!g_strv_contains(field->values, f->text)) {
            fail_at(s->L, f->line, "%s is never \"%.60s\", which is not one of its values%s",
                    f->name, f->text, did_you_mean(f->text, field->values, hint));
        }
        return;
    }
    bool is_possible =
        (f->with == COMPARED_AS_CONDITION && field->kind == SHAPE_SWITCH) ||
        (f->with == COMPARED_NUMBER && (field->kind == SHAPE_NUMBER || field->kind == SHAPE_NODE));
    if (is_possible || g_strcmp0(f->object, "me") != 0) {
        return;
    }
    static const char *const kinds[] =
        {[SHAPE_NUMBER] = "a number",           [SHAPE_SWITCH] = "true or false",
         [SHAPE_TIME] = "a duration",           [SHAPE_NODE] = "a node or nobody",
         [SHAPE_CHOICE] = "one of its names",   [SHAPE_RECORD] = "a record",
         [SHAPE_ROW] = "a value for each node", [SHAPE_LIST] = "a list"};
    static const char *const results[] =
        {[COMPARED_TEXT] = "so it is never a text",
         [COMPARED_NUMBER] = "so it is never a number",
         [COMPARED_NIL] = "so it is never nil",
         [COMPARED_EMPTY_TABLE] =
             "but never equal to {}; use # for the length of a list, and count() for a per_node",
         [COMPARED_AS_CONDITION] = "so this condition is always true"};
    const char *advice = comparison_advice(field->kind, f->with);
    fail_at(s->L, f->line, "me.%s is %s, %s%s%s%s%s", f->name, kinds[field->kind], results[f->with],
            advice ? "; compare it, for example me." : "", advice ? f->name : "",
            advice ? " == " : "", advice ? advice : "");
}

static void on_fact(void *context, const fact *f)
{
    search *s = context;
    lua_State *L = s->L;
    if (f->kind == FACT_COMPARES) {
        if (s->reader) {
            check_comparison(s, f);
        }
        return;
    }
    if (f->kind == FACT_DISCARDS || f->kind == FACT_COMPARES_RESULT ||
        f->kind == FACT_COMPARES_PARAM) {
        return;
    }
    if (f->kind == FACT_CALLS_METHOD) {
        if (s->reader && g_strcmp0(f->object, "me") == 0 && field_of_me(s, f->name)) {
            fail_at(L, f->line,
                    "the state has a field %s, which hides the method me:%s(); choose another name "
                    "for the field",
                    f->name, f->name);
        }
        return;
    }
    if (f->kind == FACT_READS_GLOBAL) {
        lua_pushglobaltable(L);
        lua_pushstring(L, f->name);
        lua_rawget(L, -2);
        lua_remove(L, -2);
        if (s->reader) {
            lua_pushboolean(L, true);
            lua_setfield(L, s->seen, f->name);
        }
        visit(s);
        return;
    }
    bool is_global = f->kind == FACT_SETS_GLOBAL;
    const char *name = is_global ? f->name : lua_getupvalue(L, s->function, f->upvalue);
    const void *variable = is_global ? NULL : lua_upvalueid(L, s->function, f->upvalue);
    if (s->reader) {
        fail_at(
            L, f->line,
            "%s changes the variable %s, which all nodes would share; declare %s in state = { ... "
            "} and write me.%s",
            s->reader, name, name, name);
    }
    if (is_global) {
        lua_getfield(L, s->seen, name);
    } else {
        lua_pop(L, 1);
        lua_rawgetp(L, s->seen, variable);
    }
    if (!lua_isnil(L, -1)) {
        fail_at(L, f->line,
                "this function changes the variable %s, which an algorithm reads; no node can know "
                "its new value",
                name);
    }
    lua_pop(L, 1);
}

static void visit_function(search *s)
{
    lua_State *L = s->L;
    int function = lua_gettop(L), enclosing = s->function;
    if (lua_iscfunction(L, function)) {
        return;
    }
    s->function = function;
    lua_pushvalue(L, function);
    bytecode_read(L, on_fact, s);
    lua_settop(L, function);
    const char *name;
    for (int i = 1; (name = lua_getupvalue(L, function, i)) != NULL; i++) {
        if (strcmp(name, "_ENV") == 0) {
            lua_pop(L, 1);
            continue;
        }
        if (s->reader) {
            set_seen(s, lua_upvalueid(L, function, i));
        }
        visit(s);
    }
    s->function = enclosing;
}

static void visit_table(search *s)
{
    lua_State *L = s->L;
    int table = lua_gettop(L);
    lua_pushvalue(L, table);
    lua_rawseti(L, s->tables, (lua_Integer)lua_rawlen(L, s->tables) + 1);
    for (lua_pushnil(L); lua_next(L, table);) {
        visit(s);
    }
}

/* Visits the value on top of the stack, and pops it. */
static void visit(search *s)
{
    lua_State *L = s->L;
    int type = lua_type(L, -1), top = lua_gettop(L);
    luaL_checkstack(L, 20, "nested tables and functions");
    if ((type == LUA_TTABLE || type == LUA_TFUNCTION) && !was_seen(s, lua_topointer(L, -1))) {
        sandbox_charge(L, 20);
        set_seen(s, lua_topointer(L, -1));
        if (type == LUA_TFUNCTION) {
            visit_function(s);
        } else if (s->reader) {
            visit_table(s);
        }
    }
    lua_settop(L, top - 1);
}

static void visit_reference(search *s, int reference)
{
    if (reference != LUA_NOREF && reference != LUA_REFNIL && reference != 0) {
        lua_rawgeti(s->L, LUA_REGISTRYINDEX, reference);
        visit(s);
    }
}

/* The tables of handlers are ours: only their functions count. */
static void visit_handlers(search *s, int reference)
{
    if (reference == LUA_NOREF) {
        return;
    }
    lua_rawgeti(s->L, LUA_REGISTRYINDEX, reference);
    for (lua_pushnil(s->L); lua_next(s->L, -2);) {
        visit(s);
    }
    lua_pop(s->L, 1);
}

static void search_algorithm(search *s, const lua_component *c)
{
    const algorithm_declaration *d = c->declaration;
    s->reader = c->algorithm.name;
    s->fields[0] = &c->state;
    s->fields[1] = &c->stable;
    visit_reference(s, d->on_boot);
    visit_reference(s, d->on_any);
    visit_handlers(s, d->on_request);
    visit_handlers(s, d->on_indication);
    visit_handlers(s, d->on_message);
    visit_handlers(s, d->on_timer);
    visit_handlers(s, d->accepts);
}

/* Functions that run beside the handlers: for on(), call(), property(), `reach` and processes. */
static void search_observers(search *s, const script *of)
{
    s->reader = NULL;
    for (guint i = 0; i < of->record_callbacks->len; i++) {
        visit_reference(s, g_array_index(of->record_callbacks, record_callback, i).function);
    }
    for (guint i = 0; i < of->functions->len; i++) {
        visit_reference(s, g_array_index(of->functions, planned_call, i).function);
    }
    for (guint i = 0; i < of->out->properties->len; i++) {
        visit_reference(s, property_function(of->out->properties->pdata[i]));
    }
    for (guint i = 0; i < of->out->measures->len; i++) {
        visit_reference(s, property_function(of->out->measures->pdata[i]));
    }
    for (guint i = 0; i < of->out->cases->len; i++) {
        visit_reference(s, case_function(of->out->cases->pdata[i]));
    }
    for (uint32_t i = 0; i < of->out->process_count; i++) {
        visit_reference(s, of->processes[i]->function);
    }
}

/* string.count = ... would be a variable that all nodes share, and with math.pi = 3 a property
 * could change the run. */
static void protect_libraries(lua_State *L)
{
    static const char *const libraries[] = {"string", "table", "math"};
    for (size_t i = 0; i < G_N_ELEMENTS(libraries); i++) {
        lua_getglobal(L, libraries[i]);
        make_constant(L, refuse_change_of_library);
    }
}

void constants_protect(lua_State *L)
{
    script *of = script_of(L);
    luaL_checkstack(L, 20, "algorithms");
    lua_newtable(L);
    lua_newtable(L);
    search s = {.L = L, .seen = lua_gettop(L) - 1, .tables = lua_gettop(L)};
    for (guint i = 0; i < of->components->len; i++) {
        search_algorithm(&s, of->components->pdata[i]);
    }
    if (of->components->len > 0) {
        search_observers(&s, of);
    }
    protect_libraries(L);
    lua_Integer count = (lua_Integer)lua_rawlen(L, s.tables);
    for (lua_Integer i = 1; i <= count; i++) {
        lua_rawgeti(L, s.tables, i);
        make_constant(L, refuse_change);
    }
    lua_pop(L, 2);
}
