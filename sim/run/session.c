/*
 * The callbacks of a scenario are a driver like any other. A callback of on() sees each record
 * after it was written; the actions that it requests are executed at the end of the event.
 */
#include "run/session.h"

#include "run/execution.h"
#include "run/reach.h"
#include "run/repetition.h"

#include "base/duration.h"
#include "drive/chaos.h"
#include "drive/request_clients.h"
#include "observe/names.h"
#include "plugin/plugin.h"
#include "run/process_report.h"

#include <dasim_channel.h>

static void forget_actions(session *s)
{
    g_array_set_size(s->actions, 0);
    s->actions_done = 0;
}

static void fail(session *s)
{
    s->failed = true;
    forget_actions(s);
    world_stop(s->world);
}

static void on_record(void *self, world *w, const record *r)
{
    session *s = self;
    bool idle = s->actions->len == 0;
    /* One event can write many records, and each call can take long: a signal does not wait. */
    if (s->failed || world_is_interrupted(w)) {
        return;
    }
    int line = scenario_acting_line(s->scenario, w, r);
    if (line > 0) {
        s->last_acting = (acting_call){line, r->at};
    }
    if (!scenario_show(s->scenario, w, r, s->actions)) {
        fail(s);
    } else if (idle && s->actions->len > 0) {
        world_post_action(w, s->callback_driver, 0);
    }
    reach_after_function(s->reach, w);
}

/* Each action has a post of its own, so that invariants see the state between two of them. The post
 * for the next one precedes those of other drivers, but not that of the invariants. */
static void on_post(void *self, world *w, uint64_t data)
{
    session *s = self;
    (void)data;
    if (s->actions_done == s->actions->len || world_is_interrupted(w)) {
        forget_actions(s);
        return;
    }
    action next = g_array_index(s->actions, action, s->actions_done++);
    world_post_first(w, s->callback_driver, 0);
    faults_act(s->faults, w, &next);
}

/* ACTION_CALL of a fault. The driver of the faults calls this between events. */
static void on_call(void *context, world *w, int function)
{
    session *s = context;
    if (s->failed) {
        return;
    }
    if (!scenario_call(s->scenario, w, function, s->actions)) {
        fail(s);
        return;
    }
    if (s->processes) {
        processes_variables_changed(s->processes, w);
    }
    if (s->actions->len > 0) {
        world_post_action(w, s->callback_driver, 0);
    }
    reach_after_function(s->reach, w);
}

static bool can_act(void *context, int function)
{
    return scenario_call_can_act(((session *)context)->scenario, function);
}

/* ACTION_KILL of a fault. */
static uint32_t on_kill(void *context, world *w, const char *name)
{
    return processes_kill(((session *)context)->processes, w, name);
}

/* Continues a process until its next operation. */
static void on_resume(void *context, world *w, uint32_t process, const answer *last,
                      operation *next)
{
    session *s = context;
    if (s->failed) {
        next->kind = OPERATION_FAIL;
        return;
    }
    scenario_resume(s->scenario, w, process, last, next, s->actions);
    if (next->kind == OPERATION_FAIL) {
        fail(s);
    } else if (s->actions->len > 0) {
        world_post_action(w, s->callback_driver, 0);
    }
    reach_after_function(s->reach, w);
}

static void on_dead(void *context, uint32_t process)
{
    scenario_process_dead(((session *)context)->scenario, process);
}

static void before_death(void *context, uint32_t node, uint32_t cause)
{
    report_before_death(context, node, cause);
}

static void on_answered(void *context, uint32_t process, const dasim_call *reply)
{
    scenario_answered(((session *)context)->scenario, process, reply);
}

static const void *argument_of(void *context, uint32_t process, size_t *size)
{
    return scenario_argument(((session *)context)->scenario, process, size);
}

static void on_indicated(void *context, uint32_t process, const process_indication *i)
{
    scenario_indicated(((session *)context)->scenario, process, i);
}

static void on_forked(void *context, uint32_t parent, uint32_t child, uint32_t index)
{
    const session *s = context;
    scenario_forked(s->scenario, parent, child, index, world_records(s->world));
}

