/* The ways in which a program ends itself. Each ends the run, with a reason. */
#include "foreign/internal.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

void exit(int status)
{
    char text[64];
    snprintf(text, sizeof text, "it called exit(%d)", status);
    dasim_leave(node(), text);
}

void _exit(int status)
{
    exit(status);
}

/* A node never ends normally, so the function is never called. */
int atexit(void (*function)(void))
{
    (void)function;
    return 0;
}

/* The same for the destructors of static objects in C++. Compilers refer to the handle. */
char __dso_handle;
int __cxa_atexit(void (*destructor)(void *), void *object, void *handle);
int __cxa_atexit(void (*destructor)(void *), void *object, void *handle)
{
    (void)destructor, (void)object, (void)handle;
    return 0;
}

void __assert_fail(const char *condition, const char *file, unsigned line, const char *function)
{
    char text[160];
    const char *name = file;
    for (const char *c = file; *c; c++) {
        name = *c == '/' ? c + 1 : name;
    }
    /* clang passes the whole declaration: "void *f(int)". */
    const char *end = function + strcspn(function, "("), *start = end;
    while (start > function && start[-1] != ' ' && start[-1] != '*') {
        start--;
    }
    char place[112]; /* it matters more than the end of a long condition */
    const int used = snprintf(place, sizeof place, " in %.*s() (%.40s:%u)",
                              end - start < 48 ? (int)(end - start) : 48, start, name, line);
    const int room = (int)sizeof text - used - (int)sizeof "`...`";
    const bool is_cut = strlen(condition) > (size_t)room;
    snprintf(text, sizeof text, "`%.*s%s`%s", room, condition, is_cut ? "..." : "", place);
    fflush(stdout);
    node()->api->fail(node(), text, 0);
    dasim_leave(node(), text);
}

/* DASIM_NEVER_CALLED() has replaced the function with this name. */
void dasim_unexpected_call(const char *name);
void dasim_unexpected_call(const char *name)
{
    char text[160];
    snprintf(text, sizeof text, "it called %s(), although the module has DASIM_NEVER_CALLED(%s)",
             name, name);
    dasim_leave(node(), text);
}
