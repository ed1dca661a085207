#include "explore/client_process.h"

#include "explore/clients.h"

#include <string.h>

enum { CALLS_MAX = 10000 };
enum { UNLOCKS_MAX = 6 }; /* for so many calls of p:unlock(), each mixture of results is tried */

#define USES_UNLOCK "a process fails unless a call of p:unlock() returns false"

typedef struct recording {
    scenario *scenario;
    const world *world;
    uint32_t process;
    GArray *actions;     /* client_action */
    GArray *positions;   /* uint64_t: of the process before each action */
    time_bounds time;    /* since the last action */
    time_bounds gap;     /* see client_action */
    uint64_t losses;     /* bit i: call i, i + 64, ... of p:unlock() returns false */
    uint32_t unlocks;    /* calls of it so far */
    uint64_t token;      /* each p:lock() returns this fencing token; 0: true */
    uint64_t *variables; /* of each process, see scenario_process_variables() */
    bool has_failed;     /* the last step has raised an error */
    char error[400];
} recording;

static bool refuse(recording *r, const char *reason)
{
    const char *name = scenario_process_name(r->scenario, r->process);
    int line = scenario_process_surprise_line(r->scenario, r->process);
    line = line > 0 ? line : scenario_process_line(r->scenario, r->process);
    g_snprintf(r->error, sizeof r->error, "process %s %s", name ? name : "", reason);
    if (line > 0) {
        size_t end = strlen(r->error);
        g_snprintf(r->error + end, sizeof r->error - end, " (line %d)", line);
    }
    return false;
}

static bool refuse_failure(recording *r)
{
    const GError *error = scenario_callback_error(r->scenario);
    g_snprintf(r->error, sizeof r->error, "%s%s", error->message,
               error->code == SCENARIO_ERROR_ASSERTION
                   ? "; this assertion fails as soon as the process reaches it: use dasim run"
                   : "");
    return false;
}

/* The process continues after a step of this time (ns). `is_known`: the step is never shorter. */
static time_bounds gap_after(const recording *r, int64_t step, bool is_known)
{
    int64_t longest = preempt_longest_gap(&r->scenario->preempt, step);
    return (time_bounds){is_known && longest != INT64_MAX ? longest : 0, longest};
}

/* A lock can be granted immediately, or after any time. */
static bool add_action(recording *r, const operation *o)
{
    client_action a =
        lock_action(r->world, o->object, o->kind == OPERATION_UNLOCK, r->time, "sleep");
    uint64_t position = scenario_process_position(r->scenario, r->process);
    a.op = a.acquires && o->value != 0 ? DASIM_ACQUIRE_SHARED : a.op;
    a.gap = r->gap;
    r->time = (time_bounds){0, 0};
    r->gap = gap_after(r, o->kind == OPERATION_UNLOCK ? 0 : INT64_MAX, false);
    g_array_append_val(r->actions, a);
    g_array_append_val(r->positions, position);
    return o->object < CLIENT_RESOURCES_MAX || refuse(r, "uses a resource with a number above 31");
}

/* Returns false if the operation cannot be explored. */
static bool take_operation(recording *r, const operation *o)
{
    switch (o->kind) {
    case OPERATION_SLEEP:
        r->time = bounds_sum(r->time, bounds_of(&o->time));
        r->gap = bounds_sum(r->gap, gap_after(r, bounds_of(&o->time).max, true));
        return true;
    case OPERATION_NOTE:
        return true;
    case OPERATION_LOCK:
        return o->timeout < 0
                   ? add_action(r, o)
                   : refuse(r, o->timeout == 0 ? "calls p:try_lock(), or locks with a timeout of 0"
                                               : "locks with a timeout");
    case OPERATION_UNLOCK:
        return add_action(r, o);
    case OPERATION_FAIL:
        return refuse_failure(r);
    case OPERATION_ASK:
        return refuse(r, "calls p:ask()");
    case OPERATION_HEAR:
        return refuse(r, "calls p:await()");
    default:
        return refuse(r, "does more than lock, unlock and sleep");
    }
}

/* Is the process where it was before an earlier action? Then it repeats itself from there on. */
static bool has_repeated(const recording *r, client_program *program)
{
    uint32_t last = r->positions->len - 1, i = 0;
    const uint64_t *positions = (const uint64_t *)(const void *)r->positions->data;
    const client_action *actions = (const client_action *)(const void *)r->actions->data;
    while (i < last && (positions[last] == 0 || positions[i] != positions[last])) {
        i++;
    }
    if (i == last) {
        return false;
    }
    bool is_same = bounds_are_equal(actions[i].time, actions[last].time) &&
                   bounds_are_equal(actions[i].gap, actions[last].gap);
    g_array_set_size(r->actions, is_same ? last : last + 1);
    program->again = is_same ? i : i + 1;
    program->rounds = UINT32_MAX;
    return true;
}

