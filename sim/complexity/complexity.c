/*
 * Judges the measured costs. A formula for "always" holds if every operation has this cost. Any
 * other mean holds if every round of runs agrees with it exactly, or if it is in the interval. This
 * is the 99.99 % interval, because some hundred means are judged together and none should fail by
 * chance. "best" and "worst" are limits for the cost of a single operation.
 */
#include "complexity/internal.h"

#include "sandbox/formula.h"

#include <math.h>
#include <string.h>

enum {
    EXACT_RUNS = 3, /* are enough if all agree with the formula */
    RUNS_MIN = 40,  /* else */
    RUNS_MAX = 400,
    DRAWN_RUNS = 60, /* at least, if the algorithm draws random numbers */
    RING_RUNS = 62,  /* an election on a ring has at least so many runs, */
    RING_ORDERS = 6  /* in at least so many orders */
};

static const double confidence = 0.9999;
static const double rounding = 1e-9; /* relative */
static const double narrow = 0.03;   /* half width / mean, from which there are enough runs */

const uint32_t complexity_nodes[] = {2, 3, 4, 5, 7, 8, 9, 13, 16, 21, 25, 31, 36, 49, 64};
const size_t complexity_nodes_count = G_N_ELEMENTS(complexity_nodes);

/* ------------------------------------------------------------------------------------- methods */

/* The names under which the algorithm can use a method (char *): none, one, or one for each
 * message. */
static void add_names(const cost_method *m, const dasim_algorithm *a, GPtrArray *names)
{
    if (!algorithm_provides(a, m->service)) {
        return;
    }
    if (m->metric[0] != '*') {
        g_ptr_array_add(names, g_strdup(m->metric));
        return;
    }
    for (const dasim_message *message = a->messages; message && message->name; message++) {
        g_ptr_array_add(names, g_strconcat(message->name, m->metric + 1, NULL));
    }
}

static bool method_fits(const cost_method *m, const dasim_algorithm *a, const char *metric)
{
    GPtrArray *names = g_ptr_array_new_with_free_func(g_free);
    add_names(m, a, names);
    bool fits = false;
    for (guint i = 0; i < names->len; i++) {
        fits |= strcmp(names->pdata[i], metric) == 0;
    }
    g_ptr_array_free(names, TRUE);
    return fits;
}

static const cost_method *const all_methods[] = {cost_methods_of_deadlocks,
                                                 cost_methods_of_detectors,
                                                 cost_methods_of_elections,
                                                 cost_methods_of_locks,
                                                 cost_methods_of_memories,
                                                 cost_methods_of_transports};

/* Why the experiment cannot produce the load that a formula names; NULL if it can. */
static const char *missing_load(const cost_method *m, const char *when)
{
    if (g_str_equal(when, "isolated") && m->load == LOAD_SATURATED) {
        return "with isolated requests, no client waits at a release; write \"saturated\", "
               "\"best\" or \"worst\"";
    }
    if (g_str_equal(when, "saturated") && m->load == LOAD_ISOLATED) {
        return "not measured: the experiment has one operation at a time, so it cannot check "
               "\"saturated\"";
    }
    if (g_str_equal(when, "saturated") && m->load == LOAD_NONE) {
        return "not measured: the experiment has no load, so it cannot check \"saturated\"";
    }
    return NULL;
}

/* Why the algorithm cannot run in the experiment; NULL if it can. */
static char *missing_service(const cost_method *m, const dasim_algorithm *a)
{
    for (const dasim_use *use = a->uses; use && use->service; use++) {
        if (!use->optional && g_strcmp0(use->service, m->supplies) != 0) {
            return g_strdup_printf("not measured: the experiment has no %s, which the algorithm "
                                   "needs; use dasim sweep",
                                   use->service);
        }
    }
    return NULL;
}

/* Does the metric differ from this one of a message only in the name of the message? */
static bool counts_other_message(const cost_method *m, const dasim_algorithm *a, const char *metric)
{
    const size_t size = strspn(metric, "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_");
    return algorithm_provides(a, m->service) && m->metric[0] == '*' && size > 0 &&
           strcmp(metric + size, m->metric + 1) == 0;
}

