/* What the files of this folder share. */
#ifndef DASIM_CONFINE_INTERNAL_H
#define DASIM_CONFINE_INTERNAL_H

#include "confine/confine.h"

/* Returns false if the system does not support it. PR_SET_NO_NEW_PRIVS must be set. */
bool limit_system_calls(const confinement *needs);
/* The same for the system calls that start a process. */
void forbid_new_processes(void);

#endif
