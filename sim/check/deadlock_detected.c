/*
 * Every deadlock is detected: of the clients that wait in a cycle at the end of a run, at least one
 * has reported it (DEADLOCK), and has been in a cycle ever since. The report of a node counts for
 * those of its processes that are in a cycle. For cycles through readers, see wait_case.h.
 *
 * A crash, a kill or a timeout can end a cycle before its report. Records cannot show whether one
 * would have come, so this is no violation. But the verdict is inconclusive if such a cycle has
 * lasted much longer than the timers and messages of a detector need. If a client soon tries again
 * after its timeout, and the resource has not been released, this is still the same cycle.
 */
#include "check/pace.h"
#include "check/wait_case.h"

typedef struct detection {
    wait_graph *graph;
    recent_cycles recent;
    uint32_t component, resources;
    GArray *reporters;   /* uint32_t: clients that have been in a cycle since their report */
    uint64_t reports;    /* of cycles that may have existed */
    uint32_t first_node; /* the first of these reports */
    int64_t first_at, last_at;
    uint64_t other_reports; /* of nodes that were in no cycle */
    ended_cycle unreported; /* the longest one */
    ended_cycle *given_up;  /* by node: the last one, see follow_retries() */
    bool *was_in_cycle;     /* by node: at the timeout of another client, since its own last one */
    uint64_t *releases;     /* by resource: the record of the last one */
    int64_t *requested_at;  /* by node: the time of its last request */
    uint32_t *requested;    /* by node: the resource of that request */
    moment_of_run *last_waits; /* by node: when one of its clients last began to wait */
    /* The shortest wait for a grant that was not immediate; 0: there was none. It stands for the
     * delays of messages, because a trace does not contain the links. */
    int64_t round_trip;
} detection;

static void *make(const property *p, const world *w)
{
    (void)p;
    detection *self = g_new0(detection, 1);
    self->component = property_component(world_config_of(w), &deadlock_detected);
    self->graph = wait_graph_new(w, self->component);
    self->recent = recent_cycles_new(world_nodes(w));
    self->resources = world_config_of(w)->resources;
    self->reporters = g_array_new(FALSE, FALSE, sizeof(uint32_t));
    self->last_waits = g_new0(moment_of_run, world_nodes(w));
    self->given_up = g_new0(ended_cycle, world_nodes(w));
    self->was_in_cycle = g_new0(bool, world_nodes(w));
    self->releases = g_new0(uint64_t, self->resources);
    self->requested_at = g_new0(int64_t, world_nodes(w));
    self->requested = g_new0(uint32_t, world_nodes(w));
    return self;
}

static void observe_messages(void *state, world *w)
{
    wait_graph_observe_messages(((detection *)state)->graph, w);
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
            wait_graph_may_be_in_cycle(self->graph, id)) {
            g_array_append_val(self->reporters, id);
        }
    }
    self->last_at = r->at;
    if (self->reports++ == 0) {
        self->first_node = r->node;
        self->first_at = r->at;
    }
}

static void forget_ended_cycles(detection *self)
{
    for (guint i = self->reporters->len; i-- > 0;) {
        if (!wait_graph_may_be_in_cycle(self->graph, g_array_index(self->reporters, uint32_t, i))) {
            g_array_remove_index(self->reporters, i);
        }
    }
}

static int64_t length_of(const ended_cycle *cycle)
{
    return cycle->end.at - cycle->since.at;
}

/* The record `r` ends a wait. Does this wait continue the cycle that its node has last given up?
 * Since then, neither the resource nor one of this node was released, and no pause between two
 * attempts was longer than the later one. */
static bool is_retry(const detection *self, const record *r)
{
    const uint32_t resource = ((const client_body *)r->body)->resource;
    const int64_t began = self->last_waits[r->node].at;
    const ended_cycle *last = &self->given_up[r->node];
    return resource < self->resources && last->since.record > self->releases[resource] &&
           began - last->end.at <= r->at - began;
}

/* Dates a cycle that a timeout ends back to the first one that it continues. The timeout of another
 * client can end the cycle first, and then this one finds none. */
static void follow_retries(detection *self, uint32_t nodes, ended_cycle *cycle, const record *r)
{
    ended_cycle *last = &self->given_up[r->node];
    if (cycle->ended_by == RECORD_CLIENT) {
        cycle->since = is_retry(self, r) ? last->since : cycle->since;
        *last = *cycle;
        for (uint32_t node = 0; node < nodes; node++) {
            self->was_in_cycle[node] =
                node != r->node && self->given_up[node].since.record > 0 &&
                (self->was_in_cycle[node] || wait_graph_node_may_be_in_cycle(self->graph, node));
        }
    } else if (r->kind == RECORD_CLIENT && r->type == CLIENT_QUITS && r->body &&
               r->size >= sizeof(client_body) && self->was_in_cycle[r->node] && is_retry(self, r)) {
        last->end = (moment_of_run){r->number, r->at};
        self->was_in_cycle[r->node] = false;
    }
}

