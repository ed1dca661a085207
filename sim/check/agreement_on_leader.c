/*
 * Agreement: after all faults have stopped and the network has healed, all live nodes name the same
 * leader, which is the highest live node.
 *
 * Cachin, Guerraoui and Rodrigues call this eventual leader detection (Omega). The choice of the
 * highest node is that of the bully algorithm. What a node named before its crash does not count.
 *
 * The agreement must last. A run can end at a good instant although it does not: so the property is
 * also violated if a node leaves the right leader again and again without a fault, until the end.
 * It is inconclusive if an earlier agreement has ended without a cause, and the present one has not
 * lasted longer yet.
 * A run can also end at a bad instant: a disagreement that has just begun without a fault can pass.
 */
#include "check/agreement_spans.h"
#include "check/property.h"
#include "check/setbacks.h"

#include "base/plural.h"
#include "observe/leadership.h"
#include "observe/names.h"
#include "observe/paused_requests.h"

enum { NODES_NAMED_MAX = 5, RELAPSES_MIN = 3 };

typedef struct node_changes {
    moment_of_run last;    /* it changed its leader, started or crashed */
    moment_of_run life;    /* it started or crashed */
    uint32_t right;        /* the last right leader that it has named: ID + 1; 0: none */
    uint32_t sender, type; /* of the message that has caused `last` */
    uint64_t sent;         /* its SEND; 0: the change had another cause */
    uint32_t deserted;     /* 1 + the right leader, if it was paused when this node left it; or 0 */
} node_changes;

typedef struct leader_agreement {
    uint32_t component;
    leadership *history; /* NULL: there is no election in the stack */
    setbacks *setbacks;
    waiting_requests deferred; /* calls of an election */
    moment_of_run last;        /* the right leader changed, or a node found a new one */
    node_changes *changed;     /* by node */
    uint64_t active;  /* the last record of a call, a message or a result of the election */
    record unnoticed; /* the last start; number 0: an activity or its crash has followed */
    record received;  /* the last message of the election */
    uint32_t highest; /* leadership_highest(), which is too slow for each record */
    agreement_spans spans;
    int64_t disturbed_at; /* the last of the DISTURBANCES, or call of an election */
    int64_t agreed_at;    /* the last time at which all nodes began to name the right leader */
    /* The record of that, or of a change of the highest live node that has ended this agreement. If
     * it ends in another way, a message that was lost while it lasted can be the cause. */
    uint64_t agreed;
} leader_agreement;

static void *make(const property *p, const world *w)
{
    leader_agreement *self = g_new0(leader_agreement, 1);
    self->component = property_component(world_config_of(w), p);
    self->history = leadership_new_for(w, self->component);
    self->setbacks = setbacks_new(w, p);
    waiting_requests_init(&self->deferred, self->component);
    self->changed = g_new0(node_changes, world_nodes(w));
    self->highest = NOBODY;
    agreement_spans_init(&self->spans);
    return self;
}

#define DISTURBANCES                                                                               \
    (RECORDS(RECORD_BOOT) | RECORDS(RECORD_CRASH) | RECORDS(RECORD_PAUSE) |                        \
     RECORDS(RECORD_RESUME) | RECORDS(RECORD_LINKS))

/* `named`: NULL for a start or a crash. */
static void note_change(leader_agreement *self, const record *r, const dasim_leader *named)
{
    node_changes *node = &self->changed[r->node];
    node->last = (moment_of_run){r->number, r->at};
    node->sender = self->received.peer;
    node->type = self->received.type;
    node->sent = named && r->cause == self->received.number ? self->received.cause : 0;
    if (named == NULL) {
        node->life = node->last;
    } else if (named->leader == self->highest && named->leader + 1 != node->right) {
        node->right = named->leader + 1;
        self->last = node->last;
    }
}

