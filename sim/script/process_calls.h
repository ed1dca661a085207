/*
 * Declarations for the methods of processes. A method checks its arguments and stops the process
 * with an operation. When the process continues, another function pushes the results of the method.
 *
 * A method that is a system call is a row in a table of call_form. To add a group of system calls:
 * write a file with such a table, add it to process_methods.c, and add rows to scenarios/README.md.
 */
#ifndef DASIM_SCRIPT_PROCESS_CALLS_H
#define DASIM_SCRIPT_PROCESS_CALLS_H

#include "script/script.h"

#include <dasim_channel.h>
#include <lauxlib.h>

#define TOO_MANY_PROCESSES                                                                         \
    "the node has too many processes (a process of the scenario still counts after it has ended, " \
    "and so does a child until p:wait() returns it)"

/* The script. Raises an error if argument 1 is not the process that runs now. */
script *method_script(lua_State *L, const char *method);
/* Location of argument `number` of the method; the process itself is not counted. */
location method_argument(const char *method, int number);
void method_check_count(lua_State *L, int min, int max, const char *example);
/* The option `timeout` of the table at `index`; -1: there is no table. */
int64_t method_timeout(lua_State *L, int index, const char *method);
/* Stops the process. When it continues, `finish` pushes the results of the method. */
int method_stop(lua_State *L, const char *method, operation what, lua_KFunction finish);

/* A resource that a process has locked. */
typedef struct held_resource {
    uint32_t resource;
    uint32_t times;   /* how often it has locked the resource, without unlocking it */
    uint32_t expired; /* so many of these, the first ones, had a lease that has expired */
    bool reads;       /* it has locked it only for reading */
    uint64_t token;
} held_resource;

/* The lease of the resource has expired on the node of the process. */
void process_lease_expired(process_handle *h, uint32_t resource);

/* -------------------------------------------------------------------------------- system calls */

/* What argument 1 of the method must be. */
typedef enum first_argument {
    FIRST_OTHER, /* the method has no descriptor */
    FIRST_DESCRIPTOR,
    FIRST_SOCKET, /* the same, but the error names p:socket() */
    FIRST_MEMORY, /* from p:attach(), p:mutex(), ... */
    FIRST_WORDS,  /* a segment or a file */
    FIRST_FILE,
    FIRST_MUTEX,
    FIRST_SEMAPHORE,
    FIRST_MONITOR,
    FIRST_LOCK,    /* a mutex or a monitor */
    FIRST_WAITABLE /* a semaphore or a monitor */
} first_argument;

typedef struct call_asked call_asked;

/* A method that is a system call. Numbers of arguments do not count the process. */
typedef struct call_form {
    const char *method;  /* "p:read" */
    const char *example; /* for a wrong number of arguments */
    int min, max;        /* number of arguments */
    uint32_t call;       /* DASIM_INPUT, ... */
    first_argument first;
    /* Pushes the results of the method. Called for errors (negative values) only if `fails` is set;
     * otherwise, the method returns nil and the name of the error. */
    int (*finish)(lua_State *L, const call_asked *asked, const dasim_call *reply, const char *text);
    bool fails;
    uint32_t flags;
    int text;    /* number of the argument that is a string; 0: none */
    int timeout; /* number of the argument { timeout = "1s" }; 0: none */
    /* Reads the other arguments after those above; NULL: there are none. */
    void (*take)(lua_State *L, call_asked *asked);
} call_form;

/* One call of such a method. */
struct call_asked {
    const call_form *form;
    /* The call goes to its component. NULL: to all channels in the order of `run`, until one of
     * them knows the call. */
    const descriptor_handle *descriptor;
    int64_t value;
    uint32_t flags;
    const char *text; /* must stay on the stack of the process until the answer arrives */
    size_t size;
    int64_t timeout;  /* -1: none */
    bool has_options; /* p:mutex(): the mutex must have those in `flags` */
};

/* Checks the arguments on the stack, and stops the process until the call is answered. */
int call_ask(lua_State *L, const call_form *form);
/* Distinguishes the parts of a long write, or of a wait for a condition; otherwise 0. */
uint64_t call_progress(const process_handle *h);
/* Adds the methods of a table, which ends with an empty row, to the Lua table on top of the stack.
 * */
