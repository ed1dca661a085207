#include "run/process_report.h"

#include <dasim_channel.h>
#include <string.h>

/* "p:lock(1)" */
static char *call_words(const scenario *s, uint32_t process, const process_status *status)
{
    const dasim_algorithm *asked = s->world.stack[MIN(status->object, STACK_MAX - 1u)].algorithm;
    const bool repeats = status->step == PROCESS_REPEATS;
    switch (repeats ? status->loop_kind : status->kind) {
    case OPERATION_CALL:
        return scenario_process_call(s, process);
    case OPERATION_ASK:
        return g_strdup_printf("p:ask(\"%s\")", operation_name(asked, true, status->call));
    case OPERATION_HEAR:
        return g_strdup_printf("p:await(\"%s\")", operation_name(asked, false, status->call));
    case OPERATION_FORK:
        return g_strdup("p:fork(...)");
    case OPERATION_AWAIT:
        return g_strdup("p:wait()");
    case OPERATION_LOCK:
        return g_strdup_printf("p:lock(%" G_GUINT32_FORMAT ")", status->object);
    case OPERATION_READ:
        return g_strdup_printf("p:read(%" G_GUINT32_FORMAT ")",
                               repeats ? status->loop_object : status->object);
    case OPERATION_WRITE:
        return g_strdup_printf("p:write(%" G_GUINT32_FORMAT ", ...)", status->object);
    case OPERATION_ELECT:
        return g_strdup("p:elect()");
    case OPERATION_KILL:
        return g_strdup("p:kill(...)");
    case OPERATION_UNLOCK: /* this and the next one are steps only with `preempt` */
        return g_strdup_printf("p:unlock(%" G_GUINT32_FORMAT ")", status->object);
    case OPERATION_LEADER:
        return g_strdup("p:leader()");
    case OPERATION_SLEEP:
    case OPERATION_RANDOM: /* no process stands in this or the following ones */
    case OPERATION_NOTE:
    case OPERATION_END:
    case OPERATION_FAIL:
        break;
    }
    const char *method = scenario_process_next_method(s, process);
    return g_strdup_printf("p:%s(...)", method ? method : "sleep");
}

unseen unseen_now(const session *s)
{
    unseen u = {.from = world_now(s->world),
                .event = s->processes && processes_await_event(s->processes, s->world),
                .paused = g_array_new(FALSE, FALSE, sizeof(uint32_t))};
    for (uint32_t node = 0; s->processes && node < world_nodes(s->world); node++) {
        if (world_is_paused(s->world, node)) {
            g_array_append_val(u.paused, node);
        }
    }
    return u;
}

void unseen_clear(unseen *u)
{
    if (u->paused) {
        g_array_free(u->paused, TRUE);
        u->paused = NULL;
    }
}

static bool was_paused(const unseen *u, uint32_t node)
{
    bool was = false;
    for (guint i = 0; u->paused && i < u->paused->len && !was; i++) {
        was = g_array_index(u->paused, uint32_t, i) == node;
    }
    return was;
}

/* dasim has ended the run before the first restart of a process, which can do something new. */
static bool misses_restart(const session *s)
{
    const scenario *of = s->scenario;
    bool misses = false;
    for (uint32_t i = 0; of->duration < 0 && i < of->process_count && !misses; i++) {
        process_status status;
        misses = of->processes[i].on_recover &&
                 process_status_of(s->processes, s->world, i, &status) &&
                 status.step != PROCESS_ENDED && !status.has_crashed &&
                 faults_can_restart(s->faults, scenario_process_node(of, i));
    }
    return misses;
}

/* The same for all processes: planned faults, and what is pending now. */
static uint32_t common_future(const session *s, const unseen *u, int64_t recently)
{
    bool has_fault = faults_follow(s->faults, u->from, recently) || misses_restart(s) ||
                     faults_next_repair(s->faults, recently) ||
                     faults_late_repair(s->faults).line > 0 || session_acting_line(s) > 0 ||
                     session_repairing_process(s) != NOBODY;
    return (has_fault ? FUTURE_FAULT : 0) |
           (u->is_short || processes_await_event(s->processes, s->world) ? FUTURE_EVENT : 0);
}

static uint32_t future_of(const session *s, const unseen *u, uint32_t process,
                          const process_status *status, uint32_t common, int64_t recently)
{
    uint32_t node = scenario_process_node(s->scenario, process);
    const char *name = scenario_process_name(s->scenario, process);
    const process_step step = status->step;
    const bool kills_next =
        step == PROCESS_CONTINUES && status->kind == OPERATION_KILL && status->is_before_call;
    return common | (kills_next ? FUTURE_KILLS_NEXT : 0) |
           (step == PROCESS_REPEATS && u->event ? FUTURE_EVENT : 0) |
           (faults_end_process(s->faults, u->from, recently, node, name) ? FUTURE_END : 0) |
           (was_paused(u, node) ? FUTURE_RESUME : 0);
}

