#include "sweep/store.h"

#include "report/analysis.h"
#include "sweep/merge.h"
#include "sweep/result.h"

#include <criterion/criterion.h>
#include <errno.h>
#include <glib/gstdio.h>
#include <sqlite3.h>
#include <string.h>

static void copy(const char *folder, const char *from, const char *to)
{
    char *source = g_build_filename(folder, from, NULL),
         *copied = g_build_filename(folder, to, NULL);
    char *bytes;
    gsize size;
    cr_assert(g_file_get_contents(source, &bytes, &size, NULL));
    cr_assert(g_file_set_contents(copied, bytes, (gssize)size, NULL));
    g_free(bytes);
    g_free(source);
    g_free(copied);
}

static void discard(const char *folder, const char *name)
{
    char *path = g_build_filename(folder, name, NULL);
    g_remove(path);
    g_free(path);
}

/* The files are copied during the first transaction, so the copy is as after a kill. */
Test (store, a_file_that_a_killed_sweep_was_creating_needs_the_sweep_again) {
    char *folder = g_dir_make_tmp("dasim-XXXXXX", NULL);
    char *file = g_build_filename(folder, "new.db", NULL);
    char *killed = g_build_filename(folder, "killed.db", NULL);
    sqlite3 *db;
    GError *error = NULL;
    cr_assert_eq(sqlite3_open(file, &db), SQLITE_OK);
    cr_assert_eq(sqlite3_exec(db,
                              "PRAGMA cache_size = 1; BEGIN; CREATE TABLE a (b);"
                              "INSERT INTO a VALUES (zeroblob(1000000))",
                              NULL, NULL, NULL),
                 SQLITE_OK);
    copy(folder, "new.db", "killed.db");
    copy(folder, "new.db-journal", "killed.db-journal");
    sqlite3_close(db);
    cr_assert_null(store_open(killed, STORE_READ, &error));
    cr_expect(g_str_has_suffix(error->message,
                               "killed.db: there is a second file, whose name ends with -journal; "
                               "if the sweep was interrupted, start it again"),
              "%s", error->message);
    g_clear_error(&error);
    store *again = store_open(killed, STORE_CREATE, &error);
    cr_assert(again && store_close(again, &error));
    static const char *const names[] = {"new.db", "new.db-journal", "killed.db",
                                        "killed.db-journal"};
    for (size_t i = 0; i < G_N_ELEMENTS(names); i++) {
        discard(folder, names[i]);
    }
    g_rmdir(folder);
    g_free(file);
    g_free(killed);
    g_free(folder);
}

Test (store, a_file_that_was_removed_while_it_was_open_is_an_error) {
    char *folder = g_dir_make_tmp("dasim-XXXXXX", NULL);
    char *file = g_build_filename(folder, "removed.db", NULL);
    GError *error = NULL;
    store *s = store_open(file, STORE_CREATE, &error);
    cr_assert_not_null(s);
    discard(folder, "removed.db");
    cr_assert_not(store_close(s, &error));
    cr_expect(g_str_has_suffix(error->message, "was removed or renamed while dasim wrote to it"),
              "%s", error->message);
    g_clear_error(&error);
    g_rmdir(folder);
    g_free(file);
    g_free(folder);
}

/* As if a dasim without this metric had stored a measure() for which less is better. */
Test (store, a_measure_keeps_its_meaning_if_dasim_has_taken_its_name) {
    char *folder = g_dir_make_tmp("dasim-XXXXXX", NULL);
    char *old = g_build_filename(folder, "old.db", NULL);
    char *new = g_build_filename(folder, "new.db", NULL);
    GError *error = NULL;
    store *s = store_open(old, STORE_CREATE, NULL);
    cr_assert_eq(
        sqlite3_exec(store_handle(s),
                     "UPDATE metrics SET unit = '', less_is_better = 1, hash = "
                     "row_hash(name, title, help, '', 1) WHERE name = 'answers_per_second'",
                     NULL, NULL, NULL),
        SQLITE_OK);
    cr_assert(store_close(s, NULL));

    cr_assert_null(store_open(old, STORE_CREATE, &error));
    cr_expect(strstr(error->message, "old.db has a measure 'answers_per_second'"));
    g_clear_error(&error);
    s = store_open(new, STORE_CREATE, NULL);
    cr_assert_not(store_merge(s, old, &(merge_counts){0}, &error));
    cr_expect(strstr(error->message, "old.db has a measure 'answers_per_second'"));
    g_clear_error(&error);
    cr_assert(store_close(s, NULL));

    s = store_open(old, STORE_READ, NULL);
    analysis_free(analysis_of_sweep(s, 1, NULL)); /* it has no cells, but reads the metrics */
    const metric_kind *kind = metric_find("answers_per_second");
    cr_expect(metric_is_own(kind) && kind->less_is_better && *kind->unit == '\0');
    cr_expect_not(metric_is_own(metric_find("messages_per_answer")));
    cr_assert(store_close(s, NULL));
    discard(folder, "old.db");
    discard(folder, "new.db");
    g_rmdir(folder);
    g_free(old);
    g_free(new);
    g_free(folder);
}

