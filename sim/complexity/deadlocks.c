/*
 * Locks that detect deadlocks, above another lock. In a cycle of 2 .. n nodes, each holds its
 * resource and requests the next one. Node 0 begins to search before the others and gives up its
 * resource, so all probes belong to its search.
 */
#include "complexity/internal.h"

static uint64_t cycles(const experiment *e, uint32_t n)
{
    (void)e;
    return n - 1;
}

static bool measure_search(const experiment *e, uint32_t n, uint64_t run, cost_sample *s,
                           char **error)
{
    measured_run m;
    char *component =
        cost_component(e, "delay = '10s', preempt = true, mutex = mutex.coordinator {}");
    char *text = g_strdup_printf("local cycle, all = %u, {}\n"
                                 "for i = 0, cycle - 1 do\n"
                                 "  all[i + 1] = process(i, function(p)\n"
                                 "    local next = (i + 1) %% cycle\n"
                                 "    p:lock(i)\n"
                                 "    p:sleep((i == 0 and 50 or 5000) * ms - p:now())\n"
                                 "    p:lock(next) p:unlock(next) p:unlock(i)\n"
                                 "  end)\n"
                                 "end\n"
                                 "return scenario { nodes = %u, resources = %u, run = %s, "
                                 "links = { latency = '1ms', fifo = true }, processes = all, "
                                 "expect = { no_deadlock = 'violated' } }",
                                 (uint32_t)run + 2, n, n, component);
    bool fine = measured_run_start(e, text, e->seed, NULL, &m, error);
    if (fine) {
        cost_sample_add(s, measured_run_messages(&m, "PROBE"));
        measured_run_clear(&m);
    }
    if (fine && s->max == 0) {
        *error = g_strdup("no node has sent a message with the name PROBE");
        fine = false;
    }
    g_free(text);
    g_free(component);
    return fine;
}

const cost_method cost_methods_of_deadlocks[] = {
    {DASIM_MUTEX, "probes of one search", false, LOAD_ISOLATED, 2, cycles, measure_search,
     DASIM_MUTEX},
    {0},
};
