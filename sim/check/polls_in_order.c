/*
 * Do clients of streams get all messages in order? After Maelstrom's workload kafka: SEND adds a
 * message to a stream and returns its offset; offsets can have gaps. POLL returns messages from
 * some offsets on, perhaps not the newest ones.
 *
 * A poll that omits a message, but returns a later one, has lost it: the client will continue after
 * the later one. If the omitted message becomes known after the poll, the violation has the record
 * that shows this message.
 *
 * No later message shows that the last ones of a stream are lost. They could still come, so this is
 * a liveness property of its own: polls_catch_up.
 *
 * A node may report an older committed offset, but none that is higher than all that clients have
 * committed: a client that begins there would omit messages.
 *
 * An answer may show a SEND or a COMMIT that another node gets at the same instant, as a read may
 * return the value of a concurrent write.
 */
#include "check/instant.h"
#include "check/operations.h"
#include "check/stragglers.h"

#include "base/plural.h"
#include "plugin/plugin.h"

#include <string.h>

static const char *const requests[] = {"SEND", NULL};
static const char *const answers[] = {"SEND_OK", NULL};
static const operation_use uses[] = {
    {"SEND", USES_VALUE, {"stream"}},
    {"SEND_OK", USES_VALUE, {"offset"}},
    {"POLL", USES_LIST},
    {"POLL_OK", USES_LIST},
    {"COMMIT", USES_LIST},
    {"COMMITTED_OK", USES_LIST},
    {0},
};
static const operation_names of_streams = {requests, answers, .without_value = true, .uses = uses};

typedef struct message {
    int64_t stream, offset, value;
    int64_t at;
    uint64_t record; /* of the SEND, SEND_OK or POLL_OK */
    uint32_t node;
    bool is_acknowledged; /* the record is a SEND_OK */
} message;

/* A poll, or the committed offsets that a client gets. */
typedef struct poll {
    GArray *from;       /* int64_t: the first offset that the client wants, by stream */
    guint first, count; /* of its messages in `messages` */
} poll;

/* An answer belongs to the last request of its kind, also if it is repeated. */
typedef struct last_requests {
    guint send;                  /* index + 1 in `sent`; 0: none */
    GArray *from;                /* int64_t: the argument of POLL */
    bool send_waits, poll_waits; /* for an answer */
    uint64_t poll_began;         /* record of the POLL; 0: an earlier SEND_OK is not before it */
    int64_t poll_began_at;
    moment_of_run empty_answer; /* to this POLL; record 0: none, or it is not final */
} last_requests;

/* An offset in a COMMITTED_OK. */
typedef struct claimed_offset {
    instant_event answer;
    guint stream;
    int64_t offset;
} claimed_offset;

typedef struct streams {
    operation_reader reader;
    uint32_t poll, polled, commit, committed; /* numbers of operations */
    last_requests *last;                      /* by node */
    record overlap;                           /* see operations_doubt() */
    GArray *messages, *polls;
    GArray *sent;        /* message: the stream and the value of each SEND */
    GArray *highest;     /* int64_t, by stream: the highest offset that a client has committed */
    GArray *uncommitted; /* claimed_offset: those that no COMMIT explains so far */
    moment_of_run last_acknowledged; /* the last SEND_OK */
    uint64_t empty_poll;             /* the highest `poll_began` that has had an empty answer */
    GArray *last_answers;            /* all of that instant, see instant_add_last() */
    instant *instant;
    stragglers *stragglers;
    finding wrong;
    finding unjudged; /* see operations_check_answer() */
    unknown_request unknown;
    old_answers old;
    bool has_polled; /* a poll has returned a message */
    bool has_uncertain_send;
} streams;

#define MESSAGE(self, index) (&g_array_index((self)->messages, message, index))

static void clear_poll(void *p)
{
    g_array_free(((poll *)p)->from, TRUE);
}

