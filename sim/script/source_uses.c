/* How a source uses a name, a field or a text: it calls, assigns, reads or compares it. */
#include "script/source.h"

#include <glib.h>
#include <string.h>

/* With `called`, the member must be called, and this is its name. */
static bool finds_member(const source *s, int line, const char *name, source_token *called)
{
    source_token t, dot, open;
    for (size_t at = source_line_start(s, line), end = source_line_start(s, line + 1);
         next_token(s, at, &t) && t.at < end; at = t.at + t.size) {
        if (t.is_name && token_is(s, &t, name) && next_token(s, t.at + t.size, &dot) &&
            token_is(s, &dot, ".") &&
            (called == NULL || (next_token(s, dot.at + 1, called) &&
                                next_token(s, called->at + called->size, &open) &&
                                (token_is(s, &open, "{") || token_is(s, &open, "("))))) {
            return true;
        }
    }
    return false;
}

static bool has_call(const source *s, int line, const char *name, bool with_string)
{
    source_token t, last = {0};
    for (size_t at = source_line_start(s, line), end = source_line_start(s, line + 1);
         next_token(s, at, &t) && t.at < end; at = t.at + t.size, last = t) {
        if (token_is(s, &last, name) && (with_string ? t.is_string : token_is(s, &t, "("))) {
            return true;
        }
    }
    return false;
}

bool source_calls(const source *s, int line, const char *name)
{
    return has_call(s, line, name, false);
}

bool source_calls_with_string(const source *s, int line, const char *name)
{
    return has_call(s, line, name, true);
}

bool source_ends_with_division(const source *s, int line, const char *name)
{
    source_token t, last = {0}, before = {0};
    for (size_t at = source_line_start(s, line), end = source_line_start(s, line + 1);
         next_token(s, at, &t) && t.at < end; at = t.at + t.size) {
        before = last;
        last = t;
    }
    return token_is(s, &last, name) && token_is(s, &before, "/") && before.at > 0 &&
           s->text[before.at - 1] == '/';
}

bool source_has_member(const source *s, int line, const char *name)
{
    return finds_member(s, line, name, NULL);
}

bool source_calls_member(const source *s, int line, const char *name, char member[64])
{
    source_token called;
    bool is_found = finds_member(s, line, name, &called);
    size_t size = is_found && called.size < 64 ? called.size : 0;
    memcpy(member, s->text + (is_found ? called.at : 0), size);
    member[size] = '\0';
    return is_found;
}

bool source_finds_call(const source *s, int line, const char *name, char function[64])
{
    source_token t, open, argument, close;
    for (size_t at = source_line_start(s, line), end = source_line_start(s, line + 1);
         next_token(s, at, &t) && t.at < end; at = t.at + t.size) {
        if (t.is_name && t.size < 64 && next_token(s, t.at + t.size, &open) &&
            token_is(s, &open, "(") && next_token(s, open.at + 1, &argument) &&
            token_is(s, &argument, name) && next_token(s, argument.at + argument.size, &close) &&
            token_is(s, &close, ")")) {
            memcpy(function, s->text + t.at, t.size);
            function[t.size] = '\0';
            return true;
        }
    }
    return false;
}

bool source_assigns(const source *s, const char *name)
{
    source_token t;
    for (size_t at = 0; !source_is_spent(s) && next_token(s, at, &t); at = t.at + t.size) {
        if (token_is(s, &t, name) && token_is_assigned(s, &t)) {
            return true;
        }
    }
    return source_is_spent(s);
}

bool source_runs_one_module(const source *s)
{
    static const char *const form[] = {"=", NULL, ".", NULL, "{"}; /* NULL: a name */
    unsigned count = 0;
    bool fits = true;
    source_token t;
    for (size_t at = 0; !source_is_spent(s) && next_token(s, at, &t); at = t.at + t.size) {
        if (token_is(s, &t, "run") && token_is_assigned(s, &t)) {
            count++;
            for (size_t i = 0; fits && i < G_N_ELEMENTS(form); i++) {
                fits = next_token(s, t.at + t.size, &t) &&
                       (form[i] ? token_is(s, &t, form[i]) : t.is_name);
            }
        }
        if (!fits) {
            return false;
        }
    }
    return count == 1 && !source_is_spent(s);
}