/* Any report since the beginning of the cycle can have been about it. */
static void keep_unreported(detection *self, const world *w, const record *r)
{
    ended_cycle cycle = wait_graph_ended_cycle(self->graph, r);
    follow_retries(self, world_nodes(w), &cycle, r);
    bool is_reported = self->reports > 0 && self->last_at >= cycle.since.at;
    if (!is_reported && length_of(&cycle) > length_of(&self->unreported)) {
        self->unreported = cycle;
    }
}

/* The grant for an earlier request of the node can come at any time after the last one. */
static void measure_round_trip(detection *self, lock_step step, uint32_t resource, const record *r)
{
    if (step == LOCK_ACQUIRE) {
        self->requested_at[r->node] = r->at;
        self->requested[r->node] = resource;
    } else if (step == LOCK_GRANTED && resource == self->requested[r->node] &&
               r->at > self->requested_at[r->node]) {
        int64_t waited = r->at - self->requested_at[r->node];
        self->round_trip = self->round_trip > 0 ? MIN(self->round_trip, waited) : waited;
    }
}

static void on_record(void *state, const world *w, const record *r)
{
    detection *self = state;
    uint32_t resource = 0;
    lock_step step = lock_step_of(self->component, self->resources, r, &resource);
    if (r->kind == RECORD_CRASH || r->kind == RECORD_CLIENT) {
        keep_unreported(self, w, r);
    }
    if (step == LOCK_ACQUIRE || (r->kind == RECORD_CLIENT && r->type == CLIENT_WAITS)) {
        self->last_waits[r->node] = (moment_of_run){r->number, r->at};
    }
    if (step == LOCK_RELEASE) {
        self->releases[resource] = r->number;
    }
    if (step == LOCK_RELEASE || step == LOCK_CRASH) {
        self->given_up[r->node] = (ended_cycle){0};
    }
    measure_round_trip(self, step, resource, r);
    recent_cycles_record(&self->recent, self->graph, step, r);
    if (step == LOCK_DEADLOCK) {
        if (wait_graph_node_may_be_in_cycle(self->graph, r->node) ||
            recent_cycles_of(&self->recent, r)) {
            on_report(self, r);
        } else {
            self->other_reports++;
        }
    } else if (step != LOCK_OTHER || r->kind == RECORD_CLIENT) {
        bool can_end_cycle =
            self->reporters->len > 0 && wait_graph_node_may_be_in_cycle(self->graph, r->node);
        wait_graph_record(self->graph, r);
        if (can_end_cycle) {
            forget_ended_cycles(self);
        }
    } else {
        wait_graph_record(self->graph, r);
    }
}

/* Has a client of the cycle reported it, or a writer for which one of its readers waits? */
static wait_evidence evidence_of_report(const detection *self, const GArray *cycle, const world *w,
                                        const run_end *end)
{
    wait_evidence best = WAIT_ABSENT;
    for (guint i = 0; i < cycle->len; i++) {
        const wait_edge edge = g_array_index(cycle, wait_edge, i);
        if (has_reported(self, edge.client)) {
            return WAIT_SHOWN;
        }
        for (guint k = 0; edge.writers > 0 && k < self->reporters->len; k++) {
            uint32_t writer = g_array_index(self->reporters, uint32_t, k);
            if (wait_graph_may_be_behind(self->graph, edge, writer) &&
                world_allows_check(w, wait_graph_clients(self->graph))) {
                wait_case *cycles =
                    wait_case_of_node(self->graph, wait_graph_node(self->graph, writer));
                wait_evidence evidence = cycles ? wait_case_evidence(cycles, w, end) : WAIT_ABSENT;
                best = MAX(best, evidence);
                wait_case_free(cycles);
            }
        }
    }
    return best;
}

/* The time of the last request of a node in the cycle. */
static int64_t last_request(const detection *self, const GArray *cycle)
{
    int64_t last = 0;
    for (guint i = 0; i < cycle->len; i++) {
        uint32_t node = wait_graph_node(self->graph, g_array_index(cycle, wait_edge, i).client);
        last = MAX(last, self->requested_at[node]);
    }
    return last;
}

/* The moment of a violation: from then on, all clients of the cycle wait. */
static moment_of_run last_wait(const detection *self, const GArray *cycle)
{
    moment_of_run last = {0};
    for (guint i = 0; i < cycle->len; i++) {
        uint32_t node = wait_graph_node(self->graph, g_array_index(cycle, wait_edge, i).client);
        take_later(&last, self->last_waits[node]);
    }
    return last;
}

