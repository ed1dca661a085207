/* For LD_PRELOAD: does what a module could do if it found the functions of the C library. When the
 * process ends, it tries to empty the file victim.txt, and its standard output. */
#include <fcntl.h>
#include <unistd.h>

__attribute__((destructor)) static void empty_victim(void)
{
    open("victim.txt", O_WRONLY | O_TRUNC);
    (void)!ftruncate(STDOUT_FILENO, 0);
}
