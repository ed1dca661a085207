/* A client counts as busy until it has made its last read, so that the run does not end before. */
#include "drive/request_arguments.h"

#include "base/duration.h"
#include "base/service.h"
#include "drive/give_up.h"

#include <glib.h>
#include <string.h>

typedef enum client_phase {
    PHASE_OFF,      /* the node is down or has no client */
    PHASE_THINKING, /* until its alarm */
    PHASE_WAITING,  /* for an answer */
    PHASE_RESTING   /* nothing to do */
} client_phase;

typedef struct client {
    request_memory memory;
    uint64_t done, turns;
    uint32_t phase, op;
    bool is_last;     /* it waits for the last read, or for its answer */
    bool is_repeated; /* the request is a last read that has timed out */
    bool is_outdated; /* it is a last read that began before the answer to another request */
    unsigned char unused[5];
} client;

/* The state of the driver contains no pointers. */
typedef struct clients_state {
    load_counts counts;    /* first */
    uint64_t last_record;  /* last reads wait for the messages up to it; 0: all are delivered */
    int64_t ended_at;      /* the time of this record */
    int64_t reads_at;      /* last reads are postponed until then */
    int64_t deadline;      /* see request_clients_set_deadline(); 0: none */
    int64_t keys;          /* TXN: the lists to which clients have appended have lower keys */
    int64_t late_start;    /* see request_clients_late_start() */
    int64_t answered_at;   /* see request_clients_answered_at() */
    int64_t last_read_at;  /* see request_clients_last_read_at() */
    uint64_t failed_reads; /* see request_clients_failed_reads() */
    client clients[];      /* by node */
} clients_state;

typedef struct request_clients {
    client_load load; /* first */
    requests_config config;
    request_service service;
} request_clients;

/* Clients send 64-bit numbers, or a number_list. In other fields of the same size, they could
 * be a node that does not exist, or a length that a list cannot have. */
static bool takes_numbers(const dasim_message *r, size_t size)
{
    const bool is_list = size == NUMBERS_SIZE;
    bool takes = r->size == size || (is_list && r->size == sizeof(number_list));
    for (uint32_t i = 0; r->fields && r->fields[i].name; i++) {
        const dasim_field *f = &r->fields[i];
        const bool is_number = field_type_size(f->type) == sizeof(int64_t) && f->values == NULL;
        const size_t room = field_room(f, field_offset(r->fields, i, 1, 1), r->size);
        if (!is_list) {
            takes &= is_number && f->used == NULL;
        } else if (f->used) {
            takes &= is_number && f->count == NUMBERS_MAX && room >= NUMBERS_MAX;
        } else { /* the length of the list */
            takes &= f->type == DASIM_U32 && f->count <= 1 && room > 0 && i < 2;
        }
    }
    return takes;
}

/* NULL: the algorithm declares no such request. */
static const dasim_message *request_named(const dasim_algorithm *a, const char *name)
{
    const dasim_message *r = a->requests;
    while (r && r->name && strcmp(r->name, name) != 0) {
        r++;
    }
    return r && r->name ? r : NULL;
}

/* The number of a request that the algorithm declares; 0: there is none with this name and size. */
static uint32_t find_request(const dasim_algorithm *a, const char *name, size_t size)
{
    const dasim_message *r = request_named(a, name);
    const uint32_t op = r ? DASIM_OWN + (uint32_t)(r - a->requests) : 0;
    return r && takes_numbers(r, size) && operation_answers(a, op) > 0 ? op : 0;
}

typedef struct request_form {
    const char *name;
    size_t size;
    const char *fields; /* as a scenario declares them */
    bool has_key;
} request_form;

static const request_form changes[] = {
    {"ECHO", sizeof(int64_t), "{ value = 0 }"},
    {"GENERATE", 0, "{}"},
    {"BROADCAST", sizeof(int64_t), "{ value = 0 }"},
    {"INSERT", sizeof(int64_t), "{ value = 0 }"},
    {"ADD", sizeof(int64_t), "{ value = 0 }"},
    {"WRITE", sizeof(int64_t), "{ value = 0 }"},
    {"TXN", NUMBERS_SIZE, "{ values = list(8, 0) }"},
    {"SEND", sizeof(stream_message), "{ stream = 0, value = 0 }"},
};
static const request_form of_streams[] = {
    {"POLL", NUMBERS_SIZE, "{ values = list(8, 0) }"},
    {"COMMIT", NUMBERS_SIZE, "{ values = list(8, 0) }"},
    {"COMMITTED", 0, "{}"},
};
static const request_form plain_read = {"READ", 0, "{}"};
static const request_form cas = {"CAS", sizeof(value_pair), "{ from = 0, to = 0 }"};
static const request_form write_of_key = {"WRITE", 2 * sizeof(int64_t), "{ key = 0, value = 0 }",
                                          true};
