/*
 * The table of messages: a row for each copy of a message, written when it arrives or is lost. The
 * rows of messages that are in flight at the end come last, in the order of sending. A row is
 * written if the message was in flight during the selected time, and has a selected node and type.
 *
 * Because messages can be duplicated, the last 65,536 messages that arrived or were lost are
 * remembered, too. If a copy arrives even later, its row has no time of sending.
 */
#include "export/csv.h"
#include "export/export.h"
#include "export/in_flight.h"
#include "observe/names.h"

#include <string.h>

enum { ENDED_KEPT = 1 << 16 };

typedef struct message {
    record sent;                  /* without its body */
    uint64_t selected, has_ended; /* of its first copy, if it is duplicated */
    uint64_t row_size;            /* while it is in flight */
    uint64_t received;            /* a copy has arrived */
} message;

typedef struct messages {
    csv *csv;
    const window *window;
    map sent;        /* number of the SEND -> message */
    uint64_t *ended; /* ring buffer: the SENDs of the last messages that arrived or were lost */
    uint64_t end_count;
    uint64_t unwritten; /* bytes of the rows of the messages in flight */
} messages;

static void *begin(FILE *file, const world *w, const export_about *about)
{
    (void)w;
    messages *m = g_new0(messages, 1);
    m->window = about->window;
    m->csv = csv_new(file, "sent_record,component,type,src,dst,bytes,sent_ns,sent_s,outcome,reason,"
                           "end_record,end_ns,end_s");
    map_init(&m->sent, sizeof(message));
    m->ended = g_new0(uint64_t, ENDED_KEPT);
    return m;
}

/* `ended`: the RECEIVE or LOST; NULL: in flight. */
static void write_row(messages *m, const world *w, const record *sent, bool has_time,
                      const char *outcome, const record *ended)
{
    csv *c = m->csv;
    csv_count(c, sent->number);
    component_name label;
    csv_word(c, record_component_label(w, sent, &label));
    csv_word(c, record_type_name(w, sent));
    csv_node(c, sent->node);
    csv_node(c, sent->peer);
    csv_count(c, sent->size);
    if (has_time) {
        csv_time(c, sent->at);
    } else {
        csv_no_time(c);
    }
    csv_word(c, outcome);
    if (ended) {
        csv_word(c, ended->reason == REASON_NONE ? NULL : record_reason_name(ended->reason));
        csv_count(c, ended->number);
        csv_time(c, ended->at);
    } else {
        csv_word(c, NULL);
        csv_record(c, 0);
        csv_no_time(c);
    }
    csv_row(c);
}

static uint64_t digits_of(uint64_t number)
{
    uint64_t digits = 1;
    for (; number >= 10; number /= 10) {
        digits++;
    }
    return digits;
}

/* The size of the row of a message that stays in flight. */
static uint64_t row_size(const world *w, const record *sent)
{
    enum { FIXED_SIZE = sizeof ",,,,,,,.123456789,in flight,,,,\r\n" - 1 };
    component_name label;
    const char *component = record_component_label(w, sent, &label),
               *type = record_type_name(w, sent);
    return FIXED_SIZE + (component ? strlen(component) : 0) + (type ? strlen(type) : 0) +
           digits_of(sent->number) + digits_of(sent->node) + digits_of(sent->peer) +
           digits_of(sent->size) + digits_of((uint64_t)sent->at) +
           digits_of((uint64_t)sent->at / 1000000000);
}

static void on_send(messages *m, const world *w, const record *r)
{
    message *found = map_at(&m->sent, r->number);
    *found = (message){.sent = *r, .selected = window_concerns(m->window, w, r)};
    found->sent.body = NULL;
    found->row_size = row_size(w, r);
    m->unwritten += found->row_size;
}

/* Remembers the message for its next copy, and forgets the oldest one. */
static void keep(messages *m, message *found)
{
    uint64_t *slot = &m->ended[m->end_count++ % ENDED_KEPT];
    uint64_t oldest = *slot;
    found->has_ended = 1;
    m->unwritten -= found->row_size;
    *slot = found->sent.number;
    if (oldest > 0) {
        map_take(&m->sent, oldest, NULL);
    }
}

static void on_end(messages *m, const world *w, const record *r)
{
    message *found = map_find(&m->sent, r->cause);
    bool received = r->kind == RECORD_RECEIVE, again = found == NULL || found->received;
    bool selected = window_concerns(m->window, w, r);
    record sent = *r;
    if (found) {
        sent = found->sent;
        selected |= found->selected;
    } else {
        sent.number = r->cause;
        sent.node = received ? r->peer : r->node;
        sent.peer = received ? r->node : r->peer;
    }
    if (selected && window_overlaps(m->window, found ? found->sent.at : r->at, r->at)) {
        const char *outcome = received && again ? "received again" : received ? "received" : "lost";
        write_row(m, w, &sent, found != NULL, outcome, r);
    }
    if (found) {
        found->received |= received;
        if (!found->has_ended) {
            keep(m, found);
        }
    }
}

static void on_record(void *self, const world *w, const record *r, bool selected)
{
    (void)selected;
    if (r->kind == RECORD_SEND) {
        on_send(self, w, r);
    } else if (r->kind == RECORD_RECEIVE || r->kind == RECORD_LOST) {
        on_end(self, w, r);
    }
}

static void end(void *self, const world *w, const export_end *how)
{
    messages *m = self;
    GArray *numbers = in_flight_numbers(&m->sent);
    for (guint i = 0; i < numbers->len; i++) {
        const message *found = map_find(&m->sent, g_array_index(numbers, uint64_t, i));
        if (found->selected && !found->has_ended &&
            window_overlaps(m->window, found->sent.at, how->ended_at)) {
            write_row(m, w, &found->sent, true, "in flight", NULL);
        }
    }
    g_array_free(numbers, TRUE);
    map_clear(&m->sent);
    g_free(m->ended);
    csv_cut(m->csv, export_cut(how));
    csv_close(m->csv);
    g_free(m);
}

/* With the rows of the messages in flight. */
static uint64_t size(const void *self)
{
    const messages *m = self;
    return lines_size(&m->csv->out) + m->unwritten;
}

const exporter export_csv_messages = {
    .name = "csv-messages",
    .extension = ".messages.csv",
    .title = "table: a row for each message, with its delay or its loss",
    .begin = begin,
    .on_record = on_record,
    .end = end,
    .size = size,
};
