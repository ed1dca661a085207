/*
 * What wakes a client is an alarm of its node, so a crash ends what it does and a pause delays it.
 *
 * Random draws are keyed by purpose, client and turn: the draws of one client never change those of
 * another.
 *
 * Isolated clients: a turn belongs to the whole system. It draws a client; if the node of this
 * client is down, the next higher live client (after the last one, the first) takes the turn. If no
 * client is live, the turn begins when a node starts.
 */
#include "drive/lock_clients.h"

#include "base/duration.h"

#include <dasim.h>
#include <glib.h>

/* For world_choose(); README.md says which numbers are in use. */
enum {
    PURPOSE_START = PURPOSE_DRIVER,
    PURPOSE_THINK,
    PURPOSE_HOLD,
    PURPOSE_PICK,
    PURPOSE_TURN,
    PURPOSE_PICK_MORE,
    PURPOSE_SHARED
};

/* Data of the alarm for a turn of the system. The alarm of a client has the number of its turn. */
static const uint64_t alarm_turn = UINT64_MAX;

typedef enum client_phase {
    PHASE_OFF,      /* the node is down or has no client */
    PHASE_THINKING, /* until its alarm */
    PHASE_WAITING,  /* for resource `next` of those that it wants */
    PHASE_HOLDING,  /* until its alarm */
    PHASE_RESTING   /* nothing to do: completed, drained, or not its turn */
} client_phase;

typedef struct client {
    uint64_t entries; /* completed */
    uint64_t turns;   /* begun: n of its random draws */
    uint64_t held;    /* bit i: it holds resource i of those that it wants */
    uint32_t next;
    uint32_t phase;
    uint32_t has_lost; /* a resource, while it waited for another */
    uint32_t unused;
} client;

/* The state of the driver contains no pointers. After the clients come the resources that each of
 * them wants: `together` for each node. */
typedef struct clients_state {
    load_counts counts; /* first */
    uint64_t entries;   /* of all clients */
    uint64_t turns;     /* of the system, if isolated: n of its random draws */
    uint32_t is_turn;   /* isolated: a turn has begun, or its alarm is set */
    uint32_t unused;
    client clients[]; /* by node */
} clients_state;

typedef struct lock_clients {
    client_load load; /* first */
    lock_clients_config config;
    uint32_t component; /* that receives the requests; STACK_MAX: no component provides locks */
} lock_clients;

static clients_state *state_of(const lock_clients *self, const world *w)
{
    return world_driver_state((world *)(uintptr_t)w, self->load.driver);
}

static uint32_t *wanted_by(const lock_clients *self, const world *w, clients_state *s,
                           uint32_t node)
{
    uint32_t *wanted = (uint32_t *)(void *)&s->clients[world_nodes(w)];
    return wanted + (size_t)node * self->config.together;
}

static bool has_finished(const lock_clients *self, const clients_state *s, const client *c)
{
    uint64_t entries = self->config.isolated ? s->entries : c->entries;
    return self->config.entries > 0 && entries >= self->config.entries;
}

/* ---------------------------------------------------------------------------- the resources */

/* Inserts `value` into an ascending list of `count` values. */
static void insert(uint32_t *values, uint32_t count, uint32_t value)
{
    for (; count > 0 && values[count - 1] > value; count--) {
        values[count] = values[count - 1];
    }
    values[count] = value;
}

/* Decides which resources the client wants, and in which order. */
static void choose_resources(const lock_clients *self, world *w, uint32_t node, const client *c,
                             uint32_t *wanted)
{
    const lock_clients_config *config = &self->config;
    uint32_t sorted[TOGETHER_MAX], count = config->together;
    uint32_t resources = world_config_of(w)->resources;
    wanted[0] = config->pick == PICK_FIXED
                    ? config->resource
                    : load_choose(w, config->pick, PURPOSE_PICK, node, c->turns, c->entries);
    sorted[0] = wanted[0];
    for (uint32_t i = 1; i < count; i++) {
        wanted[i] = (wanted[0] + i) % resources;
        if (config->pick == PICK_RANDOM) { /* a random one of those that are left */
            wanted[i] = (uint32_t)world_choose(w, PURPOSE_PICK_MORE, node, c->turns * count + i,
                                               resources - i);
            for (uint32_t k = 0; k < i; k++) {
                wanted[i] += sorted[k] <= wanted[i];
            }
        }
        insert(sorted, i, wanted[i]);
    }
    for (uint32_t i = 0; config->ordered && i < count; i++) {
        wanted[i] = sorted[i];
    }
}

