/*
 * A snapshot shows a state that could have been: it contains no message from its future, and all
 * that were in flight.
 *
 * SNAPSHOT starts it, and each node sends the indication RECORDED when its part is complete. The
 * cut of a node is its first MARKER, or else its RECORDED; what it then receives from a channel
 * before the MARKER of this channel was in flight. So there are three mistakes: a node receives a
 * message that was sent after the cut of its sender, before its own cut; such a message arrives
 * after its own cut, but overtakes the MARKER; or a message that was sent before the cut arrives
 * after the MARKER. Only messages of the component itself count: dasim cannot know whether a
 * snapshot includes the state of other components.
 *
 * Neither its time nor its cause shows to which snapshot a MARKER belongs. So the field `index`
 * says it, and without this field a run has one snapshot. A message only updates its channel, so
 * its cost does not depend on the number of snapshots. A channel exists from its first SEND: until
 * then, no cut can make one of its messages too late.
 *
 * No record shows when a node stores its state, or which messages it adds to it. Each doubt() below
 * is a case in which the verdict depends on that.
 */
#include "check/operations.h"
#include "check/safety.h"

#include "base/map.h"
#include "observe/names.h"

#include <string.h>

static const char *const requests[] = {"SNAPSHOT", NULL};
static const char *const indications[] = {"RECORDED", NULL};
static const operation_names of_snapshots = {requests, indications, .without_value = true};

/* In the next four types, members of the type uint64_t are numbers of records; 0: none. A
 * "message" is never a MARKER. */
typedef struct cut_channel {
    uint32_t sender, receiver;
    struct cut_channel *next_in, *next_out; /* with the same receiver, with the same sender */
    uint64_t newest;                        /* the latest SEND whose message has arrived, ... */
    moment_of_run arrival;                  /* ... and its first RECEIVE */
    moment_of_run first_after_cut; /* the first RECEIVE of a SEND after the sender's last cut */
    uint64_t last_receive;         /* of any message */
    uint64_t stale;          /* the last RECEIVE of a MARKER that its snapshot no longer needed */
    uint64_t followed_stale; /* the last such RECEIVE that a message has followed */
    uint64_t marked;         /* a message that was sent before this is too late for a MARKER, ... */
    uint64_t completed;      /* ... or for a RECORDED */
    bool has_markers;        /* a MARKER was sent on it */
} cut_channel;

/* A node in all snapshots. */
typedef struct cut_node {
    cut_channel *in, *out; /* lists; `in` owns its channels */
    uint64_t send_cause;   /* of its last message to another node */
    uint64_t last_cut;
    uint64_t last_recorded_cut; /* the latest cut of a snapshot that it has RECORDED */
} cut_node;

/* A node in one snapshot. It records its state between `start` and `cut`. */
typedef struct snapshot_node {
    uint64_t start;          /* the first SNAPSHOT or MARKER that it has received */
    uint64_t cut, cut_cause; /* its first MARKER or RECORDED, and the cause of that */
    uint64_t before;         /* its messages before this record are certainly before its cut */
    uint64_t recorded;
    moment_of_run future; /* before `start`, it received a message from after the sender's cut */
    uint32_t future_from;
    uint64_t unclear_marker; /* the last MARKER for which it may have taken a stale one, ... */
    uint32_t overtaken_from; /* ... and its sender if a message has overtaken it; or NOBODY */
    bool may_confuse; /* a MARKER came after its cut in another snapshot, and had no effect yet */
} snapshot_node;

typedef struct snapshot {
    uint32_t position, requests;
    uint32_t recorded; /* nodes */
    uint32_t unclear;  /* channels whose receiver has not shown which MARKER it took */
    uint32_t
        suspect; /* 1 + a node with a `future`, if several SNAPSHOTs can mean several snapshots */
    bool has_marker;
    bool has_later_marker; /* a node has sent one in a later handler than that of its cut */
    bool has_late_marker;  /* a message was sent between a cut and the MARKER that has arrived */
    snapshot_node at[];
} snapshot;

