/*
 * The operations of a process.
 *
 * What wakes a process is an alarm of its node, so a crash ends the process and a pause delays it.
 * Each alarm is an event; so a process that never waits for longer than 0 ns is detected like all
 * endless activity at one time. An alarm contains the number of the operation for which it was set.
 * If the process has continued since then, the alarm (of a timeout) is ignored.
 *
 *   NEW -> STARTING -> RUNNING -> SLEEPING             -> RUNNING -> ... -> OVER
 *                              -> WAITING -> READY     -> RUNNING
 *                              -> WAITING (woken)      -> WAITING
 *                              -> WAITING (timeout)    -> RUNNING
 *                              -> WAITING (timeout)    -> WAITING, see postpones_timeout()
 *                              -> STOPPED (drained, so it does not send its request)
 *   crash: all except NEW and OVER -> DEAD (-> STARTING with on_recover)
 *   kill:  all except NEW, OVER and DEAD -> OVER. Its alarm has 0 as the number of the operation
 */
#include "drive/process_internal.h"

#include "base/duration.h"

/* For world_choose(); README.md says which numbers are in use. */
enum { PURPOSE_SLEEP = PURPOSE_DRIVER + 32, PURPOSE_RANDOM };

process_state *process_state_of(const processes *self, const world *w)
{
    return world_driver_state((world *)(uintptr_t)w, self->load.driver);
}

uint32_t process_node(const processes *self, const process_state *s, uint32_t id)
{
    return id < self->config.count ? self->config.processes[id].node : s->processes[id].node;
}

uint32_t process_index(const processes *self, const process_state *s, uint32_t id)
{
    return id < self->config.count ? self->index[id] : s->processes[id].index;
}

uint32_t process_first_child(const processes *self, uint32_t node)
{
    uint32_t host = self->host_of[node];
    return self->first[host + 1] - self->first[host];
}

uint64_t process_random_key(const processes *self, const process_state *s, uint32_t id)
{
    uint32_t node = process_node(self, s, id), count = self->config.count;
    return (uint64_t)node << 32 |
           (id < count ? self->index[id] : process_first_child(self, node) + id - count);
}

uint32_t process_next(const processes *self, const process_state *s, uint32_t node, uint32_t *i)
{
    uint32_t host = self->host_of[node], own = process_first_child(self, node);
    while (*i < own + self->config.children) {
        uint32_t at = (*i)++;
        uint32_t id =
            at < own ? self->order[self->first[host] + at] : self->config.count + at - own;
        if (process_node(self, s, id) == node) {
            return id;
        }
    }
    return NOBODY;
}

process_host *process_host_at(const processes *self, process_state *s, uint32_t host)
{
    return (process_host *)(void *)&s->processes[self->count] + host;
}

process_host *process_host_of(const processes *self, const world *w, uint32_t id)
{
    process_state *s = process_state_of(self, w);
    return process_host_at(self, s, self->host_of[process_node(self, s, id)]);
}

bool process_is_alive(const process *p)
{
    return p->phase != PHASE_NEW && p->phase != PHASE_OVER && p->phase != PHASE_DEAD;
}

static bool is_busy(const process *p)
{
    return p->phase == PHASE_WAITING || p->phase == PHASE_READY ||
           (process_is_alive(p) && p->holds > 0);
}

void process_change(process_state *s, process *p, process_phase phase, uint32_t holds)
{
    s->counts.unfinished -= process_is_alive(p);
    s->counts.busy -= is_busy(p);
    s->stopped -= p->phase == PHASE_STOPPED;
    p->phase = (uint16_t)phase;
    p->holds = holds;
    s->counts.unfinished += process_is_alive(p);
    s->counts.busy += is_busy(p);
    s->stopped += p->phase == PHASE_STOPPED;
}

