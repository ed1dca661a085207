/*
 * The shape of the values that an algorithm in Lua declares: a state, a message, an argument.
 *
 * A shape is a tree. Its leaves are whole numbers, switches, durations, nodes and choices; its
 * branches are records, rows (one value for each node) and lists. All values of a leaf follow each
 * other in memory, also if the leaf is in the record of a list: the value of entry 3 is value
 * number 3. So each leaf is one declared field (dasim_field) for the rest of dasim, and an entry of
 * a list moves by moving one value of each leaf.
 *
 * The position of a value is the number `at` of the value within its leaf. For what is inside entry
 * i of a row or list, it is at * count + i.
 */
#ifndef DASIM_SCRIPT_SHAPE_H
#define DASIM_SCRIPT_SHAPE_H

#include "script/values.h"

#include <dasim.h>

typedef enum shape_kind {
    SHAPE_NUMBER,
    SHAPE_SWITCH,
    SHAPE_TIME,
    SHAPE_NODE,
    SHAPE_CHOICE, /* one of several names */
    SHAPE_RECORD, /* `parts` are its members */
    SHAPE_ROW,    /* a value for each node, from 0; the only part is that of its entries */
    SHAPE_LIST    /* up to `count` entries, from 1 */
} shape_kind;

typedef struct shape shape;
struct shape {
    const char *name; /* of a member of a record */
    shape_kind kind;
    dasim_type type;           /* of a leaf */
    uint32_t offset, stride;   /* of a leaf: its value number `at` is at offset + at * stride */
    int64_t initial;           /* of a leaf */
    bool by_node;              /* of a leaf: it has one value for each node */
    bool is_sender;            /* of a leaf: `from`, which a list of messages adds to its entries */
    bool has_union;            /* of a record in C: some members share their bytes */
    const char *const *values; /* the names of a choice; ends with NULL */
    uint32_t count;            /* of members, or of entries */
    shape *parts;
    /* Of a list: a leaf, how many entries are in use. The others are 0. NULL: all are in use, as in
     * an array of a module in C. */
    shape *used;
    const shape *as_long_as; /* of a list in C: an earlier one with the same `used`; NULL: none */
    const char *row_length;  /* of a row in C: the member that has its length; NULL: none */
    const char *message;     /* of a list whose entries are messages, until shape_complete() */
    int line;                /* in which such a list is declared */
    /* How often each such value was replaced, or has moved in its list: older views of it are no
     * longer valid. Value `at` has the counter `at & moves_mask`. NULL: the shape has no views. */
    uint32_t *moves;
    uint32_t moves_mask;
    int metatable; /* of views of such a value; see view.c */
    shape *alone;  /* of a list: the shape of an entry that was copied from it, and its size */
    uint32_t alone_size;
};

static inline bool shape_is_leaf(const shape *s)
{
    return s->kind <= SHAPE_CHOICE;
}

/* The length of `parts`. */
static inline uint32_t shape_part_count(const shape *s)
{
    return s->kind == SHAPE_RECORD ? s->count : s->parts != NULL;
}

/* Reads the table at `index`, whose keys are the members of a record; nil has none. A member is a
 * default value, per_node(...), list(...), one_of(...), or another record. `has_text`: [1] can be a
 * string, the text of a message. The shape belongs to the scenario. */
void shape_take_record(lua_State *L, int index, const location *p, const char *name, bool has_text,
                       shape *out);
/* Finishes a shape when the number of nodes is known. `messages` are records, for lists of
 * messages; their entries have the additional member `from`. */
void shape_complete(lua_State *L, shape *s, uint32_t nodes, const shape *messages, uint32_t count);
/* A copy with members and entries of its own. */
void shape_copy(lua_State *L, const shape *from, shape *to);

/* Gives each leaf its place in a block, and returns the size of the block. */
uint32_t shape_lay_out(lua_State *L, shape *s);
/* Declares the leaves as fields, with the names of members joined: log_term. */
const dasim_field *shape_fields(lua_State *L, const shape *s);
/* The shape of the fields that a module in C declares for a message or an operation. Values that do
 * not fit into its size are left out. The field with the length of a list is not a member, as in an
 * algorithm in Lua. */
void shape_of_fields(lua_State *L, const dasim_message *m, uint32_t nodes, uint32_t resources,
                     shape *out);

int64_t leaf_get(const shape *leaf, const unsigned char *block, uint32_t at);
void leaf_set(const shape *leaf, unsigned char *block, uint32_t at, int64_t value);

/* The number of members or entries that a value has: at most `count`, whatever its bytes are. */
uint32_t shape_length(const shape *s, const unsigned char *block, uint32_t at);
/* Does nothing if the value always has `count` members or entries. */
void shape_set_length(const shape *s, unsigned char *block, uint32_t at, int64_t length);

/* The member of a record; NULL: there is none. */
const shape *shape_member(const shape *of, const char *name);

/* Does a one_of() anywhere in the shape have this name? */
bool shape_has_choice(lua_State *L, const shape *s, const char *name);

/* `count` values from `at` on are replaced: views of them and their parts are no longer valid. */
void shape_replaced(const shape *s, uint32_t at, uint32_t count);

/* The units for sandbox_charge() to write, copy or compare a whole value; 0 if it is small. */
uint64_t shape_cost(const shape *s);

/* Writes the initial values, or zeros. */
void shape_fill(const shape *s, unsigned char *block, uint32_t at);
void shape_clear(const shape *s, unsigned char *block, uint32_t at);
/* Sets all bits of the value. */
void shape_mark(const shape *s, unsigned char *block, uint32_t at);
/* Copies a value. Both shapes come from the same declaration. */
void shape_assign(lua_State *L, const shape *to, unsigned char *to_block, uint32_t to_at,
                  const shape *from, const unsigned char *from_block, uint32_t from_at);
/* Returns true if a scenario sees the same values in both. The member `from`, which a message gets
 * in a list, counts only if both have it. */
bool shape_equal(lua_State *L, const shape *a, const unsigned char *a_block, uint32_t a_at,
                 const shape *b, const unsigned char *b_block, uint32_t b_at);

/* Adds per_node, list, one_of and nobody to the table on top of the stack. */
void shapes_open(lua_State *L);
void push_nobody(lua_State *L);
bool is_nobody(lua_State *L, int index);

#endif