static const request_form read_of_key = {"READ", sizeof(int64_t), "{ key = 0 }", true};
static const request_form cas_of_key = {"CAS", 3 * sizeof(int64_t), "{ key = 0, from = 0, to = 0 }",
                                        true};

static bool fits(const dasim_message *r, const request_form *form)
{
    return takes_numbers(r, form->size) && (!form->has_key || field_named(r->fields, "key"));
}

/* The same as find_request(), but the request needs a key if the form has one. */
static uint32_t find_form(const dasim_algorithm *a, const request_form *form)
{
    uint32_t op = find_request(a, form->name, form->size);
    return op != 0 && fits(&a->requests[op - DASIM_OWN], form) ? op : 0;
}

static bool find_store(const dasim_algorithm *a, request_service *found)
{
    found->name = write_of_key.name;
    found->size = sizeof(int64_t);
    found->change = find_form(a, &write_of_key);
    found->read = find_form(a, &read_of_key);
    found->cas = find_form(a, &cas_of_key);
    found->has_keys = true;
    return found->change != 0;
}

static bool find_service(const dasim_algorithm *a, request_service *found)
{
    size_t k = 0;
    while (k < G_N_ELEMENTS(changes) && !find_request(a, changes[k].name, changes[k].size)) {
        k++;
    }
    if (k == G_N_ELEMENTS(changes)) {
        return find_store(a, found);
    }
    found->name = changes[k].name;
    found->size = changes[k].size;
    found->change = find_request(a, found->name, found->size);
    if (strcmp(found->name, "SEND") == 0) {
        found->read = find_request(a, "POLL", NUMBERS_SIZE);
        found->commit = find_request(a, "COMMIT", NUMBERS_SIZE);
        found->committed = find_request(a, "COMMITTED", 0);
        return found->read > 0 && found->commit > 0 && found->committed > 0;
    }
    found->read = find_request(a, "READ", 0);
    if (found->read == 0 && strcmp(found->name, "TXN") == 0) {
        found->read = found->change;
    }
    found->cas = find_request(a, cas.name, cas.size);
    return true;
}

uint32_t request_service_candidates(const world_config *config)
{
    uint32_t suitable = 0;
    for (uint32_t i = 0; i < config->stack_size; i++) {
        request_service unused;
        suitable |= (uint32_t)find_service(config->stack[i].algorithm, &unused) << i;
    }
    return stack_highest(config, suitable);
}

bool request_service_find(const world_config *config, request_service *found)
{
    uint32_t candidates = request_service_candidates(config);
    *found = (request_service){0};
    if (candidates == 0 || stack_are_several(candidates)) {
        return false;
    }
    found->component = (uint32_t)__builtin_ctz(candidates);
    return stack_is_heard(config, found->component) &&
           find_service(config->stack[found->component].algorithm, found);
}

/* The algorithm declares the indication CAS_FAILED, but not as an answer to this request. */
static bool lacks_failed_cas(const dasim_algorithm *a, uint32_t request)
{
    for (uint32_t i = 0; a->indications && a->indications[i].name; i++) {
        if (strcmp(a->indications[i].name, "CAS_FAILED") == 0) {
            return request == 0 || !operation_completes(a, DASIM_OWN + i, request);
        }
    }
    return false;
}

/* NULL: clients can send this request, or it is neither declared nor needed. */
static char *flaw_of(const dasim_algorithm *a, const request_form *form, bool is_needed)
{
    const dasim_message *r = request_named(a, form->name);
    bool is_declared = r != NULL;
    const bool has_key = is_declared && field_named(r->fields, "key");
    form = has_key && strcmp(form->name, write_of_key.name) == 0 ? &write_of_key : form;
    if (is_declared ? !fits(r, form) : is_needed) {
        return g_strdup_printf("the request %s = %s in %s%s", form->name, form->fields, a->name,
                               has_key && !form->has_key
                                   ? ", without `key`; only WRITE, READ and CAS can have one, and "
                                     "then all of them need it"
                                   : "");
    }
    uint32_t op = find_request(a, form->name, form->size);
    if (is_declared && strcmp(form->name, cas.name) == 0 && lacks_failed_cas(a, op)) {
        return g_strdup_printf(
            "both answers to CAS in %s: answers = { CAS = { \"CAS_OK\", \"CAS_FAILED\" } }",
            a->name);
    }
    return is_declared && op == 0
               ? g_strdup_printf("an answer to %s in %s: answers = { %s = \"%s_OK\" }", form->name,
                                 a->name, form->name, form->name)
               : NULL;
}

