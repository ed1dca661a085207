/* For LD_PRELOAD: does what a module could do if it found the functions of the C library. It blocks
 * all signals, and then sleeps if HOW is "sleep", or else computes for ever. If HOW is "read", it
 * blocks no signal, and reads from a pipe that stays empty. If HOW is "fork", it tries to start a
 * process: it crashes if that works, and returns otherwise. */
#include "hangs.h"

#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

static int sleeps, empty_pipe[2];

static void hang(void)
{
    sigset_t all;
    sigfillset(&all);
    sigprocmask(SIG_BLOCK, &all, NULL);
    for (;;) {
        if (sleeps) {
            sleep(1000);
        }
    }
}

static void wait_for_byte(void)
{
    char byte;
    while (read(empty_pipe[0], &byte, 1) != 1) {
    }
}

static void start_process(void)
{
    pid_t child = fork();
    if (child == 0) {
        _exit(0);
    }
    if (child > 0) {
        __builtin_trap();
    }
}

__attribute__((constructor)) static void offer(void)
{
    sleeps = strcmp(getenv("HOW"), "sleep") == 0;
    mmap(HANG_FUNCTION, sizeof *HANG_FUNCTION, PROT_READ | PROT_WRITE,
         MAP_PRIVATE | MAP_ANONYMOUS | MAP_FIXED, -1, 0);
    *HANG_FUNCTION =
        strcmp(getenv("HOW"), "read") == 0 && pipe(empty_pipe) == 0 ? wait_for_byte : hang;
    if (strcmp(getenv("HOW"), "fork") == 0) {
        *HANG_FUNCTION = start_process;
    }
}
