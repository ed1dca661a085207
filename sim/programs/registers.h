/* System calls in the registers of a thread that stands still. */
#ifndef DASIM_PROGRAMS_REGISTERS_H
#define DASIM_PROGRAMS_REGISTERS_H

#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>

typedef struct system_call {
    int64_t number;
    uint64_t arguments[6];
} system_call;

/* False: dasim does not know the registers of this processor. */
extern const bool registers_are_known;

/* Before the call. */
system_call registers_call(pid_t thread);
void registers_set_argument(pid_t thread, int index, uint64_t value);
/* The call is not made, and has this result. */
void registers_skip(pid_t thread, int64_t result);
/* The thread makes this call instead. */
void registers_replace(pid_t thread, const system_call *call);

/* After the call. */
int64_t registers_result(pid_t thread);
void registers_set_result(pid_t thread, int64_t result);
/* The thread will make the same call again. */
void registers_repeat(pid_t thread, const system_call *call);

/* If the thread was stopped because it reads the counter of the processor: it reads `value`
 * instead. Returns false if it does something else. */
bool registers_give_counter(pid_t thread, uint64_t value);

/* The signals that the thread blocks, a bit for each. */
uint64_t registers_blocked(pid_t thread);
void registers_block(pid_t thread, uint64_t signals);

/* An address below the stack that no function uses. */
uint64_t registers_free_address(pid_t thread);
/* The top of the stack. */
uint64_t registers_stack(pid_t thread);

/* Copies memory of the process; false if there is none. */
bool memory_read(pid_t thread, uint64_t from, void *to, size_t size);
bool memory_write(pid_t thread, uint64_t to, const void *from, size_t size);

#endif
