/*
 * Elections: for each node that can start them, for different crashed nodes, and for different
 * orders of a ring. Failure detectors. Only messages of the measured election are counted; the
 * warm-up of the scenario ends before it begins.
 */
#include "complexity/internal.h"

#include "base/rng.h"

#include <string.h>

enum {
    CRASHES_NODES_MAX = 9,   /* up to so many nodes, a second node also crashes */
    ARRANGED_NODES_MAX = 20, /* the parameter `arrangement` can describe the order of so many */
    ARRANGEMENTS = 60,       /* random ones, besides the ascending and the descending order */
    INTERVALS = 10           /* of a failure detector */
};

static bool is_mean(const experiment *e)
{
    return strcmp(e->cost->when, "mean") == 0;
}

/* Runs the component with `params` and the rest of a scenario. */
static bool run_with(const experiment *e, uint32_t n, const char *params, const char *rest,
                     measured_run *run, char **error)
{
    char *component = cost_component(e, params);
    char *text = g_strdup_printf("return scenario { nodes = %u, run = %s, "
                                 "links = { latency = '1ms', fifo = true }, %s }",
                                 n, component, rest);
    bool fine = measured_run_start(e, text, e->seed, NULL, run, error);
    g_free(text);
    g_free(component);
    return fine;
}

/* Counts all messages after the warm-up. */
static bool count_messages(const experiment *e, uint32_t n, const char *rest, int64_t *sent,
                           char **error)
{
    measured_run run;
    bool fine = run_with(e, n, "", rest, &run, error);
    if (fine) {
        *sent = (int64_t)run.result->metrics->sent;
        measured_run_clear(&run);
    }
    return fine;
}

/* -------------------------------------------------------------------------- the leader crashes */

/* First each of the other n - 1 nodes starts the election. Then a second node has crashed too, and
 * each of the remaining n - 2 starts it; a mean leaves this out. */
static uint64_t election_runs(const experiment *e, uint32_t n)
{
    return n - 1 + (n <= CRASHES_NODES_MAX && !is_mean(e) ? (uint64_t)(n - 1) * (n - 2) : 0);
}

static bool measure_election(const experiment *e, uint32_t n, uint64_t run, cost_sample *s,
                             char **error)
{
    uint32_t starter = (uint32_t)run;
    int64_t sent = 0;
    char *crash = g_strdup("");
    if (run >= n - 1) {
        uint64_t pair = run - (n - 1);
        uint32_t crashed = (uint32_t)(pair / (n - 2));
        starter = (uint32_t)(pair % (n - 2));
        starter += starter >= crashed;
        g_free(crash);
        crash = g_strdup_printf("crash(%u), ", crashed);
    }
    char *rest =
        g_strdup_printf("duration = '60s', warm_up = '5ms', "
                        "faults = { at('10ms', %scrash(leader())), at('20ms', elect(%u)) }",
                        crash, starter);
    bool fine = count_messages(e, n, rest, &sent, error);
    cost_sample_add(s, sent);
    g_free(rest);
    g_free(crash);
    return fine;
}

/* In each run another node starts the election. */
static uint64_t runs_of_starters(const experiment *e, uint32_t n)
{
    (void)e;
    return n;
}

/* `starters`: "3" or "any()", which means all nodes. */
static bool count_suspicion(const experiment *e, uint32_t n, const char *starters, cost_sample *s,
                            char **error)
{
    int64_t sent = 0;
    char *rest = g_strdup_printf("duration = '60s', warm_up = '5ms', "
                                 "faults = { at('10ms', elect(%s)) }",
                                 starters);
    bool fine = count_messages(e, n, rest, &sent, error);
    cost_sample_add(s, sent);
    g_free(rest);
    return fine;
}

static bool measure_suspicion_of_one(const experiment *e, uint32_t n, uint64_t run, cost_sample *s,
                                     char **error)
{
    char *starter = g_strdup_printf("%" G_GUINT64_FORMAT, run);
    bool fine = count_suspicion(e, n, starter, s, error);
    g_free(starter);
    return fine;
}

static bool measure_suspicion_of_all(const experiment *e, uint32_t n, uint64_t run, cost_sample *s,
                                     char **error)
{
    (void)run;
    return count_suspicion(e, n, "any()", s, error);
}

static bool measure_recovery(const experiment *e, uint32_t n, uint64_t run, cost_sample *s,
                             char **error)
{
    int64_t sent = 0;
    (void)run;
    char *rest = g_strdup_printf("duration = '60s', warm_up = '10s', "
                                 "faults = { at('10ms', crash(leader())), at('20ms', elect(0)), "
                                 "at('20s', recover(%u)) }",
                                 n - 1);
    bool fine = count_messages(e, n, rest, &sent, error);
    cost_sample_add(s, sent);
    g_free(rest);
    return fine;
}