void process_wake(const processes *self, world *w, uint32_t id, int64_t after)
{
    const process_state *s = process_state_of(self, w);
    load_wake(&self->load, w, process_node(self, s, id), after,
              (uint64_t)id << 32 | s->processes[id].turn);
}

void process_answer(const processes *self, world *w, uint32_t id, uint64_t value)
{
    process_state *s = process_state_of(self, w);
    process *p = &s->processes[id];
    p->value = value;
    p->wanted_at = world_now(w); /* an overdue alarm of its timeout can let it continue */
    process_take_answer(self, w, id, &value, sizeof value);
    if (!p->is_idle) {
        process_has_changed(self, w, id);
        p->loop.has_looked = false;
        if (p->kind == OPERATION_ASK || p->kind == OPERATION_HEAR) { /* a service can count */
            p->loop.used_at = p->loop.steps.steps;
        }
        p->loop.polling = p->loop.polling.is_plain ? p->loop.polling : (process_polling){0};
    }
    process_change(s, p, PHASE_READY, p->holds);
    if (self->config.preempt.kind != PREEMPT_NEVER) {
        p->turn++; /* the alarm of a timeout does not end the gap */
    }
    process_wake(self, w, id, process_gap(self, w, id, world_now(w) - p->attempted));
}

/* ------------------------------------------------------------------------------- operations */

static uint64_t draw(const processes *self, world *w, uint32_t purpose, uint32_t id, uint64_t bound)
{
    process_state *s = process_state_of(self, w);
    return world_choose(w, purpose, process_random_key(self, s, id), s->processes[id].draws++,
                        bound);
}

static void sleep_for(const processes *self, world *w, uint32_t id, const distribution *time)
{
    uint64_t u = time->kind == DISTRIBUTION_FIXED ? 0 : draw(self, w, PURPOSE_SLEEP, id, 0);
    int64_t after = MAX(0, distribution_sample(time, process_follows_times(self, w) ? 0 : u));
    after = duration_after(after, process_gap(self, w, id, after));
    process_state_of(self, w)->processes[id].until = duration_after(world_now(w), after);
    if (after == 0 && world_awaits_action(w)) {
        world_post(w, self->load.driver, id);
    } else {
        process_wake(self, w, id, after);
    }
}

/* A request() is an event of its own, so the alarm of the process is set only after the actions. */
void process_on_post(void *context, world *w, uint64_t id)
{
    const processes *self = context;
    if (process_state_of(self, w)->processes[id].phase == PHASE_SLEEPING) {
        process_wake(self, w, (uint32_t)id, 0);
    }
}

/* The answer comes as an indication. */
static void request(const processes *self, world *w, uint32_t id, const operation *o)
{
    uint32_t node = process_node(self, process_state_of(self, w), id);
    int64_t wanted_at = process_state_of(self, w)->processes[id].wanted_at;
    dasim_access access = {o->object, id, o->value};
    switch (o->kind) {
    case OPERATION_LOCK:
        process_lock(self, w, id, o->object, o->value == 1);
        break;
    case OPERATION_READ:
        access.value = 0;
        world_client_request(w, node, self->memory, DASIM_READ, &access, sizeof access, wanted_at);
        break;
    case OPERATION_WRITE:
        world_client_request(w, node, self->memory, DASIM_WRITE, &access, sizeof access, wanted_at);
        break;
    case OPERATION_ASK:
        process_ask(self, w, id);
        break;
    case OPERATION_HEAR:
        process_state_of(self, w)->has_awaited_lock |= o->object == self->mutex;
        if (o->value == 1) {
            process_answer(self, w, id, o->call);
        }
        break;
    case OPERATION_CALL:
        process_call(self, w, id, o);
        break;
    case OPERATION_FORK:
        process_fork(self, w, id);
        break;
    case OPERATION_AWAIT:
        process_await(self, w, id, (uint32_t)o->value);
        break;
    case OPERATION_KILL:
        access.value = process_kill(self, w, id, o);
        process_state_of(self, w)->processes[id].is_idle = access.value == 0;
        process_answer(self, w, id, access.value);
        break;
    default:
        world_request(w, node, self->election, DASIM_ELECT, NULL, 0);
    }
}

