/*
 * A record belongs to the same access as its cause: a REQUEST passes its access on to the messages
 * that its handler sends, a SEND to its RECEIVE, and so on. It is enough to remember messages in
 * flight, accesses in progress, and the last few records that started a handler. So the access is
 * unknown after a timer, and after the second copy of a duplicated message.
 */
#include "observe/accesses.h"

#include "base/map.h"
#include "base/recent.h"
#include "observe/early_waits.h"
#include "observe/pages.h"
#include "observe/paused_requests.h"

#include <dasim.h>
#include <glib.h>
#include <string.h>

enum {
    CAUSES_REMEMBERED = 16,
    NEITHER = ACCESS_KINDS, /* not counted: before the end of the warm-up, or another service */
    UNKNOWN
};

/* An origin is NEITHER, UNKNOWN, or an access: its kind + ORIGINS * the record of its request. */
enum { ORIGINS = UNKNOWN + 1 };

typedef struct cause {
    uint64_t number; /* of a record */
    int64_t origin;
} cause;

typedef struct open_access {
    uint64_t key; /* open_key() */
    int64_t origin;
    uint32_t page;
    access_kind kind;
} open_access;

/* A message that a node has sent for an access of its own. */
typedef struct own_send {
    uint64_t number; /* of the record */
    int64_t origin;
    uint32_t node, page;
    bool counts; /* it goes to another node */
} own_send;

/* What the declaration of a message type says about the access that it serves. */
typedef struct message_facts {
    uint32_t requester_at, page_at; /* offsets of these fields; NO_FIELD: none */
    bool is_from_requester, is_to_requester, is_after_fault;
} message_facts;

#define NO_FIELD UINT32_MAX

/* The accesses that a node has in progress. */
typedef struct node_accesses {
    GArray *open;        /* open_access, the oldest first; NULL: no message names a requester */
    int64_t early;       /* how many of them were wanted in the warm-up */
    int64_t early_until; /* the last access from the warm-up has ended */
} node_accesses;

struct accesses {
    early_messages *early;
    int64_t last_since; /* see accesses_last_since() */
    int64_t warm_up;
    uint32_t component;              /* the memory that clients use */
    uint32_t components;             /* a bit for it, and for each component that it uses */
    bool has_unknown;                /* the access of one of its messages is not known */
    bool has_second_copy;            /* of a duplicated message; it can wait in a queue */
    cause causes[CAUSES_REMEMBERED]; /* a ring buffer */
    uint64_t cause_count;
    recent in_flight;           /* number of a SEND of these components -> its origin */
    map *open[ACCESS_KINDS];    /* open_key() -> `wanted_at` of the request */
    map *origins[ACCESS_KINDS]; /* open_key() -> origin */
    map *unfinished; /* origin of an access that is not completed -> its messages until now */
    map *paused;     /* see paused_requests.h */
    node_accesses *of_node;
    GArray *own_sends; /* since the last RECEIVE */
    uint32_t nodes, message_types;
    message_facts *facts;      /* by type of message */
    bool names_requesters;     /* a type of message does */
    uint32_t objects_per_page; /* 0: the memory has no pages */
    uint64_t completing;       /* the last record whose handler has completed its own access */
    uint64_t asked[ACCESS_KINDS], completed[ACCESS_KINDS], messages[ACCESS_KINDS];
    uint64_t given_up, stray_answers, first_stray;
    histogram *time[ACCESS_KINDS];
};

static void remember(accesses *a, uint64_t number, int64_t origin)
{
    a->causes[a->cause_count++ % CAUSES_REMEMBERED] = (cause){number, origin};
}

static int64_t origin_of(const accesses *a, uint64_t number)
{
    for (size_t i = 0; i < CAUSES_REMEMBERED; i++) {
        if (number > 0 && a->causes[i].number == number) {
            return a->causes[i].origin;
        }
    }
    return UNKNOWN;
}

