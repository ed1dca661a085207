#include "run/repetition.h"

/* Each event that is followed costs a hash of its node, so only the first ones of a round are. */
enum { FOLLOWED_PER_NODE = 8, FOLLOWED_MIN = 64 };

uint32_t repetition_of_user(const session *s)
{
    uint32_t components = 0;
    for (uint32_t i = 0; i < s->scenario->world.stack_size; i++) {
        components |= (uint32_t)s->scenario->stack[i].is_of_user << i;
    }
    return components;
}

uint32_t repetition_needed(const session *s)
{
    return s->scenario->has_settle ? 0 : repetition_of_user(s);
}

/* Returns a hash of the states of all nodes. */
static uint64_t begin_round(repetition *r, const world *w)
{
    uint64_t sum = 0;
    r->states = r->states ? r->states : map_new();
    for (uint32_t node = 0; node < world_nodes(w); node++) {
        uint64_t hash = world_hash_of_node(w, node, r->components);
        map_put(r->states, node, (int64_t)hash);
        sum += hash;
    }
    r->began_at = world_now(w);
    r->events_left = FOLLOWED_MIN + (uint64_t)FOLLOWED_PER_NODE * world_nodes(w);
    r->times = 0;
    r->has_change = false;
    return sum;
}

void repetition_follow(repetition *r, const world *w)
{
    module_failure handler;
    int64_t before;
    r->events_left--;
    if (world_last_handler(w, &handler) && r->components >> handler.component & 1) {
        r->times = r->times * 31 + (uint64_t)(world_now(w) - r->began_at);
    }
    if (!r->has_change && map_get(r->states, handler.node, &before)) {
        r->has_change = world_hash_of_node(w, handler.node, r->components) != (uint64_t)before;
    }
}

void repetition_look(repetition *r, const session *s, uint32_t components)
{
    if (components == 0) {
        return;
    }
    int64_t progress = session_last_progress(s);
    bool reads_clock = world_take_clock_readers(s->world) & components;
    if (reads_clock || components != r->components || progress != r->progress) {
        *r = (repetition){.components = components, .progress = progress, .states = r->states};
    }
    bool has_cancelled = world_take_cancellers(s->world) & components;
    uint64_t hash = r->has_change || has_cancelled ? r->times : 0;
    hash += begin_round(r, s->world) + world_hash_of_events(s->world, components) +
            (uint64_t)world_backlog(s->world);
    for (uint64_t i = 0; i < MIN(r->rounds, REPETITION_ROUNDS); i++) {
        r->repeated = r->hashes[i] == hash ? r->rounds + 1 : r->repeated;
    }
    r->hashes[r->rounds++ % REPETITION_ROUNDS] = hash;
}

/* With random delays, some rounds end with other messages in flight. */
bool repetition_is_shown(const repetition *r, const session *s, uint32_t components)
{
    enum { ROUNDS_AGO_MAX = 10 };
    return (components & ~r->components) == 0 && r->progress == session_last_progress(s) &&
           r->repeated > 0 && r->rounds - r->repeated < ROUNDS_AGO_MAX;
}

void repetition_clear(repetition *r)
{
    map_free(r->states);
    *r = (repetition){0};
}
