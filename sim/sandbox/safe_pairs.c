/*
 * pairs() and next() in a fixed order: numbers, false, true, strings by bytes, then at most one
 * other key. Other keys (tables, functions) are ordered by address, which differs between
 * processes, so two of them are an error.
 *
 * pairs() reads all keys when it is called. During the loop, the script may add keys, which are not
 * visited, and remove keys, which are skipped.
 */
#include "sandbox/sandbox_internal.h"

#include <lauxlib.h>
#include <math.h>
#include <string.h>

enum { FEW_KEYS = 128 }; /* a loop with next() over so many is fast enough */

typedef enum rank { RANK_NUMBER, RANK_FALSE, RANK_TRUE, RANK_STRING, RANK_IDENTITY } rank;

/* A key to compare. The bytes of a string belong to Lua and stay valid while the table has the key.
 * */
typedef struct key {
    rank rank;
    uint32_t index; /* in the array of keys, from 1 */
    bool is_integer;
    union {
        lua_Integer integer;
        lua_Number number;
        struct {
            const char *bytes;
            size_t size;
        } string;
    } as;
} key;

/* Compares exactly: a double cannot represent all 64-bit integers. */
static bool integer_before_float(lua_Integer i, lua_Number x)
{
    if (x >= 0x1p63)
        return true;
    if (x < -0x1p63)
        return false;
    return i < (lua_Integer)ceil(x); /* i < x if and only if i < ceil(x) */
}

static bool number_before(const key *a, const key *b)
{
    if (a->is_integer && b->is_integer)
        return a->as.integer < b->as.integer;
    if (a->is_integer)
        return integer_before_float(a->as.integer, b->as.number);
    if (b->is_integer) /* never equal: Lua keeps a float key that is integral as an integer */
        return !integer_before_float(b->as.integer, a->as.number);
    return a->as.number < b->as.number;
}

static bool string_before(const key *a, const key *b)
{
    size_t n = MIN(a->as.string.size, b->as.string.size);
    if (sandbox_running)
        sandbox_spend(sandbox_running, n / 16);
    int order = memcmp(a->as.string.bytes, b->as.string.bytes, n);
    return order != 0 ? order < 0 : a->as.string.size < b->as.string.size;
}

static bool before(const key *a, const key *b)
{
    if (a->rank != b->rank)
        return a->rank < b->rank;
    if (a->rank == RANK_NUMBER)
        return number_before(a, b);
    return a->rank == RANK_STRING && string_before(a, b);
}

static key read_key(lua_State *lua, int index)
{
    key k = {.rank = RANK_IDENTITY};
    switch (lua_type(lua, index)) {
    case LUA_TNUMBER:
        k.rank = RANK_NUMBER;
        k.is_integer = lua_isinteger(lua, index);
        if (k.is_integer)
            k.as.integer = lua_tointeger(lua, index);
        else
            k.as.number = lua_tonumber(lua, index);
        break;
    case LUA_TBOOLEAN:
        k.rank = lua_toboolean(lua, index) ? RANK_TRUE : RANK_FALSE;
        break;
    case LUA_TSTRING:
        k.rank = RANK_STRING;
        k.as.string.bytes = lua_tolstring(lua, index, &k.as.string.size);
        break;
    }
    return k;
}

static void refuse_identities(lua_State *lua, int count, int type)
{
    if (count > 1)
        luaL_error(lua,
                   "the table has two or more keys of type %s; only numbers, booleans and strings "
                   "have an order that is the same in every run%s",
                   lua_typename(lua, type),
                   type == LUA_TUSERDATA ? "; keep descriptors or processes in a list, too" : "");
}

/* Merge sort; returns the array that has the result. No two keys are equal. */
static key *sort_keys(key *from, key *to, size_t n)
{
    for (size_t width = 1; width < n; width *= 2) {
        for (size_t start = 0; start < n; start += 2 * width) {
            size_t middle = MIN(start + width, n), end = MIN(start + 2 * width, n);
            size_t i = start, j = middle;
            for (size_t k = start; k < end; k++)
                to[k] =
                    i < middle && (j >= end || !before(&from[j], &from[i])) ? from[i++] : from[j++];
        }
        key *swap = from;
        from = to;
        to = swap;
    }
    return from;
}