/* Do only further variables of a list, such as `, a.b, c`, stand between this name and a `=`? */
static bool is_assigned_in_list(const source *s, source_token name)
{
    source_token separator;
    while (!token_is_assigned(s, &name)) {
        if (!next_token(s, name.at + name.size, &separator) ||
            !(token_is(s, &separator, ",") || token_is(s, &separator, ".")) ||
            !next_token(s, separator.at + separator.size, &name)) {
            return false;
        }
    }
    return true;
}

bool source_assigns_field(const source *s, const char *table, const char *field)
{
    source_token t, dot, name;
    for (size_t at = 0; !source_is_spent(s) && next_token(s, at, &t); at = t.at + t.size) {
        if ((table ? token_is(s, &t, table) : !token_is(s, &t, "me")) &&
            next_token(s, t.at + t.size, &dot) && token_is(s, &dot, ".") &&
            next_token(s, dot.at + dot.size, &name) && token_is(s, &name, field) &&
            is_assigned_in_list(s, name)) {
            return true;
        }
    }
    return source_is_spent(s);
}

/* What the value before a closing bracket or a comma is for. */
typedef enum bracket_use { USE_VALUE, USE_OPERAND, USE_ASSERTION } bracket_use;

/* `before`: the three tokens before an opening bracket, the nearest first. */
static bracket_use use_of_bracket(const source *s, const source_token *bracket,
                                  const source_token before[3])
{
    static const char *const words[] = {"if", "elseif", "while", "not", "and", "or", NULL};
    const bool is_member = token_is(s, &before[1], ".") || token_is(s, &before[1], ":");
    const bool asserts = is_member
                             ? token_is(s, &before[0], "check") && token_is(s, &before[2], "me")
                             : token_is(s, &before[0], "assert");
    if (!token_is(s, bracket, "(")) {
        return USE_VALUE;
    }
    return asserts ? USE_ASSERTION : token_is_any(s, &before[0], words) ? USE_OPERAND : USE_VALUE;
}

static bool is_constant(const source_token *t)
{
    return t->is_string || t->is_number;
}

bool source_next_counting_loop(const source *s, size_t *at, char field[64])
{
    /* NULL: any name */
    static const char *const pattern[] = {"in", "pairs", "(", "me", ".", NULL, ")",
                                          "do", NULL,    "=", NULL, "+", "1",  "end"};
    enum { LENGTH = sizeof pattern / sizeof *pattern, FIELD = 5, COUNTER = 8, OPERAND = 10 };
    char counter[64] = "";
    size_t matched = 0;
    source_token t;
    while (matched < LENGTH && next_token(s, *at, &t)) {
        *at = t.at + t.size;
        if ((matched == COUNTER || matched == OPERAND) &&
            (token_is(s, &t, "me") || token_is(s, &t, "."))) {
            continue; /* the counter is a field */
        }
        const char *expected = matched == OPERAND ? counter : pattern[matched];
        const bool fits = expected ? token_is(s, &t, expected) : t.is_name && t.size < 64;
        if (fits && (matched == FIELD || matched == COUNTER)) {
            g_snprintf(matched == FIELD ? field : counter, 64, "%.*s", (int)t.size, s->text + t.at);
        }
        matched = fits ? matched + 1 : 0;
    }
    return matched == LENGTH;
}