static bool only_reads(const lock_clients *self, world *w, uint32_t node, uint64_t turn)
{
    uint64_t probability = self->config.shared;
    return probability == UINT64_MAX ||
           (probability > 0 && world_choose(w, PURPOSE_SHARED, node, turn, 0) < probability);
}

static bool acquire_next(lock_clients *self, world *w, uint32_t node, clients_state *s)
{
    const client *c = &s->clients[node];
    dasim_lock lock = {.resource = wanted_by(self, w, s, node)[c->next]};
    uint32_t op = only_reads(self, w, node, c->turns) ? DASIM_ACQUIRE_SHARED : DASIM_ACQUIRE;
    load_begin_wait(&self->load, w);
    return self->component < STACK_MAX &&
           world_request(w, node, self->component, op, &lock, sizeof lock);
}

static void begin_entry(lock_clients *self, world *w, uint32_t node, clients_state *s)
{
    client *c = &s->clients[node];
    choose_resources(self, w, node, c, wanted_by(self, w, s, node));
    c->next = 0;
    c->held = 0;
    c->has_lost = false;
    if (acquire_next(self, w, node, s)) {
        c->phase = PHASE_WAITING;
        s->counts.busy++;
    } else {
        c->phase = PHASE_RESTING; /* no component accepts requests */
    }
}

static void release_all(lock_clients *self, world *w, uint32_t node, clients_state *s)
{
    client *c = &s->clients[node];
    for (uint32_t i = 0; i < self->config.together; i++) {
        if (c->held >> i & 1) {
            dasim_lock lock = {.resource = wanted_by(self, w, s, node)[i]};
            world_request(w, node, self->component, DASIM_RELEASE, &lock, sizeof lock);
        }
    }
    c->held = 0;
}

/* Begins the next turn of a client. Without time to think, it sends its request immediately; the
 * component handles its release first. */
static void think(lock_clients *self, world *w, uint32_t node, clients_state *s, int64_t after)
{
    client *c = &s->clients[node];
    c->turns++;
    after = duration_after(after, load_draw(w, CLIENT_TIME(&self->config, node, think),
                                            PURPOSE_THINK, node, c->turns));
    if (s->counts.draining) {
        c->phase = PHASE_RESTING;
    } else if (after == 0 && c->phase == PHASE_HOLDING) {
        begin_entry(self, w, node, s);
    } else {
        c->phase = PHASE_THINKING;
        load_wake(&self->load, w, node, after, c->turns);
    }
}

/* --------------------------------------------------------------------------------- isolated */

static void plan_turn(lock_clients *self, world *w, clients_state *s)
{
    s->is_turn = false;
    if (s->counts.draining || has_finished(self, s, NULL)) {
        return;
    }
    int64_t after = load_draw(w, &self->config.think, PURPOSE_THINK, NOBODY, s->turns);
    if (s->turns == 0) {
        after = duration_after(after, load_draw(w, &self->config.start, PURPOSE_START, NOBODY, 0));
    }
    s->is_turn = true;
    load_wake(&self->load, w, NOBODY, after, alarm_turn);
}

static uint32_t client_node(const lock_clients_config *config, uint64_t index)
{
    return config->clients ? config->clients[index] : (uint32_t)index;
}

static bool has_running_client(const lock_clients_config *config, const world *w, uint64_t count)
{
    for (uint64_t i = 0; i < count; i++) {
        if (world_is_up(w, client_node(config, i)) && !world_is_paused(w, client_node(config, i))) {
            return true;
        }
    }
    return false;
}

/* A paused node gets the turn only if all are paused: it would keep the others from their turns. */
static void begin_turn(lock_clients *self, world *w, clients_state *s)
{
    const lock_clients_config *config = &self->config;
    uint64_t count = config->clients ? config->client_count : world_nodes(w);
    s->is_turn = false;
    uint64_t first = world_choose(w, PURPOSE_TURN, 0, s->turns++, count);
    bool has_runner = has_running_client(config, w, count);
    for (uint64_t i = 0; i < count && !s->counts.draining; i++) {
        uint32_t node = client_node(config, (first + i) % count);
        if (world_is_up(w, node) && (!has_runner || !world_is_paused(w, node))) {
            s->is_turn = true;
            s->clients[node].phase = PHASE_THINKING;
            /* an alarm of the node, so that the client waits if its node is paused */
            load_wake(&self->load, w, node, 0, ++s->clients[node].turns);
            return;
        }
    }
}

