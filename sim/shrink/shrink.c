/*
 * The order of the steps matters. The first ones keep all random draws of the run, so that they are
 * almost certain to succeed. They leave few faults; then a small number of nodes and entries, and
 * another seed if necessary, is likely to fail, too.
 */
#include "shrink/shrink.h"

#include "shrink/comment.h"
#include "shrink/draft.h"
#include "shrink/first.h"
#include "shrink/partners.h"
#include "shrink/plan.h"
#include "shrink/search_internal.h"
#include "text/digits.h"

#include <inttypes.h>
#include <string.h>

G_DEFINE_QUARK(dasim - shrink - error - quark, shrink_error)

enum { FINAL_RUNS = 3 };

static bool is_over(const search *s)
{
    const trial *t = &s->trial;
    return t->runs >= t->runs_max || (t->interrupted && *t->interrupted);
}

static guint requests_in(const candidate *c)
{
    guint count = 0;
    for (guint i = 0; i < c->plan->len; i++) {
        count += plan_is_request(&g_array_index(c->plan, planned, i));
    }
    return count;
}

/* Does the text have the failure, for whatever reason? */
static bool fails_anyhow(search *s, const char *text, uint64_t seed)
{
    s->trial.seed = seed;
    s->trial.any_reason = true;
    bool fails = trial_fails(&s->trial, text, NULL);
    s->trial.any_reason = false;
    return fails;
}

/* Takes `text`. The trial remembers the answer. */
static bool works_as(search *s, char *text, uint64_t seed)
{
    bool fails = text && fails_anyhow(s, text, seed);
    g_free(text);
    return !fails;
}

/* Does the scenario work if no fault happens? Requests stay. */
static bool works_without_faults(search *s, const candidate *c)
{
    return works_as(s, candidate_calm_text(c, false), c->seed);
}

/* The same, but late nodes join, and act() does nothing unless it makes requests. A late start can
 * also be the cause, and act() can be needed, so this does not replace works_without_faults(). For
 * most scenarios, both have the same text and share one run. */
static bool works_with_all_nodes(search *s, const candidate *c)
{
    char *text = candidate_calm_text(c, true);
    if (text && s->best.acts.faults > 0 && s->best.acts.requests == 0) {
        char *without_acts = draft_prepend(text, "local function act() end\n");
        g_free(text);
        text = without_acts;
    }
    return works_as(s, text, c->seed);
}

/* An algorithm or a property can be written for a fixed number of nodes, clients or entries, and a
 * timeout for fast links. A server needs its clients, and a leader an election. Without them, the
 * scenario fails without any fault. That is another failure, whichever step has caused it. */
static bool keeps_cause(search *s, const candidate *c)
{
    return (!works_without_faults(s, &s->best) || works_without_faults(s, c)) &&
           (!works_with_all_nodes(s, &s->best) || works_with_all_nodes(s, c));
}

/* Does the scenario work with one of the first seeds? `must_end`: and does no process hang? */
static bool passes_with_a_seed(search *s, const candidate *c, uint64_t seeds, bool must_end)
{
    char *text = candidate_text(c);
    bool works = false;
    for (uint64_t seed = 1; text && seed <= seeds && !works; seed++) {
        works = !fails_anyhow(s, text, seed) && !(must_end && s->trial.hangs);
    }
    g_free(text);
    return works;
}

static bool works_with_a_seed(search *s, const candidate *c, uint64_t seeds)
{
    return passes_with_a_seed(s, c, seeds, false);
}

enum { FEW_SEEDS = 8 };

static bool works_sometimes(search *s, const candidate *c)
{
    return works_with_a_seed(s, c, FEW_SEEDS);
}

/* Without requests, some properties are violated because nothing happens: there is no leader if no
 * node starts an election. That is another failure. If the failure needs no fault, it must still
 * need some luck: then other seeds work, with all requests and with the rest of them. If no seed
 * works, nothing can be compared, and one request stays. A safety property of dasim does not need
 * it, because it is never violated if nothing happens. */
static bool has_enough_requests(search *s, const candidate *c)
{
    guint before = requests_in(&s->best), count = requests_in(c);
    return count == before || works_without_faults(s, &s->best) || works_sometimes(s, c) ||
           ((count > 0 || s->trial.is_safety) && !works_sometimes(s, &s->best));
}

static bool has_less_work(const candidate *c, const candidate *before)
{
    return c->nodes < before->nodes || c->entries != before->entries ||
           (c->clients && c->clients->len < before->clients->len) ||
           (c->parts && c->parts->len < before->parts->len) || requests_in(c) < requests_in(before);
}

/* Does the scenario work without faults if all messages take the same time? */
static bool works_with_plain_links(search *s, const candidate *c)
{
    candidate plain = candidate_copy(c);
    search_set(&plain, "links", NULL);
    bool works = works_without_faults(s, &plain);
    candidate_clear(&plain);
    return works;
}

