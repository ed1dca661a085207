#include "observe/paused_requests.h"

void waiting_requests_init(waiting_requests *self, uint32_t component)
{
    self->component = component;
    map_init(&self->notes, sizeof(waiting_request));
}

void waiting_requests_clear(waiting_requests *self)
{
    map_clear(&self->notes);
}

/* The map passes the first field of a waiting_request. */
static bool is_of_node(const void *crashed, uint64_t note, int64_t node)
{
    (void)note;
    return node == *(const uint32_t *)crashed;
}

void waiting_requests_change(waiting_requests *self, const record *r)
{
    if (r->kind == RECORD_NOTE && r->reason == REASON_WAITS && r->node != NOBODY &&
        r->component == self->component) {
        *(waiting_request *)map_at(&self->notes, r->number) = (waiting_request){r->node, r->at};
    } else if (r->kind == RECORD_REQUEST) {
        map_take(&self->notes, r->cause, NULL);
    } else if (r->kind == RECORD_CRASH) {
        map_remove_if(&self->notes, is_of_node, &r->node);
    }
}

static void keep_first(void *context, uint64_t note, int64_t node)
{
    (void)node;
    uint64_t *first = context;
    *first = *first == 0 || note < *first ? note : *first;
}

uint64_t waiting_requests_oldest(const waiting_requests *self, waiting_request *oldest)
{
    uint64_t note = 0;
    map_each(&self->notes, keep_first, &note);
    if (note > 0) {
        *oldest = *(const waiting_request *)map_find(&self->notes, note);
    }
    return note;
}