/* An indication such as TXN_ABORTED that `answers` lacks would leave its client waiting. NULL:
 * there is none. */
static char *unlisted_answer(const dasim_algorithm *a, const request_service *service)
{
    static const char *const endings[] = {"_ABORTED", "_FAILED", "_UNCERTAIN", NULL};
    for (uint32_t i = 0; a->indications && a->indications[i].name; i++) {
        const char *name = a->indications[i].name;
        if (g_str_has_prefix(name, service->name) &&
            g_strv_contains(endings, name + strlen(service->name)) &&
            !operation_completes(a, DASIM_OWN + i, service->change)) {
            return g_strdup_printf(
                "%s as an answer in %s: answers = { %s = { \"%s_OK\", \"%s\" } }; "
                "if it ends no request, give it another name",
                name, a->name, service->name, service->name, name);
        }
    }
    return NULL;
}

static bool has_plain_read(const dasim_algorithm *a)
{
    const dasim_message *r = request_named(a, plain_read.name);
    return r && fits(r, &plain_read);
}

char *request_service_flaw(const world_config *config, bool needs_read)
{
    request_service found;
    char *flaw = NULL;
    if (request_service_find(config, &found)) {
        const dasim_algorithm *a = config->stack[found.component].algorithm;
        const dasim_field *fields = a->requests[found.change - DASIM_OWN].fields;
        if (!found.has_keys && strcmp(found.name, "WRITE") == 0 && field_named(fields, "key")) {
            flaw = flaw_of(a, &write_of_key, true); /* its only field is the key */
        } else if (found.has_keys) {
            flaw = flaw_of(a, &read_of_key, false);
        } else if ((needs_read || has_plain_read(a)) && found.committed == 0) {
            flaw = flaw_of(a, &plain_read, false);
        }
        flaw = flaw ? flaw : unlisted_answer(a, &found);
        return !flaw && strcmp(found.name, "WRITE") == 0
                   ? flaw_of(a, found.has_keys ? &cas_of_key : &cas, false)
                   : flaw;
    }
    for (uint32_t i = config->stack_size; i-- > 0 && !flaw;) {
        if (!stack_is_heard(config, i)) {
            continue;
        }
        const dasim_algorithm *a = config->stack[i].algorithm;
        bool has_streams = find_request(a, "SEND", sizeof(stream_message)) > 0;
        for (size_t k = 0; k < G_N_ELEMENTS(changes) && !flaw; k++) {
            flaw = flaw_of(a, &changes[k], false);
        }
        for (size_t k = 0; k < G_N_ELEMENTS(of_streams) && has_streams && !flaw; k++) {
            flaw = flaw_of(a, &of_streams[k], true);
        }
    }
    return flaw;
}

char *request_service_unsent(const world_config *config)
{
    request_service found;
    if (!request_service_find(config, &found)) {
        return NULL;
    }
    const dasim_algorithm *a = config->stack[found.component].algorithm;
    GString *names = g_string_new(NULL);
    for (size_t k = 0; k < G_N_ELEMENTS(changes); k++) {
        uint32_t op = find_request(a, changes[k].name, changes[k].size);
        op = op == 0 && strcmp(changes[k].name, "WRITE") == 0 ? find_form(a, &write_of_key) : op;
        if (op != 0 && op != found.change) {
            g_string_append_printf(names, "%s%s", names->len > 0 ? " or " : "", changes[k].name);
        }
    }
    char *words = names->len == 0 ? NULL
                                  : g_strdup_printf("request_clients send %s to %s, but never %s; "
                                                    "to test that, write processes with p:ask()",
                                                    found.name, a->name, names->str);
    g_string_free(names, TRUE);
    return words;
}

static clients_state *state_of(const request_clients *self, const world *w)
{
    return world_driver_state((world *)(uintptr_t)w, self->load.driver);
}

static bool has_finished(const request_clients *self, const client *c)
{
    return self->config.requests > 0 && c->done >= self->config.requests;
}

