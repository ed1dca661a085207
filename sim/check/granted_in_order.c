/*
 * Fair order: if one request for a resource happened before another, it is granted first.
 *
 * This is Lamport's condition II. Concurrent requests may be granted in any order, because no
 * algorithm can know which of them was first. Each request keeps what its node knew at that moment:
 * which of the other requests had happened before. The crash of a node ends its requests. A request
 * whose clients have given up cannot be overtaken, unless another client begins to wait for it. Two
 * clients that only read can hold the resource together, so neither overtakes the other.
 * Nor does one of two grants at the same instant, unless it happened before the other.
 *
 * The state is not flat: its size depends on the messages in flight.
 */
#include "base/service.h"
#include "check/causality.h"
#include "check/lock_history.h"
#include "check/safety.h"

#include <string.h>

static const size_t memory_max = (size_t)256 << 20;

typedef struct request {
    uint32_t node;
    uint32_t event; /* see causality_open() */
    uint32_t known; /* see causality_keep() */
    uint64_t record;
    int64_t at;
    bool is_abandoned;
    bool reads;
} request;

/* The requests that wait for a resource, oldest first. */
typedef struct request_list {
    request *all;
    uint32_t count, capacity;
} request_list;

/* A grant of the current instant, while an earlier request of `node` waits. */
typedef struct overtaking {
    uint32_t node, resource;
    uint32_t grant; /* see causality_open() */
    finding violation;
} overtaking;

typedef struct ordering {
    uint32_t component, resources;
    causality *past;
    request_list *requests; /* by resource */
    uint64_t waiting;       /* requests for all resources */
    GArray *overtakings;    /* overtaking */
    bool has_grant;
    waiting_clients clients;
} ordering;

static void overtaking_clear(void *o)
{
    finding_clear(&((overtaking *)o)->violation);
}

static void start(void *state, const world *w)
{
    ordering *self = state;
    self->component = property_component(world_config_of(w), &granted_in_order);
    self->resources = world_config_of(w)->resources;
    self->requests = g_new0(request_list, self->resources);
    self->past = causality_new(world_nodes(w),
                               stack_carriers_of(world_config_of(w), self->component), memory_max);
    self->overtakings = g_array_new(FALSE, FALSE, sizeof(overtaking));
    g_array_set_clear_func(self->overtakings, overtaking_clear);
    waiting_clients_init(&self->clients);
}

static void clear(void *state)
{
    ordering *self = state;
    for (uint32_t i = 0; i < self->resources; i++) {
        g_free(self->requests[i].all);
    }
    g_array_unref(self->overtakings);
    causality_free(self->past);
    waiting_clients_clear(&self->clients);
    g_free(self->requests);
}

/* The request of the node for the resource; NULL: it has none. */
static request *find(const ordering *self, uint32_t node, uint32_t resource)
{
    const request_list *list = &self->requests[resource];
    for (uint32_t i = 0; i < list->count; i++) {
        if (list->all[i].node == node) {
            return &list->all[i];
        }
    }
    return NULL;
}

/* `ended` can be NULL. */
static void end_request(ordering *self, request *ended, uint32_t resource)
{
    request_list *list = &self->requests[resource];
    if (ended) {
        causality_drop(self->past, ended->known);
        causality_close(self->past, ended->event);
        memmove(ended, ended + 1, (size_t)(&list->all[--list->count] - ended) * sizeof *ended);
        self->waiting--;
    }
}

static void on_acquire(ordering *self, const record *r, uint32_t resource)
{
    request_list *list = &self->requests[resource];
    if (find(self, r->node, resource)) {
        return;
    }
    if (list->count == list->capacity) {
        list->capacity = MAX(2 * list->capacity, 4);
        list->all = g_renew(request, list->all, list->capacity);
    }
    request *new = &list->all[list->count++];
    *new = (request){.node = r->node,
                     .record = r->number,
                     .at = r->at,
                     .reads = r->type == DASIM_ACQUIRE_SHARED};
    new->event = causality_open(self->past, r->node);
    new->known = causality_keep(self->past, r->node);
    self->waiting++;
}

static void abandon(const ordering *self, uint32_t node, uint32_t resource)
{
    request *abandoned = find(self, node, resource);
    if (abandoned) {
        abandoned->is_abandoned = true;
    }
}

/* A client waits for a request that others have abandoned. For this client, it begins now. */
static void resume(ordering *self, const record *r, uint32_t resource)
{
    request *resumed = find(self, r->node, resource);
    if (resumed && resumed->is_abandoned) {
        causality_close(self->past, resumed->event);
        resumed->event = causality_open(self->past, r->node);
        resumed->record = r->number;
        resumed->at = r->at;
        resumed->is_abandoned = false;
    }
}

