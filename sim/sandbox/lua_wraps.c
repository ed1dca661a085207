/*
 * Replacements for functions that Lua calls. The Makefile links a copy of the static Lua library in
 * which calls of X go to __wrap_X (option --wrap of the linker); calls of X elsewhere do not
 * change. sandbox_self_test() checks this.
 *
 * Some replacements make a result constant that would differ between processes or machines. The
 * others charge for work that the interpreter does within one instruction. Most cannot raise an
 * error, because Lua is not always in a consistent state there; the next instruction raises it.
 *
 * New keys of tables and the operands of == are checked here, too. That may raise an error, as Lua
 * does for the key nil.
 */
#include "sandbox/lua_wraps.h"
#include "base/hints.h"
#include "sandbox/opcodes.h"
#include "sandbox/safe_power.h"

#include <math.h>
#include <string.h>

#if LUA_VERSION_RELEASE_NUM < 50403
#error "dasim needs Lua 5.4.3 or later"
#endif

#define POWER_UNITS 400
#define FLOAT_TEXT_UNITS 60
#define CHECK_UNITS 10
#define CHAIN_UNITS 2
#define NUMERAL_USUAL 200 /* bytes */
#define CHAIN_MAX 64      /* colliding keys in a row; by chance there are fewer than 10 */

static void spend(uint64_t units)
{
    if (sandbox_running)
        sandbox_spend(sandbox_running, units);
}

/* For work that one instruction can repeat very often. It raises the error immediately. */
static void charge(uint64_t units)
{
    if (sandbox_running)
        sandbox_charge(sandbox_running->running, units);
}

/* ------------------------------------------------------------------------------- made constant */

/* Lua calls this function from another file only to compute its seed, from addresses and the time.
 * */
unsigned __wrap_luaS_hash(const char *text, size_t size, unsigned seed)
{
    (void)text, (void)size, (void)seed;
    return luaS_hash("dasim", 5, 0x5eed);
}

/* x ^ y, also for constants that the Lua compiler folds. */
double __wrap_pow(double x, double y)
{
    spend(POWER_UNITS);
    return safe_power(x, y);
}

/* Converts a number to a string. The sign of "not a number" depends on the processor. */
void __wrap_luaO_tostring(lua_State *lua, struct lua_value *value)
{
    spend(value->type == TYPE_FLOAT ? FLOAT_TEXT_UNITS : FLOAT_TEXT_UNITS / 4);
    if (value->type == TYPE_FLOAT && isnan(value->as.number))
        value->as.number = fabs(value->as.number);
    luaO_tostring(lua, value);
}

/* ------------------------------------------------------------------------------------- charged */

/* x % y and math.fmod() of floats. The C library can take one step for each bit of the quotient. */
double __wrap_fmod(double x, double y)
{
    if (isfinite(x) && y != 0 && fabs(x) > fabs(y))
        spend((uint64_t)(ilogb(x) - ilogb(y)) / 4);
    return fmod(x, y);
}

size_t __wrap_luaO_str2num(const char *text, struct lua_value *value)
{
    size_t size = strlen(text);
    if (size > NUMERAL_USUAL)
        charge(size / 4); /* it can be each of 100,000 arguments */
    else
        spend(size / 4);
    return luaO_str2num(text, value);
}

int __wrap_memcmp(const void *a, const void *b, size_t size)
{
    spend(size / 16);
    return memcmp(a, b, size);
}

void sandbox_check_string_order(sandbox *s, sandbox_order_check check)
{
    s->check_order = check;
}

/* In the locale "C", this is strcmp. An error is possible here, as in every comparison. */
int __wrap_strcoll(const char *a, const char *b)
{
    charge(2 + strlen(a) / 16);
    if (sandbox_running && sandbox_running->check_order)
        sandbox_running->check_order(sandbox_running->running, a, b);
    return strcmp(a, b);
}

/* Lua calls this function for each step in a chain of __index or __newindex. Weak tables are not
 * available, because a run must not depend on garbage collection. */
const struct lua_value *__wrap_luaT_gettm(struct lua_table *events, int event,
                                          struct lua_string *name)
{
    if (event == EVENT_MODE)
        return NULL;
    spend(CHAIN_UNITS);
    return luaT_gettm(events, event, name);
}