static void on_record(void *state, const world *w, const record *r)
{
    leader_agreement *self = state;
    dasim_leader named;
    if (self->history == NULL) {
        return;
    }
    setbacks_record(self->setbacks, r);
    waiting_requests_record(&self->deferred, r);
    if (r->kind == RECORD_RECEIVE && r->component == self->component) {
        self->received = *r;
    }
    uint32_t before = r->node < world_nodes(w) ? leadership_of(self->history, r->node) : NOBODY;
    uint32_t agreed = leadership_agreed(self->history);
    leader_step step = leadership_record(self->history, r, &named);
    bool is_call =
        r->kind == RECORD_REQUEST && r->type == DASIM_ELECT && r->component == self->component;
    if (is_call || step == LEADER_NAMED || leadership_is_message(self->history, r)) {
        self->active = r->number;
        self->unnoticed.number = 0;
    } else if (step == LEADER_BOOT) {
        self->unnoticed = *r;
    } else if (step == LEADER_CRASH && r->node == self->unnoticed.node) {
        self->unnoticed.number = 0;
    }
    const uint32_t highest =
        step == LEADER_OTHER ? self->highest : leadership_highest(self->history);
    if (highest != self->highest) {
        self->agreed = agreed != NOBODY && agreed == self->highest ? r->number : self->agreed;
        self->highest = highest;
        self->last = (moment_of_run){r->number, r->at};
    }
    if (RECORDS(r->kind) & DISTURBANCES || is_call) {
        self->disturbed_at = r->at;
    }
    agreement_spans_record(&self->spans, r, highest);
    if (RECORDS(r->kind) & DISTURBANCES || (is_call && r->cause == 0)) {
        agreement_spans_forget(&self->spans, r->at);
    } else if (is_call) {
        agreement_spans_begin(&self->spans, r->at);
    }
    if (step == LEADER_NAMED && named.leader != before && before == highest) {
        agreement_spans_relapse(&self->spans, r, agreed == highest);
    } else if (step != LEADER_OTHER && agreed != highest &&
               leadership_agreed(self->history) == highest) {
        self->agreed_at = r->at;
        self->agreed = r->number;
        agreement_spans_begin(&self->spans, r->at);
    }
    if (step != LEADER_OTHER && (step != LEADER_NAMED || named.leader != before)) {
        note_change(self, r, step == LEADER_NAMED ? &named : NULL);
        if (step != LEADER_NAMED || before == highest) {
            self->changed[r->node].deserted =
                step == LEADER_NAMED && world_is_paused(w, highest) ? highest + 1 : 0;
        }
    }
}

/* "node 0 names node 4, which is down" */
static void append_leader(GString *text, const leadership *l, uint32_t node, reason_notes *notes)
{
    uint32_t leader = leadership_of(l, node);
    g_string_append_printf(text, "%snode %" PRIu32 " names ", text->len > 0 ? ", " : "", node);
    if (leader == NOBODY) {
        g_string_append(text, "no leader");
        return;
    }
    g_string_append_printf(text, "node %" PRIu32, leader);
    if (!leadership_lives(l, leader)) {
        g_string_append(text, ", which is down");
        lasting_faults_note(notes, LASTING_CRASH, leader);
    }
}

/* The first live node from this one on whose leader is another one (NOBODY: that has a leader);
 * `nodes` if there is none. */
static uint32_t next_wrong(const leadership *l, uint32_t nodes, uint32_t leader, uint32_t node)
{
    while (node < nodes && (!leadership_lives(l, node) || leadership_of(l, node) == leader)) {
        node++;
    }
    return node;
}

