/*
 * The files that a command reads and writes. No output replaces a file that the command reads, and
 * no two outputs have the same file, whatever their names are: links and hard links count, too. So
 * a file is identified by its device and its inode, and a file that does not exist yet by those of
 * its folder and by its name. For a symbolic link, this is the file that it would create.
 */
#include "cli/cli.h"
#include "cli/page.h"
#include "cli/pipes.h"

#include "report/seal.h"
#include "script/hints.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <unistd.h>

typedef struct identity {
    dev_t device;
    ino_t inode;
    char *name;   /* in the folder with this inode; NULL: the file exists */
    char *output; /* its name if it is an output; NULL: an input */
} identity;

static GArray *files;              /* identity */
static GPtrArray *protected_names; /* char *, without folders */
static bool has_stdout_user;       /* an output is written to standard output */

/* The file that will exist after the file has been written. */
static char *target_of(const char *file)
{
    enum { LINKS_MAX = 40 }; /* as in Linux */
    char *path = g_strdup(file), *link;
    for (int i = 0; i < LINKS_MAX && (link = g_file_read_link(path, NULL)) != NULL; i++) {
        char *folder = g_path_get_dirname(path);
        g_free(path);
        path = g_path_is_absolute(link) ? g_strdup(link) : g_build_filename(folder, link, NULL);
        g_free(folder);
        g_free(link);
    }
    return path;
}

/* Returns false for devices and pipes: they can have several users. */
static bool identify(const char *file, identity *id)
{
    struct stat status;
    *id = (identity){0};
    if (stat(file, &status) != 0) {
        char *path = target_of(file), *folder = g_path_get_dirname(path);
        bool found = stat(folder, &status) == 0;
        id->name = found ? g_path_get_basename(path) : NULL;
        g_free(folder);
        g_free(path);
        if (!found) {
            return false;
        }
    } else if (!S_ISREG(status.st_mode)) {
        return false;
    }
    id->device = status.st_dev;
    id->inode = status.st_ino;
    return true;
}

static bool are_equal(const identity *a, const identity *b)
{
    return a->device == b->device && a->inode == b->inode && g_strcmp0(a->name, b->name) == 0;
}

/* After an output has replaced a file, the system can give the old inode to another file. */
static bool is_current(const identity *known)
{
    identity now = {0};
    bool is = known->output == NULL || (identify(known->output, &now) && are_equal(known, &now));
    g_free(now.name);
    return is;
}

static const identity *find(const identity *id)
{
    for (guint i = 0; files && i < files->len; i++) {
        const identity *known = &g_array_index(files, identity, i);
        if (are_equal(known, id) && is_current(known)) {
            return known;
        }
    }
    return NULL;
}

/* Takes the names. */
static void add(identity id)
{
    files = files ? files : g_array_new(FALSE, FALSE, sizeof id);
    g_array_append_val(files, id);
}

static bool is_stream(const identity *id, int fd)
{
    struct stat status;
    return id->name == NULL && fstat(fd, &status) == 0 && status.st_dev == id->device &&
           status.st_ino == id->inode;
}

static bool is_standard_stream(const identity *id)
{
    return is_stream(id, STDOUT_FILENO) || is_stream(id, STDERR_FILENO);
}

/* After 2>> FILE, the message itself would change the file. A confined run cannot open /dev/null,
 * but standard input is either the terminal or takes no output. */
static void refuse_stream_to_input(const identity *id, const char *file)
{
    if (is_stream(id, STDERR_FILENO)) {
        dup2(is_stream(id, STDOUT_FILENO) ? STDIN_FILENO : STDOUT_FILENO, STDERR_FILENO);
    }
    complain("%s: the command reads this file, so its output must go to another one", file);
}

bool cli_reads(const char *file)
{
    identity id;
    if (!identify(file, &id)) {
        return true;
    }
    const identity *known = find(&id);
    if (known && known->output) {
        complain("%s: the command reads this file; choose another file for this output",
                 known->output);
        g_free(id.name);
        return false;
    }
    if (is_standard_stream(&id)) {
        refuse_stream_to_input(&id, file);
        return false;
    }
    if (known) {
        g_free(id.name);
    } else {
        add(id);
    }
    return true;
}

static bool has_protected_name(const char *file)
{
    char *path = target_of(file), *name = g_path_get_basename(path);
    bool has = protected_names &&
               g_ptr_array_find_with_equal_func(protected_names, name, g_str_equal, NULL);
    g_free(name);
    g_free(path);
    return has;
}

