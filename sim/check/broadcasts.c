/*
 * Broadcasts: which messages do the nodes deliver, and in which order?
 *
 * BROADCAST sends a value to all nodes, and each DELIVER hands it over on one node. A replicated
 * log is such a broadcast, too: APPEND and APPLIED. Values identify messages. If a value is
 * broadcast again, an algorithm may leave this repetition out, but all nodes must deliver the value
 * equally often, and a repetition that is delivered must be in order. If several nodes broadcast a
 * value, a delivery does not show its sender: for fifo_order and causal_order, only the first
 * delivery counts, and it is in order if it can be that of any of these broadcasts.
 *
 * A crash ends the requests of its node: a broadcast that no node has delivered until then is
 * abandoned. It need not be delivered, and the broadcasts of later incarnations need not wait for
 * it. After a crash, a node may deliver messages again, but not in another order.
 *
 * The state is not flat: there can be any number of messages.
 */
#include "check/operations.h"
#include "check/safety.h"
#include "check/setbacks.h"

#include "base/map.h"

#include <string.h>

static const char *const requests[] = {"BROADCAST", "APPEND", NULL};
static const char *const indications[] = {"DELIVER", "APPLIED", NULL};
static const operation_names of_broadcasts = {requests, indications, .is_per_node = true};

#define RECORDS_OF_BROADCASTS                                                                      \
    (RECORDS(RECORD_BOOT) | RECORDS(RECORD_CRASH) | RECORDS(RECORD_REQUEST) |                      \
     RECORDS(RECORD_INDICATION))

typedef struct message {
    int64_t value, at;
    uint64_t record; /* of its first operation */
    uint32_t first;  /* index of the first message with this value; a repetition has another one */
    uint32_t sender;
    uint32_t number;      /* among the messages of its sender, from 1 */
    uint32_t incarnation; /* of its sender */
    bool is_abandoned;

    /* Only of the first message with a value. */
    bool is_delivered; /* by any node */
    bool is_shared;    /* several nodes have broadcast it */
    uint64_t times;    /* that it was broadcast; 0: it was only delivered */
} message;

/* How often a node has delivered a value. A repetition has only a place. */
typedef struct delivery {
    uint32_t place;       /* in `delivered`, from 1; 0: never */
    uint32_t incarnation; /* of the latest delivery */
    uint64_t times;       /* in that incarnation */
    uint64_t total;       /* in all incarnations */
} delivery;

typedef struct broadcasts {
    operation_reader reader;
    uint32_t nodes;
    map known;        /* value -> index in `messages` + 1 */
    GArray *messages; /* message */
    map repetitions;  /* first message and n -> index of the n-th broadcast of its value, n > 1 */
    map by_number;    /* sender and number -> index */
    map deliveries;   /* message and node -> delivery */
    GArray *
        *delivered; /* [node]: indices of its messages, in the order of delivery; each only once */
    uint32_t *sent, *incarnation; /* [node] */
    bool *up;                     /* [node] */

    /* For the orders. A message needs the first counts[sender] messages of each sender. */
    uint32_t *counts; /* [node][sender]: messages that the node has delivered or left out */
    GArray *needs;    /* uint32_t, `nodes` for each message */
    uint32_t *latest; /* [a][b]: of the messages that both have delivered, the latest place at b */
    uint32_t *previous; /* [node][sender]: index + 1 of the last delivery in this incarnation */

    setbacks *setbacks; /* of a liveness property */
} broadcasts;

