#include "run/verdicts.h"

#include "base/hints.h"
#include "check/lasting_faults.h"
#include "check/operations.h"
#include "check/safety.h"
#include "observe/stack_name.h"
#include "script/scenario.h"

#include <string.h>

enum { CHECKS_USUAL = 8 }; /* more are possible */

typedef struct check {
    const property *property;
    void *self;
    uint32_t records; /* the kinds that it needs */
    bool is_judged;
    finding finding; /* if it is judged, until checker_finish() takes it */
} check;

/* What a check does with a record of one kind. */
typedef struct receiver {
    safety_step *step; /* of a safety property; NULL: it is another one */
    void (*on_record)(void *self, const world *w, const record *r);
    void *self; /* the state of the step, or the check */
    void *check;
} receiver;

struct checker {
    const property *const *properties;
    const expectation *expectations; /* of the scenario */
    size_t expectation_count;
    GArray *checks;    /* check, sorted by the name of the property */
    receiver *by_kind; /* of the checks that need records of kind 0, then of kind 1, ... */
    uint32_t first_of[RECORD_KINDS + 1]; /* in `by_kind`: the first one for each kind */
    uint32_t shown, ties;                /* see shown_to() and ties_of() */
    int64_t at;                          /* time of the last record of a kind that is in `shown` */
};

static bool is_provided(const world_config *config, const property *p)
{
    operation_reader unused;
    bool is = p->service == NULL && (p->operations == NULL || operations_find(config, p, &unused));
    for (uint32_t i = 0; i < config->stack_size; i++) {
        is |= algorithm_provides(config->stack[i].algorithm, p->service);
    }
    return is;
}

static bool promises_to_clients(const world *w, uint32_t component, const property *p)
{
    return world_is_heard(w, component) &&
           property_is_promised_by(p, world_config_of(w)->stack[component].algorithm);
}

/* The algorithm that the property judges. NULL: there is none, or the choice is ambiguous. */
static const dasim_algorithm *judged_algorithm(const world_config *config, const property *p)
{
    uint32_t component = property_component(config, p);
    return component < STACK_MAX ? config->stack[component].algorithm : NULL;
}

static bool applies(const world *w, const property *p)
{
    const world_config *config = world_config_of(w);
    const dasim_algorithm *a = judged_algorithm(config, p);
    return is_provided(config, p) && (p->service == NULL || (a && property_fits(p, a))) &&
           !property_missing(p, config);
}

/* `candidates` has at least two bits. */
static char *explain_tie(const world_config *config, const property *p, uint32_t candidates)
{
    const dasim_algorithm *first = config->stack[__builtin_ctz(candidates)].algorithm;
    return g_strdup_printf("%s both %s, but it can judge only one component; "
                           "test each in a scenario of its own",
                           stack_pair_name(config, candidates).text,
                           property_is_promised_by(p, first) ? "promise it"
                                                             : "have what it checks");
}

char *verdicts_missing_part(const world *w, const property *p)
{
    const world_config *config = world_config_of(w);
    const dasim_algorithm *a = judged_algorithm(config, p);
    uint32_t candidates = property_candidates(config, p);
    if (p->service && !is_provided(config, p)) {
        const bool means_local = p == &no_deadlock && world_component(w, DASIM_CHANNEL) < STACK_MAX;
        return g_strdup_printf("the property needs an algorithm that provides %s%s", p->service,
                               means_local ? "; deadlocks of p:mutex(), semaphores and pipes "
                                             "violate every_process_ends"
                                           : "");
    }
    if (a == NULL && candidates != 0) {
        return explain_tie(config, p, candidates);
    }
    if (!is_provided(config, p)) {
        return operations_missing(config, p);
    }
    if (a && p->service && !property_fits(p, a) && !algorithm_provides(a, p->service)) {
        return g_strdup_printf("%s promises it, but does not provide %s; to check another "
                               "component, name the property in `expect` instead",
                               a->name, p->service);
    }
    const char *missing = property_missing(p, config);
    if (a && p->service && missing == NULL && config->stack_size > 1) {
        return g_strdup_printf("the property does not apply to %s, the component that it judges",
                               a->name);
    }
    return g_strdup(missing ? missing
                            : "the property does not apply to the algorithms of this run");
}

/* A trace can be without the states of the nodes, which some properties need. */
static bool has_states_for(const world *w, const property *p)
{
    return world_has_states(w) || !p->reads_state;
}

static receiver receiver_of(const check *c)
{
    const property *p = c->property;
    return p->rule ? (receiver){p->rule->step, NULL, safety_state(c->self), c->self}
                   : (receiver){NULL, p->on_record, c->self, c->self};
}

/* The kinds of records that on_record() shows to a check. There are so many messages that a check
 * can observe them itself. */
