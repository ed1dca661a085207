/* dasim view: shows a trace or a scenario as an HTML page in the browser. */
#include "cli/helper.h"
#include "cli/late_output.h"
#include "cli/launcher.h"
#include "cli/page.h"

#include "sandbox/self_test.h"
#include "text/escape.h"

#include <errno.h>
#include <glib/gstdio.h>
#include <string.h>

enum { PAGE_LIMIT = 100000000 }; /* bytes: about three million records */

static const option options[] = {
    {"out", "FILE", "write the page to FILE, and do not open it"},
    {"lessons", NULL, "one page with all these scenarios, to go through them in class"},
    {"seed", "N", "seed of the run of a scenario (default: that of the scenario, or 1)"},
    {"set", "NAME=VALUE", "set a param() of the scenario; may be repeated"},
    PROGRAMS_OPTION,
    {"no-state", NULL, "without the states of nodes; the page is smaller"},
    {"trace-limit", "SIZE", "cut a run when it has this size before compression (default: 100MB)"},
    WINDOW_OPTIONS,
    {0},
};

/* Returns "NAME.html" in a new folder that only this user can write to. Returns NULL after an
 * error, which it has reported. */
static char *temporary_file(const char *trace)
{
    char *folder = g_build_filename(g_get_tmp_dir(), "dasim-XXXXXX", NULL);
    if (g_mkdtemp(folder) == NULL) {
        complain("%s: no folder for the page can be created there: %s; set TMPDIR, or use --out",
                 g_get_tmp_dir(), g_strerror(errno));
        g_free(folder);
        return NULL;
    }
    char *name = g_path_get_basename(trace), *extension = strrchr(name, '.');
    if (extension && (cli_is_scenario(name) || strcmp(extension, ".dtrace") == 0)) {
        *extension = '\0';
    }
    char *file = g_strdup_printf("%s/%s.html", folder, name);
    g_free(folder);
    g_free(name);
    return file;
}

static bool has_desktop(void)
{
    const char *names[] = {"DISPLAY", "WAYLAND_DISPLAY"};
    for (size_t i = 0; i < G_N_ELEMENTS(names); i++) {
        const char *value = g_getenv(names[i]);
        if (value && *value) {
            return true;
        }
    }
    return false;
}

/* Errors do not matter: the name of the file has been printed. */
static void open_page(char *file)
{
    char *words[] = {(char *)(uintptr_t)"xdg-open", file, NULL};
    const GSpawnFlags flags =
        G_SPAWN_SEARCH_PATH | G_SPAWN_STDOUT_TO_DEV_NULL | G_SPAWN_STDERR_TO_DEV_NULL;
    if (has_desktop()) {
        g_spawn_async(NULL, words, NULL, flags, helper_restore_signals, NULL, NULL, NULL);
    }
}

static char *page_file;

static void remove_empty_folder(void)
{
    char *folder = g_path_get_dirname(page_file);
    g_rmdir(folder);
    g_free(folder);
}

/* The helper: this process reads traces, so it is confined and cannot start a browser. */
enum { OPEN_PAGE, REMOVE_FOLDER };
static void serve(int socket)
{
    unsigned char request;
    while (helper_next(socket, &request, 1)) {
        if (request == OPEN_PAGE) {
            open_page(page_file);
        } else {
            remove_empty_folder();
        }
        helper_answer(socket, 0);
    }
    remove_empty_folder(); /* a signal can have ended the other process */
}

static void announce(const char *file, int *status)
{
    GString *line = g_string_new(NULL);
    append_visible(line, file);
    g_string_append_c(line, '\n');
    *status = cli_print(line) ? *status : EXIT_FILE;
    g_string_free(line, TRUE);
}

static int write_to_out(const arguments *a, const window *seen, bool *written)
{
    late_output_begin(a, command_view.access, NULL);
    sandbox_self_test();
    return cli_page(a, seen, PAGE_LIMIT, NULL, written);
}

