/* A counter: each final read gives the sum of the acknowledged additions, and of any others. */
#include "check/final_reads.h"
#include "check/subset_sums.h"

static const char *const additions[] = {"ADD", NULL};
static const char *const read_answers[] = {"READ_OK", NULL};
static const operation_use uses[] = {
    {"ADD", USES_VALUE}, {"ADD_OK", .fields = {"value"}}, {"READ"}, {"READ_OK", USES_VALUE}, {0},
};
static const operation_names of_counters = {additions, read_answers, .without_value = true,
                                            .uses = uses};

static const char too_many_sums[] = "there are too many possible sums";

typedef struct sum_judge {
    read_judge judge;
    guint counted; /* number of additions, from the first one on, that the sums are made of */
    uint64_t sure; /* the sum of the batches with an acknowledgement */
    guint unsure;  /* the number of additions without an acknowledgement */
    map sums;      /* the possible differences to `sure` */
    bool has_mixed_batch; /* only some of its additions were acknowledged */
} sum_judge;

/* What the addition can contribute to the sums. */
static int64_t counted_value(const sum_judge *self, const change *c)
{
    return c - change_at(self->judge.reads, 1) < (int64_t)self->counted ? c->value : 0;
}

/* Subtracts from the sums as many additions of the batch as can be without effect. */
static void omit_additions(sum_judge *self, const change *first, guint *effort)
{
    const final_reads *reads = self->judge.reads;
    int64_t open = 0;
    for (const change *c = first; c; c = change_at(reads, c->next)) {
        open += 1 - (int64_t)c->successes - c->failures;
        int64_t unanswered = c->next == 0 ? open : 0; /* they count as failures */
        open_addition a = {counted_value(self, c), c->failures + unanswered, open - unanswered,
                           reads->names_values && c->is_named};
        if (!subset_sums_subtract(self->judge.world, a, &self->sums, effort)) {
            self->judge.gave_up = too_many_sums;
        }
    }
    self->has_mixed_batch = true;
}

/* Each addition without an acknowledgement counts or not. */
static void find_sums(sum_judge *self)
{
    const final_reads *reads = self->judge.reads;
    GArray *unsure = g_array_new(FALSE, FALSE, sizeof(int64_t));
    self->sure = self->unsure = 0;
    for (guint i = 1; i <= reads->changes->len; i++) {
        const change *first = change_at(reads, i);
        self->unsure += first->count - first->acknowledged;
        for (const change *c = first; c && first->count > 0; c = change_at(reads, c->next)) {
            const int64_t value = counted_value(self, c);
            if (first->acknowledged > 0) {
                self->sure += (uint64_t)value;
            } else {
                g_array_append_val(unsure, value);
            }
        }
    }
    self->unsure -= reads->changes->len - self->counted;
    map_clear(&self->sums);
    map_init(&self->sums, sizeof(possible_sum));
    self->judge.gave_up =
        subset_sums(self->judge.world, unsure, &self->sums) ? NULL : too_many_sums;
    g_array_free(unsure, TRUE);
    for (guint i = 1, effort = 0; i <= reads->changes->len && !self->judge.gave_up; i++) {
        const change *first = change_at(reads, i);
        if (first->acknowledged > 0 && first->acknowledged < first->count) {
            omit_additions(self, first, &effort);
        }
    }
}

/* The sum of the negative additions, or that of the positive ones. */
static __int128 extreme_sum(const final_reads *reads, bool is_highest)
{
    __int128 sum = 0;
    for (guint i = 1; i <= reads->changes->len; i++) {
        const int64_t value = change_at(reads, i)->value;
        sum += is_highest ? MAX(value, 0) : MIN(value, 0);
    }
    return sum;
}

/* An addition that is requested after the answer cannot explain it. Such an addition has no
 * acknowledgement, because the read is final. */
static void find_sums_until(sum_judge *self, int64_t at)
{
    const final_reads *reads = self->judge.reads;
    guint count = reads->changes->len;
    while (count > 0 && change_at(reads, count)->at > at) {
        count--;
    }
    if (count != self->counted && world_allows_check(self->judge.world, reads->changes->len)) {
        self->counted = count;
        find_sums(self);
    }
}

static GString *judge_sum(read_judge *judge, uint32_t node, const read_answer *answer,
                          bool *can_lag)
{
    sum_judge *self = (sum_judge *)judge;
    const final_reads *reads = judge->reads;
    const GArray *values = reads->of_node[node].values;
    int64_t value = answer->count > 0 ? g_array_index(values, int64_t, answer->first) : 0;
    find_sums_until(self, answer->moment.at);
    const possible_sum *sum = map_find(&self->sums, (uint64_t)value - self->sure);
    if (sum && sum->open == 0) {
        return NULL;
    }
    *can_lag = extreme_sum(reads, false) <= value && value <= extreme_sum(reads, true);
    GString *text = final_reads_sentence(node);
    g_string_append_printf(text, "reads %" PRId64 ", but the acknowledged additions ", value);
    if (self->has_mixed_batch) { /* their sum is not known */
        g_string_append(text, "make another sum");
    } else {
        g_string_append_printf(text, "make %" PRId64, (int64_t)self->sure);
    }
    if (self->unsure > 0) {
        g_string_append_printf(
            text, ", and those without an acknowledgement (%u of them) do not explain it",
            self->unsure);
    }
    final_reads_append_wait(reads, answer, text);
    return text;
}

static void judge_counters(void *state, const world *w, run_end end, finding *result)
{
    final_reads *reads = state;
    sum_judge self = {{reads, w, judge_sum}, .counted = reads->changes->len};
    map_init(&self.sums, sizeof(possible_sum));
    find_sums(&self);
    const bool can_overflow =
        extreme_sum(reads, false) < INT64_MIN || extreme_sum(reads, true) > INT64_MAX;
    final_reads_judge(&self.judge, end, result);
    map_clear(&self.sums);
    if (can_overflow && result->verdict == VERDICT_HOLDS && !result->is_empty) {
        finding_clear(result);
        *result = (finding){VERDICT_INCONCLUSIVE,
                            .reason = g_strdup("a sum of the additions does not fit into 64 bits; "
                                               "the final reads are right only modulo 2^64")};
    }
    /* The value in ADD_OK can be something else, such as the new sum, and be equal by chance. */
    if (result->verdict == VERDICT_VIOLATED && reads->names_values && self.has_mixed_batch) {
        finding named = *result;
        reads->names_values = false;
        judge_counters(reads, w, end, result);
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

static const char *missing_of_counters(const world_config *config)
{
    return final_reads_missing(config, &exact_sum);
}

const property exact_sum = {
    .name = "exact_sum",
    .uses_real_time = true,
    .subject = "final read, or no addition",
    .statement = "each final read gives the sum of the acknowledged additions",
    .detail = FINAL_READ,
    .reference = MAELSTROM "g-counter and pn-counter",
    .liveness = true,
    .checks_answers = true,
    .operations = &of_counters,
    .missing = missing_of_counters,
    .make = final_reads_make,
    .on_record = final_reads_record,
    .records = RECORDS_OF_READS,
    .has_stragglers = true,
    .tie_records = INSTANT_RECORDS | STRAGGLER_RECORDS,
    .judge = judge_counters,
    .destroy = final_reads_destroy,
};
