/*
 * Each access begins with an alarm of its node, even if the time to think is 0. So an access that
 * takes no time is still an event, and an endless sequence of them is detected.
 */
#include "drive/memory_clients.h"

#include "base/duration.h"
#include "base/service.h"

#include <dasim.h>
#include <glib.h>

/* For world_choose(); README.md says which numbers are in use. */
enum { PURPOSE_START = PURPOSE_DRIVER + 8, PURPOSE_THINK, PURPOSE_PICK, PURPOSE_WRITE };

typedef enum client_phase {
    PHASE_OFF,      /* the node is down or has no client */
    PHASE_THINKING, /* until its alarm */
    PHASE_WAITING,  /* for the end of its access */
    PHASE_RESTING   /* nothing to do: completed or drained */
} client_phase;

typedef struct client {
    uint64_t done, turns, writes;
    uint32_t phase, op, object, unused;
} client;

/* The state of the driver contains no pointers. */
typedef struct clients_state {
    load_counts counts; /* first */
    client clients[];   /* by node */
} clients_state;

typedef struct memory_clients {
    client_load load; /* first */
    memory_config config;
    uint32_t component; /* that receives the requests; STACK_MAX: no component provides a memory */
} memory_clients;

static clients_state *state_of(const memory_clients *self, const world *w)
{
    return world_driver_state((world *)(uintptr_t)w, self->load.driver);
}

static bool has_finished(const memory_clients *self, const client *c)
{
    return self->config.accesses > 0 && c->done >= self->config.accesses;
}

static void think(memory_clients *self, world *w, uint32_t node, clients_state *s, int64_t after)
{
    client *c = &s->clients[node];
    if (s->counts.draining) {
        c->phase = PHASE_RESTING;
        return;
    }
    c->turns++;
    c->phase = PHASE_THINKING;
    after = duration_after(after, load_draw(w, CLIENT_TIME(&self->config, node, think),
                                            PURPOSE_THINK, node, c->turns));
    load_wake(&self->load, w, node, after, c->turns);
}

static bool draw_is_write(const memory_clients *self, world *w, uint32_t node, const client *c)
{
    uint64_t probability = self->config.writes;
    return probability == UINT64_MAX ||
           (probability > 0 && world_choose(w, PURPOSE_WRITE, node, c->turns, 0) < probability);
}

static void on_alarm(void *context, world *w, uint32_t node, uint64_t data)
{
    memory_clients *self = context;
    clients_state *s = state_of(self, w);
    client *c = &s->clients[node];
    if (data != c->turns || s->counts.draining) {
        c->phase = PHASE_RESTING;
        return;
    }
    c->object = self->config.pick == PICK_FIXED
                    ? self->config.object
                    : load_choose(w, self->config.pick, PURPOSE_PICK, node, c->turns, c->done);
    c->op = draw_is_write(self, w, node, c) ? DASIM_WRITE : DASIM_READ;
    dasim_access access = {.object = c->object};
    if (c->op == DASIM_WRITE) {
        access.value = memory_clients_value(node, ++c->writes);
    }
    load_begin_wait(&self->load, w);
    bool accepted = self->component < STACK_MAX &&
                    world_client_request(w, node, self->component, c->op, &access, sizeof access,
                                         world_alarm_time(w));
    c->phase = accepted ? PHASE_WAITING : PHASE_RESTING;
    s->counts.busy += accepted;
}

static void on_indication(void *context, world *w, uint32_t node, uint32_t component, uint32_t op,
                          const void *arg, size_t size)
{
    memory_clients *self = context;
    clients_state *s = state_of(self, w);
    client *c = &s->clients[node];
    const dasim_access *access = arg;
    if (component != self->component || c->phase != PHASE_WAITING || !access_ends(op, c->op) ||
        size < sizeof *access || access->tag != 0 || access->object != c->object) {
        return;
    }
    load_progress(&self->load, w);
    c->done++;
    s->counts.busy--;
    if (has_finished(self, c)) {
        c->phase = PHASE_RESTING;
        s->counts.unfinished--;
    } else {
        think(self, w, node, s, 0);
    }
    load_check_end(&self->load, w);
}

static void on_boot(void *context, world *w, uint32_t node, bool recovering)
{
    memory_clients *self = context;
    clients_state *s = state_of(self, w);
    client *c = &s->clients[node];
    if (!memory_clients_has_client(&self->config, node)) {
        return;
    }
    c->phase = PHASE_RESTING;
    if (!has_finished(self, c)) {
        s->counts.unfinished++;
        think(self, w, node, s,
              recovering
                  ? 0
                  : load_draw(w, CLIENT_TIME(&self->config, node, start), PURPOSE_START, node, 0));
    }
}

static void on_crash(void *context, world *w, uint32_t node)
{
    memory_clients *self = context;
    clients_state *s = state_of(self, w);
    client *c = &s->clients[node];
    if (c->phase == PHASE_OFF) {
        return;
    }
    s->counts.busy -= c->phase == PHASE_WAITING;
    s->counts.unfinished -= !has_finished(self, c);
    c->phase = PHASE_OFF;
    load_check_end(&self->load, w);
}

/* -------------------------------------------------------------------------------- as a load */

static bool is_complete(const client_load *load, const world *w)
{
    return ((const memory_clients *)load)->config.accesses > 0 && load_is_complete(load, w);
}

static bool awaits_recovery(const client_load *load, const world *w, uint32_t node)
{
    const memory_clients *self = (const memory_clients *)load;
    const clients_state *s = state_of(self, w);
    return memory_clients_has_client(&self->config, node) && !has_finished(self, &s->clients[node]);
}

static bool waits(const client_load *load, const world *w, uint32_t node)
{
    return state_of((const memory_clients *)load, w)->clients[node].phase == PHASE_WAITING;
}

static void destroy(client_load *load)
{
    g_free(load);
}

client_load *memory_clients_make(world *w, const void *config)
{
    memory_clients *self = g_new0(memory_clients, 1);
    self->config = *(const memory_config *)config;
    self->component = world_component(w, DASIM_MEMORY);
    driver d = {.self = self,
                .state_bytes = sizeof(clients_state) + world_nodes(w) * sizeof(client),
                .on_boot = on_boot,
                .on_crash = on_crash,
                .on_indication = on_indication,
                .on_alarm = on_alarm};
    self->load = (client_load){.drain = load_drain,
                               .is_complete = is_complete,
                               .is_idle = load_is_idle,
                               .waits = waits,
                               .awaits_recovery = awaits_recovery,
                               .free = destroy,
                               .driver = world_drive(w, &d),
                               .time_keys = self->config.accesses == 0 ? "`think`" : NULL};
    return &self->load;
}

bool memory_clients_has_client(const void *config, uint32_t node)
{
    const memory_config *c = config;
    return load_has_client(c->clients, c->client_count, node);
}
