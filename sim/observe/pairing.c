#include "observe/pairing.h"

#include "base/digest.h"
#include "base/map.h"
#include "base/rng.h"
#include "base/service.h"
#include "observe/names.h"
#include "observe/origins.h"
#include "plugin/plugin.h"

#include <glib.h>
#include <stdlib.h>
#include <string.h>

enum { ENDED_KEPT = 64, NAMED_KEPT = 64, HASHED_FIELDS = 8 };

typedef struct request {
    uint64_t number; /* of its record */
    uint64_t hashes; /* byte i is the hash of field i */
    uint32_t size;
    bool is_answered;
    alignas(8) unsigned char body[];
} request;

/* The requests of one kind on one node. */
typedef struct request_queue {
    int64_t key;
    GArray *open, *ended; /* request *, the oldest first */
    uint64_t awaited;     /* the request whose client takes the next answer; 0: none */
    bool has_results;     /* an answer had other values than its request, so they identify none */
} request_queue;

struct pairing {
    const dasim_algorithm *algorithms[STACK_MAX];
    uint32_t nodes, resources;
    uint32_t used; /* a bit for each component that also gets requests from other components */
    bool skips_late;
    origins *origins;
    origin origin;      /* of the last record */
    GHashTable *queues; /* node, component and request -> request_queue */
    GArray *named;      /* uint64_t: requests that notes have named for the next answers */
};

static request *request_at(const GArray *requests, guint index)
{
    return g_array_index(requests, request *, index);
}

static void free_requests(GArray *requests)
{
    for (guint i = 0; i < requests->len; i++) {
        g_free(request_at(requests, i));
    }
    g_array_free(requests, TRUE);
}

static void free_queue(void *each)
{
    request_queue *q = each;
    free_requests(q->open);
    free_requests(q->ended);
    g_free(q);
}

pairing *pairing_new(const world *w, bool skips_late)
{
    pairing *p = g_new0(pairing, 1);
    const world_config *config = world_config_of(w);
    p->nodes = config->nodes;
    p->resources = config->resources;
    for (uint32_t i = 0; i < config->stack_size; i++) {
        p->algorithms[i] = config->stack[i].algorithm;
        p->used |= world_below(w, i) & ~(UINT32_C(1) << i);
    }
    p->skips_late = skips_late;
    p->origins = origins_new();
    p->named = g_array_new(FALSE, FALSE, sizeof(uint64_t));
    p->queues = g_hash_table_new_full(int64_hash, g_int64_equal, NULL, free_queue);
    return p;
}

void pairing_free(pairing *p)
{
    origins_free(p->origins);
    g_array_free(p->named, TRUE);
    g_hash_table_destroy(p->queues);
    g_free(p);
}

static request_queue *queue_of(pairing *p, const record *r, uint32_t op)
{
    int64_t key = (int64_t)((uint64_t)r->node << 32 | (uint64_t)r->component << 16 | op);
    request_queue *q = g_hash_table_lookup(p->queues, &key);
    if (q == NULL) {
        q = g_new0(request_queue, 1);
        q->key = key;
        q->open = g_array_new(FALSE, FALSE, sizeof(request *));
        q->ended = g_array_new(FALSE, FALSE, sizeof(request *));
        g_hash_table_insert(p->queues, &q->key, q);
    }
    return q;
}

/* The index of the request with this number; their count if there is none. */
static guint find_number(const GArray *requests, uint64_t number)
{
    guint first = 0, end = requests->len;
    while (first < end) {
        guint middle = first + (end - first) / 2;
        if (request_at(requests, middle)->number < number) {
            first = middle + 1;
        } else {
            end = middle;
        }
    }
    bool exists = first < requests->len && request_at(requests, first)->number == number;
    return exists ? first : requests->len;
}

static uint64_t end_request(request_queue *q, guint index, bool is_answered)
{
    request *ended = request_at(q->open, index);
    ended->is_answered = is_answered;
    g_array_remove_index(q->open, index);
    if (q->ended->len >= 2 * ENDED_KEPT) {
        for (guint i = 0; i < ENDED_KEPT; i++) {
            g_free(request_at(q->ended, i));
        }
        g_array_remove_range(q->ended, 0, ENDED_KEPT);
    }
    g_array_append_val(q->ended, ended);
    return ended->number;
}

