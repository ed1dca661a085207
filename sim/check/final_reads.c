/*
 * What the clients of sets and counters read in the end, after Maelstrom's workloads broadcast,
 * g-set, g-counter and pn-counter. Nodes may learn of each other's data at any later time, so only
 * the reads count that began after the last acknowledgement.
 *
 * BROADCAST or INSERT adds a value to a set, ADD a number to a sum, and READ_OK has what the node
 * knows. A request without an answer may have taken effect or not.
 *
 * The state is not flat: there can be any number of values.
 */
#include "check/instant.h"
#include "check/operations.h"
#include "check/stragglers.h"
#include "check/subset_sums.h"

#include "base/service.h"
#include "plugin/plugin.h"

#include <string.h>

static const char *const insertions[] = {"BROADCAST", "INSERT", NULL};
static const char *const additions[] = {"ADD", NULL};
static const char *const read_answers[] = {"READ_OK", NULL};

static const operation_use set_uses[] = {
    {"BROADCAST", USES_VALUE},
    {"BROADCAST_OK", .fields = {"value"}},
    {"INSERT", USES_VALUE},
    {"INSERT_OK", .fields = {"value"}},
    {"READ"},
    {"READ_OK", USES_VALUE},
    {0},
};
static const operation_use counter_uses[] = {
    {"ADD", USES_VALUE}, {"ADD_OK", .fields = {"value"}}, {"READ"}, {"READ_OK", USES_VALUE}, {0},
};
static const operation_names of_sets = {insertions, read_answers, .without_value = true,
                                        .uses = set_uses};
static const operation_names of_counters = {additions, read_answers, .without_value = true,
                                            .uses = counter_uses};

/* With request() or processes, a node can have several requests at the same time, and answer them
 * in any order. So the changes from the first request to the last answer form a batch. It is known
 * how many of them were acknowledged, but not which ones, unless the answers have their values. */
typedef struct change {
    int64_t value, at;
    uint64_t record;
    uint32_t node;
    uint32_t next;                /* index + 1 of the next change of the batch; 0: none */
    uint32_t count, acknowledged; /* of the batch if this is its first change, else 0 */
    uint32_t successes, failures; /* answers between this request and the next one of the batch */
    uint32_t same_before;         /* index + 1 of an equal change of the node before it; 0: none */
    bool is_named;                /* an acknowledgement has its value */
} change;

typedef struct read_answer {
    moment_of_run moment; /* of the READ_OK */
    guint first, count;   /* its part of `values` of the node */
} read_answer;

/* Reads of a node can overlap, too. Then each later answer can be the one to the last read. */
typedef struct node_state {
    bool up;
    uint32_t change, last_change;      /* index + 1 of the ends of the open batch; change 0: none */
    uint32_t changes_open, reads_open; /* number of missing answers */
    moment_of_run first_read;          /* of the reads that overlap with the last one */
    moment_of_run last_read;
    /* Was the read after all earlier acknowledgements: the last one; each from `first_read` on? */
    bool is_last_late, are_all_late;
    bool has_failure; /* since the last read, an answer to a read was no READ_OK */
    /* read_answer: those after the last read. A change after all of them removes them, because the
     * client had not finished. */
    GArray *answers;
    GArray *values; /* int64_t: of these answers, or else of the last ones */
} node_state;

typedef struct final_reads {
    operation_reader reader;
    value_texts texts;
    uint32_t read; /* number of the operation */
    const dasim_algorithm *algorithm;
    GArray *changes; /* change, in the order of the requests */
    instant *instant;
    stragglers *stragglers;
    GArray *last_answers; /* the last acknowledgements, see instant_add_last() */
    uint64_t last_done;   /* record of the very last one */
    int64_t last_done_at;
    uint64_t any_began;  /* the last read that was late, and has had an answer */
    node_state *of_node; /* [node] */
    finding unjudged;    /* see operations_check_answer() */
    unknown_request unknown;
    old_answers old;

    /* Unless an acknowledgement has shown that it does not repeat the added value. */
    bool names_values;
    map latest; /* a node and a value -> index + 1 of the change that the next answer names */

    const world *world; /* while the run is judged */

    /* While a set is judged. */
    GHashTable *known;  /* each value -> the first change that adds it */
    GPtrArray *batches; /* the first change of each batch with an acknowledgement */

    /* While a counter is judged. */
    guint counted;        /* the sums are made of the first so many additions */
    uint64_t sure;        /* the sum of the batches with an acknowledgement */
    guint unsure;         /* the number of additions without an acknowledgement */
    map sums;             /* the possible differences to `sure` */
    bool has_mixed_batch; /* only some of its additions were acknowledged */
    bool lacks_sums;
} final_reads;

