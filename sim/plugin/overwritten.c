#include "plugin/overwritten.h"

#include "text/escape.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

enum { WATCHED_MAX = 64 }; /* each needs a file descriptor */

typedef struct watched_file {
    char *name;
    int fd;
    struct stat before;
} watched_file;

static watched_file watched[WATCHED_MAX];
static size_t watched_count;

void overwritten_watch(const char *file)
{
    int fd = watched_count < WATCHED_MAX ? open(file, O_RDONLY | O_CLOEXEC | O_NONBLOCK) : -1;
    struct stat before;
    bool is_spare = fd < sysconf(_SC_OPEN_MAX) / 2; /* the command needs descriptors, too */
    if (fd >= 0 && is_spare && fstat(fd, &before) == 0) {
        watched[watched_count++] = (watched_file){visible_text(file), fd, before};
    } else if (fd >= 0) {
        close(fd);
    }
}

/* A child process can have closed the descriptor, and use its number for another file. */
static bool has_changed(const watched_file *file)
{
    const struct stat *before = &file->before;
    struct stat now;
    return fstat(file->fd, &now) == 0 && now.st_dev == before->st_dev &&
           now.st_ino == before->st_ino &&
           (now.st_size != before->st_size || now.st_mtim.tv_sec != before->st_mtim.tv_sec ||
            now.st_mtim.tv_nsec != before->st_mtim.tv_nsec);
}

const char *overwritten_module(void)
{
    for (size_t i = 0; i < watched_count; i++) {
        if (has_changed(&watched[i])) {
            return watched[i].name;
        }
    }
    return NULL;
}
