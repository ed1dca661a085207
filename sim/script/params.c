/* param("nodes", 6, "number of nodes"): a value that --set can replace. The new value must have the
 * same type and dimension as the default. */
#include "script/script.h"

#include <errno.h>
#include <lauxlib.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { PARAMS_MAX = 1000, VALUE_MAX = 1000 };

typedef enum kind { KIND_WHOLE, KIND_NUMBER, KIND_SWITCH, KIND_TEXT, KIND_QUANTITY } kind;

/* Type of the default (argument 2), and its dimension if it has a unit. */
static kind kind_of_default(lua_State *L, dimension *d)
{
    quantity q;
    const quantity_handle *h = handle_at(L, 2, HANDLE_QUANTITY);
    location p = argument_of(L, "param", 2);
    *d = h ? h->quantity.dimension : DIMENSION_NUMBER;
    if (h) {
        return KIND_QUANTITY;
    }
    switch (lua_type(L, 2)) {
    case LUA_TNUMBER:
        return lua_isinteger(L, 2) ? KIND_WHOLE : KIND_NUMBER;
    case LUA_TBOOLEAN:
        return KIND_SWITCH;
    case LUA_TSTRING:
        if (quantity_parse(take_text(L, 2, &p), &q, NULL) == UNITS_FINE) {
            *d = q.dimension;
        }
        return *d == DIMENSION_NUMBER ? KIND_TEXT : KIND_QUANTITY;
    default:
        fail_value(L, 2, &p, "",
                   "the default: a number, true or false, a string, or a value with a unit");
    }
}

static bool is_number(const char *text, bool whole)
{
    size_t digits, at = text[0] == '-';
    at += digits = strspn(text + at, "0123456789");
    if (whole || digits == 0) {
        return digits > 0 && text[at] == '\0';
    }
    if (text[at] == '.') {
        at += digits = 1 + strspn(text + at + 1, "0123456789");
        if (digits == 1) {
            return false;
        }
    }
    if (text[at] == 'e' || text[at] == 'E') {
        at++;
        at += text[at] == '-' || text[at] == '+';
        at += digits = strspn(text + at, "0123456789");
    }
    return digits > 0 && text[at] == '\0';
}

static bool is_out_of_range(const char *text, kind wanted)
{
    quantity q;
    if (wanted == KIND_WHOLE) {
        errno = 0;
        return is_number(text, true) && strtoll(text, NULL, 10) != 0 && errno == ERANGE;
    }
    return wanted == KIND_QUANTITY && quantity_parse(text, &q, NULL) == UNITS_TOO_LARGE;
}

/* Pushes the value of --set. If it has the wrong type, returns false and pushes nothing. */
static bool push_setting(lua_State *L, const char *text, kind wanted, dimension d)
{
    quantity q;
    switch (wanted) {
    case KIND_WHOLE:
    case KIND_NUMBER:
        if (!is_number(text, wanted == KIND_WHOLE) || lua_stringtonumber(L, text) == 0) {
            return false;
        }
        if (wanted == KIND_WHOLE && !lua_isinteger(L, -1)) { /* does not fit */
            lua_pop(L, 1);
            return false;
        }
        return true;
    case KIND_SWITCH:
        lua_pushboolean(L, strcmp(text, "true") == 0);
        if (!lua_toboolean(L, -1) && strcmp(text, "false") != 0) {
            lua_pop(L, 1);
            return false;
        }
        return true;
    case KIND_QUANTITY:
        if (quantity_parse(text, &q, NULL) != UNITS_FINE ||
            (q.dimension != d && q.dimension != DIMENSION_NUMBER)) {
            return false;
        }
        if (handle_at(L, 2, HANDLE_QUANTITY)) {
            quantity_push(L, (quantity){d, q.value});
            return true;
        }
        break;
    case KIND_TEXT:
        break;
    }
    lua_pushstring(L, text);
    return true;
}

static const char *expected_words(kind wanted, dimension d)
{
    switch (wanted) {
    case KIND_WHOLE:
        return "an integer";
    case KIND_NUMBER:
        return "a number";
    case KIND_SWITCH:
        return "true or false";
    case KIND_QUANTITY:
        return dimension_expected(d);
    default:
        return "a string in UTF-8";
    }
}

/* Has all digits that are needed to read the same float again, and never looks like an integer. */
static char *text_of_float(double value)
{
    char text[32];
    int digits = 14;
    do {
        snprintf(text, sizeof text, "%.*g", digits++, value);
    } while (digits <= 17 && strtod(text, NULL) != value);
    return g_strdup_printf("%s%s", text, is_number(text, true) ? ".0" : "");
}

