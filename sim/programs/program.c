#define _GNU_SOURCE
#include "programs/internal.h"

#include "confine/confine.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/personality.h>
#include <sys/prctl.h>
#include <sys/ptrace.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

enum { OUTPUT_MAX = 1 << 20, INPUT_MAX = 16 << 20, STATUS_UNWATCHED = 126, STATUS_UNKNOWN = 127 };
enum { PATIENCE_S = 10, PATIENCE_AT_END_S = 2 };
enum { KEPT_MAX = 1 << 14 };   /* bytes of last_remarks */
enum { ERROR_SHOWN_MAX = 60 }; /* bytes; a verdict must have room for the last line, too */

/* ------------------------------------------------------------------------------------- start */

/* In the new process. */
[[noreturn]] static void become(char **words, char **environment, const char *path,
                                const int pipes[6])
{
    sigset_t none;
    sigemptyset(&none);
    sigprocmask(SIG_SETMASK, &none, NULL);
    for (int number = 1; number < NSIG; number++) { /* dasim or its parent can ignore some */
        signal(number, SIG_DFL);
    }
    setpgid(0, 0);
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    personality(ADDR_NO_RANDOMIZE); /* the same addresses each time */
#ifdef PR_SET_TSC
    prctl(PR_SET_TSC, PR_TSC_SIGSEGV); /* the counter of the processor is a clock, too */
#endif
    dup2(pipes[0], 0);
    dup2(pipes[3], 1);
    dup2(pipes[5], 2);
    for (int i = 0; i < 6; i++) { /* the confinement needs free descriptors */
        close(pipes[i]);
    }
    confine_program(path);
    if (ptrace(PTRACE_TRACEME, 0, NULL, NULL) != 0 || !filter_calls()) {
        _exit(STATUS_UNWATCHED);
    }
    /* The filter stops before execve(), which fails until dasim has asked for such stops. */
    syscall(SYS_execveat, AT_FDCWD, path, words, environment, 0);
    _exit(STATUS_UNKNOWN);
}

/* Programs of some languages do not do the same each time without these variables. The hashes of
 * strings differ between programs, as they do between real processes. */
static char **make_environment(uint64_t seed)
{
    char **all = g_get_environ(), text[32];
    g_snprintf(text, sizeof text, "%" G_GUINT64_FORMAT, (guint64)seed);
    all = g_environ_setenv(all, "DASIM_SEED", text, TRUE);
    all = g_environ_setenv(all, "PYTHONHASHSEED", text, TRUE);
    all = g_environ_setenv(all, "PERL_HASH_SEED", text, TRUE);
    all = g_environ_setenv(all, "PERL_PERTURB_KEYS", "0", TRUE); /* it can depend on addresses */
    all = g_environ_unsetenv(all, "PYTHONUNBUFFERED");           /* it would hide a missing flush */
    all = g_environ_setenv(all, "TZ", "UTC", TRUE);
    return g_environ_setenv(all, "GOMAXPROCS", "1", TRUE);
}

/* The monotonic clock at the start of a program, in ns: between 1000 s and 20 hours. Some languages
 * seed their random numbers with it, so the factor is odd: the last bits differ, too. */
static int64_t first_uptime(uint64_t seed)
{
    return INT64_C(1000) * 1000000000 + (int64_t)seed * 65537;
}

static bool make_pipes(int pipes[6])
{
    bool good = pipe2(pipes, O_CLOEXEC) == 0 && pipe2(pipes + 2, O_CLOEXEC) == 0 &&
                pipe2(pipes + 4, O_CLOEXEC) == 0;
    return good && fcntl(pipes[1], F_SETFL, O_NONBLOCK) == 0 &&
           fcntl(pipes[2], F_SETFL, O_NONBLOCK) == 0 && fcntl(pipes[4], F_SETFL, O_NONBLOCK) == 0;
}

/* Linux takes the \r as a part of the last word in the line. */
static bool has_windows_line(const char *path)
{
    char text[256] = "";
    int file = open(path, O_RDONLY | O_CLOEXEC);
    bool is_script = read(file, text, sizeof text - 1) > 0 && g_str_has_prefix(text, "#!");
    close(file);
    return is_script && text[strcspn(text, "\r\n")] == '\r';
}

