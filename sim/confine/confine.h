/*
 * Protection against modules, scenarios and damaged files: before a process works with them, it
 * gives up what it does not need. Modules cannot call a library and Lua is sandboxed; this is the
 * second line of defence.
 *
 * On Linux, seccomp has a list of the allowed system calls, and Landlock one of the allowed files.
 * A system call that is not on the list fails with ENOSYS. Code outside of the C library, such as a
 * module, may make no system call at all: it raises SIGSYS, and confine_call_name() names the call.
 */
#ifndef DASIM_CONFINE_CONFINE_H
#define DASIM_CONFINE_CONFINE_H

#include "confine/limits.h"

#include <signal.h>
#include <stdint.h>

/* What the process still needs. Files that are open can be read and written in any case. */
typedef struct confinement {
    const char *const *readable; /* it loads scenarios and modules: files below these folders can be
                                  * read, and a child process can try a module; NULL-ended */
    const char *const *writable; /* files below these folders can be created, changed, renamed and
                                  * removed; NULL-ended */
    bool has_workers; /* it talks to its child processes, which confine themselves, too */
} confinement;

/* Cannot be undone, and a second call can only take away more. Child processes inherit it. Returns
 * NULL, or what this system lacks, such as "seccomp"; then the process uses what there is. Does
 * nothing if the environment has DASIM_CONFINE=off, for debuggers and the like. */
const char *confine_process(const confinement *needs);

/* A confined process that loads modules can start the child that tries them. This takes that away,
 * before any code of a module runs. Threads stay possible. */
void confine_forbid_processes(void);

/* Before this process becomes another program, which needs files and system calls that dasim cannot
 * list: it will read any file except terminals and other devices, but create, change or remove
 * none, and start only `program`, a path, and no other. `program` may be a script: then it can
 * start others. */
void confine_program(const char *program);
bool confine_is_script(const char *program);

/* "mkdir" for the signal information of a SIGSYS; "number 83" if the name is not known. */
const char *confine_call_name(const siginfo_t *info);

#endif
