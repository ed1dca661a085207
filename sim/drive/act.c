/*
 * Actions. Their targets are determined when they happen. The end of a fault is an alarm, whose 64
 * bits of data describe it completely:
 *
 *   63..60 kind (not 0) | 59..30 node or source | 29..0 number or destination
 *
 * Crashes, pauses and cuts that overlap last until the last of them ends. A new slowness, disk,
 * drift or partition replaces the one before it. An alarm is stale unless its fault still ends at
 * its time.
 *
 * A request of a client is no end, but uses the same data; its number is the index in `requests`.
 * It is an alarm of its node, so it waits while the node is paused.
 */
#include "drive/fault_internal.h"

#include "base/duration.h"

node_mark *fault_mark_of(const faults *f, world *w, uint32_t node)
{
    fault_state *s = fault_state_of(f, w);
    node_mark *marks =
        (node_mark *)(void *)&s->progress[f->config.fault_count + f->config.rule_count + 1];
    return &marks[node];
}

/* ------------------------------------------------------------------------------------- ends */

void fault_end_after(faults *f, world *w, int64_t lasts, unsigned kind, uint32_t a, uint32_t b)
{
    int64_t at = duration_after(world_now(w), lasts);
    uint64_t data = (uint64_t)kind << 2 * ID_BITS;
    data |= (uint64_t)(a & ID_MASK) << ID_BITS | (b & ID_MASK);
    world_alarm(w, f->driver, at, NOBODY, data);
    f->newest_end = (planned_end){at, data};
}

void fault_cancel_end(faults *f, world *w, int64_t until)
{
    if (until > world_now(w) && until < INT64_MAX) {
        fault_state_of(f, w)->last_end = world_now(w);
        world_count_stale(w, 1);
    }
}

/* Replaces the planned end of a fault of the node. With `lasts` = 0, it has none. */
static void plan_end(faults *f, world *w, unsigned kind, uint32_t node, int64_t lasts)
{
    int64_t *until = &fault_mark_of(f, w, node)->until[kind];
    fault_cancel_end(f, w, *until);
    *until = lasts > 0 ? duration_after(world_now(w), lasts) : 0;
    if (lasts > 0) {
        fault_end_after(f, w, lasts, kind, node, 0);
    }
}

static uint32_t id_of(uint64_t bits)
{
    uint32_t id = (uint32_t)bits & ID_MASK;
    return id == ID_MASK ? NOBODY : id;
}

int64_t fault_end_time(const faults *f, int64_t at, uint64_t data)
{
    uint32_t kind = (uint32_t)(data >> 2 * ID_BITS), a = id_of(data >> ID_BITS);
    return kind == END_QUALITY ? at
           : kind == END_CUT   ? world_cut_until(f->world, a, id_of(data))
                               : fault_mark_of(f, f->world, a)->until[kind];
}

typedef struct cut_search {
    const world *world;
    link_set links;
    int64_t until;
    bool both, is_found;
} cut_search;

static bool contains(link_set links, uint32_t from, uint32_t to)
{
    return (links.from == NOBODY || links.from == from) && (links.to == NOBODY || links.to == to);
}

static void find_cut(void *context, uint32_t from, uint32_t to)
{
    cut_search *s = context;
    s->is_found |= world_cut_until(s->world, from, to) == s->until &&
                   (contains(s->links, from, to) || (s->both && contains(s->links, to, from)));
}

bool fault_awaits_end(const faults *f, const action *a, planned_end end)
{
    uint32_t kind = (uint32_t)(end.data >> 2 * ID_BITS);
    if (kind == END_CUT) {
        cut_search s = {f->world, {id_of(end.data >> ID_BITS), id_of(end.data)}, end.at, a->both};
        world_each_cut(f->world, find_cut, &s);
        return s.is_found;
    }
    bool awaits = fault_end_time(f, end.at, end.data) == end.at;
    for (uint32_t i = 0; !awaits && a->who.kind == TARGET_ANY && i < world_nodes(f->world); i++) {
        awaits = fault_mark_of(f, f->world, i)->until[kind] == end.at;
    }
    return awaits;
}

