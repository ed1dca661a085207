/*
 * Which thread of a program runs. One thread of each process runs until it waits, then the next one
 * does, in the order of their starts. A thread that runs for long without a system call may wait
 * for another one in a loop; then that one may run, too.
 */
#define _GNU_SOURCE
#include "programs/internal.h"

#include <elf.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/ptrace.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <time.h>

enum { PATIENCE_S = 10, PAUSE_NS = 2000000, ALONE_US = 200000, ROUND_MAX_US = 1000000 };

static GHashTable *all_threads; /* ID -> thread *, of all programs */

/* -------------------------------------------------------------------------------- the threads */

/* The number after `key` in the status of a thread; 0 if the thread has ended. */
static uint64_t status_of(pid_t id, const char *key)
{
    char file[64], line[128];
    uint64_t value = 0;
    snprintf(file, sizeof file, "/proc/%d/status", id);
    FILE *status = fopen(file, "re");
    while (status && fgets(line, sizeof line, status)) {
        if (g_str_has_prefix(line, key)) {
            value = g_ascii_strtoull(line + strlen(key), NULL, 10);
            break;
        }
    }
    if (status) {
        fclose(status);
    }
    return value;
}

/* It runs until its first stop. */
static thread *add_thread(program *p, pid_t id)
{
    thread *t = g_new0(thread, 1);
    *t = (thread){.id = id,
                  .process = (pid_t)status_of(id, "Tgid:"),
                  .program = p,
                  .is_new = true,
                  .until = PROGRAM_NEVER};
    g_ptr_array_add(p->threads, t);
    g_hash_table_insert(all_threads, GINT_TO_POINTER(id), t);
    return t;
}

/* Adds it if it is new. */
static thread *find_thread(program *p, pid_t id)
{
    thread *t = g_hash_table_lookup(all_threads, GINT_TO_POINTER(id));
    return t ? t : add_thread(p, id);
}

static void remove_thread(thread *t, int status)
{
    program *p = t->program;
    p->steps++;
    if (t->id == p->process) {
        p->has_ended = true;
        p->status = status;
    }
    g_hash_table_remove(all_threads, GINT_TO_POINTER(t->id));
    g_ptr_array_remove(p->threads, t);
}

void thread_continue(thread *t, bool until_end_of_call)
{
    t->state = THREAD_RUNS;
    ptrace(until_end_of_call ? PTRACE_SYSCALL : PTRACE_CONT, t->id, NULL,
           (void *)(intptr_t)t->signal);
    t->signal = 0;
}

/* --------------------------------------------------------------------------------- the start */

/* A new program has two things from the kernel that would be different each time: a function that
 * reads the clock without a system call, and 16 random bytes. */
static void adapt_start(const thread *t)
{
    uint64_t address = registers_stack(t->id), word = 1, entry[2] = {1};
    program *p = t->program;
    address += sizeof word; /* the number of arguments */
    for (int lists = 0; lists < 2 && memory_read(t->id, address, &word, sizeof word);) {
        address += sizeof word;
        lists += word == 0; /* the ends of the arguments and of the environment */
    }
    while (entry[0] != AT_NULL && memory_read(t->id, address, entry, sizeof entry)) {
        if (entry[0] == AT_SYSINFO_EHDR) {
            const uint64_t ignored = AT_IGNORE;
            memory_write(t->id, address, &ignored, sizeof ignored);
        } else if (entry[0] == AT_RANDOM) {
            const uint64_t random[2] = {p->random, ~p->random};
            memory_write(t->id, entry[1], random, sizeof random);
        }
        address += sizeof entry;
    }
}

/* ---------------------------------------------------------------------------------- the stops */

/* A thread that calls execve() gets the ID of its process. Linux never reports the end of its
 * former ID, and what the first thread was doing no longer matters. */
static void forget_former_id(thread *t)
{
    unsigned long former = (unsigned long)t->id;
    ptrace(PTRACE_GETEVENTMSG, t->id, NULL, &former);
    if ((pid_t)former != t->id) {
        remove_thread(find_thread(t->program, (pid_t)former), 0);
    }
    *t =
        (thread){.id = t->id, .process = t->process, .program = t->program, .until = PROGRAM_NEVER};
}

