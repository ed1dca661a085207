/* The table of messages in flight: a row for each time at which their number has changed, with the
 * new number, and one each for the beginning and the end of the selected time. */
#include "export/csv.h"
#include "export/export.h"
#include "export/in_flight.h"

typedef struct flight {
    csv *csv;
    in_flight *messages;
} flight;

static void write_row(void *self, int64_t at, uint64_t messages)
{
    flight *f = self;
    csv_time(f->csv, at);
    csv_count(f->csv, messages);
    csv_row(f->csv);
}

static void *begin(FILE *file, const world *w, const export_about *about)
{
    (void)w;
    flight *f = g_new0(flight, 1);
    f->csv = csv_new(file, "at_ns,at_s,messages");
    f->messages = in_flight_new(about->window, write_row, f);
    return f;
}

static void on_record(void *self, const world *w, const record *r, bool selected)
{
    (void)selected;
    in_flight_record(((flight *)self)->messages, w, r);
}

static void end(void *self, const world *w, const export_end *how)
{
    (void)w;
    flight *f = self;
    in_flight_end(f->messages, how->ended_at);
    csv_cut(f->csv, export_cut(how));
    csv_close(f->csv);
    g_free(f);
}

static uint64_t size(const void *self)
{
    enum { ROW_SIZE = 28 };
    const flight *f = self;
    return lines_size(&f->csv->out) + in_flight_pending(f->messages) * ROW_SIZE;
}

const exporter export_csv_in_flight = {
    .name = "csv-in-flight",
    .extension = ".in-flight.csv",
    .title = "table: the number of messages in flight, whenever it changes",
    .begin = begin,
    .on_record = on_record,
    .end = end,
    .size = size,
};