/* A property() or an assertion that counts on all nodes, clients or entries is false in every run
 * of a smaller world, often with the same words. If the failure needs no fault, keeps_cause()
 * cannot notice this. */
static bool can_lack_work(search *s, const candidate *c)
{
    return s->trial.is_own && has_less_work(c, &s->best) && !works_without_faults(s, &s->best);
}

/* If such a failure needs the delays of `links` or certain random draws, it must still do so. The
 * search remembers both needs, because later steps remove `links` and replace the distributions. */
static bool keeps_timing(search *s, const candidate *c)
{
    enum { SEEDS = 32 }; /* a race can show with nine of ten seeds */
    if (!can_lack_work(s, c)) {
        return true;
    }
    s->needs_links = s->needs_links || works_with_plain_links(s, &s->best);
    if (s->needs_links) {
        return works_with_plain_links(s, c);
    }
    if (!s->has_tested_draws) {
        s->needs_draws = works_with_a_seed(s, &s->best, SEEDS);
        s->has_tested_draws = true;
    }
    return !s->needs_draws || works_with_a_seed(s, c, SEEDS);
}

/* Do the processes work in some order of their steps? With fixed priorities they rarely overlap, so
 * this finds such an order even if a race shows with every seed, or if `preempt` is a list. */
static bool works_in_some_order(search *s, const candidate *c, bool must_end)
{
    candidate calm = candidate_copy(c);
    bool works = strcmp(c->parts_path, "processes") == 0 &&
                 search_set(&calm, "preempt", "{ changes = 0 }") &&
                 passes_with_a_seed(s, &calm, FEW_SEEDS, must_end);
    candidate_clear(&calm);
    return works;
}

/* For a candidate that keeps_timing() has accepted. If no run with its amount of work is known to
 * work, the missing work can be the only reason of its failure. */
static bool is_doubtful(search *s, const candidate *c)
{
    return can_lack_work(s, c) && !s->needs_links && !s->needs_draws &&
           !works_with_all_nodes(s, &s->best) && !(c->parts && works_in_some_order(s, c, false));
}

static guint count_like(const GArray *outages, const outage *wanted, bool on_any_node)
{
    guint count = 0;
    for (guint i = 0; i < outages->len; i++) {
        const outage *o = &g_array_index(outages, outage, i);
        count += o->kind == wanted->kind &&
                 (on_any_node || (o->node == wanted->node && o->peer == wanted->peer));
    }
    return count;
}

/* With a new permanent fault, a right algorithm would fail, too. If the candidate has not only lost
 * faults, the same ones can hit other nodes; then they are counted. */
static bool has_new_outage(const search *s, const candidate *c, const GArray *permanent)
{
    bool can_move = c->nodes != s->best.nodes || c->plan->len >= s->best.plan->len;
    bool has = false;
    for (guint i = 0; i < permanent->len && !has; i++) {
        const outage *o = &g_array_index(permanent, outage, i);
        guint needed = o->kind == OUTAGE_SPLIT ? 1 : count_like(permanent, o, can_move);
        has = count_like(s->permanent, o, can_move) < needed;
    }
    return has;
}

/* The same faults are worse for fewer nodes: one crash of two nodes leaves no majority, and the
 * other side of a split can become the larger one. */
static bool loses_majority(const search *s, majority m)
{
    return s->trial.needs_majority && s->majority.exists &&
           (!m.exists || m.cut_off > s->majority.cut_off);
}

/* A request to a node that is down does not happen, but it does in the run without faults. There it
 * would replace the work that the candidate has lost. So missed requests must be removed first. */
static bool hides_lost_work(const search *s)
{
    return s->trial.requests < s->requests && s->trial.missed_requests > 0;
}

/* The plan does not show which calls of the scenario's own functions are requests; the run does. */
static bool lacks_needed_work(const search *s, const candidate *c)
{
    return s->trial.needs_all_work &&
           (has_less_work(c, &s->best) || s->trial.requests < s->requests ||
            c->acts.requests < s->best.acts.requests);
}

/* Has the last run failed at the same time as the first run, and with the same words? */
static bool repeats_first_run(const search *s)
{
    const trial *t = &s->trial;
    return t->at == s->first_at && have_same_words(t->reason, s->first_reason, "");
}

