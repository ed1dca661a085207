/*
 * Figures of a sweep: a metric over one parameter, with a line for each combination of the others.
 * A figure consists of a table and of settings for one of the scripts in plots/. Both depend only
 * on the database, so the same results always give the same bytes.
 */
#ifndef DASIM_REPORT_PLOT_H
#define DASIM_REPORT_PLOT_H

#include "plugin/plugin.h"
#include "report/analysis.h"

typedef struct plot {
    char *name;         /* of its files, without extension: "messages_per_entry" */
    const char *script; /* file in plots/ that draws it: "lines.gp" */
    GString *settings;  /* gnuplot commands that run before the script: axes, labels */
    GString *data;      /* the table: columns separated by spaces */
    double height;      /* cm */
    bool is_optional;   /* it is drawn only if the user chooses it */
} plot;

/* Where a figure is printed or shown. */
typedef struct plot_paper {
    const char *name;     /* "column" */
    double width, height; /* cm; a diagram of a run has its own height */
    double height_max;    /* cm */
    double points;        /* size of the text */
    bool is_slide;
} plot_paper;

/* Those of --width, NULL-ended. The first one is the default. */
extern const plot_paper *const plot_papers[];

typedef struct plot_choice {
    const char *x;            /* parameter on the x axis; NULL: the numeric one with most values */
    const char *const *where; /* "name=value", NULL-terminated: only these cells; NULL: all */
    const char *only;         /* name of a figure; NULL: all figures */
    catalogue *modules;       /* for the published costs (dashed lines); NULL: without them */
    const GArray *shares;     /* of report_read_shares(); NULL: no figures of properties */
    const char *title;        /* NULL: the question of the scenario; "": none */
    const plot_paper *paper;  /* NULL: plot_papers[0] */
} plot_choice;

/* Is the module that `modules` has loaded for the algorithm of the cell the file that has run? If
 * not, a module of the user gets no published costs. One of dasim does, because its file changes
 * with the compiler. */
bool plot_has_module_of(catalogue *modules, const analysis_cell *c);

#define PLOT_ERROR (plot_error_quark())
typedef enum plot_error {
    PLOT_ERROR_CHOICE, /* the choice does not fit the sweep */
    PLOT_ERROR_EMPTY   /* the sweep has no values */
} plot_error;
GQuark plot_error_quark(void);

/* plot *: first one figure for each metric, in the order of metric_all(), then distributions,
 * maps and properties. NULL and an error if there is none. */
GPtrArray *plots_of(const analysis *a, const plot_choice *choice, GError **error);

/* The title, then the details, in lines that fit the paper. Both can be empty. */
void plot_append_title(GString *text, const plot_paper *paper, const char *title,
                       const char *details);

#endif
