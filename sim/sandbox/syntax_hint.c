/*
 * Lua's parser names only the token at which it stops. Beginners write what other languages allow,
 * so this file adds the correct form. A hint needs both the message and a sign in the line.
 */
#include "sandbox/lua_tokens.h"
#include "sandbox/sandbox_internal.h"

#include <stdlib.h>
#include <string.h>

#define ASSIGNMENT "Lua has no += or ++; write x = x + 1"
#define COMMENT "a comment begins with --"
#define ENTRY                                                                                      \
    "write an entry of a table as key = value, without quotation marks around the key, "           \
    "or as [\"any text\"] = value"
#define IF_BRACES "write if ... then ... end, without braces"
#define JOIN "is .. missing before it? It joins two texts"
#define LETTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_"
#define LOOP_BRACES "write a loop with do ... end, without braces"
#define MISSING_END                                                                                \
    "is an `end` missing? Each if, for and function needs one, and `else if` needs two"
#define UNIT "write a value with a unit in quotation marks, such as \"5ms\" or \"10%\""

/* The first rule that fits counts. */
static const struct {
    const char *in_message, *in_line; /* the line is without blanks */
    const char *hint;
} rules[] = {
    {"near '!'", "!=", "write ~= instead of !="},
    {"near '!'", "!", "write `not` instead of !"},
    {"near '&'", "&&", "write `and` instead of &&"},
    {"near '|'", "||", "write `or` instead of ||"},
    {"near '+'", "+=", ASSIGNMENT},
    {"near '+'", "++", ASSIGNMENT},
    {"near '-'", "-=", "Lua has no -=; write x = x - 1"},
    {"near '*'", "**", "write x ^ 2 instead of x ** 2"},
    {"'then' expected near 'in'", "",
     "only a `for` has `in`; search a list with a loop, or a list of `me` with find()"},
    {"near '//'", "//", COMMENT},
    {"near '/'", "/*", COMMENT},
    {"'then' expected near '='", "=", "write == to compare"},
    {"'do' expected near '='", "=", "write == to compare"},
    {"<name> expected near '('", "for(", "write a loop as for i = 1, 3 do ... end"},
    {"symbol near '['", "=[", "write a list in braces: { 1, 2 }"},
    {"symbol near 'until'", "until=", "`until` is a keyword of Lua; write until_"},
    {"symbol near '}'", "%}", UNIT},
    {"symbol near ','", "%,", UNIT},
    {"symbol near ')'", "%)", UNIT},
    {"<eof> expected near 'end'", "", "there is one `end` too many"},
    {"symbol near ','", "end,", MISSING_END},
    {"symbol near '}'", "end}", MISSING_END},
    {"symbol near ')'", "end)", MISSING_END},
    {"'then' expected near '{'", "", IF_BRACES},
    {"'do' expected near '{'", "", LOOP_BRACES},
    {"syntax error near 'end'", "thencontinueend",
     "Lua has no continue; put the rest of the loop into an `if`"},
    {"syntax error", "elif", "write elseif instead of elif"},
    {"near '#'", "\"#", JOIN},
    {"near '#'", "'#", JOIN},
};

static bool is_unit(const char *found)
{
    static const char *const units[] = {"ns'", "us'", "ms'", "s'",   "min'", "h'",   "ppm'", "ppb'",
                                        "B'",  "kB'", "MB'", "KiB'", "MiB'", "GiB'", NULL};
    return g_strv_contains(units, found);
}

/* Lua shows a wrong number only up to its first letter after the digits and the letters a to f. */
static bool begins_unit(const char *found)
{
    const char *rest = found + strspn(found, "0123456789.");
    return rest > found && *rest && strchr("nusmhpkBKMG", *rest);
}

