/*
 * The functions of property(), measure() and `reach` only watch a run. Some commands do not call
 * them, so the run must not depend on them: they must not assign a variable that a process or a
 * function for on() or call() uses. constants.c has the rule for algorithms.
 *
 * Assignments are found in the bytecode before the run starts. shared_data.c finds changes to the
 * content of a table during the run.
 */
#include "sandbox/sandbox.h"
#include "script/comparisons.h"
#include "script/data_search.h"
#include "script/script.h"

#include <lauxlib.h>
#include <string.h>

/* `assigned` is a table on the Lua stack: the variables (name of a global, address of another) that
 * watching functions assign, with the line. */
typedef struct search {
    data_search data;
    const char *user; /* "a process"; NULL: watching functions are searched */
    int assigned;
    int first_line;     /* of the first assignment that was found; 0: there is none */
    const char *global; /* the first global variable that they assign */
} search;

/* Pops the key of a variable that the function uses. */
static void check_use(const search *s, const char *name)
{
    lua_State *L = s->data.L;
    if (lua_rawget(L, s->assigned) != LUA_TNIL && s->user) {
        fail_at(L, (int)lua_tointeger(L, -1),
                "this changes the variable %s, which %s uses, but a function of property(), "
                "measure() or reach must not change the run; give it a `local` variable of its own",
                name, s->user);
    }
    lua_pop(L, 1);
}

/* commited = true: the variable that the author means keeps its value, and the property holds.
 * Correct code often needs only some results of a call, as in ok, err = pcall(f). */
static void refuse_unread_global(lua_State *L, const fact *f)
{
    if (strcmp(f->name, "_") != 0 && !f->is_last_result &&
        !source_reads(&script_of(L)->text, f->name)) {
        fail_at(L, f->line,
                "this assigns the global variable %s, which nothing reads; correct the name, or "
                "write `local %s`",
                f->name, f->name);
    }
}

static void on_fact(data_search *data, const fact *f)
{
    search *s = (search *)data;
    lua_State *L = data->L;
    if (s->user == NULL && fact_uses_all_globals(f)) {
        fail_at(L, f->line,
                "a function of property(), measure() or reach uses %s, through which it could "
                "change the run; use a table of your own",
                f->name);
    } else if (fact_uses_all_globals(f) && s->global) {
        lua_pushstring(L, s->global);
        check_use(s, s->global);
    } else if (s->user == NULL && f->kind == FACT_READS_BELOW_ONE) {
        comparison_check_index(L, f);
    } else if (f->kind == FACT_READS_GLOBAL) {
        lua_pushstring(L, f->name);
        check_use(s, f->name);
    } else if (s->user == NULL && (f->kind == FACT_SETS_GLOBAL || f->kind == FACT_SETS_UPVALUE)) {
        if (f->kind == FACT_SETS_GLOBAL) {
            refuse_unread_global(L, f);
            s->global = s->global ? s->global : script_keep(L, f->name);
            lua_pushstring(L, f->name);
        } else {
            lua_pushlightuserdata(L, lua_upvalueid(L, data->object, f->upvalue));
        }
        lua_pushinteger(L, f->line);
        lua_rawset(L, s->assigned);
        s->first_line = s->first_line ? s->first_line : f->line;
    }
}

static void on_variable(data_search *data, const char *name, int upvalue)
{
    lua_pushlightuserdata(data->L, lua_upvalueid(data->L, data->object, upvalue));
    check_use((search *)data, name);
}

static void search_watchers(search *s, scenario *of)
{
    for (guint i = 0; i < of->properties->len; i++) {
        data_search_visit(&s->data, property_function(of->properties->pdata[i]));
    }
    for (guint i = 0; i < of->cases->len; i++) {
        data_search_visit(&s->data, case_function(of->cases->pdata[i]));
    }
    of->remembering_line = s->first_line; /* a search through all runs measures nothing */
    for (guint i = 0; i < of->measures->len; i++) {
        data_search_visit(&s->data, property_function(of->measures->pdata[i]));
    }
}

/* `acting`: all kinds of acting_functions(). */
static void search_users(search *s, const script *of, const int *acting)
{
    size_t first_on = of->out->process_count, first_call = first_on + of->record_callbacks->len;
    for (size_t i = 0; i < first_call + of->functions->len; i++) {
        s->user = i < first_on     ? "a process"
                  : i < first_call ? "a function for on()"
                                   : "a function for call()";
        data_search_visit(&s->data, acting[i]);
    }
}

