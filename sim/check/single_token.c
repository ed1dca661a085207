/*
 * One token: each resource has at most one token, at a node or in flight.
 *
 * At a node: the state field with the role "token_holder" is set. The record of an event comes
 * before its handler, so the field is read after the handler: at the next event or at the end of
 * the run.
 *
 * In flight: from the SEND of a message that carries a token until its RECEIVE or LOST. A node that
 * has the token (its field is set, or it has just received the token or started) hands it on. A
 * node that does not have it sends a copy of an earlier message, which is the same token, or makes
 * a new token, which counts when it arrives. A copy counts as a second token when a node accepts it
 * although the original has arrived, too.
 *
 * Such a message is probably a new token if it is the first of its sender, or if only its fields
 * differ from the last one. But it can be a copy with a counter of attempts. So if a token exists,
 * the verdict is at best inconclusive.
 *
 * A token with an old epoch also counts while it is in flight.
 *
 * The state is not flat: the number of messages in flight has no limit.
 */
#include "base/digest.h"
#include "check/lock_history.h"
#include "check/roles.h"
#include "check/safety.h"

/* A message that carries a token. Messages of the same group carry the same token. */
typedef struct token_message {
    uint64_t number, group; /* records: its SEND; the first SEND of the group */
    uint32_t from, to, resource;
} token_message;

typedef struct last_message {
    uint64_t hash; /* of its body; 0: there is none */
    uint32_t to;
} last_message;

typedef struct tokens {
    role_field holder;
    uint32_t resources;
    bool *has;               /* [node][resource]: as read last */
    uint32_t *count;         /* by resource: number of nodes that have a token */
    GArray *in_flight;       /* token_message, in the order of their SENDs */
    last_message *last_sent; /* [node][resource] */
    finding doubt;           /* about the first message that is probably a second token */
    bool changed;            /* a token was added after the last count */
    uint32_t node;           /* whose handler ran last; its field is not read yet. NOBODY: none */
    bool booting;            /* ... because the node started */
    uint32_t
        received;    /* ... because it received the token of this resource; NO_TOKEN: it did not */
    uint64_t record; /* of that event */
    int64_t at;
} tokens;

static bool applies(const world_config *config)
{
    role_field holder = role_token_holder(config);
    return holder.field && holder.values >= config->resources;
}

static const char *missing(const world_config *config)
{
    bool has_tokens = false;
    for (uint32_t i = 0; i < config->stack_size; i++) {
        has_tokens |= role_sends_token(config->stack[i].algorithm);
    }
    return !has_tokens ? "no message is declared as a token; in Lua: tokens = { \"TOKEN\" }"
           : role_token_holder(config).field
               ? "the field token_holder needs a value for each resource"
               : "no field of `state` says which node has the token; in Lua: token_holder = false";
}

static void start(void *state, const world *w)
{
    const world_config *config = world_config_of(w);
    tokens *self = state;
    self->holder = role_token_holder(config);
    self->resources = config->resources;
    self->has = g_new0(bool, (gsize)world_nodes(w) * config->resources);
    self->last_sent = g_new0(last_message, (gsize)world_nodes(w) * config->resources);
    self->count = g_new0(uint32_t, config->resources);
    self->in_flight = g_array_new(FALSE, FALSE, sizeof(token_message));
    self->node = NOBODY;
    self->received = NO_TOKEN;
}

static void clear(void *state)
{
    tokens *self = state;
    g_array_free(self->in_flight, TRUE);
    g_free(self->has);
    g_free(self->last_sent);
    g_free(self->doubt.reason);
    g_free(self->count);
}

/* -------------------------------------------------------------------------------- in flight */

static token_message *message_at(const tokens *self, guint i)
{
    return &g_array_index(self->in_flight, token_message, i);
}

