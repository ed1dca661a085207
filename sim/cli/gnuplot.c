/*
 * gnuplot reads texts of scenarios and databases. They are escaped; if that fails, it cannot change
 * files or start programs, because it is confined (confine_program()). This process is confined,
 * too, before it reads a trace or a database. So a helper, which started earlier, runs gnuplot.
 *
 * The folder of the figures can come from a stranger, and a script can read any file. gnuplot also
 * takes code from its working folder, such as gnuplot-tikz.lua. So it works in a new folder that
 * contains only the script that dasim has just made, and links to the data.
 */
#include "cli/gnuplot.h"

#include "cli/helper.h"

#include "base/digest.h"

#include <errno.h>
#include <glib/gstdio.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

typedef struct request {
    char name[256]; /* of the figure; "" removes the folder if it is empty */
    char format[8];
    uint32_t script_size; /* the script follows the request */
} request;

const char *const gnuplot_formats[] = {"svg", "pdf", "png", "tex", NULL};

static const char *figure_folder; /* the helper works only there */
static GSList *new_folders;       /* of gnuplot_make_folder(), the innermost one first */
static int helper = -1;
static pid_t main_process;
static volatile sig_atomic_t is_interrupted; /* in the helper: Ctrl-C, which ends gnuplot, too */

static char *file_name(const figure *f, const char *extension)
{
    char *base = g_strdup_printf("%s.%s", f->name, extension);
    char *file = g_build_filename(f->folder, base, NULL);
    g_free(base);
    return file;
}

int gnuplot_refuse_special(const char *file)
{
    if (g_file_test(file, G_FILE_TEST_IS_SYMLINK)) {
        complain("%s is a link; dasim does not write figures through links", file);
        return EXIT_FILE;
    }
    if (cli_is_special(file) && !g_file_test(file, G_FILE_TEST_IS_DIR)) {
        complain("%s is a pipe or a device; dasim writes figures only to regular files", file);
        return EXIT_FILE;
    }
    return EXIT_AS_EXPECTED;
}

/* Writes FOLDER/NAME.EXTENSION. Returns the exit status. */
static int write_file(const figure *f, const char *extension, const char *bytes, gsize size)
{
    output o;
    char *file = file_name(f, extension);
    int status = gnuplot_refuse_special(file);
    status = status == EXIT_AS_EXPECTED ? output_open_as(&o, file, OUTPUT_FIGURE) : status;
    if (status == EXIT_AS_EXPECTED) {
        fwrite(bytes, 1, size, o.file);
        status = output_close(&o) ? EXIT_AS_EXPECTED : EXIT_FILE;
    }
    g_free(file);
    return status;
}

/* ---------------------------------------------------------------------------------- the script */

/* The last line of a script that dasim has written. */
static char *last_line(const char *script, gsize size)
{
    return g_strdup_printf("# dasim plot replaces this file only if nobody has changed it: "
                           "%016" G_GINT64_MODIFIER "x\n",
                           digest_of(script, size).low);
}

/* People change scripts to change their figures. Such a script stays, but dasim never runs it. */
static bool is_changed(const char *file)
{
    gsize size;
    char *script = NULL;
    if (!g_file_test(file, G_FILE_TEST_IS_REGULAR) ||
        !g_file_get_contents(file, &script, &size, NULL) || size == 0) {
        g_free(script);
        return false;
    }
    const char *end = g_strrstr_len(script, (gssize)size - 1, "\n");
    end = end ? end + 1 : script;
    char *expected = last_line(script, (gsize)(end - script));
    bool is_changed = strcmp(end, expected) != 0;
    g_free(expected);
    g_free(script);
    return is_changed;
}

/* Was this changed script once the one that dasim would write now? Otherwise its series can be in
 * another order than those of the new data. */
static bool is_from_same_script(const char *file, const figure *f)
{
    char *kept = NULL, *end = last_line(f->script, strlen(f->script));
    bool is_same = g_file_get_contents(file, &kept, NULL, NULL) && strstr(kept, g_strchomp(end));
    g_free(kept);
    g_free(end);
    return is_same;
}

static int write_script(const figure *f)
{
    char *file = file_name(f, "gp");
    int status = EXIT_AS_EXPECTED;
    char *path = NULL;
    bool stays = is_changed(file);
    if (stays && (path = cli_writes(file)) == NULL) { /* for example, it is the trace */
        status = EXIT_USAGE;
    } else if (stays) {
        complain("%s: somebody has changed this script, so it stays as it is, but dasim draws the "
                 "figure without it; %s",
                 file,
                 is_from_same_script(file, f)
                     ? "if the change is yours, run gnuplot on it, or delete it for a new one"
                     : "it is for other data or options, and can now give curves the wrong names: "
                       "rename it, and repeat your change in a new one");
    } else {
        char *end = last_line(f->script, strlen(f->script));
        char *script = g_strconcat(f->script, end, NULL);
        status = write_file(f, "gp", script, strlen(script));
        g_free(script);
        g_free(end);
    }
    g_free(path);
    g_free(file);
    return status;
}

