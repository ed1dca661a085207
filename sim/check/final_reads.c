/* Collects the changes and the reads of each node, and finds the answers that must be right. */
#include "check/final_reads.h"

#include "base/service.h"
#include "plugin/plugin.h"

#include <string.h>

void *final_reads_make(const property *p, const world *w)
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

void final_reads_destroy(void *state)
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

/* The entry of `latest` for the node and the value of this operation. */
static uint64_t *latest_of(final_reads *self, const operation_reader *reader, const record *r)
{
    const int64_t pair[] = {r->node, operations_field(reader, r, "value", NULL)};
    return map_at(&self->latest, digest_of(pair, sizeof pair).low);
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

void final_reads_record(void *state, const world *w, const record *r)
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

GString *final_reads_sentence(uint32_t node)
{
    GString *text = g_string_new(NULL);
    g_string_printf(text, "node %" PRIu32 " ", node);
    return text;
}

void final_reads_append_wait(const final_reads *self, const read_answer *answer, GString *text)
{
    if (self->last_done > 0) {
        g_string_append_printf(text, "; this final read is %s after the last acknowledgement",
                               duration_format(answer->moment.at - self->last_done_at).text);
    }
}

/* Has the service given up a change, while no answer shows that any change has taken effect? */
static bool has_only_uncertain_changes(const final_reads *self)
{
    const bool is_counter = strcmp(self->reader.request->name, "ADD") == 0;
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
    GString *text = final_reads_sentence(node);
    g_string_append_printf(text, "has not answered %s since %s",
                           operation_name(self->algorithm, true,
                                          reads ? self->read : self->reader.request_op),
                           duration_format(since.at).text);
    return finding_at_end(end, since.record, since.at, text);
}

static finding judge_answer(final_reads *self, run_end end, read_judge *judge, uint32_t node,
                            const read_answer *answer)
{
    const node_state *n = &self->of_node[node];
    const moment_of_run at = answer->moment;
    bool can_lag = false;
    GString *text = judge->judge_answer(judge, node, answer, &can_lag);
    if (text == NULL) {
        return (finding){.verdict = VERDICT_HOLDS};
    }
    if (judge->gave_up) {
        g_string_free(text, TRUE);
        finding unknown = {VERDICT_INCONCLUSIVE, at.record, at.at, g_strdup(judge->gave_up)};
        if (world_is_interrupted(judge->world)) { /* then the search has a low limit */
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
    finding found =
        can_lag ? stragglers_judge(self->stragglers, judge->world, end, node, read, at, text)
                : finding_at_end(end, at.record, at.at, text);
    operations_apply_unknown(&self->unknown, &found);
    return found;
}

/* The best of the answers counts; of equal ones, the last. */
static finding judge_final_read(final_reads *self, run_end end, read_judge *judge, uint32_t node)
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

static void judge_nodes(final_reads *self, run_end end, read_judge *judge, finding *result)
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
                (finding_keep_worse(result, found) || judge->gave_up)) {
                return;
            }
        }
    }
    if (!has_read && self->changes->len > 0) {
        *result = stragglers_without_read(
            self->stragglers, judge->world, end,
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

void final_reads_judge(read_judge *judge, run_end end, finding *result)
{
    judge_nodes(judge->reads, end, judge, result);
    operations_apply_old(&judge->reads->old, VERDICT_HOLDS, result);
}

/* READ_OK is a list of numbers, or their sum: it cannot show that a list was added. */
const char *final_reads_missing(const world_config *config, const property *p)
{
    operation_reader found;
    value_fields result;
    if (!operations_find(config, p, &found) || found.request_value.is_list) {
        return "the request must add one value, not a list or a record";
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
    if (read < OPERATIONS_MAX && fields_have(operation_of(a, true, read)->fields, "key")) {
        return "the property is about one set or counter, but READ has a field `key`";
    }
    bool is_clear = operations_find_value(found.indication, &result);
    if (is_clear ? __builtin_popcountll(result.parts) != 1 || result.is_list != is_set : !is_set) {
        return is_set ? "READ_OK needs a list of the values" : "READ_OK needs a number, the sum";
    }
    const dasim_field *list = fields_main_list(found.indication->fields);
    const dasim_field *added = &found.request->fields[__builtin_ctzll(found.request_value.parts)];
    const uint64_t of_list = UINT64_C(1) << fields_main_index(found.indication->fields) % 64;
    if (is_set && list && is_clear && result.parts != of_list) {
        return "a field of READ_OK begins with `value_`, so it counts as the value; rename it";
    }
    if (is_set && (list == NULL || (list->type == DASIM_BOOL && added->type != DASIM_BOOL))) {
        return "READ_OK needs a list of the values themselves; of several lists, name it `values`";
    }
    if (is_set ? (list->values == NULL) != (added->values == NULL)
               : !operations_are_numbers(a, p->operations)) {
        return is_set ? "the request and READ_OK must both have numbers, or both have names"
                      : "ADD and READ_OK must have numbers, not names";
    }
    return NULL;
}
