#include "sweep/run_watch.h"

#include <sys/mman.h>
#include <time.h>

enum { ASLEEP_BELOW_US = RUN_WATCH_INTERVAL_US / 100, GRACE_US = 200000 };

bool run_watch_init(run_watch *w)
{
    void *page =
        mmap(NULL, sizeof *w->marks, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    *w = (run_watch){.marks = page == MAP_FAILED ? NULL : page};
    return w->marks != NULL;
}

void run_watch_clear(run_watch *w)
{
    if (w->marks) {
        munmap((void *)(uintptr_t)w->marks, sizeof *w->marks);
        w->marks = NULL;
    }
}

/* 0 if the system cannot say it: then all time counts. */
static int64_t processor_time_us(pid_t process)
{
    clockid_t clock;
    struct timespec t;
    bool is_known = clock_getcpuclockid(process, &clock) == 0 && clock_gettime(clock, &t) == 0;
    return is_known ? (int64_t)t.tv_sec * 1000000 + t.tv_nsec / 1000 : 0;
}

bool run_watch_is_overdue(run_watch *w, pid_t worker, int64_t limit_ms)
{
    uint32_t marks = *w->marks;
    int64_t used = processor_time_us(worker), more = used - w->used_us;
    bool is_same_run = marks == w->last_marks && marks % 2 == 1;
    more = more < ASLEEP_BELOW_US ? RUN_WATCH_INTERVAL_US : more;
    w->charged_us = is_same_run ? w->charged_us + more : 0;
    w->used_us = used;
    w->last_marks = marks;
    /* The limit of the worker itself comes first. */
    return w->charged_us > 2 * 1000 * limit_ms + GRACE_US;
}
