#include "check/transaction_history.h"

#include "observe/names.h"

void transactions_init(transaction_history *h, const property *p, const world *w)
{
    operations_find(world_config_of(w), p, &h->reader);
    h->open = g_new0(guint, world_nodes(w));
    h->instant = instant_new(world_nodes(w));
    h->all = g_array_new(FALSE, FALSE, sizeof(transaction));
    h->parts = g_array_new(FALSE, FALSE, sizeof(part));
    h->values = g_array_new(FALSE, FALSE, sizeof(int64_t));
    h->ended = g_array_new(FALSE, FALSE, sizeof(guint));
    old_answers_init(&h->old);
}

void transactions_clear(transaction_history *h)
{
    for (guint i = 0; i < h->all->len; i++) {
        instant_past_drop(transaction_at(h, i)->call.past);
    }
    GArray *arrays[] = {h->all, h->parts, h->values, h->ended};
    for (size_t i = 0; i < G_N_ELEMENTS(arrays); i++) {
        g_array_free(arrays[i], TRUE);
    }
    instant_free(h->instant);
    old_answers_clear(&h->old);
    finding_clear(&h->unjudged);
    g_free(h->open);
}

static void begin(transaction_history *h, const world *w, const record *r)
{
    GArray *numbers = g_array_new(FALSE, FALSE, sizeof(int64_t));
    operations_list(w, r, numbers);
    const transaction t = {.first = h->parts->len,
                           .count = numbers->len / 2,
                           .has_half_part = numbers->len % 2 == 1,
                           .node = r->node,
                           .begin = r->number,
                           .begin_at = r->at,
                           .call = instant_call(h->instant, r)};
    for (guint i = 0; i + 1 < numbers->len; i += 2) {
        const part p = {.key = g_array_index(numbers, int64_t, i),
                        .value = g_array_index(numbers, int64_t, i + 1),
                        .transaction = h->all->len};
        g_array_append_val(h->parts, p);
    }
    g_array_append_val(h->all, t);
    h->open[r->node] = h->all->len;
    g_array_free(numbers, TRUE);
}

static transaction *end(transaction_history *h, const record *r)
{
    guint index = h->open[r->node] - 1;
    transaction *t = transaction_at(h, index);
    g_array_append_val(h->ended, index);
    instant_end(h->instant, r);
    t->end = r->number;
    t->end_at = r->at;
    h->open[r->node] = 0;
    return t;
}

/* The answer has a result for each read, in their order: the length of the list, and its values. */
static void commit(transaction_history *h, const world *w, const record *r)
{
    guint at = h->values->len;
    transaction *t = end(h, r);
    t->is_committed = true;
    if (t->has_half_part && h->unjudged.record == 0) {
        h->unjudged =
            (finding){VERDICT_INCONCLUSIVE, t->begin, t->begin_at,
                      g_strdup_printf("the TXN of node %" PRIu32
                                      " has an odd number of values, but each operation needs two: "
                                      "a list, and what to append, or 0 to read",
                                      r->node)};
    }
    operations_list(w, r, h->values);
    for (guint i = t->first; i < t->first + t->count; i++) {
        part *p = part_at(h, i);
        if (p->value != 0 || at == h->values->len) {
            continue;
        }
        int64_t length = value_at(h, at);
        if (length < 0 || length >= h->values->len - at) {
            return; /* the list is incomplete, so this read has no result */
        }
        p->first = at + 1;
        p->length = (guint)length;
        p->has_result = true;
        at += 1 + p->length;
    }
    t->surplus = h->values->len - at;
}

/* An answer other than TXN_OK. */
static void take_failure(transaction_history *h, const world *w, const record *r)
{
    static const char *const known[] = {"TXN_OK", "TXN_ABORTED", NULL};
    if (g_strcmp0(record_type_name(w, r), "TXN_ABORTED") == 0) {
        end(h, r)->is_aborted = true;
    } else {
        transaction_at(h, h->open[r->node] - 1)->is_given_up = true;
        operations_check_answer(w, r, known, &h->unjudged);
    }
}

void transactions_record(transaction_history *h, const world *w, const record *r)
{
    const operation_reader *reader = &h->reader;
    operations_count_old(w, reader, r, &h->old);
    if (RECORDS(r->kind) & INSTANT_RECORDS) {
        instant_record(h->instant, r);
    } else if (RECORDS(r->kind) & CAUSE_RECORDS) {
        return;
    } else if (r->kind == RECORD_CRASH) {
        h->open[r->node] = 0;
    } else if (operations_is_unknown(w, reader, r, (const char *const[]){NULL})) {
        operations_keep_unknown(w, r, &h->unknown);
    } else if (r->component == reader->component && r->kind == RECORD_REQUEST &&
               r->type == reader->request_op) {
        guint open = h->open[r->node];
        h->overlap = open > 0 && !transaction_at(h, open - 1)->is_given_up ? *r : h->overlap;
        begin(h, w, r);
    } else if (r->component == reader->component && r->kind == RECORD_INDICATION &&
               h->open[r->node] > 0) {
        if (r->type == reader->indication_op) {
            commit(h, w, r);
        } else if (operations_can_end(w, r, reader->request_op)) {
            take_failure(h, w, r);
        }
    }
}

static GArray *first_of(const GArray *all, guint count, guint size)
{
    return g_array_append_vals(g_array_new(FALSE, FALSE, size), all->data, count);
}

transaction_history transactions_until(const transaction_history *h, uint64_t number)
{
    transaction_history early = *h;
    guint ended = 0;
    early.all = first_of(h->all, h->all->len, sizeof(transaction));
    early.parts = first_of(h->parts, h->parts->len, sizeof(part));
    for (guint i = 0; i < h->all->len; i++) {
        transaction *t = transaction_at(&early, i);
        const bool has_ended = t->end > 0 && t->end <= number;
        t->is_aborted &= has_ended;
        t->is_committed = has_ended && !t->is_aborted;
        if (has_ended) {
            ended++;
            continue;
        }
        t->end = t->surplus = 0;
        t->end_at = 0;
        for (guint k = t->first; k < t->first + t->count; k++) {
            part_at(&early, k)->has_result = false;
        }
    }
    early.ended = first_of(h->ended, ended, sizeof(guint));
    return early;
}

void transactions_clear_early(transaction_history *early)
{
    g_array_free(early->all, TRUE);
    g_array_free(early->parts, TRUE);
    g_array_free(early->ended, TRUE);
}
