/* Tables with aligned columns: as Markdown that is readable without rendering, or for a
 * terminal. */
#ifndef DASIM_REPORT_TEXT_TABLE_H
#define DASIM_REPORT_TEXT_TABLE_H

#include <glib.h>

typedef struct text_table text_table;

/* `align`: 'l' (left) or 'r' (right) for each column. */
text_table *text_table_new(const char *align);
void text_table_free(text_table *t);

typedef enum text_cell {
    TEXT_CELL_PLAIN,
    TEXT_CELL_CODE, /* a command to copy */
    TEXT_CELL_BEST  /* bold, or with a star */
} text_cell;

/* Adds the next cell, row by row; the first row has the titles. The text can contain any
 * characters. text_table_take() frees `text` with g_free(). */
void text_table_take_as(text_table *t, text_cell kind, char *text);
void text_table_take(text_table *t, char *text);
void text_table_add(text_table *t, const char *text);

typedef enum text_table_style { TEXT_TABLE_MARKDOWN, TEXT_TABLE_PLAIN } text_table_style;
void text_table_append(const text_table *t, text_table_style style, GString *out);

#endif