void call_forms_open(lua_State *L, const call_form *forms);
/* Makes descriptors explain that they have no methods and no fields. */
void descriptors_open(lua_State *L);
/* Pushes nil and a name such as "EAGAIN" for a negative value. */
int call_push_error(lua_State *L, int64_t value);
/* Pushes a descriptor of the component that answered. */
descriptor_handle *call_push_descriptor(lua_State *L, int32_t number);
/* Functions for `finish`: push true, the value of the answer, its descriptor, or two descriptors.
 * */
int call_push_true(lua_State *L, const call_asked *asked, const dasim_call *reply,
                   const char *text);
int call_push_value(lua_State *L, const call_asked *asked, const dasim_call *reply,
                    const char *text);
int call_push_opened(lua_State *L, const call_asked *asked, const dasim_call *reply,
                     const char *text);
int call_push_pair(lua_State *L, const call_asked *asked, const dasim_call *reply,
                   const char *text);
/* For `take`: argument 2 is the maximum number of bytes to read. */
void call_take_count(lua_State *L, call_asked *asked);
/* For `take`: argument 2 is true or false. */
void call_take_switch(lua_State *L, call_asked *asked);

/* The descriptor at `index` of the stack, or NULL. */
const descriptor_handle *descriptor_at(lua_State *L, int index);
/* Fails if the running process cannot have the descriptor: processes of the scenario share the
 * variables of Lua, but not their descriptors. */
void check_family(lua_State *L, const descriptor_handle *d, const char *method);
/* A string; an error if it is too long for a call. */
const char *take_bytes(lua_State *L, int index, const char *method, size_t *size);

/* For `finish`, if a pipe can be broken: SIGPIPE has its effect. */
int call_push_written(lua_State *L, const call_asked *asked, const dasim_call *reply,
                      const char *text);

/* ---------------------------------------------------------------------- process_life.c */

/* Effect of SIGPIPE; for a function, its reference plus SIGNAL_HANDLERS. */
enum { SIGNAL_DEFAULT, SIGNAL_IGNORE, SIGNAL_HANDLERS };

/* Releases the function that the process had before. */
void signal_set(lua_State *L, process_handle *h, int effect);
/* SIGPIPE ends the process in its current call. The summary names the line; the note does not,
 * because it is a part of the digest. */
void process_remember_sigpipe(lua_State *L, process_handle *h);
/* The process receives SIGPIPE: it ends, or pushes `value`, or nil and "EPIPE". */
int signal_broken_pipe(lua_State *L, int64_t value);

/* -------------------------------------------------------------------- process_memory.c */

/* Returns true if the value at `index` is a segment, a semaphore, ... Then the method is one of the
 * memory_ forms. Raises an error if the value is nil; it names the `expected` values. */
bool is_memory(lua_State *L, int index, const char *method, const char *expected);
/* The running process has opened an object by its name; see objects.c. */
void objects_note(lua_State *L, const call_asked *asked, const descriptor_handle *d);
/* The same for p:open(), before it waits. */
void objects_note_pipe(lua_State *L, const call_asked *asked);
/* True if a process of the node has opened an object whose name is the text of the call. */
bool objects_have_name(const named_objects *all, uint32_t node, const call_asked *asked);
/* Forms of methods that have other forms for other arguments. */
enum {
    MEMORY_READ,
    MEMORY_WRITE,
    MEMORY_LOCK,
    MEMORY_TRY_LOCK,
    MEMORY_UNLOCK,
    MEMORY_SIGNAL,
    MEMORY_WAIT, /* of a semaphore */
    MEMORY_WAIT_CONDITION
};
enum { PIPE_READ, PIPE_WRITE, MAIL_SEND, MAIL_RECEIVE };
extern const call_form memory_forms[], pipe_forms[];

/* All other system calls. The last row is empty. */
extern const call_form pipe_methods[], memory_methods[], select_methods[], socket_methods[];
extern const luaL_Reg operation_methods[], life_methods[], asking_methods[];

#endif
