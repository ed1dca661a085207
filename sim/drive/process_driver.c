/* Processes as a driver and as a load: starts, crashes, indications; which process is on which
 * node. */
#include "drive/process_internal.h"

/* -------------------------------------------------------------------------------- callbacks */

static void on_lock(const processes *self, world *w, uint32_t node, uint32_t op,
                    const dasim_lock *lock)
{
    if (lock->resource >= self->resources) {
        return;
    }
    if (op == DASIM_GRANTED) {
        process_on_granted(self, w, node, lock);
    } else if (op == DASIM_LOST) {
        process_on_lost(self, w, node, lock);
    }
}

static void on_access(const processes *self, world *w, uint32_t node, uint32_t op,
                      const dasim_access *access)
{
    operation_kind kind = op == DASIM_READ_DONE ? OPERATION_READ : OPERATION_WRITE;
    uint32_t id = access->tag;
    process_state *s = process_state_of(self, w);
    if (id >= self->count || process_node(self, s, id) != node) {
        return;
    }
    process *p = &s->processes[id];
    if (p->phase == PHASE_WAITING && p->kind == kind && p->object == access->object) {
        process_answer(self, w, id, access->value);
    } else {
        p->has_access = false;
    }
}

/* Answers the ELECT of every process of the node. */
static void on_leader(const processes *self, world *w, uint32_t node, uint32_t leader)
{
    process_state *s = process_state_of(self, w);
    uint32_t host = self->host_of[node], i = 0, id;
    process_host_at(self, s, host)->leader = leader + 1;
    process_host_has_changed(self, w, host);
    while (leader != NOBODY && (id = process_next(self, s, node, &i)) != NOBODY) {
        const process *p = &s->processes[id];
        if (p->phase == PHASE_WAITING && p->kind == OPERATION_ELECT) {
            process_answer(self, w, id, leader);
        }
    }
}

/* An indication of a service with operations of its own. */
static void on_service(const processes *self, world *w, uint32_t node, uint32_t component,
                       uint32_t op, const void *arg, size_t size)
{
    if (component == self->mutex && size >= sizeof(dasim_lock)) {
        on_lock(self, w, node, op, arg);
    } else if (component == self->memory && size >= sizeof(dasim_access)) {
        on_access(self, w, node, op, arg);
    } else if (component == self->election && op == DASIM_LEADER && size >= sizeof(dasim_leader)) {
        on_leader(self, w, node, ((const dasim_leader *)arg)->leader);
    }
}

static void on_indication(void *context, world *w, uint32_t node, uint32_t component, uint32_t op,
                          const void *arg, size_t size)
{
    const processes *self = context;
    if (self->host_of[node] == NOBODY) {
        return;
    }
    if (op < DASIM_OWN && self->channels >> component & 1) {
        if (size >= sizeof(dasim_call)) {
            process_on_answer(self, w, node, component, op, arg, size);
        }
        return;
    }
    if (op < DASIM_OWN) {
        on_service(self, w, node, component, op, arg, size);
    }
    bool is_answer = component == self->memory || (component == self->mutex && op == DASIM_GRANTED);
    if (op >= DASIM_OWN || !is_answer) {
        process_on_indication(self, w, node, (process_indication){component, op, arg, size, false});
    }
}

static void on_boot(void *context, world *w, uint32_t node, bool recovering)
{
    (void)recovering;
    const processes *self = context;
    process_state *s = process_state_of(self, w);
    uint32_t host = self->host_of[node];
    if (host == NOBODY) {
        return;
    }
    for (uint32_t i = self->first[host]; i < self->first[host + 1]; i++) {
        uint32_t id = self->order[i];
        process *p = &s->processes[id];
        const bool returns = p->phase == PHASE_DEAD && self->config.processes[id].on_recover;
        if (returns && p->kill != 0) { /* the crash came before the node could handle the kill */
            char *note = g_strdup_printf("%s: does not start again, because it was killed",
                                         self->config.name(self->config.context, id));
            world_note(w, node, id, note, strlen(note));
            g_free(note);
        } else if (returns || p->phase == PHASE_NEW) {
            p->known = 0;
            process_start(self, w, id);
        }
    }
}

