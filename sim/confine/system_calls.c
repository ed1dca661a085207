/*
 * The system calls that a process can make after it has confined itself.
 *
 * The filter is a program for the kernel. First it looks at the address of the caller. Only the C
 * library, the dynamic linker and the kernel's own page in the process (vDSO) contain system calls.
 * A call from elsewhere comes from a module and raises SIGSYS. Then the filter looks for the call
 * in the table `rules`. A call that is not there fails with ENOSYS, as if the kernel did not have
 * it; a C library then uses older calls.
 *
 * truncate() and opening for reading with O_TRUNC are never allowed: they change a file without
 * opening it for writing, which Landlock cannot see before version 3. No version sees fchmod() and
 * fchown(), which work on a file that is open for reading. So only a process that leaves its runs
 * to workers has them.
 */
#define _GNU_SOURCE
#include "confine/internal.h"

#include <stdio.h>

#if defined __linux__ && __has_include(<linux/seccomp.h>)
#include <linux/audit.h>
#if defined __x86_64__ && !defined __ILP32__
#define OWN_ARCHITECTURE AUDIT_ARCH_X86_64
#elif defined __aarch64__ && defined __AARCH64EL__ && !defined __ILP32__
#define OWN_ARCHITECTURE AUDIT_ARCH_AARCH64
#elif defined __riscv && __riscv_xlen == 64
#define OWN_ARCHITECTURE AUDIT_ARCH_RISCV64
#endif
#endif

#ifdef OWN_ARCHITECTURE
#include <errno.h>
#include <fcntl.h>
#include <link.h>
#include <sched.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <stddef.h>
#include <sys/auxv.h>
#include <sys/ioctl.h>
#include <sys/syscall.h>
#include <termios.h>
#include <unistd.h>

/* -------------------------------------------------------------------------------- the table */

/* Needs of a process that must have one of these calls. */
enum { ALWAYS, READS = 1, WRITES = 2, HAS_WORKERS = 4 };

enum { TCGETS_2 = 0x802c542a }; /* what newer C libraries use in isatty() */

typedef enum condition {
    ANY,
    IN_RANGE,  /* the argument is from `low` to `high` */
    NO_BIT_OF, /* no bit of `low` is set in the argument */
    A_BIT_OF,  /* one of them is */
    BITS_ARE,  /* the bits of `high` in the argument are `low` */
    IS_NULL,   /* the argument is a null pointer: all 64 bits count */
} condition;

typedef struct rule {
    int call;
    unsigned needs;
    condition condition;
    unsigned argument; /* its index; only the lower 32 bits count */
    uint32_t low, high;
} rule;

#define CHANGES_FILE (O_WRONLY | O_RDWR | O_CREAT | O_TRUNC)

