/*
 * Error messages, results, output files, and signals that interrupt a command.
 *
 * An output has a temporary name until it is complete. A confined process cannot rename files, so a
 * helper does it, which started when all outputs were open.
 */
#include "cli/cli.h"
#include "cli/page.h"
#include "text/escape.h"

#include "base/transfer.h"
#include "cli/helper.h"
#include "cli/launcher.h"
#include "cli/memory_watch.h"
#include "cli/pipes.h"
#include "run/crashes.h"
#include "run/module_watch.h"

#include <errno.h>
#include <fcntl.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <unistd.h>

volatile sig_atomic_t cli_signal;

/* Incomplete files, which a process must remove before a signal ends it. */
enum { UNFINISHED_MAX = 32, EMPTY = 64, REMOVE = 128 /* in a request to the helper */ };
static struct {
    const char *volatile unfinished; /* the temporary name; NULL: a free entry */
    const char *name;
    output_kind kind;
    bool by_helper;
} unfinished_files[UNFINISHED_MAX];
enum { NAME_IS_TAKEN = HELPER_ENDED - 1 }; /* in place of an errno */
static int helper = -1;                    /* its socket; a request is the index of an entry */

void complain(const char *format, ...)
{
    va_list more;
    va_start(more, format);
    char *message = g_strdup_vprintf(format, more), *line = visible_text(message);
    va_end(more);
    fflush(stdout);
    fprintf(stderr, "dasim: %s\n", line);
    g_free(line);
    g_free(message);
}

static bool complain_unwritable(const char *name, int code)
{
    complain("%s: cannot be written: %s", name,
             code == EINTR ? "interrupted while dasim waited for a reader of this pipe"
                           : g_strerror(code));
    return false;
}

static void output_clear(output *o)
{
    g_free(o->name);
    g_free(o->path);
    g_free(o->unfinished);
}

/* Returns the entry with this temporary name; for NULL, a free one. */
static int find_unfinished(const char *unfinished)
{
    for (int i = 0; i < UNFINISHED_MAX; i++) {
        if (unfinished_files[i].unfinished == unfinished) {
            return i;
        }
    }
    return -1;
}

/* For a file that is a mount point, as in a container: it cannot be renamed over. Returns 0 or an
 * errno. */
static int copy_in_place(const char *unfinished, const char *name)
{
    char bytes[1 << 14];
    int from = open(unfinished, O_RDONLY | O_NOFOLLOW);
    FILE *to = from >= 0 ? fopen(name, "w") : NULL;
    ssize_t size = -1;
    while (to && (size = read(from, bytes, sizeof bytes)) > 0) {
        fwrite(bytes, 1, (size_t)size, to);
    }
    int code = size < 0 ? errno : cli_flush(to);
    g_clear_pointer(&to, fclose);
    close(from);
    return code;
}

/* The file gets its name, or is removed. Returns 0 or an errno. Removing is safe in signal
 * handlers. The file stays as it is if the user has meanwhile given its name to a file of value. */
static int finish_here(int i, bool keep)
{
    const char *unfinished = unfinished_files[i].unfinished;
    if (keep && cli_work_in(unfinished_files[i].name, unfinished_files[i].kind)) {
        return NAME_IS_TAKEN;
    }
    int code = keep && rename(unfinished, unfinished_files[i].name) != 0 ? errno : 0;
    if (keep && code == 0) {
        return 0;
    }
    if (code == EBUSY) {
        code = copy_in_place(unfinished, unfinished_files[i].name);
    }
    unlink(unfinished);
    return code;
}

/* The same, by the helper if this process is confined. */
static int finish(int i, bool keep)
{
    const unsigned char request = (unsigned char)(keep ? i : i | REMOVE);
    int code =
        unfinished_files[i].by_helper ? helper_ask(helper, &request, 1) : finish_here(i, keep);
    unfinished_files[i].unfinished = NULL;
    return code;
}

