#include "check/pace.h"

bool has_upper_client(const world *w, uint32_t component)
{
    bool has = false;
    for (uint32_t i = component + 1; i < world_config_of(w)->stack_size; i++) {
        has |= world_below(w, i) >> component & 1;
    }
    return has;
}

static bool can_be_in_progress(const pace *self, const world *w, int64_t since)
{
    /* "Recent" is the second half of the time after the work of clients, or the `duration`. */
    const int64_t now = world_now(w);
    const int64_t stopped = world_worked_until(w) <= now ? world_worked_until(w) : now / 2;
    const bool is_recent = since >= stopped + (now - stopped) / 2;
    return is_recent || (now - since) / 2 <= self->longest;
}

void pace_doubt(const pace *self, const world *w, uint32_t component, int64_t since, run_end end,
                finding *result)
{
    if (result->verdict == VERDICT_VIOLATED && end.has_events && has_upper_client(w, component) &&
        can_be_in_progress(self, w, since)) {
        GString *reason = g_string_new(result->reason);
        g_string_append(reason, "; the algorithm that uses this one must stop its requests long "
                                "before the end");
        end.is_short = true;
        const finding doubt = finding_at_end(end, result->record, result->at, reason);
        finding_clear(result);
        *result = doubt;
    }
}