static void *make(const property *p, const world *w)
{
    streams *self = g_new0(streams, 1);
    operations_find(world_config_of(w), p, &self->reader);
    const dasim_algorithm *a = world_config_of(w)->stack[self->reader.component].algorithm;
    self->poll = operation_find(a, true, "POLL");
    self->polled = operation_find(a, false, "POLL_OK");
    self->commit = operation_find(a, true, "COMMIT");
    self->committed = operation_find(a, false, "COMMITTED_OK");
    self->messages = g_array_new(FALSE, FALSE, sizeof(message));
    self->sent = g_array_new(FALSE, FALSE, sizeof(message));
    self->polls = g_array_new(FALSE, FALSE, sizeof(poll));
    g_array_set_clear_func(self->polls, clear_poll);
    self->highest = g_array_new(FALSE, TRUE, sizeof(int64_t));
    self->uncommitted = g_array_new(FALSE, FALSE, sizeof(claimed_offset));
    self->last_answers = g_array_new(FALSE, FALSE, sizeof(instant_event));
    self->instant = instant_new(self->reader.nodes);
    self->stragglers = stragglers_new(self->reader.nodes);
    old_answers_init(&self->old);
    self->last = g_new0(last_requests, self->reader.nodes);
    for (uint32_t node = 0; node < self->reader.nodes; node++) {
        self->last[node].from = g_array_new(FALSE, FALSE, sizeof(int64_t));
    }
    return self;
}

static void destroy(void *state)
{
    streams *self = state;
    for (uint32_t node = 0; node < self->reader.nodes; node++) {
        g_array_free(self->last[node].from, TRUE);
    }
    g_free(self->last);
    g_array_free(self->messages, TRUE);
    g_array_free(self->sent, TRUE);
    g_array_free(self->polls, TRUE);
    g_array_free(self->highest, TRUE);
    g_array_free(self->uncommitted, TRUE);
    g_array_free(self->last_answers, TRUE);
    instant_free(self->instant);
    stragglers_free(self->stragglers);
    old_answers_clear(&self->old);
    finding_clear(&self->wrong);
    finding_clear(&self->unjudged);
    g_free(self);
}

/* Would a violation at this message be the first one of those that were found so far? */
static bool is_earliest(const streams *self, const message *m)
{
    return self->wrong.record == 0 || m->record < self->wrong.record;
}

static void report(streams *self, const message *m, char *reason)
{
    if (is_earliest(self, m)) {
        finding_clear(&self->wrong);
        self->wrong = (finding){VERDICT_VIOLATED, m->record, m->at, reason, false};
    } else {
        g_free(reason);
    }
}

/* ------------------------------------------------------------------------------- collecting */

static int64_t number_at(const GArray *list, guint index)
{
    return index < list->len ? g_array_index(list, int64_t, index) : 0;
}

static void add_message(streams *self, const record *r, int64_t stream, int64_t offset,
                        int64_t value)
{
    const message m =
        {stream, offset, value, r->at, r->number, r->node, r->type == self->reader.indication_op};
    g_array_append_val(self->messages, m);
}

/* `list`: the stream, the offset and the value of each message. */
static void add_poll(streams *self, const record *r, const GArray *list)
{
    const GArray *from = self->last[r->node].from;
    const poll p = {g_array_new(FALSE, FALSE, sizeof(int64_t)), self->messages->len, list->len / 3};
    g_array_append_vals(p.from, from->data, from->len);
    for (guint i = 0; i + 2 < list->len; i += 3) {
        add_message(self, r, number_at(list, i), number_at(list, i + 1), number_at(list, i + 2));
    }
    if (list->len % 3 != 0) {
        const message at = {.at = r->at, .record = r->number};
        report(self, &at,
               g_strdup_printf("node %" PRIu32 " returns %u number%s for a poll, but each message "
                               "needs three: stream, offset and value",
                               r->node, list->len, plural_s(list->len)));
    }
    self->last[r->node].empty_answer = (moment_of_run){p.count == 0 ? r->number : 0, r->at};
    self->has_polled |= p.count > 0;
    if (p.count == 0) {
        self->empty_poll = MAX(self->empty_poll, self->last[r->node].poll_began);
    }
    g_array_append_val(self->polls, p);
}

static void add_commit(streams *self, const record *r, const GArray *offsets)
{
    for (guint i = self->uncommitted->len; i-- > 0;) {
        const claimed_offset *c = &g_array_index(self->uncommitted, claimed_offset, i);
        if (c->answer.at < r->at) {
            break;
        }
        if (c->answer.node != r->node && c->stream < offsets->len &&
            c->offset <= number_at(offsets, c->stream)) {
            g_array_remove_index(self->uncommitted, i);
        }
    }
    for (guint i = 0; i < offsets->len; i++) {
        if (i >= self->highest->len) {
            const int64_t none = -1;
            g_array_append_val(self->highest, none);
        }
        int64_t *highest = &g_array_index(self->highest, int64_t, i);
        *highest = MAX(*highest, number_at(offsets, i));
    }
}

