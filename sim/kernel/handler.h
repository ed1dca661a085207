/*
 * What happens before and after each handler of a module: the memory that it receives, and the
 * checks of what it has written. Only sim/kernel includes this.
 */
#ifndef DASIM_KERNEL_HANDLER_H
#define DASIM_KERNEL_HANDLER_H

#include "kernel/internal.h"

/* ----------------------------------------------------------------------------- guards */

/* Bytes after each state and stable storage, which have the pattern; bytes before the first. */
enum { GUARD_AFTER = READABLE_AFTER_STATE, GUARD_BEFORE = 16, GUARD_PATTERN = 0xA5 };
enum { NEAR_BYTES = 8192 }; /* before and after a block: a full check finds writes there */

/* 16 bytes at any address: the compiler uses one instruction for them. */
typedef uint64_t guard_words __attribute__((vector_size(16), aligned(1), may_alias));

static inline void guard_set(unsigned char *end)
{
    const uint64_t pattern = UINT64_C(0x0101010101010101) * GUARD_PATTERN;
    guard_words *words = (guard_words *)(void *)end;
    words[0] = words[1] = words[2] = words[3] = (guard_words){pattern, pattern};
}

static inline bool guard_holds(const unsigned char *end)
{
    const uint64_t pattern = UINT64_C(0x0101010101010101) * GUARD_PATTERN;
    const guard_words *found = (const guard_words *)(const void *)end;
    guard_words changed =
        (found[0] ^ pattern) | (found[1] ^ pattern) | (found[2] ^ pattern) | (found[3] ^ pattern);
    return (changed[0] | changed[1]) == 0;
}

void guard_remember(world *w, const void *input, size_t size); /* before a full check */
bool guard_is_intact(const world *w);                          /* the full check, afterwards */
/* What a module has done that used an address near the blocks of the nodes; NULL: it is not. */
const char *guard_explain_address(const world *w, const void *address);
void view_reserve(world *w, size_t input); /* makes `view`, with room for an input of this size */
void guard_report(world *w);   /* the handler has written to wrong memory: the run ends */
void params_protect(world *w); /* copies the parameters of w->config to constant memory */
void guards_free(world *w);

/* ---------------------------------------------------------------------------- padding */

#define NO_PADDING UINT32_MAX /* ends each list */

/* A form for each entry of the list, which can be NULL, and an empty one after them. */
body_form *forms_new(const dasim_message *list, uint32_t nodes, uint32_t resources);
void forms_free(body_form *forms); /* NULL is allowed */

/* The offset of the first byte of padding that is not 0, or NO_PADDING. */
static inline uint32_t padding_used(const body_form *form, const void *body, size_t size)
{
    const unsigned char *bytes = body;
    for (const uint32_t *offset = form->padding; *offset < size; offset++) {
        if (UNLIKELY(bytes[*offset] != 0)) {
            return *offset;
        }
    }
    return NO_PADDING;
}

/* -------------------------------------------------------------------------- handlers */

/* The world inside of modules_run(). NULL: no function of a module can be running. */
extern world *running;

/* The module has changed flags of the processor. Restores them; the run ends. */
void module_restore_processor(world *w);

/* The node has crashed within its handler (world_crash_in_broadcast), which has now returned. */
void handler_crash(world *w);
/* The same as soon as no indication of the node is pending. */
void crash_after_indications(world *w, uint32_t node);

/* `self` has these addresses for what the component has not declared. No process has memory there
 * (in a page, NULL has the same purpose). So the component crashes if it uses them, and the report
 * can say what it has used. */
#ifdef __wasm__
#define UNDECLARED(address) NULL
#else
#define UNDECLARED(address) ((void *)(uintptr_t)(address))
#endif
#define UNDECLARED_PARAMS UNDECLARED(0x10000)
#define UNDECLARED_STABLE UNDECLARED(0x40000)
#define UNDECLARED_STATE UNDECLARED(0x100000)
#define UNDECLARED_END UNDECLARED(0x400000)

/* Modules cannot assign to these members of a dasim_node. */
static inline void set_for_module(const uint32_t *member, uint32_t value)
{
    *(uint32_t *)(uintptr_t)member = value;
}

/* Copies a body or an argument to the memory that handlers can read, and returns its address. It is
 * valid until the next event or call. The first `least` bytes are always copied: a constant number
 * is faster. */
static ALWAYS_INLINE const void *input_set(world *w, const void *bytes, size_t size, size_t least)
{
    unsigned char *end = (unsigned char *)w->view;
    return LIKELY(size <= least) ? memcpy(end - least, bytes, least)
                                 : memcpy(end - (size + 15) / 16 * 16, bytes, size);
}

/* Before each call of a handler of a component. `input`: the body or argument of the handler. These
 * two functions are inline because they are a part of every event. */
static ALWAYS_INLINE void handler_begin(world *w, core *c, uint32_t node, uint32_t component,
                                        module_function function, const void *input, size_t size)
{
    handler *h = &w->handler;
    const component_info *l = h->info = &w->stack[component];
    unsigned char *state = (unsigned char *)c + l->state_offset;
    unsigned char *state_end = state + l->state_size, *stable_end = NULL;
    dasim_node *self = memcpy(&w->view->self, &l->self, sizeof *self);
    set_for_module(&self->id, node);
    if (LIKELY(state_end != state)) {
        self->state = state;
    }
    if (l->stable_size > 0) {
        self->stable = w->stable + (size_t)node * w->stable_stride + l->stable_offset;
        stable_end = (unsigned char *)self->stable + l->stable_size;
        guard_set(stable_end);
    }
    h->state_end = state_end;
    h->stable_end = stable_end;
    h->core = c;
    h->node = node;
    h->component = component;
    h->sends_left = c->crash_after - 1;
    h->calls_left = w->calls_max;
    h->function = function;
    h->input_size = size;
    h->is_fully_checked = false;
    guard_set(state_end);
    if (UNLIKELY(w->g.unchecked-- == 0)) {
        guard_remember(w, input, size);
    }
    h->in_module = true;
}

/* After it. */
static ALWAYS_INLINE void handler_end(world *w)
{
    handler *h = &w->handler;
    if (UNLIKELY((processor_flags() | (processor_rounding() ^ w->rounding)) != 0)) {
        module_restore_processor(w);
    }
    h->in_module = false;
    if (UNLIKELY(!guard_holds(h->state_end) || (h->stable_end && !guard_holds(h->stable_end)) ||
                 (h->is_fully_checked && !guard_is_intact(w)))) {
        guard_report(w);
    }
    if (UNLIKELY(h->crashes)) {
        handler_crash(w);
    }
}

#endif
