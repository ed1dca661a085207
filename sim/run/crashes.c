#define _GNU_SOURCE /* REG_RIP */
#include "run/crashes.h"

#include "base/duration.h"
#include "base/exit_status.h"
#include "base/processor.h"
#include "base/transfer.h"
#include "confine/confine.h"
#include "kernel/stack_barrier.h"
#include "kernel/world.h"
#include "plugin/canary.h"
#include "plugin/overwritten.h"
#include "run/calls.h"

#include <inttypes.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/time.h>
#include <ucontext.h>
#include <unistd.h>

enum { STACK_NEAR = 1 << 20, STACK_UNLIMITED = 1 << 30, TICKS = 10 };
/* Linux keeps at least so many bytes below the stack free. */
enum { STACK_GAP = 120 << 20 };

/* SIGTRAP: __builtin_trap() on some processors. */
static const int caught[] = {SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGTRAP, SIGSYS};
enum { CAUGHT = sizeof caught / sizeof *caught };

static struct sigaction before[CAUGHT]; /* how the signals were handled */
bool crashes_in_debugger;
static const volatile sig_atomic_t *is_interrupted;
static char suspicion[1024]; /* the line of crashes_suspect(); "": there is no module of the user */
static int kept_status = -1; /* see crashes_keep_status(); -1: none */

#ifdef __GLIBC__
void _pthread_cleanup_pop(struct _pthread_cleanup_buffer *last, int runs_it);
#endif

/* A signal can interrupt a module inside the C library. There, a function can have registered work
 * for longjmp(), and that of sscanf() crashes: it unlocks a stream that has no lock. Modules have
 * no real streams, so the list of this work is emptied first. */
[[noreturn]] static void abandon(module_error error, const char *text)
{
#ifdef __GLIBC__
    _pthread_cleanup_pop(&(struct _pthread_cleanup_buffer){0}, false);
#endif
    module_abandon(error, text);
}

/* --------------------------------------------------------------------------------- crashes */

/* For example in state_size(). */
static bool is_foreign_outside_handler(void)
{
    const world *w = modules_world();
    module_failure last;
    world_last_handler(w, &last);
    return last.function >= STATE_SIZE && last.function <= TIMER_COUNT &&
           world_config_of(w)->stack[last.component].algorithm->foreign;
}

static bool is_foreign_running(void)
{
    const world *w = modules_world();
    module_failure last;
    return world_last_handler(w, &last) &&
           world_config_of(w)->stack[last.component].algorithm->foreign;
}

enum { RED_ZONE = 128 /* bytes that a function may use below the stack pointer */ };

static uintptr_t stack_pointer(const ucontext_t *c)
{
#if defined __x86_64__
    return (uintptr_t)c->uc_mcontext.gregs[REG_RSP];
#elif defined __aarch64__
    return c->uc_mcontext.sp;
#else
    (void)c;
    return UINTPTR_MAX;
#endif
}

/* The stack is full if the address is far below its beginning. A large local array can begin far
 * below its limit, too: then the stack pointer is even lower. */
static bool is_stack_full(const char *address, const void *context)
{
    struct rlimit limit = {0};
    getrlimit(RLIMIT_STACK, &limit);
    const char *top = module_stack();
    size_t size = limit.rlim_cur < STACK_UNLIMITED ? (size_t)limit.rlim_cur : STACK_UNLIMITED;
    size_t depth = address < top ? (size_t)(top - address) : 0;
    return depth > size / 2 && (depth < size + STACK_NEAR || depth < STACK_GAP ||
                                stack_pointer(context) <= (uintptr_t)address + RED_ZONE);
}

/* Did the processor find no code at this address? Then the context becomes that of the caller, so
 * that the functions on the stack can be named. */
static bool is_next_instruction(const void *address, void *context)
{
    ucontext_t *c = context;
#if defined __x86_64__
    greg_t *r = c->uc_mcontext.gregs;
    if ((uintptr_t)r[REG_RIP] != (uintptr_t)address) {
        return false;
    }
    r[REG_RIP] = *(const greg_t *)(uintptr_t)r[REG_RSP];
    r[REG_RSP] += (greg_t)sizeof(greg_t);
    return true;
#elif defined __aarch64__
    if (c->uc_mcontext.pc != (uintptr_t)address) {
        return false;
    }
    c->uc_mcontext.pc = c->uc_mcontext.regs[30];
    return true;
#else
    (void)c, (void)address;
    return false;
#endif
}

