/* Shared by the files plot*.c. */
#ifndef DASIM_REPORT_PLOT_INTERNAL_H
#define DASIM_REPORT_PLOT_INTERNAL_H

#include "report/numbers.h"
#include "report/plot.h"

/* Of a figure. Systems allow 255 bytes, with the extension and while the file is written. */
enum { NAME_MAX_BYTES = 150 };

/* A parameter that differs between the chosen cells. */
typedef struct plot_axis {
    const char *name; /* borrowed */
    const char *unit; /* "ms", "%", "" */
    bool is_number;   /* all its values are numbers */
    bool is_time;
    double scale;      /* one `unit`, as a parsed value */
    GPtrArray *values; /* char *, borrowed: without duplicates, ascending */
} plot_axis;

typedef struct plot_point {
    guint cell; /* index in analysis.cells */
    double x;
} plot_point;

/* A line of a figure. */
typedef struct plot_series {
    char *name;            /* "raymond", "raymond loss=1%" */
    const char *algorithm; /* of all its cells, for colours and published costs; "": they differ */
    GArray *points;        /* plot_point, ascending by x */
    guint hue;             /* its colour and symbol in plots/style.gp, from 1 */
    guint paler;           /* 0: the full colour; 1, 2, ...: steps towards white */
    guint symbol;          /* from 1 */
} plot_series;

/* What all figures of a sweep have in common. */
typedef struct plot_frame {
    const analysis *analysis;
    const plot_choice *choice;
    const plot_paper *paper;
    GPtrArray *axes;    /* plot_axis * */
    const plot_axis *x; /* NULL if no axis has numbers */
    GPtrArray *series;  /* plot_series *, sorted by name */
    bool is_over_nodes; /* the number of nodes grows with x */
    GArray *cells;      /* guint: indexes of the chosen cells */
} plot_frame;

/* Returns false and an error (PLOT_ERROR_CHOICE). Call plot_frame_clear() in both cases. */
bool plot_frame_init(plot_frame *f, const analysis *a, const plot_choice *choice, GError **error);
void plot_frame_clear(plot_frame *f);
bool plot_is_chosen(const analysis *a, const analysis_cell *c, const char *const *where);
/* The parameters that differ and are on no axis: "raymond loss=1%". To be freed.
 * `y` can be NULL. */
char *plot_series_name(const plot_frame *f, const plot_axis *y, const analysis_cell *c);

/* A value of a parameter, in the unit of its axis. */
double plot_axis_value(const plot_axis *axis, const char *value);
/* "think (ms)" */
char *plot_axis_title(const plot_axis *axis);

/* Returns true if a logarithmic axis shows this range better. */
bool plot_is_wide(double min, double max);

/* The unit of a metric in the chosen cells, and the axis title: "waiting time (ms)". */
number_unit plot_unit(const plot_frame *f, const analysis_metric *m);
char *plot_title(const analysis_metric *m, number_unit unit);

/* A number with seven digits, the same on every machine. */
void plot_append(GString *text, double value);
/* "NAME = 'VALUE'" and a line end. */
void plot_set(plot *p, const char *name, const char *value);
/* "set xrange [1:10]", and a logarithmic scale if wanted; `axis`: "x", "y" or "cb". */
void plot_set_range(plot *p, const char *axis, double min, double max, bool is_logarithmic);
/* The end of the first line if `text` is broken at a space after at most `max` bytes. */
const char *plot_line_end(const char *text, size_t max);
/* The names of plot_series *; "" is left out. Sets the variables series, label[] and longest
 * (characters of the longest label), legend (the height of the legend, as a fraction of the figure;
 * 0: the names stand beside the lines), hue[], paler[] and symbol[].
 * `needs_legend`: even if the names have room beside the lines. */
void plot_set_names(plot *p, const plot_paper *paper, const char *const *names,
                    const GPtrArray *series, bool needs_legend);

/* The variables hue[], paler[] and symbol[]. */
void plot_set_colours(plot *p, const GPtrArray *series);
/* Sets `hue`, `paler` and `symbol` of all series. */
void plot_choose_colours(plot_frame *f);

plot *plot_new(const plot_frame *f, const analysis_metric *m, const char *name, const char *script);
void plot_free(void *p);

/* What lines or dots show. */
typedef struct plot_values {
    const analysis_metric *metric; /* NULL: shares of runs, in percent */
    char *title;                   /* of the axis */
    estimate *cells;               /* same indexes as analysis.cells; without runs: no point */
    double divisor;                /* one unit of the axis */
} plot_values;

/* Each fills `p`. Returns false if there is nothing to see. */
bool plot_lines(const plot_frame *f, const plot_values *v, plot *p);
bool plot_dots(const plot_frame *f, const plot_values *v, plot *p);

/* Each appends its figure of a metric, unless there is nothing to see. */
void plot_distribution(const plot_frame *f, const analysis_metric *m, GPtrArray *out);
void plot_map(const plot_frame *f, const analysis_metric *m, GPtrArray *out);

/* `heights`: positions of labels, 0 .. 1, in any order. Moves them as little as possible so that
 * they are at least `distance` apart. */
void plot_separate(double *heights, size_t count, double distance);

#endif
