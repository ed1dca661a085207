/*
 * The data are no part of the world: programs cannot be saved and restored either.
 *
 * The kernel carries only a ticket to the service and back (see service_ticket). The line of the
 * request, and then that of the answer, stays here. It counts for the limit of long messages.
 *
 * seq-kv keeps the values that each key had in the last STATES_MAX states. A request that changes
 * nothing can see any of them, but none before the last one that its node has seen. Other requests
 * see the newest state.
 */
#include "script/external_services.h"

#include "base/map.h"
#include "base/rng.h"
#include "script/external.h"
#include "text/json.h"

#include <glib.h>
#include <inttypes.h>
#include <string.h>

enum { STATES_MAX = 32, COPIES = 5 };
enum { MALFORMED = 12, UNKNOWN_TYPE = 10, NO_KEY = 20, WRONG_VALUE = 22 }; /* codes of errors */

/* A value, as JSON, from a state on: the number of the state, or the time of the write. */
typedef struct version {
    uint64_t since;
    char *value;
} version;

/* A request to a service, until its node has the answer. */
typedef struct transfer {
    char *line;    /* the request; after it has taken effect, the answer */
    rng_key draws; /* of the service for this request */
    bool is_answer;
} transfer;

typedef struct store {
    GHashTable *keys; /* key as JSON -> GArray of version */
    uint64_t state;   /* the number of the newest one */
} store;

static struct {
    store linearizable, sequential, copies[COPIES];
    uint64_t seen[EXTERNAL_NODES_MAX]; /* by node: a state of `sequential` */
    uint64_t timestamps;
    map transfers;                          /* by key_of() */
    uint64_t bytes;                         /* of their lines */
    uint32_t sent[EXTERNAL_NODES_MAX];      /* by node: its requests */
    uint32_t forgotten[EXTERNAL_NODES_MAX]; /* by node: its requests before the last crash */
} all;

/* ----------------------------------------------------------------------------------- versions */

static void clear_version(void *v)
{
    g_free(((version *)v)->value);
}

static void free_versions(void *versions)
{
    g_array_free(versions, TRUE);
}

/* The value in this state; NULL: the key does not exist. */
static const version *find(const store *s, const char *key, uint64_t state)
{
    const GArray *versions = s->keys ? g_hash_table_lookup(s->keys, key) : NULL;
    for (guint i = versions ? versions->len : 0; i-- > 0;) {
        const version *v = &g_array_index(versions, version, i);
        if (v->since <= state) {
            return v;
        }
    }
    return NULL;
}

static void put(store *s, const char *key, const char *value, uint64_t since)
{
    if (s->keys == NULL) {
        s->keys = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, free_versions);
    }
    GArray *versions = g_hash_table_lookup(s->keys, key);
    if (versions == NULL) {
        versions = g_array_new(FALSE, FALSE, sizeof(version));
        g_array_set_clear_func(versions, clear_version);
        g_hash_table_insert(s->keys, g_strdup(key), versions);
    }
    version new = {since, g_strdup(value)};
    g_array_append_val(versions, new);
    while (versions->len > 1 && g_array_index(versions, version, 1).since + STATES_MAX <= since) {
        g_array_remove_index(versions, 0); /* nobody can see it any more */
    }
}

/* ----------------------------------------------------------------------------------- requests */

/* A value keeps its spelling, so a program reads what it has written. */
static char *text_of(const char *value)
{
    char *text = value ? g_malloc(strlen(value) + 1) : NULL;
    if (text) {
        json_copy(value, text);
    }
    return text;
}

static bool are_equal(const char *a, const char *b)
{
    char *first = json_normal(a), *second = json_normal(b);
    bool equal = strcmp(first, second) == 0;
    g_free(first);
    g_free(second);
    return equal;
}

static void refuse(GString *reply, int code, const char *text)
{
    g_string_printf(reply, "\"type\": \"error\", \"code\": %d, \"text\": \"%s\"", code, text);
}

/* Writes the answer to a request that sees this state. Returns the new value of the key, to be
 * freed; NULL: it stays. */