static char *sentence(const record *r, uint32_t resource, const request *earlier,
                      const request *later)
{
    return g_strdup_printf("node %" PRIu32 " is granted resource %" PRIu32
                           " at %s, but node %" PRIu32
                           " still waits, and its request (record %" PRIu64
                           ", at %s) happened before node %" PRIu32 "'s (record %" PRIu64 ")",
                           later->node, resource, duration_format(r->at).text, earlier->node,
                           earlier->record, duration_format(earlier->at).text, later->node,
                           later->record);
}

static bool report(const ordering *self, guint index, finding *v)
{
    *v = g_array_index(self->overtakings, overtaking, index).violation;
    v->reason = g_strdup(v->reason);
    return true;
}

/* The node that was overtaken is granted, too. Returns true if that is after the other grant. */
static bool is_too_late(ordering *self, const record *r, uint32_t resource, finding *v)
{
    for (guint i = 0; i < self->overtakings->len;) {
        const overtaking *o = &g_array_index(self->overtakings, overtaking, i);
        if (o->node != r->node || o->resource != resource) {
            i++;
            continue;
        }
        uint32_t known = causality_keep(self->past, r->node);
        bool is_after = causality_knows(self->past, known, o->grant);
        causality_drop(self->past, known);
        if (is_after) {
            return report(self, i, v);
        }
        causality_close(self->past, o->grant);
        g_array_remove_index(self->overtakings, i);
    }
    return false;
}

static bool on_granted(ordering *self, const record *r, uint32_t resource, finding *v)
{
    const request_list *list = &self->requests[resource];
    request *granted = find(self, r->node, resource);
    if (granted == NULL) {
        return false; /* a grant without a request: there is no order to keep */
    }
    /* Only an older request can have happened before. */
    for (const request *other = list->all; other < granted; other++) {
        if (!other->is_abandoned && !(other->reads && granted->reads) &&
            causality_knows(self->past, granted->known, other->event)) {
            overtaking o = {other->node, resource, causality_open(self->past, r->node), *v};
            o.violation.reason = sentence(r, resource, other, granted);
            g_array_append_val(self->overtakings, o);
        }
    }
    end_request(self, granted, resource);
    return is_too_late(self, r, resource, v);
}

static bool on_client(ordering *self, const record *r, finding *v)
{
    uint32_t resource;
    switch (waiting_clients_step(&self->clients, self->component, self->resources, r, &resource)) {
    case LOCK_ACQUIRE:
        on_acquire(self, r, resource);
        break;
    case LOCK_GRANTED:
        self->has_grant = true;
        return on_granted(self, r, resource, v);
    case LOCK_ABANDON:
        abandon(self, r->node, resource);
        break;
    case LOCK_WAIT:
        resume(self, r, resource);
        break;
    case LOCK_CRASH:
        for (resource = 0; self->waiting > 0 && resource < self->resources; resource++) {
            end_request(self, find(self, r->node, resource), resource);
        }
        break;
    default:
        break;
    }
    return false;
}

static void observe_messages(void *state, world *w)
{
    causality_observe(((const ordering *)state)->past, w);
}

static bool step(void *state, const world *w, const record *r, finding *v)
{
    (void)w;
    const ordering *self = state;
    if (self->overtakings->len > 0 &&
        g_array_index(self->overtakings, overtaking, 0).violation.at < r->at) {
        return report(self, 0, v);
    }
    if (RECORDS(r->kind) & MESSAGE_RECORDS) {
        causality_record(self->past, r);
        return false;
    }
    return !causality_is_full(self->past) && on_client(state, r, v);
}

static void finish(void *state, const world *w, finding *result)
{
    (void)w;
    const ordering *self = state;
    result->is_empty = !self->has_grant;
    if (causality_is_full(self->past)) {
        result->verdict = VERDICT_INCONCLUSIVE;
        result->reason =
            g_strdup_printf("following happened-before needs more than %zu MiB", memory_max >> 20);
    } else if (self->overtakings->len > 0) {
        report(self, 0, result);
    }
}

static const safety_rule rule = {
    .records = WAITING_CLIENT_RECORDS | MESSAGE_RECORDS,
    .size = sizeof(ordering),
    .start = start,
    .step = step,
    .finish = finish,
    .clear = clear,
};

const property granted_in_order = {
    .name = "granted_in_order",
    .subject = "grant",
    .statement = "if one request happened before another, it is granted first; only messages of "
                 "the lock count",
    .detail = "A request is the ACQUIRE of a node. A process that waits after another process of\n"
              "its node has no such request yet. Messages of components that the lock uses\n"
              "count as its own, except those of elections and failure detectors.\n"
              "Two readers can be granted in any order.",
    .reference = "L. Lamport, \"Time, Clocks, and the Ordering of Events in a Distributed "
                 "System\", CACM 21(7), 1978, condition II",
    .service = DASIM_MUTEX,
    .rule = &rule,
    .observe_messages = observe_messages,
    SAFETY_FUNCTIONS,
};
