/*
 * After: G. Lowe, "Testing for linearizability", Concurrency and Computation 29(4), 2017: keep all
 * states that the register can have. A state also knows which of the pending operations have taken
 * effect, and with which result. When an operation ends, only those states stay in which it has
 * taken effect with this result, perhaps after other pending ones.
 *
 * Operations at the same instant are concurrent, unless one happened before the other (instant.h).
 * If several nodes have too many of them, only the order of their records is tried. An order that
 * is found is valid. But others were omitted, so the search also continues with assumed states,
 * which stand for all of them. The property is violated only if no assumed state is left either.
 *
 * If a node crashes or gives up, its write or compare-and-set can still take effect at any time.
 *
 * A request that has waited at its node becomes known only after its call. During the run it begins
 * with its REQUEST. An order that is found is valid; otherwise the history is judged again at the
 * end, with each operation from its call on.
 *
 * If there are too many states, register_search.c judges the whole history at the end.
 */
#include "check/register_orders.h"

#include "check/register_search.h"

#include <string.h>

enum { PENDING_MAX = 32, STATES_MAX = 1 << 16 };

/* After a crash, the states can stay just below STATES_MAX for the rest of the run. So the sum of
 * all steps with MANY_STATES is limited, too. */
enum { MANY_STATES = 1 << 10, EFFORT_MAX = 1 << 19 };

typedef struct pending_operation {
    uint32_t kind, node;
    uint64_t record;  /* of its request */
    int64_t from, to; /* WRITE: only `to` */
    bool is_used;
    bool has_result;  /* it waits in `completions` */
    bool may_be_done; /* in assumed states, it can have taken effect before them */
    int64_t result;
    uint64_t earlier; /* a bit for each operation that has ended before it began */
} pending_operation;

typedef struct register_state {
    int64_t value;
    uint64_t is_assumed;          /* 1: no order is known that leads to it */
    uint64_t effective;           /* a bit for each pending operation that has taken effect */
    int64_t results[PENDING_MAX]; /* READ: the value; CAS: 1 if it has written */
} register_state;

typedef struct completion {
    uint32_t operation; /* its index among the pending ones */
    int64_t result;
    uint64_t record;
    int64_t at;
} completion;

struct register_orders {
    pending_operation pending[PENDING_MAX];
    GHashTable *states;  /* a set of register_state */
    GArray *completions; /* at the last instant: operations that begin then can be earlier */
    finding wrong;
    bool is_too_large;
    bool has_open_change; /* a write or compare-and-set has ended without an answer */
    uint64_t effort;      /* states of the steps with MANY_STATES since then */
    /* If an instant has too many operations, some are judged before it ends: see make_room(). */
    int64_t early_at;     /* this instant, or -1 */
    uint32_t early_node;  /* of these operations; DASIM_NO_NODE: several nodes */
    bool has_lost_orders; /* so an operation of another node could not be before them */
    GHashTable *assumed;  /* a set of register_state: the values that this instant can leave */
    const value_texts *texts;
    char *key;       /* NULL: there is only one register */
    GArray *history; /* register_operation */
    GArray *calls;   /* instant_view, for each operation of the history */
    bool has_waited; /* a call is earlier than its request in the history */
    int64_t zero;
};

static uint64_t add_to_hash(uint64_t hash, uint64_t word)
{
    hash = (hash ^ word) * UINT64_C(0x9E3779B97F4A7C15);
    return hash ^ hash >> 32;
}

/* Only the few operations that have taken effect have a result. */
static guint state_hash(const void *state)
{
    const register_state *s = state;
    uint64_t hash = add_to_hash(0, s->effective << 1 | s->is_assumed);
    hash = add_to_hash(hash, (uint64_t)s->value);
    for (uint64_t left = s->effective; left != 0; left &= left - 1) {
        hash = add_to_hash(hash, (uint64_t)s->results[__builtin_ctzll(left)]);
    }
    return (guint)hash;
}

static gboolean state_equal(const void *a, const void *b)
{
    return memcmp(a, b, sizeof(register_state)) == 0;
}

