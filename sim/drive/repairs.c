/*
 * The stop of faults, and the question whether an outage is permanent.
 *
 * A planned repair happens at the stop. Other actions can end an outage, too, but also cause one,
 * as a function or a new partition can. They are left out, and faults_next_repair() names them.
 * So it does actions that change the timing for good: a network that is too slow is no outage, but
 * it can prevent progress in the same way.
 * The records that follow from an action are unknown, so it can trigger any when() or on().
 */
#include "drive/fault_internal.h"

#include "drive/shortened.h"

enum { RANDOM_REPAIRS_MAX = 10000 }; /* at the stop; further repetitions are left out */

static void collect_outage(void *outages, outage found)
{
    g_array_append_vals(outages, &found, 1);
}

static GArray *outages_now(const faults *f)
{
    GArray *outages = g_array_new(FALSE, FALSE, sizeof(outage));
    world_each_outage(f->world, collect_outage, outages);
    return outages;
}

bool faults_can_stop_node(const faults *f, uint32_t node)
{
    bool can = false;
    for (uint32_t i = 0; i < f->config.fault_count && !can; i++) {
        const action *a = &f->config.faults[i].action;
        can = (a->kind == ACTION_CRASH || a->kind == ACTION_PAUSE) && target_can_be(a->who, node);
    }
    return can;
}

bool action_can_act(const faults *f, const action *a)
{
    return a->kind != ACTION_CALL ||
           (f->config.can_act && f->config.can_act(f->config.context, a->function));
}

static bool can_end(const faults *f, const action *a, const outage *o)
{
    const bool is_node = target_can_be(a->who, o->node);
    const bool is_link =
        (is_node && target_can_be(a->whom, o->peer)) ||
        (a->both && target_can_be(a->who, o->peer) && target_can_be(a->whom, o->node));
    switch (a->kind) {
    case ACTION_RECOVER:
        return o->kind == OUTAGE_DOWN && is_node;
    case ACTION_CRASH:
        return o->kind == OUTAGE_PAUSE && is_node && !a->in_broadcast;
    case ACTION_RESUME:
        return o->kind == OUTAGE_PAUSE && is_node;
    case ACTION_DISK:
        return o->kind == OUTAGE_DISK && is_node && (a->lasts > 0 || !disk_always_fails(&a->disk));
    case ACTION_MEND:
        return o->kind == OUTAGE_CUT && is_link;
    case ACTION_HEAL:
        return o->kind == OUTAGE_CUT || o->kind == OUTAGE_SPLIT;
    case ACTION_PARTITION:
        return o->kind == OUTAGE_SPLIT;
    case ACTION_QUALITY:
        return is_link && (o->keys & a->quality_mask & ~link_certain_faults(&a->quality)) != 0;
    case ACTION_CALL:
        return action_can_act(f, a);
    default:
        return false;
    }
}

static bool can_end_any(const faults *f, const action *a, const GArray *outages)
{
    bool can = false;
    for (guint i = 0; i < outages->len && !can; i++) {
        can = can_end(f, a, &g_array_index(outages, outage, i));
    }
    return can;
}

int64_t action_slowness(const action *a)
{
    return a->kind == ACTION_SLOW ? a->amount : a->kind == ACTION_DISK ? a->disk.slow : 0;
}

/* Does another fault make a node or a disk slower than this action does? */
static bool can_speed_up(const faults *f, const action *a)
{
    bool can = false;
    for (uint32_t i = 0; i < f->config.fault_count && !can; i++) {
        const action *other = &f->config.faults[i].action;
        can = other->kind == a->kind && action_slowness(other) > action_slowness(a);
    }
    for (guint i = 0; i < f->action_lines->len && !can; i++) {
        const action_line *other = &g_array_index(f->action_lines, action_line, i);
        can = other->fault.action.kind == a->kind && other->slowness_max > action_slowness(a);
    }
    return can;
}

bool action_sets_timing(const action *a)
{
    bool sets = a->kind == ACTION_STEP || a->kind == ACTION_DRIFT || a->kind == ACTION_SLOW ||
                a->kind == ACTION_DISK;
    for (uint32_t key = 0; a->kind == ACTION_QUALITY && key < LINK_KEYS; key++) {
        sets |= (a->quality_mask & LINK_BIT(key)) && !link_keys[key].is_fault;
    }
    return sets && a->lasts == 0;
}

