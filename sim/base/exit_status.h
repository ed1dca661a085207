/* The exit statuses of dasim. Results of runs contain them, too, so the numbers never change. */
#ifndef DASIM_BASE_EXIT_STATUS_H
#define DASIM_BASE_EXIT_STATUS_H

enum {
    EXIT_AS_EXPECTED = 0,
    EXIT_VIOLATED = 1,     /* an unexpected verdict, or a module has failed */
    EXIT_USAGE = 2,        /* also an invalid scenario */
    EXIT_INCONCLUSIVE = 3, /* a limit was reached */
    EXIT_FILE = 4,         /* a file cannot be read or written */
    EXIT_FAILED = 5,       /* some runs of a sweep have no result */
    EXIT_BUG = 70          /* in dasim */
};

#endif
