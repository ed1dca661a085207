/* Broadcasts: which messages do the nodes deliver? */
#include "check/broadcast_history.h"

#include <string.h>

/* ------------------------------------------------------------------------------------- safety */

static void start_safety(void *state, const world *w)
{
    broadcasts *self = state;
    broadcasts_start(self, safety_property(state), w);
    self->requests = precedents_new(self->nodes);
}

/* Only values count: if `origin` names a node that has not broadcast the value, the field is wrong,
 * not the delivery. But a Byzantine node can forge the field: see integrity in module 3.11. */
static void start_creation(void *state, const world *w)
{
    broadcasts *self = state;
    start_safety(state, w);
    self->has_origin &= self->byzantine.count > 0;
}

/* The subject of "... requested BROADCAST". For g_free(). */
static char *missing_sender(const broadcasts *self, const record *r)
{
    if (!self->has_origin) {
        return g_strdup("no node has");
    }
    const int64_t origin = operations_field(&self->reader, r, "origin", NULL);
    return origin >= 0 && origin < self->nodes
               ? g_strdup_printf("its origin, node %" PRId64 ", has not", origin)
               : g_strdup("its field `origin` names no node that has");
}

static bool step_creation(void *state, const world *w, const record *r, finding *v)
{
    (void)w;
    broadcasts *self = state;
    uint32_t index;
    if (!broadcasts_take(self, r, &index) || broadcasts_is_of_byzantine(self, r) ||
        precedents_count(self->requests, index, r, 1) > 0) {
        return false;
    }
    char *who = missing_sender(self, r);
    v->reason =
        delivery_sentence(self, r, index, "but %s requested %s of it before%s", who,
                          self->reader.request->name, precedents_remark(self->requests, index, 0));
    g_free(who);
    return true;
}

static bool step_duplication(void *state, const world *w, const record *r, finding *v)
{
    (void)w;
    broadcasts *self = state;
    uint32_t index;
    if (!broadcasts_take(self, r, &index) || broadcasts_is_of_byzantine(self, r)) {
        return false;
    }
    uint64_t times = delivery_of(self, index, r->node)->times;
    uint64_t requested = times > 1 ? precedents_count(self->requests, index, r, times) : 1;
    uint64_t allowed = MAX(requested, 1);
    if (times > allowed) {
        const char *remark = precedents_remark(self->requests, index, allowed);
        v->reason =
            allowed == 1
                ? delivery_sentence(self, r, index, "for the second time since its start%s", remark)
                : delivery_sentence(self, r, index,
                                    "%" PRIu64 " times since its start, but %s of it was "
                                    "requested only %" PRIu64 " times%s",
                                    times, self->reader.request->name, allowed, remark);
    }
    return times > allowed;
}

static bool can_be_duplicate(const message *m)
{
    return m->is_delivered_twice;
}

static void finish_duplication(void *state, const world *w, finding *result)
{
    const broadcasts *self = state;
    broadcasts_finish_correct(state, w, result);
    broadcasts_doubt_repetitions(self, result);
    broadcasts_qualify(self, can_be_duplicate, result);
}

/* Both properties have the same operations, but they can judge different components. */
static const char *creation_missing(const world_config *config)
{
    return broadcasts_missing_origin(config, &no_creation);
}

static const char *duplication_missing(const world_config *config)
{
    return broadcasts_missing_origin(config, &no_duplication);
}

BROADCAST_RULE(creation_rule, start_creation, step_creation, broadcasts_finish_correct,
               RECORDS(RECORD_RECEIVE));
BROADCAST_RULE(duplication_rule, start_safety, step_duplication, finish_duplication,
               RECORDS(RECORD_RECEIVE));

const property no_creation = {
    .name = "no_creation",
    .subject = "delivery",
    .statement = "nodes deliver only messages that a node has broadcast",
    .reference = CACHIN "module 3.1",
    .outlives_clients = true,
    .knows_byzantine = true,
    .operations = &of_broadcasts,
    .missing = creation_missing,
    .rule = &creation_rule,
    BROADCAST_FUNCTIONS,
};

const property no_duplication = {
    .name = "no_duplication",
    .subject = "delivery",
    .statement = "no node delivers a message twice, unless it has crashed in between",
    .reference = CACHIN "module 3.1",
    .outlives_clients = true,
    .knows_byzantine = true,
    .operations = &of_broadcasts,
    .missing = duplication_missing,
    .rule = &duplication_rule,
    BROADCAST_FUNCTIONS,
};

/* ----------------------------------------------------------------------------------- liveness */

static void *make_delivery(const property *p, const world *w)
{
    broadcasts *self = g_new0(broadcasts, 1);
    broadcasts_start(self, p, w);
    self->setbacks = setbacks_new(w, NULL);
    setbacks_separate(self->setbacks);
    return self;
}

