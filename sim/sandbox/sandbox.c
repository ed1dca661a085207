/*
 * The Lua state and its limits. A script pays for all its work from one budget. The count hook
 * charges one unit for each instruction, the allocator some units for each block, and library
 * functions call sandbox_charge(). The functions in lua_wraps.c charge for work that the
 * interpreter does within one instruction, such as comparing long strings or following chains of
 * metatables.
 *
 * Invariant: when `end` is set, the script executes at most one more instruction in this protected
 * call. The hook then runs after each instruction, and pcall, xpcall and their handlers raise the
 * error again instead of returning to the script.
 */
#include "sandbox/sandbox_internal.h"

#include "base/exit_status.h"

#include <lauxlib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#define HOOK_INTERVAL 1000
#define BLOCK_UNITS 16        /* for a block of memory and its collection */
#define BYTES_PER_UNIT 16     /* of the size of a block */
#define BYTES_PER_TEXT_UNIT 8 /* of a string, which may also be hashed */
#define NODE_BYTES 24         /* of each key in the hash part of a table */
#define DEPTH_SUSPECT 100000  /* nested calls: then they used up the memory */
#define COLLECTIONS_MAX 8     /* each visits up to 64 MiB of objects */

thread_local sandbox *sandbox_running;

static int64_t cpu_now(void)
{
    struct timespec t;
    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &t);
    return (int64_t)t.tv_sec * 1000000000 + t.tv_nsec;
}

static bool cpu_is_used_up(sandbox *s)
{
    int64_t now = cpu_now();
    if (s->cpu_start < 0)
        s->cpu_start = now;
    return now - s->cpu_start > SANDBOX_CPU_NS;
}

/* Price of a unit. It is greater than 1 if the script uses keys that collide, because an access to
 * a table can then take many more steps. */
static int64_t price(const sandbox *s)
{
    return 1 + (int64_t)(s->colliding_keys / 16);
}

void sandbox_where(lua_State *lua, char where[static SANDBOX_WHERE_MAX])
{
    lua_Debug at;
    where[0] = 0;
    for (int level = 0; level < 250 && lua_getstack(lua, level, &at); level++) {
        lua_getinfo(lua, "Sl", &at);
        if (at.currentline > 0) {
            snprintf(where, SANDBOX_WHERE_MAX, "%s:%d", at.short_src, at.currentline);
            return;
        }
    }
}

void sandbox_works_for(lua_State *lua, int line)
{
    sandbox_of(lua)->host_line = line;
}

/* -------------------------------------------------------------------------- ending a script */

static void on_count(lua_State *lua, lua_Debug *event);

static int raise_end(lua_State *lua)
{
    lua_pushlightuserdata(lua, NULL); /* needs no memory; the script never sees it */
    return lua_error(lua);
}

static void set_end(sandbox *s, sandbox_end end)
{
    if (s->end != END_NONE)
        return;
    lua_Debug at;
    s->end = end == END_MEMORY && lua_getstack(s->running, DEPTH_SUSPECT, &at) ? END_DEPTH : end;
    sandbox_where(s->running, s->where);
    lua_sethook(s->running, on_count, LUA_MASKCOUNT, 1);
}

static void on_count(lua_State *lua, lua_Debug *event)
{
    (void)event;
    sandbox *s = sandbox_of(lua);
    s->left -= price(s) * (s->is_exhausted ? 1 : s->interval);
    if (s->left <= 0)
        set_end(s, END_INSTRUCTIONS);
    else if (cpu_is_used_up(s))
        set_end(s, END_CPU);
    if (s->end != END_NONE)
        raise_end(lua);
}

void sandbox_spend(sandbox *s, uint64_t units)
{
    if (!s->is_open)
        return;
    bool is_payable = s->left >= 0 && units <= (uint64_t)(s->left / price(s));
    s->left = is_payable ? s->left - (int64_t)units * price(s) : -1;
    if (s->left < 0 && !s->is_exhausted) {
        s->is_exhausted = true;
        lua_sethook(s->running, on_count, LUA_MASKCOUNT, 1);
    }
}

void sandbox_charge_later(uint64_t units)
{
    if (sandbox_running)
        sandbox_spend(sandbox_running, units);
}

void sandbox_charge(lua_State *lua, uint64_t units)
{
    sandbox *s = sandbox_of(lua);
    sandbox_spend(s, units);
    if (s->is_open && s->left < 0)
        set_end(s, END_INSTRUCTIONS);
    sandbox_continue(lua);
}

void sandbox_continue(lua_State *lua)
{
    if (sandbox_of(lua)->end != END_NONE)
        raise_end(lua);
}

