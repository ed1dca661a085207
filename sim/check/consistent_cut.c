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
 * No record shows when a node stores its state, or which messages it adds to it. So the verdict is
 * inconclusive in these cases:
 *
 * - A node sends its MARKER in a later handler than that of SNAPSHOT or of the first MARKER that it
 *   receives, and other messages in between.
 * - A node sends a MARKER after messages that follow its cut, for example because the first one was
 *   lost. This MARKER can begin a new snapshot, but it must not complete the old one.
 * - A node receives a message from the future, and then sends its MARKER in the same handler, or
 *   sends none. Without a MARKER, RECORDED counts as its cut.
 * - A message that was in flight arrives after RECORDED, or a duplicate of it after the MARKER.
 * - A MARKER of an earlier snapshot arrives, and then a message before the right MARKER. The old
 *   one does not count, but the node can take it for the new one. It has not done so if the right
 *   MARKER causes its RECORDED.
 * - Snapshots overlap, or begin without a request. Only the first cut of each node is then judged.
 */
#include "check/operations.h"
#include "check/safety.h"

#include "base/map.h"

#include <string.h>

static const char *const requests[] = {"SNAPSHOT", NULL};
static const char *const indications[] = {"RECORDED", NULL};
static const operation_names of_snapshots = {requests, indications, .without_value = true};

/* A channel in the current snapshot. Members of the type uint64_t are records; 0: none. */
typedef struct snapshot_channel {
    uint64_t latest;     /* the latest SEND after the cut whose message is before the MARKER */
    uint64_t old_marker; /* the last RECEIVE of a MARKER of an earlier snapshot */
    bool is_marked;      /* its MARKER has arrived */
    bool is_unclear;     /* a message has arrived between these two MARKERs */
} snapshot_channel;

/* A node in the current snapshot. Members of the type uint64_t are records; 0: none. */
typedef struct snapshot_node {
    uint64_t start;          /* the first SNAPSHOT or MARKER that it has received */
    uint64_t cut, cut_cause; /* its first MARKER or RECORDED, and the cause of that */
    uint64_t future;         /* before its cut, it received a message from after the sender's ... */
    int64_t future_at;
    uint32_t future_from;
    uint64_t earlier_cut;    /* its cut in the snapshot before this one */
    uint32_t unclear_from;   /* the last unclear channel whose MARKER has arrived, ... */
    uint64_t unclear_marker; /* ... the RECEIVE of this MARKER, ... */
    bool was_overtaken;      /* ... and whether a message has overtaken it */
    uint32_t missed_by;      /* 1 + a node that has received its message after RECORDED; 0: none */
    bool sent_after_start;   /* a later handler has sent another message than a MARKER */
    bool is_complete;        /* it has sent RECORDED */
} snapshot_node;

/* Not flat, because of its reasons and its messages. */
typedef struct snapshot {
    uint32_t nodes, component, marker; /* marker: the message type */
    uint32_t requests, complete;       /* of the current snapshot: SNAPSHOTs, complete nodes */
    bool has_marker, has_later_marker; /* in it; the second: from a later handler than the cut */
    bool has_restart;      /* in it, a SNAPSHOT has made a node send MARKERs after its cut */
    uint64_t last_request; /* the last SNAPSHOT */
    bool was_collected; /* the last snapshot has ended with the RECORDED of its initiator alone */
    uint32_t initiator; /* the node of the last SNAPSHOT */
    uint64_t began;     /* the first SNAPSHOT of the current snapshot; 0 for the first snapshot */
    uint64_t markers;   /* of it, in flight */
    uint64_t unclear;   /* channels whose receiver has not shown which MARKER it took */
    map undelivered;    /* the SENDs of which no copy has arrived */
    bool had_marker;    /* in any snapshot of the run */
    char *doubt;        /* why the verdict is inconclusive; NULL: it is not */
    char *doubt_if_recorded; /* becomes `doubt` with the next RECORDED */
    snapshot_node at[];      /* then, for each receiver and sender, see channel() */
} snapshot;