static GHashTable *states_new(void)
{
    return g_hash_table_new_full(state_hash, state_equal, g_free, NULL);
}

static void add_value(GHashTable *states, int64_t value, bool is_assumed)
{
    const register_state s = {value, is_assumed};
    g_hash_table_add(states, g_memdup2(&s, sizeof s));
}

register_orders *register_orders_new(const value_texts *texts, int64_t zero, const char *key)
{
    register_orders *self = g_new0(register_orders, 1);
    self->states = states_new();
    self->completions = g_array_new(FALSE, FALSE, sizeof(completion));
    self->texts = texts;
    self->key = g_strdup(key);
    self->history = g_array_new(FALSE, FALSE, sizeof(register_operation));
    self->calls = g_array_new(FALSE, FALSE, sizeof(instant_view));
    self->zero = zero;
    self->early_at = -1;
    self->assumed = states_new();
    add_value(self->states, NO_VALUE, false);
    add_value(self->states, zero, false);
    return self;
}

void register_orders_free(void *orders)
{
    register_orders *self = orders;
    finding_clear(&self->wrong);
    g_hash_table_destroy(self->states);
    g_hash_table_destroy(self->assumed);
    g_array_free(self->completions, TRUE);
    g_array_free(self->history, TRUE);
    for (guint i = 0; i < self->calls->len; i++) {
        instant_past_drop(g_array_index(self->calls, instant_view, i).past);
    }
    g_array_free(self->calls, TRUE);
    g_free(self->key);
    g_free(self);
}

/* -------------------------------------------------------------------------------------- states */

static register_state after(const register_state *s, const pending_operation *o, uint32_t index)
{
    register_state next = *s;
    bool writes = o->kind == WRITE || (o->kind == CAS && s->value == o->from);
    next.effective |= UINT64_C(1) << index;
    next.results[index] = o->kind == READ ? s->value : o->kind == CAS && writes;
    next.value = writes ? o->to : s->value;
    return next;
}

/* The same state after the end of an operation. */
static register_state *without(const register_state *s, uint32_t index)
{
    register_state *next = g_memdup2(s, sizeof *s);
    next->effective &= ~(UINT64_C(1) << index);
    next->results[index] = 0;
    return next;
}

static void add_if_new(const register_state *s, GHashTable *seen, GPtrArray *list)
{
    if (!g_hash_table_contains(seen, s)) {
        register_state *copy = g_memdup2(s, sizeof *s);
        g_hash_table_add(seen, copy);
        g_ptr_array_add(list, copy);
    }
}

/* Adds the states in which one more operation has taken effect to `list`, if they are new. */
static void add_next(const register_orders *self, const register_state *s, GHashTable *seen,
                     GPtrArray *list)
{
    for (uint32_t i = 0; i < PENDING_MAX; i++) {
        const pending_operation *o = &self->pending[i];
        if (o->is_used && (s->effective >> i & 1) == 0 && (o->earlier & ~s->effective) == 0) {
            register_state next = after(s, o, i);
            if (!o->has_result || next.results[i] == o->result) {
                add_if_new(&next, seen, list);
            }
            if (o->has_result && o->may_be_done && s->is_assumed) {
                next.value = s->value;
                next.results[i] = o->result;
                add_if_new(&next, seen, list);
            }
        }
    }
}

/* Keeps the states that explain this result. */
static void complete(register_orders *self, const completion *c)
{
    GHashTable *seen = states_new(), *kept = states_new();
    GPtrArray *list = g_ptr_array_new();
    GHashTableIter i;
    void *each;
    g_hash_table_iter_init(&i, self->states);
    while (g_hash_table_iter_next(&i, &each, NULL)) {
        add_if_new(each, seen, list);
    }
    for (guint at = 0; at < list->len && list->len < STATES_MAX; at++) {
        const register_state *s = list->pdata[at];
        if ((s->effective >> c->operation & 1) == 0) {
            add_next(self, s, seen, list);
        } else if (s->results[c->operation] == c->result) {
            g_hash_table_add(kept, without(s, c->operation));
        }
    }
    self->effort += self->has_open_change && list->len >= MANY_STATES ? list->len : 0;
    self->is_too_large |= list->len >= STATES_MAX;
    g_ptr_array_free(list, TRUE);
    g_hash_table_destroy(seen);
    g_hash_table_destroy(self->states);
    self->states = kept;
    self->pending[c->operation].is_used = false;
    for (uint32_t later = 0; later < PENDING_MAX; later++) {
        self->pending[later].earlier &= ~(UINT64_C(1) << c->operation);
    }
}