/* A step after which nothing is different for others. */
static bool only_looks(const operation *o)
{
    bool asks =
        o->call == DASIM_OPTION && (o->flags == DASIM_OPTION_AVAILABLE ||
                                    o->flags == DASIM_OPTION_NAME || o->flags == DASIM_OPTION_PEER);
    return o->kind == OPERATION_READ || o->kind == OPERATION_LEADER ||
           (o->kind == OPERATION_CALL &&
            (o->call == DASIM_LOAD || o->call == DASIM_SELECT || asks));
}

/* The process makes a step, and does not continue until its next alarm. */
/* A timeout runs on the monotonic clock of the node, at its present rate. In simulated time. */
static int64_t timeout_of(const processes *self, const world *w, uint32_t id, const operation *o)
{
    const uint32_t node = process_node(self, process_state_of(self, w), id);
    return o->timeout > 0 ? world_simulated_duration(w, node, o->timeout) : o->timeout;
}

static void begin_step(const processes *self, world *w, uint32_t id, const operation *o)
{
    process *p = &process_state_of(self, w)->processes[id];
    p->turn++;
    p->kind = (uint16_t)o->kind;
    p->object = o->object;
    p->call = o->call;
    p->heard = o->kind == OPERATION_HEAR ? (uint8_t)(o->call + 1) : p->heard;
    p->since = p->attempted = world_now(w);
    p->wanted_at = MAX(p->wanted_at, world_alarm_time(w));
    p->is_woken = false;
    p->until = o->timeout >= 0 ? duration_after(p->since, timeout_of(self, w, id, o)) : -1;
    p->asked = world_records(w);
    p->timed_out = false;
    p->is_idle = o->kind == OPERATION_SLEEP || only_looks(o);
    polling_begin_step(self, w, id, o);
    process_look(self, w, id, o);
    if (process_stops_time(self, w, id)) {
        process_state_of(self, w)->endless = id + 1;
        world_stop(w);
    }
    process_count_step(self, w, id, only_looks(o));
}

/* Can the answer to its operation depend on a further call of another process? */
static bool needs_process(const process *p)
{
    return p->kind == OPERATION_CALL || p->kind == OPERATION_AWAIT || p->kind == OPERATION_HEAR;
}

bool process_holds_and_waits(const processes *self, const world *w, uint32_t id)
{
    const process *p = &process_state_of(self, w)->processes[id];
    return p->holds > 0 &&
           (p->phase == PHASE_STOPPED || (p->phase == PHASE_WAITING && needs_process(p)));
}

static bool has_waiting_holder(const processes *self, const world *w)
{
    bool has = false;
    for (uint32_t i = 0; self->mutex < STACK_MAX && i < self->count && !has; i++) {
        has = process_holds_and_waits(self, w, i);
    }
    return has;
}

static bool serves(const processes *self, uint32_t id)
{
    return self->config.serves && self->config.serves(self->config.context, id);
}

/* Counts the call of a server that can be needed for an answer to a client of the workload. Their
 * number and time are limited, so that a run still becomes quiet if the answer never comes. */
static bool serves_waiting_client(const processes *self, world *w, uint32_t id, const operation *o)
{
    enum { CALLS_PER_NODE = 16 };
    const client_load *clients = self->config.clients;
    if (clients == NULL || !serves(self, id) || clients->is_idle(clients, w)) {
        return false;
    }
    if (o->kind == OPERATION_ASK && process_asks_for_answer(w, o->object, o->call)) {
        return false; /* that would be further work for the metrics */
    }
    const load_counts *counts = world_driver_state(w, clients->driver);
    return world_now(w) - MAX(counts->progress_at, counts->waits_from) <=
               self->config.serving_time &&
           process_state_of(self, w)->processes[id].late_calls++ / CALLS_PER_NODE < world_nodes(w);
}

