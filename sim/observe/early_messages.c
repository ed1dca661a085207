/* Only requests in progress and their messages in flight are stored. */
#include "observe/early_messages.h"

#include "base/map.h"
#include "observe/paused_requests.h"

#include <glib.h>
#include <stdlib.h>

/* Enough for a release, its announcement to all nodes, their answers, and a confirmation. */
enum { LATE_HOPS_MAX = 4 };
/* A deferred answer is sought among so many of the oldest requests of its receiver. A node with an
 * overloaded server can have millions. */
enum { QUESTIONERS_MAX = 256 };

/* The request for which a message is sent, or a handler runs. All 0: none. */
typedef struct purpose {
    uint64_t request; /* number of its record */
    uint32_t node;
    uint32_t late_hops; /* since the request has ended; with `is_of_user`, since it has begun */
    message_owner owner;
    bool is_question;
} purpose;

typedef struct open_request {
    purpose purpose;
    uint32_t component;
    uint64_t key;
    map asked; /* node that has received a question and not answered it -> type of the question */
} open_request;

/* A request or an indication, and the purpose of its handler. */
typedef struct recent_call {
    uint64_t number; /* of its record */
    purpose purpose;
} recent_call;

enum { CALLS_REMEMBERED = 16 };

struct early_messages {
    int64_t warm_up;
    uint32_t nodes;
    uint32_t locks_and_memories; /* a bit for each such component */
    GArray **open; /* by node: open_request, the oldest first; NULL: there is no warm-up */
    map in_flight; /* number of a SEND -> purpose */
    map paused;    /* early requests that have not reached their node, see paused_requests.h */
    uint64_t early_count; /* of `open` and `in_flight` */
    uint32_t uncertain;
    bool is_over;
    bool is_of_user;                     /* the service, see rule 4 */
    purpose handler;                     /* that runs now */
    recent_call calls[CALLS_REMEMBERED]; /* a ring buffer */
    uint64_t call_count;
};

/* ------------------------------------------------------------------------------------ requests */

static open_request *request_at(const early_messages *e, uint32_t node, guint index)
{
    bool exists = !e->is_over && node < e->nodes && index < e->open[node]->len;
    return exists ? &g_array_index(e->open[node], open_request, index) : NULL;
}

/* The number of requests of the node if there is no such request. */
static guint index_of(const early_messages *e, uint32_t node, uint32_t component, uint64_t key)
{
    guint index = 0;
    for (const open_request *each; (each = request_at(e, node, index)); index++) {
        if (each->component == component && each->key == key) {
            break;
        }
    }
    return index;
}

static int by_record(const void *a, const void *b)
{
    const open_request *x = a, *y = b;
    return (x->purpose.request > y->purpose.request) - (x->purpose.request < y->purpose.request);
}

/* NULL: it has ended. */
static open_request *request_of(const early_messages *e, purpose p)
{
    const open_request wanted = {.purpose = p};
    const open_request *oldest = request_at(e, p.node, 0);
    return oldest ? bsearch(&wanted, oldest, e->open[p.node]->len, sizeof wanted, by_record) : NULL;
}

static void remove_request(early_messages *e, uint32_t node, guint index)
{
    const open_request *ended = request_at(e, node, index);
    if (ended) {
        e->early_count -= ended->purpose.owner == OWNER_EARLY;
        g_array_remove_index(e->open[node], index);
    }
}

/* The last record is a request, whose handler acts for `p`. */
static void set_purpose_of_call(early_messages *e, purpose p)
{
    e->handler = e->calls[e->call_count % CALLS_REMEMBERED].purpose = p;
}

void early_messages_request(early_messages *e, const record *r, uint64_t key, int64_t made_at)
{
    if (e->is_over || r->node >= e->nodes) {
        return;
    }
    message_owner owner = made_at < e->warm_up ? OWNER_EARLY : OWNER_MEASURED;
    open_request made = {.purpose = {.request = r->number, .node = r->node, .owner = owner},
                         .component = r->component,
                         .key = key};
    map_init(&made.asked, sizeof(int64_t));
    g_array_append_val(e->open[r->node], made);
    e->early_count += owner == OWNER_EARLY;
    made.purpose.is_question = true;
    set_purpose_of_call(e, made.purpose);
}

void early_messages_request_of_user(early_messages *e, const record *r, int64_t made_at)
{
    e->is_of_user = true;
    early_messages_request(e, r, r->number, made_at);
}

void early_messages_release(early_messages *e, const record *r, uint64_t key)
{
    guint index = index_of(e, r->node, r->component, key);
    const open_request *released = request_at(e, r->node, index);
    set_purpose_of_call(e, released ? released->purpose : (purpose){0});
    remove_request(e, r->node, index);
}

void early_messages_end(early_messages *e, uint32_t node, uint32_t component, uint64_t key)
{
    remove_request(e, node, index_of(e, node, component, key));
}

/* ------------------------------------------------------------------------------------ messages */

/* A component below the service, unless it is a lock or a memory, carries questions and answers in
 * messages of the same type. Its acknowledgements are no answers. */
static bool take_question(const early_messages *e, open_request *request, const record *answer)
{
    const uint32_t answering = e->locks_and_memories | 1u << request->component;
    int64_t type;
    return request->purpose.node == answer->peer && map_get(&request->asked, answer->node, &type) &&
           (answering >> answer->component & 1 || answer->type == type) &&
           map_take(&request->asked, answer->node, NULL);
}

