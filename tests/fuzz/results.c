/* Results databases: damaged files, and files whose checksums are correct. */
#include "fuzz.h"

#include "report/plot.h"
#include "report/report.h"
#include "report/tables.h"
#include "run/run.h"
#include "sweep/merge.h"

#include <sqlite3.h>
#include <stdio.h>

static void report_sweep(store *s, int64_t sweep)
{
    GString *text = g_string_new(NULL);
    GError *error = NULL;
    analysis *a = analysis_of_sweep(s, sweep, &error);
    if (a && report_append(s, a, NULL, NULL, text, &error)) {
        const char *const all[] = {NULL};
        GArray *shares = report_read_shares(s, a, NULL);
        GPtrArray *plots =
            plots_of(a, &(plot_choice){.where = all, .modules = input_modules(), .shares = shares},
                     &error);
        g_clear_pointer(&shares, g_array_unref);
        if (plots) {
            g_ptr_array_free(plots, TRUE);
        }
    }
    g_clear_error(&error);
    analysis_free(a);
    g_string_free(text, TRUE);
}

static bool merge(const char *file)
{
    store *all = store_open(NULL, STORE_CREATE, NULL);
    merge_counts counts = {0};
    GError *error = NULL;
    bool merged = store_merge(all, file, &counts, &error);
    store_close(all, NULL);
    return input_end(merged, error);
}

static bool report(const char *file)
{
    GError *error = NULL;
    store *s = store_open(file, STORE_READ, &error);
    if (s == NULL) {
        return input_end(false, error);
    }
    GArray *sweeps = analysis_sweeps(s, &error);
    for (guint i = 0; sweeps && i < sweeps->len; i++) {
        report_sweep(s, g_array_index(sweeps, int64_t, i));
    }
    if (sweeps) {
        g_array_free(sweeps, TRUE);
    }
    store_close(s, NULL);
    return input_end(sweeps != NULL, error);
}

/* Like dasim merge, or dasim report and plot. */
static bool read_results(input *in)
{
    return random_below(in, 2) == 0 ? merge(in->file) : report(in->file);
}

bool try_results(input *in)
{
    GByteArray *bytes = input_pick(in);
    input_damage(in, bytes);
    input_write(in, bytes);
    return read_results(in);
}

/* ---------------------------------------------------------- databases with correct checksums */

/* What workers send about the scenario of the corpus: the facts about its cell, and the results of
 * some runs. */
static GPtrArray *messages_about(const input *in)
{
    enum { RUNS = 5 };
    const char *const path[] = {g_getenv("DASIM_PLUGIN_PATH"), NULL};
    const GByteArray *text = in->corpus->pdata[0];
    char *file = g_build_filename(in->folder, "rows.lua", NULL);
    g_file_set_contents(file, (const char *)text->data, text->len, NULL);
    GPtrArray *messages = g_ptr_array_new();
    grid *g = grid_new();
    loader l;
    cell_facts facts;
    grid_set_seeds(g, "1..5", NULL);
    loader_init(&l, file, g, path);
    g_assert(loader_facts(&l, 0, &facts, NULL));
    g_ptr_array_set_size(facts.files, 0); /* the inputs must not depend on the name of the folder */
    g_ptr_array_add(facts.files, g_strdup("rows.lua"));
    g_ptr_array_add(messages, g_byte_array_new());
    cell_facts_put(messages->pdata[0], &facts);
    for (uint64_t seed = 1; seed <= RUNS; seed++) {
        scenario *s = loader_scenario(&l, 0, seed, NULL);
        run_result *r = run_scenario(s, seed, &(run_options){.chaos = seed % 2 * 15}, NULL);
        g_ptr_array_add(messages, g_byte_array_new());
        result_pack_run(messages->pdata[seed], r);
        run_result_free(r);
        scenario_free(s);
    }
    cell_facts_clear(&facts);
    loader_clear(&l);
    grid_free(g);
    g_free(file);
    return messages;
}

static void damage_some(input *in, GByteArray *bytes)
{
    if (random_below(in, 3) > 0) {
        input_damage(in, bytes);
    }
}

static void store_results(input *in, store *s, int64_t cell)
{
    result r;
    result_init(&r);
    for (int i = 0; i < 3; i++) {
        GByteArray *bytes = input_pick(in);
        damage_some(in, bytes);
        frame f = {FRAME_RESULT, bytes->data, bytes->data + bytes->len, false};
        if (result_unpack(&f, &r)) {
            store_result(s, cell, &r, bytes->data, bytes->len, NULL);
        }
        g_byte_array_free(bytes, TRUE);
    }
    result_clear(&r);
}

/* Opens the file of the input as a new database. Its tables are created only once, then copied. */
static store *open_new(const input *in)
{
    static char *empty;
    static gsize size;
    if (empty == NULL) {
        remove(in->file);
        g_assert(store_close(store_open(in->file, STORE_CREATE, NULL), NULL));
        g_assert(g_file_get_contents(in->file, &empty, &size, NULL));
    }
    remove(in->file);
    input_write(in, g_byte_array_append(g_byte_array_new(), (const guint8 *)empty, (guint)size));
    return store_open(in->file, STORE_CREATE, NULL);
}

/* Stores damaged messages, as if a worker had sent them. So the checksums are correct, but values
 * and texts can be anything. The corpus are scenarios. */
bool try_rows(input *in)
{
    static GPtrArray *messages;
    messages = messages ? messages : messages_about(in);
    input from = *in;
    from.corpus = messages;
    const GByteArray *first = messages->pdata[0];
    store *s = open_new(in);
    sqlite3_exec(store_handle(s), "PRAGMA synchronous = OFF", NULL, NULL, NULL);
    for (int i = 0; i < 2; i++) {
        GByteArray *bytes = g_byte_array_append(g_byte_array_new(), first->data, first->len);
        cell_facts facts;
        damage_some(&from, bytes);
        frame f = {FRAME_CELL, bytes->data, bytes->data + bytes->len, false};
        if (cell_facts_take(&f, &facts)) {
            facts.key.low += (uint64_t)i; /* two cells, also without damage */
            int64_t cell = store_cell(s, "some.lua", &facts, i ? "nodes=4" : "", "", NULL);
            if (cell >= 0) {
                store_results(&from, s, cell);
                store_failure(s, cell, 99, FAILURE_CRASHED, "SIGSEGV", NULL);
            }
            cell_facts_clear(&facts);
        }
        g_byte_array_free(bytes, TRUE);
    }
    store_close(s, NULL);
    return read_results(in);
}
