/* What a component assumes with the values of its parameters. */
#include "kernel/config.h"

#include "base/service.h"

int64_t param_duration(const component_config *c, uint32_t param)
{
    const dasim_param *all = c->algorithm->params;
    int64_t value = c->params[param];
    if (all[param].unit == DASIM_DURATION || value == 0) {
        return value;
    }
    const char *needs = all[param].needs;
    const dasim_param *needed = needs && value > 0 ? param_next_needed(all, &needs) : NULL;
    if (all[param].unit != DASIM_COUNT || needed == NULL || needed->unit != DASIM_DURATION) {
        return 0;
    }
    int64_t unit = c->params[needed - all];
    return unit > INT64_MAX / value ? INT64_MAX : value * unit;
}

int64_t component_timeout(const component_config *c)
{
    int64_t shortest = 0;
    const dasim_param *params = c->algorithm->params;
    for (uint32_t i = 0; params && c->params && params[i].name; i++) {
        int64_t timeout = params[i].timely ? param_duration(c, i) : 0;
        shortest = timeout != 0 && (shortest == 0 || timeout < shortest) ? timeout : shortest;
    }
    return shortest;
}

bool component_counts_tries(const component_config *c)
{
    const dasim_param *params = c->algorithm->params;
    for (uint32_t i = 0; params && c->params && params[i].name; i++) {
        if (params[i].timely && params[i].unit == DASIM_COUNT && c->params[i] != 0) {
            return true;
        }
    }
    return false;
}

static bool has_all_together(const component_config *c)
{
    const dasim_param *params = c->algorithm->params;
    for (uint32_t i = 0; params[i].name; i++) {
        if (params[i].together && c->params[i] == 0) {
            return false;
        }
    }
    return true;
}

uint32_t component_assumes(const component_config *c)
{
    uint32_t assumes = c->algorithm->assumes;
    const dasim_param *params = c->algorithm->params;
    for (uint32_t i = 0; params && c->params && params[i].name; i++) {
        bool counts = params[i].together ? has_all_together(c) : c->params[i] != 0;
        uint32_t tolerates = counts ? params[i].tolerates : 0;
        assumes = (assumes & ~tolerates) | (tolerates & DASIM_JOIN_IS_RECOVERY);
    }
    bool is_timely = !(assumes & DASIM_EVENTUALLY_TIMELY) && component_timeout(c) != 0;
    return assumes | (is_timely ? DASIM_TIMELY : 0);
}

int64_t component_longest_duration(const component_config *c)
{
    int64_t longest = 0;
    const dasim_param *all = c->algorithm->params;
    for (uint32_t k = 0; all && all[k].name; k++) {
        int64_t duration = param_duration(c, k);
        longest = duration > longest ? duration : longest;
    }
    return longest;
}

int64_t stack_longest_duration(const world_config *config)
{
    int64_t longest = 0;
    for (uint32_t i = 0; i < config->stack_size; i++) {
        int64_t duration = component_longest_duration(&config->stack[i]);
        longest = duration > longest ? duration : longest;
    }
    return longest;
}