static void on_crash(pairing *p, uint32_t node)
{
    GHashTableIter each;
    void *value;
    g_hash_table_iter_init(&each, p->queues);
    while (g_hash_table_iter_next(&each, NULL, &value)) {
        request_queue *q = value;
        if (q->key >> 32 == node && q->open->len > 0) {
            g_array_append_vals(q->ended, q->open->data, q->open->len);
            g_array_set_size(q->open, 0);
            q->awaited = 0;
        }
    }
}

static bool is_of_program(const pairing *p, const record *r)
{
    const dasim_algorithm *a = r->component < STACK_MAX ? p->algorithms[r->component] : NULL;
    return a && strcmp(a->name, PROGRAMS_ALGORITHM) == 0;
}

static void on_note(pairing *p, const record *r)
{
    char text[sizeof PROGRAMS_ANSWER_NOTE + 20] = "";
    if (!is_of_program(p, r) || r->body == NULL || r->size >= sizeof text) {
        return;
    }
    memcpy(text, r->body, r->size);
    if (g_str_has_prefix(text, PROGRAMS_ANSWER_NOTE)) {
        const uint64_t number = strtoull(text + strlen(PROGRAMS_ANSWER_NOTE), NULL, 10);
        g_array_remove_range(p->named, 0, p->named->len == NAMED_KEPT);
        g_array_append_val(p->named, number);
    }
}

void pairing_record(pairing *p, const record *r, bool is_request)
{
    p->origin = origins_record(p->origins, r, is_request);
    if (r->kind == RECORD_CRASH) {
        on_crash(p, r->node);
    } else if (r->kind == RECORD_NOTE) {
        on_note(p, r);
    }
}

bool pairing_is_awaited(const pairing *p, const record *r)
{
    return r->cause > 0 && r->reason != REASON_PLANNED && !(p->used >> r->component & 1) &&
           operation_answers(p->algorithms[r->component], r->type) > 0;
}

/* It is the same for fields with the same numbers. `by_name`: or with the same names of values. */
static uint64_t hash_values(const pairing *p, const record *r, const dasim_field *fields,
                            uint32_t i, bool by_name)
{
    uint32_t count = field_present(r->body, r->size, fields, i, p->nodes, p->resources);
    uint32_t offset = field_offset(fields, i, p->nodes, p->resources);
    uint64_t hash = 0;
    for (uint32_t n = 0; n < count; n++) {
        const int64_t value = field_value(r->body, &fields[i], offset, n);
        const char *name = by_name && fields[i].values ? field_value_name(&fields[i], value) : NULL;
        hash = rng_mix(hash ^ RNG_SECRET_0,
                       (name ? digest_of(name, strlen(name)).low : (uint64_t)value) ^ RNG_SECRET_1);
    }
    return hash;
}

/* One byte of it. */
static uint64_t hash_field(const pairing *p, const record *r, const dasim_field *fields, uint32_t i)
{
    return hash_values(p, r, fields, i, false) & UINT8_MAX;
}

uint64_t pairing_key(const pairing *p, const record *r)
{
    const dasim_message *o =
        operation_of(p->algorithms[r->component], r->kind == RECORD_REQUEST, r->type);
    uint64_t sum = 0; /* the members of a record can have any order */
    bool has_key = false;
    for (uint32_t i = 0; o && o->fields && o->fields[i].name; i++) {
        if (field_belongs_to(o->fields, &o->fields[i], "key")) {
            has_key = true;
            sum += rng_mix(g_str_hash(o->fields[i].name) ^ RNG_SECRET_0,
                           hash_values(p, r, o->fields, i, true) ^ RNG_SECRET_1);
        }
    }
    return has_key ? sum | 1 : 0;
}

uint64_t pairing_request(pairing *p, const record *r)
{
    request_queue *q = queue_of(p, r, r->type);
    uint64_t given_up = 0;
    if (pairing_is_awaited(p, r)) {
        guint before = find_number(q->open, q->awaited);
        given_up =
            before < q->open->len && !is_of_program(p, r) ? end_request(q, before, false) : 0;
        q->awaited = r->number;
    }
    uint32_t size = r->body ? r->size : 0;
    request *made = g_malloc(sizeof *made + size);
    *made = (request){.number = r->number, .size = size};
    const dasim_message *asked = operation_of(p->algorithms[r->component], true, r->type);
    const dasim_field *fields = asked ? asked->fields : NULL;
    for (uint32_t i = 0; fields && fields[i].name && i < HASHED_FIELDS; i++) {
        made->hashes |= hash_field(p, r, fields, i) << 8 * i;
    }
    if (size > 0) {
        memcpy(made->body, r->body, size);
    }
    g_array_append_val(q->open, made);
    return given_up;
}

