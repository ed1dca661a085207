/*
 * Trace events for Chrome's about:tracing and Perfetto (https://ui.perfetto.dev), as defined in
 * "Trace Event Format", Google, 2016. Each node is a thread. Waiting, holding, paused and crashed
 * are slices; each send and receive is a slice of 1 us, with an arrow ("flow") between them. A lost
 * message has no arrow. Notes and changes of links, clocks and speed are instant events. A second
 * process contains the counters.
 *
 * The slices themselves name their arrow (`bind_id`). Separate flow events would find a slice by
 * its time, which several records can share.
 *
 * The slices of a thread must be nested, but a node can hold several locks at overlapping times. A
 * slice that would end after the slice that encloses it, or lie too deep, goes to a lane: a further
 * thread of the node. A lane has one slice at a time, or several records of one instant.
 *
 * To limit the memory, a long run is nested and written in parts. A slice that is open at the end
 * of a part is divided there.
 */
#include "base/map.h"
#include "export/export.h"
#include "export/in_flight.h"
#include "export/lines.h"
#include "export/record_words.h"
#include "observe/intervals.h"
#include "observe/local_locks.h"
#include "observe/names.h"
#include "text/digits.h"
#include "text/escape.h"

#include <string.h>

enum { INSTANT = 1000 }; /* ns */
/* The names are written before --trace-limit is checked. Further threads have only a number. */
enum { NAMED_NODES = 4096 };
/* Perfetto confuses slices and their arrows if more than 255 are nested. */
enum { DEPTH_MAX = 250 };
enum { PART_MARKS = 100000 }; /* they fit into 8 MiB */
enum { MARK_SIZE = 98 };      /* bytes in the file, without the name */
enum { ARROW_SIZE = 34 };     /* further bytes of a slice at the end of an arrow */

/* A slice of a thread. */
typedef struct mark {
    uint32_t node, resource;
    uint32_t thread, depth; /* set by nest(); depth: the number of enclosing slices */
    int64_t from, to;
    uint64_t record;
    uint64_t message;   /* the SEND of the arrow that begins or ends here; 0: none */
    const char *name;   /* borrowed */
    const char *prefix; /* "send ", "waiting", ... */
    int32_t process;    /* of a lock within the node */
    bool is_instant, is_lock, is_local, is_shared;
} mark;

typedef struct lane {
    int64_t free_at; /* the end of its last slice */
    uint32_t index;  /* among the lanes of its node, from 0 */
} lane;

typedef struct chrome {
    lines out;
    GArray *marks;    /* mark: those of the present part */
    size_t marks_max; /* the part ends with the instant at which it has this number of marks */
    int64_t part_from, last_at; /* times: the beginning of the part; the last record */
    intervals *intervals;
    local_locks *locks;
    GHashTable *lock_names; /* by `resource`: the last name of a lock within a node, as JSON */
    map lane_threads;       /* node << 32 | index of the lane -> thread */
    uint32_t threads;       /* their number: first those of the nodes, then those of the lanes */
    const window *window;
    in_flight *messages;
    uint64_t marks_size; /* bytes of the file that `marks` will need, about */
    uint32_t nodes;
    bool many_locks, is_first;
} chrome;

/* ------------------------------------------------------------------------------------- events */

/* {"ph":"X","pid":1,"tid":3,"ts":1.000 */
static void open_event(chrome *c, char phase, int process, uint32_t thread, int64_t at)
{
    g_string_append(c->out.text, c->is_first ? "\n{\"ph\":\"" : ",\n{\"ph\":\"");
    c->is_first = false;
    g_string_append_c(c->out.text, phase);
    append_signed(c->out.text, "\",\"pid\":", process);
    append_unsigned(c->out.text, ",\"tid\":", thread + 1);
    g_string_append(c->out.text, ",\"ts\":");
    lines_microseconds(&c->out, at);
}

static void close_event(chrome *c)
{
    g_string_append_c(c->out.text, '}');
    lines_done(&c->out);
}

static void add_name(chrome *c, const char *kind, int process, uint32_t thread, const char *name)
{
    open_event(c, 'M', process, thread, 0);
    g_string_append_printf(c->out.text, ",\"name\":\"%s\",\"args\":{\"name\":", kind);
    append_json_string(c->out.text, name);
    g_string_append_c(c->out.text, '}');
    close_event(c);
}