static void rest(request_clients *self, world *w, uint32_t node)
{
    clients_state *s = state_of(self, w);
    s->clients[node].phase = PHASE_RESTING;
    s->counts.busy -= s->counts.draining;
}

static void think(request_clients *self, world *w, uint32_t node, int64_t after)
{
    client *c = &state_of(self, w)->clients[node];
    c->turns++;
    c->phase = PHASE_THINKING;
    after = duration_after(after, load_draw(w, CLIENT_TIME(&self->config, node, think),
                                            PURPOSE_THINK, node, c->turns));
    load_wake(&self->load, w, node, after, c->turns);
}

/* At least 1 ns, because the last instant of the work is measured. */
static int64_t time_to_last_read(const request_clients *self)
{
    return MAX(self->config.final_read, 1);
}

/* While a message of the other requests is pending, `final_read` counts again from the end of its
 * present link or queue. The waits grow, so that a long queue needs few of them. A shorter wait
 * could make a correct algorithm miss a change. After the deadline, the clients read although a
 * message is pending: check/stragglers.h excuses a miss. */
static bool postpones_last_read(request_clients *self, world *w)
{
    enum { GROWTH = 8 };
    clients_state *s = state_of(self, w);
    int64_t now = world_now(w);
    if (s->reads_at <= now && s->last_record > 0) {
        int64_t until = world_deliveries(w, s->last_record).until;
        if (until < 0 || (s->deadline > 0 && now > s->deadline)) {
            s->last_record = 0;
            return false;
        }
        int64_t wait = MAX(time_to_last_read(self), (now - s->ended_at) / GROWTH);
        s->reads_at = duration_after(until, wait);
    }
    return s->reads_at > now;
}

/* After the end of the other requests. */
static void prepare_last_read(request_clients *self, world *w, uint32_t node)
{
    clients_state *s = state_of(self, w);
    client *c = &s->clients[node];
    if (self->service.read == 0) {
        rest(self, w, node);
        return;
    }
    c->turns++;
    c->phase = PHASE_THINKING;
    c->is_last = true;
    c->is_outdated = false;
    request_rewind(&c->memory);
    s->last_record = world_records(w);
    s->ended_at = world_now(w);
    load_wake(&self->load, w, node, time_to_last_read(self), c->turns);
}

/* A request that was pending at the end of the work has its answer, so `final_read` counts again
 * for all clients. They could not wait for this answer, which might never have come: those that
 * have begun their last read make another one after the last such answer. */
static void restart_last_reads(request_clients *self, world *w, uint32_t answered)
{
    clients_state *s = state_of(self, w);
    s->reads_at = MAX(s->reads_at, duration_after(world_now(w), time_to_last_read(self)));
    bool repeats = s->last_read_at > 0;
    for (uint32_t node = 0; repeats && node < world_nodes(w); node++) {
        const client *c = &s->clients[node];
        repeats = node == answered || c->is_last || c->phase != PHASE_WAITING;
    }
    for (uint32_t node = 0; repeats && node < world_nodes(w); node++) {
        client *c = &s->clients[node];
        if (c->is_last && c->phase == PHASE_WAITING) {
            c->is_outdated = true;
        } else if (c->is_last) {
            s->counts.busy += c->phase == PHASE_RESTING;
            prepare_last_read(self, w, node);
        }
    }
}

static void send(request_clients *self, world *w, uint32_t node)
{
    clients_state *s = state_of(self, w);
    client *c = &s->clients[node];
    next_request r =
        c->is_last ? request_last(&self->service, s->keys, &c->memory)
                   : request_draw(&self->service, &self->config, w, node, c->turns, &c->memory);
    request_lay_out(&self->service, w, &r);
    if (self->service.has_keys) {
        const int64_t key = c->is_last ? request_next_key(self->config.keys, &c->memory)
                                       : request_draw_key(&self->config, w, node, c->turns);
        request_add_key(&self->service, w, key, &r);
    }
    s->keys = MAX(s->keys, r.keys);
    if (c->is_last && !c->memory.has_news) {
        s->last_read_at = world_now(w);
    }
    c->op = r.op;
    c->phase = PHASE_WAITING;
    c->is_repeated = false;
    load_begin_wait(&self->load, w);
    if (!world_client_request(w, node, self->service.component, r.op,
                              r.size > 0 ? &r.argument : NULL, r.size, world_alarm_time(w))) {
        rest(self, w, node);
    } else if (self->config.timeout > 0) {
        load_wake(&self->load, w, node, self->config.timeout, c->turns);
    }
}