static size_t count_keys(lua_State *lua, int table)
{
    size_t n = 0;
    sandbox_charge(lua, sandbox_table_room(lua, table) / 4);
    for (lua_pushnil(lua); lua_next(lua, table); lua_pop(lua, 1))
        n++;
    return n;
}

/* Copies the keys of `table` to the array `keys` and to `list`. Returns true if they are in order.
 * */
static bool collect(lua_State *lua, int table, int list, key *keys)
{
    size_t n = 0;
    int identities = 0, type = LUA_TNIL;
    bool sorted = true;
    for (lua_pushnil(lua); lua_next(lua, table); n++) {
        lua_pop(lua, 1);
        keys[n] = read_key(lua, -1);
        keys[n].index = (uint32_t)(n + 1);
        if (keys[n].rank == RANK_IDENTITY) {
            identities++;
            type = lua_type(lua, -1);
        }
        sorted = sorted && (n == 0 || before(&keys[n - 1], &keys[n]));
        lua_pushvalue(lua, -1);
        lua_rawseti(lua, list, (lua_Integer)n + 1);
    }
    refuse_identities(lua, identities, type);
    return sorted;
}

size_t sandbox_keys(lua_State *lua, int index)
{
    int table = lua_absindex(lua, index);
    luaL_checkstack(lua, 8, NULL);
    size_t n = count_keys(lua, table);
    sandbox_charge(lua, 16 * n); /* includes the cost of sorting */
    if (n > INT32_MAX / sizeof(key))
        luaL_error(lua, "the table has too many keys: %I", (lua_Integer)n);
    key *keys = lua_newuserdatauv(lua, 2 * n * sizeof *keys, 0);
    lua_createtable(lua, (int)n, 0);
    int list = lua_gettop(lua);
    if (!collect(lua, table, list, keys)) {
        key *sorted = sort_keys(keys, keys + n, n);
        lua_createtable(lua, (int)n, 0);
        for (size_t i = 0; i < n; i++) {
            lua_rawgeti(lua, list, sorted[i].index);
            lua_rawseti(lua, list + 1, (lua_Integer)i + 1);
        }
        lua_replace(lua, list);
    }
    lua_remove(lua, -2);
    return n;
}

/* ---------------------------------------------------------------------------------- pairs */

/* The number of keys of the iterator that are not after the key in argument 2. */
static lua_Integer keys_until(lua_State *lua)
{
    if (lua_isnil(lua, 2))
        return 0;
    lua_Integer low = lua_tointeger(lua, lua_upvalueindex(3));
    lua_rawgeti(lua, lua_upvalueindex(2), low);
    if (lua_rawequal(lua, 2, -1))
        return low;
    key last = read_key(lua, 2);
    lua_Integer high = (lua_Integer)lua_rawlen(lua, lua_upvalueindex(2));
    for (low = 0; low < high; lua_pop(lua, 1)) {
        lua_Integer middle = (low + high + 1) / 2;
        sandbox_charge(lua, 2);
        lua_rawgeti(lua, lua_upvalueindex(2), middle);
        key k = read_key(lua, -1);
        if (before(&last, &k))
            high = middle - 1;
        else
            low = middle;
    }
    return low;
}

/* Upvalues: the table, its keys, and the index of the last result, which only saves a search. */
static int next_pair(lua_State *lua)
{
    lua_settop(lua, 2);
    sandbox_open_constant(lua, lua_upvalueindex(1)); /* it can have become constant */
    lua_Integer i = keys_until(lua);
    for (;;) {
        if (lua_rawgeti(lua, lua_upvalueindex(2), ++i) == LUA_TNIL)
            return 1;
        lua_pushvalue(lua, -1);
        if (lua_rawget(lua, lua_upvalueindex(1)) != LUA_TNIL)
            break;
        lua_pop(lua, 2);
        sandbox_charge(lua, 1);
    }
    lua_pushinteger(lua, i);
    lua_replace(lua, lua_upvalueindex(3));
    return 2;
}

void sandbox_open_pairs(lua_State *lua, int index)
{
    index = lua_absindex(lua, index);
    if (lua_tocfunction(lua, index) == next_pair) {
        lua_getupvalue(lua, index, 1);
        lua_replace(lua, index);
    }
}

static void push_iterator(lua_State *lua, int table)
{
    lua_pushvalue(lua, table);
    sandbox_open_constant(lua, -1);
    sandbox_keys(lua, -1);
    lua_pushinteger(lua, 0);
    lua_pushcclosure(lua, next_pair, 3);
}

