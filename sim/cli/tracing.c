/* Exporters work in the same way for live runs and for traces. This file describes a live run to
 * them as a trace would. */
#define _GNU_SOURCE /* ferror_unlocked() */
#include "cli/tracing.h"

#include "base/hints.h"
#include "cli/gnuplot.h"
#include "cli/memory_watch.h"
#include "cli/pipes.h"
#include "run/about.h"

#include <fcntl.h>
#include <inttypes.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define UNTRUSTED_TRACE_LIMIT INT64_C(50000000)

/* ---------------------------------------------------------------------------- selected part */

bool cli_window(const arguments *a, window *x)
{
    window_init(x);
    bool good = arguments_quantity(a, "from", DIMENSION_DURATION, &x->from) &&
                arguments_quantity(a, "until", DIMENSION_DURATION, &x->until);
    if (good && x->from > x->until) {
        complain("--from %s is later than --until %s", arguments_value(a, "from"),
                 arguments_value(a, "until"));
        return false;
    }
    for (guint i = 0; good && i < a->names->len; i++) {
        const char *value = a->values->pdata[i];
        if (strcmp(a->names->pdata[i], "type") == 0) {
            window_add_types(x, value);
        } else if (strcmp(a->names->pdata[i], "node") == 0 && !window_add_nodes(x, value)) {
            complain("--node '%s' is not a list of nodes such as 0,3,5..7", value);
            good = false;
        }
    }
    return good;
}

bool cli_window_fits(const window *x, const world_config *config)
{
    char *wrong = window_error(x, config);
    if (wrong) {
        complain("%s", wrong);
    }
    g_free(wrong);
    return wrong == NULL;
}

bool cli_window_fits_end(const window *x, int64_t ended_at)
{
    if (x->from > ended_at) {
        complain("--from %s: the run had ended at %s",
                 duration_format_beside(x->from, ended_at).text,
                 duration_format_beside(ended_at, x->from).text);
    }
    return x->from <= ended_at;
}

bool cli_window_fits_trace(const window *x, const native_trace *t, const world *w)
{
    return cli_window_fits(x, world_config_of(w)) &&
           (native_fault(t) != NULL || cli_window_fits_end(x, native_end(t)->ended_at));
}

/* --------------------------------------------------------------------------------- exporters */

static void append_names(GString *text, bool extensions)
{
    const exporter *const *all = export_all();
    for (size_t i = 0; all[i]; i++) {
        g_string_append(text, i == 0 ? "" : all[i + 1] ? ", " : " or ");
        g_string_append(text, extensions ? all[i]->extension : all[i]->name);
    }
}

/* `format` can be NULL. Complains if only `dasim plot` writes it. */
static bool is_left_to_plot(const char *format)
{
    const bool is = format && g_strv_contains(gnuplot_formats, format) && !export_find(format);
    if (is) {
        complain("only dasim plot writes %s; use dasim plot TRACE --format %s", format, format);
    }
    return is;
}

static const char *extension_of(const char *file)
{
    const char *dot = strrchr(file, '.');
    return dot ? dot + 1 : NULL;
}

bool cli_can_be_page(const char *file)
{
    const exporter *as = export_for_file(file);
    if (as && as != export_find("html")) {
        complain(
            "%s: dasim view writes an HTML page; for %s, use dasim export or dasim run --trace",
            file, as->extension);
        return false;
    }
    return !is_left_to_plot(extension_of(file));
}

static const exporter *find_named(const char *name)
{
    const exporter *found = export_find(name);
    if (found == NULL && !is_left_to_plot(name)) {
        GPtrArray *names = g_ptr_array_new();
        GString *expected = g_string_new(NULL);
        for (const exporter *const *e = export_all(); *e; e++) {
            g_ptr_array_add(names, (char *)(uintptr_t)(*e)->name);
        }
        append_names(expected, false);
        const char *near = nearest_name(name, (const char *const *)names->pdata, names->len);
        complain("--to '%s' is not one of %s%s%s%s", name, expected->str,
                 near ? "; did you mean '" : "", near ? near : "", near ? "'?" : "");
        g_string_free(expected, TRUE);
        g_ptr_array_free(names, TRUE);
    }
    return found;
}

const exporter *cli_exporter(const char *file, const char *to)
{
    if (to) {
        return find_named(to);
    }
    const exporter *found = export_for_file(file);
    char *name = g_path_get_basename(file);
    if (found == NULL && strchr(name, '.') == NULL) { /* also "-" */
        found = export_find("text");
    }
    if (found == NULL && !is_left_to_plot(extension_of(name))) {
        GString *expected = g_string_new(NULL);
        append_names(expected, true);
        complain("%s: name the format with --to, or use a file name that ends with %s", file,
                 expected->str);
        g_string_free(expected, TRUE);
    }
    g_free(name);
    return found;
}