/* Not flat, because the numbers of snapshots and of messages have no bound. */
typedef struct cuts {
    operation_reader reader, of_marker; /* the second reads a MARKER as its indication */
    uint32_t nodes, marker;             /* marker: the message type */
    bool has_index;
    bool all_record; /* all nodes have RECORDED one snapshot, so no node does it for the others */
    GPtrArray *snapshots;
    map positions;        /* index -> position in `snapshots` + 1 */
    map arrived;          /* the first MARKER of each snapshot and channel, see marker_key() */
    map undelivered;      /* the SENDs of which no copy has arrived */
    map channels;         /* cut_channel *, see channel() */
    uint32_t others;      /* a bit for each other component, except elections and detectors */
    const char *unjudged; /* the name of their first message; NULL: there is none */
    char *doubt;          /* why the verdict is inconclusive; NULL: it is not */
    cut_node of[];
} cuts;

static size_t arrays(const world *w)
{
    return world_nodes(w) * sizeof(cut_node);
}

static uint32_t find_marker(const dasim_algorithm *a)
{
    uint32_t type = 0;
    while (a->messages && a->messages[type].name && strcmp(a->messages[type].name, "MARKER") != 0) {
        type++;
    }
    return type;
}

static const char *missing(const world_config *config)
{
    operation_reader reader;
    const dasim_algorithm *a = operations_find(config, &consistent_cut, &reader)
                                   ? config->stack[reader.component].algorithm
                                   : NULL;
    bool has_marker = a && a->messages && a->messages[find_marker(a)].name;
    return has_marker ? NULL : "the property needs a message with the name MARKER";
}

static void start(void *state, const world *w)
{
    cuts *self = state;
    const world_config *config = world_config_of(w);
    operations_find(config, &consistent_cut, &self->reader);
    const dasim_algorithm *a = config->stack[self->reader.component].algorithm;
    self->nodes = world_nodes(w);
    self->marker = find_marker(a);
    self->others = ~(1u << self->reader.component | stack_providers(config, DASIM_ELECTION) |
                     stack_providers(config, DASIM_DETECTOR));
    self->of_marker = self->reader;
    self->of_marker.indication = &a->messages[self->marker];
    const dasim_message *request = self->reader.request;
    self->has_index =
        fields_have(request->fields, "index") &&
        operations_are_alike(&self->reader, request, "index", self->reader.indication, "index") &&
        operations_are_alike(&self->reader, request, "index", self->of_marker.indication, "index");
    self->snapshots = g_ptr_array_new_with_free_func(g_free);
    map_init(&self->channels, sizeof(uint64_t));
    map_init(&self->positions, sizeof(uint64_t));
    map_init(&self->arrived, sizeof(int64_t));
    map_init(&self->undelivered, sizeof(int64_t));
}

static void clear(void *state)
{
    cuts *self = state;
    g_ptr_array_free(self->snapshots, TRUE);
    map_clear(&self->positions);
    map_clear(&self->arrived);
    map_clear(&self->undelivered);
    map_clear(&self->channels);
    for (uint32_t i = 0; i < self->nodes; i++) {
        for (cut_channel *c = self->of[i].in, *next; c; c = next) {
            next = c->next_in;
            g_free(c);
        }
    }
    g_free(self->doubt);
}

static snapshot *snapshot_of(cuts *self, const operation_reader *reader, const record *r)
{
    int64_t index = self->has_index ? operations_field(reader, r, "index", NULL) : 0;
    uint64_t *position = map_at(&self->positions, (uint64_t)index);
    if (*position == 0) {
        snapshot *s = g_malloc0(sizeof *s + self->nodes * sizeof *s->at);
        g_ptr_array_add(self->snapshots, s);
        *position = s->position = self->snapshots->len;
    }
    return self->snapshots->pdata[*position - 1];
}