static uint32_t shown_to(const check *c)
{
    return c->records & ~(c->property->observe_messages ? MESSAGE_RECORDS : 0);
}

/* The kinds that matter to a check only after another record at the same instant. */
static uint32_t ties_of(const check *c)
{
    return c->property->rule && !c->is_judged ? c->property->rule->tie_records & ~c->records : 0;
}

/* No record is shown to a check that does not need it. */
static void sort_by_kind(checker *c)
{
    uint32_t count = 0;
    c->shown = c->ties = 0;
    g_free(c->by_kind);
    for (guint i = 0; i < c->checks->len; i++) {
        c->shown |= shown_to(&g_array_index(c->checks, check, i));
        c->ties |= ties_of(&g_array_index(c->checks, check, i));
    }
    c->by_kind = g_new(receiver, (gsize)c->checks->len * RECORD_KINDS);
    for (uint32_t kind = 0; kind < RECORD_KINDS; kind++) {
        for (guint i = 0; i < c->checks->len; i++) {
            const check *each = &g_array_index(c->checks, check, i);
            if ((shown_to(each) | ties_of(each)) & RECORDS(kind)) {
                c->by_kind[count++] = receiver_of(each);
            }
        }
        c->first_of[kind + 1] = count;
    }
}

static bool has_promise(const world *w, const property *p)
{
    for (uint32_t i = 0; i < world_config_of(w)->stack_size; i++) {
        if (promises_to_clients(w, i, p)) {
            return true;
        }
    }
    return false;
}

bool verdicts_is_optional(const world *w, const property *p, const expectation *expectations,
                          size_t count)
{
    return p == &nodes_agree && !has_promise(w, p) &&
           !expectation_find(expectations, count, p->name);
}

/* Every process is expected to end, and the scenario's own properties to hold. */
static bool is_promised(const world *w, const property *p)
{
    return has_promise(w, p) ||
           (p->service == NULL && !property_must_be_named(p, world_config_of(w)) && applies(w, p));
}

static const expectation *find_expectation(const checker *c, const char *name)
{
    return expectation_find(c->expectations, c->expectation_count, name);
}

/* Generic properties make sense only for algorithms that are made for them. */
static bool is_asked(const checker *c, const world *w, const property *p)
{
    return !property_must_be_named(p, world_config_of(w)) || is_promised(w, p) ||
           find_expectation(c, p->name);
}

GPtrArray *verdicts_expected(const world *w, const property *const *properties,
                             const expectation *expectations, size_t count, bool apply)
{
    const checker c = {.expectations = expectations, .expectation_count = count};
    GPtrArray *asked = g_ptr_array_new();
    for (const property *const *p = properties; *p; p++) {
        const expectation *e = find_expectation(&c, (*p)->name);
        if (applies(w, *p) == apply && (e ? e->verdict != EXPECT_ANY : is_promised(w, *p))) {
            g_ptr_array_add(asked, (gpointer)(uintptr_t)*p);
        }
    }
    return asked;
}

GPtrArray *verdicts_without_expectation(const world *w, const property *const *properties,
                                        const expectation *expectations, size_t count)
{
    const checker c = {.expectations = expectations, .expectation_count = count};
    GPtrArray *others = g_ptr_array_new();
    for (const property *const *p = properties; *p; p++) {
        if ((*p)->operations == NULL && applies(w, *p) && !is_promised(w, *p) &&
            !find_expectation(&c, (*p)->name)) {
            g_ptr_array_add(others, (gpointer)(uintptr_t)*p);
        }
    }
    return others;
}

char *verdicts_offer(const world *w, const property *const *properties,
                     const expectation *expectations, size_t count)
{
    const checker c = {.expectations = expectations, .expectation_count = count};
    GString *text = g_string_new(NULL);
    for (const property *const *p = properties; *p; p++) {
        if ((*p)->operations && !is_asked(&c, w, *p) && applies(w, *p) &&
            world_is_heard(w, property_component(world_config_of(w), *p))) {
            g_string_append(text, text->len > 0 ? ", " : "`promises` or `expect` can name ");
            g_string_append(text, (*p)->name);
        }
    }
    return g_string_free(text, text->len == 0);
}

const property **verdicts_needed(const world *w, const property *const *properties,
                                 const expectation *expectations, size_t count)
{
    size_t all = 0, kept = 0;
    while (properties[all]) {
        all++;
    }
    const property **needed = g_new(const property *, all + 1);
    for (const property *const *p = properties; *p; p++) {
        /* Only the processes can avoid races, so no algorithm promises race_free. */
        if ((*p)->liveness || *p == &race_free ||
            expectation_find(expectations, count, (*p)->name) || is_promised(w, *p)) {
            needed[kept++] = *p;
        }
    }
    needed[kept] = NULL;
    return needed;
}

