/*
 * gdb runs `dasim run --stop-at RECORD`. When the record is written, the process sends itself a
 * SIGTRAP, at which gdb stops. The signal carries the address of the handler that comes next, so
 * this works without debugging information of dasim. The script below then sets a breakpoint there.
 */
#define _GNU_SOURCE /* memfd_create */
#include "cli/debugger.h"

#include "cli/cli.h"
#include "base/plural.h"
#include "observe/text_trace.h"
#include "run/crashes.h"

#include <errno.h>
#include <inttypes.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

/* What the signal carries. The script reads it as two numbers of the size of an address. */
typedef struct stop_place {
    uintptr_t handler; /* 0: none */
    uintptr_t is_running;
} stop_place;

/* At the first instruction of a function, its arguments are not yet where gdb looks for them if the
 * module was compiled without optimisation. So `next` goes to the first statement. But if the line
 * continues after the brace, `next` would run its statements, too. Then the script runs only the
 * first piece of code of that line, which stores the arguments. `info line` sets $_ to the start of
 * such a piece, if the file contains line numbers. In a running handler, the script goes up from
 * the inlined functions of our headers. */
static const char script[] =
    "set pagination off\n"
    "set print inferior-events off\n"
    "run\n"
    "if !$_isvoid($_exitcode)\n"
    "  quit $_exitcode\n"
    "end\n"
    "if !$_isvoid($_siginfo) && $_siginfo.si_signo == 5 && $_siginfo.si_code == -1\n"
    "  set $handler = (unsigned long *) $_siginfo._sifields._rt.si_sigval.sival_ptr\n"
    "  if $handler[0] && $handler[1]\n"
    "    select-frame function *$handler[0]\n"
    "    pipe frame | grep '/dasim[a-z_]*[.]h:[0-9]*$' >/dev/null\n"
    "    while $_shell_exitcode == 0\n"
    "      up-silently\n"
    "      pipe frame | grep '/dasim[a-z_]*[.]h:[0-9]*$' >/dev/null\n"
    "    end\n"
    "    frame\n"
    "    echo This line has called dasim. To return to it, type `tbreak` and then `continue`.\\n\n"
    "  end\n"
    "  if $handler[0] && !$handler[1]\n"
    "    tbreak *$handler[0]\n"
    "    commands\n"
    "      silent\n"
    "    end\n"
    "    continue\n"
    "    set $_ = 0\n"
    "    info line *$pc\n"
    "    if $_\n"
    "      pipe frame | grep '{[[:space:]]*$' >/dev/null\n"
    "      if $_shell_exitcode == 0\n"
    "        next\n"
    "      else\n"
    "        set $end = (char *) $pc\n"
    "        while $_ == $pc\n"
    "          set $_ = 0\n"
    "          set $end++\n"
    "          pipe info line *$end | cat >/dev/null\n"
    "        end\n"
    "        advance *$end\n"
    "      end\n"
    "      frame\n"
    "    else\n"
    "      echo To see lines and variables, build the module with the option -g.\\n\n"
    "    end\n"
    "  end\n"
    "end\n"
    "set pagination on\n";

/* True if the system cannot say it: then dasim must not start gdb again and again. */
static bool has_debugger(void)
{
    char *status = NULL;
    bool is_known = g_file_get_contents("/proc/self/status", &status, NULL, NULL);
    const char *tracer = is_known ? strstr(status, "\nTracerPid:") : NULL;
    bool has = tracer == NULL || strtol(tracer + strlen("\nTracerPid:"), NULL, 10) != 0;
    g_free(status);
    return has;
}

/* Returns the name of a file that contains the script and needs no place on a disk, or NULL. gdb
 * cannot read a script from a pipe. */
static char *script_file(void)
{
    int file = memfd_create("dasim-stop-at", 0);
    return file >= 0 && write(file, script, sizeof script - 1) == sizeof script - 1
               ? g_strdup_printf("/proc/self/fd/%d", file)
               : NULL;
}