/* Only the index differs from the table, so all checksums fit. */
Test (store, a_damaged_index_is_found_before_anything_is_written) {
    char *folder = g_dir_make_tmp("dasim-XXXXXX", NULL), *bytes;
    char *file = g_build_filename(folder, "index.db", NULL);
    gsize size;
    GError *error = NULL;
    sqlite3_stmt *page = NULL;
    store *s = store_open(file, STORE_CREATE, NULL);
    sqlite3_prepare_v2(store_handle(s),
                       "SELECT rootpage * page_size FROM sqlite_schema, pragma_page_size "
                       "WHERE name = 'sqlite_autoindex_metrics_1'",
                       -1, &page, NULL);
    cr_assert_eq(sqlite3_step(page), SQLITE_ROW);
    int end = sqlite3_column_int(page, 0);
    sqlite3_finalize(page);
    cr_assert(store_close(s, NULL) && g_file_get_contents(file, &bytes, &size, NULL));
    bytes[end - 2] ^= 1; /* a letter of a name */
    cr_assert(g_file_set_contents(file, bytes, (gssize)size, NULL));
    cr_assert_null(store_open(file, STORE_READ, &error));
    cr_expect(strstr(error->message, "the file is damaged"), "%s", error->message);
    g_clear_error(&error);
    discard(folder, "index.db");
    g_rmdir(folder);
    g_free(bytes);
    g_free(file);
    g_free(folder);
}

static cell_facts facts_new(void)
{
    cell_facts facts = {.question = "", .liveness = "", .replaced = "", .nodes = 1, .together = 1};
    facts.parameters = g_array_new(FALSE, FALSE, sizeof(cell_parameter));
    facts.modules = g_array_new(FALSE, FALSE, sizeof(cell_module));
    return facts;
}

static void facts_free(cell_facts *facts)
{
    g_array_free(facts->parameters, TRUE);
    g_array_free(facts->modules, TRUE);
}

static ssize_t exceed_quota(int file, const void *bytes, size_t size, int64_t offset)
{
    (void)file, (void)bytes, (void)size, (void)offset;
    errno = EDQUOT;
    return -1;
}

Test (store, a_quota_that_is_used_up_is_named) {
    char *folder = g_dir_make_tmp("dasim-XXXXXX", NULL);
    char *file = g_build_filename(folder, "quota.db", NULL);
    GError *error = NULL;
    sqlite3_vfs *system = sqlite3_vfs_find(NULL);
    store *s = store_open(file, STORE_CREATE, NULL);
    system->xSetSystemCall(system, "pwrite64", (sqlite3_syscall_ptr)exceed_quota);
    system->xSetSystemCall(system, "pwrite", (sqlite3_syscall_ptr)exceed_quota);
    cr_assert_neq(sqlite3_exec(store_handle(s), "CREATE TABLE a (b)", NULL, NULL, NULL), SQLITE_OK);
    store_set_error(s, &error);
    system->xSetSystemCall(system, NULL, NULL);
    cr_expect(g_str_has_suffix(error->message, "the disk quota is used up"), "%s", error->message);
    g_clear_error(&error);
    store_close(s, NULL);
    discard(folder, "quota.db");
    g_rmdir(folder);
    g_free(file);
    g_free(folder);
}

