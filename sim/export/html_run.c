/*
 * Each selected record becomes a few numbers. Most are differences to the previous record, because
 * small numbers need fewer bytes. Records that are not selected also begin or end intervals, which
 * the page shows at the last selected record before them. Their changes of nodes appear with the
 * next selected record, so that the states after each record are those of the whole run. The page
 * has only the last of these changes for each value, and only the intervals that it can show. So
 * its size does not grow with the rest of the run.
 */
#include "export/html_internal.h"

#include "base/map.h"
#include "observe/changes.h"
#include "observe/names.h"
#include "observe/notes.h"
#include "plugin/plugin.h"

#include <inttypes.h>
#include <string.h>

/* Consecutive records that are in the page. */
typedef struct kept_range {
    uint64_t first;        /* number of the first record */
    uint32_t index, count; /* its index in the page; number of records */
} kept_range;

typedef struct new_value {
    uint64_t record; /* whose handling has set it */
    int64_t value;
    uint32_t node, slot;
} new_value;

typedef struct html_collector {
    changes *changes;
    GArray *pending; /* new_value, those that appear with the next record of the page */
    map *places;     /* node and slot -> index in `pending` + 1 */
    intervals *intervals;
    GArray *ended;     /* interval, those that the page cannot draw from records */
    GHashTable *known; /* key of an html_what -> its index in `what` + 1 */
    GArray *ranges;    /* kept_range, ascending */
    int64_t *skew;     /* by node: local minus simulated time at its last record */
    GString *text;
    uint64_t last_number, last_index;
    int64_t last_at;
    uint64_t last_key;
    uint32_t last_what;
} html_collector;

static void put(html_run *h, html_column column, uint64_t value)
{
    put_number(&h->columns[column], value);
}

/* ------------------------------------------------------------------------------------ indices */

static void note_kept(html_run *h, uint64_t number)
{
    GArray *ranges = h->collector->ranges;
    kept_range *last = ranges->len > 0 ? &g_array_index(ranges, kept_range, ranges->len - 1) : NULL;
    if (last && last->first + last->count == number) {
        last->count++;
    } else {
        kept_range new = {number, (uint32_t)h->kept, 1};
        g_array_append_val(ranges, new);
    }
}

