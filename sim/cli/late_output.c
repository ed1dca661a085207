#define _GNU_SOURCE /* fopencookie */
#include "cli/late_output.h"

#include "cli/helper.h"

#include "report/seal.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum { TEXT_MAX = 1 << 30 };

/* To the helper; the text follows. It answers with the exit status, and with the number of the name
 * that it has chosen. */
typedef struct request {
    uint64_t size, variant;
    uint64_t is_part; /* not 0: the next request continues the text, and this one has no answer */
} request;

static const arguments *given;
static late_name *usual_name;
static uint64_t text_size; /* bytes for the helper so far */
static int helper = -1;    /* its socket; -1: this process writes the output itself */

/* "a.lua" for 1, "a.2.lua" for 2; always that of --out if there is one. */
static char *name_of(uint64_t variant, int number)
{
    const char *out = arguments_value(given, "out");
    char *first = out ? g_strdup(out) : usual_name(given, variant);
    if (number == 1) {
        return first;
    }
    size_t stem = strlen(first) - (g_str_has_suffix(first, ".lua") ? strlen(".lua") : 0);
    char *name = g_strdup_printf("%.*s.%d.lua", (int)stem, first, number);
    g_free(first);
    return name;
}

/* A named pipe would block its reader, and a link can lead to any file. */
static bool has_text(const char *name, const char *text)
{
    char *old = NULL;
    bool has = !cli_is_special(name) && g_file_get_contents(name, &old, NULL, NULL) &&
               g_str_equal(old, text);
    g_free(old);
    return has;
}

/* Returns false if a file of this name has another text. Otherwise it creates an empty file if it
 * can, so that a command that runs at the same time chooses another name. */
static bool reserve(const char *name, const char *text, bool *is_new)
{
    int file = open(name, O_WRONLY | O_CREAT | O_EXCL, 0666);
    *is_new = file >= 0;
    if (*is_new) {
        close(file);
    }
    return *is_new || errno != EEXIST || has_text(name, text);
}

static int write_here(const char *text, request r, int *number)
{
    bool is_new = false;
    char *name = name_of(r.variant, *number = 1);
    while (arguments_value(given, "out") == NULL && !reserve(name, text, &is_new)) {
        g_free(name);
        name = name_of(r.variant, ++*number);
    }
    output o;
    int status = output_open_as(&o, name, usual_name ? OUTPUT_SCENARIO : OUTPUT_OTHER);
    if (status == EXIT_AS_EXPECTED) {
        fwrite(text, 1, r.size, o.file);
        status = output_close(&o) ? EXIT_AS_EXPECTED : EXIT_FILE;
    }
    if (is_new && status != EXIT_AS_EXPECTED) {
        unlink(name);
    }
    g_free(name);
    return status;
}

static void serve(int socket)
{
    request r;
    char *text = NULL;
    for (size_t size = 0; helper_next(socket, &r, sizeof r) && r.size < TEXT_MAX - size;) {
        text = g_realloc(text, size + r.size + 1);
        if (!helper_next(socket, text + size, r.size)) {
            break;
        }
        size += r.size;
        if (!r.is_part) {
            int reply[2];
            text[size] = '\0';
            reply[0] = write_here(text, (request){size, .variant = r.variant}, &reply[1]);
            helper_send(socket, reply, sizeof reply);
            break;
        }
    }
    g_free(text);
}

/* Standard output, another open file, a device or a pipe: nothing has to be created. */
static bool is_written_in_place(const char *out)
{
    struct stat status;
    return out &&
           (cli_is_stdout(out) || cli_descriptor_of(out) >= 0 ||
            (stat(out, &status) == 0 && !S_ISREG(status.st_mode) && !S_ISDIR(status.st_mode)));
}

void late_output_begin(const arguments *a, unsigned access, late_name *usual)
{
    const char *out = arguments_value(a, "out");
    given = a;
    usual_name = usual;
    int status =
        out ? cli_check_output(out, usual ? OUTPUT_SCENARIO : OUTPUT_OTHER) : EXIT_AS_EXPECTED;
    if (status != EXIT_AS_EXPECTED) {
        exit(status);
    }
    if (!is_written_in_place(out) && (helper = helper_start(serve)) < 0) {
        exit(EXIT_FILE);
    }
    if (out && helper >= 0) { /* only this process will know which files the command reads */
        char *path = cli_writes(out);
        if (path == NULL) {
            exit(EXIT_USAGE);
        }
        g_free(path);
    }
    cli_confine_reading(a, access | WRITES_LATE, helper < 0 && !cli_is_stdout(out) ? out : NULL);
}

bool late_output_fits_data(const scenario *s)
{
    const char *out = arguments_value(given, "out");
    if (s->data_files->len == 0 || out == NULL || is_written_in_place(out)) {
        return true;
    }
    char *from = g_path_get_dirname(s->file), *to = g_path_get_dirname(out);
    char *real_from = realpath(from, NULL), *real_to = realpath(to, NULL);
    bool fits = g_strcmp0(real_from, real_to) == 0;
    if (!fits) {
        complain("%s uses other files in its folder, so --out must name a file in the same folder",
                 s->file);
    }
    free(real_from);
    free(real_to);
    g_free(from);
    g_free(to);
    return fits;
}

static bool send_text(const char *text, request r)
{
    text_size += r.size;
    return text_size < TEXT_MAX && helper_send(helper, &r, sizeof r) &&
           helper_send(helper, text, r.size);
}

static int ask_helper(const char *text, request r, int *number)
{
    int reply[2];
    if (!send_text(text, r) || !helper_next(helper, reply, sizeof reply)) {
        complain("the output cannot be written: %s",
                 text_size >= TEXT_MAX ? "it is too large for the process that writes it"
                                       : HELPER_ENDED_WORDS);
        return EXIT_FILE;
    }
    *number = reply[1];
    return reply[0];
}

int late_output_write(const char *text, size_t size, uint64_t variant, char **name)
{
    int number = 1;
    char *sealed = usual_name ? seal_add(text, size, SEAL_LUA) : NULL;
    const request r = {sealed ? strlen(sealed) : size, .variant = variant};
    text = sealed ? sealed : text;
    int status = helper < 0 ? write_here(text, r, &number) : ask_helper(text, r, &number);
    *name = status == EXIT_AS_EXPECTED ? name_of(variant, number) : NULL;
    g_free(sealed);
    return status;
}

static ssize_t send_part(void *unused, const char *text, size_t size)
{
    (void)unused;
    return send_text(text, (request){size, .is_part = true}) ? (ssize_t)size : 0;
}

int late_output_open(output *o)
{
    if (helper < 0) {
        return output_open(o, arguments_value(given, "out"));
    }
    *o = (output){.file = fopencookie(NULL, "w", (cookie_io_functions_t){.write = send_part})};
    g_assert(o->file != NULL);
    return EXIT_AS_EXPECTED;
}

int late_output_close(output *o)
{
    int number;
    if (helper < 0) {
        return output_close(o) ? EXIT_AS_EXPECTED : EXIT_FILE;
    }
    fclose(o->file); /* if a part could not be sent, the last request fails, too */
    return ask_helper("", (request){0}, &number);
}
