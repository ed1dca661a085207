/*
 * Threads: functions that stop and continue later. A thread shares the allocator and the sandbox of
 * the state. Each thread has its own count hook, which starts to count again in each protected
 * call. So the instructions of a thread that runs shorter than the interval of the hook are not
 * counted, only the functions that it calls.
 *
 * A thread that has failed keeps the error object and its frames, so that the line can be found. No
 * code can run in it, so the message is made on the stack of the main state.
 */
#include "sandbox/sandbox_internal.h"

#include <lauxlib.h>

void sandbox_allow_threads(sandbox *s, uint32_t count)
{
    g_assert(count <= SANDBOX_THREADS_MAX);
    s->limit = SANDBOX_MEMORY_MAX + (size_t)count * SANDBOX_THREAD_MEMORY;
}

/* Argument 1 is the sandbox_thread to fill, 2 the function, and the rest are its arguments. */
static int make_thread(lua_State *lua)
{
    sandbox_thread *made = lua_touserdata(lua, 1);
    lua_State *thread = lua_newthread(lua);
    made->anchor = luaL_ref(lua, LUA_REGISTRYINDEX);
    made->lua = thread;
    int values = lua_gettop(lua) - 1;
    luaL_checkstack(thread, values, NULL);
    lua_xmove(lua, thread, values);
    return 0;
}

bool sandbox_thread_new(sandbox *s, int arguments, sandbox_thread *thread, GError **error)
{
    *thread = (sandbox_thread){NULL, LUA_NOREF};
    lua_checkstack(s->lua, 4);
    lua_pushcfunction(s->lua, make_thread);
    lua_insert(s->lua, -(arguments + 2));
    lua_pushlightuserdata(s->lua, thread);
    lua_insert(s->lua, -(arguments + 2));
    if (sandbox_call(s, arguments + 2, 0, SANDBOX_CALLBACK_INSTRUCTIONS, error))
        return true;
    sandbox_thread_drop(s, thread);
    return false;
}

void sandbox_thread_drop(sandbox *s, sandbox_thread *thread)
{
    if (thread->anchor != LUA_NOREF)
        luaL_unref(s->lua, LUA_REGISTRYINDEX, thread->anchor);
    *thread = (sandbox_thread){NULL, LUA_NOREF};
}

/* Moves the error object to the main state, where code can run. */
static void take_error(sandbox *s, lua_State *thread)
{
    if (s->end == END_NONE)
        sandbox_where(thread, s->where);
    lua_checkstack(s->lua, 8);
    lua_xmove(thread, s->lua, 1);
    sandbox_switch(s, s->lua);
    if (s->end == END_NONE)
        sandbox_error_text(s);
}

sandbox_outcome sandbox_resume(sandbox *s, sandbox_thread *thread, uint64_t instructions,
                               GError **error)
{
    lua_State *lua = thread->lua;
    bool continues = instructions == 0;
    int results = 0, arguments = lua_status(lua) == LUA_OK ? lua_gettop(lua) - 1 : 0;
    locale_t locale = sandbox_begin(s, lua, continues ? s->thread_budget : instructions);
    s->left = s->begun_with = continues ? s->thread_left : s->left;
    sandbox_check_levels(s);
    int status = lua_resume(lua, s->lua, arguments, &results);
    bool failed = status != LUA_OK && status != LUA_YIELD;
    bool has_asserted = status == LUA_ERRRUN && sandbox_is_assertion(s, lua, 0);
    if (failed) {
        take_error(s, lua);
        if (s->end == END_NONE && sandbox_is_no_memory(s->lua, status))
            s->end = END_MEMORY;
    } else {
        lua_pop(lua, status == LUA_YIELD ? results : 0);
        sandbox_check_budget(s);
    }
    s->thread_budget = s->budget;
    s->thread_left = s->left;
    sandbox_finish(s, locale);
    if (!failed && s->end == END_NONE)
        return status == LUA_YIELD ? THREAD_YIELDED : THREAD_ENDED;
    if (!failed)
        lua_pushnil(s->lua);
    sandbox_set_error(s, has_asserted ? SANDBOX_ERROR_ASSERTION : SANDBOX_ERROR_RAISED, error);
    return THREAD_FAILED;
}
