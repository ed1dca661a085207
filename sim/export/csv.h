/*
 * Writes tables in the format of RFC 4180: fields are separated by commas, lines end with CR LF,
 * and a field is in quotes if it needs them. Private to the csv_*.c files.
 */
#ifndef DASIM_EXPORT_CSV_H
#define DASIM_EXPORT_CSV_H

#include "export/lines.h"

typedef struct csv {
    lines out;
    GString *scratch; /* for a field that consists of several parts */
    uint32_t columns;
} csv;

csv *csv_new(FILE *file, const char *header); /* "number,at_ns": writes the first line */
void csv_close(csv *c);                       /* writes the rest and frees */

/* The last row of a table whose run has ended early: "# cut here", the reason, and empty fields.
 * `reason` NULL: no row. */
void csv_cut(csv *c, const char *reason);

/* Each of these appends one field. */
void csv_word(csv *c, const char *word); /* a name that needs no quotes; NULL: empty */
void csv_text(csv *c, const char *text); /* any text */
void csv_count(csv *c, uint64_t value);
void csv_number(csv *c, int64_t value);
void csv_node(csv *c, uint32_t node);     /* NOBODY: empty */
void csv_record(csv *c, uint64_t number); /* 0: empty */
void csv_time(csv *c, int64_t ns);        /* two fields: ns, and seconds with nine digits */
void csv_no_time(csv *c);                 /* the same, empty */
void csv_row(csv *c);                     /* ends the line */

#endif
