/*
 * Handlers cannot change anything outside of `me` during the run: otherwise it would be a
 * variable that all nodes share, and that no trace, no saved world and no other run knows.
 *
 * Assignments to variables are found in the bytecode of the functions before the run starts. Tables
 * become constant (sandbox/constant_table.c).
 */
#include "script/algorithm.h"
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
    const char *reader;     /* name of the algorithm whose handlers are searched; NULL: observers */
    const shape *fields[2]; /* of `me` */
    bool is_property;       /* the observers are those of property() */
    int read, tables;
    const char *global; /* the first global variable of the scenario that a handler reads */
} search;

static const shape *field_of_me(const search *s, const char *name)
{
    const shape *field = shape_member(s->fields[0], name);
    return field ? field : shape_member(s->fields[1], name);
}

/* A helper function can call any argument `me`. This reads the whole source. */
static bool is_about_node(const search *s, const fact *f)
{
    const source *text = &script_of(s->data.L)->text;
    if (g_strcmp0(f->object, "me") != 0) {
        return false;
    }
    sandbox_charge(s->data.L, text->size);
    return !source_passes_other(text, f->line, "me");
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
            fail_at(s->data.L, f->line, "%s is never \"%.60s\", which is not one of its values%s",
                    f->name, f->text, did_you_mean(f->text, field->values, hint));
        }
        return;
    }
    bool is_possible =
        ((f->with == COMPARED_AS_CONDITION || f->with == COMPARED_BOOLEAN) &&
         field->kind == SHAPE_SWITCH) ||
        (f->with == COMPARED_NEGATIVE && field->kind != SHAPE_NODE) ||
        (f->with == COMPARED_NUMBER && (field->kind == SHAPE_NUMBER || field->kind == SHAPE_NODE));
    if (is_possible || !is_about_node(s, f)) {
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
         [COMPARED_NEGATIVE] = "so it is never negative",
         [COMPARED_BOOLEAN] = "so it is never equal to true or false",
         [COMPARED_NIL] = "so it is never nil",
         [COMPARED_EMPTY_TABLE] =
             "but never equal to {}; use # for the length of a list, and count() for a per_node",
         [COMPARED_AS_CONDITION] = "so it always counts as true"};
    const char *advice = comparison_advice(field->kind, f->with);
    fail_at(s->data.L, f->line, "me.%s is %s, %s%s%s%s%s", f->name, kinds[field->kind],
            results[f->with], advice ? "; compare it, for example me." : "", advice ? f->name : "",
            advice ? " == " : "", advice ? advice : "");
}

/* The names that a field of an algorithm in Lua can have; NULL: it is no one_of(). */
static const char *const *choices_of(const script *of, const char *name)
{
    const shape *field = NULL;
    for (guint i = 0; i < of->components->len && field == NULL; i++) {
        const lua_component *c = of->components->pdata[i];
        field = shape_member(&c->state, name);
        field = field ? field : shape_member(&c->stable, name);
    }
    return field && field->kind == SHAPE_CHOICE ? (const char *const *)field->values : NULL;
}

/* The operation of the stack that has this name in any case of its letters; NULL: there is none. */
static const char *operation_like(const script *of, const char *name)
{
    char capitals[128] = "";
    for (size_t i = 0; name[i] && i + 1 < sizeof capitals; i++) {
        capitals[i] = name[i] >= 'a' && name[i] <= 'z' ? (char)(name[i] - 'a' + 'A') : name[i];
    }
    const world_config *config = &of->out->world;
    for (uint32_t i = 0; i < 2 * config->stack_size; i++) {
        for (uint32_t op = 0; op < OPERATIONS_MAX; op++) {
            const dasim_message *o = operation_of(config->stack[i / 2].algorithm, i % 2, op);
            if (o && strcmp(o->name, capitals) == 0) {
                return o->name;
            }
        }
    }
    return NULL;
}

static bool is_message(const script *of, const char *name)
{
    bool is = false;
    for (guint i = 0; i < of->components->len; i++) {
        const algorithm_declaration *d = ((lua_component *)of->components->pdata[i])->declaration;
        for (uint32_t k = 0; k < d->message_count; k++) {
            is |= strcmp(d->messages[k].name, name) == 0;
        }
    }
    return is;
}

