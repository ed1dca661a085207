/* A scenario must not be able to print a line that a reader or a script takes for a verdict. */
#include "text/escape.h"

#include <string.h>

/* Skips the code of a colour, if there is one. */
static const char *after_colour(const char *at)
{
    return *at == '\033' && strchr(at, 'm') ? strchr(at, 'm') + 1 : at;
}

/* Many characters beyond ASCII look like a blank, or like nothing. */
static gboolean is_gap(char c)
{
    return c == ' ' || (guchar)c >= 0x80;
}

/* A sentence such as "nobody holds the lock" is no verdict. */
static gboolean looks_like_verdict(const char *line)
{
    static const char *const verdicts[] = {"holds", "violated", "inconclusive"};
    gboolean has_underscore = FALSE, has_word = FALSE;
    for (; is_gap(*line); line++) {
    }
    for (; *line && *line != ' ' && !(is_gap(line[0]) && is_gap(line[1]) && is_gap(line[2]));
         line++) {
        has_underscore |= *line == '_';
    }
    const char *gap = line;
    for (; is_gap(*line); line++) {
    }
    for (size_t i = 0; i < G_N_ELEMENTS(verdicts); i++) {
        has_word |= g_str_has_prefix(line, verdicts[i]);
    }
    return has_word && (has_underscore || line - gap > 1 || strstr(line, "expect"));
}

void mark_false_verdicts(GString *text, gsize from)
{
    while (from < text->len) {
        from += strspn(text->str + from, " ");
        gsize size = strcspn(text->str + from, "\n");
        char *line = g_strndup(text->str + from, size);
        if (looks_like_verdict(after_colour(line))) {
            g_string_insert_c(text, (gssize)from, ' ');
            g_string_insert_c(text, (gssize)from, '>');
            size += 2;
        }
        g_free(line);
        from += size + 1;
    }
}
