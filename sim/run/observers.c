/* The observers of a run: metrics, properties, and those of the caller, such as traces. */
#include "run/execution.h"

#include "observe/metric_table.h"

void observers_finish_measures(const execution *x, const world *w, run_end end)
{
    GArray *unused = verdicts_new();
    checker_finish(x->measures, w, end, unused);
    verdicts_free(unused);
    for (const property *const *p = measures_of(x->scenario); *p; p++) {
        measured_value value = scenario_measured(*p);
        const char *unit = value.is_duration ? "ns" : "";
        const metric_kind *kind =
            metric_learn((*p)->name, (*p)->statement, unit, scenario_less_is_better(*p));
        if (value.exists && kind) {
            histogram *times = value.is_duration ? histogram_new() : NULL;
            if (times) {
                histogram_add(times, value.numerator);
            }
            metric_set_own(x->result->metrics, kind,
                           (metric_value){value.numerator, value.denominator, times});
        }
    }
}

static void make_checker(execution *x)
{
    const world *w = x->session->world;
    const property *const *properties = properties_of(x->scenario);
    const GArray *all = x->scenario->expectations;
    const expectation *expected = (const expectation *)(const void *)all->data;
    if (x->options->only_needed) {
        properties = x->needed = verdicts_needed(w, properties, expected, all->len);
    }
    x->checker = checker_new(w, properties, expected, all->len);
}

static breaches *make_breaches(const execution *x)
{
    breaches *b = breaches_new(x->session->world);
    for (uint32_t i = 0; i + 1 < x->scenario->world.stack_size; i++) {
        for (uint32_t op = 0; op < DASIM_OWN; op++) {
            if (scenario_user_without_handler(x->scenario, i, op) < STACK_MAX) {
                breaches_note_unhandled(b, i, op);
            }
        }
    }
    for (guint i = 0; i < x->scenario->rules->len; i++) {
        if (g_array_index(x->scenario->rules, message_rule, i).change.value) {
            breaches_note_changes(b);
        }
    }
    return b;
}

/* "cut", or "set_links (loss, duplicate)". Repairs have no name: the end of a set_links(), or the
 * links that are still cut after a mend(). */
static char *name_link_fault(const void *context)
{
    const execution *x = context; /* its session changes when the run is restored */
    const action *a = faults_link_action(x->session->faults);
    if (a == NULL || a->kind == ACTION_MEND) {
        return NULL;
    }
    GString *name = g_string_new(action_name(a->kind));
    const gsize plain = name->len;
    for (uint32_t key = 0; key < LINK_KEYS; key++) {
        if (a->quality_mask & LINK_BIT(key)) {
            g_string_append_printf(name, "%s%s", name->len > plain ? ", " : " (",
                                   link_keys[key].name);
        }
    }
    g_string_append(name, name->len > plain ? ")" : "");
    return g_string_free(name, FALSE);
}

static int line_of_request(const void *context, const record *request)
{
    const execution *x = context;
    return faults_request_line(x->session->faults, request);
}

void observers_make(execution *x)
{
    x->digest = digest_new();
    if (!x->options->without_results) {
        x->hits = x->options->chaos ? fault_hits_new(x->session->world, name_link_fault, x) : NULL;
        x->result->metrics =
            metrics_new(x->session->world, x->scenario->warm_up, x->scenario->duration);
        x->result->notes = notes_new();
        x->result->breaches = make_breaches(x);
        bool can_request = x->session->faults && faults_can_request(x->session->faults);
        x->result->lock_requests =
            lock_requests_new(x->session->world, can_request ? line_of_request : NULL, x);
        x->result->reach = reach_new(x->scenario);
        make_checker(x);
        clock_history_keep(breaches_clocks(x->result->breaches), checker_last_violation,
                           x->checker);
        x->measures = checker_new(x->session->world, measures_of(x->scenario), NULL, 0);
    }
}

char *observers_why_full(const execution *x)
{
    char *reason = NULL;
    for (size_t i = 0; i < x->options->observer_count && reason == NULL; i++) {
        const run_observer *each = &x->options->observers[i];
        reason = each->why_full ? each->why_full(each->self) : NULL;
    }
    return reason;
}

static void note_kind(void *result, const world *w, const record *r)
{
    (void)w;
    ((run_result *)result)->epilogue_kinds |= RECORDS(r->kind);
}

void observers_attach(execution *x)
{
    world *w = x->session->world;
    observer each;
    if (x->hits) {
        each = fault_hits_observer(x->hits);
        world_observe(w, &each);
    }
    if (x->result->metrics && !world_is_in_epilogue(w)) {
        each = metrics_observer(x->result->metrics);
        world_observe(w, &each);
    }
    if (world_is_in_epilogue(w)) {
        world_observe(w, &(observer){x->result, note_kind});
    }
    if (x->result->notes) {
        each = notes_observer(x->result->notes);
        world_observe(w, &each);
    }
    if (x->result->breaches) {
        each = breaches_observer(x->result->breaches);
        world_observe(w, &each);
    }
    if (x->result->lock_requests) {
        each = lock_requests_observer(x->result->lock_requests);
        world_observe(w, &each);
    }
    if (x->checker) {
        checker_observe(x->checker, w);
        checker_observe(x->measures, w);
    }
    for (size_t i = 0; i < x->options->observer_count; i++) {
        const run_observer *next = &x->options->observers[i];
        each = (observer){next->self, next->on_record};
        if (next->on_record) {
            world_observe(w, &each);
        }
    }
}

void observers_begin(const execution *x)
{
    for (size_t i = 0; i < x->options->observer_count; i++) {
        const run_observer *each = &x->options->observers[i];
        if (each->begin) {
            each->begin(each->self, x->scenario, x->session->world, x->result->seed);
        }
    }
}

void observers_end(const execution *x)
{
    for (size_t i = 0; i < x->options->observer_count; i++) {
        const run_observer *each = &x->options->observers[i];
        if (each->end) {
            each->end(each->self, x->scenario, x->result);
        }
    }
}