void cli_list_exporters(GString *text)
{
    for (const exporter *const *e = export_all(); *e; e++) {
        g_string_append_printf(text, "  %-14s %-16s %s\n", (*e)->name, (*e)->extension,
                               (*e)->title);
    }
}

/* --------------------------------------------------------------------------------------- file */

bool writing_fits(const exporter *as, const window *seen)
{
    if (as->is_whole && !window_is_whole(seen)) {
        complain("%s always contains the whole run; omit --from, --until, --node and --type",
                 as->extension);
        return false;
    }
    if (as->lacks_types && seen->types->len > 0) {
        complain("%s has no types of records; omit --type", as->extension);
        return false;
    }
    return true;
}

int writing_open(writing *x, const char *file, const exporter *as, const window *seen)
{
    *x = (writing){.as = as,
                   .window = seen,
                   .limit = TRACE_LIMIT,
                   .is_page = as == export_find("html")};
    output_kind kind = as == export_find("dtrace")    ? OUTPUT_DTRACE
                       : as == export_find("mermaid") ? OUTPUT_MERMAID
                                                      : OUTPUT_OTHER;
    int status = output_open_as(&x->out, file, kind);
    if (status == EXIT_AS_EXPECTED && as->is_binary && isatty(fileno(x->out.file))) {
        complain("%s is a binary format and is not written to a terminal; name a file, or use a "
                 "pipe",
                 as->extension);
        output_drop(&x->out);
        status = EXIT_USAGE;
    }
    x->is_open = status == EXIT_AS_EXPECTED;
    return status;
}

/* At most; a page needs up to six bytes for one that is no plain character. */
static uint64_t size_in_trace(const source_file *file)
{
    uint64_t size = 0;
    for (size_t i = 0; file->bytes && i < file->size; i++) {
        size += g_ascii_isprint(file->bytes[i]) && !strchr("<\"\\", file->bytes[i]) ? 1 : 6;
    }
    return size;
}

source_file *files_that_fit(const export_about *about, uint64_t limit)
{
    source_file *files = g_memdup2(about->files, about->file_count * sizeof *files);
    uint64_t room = limit / 2;
    for (size_t i = 1; i < about->file_count; i++) {
        uint64_t size = size_in_trace(&files[i]);
        if (size > room) {
            complain("%s is not stored in the trace, because data files can have only half of "
                     "--trace-limit",
                     files[i].name);
            files[i].bytes = NULL;
        } else {
            room -= size;
        }
    }
    return files;
}

/* After `>> FILE`, the position is at the end only from the first write on. */
static off_t start_of(FILE *file)
{
    struct stat status;
    const int fd = fileno(file);
    const bool appends = fd >= 0 && fstat(fd, &status) == 0 && (fcntl(fd, F_GETFL) & O_APPEND);
    return appends ? status.st_size : MAX(ftello(file), 0);
}

void writing_begin(writing *x, const world *w, export_about about)
{
    source_file *files = files_that_fit(&about, x->as->has_files ? x->limit : UINT64_MAX);
    about.files = files;
    about.window = x->window;
    about.limit = x->limit;
    about.reached_limit = &x->reached_limit;
    x->start = start_of(x->out.file);
    if (x->as == export_find("dtrace") && !x->without_state &&
        !native_states_fit(world_config_of(w))) {
        complain("the states of the nodes are not stored in %s, because they are too large to be "
                 "read again; --no-state has the same effect",
                 x->out.name);
        x->without_state = true;
    }
    if (x->as->has_only_states && x->without_state) {
        complain("%s gets no rows, because --no-state has left out the states of the nodes",
                 x->out.name);
    }
    enum { BYTES_PER_CHANGED_BYTE = 8 };
    const bool has_states = x->as->size && !x->without_state;
    x->change_size =
        has_states ? native_state_size(world_config_of(w)) * BYTES_PER_CHANGED_BYTE : 0;
    about.without_state = x->without_state;
    x->self = x->as->begin(x->out.file, w, &about);
    g_free(files);
}

void page_reserve_time(const record *r, uint64_t size)
{
    enum { LOOK_EVERY = 1 << 12, BYTES_PER_MS = 12500 /* half the speed of a slow machine */ };
    if (r->number % LOOK_EVERY == 0) {
        confine_reserve_time(size / BYTES_PER_MS);
    }
}

static NOINLINE void write_if_selected(const writing *x, const world *w, const record *r)
{
    x->as->on_record(x->self, w, r, window_selects(x->window, w, r));
    if (x->is_page) {
        page_reserve_time(r, x->as->size(x->self));
    }
}

void writing_record(void *self, const world *w, const record *r)
{
    const writing *x = self;
    if (x->as->is_whole) {
        x->as->on_record(x->self, w, r, true);
    } else {
        write_if_selected(x, w, r);
    }
}