static bool is_of_memory(const accesses *a, const record *r)
{
    return a->components >> r->component & 1;
}

static const message_facts *facts_of(const accesses *a, const record *r)
{
    static const message_facts none = {NO_FIELD, NO_FIELD};
    return r->component == a->component && r->type < a->message_types ? &a->facts[r->type] : &none;
}

/* NOBODY if the body has no value at this offset. */
static uint32_t value_at(const record *r, uint32_t offset)
{
    uint32_t value = NOBODY;
    if (r->body && (uint64_t)offset + sizeof value <= r->size) {
        memcpy(&value, (const char *)r->body + offset, sizeof value);
    }
    return value;
}

uint32_t accesses_requester(const accesses *a, const record *r)
{
    const message_facts *facts = facts_of(a, r);
    return facts->is_from_requester ? r->node
           : facts->is_to_requester ? r->peer
                                    : value_at(r, facts->requester_at);
}

/* The page that the message names; NOBODY: none. */
static uint32_t page_of(const accesses *a, const record *r)
{
    return a->objects_per_page > 0 ? value_at(r, facts_of(a, r)->page_at) : NOBODY;
}

/* The oldest access of the node to the page, or its only access if `page` is NOBODY. Returns
 * `otherwise` if there is no such access. */
static int64_t origin_of_waiting(const accesses *a, uint32_t node, uint32_t page, int64_t otherwise)
{
    const GArray *open = node < a->nodes ? a->of_node[node].open : NULL;
    for (guint i = 0; open && i < open->len; i++) {
        const open_access *access = &g_array_index(open, open_access, i);
        if (page != NOBODY ? access->page == page : open->len == 1) {
            return access->origin;
        }
    }
    return otherwise;
}

static void add_open(accesses *a, const record *r, open_access access)
{
    GArray **open = &a->of_node[r->node].open;
    if (a->names_requesters) {
        *open = *open ? *open : g_array_new(FALSE, FALSE, sizeof access);
        access.page = ((const dasim_access *)r->body)->object / MAX(a->objects_per_page, 1);
        g_array_append_val(*open, access);
    }
}

static void remove_open(GArray *open, uint64_t key, access_kind kind)
{
    for (guint i = 0; open && i < open->len; i++) {
        const open_access *access = &g_array_index(open, open_access, i);
        if (access->key == key && access->kind == kind) {
            g_array_remove_index(open, i);
            return;
        }
    }
}

static void forget_open(node_accesses *of_node)
{
    if (of_node->open) {
        g_array_free(of_node->open, TRUE);
    }
}

static void end_early(node_accesses *of_node, int64_t count, int64_t at)
{
    if (count > 0) {
        of_node->early -= count;
        of_node->early_until = at;
    }
}

static void count_messages(accesses *a, int64_t origin, int64_t change)
{
    if (origin >= ORIGINS) {
        uint64_t *until_now = map_find(a->unfinished, (uint64_t)origin);
        *(until_now ? until_now : &a->messages[origin % ORIGINS]) += (uint64_t)change;
    }
}

static void on_send(accesses *a, const record *r)
{
    int64_t origin = origin_of(a, r->cause);
    if (!is_of_memory(a, r)) {
        return;
    }
    if (origin != UNKNOWN && !facts_of(a, r)->is_after_fault) {
        uint32_t requester = accesses_requester(a, r), page = page_of(a, r);
        const bool can_be_for_copy = a->has_second_copy && requester != NOBODY;
        origin = origin_of_waiting(a, requester, page, can_be_for_copy ? UNKNOWN : origin);
        if (requester == r->node && page != NOBODY) {
            own_send sent = {r->number, origin, r->node, page, r->node != r->peer};
            g_array_append_val(a->own_sends, sent);
        }
    }
    recent_put(&a->in_flight, r->number, origin);
    a->has_unknown |= origin == UNKNOWN;
    count_messages(a, origin, r->node != r->peer);
}

