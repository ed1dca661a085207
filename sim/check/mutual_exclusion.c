/*
 * Mutual exclusion, for each resource and in simulated time: from a GRANTED until the RELEASE or
 * the crash of the holder, no client receives another GRANTED for the resource.
 *
 * Readers, which requested the resource with ACQUIRE_SHARED, may hold it together. But a second
 * grant to the same reader is a violation: it releases only once, so the lock counts wrongly.
 * A grant that no client takes counts, too: the lock cannot rely on a client that gives up.
 *
 * L. Lamport, "The Mutual Exclusion Problem: Part I", JACM 33(2), 1986, demands that of any two
 * critical sections one precedes the other. At the same instant, a RELEASE precedes a GRANTED only
 * if the node can know of it; the order of the records means nothing. A client that receives
 * GRANTED is a holder even if it did not request the resource; it reads if its last request did.
 * Only the first violation is reported, so the state needs only one writer for each resource. It is
 * not flat, because the number of departures at an instant has no limit.
 */
#include "check/departures.h"
#include "check/lock_history.h"
#include "check/safety.h"

typedef struct holders {
    uint32_t writer; /* NOBODY: none */
    uint32_t readers;
} holders;

typedef struct reader {
    bool wants_to_read; /* the last request of the node was to read, even if that has ended */
    bool reads;         /* it holds the resource as a reader; a later request changes nothing */
    bool has_refused;   /* no client has taken the last grant of the node */
    bool waits;         /* for a grant */
    bool is_unasked;    /* the last grant of the node came without a request */
} reader;

typedef struct exclusion {
    uint32_t component, resources, nodes;
    uint32_t held; /* number of writers and readers */
    uint32_t waiting;
    bool has_grant;
    kept_grant grant;
    departures *left;
    holders resource[]; /* then a reader for each resource and node */
} exclusion;

static size_t arrays(const world *w)
{
    size_t resources = world_config_of(w)->resources;
    return resources * (sizeof(holders) + world_nodes(w) * sizeof(reader));
}

static reader *reader_at(exclusion *self, uint32_t node, uint32_t resource)
{
    reader *readers = (reader *)&self->resource[self->resources];
    return &readers[(size_t)resource * self->nodes + node];
}

static void start(void *state, const world *w)
{
    exclusion *self = state;
    self->component = property_component(world_config_of(w), &mutual_exclusion);
    self->resources = world_config_of(w)->resources;
    self->nodes = world_nodes(w);
    self->left = departures_new(self->nodes, self->resources);
    for (uint32_t i = 0; i < self->resources; i++) {
        self->resource[i].writer = NOBODY;
    }
}

static void clear(void *state)
{
    departures_free(((exclusion *)state)->left);
}

static void release(exclusion *self, const record *r, uint32_t resource)
{
    holders *h = &self->resource[resource];
    reader *client = reader_at(self, r->node, resource);
    if (client->reads || h->writer == r->node) {
        departures_add(self->left, r, (lock_user){r->node, resource, .reads = client->reads});
        self->held--;
    }
    if (client->reads) {
        h->readers--;
        client->reads = false;
    } else if (h->writer == r->node) {
        h->writer = NOBODY;
    }
}

static void set_waiting(exclusion *self, reader *client, bool waits)
{
    self->waiting += (uint32_t)waits - client->waits;
    client->waits = waits;
}

/* Returns a client that may not hold the resource together with this one; NOBODY: there is none. */
static uint32_t rival_of(exclusion *self, uint32_t node, uint32_t resource)
{
    const holders *h = &self->resource[resource];
    const reader *client = reader_at(self, node, resource);
    if (client->reads) {
        return node;
    }
    if (client->wants_to_read || h->readers == 0) {
        return h->writer;
    }
    uint32_t other = 0;
    while (!reader_at(self, other, resource)->reads) {
        other++;
    }
    return other;
}

static void take(exclusion *self, uint32_t node, uint32_t resource)
{
    reader *client = reader_at(self, node, resource);
    if (client->wants_to_read) {
        client->reads = true;
        self->resource[resource].readers++;
    } else {
        self->resource[resource].writer = node;
    }
    self->held++;
}

static char *sentence(exclusion *self, uint32_t holder, bool has_left)
{
    const record *r = &self->grant.record;
    uint32_t resource = self->grant.resource;
    duration_text at = duration_format(r->at);
    if (holder == r->node) {
        return g_strdup_printf("node %" PRIu32 " is granted resource %" PRIu32
                               " again at %s, although it already holds it%s",
                               holder, resource, at.text,
                               reader_at(self, holder, resource)->reads
                                   ? "; a reader, too, may have only one grant at a time"
                                   : "");
    }
    uint32_t refuser = reader_at(self, r->node, resource)->has_refused  ? r->node
                       : reader_at(self, holder, resource)->has_refused ? holder
                                                                        : NOBODY;
    GString *text = g_string_new(NULL);
    g_string_append_printf(text,
                           "nodes %" PRIu32 " and %" PRIu32 " both %s resource %" PRIu32 " at %s",
                           MIN(holder, r->node), MAX(holder, r->node),
                           refuser == NOBODY ? "hold" : "have a grant for", resource, at.text);
    if (has_left) {
        g_string_append_printf(text,
                               ": node %" PRIu32 " leaves it at this instant, but node %" PRIu32
                               " cannot know that",
                               holder, r->node);
    }
    if (refuser != NOBODY) {
        g_string_append_printf(text,
                               "; node %" PRIu32 " returns its grant unused, because its client "
                               "has given up",
                               refuser);
    }
    return g_string_free(text, FALSE);
}