static size_t arrays(const world *w)
{
    size_t nodes = world_nodes(w);
    return nodes * sizeof(snapshot_node) + nodes * nodes * sizeof(snapshot_channel);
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
    map_init(&self->undelivered, sizeof(int64_t));
}

static void clear(void *state)
{
    snapshot *self = state;
    map_clear(&self->undelivered);
    g_free(self->doubt);
    g_free(self->doubt_if_recorded);
}

static snapshot_channel *channel(snapshot *self, uint32_t receiver, uint32_t sender)
{
    return (snapshot_channel *)(void *)&self->at[self->nodes] + (size_t)receiver * self->nodes +
           sender;
}

/* Keeps the first reason. */
G_GNUC_PRINTF(2, 3) static void doubt(char **reason, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    *reason = *reason ? *reason : g_strdup_vprintf(format, arguments);
    va_end(arguments);
}

static void on_start(snapshot *self, const record *r)
{
    snapshot_node *own = &self->at[r->node];
    own->start = own->start == 0 ? r->number : own->start;
}

static void doubt_missed(snapshot *self, uint32_t sender, uint32_t receiver)
{
    doubt(&self->doubt,
          "a message that node %" PRIu32 " had sent before its cut reached node %" PRIu32
          " after its RECORDED; if its part was complete then, the snapshot misses the message",
          sender, receiver);
}

/* `r`: the first MARKER or RECORDED of its node. */
static bool on_cut(snapshot *self, const record *r, finding *v)
{
    snapshot_node *own = &self->at[r->node];
    own->cut = r->number;
    own->cut_cause = r->cause;
    if (own->missed_by > 0) {
        doubt_missed(self, r->node, own->missed_by - 1);
    }
    if (own->future == 0) {
        return false;
    }
    if (r->kind != RECORD_SEND || r->cause == own->future) {
        doubt(&self->doubt,
              "at %s, node %" PRIu32 " received a message that node %" PRIu32 " had sent after its "
              "cut; if it had not recorded its own state yet, the snapshot is wrong",
              duration_format(own->future_at).text, r->node, own->future_from);
        return false;
    }
    v->record = own->future;
    v->at = own->future_at;
    v->reason = g_strdup_printf("before node %" PRIu32 " recorded its state, it received at %s a "
                                "message that node %" PRIu32 " had sent after recording its own",
                                r->node, duration_format(v->at).text, own->future_from);
    return true;
}

static bool on_send(snapshot *self, const record *r, finding *v)
{
    snapshot_node *own = &self->at[r->node];
    if (r->peer != r->node) {
        map_put(&self->undelivered, r->number, 0);
    }
    if (r->type != self->marker) {
        own->sent_after_start |= own->start != 0 && own->start != r->cause && r->peer != r->node;
        return false;
    }
    self->has_marker = self->had_marker = true;
    self->markers += r->peer != r->node;
    if (own->cut > 0) {
        self->has_later_marker |= r->cause != own->cut_cause;
        self->has_restart |= r->cause != own->cut_cause && r->cause == self->last_request;
        return false;
    }
    if (own->sent_after_start) {
        doubt(&self->doubt,
              "the snapshot had reached node %" PRIu32 ", but it sent other messages before its "
              "MARKER at %s; if it had already recorded its state, the snapshot is wrong",
              r->node, duration_format(r->at).text);
    }
    return on_cut(self, r, v);
}

/* `r` is of the receiver, at the time at which the MARKER arrives. */
static bool report_overtaking(uint32_t sender, const record *r, finding *v)
{
    v->reason = g_strdup_printf("the snapshot contains a message from node %" PRIu32
                                " to node %" PRIu32 " that was sent after it: the message "
                                "overtook the MARKER, which arrived at %s",
                                sender, r->node, duration_format(r->at).text);
    return true;
}

