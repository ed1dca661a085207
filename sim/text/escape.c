/*
 * Most functions work in two steps. First the text becomes visible: one line of valid UTF-8 without
 * characters that act on their reader. Then only ASCII characters can have a meaning, so each
 * language needs no more than a rule for these.
 */
#include "text/escape.h"

#include <string.h>

enum { INVALID = 0x110000 /* no character has this number */ };

/* ------------------------------------------------------------------------------------- visible */

/* Reads the character at `text`, or one byte if the bytes are not UTF-8. Returns its size. */
static gsize read_character(const char *text, gsize size, gunichar *character)
{
    if ((guchar)*text < 0x80) {
        *character = (guchar)*text;
        return 1;
    }
    *character = g_utf8_get_char_validated(text, (gssize)size);
    if (*character >= INVALID) {
        *character = INVALID;
        return 1;
    }
    return (gsize)g_unichar_to_utf8(*character, NULL);
}

/* Fixed ranges, because the tables of GLib change with the version of Unicode. */
static gboolean is_hidden(gunichar c)
{
    return c < 0x20 || (c >= 0x7f && c < 0xa0) ||         /* control characters */
           (c >= 0x2028 && c <= 0x202e) ||                /* line ends; writing direction */
           (c >= 0x2066 && c <= 0x2069) ||                /* writing direction */
           c == 0xfeff || (c >= 0xfff9 && c <= 0xfffb) || /* byte order mark; annotations */
           (c & 0xfffe) == 0xfffe || (c >= 0xe0000 && c <= 0xe007f) || c == INVALID;
}

static void append_hidden(GString *out, gunichar c, guchar byte)
{
    if (c == '\n' || c == '\t' || c == '\r') {
        g_string_append(out, c == '\n' ? "\\n" : c == '\t' ? "\\t" : "\\r");
    } else if (c < 0x80 || c == INVALID) {
        g_string_append_printf(out, "\\x%02x", byte);
    } else {
        g_string_append_printf(out, c > 0xffff ? "\\U%08x" : "\\u%04x", c);
    }
}

static void append_all(GString *out, const char *text, gsize size, gboolean keeps_lines)
{
    gunichar c;
    gsize copied = 0;
    for (gsize i = 0, length; i < size; i += length) {
        length = read_character(text + i, size - i, &c);
        if (is_hidden(c) && !(keeps_lines && c == '\n')) {
            g_string_append_len(out, text + copied, (gssize)(i - copied));
            append_hidden(out, c, (guchar)text[i]);
            copied = i + length;
        }
    }
    g_string_append_len(out, text + copied, (gssize)(size - copied));
}

gsize whole_characters(const char *text, gsize size, gsize max)
{
    gsize kept = MIN(size, max);
    while (kept < size && kept > 0 && ((guchar)text[kept] & 0xc0) == 0x80) {
        kept--;
    }
    return kept;
}

void append_visible_bytes(GString *out, const char *bytes, gsize size)
{
    append_all(out, bytes, size, FALSE);
}

void append_visible(GString *out, const char *text)
{
    append_all(out, text, strlen(text), FALSE);
}

void append_visible_lines(GString *out, const char *text, gsize size)
{
    append_all(out, text, size, TRUE);
}

char *visible_text(const char *text)
{
    GString *out = g_string_new(NULL);
    append_visible(out, text);
    return g_string_free(out, FALSE);
}

/* ---------------------------------------------------------------------------------- JSON, shell */

/* After '<'. "</script>" would end a script element, and "<!--" changes where it ends. */
static gboolean is_tag(char next)
{
    return g_ascii_isalpha(next) || next == '/' || next == '!';
}

void append_json_bytes(GString *out, const char *bytes, gsize size)
{
    gunichar c;
    g_string_append_c(out, '"');
    for (gsize i = 0, length; i < size; i += length) {
        length = read_character(bytes + i, size - i, &c);
        if (c == '"' || c == '\\') {
            g_string_append_printf(out, "\\%c", (char)c);
        } else if (c == '\n' || c == '\t' || c == '\r') {
            append_hidden(out, c, 0);
        } else if (c == INVALID) {
            g_string_append_printf(out, "\\u%04x", (guchar)bytes[i]);
        } else if (c > 0xffff && is_hidden(c)) {
            g_string_append_printf(out, "\\u%04x\\u%04x", 0xd7c0 + (c >> 10), 0xdc00 + (c & 0x3ff));
        } else if (is_hidden(c) || (c == '<' && i + 1 < size && is_tag(bytes[i + 1]))) {
            g_string_append_printf(out, "\\u%04x", c);
        } else {
            g_string_append_len(out, bytes + i, (gssize)length);
        }
    }
    g_string_append_c(out, '"');
}

