/*
 * A snapshot shows a state that could have been: it contains no message from its future, and all
 * that were in flight.
 *
 * SNAPSHOT starts it, and each node sends the indication RECORDED when its part is complete. A node
 * records its own state when it sends its first MARKER; what it then receives from a channel before
 * the MARKER of this channel was in flight. So there are three mistakes: a node receives a message
 * that was sent after the cut of its sender, before its own cut; such a message arrives after its
 * own cut, but overtakes the MARKER, so the node records it as in flight; or a message that was
 * sent before the cut arrives after the MARKER. Only messages of the component itself count.
 *
 * No record shows when a node stores its state. A node can send its MARKER in a later handler than
 * that of SNAPSHOT or of the first MARKER that it receives. If it sends other messages in between,
 * the snapshot is right only if it stores its state late, too: the verdict is inconclusive. It is
 * so, too, if a node sends a MARKER after messages that follow its cut, for example because the
 * first one was lost: this MARKER can begin a new snapshot, but it must not complete the old one.
 */
#include "check/operations.h"
#include "check/safety.h"

#include <string.h>

static const char *const requests[] = {"SNAPSHOT", NULL};
static const char *const indications[] = {"RECORDED", NULL};
static const operation_names of_snapshots = {requests, indications, .without_value = true};

/* The state of a channel. Until its MARKER arrives, it is the number of the latest SEND after the
 * cut whose message has arrived; 0: none. */
#define CHANNEL_MARKED UINT64_MAX

/* Flat, if the configuration of the world is the same. */
typedef struct snapshot {
    uint32_t nodes, component, marker; /* marker: the message type */
    uint32_t complete;                 /* nodes that have sent RECORDED */
    uint32_t late_node; /* 1 + the first node that sent its MARKER after such messages; 0: none */
    int64_t late_at;    /* when it sent this MARKER */
    uint32_t doubt_from, doubt_to;     /* the first channel with such a later MARKER */
    bool has_doubt, is_doubt_recorded; /* there is one; a RECORDED has followed */
    bool has_marker;                   /* in any snapshot of the run */
    uint64_t cuts[]; /* [node]: number of its first SEND of a MARKER, 0: none; then, for each
                      * receiver and sender, the state of the channel; then see start_of() */
} snapshot;

static size_t arrays(const world *w)
{
    size_t nodes = world_nodes(w);
    return (2 * nodes + nodes * nodes) * sizeof(uint64_t);
}

static uint32_t find_marker(const dasim_algorithm *a)
{
    uint32_t type = 0;
    while (a->messages && a->messages[type].name && strcmp(a->messages[type].name, "MARKER") != 0) {
        type++;
    }
    return type;
}

static bool applies(const world_config *config)
{
    operation_reader reader;
    if (!operations_find(config, &of_snapshots, &reader)) {
        return false;
    }
    const dasim_algorithm *a = config->stack[reader.component].algorithm;
    return a->messages && a->messages[find_marker(a)].name;
}

static const char *missing(const world_config *config)
{
    (void)config;
    return "the property needs a message with the name MARKER";
}

static void start(void *state, const world *w)
{
    snapshot *self = state;
    const world_config *config = world_config_of(w);
    operation_reader reader;
    operations_find(config, &of_snapshots, &reader);
    self->nodes = world_nodes(w);
    self->component = reader.component;
    self->marker = find_marker(config->stack[reader.component].algorithm);
}

static uint64_t *channel(snapshot *self, uint32_t receiver, uint32_t sender)
{
    return &self->cuts[self->nodes + (size_t)receiver * self->nodes + sender];
}

/* The record of the first SNAPSHOT or MARKER that the node has received; 0: none. SENT_AFTER_START:
 * a later handler has sent another message than a MARKER. */
#define SENT_AFTER_START UINT64_MAX
static uint64_t *start_of(snapshot *self, uint32_t node)
{
    return channel(self, self->nodes, node);
}

static void on_start(snapshot *self, const record *r)
{
    uint64_t *started = start_of(self, r->node);
    *started = *started == 0 ? r->number : *started;
}

/* Before the cut of the sender. */
static void on_send(snapshot *self, const record *r)
{
    uint64_t *started = start_of(self, r->node);
    if (r->type == self->marker) {
        self->cuts[r->node] = r->number;
        self->has_marker = true;
        if (*started == SENT_AFTER_START && self->late_node == 0) {
            self->late_node = 1 + r->node;
            self->late_at = r->at;
        }
    } else if (*started != 0 && *started != r->cause && r->peer != r->node) {
        *started = SENT_AFTER_START;
    }
}

