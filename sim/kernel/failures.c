/*
 * Failures of modules: which function of which module is running, and how it is left if it cannot
 * return.
 *
 * module_abandon() jumps from the function of the module to modules_run(), over everything that the
 * kernel and its drivers were doing. So the kernel must be in a consistent state while module code
 * runs: `in_module` is false as long as a function of dasim.h changes the world. After the jump the
 * world can only be read, not continued.
 *
 * A module can write to wrong addresses before it fails. So the data that this file needs are not
 * near any memory that a module receives: its `self` and its input are in a module_view, and unused
 * bytes of the stack are above its local variables.
 */
#include "kernel/handler.h"

#include "base/cut_text.h"
#include "base/exit_status.h"
#include "kernel/stack_barrier.h"

#include <inttypes.h>
#include <stdio.h>

#ifdef __wasm__
enum { STACK_UNUSED = 4096 }; /* the whole stack has only 1 MiB */
#else
enum { STACK_UNUSED = 1 << 20 };
#endif

world *running;
static uint32_t current_job; /* see modules_job() */
void (*module_name_calls)(char *text, size_t size);

const char *module_function_name(module_function f)
{
    static const char *const names[MODULE_FUNCTIONS] = {
        [ON_BOOT] = "on_boot",
        [ON_REQUEST] = "on_request",
        [ON_INDICATION] = "on_indication",
        [ON_MESSAGE] = "on_message",
        [ON_TIMER] = "on_timer",
        [ACCEPTS] = "accepts",
        [STATE_SIZE] = "state_size",
        [STABLE_SIZE] = "stable_size",
        [TIMER_COUNT] = "timer_count",
        [ON_ANY] = "on_any",
        [EARLIER_HANDLER] = "an earlier handler",
    };
    return names[f];
}

const char *module_error_words(module_error e)
{
    static const char *const words[MODULE_ERRORS] = {
        [MODULE_CHECK] = "failed in",
        [MODULE_NO_LINK] = "needs a link in",
        [MODULE_MISUSE] = "made a wrong call in",
        [MODULE_WRITE] = "wrote to wrong memory in",
        [MODULE_CRASH] = "crashed in",
        [MODULE_LEAVE] = "could not continue in",
        [MODULE_LOOP] = "did not return from",
        [MODULE_ENDLESS] = "is part of an endless chain of calls in",
    };
    return words[e];
}

/* Stores the first failure. */
static bool note_failure(world *w, module_error error, const char *text, uint32_t line,
                         uint32_t peer)
{
    const handler *h = &w->handler;
    if (w->g.failed || h->crashes) { /* the node has already crashed */
        return false;
    }
    /* `accepts` has no record of its own: its cause is the SEND, long before. */
    const bool is_of_cause =
        error == MODULE_WRITE && h->function != EARLIER_HANDLER && h->function != ACCEPTS;
    w->g.failed = w->g.stopped = 1;
    w->g.failure = (module_failure){.error = error,
                                    .function = h->function,
                                    .node = h->node,
                                    .component = h->component,
                                    .line = line,
                                    .peer = peer,
                                    .record = is_of_cause ? w->cause : world_records(w),
                                    .cause = w->cause,
                                    .at = w->g.now};
    int size = snprintf(w->g.failure.text, sizeof w->g.failure.text, "%s", text);
    mark_cut(w->g.failure.text, sizeof w->g.failure.text, size);
    if (w->config.stack[h->component].algorithm->foreign && module_name_calls) {
        module_name_calls(w->g.failure.calls, sizeof w->g.failure.calls);
    }
    return true;
}

static void emit_failure(world *w)
{
    const module_failure *f = &w->g.failure;
    char words[sizeof f->text + 64];
    const char *body = f->text;
    if (f->error != MODULE_CHECK && f->error != MODULE_NO_LINK) {
        snprintf(words, sizeof words, "%s %s: %s", module_error_words(f->error),
                 module_function_name(f->function), f->text);
        body = words;
    }
    emit(w, RECORD_CHECK, f->component, f->node, f->peer, f->line, w->cause, body,
         (uint32_t)strlen(body), REASON_NONE);
}

void module_fail(world *w, module_error error, const char *text, uint32_t line, uint32_t peer)
{
    bool in_module = w->handler.in_module;
    w->handler.in_module = false;
    if (note_failure(w, error, text, line, peer)) {
        emit_failure(w);
    }
    w->handler.in_module = in_module;
}

void module_fail_later(world *w, module_error error, const char *text)
{
    w->handler.has_ended = true;
    module_fail(w, error, text, 0, NOBODY);
    w->handler.has_ended = false;
}

