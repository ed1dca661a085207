/*
 * The system calls with which a program waits or looks at the time.
 *
 * A thread that would wait stands still before the call instead. dasim finds out itself when the
 * call would return: a pipe has bytes, the word of a futex has changed, or the time has come. Calls
 * that wait for descriptors are made without a timeout, and again when another thread has done
 * something.
 */
#define _GNU_SOURCE
#include "programs/internal.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/futex.h>
#include <linux/sockios.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <signal.h>
#include <stdckdint.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/ioctl.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <sys/sysinfo.h>
#include <sys/time.h>
#include <sys/times.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

static const int64_t second = 1000000000, millisecond = 1000000, microsecond = 1000;

/* The date when the clock of the node is 0: 2026-01-01. */
static const int64_t date_at_0 = INT64_C(1767225600) * 1000000000;

/* The first looks at the clock take no time; Python needs 2,000 to start. Then the thread sleeps
 * after each 100, so that a program which looks at it until a certain time comes to an end. */
enum { FREE_LOOKS = 5000, CALLS_IN_TURN = 100, TIME_OF_TURN = 100000, LOOKS_MAX = 1000000 };

/* ----------------------------------------------------------------------------------- clocks */

static bool is_date(uint64_t clock)
{
    return clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE ||
           clock == CLOCK_REALTIME_ALARM || clock == CLOCK_TAI;
}

/* Negative numbers are those of other threads and processes. */
static bool is_processor_time(uint64_t clock)
{
    return clock == CLOCK_PROCESS_CPUTIME_ID || clock == CLOCK_THREAD_CPUTIME_ID ||
           (clockid_t)clock < 0;
}

/* What a clock of Linux shows when `clock` of the program is 0. */
static int64_t at_0(const thread *t, uint64_t clock)
{
    const program *p = t->program;
    if (is_date(clock)) {
        return date_at_0 + p->stepped;
    }
    if (is_processor_time(clock)) {
        return p->busy - p->clock;
    }
    return p->uptime_at_0;
}

static int64_t now_of(const thread *t)
{
    return t->program->clock + t->ahead;
}

static struct timespec to_timespec(int64_t ns)
{
    return (struct timespec){ns / second, ns % second};
}

/* PROGRAM_NEVER if the address is 0. */
static int64_t duration_at(const thread *t, uint64_t address)
{
    struct timespec time = {0};
    if (address == 0 || !memory_read(t->id, address, &time, sizeof time)) {
        return PROGRAM_NEVER;
    }
    return time.tv_sec < INT64_MAX / second - 1 ? time.tv_sec * second + time.tv_nsec
                                                : PROGRAM_NEVER;
}

static int64_t after(const thread *t, int64_t duration)
{
    int64_t now = now_of(t);
    return duration < PROGRAM_NEVER - MAX(now, 0) ? now + MAX(duration, 0) : PROGRAM_NEVER;
}

/* The time on a clock of Linux as one on `clock` of the program. */
static int64_t at_time(const thread *t, int64_t time, uint64_t clock)
{
    return time == PROGRAM_NEVER ? time : time - at_0(t, clock);
}

static void answer(thread *t, int64_t result)
{
    registers_skip(t->id, result);
    thread_continue(t, false);
}

/* Answers the call as Linux does if its struct timespec is invalid, and then returns true. */
static bool refuses_time(thread *t, uint64_t address)
{
    struct timespec time;
    const bool is_read = memory_read(t->id, address, &time, sizeof time);
    const bool is_valid = is_read && time.tv_sec >= 0 && time.tv_nsec >= 0 && time.tv_nsec < second;
    if (!is_valid) {
        answer(t, is_read ? -EINVAL : -EFAULT);
    }
    return !is_valid;
}

/* A call that writes a structure and returns a number. Nothing is written to the address 0. */
static void answer_with(thread *t, int64_t result, uint64_t address, const void *bytes, size_t size)
{
    memory_write(t->id, address, bytes, size);
    answer(t, result);
}

static const struct rusage no_usage; /* a program needs no time to compute */

