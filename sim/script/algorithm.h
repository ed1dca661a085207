/*
 * Algorithms in Lua: algorithm { name = "lock", messages = { ... }, on_message = { ... }, ... }
 *
 * To the kernel such an algorithm is a module like any other: algorithm.c makes a dasim_algorithm
 * of its declaration when the scenario knows the number of nodes. The handlers of this
 * dasim_algorithm (algorithm_handlers.c) call the functions of the scenario with `me`, which stands
 * for the node: its fields are the state of the node, its methods those of dasim.h
 * (algorithm_methods.c).
 *
 * While a Lua function runs, nothing happens in the world: sends, timers and indications are kept
 * as effects, and carried out in their order when it has returned. The reason: functions that watch
 * the run are in the same Lua state, and could not be called in between.
 */
#ifndef DASIM_SCRIPT_ALGORITHM_H
#define DASIM_SCRIPT_ALGORITHM_H

#include "plugin/plugin.h"
#include "script/script.h"
#include "script/view.h"

#include <lauxlib.h>

/* What algorithm { } has read. */
typedef struct algorithm_declaration {
    dasim_algorithm algorithm; /* first member; without what depends on the number of nodes */
    int line, line_of_promises;
    int argument;          /* of algorithm{}, as a reference in Lua's registry */
    uint64_t argument_sum; /* its tables_checksum() at the call, or at that for a variant */
    shape *messages, *requests, *indications; /* records, by the index of the message */
    uint32_t message_count, request_count, indication_count;
    shape state, stable;
    int on_boot, on_any; /* functions, as references in Lua's registry; LUA_NOREF: none */
    int on_request, on_indication, on_message, on_timer, accepts; /* tables of functions by name */
} algorithm_declaration;

/* A function, and the view of its argument `m`. */
typedef struct lua_handler {
    int function, input; /* references; LUA_NOREF: none */
} lua_handler;

typedef enum effect_kind {
    EFFECT_SEND,
    EFFECT_BROADCAST,
    EFFECT_ARM,
    EFFECT_DISARM,
    EFFECT_REQUEST,
    EFFECT_INDICATE,
    EFFECT_NOTE,
    EFFECT_AGREE,
    EFFECT_FAILED_SYNC,
    EFFECT_CRASH_AT_SYNC,
    EFFECT_FAIL
} effect_kind;

typedef struct effect {
    effect_kind kind;
    uint32_t to;          /* a node; the number of a service; the line of a failed check */
    uint32_t type;        /* of the message, operation or timer */
    uint32_t size, first; /* the body: bytes from `first` on in `bytes` */
    int64_t after;        /* of a timer; EFFECT_AGREE: the value */
} effect;

/* An algorithm in the stack of a scenario. */
typedef struct lua_component {
    dasim_algorithm algorithm; /* first member: the kernel gives its address to the handlers */
    const algorithm_declaration *declaration;
    script *script;
    shape state, stable, *messages, *own_requests, *own_indications;
    shape *indications[OPERATIONS_MAX];        /* arguments of those that it can send */
    shape *requests[USES_MAX][OPERATIONS_MAX]; /* of the services below */
    const dasim_algorithm *lower[USES_MAX];    /* NULL: not there */
    lua_handler boot, any, *message, *timer;
    int *accepts; /* references of functions, by message; LUA_NOREF: always */
    lua_handler request[OPERATIONS_MAX], indication[USES_MAX][OPERATIONS_MAX];
    int me;                             /* reference */
    int message_numbers, timer_numbers; /* references of tables: number by name */
    size_t state_size, stable_size;
    /* While a handler runs: */
    dasim_node *self;
    blocks current;
    int neighbours_line;    /* where it has first read me.neighbours; 0: nowhere */
    int64_t sends_to_crash; /* the node crashes at this send, counted from 1; 0 or less: at none */
    bool crashes_at_sync;   /* instead, it crashes before its first sync */
    /* If the function is past this crash: the state at that moment, then the stable storage. */
    unsigned char *at_crash;
    GArray *effects; /* effect */
    GByteArray *bytes;
} lua_component;

bool me_has_method(const char *name);
/* Does a process wait with a method of this name? */
bool is_way_to_wait(const char *name);
#define HANDLER_CANNOT_WAIT                                                                        \
    "a handler cannot wait; start a timer with me:arm(\"name\", \"5ms\"), or continue in the "     \
    "handler of the answer"

/* The first algorithm in Lua that provides the service; NULL: none does. */
const algorithm_declaration *declaration_providing(const script *s, const char *service);
/* The declaration, if the algorithm is in Lua; else NULL. */
const algorithm_declaration *declaration_of(const script *s, const dasim_algorithm *a);
/* Makes an algorithm for the stack. `lower`: the algorithms that provide the services of `uses`.
 * `expected`: the operations as a module above declares them; NULL: no module does. */
const dasim_algorithm *component_new(lua_State *L, const algorithm_declaration *d,
                                     const dasim_algorithm *const lower[USES_MAX],
                                     const dasim_use *expected);
void component_free(lua_component *c);
extern const char *const algorithm_keys[]; /* of algorithm { ... }; ends with NULL */
/* When the file has run: the line of an algorithm{} whose tables it has changed since; 0: none. */
int algorithms_find_late_change(lua_State *L);
/* NULL: this algorithm of the stack is not in Lua. */
const lua_component *component_in_lua(const script *s, const dasim_algorithm *a);

/* The shape of fields that are declared in C. The script owns it. */
const shape *shape_in_c(lua_State *L, const dasim_message *m);
/* The shape of the argument of an operation of a component in the stack. The module can be in C. */
const shape *argument_shape(lua_State *L, uint32_t component, bool is_request, uint32_t op);
/* The same for the state or the stable storage of a module in C. */
const shape *state_shape(lua_State *L, uint32_t component, bool is_stable);
/* The same for a message. */
const shape *message_shape(lua_State *L, uint32_t component, uint32_t type);

/* The handlers of every dasim_algorithm that component_new() makes. */
void handlers_set(dasim_algorithm *a, bool is_selective);
typedef struct me_handle {
    handle head;
    lua_component *component;
} me_handle;

/* Makes `me`: its fields, and the methods that a handler can call. */
void me_open(lua_State *L, lua_component *c);
/* After a handler that has read me.neighbours: a change is an error, because it would be lost. */
void me_check_neighbours(lua_State *L, lua_component *c);
extern const luaL_Reg me_methods[];

/* The line of `key` in algorithm { ... }, or of the entry `name` of its table. `name` can be NULL.
 * If the source has no such entry, it is the line of the table around it. */
int algorithm_line(lua_State *L, const algorithm_declaration *d, const char *key, const char *name);

/* Checks, when the file has been read, that handlers change nothing outside of the state of their
 * node, and makes the tables that they use constant. */
void constants_protect(lua_State *L);

extern const language_function algorithm_functions[];

#endif
