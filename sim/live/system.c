/* What an operating system does for dasim, and a page cannot do. */
#include "run/crashes.h"
#include "run/module_watch.h"
#include "script/files.h"

#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <time.h>

/* WebAssembly has no signals. The page reports a crash of a module, and ends a run that lasts too
 * long. */
void crashes_catch(const volatile sig_atomic_t *interrupted, uint32_t handler_ms)
{
    (void)interrupted;
    (void)handler_ms;
}

void crashes_suspect(const scenario *s, uint64_t seed, bool checks_all)
{
    (void)s;
    (void)seed;
    (void)checks_all;
}

void module_watch_begin(const scenario *s, uint32_t handler_ms)
{
    (void)s;
    (void)handler_ms;
}

/* The scenario has its files already. */
bool files_allow(const char *folder, const char *path)
{
    (void)folder;
    (void)path;
    return false;
}

/* Memory that is zero. */
void *mmap(void *at, size_t size, int access, int flags, int file, off_t offset)
{
    (void)at;
    (void)access;
    (void)flags;
    (void)file;
    (void)offset;
    void *block = aligned_alloc(64, (size + 63) / 64 * 64);
    return block ? memset(block, 0, size) : MAP_FAILED;
}

int munmap(void *block, size_t size)
{
    (void)size;
    free(block);
    return 0;
}

/* No memory can be protected. So a module that writes to its parameters is not found here. */
int mprotect(void *from, size_t size, int access)
{
    (void)from;
    (void)size;
    (void)access;
    return 0;
}

/* The sandbox limits processor time only as a last resort; its instructions are counted. */
int clock_gettime(clockid_t clock, struct timespec *now)
{
    (void)clock;
    *now = (struct timespec){0};
    return 0;
}