/* --------------------------------------------------------------------------- the working folder */

static bool link_data(const figure *f, const char *workplace, const char *name)
{
    char *folder = g_path_is_absolute(f->folder) ? g_strdup("/") : g_get_current_dir();
    char *data = g_build_filename(folder, f->folder, name, NULL);
    char *link = g_build_filename(workplace, name, NULL);
    /* gnuplot would wait for a named pipe */
    bool fine = !g_file_test(data, G_FILE_TEST_IS_REGULAR) || symlink(data, link) == 0;
    g_free(link);
    g_free(data);
    g_free(folder);
    return fine;
}

static void remove_workplace(char *workplace)
{
    GDir *folder = g_dir_open(workplace, 0, NULL);
    for (const char *name; folder && (name = g_dir_read_name(folder)) != NULL;) {
        char *file = g_build_filename(workplace, name, NULL);
        g_unlink(file);
        g_free(file);
    }
    g_clear_pointer(&folder, g_dir_close);
    g_rmdir(workplace);
    g_free(workplace);
}

/* For remove_workplace(). Returns NULL and sets errno if it cannot be made. */
static char *make_workplace(const figure *f)
{
    const char *const parents[] = {g_get_tmp_dir(), P_tmpdir};
    char *workplace = NULL;
    for (size_t i = 0; i < G_N_ELEMENTS(parents) && workplace == NULL; i++) {
        workplace = g_build_filename(parents[i], "dasim-plot-XXXXXX", NULL);
        if (g_mkdtemp(workplace) == NULL) {
            g_clear_pointer(&workplace, g_free);
        }
    }
    if (workplace == NULL) {
        return NULL;
    }
    char *script = g_strconcat(workplace, "/", f->name, ".gp", NULL);
    char *data = g_strconcat(f->name, ".tsv", NULL);
    bool fine =
        g_file_set_contents_full(script, f->script, -1, G_FILE_SET_CONTENTS_NONE, 0600, NULL) &&
        link_data(f, workplace, data) && link_data(f, workplace, GNUPLOT_TABLE);
    int code = errno;
    g_free(data);
    g_free(script);
    if (!fine) {
        g_clear_pointer(&workplace, remove_workplace);
    }
    errno = code;
    return workplace;
}

/* --------------------------------------------------------------------------------- the program */

static void confine_child(void *program)
{
    confine_program(program);
}

/* Reads until the end of the pipe, and closes it. */
static bool read_all(int pipe, GString *bytes)
{
    char buffer[1 << 14];
    ssize_t size;
    while ((size = read(pipe, buffer, sizeof buffer)) > 0 || (size < 0 && errno == EINTR)) {
        g_string_append_len(bytes, buffer, MAX(size, 0));
    }
    close(pipe);
    return size == 0;
}

/* Runs gnuplot. The image comes through a pipe, because gnuplot does not notice a full disk. */
static bool run_gnuplot(const figure *f, const char *workplace, const char *format, GString *image,
                        FILE *messages, GError **error)
{
    char *program = g_find_program_in_path("gnuplot");
    if (program == NULL) {
        g_set_error(error, G_SPAWN_ERROR, G_SPAWN_ERROR_NOENT,
                    "it is not installed, or not in a folder of PATH");
        return false;
    }
    char *setting = g_strdup_printf("format = '%s'", format);
    char *script = g_strconcat("./", f->name, ".gp", NULL); /* it could begin with '-' */
    const char *const words[] = {"gnuplot", "-e", setting, script, NULL};
    char **environment = g_environ_setenv(g_get_environ(), "LC_ALL", "C", TRUE);
    environment = g_environ_unsetenv(environment, "GNUTERM"); /* a wrong one is an error */
    GPid child;
    int status = 0, pipe;
    bool fine = g_spawn_async_with_pipes_and_fds(workplace, words, (const char *const *)environment,
                                                 G_SPAWN_SEARCH_PATH | G_SPAWN_DO_NOT_REAP_CHILD,
                                                 confine_child, program, -1, -1, fileno(messages),
                                                 NULL, NULL, 0, &child, NULL, &pipe, NULL, error);
    if (fine) {
        fine = read_all(pipe, image);
        fine &= waitpid(child, &status, 0) == child && status == 0;
        if (WIFSIGNALED(status)) { /* then gnuplot itself says nothing */
            g_set_error(error, G_SPAWN_ERROR, G_SPAWN_ERROR_FAILED, "it was ended by signal %d",
                        WTERMSIG(status));
        }
    }
    g_strfreev(environment);
    g_free(program);
    g_free(script);
    g_free(setting);
    return fine;
}