static finding violation(const register_orders *self, const completion *c,
                         const pending_operation *o)
{
    GString *text = g_string_new(NULL);
    g_string_printf(text, "no order explains that node %" PRIu32, o->node);
    if (o->kind == READ && c->result == NO_VALUE) {
        g_string_append(text, " reads no value");
    } else if (o->kind == READ) {
        g_string_append_printf(text, " reads %s", value_text_of(self->texts, c->result).text);
    } else {
        g_string_append_printf(text, " %s %s to %s", c->result ? "changes" : "does not change",
                               value_text_of(self->texts, o->from).text,
                               value_text_of(self->texts, o->to).text);
    }
    if (self->key) {
        g_string_append_printf(text, " for key %s", self->key);
    }
    g_string_append_printf(text, " at %s", duration_format(c->at).text);
    return (finding){.verdict = VERDICT_VIOLATED,
                     .record = c->record,
                     .at = c->at,
                     .reason = g_string_free(text, FALSE)};
}

static void complete_all(register_orders *self)
{
    for (guint i = 0; i < self->completions->len && self->wrong.record == 0; i++) {
        const completion *c = &g_array_index(self->completions, completion, i);
        const pending_operation o = self->pending[c->operation];
        complete(self, c);
        if (g_hash_table_size(self->states) == 0 && !self->has_lost_orders && !self->is_too_large) {
            self->wrong = violation(self, c, &o);
        }
    }
    g_array_set_size(self->completions, 0);
}

/* ----------------------------------------------------------- instants with too many operations */

/* After this instant, the register has a value that it has now, or one of a pending change. */
static void note_values(register_orders *self)
{
    GHashTableIter i;
    void *each;
    g_hash_table_iter_init(&i, self->states);
    while (g_hash_table_iter_next(&i, &each, NULL)) {
        add_value(self->assumed, ((const register_state *)each)->value, true);
    }
    for (const pending_operation *o = self->pending; o < self->pending + PENDING_MAX; o++) {
        if (o->is_used && o->kind != READ) {
            add_value(self->assumed, o->to, true);
        }
    }
}

/* Leaves only those orders in which no operation is before one that had ended when it began. */
static void keep_order_of_records(register_orders *self)
{
    for (guint i = 0; i < self->completions->len; i++) {
        const completion *c = &g_array_index(self->completions, completion, i);
        for (pending_operation *o = self->pending; o < self->pending + PENDING_MAX; o++) {
            o->earlier |= (uint64_t)(c->record < o->record) << c->operation;
        }
    }
    self->has_lost_orders = true;
}

/* Judges the operations that have ended at this instant. An order that is found afterwards is still
 * valid, but it may not be the only one. */
static void make_room(register_orders *self)
{
    for (guint i = 0; i < self->completions->len; i++) {
        const completion *c = &g_array_index(self->completions, completion, i);
        uint32_t node = self->pending[c->operation].node;
        if (self->early_at != c->at) {
            g_hash_table_destroy(self->assumed);
            self->assumed = states_new();
        }
        bool is_alone = self->early_at != c->at || self->early_node == node;
        self->early_node = is_alone ? node : DASIM_NO_NODE;
        self->early_at = c->at;
    }
    note_values(self);
    if (self->early_node == DASIM_NO_NODE) {
        keep_order_of_records(self);
    }
    complete_all(self);
}

