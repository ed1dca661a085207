#define _GNU_SOURCE /* fopencookie() */
#include "cli/pipes.h"

#include "cli/cli.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <poll.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

typedef struct held_write {
    int fd;
    size_t size; /* 0: the pipe is closed */
    char bytes[];
} held_write;

/* One queue for all pipes keeps the order of stdout and stderr, which can be the same pipe. */
static GQueue held = G_QUEUE_INIT;
static GMutex held_lock; /* a thread writes .dtrace */
static pid_t holder;     /* its children hold nothing, because they do not call pipes_end() */
static volatile sig_atomic_t is_ending;

static bool may_hold(void)
{
    return cli_signal != 0 && getpid() == holder;
}

/* If the pipe has room within `ms`, writes no more than certainly fits. Returns the number of
 * bytes, or -1 after an error. */
static ssize_t write_some(int fd, const char *bytes, size_t size, int ms)
{
    int ready = poll(&(struct pollfd){.fd = fd, .events = POLLOUT}, 1, ms);
    ssize_t written = ready > 0 ? write(fd, bytes, MIN(size, PIPE_BUF)) : ready;
    return written < 0 && (errno == EINTR || errno == EAGAIN) ? 0 : written;
}

int pipes_end(void)
{
    int code = 0;
    holder = 0;
    is_ending = true;
    for (held_write *next; (next = g_queue_pop_head(&held)) != NULL; g_free(next)) {
        ssize_t now = 0;
        for (size_t done = 0; done < next->size && now >= 0; done += (size_t)now) {
            now = write_some(next->fd, next->bytes + done, next->size - done, -1);
        }
        code = now < 0 ? errno : code;
        if (next->size == 0) {
            close(next->fd);
        }
    }
    is_ending = false;
    return code;
}

bool pipes_are_ending(void)
{
    return is_ending;
}

/* Holds the bytes if the pipe is full, or if earlier bytes are held. Returns whether it does. */
static bool hold(int fd, const char *bytes, size_t size, bool is_full)
{
    if (!may_hold()) {
        return false;
    }
    g_mutex_lock(&held_lock);
    bool holds = is_full || held.length > 0;
    if (holds) {
        held_write *last = g_malloc(sizeof *last + size);
        last->fd = fd;
        last->size = size;
        memcpy(last->bytes, bytes, size);
        g_queue_push_tail(&held, last);
    }
    g_mutex_unlock(&held_lock);
    return holds;
}

typedef struct open_pipe {
    FILE *stream;
    int fd;
    int64_t written; /* bytes, with those that are held */
} open_pipe;

static GSList *open_pipes; /* only the main thread opens and closes them */

static ssize_t write_pipe(void *cookie, const char *bytes, size_t size)
{
    enum { LOOK_MS = 100 }; /* a signal does not wake other threads than the main one */
    open_pipe *p = cookie;
    const int fd = p->fd;
    bool is_full = false;
    p->written += (int64_t)size;
    for (size_t done = 0; done < size && !hold(fd, bytes + done, size - done, is_full);) {
        ssize_t now = write_some(fd, bytes + done, size - done, LOOK_MS);
        if (now < 0) {
            return (ssize_t)done;
        }
        is_full = now == 0;
        done += (size_t)now;
    }
    return (ssize_t)size;
}

static int close_pipe(void *cookie)
{
    const int fd = ((open_pipe *)cookie)->fd;
    open_pipes = g_slist_remove(open_pipes, cookie);
    g_free(cookie);
    return hold(fd, "", 0, false) ? 0 : close(fd);
}

/* NULL: it is no pipe, or its reading end, for which poll() would wait for ever. */
static FILE *stream_of_pipe(int fd)
{
    struct stat status;
    if (fstat(fd, &status) == 0 && (S_ISFIFO(status.st_mode) || S_ISSOCK(status.st_mode)) &&
        (fcntl(fd, F_GETFL) & O_ACCMODE) != O_RDONLY) {
        open_pipe *p = g_new0(open_pipe, 1);
        p->fd = fd;
        p->stream =
            fopencookie(p, "w", (cookie_io_functions_t){.write = write_pipe, .close = close_pipe});
        open_pipes = g_slist_prepend(open_pipes, p);
        return p->stream;
    }
    return NULL;
}

int64_t pipes_written(const FILE *stream)
{
    for (const GSList *each = open_pipes; each; each = each->next) {
        const open_pipe *p = each->data;
        if (p->stream == stream) {
            return p->written;
        }
    }
    return -1;
}

FILE *pipes_open(int fd)
{
    FILE *stream = stream_of_pipe(fd);
    return stream ? stream : fdopen(fd, "w");
}

void pipes_begin(void)
{
    holder = getpid();
#ifdef __GLIBC__ /* in other C libraries, stdout and stderr are constants */
    FILE *out = stream_of_pipe(STDOUT_FILENO), *errors = stream_of_pipe(STDERR_FILENO);
    if (out) {
        stdout = out;
    }
    if (errors) {
        setvbuf(errors, NULL, _IONBF, 0);
        stderr = errors;
    }
#endif
}
