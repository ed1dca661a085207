/* The state of shared_memory.c: objects, open objects and processes. */
#ifndef DASIM_CHANNEL_SHARED_MEMORY_STATE_H
#define DASIM_CHANNEL_SHARED_MEMORY_STATE_H

#include <dasim_channel.h>

/* The name of an object or a condition, or the text of another call; the rest is 0. */
typedef struct text {
    char bytes[48];
} text;

/* In stable storage, because files survive a crash. The words of all objects follow the array. */
typedef struct object {
    text name; /* zero: the element is free */
    uint32_t kind, others;
    uint32_t creator; /* process + 1; 0: it has no more rights than others */
    uint32_t robust;  /* a mutex: enum robustness */
    uint64_t owner;   /* of a mutex: process + 1; 0: free; DEAD: its owner has ended */
    int64_t count;    /* of a semaphore; of a mutex: how often its owner has locked it again */
    uint32_t type;    /* of a mutex: DASIM_ATTACH_ERRORCHECK, DASIM_ATTACH_RECURSIVE, 0 */
    uint32_t unused;
} object;

#define DEAD UINT64_MAX

enum robustness { STALLED, SOUND, OWNER_DIED, LOST };
enum locked { UNLOCKED, LOCKED_SHARED, LOCKED };
enum phase { AT_REST, STEPPING, QUEUEING, CONDITION };

/* An open object. After FORK, several descriptors refer to it. */
typedef struct opened {
    uint32_t object; /* index of the object + 1; 0: free */
    uint32_t rights; /* DASIM_ATTACH_READ | DASIM_ATTACH_WRITE | DASIM_ATTACH_ATOMIC */
    uint32_t references;
    uint32_t locked; /* of a file: enum locked */
} opened;

/* A process and its call; all zero at rest. Those that wait have the tickets 1, 2, ... in the order
 * of their queues. */
typedef struct process_state {
    uint32_t phase, op;
    uint64_t ticket;       /* 0: it does not wait */
    int64_t result;        /* QUEUEING: the answer if the process receives the object */
    uint32_t object;       /* QUEUEING, CONDITION: the object for which it waits */
    uint32_t opened;       /* QUEUEING for a file: the open file that will have the lock */
    uint32_t wake, unused; /* QUEUEING, CONDITION: see dasim_wake_first() */
    dasim_call call;
    text text; /* directly after the call */
} process_state;

/* After it follow process_state processes[], opened opened[processes * descriptors], and uint64_t
 * descriptors[process][]. */
typedef struct state {
    uint64_t waiting; /* processes */
    uint64_t seen;    /* processes with this index or a higher one have never made a call */
} state;

#endif
