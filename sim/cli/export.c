/* dasim export: converts a native trace to other formats. */
#include "cli/page.h"

#include "cli/memory_watch.h"

#include <string.h>

static const option options[] = {
    {"to", "FORMAT", "one of the formats below (default: by the end of the file name)"},
    {"out", "FILE", "or -o FILE: file to write (default: standard output); may be repeated"},
    {"no-state", NULL, "for .dtrace, .html and .svg: without the states of nodes"},
    {"trace-limit", "SIZE", "cut a page when it has this size before compression (default: 500MB)"},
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

typedef struct exporting {
    writings *outputs;
    native_trace *trace;
    const world *world;
    memory_watch *memory;
    const char **cut; /* why a page has ended early; NULL: none has */
} exporting;

/* Only a page has a limit here, because all of it stays in memory. NULL: it has room. */
static const char *limit_of(const writing *x, memory_watch *memory)
{
    if (x->is_page && x->as->size(x->self) >= x->limit) {
        return page_is_full;
    }
    return x->is_page && memory_watch_look(memory) ? memory_is_full : NULL;
}

/* Ends each page that is full. The replay goes on as long as another output needs it. */
static const char *end_full_pages(const void *context)
{
    const exporting *e = context;
    bool is_needed = false;
    for (size_t i = 0; i < e->outputs->count; i++) {
        writing *x = &e->outputs->all[i];
        const char *limit = x->is_full ? NULL : limit_of(x, e->memory);
        if (limit) {
            const export_end how = native_early_end(e->trace, limit);
            writing_end(x, e->world, &how);
            x->is_full = true;
            *e->cut = limit;
        }
        is_needed |= !x->is_full;
    }
    return is_needed ? writing_failure(e->outputs->all, e->outputs->count) : *e->cut;
}

static void write_unless_full(void *self, const world *w, const record *r)
{
    if (!((const writing *)self)->is_full) {
        writing_record(self, w, r);
    }
}

static int write_all(native_trace *t, const char *file, world *w, writings *x)
{
    for (size_t i = 0; i < x->count; i++) {
        x->all[i].without_state |= !native_has_states(t);
        world_observe(w, &(observer){&x->all[i], write_unless_full});
        writing_begin(&x->all[i], w, *native_about(t));
    }
    const char *cut = NULL;
    const exporting e = {x, t, w, &(memory_watch){0}, &cut};
    int status = reading_replay_until(t, file, end_full_pages, &e);
    if (cut) {
        complain("%s: %s", file, cut);
        status = status == EXIT_AS_EXPECTED ? EXIT_INCONCLUSIVE : status;
    }
    for (size_t i = 0; i < x->count; i++) {
        if (!x->all[i].is_full) {
            writing_end(&x->all[i], w, native_end(t));
        }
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

/* Two traces can only be exported as an HTML page. */
static int export_two(const arguments *a)
{
    window seen;
    bool written, good = cli_window(a, &seen);
    int status = EXIT_USAGE;
    const char *name = arguments_value(a, "out"), *to = arguments_value(a, "to");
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
        if (cli_window_fits_trace(&seen, t, w) && open_outputs(a, &seen, &x, &status)) {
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
            "traces and --to html, the page shows where they begin to differ.",
    .run = run,
};
