/*
 * Locks, idle and saturated. If a lock has a parameter `coordinator`, node 0 is the coordinator and
 * n further nodes are the clients, because the formulas assume that every client sends its requests
 * over a link.
 */
#include "complexity/internal.h"

#include "plugin/plugin.h"

enum {
    ROUNDS = 10,          /* entries of each client in the shorter run */
    SHIFTS = 24,          /* number of different lengths that the shorter run can have */
    ROUNDS_MAX = 100000,  /* by which a run with a `duration` can be longer than the other one */
    WARM_UP_ENTRIES = 12, /* per node, until an idle lock no longer depends on its initial state */
    IDLE_ENTRIES = 400    /* that are measured in a run */
};

enum { ALL_CLIENTS = 0 };

/* A saturated run has fixed delays and no think time, so a round needs only one run. */
static uint64_t runs_of(const experiment *e, uint32_t n)
{
    (void)n;
    return e->is_saturated ? 1 : 0;
}

/* The start of a scenario, up to the options of its clients. `partner`: only the first client and
 * the one with this index make requests; ALL_CLIENTS: all do. */
static char *scenario_start(const experiment *e, uint32_t n, uint32_t partner)
{
    bool has_coordinator = algorithm_has_coordinator(e->algorithm);
    GString *clients = g_string_new(NULL);
    bool has_list = has_coordinator || partner != ALL_CLIENTS;
    for (uint32_t i = 0; has_list && i < n; i++) {
        if (i == 0 || i == partner || partner == ALL_CLIENTS) {
            g_string_append_printf(clients, "%s%u", i > 0 ? ", " : "clients = { ",
                                   i + has_coordinator);
        }
    }
    g_string_append(clients, has_list ? " }," : "");
    char *component = cost_component(e, has_coordinator ? "coordinator = 0" : "");
    char *text = g_strdup_printf("return scenario { nodes = %u, run = %s, "
                                 "links = { latency = '1ms', fifo = true }, "
                                 "workload = lock_clients { hold = '10ms', %s ",
                                 n + has_coordinator, component, clients->str);
    g_free(component);
    g_string_free(clients, TRUE);
    return text;
}

/* Like measured_run_start(). The run also fails if the clients do not complete all their entries,
 * even if the lock promises nothing. */
static bool run_entries(const experiment *e, const char *text, uint64_t seed, const observer *watch,
                        uint64_t entries, measured_run *run, char **error)
{
    if (measured_run_start(e, text, seed, watch, run, error) &&
        run->result->metrics->entries < entries) {
        *error = g_strdup_printf("the clients completed only %" G_GUINT64_FORMAT
                                 " of %" G_GUINT64_FORMAT " entries",
                                 run->result->metrics->entries, entries);
        measured_run_clear(run);
    }
    for (uint32_t i = 0; *error == NULL && entries > 0 && i < run->scenario->world.nodes; i++) {
        e->traffic->has_late_timers |= world_has_armed_timer(run->result->world, i, 0);
    }
    return *error == NULL;
}

/* ------------------------------------------------------------------------------------ saturated */

typedef struct totals {
    int64_t entries, messages;
    int64_t waited;    /* ns, sum */
    int64_t handovers; /* releases after which a client waits */
    int64_t delay;     /* ns, sum of the synchronisation delays */
    int64_t delay_min, delay_max;
    int64_t waited_min, waited_max;
    int64_t end; /* ns, of the last entry */
} totals;