static void name_thread(chrome *c, uint32_t thread, uint32_t node, const char *name)
{
    add_name(c, "thread_name", 1, thread, name);
    open_event(c, 'M', 1, thread, 0);
    g_string_append_printf(c->out.text,
                           ",\"name\":\"thread_sort_index\",\"args\":{\"sort_index\":%u}", node);
    close_event(c);
}

static void add_names(chrome *c, const export_about *about)
{
    add_name(c, "process_name", 1, 0, about->scenario);
    add_name(c, "process_name", 2, 0, "counters");
    for (uint32_t node = 0; node < MIN(c->nodes, NAMED_NODES); node++) {
        char name[16];
        g_snprintf(name, sizeof name, "n%" G_GUINT32_FORMAT, node);
        name_thread(c, node, node, name);
    }
}

static void count(void *self, int64_t at, uint64_t messages)
{
    chrome *c = self;
    open_event(c, 'C', 2, 0, at);
    g_string_append(c->out.text, ",\"name\":\"messages in flight\",\"args\":{\"messages\":");
    lines_number(&c->out, messages);
    g_string_append_c(c->out.text, '}');
    close_event(c);
}

/* ------------------------------------------------------------------------------------- records */

static void add_mark(chrome *c, mark m)
{
    c->marks_size += MARK_SIZE + strlen(m.prefix) + strlen(m.name) + (m.message ? ARROW_SIZE : 0);
    g_array_append_val(c->marks, m);
}

static bool is_drawn(const chrome *c, const interval *i)
{
    bool has_slice = i->kind == INTERVAL_WAITING || i->kind == INTERVAL_HOLDING ||
                     i->kind == INTERVAL_CRASHED || i->kind == INTERVAL_PAUSED ||
                     i->kind == INTERVAL_UNSTARTED;
    return has_slice && window_overlaps(c->window, i->from, i->to) &&
           window_has_node(c->window, i->node);
}

static uint64_t slice_size(const void *self, const interval *open)
{
    return is_drawn(self, open) ? MARK_SIZE + strlen(interval_name(open->kind)) : 0;
}

/* `lock`: the name of a lock within a node; NULL for other intervals. */
static void add_interval(void *self, const interval *ended, const char *lock)
{
    chrome *c = self;
    bool is_lock = ended->kind == INTERVAL_WAITING || ended->kind == INTERVAL_HOLDING;
    /* Earlier parts have the beginning of the interval, if it was reported as open. */
    int64_t from = ended->kind == INTERVAL_UNSTARTED ? ended->from : MAX(ended->from, c->part_from);
    if (from < ended->to && is_drawn(c, ended)) {
        mark m = {.node = ended->node,
                  .resource = ended->resource,
                  .from = from,
                  .to = ended->to,
                  .record = ended->first,
                  .prefix = interval_name(ended->kind),
                  .name = "",
                  .process = ended->client,
                  .is_lock = is_lock,
                  .is_local = lock != NULL,
                  .is_shared = interval_is_shared_hold(ended)};
        add_mark(c, m);
        if (lock) {
            GString *name = g_string_new(NULL);
            append_json_string(name, lock);
            c->marks_size += name->len + sizeof ",\"process\":0";
            g_hash_table_insert(c->lock_names, GUINT_TO_POINTER(m.resource),
                                g_string_free(name, FALSE));
        }
    }
}

static void on_interval(void *self, const interval *ended)
{
    add_interval(self, ended, NULL);
}

static void *begin(FILE *file, const world *w, const export_about *about)
{
    chrome *c = g_new0(chrome, 1);
    lines_init(&c->out, file);
    c->marks = g_array_new(FALSE, FALSE, sizeof(mark));
    c->marks_max = PART_MARKS;
    c->intervals = intervals_new(w, on_interval, c);
    intervals_pair_answers(c->intervals, w);
    intervals_count_sizes(c->intervals, slice_size);
    c->locks = local_locks_new(add_interval, c);
    c->lock_names = g_hash_table_new_full(NULL, NULL, NULL, g_free);
    c->messages = in_flight_new(about->window, count, c);
    c->window = about->window;
    c->nodes = c->threads = world_nodes(w);
    map_init(&c->lane_threads, sizeof(int64_t));
    c->many_locks = world_config_of(w)->resources > 1;
    c->is_first = true;
    g_string_append(c->out.text, "{\"displayTimeUnit\":\"ns\",\"otherData\":{\"scenario\":");
    append_json_string(c->out.text, about->scenario);
    g_string_append_printf(c->out.text,
                           ",\"seed\":%" G_GUINT64_FORMAT ",\"settings\":", about->seed);
    append_json_string(c->out.text, about->settings);
    g_string_append(c->out.text, "},\"traceEvents\":[");
    add_names(c, about);
    return c;
}

