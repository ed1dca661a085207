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
#include "base/map.h"
#include "check/lock_history.h"
#include "check/roles.h"
#include "check/safety.h"

/* A token in flight. Several messages can carry it: the original and its copies. */
typedef struct sent_token {
    uint64_t first; /* record: the SEND of the original */
    uint32_t from, to;
    uint32_t messages; /* number of those that are not lost */
} sent_token;

typedef struct token_message {
    uint64_t first; /* of its sent_token */
    uint32_t resource;
} token_message;

typedef struct last_message {
    uint32_t hash; /* of its body; 0: there is none */
    uint32_t to;
} last_message;

/* The tokens of one resource. Both arrays are NULL until one of them is sent. */
typedef struct resource_tokens {
    uint32_t holders;        /* number of nodes that have a token */
    GArray *in_flight;       /* sent_token, in the order of their SENDs */
    last_message *last_sent; /* by node */
} resource_tokens;

typedef struct tokens {
    role_field holder;
    uint32_t resources;
    bool *has; /* [node][resource]: as read last */
    resource_tokens *by_resource;
    map messages;  /* number of the SEND -> token_message, until it arrives or is lost */
    finding doubt; /* about the first message that is probably a second token */
    GArray *added; /* uint32_t: resources with a new token since the last count */
    uint32_t node; /* whose handler ran last; its field is not read yet. NOBODY: none */
    bool booting;  /* ... because the node started */
    uint32_t
        received;    /* ... because it received the token of this resource; NO_TOKEN: it did not */
    uint64_t record; /* of that event */
    int64_t at;
    bool has_counted; /* any token */
} tokens;

static role_field find_holder(const world_config *config)
{
    return role_find(config, &single_token, "token_holder");
}

static const char *missing(const world_config *config)
{
    const role_field holder = find_holder(config);
    const uint32_t component = property_component(config, &single_token);
    if (component == STACK_MAX || !role_sends_token(config->stack[component].algorithm)) {
        return "no message is declared as a token; in Lua: tokens = { \"TOKEN\" }; in C: .token = "
               "true";
    }
    if (holder.field == NULL) {
        return "no field of `state` says which node has the token; in Lua: token_holder = false; "
               "in C: .role = \"token_holder\"";
    }
    return holder.values < config->resources
               ? "the field token_holder needs a value for each resource; in Lua, for two: "
                 "token_holder = list(2, false), with entry 1 for resource 0"
               : NULL;
}

static void start(void *state, const world *w)
{
    const world_config *config = world_config_of(w);
    tokens *self = state;
    self->holder = find_holder(config);
    self->resources = config->resources;
    self->has = g_new0(bool, (gsize)world_nodes(w) * config->resources);
    self->by_resource = g_new0(resource_tokens, config->resources);
    map_init(&self->messages, sizeof(token_message));
    self->added = g_array_new(FALSE, FALSE, sizeof(uint32_t));
    self->node = NOBODY;
    self->received = NO_TOKEN;
}

static void clear(void *state)
{
    tokens *self = state;
    for (uint32_t r = 0; r < self->resources; r++) {
        if (self->by_resource[r].in_flight) {
            g_array_free(self->by_resource[r].in_flight, TRUE);
            g_free(self->by_resource[r].last_sent);
        }
    }
    g_free(self->by_resource);
    map_clear(&self->messages);
    g_array_free(self->added, TRUE);
    g_free(self->has);
    g_free(self->doubt.reason);
}

/* -------------------------------------------------------------------------------- in flight */

static uint32_t count_in_flight(const tokens *self, uint32_t resource)
{
    const GArray *in_flight = self->by_resource[resource].in_flight;
    return in_flight ? in_flight->len : 0;
}

static sent_token *token_at(const tokens *self, uint32_t resource, guint index)
{
    return &g_array_index(self->by_resource[resource].in_flight, sent_token, index);
}

static uint32_t token_of(const tokens *self, const world *w, const record *r)
{
    return r->component == self->holder.component
               ? message_token(world_config_of(w), r->component, r->type, r->body, r->size)
               : NO_TOKEN;
}

/* The number of tokens of the resource. */
static uint32_t count_tokens(const tokens *self, uint32_t resource)
{
    return self->by_resource[resource].holders + count_in_flight(self, resource);
}

/* Remembers the message. Returns true if it can repeat the last one of its sender: it is equal, or
 * it goes to another node, for which its fields can differ. */
