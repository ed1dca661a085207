/*
 * If a signal for an error of the program ended a worker, or the worker exceeded a limit, then a
 * run is responsible. It is known if it was alone in the worker; otherwise all unfinished runs are
 * repeated, each alone. A worker that was killed from outside says nothing about its run, which is
 * repeated up to KILLS_MAX times.
 */
#include "sweep/dispatcher.h"

#include "base/exit_status.h"
#include "sweep/run_watch.h"

#include <signal.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/wait.h>

enum { BATCHES = 2, KILLS_MAX = 5, SHORT_NS = 40000000, LONG_NS = 160000000 };

typedef struct slot {
    batch batches[BATCHES];
    uint32_t count;
    uint32_t size;   /* of the next batch */
    gint64 begun_at; /* us; when the worker began its first batch */
} slot;

struct dispatcher {
    work *work;
    uint32_t slot_count;
    slot *slots;
    run_limits limits;
    dispatcher_events events;
    result result;
};

dispatcher *dispatcher_new(work *w, uint32_t slots, const run_limits *limits,
                           const dispatcher_events *events)
{
    dispatcher *d = g_new0(dispatcher, 1);
    d->work = w;
    d->slot_count = slots;
    d->slots = g_new0(slot, slots);
    d->limits = *limits;
    d->events = *events;
    for (uint32_t i = 0; i < slots; i++) {
        d->slots[i].size = 1;
    }
    result_init(&d->result);
    return d;
}

void dispatcher_free(dispatcher *d)
{
    result_clear(&d->result);
    g_free(d->slots);
    g_free(d);
}

/* -------------------------------------------------------------------------------- assigning */

static void put_batch(GByteArray *out, const batch *b)
{
    guint begin = frame_begin(out, FRAME_BATCH);
    uint64_t last = 0;
    frame_put_number(out, b->cell);
    frame_put_number(out, b->count);
    for (uint32_t i = 0; i < b->count; i++) {
        frame_put_number(out, b->seeds[i] - last);
        last = b->seeds[i];
    }
    frame_end(out, begin);
}

/* Batches become smaller at the end, so that all workers finish at about the same time. */
static uint32_t size_of_next(const dispatcher *d, const slot *s)
{
    uint64_t left = work_total(d->work) - work_skipped(d->work) - work_finished(d->work);
    uint64_t share = left / (3 * (uint64_t)d->slot_count) + 1;
    return (uint32_t)MIN(s->size, share);
}

bool dispatcher_assign(dispatcher *d, uint32_t index, GByteArray *out)
{
    slot *s = &d->slots[index];
    bool has_suspect = s->count > 0 && s->batches[0].is_suspect;
    if (s->count == BATCHES || has_suspect) {
        return false;
    }
    batch *b = &s->batches[s->count];
    if (!work_take(d->work, size_of_next(d, s), b)) {
        return false;
    }
    if (b->is_suspect && s->count > 0) { /* a suspect must be alone in its worker */
        work_return(d->work, b);
        return false;
    }
    if (s->count == 0) {
        s->begun_at = g_get_monotonic_time();
    }
    s->count++;
    put_batch(out, b);
    return true;
}

bool dispatcher_is_over(const dispatcher *d)
{
    return work_is_over(d->work);
}

/* -------------------------------------------------------------------------------- receiving */

/* Adapts the size of batches, so that each takes between SHORT_NS and LONG_NS. */
static void adapt_size(slot *s)
{
    gint64 now = g_get_monotonic_time();
    gint64 duration = 1000 * (now - s->begun_at);
    if (duration < SHORT_NS && s->size < BATCH_MAX && s->batches[0].count >= s->size / 2) {
        s->size *= 2;
    } else if (duration > LONG_NS && s->size > 1) {
        s->size /= 2;
    }
    s->begun_at = now;
}

/* Returns true if this is the next run that the slot has to report. */
static bool is_next(const slot *s, uint32_t cell, uint64_t seed)
{
    return s->count > 0 && s->batches[0].cell == cell &&
           s->batches[0].seeds[s->batches[0].reported] == seed;
}

static void count_run(dispatcher *d, slot *s, bool failed)
{
    batch *first = &s->batches[0];
    work_done(d->work, first->cell, failed);
    if (++first->reported == first->count) {
        adapt_size(s);
        s->batches[0] = s->batches[1];
        s->count--;
    }
}