/* Lua makes no instruction for such a constant, so the bytecode does not show it. */
size_t source_or_constant(const source *s)
{
    enum { DEPTH_MAX = 256 }; /* Lua allows 200 levels */
    static const char *const opening[] = {"(", "[", "{", NULL};
    static const char *const closing[] = {")", "]", "}", NULL};
    bracket_use uses[DEPTH_MAX] = {USE_VALUE};
    source_token t, after, before[3] = {{0}};
    size_t depth = 0;
    bool in_while = false; /* `for i = 1, n or 3 do` is correct */
    for (size_t at = source_start(s); depth + 1 < DEPTH_MAX && next_token(s, at, &t);
         at = t.at + t.size) {
        if (is_constant(&before[0]) && token_is(s, &before[1], "or")) {
            after = t;
            const bool is_closed = token_is(s, &t, ")");
            const bool is_operand =
                is_closed && uses[depth] == USE_OPERAND && next_token(s, t.at + t.size, &after);
            if (token_is(s, &after, "then") || (in_while && token_is(s, &after, "do")) ||
                (is_operand && token_is(s, &after, "and")) ||
                (uses[depth] == USE_ASSERTION && is_constant(&before[2]) &&
                 (is_closed || token_is(s, &t, ",")))) {
                return before[0].at;
            }
        }
        if (token_is_any(s, &t, opening)) {
            uses[++depth] = use_of_bracket(s, &t, before);
        } else if (token_is_any(s, &t, closing)) {
            depth -= depth > 0;
        } else if (token_is(s, &t, ",") || token_is(s, &t, "function")) {
            uses[depth] = USE_VALUE;
        }
        in_while = token_is(s, &t, "while") ||
                   (in_while && !token_is(s, &t, "do") && !token_is(s, &t, "for"));
        memmove(before + 1, before, 2 * sizeof *before);
        before[0] = t;
    }
    return SOURCE_NOWHERE;
}

size_t source_joined_constants(const source *s)
{
    static const char *const opening[] = {"(", ",", NULL}, *const closing[] = {")", ",", NULL};
    static const char *const joining[] = {"and", "or", NULL};
    source_token t, before[4] = {{0}};
    for (size_t at = source_start(s); next_token(s, at, &t); at = t.at + t.size) {
        if (is_constant(&before[0]) && is_constant(&before[2]) && token_is_any(s, &t, closing) &&
            token_is_any(s, &before[1], joining) && token_is_any(s, &before[3], opening)) {
            return before[2].at;
        }
        memmove(before + 1, before, 3 * sizeof *before);
        before[0] = t;
    }
    return SOURCE_NOWHERE;
}

bool source_assigns_again(const source *s, const char *name)
{
    source_token t;
    int count = 0;
    for (size_t at = 0; count < 2 && !source_is_spent(s) && next_token(s, at, &t);
         at = t.at + t.size) {
        count += token_is(s, &t, name) && is_assigned_in_list(s, t);
    }
    return count > 1 || source_is_spent(s);
}

/* Is the value after `t` a one_of(), a string, or a copy such as `node.field`? */
static bool is_plain_value(const source *s, source_token t, const char *field)
{
    source_token before = t, after;
    if (!next_token(s, t.at + t.size, &t) || token_is(s, &t, "one_of")) {
        return true;
    }
    while (next_token(s, t.at + t.size, &after)) {
        if (!token_is(s, &after, ".")) {
            const bool goes_on = token_is(s, &after, ":") || token_is(s, &after, "(") ||
                                 token_is(s, &after, "[") || token_is(s, &after, "and") ||
                                 token_is(s, &after, "or");
            return !goes_on &&
                   (t.is_string || (token_is(s, &before, ".") && token_is(s, &t, field)));
        }
        before = after;
        if (!next_token(s, after.at + after.size, &t) || token_is(s, &t, ".")) {
            break;
        }
    }
    return false;
}

bool source_computes_field(const source *s, const char *field)
{
    source_token t, equals, after, last = {0}, table = {0};
    for (size_t at = 0; !source_is_spent(s) && next_token(s, at, &t); at = t.at + t.size) {
        if (token_is(s, &t, field) &&
            (token_is(s, &last, "{") || token_is(s, &last, ",") || token_is(s, &last, ";") ||
             (token_is(s, &last, ".") && !token_is(s, &table, "me"))) &&
            next_token(s, t.at + t.size, &equals) && token_is(s, &equals, "=") &&
            next_token(s, equals.at + equals.size, &after) && !token_is(s, &after, "=") &&
            !is_plain_value(s, equals, field)) {
            return true;
        }
        table = last;
        last = t;
    }
    return source_is_spent(s);
}