#define PROTECTED "the run of the trace has read a file of this name"

bool cli_protect_name(const char *file)
{
    protected_names = protected_names ? protected_names : g_ptr_array_new();
    g_ptr_array_add(protected_names, g_path_get_basename(file));
    for (guint i = 0; files && i < files->len; i++) {
        const identity *known = &g_array_index(files, identity, i);
        if (known->output && known->name == NULL && has_protected_name(known->output)) {
            complain("%s: " PROTECTED "; choose another file for this output", known->output);
            return false;
        }
    }
    return true;
}

bool cli_extension_fits(const char *file, const char *own, const char *format)
{
    static const char *const others[] = {".csv",  ".tsv", ".json", ".jsonl", ".xlsx",
                                         ".html", ".pdf", ".tex",  ".md",    NULL};
    const char *extension = file ? strrchr(file, '.') : NULL;
    if (extension == NULL || !g_strv_contains(others, extension) || g_str_equal(extension, own) ||
        g_file_test(file, G_FILE_TEST_EXISTS)) {
        return true;
    }
    complain("--out ends with %s, but this command writes only %s. For other programs, use dasim "
             "sweep --json, or sqlite3 -csv results.db 'SELECT * FROM means'",
             extension, format);
    return false;
}

/* Why this file cannot be an output; NULL: it can. */
static const char *reason_against(const identity *id)
{
    const identity *known = find(id);
    return known && !known->output  ? "the command reads this file"
           : known                  ? "another output of the command goes to this file"
           : is_standard_stream(id) ? "standard output or standard error goes to this file"
                                    : NULL;
}

/* SQLite keeps results in these files, and removes them when it no longer needs them. */
static bool is_part_of_database(const char *file)
{
    static const char *const ends[] = {"-wal", "-shm", "-journal", NULL};
    char *path = target_of(file), *end = strrchr(path, '-');
    bool is_part = end && g_strv_contains(ends, end);
    if (is_part) {
        *end = '\0';
        is_part = cli_is_database(path);
    }
    g_free(path);
    return is_part;
}

char *cli_writes(const char *file)
{
    identity id;
    if (cli_is_stdout(file)) {
        if (has_stdout_user) {
            complain("only one output can use standard output");
            return NULL;
        }
        has_stdout_user = true;
        return g_strdup(file);
    }
    if (identify(file, &id)) {
        const char *reason = is_part_of_database(file)
                                 ? "this name belongs to the database beside it"
                             : id.name == NULL && has_protected_name(file) ? PROTECTED
                                                                           : reason_against(&id);
        if (reason) {
            complain("%s: %s; choose another file for this output", file, reason);
            g_free(id.name);
            return NULL;
        }
        id.output = g_strdup(file);
        add(id);
    }
    if (id.name) { /* writing through a link would create the file, and so change its identity */
        return target_of(file);
    }
    char *real = realpath(file, NULL), *path = g_strdup(real ? real : file);
    free(real);
    return path;
}

const char *cli_writes_database(const char *file)
{
    char *path = cli_writes(file);
    const bool is_link_to_new =
        g_file_test(file, G_FILE_TEST_IS_SYMLINK) && !g_file_test(file, G_FILE_TEST_EXISTS);
    const char *name = path == NULL ? NULL : is_link_to_new ? g_intern_string(path) : file;
    g_free(path);
    return name;
}

void cli_release_stdout(void)
{
    has_stdout_user = false;
}

bool cli_is_special(const char *file)
{
    struct stat status; /* a link that is still there leads nowhere; writing creates its target */
    return lstat(file, &status) == 0 && !S_ISREG(status.st_mode);
}

char *cli_folder_of(const char *file)
{
    char *real = realpath(file, NULL), *folder = g_path_get_dirname(real ? real : file);
    free(real);
    return folder;
}

static bool begins_with(const char *file, const char *bytes, size_t size)
{
    char start[16];
    g_assert(size <= sizeof start);
    FILE *f = g_file_test(file, G_FILE_TEST_IS_REGULAR) ? fopen(file, "rb") : NULL;
    bool read = f && fread(start, 1, size, f) == size;
    g_clear_pointer(&f, fclose);
    return read && memcmp(start, bytes, size) == 0;
}

static const char unsealed_report[] =
    "is not a report as dasim wrote it, so it may contain your work, which would be lost";
static const char other_document[] = "is a document or a gnuplot script, which would be lost";

bool cli_has_extension(const char *file, const char *wanted)
{
    const char *extension = strrchr(file, '.');
    return extension && g_ascii_strcasecmp(extension, wanted) == 0;
}

