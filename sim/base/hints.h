/*
 * Hints for the compiler, for the few functions that every event or record passes. They never
 * change what the code does.
 *
 * A function that can call another one must save registers first, also if the call is rare. So a
 * frequent function handles only the usual case, and ends by calling a NOINLINE one for the others.
 */
#ifndef DASIM_BASE_HINTS_H
#define DASIM_BASE_HINTS_H

#define LIKELY(x) __builtin_expect(!!(x), 1)
#define UNLIKELY(x) __builtin_expect(!!(x), 0)

#ifdef __OPTIMIZE_SIZE__ /* the simulator in the page must be small */
#define ALWAYS_INLINE inline
#define NOINLINE
#else
#define ALWAYS_INLINE __attribute__((always_inline)) inline
#define NOINLINE __attribute__((noinline))
#endif

/* For the functions that every message passes. The linker puts them next to each other, so they do
 * not compete for the same places in the processor's caches of instructions, whatever the size of
 * the other code. Scattered, they made a run up to 4 % slower after an unrelated change. */
#define HOT __attribute__((hot))
#define COLD __attribute__((cold, noinline)) /* for errors */

#endif
