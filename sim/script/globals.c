/* The global names of a scenario: those of the language, which it cannot replace, and the hints
 * for names that do not exist. */
#include "script/script.h"

#include "sandbox/sandbox.h"
#include "script/algorithm.h"
#include "script/data_search.h"
#include "script/hints.h"
#include "script/history.h"
#include "text/order.h"

#include <lauxlib.h>
#include <string.h>

/* ---------------------------------------------------------------------------- unknown names */

/* Collects the names of all globals, for "did you mean". */
static void collect_names(script *s)
{
    lua_State *L = s->L;
    lua_pushglobaltable(L);
    for (lua_pushnil(L); lua_next(L, -2); lua_pop(L, 1)) {
        if (lua_type(L, -2) == LUA_TSTRING) {
            g_ptr_array_add(s->names, g_strdup(string_at(L, -2)));
        }
    }
    lua_pop(L, 1);
    g_ptr_array_sort(s->names, compare_strings); /* all names are different */
    g_ptr_array_add(s->names, NULL);
}

static bool has_text(lua_State *L, const shape *records, uint32_t count, const char *name)
{
    bool has = false;
    for (uint32_t i = 0; i < count && !has; i++) {
        has = strcmp(records[i].name, name) == 0 || shape_has_choice(L, &records[i], name);
    }
    return has;
}

static bool has_timer(lua_State *L, const algorithm_declaration *d, const char *name)
{
    const int top = lua_gettop(L);
    const bool has = lua_rawgeti(L, LUA_REGISTRYINDEX, d->on_timer) == LUA_TTABLE &&
                     lua_getfield(L, -1, name) != LUA_TNIL;
    lua_settop(L, top);
    return has;
}

/* A field without `me.`, or a message, an operation, a timer or a name of a one_of() without
 * quotation marks. */
static const char *did_you_mean_own(lua_State *L, const char *name, char hint[96])
{
    const script *s = script_of(L);
    hint[0] = '\0';
    if (s->is_judging && s->history && history_find(s->history, name) != HISTORY_NONE) {
        g_snprintf(hint, 96, "; did you mean run.%.32s, or the text \"%.32s\"?", name, name);
        return hint;
    }
    for (guint i = 0; i < s->algorithms->len; i++) {
        const algorithm_declaration *d = s->algorithms->pdata[i];
        const shape *const parts[] = {&d->state, &d->stable};
        if (shape_has_choice(L, parts[0], name) || shape_has_choice(L, parts[1], name) ||
            has_text(L, d->messages, d->message_count, name) ||
            has_text(L, d->requests, d->request_count, name) ||
            has_text(L, d->indications, d->indication_count, name) ||
            (has_timer(L, d, name) && !source_calls(&s->text, line_of_caller(L), name))) {
            g_snprintf(hint, 96, "; write \"%.60s\", with quotation marks", name);
        }
        for (uint32_t k = 0; k < 2 * MAX(parts[0]->count, parts[1]->count); k++) {
            const shape *block = parts[k % 2];
            if (k / 2 < block->count && strcmp(block->parts[k / 2].name, name) == 0) {
                g_snprintf(hint, 96, "; did you mean %s.%.60s?",
                           s->is_judging ? "run.nodes[i]" : "me", name);
            }
        }
    }
    return hint;
}

#define NO_VALUE "nil; but a field for a node has nobody instead of nil"

/* Names of Python, C and Java. The most similar name of dasim would mislead. */
static const char *hint_for_foreign_name(lua_State *L, const char *name)
{
    static const struct {
        const char *name, *form;
        bool needs_call; /* otherwise, it is more likely a variable */
    } forms[] = {
        {"True", "true"},
        {"False", "false"},
        {"None", NO_VALUE},
        {"null", NO_VALUE},
        {"NULL", NO_VALUE},
        {"len", "#list"},
        {"min", "math.min(a, b), or a time such as \"2min\""},
        {"max", "math.max(a, b)"},
        {"abs", "math.abs(x)"},
        {"range", "for i = 0, n - 1 do ... end for range(n)"},
        {"str", "tostring(x)", true},
        {"int", "math.floor(x), or tonumber(text)", true},
        {"sum", "a loop: for _, x in pairs(list) do total = total + x end", true},
        {"sorted", "table.sort(list), which changes the list and returns nothing", true},
        {"enumerate", "for i, x in ipairs(list) do ... end; i begins at 1", true},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(forms); i++) {
        if (strcmp(name, forms[i].name) == 0 &&
            (!forms[i].needs_call || source_calls(&script_of(L)->text, line_of_caller(L), name))) {
            return forms[i].form;
        }
    }
    return NULL;
}