static bool on_receive(snapshot *self, const record *r, finding *v)
{
    uint64_t cut = self->cuts[r->peer], *state = channel(self, r->node, r->peer);
    if (r->type == self->marker) {
        on_start(self, r);
        if (*state != CHANNEL_MARKED && *state > r->cause) {
            v->reason = g_strdup_printf("the snapshot contains a message from node %" PRIu32
                                        " to node %" PRIu32 " that was sent after it: the message "
                                        "overtook the MARKER, which arrived at %s",
                                        r->peer, r->node, duration_format(r->at).text);
        } else if (*state != CHANNEL_MARKED && *state > 0 && !self->has_doubt) {
            self->has_doubt = true;
            self->doubt_from = r->peer;
            self->doubt_to = r->node;
        }
        *state = CHANNEL_MARKED;
        return v->reason != NULL;
    }
    bool is_after = cut > 0 && r->cause > cut;
    if (is_after && self->cuts[r->node] > 0 && *state != CHANNEL_MARKED) {
        *state = MAX(*state, r->cause); /* it has overtaken the MARKER if that still arrives */
    } else if (is_after && self->cuts[r->node] == 0) {
        v->reason = g_strdup_printf("before node %" PRIu32 " recorded its state, it received at %s "
                                    "a message that node %" PRIu32 " had sent after recording its "
                                    "own",
                                    r->node, duration_format(r->at).text, r->peer);
    } else if (!is_after && *state == CHANNEL_MARKED) {
        v->reason = g_strdup_printf("the snapshot misses a message from node %" PRIu32
                                    " to node %" PRIu32 ", which arrived at %s, after the MARKER",
                                    r->peer, r->node, duration_format(r->at).text);
    }
    return v->reason != NULL;
}

static bool step(void *state, const world *w, const record *r, finding *v)
{
    snapshot *self = state;
    operation_reader reader;
    if (r->component != self->component) {
        return false;
    }
    if (r->kind == RECORD_SEND) {
        if (self->cuts[r->node] == 0) {
            on_send(self, r);
        }
        return false;
    }
    if (r->kind == RECORD_RECEIVE) {
        return r->node != r->peer && on_receive(self, r, v);
    }
    operations_find(world_config_of(w), &of_snapshots, &reader);
    operation_direction direction = operations_read(&reader, r, NULL).direction;
    self->complete += direction == DIRECTION_INDICATION;
    self->is_doubt_recorded |= self->has_doubt && direction == DIRECTION_INDICATION;
    if (direction == DIRECTION_REQUEST && self->complete >= self->nodes) { /* the next one */
        self->complete = 0;
        memset(self->cuts, 0, arrays(w));
    }
    if (direction == DIRECTION_REQUEST) {
        on_start(self, r);
    }
    return false;
}

static void finish(void *state, const world *w, finding *result)
{
    const snapshot *self = state;
    bool is_unknown = self->complete > 0 && self->nodes > 1;
    (void)w;
    for (uint32_t node = 0; node < self->nodes; node++) {
        is_unknown &= self->cuts[node] == 0;
    }
    result->is_empty = !self->has_marker;
    if (is_unknown) {
        result->verdict = VERDICT_INCONCLUSIVE;
        result->reason = g_strdup("a node has RECORDED, but no node has sent a MARKER, so the cut "
                                  "is not known");
    } else if (self->late_node > 0) {
        result->verdict = VERDICT_INCONCLUSIVE;
        result->reason = g_strdup_printf(
            "the snapshot had reached node %" PRIu32 ", but it sent other messages before its "
            "MARKER at %s; if it had already recorded its state, the snapshot is wrong",
            self->late_node - 1, duration_format(self->late_at).text);
    } else if (self->is_doubt_recorded) {
        result->verdict = VERDICT_INCONCLUSIVE;
        result->reason = g_strdup_printf(
            "after its cut, node %" PRIu32 " sent a message to node %" PRIu32 ", and only a later "
            "MARKER arrived there; if the message counts as in flight, the snapshot is wrong",
            self->doubt_from, self->doubt_to);
    }
}

static const safety_rule rule = {
    .records = RECORDS(RECORD_SEND) | RECORDS(RECORD_RECEIVE) | RECORDS(RECORD_REQUEST) |
               RECORDS(RECORD_INDICATION),
    .size = sizeof(snapshot),
    .arrays = arrays,
    .start = start,
    .step = step,
    .finish = finish,
};

const property consistent_cut = {
    .name = "consistent_cut",
    .subject = "MARKER",
    .statement = "a snapshot has all messages in flight, and none from its future",
    .detail = "Only the order of messages is judged, not the values that nodes record. The cut of\n"
              "a node is the first message with the name MARKER that it sends. If a node\n"
              "receives SNAPSHOT or a MARKER, and later handlers send other messages before its\n"
              "own MARKER, its cut is not known: the verdict is inconclusive. It is so, too, if a\n"
              "MARKER is sent, or sent again, after messages that follow the cut.",
    .reference = "K. M. Chandy, L. Lamport, \"Distributed Snapshots: Determining Global States of "
                 "Distributed Systems\", ACM Transactions on Computer Systems 3(1), 1985",
    .operations = &of_snapshots,
    .applies = applies,
    .missing = missing,
    .rule = &rule,
    SAFETY_FUNCTIONS,
};