/* Why there is no method for a metric. */
static char *unknown_metric(const dasim_algorithm *a, const char *metric)
{
    bool lacks_message = false;
    GPtrArray *names = g_ptr_array_new_with_free_func(g_free);
    for (size_t i = 0; i < G_N_ELEMENTS(all_methods); i++) {
        for (const cost_method *m = all_methods[i]; m->metric; m++) {
            add_names(m, a, names);
            lacks_message |= counts_other_message(m, a, metric);
        }
    }
    const char *nearest = nearest_name(metric, (const char *const *)names->pdata, names->len);
    GString *words = g_string_new(NULL);
    if (lacks_message) {
        g_string_append_printf(words, "the algorithm has no message %.*s",
                               (int)strcspn(metric, " "), metric);
        for (const dasim_message *m = a->messages; m && m->name; m++) {
            g_string_append_printf(words, "%s%s", m == a->messages ? "; it has " : ", ", m->name);
        }
    } else if (nearest) {
        g_string_append_printf(words, "unknown metric; did you mean '%s'?", nearest);
    } else {
        g_string_append(words, "dasim cannot measure this");
        for (guint i = 0; i < names->len; i++) {
            g_string_append_printf(words, "%s\n    %s",
                                   i == 0 ? "; the metrics for this algorithm are:" : "",
                                   (const char *)names->pdata[i]);
        }
    }
    g_ptr_array_free(names, TRUE);
    return g_string_free(words, FALSE);
}

static const cost_method *method_of(const dasim_algorithm *a, const char *metric)
{
    for (size_t i = 0; i < G_N_ELEMENTS(all_methods); i++) {
        for (const cost_method *m = all_methods[i]; m->metric; m++) {
            if (method_fits(m, a, metric)) {
                return m;
            }
        }
    }
    return NULL;
}

/* ------------------------------------------------------------------------------------- judging */

/* The runs with one number of nodes. */
typedef struct evidence {
    moments moments;
    double formula;
    double min, max; /* of single operations */
    bool is_exact;   /* every round agrees with the formula */
} evidence;

static bool is_equal(double measured, double expected)
{
    return fabs(measured - expected) <= rounding * fmax(1, fabs(expected));
}

static void add_sample(evidence *v, const cost_sample *s)
{
    bool is_first = v->moments.count == 0;
    double sum = (double)s->sum.numerator, count = (double)s->sum.denominator;
    v->is_exact = (is_first || v->is_exact) && is_equal(sum, v->formula * count);
    v->min = is_first ? (double)s->min : fmin(v->min, (double)s->min);
    v->max = is_first ? (double)s->max : fmax(v->max, (double)s->max);
    moments_add(&v->moments, s->sum);
}

static void judge_limit(const evidence *v, bool is_best, cost_point *p)
{
    p->low = v->min;
    p->high = v->max;
    p->measured = is_best ? v->min : v->max;
    bool exceeds = is_best ? p->measured < p->formula : p->measured > p->formula;
    p->finding = is_equal(p->measured, p->formula) ? COST_REACHED
                 : exceeds                         ? COST_WRONG
                                                   : COST_NOT_REACHED;
}

static void judge(const evidence *v, const char *when, cost_point *p)
{
    bool is_best = strcmp(when, "best") == 0;
    p->formula = v->formula;
    if (is_best || strcmp(when, "worst") == 0) {
        judge_limit(v, is_best, p);
        return;
    }
    estimate mean = moments_interval(&v->moments, confidence);
    p->measured = mean.value;
    if (strcmp(when, "always") == 0) {
        p->low = v->min;
        p->high = v->max;
        p->finding = v->is_exact && v->min == v->max ? COST_EXACT : COST_WRONG;
        return;
    }
    p->low = mean.runs > 1 ? mean.low : mean.value;
    p->high = mean.runs > 1 ? mean.high : mean.value;
    p->finding = v->is_exact                                     ? COST_EXACT
                 : p->low <= p->formula && p->formula <= p->high ? COST_IN_INTERVAL
                                                                 : COST_WRONG;
}

/* One order of a ring says nothing about the mean, and cannot show that a cost is the largest, the
 * smallest or the only one. */
static bool needs_all_orders(const char *when, cost_finding result)
{
    return strcmp(when, "mean") == 0 || result == COST_EXACT || result == COST_REACHED;
}

/* ----------------------------------------------------------------------------------- measuring */

typedef enum progress { CONTINUE, STOP, INTERRUPTED } progress;

/* `runs`: see cost_method.runs. */
static bool is_enough(const evidence *v, const experiment *e, uint64_t runs, bool has_orders)
{
    uint64_t done = v->moments.count;
    if (e->traffic->has_draws && runs > 0 && done * runs < DRAWN_RUNS) {
        return false;
    }
    if (has_orders && (done < RING_ORDERS || done * runs < RING_RUNS)) {
        return false;
    }
    if (runs > 0 && (v->is_exact || cost_is_of_each(e->cost))) {
        return done > 0;
    }
    if (v->is_exact && done >= EXACT_RUNS) {
        return true;
    }
    if (v->is_exact || done < RUNS_MIN) {
        return false;
    }
    estimate mean = moments_interval(&v->moments, confidence);
    return done >= RUNS_MAX || estimate_half_width(mean) <= narrow * fabs(mean.value);
}

