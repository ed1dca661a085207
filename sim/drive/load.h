/*
 * A load: all clients of one kind in a scenario, as a run sees them. Each kind is a driver
 * (kernel/world.h) whose structure begins with a client_load. Its state in the world begins with
 * load_counts, so that the functions load_...() below work for every kind.
 *
 * A load stops the world (world_stop) when it becomes complete, and when it becomes idle after
 * drain().
 */
#ifndef DASIM_DRIVE_LOAD_H
#define DASIM_DRIVE_LOAD_H

#include "kernel/world.h"

typedef struct client_load client_load;

enum { PROCESS_NAME_SIZE = 48 }; /* of the name of a process, with the byte 0 at its end */

/* Which resource or object a client uses next. */
typedef enum load_pick {
    PICK_ROUND_ROBIN, /* the next one after its last; the first one depends on the node's ID */
    PICK_RANDOM,      /* uniform */
    PICK_FIXED        /* always the same one */
} load_pick;

/* The times of one client, if they differ from those of the others. */
typedef struct client_times {
    uint32_t node;
    distribution start, think, hold;
} client_times;

typedef struct client_exceptions {
    const client_times *times; /* by ascending node */
    uint32_t count;
} client_exceptions;

/* Returns NULL if the client on this node has the usual times. */
const client_times *client_exception(const client_exceptions *all, uint32_t node);

/* The distribution `start`, `think` or `hold` of a client. `config` has it, and `except`. */
#define CLIENT_TIME(config, node, name)                                                            \
    ((config)->except.count > 0 && client_exception(&(config)->except, node)                       \
         ? &client_exception(&(config)->except, node)->name                                        \
         : &(config)->name)

/* A value that a client has read: part of the outcome of a program. */
typedef struct reading {
    uint32_t node, object;
    uint64_t value;
    bool done; /* false: the access has not completed, or has not begun */
} reading;

struct client_load {
    /* From now on clients send no new requests. They still release what they hold. */
    void (*drain)(client_load *self, world *w);
    /* True if all clients on live nodes have completed their work. Never true if it has no end. */
    bool (*is_complete)(const client_load *self, const world *w);
    /* True if no client on a live node waits for something or holds something. */
    bool (*is_idle)(const client_load *self, const world *w);
    /* True if a client on this node waits for an answer. */
    bool (*waits)(const client_load *self, const world *w, uint32_t node);
    /* True if a client would have work on this node, which is down, after its recovery. */
    bool (*awaits_recovery)(const client_load *self, const world *w, uint32_t node);
    /* Does this alarm belong to a client that holds something and will release it, or that waits
     * and will stop waiting? NULL: no client of this kind does so by itself. */
    bool (*is_of_busy)(const client_load *self, const world *w, uint32_t node, uint64_t alarm);
    /* Value number `i` = 0, 1, ... that was read; false: there are fewer. NULL: this kind of client
     * has no outcome. */
    bool (*outcome)(const client_load *self, const world *w, uint32_t i, reading *out);
    void (*free)(client_load *self);
    uint32_t driver; /* ID of the driver in the world */
    /* Keys of the scenario that let time pass between two works of a client, if the clients work
     * without end; NULL: they have an end. */
    const char *time_keys;
};

typedef struct load_counts {
    uint32_t unfinished; /* clients on live nodes that have work left */
    uint32_t busy;       /* clients on live nodes that wait for something or hold something */
    uint32_t draining;   /* drain() was called */
    uint32_t idle_steps; /* of processes, one after the other */
    int64_t progress_at; /* the last time at which a client completed a part of its work */
    uint64_t setbacks;   /* entries that ended because the client lost its resource */
    int64_t step_at;     /* when a client last lost a resource, or got one of several; 0: never */
    int64_t granted_at;  /* when a client last began to hold its resources; 0: never */
    int64_t idle_at;     /* the last idle step that can still lead to progress */
    uint64_t at_once;    /* works that were completed at `progress_at` */
    int64_t waits_from;  /* see load_begin_wait() */
    uint64_t new_waits;  /* calls of that function since `progress_at` */
} load_counts;

/* A process makes an idle step if it sleeps, reads, or tries again after a timeout. It can count
 * these steps, so they are progress; but more of them than this number are an endless loop. */
enum { IDLE_STEPS_MAX = 1000000 };

/* The load of a scenario. */
typedef struct load_plan {
    client_load *(*make)(world *w, const void *config); /* NULL: the scenario has no load */
    const void *config;                                 /* lives as long as the scenario */
    bool ends;                                          /* without a duration of the run */
    const char *service;                                /* that the clients use */
    bool (*has_client)(const void *config, uint32_t node);
    uint32_t together; /* resources for one entry; 0: one */
} load_plan;

/* ----------------------------------------------------------------- for the kinds of clients */

/* Functions for a client_load: drain, is_complete (if the work has an end), is_idle. */
void load_drain(client_load *self, world *w);
bool load_is_complete(const client_load *self, const world *w);
bool load_is_idle(const client_load *self, const world *w);

/* To be called when a client has completed an entry, an access or a step. A run without a given
 * duration ends if no client does so for a long time (run/blocked.h). */
void load_progress(const client_load *self, world *w);

/* To be called when a client makes a request, or when it begins to hold its resources. The
 * service has the whole `settle` from then on. Clients that begin again and again, after crashes or
 * losses of a resource, no longer postpone this deadline. */
void load_begin_wait(const client_load *self, world *w);

/* Clients without end have completed so much work at the present time that the time will not
 * advance. This has stopped the world. */
bool load_stops_time(const client_load *self, const world *w);

/* To be called after each change: stops the world if the load is complete, or drained and idle. */
void load_check_end(const client_load *self, world *w);

/* Sets an alarm of the driver at `node`, `after` ns from now. */
void load_wake(const client_load *self, world *w, uint32_t node, int64_t after, uint64_t data);

/* A random duration in ns, at least 0. Draw `n` of `who`, see world_choose(). */
int64_t load_draw(world *w, const distribution *d, uint32_t purpose, uint64_t who, uint64_t n);

/* A resource or object for PICK_ROUND_ROBIN or PICK_RANDOM. `done`: how often the client has used
 * one; `turn`: number of the random draw. */
uint32_t load_choose(world *w, load_pick pick, uint32_t purpose, uint32_t node, uint64_t turn,
                     uint64_t done);

/* For how long components can go on before they do something else, although nothing has happened: a
 * component can read its clock, which nobody sees, to find out whether a lease has expired. The
 * durations are among its parameters; this is twice the longest of them. */
int64_t load_patience(const world_config *config);
int64_t load_patience_of(const component_config *component); /* the same for one of them */
/* At least as much, because timeouts can follow each other: the longest one of each component, and
 * all of them once more for each node that is down or paused now; on the slowest clock. */
int64_t load_timeouts_in_a_row(const world *w);
/* Both times are longer by so much because clocks were set back. That can be years, so it does not
 * prolong a run; it only makes its end inconclusive. */
int64_t load_set_back(const world *w);

/* When the last client that now waits or holds something will act by itself; -1: none will. */
int64_t load_busy_until(const client_load *self, const world *w);

/* True if the ascending list contains `node`, or if it is NULL, which means all nodes. */
bool load_has_client(const uint32_t *clients, uint32_t count, uint32_t node);

#endif