/* The beginning of the slice's name; NULL: the record is no slice. */
static const char *prefix_of(const record *r)
{
    switch (r->kind) {
    case RECORD_SEND:
        return "send ";
    case RECORD_RECEIVE:
        return "receive ";
    case RECORD_LOST:
        return "lost ";
    case RECORD_TIMER:
        return "timer ";
    case RECORD_BOOT:
        return "boot ";
    case RECORD_REQUEST:
    case RECORD_INDICATION:
        return "";
    case RECORD_CHECK:
        return "check failed ";
    default:
        return NULL;
    }
}

static uint64_t message_of(const chrome *c, const record *r)
{
    if (r->kind == RECORD_RECEIVE) {
        return in_flight_is_send_selected(c->messages, r->cause) ? r->cause : 0;
    }
    return r->kind == RECORD_SEND ? r->number : 0;
}

/* NULL: the record is no instant event. To be freed. */
static char *instant_name(const world *w, const record *r)
{
    GString *name = NULL;
    if (r->kind == RECORD_LINKS) {
        name = g_string_new(NULL);
        append_change_of_links(name, w, r);
    } else if (r->kind == RECORD_NOTE && r->reason != REASON_AGREE) {
        name = g_string_new("note: ");
        record_append_body(w, r, name);
    } else if (r->kind == RECORD_SLOW || r->kind == RECORD_CLOCK) {
        name = g_string_new(r->kind == RECORD_SLOW ? "slow: " : "clock: ");
        record_append_body(w, r, name);
    }
    return name ? g_string_free(name, FALSE) : NULL;
}

/* An event without a node belongs to the process that contains all nodes. */
static void add_instant_event(chrome *c, const world *w, const record *r)
{
    char *name = instant_name(w, r);
    if (name) {
        bool has_node = r->node != NOBODY;
        open_event(c, 'i', 1, has_node ? r->node : 0, r->at);
        g_string_append_printf(c->out.text, ",\"s\":\"%c\",\"name\":", has_node ? 't' : 'p');
        append_json_string(c->out.text, name);
        append_unsigned(c->out.text, ",\"args\":{\"record\":", r->number);
        g_string_append_c(c->out.text, '}');
        close_event(c);
        g_free(name);
    }
}

static void add_record(chrome *c, const world *w, const record *r, bool selected)
{
    const char *prefix = prefix_of(r);
    intervals_record(c->intervals, r);
    local_locks_record(c->locks, w, r);
    in_flight_record(c->messages, w, r);
    if (selected && prefix && r->node != NOBODY) {
        mark m = {.node = r->node,
                  .from = r->at,
                  .to = r->at + MIN(INSTANT, INT64_MAX - r->at),
                  .record = r->number,
                  .message = message_of(c, r),
                  .prefix = prefix,
                  .name = record_type_name(w, r),
                  .is_instant = true};
        add_mark(c, m);
    } else if (selected) {
        add_instant_event(c, w, r);
    }
}

/* ------------------------------------------------------------------------------------- nesting */

/* If marks begin at the same time: longer ones first, instants last. */
static gint by_begin(gconstpointer a, gconstpointer b)
{
    const mark *x = a, *y = b;
    if (x->from != y->from) {
        return x->from < y->from ? -1 : 1;
    }
    if (x->is_instant != y->is_instant) {
        return x->is_instant ? 1 : -1;
    }
    if (!x->is_instant && x->to != y->to) {
        return x->to > y->to ? -1 : 1;
    }
    return (x->record > y->record) - (x->record < y->record);
}

static gint by_node_and_begin(gconstpointer a, gconstpointer b)
{
    const mark *x = a, *y = b;
    return x->node == y->node ? by_begin(a, b) : x->node < y->node ? -1 : 1;
}