/* A value as in --set. Different values have different texts: a sweep finds its cells by them. */
static char *text_of(lua_State *L, int index)
{
    char words[128];
    if (lua_type(L, index) == LUA_TSTRING) {
        return g_strdup(string_at(L, index));
    }
    if (lua_type(L, index) == LUA_TNUMBER && !lua_isinteger(L, index) &&
        isfinite(lua_tonumber(L, index))) {
        return text_of_float(lua_tonumber(L, index));
    }
    return g_strdup(describe(L, index, words));
}

/* Value of the last --set of this name, or NULL. */
static const char *setting_of(const script *s, const char *name)
{
    for (guint i = s->settings->len; i-- > 0;) {
        const scenario_setting *setting = &g_array_index(s->settings, scenario_setting, i);
        if (strcmp(setting->name, name) == 0) {
            return setting->value;
        }
    }
    return NULL;
}

static const char *take_name(lua_State *L)
{
    location p = argument_of(L, "param", 1);
    const char *name = lua_type(L, 1) == LUA_TSTRING ? string_at(L, 1) : take_text(L, 1, &p);
    size_t fine = strspn(name, "abcdefghijklmnopqrstuvwxyz0123456789_");
    if (name[0] == '\0' || g_ascii_isdigit(name[0]) || name[fine] || fine >= NAME_SIZE ||
        fine != lua_rawlen(L, 1)) {
        fail_value(L, 1, &p, "", "a name of at most %d lower-case letters, digits and _",
                   NAME_SIZE - 1);
    }
    if (g_str_equal(name, "modules")) { /* ANALYSIS_MODULES */
        fail_value(L, 1, &p, "", "another name: reports mark earlier results with modules=old");
    }
    return name;
}

/* Returns true if the parameter exists. It can be used again, but with the same default. */
static bool is_known(lua_State *L, const char *name)
{
    const GArray *params = script_of(L)->out->params;
    for (guint i = 0; i < params->len; i++) {
        const scenario_param *param = &g_array_index(params, scenario_param, i);
        if (strcmp(param->name, name) != 0) {
            continue;
        }
        char *fallback = text_of(L, 2);
        bool same = strcmp(fallback, param->fallback) == 0;
        g_free(fallback);
        if (!same) {
            fail_at(L, line_of_caller(L), "parameter %s already has another default, in line %d",
                    name, param->line);
        }
        return true;
    }
    return false;
}

/* The value of the parameter in this run is on top of the stack. */
static void add_param(lua_State *L, const char *name, bool is_set, kind wanted)
{
    scenario *out = script_of(L)->out;
    if (is_known(L, name)) {
        return;
    }
    if (out->params->len == PARAMS_MAX) {
        fail_at(L, line_of_caller(L), "there are more than %d parameters, which is the maximum",
                PARAMS_MAX);
    }
    scenario_param param = {
        .name = g_strdup(name),
        .value = text_of(L, -1),
        .fallback = text_of(L, 2),
        .help = lua_type(L, 3) == LUA_TSTRING ? g_strdup(string_at(L, 3)) : g_strdup(""),
        .is_set = is_set,
        .has_unit = wanted == KIND_QUANTITY,
        .is_string = lua_type(L, -1) == LUA_TSTRING,
        .line = line_of_caller(L),
    };
    g_array_append_val(out->params, param);
}

/* If the default is a plain number: how to write one that allows this value of --set. */
static const char *other_default(lua_State *L, const char *setting, kind wanted)
{
    quantity q;
    const char *unit;
    if (wanted != KIND_WHOLE && wanted != KIND_NUMBER) {
        return "";
    }
    if (quantity_parse(setting, &q, &unit) == UNITS_FINE && q.dimension != DIMENSION_NUMBER) {
        return lua_pushfstring(L, ", like the default; a default such as \"0%s\" allows a unit",
                               unit);
    }
    return strchr(setting, '.') && is_number(setting, false)
               ? ", like the default; a default such as 1.0 allows fractions"
               : "";
}

