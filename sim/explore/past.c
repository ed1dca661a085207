#include "explore/past.h"

#include "explore/numbers.h"

#include "kernel/steps.h"
#include "observe/names.h"

#include <string.h>

/* What remains of a record. */
typedef struct fact_head {
    uint32_t node, peer, kind, component, type, reason, size;
    uint32_t unused; /* the body follows, and must be aligned to 8 bytes */
} fact_head;

typedef struct link {
    uint32_t before, fact;
} link;

struct past {
    numbers *facts, *links;
    GArray *lengths; /* uint32_t, by number */
    GByteArray *buffer;
};

past *past_new(void)
{
    past *p = g_new(past, 1);
    *p = (past){.facts = numbers_new(),
                .links = numbers_new(),
                .lengths = g_array_new(FALSE, TRUE, sizeof(uint32_t)),
                .buffer = g_byte_array_new()};
    g_array_set_size(p->lengths, 1);
    return p;
}

void past_free(past *p)
{
    if (p) {
        numbers_free(p->facts);
        numbers_free(p->links);
        g_array_free(p->lengths, TRUE);
        g_byte_array_free(p->buffer, TRUE);
        g_free(p);
    }
}

uint32_t past_fact(past *p, const world *w, const record *r)
{
    uint32_t peer = r->kind == RECORD_SEND || r->kind == RECORD_RECEIVE ? r->peer : NOBODY;
    const fact_head head = {r->node, peer, r->kind, r->component, r->type, r->reason, r->size, 0};
    g_byte_array_set_size(p->buffer, 0);
    g_byte_array_append(p->buffer, (const guint8 *)&head, sizeof head);
    if (r->size > 0) {
        g_byte_array_append(p->buffer, r->body, r->size);
        steps_forget_times(w, record_fields(w, r), p->buffer->data + sizeof head, r->size);
    }
    return numbers_of(p->facts, p->buffer->data, p->buffer->len);
}

uint32_t past_after(past *p, uint32_t before, uint32_t fact)
{
    const link new = {before, fact};
    uint32_t number = numbers_of(p->links, &new, sizeof new);
    if (number == p->lengths->len) {
        uint32_t length = past_length(p, before) + 1;
        g_array_append_val(p->lengths, length);
    }
    return number;
}

uint32_t past_before(const past *p, uint32_t number, uint32_t *fact)
{
    uint32_t size;
    link last;
    memcpy(&last, numbers_bytes(p->links, number, &size), sizeof last);
    *fact = last.fact;
    return last.before;
}

uint32_t past_length(const past *p, uint32_t number)
{
    return g_array_index(p->lengths, uint32_t, number);
}

record past_record(const past *p, uint32_t fact)
{
    uint32_t size;
    const char *bytes = numbers_bytes(p->facts, fact, &size);
    fact_head head;
    memcpy(&head, bytes, sizeof head);
    return (record){.node = head.node,
                    .peer = head.peer,
                    .kind = (uint8_t)head.kind,
                    .component = (uint8_t)head.component,
                    .type = (uint16_t)head.type,
                    .reason = (uint8_t)head.reason,
                    .size = head.size,
                    .body = head.size > 0 ? bytes + sizeof head : NULL};
}

uint64_t past_memory(const past *p)
{
    return numbers_memory(p->facts) + numbers_memory(p->links) + p->lengths->len * sizeof(uint32_t);
}