/* Has the last step changed variables that other processes can read? Then what they do can depend
 * on the order of all steps, even if a later step restores the value. */
static bool changes_variables(recording *r)
{
    uint64_t own = scenario_process_variables(r->scenario, r->process);
    if (own != 0 && own == r->variables[r->process]) {
        return false;
    }
    bool changes = false;
    for (uint32_t i = 0; i < r->scenario->process_count; i++) {
        uint64_t now = scenario_process_variables(r->scenario, i);
        changes |= i != r->process && (now == 0 || now != r->variables[i]);
        r->variables[i] = now;
    }
    return changes;
}

/* Runs the process and answers all its operations. */
static bool record_process(recording *r, client_program *program)
{
    operation next = {OPERATION_END, .timeout = -1};
    answer last = {.kind = ANSWER_START};
    GArray *ignored = g_array_new(FALSE, TRUE, sizeof(action));
    uint64_t surprises = scenario_process_surprises(r->scenario, r->process);
    bool is_fine = true, is_action = false, shares = false;
    uint32_t count = 0;
    *program = (client_program){.rounds = 1};
    r->gap = gap_after(r, 0, false);
    do {
        next = (operation){OPERATION_END, .timeout = -1};
        scenario_resume(r->scenario, r->world, r->process, &last, &next, ignored);
        shares = shares || changes_variables(r);
        r->has_failed = next.kind == OPERATION_FAIL;
        program->serves |= !r->has_failed && next.kind != OPERATION_END &&
                           scenario_process_serves(r->scenario, r->process);
        if (next.kind == OPERATION_END) {
            break;
        }
        is_fine = take_operation(r, &next);
        last = (answer){.kind = ANSWER_DONE, .value = next.kind == OPERATION_LOCK ? r->token : 0};
        if (next.kind == OPERATION_UNLOCK) {
            last.value = !(r->losses >> r->unlocks++ % 64 & 1);
        }
        is_action = next.kind == OPERATION_LOCK || next.kind == OPERATION_UNLOCK;
    } while (is_fine && !(is_action && has_repeated(r, program)) && ++count < CALLS_MAX);
    if ((is_fine || r->has_failed) &&
        (ignored->len > 0 || scenario_process_surprises(r->scenario, r->process) != surprises)) {
        is_fine = refuse(r, "uses the time, random numbers, state() or act()");
    }
    if (is_fine && count == CALLS_MAX) {
        is_fine = refuse(r, "does not come to an end within 10,000 calls");
    }
    if (is_fine && shares) {
        is_fine = refuse(r, "changes a variable that other processes can read");
    }
    if (next.kind != OPERATION_END && next.kind != OPERATION_FAIL) {
        scenario_process_dead(r->scenario, r->process);
    }
    g_array_free(ignored, TRUE);
    program->count = r->actions->len;
    program->actions = (client_action *)(void *)g_array_free(r->actions, r->actions->len == 0);
    return is_fine;
}

static void read_process(recording *r, client_program *programs)
{
    client_program *program = &programs[r->scenario->processes[r->process].node];
    if (program->rounds > 0) {
        g_array_free(r->actions, TRUE);
        g_strlcpy(r->error, "a node has several processes", sizeof r->error);
    } else {
        record_process(r, program);
    }
}

static recording recording_new(scenario *s, const world *w, uint32_t process, uint64_t *variables)
{
    return (recording){.scenario = s,
                       .world = w,
                       .process = process,
                       .variables = variables,
                       .actions = g_array_new(FALSE, TRUE, sizeof(client_action)),
                       .positions = g_array_new(FALSE, FALSE, sizeof(uint64_t))};
}

static bool do_the_same(const client_program *a, const client_program *b)
{
    bool same = a->count == b->count && a->again == b->again && a->rounds == b->rounds;
    for (uint32_t i = 0; same && i < a->count; i++) {
        const client_action *x = &a->actions[i], *y = &b->actions[i];
        same = x->op == y->op && x->resource == y->resource && bounds_are_equal(x->time, y->time);
    }
    return same;
}

/* Does the process fail, or do something else, with the answers of this recording? `positions`:
 * receives those of the process, for g_array_unref(). */