static void on_crash(void *context, world *w, uint32_t node)
{
    const processes *self = context;
    process_state *s = process_state_of(self, w);
    uint32_t host = self->host_of[node];
    if (host == NOBODY) {
        return;
    }
    if (self->config.before_death) {
        self->config.before_death(self->config.context, node, FUTURE_CRASH);
    }
    for (uint32_t i = self->first[host]; i < self->first[host + 1]; i++) {
        if (process_is_alive(&s->processes[self->order[i]])) {
            process_crash(self, w, self->order[i]);
        }
    }
    process_host_at(self, s, host)->leader = 0;
    uint32_t count = self->first[host + 1] - self->first[host] + self->config.children;
    world_count_stale(w, PROCESS_ALARMS_MAX * count);
    process_crash_children(self, w, node);
    process_crash_locks(self, w, node);
    load_check_end(&self->load, w);
}

/* -------------------------------------------------------------------------------- as a load */

static bool is_idle(const client_load *load, const world *w)
{
    const process_state *s = process_state_of((const processes *)load, w);
    return s->counts.busy + s->requests == 0;
}

static bool awaits_recovery(const client_load *load, const world *w, uint32_t node)
{
    const processes *self = (const processes *)load;
    const process_state *s = process_state_of(self, w);
    uint32_t host = self->host_of[node];
    if (host == NOBODY) {
        return false;
    }
    for (uint32_t i = self->first[host]; i < self->first[host + 1]; i++) {
        uint32_t id = self->order[i], phase = s->processes[id].phase;
        if (phase == PHASE_NEW || (phase == PHASE_DEAD && self->config.processes[id].on_recover)) {
            return true;
        }
    }
    return false;
}

static bool waits(const client_load *load, const world *w, uint32_t node)
{
    const processes *self = (const processes *)load;
    const process_state *s = process_state_of(self, w);
    for (uint32_t id = 0; id < self->count; id++) {
        if (s->processes[id].phase == PHASE_WAITING && process_node(self, s, id) == node) {
            return true;
        }
    }
    return false;
}

bool process_is_in_call(const processes *self, const world *w, uint32_t id, uint32_t node)
{
    const process_state *s = process_state_of(self, w);
    return s->processes[id].phase == PHASE_WAITING && process_node(self, s, id) == node;
}

static bool is_of_busy(const client_load *load, const world *w, uint32_t node, uint64_t alarm)
{
    const process *p = &process_state_of((const processes *)load, w)->processes[alarm >> 32];
    (void)node;
    return p->turn == (uint32_t)alarm && (p->phase == PHASE_WAITING || p->holds > 0) &&
           process_is_alive(p);
}

static void destroy(client_load *load)
{
    processes_free((processes *)load);
}

client_load *processes_load(processes *self)
{
    return &self->load;
}

int64_t processes_last_end(const processes *self, const world *w)
{
    const process_state *s = process_state_of(self, w);
    int64_t last = 0;
    for (uint32_t id = 0; id < self->count; id++) {
        last = process_is_alive(&s->processes[id]) ? last : MAX(last, s->processes[id].since);
    }
    return last;
}

static process_awaits awaits_of(const process *p, process_step step)
{
    if (step == PROCESS_REPEATS) {
        return p->loop.looks.reach == REACH_NOTHING ? AWAITS_NOTHING
               : p->loop.looks.reach == REACH_NODE  ? AWAITS_NODE
                                                    : AWAITS_ANY;
    }
    return p->kind == OPERATION_CALL    ? AWAITS_ANSWER
           : p->kind == OPERATION_AWAIT ? AWAITS_CHILD
           : p->kind == OPERATION_LOCK  ? AWAITS_RESOURCE
           : p->kind == OPERATION_ASK   ? AWAITS_REPLY
           : p->kind == OPERATION_HEAR  ? AWAITS_INDICATION
                                        : AWAITS_SERVICE;
}

