/*
 * Every request of a live client gets its answer. With request_clients, no algorithm has to promise
 * this. Without them, a request can be meant to get none, so the property must be named.
 *
 * Records do not show who makes a request, so all requests to the component count for which it
 * declares an answer. A node needs as many answers as it has requests of each kind. If it has
 * only a part of them, the reason counts them, and the last request dates the violation. A crash
 * ends the requests of its node. The violation begins as in every_request_granted.c.
 */
#include "check/setbacks.h"

#include "base/plural.h"
#include "base/service.h"

typedef struct pending_request {
    uint64_t record; /* 0: there is none */
    int64_t since;
    uint32_t other;       /* the last answer to another kind of request since then; 0: none */
    uint32_t count;       /* of this kind without an answer */
    uint64_t last_record; /* of the last of them */
    int64_t last_since;
    int64_t first_since; /* the node has had a pending request of this kind since then */
    uint64_t answered;   /* in this time */
} pending_request;

typedef struct answers {
    const dasim_algorithm *algorithm;
    uint32_t component, nodes;
    uint32_t kinds;           /* requests that the algorithm declares */
    pending_request *pending; /* [node][kind] */
    uint64_t served;          /* see endless_wait */
    setbacks *setbacks;
    waiting_requests deferred;
} answers;

/* STACK_MAX: there is none. */
static uint32_t judged_component(const world_config *config)
{
    const uint32_t component = config->answering > 0
                                   ? config->answering - 1
                                   : property_component(config, &every_request_answered);
    return component < STACK_MAX && stack_is_heard(config, component) &&
                   algorithm_has_answers(config->stack[component].algorithm)
               ? component
               : STACK_MAX;
}

static const char *missing(const world_config *config)
{
    return judged_component(config) < STACK_MAX
               ? NULL
               : "the property needs an algorithm in `run` that declares `answers`";
}

static void *make(const property *p, const world *w)
{
    (void)p;
    answers *self = g_new0(answers, 1);
    self->component = judged_component(world_config_of(w));
    self->algorithm = world_config_of(w)->stack[self->component].algorithm;
    self->nodes = world_nodes(w);
    while (self->algorithm->requests && self->algorithm->requests[self->kinds].name) {
        self->kinds++;
    }
    self->pending = g_new0(pending_request, (gsize)self->nodes * self->kinds);
    self->setbacks = setbacks_new(w, NULL);
    waiting_requests_init(&self->deferred, self->component);
    return self;
}

static void on_record(void *state, const world *w, const record *r)
{
    (void)w;
    answers *self = state;
    bool is_call = r->kind == RECORD_REQUEST || r->kind == RECORD_INDICATION;
    setbacks_record(self->setbacks, r);
    waiting_requests_record(&self->deferred, r);
    if (r->kind != RECORD_CRASH && !(is_call && r->component == self->component)) {
        return;
    }
    for (uint32_t kind = 0; kind < self->kinds; kind++) {
        pending_request *request = &self->pending[(gsize)r->node * self->kinds + kind];
        uint32_t op = DASIM_OWN + kind;
        if (r->kind == RECORD_CRASH) {
            request->record = 0;
        } else if (r->kind == RECORD_REQUEST && r->type == op) {
            *request = request->record > 0
                           ? *request
                           : (pending_request){r->number, r->at, .first_since = r->at};
            request->count++;
            request->last_record = r->number;
            request->last_since = r->at;
        } else if (r->kind == RECORD_INDICATION && request->record > 0 &&
                   operation_completes(self->algorithm, r->type, op)) {
            setbacks_served(self->setbacks, request->record);
            self->served = MAX(self->served, request->record);
            request->record = --request->count > 0 ? request->last_record : 0;
            request->since = request->last_since;
            request->answered++;
        } else if (r->kind == RECORD_INDICATION && r->type >= DASIM_OWN &&
                   self->algorithm->indications[r->type - DASIM_OWN].answers) {
            request->other = r->type;
        }
    }
}

static void append_wait(const answers *self, uint32_t node, const char *name,
                        const pending_request *request, GString *reason)
{
    if (request->answered > 0) { /* the records do not show which request waits */
        g_string_append_printf(reason,
                               "node %" PRIu32 " has had an answer to only %" PRIu64
                               " of its %" PRIu64 " requests %s since %s",
                               node, request->answered, request->answered + request->count, name,
                               duration_format(request->first_since).text);
        return;
    }
    g_string_append_printf(reason, "node %" PRIu32 " has been waiting for an answer to %s since %s",
                           node, name, duration_format(request->since).text);
    if (request->other > 0) {
        g_string_append_printf(reason, ", but received %s",
                               self->algorithm->indications[request->other - DASIM_OWN].name);
    }
}

static void judge(void *state, const world *w, run_end end, finding *result)
{
    const answers *self = state;
    gsize first = 0;
    uint32_t count = 0;
    for (gsize i = 0; i < (gsize)self->nodes * self->kinds; i++) {
        uint64_t issued = self->pending[i].record;
        if (issued > 0 &&
            !node_set_has(world_config_of(w)->byzantine, (uint32_t)(i / self->kinds)) &&
            operation_answers(self->algorithm, DASIM_OWN + i % self->kinds) > 0) {
            first = count++ == 0 || issued < self->pending[first].record ? i : first;
        }
    }
    *result = (finding){.verdict = VERDICT_HOLDS, .is_empty = self->served == 0};
    if (count == 0) {
        lasting_faults_judge_waiting(&self->deferred, w, end, result);
        return;
    }
    pending_request oldest = self->pending[first];
    uint32_t node = (uint32_t)(first / self->kinds);
    GString *reason = g_string_new(NULL);
    append_wait(self, node, self->algorithm->requests[first % self->kinds].name, &oldest, reason);
    if (count > 1) {
        g_string_append_printf(reason, "; %" PRIu32 " more %s no answer", count - 1,
                               plural_of(count - 1, "request has", "requests have"));
    }
    setbacks_begin_reason(self->setbacks, end);
    endless_wait wait = {node, NOBODY, {oldest.record, oldest.since}, self->served};
    moment_of_run since = setbacks_find(self->setbacks, w, &wait, reason);
    *result = finding_at_end(end, since.record, since.at, reason);
}

static void destroy(void *state)
{
    answers *self = state;
    g_free(self->pending);
    waiting_requests_clear(&self->deferred);
    setbacks_free(self->setbacks);
    g_free(self);
}

const property every_request_answered = {
    .name = "every_request_answered",
    .subject = "request of a live client",
    .statement = "after faults stop, every request of a live client gets its answer",
    .detail = "It is about a service that declares `answers`: each request of request_clients,\n"
              "request() and p:ask counts. With request_clients, it is always checked;\n"
              "otherwise `promises` or `expect` must name it.\n"
              "An answer NAME_UNCERTAIN, with which the service gives a request up, counts, too.\n"
              "So does a `timeout` of the client, except that of a final read, which it repeats.\n"
              "The line \"given up\" of `dasim run` shows that.",
    .reference = CACHIN "section 4.2, termination",
    .liveness = true,
    .fits = algorithm_has_answers,
    .missing = missing,
    .make = make,
    .on_record = on_record,
    .records = SETBACK_RECORDS | WAITING_REQUEST_RECORDS | RECORDS(RECORD_INDICATION),
    .deciding = RECORDS(RECORD_REQUEST) | RECORDS(RECORD_INDICATION) | RECORDS(RECORD_CRASH),
    .judge = judge,
    .destroy = destroy,
};