/* All bytes that were written to the file, and a NUL after them. */
static char *content_of(FILE *file, gsize *size)
{
    fseek(file, 0, SEEK_END);
    *size = (gsize)ftell(file);
    char *bytes = g_malloc(*size + 1);
    rewind(file);
    *size = fread(bytes, 1, *size, file);
    bytes[*size] = '\0';
    return bytes;
}

/* Replaces the time of day in a PDF, or in the third line of a TeX file, by zeros. */
static void remove_date(char *bytes, gsize size, const char *format)
{
    static const char key[] = "/CreationDate (D:";
    char *end = bytes + size;
    for (char *at = bytes; strcmp(format, "pdf") == 0 && at + sizeof key < end; at++) {
        if (memcmp(at, key, sizeof key - 1) == 0) {
            for (char *digit = at + sizeof key - 1; g_ascii_isdigit(*digit); digit++) {
                *digit = '0';
            }
        }
    }
    if (strcmp(format, "tex") == 0) {
        char *line = g_strstr_len(bytes, (gssize)size, "\n%% ");
        line = line ? g_strstr_len(line + 1, end - line - 1, "\n%% ") : NULL;
        for (char *at = line ? line + 4 : end; at < end && *at != '\n'; at++) {
            *at = '0';
        }
    }
}

static void complain_about(const figure *f, FILE *messages, const GError *error)
{
    gsize size;
    char *text = error ? g_strdup(error->message) : content_of(messages, &size);
    complain("gnuplot failed (script and data are in %s): %s", f->folder,
             g_strdelimit(g_strstrip(text), "\n", ' '));
    g_free(text);
}

/* Returns the exit status. */
static int draw_as(const figure *f, const char *format)
{
    int status = EXIT_FILE;
    GError *error = NULL;
    GString *image = g_string_new(NULL);
    FILE *messages = tmpfile();
    char *workplace = messages ? make_workplace(f) : NULL;
    if (workplace == NULL) {
        complain("no temporary file can be made: %s", g_strerror(errno));
    } else if (run_gnuplot(f, workplace, format, image, messages, &error)) {
        remove_date(image->str, image->len, format);
        if (strcmp(format, "svg") == 0 && strstr(image->str, "<![CDATA[") == NULL) {
            g_string_replace(image, "]]>", "]]&gt;", 0); /* XML forbids this in a text */
        }
        status = write_file(f, format, image->str, image->len);
    } else if (is_interrupted) {
        complain("interrupted before %s.%s was drawn", f->name, format);
    } else {
        complain_about(f, messages, error);
    }
    g_clear_error(&error);
    g_string_free(image, TRUE);
    g_clear_pointer(&workplace, remove_workplace);
    g_clear_pointer(&messages, fclose);
    return status;
}

/* ----------------------------------------------------------------------------------- the fonts */

/* The characters of all fonts, as hexadecimal ranges: "20-7e a0 ...". NULL: they are unknown. */
static char *list_characters(void)
{
    char *program = g_find_program_in_path("fc-list"), *ranges = NULL;
    char format[] = "--format=%{charset} ", *words[] = {program, format, NULL};
    int status = 0;
    if (program == NULL ||
        !g_spawn_sync(NULL, words, NULL, G_SPAWN_STDERR_TO_DEV_NULL, confine_child, program,
                      &ranges, NULL, &status, NULL) ||
        status != 0) {
        g_clear_pointer(&ranges, g_free);
    }
    g_free(program);
    return ranges;
}

static bool lacks_font(gunichar c)
{
    static char *ranges;
    if (c < 0x80 || !g_unichar_validate(c) || g_unichar_isspace(c) ||
        g_unichar_type(c) == G_UNICODE_FORMAT) {
        return false;
    }
    ranges = ranges ? ranges : list_characters();
    for (char *at = ranges; at && *at; at += strspn(at, " ")) {
        char *end;
        unsigned long first = strtoul(at, &end, 16);
        unsigned long last = *end == '-' ? strtoul(end + 1, &end, 16) : first;
        if (end == at || (first <= c && c <= last)) {
            return false;
        }
        at = end;
    }
    return ranges && *ranges;
}