/* The rules 1 to 4 of early_messages.h. */
static purpose purpose_of(early_messages *e, const record *r, uint32_t requester)
{
    open_request *request = request_at(e, requester, 0);
    if (request && e->open[requester]->len == 1) {
        return request->purpose;
    }
    if (e->handler.is_question || e->handler.owner == OWNER_NONE) {
        return e->handler;
    }
    request = request_of(e, e->handler);
    if (request && take_question(e, request, r)) {
        return request->purpose;
    }
    for (guint i = 0; i < QUESTIONERS_MAX && (request = request_at(e, r->peer, i)); i++) {
        if (take_question(e, request, r)) {
            return request->purpose;
        }
    }
    return e->handler;
}

message_owner early_messages_send(early_messages *e, const record *r, uint32_t requester)
{
    purpose p = purpose_of(e, r, requester);
    bool concerns_owner = p.node == r->node || p.node == r->peer || p.node == requester;
    /* Such as a vote that the release has freed, after a first answer "not yet". */
    const bool can_serve_receiver =
        !e->is_of_user && p.late_hops > 0 && p.node != r->peer && request_at(e, r->peer, 0);
    if (r->node != r->peer && (p.owner == OWNER_NONE || !concerns_owner || can_serve_receiver)) {
        e->uncertain |= 1u << r->component;
    }
    if (p.owner != OWNER_NONE && !e->is_over) {
        *(purpose *)map_at(&e->in_flight, r->number) = p;
        e->early_count += p.owner == OWNER_EARLY;
    }
    return p.owner;
}

uint32_t early_messages_uncertain(const early_messages *e)
{
    return e->uncertain;
}

/* Only the first copy of a duplicated message has a purpose. */
static purpose take_message(early_messages *e, const record *arrival)
{
    purpose p = {0};
    map_take(&e->in_flight, arrival->cause, &p);
    e->early_count -= p.owner == OWNER_EARLY;
    return p;
}

static void on_receive(early_messages *e, const record *r)
{
    purpose p = take_message(e, r);
    open_request *request = request_of(e, p);
    if (request && p.is_question) {
        map_put(&request->asked, r->node, r->type);
    }
    p.is_question = false;
    if (e->is_of_user) {
        p.late_hops = request ? p.late_hops + 1 : LATE_HOPS_MAX;
    } else {
        p.late_hops += request == NULL;
    }
    e->handler = p.late_hops < LATE_HOPS_MAX ? p : (purpose){0};
}

static void on_timer(early_messages *e, const record *r)
{
    const open_request *oldest = request_at(e, r->node, 0);
    const bool has_purpose = oldest && oldest->component == r->component && !e->is_of_user;
    e->handler = has_purpose ? oldest->purpose : (purpose){0};
}

/* Calls between components wait in a queue, so the next request of a client can come between a
 * release and its call to the component below. */
static void on_call(early_messages *e, const record *r)
{
    for (size_t i = 0; r->cause > 0 && i < CALLS_REMEMBERED; i++) {
        e->handler = e->calls[i].number == r->cause ? e->calls[i].purpose : e->handler;
    }
    e->calls[++e->call_count % CALLS_REMEMBERED] = (recent_call){r->number, e->handler};
}

bool early_messages_record(early_messages *e, const record *r)
{
    const bool is_call = r->kind == RECORD_REQUEST || r->kind == RECORD_INDICATION;
    if (is_call && !e->is_over) {
        on_call(e, r);
    }
    e->is_over |= r->at >= e->warm_up && e->early_count == 0 && map_count(&e->paused) == 0 &&
                  e->handler.owner != OWNER_EARLY && !is_call;
    if (e->is_over) {
        return false;
    }
    if (r->at < e->warm_up || r->kind == RECORD_REQUEST) {
        paused_requests_record(&e->paused, r);
    }
    switch (r->kind) {
    case RECORD_RECEIVE:
        on_receive(e, r);
        break;
    case RECORD_LOST:
        take_message(e, r);
        break;
    case RECORD_TIMER:
        on_timer(e, r);
        break;
    case RECORD_BOOT:
        e->handler = (purpose){0};
        break;
    case RECORD_CRASH:
        while (request_at(e, r->node, 0)) {
            remove_request(e, r->node, 0);
        }
        break;
    default:
        break;
    }
    return true;
}

/* ----------------------------------------------------------------------------------- new, free */

static void clear_request(void *request)
{
    map_clear(&((open_request *)request)->asked);
}

early_messages *early_messages_new(const world_config *config, int64_t warm_up)
{
    early_messages *e = g_new0(early_messages, 1);
    const uint32_t nodes = config->nodes;
    for (uint32_t i = 0; i < config->stack_size; i++) {
        const dasim_algorithm *a = config->stack[i].algorithm;
        const bool is = algorithm_provides(a, DASIM_MUTEX) || algorithm_provides(a, DASIM_MEMORY);
        e->locks_and_memories |= (uint32_t)is << i;
    }
    e->warm_up = warm_up;
    e->nodes = nodes;
    e->is_over = warm_up == 0;
    e->open = e->is_over ? NULL : g_new(GArray *, nodes);
    for (uint32_t node = 0; e->open && node < nodes; node++) {
        e->open[node] = g_array_new(FALSE, FALSE, sizeof(open_request));
        g_array_set_clear_func(e->open[node], clear_request);
    }
    map_init(&e->in_flight, sizeof(purpose));
    map_init(&e->paused, sizeof(int64_t));
    return e;
}

void early_messages_free(early_messages *e)
{
    for (uint32_t node = 0; e->open && node < e->nodes; node++) {
        g_array_free(e->open[node], TRUE);
    }
    g_free(e->open);
    map_clear(&e->in_flight);
    map_clear(&e->paused);
    g_free(e);
}