static GString *sentence(const leadership *l, const world *w, uint32_t highest, reason_notes *notes)
{
    uint32_t wrong = 0, nodes = world_nodes(w);
    GString *text = g_string_new(NULL);
    for (uint32_t node = next_wrong(l, nodes, highest, 0); node < nodes;
         node = next_wrong(l, nodes, highest, node + 1)) {
        if (++wrong <= NODES_NAMED_MAX) {
            append_leader(text, l, node, notes);
        }
    }
    if (wrong > 1 && next_wrong(l, nodes, NOBODY, 0) == nodes) {
        g_string_assign(text, "no node names a leader");
    } else if (wrong > NODES_NAMED_MAX) {
        g_string_append_printf(text, ", and %" PRIu32 " more %s wrong", wrong - NODES_NAMED_MAX,
                               plural_of(wrong - NODES_NAMED_MAX, "node is", "nodes are"));
    }
    g_string_append_printf(text, ", but the highest live node is %" PRIu32 "%s", highest,
                           world_is_paused(w, highest) ? ", which is paused" : "");
    lasting_faults_note(notes, LASTING_PAUSE, highest);
    return text;
}

/* A late message or a copy can bring back an old leader. No fault of setbacks.h shows that. */
static void append_old_message(GString *text, const leader_agreement *self, const world *w,
                               uint32_t wrong, uint32_t highest)
{
    const node_changes *node = &self->changed[wrong];
    const moment_of_run start = self->changed[highest].life;
    if (start.at > 0 && node->sent > 0 && node->sent < start.record &&
        start.record < node->last.record) {
        const record message = {.kind = RECORD_SEND,
                                .type = node->type,
                                .component = (uint8_t)self->component};
        g_string_append_printf(text,
                               "; node %" PRIu32 " has followed an old %s, which node %" PRIu32
                               " sent before node %" PRIu32 " started at %s",
                               wrong, record_type_name(w, &message), node->sender, highest,
                               duration_format(start.at).text);
    }
}

/* The faults of setbacks.h include no pause that has ended. */
static void append_ended_pause(GString *text, const leader_agreement *self, const world *w,
                               uint32_t wrong, uint32_t highest)
{
    if (self->changed[wrong].deserted == highest + 1 && !world_is_paused(w, highest)) {
        g_string_append_printf(text,
                               "; node %" PRIu32 " was paused when node %" PRIu32
                               " stopped naming it",
                               highest, wrong);
    }
}

/* Faults stop when the workload ends. If it has never ended, the second half of the run counts. */
static int64_t calm_since(const world *w)
{
    return world_worked_until(w) < INT64_MAX ? world_worked_until(w) : world_now(w) / 2;
}

/* Counts all relapses of the node since the last disturbance: the first one is closest to their
 * cause. */
static GString *relapse_words(const leader_agreement *self, const relapse *last)
{
    const relapse *all = (const relapse *)(const void *)self->spans.relapses->data, *first = last;
    uint32_t count = 0;
    for (guint i = self->spans.relapses->len; i-- > 0;) {
        first = all[i].node == last->node ? &all[i] : first;
        count += all[i].node == last->node;
    }
    GString *text = g_string_new(NULL);
    g_string_printf(text,
                    "the leader does not last: from %s to %s, node %" PRIu32
                    " stops naming node %" PRIu32 " as its leader %" PRIu32
                    " times, also after faults have stopped",
                    duration_format(first->moment.at).text, duration_format(last->moment.at).text,
                    last->node, leadership_highest(self->history), count);
    return text;
}

/* Judges the node with the last relapse, from the time on when faults stop. It has come to rest if
 * it has kept its leader for more than twice as long as between any two of them. */
static void judge_relapses(const leader_agreement *self, const world *w, run_end end,
                           finding *result)
{
    const relapse *all = (const relapse *)(const void *)self->spans.relapses->data;
    const relapse *last = &all[self->spans.relapses->len - 1], *first = last;
    int64_t from = calm_since(w), longest = 0;
    uint32_t count = 0;
    for (guint i = self->spans.relapses->len; i-- > 0 && all[i].moment.at > from;) {
        if (all[i].node == last->node) {
            longest = MAX(longest, first->moment.at - all[i].moment.at);
            first = &all[i];
            count++;
        }
    }
    if (count >= RELAPSES_MIN && (world_now(w) - last->moment.at) / 2 <= longest) {
        *result =
            finding_at_end(end, first->moment.record, first->moment.at, relapse_words(self, last));
    }
}