static bool on_marker(snapshot *self, const record *r, bool is_copy, finding *v)
{
    snapshot_node *own = &self->at[r->node];
    snapshot_channel *state = channel(self, r->node, r->peer);
    if (r->cause < self->began) {
        state->old_marker = r->number;
        return false;
    }
    on_start(self, r);
    self->markers -= !is_copy;
    if (state->is_marked) {
        return false;
    }
    state->is_marked = true;
    if (state->is_unclear) {
        own->unclear_from = r->peer;
        own->unclear_marker = r->number;
        own->was_overtaken = state->latest > r->cause;
    } else if (state->latest > r->cause) {
        return report_overtaking(r->peer, r, v);
    }
    if (state->latest > 0 && state->latest < r->cause) {
        doubt(&self->doubt_if_recorded,
              "after its cut, node %" PRIu32 " sent a message to node %" PRIu32 ", and only a "
              "later MARKER arrived there; if the message counts as in flight, the snapshot is "
              "wrong",
              r->peer, r->node);
    }
    return false;
}

static bool on_message(snapshot *self, const record *r, bool is_copy, finding *v)
{
    snapshot_node *own = &self->at[r->node], *sender = &self->at[r->peer];
    snapshot_channel *state = channel(self, r->node, r->peer);
    if (r->cause < sender->earlier_cut && !is_copy) { /* that snapshot is complete */
        doubt_missed(self, r->peer, r->node);
    }
    bool follows_old_marker = own->cut > 0 && state->old_marker >= MAX(own->cut_cause, 1);
    if (follows_old_marker && !state->is_marked && !state->is_unclear) {
        state->is_unclear = true;
        self->unclear++;
    }
    if (sender->cut > 0 && r->cause > sender->cut) {
        if (own->cut > 0 && !state->is_marked) {
            /* It has overtaken the MARKER if that still arrives. */
            state->latest = MAX(state->latest, r->cause);
        } else if (own->cut == 0 && own->future == 0) {
            own->future = r->number;
            own->future_at = r->at;
            own->future_from = r->peer;
        }
    } else if (state->is_marked && is_copy) {
        doubt(&self->doubt,
              "a duplicate of a message from node %" PRIu32 " reached node %" PRIu32 " at %s, "
              "after the MARKER; if this node does not ignore it, the snapshot misses a message",
              r->peer, r->node, duration_format(r->at).text);
    } else if (state->is_marked) {
        v->reason = g_strdup_printf("the snapshot misses a message from node %" PRIu32
                                    " to node %" PRIu32 ", which arrived at %s, after the MARKER",
                                    r->peer, r->node, duration_format(r->at).text);
    } else if (own->is_complete && sender->cut > 0) {
        doubt_missed(self, r->peer, r->node);
    } else if (own->is_complete) {
        sender->missed_by = 1 + r->node;
    }
    return v->reason != NULL;
}

static bool on_recorded(snapshot *self, const record *r, finding *v)
{
    snapshot_node *own = &self->at[r->node];
    if (own->unclear_marker > 0 && own->unclear_marker == r->cause && !own->is_complete) {
        self->unclear--;
        if (own->was_overtaken) {
            return report_overtaking(own->unclear_from, r, v);
        }
    }
    if (self->doubt == NULL) {
        self->doubt = g_steal_pointer(&self->doubt_if_recorded);
    }
    if (own->is_complete || (self->was_collected && own->cut == 0)) {
        doubt(&self->doubt,
              "node %" PRIu32
              " has RECORDED again, or late, at %s; a further snapshot is judged only if its "
              "SNAPSHOT comes after all nodes have completed the earlier ones",
              r->node, duration_format(r->at).text);
        return false;
    }
    self->complete++;
    own->is_complete = true;
    return own->cut == 0 && on_cut(self, r, v);
}

static void end_snapshot(snapshot *self)
{
    if (self->complete > 0 && self->nodes > 1 && !self->has_marker) {
        doubt(&self->doubt,
              "a node has RECORDED, but no node has sent a MARKER, so the cut is not known");
    }
    if (self->complete > 0 && self->has_restart) {
        doubt(&self->doubt, "a node began a further snapshot before the earlier one was complete; "
                            "only its first cut is judged");
    }
    if (self->complete > 0 && self->unclear > 0) {
        doubt(&self->doubt, "a node received a MARKER of an earlier snapshot, and then a message; "
                            "the verdict depends on whether it has ignored this MARKER");
    }
}

/* Several requests can start one snapshot together. If nodes then send further MARKERs, these can
 * belong to a second snapshot that is still in progress. An initiator can also collect all parts,
 * and be the only node that sends RECORDED. */