/* The machine has no load, and all its memory is free. */
static void describe_machine(thread *t, uint64_t address, int64_t uptime)
{
    struct sysinfo real = {0}, shown;
    sysinfo(&real);
    memset(&shown, 0, sizeof shown);
    shown.uptime = uptime / second;
    shown.totalram = shown.freeram = real.totalram;
    shown.mem_unit = real.mem_unit;
    answer_with(t, 0, address, &shown, sizeof shown);
}

static void show_clock(thread *t, const system_call *c)
{
    const uint64_t first = c->arguments[0];
    const int64_t uptime = now_of(t) + at_0(t, CLOCK_MONOTONIC);
    const struct timespec now =
        to_timespec(now_of(t) + at_0(t, c->number == SYS_clock_gettime ? first : CLOCK_REALTIME));
    const struct timeval day = {now.tv_sec, now.tv_nsec / microsecond};
    switch (c->number) {
    case SYS_clock_gettime:
        if ((clockid_t)first > CLOCK_TAI) {
            answer(t, -EINVAL);
        } else {
            answer_with(t, 0, c->arguments[1], &now, sizeof now);
        }
        break;
    case SYS_gettimeofday:
        answer_with(t, 0, first, &day, sizeof day);
        break;
    case SYS_times:
        answer_with(t, uptime / (second / sysconf(_SC_CLK_TCK)), first, &(struct tms){0},
                    sizeof(struct tms));
        break;
    case SYS_getrusage:
        answer_with(t, 0, c->arguments[1], &no_usage, sizeof no_usage);
        break;
    case SYS_sysinfo:
        describe_machine(t, first, uptime);
        break;
    default: /* time() */
        answer_with(t, now.tv_sec, first, &now.tv_sec, sizeof now.tv_sec);
    }
}

/* -------------------------------------------------------------------------------- waiting */

void call_wait(thread *t, wait_kind kind, int64_t until)
{
    t->state = THREAD_WAITS;
    t->wait = kind;
    t->until = until;
    t->program->steps += kind != WAIT_WATCH;
}

static void look_at_clock(thread *t, const system_call *c)
{
    program *p = t->program;
    if (t->watches || ++p->looks <= FREE_LOOKS || p->looks % CALLS_IN_TURN != 0) {
        show_clock(t, c);
    } else if (p->looks <= LOOKS_MAX) {
        p->busy += TIME_OF_TURN;
        call_wait(t, WAIT_LOOK, after(t, TIME_OF_TURN));
    } else {
        threads_abort(
            p, g_strdup(
                   "its program has read the clock 1,000,000 times without waiting; let it sleep"));
    }
}

/* A call that does not wait. In a loop, it can ask for something that another thread must do. */
static void poll_once(thread *t)
{
    if (!t->watches && ++t->program->polls % CALLS_IN_TURN == 0) {
        t->program->steps++;
        t->state = THREAD_READY;
    } else {
        thread_continue(t, false);
    }
}

/* `time` is on this clock of Linux. */
static void wait_until(thread *t, wait_kind kind, int64_t time, uint64_t clock)
{
    call_wait(t, kind, at_time(t, time, clock));
    t->until_date = is_date(clock) && time != PROGRAM_NEVER;
}

void call_sees_step(thread *t, int64_t step)
{
    if (t->until_date && ckd_sub(&t->until, t->until, step)) {
        t->until = step < 0 ? PROGRAM_NEVER : INT64_MIN;
    }
}

/*
 * A thread of Go's runtime watches the others: it sleeps for 20 us to 10 ms, and then looks whether
 * another one has been in a system call for 10 ms, whose other work a new thread should do. It must
 * do so before the program waits; but then, it would go on for ever. So it oversleeps, on a clock
 * of its own, and it sleeps no more after 20 ms in which nobody else has done anything.
 */
static const int64_t first_sleep_of_watch = 20000, sleep_of_watch = 6000000, watch_time = 20000000;

static void watch(thread *t)
{
    t->ahead = t->tried == t->program->steps ? t->ahead + sleep_of_watch : sleep_of_watch;
    t->tried = t->program->steps;
    if (t->ahead < watch_time) {
        answer(t, 0);
    } else {
        call_wait(t, WAIT_WATCH, PROGRAM_NEVER);
    }
}