/* An indication is recorded after the messages of its handler. So a handler can complete an access
 * and begin the fault of the next one, whose first messages then count for the completed access.
 * `done`: the indication of this access. */
static void pass_on_sends(accesses *a, const record *done, int64_t origin)
{
    for (guint i = a->own_sends->len; i-- > 0;) {
        own_send *sent = &g_array_index(a->own_sends, own_send, i);
        if (sent->number < done->cause) {
            break;
        }
        if (sent->origin == origin && sent->node == done->node) {
            int64_t old;
            sent->origin = origin_of_waiting(a, sent->node, sent->page, origin);
            count_messages(a, origin, -(int64_t)sent->counts);
            count_messages(a, sent->origin, sent->counts);
            if (recent_take(&a->in_flight, sent->number, &old)) {
                recent_put(&a->in_flight, sent->number, sent->origin);
            }
        }
    }
}

/* Only the first copy of a duplicated message is found. */
static void on_arrival(accesses *a, const record *r)
{
    int64_t origin = UNKNOWN;
    if (is_of_memory(a, r)) {
        const bool is_first = recent_take(&a->in_flight, r->cause, &origin);
        a->has_second_copy |= !is_first && r->kind == RECORD_RECEIVE;
        remember(a, r->number, origin);
    }
}

static uint64_t access_of(const record *r)
{
    return (uint64_t)r->node << 32 | ((const dasim_access *)r->body)->tag;
}

/* Clients ignore an answer for another object, so the object is mixed into the tag. */
static uint64_t open_key(const record *r)
{
    return access_of(r) ^ (uint32_t)(((const dasim_access *)r->body)->object * 0x9E3779B1u);
}

/* Returns false if the access of the record is not in progress. */
static bool close_access(accesses *a, const record *r, access_kind kind, int64_t *since,
                         int64_t *origin)
{
    bool was_open = map_take(a->open[kind], open_key(r), since) &&
                    map_take(a->origins[kind], open_key(r), origin);
    if (was_open) {
        remove_open(a->of_node[r->node].open, open_key(r), kind);
        end_early(&a->of_node[r->node], *since < a->warm_up, r->at);
        early_messages_end(a->early, r->node, a->component, open_key(r));
    }
    return was_open;
}

static access_event on_request(accesses *a, const record *r, request_times times)
{
    access_kind kind = r->type == DASIM_WRITE ? ACCESS_WRITE : ACCESS_READ;
    bool counts = times.made_at >= a->warm_up;
    int64_t origin = counts ? (int64_t)(r->number * ORIGINS + kind) : NEITHER, since, replaced;
    remember(a, r->number, origin);
    a->asked[kind] += counts;
    close_access(a, r, kind, &since, &replaced);
    map_put(a->open[kind], open_key(r), times.wanted_at);
    map_put(a->origins[kind], open_key(r), origin);
    add_open(a, r, (open_access){.key = open_key(r), .origin = origin, .kind = kind});
    a->of_node[r->node].early += times.wanted_at < a->warm_up;
    early_messages_request(a->early, r, open_key(r), times.made_at);
    if (counts) {
        map_put(a->unfinished, (uint64_t)origin, 0);
    }
    return counts ? ACCESS_REQUESTED : ACCESS_OTHER;
}

/* If a message of a write completes a read, or the reverse, then it was counted for the wrong one,
 * unless it has completed its own access too. Without requesters, the same is true of a message
 * from the warm-up, and all messages that follow from it would be missing. */
static void check_completion(accesses *a, const record *r, int64_t origin)
{
    int64_t handled = origin_of(a, r->cause);
    if (handled == origin) {
        a->completing = r->cause;
    } else if (r->cause != a->completing && origin >= ORIGINS) {
        a->has_unknown |= handled >= ORIGINS ? handled % ORIGINS != origin % ORIGINS
                                             : handled == NEITHER && !a->names_requesters;
    }
}

