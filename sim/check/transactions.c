/*
 * Is there one order of all transactions that explains what they read? After Maelstrom's workload
 * txn-list-append: TXN reads lists and appends values to them, and each value has its own number.
 *
 * After: A. Adya, "Weak consistency: a generalized theory and optimistic implementations for
 * distributed transactions", PhD thesis, MIT, 1999; K. Kingsbury, P. Alvaro, "Elle: inferring
 * isolation anomalies from experimental observations", VLDB 14(3), 2020.
 *
 * A list shows the order of its appends. So it is known which transaction must be before which:
 *
 *   ww   both append to a list, one directly after the other
 *   wr   the second one reads a list that ends with what the first one has appended
 *   rw   the first one reads a list without what the second one appends
 *   rt   the first one has ended before the second one begins
 *
 * There is an order if these dependencies have no cycle. The kinds in a cycle give it its name.
 * Snapshot isolation allows the cycles in which two rw follow each other (A. Cerone, A. Gotsman,
 * "Analysing snapshot isolation", JACM 65(2), 2018).
 * An aborted transaction is in no order, so no read may show what it has appended (G1a).
 *
 * An answer can show that much earlier transactions have no order. So a violation has the record of
 * the answer with which the history becomes wrong, and a bisection finds this answer. It leaves out
 * only answers, not requests: so each violation that it finds is one of the whole history.
 */
#include "check/transactions_internal.h"

static const char *const requests[] = {"TXN", NULL};
static const char *const answers[] = {"TXN_OK", NULL};
static const operation_use uses[] = {{"TXN", USES_LIST}, {"TXN_OK", USES_LIST}, {0}};
static const operation_names of_transactions = {requests, answers, .without_value = true,
                                                .uses = uses};

static void *make(const property *p, const world *w)
{
    transactions *self = g_new0(transactions, 1);
    transactions_init(&self->history, p, w);
    return self;
}

static void on_record(void *self, const world *w, const record *r)
{
    transactions_record(&((transactions *)self)->history, w, r);
}

static void destroy(void *state)
{
    transactions *self = state;
    transactions_clear(&self->history);
    finding_clear(&self->wrong);
    g_free(self);
}

/* After transactions_check_reads(), which finds the transactions that only a read shows as
 * committed. */
static bool has_committed_append(const transactions *self)
{
    bool has = false;
    for (guint i = 0; i < self->history.parts->len && !has; i++) {
        const part *p = PART(self, i);
        has = p->value != 0 && TRANSACTION(self, p->transaction)->is_committed;
    }
    return has;
}

/* `kinds`: which dependencies must have no cycle. */
static finding find_anomaly(transactions *self, unsigned kinds)
{
    static const unsigned worst_first[] = {WW, WW | WR, WW | WR | RW | ALLOWS_RW_PAIRS};
    GHashTable *writers = transactions_find_writers(self), *lists = transactions_find_lists(self);
    const bool has_read = transactions_check_reads(self, writers, lists);
    dependencies_init(&self->dependencies, self->history.all->len);
    for (guint i = 0; i < self->history.parts->len && goes_on(self); i++) {
        const list *l = g_hash_table_lookup(lists, &PART(self, i)->key);
        if (l->longest == PART(self, i)) {
            transactions_depend_on_list(self, writers, l);
        }
    }
    if (kinds & RT && goes_on(self)) {
        transactions_depend_on_time(self);
    }
    const unsigned rounds = kinds & RT ? 2 : 1; /* without real time, and then with it */
    for (unsigned k = 0; k < rounds * G_N_ELEMENTS(worst_first) && goes_on(self); k++) {
        bool in_time = k >= G_N_ELEMENTS(worst_first);
        transactions_check_cycles(self, (worst_first[k % G_N_ELEMENTS(worst_first)] |
                                         (in_time ? RT : 0)) &
                                            kinds);
    }
    if (kinds & ALLOWS_RW_PAIRS) {
        transactions_check_unread(self, lists, kinds);
    }
    dependencies_clear(&self->dependencies);
    g_hash_table_destroy(writers);
    g_hash_table_destroy(lists);
    if (self->wrong.record == 0 && is_given_up(self)) {
        finding_interrupt(&self->wrong);
    }
    finding found = self->wrong;
    self->wrong = (finding){0};
    found.is_empty = !has_read || !has_committed_append(self);
    return found;
}

static finding find_anomaly_until(const transactions *self, unsigned kinds, uint64_t number)
{
    transactions early = {transactions_until(&self->history, number), .world = self->world,
                          .until = number};
    finding found = find_anomaly(&early, kinds);
    transactions_clear_early(&early.history);
    return found;
}

/* The history with the first `count` answers has this violation. Replaces it by the first one. */
static void find_first(const transactions *self, unsigned kinds, guint count, finding *violation)
{
    guint right = 0; /* so many answers have no violation */
    while (count - right > 1 && !is_given_up(self)) {
        guint middle = right + (count - right) / 2;
        finding found = find_anomaly_until(self, kinds, nth_ended(self, middle - 1)->end);
        if (found.verdict == VERDICT_VIOLATED) {
            finding_clear(violation);
            *violation = found;
            count = middle;
        } else {
            finding_clear(&found);
            right = middle;
        }
    }
    const transaction *last = nth_ended(self, count - 1);
    if (violation->record != last->end) { /* it is not in the cycle */
        char *cycle = violation->reason;
        violation->reason =
            is_given_up(self)
                ? g_strdup(cycle)
                : g_strdup_printf("%s, as the transaction of node %" PRIu32 " at %s shows", cycle,
                                  last->node, duration_format(last->begin_at).text);
        violation->record = last->end;
        violation->at = last->end_at;
        g_free(cycle);
    }
}

