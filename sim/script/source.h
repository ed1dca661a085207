/*
 * Finds the position of a table entry in the source of a scenario, so that an error can name its
 * line, and so that sim/shrink can change it. These functions read tokens, not the grammar. If they
 * do not find the entry, the error names the line of the call.
 */
#ifndef DASIM_SCRIPT_SOURCE_H
#define DASIM_SCRIPT_SOURCE_H

#include "sandbox/lua_tokens.h"

enum { SOURCE_BUDGET = 1 << 24 };

#define SOURCE_NOWHERE ((size_t)-1)

/* Offset after the '{' of the first `name {` or `name({` on `line` (from 1) or a later line;
 * SOURCE_NOWHERE if there is none. */
size_t source_table(const source *s, int line, const char *name);

/* Returns true if `line` contains `name.` and something: the scenario uses a member of `name`. */
bool source_has_member(const source *s, int line, const char *name);
/* The same if this member is called: `name.member {` or `name.member(`. `member` gets its name,
 * or "" if there is none or if it is too long. */
bool source_calls_member(const source *s, int line, const char *name, char member[64]);
/* Returns true if `line` contains `name(`. */
bool source_calls(const source *s, int line, const char *name);
/* The same for `name "text"`. */
bool source_calls_with_string(const source *s, int line, const char *name);
/* Returns true if `line` ends with `// name`. */
bool source_ends_with_division(const source *s, int line, const char *name);
/* Returns true if an entry in `line` begins with `name: ` or `name:other {`. Lua reads a method. */
bool source_has_key_with_colon(const source *s, int line, const char *name);
/* Finds FUNCTION(name) in the line, and copies FUNCTION; false: the line does not contain that. */
bool source_finds_call(const source *s, int line, const char *name, char function[64]);

/* `inside` is the result of source_table() or source_inside(). Returns the offset of the value of
 * `key = value` (a numeric key is "[7]"), or of list entry `index` (from 1). */
size_t source_key(const source *s, size_t inside, const char *key);
size_t source_entry(const source *s, size_t inside, size_t index);
/* The same if the entry at this offset has the key. */
size_t source_value(const source *s, size_t entry, const char *key);

/* Offset after the '{' if the value at `offset` is a table constructor. */
size_t source_inside(const source *s, size_t offset);

/* The same if the value is a call such as `lock_clients { ... }` or `mutex.raymond({ ... })`. */
size_t source_inside_call(const source *s, size_t offset);

/* The next entry of a table, or argument of a call, from `*at` on, with its key. Moves `*at` after
 * it. Returns false at the end; then `begin` is the offset of the closing bracket. */
bool source_next_entry(const source *s, size_t *at, size_t *begin, size_t *end);

typedef struct repeated_key {
    size_t at, size;  /* of its name; the second one if both entries have a name */
    size_t other;     /* offset of the other entry */
    bool is_position; /* the other entry has no key: { [1] = a, b } */
} repeated_key;

/* Finds the first key that a table constructor has twice, as in { a = 1, a = 2 }. */
bool source_repeated_key(const source *s, repeated_key *found);
/* Offset of the first string or number that ends a condition after `or`, as in
 * `if role == "a" or "b" then`; SOURCE_NOWHERE if there is none. */
size_t source_or_constant(const source *s);
/* Offset of the first argument or value in brackets that consists of two strings or numbers with
 * `and` or `or`, as in crash(0 and 1); SOURCE_NOWHERE if there is none. */
size_t source_joined_constants(const source *s);
/* Offset of the first table.unpack(...) that is not the last argument or entry of its list, so that
 * Lua keeps only one of its values; SOURCE_NOWHERE if there is none. */
size_t source_cut_unpack(const source *s);
/* Offset of the comma in the first `local NAME = 0,5`; SOURCE_NOWHERE if there is none. */
size_t source_number_with_comma(const source *s);
/* Offset of the first `not` in `not a == b` or `not a ~= b`, unless b is a field, true or false,
 * or a or b begins with `not`; SOURCE_NOWHERE if there is none. */
size_t source_not_before_comparison(const source *s);
/* Offset of the first loop that counts down without a step: `for i = 4, 0 do`, `for i = #t, 1 do`
 * or `for i = n - 1, 0 do`; SOURCE_NOWHERE if there is none. */
size_t source_countdown(const source *s);
/* Finds the next `for ... in pairs(me.FIELD) do n = n + 1 end` from `*at` on, copies FIELD, and
 * moves `*at` after it. */
bool source_next_counting_loop(const source *s, size_t *at, char field[64]);
/* Returns true if the source contains `name =`: as a key, a field or a variable. */
bool source_assigns(const source *s, const char *name);
/* Returns true if it contains `run =` only once, and a module follows: run = mutex.raymond {. */
bool source_runs_one_module(const source *s);
/* The same as source_assigns() if the value is a string that begins with a digit: name = "5ms". */
bool source_assigns_quantity(const source *s, const char *name);
/* Returns true if it assigns this name at more than one place, also in a list. */
bool source_assigns_again(const source *s, const char *name);
/* Returns true if it assigns `table.field`, also in a list: `table.field, other.x = ...`.
 * If `table` is NULL, any table except `me` counts. */