static void add_committed(streams *self, const record *r, const GArray *offsets)
{
    for (guint i = 0; i < offsets->len; i++) {
        int64_t highest = i < self->highest->len ? number_at(self->highest, i) : -1;
        if (number_at(offsets, i) > highest) {
            const claimed_offset new = {instant_event_of(r), i, number_at(offsets, i)};
            g_array_append_val(self->uncommitted, new);
        }
    }
}

/* The field of SEND_OK with the offset; NULL: it is not clear which one this is. */
static const char *offset_field(const dasim_message *answer)
{
    const dasim_field *fields = answer->fields;
    if (operations_has_field(answer, "offset")) {
        return "offset";
    }
    if (operations_has_field(answer, "value")) {
        return "value";
    }
    return fields && fields[0].name && fields[1].name == NULL ? fields[0].name : NULL;
}

static void on_request(streams *self, const record *r, const GArray *list)
{
    last_requests *last = &self->last[r->node];
    if (r->type == self->reader.request_op) {
        const message m = {.stream = operations_field(&self->reader, r, "stream", NULL),
                           .value = operations_read(&self->reader, r, NULL).value,
                           .at = r->at,
                           .record = r->number,
                           .node = r->node};
        g_array_append_val(self->sent, m);
        last->send = self->sent->len;
        self->overlap = last->send_waits ? *r : self->overlap;
        last->send_waits = true;
        last->empty_answer.record = 0;
    } else if (r->type == self->poll) {
        g_array_set_size(last->from, 0);
        g_array_append_vals(last->from, list->data, list->len);
        self->overlap = last->poll_waits ? *r : self->overlap;
        last->poll_waits = true;
        const instant_view call = instant_call(self->instant, r);
        last->poll_began = instant_are_before(self->last_answers, &call) ? r->number : 0;
        last->poll_began_at = r->at;
        instant_past_drop(call.past);
        last->empty_answer.record = 0;
    } else if (r->type == self->commit) {
        add_commit(self, r, list);
    }
}

static void on_indication(streams *self, const world *w, const record *r, const GArray *list)
{
    last_requests *last = &self->last[r->node];
    if (r->type == self->reader.indication_op && last->send > 0) {
        const message *sent = &g_array_index(self->sent, message, last->send - 1);
        int64_t offset =
            operations_field(&self->reader, r, offset_field(self->reader.indication), NULL);
        add_message(self, r, sent->stream, offset, sent->value);
        if (offset < 0) {
            report(self, MESSAGE(self, self->messages->len - 1),
                   g_strdup_printf("node %" PRIu32
                                   " acknowledges a message with the offset %" PRId64
                                   ", but clients poll from offset 0 on",
                                   r->node, offset));
        }
        last->send_waits = false;
        self->last_acknowledged = (moment_of_run){r->number, r->at};
        stragglers_acknowledge(self->stragglers, r);
        instant_add_last(self->instant, self->last_answers, r);
    } else if (r->type == self->polled) {
        add_poll(self, r, list);
        last->poll_waits = false;
    } else if (r->type == self->committed) {
        add_committed(self, r, list);
    } else {
        static const char *const known[] = {"SEND_OK", "POLL_OK", "COMMITTED_OK", NULL};
        operations_check_answer(w, r, known, &self->unjudged);
        self->has_uncertain_send |= operations_gives_up(w, r, self->reader.request_op);
        last->send_waits &= !operations_can_end(w, r, self->reader.request_op);
        last->poll_waits &= !operations_can_end(w, r, self->poll);
    }
}

