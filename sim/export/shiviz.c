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

typedef struct shiviz {
    lines out;
    uint32_t nodes;
    uint32_t *clocks;         /* [node][node] */
    map sent;                 /* number of the SEND -> index in `copies` + 1 */
    GPtrArray *copies;        /* uint32_t[nodes]: the clock of the sender at each SEND in flight */
    GArray *free;             /* guint: indices of `copies` that can be used again */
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
    s->copies = g_ptr_array_new();
    s->free = g_array_new(FALSE, FALSE, sizeof(guint));
    if (s->nodes <= NODES_MAX) {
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

static void keep_clock(shiviz *s, const record *r)
{
    guint index = s->copies->len;
    if (s->free->len > 0) {
        index = g_array_index(s->free, guint, s->free->len - 1);
        g_array_set_size(s->free, s->free->len - 1);
    } else {
        g_ptr_array_add(s->copies, g_new(uint32_t, s->nodes));
    }
    memcpy(s->copies->pdata[index], clock_of(s, r->node), s->nodes * sizeof(uint32_t));
    *(uint64_t *)map_at(&s->sent, r->number) = index + 1;
}

/* Returns the clock that the sender had at this SEND, or NULL. It is valid until the next SEND. */
static const uint32_t *take_clock(shiviz *s, uint64_t send)
{
    uint64_t index = 0;
    if (!map_take(&s->sent, send, &index)) {
        return NULL;
    }
    guint free = (guint)index - 1;
    g_array_append_val(s->free, free);
    return s->copies->pdata[free];
}

/* After the first copy of a duplicated message, the others change nothing. */
static void merge_clock(shiviz *s, const record *r)
{
    const uint32_t *sent = take_clock(s, r->cause);
    uint32_t *clock = clock_of(s, r->node);
    for (uint32_t i = 0; sent && i < s->nodes; i++) {
        clock[i] = MAX(clock[i], sent[i]);
    }
}

static void keep_lost(shiviz *s, const record *r)
{
    uint64_t *oldest = &s->lost[s->losses++ % LOST_KEPT];
    if (*oldest != r->cause) {
        take_clock(s, *oldest);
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
    if (s->clocks == NULL) {
        s->others += selected && is_event(r);
        return;
    }
    if (r->kind == RECORD_RECEIVE) {
        merge_clock(s, r);
    } else if (r->kind == RECORD_LOST) {
        keep_lost(s, r);
    }
    if (selected && is_event(r)) {
        if (s->written == EVENTS_MAX) {
            s->others++;
        } else {
            clock_of(s, r->node)[r->node]++;
            s->last = r->node;
            s->written++;
            append_event(s, w, r);
        }
    }
    if (r->kind == RECORD_SEND) {
        keep_clock(s, r);
    }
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
    if (export_cut(how) && s->clocks) {
        clock_of(s, s->last)[s->last]++;
        append_head(s, s->last, how->ended_at);
        g_string_append(s->out.text, "cut here: ");
        append_visible(s->out.text, export_cut(how));
        g_string_append_c(s->out.text, '\n');
    }
    lines_clear(&s->out);
    map_clear(&s->sent);
    g_ptr_array_set_free_func(s->copies, g_free);
    g_ptr_array_free(s->copies, TRUE);
    g_array_free(s->free, TRUE);
    g_free(s->clocks);
    g_free(s);
}

const exporter export_shiviz = {
    .name = "shiviz",
    .extension = ".shiviz",
    .title = "for ShiViz: a log with vector clocks, at most 5,000 events",
    .begin = begin,
    .on_record = on_record,
    .end = end,
};