bool source_assigns_field(const source *s, const char *table, const char *field);
/* Returns true if it can give this field of a table other than `me` a text that is not written in
 * the source: { field = f(x) }, t.field = a .. b. */
bool source_computes_field(const source *s, const char *field);
/* Returns true if it contains `list[name`, or `for name,`: a loop with this key and a value. */
bool source_uses_as_index(const source *s, const char *name, const char *list);
/* Returns true if it contains `list[i] = name`, always with the same list. `list[#list + 1]` does
 * not count. */
bool source_fills_one_list(const source *s, const char *name);
/* Returns true if the source compares a value with this number, or a loop ends at it. */
bool source_counts_to(const source *s, unsigned number);
/* The first `n = n + 1` that `n = n - 1` follows in the same block, without a call between them in
 * which another process can run, if all increments of `n` are like this.
 * SOURCE_NOWHERE: there is none. */
size_t source_unseen_count(const source *s);
/* Returns true if it seems to have a quorum that is written for this number of nodes, as in
 * `acks >= 3`, or in `me.nodes - F` after `local F = 2`. */
bool source_has_fixed_quorum(const source *s, unsigned nodes);
/* Returns true if this string is in the source at another place than after ==, ~= or find. */
bool source_makes_text(const source *s, const char *text);
/* The same, but not after `return` either, where a property has its reason. */
bool source_can_declare_text(const source *s, const char *text);
/* The same if it is after == or ~=. */
bool source_compares_text(const source *s, const char *text);
/* Finds the next `variable == "text"` or `variable ~= "text"` from `*at` on, copies the text, which
 * is cut if it is long, and moves `*at` after it. A field is no variable. */
bool source_next_text_of_variable(const source *s, size_t *at, char text[64]);
/* Returns true if `line` has this name without a call, and the source uses a variable of this name
 * only in calls and comparisons. */
bool source_only_compares(const source *s, int line, const char *name);
/* Returns true if `line` has `= name` or `= ..., name`, and no comparison with nil after it. The
 * `=` can be in the line before. */
bool source_assigns_call(const source *s, int line, const char *name);
/* Returns true if this name is in the source, outside of strings and comments. */
bool source_mentions(const source *s, const char *name);
/* The same for this name after `.` or `:`. */
bool source_mentions_member(const source *s, const char *name);
/* Returns true if the source can read a variable of this name, also through _G or _ENV. */
bool source_reads(const source *s, const char *name);
/* The offset of `function name(`, if no other place can read this name; else SOURCE_NOWHERE. */
size_t source_unread_function(const source *s, const char *name);

typedef struct source_variable {
    char name[64];
    char maker[64]; /* its value begins with `maker(`, `maker {` or `{ maker(`; "": it does not */
    size_t at;
    bool is_local;
} source_variable;

/* Finds the next `local name` or statement `name = ...` from `*at` on. Moves `*at` after it. */
bool source_next_variable(const source *s, size_t *at, source_variable *found);
typedef struct missing_key {
    char name[64], meant[64];
    size_t at;
} missing_key;

/* The variable is a table { key = ... } that the source uses only as `variable.key`. Finds the
 * first key that it reads, that the table never gets, and that resembles one of its keys. */
bool source_missing_key(const source *s, const source_variable *v, missing_key *found);
/* The variable is a table { key = ... } of which the source reads `variable[...]`, with this
 * parameter as the key. It has the key `usual`, but not `chosen`, which is nowhere in the source.
 * `found` is this key. */
bool source_missing_choice(const source *s, const source_variable *v, const char *param,
                           const char *usual, const char *chosen, missing_key *found);
/* Finds the next one_of() from `*at` on that can have this name, and moves `*at` after it. `key` is
 * that of the table entry whose value it is; "": not known. */
bool source_next_choice(const source *s, size_t *at, const char *name, char key[64]);
/* Returns true if it contains `name = function`, `function name(` or `function object:name(`. */
bool source_defines(const source *s, const char *name);
/* Returns true if a local variable or a parameter of this name is visible at `offset`. */
bool source_has_local(const source *s, size_t offset, const char *name);

typedef struct source_name {
    char text[64]; /* "": it is longer */
    size_t at;
    bool is_visible;    /* at the use */
    bool is_near_local; /* declared with `local` in the file, or in a function around the use */
} source_name;

/* Finds the variables, functions and parameters that the source declares, in their order. The use
 * is the first name `used` in `line`. Returns their count. */
size_t source_names(const source *s, int line, const char *used, source_name *found,
                    size_t count_max);

/* Finds the last functions up to `line` that have a parameter `name`. Returns true if the source
 * calls one of them without the variable of this name as an argument. */
bool source_passes_other(const source *s, int line, const char *name);
/* Moves `*at` to the next `name(` that is no method or field. Returns the size of the name; 0:
 * there is none. */
size_t source_next_call(const source *s, size_t *at);
/* The same for the next string in long brackets. The size includes the brackets. */
size_t source_next_long_string(const source *s, size_t *at);

/* Offset of the default in `param("name", default)`; SOURCE_NOWHERE if there is no such call. */
size_t source_param(const source *s, const char *name);

/* The first paragraph of the comment at the start of the source, without dashes, in one line; "" if
 * there is none. The caller frees it with g_free(). */
char *source_question(const source *s);

#endif
