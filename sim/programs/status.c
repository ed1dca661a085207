/* What Linux shows about a thread in /proc. */
#define _GNU_SOURCE
#include "programs/internal.h"

#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

/* The text after `key` in a file of the thread, valid until the next call; "" if it has ended. */
static const char *text_after(pid_t id, const char *name, const char *key)
{
    static char line[128];
    char path[64];
    bool found = false;
    snprintf(path, sizeof path, "/proc/%d/%s", id, name);
    FILE *file = fopen(path, "re");
    while (file && !found && fgets(line, sizeof line, file)) {
        found = g_str_has_prefix(line, key);
    }
    if (file) {
        fclose(file);
    }
    return found ? line + strlen(key) : "";
}

uint64_t status_number(pid_t id, const char *key)
{
    return g_ascii_strtoull(text_after(id, "status", key), NULL, 10);
}

static bool sleeps(pid_t id)
{
    return *text_after(id, "status", "State:\t") == 'S';
}

/* A call such as wait() marks its thread as sleeping before it looks whether it must sleep. On a
 * busy machine, the thread can wait for a processor with this mark. Linux answers a read of
 * "syscall" only when the thread has really stopped, or no longer has the mark. */
bool status_is_blocked(pid_t id)
{
    return sleeps(id) && !g_str_has_prefix(text_after(id, "syscall", ""), "running") && sleeps(id);
}

static uint64_t signals_of(pid_t id, const char *key)
{
    return g_ascii_strtoull(text_after(id, "status", key), NULL, 16);
}

#define BIT(signal) (UINT64_C(1) << ((signal) - 1))

static const uint64_t stopping = BIT(SIGSTOP) | BIT(SIGTSTP) | BIT(SIGTTIN) | BIT(SIGTTOU);

bool status_is_stopped_by(pid_t id, int signal)
{
    return (stopping & BIT(signal)) && !(signals_of(id, "SigCgt:") & BIT(signal));
}

bool status_has_signal(pid_t id, uint64_t blocked)
{
    const uint64_t harmless = BIT(SIGCHLD) | BIT(SIGURG) | BIT(SIGWINCH) | BIT(SIGCONT) | stopping;
    uint64_t pending = (signals_of(id, "SigPnd:") | signals_of(id, "ShdPnd:")) & ~blocked;
    return pending != 0 &&
           (pending & ~signals_of(id, "SigIgn:") & (signals_of(id, "SigCgt:") | ~harmless)) != 0;
}

/* `kind`: how the target of the link to a descriptor begins. */
static bool is_of_kind(const char *path, const char *kind)
{
    char target[8] = "";
    return readlink(path, target, sizeof target - 1) >= 0 && g_str_has_prefix(target, kind);
}

uint64_t status_memory_files_kib(pid_t id, GHashTable *counted)
{
    char path[64];
    uint64_t sum = 0;
    snprintf(path, sizeof path, "/proc/%d/fd", id);
    GDir *all = g_dir_open(path, 0, NULL);
    for (const char *name; all && (name = g_dir_read_name(all));) {
        struct stat file;
        snprintf(path, sizeof path, "/proc/%d/fd/%s", id, name);
        if (is_of_kind(path, "/memfd:") && stat(path, &file) == 0 &&
            g_hash_table_add(counted, GSIZE_TO_POINTER(file.st_ino))) {
            sum += (uint64_t)file.st_blocks / 2;
        }
    }
    g_clear_pointer(&all, g_dir_close);
    return sum;
}

bool status_pipe_is_empty(pid_t id, int descriptor)
{
    char path[64];
    snprintf(path, sizeof path, "/proc/%d/fd/%d", id, descriptor);
    if (!is_of_kind(path, "pipe:")) {
        return false;
    }
    struct pollfd end = {.fd = open(path, O_RDONLY | O_NONBLOCK | O_CLOEXEC), .events = POLLIN};
    bool is_empty = end.fd >= 0 && poll(&end, 1, 0) == 0;
    close(end.fd);
    return is_empty;
}

bool status_is_same_pipe(pid_t id, int descriptor, int own)
{
    char path[64];
    struct stat here, there;
    snprintf(path, sizeof path, "/proc/%d/fd/%d", id, descriptor);
    return fstat(own, &here) == 0 && stat(path, &there) == 0 && here.st_dev == there.st_dev &&
           here.st_ino == there.st_ino;
}

bool status_read_waits(pid_t id, int descriptor)
{
    char name[32];
    snprintf(name, sizeof name, "fdinfo/%d", descriptor);
    return !(g_ascii_strtoull(text_after(id, name, "flags:"), NULL, 8) & (O_NONBLOCK | O_WRONLY));
}