/* Was a transaction given up, while no answer shows whether any append has taken effect?
 * Transactions that only read need no append. */
static bool has_only_uncertain_appends(const transaction_history *h)
{
    bool has_uncertain = false;
    for (guint i = 0; i < h->parts->len; i++) {
        const part *p = part_at(h, i);
        const transaction *t = transaction_at(h, p->transaction);
        if (p->value != 0 ? t->is_committed || t->is_aborted : p->has_result && p->length > 0) {
            return false;
        }
        has_uncertain |= t->is_given_up && (p->value != 0 || h->ended->len == 0);
    }
    return has_uncertain;
}

static void judge(transactions *self, const world *w, unsigned kinds, finding *result)
{
    guint count = self->history.ended->len;
    self->world = w;
    *result = find_anomaly(self, kinds);
    /* A value that is appended again hides no earlier violation. */
    if (result->verdict == VERDICT_INCONCLUSIVE && result->record > 0) {
        while (count > 0 && nth_ended(self, count - 1)->end > result->record) {
            count--;
        }
        finding before = find_anomaly_until(self, kinds, result->record - 1);
        if (before.verdict == VERDICT_VIOLATED || before.is_interrupted) {
            finding_clear(result);
            *result = before;
        } else {
            finding_clear(&before);
        }
    }
    if (result->verdict == VERDICT_VIOLATED) {
        find_first(self, kinds, count, result);
    }
    result->given_up = has_only_uncertain_appends(&self->history) ? "append" : NULL;
    operations_apply_unknown(&self->history.unknown, result);
    operations_apply_doubt(&self->history.unjudged, result);
    /* An old TXN_ABORTED makes earlier reads wrong, and an old TXN_OK has reads of its own. */
    operations_apply_old(&self->history.old, VERDICT_INCONCLUSIVE, result);
    operations_doubt(&self->history.overlap, result);
}

static void judge_committed(void *state, const world *w, run_end end, finding *result)
{
    (void)end;
    judge(state, w, WW | WR, result);
}

static void judge_snapshots(void *state, const world *w, run_end end, finding *result)
{
    (void)end;
    judge(state, w, WW | WR | RW | ALLOWS_RW_PAIRS, result);
}

static void judge_serializable(void *state, const world *w, run_end end, finding *result)
{
    (void)end;
    judge(state, w, WW | WR | RW, result);
}

static void judge_strictly(void *state, const world *w, run_end end, finding *result)
{
    (void)end;
    judge(state, w, WW | WR | RW | RT, result);
}

#define TRANSACTIONS(its_name, its_statement, its_detail, its_judge, in_real_time)                 \
    {.name = its_name,                                                                             \
     .subject = "completed read, or no committed append",                                          \
     .statement = its_statement,                                                                   \
     .detail = its_detail,                                                                         \
     .reference = "A. Adya, \"Weak consistency\", PhD thesis, MIT, 1999",                          \
     .operations = &of_transactions,                                                               \
     .make = make,                                                                                 \
     .on_record = on_record,                                                                       \
     .records = RECORDS(RECORD_CRASH) | RECORDS(RECORD_REQUEST) | RECORDS(RECORD_INDICATION),      \
     .tie_records = INSTANT_RECORDS | CAUSE_RECORDS,                                               \
     .judge = its_judge,                                                                           \
     .destroy = destroy,                                                                           \
     .allows_later_writes = !(in_real_time),                                                       \
     .uses_real_time = (in_real_time)}

#define NO_REAL_TIME "The order need not be that of real time; strictly_serializable checks this."

const property read_committed = TRANSACTIONS(
    "read_committed", "in one order of all transactions, none reads the values of a later one",
    "No read has a value of a transaction whose answer is TXN_ABORTED (G1a).\n"
    "A read may miss the newest values of a list, but it has all or none of those that\n"
    "another transaction appends to this list. Of any two reads of a list, one must be the\n"
    "beginning of the other. This includes a read of a transaction's own appends: no other\n"
    "value may come before them later. Elle calls this anomaly incompatible-order.\n" NO_REAL_TIME,
    judge_committed, false);
const property snapshot_isolation = TRANSACTIONS(
    "snapshot_isolation",
    "each transaction reads one snapshot, and no two that overlap append to the same list",
    "In one order of all commits, a snapshot has the transactions up to some point. This\n"
    "excludes a lost update, read skew (G-single) and a long fork (G-nonadjacent). Unlike\n"
    "serializable, it allows write skew: two transactions each read a list that the other\n"
    "one changes. The order need not be that of real time, not even for one client.\n"
    "If many appends are never read, their orders can be too many for a verdict.",
    judge_snapshots, false);
const property serializable =
    TRANSACTIONS("serializable", "one order of all transactions explains what they read",
                 NO_REAL_TIME, judge_serializable, false);
const property strictly_serializable =
    TRANSACTIONS("strictly_serializable",
                 "one order in real time of all transactions explains what they read", NULL,
                 judge_strictly, true);