static void on_request(snapshot *self, const world *w, const record *r)
{
    bool can_overlap = self->requests > 1 && self->has_later_marker;
    bool is_collected =
        self->complete == 1 && self->at[self->initiator].is_complete && self->markers == 0;
    if ((self->complete == self->nodes || is_collected) && !can_overlap) {
        end_snapshot(self);
        self->was_collected = self->complete < self->nodes;
        self->began = r->number;
        self->markers = self->unclear = self->requests = self->complete = 0;
        self->has_marker = self->has_later_marker = self->has_restart = false;
        for (uint32_t i = 0; i < self->nodes; i++) {
            const snapshot_node *old = &self->at[i];
            self->at[i] = (snapshot_node){.earlier_cut = MAX(old->earlier_cut, old->cut)};
        }
        memset(channel(self, 0, 0), 0, arrays(w) - self->nodes * sizeof *self->at);
    }
    self->requests++;
    self->initiator = r->node;
    self->last_request = r->number;
    on_start(self, r);
}

static bool step(void *state, const world *w, const record *r, finding *v)
{
    snapshot *self = state;
    operation_reader reader;
    if (r->component != self->component) {
        return false;
    }
    if (r->kind == RECORD_SEND) {
        return on_send(self, r, v);
    }
    if (r->kind == RECORD_RECEIVE) {
        bool is_copy = !map_take(&self->undelivered, r->cause, NULL);
        return r->node != r->peer &&
               (r->type == self->marker ? on_marker : on_message)(self, r, is_copy, v);
    }
    operations_find(world_config_of(w), &of_snapshots, &reader);
    operation_direction direction = operations_read(&reader, r, NULL).direction;
    if (direction == DIRECTION_REQUEST) {
        on_request(self, w, r);
    }
    return direction == DIRECTION_INDICATION && on_recorded(self, r, v);
}

static void finish(void *state, const world *w, finding *result)
{
    (void)w;
    snapshot self = *(const snapshot *)state; /* a run can go on after a verdict */
    self.doubt = g_strdup(self.doubt);
    end_snapshot(&self);
    result->is_empty = !self.had_marker;
    result->verdict = self.doubt ? VERDICT_INCONCLUSIVE : VERDICT_HOLDS;
    result->reason = self.doubt;
}

static const safety_rule rule = {
    .records = RECORDS(RECORD_SEND) | RECORDS(RECORD_RECEIVE) | RECORDS(RECORD_REQUEST) |
               RECORDS(RECORD_INDICATION),
    .size = sizeof(snapshot),
    .arrays = arrays,
    .start = start,
    .step = step,
    .finish = finish,
    .clear = clear,
};

const property consistent_cut = {
    .name = "consistent_cut",
    .subject = "MARKER",
    .statement = "a snapshot has all messages in flight, and none from its future",
    .detail =
        "Only the order of messages is judged, not the values that nodes record. The cut of\n"
        "a node is the first message with the name MARKER that it sends, or else its\n"
        "RECORDED. A channel counts until its MARKER arrives, as Chandy and Lamport have it.\n"
        "The verdict is inconclusive if the order does not show a cut: if a node delays its\n"
        "MARKER and sends other messages meanwhile, or sends it again after messages that\n"
        "follow the cut. It is so, too, if a message in flight arrives after RECORDED, and if\n"
        "a snapshot begins without SNAPSHOT, or before the last one is complete: on all nodes,\n"
        "or on its initiator if that collects the parts. A MARKER that was sent before this\n"
        "SNAPSHOT does not count. If it is not clear that its receiver ignores it, or if a\n"
        "duplicate of a message in flight follows the MARKER, the verdict is inconclusive.",
    .reference = "K. M. Chandy, L. Lamport, \"Distributed Snapshots: Determining Global States of "
                 "Distributed Systems\", ACM Transactions on Computer Systems 3(1), 1985",
    .outlives_clients = true,
    .operations = &of_snapshots,
    .applies = applies,
    .missing = missing,
    .rule = &rule,
    SAFETY_FUNCTIONS,
};
