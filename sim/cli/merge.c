/* dasim merge: joins results databases. */
#include "cli/cli.h"

#include "base/plural.h"
#include "sweep/merge.h"
#include "text/escape.h"

static const option options[] = {{0}};

static int status_of(GError *error)
{
    int status = g_error_matches(error, STORE_ERROR, STORE_ERROR_FOREIGN) ? EXIT_USAGE : EXIT_FILE;
    complain("%s", error->message);
    g_error_free(error);
    return status;
}

static int print_counts(const char *name, const merge_counts *c)
{
    GString *text = g_string_new(NULL);
    append_visible(text, name);
    g_string_append_printf(text,
                           "\n  %" G_GUINT64_FORMAT " run%s added, %" G_GUINT64_FORMAT
                           " already known, %" G_GUINT64_FORMAT " failure%s added\n",
                           c->runs, plural_s(c->runs), c->known, c->failures,
                           plural_s(c->failures));
    if (c->replaced > 0) {
        g_string_append_printf(text,
                               "  %" G_GUINT64_FORMAT
                               " failure%s replaced by the result of the same run\n",
                               c->replaced, plural_s(c->replaced));
    }
    if (c->changed > 0) {
        g_string_append_printf(
            text,
            "  %" G_GUINT64_FORMAT " %s several versions, whose runs are not "
            "combined, and the last file decides which is the latest: see dasim report\n",
            c->changed, plural_of(c->changed, "scenario has", "scenarios have"));
    }
    int status = cli_print(text) ? EXIT_AS_EXPECTED : EXIT_FILE;
    g_string_free(text, TRUE);
    return status;
}

/* `failed`: the index of the first file that was not added. The error can be about OUT. */
static void say_what_is_added(const arguments *a, guint failed, GError *error)
{
    if (a->words->len > 2) {
        const char *file = a->words->pdata[failed];
        char *text = failed == 1 ? g_strdup_printf("%s; no file was added", error->message)
                                 : g_strdup_printf("%s; only the files before %s were added",
                                                   error->message, file);
        g_free(error->message);
        error->message = text;
    }
}

/* Another merge can begin to use OUT as soon as it exists. So a wrong first input must not create
 * OUT and remove it again. Nor may it raise the version of an older OUT. */
static bool can_begin(const arguments *a, GError **error)
{
    store *s = store_open(a->words->pdata[1], STORE_READ, error);
    if (s == NULL) {
        say_what_is_added(a, 1, *error);
    }
    return s && store_close(s, error);
}

static int merge(const arguments *a)
{
    GError *error = NULL;
    merge_counts counts = {0};
    for (guint i = 1; i < a->words->len; i++) {
        if (!cli_reads(a->words->pdata[i])) {
            return EXIT_USAGE;
        }
    }
    const char *name = cli_writes_database(a->words->pdata[0]);
    if (name == NULL) {
        return EXIT_USAGE;
    }
    bool is_new = !g_file_test(name, G_FILE_TEST_EXISTS);
    if (!can_begin(a, &error)) {
        return status_of(error);
    }
    cli_catch_signals(); /* until OUT is closed, its new results are in OUT-wal */
    store_set_interrupt(&cli_signal);
    store *into = store_open(name, STORE_CREATE, &error);
    if (into == NULL) {
        if (is_new) { /* it has not even its tables */
            store_remove_if_unused(name);
        }
        return status_of(error);
    }
    for (guint i = 1; i < a->words->len && error == NULL; i++) {
        const char *file = a->words->pdata[i];
        if (cli_signal != 0) {
            g_set_error(&error, STORE_ERROR, STORE_ERROR_FILE, "%s: interrupted", file);
        }
        if (error || !store_merge(into, file, &counts, &error)) {
            say_what_is_added(a, i, error);
        }
    }
    if (error) {
        store_close(into, NULL);
        if (is_new) {
            store_remove_if_unused(name);
        }
        return status_of(error);
    }
    if (!store_close(into, &error) && g_error_matches(error, STORE_ERROR, STORE_ERROR_READER)) {
        complain("%s", error->message);
        g_clear_error(&error);
    }
    return error ? status_of(error) : print_counts(name, &counts);
}

static int run(int count, char **words)
{
    arguments a;
    int status = EXIT_USAGE;
    if (arguments_parse(&command_merge, count, words, 2, G_MAXUINT, &a)) {
        status = a.help ? EXIT_AS_EXPECTED : merge(&a);
    }
    arguments_clear(&a);
    cli_raise_again();
    return status;
}

const command command_merge = {
    .name = "merge",
    .arguments = "OUT IN...",
    .summary = "merge results databases into OUT",
    .options = options,
    .more = "Adds the results of each IN to OUT, which is created if it does not exist.\n"
            "A database has no dates. If a module or the scenario has changed, name the newest\n"
            "results last: the current version of the last IN becomes that of OUT.\n"
            "After SIGINT, it completes the current IN, and names the first one that is missing.\n"
            "\n"
            "Exit status: 0 done; 2 a file is not a results database; 4 a file cannot be read or\n"
            "written, or has another result for a run that OUT contains. Nothing of that file is "
            "added.",
    .access = CHANGES_FILES,
    .run = run,
};
