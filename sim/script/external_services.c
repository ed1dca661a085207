/*
 * The data are no part of the world: programs cannot be saved and restored either.
 *
 * A service has no events. The only event of a request is a timer of its sender, at the time at
 * which the answer arrives. Before a node takes an answer, it carries out the requests of all nodes
 * that have arrived, in their order and with its own random draws. No node can see the difference.
 *
 * seq-kv keeps the values that each key had in the last STATES_MAX states. A request that changes
 * nothing can see any of them, but none before the last one that its node has seen. Other requests
 * see the newest state.
 */
#include "script/external_services.h"

#include "base/duration.h"
#include "kernel/world.h"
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
    uint32_t node;
    bool is_answer;    /* the request has taken effect, and `line` is the answer */
    bool is_forgotten; /* the node has crashed */
    int64_t at, back;  /* simulated times: the request arrives; the answer arrives */
    char *line;
    const struct service *service;
} transfer;

typedef struct store {
    GHashTable *keys; /* key as JSON -> GArray of version */
    uint64_t state;   /* the number of the newest one */
} store;

static struct {
    store linearizable, sequential, copies[COPIES];
    uint64_t seen[EXTERNAL_NODES_MAX]; /* by node: a state of `sequential` */
    uint64_t timestamps;
    GArray *transfers; /* transfer; NULL: none yet */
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

static void apply_sequential(dasim_node *self, uint32_t sender, const char *key, const char *body,
                             GString *reply)
{
    store *s = &all.sequential;
    uint64_t *seen = &all.seen[sender];
    uint64_t oldest = MAX(*seen, s->state > STATES_MAX ? s->state - STATES_MAX : 0);
    uint64_t state = oldest + dasim_random(self, s->state - oldest + 1);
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

static void apply_copies(dasim_node *self, uint32_t sender, const char *key, const char *body,
                         GString *reply)
{
    (void)sender;
    uint64_t from = dasim_random(self, COPIES), to = dasim_random(self, COPIES);
    merge(&all.copies[to], &all.copies[from]);
    apply_newest(&all.copies[dasim_random(self, COPIES)], key, body, reply);
}

static void apply_linearizable(dasim_node *self, uint32_t sender, const char *key, const char *body,
                               GString *reply)
{
    (void)self, (void)sender;
    apply_newest(&all.linearizable, key, body, reply);
}

static const struct service {
    const char *name;
    void (*apply)(dasim_node *self, uint32_t sender, const char *key, const char *body,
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
static char *carry_out(dasim_node *self, const transfer *t)
{
    GString *text = g_string_new(NULL);
    const char *body = json_member(t->line, "body");
    char *key = json_normal(json_member(body, "key")),
         *number = text_of(json_member(body, "msg_id"));
    if (t->service->apply == NULL) {
        g_string_printf(text, "\"type\": \"ts_ok\", \"ts\": %" PRIu64, all.timestamps++);
    } else if (key == NULL) {
        refuse(text, MALFORMED, "the request has no key");
    } else {
        t->service->apply(self, t->node, key, body, text);
    }
    char *line = g_strdup_printf("{\"src\": \"%s\", \"dest\": \"n%" PRIu32
                                 "\", \"body\": {%s, \"in_reply_to\": %s}}",
                                 t->service->name, t->node, text->str, number ? number : "null");
    g_free(key);
    g_free(number);
    g_string_free(text, TRUE);
    return line;
}

/* ------------------------------------------------------------------------------------ the way */

static void clear_transfer(void *t)
{
    g_free(((transfer *)t)->line);
}

/* As long as a message from this node to the next one. `base` counts with its median. */
static int64_t draw_delay(dasim_node *self)
{
    const world *w = module_context_of(self).world;
    const uint32_t next = (self->id + 1) % self->nodes;
    const distribution *delay = &world_quality(w, self->id, next)->delay;
    int64_t constant =
        world_usual_latency(w, self->id, next) - distribution_sample(delay, UINT64_MAX / 2);
    return duration_after(constant, distribution_sample(delay, dasim_random(self, UINT64_MAX)));
}

static transfer *transfer_at(guint index)
{
    return &g_array_index(all.transfers, transfer, index);
}

/* The index of the first answer for this node. UINT32_MAX: there is none. */
static guint next_answer(uint32_t node)
{
    guint next = UINT32_MAX;
    for (guint i = 0; all.transfers && i < all.transfers->len; i++) {
        const transfer *t = transfer_at(i);
        if (t->node == node && !t->is_forgotten &&
            (next == UINT32_MAX || t->back < transfer_at(next)->back)) {
            next = i;
        }
    }
    return next;
}

/* The first request that has arrived until `now`, but has not taken effect. NULL: there is none. */
static transfer *next_request(int64_t now)
{
    transfer *next = NULL;
    for (guint i = 0; i < all.transfers->len; i++) {
        transfer *t = transfer_at(i);
        if (!t->is_answer && t->at <= now && (next == NULL || t->at < next->at)) {
            next = t;
        }
    }
    return next;
}

bool services_send(dasim_node *self, const char *name, const char *line)
{
    module_context context = module_context_of(self);
    if (context.has_crashed) {
        return false;
    }
    if (all.transfers == NULL) {
        all.transfers = g_array_new(FALSE, FALSE, sizeof(transfer));
        g_array_set_clear_func(all.transfers, clear_transfer);
    }
    transfer t = {.node = self->id, .line = g_strdup(line), .service = find_service(name)};
    t.at = duration_after(world_now(context.world), draw_delay(self));
    t.back = duration_after(t.at, draw_delay(self));
    g_array_append_val(all.transfers, t);
    return next_answer(self->id) == all.transfers->len - 1;
}

int64_t services_delay(const dasim_node *self)
{
    enum { BILLION = 1000000000 };
    const world *w = module_context_of(self).world;
    guint next = next_answer(self->id);
    if (next == UINT32_MAX) {
        return INT64_MAX;
    }
    __int128 delay = MAX(transfer_at(next)->back - world_now(w), 0);
    delay = (delay * (BILLION + world_clock_drift(w, self->id)) + BILLION - 1) / BILLION;
    return (int64_t)MIN(delay, INT64_MAX);
}

bool services_take_answer(dasim_node *self, char *line, size_t size)
{
    const int64_t now = world_now(module_context_of(self).world);
    guint next = next_answer(self->id);
    if (next == UINT32_MAX || transfer_at(next)->back > now) {
        return false;
    }
    for (transfer *t; (t = next_request(now)) != NULL;) {
        char *reply = carry_out(self, t);
        g_free(t->line);
        t->line = reply;
        t->is_answer = true;
    }
    g_strlcpy(line, transfer_at(next)->line, size);
    for (guint i = all.transfers->len; i-- > 0;) {
        if (i == next || (transfer_at(i)->is_answer && transfer_at(i)->is_forgotten)) {
            g_array_remove_index(all.transfers, i);
        }
    }
    return true;
}

void services_forget(const dasim_node *self)
{
    for (guint i = 0; all.transfers && i < all.transfers->len; i++) {
        transfer_at(i)->is_forgotten |= transfer_at(i)->node == self->id;
    }
}

void services_clear(void)
{
    store *stores[] = {&all.linearizable, &all.sequential};
    for (size_t i = 0; i < G_N_ELEMENTS(stores) + COPIES; i++) {
        store *s = i < G_N_ELEMENTS(stores) ? stores[i] : &all.copies[i - G_N_ELEMENTS(stores)];
        g_clear_pointer(&s->keys, g_hash_table_destroy);
    }
    if (all.transfers) {
        g_array_free(all.transfers, TRUE);
    }
    memset(&all, 0, sizeof all);
}
