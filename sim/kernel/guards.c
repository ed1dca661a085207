/*
 * Finds out whether a module changes memory that is not its own, or that it may only read.
 *
 * - The blocks of all nodes lie between pages that cannot be used (blocks.c): a write far outside
 *   crashes.
 * - Before each handler, the bytes after the state of the component get a pattern. If it has
 *   changed afterwards, the handler has written there. These bytes are next to data that the
 *   handler uses anyway, so this costs little.
 * - A full check copies the memory of the neighbours and the input of the handler before it, and
 *   compares them afterwards; it also looks at a pattern after the stable storage, and at the state
 *   after `accepts`. The first handlers of a run have it, then fewer and fewer, down to one of
 *   SKIPPED_MAX: a handler that makes a mistake often makes it soon. With world_check_all_writes(),
 *   and in a search through all runs, all have it.
 * - A write past a local variable of a handler would change the variables of the kernel. So unused
 *   bytes of the stack lie between them, and a full check compares these bytes, too.
 * - The next input takes the place of this one. So world_check_all_writes() also searches the state
 *   and the stable storage for pointers to it.
 * - The timers and counters of a node are before its state. The kernel changes them if the handler
 *   calls it, so a full check compares them before each such call and copies them again after it.
 * - GUARD_BEFORE unused bytes lie directly before each state, and more before the memory of node 0.
 *   They are zero. To look at them after each handler would cost too much, so world_check_gaps()
 *   does it at the end of a run.
 * - To read the flags of the processor (base/processor.h) costs 5 % of a short handler. So this is
 *   a part of the full check. Only C libraries under test have it after each handler: they can call
 *   fesetround(). A last check follows when the kernel returns to its caller.
 */
#include "kernel/handler.h"
#include "kernel/steps.h"

#include <inttypes.h>
#include <stdio.h>

enum { CHECKED_FIRST = 32, CHECKED_OFTEN = 64, SKIPPED_MAX = 65520 };
enum { BELOW_MAX = 65536 /* checked bytes of the components below; they can have large heaps */ };
enum { SEARCHED_MAX = 65536 /* bytes of a state in which a kept pointer is found */ };
enum { SEARCH_BEFORE = 512 /* bytes before node 0 that a search checks after each handler */ };
enum { INPUT_USUAL = 4096 };

/* ------------------------------------------------------------------------------ module_view */

static void view_free(world *w)
{
    if (w->view) {
        block_free((unsigned char *)w->view - w->input_max, w->input_max + sizeof *w->view);
    }
}

void view_reserve(world *w, size_t input)
{
    if (w->view == NULL || input > w->input_max) {
        size_t least = w->view ? 2 * w->input_max : INPUT_USUAL;
        view_free(w);
        w->input_max = (input > least ? input + 15 : least) / 16 * 16;
        unsigned char *block = block_new(w->input_max + sizeof *w->view);
        w->view = (module_view *)(void *)(block + w->input_max);
    }
}

static uint32_t param_count(const dasim_algorithm *a)
{
    uint32_t count = 0;
    while (a->params && a->params[count].name) {
        count++;
    }
    return count;
}

/* state_size() and similar functions have no `self`. */
static bool has_self(const world *w)
{
    return w->handler.function <= ACCEPTS;
}

/* What a component has used without declaring it; NULL: none of this. */
static const char *explain_undeclared(const world *w, const char *address)
{
    if (address < (const char *)UNDECLARED_PARAMS || address >= (const char *)UNDECLARED_END) {
        return NULL;
    }
    const dasim_algorithm *a = w->config.stack[w->handler.component].algorithm;
    if (!has_self(w) || address < (const char *)UNDECLARED_STABLE) {
        return a->params
                   ? "it used a parameter, but entry 0 of .params is empty, which ends the list"
               : has_self(w) ? "it used self->params, but there are no .params"
                             : "it used config->params, but there are no .params";
    }
    if (address < (const char *)UNDECLARED_STATE) {
        return a->stable_size ? "it used self->stable, but stable_size() has returned 0"
                              : "it used self->stable, but there is no .stable_size";
    }
    return a->state_size ? "it used self->state, but state_size() has returned 0"
                         : "it used self->state, but there is no .state_size";
}