static access_event on_done(accesses *a, const record *r)
{
    access_kind kind = r->type == DASIM_READ_DONE ? ACCESS_READ : ACCESS_WRITE;
    int64_t since, origin = NEITHER, messages = 0;
    bool was_open = close_access(a, r, kind, &since, &origin);
    if (was_open) {
        pass_on_sends(a, r, origin);
        check_completion(a, r, origin);
    }
    if (r->at < a->warm_up) {
        return ACCESS_OTHER;
    }
    if (!was_open || r->type == DASIM_WRITE_UNCERTAIN) {
        if (!was_open && a->stray_answers++ == 0) {
            a->first_stray = r->number;
        }
        a->given_up += was_open;
        return ACCESS_OTHER;
    }
    if (origin == NEITHER) {
        return ACCESS_EARLY_COMPLETED;
    }
    a->last_since = since;
    a->completed[kind]++;
    if (since >= a->warm_up) {
        histogram_add(a->time[kind], r->at - since);
    }
    map_take(a->unfinished, (uint64_t)origin, &messages);
    a->messages[kind] += (uint64_t)messages;
    return ACCESS_COMPLETED;
}

static bool is_of_node(const void *node, uint64_t access, int64_t since)
{
    (void)since;
    return access >> 32 == *(const uint32_t *)node;
}

/* The accesses of the node will not complete. */
static void on_crash(accesses *a, uint32_t node, int64_t at)
{
    for (int kind = 0; kind < ACCESS_KINDS; kind++) {
        map_remove_if(a->open[kind], is_of_node, &node);
        map_remove_if(a->origins[kind], is_of_node, &node);
    }
    node_accesses *of_node = &a->of_node[node];
    end_early(of_node, of_node->early, at);
    forget_open(of_node);
    *of_node = (node_accesses){.early_until = of_node->early_until};
}

access_event accesses_on_record(accesses *a, const record *r)
{
    access_event event = ACCESS_OTHER;
    const request_times times = paused_requests_record(a->paused, r);
    bool is_access =
        r->component == a->component && r->body != NULL && r->size >= sizeof(dasim_access);
    switch ((record_kind)r->kind) {
    case RECORD_SEND:
        on_send(a, r);
        break;
    case RECORD_RECEIVE:
        g_array_set_size(a->own_sends, 0);
        on_arrival(a, r);
        break;
    case RECORD_LOST:
        on_arrival(a, r);
        break;
    case RECORD_REQUEST:
        if (is_access && (r->type == DASIM_READ || r->type == DASIM_WRITE)) {
            event = on_request(a, r, times);
        } else {
            remember(a, r->number, is_of_memory(a, r) ? origin_of(a, r->cause) : NEITHER);
        }
        break;
    case RECORD_INDICATION:
        remember(a, r->number, origin_of(a, r->cause));
        if (is_access && r->type <= DASIM_WRITE_UNCERTAIN) {
            event = on_done(a, r);
        }
        break;
    case RECORD_CRASH:
        on_crash(a, r->node, r->at);
        break;
    default:
        break;
    }
    return event;
}

/* ---------------------------------------------------------------------------------- new, free */

static uint32_t offset_of(const dasim_field *fields, const char *name, dasim_type type,
                          const world_config *config)
{
    const dasim_field *field = field_named(fields, name);
    return field && field->type == type
               ? field_offset(fields, (uint32_t)(field - fields), config->nodes, config->resources)
               : NO_FIELD;
}