/* Ends a fault that has its end in a node_mark. */
static void end_now(faults *f, world *w, unsigned kind, uint32_t node)
{
    plan_end(f, w, kind, node, 0);
    if (kind == END_CRASH) {
        world_recover(w, node);
    } else if (kind == END_PAUSE) {
        world_resume(w, node);
    } else if (kind == END_SLOW) {
        world_slow(w, node, 0);
    } else if (kind == END_DISK) {
        world_disk(w, node, &(disk_config){0});
    } else if (kind == END_DRIFT) {
        world_clock_rate(w, node, fault_mark_of(f, w, node)->drift_after);
    } else {
        world_join(w);
    }
}

void fault_end(faults *f, world *w, uint64_t data)
{
    uint32_t a = id_of(data >> ID_BITS), number = (uint32_t)data & ID_MASK;
    unsigned kind = (unsigned)(data >> 2 * ID_BITS);
    if (kind == CLIENT_REQUEST) {
        fault_make_request(f, w, a, number);
        return;
    }
    if (kind == END_QUALITY) {
        world_end_quality(w, number);
    } else if (kind == END_CUT) {
        world_mend(w, a, id_of(data));
    } else {
        end_now(f, w, kind, a);
    }
    fault_state_of(f, w)->last_end = world_now(w);
}

bool fault_end_is_of(uint64_t data, const outage *o)
{
    static const unsigned ends[OUTAGE_KINDS] = {[OUTAGE_DOWN] = END_CRASH,
                                                [OUTAGE_PAUSE] = END_PAUSE,
                                                [OUTAGE_DISK] = END_DISK,
                                                [OUTAGE_SPLIT] = END_PARTITION,
                                                [OUTAGE_CUT] = END_CUT,
                                                [OUTAGE_QUALITY] = END_QUALITY};
    bool is_there =
        id_of(data >> ID_BITS) == o->node && (o->kind != OUTAGE_CUT || id_of(data) == o->peer);
    return data >> 2 * ID_BITS == ends[o->kind] &&
           (is_there || o->kind == OUTAGE_SPLIT || o->kind == OUTAGE_QUALITY);
}

alarm_kind alarm_kind_of(uint64_t data)
{
    uint64_t kind = data >> 2 * ID_BITS;
    return kind == 0 || kind == DELAYED_ACTION ? ALARM_FAULT
           : kind == CLIENT_REQUEST            ? ALARM_REQUEST
                                               : ALARM_END;
}

void fault_crashed(faults *f, world *w, uint32_t node)
{
    node_mark *mark = fault_mark_of(f, w, node);
    fault_progress *p =
        mark->in_broadcast > 0 ? fault_progress_at(f, w, mark->in_broadcast - 1) : NULL;
    if (p) {
        fault_state_of(f, w)->done++;
        p->effect = EFFECT_DONE;
    }
    mark->in_broadcast = 0;
    mark->requests = 0; /* the kernel drops their alarms */
    mark->tags = (access_tags){.overlaps = mark->tags.overlaps};
    fault_state_of(f, w)->questions -= mark->questions;
    mark->acquires = mark->holds = mark->waits = mark->questions = mark->leads = 0;
    plan_end(f, w, END_PAUSE, node, 0);
    plan_end(f, w, END_CRASH, node, mark->down_for);
    if (p && mark->down_for > 0) {
        fault_note_end(p, f->newest_end);
    }
    mark->down_for = 0;
}

bool action_has_end(const action *a)
{
    bool ends = a->kind == ACTION_CRASH || a->kind == ACTION_PAUSE || a->kind == ACTION_SLOW ||
                a->kind == ACTION_CUT || a->kind == ACTION_PARTITION || a->kind == ACTION_DISK ||
                a->kind == ACTION_QUALITY || a->kind == ACTION_DRIFT;
    return ends && a->lasts > 0;
}

