/*
 * Every request of a live client is granted: there is neither deadlock nor starvation.
 *
 * A crash ends the requests of its node, so only those of the present incarnation count. If a
 * process waits because another one of its node holds the resource, the node has not requested it
 * yet; the process waits all the same.
 *
 * The violation begins when the oldest request was without hope: when a cycle in the wait-for graph
 * was closed, when a client received the resource that it never releases, when this client ended or
 * its node crashed or was paused, or with another fault; see setbacks.h.
 */
#include "check/lock_history.h"
#include "check/pace.h"
#include "check/setbacks.h"
#include "check/wait_graph.h"

#include "base/map.h"

#include <stdlib.h>
#include <string.h>

enum { REQUESTS_NAMED_MAX = 5 };

typedef struct request {
    uint32_t node, resource;
    uint64_t record;
    int64_t since;
    bool is_deadlocked; /* the lock has indicated DEADLOCK, so the client may request again */
} request;

typedef struct granting {
    uint32_t component, resources;
    map pending;      /* node and resource -> request */
    map waiting;      /* process and resource -> request: only if a node has several clients */
    request unasked;  /* a grant without a request, if the client still has it; record 0: none */
    request repeated; /* the first request of a node that already waited; record 0: none */
    uint64_t unasked_crash; /* the entry of `erased` for its node at that time */
    uint64_t *erased; /* by node: the record of the crash that has ended its last wait; 0: none */
    setbacks *setbacks;
    waiting_requests deferred;
    wait_graph *graph;
    ended_cycle crashed_cycle; /* the last one that a crash has ended */
    map paused;                /* node -> moment_of_run */
    map ended;                 /* client of `graph`, a process that has ended -> moment_of_run */
    bool has_served;
    pace pace;
} granting;

static void *make(const property *p, const world *w)
{
    (void)p;
    granting *self = g_new0(granting, 1);
    self->component = property_component(world_config_of(w), &every_request_granted);
    self->resources = world_config_of(w)->resources;
    map_init(&self->pending, sizeof(request));
    map_init(&self->waiting, sizeof(request));
    map_init(&self->paused, sizeof(moment_of_run));
    map_init(&self->ended, sizeof(moment_of_run));
    self->setbacks = setbacks_new(w, &every_request_granted);
    waiting_requests_init(&self->deferred, self->component);
    self->graph = wait_graph_new(w, self->component);
    self->erased = g_new0(uint64_t, world_nodes(w));
    return self;
}

static uint64_t key_of(const granting *self, uint32_t node, uint32_t resource)
{
    return (uint64_t)node * self->resources + resource;
}

/* If the node already waits, dasim.h forbids the request, and the first one counts. */
static void on_acquire(granting *self, const record *r, uint32_t resource)
{
    request *pending = map_at(&self->pending, key_of(self, r->node, resource));
    if (pending->record == 0) {
        *pending = (request){r->node, resource, r->number, r->at};
    } else if (!pending->is_deadlocked && self->repeated.record == 0) {
        self->repeated = (request){r->node, resource, r->number, r->at};
    }
    pending->is_deadlocked = false;
}

static void on_deadlock(granting *self, const record *r, uint32_t resource)
{
    uint64_t key = key_of(self, r->node, resource);
    if (map_find(&self->pending, key)) {
        ((request *)map_at(&self->pending, key))->is_deadlocked = true;
    }
}

static void on_client(granting *self, const record *r)
{
    const client_body *body = r->body;
    if (r->kind != RECORD_CLIENT || r->size < sizeof *body || body->client < 0 ||
        client_step_is_about_child(r->type)) {
        return;
    }
    uint64_t key = (uint64_t)body->client << 32 | body->resource;
    if (r->type == CLIENT_WAITS) {
        *(request *)map_at(&self->waiting, key) =
            (request){r->node, body->resource, r->number, r->at};
    } else {
        map_take(&self->waiting, key, NULL);
    }
}

/* What can keep a client from releasing a resource. */
static void on_stop(granting *self, const record *r)
{
    const process_body *body = r->body;
    if (r->kind == RECORD_PAUSE) {
        *(moment_of_run *)map_at(&self->paused, r->node) = (moment_of_run){r->number, r->at};
    } else if (r->kind == RECORD_RESUME || r->kind == RECORD_CRASH) {
        map_take(&self->paused, r->node, NULL);
    } else if (r->kind == RECORD_PROCESS && r->type == PROCESS_ENDED && r->size >= sizeof *body) {
        uint32_t client = wait_graph_process(self->graph, r->node, body->process);
        *(moment_of_run *)map_at(&self->ended, client) = (moment_of_run){r->cause, body->since};
    }
}

/* `request` begins with the node, and so do the 64 bits that this function gets. */
static bool is_of_node(const void *node, uint64_t key, int64_t start)
{
    (void)key;
    return memcmp(&start, node, sizeof(uint32_t)) == 0;
}