static void *make(const property *p, const world *w)
{
    final_reads *self = g_new0(final_reads, 1);
    operations_find(world_config_of(w), p, &self->reader);
    self->algorithm = world_config_of(w)->stack[self->reader.component].algorithm;
    self->read = operation_find(self->algorithm, true, "READ");
    self->changes = g_array_new(FALSE, FALSE, sizeof(change));
    self->instant = instant_new(self->reader.nodes);
    self->stragglers = stragglers_new(self->reader.nodes);
    old_answers_init(&self->old);
    self->last_answers = g_array_new(FALSE, FALSE, sizeof(instant_event));
    self->names_values = operations_has_field(self->reader.request, "value");
    map_init(&self->latest, sizeof(uint64_t));
    self->of_node = g_new0(node_state, self->reader.nodes);
    for (uint32_t node = 0; node < self->reader.nodes; node++) {
        self->of_node[node].answers = g_array_new(FALSE, FALSE, sizeof(read_answer));
        self->of_node[node].values = g_array_new(FALSE, FALSE, sizeof(int64_t));
    }
    return self;
}

static void destroy(void *state)
{
    final_reads *self = state;
    for (uint32_t node = 0; node < self->reader.nodes; node++) {
        g_array_free(self->of_node[node].answers, TRUE);
        g_array_free(self->of_node[node].values, TRUE);
    }
    value_texts_clear(&self->texts);
    finding_clear(&self->unjudged);
    map_clear(&self->latest);
    instant_free(self->instant);
    stragglers_free(self->stragglers);
    old_answers_clear(&self->old);
    g_array_free(self->last_answers, TRUE);
    g_free(self->of_node);
    g_array_free(self->changes, TRUE);
    g_free(self);
}

/* ------------------------------------------------------------------------------- collecting */

/* `number`: index + 1. Returns NULL for 0. */
static change *change_at(const final_reads *self, uint32_t number)
{
    return number > 0 ? &g_array_index(self->changes, change, number - 1) : NULL;
}

/* The entry of `latest` for the node and the value of this operation. */
static uint64_t *latest_of(final_reads *self, const operation_reader *reader, const record *r)
{
    const int64_t pair[] = {r->node, operations_field(reader, r, "value", NULL)};
    return map_at(&self->latest, operation_key((int64_t)digest_of(pair, sizeof pair).low));
}

static void begin_read(final_reads *self, const record *r)
{
    node_state *n = &self->of_node[r->node];
    const instant_view call = instant_call(self->instant, r);
    n->last_read = (moment_of_run){r->number, r->at};
    if (n->reads_open++ == 0) {
        n->first_read = n->last_read;
        n->are_all_late = true;
    }
    n->is_last_late = instant_are_before(self->last_answers, &call);
    n->are_all_late &= n->is_last_late;
    n->has_failure = false;
    instant_past_drop(call.past);
}

static void end_read(final_reads *self, const record *r)
{
    node_state *n = &self->of_node[r->node];
    if (n->answers->len == 0) {
        g_array_set_size(n->values, 0);
    }
    read_answer answer = {{r->number, r->at}, .first = n->values->len};
    operations_values(&self->reader, r, &self->texts, n->values);
    answer.count = n->values->len - answer.first;
    g_array_append_val(n->answers, answer);
    self->any_began = MAX(self->any_began, n->is_last_late ? n->last_read.record : 0);
    n->reads_open--;
}

