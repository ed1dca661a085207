#include "observe/stack_name.h"

#include <stdio.h>
#include <string.h>

typedef struct naming {
    const world *world;
    bool with_services;
    GString *text;
    uint32_t named; /* one bit for each component */
} naming;

static void append_component(naming *n, uint32_t component)
{
    const world_config *config = world_config_of(n->world);
    const dasim_algorithm *a = config->stack[component].algorithm;
    g_string_append_printf(n->text, "%s%s%s", n->with_services ? a->provides : "",
                           n->with_services ? "." : "", a->name);
    n->named |= 1u << component;
    uint32_t next = stack_used_by(config, component) & ~n->named;
    for (uint32_t i = component; i-- > 0;) {
        if (next >> i & 1) { /* the components below it follow its name */
            next &= ~world_below(n->world, i) | 1u << i;
        }
    }
    bool are_several = (next & (next - 1)) != 0;
    const char *separator = are_several ? " on (" : " on ";
    for (uint32_t i = component; i-- > 0;) {
        if (next >> i & 1) {
            g_string_append(n->text, separator);
            append_component(n, i);
            separator = " and ";
        }
    }
    g_string_append(n->text, are_several ? ")" : "");
}

void stack_append_name(const world *w, bool with_services, GString *text)
{
    naming n = {w, with_services, text};
    for (uint32_t i = 0; i < world_config_of(w)->stack_size; i++) {
        if (world_is_heard(w, i) && !(n.named >> i & 1)) {
            g_string_append(text, n.named ? " and " : "");
            append_component(&n, i);
        }
    }
}

bool stack_has_twice(const world_config *config, uint32_t component)
{
    const char *algorithm = config->stack[component].algorithm->name;
    bool has = false;
    for (uint32_t i = 0; i < config->stack_size; i++) {
        has |= i != component && strcmp(config->stack[i].algorithm->name, algorithm) == 0;
    }
    return has;
}

component_name stack_component_name(const world_config *config, uint32_t component)
{
    const char *algorithm = config->stack[component].algorithm->name;
    uint32_t user = component + 1;
    component_name name = {"run"};
    size_t used = 0;
    if (stack_has_twice(config, component)) {
        while (user < config->stack_size && !(stack_used_by(config, user) >> component & 1)) {
            user++;
        }
        name = user < config->stack_size ? stack_component_name(config, user) : name;
        used = strlen(name.text);
    }
    snprintf(name.text + used, sizeof name.text - used, "%s%s", used > 0 ? "." : "", algorithm);
    return name;
}

component_name stack_pair_name(const world_config *config, uint32_t components)
{
    uint32_t first = (uint32_t)__builtin_ctz(components);
    uint32_t second = (uint32_t)__builtin_ctz(components & (components - 1));
    component_name pair;
    g_snprintf(pair.text, sizeof pair.text, "%s and %s", stack_component_name(config, first).text,
               stack_component_name(config, second).text);
    return pair;
}