static void on_record(void *state, const world *w, const record *r)
{
    static const char *const known[] = {"POLL", "COMMIT", "COMMITTED", NULL};
    streams *self = state;
    stragglers_record(self->stragglers, r);
    operations_count_old(w, &self->reader, r, &self->old);
    if (RECORDS(r->kind) & INSTANT_RECORDS) {
        instant_record(self->instant, r);
    } else if (r->kind == RECORD_CRASH) {
        self->last[r->node].send_waits = self->last[r->node].poll_waits = false;
        self->last[r->node].empty_answer.record = 0;
    } else if (operations_is_unknown(w, &self->reader, r, known)) {
        operations_keep_unknown(w, r, &self->unknown);
    } else if (r->component == self->reader.component &&
               (r->kind == RECORD_REQUEST || r->kind == RECORD_INDICATION)) {
        GArray *list = g_array_new(FALSE, FALSE, sizeof(int64_t));
        operations_list(w, r, list);
        if (r->kind == RECORD_REQUEST) {
            on_request(self, r, list);
        } else {
            on_indication(self, w, r, list);
        }
        g_array_free(list, TRUE);
    }
}

/* ---------------------------------------------------------------------------------- judging */

static int compare(int64_t a, int64_t b)
{
    return (a > b) - (a < b);
}

static int by_offset(const void *a, const void *b)
{
    const message *x = a, *y = b;
    int stream = compare(x->stream, y->stream), offset = compare(x->offset, y->offset);
    return stream ? stream : offset ? offset : compare((int64_t)x->record, (int64_t)y->record);
}

static int by_value(const void *a, const void *b)
{
    const message *x = a, *y = b;
    int stream = compare(x->stream, y->stream), value = compare(x->value, y->value);
    return stream ? stream : value ? value : by_offset(a, b);
}

/* The number of messages that are not after `wanted` in a sorted list. */
static guint count_up_to(const GArray *all, const message *wanted,
                         int (*order)(const void *, const void *))
{
    guint low = 0, high = all->len;
    while (low < high) {
        guint middle = (low + high) / 2;
        bool is_after = order(&g_array_index(all, message, middle), wanted) > 0;
        low = is_after ? low : middle + 1;
        high = is_after ? middle : high;
    }
    return low;
}

/* The SEND of this message after `times` others; NULL: none. `sent` is sorted by_value(). */
static const message *find_send(const GArray *sent, const message *m, guint times)
{
    const message wanted = {.stream = m->stream, .offset = INT64_MIN, .value = m->value};
    guint index = count_up_to(sent, &wanted, by_value) + times;
    const message *found = index < sent->len ? &g_array_index(sent, message, index) : NULL;
    return found && found->stream == m->stream && found->value == m->value ? found : NULL;
}

/* A client that begins after an offset that nobody has committed would omit messages. */
static void check_committed(streams *self)
{
    if (self->uncommitted->len > 0) {
        const claimed_offset *c = &g_array_index(self->uncommitted, claimed_offset, 0);
        const message at = {.at = c->answer.at, .record = c->answer.record};
        report(self, &at,
               g_strdup_printf("node %" PRIu32 " says that offset %" PRId64
                               " of stream %u was committed, but no client has done so",
                               c->answer.node, c->offset, c->stream));
    }
}

/* The offsets of a value in the order in which they became known. */
static int by_value_and_record(const void *a, const void *b)
{
    const message *x = a, *y = b;
    bool is_same = x->stream == y->stream && x->value == y->value;
    return is_same && x->record != y->record ? compare((int64_t)x->record, (int64_t)y->record)
                                             : by_value(a, b);
}

/* Of equal messages, only the first one remains. */
static void remove_repetitions(GArray *all)
{
    message *each = (message *)(void *)all->data;
    guint kept = MIN(all->len, 1);
    g_array_sort(all, by_value);
    for (guint i = 1; i < all->len; i++) {
        const message *a = &each[kept - 1], *b = &each[i];
        if (a->stream != b->stream || a->value != b->value || a->offset != b->offset) {
            each[kept++] = *b;
        }
    }
    g_array_set_size(all, kept);
}

/* A value has at most one offset for each of its SENDs. `all` has no repetitions. */
static void check_duplicates(streams *self, GArray *all)
{
    guint earlier = 0; /* offsets of the same value */
    g_array_sort(all, by_value_and_record);
    g_array_sort(self->sent, by_value);
    for (guint i = 1; i < all->len; i++) {
        const message *a = &g_array_index(all, message, i - 1), *b = a + 1;
        if (a->stream != b->stream || a->value != b->value) {
            earlier = 0;
        } else if (!find_send(self->sent, b, ++earlier)) {
            report(self, b,
                   g_strdup_printf("duplicate: message %" PRId64 " has the offsets %" PRId64
                                   " and %" PRId64 " of stream %" PRId64,
                                   a->value, MIN(a->offset, b->offset), MAX(a->offset, b->offset),
                                   a->stream));
        }
    }
}

