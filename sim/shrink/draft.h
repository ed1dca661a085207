/*
 * The text of a scenario, and changes of it. The file of the user stays as it is, with its
 * algorithms, properties and processes; only single values change, so that the result is as short
 * and as readable as the original.
 *
 * A path such as "workload.entries" names a key within `scenario { ... }`. Every function returns
 * a new text, for g_free(), or NULL if the text does not contain the table itself: for example if
 * `workload` is a variable.
 */
#ifndef DASIM_SHRINK_DRAFT_H
#define DASIM_SHRINK_DRAFT_H

#include <glib.h>

/* The text of the value; NULL: there is no such key, or no such table. */
char *draft_value(const char *text, const char *path);
/* The line of the key, from 1; 0: there is no such key, or no such table. */
int draft_line(const char *text, const char *path);
/* The line of `original` that has become this line of the draft; 0: the line is new or changed. */
int draft_original_line(const char *text, int line, const char *original);
/* The same for the lines in an error of the draft: "FILE:9: ..., in line 8". The result does not
 * name a line that is new or changed. */
char *draft_original_error(const char *text, const char *error, const char *file,
                           const char *original);
/* Gives the key another value; `value` is NULL: removes the key. A comment that directly
 * follows the old value disappears with it. */
char *draft_set(const char *text, const char *path, const char *value);
/* Removes the key from the first link() in `links` that has it, and this link() if it then has no
 * effect. NULL: none has it. */
char *draft_remove_from_link(const char *text, const char *key);
/* As draft_set(), for a number that can come from a parameter or a local variable: then it changes
 * there, because other values of the file can depend on it. NULL if the file computes it. */
char *draft_set_number(const char *text, const char *path, guint64 value);
/* The same for the default of param("name", default). `value`: as for --set. */
char *draft_set_param(const char *text, const char *name, const char *value);
/* Makes the values of --set the defaults. `params`: scenario_param, of the scenario that was loaded
 * with them. Never NULL. */
char *draft_with_settings(const char *text, const GArray *params);
/* Inserts lines of code after the comment at the start of the file. */
char *draft_prepend(const char *text, const char *lines);
/* Returns `code`, which calls functions of dasim, as it must be written in `scenario { ... }` of
 * this text: with `_G.delay(` if a variable of the file hides delay(). */
char *draft_calls(const char *text, const char *code);
/* The same for many pieces of code: the text, which must outlive the scope, is searched only once
 * for each name. */
typedef struct draft_scope draft_scope;
draft_scope *draft_scope_new(const char *text);
char *draft_scope_calls(draft_scope *scope, const char *code);
void draft_scope_free(draft_scope *scope);

/* Returns true if the text has several `scenario { ... }`; other functions see the first, ... */
bool draft_has_several(const char *text);
/* ... or the one in this line, which gets a comment before it. */
char *draft_choose(const char *text, int line);

/* Is the call in this line the only `scenario { ... }` of the text, and are all its keys names? */
bool draft_is_plain(const char *text, int line);

/* In `key = x and { ... } or { ... }`, other functions see no table, until this one has marked the
 * table that the scenario uses. It finds that table by loading variants of the text. Never NULL. */
typedef bool (*draft_loads)(void *context, const char *text);
char *draft_mark_alternative(const char *text, const char *key, draft_loads loads, void *context);
/* As draft_choose(), for the `scenario { ... }` that Lua evaluates; it gets no comment if it is the
 * only one. NULL: the run uses none of them, but scenario(variable). */
char *draft_choose_used(const char *text, draft_loads loads, void *context);
char *draft_without_marks(const char *text);

/* Returns true if the key can be changed, or added. */
bool draft_can_set(const char *text, const char *path);

typedef struct draft_entry {
    char *text;
    int first_line, last_line;
} draft_entry;

/* The entries of a list as they are written; empty if there is no such key. NULL: the value is
 * neither a table nor `programs { ... }`. A GArray of draft_entry, for g_array_unref().
 * In `faults`, a list { ... } stands for its entries, and indices out of order give NULL, too. */
GArray *draft_entries(const char *text, const char *path);
/* Returns true for `at(...)`, `chaos { ... }` and so on. Other entries of `faults` are computed:
 * they can be lists or nil, and their faults can come from other lines. */
bool draft_is_fault_call(const char *entry);
GArray *draft_entries_new(void); /* an empty list */

/* A fault or a process in a world without this node: those with higher IDs have moved down. NULL if
 * the text names the node, except as one of several in a group of partition(). Finds IDs where most
 * scenarios have them, as in crash(3) or { to = 3 }: only a run shows whether the text still means
 * the same. */
char *draft_remove_node(const char *text, unsigned node);

/* Replaces the comment at the start of the file. `comment`: lines that begin with "--". */
char *draft_set_comment(const char *text, const char *comment);

#endif
