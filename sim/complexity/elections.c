/*
 * Elections: for each node that can start them, and for different crashed nodes. complexity.c
 * repeats them for different orders of a ring.
 *
 * A run consists of phases of 60 s, with at most one election in each. Only the messages of the
 * last phase are counted. So each election must end: the second half of a phase must have none of
 * the messages that the metric counts.
 */
#include "complexity/internal.h"

#include "observe/leadership.h"

#include <string.h>

enum { CRASHES_NODES_MAX = 9 }; /* up to so many nodes, a second node also crashes */

/* In ms. An election is called CALL after the start of its phase, so a crash can precede it. */
enum { PHASE = 60000, CALL = 10 };

static bool is_mean(const experiment *e)
{
    return strcmp(e->cost->when, "mean") == 0;
}

/* ------------------------------------------------------------------------------------- one run */

typedef struct election_run {
    const char *message; /* the name of the messages that count; NULL: all */
    uint32_t phase;      /* the last one, from 0 */
    bool is_called;      /* in that phase */

    int64_t sent;
    bool sends_before, counts_before; /* before the call: any message; one of those that count */
    uint64_t first_call, last_call;   /* records of the requests in the last phase */
    bool reacts;                      /* a request causes a message, a timer or an indication */
    bool never_ends;
    uint32_t leader; /* at the end; NOBODY: no node or several nodes lead */
    leadership *leadership;
} election_run;

static void watch_call(election_run *run, const record *r)
{
    if (r->kind == RECORD_REQUEST && r->at / DASIM_MS >= (int64_t)run->phase * PHASE) {
        run->first_call = run->first_call ? run->first_call : r->number;
        run->last_call = r->number;
    } else if (r->kind == RECORD_SEND || r->kind == RECORD_TIMER || r->kind == RECORD_INDICATION) {
        run->reacts |= run->first_call && run->first_call <= r->cause && r->cause <= run->last_call;
    }
}

static bool is_ignored(const election_run *run)
{
    return !run->reacts && run->sent == 0;
}

/* Only the leader may ignore a call. */
static bool took_place(const election_run *run, uint32_t starter, char **error)
{
    if (is_ignored(run) && starter != run->leader) {
        *error = g_strdup("the nodes have a leader and ignore ELECT, so there is no election to "
                          "measure");
    }
    return *error == NULL;
}

static void on_record(void *self, const world *w, const record *r)
{
    election_run *run = self;
    dasim_leader named;
    run->leadership = run->leadership ? run->leadership : leadership_new(w);
    leadership_record(run->leadership, r, &named);
    watch_call(run, r);
    if (r->kind != RECORD_SEND || r->node == r->peer) {
        return;
    }
    const dasim_algorithm *a = world_config_of(w)->stack[r->component].algorithm;
    int64_t ms = r->at / DASIM_MS, begin = (int64_t)run->phase * PHASE;
    bool is_before = ms < begin + (run->is_called ? CALL : 0);
    run->sends_before |= is_before;
    if (run->message == NULL || strcmp(a->messages[r->type].name, run->message) == 0) {
        run->sent += !is_before;
        run->counts_before |= is_before;
        run->never_ends |= ms % PHASE >= PHASE / 2 || ms >= begin + PHASE;
    }
}

static uint32_t only_leader(const leadership *l, uint32_t n)
{
    uint32_t leader = NOBODY, count = 0;
    for (uint32_t node = 0; l && node < n; node++) {
        if (leadership_of(l, node) == node) {
            leader = node;
            count++;
        }
    }
    return count == 1 ? leader : NOBODY;
}

/* Adds a fault to a phase. `after`: ms. */
static void add_fault(GString *plan, uint32_t phase, uint32_t after, const char *verb,
                      uint32_t node)
{
    g_string_append_printf(plan, "at('%ums', %s(", phase * PHASE + after, verb);
    if (node == NOBODY) {
        g_string_append(plan, "any())), ");
    } else {
        g_string_append_printf(plan, "%u)), ", node);
    }
}