/* Did the component read after the end of memory that it may only read? */
static const char *explain_constant(const world *w, const void *address)
{
    const component_config *c = &w->config.stack[w->handler.component];
    size_t size = param_count(c->algorithm) * sizeof *c->params;
    if (block_is_near((const unsigned char *)c->params, size, address) &&
        (const char *)address >= (const char *)c->params + size) {
        return has_self(w) ? "it used an address after the end of self->params; does .params have "
                             "all of them?"
                           : "it used an address after the end of config->params; does .params "
                             "have all of them?";
    }
    size = w->neighbours ? neighbours_bytes(w) : 0;
    if (block_is_near((const unsigned char *)w->neighbours, size, address) &&
        (const char *)address >= (const char *)w->neighbours + size) {
        return "it used an address after the end of the list of dasim_neighbours()";
    }
    return NULL;
}

/* Is it the element UINT32_MAX of an array in the block? This is the index -1 in unsigned
 * arithmetic. The element lies gigabytes away, far beyond the pages that protect the block. */
static bool is_element_minus_one(const unsigned char *block, size_t size, const void *address)
{
    /* The blocks of foreign modules are so large that an address in a library could fit by chance.
     * But they have fixed addresses, from which libraries are further away than this. */
    enum { ELEMENT_SIZE_MAX = 4096 };
    uint64_t first = (uintptr_t)block, at = (uintptr_t)address;
    return at >= first + UINT32_MAX && (at - first) / UINT32_MAX <= ELEMENT_SIZE_MAX &&
           (at - first) % UINT32_MAX < size;
}

static const char *explain_minus_one(const world *w, const void *address)
{
    if (is_element_minus_one(w->nodes, nodes_bytes(w), address)) {
        return "it used an address far outside of its state; is an index -1 or DASIM_NO_NODE?";
    }
    if (is_element_minus_one(w->stable, stable_bytes(w), address)) {
        return "it used an address far outside of its stable storage; is an index -1 or "
               "DASIM_NO_NODE?";
    }
    return NULL;
}

const char *guard_explain_address(const world *w, const void *address)
{
    static char text[128];
    const component_info *l = &w->stack[w->handler.component];
    if (block_is_near(w->nodes, nodes_bytes(w), address)) {
        if (l->algorithm->foreign) { /* its `state_size` includes the heap */
            return "it used an address far outside of its state, its variables and its heap";
        }
        snprintf(text, sizeof text,
                 "it used an address far outside of its state; state_size is %" PRIu32 " bytes",
                 l->state_size);
        return text;
    }
    if (block_is_near(w->stable, stable_bytes(w), address)) {
        snprintf(text, sizeof text,
                 "it used an address far outside of its stable storage; stable_size is %" PRIu32
                 " bytes",
                 l->stable_size);
        return text;
    }
    if (w->view && block_is_near((unsigned char *)w->view, sizeof *w->view, address)) {
        return "it used an address outside of `self`, of the message or of the argument";
    }
    if (foreign_is_after_variables(address)) {
        return "it used an address after the end of its static variables; did it write past the "
               "end of a static array?";
    }
    const char *reason = explain_undeclared(w, address);
    reason = reason ? reason : explain_constant(w, address);
    return reason ? reason : explain_minus_one(w, address);
}

/* -------------------------------------------------------------------------------- full checks */

/* Not inline: if the compiler knew the maximum of `size`, it would copy with a slower instruction
 * than memcpy() does. */
__attribute__((noinline)) static void remember(guarded_bytes *g, const unsigned char *from,
                                               size_t size)
{
    if (size > g->capacity) {
        free(g->copy);
        g->copy = kernel_allocate(size);
        g->capacity = size;
    }
    g->from = from;
    g->size = size;
    if (size > 0) {
        memcpy(g->copy, from, size);
    }
}

/* Remembers what is near [begin, end), as `part` and the next one. The unused bytes before the
 * block would slow down short runs, so these leave them to world_check_gaps(). */
static void remember_near(world *w, guarded_part part, unsigned char *block, size_t size,
                          const unsigned char *begin, const unsigned char *end)
{
    guarded_bytes *before = &w->guarded[part];
    size_t first = (size_t)(begin - block), left = (size_t)(block + size - end);
    size_t unused = w->checks_all || steps_have_begun(w) ? block_unused_before(size) : 0;
    if (!w->checks_all && unused > 0) {
        unused = unused < SEARCH_BEFORE ? unused : SEARCH_BEFORE;
        memset(block - unused, 0, unused); /* a search repeats handlers, with the same writes */
    }
    first += unused;
    first = first < NEAR_BYTES ? first : NEAR_BYTES;
    remember(before, begin - first, first);
    remember(before + 1, end, left < NEAR_BYTES ? left : NEAR_BYTES);
}

