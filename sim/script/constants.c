/*
 * Handlers cannot change anything outside of `me` during the run: otherwise it would be a
 * variable that all nodes share, and that no trace, no saved world and no other run knows.
 *
 * Assignments to variables are found in the bytecode of the functions before the run starts. Tables
 * become constant (sandbox/constant_table.c).
 */
#include "script/algorithm.h"
#include "script/comparisons.h"
#include "script/data_search.h"

#include "sandbox/sandbox.h"

#include <lauxlib.h>
#include <string.h>

static int refuse_change(lua_State *L)
{
    fail_at(
        L, line_of_caller(L),
        "this table is used by an algorithm, so it cannot change during the run: all nodes would "
        "share it. Declare a field in state = { ... }, and use me.field");
}

static int refuse_iterator(lua_State *L)
{
    fail_at(L, line_of_caller(L),
            "this iterator of gmatch() is used by an algorithm, so it cannot advance during the "
            "run: all nodes would share its position. Call gmatch() in the handler");
}

static int refuse_change_of_library(lua_State *L)
{
    fail_at(L, line_of_caller(L),
            "the tables string, table and math cannot change during the run: all nodes and "
            "properties would share the change. Use a table of your own");
}

/* ------------------------------------------------------------------------- what handlers reach */

/* Two tables on the Lua stack: `read` has the variables (their addresses) and names of globals that
 * handlers read; `tables` are the tables to make constant. */
typedef struct search {
    data_search data;
    const char *reader; /* name of the algorithm whose handlers are searched; NULL: observers */
    const lua_component *component; /* of that algorithm */
    int watcher; /* the function of property(), measure() or reach that is searched; 0: none */
    int read, tables;
    const char *global; /* the first global variable of the scenario that a handler reads */
} search;

/* A global variable that the file has not set is usually one whose `local` is missing. */
[[noreturn]] static void refuse_in_handler(const search *s, const fact *f, const char *name)
{
#define SHARED "%s changes the variable %s, which all nodes would share; "
#define AS_FIELD "declare %s in state = { ... } and write me.%s"
    lua_State *L = s->data.L;
    if (field_of_node(s->component, name)) {
        fail_at(L, f->line, SHARED "did you mean me.%s?", s->reader, name, name);
    }
    global_push(L, name);
    if (f->kind != FACT_SETS_GLOBAL || !lua_isnil(L, -1)) {
        fail_at(L, f->line, SHARED AS_FIELD, s->reader, name, name, name);
    }
    if (source_defines(&script_of(L)->text, name)) {
        fail_at(L, f->line, SHARED "declare it with `local`", s->reader, name);
    }
    fail_at(L, f->line,
            SHARED "declare it with `local`. If the node must keep the value, " AS_FIELD, s->reader,
            name, name, name);
}

static void check_assignment(const search *s, const fact *f)
{
    lua_State *L = s->data.L;
    bool is_global = f->kind == FACT_SETS_GLOBAL;
    const char *name = is_global ? f->name : lua_getupvalue(L, s->data.object, f->upvalue);
    if (s->reader) {
        refuse_in_handler(s, f, name);
    }
    if (is_global) {
        lua_getfield(L, s->read, name);
    } else {
        lua_pop(L, 1);
        lua_rawgetp(L, s->read, lua_upvalueid(L, s->data.object, f->upvalue));
    }
    if (!lua_isnil(L, -1)) {
        fail_at(L, f->line,
                "this function changes the variable %s, which an algorithm reads; no node can know "
                "its new value",
                name);
    }
    lua_pop(L, 1);
}

static void note_global(search *s, const char *name)
{
    lua_State *L = s->data.L;
    lua_pushboolean(L, true);
    lua_setfield(L, s->read, name);
    global_push(L, name);
    if (s->global == NULL && !lua_isnil(L, -1) && !g_strv_contains(lua_library_names, name)) {
        s->global = script_keep(L, name);
    }
    lua_pop(L, 1);
}

static void on_fact(data_search *data, const fact *f)
{
    search *s = (search *)data;
    lua_State *L = data->L;
    const bool uses_field = f->kind == FACT_COMPARES || f->kind == FACT_READS_BELOW_ONE;
    if (f->kind == FACT_SETS_GLOBAL || f->kind == FACT_SETS_UPVALUE) {
        check_assignment(s, f);
    } else if (fact_uses_all_globals(f) && s->reader) {
        fail_at(L, f->line,
                "%s uses %s, through which all nodes could share variables; use a table of your "
                "own",
                s->reader, f->name);
    } else if (fact_uses_all_globals(f) && s->global) {
        fail_at(L, f->line,
                "this function uses %s, through which it could change the variable %s, which an "
                "algorithm reads; write `local %s`",
                f->name, s->global, s->global);
    } else if (fact_uses_all_globals(f) && script_of(L)->components->len > 0) {
        fail_at(L, f->line, /* it can create a variable, or call any global function */
                "this function uses %s, through which it could change what an algorithm reads; "
                "use a table of your own",
                f->name);
    } else if (s->watcher > 0 && (uses_field || f->kind == FACT_FINDS)) {
        comparison_check_in_watcher(data, s->watcher, f);
    } else if (s->watcher > 0 && f->kind == FACT_COMPARES_LENGTH) {
        comparison_check_length_in_watcher(data, s->watcher, f);
    } else if (s->reader == NULL) {
        return;
    } else if (uses_field) {
        comparison_check_in_handler(data, s->component, f);
    } else if (f->kind == FACT_COMPARES_ME) {
        comparison_check_me(data, f);
    } else if (f->kind == FACT_COMPARES_LENGTH) {
        comparison_check_length(data, s->component, f);
    } else if (f->kind == FACT_SENDS_TO_KEY || f->kind == FACT_REMOVES_AT ||
               f->kind == FACT_COMPARES_FOUND) {
        comparison_check_list_use(data, s->component, f);
    } else if (f->kind == FACT_COMPARES_GLOBAL) {
        comparison_check_global(data, s->component, f);
    } else if (f->kind == FACT_CALLS_METHOD && field_of_node(s->component, f->name) &&
               variable_is_me(L, f->object, f->line)) {
        if (!me_has_method(f->name)) {
            fail_at(L, f->line, "me:%s(): %s is a field of the state, and `me` has no such method",
                    f->name, f->name);
        }
        fail_at(L, f->line,
                "the state has a field %s, which hides the method me:%s(); choose another name "
                "for the field",
                f->name, f->name);
    } else if (f->kind == FACT_READS_GLOBAL) {
        note_global(s, f->name);
    }
}