/* Each offset has one message. Sorts `all` by_offset(). */
static void check_offsets(streams *self, GArray *all)
{
    g_array_sort(all, by_offset);
    for (guint i = 1; i < all->len; i++) {
        const message *a = &g_array_index(all, message, i - 1), *b = a + 1;
        if (a->stream == b->stream && a->offset == b->offset && a->value != b->value) {
            report(self, b,
                   g_strdup_printf("lost write: offset %" PRId64 " of stream %" PRId64
                                   " has the messages %" PRId64 " and %" PRId64,
                                   a->offset, a->stream, a->value, b->value));
        }
    }
}

/* The first message of a stream after this offset, in a list sorted by_offset(). */
static const message *first_after(const GArray *all, int64_t stream, int64_t offset)
{
    const message wanted = {.stream = stream, .offset = offset, .record = INT64_MAX};
    return &g_array_index(all, message, count_up_to(all, &wanted, by_offset));
}

/* The offset after which message number `index` must be: that of the message before it in the same
 * poll, or where the client begins. */
static int64_t offset_before(const streams *self, const poll *p, guint index, bool *is_first)
{
    const message *m = MESSAGE(self, index);
    for (guint i = index; i > p->first; i--) {
        if (MESSAGE(self, i - 1)->stream == m->stream) {
            *is_first = false;
            return MESSAGE(self, i - 1)->offset;
        }
    }
    *is_first = true;
    return number_at(p->from, (guint)m->stream) - 1;
}

static void check_order(streams *self, const poll *p)
{
    for (guint i = p->first; i < p->first + p->count && is_earliest(self, MESSAGE(self, i)); i++) {
        bool is_first;
        int64_t before = offset_before(self, p, i, &is_first);
        const message *m = MESSAGE(self, i);
        if (m->offset <= before) {
            report(self, m,
                   g_strdup_printf("wrong order: node %" PRIu32 " returns offset %" PRId64
                                   " of stream %" PRId64 " %s %" PRId64,
                                   m->node, m->offset, m->stream,
                                   is_first ? "to a client that begins at" : "after offset",
                                   before + is_first));
        }
    }
}

/* `m` is in a poll that has omitted the other message. */
static void report_omission(streams *self, const message *m, const message *omitted)
{
    if (omitted->record <= m->record) {
        report(self, m,
               g_strdup_printf("lost write: node %" PRIu32 " returns offset %" PRId64
                               " of stream %" PRId64 ", but not message %" PRId64
                               " at offset %" PRId64,
                               m->node, m->offset, m->stream, omitted->value, omitted->offset));
    } else {
        report(self, omitted,
               g_strdup_printf("lost write: node %" PRIu32 " %s message %" PRId64
                               " at offset %" PRId64 " of stream %" PRId64
                               ", but at %s node %" PRIu32 " has returned offset %" PRId64
                               " without it",
                               omitted->node, omitted->is_acknowledged ? "acknowledges" : "returns",
                               omitted->value, omitted->offset, m->stream,
                               duration_format(m->at).text, m->node, m->offset));
    }
}

static void check_omissions(streams *self, const world *w, const GArray *all, const poll *p)
{
    for (guint i = p->first; i < p->first + p->count && is_earliest(self, MESSAGE(self, i)); i++) {
        bool is_first;
        const message *m = MESSAGE(self, i);
        const message *next = first_after(all, m->stream, offset_before(self, p, i, &is_first));
        const message *end = first_after(all, m->stream, m->offset - 1), *omitted = next;
        if (next < end && world_allows_check(w, (uint64_t)(end - next))) {
            for (; next < end && omitted->record > m->record; next++) {
                omitted = next->record < omitted->record ? next : omitted;
            }
            report_omission(self, m, omitted);
        }
    }
}

