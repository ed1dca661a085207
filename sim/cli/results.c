/* dasim results: checks a results database. */
#include "cli/cli.h"

#include "base/plural.h"
#include "sweep/store.h"
#include "text/escape.h"

static const option options[] = {{0}};

static int print_contents(const char *file, const store_contents *c)
{
    char words[33];
    GString *text = g_string_new(NULL);
    digest_text(c->hash, words);
    append_visible(text, file);
    g_string_append_printf(text,
                           "\n  %" G_GUINT64_FORMAT " run%s, %" G_GUINT64_FORMAT " failure%s\n"
                           "  checksum of the content  %s\n",
                           c->runs, plural_s(c->runs), c->failures, plural_s(c->failures), words);
    int status = cli_print(text) ? EXIT_AS_EXPECTED : EXIT_FILE;
    g_string_free(text, TRUE);
    return status;
}

static int check(const char *file)
{
    GError *error = NULL;
    if (!cli_reads(file)) {
        return EXIT_USAGE;
    }
    store *s = store_open(file, STORE_READ, &error);
    if (s == NULL) {
        int status =
            g_error_matches(error, STORE_ERROR, STORE_ERROR_FOREIGN) ? EXIT_USAGE : EXIT_FILE;
        complain("%s", error->message);
        g_error_free(error);
        return status;
    }
    int status = print_contents(file, store_contents_of(s));
    store_close(s, NULL);
    return status;
}

static int run(int count, char **words)
{
    arguments a;
    int status = EXIT_USAGE;
    if (arguments_parse(&command_results, count, words, 1, 1, &a)) {
        status = a.help ? EXIT_AS_EXPECTED : check(a.words->pdata[0]);
    }
    arguments_clear(&a);
    return status;
}

const command command_results = {
    .name = "results",
    .arguments = "FILE",
    .summary = "check a results database for damage and print its checksum",
    .options = options,
    .more =
        "Two databases have the same checksum if they contain the same cells, results and\n"
        "failures. The order in which they were written does not matter.\n"
        "\n"
        "Exit status: 0 all rows match their checksums; 2 it is not a results database; 4 it\n"
        "cannot be read, or a row does not match. Other parts of the file, such as its list of\n"
        "free pages, are not checked; `dasim merge` copies the rows into a new file.",
    .access = CHANGES_FILES,
    .run = run,
};