static void on_request(final_reads *self, const record *r)
{
    node_state *n = &self->of_node[r->node];
    if (r->type == self->read || (r->type == self->reader.request_op && n->reads_open == 0)) {
        g_array_set_size(n->answers, 0);
    }
    if (r->type == self->read) {
        begin_read(self, r);
    } else if (r->type == self->reader.request_op) {
        GArray *value = g_array_new(FALSE, TRUE, sizeof(int64_t));
        operations_values(&self->reader, r, &self->texts, value);
        change c = {value->len > 0 ? g_array_index(value, int64_t, 0) : 0, r->at, r->number,
                    .node = r->node};
        g_array_append_val(self->changes, c);
        if (n->changes_open++ > 0) {
            change_at(self, n->last_change)->next = self->changes->len;
        } else {
            n->change = self->changes->len;
        }
        n->last_change = self->changes->len;
        change_at(self, n->change)->count++;
        if (self->names_values) {
            uint64_t *latest = latest_of(self, &self->reader, r);
            change_at(self, n->last_change)->same_before = (uint32_t)*latest;
            *latest = n->last_change;
        }
        g_array_free(value, TRUE);
    }
}

/* The name of an acknowledgement ends with "_OK". If it begins with the name of the request,
 * `answers` need not declare it. */
static bool acknowledges(const dasim_algorithm *a, uint32_t indication, uint32_t request)
{
    const char *name = operation_name(a, false, indication);
    const char *of = operation_name(a, true, request);
    return (g_str_has_prefix(name, of) && strcmp(name + strlen(of), "_OK") == 0) ||
           (operation_completes(a, indication, request) && g_str_has_suffix(name, "_OK"));
}

/* Marks the change of the open batch whose value this acknowledgement has; false: there is none. */
static bool mark_named(final_reads *self, const record *r)
{
    operation_reader reader = self->reader;
    reader.indication = operation_of(self->algorithm, false, r->type);
    uint64_t *latest = latest_of(self, &reader, r);
    const uint32_t first = self->of_node[r->node].change;
    if (!operations_has_field(reader.indication, "value") || *latest < first) {
        return false;
    }
    change *named = change_at(self, (uint32_t)*latest);
    named->is_named = true;
    if (named->same_before >= first) { /* the next such acknowledgement is for that one */
        *latest = named->same_before;
    }
    return true;
}

static void end_change(final_reads *self, const record *r, bool is_acknowledged)
{
    node_state *n = &self->of_node[r->node];
    if (is_acknowledged) {
        instant_add_last(self->instant, self->last_answers, r);
        stragglers_acknowledge(self->stragglers, r);
        self->last_done = r->number;
        self->last_done_at = r->at;
    }
    change_at(self, n->change)->acknowledged += is_acknowledged;
    change_at(self, n->last_change)->successes += is_acknowledged;
    change_at(self, n->last_change)->failures += !is_acknowledged;
    self->names_values = self->names_values && (!is_acknowledged || mark_named(self, r));
    n->change = --n->changes_open > 0 ? n->change : 0;
}

static void on_indication(final_reads *self, const world *w, const record *r)
{
    static const char *const known[] = {"READ_OK", "BROADCAST_OK", "INSERT_OK", "ADD_OK", NULL};
    node_state *n = &self->of_node[r->node];
    if (r->type == self->reader.indication_op && n->reads_open > 0) {
        end_read(self, r);
    } else if (n->reads_open > 0 && operation_completes(self->algorithm, r->type, self->read)) {
        operations_check_answer(w, r, known, &self->unjudged);
        n->has_failure = true;
        n->reads_open--;
    } else if (n->change > 0 && acknowledges(self->algorithm, r->type, self->reader.request_op)) {
        end_change(self, r, true);
    } else if (n->change > 0 &&
               operation_completes(self->algorithm, r->type, self->reader.request_op)) {
        operations_check_answer(w, r, known, &self->unjudged);
        end_change(self, r, false);
    }
}