static gint64 size_of(const char *file)
{
    GStatBuf status;
    cr_assert_eq(g_stat(file, &status), 0);
    return status.st_size;
}

Test (store, ten_megabytes_of_results_stay_in_the_log_until_the_end) {
    enum { RUNS = 10, LONG = 1 << 20 };
    char *folder = g_dir_make_tmp("dasim-XXXXXX", NULL);
    char *file = g_build_filename(folder, "results.db", NULL), *text = g_strnfill(LONG, 'x');
    cell_facts facts = facts_new();
    result r;
    result_init(&r);
    r.run.explanation = text;
    store *s = store_open(file, STORE_CREATE, NULL);
    int64_t cell = store_cell(s, "any.lua", &facts, "", "", NULL), before = size_of(file);
    for (r.run.seed = 1; r.run.seed <= RUNS; r.run.seed++) {
        cr_assert(store_result(s, cell, &r, "", 0, NULL) && store_commit(s, NULL));
    }
    cr_expect_eq(size_of(file), before);
    cr_assert(store_close(s, NULL));
    cr_expect_gt(size_of(file), RUNS * LONG);
    result_clear(&r);
    facts_free(&facts);
    discard(folder, "results.db");
    cr_expect_eq(g_rmdir(folder), 0, "there is no log any more");
    g_free(text);
    g_free(file);
    g_free(folder);
}

/* Rows of a run are added in groups of at most 64. */
Test (store, a_run_can_have_any_number_of_verdicts) {
    enum { COUNT = 130 };
    cell_facts facts = facts_new();
    GPtrArray *names = g_ptr_array_new_with_free_func(g_free);
    result r;
    result_init(&r);
    r.run.seed = 7;
    for (uint64_t i = 0; i < COUNT; i++) {
        char *name = g_strdup_printf("own_%" G_GUINT64_FORMAT, i);
        result_verdict v = {.property = name, .verdict = VERDICT_VIOLATED, .record = i + 1};
        g_ptr_array_add(names, name);
        g_array_append_val(r.verdicts, v);
    }
    store *s = store_open(NULL, STORE_CREATE, NULL);
    int64_t cell = store_cell(s, "any.lua", &facts, "", "", NULL);
    cr_assert(store_result(s, cell, &r, "", 0, NULL));
    sqlite3_stmt *count;
    cr_assert_eq(sqlite3_prepare_v2(store_handle(s),
                                    "SELECT count(*) FROM verdicts v JOIN properties p ON p.id = "
                                    "v.property WHERE seed = 7 AND name = 'own_' || (record - 1)",
                                    -1, &count, NULL),
                 SQLITE_OK);
    cr_assert_eq(sqlite3_step(count), SQLITE_ROW);
    cr_expect_eq(sqlite3_column_int(count, 0), COUNT);
    sqlite3_finalize(count);
    cr_assert(store_close(s, NULL));
    result_clear(&r);
    g_ptr_array_free(names, TRUE);
    facts_free(&facts);
}

Test (store, a_new_file_is_removed_only_if_nobody_else_has_used_it) {
    char *folder = g_dir_make_tmp("dasim-XXXXXX", NULL);
    char *file = g_build_filename(folder, "new.db", NULL);
    store *other = store_open(file, STORE_CREATE, NULL);
    store_remove_if_unused(file);
    cr_assert(g_file_test(file, G_FILE_TEST_EXISTS), "it is open");
    cr_assert_eq(sqlite3_exec(store_handle(other),
                              "INSERT INTO sweeps (digest, version, scenario, question, hash) "
                              "VALUES (x'00', '', '', '', x'00')",
                              NULL, NULL, NULL),
                 SQLITE_OK);
    cr_assert(store_close(other, NULL));
    store_remove_if_unused(file);
    cr_assert_eq(g_remove(file), 0, "it has a sweep");
    cr_assert(store_close(store_open(file, STORE_CREATE, NULL), NULL));
    store_remove_if_unused(file);
    cr_expect_eq(g_rmdir(folder), 0);
    g_free(file);
    g_free(folder);
}

/* Another connection, which locks the file before one of the statements of store_open(). */
static struct {
    sqlite3 *db;
    int statements_left;
} rival;