/* -------------------------------------------------------------------------------------- answers */

typedef struct answer {
    uint32_t nodes, resources;
    const record *record;
    const dasim_field *fields, *request_fields;
    uint64_t hashes;         /* those of a request with the same values ... */
    uint64_t common, of_key; /* ... in these bytes: of the fields that both have; of `key` */
} answer;

static void hash_answer(const pairing *p, answer *a)
{
    const dasim_field *here = a->request_fields, *there = a->fields;
    for (uint32_t i = 0; here && here[i].name && i < HASHED_FIELDS; i++) {
        for (uint32_t k = 0; there && there[k].name; k++) {
            bool compares_names = here[i].values && there[k].values;
            if (strcmp(here[i].name, there[k].name) == 0 && !compares_names) {
                const uint64_t byte = (uint64_t)UINT8_MAX << 8 * i;
                a->hashes |= hash_field(p, a->record, there, k) << 8 * i;
                a->common |= byte;
                a->of_key |= field_belongs_to(here, &here[i], "key") ? byte : 0;
            }
        }
    }
}

/* Of the fields with the same name in a request and an answer; the highest one counts. */
typedef enum likeness { NOTHING_IN_COMMON, EQUAL_VALUES, OTHER_VALUES, OTHER_KEY } likeness;

/* Field i of the request, and field k of the answer. */
static bool are_equal(const answer *a, const request *asked, uint32_t i, uint32_t k)
{
    uint32_t nodes = a->nodes, resources = a->resources;
    const dasim_field *here = a->request_fields, *there = a->fields;
    const record *r = a->record;
    uint32_t count = field_present(asked->body, asked->size, here, i, nodes, resources);
    bool are = count == field_present(r->body, r->size, there, k, nodes, resources);
    for (uint32_t n = 0; n < count && are; n++) {
        int64_t value =
            field_value(asked->body, &here[i], field_offset(here, i, nodes, resources), n);
        int64_t other =
            field_value(r->body, &there[k], field_offset(there, k, nodes, resources), n);
        are = here[i].values && there[k].values ? g_strcmp0(field_value_name(&here[i], value),
                                                            field_value_name(&there[k], other)) == 0
                                                : value == other;
    }
    return are;
}

static likeness compare(const answer *a, const request *asked)
{
    likeness found = NOTHING_IN_COMMON;
    for (uint32_t i = 0; a->request_fields && a->request_fields[i].name; i++) {
        const char *name = a->request_fields[i].name;
        for (uint32_t k = 0; a->fields && a->fields[k].name; k++) {
            if (strcmp(name, a->fields[k].name) == 0) {
                likeness field = are_equal(a, asked, i, k)                           ? EQUAL_VALUES
                                 : field_belongs_to(a->fields, &a->fields[k], "key") ? OTHER_KEY
                                                                                     : OTHER_VALUES;
                found = MAX(found, field);
            }
        }
    }
    return found;
}

/* The first request from index `from` on that differs at most so much; their count: none.
 * Thousands can be pending, so the hashes exclude most of them before their fields are compared. */
static guint find_like(const answer *a, const GArray *requests, guint from, likeness limit)
{
    const uint64_t must_match = limit == EQUAL_VALUES ? a->common : a->of_key;
    for (; from < requests->len; from++) {
        const request *asked = request_at(requests, from);
        if (((asked->hashes ^ a->hashes) & must_match) == 0 && compare(a, asked) <= limit) {
            break;
        }
    }
    return from;
}

/* Is it the first answer that follows from a request that has ended without one? */
static bool has_late_origin(const pairing *p, request_queue *q, const answer *a)
{
    for (guint i = 0; p->origin.node == a->record->node && i < q->ended->len; i++) {
        request *ended = request_at(q->ended, i);
        if (ended->number == p->origin.request && !ended->is_answered &&
            (q->has_results || compare(a, ended) <= EQUAL_VALUES)) {
            ended->is_answered = true;
            return true;
        }
    }
    return false;
}

