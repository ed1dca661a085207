/*
 * Declarations that the files of views share.
 */
#ifndef DASIM_SCRIPT_VIEW_INTERNAL_H
#define DASIM_SCRIPT_VIEW_INTERNAL_H

#include "script/view.h"

typedef struct view {
    handle head;
    const shape *shape;
    uint32_t at;
    block_kind block;
    const blocks *current;
    const shape *list; /* the view is an entry of this list; NULL: it is not */
    uint32_t entry;    /* its `at` in the list */
    uint32_t moves;    /* of this entry when the view was made */
    uint32_t version;  /* `moves` of the value when the view was made */
    unsigned char *own;
    alignas(8) unsigned char bytes[];
} view;

/* NULL if the value is no view. */
view *view_at(lua_State *L, int index);
/* The block in which the value of a view is. */
unsigned char *view_bytes(lua_State *L, const view *v);
unsigned char *view_bytes_to_change(lua_State *L, const view *v);
/* Pushes a part of the value that `from` (at index 1) refers to. */
void view_push_part(lua_State *L, const view *from, const unsigned char *bytes, const shape *part,
                    uint32_t at);
void leaf_push(lua_State *L, const shape *s, const unsigned char *bytes, uint32_t at);
/* Pushes a copy of an entry that does not change when the list does. */
void view_push_copy(lua_State *L, const view *list, const unsigned char *bytes, uint32_t at);

/* The name of a value, for messages. */
const char *shape_words(const shape *s);
/* "NAME is VALUE, but must be EXPECTED". */
[[noreturn]] void value_refuse(lua_State *L, int index, const char *name, const char *hint,
                               const char *format, ...) G_GNUC_PRINTF(5, 6);
[[noreturn]] void list_fail_full(lua_State *L, const char *name, const shape *s);
/* The value at `index` for a leaf. */
int64_t leaf_take(lua_State *L, int index, const char *name, const shape *s, uint32_t nodes);

/* Checks the arguments of count(). */
bool count_has_test(lua_State *L);
/* Replaces the function of count() and a value, on top of the stack, by the result of the call. */
bool count_passes_test(lua_State *L);

/* Lists. */
/* The entries, counted from 0, that the arguments of sub() select from a list with `used`
 * entries. */
void list_range_of_sub(lua_State *L, uint32_t used, uint32_t *from, uint32_t *until);
uint32_t list_used(const view *v, const unsigned char *bytes);
int list_get(lua_State *L);
int list_set(lua_State *L);
int list_length(lua_State *L);
int list_add(lua_State *L);
int list_remove(lua_State *L);
int list_sub(lua_State *L);
int list_copies(lua_State *L);
int list_copy(lua_State *L);
int list_find(lua_State *L);

#endif