/* Does a run with `entries` entries of each client. With 0, clients request for `duration` ns. */
static bool run_saturated(const experiment *e, uint32_t n, uint32_t partner, uint32_t entries,
                          int64_t duration, totals *t, char **error)
{
    measured_run run;
    char *start = scenario_start(e, n, partner);
    char *text = entries > 0 ? g_strdup_printf("%s think = 0, entries = %u } }", start, entries)
                             : g_strdup_printf("%s think = 0 }, duration = %" PRId64 " * ns }",
                                               start, duration);
    char *key = g_strdup_printf("%" G_GUINT64_FORMAT " %s", e->seed, text);
    const totals *known = g_hash_table_lookup(e->cache, key);
    uint64_t clients = partner == ALL_CLIENTS ? n : 2;
    bool fine = known || run_entries(e, text, e->seed, NULL, clients * entries, &run, error);
    if (known) {
        *t = *known;
    } else if (fine) {
        const metrics *m = run.result->metrics;
        const histogram *delays = m->synchronisation;
        *t = (totals){
            .entries = (int64_t)m->entries,
            .messages = (int64_t)m->sent,
            .waited = (int64_t)histogram_sum(m->waiting),
            .handovers = (int64_t)histogram_count(delays),
            .delay = (int64_t)histogram_sum(delays),
            .delay_min = histogram_min(delays),
            .delay_max = histogram_max(delays),
            .waited_min = histogram_min(m->waiting),
            .waited_max = histogram_max(m->waiting),
            .end = m->completed_at,
        };
        g_hash_table_insert(e->cache, g_strdup(key), g_memdup2(t, sizeof *t));
        measured_run_clear(&run);
    }
    g_free(key);
    g_free(text);
    g_free(start);
    return fine;
}

/* Does two runs with the same kind of start and end. Their lengths change with the seed, because a
 * cost can have a period of several rounds. If the lock chooses holders at random, clients with a
 * number of entries finish further apart in the longer run; for a mean, they stop together. */
static bool run_pair(const experiment *e, uint32_t n, uint32_t partner, totals *shorter,
                     totals *longer, char **error)
{
    const uint32_t rounds = ROUNDS + (uint32_t)((e->seed - 1) % SHIFTS);
    if (!run_saturated(e, n, partner, rounds, 0, shorter, error)) {
        return false;
    }
    if (!e->traffic->has_draws || cost_is_of_each(e->cost)) {
        return run_saturated(e, n, partner, rounds + ROUNDS, 0, longer, error);
    }
    const int64_t duration = shorter->end;
    bool fine = run_saturated(e, n, partner, 0, duration, shorter, error);
    /* Both runs can end during one long wait. Then the longer one needs more time. */
    *longer = *shorter;
    for (int64_t more = ROUNDS; fine && more <= ROUNDS_MAX && longer->entries <= shorter->entries;
         more *= 2) {
        fine = run_saturated(e, n, partner, 0, duration + duration / rounds * more, longer, error);
    }
    if (fine && longer->entries <= shorter->entries) {
        *error = g_strdup("the clients complete no more entries in a much longer run");
    }
    return *error == NULL;
}

/* The difference between two runs, so that start and end cancel out. */
static bool measure_saturated(const experiment *e, uint32_t n, uint32_t partner, totals *t,
                              char **error)
{
    totals shorter, longer;
    if (!run_pair(e, n, partner, &shorter, &longer, error)) {
        return false;
    }
    *t = longer;
    t->entries -= shorter.entries;
    t->messages -= shorter.messages;
    t->waited -= shorter.waited;
    t->handovers -= shorter.handovers;
    t->delay -= shorter.delay;
    return true;
}

/* ----------------------------------------------------------------------------------------- idle */

/* There is one request at a time; all messages until the next request belong to it. The last one
 * does not count, because the run ends before its messages do. */
typedef struct idle_costs {
    uint32_t lock;              /* index of the component, the only one of the stack */
    uint64_t requests, skipped; /* skipped: number of requests of the warm-up */
    int64_t sent, requested_at;
    cost_sample messages, waiting;
} idle_costs;

static void end_entry(idle_costs *c)
{
    if (c->requests > c->skipped) {
        cost_sample_add(&c->messages, c->sent);
    }
    c->sent = 0;
}

static void on_record(void *self, const world *w, const record *r)
{
    idle_costs *c = self;
    (void)w;
    bool is_lock = r->component == c->lock;
    if (r->kind == RECORD_SEND) {
        c->sent += r->node != r->peer;
    } else if (r->kind == RECORD_REQUEST && is_lock && request_acquires(r->type)) {
        end_entry(c);
        c->requests++;
        c->requested_at = r->at;
    } else if (r->kind == RECORD_INDICATION && is_lock && r->type == DASIM_GRANTED &&
               c->requests > c->skipped && c->requests <= c->skipped + IDLE_ENTRIES) {
        cost_sample_add(&c->waiting, r->at - c->requested_at);
    }
}