static int make_param(lua_State *L)
{
    script *s = script_of(L);
    dimension d;
    char found[128];
    lua_settop(L, 3);
    const char *name = take_name(L);
    kind wanted = kind_of_default(L, &d);
    location help = argument_of(L, "param", 3);
    if (!lua_isnil(L, 3)) {
        take_text(L, 3, &help);
    }
    for (int i = 2; i <= 3; i++) { /* every summary and page contains these texts */
        location p = argument_of(L, "param", i);
        if (lua_type(L, i) == LUA_TSTRING && lua_rawlen(L, i) > VALUE_MAX) {
            fail_value(L, i, &p, "", "a string of at most %d bytes", VALUE_MAX);
        }
    }
    static const char *const truths[] = {"true", "false", NULL};
    if (lua_type(L, 2) == LUA_TSTRING && g_strv_contains(truths, string_at(L, 2)) &&
        source_makes_text(&s->text, string_at(L, 2)) && !source_compares_text(&s->text, "true") &&
        !source_compares_text(&s->text, "false")) {
        fail_at(L, line_of_caller(L),
                "the default \"%s\" of param() is a string, which is always true; write it without "
                "quotation marks",
                string_at(L, 2));
    }
    const char *setting = setting_of(s, name);
    if (setting == NULL) {
        lua_pushvalue(L, 2);
    } else if (strlen(setting) > VALUE_MAX) {
        fail_at(L, line_of_caller(L), "parameter %s has %zu bytes, but must have at most %d", name,
                strlen(setting), VALUE_MAX);
    } else if (is_out_of_range(setting, wanted)) {
        fail_at(L, line_of_caller(L), "parameter %s is %s, which is too large", name,
                quote(setting, strlen(setting), found));
    } else if (wanted == KIND_QUANTITY &&
               quantity_parse(setting, &(quantity){0}, NULL) == UNITS_TOO_FINE) {
        fail_at(L, line_of_caller(L),
                "parameter %s is %s, but the smallest step is 1 ns, 1 ppb, 1 B or 1 B/s", name,
                quote(setting, strlen(setting), found));
    } else if (!g_utf8_validate(setting, -1, NULL) || !push_setting(L, setting, wanted, d)) {
        fail_at(L, line_of_caller(L), "parameter %s is %s, but must be %s%s", name,
                quote(setting, strlen(setting), found), expected_words(wanted, d),
                other_default(L, setting, wanted));
    }
    add_param(L, name, setting != NULL, wanted);
    return 1;
}

bool param_push_set(lua_State *L, const char *name, const char *fallback, const char *help)
{
    const GArray *params = script_of(L)->out->params;
    for (guint i = 0; i < params->len; i++) {
        if (strcmp(g_array_index(params, scenario_param, i).name, name) == 0) {
            return false;
        }
    }
    if (setting_of(script_of(L), name) == NULL) {
        return false;
    }
    lua_pushcfunction(L, make_param);
    lua_pushstring(L, name);
    lua_pushstring(L, fallback);
    lua_pushstring(L, help);
    lua_call(L, 3, 1);
    return true;
}

/* Does the text contain param("NAME"? */
static bool calls_param(const source *text, const char *name)
{
    bool calls = false;
    for (const char *mark = "\"'"; *mark && !calls; mark++) {
        char *call = g_strdup_printf("param(%c%s%c", *mark, name, *mark);
        calls = strstr(text->text, call) != NULL;
        g_free(call);
    }
    return calls;
}

bool params_check(const script *s, GError **error)
{
    const GArray *params = s->out->params;
    const char **names = g_new0(const char *, params->len + 1);
    const char *unknown = NULL;
    for (guint i = 0; i < params->len; i++) {
        names[i] = g_array_index(params, scenario_param, i).name;
    }
    for (guint i = 0; i < s->settings->len && unknown == NULL; i++) {
        const char *name = g_array_index(s->settings, scenario_setting, i).name;
        unknown = g_strv_contains(names, name) ? NULL : name;
    }
    if (unknown) {
        char found[128], hint[96];
        const bool is_seed = g_str_equal(unknown, "seed") || g_str_equal(unknown, "seeds");
        char *list = g_strjoinv(", ", (char **)(void *)names);
        const bool is_called = calls_param(&s->text, unknown);
        g_set_error(error, SCENARIO_ERROR, SCENARIO_ERROR_BAD,
                    "%s: unknown parameter %s; the scenario has %s%.300s%s", s->out->file,
                    quote(unknown, strlen(unknown), found),
                    params->len ? ""
                    : is_called ? "no parameters"
                                : "no parameters; param(NAME, DEFAULT) makes one",
                    list,
                    is_called ? "; its param() was not called while the file was loaded"
                    : is_seed ? "; for the seed, use --seed, or --seeds in a sweep"
                              : did_you_mean(unknown, names, hint));
        g_free(list);
    }
    g_free(names);
    return unknown == NULL;
}

const language_function param_functions[] = {
    {"param", make_param, true, 2, 3,
     "param(\"name\", default) or param(\"name\", default, \"what it is\")"},
    {NULL},
};