static uint64_t position_of(void *context, uint32_t process)
{
    return scenario_process_position(((session *)context)->scenario, process);
}

static uint64_t position_but_draws(void *context, uint32_t process)
{
    return scenario_process_position_but_draws(((session *)context)->scenario, process);
}

static int line_of(void *context, uint32_t process)
{
    return scenario_process_line(((session *)context)->scenario, process);
}

static bool serves(void *context, uint32_t process)
{
    return scenario_process_serves(((session *)context)->scenario, process);
}

static const char *name_of(void *context, uint32_t process)
{
    return scenario_process_name(((session *)context)->scenario, process);
}

/* Final reads must come after all other work, so no server may go on for them. */
static bool can_be_served(const scenario *s)
{
    return s->workload.make == request_clients_make && !has_final_reads(s);
}

static void add_clients(session *s)
{
    scenario *of = s->scenario;
    if (of->workload.make) {
        s->load = of->workload.make(s->world, of->workload.config);
        s->loads[s->load_count++] = s->load;
    }
    if (of->process_count > 0) {
        processes_config config = {.processes = of->processes,
                                   .count = of->process_count,
                                   .children = of->child_count,
                                   .resume = on_resume,
                                   .dead = on_dead,
                                   .before_death = before_death,
                                   .answered = on_answered,
                                   .argument = argument_of,
                                   .indicated = on_indicated,
                                   .forked = on_forked,
                                   .name = name_of,
                                   .position = position_of,
                                   .position_but_draws = position_but_draws,
                                   .line = line_of,
                                   .serves = serves,
                                   .clients = can_be_served(of) ? s->load : NULL,
                                   .serving_time = of->settle / 4,
                                   .has_duration = of->duration >= 0,
                                   .of_user = repetition_of_user(s),
                                   .preempt = of->preempt,
                                   .context = s};
        s->processes = processes_new(s->world, &config);
        s->loads[s->load_count++] = processes_load(s->processes);
    }
}

static const GArray *faults_of(const session *s)
{
    return s->chaos ? s->chaos : s->scenario->faults;
}

static void add_drivers(session *s)
{
    scenario *of = s->scenario;
    const GArray *list = faults_of(s);
    add_clients(s);
    faults_config config = {
        .faults = (const fault *)(const void *)list->data,
        .fault_count = list->len,
        .rules = (const message_rule *)(const void *)of->rules->data,
        .rule_count = of->rules->len,
        .stop_before = of->duration < 0 ? 0 : duration_after(of->duration, 1),
        .has_clients = s->load_count > 0,
        .has_functions = scenario_calls_back(of) || of->process_count > 0,
        .call = on_call,
        .on_can_act = scenario_acting_line(of, s->world, NULL) > 0,
        .can_act = can_act,
        .calls_can_set_timing = of->calls_can_set_timing,
        .kill = on_kill,
        .context = s,
        .type_name = record_type_name,
    };
    s->faults = faults_new(s->world, &config);
    driver callbacks = {
        .self = s,
        .on_record = scenario_watches(of) ? on_record : NULL,
        .on_post = on_post,
    };
    s->callback_driver = world_drive(s->world, &callbacks);
}

/* Functions of the scenario can request any crash. */
static bool can_lose_unsynced(const session *s)
{
    const GArray *list = faults_of(s);
    bool can = scenario_calls_back(s->scenario) || s->scenario->process_count > 0;
    for (guint i = 0; i < list->len; i++) {
        const fault *f = &g_array_index(list, fault, i);
        const action *a = &f->action;
        can |= a->kind == ACTION_CALL || f->in_handlers > 0 || a->tests_disk ||
               a->lose_stable == STABLE_UNSYNCED_LOST || a->lose_stable == STABLE_TORN;
    }
    return can;
}

session *session_new(scenario *of, uint64_t seed, uint32_t chaos, const char **error)
{
    world_config config = of->world;
    config.seed = seed;
    world *w = world_new(&config, error);
    if (w == NULL) {
        return NULL;
    }
    session *s = g_new0(session, 1);
    s->world = w;
    world_check_calls(w, operation_check);
    s->scenario = of;
    s->actions = g_array_new(FALSE, FALSE, sizeof(action));
    if (chaos) {
        s->chaos = g_array_new(FALSE, FALSE, sizeof(fault));
        if (of->faults->len > 0) {
            g_array_append_vals(s->chaos, of->faults->data, of->faults->len);
        }
        chaos_draw(chaos, seed, of->duration, &of->world, s->chaos);
    }
    if (!can_lose_unsynced(s)) {
        world_keep_unsynced(w);
    }
    add_drivers(s);
    return s;
}