static void on_record(void *state, const world *w, const record *r)
{
    final_reads *self = state;
    stragglers_record(self->stragglers, r);
    operations_count_old(w, &self->reader, r, &self->old);
    if (RECORDS(r->kind) & INSTANT_RECORDS) {
        instant_record(self->instant, r);
    } else if (r->kind == RECORD_BOOT || r->kind == RECORD_CRASH) {
        node_state *n = &self->of_node[r->node];
        *n = (node_state){r->kind == RECORD_BOOT, .answers = g_array_set_size(n->answers, 0),
                          .values = n->values};
    } else if (operations_is_unknown(w, &self->reader, r, (const char *const[]){"READ", NULL})) {
        operations_keep_unknown(w, r, &self->unknown);
    } else if (r->component == self->reader.component && r->kind == RECORD_REQUEST) {
        on_request(self, r);
    } else if (r->component == self->reader.component && r->kind == RECORD_INDICATION) {
        on_indication(self, w, r);
    }
}

/* ---------------------------------------------------------------------------------- judging */

/* Returns the sentence about the answer to a final read; NULL: it is right. Sets `can_lag` if a
 * node that has not learned of all changes could give this answer. */
typedef GString *(*judge_of_read)(final_reads *self, uint32_t node, const read_answer *answer,
                                  bool *can_lag);

static GString *begin(uint32_t node)
{
    GString *text = g_string_new(NULL);
    g_string_printf(text, "node %" PRIu32 " ", node);
    return text;
}

/* A node of a correct algorithm can need more time to learn of a change. */
static void append_waiting_time(const final_reads *self, const read_answer *answer, GString *text)
{
    if (self->last_done > 0) {
        g_string_append_printf(text, "; this final read is %s after the last acknowledgement",
                               duration_format(answer->moment.at - self->last_done_at).text);
    }
}

/* Has the service given up a change, while no answer shows that any change has taken effect? */
static bool has_only_uncertain_changes(const final_reads *self)
{
    const bool is_counter = strcmp(self->reader.request->name, additions[0]) == 0;
    bool has_failure = false, has_effect = self->last_done > 0;
    for (uint32_t node = 0; node < self->reader.nodes && !has_effect; node++) {
        const GArray *values = self->of_node[node].values;
        has_effect = values->len > 0 && (!is_counter || g_array_index(values, int64_t, 0) != 0);
    }
    for (guint i = 1; i <= self->changes->len && !has_effect; i++) {
        has_failure |= change_at(self, i)->failures > 0;
    }
    return has_failure;
}

/* A missing answer is no wrong one. But in a longer run, it could still come. */
static finding judge_missing_answer(const final_reads *self, uint32_t node, run_end end)
{
    const node_state *n = &self->of_node[node];
    const change *c = change_at(self, n->change);
    const bool reads = n->reads_open > 0;
    const moment_of_run since = reads ? n->first_read : (moment_of_run){c->record, c->at};
    GString *text = begin(node);
    g_string_append_printf(text, "has not answered %s since %s",
                           operation_name(self->algorithm, true,
                                          reads ? self->read : self->reader.request_op),
                           duration_format(since.at).text);
    return finding_at_end(end, since.record, since.at, text);
}

static finding judge_answer(final_reads *self, run_end end, judge_of_read judge, uint32_t node,
                            const read_answer *answer)
{
    const node_state *n = &self->of_node[node];
    const moment_of_run at = answer->moment;
    bool can_lag = false;
    GString *text = judge(self, node, answer, &can_lag);
    if (text == NULL) {
        return (finding){.verdict = VERDICT_HOLDS};
    }
    if (self->lacks_sums) {
        g_string_free(text, TRUE);
        finding unknown = {VERDICT_INCONCLUSIVE, at.record, at.at,
                           g_strdup("there are too many possible sums")};
        if (world_is_interrupted(self->world)) { /* then the search has a low limit */
            finding_interrupt(&unknown);
        }
        return unknown;
    }
    const bool has_answer = n->reads_open == 0 && !n->has_failure; /* the last read, certainly */
    if (!has_answer && !(n->are_all_late && n->first_read.record > self->last_done)) {
        g_string_append_printf(text,
                               "; but this can be the answer to an earlier READ: those of the node "
                               "have overlapped since %s",
                               duration_format(n->first_read.at).text);
        return (finding){VERDICT_INCONCLUSIVE, at.record, at.at, g_string_free(text, FALSE)};
    }
    const moment_of_run read = has_answer ? n->last_read : n->first_read;
    finding found = can_lag
                        ? stragglers_judge(self->stragglers, self->world, end, node, read, at, text)
                        : finding_at_end(end, at.record, at.at, text);
    operations_apply_unknown(&self->unknown, &found);
    return found;
}