/* The present agreement can end in the same way as an earlier one, until it has lasted longer. */
static void judge_young_agreement(const leader_agreement *self, const world *w, run_end end,
                                  finding *result)
{
    const span_kind kind =
        end.unrecorded.messages_fail_for_ever ? MESSAGES_FAIL_FOR_EVER : MESSAGES_EXPLAIN;
    const relapse *all = (const relapse *)(const void *)self->spans.relapses->data, *longest = all;
    for (guint i = 1; i < self->spans.relapses->len; i++) {
        longest = all[i].span[kind] > longest->span[kind] ? &all[i] : longest;
    }
    const int64_t span = longest->span[kind], age = world_now(w) - self->agreed_at;
    if (result->verdict == VERDICT_HOLDS && span > 0 && age <= span) {
        const moment_of_run at = longest->moment;
        char *reason =
            g_strdup_printf("the leader may not last: node %" PRIu32 " stopped naming node %" PRIu32
                            " as its leader at %s, after %s %s, and the nodes have agreed again "
                            "for only %s: a longer `settle` shows whether this repeats",
                            longest->node, leadership_highest(self->history),
                            duration_format(at.at).text, duration_format(span).text,
                            kind == MESSAGES_EXPLAIN ? "without a fault" : "of agreement",
                            duration_format(age).text);
        *result = (finding){VERDICT_INCONCLUSIVE, at.record, at.at, reason};
    }
}

static void note_separation(void *leader, outage found)
{
    uint32_t *id = leader;
    bool is_its = (found.kind == OUTAGE_PAUSE || found.kind == OUTAGE_CUT) &&
                  (found.node == *id || found.node == NOBODY);
    *id = is_its || found.kind == OUTAGE_SPLIT ? NOBODY : *id;
}

/* Is the leader paused, or does a cut or partition last that can separate it from others? A trace
 * does not show which links lose all messages, so they do not count here. */
static bool is_separated(const world *w, uint32_t leader)
{
    world_each_outage(w, note_separation, &leader);
    return leader == NOBODY;
}

/* All nodes agreed until the last tenth of the time without faults. No fault explains the
 * disagreement at the end, and the election has had little time to end it. */
static bool judge_late_breach(const leader_agreement *self, const world *w, run_end end,
                              finding *result)
{
    const relapse *breach = agreement_spans_breach(&self->spans);
    const moment_of_run at = breach ? breach->moment : (moment_of_run){0};
    if (!end.has_events || breach == NULL || is_separated(w, leadership_highest(self->history)) ||
        world_now(w) - at.at >= (world_now(w) - calm_since(w)) / 10) {
        return false;
    }
    judge_relapses(self, w, end, result);
    if (result->verdict == VERDICT_HOLDS) {
        char *reason =
            g_strdup_printf("node %" PRIu32 " stopped naming node %" PRIu32
                            " as its leader at %s, just "
                            "before the end: a longer `settle` shows whether the nodes agree again",
                            breach->node, leadership_highest(self->history),
                            duration_format(at.at).text);
        *result = (finding){VERDICT_INCONCLUSIVE, at.record, at.at, reason};
    }
    return true;
}

static bool is_used_by_algorithm(const world *w, uint32_t component)
{
    bool is_used = false;
    for (uint32_t above = 0; above < world_config_of(w)->stack_size; above++) {
        is_used |= above != component && world_below(w, above) >> component & 1;
    }
    return is_used;
}

/* The run has ended before a pending timeout. It can show a node that it has lost its leader, or
 * make an algorithm such as a lock call an election. */
