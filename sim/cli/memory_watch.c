#include "cli/memory_watch.h"

#include "confine/limits.h"

#include <fcntl.h>
#include <unistd.h>
#ifdef __GLIBC__
#include <malloc.h>
#endif

const char memory_is_full[] =
    "stopped because the memory that this process may have is nearly used up";

static int sizes_file = -1; /* it begins with the number of pages of this process */

void memory_watch_prepare(void)
{
    sizes_file = open("/proc/self/statm", O_RDONLY | O_CLOEXEC);
#ifdef M_MMAP_THRESHOLD
    /* Otherwise tables of up to 32 MiB leave gaps when they grow, which count for the limit. */
    mallopt(M_MMAP_THRESHOLD, (int)MIN(confine_memory_size() / 128, 32 << 20));
    mallopt(M_TRIM_THRESHOLD, (int)MIN(confine_memory_size() / 64, 64 << 20));
#endif
}

uint64_t memory_watch_used(void)
{
    char text[32] = "";
    if (pread(sizes_file, text, sizeof text - 1, 0) <= 0) {
        return 0;
    }
    return g_ascii_strtoull(text, NULL, 10) * (uint64_t)sysconf(_SC_PAGESIZE);
}

bool memory_watch_look(memory_watch *m)
{
    if (!confine_memory_is_limited()) {
        return false;
    }
    uint64_t used = memory_watch_used();
    if (m->used > 0 && used > m->used) {
        m->largest_growth = MAX(m->largest_growth, used - m->used);
    }
    if (used != m->used || used == 0) {
        m->is_full |= confine_memory_is_scarce() ||
                      !confine_memory_has_room(4 * m->largest_growth + confine_memory_size() / 32);
    }
    m->used = used;
    return m->is_full;
}

static void begin(void *self, const scenario *s, const world *w, uint64_t seed)
{
    (void)seed;
    *(memory_watch *)self = (memory_watch){.used = memory_watch_used(),
                                           .nodes = world_nodes(w),
                                           .processes = s->process_count + s->child_count,
                                           .stored_max = confine_memory_size() / 32};
}

/* For each record, a property can store a vector clock, and a page the body as text. Each process
 * can keep a copy of an indication, for p:await(). */
static void on_record(void *self, const world *w, const record *r)
{
    enum { LOOK_EVERY = 1 << 12, COPY_OVERHEAD = 100 /* bytes */, TEXT_PER_BYTE = 6 };
    memory_watch *m = self;
    m->stored += m->nodes * sizeof(uint64_t) + (uint64_t)r->size * TEXT_PER_BYTE;
    m->stored += r->kind == RECORD_INDICATION ? m->processes * (r->size + COPY_OVERHEAD) : 0;
    if (r->number % LOOK_EVERY != 0 && m->stored < m->stored_max) {
        return;
    }
    m->stored = 0;
    if (memory_watch_look(m)) {
        world_halt(w);
    }
}

static char *why_full(void *self)
{
    return ((const memory_watch *)self)->is_full ? g_strdup(memory_is_full) : NULL;
}

run_observer memory_watch_observer(memory_watch *m)
{
    return confine_memory_is_limited() ? (run_observer){m, begin, on_record, .why_full = why_full}
                                       : (run_observer){0};
}
