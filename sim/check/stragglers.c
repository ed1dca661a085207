#include "check/stragglers.h"

#include "base/duration.h"
#include "base/map.h"
#include "base/service.h"
#include "observe/names.h"

#include <inttypes.h>
#include <string.h>

/* A longer chain counts as endless, unless it is shorter than two tours of all nodes. */
enum { HOPS_MAX = 100 };

typedef struct chained_message {
    moment_of_run began; /* the first SEND of its chain */
    moment_of_run sent;
    uint64_t delivery; /* the RECEIVE; 0: none yet */
    uint32_t from, to, type, component;
    uint64_t hops; /* earlier messages of its chain */
} chained_message;

typedef struct clock_step {
    uint32_t node;
    int64_t at, back; /* ns; `back` is 0 if there is no such step */
} clock_step;

typedef struct node_state {
    bool is_paused;
    bool has_worked;    /* it has handled a message or a timer, or acknowledged a change */
    moment_of_run sent; /* of the last message that it has handled; record 0: a timer came later */
    int64_t handled_at;
    int64_t slow; /* ns that a fault adds to each of its events */
} node_state;

struct stragglers {
    map undelivered;         /* SEND -> chained_message */
    GArray *late;            /* chained_message: delivered, but stragglers of earlier reads */
    chained_message handled; /* by the handler that runs; delivery 0: none */
    int64_t handled_at, acknowledged_at;
    uint64_t hops_max;
    node_state *nodes;
    clock_step set_back; /* the step that can delay a timer until the latest time */
};

stragglers *stragglers_new(uint32_t nodes)
{
    stragglers *s = g_new0(stragglers, 1);
    map_init(&s->undelivered, sizeof(chained_message));
    s->late = g_array_new(FALSE, FALSE, sizeof(chained_message));
    s->hops_max = MAX((uint64_t)HOPS_MAX, 2 * (uint64_t)nodes);
    s->nodes = g_new0(node_state, nodes);
    return s;
}

void stragglers_free(stragglers *s)
{
    map_clear(&s->undelivered);
    g_array_free(s->late, TRUE);
    g_free(s->nodes);
    g_free(s);
}

static bool is_old(const stragglers *s, const chained_message *m, int64_t now)
{
    return m->hops <= s->hops_max && m->began.at - s->acknowledged_at <= now - m->began.at;
}

static void on_send(stragglers *s, const record *r)
{
    const chained_message *before = &s->handled;
    const moment_of_run sent = {r->number, r->at};
    bool follows = before->delivery > 0 && r->cause >= before->delivery && r->node == before->to &&
                   r->at == s->handled_at;
    *(chained_message *)map_at(&s->undelivered, r->number) =
        (chained_message){.began = follows ? before->began : sent,
                          .sent = sent,
                          .from = r->node,
                          .to = r->peer,
                          .type = r->type,
                          .component = r->component,
                          .hops = follows ? before->hops + 1 : 0};
}

static void on_receive(stragglers *s, const record *r)
{
    bool is_first_copy = map_take(&s->undelivered, r->cause, &s->handled);
    s->handled.delivery = is_first_copy ? r->number : 0;
    s->handled_at = s->nodes[r->node].handled_at = r->at;
    s->nodes[r->node].sent = is_first_copy ? s->handled.sent : (moment_of_run){0};
    if (is_first_copy && is_old(s, &s->handled, r->at)) {
        g_array_append_val(s->late, s->handled);
    }
}

/* No record shows how long a timer has waited at a busy node. If it closely follows a message, it
 * can have waited in the same queue, so its chain begins when this message was sent. */
static void on_timer(stragglers *s, const record *r)
{
    node_state *n = &s->nodes[r->node];
    const bool follows = n->sent.record > 0 && r->at - n->handled_at < n->handled_at - n->sent.at;
    s->handled =
        (chained_message){.began = n->sent, .delivery = follows ? r->number : 0, .to = r->node};
    s->handled_at = r->at;
    n->sent.record = 0;
}

static int64_t end_of_delay(const clock_step *step)
{
    return duration_after(step->at, step->back);
}

static void on_clock(stragglers *s, const record *r)
{
    int64_t step = 0;
    memcpy(&step, r->body, MIN(r->size, sizeof step));
    const clock_step new = {r->node, r->at, step < 0 ? -MAX(step, -INT64_MAX) : 0};
    if (new.back > 0 && end_of_delay(&new) > end_of_delay(&s->set_back)) {
        s->set_back = new;
    }
}

static void on_slow(stragglers *s, const record *r)
{
    if (r->size == sizeof(int64_t)) {
        memcpy(&s->nodes[r->node].slow, r->body, r->size);
    }
}

void stragglers_record(stragglers *s, const record *r)
{
    if (r->kind == RECORD_RECEIVE || r->kind == RECORD_TIMER) {
        s->nodes[r->node].has_worked = true;
    }
    if (r->kind == RECORD_SEND) {
        on_send(s, r);
    } else if (r->kind == RECORD_RECEIVE) {
        on_receive(s, r);
    } else if (r->kind == RECORD_LOST) {
        map_take(&s->undelivered, r->cause, NULL);
    } else if (r->kind == RECORD_TIMER) {
        on_timer(s, r);
    } else if (r->kind == RECORD_CLOCK) {
        on_clock(s, r);
    } else if (r->kind == RECORD_SLOW) {
        on_slow(s, r);
    } else if (RECORDS(r->kind) & STRAGGLER_RECORDS) {
        s->nodes[r->node].is_paused = r->kind == RECORD_PAUSE;
    }
}

