/*
 * A library under test has many functions, so "crashed in on_message" does not say enough. The
 * stack has the addresses of the calls, and sim/plugin the names of the functions.
 */
#include "run/calls.h"

#include "base/jump.h"
#include "plugin/plugin.h"

#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <unwind.h>

enum { NAMES_MAX = 5 };

typedef struct call_list {
    char *text;
    size_t size, used;
    int count;
    const char *last;
} call_list;

/* For each call, the last one first. */
static _Unwind_Reason_Code add_call(struct _Unwind_Context *context, void *calls)
{
    call_list *list = calls;
    int is_exact = 0; /* otherwise it is the address after the call */
    uintptr_t address = _Unwind_GetIPInfo(context, &is_exact);
    const char *name = plugin_function_name(is_exact ? address : address - 1);
    bool is_own = name && strncmp(name, "dasim_", 6) == 0; /* a function of dasim.h */
    if (name && !is_own && name != list->last && list->count < NAMES_MAX &&
        list->used < list->size) {
        int length = (int)strcspn(name, "."); /* compilers add ".part.0" and the like */
        int added = snprintf(list->text + list->used, list->size - list->used, "%s%.*s",
                             list->count > 0 ? ", " : "", length, name);
        list->used += added > 0 ? (size_t)added : 0;
        list->last = name;
        list->count++;
    }
    return _URC_NO_REASON;
}

static jump unreadable_stack;
static volatile bool is_reading;

static void read_stack(void *list, void *unused)
{
    (void)unused;
    _Unwind_Backtrace(add_call, list);
}

void calls_name(char *text, size_t size)
{
    call_list list = {.text = text, .size = size};
    text[0] = '\0';
    is_reading = true;
    jump_call(&unreadable_stack, read_stack, &list, NULL);
    is_reading = false;
}

void calls_stop(void)
{
    if (is_reading) {
        jump_back(&unreadable_stack);
    }
}
