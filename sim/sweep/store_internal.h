/* An open results database, for store.c (opening, transactions) and store_rows.c (contents). */
#ifndef DASIM_SWEEP_STORE_INTERNAL_H
#define DASIM_SWEEP_STORE_INTERNAL_H

#include "sweep/store.h"

#include "sweep/row_hash.h"
#include "sweep/schema.h"

struct store {
    sqlite3 *db;
    char *file;
    bool is_open; /* store_open() has returned */
    bool is_damaged;
    bool has_cut_query; /* because of an interrupt */
    bool has_made_log;  /* as a reader; see store_lacks_log() */
    bool in_transaction;
    GError *failure;        /* has undone a transaction, so nothing more is written; NULL: none */
    bool has_begun_log;     /* it has set the mode WAL */
    bool has_new_runs;      /* a sweep has added some */
    GHashTable *statements; /* prepared statements, by the address of their text */
    GHashTable *properties, *metrics; /* name -> ID; empty if the database is only read */
    GHashTable *keys;                 /* ID of a cell -> digest_value, of store_cell() */
    int64_t data_version;             /* of SQLite, when these IDs were last checked */
    store_contents contents;
};

/* Returns false and an error if SQLite would wait or destroy data when it opens this database. This
 * process must not have it open: closing any descriptor of a file releases the locks on it. */
bool store_can_use_files(const char *file, bool writes, GError **error);
/* The header demands FILE-wal, but it does not exist: another program has closed the database.
 * Then even a reader creates FILE-wal and FILE-shm. */
bool store_lacks_log(const char *file);

/* Begins a transaction unless there is one. */
bool store_begin(store *s, GError **error);
/* Executes a statement that returns no rows, and resets it. */
bool store_execute(store *s, sqlite3_stmt *statement, GError **error);
/* Does nothing if the database has a metric with this name. */
bool store_add_metric(store *s, const metric_kind *kind, GError **error);
/* Returns false and an error if the database ("main", or the name of an attached one) has a measure
 * whose name is now that of a metric of dasim: new runs cannot be stored together with it. */
bool store_has_free_names(store *s, const char *database, const char *file, GError **error);
/* The ID that a query of one row returns; -1 and an error if there is no row. */
int64_t store_find_id(store *s, sqlite3_stmt *statement, GError **error);
/* Makes this version of a scenario the current one. Returns the ID of the sweep, or -1. */
int64_t store_move_sweep_to_end(store *s, int64_t sweep, GError **error);
/* The database has all sweeps and cells of the attached one, `other`. They become the latest
 * versions, in the order that they have there. */
bool store_take_versions(store *s, GError **error);
/* Returns false and an error if another process has given one of the cells a new ID. */
bool store_has_its_cells(store *s, GError **error);

/* Defines is_same_file() for SQL, see store_is_same_file(). */
bool store_register_is_same_file(sqlite3 *db);

#endif