static void on_variable(data_search *data, const char *name, int upvalue)
{
    const search *s = (search *)data;
    (void)name;
    if (s->reader) {
        lua_pushboolean(data->L, true);
        lua_rawsetp(data->L, s->read, lua_upvalueid(data->L, data->object, upvalue));
    }
}

static void on_table(data_search *data, const char *name)
{
    const search *s = (search *)data;
    (void)name;
    if (s->reader) {
        lua_pushvalue(data->L, data->object);
        lua_rawseti(data->L, s->tables, (lua_Integer)lua_rawlen(data->L, s->tables) + 1);
    }
}

/* The tables of handlers are ours: only their functions count. */
static void visit_handlers(search *s, int reference)
{
    lua_State *L = s->data.L;
    if (reference == LUA_NOREF) {
        return;
    }
    lua_rawgeti(L, LUA_REGISTRYINDEX, reference);
    for (lua_pushnil(L); lua_next(L, -2);) {
        data_search_visit_top(&s->data);
    }
    lua_pop(L, 1);
}

static void search_algorithm(search *s, const lua_component *c)
{
    const algorithm_declaration *d = c->declaration;
    sandbox_works_for(s->data.L, d->line);
    s->reader = c->algorithm.name;
    s->component = c;
    data_search_visit(&s->data, d->on_boot);
    data_search_visit(&s->data, d->on_any);
    visit_handlers(s, d->on_request);
    visit_handlers(s, d->on_indication);
    visit_handlers(s, d->on_message);
    visit_handlers(s, d->on_timer);
    visit_handlers(s, d->accepts);
    lua_getglobal(s->data.L, "string"); /* the metatable of each string leads to it */
    data_search_visit_top(&s->data);
}

static void visit_watcher(search *s, int reference)
{
    s->watcher = reference;
    data_search_visit(&s->data, reference);
    s->watcher = 0;
}

/* Comparisons in these functions are checked even if no algorithm is in Lua. */
static void search_watchers(search *s, const scenario *of)
{
    for (guint i = 0; i < of->properties->len; i++) {
        visit_watcher(s, property_function(of->properties->pdata[i]));
    }
    for (guint i = 0; i < of->measures->len; i++) {
        visit_watcher(s, property_function(of->measures->pdata[i]));
    }
    for (guint i = 0; i < of->cases->len; i++) {
        visit_watcher(s, case_function(of->cases->pdata[i]));
    }
}

/* Functions that run beside the handlers: for on(), call(), property(), `reach` and processes. */
static void search_observers(search *s, const script *of)
{
    const bool has_lua = of->components->len > 0;
    s->reader = NULL;
    for (guint i = 0; has_lua && i < of->record_callbacks->len; i++) {
        data_search_visit(&s->data,
                          g_array_index(of->record_callbacks, record_callback, i).function);
    }
    for (guint i = 0; has_lua && i < of->functions->len; i++) {
        data_search_visit(&s->data, g_array_index(of->functions, planned_call, i).function);
    }
    search_watchers(s, of->out);
    for (uint32_t i = 0; has_lua && i < of->out->process_count; i++) {
        data_search_visit(&s->data, of->processes[i]->function);
    }
}

/* string.count = ... would be a variable that all nodes share, and with math.pi = 3 a property
 * could change the run. */
static void protect_libraries(lua_State *L)
{
    for (size_t i = 0; lua_library_names[i]; i++) {
        lua_getglobal(L, lua_library_names[i]);
        sandbox_make_constant(L, refuse_change_of_library);
    }
}

void constants_protect(lua_State *L)
{
    script *of = script_of(L);
    int top = lua_gettop(L);
    sandbox_works_for(L, of->scenario_line);
    lua_newtable(L);
    lua_newtable(L);
    search s = {{L, on_fact, on_variable, on_table, .follows_fields = true},
                .read = top + 1,
                .tables = top + 2};
    data_search_begin(&s.data);
    for (guint i = 0; i < of->components->len; i++) {
        search_algorithm(&s, of->components->pdata[i]);
    }
    search_observers(&s, of);
    protect_libraries(L);
    lua_Integer count = (lua_Integer)lua_rawlen(L, s.tables);
    for (lua_Integer i = 1; i <= count; i++) {
        lua_rawgeti(L, s.tables, i);
        if (sandbox_is_iterator(L, -1)) {
            sandbox_stop_iterator(L, -1, refuse_iterator);
        }
        sandbox_make_constant(L, refuse_change);
    }
    lua_settop(L, top);
}