static void on_step(granting *self, const record *r)
{
    uint32_t resource;
    request served;
    if (r->kind != RECORD_REQUEST && r->kind != RECORD_INDICATION) {
        on_stop(self, r);
        on_client(self, r);
    }
    if (r->kind == RECORD_CRASH) {
        const ended_cycle cycle = wait_graph_ended_cycle(self->graph, r);
        self->crashed_cycle = cycle.end.record > 0 ? cycle : self->crashed_cycle;
    }
    waiting_requests_record(&self->deferred, r);
    wait_graph_record(self->graph, r);
    switch (lock_step_of(self->component, self->resources, r, &resource)) {
    case LOCK_ACQUIRE:
        on_acquire(self, r, resource);
        break;
    case LOCK_DEADLOCK:
        on_deadlock(self, r, resource);
        break;
    case LOCK_GRANTED:
        if (map_take(&self->pending, key_of(self, r->node, resource), &served)) {
            setbacks_served(self->setbacks, served.record);
            pace_serve(&self->pace, served.since, r);
            self->erased[r->node] = 0;
            self->has_served = true;
        } else if (self->unasked.record == 0 && self->repeated.record == 0 &&
                   !wait_graph_holds(self->graph, r->node, resource)) {
            /* A second grant to a holder does not count: its release ends both. Nor does one that
             * can be for a repeated request. */
            self->unasked = (request){r->node, resource, r->number, r->at};
            self->unasked_crash = self->erased[r->node];
        }
        break;
    case LOCK_RELEASE:
        if (self->unasked.node == r->node && self->unasked.resource == resource) {
            self->unasked.record = 0;
        }
        break;
    case LOCK_CRASH:
        if (self->unasked.node == r->node) {
            self->unasked.record = 0;
        }
        map_remove_if(&self->waiting, is_of_node, &r->node);
        for (resource = 0; map_count(&self->pending) > 0 && resource < self->resources;
             resource++) {
            if (map_take(&self->pending, key_of(self, r->node, resource), NULL)) {
                self->erased[r->node] = r->number;
            }
        }
        break;
    default:
        break;
    }
}

static void observe_messages(void *state, world *w)
{
    setbacks_observe_messages(((granting *)state)->setbacks, w);
    wait_graph_observe_messages(((granting *)state)->graph, w);
}

static void on_record(void *state, const world *w, const record *r)
{
    (void)w;
    setbacks_record(((granting *)state)->setbacks, r);
    if (!(RECORDS(r->kind) & MESSAGE_RECORDS)) {
        on_step(state, r);
    } else {
        wait_graph_record(((granting *)state)->graph, r);
    }
}

/* ---------------------------------------------------------------------------------- verdict */

typedef struct collection {
    const map *from;
    GArray *requests;
} collection;

static void collect(void *context, uint64_t key, int64_t unused)
{
    (void)unused;
    const collection *c = context;
    g_array_append_vals(c->requests, map_find(c->from, key), 1);
}

/* Oldest first. No two requests have the same record. */
static int by_record(const void *a, const void *b)
{
    uint64_t x = ((const request *)a)->record, y = ((const request *)b)->record;
    return (x > y) - (x < y);
}

/* The requests that were not granted, the oldest first. A node can have several clients that wait
 * for a resource; only the first one counts. */
static GArray *find_requests(const granting *self)
{
    GArray *all = g_array_new(FALSE, FALSE, sizeof(request));
    map_each(&self->pending, collect, &(collection){&self->pending, all});
    map_each(&self->waiting, collect, &(collection){&self->waiting, all});
    if (all->len > 0) {
        qsort(all->data, all->len, sizeof(request), by_record);
    }
    map seen;
    map_init(&seen, sizeof(uint64_t));
    guint count = 0;
    for (guint i = 0; i < all->len; i++) {
        const request *each = &g_array_index(all, request, i);
        uint64_t *is_known = map_at(&seen, key_of(self, each->node, each->resource));
        if (!*is_known) {
            g_array_index(all, request, count++) = *each;
        }
        *is_known = true;
    }
    map_clear(&seen);
    g_array_set_size(all, count);
    return all;
}

/* The request of a node remains if its clients give up. */
static GString *sentence(const wait_graph *graph, const GArray *requests)
{
    GString *text = g_string_new(NULL);
    for (guint i = 0; i < requests->len && i < REQUESTS_NAMED_MAX; i++) {
        const request *pending = &g_array_index(requests, request, i);
        bool waits = wait_graph_wants(graph, pending->node, pending->resource);
        g_string_append_printf(
            text, "%snode %" PRIu32 " %s resource %" PRIu32 " %s %s%s", i > 0 ? ", " : "",
            pending->node, waits ? "has waited for" : "requested", pending->resource,
            waits ? "since" : "at", duration_format(pending->since).text,
            waits ? "" : " and never received it (its client gave up the last attempt)");
    }
    if (requests->len > REQUESTS_NAMED_MAX) {
        g_string_append_printf(text, ", and %u more", requests->len - REQUESTS_NAMED_MAX);
    }
    return text;
}

