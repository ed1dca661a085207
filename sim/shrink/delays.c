/* Random delays hide why a run fails: usually one message is late. So the delays of the run become
 * rules such as delay("REPLY", nth(1), "30ms", { from = 0, to = 1 }), and delta debugging removes
 * those that do not matter. */
#include "shrink/draft.h"
#include "shrink/plan.h"
#include "shrink/search_internal.h"
#include "shrink/witness.h"

#include "script/writer.h"

#include <string.h>

/* Messages of the run; with more, the search takes too long. */
enum { MESSAGES_MAX = 100 };

static bool changes_delays(const planned *p)
{
    uint32_t delays = LINK_BIT(LINK_LATENCY) | LINK_BIT(LINK_REORDER);
    return p->kind == PLANNED_FAULT && p->fault.action.kind == ACTION_QUALITY &&
           (p->fault.action.quality_mask & delays) != 0;
}

static guint delay_faults_in(const candidate *c)
{
    guint count = 0;
    for (guint i = 0; i < c->plan->len; i++) {
        count += changes_delays(&g_array_index(c->plan, planned, i));
    }
    return count;
}

/* Two late messages explain more than a fault that makes all delays random, but less than random
 * delays that the failure hardly needs. Returns how many faults there may be in the end. */
static guint faults_max(const candidate *before)
{
    guint random = delay_faults_in(before);
    return before->plan->len - random + 2 * MAX(random, 1);
}

static bool has_random_delays(const candidate *c)
{
    char *latency = draft_value(c->text, "links.latency");
    char *reorder = draft_value(c->text, "links.reorder");
    bool has = reorder || (latency && strchr(latency, '(')) || delay_faults_in(c) > 0;
    g_free(latency);
    g_free(reorder);
    return has;
}

static bool set_latency(candidate *c, int64_t latency)
{
    GString *value = g_string_new(NULL);
    write_quantity(value, DIMENSION_DURATION, latency);
    char *links = g_strdup_printf("{ latency = %s }", value->str);
    bool fine =
        draft_can_set(c->text, "links.latency")
            ? search_set(c, "links.reorder", NULL) && search_set(c, "links.latency", value->str)
            : search_set(c, "links", links);
    g_free(links);
    g_string_free(value, TRUE);
    return fine;
}

/* All messages take the time `usual`, unless a rule makes them late. */
static bool set_delays(candidate *c, int64_t usual, const GArray *rules)
{
    for (guint i = c->plan->len; i-- > 0;) {
        if (changes_delays(&g_array_index(c->plan, planned, i))) {
            g_array_remove_index(c->plan, i);
        }
    }
    for (guint i = 0; i < rules->len; i++) {
        const witnessed_rule *r = &g_array_index(rules, witnessed_rule, i);
        planned p = {.kind = PLANNED_RULE, .at = r->at, .rule = r->rule};
        g_array_append_val(c->plan, p);
    }
    plan_sort(c->plan);
    return set_latency(c, usual);
}

/* `max`: the result must not be slower than the random latency could be. */
static void round_latency(search *s, int64_t usual, int64_t max)
{
    bool found = false;
    for (int digits = 1; digits <= 3 && !found; digits++) {
        candidate c = candidate_copy(&s->best);
        set_latency(&c, MIN(round_to_digits(usual, digits), MAX(usual, max)));
        found = search_try(s, c);
    }
}

/* Runs the best candidate again. If a fault has slowed all messages, it must not disappear into
 * `links`: the result would fail only on a network that the user does not have. */
static int64_t find_delays(search *s, GArray *rules)
{
    const int64_t max = delay_faults_in(&s->best) > 0 ? search_latency_max(s, &s->best) : INT64_MAX;
    witness *seen = witness_new();
    run_observer watches = witness_observer(seen);
    run_options options = {.observers = &watches, .observer_count = 1};
    char *text = candidate_text(&s->best);
    s->trial.seed = s->best.seed;
    int64_t usual = trial_fails(&s->trial, text, &options) ? witness_delays(seen, max, rules) : -1;
    g_free(text);
    witness_free(seen);
    return usual;
}

void search_constant_delays(search *s)
{
    GArray *rules = g_array_new(FALSE, FALSE, sizeof(witnessed_rule));
    int64_t usual = has_random_delays(&s->best) ? find_delays(s, rules) : -1;
    if (usual >= 0 && rules->len <= MESSAGES_MAX) {
        candidate before = candidate_copy(&s->best), c = candidate_copy(&s->best);
        bool found = set_delays(&c, usual, rules) && search_try(s, candidate_copy(&c));
        if (found) {
            search_reduce_faults(s);
        }
        if (found && s->best.plan->len > faults_max(&before)) {
            candidate many = s->best;
            s->best = before;
            before = many;
        } else if (found) {
            s->has_replaced_fault = delay_faults_in(&before) > 0;
            round_latency(s, usual, search_latency_max(s, &before));
        }
        candidate_clear(&before);
        candidate_clear(&c);
    }
    g_array_unref(rules);
}
