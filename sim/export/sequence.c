/*
 * Sequence diagrams for PlantUML (https://plantuml.com/sequence-diagram) and Mermaid
 * (https://mermaid.js.org/syntax/sequenceDiagram.html). There is an arrow for each message that
 * arrives or is lost, and a note for each indication to a client, crash, pause and recovery. A last
 * note counts the messages that are still in flight. They suit short parts of a run: after 200
 * lines, the rest is only counted.
 */
#include "export/export.h"
#include "export/lines.h"
#include "base/map.h"
#include "base/plural.h"
#include "observe/names.h"
#include "text/escape.h"

enum { LINES_MAX = 200, NODES_MAX = 26 };

typedef struct sequence {
    lines out;
    bool is_mermaid;
    uint32_t nodes;
    uint64_t written, others;
    GString *body;
    const window *window;
    map in_flight; /* number of the SEND -> int64_t: 1 if its nodes and its type are selected */
} sequence;

static void append_words(sequence *s, const char *text)
{
    (s->is_mermaid ? append_mermaid : append_plantuml)(s->out.text, text);
}

static void *begin(FILE *file, const world *w, const export_about *about, bool is_mermaid)
{
    sequence *s = g_new0(sequence, 1);
    lines_init(&s->out, file);
    s->is_mermaid = is_mermaid;
    s->nodes = MIN(world_nodes(w), NODES_MAX);
    s->body = g_string_new(NULL);
    s->window = about->window;
    map_init(&s->in_flight, sizeof(int64_t));
    g_string_append(s->out.text, is_mermaid ? "sequenceDiagram\n" : "@startuml\ntitle ");
    if (is_mermaid) {
        g_string_append(s->out.text, "  %% ");
    }
    append_words(s, *about->question ? about->question : about->scenario);
    g_string_append_printf(s->out.text, " (seed %" G_GUINT64_FORMAT ")\n", about->seed);
    for (uint32_t node = 0; node < s->nodes; node++) {
        g_string_append_printf(s->out.text, "%sparticipant n%u\n", is_mermaid ? "  " : "", node);
    }
    return s;
}

static void *begin_plantuml(FILE *file, const world *w, const export_about *about)
{
    return begin(file, w, about, false);
}

static void *begin_mermaid(FILE *file, const world *w, const export_about *about)
{
    return begin(file, w, about, true);
}

/* "REQUEST{clock=7}" */
static void append_type(sequence *s, const world *w, const record *r)
{
    g_string_truncate(s->body, 0);
    g_string_append(s->body, record_type_name(w, r));
    if (r->size > 0) {
        g_string_append_c(s->body, '{');
        record_append_body(w, r, s->body);
        g_string_append_c(s->body, '}');
    }
    append_words(s, s->body->str);
}

static void arrow(sequence *s, const world *w, const record *r)
{
    bool is_lost = r->kind == RECORD_LOST;
    uint32_t from = is_lost ? r->node : r->peer, to = is_lost ? r->peer : r->node;
    const char *line = s->is_mermaid ? (is_lost ? "-x" : "->>") : is_lost ? " ->x " : " -> ";
    g_string_append_printf(s->out.text, "%sn%u%sn%u%s: ", s->is_mermaid ? "  " : "", from, line, to,
                           s->is_mermaid ? "" : " ");
    append_type(s, w, r);
    if (is_lost) {
        g_string_append_printf(s->out.text, ", lost: %s", record_reason_name(r->reason));
    }
    g_string_append_c(s->out.text, '\n');
}

static void note(sequence *s, const world *w, const record *r)
{
    g_string_append_printf(s->out.text, "%s over n%u%s: ", s->is_mermaid ? "  Note" : "note",
                           r->node, s->is_mermaid ? "" : " ");
    if (r->kind == RECORD_INDICATION) {
        append_type(s, w, r);
    } else {
        g_string_append(s->out.text, r->kind == RECORD_CRASH    ? "crashes"
                                     : r->kind == RECORD_PAUSE  ? "is paused"
                                     : r->kind == RECORD_RESUME ? "resumes"
                                                                : "recovers");
    }
    g_string_append_c(s->out.text, '\n');
}