static void sleep_for(thread *t, const system_call *c)
{
    bool is_plain = c->number == SYS_nanosleep;
    if (refuses_time(t, c->arguments[is_plain ? 0 : 2])) {
        return;
    }
    int64_t duration = duration_at(t, c->arguments[is_plain ? 0 : 2]);
    t->watches |= is_plain && !t->slept && duration == first_sleep_of_watch;
    t->slept = true;
    if (t->watches) {
        watch(t);
    } else if (!is_plain && c->arguments[1] & TIMER_ABSTIME) {
        wait_until(t, WAIT_TIME, duration, c->arguments[0]);
    } else {
        call_wait(t, WAIT_TIME, after(t, duration));
    }
}

static void wait_for_word(thread *t, const system_call *c)
{
    if (c->arguments[3] != 0 && refuses_time(t, c->arguments[3])) {
        return;
    }
    uint64_t operation = c->arguments[1];
    int64_t time = duration_at(t, c->arguments[3]);
    bool is_relative = (operation & FUTEX_CMD_MASK) == FUTEX_WAIT;
    t->address = c->arguments[0];
    t->value = (uint32_t)c->arguments[2];
    if (is_relative) {
        call_wait(t, WAIT_WORD, after(t, time));
    } else {
        wait_until(t, WAIT_WORD, time,
                   operation & FUTEX_CLOCK_REALTIME ? CLOCK_REALTIME : CLOCK_MONOTONIC);
    }
}

static void wait_for_input(thread *t, const system_call *c)
{
    int descriptor = (int)c->arguments[0];
    if (c->arguments[2] == 0 || !status_pipe_is_empty(t->id, descriptor)) {
        thread_continue(t, false);
    } else if (status_read_waits(t->id, descriptor)) {
        call_wait(t, WAIT_INPUT, PROGRAM_NEVER);
    } else {
        poll_once(t);
    }
}

/* ----------------------------------------------------------------- calls that are repeated */

/* How such a call says for how long it waits. */
typedef enum timeout_form { IN_MS, AS_TIMESPEC, AS_TIMEVAL, WITH_FLAG } timeout_form;

static const struct repeated_call {
    int number, argument; /* index of the timeout */
    timeout_form form;
    bool counts_down; /* the call replaces its timeout with the time that is left */
    int nothing;      /* its result if nothing has happened */
} repeated_calls[] = {
    {SYS_epoll_pwait, 3, IN_MS},
    {SYS_ppoll, 2, AS_TIMESPEC, .counts_down = true},
    {SYS_pselect6, 4, AS_TIMESPEC, .counts_down = true},
    {SYS_rt_sigtimedwait, 2, AS_TIMESPEC, .nothing = -EAGAIN},
    {SYS_wait4, 2, WITH_FLAG},
#ifdef SYS_epoll_pwait2
    {SYS_epoll_pwait2, 3, AS_TIMESPEC},
#endif
#ifdef SYS_poll
    {SYS_epoll_wait, 3, IN_MS},
    {SYS_poll, 2, IN_MS},
    {SYS_select, 4, AS_TIMEVAL, .counts_down = true},
#endif
};

static const struct repeated_call *find_repeated(int64_t number)
{
    for (size_t i = 0; i < G_N_ELEMENTS(repeated_calls); i++) {
        if (repeated_calls[i].number == number) {
            return &repeated_calls[i];
        }
    }
    return NULL;
}

static int64_t timeout_of(const thread *t, const struct repeated_call *r)
{
    uint64_t value = t->call.arguments[r->argument];
    if (r->form == IN_MS) {
        return (int)value < 0 ? PROGRAM_NEVER : (int)value * millisecond;
    }
    if (r->form == WITH_FLAG) {
        return value & WNOHANG ? 0 : PROGRAM_NEVER;
    }
    int64_t duration = duration_at(t, value); /* a struct timeval has microseconds */
    bool is_short = r->form == AS_TIMESPEC || duration == PROGRAM_NEVER;
    return is_short ? duration : duration / second * second + duration % second * microsecond;
}

/* The descriptors of select(): three sets, at consecutive arguments. */
static void copy_sets(thread *t, bool back)
{
    size_t size = (t->call.arguments[0] + 63) / 64 * 8;
    for (size_t i = 0; i < 3 && 3 * size <= SETS_MAX; i++) {
        uint64_t address = t->call.arguments[i + 1];
        if (address && back) {
            memory_write(t->id, address, t->sets + i * size, size);
        } else if (address) {
            memory_read(t->id, address, t->sets + i * size, size);
        }
    }
}