/* If a property looks for something that cannot be, it holds in every run. Its tables have no
 * declared types, so only a comparison that resembles a right one counts. */
static void check_property_comparison(lua_State *L, const fact *f)
{
    const script *of = script_of(L);
    bool is_list = g_strcmp0(f->object, "run") == 0 && g_ascii_isupper(*f->name) &&
                   operation_like(of, f->name);
    if (is_list && (f->with == COMPARED_NIL || f->with == COMPARED_AS_CONDITION)) {
        fail_at(
            L, f->line,
            "run.%s is a list, so it is never nil or false; #run.%s == 0 tests whether it is empty",
            f->name, f->name);
    }
    if (is_list && (f->with == COMPARED_NUMBER || f->with == COMPARED_EMPTY_TABLE)) {
        fail_at(L, f->line,
                "run.%s is a list, so it is never equal to %s; write #run.%s for its length",
                f->name, f->with == COMPARED_NUMBER ? "a number" : "{}", f->name);
    }
    if (f->with != COMPARED_TEXT) {
        return;
    }
    char hint[96];
    const char *const *choices = choices_of(of, f->name);
    if (choices && did_you_mean(f->text, choices, hint)[0] && !g_strv_contains(choices, f->text) &&
        !source_makes_text(&of->text, f->text)) {
        fail_at(L, f->line, "%s is never \"%.60s\", which is not one of its values%s", f->name,
                f->text, hint);
    }
    if (strcmp(f->name, "name") != 0) {
        return;
    }
    const char *similar = operation_like(of, f->text);
    if (similar && strcmp(similar, f->text) != 0 && !source_makes_text(&of->text, f->text)) {
        fail_at(L, f->line, "no operation has the name \"%.60s\"; did you mean '%s'?", f->text,
                similar);
    }
    if (!similar && is_message(of, f->text) && of->record_callbacks->len == 0) {
        fail_at(L, f->line,
                "%s is a message, but `run` contains only requests and indications; to see the "
                "nodes when it arrives, give property() the option { at = { received = \"%s\" } }",
                f->text, f->text);
    }
}

static void check_assignment(const search *s, const fact *f)
{
    lua_State *L = s->data.L;
    bool is_global = f->kind == FACT_SETS_GLOBAL;
    const char *name = is_global ? f->name : lua_getupvalue(L, s->data.object, f->upvalue);
    if (s->reader) {
        fail_at(L, f->line,
                "%s changes the variable %s, which all nodes would share; declare %s in "
                "state = { ... } and write me.%s",
                s->reader, name, name, name);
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
    } else if (s->is_property && f->kind == FACT_COMPARES) {
        check_property_comparison(L, f);
    } else if (s->reader == NULL) {
        return;
    } else if (f->kind == FACT_COMPARES) {
        check_comparison(s, f);
    } else if (f->kind == FACT_CALLS_METHOD && field_of_me(s, f->name) && is_about_node(s, f)) {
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
    s->fields[0] = &c->state;
    s->fields[1] = &c->stable;
    data_search_visit(&s->data, d->on_boot);
    data_search_visit(&s->data, d->on_any);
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
        data_search_visit(&s->data,
                          g_array_index(of->record_callbacks, record_callback, i).function);
    }
    for (guint i = 0; i < of->functions->len; i++) {
        data_search_visit(&s->data, g_array_index(of->functions, planned_call, i).function);
    }
    s->is_property = true;
    for (guint i = 0; i < of->out->properties->len; i++) {
        data_search_visit(&s->data, property_function(of->out->properties->pdata[i]));
    }
    s->is_property = false;
    for (guint i = 0; i < of->out->measures->len; i++) {
        data_search_visit(&s->data, property_function(of->out->measures->pdata[i]));
    }
    for (guint i = 0; i < of->out->cases->len; i++) {
        data_search_visit(&s->data, case_function(of->out->cases->pdata[i]));
    }
    for (uint32_t i = 0; i < of->out->process_count; i++) {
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
    if (of->components->len > 0) {
        search_observers(&s, of);
    }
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
