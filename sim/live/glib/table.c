/* Hash tables, trees and queues. A tree is a sorted array: the simulator's trees are small. */
#include <glib.h>

typedef struct entry {
    struct entry *next; /* first, so that the address of a link is that of an entry or a bucket */
    gpointer key, value;
} entry;

struct GHashTable {
    entry **buckets;
    guint bucket_count, count; /* bucket_count: a power of 2 */
    GHashFunc hash;
    GEqualFunc equal;
    GDestroyNotify free_key, free_value;
};

/* -------------------------------------------------------------------------------------- keys */

guint g_str_hash(gconstpointer text)
{
    guint hash = 5381;
    for (const signed char *c = text; *c; c++) {
        hash = hash * 33 + (guint)*c;
    }
    return hash;
}

gboolean g_str_equal(gconstpointer a, gconstpointer b)
{
    return strcmp(a, b) == 0;
}

gboolean g_int64_equal(gconstpointer a, gconstpointer b)
{
    return *(const gint64 *)a == *(const gint64 *)b;
}

/* ------------------------------------------------------------------------------------- tables */

GHashTable *g_hash_table_new_full(GHashFunc hash, GEqualFunc equal, GDestroyNotify free_key,
                                  GDestroyNotify free_value)
{
    GHashTable *t = g_new(GHashTable, 1);
    *t = (GHashTable){g_new0(entry *, 8), 8, 0, hash, equal, free_key, free_value};
    return t;
}

GHashTable *g_hash_table_new(GHashFunc hash, GEqualFunc equal)
{
    return g_hash_table_new_full(hash, equal, NULL, NULL);
}

static entry **bucket_of(const GHashTable *t, gconstpointer key)
{
    guint hash = (t->hash ? t->hash(key) : GPOINTER_TO_UINT(key)) * 0x9e3779b1u;
    return &t->buckets[(hash ^ hash >> 16) & (t->bucket_count - 1)];
}

static bool is_equal(const GHashTable *t, gconstpointer a, gconstpointer b)
{
    return t->equal ? t->equal(a, b) : a == b;
}

/* The link that leads to the entry of this key, or to NULL. */
static entry **find(const GHashTable *t, gconstpointer key)
{
    entry **link = bucket_of(t, key);
    while (*link && !is_equal(t, (*link)->key, key)) {
        link = &(*link)->next;
    }
    return link;
}

static void grow(GHashTable *t)
{
    entry **old = t->buckets;
    guint count = t->bucket_count;
    t->bucket_count *= 2;
    t->buckets = g_new0(entry *, t->bucket_count);
    for (guint i = 0; i < count; i++) {
        for (entry *e = old[i], *next; e; e = next) {
            entry **bucket = bucket_of(t, e->key);
            next = e->next;
            e->next = *bucket;
            *bucket = e;
        }
    }
    g_free(old);
}

static void drop(GDestroyNotify free_data, gpointer data)
{
    if (free_data) {
        free_data(data);
    }
}

/* If the key exists, `replaces` decides which of the two equal keys remains. */
static gboolean put(GHashTable *t, gpointer key, gpointer value, bool replaces)
{
    entry **link = find(t, key);
    if (*link) {
        entry *e = *link;
        drop(t->free_key, replaces ? e->key : key);
        drop(t->free_value, e->value);
        e->key = replaces ? key : e->key;
        e->value = value;
        return FALSE;
    }
    *link = g_new(entry, 1);
    **link = (entry){NULL, key, value};
    if (++t->count > t->bucket_count) {
        grow(t);
    }
    return TRUE;
}

gboolean g_hash_table_insert(GHashTable *t, gpointer key, gpointer value)
{
    return put(t, key, value, false);
}

gboolean g_hash_table_replace(GHashTable *t, gpointer key, gpointer value)
{
    return put(t, key, value, true);
}

gboolean g_hash_table_add(GHashTable *t, gpointer key)
{
    return put(t, key, key, true);
}

gpointer g_hash_table_lookup(GHashTable *t, gconstpointer key)
{
    const entry *e = *find(t, key);
    return e ? e->value : NULL;
}

gboolean g_hash_table_contains(GHashTable *t, gconstpointer key)
{
    return *find(t, key) != NULL;
}

guint g_hash_table_size(GHashTable *t)
{
    return t->count;
}

static void remove_at(GHashTable *t, entry **link)
{
    entry *e = *link;
    *link = e->next;
    t->count--;
    drop(t->free_key, e->key);
    drop(t->free_value, e->value);
    g_free(e);
}

gboolean g_hash_table_remove(GHashTable *t, gconstpointer key)
{
    entry **link = find(t, key);
    if (*link == NULL) {
        return FALSE;
    }
    remove_at(t, link);
    return TRUE;
}

void g_hash_table_destroy(GHashTable *t)
{
    for (guint i = 0; i < t->bucket_count; i++) {
        while (t->buckets[i]) {
            remove_at(t, &t->buckets[i]);
        }
    }
    g_free(t->buckets);
    g_free(t);
}

void g_hash_table_iter_init(GHashTableIter *iter, GHashTable *t)
{
    *iter = (GHashTableIter){t, (void **)t->buckets, 0, TRUE};
}

gboolean g_hash_table_iter_next(GHashTableIter *iter, gpointer *key, gpointer *value)
{
    GHashTable *t = iter->table;
    entry **link = (entry **)iter->link;
    if (!iter->is_before) {
        link = &(*link)->next;
    }
    while (*link == NULL && ++iter->bucket < t->bucket_count) {
        link = &t->buckets[iter->bucket];
    }
    iter->link = (void **)link;
    iter->is_before = *link == NULL;
    if (*link == NULL) {
        return FALSE;
    }
    if (key) {
        *key = (*link)->key;
    }
    if (value) {
        *value = (*link)->value;
    }
    return TRUE;
}

