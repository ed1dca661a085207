#include "observe/responses.h"

#include "base/map.h"
#include "observe/origins.h"
#include "observe/paused_requests.h"
#include "plugin/plugin.h"

#include <glib.h>
#include <string.h>

typedef struct request {
    uint64_t number; /* of its record */
    int64_t at;
    uint32_t size;
    unsigned char body[];
} request;

/* A request that has ended, although its own answer can still come. */
typedef struct overdue {
    int64_t key; /* as in responses.open */
    int64_t at;  /* -1: a crash has ended it */
} overdue;

struct responses {
    const dasim_algorithm *algorithms[STACK_MAX]; /* NULL: its service has no answers */
    bool differs[STACK_MAX]; /* an answer had other values than the request that led to it */
    uint32_t nodes, resources;
    uint32_t *open_counts; /* by node */
    uint64_t open_count, stray_answers;
    uint64_t last_answered;
    int64_t work_ends_at;
    origins *origins;
    map waiting;     /* number of a note with REASON_WAITS -> its time, until its REQUEST follows */
    GArray *crashed; /* int64_t: times of the requests that a crash has ended */
    GHashTable *overdue; /* number of the request -> overdue */
    GHashTable *open;    /* node, component and request -> GArray of request *, the oldest first */
};

static bool has_answers(const dasim_algorithm *a)
{
    const dasim_message *o = a->indications;
    while (o && o->name && o->answers == NULL) {
        o++;
    }
    return o && o->name;
}

static void free_request(void *each)
{
    g_free(*(request **)each);
}

static void free_requests(void *requests)
{
    g_array_free(requests, TRUE);
}

static const request *request_at(const GArray *requests, guint index)
{
    return g_array_index(requests, request *, index);
}

responses *responses_new(const world *w)
{
    const world_config *config = world_config_of(w);
    responses *x = NULL;
    for (uint32_t i = 0; i < config->stack_size; i++) {
        if (world_is_heard(w, i) && has_answers(config->stack[i].algorithm)) {
            x = x ? x : g_new0(responses, 1);
            x->algorithms[i] = config->stack[i].algorithm;
        }
    }
    if (x) {
        x->nodes = config->nodes;
        x->resources = config->resources;
        x->open_counts = g_new0(uint32_t, x->nodes);
        x->work_ends_at = INT64_MAX;
        x->origins = origins_new();
        map_init(&x->waiting, sizeof(int64_t));
        x->crashed = g_array_new(FALSE, FALSE, sizeof(int64_t));
        x->overdue = g_hash_table_new_full(g_int64_hash, g_int64_equal, g_free, g_free);
        x->open = g_hash_table_new_full(g_int64_hash, g_int64_equal, g_free, free_requests);
    }
    return x;
}

void responses_free(responses *x)
{
    if (x) {
        map_clear(&x->waiting);
        origins_free(x->origins);
        g_array_free(x->crashed, TRUE);
        g_hash_table_destroy(x->open);
        g_hash_table_destroy(x->overdue);
        g_free(x->open_counts);
        g_free(x);
    }
}

static int64_t key_of(const record *r, uint32_t op)
{
    return (int64_t)((uint64_t)r->node << 32 | (uint64_t)r->component << 16 | op);
}

static void on_request(responses *x, const record *r, int64_t made_at)
{
    int64_t key = key_of(r, r->type);
    GArray *requests = g_hash_table_lookup(x->open, &key);
    if (requests == NULL) {
        requests = g_array_new(FALSE, FALSE, sizeof(request *));
        g_array_set_clear_func(requests, free_request);
        g_hash_table_insert(x->open, g_memdup2(&key, sizeof key), requests);
    }
    uint32_t size = r->body ? r->size : 0;
    request *made = g_malloc(sizeof *made + size);
    *made = (request){r->number, made_at, size};
    if (size > 0) {
        memcpy(made->body, r->body, size);
    }
    g_array_append_val(requests, made);
    x->open_counts[r->node]++;
    x->open_count++;
}

/* ------------------------------------------------------------- which request an answer is about */

/* Fields with the same name in a request and its answer. */
typedef enum likeness { NOTHING_IN_COMMON, EQUAL_VALUES, OTHER_VALUES } likeness;

/* The value of the field; false if it has none, or several. */
static bool read_field(const responses *x, const void *body, size_t size, const dasim_field *fields,
                       uint32_t index, int64_t *value)
{
    if (field_present(body, size, fields, index, x->nodes, x->resources) != 1) {
        return false;
    }
    *value =
        field_value(body, &fields[index], field_offset(fields, index, x->nodes, x->resources), 0);
    return true;
}

static likeness compare(const responses *x, const request *asked, const record *r)
{
    const dasim_algorithm *a = x->algorithms[r->component];
    const dasim_message *answer = operation_of(a, false, r->type);
    const dasim_field *there = answer->fields;
    const dasim_field *here =
        operation_of(a, true, operation_find(a, true, answer->answers))->fields;
    likeness found = NOTHING_IN_COMMON;
    for (uint32_t i = 0; here && here[i].name; i++) {
        for (uint32_t k = 0; there && there[k].name; k++) {
            int64_t value, other;
            if (strcmp(here[i].name, there[k].name) == 0 &&
                read_field(x, asked->body, asked->size, here, i, &value) &&
                read_field(x, r->body, r->size, there, k, &other)) {
                found = value != other || found == OTHER_VALUES ? OTHER_VALUES : EQUAL_VALUES;
            }
        }
    }
    return found;
}

/* The index of the request with this number; their number if there is none. */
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

