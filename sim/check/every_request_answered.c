/*
 * Every request of a live client gets its answer. With request_clients, no algorithm has to promise
 * this. Without them, a request can be meant to get none, so the property must be named.
 *
 * Records do not show who makes a request, so all requests to the component count for which it
 * declares an answer. A node needs as many answers as it has requests of each kind, and a request()
 * needs one with its `key`. The pairing of observe/pairing.h says which request has none; it dates
 * the violation. A crash ends the requests of its node. The violation begins as in
 * every_request_granted.c.
 */
#include "check/setbacks.h"

#include "base/map.h"
#include "base/plural.h"
#include "base/rng.h"
#include "base/service.h"
#include "observe/pairing.h"

/* The requests of one kind on one node, since its last crash. */
typedef struct request_counts {
    uint32_t missing;     /* answers */
    uint32_t other;       /* the last stray answer of another kind since `since`; 0: none */
    int64_t since;        /* answers have been missing since then */
    uint64_t answered;    /* in this time */
    moment_of_run last;   /* request */
    int64_t missing_keys; /* request()s that have had no answer with their `key`, or without any */
    bool has_old_values;  /* an answer without a `key` had those of a request that has ended */
} request_counts;

/* A request for which the pairing has found no answer. */
typedef struct open_request {
    int64_t at;       /* first, for map_each() */
    gsize index;      /* in `counts` */
    bool is_given_up; /* its client has asked again */
} open_request;

typedef struct answers {
    const dasim_algorithm *algorithm;
    uint32_t component, nodes;
    uint32_t kinds;         /* requests that the algorithm declares */
    request_counts *counts; /* [node][kind] */
    uint64_t *crashes;      /* by node: the record of its last one */
    map open;               /* record -> open_request */
    map *keys; /* see key_of() -> the count of request()s that lack an answer with this `key` */
    pairing *pairing;
    uint64_t served; /* see endless_wait */
    setbacks *setbacks;
    waiting_requests deferred;
} answers;

uint32_t every_request_answered_component(const world_config *config)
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
    return every_request_answered_component(config) < STACK_MAX
               ? NULL
               : "the property needs an algorithm in `run` that declares `answers`";
}

static void *make(const property *p, const world *w)
{
    (void)p;
    answers *self = g_new0(answers, 1);
    self->component = every_request_answered_component(world_config_of(w));
    self->algorithm = world_config_of(w)->stack[self->component].algorithm;
    self->nodes = world_nodes(w);
    while (self->algorithm->requests && self->algorithm->requests[self->kinds].name) {
        self->kinds++;
    }
    self->counts = g_new0(request_counts, (gsize)self->nodes * self->kinds);
    self->crashes = g_new0(uint64_t, self->nodes);
    map_init(&self->open, sizeof(open_request));
    self->keys = map_new();
    self->pairing = pairing_new(w, true);
    self->setbacks = setbacks_new(w, NULL);
    waiting_requests_init(&self->deferred, self->component);
    return self;
}

static void give_up(answers *self, uint64_t number)
{
    open_request *request = map_find(&self->open, number);
    if (request) {
        request->is_given_up = true;
    }
}

/* A hash of the node, its incarnation, the kind of request and the `key`; 0: there is no `key`. */
static uint64_t key_of(const answers *self, const record *r, gsize index)
{
    const uint64_t key = pairing_key(self->pairing, r);
    const uint64_t owner = rng_mix(index ^ RNG_SECRET_0, self->crashes[r->node] ^ RNG_SECRET_1);
    return key == 0 ? 0 : rng_mix(owner ^ RNG_SECRET_0, key ^ RNG_SECRET_1) | 1;
}

static void on_request(answers *self, const record *r, gsize index)
{
    request_counts *counts = &self->counts[index];
    if (counts->missing++ == 0) {
        counts->since = r->at;
        counts->answered = counts->other = 0;
    }
    counts->last = (moment_of_run){r->number, r->at};
    const uint64_t key = pairing_is_awaited(self->pairing, r) ? 0 : key_of(self, r, index);
    if (key != 0) {
        ++*(int64_t *)map_at(self->keys, key);
        counts->missing_keys++;
    }
    give_up(self, pairing_request(self->pairing, r));
    *(open_request *)map_at(&self->open, r->number) = (open_request){r->at, index};
}