enum { OWN_NAMES_MAX = 1000 };

/* A local variable that is used after the end of its block, or else before its declaration. */
static const char *hint_for_hidden_local(lua_State *L, const char *name, char hint[96])
{
    const source *text = &script_of(L)->text;
    source_name *own = g_new(source_name, OWN_NAMES_MAX);
    const int use = line_of_caller(L);
    size_t count = source_names(text, use, name, own, OWN_NAMES_MAX);
    hint[0] = '\0';
    for (size_t i = 0; i < count; i++) {
        bool fits = own[i].is_near_local && strcmp(own[i].text, name) == 0;
        const int line = fits ? source_line(text, own[i].at) : 0;
        if (fits && (line < use || (line > use && hint[0] == '\0'))) {
            g_snprintf(hint, 96, "; the `local` in line %d is visible only below it, in its block",
                       line);
        }
    }
    g_free(own);
    return hint;
}

/* Messages and operations have such names, and no function of dasim has one. */
static bool is_in_capitals(const char *name)
{
    return strlen(name) > 2 && name[strspn(name, "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_")] == '\0';
}

/* The most similar name of the scenario or of dasim. Short names such as `i` resemble too many.
 * `is_variable`: the scenario assigns it, so it does not mean a name of dasim. */
static void did_you_mean_name(lua_State *L, const char *name, bool is_variable, char hint[96])
{
    const script *s = script_of(L);
    source_name *own = g_new(source_name, OWN_NAMES_MAX);
    size_t count = source_names(&s->text, line_of_caller(L), name, own, OWN_NAMES_MAX);
    GPtrArray *names = g_ptr_array_new();
    for (size_t i = 0; i < count; i++) {
        if (own[i].is_visible && strlen(own[i].text) > 2 && strcmp(own[i].text, name) != 0) {
            g_ptr_array_add(names, own[i].text);
        }
    }
    for (guint i = 0; s->names->pdata[i] && !is_variable && !is_in_capitals(name); i++) {
        g_ptr_array_add(names, s->names->pdata[i]);
    }
    g_ptr_array_add(names, NULL);
    did_you_mean(name, (const char *const *)names->pdata, hint);
    g_ptr_array_free(names, TRUE);
    g_free(own);
}

/* Also if it is refused, or not built yet. */
static bool is_module(const script *s, const char *name)
{
    char *unbuilt = s->modules && name[0] ? catalogue_source(s->modules, name) : NULL;
    bool exists = unbuilt != NULL || (s->modules && catalogue_has(s->modules, name));
    g_free(unbuilt);
    return exists;
}

/* For an unknown name, in the place of advice that only a process can follow. */
static void refuse_in_handler(lua_State *L, const char *name)
{
    const int line = line_of_caller(L);
    if (strcmp(name, "p") == 0) {
        fail_at(
            L, line,
            "unknown name \"p\"; only a process has it, and the first parameter of a handler is "
            "`me`");
    }
    if (is_way_to_wait(name) && source_calls(&script_of(L)->text, line, name) &&
        !source_defines(&script_of(L)->text, name)) {
        fail_at(L, line, "%s(): " HANDLER_CANNOT_WAIT, name);
    }
}

/* Does a statement of the scenario assign this variable without `local`? */
static bool is_assigned(const source *text, const char *name)
{
    source_variable found;
    bool is = false;
    for (size_t at = source_start(text); !is && source_next_variable(text, &at, &found);) {
        is = !found.is_local && strcmp(found.name, name) == 0;
    }
    return is;
}

/* faults { ... } or duration "1s", as if it were a function like lock_clients { ... }. Returns
 * what should follow the `=`; NULL: it is no such mistake. */