/* Linux stops a thread before a call of filter.c, after a call that is to be repeated, when it
 * starts, when it has started another one, and before a signal. */
static void on_stop(thread *t, int status)
{
    int signal = WSTOPSIG(status), event = status >> 16;
    bool was_new = t->is_new;
    t->is_new = false;
    if (event == PTRACE_EVENT_SECCOMP) {
        call_begins(t);
    } else if (signal == (SIGTRAP | 0x80)) {
        call_ends(t);
    } else if (signal == SIGSEGV && registers_give_counter(t->id, (uint64_t)t->program->clock)) {
        thread_continue(t, false);
    } else if (event == PTRACE_EVENT_EXEC) {
        forget_former_id(t);
        adapt_start(t);
        thread_continue(t, false);
    } else if (event != 0) {
        unsigned long id;
        ptrace(PTRACE_GETEVENTMSG, t->id, NULL, &id);
        find_thread(t->program, (pid_t)id);
        thread_continue(t, false);
    } else {
        t->signal = was_new ? 0 : signal;
        t->state = THREAD_READY;
    }
}

/* The program has become what it will be: from now on, Linux reports what its threads do. */
static void begin(thread *t)
{
    const intptr_t options = PTRACE_O_TRACESECCOMP | PTRACE_O_TRACESYSGOOD | PTRACE_O_TRACECLONE |
                             PTRACE_O_TRACEFORK | PTRACE_O_TRACEVFORK | PTRACE_O_TRACEEXEC |
                             PTRACE_O_EXITKILL;
    ptrace(PTRACE_SETOPTIONS, t->id, NULL, (void *)options);
    t->program->has_begun = true;
    t->is_new = false;
    t->state = THREAD_READY;
    adapt_start(t);
}

/* Returns false if nothing has happened. */
static bool take_event(program *running)
{
    int status;
    pid_t id = waitpid(-1, &status, __WALL | WNOHANG);
    if (id <= 0) {
        return false;
    }
    thread *t = find_thread(running, id); /* only this program can have started a new one */
    if (!WIFSTOPPED(status)) {
        remove_thread(t, status);
    } else if (!t->program->has_begun) {
        begin(t);
    } else {
        on_stop(t, status);
    }
    return true;
}

/* Linux sends the signal SIGCHLD with each event; it is blocked, so none is missed. Returns false
 * if there was none for a while. */
static bool wait_for_event(void)
{
    sigset_t signals;
    sigemptyset(&signals);
    sigaddset(&signals, SIGCHLD);
    return sigtimedwait(&signals, NULL, &(struct timespec){.tv_nsec = PAUSE_NS}) > 0;
}

/* ------------------------------------------------------------------------------------- memory */

/* Also child processes, wherever they are. */
static void kill_all(const program *p)
{
    for (guint i = 0; i < p->threads->len; i++) {
        kill(((const thread *)p->threads->pdata[i])->id, SIGKILL);
    }
}

static uint64_t used_kib(const program *p)
{
    uint64_t sum = 0;
    for (guint i = 0; i < p->threads->len; i++) {
        const thread *t = p->threads->pdata[i];
        if (t->id == t->process) {
            sum += status_of(t->id, "VmRSS:") + status_of(t->id, "VmSwap:");
        }
    }
    return sum;
}

/* A list that grows in an endless loop must not fill the machine. The limits that Linux enforces
 * also count unused addresses: the stacks of threads, and terabytes for a sanitizer. */
static void limit_memory(program *p, gint64 now)
{
    enum { USUAL_KIB = 4 << 20, PERIOD_US = 50000 };
    if (now - p->measured_at < PERIOD_US || !p->has_begun || p->ending) {
        return;
    }
    p->measured_at = now;
    struct rlimit of_user;
    bool is_set = getrlimit(RLIMIT_RSS, &of_user) == 0 && of_user.rlim_cur != RLIM_INFINITY;
    guint64 max_kib = is_set ? of_user.rlim_cur / 1024 : USUAL_KIB;
    if (used_kib(p) > max_kib) {
        p->ending = g_strdup_printf("its program has used more than %" G_GUINT64_FORMAT
                                    " MiB of memory; `ulimit -m` sets another limit",
                                    max_kib / 1024);
        kill_all(p);
    }
}

