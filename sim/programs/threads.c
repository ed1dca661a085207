/*
 * Which thread of a program runs. One thread of all its processes runs until it waits, then the
 * next one does, in the order of their starts. Only start_second() lets two run at the same time.
 */
#define _GNU_SOURCE
#include "programs/internal.h"

#include <elf.h>
#include <poll.h>
#include <signal.h>
#include <sys/ptrace.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <time.h>

enum { PAUSE_NS = 2000000, RETRIES_US = 20000, ALONE_US = 1000000, ROUND_MAX_US = 1000000 };

static GHashTable *all_threads; /* ID -> thread *, of all programs */

/* -------------------------------------------------------------------------------- the threads */

/* It runs until its first stop. */
static thread *add_thread(program *p, pid_t id)
{
    thread *t = g_new0(thread, 1);
    *t = (thread){.id = id,
                  .process = (pid_t)status_number(id, "Tgid:"),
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
    p->has_signals = true;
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
    ptrace(until_end_of_call ? PTRACE_SYSCALL : PTRACE_CONT, t->id, NULL, NULL);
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
        thread *child = find_thread(t->program, (pid_t)id);
        if (event == PTRACE_EVENT_VFORK) {
            child->parent = t->id;
            call_wait(t, WAIT_CHILD, PROGRAM_NEVER);
        } else {
            thread_continue(t, false);
        }
    } else if (was_new) {
        t->state = THREAD_READY;
    } else if (status_is_stopped_by(t->id, signal)) {
        ptrace(PTRACE_CONT, t->id, NULL, NULL); /* it runs on, so its parent must not see a stop */
    } else {
        ptrace(PTRACE_CONT, t->id, NULL, (void *)(intptr_t)signal);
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

void threads_abort(program *p, char *reason)
{
    g_free(p->ending);
    p->ending = reason;
    p->has_signals = true;
    kill_all(p);
}

/* VmRSS has only those pages of a file in memory that the process has mapped and touched. */
static uint64_t used_kib(const program *p)
{
    uint64_t sum = 0, in_files = 0, mapped = 0;
    GHashTable *files = g_hash_table_new(NULL, NULL);
    for (guint i = 0; i < p->threads->len; i++) {
        const thread *t = p->threads->pdata[i];
        if (t->id == t->process) {
            sum += status_number(t->id, "VmRSS:") + status_number(t->id, "VmSwap:");
            in_files += status_memory_files_kib(t->id, files);
            mapped += in_files > 0 ? status_number(t->id, "RssShmem:") : 0;
        }
    }
    g_hash_table_destroy(files);
    return sum + in_files - MIN(in_files, mapped);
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
        threads_abort(p, g_strdup_printf("its program has used more than %" G_GUINT64_FORMAT
                                         " MiB of memory; `ulimit -m` sets another limit",
                                         max_kib / 1024));
    }
}

/* -------------------------------------------------------------------------------- who is next */

/* The number of threads that run; `only_blocked`: and wait inside a system call. */
static guint count_running(const program *p, bool only_blocked)
{
    guint count = 0;
    for (guint i = 0; i < p->threads->len; i++) {
        const thread *t = p->threads->pdata[i];
        count += t->state == THREAD_RUNS && (!only_blocked || status_is_blocked(t->id));
    }
    return count;
}

/* A thread that waits can be killed, for example by exit() in another thread. Linux reports its end
 * only a little later, but immediately refuses to look at it. */
static bool has_killed_thread(const program *p)
{
    unsigned long unused;
    for (guint i = 0; i < p->threads->len; i++) {
        const thread *t = p->threads->pdata[i];
        if (t->state != THREAD_RUNS && ptrace(PTRACE_GETEVENTMSG, t->id, NULL, &unused) != 0) {
            return true;
        }
    }
    return false;
}

/* Signals take effect before anything else happens. Returns false if there are none. */
static bool deliver_signal(program *p)
{
    if (has_killed_thread(p)) {
        return true;
    }
    for (guint i = 0; i < p->threads->len; i++) {
        thread *t = p->threads->pdata[i];
        if (t->state == THREAD_WAITS && call_interrupt(t)) {
            return true;
        }
    }
    return false;
}

/* Returns false if no thread can continue. */
static bool start_next(program *p)
{
    p->has_signals = p->has_signals && deliver_signal(p);
    for (guint i = 1; !p->has_signals && i <= p->threads->len; i++) {
        guint index = (p->last + i) % p->threads->len;
        thread *t = p->threads->pdata[index];
        if (t->state == THREAD_READY) {
            thread_continue(t, false);
        } else if (t->state == THREAD_RUNS || !call_resume(t)) {
            continue;
        }
        p->last = index;
        return true;
    }
    return p->has_signals;
}

/* The thread that runs may need another one: it is blocked in a call that is not simulated, or it
 * has computed for long, perhaps in a loop that waits for a variable. */
static void start_second(program *p)
{
    if (start_next(p) && !p->is_warned) {
        p->is_warned = true;
        program_notice(p,
                       "two threads or processes run at the same time, so another run can differ");
    }
}

static int64_t earliest(const program *p)
{
    int64_t first = PROGRAM_NEVER;
    for (guint i = 0; i < p->threads->len; i++) {
        first = MIN(first, ((const thread *)p->threads->pdata[i])->until);
    }
    return first;
}

/* The time of the processor that its processes have used, in us. A load on the machine does not
 * count. */
static gint64 computed_us(const program *p)
{
    gint64 sum = 0;
    for (guint i = 0; i < p->threads->len; i++) {
        const thread *t = p->threads->pdata[i];
        clockid_t clock;
        struct timespec used;
        if (t->id == t->process && clock_getcpuclockid(t->id, &clock) == 0 &&
            clock_gettime(clock, &used) == 0) {
            sum += used.tv_sec * G_USEC_PER_SEC + used.tv_nsec / 1000;
        }
    }
    return sum;
}

static gsize collected(const program *p)
{
    return p->lines->len + p->remarks->len;
}

/* To be called if a thread runs, but nothing has happened for a while. *since: computed_us() at the
 * first such call, or -1. The thread can need room for its output: it blocks then, or tries again
 * and again. Otherwise its pipes stay as they are, so they are full at the same point in each run.
 * Returns false if it has written too much. */
static bool on_silence(program *p, gint64 *since)
{
    const gsize before = collected(p);
    guint running = count_running(p, false);
    bool blocks = running > 0 && count_running(p, true) == running;
    gint64 computed = computed_us(p);
    *since = *since < 0 ? computed : *since;
    const bool has_room = !(blocks || computed - *since > RETRIES_US) || program_collect(p);
    blocks &= collected(p) == before;
    if (blocks || computed - *since > ALONE_US) {
        p->steps += blocks;
        start_second(p);
    }
    return has_room;
}

/* All threads wait, and one of them can wait for room in a pipe. Returns true if they must try
 * their calls again. *tried: collected() when they have last done so. */
static bool make_room(program *p, gsize *tried)
{
    enum { PIPE_BYTES_MIN = 2048 }; /* fewer cannot fill a pipe, even if it has only one page */
    const bool was_full = program_collect(p) && collected(p) - *tried >= PIPE_BYTES_MIN;
    *tried = was_full ? collected(p) : *tried;
    p->steps += was_full;
    return was_full;
}

threads_end threads_run(program *p, int owner, int patience_s, int64_t *wake)
{
    struct pollfd dasim = {.fd = owner, .events = POLLIN};
    gint64 begin = g_get_monotonic_time(), last_round = begin, silent_since = -1;
    gsize tried = collected(p);
    while (!p->has_ended) {
        gint64 now = g_get_monotonic_time();
        begin += MAX(now - last_round - ROUND_MAX_US, 0); /* dasim was stopped, as by Ctrl-Z */
        last_round = now;
        limit_memory(p, now);
        if (now - begin > patience_s * G_USEC_PER_SEC) {
            return count_running(p, true) > 0 ? THREADS_BLOCK : THREADS_RUN_ON;
        }
        if (take_event(p)) {
            silent_since = -1;
            continue;
        }
        if (count_running(p, false) == 0 && !start_next(p) && !has_killed_thread(p)) {
            if (make_room(p, &tried)) {
                continue;
            }
            *wake = earliest(p);
            return THREADS_WAIT;
        }
        if (!wait_for_event() && (!on_silence(p, &silent_since) || poll(&dasim, 1, 0) > 0)) {
            return THREADS_RUN_ON;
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
}
