/* Creates a world and starts its nodes; answers questions of observers. */
#include "kernel/handler.h"

#include <stdio.h>

enum { NODES_MAX = 1 << 30 };

/* A handler that calls more functions of dasim.h never ends. An algorithm can have something to do
 * for each resource and node. */
enum { CALLS_MAX = 1000000 };
static const uint64_t calls_per_pair = 100;

static const volatile sig_atomic_t never_interrupted;

[[noreturn]] void kernel_abort(const char *condition, int line)
{
    fprintf(stderr, "dasim: a bug in dasim: kernel, line %d: %s\n", line, condition);
    abort();
}

void *kernel_allocate(size_t size)
{
    void *bytes = calloc(1, size ? size : 1);
    NEED_MEMORY(bytes != NULL);
    return bytes;
}

/* ------------------------------------------------------------------------------ creation */

static const char *check_places(const network_config *net, uint32_t nodes)
{
    bool used = net->usual.use_matrix;
    for (uint32_t i = 0; i < net->rule_count; i++) {
        used |= net->rules[i].quality.use_matrix;
    }
    if (used && (net->matrix == NULL || net->matrix->places == 0)) {
        return "links use a matrix of delays, but there is none";
    }
    for (uint32_t i = 0; used && net->places && i < nodes; i++) {
        if (net->places[i] >= net->matrix->places) {
            return "a node has a place that is not in the matrix of delays";
        }
    }
    return NULL;
}

static const char *check_config(const world_config *config)
{
    if (config->nodes == 0 || config->nodes > NODES_MAX) {
        return "the number of nodes must be 1 to 2^30";
    }
    if (config->resources == 0) {
        return "there must be at least one resource";
    }
    if (config->stack_size == 0 || config->stack_size > STACK_MAX) {
        return "the stack must have 1 to 8 components";
    }
    return check_places(&config->network, config->nodes);
}

static const char *build(world *w)
{
    const char *error = topology_build(w);
    error = error ? error : routes_init(w);
    if (!w->replays) {
        params_protect(w);
    }
    error = error ? error : layout_build(w);
    if (error) {
        return error;
    }
    rules_init(w);
    map_init(&w->held, sizeof(held_message));
    map_init(&w->pairs, sizeof(pair_state));
    transmitters_init(w);
    map_init(&w->cuts, sizeof(uint64_t));
    for (uint32_t i = 0; i < w->config.late_count; i++) {
        ALWAYS(w->config.late[i] < w->node_count);
    }
    return NULL;
}

world *world_new(const world_config *config, const char **error)
{
    return world_build(config, WORLD_SIMULATES, error);
}

world *world_build(const world_config *config, world_mode mode, const char **error)
{
    *error = check_config(config);
    if (*error) {
        return NULL;
    }
    world *w = kernel_allocate(sizeof *w);
    w->config = *config;
    w->replays = mode;
    w->g.end = INT64_MAX - 1;
    w->interrupt = &never_interrupted;
    w->head.worked_until = INT64_MAX;
    w->node_count = config->nodes;
    for (uint32_t i = 0; i < PURPOSE_DRIVER; i++) {
        w->keys[i] = rng_key_of(config->seed, i, 0);
    }
    w->handler.world = w;
    world_remove_observers(w);
    w->calls_max = CALLS_MAX + calls_per_pair * config->resources * config->nodes;
    *error = build(w);
    if (*error) {
        world_free(w);
        return NULL;
    }
    return w;
}

void world_free(world *w)
{
    if (w == NULL) {
        return;
    }
    for (uint32_t i = 0; i < w->config.stack_size; i++) {
        for (uint32_t list = 0; list < FORM_LISTS; list++) {
            forms_free(w->stack[i].forms[list]);
        }
    }
    rules_free(w);
    free(w->copied);
    free(w->later_duplicates);
    map_clear(&w->pairs);
    map_clear(&w->held);
    map_clear(&w->transmitters);
    map_clear(&w->waiting);
    routes_free(w);
    map_clear(&w->cuts);
    if (w->neighbours) {
        constant_free(w->neighbours, neighbours_bytes(w));
    }
    free(w->neighbour_first);
    free(w->ring_positions);
    free(w->time_fields);
    calls_forget(w);
    foreign_leave_place(w);
    guards_free(w);
    block_free(w->nodes, nodes_bytes(w));
    block_free(w->stable, stable_bytes(w));
    free(w->stable_copy);
    free(w->state_copy);
    free(w->still_running);
    free(w->clocks);
    free(w->disks);
    free(w->changed_body);
    free(w->observers);
    free(w->calls);
    free(w->posts);
    if (w->pending) {
        queue_free(w->pending);
        slab_clear(&w->events);
    }
    for (uint32_t i = 0; i < w->body_classes; i++) {
        slab_clear(&w->long_bodies[i]);
    }
    world_remove_drivers(w);
    free(w);
}

