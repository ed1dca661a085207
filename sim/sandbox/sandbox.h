/*
 * The sandbox: a Lua state in which a scenario can do no harm, cannot run for ever, and gives the
 * same results on every machine. README.md describes what a scenario can use.
 *
 * Lua code runs only in a protected call: sandbox_call(), sandbox_resume() or the parser in
 * sandbox_load(). In a protected call, Lua errors are caught, instructions, memory and processor
 * time are limited, and the numeric locale is "C". C functions that Lua calls run there, too, and
 * may use lua_call, lua_error and luaL_error.
 *
 * The rest of dasim is outside. It may fill and read the stack, and has no limits, but must not
 * raise a Lua error: operations that can raise one (access to a field that may call a metamethod,
 * luaL_check...) belong in a C function that sandbox_call() calls. A Lua error outside is a bug in
 * dasim, with exit status 70.
 *
 * Host functions are lua_CFunctions, registered outside with lua_register() or lua_pushcclosure().
 * If the length of their work depends on the script, they call sandbox_charge().
 */
#ifndef DASIM_SANDBOX_SANDBOX_H
#define DASIM_SANDBOX_SANDBOX_H

#include <glib.h>
#include <lua.h>
#include <stddef.h>
#include <stdint.h>

#define SANDBOX_SOURCE_MAX (128 * 1024)       /* bytes of a source file */
#define SANDBOX_MEMORY_MAX (64 * 1024 * 1024) /* bytes of all Lua objects */
#define SANDBOX_THREAD_MEMORY 2048            /* additional bytes for each allowed thread */
#define SANDBOX_THREADS_MAX (1 << 18)
#define SANDBOX_KEYS_MAX 32768                /* keys of a table, besides 1, 2, 3, ... */
#define SANDBOX_LEVELS_MAX 10000              /* nested calls of a thread that has stopped */
#define SANDBOX_LOAD_INSTRUCTIONS 50000000    /* to run a scenario file */
#define SANDBOX_CALLBACK_INSTRUCTIONS 1000000 /* to call one of its functions */
#define SANDBOX_PRINT_MAX (1024 * 1024)       /* bytes that print() writes in a process */
#define SANDBOX_CPU_NS 60000000000            /* for a protected call; a last resort */

#define SANDBOX_ERROR (sandbox_error_quark())
typedef enum sandbox_error {
    SANDBOX_ERROR_SOURCE,       /* the source is no text, too long, or not Lua */
    SANDBOX_ERROR_RAISED,       /* the script, or a function that it called, raised an error */
    SANDBOX_ERROR_ASSERTION,    /* in a thread, assert() raised the error */
    SANDBOX_ERROR_INSTRUCTIONS, /* budget exhausted: the same on every machine */
    SANDBOX_ERROR_TOTAL,        /* that of all calls together: sandbox_limit_total() */
    SANDBOX_ERROR_MEMORY,       /* the same on every machine with pointers of this size */
    SANDBOX_ERROR_CPU           /* a bug in dasim: other limits should end a script earlier */
} sandbox_error;
GQuark sandbox_error_quark(void);

typedef struct sandbox sandbox;

/* Creates a state that has only the allowed globals. math.random depends on `seed`. */
sandbox *sandbox_new(uint64_t seed);
sandbox *sandbox_new_bare(void);                  /* without any globals */
void sandbox_set_seed(sandbox *s, uint64_t seed); /* before the script runs */
void sandbox_free(sandbox *s);                    /* NULL is allowed */

/* Limits the instructions of all protected calls of this process together; at first they have only
 * their own limits. */
void sandbox_limit_total(uint64_t instructions);
uint64_t sandbox_total_left(void);
/* Like sandbox_charge(), for searches of dasim that are no sign of an endless loop in a function.
 * They count only for that limit, from the next protected call on. Allowed outside, too. */
void sandbox_charge_total(uint64_t units);

/* The Lua state, to fill and read its stack outside. */
lua_State *sandbox_lua(sandbox *s);

/* The sandbox to which a state belongs. */
sandbox *sandbox_of(lua_State *lua);
/* A pointer for the host, at first NULL. The sandbox does not own it. */
void sandbox_set_host(sandbox *s, void *host);
void *sandbox_host(const sandbox *s);
/* `notify` is called with that pointer when pcall or xpcall of a script has caught an error. */
void sandbox_on_catch(sandbox *s, void (*notify)(void *host));
/* `check` is called before Lua compares two strings with < or <=. It may raise an error; otherwise
 * it must not use the state. */