/* -------------------------------------------------------------------------- end of an entry */

static void complete_entry(lock_clients *self, world *w, uint32_t node, clients_state *s)
{
    client *c = &s->clients[node];
    release_all(self, w, node, s);
    load_progress(&self->load, w);
    c->entries++;
    s->entries++;
    s->counts.busy--;
    if (self->config.isolated) {
        c->phase = PHASE_RESTING;
        plan_turn(self, w, s);
    } else if (has_finished(self, s, c)) {
        c->phase = PHASE_RESTING;
        s->counts.unfinished--;
    } else {
        think(self, w, node, s, 0);
    }
    load_check_end(&self->load, w);
}

/* The client has lost a resource, so the entry does not count. It tries again. */
static void abandon_entry(lock_clients *self, world *w, uint32_t node, clients_state *s)
{
    release_all(self, w, node, s);
    s->counts.setbacks++;
    s->counts.busy--;
    world_count_stale(w, 1); /* the end of its entry */
    if (self->config.isolated) {
        s->clients[node].turns++; /* so that its pending alarm is ignored */
        s->clients[node].phase = PHASE_RESTING;
        plan_turn(self, w, s);
    } else {
        think(self, w, node, s, 0);
    }
    load_check_end(&self->load, w);
}

/* -------------------------------------------------------------------------------- callbacks */

/* The client has lost a resource since it has set the alarm. */
static bool is_stale(void *self, const world *w, int64_t at, uint32_t node, uint64_t data)
{
    (void)at;
    return node != NOBODY && data != state_of(self, w)->clients[node].turns;
}

static void on_alarm(void *context, world *w, uint32_t node, uint64_t data)
{
    lock_clients *self = context;
    clients_state *s = state_of(self, w);
    if (data == alarm_turn) {
        begin_turn(self, w, s);
    } else if (is_stale(self, w, world_now(w), node, data)) {
        return;
    } else if (s->clients[node].phase == PHASE_HOLDING) {
        complete_entry(self, w, node, s);
    } else if (s->counts.draining) {
        s->clients[node].phase = PHASE_RESTING;
    } else {
        begin_entry(self, w, node, s);
    }
}

static void on_granted(lock_clients *self, world *w, uint32_t node, clients_state *s)
{
    client *c = &s->clients[node];
    c->held |= UINT64_C(1) << c->next++;
    if (c->has_lost) {
        abandon_entry(self, w, node, s);
    } else if (c->next < self->config.together) {
        s->counts.step_at = world_now(w);
        acquire_next(self, w, node, s);
    } else {
        c->phase = PHASE_HOLDING;
        s->counts.granted_at = world_now(w);
        int64_t hold =
            load_draw(w, CLIENT_TIME(&self->config, node, hold), PURPOSE_HOLD, node, c->turns);
        load_begin_wait(&self->load, w);
        load_wake(&self->load, w, node, hold, c->turns);
    }
}

/* A client cannot cancel a pending request. So it waits for the grant, and then releases all. */
static void on_lost(lock_clients *self, world *w, uint32_t node, clients_state *s, uint32_t index)
{
    client *c = &s->clients[node];
    c->held &= ~(UINT64_C(1) << index);
    s->counts.step_at = world_now(w);
    if (c->phase == PHASE_HOLDING) {
        abandon_entry(self, w, node, s);
    } else {
        c->has_lost = true;
    }
}

static void on_indication(void *context, world *w, uint32_t node, uint32_t component, uint32_t op,
                          const void *arg, size_t size)
{
    lock_clients *self = context;
    clients_state *s = state_of(self, w);
    const client *c = &s->clients[node];
    const dasim_lock *lock = arg;
    if (component != self->component || size < sizeof *lock ||
        (c->phase != PHASE_WAITING && c->phase != PHASE_HOLDING)) {
        return;
    }
    uint32_t index = 0;
    const uint32_t *wanted = wanted_by(self, w, s, node);
    while (index < self->config.together && wanted[index] != lock->resource) {
        index++;
    }
    if (op == DASIM_LOST && index < self->config.together && (c->held >> index & 1)) {
        on_lost(self, w, node, s, index);
    } else if (op == DASIM_GRANTED && c->phase == PHASE_WAITING && index == c->next) {
        on_granted(self, w, node, s);
    }
}

