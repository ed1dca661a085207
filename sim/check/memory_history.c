#include "check/memory_history.h"

#include "base/access_tags.h"
#include "base/map.h"
#include "base/service.h"
#include "check/pace.h"

/* ------------------------------------------------------------------------------- collecting */

void *memory_history_make(const property *p, const world *w)
{
    memory_history *h = g_new0(memory_history, 1);
    h->component = property_component(world_config_of(w), p);
    h->objects = world_config_of(w)->resources;
    h->is_below = has_upper_client(w, h->component);
    h->accesses = g_array_new(FALSE, FALSE, sizeof(memory_access));
    h->clients = g_array_new(FALSE, TRUE, sizeof(memory_client));
    h->by_tag = map_new();
    h->open = map_new();
    h->instant = instant_new(world_nodes(w));
    return h;
}

void memory_history_free(void *self)
{
    memory_history *h = self;
    for (guint i = 0; i < h->accesses->len; i++) {
        instant_past_drop(g_array_index(h->accesses, memory_access, i).past);
    }
    instant_free(h->instant);
    g_array_free(h->accesses, TRUE);
    g_array_free(h->clients, TRUE);
    map_free(h->by_tag);
    map_free(h->open);
    g_free(h->clash);
    g_free(h);
}

static memory_client *client_at(const memory_history *h, uint32_t id)
{
    return &g_array_index(h->clients, memory_client, id);
}

static uint32_t add_client(memory_history *h)
{
    g_array_set_size(h->clients, h->clients->len + 1);
    return h->clients->len - 1;
}

static uint64_t key_of(uint32_t node, uint32_t tag)
{
    return (uint64_t)node << 32 | tag;
}

/* The first client with this tag. */
static uint32_t client_of(memory_history *h, uint32_t node, uint32_t tag)
{
    uint64_t key = key_of(node, tag);
    int64_t client;
    if (!map_get(h->by_tag, key, &client)) {
        client = add_client(h);
        map_put(h->by_tag, key, client);
    }
    return (uint32_t)client;
}

/* The first request() of a node has the usual tag, so this tag is known before any overlap. */
static uint32_t group_of(memory_history *h, uint32_t node, uint32_t tag)
{
    int64_t client;
    if (tag > REQUEST_TAG) {
        tag = map_get(h->by_tag, key_of(node, REQUEST_TAG), &client) ? REQUEST_TAG : 0;
    }
    return client_of(h, node, tag);
}

/* The first client from this one on whose last access has ended before the call. */
static uint32_t find_caller(memory_history *h, uint32_t client, uint64_t call)
{
    while (client_at(h, client)->done > call) {
        if (client_at(h, client)->next == 0) {
            uint32_t added = add_client(h);
            client_at(h, client)->next = added;
        }
        client = client_at(h, client)->next;
    }
    return client;
}

/* `client`: the first one with the tag. */
static bool is_tag_in_use(const memory_history *h, uint32_t client)
{
    int64_t index;
    return map_get(h->open, client, &index) &&
           !g_array_index(h->accesses, memory_access, index).is_uncertain;
}

static void on_request(memory_history *h, const record *r, const dasim_access *access)
{
    h->is_full |= h->accesses->len >= MEMORY_ACCESSES_MAX || h->pasts >= MEMORY_PASTS_MAX;
    if (h->is_full) {
        return;
    }
    const instant_view call = instant_call(h->instant, r);
    uint32_t first = client_of(h, r->node, access->tag);
    uint32_t group = group_of(h, r->node, access->tag);
    memory_access a = {.client = find_caller(h, first, call.event.record),
                       .group = group,
                       .node = r->node,
                       .object = access->object,
                       .is_write = r->type == DASIM_WRITE,
                       .shares_tag = is_tag_in_use(h, first),
                       .value = r->type == DASIM_WRITE ? access->value : 0,
                       .request = r->number,
                       .asked = call.event.record,
                       .asked_at = call.event.at,
                       .done = MEMORY_NEVER,
                       .past = call.past};
    if (a.shares_tag && h->clash == NULL) {
        const char *advice = ": above 1000000 if they belong to one client";
        h->clash = g_strdup_printf("two pending accesses of node %" PRIu32 " have the tag %" PRIu32
                                   ", so an answer can belong to either; give each its own tag%s",
                                   r->node, access->tag, h->is_below ? advice : "");
    }
    client_at(h, group)->has_others |= a.client != group;
    h->pasts += instant_past_size(a.past);
    map_put(h->open, first, h->accesses->len);
    g_array_append_val(h->accesses, a);
}

/* An answer that does not fit the pending access of the client is ignored. */
static void on_done(memory_history *h, const record *r, const dasim_access *access)
{
    uint32_t client = client_of(h, r->node, access->tag);
    int64_t index;
    if (h->is_full || !map_get(h->open, client, &index)) {
        return; /* if full: the read value may be that of a write that was not stored */
    }
    memory_access *a = &g_array_index(h->accesses, memory_access, index);
    if (a->shares_tag || a->object != access->object ||
        a->is_write == (r->type == DASIM_READ_DONE)) {
        return;
    }
    if (r->type == DASIM_WRITE_UNCERTAIN) {
        a->is_uncertain = true;
        return;
    }
    map_take(h->open, client, NULL);
    a->done = client_at(h, a->client)->done = r->number;
    a->done_at = r->at;
    a->value = a->is_write ? a->value : access->value;
    instant_end(h->instant, r);
}

/* A child is a new client, even if an earlier child had its tag. A component above the memory can
 * have its own tags, so one that is in use keeps its client. */
static void on_client(memory_history *h, const record *r)
{
    const client_body *body = r->body;
    if (r->type != CLIENT_FORKED || body == NULL || r->size < sizeof *body) {
        return;
    }
    const uint64_t key = key_of(r->node, body->resource);
    int64_t client;
    if (map_get(h->by_tag, key, &client) && !is_tag_in_use(h, (uint32_t)client)) {
        map_take(h->by_tag, key, NULL);
    }
}

typedef struct crash {
    const memory_history *history;
    uint32_t node;
} crash;

static bool ends_by_crash(const void *context, uint64_t client, int64_t index)
{
    const crash *c = context;
    (void)client;
    return g_array_index(c->history->accesses, memory_access, index).node == c->node;
}

void memory_history_record(void *self, const world *w, const record *r)
{
    (void)w;
    memory_history *h = self;
    if (r->kind == RECORD_CRASH) {
        map_remove_if(h->open, ends_by_crash, &(crash){h, r->node});
        return;
    }
    if (r->kind == RECORD_CLIENT) {
        on_client(h, r);
        return;
    }
    if (RECORDS(r->kind) & INSTANT_RECORDS) {
        instant_record(h->instant, r);
        return;
    }
    const dasim_access *access = r->body;
    if (r->component != h->component || access == NULL || r->size < sizeof *access ||
        access->object >= h->objects) {
        return;
    }
    if (r->kind == RECORD_REQUEST && (r->type == DASIM_READ || r->type == DASIM_WRITE)) {
        on_request(h, r, access);
    } else if (r->kind == RECORD_INDICATION &&
               (access_ends(r->type, DASIM_READ) || access_ends(r->type, DASIM_WRITE))) {
        on_done(h, r, access);
    }
}

const memory_access *memory_history_accesses(const memory_history *h, uint32_t *count)
{
    *count = h->accesses->len;
    return (const memory_access *)(const void *)h->accesses->data;
}