static void slice(chrome *c, const mark *m)
{
    open_event(c, 'X', 1, m->thread, m->from);
    g_string_append(c->out.text, ",\"dur\":");
    lines_microseconds(&c->out, m->to - m->from);
    g_string_append(c->out.text, ",\"name\":\"");
    g_string_append(c->out.text, m->prefix);
    g_string_append(c->out.text, m->name);
    if (m->is_local) {
        const char *name = g_hash_table_lookup(c->lock_names, GUINT_TO_POINTER(m->resource));
        g_string_append_c(c->out.text, ' ');
        g_string_append_len(c->out.text, name + 1, (gssize)strlen(name) - 2); /* without quotes */
    } else if (m->is_lock && c->many_locks) {
        g_string_append_c(c->out.text, ' ');
        lines_number(&c->out, m->resource);
    }
    g_string_append(c->out.text, m->is_shared ? " (shared)" : "");
    g_string_append(c->out.text, "\",\"args\":{\"record\":");
    lines_number(&c->out, m->record);
    if (m->is_local) {
        append_signed(c->out.text, ",\"process\":", m->process);
    }
    g_string_append_c(c->out.text, '}');
    if (m->message) {
        append_unsigned(c->out.text, ",\"bind_id\":", m->message);
        g_string_append(c->out.text,
                        m->message == m->record ? ",\"flow_out\":true" : ",\"flow_in\":true");
    }
    close_event(c);
}

static gint by_free_at(gconstpointer a, gconstpointer b, gpointer unused)
{
    (void)unused;
    const lane *x = a, *y = b;
    if (x->free_at != y->free_at) {
        return x->free_at < y->free_at ? -1 : 1;
    }
    return (x->index > y->index) - (x->index < y->index);
}

/* Returns the index of a lane that is free for the mark. `lanes`: those of its node. */
static uint32_t take_lane(GTree *lanes, const mark *m)
{
    GTreeNode *first = g_tree_node_first(lanes);
    const lane *earliest = first ? g_tree_node_key(first) : NULL;
    lane taken = {m->to, (uint32_t)g_tree_nnodes(lanes)};
    if (earliest && earliest->free_at <= m->from) {
        taken.index = earliest->index;
        g_tree_remove(lanes, earliest);
    }
    g_tree_insert(lanes, g_memdup2(&taken, sizeof taken), NULL);
    return taken.index;
}

/* The first lane of node 3 has the name "n3 (2)". */
static uint32_t thread_of_lane(chrome *c, uint32_t node, uint32_t index)
{
    const uint64_t key = (uint64_t)node << 32 | index;
    int64_t thread;
    if (!map_get(&c->lane_threads, key, &thread)) {
        char name[32];
        g_snprintf(name, sizeof name, "n%u (%u)", node, index + 2);
        thread = c->threads++;
        map_put(&c->lane_threads, key, thread);
        name_thread(c, (uint32_t)thread, node, name);
    }
    return (uint32_t)thread;
}

