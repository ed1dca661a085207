/* What a component assumes with the values of its parameters. */
#include "kernel/config.h"

#include "base/service.h"

/* The value of a `timely` parameter as a duration: a count is a number of other durations. */
static int64_t timeout_of(const component_config *c, uint32_t param)
{
    const dasim_param *all = c->algorithm->params;
    int64_t value = c->params[param];
    if (all[param].unit == DASIM_DURATION || value == 0) {
        return value;
    }
    const char *needs = all[param].needs;
    int64_t unit = c->params[param_next_needed(all, &needs) - all];
    return unit > INT64_MAX / value ? INT64_MAX : value * unit;
}

int64_t component_timeout(const component_config *c)
{
    int64_t shortest = 0;
    const dasim_param *params = c->algorithm->params;
    for (uint32_t i = 0; params && c->params && params[i].name; i++) {
        int64_t timeout = params[i].timely ? timeout_of(c, i) : 0;
        shortest = timeout != 0 && (shortest == 0 || timeout < shortest) ? timeout : shortest;
    }
    return shortest;
}

uint32_t component_assumes(const component_config *c)
{
    uint32_t assumes = c->algorithm->assumes;
    const dasim_param *params = c->algorithm->params;
    for (uint32_t i = 0; params && c->params && params[i].name; i++) {
        assumes &= c->params[i] != 0 ? ~params[i].tolerates : UINT32_MAX;
    }
    bool is_timely = !(assumes & DASIM_EVENTUALLY_TIMELY) && component_timeout(c) != 0;
    return assumes | (is_timely ? DASIM_TIMELY : 0);
}
