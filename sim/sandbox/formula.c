/* The expression becomes a chunk whose arguments are n, T and E; H is a global. */
#include "sandbox/formula.h"

#include "sandbox/sandbox.h"

#include <lauxlib.h>
#include <math.h>
#include <string.h>

enum { FORMULA_INSTRUCTIONS = 100000, HARMONIC_MAX = 1 << 24 };

struct formula {
    sandbox *box;
    char *text;
    int function; /* index on the stack */
};

static int harmonic(lua_State *lua)
{
    lua_Integer n = luaL_checkinteger(lua, 1);
    luaL_argcheck(lua, n >= 0 && n <= HARMONIC_MAX, 1, "out of range");
    sandbox_charge(lua, (uint64_t)n);
    double sum = 0;
    for (lua_Integer k = n; k > 0; k--) {
        sum += 1 / (double)k;
    }
    lua_pushnumber(lua, sum);
    return 1;
}

/* The hints of the sandbox are about scenarios, so this one replaces them. */
static void explain(GError **error)
{
    if (error && *error) {
        char *message = (*error)->message;
        (*error)->message = g_strdup_printf(
            "%.*s; a formula is a Lua expression with n, T, E and H(n), such as 2*(n-1) or "
            "math.log(n, 2)",
            (int)strcspn(message, ";"), message);
        g_free(message);
    }
}

formula *formula_new(const char *text, GError **error)
{
    formula *f = g_new0(formula, 1);
    f->box = sandbox_new(1);
    f->text = g_strdup(text);
    lua_register(sandbox_lua(f->box), "H", harmonic);
    char *source = g_strdup_printf("local n, T, E = ... return (%s)", text);
    bool fine = sandbox_load(f->box, "formula", source, strlen(source), error);
    g_free(source);
    if (!fine) {
        explain(error);
        formula_free(f);
        return NULL;
    }
    f->function = lua_gettop(sandbox_lua(f->box));
    return f;
}

void formula_free(formula *f)
{
    if (f) {
        sandbox_free(f->box);
        g_free(f->text);
        g_free(f);
    }
}

/* `text` has no spaces. Further digits would make another exponent. */
static bool has_root(const char *text, const char *root)
{
    for (const char *at = strstr(text, root); at; at = strstr(at + 1, root)) {
        if (!g_ascii_isdigit(at[strlen(root) + strspn(at + strlen(root), "0")])) {
            return true;
        }
    }
    return false;
}

bool formula_needs_square(const char *text)
{
    GString *dense = g_string_new(NULL);
    for (; *text; text++) {
        g_string_append_len(dense, text, *text != ' ');
    }
    const bool needs = has_root(dense->str, "n^0.5") || has_root(dense->str, "n^.5") ||
                       has_root(dense->str, "n^(1/2)") || has_root(dense->str, "sqrt(n)");
    g_string_free(dense, TRUE);
    return needs;
}

bool formula_applies(const char *text, int64_t n)
{
    int64_t root = 1;
    while (root * root < n) {
        root++;
    }
    return !formula_needs_square(text) || root * root == n;
}

bool formula_value(formula *f, int64_t n, double t, double e, double *value, GError **error)
{
    lua_State *lua = sandbox_lua(f->box);
    lua_pushvalue(lua, f->function);
    lua_pushinteger(lua, n);
    lua_pushnumber(lua, t);
    lua_pushnumber(lua, e);
    if (!sandbox_call(f->box, 3, 1, FORMULA_INSTRUCTIONS, error)) {
        explain(error);
        return false;
    }
    int is_number = 0;
    *value = lua_tonumberx(lua, -1, &is_number);
    lua_pop(lua, 1);
    if (!is_number || !isfinite(*value)) {
        g_set_error(error, SANDBOX_ERROR, SANDBOX_ERROR_RAISED,
                    "'%s' has no value for n = %" G_GINT64_FORMAT, f->text, n);
        return false;
    }
    return true;
}
