/*
 * CSV files that a scenario uses, read cell by cell. A path is relative to the folder of the
 * scenario; script/files.h says where it may lead.
 *
 * That folder can also contain private files. So only a file that is valid data becomes a part of
 * traces and HTML pages. After an invalid file there is no run, even if the scenario catches the
 * error: it could copy the text of the error to its outputs.
 */
#ifndef DASIM_SCRIPT_DATA_H
#define DASIM_SCRIPT_DATA_H

#include "script/values.h"

typedef struct data {
    const char *name; /* path in the scenario */
    const char *text; /* the whole file */
    const char *at;   /* the rest of the file */
    int line;         /* of the last cell */
    bool row_ended;   /* the last cell was the end of its row */
    bool has_begun;   /* data_next() has been called */
    int comment;      /* the line of the first comment so far; 0: none */
    location from;    /* location of the path in the scenario */
    lua_State *L;
} data;

typedef struct cell {
    const char *text; /* without quotes and spaces around it; not terminated */
    size_t size;
} cell;

/* Raises an error if the file cannot be read: exit status 4. `index`: the path on the stack. */
void data_open(lua_State *L, int index, const location *p, data *d);
/* Call it when the whole file was found to be valid. */
void data_close(const data *d);
/* Raises an error if the scenario has caught one between data_open() and data_close(). */
void data_check_closed(lua_State *L);

/* The command of a program at `index`: the files that it names become a part of the scenario. So
 * traces contain them, and a sweep knows when they have changed. */
void data_keep_program(lua_State *L, int index, const location *p);

/* Reads the next cell. Skips empty rows and comments ('#'). Returns false at the end. */
bool data_next(data *d, cell *c);

/* The number in a cell, multiplied by `unit`. `expected`: for the error if there is no number. */
int64_t data_number(const data *d, const cell *c, int64_t unit, const char *expected);

/* "<name>:<line>: found <cell>, expected <text>"; the second function is for other texts. Only
 * cells of .csv files are quoted. */
[[noreturn]] void data_fail(const data *d, const cell *c, const char *expected);
[[noreturn]] void data_fail_words(const data *d, const char *found, const char *expected);

#endif