/* Returns the exit status. */
static int write_and_open(arguments *a, const window *seen)
{
    bool written = false;
    page_file = temporary_file(a->words->pdata[0]);
    if (page_file == NULL) {
        return EXIT_FILE;
    }
    int helper = helper_start(serve);
    if (helper < 0) {
        remove_empty_folder();
        return EXIT_FILE;
    }
    g_ptr_array_add(a->names, (char *)(uintptr_t)"out"); /* as if the user had given this file */
    g_ptr_array_add(a->values, page_file);
    int status = write_to_out(a, seen, &written);
    if (written) {
        announce(page_file, &status);
    }
    helper_ask(helper, &(unsigned char){written ? OPEN_PAGE : REMOVE_FOLDER}, 1);
    g_free(page_file);
    return status;
}

static const char *without_folder(const char *file)
{
    const char *slash = strrchr(file, '/');
    return slash ? slash + 1 : file;
}

/* Complains if so: the menu and the address of a page know a lesson by the name of its file. */
static bool has_equal_names(const GPtrArray *files)
{
    for (guint i = 0; i < files->len; i++) {
        for (guint k = 0; k < i; k++) {
            if (g_str_equal(without_folder(files->pdata[i]), without_folder(files->pdata[k]))) {
                complain("the lessons %s and %s have the same name; rename one of them",
                         (const char *)files->pdata[k], (const char *)files->pdata[i]);
                return true;
            }
        }
    }
    return false;
}

/* What can be shown together. */
static bool fits(const arguments *a)
{
    bool lessons = arguments_value(a, "lessons") != NULL, has_scenario = false;
    for (guint i = 0; i < a->words->len; i++) {
        has_scenario |= cli_runs_as_scenario(a->words->pdata[i]);
    }
    if (!has_scenario && (arguments_value(a, "seed") || a->settings->len > 0)) {
        complain("--%s is only for a scenario, but %s is read as a trace",
                 a->settings->len > 0 ? "set" : "seed", (const char *)a->words->pdata[0]);
        return false;
    }
    for (guint i = 0; lessons && i < a->words->len; i++) {
        if (!cli_runs_as_scenario(a->words->pdata[i])) {
            complain("--lessons takes scenarios, but %s is not a .lua file",
                     (const char *)a->words->pdata[i]);
            return false;
        }
    }
    static const option selections[] = {WINDOW_OPTIONS};
    for (size_t i = 0; lessons && i < G_N_ELEMENTS(selections); i++) {
        if (arguments_value(a, selections[i].name)) {
            complain("--%s is not possible with --lessons: the page runs each lesson as a whole",
                     selections[i].name);
            return false;
        }
    }
    if (lessons && has_equal_names(a->words)) {
        return false;
    }
    if (!lessons && a->words->len > 2) {
        complain("view compares at most two runs; add --lessons for one page with all %u scenarios",
                 a->words->len);
        return false;
    }
    return true;
}

static int view(arguments *a)
{
    window seen;
    bool written;
    const char *out = arguments_value(a, "out");
    int status = !cli_window(a, &seen) || !fits(a) || (out && !cli_can_be_page(out)) ? EXIT_USAGE
                 : out ? write_to_out(a, &seen, &written)
                       : write_and_open(a, &seen);
    window_clear(&seen);
    return status;
}

static int run(int count, char **words)
{
    arguments a;
    int status = EXIT_USAGE;
    if (arguments_parse(&command_view, count, words, 1, G_MAXUINT, &a)) {
        if (!a.help) {
            cli_catch_signals(); /* the page shows what has happened until then */
        }
        status = a.help ? EXIT_AS_EXPECTED : view(&a);
        launcher_end();
    }
    arguments_clear(&a);
    cli_raise_again();
    return status;
}

const command command_view = {
    .name = "view",
    .arguments = "FILE [OTHER]",
    .summary = "show a run in the browser, or compare two",
    .options = options,
    .more =
        "FILE is a trace, or a scenario, which is run first. The page is written to a temporary\n"
        "file; its name is printed, and the browser of the desktop opens it, if there is one. For\n"
        "two files, the page shows where their runs begin to differ. Of --lessons, only the first\n"
        "is run here; errors in the runs of the others appear in the page.\n\n"
        "The exit status is about the page, not about the run: it is 0 even if the page shows a\n"
        "violation, the crash of a module, or a run that has reached its `events`.",
    .access = CONFINES_ITSELF | WRITES_PAGE,
    .run = run,
};
