/*
 * Snapshot isolation demands that two transactions that append to one list do not overlap. So the
 * order of unread values matters, although no read shows it.
 */
#include "check/transactions_internal.h"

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
        const bool is_new =
            l->longest ? transactions_is_unread(self, l, p) : p->value != 0 && t->is_committed;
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
        dependencies_add(&self->dependencies, unread[0].transaction, unread[i].transaction,
                         WW_DEMANDED, unread[i].key);
    }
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
    const bool fits = !transactions_have_cycle(self, kinds);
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
        is_found =
            !transactions_have_cycle(self, kinds) && find_order(self, lists, next, kinds, tries);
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

void transactions_check_unread(transactions *self, GHashTable *by_key, unsigned kinds)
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
        transactions_check_cycles(self, kinds);
    }
    /* A serializable history has snapshot isolation, too. */
    if (lists->len > 0 && goes_on(self) && transactions_have_cycle(self, WW | WR | RW) &&
        !fits_probable_order(self, lists, kinds)) {
        search_orders(self, lists, kinds);
    }
    g_ptr_array_free(lists, TRUE);
}