/* Adds the channel if it is new. */
static cut_channel *channel(cuts *self, uint32_t receiver, uint32_t sender)
{
    cut_channel **c = map_at(&self->channels, (uint64_t)receiver * self->nodes + sender);
    if (*c == NULL) {
        *c = g_new(cut_channel, 1);
        **c = (cut_channel){.sender = sender,
                            .receiver = receiver,
                            .next_in = self->of[receiver].in,
                            .next_out = self->of[sender].out};
        self->of[receiver].in = self->of[sender].out = *c;
    }
    return *c;
}

static uint64_t marker_key(const cuts *self, const snapshot *s, const cut_channel *c)
{
    return ((uint64_t)s->position * self->nodes + c->receiver) * self->nodes + c->sender;
}

static bool is_marked(const cuts *self, const snapshot *s, const cut_channel *c)
{
    return map_find(&self->arrived, marker_key(self, s, c)) != NULL;
}

/* Keeps the first reason. */
G_GNUC_PRINTF(2, 3) static void doubt(cuts *self, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    self->doubt = self->doubt ? self->doubt : g_strdup_vprintf(format, arguments);
    va_end(arguments);
}

static void doubt_missed(cuts *self, uint32_t sender, uint32_t receiver)
{
    doubt(self,
          "a message that node %" PRIu32 " had sent before its cut reached node %" PRIu32
          " after its RECORDED; if its part was complete then, the snapshot misses the message",
          sender, receiver);
}

/* A message that was sent after the cut of its sender has arrived. */
static bool has_carried_future(const snapshot *s, const cut_channel *c)
{
    return s->at[c->sender].cut > 0 && c->newest > s->at[c->sender].cut;
}

/* The lowest node whose message from after its cut has reached `node`; NOBODY: there is none. */
static uint32_t find_future(const cuts *self, const snapshot *s, uint32_t node)
{
    uint32_t found = NOBODY;
    for (const cut_channel *c = self->of[node].in; c; c = c->next_in) {
        if (has_carried_future(s, c)) {
            found = MIN(found, c->sender);
        }
    }
    return found;
}

static void on_start(cuts *self, snapshot *s, const record *r)
{
    snapshot_node *own = &s->at[r->node];
    if (own->start == 0) {
        own->start = r->number;
        own->future_from = find_future(self, s, r->node);
        if (own->future_from != NOBODY) {
            own->future = channel(self, r->node, own->future_from)->first_after_cut;
        }
    }
}

/* Notes which messages the snapshot no longer expects on this channel. */
static void close_channel(const cuts *self, const snapshot *s, cut_channel *c)
{
    if (s->at[c->receiver].cut > 0 && is_marked(self, s, c)) {
        c->marked = MAX(c->marked, s->at[c->sender].before);
    }
    if (s->at[c->receiver].recorded > 0) {
        c->completed = MAX(c->completed, s->at[c->sender].cut);
    }
}

static bool report_future(const snapshot *s, uint32_t node, finding *v)
{
    const snapshot_node *own = &s->at[node];
    v->record = own->future.record;
    v->at = own->future.at;
    v->reason = g_strdup_printf("before node %" PRIu32 " recorded its state, it received at %s "
                                "a message that node %" PRIu32 " had sent after recording its own",
                                node, duration_format(v->at).text, own->future_from);
    return true;
}