static program *start(char **words, const char *path, uint64_t seed, int64_t now, GString *reply)
{
    /* for the standard input, output and error: an end to read, an end to write */
    int pipes[6] = {-1, -1, -1, -1, -1, -1};
    pid_t process = make_pipes(pipes) ? fork() : -1;
    if (process < 0) {
        g_string_printf(reply,
                        "its program cannot be started: %s; use fewer nodes, or raise the limits "
                        "that `ulimit -a` shows",
                        g_strerror(errno));
        for (int i = 0; i < 6; i++) {
            close(pipes[i]);
        }
        return NULL;
    }
    if (process == 0) {
        become(words, make_environment(seed), path, pipes);
    }
    close(pipes[3]);
    close(pipes[5]);
    program *p = g_new0(program, 1);
    *p = (program){.process = process,
                   .in_there = pipes[0],
                   .in = pipes[1],
                   .out = pipes[2],
                   .notes = pipes[4],
                   .clock = now,
                   .uptime_at_0 = first_uptime(seed) - now,
                   .random = seed,
                   .is_script = confine_is_script(path),
                   .has_windows_line = has_windows_line(path),
                   .input = g_string_new(NULL),
                   .lines = g_string_new(NULL),
                   .last_remarks = g_string_new(NULL),
                   .remarks = g_string_new(NULL)};
    threads_begin(p);
    return p;
}

/* The first character outside of quotes that only a shell would understand; 0: there is none. */
static char shell_operator(const char *command)
{
    char quote = '\0';
    for (const char *c = command; *c; c++) {
        if (*c == '\\' && quote != '\'' && c[1]) {
            c++;
        } else if (quote) {
            quote = *c == quote ? '\0' : quote;
        } else if (strchr("|&;<>$", *c)) {
            return *c;
        } else if (*c == '\'' || *c == '"') {
            quote = *c;
        }
    }
    return '\0';
}

program *program_start(const char *folder, const char *command, uint64_t seed, int64_t now,
                       GString *reply)
{
    char **words = NULL;
    GError *error = NULL;
    program *p = NULL;
    int here = open(".", O_RDONLY | O_CLOEXEC | O_DIRECTORY);
    bool good = chdir(folder) == 0 && g_shell_parse_argv(command, NULL, &words, &error);
    char *path = good ? g_find_program_in_path(words[0]) : NULL;
    if (!registers_are_known) {
        g_string_assign(reply, "programs need a processor of the type x86-64 or ARM64");
    } else if (path == NULL && good && g_file_test(words[0], G_FILE_TEST_IS_REGULAR)) {
        g_string_printf(reply,
                        "its program cannot be started: write its interpreter before %.80s, such "
                        "as python3; or make it executable, and begin the command with ./",
                        words[0]);
    } else if (path == NULL && good) {
        g_string_printf(
            reply, "its program cannot be started: there is no such program as %.80s%s", words[0],
            strpbrk(command, "=&|;~$")
                ? "; no shell reads the command, so use a script for variables or several commands"
                : "");
    } else if (path == NULL) {
        g_string_printf(reply, "its program cannot be started: %s",
                        error ? "the command is empty, or a quote in it is not closed"
                              : "the folder of the scenario cannot be entered");
    } else if (shell_operator(command)) {
        g_string_printf(reply,
                        "its program cannot be started: no shell reads the command, so %c would "
                        "be part of an argument; use a script, or put the argument in quotes",
                        shell_operator(command));
    } else {
        p = start(words, path, seed, now, reply);
    }
    if (p) {
        p->folder = getcwd(NULL, 0);
    }
    if (here >= 0 && fchdir(here) == 0) { /* the next folder is relative, too */
        close(here);
    }
    g_clear_error(&error);
    g_strfreev(words);
    g_free(path);
    return p;
}

/* -------------------------------------------------------------------------------------- work */

static void collect(int from, GString *to)
{
    char bytes[4096];
    ssize_t size = 1;
    while (size > 0 && to->len <= OUTPUT_MAX) {
        size = read(from, bytes, sizeof bytes);
        for (ssize_t i = 0; i < size; i++) {
            if (bytes[i] == '\0') { /* it would end the text */
                g_string_append(to, "\\0");
            } else {
                g_string_append_c(to, bytes[i]);
            }
        }
    }
}

bool program_collect(program *p)
{
    collect(p->out, p->lines);
    collect(p->notes, p->remarks);
    return p->lines->len <= OUTPUT_MAX && p->remarks->len <= OUTPUT_MAX;
}