/* The best of the answers counts; of equal ones, the last. */
static finding judge_final_read(final_reads *self, run_end end, judge_of_read judge, uint32_t node)
{
    const GArray *answers = self->of_node[node].answers;
    finding best = {0};
    for (guint i = answers->len; i-- > 0;) {
        finding found =
            judge_answer(self, end, judge, node, &g_array_index(answers, read_answer, i));
        if (i + 1 == answers->len || found.verdict == VERDICT_HOLDS ||
            (found.verdict == VERDICT_INCONCLUSIVE && best.verdict == VERDICT_VIOLATED)) {
            finding_clear(&best);
            best = found;
        } else {
            finding_clear(&found);
        }
        if (best.verdict == VERDICT_HOLDS) {
            break;
        }
    }
    return best;
}

static void judge_reads(final_reads *self, run_end end, judge_of_read judge, finding *result)
{
    bool has_read = false;
    *result = (finding){.verdict = VERDICT_HOLDS};
    for (uint32_t node = 0; node < self->reader.nodes; node++) {
        const node_state *n = &self->of_node[node];
        if (!n->up) {
            continue;
        }
        if ((n->reads_open > 0 || n->change > 0) && (!end.settled || end.is_short)) {
            finding_clear(result);
            *result = judge_missing_answer(self, node, end);
            return;
        }
        if (n->answers->len > 0 && n->is_last_late && n->last_read.record > self->last_done) {
            has_read = true;
            finding found = judge_final_read(self, end, judge, node);
            if (found.verdict != VERDICT_HOLDS &&
                (finding_keep_worse(result, found) || self->lacks_sums)) {
                return;
            }
        }
    }
    if (!has_read && self->changes->len > 0) {
        *result = stragglers_without_read(
            self->stragglers, self->world, end,
            self->any_began > self->last_done
                ? "each node that has read after the last change " NOT_FINAL_WORDS
                : "no node has completed a read after the last change");
    }
    result->is_empty = !has_read || self->changes->len == 0;
    result->given_up = has_only_uncertain_changes(self) ? "change" : NULL;
    /* A change without an acknowledgement may count or not, so a remark is enough. */
    if (has_read && result->verdict == VERDICT_HOLDS) {
        result->reason = g_strdup(self->unjudged.reason);
    }
}

/* The first value that the node has read but should not have; NULL: there is none. */
static GString *find_surplus(const final_reads *self, uint32_t node, const read_answer *answer,
                             GHashTable *seen)
{
    for (guint i = 0; i < answer->count; i++) {
        int64_t *value = &g_array_index(self->of_node[node].values, int64_t, answer->first + i);
        const change *first = g_hash_table_lookup(self->known, value);
        bool is_known = first && first->at <= answer->moment.at;
        if (!is_known || !g_hash_table_add(seen, value)) {
            GString *text = begin(node);
            g_string_append_printf(text, "reads %s%s", value_text_of(&self->texts, *value).text,
                                   is_known ? " twice"
                                   : first  ? ", which a client adds only later"
                                            : ", which no client has added");
            return text;
        }
    }
    return NULL;
}

/* Can each acknowledgement of the batch belong to an earlier request whose value was read? Each
 * other answer uses up a request, too: if possible, one whose value was not read. */
