/* Experiments that drive one algorithm directly. A faulty module ends them as it ends a run. */
#include "complexity/internal.h"

#include "run/crashes.h"

enum { PENDING_MAX = 4000000, PENDING_BYTES_MAX = 256 << 20 };

/* Far more than the few operations of such an experiment need, but a livelock soon reaches it. */
static uint64_t events_max(uint64_t nodes)
{
    enum { EVENTS_MIN = 1000000, EVENTS_PER_PAIR = 10000 };
    return EVENTS_MIN + EVENTS_PER_PAIR * nodes * nodes;
}

world *cost_world_new(const dasim_algorithm *a, const int64_t *params, uint32_t nodes,
                      uint32_t resources, uint64_t seed, const volatile sig_atomic_t *interrupted,
                      const char **error)
{
    world_config config = {.nodes = nodes, .resources = resources, .seed = seed, .stack_size = 1};
    config.stack[0] = (component_config){.algorithm = a, .params = params};
    config.network.usual.delay =
        (distribution){.kind = DISTRIBUTION_FIXED, .a = COST_DELAY, .min = 0, .max = INT64_MAX};
    crashes_catch(interrupted, 0);
    world *w = world_new(&config, error);
    if (w) {
        world_set_interrupt(w, interrupted);
    }
    return w;
}

/* Frees the text, and returns a static copy. */
static const char *lasting(char *text)
{
    const char *copy = text ? g_intern_string(text) : NULL;
    g_free(text);
    return copy;
}

static const char *failure_text(const module_failure *f)
{
    return lasting(g_strdup_printf("%s failed in %s on node %u: %s",
                                   f->error == MODULE_CHECK ? "an assertion" : "the module",
                                   module_function_name(f->function), f->node, f->text));
}

static const char *broken_promise(checker *c, const world *w, world_status status)
{
    GArray *verdicts = verdicts_new();
    checker_finish(c, w, (run_end){.settled = true, .has_events = status != WORLD_IDLE}, verdicts);
    const char *text = lasting(cost_unexpected_verdict(verdicts));
    verdicts_free(verdicts);
    return text;
}

const char *cost_world_run(world *w, int64_t until, bool *has_drawn)
{
    const property **needed = verdicts_needed(w, property_all(), NULL, 0);
    checker *c = checker_new(w, needed, NULL, 0);
    checker_observe(c, w);
    world_limit_pending(w, PENDING_MAX, PENDING_BYTES_MAX);
    world_start(w);
    world_status status = world_run(w, until, events_max(world_nodes(w)));
    const char *error = NULL;
    if (world_failure(w)) {
        error = failure_text(world_failure(w));
    } else if (status != WORLD_IDLE && status != WORLD_LIMIT) {
        error = "its messages or timers never end";
    } else {
        error = broken_promise(c, w, status);
    }
    *has_drawn |= world_has_drawn(w);
    checker_free(c);
    g_free(needed);
    world_free(w);
    return error;
}
