/*
 * The string library. find, match, gmatch and gsub are our own (safe_match.c, safe_gsub.c), because
 * nothing can stop Lua's matcher; so is rep, because Lua's copies one repetition at a time. The
 * others are Lua's functions. Before a call, the script pays for the work, and the memory for the
 * result is made free, because the buffers of Lua's libraries do not collect garbage. The protected
 * call has set the locale to "C", so letters are those of ASCII.
 */
#include "sandbox/sandbox_internal.h"

#include <lauxlib.h>
#include <lualib.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#define CONVERSION_UNITS 10 /* of format() */
#define FLOAT_UNITS 100     /* the C library works with all digits, as many as the exponent says */

/* sub and byte. Lua converts the first position to a size_t, which has 32 bits in a page. */
static int from_position(lua_State *lua)
{
    if (lua_tointeger(lua, 2) > INT32_MAX) {
        lua_pushinteger(lua, INT32_MAX);
        lua_replace(lua, 2);
    }
    return safe_call_wrapped(lua);
}

static int byte(lua_State *lua)
{
    int count = from_position(lua);
    sandbox_charge(lua, (uint64_t)count);
    return count;
}

static int of_bytes(lua_State *lua)
{
    sandbox_charge(lua, (uint64_t)lua_gettop(lua));
    return safe_call_wrapped(lua);
}

/* lower, upper and reverse: the result has the size of the argument. */
static int convert(lua_State *lua)
{
    size_t size;
    luaL_checklstring(lua, 1, &size);
    sandbox_charge(lua, size / 4);
    sandbox_make_room(lua, 2 * size);
    return safe_call_wrapped(lua);
}

/* A result that does not fit into the memory ends the script before anything is written. Each copy
 * doubles the text, so that many repetitions of a short string cost no more than a long string. */
static int repeat(lua_State *lua)
{
    size_t size, between;
    const char *text = luaL_checklstring(lua, 1, &size);
    const char *separator = luaL_optlstring(lua, 3, "", &between);
    uint64_t count = (uint64_t)MAX(luaL_checkinteger(lua, 2), 0), each = size + between;
    if (each > 0 && count > SANDBOX_MEMORY_MAX / each + 1)
        return sandbox_no_memory(lua);
    size_t total = count > 0 ? count * each - between : 0;
    sandbox_charge(lua, total / 16);
    sandbox_make_room(lua, 2 * total);
    luaL_Buffer result;
    char *to = luaL_buffinitsize(lua, &result, total + between);
    if (total > 0) {
        memcpy(to, text, size);
        memcpy(to + size, separator, between);
    }
    for (size_t done = each; done > 0 && done < total; done += MIN(done, total - done))
        memcpy(to + done, to, MIN(done, total - done));
    luaL_pushresultsize(&result, total);
    return 1;
}

/* ---------------------------------------------------------------------------------- format */

/* Pays for the number, and removes the sign of "not a number", which depends on the processor. */
static void prepare_float(lua_State *lua, int index)
{
    double value = lua_tonumber(lua, index);
    int exponent = 0;
    if (isfinite(value))
        frexp(value, &exponent);
    sandbox_charge(lua, (uint64_t)(FLOAT_UNITS + abs(exponent)));
    if (isnan(value)) {
        lua_pushnumber(lua, fabs(value));
        lua_replace(lua, index);
    }
}

/* Replaces the argument by its text, which has no address. Returns the size. */
static size_t prepare_text(lua_State *lua, int index)
{
    size_t size;
    luaL_checkany(lua, index);
    sandbox_tostring(lua, index, &size);
    lua_replace(lua, index);
    sandbox_charge(lua, size / 16);
    return size;
}

/* Makes the arguments such that Lua's function gives the same result on every machine. */
static int format(lua_State *lua)
{
    size_t size;
    const char *at = luaL_checklstring(lua, 1, &size), *end = at + size;
    int argument = 1;
    while ((at = memchr(at, '%', (size_t)(end - at))) != NULL) {
        at += 1 + strspn(at + 1, "-+ #0123456789.");
        if (at >= end)
            break; /* Lua's function reports it */
        char letter = *at++;
        argument += letter != '%';
        sandbox_charge(lua, CONVERSION_UNITS);
        if (letter != 0 && strchr("aAp", letter))
            return luaL_error(lua, "'%%%c' is not available: its result differs between machines",
                              letter);
        if (letter == 's')
            size += prepare_text(lua, argument);
        else if (letter == 'q' && lua_type(lua, argument) == LUA_TSTRING)
            size += 4 * prepare_text(lua, argument);
        else if (letter != 0 && strchr("eEfgG", letter) && lua_isnumber(lua, argument))
            prepare_float(lua, argument);
    }
    sandbox_make_room(lua, 2 * size);
    return safe_call_wrapped(lua);
}

/* -------------------------------------------------------------------------------- the table */

/* __index of the table `string`, and so of each string. In Lua, text[1] would silently be nil. */
static int refuse_index(lua_State *lua)
{
    if (lua_type(lua, 2) == LUA_TNUMBER)
        return luaL_error(lua, "a text has no entries; its first character is text:sub(1, 1)");
    if (lua_type(lua, 2) == LUA_TSTRING && strcmp(lua_tostring(lua, 2), "length") == 0)
        return luaL_error(lua, "a text has no field `length`; write #text");
    lua_pushnil(lua);
    return 1;
}

/* The metatable of all strings: s:rep(3) works. Scripts cannot read or change it, and strings do no
 * arithmetic. */
static void set_metatable(lua_State *lua)
{
    lua_pushliteral(lua, "");
    lua_createtable(lua, 0, 2);
    lua_pushvalue(lua, -3);
    lua_setfield(lua, -2, "__index");
    lua_pushboolean(lua, false);
    lua_setfield(lua, -2, "__metatable");
    lua_setmetatable(lua, -2);
    lua_pop(lua, 1);
}

void safe_string_open(lua_State *lua)
{
    static const char *const originals[] = {"byte",    "char", "format", "len", "lower",
                                            "reverse", "sub",  "upper",  NULL};
    static const luaL_Reg wrappers[] = {{"byte", byte},         {"char", of_bytes},
                                        {"format", format},     {"lower", convert},
                                        {"reverse", convert},   {"upper", convert},
                                        {"sub", from_position}, {NULL, NULL}};
    static const luaL_Reg own[] = {{"find", safe_find}, {"gmatch", safe_gmatch},
                                   {"gsub", safe_gsub}, {"match", safe_match},
                                   {"rep", repeat},     {NULL, NULL}};
    static const char *const absent[] = {"dump", "pack", "packsize", "unpack", NULL};
    lua_newtable(lua);
    safe_copy(lua, luaopen_string, originals);
    safe_wrap(lua, wrappers);
    luaL_setfuncs(lua, own, 0);
    safe_absent(lua, "string.", absent, "scenarios do not need binary data");
    lua_createtable(lua, 0, 2);
    lua_pushcfunction(lua, refuse_index);
    lua_setfield(lua, -2, "__index");
    lua_pushboolean(lua, false); /* not sandbox_protect(): the table can still become constant */
    lua_setfield(lua, -2, "__metatable");
    lua_setmetatable(lua, -2);
    set_metatable(lua);
    lua_setglobal(lua, "string");
}