/* The pause between two requests is long enough for the last message. It varies by the time of two
 * rounds of a token, so that the token can be anywhere at the next request. */
static bool measure_idle(const experiment *e, uint32_t n, uint64_t seed, idle_costs *c,
                         char **error)
{
    measured_run run;
    observer watch = {c, on_record};
    uint32_t pause = 50 + n, entries = WARM_UP_ENTRIES * n + IDLE_ENTRIES + 1;
    *c = (idle_costs){.skipped = (uint64_t)WARM_UP_ENTRIES * n};
    char *start = scenario_start(e, n, ALL_CLIENTS);
    char *text = g_strdup_printf("%s think = uniform('%ums', '%u.999999ms'), isolated = true, "
                                 "entries = %u } }",
                                 start, pause, pause + 2 * n - 1, entries);
    char *key = g_strdup_printf("%" G_GUINT64_FORMAT " %s", seed, text);
    const idle_costs *known = g_hash_table_lookup(e->cache, key);
    bool fine = known || run_entries(e, text, seed, &watch, entries, &run, error);
    if (known) {
        *c = *known;
    } else if (fine) {
        g_hash_table_insert(e->cache, g_strdup(key), g_memdup2(c, sizeof *c));
        measured_run_clear(&run);
    }
    g_free(key);
    g_free(text);
    g_free(start);
    return fine;
}

/* -------------------------------------------------------------------------------------- metrics */

static bool measure_messages(const experiment *e, uint32_t n, uint64_t run, cost_sample *s,
                             char **error)
{
    totals t = {0};
    idle_costs c = {0};
    bool fine = e->is_saturated ? measure_saturated(e, n, ALL_CLIENTS, &t, error)
                                : measure_idle(e, n, run + 1, &c, error);
    *s = e->is_saturated ? cost_sample_of(t.messages, t.entries) : c.messages;
    return fine;
}

static bool measure_waiting(const experiment *e, uint32_t n, uint64_t run, cost_sample *s,
                            char **error)
{
    totals t = {0};
    idle_costs c = {0};
    bool fine = e->is_saturated ? measure_saturated(e, n, ALL_CLIENTS, &t, error)
                                : measure_idle(e, n, run + 1, &c, error);
    *s = e->is_saturated ? cost_sample_of(t.waited, t.entries) : c.waiting;
    /* A limit is also about the first entries, which "always" leaves out. */
    if (e->is_saturated && cost_is_of_each(e->cost) && !g_str_equal(e->cost->when, "always")) {
        s->min = t.waited_min;
        s->max = t.waited_max;
    }
    return fine;
}

/* With few clients, the delay can be longer: a token passes the nodes between them. */
static uint64_t synchronisation_runs(const experiment *e, uint32_t n)
{
    return cost_is_of_each(e->cost) ? n : 1;
}

/* Clients always request again immediately, because one must already wait at the release. Run 0 has
 * all clients, the others have two. */
static bool measure_synchronisation(const experiment *e, uint32_t n, uint64_t run, cost_sample *s,
                                    char **error)
{
    totals t;
    bool fine = measure_saturated(e, n, (uint32_t)run, &t, error);
    if (fine) {
        *s = cost_sample_of(t.delay, t.handovers);
        s->min = t.delay_min;
        s->max = t.delay_max;
    }
    return fine;
}

const cost_method cost_methods_of_locks[] = {
    {DASIM_MUTEX, "messages per entry", false, LOAD_BOTH, 2, runs_of, measure_messages},
    {DASIM_MUTEX, "waiting time", true, LOAD_BOTH, 2, runs_of, measure_waiting},
    /* for "best" and "worst" */
    {DASIM_MUTEX, "messages per entry if isolated", false, LOAD_ISOLATED, 2, runs_of,
     measure_messages},
    {DASIM_MUTEX, "waiting time if isolated", true, LOAD_ISOLATED, 2, runs_of, measure_waiting},
    {DASIM_MUTEX, "synchronisation delay", true, LOAD_SATURATED, 2, synchronisation_runs,
     measure_synchronisation},
    {DASIM_MUTEX, "synchronisation delay if saturated", true, LOAD_SATURATED, 2, NULL,
     measure_synchronisation}, /* for "worst" */
    {0},
};
