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
#include "check/dependencies.h"
#include "check/transaction_history.h"

#include "base/map.h"
#include "base/plural.h"

#include <string.h>

static const char *const requests[] = {"TXN", NULL};
static const char *const answers[] = {"TXN_OK", NULL};
static const operation_use uses[] = {{"TXN", USES_LIST}, {"TXN_OK", USES_LIST}, {0}};
static const operation_names of_transactions = {requests, answers, .without_value = true,
                                                .uses = uses};

typedef enum dependency_kind { WW = 1, WR = 2, RW = 4, RT = 8 } dependency_kind;
enum { ALLOWS_RW_PAIRS = 16 }; /* a further bit in sets of kinds */

typedef struct transactions {
    transaction_history history;
    dependencies dependencies; /* while the run is judged */
    const world *world;        /* the same */
    uint64_t until;            /* the last record whose answer counts; 0: all count */
    finding wrong;
} transactions;

#define TRANSACTION(self, index) transaction_at(&(self)->history, index)
#define PART(self, index) part_at(&(self)->history, index)
#define VALUE(self, index) value_at(&(self)->history, index)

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

/* After an interrupt, only a small history is still judged. */
static bool is_given_up(const transactions *self)
{
    enum { INTERRUPTED_PARTS_MAX = 10000 };
    return self->history.parts->len > INTERRUPTED_PARTS_MAX && world_is_interrupted(self->world);
}

static bool goes_on(const transactions *self)
{
    return self->wrong.record == 0 && !is_given_up(self);
}

/* ------------------------------------------------------------------------------------ lists */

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