/* `r`: the first MARKER or RECORDED of its node. */
static bool on_cut(cuts *self, snapshot *s, const record *r, finding *v)
{
    snapshot_node *own = &s->at[r->node];
    if (own->future.record > 0 && r->kind == RECORD_SEND) {
        if (s->requests <= 1 || self->has_index) {
            return report_future(s, r->node, v);
        }
        s->suspect = s->suspect ? s->suspect : 1 + r->node;
    }
    uint32_t sender = find_future(self, s, r->node);
    if (sender != NOBODY) {
        doubt(self,
              "at %s, node %" PRIu32 " received a message that node %" PRIu32 " had sent after its "
              "cut; if it had not recorded its own state yet, the snapshot is wrong",
              duration_format(channel(self, r->node, sender)->arrival.at).text, r->node, sender);
    }
    bool is_delayed = own->start > 0 && self->of[r->node].send_cause > own->start;
    own->cut = self->of[r->node].last_cut = r->number;
    own->may_confuse = false;
    own->cut_cause = r->cause;
    own->before = is_delayed ? own->start : own->cut;
    for (cut_channel *c = self->of[r->node].in; c; c = c->next_in) {
        is_delayed |= is_marked(self, s, c) && c->last_receive > own->start;
        close_channel(self, s, c);
    }
    for (cut_channel *c = self->of[r->node].out; c; c = c->next_out) {
        if (s->at[c->receiver].recorded > 0 && c->last_receive > s->at[c->receiver].recorded) {
            doubt_missed(self, r->node, c->receiver);
        }
        close_channel(self, s, c);
    }
    if (is_delayed) {
        doubt(self,
              "the snapshot had reached node %" PRIu32 ", but it sent or received other messages "
              "before its cut at %s; the verdict depends on when it has recorded its state",
              r->node, duration_format(r->at).text);
    }
    return false;
}