void session_free(session *s)
{
    if (s == NULL) {
        return;
    }
    for (uint32_t i = 0; i < s->load_count; i++) {
        s->loads[i]->free(s->loads[i]);
    }
    faults_free(s->faults);
    if (s->chaos) {
        g_array_free(s->chaos, TRUE);
    }
    world_free(s->world);
    g_array_free(s->actions, TRUE);
    g_free(s);
}

bool session_is_complete(const session *s)
{
    bool complete = s->load_count > 0;
    for (uint32_t i = 0; i < s->load_count; i++) {
        complete &= s->loads[i]->is_complete(s->loads[i], s->world);
    }
    return complete;
}

uint32_t session_process_count(const session *s)
{
    return s->processes ? s->scenario->process_count + s->scenario->child_count : 0;
}

bool session_awaits_recovery(const session *s, uint32_t node)
{
    bool awaits = false;
    for (uint32_t i = 0; i < s->load_count && !awaits && !world_is_up(s->world, node); i++) {
        awaits = s->loads[i]->awaits_recovery(s->loads[i], s->world, node);
    }
    return awaits;
}

bool session_is_idle(const session *s)
{
    bool idle = true;
    for (uint32_t i = 0; i < s->load_count; i++) {
        idle &= s->loads[i]->is_idle(s->loads[i], s->world);
    }
    return idle;
}

static bool has_client_in_loop(const session *s)
{
    if (s->processes == NULL || !processes_repeat(s->processes, s->world)) {
        return false;
    }
    bool has = false;
    for (uint32_t i = 0; i < session_process_count(s) && !has; i++) {
        process_status status;
        has = process_status_of(s->processes, s->world, i, &status) &&
              status.step == PROCESS_REPEATS && !scenario_process_serves(s->scenario, i);
    }
    return has;
}

bool session_clients_wait(const session *s)
{
    return !session_is_idle(s) || has_client_in_loop(s);
}

int64_t session_last_progress(const session *s)
{
    int64_t last = 0;
    for (uint32_t i = 0; i < s->load_count; i++) {
        const load_counts *counts = world_driver_state(s->world, s->loads[i]->driver);
        last = MAX(last, counts->progress_at);
    }
    return last;
}

int64_t session_recently(const session *s)
{
    bool has_loops = s->processes && (processes_repeat(s->processes, s->world) ||
                                      processes_cycle(s->processes, s->world));
    int64_t progress = session_last_progress(s);
    return has_loops || world_look_ahead(s->world).last_step >= 0
               ? progress + (world_now(s->world) - progress) / 2
               : INT64_MAX;
}

int session_acting_line(const session *s)
{
    const acting_call *last = &s->last_acting;
    return last->line > 0 && !s->scenario->has_settle && last->at > session_recently(s) ? last->line
                                                                                        : 0;
}

static void note_outage(void *kinds, outage found)
{
    *(uint32_t *)kinds |= 1u << found.kind;
}

uint32_t session_repairing_process(const session *s)
{
    uint32_t outages = 0;
    if (s->processes) {
        world_each_outage(s->world, note_outage, &outages);
    }
    for (uint32_t i = 0; outages != 0 && i < session_process_count(s); i++) {
        process_status p;
        if (process_status_of(s->processes, s->world, i, &p) &&
            (p.step == PROCESS_CONTINUES || (p.step == PROCESS_WAITS && p.has_timeout)) &&
            (scenario_process_repairs(s->scenario, i) & outages) &&
            !world_is_paused(s->world, scenario_process_node(s->scenario, i))) {
            return i;
        }
    }
    return NOBODY;
}

void session_drain(session *s)
{
    for (uint32_t i = 0; i < s->load_count; i++) {
        s->loads[i]->drain(s->loads[i], s->world);
    }
}
