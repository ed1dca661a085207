/* Long searches go to `make soak`. */
#ifndef TESTS_UNIT_RANDOM_CASES_H
#define TESTS_UNIT_RANDOM_CASES_H

#include <glib.h>

/* How many of its cases a random search tries: all with ALL_CASES=1, otherwise a quarter. */
static inline unsigned random_cases(unsigned all)
{
    return g_getenv("ALL_CASES") ? all : all / 4;
}

#endif
