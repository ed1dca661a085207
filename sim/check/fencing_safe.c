/*
 * Safety of a resource that is protected by fencing tokens: late holders may access it, but it can
 * reject them.
 *
 * The model: a resource rejects an access if it has seen a larger fencing token, unless both
 * clients only read (observe/fence.h). A client accesses the resource with the token of its grant
 * when it enters and when it releases. Two holders at the same time do no harm if their tokens
 * differ, because the first access with the larger token excludes the other holder. With equal
 * tokens, or without tokens (0), the resource accepts both: this is the violation. If the property
 * holds, the finding says how many late accesses the resource rejected. The token of a grant that
 * no client takes never reaches the resource.
 *
 * As for mutual_exclusion, a holder that leaves at the instant of a grant is still there, unless
 * the next holder can know that it has left.
 */
#include "check/departures.h"
#include "check/lock_history.h"
#include "check/safety.h"
#include "observe/fence.h"

/* A node as the holder of one resource. Lists refer to a node by its ID + 1; 0: none. */
typedef struct holder {
    uint64_t token;
    uint32_t next; /* in the list of the holders */
    bool reads;    /* it was granted the resource only to read, which does other readers no harm */
    bool wants_to_read; /* its last request was to read, even if that has ended */
} holder;

typedef struct guarded {
    fence fence;
    uint32_t first; /* list of the holders, in the order of their grants */
} guarded;

typedef struct fencing {
    uint32_t component, resources, nodes;
    uint64_t held; /* holders of all resources */
    uint64_t rejected;
    bool has_grant;
    kept_grant grant;
    departures *left;
    struct { /* the first rejected access */
        int64_t at;
        uint64_t token, largest;
        uint32_t node, resource;
        bool is_lone_grant; /* it came with a grant, and the resource had no other holder */
    } first;
    guarded guarded[]; /* by resource; then one holder for each resource and node */
} fencing;

static size_t arrays(const world *w)
{
    size_t resources = world_config_of(w)->resources;
    return resources * (sizeof(guarded) + world_nodes(w) * sizeof(holder));
}

static void start(void *state, const world *w)
{
    fencing *self = state;
    self->component = property_component(world_config_of(w), &fencing_safe);
    self->resources = world_config_of(w)->resources;
    self->nodes = world_nodes(w);
    self->left = departures_new(self->nodes, self->resources);
}

static void clear(void *state)
{
    departures_free(((fencing *)state)->left);
}

static holder *holder_at(fencing *self, uint32_t node, uint32_t resource)
{
    holder *holders = (holder *)(void *)(self->guarded + self->resources);
    return &holders[(size_t)resource * self->nodes + node];
}

/* The link that refers to the node, or the last link if the node is not a holder. */
static uint32_t *find_link(fencing *self, uint32_t node, uint32_t resource)
{
    uint32_t *link = &self->guarded[resource].first;
    while (*link != 0 && *link != node + 1) {
        link = &holder_at(self, *link - 1, resource)->next;
    }
    return link;
}

/* "3"; for a token that counts the grants of an epoch "2 * 2^32 + 3". To be freed. */
static char *token_text(uint64_t token)
{
    uint32_t epoch = (uint32_t)(token >> 32), count = (uint32_t)token;
    return epoch > 0 ? g_strdup_printf("%" PRIu32 " * 2^32 + %" PRIu32, epoch, count)
                     : g_strdup_printf("%" PRIu32, count);
}

static char *sentence(const record *r, uint32_t resource, uint64_t token, uint32_t other)
{
    char *text = token_text(token);
    char *result =
        g_strdup_printf("at %s resource %" PRIu32 " accepts nodes %" PRIu32 " and %" PRIu32
                        " at the same time: %s%s",
                        duration_format(r->at).text, resource, MIN(r->node, other),
                        MAX(r->node, other),
                        token == 0 ? "neither has a fencing token" : "both have fencing token ",
                        token == 0 ? "" : text);
    g_free(text);
    return result;
}

/* Returns true if the resource would accept an access of this holder now. */
static bool is_accepted(const guarded *g, const holder *h)
{
    return h->token >= fence_minimum(&g->fence, h->reads);
}

/* Returns true if the resource also accepts another holder with the same token. */
static bool access_by(fencing *self, const record *r, uint32_t resource, finding *v)
{
    guarded *g = &self->guarded[resource];
    holder *h = holder_at(self, r->node, resource);
    if (!fence_access(&g->fence, h->token, h->reads)) {
        if (self->rejected++ == 0) {
            self->first.at = r->at;
            self->first.token = h->token;
            self->first.largest = fence_minimum(&g->fence, h->reads);
            self->first.node = r->node;
            self->first.resource = resource;
            self->first.is_lone_grant =
                r->kind != RECORD_REQUEST && g->first == r->node + 1 && h->next == 0;
        }
        return false;
    }
    for (uint32_t link = g->first; link != 0;) {
        const holder *other = holder_at(self, link - 1, resource);
        if (other != h && is_accepted(g, other) && other->token == h->token &&
            !(other->reads && h->reads)) {
            v->reason = sentence(r, resource, h->token, link - 1);
            return true;
        }
        link = other->next;
    }
    return false;
}