/* Does each round have another order of the ring? Two nodes have only one. */
static bool varies_order(const experiment *e, uint32_t n)
{
    return n > 2 && cost_ring_use(e) == RING_OF_SCENARIO;
}

/* Says in which order of the ring a run has failed. */
static void add_order(const experiment *e, uint32_t n, char **error)
{
    GString *text = g_string_new(*error);
    uint32_t *ring = cost_ring(e, n);
    for (uint32_t i = 0; i < n; i++) {
        g_string_append_printf(text, "%s%u", i > 0 ? ", " : "; the order was ring { ", ring[i]);
    }
    g_free(ring);
    g_free(*error);
    *error = g_string_free(g_string_append(text, " }"), FALSE);
}

/* A round has each of the different runs of a method, or one random run. Only rounds are a random
 * sample: the differences between the runs of a round do not make their mean uncertain. */
static bool measure_round(const experiment *e, const cost_method *m, uint32_t n, uint64_t runs,
                          uint64_t round, cost_sample *all, char **error)
{
    experiment seeded = *e;
    seeded.seed = round + 1;
    if (varies_order(e, n)) { /* a mean needs a random sample */
        seeded.order = cost_is_of_each(e->cost) ? round : ORDER_RANDOM + round;
    }
    for (uint64_t i = 0; i < MAX(runs, 1) && !(e->interrupted && *e->interrupted); i++) {
        cost_sample s = {0};
        if (!m->measure(&seeded, n, runs > 0 ? i : round, &s, error)) {
            if (seeded.order != ORDER_ASCENDING) {
                add_order(&seeded, n, error);
            }
            return false;
        }
        cost_sample_join(all, &s);
    }
    return true;
}

/* Adds the point for n nodes to the row. */
static progress measure_point(const experiment *e, const cost_method *m, cost_row *row, uint32_t n,
                              double expected)
{
    evidence v = {.formula = expected};
    cost_point p = {.n = n, .formula = expected, .finding = COST_FAILED};
    uint64_t runs = m->runs ? m->runs(e, n) : 1;
    for (uint64_t round = 0; !is_enough(&v, e, runs, varies_order(e, n)); round++) {
        cost_sample s = {0};
        char *error = NULL;
        bool fine = measure_round(e, m, n, runs, round, &s, &error);
        if (e->interrupted && *e->interrupted) {
            /* After a colon, the run says why it was slow. */
            row->error = error && strstr(error, "before its end: ")
                             ? g_strdup_printf("n = %u: %s", n, error)
                             : NULL;
            g_free(error);
            return INTERRUPTED;
        }
        if (!fine) {
            row->error = g_strdup_printf("n = %u: %s", n, error);
            row->holds = false;
            g_free(error);
            g_array_append_val(row->points, p);
            return STOP;
        }
        if (s.sum.denominator == 0) {
            return CONTINUE; /* the method does not apply to so many nodes */
        }
        add_sample(&v, &s);
        p.runs += MAX(runs, 1);
    }
    judge(&v, e->cost->when, &p);
    row->has_one_order = strstr(m->metric, "if all nodes") && cost_ring_use(e) == RING_OF_IDS;
    if (row->has_one_order && n > 2 && needs_all_orders(e->cost->when, p.finding)) {
        p.finding = COST_UNDECIDED;
    }
    row->holds &= p.finding != COST_WRONG;
    g_array_append_val(row->points, p);
    return CONTINUE;
}

/* The coordinator of a lock is an additional node, see locks.c. */
static bool has_room_for(const dasim_algorithm *a, uint32_t n)
{
    return a->nodes_max == 0 || n + algorithm_has_coordinator(a) <= a->nodes_max;
}

/* If a measurement is below its formula, notes the conventions that can explain it. */
static void explain_low_costs(const experiment *e, cost_row *row)
{
    bool is_low = false;
    for (guint i = 0; i < row->points->len; i++) {
        const cost_point *p = &g_array_index(row->points, cost_point, i);
        is_low |= p->finding == COST_WRONG && p->measured < p->formula;
    }
    row->has_free_messages = is_low && e->traffic->has_self_messages;
    row->may_have_coordinator = is_low && algorithm_provides(e->algorithm, DASIM_MUTEX) &&
                                !algorithm_has_coordinator(e->algorithm) &&
                                !e->traffic->lacks_centre;
}

/* Does a time differ from its formula, and is the formula not 0 even if T and E are 0? */
static bool lacks_unit(formula *f, const cost_row *row)
{
    bool found = false;
    for (guint i = 0; row->is_time && !found && i < row->points->len; i++) {
        const cost_point *p = &g_array_index(row->points, cost_point, i);
        double value;
        found = (p->finding == COST_WRONG || p->finding == COST_NOT_REACHED) &&
                formula_value(f, p->n, 0, 0, &value, NULL) && value != 0;
    }
    return found;
}