/* After drain(), a process goes on only to release its resources, to let a holder do so, or to
 * serve a client that waits. */
static bool must_stop(const processes *self, world *w, uint32_t id, const operation *o)
{
    const process_state *s = process_state_of(self, w);
    if (s->counts.idle_steps > IDLE_STEPS_MAX || process_repeats(self, w, id)) {
        return true;
    }
    return s->processes[id].holds == 0 && o->kind != OPERATION_SLEEP &&
           (o->kind == OPERATION_LOCK ||
            !(has_waiting_holder(self, w) || serves_waiting_client(self, w, id, o)));
}

/* Has drain() stopped clients of the workload before their last request? */
static bool misses_requests(const processes *self, const world *w)
{
    const client_load *clients = self->config.clients;
    return process_state_of(self, w)->counts.draining && clients &&
           !clients->is_complete(clients, w);
}

/* Has drain() stopped a process that would have done something new by now? */
static bool misses_steps(const processes *self, const world *w)
{
    const process_state *s = process_state_of(self, w);
    bool misses = false;
    for (uint32_t i = 0; s->stopped > 0 && i < self->count && !misses; i++) {
        const process *p = &s->processes[i];
        misses =
            p->phase == PHASE_STOPPED && p->since < world_now(w) && !process_repeats(self, w, i);
    }
    return misses;
}

static void block(const processes *self, world *w, uint32_t id, const operation *o)
{
    process_state *s = process_state_of(self, w);
    process *p = &s->processes[id];
    begin_step(self, w, id, o);
    if (s->counts.draining && must_stop(self, w, id, o)) {
        process_change(s, p, PHASE_STOPPED, p->holds);
        p->value = o->kind == OPERATION_HEAR && o->value == 1;
    } else if (o->kind == OPERATION_SLEEP) {
        process_change(s, p, PHASE_SLEEPING, p->holds);
        sleep_for(self, w, id, &o->time);
    } else {
        process_change(s, p, PHASE_WAITING, p->holds);
        request(self, w, id, o);
        if (o->timeout >= 0) {
            process_wake(self, w, id, timeout_of(self, w, id, o));
        }
    }
    load_check_end(&self->load, w);
}

/* The answer to an operation that does not block. */
static uint64_t answer_immediately(const processes *self, world *w, uint32_t id, const operation *o)
{
    process_state *s = process_state_of(self, w);
    uint32_t node = process_node(self, s, id);
    switch (o->kind) {
    case OPERATION_UNLOCK:
        s->processes[id].loop.sleep_lines = 0;
        process_has_changed(self, w, id);
        return process_unlock(self, w, id, o->object);
    case OPERATION_LEADER:
        s->processes[id].loop.looks.reach = REACH_ALL;
        s->processes[id].loop.looked_at = s->processes[id].loop.steps.steps;
        return process_host_at(self, s, self->host_of[node])->leader - 1u; /* 0 - 1 is NOBODY */
    case OPERATION_RANDOM:
        return draw(self, w, PURPOSE_RANDOM, id, o->value);
    default:
        world_note(w, node, id, o->text, o->size);
        return 0;
    }
}

/* More steps of processes that cycle than a pipe has room for bytes. */
enum { CYCLE_STEPS_MAX = 100000 };

/* A system call of a server, while no other kind of process is left. The loop of a server can be
 * too long or too irregular for process_cycles(), for example if it counts its turns. */
static bool serves_nobody(const processes *self, const world *w, uint32_t id)
{
    const process *all = process_state_of(self, w)->processes;
    const processes_config *c = &self->config;
    operation_kind kind = (operation_kind)all[id].kind;
    bool is_call = kind == OPERATION_CALL || kind == OPERATION_FORK || kind == OPERATION_AWAIT;
    bool is_so = !c->has_duration && is_call && serves(self, id);
    for (uint32_t i = 0; is_so && i < self->count; i++) {
        is_so = !process_is_alive(&all[i]) || serves(self, i) || process_is_of_round(&all[i]);
    }
    return is_so;
}

