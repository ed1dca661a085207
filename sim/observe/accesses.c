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

/* The accesses that a node has in progress. */
typedef struct node_accesses {
    int64_t count;
    int64_t origins;     /* the sum: of a single access, its origin */
    int64_t early;       /* how many of them were wanted in the warm-up */
    int64_t early_until; /* the last access from the warm-up has ended */
} node_accesses;

struct accesses {
    early_messages *early;
    int64_t last_since; /* see accesses_last_since() */
    int64_t warm_up;
    uint32_t component;              /* the memory that clients use */
    uint32_t components;             /* a bit for it, and for each component that it uses */
    bool has_unknown;                /* it has sent a message that belongs to an unknown access */
    cause causes[CAUSES_REMEMBERED]; /* a ring buffer */
    uint64_t cause_count;
    recent in_flight;           /* number of a SEND of these components -> its origin */
    map *open[ACCESS_KINDS];    /* open_key() -> `wanted_at` of the request */
    map *origins[ACCESS_KINDS]; /* open_key() -> origin */
    map *unfinished; /* origin of an access that is not completed -> its messages until now */
    map *paused;     /* see paused_requests.h */
    node_accesses *of_node;
    uint32_t nodes, message_types;
    uint32_t *requester_at; /* by type of message: offset of this field; UINT32_MAX: none */
    uint64_t asked[ACCESS_KINDS], completed[ACCESS_KINDS], messages[ACCESS_KINDS];
    uint64_t given_up, stray_answers;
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

uint32_t accesses_requester(const accesses *a, const record *r)
{
    uint32_t node;
    if (r->component != a->component || r->type >= a->message_types || r->body == NULL ||
        (uint64_t)a->requester_at[r->type] + sizeof node > r->size) {
        return NOBODY;
    }
    memcpy(&node, (const char *)r->body + a->requester_at[r->type], sizeof node);
    return node;
}

/* The access for which the message is sent, if it names the node; otherwise `origin`. */
static int64_t origin_of_requester(const accesses *a, const record *r, int64_t origin)
{
    uint32_t node = accesses_requester(a, r);
    return node < a->nodes && a->of_node[node].count == 1 ? a->of_node[node].origins : origin;
}

static void count_open(accesses *a, uint32_t node, int64_t origin, int64_t change)
{
    a->of_node[node].count += change;
    a->of_node[node].origins += change * origin;
}

static void end_early(node_accesses *of_node, int64_t count, int64_t at)
{
    if (count > 0) {
        of_node->early -= count;
        of_node->early_until = at;
    }
}

static void on_send(accesses *a, const record *r)
{
    int64_t origin = origin_of(a, r->cause);
    if (!is_of_memory(a, r)) {
        return;
    }
    origin = origin == UNKNOWN ? UNKNOWN : origin_of_requester(a, r, origin);
    recent_put(&a->in_flight, r->number, origin);
    a->has_unknown |= origin == UNKNOWN;
    if (r->node != r->peer && origin >= ORIGINS) {
        uint64_t *until_now = map_find(a->unfinished, (uint64_t)origin);
        ++*(until_now ? until_now : &a->messages[origin % ORIGINS]);
    }
}

/* Only the first copy of a duplicated message is found. */
static void on_arrival(accesses *a, const record *r)
{
    int64_t origin = UNKNOWN;
    if (is_of_memory(a, r)) {
        recent_take(&a->in_flight, r->cause, &origin);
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
        count_open(a, r->node, *origin, -1);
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
    count_open(a, r->node, origin, 1);
    a->of_node[r->node].early += times.wanted_at < a->warm_up;
    early_messages_request(a->early, r, open_key(r), times.made_at);
    if (counts) {
        map_put(a->unfinished, (uint64_t)origin, 0);
    }
    return counts ? ACCESS_REQUESTED : ACCESS_OTHER;
}

static access_event on_done(accesses *a, const record *r)
{
    access_kind kind = r->type == DASIM_READ_DONE ? ACCESS_READ : ACCESS_WRITE;
    int64_t since, origin = NEITHER, messages = 0;
    bool was_open = close_access(a, r, kind, &since, &origin);
    if (r->at < a->warm_up) {
        return ACCESS_OTHER;
    }
    if (!was_open || r->type == DASIM_WRITE_UNCERTAIN) {
        a->stray_answers += !was_open;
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

static uint32_t requester_offset(const dasim_field *fields, const world_config *config)
{
    for (uint32_t i = 0; fields && fields[i].name; i++) {
        if (fields[i].type == DASIM_NODE && strcmp(fields[i].name, "requester") == 0) {
            return field_offset(fields, i, config->nodes, config->resources);
        }
    }
    return UINT32_MAX;
}

static void find_requesters(accesses *a, const world_config *config)
{
    const dasim_message *messages = config->stack[a->component].algorithm->messages;
    while (messages && messages[a->message_types].name) {
        a->message_types++;
    }
    a->requester_at = g_new(uint32_t, a->message_types);
    for (uint32_t i = 0; i < a->message_types; i++) {
        a->requester_at[i] = requester_offset(messages[i].fields, config);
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
    find_requesters(a, world_config_of(w));
    recent_init(&a->in_flight);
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
    g_free(a->of_node);
    g_free(a->requester_at);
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