static void find_facts(accesses *a, const world_config *config)
{
    const dasim_message *messages = config->stack[a->component].algorithm->messages;
    while (messages && messages[a->message_types].name) {
        a->message_types++;
    }
    a->facts = g_new(message_facts, a->message_types);
    for (uint32_t i = 0; i < a->message_types; i++) {
        const char *help = messages[i].help ? messages[i].help : "";
        const message_facts facts =
            {.requester_at = offset_of(messages[i].fields, "requester", DASIM_NODE, config),
             .page_at = offset_of(messages[i].fields, "page", DASIM_U32, config),
             .is_from_requester = g_str_has_prefix(help, "from the requester: "),
             .is_to_requester = g_str_has_prefix(help, "to the requester: "),
             .is_after_fault = g_str_has_prefix(help, "after the fault: ")};
        a->facts[i] = facts;
        a->names_requesters |=
            facts.requester_at != NO_FIELD || facts.is_from_requester || facts.is_to_requester;
    }
    a->objects_per_page = objects_per_page(config, a->component);
    /* A memory below serves the faults of several accesses in one chain of messages. */
    for (uint32_t i = 0; i < config->stack_size; i++) {
        a->has_unknown |=
            i != a->component && (a->components >> i & 1) && objects_per_page(config, i) > 0;
    }
}

accesses *accesses_new(const world *w, int64_t warm_up, early_messages *early)
{
    uint32_t component = world_component(w, DASIM_MEMORY);
    if (component == STACK_MAX || !world_is_heard(w, component)) {
        return NULL;
    }
    accesses *a = g_new0(accesses, 1);
    a->warm_up = warm_up;
    a->early = early;
    a->component = component;
    a->components = world_below(w, component);
    a->nodes = world_config_of(w)->nodes;
    a->of_node = g_new0(node_accesses, a->nodes);
    find_facts(a, world_config_of(w));
    recent_init(&a->in_flight);
    a->own_sends = g_array_new(FALSE, FALSE, sizeof(own_send));
    a->paused = map_new();
    a->unfinished = map_new();
    for (int kind = 0; kind < ACCESS_KINDS; kind++) {
        a->open[kind] = map_new();
        a->origins[kind] = map_new();
        a->time[kind] = histogram_new();
    }
    return a;
}

void accesses_free(accesses *a)
{
    if (a == NULL) {
        return;
    }
    for (uint32_t node = 0; node < a->nodes; node++) {
        forget_open(&a->of_node[node]);
    }
    g_free(a->of_node);
    g_free(a->facts);
    g_array_free(a->own_sends, TRUE);
    recent_clear(&a->in_flight);
    map_free(a->paused);
    map_free(a->unfinished);
    for (int kind = 0; kind < ACCESS_KINDS; kind++) {
        map_free(a->open[kind]);
        map_free(a->origins[kind]);
        histogram_free(a->time[kind]);
    }
    g_free(a);
}

uint64_t accesses_open(const accesses *a)
{
    return map_count(a->open[ACCESS_READ]) + map_count(a->open[ACCESS_WRITE]);
}

uint64_t accesses_early_waits(const accesses *a, int64_t limit)
{
    uint64_t count = 0;
    for (uint32_t node = 0; node < a->nodes; node++) {
        count += (a->of_node[node].early > 0 ? INT64_MAX : a->of_node[node].early_until) > limit;
    }
    return count;
}

uint64_t accesses_asked(const accesses *a, access_kind kind)
{
    return a->asked[kind];
}

uint64_t accesses_completed(const accesses *a, access_kind kind)
{
    return a->completed[kind];
}

uint64_t accesses_given_up(const accesses *a)
{
    return a->given_up;
}

uint64_t accesses_stray_answers(const accesses *a)
{
    return a->stray_answers;
}

uint64_t accesses_first_stray_answer(const accesses *a)
{
    return a->first_stray;
}

bool accesses_messages(const accesses *a, access_kind kind, uint64_t *count)
{
    *count = a->messages[kind];
    return !a->has_unknown;
}

const histogram *accesses_time(const accesses *a, access_kind kind)
{
    return a->time[kind];
}

int64_t accesses_last_since(const accesses *a)
{
    return a->last_since;
}