bool search_try(search *s, candidate c)
{
    char *text = candidate_text(&c);
    s->trial.seed = c.seed;
    bool fails = text && trial_fails(&s->trial, text, NULL);
    GArray *permanent = g_steal_pointer(&s->trial.permanent);
    uint32_t nodes = s->trial.nodes;
    int requests = s->trial.requests;
    const majority m = s->trial.majority;
    c.acts = s->trial.acts;
    /* A file that draws random numbers can be another scenario with another seed. */
    fails = fails && nodes <= s->nodes && s->trial.expected == s->expected;
    fails = fails && !hides_lost_work(s) && !lacks_needed_work(s, &c) &&
            !has_new_outage(s, &c, permanent) && !loses_majority(s, m) && keeps_cause(s, &c) &&
            has_enough_requests(s, &c) && keeps_timing(s, &c);
    const bool has_doubt = s->has_doubt || (fails && is_doubtful(s, &c));
    fails = fails && !is_over(s); /* a run that was left out does not show that a draft works */
    g_free(text);
    if (fails) {
        candidate before = s->best;
        s->best = c;
        s->nodes = nodes;
        s->requests = requests;
        s->majority = m;
        s->has_doubt = has_doubt;
        s->needs_no_fault |= requests_in(&c) == c.plan->len && repeats_first_run(s);
        g_array_unref(s->permanent);
        s->permanent = g_steal_pointer(&permanent);
        c = before;
    }
    g_clear_pointer(&permanent, g_array_unref);
    candidate_clear(&c);
    return fails;
}

bool search_try_seeds(search *s, candidate c, uint64_t seeds)
{
    bool fails = search_try(s, candidate_copy(&c));
    for (uint64_t seed = 1; seed <= seeds && !fails; seed++) {
        c.seed = seed;
        fails = search_try(s, candidate_copy(&c));
    }
    candidate_clear(&c);
    return fails;
}

/* ------------------------------------------------------------------------------ delta debugging */

/* Removes parts of one of the lists of the best candidate: first halves and in the end single
 * elements, until none can be removed. Keeps `min` elements. `list`: offset of the GArray *.
 * It also ends when the whole search has done `runs_max` runs. */
static bool minimise(search *s, size_t list, guint min, uint64_t runs_max)
{
#define LIST(c) (*(GArray **)(void *)((char *)&(c) + list))
    guint before = LIST(s->best)->len, size = (before + 1) / 2;
    while (LIST(s->best)->len > min && size > 0 && !is_over(s)) {
        bool removed = false;
        for (guint begin = 0; begin < LIST(s->best)->len && s->trial.runs < runs_max;) {
            guint length = LIST(s->best)->len, count = MIN(size, length - begin);
            candidate c = candidate_copy(&s->best);
            g_array_remove_range(LIST(c), begin, count);
            bool found = length - count >= min && search_try(s, candidate_copy(&c));
            candidate_clear(&c);
            removed |= found;
            begin += found ? 0 : size;
        }
        size = size > 1 ? (MIN(size, LIST(s->best)->len) + 1) / 2 : removed;
    }
    return LIST(s->best)->len < before;
#undef LIST
}

bool search_reduce_faults(search *s)
{
    return minimise(s, offsetof(candidate, plan), 0, UINT64_MAX);
}

/* If only few faults matter, delta debugging finds them quickly. Otherwise it uses all runs. */
static void reduce_many_faults(search *s)
{
    enum { RUNS = 50, FAULTS_MANY = 20 };
    const uint64_t runs_max = s->trial.runs + RUNS;
    minimise(s, offsetof(candidate, plan), 0, runs_max);
    if (s->trial.runs < runs_max) {
        return;
    }
    if (s->best.plan->len - requests_in(&s->best) >= FAULTS_MANY) {
        search_fewer_kinds(s);
    }
    search_reduce_faults(s);
}

/* The fifth message is lost? Then it can be the fourth, with one request less. */
static bool reduce_requests(search *s)
{
    guint before = s->best.plan->len;
    for (guint i = before; i-- > 0;) {
        candidate c = candidate_copy(&s->best);
        bool is_request = plan_is_request(&g_array_index(c.plan, planned, i));
        if (is_request) {
            g_array_remove_index(c.plan, i);
        }
        if (is_request && plan_advance(c.plan)) {
            search_try(s, c);
        } else {
            candidate_clear(&c);
        }
    }
    return s->best.plan->len < before;
}

static bool reduce_clients(search *s)
{
    return s->best.clients && minimise(s, offsetof(candidate, clients), 1, UINT64_MAX);
}

/* The scenario with only the first parts; NULL: it is invalid. */
static scenario *load_parts(search *s, guint count)
{
    candidate c = candidate_copy(&s->best);
    g_array_set_size(c.parts, count);
    char *text = candidate_text(&c);
    s->trial.seed = c.seed;
    scenario *of = text ? trial_load(&s->trial, text, NULL) : NULL;
    g_free(text);
    candidate_clear(&c);
    return of;
}

/* Returns the first process of each part, for g_free(). One part can be several processes, which
 * become partners. `count`: of all processes. */
