/* Every foreign module contains this function. So it has a file of its own, without variables that
 * would stand between those of the module and after_variables.c. */
#include "foreign/internal.h"

#include <stdlib.h>

void abort(void)
{
    dasim_leave(node(), "it called abort()");
}
