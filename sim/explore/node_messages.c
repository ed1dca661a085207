/* Messages as numbers: those that a node sends, and those that it receives. */
#include "explore/node_steps_internal.h"

#include <string.h>

/* The number of a message whose times are shifted. */
static uint32_t number_message(node_steps *s, const message_head *head, const void *body,
                               uint32_t size, const time_shift *shift)
{
    g_byte_array_set_size(s->buffer, 0);
    g_byte_array_append(s->buffer, (const guint8 *)head, sizeof *head);
    g_byte_array_append(s->buffer, body, size);
    if (s->times.tick > 0) {
        steps_shift_message(s->world, head->component, head->type, s->buffer->data + sizeof *head,
                            size, *shift);
    }
    return numbers_of(s->messages, s->buffer->data, s->buffer->len);
}

uint32_t node_steps_token_in(const node_steps *s, uint32_t component, uint32_t type,
                             const void *body, size_t size)
{
    const mark_fields *f = &s->mark_fields;
    return (f->followed & FOLLOW_TOKENS) && component == f->token_holder.component
               ? message_token(world_config_of(s->world), component, type, body, size)
               : NO_TOKEN;
}

void node_steps_take_message(void *self, const sent_message *m)
{
    node_steps *s = self;
    message_head head = {.from = s->client.id, .component = m->component, .type = m->type};
    if (m->to == s->client.id) {
        uint32_t number = number_message(s, &head, m->body, m->size, &s->after);
        s->own_record = s->own->len == 0 ? m->record : s->own_record;
        g_array_append_val(s->own, number);
        s->has_own = true;
        return;
    }
    head.from = s->hides_senders ? DASIM_NO_NODE : head.from;
    if (s->mark_fields.carriers >> m->component & 1) {
        memcpy(head.seen, s->client.order.seen, sizeof head.seen);
    }
    uint32_t token = node_steps_token_in(s, m->component, m->type, m->body, m->size);
    if (token != NO_TOKEN && token_hands_on(&s->hands, token)) {
        head.token = token + 1;
        s->hands.sent |= UINT32_C(1) << token;
    }
    node_output out = {m->to, number_message(s, &head, m->body, m->size, &s->after)};
    g_array_append_val(s->outputs, out);
    if (m->record < s->own_record) { /* those to itself have no latency, so they are taken first */
        s->before_own = s->outputs->len;
    }
}

bool node_steps_step_message(node_steps *s, uint32_t message, bool only_asks)
{
    uint32_t size;
    const char *bytes = numbers_bytes(s->messages, message, &size);
    message_head head;
    memcpy(&head, bytes, sizeof head);
    g_byte_array_set_size(s->buffer, 0); /* the handler can send, which moves `bytes` */
    char *body = g_memdup2(bytes + sizeof head, size - sizeof head);
    steps_shift_message(s->world, head.component, head.type, body, size - (uint32_t)sizeof head,
                        s->before);
    if (!only_asks && head.from != s->client.id) {
        request_order_learn(&s->client.order, head.seen);
        s->hands.received =
            node_steps_token_in(s, head.component, head.type, body, size - sizeof head);
    }
    const sent_message m = {.component = head.component,
                            .type = head.type,
                            .size = size - (uint32_t)sizeof head,
                            .body = body};
    bool fine = only_asks ? steps_accept(s->world, s->client.id, head.from, &m)
                          : steps_receive(s->world, s->client.id, head.from, &m,
                                          node_steps_take_message, s);
    g_free(body);
    return fine;
}

const void *node_steps_message(const node_steps *s, uint32_t message, uint32_t *component,
                               uint32_t *type, uint32_t *size)
{
    message_head head;
    const char *bytes = numbers_bytes(s->messages, message, size);
    memcpy(&head, bytes, sizeof head);
    *component = head.component;
    *type = head.type;
    *size -= (uint32_t)sizeof head;
    return bytes + sizeof head;
}

time_shift node_steps_scan_message(node_steps *s, uint32_t message, time_shift shift)
{
    uint32_t component, type, size;
    const void *stored = node_steps_message(s, message, &component, &type, &size);
    void *body = g_memdup2(stored, size);
    shift = steps_shift_message(s->world, component, type, body, size, shift);
    g_free(body);
    return shift;
}

uint32_t node_steps_token(const node_steps *s, uint32_t message)
{
    uint32_t size;
    message_head head;
    memcpy(&head, numbers_bytes(s->messages, message, &size), sizeof head);
    return head.token > 0 ? head.token - 1 : NO_TOKEN;
}

uint32_t node_steps_copy(node_steps *s, uint32_t message)
{
    uint32_t size;
    const char *bytes = numbers_bytes(s->messages, message, &size);
    g_byte_array_set_size(s->buffer, 0);
    g_byte_array_append(s->buffer, (const guint8 *)bytes, size);
    ((message_head *)(void *)s->buffer->data)->token = 0;
    return numbers_of(s->messages, s->buffer->data, size);
}

uint32_t node_steps_pass_message(node_steps *s, uint32_t message, uint32_t ticks)
{
    uint64_t *later = map_at(&s->later_messages, (uint64_t)message << 32 | ticks);
    if (*later == 0) {
        uint32_t size;
        const char *bytes = numbers_bytes(s->messages, message, &size);
        message_head head;
        memcpy(&head, bytes, sizeof head);
        char *body = g_memdup2(bytes + sizeof head, size - sizeof head);
        time_shift shift = s->after;
        shift.by = ticks * s->times.tick;
        *later = number_message(s, &head, body, size - (uint32_t)sizeof head, &shift);
        g_free(body);
    }
    return (uint32_t)*later;
}
