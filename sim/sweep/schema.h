/* The tables and views of a results database, as SQL; README.md explains them. Private to
 * sim/sweep. */
#ifndef DASIM_SWEEP_SCHEMA_H
#define DASIM_SWEEP_SCHEMA_H

#include <glib.h>
#include <sqlite3.h>

enum {
    SCHEMA_APPLICATION = 0x64617369, /* "dasi"; the command `file` shows it */
    SCHEMA_VERSION = 13,    /* increase it after every change of the tables or of a checksum */
    SCHEMA_VERSION_MIN = 12 /* the oldest one with the same tables and checksums */
};

/* Appends the statements that create everything. */
void schema_append(GString *sql);
/* Finds the name of a table or view that the database lacks or has in another form, for g_free();
 * NULL: there is none. Additional ones are allowed. Returns false if SQLite has an error. */
bool schema_find_difference(sqlite3 *db, char **different);
/* The names of the tables of dasim in the order of the alphabet, and NULL. Free only the list. */
const char **schema_tables(void);

/* A table whose rows have a checksum. The expressions are SQL; `hash` contains no IDs, so merged
 * rows keep their checksum. That of `runs` is computed by result_hash(). */
typedef struct schema_hash {
    const char *table, *hash, *label; /* label: how messages name a row */
    const char *key;                  /* condition with ?1 and ?2 that selects a row; NULL: none */
} schema_hash;
typedef enum hashed_table {
    HASHED_SWEEPS,
    HASHED_CELLS,
    HASHED_FAILURES,
    HASHED_METRICS,
    HASHED_TABLES
} hashed_table;
extern const schema_hash schema_hashes[HASHED_TABLES];

/* The columns of the table `runs`, without its key and its hash: "status, exit_status, ..." */
const char *schema_run_columns(void);

#endif