/* People edit these files, so an output of another kind must not replace them. */
static bool is_other_document(const char *file, output_kind kind)
{
    if (cli_has_extension(file, ".md")) {
        return kind != OUTPUT_MERMAID ||
               !begins_with(file, "sequenceDiagram\n", strlen("sequenceDiagram\n"));
    }
    return kind != OUTPUT_FIGURE &&
           (cli_has_extension(file, ".gp") || cli_has_extension(file, ".tex"));
}

/* `--out *.lua` names such a file if the name of the output was forgotten. A scenario can read
 * other data files with other parameters, so no list of inputs is complete for a command that
 * changes parameters. */
const char *cli_work_in(const char *file, output_kind kind)
{
    struct stat status;
    if (stat(file, &status) != 0 || !S_ISREG(status.st_mode)) {
        return NULL;
    }
    if (cli_is_database(file)) {
        return "is a database, which would be lost";
    }
    if (kind != OUTPUT_DTRACE && cli_has_extension(file, ".dtrace") &&
        begins_with(file, "dasim trace ", strlen("dasim trace "))) { /* of any version */
        return "is a trace, which would be lost";
    }
    if (has_source_extension(file)) {
        return "is source code, which would be lost";
    }
    if (kind == OUTPUT_SCENARIO) {
        return status.st_size == 0 || seal_is_intact(file, SEAL_LUA) ? NULL
               : cli_runs_as_scenario(file)
                   ? "is a scenario that may contain your work, which would be lost"
                   : "is not a scenario, and would be lost";
    }
    if (cli_is_scenario(file)) {
        return "is a scenario, which would be lost";
    }
    bool is_program = begins_with(file, "#!", 2) || begins_with(file, "\177ELF", 4);
    if (is_program) {
        return "is a program, which would be lost";
    }
    if (status.st_size == 0) {
        return NULL;
    }
    if (kind == OUTPUT_REPORT) {
        return seal_is_intact(file, SEAL_MARKDOWN) ? NULL : unsealed_report;
    }
    return is_other_document(file, kind) ? other_document : NULL;
}

/* In a folder that all users share, only the owner of a file can replace it. */
static bool is_reserved(const struct stat *file, const char *folder)
{
    enum { STICKY = 01000 };
    struct stat status;
    uid_t user = geteuid();
    return user != 0 && user != file->st_uid && stat(folder, &status) == 0 &&
           (status.st_mode & STICKY) && user != status.st_uid;
}

/* The reason why writing this file would fail, or NULL. */
static const char *why_unwritable(const char *file)
{
    struct stat status;
    bool exists = stat(file, &status) == 0;
    if (exists && S_ISDIR(status.st_mode)) {
        return g_strerror(EISDIR);
    }
    if (exists ? access(file, W_OK) != 0 : errno != ENOENT) {
        return g_strerror(errno);
    }
    if (exists ? !S_ISREG(status.st_mode) : cli_is_special(file)) { /* written in place */
        return NULL;
    }
    char *folder = cli_folder_of(file);
    const char *reason = access(folder, W_OK) != 0 ? g_strerror(errno)
                         : exists && is_reserved(&status, folder)
                             ? "it belongs to another user, and only its owner can replace it"
                             : NULL;
    g_free(folder);
    return reason;
}

int cli_check_output(const char *file, output_kind kind)
{
    if (cli_is_stdout(file)) {
        return EXIT_AS_EXPECTED;
    }
    char *real = realpath(file, NULL);
    const char *work = cli_work_in(real ? real : file, kind), *reason = why_unwritable(file);
    free(real);
    if (work) {
        complain("%s: this file %s; choose another file for this output%s", file, work,
                 work == unsealed_report || work == other_document ||
                         (kind == OUTPUT_SCENARIO && cli_runs_as_scenario(file))
                     ? ", or remove this one if you do not need it"
                     : "");
    } else if (reason) {
        complain("%s: cannot be written: %s", file, reason);
    }
    return work ? EXIT_USAGE : reason ? EXIT_FILE : EXIT_AS_EXPECTED;
}

bool cli_is_stdout(const char *file)
{
    return strcmp(file, "-") == 0 || strcmp(file, "/dev/stdout") == 0;
}

bool cli_is_database(const char *file)
{
    return begins_with(file, "SQLite format 3", sizeof "SQLite format 3");
}

/* The next file that is opened would take the number of a closed standard stream, and would receive
 * its text. So each of them is opened in the direction in which it cannot be used. */