static void start(void *state, const world *w)
{
    broadcasts *self = state;
    uint32_t nodes = world_nodes(w);
    operations_find(world_config_of(w), &of_broadcasts, &self->reader);
    self->nodes = nodes;
    map_init(&self->known, sizeof(uint64_t));
    map_init(&self->repetitions, sizeof(uint64_t));
    map_init(&self->by_number, sizeof(uint64_t));
    map_init(&self->deliveries, sizeof(delivery));
    self->messages = g_array_new(FALSE, FALSE, sizeof(message));
    self->needs = g_array_new(FALSE, FALSE, sizeof(uint32_t));
    self->delivered = g_new(GArray *, nodes);
    for (uint32_t node = 0; node < nodes; node++) {
        self->delivered[node] = g_array_new(FALSE, FALSE, sizeof(uint32_t));
    }
    self->sent = g_new0(uint32_t, nodes);
    self->incarnation = g_new0(uint32_t, nodes);
    self->up = g_new0(bool, nodes);
    self->counts = g_new0(uint32_t, (gsize)nodes * nodes);
    self->latest = g_new0(uint32_t, (gsize)nodes * nodes);
    self->previous = g_new0(uint32_t, (gsize)nodes * nodes);
}

static void clear(void *state)
{
    broadcasts *self = state;
    map_clear(&self->known);
    map_clear(&self->repetitions);
    map_clear(&self->by_number);
    map_clear(&self->deliveries);
    g_array_free(self->messages, TRUE);
    g_array_free(self->needs, TRUE);
    for (uint32_t node = 0; node < self->nodes; node++) {
        g_array_free(self->delivered[node], TRUE);
    }
    g_free(self->delivered);
    g_free(self->sent);
    g_free(self->incarnation);
    g_free(self->up);
    g_free(self->counts);
    g_free(self->latest);
    g_free(self->previous);
}

static const message *message_at(const broadcasts *self, uint32_t index)
{
    return &g_array_index(self->messages, message, index);
}

static delivery *delivery_of(broadcasts *self, uint32_t index, uint32_t node)
{
    return map_at(&self->deliveries, (uint64_t)index * self->nodes + node);
}

static uint64_t *index_at(map *indices, uint32_t owner, uint64_t number)
{
    return map_at(indices, (uint64_t)owner << 32 | number);
}

/* The index of the n-th broadcast of the value of this message, from 1. */
static uint32_t nth_broadcast(broadcasts *self, uint32_t first, uint64_t n)
{
    return n == 1 ? first : (uint32_t)*index_at(&self->repetitions, first, n);
}

/* Returns its index. */
static uint32_t add_message(broadcasts *self, const record *r, int64_t value, uint32_t first)
{
    message m = {.value = value,
                 .at = r->at,
                 .record = r->number,
                 .first = first,
                 .sender = NOBODY};
    g_array_append_val(self->messages, m);
    g_array_append_vals(self->needs, &self->counts[(gsize)r->node * self->nodes], self->nodes);
    return self->messages->len - 1;
}

/* The index of the first message with this value; adds it if it is new. */
static uint32_t find_message(broadcasts *self, const record *r, int64_t value)
{
    uint64_t *index = map_at(&self->known, operation_key(value));
    if (*index == 0) {
        *index = add_message(self, r, value, self->messages->len) + 1;
    }
    return (uint32_t)(*index - 1);
}

static void on_broadcast(broadcasts *self, const record *r, int64_t value)
{
    uint32_t first = find_message(self, r, value), index = first;
    message *m = &g_array_index(self->messages, message, first);
    uint64_t times = ++m->times;
    if (times > 1) {
        m->is_shared |= m->sender != r->node;
        index = add_message(self, r, value, first);
        *index_at(&self->repetitions, first, times) = index;
        m = &g_array_index(self->messages, message, index);
    }
    m->sender = r->node;
    m->incarnation = self->incarnation[r->node];
    m->number = ++self->sent[r->node];
    *index_at(&self->by_number, m->sender, m->number) = index;
    g_array_index(self->needs, uint32_t, (gsize)index * self->nodes + r->node) = m->number - 1;
}

static void add_place(broadcasts *self, uint32_t index, uint32_t node)
{
    g_array_append_val(self->delivered[node], index);
    delivery_of(self, index, node)->place = self->delivered[node]->len;
}

static message *sent_by(broadcasts *self, uint32_t sender, uint32_t number)
{
    return &g_array_index(self->messages, message, *index_at(&self->by_number, sender, number));
}

