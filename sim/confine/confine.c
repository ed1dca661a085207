/* Landlock: which files the process can use. The list of system calls is in system_calls.c. */
#define _GNU_SOURCE /* O_PATH */
#include "confine/internal.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <link.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#ifdef __linux__
#include <sys/prctl.h>
#include <sys/syscall.h>
#if __has_include(<linux/landlock.h>)
#include <linux/landlock.h>
#endif
#endif

#if defined LANDLOCK_ACCESS_FS_WRITE_FILE && defined SYS_landlock_create_ruleset

#ifndef LANDLOCK_ACCESS_FS_TRUNCATE /* version 3 of the interface */
#define LANDLOCK_ACCESS_FS_TRUNCATE (1ULL << 14)
#endif

#define READING (LANDLOCK_ACCESS_FS_READ_FILE | LANDLOCK_ACCESS_FS_READ_DIR)
#define CHANGING                                                                                   \
    (LANDLOCK_ACCESS_FS_WRITE_FILE | LANDLOCK_ACCESS_FS_TRUNCATE |                                 \
     LANDLOCK_ACCESS_FS_REMOVE_FILE | LANDLOCK_ACCESS_FS_MAKE_REG)
#define NEVER                                                                                      \
    (LANDLOCK_ACCESS_FS_REMOVE_DIR | LANDLOCK_ACCESS_FS_MAKE_CHAR | LANDLOCK_ACCESS_FS_MAKE_DIR |  \
     LANDLOCK_ACCESS_FS_MAKE_SOCK | LANDLOCK_ACCESS_FS_MAKE_FIFO | LANDLOCK_ACCESS_FS_MAKE_BLOCK | \
     LANDLOCK_ACCESS_FS_MAKE_SYM)
#define OF_FILES /* what a rule for a file, instead of a folder, can allow */                      \
    (LANDLOCK_ACCESS_FS_READ_FILE | LANDLOCK_ACCESS_FS_WRITE_FILE | LANDLOCK_ACCESS_FS_TRUNCATE |  \
     LANDLOCK_ACCESS_FS_EXECUTE)

/* Forbids these accesses, except where allow() will allow them. Returns -1 without Landlock. */
static int new_rules(uint64_t *forbidden)
{
    long version = syscall(SYS_landlock_create_ruleset, NULL, 0, LANDLOCK_CREATE_RULESET_VERSION);
    if (version < 3) {
        *forbidden &= ~LANDLOCK_ACCESS_FS_TRUNCATE;
    }
    const struct landlock_ruleset_attr all = {.handled_access_fs = *forbidden};
    return version > 0 ? (int)syscall(SYS_landlock_create_ruleset, &all, sizeof all, 0) : -1;
}

/* A file that does not exist needs no rule. */
static void allow(int rules, const char *file, uint64_t access)
{
    struct stat facts;
    struct landlock_path_beneath_attr rule = {access, open(file, O_PATH | O_CLOEXEC)};
    if (rule.parent_fd >= 0) {
        if (fstat(rule.parent_fd, &facts) == 0 && !S_ISDIR(facts.st_mode)) {
            rule.allowed_access &= OF_FILES;
        }
        syscall(SYS_landlock_add_rule, rules, LANDLOCK_RULE_PATH_BENEATH, &rule, 0);
        close(rule.parent_fd);
    }
}

static bool enforce(int rules)
{
    bool done = syscall(SYS_landlock_restrict_self, rules, 0) == 0;
    close(rules);
    return done;
}

static bool limit_files(const confinement *needs)
{
    uint64_t forbidden = READING | CHANGING | NEVER | LANDLOCK_ACCESS_FS_EXECUTE;
    int rules = new_rules(&forbidden);
    if (rules < 0) {
        return false;
    }
    for (const char *const *file = needs->readable; file && *file; file++) {
        allow(rules, *file, READING);
    }
    for (const char *const *file = needs->writable; file && *file; file++) {
        allow(rules, *file, (READING | CHANGING) & forbidden);
    }
    if (needs->has_workers) { /* it replaces their standard streams */
        allow(rules, "/dev/null", READING);
    }
    return enforce(rules);
}