/* The instant has ended, and some of its orders were not tried. */
static void assume_lost_orders(register_orders *self)
{
    GHashTableIter i;
    void *each;
    make_room(self);
    g_hash_table_iter_init(&i, self->assumed);
    while (g_hash_table_iter_next(&i, &each, NULL)) {
        add_value(self->states, ((const register_state *)each)->value, true);
    }
    for (uint32_t k = 0; k < PENDING_MAX; k++) {
        self->pending[k].may_be_done = true;
    }
    self->has_lost_orders = false;
}

static bool has_known_state(const register_orders *self)
{
    GHashTableIter each;
    void *state;
    bool has = false;
    g_hash_table_iter_init(&each, self->states);
    while (!has && g_hash_table_iter_next(&each, &state, NULL)) {
        has = !((const register_state *)state)->is_assumed;
    }
    return has;
}

/* ------------------------------------------------------------------------------------- records */

/* PENDING_MAX: there is none. */
static uint32_t find_unused(const register_orders *self)
{
    uint32_t i = 0;
    while (i < PENDING_MAX && self->pending[i].is_used) {
        i++;
    }
    return i;
}

/* `past`: what the node knows of this instant. */
static void begin(register_orders *self, const record *r, const instant_past *past,
                  register_kind kind, int64_t from, int64_t to)
{
    if (find_unused(self) == PENDING_MAX) {
        make_room(self);
    }
    uint32_t unused = find_unused(self);
    if (unused == PENDING_MAX) {
        self->is_too_large = true;
        return;
    }
    pending_operation new = {kind, r->node, r->number, from, to, .is_used = true};
    for (guint i = 0; i < self->completions->len; i++) {
        const completion *c = &g_array_index(self->completions, completion, i);
        uint32_t node = self->pending[c->operation].node;
        bool is_earlier = node == r->node || instant_past_has(past, node, c->record);
        new.earlier |= (uint64_t)is_earlier << c->operation;
    }
    self->pending[unused] = new;
}

/* A request of another node at the same instant could explain what make_room() has judged. */
static void note_lost_orders(register_orders *self, const record *request)
{
    if (self->early_at != request->at || self->early_node == request->node) {
        return;
    }
    self->has_lost_orders = true;
    if (self->wrong.record > 0 && self->wrong.at == request->at) {
        finding_clear(&self->wrong);
        self->wrong = (finding){0};
        self->is_too_large = true;
    }
}

/* It does not matter whether this read takes effect. */
static void forget(register_orders *self, uint32_t operation)
{
    GHashTable *kept = states_new();
    GHashTableIter i;
    void *each;
    g_hash_table_iter_init(&i, self->states);
    while (g_hash_table_iter_next(&i, &each, NULL)) {
        g_hash_table_add(kept, without(each, operation));
    }
    g_hash_table_destroy(self->states);
    self->states = kept;
    self->pending[operation].is_used = false;
}

/* The operation with this request; PENDING_MAX: there is none. */
static uint32_t find_pending(const register_orders *self, uint64_t request)
{
    uint32_t i = 0;
    while (i < PENDING_MAX && !(self->pending[i].is_used && self->pending[i].record == request)) {
        i++;
    }
    return i;
}

/* An operation of the node has ended, or its client does not wait any more. */
static void end(register_orders *self, const record *r, const register_operation *o,
                bool is_given_up, int64_t result)
{
    uint32_t i = find_pending(self, o->request.record);
    if (i == PENDING_MAX) {
        return;
    }
    const completion c = {i, result, r->number, r->at};
    if (!is_given_up) {
        g_array_append_val(self->completions, c);
        self->pending[i].has_result = true;
        self->pending[i].result = result;
    } else if (o->kind == READ) {
        forget(self, i);
    } else {
        self->has_open_change = true;
    }
}

/* Judges the operations that have ended before this time. Returns false if nothing that follows
 * matters for this register. */