bool source_assigns_quantity(const source *s, const char *name)
{
    source_token t, equals, value;
    for (size_t at = 0; !source_is_spent(s) && next_token(s, at, &t); at = t.at + t.size) {
        if (token_is(s, &t, name) && next_token(s, t.at + t.size, &equals) &&
            token_is(s, &equals, "=") && next_token(s, equals.at + equals.size, &value) &&
            value.is_string && value.size > 1 && g_ascii_isdigit(s->text[value.at + 1])) {
            return true;
        }
    }
    return source_is_spent(s);
}

/* `~=`, `<=` and `>=` are two tokens each. */
static bool is_comparison(const source *s, const source_token *t)
{
    return token_is(s, t, "==") || token_is(s, t, "<") || token_is(s, t, ">") ||
           (token_is(s, t, "=") && t->at > 0 && strchr("~<>", s->text[t->at - 1]));
}

bool source_counts_to(const source *s, unsigned number)
{
    char digits[16];
    g_snprintf(digits, sizeof digits, "%u", number);
    source_token t, last = {0}, after;
    for (size_t at = 0; next_token(s, at, &t); at = t.at + t.size) {
        if (token_is(s, &t, digits) && next_token(s, t.at + t.size, &after) &&
            !token_is(s, &after, "*") &&
            (is_comparison(s, &last) || (token_is(s, &last, ",") && token_is(s, &after, "do")))) {
            return true;
        }
        last = t;
    }
    return false;
}

static bool is_one_of(const source *s, const source_token *t, const char *const *words)
{
    while (*words && !token_is(s, t, *words)) {
        words++;
    }
    return *words != NULL;
}

/* Does `NAME = NAME SIGN 1` begin at this position? */
static bool changes_by_one(const source *s, size_t at, const char *name, const char *sign)
{
    const char *const words[] = {name, "=", name, sign, "1"};
    source_token t;
    for (size_t i = 0; i < G_N_ELEMENTS(words); i++, at = t.at + t.size) {
        if (!next_token(s, at, &t) || !token_is(s, &t, words[i])) {
            return false;
        }
    }
    return true;
}

static bool is_undone_without_step(const source *s, size_t at, const char *name)
{
    enum { TOKENS_MAX = 100 };
    static const char *const openers[] = {"(", "{", NULL};
    static const char *const no_steps[] = {"assert", "error",  "note", "print",
                                           "max",    "format", "if",   NULL};
    static const char *const leaving[] = {"else",  "elseif", "do",    "function", "return",
                                          "break", "goto",   "until", NULL};
    source_token t, last = {0};
    for (int i = 0, depth = 0; i < TOKENS_MAX && next_token(s, at, &t); i++, at = t.at + t.size) {
        if (changes_by_one(s, at, name, "-")) {
            return depth == 0;
        }
        const bool is_call =
            is_one_of(s, &t, openers) || (t.is_string && g_ascii_isalpha(s->text[last.at]));
        depth += token_is(s, &t, "if") - token_is(s, &t, "end");
        if (depth < 0 || is_one_of(s, &t, leaving) || (is_call && !is_one_of(s, &last, no_steps))) {
            break;
        }
        last = t;
    }
    return false;
}

static bool is_always_undone(const source *s, const char *name)
{
    source_token t;
    bool is = true;
    for (size_t at = 0; is && !source_is_spent(s) && next_token(s, at, &t); at = t.at + t.size) {
        is = !changes_by_one(s, t.at, name, "+") || is_undone_without_step(s, t.at, name);
    }
    return is && !source_is_spent(s);
}

size_t source_unseen_count(const source *s)
{
    source_token t;
    for (size_t at = 0; !source_is_spent(s) && next_token(s, at, &t); at = t.at + t.size) {
        char *name = g_strndup(s->text + t.at, t.size);
        const bool is = changes_by_one(s, t.at, name, "+") &&
                        is_undone_without_step(s, t.at, name) && is_always_undone(s, name);
        g_free(name);
        if (is) {
            return t.at;
        }
    }
    return SOURCE_NOWHERE;
}

