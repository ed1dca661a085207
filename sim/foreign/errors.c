/* The texts for the values of errno. */
#include <string.h>

char *__strerror_r(int number, char *buffer, size_t size); /* of the machine */

/* The texts of known numbers are constant. That of another number is in this variable, of which
 * each node has its own copy. */
char *strerror(int number)
{
    static char unknown[32];
    return __strerror_r(number, unknown, sizeof unknown);
}