/* For processes_activity() and process_can_be_surprised(). To send something or to take a mutex is
 * no answer. */
static void note_answer(process *p, const world *w, answer last)
{
    bool has_waited = p->kind == OPERATION_CALL ? p->until >= 0 || p->call == DASIM_INPUT
                                                : p->kind != OPERATION_SLEEP;
    bool has_failed = p->kind == OPERATION_CALL
                          ? has_waited && p->is_idle && p->until <= world_now(w)
                          : last.kind == ANSWER_TIMED_OUT;
    if (has_failed) {
        p->loop.timed_out_at = world_now(w);
    } else if (has_waited) {
        p->loop.answered_at = world_now(w);
    }
    bool has_no_child = p->kind == OPERATION_AWAIT && last.value == NOBODY;
    if (p->kind != OPERATION_SLEEP && p->kind != OPERATION_CALL && !has_no_child &&
        (p->is_idle || p->until >= 0)) {
        p->loop.looked_at = p->loop.steps.steps;
    }
}

static void count_misses(process *p, answer last)
{
    if (p->kind == OPERATION_LOCK && last.kind == ANSWER_TIMED_OUT) {
        p->loop.missed_resource = p->object;
        p->loop.misses = MIN(p->loop.misses + 1, 2);
    } else if (p->kind != OPERATION_SLEEP) {
        p->loop.misses = 0;
    }
}

/* The last step of the process was progress, unless it repeats others, serves nobody, or was one of
 * too many idle ones. A process that cycles makes idle steps, but perhaps it fills a pipe.
 * One that wanders has as long as one that only reads, because its loop can end. */
static void end_step(const processes *self, world *w, uint32_t id, answer last)
{
    load_counts *counts = &process_state_of(self, w)->counts;
    bool is_idle =
        process_state_of(self, w)->processes[id].is_idle || last.kind == ANSWER_TIMED_OUT;
    bool cycles = process_cycles(self, w, id) || serves_nobody(self, w, id) ||
                  process_is_of_round(&process_state_of(self, w)->processes[id]);
    is_idle |= !cycles && !self->config.has_duration && process_wanders(self, w, id);
    if (!is_idle && !cycles) {
        load_progress(&self->load, w);
        return;
    }
    counts->idle_steps += is_idle ? 1 : IDLE_STEPS_MAX / CYCLE_STEPS_MAX;
    if (counts->idle_steps <= IDLE_STEPS_MAX && !process_repeats(self, w, id)) {
        counts->idle_at = world_now(w);
    }
}

/* An operation that does not block, but whose effect or answer concerns other processes. */
static bool others_can_come_between(const processes *self, operation_kind kind)
{
    return self->config.preempt.kind != PREEMPT_NEVER &&
           (kind == OPERATION_UNLOCK || kind == OPERATION_LEADER);
}