/* NULL: there is no holder, or it is not paused. */
static const moment_of_run *pause_of(const granting *self, uint32_t holder)
{
    return holder != NOBODY ? map_find(&self->paused, wait_graph_node(self->graph, holder)) : NULL;
}

/* "node 1 has held resource 0 since 2.00 ms, and its process ended at 10.0 ms; " */
static void append_reason(const granting *self, wait_reason *reason, GString *why)
{
    uint32_t holder = reason->holder;
    g_string_append(why, reason->text);
    if (holder != NOBODY) {
        const moment_of_run *ended = map_find(&self->ended, holder);
        const moment_of_run *paused = pause_of(self, holder);
        const moment_of_run *stopped = ended ? ended : paused;
        if (paused && !ended) {
            setbacks_note(self->setbacks, LASTING_PAUSE, wait_graph_node(self->graph, holder));
        }
        if (stopped) {
            take_later(&reason->since, *stopped);
            g_string_append_printf(why, "%s at %s",
                                   ended ? ", and its process ended" : ", and was paused",
                                   duration_format(stopped->at).text);
        }
    }
    g_string_append(why, "; ");
}

/* The grant need not be the cause of the wait, so the faults close to it are named, too. */
static void name_unasked(const granting *self, const world *w, const request *oldest,
                         reason_notes *notes, GString *text)
{
    const request *unasked = &self->unasked;
    const lock_end end = wait_graph_last_end(self->graph, oldest->resource);
    endless_wait wait = {oldest->node,
                         oldest->resource,
                         {oldest->record, oldest->since},
                         end.served,
                         end.crash,
                         .unreleased = end.unreleased,
                         .release = end.at.record};
    closeness closest;
    wait.has_earlier_cause = setbacks_date(self->setbacks, w, &wait, &closest).record >
                             MAX(oldest->record, unasked->record);
    if (closest < FAULT_NEAR) {
        setbacks_name_crash(self->setbacks, w, self->unasked_crash, false, text);
    }
    GString *grant = g_string_new(NULL);
    g_string_printf(grant,
                    "node %" PRIu32 " was granted resource %" PRIu32
                    " at %s without a request, so its client does not release it; ",
                    unasked->node, unasked->resource, duration_format(unasked->since).text);
    reason_notes_add(notes, PART_UNREQUESTED, grant, grant->len);
    g_string_prepend(text, grant->str);
    g_string_free(grant, TRUE);
    if (closest >= FAULT_NEAR) {
        setbacks_find(self->setbacks, w, &wait, text);
    }
}

/* Do the edges from the request lead into a cycle that was closed before this record? */
static bool has_cycle_before(const granting *self, const request *from, uint64_t number)
{
    wait_reason reason;
    bool has_reason = wait_graph_reason(self->graph, from->node, from->resource, &reason);
    g_free(reason.text);
    return has_reason && reason.holder == NOBODY && reason.since.record < number;
}

/* A grant to a reader takes nothing from another reader that keeps the resource. */
static bool is_beside_reader(const granting *self, const request *grant)
{
    return wait_graph_node_reads(self->graph, grant->node, grant->resource) &&
           wait_graph_reader(self->graph, grant->resource, 0) != NOBODY;
}

/* A deadlock that the edges no longer show: the crash of a holder has ended it, or the lock has
 * replaced a holder, whose client still waits. Record 0: there is none. */
static ended_cycle earlier_cycle(const granting *self, uint32_t node, lock_end end,
                                 bool has_replaced)
{
    if (end.crash > 0 && end.crash == self->crashed_cycle.end.record) {
        return self->crashed_cycle;
    }
    return has_replaced ? wait_graph_standing_cycle(self->graph, node) : (ended_cycle){0};
}