/* The number of records in the page that precede this record. */
static uint32_t kept_before(const html_run *h, uint64_t number)
{
    const GArray *ranges = h->collector->ranges;
    uint32_t kept = 0;
    for (guint low = 0, high = ranges->len; low < high;) {
        guint middle = low + (high - low) / 2;
        const kept_range *range = &g_array_index(ranges, kept_range, middle);
        if (range->first < number) {
            kept = range->index + (uint32_t)MIN(number - range->first, range->count);
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return kept;
}

static bool was_kept(const html_run *h, uint64_t number)
{
    return kept_before(h, number + 1) > kept_before(h, number);
}

/* Index of a record in the page, or of the last record before it that is there; 0 if none is. */
static uint64_t index_of(const html_run *h, uint64_t number)
{
    uint32_t kept = kept_before(h, number);
    return was_kept(h, number) || kept == 0 ? kept : kept - 1;
}

/* ------------------------------------------------------------------------------------- what */

/* The declaration of a message, a request or an indication; NULL: the record is about none. */
static const dasim_message *message_of(const world *w, const record *r)
{
    if (record_component_name(w, r) == NULL) {
        return NULL;
    }
    const dasim_algorithm *a = world_config_of(w)->stack[r->component].algorithm;
    if (r->kind == RECORD_REQUEST || r->kind == RECORD_INDICATION) {
        return operation_of(a, r->kind == RECORD_REQUEST, r->type);
    }
    bool is_message = r->kind == RECORD_SEND || r->kind == RECORD_RECEIVE || r->kind == RECORD_LOST;
    for (uint32_t i = 0; is_message && a->messages && a->messages[i].name; i++) {
        if (i == r->type) {
            return &a->messages[i];
        }
    }
    return NULL;
}

/* The type of a note is its process. That of the others is for example a line of source code. */
static bool has_type(const record *r)
{
    return r->kind != RECORD_CHECK && r->kind != RECORD_SLOW && r->kind != RECORD_CLOCK;
}

static uint32_t what_of(html_run *h, const world *w, const record *r)
{
    html_collector *c = h->collector;
    uint32_t type = has_type(r) ? r->type : 0;
    uint8_t reason = (uint8_t)record_shown_reason(r);
    uint64_t key =
        (uint64_t)type << 32 | (uint64_t)r->kind << 16 | (uint64_t)r->component << 8 | reason;
    route_hop hop = record_has_hop(r) ? r->hop : (route_hop){0};
    /* The type of a message has 16 bits, and the ID of a node on a route has 12. */
    key ^=
        (uint64_t)hop.from << 52 | (uint64_t)(hop.to >> 8) << 48 | (uint64_t)(hop.to & 255) << 24;
    if (key == c->last_key) {
        return c->last_what;
    }
    guint index = GPOINTER_TO_UINT(g_hash_table_lookup(c->known, &key));
    if (index == 0) {
        const dasim_message *message = message_of(w, r);
        html_what what = {.type = type,
                          .kind = r->kind,
                          .component = r->component,
                          .reason = reason,
                          .hop = hop,
                          .name = record_type_name(w, r),
                          .words = message ? message->help : NULL,
                          .has_component = record_component_name(w, r) != NULL,
                          .token = message && message->token};
        g_array_append_val(h->what, what);
        index = h->what->len;
        g_hash_table_insert(c->known, g_memdup2(&key, sizeof key), GUINT_TO_POINTER(index));
    }
    c->last_key = key;
    c->last_what = index - 1;
    return index - 1;
}

/* ---------------------------------------------------------------------------------- columns */

static void put_body(html_run *h, const world *w, const record *r)
{
    GString *text = h->collector->text;
    bool arrived = r->kind == RECORD_RECEIVE || r->kind == RECORD_LOST;
    if (r->size == 0) {
        put(h, COLUMN_BODY, 0);
        return;
    }
    bool differs = r->reason == REASON_CORRUPT || r->reason == REASON_CHANGED;
    if (arrived && !differs && was_kept(h, r->cause)) {
        put(h, COLUMN_BODY, 1);
        return;
    }
    g_string_truncate(text, 0);
    if (r->kind == RECORD_LINKS) { /* the page draws the groups, so it needs all of them */
        record_append_json(w, r, text);
    } else if (r->kind == RECORD_CHECK) {
        record_append_failure(r, text);
    } else {
        record_append_body(w, r, text);
    }
    put(h, COLUMN_BODY, text->len + 2);
    put_bytes(&h->columns[COLUMN_TEXT], text->str, text->len);
}

static void put_record(html_run *h, const world *w, const record *r)
{
    html_collector *c = h->collector;
    put(h, COLUMN_NUMBER, r->number - c->last_number);
    put(h, COLUMN_AT, (uint64_t)(r->at - c->last_at));
    put(h, COLUMN_WHAT, what_of(h, w, r));
    put(h, COLUMN_NODE, (uint32_t)(r->node + 1));
    put(h, COLUMN_PEER, (uint32_t)(r->peer + 1));
    put(h, COLUMN_CAUSE, r->cause ? r->number - r->cause : 0);
    put_body(h, w, r);
    int64_t skew = r->local - r->at;
    put_signed(&h->columns[COLUMN_SKEW], r->node == NOBODY ? 0 : skew - c->skew[r->node]);
    if (r->node != NOBODY) {
        c->skew[r->node] = skew;
    }
    c->last_number = r->number;
    c->last_at = r->at;
    note_kept(h, r->number);
    h->kept++;
}

static void put_value(html_run *h, const new_value *next)
{
    html_collector *c = h->collector;
    uint64_t index = kept_before(h, next->record);
    put(h, COLUMN_CHANGE_PLACE, (index - c->last_index) * 2 + (was_kept(h, next->record) ? 0 : 1));
    put(h, COLUMN_CHANGE_NODE, next->node);
    put(h, COLUMN_CHANGE_SLOT, next->slot);
    put_signed(&h->columns[COLUMN_CHANGE_VALUE], next->value);
    c->last_index = index;
    h->changed++;
}

static void postpone_value(html_collector *c, const new_value *next)
{
    int64_t *place = map_at(c->places, (uint64_t)next->node << 32 | next->slot);
    if (*place == 0) {
        g_array_set_size(c->pending, c->pending->len + 1);
        *place = c->pending->len;
    }
    g_array_index(c->pending, new_value, *place - 1) = *next;
}

static int compare_values(const void *first, const void *second)
{
    const new_value *a = first, *b = second;
    if (a->record != b->record) {
        return a->record < b->record ? -1 : 1;
    }
    return (a->slot > b->slot) - (a->slot < b->slot);
}

static void put_pending_values(html_run *h)
{
    html_collector *c = h->collector;
    if (c->pending->len == 0) {
        return;
    }
    g_array_sort(c->pending, compare_values);
    for (guint i = 0; i < c->pending->len; i++) {
        put_value(h, &g_array_index(c->pending, new_value, i));
    }
    g_array_set_size(c->pending, 0);
    map_clear(c->places);
}

static void put_changes(html_run *h, const change *all, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        const new_value next = {all[i].record, all[i].new, all[i].node, (uint32_t)all[i].slot};
        if (next.record > h->collector->last_number) {
            postpone_value(h->collector, &next);
        } else {
            put_value(h, &next);
        }
    }
}

/* The page also has faults outside the selected time, and shows the intervals that last then. */
static bool can_show(const html_run *h, const interval *span)
{
    return (span->from <= h->until && span->to >= h->from) ||
           span->first <= h->collector->last_number;
}

static void on_interval(void *self, const interval *ended)
{
    html_run *h = self;
    if (html_span_kind(ended->kind) >= 0 && can_show(h, ended)) {
        g_array_append_vals(h->collector->ended, ended, 1);
    }
}

static void put_spans(html_run *h, int64_t now)
{
    html_collector *c = h->collector;
    uint64_t last_from = 0;
    int64_t last_at = 0;
    intervals_end(c->intervals, now);
    g_array_sort(c->ended, interval_compare);
    for (guint i = 0; i < c->ended->len; i++) {
        const interval *span = &g_array_index(c->ended, interval, i);
        uint64_t from = index_of(h, span->first), to = span->last ? index_of(h, span->last) : 0;
        put(h, COLUMN_SPAN_KIND, (uint64_t)html_span_kind(span->kind));
        put(h, COLUMN_SPAN_NODE, span->node);
        put_signed(&h->columns[COLUMN_SPAN_CLIENT], span->client);
        put(h, COLUMN_SPAN_RESOURCE, span->resource);
        put(h, COLUMN_SPAN_READS, interval_is_shared_hold(span));
        put_signed(&h->columns[COLUMN_SPAN_FROM], (int64_t)(from - last_from));
        put(h, COLUMN_SPAN_TO, span->last ? to - from + 1 : 0);
        put_signed(&h->columns[COLUMN_SPAN_FROM_AT], span->from - last_at);
        put(h, COLUMN_SPAN_TO_AT, (uint64_t)(span->to - span->from));
        last_from = from;
        last_at = span->from;
    }
    h->spans = c->ended->len;
}

/* ----------------------------------------------------------------------------------- public */

html_run *html_run_new(const world *w, const export_about *about)
{
    html_run *h = g_new0(html_run, 1);
    html_collector *c = h->collector = g_new0(html_collector, 1);
    h->what = g_array_new(FALSE, FALSE, sizeof(html_what));
    h->scenario = g_strdup(about->scenario);
    h->question = g_strdup(about->question);
    h->settings = g_strdup(about->settings);
    h->replaces_module = about->replaces_module;
    h->seed = about->seed;
    h->has_states = !about->without_state;
    h->from = about->window->from;
    h->until = about->window->until;
    h->lacks_types = about->window->types && about->window->types->len > 0;
    h->files = g_string_new(NULL);
    html_describe_files(h->files, about);
    html_describe_network(h->files, about, w);
    h->about = g_string_new(NULL);
    c->changes = about->without_state ? NULL : changes_new(w);
    c->pending = g_array_new(FALSE, FALSE, sizeof(new_value));
    c->places = map_new();
    c->intervals = intervals_new(w, on_interval, h);
    intervals_pair_answers(c->intervals, w);
    c->ended = g_array_new(FALSE, FALSE, sizeof(interval));
    c->known = g_hash_table_new_full(int64_hash, g_int64_equal, g_free, NULL);
    c->ranges = g_array_new(FALSE, FALSE, sizeof(kept_range));
    c->skew = g_new0(int64_t, world_nodes(w));
    c->text = g_string_new(NULL);
    c->last_key = UINT64_MAX;
    return h;
}

/* Faults are always in the page, because one that began earlier can last into the selected time. */
static bool is_fault(const record *r)
{
    return r->kind == RECORD_CRASH || r->kind == RECORD_PAUSE || r->kind == RECORD_RESUME ||
           r->kind == RECORD_LINKS || r->kind == RECORD_CLOCK || r->kind == RECORD_SLOW ||
           (r->kind == RECORD_BOOT && r->at > 0) || notes_is_about_disk(r) || notes_is_kill(r);
}

void html_run_record(html_run *h, const world *w, const record *r, bool selected)
{
    html_collector *c = h->collector;
    size_t count;
    selected |= is_fault(r);
    if (c->changes) {
        const change *found = changes_record(c->changes, w, r, &count);
        put_changes(h, found, count);
        intervals_follow_roles(c->intervals, w, r);
    }
    intervals_record(c->intervals, r);
    if (selected) {
        put_pending_values(h);
        put_record(h, w, r);
    }
}

static void free_collector(html_collector *c)
{
    changes_free(c->changes);
    g_array_free(c->pending, TRUE);
    map_free(c->places);
    intervals_free(c->intervals);
    g_array_free(c->ended, TRUE);
    g_hash_table_destroy(c->known);
    g_array_free(c->ranges, TRUE);
    g_free(c->skew);
    g_string_free(c->text, TRUE);
    g_free(c);
}

void html_run_end(html_run *h, const world *w, const export_end *how)
{
    size_t count;
    if (h->collector->changes) {
        const change *found = changes_end(h->collector->changes, w, &count);
        put_changes(h, found, count);
        intervals_follow_roles(h->collector->intervals, w, NULL);
    }
    put_spans(h, how->ended_at);
    html_describe(h, w, how);
    free_collector(h->collector);
    h->collector = NULL;
}

uint64_t html_run_size(const html_run *h)
{
    uint64_t size = 0;
    for (uint32_t i = 0; i < COLUMNS; i++) {
        size += h->columns[i].size;
    }
    return size;
}

uint64_t html_run_memory(const html_run *h)
{
    const html_collector *c = h->collector;
    return html_run_size(h) + h->files->len + (uint64_t)c->ended->len * sizeof(interval) +
           (uint64_t)c->pending->len * sizeof(new_value) +
           (uint64_t)c->ranges->len * sizeof(kept_range);
}

const char *html_run_about(const html_run *h)
{
    return h->about->str;
}

unsigned char *html_run_columns(const html_run *h, size_t *size)
{
    unsigned char *bytes = g_malloc(html_run_size(h) + 1);
    *size = 0;
    for (uint32_t i = 0; i < COLUMNS; i++) {
        if (h->columns[i].size > 0) {
            memcpy(bytes + *size, h->columns[i].bytes, h->columns[i].size);
            *size += h->columns[i].size;
        }
    }
    return bytes;
}

void html_run_free(html_run *h)
{
    if (h == NULL) {
        return;
    }
    for (uint32_t i = 0; i < COLUMNS; i++) {
        blob_clear(&h->columns[i]);
    }
    if (h->collector) {
        free_collector(h->collector);
    }
    g_array_free(h->what, TRUE);
    g_free(h->scenario);
    g_free(h->question);
    g_free(h->settings);
    g_string_free(h->files, TRUE);
    g_string_free(h->about, TRUE);
    g_free(h);
}
