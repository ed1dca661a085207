/* clocks = { offset =, drift =, wander = { every =, by = }, sync = { every =, error =, step =,
 * slew = }, monotonic = } */
#include "script/script.h"

/* A period, greater than 0. */
static int64_t need_period(const reader *r, const char *example)
{
    location p;
    reader_need(r, "every", example, &p);
    int64_t every = take_quantity(r->L, -1, &p, DIMENSION_DURATION, 1, INT64_MAX);
    lua_pop(r->L, 1);
    return every;
}

static void wander_read(const reader *r, clock_config *clocks)
{
    static const char *const keys[] = {"every", "by", NULL};
    static const char *const example =
        "wander = { every = \"1s\", by = normal(\"0ppm\", \"1ppm\") }";
    location p;
    if (!reader_get(r, "wander", &p)) {
        return;
    }
    reader wander = reader_of_value(r->L, -1, &p, keys, false);
    clocks->wander_every = need_period(&wander, example);
    reader_need(&wander, "by", example, &p);
    take_distribution(r->L, -1, &p, DIMENSION_RATIO, true, &clocks->wander);
    lua_pop(r->L, 2);
}

static void sync_read(const reader *r, clock_config *clocks)
{
    static const char *const keys[] = {"every", "error", "step", "slew", NULL};
    location p;
    if (!reader_get(r, "sync", &p)) {
        return;
    }
    reader sync = reader_of_value(r->L, -1, &p, keys, false);
    clocks->sync_every = need_period(&sync, "sync = { every = \"16s\" }");
    read_distribution(&sync, "error", DIMENSION_DURATION, true, &clocks->sync_error);
    read_duration(&sync, "step", &clocks->sync_step);
    if (reader_get(&sync, "slew", &p)) {
        clocks->sync_slew = take_quantity(r->L, -1, &p, DIMENSION_RATIO, 1, 500000000);
        lua_pop(r->L, 1);
    }
    lua_pop(r->L, 1);
}

/* The value of `drift` at -1. */
static void check_drift(lua_State *L, const location *p, const distribution *drift)
{
    const int64_t max = 500000000; /* ppb */
    const int64_t first = CLAMP(drift->a, drift->min, drift->max);
    const int64_t last =
        drift->kind == DISTRIBUTION_UNIFORM ? CLAMP(drift->b, drift->min, drift->max) : first;
    if (drift->kind != DISTRIBUTION_EMPIRICAL &&
        (first < -max || first > max || last < -max || last > max)) {
        fail_value(L, -1, p, "", "between \"-50%%\" and \"50%%\"");
    }
}

static void refuse_list(const reader *r, const char *key, const char *example)
{
    location p;
    if (reader_get(r, key, &p)) {
        if (lua_istable(r->L, -1)) {
            fail_at(
                r->L, location_line(r->L, &p),
                "clocks.%s is one value for all nodes, or a distribution such as uniform(); for a "
                "single node, add at(0, %s) to `faults`",
                key, example);
        }
        lua_pop(r->L, 1);
    }
}

void clocks_read(const reader *r, scenario *out)
{
    static const char *const keys[] = {"offset", "drift", "wander", "sync", "monotonic", NULL};
    clock_config *clocks = &out->world.clocks;
    const distribution none = {DISTRIBUTION_FIXED, 0, 0, INT64_MIN, INT64_MAX, NULL};
    clocks->offset = clocks->drift = clocks->wander = clocks->sync_error = none;
    location p;
    if (!reader_get(r, "clocks", &p)) {
        return;
    }
    reader table = reader_of_value(r->L, -1, &p, keys, false);
    refuse_list(&table, "offset", "step_clock(1, \"25ms\")");
    refuse_list(&table, "drift", "set_drift(1, \"100ppm\")");
    read_distribution(&table, "offset", DIMENSION_DURATION, true, &clocks->offset);
    read_distribution(&table, "drift", DIMENSION_RATIO, true, &clocks->drift);
    if (reader_get(&table, "drift", &p)) {
        check_drift(r->L, &p, &clocks->drift);
        lua_pop(r->L, 1);
    }
    wander_read(&table, clocks);
    sync_read(&table, clocks);
    bool has_monotonic = true;
    read_switch(&table, "monotonic", &has_monotonic);
    clocks->lacks_monotonic = !has_monotonic;
    lua_pop(r->L, 1);
}
