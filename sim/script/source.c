/* The search reads a table token by token, with a depth that counts brackets and blocks. An entry
 * begins after '{', ',' or ';' at depth 0. */
#include "script/source.h"

#include <glib.h>
#include <stdbool.h>
#include <stdint.h>
#include <string.h>

typedef struct token {
    size_t at, size;
    bool is_name, is_string, is_number; /* otherwise, the token is one character */
} token;

static void spend(const source *s, size_t bytes)
{
    if (s->budget) {
        *s->budget -= MIN(*s->budget, bytes);
    }
}

static bool is_spent(const source *s)
{
    return s->budget && *s->budget == 0;
}

static bool is_name_start(char c)
{
    return g_ascii_isalpha(c) || c == '_';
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

static size_t skip_blank(const source *s, size_t at)
{
    while (at < s->size) {
        if (g_ascii_isspace(s->text[at])) {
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

/* Reads the next token from `at` on. Returns false at the end of the source. */
static bool next(const source *s, size_t at, token *t)
{
    size_t from = at;
    at = skip_blank(s, at);
    spend(s, at - from);
    *t = (token){.at = at, .size = 1};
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
            end += s->text[end] == '\\' ? 2 : 1;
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

static bool is(const source *s, const token *t, const char *text)
{
    return !t->is_string && strlen(text) == t->size && memcmp(s->text + t->at, text, t->size) == 0;
}

static bool is_any(const source *s, const token *t, const char *const *texts)
{
    for (; *texts; texts++) {
        if (is(s, t, *texts)) {
            return true;
        }
    }
    return false;
}

static size_t start_of_line(const source *s, int line)
{
    size_t at = 0;
    for (int l = 1; l < line && at < s->size; at++) {
        l += s->text[at] == '\n';
    }
    spend(s, at / 8); /* lines are much faster to count than tokens */
    return at;
}

/* With `called`, the member must be called, and this is its name. */
static bool finds_member(const source *s, int line, const char *name, token *called)
{
    token t, dot, open;
    for (size_t at = start_of_line(s, line), end = start_of_line(s, line + 1);
         next(s, at, &t) && t.at < end; at = t.at + t.size) {
        if (t.is_name && is(s, &t, name) && next(s, t.at + t.size, &dot) && is(s, &dot, ".") &&
            (called == NULL ||
             (next(s, dot.at + 1, called) && next(s, called->at + called->size, &open) &&
              (is(s, &open, "{") || is(s, &open, "("))))) {
            return true;
        }
    }
    return false;
}

bool source_calls(const source *s, int line, const char *name)
{
    token t, last = {0};
    for (size_t at = start_of_line(s, line), end = start_of_line(s, line + 1);
         next(s, at, &t) && t.at < end; at = t.at + t.size, last = t) {
        if (is(s, &last, name) && is(s, &t, "(")) {
            return true;
        }
    }
    return false;
}

bool source_ends_with_division(const source *s, int line, const char *name)
{
    token t, last = {0}, before = {0};
    for (size_t at = start_of_line(s, line), end = start_of_line(s, line + 1);
         next(s, at, &t) && t.at < end; at = t.at + t.size) {
        before = last;
        last = t;
    }
    return is(s, &last, name) && is(s, &before, "/") && before.at > 0 &&
           s->text[before.at - 1] == '/';
}

bool source_has_member(const source *s, int line, const char *name)
{
    return finds_member(s, line, name, NULL);
}

bool source_calls_member(const source *s, int line, const char *name, char member[64])
{
    token called;
    bool is_found = finds_member(s, line, name, &called);
    size_t size = is_found && called.size < 64 ? called.size : 0;
    memcpy(member, s->text + (is_found ? called.at : 0), size);
    member[size] = '\0';
    return is_found;
}

bool source_finds_call(const source *s, int line, const char *name, char function[64])
{
    token t, open, argument, close;
    for (size_t at = start_of_line(s, line), end = start_of_line(s, line + 1);
         next(s, at, &t) && t.at < end; at = t.at + t.size) {
        if (t.is_name && t.size < 64 && next(s, t.at + t.size, &open) && is(s, &open, "(") &&
            next(s, open.at + 1, &argument) && is(s, &argument, name) &&
            next(s, argument.at + argument.size, &close) && is(s, &close, ")")) {
            memcpy(function, s->text + t.at, t.size);
            function[t.size] = '\0';
            return true;
        }
    }
    return false;
}

size_t source_table(const source *s, int line, const char *name)
{
    size_t at = is_spent(s) ? s->size : start_of_line(s, line);
    token t;
    for (; next(s, at, &t); at = t.at + t.size) {
        if (!t.is_name || !is(s, &t, name)) {
            continue;
        }
        token open;
        bool found = next(s, t.at + t.size, &open);
        if (found && is(s, &open, "(")) {
            found = next(s, open.at + 1, &open);
        }
        if (found && is(s, &open, "{")) {
            return open.at + 1;
        }
    }
    return SOURCE_NOWHERE;
}

/* Returns true if the entry at `at` is `key = ...`, `["key"] = ...` or `[7] = ...`. Sets the offset
 * of the value, and whether the entry has any key. */
static bool is_keyed(const source *s, size_t at, const char *key, bool *keyed, size_t *value)
{
    token first, t, equals;
    *keyed = false;
    if (!next(s, at, &first) || !next(s, first.at + first.size, &t)) {
        return false;
    }
    token word = first;
    if (is(s, &first, "[")) {
        word = t;
        if (!next(s, t.at + t.size, &t) || !is(s, &t, "]") || !next(s, t.at + 1, &equals)) {
            return false;
        }
    } else {
        equals = t;
    }
    if (!is(s, &equals, "=") || !(word.is_name || word.is_string || (word.is_number && key))) {
        return false;
    }
    *keyed = true;
    *value = skip_blank(s, equals.at + 1);
    size_t quote = word.is_string ? 1 : 0, bracket = word.is_number ? 1 : 0;
    return key && word.size + 2 * bracket == strlen(key) + 2 * quote &&
           (bracket == 0 || key[0] == '[') &&
           memcmp(s->text + word.at + quote, key + bracket, word.size - 2 * quote) == 0;
}

static int depth_change(const source *s, const token *t)
{
    static const char *const opens[] = {"{", "(", "[", "function", "if", "do", "repeat", NULL};
    static const char *const closes[] = {"}", ")", "]", "end", "until", NULL};
    return is_any(s, t, opens) ? 1 : is_any(s, t, closes) ? -1 : 0;
}

/* Finds the value of `key`, or list entry `index`. */
static size_t find(const source *s, size_t inside, const char *key, size_t index)
{
    int depth = 0;
    bool at_entry = true;
    token t;
    for (size_t at = inside; at != SOURCE_NOWHERE && !is_spent(s) && next(s, at, &t);
         at = t.at + t.size) {
        bool keyed;
        size_t value;
        if (at_entry && !is(s, &t, "}")) {
            if (is_keyed(s, t.at, key, &keyed, &value)) {
                return value;
            }
            if (!keyed && !key && --index == 0) {
                return t.at;
            }
        }
        depth += depth_change(s, &t);
        if (depth < 0) {
            break;
        }
        at_entry = depth == 0 && (is(s, &t, ",") || is(s, &t, ";"));
    }
    return SOURCE_NOWHERE;
}

size_t source_key(const source *s, size_t inside, const char *key)
{
    return find(s, inside, key, 0);
}

size_t source_entry(const source *s, size_t inside, size_t index)
{
    return find(s, inside, NULL, index);
}

static bool is_assigned(const source *s, const token *name)
{
    token equals;
    return name->is_name && next(s, name->at + name->size, &equals) && is(s, &equals, "=");
}

bool source_assigns(const source *s, const char *name)
{
    token t;
    for (size_t at = 0; !is_spent(s) && next(s, at, &t); at = t.at + t.size) {
        if (is(s, &t, name) && is_assigned(s, &t)) {
            return true;
        }
    }
    return is_spent(s);
}

/* Do only further variables of a list, such as `, a.b, c`, stand between this name and a `=`? */
static bool is_assigned_in_list(const source *s, token name)
{
    token separator;
    while (!is_assigned(s, &name)) {
        if (!next(s, name.at + name.size, &separator) ||
            !(is(s, &separator, ",") || is(s, &separator, ".")) ||
            !next(s, separator.at + separator.size, &name)) {
            return false;
        }
    }
    return true;
}

bool source_assigns_field(const source *s, const char *table, const char *field)
{
    token t, dot, name;
    for (size_t at = 0; !is_spent(s) && next(s, at, &t); at = t.at + t.size) {
        if ((table ? is(s, &t, table) : !is(s, &t, "me")) && next(s, t.at + t.size, &dot) &&
            is(s, &dot, ".") && next(s, dot.at + dot.size, &name) && is(s, &name, field) &&
            is_assigned_in_list(s, name)) {
            return true;
        }
    }
    return is_spent(s);
}

/* What the value before a closing bracket or a comma is for. */
typedef enum bracket_use { USE_VALUE, USE_OPERAND, USE_ASSERTION } bracket_use;

/* `before`: the three tokens before an opening bracket, the nearest first. */
static bracket_use use_of_bracket(const source *s, const token *bracket, const token before[3])
{
    static const char *const words[] = {"if", "elseif", "while", "not", "and", "or", NULL};
    const bool is_member = is(s, &before[1], ".") || is(s, &before[1], ":");
    const bool asserts = is_member ? is(s, &before[0], "check") && is(s, &before[2], "me")
                                   : is(s, &before[0], "assert");
    if (!is(s, bracket, "(")) {
        return USE_VALUE;
    }
    return asserts ? USE_ASSERTION : is_any(s, &before[0], words) ? USE_OPERAND : USE_VALUE;
}

static bool is_constant(const token *t)
{
    return t->is_string || t->is_number;
}

/* Lua makes no instruction for such a constant, so the bytecode does not show it. */
size_t source_or_constant(const source *s)
{
    enum { DEPTH_MAX = 256 }; /* Lua allows 200 levels */
    static const char *const opening[] = {"(", "[", "{", NULL};
    static const char *const closing[] = {")", "]", "}", NULL};
    bracket_use uses[DEPTH_MAX] = {USE_VALUE};
    token t, after, before[3] = {{0}};
    size_t depth = 0;
    bool in_while = false; /* `for i = 1, n or 3 do` is correct */
    for (size_t at = source_start(s); depth + 1 < DEPTH_MAX && next(s, at, &t);
         at = t.at + t.size) {
        if (is_constant(&before[0]) && is(s, &before[1], "or")) {
            after = t;
            const bool is_closed = is(s, &t, ")");
            const bool is_operand =
                is_closed && uses[depth] == USE_OPERAND && next(s, t.at + t.size, &after);
            if (is(s, &after, "then") || (in_while && is(s, &after, "do")) ||
                (is_operand && is(s, &after, "and")) ||
                (uses[depth] == USE_ASSERTION && is_constant(&before[2]) &&
                 (is_closed || is(s, &t, ",")))) {
                return before[0].at;
            }
        }
        if (is_any(s, &t, opening)) {
            uses[++depth] = use_of_bracket(s, &t, before);
        } else if (is_any(s, &t, closing)) {
            depth -= depth > 0;
        } else if (is(s, &t, ",") || is(s, &t, "function")) {
            uses[depth] = USE_VALUE;
        }
        in_while = is(s, &t, "while") || (in_while && !is(s, &t, "do") && !is(s, &t, "for"));
        memmove(before + 1, before, 2 * sizeof *before);
        before[0] = t;
    }
    return SOURCE_NOWHERE;
}

bool source_assigns_again(const source *s, const char *name)
{
    token t;
    int count = 0;
    for (size_t at = 0; count < 2 && !is_spent(s) && next(s, at, &t); at = t.at + t.size) {
        count += is(s, &t, name) && is_assigned_in_list(s, t);
    }
    return count > 1 || is_spent(s);
}

/* Is the value after `t` a one_of(), a string, or a copy such as `node.field`? */
static bool is_plain_value(const source *s, token t, const char *field)
{
    token before = t, after;
    if (!next(s, t.at + t.size, &t) || is(s, &t, "one_of")) {
        return true;
    }
    while (next(s, t.at + t.size, &after)) {
        if (!is(s, &after, ".")) {
            const bool goes_on = is(s, &after, ":") || is(s, &after, "(") || is(s, &after, "[") ||
                                 is(s, &after, "and") || is(s, &after, "or");
            return !goes_on && (t.is_string || (is(s, &before, ".") && is(s, &t, field)));
        }
        before = after;
        if (!next(s, after.at + after.size, &t) || is(s, &t, ".")) {
            break;
        }
    }
    return false;
}

bool source_computes_field(const source *s, const char *field)
{
    token t, equals, after, last = {0}, table = {0};
    for (size_t at = 0; !is_spent(s) && next(s, at, &t); at = t.at + t.size) {
        if (is(s, &t, field) &&
            (is(s, &last, "{") || is(s, &last, ",") || is(s, &last, ";") ||
             (is(s, &last, ".") && !is(s, &table, "me"))) &&
            next(s, t.at + t.size, &equals) && is(s, &equals, "=") &&
            next(s, equals.at + equals.size, &after) && !is(s, &after, "=") &&
            !is_plain_value(s, equals, field)) {
            return true;
        }
        table = last;
        last = t;
    }
    return is_spent(s);
}

bool source_assigns_quantity(const source *s, const char *name)
{
    token t, equals, value;
    for (size_t at = 0; !is_spent(s) && next(s, at, &t); at = t.at + t.size) {
        if (is(s, &t, name) && next(s, t.at + t.size, &equals) && is(s, &equals, "=") &&
            next(s, equals.at + equals.size, &value) && value.is_string && value.size > 1 &&
            g_ascii_isdigit(s->text[value.at + 1])) {
            return true;
        }
    }
    return is_spent(s);
}

/* `~=`, `<=` and `>=` are two tokens each. */
static bool is_comparison(const source *s, const token *t)
{
    return is(s, t, "==") || is(s, t, "<") || is(s, t, ">") ||
           (is(s, t, "=") && t->at > 0 && strchr("~<>", s->text[t->at - 1]));
}

bool source_counts_to(const source *s, unsigned number)
{
    char digits[16];
    g_snprintf(digits, sizeof digits, "%u", number);
    token t, last = {0}, after;
    for (size_t at = 0; next(s, at, &t); at = t.at + t.size) {
        if (is(s, &t, digits) && next(s, t.at + t.size, &after) && !is(s, &after, "*") &&
            (is_comparison(s, &last) || (is(s, &last, ",") && is(s, &after, "do")))) {
            return true;
        }
        last = t;
    }
    return false;
}

enum { TEXT_COMPARED = 1, TEXT_RETURNED = 2, TEXT_ELSEWHERE = 4 };

static bool is_text(const source *s, const token *t, const char *text)
{
    return t->is_string && t->size == strlen(text) + 2 &&
           memcmp(s->text + t->at + 1, text, t->size - 2) == 0;
}

static bool has_text(const source *s, const char *text, unsigned places)
{
    token t, last = {0};
    for (size_t at = 0; !is_spent(s) && next(s, at, &t); at = t.at + t.size) {
        if (is_text(s, &t, text)) {
            unsigned place = is_comparison(s, &last) || is(s, &last, "find") ? TEXT_COMPARED
                             : is(s, &last, "return")                        ? TEXT_RETURNED
                                                                             : TEXT_ELSEWHERE;
            if (places & place) {
                return true;
            }
        }
        last = is(s, &last, "find") && is(s, &t, "(") ? last : t;
    }
    return is_spent(s);
}

bool source_makes_text(const source *s, const char *text)
{
    return has_text(s, text, TEXT_RETURNED | TEXT_ELSEWHERE);
}

bool source_can_declare_text(const source *s, const char *text)
{
    return has_text(s, text, TEXT_ELSEWHERE);
}

bool source_compares_text(const source *s, const char *text)
{
    return has_text(s, text, TEXT_COMPARED);
}

bool source_mentions(const source *s, const char *name)
{
    token t;
    for (size_t at = 0; !is_spent(s) && next(s, at, &t); at = t.at + t.size) {
        if (is(s, &t, name)) {
            return true;
        }
    }
    return is_spent(s);
}

/* Is `t` the dot or colon before a field or method? `..` is two tokens. */
static bool selects(const source *s, const token *t)
{
    return is(s, t, ":") || (is(s, t, ".") && (t->at == 0 || s->text[t->at - 1] != '.'));
}

bool source_reads(const source *s, const char *name)
{
    token t, last = {0};
    for (size_t at = 0; !is_spent(s) && next(s, at, &t); at = t.at + t.size, last = t) {
        if (is(s, &t, "_G") || is(s, &t, "_ENV") ||
            (is(s, &t, name) && !is(s, &last, "local") && !selects(s, &last) &&
             !is_assigned(s, &t))) {
            return true;
        }
    }
    return is_spent(s);
}

/* A name that is too long becomes "". */
static void copy_name(const source *s, const token *t, char name[64])
{
    g_snprintf(name, 64, "%.*s", t->size < 64 ? (int)t->size : 0, s->text + t->at);
}

static bool precedes_entry(const source *s, const token *t)
{
    return is(s, t, "{") || is(s, t, ",") || is(s, t, ";");
}

bool source_has_key_with_colon(const source *s, int line, const char *name)
{
    token t, last = {0}, colon, method, open;
    const size_t begin = start_of_line(s, line), end = start_of_line(s, line + 1);
    for (size_t at = 0; !is_spent(s) && next(s, at, &t) && t.at < end;
         at = t.at + t.size, last = t) {
        if (t.at >= begin && is(s, &t, name) && precedes_entry(s, &last) &&
            next(s, t.at + t.size, &colon) && is(s, &colon, ":") &&
            next(s, colon.at + 1, &method) && next(s, method.at + method.size, &open) &&
            (method.at > colon.at + 1 || is(s, &open, "{"))) {
            return true;
        }
    }
    return false;
}

static void find_maker(const source *s, const token *variable, char maker[64])
{
    token t, open;
    bool found = next(s, variable->at + variable->size, &t) && is(s, &t, "=");
    do {
        found = found && next(s, t.at + t.size, &t);
    } while (found && is(s, &t, "{"));
    maker[0] = '\0';
    if (found && next(s, t.at + t.size, &open) && (is(s, &open, "(") || is(s, &open, "{"))) {
        copy_name(s, &t, maker);
    }
}

/* Does the statement `name = ...` begin at `t`? */
static bool begins_assignment(const source *s, const token *t, const token *last)
{
    return is_assigned(s, t) && !precedes_entry(s, last) && !selects(s, last) &&
           !is(s, last, "for");
}

bool source_next_variable(const source *s, size_t *at, source_variable *found)
{
    token t, last = {0};
    for (; !is_spent(s) && next(s, *at, &t); last = t) {
        *at = t.at + t.size;
        if (is(s, &last, "local") || begins_assignment(s, &t, &last)) {
            found->at = t.at;
            copy_name(s, &t, found->name);
            find_maker(s, &t, found->maker);
            return true;
        }
    }
    return false;
}

/* `at` is after the word one_of. Names that the source computes can be any name. */
static bool can_list_text(const source *s, size_t at, const char *text)
{
    token t;
    if (!next(s, at, &t) || !is(s, &t, "(")) {
        return true;
    }
    while (next(s, t.at + t.size, &t) && !is(s, &t, ")")) {
        if (is_text(s, &t, text) || !(is(s, &t, ",") || (t.is_string && s->text[t.at] != '['))) {
            return true;
        }
    }
    return false;
}

bool source_next_choice(const source *s, size_t *at, const char *name, char key[64])
{
    token t, last = {0}, entry = {0};
    for (; !is_spent(s) && next(s, *at, &t); last = t) {
        *at = t.at + t.size;
        if (is(s, &t, "one_of") && can_list_text(s, *at, name)) {
            copy_name(s, &entry, key);
            return true;
        }
        if (t.is_name && !is(s, &t, "per_node") && !is(s, &t, "list")) {
            entry = precedes_entry(s, &last) && is_assigned(s, &t) ? t : (token){0};
        }
    }
    key[0] = '\0';
    return is_spent(s);
}

bool source_defines(const source *s, const char *name)
{
    token t, last = {0}, second_last = {0};
    bool in_head = false; /* between `function` and its parameters */
    for (size_t at = 0; !is_spent(s) && next(s, at, &t); at = t.at + t.size) {
        if (is(s, &t, "function") ? is(s, &second_last, name) && is(s, &last, "=")
                                  : in_head && is(s, &t, name)) {
            return true;
        }
        in_head = is(s, &t, "function") || (in_head && !is(s, &t, "("));
        second_last = last;
        last = t;
    }
    return is_spent(s);
}

/* The kind of list in which a search is. */
typedef struct declaring {
    bool in_names; /* after `local` */
    bool in_head;  /* between `function` and the end of its parameters */
} declaring;

/* Is `t` the name of a new local variable or of a parameter? Call it for each token, in order. */
static bool declares(const source *s, declaring *d, const token *t, const token *last)
{
    bool is_listed = is(s, last, ",") || is(s, last, "(") || is(s, last, "local");
    d->in_names &= t->is_name ? is_listed || is(s, last, "<") || is(s, last, "function")
                              : strchr(",<>", s->text[t->at]) != NULL;
    bool is_new = t->is_name && !is(s, t, "function") && !is(s, last, "<") &&
                  (d->in_names || (d->in_head && is_listed));
    d->in_names |= is(s, t, "local");
    d->in_head = is(s, t, "function") || (d->in_head && !is(s, t, ")"));
    return is_new;
}

bool source_has_local(const source *s, size_t offset, const char *name)
{
    token t, last = {0};
    declaring d = {0};
    int depth = 0, visible = -1; /* the depth of the block that has the variable; -1: none has */
    for (size_t at = 0; next(s, at, &t) && t.at < offset; at = t.at + t.size, last = t) {
        if (declares(s, &d, &t, &last) && visible < 0 && is(s, &t, name)) {
            visible = depth - d.in_head;
        }
        depth += depth_change(s, &t);
        visible = depth < visible ? -1 : visible;
    }
    return visible >= 0;
}

enum { NESTING_MAX = 256 }; /* Lua allows 200 levels */

/* The brackets and blocks around a token. Level 0 is the file. */
typedef struct nesting {
    int depth;
    size_t begins[NESTING_MAX];
    int function[NESTING_MAX]; /* the level of the innermost function */
} nesting;

static void nest(const source *s, nesting *n, const token *t)
{
    const int outer = n->depth, change = depth_change(s, t);
    n->depth = CLAMP(outer + change, 0, NESTING_MAX - 1);
    if (n->depth > outer) {
        n->begins[n->depth] = t->at;
        n->function[n->depth] = is(s, t, "function") ? n->depth : n->function[outer];
    }
}

/* Is this level of `n` also around `inner`? */
static bool encloses(const nesting *n, int level, const nesting *inner)
{
    return level <= inner->depth && n->begins[level] == inner->begins[level];
}

size_t source_names(const source *s, int line, const char *used, source_name *found,
                    size_t count_max)
{
    const size_t start = start_of_line(s, line), end = start_of_line(s, line + 1);
    nesting use = {0}, n = {0};
    token t, last = {0};
    size_t use_at = 0;
    for (; !is_spent(s) && next(s, use_at, &t) && t.at < end && !(t.at >= start && is(s, &t, used));
         use_at = t.at + t.size) {
        nest(s, &use, &t);
    }
    declaring d = {0};
    bool in_loop_head = false;
    size_t count = 0;
    for (size_t at = 0; count < count_max && !is_spent(s) && next(s, at, &t);
         at = t.at + t.size, last = t) {
        in_loop_head = is(s, &last, "for") || (in_loop_head && !is(s, &t, "=") && !is(s, &t, "in"));
        bool is_local = declares(s, &d, &t, &last), is_function = is(s, &last, "function");
        if (is_local || (in_loop_head && t.is_name)) {
            const int level = MAX(n.depth - d.in_head, 0);
            bool has_value = t.at < (d.in_head || in_loop_head ? use_at : start);
            found[count] = (source_name){
                .at = t.at,
                .is_visible = has_value && encloses(&n, level, &use),
                .is_near_local = is_local && (!d.in_head || is_function) &&
                                 encloses(&n, n.function[level], &use),
            };
            copy_name(s, &t, found[count++].text);
        } else if ((t.is_name && is_function) ||
                   (n.function[n.depth] == 0 && t.at < start && begins_assignment(s, &t, &last))) {
            found[count] = (source_name){.at = t.at, .is_visible = true};
            copy_name(s, &t, found[count++].text);
        }
        nest(s, &n, &t);
    }
    return count;
}

/* `open` is a token after the name of a function. Is `name` alone one of the entries after it? */
static bool lists(const source *s, const token *open, const char *name)
{
    size_t at = open->at + 1, begin, end;
    while (is(s, open, "(") && source_next_entry(s, &at, &begin, &end)) {
        if (is(s, &(token){.at = begin, .size = end - begin}, name)) {
            return true;
        }
    }
    return false;
}

static bool is_called_without(const source *s, const token *function, const char *name)
{
    token t, open;
    for (size_t at = 0; !is_spent(s) && next(s, at, &t); at = t.at + t.size) {
        if (t.is_name && t.size == function->size &&
            memcmp(s->text + t.at, s->text + function->at, t.size) == 0 &&
            next(s, t.at + t.size, &open) && (is(s, &open, "(") || is(s, &open, "{")) &&
            !lists(s, &open, name)) {
            return true;
        }
    }
    return is_spent(s);
}

bool source_passes_other(const source *s, int line, const char *name)
{
    enum { FUNCTIONS_MAX = 16 }; /* in one line */
    token t, before[3] = {{0}}, functions[FUNCTIONS_MAX];
    size_t end = is_spent(s) ? 0 : start_of_line(s, line + 1), count = 0, last = 0;
    bool in_head = false, found = false;
    for (size_t at = 0; !is_spent(s) && next(s, at, &t) && t.at < end; at = t.at + t.size) {
        if (in_head && is(s, &t, "(") && lists(s, &t, name)) {
            count = memchr(s->text + last, '\n', t.at - last) ? 0 : MIN(count, FUNCTIONS_MAX - 1);
            last = t.at;
            functions[count] = before[is(s, &before[0], "function") ? 2 : 0];
            count += !is(s, &before[0], "function") || is(s, &before[1], "=");
        }
        in_head = is(s, &t, "function") || (in_head && !is(s, &t, "("));
        memmove(before + 1, before, 2 * sizeof *before);
        before[0] = t;
    }
    for (size_t i = 0; i < count && !found; i++) {
        found = is_called_without(s, &functions[i], name);
    }
    return found || is_spent(s);
}

size_t source_next_call(const source *s, size_t *at)
{
    token t, last = {0}, open;
    for (; next(s, *at, &t); *at = t.at + t.size, last = t) {
        if (t.is_name && !is(s, &last, ".") && !is(s, &last, ":") &&
            next(s, t.at + t.size, &open) && is(s, &open, "(")) {
            *at = t.at;
            return t.size;
        }
    }
    return 0;
}

size_t source_next_long_string(const source *s, size_t *at)
{
    for (token t; next(s, *at, &t); *at = t.at + t.size) {
        if (t.is_string && s->text[t.at] == '[') {
            *at = t.at;
            return t.size;
        }
    }
    return 0;
}

/* If `t` begins `name =`, `["name"] =` or `[1] =`: the key, for g_free(); otherwise NULL. */
static char *constant_key(const source *s, const token *t, token *key)
{
    token close, equals;
    *key = *t;
    if (is_assigned(s, t)) {
        return g_strdup_printf("\"%.*s", (int)t->size, s->text + t->at);
    }
    bool is_constant = is(s, t, "[") && next(s, t->at + t->size, key) &&
                       (key->is_number || (key->is_string && key->size >= 2)) &&
                       next(s, key->at + key->size, &close) && is(s, &close, "]") &&
                       next(s, close.at + close.size, &equals) && is(s, &equals, "=");
    if (!is_constant) {
        return NULL;
    }
    key->at += key->is_string; /* without its quotes */
    key->size -= 2 * (size_t)key->is_string;
    return g_strdup_printf("%s%.*s", key->is_string ? "\"" : "", (int)key->size, s->text + key->at);
}

/* A bracket or a block that has not ended yet. */
typedef struct open_part {
    size_t at;
    size_t listed; /* of a table: its entries without a key so far */
    bool at_entry; /* of a table: the next token begins an entry */
} open_part;

/* If `t` begins an entry of the table, returns its key as constant_key() does. An entry without a
 * key has its position; `key` then has the size 0. */
static char *key_of_entry(const source *s, const token *t, open_part *table, token *key)
{
    const bool at_entry = table->at_entry;
    table->at_entry = is(s, t, ",") || is(s, t, ";");
    char *name = at_entry ? constant_key(s, t, key) : NULL;
    if (at_entry && name == NULL && !is(s, t, "[") && !is(s, t, "}")) {
        *key = (token){.at = t->at};
        name = g_strdup_printf("%zu", ++table->listed);
    }
    return name;
}

/* One pass, so that deep tables need no more time than flat ones. */
bool source_repeated_key(const source *s, repeated_key *found)
{
    GArray *open = g_array_new(FALSE, FALSE, sizeof(open_part));
    GHashTable *keys = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    bool is_found = false;
    token t, key;
    for (size_t at = 0; !is_found && next(s, at, &t); at = t.at + t.size) {
        open_part *part = open->len > 0 ? &g_array_index(open, open_part, open->len - 1) : NULL;
        char *name = part && s->text[part->at] == '{' ? key_of_entry(s, &t, part, &key) : NULL;
        if (name) {
            char *place = g_strdup_printf("%zu %s", part->at, name);
            const token *first = g_hash_table_lookup(keys, place);
            if ((is_found = first != NULL)) {
                const bool is_swapped = key.size == 0 && first->size > 0;
                const token *named = is_swapped ? first : &key, *other = is_swapped ? &key : first;
                *found = (repeated_key){named->at, named->size, other->at,
                                        .is_position = other->size == 0 && named->size > 0};
            }
            g_hash_table_insert(keys, place, g_memdup2(&key, sizeof key));
            g_free(name);
        }
        int change = depth_change(s, &t);
        if (change > 0) {
            const open_part inner = {t.at, .at_entry = true};
            g_array_append_val(open, inner);
        } else if (change < 0 && open->len > 0) {
            g_array_set_size(open, open->len - 1);
        }
    }
    g_hash_table_destroy(keys);
    g_array_free(open, TRUE);
    return is_found;
}

size_t source_inside(const source *s, size_t offset)
{
    token t;
    bool open = offset != SOURCE_NOWHERE && next(s, offset, &t) && is(s, &t, "{");
    return open ? t.at + 1 : SOURCE_NOWHERE;
}

size_t source_inside_call(const source *s, size_t offset)
{
    token t;
    bool found = offset != SOURCE_NOWHERE && next(s, offset, &t);
    while (found && (t.is_name || is(s, &t, ".") || is(s, &t, "(")) && !is(s, &t, "and") &&
           !is(s, &t, "or")) {
        found = next(s, t.at + t.size, &t);
    }
    return found && is(s, &t, "{") ? t.at + 1 : SOURCE_NOWHERE;
}

static bool separates(const source *s, const token *t)
{
    return is(s, t, ",") || is(s, t, ";");
}

bool source_next_entry(const source *s, size_t *at, size_t *begin, size_t *end)
{
    token t;
    int depth = 0;
    bool found = next(s, *at, &t);
    while (found && separates(s, &t)) {
        found = next(s, t.at + t.size, &t);
    }
    *begin = *end = t.at;
    while (found && depth + depth_change(s, &t) >= 0 && (depth > 0 || !separates(s, &t))) {
        depth += depth_change(s, &t);
        *end = t.at + t.size;
        found = next(s, *end, &t);
    }
    *at = *end;
    return *end > *begin;
}

size_t source_param(const source *s, const char *name)
{
    static const char *const call[] = {"param", "("};
    token t;
    size_t matched = 0;
    for (size_t at = 0; next(s, at, &t); at = t.at + t.size) {
        if (matched == 2 && is_text(s, &t, name)) {
            bool has_more = next(s, t.at + t.size, &t) && is(s, &t, ",");
            return has_more ? skip_blank(s, t.at + 1) : SOURCE_NOWHERE;
        }
        matched = matched < 2 && is(s, &t, call[matched]) ? matched + 1 : is(s, &t, call[0]);
    }
    return SOURCE_NOWHERE;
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

char *source_question(const source *s)
{
    GString *words = g_string_new(NULL);
    size_t at = source_start(s);
    while (at < s->size && g_ascii_isspace(s->text[at])) {
        at++;
    }
    while (at + 1 < s->size && s->text[at] == '-' && s->text[at + 1] == '-') {
        size_t begin = at + 2, end = begin;
        while (end < s->size && s->text[end] != '\n') {
            end++;
        }
        char *line = g_strndup(s->text + begin, end - begin);
        g_strstrip(line + strspn(line, "-"));
        bool empty = line[strspn(line, "- ")] == '\0';
        if (!empty) {
            g_string_append_printf(words, "%s%s", words->len ? " " : "", line + strspn(line, "- "));
        }
        g_free(line);
        if (empty && words->len > 0) {
            break;
        }
        at = MIN(end + 1, s->size);
        while (at < s->size && (s->text[at] == ' ' || s->text[at] == '\t')) {
            at++;
        }
    }
    return g_string_free(words, FALSE);
}