/* ---------------------------------------------------------------------------------- actions */

void fault_had_effect(fault_progress *p, fault_effect effect)
{
    p->effect = MAX(p->effect, effect);
}

/* Returns true if the action does nothing to a node or link in the wrong state. */
static bool needs_state(action_kind kind)
{
    return kind == ACTION_CRASH || kind == ACTION_RECOVER || kind == ACTION_PAUSE ||
           kind == ACTION_RESUME || kind == ACTION_REQUEST || kind == ACTION_MEND;
}

/* Returns true if the action counts as missed when it changes nothing. Other actions, such as
 * set_links(), only set values, which can be the present ones. */
static bool can_be_idle(const action *a)
{
    return needs_state(a->kind) || a->kind == ACTION_CUT ||
           (a->kind == ACTION_SLOW && a->amount == 0);
}

/* A crash or pause begins, or prolongs one that has a planned end. */
static void last_until(faults *f, world *w, const action *a, uint32_t node, bool begins)
{
    unsigned kind = a->kind == ACTION_CRASH ? END_CRASH : END_PAUSE;
    int64_t until = fault_mark_of(f, w, node)->until[kind];
    if (begins || (until > 0 && (a->lasts == 0 || a->lasts > until - world_now(w)))) {
        plan_end(f, w, kind, node, a->lasts);
        if (!begins && kind == END_PAUSE && a->lasts > 0) {
            fault_state_of(f, w)->done++; /* a pause with an end blocks nobody for ever */
        } else if (!begins) {
            fault_note_prolonging(f, w, kind == END_CRASH ? PROLONGED_CRASH : PROLONGED_PAUSE, node,
                                  NOBODY);
        }
    }
}

void fault_plan_crash(faults *f, world *w, const action *a, uint32_t node, uint32_t index)
{
    node_mark *mark = fault_mark_of(f, w, node);
    mark->down_for = a->lasts;
    mark->in_broadcast = index + 1;
    if (a->before_sync) {
        world_crash_before_sync(w, node, a->lose_stable);
    } else {
        world_crash_in_broadcast(w, node, a->sends, a->immediately, a->lose_stable);
    }
}

static void crash(faults *f, world *w, const action *a, uint32_t node, fault_progress *p)
{
    bool up = world_is_up(w, node);
    node_mark *mark = fault_mark_of(f, w, node);
    uint32_t index = fault_index_of(f, w, p);
    if (up && mark->in_broadcast > 0 && mark->in_broadcast - 1 != index) {
        fault_had_effect(fault_progress_at(f, w, mark->in_broadcast - 1), EFFECT_REPLACED);
    }
    if (!up && a->in_broadcast) {
        return; /* it has no step, so this crash does not prolong the earlier one */
    }
    if (up) {
        world_set_sector(w, node, a->sector);
    }
    if (a->in_broadcast) {
        fault_had_effect(p, EFFECT_IS_PENDING);
        fault_plan_crash(f, w, a, node, index);
        return;
    }
    if (up) {
        mark->down_for = 0;
        mark->in_broadcast = 0;
        world_crash(w, node, a->lose_stable);
    }
    p->has_missed_loss |= !up && a->lose_stable != STABLE_KEPT && !a->tests_disk;
    last_until(f, w, a, node, up);
}

static void pause(faults *f, world *w, const action *a, uint32_t node)
{
    if (world_is_up(w, node)) {
        bool begins = !world_is_paused(w, node);
        world_pause(w, node);
        last_until(f, w, a, node, begins);
    }
}

static void slow(faults *f, world *w, const action *a, uint32_t node)
{
    uint64_t before = world_records(w);
    world_slow(w, node, a->amount);
    bool moves_end =
        a->amount > 0 && (a->lasts > 0 || fault_mark_of(f, w, node)->until[END_SLOW] > 0);
    fault_state_of(f, w)->done += moves_end && world_records(w) == before;
    plan_end(f, w, END_SLOW, node, a->lasts);
}

