/* The system calls before which Linux stops a thread, see calls.c, and those that it refuses. */
#define _GNU_SOURCE
#include "programs/internal.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/audit.h>
#include <linux/capability.h>
#include <linux/filter.h>
#include <linux/futex.h>
#include <linux/seccomp.h>
#include <sched.h>
#include <stddef.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

static const int calls[] = {
    SYS_read,
    SYS_readv,
    SYS_rt_sigsuspend,
    SYS_clock_gettime,
    SYS_gettimeofday,
    SYS_times,
    SYS_getrusage,
    SYS_sysinfo,
    SYS_rt_sigtimedwait,
    SYS_clock_nanosleep,
    SYS_nanosleep,
    SYS_ppoll,
    SYS_pselect6,
    SYS_epoll_pwait,
    SYS_wait4,
    SYS_getrandom,
    SYS_sched_yield,
    SYS_timerfd_settime,
    SYS_setitimer,
    SYS_timer_settime,
    SYS_kill,
    SYS_tkill,
    SYS_tgkill,
    SYS_rt_sigqueueinfo,
    SYS_rt_tgsigqueueinfo,
    SYS_prlimit64,
    SYS_sched_getaffinity,
    SYS_sched_setaffinity,
    SYS_fcntl,
    SYS_ioctl,
    SYS_execve,
    SYS_connect,
    SYS_listen,
#ifdef SYS_epoll_pwait2
    SYS_epoll_pwait2,
#endif
#ifdef SYS_poll
    SYS_poll,
    SYS_select,
    SYS_epoll_wait,
    SYS_time,
    SYS_alarm,
    SYS_pause,
#endif
};

/* They would change files, other processes or the system in a way that Landlock does not prevent.
 * The error is EPERM. */
static const int refused[] = {
    SYS_truncate, /* before Linux 6.2 */
    SYS_fchmod,
    SYS_fchmodat,
    SYS_fchown,
    SYS_fchownat,
    SYS_utimensat,
    SYS_setxattr,
    SYS_lsetxattr,
    SYS_fsetxattr,
    SYS_removexattr,
    SYS_lremovexattr,
    SYS_fremovexattr,
    SYS_shmget,
    SYS_msgget,
    SYS_semget,
    SYS_shmat, /* these need only the ID of an object, which /proc/sysvipc shows */
    SYS_shmctl,
    SYS_msgsnd,
    SYS_msgrcv,
    SYS_msgctl,
    SYS_semop,
    SYS_semtimedop,
    SYS_semctl,
    SYS_mq_open,
    SYS_mq_unlink,
    SYS_setpriority,
    SYS_ioprio_set,
    SYS_sched_setscheduler,
    SYS_sched_setparam,
    SYS_sched_setattr,
    SYS_ptrace,
    SYS_process_vm_writev,
    SYS_migrate_pages,
    SYS_move_pages,
    SYS_add_key,
    SYS_keyctl,
    SYS_clock_settime,
    SYS_adjtimex, /* these two also show the real date */
    SYS_clock_adjtime,
    SYS_settimeofday,
    SYS_sethostname,
    SYS_reboot,
    SYS_mount,
    SYS_umount2,
    SYS_unshare, /* see refuse_escapes() */
    SYS_setns,
#ifdef SYS_pidfd_send_signal
    SYS_pidfd_send_signal,
#endif
#ifdef SYS_chmod
    SYS_chmod,
    SYS_chown,
    SYS_lchown,
    SYS_utime,
    SYS_utimes,
    SYS_futimesat,
#endif
    425 /* io_uring_setup: the filter would not see the calls in its queue */,
    452 /* fchmodat2 */,
};

/* Calls from this number on fail with ENOSYS, as in an older Linux. The first is setxattrat(), and
 * nobody knows what future ones can change. */
enum { FIRST_UNKNOWN = 463 };

/* A program can also make the calls of a processor with 32 bits, which have other numbers. */
#ifdef __aarch64__
#define OWN_PROCESSOR AUDIT_ARCH_AARCH64
#else
#define OWN_PROCESSOR AUDIT_ARCH_X86_64
#endif

enum { CALLS = sizeof calls / sizeof *calls, REFUSED = sizeof refused / sizeof *refused };

#define LOAD(member)                                                                               \
    BPF_STMT(BPF_LD | BPF_W | BPF_ABS, (uint32_t)offsetof(struct seccomp_data, member))
#define IF_EQUAL(value, then, otherwise)                                                           \
    BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, (uint32_t)(value), then, otherwise)
#define RETURN(value) BPF_STMT(BPF_RET | BPF_K, value)

/* A program of root keeps only its access to files, which Landlock limits. Its other privileges
 * would allow calls that no list has, such as swapoff() and bpf(). They must leave the bounding
 * set, too: otherwise execve() tries to give them back, and then makes the addresses random. */