/* Is the first word of the text a keyword, other than `not` and the constants? */
static bool begins_with_keyword(const char *text)
{
    static const char *const of_values[] = {"true", "false", "nil", "not", NULL};
    char *word = g_strndup(text, strspn(text, LETTERS));
    const bool is = is_lua_keyword(word) && !g_strv_contains(of_values, word);
    g_free(word);
    return is;
}

/* `found` is the end of the message, with its closing quote; "" at the end of the file. */
static const char *hint_for_token(const char *message, const char *found)
{
    bool in_table = strstr(message, "'}' expected") != NULL;
    bool in_call = strstr(message, "')' expected") != NULL;
    if ((strstr(message, "malformed number") && begins_unit(found)) ||
        ((in_table || in_call) && is_unit(found))) {
        return UNIT;
    }
    if (in_table && (*found == ':' || *found == '=')) {
        return ENTRY;
    }
    if (in_call && *found == '=') {
        return "keys need braces, as in scenario { nodes = 5 }; to compare, write ==";
    }
    if (in_table && g_ascii_isalpha(*found) && !begins_with_keyword(found)) {
        return "is a comma missing before it?";
    }
    if (strstr(message, "<eof> expected") && g_ascii_isalpha(*found) &&
        !g_str_has_prefix(found, "else") && strcmp(found, "until'") != 0) {
        return "nothing can follow `return ...`; move this before it";
    }
    return NULL;
}

static char *line_without_blanks(const char *text, size_t size, long number)
{
    GString *line = g_string_new(NULL);
    for (size_t i = 0; i < size && number > 0; i++) {
        number -= text[i] == '\n';
        if (number == 1 && !g_ascii_isspace(text[i]))
            g_string_append_c(line, text[i]);
    }
    return g_string_free(line, FALSE);
}

/* function f(me, step = 1). `line` is without blanks. */
static bool has_default_parameter(const char *line)
{
    for (const char *at = strstr(line, "function"); at; at = strstr(at + 1, "function")) {
        const char *open = at + strspn(at, LETTERS ".:");
        if (*open == '(' && open[1 + strspn(open + 1, LETTERS ",")] == '=')
            return true;
    }
    return false;
}

static const char *syntax_hint(const char *message, const char *text, size_t size)
{
    char *words;
    long number = strtol(message, &words, 10);
    char *line = line_without_blanks(text, size, number);
    const char *hint = NULL, *near = strstr(words, " near '");
    if (strstr(words, "')' expected near '='") && has_default_parameter(line))
        hint = "a parameter cannot have a default; begin the function with x = x or 1";
    for (size_t i = 0; hint == NULL && i < G_N_ELEMENTS(rules); i++) {
        if (strstr(words, rules[i].in_message) && strstr(line, rules[i].in_line))
            hint = rules[i].hint;
    }
    g_free(line);
    return hint || near == NULL ? hint : hint_for_token(words, near + strlen(" near '"));
}

/* The source with blanks instead of comments, and quotation marks instead of strings, which can
 * contain programs in other languages. For g_free(). */
static char *only_code(const char *text, size_t size)
{
    const source s = {.text = text, .size = size};
    char *code = g_strnfill(size, ' ');
    source_token t;
    for (size_t at = source_start(&s); next_token(&s, at, &t); at = t.at + t.size) {
        if (t.is_string)
            memset(code + t.at, '"', t.size);
        else
            memcpy(code + t.at, text + t.at, t.size);
    }
    for (size_t i = 0; i < size; i++)
        code[i] = text[i] == '\n' ? '\n' : code[i];
    return code;
}

static bool begins_with_word(const char *code, const char *word)
{
    return g_str_has_prefix(code, word) && strspn(code, LETTERS) == strlen(word);
}

static bool has_word(const char *code, const char *word)
{
    while (*code && !begins_with_word(code, word))
        code += MAX(strspn(code, LETTERS), 1);
    return *code != '\0';
}

/* The last character before `at` that is no blank; '\n': there is none. */
static char char_before(const char *code, const char *at)
{
    while (at > code && g_ascii_isspace(at[-1]))
        at--;
    return at > code ? at[-1] : '\n';
}

