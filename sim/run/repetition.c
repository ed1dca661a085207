#include "run/repetition.h"

uint32_t repetition_needed(const session *s)
{
    uint32_t components = 0;
    for (uint32_t i = 0; !s->scenario->has_settle && i < s->scenario->world.stack_size; i++) {
        components |= (uint32_t)s->scenario->stack[i].is_of_user << i;
    }
    return components;
}

void repetition_look(repetition *r, const session *s, uint32_t components)
{
    if (components == 0) {
        return;
    }
    int64_t progress = session_last_progress(s);
    bool reads_clock = world_take_clock_readers(s->world) & components;
    if (reads_clock || components != r->components || progress != r->progress) {
        *r = (repetition){.components = components, .progress = progress};
    }
    uint64_t hash =
        world_hash_without_times(s->world, components) + (uint64_t)world_backlog(s->world);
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