/* Each step in a chain of __call moves all arguments and adds one. The chain can be a cycle. */
const struct lua_value *__wrap_luaT_gettmbyobj(lua_State *lua, const struct lua_value *object,
                                               int event)
{
    if (event == EVENT_CALL)
        charge(CHAIN_UNITS + (uint64_t)lua_gettop(lua) / 4);
    return luaT_gettmbyobj(lua, object, event);
}

/* Moves the results of a function to its caller. */
void __wrap_luaD_poscall(lua_State *lua, struct lua_call *call, int results)
{
    luaD_poscall(lua, call, results);
    if (results >= 4)
        spend((uint64_t)results / 4);
}

/* Copies the arguments `...`; the stack then has at least that many values. */
void __wrap_luaT_getvarargs(lua_State *lua, struct lua_call *call, struct lua_value *where,
                            int wanted)
{
    luaT_getvarargs(lua, call, where, wanted);
    if (wanted < 0)
        spend((uint64_t)lua_gettop(lua) / 2);
}

static size_t room_of(const lua_table *table)
{
    return ((size_t)1 << table->log_size) + 2 * (size_t)table->limit;
}

size_t sandbox_table_room(lua_State *lua, int index)
{
    return room_of(lua_topointer(lua, index));
}

/* A loop over a table also visits the slots of keys that were removed. */
int __wrap_luaH_next(lua_State *lua, struct lua_table *table, struct lua_value *key)
{
    if ((key->type & 0x0f) == LUA_TNIL)
        spend(room_of(table) / 64);
    return luaH_next(lua, table, key);
}

/* Lua calls __gc without any limit, so no table gets one. A userdata begins like a table. */
void __wrap_luaC_checkfinalizer(lua_State *lua, void *object, struct lua_table *events)
{
    if (((const lua_table *)object)->type != LUA_TTABLE)
        luaC_checkfinalizer(lua, object, events);
}

/* A new block without a type is an array; only the hash part of a table can be a large one. */
void *__wrap_luaM_malloc_(lua_State *lua, size_t size, int type)
{
    if (type == 0 && sandbox_running)
        sandbox_before_table(lua, size);
    return luaM_malloc_(lua, size, type);
}

/* Returns true if a long part of a chain begins at this entry. Only numbers and strings count: a
 * script can choose those such that they collide. The hash of other keys is their address, which
 * must not matter. */
static bool is_crowded(const table_node *node)
{
    int type = node->key_type & 0x0f, followers = 0;
    if (type != LUA_TNUMBER && type != LUA_TSTRING)
        return false;
    for (; node->next != 0 && followers < CHAIN_MAX; node += node->next)
        followers++;
    return followers == CHAIN_MAX;
}

/* Counts keys that collide, because each access to such a table walks through a long chain. A key
 * was added to `table`, whose entries were at `before`. If the table has grown, all its chains are
 * new: keys can be chosen such that they collide only then. Otherwise only the chain of the new key
 * has changed, and that key is the first or second entry of it. */
static void count_colliding_keys(struct lua_table *table, const table_node *before,
                                 const struct lua_value *key)
{
    size_t size = (size_t)1 << table->log_size, crowded = 0;
    if (!sandbox_running || size <= CHAIN_MAX)
        return;
    if (table->nodes == before) {
        const table_node *node = (const table_node *)luaH_get(table, key);
        crowded = node >= before && node < before + size && is_crowded(node);
    } else {
        for (size_t i = 0; i < size; i++)
            crowded += is_crowded(&table->nodes[i]);
        spend(crowded * crowded / 16); /* what it took to move them */
    }
    sandbox_running->colliding_keys += crowded;
}

static bool is_userdata_with_equal(const lua_value *value)
{
    if (value->type != TYPE_USERDATA || !sandbox_running)
        return false;
    struct lua_table *events = ((const lua_userdata *)value->as.pointer)->metatable;
    return events && luaT_gettm(events, EVENT_EQUAL, sandbox_running->equal_name);
}

void sandbox_refuse_keys(sandbox *s, lua_CFunction equal)
{
    s->equal_of_no_key = equal;
}

static bool is_refused_table(const lua_value *value)
{
    if (value->type != TYPE_TABLE || !sandbox_running)
        return false;
    struct lua_table *events = ((const lua_table *)value->as.pointer)->metatable;
    const lua_value *equal =
        events ? luaT_gettm(events, EVENT_EQUAL, sandbox_running->equal_name) : NULL;
    return equal && equal->type == TYPE_C_FUNCTION &&
           equal->as.function == sandbox_running->equal_of_no_key;
}

