/*
 * Values of the language as C reads them: handles (the values that crash(), exponential(), ...
 * return), the location of a value, functions that read a value of one type, and tables
 * whose keys are checked. If a value is wrong, these functions do not return, but raise a Lua error
 * with the text "FILE:LINE: message".
 */
#ifndef DASIM_SCRIPT_VALUES_H
#define DASIM_SCRIPT_VALUES_H

#include "base/sample.h"
#include "script/units.h"

#include <glib.h>
#include <lua.h>

/* ---------------------------------------------------------------------------------- handles */

typedef enum handle_kind {
    HANDLE_QUANTITY,
    HANDLE_DISTRIBUTION,
    HANDLE_MATRIX,
    HANDLE_TOPOLOGY,
    HANDLE_LINK,
    HANDLE_WORKLOAD,
    HANDLE_STEP,
    HANDLE_COMPONENT,
    HANDLE_TARGET,
    HANDLE_ACTION,
    HANDLE_NTH,
    HANDLE_FAULT,
    HANDLE_PROCESS,
    HANDLE_DESCRIPTOR,
    HANDLE_SCENARIO,
    HANDLE_SHAPE,
    HANDLE_NOBODY,
    HANDLE_VIEW,
    HANDLE_ME,
    HANDLE_KINDS
} handle_kind;

/* The first member of every handle. A handle is a full userdata that Lua owns. */
typedef struct handle {
    handle_kind kind;
    int line; /* of the call that made it */
} handle;

typedef struct quantity_handle {
    handle head;
    quantity quantity;
} quantity_handle;

typedef struct distribution_handle {
    handle head;
    dimension dimension; /* DIMENSION_NUMBER: all values are 0 */
    distribution distribution;
} distribution_handle;

/* Pushes a zeroed handle of `size` bytes. */
void *handle_new(lua_State *L, handle_kind kind, size_t size);
/* Returns NULL if the value is no such handle. */
void *handle_at(lua_State *L, int index, handle_kind kind);
void quantity_push(lua_State *L, quantity q);
/* Is the value at `index` a quantity, and that at `other` the same as a string or as the number
 * 0? */
bool quantity_is_written_as(lua_State *L, int index, int other);
/* Pushes the metatable that all handles of a kind share. */
void handle_metatable(lua_State *L, handle_kind kind);
/* Creates the metatables, and adds `ms`, `ppm`, ... to the table on top of the stack. */
void handles_open(lua_State *L);

/* ----------------------------------------------------------------------------------- errors */

/* The line of the scenario that is executed now. */
int line_of_caller(lua_State *L);

/* Raises "FILE:LINE: message" in one line of at most 1,000 bytes. */
[[noreturn]] void fail_at(lua_State *L, int line, const char *format, ...) G_GNUC_PRINTF(3, 4);

/* "; did you mean 'x'?" or "". */
const char *did_you_mean(const char *found, const char *const *names, char buffer[96]);

/* The value for a message: "5mss" in quotes, 5, a table, a distribution. */
const char *describe(lua_State *L, int index, char buffer[128]);
/* `text` in quotes, truncated, without control characters. */
const char *quote(const char *text, size_t size, char buffer[128]);

/* ----------------------------------------------------------------------------------- tables */

/* A table of the scenario whose keys are checked. */
typedef struct reader {
    lua_State *L;
    int table;        /* absolute index on the stack */
    int line;         /* of the call to which it belongs */
    size_t inside;    /* its position in the source; SOURCE_NOWHERE if unknown */
    const char *name; /* "links", for messages; borrowed */
} reader;

/* The location of a value, for messages: an entry of a table or an argument of a call. Its line is
 * computed only for an error. */
typedef struct location {
    const reader *table; /* NULL: argument */
    const char *name;    /* key; name of the function */
    size_t number;       /* of the argument; of the list entry (name NULL) */
    int line;            /* of the call; 0 for an argument: the line that is executed now */
} location;

/* For a table whose keys the scenario chooses, such as `messages`. `name`: for errors. */
reader reader_of_any_keys(lua_State *L, int index, const location *p, const char *name);
/* The line of this key of the table. */
int reader_line(const reader *r, const char *key);

