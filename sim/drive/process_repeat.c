/*
 * Does a process repeat the same steps until something changes? For example, it reads a flag in a
 * loop, or tries to lock a mutex again and again. If all processes wait or do this, nothing will
 * ever change.
 *
 * A process is in such a loop if it returns to the same position (see processes_config) after steps
 * that change nothing for others: it has slept, read, made calls that failed, or left a word as it
 * was, as a test-and-set of a lock that is held does. The same steps follow again until a process
 * on which they depend changes something, or until an answer is different because a message has
 * arrived. So the answers of each period are compared.
 *
 * process_polling.c adds loops that read under a lock.
 *
 * Processes also share variables of Lua, which a function can change without a step. So after a
 * function outside of a loop has continued, the position must be the same again. A loop can also
 * set such a variable and reset it in each period, and another loop can see that much later. So
 * when all processes seem stuck, each loop is watched for one period. If it changes the position of
 * another one, no loop of the run is certain.
 *
 * A component can change its answer because time passes, for example when a lease ends. It reads
 * the clock for this, which nobody sees; but the durations are among its parameters. So a loop that
 * asks components must go on for longer than all of these, unless all its answers are final, such
 * as the end of a stream. A component does not count if neither it nor one that it uses has used
 * its clock or a timer. A component of the user can have any limit in its code. So such a loop is
 * not certain if this component has used its clock or a timer, or if its state changes or messages
 * are sent in each period.
 *
 * A timeout changes nothing only if the attempts together are like one long wait. So it is with a
 * resource, as long as the request of the node is pending. A grant that comes too late ends this
 * request, and counts as a change. So does each p:ask() or p:elect(), which sends a new request,
 * and a wait during which the attempt of another process can succeed (see process_meetings.c).
 *
 * A process that sends a heartbeat again and again is in a loop, too, although its steps matter to
 * others: it will never do anything else. That is not certain if it also looks or has a timeout
 * while something changes in the second half of the run: equal answers so far can be a matter of
 * timing or luck.
 *
 * Two processes in a livelock change words for each other, and preemption varies their order. So
 * their answers have no period. Such a process cycles, too, if it returns to the same position
 * again and again, and soon receives no new answers: then it does not count in a word.
 * It could still count in a semaphore or in a service, whose answers do not show the count. So it
 * must give back all that it takes, and must not use p:ask().
 *
 * If random numbers are drawn in such a loop, the next one can end it. Then the process only
 * wanders: nothing about it is certain, but its steps are no progress.
 *
 * To determine a position costs as much as a hundred steps. So this is done only for the first
 * steps after step 128, 256, 512, ...: a window. A longer period ends with the same steps that came
 * before the window. So the position is also compared the first few times that these steps recur.
 */
#include "drive/process_internal.h"

#include "base/duration.h"
#include "base/rng.h"
#include "kernel/short_timers.h"

#include <string.h>

/* Steps before the first search, steps of a window, and comparisons after it. */
enum { LOOKS_MIN = 128, STEPS_MIN = 64, WINDOW = 32, COMPARED_MAX = 32 };

/* A process that makes so many steps at the same time, and is then in a loop, will not let the time
 * advance. The loop can have up to INSTANT_WINDOW steps. */
enum { STEPS_AT_INSTANT = 200000, INSTANT_WINDOW = 1024 };

/* Steps between two searches for the position of an orbit, and of one search. A search is longer
 * after many steps, because a process with several variables is seldom at the same position. */
enum { ORBIT_STEPS = 4096, ORBIT_SEARCH_MIN = 64, ORBIT_SEARCH_MAX = 4096, STEPS_PER_LOOK = 512 };

/* Different answers: so few can come at any time. Of more, none may be new. */
enum { ORBIT_ANSWERS_FEW = 44, ORBIT_ANSWERS_MAX = ORBIT_ANSWER_BITS / 2 };

void process_host_has_changed(const processes *self, world *w, uint32_t host)
{
    process_state *s = process_state_of(self, w);
    last_change *changes[] = {&s->change, &process_host_at(self, s, host)->change};
    for (size_t i = 0; i < G_N_ELEMENTS(changes); i++) {
        *changes[i] = (last_change){world_now(w), world_records(w), changes[i]->count + 1};
    }
}

