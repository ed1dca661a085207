/*
 * The anomalies that one or two reads show without any order of the transactions: values that are
 * invented, repeated, aborted (G1a) or intermediate (G1b), and lists in two different orders.
 */
#include "check/transactions_internal.h"

#include "base/map.h"
#include "base/plural.h"

#include <string.h>

/* A value in a list. */
typedef struct element {
    int64_t key, value;
} element;

static guint element_hash(const void *e)
{
    const element *of = e;
    return int64_hash(&of->key) * 31 + int64_hash(&of->value);
}

static gboolean element_equal(const void *a, const void *b)
{
    return memcmp(a, b, sizeof(element)) == 0;
}

guint transactions_writer(GHashTable *writers, int64_t key, int64_t value)
{
    const element e = {key, value};
    return GPOINTER_TO_UINT(g_hash_table_lookup(writers, &e));
}

/* If a list gets a value twice, a read does not show which transaction it has seen. */
static void report_repetition(transactions *self, const part *p)
{
    const transaction *t = TRANSACTION(self, p->transaction);
    self->wrong = (finding){VERDICT_INCONCLUSIVE, t->begin, t->begin_at,
                            g_strdup_printf("node %" PRIu32 " appends %" PRId64 " to list %" PRId64
                                            " again, but the property needs different values",
                                            t->node, p->value, p->key)};
}

static bool is_aborted(const transactions *self, const part *p)
{
    return TRANSACTION(self, p->transaction)->is_aborted;
}

/* A client may repeat an aborted transaction. So such a transaction is the writer of a value only
 * if there is no other one. */
GHashTable *transactions_find_writers(transactions *self)
{
    GHashTable *writers = g_hash_table_new_full(element_hash, element_equal, g_free, NULL);
    for (guint i = 0; i < self->history.parts->len && goes_on(self); i++) {
        const element e = {PART(self, i)->key, PART(self, i)->value};
        const uint64_t begin = TRANSACTION(self, PART(self, i)->transaction)->begin;
        const guint other = transactions_writer(writers, e.key, e.value);
        const bool is_repeated = other > 0 && !is_aborted(self, PART(self, other - 1));
        if (is_repeated && !is_aborted(self, PART(self, i)) &&
            (self->until == 0 || begin <= self->until)) {
            report_repetition(self, PART(self, i));
        } else if (!is_repeated && e.value != 0) {
            g_hash_table_insert(writers, g_memdup2(&e, sizeof e), GUINT_TO_POINTER(i + 1));
        }
    }
    return writers;
}

static void free_list(void *l)
{
    g_array_free(((list *)l)->parts, TRUE);
    g_free(l);
}

GHashTable *transactions_find_lists(const transactions *self)
{
    GHashTable *lists = g_hash_table_new_full(int64_hash, g_int64_equal, NULL, free_list);
    for (guint i = 0; i < self->history.parts->len; i++) {
        part *p = PART(self, i);
        list *l = g_hash_table_lookup(lists, &p->key);
        if (l == NULL) {
            l = g_new0(list, 1);
            l->parts = g_array_new(FALSE, FALSE, sizeof(guint));
            g_hash_table_insert(lists, &p->key, l);
        }
        if (p->has_result && (l->longest == NULL || p->length > l->longest->length)) {
            l->longest = p;
        }
        g_array_append_val(l->parts, i);
    }
    return lists;
}

/* "...: the transaction of node 2 at 31.0 ms reads list 3 ... 17". `value` is the last word. */
static void report_list(transactions *self, const part *p, const char *anomaly, const char *how,
                        int64_t value)
{
    const transaction *t = TRANSACTION(self, p->transaction);
    self->wrong = (finding){.verdict = VERDICT_VIOLATED, .record = t->end, .at = t->end_at};
    self->wrong.reason =
        g_strdup_printf("%sthe transaction of node %" PRIu32 " at %s reads list %" PRId64
                        " %s %" PRId64,
                        anomaly, t->node, duration_format(t->begin_at).text, p->key, how, value);
}

/* The same if `how` has a %s for the transaction of another part. */
static void report_two(transactions *self, const part *p, const part *other, const char *anomaly,
                       const char *how, int64_t value)
{
    const transaction *t = TRANSACTION(self, other->transaction);
    char *name = other->transaction == p->transaction
                     ? g_strdup("its other read")
                     : g_strdup_printf("the transaction of node %" PRIu32 " at %s", t->node,
                                       duration_format(t->begin_at).text);
    char *words = g_strdup_printf(how, name);
    report_list(self, p, anomaly, words, value);
    g_free(words);
    g_free(name);
}

/* The two reads differ at this position. The later one is the subject. */
static void report_order(transactions *self, const part *a, const part *b, guint position)
{
    bool a_is_later =
        TRANSACTION(self, a->transaction)->end >= TRANSACTION(self, b->transaction)->end;
    const part *later = a_is_later ? a : b;
    report_two(self, later, a_is_later ? b : a,
               "incompatible-order: ", "in another order than %s, from the value",
               VALUE(self, later->first + position));
}

