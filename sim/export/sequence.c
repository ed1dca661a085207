/*
 * Sequence diagrams for PlantUML (https://plantuml.com/sequence-diagram) and Mermaid
 * (https://mermaid.js.org/syntax/sequenceDiagram.html). There is an arrow for each message that
 * arrives or is lost, and a note for each indication to a client, crash, pause, recovery, change of
 * links and note. An arrow stands at the end of its message, and says so if that could mislead. A
 * first note names each fault that has begun before the selected time, and a
 * last note counts the messages that are still in flight. They suit short parts
 * of a run: after 200 lines, the rest is only counted. If a run has more than 26 nodes, the first
 * 26 that occur in the selected part have a lane.
 */
#include "export/export.h"
#include "export/in_flight.h"
#include "export/lines.h"
#include "export/record_words.h"
#include "base/duration.h"
#include "base/map.h"
#include "base/plural.h"
#include "observe/names.h"
#include "text/escape.h"

enum { LINES_MAX = 200, NODES_MAX = 26 };

/* SELECTED: by its nodes and its type. ENDED: the same, and a copy has arrived or was lost. */
enum message_state { MESSAGE_OTHER, MESSAGE_SELECTED, MESSAGE_ENDED };

/* Numbers of records of a node, or 0. `latest` is drawn; the others need not be selected. */
typedef struct lane_history {
    uint64_t latest, crash, pause;
    uint64_t arrived[NODES_MAX]; /* by the lane of the receiver: the latest SEND that has arrived */
} lane_history;

typedef struct sequence {
    lines out;
    bool is_mermaid;
    uint32_t lanes[NODES_MAX], lane_count; /* the nodes that are declared */
    lane_history drawn[NODES_MAX];
    bool is_out_of_order;   /* an arrow stands below a later event of its sender */
    uint64_t before_window; /* the last record before the selected time */
    /* What lasts at the start of the selected time, until a note says so; NULL: nothing. */
    const char *absences[NODES_MAX], *outage;
    uint64_t written, others;
    arrivals arrived;
    GString *body;
    const window *window;
    map sent; /* number of the SEND -> int64_t: message_state */
} sequence;

static void append_words(sequence *s, const char *text)
{
    (s->is_mermaid ? append_mermaid : append_plantuml)(s->out.text, text);
}

/* `lane_count` if the node has no lane. */
static uint32_t lane_of(const sequence *s, uint32_t node)
{
    uint32_t lane = 0;
    while (lane < s->lane_count && s->lanes[lane] != node) {
        lane++;
    }
    return lane;
}

static bool has_lane(const sequence *s, uint32_t node)
{
    return lane_of(s, node) < s->lane_count;
}

static void add_lane(sequence *s, uint32_t node)
{
    if (!has_lane(s, node)) {
        s->lanes[s->lane_count++] = node;
        g_string_append_printf(s->out.text, "%sparticipant n%u\n", s->is_mermaid ? "  " : "", node);
    }
}

/* Returns false if there is no room for both nodes, which can be the same. */
static bool add_lanes(sequence *s, uint32_t a, uint32_t b)
{
    if (s->lane_count + !has_lane(s, a) + (a != b && !has_lane(s, b)) > NODES_MAX) {
        return false;
    }
    add_lane(s, a);
    add_lane(s, b);
    return true;
}

/* NOBODY: the note is about the whole run, and stands on the first lane. */
static void begin_note(sequence *s, uint32_t node)
{
    if (s->lane_count == 0) {
        add_lane(s, 0);
    }
    g_string_append_printf(s->out.text, s->is_mermaid ? "  Note over n%u: " : "note over n%u : ",
                           node == NOBODY ? s->lanes[0] : node);
}