void process_has_changed(const processes *self, world *w, uint32_t id)
{
    uint32_t node = process_node(self, process_state_of(self, w), id);
    process_host_has_changed(self, w, self->host_of[node]);
}

static process_reach reach_of(const operation *o)
{
    bool is_local =
        o->kind == OPERATION_AWAIT ||
        (o->kind == OPERATION_CALL && (o->call == DASIM_LOAD || o->call == DASIM_WAIT ||
                                       o->call == DASIM_POST || dasim_is_update(o->call)));
    return o->kind == OPERATION_SLEEP ? REACH_NOTHING : is_local ? REACH_NODE : REACH_ALL;
}

/* Nothing has changed that can change the steps of the loop. */
static bool is_unchanged(const processes *self, const world *w, uint32_t id)
{
    const process_state *s = process_state_of(self, w);
    const process_loop *l = &s->processes[id].loop;
    return l->looks.reach == REACH_NOTHING ||
           (l->looks.reach == REACH_NODE
                ? l->node_changes == process_host_of(self, w, id)->change.count
                : l->changes == s->change.count);
}

/* Has one of these components used its clock or a timer? `components` has a bit for each. */
static bool measure_time(const world *w, uint32_t components)
{
    bool does = false;
    for (uint32_t i = 0; i < world_config_of(w)->stack_size && !does; i++) {
        does =
            (components >> i & 1) && (world_has_read_clock(w, i) || world_shortest_timer(w, i) > 0);
    }
    return does;
}

static bool user_measures_time(const processes *self, const world *w)
{
    return measure_time(w, self->config.of_user);
}

/* A checksum of the states and random draws of the components of the user, and of the number of
 * messages: their latencies can decide a race in such a component. */
static uint64_t states_of_user(const processes *self, const world *w)
{
    uint64_t sum = 0;
    for (uint32_t node = 0; self->config.of_user != 0 && node < world_nodes(w); node++) {
        sum += world_hash_of_node(w, node, self->config.of_user) + world_messages_sent(w, node);
    }
    return sum;
}

/* As load_patience(), but without the components that have not noticed any time so far. */
static int64_t patience_of(const processes *self, const world *w)
{
    int64_t longest = 0;
    for (uint32_t i = 0; i < world_config_of(w)->stack_size; i++) {
        if (self->patience[i].time > longest && measure_time(w, self->patience[i].components)) {
            longest = self->patience[i].time;
        }
    }
    return longest;
}

/* The answers of components would have changed by now if time alone could change them. */
static bool has_lasted(const processes *self, const world *w, uint32_t id)
{
    const process_loop *l = &process_state_of(self, w)->processes[id].loop;
    if (l->looks.can_change && user_measures_time(self, w)) {
        return false;
    }
    const int64_t patience = l->looks.can_change ? patience_of(self, w) : 0;
    if (patience == 0) {
        return true;
    }
    int64_t lasted = world_now(w) - process_loop_since(self, w, id).at;
    return lasted > patience && lasted - patience > load_set_back(w);
}

/* A checksum of the positions of other loops. To limit the time, it has only the next few. */
static uint64_t other_loops(const processes *self, const process_state *s, uint32_t id)
{
    enum { OTHERS_MAX = 16 };
    uint64_t sum = 0;
    for (uint32_t i = 1, count = 0; i < self->count && count < OTHERS_MAX; i++) {
        uint32_t other = (id + i) % self->count;
        if (s->processes[other].loop.looks.length > 0 && process_is_alive(&s->processes[other])) {
            sum += self->config.position(self->config.context, other);
            count++;
        }
    }
    return sum;
}

void process_resume(const processes *self, world *w, uint32_t id, const answer *last,
                    operation *next)
{
    process_state *s = process_state_of(self, w);
    const process_loop *l = &s->processes[id].loop;
    bool is_watched = l->watched > 0 && l->looks.length > 0;
    uint64_t before = is_watched ? other_loops(self, s, id) : 0;
    s->runs += l->looks.length == 0 && l->steps.length == 0;
    s->resumed = id;
    self->config.resume(self->config.context, w, id, last, next);
    s->loops_interact |= is_watched && other_loops(self, s, id) != before;
}