/* Returns 0 or an errno. No confined process has truncate(). */
static int empty_here(int i)
{
    int fd = open(unfinished_files[i].unfinished, O_WRONLY | O_NOFOLLOW | O_NONBLOCK);
    int code = fd >= 0 && ftruncate(fd, 0) == 0 ? 0 : errno;
    close(fd);
    return code;
}

static void remove_unfinished(void)
{
    for (int i = 0; i < UNFINISHED_MAX; i++) {
        if (unfinished_files[i].unfinished) {
            finish(i, false);
        }
    }
}

/* The helper. At the end it removes what the confined process left unfinished. */
static void finish_for_other_process(int socket)
{
    unsigned char request;
    while (helper_next(socket, &request, 1)) {
        int i = request % EMPTY;
        bool known = i < UNFINISHED_MAX && unfinished_files[i].unfinished;
        helper_answer(socket, !known            ? EINVAL
                              : request & EMPTY ? empty_here(i)
                                                : finish(i, request < REMOVE));
    }
    remove_unfinished();
}

void cli_confine(const confinement *needs)
{
    static bool complained;
    int count = 0;
    for (int i = 0; i < UNFINISHED_MAX; i++) {
        count += unfinished_files[i].unfinished && !unfinished_files[i].by_helper;
    }
    if (count > 0) {
        helper = helper_start(finish_for_other_process);
        if (helper < 0) { /* then nobody could give the outputs their names */
            remove_unfinished();
            exit(EXIT_FILE);
        }
    }
    for (int i = 0; i < UNFINISHED_MAX && helper >= 0; i++) {
        unfinished_files[i].by_helper = unfinished_files[i].unfinished != NULL;
    }
    const char *missing = confine_process(needs);
    if (missing && !complained) {
        complain("this system has no %s, so modules, scenarios and other files are less confined; "
                 "with DASIM_CONFINE=off in the environment, dasim does not try it",
                 missing);
        complained = true;
    }
}

static bool writes_page(const arguments *a, unsigned access)
{
    const char *format = arguments_value(a, "to");
    bool found = (access & WRITES_PAGE) || (format && g_str_equal(format, "html"));
    for (guint i = 0; !format && i < a->values->len; i++) {
        found |= g_str_has_suffix(a->values->pdata[i], ".html");
    }
    return found;
}

void cli_confine_reading(const arguments *a, unsigned access, const char *folder)
{
    if (writes_page(a, access)) {
        cli_read_simulator(access & WRITES_PAGE);
    }
    if (arguments_value(a, "programs")) {
        launcher_start(access & HAS_WORKERS);
    }
    crashes_limit_stack();     /* after that, so that programs keep the limit of the user */
    if (cli_sweep_elsewhere) { /* dasim-mpi: its library needs files, sockets and programs */
        return;
    }
    catalogue *modules = arguments_catalogue(a);
    if (catalogue_path(modules)[0] != NULL && !(access & HAS_WORKERS)) {
        module_watch_prepare();
    }
    if ((confine_memory_is_limited() || arguments_value(a, "untrusted")) &&
        !(access & HAS_WORKERS)) {
        memory_watch_prepare();
    }
    const guint files = access & TAKES_NAMES ? 0 : a->words->len;
    char **readable = scenario_folders((char *const *)a->words->pdata, files, modules);
    GPtrArray *writable = g_ptr_array_new_with_free_func(g_free);
    for (guint i = 0; !(access & WRITES_LATE) && i < a->names->len; i++) {
        static const char *const outputs[] = {"trace", "json", "out", NULL};
        if (g_strv_contains(outputs, a->names->pdata[i])) {
            g_ptr_array_add(writable, cli_folder_of(a->values->pdata[i]));
            g_ptr_array_add(writable, g_strdup(a->values->pdata[i])); /* such as /dev/stdout */
        }
    }
    for (guint i = 0; (access & CHANGES_FILES) && i < a->words->len; i++) {
        g_ptr_array_add(writable, cli_folder_of(a->words->pdata[i]));
    }
    if (folder) {
        g_ptr_array_add(writable, g_strdup(folder));
    }
    bool writes = writable->len > 0;
    g_ptr_array_add(writable, NULL);
    cli_confine(&(confinement){.readable = (const char *const *)readable,
                               .writable = writes ? (const char *const *)writable->pdata : NULL,
                               .has_workers = access & HAS_WORKERS});
    g_ptr_array_free(writable, TRUE);
    g_strfreev(readable);
    catalogue_free(modules);
}