static void judge_unnoticed(const leader_agreement *self, const world *w, run_end end,
                            finding *result)
{
    const uint32_t leader = leadership_highest(self->history);
    const bool has_fault = is_separated(w, leader) || end.unrecorded.messages_fail_for_ever;
    if (result->verdict == VERDICT_HOLDS &&
        (has_fault || is_used_by_algorithm(w, self->component))) {
        *result = (finding){.verdict = VERDICT_INCONCLUSIVE, .at = world_now(w)};
        result->reason = g_strdup_printf(
            "all live nodes name node %" PRIu32 ", but %s", leader,
            has_fault ? "they can still notice a pause or a fault of the network that lasts"
                      : "the run is too short to show that the algorithm above calls no election");
    }
}

/* Has the election done nothing since the leader of this node crashed? */
static bool misses_crash(const leader_agreement *self, uint32_t node)
{
    uint32_t leader = leadership_of(self->history, node);
    return leader != NOBODY && !leadership_lives(self->history, leader) &&
           self->changed[leader].life.record > self->active;
}

/* Says so if no client has called the election that the nodes need. `since`: the record that the
 * reason has just named. */
static void append_missing_call(GString *reason, const leader_agreement *self, const world *w,
                                uint32_t wrong, uint64_t since)
{
    const record *r = &self->unnoticed;
    bool is_top = world_is_heard(w, self->component); /* else the algorithm above calls it */
    if (self->active == 0) {
        g_string_append(reason, is_top ? "; nobody has called an election, for example with "
                                         "at(\"1ms\", elect(0)) in `faults`"
                                       : "; the algorithm above has not called an election");
    } else if (misses_crash(self, wrong)) {
        g_string_append(reason, ", and no client has called an election since then");
    } else if (r->number == since && r->type == 0 && r->at > 0 && is_top) {
        g_string_append_printf(reason,
                               ", when node %" PRIu32 " joined without calling an election: "
                               "write join(%" PRIu32 "), elect(%" PRIu32 ")",
                               r->node, r->node, r->node);
    }
}

/* Has the election done nothing since the leader of this node crashed, or since a node started? */
static bool lacks_call(const leader_agreement *self, uint32_t wrong)
{
    return self->active == 0 || misses_crash(self, wrong) || self->unnoticed.number > 0;
}

/* Since when has the disagreement existed? A follower that has left the right leader and has
 * returned to it has changed nothing. Neither has the crash of a follower that no node names. */
static moment_of_run last_change(const leader_agreement *self, const world *w, uint32_t highest)
{
    moment_of_run since = self->last;
    take_later(&since, self->changed[highest].last);
    uint32_t nodes = world_nodes(w);
    for (uint32_t node = next_wrong(self->history, nodes, highest, 0); node < nodes;
         node = next_wrong(self->history, nodes, highest, node + 1)) {
        uint32_t leader = leadership_of(self->history, node);
        take_later(&since, self->changed[node].last);
        if (leader != NOBODY) {
            take_later(&since, self->changed[leader].life);
        }
    }
    return since;
}

/* A message in flight can complete the election, if there was time for only a few like it. */
static bool awaits_slow_message(const leader_agreement *self, const world *w)
{
    const int64_t calm = world_now(w) - calm_since(w);
    const message_delays delays = setbacks_delays(self->setbacks, w, calm_since(w));
    /* In a row. An election on a ring needs up to three tours, and can begin late. */
    const int64_t messages = MAX(12, delays.has_tour ? 4 * (int64_t)world_nodes(w) : 0);
    return delays.is_overdue ||
           (delays.oldest.number > 0 && calm > 0 && delays.longest > calm / messages);
}

/* Has a further node found the right leader in the last quarter of the time without faults? A node
 * counts only once, so this ends in a longer run. */
static bool still_spreads(const leader_agreement *self, const world *w, run_end end)
{
    const int64_t calm = world_now(w) - MAX(calm_since(w), self->disturbed_at);
    return end.has_events && world_now(w) - self->last.at < calm / 4;
}