static void open_closed_streams(void)
{
    for (int fd = STDIN_FILENO; fd <= STDERR_FILENO; fd++) {
        if (fcntl(fd, F_GETFD) < 0 && errno == EBADF) {
            int null = open("/dev/null", fd == STDIN_FILENO ? O_WRONLY : O_RDONLY);
            g_assert(null < 0 || null == fd); /* the lowest number that is free */
        }
    }
}

/* A command needs fewer than FILES_MIN files, but a sweep one more for each worker. */
static bool may_open_files(void)
{
    enum { FILES_MIN = 32, FILES_WANTED = 4096 };
    struct rlimit limit;
    if (getrlimit(RLIMIT_NOFILE, &limit) != 0) {
        return true;
    }
    if (limit.rlim_cur < FILES_WANTED && limit.rlim_cur < limit.rlim_max) {
        limit.rlim_cur = MIN(limit.rlim_max, FILES_WANTED);
        setrlimit(RLIMIT_NOFILE, &limit);
    }
    if (limit.rlim_cur < FILES_MIN) {
        complain("a process may have only %d open files here, but dasim needs %d: set a higher "
                 "limit with \"ulimit -n\"",
                 (int)limit.rlim_cur, FILES_MIN);
        return false;
    }
    return true;
}

/* A higher limit would come too late for threads: the C library has read it already. */
static bool has_enough_stack(void)
{
    enum { STACK_KIB_MIN = 2048 };
    struct rlimit limit;
    if (getrlimit(RLIMIT_STACK, &limit) == 0 && limit.rlim_cur / 1024 < STACK_KIB_MIN) {
        complain("a process may have only %d KiB of stack here, but dasim needs %d: set a higher "
                 "limit with \"ulimit -s\"",
                 (int)(limit.rlim_cur / 1024), STACK_KIB_MIN);
        return false;
    }
    return true;
}

/* A process inherits blocked and ignored signals, for example from a service. Without these,
 * no time limit works, and dasim cannot wait for its workers and for gnuplot. */
static void restore_signals(void)
{
    static const int needed[] = {SIGCHLD, SIGPROF, SIGVTALRM, SIGXCPU};
    sigset_t blocked;
    sigemptyset(&blocked);
    for (size_t i = 0; i < G_N_ELEMENTS(needed); i++) {
        struct sigaction before;
        if (sigaction(needed[i], NULL, &before) == 0 && before.sa_handler == SIG_IGN) {
            signal(needed[i], SIG_DFL);
        }
        sigaddset(&blocked, needed[i]);
    }
    sigprocmask(SIG_UNBLOCK, &blocked, NULL);
}

bool cli_begin(void)
{
    enum { LITTLE_MEMORY = 64 << 20 };
    struct rlimit memory, data; /* ulimit -v and -d */
    open_closed_streams();
    pipes_begin();
    restore_signals();
    signal(SIGXFSZ, SIG_IGN); /* then write() returns an error if a file is too large */
    cli_explain_no_memory();
    if (getrlimit(RLIMIT_AS, &memory) == 0 && getrlimit(RLIMIT_DATA, &data) == 0 &&
        MIN(memory.rlim_cur, data.rlim_cur) != RLIM_INFINITY) {
        cli_limit(&(run_limits){.memory = memory.rlim_cur}); /* to say why the process ends */
        /* Otherwise libraries would fail, and give other reasons. */
        if (confine_memory_size() < LITTLE_MEMORY && confine_memory_is_scarce()) {
            confine_end_without_memory();
        }
    }
    return may_open_files() && has_enough_stack();
}

int cli_flush(FILE *file)
{
    bool failed = ferror(file);
    errno = 0;
    if (fflush(file) != 0) {
        return errno ? errno : EIO;
    }
    if (!failed) {
        return 0;
    }
    /* The reason is lost, but it usually stops another byte, too. If not, the disk has room again,
     * for example because another output was removed. */
    clearerr(file);
    fputc('\n', file);
    if (fflush(file) != 0) {
        return errno ? errno : EIO;
    }
    return ftello(file) >= 0 ? ENOSPC : EIO;
}

int cli_end(int status)
{
    if (!cli_finish()) {
        return EXIT_FILE;
    }
    int code = cli_flush(stdout);
    if (code != 0 && status == EXIT_AS_EXPECTED) {
        complain("standard output: cannot be written: %s", g_strerror(code));
        return EXIT_FILE;
    }
    return status;
}