static void change_drift(faults *f, world *w, const action *a, uint32_t node)
{
    node_mark *mark = fault_mark_of(f, w, node);
    const int64_t before = world_clock_own_drift(w, node);
    if (a->keeps_larger && ABS(a->amount) <= ABS(before)) {
        return;
    }
    if (mark->until[END_DRIFT] == 0) {
        mark->drift_after = before;
    }
    world_clock_rate(w, node, a->amount);
    plan_end(f, w, END_DRIFT, node, a->lasts);
}

static void act_on_node(faults *f, world *w, const action *a, uint32_t node, fault_progress *p)
{
    switch (a->kind) {
    case ACTION_CRASH:
        crash(f, w, a, node, p);
        break;
    case ACTION_RECOVER:
        if (!world_is_up(w, node)) { /* now, because on_boot can fail and never return */
            fault_had_effect(p, EFFECT_DONE);
        }
        end_now(f, w, END_CRASH, node);
        break;
    case ACTION_PAUSE:
        pause(f, w, a, node);
        break;
    case ACTION_RESUME:
        end_now(f, w, END_PAUSE, node);
        break;
    case ACTION_SLOW:
        slow(f, w, a, node);
        break;
    case ACTION_DISK:
        world_disk(w, node, &a->disk);
        plan_end(f, w, END_DISK, node, a->lasts);
        break;
    case ACTION_STEP:
        world_clock_step(w, node, a->amount);
        break;
    case ACTION_REQUEST:
        fault_request(f, w, node, &a->request, p);
        break;
    default:
        change_drift(f, w, a, node);
    }
}

static bool is_one_group(const uint16_t *groups, uint32_t nodes)
{
    uint32_t same = 1;
    while (same < nodes && groups[same] == groups[0]) {
        same++;
    }
    return same == nodes;
}

/* Replaces the groups in `a` by those with the chosen members. Random ones come last, so that they
 * differ from all others. Returns false if one of them does not exist, or the world halts. */
static bool choose_members(faults *f, world *w, action *a, const occasion *event, fault_progress *p,
                           uint64_t who)
{
    uint32_t node = NOBODY;
    a->groups = memcpy(f->groups, a->groups, world_nodes(w) * sizeof *a->groups);
    for (int randoms = 0; randoms < 2; randoms++) {
        for (uint32_t i = 0; i < a->chosen_count; i++) {
            const partition_member *m = &a->chosen[i];
            if ((m->who.kind == TARGET_RANDOM) != randoms) {
                continue;
            }
            if (!world_allows_effort(w, world_nodes(w))) {
                return false;
            }
            if (!fault_find_target(f, w, a, &m->who, event, NOBODY, p, who, &node)) {
                p->member = i;
                fault_had_effect(p, EFFECT_NO_TARGET);
                return false;
            }
            f->groups[node] = m->group;
        }
    }
    if (!is_one_group(a->groups, world_nodes(w))) {
        fault_state_of(f, w)->last = node + 1;
    }
    a->chosen = NULL;
    a->chosen_count = 0;
    return true;
}

/* Two groups. If one of them is empty, it gets a random node. */
static const uint16_t *draw_groups(faults *f, world *w)
{
    uint32_t nodes = world_nodes(w);
    uint64_t n = fault_state_of(f, w)->groupings++;
    for (uint32_t i = 0; i < nodes; i++) {
        f->groups[i] = (uint16_t)world_choose(w, PURPOSE_GROUP, i, n, 2);
    }
    if (is_one_group(f->groups, nodes)) {
        f->groups[world_choose(w, PURPOSE_GROUP, nodes, n, nodes)] ^= 1;
    }
    return f->groups;
}

/* Replaces random groups in `a` by those that were drawn. */
static void partition(faults *f, world *w, action *a, fault_progress *p)
{
    a->groups = a->groups ? a->groups : draw_groups(f, w);
    if (is_one_group(a->groups, world_nodes(w))) { /* it only ends the partition before it */
        fault_had_effect(p, EFFECT_NO_CHANGE);
        end_now(f, w, END_PARTITION, 0);
        return;
    }
    world_partition(w, a->groups);
    plan_end(f, w, END_PARTITION, 0, a->lasts);
}