/* Are these words that cannot be code? */
static bool is_prose(const char *rest)
{
    if (strpbrk(rest, "=({\""))
        return false;
    const char *first = rest + strspn(rest, " \t"), *end = first + strspn(first, LETTERS);
    const char *second = end + strspn(end, " \t");
    return end > first && strspn(second, LETTERS) > 0 && !begins_with_keyword(second);
}

/* `#list` is a length. `is_refused`: Lua has stopped at a # in this line. */
static bool has_hash_comment(const char *code, bool is_refused)
{
    for (const char *at = strchr(code, '#'); at; at = strchr(at + 1, '#')) {
        const char before = char_before(code, at);
        const bool stands_alone = at[1] == '\0' || strchr(" \t#", at[1]);
        if (stands_alone && (is_refused || before == '\n'))
            return true;
        if (is_refused && before == '\n' && !g_str_has_suffix(code, ","))
            return true;
        if (strchr(at + 1, '#') == NULL) /* the last one */
            return is_prose(at + 1) || (stands_alone && strchr(",{", before) && !strpbrk(at, ")}"));
    }
    return false;
}

/* Lua reads a comment of another language as an operator. `stop`: the message, if Lua has stopped
 * in this line; otherwise "". */
static const char *foreign_comment(const char *code, const char *stop)
{
    const char *slashes = strstr(code, "//");
    if (slashes && is_prose(slashes + 2) && !strstr(stop, "near '//'"))
        return "// divides, and " COMMENT;
    return !slashes && has_hash_comment(code, strstr(stop, "near '#'") != NULL)
               ? "# is the length of a list, and " COMMENT
               : NULL;
}

/* Lua reads `if a > b {` as a call of b with a table. `for _, x in ipairs {` really is one. */
static const char *foreign_block(const char *code)
{
    const bool is_if = begins_with_word(code, "if") || begins_with_word(code, "elseif");
    const bool is_for = begins_with_word(code, "for");
    const char *brace = strchr(code, '{');
    if (!brace || !(is_if || is_for || begins_with_word(code, "while")))
        return NULL;
    const char *callee = brace;
    while (callee > code && strchr(LETTERS " ", callee[-1]))
        callee--;
    if (char_before(code, callee) == ':') /* as in `if me.log:find { term = 1 } then` */
        return NULL;
    const char *callable = is_for && has_word(code, "in") ? ")]" : ")]" LETTERS;
    return !strchr(callable, char_before(code, brace)) ? NULL : is_if ? IF_BRACES : LOOP_BRACES;
}

/* Lua reads `nodes: 5` as the beginning of a method call. */
static bool has_key_with_colon(const char *code, const char *stop)
{
    const char *colon = strstr(code, ": "), *key = colon;
    if (!colon || !(strstr(stop, "<name> expected") || strstr(stop, "function arguments expected")))
        return false;
    while (key > code && strchr(LETTERS, key[-1]))
        key--;
    return key < colon && strchr("\n{,", char_before(code, key));
}

/* Does the code of the line end with `n--`? `all`: the result of only_code() for `text`. */
static bool has_decrement(const char *text, const char *all, size_t begin, size_t end)
{
    size_t last = end;
    while (last > begin && all[last - 1] == ' ')
        last--;
    return last > begin && strchr(LETTERS "]", all[last - 1]) && end - last >= 2 &&
           memcmp(text + last, "--", 2) == 0 && (end - last == 2 || strchr(";)\r", text[last + 2]));
}

/* A mistake that Lua reads as something else, so that it often stops only in a later line: after a
 * comment in the next line with code, after a brace anywhere in the block. NULL: there is none. */
