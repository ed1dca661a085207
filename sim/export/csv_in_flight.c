/* The table of messages in flight: a row for each time at which their number has changed, with the
 * new number, and one each for the beginning and the end of the selected time.
 *
 * The table for a figure has only the first EXACT_ROWS of these rows. Later rows form groups, which
 * are at most 1/COLUMNS of the figure wide. Only the lowest, the highest and the last row of a
 * group are written. So the table grows with the logarithm of the time. */
#include "export/csv.h"
#include "export/export.h"
#include "export/in_flight.h"

enum { EXACT_ROWS = 10000, COLUMNS = 2000 };

typedef struct row {
    int64_t at;
    uint64_t messages;
} row;

typedef struct row_group {
    int64_t from;
    row lowest, highest, last;
} row_group;

typedef struct flight {
    csv *csv;
    in_flight *messages;
    /* Only for a figure: */
    uint64_t rows;   /* number of all rows so far, written or not */
    int64_t from;    /* time of the first one */
    row_group group; /* not written yet, if there are rows */
} flight;

static void write_row(void *self, int64_t at, uint64_t messages)
{
    flight *f = self;
    csv_time(f->csv, at);
    csv_count(f->csv, messages);
    csv_row(f->csv);
}

static void write_group(flight *f)
{
    const row_group *g = &f->group;
    bool rises = g->lowest.at < g->highest.at;
    const row rows[] = {rises ? g->lowest : g->highest, rises ? g->highest : g->lowest, g->last};
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        if (i == 0 || rows[i].at > rows[i - 1].at) {
            write_row(f, rows[i].at, rows[i].messages);
        }
    }
}

static void group_row(void *self, int64_t at, uint64_t messages)
{
    flight *f = self;
    row_group *g = &f->group;
    row new = {at, messages};
    f->rows++;
    if (f->rows > EXACT_ROWS && at - g->from < (at - f->from) / COLUMNS) {
        g->lowest = messages < g->lowest.messages ? new : g->lowest;
        g->highest = messages > g->highest.messages ? new : g->highest;
        g->last = new;
        return;
    }
    if (f->rows == 1) {
        f->from = at;
    } else {
        write_group(f);
    }
    *g = (row_group){at, new, new, new};
}

static flight *flight_new(FILE *file, const window *seen,
                          void (*on_row)(void *self, int64_t at, uint64_t messages))
{
    flight *f = g_new0(flight, 1);
    f->csv = csv_new(file, "at_ns,at_s,messages");
    f->messages = in_flight_new(seen, on_row, f);
    return f;
}

static void *begin(FILE *file, const world *w, const export_about *about)
{
    (void)w;
    return flight_new(file, about->window, write_row);
}

static void *begin_figure(FILE *file, const world *w, const export_about *about)
{
    (void)w;
    return flight_new(file, about->window, group_row);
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
    if (f->rows > 0) {
        write_group(f);
    }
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

const exporter export_in_flight_figure = {
    .extension = ".in-flight.csv",
    .begin = begin_figure,
    .on_record = on_record,
    .end = end,
};
