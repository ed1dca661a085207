/*
 * The log format of ShiViz (I. Beschastnikh, P. Wang, Y. Brun, M. Ernst, "Debugging Distributed
 * Systems", CACM 59(8), 2016; https://bestchai.bitbucket.io/shiviz/). The first line is the regular
 * expression that parses the log; after an empty line, each event has two lines. The vector clocks
 * count only events that are written, but messages that are left out also carry the clock of their
 * sender.
 */
#include "base/map.h"
#include "export/export.h"
#include "export/lines.h"
#include "observe/names.h"
#include "text/digits.h"
#include "text/escape.h"

#include <string.h>

enum { EVENTS_MAX = 5000, NODES_MAX = 4096, LOST_KEPT = 1024 };

/* The clock of a node at a SEND. Messages share it until the clock changes. */
typedef struct snapshot {
    uint64_t users;
    uint32_t clock[];
} snapshot;

typedef struct shiviz {
    lines out;
    uint32_t nodes;
    uint32_t *clocks;         /* [node][node] */
    snapshot **present;       /* by node: of its present clock, or NULL */
    map sent;                 /* number of the SEND -> snapshot *, in an int64_t */
    uint64_t lost[LOST_KEPT]; /* the last messages that were lost; another copy can still arrive */
    uint64_t losses;
    uint64_t written, others; /* events */
    uint32_t last;            /* node of the last event */
} shiviz;

static void *begin(FILE *file, const world *w, const export_about *about)
{
    (void)about;
    shiviz *s = g_new0(shiviz, 1);
    lines_init(&s->out, file);
    s->nodes = world_nodes(w);
    map_init(&s->sent, sizeof(uint64_t));
    if (s->nodes <= NODES_MAX) {
        s->present = g_new0(snapshot *, s->nodes);
        s->clocks = g_new0(uint32_t, (gsize)s->nodes * s->nodes);
    }
    g_string_append(s->out.text, "(?<host>\\S+) (?<clock>{.*})\\n(?<date>\\S+) (?<event>.*)\n\n");
    return s;
}

static uint32_t *clock_of(const shiviz *s, uint32_t node)
{
    return s->clocks + (gsize)node * s->nodes;
}

/* ------------------------------------------------------------------------------------- clocks */

/* NULL is allowed. */
static void release(snapshot *used)
{
    if (used && --used->users == 0) {
        g_free(used);
    }
}

static void set_clock(shiviz *s, uint32_t node, uint32_t entry, uint32_t value)
{
    clock_of(s, node)[entry] = value;
    release(s->present[node]);
    s->present[node] = NULL;
}

static void keep_clock(shiviz *s, const record *r)
{
    snapshot *present = s->present[r->node];
    if (present == NULL) {
        size_t size = s->nodes * sizeof(uint32_t);
        present = s->present[r->node] = g_malloc(sizeof *present + size);
        present->users = 1;
        memcpy(present->clock, clock_of(s, r->node), size);
    }
    present->users++;
    map_put(&s->sent, r->number, (int64_t)(intptr_t)present);
}

/* Returns the clock that the sender had at this SEND, or NULL. The caller releases it. */
static snapshot *take_clock(shiviz *s, uint64_t send)
{
    int64_t address;
    return map_take(&s->sent, send, &address) ? (snapshot *)(intptr_t)address : NULL;
}

/* After the first copy of a duplicated message, the others change nothing. */
static void merge_clock(shiviz *s, const record *r)
{
    snapshot *sent = take_clock(s, r->cause);
    for (uint32_t i = 0; sent && i < s->nodes; i++) {
        if (sent->clock[i] > clock_of(s, r->node)[i]) {
            set_clock(s, r->node, i, sent->clock[i]);
        }
    }
    release(sent);
}

static void keep_lost(shiviz *s, const record *r)
{
    uint64_t *oldest = &s->lost[s->losses++ % LOST_KEPT];
    if (*oldest != r->cause) {
        release(take_clock(s, *oldest));
    }
    *oldest = r->cause;
}

/* ------------------------------------------------------------------------------------- events */