static bool has_sets(const system_call *c)
{
#ifdef SYS_select
    return c->number == SYS_pselect6 || c->number == SYS_select;
#else
    return c->number == SYS_pselect6;
#endif
}

/* The address of the signals that the call blocks while it waits; 0: those of its thread. */
static uint64_t mask_of_call(const thread *t)
{
    uint64_t address = 0;
    switch (t->call.number) {
    case SYS_rt_sigsuspend:
        return t->call.arguments[0];
    case SYS_ppoll:
        return t->call.arguments[3];
    case SYS_epoll_pwait:
#ifdef SYS_epoll_pwait2
    case SYS_epoll_pwait2:
#endif
        return t->call.arguments[4];
    case SYS_pselect6: /* its last argument points to the address and the size */
        return t->call.arguments[5] &&
                       memory_read(t->id, t->call.arguments[5], &address, sizeof address)
                   ? address
                   : 0;
    default:
        return 0;
    }
}

/* Makes the call without waiting. But with a timeout of 0, epoll_pwait() takes no signal that only
 * its own mask allows; with a longer one, a pending signal ends it immediately. */
static void try_call(thread *t, const struct repeated_call *r)
{
    const int64_t ms = t->is_interrupted && mask_of_call(t) != 0;
    const struct timespec timeout = to_timespec(ms * millisecond);
    uint64_t value = r->form == WITH_FLAG ? t->call.arguments[r->argument] | WNOHANG : (uint64_t)ms;
    if (r->form == AS_TIMESPEC || r->form == AS_TIMEVAL) {
        value = registers_free_address(t->id);
        memory_write(t->id, value, &timeout, sizeof timeout);
    }
    registers_set_argument(t->id, r->argument, value);
    t->tried = t->program->steps;
    thread_continue(t, true);
}

static void begin_repeated(thread *t, const system_call *c, const struct repeated_call *r)
{
    if (!t->repeats) {
        const uint64_t address = r->form == AS_TIMESPEC ? c->arguments[r->argument] : 0;
        if (address != 0 && refuses_time(t, address)) {
            return;
        }
        int64_t timeout = timeout_of(t, r);
        if (timeout == 0) {
            poll_once(t);
            return;
        }
        t->until = timeout == PROGRAM_NEVER ? timeout : after(t, timeout);
        t->program->steps++;
        if (has_sets(c)) {
            copy_sets(t, false);
        }
        t->program->has_signals |= mask_of_call(t) != 0;    /* one that was blocked until now */
    } else if (t->is_interrupted || mask_of_call(t) != 0) { /* see repeat_call() */
        registers_block(t->id, t->blocked);
    }
    try_call(t, r);
}

/* The call keeps the result of its last attempt. */
static void end_repeated(thread *t)
{
    const struct repeated_call *r = find_repeated(t->call.number);
    uint64_t timeout = t->call.arguments[r->argument];
    registers_set_argument(t->id, r->argument, timeout); /* try_call() has changed it */
    if (r->counts_down && t->until != PROGRAM_NEVER) {
        struct timespec left = to_timespec(MAX(t->until - now_of(t), 0));
        left.tv_nsec /= r->form == AS_TIMEVAL ? microsecond : 1;
        memory_write(t->id, timeout, &left, sizeof left);
    }
    t->repeats = t->is_interrupted = false;
}

/* After an execve() that has failed: was the confinement the reason, and not the file? */
static bool is_refused_start(const thread *t)
{
    if (t->program->is_script || registers_result(t->id) != -EACCES) {
        return false;
    }
    GString *path = g_string_new(NULL);
    uint64_t address = t->call.arguments[0];
    for (char c; path->len < PATH_MAX && memory_read(t->id, address++, &c, 1) && c != '\0';) {
        g_string_append_c(path, c);
    }
    char *file =
        g_strdup_printf("/proc/%d/%s/%s", t->id, *path->str == '/' ? "root" : "cwd", path->str);
    bool is_program = g_file_test(file, G_FILE_TEST_IS_REGULAR) && access(file, X_OK) == 0;
    g_free(file);
    g_string_free(path, TRUE);
    return is_program;
}

