/* Only the main thread can read the world and leave a handler. So the other thread asks it with a
 * signal. Debuggers pass SIGURG on without a word. */
#include "run/module_watch.h"

#include "base/exit_status.h"
#include "base/transfer.h"
#include "kernel/world.h"
#include "run/crashes.h"

#include <fcntl.h>
#include <inttypes.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdio.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

enum { LOOK_US = 50000, LOOKS_MIN = 10, SLEEPS_MAX = 4, ANSWER_US = 500000 /* processor time */ };

static int status_file = -1; /* /proc/self/stat, which describes the main thread */
static pid_t process;        /* that has opened it */
static pthread_t main_thread;
static clockid_t main_clock;
static atomic_uint modules; /* a bit for each component that is a module */
static int64_t limit_us;    /* processor time for one handler */
static int64_t looks_max;   /* of module_watch_limit(); 0: there is none */
static atomic_bool is_asked, was_asleep;

static int64_t used_us(void)
{
    struct timespec t = {0};
    clock_gettime(main_clock, &t);
    return (int64_t)t.tv_sec * 1000000 + t.tv_nsec / 1000;
}

/* Functions in Lua may wait, for example in print(), and so may dasim for a program. */
static bool is_in_module(uint64_t *step, module_failure *where)
{
    return module_is_running(step) && world_last_handler(modules_world(), where) &&
           (modules >> where->component & 1);
}

/* -------------------------------------------------------------------------------- main thread */

static void on_question(int number)
{
    static uint64_t last_step;
    static uint32_t last_job;
    static int64_t began_us;
    static int sleeps;
    uint64_t step;
    module_failure where;
    bool has_slept = was_asleep;
    (void)number;
    is_asked = false;
    if (!is_in_module(&step, &where)) {
        last_job = 0;
    } else if (step != last_step || modules_job() != last_job) {
        last_step = step;
        last_job = modules_job();
        began_us = used_us();
        sleeps = 0;
    } else if ((sleeps += has_slept) >= SLEEPS_MAX) {
        module_abandon(MODULE_LOOP, "it waits in the operating system, which no module may do");
    } else if (used_us() - began_us > limit_us) {
        module_abandon(MODULE_LOOP, "is there an endless loop?");
    }
}

/* ------------------------------------------------------------------------------- other thread */

/* The line is "PID (NAME) STATE ...". If the file cannot be read, a module has closed it. */
static bool main_thread_sleeps(void)
{
    char line[64] = "";
    ssize_t size = pread(status_file, line, sizeof line - 1, 0);
    const char *end = size > 0 ? strrchr(line, ')') : NULL;
    return end == NULL || strncmp(end, ") S", 3) == 0;
}

/* The main thread does not answer, so only this line can be saved. */
static void end_if_in_module(void)
{
    uint64_t step;
    module_failure where;
    if (is_in_module(&step, &where)) {
        char line[512];
        snprintf(line, sizeof line,
                 "dasim: %s %s %s on node %" PRIu32
                 ": it has blocked the signals of dasim, so this run has no result\n",
                 world_config_of(modules_world())->stack[where.component].algorithm->name,
                 module_error_words(MODULE_LOOP), module_function_name(where.function), where.node);
        transfer_try_complaint(line);
        _exit(EXIT_VIOLATED);
    }
}

/* It counts its looks instead of the time, because the whole process can be stopped for a while. */
static void end_if_at_limit(void)
{
    static uint32_t last;
    static int64_t looks;
    uint32_t job = modules_job();
    looks = job != 0 && job == last ? looks + 1 : 0;
    last = job;
    if (looks >= looks_max) {
        transfer_try_complaint("dasim: stopped: a module has not returned within the time limit\n");
        _exit(EXIT_INCONCLUSIVE);
    }
}

static void *watch(void *unused)
{
    int64_t asked_us = 0;
    for (int sleeps = 0;;) {
        int64_t before_us = used_us();
        g_usleep(LOOK_US);
        /* Under valgrind, a thread also sleeps whenever another one runs. */
        bool is_asleep = main_thread_sleeps() && used_us() - before_us < LOOK_US / 4;
        if (looks_max > 0) {
            end_if_at_limit();
        } else if (!is_asked && modules_job() != 0) {
            sleeps = 0;
            asked_us = used_us();
            was_asleep = is_asleep;
            is_asked = true;
        } else if (is_asked &&
                   ((sleeps += is_asleep) >= SLEEPS_MAX || used_us() - asked_us > ANSWER_US)) {
            end_if_in_module();
        }
        if (is_asked) { /* again and again: the jump out of an endless loop can lose the signal */
            pthread_kill(main_thread, SIGURG);
        }
    }
    return unused;
}

/* ------------------------------------------------------------------------------------- set-up */

void module_watch_prepare(void)
{
    if (status_file < 0) {
        status_file = open("/proc/self/stat", O_RDONLY | O_CLOEXEC);
        process = getpid();
    }
}

static void start_thread(void)
{
    struct sigaction question = {.sa_handler = on_question,
                                 .sa_flags = SA_ONSTACK | SA_NODEFER | SA_RESTART};
    sigemptyset(&question.sa_mask);
    sigaction(SIGURG, &question, NULL);
    main_thread = pthread_self();
    pthread_getcpuclockid(main_thread, &main_clock);
    sigset_t all, before;
    sigfillset(&all);
    pthread_sigmask(SIG_BLOCK, &all, &before);
    GThread *thread = g_thread_try_new("modules", watch, NULL, NULL);
    sigdelset(&before, SIGURG);
    pthread_sigmask(SIG_SETMASK, &before, NULL);
    if (thread) {
        g_thread_unref(thread);
    }
}

void module_watch_limit(int64_t time)
{
    looks_max = MAX(time / 1000 / LOOK_US, LOOKS_MIN);
    start_thread();
}

void module_watch_begin(const scenario *s, uint32_t handler_ms)
{
    static bool is_started;
    if (status_file < 0 || process != getpid() || crashes_in_debugger) {
        return;
    }
    unsigned found = 0;
    for (uint32_t i = 0; i < s->world.stack_size; i++) {
        found |= (unsigned)(*s->stack[i].file != '\0') << i;
    }
    modules = found;
    /* The limit of crashes.c comes first, unless the module has stopped its timer. */
    limit_us = INT64_C(2000) * (handler_ms > 0 ? handler_ms : CRASHES_HANDLER_MS);
    if (!is_started && looks_max == 0 && found != 0) {
        is_started = true;
        start_thread();
    }
}
