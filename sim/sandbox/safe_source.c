/*
 * Checks a source before the parser reads it: it must be text, and parsing must not take too long.
 * No count hook runs during parsing, and three loops of Lua's parser take quadratic time: those for
 * `and` and `or`, for `goto`, `break` and labels, and for names in nested functions. The limits are
 * much higher than any hand-written scenario needs.
 */
#include "sandbox/sandbox_internal.h"

#include <string.h>

#define OPERATORS_MAX 4000 /* and, or */
#define JUMPS_MAX 2000     /* goto, break, labels */
#define FUNCTIONS_MAX 16   /* nested */
#define BLOCKS_MAX 256     /* Lua itself stops at 200 */

/* Finds keywords outside of strings and comments. If the source is not valid Lua, the result does
 * not matter, because the parser reports the error. */
typedef struct scan {
    const char *at, *end;
    int line, blocks, functions, operators, jumps;
    bool is_function[BLOCKS_MAX];
} scan;

static void count_lines(scan *s, const char *to)
{
    for (; s->at < to; s->at++)
        s->line += *s->at == '\n';
}

/* At `[`: the number of `=` of a long bracket, or -1. */
static int bracket_level(const scan *s)
{
    const char *c = s->at + 1;
    while (c < s->end && *c == '=')
        c++;
    return c < s->end && *c == '[' ? (int)(c - s->at - 1) : -1;
}

static void skip_long_bracket(scan *s, int level)
{
    for (const char *c = s->at + level + 2; c < s->end; c++) {
        if (*c != ']')
            continue;
        const char *last = c + 1;
        while (last < s->end && *last == '=')
            last++;
        if (last < s->end && *last == ']' && last - c - 1 == level) {
            count_lines(s, last + 1);
            return;
        }
        c = last - 1;
    }
    count_lines(s, s->end);
}

static void skip_comment(scan *s)
{
    s->at += 2;
    if (s->at < s->end && *s->at == '[' && bracket_level(s) >= 0) {
        skip_long_bracket(s, bracket_level(s));
        return;
    }
    while (s->at < s->end && *s->at != '\n' && *s->at != '\r')
        s->at++;
}

static void skip_text(scan *s)
{
    char quote = *s->at++;
    while (s->at < s->end && *s->at != quote && *s->at != '\n' && *s->at != '\r') {
        if (*s->at == '\\' && s->at + 1 < s->end) {
            /* A line end can have two bytes. */
            bool skips_blanks = s->at[1] == 'z' || s->at[1] == '\r' || s->at[1] == '\n';
            count_lines(s, s->at + 2);
            while (skips_blanks && s->at < s->end && g_ascii_isspace(*s->at))
                count_lines(s, s->at + 1);
        } else {
            s->at++;
        }
    }
    if (s->at < s->end && *s->at == quote)
        s->at++;
}

static bool push_block(scan *s, bool is_function)
{
    if (s->blocks < BLOCKS_MAX)
        s->is_function[s->blocks++] = is_function;
    s->functions += is_function;
    return s->functions <= FUNCTIONS_MAX;
}

static void pop_block(scan *s)
{
    if (s->blocks > 0)
        s->functions -= s->is_function[--s->blocks];
}

/* Counts a word. Returns the description of the limit if it is exceeded, else NULL. */
static const char *count_word(scan *s, const char *word, size_t n)
{
#define IS(keyword) (n == sizeof keyword - 1 && memcmp(word, keyword, n) == 0)
    if (IS("and") || IS("or"))
        return ++s->operators > OPERATORS_MAX ? "4,000 'and' and 'or'" : NULL;
    if (IS("goto") || IS("break"))
        return ++s->jumps > JUMPS_MAX ? "2,000 'goto', 'break' and labels" : NULL;
    if (IS("function"))
        return push_block(s, true) ? NULL : "16 nested functions";
    if (IS("if") || IS("do") || IS("repeat"))
        push_block(s, false);
    else if (IS("end") || IS("until"))
        pop_block(s);
    return NULL;
#undef IS
}

