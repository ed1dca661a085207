/*
 * Foreign modules: C libraries that know nothing of dasim.
 *
 * Such a library keeps pointers in its memory, and has static variables. Everything that it has on
 * a node is in the state of its component, which begins with what the module itself declares:
 *
 *   | state of the module | its static variables | its heap |
 *
 * So a crash clears it, and images, hashes and searches contain it, as they do for other modules.
 *
 * - The heap is used where it is. Its pointers stay true because the blocks of a world are always
 *   at the same addresses while its handlers run. If there are two such worlds, they take turns.
 * - The code of the library finds its variables at one address. So they are copied there before
 *   each handler, and back after it. Many libraries have large buffers that they never use. So only
 *   those pages are copied that a handler has written to: all are read-only until then.
 */
#define _GNU_SOURCE /* dl_iterate_phdr() */
#include "kernel/handler.h"

#include "foreign/heap.h"
#include "foreign/window.h"

#ifndef __wasm__
#include <errno.h>
#include <link.h>
#include <sys/mman.h>

enum { HEAP_USUAL = 1 << 20, PAGE = 4096 /* or a part of one, on machines with larger pages */ };

enum { GAP_BYTE = 0xA5, GAP_CHECKED = 256 /* bytes, unless the world `checks_all` */ };

/* Addresses of variables, within one page. */
typedef struct variable_part {
    uint32_t offset, size;
} variable_part;

typedef struct foreign_module {
    dasim_algorithm algorithm; /* with the handlers of this file; the world has a pointer to it */
    const dasim_algorithm *own;
    unsigned char *variables, *first; /* where they are; their first values */
    size_t variables_size, heap_size;
    unsigned char *gap; /* the end of the last variable; GAP_BYTE fills the rest of its page */
    uintptr_t after_variables; /* the end of their last page; nobody may use what follows */
    variable_part *written;    /* the parts that are copied */
    uint32_t written_count;
    struct foreign_module *next;
} foreign_module;

bool module_writes_are_caught;
static foreign_module *modules; /* modules are never unloaded */
static world *in_place;         /* the world whose blocks are at the fixed addresses */

/* --------------------------------------------------------------------------------- worlds */

static void move_blocks(world *w, bool to_place)
{
    uintptr_t first = to_place ? (uintptr_t)FOREIGN_WINDOW : 0;
    uintptr_t distance = to_place ? FOREIGN_DISTANCE : 0;
    unsigned char *view = (unsigned char *)w->view - w->input_max;
    w->nodes = block_move(w->nodes, nodes_bytes(w), first + distance);
    w->stable = block_move(w->stable, stable_bytes(w), first + 2 * distance);
    view = block_move(view, w->input_max + sizeof *w->view, first + 3 * distance);
    w->view = (module_view *)(void *)(view + w->input_max);
}

void foreign_leave_place(world *w)
{
    if (in_place == w) {
        in_place = NULL;
        move_blocks(w, false);
    }
}

void foreign_take_place(world *w)
{
    if (in_place == w || w->nodes == NULL) { /* or it has no blocks yet */
        return;
    }
    if (in_place) {
        foreign_leave_place(in_place);
    }
    view_reserve(w, ARGUMENT_MAX); /* it never has to grow, because modules keep `self` */
    move_blocks(w, true);
    in_place = w;
}

/* ------------------------------------------------------------------------------ variables */

static uintptr_t page_of(const void *address)
{
    return (uintptr_t)address / PAGE * PAGE;
}

#ifdef DASIM_INSTRUMENTED /* the search for leaks reads all variables */
enum { PROT_AFTER_VARIABLES = PROT_READ };
#else
enum { PROT_AFTER_VARIABLES = PROT_NONE };
#endif

/* Takes away the pages after the variables of a module, and returns their address. */
static uintptr_t protect_end(uintptr_t end)
{
    uintptr_t from, size = PAGE; /* of a page of this machine, if mprotect() accepts the address */
    do {
        ALWAYS(size < FOREIGN_AFTER_VARIABLES);
        from = (end - FOREIGN_AFTER_VARIABLES + size - 1) / size * size;
        size *= 2;
    } while (mprotect((void *)from, end - from, PROT_AFTER_VARIABLES) != 0);
    return from;
}

/* Finds the variables of the module that contains m->own: what is writable after loading. */
static int find_variables(struct dl_phdr_info *info, size_t size, void *module)
{
    foreign_module *m = module;
    uintptr_t begin = 0, end = 0, protected_end = 0, wanted = (uintptr_t)m->own - info->dlpi_addr;
    bool found = false;
    (void)size;
    for (const ElfW(Phdr) *s = info->dlpi_phdr; s < info->dlpi_phdr + info->dlpi_phnum; s++) {
        if (s->p_type == PT_GNU_RELRO) {
            protected_end = s->p_vaddr + s->p_memsz;
        } else if (s->p_type == PT_LOAD) {
            found |= wanted >= s->p_vaddr && wanted < s->p_vaddr + s->p_memsz;
            begin = s->p_flags & PF_W ? s->p_vaddr : begin;
            end = s->p_flags & PF_W ? s->p_vaddr + s->p_memsz : end;
        }
    }
    begin = begin > protected_end ? begin : protected_end;
    if (found) {
        begin += info->dlpi_addr;
        m->after_variables = protect_end(info->dlpi_addr + end);
        m->gap = (unsigned char *)(info->dlpi_addr + end - FOREIGN_AFTER_VARIABLES);
        memset(m->gap, GAP_BYTE, m->after_variables - (uintptr_t)m->gap);
        m->variables = (unsigned char *)begin;
        m->variables_size = m->after_variables - begin;
    }
    return found;
}