static bool is_message(const record *r)
{
    return r->kind == RECORD_RECEIVE || r->kind == RECORD_LOST;
}

static bool is_drawn(const sequence *s, const world *w, const record *r)
{
    bool is_note = r->kind == RECORD_CRASH || r->kind == RECORD_PAUSE || r->kind == RECORD_RESUME ||
                   (r->kind == RECORD_BOOT && r->type == 1) ||
                   (r->kind == RECORD_INDICATION && world_is_heard(w, r->component));
    return r->node < s->nodes && (is_note || (is_message(r) && r->peer < s->nodes));
}

/* As in the table of messages: its SEND can select a message, and it can end after the window. */
static bool selects_message(sequence *s, const world *w, const record *end)
{
    int64_t is_selected;
    return map_take(&s->in_flight, end->cause, &is_selected) && end->at >= s->window->from &&
           (is_selected || window_concerns(s->window, w, end));
}

static void on_record(void *self, const world *w, const record *r, bool selected)
{
    sequence *s = self;
    if (r->kind == RECORD_SEND && r->at <= s->window->until) {
        map_put(&s->in_flight, r->number, window_concerns(s->window, w, r));
    } else if (is_message(r)) {
        selected |= selects_message(s, w, r);
    }
    if (!selected || !(is_message(r) || is_drawn(s, w, r))) {
        return;
    }
    if (!is_drawn(s, w, r) || s->written == LINES_MAX) {
        s->others++;
        return;
    }
    s->written++;
    (is_message(r) ? arrow : note)(s, w, r);
    lines_done(&s->out);
}

static void count_selected(void *count, uint64_t number, int64_t is_selected)
{
    (void)number;
    *(uint64_t *)count += (uint64_t)is_selected;
}

static void end(void *self, const world *w, const export_end *how)
{
    (void)w;
    sequence *s = self;
    uint64_t in_flight = 0;
    map_each(&s->in_flight, count_selected, &in_flight);
    map_clear(&s->in_flight);
    if (in_flight > 0) {
        g_string_append_printf(s->out.text,
                               "%s over n0%s: %" G_GUINT64_FORMAT
                               " %s in flight at the end of the run\n",
                               s->is_mermaid ? "  Note" : "note", s->is_mermaid ? "" : " ",
                               in_flight, plural_of(in_flight, "message is", "messages are"));
    }
    if (s->others > 0) {
        g_string_append_printf(s->out.text,
                               "%s over n0%s: %" G_GUINT64_FORMAT
                               " more %s left out (%d at most, of %d nodes)\n",
                               s->is_mermaid ? "  Note" : "note", s->is_mermaid ? "" : " ",
                               s->others, plural_of(s->others, "line is", "lines are"), LINES_MAX,
                               NODES_MAX);
    }
    if (export_cut(how)) {
        g_string_append_printf(s->out.text,
                               "%s over n0%s: cut here: ", s->is_mermaid ? "  Note" : "note",
                               s->is_mermaid ? "" : " ");
        append_words(s, export_cut(how));
        g_string_append_c(s->out.text, '\n');
    }
    g_string_append(s->out.text, s->is_mermaid ? "" : "@enduml\n");
    lines_clear(&s->out);
    g_string_free(s->body, TRUE);
    g_free(s);
}

const exporter export_plantuml = {
    .name = "plantuml",
    .extension = ".puml",
    .title = "a sequence diagram for PlantUML, of a short window",
    .begin = begin_plantuml,
    .on_record = on_record,
    .end = end,
};

const exporter export_mermaid = {
    .name = "mermaid",
    .extension = ".mmd",
    .title = "a sequence diagram for Mermaid, of a short window",
    .begin = begin_mermaid,
    .on_record = on_record,
    .end = end,
};
