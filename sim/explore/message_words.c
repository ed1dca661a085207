/* What is in a message of a run, as far as it tells the message apart from others. */
#include "explore/explore.h"

#include "observe/names.h"
#include "text/escape.h"

enum { TEXT_MAX = 40, FIELDS_MAX = 64 };

static record record_of(const exploration *x, const search_message *m)
{
    return (record){.kind = RECORD_SEND,
                    .component = (uint8_t)m->component,
                    .type = (uint16_t)m->type,
                    .size = m->size,
                    .body = x->result.bodies->data + m->body};
}

/* Do two messages of the same type have the same values in this field? */
static bool are_equal(const exploration *x, const record *a, const record *b, uint32_t field)
{
    uint32_t nodes = x->config.nodes, resources = x->config.resources;
    const dasim_field *fields = record_fields(x->world, a);
    uint32_t offset = field_offset(fields, field, nodes, resources);
    uint32_t count = field_present(a->body, a->size, fields, field, nodes, resources), i = 0;
    if (count != field_present(b->body, b->size, fields, field, nodes, resources)) {
        return false;
    }
    while (i < count && field_value(a->body, &fields[field], offset, i) ==
                            field_value(b->body, &fields[field], offset, i)) {
        i++;
    }
    return i == count;
}

/* The fields that are not the same in all messages of this type: a bit for each. */
static uint64_t different_fields(const exploration *x, const search_message *m, const record *r)
{
    const dasim_field *fields = record_fields(x->world, r);
    uint64_t different = 0;
    for (guint i = 0; fields && i < x->result.messages->len; i++) {
        const search_message *other = &g_array_index(x->result.messages, search_message, i);
        const record o = record_of(x, other);
        bool is_same_type = other->component == m->component && other->type == m->type;
        for (uint32_t k = 0; is_same_type && k < FIELDS_MAX && fields[k].name; k++) {
            bool is_time = field_is_from_clock(&fields[k]); /* they are shifted in a search */
            different |= (uint64_t)(!is_time && !are_equal(x, r, &o, k)) << k;
        }
    }
    return different;
}

/* The text that a channel sends for a process follows after the fields. */
static void append_text(const exploration *x, const record *r, GString *text)
{
    const dasim_field *fields = record_fields(x->world, r);
    uint64_t begin = fields ? fields_extent(fields, x->config.nodes, x->config.resources) : 0;
    if (algorithm_provides(x->config.stack[r->component].algorithm, DASIM_CHANNEL) &&
        begin < r->size) {
        const char *bytes = (const char *)r->body + begin;
        gsize size = r->size - begin, shown = whole_characters(bytes, size, TEXT_MAX);
        append_visible_bytes(g_string_append(text, " '"), bytes, shown);
        g_string_append(text, shown < size ? "...'" : "'");
    }
}

static bool has_namesake(const exploration *x, const search_message *m, const char *name)
{
    bool has = false;
    for (uint32_t i = 0; i < x->config.stack_size; i++) {
        const dasim_message *each = x->config.stack[i].algorithm->messages;
        for (; i != m->component && each && each->name; each++) {
            has |= g_str_equal(each->name, name);
        }
    }
    return has;
}

void explore_append_message(const exploration *x, const search_message *m, map *shown,
                            GString *text)
{
    const record r = record_of(x, m);
    const uint64_t type = (uint64_t)m->component << 32 | m->type;
    if (map_find(shown, type) == NULL) {
        *(uint64_t *)map_at(shown, type) = different_fields(x, m, &r);
    }
    const uint64_t fields = *(const uint64_t *)map_find(shown, type);
    const char *name = record_type_name(x->world, &r);
    component_name label;
    if (has_namesake(x, m, name)) { /* as in a trace */
        g_string_append_printf(text, "%s:", record_component_label(x->world, &r, &label));
    }
    g_string_append(text, name);
    if (fields != 0) {
        g_string_append_c(text, ' ');
        record_append_fields(x->world, &r, fields, text);
    }
    append_text(x, &r, text);
}
