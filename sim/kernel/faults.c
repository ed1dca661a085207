/*
 * Faults: the failures that a scenario causes in nodes and links.
 *
 * A crash sets the volatile state of a node to zero. Its timers and alarms stay in the event queue;
 * the kernel ignores them because their generation or incarnation is out of date.
 *
 * A planned crash counts the messages of a step: the handler of a message, of a timer or of the
 * request of a client, and all handlers that its requests and indications lead to. These calls
 * carry the count, so it ends with the step and is no part of an image.
 *
 * A node that crashes within a handler has first done what the handler did before: its indications
 * reach the components above and the clients, although the kernel handles them after the handler.
 * Requests to components below would begin a handler that the node does not reach.
 *
 * So only the components above that handler go on, and each of them only until it loses something:
 * the rest of a handler, or a request. No component skips work and then runs another handler.
 * Indications of earlier handlers are recorded even if no component handles them any more.
 */
#include "kernel/events.h"

#include "base/sparse.h"

static void drop_waiting(world *w, core *c)
{
    for (uint32_t slot = first_waiting(w, c); slot != SLAB_NONE;) {
        event *e = event_at(w, slot);
        uint32_t next = e->next;
        if ((e->kind & ~EVENT_FLAGS) == EVENT_MESSAGE) {
            emit(w, RECORD_LOST, e->component, e->peer, e->node, e->type, e->cause,
                 event_body(w, slot), e->size, REASON_DOWN);
        }
        event_drop(w, slot);
        slot = next;
    }
    c->wait_head = c->wait_tail = SLAB_NONE;
    c->flags &= (uint8_t)~(CORE_WAITING | CORE_ALARMS);
}

static void disarm_all(world *w, core *c)
{
    for (uint32_t i = 0; i < w->config.stack_size; i++) {
        for (uint32_t t = 0; t < w->stack[i].timer_count; t++) {
            timer_disarm(w, c, i, t);
        }
    }
}

static void zero_states(world *w, core *c)
{
    unsigned char *node_block = (unsigned char *)c;
    for (uint32_t i = 0; i < w->config.stack_size; i++) {
        sparse_clear(node_block + w->stack[i].state_offset, w->stack[i].state_size);
    }
}

void world_crash(world *w, uint32_t node, stable_loss loss)
{
    ALWAYS(node < w->node_count);
    core *c = core_of(w, node);
    if (!(c->flags & CORE_UP)) {
        return;
    }
    if (w->steps_have_disks && world_unsynced_components(w, node) != 0) {
        loss = choose(w, PURPOSE_DISK, node, 0, 2) ? STABLE_UNSYNCED_LOST : STABLE_KEPT;
    }
    w->last_crash = emit(w, RECORD_CRASH, 0, node, NOBODY, loss, w->cause, NULL, 0, REASON_NONE);
    c->flags &= (uint8_t)~(CORE_UP | CORE_PAUSED | CORE_CRASHING);
    c->wake_pending = WAKE_NONE;
    c->crash_after = 0;
    drop_waiting(w, c);
    zero_states(w, c);
    if (loss == STABLE_LOST && w->stable_stride > 0) {
        sparse_clear(w->stable + (size_t)node * w->stable_stride, w->stable_stride);
        c->flags |= CORE_LOST;
    }
    disk_crash(w, node, loss);
    for (uint32_t i = 0; i < w->driver_count; i++) {
        if (w->drivers[i].on_crash) {
            w->drivers[i].on_crash(w->drivers[i].self, w, node);
        }
    }
    disarm_all(w, c);        /* only now, because drivers can ask which timers were overdue */
    world_count_stale(w, 2); /* its EVENT_WAKE and the alarm of a client */
}

static bool has_indications(const world *w, uint32_t node)
{
    bool has = false;
    for (uint32_t i = 0; i < w->call_count; i++) {
        const component_call *c = &w->calls[(w->call_first + i) & (w->call_capacity - 1)].call;
        has |= c->node == node && !c->is_request && is_running(core_of(w, node), c->incarnation);
    }
    return has;
}

void crash_after_indications(world *w, uint32_t node)
{
    if (has_indications(w, node)) {
        core_of(w, node)->flags |= CORE_CRASHING;
    } else {
        world_crash(w, node, disk_planned_loss(w, node));
    }
}

/* A bit for each component that uses this one, directly or through others. */
static uint8_t components_above(const world *w, uint32_t component)
{
    static_assert(STACK_MAX <= 8, "a component needs a bit");
    uint32_t reached = 1u << component;
    for (uint32_t i = component; i < w->config.stack_size; i++) {
        for (uint32_t k = 0; (reached >> i & 1) && k < w->stack[i].upper_count; k++) {
            reached |= 1u << w->stack[i].upper[k].component;
        }
    }
    return (uint8_t)(reached & ~(1u << component));
}