gpointer *g_hash_table_get_keys_as_array(GHashTable *t, guint *count)
{
    gpointer *keys = g_new(gpointer, t->count + 1);
    GHashTableIter all;
    guint i = 0;
    g_hash_table_iter_init(&all, t);
    while (g_hash_table_iter_next(&all, &keys[i], NULL)) {
        i++;
    }
    keys[i] = NULL;
    if (count) {
        *count = i;
    }
    return keys;
}

void g_hash_table_iter_remove(GHashTableIter *iter)
{
    remove_at(iter->table, (entry **)iter->link);
    iter->is_before = TRUE; /* the link already leads to the next entry */
}

guint g_hash_table_foreach_remove(GHashTable *t, GHRFunc is_removed, gpointer context)
{
    GHashTableIter all;
    gpointer key, value;
    guint before = t->count;
    g_hash_table_iter_init(&all, t);
    while (g_hash_table_iter_next(&all, &key, &value)) {
        if (is_removed(key, value, context)) {
            g_hash_table_iter_remove(&all);
        }
    }
    return before - t->count;
}

/* -------------------------------------------------------------------------------------- trees */

struct GTree {
    GArray *entries; /* entry, without its `next` */
    GCompareDataFunc compare;
    gpointer context;
    GDestroyNotify free_key, free_value;
};

GTree *g_tree_new_full(GCompareDataFunc compare, gpointer context, GDestroyNotify free_key,
                       GDestroyNotify free_value)
{
    GTree *t = g_new(GTree, 1);
    GArray *entries = g_array_new(FALSE, FALSE, sizeof(entry));
    *t = (GTree){entries, compare, context, free_key, free_value};
    return t;
}

/* Index of the first entry whose key is not smaller. */
static guint tree_index(const GTree *t, gconstpointer key, bool *is_found)
{
    guint from = 0, until = t->entries->len;
    *is_found = false;
    while (from < until) {
        guint middle = from + (until - from) / 2;
        gint order = t->compare(key, g_array_index(t->entries, entry, middle).key, t->context);
        if (order == 0) {
            *is_found = true;
            return middle;
        }
        from = order > 0 ? middle + 1 : from;
        until = order > 0 ? until : middle;
    }
    return from;
}

gpointer g_tree_lookup(GTree *t, gconstpointer key)
{
    bool is_found;
    guint index = tree_index(t, key, &is_found);
    return is_found ? g_array_index(t->entries, entry, index).value : NULL;
}

void g_tree_insert(GTree *t, gpointer key, gpointer value)
{
    bool is_found;
    guint index = tree_index(t, key, &is_found);
    if (is_found) {
        entry *e = &g_array_index(t->entries, entry, index);
        drop(t->free_key, key);
        drop(t->free_value, e->value);
        e->value = value;
        return;
    }
    g_array_set_size(t->entries, t->entries->len + 1);
    entry *e = &g_array_index(t->entries, entry, index);
    memmove(e + 1, e, (t->entries->len - 1 - index) * sizeof *e);
    *e = (entry){NULL, key, value};
}

void g_tree_foreach(GTree *t, GTraverseFunc visit, gpointer context)
{
    for (guint i = 0; i < t->entries->len; i++) {
        const entry *e = &g_array_index(t->entries, entry, i);
        if (visit(e->key, e->value, context)) {
            return;
        }
    }
}

void g_tree_destroy(GTree *t)
{
    for (guint i = 0; i < t->entries->len; i++) {
        const entry *e = &g_array_index(t->entries, entry, i);
        drop(t->free_key, e->key);
        drop(t->free_value, e->value);
    }
    g_array_free(t->entries, TRUE);
    g_free(t);
}

/* ------------------------------------------------------------------------------------- queues */

GQueue *g_queue_new(void)
{
    return g_new0(GQueue, 1);
}

static void push(GQueue *q, gpointer data, bool at_head)
{
    GList *link = g_new(GList, 1);
    *link = (GList){data, at_head ? q->head : NULL, at_head ? NULL : q->tail};
    if (q->length++ == 0) {
        q->head = q->tail = link;
    } else if (at_head) {
        q->head->prev = link;
        q->head = link;
    } else {
        q->tail->next = link;
        q->tail = link;
    }
}

void g_queue_push_head(GQueue *q, gpointer data)
{
    push(q, data, true);
}

void g_queue_push_tail(GQueue *q, gpointer data)
{
    push(q, data, false);
}

gpointer g_queue_peek_head(GQueue *q)
{
    return q->head ? q->head->data : NULL;
}

void g_queue_delete_link(GQueue *q, GList *link)
{
    *(link->prev ? &link->prev->next : &q->head) = link->next;
    *(link->next ? &link->next->prev : &q->tail) = link->prev;
    q->length--;
    g_free(link);
}

gpointer g_queue_pop_head(GQueue *q)
{
    gpointer data = g_queue_peek_head(q);
    if (q->head) {
        g_queue_delete_link(q, q->head);
    }
    return data;
}

void g_queue_clear_full(GQueue *q, GDestroyNotify free_data)
{
    while (q->length > 0) {
        drop(free_data, g_queue_pop_head(q));
    }
}

void g_queue_free_full(GQueue *q, GDestroyNotify free_data)
{
    g_queue_clear_full(q, free_data);
    g_free(q);
}
