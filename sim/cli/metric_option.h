/* The option --metric NAME of `dasim sweep` and `dasim report`. */
#ifndef DASIM_CLI_METRIC_OPTION_H
#define DASIM_CLI_METRIC_OPTION_H

#include "cli/cli.h"

#define METRIC_OPTION                                                                              \
    {"metric", "NAME",                                                                             \
     "show this metric, for example waiting_ns; may be repeated (default: the important "          \
     "ones)"}

/* The names, NULL-terminated, or NULL if the option was not given; free them with g_free(). */
const char **metric_option(const arguments *a);
/* Returns false if a name is unknown, and prints a line on standard error. Call it only after the
 * scenario or the database was read, because they can define metrics. NULL is allowed. */
bool metric_option_is_known(const char *const *names);

#endif
