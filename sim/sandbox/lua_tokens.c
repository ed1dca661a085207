#include "sandbox/lua_tokens.h"

#include <glib.h>
#include <string.h>

bool is_lua_keyword(const char *word)
{
    static const char *const keywords[] = {"and",   "break",  "do",     "else",     "elseif",
                                           "end",   "false",  "for",    "function", "goto",
                                           "if",    "in",     "local",  "nil",      "not",
                                           "or",    "repeat", "return", "then",     "true",
                                           "until", "while",  NULL};
    return g_strv_contains(keywords, word);
}

static void spend(const source *s, size_t bytes)
{
    if (s->budget) {
        *s->budget -= MIN(*s->budget, bytes);
    }
}

bool source_is_spent(const source *s)
{
    return s->budget && *s->budget == 0;
}

static bool is_name_start(char c)
{
    return g_ascii_isalpha(c) || c == '_';
}

static bool is_space(char c)
{
    return g_ascii_isspace(c) || c == '\v';
}

/* Returns the offset after the escape sequence that begins at `at`, or after its first letter. */
static size_t skip_escape(const source *s, size_t at)
{
    size_t end = at + 2;
    if (end < s->size && s->text[at + 1] == 'z') {
        while (end < s->size && is_space(s->text[end])) {
            end++;
        }
    }
    return end + (end < s->size && s->text[at + 1] == '\r' && s->text[end] == '\n');
}

/* Returns the offset after the long bracket that begins at `at`, or `at` if there is none. */
static size_t skip_long(const source *s, size_t at)
{
    size_t level = 0, c = at + 1;
    while (c < s->size && s->text[c] == '=') {
        level++;
        c++;
    }
    if (c >= s->size || s->text[c] != '[') {
        return at;
    }
    for (c++; c + level + 1 < s->size; c++) {
        if (s->text[c] == ']' && s->text[c + level + 1] == ']' &&
            strspn(s->text + c + 1, "=") == level) {
            return c + level + 2;
        }
    }
    return s->size;
}

size_t source_skip_blank(const source *s, size_t at)
{
    while (at < s->size) {
        if (is_space(s->text[at])) {
            at++;
        } else if (at + 1 < s->size && s->text[at] == '-' && s->text[at + 1] == '-') {
            size_t begin = at + 2, end = begin;
            if (begin < s->size && s->text[begin] == '[') {
                end = skip_long(s, begin);
            }
            while (end == begin && at < s->size && s->text[at] != '\n') {
                at++;
            }
            at = end == begin ? at : end;
        } else {
            break;
        }
    }
    return at;
}

bool next_token(const source *s, size_t at, source_token *t)
{
    size_t from = at;
    at = source_skip_blank(s, at);
    spend(s, at - from);
    *t = (source_token){.at = at, .size = 1};
    if (at >= s->size) {
        return false;
    }
    char c = s->text[at];
    size_t end = at + 1;
    if (is_name_start(c)) {
        t->is_name = true;
        while (end < s->size && (is_name_start(s->text[end]) || g_ascii_isdigit(s->text[end]))) {
            end++;
        }
    } else if (g_ascii_isdigit(c)) {
        t->is_number = true;
        while (end < s->size && g_ascii_isdigit(s->text[end])) {
            end++;
        }
    } else if (c == '"' || c == '\'') {
        t->is_string = true;
        while (end < s->size && s->text[end] != c && s->text[end] != '\n') {
            end = s->text[end] == '\\' ? skip_escape(s, end) : end + 1;
        }
        end = MIN(end + 1, s->size);
    } else if (c == '[') {
        size_t behind = skip_long(s, at);
        t->is_string = behind > at;
        end = MAX(behind, end);
    } else if (c == '=' && end < s->size && s->text[end] == '=') {
        end++;
    }
    t->size = end - at;
    spend(s, t->size);
    return true;
}

bool token_is(const source *s, const source_token *t, const char *text)
{
    return !t->is_string && strlen(text) == t->size && memcmp(s->text + t->at, text, t->size) == 0;
}

bool token_is_any(const source *s, const source_token *t, const char *const *texts)
{
    for (; *texts; texts++) {
        if (token_is(s, t, *texts)) {
            return true;
        }
    }
    return false;
}

bool token_is_text(const source *s, const source_token *t, const char *text)
{
    return t->is_string && t->size == strlen(text) + 2 &&
           memcmp(s->text + t->at + 1, text, t->size - 2) == 0;
}

bool tokens_are_equal(const source *s, const source_token *a, const source_token *b)
{
    return a->size == b->size && memcmp(s->text + a->at, s->text + b->at, a->size) == 0;
}

size_t source_line_start(const source *s, int line)
{
    size_t at = 0;
    for (int l = 1; l < line && at < s->size; at++) {
        l += s->text[at] == '\n';
    }
    spend(s, at / 8); /* lines are much faster to count than tokens */
    return at;
}

int token_depth_change(const source *s, const source_token *t)
{
    static const char *const opens[] = {"{", "(", "[", "function", "if", "do", "repeat", NULL};
    static const char *const closes[] = {"}", ")", "]", "end", "until", NULL};
    return token_is_any(s, t, opens) ? 1 : token_is_any(s, t, closes) ? -1 : 0;
}

bool token_is_assigned(const source *s, const source_token *name)
{
    source_token equals;
    return name->is_name && next_token(s, name->at + name->size, &equals) &&
           token_is(s, &equals, "=");
}

bool token_selects(const source *s, const source_token *t)
{
    return token_is(s, t, ":") ||
           (token_is(s, t, ".") && (t->at == 0 || s->text[t->at - 1] != '.'));
}

bool token_precedes_entry(const source *s, const source_token *t)
{
    return token_is(s, t, "{") || token_is(s, t, ",") || token_is(s, t, ";");
}

int source_line(const source *s, size_t offset)
{
    int line = 1;
    spend(s, MIN(offset, s->size) / 8);
    for (size_t i = 0; i < offset && i < s->size; i++) {
        line += s->text[i] == '\n';
    }
    return line;
}

size_t source_start(const source *s)
{
    size_t at = s->size >= 3 && memcmp(s->text, "\xEF\xBB\xBF", 3) == 0 ? 3 : 0;
    if (at < s->size && s->text[at] == '#') {
        const char *end = memchr(s->text + at, '\n', s->size - at);
        at = end ? (size_t)(end + 1 - s->text) : s->size;
    }
    return at;
}
