/*
 * Damage in the heaps of foreign modules: writes outside of a block, or to freed memory.
 *
 * malloc() and free() look at the block that they get (foreign/heap.h). With
 * world_check_all_writes(), the kernel looks at all blocks after each handler. So it knows which
 * handler has done it, and the address. If the run is then repeated with world_watch_write(), the
 * processor makes single steps in this handler, and a signal follows after each. The step that
 * changes the byte last is the wrong write, and the stack has the names of the functions.
 */
#include "kernel/internal.h"

#include "foreign/heap.h"
#include "foreign/window.h"

#include <stdatomic.h>
#include <stdio.h>

#if defined __x86_64__ && !defined __wasm__
enum { SINGLE_STEPS = 0x100 }; /* a flag of the processor */

static void set_single_steps(bool on)
{
    uint64_t flags = __builtin_ia32_readeflags_u64() & ~(uint64_t)SINGLE_STEPS;
    __builtin_ia32_writeeflags_u64(flags | (on ? SINGLE_STEPS : 0));
}
#else /* then the failure has no names */
static void set_single_steps(bool on)
{
    (void)on;
}
#endif

static const volatile unsigned char *volatile watched; /* NULL: there are no single steps */
static unsigned char last_value;
static char writer[sizeof((module_failure *)NULL)->calls]; /* the functions of the last change */

void world_watch_write(world *w, const module_failure *write)
{
    ALWAYS(!w->g.started);
    w->watched_write = *write;
}

void heap_watch(world *w)
{
    const module_failure *f = &w->watched_write;
    if (w->cause == f->record && w->handler.node == f->node && module_name_calls) {
        watched = (const unsigned char *)(uintptr_t)f->address; /* heaps are always at one place */
        last_value = *watched;
        set_single_steps(true);
    }
}

void heap_watch_end(void)
{
    if (watched) {
        set_single_steps(false);
        atomic_signal_fence(memory_order_seq_cst); /* the last signal is about the line above */
        watched = NULL;
    }
}

bool module_steps(void)
{
    if (watched && *watched != last_value) {
        last_value = *watched;
        module_name_calls(writer, sizeof writer);
    }
    return watched != NULL;
}

/* ------------------------------------------------------------------------------------- checks */

static void report(world *w, const head *h, const unsigned char *at)
{
    char text[sizeof w->g.failure.text];
    if (!head_damage(h) && h->mark == USED) {
        snprintf(text, sizeof text,
                 "it wrote after the end of %zu bytes that it had allocated, to byte %td",
                 block_requested(h), at - block_memory(h));
    } else {
        snprintf(text, sizeof text, "it wrote %s",
                 !head_has_mark(h) ? "between two blocks of memory that it had allocated"
                 : h->mark != USED ? "to memory after free()"
                                   : "before the start of memory that it had allocated");
    }
    module_fail_later(w, MODULE_WRITE, text);
    module_failure *f = &w->g.failure;
    if (f->error == MODULE_WRITE && f->address == 0) {
        f->address = (uintptr_t)at;
        memcpy(f->calls, writer, sizeof writer);
        writer[0] = '\0';
    }
}

void heap_check(world *w, const unsigned char *begin)
{
    const heap *all = (const heap *)(const void *)begin;
    for (size_t at = heap_first(); at < all->used;) {
        const head *h = (const head *)(const void *)(begin + at);
        const unsigned char *damage = head_damage(h) ? head_damage(h) : block_damage(h);
        if (damage) {
            report(w, h, damage);
            return;
        }
        at += block_extent(h);
    }
}
