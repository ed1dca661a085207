/*
 * No phantom deadlock: a client that reports a deadlock (DEADLOCK) is in a cycle of the wait-for
 * graph at that moment.
 *
 * The graph is that of simulated time, which no detector can see. If several clients report a
 * deadlock at the same instant, all are right, although the first victim ends the cycle: the order
 * of their records means nothing. With readers, only later records can decide a report
 * (wait_case.h).
 *
 * The state is not flat: processes become clients during the run.
 */
#include "check/safety.h"
#include "check/wait_case.h"

#include <string.h>

typedef struct report {
    wait_case *cycles;
    uint32_t node;
    moment_of_run made;
} report;

typedef struct reports {
    wait_graph *graph;
    uint32_t component, resources;
    recent_cycles recent;
    bool *has_reported; /* by node: its report has taken these cycles */
    GArray *open;       /* report */
    report unknown; /* the first one that records cannot decide, without cycles; record 0: none */
    bool has_report;
} reports;

static void start(void *state, const world *w)
{
    reports *self = state;
    self->component = property_component(world_config_of(w), &no_phantom_deadlock);
    self->graph = wait_graph_new(w, self->component);
    self->resources = world_config_of(w)->resources;
    self->recent = recent_cycles_new(world_nodes(w));
    self->has_reported = g_new0(bool, world_nodes(w));
    self->open = g_array_new(FALSE, FALSE, sizeof(report));
}

static void observe_messages(void *state, world *w)
{
    wait_graph_observe_messages(((reports *)state)->graph, w);
}

static void clear(void *state)
{
    reports *self = state;
    wait_graph_free(self->graph);
    recent_cycles_clear(&self->recent);
    for (guint i = 0; i < self->open->len; i++) {
        wait_case_free(g_array_index(self->open, report, i).cycles);
    }
    g_array_free(self->open, TRUE);
    g_free(self->has_reported);
}

/* A client of the node that waits; the node itself if there is none. */
static uint32_t waiting_client(const wait_graph *graph, uint32_t node)
{
    for (uint32_t id = 0; id < wait_graph_clients(graph); id++) {
        if (wait_graph_node(graph, id) == node && wait_graph_waits(graph, id)) {
            return id;
        }
    }
    return node;
}

static char *sentence(const wait_graph *graph, const record *r)
{
    uint32_t client = waiting_client(graph, r->node), end = wait_graph_end(graph, client);
    GString *text = g_string_new(NULL);
    g_string_append_printf(text, "at %s node %" PRIu32 " reports a deadlock, but ",
                           duration_format(r->at).text, r->node);
    if (!wait_graph_waits(graph, client)) {
        g_string_append(text, "does not wait for a resource");
    } else if (end == NOBODY) {
        g_string_append(text, "is not in a cycle");
    } else if (end == client) {
        g_string_append(text, "no client holds the resource that it waits for");
    } else {
        uint32_t node = wait_graph_node(graph, end);
        g_string_append_printf(text,
                               "the chain of waiting clients ends at %snode %" PRIu32 ", which %s",
                               node == end ? "" : "a process of ", node,
                               wait_graph_waits(graph, end) ? "waits for no holder"
                                                            : "does not wait");
    }
    return g_string_free(text, FALSE);
}

static wait_evidence evidence_of(const wait_case *cycles)
{
    return cycles ? wait_case_evidence(cycles, NULL, NULL) : WAIT_ABSENT;
}

static bool is_open(const reports *self, const wait_case *cycles)
{
    for (guint i = 0; i < self->open->len; i++) {
        if (wait_case_equals(g_array_index(self->open, report, i).cycles, cycles)) {
            return true;
        }
    }
    return false;
}

/* Returns false if the node is certainly in no cycle. */
static bool accept_report(reports *self, const record *r)
{
    if (r->at == self->recent.at && self->has_reported[r->node]) {
        return true;
    }
    report new = {wait_case_of_node(self->graph, r->node), r->node, {r->number, r->at}};
    if (evidence_of(recent_cycles_of(&self->recent, r)) > evidence_of(new.cycles)) {
        wait_case_free(new.cycles);
        new.cycles = g_steal_pointer(&self->recent.of_node[r->node]);
        self->has_reported[r->node] = true;
    }
    wait_evidence evidence = evidence_of(new.cycles);
    if (evidence == WAIT_ABSENT || evidence == WAIT_SHOWN || is_open(self, new.cycles)) {
        wait_case_free(new.cycles);
    } else {
        g_array_append_val(self->open, new);
    }
    return evidence != WAIT_ABSENT;
}