/* The read or the abort can come first. */
static void report_aborted(transactions *self, const part *read, const part *append)
{
    const transaction *t = TRANSACTION(self, append->transaction);
    report_two(self, read, append, "G1a: ", "with a value of %s, which is aborted:", append->value);
    self->wrong.record = MAX(self->wrong.record, t->end);
    self->wrong.at = MAX(self->wrong.at, t->end_at);
}

bool transactions_has_read(const transactions *self, const part *p, guint length, int64_t value)
{
    for (guint i = 0; i < length; i++) {
        if (VALUE(self, p->first + i) == value) {
            return true;
        }
    }
    return false;
}

/* A transaction sees what it has appended itself, and nothing that it will append later. */
static void check_own_values(transactions *self, guint index)
{
    const part *p = PART(self, index);
    const transaction *t = TRANSACTION(self, p->transaction);
    for (guint i = t->first; i < t->first + t->count && self->wrong.record == 0; i++) {
        const part *own = PART(self, i);
        if (own->key == p->key && own->value != 0 &&
            transactions_has_read(self, p, p->length, own->value) != (i < index)) {
            report_list(self, p, "internal: ", i < index ? "without its own" : "with its own later",
                        own->value);
        }
    }
}

/* Is the list that of a moment between two appends of another transaction? `last`: the part that
 * has appended its last value. */
static bool is_intermediate(const transactions *self, const part *reader, guint last)
{
    const part *writer = PART(self, last);
    const transaction *t = TRANSACTION(self, writer->transaction);
    bool appends_more = false;
    for (guint i = last + 1; i < t->first + t->count; i++) {
        appends_more |= PART(self, i)->key == writer->key && PART(self, i)->value != 0;
    }
    return appends_more && writer->transaction != reader->transaction;
}

/* The value that the transaction has appended to the same list before this part; 0: none. */
static int64_t appended_before(const transactions *self, guint index)
{
    const part *p = PART(self, index);
    for (guint i = index; i-- > TRANSACTION(self, p->transaction)->first;) {
        if (PART(self, i)->key == p->key && PART(self, i)->value != 0) {
            return PART(self, i)->value;
        }
    }
    return 0;
}

static void check_list(transactions *self, guint index, GHashTable *writers, list *l)
{
    const part *p = PART(self, index);
    guint writer = 0;
    for (guint i = 0; i < p->length && self->wrong.record == 0; i++) {
        int64_t value = VALUE(self, p->first + i);
        bool is_in_order = value == VALUE(self, l->longest->first + i);
        writer = transactions_writer(writers, p->key, value);
        if (is_in_order && i < l->checked) {
            continue;
        }
        int64_t before = writer > 0 ? appended_before(self, writer - 1) : 0;
        if (writer == 0) {
            report_list(self, p, "", "with a value that no client has appended to it:", value);
        } else if (is_aborted(self, PART(self, writer - 1))) {
            report_aborted(self, p, PART(self, writer - 1));
        } else if (transactions_has_read(self, p, i, value)) {
            report_list(self, p, "", "with two times the value", value);
        } else if (!is_in_order) {
            report_order(self, p, l->longest, i);
        } else if (before != 0 && !transactions_has_read(self, p, i, before)) {
            report_list(self, p, "",
                        "with a later append of a transaction, but not after its value", before);
        } else {
            TRANSACTION(self, PART(self, writer - 1)->transaction)->is_committed = true;
            l->checked = i + 1;
        }
    }
    if (self->wrong.record == 0) {
        check_own_values(self, index);
    }
    if (self->wrong.record == 0 && writer > 0 && is_intermediate(self, p, writer - 1)) {
        report_two(self, p, PART(self, writer - 1),
                   "G1b: ", "between two appends of %s, after the value",
                   PART(self, writer - 1)->value);
    }
}

static void check_surplus(transactions *self, const transaction *t)
{
    if (t->surplus > 0) {
        self->wrong = (finding){.verdict = VERDICT_VIOLATED, .record = t->end, .at = t->end_at};
        self->wrong.reason = g_strdup_printf("the answer to the transaction of node %" PRIu32
                                             " at %s has %u number%s more than "
                                             "the results of its reads",
                                             t->node, duration_format(t->begin_at).text, t->surplus,
                                             plural_s(t->surplus));
    }
}

bool transactions_check_reads(transactions *self, GHashTable *writers, GHashTable *lists)
{
    bool has_read = false;
    for (guint i = 0; i < self->history.parts->len && goes_on(self); i++) {
        const transaction *t = TRANSACTION(self, PART(self, i)->transaction);
        if (PART(self, i)->has_result) {
            has_read = true;
            check_list(self, i, writers, g_hash_table_lookup(lists, &PART(self, i)->key));
        } else if (PART(self, i)->value == 0 && t->end > 0 && !t->is_aborted) {
            report_list(self, PART(self, i), "",
                        "but its answer needs a result for each read, and has none for operation",
                        i - t->first + 1);
        }
    }
    for (guint i = 0; i < self->history.all->len && goes_on(self); i++) {
        check_surplus(self, TRANSACTION(self, i));
    }
    return has_read;
}