static char *words_on_unsent(const GArray *sent, const message *m)
{
    for (guint i = 0; i < sent->len; i++) {
        const message *other = &g_array_index(sent, message, i);
        if (other->value == m->value && other->record < m->record) {
            return g_strdup_printf("wrong stream: node %" PRIu32 " returns message %" PRId64
                                   " in stream %" PRId64 ", but it was sent to stream %" PRId64,
                                   m->node, m->value, m->stream, other->stream);
        }
    }
    return g_strdup_printf("node %" PRIu32 " returns message %" PRId64 " in stream %" PRId64
                           ", but no client has sent it before",
                           m->node, m->value, m->stream);
}

/* `sent` is sorted by_value(). */
static bool was_sent(const GArray *sent, const message *m)
{
    const message *send = find_send(sent, m, 0);
    for (guint i = 1; send && send->at <= m->at; send = find_send(sent, m, i++)) {
        if (send->record < m->record || send->node != m->node) {
            return true;
        }
    }
    return false;
}

/* Each message was sent to its stream before. */
static void check_origins(streams *self)
{
    for (guint i = 0; i < self->messages->len && is_earliest(self, MESSAGE(self, i)); i++) {
        const message *m = MESSAGE(self, i);
        if (!was_sent(self->sent, m)) {
            report(self, m, words_on_unsent(self->sent, m));
        }
    }
}

/* See finding.given_up. */
static const char *given_up(const streams *self)
{
    bool has_effect = self->has_polled || self->last_acknowledged.record > 0;
    return self->has_uncertain_send && !has_effect ? "SEND" : NULL;
}

static void judge(void *state, const world *w, run_end end, finding *result)
{
    streams *self = state;
    (void)end;
    GArray *all = g_array_new(FALSE, FALSE, sizeof(message));
    g_array_append_vals(all, self->messages->data, self->messages->len);
    remove_repetitions(all);
    check_committed(self);
    check_duplicates(self, all);
    check_offsets(self, all);
    for (guint i = 0; i < self->polls->len; i++) {
        check_order(self, &g_array_index(self->polls, poll, i));
        check_omissions(self, w, all, &g_array_index(self->polls, poll, i));
    }
    check_origins(self);
    g_array_free(all, TRUE);
    *result = self->wrong;
    self->wrong.reason = NULL;
    result->verdict = result->record > 0 ? VERDICT_VIOLATED : VERDICT_HOLDS;
    result->is_empty = !self->has_polled;
    result->given_up = given_up(self);
    operations_apply_unknown(&self->unknown, result);
    operations_apply_doubt(&self->unjudged, result);
    operations_apply_old(&self->old, VERDICT_HOLDS, result);
    operations_doubt(&self->overlap, result);
}

/* The sentence if the empty last poll of the node has asked for a message that exists, or NULL. */
static GString *find_unpolled(const streams *self, uint32_t node)
{
    const last_requests *last = &self->last[node];
    for (guint i = 0; i < self->messages->len; i++) {
        const message *m = MESSAGE(self, i);
        bool is_listed = m->stream >= 0 && m->stream < last->from->len;
        int64_t from = is_listed ? number_at(last->from, (guint)m->stream) : -1;
        if (m->is_acknowledged && from >= 0 && m->offset >= from) {
            GString *text = g_string_new(NULL);
            g_string_printf(text,
                            "node %" PRIu32 " returns nothing from offset %" PRId64
                            " of stream %" PRId64 " on, but node %" PRIu32
                            " has acknowledged message %" PRId64 " at offset %" PRId64
                            "; this final poll is %s after the last acknowledgement",
                            node, from, m->stream, m->node, m->value, m->offset,
                            duration_format(last->empty_answer.at - self->last_acknowledged.at)
                                .text);
            return text;
        }
    }
    return NULL;
}