static void cancel_end_of_cut(void *self, uint32_t from, uint32_t to)
{
    faults *f = self;
    fault_cancel_end(f, f->world, world_cut_until(f->world, from, to));
}

static void act_on_nodes(faults *f, world *w, const action *a, uint32_t who, fault_progress *p)
{
    uint32_t first = who == NOBODY ? 0 : who;
    uint32_t end = who == NOBODY ? world_nodes(w) : who + 1;
    for (uint32_t node = first; node < end && !world_is_interrupted(w); node++) {
        act_on_node(f, w, a, node, p);
    }
}

static void replace_by_node(target *t, uint32_t node)
{
    if (node != NOBODY) {
        *t = (target){.kind = TARGET_NODE, .number = node};
    }
}

/* Is the node of this target known only when the action happens? */
static bool is_chosen(const target *t)
{
    return t->kind != TARGET_NODE && t->kind != TARGET_ANY;
}

/* Replaces the targets in `a` by the nodes that they were. */
static void act_on_targets(faults *f, world *w, action *a, const occasion *event, fault_progress *p,
                           uint64_t who)
{
    bool links = action_is_on_links(a);
    uint32_t first, second = NOBODY;
    const bool second_is_last =
        links && (a->who.kind == TARGET_ANY || (a->who.kind == TARGET_NODE && is_chosen(&a->whom)));
    /* A random first end must have a link to the second one, so that must be known before. */
    if (links && a->who.kind == TARGET_RANDOM && a->whom.kind != TARGET_RANDOM &&
        fault_find_target(f, w, a, &a->whom, event, NOBODY, p, who, &second)) {
        replace_by_node(&a->whom, second);
    }
    if (!fault_find_target(f, w, a, &a->who, event, NOBODY, p, who, &first)) {
        p->requests += a->kind == ACTION_REQUEST;
        fault_had_effect(p, EFFECT_NO_TARGET);
        return;
    }
    if (links && !fault_find_target(f, w, a, &a->whom, event, first, p, who, &second)) {
        fault_had_effect(p, EFFECT_NO_PEER);
        return;
    }
    if (links && !fault_has_link(w, first, second)) {
        p->from = first;
        p->to = second;
        fault_had_effect(p, EFFECT_NO_LINK);
        return;
    }
    fault_had_effect(p, can_be_idle(a) ? EFFECT_NO_CHANGE : EFFECT_DONE);
    replace_by_node(&a->who, first);
    replace_by_node(&a->whom, second);
    fault_state *state = fault_state_of(f, w);
    uint64_t changes = world_records(w) + state->done;
    if (a->tests_disk && world_has_disk(w, first)) {
        a->lose_stable = STABLE_UNSYNCED_LOST;
    } else if (a->tests_disk && world_is_up(w, first)) {
        world_note_spared(w, first);
    }
    if (links) {
        fault_act_on_links(f, w, a, first, second);
    } else {
        act_on_nodes(f, w, a, first, p);
    }
    bool happens_later = a->in_broadcast || a->kind == ACTION_REQUEST;
    const uint32_t last = second_is_last ? second : first;
    if (last != NOBODY && (!needs_state(a->kind) || world_records(w) + state->done > changes ||
                           (happens_later && world_is_up(w, last)))) {
        state->last = last + 1;
    }
}

void fault_log(faults *f, int64_t at, const action *a, uint64_t who)
{
    if (f->log == NULL || who == UINT64_MAX) {
        return;
    }
    fault done = {.trigger = TRIGGER_AT,
                  .at = at,
                  .until = INT64_MAX,
                  .times = 1,
                  .action = *a,
                  .line = f->config.faults[f->with_number[who]].line};
    if (a->kind == ACTION_PARTITION) {
        done.action.groups = g_memdup2(a->groups, world_nodes(f->world) * sizeof *a->groups);
        g_ptr_array_add(f->logged_groups, (void *)(uintptr_t)done.action.groups);
    }
    g_array_append_val(f->log, done);
}