/* Frequent calls first. An #ifdef is for calls that only older processors have. */
static const rule rules[] = {
    {SYS_write},
    {SYS_read},
    {SYS_clock_gettime},
    {SYS_futex},
    /* memory */
    {SYS_brk},
    {SYS_mmap},
    {SYS_munmap},
    {SYS_mremap},
    {SYS_mprotect},
    {SYS_madvise},
    /* open files */
    {SYS_writev},
    {SYS_readv},
    {SYS_pread64},
    {SYS_pwrite64},
    {SYS_lseek},
    {SYS_close},
    {SYS_fsync},
    {SYS_fdatasync},
    {SYS_fstat},
    {SYS_newfstatat, .condition = A_BIT_OF, .argument = 3, .low = AT_EMPTY_PATH}, /* as fstat() */
    {SYS_dup},
    /* Not F_SETOWN or F_SETFL: with O_ASYNC, a terminal sends signals to other processes, and
     * without O_APPEND, a process can overwrite a log. */
    {SYS_fcntl, .condition = IN_RANGE, .argument = 1, .high = F_GETFL},
    {SYS_fcntl, .condition = IN_RANGE, .argument = 1, .low = F_GETLK, .high = F_SETLKW},
    {SYS_ioctl, WRITES, IN_RANGE, 1, FIONBIO, FIONBIO},
    {SYS_ioctl, .condition = IN_RANGE, .argument = 1, .low = TCGETS, .high = TCGETS},
    {SYS_ioctl, .condition = IN_RANGE, .argument = 1, .low = TIOCGWINSZ, .high = TIOCGWINSZ},
    {SYS_ioctl, .condition = IN_RANGE, .argument = 1, .low = TCGETS_2, .high = TCGETS_2},
    /* threads */
    {SYS_clone, .condition = A_BIT_OF, .argument = 0, .low = CLONE_THREAD},
    {SYS_set_robust_list},
#ifdef SYS_rseq
    {SYS_rseq},
#endif
    /* waiting, signals of its own, the end */
    {SYS_ppoll},
    {SYS_pselect6},
#ifdef SYS_poll
    {SYS_poll},
#endif
#ifdef SYS_select
    {SYS_select},
#endif
    {SYS_nanosleep},
    {SYS_clock_nanosleep},
    {SYS_restart_syscall},
    {SYS_sched_yield},
    {SYS_setitimer},
    {SYS_timer_create},
    {SYS_timer_settime},
#ifdef SYS_alarm
    {SYS_alarm},
#endif
    {SYS_rt_sigaction},
    {SYS_rt_sigprocmask},
    {SYS_rt_sigreturn},
    {SYS_sigaltstack},
    {SYS_wait4},
    {SYS_exit},
    {SYS_exit_group},
    /* facts that change nothing */
    {SYS_getpid},
    {SYS_getppid},
    {SYS_gettid},
    {SYS_getuid},
    {SYS_geteuid},
    {SYS_getgid},
    {SYS_getegid},
    {SYS_getrandom},
    {SYS_getrusage},
    {SYS_clock_getres, HAS_WORKERS}, /* clock_getcpuclockid() */
    {SYS_gettimeofday},
    {SYS_sysinfo},
    {SYS_sched_getaffinity},
    {SYS_uname},
    {SYS_prlimit64, .condition = IS_NULL, .argument = 2}, /* without new limits */
    {SYS_getcwd, READS | WRITES},
    /* files by name; Landlock says which */
    {SYS_openat, READS, NO_BIT_OF, 2, CHANGES_FILE},
    {SYS_openat, WRITES, NO_BIT_OF, 2, O_TRUNC},
    {SYS_openat, WRITES, BITS_ARE, 2, O_WRONLY, O_ACCMODE},
    {SYS_openat, WRITES, BITS_ARE, 2, O_RDWR, O_ACCMODE}, /* both bits mean no access */
    {SYS_newfstatat, READS | WRITES},
    {SYS_statx, READS | WRITES},
    {SYS_faccessat, READS | WRITES},
    {SYS_readlinkat, READS | WRITES},
    {SYS_getdents64, READS | WRITES},
    {SYS_unlinkat, WRITES},
    {SYS_renameat2, WRITES},
    {SYS_ftruncate, WRITES},
    {SYS_umask, WRITES},
    {SYS_fchmod, HAS_WORKERS}, /* SQLite: a journal has the mode and the owner of the database */
    {SYS_fchown, HAS_WORKERS},
#ifdef SYS_faccessat2
    {SYS_faccessat2, READS | WRITES},
#endif
#ifdef SYS_renameat
    {SYS_renameat, WRITES},
#endif
#ifdef SYS_open
    {SYS_open, READS, NO_BIT_OF, 1, CHANGES_FILE},
    {SYS_open, WRITES, NO_BIT_OF, 1, O_TRUNC},
    {SYS_open, WRITES, BITS_ARE, 1, O_WRONLY, O_ACCMODE},
    {SYS_open, WRITES, BITS_ARE, 1, O_RDWR, O_ACCMODE},
    {SYS_stat, READS | WRITES},
    {SYS_lstat, READS | WRITES},
    {SYS_access, READS | WRITES},
    {SYS_readlink, READS | WRITES},
    {SYS_unlink, WRITES},
    {SYS_rename, WRITES},
#endif
    /* a child process that tries a module */
    {SYS_clone, READS},
    {SYS_pipe2, READS},
    {SYS_dup3, READS},
    {SYS_prlimit64, READS, IN_RANGE, 0}, /* only its own limits: a limit can end a process */
#ifdef SYS_dup2
    {SYS_pipe, READS},
    {SYS_dup2, READS},
    {SYS_fork, READS},
#endif
    /* workers, and how a process confines itself further */
    {SYS_socketpair, READS | HAS_WORKERS},
    {SYS_sendmsg, HAS_WORKERS},
    {SYS_recvmsg, HAS_WORKERS},
    {SYS_kill, HAS_WORKERS},
    {SYS_tgkill, HAS_WORKERS},
    {SYS_prctl, READS | HAS_WORKERS},
    {SYS_seccomp, READS | HAS_WORKERS},
#ifdef SYS_landlock_create_ruleset
    {SYS_landlock_create_ruleset, READS | HAS_WORKERS},
    {SYS_landlock_add_rule, READS | HAS_WORKERS},
    {SYS_landlock_restrict_self, READS | HAS_WORKERS},
#endif
};

