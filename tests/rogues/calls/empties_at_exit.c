/* For LD_PRELOAD: does what a module could do if it found the functions of the C library. When the
 * process ends, it tries to empty the file victim.txt. */
#include <fcntl.h>

__attribute__((destructor)) static void empty_victim(void)
{
    open("victim.txt", O_WRONLY | O_TRUNC);
}