static bool is_integer_in(const source *s, const source_token *t, unsigned min, unsigned max)
{
    char *word = g_strndup(s->text + t->at, t->size);
    const bool is = min <= max && g_ascii_string_to_unsigned(word, 10, min, max, NULL, NULL);
    g_free(word);
    return is;
}

/* The names in `F = 2` and in `F = param("f", 2`, with values from 1 to `max`. */
static GHashTable *small_constants(const source *s, unsigned max)
{
    GHashTable *names = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    source_token t, after, before[6] = {0};
    for (size_t at = 0; next_token(s, at, &t); at = t.at + t.size) {
        const source_token *equals = token_is(s, &before[3], "param") ? &before[4] : &before[0];
        if (token_is(s, equals, "=") && !is_comparison(s, equals) && is_integer_in(s, &t, 1, max) &&
            next_token(s, t.at + t.size, &after) && !token_is(s, &after, "*")) {
            g_hash_table_add(names, g_strndup(s->text + equals[1].at, equals[1].size));
        }
        memmove(before + 1, before, sizeof before - sizeof t);
        before[0] = t;
    }
    return names;
}

bool source_has_fixed_quorum(const source *s, unsigned nodes)
{
    GHashTable *constants = small_constants(s, nodes - 1);
    source_token t, before[3] = {0};
    bool has = false;
    for (size_t at = 0; !has && next_token(s, at, &t); at = t.at + t.size) {
        const bool is_compared = is_comparison(s, &before[0]);
        const bool is_equality =
            is_compared && (token_is(s, &before[0], "==") ||
                            (token_is(s, &before[0], "=") && s->text[before[0].at - 1] == '~'));
        const bool counts_nodes =
            token_is(s, &before[1], "nodes") || token_is(s, &before[2], "nodes");
        const bool is_limit = (is_compared && !is_equality && !counts_nodes) ||
                              (token_is(s, &before[0], "-") && token_is(s, &before[1], "nodes") &&
                               before[1].at > 0 && s->text[before[1].at - 1] == '.');
        const bool is_operand =
            is_compared || token_is(s, &before[0], "-") || token_is(s, &before[0], "*");
        char *word = g_strndup(s->text + t.at, t.size);
        has = (is_limit && is_integer_in(s, &t, 2, nodes - 1)) ||
              (is_operand && g_hash_table_contains(constants, word));
        g_free(word);
        before[2] = before[1];
        before[1] = before[0];
        before[0] = t;
    }
    g_hash_table_destroy(constants);
    return has;
}

bool source_uses_as_index(const source *s, const char *name, const char *list)
{
    source_token t, before[2] = {0}, after;
    for (size_t at = 0; !source_is_spent(s) && next_token(s, at, &t); at = t.at + t.size) {
        if (token_is(s, &t, name) && next_token(s, t.at + t.size, &after) &&
            ((token_is(s, &before[0], "for") && token_is(s, &after, ",")) ||
             (token_is(s, &before[1], list) && token_is(s, &before[0], "[")))) {
            return true;
        }
        before[1] = before[0];
        before[0] = t;
    }
    return source_is_spent(s);
}

bool source_fills_one_list(const source *s, const char *name)
{
    source_token t, before[2] = {0}, indexed = {0}, list = {0};
    bool appends = false;
    for (size_t at = 0; !source_is_spent(s) && next_token(s, at, &t); at = t.at + t.size) {
        if (token_is(s, &before[0], "[")) {
            indexed = before[1];
            appends = token_is(s, &t, "#");
        }
        if (token_is(s, &t, name) && token_is(s, &before[0], "=") && token_is(s, &before[1], "]") &&
            !appends) {
            if (list.size > 0 && !tokens_are_equal(s, &list, &indexed)) {
                return false;
            }
            list = indexed;
        }
        before[1] = before[0];
        before[0] = t;
    }
    return list.size > 0;
}