static int before_statement(unsigned event, void *context, void *statement, void *sql)
{
    (void)event, (void)context, (void)statement, (void)sql;
    if (rival.statements_left-- == 0) {
        sqlite3_exec(rival.db, "BEGIN EXCLUSIVE", NULL, NULL, NULL);
    }
    return 0;
}

static int watch_statements(sqlite3 *db, char **error, const void *routines)
{
    (void)error, (void)routines;
    bool is_file = *sqlite3_db_filename(db, "main") != '\0';
    return is_file ? sqlite3_trace_v2(db, SQLITE_TRACE_STMT, before_statement, NULL) : SQLITE_OK;
}

Test (store, an_interrupt_during_the_wait_for_a_lock_says_nothing_about_the_file) {
    enum { STATEMENTS = 8 };
    static const volatile sig_atomic_t interrupted = SIGINT;
    char *folder = g_dir_make_tmp("dasim-XXXXXX", NULL);
    char *file = g_build_filename(folder, "good.db", NULL);
    cr_assert(store_close(store_open(file, STORE_CREATE, NULL), NULL));
    cr_assert_eq(sqlite3_open(file, &rival.db), SQLITE_OK);
    sqlite3_auto_extension((void (*)(void))watch_statements);
    store_set_interrupt(&interrupted);
    for (int i = 0; i < STATEMENTS; i++) {
        GError *error = NULL;
        rival.statements_left = i;
        store *s = store_open(file, STORE_READ, &error);
        cr_expect(s ? sqlite3_get_autocommit(rival.db)
                    : g_str_has_suffix(error->message, "good.db: interrupted"),
                  "statement %d: %s", i, s ? "the lock was ignored" : error->message);
        sqlite3_exec(rival.db, "ROLLBACK", NULL, NULL, NULL);
        cr_assert(s == NULL || store_close(s, NULL));
        g_clear_error(&error);
    }
    sqlite3_reset_auto_extension();
    sqlite3_close(rival.db);
    discard(folder, "good.db");
    g_rmdir(folder);
    g_free(file);
    g_free(folder);
}

/* The checksums in existing files depend on this order. */
Test (store, an_interrupt_ends_the_check_of_a_large_file_and_finds_no_damage) {
    enum { RUNS = 3000 };
    static volatile sig_atomic_t interrupted;
    char *folder = g_dir_make_tmp("dasim-XXXXXX", NULL);
    char *file = g_build_filename(folder, "large.db", NULL);
    cell_facts facts = facts_new();
    result r;
    result_init(&r);
    store *s = store_open(file, STORE_CREATE, NULL);
    int64_t cell = store_cell(s, "any.lua", &facts, "", "", NULL);
    for (r.run.seed = 1; r.run.seed <= RUNS; r.run.seed++) {
        cr_assert(store_result(s, cell, &r, "", 0, NULL));
    }
    cr_assert(store_commit(s, NULL) && store_close(s, NULL));
    store_set_interrupt(&interrupted);
    interrupted = SIGINT;
    for (store_mode mode = STORE_WRITE; mode <= STORE_READ; mode++) {
        GError *error = NULL;
        cr_assert_null(store_open(file, mode, &error));
        cr_expect(g_str_has_suffix(error->message, "large.db: interrupted"), "%s", error->message);
        g_error_free(error);
    }
    result_clear(&r);
    facts_free(&facts);
    discard(folder, "large.db");
    cr_expect_eq(g_rmdir(folder), 0, "nothing is left beside the file");
    g_free(file);
    g_free(folder);
}

Test (store, the_order_of_metrics_is_fixed) {
    static const char *const names[] = {"requests",
                                        "entries",
                                        "messages_lost",
                                        "messages_lost_in_queues",
                                        "messages_lost_by_faults",
                                        "bytes_sent",
                                        "long_early_waits",
                                        "a_later_metric",
                                        "one_of_a_scenario"};
    result r;
    result_init(&r);
    for (size_t i = G_N_ELEMENTS(names); i-- > 0;) {
        g_array_append_vals(r.metrics, &(result_metric){.name = names[i]}, 1);
    }
    result_sort_metrics(&r);
    for (size_t i = 0; i < G_N_ELEMENTS(names); i++) {
        cr_expect_str_eq(g_array_index(r.metrics, result_metric, i).name, names[i]);
    }
    result_clear(&r);
}