/* NULL: the message has arrived, was lost or never counted. */
static token_message *find_message(const tokens *self, uint64_t number)
{
    for (guint i = 0; i < self->in_flight->len; i++) {
        if (message_at(self, i)->number == number) {
            return message_at(self, i);
        }
    }
    return NULL;
}

static bool is_first_of_group(const tokens *self, guint index)
{
    for (guint i = 0; i < index; i++) {
        if (message_at(self, i)->group == message_at(self, index)->group) {
            return false;
        }
    }
    return true;
}

static uint32_t token_of(const tokens *self, const world *w, const record *r)
{
    return r->component == self->holder.component
               ? message_token(world_config_of(w), r->component, r->type, r->body)
               : NO_TOKEN;
}

/* The number of tokens of the resource. */
static uint32_t count_tokens(const tokens *self, uint32_t resource)
{
    uint32_t found = self->count[resource];
    for (guint i = 0; i < self->in_flight->len; i++) {
        found += message_at(self, i)->resource == resource && is_first_of_group(self, i);
    }
    return found;
}

/* Remembers the message. Returns true if it can repeat the last one of its sender: it is equal, or
 * it goes to another node, for which its fields can differ. */
static bool follows_last(tokens *self, const record *r, uint32_t resource)
{
    last_message *last = &self->last_sent[(size_t)r->node * self->resources + resource];
    last_message new = {digest_of(r->body, r->body ? r->size : 0).low, r->peer};
    bool follows = last->hash != 0 && (last->hash == new.hash || last->to != new.to);
    *last = new;
    return follows;
}

static void note_doubt(tokens *self, const record *r, uint32_t resource)
{
    if (self->doubt.reason == NULL && count_tokens(self, resource) > 0) {
        char *reason = g_strdup_printf(
            "at %s node %" PRIu32 " sent a token that it did not have, while resource %" PRIu32
            " had one; the message is not equal to its last one, so it can be a second token",
            duration_format(r->at).text, r->node, resource);
        self->doubt = (finding){VERDICT_INCONCLUSIVE, r->number, r->at, reason};
    }
}

/* If the sender does not have the token, the message is a copy of an earlier one. */
static void on_send(tokens *self, const record *r, uint32_t resource)
{
    bool *has = &self->has[(size_t)r->node * self->resources + resource];
    token_message new = {r->number, r->number, r->node, r->peer, resource};
    bool is_repeated = follows_last(self, r, resource);
    if (*has) {
        *has = false;
        self->count[resource]--;
    } else if (self->received == resource) {
        self->received = NO_TOKEN;
    } else if (!self->booting) {
        if (!is_repeated) {
            note_doubt(self, r, resource);
        }
        new.group = 0;
        for (guint i = 0; i < self->in_flight->len; i++) {
            const token_message *old = message_at(self, i);
            if (old->from == new.from && old->to == new.to && old->resource == resource) {
                new.group = old->group;
            }
        }
    }
    if (new.group > 0) {
        g_array_append_val(self->in_flight, new);
        self->changed = true;
    }
}

static void on_receive(tokens *self, const record *r, uint32_t resource)
{
    const token_message *message = find_message(self, r->cause);
    uint64_t group = message ? message->group : 0;
    self->received = resource;
    for (guint i = self->in_flight->len; message && i-- > 0;) {
        if (message_at(self, i)->group == group) {
            g_array_remove_index(self->in_flight, i);
        }
    }
}

static void on_lost(tokens *self, const record *r)
{
    const token_message *message = find_message(self, r->cause);
    if (message) {
        g_array_remove_index(self->in_flight, (guint)(message - message_at(self, 0)));
    }
}

/* --------------------------------------------------------------------------------- counting */

