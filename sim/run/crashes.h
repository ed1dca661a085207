/*
 * Crashes and endless loops of modules end the run, not dasim.
 *
 * The processor reports a crash with a signal. If a function of a module was running, the handler
 * of the signal leaves it (module_abandon() in kernel/world.h), and the run ends with a failure
 * that names the module. Otherwise the signal has its usual effect: then dasim has a bug.
 *
 * SIGSYS is one of these signals: confine/ lets a system call of a module raise it.
 *
 * The kernel finds an endless loop by counting its calls of functions of dasim.h. A loop with few
 * calls, or with none, is found by its processor time: SIGVTALRM arrives ten times within the
 * limit, and every time the same handler is running. The time of the kernel and of observers does
 * not count. If such a loop writes records, their number and the digest depend on the time.
 */
#ifndef DASIM_RUN_CRASHES_H
#define DASIM_RUN_CRASHES_H

#include "script/scenario.h"

#include <signal.h>
#include <stdint.h>

enum { CRASHES_HANDLER_MS = 5000 };

/* Before a run. `interrupted`: if it is set, a handler that does not return ends soon; may be NULL.
 * `handler_ms`: the limit for one handler, 0 for CRASHES_HANDLER_MS. */
void crashes_catch(const volatile sig_atomic_t *interrupted, uint32_t handler_ms);

/* Before a run. If dasim itself crashes or fails an assertion from now on, it names the modules of
 * the user in this scenario: one of them can have damaged its data. With such a module, the run
 * also gets a barrier (kernel/stack_barrier.h), which its caller must remove. `checks_all`: this is
 * the first run of `dasim verify`, which must not recommend itself. */
void crashes_suspect(const scenario *s, uint64_t seed, bool checks_all);

/* An output has stated this exit status. If dasim crashes from now on, for example in exit(), it
 * still reports the crash, but ends with this status. */
void crashes_keep_status(int status);

/* To be set in a debugger, before a run: it would stop whenever module_needs_page() is true. */
extern bool crashes_in_debugger;

/* Gives modules the 8 MiB of stack that a program has in Linux, if the hard limit allows that.
 * A higher limit is lowered, so that an endless recursion does not fill the machine. A confined
 * process cannot call this. */
void crashes_limit_stack(void);

#endif