void stragglers_acknowledge(stragglers *s, const record *r)
{
    s->acknowledged_at = r->at;
    s->nodes[r->node].has_worked = true;
    g_array_set_size(s->late, 0);
}

typedef struct search {
    const stragglers *of;
    uint32_t reader; /* NOBODY: unknown */
    moment_of_run read;
    const chained_message *best; /* NULL: none yet */
} search;

static bool explains_better(const search *s, const chained_message *m, const chained_message *other)
{
    const bool was_sent = m->sent.record < s->read.record, is_to_reader = m->to == s->reader;
    if (was_sent != (other->sent.record < s->read.record)) {
        return was_sent;
    }
    return is_to_reader != (other->to == s->reader) ? is_to_reader
                                                    : m->sent.record < other->sent.record;
}

static void consider(search *s, const chained_message *m)
{
    bool is_missed =
        m->delivery > 0 ? m->delivery > s->read.record : !s->of->nodes[m->to].is_paused;
    if (is_missed && m->began.record < s->read.record && is_old(s->of, m, s->read.at) &&
        (s->best == NULL || explains_better(s, m, s->best))) {
        s->best = m;
    }
}

static void consider_undelivered(void *context, uint64_t send, int64_t unused)
{
    (void)unused;
    search *s = context;
    consider(s, map_find(&s->of->undelivered, send));
}

/* Appends "; the M that node 0 sent to node 1 at 5.00 ms", and then `end`. */
static bool append_straggler(const stragglers *s, const world *w, uint32_t reader,
                             moment_of_run read, const char *end, GString *reason)
{
    search found = {s, reader, read, NULL};
    map_each(&s->undelivered, consider_undelivered, &found);
    for (guint i = 0; i < s->late->len; i++) {
        consider(&found, &g_array_index(s->late, chained_message, i));
    }
    const chained_message *m = found.best;
    if (m) {
        const record send = {.kind = RECORD_SEND, .type = m->type, .component = m->component};
        if (record_passes_service(w, &send)) {
            g_string_append_printf(reason,
                                   "; the answer to the request that node %" PRIu32
                                   " sent to a service",
                                   m->from);
        } else {
            g_string_append_printf(reason, "; the %s that node %" PRIu32 " sent to node %" PRIu32,
                                   record_type_name(w, &send), m->from, m->to);
        }
        g_string_append_printf(reason, " at %s %s", duration_format(m->sent.at).text, end);
    }
    return m != NULL;
}

/* As for messages, only a delay beyond the middle of the wait counts. */
static void append_set_back(const stragglers *s, moment_of_run read, GString *reason)
{
    const clock_step *step = &s->set_back;
    const int64_t half = (read.at - s->acknowledged_at) / 2;
    if (step->back > half && step->at < read.at && end_of_delay(step) > read.at - half) {
        g_string_append_printf(reason,
                               "; the clock of node %" PRIu32
                               " was set back by %s at %s, which can delay its timers",
                               step->node, duration_format(step->back).text,
                               duration_format(step->at).text);
    }
}

static bool has_timers(const world_config *config)
{
    bool has = false;
    for (uint32_t i = 0; i < config->stack_size; i++) {
        has |= algorithm_has_timers(config->stack[i].algorithm);
    }
    return has;
}

/* A timer that waits at a busy node has no record. So a node or disk that is still slow excuses a
 * miss if one of its steps takes more than half of the wait. */
static bool append_slow_node(const stragglers *s, const world *w, moment_of_run read,
                             GString *reason)
{
    const int64_t half = (read.at - s->acknowledged_at) / 2;
    const bool can_matter = world_nodes(w) > 1 && has_timers(world_config_of(w));
    for (uint32_t node = 0; can_matter && node < world_nodes(w); node++) {
        const int64_t step = s->nodes[node].slow, sync = world_sync_time(w, node);
        if (world_is_up(w, node) && s->nodes[node].has_worked && MAX(step, sync) > half) {
            g_string_append_printf(
                reason,
                "; each %s of node %" PRIu32
                " takes %s, which can delay its timers: read later (`final_read`)",
                step > sync ? "step" : "sync", node, duration_format(MAX(step, sync)).text);
            return true;
        }
    }
    return false;
}

finding stragglers_judge(const stragglers *s, const world *w, run_end end, uint32_t reader,
                         moment_of_run read, moment_of_run answer, GString *reason)
{
    if (world_is_paused(w, reader)) {
        g_string_append(reason, "; but the node is paused at the end, so it cannot read again");
    } else if (end.hides_messages) {
        g_string_append(reason, "; a message can still have been in flight");
    } else if (!append_straggler(s, w, reader, read,
                                 "was not delivered yet: read later (`final_read`)", reason) &&
               !append_slow_node(s, w, read, reason)) {
        append_set_back(s, read, reason);
        return finding_at_end(end, answer.record, answer.at, reason);
    }
    return (finding){VERDICT_INCONCLUSIVE, answer.record, answer.at, g_string_free(reason, FALSE)};
}

finding stragglers_without_read(const stragglers *s, const world *w, run_end end,
                                const char *reason)
{
    GString *text = g_string_new(reason);
    if (end.is_short || !end.settled) {
        append_straggler(s, w, NOBODY, (moment_of_run){UINT64_MAX, world_now(w)},
                         "is not delivered yet", text);
    }
    return (finding){.verdict = VERDICT_INCONCLUSIVE, .reason = g_string_free(text, FALSE)};
}