static progress measure_row(const experiment *e, const cost_method *m, cost_row *row,
                            const uint32_t *nodes, size_t count, GError **error)
{
    formula *f = formula_new(e->cost->formula, error);
    progress state = f ? CONTINUE : STOP;
    for (size_t i = 0; state == CONTINUE && i < count; i++) {
        double value;
        if (nodes[i] < m->min_nodes || !has_room_for(e->algorithm, nodes[i]) ||
            !formula_applies(e->cost->formula, nodes[i])) {
            continue;
        }
        if (!formula_value(f, nodes[i], COST_DELAY, COST_HOLD, &value, error)) {
            break;
        }
        state = measure_point(e, m, row, nodes[i], value);
    }
    row->lacks_unit = lacks_unit(f, row);
    row->has_late_timers = e->traffic->has_late_timers && !row->is_time && row->points->len > 0;
    formula_free(f);
    explain_low_costs(e, row);
    if (row->points->len == 0 && row->error == NULL && state != INTERRUPTED) {
        row->error = g_strdup("the formula does not apply to these numbers of nodes");
    }
    return state;
}

static cost_row *row_new(const dasim_algorithm *a, const dasim_cost *cost, const cost_method *m,
                         bool is_saturated)
{
    cost_row *row = g_new0(cost_row, 1);
    row->cost = cost;
    row->points = g_array_new(FALSE, TRUE, sizeof(cost_point));
    row->holds = true;
    row->error = m ? g_strdup(missing_load(m, cost->when)) : unknown_metric(a, cost->metric);
    row->error = row->error ? row->error : missing_service(m, a);
    if (row->error == NULL) {
        row->is_time = m->is_time;
        row->load = m->load != LOAD_BOTH ? NULL : is_saturated ? "saturated" : "idle";
        row->omits_overlap = m->load == LOAD_ISOLATED && !g_str_equal(cost->when, "isolated") &&
                             !g_str_has_suffix(cost->metric, "if isolated");
        if (!is_saturated && g_str_equal(cost->metric, "synchronisation delay") &&
            !cost_is_of_each(cost)) {
            row->load = "saturated"; /* a mean needs a load; with few clients it can be longer */
        }
    }
    return row;
}

static void row_free(void *data)
{
    cost_row *row = data;
    g_array_free(row->points, TRUE);
    g_free(row->error);
    g_free(row);
}

/* -------------------------------------------------------------------------------- an algorithm */

complexity *complexity_measure(catalogue *modules, const char *name, const uint32_t *nodes,
                               size_t count, const volatile sig_atomic_t *interrupted,
                               GError **error)
{
    GError *cause = NULL;
    const dasim_algorithm *a = catalogue_load(modules, name, error);
    if (a == NULL) {
        return NULL;
    }
    complexity *c = g_new0(complexity, 1);
    *c = (complexity){.algorithm = a,
                      .rows = g_ptr_array_new_with_free_func(row_free),
                      .holds = true};
    GHashTable *cache = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    traffic seen = {0};
    progress state = CONTINUE;
    for (const dasim_cost *cost = a->costs; cost && cost->metric; cost++) {
        const cost_method *m = method_of(a, cost->metric);
        bool has_two_loads = m && m->load == LOAD_BOTH && cost_is_of_each(cost);
        bool is_saturated = strcmp(cost->when, "saturated") == 0;
        for (int load = 0; load <= has_two_loads && state != INTERRUPTED && !cause; load++) {
            experiment e = {modules,     a,     cost, is_saturated || load == 1,
                            interrupted, cache, 1,    ORDER_ASCENDING,
                            &seen};
            cost_row *row = row_new(a, cost, m, e.is_saturated);
            g_ptr_array_add(c->rows, row);
            bool is_known = row->error == NULL;
            state = is_known ? measure_row(&e, m, row, nodes, count, &cause) : CONTINUE;
            if (state == INTERRUPTED && row->error) {
                g_set_error_literal(&cause, SCENARIO_ERROR, SCENARIO_ERROR_BAD, row->error);
            }
            c->holds &= row->holds;
            c->has_points |= row->points->len > 0;
            c->has_unknown_metric |= !is_known;
            g_prefix_error(&cause, "the cost '%s' is \"%s\": ", cost->metric, cost->formula);
        }
    }
    c->has_two_holders = seen.has_two_holders;
    g_hash_table_destroy(cache);
    if (state == INTERRUPTED || cause) {
        if (cause) {
            g_propagate_prefixed_error(error, cause, "%s: ", name);
        }
        complexity_free(c);
        return NULL;
    }
    return c;
}

void complexity_free(complexity *c)
{
    if (c) {
        g_ptr_array_free(c->rows, TRUE);
        g_free(c);
    }
}