static bool advance(register_orders *self, int64_t now)
{
    const GArray *last = self->completions;
    if (self->has_lost_orders && self->early_at < now && !self->is_too_large) {
        assume_lost_orders(self);
    }
    if (last->len > 0 && g_array_index(last, completion, 0).at < now && !self->is_too_large) {
        complete_all(self);
        self->is_too_large |= self->effort > EFFORT_MAX;
    }
    return self->wrong.record == 0 && !self->is_too_large;
}

static uint32_t add_operation(register_orders *self, const record *r, const instant_past *past,
                              register_kind kind, int64_t from, int64_t to)
{
    if (advance(self, r->at)) {
        begin(self, r, past, kind, from, to);
    }
    note_lost_orders(self, r);
    const register_operation new = {kind, r->node, from, to, .request = {r->number, r->at}};
    g_array_append_val(self->history, new);
    return self->history->len - 1;
}

uint32_t register_orders_begin(register_orders *self, const record *r, instant *now,
                               instant_view call, register_kind kind, int64_t from, int64_t to)
{
    instant_past *past = instant_keep(now, r);
    uint32_t index = add_operation(self, r, past, kind, from, to);
    instant_past_drop(past);
    g_array_append_val(self->calls, call);
    self->has_waited |= call.event.record < r->number;
    return index;
}

void register_orders_end(register_orders *self, const record *r, uint32_t operation,
                         bool is_given_up, int64_t result)
{
    register_operation *o = &g_array_index(self->history, register_operation, operation);
    if (!is_given_up) {
        o->answer = (moment_of_run){r->number, r->at};
        o->result = result;
    }
    if (advance(self, r->at)) {
        end(self, r, o, is_given_up, result);
    }
}

/* Is there no order even without the results that come after this record? */
static bool is_wrong_until(const register_orders *self, const world *w, const GArray *history,
                           uint64_t number)
{
    GArray *early = g_array_new(FALSE, FALSE, sizeof(register_operation));
    g_array_append_vals(early, history->data, history->len);
    for (guint i = 0; i < early->len; i++) {
        register_operation *o = &g_array_index(early, register_operation, i);
        o->answer = o->kind != WRITE && o->answer.record > number ? (moment_of_run){0} : o->answer;
    }
    const register_operation *unexplained = NULL;
    bool is_wrong = register_search(w, early, self->zero, &unexplained) == VERDICT_VIOLATED;
    g_array_free(early, TRUE);
    return is_wrong;
}

/* No order leads beyond the answer of `o`. But a pending compare-and-set can explain this answer
 * until it has failed. Returns the operation with whose answer the history becomes wrong. */
static const register_operation *first_wrong(const register_orders *self, const world *w,
                                             const GArray *history, const register_operation *o)
{
    uint64_t right = o->answer.record, wrong = right; /* records */
    bool has_pending_failure = false;
    for (guint i = 0; i < history->len; i++) {
        const register_operation *each = &g_array_index(history, register_operation, i);
        has_pending_failure |= each->kind == CAS && !each->result &&
                               each->request.at <= o->answer.at && each->answer.record > right;
        wrong = each->kind != WRITE ? MAX(wrong, each->answer.record) : wrong;
    }
    if (!has_pending_failure || is_wrong_until(self, w, history, right)) {
        return o;
    }
    while (wrong - right > 1) {
        uint64_t middle = right + (wrong - right) / 2;
        *(is_wrong_until(self, w, history, middle) ? &wrong : &right) = middle;
    }
    for (guint i = 0; i < history->len; i++) {
        const register_operation *each = &g_array_index(history, register_operation, i);
        o = each->kind != WRITE && each->answer.record == wrong ? each : o;
    }
    return o;
}

static finding search_history(const register_orders *self, const world *w, const GArray *history)
{
    const register_operation *o = NULL;
    verdict found = register_search(w, history, self->zero, &o);
    if (found != VERDICT_VIOLATED) {
        return (finding){.verdict = found};
    }
    o = first_wrong(self, w, history, o);
    return violation(self, &(completion){0, o->result, o->answer.record, o->answer.at},
                     &(pending_operation){o->kind, o->node, .from = o->from, .to = o->to});
}

