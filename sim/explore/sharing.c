#include "explore/sharing.h"

#include "explore/properties.h"
#include "check/property.h"
#include "explore/process_steps.h"

#include <string.h>

/* Does what a process does depend on the answers of this component? */
static bool has_answers(const component_config *c)
{
    return algorithm_provides(c->algorithm, DASIM_CHANNEL) ||
           algorithm_provides(c->algorithm, DASIM_MEMORY);
}

static bool is_transport(const component_config *c)
{
    return algorithm_provides(c->algorithm, DASIM_TRANSPORT);
}

static bool is_channel(const component_config *c)
{
    return algorithm_provides(c->algorithm, DASIM_CHANNEL);
}

/* The largest number of processes on a node. */
static int64_t most_processes(const scenario *s)
{
    int64_t most = 0;
    for (uint32_t i = 0; i < s->process_count; i++) {
        int64_t count = 0;
        for (uint32_t k = 0; k < s->process_count; k++) {
            count += s->processes[k].node == s->processes[i].node;
        }
        most = MAX(most, count);
    }
    return most;
}

bool sharing_is_possible(const scenario *s)
{
    int64_t most = most_processes(s);
    bool is = most > 1;
    for (uint32_t i = 0; i < s->world.stack_size && most > 0; i++) {
        is |= has_answers(&s->world.stack[i]);
    }
    return is;
}

void sharing_shrink_tables(exploration *x)
{
    for (uint32_t i = 0; i < x->config.stack_size && sharing_is_possible(x->scenario); i++) {
        component_config *c = &x->config.stack[i];
        const dasim_param *declared = c->algorithm->params;
        const char *name = is_channel(c) ? "processes" : is_transport(c) ? "pool" : "";
        uint32_t count = 0, which = UINT32_MAX;
        for (; declared && declared[count].name; count++) {
            which = strcmp(declared[count].name, name) == 0 ? count : which;
        }
        if (which == UINT32_MAX) {
            continue;
        }
        int64_t most = is_channel(c) ? most_processes(x->scenario) : declared[which].min;
        if (c->params[which] > most) {
            x->params[i] = g_memdup2(c->params, count * sizeof *c->params);
            x->params[i][which] = most;
            c->params = x->params[i];
        }
    }
}

bool sharing_restore_tables(exploration *x)
{
    bool has_changed = false;
    for (uint32_t i = 0; i < x->config.stack_size; i++) {
        component_config *c = &x->config.stack[i];
        if (is_transport(c) && (x->result.used >> i & 1)) {
            has_changed |= c->params != x->scenario->world.stack[i].params;
            c->params = x->scenario->world.stack[i].params;
        }
    }
    return has_changed;
}

/* Is the property about this scenario, and must it hold? */
static bool is_wanted(const exploration *x, const property *p)
{
    return !property_missing(p, &x->config) && properties_concern_clients(x, p) &&
           !explore_allows_violation(x->scenario, p->name);
}

const char *sharing_read_processes(exploration *x)
{
    const char *reason = NULL;
    if (x->scenario->workload.make) {
        return "it has processes and a workload";
    }
    x->options.processes = process_steps_new(x->scenario, &reason);
    x->options.promises = (is_wanted(x, &race_free) ? RACE_FREE : 0) |
                          (is_wanted(x, &every_process_ends) ? EVERY_PROCESS_ENDS : 0) |
                          (is_wanted(x, &mutual_exclusion) ? MUTUAL_EXCLUSION : 0);
    return reason;
}

void sharing_clear(exploration *x)
{
    g_clear_pointer(&x->options.processes, process_steps_free);
    for (uint32_t i = 0; i < STACK_MAX; i++) {
        g_clear_pointer(&x->params[i], g_free);
    }
}