/* For a character without a font, Pango draws its code in a box. In the PDF and PNG of gnuplot,
 * that box is larger than the figure. SVG and TeX use the fonts of the reader. */
static int draw_with_fonts(figure f, const char *format)
{
    static bool has_warned;
    if (strcmp(format, "pdf") != 0 && strcmp(format, "png") != 0) {
        return draw_as(&f, format);
    }
    GString *script = g_string_new(NULL);
    for (const char *at = f.script; *at;) {
        gunichar c = g_utf8_get_char_validated(at, -1);
        gssize size = g_unichar_validate(c) ? g_utf8_next_char(at) - at : 1;
        if (lacks_font(c)) {
            if (!has_warned) {
                complain("this machine has no font for the character U+%04X, so PDF and PNG show ? "
                         "in its place; install a font that has it, or use --format svg",
                         c);
            }
            has_warned = true;
            g_string_append_c(script, '?');
        } else {
            g_string_append_len(script, at, size);
        }
        at += size;
    }
    f.script = script->str;
    int status = draw_as(&f, format);
    g_string_free(script, TRUE);
    return status;
}

/* ---------------------------------------------------------------------------------- the helper */

static bool is_known(const request *r)
{
    return memchr(r->name, '\0', sizeof r->name) && strchr(r->name, '/') == NULL &&
           memchr(r->format, '\0', sizeof r->format) && g_strv_contains(gnuplot_formats, r->format);
}

static void on_interrupt(int number)
{
    (void)number;
    is_interrupted = true;
}

static void remove_new_folders(void)
{
    for (const GSList *each = new_folders; each; each = each->next) {
        g_rmdir(each->data);
    }
}

static void serve(int socket)
{
    request r;
    const struct sigaction notice = {.sa_handler = on_interrupt, .sa_flags = SA_RESTART};
    /* If they stayed ignored, gnuplot would ignore them, too. */
    sigaction(SIGINT, &notice, NULL);
    sigaction(SIGTERM, &notice, NULL);
    while (helper_next(socket, &r, sizeof r)) {
        int code = 0;
        if (r.name[0] == '\0') {
            remove_new_folders();
        } else {
            char *script = g_malloc0((gsize)r.script_size + 1);
            const figure f = {figure_folder, r.name, script};
            bool is_complete = helper_next(socket, script, r.script_size);
            code = is_complete && is_known(&r) ? draw_with_fonts(f, r.format) : EXIT_FILE;
            g_free(script);
        }
        helper_answer(socket, code);
    }
    output_remove_unfinished(figure_folder, main_process); /* a signal can have ended it */
}

bool gnuplot_make_folder(const char *folder)
{
    int code = ENOENT;
    for (size_t size = 1; size <= strlen(folder); size++) {
        if (folder[size] != '/' && folder[size] != '\0') {
            continue;
        }
        char *part = g_strndup(folder, size);
        code = g_mkdir(part, 0777) == 0 ? 0 : errno;
        if (code == 0) {
            new_folders = g_slist_prepend(new_folders, g_steal_pointer(&part));
        } else if (g_file_test(part, G_FILE_TEST_IS_DIR)) {
            code = 0;
        }
        g_free(part);
        if (code != 0) {
            break;
        }
    }
    if (code != 0) {
        complain("%s: cannot create this folder: %s", folder,
                 g_strerror(code == EEXIST ? ENOTDIR : code));
        remove_new_folders();
    }
    return code == 0;
}

bool gnuplot_begin(const char *folder)
{
    figure_folder = folder;
    main_process = getpid();
    helper = helper_start(serve);
    return helper >= 0;
}

void gnuplot_remove_folders(void)
{
    const request remove = {0};
    helper_ask(helper, &remove, sizeof remove);
}

int gnuplot_draw(const figure *f, const char *const *formats)
{
    int status = f->data ? write_file(f, "tsv", f->data->str, f->data->len) : EXIT_AS_EXPECTED;
    status = status == EXIT_AS_EXPECTED ? write_script(f) : status;
    for (; status == EXIT_AS_EXPECTED && *formats; formats++) {
        request r = {.script_size = (uint32_t)strlen(f->script)};
        g_strlcpy(r.name, f->name, sizeof r.name);
        g_strlcpy(r.format, *formats, sizeof r.format);
        status = helper_send(helper, &r, sizeof r) ? helper_ask(helper, f->script, r.script_size)
                                                   : HELPER_ENDED;
    }
    if (status == HELPER_ENDED) {
        complain("%s: the figure cannot be drawn: " HELPER_ENDED_WORDS, f->name);
    }
    return status == EXIT_AS_EXPECTED || status == EXIT_USAGE ? status : EXIT_FILE;
}
