/*
 * Declarations that only the files of this folder use.
 */
#ifndef DASIM_SANDBOX_SANDBOX_INTERNAL_H
#define DASIM_SANDBOX_SANDBOX_INTERNAL_H

#include "base/rng.h"
#include "base/map.h"
#include "sandbox/sandbox.h"

#include <lauxlib.h>
#include <locale.h>

#define PURPOSE_SCRIPT 0x4c7561 /* "Lua": of the random numbers */
#define SANDBOX_WHERE_MAX 80
#define SAFE_VALUES_MAX 100000 /* results of one call of unpack, 16 bytes each */

/* The limit that ends the script. When it is set, all functions that could catch an error raise it
 * again. */
typedef enum sandbox_end {
    END_NONE,
    END_INSTRUCTIONS,
    END_MEMORY,
    END_DEPTH,  /* memory that nested calls use */
    END_LEVELS, /* nested calls of a thread that has stopped */
    END_KEYS,
    END_CPU
} sandbox_end;

struct sandbox {
    lua_State *lua;
    void *host;
    void (*on_catch)(void *host);    /* NULL: none */
    sandbox_order_check check_order; /* NULL: none */
    lua_CFunction check_equality;    /* NULL: none */
    lua_CFunction equal_of_no_key;   /* see sandbox_refuse_keys(); NULL: none */
    struct lua_string *equal_name;   /* "__eq", which Lua never frees */
    lua_CFunction assertion;         /* assert(), whatever name the script gives to it */
    bool allows_any_order;           /* see sandbox_allow_any_order() */
    bool has_asserted;               /* it has raised the error of the last sandbox_call() */

    lua_State *running; /* the thread that runs now or ran last; at first `lua` */
    bool is_open;       /* a protected call is in progress */
    sandbox_end end;
    bool is_exhausted;  /* no budget is left, so the count hook runs after each instruction */
    int interval;       /* otherwise: instructions between two calls of the hook */
    int64_t left;       /* of the budget; negative if a charge could not raise an error */
    int64_t begun_with; /* `left` when the protected call began */
    uint64_t budget;
    uint64_t thread_budget; /* of the last sandbox_resume(), and the rest of it */
    int64_t thread_left;
    size_t colliding_keys; /* in tables that make each access slow; see lua_wraps.c */
    map free_entries;      /* address of a table with TABLE_HAS_OBJECT_KEYS -> their count */
    int64_t cpu_start;     /* ns; -1: not measured yet, because most calls are too short */

    size_t used, limit;   /* bytes of all objects */
    size_t refused;       /* size of the last request, if it was refused; else 0 */
    size_t grown;         /* bytes of the blocks that have grown for free in this protected call */
    unsigned collections; /* emergency collections in this protected call */

    char where[SANDBOX_WHERE_MAX]; /* "file:line" of the end or the error; "" if unknown */
    int host_line;                 /* see sandbox_works_for(); 0: none */
    char *file;                    /* the name of the last loaded file, for messages */
    size_t source;                 /* bytes of source loaded so far */

    uint64_t seed;               /* for math.random */
    sandbox_stream own, *stream; /* of the script; in use */
};

/* The sandbox whose protected call this thread executes, or NULL: for functions that Lua calls
 * without a state. */
extern thread_local sandbox *sandbox_running;

/* Begins and ends a protected call in which `thread` runs. sandbox_begin() returns the locale that
 * sandbox_finish() needs. */
locale_t sandbox_begin(sandbox *s, lua_State *thread, uint64_t instructions);
void sandbox_finish(sandbox *s, locale_t locale);
/* Their part in sandbox.c: the limits. */
void sandbox_start_limits(sandbox *s, lua_State *thread, uint64_t instructions);
void sandbox_stop_limits(sandbox *s);
/* Another thread continues under the same limits. */
void sandbox_switch(sandbox *s, lua_State *thread);
/* The limit of all protected calls together if it is exhausted; otherwise 0. */
uint64_t sandbox_used_up_total(void);
/* Ends the script if charges have exhausted the budget. */
void sandbox_check_budget(sandbox *s);
/* Ends the thread that runs if it is inside of too many calls. Lua needs a step for each of them
 * whenever a thread continues. */