static void watch_loops(const processes *self, process_state *s)
{
    for (uint32_t id = 0; id < self->count; id++) {
        s->processes[id].loop.watched = s->processes[id].loop.looks.length;
    }
}

void processes_variables_changed(const processes *self, const world *w)
{
    process_state_of(self, w)->runs++;
}

/* A call without a descriptor is a step for each channel that it tries. These steps differ only in
 * their object. 0: the position is not known. */
static uint64_t position_of_step(const processes *self, const process_state *s, uint32_t id)
{
    uint64_t position = self->config.position(self->config.context, id);
    return position == 0 ? 0 : position + 2 * (uint64_t)s->processes[id].object;
}

/* Is the process at the position again at which the known period began? To save time, this is
 * determined only if no other function has continued during the last period. */
static bool is_back(const processes *self, process_state *s, uint32_t id, process_period *p)
{
    if (p->runs == s->runs) {
        return true;
    }
    if (p->before != s->runs) {
        p->before = s->runs;
        return true;
    }
    p->runs = s->period_runs = s->runs;
    return position_of_step(self, s, id) == p->position;
}

/* The known period ends, and the next one begins. */
static void end_period(const processes *self, const world *w, uint32_t id, process_period *p)
{
    process_state *s = process_state_of(self, w);
    p->is_confirmed = p->answers == p->expected && is_back(self, s, id, p);
    if (!p->is_confirmed) {
        p->length = 0;
        p->position = 0; /* only the next window can begin a new period */
        s->runs++;
    }
    p->left = p->length;
    p->answers = 0;
    p->lasts = world_now(w) - p->began;
    p->began = world_now(w);
}

/* Can the position at this step begin or end the period of a loop? *begins: it can begin it. */
static bool needs_position(process_period *p, uint32_t min, uint64_t trail, bool *begins)
{
    uint32_t first = min;
    while (first <= p->steps / 2) {
        first *= 2;
    }
    *begins = p->steps == first;
    if (p->steps <= first + WINDOW) {
        return p->steps >= first;
    }
    bool recurs = p->left == first && trail == p->trail && p->compared < COMPARED_MAX;
    p->compared += recurs;
    return recurs;
}

/* Each step shifts the earlier ones by 4 bits. The length of a sleep can be random, so neither
 * values nor timeouts count. */
static uint64_t extend_trail(uint64_t trail, const operation *o)
{
    uint64_t call = (uint64_t)o->kind << 56 ^ (uint64_t)o->call << 32 ^ o->object;
    uint64_t target = (uint64_t)o->descriptor << 32 ^ o->flags;
    return (trail << 4) + rng_mix(call ^ RNG_SECRET_0, target ^ RNG_SECRET_1);
}

/* The process begins a step of a possible period. */
static void search(const processes *self, const world *w, uint32_t id, process_period *p,
                   uint32_t min, process_reach reach)
{
    const uint64_t trail = process_state_of(self, w)->processes[id].loop.trail;
    bool begins;
    p->steps++;
    p->reach = MAX(p->reach, reach);
    if (p->length > 0) {
        if (--p->left == 0) {
            end_period(self, w, id, p);
        }
        return;
    }
    if (!needs_position(p, min, trail, &begins)) {
        return;
    }
    uint64_t position = position_of_step(self, process_state_of(self, w), id);
    if (begins) {
        *p = (process_period){.position = position,
                              .trail = trail,
                              .steps = p->steps,
                              .left = p->steps, /* the first step of the window */
                              .reach = reach,
                              .states = states_of_user(self, w),
                              .began = world_now(w)};
    } else if (position != 0 && position == p->position &&
               (!p->can_change || states_of_user(self, w) == p->states)) {
        p->length = p->steps - p->left;
        p->left = p->length;
        p->expected = p->answers;
        p->answers = 0;
        p->lasts = world_now(w) - p->began;
        p->began = world_now(w);
        process_state *s = process_state_of(self, w);
        p->runs = p->before = s->period_runs = s->runs;
    }
}