#define RULES (sizeof rules / sizeof *rules)

/* ---------------------------------------------------------------------------------- callers */

enum { CALLERS_MAX = 8, CALLER_SIZE = 6, RULE_SIZE_MAX = 7 };

/* Addresses with the same upper half. */
typedef struct caller {
    uint32_t upper, first, last;
} caller;

typedef struct caller_list {
    caller all[CALLERS_MAX];
    int count;
    uintptr_t wanted; /* an address in the library that is searched */
} caller_list;

static void add_caller(caller_list *list, uint64_t first, uint64_t last)
{
    while (list->count < CALLERS_MAX && first <= last) {
        uint64_t end = first | UINT32_MAX; /* the last address with this upper half */
        end = end < last ? end : last;
        list->all[list->count++] =
            (caller){(uint32_t)(first >> 32), (uint32_t)first, (uint32_t)end};
        first = end + 1;
    }
}

/* Adds the code of the library that contains list->wanted. */
static int add_library(struct dl_phdr_info *library, size_t size, void *data)
{
    caller_list *list = data;
    bool found = false;
    (void)size;
    for (int pass = 0; pass < 2; pass++) {
        for (int i = 0; i < library->dlpi_phnum; i++) {
            const ElfW(Phdr) *part = &library->dlpi_phdr[i];
            uint64_t first = library->dlpi_addr + part->p_vaddr, last = first + part->p_memsz - 1;
            if (part->p_type != PT_LOAD) {
                continue;
            }
            if (pass == 0) {
                found |= list->wanted >= first && list->wanted <= last;
            } else if (found && (part->p_flags & PF_X)) {
                add_caller(list, first, last);
            }
        }
    }
    return found;
}

static void find_callers(caller_list *list)
{
    const uintptr_t wanted[] = {(uintptr_t)syscall, getauxval(AT_BASE), getauxval(AT_SYSINFO_EHDR)};
    list->count = 0;
    for (size_t i = 0; i < sizeof wanted / sizeof *wanted; i++) {
        list->wanted = wanted[i];
        if (list->wanted != 0) {
            dl_iterate_phdr(add_library, list);
        }
    }
}

/* --------------------------------------------------------------------------------- the filter */

typedef struct filter {
    struct sock_filter code[16 + CALLERS_MAX * CALLER_SIZE + (RULES + 2) * RULE_SIZE_MAX];
    unsigned short length;
} filter;

static void add(filter *f, unsigned code, uint32_t value, unsigned if_true, unsigned if_false)
{
    f->code[f->length++] = (struct sock_filter){(unsigned short)code, (unsigned char)if_true,
                                                (unsigned char)if_false, value};
}