static void on_crash(broadcasts *self, uint32_t node)
{
    for (uint32_t number = self->sent[node]; number > 0; number--) {
        message *m = sent_by(self, node, number);
        if (m->incarnation != self->incarnation[node]) {
            break;
        }
        m->is_abandoned = !message_at(self, m->first)->is_delivered;
    }
    memset(&self->previous[(gsize)node * self->nodes], 0, self->nodes * sizeof(uint32_t));
}

/* Takes the record into the state. Returns true for a delivery, with the index of its message. */
static bool take(broadcasts *self, const record *r, uint32_t *index)
{
    if (r->kind == RECORD_CRASH) {
        on_crash(self, r->node);
    }
    if (r->kind == RECORD_BOOT || r->kind == RECORD_CRASH) {
        self->up[r->node] = r->kind == RECORD_BOOT;
        self->incarnation[r->node] += r->kind == RECORD_BOOT;
        return false;
    }
    operation_step s = operations_read(&self->reader, r);
    if (s.direction == DIRECTION_REQUEST) {
        on_broadcast(self, r, s.value);
    }
    if (s.direction != DIRECTION_INDICATION) {
        return false;
    }
    *index = find_message(self, r, s.value);
    g_array_index(self->messages, message, *index).is_delivered = true;
    delivery *d = delivery_of(self, *index, r->node);
    if (d->incarnation != self->incarnation[r->node]) {
        d->incarnation = self->incarnation[r->node];
        d->times = 0;
    }
    d->times++;
    d->total++;
    if (d->place == 0) {
        add_place(self, *index, r->node);
    }
    return true;
}

/* The node has just delivered this value for the n-th time. Returns n; 0 if this delivery has no
 * order, because it is a duplicate or may repeat one from before a crash. */
static uint64_t count_for_order(broadcasts *self, uint32_t index, uint32_t node)
{
    const delivery *d = delivery_of(self, index, node);
    bool counts = d->total == d->times && d->times <= MAX(message_at(self, index)->times, 1);
    return counts ? d->times : 0;
}

static char *sentence(const broadcasts *self, const record *r, uint32_t index, const char *format,
                      ...) G_GNUC_PRINTF(4, 5);

/* "node 2 has DELIVER 7 at 5.00 ms, " and then the text. */
static char *sentence(const broadcasts *self, const record *r, uint32_t index, const char *format,
                      ...)
{
    GString *text = g_string_new(NULL);
    va_list more;
    g_string_printf(text, "node %" PRIu32 " has %s %" PRId64 " at %s, ", r->node,
                    self->reader.indication->name, message_at(self, index)->value,
                    duration_format(r->at).text);
    va_start(more, format);
    g_string_append_vprintf(text, format, more);
    va_end(more);
    return g_string_free(text, FALSE);
}

/* -------------------------------------------------------------------------- what is delivered */

static bool step_creation(void *state, const world *w, const record *r, finding *v)
{
    (void)w;
    broadcasts *self = state;
    uint32_t index;
    if (!take(self, r, &index) || message_at(self, index)->times > 0) {
        return false;
    }
    v->reason = sentence(self, r, index, "but no node has requested %s of it before",
                         self->reader.request->name);
    return true;
}

static bool step_duplication(void *state, const world *w, const record *r, finding *v)
{
    (void)w;
    broadcasts *self = state;
    uint32_t index;
    if (!take(self, r, &index)) {
        return false;
    }
    uint64_t times = delivery_of(self, index, r->node)->times;
    uint64_t allowed = MAX(message_at(self, index)->times, 1);
    if (times > allowed) {
        v->reason = allowed == 1 ? sentence(self, r, index, "for the second time since its start")
                                 : sentence(self, r, index,
                                            "%" PRIu64 " times since its start, but %s of it was "
                                            "requested only %" PRIu64 " times",
                                            times, self->reader.request->name, allowed);
    }
    return times > allowed;
}

/* ------------------------------------------------------------------------------------- orders */

/* The first of the first `count` messages of this sender whose value the node has not delivered.
 * Messages that the sender has abandoned before this incarnation are not missing. */