/* The process begins its next step. Searches become rare while it does not return. */
static void follow_orbit(const processes *self, uint32_t id, process_orbit *o, uint64_t steps)
{
    if (steps < MAX(o->check, ORBIT_STEPS)) {
        return;
    }
    const processes_config *c = &self->config;
    uint64_t position =
        (c->position_but_draws ? c->position_but_draws : c->position)(c->context, id);
    uint64_t search = CLAMP(steps / STEPS_PER_LOOK, ORBIT_SEARCH_MIN, ORBIT_SEARCH_MAX);
    bool is_closed = o->different <= ORBIT_ANSWERS_FEW ||
                     (o->different <= ORBIT_ANSWERS_MAX && steps - o->last_new > steps / 4);
    bool can_return = o->position != 0 && is_closed;
    if (can_return && position == o->position && o->unseen == 0) {
        uint64_t drawn = c->position(c->context, id);
        o->returns = true;
        o->draws = drawn != o->drawn;
        o->drawn = drawn;
        o->check = steps + ORBIT_STEPS;
    } else if (!can_return || steps >= o->check + (o->returns ? ORBIT_SEARCH_MAX : search)) {
        *o = (process_orbit){.position = position,
                             .drawn = c->position(c->context, id),
                             .check = 2 * steps};
    }
}

void process_look(const processes *self, world *w, uint32_t id, const operation *o)
{
    process_loop *l = &process_state_of(self, w)->processes[id].loop;
    process_reach reach = reach_of(o);
    last_change now = {world_now(w), world_records(w), 0};
    const processes_config *c = &self->config;
    if (reach == REACH_NOTHING) { /* sleeps in earlier lines can be no part of the loop */
        const uint64_t line = UINT64_C(1) << (c->line ? c->line(c->context, id) : 0) % 64;
        l->rests = l->sleep_lines & line ? l->rests : now;
        l->sleep_lines |= line;
    } else {
        l->sleep_lines = 0;
        l->last_kind = o->kind;
        l->last_object = o->object;
        l->last_line = c->line && l->looks.length > 0 ? c->line(c->context, id) : 0;
        l->began = l->has_looked ? l->began : now;
        l->has_looked = true;
    }
    if (o->kind != OPERATION_CALL && o->kind != OPERATION_SLEEP) {
        l->futile = o->kind == OPERATION_AWAIT ? l->futile : 0; /* its answer decides */
        l->without_room = 0;
    }
    if (self->config.position == NULL) {
        return;
    }
    l->looks.reach = MAX(l->looks.reach, reach);
    l->looks.can_change |= (uint32_t)l->can_change;
    l->can_change = reach == REACH_ALL;
    if (!is_unchanged(self, w, id)) {
        process_state_of(self, w)->runs += l->looks.length > 0;
        l->looks = (process_period){.reach = reach};
        l->changes = process_state_of(self, w)->change.count;
        l->node_changes = process_host_of(self, w, id)->change.count;
    }
    l->trail = extend_trail(l->trail, o);
    search(self, w, id, &l->looks, LOOKS_MIN, reach);
    search(self, w, id, &l->steps, STEPS_MIN, reach);
    follow_orbit(self, id, &l->orbit, l->steps.steps);
    l->orbit.unseen += o->kind == OPERATION_ASK || o->kind == OPERATION_HEAR;
    l->watched -= l->watched > 0;
    bool repeated = l->repeats;
    l->repeats = process_repeats(self, w, id);
    if (l->repeats && !repeated && processes_are_stuck(self, w)) {
        watch_loops(self, process_state_of(self, w));
        world_stop(w); /* so that the run looks for its end now */
    }
}

static uint64_t hash_answer(uint64_t sum, const void *bytes, size_t size)
{
    for (size_t i = 0; i < size; i += sizeof sum) {
        uint64_t word = 0;
        memcpy(&word, (const char *)bytes + i, MIN(size - i, sizeof word));
        sum = rng_mix(sum ^ RNG_SECRET_0, word ^ RNG_SECRET_1);
    }
    return sum;
}

