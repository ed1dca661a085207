/*
 * Checksums of rows, as functions for the statements of dasim:
 *
 *   row_hash(value, ...)    of the values of a row, with their types
 *   rows_hash(value, ...)   the same of all rows of a query, in any order
 *
 * Both return 16 bytes, big-endian as all digests in a results database. Private to sim/sweep.
 */
#ifndef DASIM_SWEEP_ROW_HASH_H
#define DASIM_SWEEP_ROW_HASH_H

#include "base/digest.h"

#include <sqlite3.h>

enum { DIGEST_BYTES = 16 };

/* Adds both functions to a connection. */
bool row_hash_register(sqlite3 *db);

void digest_to_bytes(digest_value value, unsigned char bytes[DIGEST_BYTES]);
digest_value digest_from_bytes(const unsigned char bytes[DIGEST_BYTES]);

#endif