static uint32_t *first_processes(search *s, uint32_t count, partners *p)
{
    const guint parts = s->best.parts->len;
    uint32_t *first = g_new(uint32_t, parts), next = 0;
    for (guint i = 0; i < parts; i++) {
        scenario *of = count != parts ? load_parts(s, i + 1) : NULL;
        const uint32_t end = MIN(count, of ? of->process_count : next + 1);
        for (first[i] = MIN(next, count - 1); next < end; next++) {
            partners_join(p, first[i], next);
        }
        scenario_free(of);
    }
    return first;
}

/* For a hang or an assertion that happens in every order of the steps. No run shows whether the
 * other processes can work without a certain one, so partners are removed only together. Returns
 * false if the failure does not need this rule. */
static bool reduce_partners(search *s)
{
    const guint parts = s->best.parts->len;
    const bool hangs = g_strcmp0(s->trial.property, "every_process_ends") == 0;
    scenario *of = hangs || s->trial.is_of_process ? load_parts(s, parts) : NULL;
    if (of == NULL) {
        return false;
    }
    partners *p = partners_new(of);
    const run_observer watches = partners_observer(p);
    candidate whole = candidate_copy(&s->best);
    char *text = candidate_text(&whole);
    bool is_known =
        trial_fails(&s->trial, text, &(run_options){.observers = &watches, .observer_count = 1});
    bool applies = !hangs || !partners_wait_only_for_holders(p);
    uint32_t *first = first_processes(s, of->process_count, p);
    bool *is_gone = g_new0(bool, parts);
    s->trial.same_words = true;
    for (guint i = parts; is_known && applies && i-- > 0;) {
        candidate c = candidate_copy(&s->best);
        g_array_set_size(c.parts, 0);
        for (guint k = 0; k < parts; k++) {
            if (!is_gone[k] && !partners_are_together(p, first[i], first[k])) {
                g_array_append_val(c.parts, g_array_index(whole.parts, const char *, k));
            }
        }
        bool is_removed = !is_gone[i] && c.parts->len > 0 && search_try(s, candidate_copy(&c));
        for (guint k = 0; is_removed && k < parts; k++) {
            is_gone[k] |= partners_are_together(p, first[i], first[k]);
        }
        candidate_clear(&c);
    }
    s->trial.same_words = false;
    g_free(is_gone);
    g_free(first);
    g_free(text);
    candidate_clear(&whole);
    partners_free(p);
    scenario_free(of);
    return applies;
}

/* Removes processes, or programs of nodes. A process can need others: a server without clients
 * waits forever, but that is another failure. If the failure needs no fault, keeps_cause() cannot
 * notice this, so the reason must stay the same. If it needs a certain order of steps, it must
 * still do so: one process alone fails at a barrier for three, too, but not because of a race. */
static bool reduce_parts(search *s)
{
    guint before = s->best.parts ? s->best.parts->len : 0;
    bool needs_no_fault = before > 1 && !works_without_faults(s, &s->best);
    bool needs_order = needs_no_fault && works_in_some_order(s, &s->best, false);
    bool can_end = needs_order && works_in_some_order(s, &s->best, true);
    bool is_done = needs_no_fault && !needs_order && g_str_equal(s->best.parts_path, "processes") &&
                   reduce_partners(s);
    for (guint i = before; !is_done && i-- > 0 && s->best.parts->len > 1;) {
        candidate c = candidate_copy(&s->best);
        g_array_remove_index(c.parts, i);
        bool is_other = needs_order && !works_in_some_order(s, &c, can_end);
        s->trial.same_words = needs_no_fault;
        if (is_other) {
            candidate_clear(&c);
        } else {
            search_try(s, c);
        }
        s->trial.same_words = false;
    }
    return before > 0 && s->best.parts->len < before;
}

/* `with_faults`: a node disappears together with its faults. */
static bool reduce_nodes(search *s, bool with_faults)
{
    bool reduced = false;
    for (uint32_t node = s->best.nodes; node-- > 0;) {
        candidate c = candidate_copy(&s->best);
        bool is_free = (!with_faults || plan_remove_faults_of(c.plan, node)) &&
                       candidate_remove_node(&c, node, s->pool);
        reduced |= is_free && search_try_seeds(s, candidate_copy(&c), 2);
        candidate_clear(&c);
    }
    return reduced;
}

static bool reduce_entries(search *s)
{
    uint64_t entries = s->best.entries;
    for (uint64_t fewer = 1; fewer < entries && !is_over(s); fewer += (fewer + 1) / 2) {
        candidate c = candidate_copy(&s->best);
        c.entries = fewer;
        if (search_try(s, candidate_copy(&c))) {
            candidate_clear(&c);
            return true;
        }
        plan_hurry(c.plan, fewer, entries);
        if (search_try_seeds(s, c, 2)) {
            return true;
        }
    }
    candidate c = candidate_copy(&s->best);
    c.entries--;
    if (entries > 1) {
        return search_try(s, c);
    }
    candidate_clear(&c);
    return false;
}