static bool fits_answers(const final_reads *self, const change *first, GHashTable *seen)
{
    int64_t read = 0, unread = 0; /* requests without an answer so far */
    for (const change *c = first; c && read >= 0; c = change_at(self, c->next)) {
        bool is_read = g_hash_table_contains(seen, &c->value);
        unread += !is_read - (int64_t)c->failures;
        read += is_read - (int64_t)c->successes + MIN(unread, 0);
        unread = MAX(unread, 0);
    }
    return read >= 0;
}

/* The sentence if the node reads too few values of the batch that begins with `first`, or NULL. */
static GString *find_missing(const final_reads *self, uint32_t node, const change *first,
                             GHashTable *seen)
{
    const change *missing = NULL; /* and certainly acknowledged */
    uint32_t found = 0;
    for (const change *c = first; c && missing == NULL; c = change_at(self, c->next)) {
        if (g_hash_table_contains(seen, &c->value)) {
            found++;
        } else if (first->acknowledged == first->count || (self->names_values && c->is_named)) {
            missing = c;
        }
    }
    if (found == first->count || (missing == NULL && fits_answers(self, first, seen))) {
        return NULL;
    }
    GString *text = begin(node);
    if (missing) {
        g_string_append_printf(text,
                               "does not read %s, which node %" PRIu32
                               " has acknowledged; its client added it at %s",
                               value_text_of(&self->texts, missing->value).text, first->node,
                               duration_format(missing->at).text);
    } else {
        g_string_append_printf(text,
                               "reads %" PRIu32 " of the %" PRIu32
                               " values that clients of node %" PRIu32
                               " began to add at %s, but that node has acknowledged ",
                               found, first->count, first->node, duration_format(first->at).text);
        if (found < first->acknowledged) {
            g_string_append_printf(text, "%" PRIu32, first->acknowledged);
        } else {
            g_string_append(text, "another one, as the order of its answers shows");
        }
    }
    return text;
}

static GString *judge_set(final_reads *self, uint32_t node, const read_answer *answer,
                          bool *can_lag)
{
    GHashTable *seen = g_hash_table_new(int64_hash, g_int64_equal);
    GString *text = find_surplus(self, node, answer, seen);
    *can_lag = text == NULL;
    for (guint i = 0; i < self->batches->len && text == NULL; i++) {
        const change *first = self->batches->pdata[i];
        if (!world_allows_check(self->world, first->count)) {
            break;
        }
        text = find_missing(self, node, first, seen);
    }
    if (text && *can_lag) {
        append_waiting_time(self, answer, text);
    }
    g_hash_table_destroy(seen);
    return text;
}

/* What the addition can contribute to the sums. */
static int64_t counted_value(const final_reads *self, const change *c)
{
    return c - change_at(self, 1) < self->counted ? c->value : 0;
}

/* Subtracts from the sums as many additions of the batch as can be without effect. */
static void omit_additions(final_reads *self, const world *w, const change *first, guint *effort)
{
    int64_t open = 0;
    for (const change *c = first; c; c = change_at(self, c->next)) {
        open += 1 - (int64_t)c->successes - c->failures;
        int64_t unanswered = c->next == 0 ? open : 0; /* they count as failures */
        open_addition a = {counted_value(self, c), c->failures + unanswered, open - unanswered,
                           self->names_values && c->is_named};
        self->lacks_sums |= !subset_sums_subtract(w, a, &self->sums, effort);
    }
    self->has_mixed_batch = true;
}

/* Each addition without an acknowledgement counts or not. */
static void find_sums(final_reads *self, const world *w)
{
    GArray *unsure = g_array_new(FALSE, FALSE, sizeof(int64_t));
    self->sure = self->unsure = 0;
    for (guint i = 1; i <= self->changes->len; i++) {
        const change *first = change_at(self, i);
        self->unsure += first->count - first->acknowledged;
        for (const change *c = first; c && first->count > 0; c = change_at(self, c->next)) {
            const int64_t value = counted_value(self, c);
            if (first->acknowledged > 0) {
                self->sure += (uint64_t)value;
            } else {
                g_array_append_val(unsure, value);
            }
        }
    }
    self->unsure -= self->changes->len - self->counted;
    map_clear(&self->sums);
    map_init(&self->sums, sizeof(possible_sum));
    self->lacks_sums = !subset_sums(w, unsure, &self->sums);
    g_array_free(unsure, TRUE);
    for (guint i = 1, effort = 0; i <= self->changes->len && !self->lacks_sums; i++) {
        const change *first = change_at(self, i);
        if (first->acknowledged > 0 && first->acknowledged < first->count) {
            omit_additions(self, w, first, &effort);
        }
    }
}