/* A table finds such a key only by its address, so it would not find one that is equal by __eq. */
static void refuse_key(lua_State *lua)
{
    luaG_runerror(lua, "a value with a unit, a target, or a list or record of an algorithm "
                       "cannot be the key of a table; use a string, as in t[tostring(key)]");
}

/* t[key] = value for a new key. The next function is for rawset(t, key, value). */
void __wrap_luaH_finishset(lua_State *lua, struct lua_table *table, const struct lua_value *key,
                           const struct lua_value *slot, struct lua_value *value)
{
    const table_node *before = table->nodes;
    if (is_userdata_with_equal(key) || is_refused_table(key))
        refuse_key(lua);
    if (object_keys_make_room(lua, table, key, value))
        slot = luaH_get(table, key);
    luaH_finishset(lua, table, key, slot, value);
    count_colliding_keys(table, before, key);
}

void __wrap_luaH_set(lua_State *lua, struct lua_table *table, const struct lua_value *key,
                     struct lua_value *value)
{
    const table_node *before = table->nodes;
    if (is_userdata_with_equal(key)) /* the searches of dasim use any table as a key */
        refuse_key(lua);
    object_keys_make_room(lua, table, key, value);
    luaH_set(lua, table, key, value);
    count_colliding_keys(table, before, key);
}

/* ------------------------------------------------------------------------------------ equality */

void sandbox_check_equality(sandbox *s, lua_CFunction check)
{
    s->check_equality = check;
}

static bool is_checked(const lua_value *value, int other_type)
{
    const bool is_scalar = other_type == LUA_TNUMBER || other_type == LUA_TSTRING;
    switch (value->type) {
    case LUA_TLIGHTUSERDATA:
        return other_type == LUA_TNUMBER;
    case TYPE_C_FUNCTION:
    case TYPE_C_CLOSURE:
        return is_scalar;
    case TYPE_TABLE:
        return is_scalar && is_refused_table(value);
    default:
        return (is_scalar || other_type == LUA_TTABLE) && is_userdata_with_equal(value);
    }
}

/* Calls the check as Lua calls a metamethod; the stack always has room for that. */
static NOINLINE void check_operands(lua_State *lua, lua_value value, lua_value other)
{
    lua_thread *thread = (lua_thread *)lua;
    if (!sandbox_running || !sandbox_running->check_equality ||
        !is_checked(&value, other.type & 0x0f))
        return;
    spend(CHECK_UNITS);
    thread->top = thread->frame->top;
    lua_pushcfunction(lua, sandbox_running->check_equality);
    *thread->top++ = value;
    *thread->top++ = other;
    lua_call(lua, 2, 0);
}

static bool is_table_or_c_function(const lua_value *value)
{
    return value->type == TYPE_TABLE || value->type == TYPE_C_FUNCTION ||
           value->type == TYPE_C_CLOSURE;
}

static NOINLINE int before_equality(lua_State *lua, const uint32_t *next)
{
    int goes_on = luaG_traceexec(lua, next); /* it stores the line, and can move the stack */
    const decoded i = instruction_decode(*next);
    const lua_value *function = ((const lua_thread *)lua)->frame->function;
    const lua_closure *closure = function->as.pointer;
    const lua_value number = {{.integer = (int)i.b - SIGNED_OPERAND_OFFSET}, TYPE_INTEGER};
    const lua_value *left = &function[1 + i.a];
    const lua_value *right = i.operation == OP_EQ    ? &function[1 + i.b]
                             : i.operation == OP_EQK ? &closure->code->constants[i.b]
                                                     : &number;
    if (left->type == TYPE_USERDATA || left->type == LUA_TLIGHTUSERDATA)
        check_operands(lua, *left, *right);
    else if (right->type == TYPE_USERDATA || right->type == LUA_TLIGHTUSERDATA)
        check_operands(lua, *right, *left);
    else if (is_table_or_c_function(left))
        check_operands(lua, *left, *right);
    else if (is_table_or_c_function(right))
        check_operands(lua, *right, *left);
    return goes_on;
}

/* Lua calls this function before each instruction, because the sandbox counts them. */
int __wrap_luaG_traceexec(lua_State *lua, const uint32_t *next)
{
    static const bool is_equality[128] = {[OP_EQ] = true, [OP_EQK] = true, [OP_EQI] = true};
    return UNLIKELY(is_equality[instruction_decode(*next).operation]) ? before_equality(lua, next)
                                                                      : luaG_traceexec(lua, next);
}