/* Until nothing more can be taken away. */
static void reduce_all(search *s)
{
    bool reduced = true;
    while (reduced && !is_over(s)) {
        reduced = search_reduce_faults(s);
        reduced |= reduce_requests(s);
        reduced |= reduce_clients(s);
        reduced |= reduce_parts(s);
        reduced |= reduce_entries(s);
        reduced |= reduce_nodes(s, false);
        /* A majority can prevent that either a node or its crash is removed alone. */
        if (!reduced && s->trial.needs_majority && s->permanent->len > 0) {
            reduced = reduce_nodes(s, true);
        }
    }
}

/* ------------------------------------------------------------------------------------ big steps */

/* Nothing that happens after the violation can matter. */
static void drop_later_faults(search *s)
{
    candidate c = candidate_copy(&s->best);
    for (guint i = c.plan->len; i-- > 0;) {
        if (g_array_index(c.plan, planned, i).at > s->trial.at) {
            g_array_remove_index(c.plan, i);
        }
    }
    if (s->trial.at < 0 || c.plan->len == s->best.plan->len) {
        candidate_clear(&c);
    } else {
        search_try(s, c);
    }
}

/* ------------------------------------------------------------------------------------- the file */

bool search_set(candidate *c, const char *path, const char *value)
{
    char *text = draft_set(c->text, path, value);
    if (text) {
        g_free(c->text);
        c->text = text;
    }
    return text != NULL;
}

static bool try_value(search *s, const char *path, const char *value)
{
    candidate c = candidate_copy(&s->best);
    if (!search_set(&c, path, value)) {
        candidate_clear(&c);
        return false;
    }
    return search_try(s, c);
}

/* As in `fifo = param("fifo", false)`, with which the user can try a repair. */
static bool computes_fifo(const char *text)
{
    char *fifo = draft_value(text, "links.fifo");
    bool computes = fifo && !g_str_equal(fifo, "true") && !g_str_equal(fifo, "false");
    g_free(fifo);
    return computes;
}

/* NULL: it is not valid. */
static scenario *load_candidate(search *s, const candidate *c)
{
    char *text = candidate_text(c);
    s->trial.seed = c->seed;
    scenario *of = text ? trial_load(&s->trial, text, NULL) : NULL;
    g_free(text);
    return of;
}

/* A repaired algorithm sends other messages, which could overtake each other without `fifo`. One of
 * the user need not declare that it assumes this. */
static bool needs_fifo(search *s)
{
    scenario *of = load_candidate(s, &s->best);
    bool needs = false;
    for (uint32_t i = 0; of && of->world.network.usual.fifo && i < of->world.stack_size; i++) {
        needs |= of->stack[i].is_of_user || (component_assumes(&of->world.stack[i]) & DASIM_FIFO);
    }
    g_clear_pointer(&of, scenario_free);
    return needs;
}

/* `draw`: 0 for the shortest latency, UINT64_MAX for the longest. */
static int64_t latency_at(search *s, const candidate *c, uint64_t draw)
{
    scenario *of = load_candidate(s, c);
    int64_t latency = 0;
    if (of) {
        const link_quality *usual = &of->world.network.usual;
        latency = duration_after(distribution_sample(&usual->delay, draw),
                                 distribution_sample(&usual->base, draw));
        scenario_free(of);
    }
    return latency;
}

int64_t search_latency_max(search *s, const candidate *c)
{
    return latency_at(s, c, UINT64_MAX);
}

/* These can have their own `fifo` and latencies. */
static bool has_single_links(const char *text)
{
    return g_regex_match_simple("\\blink\\s*\\(|\\bmatrix\\s*=", text, G_REGEX_RAW, 0);
}

/* With the default latency, the links must not be slower than they can be now: a timeout that
 * repairs the scenario would not repair the result. An algorithm of the user can also rely on the
 * shortest latency, as the synchronisation of clocks does. */
static bool can_lose_links(search *s)
{
    candidate plain = candidate_copy(&s->best);
    search_set(&plain, "links", NULL);
    bool can = !computes_fifo(s->best.text) && !needs_fifo(s) &&
               search_latency_max(s, &plain) <= search_latency_max(s, &s->best) &&
               (!fault_model_is_of_user(s->trial.first_model) ||
                (!has_single_links(s->best.text) &&
                 latency_at(s, &plain, 0) >= latency_at(s, &s->best, 0)));
    candidate_clear(&plain);
    return can;
}

static bool can_lose_key(search *s, const char *key)
{
    if (g_str_equal(key, "links")) {
        return can_lose_links(s);
    }
    /* An algorithm of the user can be written for its topology; its repair can need time. */
    const bool can_matter =
        g_str_equal(key, "topology") || (g_str_equal(key, "settle") && !s->trial.is_safety);
    return !can_matter || !fault_model_is_of_user(s->trial.first_model);
}