/* Returns false if the answer has no `key`. Such an answer can be for any request. */
static bool take_key(answers *self, const record *r, gsize index)
{
    request_counts *counts = &self->counts[index];
    const uint64_t key = key_of(self, r, index);
    int64_t *waiting = key != 0 ? map_find(self->keys, key) : NULL;
    counts->missing_keys -= (key == 0 || waiting) && counts->missing_keys > 0;
    if (waiting && --*waiting == 0) {
        map_take(self->keys, key, NULL);
    }
    return key != 0;
}

static void on_answer(answers *self, const record *r, uint32_t op, gsize index)
{
    request_counts *counts = &self->counts[index];
    const paired pair = pairing_answer(self->pairing, r, op);
    const open_request *cause = map_find(&self->open, pair.origin);
    const bool is_for_cause =
        cause && cause->index == index && (cause->is_given_up || pair.is_skipped);
    const uint64_t ended = is_for_cause ? pair.origin : pair.request;
    give_up(self, pair.request); /* if its client has taken a late answer */
    map_take(&self->open, ended, NULL);
    const bool has_key = take_key(self, r, index);
    if (counts->missing > 0) {
        counts->has_old_values |= ended == 0 && pair.has_old_values && !has_key;
        setbacks_served(self->setbacks, ended > 0 ? ended : counts->last.record);
        self->served = MAX(self->served, ended > 0 ? ended : counts->last.record);
        counts->missing--;
        counts->answered++;
    }
}

/* Is the indication an answer for which no request of its node waits? */
static bool is_stray_answer(const answers *self, const record *r)
{
    bool is_stray = r->kind == RECORD_INDICATION && operation_is_answer(self->algorithm, r->type);
    for (uint32_t kind = 0; is_stray && kind < self->kinds; kind++) {
        is_stray = self->counts[(gsize)r->node * self->kinds + kind].missing == 0 ||
                   !operation_completes(self->algorithm, r->type, DASIM_OWN + kind);
    }
    return is_stray;
}

static void on_record(void *state, const world *w, const record *r)
{
    (void)w;
    answers *self = state;
    const bool is_call = (r->kind == RECORD_REQUEST || r->kind == RECORD_INDICATION) &&
                         r->component == self->component;
    const bool is_stray = is_call && is_stray_answer(self, r);
    setbacks_record(self->setbacks, r);
    waiting_requests_record(&self->deferred, r);
    pairing_record(self->pairing, r, is_call && r->kind == RECORD_REQUEST);
    for (uint32_t kind = 0; (is_call || r->kind == RECORD_CRASH) && kind < self->kinds; kind++) {
        const gsize index = (gsize)r->node * self->kinds + kind;
        const uint32_t op = DASIM_OWN + kind;
        if (r->kind == RECORD_CRASH) {
            self->counts[index] = (request_counts){0};
            self->crashes[r->node] = r->number;
        } else if (r->kind == RECORD_REQUEST) {
            if (r->type == op && operation_answers(self->algorithm, op) > 0) {
                on_request(self, r, index);
            }
        } else if (operation_completes(self->algorithm, r->type, op)) {
            on_answer(self, r, op, index);
        } else if (is_stray) {
            self->counts[index].other = r->type;
        }
    }
}

typedef struct open_search {
    const answers *of;
    moment_of_run *oldest;
} open_search;

static void take_if_older(void *context, uint64_t number, int64_t at)
{
    const open_search *search = context;
    const answers *self = search->of;
    const open_request *request = map_find(&self->open, number);
    const request_counts *counts = &self->counts[request->index];
    const bool can_wait =
        counts->missing > 0
            ? at >= counts->since
            : (counts->missing_keys > 0 || counts->has_old_values) && !request->is_given_up;
    moment_of_run *oldest = &search->oldest[request->index];
    if (can_wait && number > self->crashes[request->index / self->kinds] &&
        (oldest->record == 0 || number < oldest->record)) {
        *oldest = (moment_of_run){number, at};
    }
}

/* For each node and kind, the oldest request without an answer; record 0: none. To be freed. */
static moment_of_run *oldest_open(const answers *self)
{
    const gsize count = (gsize)self->nodes * self->kinds;
    open_search search = {self, g_new0(moment_of_run, count)};
    for (gsize i = 0; i < count; i++) {
        search.oldest[i] = self->counts[i].missing > 0 ? self->counts[i].last : search.oldest[i];
    }
    map_each(&self->open, take_if_older, &search);
    return search.oldest;
}