/* The index of the request; their number if the indication answers none of them. */
static guint find_request(responses *x, const GArray *requests, const record *r, origin of)
{
    guint none = requests->len, led_to_it = find_number(requests, of.request);
    if (led_to_it < none) {
        bool differs = compare(x, request_at(requests, led_to_it), r) == OTHER_VALUES;
        /* The messages of one request can complete another one, as in a replicated log. */
        for (guint i = 0; differs && i < none && !x->differs[r->component]; i++) {
            if (compare(x, request_at(requests, i), r) == EQUAL_VALUES) {
                return i;
            }
        }
        x->differs[r->component] |= differs;
        return led_to_it;
    }
    /* Other copies, for example of a heartbeat, can cause the first answer to a stored request. */
    bool is_second_answer = of.is_repeated && of.node == r->node;
    for (guint i = 0; i < none && !x->differs[r->component]; i++) {
        likeness found = compare(x, request_at(requests, i), r);
        if (found != OTHER_VALUES) {
            return found == EQUAL_VALUES || !is_second_answer ? i : none;
        }
    }
    return x->differs[r->component] && !is_second_answer ? 0 : none;
}

static void add_overdue(responses *x, uint64_t number, overdue ended)
{
    g_hash_table_insert(x->overdue, g_memdup2(&number, sizeof number),
                        g_memdup2(&ended, sizeof ended));
}

/* An answer from before a crash can end a new request. The answer to that one then ends the next,
 * and so on. Their times begin with the request that led to them, not the one that they end. */
static int64_t take_beginning(responses *x, const request *ended, int64_t key, const record *r,
                              origin of)
{
    const overdue *cause = g_hash_table_lookup(x->overdue, &of.request);
    if (cause == NULL || cause->key != key || compare(x, ended, r) == EQUAL_VALUES) {
        return ended->at;
    }
    int64_t since = cause->at < 0 ? ended->at : cause->at;
    g_hash_table_remove(x->overdue, &of.request);
    add_overdue(x, ended->number, (overdue){key, ended->at});
    return since;
}

static bool take_request(responses *x, const record *r, uint32_t answered, origin of,
                         int64_t *since)
{
    int64_t key = key_of(r, answered);
    GArray *requests = g_hash_table_lookup(x->open, &key);
    guint found = requests ? find_request(x, requests, r, of) : 0;
    /* Programs name the request in their answer, and their other answers are not indicated. */
    if (requests && found == requests->len &&
        strcmp(x->algorithms[r->component]->name, "external") == 0) {
        found = 0;
    }
    if (requests == NULL || found == requests->len) {
        x->stray_answers++;
        return false;
    }
    *since = take_beginning(x, request_at(requests, found), key, r, of);
    x->last_answered = request_at(requests, found)->number;
    g_array_remove_index(requests, found);
    x->open_counts[r->node]--;
    x->open_count--;
    return true;
}

/* -------------------------------------------------------------------------------------- records */

static void on_crash(responses *x, uint32_t node)
{
    GHashTableIter each;
    void *key, *value;
    g_hash_table_iter_init(&each, x->open);
    while (g_hash_table_iter_next(&each, &key, &value)) {
        GArray *requests = value;
        if ((uint32_t)(*(const uint64_t *)key >> 32) == node) {
            for (guint i = 0; i < requests->len; i++) {
                g_array_append_vals(x->crashed, &request_at(requests, i)->at, 1);
                add_overdue(x, request_at(requests, i)->number,
                            (overdue){*(const int64_t *)key, -1});
            }
            x->open_count -= requests->len;
            g_array_set_size(requests, 0);
            x->open_counts[node] = 0;
        }
    }
}

bool responses_on_record(responses *x, const record *r, int64_t *since)
{
    const dasim_algorithm *a = x->algorithms[r->component];
    bool begins = r->kind == RECORD_REQUEST && a;
    origin of = origins_record(x->origins, r, begins);
    int64_t made_at = paused_requests_record(&x->waiting, r);
    if (r->kind == RECORD_CRASH) {
        on_crash(x, r->node);
    } else if (begins && operation_answers(a, r->type) > 0) {
        on_request(x, r, made_at);
    } else if (r->kind == RECORD_INDICATION && a && r->type >= DASIM_OWN) {
        const dasim_message *o = operation_of(a, false, r->type);
        return o && o->answers &&
               take_request(x, r, operation_find(a, true, o->answers), of, since);
    }
    return false;
}

uint64_t responses_last_answered(const responses *x)
{
    return x->last_answered;
}

bool responses_node_waits(const responses *x, uint32_t node)
{
    return x->open_counts[node] > 0;
}

uint64_t responses_open(const responses *x)
{
    return x->open_count;
}

uint64_t responses_stray_answers(const responses *x)
{
    return x->stray_answers;
}

void responses_end_work(responses *x, int64_t at)
{
    x->work_ends_at = at;
}

typedef struct waiting_count {
    int64_t from, until;
    uint64_t count;
} waiting_count;

static void count_waiting(void *context, uint64_t number, int64_t at)
{
    (void)number;
    waiting_count *waiting = context;
    waiting->count += at >= waiting->from && at <= waiting->until;
}

uint64_t responses_unanswered(const responses *x, int64_t from)
{
    GHashTableIter each;
    void *value;
    waiting_count waiting = {from, x->work_ends_at, 0};
    map_each(&x->waiting, count_waiting, &waiting);
    for (guint i = 0; i < x->crashed->len; i++) {
        count_waiting(&waiting, 0, g_array_index(x->crashed, int64_t, i));
    }
    g_hash_table_iter_init(&each, x->open);
    while (g_hash_table_iter_next(&each, NULL, &value)) {
        const GArray *requests = value;
        for (guint i = 0; i < requests->len; i++) {
            count_waiting(&waiting, 0, request_at(requests, i)->at);
        }
    }
    return waiting.count;
}