/* The clients of dasim ignore a grant without a request, so the trace shows no second holder. Takes
 * `reason`. */
static char *with_unasked(exclusion *self, uint32_t holder, char *reason)
{
    const uint32_t node = self->grant.record.node, resource = self->grant.resource;
    const bool is_holder = reader_at(self, holder, resource)->is_unasked;
    if (!is_holder && (holder == node || reader_at(self, node, resource)->waits)) {
        return reason;
    }
    char *all = g_strdup_printf("%s; node %" PRIu32 " got a grant without a request, which counts "
                                "as holding although its client ignores it",
                                reason, is_holder ? holder : node);
    g_free(reason);
    return all;
}

static bool on_granted(exclusion *self, const record *next, finding *v)
{
    const record *r = &self->grant.record;
    uint32_t resource = self->grant.resource;
    reader_at(self, r->node, resource)->has_refused = kept_grant_is_refused(&self->grant, next);
    uint32_t rival = rival_of(self, r->node, resource);
    bool has_left = rival == NOBODY;
    if (has_left) {
        bool reads = reader_at(self, r->node, resource)->wants_to_read;
        rival = departures_rival(self->left, r, (lock_user){r->node, resource, .reads = reads});
    }
    if (rival != NOBODY) {
        v->reason = with_unasked(self, rival, sentence(self, rival, has_left));
        v->holder = rival + 1;
        return true;
    }
    reader *client = reader_at(self, r->node, resource);
    client->is_unasked = !client->waits;
    set_waiting(self, client, false);
    take(self, r->node, resource);
    return false;
}

static bool handle_grant(exclusion *self, const record *next, finding *v)
{
    return self->grant.is_pending && kept_grant_end(&self->grant, on_granted(self, next, v), v);
}

static bool step(void *state, const world *w, const record *r, finding *v)
{
    (void)w;
    exclusion *self = state;
    uint32_t resource;
    if (handle_grant(self, r, v)) {
        return true;
    }
    if (r->kind == RECORD_RECEIVE) {
        departures_receive(self->left, r);
        return false;
    }
    switch (lock_step_of(self->component, self->resources, r, &resource)) {
    case LOCK_ACQUIRE:
        reader_at(self, r->node, resource)->wants_to_read = r->type == DASIM_ACQUIRE_SHARED;
        set_waiting(self, reader_at(self, r->node, resource), true);
        break;
    case LOCK_GRANTED:
        self->has_grant = true;
        kept_grant_set(&self->grant, r);
        break;
    case LOCK_RELEASE:
        release(self, r, resource);
        break;
    case LOCK_CRASH:
        for (resource = 0; self->held + self->waiting > 0 && resource < self->resources;
             resource++) {
            if (reader_at(self, r->node, resource)->waits) {
                set_waiting(self, reader_at(self, r->node, resource), false);
            }
            release(self, r, resource);
        }
        break;
    default:
        departures_other(self->left, r);
        break;
    }
    return false;
}

static void finish(void *state, const world *w, finding *result)
{
    (void)w;
    exclusion *self = state;
    result->is_empty = !self->has_grant;
    handle_grant(self, NULL, result);
}

static const safety_rule rule = {
    .records = KEPT_GRANT_RECORDS,
    .tie_records = RECORDS(RECORD_RECEIVE),
    .size = sizeof(exclusion),
    .arrays = arrays,
    .start = start,
    .step = step,
    .finish = finish,
    .clear = clear,
};

const property mutual_exclusion = {
    .name = "mutual_exclusion",
    .subject = "grant",
    .statement = "no client is granted a resource that a client holds, unless they are two "
                 "different readers",
    .detail =
        "A client that is granted the resource exactly when another one releases it violates\n"
        "this, too, unless messages that take no time can have told it of the release.\n"
        "So does a second grant to a reader that holds the resource, and a grant that its node\n"
        "returns unused because the client has given up. A grant without a request counts until\n"
        "the node releases the resource or crashes: the clients of dasim ignore it, but a lock\n"
        "cannot rely on that.",
    .reference = "E. W. Dijkstra, \"Solution of a Problem in Concurrent Programming Control\", "
                 "CACM 8(9), 1965",
    .service = DASIM_MUTEX,
    .rule = &rule,
    SAFETY_FUNCTIONS,
};
