#include "explore/marks.h"

#include <glib.h>
#include <string.h>

enum { BITS = 32 };

void request_order_add(request_order *o, uint32_t node, uint32_t resource)
{
    o->seen[node]++;
    memcpy(o->before, o->seen, sizeof o->before);
    o->resource = resource;
}

void request_order_learn(request_order *o, const uint16_t *seen)
{
    for (int i = 0; i < SEARCH_NODES_MAX; i++) {
        o->seen[i] = MAX(o->seen[i], seen[i]);
    }
}

mark_fields mark_fields_of(const world_config *config, uint32_t wanted)
{
    mark_fields f = {wanted, role_find(config, &single_writer_or_readers, "reader"),
                     role_find(config, &single_writer_or_readers, "writer"),
                     role_find(config, &single_token, "token_holder"),
                     stack_carriers_of(config, property_component(config, &granted_in_order))};
    bool has_pages =
        f.reader.field && f.writer.field && f.reader.values <= BITS && f.writer.values <= BITS;
    f.followed &= has_pages ? UINT32_MAX : ~(uint32_t)FOLLOW_PAGES;
    f.followed &=
        f.token_holder.field && config->resources <= BITS ? UINT32_MAX : ~(uint32_t)FOLLOW_TOKENS;
    return f;
}

static uint32_t bits_of(const role_field *f, const world *w, uint32_t node, uint32_t count)
{
    uint32_t bits = 0;
    for (uint32_t i = 0; i < MIN(f->values, count); i++) {
        bits |= (uint32_t)role_is_set(w, f, node, i) << i;
    }
    return bits;
}

node_marks marks_of(const mark_fields *f, const world *w, uint32_t node)
{
    node_marks m = {0};
    if ((f->followed & FOLLOW_PAGES) && world_is_up(w, node)) {
        m.writable = bits_of(&f->writer, w, node, f->reader.values);
        m.readable = bits_of(&f->reader, w, node, f->writer.values) | m.writable;
    }
    if (f->followed & FOLLOW_TOKENS) {
        m.tokens = bits_of(&f->token_holder, w, node, world_config_of(w)->resources);
    }
    return m;
}

bool token_hands_on(token_hands *t, uint32_t token)
{
    uint32_t bit = UINT32_C(1) << token;
    if (t->had & bit) {
        t->had &= ~bit;
        return true;
    }
    if (t->received == token) {
        t->received = NO_TOKEN;
        return true;
    }
    return t->is_new;
}
