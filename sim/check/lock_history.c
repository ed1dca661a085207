#include "check/lock_history.h"

void waiting_clients_init(waiting_clients *self)
{
    map_init(&self->counts, sizeof(uint64_t));
}

void waiting_clients_clear(waiting_clients *self)
{
    map_clear(&self->counts);
}

static uint64_t key_of(uint32_t node, uint32_t resource)
{
    return (uint64_t)node << 32 | resource;
}

/* A step of one of several clients of a node. */
static lock_step step_of_several(waiting_clients *self, const record *r, uint32_t resource)
{
    uint64_t *count = map_at(&self->counts, key_of(r->node, resource));
    if (r->type == CLIENT_WAITS) {
        return (*count)++ == 0 ? LOCK_WAIT : LOCK_OTHER;
    }
    *count -= *count > 0;
    return r->type == CLIENT_QUITS && *count == 0 ? LOCK_ABANDON : LOCK_OTHER;
}

lock_step waiting_clients_change(waiting_clients *self, uint32_t resources, const record *r,
                                 uint32_t *resource)
{
    const client_body *body = r->body;
    if (r->kind == RECORD_CRASH) {
        for (uint32_t i = 0; map_count(&self->counts) > 0 && i < resources; i++) {
            map_take(&self->counts, key_of(r->node, i), NULL);
        }
        return LOCK_CRASH;
    }
    bool is_step = r->type == CLIENT_WAITS || r->type == CLIENT_HOLDS || r->type == CLIENT_QUITS;
    if (!is_step || body == NULL || r->size < sizeof *body || body->resource >= resources) {
        return LOCK_OTHER;
    }
    *resource = body->resource;
    if (body->client >= 0) {
        return step_of_several(self, r, *resource);
    }
    return r->type == CLIENT_WAITS   ? LOCK_WAIT
           : r->type == CLIENT_QUITS ? LOCK_ABANDON
                                     : LOCK_OTHER;
}

const char *missing_deadlock_detector(const world_config *config, const property *p)
{
    static const char missing[] = "the property needs a lock that detects deadlocks: one that "
                                  "promises it, or uses another lock";
    const uint32_t lock = property_component(config, p);
    if (lock == STACK_MAX) {
        return missing;
    }
    const dasim_algorithm *a = config->stack[lock].algorithm;
    /* A lock can also detect deadlocks without another one. */
    bool detects = a->promises && (g_strv_contains(a->promises, "deadlock_detected") ||
                                   g_strv_contains(a->promises, "no_phantom_deadlock"));
    for (const dasim_use *use = a->uses; use && use->service; use++) {
        detects |= service_is(use->service, DASIM_MUTEX);
    }
    return detects ? NULL : missing;
}
