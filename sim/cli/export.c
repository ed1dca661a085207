/* dasim export: converts a native trace to other formats. */
#include "cli/page.h"

#include "cli/memory_watch.h"

#include <string.h>

static const option options[] = {
    {"to", "FORMAT", "a format that --help lists (default: by the end of the file name)"},
    {"out", "FILE", "or -o FILE: file to write (default: standard output); may be repeated"},
    {"no-state", NULL, "leave out the states of the nodes, if the format has them"},
    {"trace-limit", "SIZE", "cut files near this size, a page before compression (default: 500MB)"},
    WINDOW_OPTIONS,
    {0},
};

/* Without --out, the only output is standard output. */
static bool open_outputs(const arguments *a, const window *seen, writings *x, int *status)
{
    if (arguments_value(a, "out")) {
        return writings_open(x, a, "out", seen, status);
    }
    const exporter *as = cli_exporter("-", arguments_value(a, "to"));
    int64_t limit = TRACE_LIMIT;
    *status = EXIT_USAGE;
    if (as && writing_fits(as, seen) &&
        arguments_quantity(a, "trace-limit", DIMENSION_BYTES, &limit)) {
        *status = writing_open(&x->all[0], "-", as, seen);
        x->all[0].limit = (uint64_t)limit;
        x->all[0].without_state = arguments_value(a, "no-state") != NULL;
    }
    x->count = *status == EXIT_AS_EXPECTED;
    return x->count > 0;
}

/* A .dtrace that is cut would lose the verdicts of the run. */
static bool limit_fits(const arguments *a, const writings *x, int *status)
{
    for (size_t i = 0; i < x->count; i++) {
        if (x->all[i].as == export_find("dtrace") && arguments_value(a, "trace-limit")) {
            complain("a .dtrace is exported whole, so that it keeps its verdicts; omit "
                     "--trace-limit");
            *status = EXIT_USAGE;
            return false;
        }
    }
    return true;
}

typedef struct exporting {
    writings *outputs;
    native_trace *trace;
    const char *file;
    const world *world;
    memory_watch *memory;
} exporting;

/* The other outputs go on. */
static void cut_output(const exporting *e, writing *x, const char *reason)
{
    const export_end how = native_early_end(e->trace, reason);
    writing_end(x, e->world, &how);
    x->is_full = true;
    if (!output_has_failed(&x->out)) { /* writing_close() reports that */
        complain("%s: %s", e->file, reason);
    }
}

/* NULL: the page has room. */
static const char *limit_of_page(const writing *x, memory_watch *memory)
{
    if (x->as->size(x->self) >= x->limit) {
        return page_is_full;
    }
    return memory_watch_look(memory) ? memory_is_full : NULL;
}

/* Ends each page that is full, after the same frame as `dasim view`. The replay goes on as long as
 * an output needs it. */
static const char *end_full_pages(const void *context)
{
    const exporting *e = context;
    bool is_needed = false;
    for (size_t i = 0; i < e->outputs->count; i++) {
        writing *x = &e->outputs->all[i];
        const char *limit = x->is_page && !x->is_full ? limit_of_page(x, e->memory) : NULL;
        if (limit) {
            cut_output(e, x, limit);
        }
        is_needed |= !x->is_full;
    }
    return is_needed ? writing_failure(e->outputs->all, e->outputs->count) : "all outputs are full";
}

/* The text of one frame can have many megabytes, so the other formats can end after any record. */
static void write_record(void *self, const world *w, const record *r)
{
    const exporting *e = self;
    bool is_last = r->number == native_records(e->trace); /* then no output lacks anything */
    for (size_t i = 0; i < e->outputs->count; i++) {
        writing *x = &e->outputs->all[i];
        if (x->is_full) {
            continue;
        }
        if (x->is_page || is_last) {
            writing_record(x, w, r);
        } else if (writing_fill(x, w, r)) {
            char *reason = writing_why_full(x);
            cut_output(e, x, reason);
            g_free(reason);
        }
    }
}

