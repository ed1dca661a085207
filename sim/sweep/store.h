/*
 * The results database: SQLite with a write-ahead log. One process writes; others can read at the
 * same time. Committed runs survive kill -9; the next sweep repeats all others. schema.c contains
 * the tables and views.
 */
#ifndef DASIM_SWEEP_STORE_H
#define DASIM_SWEEP_STORE_H

#include "sweep/cells.h"
#include "sweep/result.h"
#include "sweep/worker.h"

#include <signal.h>

typedef struct store store;

#define STORE_ERROR (store_error_quark())
typedef enum store_error {
    STORE_ERROR_FILE,   /* exit status 4: cannot be opened, read or written */
    STORE_ERROR_READER, /* 0: all results are stored, but a reader keeps some in FILE-wal */
    STORE_ERROR_FOREIGN /* 2: not a results database, of another version, or with another unit */
} store_error;
GQuark store_error_quark(void);

typedef enum store_mode {
    STORE_CREATE, /* if it does not exist; else as STORE_WRITE */
    STORE_WRITE,
    STORE_READ
} store_mode;

/* Checks everything in a file that exists: its tables, the checksum of each row, and whether dasim
 * can have written its values. So readers never see damaged results. `file` NULL: in memory. */
store *store_open(const char *file, store_mode mode, GError **error);
/* When this flag is set, store_open() no longer waits for a file that is locked, nor goes on
 * checking it, and long queries of a reader fail. The error says "interrupted". */
void store_set_interrupt(const volatile sig_atomic_t *flag);

/* What the file contained when it was opened. */
typedef struct store_contents {
    uint64_t runs, failures;
    digest_value hash; /* of cells, runs and failures, in any order of writing */
} store_contents;
const store_contents *store_contents_of(const store *s);
/* The URI of a database for SQLite, for g_free(). In a read-only folder SQLite could not create the
 * files that readers share with a writer; such a database is opened without them. */
char *store_address(const char *file, bool for_reading);
/* Commits, and frees in any case. Returns false if the last runs are lost, or only in FILE-wal. */
bool store_close(store *s, GError **error);
/* Removes a database that this process has created but not filled. It stays if another process has
 * it open, or has stored a sweep in it. */
void store_remove_if_unused(const char *file);

/* All other functions return false or -1, with a STORE_ERROR_FILE, if there is an error. A
 * result whose metric has another unit in the database is a STORE_ERROR_FOREIGN. */

/* Returns the ID of the cell with these facts, and adds it if it is new. */
int64_t store_cell(store *s, const char *file, const cell_facts *facts, const char *label,
                   const char *settings, GError **error);
/* Marks these cells of store_cell() (int64_t) as the current versions among those with the same
 * parameters. This can change their IDs. */
bool store_make_current(store *s, GArray *cells, GError **error);
/* Calls on_seed() for each run of the cell, with or without a result. */
bool store_seeds(store *s, int64_t cell, void (*on_seed)(void *context, uint64_t seed, bool failed),
                 void *context, GError **error);
/* Both replace a failure of the run, and do nothing if it has a result.
 * `packed`: the bytes that the result was unpacked from. */
bool store_result(store *s, int64_t cell, const result *r, const void *packed, size_t size,
                  GError **error);
bool store_failure(store *s, int64_t cell, uint64_t seed, failure_kind kind, const char *reason,
                   GError **error);
/* Writes everything since the last commit. */
bool store_commit(store *s, GError **error);

/* All further queries see the same results, although a sweep adds more. Close the store soon: that
 * sweep cannot end before. */
bool store_freeze(store *s, GError **error);
/* For queries. */
struct sqlite3 *store_handle(store *s);
/* Prepares the statement only the first time. `sql` must be static. NULL is an error in every
 * function of SQLite that uses the result. Reset it after its use. */
struct sqlite3_stmt *store_statement(store *s, const char *sql);
/* Sets the last error of SQLite. It undoes everything since the last commit, so that no run lacks
 * some of its rows; all further writing then fails with the same error. */
void store_set_error(store *s, GError **error);

/* True if two sweeps are probably of one file: its names are equal apart from "./". A database does
 * not know the folder in which a sweep ran. So an absolute name also fits a relative one with which
 * it ends, if the questions are equal. In SQL, this is is_same_file(). */
bool store_is_same_file(const char *name, const char *question, const char *other,
                        const char *other_question);

#endif
