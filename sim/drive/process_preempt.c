/*
 * When does a process continue that could continue? On a real machine the scheduler decides, and
 * its decisions show the races of a program. Here they are drawn from the seed.
 *
 * PREEMPT_RANDOM: after each step the process waits for a random time, in proportion to the time of
 * the step: 15 % of it on average, but sometimes a thousand times as long.
 *
 * PREEMPT_PRIORITIES, after: S. Burckhardt, P. Kothari, M. Musuvathi, S. Nagarakatte, "A Randomized
 * Scheduler with Probabilistic Guarantees of Finding Bugs", ASPLOS 2010. Each process has a random
 * priority, and continues only if all processes with a higher one wait. At a few random steps, the
 * change points, the process that makes the step receives a low priority. With n processes, at most
 * k steps and d - 1 change points, this finds each bug of depth d with a probability of at least
 * 1/(n k^(d-1)).
 *
 * No component says whether a call waits for another process or only takes time. If no timer or
 * message is pending that could lead to its answer, it waits. Otherwise it counts as waiting if it
 * has no answer after BLOCKED_AFTER, because some components have timers that repeat forever. A
 * process that spins would stop all others; as in the paper, it receives the lowest priority after
 * a while.
 *
 * With both, a process whose wait ends must run before it takes its data or lock (DASIM_WAKE), so
 * others can overtake it. A given order and a search need this only for a write, which can wait
 * when it is half done. Otherwise, to be overtaken has the same effect as to make the call later.
 *
 * PREEMPT_ORDER: a list names the process that makes each step; after it, nothing is preempted. A
 * step is everything until the next call has its effect, or until the process must wait for others.
 * A process that sleeps keeps its turn. If one cannot make its step, the next one has its turn,
 * and a note says so.
 */
#include "drive/process_internal.h"

/* Purposes for world_choose(); README.md says which numbers are in use. */
enum { PURPOSE_GAP = PURPOSE_DRIVER + 34, PURPOSE_PRIORITY, PURPOSE_CHANGE, PURPOSE_WAKE };

/* Times in ns. A step that takes no time counts as NO_TIME. After a long wait the gaps do not
 * become longer than after a step of LONG_STEP. */
enum { NO_TIME = 100, LONG_STEP = 100000, GAP_MAX = 1000000, BLOCKED_AFTER = 1000000 };
enum { MAGNITUDES = 10 }; /* of preemptions */

/* A process spins if it has made so many steps while others could have continued. A step that only
 * reads counts ten times. */
enum { SPINS_MAX = 1000, READ_COUNTS = 10 };

static uint64_t choose_for(const processes *self, world *w, uint32_t purpose, uint32_t id)
{
    const process_state *s = process_state_of(self, w);
    return world_choose(w, purpose, process_random_key(self, s, id), s->processes[id].turn, 0);
}

/* ---------------------------------------------------------------------------------- random gaps */

/* Uniform in 0 .. bound - 1, from the high half of `draw`. */
static int64_t part_of(int64_t bound, uint64_t draw)
{
    return (int64_t)((uint64_t)bound * (draw >> 32) >> 32);
}

static int64_t counted_step(int64_t step)
{
    return step == 0 ? NO_TIME : MIN(step, LONG_STEP);
}

static int64_t random_gap(int64_t step, uint64_t draw)
{
    if (draw % 4096 == 0) { /* a preemption: up to 2 .. 1024 steps, all magnitudes equally often */
        return MIN(part_of(step << (1 + (draw >> 12) % MAGNITUDES), draw), GAP_MAX);
    }
    return part_of(draw % 32 == 0 ? 4 * step : step / 8, draw);
}

/* A loop that asks the same again and again would need millions of steps until the next timer
 * expires. It changes nothing, so it can as well be preempted after each step. If a component or a
 * process of its node can still change an answer, the gap is only a small part of the time for
 * which the process has waited, and a loop whose steps take time keeps its pace. */