/* The number of handlers without a full check that follow so many checks. */
static uint32_t skipped_after(uint32_t checks)
{
    uint64_t later = checks > CHECKED_FIRST ? checks - CHECKED_FIRST : 0;
    uint64_t skipped = later <= CHECKED_OFTEN ? later : later * later / CHECKED_OFTEN;
    return skipped < SKIPPED_MAX ? (uint32_t)skipped : SKIPPED_MAX;
}

void guard_remember_kernel_data(world *w)
{
    const size_t end = w->stack[0].state_offset - GUARD_BEFORE;
    const size_t size = end < NEAR_BYTES ? end : NEAR_BYTES;
    remember(&w->guarded[GUARDED_KERNEL_DATA], (unsigned char *)w->handler.core + end - size, size);
}

/* Looks at `size` unused bytes before `end`, and notes the first one that is not zero. `place` is
 * the position of `end`. */
static void look_at_gap(world *w, const unsigned char *end, size_t size, gap_write place)
{
    const unsigned char *at = end - size;
    if (size == 0 || w->g.gap_write.offset != 0 ||
        (*at == 0 && memcmp(at, at + 1, size - 1) == 0)) {
        return;
    }
    while (*at == 0) {
        at++;
    }
    place.offset -= (int32_t)(end - at);
    w->g.gap_write = place;
}

static void look_before_state(world *w, uint32_t node, uint32_t component)
{
    const unsigned char *state =
        (unsigned char *)core_of(w, node) + w->stack[component].state_offset;
    look_at_gap(w, state, GUARD_BEFORE, (gap_write){.node = node, .component = component});
}

/* An earlier handler without a full check can have written to the unused bytes around the state. If
 * this one wrote the same values again, the comparison would find nothing. */
static void clear_gaps(const handler *h)
{
    memset((unsigned char *)h->core + h->info->state_offset - GUARD_BEFORE, 0, GUARD_BEFORE);
    memset(h->state_end + GUARD_AFTER, 0, READABLE_AFTER_STATE - GUARD_AFTER);
}

void guard_remember(world *w, unsigned char *gap, const void *input, size_t size)
{
    const handler *h = &w->handler;
    const component_info *l = &w->stack[h->component];
    const unsigned char *node = (const unsigned char *)h->core;
    const uint32_t first = w->stack[0].state_offset - GUARD_BEFORE;
    w->g.unchecked = w->checks_all || steps_have_begun(w) ? 0 : skipped_after(w->g.fully_checked);
    w->g.fully_checked++;
    look_before_state(w, h->node, h->component);
    clear_gaps(h);
    remember(&w->guarded[GUARDED_STACK], memset(gap, GUARD_PATTERN, STACK_GAP), STACK_GAP);
    guard_remember_kernel_data(w);
    remember_near(w, GUARDED_BEFORE_NODE, w->nodes, nodes_bytes(w), node,
                  h->state_end + GUARD_AFTER);
    const uint32_t below = l->state_offset - first;
    const uint32_t size_below = w->checks_all || below < BELOW_MAX ? below : BELOW_MAX;
    remember(&w->guarded[GUARDED_COMPONENTS_BELOW], node + l->state_offset - size_below,
             size_below);
    const unsigned char *given = size > 0 ? input : (const unsigned char *)w->view;
    remember(&w->guarded[GUARDED_INPUT], given, (size_t)((unsigned char *)(w->view + 1) - given));
    if (w->stable_stride > 0) {
        const unsigned char *stable =
            w->stable + (size_t)h->node * w->stable_stride + l->stable_offset;
        remember_near(w, GUARDED_BEFORE_STABLE, w->stable, stable_bytes(w), stable,
                      stable + l->stable_size + (l->stable_size > 0 ? GUARD_AFTER : 0));
    }
    if (l->stable_size > 0) {
        guard_set(stable_end_of(w, h->node, l));
    }
    /* The state of a foreign module contains its heap, which can change in any call. */
    const bool only_looks = h->function == ACCEPTS && !l->algorithm->foreign;
    remember(&w->guarded[GUARDED_STATE], node + l->state_offset, only_looks ? l->state_size : 0);
    const size_t stable_size = only_looks ? l->stable_size : 0;
    remember(&w->guarded[GUARDED_STABLE],
             stable_size > 0 ? stable_end_of(w, h->node, l) - stable_size : NULL, stable_size);
    w->handler.checks = CHECKS_FULL;
}