/* The reader of an export decides how much it takes from a pipe. A run has its limit there, too. */
static NOINLINE bool check_size(writing *x)
{
    x->unchecked = 0;
    off_t size = x->as->size ? (off_t)x->as->size(x->self) : ftello(x->out.file);
    size -= x->as->size == NULL && size >= x->start ? x->start : 0;
    size = size < 0 && x->is_of_run ? pipes_written(x->out.file) : size;
    x->is_full = output_has_failed(&x->out) || (size >= 0 && (uint64_t)size >= x->limit);
    return x->is_full;
}

/* Checks the size of the file only when much can have been written. But a full disk must be noticed
 * immediately, before the next trace fails, too. */
bool writing_fill(writing *x, const world *w, const record *r)
{
    /* At most, in any format. A byte can be a field with a long name and a named value. */
    enum { RECORD_SIZE = 512, BYTE_SIZE = 240 };
    enum { CHECK_EVERY = 1 << 16 };
    x->unchecked +=
        x->as->has_large_records ? CHECK_EVERY : RECORD_SIZE + r->size * BYTE_SIZE + x->change_size;
    writing_record(x, w, r);
    bool writes_here = x->as->size == NULL; /* the others have a thread, or write at the end */
    return (x->unchecked >= CHECK_EVERY || (writes_here && ferror_unlocked(x->out.file))) &&
           check_size(x);
}

char *writing_why_full(const writing *x)
{
    if (ferror(x->out.file)) {
        return g_strdup_printf("the trace %s can no longer be written", x->out.name);
    }
    if (x->as->has_only_states && x->window->from > 0) {
        return g_strdup_printf("the trace %s has reached the limit of %" G_GUINT64_FORMAT
                               " bytes, if all values from before --from count: select nodes with "
                               "--node, or set --trace-limit",
                               x->out.name, x->limit);
    }
    return g_strdup_printf("the trace %s has reached the limit of %" G_GUINT64_FORMAT
                           " bytes%s: %sset --trace-limit",
                           x->out.name, x->limit, x->is_page ? " before compression" : "",
                           x->as->is_whole ? "" : "write a part of the run with --until, or ");
}

void writing_end(writing *x, const world *w, const export_end *how)
{
    x->as->end(x->self, w, how);
    x->self = NULL;
    if (x->out.unfinished) { /* before the next exporter needs room for its end */
        fflush(x->out.file);
        output_has_failed(&x->out);
    }
}

bool writing_close(writing *x)
{
    x->is_open = false;
    return output_close(&x->out);
}

void writing_drop(writing *x)
{
    if (x->is_open) {
        output_drop(&x->out);
        x->is_open = false;
    }
}

bool writings_open(writings *x, const arguments *a, const char *name, const window *seen,
                   int *status)
{
    const char *to = arguments_value(a, "to");
    int64_t limit = arguments_value(a, "untrusted") ? UNTRUSTED_TRACE_LIMIT : TRACE_LIMIT;
    *status = EXIT_USAGE;
    if (!arguments_quantity(a, "trace-limit", DIMENSION_BYTES, &limit)) {
        return false;
    }
    for (guint i = 0; i < a->names->len; i++) {
        const char *file = a->values->pdata[i];
        if (strcmp(a->names->pdata[i], name) != 0) {
            continue;
        }
        *status = EXIT_USAGE;
        if (x->count == RUN_OBSERVERS_MAX) {
            complain("--%s can be given at most %d times", name, RUN_OBSERVERS_MAX);
            return false;
        }
        const exporter *as = cli_exporter(file, to);
        if (as == NULL || !writing_fits(as, seen)) {
            return false;
        }
        *status = writing_open(&x->all[x->count], file, as, seen);
        if (*status != EXIT_AS_EXPECTED) {
            return false;
        }
        x->all[x->count].limit = (uint64_t)limit;
        x->all[x->count].is_of_run = strcmp(name, "trace") == 0;
        x->all[x->count++].without_state = arguments_value(a, "no-state") != NULL;
    }
    return true;
}

bool writings_have_their_end(const writings *x)
{
    bool all = true;
    for (const writing *each = x->all; each < x->all + x->count; each++) {
        if (each->reached_limit && !each->is_full) {
            char *reason = writing_why_full(each);
            complain("the last changes of the states are missing: %s", reason);
            g_free(reason);
            all = false;
        }
    }
    return all;
}

bool writings_close(writings *x)
{
    bool good = true;
    for (size_t i = 0; i < x->count; i++) {
        good = writing_close(&x->all[i]) && good;
    }
    return good;
}

void writings_drop(writings *x)
{
    for (size_t i = 0; i < x->count; i++) {
        writing_drop(&x->all[i]);
    }
}

/* ------------------------------------------------------------------------------ native traces */