static void report(const session *s, uint32_t process, const process_status *status,
                   uint32_t future)
{
    const scenario *of = s->scenario;
    const char *name = scenario_process_name(of, process);
    bool has_ended = status->step == PROCESS_ENDED;
    const bool has_started =
        scenario_process_line(of, process) != 0 || status->kind != OPERATION_SLEEP;
    char *call = has_ended || !has_started ? g_strdup("") : call_words(of, process, status);
    future |= status->can_be_surprised ? FUTURE_SURPRISE : 0;
    process_body body = {.since = status->since,
                         .process = process,
                         .index = status->index,
                         .parent = status->parent,
                         .awaits = status->awaits,
                         .object = status->object,
                         .holder = status->holder,
                         .line = status->step == PROCESS_REPEATS && status->loop_line > 0
                                     ? status->loop_line
                                     : (uint32_t)scenario_process_line(of, process),
                         .serves = scenario_process_serves(of, process) ||
                                   (status->is_of_round && status->step == PROCESS_CONTINUES),
                         .cycles = status->cycles,
                         .future = has_ended ? 0 : future};
    /* The record of a request or of a wait for a child follows immediately. Others have none. */
    bool has_record = (status->kind != OPERATION_AWAIT || status->step == PROCESS_WAITS) &&
                      status->kind != OPERATION_HEAR && status->kind != OPERATION_SLEEP &&
                      status->awaits != AWAITS_NOTHING;
    bool is_before_call = status->is_before_call && status->step == PROCESS_CONTINUES;
    uint64_t began = status->record + (has_record && !has_ended && !is_before_call);
    GByteArray *bytes = g_byte_array_new();
    g_byte_array_append(bytes, (const guint8 *)&body, sizeof body);
    g_byte_array_append(bytes, (const guint8 *)name, (guint)strlen(name) + 1);
    g_byte_array_append(bytes, (const guint8 *)call, (guint)strlen(call));
    world_process(s->world, scenario_process_node(of, process),
                  is_before_call ? PROCESS_BEFORE_CALL : status->step,
                  MIN(began, world_records(s->world)), bytes->data, bytes->len);
    g_byte_array_free(bytes, TRUE);
    g_free(call);
}

/* The channel could answer the call if its node were not slow or paused. For DASIM_WAIT, the
 * records show that (check/blockers.c). */
static bool answer_can_be_overdue(const session *s, uint32_t node, const process_status *status)
{
    return status->kind == OPERATION_CALL && status->call != DASIM_WAIT &&
           world_has_overdue_timer(s->world, node, status->object);
}

/* Its call would end without the help of another process, if its node were not paused. */
static bool waits_only_for_pause(const session *s, uint32_t process, const process_status *status)
{
    const uint32_t node = scenario_process_node(s->scenario, process);
    return status->step == PROCESS_WAITS && world_is_paused(s->world, node) &&
           (status->has_timeout || answer_can_be_overdue(s, node, status));
}

/* Has dasim ended a run without a `duration` while a process could still lead to a p:kill()? */
static bool kill_can_follow(const session *s, bool is_at_rest)
{
    bool can = false;
    const bool has_kill = s->scenario->has_own_kill && s->scenario->duration < 0;
    for (uint32_t i = 0; has_kill && !can && i < session_process_count(s); i++) {
        process_status status;
        can = process_status_of(s->processes, s->world, i, &status) &&
              status.step != PROCESS_ENDED && (status.step == PROCESS_CONTINUES || !is_at_rest);
    }
    return can;
}

void report_processes(const session *s, const unseen *u, bool is_at_rest)
{
    uint32_t count = session_process_count(s);
    process_status status;
    bool all_have_ended = true;
    for (uint32_t i = 0; i < count && all_have_ended; i++) {
        all_have_ended =
            !process_status_of(s->processes, s->world, i, &status) || status.step == PROCESS_ENDED;
    }
    /* If a request is left, a process can have ended while it held the resource. */
    if (count == 0 || (all_have_ended && session_is_idle(s))) {
        return;
    }
    int64_t recently = session_recently(s);
    uint32_t common =
        common_future(s, u, recently) | (kill_can_follow(s, is_at_rest) ? FUTURE_CAN_KILL : 0);
    for (uint32_t i = 0; i < count; i++) {
        if (process_status_of(s->processes, s->world, i, &status)) {
            bool is_certain = (is_at_rest && !waits_only_for_pause(s, i, &status)) ||
                              status.step == PROCESS_ENDED;
            status.step = is_certain ? status.step : PROCESS_CONTINUES;
            report(s, i, &status, future_of(s, u, i, &status, common, recently));
        }
    }
}

/* False: the process is not alive on this node. A call of this instant can still have an answer. */
static bool status_on_node(const session *s, uint32_t process, uint32_t node, process_status *out)
{
    if (!process_status_of(s->processes, s->world, process, out) || out->step == PROCESS_ENDED ||
        scenario_process_node(s->scenario, process) != node) {
        return false;
    }
    bool waits =
        out->step == PROCESS_REPEATS
            ? out->awaits != AWAITS_NOTHING || !scenario_process_serves(s->scenario, process)
            : !out->has_timeout && !answer_can_be_overdue(s, node, out);
    out->step = waits && out->since < world_now(s->world) ? out->step : PROCESS_CONTINUES;
    return true;
}

static bool is_victim(const process_status *status, uint32_t cause)
{
    return cause == FUTURE_CRASH || status->kill == cause;
}

void report_before_death(const session *s, uint32_t node, uint32_t cause)
{
    uint32_t count = session_process_count(s);
    process_status status;
    bool victim_waits = false;
    for (uint32_t i = 0; i < count && !victim_waits; i++) {
        victim_waits = status_on_node(s, i, node, &status) && is_victim(&status, cause) &&
                       status.step != PROCESS_CONTINUES;
    }
    for (uint32_t i = 0; victim_waits && i < count; i++) {
        if (status_on_node(s, i, node, &status)) {
            const bool can_kill = cause == FUTURE_CRASH && s->scenario->has_own_kill &&
                                  status.step == PROCESS_CONTINUES;
            report(s, i, &status,
                   cause | FUTURE_EVENT | (can_kill ? FUTURE_KILLS_NEXT : 0) |
                       (is_victim(&status, cause) ? FUTURE_VICTIM : 0));
        }
    }
}