static const message *find_missing_of(broadcasts *self, uint32_t node, uint32_t sender,
                                      uint32_t count, uint32_t incarnation)
{
    uint32_t *known = &self->counts[(gsize)node * self->nodes + sender];
    for (uint32_t number = *known + 1; number <= count; number++) {
        const message *m = sent_by(self, sender, number);
        if (m->is_abandoned && m->incarnation < incarnation) {
            continue;
        }
        if (delivery_of(self, m->first, node)->place == 0) {
            return m;
        }
        *known += message_at(self, m->first)->is_shared && number == *known + 1;
    }
    return NULL;
}

/* A message that the node needs before this one, and has not delivered; NULL: there is none. */
static const message *find_missing(broadcasts *self, uint32_t node, uint32_t index, bool causal)
{
    const uint32_t *needs = &g_array_index(self->needs, uint32_t, (gsize)index * self->nodes);
    const message *delivered = message_at(self, index), *oldest = NULL;
    for (uint32_t sender = 0; sender < self->nodes; sender++) {
        if (needs[sender] > 0 && (causal || sender == delivered->sender)) {
            const message *latest =
                sender == delivered->sender ? delivered : sent_by(self, sender, needs[sender]);
            const message *m =
                find_missing_of(self, node, sender, needs[sender], latest->incarnation);
            oldest = m && (oldest == NULL || m < oldest) ? m : oldest;
        }
    }
    return oldest;
}

/* Several nodes have broadcast this value. Can the node deliver one of these messages now? */
static bool fits_any(broadcasts *self, uint32_t node, uint32_t first, bool causal)
{
    for (uint64_t n = 1; n <= message_at(self, first)->times; n++) {
        uint32_t index = nth_broadcast(self, first, n);
        if (find_missing(self, node, index, causal) == NULL) {
            const message *m = message_at(self, index);
            find_missing_of(self, node, m->sender, m->number, m->incarnation); /* counts it */
            return true;
        }
    }
    return false;
}

/* One node has broadcast this value, and a node delivers it for the n-th time. Replaces *index by
 * that of the first broadcast which no later message has overtaken; false if there is none. */
static bool find_not_overtaken(broadcasts *self, const uint32_t *counts, uint64_t n,
                               uint32_t *index)
{
    for (const uint32_t first = *index; n <= message_at(self, first)->times; n++) {
        *index = nth_broadcast(self, first, n);
        const message *m = message_at(self, *index);
        if (m->number > counts[m->sender]) {
            return true;
        }
    }
    return false;
}

/* The node has just delivered this message. Had it delivered the previous one of this `sender`
 * after it, before a crash? Only for values that were broadcast once. */
static bool reverses_order(broadcasts *self, const record *r, uint32_t index, uint32_t sender,
                           finding *v)
{
    if (message_at(self, index)->times > 1 || delivery_of(self, index, r->node)->times > 1) {
        return false;
    }
    uint32_t *slot = &self->previous[(gsize)r->node * self->nodes + sender], previous = *slot;
    uint32_t place = delivery_of(self, index, r->node)->place;
    *slot = index + 1;
    if (previous == 0 || delivery_of(self, previous - 1, r->node)->place < place) {
        return false;
    }
    v->reason = sentence(self, r, index, "after %" PRId64 ", but before its crash it had it first",
                         message_at(self, previous - 1)->value);
    return true;
}

/* Until the first violation, each node delivers the messages of a sender in their order, so counts
 * are enough: they are vector clocks. */