static void record_delivery(void *state, const world *w, const record *r)
{
    broadcasts *self = state;
    uint32_t index;
    (void)w;
    setbacks_record(self->setbacks, r);
    if (broadcasts_take(self, r, &index) && delivery_of(self, index, r->node)->total == 1) {
        message *m = &g_array_index(self->messages, message, index);
        pace_serve(&self->pace, m->at, r);
        if (m->record == r->number) {
            m->request = setbacks_request(self->setbacks, r);
        }
    }
}

static void destroy_delivery(void *state)
{
    broadcasts *self = state;
    setbacks_free(self->setbacks);
    broadcasts_clear(state);
    g_free(state);
}

/* For each message, the first node whose delivery counts, or NOBODY. For g_free(). */
static uint32_t *find_witnesses(const broadcasts *self, bool uniform)
{
    uint32_t *witnesses = g_new(uint32_t, self->messages->len);
    for (guint i = 0; i < self->messages->len; i++) {
        witnesses[i] = NOBODY;
    }
    for (uint32_t node = self->nodes; node-- > 0;) {
        const GArray *delivered = self->delivered[node];
        for (guint i = 0; (uniform || self->up[node]) && i < delivered->len; i++) {
            witnesses[g_array_index(delivered, uint32_t, i)] = node;
        }
    }
    return witnesses;
}

/* The broadcast because of which all live nodes must deliver this value; NULL: they need not.
 * *witness has delivered it; it becomes NOBODY if they must deliver it even without that. */
static const message *find_due(broadcasts *self, uint32_t index, uint32_t *witness)
{
    const message *m = message_at(self, index);
    if (m->first != index) {
        return NULL; /* find_unequal() judges repetitions */
    }
    for (uint64_t n = 1; n <= m->times; n++) {
        const message *each = message_at(self, nth_broadcast(self, index, n));
        if (self->up[each->sender] && !each->is_abandoned) {
            *witness = NOBODY;
            return each;
        }
    }
    return *witness == NOBODY ? NULL : m;
}

/* The first message that the node can have delivered in place of `m`: it has the same origin or the
 * same value, no correct node has broadcast it, it does not follow from another request, and the
 * witness lacks it. NULL: there is none. */
static const message *find_substitute(const broadcasts *self, uint32_t node, const message *m,
                                      uint32_t witness)
{
    const uint64_t request = m->sender == NOBODY ? m->request : m->record;
    m = message_at(self, m->first);
    for (guint i = 0; i < self->delivered[node]->len; i++) {
        const uint32_t index = g_array_index(self->delivered[node], uint32_t, i);
        const message *other = message_at(self, index);
        if (other->times == 0 && (other->origin == m->origin || other->value == m->value) &&
            (request == 0 || other->request == 0 || other->request == request) &&
            (witness == NOBODY || delivery_of(self, index, witness)->place == 0)) {
            return other;
        }
    }
    return NULL;
}

/* The node has not delivered the message. */
static finding missing_delivery(const broadcasts *self, const world *w, uint32_t node,
                                const message *m, uint32_t witness, run_end end)
{
    moment_of_run since = {m->record, m->at};
    GString *text = g_string_new(NULL);
    g_string_printf(text, "node %" PRIu32 " has never delivered %s, which ", node,
                    message_text(self, m).text);
    if (m->sender == NOBODY) {
        g_string_append(text, "another node delivered");
    } else {
        g_string_append_printf(text, "node %" PRIu32 " broadcast", m->sender);
    }
    g_string_append_printf(text, " at %s", duration_format(m->at).text);
    if (witness != NOBODY && m->sender != NOBODY) {
        g_string_append_printf(text, ", although node %" PRIu32 " %s", witness,
                               self->up[witness] ? "has delivered it"
                                                 : "delivered it before it crashed");
    }
    const message *other = find_substitute(self, node, m, witness);
    if (other) {
        const bool lacks_origin = message_at(self, other->first)->named == NOBODY &&
                                  message_at(self, m->first)->named != NOBODY;
        g_string_append_printf(text, "; but node %" PRIu32 " has delivered %s%s, which ", node,
                               message_text(self, other).text,
                               lacks_origin ? " without an origin" : "");
        if (witness == NOBODY) {
            g_string_append(text, self->byzantine.count > 0 ? "no correct node has broadcast"
                                                            : "no node has broadcast");
        } else {
            g_string_append_printf(text, "node %" PRIu32 " has not", witness);
        }
    }
    setbacks_begin_reason(self->setbacks, end);
    const uint64_t begin = m->request > 0 ? m->request : m->record;
    endless_wait wait =
        {node, NOBODY, since, begin, .is_common = true, .request = m->request, .sender = m->sender};
    since = setbacks_find(self->setbacks, w, &wait, text);
    return finding_at_end(end, since.record, since.at, text);
}