void append_json_string(GString *out, const char *text)
{
    if (text == NULL) {
        g_string_append(out, "null");
        return;
    }
    char *valid = g_utf8_make_valid(text, -1);
    append_json_bytes(out, valid, strlen(valid));
    g_free(valid);
}

/* Bytes that no quotes make visible, as \ooo for printf, which every shell has. $(...) removes line
 * ends at the end of the text, so such a word is $'...': bash, zsh and POSIX 2024 read it. Another
 * shell sees a text in quotes there, because it contains no apostrophe. */
static const char shell_bytes[] = "\"$(printf '", shell_bytes_end[] = "')\"";

static void append_shell_bytes(GString *out, const char *word)
{
    gunichar c;
    gboolean is_printed = !g_str_has_suffix(word, "\n"), is_first = TRUE;
    g_string_append(out, is_printed ? shell_bytes : "$'");
    for (gsize size = strlen(word), length; size > 0; word += length, size -= length) {
        length = read_character(word, size, &c);
        gboolean has_meaning = is_hidden(c) || strchr("\\'%", *word) || (is_first && c == '-');
        for (gsize i = 0; i < length; i++) {
            g_string_append_printf(out, has_meaning ? "\\%03o" : "%c", (guchar)word[i]);
        }
        is_first = FALSE;
    }
    g_string_append(out, is_printed ? shell_bytes_end : "'");
}

/* Hidden characters become \ddd, except those in `kept`. Those in `quoted` get a backslash. */
static void append_lua(GString *out, const char *text, gsize size, const char *kept,
                       const char *quoted)
{
    gunichar c;
    for (gsize length; size > 0; text += length, size -= length) {
        length = read_character(text, size, &c);
        gboolean is_escaped = is_hidden(c) && !strchr(kept, *text);
        g_string_append(out, strchr(quoted, *text) ? "\\" : "");
        for (gsize i = 0; i < length; i++) {
            g_string_append_printf(out, is_escaped ? "\\%03u" : "%c", (guchar)text[i]);
        }
    }
}

void append_lua_string(GString *out, const char *text)
{
    g_string_append_c(out, '"');
    append_lua(out, text, strlen(text), "", "\"\\");
    g_string_append_c(out, '"');
}

void append_lua_code(GString *out, const char *code, gsize size)
{
    append_lua(out, code, size, "\t\n\v\f\r", "");
}