/* -------------------------------------------------------------------------------- who is next */

static bool process_runs(const program *p, pid_t process)
{
    for (guint i = 0; i < p->threads->len; i++) {
        const thread *t = p->threads->pdata[i];
        if (t->process == process && t->state == THREAD_RUNS) {
            return true;
        }
    }
    return false;
}

/* Continues a thread of each process in which none runs; `others`: of any process. Returns false if
 * nothing runs now: all threads wait. */
static bool start_next(program *p, bool others)
{
    const guint first = p->last + 1;
    bool runs = false;
    for (guint i = 0; i < p->threads->len; i++) {
        guint index = (first + i) % p->threads->len;
        thread *t = p->threads->pdata[index];
        if (t->state == THREAD_READY && (others || !process_runs(p, t->process))) {
            p->last = index;
            thread_continue(t, false);
        }
        runs |= t->state == THREAD_RUNS;
    }
    return runs;
}

/* Finds a thread that waits and can continue now, in a process in which none runs. */
static bool wake_one(program *p)
{
    for (guint i = 0; i < p->threads->len; i++) {
        thread *t = p->threads->pdata[i];
        if (t->state == THREAD_WAITS && !process_runs(p, t->process) && call_can_continue(t)) {
            return true;
        }
    }
    return false;
}

/* A thread that waits can be killed, for example by exit() in another thread. Linux reports its end
 * only a little later, but immediately refuses to look at it. */
static bool has_killed_thread(const program *p)
{
    unsigned long unused;
    for (guint i = 0; i < p->threads->len; i++) {
        const thread *t = p->threads->pdata[i];
        if (ptrace(PTRACE_GETEVENTMSG, t->id, NULL, &unused) != 0) {
            return true;
        }
    }
    return false;
}

static int64_t earliest(const program *p)
{
    int64_t first = PROGRAM_NEVER;
    for (guint i = 0; i < p->threads->len; i++) {
        first = MIN(first, ((const thread *)p->threads->pdata[i])->until);
    }
    return first;
}

threads_end threads_run(program *p, int owner, int64_t *wake)
{
    struct pollfd dasim = {.fd = owner, .events = POLLIN};
    gint64 begin = g_get_monotonic_time(), last_event = begin, last_round = begin;
    while (!p->has_ended) {
        if (take_event(p)) {
            last_event = 0;
            continue;
        }
        gint64 now = g_get_monotonic_time();
        last_event = last_event ? last_event : now;
        begin += MAX(now - last_round - ROUND_MAX_US, 0); /* dasim was stopped, as by Ctrl-Z */
        last_round = now;
        limit_memory(p, now);
        bool runs = start_next(p, now - last_event > ALONE_US);
        if (wake_one(p)) {
            continue;
        }
        if (!runs && !has_killed_thread(p)) {
            *wake = earliest(p);
            return THREADS_WAIT;
        }
        if (!wait_for_event()) { /* perhaps the program waits until somebody reads what it writes */
            bool has_room = program_collect(p);
            if (!has_room || now - begin > PATIENCE_S * G_USEC_PER_SEC || poll(&dasim, 1, 0) > 0) {
                return THREADS_RUN_ON;
            }
        }
    }
    return THREADS_ENDED;
}

/* ------------------------------------------------------------------------------- start and end */

void threads_begin(program *p)
{
    sigset_t signals;
    sigemptyset(&signals);
    sigaddset(&signals, SIGCHLD);
    sigprocmask(SIG_BLOCK, &signals, NULL);
    all_threads = all_threads ? all_threads : g_hash_table_new(NULL, NULL);
    p->threads = g_ptr_array_new_with_free_func(g_free);
    add_thread(p, p->process);
}

void threads_kill(program *p)
{
    while (p->threads->len > 0) {
        kill_all(p);
        if (!take_event(p)) {
            wait_for_event();
        }
    }
    g_ptr_array_free(p->threads, TRUE);
}