static void append_wait(const answers *self, gsize index, GString *reason)
{
    const request_counts *counts = &self->counts[index];
    const uint32_t node = (uint32_t)(index / self->kinds);
    const char *name = self->algorithm->requests[index % self->kinds].name;
    if (counts->missing == 0) {
        g_string_append_printf(
            reason,
            "node %" PRIu32
            " has had enough answers to %s, but none with the %s of one of these requests",
            node, name, counts->missing_keys > 0 ? "`key`" : "values");
    } else if (counts->answered > 0) {
        g_string_append_printf(reason,
                               "node %" PRIu32 " has had an answer to only %" PRIu64
                               " of its %" PRIu64 " requests %s since %s",
                               node, counts->answered, counts->answered + counts->missing, name,
                               duration_format(counts->since).text);
    } else {
        g_string_append_printf(reason,
                               "node %" PRIu32 " has been waiting for an answer to %s since %s",
                               node, name, duration_format(counts->since).text);
        if (counts->other > 0) {
            g_string_append_printf(reason, ", but received %s",
                                   self->algorithm->indications[counts->other - DASIM_OWN].name);
        }
    }
}

/* Values other than a `key` can be results, so they do not prove for which request an answer is. */
static bool is_doubtful(const request_counts *counts)
{
    return counts->missing == 0 && counts->missing_keys == 0;
}

static void judge(void *state, const world *w, run_end end, finding *result)
{
    const answers *self = state;
    moment_of_run *oldest = oldest_open(self);
    gsize first = G_MAXSIZE, doubtful = G_MAXSIZE;
    uint32_t count = 0;
    for (gsize i = 0; i < (gsize)self->nodes * self->kinds; i++) {
        if (oldest[i].record == 0 ||
            node_set_has(world_config_of(w)->byzantine, (uint32_t)(i / self->kinds))) {
            continue;
        }
        if (is_doubtful(&self->counts[i])) {
            doubtful = MIN(doubtful, i);
        } else if (count++ == 0 || oldest[i].record < oldest[first].record) {
            first = i;
        }
    }
    const gsize named = count > 0 ? first : doubtful;
    const moment_of_run request = named < G_MAXSIZE ? oldest[named] : (moment_of_run){0};
    g_free(oldest);
    *result = (finding){.verdict = VERDICT_HOLDS, .is_empty = self->served == 0};
    if (count == 0) {
        lasting_faults_judge_waiting(&self->deferred, w, end, result);
    }
    if (request.record == 0 || result->verdict != VERDICT_HOLDS) {
        return;
    }
    GString *reason = g_string_new(NULL);
    append_wait(self, named, reason);
    if (count == 0) {
        g_string_append(reason, "; if a field says for which request an answer is, call it `key`");
        *result = (finding){VERDICT_INCONCLUSIVE, request.record, request.at,
                            g_string_free(reason, FALSE)};
        return;
    }
    if (count > 1) {
        g_string_append_printf(reason, "; %" PRIu32 " more %s no answer", count - 1,
                               plural_of(count - 1, "request has", "requests have"));
    }
    setbacks_begin_reason(self->setbacks, end);
    endless_wait wait = {(uint32_t)(named / self->kinds), NOBODY, request, self->served};
    moment_of_run since = setbacks_find(self->setbacks, w, &wait, reason);
    *result = finding_at_end(end, since.record, since.at, reason);
}

static void destroy(void *state)
{
    answers *self = state;
    g_free(self->counts);
    g_free(self->crashes);
    map_clear(&self->open);
    map_free(self->keys);
    pairing_free(self->pairing);
    waiting_requests_clear(&self->deferred);
    setbacks_free(self->setbacks);
    g_free(self);
}

const property every_request_answered = {
    .name = "every_request_answered",
    .subject = "request of a live client",
    .statement = "after faults stop, every request of a live client gets its answer",
    .detail = "It is about a service that declares `answers`: each request of request_clients,\n"
              "request() and p:ask counts, if `answers` names its kind. With request_clients,\n"
              "it is always checked; otherwise `promises` or `expect` must name it.\n"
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
