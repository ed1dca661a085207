#include "export/record_words.h"

#include "observe/names.h"

void append_type_and_body(GString *text, const world *w, const record *r)
{
    g_string_append(text, record_type_name(w, r));
    if (r->size > 0) {
        g_string_append_c(text, '{');
        record_append_body(w, r, text);
        g_string_append_c(text, '}');
    }
}

static void append_end_of_link(GString *text, const char *before, uint32_t node)
{
    g_string_append(text, before);
    if (node == NOBODY) {
        g_string_append(text, "all");
    } else {
        g_string_append_printf(text, "n%u", node);
    }
}

void append_change_of_links(GString *text, const world *w, const record *r)
{
    g_string_append(text, "links");
    if (r->node != NOBODY || r->peer != NOBODY) {
        append_end_of_link(text, " from ", r->node);
        append_end_of_link(text, " to ", r->peer);
    }
    g_string_append_printf(text, ": %s", record_reason_name(record_shown_reason(r)));
    append_type_and_body(text, w, r);
    if (r->reason == REASON_QUALITY) { /* the record does not say what has changed */
        g_string_append(text, " changes (loss, latency, ...)");
    }
}