int location_line(lua_State *L, const location *p);
location argument_of(lua_State *L, const char *function, int number);

/* Names the location as the user wrote it: links.latency, argument 1 of crash(). */
const char *location_words(const location *p, char words[160]);

/* "wrong number of arguments; write <example>". */
[[noreturn]] void fail_count(lua_State *L, const char *example);

/* An error if the scenario has no such node: "<where>: there is no node 7; the nodes are 0 to 4".
 * */
void check_node(lua_State *L, int line, const char *where, uint32_t node);

/* "<location> is <value>, but must be <text><hint>". */
[[noreturn]] void fail_value(lua_State *L, int index, const location *p, const char *hint,
                             const char *format, ...) G_GNUC_PRINTF(5, 6);

/* The table at `index`, an argument of `function`; an error if it is no table. `keys`: all allowed
 * keys, NULL-ended; `lists`: list entries are allowed, too. */
reader reader_of_argument(lua_State *L, int index, const char *function, const char *const *keys,
                          bool lists);
/* The same for a table that is a value in another table. It must stay on the stack. */
reader reader_of_value(lua_State *L, int index, const location *p, const char *const *keys,
                       bool lists);
/* Pushes the value of `key`. If it is nil, returns false and pushes nothing. */
bool reader_get(const reader *r, const char *key, location *p);
/* The same, but raises an error with `example` if it is nil. */
void reader_need(const reader *r, const char *key, const char *example, location *p);
/* List entry number 1, 2, ... */
bool reader_entry(const reader *r, size_t number, location *p);

/* ----------------------------------------------------------------------------------- values */

/* These functions return the value at `index` and do not change the stack. Bounds are inclusive. */
int64_t take_integer(lua_State *L, int index, const location *p, int64_t min, int64_t max);
/* Accepts numbers without a unit only if they are 0. */
int64_t take_quantity(lua_State *L, int index, const location *p, dimension d, int64_t min,
                      int64_t max);
int64_t take_duration(lua_State *L, int index, const location *p);     /* 0 or more */
uint64_t take_probability(lua_State *L, int index, const location *p); /* 0 .. 100 % */
bool take_switch(lua_State *L, int index, const location *p);
/* Returns the index in `choices` (NULL-ended). */
size_t take_choice(lua_State *L, int index, const location *p, const char *const *choices);
/* Any string. It belongs to Lua. */
const char *take_text(lua_State *L, int index, const location *p);
/* Use it instead of lua_tostring(). Its caller will probably read the whole string, so a long one
 * counts for the limit of instructions. */
const char *string_at(lua_State *L, int index);
/* A string that ends with its first zero byte: dasim would ignore the rest of any other. */
bool is_text(lua_State *L, int index);
/* A distribution, or a quantity, which stands for fixed(). Unless `negative` is set, negative
 * values are errors, and random values are at least 0. */
void take_distribution(lua_State *L, int index, const location *p, dimension d, bool negative,
                       distribution *out);

/* The same for a key of a table. If the key is missing, *value does not change. */
void read_integer(const reader *r, const char *key, int64_t min, int64_t max, int64_t *value);
void read_duration(const reader *r, const char *key, int64_t *value);
void read_probability(const reader *r, const char *key, uint64_t *value);
void read_switch(const reader *r, const char *key, bool *value);
bool read_distribution(const reader *r, const char *key, dimension d, bool negative,
                       distribution *value);

/* Can __index of the table give anything but methods? A function with one of the names in `keys`
 * (NULL: there are none) is a value, too. */
bool table_inherits_values(lua_State *L, int index, const char *const *keys);
/* Raises an error if the table has __index: its values would be lost without a word. */
void table_refuse_inherited(lua_State *L, int index, int line, const char *name);
/* The same, but it may have a class with methods. */
void table_refuse_hidden_values(lua_State *L, int index, int line, const char *name);
/* Returns a reference to a copy of a table that is read later: a loop can use the same table again
 * with other values. */
int table_keep_copy(lua_State *L, int index);

#endif