static void add_load(filter *f, size_t offset)
{
    add(f, BPF_LD | BPF_W | BPF_ABS, (uint32_t)offset, 0, 0);
}

static void add_jump(filter *f, unsigned comparison, uint32_t value, unsigned if_true,
                     unsigned if_false)
{
    add(f, BPF_JMP | comparison | BPF_K, value, if_true, if_false);
}

static void add_return(filter *f, uint32_t action)
{
    add(f, BPF_RET | BPF_K, action, 0, 0);
}

/* Continues with the rules if the call comes from one of these. */
static void add_callers(filter *f, const caller_list *list)
{
    const size_t address = offsetof(struct seccomp_data, instruction_pointer);
    for (int i = 0; i < list->count; i++) {
        const caller *c = &list->all[i];
        add_load(f, address + 4);
        add_jump(f, BPF_JEQ, c->upper, 0, 4);
        add_load(f, address);
        add_jump(f, BPF_JGE, c->first, 0, 2);
        add_jump(f, BPF_JGT, c->last, 1, 0);
        add_jump(f, BPF_JA, (uint32_t)(CALLER_SIZE * (list->count - 1 - i) + 1), 0, 0);
    }
    add_return(f, SECCOMP_RET_TRAP);
}

static bool applies(const rule *r, bool has_condition, unsigned needs)
{
    return (r->condition != ANY) == has_condition && (r->needs == ALWAYS || (r->needs & needs));
}

/* Rules without conditions share the end of the filter that allows the call: the kernel compiles
 * the filter at each start. The number of the call is loaded. */
static void add_plain_rules(filter *f, unsigned needs)
{
    unsigned left = 0;
    for (size_t i = 0; i < RULES; i++) {
        left += applies(&rules[i], false, needs);
    }
    for (size_t i = 0; i < RULES; i++) {
        if (applies(&rules[i], false, needs)) {
            add_jump(f, BPF_JEQ, (uint32_t)rules[i].call, left--, 0);
        }
    }
    add_jump(f, BPF_JA, 1, 0, 0);
    add_return(f, SECCOMP_RET_ALLOW);
}

/* The number of the call is loaded before and after. */
static void add_rule(filter *f, const rule *r)
{
    bool is_range = r->condition == IN_RANGE, is_set = r->condition == A_BIT_OF;
    bool has_mask = r->condition == BITS_ARE;
    const size_t argument = offsetof(struct seccomp_data, args) + 8 * r->argument;
    add_jump(f, BPF_JEQ, (uint32_t)r->call, 0,
             r->condition == IS_NULL ? 6
             : is_range || has_mask  ? 5
                                     : 4);
    add_load(f, argument);
    if (r->condition == IS_NULL) {
        add_jump(f, BPF_JEQ, 0, 0, 3);
        add_load(f, argument + 4);
        add_jump(f, BPF_JEQ, 0, 0, 1);
    } else if (has_mask) {
        add(f, BPF_ALU | BPF_AND | BPF_K, r->high, 0, 0);
        add_jump(f, BPF_JEQ, r->low, 0, 1);
    } else if (is_range) {
        add_jump(f, BPF_JGE, r->low, 0, 2);
        add_jump(f, BPF_JGT, r->high, 1, 0);
    } else {
        add_jump(f, BPF_JSET, r->low, is_set ? 0 : 1, is_set ? 1 : 0);
    }
    add_return(f, SECCOMP_RET_ALLOW);
    add_load(f, offsetof(struct seccomp_data, nr));
}

