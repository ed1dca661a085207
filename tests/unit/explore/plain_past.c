#include "plain_past.h"

#include <string.h>

void plain_past_add(plain_past *p, const world *w, const record *r)
{
    bool is_operation = r->kind == RECORD_REQUEST || r->kind == RECORD_INDICATION;
    if (is_operation ? world_is_heard(w, r->component) : r->kind == RECORD_CRASH) {
        g_assert(p->count < PAST_EVENTS_MAX && r->size <= PAST_BODY_MAX);
        plain_event *e = &p->events[p->count++];
        *e = (plain_event){r->node, r->kind, r->component, r->type, r->size, 0, {0}};
        if (r->size > 0) {
            memcpy(e->body, r->body, r->size);
        }
    }
}

bool plain_past_violates(const plain_past *p, const world *w, const property *of, bool is_end)
{
    finding f = {0};
    void *check = of->make(of, w);
    uint32_t nodes = world_nodes(w);
    for (uint32_t i = 0; i < nodes; i++) {
        const record boot = {.number = i + 1, .kind = RECORD_BOOT, .node = i, .peer = NOBODY};
        of->on_record(check, w, &boot);
    }
    for (uint32_t i = 0; i < p->count; i++) {
        const plain_event *e = &p->events[i];
        alignas(uint64_t) unsigned char body[PAST_BODY_MAX]; /* as in a run */
        const record r = {.number = nodes + i + 1,
                          .at = i + 1,
                          .kind = (uint16_t)e->kind,
                          .node = e->node,
                          .peer = NOBODY,
                          .component = (uint8_t)e->component,
                          .type = e->type,
                          .size = e->size,
                          .body = memcpy(body, e->body, sizeof body)};
        of->on_record(check, w, &r);
    }
    of->judge(check, w, (run_end){.settled = is_end}, &f);
    of->destroy(check);
    bool is_violated = f.verdict == VERDICT_VIOLATED;
    finding_clear(&f);
    return is_violated;
}