/* The index of the likely request; the count of the open ones if there is none. */
static guint find_likely(const pairing *p, request_queue *q, const answer *a)
{
    guint none = q->open->len, cause = find_number(q->open, p->origin.request);
    likeness limit = q->has_results ? OTHER_VALUES : EQUAL_VALUES;
    likeness of_cause = cause < none ? compare(a, request_at(q->open, cause)) : OTHER_KEY;
    if (of_cause <= limit) {
        return cause;
    }
    guint oldest = find_like(a, q->open, 0, limit);
    if (p->skips_late) {
        bool is_named = !q->has_results && oldest < none &&
                        compare(a, request_at(q->open, oldest)) == EQUAL_VALUES;
        bool is_copy = p->origin.is_repeated && p->origin.node == a->record->node;
        if (has_late_origin(p, q, a) || (is_copy && !is_named) ||
            (oldest == none && find_like(a, q->ended, 0, limit) < q->ended->len)) {
            return none;
        }
    }
    return oldest < none          ? oldest
           : of_cause < OTHER_KEY ? cause
                                  : find_like(a, q->open, 0, OTHER_VALUES);
}

/* Ends the first open request that a note has named, and returns its number; 0: there is none. */
static uint64_t end_named(pairing *p, request_queue *q)
{
    for (guint i = 0; i < p->named->len; i++) {
        const guint index = find_number(q->open, g_array_index(p->named, uint64_t, i));
        if (index < q->open->len) {
            g_array_remove_range(p->named, 0, i + 1);
            q->awaited = 0;
            return end_request(q, index, true);
        }
    }
    return 0;
}

/* Does the answer follow from a request that has ended, and is it at least so like this one? */
static bool fits_ended_cause(const pairing *p, const request_queue *q, const answer *a,
                             likeness limit)
{
    for (guint i = q->ended->len; i-- > 0;) {
        if (request_at(q->ended, i)->number == p->origin.request) {
            return compare(a, request_at(q->ended, i)) <= limit;
        }
    }
    return false;
}

paired pairing_answer(pairing *p, const record *r, uint32_t op)
{
    request_queue *q = queue_of(p, r, op);
    const uint64_t named = end_named(p, q);
    if (named > 0) {
        return (paired){named, .is_caused = true};
    }
    const dasim_algorithm *algorithm = p->algorithms[r->component];
    const dasim_message *asked = operation_of(algorithm, true, op);
    answer a = {p->nodes, p->resources, r, operation_of(algorithm, false, r->type)->fields,
                asked ? asked->fields : NULL};
    hash_answer(p, &a);
    guint none = q->open->len, first = find_like(&a, q->open, 0, OTHER_VALUES);
    bool has_client = q->awaited > 0 && (none == 1 || first == none);
    guint found = has_client ? find_number(q->open, q->awaited) : find_likely(p, q, &a);
    bool has_other_key = none > 0 && first == none;
    q->awaited = 0;
    if (found == none) {
        has_other_key =
            has_other_key && (find_number(q->open, p->origin.request) < none ||
                              find_like(&a, q->ended, 0, OTHER_VALUES) == q->ended->len);
        return (paired){.has_other_key = has_other_key,
                        .origin = p->origin.request,
                        .is_skipped = first < none,
                        .has_old_values = first < none && !q->has_results &&
                                          find_like(&a, q->open, 0, EQUAL_VALUES) == none};
    }
    q->has_results |= !has_client && compare(&a, request_at(q->open, found)) == OTHER_VALUES;
    bool has_rival = find_like(&a, q->open, first + 1, OTHER_VALUES) < none;
    guint cause = find_number(q->open, p->origin.request);
    bool is_other =
        cause < none && cause != found && compare(&a, request_at(q->open, cause)) == OTHER_KEY;
    likeness limit = q->has_results ? OTHER_VALUES : EQUAL_VALUES;
    bool is_guessed = !has_client && found != cause &&
                      ((has_rival && find_like(&a, q->open, found + 1, limit) < none) ||
                       fits_ended_cause(p, q, &a, limit));
    uint64_t number = end_request(q, found, true);
    return (paired){number,
                    has_rival,
                    number == p->origin.request,
                    has_other_key,
                    is_other ? p->origin.request : 0,
                    is_guessed,
                    p->origin.request};
}