/* The functions that are called before the end of the run; `with_last`: also those at its end. */
static const int *list_watching(lua_State *L, const scenario *of, bool with_last)
{
    int *all = script_allocate(L, (of->properties->len + of->cases->len) * sizeof *all),
        *next = all;
    for (guint i = 0; of->properties->pdata[i]; i++) {
        const struct property *p = of->properties->pdata[i];
        if (with_last ? scenario_owns(p) : scenario_has_moments(p)) {
            *next++ = property_function(p);
        }
    }
    for (guint i = 0; i < of->cases->len; i++) {
        *next++ = case_function(of->cases->pdata[i]);
    }
    *next = LUA_NOREF;
    return all;
}

/* The functions of property() and measure(). */
static const int *list_own(lua_State *L, const scenario *of)
{
    int *all = script_allocate(L, (of->properties->len + of->measures->len) * sizeof *all);
    int *next = all;
    for (guint i = 0; of->properties->pdata[i]; i++) {
        if (scenario_owns(of->properties->pdata[i])) {
            *next++ = property_function(of->properties->pdata[i]);
        }
    }
    for (guint i = 0; of->measures->pdata[i]; i++) {
        *next++ = property_function(of->measures->pdata[i]);
    }
    *next = LUA_NOREF;
    return all;
}

/* Each search takes time, so after the first ones, all functions count as watched. */
static void find_watched_callbacks(lua_State *L)
{
    enum { SEARCHED_MAX = 16 };
    const script *of = script_of(L);
    const int *own = list_own(L, of->out);
    for (guint i = 0; *own != LUA_NOREF && i < of->record_callbacks->len; i++) {
        record_callback *callback = &g_array_index(of->record_callbacks, record_callback, i);
        const int alone[] = {callback->function, LUA_NOREF};
        callback->is_watched = i >= SEARCHED_MAX || shared_data_can_change(L, own, alone);
    }
}

/* Can one of these functions change data that a later one of them uses, or the reverse? */
static bool share_data(lua_State *L, const int *functions)
{
    enum { SEARCHED_MAX = 16 };
    bool share = false;
    for (size_t i = 0; !share && functions[i] != LUA_NOREF && functions[i + 1] != LUA_NOREF; i++) {
        const int alone[] = {functions[i], LUA_NOREF};
        share = i >= SEARCHED_MAX || shared_data_can_change(L, alone, functions + i + 1) ||
                shared_data_can_change(L, functions + i + 1, alone);
    }
    return share;
}

int check_read_only(lua_State *L)
{
    const script *of = script_of(L);
    sandbox_works_for(L, of->scenario_line);
    const int *acting = acting_functions(L, ACTING_PROCESS | ACTING_ON | ACTING_CALL);
    lua_settop(L, 0);
    lua_newtable(L);
    /* If a function is replaced during the run, shared_data.c finds its changes. */
    search s = {{L, on_fact, on_variable, .follows_fields = true}, .assigned = 1};
    data_search_begin(&s.data);
    search_watchers(&s, of->out);
    if (s.first_line) {
        data_search_begin(&s.data); /* both kinds of functions can call the same function */
        search_users(&s, of, acting);
    }
    const int *during_run = list_watching(L, of->out, false);
    shared_data_find(L, during_run, acting);
    if (of->checks_during_run) {
        remembered_data_find(L, during_run);
        script_of(L)->watchers_share_data = share_data(L, during_run);
    }
    find_watched_callbacks(L);
    properties_find_useless(L);
    return 0;
}

/* ------------------------------------------------------------------ a search through all runs */

static int find_outer_data(lua_State *L)
{
    outer_data_find(L, list_watching(L, script_of(L)->out, true));
    return 0;
}

bool scenario_watch_memory(scenario *of)
{
    script *s = of->script;
    lua_checkstack(s->L, 1);
    lua_pushcfunction(s->L, find_outer_data);
    return sandbox_call(s->box, 0, 0, SANDBOX_LOAD_INSTRUCTIONS, NULL);
}

static void check_memory(script *s, bool is_last)
{
    if (s->out->remembering_line == 0 && outer_data_has_changed(s, is_last)) {
        s->out->remembering_line = s->watching_line;
    }
}

void read_only_note_call(script *s, int line, const sandbox_stream *random)
{
    s->watching_line = line;
    s->out->drawing_line = random->draws > 0 ? line : s->out->drawing_line;
    check_memory(s, false);
}

void scenario_check_memory(scenario *of)
{
    check_memory(of->script, true);
}