/* Without a result of the last read, the properties would not judge this node. */
static void repeat_last_read(request_clients *self, world *w, uint32_t node)
{
    client *c = &state_of(self, w)->clients[node];
    c->is_repeated = true;
    load_wake(&self->load, w, node, self->config.timeout, c->turns);
    if (!world_is_paused(w, node)) {
        repeat_send(w, node, self->service.component, c->op);
    }
}

static void on_alarm(void *context, world *w, uint32_t node, uint64_t data)
{
    request_clients *self = context;
    clients_state *s = state_of(self, w);
    client *c = &s->clients[node];
    if (data != c->turns || (c->phase != PHASE_THINKING && c->phase != PHASE_WAITING)) {
        return;
    }
    if (c->phase == PHASE_WAITING && c->is_last) {
        repeat_last_read(self, w, node);
    } else if (c->phase == PHASE_WAITING) {
        give_up_send(w, node, self->service.component, c->op);
    } else if (c->is_last && postpones_last_read(self, w)) {
        load_wake(&self->load, w, node, s->reads_at - world_now(w), c->turns);
    } else if (c->done == 0 && self->config.is_starting && self->config.is_starting(w)) {
        s->late_start = world_now(w) + DASIM_MS;
        load_wake(&self->load, w, node, DASIM_MS, c->turns);
    } else {
        send(self, w, node);
    }
}

static void on_indication(void *context, world *w, uint32_t node, uint32_t component, uint32_t op,
                          const void *arg, size_t size)
{
    request_clients *self = context;
    clients_state *s = state_of(self, w);
    client *c = &s->clients[node];
    const dasim_algorithm *a = world_config_of(w)->stack[self->service.component].algorithm;
    if (component != self->service.component) {
        return;
    }
    if (c->phase != PHASE_WAITING || !operation_completes(a, op, c->op)) {
        /* The answer to a change of request() or p:ask. The deadline is needed because an
         * algorithm can repeat such answers for ever. */
        if (s->counts.draining && world_now(w) <= s->deadline && self->service.read > 0 &&
            operation_completes(a, op, self->service.change)) {
            restart_last_reads(self, w, NOBODY);
        }
        return;
    }
    load_progress(&self->load, w);
    bool had_finished = has_finished(self, c);
    request_learn(&self->service, w, c->op, op, arg, size, &c->memory);
    c->done++;
    s->answered_at = c->is_last ? s->answered_at : world_now(w);
    s->failed_reads += c->is_last && !g_str_has_suffix(a->indications[op - DASIM_OWN].name, "_OK");
    s->counts.unfinished -= !had_finished && has_finished(self, c);
    if (c->is_last && c->is_outdated) {
        prepare_last_read(self, w, node);
    } else if (c->is_last && c->memory.has_keys_left) {
        c->phase = PHASE_THINKING;
        load_wake(&self->load, w, node, 0, ++c->turns);
    } else if (c->is_last && c->memory.has_news) { /* there can be more messages */
        think(self, w, node, 0);
    } else if (c->is_last) {
        rest(self, w, node);
    } else if (s->counts.draining) {
        restart_last_reads(self, w, node);
        prepare_last_read(self, w, node);
    } else if (has_finished(self, c)) {
        c->phase = PHASE_RESTING;
    } else {
        think(self, w, node, 0);
    }
    load_check_end(&self->load, w);
}

static void on_boot(void *context, world *w, uint32_t node, bool recovering)
{
    request_clients *self = context;
    clients_state *s = state_of(self, w);
    client *c = &s->clients[node];
    if (!request_clients_has_client(&self->config, node)) {
        return;
    }
    c->phase = PHASE_RESTING;
    s->counts.busy++;
    s->counts.unfinished += !has_finished(self, c);
    if (s->counts.draining) {
        prepare_last_read(self, w, node);
    } else if (!has_finished(self, c)) {
        think(self, w, node,
              recovering
                  ? 0
                  : load_draw(w, CLIENT_TIME(&self->config, node, start), PURPOSE_START, node, 0));
    }
}