/* A value that was broadcast several times: has a live node delivered it less often than another
 * node? Deliveries that a node repeats after a crash do not count against the others. */
static void find_unequal(broadcasts *self, const world *w, uint32_t index, run_end end,
                         bool uniform, finding *result)
{
    const message *m = message_at(self, index);
    uint64_t most = 0;
    uint32_t ahead = 0;
    for (uint32_t node = 0; m->times > 1 && node < self->nodes; node++) {
        uint64_t times = MIN(delivery_of(self, index, node)->times, m->times);
        if ((uniform || self->up[node]) && times > most) {
            most = times;
            ahead = node;
        }
    }
    for (uint32_t node = 0; most > 1 && node < self->nodes; node++) {
        uint64_t total = delivery_of(self, index, node)->total;
        if (self->up[node] && total < most) {
            GString *text = g_string_new(NULL);
            g_string_printf(text,
                            "node %" PRIu32 " has delivered %" PRIu64 " of the %" PRIu64
                            " broadcasts of %s, but node %" PRIu32 " has delivered %" PRIu64,
                            node, total, m->times, message_text(self, m).text, ahead, most);
            *result = finding_at_end(end, m->record, m->at, text);
            pace_doubt(&self->pace, w, self->reader.component,
                       message_at(self, nth_broadcast(self, index, total + 1))->at, end, result);
            return;
        }
    }
}

/* The first live node that has not delivered the message; NOBODY: there is none. */
static uint32_t find_lacking(const broadcasts *self, uint32_t index)
{
    for (uint32_t node = 0; node < self->nodes; node++) {
        if (self->up[node] && delivery_of(self, index, node)->place == 0) {
            return node;
        }
    }
    return NOBODY;
}

static void judge_delivery(broadcasts *self, const world *w, run_end end, bool uniform,
                           finding *result)
{
    uint32_t *witnesses = find_witnesses(self, uniform);
    bool has_live_node = memchr(self->up, true, self->nodes) != NULL;
    const message *retry = NULL; /* the first possible one */
    *result = (finding){.verdict = VERDICT_HOLDS, .is_empty = true};
    for (guint i = 0; i < self->messages->len && result->verdict == VERDICT_HOLDS; i++) {
        const message *due = has_live_node ? find_due(self, i, &witnesses[i]) : NULL;
        if (due == NULL || !world_allows_check(w, self->nodes)) {
            continue;
        }
        uint32_t node = find_lacking(self, i);
        result->is_empty = false;
        if (node == NOBODY) {
            find_unequal(self, w, i, end, uniform, result);
        } else if (!broadcasts_can_be_retry(self, due, node)) {
            *result = missing_delivery(self, w, node, due, witnesses[i], end);
            pace_doubt(&self->pace, w, self->reader.component, due->at, end, result);
        } else if (retry == NULL) {
            retry = due;
        }
    }
    if (retry && result->verdict == VERDICT_HOLDS) {
        broadcasts_doubt(self, retry, result);
    }
    g_free(witnesses);
    if (!result->is_empty) {
        broadcasts_qualify(self, NULL, result);
        broadcasts_doubt_repetitions(self, result);
    }
    broadcasts_check_origins(self, result);
}

static void judge_reliable(void *state, const world *w, run_end end, finding *result)
{
    judge_delivery(state, w, end, false, result);
}

static void judge_uniform(void *state, const world *w, run_end end, finding *result)
{
    judge_delivery(state, w, end, true, result);
}

const property reliable_delivery = {
    .name = "reliable_delivery",
    .subject = "message that a live node must deliver",
    .statement = "what a live node has broadcast or delivered, all live nodes deliver",
    .reference = CACHIN "module 3.2",
    .liveness = true,
    .outlives_clients = true,
    .knows_byzantine = true,
    .operations = &of_broadcasts,
    .make = make_delivery,
    .on_record = record_delivery,
    .records = SETBACK_RECORDS | RECORDS_OF_BROADCASTS,
    .deciding = RECORDS_OF_BROADCASTS,
    .judge = judge_reliable,
    .destroy = destroy_delivery,
};

const property uniform_delivery = {
    .name = "uniform_delivery",
    .subject = "message that a live node must deliver",
    .statement =
        "what a live node has broadcast, or any node has delivered, also one that crashed, "
        "all live nodes deliver",
    .reference = CACHIN "module 3.3",
    .liveness = true,
    .outlives_clients = true,
    .knows_byzantine = true,
    .operations = &of_broadcasts,
    .make = make_delivery,
    .on_record = record_delivery,
    .records = SETBACK_RECORDS | RECORDS_OF_BROADCASTS,
    .deciding = RECORDS_OF_BROADCASTS,
    .judge = judge_uniform,
    .destroy = destroy_delivery,
};