/* Opens a device or a pipe. For a pipe, it waits until there is a reader or a signal arrives. */
static FILE *open_special(const char *name)
{
    struct stat status;
    bool is_pipe = stat(name, &status) == 0 && S_ISFIFO(status.st_mode);
    if (!is_pipe) {
        return fopen(name, "w");
    }
    int fd;
    while ((fd = open(name, O_WRONLY | O_CLOEXEC | O_NONBLOCK)) < 0 && errno == ENXIO) {
        if (cli_signal != 0) {
            errno = EINTR;
            return NULL;
        }
        g_usleep(10000);
    }
    if (fd >= 0) {
        ioctl(fd, FIONBIO, &(int){0}); /* a confined process has no F_SETFL */
    }
    return fd >= 0 ? pipes_open(fd) : NULL;
}

int cli_descriptor_of(const char *file)
{
    char *link = g_file_test(file, G_FILE_TEST_IS_REGULAR) ? g_file_read_link(file, NULL) : NULL;
    if (link == NULL) {
        return -1;
    }
    char *folder = g_path_get_dirname(file), *base = g_path_get_basename(file);
    char *real = realpath(folder, NULL), *own = realpath("/proc/self/fd", NULL);
    char *next = g_path_is_absolute(link) ? g_strdup(link) : g_build_filename(folder, link, NULL);
    bool is_descriptor = real && g_strcmp0(real, own) == 0;
    int fd = is_descriptor ? atoi(base) : cli_descriptor_of(next);
    free(real);
    free(own);
    g_free(next);
    g_free(base);
    g_free(folder);
    g_free(link);
    return fd;
}

/* The caller of dasim has opened this file, and has decided whether its content stays. */
static FILE *open_inherited(int fd)
{
    bool is_own = fcntl(fd, F_GETFD) & FD_CLOEXEC;
    if (is_own || (fcntl(fd, F_GETFL) & O_ACCMODE) == O_RDONLY) {
        errno = EBADF;
        return NULL;
    }
    return fdopen(dup(fd), "w");
}

/* The new file replaces the old one as if it were written in place: it has the same permissions. */
static FILE *open_unfinished(const output *o)
{
    struct stat old;
    bool replaces = o->unfinished && stat(o->path, &old) == 0;
    if (o->unfinished == NULL) {
        return open_special(o->path);
    }
    unlink(o->unfinished);  /* others can foresee this name, and make it a link to another file */
    mode_t mask = umask(0); /* a confined process cannot change the mode later */
    int fd = open(o->unfinished, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC,
                  replaces ? old.st_mode & 0777 : 0666 & ~mask);
    umask(mask);
    return fd >= 0 ? fdopen(fd, "w") : NULL;
}

/* The name of the file until it is complete. The end of a long name is left out: it has no room for
 * more, but the number of the entry distinguishes it. */
static char *unfinished_name(const char *name)
{
    enum { NAME_BYTES_MAX = 255, LONGEST_END = 40 };
    char *folder = g_path_get_dirname(name), *base = g_path_get_basename(name);
    char *end = g_strdup_printf(".unfinished-%d", (int)getpid());
    gsize size = strlen(base);
    if (size + strlen(end) > NAME_BYTES_MAX) {
        base[whole_characters(base, size, NAME_BYTES_MAX - LONGEST_END)] = '\0';
        g_free(end);
        end = g_strdup_printf("-%d.unfinished-%d", find_unfinished(NULL), (int)getpid());
    }
    char *all = g_strconcat(folder, "/", base, end, NULL);
    g_free(folder);
    g_free(base);
    g_free(end);
    return all;
}