/* Is the value between the sum of the negative additions and that of the positive ones? */
static bool is_between_sums(const final_reads *self, int64_t value)
{
    __int128 lowest = 0, highest = 0;
    for (guint i = 1; i <= self->changes->len; i++) {
        lowest += MIN(change_at(self, i)->value, 0);
        highest += MAX(change_at(self, i)->value, 0);
    }
    return lowest <= value && value <= highest;
}

/* An addition that is requested after the answer cannot explain it. Such an addition has no
 * acknowledgement, because the read is final. */
static void find_sums_until(final_reads *self, int64_t at)
{
    guint count = self->changes->len;
    while (count > 0 && change_at(self, count)->at > at) {
        count--;
    }
    if (count != self->counted && world_allows_check(self->world, self->changes->len)) {
        self->counted = count;
        find_sums(self, self->world);
    }
}

static GString *judge_sum(final_reads *self, uint32_t node, const read_answer *answer,
                          bool *can_lag)
{
    const GArray *values = self->of_node[node].values;
    int64_t value = answer->count > 0 ? g_array_index(values, int64_t, answer->first) : 0;
    find_sums_until(self, answer->moment.at);
    const possible_sum *sum =
        map_find(&self->sums, operation_key((int64_t)((uint64_t)value - self->sure)));
    if (sum && sum->open == 0) {
        return NULL;
    }
    *can_lag = is_between_sums(self, value);
    GString *text = begin(node);
    g_string_append_printf(text, "reads %" PRId64 ", but the acknowledged additions ", value);
    if (self->has_mixed_batch) { /* their sum is not known */
        g_string_append(text, "make another sum");
    } else {
        g_string_append_printf(text, "make %" PRId64, (int64_t)self->sure);
    }
    if (self->unsure > 0) {
        g_string_append_printf(text, ", and %u without an answer do not explain it", self->unsure);
    }
    append_waiting_time(self, answer, text);
    return text;
}

static void judge_sets(void *state, const world *w, run_end end, finding *result)
{
    final_reads *self = state;
    self->world = w;
    self->known = g_hash_table_new(int64_hash, g_int64_equal);
    self->batches = g_ptr_array_new();
    for (guint i = 1; i <= self->changes->len; i++) {
        change *c = change_at(self, i);
        if (!g_hash_table_contains(self->known, &c->value)) {
            g_hash_table_insert(self->known, &c->value, c);
        }
        if (c->acknowledged > 0) {
            g_ptr_array_add(self->batches, c);
        }
    }
    judge_reads(self, end, judge_set, result);
    operations_apply_old(&self->old, VERDICT_HOLDS, result);
    g_hash_table_destroy(self->known);
    g_ptr_array_free(self->batches, TRUE);
}

static void judge_counters(void *state, const world *w, run_end end, finding *result)
{
    final_reads *self = state;
    self->world = w;
    map_init(&self->sums, sizeof(possible_sum));
    self->counted = self->changes->len;
    find_sums(self, w);
    judge_reads(self, end, judge_sum, result);
    operations_apply_old(&self->old, VERDICT_HOLDS, result);
    map_clear(&self->sums);
    /* The value in ADD_OK can be something else, such as the new sum, and be equal by chance. */
    if (result->verdict == VERDICT_VIOLATED && self->names_values && self->has_mixed_batch) {
        finding named = *result;
        self->names_values = false;
        judge_counters(self, w, end, result);
        if (result->verdict == VERDICT_HOLDS) {
            finding_clear(result);
            *result =
                (finding){VERDICT_INCONCLUSIVE, named.record, named.at,
                          g_strconcat("if each acknowledgement repeats the value of its addition: ",
                                      named.reason, NULL)};
        }
        finding_clear(&named);
    }
}