static void on_boot(void *context, world *w, uint32_t node, bool recovering)
{
    lock_clients *self = context;
    clients_state *s = state_of(self, w);
    client *c = &s->clients[node];
    if (!lock_clients_has_client(&self->config, node)) {
        return;
    }
    c->phase = PHASE_RESTING;
    if (self->config.isolated) {
        if (!s->is_turn) {
            plan_turn(self, w, s);
        }
    } else if (!has_finished(self, s, c)) {
        s->counts.unfinished++;
        think(self, w, node, s,
              recovering
                  ? 0
                  : load_draw(w, CLIENT_TIME(&self->config, node, start), PURPOSE_START, node, 0));
    }
}

static void on_crash(void *context, world *w, uint32_t node)
{
    lock_clients *self = context;
    clients_state *s = state_of(self, w);
    client *c = &s->clients[node];
    uint32_t phase = c->phase;
    if (phase == PHASE_OFF) {
        return;
    }
    c->phase = PHASE_OFF;
    c->held = 0;
    s->counts.busy -= phase == PHASE_WAITING || phase == PHASE_HOLDING;
    if (!self->config.isolated) {
        s->counts.unfinished -= !has_finished(self, s, c);
    } else if (phase != PHASE_RESTING) { /* it was its turn */
        plan_turn(self, w, s);
    }
    load_check_end(&self->load, w);
}

/* -------------------------------------------------------------------------------- as a load */

static bool is_complete(const client_load *load, const world *w)
{
    const lock_clients *self = (const lock_clients *)load;
    return self->config.isolated ? has_finished(self, state_of(self, w), NULL)
                                 : self->config.entries > 0 && load_is_complete(load, w);
}

static bool awaits_recovery(const client_load *load, const world *w, uint32_t node)
{
    const lock_clients *self = (const lock_clients *)load;
    const clients_state *s = state_of(self, w);
    return lock_clients_has_client(&self->config, node) &&
           !has_finished(self, s, &s->clients[node]);
}

static bool waits(const client_load *load, const world *w, uint32_t node)
{
    return state_of((const lock_clients *)load, w)->clients[node].phase == PHASE_WAITING;
}

static bool is_of_busy(const client_load *load, const world *w, uint32_t node, uint64_t alarm)
{
    const clients_state *s = state_of((const lock_clients *)load, w);
    return alarm != alarm_turn && s->clients[node].phase == PHASE_HOLDING &&
           s->clients[node].turns == alarm;
}

static void destroy(client_load *load)
{
    g_free(load);
}

client_load *lock_clients_make(world *w, const void *config)
{
    uint32_t nodes = world_nodes(w);
    lock_clients *self = g_new0(lock_clients, 1);
    self->config = *(const lock_clients_config *)config;
    self->config.together = MAX(self->config.together, 1);
    self->component = world_component(w, DASIM_MUTEX);
    g_assert(self->config.together <= MIN(TOGETHER_MAX, world_config_of(w)->resources));
    driver d = {.self = self,
                .state_bytes = sizeof(clients_state) + nodes * sizeof(client) +
                               (size_t)nodes * self->config.together * sizeof(uint32_t),
                .on_boot = on_boot,
                .on_crash = on_crash,
                .on_indication = on_indication,
                .on_alarm = on_alarm,
                .is_stale = is_stale};
    self->load = (client_load){.drain = load_drain,
                               .is_complete = is_complete,
                               .is_idle = load_is_idle,
                               .waits = waits,
                               .awaits_recovery = awaits_recovery,
                               .is_of_busy = is_of_busy,
                               .free = destroy,
                               .driver = world_drive(w, &d),
                               .time_keys = self->config.entries == 0 ? "`think` or `hold`" : NULL};
    return &self->load;
}

bool lock_clients_has_client(const void *config, uint32_t node)
{
    const lock_clients_config *c = config;
    return load_has_client(c->clients, c->client_count, node);
}