void program_notice(program *p, const char *text)
{
    program_collect(p);
    bool is_inside_line = p->remarks->len > 0 && p->remarks->str[p->remarks->len - 1] != '\n';
    g_string_append_printf(p->remarks, "%sdasim: %s\n", is_inside_line ? "\n" : "", text);
}

#define EXCEPTION_OF_CPP "  what():  " /* before the message of an uncaught one */

/* Node.js, Java and Rust write such lines after an error: the calls, a version, advice. */
static bool follows_error(const char *line)
{
    const bool is_indented = g_ascii_isspace(*line) && !g_str_has_prefix(line, EXCEPTION_OF_CPP);
    return *line == '\0' || is_indented || strcmp(line, "}") == 0 ||
           g_str_has_prefix(line, "Node.js v") || g_str_has_prefix(line, "Require stack:") ||
           g_str_has_prefix(line, "- /") || g_str_has_prefix(line, "note: ") ||
           g_str_has_prefix(line, "(Use `node ") || strcmp(line, "stack backtrace:") == 0 ||
           g_str_has_prefix(line, "Emitted 'error' event");
}

/* A line of a stack trace of Java or JavaScript: "    at main (a.js:1:7)", "    at A.f(...)". */
static bool is_call(const char *line)
{
    size_t indent = strspn(line, " \t");
    if (indent == 0 || !g_str_has_prefix(line + indent, "at ")) {
        return false;
    }
    const char *call = line + indent + strlen("at "), *colon = strrchr(call, ':');
    return call[strcspn(call, " (")] == '(' || (colon && g_ascii_isdigit(colon[1])) ||
           strstr(call, "(<anonymous>)");
}

/* Python writes "  | " before the lines of a group of exceptions, and "  + " before the first. */
static const char *without_margin(const char *line)
{
    const char *mark = line + strspn(line, " ");
    bool has_margin = mark > line && (g_str_has_prefix(mark, "| ") || g_str_has_prefix(mark, "+ "));
    return has_margin ? mark + 2 : line;
}

/* Go, the runtimes of Node.js and Python, and the sanitizers of C: "SUMMARY: AddressSanitizer:
 * heap-buffer-overflow a.c:3 in main". */
static bool has_mark_of_error(const char *line)
{
    return g_str_has_prefix(line, "panic: ") || g_str_has_prefix(line, "FATAL ERROR: ") ||
           g_str_has_prefix(line, "Fatal Python error: ") ||
           g_str_has_prefix(line, "fatal error: ") ||
           g_str_has_prefix(line, "Warning: Detected unsettled top-level await") ||
           (g_str_has_prefix(line, "SUMMARY: ") && strstr(line, "Sanitizer: "));
}

/* "TypeError: ..." or "AssertionError [ERR_ASSERTION]: ...". Its message can have further lines. */
static bool begins_with_error(const char *line)
{
    const size_t size = strcspn(line, " :"), end = strlen("Error");
    return size >= end && line[size] != '\0' && strncmp(line + size - end, "Error", end) == 0 &&
           (line[size] == ':' || line[size + 1] == '[');
}

/* The last line that names an error with a stack trace; NULL: there is none. Python writes this
 * line after the calls, other languages before them. `*first`: the same for the first error. */
static const char *find_error(char **lines, const char **first)
{
    enum { MESSAGE_LINES_MAX = 40 };
    const char *error = NULL;
    char **head = NULL; /* of an error whose calls are still to come */
    *first = NULL;
    bool is_in_traceback = false;
    for (char **line = lines; *line; line++) {
        const char *text = without_margin(*line);
        head = begins_with_error(text) && !is_in_traceback ? line : head;
        if (is_call(*line)) {
            error = head && line - head <= MESSAGE_LINES_MAX ? without_margin(*head) : error;
            head = NULL;
        } else if (!follows_error(text)) {
            bool has_calls = is_in_traceback || (line[1] && is_call(line[1]));
            error = has_calls || has_mark_of_error(text) ? text : error;
            is_in_traceback = g_str_has_suffix(text, "Traceback (most recent call last):");
        }
        const bool is_group = error && g_str_has_prefix(error, "ExceptionGroup"); /* of errors */
        *first = *first || head || is_group ? *first : error;
    }
    return error;
}

/* What can have caused the error in this line, but the program cannot know; NULL: nothing. */
static const char *find_hint(const program *p, const char *line)
{
    bool is_denied = strstr(line, "ermission denied") || strstr(line, "EACCES");
    if (p->has_windows_line) {
        return "its script has line ends of Windows";
    }
    /* Programs often survive a refused start, and end for another reason. */
    if (is_denied && p->has_refused_start) {
        return "in dasim, only a script can start another program";
    }
    return NULL;
}