static bool run_election(const experiment *e, uint32_t n, const char *plan, election_run *run,
                         char **error)
{
    measured_run m;
    /* Before the first call, the nodes need not have a leader. */
    const char *expect = run->is_called ? "" : "expect = { agreement_on_leader = 'any' }";
    char *rest = g_strdup_printf("duration = '%ums', faults = { %s }, %s", (run->phase + 1) * PHASE,
                                 plan, expect);
    char *text = cost_scenario(e, n, "", rest);
    bool fine = measured_run_start(e, text, e->seed, &(observer){run, on_record}, &m, error);
    run->leader = only_leader(run->leadership, n);
    leadership_free(run->leadership);
    run->leadership = NULL;
    measured_run_clear(&m);
    g_free(text);
    g_free(rest);
    if (fine && run->never_ends) {
        *error = g_strdup_printf("nodes still send %s 30 s after an election has begun, so the "
                                 "messages of one election cannot be counted",
                                 run->message ? run->message : "messages");
    } else if (fine && run->is_called && run->leader == NOBODY) {
        *error = g_strdup("an election did not end with exactly one leader");
    }
    return *error == NULL;
}

/* ---------------------------------------------------------------------------- the first leader */

/* Phase 0 is the start of the nodes. If it ends without a leader, node 0 calls an election in
 * phase 1. */
enum { WITH_LEADER = 2 }; /* the first phase that begins with a leader */

/* Finds the first leader, and adds the faults that lead to it. */
static bool elect_first_leader(const experiment *e, uint32_t n, GString *plan, uint32_t *leader,
                               char **error)
{
    char *key = g_strdup_printf("first leader %u %" G_GUINT64_FORMAT " %" G_GUINT64_FORMAT, n,
                                e->seed, e->order);
    const election_run *known = g_hash_table_lookup(e->cache, key);
    election_run run = known ? *known : (election_run){.phase = 1};
    bool fine = known || run_election(e, n, "", &run, error);
    if (fine && (run.is_called || run.leader == NOBODY)) {
        add_fault(plan, 1, CALL, "elect", 0);
        run.is_called = true;
        fine = known || run_election(e, n, plan->str, &run, error);
    }
    if (fine && known == NULL) {
        g_hash_table_insert(e->cache, g_strdup(key), g_memdup2(&run, sizeof run));
    }
    *leader = run.leader;
    g_free(key);
    return fine;
}

/* Ends the faults with one that starts the measured election, and counts all of its messages. */
static bool count_election(const experiment *e, uint32_t n, GString *plan, uint32_t phase,
                           const char *verb, uint32_t node, cost_sample *s, char **error)
{
    election_run run = {.phase = phase, .is_called = true};
    add_fault(plan, phase, CALL, verb, node);
    bool fine = run_election(e, n, plan->str, &run, error);
    cost_sample_add(s, run.sent);
    return fine;
}

/* -------------------------------------------------------------------------- the leader crashes */

/* First each of the other n - 1 nodes starts the election. Then a second node has crashed too, and
 * each of the remaining n - 2 starts it; a mean leaves this out. */
static uint64_t election_runs(const experiment *e, uint32_t n)
{
    return n - 1 + (n <= CRASHES_NODES_MAX && !is_mean(e) ? (uint64_t)(n - 1) * (n - 2) : 0);
}

/* The node with this index among all nodes except one. */
static uint32_t other_than(uint32_t node, uint64_t index)
{
    return (uint32_t)index + (index >= node);
}

static bool measure_election(const experiment *e, uint32_t n, uint64_t run, cost_sample *s,
                             char **error)
{
    GString *plan = g_string_new(NULL);
    uint32_t leader;
    bool fine = elect_first_leader(e, n, plan, &leader, error);
    uint64_t starter = run; /* index among the nodes that do not lead */
    if (run >= n - 1) {
        uint64_t pair = run - (n - 1);
        uint32_t crashed = (uint32_t)(pair / (n - 2));
        starter = other_than(crashed, pair % (n - 2));
        add_fault(plan, WITH_LEADER, 0, "crash", other_than(leader, crashed));
    }
    add_fault(plan, WITH_LEADER, 0, "crash", leader);
    fine = fine &&
           count_election(e, n, plan, WITH_LEADER, "elect", other_than(leader, starter), s, error);
    g_string_free(plan, TRUE);
    return fine;
}

/* In each run another node starts the election. */
static uint64_t runs_of_starters(const experiment *e, uint32_t n)
{
    (void)e;
    return n;
}