static const char *value_without_equals_sign(lua_State *L, const char *name)
{
    const source *text = &script_of(L)->text;
    const int line = line_of_caller(L);
    if (!g_strv_contains(scenario_keys, name) && !g_strv_contains(algorithm_keys, name)) {
        return NULL;
    }
    const size_t inside = source_table(text, line, name);
    return inside != SOURCE_NOWHERE && source_line(text, inside - 1) == line ? "{ ... }"
           : source_calls_with_string(text, line, name)                      ? "\"...\""
                                                                             : NULL;
}

/* programs { [1] = { sleep("10ms") } }, or the same with p:sleep() */
static bool is_sleep_in_program(lua_State *L, const char *name)
{
    const source *text = &script_of(L)->text;
    return (strcmp(name, "sleep") == 0 || strcmp(name, "p") == 0) &&
           source_calls(text, line_of_caller(L), "sleep") && source_mentions(text, "programs") &&
           !source_mentions(text, "process");
}

/* __index of the globals: first calls that of the sandbox, then reports an unknown name. */
static int find_global(lua_State *L)
{
    char found[128], hint[96];
    lua_settop(L, 2);
    lua_pushvalue(L, lua_upvalueindex(1));
    lua_pushvalue(L, 1);
    lua_pushvalue(L, 2);
    lua_call(L, 2, 1);
    if (!lua_isnil(L, -1) || lua_type(L, 2) != LUA_TSTRING) {
        return 1;
    }
    const char *name = string_at(L, 2);
    sandbox_charge(L, script_of(L)->modules ? MODULE_SEARCH_UNITS : 0);
    if (stack_push_service(L, name)) {
        return 1;
    }
    char function[64];
    if (script_of(L)->is_in_handler) {
        refuse_in_handler(L, name);
    }
    if (is_sleep_in_program(L, name)) {
        fail_at(L, line_of_caller(L),
                "unknown name \"%s\"; a step of programs { ... } that waits is wait(\"10ms\")",
                name);
    }
    if (strcmp(name, "p") == 0 &&
        source_finds_call(&script_of(L)->text, line_of_caller(L), name, function)) {
        fail_at(L, line_of_caller(L),
                "unknown name \"p\"; dasim calls the function of a process: write process(0, %s), "
                "without (p)",
                function);
    }
    if (strcmp(name, "me") == 0 && script_of(L)->is_judging) {
        fail_at(L, line_of_caller(L),
                "unknown name \"me\"; this function sees all nodes: write run.nodes[i]");
    }
    if (strcmp(name, "me") == 0 || strcmp(name, "p") == 0) {
        fail_at(L, line_of_caller(L),
                "unknown name \"%s\"; it is the first parameter of the function: write "
                "function(%s)",
                name, name);
    }
    if (strcmp(name, "m") == 0 && script_of(L)->algorithms->len > 0) {
        fail_at(L, line_of_caller(L),
                "unknown name \"m\"; a message or request is the second parameter of its handler: "
                "write function(me, m)");
    }
    if (source_has_key_with_colon(&script_of(L)->text, line_of_caller(L), name)) {
        fail_at(L, line_of_caller(L),
                "unknown name %s; write an entry of a table as %.60s = ..., without a colon",
                quote(name, lua_rawlen(L, 2), found), name);
    }
    const char *value = value_without_equals_sign(L, name);
    if (value) {
        fail_at(L, line_of_caller(L), "%s is a key, not a function; write %s = %s", name, name,
                value);
    }
    const char *foreign = hint_for_foreign_name(L, name);
    if (did_you_mean_own(L, name, hint)[0] == '\0' && foreign &&
        hint_for_hidden_local(L, name, hint)[0] == '\0') {
        g_snprintf(hint, sizeof hint, "; in Lua, write %s", foreign);
    }
    if (hint[0] == '\0' &&
        source_ends_with_division(&script_of(L)->text, line_of_caller(L), name)) {
        g_strlcpy(hint, "; // divides, and a comment begins with --", sizeof hint);
    }
    if (hint[0] == '\0' && hint_for_hidden_local(L, name, hint)[0] == '\0' &&
        is_assigned(&script_of(L)->text, name)) {
        did_you_mean_name(L, name, true, hint);
        g_strlcat(hint,
                  hint[0] ? "" : "; it is not assigned yet, or it is nil, which needs `local`",
                  sizeof hint);
    }
    if (hint[0] == '\0' && source_calls(&script_of(L)->text, line_of_caller(L), name)) {
        did_you_mean_method(L, name, hint);
    }
    if (hint[0] == '\0' && hint_for_hidden_local(L, name, hint)[0] == '\0' &&
        did_you_mean_method(L, name, hint)[0] == '\0' &&
        did_you_mean_algorithm(L, name, hint)[0] == '\0') {
        did_you_mean_name(L, name, false, hint);
    }
    /* The module says more than a similar name: why it is refused, or which service it provides. */
    bool is_called = source_calls_member(&script_of(L)->text, line_of_caller(L), name, function);
    bool has_hint = hint[0] != '\0' && !is_module(script_of(L), function);
    if (!has_hint && source_has_member(&script_of(L)->text, line_of_caller(L), name)) {
        if (stack_push_unknown_service(L, name)) {
            return 1;
        }
        const algorithm_declaration *own = declaration_providing(script_of(L), name);
        if (is_called && own) {
            fail_at(L, line_of_caller(L),
                    "only the algorithm %s in line %d provides the service %s; write its variable "
                    "and {}, without \"%.60s.\"",
                    own->algorithm.name, own->line, quote(name, lua_rawlen(L, 2), found), name);
        }
        if (is_called && hint[0] == '\0') {
            fail_at(L, line_of_caller(L), "no algorithm provides the service %s. %s",
                    quote(name, lua_rawlen(L, 2), found), hint_for_own_module());
        }
    } else if (hint[0] == '\0' && is_in_capitals(name)) {
        g_strlcpy(hint,
                  "; if it is a message, a timer or an operation, write it in quotation marks",
                  sizeof hint);
    }
    fail_at(L, line_of_caller(L), "unknown name %s%s", quote(name, lua_rawlen(L, 2), found), hint);
}