void module_check_processor(world *w)
{
    uint64_t flags = processor_flags();
    if (flags == 0 && processor_rounding() == w->rounding) {
        return;
    }
    processor_restore(w->rounding);
    char text[sizeof w->g.failure.text];
    snprintf(text, sizeof text,
             guard_has_checked_processor(w)
                 ? "it %s"
                 : "it or an earlier handler %s; `dasim verify` names the handler",
             flags & PROCESSOR_DIRECTION
                 ? "set the direction flag of the processor and did not clear it"
             : flags & PROCESSOR_ALIGNMENT
                 ? "switched on the alignment check of the processor and did not switch it off"
                 : "changed how the processor computes with floating-point numbers, and did not "
                   "restore it");
    module_fail_later(w, MODULE_MISUSE, text);
}

/* The guards count the handlers anyway: each one lowers `unchecked`, or raises `fully_checked`. */
static uint64_t handler_id(const world *w)
{
    return HAS_GUARDS ? (uint64_t)w->g.fully_checked << 32 | w->g.unchecked : w->g.records;
}

bool module_is_running(uint64_t *step)
{
    *step = running ? handler_id(running) : 0;
    return running && running->handler.in_module;
}

const world *modules_world(void)
{
    return running;
}

bool world_last_handler(const world *w, module_failure *where)
{
    const handler *h = &w->handler;
    where->function = h->function;
    where->node = h->node;
    where->component = h->component;
    return h->core != NULL;
}

static uintptr_t address_of(const dasim_algorithm *a, module_function f)
{
    switch (f) {
    case ON_BOOT:
        return (uintptr_t)a->on_boot;
    case ON_REQUEST:
        return (uintptr_t)a->on_request;
    case ON_INDICATION:
        return (uintptr_t)a->on_indication;
    case ON_MESSAGE:
        return (uintptr_t)a->on_message;
    case ON_TIMER:
        return (uintptr_t)a->on_timer;
    case ACCEPTS:
        return (uintptr_t)a->accepts;
    default:
        return 0;
    }
}

uintptr_t world_handler(const world *w, const record *r, bool *is_running)
{
    static const module_function handlers[RECORD_KINDS] = {[RECORD_REQUEST] = ON_REQUEST,
                                                           [RECORD_RECEIVE] = ON_MESSAGE,
                                                           [RECORD_TIMER] = ON_TIMER};
    const component_info *l = &w->stack[r->component];
    uintptr_t address = 0;
    *is_running = r->kind == RECORD_SEND ||
                  (r->kind == RECORD_CHECK && !w->handler.has_ended && !w->abandoned);
    if (*is_running) {
        return address_of(w->config.stack[w->handler.component].algorithm, w->handler.function);
    }
    if (r->kind == RECORD_BOOT) {
        for (uint32_t i = 0; i < w->config.stack_size && address == 0; i++) {
            address = address_of(w->config.stack[i].algorithm, ON_BOOT);
        }
    } else if (r->kind == RECORD_INDICATION) {
        for (uint32_t i = 0; i < l->upper_count && address == 0; i++) {
            if (hears(&l->upper[i], r->type)) {
                address =
                    address_of(w->config.stack[l->upper[i].component].algorithm, ON_INDICATION);
            }
        }
    } else if (handlers[r->kind] != ON_BOOT) {
        address = address_of(w->config.stack[r->component].algorithm, handlers[r->kind]);
    }
    return address;
}

const char *module_null_reason(void)
{
    const handler *h = running ? &running->handler : NULL;
    if (h == NULL || h->function > ACCEPTS) {
        return "";
    }
    if (h->formats_note) {
        return "; does dasim_note() have %s for a number?";
    }
    if (h->function != ACCEPTS && h->has_no_list == running->cause) {
        return "; dasim_neighbours() returns NULL if there is no topology";
    }
    if (h->input_size > 0 || h->function == ON_BOOT || h->function == ON_TIMER) {
        return "";
    }
    return h->function == ON_MESSAGE || h->function == ACCEPTS
               ? "; was it message->body? This message has no body"
               : "; was it `arg`? This operation has no argument";
}

const char *module_address_reason(const void *address)
{
    if (stack_barrier_has(address)) {
        return "it wrote far past the end of a local variable; is a loop endless, or a length "
               "negative?";
    }
    return running ? guard_explain_address(running, address) : NULL;
}

const char *module_self_reason(void)
{
    bool has_changed = running && running->view && running->handler.info &&
                       running->view->self.api != running->handler.info->self.api;
    return has_changed ? guard_changed_self : NULL;
}