static bool step_order(broadcasts *self, const record *r, bool causal, finding *v)
{
    uint32_t index;
    if (!take(self, r, &index) || message_at(self, index)->sender == NOBODY) {
        return false;
    }
    if (reverses_order(self, r, index, message_at(self, index)->sender, v)) {
        return true;
    }
    uint32_t *counts = &self->counts[(gsize)r->node * self->nodes];
    uint64_t n = count_for_order(self, index, r->node);
    bool is_shared = message_at(self, index)->is_shared;
    if (n == 0 || (is_shared && (n > 1 || fits_any(self, r->node, index, causal)))) {
        return false;
    }
    if (n > 1 && !find_not_overtaken(self, counts, n, &index)) {
        v->reason = sentence(self, r, index, "after a message that was sent after this repetition");
        return true;
    }
    const message *m = message_at(self, index),
                  *missing = find_missing(self, r->node, index, causal);
    if (missing) {
        v->reason =
            sentence(self, r, index, "before %" PRId64 ", which node %" PRIu32 " %s before it",
                     missing->value, m->sender, causal ? "has sent or delivered" : "has sent");
        return true;
    }
    const uint32_t *needs = &g_array_index(self->needs, uint32_t, (gsize)index * self->nodes);
    for (uint32_t sender = 0; causal && sender < self->nodes; sender++) {
        counts[sender] = MAX(counts[sender], needs[sender]);
    }
    counts[m->sender] = MAX(counts[m->sender], m->number);
    return false;
}

static bool step_fifo(void *state, const world *w, const record *r, finding *v)
{
    (void)w;
    return step_order(state, r, false, v);
}

static bool step_causal(void *state, const world *w, const record *r, finding *v)
{
    (void)w;
    return step_order(state, r, true, v);
}

/* Node a delivers a message now. If node b has delivered it before another one that a already has,
 * their orders differ. */
static bool step_total(void *state, const world *w, const record *r, finding *v)
{
    (void)w;
    broadcasts *self = state;
    uint32_t index, a = r->node;
    if (!take(self, r, &index)) {
        return false;
    }
    if (reverses_order(self, r, index, 0, v)) { /* all senders count as one */
        return true;
    }
    uint64_t n = count_for_order(self, index, a);
    if (n == 0) {
        return false;
    }
    if (n > 1) {
        index = nth_broadcast(self, index, n);
        add_place(self, index, a);
    }
    for (uint32_t b = 0; b < self->nodes; b++) {
        uint32_t place = b == a ? 0 : delivery_of(self, index, b)->place;
        uint32_t *latest = &self->latest[(gsize)a * self->nodes + b];
        if (place == 0) {
            continue;
        }
        if (place < *latest) {
            uint32_t other = g_array_index(self->delivered[b], uint32_t, *latest - 1);
            v->reason = sentence(self, r, index,
                                 "after %" PRId64 ", but node %" PRIu32 " in the other order",
                                 message_at(self, other)->value, b);
            return true;
        }
        *latest = place;
        self->latest[(gsize)b * self->nodes + a] = delivery_of(self, index, a)->place;
    }
    return false;
}

#define RULE(rule_name, function)                                                                  \
    static const safety_rule rule_name = {.records = RECORDS_OF_BROADCASTS,                        \
                                          .size = sizeof(broadcasts),                              \
                                          .start = start,                                          \
                                          .step = function,                                        \
                                          .clear = clear}

RULE(creation_rule, step_creation);
RULE(duplication_rule, step_duplication);
RULE(fifo_rule, step_fifo);
RULE(causal_rule, step_causal);
RULE(total_rule, step_total);

const property no_creation = {
    .name = "no_creation",
    .statement = "nodes deliver only messages that a node has broadcast",
    .reference = CACHIN "module 3.1",
    .operations = &of_broadcasts,
    .rule = &creation_rule,
    SAFETY_FUNCTIONS,
};

const property no_duplication = {
    .name = "no_duplication",
    .statement = "no node delivers a message twice, unless it has crashed in between",
    .reference = CACHIN "module 3.1",
    .operations = &of_broadcasts,
    .rule = &duplication_rule,
    SAFETY_FUNCTIONS,
};

const property fifo_order = {
    .name = "fifo_order",
    .statement = "nodes deliver the messages of each sender in the order of sending",
    .reference = CACHIN "module 3.8",
    .operations = &of_broadcasts,
    .rule = &fifo_rule,
    SAFETY_FUNCTIONS,
};

const property causal_order = {
    .name = "causal_order",
    .statement = "a node delivers a message after all that its sender had sent or delivered",
    .reference = CACHIN "module 3.9",
    .operations = &of_broadcasts,
    .rule = &causal_rule,
    SAFETY_FUNCTIONS,
};