/* Appends " (node.py:12)": the innermost call of the Python traceback before `error`, apart from
 * those in libraries. Other languages have no such lines. */
static void append_python_line(char **lines, const char *error, GString *reply)
{
    static const char before_file[] = "  File \"", before_number[] = "\", line ";
    const char *own = NULL;
    for (char **line = lines; *line && without_margin(*line) != error; line++) {
        const char *text = without_margin(*line);
        const bool is_own = g_str_has_prefix(text, before_file) && strstr(text, before_number) &&
                            !strstr(text, "/lib/python") && !strstr(text, "\"<");
        own = is_own ? text + strlen(before_file) : follows_error(text) ? own : NULL;
    }
    const char *end = own ? strstr(own, before_number) : NULL;
    if (end) {
        const char *slash = g_strrstr_len(own, end - own, "/"), *name = slash ? slash + 1 : own;
        const char *number = end + strlen(before_number);
        g_string_append_printf(reply, " (%.*s:%.*s)", (int)(end - name), name,
                               (int)strspn(number, "0123456789"), number);
    }
}

/* The lines of its standard error that are most likely the reason for its end: the last error, and
 * the last line. The program can have survived the error, or have written more while it ended. */
static void append_last_remark(program *p, GString *reply)
{
    char *text = g_strconcat(p->last_remarks->str, p->remarks->str, NULL);
    char **lines = g_strsplit(text, "\n", -1);
    const char *first, *error = find_error(lines, &first), *last = NULL;
    for (char **line = lines; *line; line++) {
        last = follows_error(*line) ? last : *line;
        last = without_margin(*line) == error ? error : last;
    }
    last = error && has_mark_of_error(error) ? error : last; /* the calls of Go are not indented */
    error = error ? error : last;
    const char *hint = last ? find_hint(p, last) : NULL;
    hint = hint || !error ? hint : find_hint(p, error);
    if (hint) {
        g_string_append_printf(reply, " (%s)", hint);
    }
    if (error != last) {
        size_t size = strnlen(error, ERROR_SHOWN_MAX);
        while (size > 0 && (error[size] & 0xC0) == 0x80) { /* inside a character of UTF-8 */
            size--;
        }
        g_string_append_printf(reply, ": %.*s", (int)size, error);
        append_python_line(lines, error, reply);
        g_string_append_printf(reply, " ... %s", last);
    } else if (last) {
        const bool is_of_cpp = g_str_has_prefix(last, EXCEPTION_OF_CPP);
        g_string_append_printf(reply, ": %s", is_of_cpp ? last + strlen(EXCEPTION_OF_CPP) : last);
        append_python_line(lines, error, reply);
    }
    g_strfreev(lines);
    g_free(text);
}

static void describe_end(program *p, GString *reply)
{
    int status = p->status;
    if (!p->has_begun) {
        g_string_assign(reply, WIFEXITED(status) && WEXITSTATUS(status) == STATUS_UNWATCHED
                                   ? "its program cannot be started: this system does not allow "
                                     "dasim to watch it (ptrace, seccomp)"
                                   : "its program cannot be started: it is no program for this "
                                     "system; a script must begin with #! and an interpreter that "
                                     "exists, and have no line ends of Windows");
    } else if (WIFEXITED(status)) {
        g_string_printf(reply, "its program has ended, with exit status %d", WEXITSTATUS(status));
        append_last_remark(p, reply);
    } else {
        g_string_printf(reply, "its program has ended, after signal %d", WTERMSIG(status));
        append_last_remark(p, reply);
    }
}

/* Java writes its error, sleeps, and only then ends. */
static void keep_remarks(program *p, bool has_written)
{
    GString *kept = g_string_append(p->last_remarks, p->remarks->str);
    g_string_erase(kept, 0,
                   (gssize)(has_written ? kept->len : kept->len - MIN(kept->len, KEPT_MAX)));
}

