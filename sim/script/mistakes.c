/*
 * Mistakes that Lua accepts without a word, found in the file after it has run:
 *
 *   crash(3)                alone it does nothing: the result of the function is an action
 *   if e.at == "21ms" then  a time is never equal to a text, or to a number
 *   if p:now() == 0 then    the same
 *   if delay == 0 then      the same, after local delay = param("delay", "5ms")
 *   if not a == 3 then      `not a` is true or false
 *   { a = 1, a = 2 }        the first value is lost
 *   scenario(t) t.seed = 2  the change is too late
 */
#include "script/bytecode.h"
#include "script/comparisons.h"
#include "script/data.h"
#include "script/script.h"

#include <string.h>

static bool is_in(const language_function *functions, const char *name)
{
    while (functions->name && strcmp(functions->name, name) != 0) {
        functions++;
    }
    return functions->name != NULL;
}

static bool is_duration(const char *text)
{
    quantity q;
    const char *unit;
    return quantity_parse(text, &q, &unit) == UNITS_FINE && q.dimension == DIMENSION_DURATION;
}

/* Is the compared value one of the times of dasim? A field or function of the scenario's own can
 * have the same name, and be a number. */
static bool is_time(const source *text, const fact *f)
{
    static const char *const fields[] = {"at", "local_time", NULL};
    static const char *const functions[] = {"now", "clock", NULL};
    if (f->kind == FACT_COMPARES_RESULT) {
        return g_strv_contains(functions, f->name) && !source_defines(text, f->name);
    }
    return f->kind == FACT_COMPARES &&
           g_strv_contains(fields, f->path->steps[f->path->count - 1]) &&
           !(f->with == COMPARED_TEXT ? source_assigns_quantity : source_assigns)(text, f->name);
}

static void check_time_comparison(lua_State *L, const fact *f)
{
    const char *call = f->kind == FACT_COMPARES_RESULT ? "()" : "";
    if (f->with == COMPARED_TEXT && is_duration(f->text)) {
        fail_at(L, f->line,
                "`%s%s` is a time, so it is never equal to the text \"%s\"; write a number and a "
                "unit, for example 21 * ms",
                f->name, call, f->text);
    }
    if (f->with == COMPARED_NUMBER) {
        fail_at(L, f->line,
                "`%s%s` is a time, so it is never equal to a number; write a number and a unit, "
                "for example 0 * ms",
                f->name, call);
    }
}

static void check_param_comparison(lua_State *L, const fact *f)
{
    const GArray *params = script_of(L)->out->params;
    for (guint i = 0; i < params->len; i++) {
        const scenario_param *p = &g_array_index(params, scenario_param, i);
        if (!p->has_unit || strcmp(p->name, f->name) != 0) {
            continue;
        }
        if (p->is_string && f->with == COMPARED_NUMBER) {
            fail_at(L, f->line,
                    "parameter %s is a string with a unit, so it is never equal to a number; write "
                    "its default and the other value as products, for example 5 * ms and 0 * ms",
                    p->name);
        }
        if (!p->is_string) {
            fail_at(L, f->line,
                    "parameter %s has a unit, so it is never equal to a %s; write a number and a "
                    "unit, for example 0 * ms",
                    p->name, f->with == COMPARED_NUMBER ? "number" : "text");
        }
    }
}

static void on_fact(void *context, const fact *f)
{
    lua_State *L = context;
    if (f->kind == FACT_DISCARDS && action_is_name(f->name)) {
        fail_at(L, f->line,
                "%s() alone does nothing, because its result is an action; in a process or in a "
                "function for on() or call() write act(%s(...)), otherwise put it into faults = { "
                "at(\"1s\", %s(...)) }",
                f->name, f->name, f->name);
    }
    if (f->kind == FACT_DISCARDS && is_in(fault_functions, f->name)) {
        fail_at(
            L, f->line,
            "%s() alone does nothing, because its result is a fault; put it into faults = { ... }",
            f->name);
    }
    if (f->kind == FACT_COMPARES_NOT) {
        fail_at(L, f->line, "the result of `not` is never a text or a number: " NOT_COMES_FIRST);
    }
    if (f->kind == FACT_COMPARES_PARAM) {
        check_param_comparison(L, f);
    }
    if (is_time(&script_of(L)->text, f)) {
        check_time_comparison(L, f);
    }
}

static void refuse_repeated_key(lua_State *L)
{
    const source *text = &script_of(L)->text;
    size_t first, second, size = source_repeated_key(text, &first, &second);
    if (size > 0) {
        fail_at(L, source_line(text, second),
                "this table already has the key '%.*s', in line %d; write it only once",
                (int)MIN(size, 60), text->text + second, source_line(text, first));
    }
}

static void refuse_late_change(lua_State *L)
{
    const script *s = script_of(L);
    if (s->argument == 0) {
        return;
    }
    lua_rawgeti(L, LUA_REGISTRYINDEX, s->argument);
    if (tables_checksum(L) != s->argument_sum) {
        fail_at(L, s->scenario_line,
                "the table for scenario { ... } is changed after this call, which has no effect; "
                "call scenario() when the table is complete");
    }
}

int find_mistakes(lua_State *L)
{
    data_check_closed(L);
    refuse_late_change(L);
    refuse_repeated_key(L);
    bytecode_read(L, on_fact, L);
    return 0;
}
