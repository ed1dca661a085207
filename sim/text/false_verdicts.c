/*
 * A scenario must not be able to print a line that a reader or a script takes for a verdict.
 *
 * Verdicts are a table, and only dasim may write columns. So a text of a scenario is marked if it
 * has a gap, whatever its letters are. A marked text is also broken into short lines, because a
 * terminal would begin the rest of a long one without the mark.
 */
#include "text/escape.h"

#include <string.h>

enum { TERMINAL_WIDTH = 80, INDENT_MAX = 24 };

/* Skips the code of a colour, if there is one. */
static const char *after_colour(const char *at)
{
    return *at == '\033' && strchr(at, 'm') ? strchr(at, 'm') + 1 : at;
}

/* Reads a character of valid UTF-8, and moves `*at` after it. */
static gunichar take_character(const char **at)
{
    const char *first = (*at)++;
    while (((guchar) * *at & 0xc0) == 0x80) {
        (*at)++;
    }
    return g_utf8_get_char_validated(first, *at - first);
}

/* Any character that is not in these ranges could look like a wide blank, or like nothing. */
static gboolean is_surely_visible(gunichar c)
{
    return (c > ' ' && c < 0x7f) || (c > 0xa0 && c < 0x250 && c != 0xad) || /* Latin */
           (c >= 0x1e00 && c <= 0x1eff) || c == 0x20ac ||                /* Vietnamese, the euro */
           (c >= 0x2713 && c <= 0x2718) ||                               /* ticks and crosses */
           c == 0x3001 || c == 0x3002 || (c >= 0xff01 && c <= 0xff5e) || /* punctuation of Han */
           (c >= 0x391 && c <= 0x482) ||                                 /* Greek, Cyrillic */
           (c >= 0x2010 && c <= 0x2027) || (c >= 0x2190 && c <= 0x22ff) || /* dashes, mathematics */
           (c >= 0x3041 && c <= 0x3096) || (c >= 0x30a1 && c <= 0x30ff) || /* Kana */
           (c >= 0x4e00 && c <= 0x9fff) || (c >= 0xac00 && c <= 0xd7a3);   /* Han, Hangul */
}

static gboolean has_gap(const char *line)
{
    for (gunichar last = 0; *(line = after_colour(line)) != '\0';) {
        gunichar c = take_character(&line);
        if (c == ' ' ? last == ' ' : !is_surely_visible(c)) {
            return TRUE;
        }
        last = c;
    }
    return FALSE;
}

/* A script finds a verdict also without its columns. "nobody holds the lock" is none. */
static gboolean has_words_of_verdict(const char *line)
{
    static const char *const verdicts[] = {" holds", " violated", " inconclusive"};
    size_t name = strcspn(line, " ");
    gboolean has_word = FALSE;
    for (size_t i = 0; i < G_N_ELEMENTS(verdicts); i++) {
        has_word |= g_str_has_prefix(line + name, verdicts[i]);
    }
    return has_word && (memchr(line, '_', name) || strstr(line + name, "expect"));
}

/* Moves `*at` after a character or the code of a colour. Returns its width, or more. */
static int take_width(const char **at)
{
    const char *first = *at;
    *at = after_colour(first);
    return *at > first ? 0 : take_character(at) < 0x1100 ? 1 : 2;
}

static int width_of_word(const char *word)
{
    int width = 0;
    while (*word != '\0' && *word != ' ') {
        width += take_width(&word);
    }
    return width;
}

/* The first mark is in the column `indent`. Only a word that is longer than a line is divided. */
static void append_marked(GString *out, const char *line, int indent)
{
    int column = indent + 2, first_column = MIN(indent, INDENT_MAX) + 2;
    g_string_append(out, "> ");
    while (*line != '\0') {
        const char *first = line;
        int width = take_width(&line), word = *first == ' ' ? width_of_word(line) : 0;
        if (column + width + (first_column + word <= TERMINAL_WIDTH ? word : 0) > TERMINAL_WIDTH) {
            column = first_column;
            g_string_append_printf(out, "\n%*s", column, "> ");
            if (*first == ' ') {
                continue;
            }
        }
        g_string_append_len(out, first, line - first);
        column += width;
    }
}

void mark_false_verdicts(GString *text, gsize from)
{
    char *rest = g_strdup(text->str + from);
    g_string_truncate(text, from);
    for (char *line = rest, *end; *line != '\0'; line = end) {
        end = line + strcspn(line, "\n");
        const char *line_end = *end == '\n' ? "\n" : "";
        *end = '\0';
        end += strlen(line_end);
        size_t blanks = strspn(line, " ");
        g_string_append_len(text, line, (gssize)blanks);
        line += blanks;
        if (has_gap(line) || has_words_of_verdict(after_colour(line))) {
            const char *before = strrchr(text->str, '\n');
            append_marked(text, line, (int)strlen(before ? before + 1 : text->str));
        } else {
            g_string_append(text, line);
        }
        g_string_append(text, line_end);
    }
    g_free(rest);
}