static int64_t gap_of_loop(const processes *self, world *w, uint32_t id, int64_t step)
{
    enum { STEPS_MIN = 10000, PARTS = 1000 };
    process_loop *l = &process_state_of(self, w)->processes[id].loop;
    l->timeless_steps = step == 0 ? l->timeless_steps + 1 : 0;
    int64_t longest = MIN(counted_step(step) << (MAGNITUDES - 1), GAP_MAX);
    if (l->looks.length == 0 || l->looks.reach == REACH_NOTHING) {
        return 0;
    }
    if (l->looks.reach == REACH_ALL && l->repeats && !l->looks.can_change) {
        return longest;
    }
    return MIN(l->timeless_steps, l->looks.steps) > STEPS_MIN
               ? MIN((world_now(w) - process_loop_since(self, w, id).at) / PARTS, longest)
               : 0;
}

int64_t process_gap(const processes *self, world *w, uint32_t id, int64_t step)
{
    if (self->config.preempt.kind != PREEMPT_RANDOM) {
        return 0;
    }
    int64_t gap = gap_of_loop(self, w, id, step);
    return gap > 0 ? gap : random_gap(counted_step(step), choose_for(self, w, PURPOSE_GAP, id));
}

/* The time until a process that is new or woken has a processor. */
static int64_t start_delay(const processes *self, world *w, uint32_t id)
{
    uint64_t draw = choose_for(self, w, PURPOSE_GAP, id);
    return part_of(NO_TIME << draw % 8, draw);
}

/* With random gaps, half of the waits end immediately. So both orders are frequent, no process
 * starves, and a release wakes only one process on average, however many wait. With priorities,
 * each woken process would also wait for all others, so the same applies to a crowd. */
uint32_t process_wake_flag(const processes *self, world *w, uint32_t id)
{
    enum { CROWD = 10 };
    preempt_kind kind = self->config.preempt.kind;
    const process_state *s = process_state_of(self, w);
    if (kind == PREEMPT_ORDER) {
        bool is_listed = s->steps <= self->config.preempt.steps;
        return is_listed && s->processes[id].call == DASIM_OUTPUT ? DASIM_CALL_WAKE_FIRST : 0;
    }
    if (kind == PREEMPT_PRIORITIES && s->counts.unfinished < CROWD) {
        return DASIM_CALL_WAKE_FIRST;
    }
    bool wakes = (kind == PREEMPT_RANDOM || kind == PREEMPT_PRIORITIES) &&
                 choose_for(self, w, PURPOSE_WAKE, id) % 2;
    return wakes ? DASIM_CALL_WAKE_FIRST : 0;
}

int64_t process_wake_delay(const processes *self, world *w, uint32_t id)
{
    int64_t waited = world_now(w) - process_state_of(self, w)->processes[id].attempted;
    return self->config.preempt.kind == PREEMPT_RANDOM
               ? MAX(start_delay(self, w, id), process_gap(self, w, id, waited))
               : 0;
}

int64_t preempt_longest_gap(const preempt_config *c, int64_t step)
{
    return c->kind == PREEMPT_NEVER    ? 0
           : c->kind == PREEMPT_RANDOM ? MIN((counted_step(step) << MAGNITUDES) - 1, GAP_MAX)
                                       : INT64_MAX;
}

/* ----------------------------------------------------------------------------------- priorities */

/* The lowest priorities are those of processes that have spun, the last one below the others. Above
 * them are those of the change points, 1 .. changes, and the random ones of new processes. */
void process_start(const processes *self, world *w, uint32_t id)
{
    process_state *s = process_state_of(self, w);
    process *p = &s->processes[id];
    int64_t after = 0;
    p->turn++;
    p->value = 0;
    p->kill = 0;
    p->has_access = false;
    p->kind = OPERATION_SLEEP; /* the call and the loop of a former incarnation have ended */
    p->loop = (process_loop){0};
    process_change(s, p, PHASE_STARTING, 0);
    if (self->config.preempt.kind == PREEMPT_RANDOM) { /* any process can be the first */
        after = start_delay(self, w, id);
    } else if (self->config.preempt.kind == PREEMPT_PRIORITIES) {
        p->priority = INT64_MAX / 2 + (int64_t)(choose_for(self, w, PURPOSE_PRIORITY, id) >> 2);
        /* A change point stops a process after a step, but a bug can need that before its first
         * call. So the start is a step. */
        process_count_step(self, w, id, false);
        p->spins = 0;
    }
    process_wake(self, w, id, after);
}