void call_ends(thread *t)
{
    enum { RESTARTABLE = 512 }; /* Linux makes it EINTR, unless the handler has SA_RESTART */
    const struct repeated_call *r = find_repeated(t->call.number);
    if (t->call.number == SYS_execve) {
        t->program->has_refused_start |= is_refused_start(t);
        thread_continue(t, false);
        return;
    }
    if (t->call.number == SYS_connect || t->call.number == SYS_listen) { /* see open_socket() */
        registers_repeat(t->id, &t->call);
        thread_continue(t, false);
        return;
    }
    if (r == NULL) { /* it has sent a signal */
        t->program->has_signals = true;
        t->program->steps += !t->watches;
        t->state = THREAD_READY;
        return;
    }
    bool has_result = registers_result(t->id) != r->nothing;
    if (!has_result && t->is_interrupted) {
        registers_set_result(t->id, r->form == WITH_FLAG ? -RESTARTABLE : -EINTR);
        has_result = true;
    }
    if (!has_result && t->until > t->program->clock) {
        t->state = THREAD_WAITS;
        t->wait = WAIT_CALL;
    } else {
        end_repeated(t);
        t->program->steps++;
        thread_continue(t, false);
    }
}

/* No handler may run before the call: its result comes first, or its mask blocks the signal. */
static void repeat_call(thread *t)
{
    if (t->is_interrupted || mask_of_call(t) != 0) {
        t->blocked = registers_blocked(t->id);
        registers_block(t->id, UINT64_MAX);
    }
    if (has_sets(&t->call)) {
        copy_sets(t, true);
    }
    registers_repeat(t->id, &t->call);
    t->repeats = true;
}

/* -------------------------------------------------------------------------------------- all */

/* Numbers from the seed of the node. */
static void give_random_bytes(thread *t, const system_call *c)
{
    unsigned char bytes[256];
    size_t size = MIN(c->arguments[1], sizeof bytes);
    for (size_t i = 0; i < size; i++) {
        t->program->random =
            t->program->random * UINT64_C(6364136223846793005) + 1442695040888963407;
        bytes[i] = (unsigned char)(t->program->random >> 56);
    }
    memory_write(t->id, c->arguments[0], bytes, size);
    answer(t, (int64_t)size);
}

static bool is_own_process(const program *p, pid_t process)
{
    for (guint i = 0; i < p->threads->len; i++) {
        const thread *t = p->threads->pdata[i];
        if (t->process == process || t->id == process) {
            return true;
        }
    }
    return false;
}

/* A child that has ended keeps its ID until its parent waits for it. */
static bool is_ended_child(const program *p, pid_t process)
{
    return is_own_process(p, (pid_t)status_number(process, "PPid:"));
}

/* A program can send signals only to its own processes and to groups that one of them leads. */
static void send_signal(thread *t, const system_call *c)
{
    pid_t to = (pid_t)c->arguments[0];
    pid_t owner = to == 0 ? getpgid(t->id) : to < 0 ? -to : to;
    if (to != -1 && (is_own_process(t->program, owner) || is_ended_child(t->program, owner))) {
        thread_continue(t, true);
    } else {
        answer(t, kill(to, 0) != 0 && errno == ESRCH ? -ESRCH : -EPERM);
    }
}

/* With Nagle's algorithm, TCP can hold back data for 40 ms of real time, in which the program would
 * seem to wait for ever. So the thread first sets TCP_NODELAY, and then repeats its connect() or
 * listen(). Accepted sockets inherit the option; other kinds of sockets refuse it. */
static void open_socket(thread *t, const system_call *c)
{
    t->has_set_option = !t->has_set_option;
    if (t->has_set_option) {
        const int on = 1;
        const uint64_t value = registers_free_address(t->id);
        memory_write(t->id, value, &on, sizeof on);
        registers_replace(t->id, &(system_call){SYS_setsockopt,
                                                {c->arguments[0], IPPROTO_TCP, TCP_NODELAY, value,
                                                 sizeof on}});
    }
    thread_continue(t, t->has_set_option);
}

