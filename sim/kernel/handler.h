/*
 * What happens before and after each handler of a module: the memory that it receives, and the
 * checks of what it has written. Only sim/kernel includes this.
 */
#ifndef DASIM_KERNEL_HANDLER_H
#define DASIM_KERNEL_HANDLER_H

#include "kernel/internal.h"

/* ----------------------------------------------------------------------------- guards */

/* Bytes after each state and stable storage, which have the pattern; bytes before the first.
 * With 64 bytes after a state, a run of short handlers took 4 % longer; the aim is 3 %. */
enum { GUARD_AFTER = 32, GUARD_BEFORE = 16, GUARD_PATTERN = 0xA5 };
/* `make bench` also builds the kernel without guards, to measure what they cost. */
#ifdef DASIM_UNGUARDED
enum { HAS_GUARDS = false };
#else
enum { HAS_GUARDS = true };
#endif
enum { NEAR_BYTES = 8192 }; /* before and after a block: a full check finds writes there */

/* Eight bytes at any address. With vectors instead, a run of short handlers took 1 % longer;
 * `volatile` keeps the compiler from using them. */
typedef volatile uint64_t guard_word __attribute__((aligned(1), may_alias));
#define GUARD_WORD (UINT64_C(0x0101010101010101) * GUARD_PATTERN)

static inline void guard_set(unsigned char *end)
{
    guard_word *words = (guard_word *)(void *)end;
    words[0] = GUARD_WORD;
    words[1] = GUARD_WORD;
    words[2] = GUARD_WORD;
    words[3] = GUARD_WORD;
}

static inline bool guard_holds(const unsigned char *end)
{
    const guard_word *words = (const guard_word *)(const void *)end;
    return LIKELY(words[0] == GUARD_WORD) && LIKELY(words[1] == GUARD_WORD) &&
           LIKELY(words[2] == GUARD_WORD) && LIKELY(words[3] == GUARD_WORD);
}

/* The guard bytes after the stable storage of a component; NULL: it has none. */
static inline unsigned char *stable_end_of(const world *w, uint32_t node, const component_info *l)
{
    size_t end = (size_t)node * w->stable_stride + l->stable_offset + l->stable_size;
    return l->stable_size > 0 ? w->stable + end : NULL;
}

/* Of the handlers that have no full check. */
static inline handler_checks usual_checks(const world *w)
{
    return w->has_foreign ? CHECKS_PROCESSOR : CHECKS_NONE;
}

/* Unused bytes of the stack between the kernel's variables and those of a handler. With more than a
 * page, some compilers would touch each page. */
enum { STACK_GAP = 2048 };

/* Declares the gap; it exists until the end of the block. The compiler must not know its size: only
 * then is it below all other variables of the function. */
#define DECLARE_STACK_GAP(name)                                                                    \
    size_t name##_size = HAS_GUARDS ? STACK_GAP : 1;                                               \
    if (HAS_GUARDS) {                                                                              \
        __asm__("" : "+r"(name##_size));                                                           \
    }                                                                                              \
    unsigned char name[name##_size]

/* Before a full check. */
void guard_remember(world *w, unsigned char *gap, const void *input, size_t size);
void guard_check(world *w); /* a finding ends the run */
/* In a full check, before and after a function of dasim.h, which can change the data that the
 * kernel has about the node. */
void guard_check_kernel_data(world *w);
void guard_remember_kernel_data(world *w);
/* What a module has done that used an address near the blocks of the nodes; NULL: it is not. */
const char *guard_explain_address(const world *w, const void *address);
extern const char guard_changed_self[];    /* the words for a write to `self` */
void view_reserve(world *w, size_t input); /* makes `view`, with room for an input of this size */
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

/* If a module has changed flags of the processor, restores them; the run then ends. */
void module_check_processor(world *w);
/* False if a handler that had no check of the processor can have changed its flags. */
bool guard_has_checked_processor(const world *w);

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
#define UNDECLARED_PARAMS UNDECLARED(NEAR_NULL)
#define UNDECLARED_STABLE UNDECLARED(0x210000)
#define UNDECLARED_STATE UNDECLARED(0x280000)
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

/* Before each call of a handler of a component. `input`: the body or argument of the handler. `gap`
 * must exist until handler_end(). These two functions are inline because they are a part of every
 * event. */
static ALWAYS_INLINE void handler_begin(world *w, unsigned char *gap, core *c, uint32_t node,
                                        uint32_t component, module_function function,
                                        const void *input, size_t size)
{
    handler *h = &w->handler;
    const component_info *l = h->info = &w->stack[component];
    unsigned char *state = (unsigned char *)c + l->state_offset;
    unsigned char *state_end = state + l->state_size;
    dasim_node *self = memcpy(&w->view->self, &l->self, sizeof *self);
    set_for_module(&self->id, node);
    if (LIKELY(state_end != state)) {
        self->state = state;
    }
    if (l->stable_size > 0) {
        self->stable = w->stable + (size_t)node * w->stable_stride + l->stable_offset;
    }
    h->state_end = state_end;
    h->core = c;
    h->node = node;
    h->component = component;
    h->sends_left = c->crash_after - 1;
    h->calls_left = w->calls_max;
    h->function = function;
    h->input_size = size;
    if (HAS_GUARDS) {
        guard_set(state_end);
        if (UNLIKELY((int32_t)--w->g.unchecked < 0)) {
            guard_remember(w, gap, input, size);
        }
    }
    h->in_module = true;
}

/* After the kernel has changed the world for the running handler. */
static ALWAYS_INLINE void handler_continue(handler *h)
{
    if (UNLIKELY(h->checks == CHECKS_FULL)) {
        guard_remember_kernel_data(h->world);
    }
    h->in_module = true;
}

/* After the handler. */
static ALWAYS_INLINE void handler_end(world *w)
{
    handler *h = &w->handler;
    h->in_module = false;
    if (HAS_GUARDS && UNLIKELY(h->checks != CHECKS_NONE || !guard_holds(h->state_end))) {
        guard_check(w);
    }
    if (UNLIKELY(h->crashes)) {
        handler_crash(w);
    }
}

#endif