bool verdicts_outlive_clients(const world *w, const property *const *properties,
                              const expectation *expectations, size_t count, bool liveness)
{
    const checker c = {.expectations = expectations, .expectation_count = count};
    bool outlive = false;
    for (const property *const *p = properties; *p && !outlive; p++) {
        outlive = (*p)->outlives_clients && (*p)->liveness == liveness && is_asked(&c, w, *p) &&
                  applies(w, *p) && !verdicts_is_optional(w, *p, expectations, count);
    }
    return outlive;
}

checker *checker_new(const world *w, const property *const *properties,
                     const expectation *expectations, size_t count)
{
    checker *c = g_new0(checker, 1);
    c->properties = properties;
    c->expectations = expectations;
    c->expectation_count = count;
    c->checks = g_array_sized_new(FALSE, FALSE, sizeof(check), CHECKS_USUAL);
    for (const property *const *p = properties; *p; p++) {
        if (has_states_for(w, *p) && is_asked(c, w, *p) && applies(w, *p)) {
            uint32_t records = (*p)->rule ? (*p)->rule->records : (*p)->records | (*p)->tie_records;
            check new = {*p, (*p)->make(*p, w), records ? records : EVERY_RECORD};
            g_array_append_val(c->checks, new);
        }
    }
    sort_by_kind(c);
    return c;
}

void checker_free(checker *c)
{
    if (c) {
        for (guint i = 0; i < c->checks->len; i++) {
            const check *each = &g_array_index(c->checks, check, i);
            each->property->destroy(each->self);
        }
        g_array_free(c->checks, TRUE);
        g_free(c->by_kind);
        g_free(c);
    }
}

static bool ignore(void *state, const world *w, const record *r, finding *v)
{
    (void)state;
    (void)w;
    (void)r;
    (void)v;
    return false;
}

/* A safety property is violated. Nothing that comes later matters to it. */
static NOINLINE void end_check(const checker *c, void *violated, const finding *v)
{
    safety_violate(violated, v);
    for (uint32_t i = 0; i < c->first_of[RECORD_KINDS]; i++) {
        if (c->by_kind[i].check == violated) {
            c->by_kind[i].step = ignore;
        }
    }
}

static finding violation_at(const record *r)
{
    return (finding){.verdict = VERDICT_VIOLATED, .record = r->number, .at = r->at};
}

static void show(const checker *c, const world *w, const record *r)
{
    finding v = violation_at(r);
    const receiver *end = c->by_kind + c->first_of[r->kind + 1];
    for (const receiver *each = c->by_kind + c->first_of[r->kind]; each < end; each++) {
        if (each->step == NULL) {
            each->on_record(each->self, w, r);
        } else if (each->step(each->self, w, r, &v)) {
            end_check(c, each->check, &v);
            v = violation_at(r);
        }
    }
}

static void on_record(void *self, const world *w, const record *r)
{
    checker *c = self;
    c->at = r->at;
    show(c, w, r);
}

static void on_tie(void *self, const world *w, const record *r)
{
    const checker *c = self;
    if (r->at == c->at) {
        show(c, w, r);
    }
}

/* `records`: 0 for none. */
static void observe(world *w, void *self, void (*receive)(void *, const world *, const record *),
                    uint32_t records)
{
    if (records != 0) {
        world_observe(w, &(observer){self, receive, records});
    }
}

void checker_observe(checker *c, world *w)
{
    observe(w, c, on_record, c->shown);
    observe(w, c, on_tie, c->ties & ~c->shown);
    for (guint i = 0; i < c->checks->len; i++) {
        const check *each = &g_array_index(c->checks, check, i);
        if (each->property->observe_messages && !each->is_judged) {
            each->property->observe_messages(receiver_of(each).self, w);
        }
    }
}

int64_t checker_last_violation(const void *c)
{
    const GArray *checks = ((const checker *)c)->checks;
    int64_t last = -1;
    for (guint i = 0; i < checks->len; i++) {
        const check *each = &g_array_index(checks, check, i);
        if (each->property->rule) {
            last = MAX(last, safety_violated_at(each->self));
        }
    }
    return last;
}

static expected_verdict expected_of(const checker *c, const world *w, const property *p)
{
    const expectation *e = find_expectation(c, p->name);
    return e ? e->verdict : is_promised(w, p) ? EXPECT_HOLDS : EXPECT_ANY;
}

