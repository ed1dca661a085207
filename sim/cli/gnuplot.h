/*
 * Draws figures with gnuplot. The script and the data stay beside the image, so that anyone can
 * change them and draw the figure again: `gnuplot NAME.gp >NAME.svg`.
 */
#ifndef DASIM_CLI_GNUPLOT_H
#define DASIM_CLI_GNUPLOT_H

#include "cli/cli.h"

#define GNUPLOT_TABLE "trace.in-flight.csv" /* in the folder of the figures */

extern const char *const gnuplot_formats[]; /* "svg", ...; NULL-terminated */

typedef struct figure {
    const char *folder;  /* that of gnuplot_begin() */
    const char *name;    /* of the files, without extension */
    const char *script;  /* written to NAME.gp */
    const GString *data; /* written to NAME.tsv; NULL: the script reads GNUPLOT_TABLE */
} figure;

/* Creates the folder and those above it, if they are missing. Returns false after an error, which
 * it has reported. */
bool gnuplot_make_folder(const char *folder);
/* Starts the process that will run gnuplot in this folder for this one, which can then be confined.
 * Returns false after an error, which it has reported. */
bool gnuplot_begin(const char *folder);
void gnuplot_remove_folders(void); /* those that gnuplot_make_folder() has created, if empty */
/* For each file in the folder of the figures, which can come from a stranger: a link can lead to
 * any file, and a named pipe can block its writer for ever. Returns EXIT_AS_EXPECTED, or the exit
 * status after it has reported a link, a pipe or a device. */
int gnuplot_refuse_special(const char *file);

/* Writes script and data, then NAME.FORMAT for each of `formats`: svg, pdf, png or tex,
 * NULL-terminated. The same figure always gives the same bytes. A script that somebody has changed
 * stays, and is not run. Returns the exit status; if that fails, it prints a line on standard
 * error. */
int gnuplot_draw(const figure *f, const char *const *formats);

#endif