void process_take_answer(const processes *self, const world *w, uint32_t id, const void *bytes,
                         size_t size)
{
    process *p = &process_state_of(self, w)->processes[id];
    process_loop *l = &p->loop;
    if (process_restarts(self, id)) {
        p->lives.answers = hash_answer(p->lives.answers, bytes, size);
    }
    const uint64_t sum = l->steps.steps >= STEPS_MIN ? hash_answer(size, bytes, size) : size;
    uint64_t *word = &l->orbit.answers[sum % ORBIT_ANSWER_BITS / 64], bit = UINT64_C(1) << sum % 64;
    if (!(*word & bit)) {
        *word |= bit;
        l->orbit.different++;
        l->orbit.last_new = l->steps.steps;
    }
    l->looks.answers = rng_mix(l->looks.answers ^ RNG_SECRET_2, sum ^ RNG_SECRET_3);
    l->steps.answers = rng_mix(l->steps.answers ^ RNG_SECRET_2, sum ^ RNG_SECRET_3);
}

bool process_stops_time(const processes *self, world *w, uint32_t id)
{
    process_state *s = process_state_of(self, w);
    process_loop *l = &s->processes[id].loop;
    uint64_t steps = l->now == world_now(w) ? l->steps_now + 1 : 0;
    l->now = world_now(w);
    l->steps_now = steps;
    if (steps < STEPS_AT_INSTANT || steps > STEPS_AT_INSTANT + INSTANT_WINDOW ||
        self->config.position == NULL) {
        return false;
    }
    uint64_t position = self->config.position(self->config.context, id);
    if (steps == STEPS_AT_INSTANT) {
        l->position_now = position;
        return false;
    }
    return position != 0 && position == l->position_now;
}

bool process_repeats(const processes *self, const world *w, uint32_t id)
{
    const process_state *s = process_state_of(self, w);
    const process *p = &s->processes[id];
    return p->loop.looks.length > 0 && process_is_alive(p) && p->loop.looks.runs == s->runs &&
           !s->loops_interact && is_unchanged(self, w, id) && has_lasted(self, w, id);
}

bool process_cycles(const processes *self, const world *w, uint32_t id)
{
    const process *p = &process_state_of(self, w)->processes[id];
    return (p->loop.steps.length > 0 || (p->loop.orbit.returns && !p->loop.orbit.draws)) &&
           process_is_alive(p);
}

/* `step`: one of `steps`; 0: none. */
static bool is_in_last_period(const process_loop *l, uint64_t step)
{
    uint64_t period = l->steps.length > 0 ? l->steps.length : ORBIT_STEPS;
    return step > 0 && l->steps.steps - step <= period;
}

bool process_cycles_for_ever(const processes *self, const world *w, uint32_t id)
{
    const process_loop *l = &process_state_of(self, w)->processes[id].loop;
    bool can_count = l->steps.length > 0 && !l->steps.is_confirmed; /* in its answers */
    return process_cycles(self, w, id) && !can_count && !is_in_last_period(l, l->used_at);
}

bool process_can_be_surprised(const processes *self, const world *w, uint32_t id)
{
    const process_state *s = process_state_of(self, w);
    const process_loop *l = &s->processes[id].loop;
    bool is_quiet =
        s->change.at <= world_now(w) / 2 && !s->loops_interact && has_lasted(self, w, id);
    return process_cycles_for_ever(self, w, id) && !process_repeats(self, w, id) && !is_quiet &&
           is_in_last_period(l, l->looked_at);
}

bool process_is_of_round(const process *p)
{
    enum { SHORT_STEPS = 1000 };
    return p->loop.is_of_round && p->loop.steps.steps < SHORT_STEPS;
}

bool process_wanders(const processes *self, const world *w, uint32_t id)
{
    const process *p = &process_state_of(self, w)->processes[id];
    return p->loop.orbit.returns && process_is_alive(p) && !process_cycles(self, w, id);
}

last_change process_loop_since(const processes *self, const world *w, uint32_t id)
{
    const process_state *s = process_state_of(self, w);
    const process_loop *l = &s->processes[id].loop;
    last_change change =
        l->looks.reach == REACH_NODE ? process_host_of(self, w, id)->change : s->change;
    return l->looks.reach == REACH_NOTHING ? l->rests : l->began.at > change.at ? l->began : change;
}

bool processes_cycle(const processes *self, const world *w)
{
    bool cycle = false;
    for (uint32_t id = 0; id < self->count && !cycle; id++) {
        cycle = process_cycles(self, w, id) && !process_repeats(self, w, id);
    }
    return cycle;
}