void sandbox_check_levels(sandbox *s);
/* Checks the limits where no hook runs; raises an error if one is reached. */
void sandbox_check(sandbox *s);

/* In a protected call: replaces the error object on top of the stack by its string, if it has one.
 * */
void sandbox_error_text(sandbox *s);
/* Outside: makes a GError of the value on top of the stack, and pops it. */
void sandbox_set_error(sandbox *s, int code, GError **error);

/* Like sandbox_charge(), but does not raise an error: the next instruction does. */
void sandbox_spend(sandbox *s, uint64_t units);
/* Raises the error again if a limit has ended the script; to call after each lua_pcall(). */
void sandbox_continue(lua_State *lua);
/* Called before Lua allocates the hash part of a table; ends the script if `size` is too large. */
void sandbox_before_table(lua_State *lua, size_t size);
/* Number of slots for keys in the table at `index`, which determines the cost of a loop over it. */
size_t sandbox_table_room(lua_State *lua, int index);
/* Ends the script because memory is exhausted. Does not return. */
int sandbox_no_memory(lua_State *lua);
/* Returns true if a protected call of Lua failed because memory was exhausted. */
bool sandbox_is_no_memory(lua_State *lua, int status);
/* Collects garbage if `size` more bytes would not fit: the buffers of lauxlib do not. */
void sandbox_make_room(lua_State *lua, size_t size);
/* Is assert() the function at this level of the stack? */
bool sandbox_is_assertion(const sandbox *s, lua_State *thread, int level);
/* Writes "scenario:line" of the innermost Lua function, or "". */
void sandbox_where(lua_State *lua, char where[static SANDBOX_WHERE_MAX]);
/* The text with the name of the file in place of SANDBOX_CHUNK at its start, for g_free(). */
char *sandbox_with_file(const sandbox *s, const char *text);

/* Checks a source before the parser reads it. Moves *text and *size past a byte order mark and the
 * content of a #! line. */
bool source_check(const char *file, const char **text, size_t *size, GError **error);
/* An error of the parser with the line of its cause and the correct form, if they are known. Both
 * `message` and the result begin with the line number. The result is for g_free(). */
char *syntax_error(const char *message, const char *text, size_t size);
/* For an error of running code: "; " and the correct form, or "". */
const char *run_time_hint(const char *message);

/* Each of these defines its globals. */
void safe_base_open(lua_State *lua);
void safe_pairs_open(lua_State *lua);
void safe_string_open(lua_State *lua);
void safe_table_open(lua_State *lua);
void safe_math_open(lua_State *lua);

/* Library functions that have their own files. */
int safe_find(lua_State *lua);
int safe_match(lua_State *lua);
int safe_gmatch(lua_State *lua);
int safe_gsub(lua_State *lua);
int safe_sort(lua_State *lua);

/* Calls SANDBOX_CHECK_LIST of argument 1, if it has one. */
void safe_check_list(lua_State *lua, const char *function);

/* Adds functions to the table on top of the stack that raise "NAME is not available: WHY". */
void safe_absent(lua_State *lua, const char *library, const char *const *names, const char *why);

/* Calls `open` (luaopen_...) and copies the named fields of its table into the table on top. */
void safe_copy(lua_State *lua, lua_CFunction open, const char *const *names);

/* Replaces functions of the table on top by wrappers. A wrapper prepares the arguments and ends
 * with safe_call_wrapped(), which calls the original function. */
void safe_wrap(lua_State *lua, const luaL_Reg *wrappers);
int safe_call_wrapped(lua_State *lua);
/* Wraps getmetatable(): nil for a constant table that had no metatable before. */
int constant_get_metatable(lua_State *lua);

#endif
