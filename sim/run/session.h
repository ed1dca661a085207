/*
 * A world with the drivers that act on it. A run that is saved in the middle needs a second one, to
 * continue there. Private to sim/run.
 */
#ifndef DASIM_RUN_SESSION_H
#define DASIM_RUN_SESSION_H

#include "script/scenario.h"

/* A call of a function for on() that can call act(). */
typedef struct acting_call {
    int line;
    int64_t at;
} acting_call;

typedef struct session {
    world *world;
    client_load *load;     /* the workload; NULL: none */
    processes *processes;  /* NULL: none */
    client_load *loads[2]; /* both of them, if they exist */
    uint32_t load_count;
    faults *faults;
    scenario *scenario;
    uint32_t callback_driver; /* the number of the driver that runs callbacks */
    GArray *chaos;      /* fault: those of the scenario, then random ones; NULL without chaos */
    GArray *actions;    /* requested by callbacks; executed at the end of the event */
    guint actions_done; /* the first ones of them */
    bool failed;        /* a callback failed */
    acting_call last_acting;
    struct reach *reach; /* that follows this world; NULL: none */
} session;

/* `chaos`: kinds of random faults (drive/chaos.h); 0: none. Returns NULL and a message (see
 * world_new()) if no world can be made of the scenario. */
session *session_new(scenario *s, uint64_t seed, uint32_t chaos, const char **error);
void session_free(session *s); /* NULL is allowed */

/* The number of processes, with the slots for their children; 0 without processes. */
uint32_t session_process_count(const session *s);
/* Returns true if all clients have completed their work; false if there are no clients. */
bool session_is_complete(const session *s);
/* Returns true if no client waits for anything or holds anything. */
bool session_is_idle(const session *s);
/* Is the node down, and would a client have work there after its recovery? */
bool session_awaits_recovery(const session *s, uint32_t node);
/* Returns true if it is not idle, or if a process that is no server is in an endless loop. */
bool session_clients_wait(const session *s);
/* The last time at which a client completed a part of its work. */
int64_t session_last_progress(const session *s);
/* Something that has happened after this time probably goes on: it is the middle between the last
 * progress and now. INT64_MAX: nothing goes on. */
int64_t session_recently(const session *s);
/* The line of an on() that was called recently and can call act() at any later call. 0: there is
 * none, or the scenario says with `settle` how long to wait for it. */
int session_acting_line(const session *s);
/* A process that can continue, and whose act() can end an outage of a kind that lasts now. NOBODY:
 * there is none. */
uint32_t session_repairing_process(const session *s);
/* From now on, clients send no new requests. */
void session_drain(session *s);

#endif