/* No timing helps nodes that have had no timer, message or sync since the stop. Those that have
 * become quiet later could have succeeded with an action that the stop has left out. */
static bool timing_can_matter(const faults *f)
{
    const fault_state *s = fault_state_of(f, f->world);
    return (s->stopped && world_records(f->world) > s->stop_record) ||
           world_look_ahead(f->world).last_step >= 0;
}

/* `repeats`: the action has happened before. A clock that jumps again is not repaired by this. */
static bool changes_timing(const faults *f, const action *a, bool repeats)
{
    switch (a->kind) {
    case ACTION_SLOW:
    case ACTION_DISK:
        return action_sets_timing(a) && can_speed_up(f, a);
    case ACTION_CALL:
        return f->config.calls_can_set_timing && action_can_act(f, a);
    default:
        return action_sets_timing(a) && (a->kind == ACTION_QUALITY || !repeats);
    }
}

static bool can_repair(const faults *f, uint32_t i, const GArray *outages)
{
    const fault *t = &f->config.faults[i];
    const fault_progress *p = &fault_state_of(f, f->world)->progress[i];
    bool repeats = p->effect != EFFECT_NONE && t->trigger == TRIGGER_EVERY;
    return can_end_any(f, &t->action, outages) ||
           (changes_timing(f, &t->action, repeats) && timing_can_matter(f));
}

bool fault_is_needed(const faults *f, const action *a)
{
    GArray *outages = outages_now(f);
    bool is = can_end_any(f, a, outages);
    g_array_free(outages, TRUE);
    return is;
}

void fault_keep_late(faults *f, const action *a, late_action late)
{
    late_action *first = fault_is_needed(f, a) ? &f->late_repair : &f->late_timing;
    *first = first->line == 0 ? late : *first;
}

void fault_note_late_action(faults *f, const action *a)
{
    if (f->late_release_line == 0 && a->request.op == DASIM_RELEASE && action_can_end_wait(f, a)) {
        f->late_release_line = a->line;
    }
    if (f->late_repair.line == 0 && (fault_is_needed(f, a) || changes_timing(f, a, false))) {
        fault_keep_late(f, a, (late_action){a->line, world_now(f->world)});
    }
}

late_action faults_late_repair(const faults *f)
{
    const bool is_timing = f->late_repair.line == 0 && f->late_timing.line > 0;
    return is_timing && timing_can_matter(f) ? f->late_timing : f->late_repair;
}

/* Is it a when() for which a further record can count? */
static bool awaits_record(const fault *t, const fault_progress *p)
{
    const uint64_t next = p->count + 1;
    return t->trigger == TRIGGER_WHEN && next - MIN(next, t->event.nth) < t->event.times;
}

bool fault_can_react(const faults *f, const GArray *outages)
{
    bool can =
        f->config.on_can_act && (outages == NULL || outages->len > 0 || timing_can_matter(f));
    for (uint32_t i = 0; i < f->config.fault_count && !can; i++) {
        const fault *t = &f->config.faults[i];
        can = t->line > 0 && awaits_record(t, &fault_state_of(f, f->world)->progress[i]) &&
              (outages ? can_repair(f, i, outages) : action_can_act(f, &t->action));
    }
    return can;
}

const fault *faults_next_repair(const faults *f, int64_t recently)
{
    const fault_state *s = fault_state_of(f, f->world);
    GArray *outages = outages_now(f);
    const fault *next = NULL, *trigger = NULL;
    for (uint32_t i = 0; i < f->config.fault_count && next == NULL; i++) {
        const fault *t = &f->config.faults[i];
        bool comes = s->progress[i].is_left_out || fault_comes_nearer(f, i, recently);
        bool is_drawn = t->line == 0; /* by --chaos, for the first phase only */
        if (comes && !is_drawn && action_can_act(f, &t->action)) {
            trigger = t;
            next = can_repair(f, i, outages) ? t : NULL;
        }
    }
    next = fault_can_react(f, outages) ? trigger : next;
    g_array_free(outages, TRUE);
    return next;
}

/* ------------------------------------------------------------------------------- the stop */

static void collect_alarm(void *context, int64_t at, uint32_t node, uint64_t data)
{
    (void)node;
    g_array_append_vals(context, &(planned_end){at, data}, 1);
}