/* The time of the first later mark of the same node. Very many marks can have the same time. */
static int64_t next_begin(const chrome *c, guint at)
{
    const mark *all = (const mark *)(const void *)c->marks->data, *m = &all[at];
    guint low = at + 1, high = c->marks->len;
    for (guint middle = low; low < high; middle = low + (high - low) / 2) {
        if (all[middle].node == m->node && all[middle].from == m->from) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low < c->marks->len && all[low].node == m->node ? all[low].from : INT64_MAX;
}

/* `ends`: int64_t, the ends of the enclosing slices, the innermost last. */
static void nest(chrome *c, guint at, GArray *ends, GTree *lanes)
{
    mark *m = &g_array_index(c->marks, mark, at);
    int64_t to = m->to;
    while (ends->len > 0 && g_array_index(ends, int64_t, ends->len - 1) <= m->from) {
        g_array_set_size(ends, ends->len - 1);
    }
    if (ends->len > 0) {
        to = MIN(to, g_array_index(ends, int64_t, ends->len - 1));
    }
    const bool is_inside_instant =
        at > 0 && m[-1].is_instant && m[-1].node == m->node && m[-1].from == m->from;
    m->thread = is_inside_instant ? m[-1].thread : m->node;
    m->depth = is_inside_instant ? m[-1].depth + 1 : ends->len;
    if (m->is_instant) {
        to = m->to = MIN(to, next_begin(c, at));
    }
    if (to < m->to || m->depth == DEPTH_MAX) {
        m->thread = thread_of_lane(c, m->node, take_lane(lanes, m));
        m->depth = 0;
    } else if (!m->is_instant) {
        g_array_append_val(ends, to);
    }
}

static void nest_all(chrome *c)
{
    GArray *ends = g_array_new(FALSE, FALSE, sizeof(int64_t));
    GTree *lanes = g_tree_new_full(by_free_at, NULL, g_free, NULL);
    uint32_t node = 0;
    g_array_sort(c->marks, by_node_and_begin);
    for (guint i = 0; i < c->marks->len; i++) {
        uint32_t next = g_array_index(c->marks, mark, i).node;
        if (next != node) {
            g_array_set_size(ends, 0);
            g_tree_remove_all(lanes);
            node = next;
        }
        nest(c, i, ends, lanes);
    }
    g_tree_destroy(lanes);
    g_array_free(ends, TRUE);
}

/* A viewer must read a send before its receive, also if the message takes no time. */
static void write_slices(chrome *c)
{
    nest_all(c);
    g_array_sort(c->marks, by_begin);
    for (guint i = 0; i < c->marks->len; i++) {
        slice(c, &g_array_index(c->marks, mark, i));
    }
}

/* --------------------------------------------------------------------------------------- parts */

/* Writes all slices before time `at`, which is later than all records so far. */
static void end_part(chrome *c, int64_t at)
{
    guint ended = c->marks->len;
    for (guint i = 0; i < ended; i++) {
        mark *m = &g_array_index(c->marks, mark, i);
        m->to = MIN(m->to, at);
    }
    intervals_report_open(c->intervals, at);
    local_locks_report_open(c->locks, at);
    /* Divided slices remain a small share of the file, even if very many are open. */
    c->marks_max = MAX(PART_MARKS, 8 * (size_t)(c->marks->len - ended));
    write_slices(c);
    g_array_set_size(c->marks, 0);
    g_hash_table_remove_all(c->lock_names);
    c->marks_size = 0;
    c->part_from = at;
}

static void on_record(void *self, const world *w, const record *r, bool selected)
{
    chrome *c = self;
    if (c->marks->len >= c->marks_max && r->at > c->last_at) {
        end_part(c, r->at);
    }
    c->last_at = r->at;
    add_record(c, w, r, selected);
}

static void end(void *self, const world *w, const export_end *how)
{
    (void)w;
    chrome *c = self;
    intervals_end(c->intervals, how->ended_at);
    local_locks_end(c->locks, how->ended_at);
    in_flight_end(c->messages, how->ended_at);
    write_slices(c);
    for (size_t i = 0; i < how->verdict_count; i++) {
        const export_verdict *v = &how->verdicts[i];
        if (v->verdict == VERDICT_VIOLATED && v->record > 0 &&
            window_overlaps(c->window, v->at, v->at)) {
            open_event(c, 'i', 1, 0, v->at);
            g_string_append_printf(c->out.text, ",\"s\":\"g\",\"name\":\"violated: %s\"",
                                   v->property);
            close_event(c);
        }
    }
    if (export_cut(how)) {
        open_event(c, 'i', 1, 0, how->ended_at);
        g_string_append(c->out.text, ",\"s\":\"g\",\"name\":\"cut here\",\"args\":{"
                                     "\"reason\":");
        append_json_string(c->out.text, export_cut(how));
        g_string_append_c(c->out.text, '}');
        close_event(c);
    }
    g_string_append(c->out.text, "\n]}\n");
    lines_clear(&c->out);
    intervals_free(c->intervals);
    local_locks_free(c->locks);
    g_hash_table_destroy(c->lock_names);
    map_clear(&c->lane_threads);
    g_array_free(c->marks, TRUE);
    g_free(c);
}

static uint64_t size(const void *self)
{
    enum { COUNT_SIZE = 90 };
    const chrome *c = self;
    uint64_t open = c->last_at >= c->window->from ? intervals_open_size(c->intervals) : 0;
    return lines_size(&c->out) + c->marks_size + open + in_flight_pending(c->messages) * COUNT_SIZE;
}

const exporter export_chrome = {
    .name = "chrome",
    .extension = ".json",
    .title = "for https://ui.perfetto.dev or about:tracing",
    .begin = begin,
    .on_record = on_record,
    .end = end,
    .size = size,
};