/* If the reader of a pipe exits, SIGPIPE ends the process without a message, as `| head` needs it.
 * But then the files of the same command would be lost. So with both kinds of output, a closed pipe
 * is an error of this one output, like a full disk.
 * print() writes to standard error at any time. */
static void protect_files(bool is_file)
{
    static bool has_file, has_stream;
    has_file |= is_file;
    struct stat errors;
    has_stream |= !is_file || (fstat(STDERR_FILENO, &errors) == 0 && S_ISFIFO(errors.st_mode));
    if (has_file && has_stream) {
        signal(SIGPIPE, SIG_IGN);
    }
}

void cli_prints_before_files(void)
{
    protect_files(true);
    protect_files(false);
}

void output_announce(const char *name)
{
    bool is_stream =
        g_file_test(name, G_FILE_TEST_EXISTS) && !g_file_test(name, G_FILE_TEST_IS_REGULAR);
    protect_files(!cli_is_stdout(name) && !is_stream);
}

int output_open_as(output *o, const char *name, output_kind kind)
{
    *o = (output){.name = g_strdup(name), .path = cli_writes(name)};
    int status = o->path ? cli_check_output(name, kind) : EXIT_USAGE;
    if (status != EXIT_AS_EXPECTED) {
        output_clear(o);
        return status;
    }
    protect_files(!cli_is_stdout(name) && !cli_is_special(o->path));
    if (cli_is_stdout(name)) {
        o->file = stdout;
        return EXIT_AS_EXPECTED;
    }
    int inherited = cli_descriptor_of(name);
    if (inherited < 0 &&
        !cli_is_special(o->path)) { /* /dev/null and the like are written in place */
        o->unfinished = unfinished_name(o->path);
    }
    o->file = inherited < 0 ? open_unfinished(o) : open_inherited(inherited);
    if (o->file == NULL) {
        int code = errno; /* its permissions were checked, so the confinement refuses it */
        if (code == EACCES && g_file_test(name, G_FILE_TEST_IS_SYMLINK)) {
            complain("%s: cannot be written: this link leads out of the folder of the outputs",
                     name);
        } else if (code == EEXIST && o->unfinished) {
            complain("%s: cannot be written: %s has the name of its temporary file", name,
                     o->unfinished);
        } else {
            complain_unwritable(name, code);
        }
        output_clear(o);
        return EXIT_FILE;
    }
    if (o->unfinished) {
        int entry = find_unfinished(NULL);
        g_assert(entry >= 0);
        unfinished_files[entry].name = o->path;
        unfinished_files[entry].kind = kind;
        unfinished_files[entry].by_helper = false;
        unfinished_files[entry].unfinished = o->unfinished;
    }
    return EXIT_AS_EXPECTED;
}

int output_open(output *o, const char *name)
{
    return output_open_as(o, name, OUTPUT_OTHER);
}

bool output_close(output *o)
{
    bool is_stdout = o->file == stdout;
    int code = cli_flush(o->file);
    if (o->unfinished && code == 0 && fsync(fileno(o->file)) != 0) {
        code = errno == EINVAL || errno == ENOTSUP ? 0 : errno; /* some file systems lack it */
    }
    if (!is_stdout && fclose(o->file) != 0 && code == 0) {
        code = errno;
    }
    if (o->unfinished) {
        int renamed = finish(find_unfinished(o->unfinished), code == 0);
        code = code == 0 ? renamed : code;
    }
    if (code == HELPER_ENDED) { /* a confined process can neither rename nor remove the file */
        complain("%s: " HELPER_ENDED_WORDS ", so this output can still have the name %s", o->name,
                 o->unfinished);
    } else if (code == NAME_IS_TAKEN) {
        complain("%s: a file with this name has appeared, which would be lost; so this output has "
                 "the name %s",
                 o->name, o->unfinished);
    } else if (code != 0) {
        complain_unwritable(is_stdout ? "standard output" : o->name, code);
    }
    output_clear(o);
    return code == 0;
}