static bool follows_last(tokens *self, const record *r, uint32_t resource)
{
    last_message *last = &self->by_resource[resource].last_sent[r->node];
    last_message new = {(uint32_t)digest_of(r->body, r->body ? r->size : 0).low | 1, r->peer};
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

/* The message carries the last token that is in flight between the same nodes, if there is one. */
static void add_message(tokens *self, const record *r, uint32_t resource)
{
    for (guint i = count_in_flight(self, resource); i-- > 0;) {
        sent_token *token = token_at(self, resource, i);
        if (token->from == r->node && token->to == r->peer) {
            token->messages++;
            *(token_message *)map_at(&self->messages, r->number) =
                (token_message){token->first, resource};
            return;
        }
    }
}

/* Takes the token from the node. Returns false if the node does not have it. */
static bool take_token(tokens *self, uint32_t node, uint32_t resource)
{
    bool *has = &self->has[(size_t)node * self->resources + resource];
    if (*has) {
        *has = false;
        self->by_resource[resource].holders--;
        return true;
    }
    if (self->received == resource) {
        self->received = NO_TOKEN;
        return true;
    }
    return self->booting;
}

/* If the sender does not have the token, the message is a copy of an earlier one. */
static void on_send(tokens *self, const world *w, const record *r, uint32_t resource)
{
    resource_tokens *all = &self->by_resource[resource];
    if (all->in_flight == NULL) {
        all->in_flight = g_array_new(FALSE, FALSE, sizeof(sent_token));
        all->last_sent = g_new0(last_message, world_nodes(w));
    }
    bool is_repeated = follows_last(self, r, resource);
    if (take_token(self, r->node, resource)) {
        sent_token token = {.first = r->number, .from = r->node, .to = r->peer};
        g_array_append_val(all->in_flight, token);
        g_array_append_val(self->added, resource);
    } else if (!is_repeated) {
        note_doubt(self, r, resource);
    }
    add_message(self, r, resource);
}

/* A token is in flight until one of its messages arrives, or all of them are lost. */
static void end_message(tokens *self, const record *r)
{
    token_message message;
    if (!map_take(&self->messages, r->cause, &message)) {
        return;
    }
    for (guint i = count_in_flight(self, message.resource); i-- > 0;) {
        sent_token *token = token_at(self, message.resource, i);
        if (token->first == message.first &&
            (r->kind == RECORD_RECEIVE || --token->messages == 0)) {
            g_array_remove_index(self->by_resource[message.resource].in_flight, i);
            return;
        }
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
    for (guint i = 0; i < count_in_flight(self, resource); i++) {
        const sent_token *token = token_at(self, resource, i);
        g_string_append_printf(text, "%sin flight from node %" PRIu32 " to node %" PRIu32,
                               separator, token->from, token->to);
        separator = " and ";
    }
    return g_string_free(text, FALSE);
}

/* Reports the lowest resource that has several tokens. */
static bool find_violation(tokens *self, const world *w, finding *v)
{
    uint32_t lowest = NO_TOKEN;
    self->has_counted = true;
    for (guint i = 0; i < self->added->len; i++) {
        uint32_t resource = g_array_index(self->added, uint32_t, i);
        if (count_tokens(self, resource) > 1) {
            lowest = MIN(lowest, resource);
        }
    }
    g_array_set_size(self->added, 0);
    if (lowest != NO_TOKEN) {
        *v = (finding){VERDICT_VIOLATED, self->record, self->at,
                       places_of_tokens(self, w, lowest, count_tokens(self, lowest))};
    }
    return lowest != NO_TOKEN;
}

/* Reads the field of the node whose handler ran last. Returns true at a violation. */
static bool check_node(tokens *self, const world *w, finding *v)
{
    if (self->node == NOBODY) {
        return false;
    }
    bool *has = &self->has[(size_t)self->node * self->resources];
    uint32_t r = role_next_change(w, &self->holder, self->node, has, 0, self->resources);
    while (r < self->resources) {
        has[r] = !has[r];
        if (has[r]) {
            self->by_resource[r].holders++;
            g_array_append_val(self->added, r);
        } else {
            self->by_resource[r].holders--;
        }
        r = role_next_change(w, &self->holder, self->node, has, r + 1, self->resources);
    }
    self->node = NOBODY;
    return self->added->len > 0 && find_violation(self, w, v);
}

static bool step(void *state, const world *w, const record *r, finding *v)
{
    tokens *self = state;
    bool is_message = r->kind == RECORD_SEND || r->kind == RECORD_RECEIVE || r->kind == RECORD_LOST;
    uint32_t resource = is_message ? token_of(self, w, r) : NO_TOKEN;
    if (r->kind == RECORD_SEND || r->kind == RECORD_LOST) {
        if (resource != NO_TOKEN && r->kind == RECORD_SEND) {
            on_send(self, w, r, resource);
        } else if (resource != NO_TOKEN) {
            end_message(self, r);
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
        self->received = resource;
        end_message(self, r);
    }
    return false;
}

static void finish(void *state, const world *w, finding *result)
{
    tokens *self = state;
    bool is_violated = !safety_end(state)->cuts_event && check_node(self, w, result);
    if (!is_violated && self->doubt.reason) {
        *result = self->doubt;
        self->doubt.reason = NULL;
    }
    result->is_empty = !self->has_counted;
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
    .subject = "token",
    .statement = "each resource has at most one token, at a node or in flight",
    .detail = "If a node sends a token that it does not have, the message can repeat an earlier\n"
              "one. So it counts as another token only when its receiver holds it or sends it on.\n"
              "If that does not happen, the verdict is inconclusive if a token exists and the\n"
              "message is the first of its sender, or only its fields differ from the last one.\n"
              "A copy that a link makes is the same token. It counts only if a node accepts it\n"
              "while another node has the token, or while the token is in flight again.",
    .reference = "G. Le Lann, \"Distributed Systems: Towards a Formal Approach\", IFIP Congress "
                 "1977",
    .reads_state = true,
    .service = DASIM_MUTEX,
    .fits = role_sends_token,
    .missing = missing,
    .rule = &rule,
    SAFETY_FUNCTIONS,
};