static void on_lost_trace(int number)
{
    (void)number;
    cli_abandon("dasim: a trace has become shorter or unreadable while dasim read it\n", EXIT_FILE);
}

native_trace *reading_open(const char *file, world **w, int *status)
{
    GError *error = NULL;
    if (!cli_reads(file)) {
        *status = EXIT_USAGE;
        return NULL;
    }
    signal(SIGBUS, on_lost_trace); /* the file is mapped into memory */
    native_trace *t = native_open(file, &error);
    *w = t ? native_world(t, &error) : NULL;
    if (*w == NULL) {
        bool unreadable = g_error_matches(error, NATIVE_ERROR, NATIVE_ERROR_UNREADABLE);
        *status = unreadable ? EXIT_FILE : EXIT_USAGE;
        complain("%s%s%s", t ? file : "", t ? ": " : "", error->message);
        g_error_free(error);
        native_close(t);
        return NULL;
    }
    const export_about *about = native_about(t);
    for (size_t i = 0; i < about->file_count; i++) {
        if (!cli_protect_name(about->files[i].name)) {
            *status = EXIT_USAGE;
            native_close(t);
            return NULL;
        }
    }
    return t;
}

typedef struct stop_condition {
    const char *(*reason)(const void *context);
    const void *context;
} stop_condition;

static const char replay_is_interrupted[] = "interrupted before the end of the trace";

static const char *reason_to_stop(const void *context)
{
    const stop_condition *condition = context;
    if (cli_signal) { /* without cli_catch_signals() it is always 0 */
        return replay_is_interrupted;
    }
    return condition->reason(condition->context);
}

int reading_replay_until(native_trace *t, const char *file,
                         const char *(*reason)(const void *context), const void *context)
{
    GError *error = NULL;
    const stop_condition condition = {reason, context};
    native_set_stop(t, reason_to_stop, &condition);
    bool is_valid = native_replay(t, &error);
    native_set_stop(t, NULL, NULL);
    return reading_status(t, file, is_valid ? NULL : error);
}

typedef struct outputs {
    const writing *all;
    size_t count;
} outputs;

const char page_is_full[] = "the page has reached its size limit: select a part of the run, "
                            "use --no-state, or set --trace-limit";

const char *writing_failure(const writing *all, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        if (output_has_failed(&all[i].out)) {
            return "another output can no longer be written";
        }
    }
    return NULL;
}

static const char *failed_output(const void *context)
{
    const outputs *o = context;
    return writing_failure(o->all, o->count);
}

int reading_replay(native_trace *t, const char *file, const writing *all, size_t count)
{
    return reading_replay_until(t, file, failed_output, &(outputs){all, count});
}

void reading_report_interrupt(const native_trace *t, const char *file)
{
    if (native_end(t)->explanation == replay_is_interrupted) {
        complain("%s: %s; the output is incomplete", file, replay_is_interrupted);
    }
}

const char *reading_limit(const native_trace *t)
{
    const char *reason = native_end(t)->explanation;
    return reason == page_is_full || reason == memory_is_full ? reason : NULL;
}

bool reading_finds_nothing(const native_trace *t)
{
    return native_fault(t) && native_records(t) == 0;
}

int reading_status(const native_trace *t, const char *file, GError *error)
{
    if (error) {
        complain("%s: %s", file, error->message);
        g_error_free(error);
        return EXIT_FILE;
    }
    if (reading_finds_nothing(t)) {
        complain("%s: %s; no record is valid", file, native_fault(t));
        return EXIT_FILE;
    }
    if (native_fault(t)) {
        complain("%s: %s; the records up to %" G_GUINT64_FORMAT " are valid", file, native_fault(t),
                 native_records(t));
        return EXIT_FILE;
    }
    return EXIT_AS_EXPECTED;
}

/* ----------------------------------------------------------------------------------- live runs */

static void begin_live(void *self, const scenario *s, const world *w, uint64_t seed)
{
    writing *x = self;
    export_about about = run_about(s, seed);
    run_about_add_chaos(&about, x->chaos);
    writing_begin(x, w, about);
    run_about_clear(&about);
}

static void write_live(void *self, const world *w, const record *r)
{
    enum { LONG_BODY = 64 }; /* bytes */
    if (writing_fill(self, w, r)) {
        world_halt(w);
    } else if (UNLIKELY(r->size > LONG_BODY)) { /* thousands of them would delay Ctrl-C */
        world_allows_effort(w, r->size / 16);
    }
}

static char *why_full(void *self)
{
    const writing *x = self;
    return x->is_full ? writing_why_full(x) : NULL;
}

static void end_live(void *self, const scenario *s, const run_result *r)
{
    export_end end = run_end_of(s, r);
    writing_end(self, r->world, &end);
    run_end_clear(&end);
}

run_observer writing_observer(writing *x)
{
    return (run_observer){x, begin_live, write_live, end_live, why_full};
}
