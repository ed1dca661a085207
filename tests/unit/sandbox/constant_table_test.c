/* A constant table gives the same results as before, and no script can change it. */
#include "sandbox/sandbox.h"

#include <criterion/criterion.h>
#include <lauxlib.h>
#include <string.h>

static const char tables[] =
    "Base = { kind = 'base' } Base.__index = Base "
    "function Base:sum() return self[1] + self[2] end "
    "Class = setmetatable({ __len = function() return 9 end, __call = function(o, x) return x end, "
    "  __tostring = function(o) return 'object ' .. o[1] end }, Base) "
    "Class.__index = Class "
    "object = setmetatable({ 5, 6 }, Class) list = { 3, 1, 2, name = 'x' } empty = {} "
    "hidden = setmetatable({ n = 0 }, { __metatable = false }) private = { __count = 0 } "
    "iterator = pairs(list) ";

static int refuse(lua_State *lua)
{
    return luaL_error(lua, "constant");
}

static int make_all_constant(lua_State *lua)
{
    for (int i = 1, count = lua_gettop(lua); i <= count; i++) {
        lua_pushvalue(lua, i);
        sandbox_make_constant(lua, refuse);
    }
    return 0;
}

/* What the statements return, or their error; for g_free(). */
static char *result_of(const char *statements, bool are_constant)
{
    sandbox *s = sandbox_new(1);
    GError *error = NULL;
    char *source =
        g_strconcat(tables,
                    are_constant ? "constant(Base, Class, object, list, empty, hidden, private) "
                                 : "",
                    statements, NULL);
    lua_register(sandbox_lua(s), "constant", make_all_constant);
    bool ran = sandbox_load(s, "a.lua", source, strlen(source), &error) &&
               sandbox_call(s, 0, 1, SANDBOX_CALLBACK_INSTRUCTIONS, &error);
    char *result = ran ? g_strdup(lua_tostring(sandbox_lua(s), -1))
                       : g_strconcat("error: ", error->message, NULL);
    g_clear_error(&error);
    g_free(source);
    sandbox_free(s);
    return result;
}

Test (constant_table, is_read_like_the_table_before) {
    static const char *const readers[] = {
        "return #list .. list[1] .. list.name .. rawlen(list) .. rawget(list, 2)",
        "return tostring(next(empty)) .. next(list) .. next(list, 3)",
        "local s = '' for k, v in pairs(list) do s = s .. k .. v end return s",
        "local s = '' for k, v in next, list do s = s .. k .. v end return s",
        "local s = '' for _, v in ipairs(list) do s = s .. v end return s",
        "return table.concat(list) .. math.max(table.unpack(list)) .. #table.move(list, 1, 3, 1, "
        "{})",
        "local s = '' for k, v in iterator do s = s .. k .. v end return s",
        "return tostring(getmetatable(hidden)) .. hidden.n .. private.__count",
        "return object:sum() .. object.kind .. #object .. rawlen(object) .. object(7)",
        "return tostring(object) .. tostring(getmetatable(object) == Class)",
        "local new = setmetatable({ 1, 2 }, Class) return new:sum() .. #new .. tostring(new)",
    };
    for (size_t i = 0; i < G_N_ELEMENTS(readers); i++) {
        char *usual = result_of(readers[i], false), *constant = result_of(readers[i], true);
        cr_expect_not(g_str_has_prefix(usual, "error"), "%s: %s", readers[i], usual);
        cr_expect_str_eq(constant, usual, "%s: %s, not %s", readers[i], constant, usual);
        g_free(usual);
        g_free(constant);
    }
}

Test (constant_table, cannot_be_changed) {
    static const char *const writers[] = {
        "list[1] = 0",
        "hidden.n = 1",
        "rawset(hidden, 1, 1)",
        "private.__count = 1",
        "empty.new = 0",
        "object[1] = 0",
        "getmetatable(object).kind = 0",
        "rawset(object, 1, 0)",
        "setmetatable(list, nil)",
        "setmetatable(object, nil)",
        "table.insert(list, 0)",
        "table.remove(list)",
        "table.sort(list)",
        "select(2, pairs(list))[1] = 0",
        "empty.__index = list",
    };
    for (size_t i = 0; i < G_N_ELEMENTS(writers); i++) {
        char *statements = g_strconcat(writers[i], " return 'changed'", NULL);
        char *usual = result_of(statements, false), *constant = result_of(statements, true);
        cr_expect_str_eq(usual, "changed", "%s: %s", writers[i], usual);
        cr_expect(g_str_has_prefix(constant, "error"), "%s: %s", writers[i], constant);
        g_free(usual);
        g_free(constant);
        g_free(statements);
    }
}

Test (constant_table, gets_no_finalizer) {
    char *result = result_of("local calls, class = 0, {} local t = setmetatable({}, class) "
                             "class.__gc = function() calls = calls + 1 end constant(t) t = nil "
                             "for i = 1, 20000 do local garbage = {} end return calls",
                             false);
    cr_expect_str_eq(result, "0");
    g_free(result);
}

Test (constant_table, keeps_the_length_of_a_list_with_holes) {
    char *changed = result_of(
        "local changed = 0 for objects = 0, 60 do for _, list in ipairs { { 1, 2, 4 }, "
        "{ 1, 3, 4, 6, 8 }, { 2, 3, 4 } } do local t = {} for i = 1, objects do t[{}] = i end "
        "for _, i in ipairs(list) do t[i] = i end local length = #t constant(t) "
        "changed = changed + (#t == length and 0 or 1) end end return changed .. ''",
        false);
    cr_expect_str_eq(changed, "0");
    g_free(changed);
}
