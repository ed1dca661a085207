/* dasim show: prints a native trace, or the causes of one of its records. */
#include "cli/tracing.h"

#include "base/plural.h"
#include "observe/local_locks.h"
#include "observe/why.h"
#include "plugin/plugin.h"
#include "text/escape.h"

#include <dasim_channel.h>
#include <string.h>
#include <sys/stat.h>

static const option options[] = {
    {"why", "RECORD",
     "only the causes of the record with this number, and the locks that its node waits for; a "
     "release counts as a cause of the request that follows it"},
    WINDOW_OPTIONS,
    {0},
};

static bool read_number(const char *value, uint64_t *number)
{
    guint64 read = 0;
    if (!g_ascii_string_to_unsigned(value[0] == '#' ? value + 1 : value, 10, 1, G_MAXUINT64, &read,
                                    NULL)) {
        complain("--why '%s' is not the number of a record, such as 42", value);
        return false;
    }
    *number = read;
    return true;
}

static void show_record(void *self, const world *w, const record *r)
{
    writing_record(self, w, r);
}

static int show_all(native_trace *t, const char *file, world *w, writing *out)
{
    struct stat status_of_output;
    /* A file must say that it is cut. But a signal must not wait for the reader of a pipe. */
    if (fstat(fileno(out->out.file), &status_of_output) == 0 && S_ISREG(status_of_output.st_mode)) {
        cli_catch_signals();
    }
    world_observe(w, &(observer){out, show_record});
    writing_begin(out, w, *native_about(t));
    int status = reading_replay(t, file, out, 1);
    writing_end(out, w, native_end(t));
    return status;
}

static bool find(void *trace, uint64_t number, record *r)
{
    return native_find(trace, number, r);
}

typedef struct lock_list {
    why *why;
    const export_end *end;
} lock_list;

/* Records of locks contain the numbers of processes, but those of calls their indexes. */
static void on_interval(void *self, const interval *ended)
{
    const lock_list *list = self;
    const export_end *end = list->end;
    interval lock = *ended;
    if (lock.client >= 0) {
        lock.client = (int32_t)export_process_index(end->names, end->name_count, lock.node,
                                                    (uint32_t)lock.client, lock.first);
    }
    why_interval(list->why, &lock);
}

typedef struct lock_reader {
    intervals *shared;
    local_locks *local;
} lock_reader;

static void on_local_lock(void *self, const interval *ended, const char *name)
{
    char *visible = visible_text(name);
    why_local_lock(self, ended, visible);
    g_free(visible);
}

static void read_locks(void *self, const world *w, const record *r)
{
    const lock_reader *reader = self;
    intervals_record(reader->shared, r);
    local_locks_record(reader->local, w, r);
}

/* The trace has a list of the locks between nodes. It lacks those of processes on a node, and does
 * not say which clients only read. */
static bool is_list_enough(const world *w)
{
    uint32_t lock = world_component(w, DASIM_MUTEX);
    bool has_readers =
        lock < STACK_MAX && world_config_of(w)->stack[lock].algorithm->assumes & DASIM_SHARES;
    return !has_readers && stack_providers(world_config_of(w), DASIM_CHANNEL) == 0;
}

/* `w`: from reading_open(), before its replay. */
static int read_all_locks(native_trace *t, const char *file, world *w, why *y)
{
    lock_list list = {y, native_end(t)};
    lock_reader reader = {intervals_new(w, on_interval, &list), local_locks_new(on_local_lock, y)};
    world_observe(w, &(observer){&reader, read_locks});
    int status = reading_replay(t, file, NULL, 0);
    intervals_end(reader.shared, native_end(t)->ended_at);
    local_locks_end(reader.local, native_end(t)->ended_at);
    intervals_free(reader.shared);
    local_locks_free(reader.local);
    return status;
}

/* Line by line, because a line end in the name of a process must not begin a line. */
static void show_waits(const why *y, const export_end *end, FILE *out)
{
    GString *text = g_string_new(NULL);
    why_append_waits(y, text);
    char **lines = g_strsplit(text->str, "\n", -1);
    g_string_truncate(text, 0);
    for (char **line = lines; *line; line++) {
        char *named = export_name_processes(*line, end->names, end->name_count, UINT64_MAX);
        g_string_append_c(text, '\n');
        append_visible(text, named);
        g_free(named);
    }
    fputs(text->str, out);
    g_strfreev(lines);
    g_string_free(text, TRUE);
}