/* The order in the queue of a restored world can be another one. */
static int by_time(const void *a, const void *b)
{
    const planned_end *x = a, *y = b;
    return x->at != y->at ? (x->at > y->at) - (x->at < y->at)
                          : (x->data > y->data) - (x->data < y->data);
}

static GArray *pending_alarms(const faults *f)
{
    GArray *alarms = g_array_new(FALSE, FALSE, sizeof(planned_end));
    world_each_alarm(f->world, f->driver, collect_alarm, alarms);
    g_array_sort(alarms, by_time);
    return alarms;
}

bool action_only_repairs(const action *a)
{
    return a->kind == ACTION_RECOVER || a->kind == ACTION_RESUME || a->kind == ACTION_MEND ||
           a->kind == ACTION_HEAL;
}

static bool is_repair(const faults *f, const action *a)
{
    if (a->kind == ACTION_QUALITY || a->kind == ACTION_DISK) {
        return a->lasts == 0 && fault_is_needed(f, a);
    }
    return action_only_repairs(a);
}

typedef struct stop_progress {
    uint32_t repetitions; /* of repairs with a random target */
    bool has_left_out;    /* an action, so the node that last() means is unknown */
} stop_progress;

/* Returns the time at which it must be repeated; -1: never. Each repetition with a random target
 * can end another outage. */
static int64_t repair_now(faults *f, world *w, planned_end planned, stop_progress *stop)
{
    uint32_t i = fault_of_alarm(f, planned.data);
    const fault *t = &f->config.faults[i];
    const action *a = &t->action;
    fault_progress *p = &fault_state_of(f, w)->progress[i];
    bool repeats = t->trigger == TRIGGER_EVERY &&
                   (a->who.kind == TARGET_RANDOM || a->whom.kind == TARGET_RANDOM);
    bool needs_last = a->who.kind == TARGET_LAST || a->whom.kind == TARGET_LAST;
    if (!is_repair(f, a) || (needs_last && stop->has_left_out) ||
        (repeats && ++stop->repetitions > RANDOM_REPAIRS_MAX)) {
        p->is_left_out = stop->has_left_out = true;
        return -1;
    }
    if (p->alarms == 0) {
        p->early_repair = planned.at;
    }
    fault_act_at_alarm(f, w, planned.data);
    return repeats && fault_is_needed(f, a) ? fault_repeats_at(f, w, i, planned.at, p->count) : -1;
}

/* Replaces the alarm at `index` by a later one, and keeps the order. */
static void postpone(GArray *alarms, guint index, planned_end later)
{
    planned_end *all = &g_array_index(alarms, planned_end, 0);
    for (; index + 1 < alarms->len && by_time(&all[index + 1], &later) < 0; index++) {
        all[index] = all[index + 1];
    }
    all[index] = later;
}

/* Has a rule such as drop("GRANT", nth(30, 100)) hit some of its messages, but not all? A drop()
 * with a probability counts as a random loss of the links. */
static bool has_unfinished_rule(const faults *f, const fault_state *s)
{
    bool has = false;
    for (uint32_t i = 0; i < f->config.rule_count; i++) {
        const message_rule *rule = &f->config.rules[i];
        const fault_progress *p = &s->progress[f->config.fault_count + i];
        const bool is_loss = rule->what.drop && rule->spares > 0;
        const bool is_over = p->hits + p->spared == rule->event.times ||
                             (rule->until > 0 && rule->until <= s->stopped_at);
        has |= p->hits > 0 && !is_over && !is_loss && !rule_is_permanent(rule);
    }
    return has;
}

/* The last change by a fault that would have happened again without the stop; -1: none. */
static int64_t last_repetition(const faults *f, const fault_state *s)
{
    int64_t last = 0;
    for (uint32_t i = 0; i < f->config.fault_count; i++) {
        const fault *t = &f->config.faults[i];
        const fault_progress *p = &s->progress[i];
        if (!action_only_repairs(&t->action) && (p->is_left_out || awaits_record(t, p))) {
            last = MAX(last, p->changed_at);
        }
    }
    for (guint i = 0; i < f->action_lines->len; i++) {
        const action_line *line = &g_array_index(f->action_lines, action_line, i);
        if (!action_only_repairs(&line->fault.action) && line->progress.count > 1) {
            last = MAX(last, line->progress.changed_at);
        }
    }
    return last > 0 ? last : -1;
}

