/*
 * Which component counts if several are suitable?
 *
 * The positions of two components that do not use each other follow from the order of the lists in
 * a scenario, which must have no effect. So only the level counts: 0 for the components that
 * clients use, 1 for those that these use, and so on. If two remain, neither is chosen.
 */
#include "base/service.h"
#include "kernel/config.h"

/* `levels` is zero before. */
static void find_levels(const world_config *config, uint32_t levels[STACK_MAX])
{
    for (uint32_t user = config->stack_size; user-- > 0;) {
        uint32_t used = stack_used_by(config, user);
        for (uint32_t i = 0; i < user; i++) {
            if ((used >> i & 1) && !config->stack[i].offered && levels[i] <= levels[user]) {
                levels[i] = levels[user] + 1;
            }
        }
    }
}

uint32_t stack_highest(const world_config *config, uint32_t components)
{
    if (!stack_are_several(components)) {
        return components;
    }
    uint32_t levels[STACK_MAX] = {0}, highest = 0, best = UINT32_MAX;
    find_levels(config, levels);
    for (uint32_t i = 0; i < config->stack_size; i++) {
        if ((components >> i & 1) && levels[i] <= best) {
            highest = (levels[i] == best ? highest : 0) | 1u << i;
            best = levels[i];
        }
    }
    return highest;
}

uint32_t stack_providers(const world_config *config, const char *service)
{
    uint32_t providers = 0;
    for (uint32_t i = 0; i < config->stack_size; i++) {
        providers |= (uint32_t)algorithm_provides(config->stack[i].algorithm, service) << i;
    }
    return providers;
}

uint32_t stack_best_providers(const world_config *config, const char *service)
{
    uint32_t highest = stack_highest(config, stack_providers(config, service)), mainly = 0;
    for (uint32_t i = 0; i < config->stack_size; i++) {
        if ((highest >> i & 1) && service_is(config->stack[i].algorithm->provides, service)) {
            mainly |= 1u << i;
        }
    }
    return mainly != 0 ? mainly : highest;
}
