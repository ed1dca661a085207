#include "run/summary_internal.h"
#include "text/escape.h"

#include <string.h>

enum { PAGE_WIDTH = 100 };

static void begin_style(page *p, style how)
{
    static const char *const codes[] = {"", "1", "2", "32", "31", "33"};
    if (p->colour && how != PLAIN) {
        g_string_append_printf(p->text, "\033[%sm", codes[how]);
    }
}

static void end_style(page *p, style how)
{
    g_string_append(p->text, p->colour && how != PLAIN ? "\033[0m" : "");
}

void put(page *p, style how, const char *words)
{
    begin_style(p, how);
    append_visible(p->text, words);
    end_style(p, how);
}

void put_padded(page *p, style how, const char *words, size_t width)
{
    size_t length = (size_t)g_utf8_strlen(words, -1);
    put(p, how, words);
    g_string_append_printf(p->text, "%*s", length < width ? (int)(width - length) : 1, "");
}

void put_label(page *p, const char *label)
{
    g_string_append(p->text, "  ");
    put_padded(p, PLAIN, label, LABEL_WIDTH);
}

void mark_label(page *p, gsize line, bool is_of_scenario)
{
    if (p->is_untrusted && is_of_scenario) {
        p->text->str[line] = '>';
    }
}

/* The columns that word i needs. A number and its unit stay together: "12.0 ms,". */
static int columns_of(char **words, int i)
{
    static const char *const units[] = {"ns", "us", "ms", "s"};
    int columns = (int)g_utf8_strlen(words[i], -1);
    for (size_t unit = 0; words[i + 1] && unit < G_N_ELEMENTS(units); unit++) {
        size_t length = strlen(units[unit]);
        if (g_ascii_isdigit(words[i][0]) && strncmp(words[i + 1], units[unit], length) == 0 &&
            !g_ascii_isalnum(words[i + 1][length])) {
            return columns + 1 + (int)strlen(words[i + 1]);
        }
    }
    return columns;
}

static void put_word(page *p, const char *word)
{
    for (const char *gap; (gap = strstr(word, GLUE)); word = gap + strlen(GLUE)) {
        g_string_append_len(p->text, word, gap - word);
        g_string_append_c(p->text, ' ');
    }
    g_string_append(p->text, word);
}

void keep_remark(page *p, const char *kind, const char *label, const char *words)
{
    if (p->remarks) {
        page plain = {.text = g_string_new(NULL)};
        put_word(&plain, words);
        export_remark remark = {kind, g_strdup(label), g_string_free(plain.text, FALSE)};
        g_array_append_val(p->remarks, remark);
    }
}

void put_wrapped(page *p, const char *words, int indent)
{
    put_wrapped_as(p, PLAIN, words, indent);
}

void put_wrapped_as(page *p, style how, const char *words, int indent)
{
    char *plain = visible_text(words), **all = g_strsplit(plain, " ", -1);
    const char *line = strrchr(p->text->str, '\n');
    int column = (int)g_utf8_strlen(line ? line + 1 : p->text->str, -1);
    begin_style(p, how);
    for (int i = 0; all[i]; i++) {
        if (i > 0 && column + 1 + columns_of(all, i) > PAGE_WIDTH) {
            g_string_append_printf(p->text, "\n%*s", indent, "");
            column = indent;
        } else if (i > 0) {
            g_string_append_c(p->text, ' ');
            column++;
        }
        put_word(p, all[i]);
        column += (int)g_utf8_strlen(all[i], -1);
    }
    end_style(p, how);
    g_strfreev(all);
    g_free(plain);
}

void put_remark(page *p, const char *kind, const char *label, char *words)
{
    keep_remark(p, kind, label, words);
    put_label(p, label);
    gsize from = p->text->len;
    put_wrapped_as(p, YELLOW, words, LABEL_WIDTH + 2);
    if (p->is_untrusted) { /* the words can contain names */
        mark_false_verdicts(p->text, from);
    }
    g_string_append_c(p->text, '\n');
    g_free(words);
}
