/*
 * Reads a Lua source token by token, for messages that name a line or a likely mistake. The source
 * can have any bytes and any syntax errors. Offsets count bytes from 0; lines count from 1.
 */
#ifndef DASIM_SANDBOX_LUA_TOKENS_H
#define DASIM_SANDBOX_LUA_TOKENS_H

#include <stddef.h>

typedef struct source {
    const char *text;
    size_t size;
    /* The bytes that searches can still read; NULL: no limit. A scenario can cause any number of
     * searches. At 0, they find no table and no entry, and source_assigns(), source_defines() and
     * the like return true: errors name the line of the call, and doubtful code is accepted. */
    size_t *budget;
} source;

typedef struct source_token {
    size_t at, size;
    bool is_name, is_string, is_number; /* otherwise, the token is `==` or one character */
} source_token;

bool is_lua_keyword(const char *word);

/* Returns true if the budget is 0. */
bool source_is_spent(const source *s);
/* Offset after a byte order mark and a first line for the shell (#!), if there are any. */
size_t source_start(const source *s);
/* Offset of the first character from `at` on that is no blank and in no comment. */
size_t source_skip_blank(const source *s, size_t at);
/* Line of an offset. */
int source_line(const source *s, size_t offset);
/* Offset of a line; the size of the source if it has fewer lines. */
size_t source_line_start(const source *s, int line);

/* Reads the next token from `at` on. Returns false at the end of the source. */
bool next_token(const source *s, size_t at, source_token *t);
/* Is the token this name, number or sign? A string never is. `texts` ends with NULL. */
bool token_is(const source *s, const source_token *t, const char *text);
bool token_is_any(const source *s, const source_token *t, const char *const *texts);
/* Is the token a string with this text between its quotation marks? */
bool token_is_text(const source *s, const source_token *t, const char *text);
/* Do the two tokens have the same characters? */
bool tokens_are_equal(const source *s, const source_token *a, const source_token *b);
/* Is the token a name before `=`? */
bool token_is_assigned(const source *s, const source_token *name);
/* Is the token the dot or colon before a field or method? `..` is two tokens. */
bool token_selects(const source *s, const source_token *t);
/* Is the token `{`, `,` or `;`? */
bool token_precedes_entry(const source *s, const source_token *t);
/* Returns 1 if the token opens a bracket or a block, -1 if it closes one, and otherwise 0. */
int token_depth_change(const source *s, const source_token *t);

#endif