static bool reacts(recording r, const client_program *usual, GArray **positions)
{
    client_program other;
    bool same = record_process(&r, &other) && do_the_same(usual, &other);
    GError *error = scenario_take_error(r.scenario);
    g_clear_error(&error);
    g_free(other.actions);
    *positions = r.positions;
    return !same;
}

static bool are_equal(const GArray *a, const GArray *b)
{
    return a->len == b->len &&
           (a->len == 0 || memcmp(a->data, b->data, a->len * sizeof(uint64_t)) == 0);
}

/* The process does the same if all calls of p:unlock() return false. But it stores their results,
 * so it can react to a mixture. With too many calls to try each mixture, this is assumed. */
static bool reacts_to_some_losses(scenario *s, const world *w, uint32_t process,
                                  const client_program *program, uint64_t *variables)
{
    uint32_t unlocks = 0;
    for (uint32_t i = 0; i < program->count; i++) {
        unlocks += !program->actions[i].acquires;
    }
    bool does = unlocks > UNLOCKS_MAX || program->rounds > 1;
    for (uint64_t losses = 1; !does && losses >> unlocks == 0; losses++) {
        GArray *positions;
        recording r = recording_new(s, w, process, variables);
        r.losses = losses;
        does = reacts(r, program, &positions);
        g_array_unref(positions);
    }
    return does;
}

/* Runs the process with the other answers that it can receive. If it stores an answer, its
 * positions differ from those in the `usual` recording. */
static void find_reactions(scenario *s, const world *w, uint32_t process, client_program *program,
                           uint64_t *variables)
{
    GArray *positions, *usual;
    reacts(recording_new(s, w, process, variables), program, &usual);
    recording r = recording_new(s, w, process, variables);
    r.losses = UINT64_MAX;
    program->reacts_to_loss =
        reacts(r, program, &positions) ||
        (!are_equal(usual, positions) && reacts_to_some_losses(s, w, process, program, variables));
    g_array_unref(usual);
    g_array_unref(positions);
    /* After a loss, a re-entrant p:lock() is a request, and an inner p:unlock() returns false. */
    program->reacts_to_loss |= scenario_process_has_reentered(s, process);
    program->reads_token = scenario_process_token_line(s, process) > 0;
}

/* Does the process fail with the same words as in `first` if it gets these answers? */
static bool fails_again(const recording *first, uint64_t token, uint64_t losses)
{
    scenario *s = first->scenario;
    GError *error = scenario_take_error(s);
    g_clear_error(&error);
    recording r = recording_new(s, first->world, first->process, first->variables);
    client_program other;
    r.token = token;
    r.losses = losses;
    record_process(&r, &other);
    error = scenario_take_error(s);
    g_clear_error(&error);
    g_free(other.actions);
    g_array_unref(r.positions);
    return r.has_failed && strcmp(r.error, first->error) == 0;
}

/* The process has failed when each p:lock() and p:unlock() returned true, but runs can give other
 * answers. It can also have failed because of a variable that it has changed meanwhile; then it
 * does not fail in this way again. */
static const char *reason_of_failure(const recording *r)
{
    if (!fails_again(r, 0, 0)) {
        return r->error;
    }
    if (!fails_again(r, 1, 0)) {
        return USES_TOKEN;
    }
    for (uint64_t losses = 1; losses >> MIN(r->unlocks, UNLOCKS_MAX) == 0; losses++) {
        if (!fails_again(r, 0, losses)) {
            return USES_UNLOCK;
        }
    }
    return r->unlocks > UNLOCKS_MAX && !fails_again(r, 0, UINT64_MAX) ? USES_UNLOCK : r->error;
}

const char *client_processes_read(scenario *s, const world *w, client_program *programs)
{
    static char error[400];
    uint64_t *variables = g_new(uint64_t, s->process_count);
    error[0] = '\0';
    for (uint32_t i = 0; i < s->process_count; i++) {
        variables[i] = scenario_process_variables(s, i);
    }
    for (uint32_t i = 0; i < s->process_count && error[0] == '\0'; i++) {
        recording r = recording_new(s, w, i, variables);
        read_process(&r, programs);
        g_array_free(r.positions, TRUE);
        g_strlcpy(error, r.has_failed ? reason_of_failure(&r) : r.error, sizeof error);
    }
    for (uint32_t i = 0; i < s->process_count && error[0] == '\0'; i++) {
        find_reactions(s, w, i, &programs[s->processes[i].node], variables);
    }
    g_free(variables);
    return error[0] ? error : NULL;
}