static const char unquoted[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
                               "0123456789_-./=%+,:@";

void append_shell_word(GString *out, const char *word)
{
    char *plain = visible_text(word);
    if (*word != '\0' && *word != '=' && word[strspn(word, unquoted)] == '\0') {
        g_string_append(out, word);
    } else if (strcmp(plain, word) == 0) {
        char *quoted = g_shell_quote(word);
        g_string_append(out, quoted);
        g_free(quoted);
    } else {
        append_shell_bytes(out, word);
    }
    g_free(plain);
}

void append_shell_option(GString *out, const char *name, const char *value)
{
    g_string_append_printf(out, " --%s%s", name, value ? " " : "");
    if (value) {
        append_shell_word(out, value);
    }
}

void append_shell_setting(GString *out, const char *name, const char *value)
{
    char *both = g_strconcat(name, "=", value, NULL);
    append_shell_option(out, "set", both);
    g_free(both);
}

void append_shell_file(GString *out, const char *file)
{
    char *name = g_strconcat(*file == '-' ? "./" : "", file, NULL);
    append_shell_word(out, name);
    g_free(name);
}

/* Where the quoted part of a word ends; NULL: it has no end, or could mean something else. */
static const char *after_quotes(const char *text)
{
    const char *end;
    if (*text == '\'') {
        end = strchr(text + 1, '\'');
        return end ? end + 1 : NULL;
    }
    gboolean is_printed = g_str_has_prefix(text, shell_bytes);
    if (!is_printed && !g_str_has_prefix(text, "$'")) {
        return g_str_has_prefix(text, "\\'") ? text + 2 : NULL;
    }
    text += is_printed ? strlen(shell_bytes) : 2;
    end = text + strcspn(text, "'%");
    if (end > text && end[-1] == '\\') { /* not every shell ends the text there */
        return NULL;
    }
    const char *last = is_printed ? shell_bytes_end : "'";
    return g_str_has_prefix(end, last) ? end + strlen(last) : NULL;
}

/* Returns true if the text has only words as append_shell_word() writes them. */
static gboolean are_words(const char *text)
{
    while (text && *text) {
        gboolean is_plain = *text == ' ' || strchr(unquoted, *text) != NULL;
        text = is_plain ? text + 1 : after_quotes(text);
    }
    return text != NULL;
}

void append_shell_words(GString *out, const char *words)
{
    char *plain = visible_text(words);
    if (strcmp(plain, words) == 0 && are_words(words)) {
        g_string_append(out, words);
    } else {
        g_string_append_c(out, ' ');
        append_shell_word(out, words);
    }
    g_free(plain);
}

/* ------------------------------------------------------------------------------------- replaced */

/* Appends the visible text, with replacements[c] instead of each character c that has one. */
static void append_replaced(GString *out, const char *text, const char *const replacements[128])
{
    char *plain = visible_text(text);
    for (const char *at = plain; *at; at++) {
        const char *replacement = (guchar)*at < 128 ? replacements[(guchar)*at] : NULL;
        if (replacement) {
            g_string_append(out, replacement);
        } else {
            g_string_append_c(out, *at);
        }
    }
    g_free(plain);
}

void append_markup(GString *out, const char *text)
{
    static const char *const entities[128] = {['&'] = "&amp;",
                                              ['<'] = "&lt;",
                                              ['>'] = "&gt;",
                                              ['"'] = "&quot;",
                                              ['\''] = "&#39;"};
    append_replaced(out, text, entities);
}

void append_tex(GString *out, const char *text)
{
    static const char *const commands[128] = {['\\'] = "\\textbackslash{}",
                                              ['{'] = "\\{",
                                              ['}'] = "\\}",
                                              ['$'] = "\\$",
                                              ['&'] = "\\&",
                                              ['#'] = "\\#",
                                              ['%'] = "\\%",
                                              ['_'] = "\\_",
                                              ['~'] = "\\textasciitilde{}",
                                              ['^'] = "\\textasciicircum{}",
                                              ['<'] = "\\textless{}",
                                              ['>'] = "\\textgreater{}",
                                              ['|'] = "\\textbar{}",
                                              ['"'] = "\\textquotedbl{}",
                                              ['`'] = "\\textasciigrave{}"};
    append_replaced(out, text, commands);
}

/* gnuplot 5 does not read every string with two apostrophes for one, so an apostrophe is a string
 * of its own. Before gnuplot parses a line, it replaces each macro @NAME that seems unquoted, and
 * for this it counts apostrophes even between double quotes. So both characters are octal. */
void append_gnuplot_string(GString *out, const char *text)
{
    static const char *const apart[128] = {['\''] = "' . \"\\047\" . '",
                                           ['@'] = "' . \"\\100\" . '"};
    g_string_append_c(out, '\'');
    append_replaced(out, text, apart);
    g_string_append_c(out, '\'');
}

/* gnuplot takes "&#x" for a character reference, and leaves it unescaped in SVG. */
static void append_without_references(GString *out, const char *text)
{
    for (const char *found; (found = strstr(text, "&#x")); text = found + 1) {
        char *part = g_strndup(text, (gsize)(found - text));
        append_gnuplot_string(out, part);
        g_string_append(out, " . ampersand . ");
        g_free(part);
    }
    append_gnuplot_string(out, text);
}

void append_gnuplot_text(GString *out, const char *text)
{
    GString *tex = g_string_new(NULL);
    append_tex(tex, text);
    if (strcmp(tex->str, text) == 0) {
        append_gnuplot_string(out, text);
    } else {
        g_string_append(out, "in_format(");
        append_without_references(out, text);
        g_string_append(out, ", ");
        append_gnuplot_string(out, tex->str);
        g_string_append_c(out, ')');
    }
    g_string_free(tex, TRUE);
}

static gboolean begins_formula(const char *text)
{
    return *text && strchr("=+-@", *text);
}

void append_csv_field(GString *out, const char *text)
{
    char *plain = visible_text(text);
    const char *sign = begins_formula(plain) ? "'" : "";
    if (strpbrk(plain, "\",;") == NULL) {
        g_string_append_printf(out, "%s%s", sign, plain);
    } else {
        g_string_append_printf(out, "\"%s", sign);
        for (const char *at = plain; *at; at++) {
            g_string_append(out, *at == '"' ? "\"" : "");
            g_string_append_c(out, *at);
            if (*at == ';' && begins_formula(at + 1 + strspn(at + 1, "\""))) {
                g_string_append_c(out, '\'');
            }
        }
        g_string_append_c(out, '"');
    }
    g_free(plain);
}

void append_file_name(GString *out, const char *text)
{
    for (const char *at = text; *at; at++) {
        gboolean remains = g_ascii_isalnum(*at) || strchr("._=%+-", *at);
        g_string_append_c(out, remains ? *at : '_');
    }
}

/* -------------------------------------------------------------------- depends on neighbours */

/* Returns true if the character text[i] has a meaning, which can depend on its neighbours. */
typedef gboolean meaning(const char *text, gsize i);

/* Appends the visible text; characters with a meaning have `before` in front of them, or, if
 * `after` is not NULL, are written as a number between both. */
static void append_without(GString *out, const char *text, meaning *has_meaning, const char *before,
                           const char *after)
{
    char *plain = visible_text(text);
    for (gsize i = 0; plain[i]; i++) {
        if (!has_meaning(plain, i)) {
            g_string_append_c(out, plain[i]);
        } else if (after) {
            g_string_append_printf(out, "%s%d%s", before, plain[i], after);
        } else {
            g_string_append_printf(out, "%s%c", before, plain[i]);
        }
    }
    g_free(plain);
}

static char before(const char *text, gsize i)
{
    return i > 0 ? text[i - 1] : '\0';
}

/* GitHub Flavored Markdown, with its formulas in dollar signs. */
static gboolean in_markdown(const char *text, gsize i)
{
    char last = before(text, i), next = text[i + 1];
    switch (text[i]) {
    case '`':
    case '*':
    case '[':
    case '|':
    case '~':
    case '$':
    case '\\': /* before a letter it is text here, but pandoc passes "\input{x}" to TeX */
        return TRUE;
    case '_': /* "mutual_exclusion" is plain text */
        return !(last & 0x80 || g_ascii_isalnum(last)) || !(next & 0x80 || g_ascii_isalnum(next));
    case '<':
        return g_ascii_isalpha(next) || (next && strchr("/!?", next));
    case '&':
        return g_ascii_isalnum(next) || next == '#';
    default:
        return FALSE;
    }
}

void append_markdown(GString *out, const char *text)
{
    append_without(out, text, in_markdown, "\\", NULL);
}

void append_markdown_line(GString *out, const char *text)
{
    text += strspn(text, " \t");
    gsize digits = strspn(text, "0123456789");
    if (digits > 0 && text[digits] && strchr(".)", text[digits])) { /* "1. What ...": a list */
        g_string_append_len(out, text, (gssize)digits);
        text += digits;
        g_string_append_c(out, '\\');
    } else if (*text && strchr("#>+-=", *text)) {
        g_string_append_c(out, '\\');
    }
    append_markdown(out, text);
}

void append_markdown_code(GString *out, const char *text, gboolean in_table)
{
    char *plain = visible_text(text);
    gsize longest = 0; /* run of backticks: the quotes must be longer */
    for (const char *at = plain; *at; at += *at != '\0') {
        gsize length = strspn(at, "`");
        longest = MAX(longest, length);
        at += length;
    }
    char *quote = g_strnfill(longest + 1, '`');
    const char *space = g_str_has_prefix(plain, "`") || g_str_has_suffix(plain, "`") ? " " : "";
    g_string_append_printf(out, "%s%s", quote, space);
    for (const char *at = plain; *at; at++) {
        g_string_append(out, in_table && *at == '|' ? "\\" : "");
        g_string_append_c(out, *at);
    }
    g_string_append_printf(out, "%s%s", space, quote);
    g_free(quote);
    g_free(plain);
}

/* "%%{init: ...}%%" would set options, '<' begins an HTML element, "\\n" a new line, and "$$" a
 * formula. In a line with "style" or "classDef", Mermaid can remove the last ';'. */
static gboolean in_mermaid(const char *text, gsize i)
{
    char c = text[i], next = text[i + 1];
    return c == '#' || c == ';' || c == '<' || c == '\\' || c == '$' ||
           (c == '%' && (next == '%' || next == '{')) || g_str_has_prefix(text + i, "style") ||
           g_str_has_prefix(text + i, "classDef");
}

void append_mermaid(GString *out, const char *text)
{
    append_without(out, text, in_mermaid, "#", ";");
}

/* '%' and '!' before a name call a function, which could read files; doubled characters are styles,
 * and an apostrophe after a slash begins a comment. */
static gboolean in_plantuml(const char *text, gsize i)
{
    char c = text[i], last = before(text, i), next = text[i + 1];
    return strchr("<\\~", c) || (strchr("%!$", c) && (g_ascii_isalpha(next) || next == '_')) ||
           (c == '&' && next == '#') || (c == '\'' && last == '/') ||
           (c == last && strchr("*/_-\"[", c));
}

/* The PlantUML of Debian 12 ends with an exception at "&#92;" and "&#36;", and it reads
 * "&#60;U+0041>" as "<U+0041>", which is an A. */
void append_plantuml(GString *out, const char *text)
{
    char *plain = visible_text(text);
    for (gsize i = 0; plain[i]; i++) {
        if (in_plantuml(plain, i)) {
            const gboolean needs_code =
                strchr("\\$", plain[i]) || g_str_has_prefix(plain + i, "<U+");
            g_string_append_printf(out, needs_code ? "<U+%04X>" : "&#%u;", (unsigned)plain[i]);
        } else {
            g_string_append_c(out, plain[i]);
        }
    }
    g_free(plain);
}
