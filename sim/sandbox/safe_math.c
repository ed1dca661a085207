/*
 * The math library. Functions with exact results are Lua's. Exponentials and logarithms are our
 * own, so that all machines give the same digits. Random numbers depend on the seed of the run. The
 * other functions are not available.
 */
#include "sandbox/sandbox_internal.h"

#include "sandbox/safe_power.h"

#include <lauxlib.h>
#include <lualib.h>
#include <math.h>

#define POWER_UNITS 400

/* random(): [0, 1) in steps of 2^-53; random(n): 1..n; random(m, n): m..n; random(0): 64 bits. */
static int random_number(lua_State *lua)
{
    sandbox *s = sandbox_of(lua);
    lua_Integer low = 1, high = 0;
    if (s->stream == &sandbox_no_numbers)
        return luaL_error(lua, "an algorithm has random numbers of its own: write me:random(6)");
    int n = lua_gettop(lua);
    if (n == 1) {
        high = luaL_checkinteger(lua, 1);
    } else if (n == 2) {
        low = luaL_checkinteger(lua, 1);
        high = luaL_checkinteger(lua, 2);
    } else if (n > 2) {
        return luaL_error(lua, "wrong number of arguments");
    }
    bool is_whole_range = n == 1 && high == 0;
    luaL_argcheck(lua, n == 0 || is_whole_range || low <= high, n, "interval is empty");
    uint64_t draw =
        rng_draw(rng_key_of(s->seed, PURPOSE_SCRIPT, s->stream->id), s->stream->draws++);
    if (n == 0)
        lua_pushnumber(lua, (lua_Number)(draw >> 11) * 0x1p-53);
    else if (is_whole_range)
        lua_pushinteger(lua, (lua_Integer)draw);
    else /* 0 stands for a range of 2^64 */
        lua_pushinteger(lua, (lua_Integer)((uint64_t)low +
                                           rng_below(draw, (uint64_t)high - (uint64_t)low + 1)));
    return 1;
}

static int exponential(lua_State *lua)
{
    sandbox_charge(lua, POWER_UNITS);
    lua_pushnumber(lua, safe_exponential(luaL_checknumber(lua, 1)));
    return 1;
}

static int logarithm(lua_State *lua)
{
    sandbox_charge(lua, POWER_UNITS);
    double x = luaL_checknumber(lua, 1);
    lua_pushnumber(lua, lua_isnoneornil(lua, 2) ? safe_logarithm(x)
                                                : safe_logarithm_to(x, luaL_checknumber(lua, 2)));
    return 1;
}

/* Also of values with units. */
static int absolute(lua_State *lua)
{
    luaL_checkany(lua, 1);
    if (lua_type(lua, 1) == LUA_TSTRING) {
        lua_pushnumber(lua, luaL_checknumber(lua, 1));
        lua_replace(lua, 1);
    }
    lua_settop(lua, 1);
    if (lua_type(lua, 1) == LUA_TNUMBER && !lua_isinteger(lua, 1)) {
        lua_pushnumber(lua, fabs(lua_tonumber(lua, 1))); /* -0.0 is not less than 0.0 */
        return 1;
    }
    lua_pushvalue(lua, 1);
    lua_arith(lua, LUA_OPUNM);
    lua_pushvalue(lua, lua_compare(lua, 1, 2, LUA_OPLT) ? 2 : 1);
    return 1;
}

/* Is argument 1 a list of the host, or a table that the script has given no order? */
static bool is_container(lua_State *lua)
{
    const int top = lua_gettop(lua), type = lua_type(lua, 1);
    const bool is = type == LUA_TTABLE
                        ? luaL_getmetafield(lua, 1, "__lt") == LUA_TNIL || lua_iscfunction(lua, -1)
                        : type == LUA_TUSERDATA && luaL_getmetafield(lua, 1, "__len") != LUA_TNIL;
    lua_settop(lua, top);
    return is;
}

/* max() and min(). Lua returns a single argument without comparing it, even if it is a list. */
static int extreme(lua_State *lua)
{
    if (lua_gettop(lua) == 1 && is_container(lua))
        return luaL_error(lua, "math.max() and math.min() compare their arguments, not the entries "
                               "of a list; visit these in a loop with pairs()");
    return safe_call_wrapped(lua);
}

void safe_math_open(lua_State *lua)
{
    static const char *const exact[] = {"ceil", "deg",        "floor", "fmod",       "huge",
                                        "max",  "maxinteger", "min",   "mininteger", "modf",
                                        "pi",   "rad",        "sqrt",  "tointeger",  "type",
                                        "ult",  NULL};
    static const luaL_Reg own[] = {{"abs", absolute},
                                   {"random", random_number},
                                   {"exp", exponential},
                                   {"log", logarithm},
                                   {NULL, NULL}};
    static const luaL_Reg wrappers[] = {{"max", extreme}, {"min", extreme}, {NULL, NULL}};
    static const char *const inexact[] = {"sin", "cos", "tan", "asin", "acos", "atan", NULL};
    static const char *const seeded[] = {"randomseed", NULL};
    lua_newtable(lua);
    safe_copy(lua, luaopen_math, exact);
    luaL_setfuncs(lua, own, 0);
    safe_wrap(lua, wrappers);
    safe_absent(lua, "math.", inexact, "its last digits differ between machines");
    safe_absent(lua, "math.", seeded, "the seed of the run determines all random numbers");
    lua_setglobal(lua, "math");
}