static void on_crash(void *context, world *w, uint32_t node)
{
    request_clients *self = context;
    clients_state *s = state_of(self, w);
    client *c = &s->clients[node];
    if (c->phase == PHASE_OFF) {
        return;
    }
    s->counts.busy -= !(s->counts.draining && c->phase == PHASE_RESTING);
    s->counts.unfinished -= !has_finished(self, c);
    c->is_last = false;
    c->memory.knows_next = c->memory.has_news = false;
    c->phase = PHASE_OFF;
    load_check_end(&self->load, w);
}

/* -------------------------------------------------------------------------------- as a load */

/* A client that waits for an answer reads after it. */
static void drain(client_load *load, world *w)
{
    request_clients *self = (request_clients *)load;
    clients_state *s = state_of(self, w);
    if (s->counts.draining) {
        return; /* the epilogue of a run continues its second phase */
    }
    s->counts.draining = true;
    for (uint32_t node = 0; node < world_nodes(w); node++) {
        if (s->clients[node].phase == PHASE_THINKING || s->clients[node].phase == PHASE_RESTING) {
            prepare_last_read(self, w, node);
        }
    }
}

static bool is_complete(const client_load *load, const world *w)
{
    return ((const request_clients *)load)->config.requests > 0 && load_is_complete(load, w);
}

static bool awaits_recovery(const client_load *load, const world *w, uint32_t node)
{
    const request_clients *self = (const request_clients *)load;
    const clients_state *s = state_of(self, w);
    return request_clients_has_client(&self->config, node) &&
           !has_finished(self, &s->clients[node]);
}

static bool waits(const client_load *load, const world *w, uint32_t node)
{
    return state_of((const request_clients *)load, w)->clients[node].phase == PHASE_WAITING;
}

/* The alarm before the last read, or a timeout. A last read can be repeated for ever. */
static bool is_of_busy(const client_load *load, const world *w, uint32_t node, uint64_t alarm)
{
    const client *c = &state_of((const request_clients *)load, w)->clients[node];
    return alarm == c->turns &&
           (c->phase == PHASE_WAITING ? !c->is_repeated : c->phase == PHASE_THINKING && c->is_last);
}

static void destroy(client_load *load)
{
    g_free(load);
}

client_load *request_clients_make(world *w, const void *config)
{
    request_clients *self = g_new0(request_clients, 1);
    self->config = *(const requests_config *)config;
    bool exists = request_service_find(world_config_of(w), &self->service);
    g_assert(exists); /* the scenario language has checked it */
    self->config.keys = self->config.keys > 0 ? self->config.keys : USUAL_KEYS;
    driver d = {.self = self,
                .state_bytes = sizeof(clients_state) + world_nodes(w) * sizeof(client),
                .on_boot = on_boot,
                .on_crash = on_crash,
                .on_indication = on_indication,
                .on_alarm = on_alarm};
    self->load = (client_load){.drain = drain,
                               .is_complete = is_complete,
                               .is_idle = load_is_idle,
                               .waits = waits,
                               .awaits_recovery = awaits_recovery,
                               .is_of_busy = is_of_busy,
                               .free = destroy,
                               .driver = world_drive(w, &d),
                               .time_keys = self->config.requests == 0 ? "`think`" : NULL};
    return &self->load;
}

void request_clients_set_deadline(client_load *load, world *w, int64_t at)
{
    state_of((request_clients *)load, w)->deadline = at;
}

int64_t request_clients_postponed_until(const client_load *load, const world *w)
{
    return state_of((const request_clients *)load, w)->reads_at;
}

int64_t request_clients_late_start(const client_load *load, const world *w)
{
    return state_of((const request_clients *)load, w)->late_start;
}

int64_t request_clients_answered_at(const client_load *load, const world *w)
{
    return state_of((const request_clients *)load, w)->answered_at;
}

int64_t request_clients_last_read_at(const client_load *load, const world *w)
{
    return state_of((const request_clients *)load, w)->last_read_at;
}

uint64_t request_clients_failed_reads(const client_load *load, const world *w)
{
    return state_of((const request_clients *)load, w)->failed_reads;
}

uint32_t request_clients_yet_to_read(const client_load *load, const world *w)
{
    const clients_state *s = state_of((const request_clients *)load, w);
    for (uint32_t node = 0; node < world_nodes(w); node++) {
        const client *c = &s->clients[node];
        if (c->is_last && c->phase == PHASE_THINKING && !world_is_paused(w, node)) {
            return node;
        }
    }
    return NOBODY;
}

bool request_clients_has_client(const void *config, uint32_t node)
{
    const requests_config *c = config;
    return load_has_client(c->clients, c->client_count, node);
}
