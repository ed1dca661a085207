/* Broadcasts: in which order do the nodes deliver the messages? */
#include "check/broadcast_history.h"

/* The node has just delivered this value for the n-th time. Returns n; 0 if this delivery has no
 * order, because it is a duplicate or may repeat one from before a crash. */
static uint64_t count_for_order(broadcasts *self, uint32_t index, uint32_t node)
{
    const delivery *d = delivery_of(self, index, node);
    bool counts = d->total == d->times && d->times <= MAX(message_at(self, index)->times, 1);
    return counts ? d->times : 0;
}

/* The first of the first `count` messages of this sender whose value the node has not delivered.
 * Messages that the sender has abandoned before this incarnation are not missing, nor are
 * possible retries that broadcasts_omit() has. */
static const message *find_missing_of(broadcasts *self, uint32_t node, uint32_t sender,
                                      uint32_t count, uint32_t incarnation)
{
    uint32_t *known = &self->counts[(gsize)node * self->nodes + sender];
    for (uint32_t number = *known + 1; number <= count; number++) {
        const message *m = sent_by(self, sender, number);
        if ((m->is_abandoned && m->incarnation < incarnation) ||
            (message_at(self, m->first)->is_omitted && broadcasts_can_be_retry(self, m, node))) {
            continue;
        }
        if (delivery_of(self, m->first, node)->place == 0) {
            return m;
        }
        *known += message_at(self, m->first)->is_shared && number == *known + 1;
    }
    return NULL;
}

/* Counts leave out abandoned messages. Returns one that the sender of `m` had delivered before it
 * sent `m`, and that the node has not delivered; NULL: there is none. */