int64_t faults_stop(faults *f, world *w)
{
    const uint64_t before = world_records(w);
    fault_state *s = fault_state_of(f, w);
    GArray *alarms = pending_alarms(f), *rules = fault_link_rules(f);
    stop_progress stop = {0};
    if (!s->stopped) {
        fault_forget_replaced_ends(f);
    }
    s->stopping = true;
    world_begin_calm(w);
    for (guint i = 0; i < alarms->len && !world_is_interrupted(w);) {
        int64_t again = -1;
        planned_end next = g_array_index(alarms, planned_end, i);
        if (alarm_kind_of(next.data) == ALARM_END &&
            fault_end_time(f, next.at, next.data) == next.at) {
            fault_end(f, w, next.data);
        } else if (alarm_kind_of(next.data) == ALARM_FAULT) {
            again = repair_now(f, w, next, &stop);
        }
        if (again >= 0) {
            postpone(alarms, i, (planned_end){again, next.data});
        } else {
            i++;
        }
    }
    world_count_stale(w, alarms->len);
    if (!s->stopped) {
        fault_note_shortened_help(f, rules);
    }
    g_array_free(alarms, TRUE);
    g_array_free(rules, TRUE);
    s->stop_record = s->stopped ? s->stop_record : world_records(w);
    s->stopped_at = s->stopped ? s->stopped_at : world_now(w);
    s->stopped = true;
    GArray *shortened = faults_shortened(f, world_now(w)); /* the end of some has no record */
    const bool has_ended =
        world_records(w) > before || shortened->len > 0 || has_unfinished_rule(f, s);
    g_array_free(shortened, TRUE);
    world_calm(w);
    return has_ended ? world_now(w) : last_repetition(f, s);
}

/* Does faults_stop() end the outage because of this alarm? */
static bool ends_at_stop(const faults *f, planned_end alarm, const outage *o)
{
    if (alarm_kind_of(alarm.data) == ALARM_FAULT) {
        const action *a = &f->config.faults[fault_of_alarm(f, alarm.data)].action;
        return can_end(f, a, o) && is_repair(f, a);
    }
    return fault_end_is_of(alarm.data, o) && fault_end_time(f, alarm.at, alarm.data) == alarm.at;
}

bool faults_stop_wakes_node(const faults *f)
{
    GArray *outages = outages_now(f), *alarms = pending_alarms(f);
    bool wakes = false;
    for (guint i = 0; i < outages->len && !wakes; i++) {
        const outage *o = &g_array_index(outages, outage, i);
        bool is_of_node = o->kind == OUTAGE_DOWN || o->kind == OUTAGE_PAUSE;
        for (guint k = 0; is_of_node && k < alarms->len && !wakes; k++) {
            wakes = ends_at_stop(f, g_array_index(alarms, planned_end, k), o);
        }
    }
    g_array_free(alarms, TRUE);
    g_array_free(outages, TRUE);
    return wakes;
}

static bool has_end(const faults *f, const outage *o, const GArray *alarms, bool is_cut)
{
    const fault_state *s = fault_state_of(f, f->world);
    bool has = false;
    for (guint i = 0; i < alarms->len && !has; i++) {
        uint64_t data = g_array_index(alarms, planned_end, i).data;
        has = alarm_kind_of(data) == ALARM_FAULT
                  ? can_end(f, &f->config.faults[fault_of_alarm(f, data)].action, o)
                  : fault_end_is_of(data, o);
    }
    for (uint32_t i = 0; i < f->config.fault_count && !has; i++) {
        const fault *t = &f->config.faults[i];
        bool comes = s->progress[i].is_left_out || (is_cut && t->trigger == TRIGGER_WHEN);
        has = comes && can_end(f, &t->action, o);
    }
    return has;
}

GArray *faults_permanent(const faults *f, bool is_cut)
{
    GArray *outages = outages_now(f), *alarms = pending_alarms(f);
    for (guint i = outages->len; i-- > 0;) {
        if (has_end(f, &g_array_index(outages, outage, i), alarms, is_cut)) {
            g_array_remove_index_fast(outages, i);
        }
    }
    g_array_free(alarms, TRUE);
    return outages;
}
