/* Limits of memory and processor time for a process that runs scenarios. */
#ifndef DASIM_CONFINE_LIMITS_H
#define DASIM_CONFINE_LIMITS_H

#include <stdint.h>

typedef struct run_limits {
    int64_t cpu_ms;  /* processor time of one run, including loading its scenario; 0: no limit */
    uint64_t memory; /* bytes of address space of a worker; 0: no limit */
} run_limits;

enum { CONFINE_NO_MEMORY = 77 }; /* exit status of a process that needed more memory */

/* Limits the memory; 0: no limit. Cannot be undone. */
void confine_memory(uint64_t bytes);
/* From now on, a process that needs more memory than the limit or the machine allows calls
 * on_exceeded(), a signal handler, if it is not NULL, and exits with CONFINE_NO_MEMORY. */
void confine_on_no_memory(void (*on_exceeded)(void));
/* Ends the process in this way. Any thread can call it. */
[[noreturn]] void confine_end_without_memory(void);
/* For a handler of SIGABRT: does so if a failed allocation is the likely reason of the signal. */
void confine_end_if_exhausted(void);
/* Bytes that this process may have: the limit, or the memory of the machine. */
uint64_t confine_memory_size(void);
bool confine_memory_is_limited(void);
bool confine_memory_has_room(uint64_t bytes); /* could the process get so many more? */
/* True if less than a quarter of the limit is left. */
bool confine_memory_is_scarce(void);
/* SIGPROF arrives after cpu_ms of processor time from now, and again after each further quarter of
 * it. Without a handler it ends the process. 0: no limit. */
void confine_time(int64_t cpu_ms);
/* `ulimit -t` sets the limit at which Linux sends SIGXCPU, and the limit at which it kills the
 * process, to the same number of seconds; then SIGXCPU never arrives. After this call it arrives
 * when a quarter of the time is left, but at most a minute, so that the process can write its
 * results. If the limit is 1 second, half of it is left; that needs the timer of confine_time(),
 * so call this function again after that one. */
void confine_leave_time(void);
/* For results that need more time than that: raises SIGXCPU if no more than `cpu_ms` are left. */
void confine_reserve_time(uint64_t cpu_ms);

#endif