static const message *find_abandoned(broadcasts *self, uint32_t node, const message *m)
{
    uint32_t *place = &self->checked[(gsize)node * self->nodes + m->sender];
    for (; *place < m->places; ++*place) {
        uint32_t each = g_array_index(self->delivered[m->sender], uint32_t, *place);
        if (message_at(self, each)->is_abandoned && delivery_of(self, each, node)->place == 0) {
            return message_at(self, each);
        }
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
    return causal && oldest == NULL ? find_abandoned(self, node, delivered) : oldest;
}

/* The node delivers this value for the n-th time. Returns the earliest of its broadcasts that no
 * later message has overtaken, and that needs no missing message: this choice leaves the most
 * possibilities for later deliveries. If there is none, returns NULL and sets the reason, and
 * *absent if that is a missing message. */
static const message *find_in_order(broadcasts *self, const record *r, uint32_t first, uint64_t n,
                                    bool causal, const message **absent, finding *v)
{
    const uint32_t *counts = &self->counts[(gsize)r->node * self->nodes];
    const message *early = NULL, *missing = NULL;
    for (uint64_t each = n; each <= message_at(self, first)->times; each++) {
        uint32_t index = nth_broadcast(self, first, each);
        const message *m = message_at(self, index);
        if (m->number <= counts[m->sender]) {
            continue;
        }
        const message *needed = find_missing(self, r->node, index, causal);
        if (needed == NULL) {
            return m;
        }
        if (early == NULL || early->is_abandoned) {
            early = m;
            missing = needed;
        }
    }
    uint32_t sender = message_at(self, first)->sender;
    if (early) {
        *absent = missing;
        v->reason =
            delivery_sentence(self, r, first, "before %s, which node %" PRIu32 " %s before it",
                              message_text(self, missing).text, early->sender,
                              causal ? "has sent or delivered" : "has sent");
    } else if (n > 1) {
        v->reason = delivery_sentence(self, r, first,
                                      "after a message that was sent after this repetition");
    } else { /* only an abandoned message can have been left out */
        v->reason =
            delivery_sentence(self, r, first,
                              "after %s, which node %" PRIu32 " has sent later, after a crash",
                              message_text(self, sent_by(self, sender, counts[sender])).text,
                              sender);
    }
    return NULL;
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
    if (self->byzantine.count > 0 && message_at(self, index)->times == 0) {
        /* It can be another message of a Byzantine node, with the same value. */
        g_array_index(self->messages, message, index).is_delivered_twice = true;
        return false;
    }
    v->reason = delivery_sentence(self, r, index, "after %s, but before its crash it had it first",
                                  message_text(self, message_at(self, previous - 1)).text);
    return true;
}

/* Until the first violation, each node delivers the messages of a sender in their order, so counts
 * are enough: they are vector clocks. */
static bool step_order(broadcasts *self, const record *r, bool causal, finding *v)
{
    uint32_t index;
    if (!broadcasts_take(self, r, &index) || message_at(self, index)->sender == NOBODY) {
        return false;
    }
    if (reverses_order(self, r, index, message_at(self, index)->sender, v)) {
        return true;
    }
    uint32_t *counts = &self->counts[(gsize)r->node * self->nodes];
    uint64_t n = count_for_order(self, index, r->node);
    bool is_shared = message_at(self, index)->is_shared;
    if (n == 0 || (is_shared && n > 1)) {
        return false;
    }
    const message *m, *absent = NULL;
    while ((m = find_in_order(self, r, index, n, causal, &absent, v)) == NULL) {
        if (absent == NULL || !broadcasts_can_be_retry(self, absent, r->node)) {
            return true;
        }
        broadcasts_omit(self, g_steal_pointer(&absent), r, g_steal_pointer(&v->reason));
    }
    if (is_shared) { /* it can also be that of another sender, so it overtakes nothing */
        find_missing_of(self, r->node, m->sender, m->number, m->incarnation); /* counts it */
        return false;
    }
    index = (uint32_t)(m - message_at(self, 0));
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

/* Equal values matter only if some message must follow another one. */
static void finish_order(const broadcasts *self, bool causal, finding *result)
{
    bool has_order = false;
    for (guint i = 0; i < self->messages->len && !has_order; i++) {
        has_order = message_at(self, i)->number > 1 || (causal && message_at(self, i)->places > 0);
    }
    if (has_order) {
        broadcasts_qualify(self, NULL, result);
    }
}

static void finish_fifo(void *state, const world *w, finding *result)
{
    broadcasts_finish_correct(state, w, result);
    finish_order(state, false, result);
}

static void finish_causal(void *state, const world *w, finding *result)
{
    broadcasts_finish(state, w, result);
    finish_order(state, true, result);
}

/* -------------------------------------------------------------------------------- total order */

static char *other_order(const broadcasts *self, const record *r, uint32_t index, uint32_t earlier,
                         uint32_t other_node)
{
    return delivery_sentence(self, r, index, "after %s, but node %" PRIu32 " in the other order",
                             message_text(self, message_at(self, earlier)).text, other_node);
}

/* Node a delivers a message now. If node b has delivered it before another one that a already has,
 * their orders differ. A delivery that is not certain only gets its place, for finish_total(). */
static bool step_total(void *state, const world *w, const record *r, finding *v)
{
    (void)w;
    broadcasts *self = state;
    uint32_t index, a = r->node;
    if (!broadcasts_take(self, r, &index)) {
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
        broadcasts_add_place(self, index, r);
    }
    if (!delivery_of(self, index, a)->is_certain) {
        return false;
    }
    for (uint32_t b = 0; b < self->nodes; b++) {
        const delivery *at_b = delivery_of(self, index, b);
        uint32_t place = b != a && at_b->is_certain ? at_b->place : 0;
        uint32_t *latest = &self->latest[(gsize)a * self->nodes + b];
        if (place == 0) {
            continue;
        }
        if (place < *latest) {
            uint32_t other = g_array_index(self->delivered[b], uint32_t, *latest - 1);
            v->reason = other_order(self, r, index, other, b);
            return true;
        }
        *latest = place;
        self->latest[(gsize)b * self->nodes + a] = delivery_of(self, index, a)->place;
    }
    return false;
}

/* The places at which a node can have delivered a message; 0: it has not, or it is left out. */
typedef struct place_range {
    uint32_t min, max;
} place_range;

/* Where has node b delivered the message that is `index` at node a? */
typedef place_range matching(broadcasts *self, uint32_t index, uint32_t a, uint32_t b);

/* If both nodes have delivered all broadcasts of a value, and in the same order, the n-th delivery
 * of one node is the n-th of the other. */
static place_range necessary_place(broadcasts *self, uint32_t index, uint32_t a, uint32_t b)
{
    const uint32_t first = message_at(self, index)->first;
    const uint32_t last = nth_broadcast(self, first, MAX(message_at(self, first)->times, 1));
    const delivery *at_b = delivery_of(self, index, b);
    const bool is_known = (at_b->is_certain && delivery_of(self, index, a)->is_certain) ||
                          (delivery_of(self, last, a)->place && delivery_of(self, last, b)->place);
    return is_known ? (place_range){at_b->place, at_b->place} : (place_range){0};
}

/* The repetitions of one sender are matched in their order. */
static place_range possible_places(broadcasts *self, uint32_t index, uint32_t a, uint32_t b)
{
    (void)a;
    const uint32_t first = message_at(self, index)->first;
    const bool is_shared = message_at(self, first)->is_shared;
    const delivery *d = delivery_of(self, is_shared ? first : index, b);
    return (place_range){d->place, is_shared ? d->last_place : d->place};
}

/* Node a has delivered `earlier` before `later`, and node b in the other order. */
typedef struct inversion {
    uint32_t a, b, earlier, later;
} inversion;

static bool pair_has_inversion(broadcasts *self, matching *match, inversion *found)
{
    const GArray *delivered = self->delivered[found->a];
    uint32_t latest = 0;
    for (guint i = 0; i < delivered->len; i++) {
        found->later = g_array_index(delivered, uint32_t, i);
        const place_range at_b = match(self, found->later, found->a, found->b);
        if (at_b.min != 0 && at_b.min < latest) {
            return true;
        }
        if (at_b.max > latest) {
            latest = at_b.max;
            found->earlier = found->later;
        }
    }
    return false;
}

static bool find_inversion(broadcasts *self, const world *w, matching *match, inversion *found)
{
    for (found->a = 0; found->a < self->nodes; found->a++) {
        for (found->b = found->a + 1; found->b < self->nodes; found->b++) {
            if (!world_allows_check(w, self->delivered[found->a]->len + 1)) {
                return false;
            }
            if (pair_has_inversion(self, match, found)) {
                return true;
            }
        }
    }
    return false;
}

/* The violation is at the last of the four deliveries. */
static finding violation_of(const broadcasts *self, inversion found)
{
    if (delivery_of(self, found.earlier, found.b)->made.record >
        delivery_of(self, found.later, found.a)->made.record) {
        found = (inversion){found.b, found.a, found.later, found.earlier};
    }
    const moment_of_run made = delivery_of(self, found.later, found.a)->made;
    const record r = {.node = found.a, .at = made.at};
    return (finding){VERDICT_VIOLATED, made.record, made.at,
                     other_order(self, &r, found.later, found.earlier, found.b)};
}

static bool is_of_one_sender(const message *m)
{
    return !m->is_shared;
}

/* One node has delivered two messages of different senders with this value. Has another node
 * delivered the value before and after a crash? That can be the same two, in any order. */
static bool is_split_by_crash(const broadcasts *self, const message *m)
{
    for (uint32_t node = 0; m->is_shared && m->is_delivered_twice && node < self->nodes; node++) {
        const delivery *d = delivery_of(self, m->first, node);
        if (d->total > d->times && d->last_place == d->place) {
            return true;
        }
    }
    return false;
}

/* Judges the values that do not identify one message. */
static void finish_total(void *state, const world *w, finding *result)
{
    broadcasts *self = state;
    const message *unknown = NULL; /* nothing shows whether its second delivery is a duplicate */
    bool has_repetition = false;
    inversion found;
    broadcasts_finish(state, w, result);
    for (guint i = self->messages->len; i-- > 0;) {
        const message *m = message_at(self, i);
        has_repetition |= m->times > 1 && m->is_delivered;
        bool is_unrequested = m->times == 0 && m->is_delivered_twice && !self->has_origin;
        unknown = is_unrequested || is_split_by_crash(self, m) ? m : unknown;
    }
    if (has_repetition && find_inversion(self, w, necessary_place, &found)) {
        *result = violation_of(self, found);
    } else if (has_repetition && find_inversion(self, w, possible_places, &found)) {
        const message *later = message_at(self, message_at(self, found.later)->first);
        broadcasts_doubt(self, later->times > 1 ? later : message_at(self, found.earlier), result);
    } else if (unknown) {
        broadcasts_doubt(self, unknown, result);
    } else {
        broadcasts_qualify(self, is_of_one_sender, result);
    }
    broadcasts_doubt_repetitions(self, result);
}

/* --------------------------------------------------------------------------------- properties */

/* The state has numbers for each pair of nodes. */
static const char *too_many_nodes(const world_config *config)
{
    return config->nodes > 20000 ? "the property can follow at most 20,000 nodes" : NULL;
}

static const char *fifo_missing(const world_config *config)
{
    const char *missing = too_many_nodes(config);
    return missing ? missing : broadcasts_missing_origin(config, &fifo_order);
}

static const char *causal_missing(const world_config *config)
{
    return config->byzantine.count > 0 ? "the property does not apply with `byzantine`: it is not "
                                         "known what such a node has sent or delivered"
                                       : too_many_nodes(config);
}

BROADCAST_RULE(fifo_rule, broadcasts_start_orders, step_fifo, finish_fifo, 0);
BROADCAST_RULE(causal_rule, broadcasts_start_orders, step_causal, finish_causal, 0);
BROADCAST_RULE(total_rule, broadcasts_start_orders, step_total, finish_total, 0);

const property fifo_order = {
    .name = "fifo_order",
    .subject = "delivery",
    .statement = "nodes deliver the messages of each sender in the order of sending",
    .reference = CACHIN "module 3.8",
    .outlives_clients = true,
    .knows_byzantine = true,
    .operations = &of_broadcasts,
    .missing = fifo_missing,
    .rule = &fifo_rule,
    BROADCAST_FUNCTIONS,
};

const property causal_order = {
    .name = "causal_order",
    .subject = "delivery",
    .statement = "a node delivers a message after all that its sender had sent or delivered",
    .reference = CACHIN "module 3.9",
    .outlives_clients = true,
    .knows_byzantine = true,
    .operations = &of_broadcasts,
    .missing = causal_missing,
    .rule = &causal_rule,
    BROADCAST_FUNCTIONS,
};

const property total_order = {
    .name = "total_order",
    .subject = "delivery",
    .statement = "no two nodes deliver two messages in different orders",
    .detail = "After a crash, a node may deliver messages again, but only in the order of their\n"
              "first delivery, and before all that are new to it.",
    .reference = CACHIN "module 6.1",
    .outlives_clients = true,
    .knows_byzantine = true,
    .operations = &of_deliveries,
    .missing = too_many_nodes,
    .rule = &total_rule,
    BROADCAST_FUNCTIONS,
};
