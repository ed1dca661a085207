/*
 * Reads native traces (.dtrace). A trace contains every record of a run, its settings and
 * expectations, the descriptions of its algorithms, and all changes in their declared fields.
 * README.md specifies the format; the exporter in native_write.c writes it.
 *
 * The records of a trace drive a replayed world (kernel/world.h), so that exporters, metrics and
 * properties see what they saw in the live run. Invalid files give an error.
 */
#ifndef DASIM_EXPORT_NATIVE_H
#define DASIM_EXPORT_NATIVE_H

#include "export/export.h"
#include "observe/intervals.h"

#define NATIVE_ERROR (native_error_quark())
typedef enum native_error {
    NATIVE_ERROR_UNREADABLE, /* exit status 4 */
    NATIVE_ERROR_BAD         /* exit status 2: not a trace, or of an unknown version */
} native_error;
GQuark native_error_quark(void);

typedef struct native_trace native_trace;

/* Checks the checksums of the whole file. Returns NULL and an error if not even its first frame is
 * valid. If a frame has a valid checksum, but invalid records, native_replay() finds that out. */
native_trace *native_open(const char *file, GError **error);
void native_close(native_trace *t); /* NULL is allowed */

const export_about *native_about(const native_trace *t); /* its window is the whole run */
/* The end of the run or, if the trace is damaged, of its valid part. */
const export_end *native_end(const native_trace *t);
/* Describes the damage in one sentence that names the frame and its records, or says that the trace
 * is the copy of an incomplete one; NULL: it is complete. */
const char *native_fault(const native_trace *t);
uint64_t native_records(const native_trace *t); /* number of valid records */
bool native_has_states(const native_trace *t);
/* The bytes of the declared fields of one node. */
size_t native_state_size(const world_config *config);
/* False if native_world() refuses a trace of such a run that contains the states of the nodes. */
bool native_states_fit(const world_config *config);

/* Makes a world before its first record, so that observers can be added. It belongs to the trace,
 * which has only one: a second call is a bug. Returns NULL and an error if no world can be made. */
world *native_world(native_trace *t, GError **error);
/* native_replay() calls `reason_to_stop` before each frame of records, and ends if it returns a
 * text. A replay then shows an interrupted run: native_end() has this text, which must stay
 * valid. */
void native_set_stop(native_trace *t, const char *(*reason_to_stop)(const void *context),
                     const void *context);
/* The end of such an interrupted run, after the records that the world has replayed so far. Its
 * `whole` belongs to the trace. */
export_end native_early_end(native_trace *t, const char *reason);
/* native_replay() calls `on_epilogue` between two records, when the epilogue of the run begins. */
void native_set_on_epilogue(native_trace *t, void (*on_epilogue)(void *context), void *context);
/* Reads the valid record with this number, 1 to native_records(). Fast for neighbours of the last
 * one. Its body is valid until the next call. Returns false if the record is invalid. */
bool native_find(native_trace *t, uint64_t number, record *r);
/* Calls `see` for each interval in which a client waits for a lock or holds it, and perhaps for
 * others, in the order of their ends. They may have no times. Fast, unless the trace is damaged.
 * Call native_world() before. Returns false and an error as native_replay(). */
bool native_locks(native_trace *t, void (*see)(void *context, const interval *lock), void *context,
                  GError **error);
/* Replays all valid records in that world. Returns false and an error if records contradict each
 * other: then the file was not written by dasim. */
bool native_replay(native_trace *t, GError **error);

#endif