static void judge_once(check *c, const world *w, run_end end)
{
    if (c->is_judged) {
        return;
    }
    c->is_judged = true;
    c->records = 0;
    reason_notes notes;
    reason_notes_init(&notes);
    end.notes = &notes;
    world_begin_check(w);
    c->property->judge(c->self, w, end, &c->finding);
    if (!world_allows_check(w, 0)) {
        finding_interrupt(&c->finding);
    }
    if (c->finding.verdict == VERDICT_VIOLATED && !end.settled &&
        is_strong_validity(c->property, world_config_of(w))) {
        finding early = c->finding;
        c->finding = finding_at_end(end, early.record, early.at, g_string_new(early.reason));
        finding_clear(&early);
    }
    if (c->finding.verdict == VERDICT_VIOLATED && c->finding.reason) {
        if (c->property->liveness) {
            lasting_faults_complete(w, &notes, &c->finding);
        }
        operations_mention_ignored(world_config_of(w), c->property, &c->finding);
    }
    reason_notes_clear(&notes);
    c->finding.is_empty &= c->finding.verdict == VERDICT_HOLDS;
    if (c->finding.given_up && c->finding.verdict == VERDICT_HOLDS && !c->finding.reason &&
        end.settled) {
        c->finding.is_empty = true;
        c->finding.reason = g_strdup_printf("never tested: no %s has a definite result; "
                                            "requests were given up with ..._UNCERTAIN",
                                            c->finding.given_up);
    }
    if (!end.settled && c->finding.verdict == VERDICT_HOLDS) {
        c->finding.verdict = VERDICT_INCONCLUSIVE; /* the rest of the run could violate it */
    }
}

void checker_begin_epilogue(checker *c, const world *w, unrecorded_faults unrecorded)
{
    const run_end end = {.settled = true, .has_events = true, .unrecorded = unrecorded};
    for (guint i = 0; i < c->checks->len; i++) {
        check *each = &g_array_index(c->checks, check, i);
        if (!scenario_owns(each->property)) {
            judge_once(each, w, end);
        }
    }
    sort_by_kind(c);
}

void checker_finish(checker *c, const world *w, run_end end, GArray *verdicts)
{
    guint next = 0;
    for (const property *const *p = c->properties; *p; p++) {
        check *candidate = next < c->checks->len ? &g_array_index(c->checks, check, next) : NULL;
        bool is_checked = candidate && candidate->property == *p;
        bool lacks_states = !has_states_for(w, *p) && is_asked(c, w, *p) && applies(w, *p);
        run_verdict v = {.property = *p, .expected = expected_of(c, w, *p)};
        if (!is_checked && !lacks_states && v.expected == EXPECT_ANY) {
            continue;
        }
        if (is_checked) {
            next++;
            judge_once(candidate, w, end);
            v.finding = candidate->finding;
        } else {
            v.finding.verdict = VERDICT_INCONCLUSIVE;
            v.finding.reason = lacks_states
                                   ? g_strdup("the trace does not contain the states of the nodes")
                                   : verdicts_missing_part(w, *p);
        }
        v.as_expected = verdict_is_expected(v.finding.verdict, v.expected);
        if (v.finding.is_empty && v.finding.verdict == VERDICT_HOLDS && v.finding.reason == NULL) {
            v.finding.reason = property_never_tested(*p, world_config_of(w));
        }
        if (v.finding.is_empty &&
            verdicts_is_optional(w, *p, c->expectations, c->expectation_count)) {
            finding_clear(&v.finding);
        } else {
            g_array_append_val(verdicts, v);
        }
    }
}

static void name_processes(char **text, const export_name *names, size_t count, uint64_t last)
{
    char *named = *text ? export_name_processes(*text, names, count, last) : NULL;
    g_free(*text);
    *text = named;
}

void verdicts_name_processes(GArray *verdicts, const export_name *names, size_t count)
{
    for (guint i = 0; i < verdicts->len; i++) {
        const run_verdict *v = &g_array_index(verdicts, run_verdict, i);
        finding *f = &g_array_index(verdicts, run_verdict, i).finding;
        uint64_t last = v->property->liveness ? UINT64_MAX : f->record;
        name_processes(&f->reason, names, count, last);
        for (size_t k = 0; k < REASON_PARTS; k++) {
            name_processes(&f->parts[k], names, count, last);
        }
    }
}

GArray *verdicts_new(void)
{
    return g_array_new(FALSE, FALSE, sizeof(run_verdict));
}

void verdicts_free(GArray *verdicts)
{
    for (guint i = 0; i < verdicts->len; i++) {
        finding_clear(&g_array_index(verdicts, run_verdict, i).finding);
    }
    g_array_free(verdicts, TRUE);
}

int verdicts_exit_status(run_status status, const GArray *verdicts)
{
    run_outcome outcome = run_status_outcome(status);
    for (guint i = 0; i < verdicts->len; i++) {
        const run_verdict *v = &g_array_index(verdicts, run_verdict, i);
        outcome = MAX(outcome, verdict_outcome(v->finding.verdict, v->expected));
    }
    return run_outcome_exit_status(outcome);
}
