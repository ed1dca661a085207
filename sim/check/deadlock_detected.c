/*
 * Every deadlock is detected: of the clients that wait in a cycle at the end of a run, at least one
 * has reported it (DEADLOCK), and has been in a cycle ever since. The report of a node counts for
 * those of its processes that are in a cycle.
 */
#include "check/wait_graph.h"

typedef struct detection {
    wait_graph *graph;
    uint32_t component, resources;
    GArray *reporters;   /* uint32_t: clients that have been in a cycle since their report */
    uint64_t reports;    /* of cycles that existed */
    uint32_t first_node; /* the first of these reports */
    int64_t first_at;
} detection;

static void *make(const property *p, const world *w)
{
    (void)p;
    detection *self = g_new0(detection, 1);
    self->graph = wait_graph_new(w);
    self->component = world_component(w, DASIM_MUTEX);
    self->resources = world_config_of(w)->resources;
    self->reporters = g_array_new(FALSE, FALSE, sizeof(uint32_t));
    return self;
}

static bool has_reported(const detection *self, uint32_t client)
{
    for (guint i = 0; i < self->reporters->len; i++) {
        if (g_array_index(self->reporters, uint32_t, i) == client) {
            return true;
        }
    }
    return false;
}

static void on_report(detection *self, const record *r)
{
    for (uint32_t id = 0; id < wait_graph_clients(self->graph); id++) {
        if (wait_graph_node(self->graph, id) == r->node && !has_reported(self, id) &&
            wait_graph_has_cycle(self->graph, id)) {
            g_array_append_val(self->reporters, id);
        }
    }
    if (self->reports++ == 0) {
        self->first_node = r->node;
        self->first_at = r->at;
    }
}

static void forget_ended_cycles(detection *self)
{
    for (guint i = self->reporters->len; i-- > 0;) {
        if (!wait_graph_has_cycle(self->graph, g_array_index(self->reporters, uint32_t, i))) {
            g_array_remove_index(self->reporters, i);
        }
    }
}

static void on_record(void *state, const world *w, const record *r)
{
    (void)w;
    detection *self = state;
    uint32_t resource;
    lock_step step = lock_step_of(self->component, self->resources, r, &resource);
    if (step == LOCK_DEADLOCK) {
        if (wait_graph_in_cycle(self->graph, r->node)) {
            on_report(self, r);
        }
    } else if (step != LOCK_OTHER || r->kind == RECORD_CLIENT) {
        bool can_end_cycle = self->reporters->len > 0 && wait_graph_in_cycle(self->graph, r->node);
        wait_graph_record(self->graph, r);
        if (can_end_cycle) {
            forget_ended_cycles(self);
        }
    }
}

static bool is_reported(const detection *self, const GArray *cycle)
{
    for (guint i = 0; i < cycle->len; i++) {
        uint32_t client = g_array_index(cycle, wait_edge, i).client;
        if (has_reported(self, client)) {
            return true;
        }
    }
    return false;
}

static void judge(void *state, const world *w, run_end end, finding *result)
{
    detection *self = state;
    bool is_missed = false;
    *result = (finding){.verdict = VERDICT_HOLDS, .is_empty = self->reports == 0};
    for (uint32_t id = 0; id < wait_graph_clients(self->graph) && !is_missed; id++) {
        GArray *cycle = wait_graph_cycle(self->graph, id);
        is_missed = cycle && !is_reported(self, cycle);
        if (is_missed) {
            char *text = wait_graph_sentence(self->graph, cycle, world_now(w));
            GString *reason = g_string_new(text);
            g_string_append(reason, "; none of them has reported the deadlock");
            *result = finding_at_end(end, 0, world_now(w), reason);
            g_free(text);
        }
        if (cycle) {
            g_array_free(cycle, TRUE);
        }
    }
    if (!is_missed && self->reports > 0) {
        char *times = self->reports == 1
                          ? g_strdup("once,")
                          : g_strdup_printf("%" PRIu64 " times, first", self->reports);
        result->reason = g_strdup_printf("reported %s by node %" PRIu32 " at %s", times,
                                         self->first_node, duration_format(self->first_at).text);
        g_free(times);
    }
}

static void destroy(void *state)
{
    detection *self = state;
    wait_graph_free(self->graph);
    g_array_free(self->reporters, TRUE);
    g_free(self);
}

const property deadlock_detected = {
    .name = "deadlock_detected",
    .subject = "lasting deadlock",
    .statement = "at least one client in each lasting deadlock reports it",
    .reference = "K. M. Chandy, J. Misra, L. M. Haas, \"Distributed Deadlock Detection\", ACM TOCS "
                 "1(2), 1983",
    .liveness = true,
    .service = DASIM_MUTEX,
    .applies = deadlock_detector,
    .make = make,
    .on_record = on_record,
    .records = WAIT_RECORDS,
    .judge = judge,
    .destroy = destroy,
};