/* The length of a program and the depth of its bugs are not known, so each run guesses them. */
static preempt_config guess_change_points(world *w)
{
    enum { CHANGES_MAX = 15, STEPS_MIN = 32, DOUBLINGS_MAX = 5 };
    return (preempt_config){.changes =
                                (uint32_t)world_choose(w, PURPOSE_CHANGE, 2, 0, CHANGES_MAX + 1),
                            .steps = (uint64_t)STEPS_MIN
                                     << world_choose(w, PURPOSE_CHANGE, 2, 1, DOUBLINGS_MAX + 1)};
}

void process_count_step(const processes *self, world *w, uint32_t id, bool only_reads)
{
    const preempt_config *config = &self->config.preempt;
    process_state *s = process_state_of(self, w);
    if (config->kind != PREEMPT_PRIORITIES) {
        return;
    }
    s->steps++;
    s->processes[id].spins += only_reads ? READ_COUNTS : 1;
    const preempt_config points = config->steps > 0 ? *config : guess_change_points(w);
    for (uint32_t i = 0; i < points.changes && s->steps <= points.steps; i++) {
        if (world_choose(w, PURPOSE_CHANGE, 0, i, points.steps) + 1 == s->steps) {
            s->processes[id].priority = i + 1;
        }
    }
}

/* If a process always lost its priority after the same number of steps, that could always be at
 * the same line of its loop, for example while its flag stops all others. */
static uint32_t spins_allowed(const process_state *s, world *w)
{
    enum { FIXED_TURNS = 64, MORE_MAX = 256 };
    return SPINS_MAX + (s->spinners < FIXED_TURNS
                            ? 0
                            : (uint32_t)world_choose(w, PURPOSE_CHANGE, 1, s->spinners, MORE_MAX));
}

/* In ns. With many processes they ask less often, because each of them looks at all others. */
static int64_t ask_again_after(const processes *self)
{
    return 1 + (int64_t)self->count * self->count / 64;
}

/* How long a process with a lower priority must at least wait for this one; 0: not at all. `next`:
 * the time until a component can answer a call. */
static int64_t time_before_others(const processes *self, const world *w, uint32_t id, int64_t next)
{
    const process_state *s = process_state_of(self, w);
    const process *p = &s->processes[id];
    if (world_is_paused(w, process_node(self, s, id))) {
        return 0;
    }
    if (process_could_run(p)) { /* it continues now, or asks when it may */
        return ask_again_after(self);
    }
    bool can_be_answered = p->phase == PHASE_WAITING && next != INT64_MAX;
    return can_be_answered ? MIN(next, MAX(0, p->since + BLOCKED_AFTER - world_now(w))) : 0;
}

/* The victim of a kill dies in an event of its own, at the same instant. */
static bool has_dying_process(const processes *self, const world *w, uint32_t node)
{
    const process_state *s = process_state_of(self, w);
    bool has = false;
    for (uint32_t i = 0; i < self->count && !has; i++) {
        has = process_must_die(&s->processes[i]) && process_node(self, s, i) == node;
    }
    return has && !world_is_paused(w, node);
}

/* PREEMPT_ORDER: how long the step of this process still takes. */
static int64_t step_left(const processes *self, const world *w, uint32_t id, int64_t next)
{
    const process_state *s = process_state_of(self, w);
    const process *p = &s->processes[id];
    /* Such as the delivery of a text that the step has sent within its node. */
    if (p->phase == PHASE_READY && world_look_ahead(w).next == world_now(w)) {
        return ask_again_after(self);
    }
    if (p->kind == OPERATION_KILL && has_dying_process(self, w, process_node(self, s, id))) {
        return ask_again_after(self);
    }
    return p->phase == PHASE_SLEEPING                  ? MAX(1, p->until - world_now(w))
           : p->phase == PHASE_WAITING && !p->is_woken ? time_before_others(self, w, id, next)
                                                       : 0;
}

static bool can_step(const processes *self, const world *w, uint32_t id)
{
    const process_state *s = process_state_of(self, w);
    return process_could_run(&s->processes[id]) && !world_is_paused(w, process_node(self, s, id));
}