static bool drop_privileges(void)
{
    struct __user_cap_header_struct header = {.version = _LINUX_CAPABILITY_VERSION_3};
    struct __user_cap_data_struct old[2] = {{0}}, kept[2] = {{0}};
    syscall(SYS_capget, &header, old);
    if (geteuid() == 0 && !(old[0].effective & 1u << CAP_SETPCAP)) { /* it cannot change that set */
        return true;
    }
    for (int privilege = 0; privilege < 64; privilege++) {
        if (privilege != CAP_DAC_OVERRIDE && privilege != CAP_DAC_READ_SEARCH) {
            prctl(PR_CAPBSET_DROP, privilege, 0, 0, 0);
        }
    }
    kept[0].permitted = old[0].permitted & (1u << CAP_DAC_OVERRIDE | 1u << CAP_DAC_READ_SEARCH);
    kept[0].effective = old[0].effective & kept[0].permitted;
    return syscall(SYS_capset, &header, kept) == 0;
}

/* A call must pass all filters of the process. */
static bool install(struct sock_filter *code, unsigned short length)
{
    return prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &(struct sock_fprog){length, code}) == 0;
}

/* Before Linux 6.2, Landlock lets O_TRUNC empty a file that is not opened for writing. No version
 * sees a file that is opened neither for reading nor for writing. A filter cannot read the flags of
 * openat2(), so that call does not exist. */
static bool refuse_unseen_opening(int call, unsigned flags_index)
{
    enum { OPENAT2 = 437 };
    struct sock_filter all[] = {
        LOAD(nr),
        IF_EQUAL(OPENAT2, 0, 1),
        RETURN(SECCOMP_RET_ERRNO | ENOSYS),
        IF_EQUAL(call, 0, 6),
        LOAD(args[flags_index]),
        BPF_STMT(BPF_ALU | BPF_AND | BPF_K, O_TRUNC | O_ACCMODE),
        IF_EQUAL(O_TRUNC | O_RDONLY, 2, 0),
        IF_EQUAL(O_ACCMODE, 1, 0),
        IF_EQUAL(O_TRUNC | O_ACCMODE, 0, 1),
        RETURN(SECCOMP_RET_ERRNO | EPERM),
        RETURN(SECCOMP_RET_ALLOW),
    };
    return install(all, sizeof all / sizeof *all);
}

/* A process with CLONE_UNTRACED would have no limits, and outlive dasim. In a namespace of its own,
 * a process would have privileges again, and other IDs than those that dasim sees. A filter cannot
 * read the flags of clone3(), so that call does not exist; C libraries then use clone(). */
static bool refuse_escapes(void)
{
    enum { CLONE3 = 435 };
    struct sock_filter all[] = {
        LOAD(nr),
        IF_EQUAL(CLONE3, 0, 1),
        RETURN(SECCOMP_RET_ERRNO | ENOSYS),
        IF_EQUAL(SYS_clone, 0, 3),
        LOAD(args[0]),
        BPF_JUMP(BPF_JMP | BPF_JSET | BPF_K, CLONE_UNTRACED | CLONE_NEWUSER | CLONE_NEWPID, 0, 1),
        RETURN(SECCOMP_RET_ERRNO | EPERM),
        RETURN(SECCOMP_RET_ALLOW),
    };
    return install(all, sizeof all / sizeof *all);
}

bool filter_calls(void)
{
    /* futex() only to wait */
    const struct sock_filter begin[] = {
        LOAD(arch),
        IF_EQUAL(OWN_PROCESSOR, 0, 2),
        LOAD(nr),
        BPF_JUMP(BPF_JMP | BPF_JGE | BPF_K, FIRST_UNKNOWN, 0, 1),
        RETURN(SECCOMP_RET_ERRNO | ENOSYS),
        IF_EQUAL(SYS_futex, 0, 5),
        LOAD(args[1]),
        BPF_STMT(BPF_ALU | BPF_AND | BPF_K, FUTEX_CMD_MASK),
        IF_EQUAL(FUTEX_WAIT, 1, 0),
        IF_EQUAL(FUTEX_WAIT_BITSET, 0, 0 /* set below */),
        RETURN(SECCOMP_RET_TRACE),
    };
    enum { BEGIN = sizeof begin / sizeof *begin };
    enum { ALLOWS = BEGIN + CALLS + REFUSED, TRACES, REFUSES, ALL };
    struct sock_filter all[ALL];
    for (int i = 0; i < BEGIN; i++) {
        all[i] = begin[i];
    }
    all[BEGIN - 2].jf = ALLOWS - (BEGIN - 1); /* a jump counts from the next instruction */
    for (int i = 0; i < CALLS + REFUSED; i++) {
        int at = BEGIN + i, call = i < CALLS ? calls[i] : refused[i - CALLS];
        all[at] =
            (struct sock_filter)IF_EQUAL(call, (uint8_t)((i < CALLS ? TRACES : REFUSES) - at - 1),
                                         0);
    }
    all[ALLOWS] = (struct sock_filter)RETURN(SECCOMP_RET_ALLOW);
    all[TRACES] = (struct sock_filter)RETURN(SECCOMP_RET_TRACE);
    all[REFUSES] = (struct sock_filter)RETURN(SECCOMP_RET_ERRNO | EPERM);
    return drop_privileges() && prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == 0 &&
#ifdef SYS_open
           refuse_unseen_opening(SYS_open, 1) &&
#endif
           refuse_unseen_opening(SYS_openat, 2) && refuse_escapes() && install(all, ALL);
}