/* Removes those of the keys that the failure does not need. */
static void remove_keys(search *s, const char *const *keys)
{
    for (; *keys; keys++) {
        char *value = draft_value(s->best.text, *keys);
        if (value && can_lose_key(s, *keys)) {
            try_value(s, *keys, NULL);
        }
        g_free(value);
    }
}

/* The given order of a ring names all nodes, so none can be removed. */
static void simplify_ring(search *s)
{
    char *value = draft_value(s->best.text, "topology");
    if (value && g_str_has_prefix(value, "ring") && strchr(value, '{')) {
        try_value(s, "topology", "ring()");
    }
    g_free(value);
}

/* An entry of `except` keeps its node, and requests to many keys rarely meet. */
static void simplify_clients(search *s)
{
    static const char *const except[] = {"workload.except", NULL};
    remove_keys(s, except);
    char *keys = draft_value(s->best.text, "workload.keys");
    if (keys && !g_str_equal(keys, "1") && !try_value(s, "workload.keys", "1") &&
        !g_str_equal(keys, "2")) {
        try_value(s, "workload.keys", "2");
    }
    g_free(keys);
}

/* Takes one of the values in a distribution instead: "1ms" or "2ms" of uniform("1ms", "2ms"). */
static void replace_distributions(search *s)
{
    static const char *const keys[] = {"links.latency", "workload.think", "workload.hold",
                                       "workload.start"};
    for (size_t i = 0; i < G_N_ELEMENTS(keys); i++) {
        char *value = draft_value(s->best.text, keys[i]);
        char **parts = g_strsplit(value && strchr(value, '(') ? value : "", "\"", -1);
        bool found = false;
        for (guint part = 1; part < g_strv_length(parts) && !found; part += 2) {
            char *constant = g_strdup_printf("\"%s\"", parts[part]);
            found = try_value(s, keys[i], constant);
            g_free(constant);
        }
        g_strfreev(parts);
        g_free(value);
    }
}

static void round_times(search *s)
{
    enum { DIGITS = 2, DIGITS_MAX = 4 };
    for (guint i = 0; i < s->best.plan->len; i++) {
        bool found = false;
        for (int digits = DIGITS; digits <= DIGITS_MAX && !found; digits++) {
            candidate c = candidate_copy(&s->best);
            bool changes = plan_round(c.plan, i, digits);
            found = !changes || search_try(s, candidate_copy(&c));
            candidate_clear(&c);
        }
    }
}

/* A fault can be needed only because the run would end too early without it. */
static void replace_idle_faults(search *s)
{
    for (guint i = 0; i < s->best.plan->len && !is_over(s); i++) {
        candidate c = candidate_copy(&s->best);
        if (plan_make_harmless(c.plan, i, c.text)) {
            search_try(s, c);
        } else {
            candidate_clear(&c);
        }
    }
}

/* -------------------------------------------------------------------------------- the last step */

/* The small scenario keeps only one violation, so it cannot expect others. And it must not accept
 * any verdict for this property, otherwise its run would not fail. */
static expected_verdict new_expectation(const search *s, const expectation *old)
{
    if (g_strcmp0(old->property, s->trial.property) == 0) {
        return s->expected == EXPECT_ANY ? EXPECT_HOLDS : old->verdict;
    }
    return old->verdict == EXPECT_VIOLATED ? EXPECT_ANY : old->verdict;
}

/* Returns false if the text has no such table. */
static bool replace_value(char **text, const char *path, const char *value)
{
    char *changed = draft_can_set(*text, path) ? draft_set(*text, path, value) : NULL;
    if (changed) {
        g_free(*text);
        *text = changed;
    }
    return changed != NULL;
}

/* Changes single entries of `expect`. If the file computes the table, it gets a new one. Frees
 * `text`. */
static char *with_expectations(search *s, char *text)
{
    scenario *loaded = trial_load(&s->trial, text, NULL);
    if (loaded == NULL) {
        return text;
    }
    GArray *all = g_array_new(FALSE, FALSE, sizeof(expectation));
    g_array_append_vals(all, loaded->expectations->data, loaded->expectations->len);
    if (s->expected == EXPECT_ANY &&
        !expectation_find((const void *)all->data, all->len, s->trial.property)) {
        g_array_append_vals(all, &(expectation){s->trial.property, EXPECT_ANY}, 1);
    }
    GString *table = g_string_new("{");
    bool needs_table = false;
    for (guint i = 0; i < all->len; i++) {
        const expectation *old = &g_array_index(all, expectation, i);
        const expected_verdict new = new_expectation(s, old);
        char *path = g_strconcat("expect.", old->property, NULL);
        char *value = g_strdup_printf("\"%s\"", expected_verdict_name(new));
        g_string_append_printf(table, "%s %s = %s", i > 0 ? "," : "", old->property, value);
        needs_table |= new != old->verdict && !replace_value(&text, path, value);
        g_free(value);
        g_free(path);
    }
    if (needs_table) {
        replace_value(&text, "expect", g_string_append(table, " }")->str);
    }
    g_string_free(table, TRUE);
    g_array_free(all, TRUE);
    scenario_free(loaded);
    return text;
}