static void *begin(FILE *file, const world *w, const export_about *about, bool is_mermaid)
{
    sequence *s = g_new0(sequence, 1);
    lines_init(&s->out, file);
    s->is_mermaid = is_mermaid;
    s->body = g_string_new(NULL);
    s->window = about->window;
    map_init(&s->sent, sizeof(int64_t));
    g_string_append(s->out.text, is_mermaid ? "sequenceDiagram\n" : "@startuml\ntitle ");
    if (is_mermaid) {
        g_string_append(s->out.text, "  %% ");
    }
    append_words(s, *about->question ? about->question : about->scenario);
    g_string_append_printf(s->out.text, " (seed %" G_GUINT64_FORMAT "%s", about->seed,
                           *about->settings ? ", " : "");
    append_words(s, about->settings);
    g_string_append(s->out.text, ")\n");
    for (uint32_t node = 0; world_nodes(w) <= NODES_MAX && node < world_nodes(w); node++) {
        add_lane(s, node);
    }
    for (uint32_t node = 0; s->window->from > 0 && node < MIN(world_nodes(w), NODES_MAX); node++) {
        if (window_has_node(s->window, node)) {
            s->absences[node] = "has still not started";
        }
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

static void append_type(sequence *s, const world *w, const record *r)
{
    g_string_truncate(s->body, 0);
    append_type_and_body(s->body, w, r);
    append_words(s, s->body->str);
}

/* Says what has happened between the SEND and the place of the arrow. */
static void append_order(sequence *s, const record *end, uint32_t from, uint32_t to)
{
    lane_history *sender = &s->drawn[lane_of(s, from)];
    const uint64_t sent = end->cause, arrived = sender->arrived[lane_of(s, to)];
    g_string_append(s->out.text, sent <= s->before_window ? ", sent before this part"
                                 : sent < sender->crash   ? ", sent before the crash"
                                 : sent < sender->pause   ? ", sent before the pause"
                                                          : "");
    s->is_out_of_order |= sent < sender->latest;
    sender->latest = MAX(sender->latest, sent);
    if (end->kind == RECORD_RECEIVE) {
        g_string_append(s->out.text, sent < arrived ? ", overtaken" : "");
        s->drawn[lane_of(s, to)].latest = end->number;
    }
}

static void arrow(sequence *s, const world *w, const record *r, bool is_duplicate)
{
    bool is_lost = r->kind == RECORD_LOST;
    uint32_t from = is_lost ? r->node : r->peer, to = is_lost ? r->peer : r->node;
    bool is_in_flight = r->at > s->window->until;
    const char *line = is_in_flight ? "--" : "-";
    const char *head = s->is_mermaid ? (is_lost ? "x" : ">>") : is_lost ? ">x" : ">";
    g_string_append_printf(s->out.text, s->is_mermaid ? "  n%u%s%sn%u: " : "n%u %s%s n%u : ", from,
                           line, head, to);
    append_type(s, w, r);
    g_string_append(s->out.text, is_duplicate ? ", duplicate" : "");
    append_order(s, r, from, to);
    if (is_in_flight) {
        g_string_append_printf(s->out.text, ", in flight until %s",
                               duration_format_beside(r->at, s->window->until).text);
    }
    if (r->reason != REASON_NONE) {
        g_string_append_printf(s->out.text, is_lost ? ", lost: %s" : ", %s",
                               record_reason_name(r->reason));
    }
    g_string_append_c(s->out.text, '\n');
}

static void note(sequence *s, const world *w, const record *r)
{
    begin_note(s, r->node);
    if (r->kind != RECORD_LINKS && r->node != NOBODY) {
        s->drawn[lane_of(s, r->node)].latest = r->number;
    }
    if (r->kind == RECORD_INDICATION) {
        append_type(s, w, r);
    } else if (r->kind == RECORD_LINKS) {
        append_change_of_links(s->out.text, w, r);
    } else if (r->kind == RECORD_NOTE) {
        g_string_assign(s->body, "note: ");
        record_append_body(w, r, s->body);
        append_words(s, s->body->str);
    } else {
        g_string_append(s->out.text, r->kind == RECORD_CRASH    ? "crashes"
                                     : r->kind == RECORD_PAUSE  ? "is paused"
                                     : r->kind == RECORD_RESUME ? "resumes"
                                     : r->type == 1             ? "recovers"
                                                                : "starts");
    }
    g_string_append_c(s->out.text, '\n');
}

static bool is_message(const record *r)
{
    return r->kind == RECORD_RECEIVE || r->kind == RECORD_LOST;
}

static bool is_note(const world *w, const record *r)
{
    return r->kind == RECORD_CRASH || r->kind == RECORD_PAUSE || r->kind == RECORD_RESUME ||
           r->kind == RECORD_LINKS || (r->kind == RECORD_NOTE && r->reason != REASON_AGREE) ||
           (r->kind == RECORD_BOOT && (r->type == 1 || r->at > 0)) ||
           (r->kind == RECORD_INDICATION && world_is_heard(w, r->component));
}

/* As in the table of messages: its SEND can select a message, and it can end after the window. So
 * can each further copy. Only drawn messages are kept for that, so that the memory has a limit. */
static bool selects_message(sequence *s, const world *w, const record *end)
{
    int64_t state;
    if (!map_take(&s->sent, end->cause, &state)) { /* the first copy has not been drawn */
        return end->cause <= s->before_window && end->at >= s->window->from &&
               window_concerns(s->window, w, end);
    }
    bool is_selected = end->at >= s->window->from &&
                       (state != MESSAGE_OTHER || window_concerns(s->window, w, end));
    if (is_selected && state != MESSAGE_OTHER && s->written < LINES_MAX) {
        map_put(&s->sent, end->cause, MESSAGE_ENDED);
    }
    return is_selected;
}

static void count_cut(void *count, uint32_t from, uint32_t to)
{
    (void)from, (void)to;
    ++*(uint64_t *)count;
}

/* The record comes before the selected time. */
static void remember_fault(sequence *s, const world *w, const record *r)
{
    if (r->kind == RECORD_LINKS && window_concerns(s->window, w, r)) {
        uint64_t cuts = 0;
        world_each_cut(w, count_cut, &cuts);
        s->outage = world_is_split(w) && cuts > 0
                        ? "the network is still split, and links are still cut"
                    : world_is_split(w) ? "the network is still split"
                    : cuts > 0          ? "links are still cut"
                                        : NULL;
    } else if (r->node < NODES_MAX && (r->kind == RECORD_BOOT || r->kind == RECORD_RESUME)) {
        s->absences[r->node] = NULL;
    } else if (r->node < NODES_MAX && (r->kind == RECORD_CRASH || r->kind == RECORD_PAUSE) &&
               window_concerns(s->window, w, r)) {
        s->absences[r->node] = r->kind == RECORD_CRASH ? "is still down" : "is still paused";
    }
}

static void note_lasting_faults(sequence *s)
{
    for (uint32_t node = 0; node < NODES_MAX; node++) {
        if (s->absences[node] && has_lane(s, node)) {
            begin_note(s, node);
            g_string_append_printf(s->out.text, "%s\n", g_steal_pointer(&s->absences[node]));
        }
    }
    if (s->outage) {
        begin_note(s, NOBODY);
        g_string_append_printf(s->out.text, "%s\n", g_steal_pointer(&s->outage));
    }
}

/* For the labels of later arrows. */
static void remember_order(sequence *s, const record *r)
{
    if (r->kind == RECORD_CRASH && has_lane(s, r->node)) {
        s->drawn[lane_of(s, r->node)].crash = r->number;
    } else if (r->kind == RECORD_PAUSE && has_lane(s, r->node)) {
        s->drawn[lane_of(s, r->node)].pause = r->number;
    } else if (r->kind == RECORD_RECEIVE && has_lane(s, r->node) && has_lane(s, r->peer)) {
        uint64_t *arrived = &s->drawn[lane_of(s, r->peer)].arrived[lane_of(s, r->node)];
        *arrived = MAX(*arrived, r->cause);
    }
}

static void draw_record(sequence *s, const world *w, const record *r, bool selected)
{
    if (r->at < s->window->from) {
        s->before_window = r->number;
        remember_fault(s, w, r);
    } else if (r->number == s->before_window + 1) {
        note_lasting_faults(s);
    }
    if (r->kind == RECORD_SEND && r->at <= s->window->until) {
        map_put(&s->sent, r->number,
                window_concerns(s->window, w, r) ? MESSAGE_SELECTED : MESSAGE_OTHER);
    } else if (is_message(r)) {
        selected |= selects_message(s, w, r);
    }
    const bool is_duplicate = is_message(r) && arrivals_is_duplicate(&s->arrived, r);
    if (!selected || !(is_message(r) || is_note(w, r))) {
        return;
    }
    if (s->written == LINES_MAX ||
        (r->node != NOBODY && !add_lanes(s, is_message(r) ? r->peer : r->node, r->node))) {
        s->others++;
        return;
    }
    if (is_message(r)) {
        arrow(s, w, r, is_duplicate);
    } else {
        note(s, w, r);
    }
    s->written++;
    lines_done(&s->out);
}

static void on_record(void *self, const world *w, const record *r, bool selected)
{
    draw_record(self, w, r, selected);
    remember_order(self, r);
}

static void count_in_flight(void *count, uint64_t number, int64_t state)
{
    (void)number;
    *(uint64_t *)count += state == MESSAGE_SELECTED;
}

static void end(void *self, const world *w, const export_end *how)
{
    (void)w;
    sequence *s = self;
    uint64_t pending = 0;
    map_each(&s->sent, count_in_flight, &pending);
    map_clear(&s->sent);
    if (s->is_out_of_order) {
        begin_note(s, NOBODY);
        g_string_append(s->out.text, "arrows are in the order of arrival, not of sending\n");
    }
    if (pending > 0) {
        const bool is_part = how->digest[0] == '\0'; /* the run went on */
        begin_note(s, NOBODY);
        g_string_append_printf(s->out.text, "%" G_GUINT64_FORMAT " %s in flight %s\n", pending,
                               plural_of(pending, "message is", "messages are"),
                               is_part ? "after the last record" : "at the end of the run");
    }
    if (s->others > 0) {
        begin_note(s, NOBODY);
        bool is_full = s->written == LINES_MAX;
        g_string_append_printf(s->out.text,
                               "%" G_GUINT64_FORMAT
                               " more %s left out: a diagram has at most %d %s\n",
                               s->others, plural_of(s->others, "line is", "lines are"),
                               is_full ? LINES_MAX : NODES_MAX, is_full ? "lines" : "nodes");
    }
    if (export_cut(how)) {
        begin_note(s, NOBODY);
        g_string_append(s->out.text, "cut here: ");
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