static char *apply(const store *s, uint64_t state, const char *key, const char *body,
                   GString *reply)
{
    const version *old = find(s, key, state);
    char type[16] = "", *from = text_of(json_member(body, "from")), *new = NULL;
    json_string(json_member(body, "type"), type, sizeof type);
    const char *create = json_member(body, "create_if_not_exists");
    if (strcmp(type, "read") == 0 && old) {
        g_string_printf(reply, "\"type\": \"read_ok\", \"value\": %s", old->value);
    } else if (strcmp(type, "write") == 0) {
        new = text_of(json_member(body, "value"));
    } else if (strcmp(type, "cas") == 0 && from == NULL) {
        refuse(reply, MALFORMED, "the request has no from");
    } else if (strcmp(type, "cas") == 0 && old && !are_equal(from, old->value)) {
        refuse(reply, WRONG_VALUE, "the current value is another one");
    } else if (strcmp(type, "cas") == 0 && (old || (create && strncmp(create, "true", 4) == 0))) {
        new = text_of(json_member(body, "to"));
    } else if (strcmp(type, "read") == 0 || strcmp(type, "cas") == 0) {
        refuse(reply, NO_KEY, "the key does not exist");
    } else {
        refuse(reply, UNKNOWN_TYPE, "the service knows read, write and cas");
    }
    if (new) {
        g_string_printf(reply, "\"type\": \"%s_ok\"", type);
    } else if (reply->len == 0) {
        refuse(reply, MALFORMED, "a value is missing");
    }
    g_free(from);
    return new;
}

static void apply_newest(store *s, const char *key, const char *body, GString *reply)
{
    char *value = apply(s, s->state, key, body, reply);
    if (value) {
        put(s, key, value, ++s->state);
        g_free(value);
    }
}

static void apply_sequential(rng_key draws, uint32_t sender, const char *key, const char *body,
                             GString *reply)
{
    store *s = &all.sequential;
    uint64_t *seen = &all.seen[sender];
    uint64_t oldest = MAX(*seen, s->state > STATES_MAX ? s->state - STATES_MAX : 0);
    uint64_t state = oldest + rng_below(rng_draw(draws, 0), s->state - oldest + 1);
    char *value = apply(s, state, key, body, reply);
    const version *old = find(s, key, state);
    if (value && !(old && are_equal(old->value, value))) { /* it changes something */
        g_string_truncate(reply, 0);
        apply_newest(s, key, body, reply);
        state = s->state;
    }
    *seen = state;
    g_free(value);
}

/* One copy learns what another one knows. */
static void merge(store *to, const store *from)
{
    GHashTableIter i;
    void *key;
    if (from->keys == NULL || to == from) {
        return;
    }
    g_hash_table_iter_init(&i, from->keys);
    while (g_hash_table_iter_next(&i, &key, NULL)) {
        const version *theirs = find(from, key, UINT64_MAX), *ours = find(to, key, UINT64_MAX);
        if (ours == NULL || ours->since < theirs->since ||
            (ours->since == theirs->since && strcmp(ours->value, theirs->value) < 0)) {
            put(to, key, theirs->value, theirs->since);
        }
    }
    to->state = MAX(to->state, from->state);
}

static void apply_copies(rng_key draws, uint32_t sender, const char *key, const char *body,
                         GString *reply)
{
    (void)sender;
    uint64_t from = rng_below(rng_draw(draws, 0), COPIES),
             to = rng_below(rng_draw(draws, 1), COPIES);
    merge(&all.copies[to], &all.copies[from]);
    apply_newest(&all.copies[rng_below(rng_draw(draws, 2), COPIES)], key, body, reply);
}

static void apply_linearizable(rng_key draws, uint32_t sender, const char *key, const char *body,
                               GString *reply)
{
    (void)draws, (void)sender;
    apply_newest(&all.linearizable, key, body, reply);
}

static const struct service {
    const char *name;
    void (*apply)(rng_key draws, uint32_t sender, const char *key, const char *body,
                  GString *reply);
} services[] = {{"lin-kv", apply_linearizable},
                {"seq-kv", apply_sequential},
                {"lww-kv", apply_copies},
                {"lin-tso", NULL}};

static const struct service *find_service(const char *name)
{
    const struct service *s = services, *end = services + G_N_ELEMENTS(services);
    while (s < end && strcmp(s->name, name) != 0) {
        s++;
    }
    return s < end ? s : NULL;
}

bool services_know(const char *name)
{
    return find_service(name) != NULL;
}

