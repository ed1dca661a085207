/* The two parts of `dasim plot`: figures of a sweep (plot.c) and of one run (plot_trace.c). */
#ifndef DASIM_CLI_PLOT_H
#define DASIM_CLI_PLOT_H

#include "cli/cli.h"

#include "report/plot.h"

typedef struct plot_job {
    const arguments *arguments;
    const char *file;        /* a results database or a trace */
    char *folder;            /* for the figures */
    char **formats;          /* "svg", ...; NULL-terminated */
    const char *title;       /* of --title; NULL: the question of the scenario; "": none */
    const plot_paper *paper; /* of --width */
    int status; /* exit status; if not EXIT_AS_EXPECTED, a line was printed on standard error */
    GPtrArray *images;  /* char *: those that were drawn, without their folder: "gantt.svg" */
    bool is_damaged;    /* the trace; the figures show its valid part */
    bool has_lost_name; /* standard output cannot be written, which stops no figure */
} plot_job;

/* Draws a figure in all formats and prints its file name. The script consists of plots/style.gp and
 * `commands`. `height`: cm. `data`: its table; NULL: none. Sets the status. */
void plot_draw(plot_job *job, const char *name, double height, const char *commands,
               const GString *data);

void plot_trace(plot_job *job);

#endif