bool output_has_failed(const output *o)
{
    bool has_failed = ferror(o->file);
    if (has_failed && o->unfinished) {
        int i = find_unfinished(o->unfinished); /* output_close() removes it in any case */
        const unsigned char request = (unsigned char)(i | EMPTY);
        (void)(unfinished_files[i].by_helper ? helper_ask(helper, &request, 1) : empty_here(i));
    }
    return has_failed;
}

void output_drop(output *o)
{
    if (o->file != stdout) {
        fclose(o->file);
    }
    if (o->unfinished) {
        finish(find_unfinished(o->unfinished), false);
    }
    output_clear(o);
}

void output_remove_unfinished(const char *folder, pid_t process)
{
    char *end = g_strdup_printf(".unfinished-%d", (int)process);
    GDir *files = g_dir_open(folder, 0, NULL);
    for (const char *name; files && (name = g_dir_read_name(files)) != NULL;) {
        if (g_str_has_suffix(name, end)) {
            char *file = g_build_filename(folder, name, NULL);
            unlink(file);
            g_free(file);
        }
    }
    g_clear_pointer(&files, g_dir_close);
    g_free(end);
}

bool cli_print_page(const GString *page)
{
    static bool has_failed;
    errno = 0;
    if (!has_failed &&
        (fwrite(page->str, 1, page->len, stdout) != page->len || fflush(stdout) != 0)) {
        has_failed = true;
        complain_unwritable("standard output", errno ? errno : EIO);
    }
    return !has_failed;
}

bool cli_print(const GString *text)
{
    GString *page = g_string_new(NULL);
    append_visible_lines(page, text->str, text->len);
    bool written = cli_print_page(page);
    g_string_free(page, TRUE);
    return written;
}

bool cli_colour(void)
{
    const char *no = g_getenv("NO_COLOR");
    const char *terminal = g_getenv("TERM");
    return isatty(STDOUT_FILENO) && (no == NULL || *no == '\0') &&
           (terminal == NULL || strcmp(terminal, "dumb") != 0);
}

static volatile sig_atomic_t is_starting, has_database;

void cli_set_starting(bool is)
{
    is_starting = is;
}

void cli_set_has_database(bool has)
{
    has_database = has;
}

/* The first signal asks the command to end and to write what it has, however long that takes. One
 * Ctrl-C can arrive as two or three signals, because `timeout`, shells and other programs pass on
 * those that they receive. So these change nothing, and only another one abandons the results. */
static void on_signal(int number)
{
    enum { WARNS = 3, ABANDONS = 4 };
    static volatile sig_atomic_t count;
    if (number == SIGXCPU && cli_signal != 0) { /* the system repeats it every second */
        return;
    }
    if (is_starting) {
        remove_unfinished();
        signal(number, SIG_DFL);
        raise(number);
        return;
    }
    count = count + 1;
    if (count == 1) {
        cli_signal = number;
    } else if (count == WARNS) {
        transfer_try_complaint(
            pipes_are_ending()
                ? "dasim: interrupted, and waiting only for the reader of a pipe; one more "
                  "interrupt ends the wait\n"
                : "dasim: interrupted, and writing the results; one more interrupt abandons "
                  "them\n");
    } else if (count == ABANDONS) {
        remove_unfinished();
        transfer_try_complaint(
            pipes_are_ending() ? "dasim: interrupted again; the output to a pipe is "
                                 "incomplete, but no file is lost\n"
            : has_database     ? "dasim: interrupted again; the summary is lost, but the "
                                 "database keeps its runs, and the same command continues\n"
                               : "dasim: interrupted again; the results are lost\n");
        signal(cli_signal, SIG_DFL); /* the process ends as by the signal that was caught first */
        raise(cli_signal);
    }
}