/* The request takes effect. Returns the line with which the service answers. */
static char *carry_out(uint32_t node, const struct service *service, const transfer *t)
{
    GString *text = g_string_new(NULL);
    const char *body = json_member(t->line, "body");
    char *key = json_normal(json_member(body, "key")),
         *number = text_of(json_member(body, "msg_id"));
    if (service->apply == NULL) {
        g_string_printf(text, "\"type\": \"ts_ok\", \"ts\": %" PRIu64, all.timestamps++);
    } else if (key == NULL) {
        refuse(text, MALFORMED, "the request has no key");
    } else {
        service->apply(t->draws, node, key, body, text);
    }
    char *line = g_strdup_printf("{\"src\": \"%s\", \"dest\": \"n%" PRIu32
                                 "\", \"body\": {%s, \"in_reply_to\": %s}}",
                                 service->name, node, text->str, number ? number : "null");
    g_free(key);
    g_free(number);
    g_string_free(text, TRUE);
    return line;
}

/* ------------------------------------------------------------------------------------ the way */

static uint64_t key_of(uint32_t node, service_ticket ticket)
{
    return (uint64_t)node << 32 | ticket.number;
}

/* On a link, a line needs as many bytes as one between two nodes. */
static uint32_t size_of(const char *line)
{
    return (uint32_t)strlen(line) + 1;
}

/* Takes the ownership of the line. */
static void keep(const world *w, uint64_t key, transfer t)
{
    *(transfer *)map_at(&all.transfers, key) = t;
    all.bytes += size_of(t.line);
    world_set_service_bytes(w, all.bytes);
}

/* The caller frees the line. It is NULL if there is no such transfer. */
static transfer take(const world *w, uint64_t key)
{
    transfer t = {0};
    if (map_take(&all.transfers, key, &t)) {
        all.bytes -= size_of(t.line);
        world_set_service_bytes(w, all.bytes);
    }
    return t;
}

static uint32_t serve(world *w, uint32_t node, service_ticket ticket)
{
    transfer request = take(w, key_of(node, ticket));
    char *reply = carry_out(node, &services[ticket.service], &request);
    uint32_t size = size_of(reply);
    g_free(request.line);
    if (ticket.number >= all.forgotten[node]) {
        keep(w, key_of(node, ticket), (transfer){.line = reply, .is_answer = true});
    } else {
        g_free(reply);
    }
    return size;
}

void services_send(dasim_node *self, uint32_t type, const char *name, const char *line)
{
    const service_ticket ticket = {(uint32_t)(find_service(name) - services), all.sent[self->id]++};
    const rng_key draws = rng_key_of(dasim_random(self, UINT64_MAX), 0, 0);
    if (module_send_to_service(self, type, ticket, size_of(line), serve)) {
        keep(module_context_of(self).world, key_of(self->id, ticket),
             (transfer){.line = g_strdup(line), .draws = draws});
    }
}

bool services_take_answer(const dasim_node *self, service_ticket ticket, char *line, size_t size)
{
    char *reply = take(module_context_of(self).world, key_of(self->id, ticket)).line;
    if (reply == NULL) {
        return false;
    }
    g_strlcpy(line, reply, size);
    g_free(reply);
    return true;
}

/* This also frees the answers that were lost because the node was down. */
void services_forget(const dasim_node *self)
{
    for (uint32_t *next = &all.forgotten[self->id]; *next < all.sent[self->id]; ++*next) {
        const uint64_t key = key_of(self->id, (service_ticket){.number = *next});
        const transfer *t = map_find(&all.transfers, key);
        if (t && t->is_answer) {
            g_free(take(module_context_of(self).world, key).line);
        }
    }
}

static void free_line(void *context, uint64_t key, int64_t value)
{
    (void)context, (void)value;
    g_free(((transfer *)map_find(&all.transfers, key))->line);
}

void services_clear(void)
{
    store *stores[] = {&all.linearizable, &all.sequential};
    for (size_t i = 0; i < G_N_ELEMENTS(stores) + COPIES; i++) {
        store *s = i < G_N_ELEMENTS(stores) ? stores[i] : &all.copies[i - G_N_ELEMENTS(stores)];
        g_clear_pointer(&s->keys, g_hash_table_destroy);
    }
    map_each(&all.transfers, free_line, NULL);
    map_clear(&all.transfers);
    memset(&all, 0, sizeof all);
    map_init(&all.transfers, sizeof(transfer));
}

void services_find_mistake(const char *line, char *text, size_t size)
{
    const char *body = json_member(line, "body");
    uint64_t code = 0;
    if (body && json_number(json_member(body, "code"), &code) &&
        (code == MALFORMED || code == UNKNOWN_TYPE)) {
        json_string(json_member(body, "text"), text, size);
    }
}
