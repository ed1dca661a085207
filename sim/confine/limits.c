/* SIGPROF ends a process that exceeds its time limit. A process that aborts has exceeded the memory
 * limit if its last error is ENOMEM. Libraries can hide this error, so the same is assumed if the
 * process uses more than a third of its memory: blocks grow by doubling, and the old block exists
 * until its content is copied. */
#include "confine/confine.h"

#include <errno.h>
#include <signal.h>
#include <stddef.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>
#ifdef __GLIBC__
#include <malloc.h>
#endif

static uint64_t memory_limit;
static int64_t time_limit_ms; /* 0: none */
static void (*on_no_memory)(void);

void confine_end_without_memory(void)
{
    if (on_no_memory) {
        on_no_memory();
    }
    _exit(CONFINE_NO_MEMORY);
}

/* Everywhere in dasim, a failed allocation aborts the process. */
void confine_end_if_exhausted(void)
{
    if (errno == ENOMEM) {
        confine_end_without_memory();
    }
    size_t size = (size_t)(memory_limit / 3 * 2);
    void *probe =
        mmap(NULL, size > 0 ? size : 1, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    if (probe == MAP_FAILED) {
        confine_end_without_memory();
    }
}

static void on_abort(int number)
{
    confine_end_if_exhausted();
    signal(number, SIG_DFL);
    raise(number);
}

void confine_on_no_memory(void (*on_exceeded)(void))
{
    on_no_memory = on_exceeded;
    signal(SIGABRT, on_abort);
}

void confine_memory(uint64_t bytes)
{
    struct rlimit none = {0, 0};
    setrlimit(RLIMIT_CORE, &none);
#ifndef DASIM_INSTRUMENTED /* a sanitizer reserves terabytes */
    struct rlimit memory;
    if (bytes > 0 && getrlimit(RLIMIT_AS, &memory) == 0) {
        memory_limit = bytes < memory.rlim_cur ? bytes : memory.rlim_cur;
        memory = (struct rlimit){memory_limit, memory_limit};
        setrlimit(RLIMIT_AS, &memory);
        if (getrlimit(RLIMIT_DATA, &memory) == 0 && memory.rlim_cur < memory_limit) {
            memory_limit = memory.rlim_cur;
        }
#ifdef M_ARENA_MAX
        mallopt(M_ARENA_MAX, 1); /* otherwise each thread reserves 64 MiB */
#endif
    }
#else
    (void)bytes;
#endif
    signal(SIGTRAP, on_abort); /* GLib */
}

uint64_t confine_memory_size(void)
{
    long pages = sysconf(_SC_PHYS_PAGES); /* not known everywhere */
    uint64_t all = pages > 0 ? (uint64_t)pages * (uint64_t)sysconf(_SC_PAGESIZE) : UINT64_MAX;
    return memory_limit > 0 && memory_limit < all ? memory_limit : all;
}

bool confine_memory_is_limited(void)
{
    return memory_limit > 0;
}

bool confine_memory_has_room(uint64_t bytes)
{
    const int error = errno; /* a failed probe must not explain a later abort() */
    size_t rest = (size_t)bytes;
    /* RLIMIT_DATA counts only memory that can be written */
    void *probe = mmap(NULL, rest, PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
    if (probe != MAP_FAILED) {
        munmap(probe, rest);
    }
    errno = error;
    return probe != MAP_FAILED;
}

bool confine_memory_is_scarce(void)
{
    return confine_memory_is_limited() && !confine_memory_has_room(memory_limit / 4);
}

/* ITIMER_PROF gives each tick of the system to the process that runs at this moment. On a busy
 * machine, it expires up to a fifth too early. Returns false if there is no exact timer. */
static bool set_exact_timer(int64_t first_ms, int64_t more_ms)
{
    static timer_t timer;
    static pid_t owner; /* a child has no timer */
    static bool exists;
    if (owner != getpid()) {
        struct sigevent event = {.sigev_notify = SIGEV_SIGNAL, .sigev_signo = SIGPROF};
        exists = timer_create(CLOCK_PROCESS_CPUTIME_ID, &event, &timer) == 0;
        owner = getpid();
    }
    const struct itimerspec times = {.it_value = {first_ms / 1000, first_ms % 1000 * 1000000},
                                     .it_interval = {more_ms / 1000, more_ms % 1000 * 1000000}};
    return exists && timer_settime(timer, 0, &times, NULL) == 0;
}

void confine_time(int64_t cpu_ms)
{
    time_limit_ms = cpu_ms;
    int64_t more_ms = cpu_ms / 4;
    if (set_exact_timer(cpu_ms, more_ms)) {
        return;
    }
    struct itimerval timer = {
        .it_value = {cpu_ms / 1000, (int)(cpu_ms % 1000 * 1000)},
        .it_interval = {more_ms / 1000, (int)(more_ms % 1000 * 1000)},
    };
    setitimer(ITIMER_PROF, &timer, NULL);
}

static void report_as_limit(int number)
{
    (void)number;
    raise(SIGXCPU);
}

/* For a limit of 1 second: limits are whole seconds, but timers are not. */
static void signal_within_second(void)
{
    enum { MOST_MS = 500 };
    if (time_limit_ms == 0 || time_limit_ms > MOST_MS) {
        struct sigaction own = {.sa_handler = report_as_limit, .sa_flags = SA_RESTART};
        sigaction(SIGPROF, &own, NULL);
        confine_time(MOST_MS);
    }
}

void confine_leave_time(void)
{
    struct rlimit time;
    bool known = getrlimit(RLIMIT_CPU, &time) == 0;
    if (!known || time.rlim_max == RLIM_INFINITY || time.rlim_cur != time.rlim_max) {
        return;
    }
    if (time.rlim_max > 1) {
        rlim_t rest = time.rlim_max / 4;
        time.rlim_cur -= rest < 1 ? 1 : rest > 60 ? 60 : rest;
        setrlimit(RLIMIT_CPU, &time);
    } else {
        signal_within_second();
    }
}

void confine_reserve_time(uint64_t cpu_ms)
{
    struct rlimit time;
    uint64_t used_ms = (uint64_t)clock() / (CLOCKS_PER_SEC / 1000);
    if (getrlimit(RLIMIT_CPU, &time) == 0 && (used_ms + cpu_ms) / 1000 >= time.rlim_max) {
        raise(SIGXCPU);
    }
}
