/*
 * A world that follows the records of a trace instead of handling events. At each record, observers
 * find the world in the same condition as during the run.
 *
 * Faults of nodes take effect before observers see their record, except a crash, which takes effect
 * afterwards, as in faults.c. States change only through world_replay_block(): records do not
 * contain them, but a trace can.
 */
#include "kernel/internal.h"

world *world_replay_new(const world_config *config, bool with_states, const char **error)
{
    world_config plain = *config;
    plain.network = (network_config){0};
    plain.clocks = (clock_config){0};
    plain.service_time = (distribution){0};
    plain.late = NULL;
    plain.late_count = 0;
    return world_build(&plain, with_states ? WORLD_REPLAYS : WORLD_REPLAYS_STATELESS, error);
}

static void follow_cut(world *w, link_set links, bool is_cut)
{
    uint64_t *cut = map_at(&w->cuts, pattern_key(links.from, links.to));
    w->g.cuts += (uint64_t)is_cut - (*cut > 0);
    *cut = is_cut ? INT64_MAX : 0;
}

static void follow_links(world *w, const record *r)
{
    if (r->reason == REASON_CUT || r->reason == REASON_STILL_CUT) {
        follow_cut(w, (link_set){r->node, r->peer}, true);
    } else if (r->reason == REASON_PARTITION) {
        for (uint32_t i = 0; i < w->node_count && i < r->size / 2; i++) {
            memcpy(&core_of(w, i)->group, (const unsigned char *)r->body + (size_t)i * 2, 2);
        }
        w->g.partitioned = 1;
    } else if (r->reason == REASON_PARTITION_ENDS) {
        partition_end(w);
    } else if (r->reason == REASON_HEAL && r->node == NOBODY && r->peer == NOBODY) {
        map_clear(&w->cuts);
        w->g.cuts = 0;
        partition_end(w);
    } else if (r->reason == REASON_HEAL || r->reason == REASON_MEND) {
        follow_cut(w, record_cut(r), false);
    }
    w->blocked = w->g.cuts > 0 || w->g.partitioned;
}

static void follow_check(world *w, const record *r)
{
    module_failure *f = &w->g.failure;
    size_t max = sizeof f->text - 1, length = r->size < max ? r->size : max;
    w->g.failed = 1;
    *f = (module_failure){.error = r->type > 0         ? MODULE_CHECK
                                   : r->peer != NOBODY ? MODULE_NO_LINK
                                                       : MODULE_MISUSE,
                          .node = r->node,
                          .component = r->component,
                          .line = r->type,
                          .peer = r->peer,
                          .record = r->number - 1,
                          .at = r->at};
    if (length > 0) {
        memcpy(f->text, r->body, length);
    }
}

static void follow_clock(world *w, const record *r)
{
    if (r->kind == RECORD_CLOCK) {
        clocks_need(w);
    }
    if (w->clocks && r->node != NOBODY) {
        node_clock *c = &w->clocks[r->node];
        c->anchor = r->at;
        c->local_anchor = r->local;
        if (r->kind == RECORD_CLOCK && r->size == 2 * sizeof c->rate) {
            memcpy(&c->rate, (const unsigned char *)r->body + sizeof c->rate, sizeof c->rate);
        }
    }
}

static void follow_node(world *w, const record *r)
{
    core *c = core_of(w, r->node);
    if (r->kind == RECORD_BOOT) {
        c->flags = CORE_UP | CORE_BOOTING | (world_is_unwritten(w, r->node, true) ? CORE_LOST : 0);
        c->incarnation++;
    } else if (r->kind == RECORD_PAUSE) {
        c->flags |= CORE_PAUSED;
    } else if (r->kind == RECORD_RESUME) {
        c->flags &= (uint8_t)~CORE_PAUSED;
    } else if (r->kind == RECORD_NOTE) {
        disk_follow(w, r);
    }
}

void world_replay(world *w, const record *r)
{
    ALWAYS(w->replays && r->number == w->g.records + 1 && r->kind < RECORD_KINDS);
    ALWAYS((r->node == NOBODY || r->node < w->node_count) &&
           (r->peer == NOBODY || r->peer < w->node_count));
    w->g.started = 1;
    w->g.now = r->at;
    w->g.records = r->number;
    follow_clock(w, r);
    if (r->kind == RECORD_LINKS) {
        follow_links(w, r);
    } else if (r->kind == RECORD_CHECK) {
        follow_check(w, r);
    } else if (r->node != NOBODY) {
        follow_node(w, r);
    }
    publish_record(w, r);
    if (r->kind == RECORD_CRASH && r->node != NOBODY) {
        core_of(w, r->node)->flags = r->type == STABLE_LOST ? CORE_LOST : 0;
    } else if (r->kind == RECORD_BOOT && r->node != NOBODY) {
        core_of(w, r->node)->flags = CORE_UP;
    }
}

void world_replay_until(world *w, int64_t at)
{
    ALWAYS(w->replays && at >= w->g.now);
    w->g.now = at;
}

void world_replay_clocks(world *w)
{
    ALWAYS(w->replays);
    clocks_need(w);
}

void *world_replay_block(world *w, uint32_t node, uint32_t component, bool stable)
{
    ALWAYS(w->replays && node < w->node_count && component < w->config.stack_size);
    const void *block = stable ? world_stable(w, node, component) : world_state(w, node, component);
    return (void *)(uintptr_t)block;
}

bool world_has_states(const world *w)
{
    return w->replays != WORLD_REPLAYS_STATELESS;
}

bool world_is_replay(const world *w)
{
    return w->replays == WORLD_REPLAYS || w->replays == WORLD_REPLAYS_STATELESS;
}

bool world_keeps_clocks(const world *w)
{
    return w->clocks != NULL || (!w->g.started && clocks_are_needed(&w->config.clocks));
}