/* Remarks come first, each with a character before it that no JSON begins with. */
static void prepend_remarks(program *p, GString *reply)
{
    GString *all = g_string_new(NULL);
    char **remarks = g_strsplit(g_strchomp(p->remarks->str), "\n", -1);
    const char *first, *last = find_error(remarks, &first);
    for (char **r = remarks; *r; r++) {
        const char *text = without_margin(*r);
        char mark = text == first || text == last ? PROGRAM_ERROR : PROGRAM_REMARK;
        g_string_append_printf(all, "%c%s\n", mark, *r);
    }
    g_string_prepend(reply, all->str);
    g_string_free(all, TRUE);
    g_strfreev(remarks);
    g_string_truncate(p->remarks, 0);
}

/* Moves the complete lines to `reply`. */
static void take_lines(program *p, GString *reply)
{
    const char *end = strrchr(p->lines->str, '\n');
    gsize complete = end ? (gsize)(end + 1 - p->lines->str) : 0;
    g_string_append_len(reply, p->lines->str, (gssize)complete);
    g_string_erase(p->lines, 0, (gssize)complete);
}

/* Why the program cannot continue; NULL: it can. */
static const char *find_failure(program *p, threads_end end, const int64_t *wake)
{
    if (end == THREADS_ENDED) {
        if (p->ending == NULL) {
            GString *reason = g_string_new(NULL);
            describe_end(p, reason);
            p->ending = g_string_free(reason, FALSE);
        }
        return p->ending;
    }
    if (end == THREADS_BLOCK) {
        return "its program has waited for 10 s in a call that dasim does not simulate, such as "
               "flock(), reading a socket or a signalfd, or writing to a full pipe (call poll() "
               "first)";
    }
    if (end == THREADS_RUN_ON) {
        return "its program did not wait for the next line within 10 s";
    }
    if (p->input->len > INPUT_MAX) {
        return "its program has left more than 16 MiB of messages unread";
    }
    if (*wake == PROGRAM_NEVER && g_str_has_suffix(p->lines->str, "}")) {
        return "its program has written a message without a newline at its end";
    }
    if (*wake == PROGRAM_NEVER && g_str_has_suffix(p->lines->str, "}\\n")) {
        return "its program has ended a message with a backslash and an n, not with a newline";
    }
    return NULL;
}

/* Returns false if there is no input, or no room for it. */
static bool fill_pipe(program *p)
{
    ssize_t size = p->input->len > 0 ? write(p->in, p->input->str, p->input->len) : 0;
    g_string_erase(p->input, 0, MAX(size, 0));
    return size > 0;
}

/* If the pipe is full, the rest waits until the program has read a part: now, or after it has
 * slept. */
static threads_end give(program *p, int owner, const char *line, int64_t *wake)
{
    threads_end end;
    g_string_append(p->input, line ? line : "");
    fill_pipe(p);
    do {
        p->steps++;
        end = threads_run(p, owner, PATIENCE_S, wake);
    } while (end == THREADS_WAIT && fill_pipe(p));
    return end;
}

bool program_is_busy(const program *p)
{
    bool is_busy = false;
    for (guint i = 0; i < p->threads->len; i++) {
        is_busy |= ((const thread *)p->threads->pdata[i])->wait == WAIT_LOOK;
    }
    return is_busy;
}

bool program_has_input(const program *p)
{
    int size = 0;
    return p->input->len > 0 || (ioctl(p->in, FIONREAD, &size) == 0 && size > 0);
}

/* Each line of the standard error gets a mark in the reply. */
static gsize reply_size(const program *p)
{
    gsize size = p->lines->len + p->remarks->len;
    for (const char *c = p->remarks->str; *c; c++) {
        size += *c == '\n';
    }
    return size;
}

/* Runtimes write the ID of their process and the absolute names of files to the standard error.
 * That would change the digest from run to run, or from folder to folder. */
static void remove_machine_from_remarks(program *p)
{
    char of_node[32], of_sanitizer[32];
    g_snprintf(of_node, sizeof of_node, "(node:%d)", (int)p->process);
    g_snprintf(of_sanitizer, sizeof of_sanitizer, "==%d==", (int)p->process);
    g_string_replace(p->remarks, of_node, "(node)", 0);
    g_string_replace(p->remarks, of_sanitizer, "====", 0);
    if (p->folder == NULL) {
        return;
    }
    const size_t size = strlen(p->folder);
    char *to = p->remarks->str, before = ' ';
    for (const char *from = to; *from; before = *to++ = *from++) {
        const bool is_in_name = g_ascii_isalnum(before) || strchr("._-", before);
        if (!is_in_name && strncmp(from, p->folder, size) == 0 && from[size] == '/' &&
            from[size + 1]) {
            from += size + 1;
        }
    }
    g_string_truncate(p->remarks, (gsize)(to - p->remarks->str));
}

