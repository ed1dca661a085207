/* What the client of a node does, as a list of actions: each is a request to a component. */
#ifndef DASIM_EXPLORE_CLIENT_PROGRAM_H
#define DASIM_EXPLORE_CLIENT_PROGRAM_H

#include "explore/interval.h"

#include <dasim.h>

enum { CLIENT_RESOURCES_MAX = 32, CLIENT_ARGUMENT_MAX = 96 /* bytes */ };

/* Without gaps: programs are compared as bytes. */
typedef struct client_action {
    uint32_t component, op; /* the request */
    uint32_t answer;        /* the indication that ends the action; 0: the client does not wait */
    uint32_t size;          /* of the argument */
    uint32_t same;          /* the answer begins with so many bytes of the argument */
    uint32_t resource, acquires, releases; /* of a lock; the others are 0 or 1 */
    uint8_t is_often_immediate;            /* 1: `time` is drawn, and is often 0 */
    uint8_t is_other; /* 1: the client does this, or the action before it, but not both */
    uint16_t skips;   /* afterwards it leaves out so many actions after client_program_after() */
    interval wait;    /* `time` in ticks; any time if times do not matter */
    time_bounds time; /* from the end of the action before, or the start of the node, to this one */
    time_bounds gap;  /* it can be later than `time.max` by `min`, but never by more than `max` */
    const char *name; /* of this time in the scenario */
    const void *given; /* the argument of a request() of the scenario; NULL: it is `argument` */
    unsigned char argument[CLIENT_ARGUMENT_MAX];
} client_action;

static inline const void *client_action_argument(const client_action *a)
{
    return a->given ? a->given : a->argument;
}

/* Is it a request() to the memory, which is this component, without a `tag` of its own? */
static inline bool client_action_takes_tag(const client_action *a, uint32_t memory)
{
    return a->given && a->component == memory && a->op < DASIM_OWN &&
           a->size == sizeof(dasim_access) && ((const dasim_access *)a->given)->tag == 0;
}

static inline bool client_action_is_immediate(const client_action *a)
{
    return (a->time.max == 0 || a->is_often_immediate) && a->gap.max == 0;
}

typedef enum client_return {
    RETURN_NEVER,
    RETURN_TO_ENTRY, /* it begins the entry again that the crash has ended */
    RETURN_APART     /* it is not a part of the node: its requests are lost until the node is up */
} client_return;

/* Why a search refuses a process with `reads_token`. */
#define USES_TOKEN "a process uses the fencing token that p:lock() returns"

typedef struct client_program {
    client_action *actions; /* NULL: the node has no client */
    uint32_t count;
    uint32_t again;   /* after the last action, it continues with this one, */
    uint32_t rounds;  /* and does so until it has come to the end this often; UINT32_MAX: always */
    bool has_entries; /* if it loses a resource, it begins the entry again; else it continues */
    bool stops_early; /* it has a limit, but can think until the `duration` is over */
    bool serves;      /* it is a process that is meant to go on for ever */
    bool reacts_to_loss;       /* then it does something else than `actions` */
    bool reads_token;          /* it uses a result of p:lock() */
    bool remembers_reads;      /* `reads` of its client lasts until the next request */
    bool starts_often_at_zero; /* `start` is often 0 */
    client_return returns;     /* when its node starts again after a crash */
    time_bounds start;         /* before the time of the first action; 0: none */
    interval first;            /* both together, in ticks, if there is a `start` */
} client_program;

/* Does the client request a resource that it can share with other readers? */
static inline bool client_action_reads(const client_action *a)
{
    return a->acquires && a->op == DASIM_ACQUIRE_SHARED;
}

/* Is the action a request of `lock_clients` without a limit of entries? */
static inline bool client_is_endless_request(const client_program *p, uint32_t index)
{
    return p->has_entries && p->rounds == UINT32_MAX && p->actions[index].acquires;
}

/* The first action after this one and those that the client can do instead. */
static inline uint32_t client_program_after(const client_program *p, uint32_t index)
{
    do {
        index++;
    } while (index < p->count && p->actions[index].is_other);
    return index;
}

#endif