uint32_t module_stack_mib = 8 - MODULE_STACK_RESERVE_MIB; /* Linux usually gives a process 8 MiB */

static uintptr_t stack_bytes(void)
{
    return STACK_UNUSED + ((uintptr_t)module_stack_mib << 20);
}

const void *module_stack(void)
{
    return running ? (const void *)(running->stack_end + stack_bytes()) : NULL;
}

void module_describe_full_stack(char *text, size_t size)
{
    snprintf(text, size,
             "its stack is full (%" PRIu32
             " MiB); is there an endless recursion, or a local array with a large or negative "
             "length?",
             module_stack_mib);
}

/* Without the stack of its callers, only this line can be saved. */
[[noreturn]] static void end_without_stack(const world *w)
{
    const handler *h = &w->handler;
    fprintf(stderr,
            "dasim: %s %s %s on node %" PRIu32 " at %s, after record %" PRIu64
            ": it wrote past the end of a local variable, over the whole stack, so this run has no "
            "result\n",
            w->config.stack[h->component].algorithm->name, module_error_words(MODULE_CRASH),
            module_function_name(h->function), h->node, duration_format(w->g.now).text,
            w->g.records);
    _Exit(EXIT_VIOLATED);
}

/* After a jump out of a signal handler, the address sanitizer would still guard the variables of
 * the functions that were left, and report the next handler that uses their place. */
static void clear_sanitizer_marks(const world *w)
{
#ifdef DASIM_INSTRUMENTED
    __attribute__((weak)) void __asan_unpoison_memory_region(const volatile void *at, size_t size);
    if (__asan_unpoison_memory_region) {
        __asan_unpoison_memory_region((const void *)w->stack_end, stack_bytes());
    }
#else
    (void)w;
#endif
}

void module_abandon(module_error error, const char *text)
{
    world *w = running;
    w->handler.in_module = false;
    if (!guard_holds(w->stack_guard)) {
        end_without_stack(w);
    }
    w->abandoned = note_failure(w, error, text, 0, NOBODY);
    clear_sanitizer_marks(w);
    jump_back(&w->exit);
}

typedef struct job {
    void (*work)(world *w, void *context);
    void *context;
} job;

/* A module that writes past the end of a local variable changes the stack of its callers. After
 * module_abandon(), modules_run() and its callers continue. So unused bytes separate them from the
 * modules, and a barrier among them stops an endless write. If even the last of these bytes have
 * changed, the process cannot continue. */
__attribute__((noinline)) static void do_job(void *context, void *data)
{
    world *w = context;
    const job *j = data;
    unsigned char unused[STACK_UNUSED];
    unsigned char *end = unused + sizeof unused - GUARD_AFTER;
    guard_set(end);
    w->stack_guard = end;
    stack_barrier_place(unused, sizeof unused);
#ifndef __wasm__
    __builtin_unwind_init(); /* saves the registers of the callers above these bytes, too */
#endif
    j->work(w, j->context);
    module_check_processor(w);
}

static void finish_calls(world *w, void *context)
{
    (void)context;
    calls_drain(w);
}

static void set_job(bool exists)
{
    static uint32_t count;
    __atomic_store_n(&current_job, exists ? ++count : 0, __ATOMIC_RELAXED);
}

uint32_t modules_job(void)
{
    return __atomic_load_n(&current_job, __ATOMIC_RELAXED);
}

bool modules_run(world *w, void (*work)(world *w, void *context), void *context)
{
    char here;
    job j = {work, context};
    world *outer = running;
    w->stack_end = (uintptr_t)&here - stack_bytes();
    w->rounding = processor_rounding();
    w->handler.in_module = false;
    w->handler.checks = usual_checks(w);
    running = w;
    set_job(true);
    if (UNLIKELY(w->has_foreign)) {
        foreign_take_place(w);
    }
    bool returned = jump_call(&w->exit, do_job, w, &j);
    if (!returned && !w->abandoned && w->handler.crashes) {
        /* Its node had crashed before, so this was no mistake. */
        handler_crash(w);
        modules_run(w, finish_calls, NULL);
    } else if (!returned) {
        calls_forget(w);
        if (w->has_foreign) {
            foreign_end_line(w);
        }
        if (w->abandoned) {
            emit_failure(w);
        }
    }
    running = outer;
    set_job(outer != NULL);
    if (UNLIKELY(outer && outer->has_foreign)) {
        foreign_take_place(outer);
    }
    return returned;
}