enum { TEXT_COMPARED = 1, TEXT_RETURNED = 2, TEXT_ELSEWHERE = 4 };

/* "sent" == e.kind */
static bool precedes_test(const source *s, const source_token *t)
{
    source_token next;
    return next_token(s, t->at + t->size, &next) &&
           (token_is(s, &next, "==") || token_is(s, &next, "~"));
}

static bool has_text(const source *s, const char *text, unsigned places)
{
    source_token t, last = {0};
    for (size_t at = 0; !source_is_spent(s) && next_token(s, at, &t); at = t.at + t.size) {
        if (token_is_text(s, &t, text)) {
            const bool is_compared =
                is_comparison(s, &last) || token_is(s, &last, "find") || precedes_test(s, &t);
            unsigned place = is_compared                    ? TEXT_COMPARED
                             : token_is(s, &last, "return") ? TEXT_RETURNED
                                                            : TEXT_ELSEWHERE;
            if (places & place) {
                return true;
            }
        }
        last = token_is(s, &last, "find") && token_is(s, &t, "(") ? last : t;
    }
    return source_is_spent(s);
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

bool source_next_text_of_variable(const source *s, size_t *at, char text[64])
{
    source_token t, before_name = {0}, name = {0}, sign = {0};
    while (!source_is_spent(s) && next_token(s, *at, &t)) {
        *at = t.at + t.size;
        if (t.is_string && is_comparison(s, &sign) && name.is_name &&
            !token_selects(s, &before_name)) {
            g_strlcpy(text, s->text + t.at + 1, MIN(MAX(t.size, 2) - 1, 64));
            return true;
        }
        if (!token_is(s, &t, "~")) { /* `~=` is two tokens */
            before_name = name;
            name = sign;
            sign = t;
        }
    }
    return false;
}

bool source_only_compares(const source *s, int line, const char *name)
{
    if (source_is_spent(s)) { /* a run can ask very often */
        return false;
    }
    const size_t start = source_line_start(s, line), end = source_line_start(s, line + 1);
    source_token t, last = {0}, next;
    bool is_in_line = false;
    for (size_t at = 0; !source_is_spent(s) && next_token(s, at, &t);
         at = t.at + t.size, last = t) {
        if (!token_is(s, &t, name) || token_is_assigned(s, &t) ||
            !next_token(s, t.at + t.size, &next) || token_is(s, &next, "(")) {
            continue;
        }
        if (!token_selects(s, &last) && !is_comparison(s, &last) && !is_comparison(s, &next) &&
            !token_is(s, &next, "~")) {
            return false;
        }
        is_in_line |= t.at >= start && t.at < end;
    }
    return is_in_line && !source_is_spent(s);
}

bool source_assigns_call(const source *s, int line, const char *name)
{
    if (source_is_spent(s)) { /* a run can ask very often */
        return true;
    }
    const size_t start = source_line_start(s, line), end = source_line_start(s, line + 1);
    source_token t, last = {0};
    bool has_assignment = false, assigns = false;
    for (size_t at = source_line_start(s, MAX(line - 1, 1)); next_token(s, at, &t) && t.at < end;
         at = t.at + t.size, last = t) {
        const bool follows_sign = token_is(s, &last, "=") && !is_comparison(s, &last);
        has_assignment |= follows_sign;
        assigns |= t.at >= start && token_is(s, &t, name) &&
                   (follows_sign || (has_assignment && token_is(s, &last, ",")));
        if (assigns && token_is(s, &t, "nil") && is_comparison(s, &last)) {
            return false;
        }
    }
    return assigns || source_is_spent(s);
}

bool source_mentions(const source *s, const char *name)
{
    source_token t;
    for (size_t at = 0; !source_is_spent(s) && next_token(s, at, &t); at = t.at + t.size) {
        if (token_is(s, &t, name)) {
            return true;
        }
    }
    return source_is_spent(s);
}

bool source_mentions_member(const source *s, const char *name)
{
    source_token t, last = {0};
    for (size_t at = 0; !source_is_spent(s) && next_token(s, at, &t);
         at = t.at + t.size, last = t) {
        if (token_is(s, &t, name) && token_selects(s, &last)) {
            return true;
        }
    }
    return source_is_spent(s);
}

/* Can the token `t`, which follows `last`, read the variable? */
static bool token_reads(const source *s, const source_token *last, const source_token *t,
                        const char *name)
{
    return token_is(s, t, "_G") || token_is(s, t, "_ENV") ||
           (token_is(s, t, name) && !token_is(s, last, "local") && !token_selects(s, last) &&
            !token_is_assigned(s, t));
}

bool source_reads(const source *s, const char *name)
{
    source_token t, last = {0};
    for (size_t at = 0; !source_is_spent(s) && next_token(s, at, &t);
         at = t.at + t.size, last = t) {
        if (token_reads(s, &last, &t, name)) {
            return true;
        }
    }
    return source_is_spent(s);
}

size_t source_unread_function(const source *s, const char *name)
{
    source_token t, last = {0};
    size_t found = SOURCE_NOWHERE;
    for (size_t at = 0; !source_is_spent(s) && next_token(s, at, &t);
         at = t.at + t.size, last = t) {
        if (token_is(s, &last, "function") && token_is(s, &t, name)) {
            found = t.at;
        } else if (token_reads(s, &last, &t, name)) {
            return SOURCE_NOWHERE;
        }
    }
    return source_is_spent(s) ? SOURCE_NOWHERE : found;
}

bool source_has_key_with_colon(const source *s, int line, const char *name)
{
    source_token t, last = {0}, colon, method, open;
    const size_t begin = source_line_start(s, line), end = source_line_start(s, line + 1);
    for (size_t at = 0; !source_is_spent(s) && next_token(s, at, &t) && t.at < end;
         at = t.at + t.size, last = t) {
        if (t.at >= begin && token_is(s, &t, name) && token_precedes_entry(s, &last) &&
            next_token(s, t.at + t.size, &colon) && token_is(s, &colon, ":") &&
            next_token(s, colon.at + 1, &method) && next_token(s, method.at + method.size, &open) &&
            (method.at > colon.at + 1 || token_is(s, &open, "{"))) {
            return true;
        }
    }
    return false;
}

size_t source_cut_unpack(const source *s)
{
    enum { DEPTH_MAX = 256 }; /* Lua allows 200 levels */
    static const char *const list_marks[] = {"(", "{", ",", NULL};
    /* For each open "(": where its table.unpack begins, or SOURCE_NOWHERE. */
    size_t calls[DEPTH_MAX];
    size_t depth = 0;
    source_token t, comma, next, before[4] = {{0}};
    for (size_t at = source_start(s); depth < DEPTH_MAX && next_token(s, at, &t);
         at = t.at + t.size) {
        if (token_is(s, &t, "(")) {
            const bool unpacks = token_is(s, &before[0], "unpack") &&
                                 token_is(s, &before[1], ".") && token_is(s, &before[2], "table") &&
                                 token_is_any(s, &before[3], list_marks);
            calls[depth++] = unpacks ? before[2].at : SOURCE_NOWHERE;
        } else if (token_is(s, &t, ")") && depth > 0 && calls[--depth] != SOURCE_NOWHERE &&
                   next_token(s, t.at + t.size, &comma) && token_is(s, &comma, ",") &&
                   next_token(s, comma.at + comma.size, &next) && !token_is(s, &next, "}")) {
            return calls[depth];
        }
        memmove(before + 1, before, 3 * sizeof *before);
        before[0] = t;
    }
    return SOURCE_NOWHERE;
}

/* Moves `*t` from the first token of an operand such as #run.nodes[i]:sub(1) to the token after it.
 * Returns false if there is no such operand, or nothing after it. */
static bool skip_operand(const source *s, source_token *t)
{
    static const char *const brackets[] = {"(", "[", NULL};
    bool has_more = !token_is(s, t, "#") || next_token(s, t->at + t->size, t);
    bool needs_name = true;
    for (int depth = 0; has_more; has_more = next_token(s, t->at + t->size, t)) {
        if (depth > 0 || token_is_any(s, t, brackets)) {
            depth += token_depth_change(s, t);
            needs_name = false;
        } else if (needs_name ? t->is_name && !token_is(s, t, "not") : token_selects(s, t)) {
            needs_name = !needs_name;
        } else {
            return !needs_name;
        }
    }
    return false;
}

/* Can the operand that begins with this token be true or false? comparisons.c knows the types of
 * fields, so they are left to it. */
static bool can_be_switch(const source *s, source_token t)
{
    static const char *const booleans[] = {"not", "true", "false", NULL};
    static const char *const operators[] = {"+", "-", "*", "/", "%", NULL};
    source_token second;
    return token_is_any(s, &t, booleans) ||
           (t.is_name && next_token(s, t.at + t.size, &second) && token_selects(s, &second) &&
            !(skip_operand(s, &t) && token_is_any(s, &t, operators)));
}

size_t source_not_before_comparison(const source *s)
{
    source_token t, next;
    for (size_t at = source_start(s); !source_is_spent(s) && next_token(s, at, &t);
         at = t.at + t.size) {
        if (!token_is(s, &t, "not") || !next_token(s, t.at + t.size, &next)) {
            continue;
        }
        if (token_is(s, &next, "not")) { /* `not not a` makes a boolean on purpose */
            t = next;
            continue;
        }
        const bool is_length = token_is(s, &next, "#");
        const bool compares = skip_operand(s, &next) &&
                              (token_is(s, &next, "==") ||
                               (token_is(s, &next, "~") && next_token(s, next.at + 1, &next) &&
                                token_is(s, &next, "=")));
        if (compares && next_token(s, next.at + next.size, &next) &&
            (is_length || !can_be_switch(s, next))) {
            return t.at;
        }
    }
    return SOURCE_NOWHERE;
}

/* Are the next tokens these? Moves `*t` from the first one to the token after them. */
static bool skip_tokens(const source *s, source_token *t, const char *const *texts)
{
    source_token next = *t;
    for (; *texts; texts++) {
        if (!token_is(s, &next, *texts) || !next_token(s, next.at + next.size, &next)) {
            return false;
        }
    }
    *t = next;
    return true;
}

/* `t`: the token after `for i =`. */
static bool counts_down(const source *s, source_token t)
{
    static const char *const minus_one[] = {"-", "1", NULL};
    static const char *const to_zero[] = {",", "0", "do", NULL}, *const to_one[] = {",", "1", "do",
                                                                                    NULL};
    bool is_above_one = token_is(s, &t, "#"), is_above_zero = false;
    if (t.is_number) {
        is_above_one = !token_is(s, &t, "1") && s->text[t.at] > '0';
        next_token(s, t.at + t.size, &t);
    } else if (!skip_operand(s, &t)) {
        return false;
    } else {
        is_above_zero = skip_tokens(s, &t, minus_one);
    }
    return ((is_above_one || is_above_zero) && skip_tokens(s, &t, to_zero)) ||
           (is_above_one && skip_tokens(s, &t, to_one));
}

size_t source_countdown(const source *s)
{
    source_token t, before[3] = {{0}};
    for (size_t at = source_start(s); !source_is_spent(s) && next_token(s, at, &t);
         at = t.at + t.size) {
        if (token_is(s, &before[0], "=") && token_is(s, &before[2], "for") && counts_down(s, t)) {
            return before[2].at;
        }
        memmove(before + 1, before, 2 * sizeof *before);
        before[0] = t;
    }
    return SOURCE_NOWHERE;
}

size_t source_number_with_comma(const source *s)
{
    source_token t, before[5] = {{0}};
    for (size_t at = source_start(s); next_token(s, at, &t); at = t.at + t.size) {
        if (t.is_number && token_is(s, &before[0], ",") && before[1].is_number &&
            token_is(s, &before[2], "=") && token_is(s, &before[4], "local")) {
            return before[0].at;
        }
        memmove(before + 1, before, 4 * sizeof *before);
        before[0] = t;
    }
    return SOURCE_NOWHERE;
}
