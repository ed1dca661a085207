/* A comma is written after each field; csv_row() removes the last one of the line. */
#include "export/csv.h"

#include "kernel/record.h"
#include "observe/names.h"
#include "text/escape.h"

#include <string.h>

csv *csv_new(FILE *file, const char *header)
{
    csv *c = g_new0(csv, 1);
    lines_init(&c->out, file);
    c->scratch = g_string_new(NULL);
    g_string_append(c->out.text, header);
    g_string_append(c->out.text, "\r\n");
    for (const char *comma = header; comma; comma = strchr(comma + 1, ',')) {
        c->columns++;
    }
    return c;
}

void csv_cut(csv *c, const char *reason)
{
    if (reason) {
        csv_word(c, "# cut here");
        csv_text(c, reason);
        for (uint32_t i = 2; i < c->columns; i++) {
            csv_word(c, NULL);
        }
        csv_row(c);
    }
}

void csv_close(csv *c)
{
    lines_clear(&c->out);
    g_string_free(c->scratch, TRUE);
    g_free(c);
}

void csv_word(csv *c, const char *word)
{
    if (word) {
        g_string_append(c->out.text, word);
    }
    g_string_append_c(c->out.text, ',');
}

void csv_text(csv *c, const char *text)
{
    append_csv_field(c->out.text, text);
    g_string_append_c(c->out.text, ',');
}

void csv_count(csv *c, uint64_t value)
{
    lines_number(&c->out, value);
    g_string_append_c(c->out.text, ',');
}

void csv_number(csv *c, int64_t value)
{
    if (value < 0) {
        g_string_append_c(c->out.text, '-');
    }
    csv_count(c, value < 0 ? -(uint64_t)value : (uint64_t)value);
}

void csv_node(csv *c, uint32_t node)
{
    if (node == NOBODY) {
        g_string_append_c(c->out.text, ',');
    } else {
        csv_count(c, node);
    }
}

void csv_record(csv *c, uint64_t number)
{
    if (number == 0) {
        g_string_append_c(c->out.text, ',');
    } else {
        csv_count(c, number);
    }
}

void csv_time(csv *c, int64_t ns)
{
    csv_number(c, ns);
    append_seconds(c->out.text, ns);
    g_string_append_c(c->out.text, ',');
}

void csv_no_time(csv *c)
{
    g_string_append(c->out.text, ",,");
}

void csv_row(csv *c)
{
    g_string_truncate(c->out.text, c->out.text->len - 1);
    g_string_append(c->out.text, "\r\n");
    lines_done(&c->out);
}
