/*
 * The beginnings of private structures of Lua, for what none of its functions returns. They repeat
 * lobject.h and lstate.h, and are the same in all versions of Lua 5.4.
 */
#ifndef DASIM_SANDBOX_LUA_LAYOUT_H
#define DASIM_SANDBOX_LUA_LAYOUT_H

#include <lua.h>
#include <stddef.h>
#include <stdint.h>

/* TValue */
typedef struct lua_value {
    union {
        double number;
        lua_Integer integer;
        void *pointer;
        lua_CFunction function;
    } as;
    unsigned char type;
} lua_value;

#define TYPE_INTEGER LUA_TNUMBER
#define TYPE_FLOAT (LUA_TNUMBER | 1 << 4)
#define TYPE_C_FUNCTION (LUA_TFUNCTION | 1 << 4) /* without upvalues */
#define TYPE_C_CLOSURE (LUA_TFUNCTION | 2 << 4 | 1 << 6)
#define TYPE_TABLE (LUA_TTABLE | 1 << 6)
#define TYPE_USERDATA (LUA_TUSERDATA | 1 << 6)
#define EVENT_MODE 3  /* TM_MODE in ltm.h */
#define EVENT_EQUAL 5 /* TM_EQ */
#define EVENT_CALL 23 /* TM_CALL */

/* Node: an entry in the hash part of a table. Entries whose keys collide form a chain. */
typedef struct table_node {
    double value;
    unsigned char type, key_type;
    int next; /* distance to the next entry of the chain; 0: this is the last one */
    uint64_t key;
} table_node;

/* Table. `limit` is the length of the sequence; its allocated size can be twice as large. */
typedef struct lua_table {
    void *next;
    unsigned char type, marked, flags, log_size;
    unsigned limit;
    void *sequence;
    table_node *nodes, *last_free;
    struct lua_table *metatable;
} lua_table;

/* A bit of `flags` that Lua 5.4 neither uses nor clears; see object_keys.c. */
#define TABLE_HAS_OBJECT_KEYS (1 << 6)

/* Udata */
typedef struct lua_userdata {
    void *next;
    unsigned char type, marked;
    unsigned short value_count;
    size_t size;
    struct lua_table *metatable;
} lua_userdata;

/* CallInfo */
typedef struct lua_call {
    lua_value *function; /* its registers follow it */
    lua_value *top;
    struct lua_call *previous, *next;
    const uint32_t *next_instruction; /* only in a call of a Lua function */
} lua_frame;

/* lua_State */
typedef struct lua_thread {
    void *next;
    unsigned char type, marked, status, allows_hook;
    unsigned short frame_count;
    lua_value *top;
    void *shared;
    lua_frame *frame;
} lua_thread;

/* Proto */
typedef struct lua_code {
    void *next;
    unsigned char type, marked, parameter_count, has_varargs, register_count;
    int sizes[7], first_line, last_line;
    const lua_value *constants;
} lua_code;

/* LClosure */
typedef struct lua_closure {
    void *next;
    unsigned char type, marked, upvalue_count;
    void *gray;
    const lua_code *code;
} lua_closure;

/* UpVal: a variable of closures. lua_upvalueid() returns its address. */
typedef struct lua_variable {
    void *next;
    unsigned char type, marked;
    const lua_value *value; /* on a stack, while the call that has declared it lasts */
} lua_variable;

#endif
