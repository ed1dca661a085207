/*
 * Does each answer repeat its request? After Maelstrom's workload echo.
 *
 * ECHO has a value, and ECHO_OK should have the same. A node can answer its requests in any order.
 * If it writes a NOTE "answers ..." together with a wrong answer, this says more than the values: a
 * program answers with texts. A request from before a crash needs no answer, but may get one.
 */
#include "check/lasting_faults.h"
#include "check/operations.h"
#include "check/pace.h"

#include "observe/names.h"

static const char *const requests[] = {"ECHO", NULL};
static const char *const answers[] = {"ECHO_OK", NULL};
static const operation_names of_echoes = {requests, answers};

typedef struct pending_echo {
    int64_t value, since;
    uint64_t record;
} pending_echo;

/* ECHO_UNCERTAIN does not show its request, so the request remains until none waits any more. */
typedef struct node_echoes {
    GArray *pending; /* pending_echo, the oldest first; NULL: no request waits */
    guint given_up;  /* how many of them */
    guint misled;    /* old answers since a request waits: a client takes them for its own */
    GArray *lost;    /* pending_echo: those that a crash has ended; NULL: none */
} node_echoes;

typedef struct echoes {
    operation_reader reader;
    value_texts texts;
    finding wrong;    /* the first wrong answer */
    bool has_answer;  /* to a request */
    bool is_given_up; /* a request is */
    uint64_t noted;   /* the cause of the last such NOTE ... */
    char *note;       /* ... and its text; NULL: none yet */
    pace pace;
    waiting_requests deferred;
    uint32_t nodes;
    node_echoes of_node[];
} echoes;

static void *make(const property *p, const world *w)
{
    echoes *self = g_malloc0(sizeof *self + world_nodes(w) * sizeof(node_echoes));
    self->nodes = world_nodes(w);
    operations_find(world_config_of(w), p, &self->reader);
    waiting_requests_init(&self->deferred, self->reader.component);
    return self;
}

static char *words_of(const echoes *self, const record *r, int64_t given, int64_t value)
{
    duration_text at = duration_format(r->at);
    return self->note && self->noted == r->cause
               ? g_strdup_printf("node %" PRIu32 " %s at %s", r->node, self->note, at.text)
               : g_strdup_printf("node %" PRIu32 " answers %s to ECHO %s at %s", r->node,
                                 value_text_of(&self->texts, given).text,
                                 value_text_of(&self->texts, value).text, at.text);
}

/* The index of the oldest request with this value; their count if there is none. */
static guint find_value(const GArray *list, int64_t value)
{
    guint i = 0;
    while (i < list->len && g_array_index(list, pending_echo, i).value != value) {
        i++;
    }
    return i;
}

/* An answer belongs to the oldest pending request with its value, or else to such a lost one. If
 * there is none, it is wrong, and belongs to the oldest pending request. */
static void take_answer(echoes *self, const record *r, int64_t value)
{
    GArray *pending = self->of_node[r->node].pending, *lost = self->of_node[r->node].lost;
    const pending_echo *all = (const pending_echo *)(const void *)pending->data;
    guint i = find_value(pending, value);
    if (i == pending->len && lost && find_value(lost, value) < lost->len) {
        g_array_remove_index(lost, find_value(lost, value));
        self->of_node[r->node].misled++;
        return;
    }
    if (i == pending->len && self->wrong.record == 0) {
        self->wrong = (finding){.verdict = VERDICT_VIOLATED, .record = r->number, .at = r->at};
        self->wrong.reason = words_of(self, r, value, all[0].value);
    }
    i = i < pending->len ? i : 0;
    pace_serve(&self->pace, all[i].since, r);
    g_array_remove_index(pending, i);
}

/* All notes of a handler come before its answers. The first is about the first wrong answer. */
static void take_note(echoes *self, const record *r)
{
    char *text = record_text(r);
    if (text && g_str_has_prefix(text, "answers ") && r->cause != self->noted) {
        g_free(self->note);
        self->note = g_strdup(text);
        self->noted = r->cause;
    }
    g_free(text);
}