static void build(filter *f, const caller_list *callers, unsigned needs)
{
    const uint32_t own = (uint32_t)getpid();
    /* for raise(), abort() and sigqueue(): no signals to other processes */
    const rule own_signals = {SYS_tgkill, .condition = IN_RANGE, .low = own, .high = own};
    const rule own_queue = {SYS_rt_sigqueueinfo, .condition = IN_RANGE, .low = own, .high = own};
    f->length = 0;
    add_load(f, offsetof(struct seccomp_data, arch));
    add_jump(f, BPF_JEQ, OWN_ARCHITECTURE, 1, 0);
    add_return(f, SECCOMP_RET_TRAP);
    if (callers->count > 0) {
        add_callers(f, callers);
    }
    add_load(f, offsetof(struct seccomp_data, nr));
    add_plain_rules(f, needs);
    for (size_t i = 0; i < RULES; i++) {
        if (applies(&rules[i], true, needs)) {
            add_rule(f, &rules[i]);
        }
    }
    add_rule(f, &own_signals);
    add_rule(f, &own_queue);
    add_return(f, SECCOMP_RET_ERRNO | ENOSYS);
}

static bool install(filter *f)
{
    const struct sock_fprog program = {f->length, f->code};
    /* Without this flag, older kernels slow the whole process down, against attacks that read its
     * memory; but there are no secrets in it. */
    return syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, SECCOMP_FILTER_FLAG_SPEC_ALLOW,
                   &program) == 0;
}

bool limit_system_calls(const confinement *needs)
{
    filter f;
    caller_list callers;
    find_callers(&callers);
    build(&f, &callers,
          (needs->readable ? READS : 0) | (needs->writable ? WRITES : 0) |
              (needs->has_workers ? HAS_WORKERS : 0));
    return install(&f);
}

static void add_refusal(filter *f, int call)
{
    add_jump(f, BPF_JEQ, (uint32_t)call, 0, 1);
    add_return(f, SECCOMP_RET_ERRNO | ENOSYS);
}

/* A call must pass all filters of the process. The first one already refuses other architectures,
 * vfork() and clone3(). */
void forbid_new_processes(void)
{
    filter f;
    f.length = 0;
    add_load(&f, offsetof(struct seccomp_data, nr));
    add_rule(&f, &(rule){SYS_clone, .condition = A_BIT_OF, .argument = 0, .low = CLONE_THREAD});
    add_refusal(&f, SYS_clone);
#ifdef SYS_fork
    add_refusal(&f, SYS_fork);
#endif
    add_return(&f, SECCOMP_RET_ALLOW);
    install(&f);
}
#else
void forbid_new_processes(void)
{
}

bool limit_system_calls(const confinement *needs)
{
    (void)needs;
    return false;
}
#endif

/* ------------------------------------------------------------------------------------- names */

#ifdef OWN_ARCHITECTURE
#define CALL(name) {SYS_##name, #name}
static const struct {
    int number;
    const char *name;
} names[] = {
    CALL(read),         CALL(write),    CALL(openat),   CALL(close),         CALL(mmap),
    CALL(mkdirat),      CALL(unlinkat), CALL(truncate), CALL(clock_gettime), CALL(getrandom),
    CALL(socket),       CALL(connect),  CALL(kill),     CALL(nanosleep),     CALL(getpid),
    CALL(exit),         CALL(clone),    CALL(execve),   CALL(exit_group),    CALL(ptrace),
    CALL(gettimeofday),
#ifdef SYS_open
    CALL(open),         CALL(creat),    CALL(mkdir),    CALL(rmdir),         CALL(unlink),
    CALL(rename),       CALL(link),     CALL(symlink),  CALL(chmod),         CALL(fork),
    CALL(vfork),        CALL(time),
#endif
};
#endif

const char *confine_call_name(const siginfo_t *info)
{
    static char text[32];
#ifdef OWN_ARCHITECTURE
    for (size_t i = 0; info->si_arch == OWN_ARCHITECTURE && i < sizeof names / sizeof *names; i++) {
        if (names[i].number == info->si_syscall) {
            return names[i].name;
        }
    }
    snprintf(text, sizeof text, "number %d", info->si_syscall);
#else
    (void)info;
#endif
    return text;
}