void handler_crash(world *w)
{
    handler *h = &w->handler;
    h->crashes = false;
    /* Observers can still read the state until the record of the crash. */
    memcpy((unsigned char *)h->core + h->info->state_offset, w->state_copy,
           undone_state_size(h->info));
    if (w->stable_stride > 0) {
        memcpy(w->stable + (size_t)h->node * w->stable_stride, w->stable_copy, w->stable_stride);
    }
    if (h->function == ON_BOOT) { /* nobody hears it yet */
        world_crash(w, h->node, disk_planned_loss(w, h->node));
    } else {
        uint8_t *components = &w->still_running[h->node];
        *components = h->core->flags & CORE_CRASHING ? *components : UINT8_MAX;
        *components &= components_above(w, h->component);
        crash_after_indications(w, h->node);
    }
}

static void boot_again(world *w, void *node)
{
    uint32_t id = *(const uint32_t *)node;
    node_boot(w, id, core_of(w, id)->incarnation > 0);
}

void world_recover(world *w, uint32_t node)
{
    ALWAYS(node < w->node_count);
    if (core_of(w, node)->flags & CORE_UP) {
        return;
    }
    if (running == w) {
        boot_again(w, &node);
    } else { /* between two calls of world_run() */
        modules_run(w, boot_again, &node);
    }
}

void world_pause(world *w, uint32_t node)
{
    ALWAYS(node < w->node_count);
    core *c = core_of(w, node);
    if ((c->flags & CORE_UP) && !(c->flags & CORE_PAUSED)) {
        c->flags |= CORE_PAUSED;
        emit(w, RECORD_PAUSE, 0, node, NOBODY, 0, w->cause, NULL, 0, REASON_NONE);
    }
}

void world_resume(world *w, uint32_t node)
{
    ALWAYS(node < w->node_count);
    core *c = core_of(w, node);
    if (c->flags & CORE_PAUSED) {
        c->flags &= (uint8_t)~CORE_PAUSED;
        emit(w, RECORD_RESUME, 0, node, NOBODY, 0, w->cause, NULL, 0, REASON_NONE);
        node_wake(w, node, c);
    }
}

void world_slow(world *w, uint32_t node, int64_t service_ns)
{
    ALWAYS(node < w->node_count && service_ns >= 0);
    core *c = core_of(w, node);
    if (c->service == service_ns) {
        return;
    }
    c->service = service_ns;
    bool slow = service_ns > 0 || w->config.service_time.kind != DISTRIBUTION_FIXED ||
                w->config.service_time.a > 0;
    c->flags = (uint8_t)(slow ? c->flags | CORE_SLOW : c->flags & ~CORE_SLOW);
    emit(w, RECORD_SLOW, 0, node, NOBODY, 0, w->cause, &service_ns, sizeof service_ns, REASON_NONE);
    if (c->flags & CORE_UP) {
        disk_delay_events(w, node);
        node_wake(w, node, c);
    }
}

static void plan_crash(world *w, uint32_t node, uint32_t sends_left, stable_loss loss)
{
    ALWAYS(node < w->node_count);
    core *c = core_of(w, node);
    if (c->flags & CORE_UP) {
        c->crash_after = sends_left + 1;
        disk_plan_loss(w, node, loss);
    }
}

void world_crash_in_broadcast(world *w, uint32_t node, uint32_t sends, bool immediately,
                              stable_loss loss)
{
    ALWAYS(sends < SENDS_MAX);
    plan_crash(w, node, sends | (immediately ? CRASH_IMMEDIATELY : 0), loss);
}

void world_crash_before_sync(world *w, uint32_t node, stable_loss loss)
{
    plan_crash(w, node, CRASH_BEFORE_SYNC, loss);
}

void world_cancel_crash(world *w, uint32_t node)
{
    ALWAYS(node < w->node_count);
    core_of(w, node)->crash_after = 0;
}

/* `links` are all links of `whole`, or a part of them: see record_cut(). */
static void part_changed(world *w, link_set whole, link_set links, record_reason reason)
{
    uint32_t type =
        (whole.from != links.from ? CUT_FROM_ANY : 0) | (whole.to != links.to ? CUT_TO_ANY : 0);
    w->blocked = w->g.cuts > 0 || w->g.partitioned;
    emit(w, RECORD_LINKS, 0, links.from, links.to, type, w->cause, NULL, 0, reason);
}

void links_changed(world *w, uint32_t from, uint32_t to, record_reason reason)
{
    part_changed(w, (link_set){from, to}, (link_set){from, to}, reason);
}

/* Returns false if the cut has existed before. */
static bool add_cut(world *w, uint32_t from, uint32_t to, int64_t until)
{
    ALWAYS(is_pattern(w, from) && is_pattern(w, to) && until > 0);
    uint64_t *cut = map_at(&w->cuts, pattern_key(from, to)), before = *cut;
    if (*cut < (uint64_t)until) {
        *cut = (uint64_t)until;
    }
    w->g.cuts += before == 0;
    return before == 0;
}

void world_cut(world *w, uint32_t from, uint32_t to, int64_t until)
{
    if (add_cut(w, from, to, until)) {
        links_changed(w, from, to, REASON_CUT);
    }
}

