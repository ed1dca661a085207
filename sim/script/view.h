/*
 * What Lua sees of a value that has members or entries: me.votes, me.log[3], a message. A view does
 * not contain the value but refers to it, so an assignment changes the state of the node.
 */
#ifndef DASIM_SCRIPT_VIEW_H
#define DASIM_SCRIPT_VIEW_H

#include "script/shape.h"

typedef enum block_kind {
    BLOCK_STATE,  /* of the node whose handler runs */
    BLOCK_STABLE, /* its stable storage */
    BLOCK_INPUT,  /* the message or the argument that it handles; cannot be changed */
    BLOCK_OWN     /* a copy: bytes of the view, or of the view that contains it */
} block_kind;

/* The blocks of the handler that runs. */
typedef struct blocks {
    unsigned char *of[BLOCK_OWN];
    uint32_t nodes;
    uint32_t sender; /* m.from */
    bool only_reads; /* the function is one of `accepts` */
} blocks;

/* Raises an error if a function of `accepts` runs. `attempt`: "change the state". */
void refuse_in_accepts(lua_State *L, const blocks *current, const char *attempt);

/* Creates the metatables for views of this shape and of its parts. `current` must live as long as
 * the scenario. */
void view_prepare(lua_State *L, shape *s, const blocks *current);

/* Pushes the value: a leaf as number, text, ...; others as a view. */
void value_push(lua_State *L, const blocks *current, block_kind block, const shape *s, uint32_t at);
/* Pushes a copy of the value: records, rows and lists are tables. To read a field that a record
 * does not have is an error. */
void value_push_copy(lua_State *L, const shape *s, const unsigned char *bytes, uint32_t at);
/* SANDBOX_CHECK_LIST of values whose indices are nodes or resources. */
int value_refuse_as_list(lua_State *L);
/* Argument 1 is a copy of a list or a row, and is compared with the number or string in argument 2.
 * Raises an error, unless that can be a mark for "no list yet", such as 0, -1 or "none". */
void value_check_equal_to_scalar(lua_State *L);
/* For the metatable on top of the stack: <, + and - fail, and say what to write instead. */
void value_refuse_arithmetic(lua_State *L);
/* Gives the table on top of the stack this check, and the operators and methods of a copy of a row.
 * `has_nodes`: its values are nodes or nobody. */
void value_mark_from_zero(lua_State *L, bool has_nodes);
/* The same for a field with values per page. It removes the values from index `pages` on. */
void value_mark_per_page(lua_State *L, bool has_nodes, uint32_t pages);
/* The same for a list. */
void value_mark_list(lua_State *L);
/* __eq of a table that is compared by its entries. */
int value_records_are_equal(lua_State *L);
/* __tostring of views and copies: "{3, 1}", "{term = 2, value = 7}". The text is complete, because
 * scripts compare such texts and use them as keys. */
int value_as_text(lua_State *L);
/* __index of such a list. It gives only methods. */
int value_get_missing_of_list(lua_State *L);
/* What kind of value a view refers to, for messages: "a list". */
const char *view_words(lua_State *L, int index);
/* False if the value is no view, or refers to a field that was replaced. */
bool view_is_valid(lua_State *L, int index);
/* Writes the value at `index`. `name`: for messages. Missing fields get their defaults. */
void value_store(lua_State *L, int index, const char *name, const shape *s, unsigned char *bytes,
                 uint32_t at, uint32_t nodes);
/* The same for an assignment: the new value can refer to the old one, as in me.log = { me.log[2],
 * me.log[1] }. Afterwards, views of the old value are no longer valid. */
void value_replace(lua_State *L, int index, const char *name, const shape *s, unsigned char *bytes,
                   uint32_t at, uint32_t nodes);
/* Fails if the table or view has other numbers as keys than 1, 2, ... `name`: for messages. */
void value_require_list(lua_State *L, int index, const char *name);
/* Two lists of a module in C can have one field for their length. Fails unless `list`, which was
 * just written, has the `length` that `other` had before. */
void list_check_length(lua_State *L, const shape *list, const unsigned char *bytes, uint32_t at,
                       const shape *other, uint32_t length);

/* Returns true for the values that a reader can take for false, although Lua does not: a number or
 * a duration, which can be 0, nobody, and a method that is not called. */
bool is_no_condition(lua_State *L, int index);
/* Fails because a function has returned the value on top of the stack instead of true or false. */
[[noreturn]] void refuse_as_condition(lua_State *L, int line, const char *function);

/* Pushes a table with the number of each member by its name. */
void names_push(lua_State *L, const shape *of);
/* "the state has no field 'tiem'; did you mean 'time'?" `key`: index of the wrong name;
 * `more`: a name that is no member, but could have been meant; NULL: none. */
[[noreturn]] void record_fail(lua_State *L, const shape *of, int key, const char *more);

/* The value at `index` as a list of nodes: a node, a table or list of nodes, a row of switches (the
 * nodes whose switch is on), all(). Pushes a userdata that contains them. */
const uint32_t *nodes_of_value(lua_State *L, int index, const char *name, const blocks *current,
                               uint32_t *count);

#endif