static void on_record(void *state, const world *w, const record *r)
{
    echoes *self = state;
    waiting_requests_record(&self->deferred, r);
    if (r->kind == RECORD_NOTE) {
        take_note(self, r);
        return;
    }
    node_echoes *n = &self->of_node[r->node];
    operation_step s = operations_read(&self->reader, r, &self->texts);
    if (s.direction == DIRECTION_REQUEST) {
        const pending_echo new = {s.value, r->at, r->number};
        n->pending = n->pending ? n->pending : g_array_new(FALSE, FALSE, sizeof new);
        g_array_append_val(n->pending, new);
    } else if (s.direction == DIRECTION_INDICATION && n->pending) {
        self->has_answer = true;
        take_answer(self, r, s.value);
    } else if (r->kind == RECORD_INDICATION && r->component == self->reader.component &&
               n->pending && operations_gives_up(w, r, self->reader.request_op)) {
        self->is_given_up = true;
        n->given_up++;
    } else if (r->kind == RECORD_CRASH && n->pending) {
        n->lost = n->lost ? n->lost : g_array_new(FALSE, FALSE, sizeof(pending_echo));
        g_array_append_vals(n->lost, n->pending->data, n->pending->len);
    }
    if (n->pending && (r->kind == RECORD_CRASH || n->pending->len == n->given_up)) {
        g_array_unref(n->pending);
        *n = (node_echoes){.lost = n->lost};
    }
}

static void judge(void *state, const world *w, run_end end, finding *result)
{
    echoes *self = state;
    *result = self->wrong;
    self->wrong.reason = NULL;
    result->verdict = result->record > 0 ? result->verdict : VERDICT_HOLDS;
    for (uint32_t node = 0; node < world_nodes(w) && result->verdict != VERDICT_VIOLATED; node++) {
        const node_echoes *n = &self->of_node[node];
        if (n->pending) {
            const pending_echo *e = &g_array_index(n->pending, pending_echo, n->given_up);
            run_end for_node = end;
            GString *text = g_string_new(NULL);
            g_string_printf(text, "node %" PRIu32 " has not answered ECHO %s since %s", node,
                            value_text_of(&self->texts, e->value).text,
                            duration_format(e->since).text);
            if (end.has_events && n->pending->len - n->given_up <= n->misled) {
                g_string_append(text, ", but its client has got an answer from before a crash");
                for_node.is_short = true;
            }
            finding found = finding_at_end(for_node, e->record, e->since, text);
            pace_doubt(&self->pace, w, self->reader.component, e->since, end, &found);
            finding_keep_worse(result, found);
        }
    }
    result->is_empty = !self->has_answer;
    result->given_up = result->is_empty && self->is_given_up ? "request" : NULL;
    lasting_faults_judge_waiting(&self->deferred, w, end, result);
}

static void destroy(void *state)
{
    echoes *self = state;
    for (uint32_t node = 0; node < self->nodes; node++) {
        g_clear_pointer(&self->of_node[node].pending, g_array_unref);
        g_clear_pointer(&self->of_node[node].lost, g_array_unref);
    }
    waiting_requests_clear(&self->deferred);
    finding_clear(&self->wrong);
    value_texts_clear(&self->texts);
    g_free(self->note);
    g_free(self);
}

const property echo_repeats = {
    .name = "echo_repeats",
    .subject = "request of a live client",
    .statement = "every request of a live client is answered with the value that it contains",
    .detail = "The answer ECHO_UNCERTAIN gives a request up, as after a `timeout` of the client.",
    .reference = "Maelstrom, doc/workloads.md, echo",
    .liveness = true,
    .checks_answers = true,
    .operations = &of_echoes,
    .make = make,
    .on_record = on_record,
    .records = RECORDS(RECORD_CRASH) | RECORDS(RECORD_REQUEST) | RECORDS(RECORD_INDICATION) |
               RECORDS(RECORD_NOTE),
    .judge = judge,
    .destroy = destroy,
};