bool debugger_begin(int count, char **words)
{
    if (has_debugger()) {
        crashes_in_debugger = true;
        return true;
    }
    char *gdb = g_find_program_in_path("gdb");
    char *self = g_file_read_link("/proc/self/exe", NULL), *commands = script_file();
    if (gdb == NULL) {
        complain("--stop-at needs the debugger gdb, which is not installed");
    } else if (self == NULL || commands == NULL) {
        complain("--stop-at: gdb cannot be started: %s", g_strerror(errno));
    } else {
        const char *first[] = {gdb, "-q", "-x", commands, "--args", self, "run"};
        GPtrArray *all = g_ptr_array_new();
        for (size_t i = 0; i < G_N_ELEMENTS(first); i++) {
            g_ptr_array_add(all, (char *)(uintptr_t)first[i]);
        }
        for (int i = 0; i < count; i++) {
            g_ptr_array_add(all, words[i]);
        }
        g_ptr_array_add(all, NULL);
        execv(gdb, (char **)all->pdata);
        complain("--stop-at: %s cannot be started: %s", gdb, g_strerror(errno));
        g_ptr_array_free(all, TRUE);
    }
    g_free(gdb);
    g_free(self);
    g_free(commands);
    return false;
}

static void print_record(const world *w, const record *r, bool has_handler)
{
    text_trace *line = text_trace_new(stderr, TRACE_TEXT);
    observer printer = text_trace_observer(line);
    fprintf(stderr, "dasim: stopped at this record%s:\n",
            has_handler ? "" : ", which no module handles");
    printer.on_record(printer.self, w, r);
    text_trace_close(line, NULL);
    const module_failure *f = world_failure(w);
    if (!has_handler && r->kind == RECORD_CHECK && f && f->function != ACCEPTS &&
        f->function != EARLIER_HANDLER) {
        fprintf(
            stderr,
            "dasim: this was found after the mistake; to watch the handler, use --stop-at %" PRIu64
            "\n",
            f->cause);
    } else if (!has_handler && r->kind != RECORD_CHECK && r->cause != 0) {
        fprintf(stderr,
                "dasim: gdb shows no handler; to stop at the cause of this record, use "
                "--stop-at %" PRIu64 "\n",
                r->cause);
    }
}

/* 0: the record is no BOOT, or the stack has no such handler. */
static uintptr_t boot_handler(const world *w, const record *r, const char *algorithm)
{
    const world_config *config = world_config_of(w);
    for (uint32_t i = 0; r->kind == RECORD_BOOT && i < config->stack_size; i++) {
        if (strcmp(config->stack[i].algorithm->name, algorithm) == 0) {
            return (uintptr_t)config->stack[i].algorithm->on_boot;
        }
    }
    return 0;
}

static void on_record(void *self, const world *w, const record *r)
{
    static stop_place place;
    stop *s = self;
    if (r->number != s->record) {
        return;
    }
    bool is_running = false;
    place.handler =
        s->algorithm ? boot_handler(w, r, s->algorithm) : world_handler(w, r, &is_running);
    if (s->algorithm && place.handler == 0) {
        complain("--stop-at: record %" PRIu64 " does not start on_boot of '%s'", s->record,
                 s->algorithm);
    }
    place.is_running = is_running;
    s->is_reached = true;
    print_record(w, r, place.handler != 0 || s->algorithm);
    sigqueue(getpid(), SIGTRAP, (union sigval){.sival_ptr = &place});
}

static void end(void *self, const scenario *of, const run_result *r)
{
    const stop *s = self;
    (void)of;
    if (!s->is_reached) {
        complain("--stop-at %" PRIu64 ": the run has only %" PRIu64 " record%s", s->record,
                 r->records, plural_s(r->records));
    }
}

run_observer debugger_observer(stop *s)
{
    return (run_observer){.self = s, .on_record = on_record, .end = end};
}