int sandbox_no_memory(lua_State *lua)
{
    set_end(sandbox_of(lua), END_MEMORY);
    return raise_end(lua);
}

void sandbox_before_table(lua_State *lua, size_t size)
{
    sandbox *s = sandbox_of(lua);
    if (size / NODE_BYTES > SANDBOX_KEYS_MAX)
        set_end(s, END_KEYS);
    sandbox_continue(lua);
}

bool sandbox_is_no_memory(lua_State *lua, int status)
{
    if (status == LUA_ERRMEM)
        return true;
    return lua_type(lua, -1) == LUA_TSTRING && sandbox_of(lua)->collections > 0 &&
           strcmp(lua_tostring(lua, -1), "not enough memory") == 0; /* lauxlib's */
}

void sandbox_make_room(lua_State *lua, size_t size)
{
    sandbox *s = sandbox_of(lua);
    if (s->used + size <= s->limit)
        return;
    if (++s->collections > COLLECTIONS_MAX)
        sandbox_no_memory(lua);
    lua_gc(lua, LUA_GCCOLLECT);
}

/* After the first refusal, Lua collects all garbage and repeats the request; a second refusal ends
 * the script. A collection costs as much as 100,000 instructions, and a script near the limit would
 * do little else, so the number of collections is limited, too. */
static void *refuse(sandbox *s, size_t size)
{
    bool again = s->refused == size;
    s->refused = size;
    s->collections += again ? 0 : 1;
    if (again || s->collections > COLLECTIONS_MAX)
        set_end(s, END_MEMORY);
    return NULL;
}

/* A list doubles its block in one instruction, but many earlier calls can have filled it. So a call
 * pays nothing for the size of blocks that grow, up to the size of the whole memory. */
static void charge_block(sandbox *s, int type, size_t old, size_t size)
{
    uint64_t units = size / (type == LUA_TSTRING ? BYTES_PER_TEXT_UNIT : BYTES_PER_UNIT);
    if (old > 0 && s->grown + size <= SANDBOX_MEMORY_MAX) {
        s->grown += size;
        sandbox_charge_total(units);
        units = 0;
    }
    sandbox_spend(s, BLOCK_UNITS + units);
}

static void *allocate(void *data, void *block, size_t old, size_t size)
{
    sandbox *s = data;
    int type =
        block ? LUA_TNONE : (int)(old & 0x0f); /* for a new object, Lua passes its type here */
    if (!block)
        old = 0;
    if (size == 0) {
        s->used -= old;
        g_free(block);
        return NULL;
    }
    if (size > old && s->is_open) {
        if (s->used - old + size > s->limit)
            return refuse(s, size);
        s->refused = 0;
        charge_block(s, type, old, size);
    }
    s->used += size - old;
    return g_realloc(block, size);
}

/* -------------------------------------------------------------------- for protected calls */

void sandbox_switch(sandbox *s, lua_State *thread)
{
    s->running = thread;
    lua_sethook(thread, on_count, LUA_MASKCOUNT, s->is_exhausted ? 1 : s->interval);
}

static uint64_t total_limit, total_left = UINT64_MAX; /* for all scripts of this process */

void sandbox_limit_total(uint64_t instructions)
{
    total_limit = total_left = instructions;
}

void sandbox_charge_total(uint64_t units)
{
    total_left -= MIN(total_left, units);
}

uint64_t sandbox_total_left(void)
{
    return total_left;
}

uint64_t sandbox_used_up_total(void)
{
    return total_left == 0 ? total_limit : 0;
}

void sandbox_start_limits(sandbox *s, lua_State *thread, uint64_t instructions)
{
    g_assert(!s->is_open && !sandbox_running);
    s->budget = MIN(MIN(instructions, total_left), (uint64_t)INT64_MAX / 2);
    s->left = s->begun_with = (int64_t)s->budget;
    s->interval = (int)CLAMP(s->budget, 1, HOOK_INTERVAL);
    s->cpu_start = -1;
    s->end = END_NONE;
    s->is_exhausted = false;
    s->refused = 0;
    s->collections = 0;
    s->grown = 0;
    s->where[0] = 0;
    s->host_line = 0;
    s->is_open = true;
    sandbox_running = s;
    sandbox_switch(s, thread);
}

void sandbox_stop_limits(sandbox *s)
{
    sandbox_charge_total((uint64_t)(s->begun_with - MAX(s->left, 0)));
    s->is_open = false;
    sandbox_running = NULL;
    lua_sethook(s->running, NULL, 0, 0);
}