/* "resource 0 has 2 tokens at 5.00 ms: at node 1 and in flight from node 2 to node 3" */
static char *places_of_tokens(const tokens *self, const world *w, uint32_t resource, uint32_t count)
{
    GString *text = g_string_new(NULL);
    const char *separator = ": ";
    g_string_append_printf(text, "resource %" PRIu32 " has %" PRIu32 " tokens at %s", resource,
                           count, duration_format(self->at).text);
    for (uint32_t node = 0; node < world_nodes(w); node++) {
        if (self->has[(size_t)node * self->resources + resource]) {
            g_string_append_printf(text, "%sat node %" PRIu32, separator, node);
            separator = " and ";
        }
    }
    for (guint i = 0; i < self->in_flight->len; i++) {
        const token_message *message = message_at(self, i);
        if (message->resource == resource && is_first_of_group(self, i)) {
            g_string_append_printf(text, "%sin flight from node %" PRIu32 " to node %" PRIu32,
                                   separator, message->from, message->to);
            separator = " and ";
        }
    }
    return g_string_free(text, FALSE);
}

/* Called after each new token, so it must be fast. */
static bool find_violation(tokens *self, const world *w, finding *v)
{
    self->changed = false;
    for (uint32_t r = 0; r < self->resources; r++) {
        uint32_t found = count_tokens(self, r);
        if (found > 1) {
            *v = (finding){VERDICT_VIOLATED, self->record, self->at,
                           places_of_tokens(self, w, r, found)};
            return true;
        }
    }
    return false;
}

/* Reads the field of the node whose handler ran last. Returns true at a violation. */
static bool check_node(tokens *self, const world *w, finding *v)
{
    if (self->node == NOBODY) {
        return false;
    }
    for (uint32_t r = 0; r < self->resources; r++) {
        bool *before = &self->has[(size_t)self->node * self->resources + r];
        bool now = role_is_set(w, &self->holder, self->node, r);
        self->changed |= now && !*before;
        self->count[r] += now - (uint32_t)*before;
        *before = now;
    }
    self->node = NOBODY;
    return self->changed && find_violation(self, w, v);
}

static bool step(void *state, const world *w, const record *r, finding *v)
{
    tokens *self = state;
    bool is_message = r->kind == RECORD_SEND || r->kind == RECORD_RECEIVE || r->kind == RECORD_LOST;
    uint32_t resource = is_message ? token_of(self, w, r) : NO_TOKEN;
    if (r->kind == RECORD_SEND || r->kind == RECORD_LOST) {
        if (resource != NO_TOKEN && r->kind == RECORD_SEND) {
            on_send(self, r, resource);
        } else if (resource != NO_TOKEN) {
            on_lost(self, r);
        }
        return false;
    }
    if (check_node(self, w, v)) {
        return true;
    }
    self->node = r->node;
    self->record = r->number;
    self->at = r->at;
    self->booting = r->kind == RECORD_BOOT;
    self->received = NO_TOKEN;
    if (resource != NO_TOKEN) {
        on_receive(self, r, resource);
    }
    return false;
}

static void finish(void *state, const world *w, finding *result)
{
    tokens *self = state;
    if (!check_node(self, w, result) && self->doubt.reason) {
        *result = self->doubt;
        self->doubt.reason = NULL;
    }
}

static const safety_rule rule = {
    .records = EVERY_RECORD & ~RECORDS(RECORD_CHECK),
    .size = sizeof(tokens),
    .start = start,
    .step = step,
    .finish = finish,
    .clear = clear,
};

const property single_token = {
    .name = "single_token",
    .statement = "each resource has at most one token, at a node or in flight",
    .detail = "If a node sends a token that it does not have, the message can repeat an earlier\n"
              "one. So it counts as another token only when its receiver holds it or sends it on.\n"
              "If that does not happen, the verdict is inconclusive if a token exists and the\n"
              "message is the first of its sender, or only its fields differ from the last one.",
    .reference = "G. Le Lann, \"Distributed Systems: Towards a Formal Approach\", IFIP Congress "
                 "1977",
    .reads_state = true,
    .service = DASIM_MUTEX,
    .applies = applies,
    .missing = missing,
    .rule = &rule,
    SAFETY_FUNCTIONS,
};
