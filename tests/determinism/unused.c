/* Each function of the files that `run` lists as unused calls this one first. */
#include <stdio.h>
#include <stdlib.h>

void __cyg_profile_func_enter_bare(void);

void __cyg_profile_func_enter_bare(void)
{
    fputs("a file of the list `unused` in tests/determinism/run is used; remove it there\n",
          stderr);
    abort();
}