/* The words depend on the module, not on the addresses that this process happens to use: they are
 * part of the digest. */
static void describe_access(const siginfo_t *info, void *context, char *text, size_t size)
{
    uintptr_t address = (uintptr_t)info->si_addr;
    const char *reason = module_address_reason(info->si_addr);
    if (info->si_code <= 0 || info->si_code == SI_KERNEL) { /* without an address */
        snprintf(text, size, "it used an invalid pointer");
    } else if (address == 0 && is_next_instruction(info->si_addr, context)) {
        snprintf(text, size,
                 "it continued at address 0; did it call a pointer to a function that is NULL, or "
                 "write past the end of an array?");
    } else if (is_next_instruction(info->si_addr, context)) {
        snprintf(text, size,
                 "it continued at an address without code; did it write past the end of an "
                 "array?");
    } else if (address == CANARY_ADDRESS) {
        snprintf(text, size,
                 "it wrote past the end of a local variable; is an index too large for a local "
                 "array?");
    } else if (address < NEAR_NULL) {
        snprintf(text, size, "it used a NULL pointer (address %zu)%s", (size_t)address,
                 module_null_reason());
    } else if (reason) {
        snprintf(text, size, "%s", reason);
    } else if (is_stack_full(info->si_addr, context)) {
        module_describe_full_stack(text, size);
    } else if (info->si_code == SEGV_ACCERR) {
        snprintf(text, size,
                 "it wrote to a constant; a module may write only to its state, its "
                 "stable storage%s and its local variables",
                 is_foreign_running() ? ", its heap, its static variables" : "");
    } else {
        snprintf(text, size, "it read or wrote an address where there is no memory");
    }
}

static void describe(int number, const siginfo_t *info, void *context, char *text, size_t size)
{
    /* After a write to `self`, the kind of the crash depends on addresses. But a long write that is
     * still in progress has a better reason. */
    if (number != SIGSYS && module_self_reason() && !module_address_reason(info->si_addr)) {
        if (number == SIGSEGV) {
            is_next_instruction(info->si_addr, context);
        }
        snprintf(text, size, "%s", module_self_reason());
    } else if (number == SIGSEGV) {
        describe_access(info, context, text, size);
    } else if (number == SIGFPE) {
        snprintf(text, size, "it divided an integer by 0, or the most negative integer by -1");
    } else if ((number == SIGILL || number == SIGTRAP) && is_foreign_outside_handler()) {
        snprintf(text, size,
                 "it reached an invalid instruction; functions such as printf(), malloc(), time() "
                 "and assert() work only in handlers");
    } else if (number == SIGILL || number == SIGTRAP) {
        /* Compilers put such an instruction in place of code that is certain to fail. */
        snprintf(text, size,
                 "it reached an invalid instruction; does it divide by 0, or does a function end "
                 "without `return`?");
    } else if (number == SIGSYS) {
        snprintf(text, size, "it called the operating system (%s), which no module may do",
                 confine_call_name(info));
    } else {
        snprintf(text, size, "it used an invalid address");
    }
}

[[noreturn]] static void end_with(int status, const char *line)
{
    ssize_t written = write(STDERR_FILENO, line, strlen(line));
    (void)written;
    _exit(kept_status >= 0 ? kept_status : status);
}

void crashes_keep_status(int status)
{
    kept_status = status;
}

static void end_if_overwritten(void)
{
    const char *file = overwritten_module();
    if (file) {
        char line[512];
        snprintf(line, sizeof line,
                 "dasim: %.300s was overwritten while dasim used it, so this run has no result; "
                 "start it again\n",
                 file);
        end_with(EXIT_FILE, line);
    }
}

/* Not all handlers have a check of the processor's flags (kernel/guards.c). Did the crash happen
 * with flags that only a module can have set? */