static void judge(void *state, const world *w, run_end end, finding *result)
{
    const leader_agreement *self = state;
    *result = (finding){.verdict = VERDICT_HOLDS};
    uint32_t highest = self->history ? leadership_highest(self->history) : NOBODY;
    result->is_empty = highest == NOBODY;
    if (highest == NOBODY || leadership_agreed(self->history) == highest) {
        if (end.has_events && self->spans.relapses->len > 0) {
            judge_relapses(self, w, end, result);
            judge_young_agreement(self, w, end, result);
        }
        if (end.is_short && end.has_events && highest != NOBODY) {
            judge_unnoticed(self, w, end, result);
        }
        return;
    }
    if (judge_late_breach(self, w, end, result)) {
        return;
    }
    GString *reason = sentence(self->history, w, highest, end.notes);
    uint32_t wrong = next_wrong(self->history, world_nodes(w), highest, 0);
    endless_wait wait = {wrong,
                         NOBODY,
                         last_change(self, w, highest),
                         self->changed[wrong].last.record,
                         .is_common = true,
                         .is_election = true,
                         .leader = highest,
                         .agreed = self->agreed};
    closeness closest;
    setbacks_date(self->setbacks, w, &wait, &closest);
    setbacks_begin_reason(self->setbacks, end);
    moment_of_run since = setbacks_find(self->setbacks, w, &wait, reason);
    since = closest == FAULT_REMOTE ? wait.since : since;
    waiting_request call;
    uint64_t note = waiting_requests_oldest(&self->deferred, &call);
    if (note > 0) {
        g_string_append_printf(reason,
                               "; a call of an election has waited at node %" PRId64 " since %s",
                               call.node, duration_format(call.since).text);
        take_later(&since, (moment_of_run){note, call.since});
    } else if (since.record == wait.since.record) {
        g_string_append_printf(reason, "; this has not changed since %s",
                               duration_format(since.at).text);
        if (end.settled) { /* otherwise the call can still be planned */
            append_missing_call(reason, self, w, wrong, since.record);
        }
    }
    append_old_message(reason, self, w, wrong, highest);
    append_ended_pause(reason, self, w, wrong, highest);
    if (end.settled && !end.is_short && still_spreads(self, w, end)) {
        g_string_append(reason, "; more and more nodes find the leader, so set a longer `settle`");
        end.is_short = true;
    }
    if (end.settled && !end.is_short && end.has_events && awaits_slow_message(self, w)) {
        g_string_append(reason, "; a message is still in flight, so set a longer `settle`");
        end.is_short = true;
    }
    *result = finding_at_end(end, since.record, since.at, reason);
    result->lacks_request = note == 0 && lacks_call(self, wrong);
}

static void destroy(void *state)
{
    leader_agreement *self = state;
    leadership_free(self->history);
    setbacks_free(self->setbacks);
    waiting_requests_clear(&self->deferred);
    agreement_spans_clear(&self->spans);
    g_free(self->changed);
    g_free(self);
}

/* If an algorithm names its leader, but mainly provides something else, such as a replicated log,
 * any node can lead. */
static bool fits(const dasim_algorithm *a)
{
    return service_is(a->provides, DASIM_ELECTION);
}

const property agreement_on_leader = {
    .name = "agreement_on_leader",
    .subject = "live node",
    .statement = "after faults stop, all live nodes name the highest live node",
    .reference = "H. Garcia-Molina, \"Elections in a Distributed Computing System\", IEEE "
                 "Transactions on Computers C-31(1), 1982",
    .liveness = true,
    .service = DASIM_ELECTION,
    .fits = fits,
    .make = make,
    .on_record = on_record,
    .records = SETBACK_RECORDS | LEADER_RECORDS | DISTURBANCES | WAITING_REQUEST_RECORDS |
               AGREEMENT_SPAN_RECORDS,
    .judge = judge,
    .destroy = destroy,
};
