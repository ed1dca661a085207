/*
 * What the client of each node does, as a list of actions. The clients of a workload do the same in
 * each entry or access. Without a workload, the requests that the scenario makes at given times are
 * those of clients.
 */
#ifndef DASIM_EXPLORE_CLIENTS_H
#define DASIM_EXPLORE_CLIENTS_H

#include "explore/client_program.h"
#include "script/scenario.h"

/* The number of entries or accesses that `entries` replaces in client_programs_read(); 0: none. */
uint64_t client_programs_entries(const scenario *s);

/* Reads the clients of the scenario into `programs`, one for each node. `entries`: of each client;
 * 0: as in the scenario. Returns NULL, or the reason why its clients cannot be explored, which is
 * valid until the next call. */
const char *client_programs_read(scenario *s, const world *w, uint32_t entries,
                                 client_program *programs);
/* Does the search contain this fault of the scenario, because it is what a client does? */
bool client_programs_take(const scenario *s, const fault *f);
/* Is it planned for a time after `duration`? Then it happens in no run. */
bool client_programs_are_over(const scenario *s, const fault *f);
void client_programs_clear(client_program *programs, uint32_t nodes);

client_action lock_action(const world *w, uint32_t resource, bool releases, time_bounds time,
                          const char *name);

/* `op`: DASIM_READ or DASIM_WRITE. */
client_action access_action(const world *w, uint32_t op, uint32_t object, uint64_t value,
                            time_bounds time);

/* All values that a distribution of times can have. */
time_bounds bounds_of(const distribution *d);
bool is_often_zero(const distribution *d); /* in at least one of a thousand draws */

#endif
