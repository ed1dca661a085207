/* Entries have a fixed size; the arguments are in one block of bytes. Each list contains indices of
 * entries. */
#include "script/history.h"

#include "plugin/plugin.h"

#include <string.h>

/* After this, memory would run out before the run ends. */
enum { ENTRIES_MAX = 1 << 23, BYTES_MAX = 1 << 28 };

/* An operation of one component. */
typedef struct declared {
    const dasim_message *message; /* NULL: there is none, or clients do not hear it */
    uint32_t list;
} declared;

struct history {
    declared declared[STACK_MAX][2][OPERATIONS_MAX]; /* [component][is request][operation] */
    GArray *entries;                                 /* operation_entry */
    GPtrArray *names;                                /* of the lists from 1 on, NULL-ended */
    GPtrArray *lists;                                /* GArray of uint32_t, from list 1 on */
    GPtrArray *fields;                               /* names, NULL-ended */
    GByteArray *bytes;
    uint64_t last; /* number of the last record */
    bool is_full;
};

static void free_list(void *list)
{
    g_array_free(list, TRUE);
}

/* Adds a name to a list that ends with NULL. */
static void add_name(GPtrArray *names, const char *name)
{
    names->pdata[names->len - 1] = (char *)(uintptr_t)name;
    g_ptr_array_add(names, NULL);
}

static GPtrArray *new_names(void)
{
    GPtrArray *names = g_ptr_array_new();
    g_ptr_array_add(names, NULL);
    return names;
}

static uint32_t list_of(history *h, const char *name)
{
    uint32_t list = history_find(h, name);
    if (list == HISTORY_NONE) {
        add_name(h->names, name);
        g_ptr_array_add(h->lists, g_array_new(FALSE, FALSE, sizeof(uint32_t)));
        list = h->lists->len;
    }
    return list;
}

static void declare(history *h, const world *w, uint32_t component, GHashTable *known_fields)
{
    const dasim_algorithm *a = world_config_of(w)->stack[component].algorithm;
    for (int is_request = 0; is_request < 2; is_request++) {
        for (uint32_t op = 0; op < OPERATIONS_MAX; op++) {
            const dasim_message *message = operation_of(a, is_request, op);
            if (message == NULL) {
                continue;
            }
            h->declared[component][is_request][op] = (declared){message, list_of(h, message->name)};
            for (const dasim_field *field = message->fields; field && field->name; field++) {
                if (g_hash_table_add(known_fields, (char *)(uintptr_t)field->name)) {
                    add_name(h->fields, field->name);
                }
            }
        }
    }
}

history *history_new(const world *w)
{
    history *h = g_new0(history, 1);
    h->entries = g_array_new(FALSE, FALSE, sizeof(operation_entry));
    h->names = new_names();
    h->fields = new_names();
    h->lists = g_ptr_array_new_with_free_func(free_list);
    h->bytes = g_byte_array_new();
    GHashTable *known_fields = g_hash_table_new(g_str_hash, g_str_equal);
    for (uint32_t i = world_config_of(w)->stack_size; i-- > 0;) {
        if (world_is_heard(w, i)) {
            declare(h, w, i, known_fields);
        }
    }
    g_hash_table_destroy(known_fields);
    return h;
}

void history_free(history *h)
{
    if (h) {
        g_array_free(h->entries, TRUE);
        g_ptr_array_free(h->names, TRUE);
        g_ptr_array_free(h->fields, TRUE);
        g_ptr_array_free(h->lists, TRUE);
        g_byte_array_free(h->bytes, TRUE);
        g_free(h);
    }
}

void history_add(history *h, const record *r)
{
    bool is_request = r->kind == RECORD_REQUEST;
    if ((!is_request && r->kind != RECORD_INDICATION) || r->number <= h->last ||
        r->type >= OPERATIONS_MAX) {
        return;
    }
    const declared *of = &h->declared[r->component][is_request][r->type];
    h->last = r->number;
    if (of->message == NULL) {
        return;
    }
    if (h->entries->len == ENTRIES_MAX || r->size > BYTES_MAX - h->bytes->len) {
        h->is_full = true;
        return;
    }
    operation_entry entry = {r->number, r->at,    h->bytes->len, r->node,
                             r->size,   of->list, of->message};
    uint32_t index = h->entries->len;
    g_array_append_val(h->entries, entry);
    g_array_append_val((GArray *)h->lists->pdata[of->list - 1], index);
    if (r->size > 0) {
        g_byte_array_append(h->bytes, r->body, r->size);
    }
}

bool history_is_complete(const history *h)
{
    return !h->is_full;
}

uint32_t history_find(const history *h, const char *name)
{
    for (uint32_t i = 0; h->names->pdata[i]; i++) {
        if (strcmp(h->names->pdata[i], name) == 0) {
            return i + 1;
        }
    }
    return HISTORY_NONE;
}

const char *const *history_names(const history *h)
{
    return (const char *const *)h->names->pdata;
}

uint32_t history_count(const history *h, uint32_t list)
{
    return list == HISTORY_ALL ? h->entries->len : ((GArray *)h->lists->pdata[list - 1])->len;
}

uint32_t history_entry(const history *h, uint32_t list, uint32_t index)
{
    return list == HISTORY_ALL
               ? index
               : g_array_index((GArray *)h->lists->pdata[list - 1], uint32_t, index);
}

const operation_entry *history_at(const history *h, uint32_t entry)
{
    return &g_array_index(h->entries, operation_entry, entry);
}

const unsigned char *history_body(const history *h, const operation_entry *of)
{
    return h->bytes->data + of->body;
}

const char *const *history_fields(const history *h)
{
    return (const char *const *)h->fields->pdata;
}

bool history_list_has_field(const history *h, uint32_t list, const char *name)
{
    for (uint32_t i = 0; i < 2 * STACK_MAX; i++) {
        for (uint32_t op = 0; op < OPERATIONS_MAX; op++) {
            const declared *d = &h->declared[i / 2][i % 2][op];
            if (d->list == list && field_named(d->message->fields, name)) {
                return true;
            }
        }
    }
    return false;
}