void world_remove_drivers(world *w)
{
    for (uint32_t i = 0; i < w->driver_count; i++) {
        free(w->driver_state[i]);
    }
    w->driver_count = 0;
}

/* --------------------------------------------------------------------- observers, drivers */

uint32_t world_drive(world *w, const driver *d)
{
    ALWAYS(!w->g.started && w->driver_count < DRIVERS_MAX);
    uint32_t number = w->driver_count++;
    w->drivers[number] = *d;
    w->driver_state[number] = kernel_allocate(d->state_bytes);
    w->shows_to_more |= d->on_record != NULL;
    w->watched |= d->on_record != NULL;
    w->intercepted |= d->on_send != NULL;
    return number;
}

void world_check_all_writes(world *w)
{
    ALWAYS(!w->g.started);
    w->checks_all = true;
}

void world_check_calls(world *w, call_check check)
{
    w->check_call = check;
}

void world_set_digest(world *w, digest *d)
{
    ALWAYS(!w->g.started);
    w->digest = d;
}

void world_set_chooser(world *w, chooser choose_instead, void *context)
{
    w->choose = choose_instead;
    w->choose_context = context;
}

void world_set_interrupt(world *w, const volatile sig_atomic_t *flag)
{
    w->interrupt = flag ? flag : &never_interrupted;
}

void world_set_worked_until(world *w, int64_t at)
{
    w->head.worked_until = at;
}

void world_set_clients_stopped_from(world *w, int64_t at)
{
    w->head.clients_stopped_from = at;
    if (at > 0 && w->head.worked_until == INT64_MAX) {
        w->head.worked_until = at - 1;
    }
}

bool world_is_interrupted(const world *w)
{
    return *w->interrupt != 0;
}

void *world_driver_state(world *w, uint32_t driver_index)
{
    return w->driver_state[driver_index];
}

uint64_t world_choose(world *w, uint32_t purpose, uint64_t subject, uint64_t n, uint64_t bound)
{
    ALWAYS(purpose >= PURPOSE_DRIVER);
    if (w->choose) {
        return w->choose(w->choose_context, purpose, subject, n, bound);
    }
    return rng_below(rng_draw(rng_key_of(w->config.seed, purpose, subject), n), bound);
}

/* --------------------------------------------------------------------------------- boot */

static bool is_late(const world_config *config, uint32_t node)
{
    for (uint32_t i = 0; i < config->late_count; i++) {
        if (config->late[i] == node) {
            return true;
        }
    }
    return false;
}

void node_boot(world *w, uint32_t node, bool recovering)
{
    core *c = core_of(w, node);
    uint64_t cause = w->cause;
    bool slow = c->service > 0 || w->config.service_time.kind != DISTRIBUTION_FIXED ||
                w->config.service_time.a > 0;
    w->handler.stable_is_new = world_is_unwritten(w, node, true);
    c->flags = (uint8_t)(CORE_UP | (slow ? CORE_SLOW : 0) | CORE_BOOTING |
                         (w->handler.stable_is_new ? CORE_LOST : 0));
    uint32_t incarnation = ++c->incarnation;
    w->cause = emit(w, RECORD_BOOT, 0, node, NOBODY, recovering, cause, NULL, 0, REASON_NONE);
    c->flags &= (uint8_t)~(CORE_BOOTING | CORE_LOST);
    for (uint32_t i = 0; i < w->config.stack_size && is_running(c, incarnation) && !w->g.failed;
         i++) {
        if (w->stack[i].stable_size > 0) { /* so that a full check does not change world_hash() */
            guard_set(stable_end_of(w, node, &w->stack[i]));
        }
        if (w->stack[i].algorithm->on_boot) {
            bool joins = w->config.late_count > 0 &&
                         (component_assumes(&w->config.stack[i]) & DASIM_JOIN_IS_RECOVERY) &&
                         is_late(&w->config, node);
            DECLARE_STACK_GAP(gap);
            handler_begin(w, gap, c, node, i, ON_BOOT, NULL, 0);
            w->stack[i].algorithm->on_boot(&w->view->self, recovering || joins);
            handler_end(w);
        }
    }
    for (uint32_t i = 0; i < w->driver_count && is_running(c, incarnation); i++) {
        if (w->drivers[i].on_boot) {
            w->drivers[i].on_boot(w->drivers[i].self, w, node, recovering);
        }
    }
    w->cause = cause;
}

