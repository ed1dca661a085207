#include "explore/node_steps_internal.h"

static void view_timers(node_steps *s, node_view *view)
{
    int64_t tick = s->times.tick > 0 ? s->times.tick : 1;
    view->until = UINT32_MAX;
    for (uint32_t i = 0; view->is_up && i < steps_timers(s->world); i++) {
        int64_t left = steps_timer_left(s->world, s->client.id, i);
        if (left > 0 && left % tick != 0) {
            s->need = left;
            node_steps_refuse(s, STEP_NEEDS_TICK);
        }
        if (left >= 0) {
            view->until = (uint32_t)MIN(MIN(left / tick, UINT32_MAX - 1), view->until);
        }
        view->timers |= (uint64_t)(left == 0) << i;
        if (left >= 0 && s->times.tick == 0 && !s->times.is_free) {
            node_steps_refuse(s, STEP_NEEDS_TIME);
        }
    }
}

/* Does a value of the field exceed the bound? `nobody` exceeds none. */
static bool exceeds(const world *w, uint32_t id, const field_bound *b)
{
    const dasim_algorithm *a = world_config_of(w)->stack[b->component].algorithm;
    const dasim_field *fields = b->is_stable ? a->stable : a->state;
    const void *block =
        b->is_stable ? world_stable(w, id, b->component) : world_state(w, id, b->component);
    uint32_t nodes = world_nodes(w), resources = world_config_of(w)->resources;
    uint32_t offset = field_offset(fields, b->field, nodes, resources);
    uint32_t i = field_present(block, SIZE_MAX, fields, b->field, nodes, resources);
    const dasim_field *field = &fields[b->field];
    while (i-- > 0) {
        const int64_t value = field_value(block, field, offset, i);
        if (value > b->max && !(field->type == DASIM_NODE && value == NOBODY)) {
            return true;
        }
    }
    return false;
}

static void view_client(const node_steps *s, node_view *view)
{
    const client *c = &s->client;
    view->client = c->wait;
    bool acts = view->is_up || (s->restarts && client_acts_apart(node_steps_program(s)));
    if (acts && c->rounds > 0) {
        uint32_t after = client_program_after(node_steps_program(s), c->next);
        view->waits = c->waits;
        view->current = c->next;
        view->action = c->waits ? 0 : INPUT_ACTION + c->next;
        view->actions = c->waits ? 0 : after - c->next;
    }
    view->held = view->is_up ? c->held : 0;
    view->tag = access_tags_next(&c->tags, 0);
    view->reads = c->reads;
    view->stray = c->stray;
    view->writes = (view->held & ~c->reads) | (c->stray & ~c->stray_reads);
    view->is_granted_twice = c->is_granted_twice;
}

node_view node_steps_look(node_steps *s)
{
    node_view view = {.has_called = s->client.has_called,
                      .leader = (uint8_t)s->client.leader,
                      .led = s->client.led,
                      .is_up = world_is_up(s->world, s->client.id),
                      .has_own = s->client.own != 0,
                      .takes_own = (uint8_t)s->client.takes_own,
                      .lets_request = s->client.ahead > 0,
                      .is_paused = s->client.is_paused != 0,
                      .resumes = s->client.resumes};
    view.doubts = s->doubts ? numbers_of(s->all_doubts, s->doubts, sizeof *s->doubts) : 0;
    view_client(s, &view);
    for (uint32_t i = 0; i < s->limit_count; i++) {
        view.is_outside |= exceeds(s->world, s->client.id, &s->limits[i]);
    }
    view_timers(s, &view);
    return view;
}

const node_doubts *node_steps_doubts(const node_steps *s, uint32_t node)
{
    uint32_t size;
    return numbers_bytes(s->all_doubts, node_steps_view(s, node)->doubts, &size);
}
