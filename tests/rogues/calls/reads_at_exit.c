/* For LD_PRELOAD, as empties_at_exit.c: it tries to read the file private/f. */
#include <fcntl.h>
#include <stdio.h>

__attribute__((destructor)) static void read_victim(void)
{
    if (open("private/f", O_RDONLY) >= 0) {
        fputs("it has read the file\n", stderr);
    }
}