/* The first byte that has changed, or NULL. */
static const unsigned char *changed_byte(const unsigned char *now, const unsigned char *before,
                                         size_t size)
{
    size_t i = 0;
    if (size == 0 || memcmp(now, before, size) == 0) {
        return NULL;
    }
    while (now[i] == before[i]) {
        i++;
    }
    return now + i;
}

bool guard_has_checked_processor(const world *w)
{
    return w->has_foreign || w->checks_all || steps_have_begun(w) ||
           (w->g.fully_checked <= CHECKED_FIRST && w->g.unchecked == 0);
}

/* ----------------------------------------------------------------------------------- reports */

/* The first wrong byte that the handler has written, and in which part; NULL: it is in none. */
static const unsigned char *find_write(const world *w, guarded_part *part)
{
    unsigned char pattern[GUARD_AFTER];
    const handler *h = &w->handler;
    memset(pattern, GUARD_PATTERN, sizeof pattern);
    *part = GUARDED_AFTER_STATE;
    const unsigned char *at = changed_byte(h->state_end, pattern, GUARD_AFTER);
    const unsigned char *stable_end = stable_end_of(w, h->node, h->info);
    if (at == NULL && stable_end && h->checks == CHECKS_FULL) {
        *part = GUARDED_AFTER_STABLE;
        at = changed_byte(stable_end, pattern, GUARD_AFTER);
    }
    for (int i = 0; i < GUARDED && at == NULL && h->checks == CHECKS_FULL; i++) {
        *part = (guarded_part)i;
        at = changed_byte(w->guarded[i].from, w->guarded[i].copy, w->guarded[i].size);
    }
    return at;
}

const char guard_changed_self[] =
    "it changed `self`, which it may only read; did it mean self->state?";

static void report_write(world *w, const unsigned char *at, guarded_part part)
{
    const component_info *l = &w->stack[w->handler.component];
    char text[sizeof w->g.failure.text];
    bool is_stable = part == GUARDED_BEFORE_STABLE || part == GUARDED_AFTER_STABLE;
    if (part == GUARDED_INPUT && at >= (const unsigned char *)&w->view->self) {
        snprintf(text, sizeof text, "%s", guard_changed_self);
    } else if (part == GUARDED_INPUT && at >= (const unsigned char *)&w->view->message) {
        snprintf(text, sizeof text, "it changed the envelope of a message, which it may only read");
    } else if (part == GUARDED_STATE || part == GUARDED_STABLE) {
        snprintf(text, sizeof text, "it changed its %s, but may only look at it",
                 part == GUARDED_STATE ? "state" : "stable storage");
    } else if (part == GUARDED_STACK) {
        snprintf(
            text, sizeof text,
            "it wrote outside of its local variables; is an index too large for a local array, "
            "or did it keep a pointer to a local variable?");
    } else if (part == GUARDED_INPUT) {
        snprintf(text, sizeof text,
                 "it changed the body of a message or an argument, which it may only read");
    } else if (l->algorithm->foreign && !is_stable) { /* its `state_size` includes the heap */
        snprintf(text, sizeof text, "it wrote outside of its state, its variables and its heap");
    } else {
        const unsigned char *begin =
            is_stable ? w->stable + (size_t)w->handler.node * w->stable_stride + l->stable_offset
                      : (const unsigned char *)w->handler.core + l->state_offset;
        snprintf(text, sizeof text, "it wrote %s of its %s, at byte %td; %s is %" PRIu32 " bytes",
                 at < begin ? "before the start" : "after the end",
                 is_stable ? "stable storage" : "state", at - begin,
                 is_stable ? "stable_size" : "state_size",
                 is_stable ? l->stable_size : l->state_size);
    }
    module_fail_later(w, MODULE_WRITE, text);
}

static void look_before_node_0(world *w)
{
    const uint32_t offset = w->stack[0].state_offset;
    if (offset <= NEAR_BYTES) { /* else its timers alone are larger */
        look_at_gap(w, w->nodes, block_unused_before(nodes_bytes(w)),
                    (gap_write){.offset = -(int32_t)offset});
    }
    for (uint32_t i = 0; i < w->config.stack_size; i++) {
        if (w->stack[i].stable_size > 0) {
            look_at_gap(w, w->stable + GUARD_BEFORE,
                        block_unused_before(stable_bytes(w)) + GUARD_BEFORE,
                        (gap_write){.component = i, .is_stable = true});
            return;
        }
    }
}