process_step process_step_of(const processes *self, const world *w, uint32_t id)
{
    const process *p = &process_state_of(self, w)->processes[id];
    if (!process_is_alive(p)) {
        return PROCESS_ENDED;
    }
    if (process_repeats(self, w, id)) {
        return PROCESS_REPEATS;
    }
    bool waits = p->phase == PHASE_WAITING && !p->is_woken && p->until <= world_now(w) &&
                 !polling_can_wake(self, w, id);
    return waits ? PROCESS_WAITS : PROCESS_CONTINUES;
}

/* A loop that polls is known by its call, not by the sleep between two calls. */
static void describe_loop(const process *p, process_status *out)
{
    const operation_kind last = (operation_kind)p->loop.last_kind;
    const bool has_words =
        last == OPERATION_CALL
            ? p->loop.has_descriptor
            : last == OPERATION_READ || last == OPERATION_AWAIT || last == OPERATION_LEADER;
    const bool polls = out->kind == OPERATION_SLEEP && out->awaits != AWAITS_NOTHING && has_words;
    out->loop_kind = polls ? last : out->kind;
    out->loop_object = polls ? p->loop.last_object : out->object;
    out->loop_line = polls ? (uint32_t)p->loop.last_line : 0;
}

bool process_status_of(const processes *self, const world *w, uint32_t id, process_status *out)
{
    process_state *s = process_state_of(self, w);
    const process *p = &s->processes[id];
    if (!process_is_alive(p) && p->cause == 0) {
        return false;
    }
    bool has_asked = process_is_alive(p) && p->kind != OPERATION_SLEEP && p->phase != PHASE_STOPPED;
    *out = (process_status){.step = process_step_of(self, w, id),
                            .is_before_call = p->phase == PHASE_STOPPED,
                            .has_indication = p->phase == PHASE_STOPPED && p->value == 1,
                            .cycles = process_cycles_for_ever(self, w, id),
                            .can_be_surprised = process_can_be_surprised(self, w, id),
                            .has_crashed = p->lives.crashes > 0,
                            .repeats_life = process_repeats_life(&p->lives),
                            .is_of_round = process_is_of_round(p),
                            .kill = p->kill,
                            .has_timeout = p->until >= 0,
                            .kind = (operation_kind)p->kind,
                            .object = p->object,
                            .call = p->call,
                            .holder = NOBODY,
                            .index = process_index(self, s, id),
                            .parent = p->parent - 1u, /* 0 - 1 is NOBODY */
                            .since = p->since,
                            .steps = p->loop.steps.steps,
                            .record = has_asked ? p->asked : p->cause};
    out->awaits = awaits_of(p, out->step);
    const processes_config *c = &self->config;
    bool is_active_server =
        process_is_alive(p) && out->step != PROCESS_WAITS && c->serves && c->serves(c->context, id);
    if (is_active_server && p->loop.misses > 1 &&
        (p->kind == OPERATION_LOCK || p->kind == OPERATION_SLEEP)) {
        out->object = p->kind == OPERATION_LOCK ? p->object : p->loop.missed_resource;
        uint32_t holder = process_in_front(self, w, id, out->object);
        out->holder = holder == id ? NOBODY : holder;
    } else if (!is_active_server && p->kind == OPERATION_LOCK) {
        out->holder = process_in_front(self, w, id, p->object);
    }
    enum { FUTILE_MIN = 64 }; /* more calls than one round of a server has */
    if (is_active_server && out->awaits != AWAITS_NOTHING) {
        out->awaits = p->loop.futile >= FUTILE_MIN         ? AWAITS_CLOSED_INPUT
                      : p->loop.without_room >= FUTILE_MIN ? AWAITS_ROOM
                                                           : out->awaits;
    }
    if (out->step == PROCESS_REPEATS) {
        last_change since = process_loop_since(self, w, id);
        out->since = since.at;
        out->record = out->awaits == AWAITS_NOTHING ? p->cause : since.record;
        describe_loop(p, out);
    }
    return true;
}

