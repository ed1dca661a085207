/*
 * A file can pass inspect_module() and still stop the dynamic linker, or contain a description that
 * leads elsewhere. So a child process loads the module, checks its description there, and reports
 * through a pipe: a zero byte for each module that passes, then the reason why the next one is
 * refused. If the child ends early without a reason, the module that it was loading ended it.
 */
#include "plugin/loading.h"
#include "plugin/plugin.h"
#include "plugin/vet.h"

#include "confine/confine.h"

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

/* A circle in the table of symbols keeps the dynamic linker busy for ever. */
enum { CPU_SECONDS = 1, SECONDS = 60 };

/* ------------------------------------------------------------------------------------- child */

static int report_pipe;
static const char *reported_file;

static bool is_good(const trial_case *c, GError **error)
{
    void *symbol = NULL;
    GModule *module = plugin_open(c->file);
    if (module == NULL) {
        const char *reason = g_module_error(), *file = strstr(reason, c->file);
        g_set_error(error, PLUGIN_ERROR, PLUGIN_ERROR_REFUSED, "%s%s", c->file,
                    file ? file + strlen(c->file) : reason);
        return false;
    }
    if (!g_module_symbol(module, "dasim_module", &symbol) || symbol == NULL) {
        g_set_error(error, PLUGIN_ERROR, PLUGIN_ERROR_REFUSED,
                    "%s: the file has no symbol dasim_module; describe the algorithm with "
                    "DASIM_ALGORITHM(...)",
                    c->file);
        return false;
    }
    return vet_algorithm(c->file, symbol, c->name, error);
}

/* The entry of a list is no entry: its names have invalid addresses. */
static void on_invalid_address(int number)
{
    char text[4096];
    if (*vet_position) {
        snprintf(text, sizeof text, "%s: %s is no valid entry" VET_LIST_END, reported_file,
                 vet_position);
        ssize_t written = write(report_pipe, text, strlen(text));
        _exit(written < 0);
    }
    signal(number, SIG_DFL);
    raise(number);
}

/* The module may crash, write or wait; it must not disturb the parent or its terminal. */
static void prepare_child(void)
{
    static const int signals[] = {SIGSEGV, SIGBUS,  SIGILL,  SIGFPE,
                                  SIGABRT, SIGTRAP, SIGXCPU, SIGALRM};
    for (size_t i = 0; i < G_N_ELEMENTS(signals); i++) {
        signal(signals[i], SIG_DFL);
    }
    signal(SIGSEGV, on_invalid_address);
    signal(SIGBUS, on_invalid_address);
    sigset_t none;
    sigemptyset(&none);
    sigprocmask(SIG_SETMASK, &none, NULL);
    close(STDOUT_FILENO); /* a confined process cannot open /dev/null instead */
    close(STDERR_FILENO);
    setrlimit(RLIMIT_CORE, &(struct rlimit){0, 0});
    setrlimit(RLIMIT_CPU, &(struct rlimit){CPU_SECONDS, CPU_SECONDS + 1});
    alarm(SECONDS);
}

[[noreturn]] static void child_main(const trial_case *cases, size_t count, int pipe)
{
    const char **files = g_new0(const char *, count + 1);
    for (size_t i = 0; i < count; i++) {
        files[i] = cases[i].file;
    }
    report_pipe = pipe;
    prepare_child();
    confine_process(&(confinement){.readable = files});
    for (size_t i = 0; i < count; i++) {
        GError *error = NULL;
        reported_file = cases[i].file;
        *vet_position = '\0';
        bool good = is_good(&cases[i], &error);
        const char *report = good ? "" : error->message;
        ssize_t written = write(pipe, report, good ? 1 : strlen(report));
        if (!good || written < 0) {
            break;
        }
    }
    _exit(0);
}

/* ------------------------------------------------------------------------------------ parent */

static GString *read_report(int pipe)
{
    GString *report = g_string_new(NULL);
    char buffer[4096];
    ssize_t size;
    while ((size = read(pipe, buffer, sizeof buffer)) > 0 || (size < 0 && errno == EINTR)) {
        g_string_append_len(report, buffer, MAX(size, 0));
    }
    return report;
}

static void set_reason(const char *file, const char *reason, int status, GError **error)
{
    if (*reason) {
        g_set_error_literal(error, PLUGIN_ERROR, PLUGIN_ERROR_REFUSED, reason);
    } else if (WIFSIGNALED(status)) {
        g_set_error(error, PLUGIN_ERROR, PLUGIN_ERROR_REFUSED,
                    "%s: the file is damaged: loading it ends in signal %d (%s)", file,
                    WTERMSIG(status), g_strsignal(WTERMSIG(status)));
    } else {
        g_set_error(error, PLUGIN_ERROR, PLUGIN_ERROR_REFUSED,
                    "%s: the file is damaged: loading it ends the process", file);
    }
}

size_t trial_run(const trial_case *cases, size_t count, GError **error)
{
    int ends[2], status = 0;
    pid_t child = -1;
    if (pipe(ends) == 0) {
        child = fork();
        if (child == 0) {
            close(ends[0]);
            child_main(cases, count, ends[1]);
        }
        close(ends[1]);
    }
    if (child < 0) {
        g_set_error(error, PLUGIN_ERROR, PLUGIN_ERROR_UNREADABLE,
                    "%s: cannot start a process to try the module: %s", cases->file,
                    g_strerror(errno));
        return 0;
    }
    GString *report = read_report(ends[0]);
    close(ends[0]);
    while (waitpid(child, &status, 0) < 0 && errno == EINTR) {
    }
    size_t passed = 0;
    while (passed < report->len && report->str[passed] == '\0') {
        passed++;
    }
    if (passed < count) {
        set_reason(cases[passed].file, report->str + passed, status, error);
    }
    g_string_free(report, TRUE);
    return passed;
}
