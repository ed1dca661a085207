/*
 * Memory is limited: the last TIMES_KEPT times can be corrected, and the last ENDED_KEPT messages
 * that arrived or were lost are remembered. A copy that arrives even later is not counted.
 */
#include "export/in_flight.h"

#include <glib.h>

enum { TIMES_KEPT = 1 << 16, ENDED_KEPT = 1 << 16 };

typedef struct moment {
    int64_t at;
    uint64_t messages;
    bool is_row; /* it is counted in `pending` */
} moment;

typedef struct sent_message {
    int64_t at;
    uint32_t is_selected;
    uint32_t has_ended; /* its first copy has arrived or is lost */
} sent_message;

struct in_flight {
    const window *seen;
    void (*report)(void *context, int64_t at, uint64_t messages);
    void *context;
    moment reported; /* the last one; at -1: none. Its number can be that of a later time */
    moment *times;   /* ring buffer */
    uint64_t first, count;
    uint64_t pending; /* selected times in the ring buffer at which the number has changed */
    map sent;         /* number of the SEND -> sent_message */
    uint64_t *ended;  /* ring buffer: the SENDs of messages that have ended */
    uint64_t end_count;
};

in_flight *in_flight_new(const window *seen,
                         void (*report)(void *context, int64_t at, uint64_t messages),
                         void *context)
{
    in_flight *f = g_new0(in_flight, 1);
    f->seen = seen;
    f->report = report;
    f->context = context;
    f->reported.at = -1;
    f->times = g_new(moment, TIMES_KEPT);
    f->ended = g_new0(uint64_t, ENDED_KEPT);
    map_init(&f->sent, sizeof(sent_message));
    return f;
}

static moment *nth(const in_flight *f, uint64_t i)
{
    return &f->times[i % TIMES_KEPT];
}

static void report(in_flight *f, int64_t at, uint64_t messages)
{
    f->reported = (moment){.at = at, .messages = messages};
    f->report(f->context, at, messages);
}

/* The selected time lasts at least until `at`. */
static void report_beginning(in_flight *f, int64_t at)
{
    int64_t begin = MAX(f->seen->from, 0);
    if (f->reported.at < 0 && at >= begin) {
        report(f, begin, f->reported.messages);
    }
}

static void report_first(in_flight *f)
{
    moment m = *nth(f, f->first++);
    f->pending -= m.is_row;
    if (m.at > f->seen->until) {
        return;
    }
    if (m.at > f->seen->from && m.at > 0) {
        report_beginning(f, m.at);
        if (m.messages != f->reported.messages) {
            report(f, m.at, m.messages);
        }
    }
    f->reported.messages = m.messages;
}

/* Updates `pending` after the number of messages at this time has changed. */
static void count_row(in_flight *f, uint64_t i)
{
    moment *m = nth(f, i);
    const moment *before = i > f->first ? nth(f, i - 1) : &f->reported;
    f->pending -= m->is_row;
    m->is_row = m->messages != before->messages && window_overlaps(f->seen, m->at, m->at);
    f->pending += m->is_row;
}

/* The present time, with the number of messages so far. */
static moment *now(in_flight *f, int64_t at)
{
    moment last = f->count > 0 ? *nth(f, f->count - 1) : (moment){.at = -1};
    if (last.at != at) {
        if (f->count > 0) {
            count_row(f, f->count - 1);
        }
        if (f->count - f->first == TIMES_KEPT) {
            report_first(f);
        }
        *nth(f, f->count++) = (moment){.at = at, .messages = last.messages};
    }
    return nth(f, f->count - 1);
}

/* Another copy was in flight from the first time until now. */
static void add_copy(in_flight *f, int64_t from, int64_t until)
{
    now(f, until);
    uint64_t i = f->count - 1;
    while (i > f->first && nth(f, i - 1)->at >= from) {
        nth(f, --i)->messages++;
    }
    count_row(f, i);
}

/* Remembers the message for its next copy, and forgets the oldest one. */
static void keep(in_flight *f, uint64_t message)
{
    uint64_t *slot = &f->ended[f->end_count++ % ENDED_KEPT];
    if (*slot > 0) {
        map_take(&f->sent, *slot, NULL);
    }
    *slot = message;
}

void in_flight_record(in_flight *f, const world *w, const record *r)
{
    bool is_selected = window_concerns(f->seen, w, r);
    if (r->kind == RECORD_SEND) {
        *(sent_message *)map_at(&f->sent, r->number) = (sent_message){r->at, is_selected, false};
        /* Its RECEIVE or LOST can still select it; then add_copy() needs this time. */
        now(f, r->at)->messages += is_selected;
    } else if (r->kind == RECORD_RECEIVE || r->kind == RECORD_LOST) {
        sent_message *m = map_find(&f->sent, r->cause);
        if (m && m->is_selected && !m->has_ended) {
            now(f, r->at)->messages--;
        } else if (m && (m->is_selected || is_selected)) {
            add_copy(f, m->at, r->at);
        }
        if (m && !m->has_ended) {
            m->has_ended = 1;
            keep(f, r->cause);
        }
    }
}

bool in_flight_is_send_selected(const in_flight *f, uint64_t number)
{
    const sent_message *message = map_find(&f->sent, number);
    return message && message->is_selected && window_overlaps(f->seen, message->at, message->at);
}

uint64_t in_flight_pending(const in_flight *f)
{
    return f->pending;
}

void in_flight_end(in_flight *f, int64_t at)
{
    int64_t last = MIN(at, f->seen->until);
    while (f->first < f->count) {
        report_first(f);
    }
    report_beginning(f, last);
    if (f->reported.at >= 0 && f->reported.at < last) {
        report(f, last, f->reported.messages);
    }
    map_clear(&f->sent);
    g_free(f->times);
    g_free(f->ended);
    g_free(f);
}

static void collect(void *context, uint64_t key, int64_t unused)
{
    (void)unused;
    g_array_append_val((GArray *)context, key);
}

static gint by_number(gconstpointer a, gconstpointer b)
{
    uint64_t x = *(const uint64_t *)a, y = *(const uint64_t *)b;
    return (x > y) - (x < y);
}

GArray *in_flight_numbers(const map *sent)
{
    GArray *numbers = g_array_new(FALSE, FALSE, sizeof(uint64_t));
    map_each(sent, collect, numbers);
    g_array_sort(numbers, by_number);
    return numbers;
}

bool arrivals_is_duplicate(arrivals *known, const record *end)
{
    uint64_t *send = &known->sends[end->cause % G_N_ELEMENTS(known->sends)];
    const bool is_duplicate = *send == end->cause;
    *send = end->kind == RECORD_RECEIVE ? end->cause : *send;
    return is_duplicate;
}
