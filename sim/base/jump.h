/*
 * Leaves functions that cannot return: jump_back() returns to jump_call(), over everything that it
 * called. Calls nest: each has its own `jump`.
 *
 * WebAssembly has no setjmp(); there, the page throws and catches (see sim/live/README.md).
 */
#ifndef DASIM_BASE_JUMP_H
#define DASIM_BASE_JUMP_H

#ifdef __wasm__

typedef struct jump {
    char unused;
} jump;

/* Calls work(a, b). Returns false if jump_back(j) ended it. */
bool jump_call(jump *j, void (*work)(void *a, void *b), void *a, void *b)
    __attribute__((import_module("page"), import_name("jump_call")));
[[noreturn]] void jump_back(jump *j)
    __attribute__((import_module("page"), import_name("jump_back")));

#else
#include <setjmp.h>

typedef struct jump {
    jmp_buf place;
} jump;

static inline bool jump_call(jump *j, void (*work)(void *a, void *b), void *a, void *b)
{
    if (setjmp(j->place) != 0) {
        return false;
    }
    work(a, b);
    return true;
}

[[noreturn]] static inline void jump_back(jump *j)
{
    longjmp(j->place, 1);
}

#endif
#endif