static int write_all(native_trace *t, const char *file, world *w, writings *x)
{
    exporting e = {x, t, file, w, &(memory_watch){0}};
    world_observe(w, &(observer){&e, write_record});
    for (size_t i = 0; i < x->count; i++) {
        x->all[i].without_state |= !native_has_states(t);
        if (x->all[i].as == export_find("dtrace")) { /* it is no larger than the input */
            x->all[i].limit = UINT64_MAX;
        }
        writing_begin(&x->all[i], w, *native_about(t));
    }
    int status = reading_replay_until(t, file, end_full_pages, &e);
    reading_report_interrupt(t, file);
    for (size_t i = 0; i < x->count; i++) {
        if (!x->all[i].is_full) {
            writing_end(&x->all[i], w, native_end(t));
        } else if (status == EXIT_AS_EXPECTED) {
            status = EXIT_INCONCLUSIVE;
        }
    }
    if (!writings_have_their_end(x) && status == EXIT_AS_EXPECTED) {
        status = EXIT_INCONCLUSIVE;
    }
    return writings_close(x) ? status : EXIT_FILE;
}

static guint count_outputs(const arguments *a)
{
    guint count = 0;
    for (guint i = 0; i < a->names->len; i++) {
        count += strcmp(a->names->pdata[i], "out") == 0;
    }
    return count;
}

/* `file` is the second argument. With --to html, it can be a trace with an unusual name. */
static bool is_meant_as_output(const char *file, const char *to)
{
    const exporter *as = export_for_file(file);
    const bool can_be_trace = g_strcmp0(to, "html") == 0 && g_file_test(file, G_FILE_TEST_EXISTS);
    return as && as != export_find("dtrace") && !can_be_trace;
}

/* Two traces can only be exported as an HTML page. */
static int export_two(const arguments *a)
{
    window seen;
    bool written, good = cli_window(a, &seen);
    int status = EXIT_USAGE;
    const char *name = arguments_value(a, "out"), *to = arguments_value(a, "to");
    if (good && name == NULL && is_meant_as_output(a->words->pdata[1], to)) {
        complain("%s is read as a second trace; to write this file, put --out before its name",
                 (const char *)a->words->pdata[1]);
        good = false;
    }
    const exporter *as = good ? cli_exporter(name ? name : "-", to) : NULL;
    if (as && strcmp(as->name, "html") != 0) {
        complain("two traces need --to html; --to %s takes one trace", as->name);
    } else if (as && count_outputs(a) > 1) {
        complain("two traces give one page; use --out only once");
    } else if (as) {
        status = cli_page(a, &seen, TRACE_LIMIT, name ? name : "-", &written);
    }
    window_clear(&seen);
    return status;
}

static int export_with(const arguments *a)
{
    window seen;
    world *w;
    writings x = {.count = 0};
    const char *file = a->words->pdata[0];
    int status = EXIT_USAGE;
    native_trace *t = cli_window(a, &seen) ? reading_open(file, &w, &status) : NULL;
    if (t) {
        status = EXIT_USAGE;
        if (reading_finds_nothing(t)) { /* existing outputs stay */
            status = reading_status(t, file, NULL);
        } else if (cli_window_fits_trace(&seen, t, w) && open_outputs(a, &seen, &x, &status) &&
                   limit_fits(a, &x, &status)) {
            cli_confine(&(confinement){0});
            status = write_all(t, file, w, &x);
        }
        writings_drop(&x);
        native_close(t);
    }
    window_clear(&seen);
    return status;
}

static int run(int count, char **words)
{
    arguments a;
    int status = EXIT_USAGE;
    if (arguments_parse(&command_export, count, words, 1, 2, &a)) {
        if (a.help) {
            GString *text = g_string_new("\nFormats:\n");
            cli_list_exporters(text);
            status = cli_print(text) ? EXIT_AS_EXPECTED : EXIT_FILE;
            g_string_free(text, TRUE);
        } else {
            cli_catch_signals();
            status = a.words->len == 2 ? export_two(&a) : export_with(&a);
        }
    }
    arguments_clear(&a);
    cli_raise_again();
    return status;
}

const command command_export = {
    .name = "export",
    .arguments = "TRACE [OTHER]",
    .summary = "convert it, or a part of it, to another format",
    .options = options,
    .more = "The files have the same bytes as those of `dasim run --trace`. If the trace is "
            "incomplete\n"
            "or damaged, the records before the damage are exported, and the exit status is 4. "
            "With two\n"
            "traces and --to html, the page shows where they begin to differ.\n"
            "A trace lacks the topology, so the page of a run with `routing` can differ.\n"
            "The format dtrace is never cut, and refuses --trace-limit.\n"
            "In a pipe, --trace-limit does not cut text, jsonl, csv and shiviz.",
    .run = run,
};
