/* Follows the messages that a request to read causes. */
#include "check/read_requests.h"

typedef struct effect {
    uint64_t request;    /* its key */
    bool is_undelivered; /* a SEND; only its first copy counts */
} effect;

static uint64_t key_of(uint32_t node, uint32_t resource)
{
    return (uint64_t)node << 32 | resource;
}

void read_requests_init(read_requests *self)
{
    map_init(&self->pending, sizeof(read_request));
    map_init(&self->effects, sizeof(effect));
    map_init(&self->losses, sizeof(uint64_t));
}

static void free_pending(void *pending, uint64_t key, int64_t value)
{
    (void)value;
    read_request *request = map_find(pending, key);
    g_clear_pointer(&request->effects, g_array_unref);
}

void read_requests_clear(read_requests *self)
{
    map_each(&self->pending, free_pending, &self->pending);
    map_clear(&self->pending);
    map_clear(&self->effects);
    map_clear(&self->losses);
}

static void add_effect(read_requests *self, uint64_t key, const record *r)
{
    read_request *request = map_find(&self->pending, key);
    *(effect *)map_at(&self->effects, r->number) = (effect){key, r->kind == RECORD_SEND};
    g_array_append_vals(request->effects, &r->number, 1);
    request->undelivered += r->kind == RECORD_SEND;
}

void read_requests_begin(read_requests *self, const record *r, uint32_t resource, bool follows)
{
    read_request *request = map_at(&self->pending, key_of(r->node, resource));
    if (request->record > 0) {
        return;
    }
    request->record = r->number;
    if (follows) {
        request->effects = g_array_new(FALSE, FALSE, sizeof(uint64_t));
        add_effect(self, key_of(r->node, resource), r);
    }
}

void read_requests_end(read_requests *self, uint32_t node, uint32_t resource)
{
    read_request request;
    if (map_take(&self->pending, key_of(node, resource), &request) && request.effects) {
        for (guint i = 0; i < request.effects->len; i++) {
            map_take(&self->effects, g_array_index(request.effects, uint64_t, i), NULL);
        }
        g_array_unref(request.effects);
    }
}

void read_requests_record(read_requests *self, const record *r)
{
    if (r->kind == RECORD_LOST) {
        *(uint64_t *)map_at(&self->losses, r->node) = r->number;
        *(uint64_t *)map_at(&self->losses, r->peer) = r->number;
        return;
    }
    effect *cause = r->kind == RECORD_TIMER ? NULL : map_find(&self->effects, r->cause);
    if (cause == NULL) {
        return;
    }
    if (r->kind == RECORD_RECEIVE && cause->is_undelivered) {
        cause->is_undelivered = false;
        ((read_request *)map_find(&self->pending, cause->request))->undelivered--;
    }
    add_effect(self, cause->request, r);
}

const read_request *read_requests_find(const read_requests *self, uint32_t node, uint32_t resource)
{
    return map_find(&self->pending, key_of(node, resource));
}

bool read_requests_has_lost(const read_requests *self, uint32_t node, uint64_t after)
{
    const uint64_t *last = map_find(&self->losses, node);
    return last && *last > after;
}