/* The records of the chain, and then the locks. */
static int show_chain(native_trace *t, const char *file, const world *w, const why *y, writing *out)
{
    uint64_t earlier;
    GArray *chain = why_chain(y, &earlier);
    bool is_valid = earlier == 0 || chain->len == WHY_CHAIN_MAX;
    writing_begin(out, w, *native_about(t));
    if (earlier > 0 && is_valid) {
        fprintf(out->out.file,
                "for the causes before %s %u record%s: --why %" G_GUINT64_FORMAT "\n",
                plural_of(chain->len, "this", "these"), chain->len, plural_s(chain->len), earlier);
    }
    guint hidden = 0;
    for (guint i = 0; i < chain->len; i++) {
        record r;
        if (native_find(t, g_array_index(chain, uint64_t, i), &r)) {
            hidden += !window_selects(out->window, w, &r);
            writing_record(out, w, &r);
        }
    }
    writing_end(out, w, native_end(t));
    if (hidden > 0) {
        fprintf(out->out.file, "the options leave out %u of the %u record%s of this chain\n",
                hidden, chain->len, plural_s(chain->len));
    }
    show_waits(y, native_end(t), out->out.file);
    g_array_free(chain, TRUE);
    if (!is_valid) {
        complain("%s: record %" G_GUINT64_FORMAT " is invalid", file, earlier);
        return EXIT_FILE;
    }
    return EXIT_AS_EXPECTED;
}

static int show_why(native_trace *t, const char *file, world *w, uint64_t number, writing *out)
{
    GError *error = NULL;
    if (number > native_records(t) && native_fault(t)) { /* the record can be in the lost part */
        return reading_status(t, file, NULL);
    }
    if (number > native_records(t)) {
        complain("--why %" G_GUINT64_FORMAT
                 ": the records of this trace are 1 to %" G_GUINT64_FORMAT,
                 number, native_records(t));
        return EXIT_USAGE;
    }
    why *y = why_new(number, find, t);
    int status;
    if (!is_list_enough(w)) {
        status = read_all_locks(t, file, w, y);
    } else {
        lock_list list = {y, native_end(t)};
        native_locks(t, on_interval, &list, &error);
        status = reading_status(t, file, error);
    }
    int shown = show_chain(t, file, w, y, out);
    why_free(y);
    return status == EXIT_AS_EXPECTED ? shown : status;
}

static int show_trace(const arguments *a, const window *seen, uint64_t number)
{
    world *w;
    int status;
    const char *file = a->words->pdata[0];
    native_trace *t = reading_open(file, &w, &status);
    if (t == NULL) {
        return status;
    }
    cli_confine(&(confinement){0});
    writing out = {0};
    status = cli_window_fits_trace(seen, t, w) ? EXIT_AS_EXPECTED : EXIT_USAGE;
    if (status == EXIT_AS_EXPECTED &&
        (status = writing_open(&out, "-", export_find("text"), seen)) == EXIT_AS_EXPECTED) {
        status = number > 0 ? show_why(t, file, w, number, &out) : show_all(t, file, w, &out);
        status = writing_close(&out) ? status : EXIT_FILE;
    }
    native_close(t);
    return status;
}

static int show_with(const arguments *a)
{
    window seen;
    uint64_t number = 0;
    const char *value = arguments_value(a, "why");
    int status = EXIT_USAGE;
    if (cli_window(a, &seen) && (value == NULL || read_number(value, &number))) {
        status = show_trace(a, &seen, number);
    }
    window_clear(&seen);
    return status;
}

static int run(int count, char **words)
{
    arguments a;
    int status = EXIT_USAGE;
    if (arguments_parse(&command_show, count, words, 1, 1, &a)) {
        status = a.help ? EXIT_AS_EXPECTED : show_with(&a);
    }
    arguments_clear(&a);
    cli_raise_again();
    return status;
}

const command command_show = {
    .name = "show",
    .arguments = "TRACE.dtrace",
    .summary = "print its records, or the causes of one record",
    .options = options,
    .more =
        "--why prints the chain of causes that ends with the record, at most the last 1000. If a\n"
        "client of its node waits for a lock at that time, it also prints the holders, and the "
        "locks\n"
        "that these wait for. If the record begins a wait, only this wait is followed.\n"
        "A semaphore has no holder.\n"
        "The chain does not show when a process sleeps, or when p:ask() or p:lock() times\n"
        "out: the next step has the same cause as the call, but a later time.",
    .run = run,
};