bool dispatcher_receive(dispatcher *d, uint32_t index, frame *f, bool *is_over)
{
    slot *s = &d->slots[index];
    uint32_t cell = (uint32_t)frame_take_number(f);
    bool failed = f->kind == FRAME_FAILED;
    *is_over = false;
    if (failed) {
        uint64_t seed = frame_take_number(f);
        failure_kind kind = (failure_kind)frame_take_number(f);
        const char *reason = frame_take_text(f);
        if (f->bad || reason == NULL || !is_next(s, cell, seed)) {
            return false;
        }
        *is_over = !d->events.on_failure(d->events.context, cell, seed, kind, reason);
    } else {
        const void *packed = f->at;
        if (f->bad || f->kind != FRAME_RESULT || !result_unpack(f, &d->result) ||
            !is_next(s, cell, d->result.run.seed)) {
            return false;
        }
        size_t size = (size_t)(f->end - (const unsigned char *)packed);
        *is_over = !d->events.on_result(d->events.context, cell, &d->result, packed, size);
    }
    if (!*is_over) {
        count_run(d, s, failed);
    }
    return !*is_over;
}

/* ---------------------------------------------------------------------- workers that exited */

static const struct {
    int signal;
    const char *words;
} program_errors[] = {
    {SIGSEGV, "SIGSEGV: invalid memory access, or stack overflow"},
    {SIGBUS, "SIGBUS: invalid memory access"},
    {SIGFPE, "SIGFPE: division by 0 or another arithmetic error"},
    {SIGILL, "SIGILL: invalid instruction"},
    {SIGABRT, "SIGABRT: a failed assertion of dasim or of a module"},
    {SIGTRAP, "SIGTRAP: a failed assertion of dasim or of a module"},
    {SIGSYS, "SIGSYS: a system call that is not allowed"},
};

/* The reason why the run ended its worker; NULL if the worker was killed from outside. */
static char *reason_of(const dispatcher *d, int status, failure_kind *kind)
{
    *kind = FAILURE_CRASHED;
    if (WIFEXITED(status) && WEXITSTATUS(status) == CONFINE_NO_MEMORY) {
        *kind = FAILURE_MEMORY;
        uint64_t own = d->limits.memory, inherited = confine_memory_size();
        bool is_inherited = own == 0 || (confine_memory_is_limited() && inherited < own);
        return g_strdup_printf("more than %" G_GUINT64_FORMAT " MiB of memory",
                               (is_inherited ? inherited : own) >> 20);
    }
    if (WIFEXITED(status) && WEXITSTATUS(status) == EXIT_BUG) {
        return g_strdup("a bug in dasim, or a module that writes to wrong addresses");
    }
    if (WIFEXITED(status)) {
        return g_strdup_printf("the process exited with status %d", WEXITSTATUS(status));
    }
    if (WTERMSIG(status) == SIGPROF) {
        *kind = FAILURE_HANGS;
        return g_strdup_printf(
            "more than %g s of processor time; if the run is only long, raise --run-time",
            (double)d->limits.cpu_ms / 1000);
    }
    if (WTERMSIG(status) == RUN_WATCH_STATUS) {
        *kind = FAILURE_HANGS;
        return g_strdup_printf("more than %g s; the run sleeps, waits or blocks signals",
                               (double)d->limits.cpu_ms / 1000);
    }
    for (size_t i = 0; i < G_N_ELEMENTS(program_errors); i++) {
        if (program_errors[i].signal == WTERMSIG(status)) {
            return g_strdup(program_errors[i].words);
        }
    }
    *kind = FAILURE_KILLED;
    return NULL;
}

/* A process that reaches `ulimit -t` receives SIGXCPU or SIGKILL. */
static char *words_of_kills(int status)
{
    struct rlimit limit;
    GString *text = g_string_new(NULL);
    g_string_printf(text, "the process was killed %d times", KILLS_MAX);
    if ((WTERMSIG(status) == SIGXCPU || WTERMSIG(status) == SIGKILL) &&
        getrlimit(RLIMIT_CPU, &limit) == 0 && limit.rlim_cur != RLIM_INFINITY) {
        g_string_append(text, ", perhaps because the run needs more time than `ulimit -t` allows");
    }
    return g_string_free(text, FALSE);
}

/* The worker exited while this run was alone in it. */
static bool handle_suspect(dispatcher *d, batch *b, int status)
{
    failure_kind kind;
    char *reason = reason_of(d, status, &kind);
    if (reason == NULL && ++b->kills < KILLS_MAX) {
        work_return(d->work, b);
        return true;
    }
    if (reason == NULL) {
        reason = words_of_kills(status);
    }
    bool fine = d->events.on_failure(d->events.context, b->cell, b->seeds[0], kind, reason);
    work_done(d->work, b->cell, true);
    g_free(reason);
    return fine;
}

bool dispatcher_worker_exited(dispatcher *d, uint32_t index, int status)
{
    slot *s = &d->slots[index];
    uint32_t count = s->count;
    s->count = 0;
    s->size = 1;
    if (status < WORKER_NOT_STARTED && count == 1 && s->batches[0].is_suspect) {
        return handle_suspect(d, &s->batches[0], status);
    }
    while (count > 0) { /* the responsible run is in the first batch, which is taken first */
        work_return(d->work, &s->batches[--count]);
    }
    return true;
}