/* -------------------------------------------------------------------------------- new names */

/* The variable that a process creates by `answer = p:receive()` belongs to all processes, also on
 * other nodes. Variables that the scenario has declared are no mistake. */
static void remember_global(lua_State *L, process_handle *h)
{
    if (h->global || lua_type(L, 2) != LUA_TSTRING) {
        return;
    }
    const char *name = string_at(L, 2);
    char hint[96] = "";
    if (!source_reads(&script_of(L)->text, name)) {
        did_you_mean_name(L, name, true, hint);
    }
    h->global =
        hint[0] ? g_strdup_printf("%s (line %d): the variable %.60s is never read%s", h->name,
                                  line_of_caller(L), name, hint)
                : g_strdup_printf(
                      "%s (line %d): all processes share the variable %.60s; write `local %.60s`",
                      h->name, line_of_caller(L), name, name);
}

/* grnats = grants + 1, outside of a process. */
static void remember_misspelt(lua_State *L)
{
    script *s = script_of(L);
    const source text = {s->text.text, s->text.size, &s->spelling_budget};
    if (s->out->unused_name || lua_type(L, 2) != LUA_TSTRING ||
        source_reads(&text, string_at(L, 2))) {
        return;
    }
    char hint[96] = "";
    did_you_mean_name(L, string_at(L, 2), true, hint);
    if (hint[0] && !strpbrk(string_at(L, 2), "0123456789")) { /* not timeout2 beside timeout */
        s->out->unused_name = script_keep(L, string_at(L, 2));
        s->out->unused_hint = script_keep(L, hint);
        s->out->unused_line = line_of_caller(L);
    }
}

/* __newindex of the globals. Upvalue: the language. */
static int add_global(lua_State *L)
{
    lua_settop(L, 3);
    lua_pushvalue(L, 2);
    if (lua_type(L, 2) == LUA_TSTRING && lua_rawget(L, lua_upvalueindex(1)) != LUA_TNIL) {
        fail_at(L, line_of_caller(L),
                "%s is a name of the language and cannot be changed; choose another name, or write "
                "local %s",
                string_at(L, 2), string_at(L, 2));
    }
    lua_settop(L, 3);
    if (script_of(L)->running) {
        remember_global(L, script_of(L)->running);
    } else {
        remember_misspelt(L);
    }
    lua_rawset(L, 1);
    return 0;
}