/* A property() that needs all the work would also be false with one entry or client less. */
static bool works_with_less_work(search *s)
{
    candidate c = candidate_copy(&s->best);
    if (c.entries > 1) {
        c.entries--;
    } else if (c.clients && c.clients->len > 1) {
        g_array_set_size(c.clients, c.clients->len - 1);
    }
    bool works = has_less_work(&c, &s->best) && works_as(s, candidate_text(&c), c.seed);
    candidate_clear(&c);
    return works;
}

/* A small world can work with other seeds although the large one has failed with all of them. */
static bool is_known_to_work(search *s)
{
    return (works_without_faults(s, &s->best) || works_with_less_work(s) ||
            works_sometimes(s, &s->best)) &&
           !is_over(s);
}

static const char *doubt_of(const search *s)
{
    if (!s->has_doubt && candidate_may_break_quorum(&s->best)) {
        return "nodes were removed, but the file seems to have a fixed quorum, with which a "
               "correct "
               "algorithm can fail, too. If so, shrink the original scenario with --keep-nodes";
    }
    return s->has_doubt ? "the small scenario may fail only because nodes, clients or requests "
                          "were removed: the property() or assertion was also false without "
                          "faults, and with other seeds. "
                          "If it expects a fixed number, compute that number from `run`, and "
                          "shrink the original scenario again"
                        : NULL;
}

/* A failure can have several causes, even if its words are the same, and the search keeps any of
 * them. See shrink_result. */
static char *change_of(const search *s, const shrink_result *result, uint64_t first_faults)
{
    bool has_faults =
        result->after.faults > 0 || (s->has_replaced_fault && result->after.late_messages > 0);
    if (first_faults == 0 || has_faults || s->needs_no_fault || candidate_has_chances(&s->best)) {
        return NULL;
    }
    return g_strdup_printf("the small scenario needs none of the faults. If the original run needs "
                           "one, it fails for another reason. That run reports: %s",
                           s->first_reason);
}

/* The complete file. The comment can move lines that the reason names, so the last run counts.
 *
 * With a limit `events`, the scenario would be inconclusive after the algorithm has been repaired.
 * So it gets one only if its run is very long. */
static char *finished_text(search *s, const shrink_result *result)
{
    trial *t = &s->trial;
    const uint64_t needed = t->events;
    char *text = with_expectations(s, candidate_text(&s->best));
    t->runs_max += FINAL_RUNS;
    t->seed = s->best.seed;
    t->events = MAX(needed, TRIAL_EVENTS_LONG);
    trial_fails(t, text, NULL);
    t->events = needed;
    if (t->is_cut) {
        char *events = g_strdup_printf("%" PRIu64, needed);
        char *limited = draft_set(text, "events", events);
        g_free(events);
        g_free(text);
        text = limited;
    }
    char *all = comment_on(s->options, t, result, text);
    for (int i = 1; i < FINAL_RUNS && trial_fails(t, all, NULL); i++) {
        g_free(all);
        all = comment_on(s->options, t, result, text);
    }
    g_free(text);
    return all;
}

/* ----------------------------------------------------------------------------------- all of it */

static void shrink_all(search *s)
{
    static const char *const questions[] = {"reach", NULL}; /* they can need all nodes */
    static const char *const optional[] = {"clocks",       "topology", "service_time",
                                           "shuffle_ties", "late",     "warm_up",
                                           "settle",       "events",   "links",
                                           "duration",     NULL};
    remove_keys(s, questions);
    simplify_clients(s);
    remove_keys(s, candidate_chances);
    drop_later_faults(s);
    reduce_many_faults(s);
    search_small_worlds(s);
    reduce_all(s);
    remove_keys(s, optional);
    simplify_ring(s);
    simplify_clients(s);
    replace_distributions(s);
    search_constant_delays(s);
    candidate c = candidate_copy(&s->best);
    c.seed = 1;
    search_try(s, c);
    round_times(s);
    reduce_all(s);
    replace_idle_faults(s);
}

static void count_action(shrink_size *size, const fault *f)
{
    action_kind kind = f->action.kind;
    size->requests += kind == ACTION_REQUEST;
    size->faults += kind != ACTION_REQUEST && kind != ACTION_CALL; /* its act() counts */
}

/* If every() or chaos {} has stayed in the text, only a run shows how often it acts. The log of
 * that run has only the lines of the faults, so it counts for all faults of such a line. */
