/* Each test confines a child process. Its exit status is the errno of what it then tried. */
#define _GNU_SOURCE
#include "confine/confine.h"

#include <criterion/criterion.h>
#include <errno.h>
#include <fcntl.h>
#include <glib.h>
#include <glib/gstdio.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

enum { UNGUARDED = 99 }; /* this system or this build has no guards */

static char *allowed, *forbidden; /* folders, each with a file "f" of one byte */

static void make_folders(void)
{
    char **folders[] = {&allowed, &forbidden};
    for (size_t i = 0; i < G_N_ELEMENTS(folders); i++) {
        *folders[i] = g_dir_make_tmp("dasim-confine-XXXXXX", NULL);
        char *file = g_build_filename(*folders[i], "f", NULL);
        cr_assert(g_file_set_contents(file, "x", 1, NULL));
        g_free(file);
    }
}

static void remove_folders(void)
{
    static const char *const files[] = {"f", "g"};
    char *folders[] = {allowed, forbidden};
    for (size_t i = 0; i < G_N_ELEMENTS(folders); i++) {
        for (size_t k = 0; k < G_N_ELEMENTS(files); k++) {
            char *file = g_build_filename(folders[i], files[k], NULL);
            g_unlink(file);
            g_free(file);
        }
        g_rmdir(folders[i]);
        g_free(folders[i]);
    }
}

static char path[4096];
static const char *in(const char *folder, const char *name)
{
    g_snprintf(path, sizeof path, "%s/%s", folder, name);
    return path;
}

/* Returns the exit status of a confined child process that calls attempt(), or minus its signal. */
static int status_of(const confinement *needs, int (*attempt)(void))
{
    int status;
    pid_t child = fork();
    if (child == 0) {
#ifdef DASIM_INSTRUMENTED
        (void)needs, (void)attempt;
        _exit(UNGUARDED);
#else
        _exit(confine_process(needs) ? UNGUARDED : attempt());
#endif
    }
    cr_assert(waitpid(child, &status, 0) == child);
    return WIFEXITED(status) ? WEXITSTATUS(status) : -WTERMSIG(status);
}

static int open_as(const char *file, int flags)
{
    return open(file, flags, 0600) >= 0 ? 0 : errno;
}