static finding phantom(const report *wrong)
{
    return (finding){VERDICT_VIOLATED, wrong->made.record, wrong->made.at,
                     g_strdup_printf("at %s node %" PRIu32
                                     " reports a deadlock, but is not in a cycle: a reader does "
                                     "not wait for the client that would close it",
                                     duration_format(wrong->made.at).text, wrong->node)};
}

/* Returns true if the record shows that an earlier report was wrong. */
static bool check_open(reports *self, const record *r, finding *v)
{
    for (guint i = 0; i < self->open->len;) {
        const report *each = &g_array_index(self->open, report, i);
        wait_evidence evidence =
            wait_case_record(each->cycles, r) ? evidence_of(each->cycles) : WAIT_OPEN;
        if (evidence == WAIT_ABSENT) {
            *v = phantom(each);
            return true;
        }
        if (evidence == WAIT_UNKNOWN && self->unknown.made.record == 0) {
            self->unknown = (report){NULL, each->node, each->made};
        }
        if (evidence == WAIT_OPEN) {
            i++;
        } else {
            wait_case_free(each->cycles);
            g_array_remove_index(self->open, i);
        }
    }
    return false;
}

static bool step(void *state, const world *w, const record *r, finding *v)
{
    (void)w;
    reports *self = state;
    uint32_t resource;
    lock_step change = lock_step_of(self->component, self->resources, r, &resource);
    if (recent_cycles_record(&self->recent, self->graph, change, r)) {
        memset(self->has_reported, 0, self->recent.nodes * sizeof(bool));
    }
    if (check_open(self, r, v)) {
        return true;
    }
    wait_graph_record(self->graph, r);
    self->has_report |= change == LOCK_DEADLOCK;
    if (change != LOCK_DEADLOCK || accept_report(self, r)) {
        return false;
    }
    v->reason = sentence(self->graph, r);
    return true;
}

static void finish(void *state, const world *w, finding *result)
{
    const reports *self = state;
    const report *doubtful = &self->unknown;
    wait_evidence worst = doubtful->made.record > 0 ? WAIT_UNKNOWN : WAIT_SHOWN;
    result->is_empty = !self->has_report;
    for (guint i = 0; i < self->open->len; i++) {
        const report *each = &g_array_index(self->open, report, i);
        wait_evidence evidence = wait_case_evidence(each->cycles, w, safety_end(state));
        doubtful = evidence < worst ? each : doubtful;
        worst = MIN(worst, evidence);
    }
    if (worst == WAIT_ABSENT) {
        *result = phantom(doubtful);
    } else if (worst != WAIT_SHOWN) {
        char *claim = g_strdup_printf("node %" PRIu32 " reports a deadlock that may not exist",
                                      doubtful->node);
        *result = wait_case_doubt(worst, doubtful->made, claim);
        g_free(claim);
    }
}

static const safety_rule rule = {
    .records = WAIT_RECORDS | MESSAGE_RECORDS,
    .size = sizeof(reports),
    .start = start,
    .step = step,
    .finish = finish,
    .clear = clear,
};

static const char *missing(const world_config *config)
{
    return missing_deadlock_detector(config, &no_phantom_deadlock);
}

const property no_phantom_deadlock = {
    .name = "no_phantom_deadlock",
    .subject = "report of a deadlock",
    .statement = "a client that reports a deadlock is in a cycle at that moment",
    .reference = "K. M. Chandy, J. Misra, L. M. Haas, \"Distributed Deadlock Detection\", ACM TOCS "
                 "1(2), 1983",
    .service = DASIM_MUTEX,
    .missing = missing,
    .rule = &rule,
    .deciding = WAIT_RECORDS,
    .observe_messages = observe_messages,
    SAFETY_FUNCTIONS,
};