static bool had_flags_of_module(const void *context)
{
#ifdef __x86_64__
    enum { ALL_EXCEPTIONS_MASKED = 0x1F80 };
    const mcontext_t *c = &((const ucontext_t *)context)->uc_mcontext;
    return (c->gregs[REG_EFL] & (PROCESSOR_ALIGNMENT | PROCESSOR_DIRECTION)) ||
           (c->fpregs && (~c->fpregs->mxcsr & ALL_EXCEPTIONS_MASKED));
#else
    (void)context;
    return false;
#endif
}

/* The system switches the alignment check off for the handler of a signal only on some
 * processors. */
static bool had_alignment_check(const void *context)
{
#ifdef __x86_64__
    const ucontext_t *c = context;
    processor_restore(processor_rounding());
    return c->uc_mcontext.gregs[REG_EFL] & PROCESSOR_ALIGNMENT;
#else
    (void)context;
    return false;
#endif
}

/* A handler can damage the kernel's data, so that dasim crashes only after the handler. */
[[noreturn]] static void end_after_own_crash(void)
{
    const world *w = modules_world();
    module_failure last;
    char line[512 + sizeof suspicion];
    if (w == NULL || !world_last_handler(w, &last)) {
        if (*suspicion) {
            transfer_try_complaint("dasim: dasim itself crashed while no handler was running\n");
            end_with(EXIT_BUG, suspicion);
        }
        end_with(EXIT_BUG, "dasim: a bug in dasim: it crashed while no handler of a module was "
                           "running. (A module that writes to wrong addresses can also be the "
                           "reason; `dasim verify` finds it.)\n");
    }
    snprintf(line, sizeof line,
             "dasim: dasim itself crashed at %s, after record %" PRIu64
             "; the last handler was %s of %.100s on node %" PRIu32
             ". Did it write to a wrong address, such as past the end of a local array? If no "
             "module did, this is a bug in dasim\n",
             duration_format(world_now(w)).text, world_records(w),
             module_function_name(last.function),
             world_config_of(w)->stack[last.component].algorithm->name, last.node);
    g_strlcat(line, suspicion, sizeof line);
    end_with(EXIT_BUG, line);
}

/* A failed assertion has printed its condition. A signal from outside has its usual effect. The
 * abort() of a foreign module sends no signal, but the C library of the machine does so for it. */
static void on_abort(int number, siginfo_t *info, void *context)
{
    (void)context;
    uint64_t step;
    if (info->si_pid == getpid() && module_is_running(&step) && is_foreign_running()) {
        calls_stop();
        abandon(MODULE_CRASH, "the C library has stopped it; with _FORTIFY_SOURCE, a function such "
                              "as strcpy() does that if its buffer is too small");
    }
    signal(number, SIG_DFL);
    if (info->si_pid == getpid()) {
        confine_end_if_exhausted();
        end_after_own_crash();
    }
    raise(number);
}

static void on_crash(int number, siginfo_t *info, void *context)
{
    uint64_t step;
    calls_stop();
    bool is_misaligned = had_alignment_check(context) && number == SIGBUS;
    if ((number == SIGSEGV && module_needs_page(info->si_addr)) ||
        (number == SIGTRAP && module_steps())) {
        return;
    }
    if (number == SIGSEGV && stack_barrier_has(info->si_addr) && !module_is_running(&step)) {
        stack_barrier_remove();
        return;
    }
    end_if_overwritten();
    if (module_is_running(&step)) {
        char text[168];
        if (is_misaligned) {
            snprintf(text, sizeof text, "it switched on the alignment check of the processor");
        } else {
            describe(number, info, context, text, sizeof text);
        }
        abandon(MODULE_CRASH, text);
    }
    if (had_flags_of_module(context)) {
        end_with(EXIT_VIOLATED,
                 "dasim: a module has changed flags of the processor, so this run has no result; "
                 "`dasim verify` names the handler\n");
    }
    if (number == SIGSEGV && confine_memory_is_scarce()) { /* the stack cannot grow */
        confine_end_without_memory();
    }
    for (int i = 0; i < CAUGHT; i++) {
        if (caught[i] == number && before[i].sa_handler == SIG_DFL && number != SIGTRAP) {
            end_after_own_crash();
        } else if (caught[i] == number) { /* a sanitizer reports it, or a debugger */
            sigaction(number, &before[i], NULL);
            raise(number);
        }
    }
}

/* ----------------------------------------------------------------------------- endless loops */

