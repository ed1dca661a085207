/* The module as a part of this program, which therefore needs not load it. */
#include <dasim_channel.h>

#ifdef __linux__
#include <errno.h>

/* The error numbers of dasim are those of Linux. */
#define IS_LINUX(name, number) static_assert(name == number, #name);
DASIM_ERRORS(IS_LINUX)
#endif

#define dasim_module shared_memory_module
#include "../../../algorithms/channel/shared_memory.c"