/* Finds the dynamic linker of this process; other programs have the same. */
static int find_linker(struct dl_phdr_info *self, size_t size, void *linker)
{
    (void)size;
    for (int i = 0; i < self->dlpi_phnum; i++) {
        if (self->dlpi_phdr[i].p_type == PT_INTERP) {
            *(const char **)linker = (const char *)(self->dlpi_addr + self->dlpi_phdr[i].p_vaddr);
        }
    }
    return 1; /* the first is the program itself */
}

/* Allows reading everywhere but in most of /dev: a reader of a terminal takes away what the user
 * types. Landlock has no rule that forbids, so each other entry of `root` gets one that allows. */
static void allow_all_but_devices(int rules, DIR *root)
{
    static const char *const harmless[] = {"/dev/null",    "/dev/zero", "/dev/random",
                                           "/dev/urandom", "/dev/full", "/dev/shm"};
    for (const struct dirent *entry; (entry = readdir(root)) != NULL;) {
        const char *name = entry->d_name;
        char path[sizeof entry->d_name + 1] = "/";
        struct stat facts;
        if (strcmp(name, ".") != 0 && strcmp(name, "..") != 0 && strcmp(name, "dev") != 0 &&
            lstat(strcat(path, name), &facts) == 0 && !S_ISLNK(facts.st_mode)) {
            allow(rules, path, LANDLOCK_ACCESS_FS_READ_FILE);
        }
    }
    for (size_t i = 0; i < sizeof harmless / sizeof *harmless; i++) {
        allow(rules, harmless[i], LANDLOCK_ACCESS_FS_READ_FILE);
    }
}

/* The dynamic linker is a program, too: the kernel starts it first. */
static void limit_programs(const char *program)
{
    const char *linker = NULL;
    bool is_script = confine_is_script(program);
    DIR *root = opendir("/");
    uint64_t forbidden = CHANGING | NEVER | (is_script ? 0 : LANDLOCK_ACCESS_FS_EXECUTE) |
                         (root ? LANDLOCK_ACCESS_FS_READ_FILE : 0);
    int rules = new_rules(&forbidden);
    if (root) {
        allow_all_but_devices(rules, root);
        closedir(root);
    }
    if (rules >= 0) {
        allow(rules, "/dev/null", CHANGING & forbidden);
        if (!is_script) {
            allow(rules, program, LANDLOCK_ACCESS_FS_EXECUTE);
            dl_iterate_phdr(find_linker, &linker);
            if (linker) {
                allow(rules, linker, LANDLOCK_ACCESS_FS_EXECUTE);
            }
        }
        enforce(rules);
    }
}
#else
static bool limit_files(const confinement *needs)
{
    (void)needs;
    return false;
}

static void limit_programs(const char *program)
{
    (void)program;
}
#endif

/* Returns false if this process must stay as it is. */
static bool begin(void)
{
#if defined __linux__ && !defined DASIM_INSTRUMENTED
    const char *wish = getenv("DASIM_CONFINE");
    return (wish == NULL || strcmp(wish, "off") != 0) &&
           prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == 0;
#else /* sanitizers read and write files, start threads, and look into the process when it exits */
    return false;
#endif
}

const char *confine_process(const confinement *needs)
{
    if (!begin()) {
        return NULL;
    }
    bool needs_files = needs->readable || needs->writable;
    /* without system calls for files, nothing is left for Landlock to guard */
    bool files = needs_files && limit_files(needs), calls = limit_system_calls(needs);
    files = files || (!calls && limit_files(needs));
    return calls && (files || !needs_files) ? NULL
           : calls                          ? "Landlock"
           : files                          ? "seccomp"
                                            : "seccomp and no Landlock";
}

void confine_forbid_processes(void)
{
    if (begin()) {
        forbid_new_processes();
    }
}

bool confine_is_script(const char *program)
{
    char start[2] = "";
    int file = open(program, O_RDONLY | O_CLOEXEC);
    bool is_script = file >= 0 && read(file, start, 2) == 2 && start[0] == '#' && start[1] == '!';
    close(file);
    return is_script;
}

void confine_program(const char *program)
{
    if (begin()) {
        limit_programs(program);
    }
}