/* The first lines of the standard error can show where an endless loop has begun. */
static void report_flood(program *p, GString *reply)
{
    g_string_printf(reply,
                    "its program has written too much at one instant, most of it to its standard "
                    "%s; the limit is about 1 MiB; is there an endless loop?",
                    p->remarks->len > p->lines->len ? "error" : "output");
    if (p->lines->len > p->remarks->len && strchr(p->lines->str, '\n') == NULL) {
        g_string_assign(reply, "its program has written about 1 MiB without a newline");
    }
    g_string_truncate(p->remarks, KEPT_MAX);
    prepend_remarks(p, reply);
}

bool program_continue(program *p, int owner, const char *line, int64_t now, int64_t stepped,
                      GString *reply, int64_t *wake)
{
    for (guint i = 0; i < p->threads->len; i++) {
        call_sees_step(p->threads->pdata[i], stepped - p->stepped);
    }
    p->stepped = stepped;
    p->clock = MAX(p->clock, now);
    p->looks = program_is_busy(p) ? p->looks : 0;
    threads_end end = give(p, owner, line, wake);
    if (!program_collect(p) || reply_size(p) > OUTPUT_MAX - KEPT_MAX) { /* room for a failure */
        report_flood(p, reply);
        return false;
    }
    if (p->remarks->len > 0) {
        remove_machine_from_remarks(p);
    }
    const char *failure = find_failure(p, end, wake);
    take_lines(p, reply); /* the last lines of a program count, so they stand before the reason */
    g_string_append(reply, failure ? failure : "");
    keep_remarks(p, reply->len > 0);
    p->has_refused_start &= reply->len == 0;
    p->has_windows_line &= reply->len == 0;
    prepend_remarks(p, reply);
    g_string_truncate(reply, OUTPUT_MAX); /* a failure can quote a long line */
    return failure == NULL;
}

/* A loop that does not expect the end of its input fails with one of these. */
static bool comes_from_end_of_input(const char *error)
{
    return g_str_has_prefix(error, "EOFError") || g_str_has_prefix(error, "StopIteration") ||
           g_str_has_prefix(error, "json.decoder.JSONDecodeError");
}

/* Python reports the exception of a task only when the program awaits or frees the task. */
static void take_late_error(program *p)
{
    const char *of_task = strstr(p->remarks->str, "exception was never retrieved");
    char **remarks = g_strsplit(of_task ? of_task : p->remarks->str, "\n", -1);
    bool is_in_traceback = false;
    for (char **line = remarks; *line && p->lines->len == 0; line++) {
        const char *text = without_margin(*line);
        if (is_in_traceback && g_ascii_isalpha(*text) && !comes_from_end_of_input(text)) {
            g_string_printf(p->lines, "%c%.*s", PROGRAM_ERROR, KEPT_MAX, text);
        }
        is_in_traceback = (is_in_traceback && g_ascii_isspace(*text)) ||
                          g_str_has_suffix(text, "Traceback (most recent call last):");
    }
    g_strfreev(remarks);
}

bool program_end_input(program *p, int owner, GString *reply)
{
    if (p->in >= 0) {
        int64_t wake;
        gsize before = p->lines->len;
        close(p->in);
        p->in = -1;
        p->steps++;
        threads_end end = threads_run(p, owner, PATIENCE_AT_END_S, &wake);
        p->runs_on = end != THREADS_ENDED && end != THREADS_WAIT;
        threads_kill(p);
        program_collect(p);
        bool has_written = !p->runs_on && p->lines->len > before;
        g_string_truncate(p->lines, has_written ? MIN(strcspn(p->lines->str, "\n"), KEPT_MAX) : 0);
        if (!has_written && !p->runs_on) {
            take_late_error(p);
        }
    }
    g_string_append(reply, p->lines->str);
    return !p->runs_on;
}

void program_end(program *p)
{
    if (p) {
        threads_kill(p);
        g_ptr_array_free(p->threads, TRUE);
        close(p->in);
        close(p->in_there);
        close(p->out);
        close(p->notes);
        g_string_free(p->input, TRUE);
        g_string_free(p->lines, TRUE);
        g_string_free(p->remarks, TRUE);
        g_string_free(p->last_remarks, TRUE);
        g_free(p->ending);
        free(p->folder);
        g_free(p);
    }
}