/* ------------------------------------------------------------- variables that the file changes */

/* Without `local`, the processes that a loop makes all read the values of its last round. Three
 * tables in the registry show this. A moment is the number of calls of process() so far. */
enum {
    VALUES,  /* by name: the value at the last call of process() */
    CHANGED, /* by name: the moment of the last change */
    MADE,    /* by function: the moment of its first process(); entry 0 is the current moment */
    NOTE_TABLES
};
/* The notes and the search are charged, so they end before they can refuse a large scenario. */
enum { NOTED_PROCESSES_MAX = 16 };

/* Pushes the three tables, and returns the index of the first one. */
static int push_notes(lua_State *L)
{
    static char keys[NOTE_TABLES];
    luaL_checkstack(L, NOTE_TABLES + 8, "global variables");
    for (int i = 0; i < NOTE_TABLES; i++) {
        if (lua_rawgetp(L, LUA_REGISTRYINDEX, &keys[i]) == LUA_TNIL) {
            lua_pop(L, 1);
            lua_newtable(L);
            lua_pushvalue(L, -1);
            lua_rawsetp(L, LUA_REGISTRYINDEX, &keys[i]);
        }
    }
    return lua_gettop(L) - NOTE_TABLES + 1;
}

/* Pops a key, and returns its moment in the table; 0: it has none. */
static lua_Integer pop_moment(lua_State *L, int table)
{
    lua_rawget(L, table);
    const lua_Integer moment = lua_tointeger(L, -1);
    lua_pop(L, 1);
    return moment;
}

static void note_values(lua_State *L, int notes, lua_Integer moment)
{
    lua_pushglobaltable(L);
    const int globals = lua_gettop(L), key = globals + 1, value = globals + 2;
    for (lua_pushnil(L); lua_next(L, globals); lua_settop(L, key)) {
        sandbox_charge(L, 4);
        lua_pushvalue(L, key);
        if (lua_rawget(L, notes + VALUES) != LUA_TNIL && !lua_rawequal(L, -1, value)) {
            lua_pushvalue(L, key);
            lua_pushinteger(L, moment);
            lua_rawset(L, notes + CHANGED);
        }
        lua_pushvalue(L, key);
        lua_pushvalue(L, value);
        lua_rawset(L, notes + VALUES);
    }
    lua_pop(L, 1);
}

static lua_Integer current_moment(lua_State *L, int notes)
{
    lua_pushinteger(L, 0);
    return pop_moment(L, notes + MADE);
}

void globals_note_process(lua_State *L, int function)
{
    const int notes = push_notes(L);
    const lua_Integer moment = current_moment(L, notes);
    if (moment < NOTED_PROCESSES_MAX) {
        note_values(L, notes, moment);
        lua_pushinteger(L, moment + 1);
        lua_rawseti(L, notes + MADE, 0);
        lua_pushvalue(L, function);
        if (pop_moment(L, notes + MADE) == 0) {
            lua_pushvalue(L, function);
            lua_pushinteger(L, moment + 1);
            lua_rawset(L, notes + MADE);
        }
    }
    lua_settop(L, notes - 1);
}

typedef struct change_search {
    data_search data;
    process_handle *reader;
    lua_Integer made; /* the moment of its process() */
    int changed;      /* index of that table */
} change_search;

static void find_changed(data_search *data, const fact *f)
{
    const change_search *s = (change_search *)data;
    if (f->kind != FACT_READS_GLOBAL || s->reader->global) {
        return;
    }
    lua_pushstring(data->L, f->name);
    if (pop_moment(data->L, s->changed) >= s->made) {
        s->reader->global = g_strdup_printf(
            "%s (line %d): the file assigns the global variable %.60s again after "
            "process(), so all processes begin with its last value; if each needs its "
            "own value, write `local %.60s` in the loop",
            s->reader->name, f->line, f->name, f->name);
    }
}