const property total_order = {
    .name = "total_order",
    .statement = "no two nodes deliver two messages in different orders",
    .reference = CACHIN "module 6.1",
    .operations = &of_broadcasts,
    .rule = &total_rule,
    SAFETY_FUNCTIONS,
};

/* ----------------------------------------------------------------------------------- liveness */

static void *make_delivery(const property *p, const world *w)
{
    (void)p;
    broadcasts *self = g_new0(broadcasts, 1);
    start(self, w);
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
    take(self, r, &index);
}

static void destroy_delivery(void *state)
{
    broadcasts *self = state;
    setbacks_free(self->setbacks);
    clear(state);
    g_free(state);
}

/* Must all live nodes deliver this message? */
static bool is_due(broadcasts *self, uint32_t index, bool uniform)
{
    const message *m = message_at(self, index);
    if (m->first != index) {
        return false; /* find_unequal() judges repetitions */
    }
    bool due = false;
    for (uint64_t n = 1; n <= m->times && !due; n++) {
        const message *each = message_at(self, nth_broadcast(self, index, n));
        due = self->up[each->sender] && !each->is_abandoned;
    }
    for (uint32_t node = 0; node < self->nodes && !due; node++) {
        due = (uniform || self->up[node]) && delivery_of(self, index, node)->place > 0;
    }
    return due;
}

/* The node has not delivered the message. */
static finding missing_delivery(const broadcasts *self, const world *w, uint32_t node,
                                const message *m, run_end end)
{
    moment_of_run since = {m->record, m->at};
    GString *text = g_string_new(NULL);
    g_string_printf(text, "node %" PRIu32 " has never delivered %" PRId64 ", which ", node,
                    m->value);
    if (m->sender == NOBODY) {
        g_string_append(text, "another node delivered");
    } else {
        g_string_append_printf(text, "node %" PRIu32 " broadcast", m->sender);
    }
    g_string_append_printf(text, " at %s", duration_format(m->at).text);
    setbacks_explain(self->setbacks, w, node, since.record, &since, text);
    return finding_at_end(end, since.record, since.at, text);
}

/* A value that was broadcast several times: has a live node delivered it less often than another
 * node? Deliveries that a node repeats after a crash do not count against the others. */
static bool find_unequal(broadcasts *self, uint32_t index, run_end end, bool uniform,
                         finding *result)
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
                            " broadcasts of %" PRId64 ", but node %" PRIu32
                            " has delivered %" PRIu64,
                            node, total, m->times, m->value, ahead, most);
            *result = finding_at_end(end, m->record, m->at, text);
            return true;
        }
    }
    return false;
}

static void judge_delivery(broadcasts *self, const world *w, run_end end, bool uniform,
                           finding *result)
{
    *result = (finding){.verdict = VERDICT_HOLDS};
    for (guint i = 0; i < self->messages->len; i++) {
        bool due = is_due(self, i, uniform);
        for (uint32_t node = 0; node < self->nodes && due; node++) {
            if (self->up[node] && delivery_of(self, i, node)->place == 0) {
                *result = missing_delivery(self, w, node, message_at(self, i), end);
                return;
            }
        }
        if (find_unequal(self, i, end, uniform, result)) {
            return;
        }
    }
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
    .statement = "what a live node has broadcast or delivered, all live nodes deliver",
    .reference = CACHIN "module 3.2",
    .liveness = true,
    .outlives_clients = true,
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
    .statement =
        "what a live node has broadcast, or any node has delivered, also one that crashed, "
        "all live nodes deliver",
    .reference = CACHIN "module 3.3",
    .liveness = true,
    .outlives_clients = true,
    .operations = &of_broadcasts,
    .make = make_delivery,
    .on_record = record_delivery,
    .records = SETBACK_RECORDS | RECORDS_OF_BROADCASTS,
    .deciding = RECORDS_OF_BROADCASTS,
    .judge = judge_uniform,
    .destroy = destroy_delivery,
};
