/*
 * The HTML page: one file that shows a run, or two runs side by side, in a browser. It needs no
 * server. See plots/viewer/README.md.
 *
 * During the run, records are stored as columns of numbers: about ten bytes for each record, plus
 * its body as text. The page is written at the end.
 */
#ifndef DASIM_EXPORT_HTML_H
#define DASIM_EXPORT_HTML_H

#include "export/export.h"

typedef struct html_run html_run;

/* Call it before the run starts. `about` is copied. */
html_run *html_run_new(const world *w, const export_about *about);
/* See exporter.on_record in export.h. */
void html_run_record(html_run *h, const world *w, const record *r, bool selected);
/* Bytes that the records so far need in memory. Only before html_run_end(). */
uint64_t html_run_memory(const html_run *h);
/* The run is over; the world is not needed any more. */
void html_run_end(html_run *h, const world *w, const export_end *how);
void html_run_free(html_run *h); /* NULL is allowed */

/* After html_run_end(): the JSON text that describes the run, which belongs to it, and the bytes of
 * all columns, to be freed. The page has both, and plots/viewer/data.js reads them. */
const char *html_run_about(const html_run *h);
unsigned char *html_run_columns(const html_run *h, size_t *size);

/* Pages will contain this simulator, as `make live` builds it. The bytes must stay valid. `old`: it
 * was built from other sources than dasim, and the page says so. */
void html_set_simulator(const void *bytes, size_t size, bool old);

/* Adds a scenario to the JSON list of a page with several lessons. */
void html_add_lesson(GString *lessons, const export_about *about);

/* Writes a page with one run, or with two runs to compare. `lessons` is NULL, or what
 * html_add_lesson() has made; the run is that of the first lesson. The caller checks `file` for
 * errors. */
void html_write(FILE *file, html_run *const *runs, size_t count, const GString *lessons);

#endif