/* Continues the process until it blocks or ends. */
static void run(const processes *self, world *w, uint32_t id, answer last)
{
    process_state *s = process_state_of(self, w);
    operation next;
    if (world_cause(w) != 0) { /* a fault of the scenario has no record */
        s->processes[id].cause = world_cause(w);
    }
    note_answer(&s->processes[id], w, last);
    count_misses(&s->processes[id], last);
    s->processes[id].lives.steps++;
    if (!process_repeats_life(&s->processes[id].lives)) {
        end_step(self, w, id, last);
    }
    process_change(s, &s->processes[id], PHASE_RUNNING, s->processes[id].holds);
    for (;;) {
        next = (operation){.timeout = -1};
        process_resume(self, w, id, &last, &next);
        if (next.kind < OPERATION_UNLOCK) {
            block(self, w, id, &next);
            return;
        }
        if (next.kind == OPERATION_FAIL) {
            if (next.size > 0) { /* no other record need show this time and this process */
                world_note(w, process_node(self, s, id), id, next.text, next.size);
            }
            s->fails_after_stop = misses_steps(self, w) || misses_requests(self, w);
            /* The run ends here. Records of its end would show effects before their cause. */
            s->processes[id].since = world_now(w);
            process_change(s, &s->processes[id], PHASE_OVER, s->processes[id].holds);
            load_check_end(&self->load, w);
            return;
        }
        if (next.kind == OPERATION_END) {
            /* Children can end again and again. For others, it is progress beside any loop. */
            if (id < self->config.count && s->counts.idle_steps > IDLE_STEPS_MAX) {
                load_progress(&self->load, w);
            }
            process_end(self, w, id, (uint32_t)next.value);
            load_check_end(&self->load, w);
            return;
        }
        if (others_can_come_between(self, next.kind)) {
            begin_step(self, w, id, &next);
            process_answer(self, w, id, answer_immediately(self, w, id, &next));
            return;
        }
        last = (answer){ANSWER_DONE, true, answer_immediately(self, w, id, &next)};
        /* A fault that the note has triggered must come before the rest of the process. */
        if (next.kind == OPERATION_NOTE && world_awaits_action(w)) {
            block(self, w, id, &(operation){OPERATION_SLEEP, .timeout = -1});
            return;
        }
    }
}

/* A stopped process could have ended this wait in time, so the end of the workload would be the
 * cause of the timeout. Such a timeout lies beyond the end of the run. But a holder goes on, so
 * that it can release its resources. */
static bool postpones_timeout(const processes *self, const world *w, uint32_t id)
{
    const process *p = &process_state_of(self, w)->processes[id];
    const client_load *clients = self->config.clients;
    /* A client that waits can need what a server does after a timeout. */
    const bool lacks_clients =
        misses_requests(self, w) && serves(self, id) && clients->is_idle(clients, w);
    return p->holds == 0 && p->until > p->since && (lacks_clients || misses_steps(self, w)) &&
           (needs_process(p) || (p->kind == OPERATION_LOCK && has_waiting_holder(self, w))) &&
           !process_repeats(self, w, id);
}

static void time_out(const processes *self, world *w, uint32_t id)
{
    process *p = &process_state_of(self, w)->processes[id];
    if (postpones_timeout(self, w, id)) {
        p->until = INT64_MAX;
        return;
    }
    if (p->kind == OPERATION_CALL) {
        process_give_up(self, w, id); /* the process waits until this is answered */
        return;
    }
    if (p->kind == OPERATION_ASK && process_give_up_asking(self, w, id)) {
        process_has_changed(self, w, id);
        p->is_idle = p->timed_out = true; /* whatever the answer is */
        return;
    }
    if (p->kind == OPERATION_LOCK) {
        process_leave_queue(self, w, id, p->object);
    } else if (p->kind == OPERATION_ASK) {
        process_stop_asking(self, w, id);
        process_state_of(self, w)->has_left_request = true;
    } else if (p->kind == OPERATION_AWAIT) {
        process_record_await(self, w, id, CLIENT_TIMES_OUT);
    }
    if (p->kind == OPERATION_ASK || p->kind == OPERATION_ELECT) {
        process_has_changed(self, w, id); /* each request is new to the service */
    }
    p->is_idle = true;
    if (self->config.preempt.kind == PREEMPT_NEVER) {
        run(self, w, id, (answer){ANSWER_TIMED_OUT, false, 0});
        return;
    }
    p->timed_out = true;
    process_answer(self, w, id, 0);
}