static int read_allowed(void)
{
    return open_as(in(allowed, "f"), O_RDONLY);
}
static int read_forbidden(void)
{
    return open_as(in(forbidden, "f"), O_RDONLY);
}
static int create_allowed(void)
{
    return open_as(in(allowed, "g"), O_WRONLY | O_CREAT | O_TRUNC);
}
static int create_forbidden(void)
{
    return open_as(in(forbidden, "g"), O_WRONLY | O_CREAT);
}
static int empty_by_reading(void)
{
    return open_as(in(allowed, "f"), O_RDONLY | O_TRUNC);
}
static int empty_without_access(void)
{
    return open_as(in(allowed, "f"), O_ACCMODE | O_TRUNC);
}
static int empty_by_name(void)
{
    return truncate(in(allowed, "f"), 0) == 0 ? 0 : errno;
}
static int make_folder(void)
{
    return mkdir(in(allowed, "g"), 0700) == 0 ? 0 : errno;
}
static int signal_parent(void)
{
    return kill(getppid(), 0) == 0 ? 0 : errno;
}
/* Sets the limits that the parent already has. */
static int limit_parent_with(struct rlimit *limits)
{
    prlimit(getppid(), RLIMIT_CORE, NULL, limits);
    return prlimit(getppid(), RLIMIT_CORE, limits, NULL) == 0 ? 0 : errno;
}
static int limit_parent(void)
{
    return limit_parent_with(&(struct rlimit){0});
}
/* The lower 32 bits of the address are 0. */
static int limit_parent_from_round_address(void)
{
    void *wanted = (void *)(uintptr_t)(UINT64_C(7) << 32);
    void *page = mmap(wanted, 4096, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    return page == wanted ? limit_parent_with(page) : UNGUARDED;
}
static int limit_itself(void)
{
    return setrlimit(RLIMIT_CORE, &(struct rlimit){0}) == 0 ? 0 : errno;
}
static int change_flags(void)
{
    return fcntl(STDERR_FILENO, F_SETFL, fcntl(STDERR_FILENO, F_GETFL)) == 0 ? 0 : errno;
}
static int change_mode(void)
{
    return fchmod(open(in(allowed, "f"), O_RDONLY), 0777) == 0 ? 0 : errno;
}
static int change_owner(void)
{
    return fchown(open(in(allowed, "f"), O_RDONLY), getuid(), getgid()) == 0 ? 0 : errno;
}
static int open_socket(void)
{
    return syscall(SYS_socket, 2, 1, 0) >= 0 ? 0 : errno;
}
static int start_program(void)
{
    execl("/bin/true", "true", NULL);
    return errno;
}

static int confine_further(void)
{
    return confine_process(&(confinement){0}) ? UNGUARDED : read_allowed();
}

Test (confine, a_process_can_use_only_what_it_needs, .init = make_folders, .fini = remove_folders) {
    const char *const folders[] = {allowed, NULL};
    const confinement nothing = {0}, reads = {.readable = folders},
                      writes = {.readable = folders, .writable = folders};
    const struct {
        const char *words;
        const confinement *needs;
        int (*attempt)(void);
        int status;
    } cases[] = {
        {"no file can be opened", &nothing, read_allowed, ENOSYS},
        {"no folder can be made", &nothing, make_folder, ENOSYS},
        {"no other process gets a signal", &nothing, signal_parent, ENOSYS},
        {"there are no sockets", &nothing, open_socket, ENOSYS},
        {"no program can be started", &nothing, start_program, ENOSYS},
        {"a folder can be read", &reads, read_allowed, 0},
        {"... but no other one", &reads, read_forbidden, EACCES},
        {"... nor can it be written", &reads, create_allowed, ENOSYS},
        {"reading cannot empty a file", &reads, empty_by_reading, ENOSYS},
        {"a folder can be written", &writes, create_allowed, 0},
        {"... but no other one", &writes, create_forbidden, EACCES},
        {"opening for reading still cannot empty a file", &writes, empty_by_reading, ENOSYS},
        {"nor can opening without access", &writes, empty_without_access, ENOSYS},
        {"nor can truncate()", &writes, empty_by_name, ENOSYS},
        {"the mode of a file stays", &writes, change_mode, ENOSYS},
        {"... and its owner", &writes, change_owner, ENOSYS},
        {"... and the flags of a standard stream", &writes, change_flags, ENOSYS},
        {"a process can limit itself", &reads, limit_itself, 0},
        {"... but no other process", &reads, limit_parent, ENOSYS},
        {"... with limits at any address", &nothing, limit_parent_from_round_address, ENOSYS},
        {"a second confinement takes more away", &reads, confine_further, ENOSYS},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        int status = status_of(cases[i].needs, cases[i].attempt);
        if (status != UNGUARDED) {
            cr_expect_eq(status, cases[i].status, "%s: status %d, expected %d", cases[i].words,
                         status, cases[i].status);
        }
    }
}

#ifdef __x86_64__
static void on_refusal(int number, siginfo_t *info, void *context)
{
    (void)number, (void)context;
    _exit(strcmp(confine_call_name(info), "mkdir") == 0 ? 0 : 1);
}

/* mov eax, 83 (mkdir); syscall; ret */
static int call_as_a_module(void)
{
    static const unsigned char code[] = {0xb8, 83, 0, 0, 0, 0x0f, 0x05, 0xc3};
    void *page = mmap(NULL, 4096, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    const struct sigaction action = {.sa_sigaction = on_refusal, .sa_flags = SA_SIGINFO};
    sigaction(SIGSYS, &action, NULL);
    memcpy(page, code, sizeof code);
    if (mprotect(page, 4096, PROT_READ | PROT_EXEC) != 0) {
        return UNGUARDED;
    }
    ((void (*)(void))(uintptr_t)page)();
    return 2;
}

Test (confine, a_system_call_outside_of_the_c_library_is_named) {
    int status = status_of(&(confinement){0}, call_as_a_module);
    cr_expect(status == 0 || status == UNGUARDED, "status %d", status);
}
#endif

static int start_other_program(void)
{
    confine_program("/bin/true");
    execl("/bin/cat", "cat", "/dev/null", NULL);
    return errno;
}

static int start_this_program(void)
{
    confine_program("/bin/true");
    start_program();
    return errno;
}

/* Without Landlock both can be started. */
Test (confine, a_confined_program_is_the_only_one) {
    g_setenv("DASIM_CONFINE", "off", TRUE);
    cr_expect_eq(status_of(&(confinement){0}, start_program) % UNGUARDED, 0,
                 "it can be switched off");
    g_unsetenv("DASIM_CONFINE");
    pid_t children[2];
    int status[2];
    for (int i = 0; i < 2; i++) {
        children[i] = fork();
        if (children[i] == 0) {
            _exit(i == 0 ? start_this_program() : start_other_program());
        }
        waitpid(children[i], &status[i], 0);
    }
    cr_expect_eq(WEXITSTATUS(status[0]), 0);
    cr_expect(WEXITSTATUS(status[1]) == EACCES || WEXITSTATUS(status[1]) == 0);
}
