#include "observe/text_trace.h"

#include "observe/names.h"
#include "text/digits.h"
#include "text/escape.h"

#include <inttypes.h>

enum { COLUMN_NUMBER = 15, WIDTH_NUMBER = 9, WIDTH_KIND = 11, WIDTH_SUBJECT = 38 };

static const int64_t second = 1000000000;

struct text_trace {
    FILE *file;
    GString *text;
    trace_format format;
    gsize node_width; /* of "n12 " */
};

/* -------------------------------------------------------------------------------- columns */

/* Appends at least one blank, up to column `to` of the line that begins at `start`. */
static void pad(GString *text, gsize start, gsize to)
{
    do {
        g_string_append_c(text, ' ');
    } while (text->len < start + to);
}

static void append_node(GString *text, uint32_t node, const char *nobody)
{
    if (node == NOBODY) {
        g_string_append(text, nobody);
    } else {
        append_unsigned(text, "n", node);
    }
}

/* "REQUEST{clock=7 resource=0}"; for links the reason, "cut". */
static void append_subject(const world *w, const record *r, GString *text)
{
    component_name label;
    const char *type = record_type_name(w, r), *component = record_component_label(w, r, &label);
    if (r->kind == RECORD_LINKS) {
        type = record_reason_name(record_shown_reason(r));
    }
    if (component && world_config_of(w)->stack_size > 1) {
        g_string_append(text, component);
        g_string_append_c(text, ':');
    }
    g_string_append(text, type);
    if (r->kind == RECORD_CHECK) {
        record_append_failure(r, text);
    } else if (r->kind == RECORD_NOTE) {
        record_append_body(w, r, text);
    } else if (r->size > 0) {
        g_string_append_c(text, '{');
        record_append_body(w, r, text);
        g_string_append_c(text, '}');
    }
}

static void append_peer(const record *r, GString *text)
{
    bool any = r->kind == RECORD_LINKS && (r->node != NOBODY || r->peer != NOBODY);
    if (r->peer != NOBODY || any) {
        g_string_append(text, r->kind == RECORD_RECEIVE ? "<- " : "-> ");
        append_node(text, r->peer, "any");
    }
    if (r->reason != REASON_NONE && r->kind != RECORD_LINKS) {
        g_string_append_printf(text, " %s%s", r->kind == RECORD_LOST ? "lost: " : "",
                               record_reason_name(r->reason));
    }
    if (record_has_hop(r)) {
        g_string_append_printf(text, ", on the link n%u -> n%u", r->hop.from, r->hop.to);
    }
}

static void append_line(text_trace *t, const world *w, const record *r)
{
    GString *text = t->text;
    gsize start = text->len;
    append_padded(text, (uint64_t)(r->at / second), 4, ' ');
    g_string_append_c(text, '.');
    append_padded(text, (uint64_t)(r->at % second), 9, '0');
    append_unsigned(text, " #", r->number);
    gsize column = COLUMN_NUMBER + WIDTH_NUMBER;
    pad(text, start, column);
    append_node(text, r->node, r->kind == RECORD_LINKS && r->peer != NOBODY ? "any" : "-");
    pad(text, start, column += t->node_width);
    g_string_append(text, record_kind_name(r->kind));
    pad(text, start, column += WIDTH_KIND);
    append_subject(w, r, text);
    pad(text, start, column += WIDTH_SUBJECT);
    append_peer(r, text);
    if (r->cause != 0) {
        pad(text, start, column + t->node_width + 3);
        append_unsigned(text, "(#", r->cause);
        g_string_append_c(text, ')');
    }
    if (r->local != r->at) {
        g_string_append(text, " clock ");
        append_seconds(text, r->local);
    }
    while (text->str[text->len - 1] == ' ') {
        g_string_truncate(text, text->len - 1);
    }
    g_string_append_c(text, '\n');
}

/* ----------------------------------------------------------------------------------- JSON */

static void append_key(GString *text, const char *key)
{
    g_string_append(text, ",\"");
    g_string_append(text, key);
    g_string_append(text, "\":");
}

static void append_id(GString *text, const char *key, uint32_t node)
{
    append_key(text, key);
    if (node == NOBODY) {
        g_string_append(text, "null");
    } else {
        append_unsigned(text, "", node);
    }
}

/* Names consist of letters, digits, blanks and underscores, so they need no escapes. */
static void append_name(GString *text, const char *key, const char *name)
{
    append_key(text, key);
    if (name == NULL || *name == '\0') {
        g_string_append(text, "null");
    } else {
        g_string_append_c(text, '"');
        g_string_append(text, name);
        g_string_append_c(text, '"');
    }
}

static void append_object(text_trace *t, const world *w, const record *r)
{
    GString *text = t->text;
    append_unsigned(text, "{\"number\":", r->number);
    append_signed(text, ",\"at\":", r->at);
    append_signed(text, ",\"local\":", r->local);
    append_name(text, "kind", record_kind_name(r->kind));
    append_id(text, "node", r->node);
    append_id(text, "peer", r->peer);
    component_name label;
    append_name(text, "component", record_component_label(w, r, &label));
    append_name(text, "type", record_type_name(w, r));
    g_string_append(text, ",\"body\":");
    record_append_json(w, r, text);
    if (r->reason != REASON_NONE) {
        append_name(text, "reason", record_reason_name(record_shown_reason(r)));
    }
    if (record_has_hop(r)) {
        g_string_append_printf(text, ",\"link\":[%u,%u]", r->hop.from, r->hop.to);
    }
    if (r->cause != 0) {
        append_unsigned(text, ",\"cause\":", r->cause);
        g_string_append(text, "}\n");
    } else {
        g_string_append(text, ",\"cause\":null}\n");
    }
}

/* --------------------------------------------------------------------------------- public */

static void on_record(void *self, const world *w, const record *r)
{
    text_trace *t = self;
    if (t->node_width == 0) {
        t->node_width = 3;
        for (uint32_t rest = world_nodes(w) - 1; rest > 9; rest /= 10) {
            t->node_width++;
        }
    }
    if (t->format == TRACE_TEXT) {
        append_line(t, w, r);
    } else {
        append_object(t, w, r);
    }
    fwrite(t->text->str, 1, t->text->len, t->file);
    g_string_truncate(t->text, 0);
}

text_trace *text_trace_new(FILE *file, trace_format format)
{
    text_trace *t = g_new0(text_trace, 1);
    t->file = file;
    t->format = format;
    t->text = g_string_new(NULL);
    return t;
}

observer text_trace_observer(text_trace *t)
{
    return (observer){.self = t, .on_record = on_record};
}

void text_trace_close(text_trace *t, const char *cut)
{
    bool is_text = t->format == TRACE_TEXT;
    if (cut) {
        g_string_assign(t->text, is_text ? "cut here: " : "{\"cut\":");
        (is_text ? append_visible : append_json_string)(t->text, cut);
        fprintf(t->file, "%s%s\n", t->text->str, is_text ? "" : "}");
    }
    g_string_free(t->text, TRUE);
    g_free(t);
}