/* Other requests of ioctl() could change the attributes of a file, or a terminal. */
static bool is_harmless_request(uint32_t request)
{
    static const uint32_t harmless[] = {TCGETS,         TIOCGWINSZ,     TIOCGPGRP,   TIOCOUTQ,
                                        FIONREAD,       FIONBIO,        FIOCLEX,     FIONCLEX,
                                        SIOCGIFCONF,    SIOCGIFFLAGS,   SIOCGIFADDR, SIOCGIFNAME,
                                        SIOCGIFNETMASK, SIOCGIFBRDADDR, SIOCGIFMTU,  SIOCGIFHWADDR,
                                        SIOCGIFINDEX,   0x802C542A /* TCGETS2 */};
    for (size_t i = 0; i < G_N_ELEMENTS(harmless); i++) {
        if (harmless[i] == request) {
            return true;
        }
    }
    return false;
}

/* For calls that could change a file or disturb another process, but only with some arguments. */
static bool is_allowed(const thread *t, const system_call *c)
{
    pid_t process = (pid_t)c->arguments[0];
    uint32_t request = (uint32_t)c->arguments[1];
    switch (c->number) {
    case SYS_ioctl:
        return is_harmless_request(request);
    case SYS_fcntl: /* the owner of a descriptor receives signals; a lease blocks others */
        return request != F_SETOWN && request != F_SETOWN_EX && request != F_SETLEASE &&
               !(request == F_SETFL && (c->arguments[2] & O_ASYNC)); /* a terminal sets the owner */
    default:
        return process == 0 || is_own_process(t->program, process);
    }
}

/* The standard output and error stay blocking. For the program, dasim then reads them at once.
 * Otherwise Node.js would keep text in a queue, and lose it when it ends. */
static bool sets_mode_of_output(const thread *t, const system_call *c)
{
    const int descriptor = (int)c->arguments[0];
    const uint32_t request = (uint32_t)c->arguments[1];
    const bool sets =
        c->number == SYS_ioctl ? request == FIONBIO : c->number == SYS_fcntl && request == F_SETFL;
    return sets && (status_is_same_pipe(t->id, descriptor, t->program->out) ||
                    status_is_same_pipe(t->id, descriptor, t->program->notes));
}

/* Does the call only switch a timer off? */
static bool stops_timer(const thread *t, const system_call *c)
{
    int64_t times[4] = {0}; /* the interval and the first time, with two numbers each */
#ifdef SYS_alarm
    if (c->number == SYS_alarm) {
        return (unsigned)c->arguments[0] == 0;
    }
#endif
    memory_read(t->id, c->arguments[c->number == SYS_setitimer ? 1 : 2], times, sizeof times);
    return times[2] == 0 && times[3] == 0;
}

/* alarm() cannot return an error, and few programs look at that of the other calls. */
static void refuse_timer(thread *t, const system_call *c)
{
    if (!t->program->has_set_timer && !stops_timer(t, c)) {
        t->program->has_set_timer = true;
        program_notice(t->program, "alarm(), setitimer(), timer_settime() and timerfd are refused; "
                                   "sleep, or wait with a timeout");
    }
    answer(t, -ENOSYS);
}

void call_begins(thread *t)
{
    system_call c = registers_call(t->id);
    const struct repeated_call *r = find_repeated(c.number);
    if (c.number == SYS_wait4 && c.arguments[3]) { /* Linux would write what the child has used */
        memory_write(t->id, c.arguments[3], &no_usage, sizeof no_usage);
        registers_set_argument(t->id, 3, c.arguments[3] = 0);
    }
    t->call = c;
    if (r) {
        begin_repeated(t, &c, r);
        return;
    }
    switch (c.number) {
    case SYS_read:
    case SYS_readv:
        wait_for_input(t, &c);
        break;
    case SYS_rt_sigsuspend:
#ifdef SYS_pause
    case SYS_pause:
#endif
        t->program->has_signals = true; /* one that was blocked until now */
        call_wait(t, WAIT_SIGNAL, PROGRAM_NEVER);
        break;
    case SYS_futex:
        wait_for_word(t, &c);
        break;
    case SYS_nanosleep:
    case SYS_clock_nanosleep:
        sleep_for(t, &c);
        break;
    case SYS_execve: /* only one that fails comes to call_ends() */
        thread_continue(t, true);
        break;
    case SYS_connect:
    case SYS_listen:
        open_socket(t, &c);
        break;
    case SYS_getrandom:
        give_random_bytes(t, &c);
        break;
    case SYS_kill:
    case SYS_tkill:
    case SYS_tgkill:
    case SYS_rt_sigqueueinfo:
    case SYS_rt_tgsigqueueinfo:
        send_signal(t, &c);
        break;
    case SYS_prlimit64:
    case SYS_sched_setaffinity:
    case SYS_fcntl:
    case SYS_ioctl:
        if (!is_allowed(t, &c)) {
            answer(t, -EPERM);
        } else if (sets_mode_of_output(t, &c)) {
            answer(t, 0);
        } else {
            thread_continue(t, false);
        }
        break;
    case SYS_sched_getaffinity: /* runtimes start a thread for each processor: there is one */
        answer_with(t, sizeof(uint64_t), c.arguments[2], &(uint64_t){1}, sizeof(uint64_t));
        break;
    case SYS_sched_yield:
        registers_skip(t->id, 0);
        t->state = THREAD_READY;
        break;
    case SYS_timerfd_settime:
    case SYS_setitimer:
    case SYS_timer_settime:
#ifdef SYS_alarm
    case SYS_alarm:
#endif
        refuse_timer(t, &c);
        break;
    default:
        look_at_clock(t, &c);
    }
}