/* ------------------------------------------------------------------------ messages of one type */

/* Counts the messages that the metric names. */
static bool count_named(const experiment *e, uint32_t n, const char *params, const char *starters,
                        cost_sample *s, char **error)
{
    measured_run run;
    char *rest = g_strdup_printf("duration = '60s', warm_up = '5ms', "
                                 "faults = { at('10ms', elect(%s)) }",
                                 starters);
    bool fine = run_with(e, n, params, rest, &run, error);
    if (fine) {
        char *message = g_strndup(e->cost->metric, strcspn(e->cost->metric, " "));
        cost_sample_add(s, measured_run_messages(&run, message));
        g_free(message);
        measured_run_clear(&run);
    }
    g_free(rest);
    return fine;
}

static bool measure_message_of_one(const experiment *e, uint32_t n, uint64_t run, cost_sample *s,
                                   char **error)
{
    char *starter = g_strdup_printf("%" G_GUINT64_FORMAT, run);
    bool fine = count_named(e, n, "", starter, s, error);
    g_free(starter);
    return fine;
}

static uint64_t arranged_runs(const experiment *e, uint32_t n)
{
    (void)n;
    return !cost_has_param(e->algorithm, "arrangement") ? 1 : is_mean(e) ? 0 : ARRANGEMENTS + 2;
}

/* The parameters for the order of the ring. For a mean all orders are random; for a limit the first
 * two are ascending and descending. */
static char *arrangement(const experiment *e, uint32_t n, uint64_t run)
{
    if (!cost_has_param(e->algorithm, "arrangement") || (!is_mean(e) && run == 0)) {
        return g_strdup("");
    }
    if (!is_mean(e) && run == 1) {
        return g_strdup("descending = true");
    }
    return g_strdup_printf("arrangement = %" G_GUINT64_FORMAT,
                           rng_draw(rng_key_of(1, n, 0), run) >> 1);
}

/* All nodes start at the same time. */
static bool measure_message_of_all(const experiment *e, uint32_t n, uint64_t run, cost_sample *s,
                                   char **error)
{
    if (is_mean(e) && n > ARRANGED_NODES_MAX) {
        return true;
    }
    char *params = arrangement(e, n, run);
    bool fine = count_named(e, n, params, "any()", s, error);
    g_free(params);
    return fine;
}

/* --------------------------------------------------------------------------- failure detectors */

static int64_t interval_of(const dasim_algorithm *a)
{
    for (const dasim_param *p = a->params; p && p->name; p++) {
        if (strcmp(p->name, "interval") == 0) {
            return p->value;
        }
    }
    return 0;
}

/* The run ends half an interval after the last heartbeat. */
static bool count_heartbeats(const experiment *e, uint32_t n, int64_t intervals, int64_t *sent,
                             char **error)
{
    int64_t interval = interval_of(e->algorithm);
    char *rest =
        g_strdup_printf("duration = '%" G_GINT64_FORMAT "ns'", intervals * interval + interval / 2);
    bool fine = count_messages(e, n, rest, sent, error);
    g_free(rest);
    return fine;
}

/* The difference between a run and one of twice the length, so that the start cancels out. */
static bool measure_heartbeats(const experiment *e, uint32_t n, uint64_t run, cost_sample *s,
                               char **error)
{
    int64_t half = 0, whole = 0;
    (void)run;
    if (interval_of(e->algorithm) == 0) {
        *error = g_strdup("it has no parameter `interval`");
        return false;
    }
    bool fine = count_heartbeats(e, n, INTERVALS, &half, error) &&
                count_heartbeats(e, n, 2 * INTERVALS, &whole, error);
    *s = cost_sample_of(whole - half, INTERVALS);
    return fine;
}

const cost_method cost_methods_of_elections[] = {
    {DASIM_ELECTION, "messages if one node detects a crashed leader", false, false, 2,
     election_runs, measure_election},
    {DASIM_ELECTION, "messages if one node suspects a live leader", false, false, 2,
     runs_of_starters, measure_suspicion_of_one},
    {DASIM_ELECTION, "messages if all nodes suspect a live leader", false, false, 2, NULL,
     measure_suspicion_of_all},
    {DASIM_ELECTION, "messages if the highest node recovers", false, false, 2, NULL,
     measure_recovery},
    {DASIM_ELECTION, "* messages if one node starts", false, false, 2, runs_of_starters,
     measure_message_of_one},
    {DASIM_ELECTION, "* messages if all nodes start", false, false, 2, arranged_runs,
     measure_message_of_all},
    {DASIM_DETECTOR, "messages per interval", false, false, 2, NULL, measure_heartbeats},
    {0},
};