static void count_actions(search *s, scenario *of, shrink_size *size)
{
    GHashTable *repeating = g_hash_table_new(NULL, NULL); /* a set of lines */
    GArray *log = g_array_new(FALSE, FALSE, sizeof(fault));
    for (guint i = 0; i < of->faults->len; i++) {
        const fault *f = &g_array_index(of->faults, fault, i);
        if (f->trigger == TRIGGER_EVERY) {
            g_hash_table_add(repeating, GINT_TO_POINTER(f->line));
        }
    }
    /* SIGINT does not end this run, because the result needs its count also then. */
    const run_options options = {.faults_log = log, .events = TRIAL_EVENTS_LONG};
    run_result *result =
        g_hash_table_size(repeating) > 0 ? run_scenario(of, s->best.seed, &options, NULL) : NULL;
    for (guint i = 0; i < of->faults->len; i++) {
        const fault *f = &g_array_index(of->faults, fault, i);
        if (!g_hash_table_contains(repeating, GINT_TO_POINTER(f->line))) {
            count_action(size, f);
        }
    }
    for (guint i = 0; i < log->len; i++) {
        const fault *f = &g_array_index(log, fault, i);
        if (g_hash_table_contains(repeating, GINT_TO_POINTER(f->line))) {
            count_action(size, f);
        }
    }
    size->can_have_more = result && result->status == RUN_LIMIT;
    run_result_free(result);
    g_array_unref(log);
    g_hash_table_destroy(repeating);
}

/* One entry of a list in the text can be several faults or processes, and the file can compute
 * with its numbers. So this loads the text. */
static shrink_size size_of(search *s)
{
    const candidate *c = &s->best;
    char *text = candidate_text(c);
    s->trial.seed = c->seed;
    scenario *of = trial_load(&s->trial, text, NULL); /* it has failed in a run, so it is valid */
    candidate loaded = candidate_new(of, text, c->seed);
    bool has_programs = g_strcmp0(c->parts_path, "workload") == 0;
    shrink_size size = {.faults = of->rules->len + c->acts.faults,
                        .requests = c->acts.requests,
                        .processes = of->process_count,
                        .programs = has_programs && c->parts ? c->parts->len : 0,
                        .nodes = loaded.nodes,
                        .entries = candidate_entries(&loaded),
                        .has_accesses = g_strcmp0(c->entries_path, "workload.accesses") == 0};
    size.has_losses = of->world.network.usual.loss > 0;
    count_actions(s, of, &size);
    for (guint i = 0; i < c->plan->len; i++) { /* they stand for random delays, see delays.c */
        const planned *p = &g_array_index(c->plan, planned, i);
        size.late_messages += p->kind == PLANNED_RULE && p->rule.what.delay > 0;
    }
    size.faults -= size.late_messages;
    candidate_clear(&loaded);
    scenario_free(of);
    g_free(text);
    return size;
}

bool shrink_scenario(const shrink_options *o, shrink_result *result, GError **error)
{
    search s = {.options = o,
                .trial = {.file = o->file,
                          .modules = o->modules,
                          .interrupted = o->interrupted,
                          .seed = o->seed,
                          .prints = true,
                          .runs_max = o->runs_max - MIN(FINAL_RUNS, o->runs_max)},
                .pool = g_ptr_array_new_with_free_func(g_free)};
    trial_begin(&s.trial);
    shrink_size later;
    bool found = first_candidate(o, &s.trial, s.pool, &s.best, &later, error);
    if (found) {
        s.best.acts = s.trial.acts;
        s.first_reason = g_strdup(s.trial.reason);
        s.first_at = s.trial.at;
        result->before = size_of(&s);
        const uint64_t first_faults = result->before.faults;
        result->before.faults += later.faults;
        result->before.requests += later.requests;
        result->before.can_have_more |= later.can_have_more;
        s.permanent = g_steal_pointer(&s.trial.permanent);
        s.nodes = s.trial.nodes;
        s.requests = s.trial.requests;
        s.majority = s.trial.majority;
        s.expected = s.trial.expected;
        shrink_all(&s);
        result->after = size_of(&s);
        result->is_minimal = !is_over(&s);
        result->keeps_roles = fault_model_keeps_nodes(s.trial.first_model, s.nodes);
        s.has_doubt = s.has_doubt && !is_known_to_work(&s);
        result->doubt = doubt_of(&s);
        result->unasked = s.expected == EXPECT_ANY ? s.trial.property : NULL;
        result->expected = s.expected == EXPECT_VIOLATED ? s.trial.property : NULL;
        result->change = change_of(&s, result, first_faults);
        char *text = finished_text(&s, result);
        result->further = comment_on_further(&s.trial);
        result->text = draft_without_marks(text);
        g_free(text);
        g_free(s.first_reason);
        g_array_unref(s.permanent);
        candidate_clear(&s.best);
    }
    result->runs = s.trial.runs;
    trial_end(&s.trial);
    g_ptr_array_free(s.pool, TRUE);
    return found;
}