void sandbox_check_budget(sandbox *s)
{
    if (s->left < 0)
        set_end(s, END_INSTRUCTIONS);
}

void sandbox_check_levels(sandbox *s)
{
    lua_Debug at;
    if (lua_getstack(s->running, SANDBOX_LEVELS_MAX, &at))
        set_end(s, END_LEVELS);
}

void sandbox_check(sandbox *s)
{
    sandbox_check_budget(s);
    if (cpu_is_used_up(s))
        set_end(s, END_CPU);
    sandbox_continue(s->lua);
}

/* ---------------------------------------------------------------------------- the state itself */

static int on_panic(lua_State *lua)
{
    const char *text = lua_tostring(lua, -1);
    fprintf(stderr, "dasim: a bug: Lua error outside of the sandbox: %s\n", text ? text : "?");
    exit(EXIT_BUG);
}

void safe_copy(lua_State *lua, lua_CFunction open, const char *const *names)
{
    lua_pushcfunction(lua, open);
    lua_call(lua, 0, 1);
    for (; *names; names++) {
        int type = lua_getfield(lua, -1, *names);
        g_assert(type != LUA_TNIL);
        lua_setfield(lua, -3, *names);
    }
    lua_pop(lua, 1);
}

void safe_wrap(lua_State *lua, const luaL_Reg *wrappers)
{
    for (; wrappers->name; wrappers++) {
        lua_getfield(lua, -1, wrappers->name);
        lua_pushcclosure(lua, wrappers->func, 1);
        lua_setfield(lua, -2, wrappers->name);
    }
}

int safe_call_wrapped(lua_State *lua)
{
    return lua_tocfunction(lua, lua_upvalueindex(1))(lua);
}

static int refuse_absent(lua_State *lua)
{
    return luaL_error(lua, "%s is not available: %s", lua_tostring(lua, lua_upvalueindex(1)),
                      lua_tostring(lua, lua_upvalueindex(2)));
}

void safe_absent(lua_State *lua, const char *library, const char *const *names, const char *why)
{
    for (; *names; names++) {
        lua_pushfstring(lua, "%s%s", library, *names);
        lua_pushstring(lua, why);
        lua_pushcclosure(lua, refuse_absent, 2);
        lua_setfield(lua, -2, *names);
    }
}

sandbox *sandbox_new_bare(void)
{
    sandbox *s = g_new0(sandbox, 1);
    s->stream = &s->own;
    s->limit = SANDBOX_MEMORY_MAX;
    map_init(&s->free_entries, sizeof(int64_t));
    s->lua = lua_newstate(allocate, s);
    if (s->lua == NULL) {
        abort(); /* without a text: the handler of the signal names the limit of memory */
    }
    s->running = s->lua;
    lua_atpanic(s->lua, on_panic);
    lua_pushliteral(s->lua, "__eq");
    s->equal_name = (struct lua_string *)(uintptr_t)lua_topointer(s->lua, -1);
    lua_pop(s->lua, 1);
    *(sandbox **)lua_getextraspace(s->lua) = s;
    return s;
}

sandbox *sandbox_new(uint64_t seed)
{
    sandbox *s = sandbox_new_bare();
    s->seed = seed;
    safe_base_open(s->lua);
    safe_pairs_open(s->lua);
    safe_string_open(s->lua);
    safe_table_open(s->lua);
    safe_math_open(s->lua);
    g_assert(lua_gettop(s->lua) == 0);
    return s;
}

void sandbox_set_seed(sandbox *s, uint64_t seed)
{
    s->seed = seed;
}

void sandbox_free(sandbox *s)
{
    if (!s)
        return;
    lua_close(s->lua);
    g_assert(s->used == 0);
    map_clear(&s->free_entries);
    g_free(s->file);
    g_free(s);
}

lua_State *sandbox_lua(sandbox *s)
{
    return s->lua;
}

sandbox *sandbox_of(lua_State *lua)
{
    return *(sandbox **)lua_getextraspace(lua);
}

void sandbox_set_host(sandbox *s, void *host)
{
    s->host = host;
}

void *sandbox_host(const sandbox *s)
{
    return s->host;
}

sandbox_stream sandbox_no_numbers;

bool sandbox_refuses_numbers(const sandbox *s)
{
    return s->stream == &sandbox_no_numbers;
}

void sandbox_use_stream(sandbox *s, sandbox_stream *stream)
{
    s->stream = stream ? stream : &s->own;
}

uint64_t sandbox_draws(const sandbox *s)
{
    return s->own.draws;
}