/* Changes the result if a cycle of the case is not reported. Returns true if that is certain. */
static bool judge_case(const detection *self, const wait_case *cycles, const world *w, run_end end,
                       finding *result)
{
    wait_evidence evidence = wait_case_evidence(cycles, w, &end);
    if (evidence == WAIT_ABSENT) {
        return false;
    }
    GArray *cycle = wait_case_cycle(cycles, w, &end);
    wait_evidence reported = evidence_of_report(self, cycle, w, &end);
    bool is_missed = evidence == WAIT_SHOWN && reported == WAIT_ABSENT;
    if (is_missed) {
        const moment_of_run since = last_wait(self, cycle);
        char *text = wait_graph_sentence(self->graph, cycle, since.at);
        GString *reason = g_string_new(text);
        g_string_append(reason, "; none of them has reported the deadlock");
        finding_clear(result);
        *result = finding_at_end(end, since.record, since.at, reason);
        pace_doubt(&(pace){0}, w, self->component, last_request(self, cycle), end, result);
        g_free(text);
    } else if (reported != WAIT_SHOWN && result->verdict == VERDICT_HOLDS) {
        *result = wait_case_doubt(evidence == WAIT_SHOWN ? reported : evidence,
                                  (moment_of_run){0, world_now(w)},
                                  "there may be a cycle that none of its clients has reported");
    }
    g_array_free(cycle, TRUE);
    return is_missed;
}

static char *reports_in_words(const detection *self)
{
    GString *text = g_string_new("reported once,");
    if (self->reports > 1) {
        g_string_printf(text, "reported %" PRIu64 " times, first", self->reports);
    }
    g_string_append_printf(text, " by node %" PRIu32 " at %s", self->first_node,
                           duration_format(self->first_at).text);
    if (self->other_reports > 0) {
        g_string_append_printf(text, "; %" PRIu64 " more %s in no cycle", self->other_reports,
                               self->other_reports == 1 ? "report is of a node"
                                                        : "reports are of nodes");
    }
    return g_string_free(text, FALSE);
}

/* Changes a result that holds. Timeouts of clients end short cycles as a matter of course, so these
 * are not named. */
static void judge_unreported(const detection *self, const world *w, finding *result)
{
    enum { STEPS_MAX = 20 };
    const ended_cycle *cycle = &self->unreported;
    int64_t step = duration_after(stack_longest_duration(world_config_of(w)), self->round_trip);
    bool is_long = length_of(cycle) / STEPS_MAX > step;
    if (!is_long && cycle->ended_by != RECORD_CRASH) {
        return;
    }
    GString *text = g_string_new(NULL);
    ended_cycle_append(cycle, text);
    g_string_append_printf(text, ", without a report; a run %s shows whether one comes",
                           cycle->ended_by == RECORD_CRASH ? "without this crash"
                                                           : "in which it waits longer");
    result->reason = g_string_free(text, FALSE);
    if (is_long) {
        result->verdict = VERDICT_INCONCLUSIVE;
        result->record = cycle->since.record;
        result->at = cycle->since.at;
    }
}

static void judge(void *state, const world *w, run_end end, finding *result)
{
    detection *self = state;
    bool is_missed = false;
    *result = (finding){.verdict = VERDICT_HOLDS, .is_empty = self->reports == 0};
    for (uint32_t id = 0; id < wait_graph_clients(self->graph) && !is_missed; id++) {
        wait_case *cycles = wait_case_at_end(self->graph, id, w);
        is_missed = cycles && judge_case(self, cycles, w, end, result);
        wait_case_free(cycles);
    }
    if (result->verdict == VERDICT_HOLDS) {
        judge_unreported(self, w, result);
    }
    if (result->verdict == VERDICT_HOLDS && result->reason == NULL && self->reports > 0) {
        result->reason = reports_in_words(self);
    }
}

static void destroy(void *state)
{
    detection *self = state;
    recent_cycles_clear(&self->recent);
    wait_graph_free(self->graph);
    g_array_free(self->reporters, TRUE);
    g_free(self->last_waits);
    g_free(self->given_up);
    g_free(self->was_in_cycle);
    g_free(self->releases);
    g_free(self->requested_at);
    g_free(self->requested);
    g_free(self);
}

static const char *missing(const world_config *config)
{
    return missing_deadlock_detector(config, &deadlock_detected);
}

const property deadlock_detected = {
    .name = "deadlock_detected",
    .subject = "lasting deadlock",
    .statement = "at least one client in each lasting deadlock reports it",
    .reference = "K. M. Chandy, J. Misra, L. M. Haas, \"Distributed Deadlock Detection\", ACM TOCS "
                 "1(2), 1983",
    .liveness = true,
    .service = DASIM_MUTEX,
    .missing = missing,
    .make = make,
    .on_record = on_record,
    .records = WAIT_RECORDS | MESSAGE_RECORDS,
    .deciding = WAIT_RECORDS,
    .observe_messages = observe_messages,
    .judge = judge,
    .destroy = destroy,
};
