/* A set: each final read has each acknowledged value once, and only values that were added. */
#include "check/final_reads.h"

static const char *const insertions[] = {"BROADCAST", "INSERT", NULL};
static const char *const read_answers[] = {"READ_OK", NULL};
static const operation_use uses[] = {
    {"BROADCAST", USES_VALUE},
    {"BROADCAST_OK", .fields = {"value"}},
    {"INSERT", USES_VALUE},
    {"INSERT_OK", .fields = {"value"}},
    {"READ"},
    {"READ_OK", USES_VALUE},
    {0},
};
static const operation_names of_sets = {insertions, read_answers, .without_value = true,
                                        .uses = uses};

typedef struct set_judge {
    read_judge judge;
    GHashTable *known;  /* each value -> the first change that adds it */
    GPtrArray *batches; /* the first change of each batch with an acknowledgement */
} set_judge;

/* The first value that the node has read but should not have; NULL: there is none. */
static GString *find_surplus(const set_judge *set, uint32_t node, const read_answer *answer,
                             GHashTable *seen)
{
    const final_reads *self = set->judge.reads;
    for (guint i = 0; i < answer->count; i++) {
        int64_t *value = &g_array_index(self->of_node[node].values, int64_t, answer->first + i);
        const change *first = g_hash_table_lookup(set->known, value);
        bool is_known = first && first->at <= answer->moment.at;
        if (!is_known || !g_hash_table_add(seen, value)) {
            GString *text = final_reads_sentence(node);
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
    GString *text = final_reads_sentence(node);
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
                               " began to add from %s on, but that node has acknowledged ",
                               found, first->count, first->node, duration_format(first->at).text);
        if (found < first->acknowledged) {
            g_string_append_printf(text, "%" PRIu32, first->acknowledged);
        } else {
            g_string_append(text, "another one, as the order of its answers shows");
        }
    }
    return text;
}

static GString *judge_set(read_judge *judge, uint32_t node, const read_answer *answer,
                          bool *can_lag)
{
    const set_judge *set = (const set_judge *)judge;
    const final_reads *self = judge->reads;
    GHashTable *seen = g_hash_table_new(int64_hash, g_int64_equal);
    GString *text = find_surplus(set, node, answer, seen);
    *can_lag = text == NULL;
    for (guint i = 0; i < set->batches->len && text == NULL; i++) {
        const change *first = set->batches->pdata[i];
        if (!world_allows_check(judge->world, first->count)) {
            break;
        }
        text = find_missing(self, node, first, seen);
    }
    if (text && *can_lag) {
        final_reads_append_wait(self, answer, text);
    }
    g_hash_table_destroy(seen);
    return text;
}

static void judge_sets(void *state, const world *w, run_end end, finding *result)
{
    final_reads *self = state;
    set_judge set = {{self, w, judge_set},
                     g_hash_table_new(int64_hash, g_int64_equal),
                     g_ptr_array_new()};
    for (guint i = 1; i <= self->changes->len; i++) {
        change *c = change_at(self, i);
        if (!g_hash_table_contains(set.known, &c->value)) {
            g_hash_table_insert(set.known, &c->value, c);
        }
        if (c->acknowledged > 0) {
            g_ptr_array_add(set.batches, c);
        }
    }
    final_reads_judge(&set.judge, end, result);
    g_hash_table_destroy(set.known);
    g_ptr_array_free(set.batches, TRUE);
}

static const char *missing_of_sets(const world_config *config)
{
    return final_reads_missing(config, &every_value_read);
}

const property every_value_read = {
    .name = "every_value_read",
    .uses_real_time = true,
    .subject = "final read, or no added value",
    .statement = "each final read has each acknowledged value once, and no others",
    .detail = FINAL_READ,
    .reference = MAELSTROM "broadcast and g-set",
    .liveness = true,
    .checks_answers = true,
    .operations = &of_sets,
    .missing = missing_of_sets,
    .make = final_reads_make,
    .on_record = final_reads_record,
    .records = RECORDS_OF_READS,
    .has_stragglers = true,
    .tie_records = INSTANT_RECORDS | STRAGGLER_RECORDS,
    .judge = judge_sets,
    .destroy = final_reads_destroy,
};