void cli_abandon(const char *words, int status)
{
    remove_unfinished();
    transfer_try_complaint(words);
    _exit(status);
}

static void on_no_memory(void)
{
    cli_abandon("dasim: stopped: it needs more memory than this process may have\n",
                EXIT_INCONCLUSIVE);
}

/* GLib needs memory before main(), and aborts without it. This runs first if the program contains
 * GLib. A successful malloc() reserves enough for both. */
[[gnu::constructor(101)]] static void check_first_memory(void)
{
    void *volatile first = malloc(1); /* otherwise the compiler removes the call */
    if (first == NULL) {
        on_no_memory();
    }
    free(first);
}

/* The first time, the run ends as after an interrupt. If the process still runs when the timer
 * expires again, nothing else can end it. */
static void on_no_time(int number)
{
    if (cli_signal == number) {
        cli_abandon("dasim: the results could not be written in time, and are lost\n",
                    EXIT_INCONCLUSIVE);
    }
    cli_signal = number;
    transfer_try_complaint(
        "dasim: stopped: it needs more processor time than this process may have\n");
}

/* After this message GLib would raise a signal, which other threads than the main one block. */
static void on_glib_message(const char *domain, GLogLevelFlags level, const char *message,
                            void *data)
{
    if (strstr(message, "failed to allocate")) {
        confine_end_without_memory();
    }
    if (message[0] != '\0') {
        g_log_default_handler(domain, level, message, data);
    }
}

void cli_explain_no_memory(void)
{
    g_log_set_default_handler(on_glib_message, NULL);
    confine_on_no_memory(on_no_memory);
}

void cli_limit(const run_limits *limits)
{
    g_log(NULL, G_LOG_LEVEL_DEBUG, "%s", ""); /* GLib needs memory for its first message */
    confine_memory(limits->memory);
    signal(SIGPROF, on_no_time);
    confine_time(limits->cpu_ms);
}

void cli_catch_signals(void)
{
    /* SIGXCPU: `ulimit -t`. Batch systems announce the end of a job with SIGUSR1 or SIGUSR2. */
    static const int caught[] = {SIGINT, SIGTERM, SIGHUP, SIGALRM, SIGXCPU, SIGUSR1, SIGUSR2};
    /* Without SA_RESTART, a write to a pipe that is full would fail. */
    struct sigaction on_interrupt = {.sa_handler = on_signal, .sa_flags = SA_RESTART};
    struct sigaction before;
    sigemptyset(&on_interrupt.sa_mask);
    for (size_t i = 0; i < G_N_ELEMENTS(caught); i++) {
        bool is_nohup = caught[i] == SIGHUP && sigaction(SIGHUP, NULL, &before) == 0 &&
                        before.sa_handler == SIG_IGN;
        if (!is_nohup) {
            sigaction(caught[i], &on_interrupt, NULL);
        }
    }
    confine_leave_time();
}

static bool is_complete;

void cli_set_complete(void)
{
    is_complete = true;
}

bool cli_finish(void)
{
    launcher_end();
    helper_end_all();
    int code = pipes_end();
    return code == 0 || complain_unwritable("a pipe", code);
}

void cli_raise_again(void)
{
    int number = cli_signal == SIGXCPU && is_complete ? 0 : cli_signal;
    if (number == SIGXCPU) { /* nobody has sent it, so the user needs the reason */
        complain(
            "the rest of the processor time that \"ulimit -t\" allows was kept for writing the "
            "results, so the command ends with the signal SIGXCPU");
    }
    if (number != 0 && number != SIGPROF) { /* a limit of dasim itself is no signal */
        cli_finish();
        signal(number, SIG_DFL);
        raise(number);
    }
}