static void start_nodes(world *w, void *context)
{
    enum { USUAL_NODES_MAX = 200 }; /* a signal does not wait for the start of more nodes */
    (void)context;
    for (uint32_t i = 0; i < w->node_count && !w->halted && !w->g.failed; i++) {
        if (!is_late(&w->config, i)) {
            node_boot(w, i, false);
        }
        if (i >= USUAL_NODES_MAX && *w->interrupt) {
            world_halt(w);
        }
    }
    for (uint32_t i = 0; i < w->driver_count; i++) {
        if (w->drivers[i].on_start) {
            w->drivers[i].on_start(w->drivers[i].self, w);
        }
    }
    calls_drain(w);
}

void world_start(world *w)
{
    ALWAYS(!w->g.started);
    w->g.started = 1;
    clocks_init(w);
    modules_run(w, start_nodes, NULL);
    w->cause = 0;
}

void world_stop(world *w)
{
    w->g.stopped = 1;
}

/* -------------------------------------------------------------------------------- reading */

int64_t world_timer_drew_at(const world *w)
{
    return w->g.timer_drew_at;
}

int64_t world_now(const world *w)
{
    return w->g.now;
}

uint64_t world_events_at_instant(const world *w)
{
    return w->g.at_instant;
}

bool world_seems_stuck(const world *w)
{
    return w->g.at_instant > 100000 && w->g.at_instant > w->g.events / 2;
}

uint64_t world_events(const world *w)
{
    return w->g.events;
}

uint64_t world_cause(const world *w)
{
    return w->cause;
}

uint64_t world_last_crash(const world *w)
{
    return w->last_crash;
}

uint64_t world_records(const world *w)
{
    return w->halted ? w->records_at_halt : w->g.records;
}

const world_config *world_config_of(const world *w)
{
    return &w->config;
}

uint32_t world_nodes(const world *w)
{
    return w->node_count;
}

uint32_t world_incarnation(const world *w, uint32_t node)
{
    return core_of(w, node)->incarnation;
}

bool world_is_up(const world *w, uint32_t node)
{
    return core_of(w, node)->flags & CORE_UP;
}

bool world_is_paused(const world *w, uint32_t node)
{
    return core_of(w, node)->flags & CORE_PAUSED;
}

const void *world_state(const world *w, uint32_t node, uint32_t component)
{
    return (const unsigned char *)core_of(w, node) + w->stack[component].state_offset;
}

const void *world_stable(const world *w, uint32_t node, uint32_t component)
{
    return w->stable + (size_t)node * w->stable_stride + w->stack[component].stable_offset;
}

bool world_is_unwritten(const world *w, uint32_t node, bool is_stable)
{
    const core *c = core_of(w, node);
    return c->incarnation == 0 || (c->flags & (is_stable ? CORE_LOST : CORE_BOOTING));
}

bool world_is_heard(const world *w, uint32_t component)
{
    return w->stack[component].is_heard;
}

uint32_t world_component(const world *w, const char *service)
{
    uint32_t best = stack_best_providers(&w->config, service);
    if (best == 0) {
        return STACK_MAX;
    }
    uint32_t last = 31 - (uint32_t)__builtin_clz(best);
    return w->stack[last].is_heard || !stack_are_several(best) ? last : STACK_MAX;
}

uint32_t world_below(const world *w, uint32_t component)
{
    uint32_t below = 1u << component;
    for (uint32_t i = component + 1; i-- > 0;) {
        for (uint32_t use = 0; (below >> i & 1) && use < USES_MAX; use++) {
            if (w->stack[i].lower[use] != COMPONENT_NONE) {
                below |= 1u << w->stack[i].lower[use];
            }
        }
    }
    return below;
}

const module_failure *world_failure(const world *w)
{
    return w->g.failed ? &w->g.failure : NULL;
}

size_t world_bytes(const world *w)
{
    size_t bytes = sizeof *w + (size_t)w->node_count * (w->node_stride + (size_t)w->stable_stride);
    bytes += w->clocks ? w->node_count * sizeof *w->clocks : 0;
    bytes += queue_bytes(w->pending) + (size_t)w->events.capacity * (w->events.stride + 4u);
    for (uint32_t i = 0; i < w->body_classes; i++) {
        bytes += (size_t)w->long_bodies[i].capacity * (w->long_bodies[i].stride + 4u);
    }
    bytes += (size_t)w->pairs.capacity * w->pairs.stride;
    bytes += (size_t)w->held.capacity * w->held.stride;
    bytes += w->neighbours ? (w->node_count + 2u + w->neighbour_first[w->node_count]) * 4u : 0;
    return bytes;
}