static bool is_word(char c)
{
    return g_ascii_isalnum(c) || c == '_';
}

static const char *step(scan *s)
{
    char c = *s->at, next = s->at + 1 < s->end ? s->at[1] : 0;
    const char *word = s->at;
    if (c == '-' && next == '-') {
        skip_comment(s);
    } else if (c == '"' || c == '\'') {
        skip_text(s);
    } else if (c == '[' && bracket_level(s) >= 0) {
        skip_long_bracket(s, bracket_level(s));
    } else if (is_word(c)) {
        while (s->at < s->end && is_word(*s->at))
            s->at++;
        return count_word(s, word, (size_t)(s->at - word));
    } else if (c == ':' && next == ':') {
        s->at += 2;
        return ++s->jumps > JUMPS_MAX ? "2,000 'goto', 'break' and labels" : NULL;
    } else {
        count_lines(s, s->at + 1);
    }
    return NULL;
}

/* Code that was copied from slides often has typographic quotes, or spaces that are none. Lua would
 * name only their first byte. The source is valid UTF-8. */
static void refuse_character(const char *file, const scan *s, GError **error)
{
    gunichar c = g_utf8_get_char_validated(s->at, s->end - s->at);
    bool is_quote = c >= 0x2018 && c <= 0x201F;
    g_set_error(error, SANDBOX_ERROR, SANDBOX_ERROR_SOURCE, "%s:%d: the character U+%04X %s", file,
                s->line, (unsigned)c,
                is_quote ? "is a typographic quote; write \" instead"
                         : "is not ASCII, so it can be only in a string or a comment");
}

static bool check_counts(const char *file, const char *text, size_t size, GError **error)
{
    scan s = {.at = text, .end = text + size, .line = 1};
    while (s.at < s.end) {
        if ((unsigned char)*s.at >= 0x80) {
            refuse_character(file, &s, error);
            return false;
        }
        const char *what = step(&s);
        if (what) {
            g_set_error(error, SANDBOX_ERROR, SANDBOX_ERROR_SOURCE,
                        "%s:%d: the file has more than %s, which is the maximum", file, s.line,
                        what);
            return false;
        }
    }
    return true;
}

static bool check_text(const char *file, const char *text, size_t size, GError **error)
{
    const char *bad = NULL;
    if (g_utf8_validate_len(text, size, &bad))
        return true;
    if (size >= 2 && (memcmp(text, "\377\376", 2) == 0 || memcmp(text, "\376\377", 2) == 0)) {
        g_set_error(error, SANDBOX_ERROR, SANDBOX_ERROR_SOURCE,
                    "%s: the file is in UTF-16; save it as UTF-8", file);
        return false;
    }
    int line = 1;
    for (const char *c = text; c < bad; c++)
        line += *c == '\n';
    g_set_error(error, SANDBOX_ERROR, SANDBOX_ERROR_SOURCE,
                "%s:%d: byte 0x%02X is not valid text in UTF-8", file, line,
                (unsigned)(unsigned char)*bad);
    return false;
}

bool source_check(const char *file, const char **text, size_t *size, GError **error)
{
    if (*size > SANDBOX_SOURCE_MAX) {
        g_set_error(error, SANDBOX_ERROR, SANDBOX_ERROR_SOURCE,
                    "%s: the file has %" G_GSIZE_FORMAT
                    " bytes, but a scenario can have at most %d KiB",
                    file, *size, SANDBOX_SOURCE_MAX / 1024);
        return false;
    }
    if (*size > 0 && **text == '\033') {
        g_set_error(error, SANDBOX_ERROR, SANDBOX_ERROR_SOURCE,
                    "%s: this is compiled Lua, but a scenario must be Lua source text", file);
        return false;
    }
    if (!check_text(file, *text, *size, error))
        return false;
    if (*size >= 3 && memcmp(*text, "\357\273\277", 3) == 0) {
        *text += 3;
        *size -= 3;
    }
    if (*size > 0 && **text == '#') {
        while (*size > 0 && **text != '\n') {
            ++*text;
            --*size;
        }
    }
    return check_counts(file, *text, *size, error);
}
