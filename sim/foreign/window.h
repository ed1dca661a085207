/*
 * How the C library of a foreign module learns which node is running: the kernel writes it to this
 * address before each handler. A module cannot look for a variable of dasim, and a variable of its
 * own would be different on each node.
 */
#ifndef DASIM_FOREIGN_WINDOW_H
#define DASIM_FOREIGN_WINDOW_H

#include <dasim.h>

enum { FOREIGN_LINE_MAX = 240 };

typedef struct foreign_window {
    dasim_node *self;    /* NULL: no handler is running */
    unsigned char *heap; /* of this node; zero at its start */
    size_t heap_size;
    size_t line_size; /* what the handler has printed since its last complete line */
    char line[FOREIGN_LINE_MAX + 1];
    uint64_t ahead; /* ns, modulo 2^64: dasim_clock() minus the monotonic clock of this node */
} foreign_window;

/* Each foreign module ends with so many bytes that nobody may use (after_variables.c). The kernel
 * takes away their pages, so a write past the end of a static array crashes. */
#define FOREIGN_AFTER_VARIABLES 1048576

/* Nothing else uses such addresses on processors with 48 bits of them, with or without sanitizers.
 * The blocks of the world whose handlers run are after the window, at distances that are larger
 * than any of them. */
#define FOREIGN_WINDOW ((foreign_window *)(uintptr_t)UINT64_C(0x200000000000))
#define FOREIGN_DISTANCE ((uintptr_t)UINT64_C(0x4000000000))

#endif