/* -------------------------------------------------------------------------------- the hosts */

/* A counting sort of the processes by host. */
static void sort_by_host(processes *self, uint32_t nodes)
{
    const process_config *all = self->config.processes;
    uint32_t count = self->config.count;
    self->host_of = g_new(uint32_t, nodes);
    memset(self->host_of, 0xFF, nodes * sizeof *self->host_of); /* NOBODY */
    for (uint32_t i = 0; i < count; i++) {
        g_assert(all[i].node < nodes);
        if (self->host_of[all[i].node] == NOBODY) {
            self->host_of[all[i].node] = self->hosts++;
        }
    }
    self->first = g_new0(uint32_t, self->hosts + 2u);
    self->order = g_new(uint32_t, count + 1u);
    self->index = g_new(uint32_t, count + 1u);
    for (uint32_t i = 0; i < count; i++) {
        self->index[i] = self->first[self->host_of[all[i].node] + 2]++;
    }
    for (uint32_t i = 2; i < self->hosts + 2; i++) {
        self->first[i] += self->first[i - 1];
    }
    for (uint32_t i = 0; i < count; i++) {
        self->order[self->first[self->host_of[all[i].node] + 1]++] = i;
    }
}

/* The component whose clients the processes are; STACK_MAX: there is none. */
static uint32_t find_component(const world *w, const char *service)
{
    uint32_t component = world_component(w, service);
    return component < STACK_MAX && world_is_heard(w, component) ? component : STACK_MAX;
}

static uint32_t find_channels(const world *w)
{
    const world_config *config = world_config_of(w);
    uint32_t channels = 0;
    for (uint32_t i = 0; i < config->stack_size; i++) {
        bool is_channel = algorithm_provides(config->stack[i].algorithm, DASIM_CHANNEL);
        channels |= (uint32_t)(is_channel && world_is_heard(w, i)) << i;
    }
    return channels;
}

processes *processes_new(world *w, const processes_config *config)
{
    processes *self = g_new0(processes, 1);
    self->config = *config;
    self->count = config->count + config->children;
    self->request = g_byte_array_new();
    self->channels = find_channels(w);
    for (uint32_t i = 0; i < world_config_of(w)->stack_size; i++) {
        self->known_channels[i] = meetings_find_channel(world_config_of(w)->stack[i].algorithm);
        self->patience[i].time = load_patience_of(&world_config_of(w)->stack[i]);
        self->patience[i].components = 1u << i | stack_used_by(world_config_of(w), i);
    }
    self->mutex = find_component(w, DASIM_MUTEX);
    self->mutex_parts = stack_carriers_of(world_config_of(w), self->mutex);
    self->memory = find_component(w, DASIM_MEMORY);
    self->election = find_component(w, DASIM_ELECTION);
    self->resources = world_config_of(w)->resources;
    sort_by_host(self, world_nodes(w));
    driver d = {.self = self,
                .state_bytes = sizeof(process_state) + self->count * sizeof(process) +
                               self->hosts * sizeof(process_host) + process_locks_size(self),
                .on_boot = on_boot,
                .on_crash = on_crash,
                .on_indication = on_indication,
                .on_alarm = process_on_alarm,
                .on_post = process_on_post,
                .is_stale = process_alarm_is_stale};
    self->load = (client_load){.drain = load_drain,
                               .is_complete = load_is_complete,
                               .is_idle = is_idle,
                               .waits = waits,
                               .awaits_recovery = awaits_recovery,
                               .is_of_busy = is_of_busy,
                               .free = destroy,
                               .driver = world_drive(w, &d)};
    return self;
}

void processes_free(processes *self)
{
    if (self) {
        g_free(self->host_of);
        g_free(self->first);
        g_free(self->order);
        g_free(self->index);
        g_byte_array_free(self->request, TRUE);
        g_free(self);
    }
}