bool processes_cycle_in_call(const processes *self, const world *w, int64_t after)
{
    bool does = false;
    for (uint32_t id = 0; id < self->count && !does; id++) {
        const process *p = &process_state_of(self, w)->processes[id];
        const bool needs_process =
            p->kind == OPERATION_CALL || p->kind == OPERATION_AWAIT || p->kind == OPERATION_HEAR;
        does = p->phase == PHASE_WAITING && p->since > after && !needs_process &&
               p->loop.misses == 0 && process_cycles(self, w, id) && !process_repeats(self, w, id);
    }
    return does;
}

int64_t processes_certain_at(const processes *self, const world *w)
{
    int64_t last = -1;
    for (uint32_t id = 0; id < self->count && !user_measures_time(self, w); id++) {
        const process *p = &process_state_of(self, w)->processes[id];
        if (process_is_alive(p) && p->loop.looks.length > 0 && !has_lasted(self, w, id)) {
            const int64_t wait = duration_after(patience_of(self, w), load_set_back(w));
            last = MAX(last, duration_after(process_loop_since(self, w, id).at, wait));
        }
    }
    return last;
}

bool processes_wander(const processes *self, const world *w)
{
    bool wander = false;
    for (uint32_t id = 0; id < self->count && !wander; id++) {
        wander = process_wanders(self, w, id);
    }
    return wander;
}

process_activity processes_activity(const processes *self, const world *w, int64_t since)
{
    const processes_config *c = &self->config;
    bool retry = false, serve = false;
    for (uint32_t id = 0; id < self->count; id++) {
        const process *p = &process_state_of(self, w)->processes[id];
        if (p->since <= since) {
            continue;
        }
        if (process_is_of_round(p) ||
            (process_is_alive(p) && c->serves && c->serves(c->context, id))) {
            serve = true;
        } else if (p->loop.timed_out_at > since && p->loop.answered_at <= since) {
            retry = true;
        } else {
            return ACTIVITY_OTHER;
        }
    }
    return retry ? ACTIVITY_RETRIES : serve ? ACTIVITY_SERVERS : ACTIVITY_OTHER;
}

bool processes_are_stuck(const processes *self, const world *w)
{
    bool are_stuck = true;
    uint64_t first = process_state_of(self, w)->resumed; /* it is the most likely to continue */
    for (uint32_t i = 0; i < self->count && are_stuck; i++) {
        uint32_t id = (uint32_t)((first + i) % self->count);
        are_stuck = process_step_of(self, w, id) != PROCESS_CONTINUES;
    }
    return are_stuck;
}

bool processes_await_event(const processes *self, const world *w)
{
    enum { REPETITIONS = 10 };
    const last_change *last = &process_state_of(self, w)->change;
    world_outlook next = world_look_ahead(w);
    int64_t now = world_now(w);
    return next.last_step > now &&
           (next.oldest <= last->record || next.last_step - now > (now - last->at) / REPETITIONS);
}

int64_t processes_longest_loop(const processes *self, const world *w)
{
    int64_t longest = 0;
    for (uint32_t id = 0; id < self->count; id++) {
        const process_period *p = &process_state_of(self, w)->processes[id].loop.looks;
        longest = process_repeats(self, w, id) ? MAX(longest, p->lasts) : longest;
    }
    return longest;
}

uint32_t processes_endless(const processes *self, const world *w)
{
    return process_state_of(self, w)->endless - 1u; /* 0 - 1 is NOBODY */
}

uint32_t processes_busy(const processes *self, const world *w)
{
    enum { BUSY_STEPS = 10000, PAUSE_NS = 10000 };
    for (uint32_t id = 0; id < self->count; id++) {
        const process_period *p = &process_state_of(self, w)->processes[id].loop.looks;
        if (process_repeats(self, w, id) && p->steps > BUSY_STEPS && p->lasts < PAUSE_NS) {
            return id;
        }
    }
    return NOBODY;
}

bool processes_repeat(const processes *self, const world *w)
{
    const process_state *s = process_state_of(self, w);
    if (s->period_runs != s->runs) {
        return false; /* the usual case: it needs no look at each process */
    }
    bool repeats = false;
    for (uint32_t id = 0; id < self->count && !repeats; id++) {
        repeats = process_repeats(self, w, id);
    }
    return repeats;
}
