/* One run of an experiment, from the text of its scenario to its metrics. */
#include "complexity/internal.h"

#include "plugin/plugin.h"
#include "script/files.h"

#include <string.h>

void cost_sample_join(cost_sample *s, const cost_sample *more)
{
    if (s->sum.denominator == 0) {
        *s = *more;
    } else if (more->sum.denominator > 0) {
        s->min = MIN(s->min, more->min);
        s->max = MAX(s->max, more->max);
        s->sum.numerator += more->sum.numerator;
        s->sum.denominator += more->sum.denominator;
    }
}

void cost_sample_add(cost_sample *s, int64_t value)
{
    cost_sample_join(s, &(cost_sample){{value, 1}, value, value});
}

cost_sample cost_sample_of(int64_t sum, int64_t count)
{
    cost_sample s = {.sum = {sum, count}};
    if (count > 0) {
        s.min = sum / count;
        s.max = s.min + (sum % count > 0);
    }
    return s;
}

bool cost_is_of_each(const dasim_cost *cost)
{
    return g_strv_contains((const char *const[]){"always", "best", "worst", NULL}, cost->when);
}

char *cost_component(const experiment *e, const char *params)
{
    return g_strdup_printf("%s.%s { %s }", e->algorithm->provides, e->algorithm->name, params);
}

char *cost_scenario(const experiment *e, uint32_t n, const char *params, const char *rest)
{
    char *component = cost_component(e, params);
    char *text = g_strdup_printf("return scenario { nodes = %u, run = %s, "
                                 "links = { latency = '1ms', fifo = true }, %s }",
                                 n, component, rest);
    g_free(component);
    return text;
}

char *cost_unexpected_verdict(const GArray *verdicts)
{
    for (guint i = 0; i < verdicts->len; i++) {
        const run_verdict *v = &g_array_index(verdicts, run_verdict, i);
        if (!v->as_expected) {
            return g_strdup_printf("%s is %s: %s", v->property->name,
                                   verdict_name(v->finding.verdict),
                                   v->finding.reason ? v->finding.reason : "no reason given");
        }
    }
    return NULL;
}

/* The first thing that is not as expected; NULL if there is none. */
static char *problem_of(const run_result *r)
{
    return r->status != RUN_DONE ? g_strdup(r->explanation) : cost_unexpected_verdict(r->verdicts);
}

static bool has_two_holders(const run_result *r)
{
    for (guint i = 0; i < r->verdicts->len; i++) {
        const run_verdict *v = &g_array_index(r->verdicts, run_verdict, i);
        if (g_str_equal(v->property->name, "mutual_exclusion")) {
            return v->finding.verdict == VERDICT_VIOLATED;
        }
    }
    return false;
}

static scenario *load(const experiment *e, const char *text, uint64_t seed, GError **error)
{
    scenario_files *files = scenario_files_new();
    scenario_files_add(files, "complexity.lua", text, strlen(text));
    scenario *s = scenario_load_from(files, "complexity.lua", NULL, 0, seed, e->modules, error);
    scenario_files_free(files);
    return s;
}

/* The two nodes of the first message; NOBODY for a node that a later message has left out. */
typedef struct centre_search {
    traffic *traffic;
    bool has_begun;
    uint32_t candidates[2];
} centre_search;

static void watch_traffic(void *self, const world *w, const record *r)
{
    centre_search *s = self;
    (void)w;
    if (r->kind != RECORD_SEND) {
        return;
    }
    if (r->node == r->peer) {
        s->traffic->has_self_messages = true;
        return;
    }
    if (!s->has_begun) {
        *s = (centre_search){s->traffic, true, {r->node, r->peer}};
    }
    for (size_t i = 0; i < G_N_ELEMENTS(s->candidates); i++) {
        if (s->candidates[i] != r->node && s->candidates[i] != r->peer) {
            s->candidates[i] = NOBODY;
        }
    }
    s->traffic->lacks_centre |= s->candidates[0] == NOBODY && s->candidates[1] == NOBODY;
}

bool measured_run_start(const experiment *e, const char *text, uint64_t seed, const observer *watch,
                        measured_run *run, char **error)
{
    GError *cause = NULL;
    centre_search search = {.traffic = e->traffic};
    run_observer observers[2] = {{.self = &search, .on_record = watch_traffic}};
    run_options options = {.interrupted = e->interrupted,
                           .observers = observers,
                           .observer_count = 1};
    if (watch) {
        observers[options.observer_count++] =
            (run_observer){.self = watch->self, .on_record = watch->on_record};
    }
    *run = (measured_run){.scenario = load(e, text, seed, &cause)};
    if (run->scenario && e->order != ORDER_ASCENDING) {
        run->ring = cost_ring(e, run->scenario->world.nodes);
        run->scenario->world.network.shape.ring = run->ring;
    }
    run->result = run->scenario ? run_scenario(run->scenario, seed, &options, &cause) : NULL;
    *error = run->result ? problem_of(run->result) : g_strdup(cause->message);
    g_clear_error(&cause);
    if (*error) {
        measured_run_clear(run);
    } else {
        e->traffic->has_two_holders |= has_two_holders(run->result);
        e->traffic->has_draws |= world_has_drawn(run->result->world);
    }
    return *error == NULL;
}

void measured_run_clear(measured_run *run)
{
    run_result_free(run->result);
    scenario_free(run->scenario);
    g_free(run->ring);
    *run = (measured_run){0};
}

int64_t measured_run_messages(const measured_run *run, const char *message)
{
    uint32_t count;
    int64_t sent = 0;
    const message_count *all = metrics_messages(run->result->metrics, &count);
    for (uint32_t i = 0; i < count; i++) {
        const dasim_algorithm *a = run->scenario->stack[all[i].component].algorithm;
        sent += strcmp(a->messages[all[i].type].name, message) == 0 ? (int64_t)all[i].sent : 0;
    }
    return sent;
}