typedef void (*sandbox_order_check)(lua_State *lua, const char *a, const char *b);
void sandbox_check_string_order(sandbox *s, sandbox_order_check check);
/* While this is true, table.sort accepts comparisons that contradict each other. */
void sandbox_allow_any_order(sandbox *s, bool allows);
/* For Lua, a userdata is never equal to a number, a string or a table, whatever its __eq says.
 * Before such a comparison of a userdata that has __eq, `check` is called with the userdata and the
 * other value; also before a light userdata is compared with a number, and a function in C or a
 * table of sandbox_refuse_keys() with a number or a string. It may raise an error. */
void sandbox_check_equality(sandbox *s, lua_CFunction check);
/* A userdata with __eq cannot be a key. Nor can a table whose __eq is this function, in an
 * assignment of the script. */
void sandbox_refuse_keys(sandbox *s, lua_CFunction equal);

/* The name of every file within Lua. A script can read its errors with pcall(), so the real name
 * would change its run. An error gets the real name when it leaves the sandbox. */
#define SANDBOX_CHUNK "scenario"

/* Compiles Lua source and pushes the function. On an error it pushes nothing. The source may begin
 * with a byte order mark or with a line that starts with #, and may have CRLF line ends. Messages
 * name `file`. */
bool sandbox_load(sandbox *s, const char *file, const char *text, size_t size, GError **error);

/* Like lua_call(): pops a function and `arguments`, and pushes `results` (or LUA_MULTRET). On an
 * error it pushes nothing and sets a message of one line, "file:line: text" if a line is known,
 * without addresses or control characters, with at most 400 bytes of text. `instructions` is the
 * budget; work in library functions and allocations count, too. No pcall, handler or metamethod of
 * the script can continue after a limit. Protected calls do not nest: functions that Lua calls use
 * lua_call(). The sandbox can be used again after any error. */
bool sandbox_call(sandbox *s, int arguments, int results, uint64_t instructions, GError **error);
/* If assert() has raised this error of the last sandbox_call(), returns its text, which is valid as
 * long as the error, and sets its line. Otherwise returns NULL. */
const char *sandbox_failed_assertion(const sandbox *s, const GError *error, uint32_t *line);

/* The functions up to the next heading may only be used in a protected call. */

/* If this call reaches a limit while no function of the script runs, the error names this line. */
void sandbox_works_for(lua_State *lua, int line);

/* Takes `units`, each for 5 to 10 ns of work, off the budget, and raises an error if it is
 * exhausted. Call it before the work. */
void sandbox_charge(lua_State *lua, uint64_t units);
/* The same for code that has no state, or must not raise an error: the next instruction does. It is
 * allowed outside, too, and does nothing there. */
void sandbox_charge_later(uint64_t units);

/* Pushes an array of the keys of the table at `index` and returns their count. The order is always
 * the same: numbers, false, true, strings by bytes, then at most one other key. An error is raised
 * if there are two other keys (tables, functions), because they have no order. Loops over tables of
 * a script use this function instead of lua_next(), so that the first error is always the same one.
 * */
size_t sandbox_keys(lua_State *lua, int index);

/* Pops a value. If it is a table, scripts can no longer change it: an assignment calls `refuse`,
 * which raises the error. Scripts read it as before, but lua_next() and lua_rawget() find no
 * content: C code must call sandbox_open_constant() first. */
void sandbox_make_constant(lua_State *lua, lua_CFunction refuse);
/* `refuse` is not called for a key such as __index that the table has. Returns such a key whose
 * value was changed; NULL: there is none. If the new value is the table itself, as after
 * `self.__index = self`, it restores the old one instead. */
const char *sandbox_changed_metamethod(lua_State *lua);
/* A constant table accepts the usual `self.__index = self` of a constructor. This must not pass
 * information to or from a handler, so these two calls enclose it: the first hides such changes,
 * and the second, with its result, undoes those of the handler and restores the others. */
size_t sandbox_hide_constructed(lua_State *lua);
void sandbox_restore_constructed(lua_State *lua, size_t hidden);
/* If the value at `index` is a constant table, replaces it by a table with its content and returns
 * true. That table must not be changed, or given to a script. */
bool sandbox_open_constant(lua_State *lua, int index);
void sandbox_open_constants(lua_State *lua); /* the same for all arguments of a C function */
/* If the value at `index` is an iterator of pairs(), replaces it by its table. */
void sandbox_open_pairs(lua_State *lua, int index);
/* A metamethod that functions call first if they take a value for a list that begins at 1. It gets
 * the value and the name of the function, such as "table.insert", and can raise an error. */
