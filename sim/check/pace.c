#include "check/pace.h"

bool has_upper_client(const world *w, uint32_t component)
{
    bool has = false;
    for (uint32_t i = component + 1; i < world_config_of(w)->stack_size; i++) {
        has |= world_below(w, i) >> component & 1;
    }
    return has;
}

bool pace_excuses(const pace *self, const world *w, uint32_t component, int64_t since, run_end *end)
{
    if (!end->settled || !end->has_events || !has_upper_client(w, component)) {
        return false;
    }
    /* "Recent" is the second half of the time after the work of clients, or the `duration`. */
    const int64_t now = world_now(w);
    const int64_t stopped = world_worked_until(w) <= now ? world_worked_until(w) : now / 2;
    const int64_t middle = stopped + (now - stopped) / 2;
    const bool is_recent = since >= middle;
    const bool is_usual = self->served_at > middle && (now - since) / 2 <= self->longest;
    end->is_short |= is_recent != is_usual;
    return is_recent && is_usual;
}