static int pairs(lua_State *lua)
{
    luaL_checkany(lua, 1);
    if (luaL_getmetafield(lua, 1, "__pairs") != LUA_TNIL) {
        lua_pushvalue(lua, 1);
        lua_call(lua, 1, 3);
        return 3;
    }
    luaL_checktype(lua, 1, LUA_TTABLE);
    lua_settop(lua, 1);
    push_iterator(lua, 1);
    lua_pushvalue(lua, 1);
    lua_pushnil(lua);
    return 3;
}

/* ----------------------------------------------------------------------------------- next */

/* For a value that is no table, but has the __pairs on top of the stack: the pair that follows the
 * key in argument 2. */
static int next_by_pairs(lua_State *lua)
{
    lua_pushvalue(lua, 1);
    lua_call(lua, 1, 2);
    lua_pushvalue(lua, 2);
    lua_call(lua, 2, 2);
    return lua_isnil(lua, -2) ? 1 : 2;
}

/* The number of values that a Lua function has on the stack. Each lua_getlocal() takes a step for
 * each variable in the source of the function, so this calls it only a few times. */
static int count_values(lua_State *lua, const lua_Debug *frame)
{
    int count = 0;
    for (int step = 128; step > 0; step /= 2) { /* a function has at most 255 */
        if (lua_getlocal(lua, frame, count + step)) {
            lua_pop(lua, 1);
            count += step;
        }
    }
    return count;
}

/* `for k, v in next, t` would take quadratic time. If such a loop has called next(), its hidden
 * variable gets the iterator of pairs() for the other steps. */
static void speed_up_loop(lua_State *lua)
{
    enum { HIDDEN_VARIABLES = 4 }; /* the last values of the function; the iterator is the first */
    lua_Debug call, loop;
    if (!lua_getstack(lua, 0, &call) || !lua_getstack(lua, 1, &loop) ||
        !lua_getinfo(lua, "n", &call) || strcmp(call.namewhat, "for iterator") != 0)
        return;
    int iterator = count_values(lua, &loop) - HIDDEN_VARIABLES + 1;
    if (iterator > 0) {
        push_iterator(lua, 1);
        lua_setlocal(lua, &loop, iterator);
    }
}

/* Finds the smallest key after argument 2. The time is proportional to the size of the table. */
static int next(lua_State *lua)
{
    luaL_checkany(lua, 1);
    if (lua_gettop(lua) == 1 && lua_isuserdata(lua, 1))
        luaL_callmeta(lua, 1, SANDBOX_CHECK_NEXT);
    lua_settop(lua, 2); /* 1 the table, 2 the last key, 3 the best so far */
    if (lua_isuserdata(lua, 1) && luaL_getmetafield(lua, 1, "__pairs") != LUA_TNIL)
        return next_by_pairs(lua);
    luaL_checktype(lua, 1, LUA_TTABLE);
    sandbox_open_constant(lua, 1);
    bool has_last = !lua_isnil(lua, 2), found = false;
    key last = {.rank = RANK_NUMBER}, best = last;
    if (has_last)
        last = read_key(lua, 2);
    lua_pushnil(lua);
    int identities = 0, type = LUA_TNIL;
    uint64_t n = 0;
    sandbox_charge(lua, sandbox_table_room(lua, 1) / 8);
    for (lua_pushnil(lua); lua_next(lua, 1); n++) {
        lua_pop(lua, 1);
        key k = read_key(lua, 4);
        if (k.rank == RANK_IDENTITY) {
            identities++;
            type = lua_type(lua, 4);
        }
        if ((!has_last || before(&last, &k)) && (!found || before(&k, &best))) {
            best = k;
            found = true;
            lua_copy(lua, 4, 3);
        }
    }
    sandbox_charge(lua, 2 * n);
    refuse_identities(lua, identities, type);
    if (!found)
        return 1;
    if (n > FEW_KEYS && has_last) /* a loop that needs only the first key must not sort */
        speed_up_loop(lua);
    lua_pushvalue(lua, 3);
    lua_rawget(lua, 1);
    return 2;
}

void safe_pairs_open(lua_State *lua)
{
    lua_register(lua, "pairs", pairs);
    lua_register(lua, "next", next);
}