static char *misread_line(const char *words, long stop, const char *text, size_t size)
{
    const char *hint = NULL, *block = NULL;
    long hint_line = 0, block_line = 0;
    char *all = only_code(text, size), *rest = all;
    for (long number = 1; *rest && number <= stop; number++) {
        const size_t length = strcspn(rest, "\n");
        char *code = g_strstrip(g_strndup(rest, length));
        const size_t begin = (size_t)(rest - all);
        rest += length + (rest[length] == '\n');
        const char *message = number == stop ? words : "", *found = foreign_comment(code, message);
        if (begins_with_word(code, "for") && !has_word(code, "do")) /* `for i = 1, # list` */
            found = NULL;
        else if (found == NULL && has_key_with_colon(code, message))
            found = "write an entry of a table as key = value, without a colon";
        else if (found == NULL && number < stop && !strchr(code, '=') &&
                 has_decrement(text, all, begin, begin + length))
            found = "-- begins a comment; to subtract 1, write x = x - 1";
        if (found || (number < stop && *code)) {
            hint = found;
            hint_line = number;
        }
        if (has_word(code, "then") || has_word(code, "do")) {
            block = number < stop || *code == '}' ? NULL : block;
        } else if (block == NULL) {
            block = foreign_block(code);
            block_line = number;
        }
        g_free(code);
    }
    g_free(all);
    if (block && !strstr(words, "expected near '{'"))
        return g_strdup_printf("%ld: %s", block_line, block);
    return hint ? g_strdup_printf("%ld: %s", hint_line, hint) : NULL;
}

/* After a comma, Lua does not say which bracket is open at the end of the file. NULL: none is. */
static char *unclosed_bracket(const char *text, size_t size)
{
    char *all = only_code(text, size), *open = all + strlen(all);
    long closed = 0, line = 1;
    while (closed >= 0 && open > all) {
        open--;
        closed += (*open == '}' || *open == ')') - (*open == '{' || *open == '(');
    }
    for (const char *c = all; c < open; c++)
        line += *c == '\n';
    char *words =
        closed < 0 ? g_strdup_printf("%ld: the file ends before this '%c' is closed", line, *open)
                   : NULL;
    g_free(all);
    return words;
}

char *syntax_error(const char *message, const char *text, size_t size)
{
    static const char stray[] = ": break outside loop at line ";
    char *words;
    long line = strtol(message, &words, 10);
    if (g_str_has_prefix(words, stray)) /* Lua notices it only at the end of the function */
        return g_strdup_printf("%ld: `break` is not in a loop; to leave a function, write return",
                               strtol(words + strlen(stray), NULL, 10));
    static const char jump[] = " for <goto> at line ";
    const char *place = g_str_has_prefix(words, ": no visible label") ? strstr(words, jump) : NULL;
    if (place)
        return g_strdup_printf("%ld%.*s for <goto>", strtol(place + strlen(jump), NULL, 10),
                               (int)(place - words), words);
    char *misread = strstr(words, " near ") ? misread_line(words, line, text, size) : NULL;
    if (misread == NULL && g_str_equal(words, ": unexpected symbol near <eof>"))
        misread = unclosed_bracket(text, size);
    if (misread)
        return misread;
    const char *hint = syntax_hint(message, text, size);
    return g_strconcat(message, hint ? "; " : "", hint ? hint : "", NULL);
}

const char *run_time_hint(const char *message)
{
    if (g_str_has_suffix(message, "call a number value (for iterator 'for iterator')"))
        return "; write a loop over numbers as for i = 0, n - 1 do ... end";
    if (g_str_has_suffix(message, "call a table value (for iterator 'for iterator')"))
        return "; write a loop over a list as for _, x in ipairs(list) do ... end";
    if (g_str_has_suffix(message, "call a userdata value (for iterator 'for iterator')"))
        return "; write a loop over entries as for _, x in pairs(...) do ... end";
    if (g_str_has_suffix(message, "index a function value (global 'self')"))
        return "; a handler has its node in its first parameter: write me.NAME instead of "
               "self.NAME";
    return "";
}