void globals_find_changed(lua_State *L)
{
    const script *of = script_of(L);
    if (of->out->process_count < 2) {
        return;
    }
    const int notes = push_notes(L);
    note_values(L, notes, current_moment(L, notes));
    lua_pushnil(L);
    const bool has_changes = lua_next(L, notes + CHANGED);
    change_search s = {{L, find_changed, .follows_fields = true}, .changed = notes + CHANGED};
    data_search_begin(&s.data);
    for (uint32_t i = 0; has_changes && i < of->out->process_count; i++) {
        s.reader = of->processes[i];
        lua_rawgeti(L, LUA_REGISTRYINDEX, s.reader->function);
        s.made = pop_moment(L, notes + MADE);
        data_search_visit(&s.data, s.made > 0 ? s.reader->function : LUA_NOREF);
        if (s.reader->global) {
            break;
        }
    }
    lua_settop(L, notes - 1);
}

/* ----------------------------------------------------------------------------- the language */

/* Moves the language behind the globals: a scenario cannot replace a part of it by mistake. */
static void protect_language(script *s)
{
    lua_State *L = s->L;
    lua_pushglobaltable(L);
    lua_newtable(L);
    int globals = lua_gettop(L) - 1, language = globals + 1;
    for (lua_pushnil(L); lua_next(L, globals); lua_pop(L, 1)) {
        lua_pushvalue(L, -2);
        lua_pushvalue(L, -2);
        lua_rawset(L, language);
    }
    for (lua_pushnil(L); lua_next(L, language); lua_pop(L, 1)) {
        lua_pushvalue(L, -2);
        lua_pushnil(L);
        lua_rawset(L, globals);
    }
    lua_newtable(L);
    if (lua_getmetatable(L, globals)) {
        lua_getfield(L, -1, "__index");
        lua_pushcclosure(L, find_global, 1);
        lua_setfield(L, language + 1, "__index");
        lua_pushvalue(L, language);
        lua_setfield(L, -2, "__index");
        lua_pushvalue(L, language);
        lua_pushcclosure(L, add_global, 1);
        lua_setfield(L, -2, "__newindex");
        lua_pop(L, 1);
    }
    lua_setmetatable(L, language);
    lua_pop(L, 2);
}

const char *globals_name_of_function(lua_State *L, int index)
{
    const GPtrArray *names = script_of(L)->names;
    const char *found = NULL;
    sandbox_charge(L, names->len / 4);
    for (guint i = 0; names->pdata[i] && !found; i++) {
        lua_getglobal(L, names->pdata[i]);
        found = lua_rawequal(L, index, -1) ? names->pdata[i] : NULL;
        lua_pop(L, 1);
    }
    return found;
}

/* Argument checks that all functions of the language have in common. */
static int call_language(lua_State *L)
{
    const language_function *f = lua_touserdata(L, lua_upvalueindex(1));
    int given = lua_gettop(L);
    if (f->only_in_file) {
        only_in_file(L, f->name);
    }
    if (f->example && (given < f->min || given > f->max)) {
        fail_count(L, f->example);
    }
    sandbox_open_constants(L);
    return f->make(L);
}

void functions_open(lua_State *L, const language_function *functions)
{
    for (; functions->name; functions++) {
        lua_pushlightuserdata(L, (void *)functions);
        lua_pushcclosure(L, call_language, 1);
        lua_setfield(L, -2, functions->name);
    }
}

void language_open(script *s)
{
    static void (*const parts[])(lua_State *) = {
        handles_open, run_open,     distributions_open,   topology_open, stack_open,
        targets_open, actions_open, process_methods_open, shapes_open,
    };
    static const language_function *const functions[] = {
        param_functions,     network_functions,         matrix_functions,
        workload_functions,  memory_workload_functions, request_workload_functions,
        pattern_functions,   fault_functions,           callback_functions,
        property_functions,  process_functions,         experiment_functions,
        algorithm_functions, external_functions,
    };
    lua_checkstack(s->L, 20);
    lua_pushglobaltable(s->L);
    for (size_t i = 0; i < G_N_ELEMENTS(parts); i++) {
        parts[i](s->L);
    }
    for (size_t i = 0; i < G_N_ELEMENTS(functions); i++) {
        functions_open(s->L, functions[i]);
    }
    lua_pop(s->L, 1);
    collect_names(s);
    protect_language(s);
}