/* The part that has appended this value: index + 1; 0: there is none. */
static guint writer_of(GHashTable *writers, int64_t key, int64_t value)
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
static GHashTable *find_writers(transactions *self)
{
    GHashTable *writers = g_hash_table_new_full(element_hash, element_equal, g_free, NULL);
    for (guint i = 0; i < self->history.parts->len && goes_on(self); i++) {
        const element e = {PART(self, i)->key, PART(self, i)->value};
        const uint64_t begin = TRANSACTION(self, PART(self, i)->transaction)->begin;
        const guint other = writer_of(writers, e.key, e.value);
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

/* What the transactions do with one list. */
typedef struct list {
    const part *longest; /* that was read; NULL: none */
    GArray *parts;       /* guint: their indices */
    guint checked;       /* so many values of the longest one are known to be right */
} list;

static void free_list(void *l)
{
    g_array_free(((list *)l)->parts, TRUE);
    g_free(l);
}

/* By key. */
static GHashTable *find_lists(const transactions *self)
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

static bool contains(const transactions *self, const part *p, guint length, int64_t value)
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
            contains(self, p, p->length, own->value) != (i < index)) {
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
        writer = writer_of(writers, p->key, value);
        if (is_in_order && i < l->checked) {
            continue;
        }
        int64_t before = writer > 0 ? appended_before(self, writer - 1) : 0;
        if (writer == 0) {
            report_list(self, p, "", "with a value that no client has appended to it:", value);
        } else if (is_aborted(self, PART(self, writer - 1))) {
            report_aborted(self, p, PART(self, writer - 1));
        } else if (contains(self, p, i, value)) {
            report_list(self, p, "", "with two times the value", value);
        } else if (!is_in_order) {
            report_order(self, p, l->longest, i);
        } else if (before != 0 && !contains(self, p, i, before)) {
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

/* ----------------------------------------------------------------------------- dependencies */

/* The transaction that has appended value number `index` to the list that was read. */
static guint appender(const transactions *self, GHashTable *writers, const part *read, guint index)
{
    guint writer = writer_of(writers, read->key, VALUE(self, read->first + index));
    return PART(self, writer - 1)->transaction;
}

/* If nobody has read a value, it was appended after all that somebody has read. */
static bool is_unread(const transactions *self, const list *l, const part *p)
{
    return p->value != 0 && TRANSACTION(self, p->transaction)->is_committed &&
           !contains(self, l->longest, l->longest->length, p->value);
}

/* The readers of the longest list are before all other transactions with an unread value. This adds
 * the pairs whose reader began first, or with `backwards` the other pairs. */
static void depend_on_unread(transactions *self, const list *l, bool backwards)
{
    guint readers = EMPTY_GROUP, others = EMPTY_GROUP, current = 0;
    for (guint i = 0; i < l->parts->len; i++) {
        guint index = backwards ? l->parts->len - 1 - i : i;
        const part *p = PART(self, g_array_index(l->parts, guint, index));
        if (p->transaction != current) {
            current = p->transaction;
            others = readers;
        }
        if (p->has_result && p->length == l->longest->length) {
            readers = dependencies_group(&self->dependencies, readers, current, RW, p->key);
        } else if (is_unread(self, l, p)) {
            dependencies_add(&self->dependencies, others, current, RW, p->key);
        }
    }
}

static void depend_on_list(transactions *self, GHashTable *writers, const list *l)
{
    const part *all = l->longest;
    for (guint i = 0; i + 1 < all->length; i++) {
        dependencies_add(&self->dependencies, appender(self, writers, all, i),
                         appender(self, writers, all, i + 1), WW, all->key);
    }
    for (guint i = 0; i < l->parts->len; i++) {
        const part *p = PART(self, g_array_index(l->parts, guint, i));
        if (p->has_result && p->length > 0) {
            dependencies_add(&self->dependencies, appender(self, writers, p, p->length - 1),
                             p->transaction, WR, p->key);
        }
        if (p->has_result && p->length < all->length) {
            dependencies_add(&self->dependencies, p->transaction,
                             appender(self, writers, all, p->length), RW, p->key);
        }
        if (all->length > 0 && is_unread(self, l, p)) {
            dependencies_add(&self->dependencies, appender(self, writers, all, all->length - 1),
                             p->transaction, WW, p->key);
        }
    }
    depend_on_unread(self, l, false);
    depend_on_unread(self, l, true);
}

static int by_call(const void *a, const void *b)
{
    uint64_t first = (*(const transaction *const *)a)->call.event.record;
    uint64_t second = (*(const transaction *const *)b)->call.event.record;
    return (first > second) - (first < second);
}

/* The transaction with this position in the order of the ends; NULL: there is none. */
static const transaction *nth_ended(const transactions *self, guint position)
{
    const GArray *ended = self->history.ended;
    return position < ended->len ? TRANSACTION(self, g_array_index(ended, guint, position)) : NULL;
}

static guint index_of(const transactions *self, const transaction *t)
{
    return (guint)(t - TRANSACTION(self, 0));
}

/* A transaction that has ended at the instant of a later call. */
typedef struct tied_end {
    instant_event end;
    guint group; /* with the earlier ones of its node */
} tied_end;

/* The group of those `ends` of one node that are before the call. */
static guint group_before(const GArray *ends, const instant_view *call)
{
    guint low = 0, high = ends->len;
    while (low < high) {
        guint middle = low + (high - low) / 2;
        bool is_before = instant_is_before(g_array_index(ends, tied_end, middle).end, call);
        low = is_before ? middle + 1 : low;
        high = is_before ? high : middle;
    }
    return low > 0 ? g_array_index(ends, tied_end, low - 1).group : EMPTY_GROUP;
}

static void add_tied_end(transactions *self, GArray *ends, const transaction *t)
{
    guint group = ends->len > 0 ? g_array_index(ends, tied_end, ends->len - 1).group : EMPTY_GROUP;
    const tied_end new = {{t->end, t->end_at, t->node},
                          dependencies_group(&self->dependencies, group, index_of(self, t), RT, 0)};
    g_array_append_val(ends, new);
}

/* From each transaction that has ended before the client calls this one, see instant.h. */
static void depend_on_time(transactions *self)
{
    dependencies *d = &self->dependencies;
    const uint32_t nodes = self->history.reader.nodes;
    GPtrArray *calls = g_ptr_array_new();
    for (guint i = 0; i < self->history.all->len; i++) {
        if (!TRANSACTION(self, i)->is_aborted) {
            g_ptr_array_add(calls, TRANSACTION(self, i));
        }
    }
    g_ptr_array_sort(calls, by_call);
    GArray **of_node = g_new(GArray *, nodes); /* tied_end, of the first `tied` ends */
    for (uint32_t node = 0; node < nodes; node++) {
        of_node[node] = g_array_new(FALSE, FALSE, sizeof(tied_end));
    }
    guint earlier = EMPTY_GROUP; /* the first `count` ends */
    for (guint i = 0, count = 0, tied = 0; i < calls->len; i++) {
        const transaction *t = calls->pdata[i], *from;
        for (; (from = nth_ended(self, count)) && from->end_at < t->call.event.at; count++) {
            earlier = dependencies_group(d, earlier, index_of(self, from), RT, 0);
        }
        tied = MAX(tied, count);
        for (; (from = nth_ended(self, tied)) && from->end < t->call.event.record; tied++) {
            add_tied_end(self, of_node[from->node], from);
        }
        dependencies_add(d, earlier, index_of(self, t), RT, 0);
        uint32_t last = t->call.past ? nodes - 1 : t->node; /* without a past, only its own node */
        for (uint32_t node = t->call.past ? 0 : t->node; node <= last; node++) {
            dependencies_add(d, group_before(of_node[node], &t->call), index_of(self, t), RT, 0);
        }
    }
    for (uint32_t node = 0; node < nodes; node++) {
        g_array_free(of_node[node], TRUE);
    }
    g_free(of_node);
    g_ptr_array_free(calls, TRUE);
}

/* -------------------------------------------------------------------------------------- words */

/* `of_several`: the name of a cycle with several rw. */
static const char *anomaly_of(const GArray *cycle, const char *of_several)
{
    unsigned kinds = 0;
    guint missed = 0;
    for (guint i = 0; i < cycle->len; i++) {
        unsigned kind = g_array_index(cycle, dependency, i).kind;
        kinds |= kind;
        missed += kind == RW;
    }
    return missed > 1 ? of_several : missed == 1 ? "G-single" : kinds & WR ? "G1c" : "G0";
}

/* "T1 reads list 3 before T2 appends to it": T1 is the transaction with the first dependency. */
static void append_dependency(GString *text, const dependency *d, guint number, guint next)
{
    static const char *const formats[] = {
        [WW] = "T%u appends to list %" PRId64 " before T%u",
        [WR] = "T%u appends to list %" PRId64 " what T%u reads",
        [RW] = "T%u reads list %" PRId64 " before T%u appends to it",
    };
    g_string_append(text, number > 1 ? "; " : "");
    if (d->kind == RT) {
        g_string_append_printf(text, "T%u ends before T%u begins", number, next);
    } else {
        g_string_append_printf(text, formats[d->kind], number, d->key, next);
    }
}

static void report_cycle(transactions *self, const GArray *cycle, unsigned kinds)
{
    GString *text = g_string_new(NULL);
    g_string_printf(text, "%s%s: ",
                    anomaly_of(cycle, kinds & ALLOWS_RW_PAIRS ? "G-nonadjacent" : "G2-item"),
                    kinds & RT ? "-realtime" : "");
    const transaction *last = TRANSACTION(self, g_array_index(cycle, dependency, 0).from);
    enum { NAMED_MAX = 20 };
    for (guint i = 0; i < MIN(cycle->len, (guint)NAMED_MAX); i++) {
        append_dependency(text, &g_array_index(cycle, dependency, i), i + 1,
                          i + 1 < cycle->len ? i + 2 : 1);
    }
    if (cycle->len > NAMED_MAX) {
        g_string_append_printf(text, "; and so on, until T%u is before T1", cycle->len);
    }
    for (guint i = 0; i < cycle->len; i++) {
        const transaction *t = TRANSACTION(self, g_array_index(cycle, dependency, i).from);
        if (i <= NAMED_MAX) {
            g_string_append_printf(text, "%sT%u: node %" PRIu32 " at %s", i == 0 ? " (" : ", ",
                                   i + 1, t->node, duration_format(t->begin_at).text);
        }
        last = t->end > last->end ? t : last;
    }
    /* All of them can be without an answer. */
    self->wrong =
        (finding){VERDICT_VIOLATED, MAX(last->begin, last->end), MAX(last->begin_at, last->end_at),
                  g_string_free(g_string_append_c(text, ')'), FALSE)};
}

static GArray *find_cycle(const transactions *self, unsigned kinds)
{
    return kinds & ALLOWS_RW_PAIRS
               ? dependencies_cycle_without_pairs(&self->dependencies, kinds, RW)
               : dependencies_cycle(&self->dependencies, kinds, RW);
}

static void check_cycles(transactions *self, unsigned kinds)
{
    GArray *cycle = find_cycle(self, kinds);
    if (cycle) {
        report_cycle(self, cycle, kinds);
        g_array_free(cycle, TRUE);
    }
}

/* ------------------------------------------------------------------------- snapshot isolation
 * Two transactions that append to one list must not overlap. So the order of unread values matters,
 * although no read shows it. */

/* A transaction with an unread value. */
typedef struct unread_append {
    guint transaction;
    int64_t key;        /* of the list */
    uint64_t end;       /* the record of its answer; UINT64_MAX: it has none */
    bool has_read_list; /* and found no value after those that are known */
} unread_append;

static int by_probable_order(const void *first, const void *second)
{
    const unread_append *a = first, *b = second;
    return a->has_read_list != b->has_read_list ? b->has_read_list - a->has_read_list
                                                : (a->end > b->end) - (a->end < b->end);
}

/* Returns a GArray of unread_append, in the order in which they have probably happened. */
static GArray *find_unread(const transactions *self, const list *l)
{
    GArray *all = g_array_new(FALSE, FALSE, sizeof(unread_append));
    guint reader = UINT32_MAX, writer = UINT32_MAX;
    for (guint i = 0; i < l->parts->len; i++) {
        const part *p = PART(self, g_array_index(l->parts, guint, i));
        const transaction *t = TRANSACTION(self, p->transaction);
        const bool is_new = l->longest ? is_unread(self, l, p) : p->value != 0 && t->is_committed;
        reader = p->has_result ? p->transaction : reader;
        if (is_new && p->transaction != writer) {
            writer = p->transaction;
            const unread_append new = {writer, p->key, t->end ? t->end : UINT64_MAX,
                                       reader == writer};
            g_array_append_val(all, new);
        }
    }
    g_array_sort(all, by_probable_order);
    return all;
}

static void report_lost_update(transactions *self, const unread_append *first,
                               const unread_append *second)
{
    const transaction *a = TRANSACTION(self, first->transaction),
                      *b = TRANSACTION(self, second->transaction);
    self->wrong = (finding){.verdict = VERDICT_VIOLATED, .record = b->end, .at = b->end_at};
    self->wrong.reason =
        g_strdup_printf("lost-update: T1 and T2 append to list %" PRId64
                        ", and each reads it without the value of "
                        "the other (T1: node %" PRIu32 " at %s, T2: node %" PRIu32 " at %s)",
                        first->key, a->node, duration_format(a->begin_at).text, b->node,
                        duration_format(b->begin_at).text);
}

/* A transaction that has read the list comes before all others with an unread value. */
static void order_after_reader(transactions *self, const GArray *all)
{
    const unread_append *unread = (const void *)all->data;
    for (guint i = 1; i < all->len && unread[0].has_read_list && goes_on(self); i++) {
        if (unread[i].has_read_list) {
            report_lost_update(self, &unread[0], &unread[i]);
        }
        dependencies_add(&self->dependencies, unread[0].transaction, unread[i].transaction, WW,
                         unread[i].key);
    }
}

static bool has_cycle(const transactions *self, unsigned kinds)
{
    GArray *cycle = find_cycle(self, kinds);
    if (cycle) {
        g_array_free(cycle, TRUE);
    }
    return cycle != NULL;
}

/* `lists`: the results of find_unread(). */
static bool fits_probable_order(transactions *self, const GPtrArray *lists, unsigned kinds)
{
    const guint known = self->dependencies.all->len;
    for (guint i = 0; i < lists->len; i++) {
        const GArray *all = lists->pdata[i];
        const unread_append *unread = (const void *)all->data;
        for (guint k = 1; k < all->len; k++) {
            dependencies_add(&self->dependencies, unread[k - 1].transaction, unread[k].transaction,
                             WW, unread[k].key);
        }
    }
    const bool fits = !has_cycle(self, kinds);
    dependencies_keep(&self->dependencies, known);
    return fits;
}

/* Two transactions in one of the results of find_unread(); first < second. */
typedef struct unread_pair {
    guint list, first, second;
} unread_pair;

/* Tries both orders of this pair and of all later ones. That can take exponential time, so it gives
 * up if *tries is 0. */
static bool find_order(transactions *self, const GPtrArray *lists, unread_pair p, unsigned kinds,
                       guint *tries)
{
    if (p.list == lists->len) {
        return true;
    }
    const GArray *all = lists->pdata[p.list];
    const unread_append *unread = (const void *)all->data;
    const unread_pair next = p.first + 1 < p.second ? (unread_pair){p.list, p.first + 1, p.second}
                             : p.second + 1 < all->len ? (unread_pair){p.list, 0, p.second + 1}
                                                       : (unread_pair){p.list + 1, 0, 1};
    const guint known = self->dependencies.all->len;
    const guint pair[] = {unread[p.first].transaction, unread[p.second].transaction};
    bool is_found = false;
    for (int i = 0; i < 2 && !is_found && *tries > 0; i++) {
        --*tries;
        dependencies_add(&self->dependencies, pair[i], pair[1 - i], WW, unread->key);
        is_found = !has_cycle(self, kinds) && find_order(self, lists, next, kinds, tries);
        dependencies_keep(&self->dependencies, known);
    }
    return is_found;
}

static void search_orders(transactions *self, const GPtrArray *lists, unsigned kinds)
{
    enum { EFFORT_MAX = 4000000, TRIES_MAX = 2000 };
    const dependencies *d = &self->dependencies;
    guint tries = MIN(EFFORT_MAX / (d->all->len + d->first->len), (guint)TRIES_MAX);
    if (find_order(self, lists, (unread_pair){0, 0, 1}, kinds, &tries)) {
        return;
    }
    const transaction *last = nth_ended(self, self->history.ended->len - 1);
    self->wrong =
        tries > 0
            ? (finding){VERDICT_VIOLATED, last->end, last->end_at,
                        g_strdup("transactions that append to the same list must overlap, in every "
                                 "order of the appends that no read shows")}
            : (finding){.verdict = VERDICT_INCONCLUSIVE,
                        .reason = g_strdup("no read shows the order of some appends, and they have "
                                           "too many possible orders")};
}

static void check_unread(transactions *self, GHashTable *by_key, unsigned kinds)
{
    GPtrArray *lists = g_ptr_array_new_with_free_func((GDestroyNotify)g_array_unref);
    for (guint i = 0; i < self->history.parts->len && goes_on(self); i++) {
        const list *l = g_hash_table_lookup(by_key, &PART(self, i)->key);
        GArray *all = g_array_index(l->parts, guint, 0) == i ? find_unread(self, l) : NULL;
        if (all && all->len > 1) {
            order_after_reader(self, all);
            g_ptr_array_add(lists, all);
        } else if (all) {
            g_array_unref(all);
        }
    }
    if (lists->len > 0 && goes_on(self)) {
        check_cycles(self, kinds);
    }
    /* A serializable history has snapshot isolation, too. */
    if (lists->len > 0 && goes_on(self) && has_cycle(self, WW | WR | RW) &&
        !fits_probable_order(self, lists, kinds)) {
        search_orders(self, lists, kinds);
    }
    g_ptr_array_free(lists, TRUE);
}

/* ----------------------------------------------------------------------------------- judging */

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

/* After check_list(), which finds the transactions that only a read shows as committed. */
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
    bool has_read = false;
    GHashTable *writers = find_writers(self), *lists = find_lists(self);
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
    dependencies_init(&self->dependencies, self->history.all->len);
    for (guint i = 0; i < self->history.parts->len && goes_on(self); i++) {
        const list *l = g_hash_table_lookup(lists, &PART(self, i)->key);
        if (l->longest == PART(self, i)) {
            depend_on_list(self, writers, l);
        }
    }
    if (kinds & RT && goes_on(self)) {
        depend_on_time(self);
    }
    const unsigned rounds = kinds & RT ? 2 : 1; /* without real time, and then with it */
    for (unsigned k = 0; k < rounds * G_N_ELEMENTS(worst_first) && goes_on(self); k++) {
        bool in_time = k >= G_N_ELEMENTS(worst_first);
        check_cycles(self,
                     (worst_first[k % G_N_ELEMENTS(worst_first)] | (in_time ? RT : 0)) & kinds);
    }
    if (kinds & ALLOWS_RW_PAIRS) {
        check_unread(self, lists, kinds);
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
    {                                                                                              \
        .name = its_name, .subject = "completed read, or no committed append",                     \
        .statement = its_statement, .detail = its_detail,                                          \
        .reference = "A. Adya, \"Weak consistency\", PhD thesis, MIT, 1999",                       \
        .operations = &of_transactions, .make = make, .on_record = on_record,                      \
        .records = RECORDS(RECORD_CRASH) | RECORDS(RECORD_REQUEST) | RECORDS(RECORD_INDICATION),   \
        .tie_records = INSTANT_RECORDS | CAUSE_RECORDS, .judge = its_judge, .destroy = destroy,    \
        .allows_later_writes = !(in_real_time), .uses_real_time = (in_real_time)                   \
    }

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