void world_check_gaps(world *w)
{
    if (!HAS_GUARDS || w->g.failed) {
        return;
    }
    for (uint32_t node = 0; node < w->node_count; node++) {
        for (uint32_t i = 0; i < w->config.stack_size; i++) {
            look_before_state(w, node, i);
        }
    }
    look_before_node_0(w);
    const gap_write *found = &w->g.gap_write;
    if (found->offset == 0) {
        return;
    }
    char text[sizeof w->g.failure.text];
    snprintf(text, sizeof text,
             "it wrote before the start of its %s, at byte %" PRId32
             ", unless that write came from another node or component; `dasim verify` names the "
             "handler",
             found->is_stable ? "stable storage" : "state", found->offset);
    w->handler.node = found->node;
    w->handler.component = found->component;
    w->handler.function = EARLIER_HANDLER;
    w->cause = 0; /* the record that was handled is unknown */
    module_fail_later(w, MODULE_WRITE, text);
}

/* The kernel needs these data to end the run, so they get their old values back. */
void guard_check_kernel_data(world *w)
{
    const guarded_bytes *g = &w->guarded[GUARDED_KERNEL_DATA];
    const unsigned char *at = changed_byte(g->from, g->copy, g->size);
    if (at) {
        memcpy((unsigned char *)(uintptr_t)g->from, g->copy, g->size);
        report_write(w, at, GUARDED_KERNEL_DATA);
        guard_remember_kernel_data(w);
    }
}

/* The memory at this address is valid only during the handler; NULL: it is no such address. */
static const char *temporary_memory_at(const world *w, uint64_t address)
{
    if (address >= (uintptr_t)w->guarded[GUARDED_INPUT].from &&
        address < (uintptr_t)&w->view->self) {
        return w->handler.function == ON_MESSAGE ? "the message" : "`arg`";
    }
    return address >= w->stack_end && address < (uintptr_t)module_stack() ? "a local variable"
                                                                          : NULL;
}

static void check_kept_in(world *w, const char *name, const unsigned char *block, size_t size)
{
    for (size_t at = 0; at + sizeof(uint64_t) <= size && at < SEARCHED_MAX;
         at += sizeof(uint64_t)) {
        uint64_t word;
        memcpy(&word, block + at, sizeof word);
        const char *target = temporary_memory_at(w, word);
        if (target) {
            char text[sizeof w->g.failure.text];
            snprintf(text, sizeof text,
                     "it kept a pointer to %s at byte %zu of its %s; the pointer is valid only "
                     "until the handler returns, so copy the values",
                     target, at, name);
            module_fail_later(w, MODULE_MISUSE, text);
            return;
        }
    }
}

/* A C library can leave pointers in its heap that it never uses again. And if addresses have only
 * 32 bits, usual numbers look like them. */
static void check_kept_pointers(world *w)
{
    const handler *h = &w->handler;
    const component_info *l = h->info;
    if (l->algorithm->foreign || sizeof(void *) < sizeof(uint64_t)) {
        return;
    }
    check_kept_in(w, "state", h->state_end - l->state_size, l->state_size);
    if (l->stable_size > 0) {
        check_kept_in(w, "stable storage", stable_end_of(w, h->node, l) - l->stable_size,
                      l->stable_size);
    }
}

void guard_check(world *w)
{
    guarded_part part;
    module_check_processor(w);
    if (w->handler.checks == CHECKS_FULL) {
        guard_check_kernel_data(w);
    }
    const unsigned char *at = w->handler.checks == CHECKS_FULL || !guard_holds(w->handler.state_end)
                                  ? find_write(w, &part)
                                  : NULL;
    if (at) {
        report_write(w, at, part);
    } else if (w->checks_all && w->handler.checks == CHECKS_FULL) {
        check_kept_pointers(w);
    }
    w->handler.checks = usual_checks(w);
}

void guards_free(world *w)
{
    for (int i = 0; i < GUARDED; i++) {
        free(w->guarded[i].copy);
    }
    for (uint32_t i = 0; w->has_constant_params && i < w->config.stack_size; i++) {
        const component_config *c = &w->config.stack[i];
        constant_free(c->params, param_count(c->algorithm) * sizeof *c->params);
    }
    view_free(w);
}

/* -------------------------------------------------------------------------------- parameters */

/* All nodes share the parameters, so a module cannot write to them. */
void params_protect(world *w)
{
    for (uint32_t i = 0; i < w->config.stack_size; i++) {
        component_config *c = &w->config.stack[i];
        size_t size = param_count(c->algorithm) * sizeof *c->params;
        c->params = size > 0 ? constant_new(c->params, size) : UNDECLARED_PARAMS;
    }
    w->has_constant_params = true;
}