#define SANDBOX_CHECK_LIST "__check_list"
/* A metamethod of a userdata that next() calls first if it has no key. It can raise an error. */
#define SANDBOX_CHECK_NEXT "__check_next"
/* A field in the metatable of a value that scripts use as a plain table. type() calls it "table",
 * and getmetatable() finds none, so that the usual functions for a deep copy do copy it.
 * It is true, or a function that gets the value and returns true or false. */
#define SANDBOX_IS_TABLE "__is_table"
/* Hides the metatable on top of the stack from scripts. rawset() refuses tables that have it. */
void sandbox_protect(lua_State *lua);
/* Is the table constant, or does it have such a metatable? */
bool sandbox_is_protected(lua_State *lua, int index);
/* Is it a result of gmatch()? No other function of the libraries changes when it is called. */
bool sandbox_is_iterator(lua_State *lua, int index);
/* Each later call of this iterator calls `refuse`, which raises an error. */
void sandbox_stop_iterator(lua_State *lua, int index, lua_CFunction refuse);

/* Like luaL_tolstring(), but never shows an address. Pushes the string. */
const char *sandbox_tostring(lua_State *lua, int index, size_t *size);

/* For the metamethod of an operator: is its result only an operand of `..`? */
bool sandbox_result_becomes_text(lua_State *lua);
/* For a C function whose result counts as true: can its value matter? False if the script discards
 * it, only asserts it, or returns it from the function of the thread. */
bool sandbox_result_is_used(lua_State *lua);

/* ------------------------------------------------------------------------------------- other */

/* Why sandboxes lack this global of standard Lua, such as `io`. NULL: it is no such name. */
const char *sandbox_why_absent(const char *name);

/* In all sandboxes, print() writes this label in place of its file and line. With "" it writes
 * nothing at all; NULL ends both. The label is not copied. */
void sandbox_label_prints(const char *label);

/* Returns the first `max` bytes of a script's text as a line that is safe to print. The caller
 * frees it with g_free(). */
char *sandbox_printable(const char *text, size_t size, size_t max);

/* A stream of numbers of math.random. Each function that is called during a run has its own, so
 * that a function that only watches changes no number of another one. */
typedef struct sandbox_stream {
    uint64_t id; /* not 0, which is the stream of the script itself */
    uint64_t draws;
} sandbox_stream;

/* For handlers of algorithms: math.random is an error, because the random numbers of an algorithm
 * belong to its node. */
extern sandbox_stream sandbox_no_numbers;
bool sandbox_refuses_numbers(const sandbox *s); /* it is in use */

/* The stream for the next calls; it must exist as long. NULL: that of the script. */
void sandbox_use_stream(sandbox *s, sandbox_stream *stream);
/* How often math.random has used the stream of the script. */
uint64_t sandbox_draws(const sandbox *s);

/* ----------------------------------------------------------------------------------- threads
 * A thread is a function that a host function can stop (lua_yield) and that continues later.
 * Scripts cannot create threads: `coroutine` is not available. */

typedef struct sandbox_thread {
    lua_State *lua; /* NULL: no thread */
    int anchor;     /* reference that keeps it alive */
} sandbox_thread;

typedef enum sandbox_outcome { THREAD_YIELDED, THREAD_ENDED, THREAD_FAILED } sandbox_outcome;

/* Raises the limit of memory for `count` threads, at most SANDBOX_THREADS_MAX. */
void sandbox_allow_threads(sandbox *s, uint32_t count);

/* Outside: pops a function and `arguments`, and creates a thread that will call the function with
 * them. Returns false and an error if there is no memory. */
bool sandbox_thread_new(sandbox *s, int arguments, sandbox_thread *thread, GError **error);
/* Removes the thread, wherever it stopped. An empty `thread` is allowed. */
void sandbox_thread_drop(sandbox *s, sandbox_thread *thread);

/* Another protected call: runs the thread until it yields, ends or fails. Limits and errors are
 * those of sandbox_call(). With `instructions` 0, the thread continues with the rest of the last
 * budget; use this if it yielded only to have something done immediately. The values that it yields
 * are dropped; those that it returns stay on its stack. A thread that has ended or failed cannot
 * continue. */
sandbox_outcome sandbox_resume(sandbox *s, sandbox_thread *thread, uint64_t instructions,
                               GError **error);

#endif
