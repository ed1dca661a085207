/* The dependencies between transactions (see transactions.c), and the words for their cycles. */
#include "check/transactions_internal.h"

/* ----------------------------------------------------------------------------- dependencies */

/* The transaction that has appended value number `index` to the list that was read. */
static guint appender(const transactions *self, GHashTable *writers, const part *read, guint index)
{
    guint writer = transactions_writer(writers, read->key, VALUE(self, read->first + index));
    return PART(self, writer - 1)->transaction;
}

bool transactions_is_unread(const transactions *self, const list *l, const part *p)
{
    return p->value != 0 && TRANSACTION(self, p->transaction)->is_committed &&
           !transactions_has_read(self, l->longest, l->longest->length, p->value);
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
        } else if (transactions_is_unread(self, l, p)) {
            dependencies_add(&self->dependencies, others, current, RW, p->key);
        }
    }
}

void transactions_depend_on_list(transactions *self, GHashTable *writers, const list *l)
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
        if (all->length > 0 && transactions_is_unread(self, l, p)) {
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
void transactions_depend_on_time(transactions *self)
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
    guint missed = 0, demanded = 0;
    for (guint i = 0; i < cycle->len; i++) {
        unsigned kind = g_array_index(cycle, dependency, i).kind;
        kinds |= kind;
        missed += kind == RW;
        demanded += kind == WW_DEMANDED;
    }
    if (missed == 0 && demanded > 0) { /* no read shows these orders, but each has missed a value */
        return "G-single";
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
    } else if (d->kind == WW_DEMANDED) {
        g_string_append_printf(text,
                               "T%u must commit before T%u, because both append to list %" PRId64
                               " and T%u reads it without the other value",
                               number, next, d->key, number);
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

void transactions_check_cycles(transactions *self, unsigned kinds)
{
    GArray *cycle = find_cycle(self, kinds);
    if (cycle) {
        report_cycle(self, cycle, kinds);
        g_array_free(cycle, TRUE);
    }
}

bool transactions_have_cycle(const transactions *self, unsigned kinds)
{
    GArray *cycle = find_cycle(self, kinds);
    if (cycle) {
        g_array_free(cycle, TRUE);
    }
    return cycle != NULL;
}