/* PREEMPT_ORDER: the time until the next step of the list can begin; `next`: see next_answer(). */
static int64_t time_until_turn(const processes *self, const world *w, int64_t next)
{
    const preempt_config *config = &self->config.preempt;
    uint64_t steps = process_state_of(self, w)->steps;
    int64_t at = steps < config->steps ? config->order[steps].at : 0;
    return at > 0      ? at - world_now(w)
           : steps > 0 ? step_left(self, w, config->order[steps - 1].process, next)
                       : 0;
}

bool process_follows_times(const processes *self, const world *w)
{
    const preempt_config *config = &self->config.preempt;
    uint64_t steps = process_state_of(self, w)->steps;
    return config->kind == PREEMPT_ORDER && steps < config->steps && config->order[steps].at > 0;
}

/* PREEMPT_ORDER: the run differs from the list. `step`: counted from 1. */
static void note_left_out(const processes *self, world *w, uint32_t id, uint64_t step)
{
    char note[PROCESS_NAME_SIZE + 96];
    int size = g_snprintf(note, sizeof note,
                          "%.*s: cannot continue, so step %" PRIu64 " of `preempt` is left out",
                          PROCESS_NAME_SIZE, self->config.name(self->config.context, id), step);
    world_note(w, process_node(self, process_state_of(self, w), id), id, note, (size_t)size);
}

/* PREEMPT_ORDER: the same as process_must_wait(). `steps` of the state counts those that have
 * begun, and is one more when the last one is complete. */
static int64_t wait_for_turn(const processes *self, world *w, uint32_t id, int64_t next)
{
    const preempt_config *config = &self->config.preempt;
    process_state *s = process_state_of(self, w);
    const process *p = &s->processes[id];
    bool has_slept = p->phase == PHASE_READY && p->kind == OPERATION_SLEEP && s->steps > 0 &&
                     s->steps <= config->steps && config->order[s->steps - 1].process == id;
    uint32_t noted = NOBODY;
    while (s->steps <= config->steps && !has_slept) {
        int64_t left = time_until_turn(self, w, next);
        if (left > 0) {
            return left;
        }
        uint32_t chosen = s->steps < config->steps ? config->order[s->steps].process : id;
        if (chosen != id && can_step(self, w, chosen)) {
            return ask_again_after(self);
        }
        s->steps++;
        if (chosen == id) {
            return 0;
        }
        /* `dasim explore` ends a list with a step that only delays the end of the order. */
        bool is_end = s->steps == config->steps && config->order[s->steps - 1].at > 0;
        if (chosen != noted && !is_end && process_is_alive(&s->processes[chosen])) {
            note_left_out(self, w, chosen, s->steps);
            noted = chosen;
        }
    }
    return 0;
}

/* The time until a component can answer a call; INT64_MAX: only if a process does something. */
static int64_t next_answer(const processes *self, const world *w)
{
    int64_t next = world_look_ahead(w).next;
    return next == INT64_MAX ? next : MAX(next - world_now(w), ask_again_after(self));
}

int64_t process_must_wait(const processes *self, world *w, uint32_t id)
{
    process_state *s = process_state_of(self, w);
    process *p = &s->processes[id];
    if (self->config.preempt.kind < PREEMPT_PRIORITIES) {
        return 0;
    }
    int64_t longest = 0, next = next_answer(self, w);
    bool others_wait = false;
    if (self->config.preempt.kind == PREEMPT_ORDER) {
        return wait_for_turn(self, w, id, next);
    }
    for (uint32_t i = 0; i < self->count; i++) {
        const process *other = &s->processes[i];
        if (i == id || !process_is_alive(other)) {
            continue;
        }
        if (other->priority > p->priority) {
            longest = MAX(longest, time_before_others(self, w, i, next));
        } else {
            others_wait |= process_could_run(other);
        }
    }
    if (longest > 0) {
        p->spins = 0;
    } else if (p->spins >= SPINS_MAX && others_wait && p->spins >= spins_allowed(s, w)) {
        p->spins = 0;
        p->priority = -(int64_t)++s->spinners;
        return process_must_wait(self, w, id);
    }
    return longest;
}