void faults_log(faults *f, GArray *log)
{
    f->log = log;
}

/* Replaces a random `lasts` in `a` by one value. */
static void draw_lasts(world *w, action *a, fault_progress *p, uint64_t who)
{
    if (a->random_lasts.kind != DISTRIBUTION_FIXED) {
        const uint64_t draw = world_choose(w, PURPOSE_LASTS, who, p->lasts_draws++, 0);
        const int64_t lasts = distribution_sample(&a->random_lasts, draw);
        a->lasts = MAX(lasts, 1);
        a->random_lasts = (distribution){0};
        p->last_drawn_end = MAX(p->last_drawn_end, duration_after(world_now(w), a->lasts));
    }
}

void fault_act(faults *f, world *w, const action *planned, const occasion *event, fault_progress *p,
               uint64_t who)
{
    fault_state *state = fault_state_of(f, w);
    uint64_t before = world_records(w), done = state->done;
    action resolved = *planned, *a = &resolved;
    if (state->stopped || f->endless) {
        return;
    }
    f->newest_end.at = 0;
    draw_lasts(w, a, p, who);
    switch (a->kind) {
    case ACTION_PARTITION:
        if (a->chosen_count == 0 || choose_members(f, w, a, event, p, who)) {
            partition(f, w, a, p);
        }
        break;
    case ACTION_HEAL:
        fault_had_effect(p, EFFECT_NO_CHANGE);
        plan_end(f, w, END_PARTITION, 0, 0);
        world_each_cut(w, cancel_end_of_cut, f);
        world_heal(w);
        break;
    case ACTION_CALL:
        fault_had_effect(p, EFFECT_DONE);
        f->config.call(f->config.context, w, a->function);
        return; /* its own actions are counted separately */
    case ACTION_KILL: {
        const uint32_t node = f->config.kill(f->config.context, w, a->process);
        const bool found = node != NOBODY;
        fault_had_effect(p, found ? EFFECT_DONE : EFFECT_NO_TARGET);
        state->done += found;
        if (found) {
            state->last = node + 1;
            fault_note_time(f, w);
        }
        fault_log(f, world_now(w), a, who);
        return; /* the records follow */
    }
    default:
        act_on_targets(f, w, a, event, p, who);
    }
    if (action_has_end(a)) {
        fault_note_end(p, f->newest_end);
    }
    state->done += world_records(w) != before; /* every change writes a record */
    fault_had_effect(p, state->done > done ? EFFECT_DONE : EFFECT_NONE);
    p->changed_at = state->done > done ? world_now(w) : 0;
    if (state->done > done || a->kind == ACTION_REQUEST) {
        fault_note_time(f, w);
    }
    const bool has_node = a->who.kind == TARGET_NODE || a->who.kind == TARGET_ANY;
    if (state->done > done || (has_node && (a->in_broadcast || a->kind == ACTION_REQUEST))) {
        fault_log(f, world_now(w), a, who);
    }
}

const char *action_name(action_kind kind)
{
    static const char *const names[ACTION_KINDS] = {
        [ACTION_CRASH] = "crash",     [ACTION_RECOVER] = "recover",
        [ACTION_PAUSE] = "pause",     [ACTION_RESUME] = "resume",
        [ACTION_SLOW] = "slow",       [ACTION_CUT] = "cut",
        [ACTION_MEND] = "mend",       [ACTION_PARTITION] = "partition",
        [ACTION_HEAL] = "heal",       [ACTION_QUALITY] = "set_links",
        [ACTION_STEP] = "step_clock", [ACTION_DRIFT] = "set_drift",
        [ACTION_REQUEST] = "request", [ACTION_KILL] = "kill",
        [ACTION_CALL] = "call",       [ACTION_DISK] = "disk",
    };
    return (unsigned)kind < ACTION_KINDS ? names[kind] : "?";
}