static void append_head(shiviz *s, uint32_t node, int64_t at)
{
    const uint32_t *clock = clock_of(s, node);
    bool is_first = true;
    append_unsigned(s->out.text, "n", node);
    g_string_append(s->out.text, " {");
    for (uint32_t i = 0; i < s->nodes; i++) {
        if (clock[i] > 0) {
            append_unsigned(s->out.text, is_first ? "\"n" : ", \"n", i);
            append_unsigned(s->out.text, "\":", clock[i]);
            is_first = false;
        }
    }
    g_string_append(s->out.text, "}\n");
    append_seconds(s->out.text, at);
    g_string_append_c(s->out.text, ' ');
}

static void append_event(shiviz *s, const world *w, const record *r)
{
    append_head(s, r->node, r->at);
    g_string_append_printf(s->out.text, "%s %s", record_kind_name(r->kind), record_type_name(w, r));
    if (r->size > 0) {
        g_string_append_c(s->out.text, '{');
        record_append_body(w, r, s->out.text);
        g_string_append_c(s->out.text, '}');
    }
    if (r->peer != NOBODY) {
        append_unsigned(s->out.text, r->kind == RECORD_RECEIVE ? " from n" : " to n", r->peer);
    }
    if (r->kind == RECORD_RECEIVE && r->reason != REASON_NONE) {
        g_string_append_printf(s->out.text, " (%s)", record_reason_name(r->reason));
    }
    g_string_append_c(s->out.text, '\n');
    lines_done(&s->out);
}

/* Losses and changes of links are events of the network, not of a node. */
static bool is_event(const record *r)
{
    return r->node != NOBODY && r->kind != RECORD_LOST && r->kind != RECORD_LINKS &&
           r->kind != RECORD_CLIENT;
}

static void on_record(void *self, const world *w, const record *r, bool selected)
{
    shiviz *s = self;
    if (s->clocks == NULL || s->written == EVENTS_MAX) {
        s->others += selected && is_event(r);
        return;
    }
    if (r->kind == RECORD_RECEIVE) {
        merge_clock(s, r);
    } else if (r->kind == RECORD_LOST) {
        keep_lost(s, r);
    }
    if (selected && is_event(r)) {
        set_clock(s, r->node, r->node, clock_of(s, r->node)[r->node] + 1);
        s->last = r->node;
        s->written++;
        append_event(s, w, r);
    }
    if (r->kind == RECORD_SEND) {
        keep_clock(s, r);
    }
}

static void release_sent(void *context, uint64_t send, int64_t address)
{
    (void)context;
    (void)send;
    release((snapshot *)(intptr_t)address);
}

static void end(void *self, const world *w, const export_end *how)
{
    (void)w;
    shiviz *s = self;
    if (s->others > 0 && s->clocks) {
        clock_of(s, s->last)[s->last]++;
        append_head(s, s->last, how->ended_at);
        g_string_append_printf(s->out.text,
                               "... %" G_GUINT64_FORMAT
                               " more events are left out, after the first %d\n",
                               s->others, EVENTS_MAX);
    } else if (s->others > 0) {
        g_string_append_printf(s->out.text,
                               "n0 {\"n0\":1}\n0 all %" G_GUINT64_FORMAT
                               " events are left out: more than %d nodes\n",
                               s->others, NODES_MAX);
    }
    if (export_cut(how)) {
        if (s->clocks) {
            clock_of(s, s->last)[s->last]++;
            append_head(s, s->last, how->ended_at);
        } else {
            g_string_append_printf(s->out.text, "n0 {\"n0\":%d}\n0 ", s->others > 0 ? 2 : 1);
        }
        g_string_append(s->out.text, "cut here: ");
        append_visible(s->out.text, export_cut(how));
        g_string_append_c(s->out.text, '\n');
    }
    lines_clear(&s->out);
    map_each(&s->sent, release_sent, NULL);
    map_clear(&s->sent);
    for (uint32_t node = 0; s->present && node < s->nodes; node++) {
        release(s->present[node]);
    }
    g_free(s->present);
    g_free(s->clocks);
    g_free(s);
}

const exporter export_shiviz = {
    .name = "shiviz",
    .extension = ".shiviz",
    .title = "for ShiViz: a log with vector clocks, at most 5,000 events",
    .has_large_records = true, /* each event has a clock with an entry for each node */
    .begin = begin,
    .on_record = on_record,
    .end = end,
};