/* Finds since when the oldest request is without hope, and puts the reason before the text. */
static void find_beginning(const granting *self, const world *w, request *oldest,
                           reason_notes *notes, GString *text)
{
    wait_reason reason;
    const request *unasked = &self->unasked, first = *oldest;
    GString *why = g_string_new(NULL);
    bool was_unasked = unasked->record > 0 && unasked->resource == oldest->resource &&
                       !has_cycle_before(self, oldest, unasked->record) &&
                       !is_beside_reader(self, unasked);
    if (!was_unasked && wait_graph_reason(self->graph, oldest->node, oldest->resource, &reason)) {
        take_later(&reason.since, (moment_of_run){oldest->record, oldest->since});
        append_reason(self, &reason, why);
        /* A lock can take a resource from a paused holder. Then a loss can be the cause instead. */
        const moment_of_run *paused = pause_of(self, reason.holder);
        if (paused && setbacks_has_lost(self->setbacks, oldest->node, oldest->record)) {
            const endless_wait wait = {oldest->node,
                                       oldest->resource,
                                       {oldest->record, oldest->since},
                                       wait_graph_last_end(self->graph, oldest->resource).served,
                                       .unreleased = paused->record};
            setbacks_find(self->setbacks, w, &wait, why);
        } else {
            reason_notes_add(notes, reason.holder == NOBODY ? PART_CYCLE : PART_UNRELEASED, why,
                             why->len);
        }
        oldest->record = reason.since.record;
        oldest->since = reason.since.at;
        g_free(reason.text);
    } else if (!was_unasked) {
        /* If the holder waits for another resource, that wait needs the explanation. */
        const request *last = map_find(&self->pending, key_of(self, reason.node, reason.resource));
        last = last ? last : oldest;
        lock_end end = wait_graph_last_end(self->graph, reason.resource);
        moment_of_run since = {last->record, last->since};
        endless_wait wait = {last->node,
                             reason.resource,
                             since,
                             end.served,
                             end.crash,
                             .unreleased = end.unreleased,
                             .release = end.at.record};
        const ended_cycle cycle = earlier_cycle(self, last->node, end, reason.text != NULL);
        wait.has_earlier_cause = cycle.end.record > 0;
        if (wait.has_earlier_cause) {
            g_string_append(text, "; ");
            ended_cycle_append(&cycle, text);
        }
        since = setbacks_find(self->setbacks, w, &wait, why);
        if (reason.text) {
            g_string_append_printf(why, "%s, but the lock has granted it to others since then; ",
                                   reason.text);
            g_free(reason.text);
        }
        take_later(&since, reason.since);
        oldest->record = since.record;
        oldest->since = since.at;
    }
    if (was_unasked) {
        bool is_later = unasked->record > first.record;
        oldest->record = is_later ? unasked->record : first.record;
        oldest->since = is_later ? unasked->since : first.since;
        name_unasked(self, w, &first, notes, text);
    } else if (unasked->record > first.record && unasked->node == first.node) {
        g_string_append_printf(why,
                               "node %" PRIu32 " was granted resource %" PRIu32
                               " at %s, which it had not requested; ",
                               unasked->node, unasked->resource,
                               duration_format(unasked->since).text);
    }
    g_string_prepend(text, why->str);
    g_string_free(why, TRUE);
}

static void judge(void *state, const world *w, run_end end, finding *result)
{
    const granting *self = state;
    *result = (finding){.verdict = VERDICT_HOLDS, .is_empty = !self->has_served};
    GArray *requests = find_requests(self);
    if (requests->len > 0) {
        request first = g_array_index(requests, request, 0);
        GString *reason = sentence(self->graph, requests);
        setbacks_begin_reason(self->setbacks, end);
        find_beginning(self, w, &first, end.notes, reason);
        *result = finding_at_end(end, first.record, first.since, reason);
        pace_doubt(&self->pace, w, self->component, g_array_index(requests, request, 0).since, end,
                   result);
    }
    g_array_free(requests, TRUE);
    lasting_faults_judge_waiting(&self->deferred, w, end, result);
    const request *again = &self->repeated;
    if (result->verdict == VERDICT_HOLDS && again->record > 0) {
        finding_clear(result);
        *result =
            (finding){.verdict = VERDICT_INCONCLUSIVE,
                      .reason =
                          g_strdup_printf("node %" PRIu32 " requested resource %" PRIu32
                                          " again at %s while it waited for it; a lock need not "
                                          "grant such a request",
                                          again->node, again->resource,
                                          duration_format(again->since).text)};
    }
}

static void destroy(void *state)
{
    granting *self = state;
    map_clear(&self->pending);
    map_clear(&self->waiting);
    map_clear(&self->paused);
    map_clear(&self->ended);
    waiting_requests_clear(&self->deferred);
    setbacks_free(self->setbacks);
    wait_graph_free(self->graph);
    g_free(self->erased);
    g_free(self);
}

const property every_request_granted = {
    .name = "every_request_granted",
    .subject = "request of a live client",
    .statement = "after faults stop, every request of a live client is granted",
    .reference = "L. Lamport, \"Time, Clocks, and the Ordering of Events in a Distributed "
                 "System\", CACM 21(7), 1978, condition III",
    .liveness = true,
    .service = DASIM_MUTEX,
    .make = make,
    .on_record = on_record,
    .observe_messages = observe_messages,
    .records = SETBACK_RECORDS | WAIT_RECORDS | WAITING_REQUEST_RECORDS | RECORDS(RECORD_PROCESS),
    .judge = judge,
    .destroy = destroy,
};