void world_keep_cut(world *w, link_set cut, link_set kept)
{
    if (add_cut(w, kept.from, kept.to, world_cut_until(w, cut.from, cut.to))) {
        part_changed(w, cut, kept, REASON_STILL_CUT);
    }
}

int64_t world_cut_until(const world *w, uint32_t from, uint32_t to)
{
    const uint64_t *cut = map_find(&w->cuts, pattern_key(from, to));
    return cut ? (int64_t)*cut : 0;
}

void world_mend_part(world *w, link_set cut, link_set mended)
{
    ALWAYS(is_pattern(w, cut.from) && is_pattern(w, cut.to));
    uint64_t *until = map_find(&w->cuts, pattern_key(cut.from, cut.to));
    if (until && *until) {
        *until = 0;
        w->g.cuts--;
        /* Without nodes, REASON_HEAL would say that all cuts and the partition end. */
        bool has_nodes = mended.from != NOBODY || mended.to != NOBODY;
        bool others_remain = w->g.cuts > 0 || w->g.partitioned;
        part_changed(w, cut, mended, !has_nodes && others_remain ? REASON_MEND : REASON_HEAL);
    }
}

void world_mend(world *w, uint32_t from, uint32_t to)
{
    world_mend_part(w, (link_set){from, to}, (link_set){from, to});
}

typedef struct cut_visitor {
    void (*visit)(void *context, uint32_t from, uint32_t to);
    void *context;
} cut_visitor;

static void visit_cut(void *context, uint64_t key, int64_t until)
{
    const cut_visitor *visitor = context;
    uint32_t from = (uint32_t)(key >> 32), to = (uint32_t)key;
    if (until != 0) {
        visitor->visit(visitor->context, from == INT32_MAX ? NOBODY : from,
                       to == INT32_MAX ? NOBODY : to);
    }
}

void world_each_cut(const world *w, void (*visit)(void *context, uint32_t from, uint32_t to),
                    void *context)
{
    map_each(&w->cuts, visit_cut, &(cut_visitor){visit, context});
}

void world_partition(world *w, const uint16_t *group)
{
    for (uint32_t i = 0; i < w->node_count; i++) {
        core_of(w, i)->group = group[i];
    }
    w->g.partitioned = 1;
    w->blocked = true;
    emit(w, RECORD_LINKS, 0, NOBODY, NOBODY, 0, w->cause, group,
         w->node_count <= ARGUMENT_MAX / 2 ? w->node_count * 2 : ARGUMENT_MAX, REASON_PARTITION);
}

void partition_end(world *w)
{
    for (uint32_t i = 0; w->g.partitioned && i < w->node_count; i++) {
        core_of(w, i)->group = 0;
    }
    w->g.partitioned = 0;
}

void world_join(world *w)
{
    if (w->g.partitioned) {
        partition_end(w);
        links_changed(w, NOBODY, NOBODY, w->g.cuts > 0 ? REASON_PARTITION_ENDS : REASON_HEAL);
    }
}

void world_heal(world *w)
{
    if (w->g.cuts > 0 || w->g.partitioned) {
        partition_end(w);
        map_clear(&w->cuts);
        w->g.cuts = 0;
        links_changed(w, NOBODY, NOBODY, REASON_HEAL);
    }
}

typedef struct outage_search {
    outage_visitor visit;
    void *context;
} outage_search;

static void report_cut(void *context, uint32_t from, uint32_t to)
{
    const outage_search *search = context;
    search->visit(search->context, (outage){OUTAGE_CUT, from, to, 0});
}

void world_each_outage(const world *w, outage_visitor visit, void *context)
{
    for (uint32_t node = 0; node < w->node_count; node++) {
        const bool has[] = {[OUTAGE_DOWN] = !world_is_up(w, node),
                            [OUTAGE_PAUSE] = world_is_paused(w, node),
                            [OUTAGE_DISK] = world_disk_is_broken(w, node),
                            [OUTAGE_SPLIT] = core_of(w, node)->group != core_of(w, 0)->group};
        for (outage_kind kind = 0; kind <= OUTAGE_SPLIT; kind++) {
            if (has[kind]) {
                visit(context, (outage){kind, node, NOBODY, 0});
            }
        }
    }
    world_each_cut(w, report_cut, &(outage_search){visit, context});
    for (uint32_t i = 0; i < w->quality_count; i++) {
        const quality_rule *rule = &w->qualities[i];
        uint32_t keys = link_certain_faults(&rule->quality);
        if (keys != 0 && rule_of(w, rule->from, rule->to) == rule) {
            visit(context, (outage){OUTAGE_QUALITY, rule->from, rule->to, keys});
        }
    }
}

void world_begin_calm(world *w)
{
    w->begins_calm = true;
}

void world_calm(world *w)
{
    w->begins_calm = false;
    rules_without_faults(w);
    disks_calm(w);
    for (uint32_t i = 0; i < w->node_count; i++) {
        world_cancel_crash(w, i);
    }
}