/* What the algorithm would have to declare; NULL: nothing. READ_OK is a list of numbers, or their
 * sum: it cannot show that a list was added. */
static const char *missing_of(const world_config *config, const property *p)
{
    operation_reader found;
    value_fields result;
    if (!operations_find(config, p, &found) || found.request_value.is_list) {
        return "the request must add one value, not a list";
    }
    const dasim_algorithm *a = config->stack[found.component].algorithm;
    bool is_set = p == &every_value_read, is_acknowledged = false;
    for (uint32_t op = DASIM_OWN; op < OPERATIONS_MAX && operation_of(a, false, op); op++) {
        is_acknowledged |= acknowledges(a, op, found.request_op);
    }
    if (!is_acknowledged) {
        return is_set ? "no indication BROADCAST_OK or INSERT_OK acknowledges a value"
                      : "no indication ADD_OK acknowledges an addition";
    }
    if (!operations_find_value(found.request, &result)) {
        return "the request has several fields, so one of them needs the name `value`";
    }
    if (result.parts == 0) {
        return "the request needs a field `value`";
    }
    uint32_t read = operation_find(a, true, "READ");
    if (read < OPERATIONS_MAX && operations_has_field(operation_of(a, true, read), "key")) {
        return "the property is about one set or counter, but READ has a field `key`";
    }
    /* Of several fields, the longest one has the values of a set. */
    bool is_clear = operations_find_value(found.indication, &result);
    if (is_clear ? __builtin_popcountll(result.parts) != 1 || result.is_list != is_set : !is_set) {
        return is_set ? "READ_OK needs a list of the values" : "READ_OK needs a number, the sum";
    }
    return NULL;
}

static const char *missing_of_sets(const world_config *config)
{
    return missing_of(config, &every_value_read);
}

static const char *missing_of_counters(const world_config *config)
{
    return missing_of(config, &exact_sum);
}

#define FINAL_READ                                                                                 \
    FINAL_WORDS("read")                                                                            \
    "Other reads are not checked. A change without an acknowledgement may count or not,\n"         \
    "unless it is requested after the answer.\n"                                                   \
    "Missing answers are the subject of every_request_answered.\n" STRAGGLER_WORDS
#define MAELSTROM "Maelstrom, doc/workloads.md, "
#define RECORDS_OF_READS                                                                           \
    (RECORDS(RECORD_BOOT) | RECORDS(RECORD_CRASH) | RECORDS(RECORD_REQUEST) |                      \
     RECORDS(RECORD_INDICATION))

const property every_value_read = {
    .name = "every_value_read",
    .subject = "final read, or no added value",
    .statement = "each final read has each acknowledged value once, and no others",
    .detail = FINAL_READ,
    .reference = MAELSTROM "broadcast and g-set",
    .liveness = true,
    .checks_answers = true,
    .operations = &of_sets,
    .missing = missing_of_sets,
    .make = make,
    .on_record = on_record,
    .records = RECORDS_OF_READS,
    .tie_records = INSTANT_RECORDS | STRAGGLER_RECORDS,
    .judge = judge_sets,
    .destroy = destroy,
};

const property exact_sum = {
    .name = "exact_sum",
    .subject = "final read, or no addition",
    .statement = "each final read gives the sum of the acknowledged additions",
    .detail = FINAL_READ,
    .reference = MAELSTROM "g-counter and pn-counter",
    .liveness = true,
    .checks_answers = true,
    .operations = &of_counters,
    .missing = missing_of_counters,
    .make = make,
    .on_record = on_record,
    .records = RECORDS_OF_READS,
    .tie_records = INSTANT_RECORDS | STRAGGLER_RECORDS,
    .judge = judge_counters,
    .destroy = destroy,
};