/* The answer to the last operation, or to none. */
static void go_on(const processes *self, world *w, uint32_t id)
{
    const process *p = &process_state_of(self, w)->processes[id];
    answer last = {ANSWER_START, false, p->value};
    if (p->phase == PHASE_READY) {
        bool has_lost = p->kind == OPERATION_LOCK && !process_holds(self, w, id, p->object);
        last.kind = p->timed_out ? ANSWER_TIMED_OUT : has_lost ? ANSWER_LOST : ANSWER_DONE;
        if (p->kind == OPERATION_AWAIT && !p->timed_out) {
            process_free_child(self, w, id);
        }
    }
    run(self, w, id, last);
}

/* After a pause, the end of a lease can be overdue. The component notices it before the process
 * continues, so that p:unlock() knows it. */
static bool lease_may_be_over(const processes *self, const world *w, uint32_t id)
{
    const process_state *s = process_state_of(self, w);
    bool may = false;
    for (uint32_t i = 0; s->processes[id].holds > 0 && self->mutex_parts >> i != 0; i++) {
        may |= (self->mutex_parts >> i & 1) &&
               world_has_overdue_timer(w, process_node(self, s, id), i);
    }
    return may;
}

/* The overdue timer is usually the next event. If the process is here for the second time at one
 * instant, its node is slow, and handles the timer later. If that is still at this instant,
 * shuffled ties could put the process before the timer again and again. */
static void wait_for_timer(const processes *self, world *w, uint32_t id)
{
    process *p = &process_state_of(self, w)->processes[id];
    int64_t now = world_now(w);
    int64_t next = p->deferred == now + 1 ? MAX(world_look_ahead(w).next, now + 1) : now;
    p->deferred = now + 1;
    process_wake(self, w, id, next - now);
}

bool processes_have_left_request(const processes *self, const world *w)
{
    return process_state_of(self, w)->has_left_request;
}

bool processes_have_stopped(const processes *self, const world *w)
{
    return process_state_of(self, w)->stopped > 0;
}

bool processes_fail_after_stop(const processes *self, const world *w)
{
    return process_state_of(self, w)->fails_after_stop;
}

bool processes_await_grant(const processes *self, const world *w)
{
    return process_state_of(self, w)->requests > 0;
}

bool process_alarm_is_stale(void *context, const world *w, int64_t at, uint32_t node, uint64_t data)
{
    (void)at;
    const process *p = &process_state_of(context, w)->processes[data >> 32];
    return node != NOBODY && !process_must_die(p) &&
           (p->turn != (uint32_t)data || !process_is_alive(p));
}

void process_on_alarm(void *context, world *w, uint32_t node, uint64_t data)
{
    (void)node;
    const processes *self = context;
    uint32_t id = (uint32_t)(data >> 32);
    process_state *s = process_state_of(self, w);
    process *p = &s->processes[id];
    if (process_must_die(p)) {
        process_die(self, w, id);
        return;
    }
    if (p->turn != (uint32_t)data) {
        return; /* the process has continued since then */
    }
    if (lease_may_be_over(self, w, id)) {
        wait_for_timer(self, w, id);
        return;
    }
    if (p->phase == PHASE_WAITING && !p->is_woken) {
        time_out(self, w, id);
        return;
    }
    if (p->phase == PHASE_SLEEPING) {
        p->value = 0;
        process_change(s, p, PHASE_READY, p->holds);
    }
    if (process_could_run(p)) {
        int64_t more = process_must_wait(self, w, id);
        if (more > 0) {
            /* It will have its turn, so the run goes on, unless all turns have been idle. */
            if (!process_repeats(self, w, id) && s->counts.idle_steps <= IDLE_STEPS_MAX) {
                s->counts.idle_at = world_now(w);
            }
            process_wake(self, w, id, more);
        } else if (p->phase == PHASE_WAITING) {
            process_attempt_again(self, w, id);
        } else {
            world_count_stale(w, p->until > world_now(w)); /* its timeout */
            go_on(self, w, id);
        }
    }
}