/* A holder that receives a second grant uses the new token. The last request says whether the grant
 * is only to read; a later request does not change that. */
static bool on_granted(fencing *self, finding *v)
{
    const record *r = &self->grant.record;
    uint32_t resource = self->grant.resource;
    uint32_t *link = find_link(self, r->node, resource);
    if (*link == 0) {
        *link = r->node + 1;
        self->held++;
    }
    holder *h = holder_at(self, r->node, resource);
    h->token = self->grant.token;
    h->reads = h->wants_to_read;
    if (access_by(self, r, resource, v)) {
        return true;
    }
    lock_user user = {r->node, resource, h->token, h->reads};
    uint32_t rival =
        is_accepted(&self->guarded[resource], h) ? departures_rival(self->left, r, user) : NOBODY;
    v->reason = rival != NOBODY ? sentence(r, resource, h->token, rival) : NULL;
    return rival != NOBODY;
}

static bool handle_grant(fencing *self, const record *next, finding *v)
{
    kept_grant *grant = &self->grant;
    return grant->is_pending &&
           kept_grant_end(grant, !kept_grant_is_refused(grant, next) && on_granted(self, v), v);
}

static void leave(fencing *self, const record *r, uint32_t resource)
{
    uint32_t *link = find_link(self, r->node, resource);
    if (*link != 0) {
        holder *h = holder_at(self, r->node, resource);
        if (is_accepted(&self->guarded[resource], h)) {
            departures_add(self->left, r, (lock_user){r->node, resource, h->token, h->reads});
        }
        *link = h->next;
        *h = (holder){.wants_to_read = h->wants_to_read};
        self->held--;
    }
}

/* A release is the last access of the holder. If its lease has expired, there is no last access. */
static bool on_release(fencing *self, const record *r, uint32_t resource, finding *v)
{
    bool is_holder = *find_link(self, r->node, resource) != 0;
    if (is_holder && r->kind == RECORD_REQUEST && access_by(self, r, resource, v)) {
        return true;
    }
    leave(self, r, resource);
    return false;
}

static bool step(void *state, const world *w, const record *r, finding *v)
{
    (void)w;
    fencing *self = state;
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
        holder_at(self, r->node, resource)->wants_to_read = r->type == DASIM_ACQUIRE_SHARED;
        break;
    case LOCK_GRANTED:
        self->has_grant = true;
        kept_grant_set(&self->grant, r);
        break;
    case LOCK_RELEASE:
        return on_release(self, r, resource, v);
    case LOCK_CRASH:
        for (resource = 0; self->held > 0 && resource < self->resources; resource++) {
            leave(self, r, resource);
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
    fencing *self = state;
    result->is_empty = !self->has_grant;
    if (handle_grant(self, NULL, result) || self->rejected == 0) {
        return;
    }
    char *token = token_text(self->first.token), *largest = token_text(self->first.largest);
    result->reason =
        g_strdup_printf("%" PRIu64 " late access%s at %s: node %" PRIu32
                        " had token %s, but resource %" PRIu32 " had seen %s%s",
                        self->rejected,
                        self->rejected == 1 ? " was rejected," : "es were rejected, the first",
                        duration_format(self->first.at).text, self->first.node, token,
                        self->first.resource, largest,
                        self->first.is_lone_grant ? "; there was no other holder, but this grant "
                                                    "had a smaller token than an earlier grant"
                                                  : "");
    g_free(token);
    g_free(largest);
}

static const safety_rule rule = {
    .records = KEPT_GRANT_RECORDS,
    .tie_records = RECORDS(RECORD_RECEIVE),
    .size = sizeof(fencing),
    .arrays = arrays,
    .start = start,
    .step = step,
    .finish = finish,
    .clear = clear,
};

const property fencing_safe = {
    .name = "fencing_safe",
    .subject = "grant",
    .statement =
        "a resource never accepts two holders with the same fencing token at the same time",
    .detail = "As for mutual_exclusion, a node holds the resource after a grant without a request.",
    .reference = "M. Burrows, \"The Chubby Lock Service for Loosely-Coupled Distributed Systems\", "
                 "OSDI 2006, section 2.4",
    .service = DASIM_MUTEX,
    .rule = &rule,
    SAFETY_FUNCTIONS,
};