static bool on_marker_sent(cuts *self, snapshot *s, const record *r, finding *v)
{
    const snapshot_node *own = &s->at[r->node];
    s->has_marker = true;
    s->has_later_marker |= own->cut > 0 && r->cause != own->cut_cause;
    channel(self, r->peer, r->node)->has_markers = true;
    return own->cut == 0 && on_cut(self, s, r, v);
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

static bool on_marker(cuts *self, snapshot *s, const record *r, finding *v)
{
    snapshot_node *own = &s->at[r->node];
    cut_channel *c = channel(self, r->node, r->peer);
    bool is_stale = own->recorded > 0 || is_marked(self, s, c);
    c->stale = is_stale ? r->number : c->stale;
    own->may_confuse |= !is_stale && self->of[r->node].last_cut > own->cut;
    on_start(self, s, r);
    map_put(&self->arrived, marker_key(self, s, c), 0);
    close_channel(self, s, c);
    if (is_stale || own->cut == 0 || c->last_receive < own->cut) {
        return false;
    }
    bool has_future = c->arrival.record > own->cut && c->newest > s->at[r->peer].cut;
    bool is_overtaken = has_future && c->newest > r->cause;
    s->has_late_marker |= has_future;
    if (c->followed_stale < MAX(own->cut_cause, 1)) {
        return is_overtaken && report_overtaking(r->peer, r, v);
    }
    s->unclear++;
    own->unclear_marker = r->number;
    own->overtaken_from = is_overtaken ? r->peer : NOBODY;
    return false;
}

static bool on_message(cuts *self, const record *r, finding *v)
{
    cut_channel *c = channel(self, r->node, r->peer);
    bool is_copy = !map_take(&self->undelivered, r->cause, NULL);
    c->last_receive = r->number;
    c->followed_stale = c->stale;
    if (r->cause > c->newest) {
        c->arrival = (moment_of_run){r->number, r->at};
        if (c->newest <= self->of[r->peer].last_cut) {
            c->first_after_cut = c->arrival;
        }
        c->newest = r->cause;
    }
    if (r->cause < c->marked && is_copy) {
        doubt(self,
              "a duplicate of a message from node %" PRIu32 " reached node %" PRIu32 " at %s, "
              "after the MARKER; if this node does not ignore it, the snapshot misses a message",
              r->peer, r->node, duration_format(r->at).text);
    } else if (r->cause < c->marked) {
        v->reason = g_strdup_printf("the snapshot misses a message from node %" PRIu32
                                    " to node %" PRIu32 ", which arrived at %s, after the MARKER",
                                    r->peer, r->node, duration_format(r->at).text);
    } else if (r->cause < c->completed) {
        doubt_missed(self, r->peer, r->node);
    }
    return v->reason != NULL;
}

#define NEEDS_INDEX "each snapshot needs its own `index`, a field of SNAPSHOT, MARKER and RECORDED"

static bool on_recorded(cuts *self, snapshot *s, const record *r, finding *v)
{
    snapshot_node *own = &s->at[r->node];
    if (own->recorded > 0) {
        doubt(self, "node %" PRIu32 " has RECORDED again at %s; " NEEDS_INDEX, r->node,
              duration_format(r->at).text);
        return false;
    }
    if (own->unclear_marker > 0 && own->unclear_marker == r->cause) { /* it has waited for it */
        s->unclear--;
        if (own->overtaken_from != NOBODY) {
            return report_overtaking(own->overtaken_from, r, v);
        }
    }
    cut_node *node = &self->of[r->node];
    node->last_recorded_cut = MAX(node->last_recorded_cut, own->cut > 0 ? own->cut : r->number);
    s->recorded++;
    self->all_record |= s->recorded == self->nodes;
    own->recorded = r->number;
    own->may_confuse = false;
    for (cut_channel *c = self->of[r->node].in; own->cut > 0 && c; c = c->next_in) {
        bool needs_marker = c->has_markers || has_carried_future(s, c);
        if (needs_marker && c->last_receive > own->cut && !is_marked(self, s, c)) {
            doubt(self,
                  "node %" PRIu32 " has RECORDED at %s without the MARKER of node %" PRIu32
                  ", so it is not known which messages of that node count as in flight",
                  r->node, duration_format(r->at).text, c->sender);
        }
        close_channel(self, s, c);
    }
    return own->cut == 0 && on_cut(self, s, r, v);
}

/* For the cost, only the latest snapshot is examined. */
static void on_other_message(cuts *self, const world *w, const record *r)
{
    const guint count = self->snapshots->len;
    const snapshot *s = count > 0 ? self->snapshots->pdata[count - 1] : NULL;
    self->unjudged = self->unjudged ? self->unjudged : record_type_name(w, r);
    if (s && s->at[r->peer].cut > 0 && r->cause > s->at[r->peer].cut && s->at[r->node].start == 0 &&
        s->at[r->node].cut == 0) {
        doubt(self,
              "before its cut, node %" PRIu32 " received at %s a %s that node %" PRIu32
              " had sent after its own; if the snapshot includes the state of %s, it is wrong",
              r->node, duration_format(r->at).text, record_type_name(w, r), r->peer,
              world_config_of(w)->stack[r->component].algorithm->name);
    }
}

static bool step(void *state, const world *w, const record *r, finding *v)
{
    cuts *self = state;
    bool is_marker = r->type == self->marker;
    if (r->kind == RECORD_RECEIVE && r->peer != r->node && self->others >> r->component & 1) {
        on_other_message(self, w, r);
    }
    if (r->component != self->reader.component) {
        return false;
    }
    if (r->kind == RECORD_SEND && is_marker) {
        return on_marker_sent(self, snapshot_of(self, &self->of_marker, r), r, v);
    }
    if (r->kind == RECORD_RECEIVE && r->peer != r->node) {
        return is_marker ? on_marker(self, snapshot_of(self, &self->of_marker, r), r, v)
                         : on_message(self, r, v);
    }
    if (r->kind == RECORD_SEND && r->peer != r->node) {
        map_put(&self->undelivered, r->number, 0);
        channel(self, r->peer, r->node);
        self->of[r->node].send_cause = r->cause;
    } else if (r->kind == RECORD_REQUEST && r->type == self->reader.request_op) {
        snapshot *s = snapshot_of(self, &self->reader, r);
        s->requests++;
        on_start(self, s, r);
    }
    return r->kind == RECORD_INDICATION && r->type == self->reader.indication_op &&
           on_recorded(self, snapshot_of(self, &self->reader, r), r, v);
}

/* The node still needs a MARKER of this snapshot, and has completed none with a later cut. So if it
 * has taken a MARKER of this snapshot for that of a later one, no complete part contains the
 * mistake. That is only certain if each node reports its own part. */
static bool is_in_progress(const cuts *self, const snapshot *s, uint32_t node)
{
    if (!self->all_record || self->of[node].last_recorded_cut >= s->at[node].cut) {
        return false;
    }
    for (const cut_channel *c = self->of[node].in; c; c = c->next_in) {
        if (c->has_markers && c->sender != node && !is_marked(self, s, c)) {
            return true;
        }
    }
    return false;
}

/* NULL: there is none. */
static const char *final_doubt(const cuts *self, const snapshot *s)
{
    for (uint32_t i = 0; i < self->nodes; i++) {
        if (s->at[i].may_confuse && !is_in_progress(self, s, i)) {
            return "snapshots overlap, and a node has not RECORDED one of them; it can have taken "
                   "the MARKER of this snapshot for that of another one";
        }
    }
    if (s->recorded == 0) {
        return NULL;
    }
    if (self->nodes > 1 && !s->has_marker) {
        return self->has_index
                   ? "a node has RECORDED, but no node has sent a MARKER with the same `index`, so "
                     "the cut is not known"
                   : "a node has RECORDED, but no node has sent a MARKER, so the cut is not known";
    }
    if (s->requests > 1 && s->has_later_marker && !self->has_index) {
        return "a MARKER can belong to a further snapshot; " NEEDS_INDEX;
    }
    if (s->unclear > 0) {
        return "a node received a MARKER of another snapshot, and then a message; the verdict "
               "depends on whether it has ignored this MARKER";
    }
    return s->has_late_marker ? "after its cut, a node sent a message, and only a later MARKER "
                                "arrived; if the message counts as in flight, the snapshot is wrong"
                              : NULL;
}

static void finish(void *state, const world *w, finding *result)
{
    (void)w;
    const cuts *self = state;
    const char *reason = self->doubt;
    result->is_empty = true;
    for (guint i = 0; i < self->snapshots->len; i++) {
        const snapshot *s = self->snapshots->pdata[i];
        result->is_empty &= !s->has_marker;
        if (s->suspect > 0 && !s->has_later_marker) { /* the requests have started one snapshot */
            result->verdict = VERDICT_VIOLATED;
            report_future(s, s->suspect - 1, result);
            return;
        }
        reason = reason ? reason : final_doubt(self, s);
    }
    result->verdict = reason ? VERDICT_INCONCLUSIVE : VERDICT_HOLDS;
    result->reason =
        reason || result->is_empty || self->unjudged == NULL
            ? g_strdup(reason)
            : g_strdup_printf("messages of other components, such as %s, are not judged",
                              self->unjudged);
}

static const safety_rule rule = {
    .records = RECORDS(RECORD_SEND) | RECORDS(RECORD_RECEIVE) | RECORDS(RECORD_REQUEST) |
               RECORDS(RECORD_INDICATION),
    .size = sizeof(cuts),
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
        "Messages of a node to itself are not judged, nor are those of other components. If\n"
        "one of the latter arrives from the future of the snapshot, the verdict is inconclusive.\n"
        "Messages of elections and failure detectors never count.\n"
        "If SNAPSHOT, MARKER and RECORDED all have a field `index`, it names the snapshot, and\n"
        "snapshots may overlap. Otherwise only the first one is judged, and a further one makes\n"
        "the verdict inconclusive. So it is if the order does not decide: a node delays its\n"
        "MARKER and has other messages meanwhile, or its first MARKER is lost or late, and it\n"
        "repeats it after messages that follow the cut (the cut stays at the first MARKER);\n"
        "RECORDED comes before a message in flight, or before the MARKER that ends such\n"
        "messages; a duplicate of such a message follows the MARKER; a message from after its\n"
        "sender's cut arrives before RECORDED, on a channel without a MARKER; or a node can\n"
        "have taken a MARKER of another snapshot for the right one.",
    .reference = "K. M. Chandy, L. Lamport, \"Distributed Snapshots: Determining Global States of "
                 "Distributed Systems\", ACM Transactions on Computer Systems 3(1), 1985",
    .outlives_clients = true,
    .operations = &of_snapshots,
    .missing = missing,
    .rule = &rule,
    SAFETY_FUNCTIONS,
};