/* `starter`: NOBODY means all nodes. */
static bool count_suspicion(const experiment *e, uint32_t n, uint32_t starter, cost_sample *s,
                            char **error)
{
    GString *plan = g_string_new(NULL);
    uint32_t leader;
    election_run run = {.phase = WITH_LEADER, .is_called = true};
    bool fine = elect_first_leader(e, n, plan, &leader, error);
    add_fault(plan, WITH_LEADER, CALL, "elect", starter);
    fine = fine && run_election(e, n, plan->str, &run, error) && took_place(&run, starter, error);
    cost_sample_add(s, run.sent);
    g_string_free(plan, TRUE);
    return fine;
}

static bool measure_suspicion_of_one(const experiment *e, uint32_t n, uint64_t run, cost_sample *s,
                                     char **error)
{
    return count_suspicion(e, n, (uint32_t)run, s, error);
}

static bool measure_suspicion_of_all(const experiment *e, uint32_t n, uint64_t run, cost_sample *s,
                                     char **error)
{
    (void)run;
    return count_suspicion(e, n, NOBODY, s, error);
}

static bool measure_recovery(const experiment *e, uint32_t n, uint64_t run, cost_sample *s,
                             char **error)
{
    GString *plan = g_string_new(NULL);
    uint32_t leader;
    (void)run;
    bool fine = elect_first_leader(e, n, plan, &leader, error);
    add_fault(plan, WITH_LEADER, 0, "crash", n - 1);
    add_fault(plan, WITH_LEADER, CALL, "elect", 0);
    fine = fine && count_election(e, n, plan, WITH_LEADER + 1, "recover", n - 1, s, error);
    g_string_free(plan, TRUE);
    return fine;
}

/* ------------------------------------------------------------------------ messages of one type */

/* Counts the messages that the metric names. `starter`: NOBODY means all nodes. The election is
 * called before timeouts can start one. If the nodes send messages even earlier, the run is
 * repeated with the call in the next phase. If they ignore that call, the first run counts,
 * provided that its call has started the election. */
static bool count_named(const experiment *e, uint32_t n, uint32_t starter, cost_sample *s,
                        char **error)
{
    char *message = g_strndup(e->cost->metric, strcspn(e->cost->metric, " "));
    GString *plan = g_string_new(NULL);
    election_run run = {0}, first = {0};
    bool fine = true;
    for (uint32_t phase = 0; fine && (phase == 0 || (phase == 1 && run.sends_before)); phase++) {
        first = run;
        run = (election_run){message, phase, .is_called = true};
        add_fault(g_string_truncate(plan, 0), phase, CALL, "elect", starter);
        fine = run_election(e, n, plan->str, &run, error);
    }
    if (is_ignored(&run) && first.reacts && !first.counts_before) {
        run = first;
    }
    fine = fine && took_place(&run, starter, error);
    if (!is_ignored(&run)) {
        cost_sample_add(s, run.sent);
    }
    g_string_free(plan, TRUE);
    g_free(message);
    return fine;
}

static bool measure_message_of_one(const experiment *e, uint32_t n, uint64_t run, cost_sample *s,
                                   char **error)
{
    return count_named(e, n, (uint32_t)run, s, error);
}

/* All nodes start at the same time. */
static bool measure_message_of_all(const experiment *e, uint32_t n, uint64_t run, cost_sample *s,
                                   char **error)
{
    (void)run;
    return count_named(e, n, NOBODY, s, error);
}

const cost_method cost_methods_of_elections[] = {
    {DASIM_ELECTION, "messages if one node detects a crashed leader", false, LOAD_NONE, 2,
     election_runs, measure_election},
    {DASIM_ELECTION, "messages if one node suspects a live leader", false, LOAD_NONE, 2,
     runs_of_starters, measure_suspicion_of_one},
    {DASIM_ELECTION, "messages if all nodes suspect a live leader", false, LOAD_NONE, 2, NULL,
     measure_suspicion_of_all},
    {DASIM_ELECTION, "messages if the highest node recovers", false, LOAD_NONE, 2, NULL,
     measure_recovery},
    {DASIM_ELECTION, "* messages if one node starts", false, LOAD_NONE, 2, runs_of_starters,
     measure_message_of_one},
    {DASIM_ELECTION, "* messages if all nodes start", false, LOAD_NONE, 2, NULL,
     measure_message_of_all},
    {0},
};