static void conclude(register_orders *self, const world *w)
{
    advance(self, INT64_MAX);
    if (self->wrong.record == 0 && (self->is_too_large || !has_known_state(self))) {
        self->wrong = search_history(self, w, self->history);
    }
}

/* The call of an operation, or its answer. */
typedef struct history_step {
    moment_of_run moment;
    uint32_t operation;
} history_step;

static int by_record(const void *a, const void *b)
{
    uint64_t first = ((const history_step *)a)->moment.record;
    uint64_t second = ((const history_step *)b)->moment.record;
    return (first > second) - (first < second);
}

/* Lets each operation of the history begin with its call. Returns all history_step in order. */
static GArray *move_to_calls(register_orders *self)
{
    GArray *steps = g_array_new(FALSE, FALSE, sizeof(history_step));
    for (guint i = 0; i < self->history->len; i++) {
        register_operation *o = &g_array_index(self->history, register_operation, i);
        const instant_event call = g_array_index(self->calls, instant_view, i).event;
        o->request = (moment_of_run){call.record, call.at};
        const history_step both[] = {{o->request, i}, {o->answer, i}};
        g_array_append_vals(steps, both, o->answer.record > 0 ? 2 : 1);
    }
    g_array_sort(steps, by_record);
    self->has_waited = false;
    return steps;
}

static void judge_from_calls(register_orders *self, const world *w)
{
    register_orders *again = register_orders_new(self->texts, self->zero, self->key);
    GArray *steps = move_to_calls(self);
    uint32_t *indices = g_new(uint32_t, self->history->len); /* in the history of `again` */
    for (guint k = 0; k < steps->len && world_allows_check(w, g_hash_table_size(again->states));
         k++) {
        const history_step step = g_array_index(steps, history_step, k);
        uint32_t i = step.operation;
        const register_operation *o = &g_array_index(self->history, register_operation, i);
        const record r = {.at = step.moment.at, .number = step.moment.record, .node = o->node};
        if (r.number == o->request.record) {
            const instant_past *past = g_array_index(self->calls, instant_view, i).past;
            indices[i] = add_operation(again, &r, past, o->kind, o->from, o->to);
        }
        if (r.number == o->answer.record || o->answer.record == 0) {
            register_orders_end(again, &r, indices[i], o->answer.record == 0, o->result);
        }
    }
    conclude(again, w);
    finding_clear(&self->wrong);
    self->wrong = again->wrong;
    again->wrong.reason = NULL;
    g_free(indices);
    g_array_free(steps, TRUE);
    register_orders_free(again);
}

const finding *register_orders_judge(register_orders *self, const world *w, bool *is_unknown)
{
    conclude(self, w);
    if (self->wrong.verdict != VERDICT_HOLDS && self->has_waited) {
        judge_from_calls(self, w);
    }
    *is_unknown |= self->wrong.verdict == VERDICT_INCONCLUSIVE;
    return self->wrong.record > 0 ? &self->wrong : NULL;
}

static int by_request(const void *a, const void *b)
{
    uint64_t first = ((const register_operation *)a)->request.record;
    uint64_t second = ((const register_operation *)b)->request.record;
    return (first > second) - (first < second);
}

finding register_orders_confirm(const register_orders *self, const world *w, const GArray *doubts)
{
    GArray *history = g_array_new(FALSE, FALSE, sizeof(register_operation));
    g_array_append_vals(history, self->history->data, self->history->len);
    bool is_affected = false;
    for (guint i = 0; i < doubts->len; i++) {
        const doubtful_operation *doubt = &g_array_index(doubts, doubtful_operation, i);
        register_operation *o = &g_array_index(history, register_operation, doubt->operation);
        is_affected |= o->answer.at <= self->wrong.at;
        o->request = doubt->request.record < o->request.record ? doubt->request : o->request;
        o->answer = doubt->answer;
    }
    g_array_sort(history, by_request);
    finding found = is_affected ? search_history(self, w, history) : self->wrong;
    found.reason = is_affected ? found.reason : g_strdup(found.reason);
    g_array_free(history, TRUE);
    return found;
}