static bool has_child(const thread *t)
{
    const GPtrArray *all = t->program->threads;
    for (guint i = 0; i < all->len; i++) {
        if (((const thread *)all->pdata[i])->parent == t->id) {
            return true;
        }
    }
    return false;
}

/* What the thread waits for has happened, or its time is over. */
static bool is_over(const thread *t)
{
    uint32_t word;
    switch (t->wait) {
    case WAIT_INPUT:
        return !status_pipe_is_empty(t->id, (int)t->call.arguments[0]);
    case WAIT_CHILD:
        return !has_child(t);
    case WAIT_WORD:
        return !memory_read(t->id, t->address, &word, sizeof word) || word != t->value;
    case WAIT_CALL:
    case WAIT_WATCH:
        return t->tried != t->program->steps;
    default:
        return false;
    }
}

bool call_resume(thread *t)
{
    bool has_happened = is_over(t);
    if (!has_happened && t->until > t->program->clock) {
        return false;
    }
    if (t->wait == WAIT_LOOK) {
        show_clock(t, &t->call);
        return true;
    }
    if (t->wait == WAIT_CALL && has_happened) {
        repeat_call(t);
    } else if (t->wait == WAIT_CALL) {
        end_repeated(t);
    } else if (t->wait == WAIT_TIME || t->wait == WAIT_WATCH) {
        registers_skip(t->id, 0);
    } else if (!has_happened) {
        registers_skip(t->id, -ETIMEDOUT);
    }
    t->until_date = false;
    thread_continue(t, false);
    return true;
}

/* A sleep for a duration returns the time that is left. */
static void write_rest_of_sleep(const thread *t)
{
    bool is_plain = t->call.number == SYS_nanosleep;
    struct timespec left = to_timespec(t->until == PROGRAM_NEVER ? t->until : t->until - now_of(t));
    if (is_plain || !(t->call.arguments[1] & TIMER_ABSTIME)) {
        memory_write(t->id, t->call.arguments[is_plain ? 1 : 3], &left, sizeof left);
    }
}

/* Linux itself ends a call without a timeout, because the signal is pending. */
bool call_interrupt(thread *t)
{
    if (t->wait == WAIT_LOOK || t->wait == WAIT_CHILD || t->wait == WAIT_WATCH) {
        return false;
    }
    uint64_t blocked = registers_blocked(t->id);
    if (mask_of_call(t) != 0) {
        memory_read(t->id, mask_of_call(t), &blocked, sizeof blocked);
    }
    if (!status_has_signal(t->id, blocked)) {
        return false;
    }
    if (t->wait == WAIT_CALL) {
        t->is_interrupted = true;
        repeat_call(t);
    } else if (call_resume(t)) {
        return true;
    } else if (t->wait == WAIT_TIME) {
        write_rest_of_sleep(t);
        registers_skip(t->id, -EINTR);
    } else if (t->until != PROGRAM_NEVER) {
        registers_skip(t->id, -EINTR);
    }
    t->until_date = false;
    thread_continue(t, false);
    return true;
}
