/* Shared by `run`, `export`, `show` and `view`: selecting a part of a run, writing traces, reading
 * native traces. Functions that report an error print one line to standard error. */
#ifndef DASIM_CLI_TRACING_H
#define DASIM_CLI_TRACING_H

#include "cli/cli.h"

#include "export/native.h"
#include "observe/window.h"
#include "run/run.h"

/* clang-format off */
#define WINDOW_OPTIONS \
    {"from", "TIME", "for traces: omit records before this time, such as 1.5s"}, \
    {"until", "TIME", "for traces: omit records after this time"}, \
    {"node", "LIST", "for traces: only these nodes and their messages, such as 0,3,5..7"}, \
    {"type", "LIST", \
     "for traces: only these messages, operations, timers or kinds, such as REQUEST,CRASH"}
/* clang-format on */

/* Reads --from, --until, --node and --type. Call window_clear() in any case. Returns false after an
 * error, which it has reported. */
bool cli_window(const arguments *a, window *x);
/* Returns true if the world has the selected nodes and types; otherwise reports the error. */
bool cli_window_fits(const window *x, const world_config *config);
/* The same for the end of the run, which must not be before --from. */
bool cli_window_fits_end(const window *x, int64_t ended_at);
/* Both for the run of a trace. */
bool cli_window_fits_trace(const window *x, const native_trace *t, const world *w);

/* The exporter with the name `to`; if that is NULL, the one for the extension of the file. "-" and
 * names without an extension mean text. Returns NULL after an error, which it has reported. */
const exporter *cli_exporter(const char *file, const char *to);
/* Returns false, and reports it, if the extension is that of another format of dasim than HTML. */
bool cli_can_be_page(const char *file);
/* Appends a line for each format to a help text. */
void cli_list_exporters(GString *text);

/* No run writes gigabytes unless the user asks for it. The help texts name this size. */
#define TRACE_LIMIT INT64_C(500000000)

/* The explanation of a run that was cut because its page has reached the limit. */
extern const char page_is_full[];
/* To be called for each record of a page that has `size` bytes so far. Its compression can take
 * longer than the run, so this ends the work early enough for `ulimit -t`. */
void page_reserve_time(const record *r, uint64_t size);

/* Data files can have half of the limit; it reports those that it leaves out. The caller frees the
 * list. */
source_file *files_that_fit(const export_about *about, uint64_t limit);

/* A file that an exporter writes. */
typedef struct writing {
    output out;
    const exporter *as;
    const window *window;
    bool is_open, without_state, is_full;
    const char *chaos;    /* the value of --chaos of a live run; NULL: none */
    void *self;           /* the state of the exporter, between begin and end */
    uint64_t limit;       /* bytes; the run or the export ends when the file has this size */
    int64_t start;        /* the position in the file at which this output begins */
    uint64_t unchecked;   /* bytes that can have been written since the size was checked */
    uint64_t change_size; /* bytes that the changes of one state can need in the output */
    bool reached_limit;   /* see export_about */
    bool is_page;
    bool is_of_run; /* it is a --trace, not the output of an export */
} writing;

/* Returns false, and reports the error, if the exporter cannot write a part of a run. */
bool writing_fits(const exporter *as, const window *seen);
/* Returns EXIT_AS_EXPECTED, or the exit status after an error, which it has reported. */
int writing_open(writing *x, const char *file, const exporter *as, const window *seen);
void writing_begin(writing *x, const world *w, export_about about);
void writing_record(void *self, const world *w, const record *r);
/* The same, for a file with a limit. Returns true, and sets `is_full`, if the file has
 * reached the limit or can no longer be written. */
bool writing_fill(writing *x, const world *w, const record *r);
char *writing_why_full(const writing *x); /* the caller frees it */
void writing_end(writing *x, const world *w, const export_end *how);
/* Returns false after an error, which it has reported; then there is no file. */
bool writing_close(writing *x);
void writing_drop(writing *x); /* leaves no file; does nothing if none is open */
/* A reason to end a replay if one of these files can no longer be written; otherwise NULL. */
const char *writing_failure(const writing *all, size_t count);

/* Several files that are written at the same time. */
typedef struct writings {
    writing all[RUN_OBSERVERS_MAX];
    size_t count;
} writings;

/* Opens a file for each option with this name. After an error, which it has reported, it returns
 * false and sets the exit status; call writings_drop() for the files before. */
bool writings_open(writings *x, const arguments *a, const char *name, const window *seen,
                   int *status);
/* The changes of the last record can still fill a table. Reports each such output, and returns
 * false if there is one. */
bool writings_have_their_end(const writings *x);
bool writings_close(writings *x); /* false if any file could not be written */
void writings_drop(writings *x);

/* Opens a native trace and makes its world. Returns NULL after an error, which it has reported, and
 * sets the exit status. */
native_trace *reading_open(const char *file, world **w, int *status);
/* Replays all valid records. If the trace is damaged, it reports the error and does not return
 * EXIT_AS_EXPECTED. It ends early after a signal, or if one of the `count` outputs can no longer be
 * written; writing_close() reports that. */
int reading_replay(native_trace *t, const char *file, const writing *outputs, size_t count);
/* The same, but it ends early after a signal, or when `reason` returns a text. */
int reading_replay_until(native_trace *t, const char *file,
                         const char *(*reason)(const void *context), const void *context);
/* After a replay: says that the output is incomplete, if a signal has ended the replay. */
void reading_report_interrupt(const native_trace *t, const char *file);
/* After a replay: the limit of size or memory at which a page has ended it; NULL: none. */
const char *reading_limit(const native_trace *t);
/* Reports the error of a replay, which it frees, or else the damage of the trace. Returns the exit
 * status. */
int reading_status(const native_trace *t, const char *file, GError *error);
/* Is the trace damaged before its first record? */
bool reading_finds_nothing(const native_trace *t);

/* Writes a live run. */
run_observer writing_observer(writing *x);

#endif
