/* What the stack protector of the compiler needs in a module, foreign or not. See canary.h. */
#include "plugin/canary.h"

#include <stdint.h>

/* The canary of the C library is random, so a run with a wrong index could not be repeated. No byte
 * of this one is a usual value, such as 0 or a letter. */
__attribute__((visibility("hidden"))) const uintptr_t __stack_chk_guard =
    (uintptr_t)UINT64_C(0xD7C9B59D8FE3CB97);

void __stack_chk_fail(void);

__attribute__((visibility("hidden"))) void __stack_chk_fail(void)
{
    volatile char *volatile address = (volatile char *)CANARY_ADDRESS;
    *address = 0;
    __builtin_trap();
}