static void on_tick(int number)
{
    static uint64_t last_step;
    static uint32_t last_job; /* the next run has the same steps again */
    static int ticks;
    uint64_t step;
    (void)number;
    if (!module_is_running(&step)) {
        return;
    }
    ticks = step == last_step && modules_job() == last_job ? ticks + 1 : 0;
    last_step = step;
    last_job = modules_job();
    if (ticks >= TICKS || (ticks >= 1 && is_interrupted && *is_interrupted)) {
        ticks = 0;
        abandon(MODULE_LOOP, "is there an endless loop?");
    }
}

/* ------------------------------------------------------------------------------------ set-up */

static void install(void)
{
    static char stack[65536]; /* a crash can have filled the usual one */
    const stack_t other = {.ss_sp = stack, .ss_size = sizeof stack};
    struct sigaction crash = {.sa_sigaction = on_crash,
                              .sa_flags = SA_SIGINFO | SA_ONSTACK | SA_NODEFER};
    struct sigaction tick = {.sa_handler = on_tick,
                             .sa_flags = SA_ONSTACK | SA_NODEFER | SA_RESTART};
    sigemptyset(&crash.sa_mask);
    sigemptyset(&tick.sa_mask);
    sigaltstack(&other, NULL);
    for (int i = 0; i < CAUGHT; i++) {
        sigaction(caught[i], &crash, &before[i]);
    }
    sigaction(SIGVTALRM, &tick, NULL);
    struct sigaction failed = {.sa_sigaction = on_abort, .sa_flags = SA_SIGINFO | SA_NODEFER};
    sigemptyset(&failed.sa_mask);
    sigaction(SIGABRT, &failed, NULL);
    module_name_calls = calls_name;
    module_writes_are_caught = !crashes_in_debugger;
}

void crashes_suspect(const scenario *s, uint64_t seed, bool checks_all)
{
    static bool is_verifying; /* its first run checks all writes */
    is_verifying |= checks_all;
    char names[512] = "";
    for (uint32_t i = 0; i < s->world.stack_size; i++) {
        if (s->stack[i].is_of_user && *s->stack[i].file != '\0') {
            g_strlcat(names, *names ? " or " : "", sizeof names);
            g_strlcat(names, s->stack[i].algorithm->name, sizeof names);
        }
    }
    *suspicion = '\0';
    stack_barrier_want(*names != '\0');
    if (*names && is_verifying) {
        snprintf(suspicion, sizeof suspicion,
                 "dasim: the module %s may have written to memory of dasim that no check covers; "
                 "is the length of a local array negative?\n",
                 names);
    } else if (*names) {
        snprintf(suspicion, sizeof suspicion,
                 "dasim: the module %s may have written outside of its state; `dasim verify` with "
                 "the same scenario, the same options and --seed %" PRIu64
                 " names most such writes\n",
                 names, seed);
    }
}

void crashes_limit_stack(void)
{
    enum { WANTED = (8 + MODULE_STACK_RESERVE_MIB) << 20 };
    struct rlimit limit;
    if (getrlimit(RLIMIT_STACK, &limit) != 0) {
        return;
    }
    rlim_t size = limit.rlim_max < WANTED ? limit.rlim_max : WANTED;
    if (setrlimit(RLIMIT_STACK, &(struct rlimit){size, limit.rlim_max}) == 0) {
        uint32_t mib = (uint32_t)(size >> 20);
        module_stack_mib = mib > MODULE_STACK_RESERVE_MIB ? mib - MODULE_STACK_RESERVE_MIB : 1;
    }
}

void crashes_catch(const volatile sig_atomic_t *interrupted, uint32_t handler_ms)
{
    static bool is_installed;
    static pid_t process; /* a child has no timer */
    static uint32_t ms;
    is_interrupted = interrupted;
    if (!is_installed) {
        install();
        is_installed = true;
    }
    handler_ms = handler_ms > 0 ? handler_ms : CRASHES_HANDLER_MS;
    if (process != getpid() || ms != handler_ms) {
        int64_t every = (int64_t)handler_ms * 1000 / TICKS; /* us */
        struct timeval interval = {every / 1000000, every % 1000000};
        setitimer(ITIMER_VIRTUAL, &(struct itimerval){interval, interval}, NULL);
        process = getpid();
        ms = handler_ms;
    }
}