/* From now on, the variables in the page of `address` are copied. */
static void add_written(foreign_module *m, uintptr_t page)
{
    uintptr_t begin = (uintptr_t)m->variables, end = begin + m->variables_size;
    uintptr_t from = page > begin ? page : begin, to = page + PAGE < end ? page + PAGE : end;
    m->written[m->written_count++] =
        (variable_part){(uint32_t)(from - begin), (uint32_t)(to - from)};
}

/* The pages of the module can be written when it needs them, or now, if nobody catches the signal.
 * */
static void watch_variables(foreign_module *m)
{
    uintptr_t page = page_of(m->variables), end = (uintptr_t)m->variables + m->variables_size;
    m->written = kernel_allocate((m->variables_size / PAGE + 2) * sizeof *m->written);
    if (module_writes_are_caught && mprotect((void *)page, end - page, PROT_READ) == 0) {
        return;
    }
    for (; page < end; page += PAGE) {
        add_written(m, page);
    }
}

bool foreign_is_after_variables(const void *address)
{
    for (const foreign_module *m = modules; m; m = m->next) {
        if ((uintptr_t)address - m->after_variables < FOREIGN_AFTER_VARIABLES) {
            return true;
        }
    }
    return false;
}

static bool is_written(const foreign_module *m, uintptr_t page)
{
    for (uint32_t i = 0; i < m->written_count; i++) {
        if (page_of(m->variables + m->written[i].offset) == page) {
            return true;
        }
    }
    return false;
}

/* An access that fails on a page that can be written is a jump into the variables. */
bool module_needs_page(const void *address)
{
    uintptr_t page = page_of(address);
    for (foreign_module *m = modules; m; m = m->next) {
        if (page >= page_of(m->variables) && page < (uintptr_t)m->variables + m->variables_size &&
            !is_written(m, page) && mprotect((void *)page, PAGE, PROT_READ | PROT_WRITE) == 0) {
            add_written(m, page);
            return true;
        }
    }
    return false;
}

static void copy_variables(const foreign_module *m, unsigned char *to, const unsigned char *from)
{
    for (uint32_t i = 0; i < m->written_count; i++) {
        const variable_part *p = &m->written[i];
        memcpy(to + p->offset, from + p->offset, p->size);
    }
}

static size_t align16(size_t size)
{
    return (size + 15) & ~(size_t)15;
}

/* Where a node has its variables: at the same position in a page as those of the module. Otherwise
 * the copies can take five times as long, because processors compare only the last bits of
 * addresses to find out whether a load needs the result of an earlier store. */
static unsigned char *variables_of(const foreign_module *m, unsigned char *memory)
{
    unsigned char *last = memory - align16(m->variables_size);
    return last - ((uintptr_t)last - (uintptr_t)m->variables) % PAGE;
}

/* The monotonic clock has no steps. As on a real machine, its origin is different for each node and
 * incarnation: libraries must not compare such times, and some seed random numbers with them. */
static uint64_t ahead_of_monotonic(const handler *h)
{
    const uint64_t day = UINT64_C(86400) * 1000000000;
    bool has_steps = running->clocks && !has_monotonic_clock(running, h->component);
    uint64_t steps = has_steps ? (uint64_t)running->clocks[h->node].stepped : 0;
    return steps - choose(running, PURPOSE_UPTIME, h->node, h->core->incarnation, day);
}

/* Prepares the node that runs for its module. At a start, the variables have their first values. */
static const foreign_module *enter(dasim_node *self, bool is_start)
{
    const handler *h = &running->handler;
    const foreign_module *m = (const void *)running->stack[h->component].algorithm;
    unsigned char *memory = h->state_end - m->heap_size;
    unsigned char *kept = variables_of(m, memory);
    if (is_start) {
        memcpy(kept, m->first, m->variables_size);
    }
    copy_variables(m, m->variables, kept);
    FOREIGN_WINDOW->self = self;
    FOREIGN_WINDOW->heap = memory;
    FOREIGN_WINDOW->heap_size = m->heap_size;
    FOREIGN_WINDOW->ahead = ahead_of_monotonic(h);
    if (UNLIKELY(running->watched_write.address)) {
        heap_watch(running);
    }
    errno = ((const heap *)(const void *)memory)->error;
    return m;
}

