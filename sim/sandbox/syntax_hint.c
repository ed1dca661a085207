/*
 * Lua's parser names only the token at which it stops. Beginners write what other languages allow,
 * so this file adds the correct form. A hint needs both the message and a sign in the line.
 */
#include "sandbox/sandbox_internal.h"

#include <stdlib.h>
#include <string.h>

#define ASSIGNMENT "Lua has no += or ++; write x = x + 1"
#define COMMENT "a comment begins with --"
#define ENTRY "write an entry of a table as key = value, without quotation marks around the key"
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
    {"near '//'", "//", COMMENT},
    {"near '/'", "/*", COMMENT},
    {"near '#'", "#", COMMENT},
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
    {"'then' expected near '{'", "", "write if ... then ... end, without braces"},
    {"'do' expected near '{'", "", "write a loop with do ... end, without braces"},
    {"syntax error near 'end'", "thencontinueend",
     "Lua has no continue; put the rest of the loop into an `if`"},
    {"syntax error", "elif", "write elseif instead of elif"},
};

static bool is_unit(const char *token)
{
    static const char *const units[] = {"ns'", "us'", "ms'", "s'",   "min'", "h'",   "ppm'", "ppb'",
                                        "B'",  "kB'", "MB'", "KiB'", "MiB'", "GiB'", NULL};
    return g_strv_contains(units, token);
}

/* Lua shows a wrong number only up to its first letter after the digits and the letters a to f. */
static bool begins_unit(const char *token)
{
    const char *rest = token + strspn(token, "0123456789.");
    return rest > token && *rest && strchr("nusmhpkBKMG", *rest);
}

static bool is_keyword(const char *token)
{
    static const char *const keywords[] = {"end'",   "local'", "return'",   "if'",    "for'",
                                           "while'", "else'",  "elseif'",   "until'", "then'",
                                           "do'",    "in'",    "function'", NULL};
    return g_strv_contains(keywords, token);
}

/* `token` is the end of the message, with its closing quote; "" at the end of the file. */
static const char *hint_for_token(const char *message, const char *token)
{
    bool in_table = strstr(message, "'}' expected") != NULL;
    bool in_call = strstr(message, "')' expected") != NULL;
    if ((strstr(message, "malformed number") && begins_unit(token)) ||
        ((in_table || in_call) && is_unit(token))) {
        return UNIT;
    }
    if (in_table && (*token == ':' || *token == '=')) {
        return ENTRY;
    }
    if (in_call && *token == '=') {
        return "keys need braces, as in scenario { nodes = 5 }; to compare, write ==";
    }
    if (in_table && g_ascii_isalpha(*token) && !is_keyword(token)) {
        return "is a comma missing before it?";
    }
    if (strstr(message, "<eof> expected") && g_ascii_isalpha(*token) &&
        !g_str_has_prefix(token, "else") && strcmp(token, "until'") != 0) {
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

static const char *syntax_hint(const char *message, const char *text, size_t size)
{
    char *words;
    long number = strtol(message, &words, 10);
    char *line = line_without_blanks(text, size, number);
    const char *hint = NULL, *near = strstr(words, " near '");
    for (size_t i = 0; hint == NULL && i < G_N_ELEMENTS(rules); i++) {
        if (strstr(words, rules[i].in_message) && strstr(line, rules[i].in_line))
            hint = rules[i].hint;
    }
    g_free(line);
    return hint || near == NULL ? hint : hint_for_token(words, near + strlen(" near '"));
}

/* Does the line end with `//` and words that cannot be code? */
static bool has_foreign_comment(const char *line)
{
    static const char letters[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_";
    static const char *const code[] = {"and", "or", "break", "goto", "repeat", NULL};
    char quote = 0;
    for (; *line && (quote || strncmp(line, "//", 2) != 0); line++) {
        if (!quote && strncmp(line, "--", 2) == 0)
            return false;
        quote = *line == quote ? 0 : !quote && strchr("\"'", *line) ? *line : quote;
    }
    if (*line == '\0' || strpbrk(line, "=({\""))
        return false;
    const char *first = line + 2 + strspn(line + 2, " \t"), *end = first + strspn(first, letters);
    const char *second = end + strspn(end, " \t");
    char *word = g_strndup(second, strspn(second, letters)), *token = g_strconcat(word, "'", NULL);
    bool has = end > first && *word && !is_keyword(token) && !g_strv_contains(code, word);
    g_free(word);
    g_free(token);
    return has;
}

/* Lua reads such a comment as a division, and often stops only in the next line that is not empty.
 * Returns the line of the comment; 0: there is none. */
static long line_of_foreign_comment(const char *text, size_t size, long stop)
{
    long found = 0;
    size_t at = 0;
    for (long number = 1; at < size && number <= stop; number++) {
        const char *end = memchr(text + at, '\n', size - at);
        size_t length = end ? (size_t)(end - text) - at : size - at;
        char *line = g_strndup(text + at, length);
        const char *start = line + strspn(line, " \t\r");
        if (has_foreign_comment(start))
            found = number;
        else if (number < stop && *start && strncmp(start, "--", 2) != 0)
            found = 0;
        g_free(line);
        at += length + 1;
    }
    return found;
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
    long comment = strstr(words, " near ") && !strstr(words, "near '//'")
                       ? line_of_foreign_comment(text, size, line)
                       : 0;
    if (comment > 0)
        return g_strdup_printf("%ld: // divides, and " COMMENT, comment);
    const char *hint = syntax_hint(message, text, size);
    return g_strconcat(message, hint ? "; " : "", hint ? hint : "", NULL);
}

const char *run_time_hint(const char *message)
{
    if (g_str_has_suffix(message, "call a number value (for iterator 'for iterator')"))
        return "; write a loop over numbers as for i = 1, 3 do ... end";
    if (g_str_has_suffix(message, "call a table value (for iterator 'for iterator')"))
        return "; write a loop over a list as for _, x in ipairs(list) do ... end";
    if (g_str_has_suffix(message, "index a function value (global 'self')"))
        return "; a handler has its node in its first parameter: write me.NAME instead of "
               "self.NAME";
    return "";
}