static void judge_final_polls(void *state, const world *w, run_end end, finding *result)
{
    const streams *self = state;
    uint64_t since = self->last_acknowledged.record;
    bool has_final_poll = false;
    *result =
        (finding){.verdict = VERDICT_HOLDS, .is_empty = since == 0, .given_up = given_up(self)};
    for (uint32_t node = 0; node < self->reader.nodes; node++) {
        moment_of_run answer = self->last[node].empty_answer;
        bool is_final = answer.record > 0 && self->last[node].poll_began > since;
        bool looks = is_final && world_allows_check(w, self->messages->len);
        GString *text = looks ? find_unpolled(self, node) : NULL;
        has_final_poll |= is_final;
        if (text) {
            const moment_of_run began = {self->last[node].poll_began,
                                         self->last[node].poll_began_at};
            finding found = stragglers_judge(self->stragglers, w, end, node, began, answer, text);
            operations_apply_unknown(&self->unknown, &found);
            if (finding_keep_worse(result, found)) {
                break;
            }
        }
    }
    if (since > 0 && !has_final_poll) {
        *result = stragglers_without_read(
            self->stragglers, w, end,
            self->empty_poll > since
                ? "each node that has answered a poll with nothing after the last "
                  "acknowledgement " NOT_FINAL_WORDS
                : "after the last acknowledgement, no client has polled until its node returned "
                  "nothing");
    }
    operations_apply_doubt(&self->unjudged, result);
    operations_apply_old(&self->old, VERDICT_HOLDS, result);
    operations_doubt(&self->overlap, result);
}

/* What the algorithm would have to declare; NULL: nothing. */
static const char *missing_of(const world_config *config, const property *p)
{
    operation_reader found;
    if (!operations_find(config, p, &found) || found.request_value.parts == 0 ||
        found.request_value.is_list ||
        (fields_have(found.request->fields, "key") &&
         !fields_have(found.request->fields, "stream"))) {
        return "SEND needs the numbers `stream` and `value`";
    }
    if (!operations_are_numbers(config->stack[found.component].algorithm, p->operations)) {
        return "streams, messages and offsets must be numbers, not names, lists or records";
    }
    return offset_field(found.indication) ? NULL : "SEND_OK needs a field `value`, the offset";
}

static const char *missing_of_order(const world_config *config)
{
    return missing_of(config, &polls_in_order);
}

static const char *missing_of_final_polls(const world_config *config)
{
    return missing_of(config, &polls_catch_up);
}

/* The order needs no instants and no stragglers. */
static void on_record_of_order(void *state, const world *w, const record *r)
{
    streams *self = state;
    if (RECORDS(r->kind) & CAUSE_RECORDS) {
        operations_count_old(w, &self->reader, r, &self->old);
    } else {
        on_record(state, w, r);
    }
}

const property polls_in_order = {
    .name = "polls_in_order",
    .subject = "poll that returns a message",
    .statement = "polls skip, repeat and reorder no message; nodes invent no commit",
    .detail =
        "A client must have sent each message to this stream before. Each offset has one message,\n"
        "and each SEND has at most one offset, in all SEND_OK and POLL_OK. A poll may lack the\n"
        "newest messages, even for ever: polls_catch_up checks that they come in the end.\n"
        "Two SENDs of the same value can have the same offset: one can repeat the other.\n"
        "No offset in a COMMITTED_OK is higher than the highest one of that stream in any COMMIT\n"
        "so far; without a COMMIT, even 0 is too high. A lower offset is allowed, so a lost "
        "commit\n"
        "is not found.",
    .reference = "Maelstrom, doc/workloads.md, kafka",
    .operations = &of_streams,
    .missing = missing_of_order,
    .make = make,
    .on_record = on_record_of_order,
    .records = RECORDS(RECORD_CRASH) | RECORDS(RECORD_REQUEST) | RECORDS(RECORD_INDICATION),
    .tie_records = CAUSE_RECORDS,
    .judge = judge,
    .destroy = destroy,
};

const property polls_catch_up = {
    .name = "polls_catch_up",
    .uses_real_time = true,
    .subject = "acknowledged message",
    .statement = "a final poll is empty only if it asks for no acknowledged message",
    .detail = FINAL_WORDS(
        "poll") "This is stricter than Maelstrom, which lets polls lag for ever.\n" STRAGGLER_WORDS,
    .reference = "Maelstrom, doc/workloads.md, kafka",
    .liveness = true,
    .operations = &of_streams,
    .missing = missing_of_final_polls,
    .make = make,
    .on_record = on_record,
    .records = RECORDS(RECORD_CRASH) | RECORDS(RECORD_REQUEST) | RECORDS(RECORD_INDICATION),
    .has_stragglers = true,
    .tie_records = INSTANT_RECORDS | STRAGGLER_RECORDS,
    .judge = judge_final_polls,
    .destroy = destroy,
};