/* What a handler has printed without a newline. */
void foreign_end_line(world *w)
{
    foreign_window *f = FOREIGN_WINDOW;
    const handler *h = &w->handler;
    if (f->line_size > 0 && !h->crashes && h->function != ACCEPTS) {
        note_avoid_disk(f->line, f->line_size);
        emit(w, RECORD_NOTE, h->component, h->node, NOBODY, NOBODY, w->cause, f->line,
             (uint32_t)f->line_size, REASON_NONE);
    }
    f->line_size = 0;
}

static void check_gap(const foreign_module *m)
{
    size_t size = m->after_variables - (uintptr_t)m->gap;
    size = size > GAP_CHECKED && !running->checks_all ? GAP_CHECKED : size;
    if (size > 0 && (m->gap[0] != GAP_BYTE || memcmp(m->gap, m->gap + 1, size - 1) != 0)) {
        dasim_leave(FOREIGN_WINDOW->self, "it wrote after the end of its static variables; is an "
                                          "index too large for a static array?");
    }
}

static void leave(const foreign_module *m)
{
    check_gap(m);
    ((heap *)(void *)FOREIGN_WINDOW->heap)->error = errno;
    running->handler.in_module = false;
    if (UNLIKELY(running->handler.checks == CHECKS_FULL)) {
        guard_check_kernel_data(running);
    }
    foreign_end_line(running);
    handler_continue(&running->handler);
    if (UNLIKELY(running->checks_all)) {
        heap_watch_end();
        heap_check(running, FOREIGN_WINDOW->heap);
    }
    copy_variables(m, variables_of(m, FOREIGN_WINDOW->heap), m->variables);
    FOREIGN_WINDOW->self = NULL;
}

/* ------------------------------------------------------------------------------- handlers */

static void on_boot(dasim_node *self, bool recovering)
{
    const foreign_module *m = enter(self, true);
    if (m->own->on_boot) {
        m->own->on_boot(self, recovering);
    }
    leave(m);
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    const foreign_module *m = enter(self, false);
    m->own->on_request(self, op, arg, size);
    leave(m);
}

static void on_indication(dasim_node *self, uint32_t from, uint32_t op, const void *arg,
                          size_t size)
{
    const foreign_module *m = enter(self, false);
    m->own->on_indication(self, from, op, arg, size);
    leave(m);
}

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    const foreign_module *m = enter(self, false);
    m->own->on_message(self, message);
    leave(m);
}

static void on_timer(dasim_node *self, uint32_t timer)
{
    const foreign_module *m = enter(self, false);
    m->own->on_timer(self, timer);
    leave(m);
}

static bool accepts(dasim_node *self, const dasim_envelope *message)
{
    const foreign_module *m = enter(self, false);
    bool result = m->own->accepts(self, message);
    leave(m);
    return result;
}

static foreign_module *module_new(const dasim_algorithm *a)
{
    foreign_module *m = kernel_allocate(sizeof *m);
    m->own = a;
    m->algorithm = *a;
    m->algorithm.on_boot = on_boot;
    m->algorithm.on_request = a->on_request ? on_request : NULL;
    m->algorithm.on_indication = a->on_indication ? on_indication : NULL;
    m->algorithm.on_message = a->on_message ? on_message : NULL;
    m->algorithm.on_timer = a->on_timer ? on_timer : NULL;
    m->algorithm.accepts = a->accepts ? accepts : NULL;
    m->heap_size = align16(a->heap_size > 0 ? a->heap_size : HEAP_USUAL);
    m->heap_size = m->heap_size > heap_first() ? m->heap_size : heap_first(); /* for its lists */
    ALWAYS(dl_iterate_phdr(find_variables, m));
    m->first = kernel_allocate(m->variables_size);
    memcpy(m->first, m->variables, m->variables_size);
    watch_variables(m);
    m->next = modules;
    modules = m;
    return m;
}

static const foreign_module *module_of(const dasim_algorithm *a)
{
    const foreign_module *m = modules;
    while (m && m->own != a) {
        m = m->next;
    }
    return m ? m : module_new(a);
}

const dasim_algorithm *foreign_algorithm(const dasim_algorithm *a)
{
    if (modules == NULL) {
        void *window = mmap(FOREIGN_WINDOW, sizeof *FOREIGN_WINDOW, PROT_READ | PROT_WRITE,
                            MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
        ALWAYS(window == FOREIGN_WINDOW);
    }
    return &module_of(a)->algorithm;
}

size_t foreign_bytes(const dasim_algorithm *a)
{
    const foreign_module *m = (const void *)a;
    return align16(m->variables_size) + PAGE + m->heap_size;
}

#else /* a page has no foreign modules */

const dasim_algorithm *foreign_algorithm(const dasim_algorithm *a)
{
    return a;
}

size_t foreign_bytes(const dasim_algorithm *a)
{
    (void)a;
    return 0;
}

void foreign_take_place(world *w)
{
    (void)w;
}

void foreign_end_line(world *w)
{
    (void)w;
}

bool foreign_is_after_variables(const void *address)
{
    (void)address;
    return false;
}

bool module_needs_page(const void *address)
{
    (void)address;
    return false;
}

void foreign_leave_place(world *w)
{
    (void)w;
}
#endif
