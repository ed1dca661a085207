/* Runs the searches of an exploration, and repeats them until their result can be trusted. */
#include "explore/explore_internal.h"

#include "explore/clients.h"
#include "explore/judge.h"
#include "explore/hidden_races.h"
#include "explore/properties.h"
#include "explore/process_steps.h"
#include "explore/sharing.h"
#include "run/crashes.h"
#include "run/module_watch.h"
#include "script/time_watch.h"

#include <inttypes.h>
#include <string.h>

const char *explore_failure_text(const exploration *x)
{
    return x->result.reason ? x->result.reason : world_failure(x->world)->text;
}

bool explore_doubts_failure(const exploration *x)
{
    return x->result.end == SEARCH_FAILED && x->result.failure_doubt != STEP_FINE;
}

bool explore_check_failure(exploration *x, GError **error)
{
    search_result *r = &x->result;
    if (!explore_doubts_failure(x) || x->doubt[0] == '\0') {
        return true;
    }
    r->problem = r->failure_doubt;
    return explore_adapt_times(x, error); /* no times solve such a problem */
}

static void search_again(exploration *x)
{
    const char *message;
    do {
        search_clear(&x->result);
        close_lines *lines = &x->options.times.watch->lines;
        lines->with_result[false] = lines->with_result[true] = 0;
        world_free(x->world);
        x->world = world_new(&x->config, &message);
        search_run(x->world, x->component, &x->options, &x->result);
    } while (sharing_restore_tables(x));
}

/* Has a search found nothing, but left out orders that one with `sees_nodes` has? */
static bool must_see_nodes(const exploration *x)
{
    const search_options *o = &x->options;
    const bool reads_order =
        x->config.nodes > 1 && o->judge && scenario_operations_read(x->scenario) > 0;
    const bool compares_nodes = reads_order || o->elects != 0 || x->component != STACK_MAX ||
                                world_component(x->world, DASIM_MEMORY) != STACK_MAX;
    const uint32_t matter = OMITS_OWN_CLIENT | OMITS_OWN_MARKS |
                            (reads_order ? OMITS_OWN_ORDER : 0) |
                            (compares_nodes ? OMITS_OWN_REACTION : 0);
    return x->result.end == SEARCH_COMPLETE && !o->sees_nodes && search_has_instants(o) &&
           (x->result.omissions & matter);
}

/* A grant without a request makes a reader if the last request was to read. To remember this makes
 * more states different, so clients do so only after such a grant may have caused a violation.
 * Returns true if they begin with it now. */
static bool remember_readers(exploration *x)
{
    bool begins = false;
    const bool matters = x->result.end == SEARCH_OVERLAP && x->result.has_extra_grants;
    for (uint32_t i = 0; matters && i < x->config.nodes; i++) {
        client_program *p = &x->clients[i];
        for (uint32_t k = 0; k < p->count && !p->remembers_reads; k++) {
            p->remembers_reads = client_action_reads(&p->actions[k]);
            begins |= p->remembers_reads;
        }
    }
    return begins;
}

/* The tick of the last step. */
static int64_t length_of(const search_result *run)
{
    return g_array_index(run->steps, search_step, run->steps->len - 1).at;
}

static bool lacks_ages(const exploration *x, const search_result *run)
{
    const step_times *t = &x->options.times;
    const bool can_err = (run->omissions & OMITS_AGES) || (run->readers_in_c != 0 && t->tick > 0);
    return can_err && run->steps && !t->is_free && !x->options.processes &&
           length_of(run) * t->tick >= t->memory;
}

bool explore_lacks_ages(const exploration *x)
{
    return lacks_ages(x, &x->result);
}

/* Does the time of step i depend on the arrival of a message? That of a request does unless `at()`
 * plans it. */
static bool follows_arrival(const exploration *x, const search_step *all, guint i)
{
    while (!all[i].is_message && input_is_timer(all[i].input) && all[i].armed < i) {
        i = all[i].armed;
    }
    const bool is_planned = !all[i].is_message && input_action(all[i].input) != UINT32_MAX &&
                            x->scenario->workload.make == NULL;
    bool follows = false;
    for (guint k = 0; k <= i && !is_planned; k++) {
        follows |= all[k].is_message;
    }
    return follows;
}

bool explore_has_request_at_answer(const exploration *x, bool at_fixed_time)
{
    const char *name = explore_violated(x);
    const property *p = name ? property_find(name) : NULL;
    if (!p || !p->uses_real_time || judge_has_exact_times(x->options.judge) ||
        x->options.times.tick == 0 || x->options.processes) {
        return false;
    }
    const search_step *all = (const search_step *)(const void *)x->result.steps->data;
    const bool can_move = at_fixed_time && times_vary(&x->times, x->clients);
    bool has = false;
    for (guint i = 0; i < x->result.steps->len && !has; i++) {
        const bool is_request = !all[i].is_message && input_action(all[i].input) != UINT32_MAX;
        for (guint k = i; is_request && k-- > 0 && all[k].at == all[i].at;) {
            const bool can_answer =
                all[k].is_message || input_is_timer(all[k].input) || all[k].is_answered;
            has |= all[k].node != all[i].node && can_answer &&
                   !(can_move && (follows_arrival(x, all, i) || follows_arrival(x, all, k)));
        }
    }
    return has;
}

bool explore_orders_instant(const exploration *x)
{
    return explore_has_request_at_answer(x, true) && !times_of_clients_vary(&x->times, x->clients);
}

/* If the run is short, a search that remembers all its ages costs little. */
static bool wants_ages(const exploration *x, const search_result *run)
{
    enum { SHORT_RUN = 32 }; /* ticks */
    return (run->omissions & OMITS_AGES) && lacks_ages(x, run) && length_of(run) < SHORT_RUN;
}

/* Returns true if the result now asks for such a search, for its violation or for a case. */
static bool ask_for_ages(exploration *x)
{
    bool asks = wants_ages(x, &x->result);
    for (guint i = 0; x->result.end == SEARCH_COMPLETE && i < x->result.cases->len; i++) {
        asks |= wants_ages(x, &x->result.case_runs[i]);
    }
    if (asks) {
        x->result.end = SEARCH_PROBLEM;
        x->result.problem = x->options.times.tick > 0 ? STEP_NEEDS_MEMORY : STEP_NEEDS_TIME;
    }
    return asks;
}

/* Searches with other times until they fit the scenario. */
static bool finish_search(exploration *x, GError **error)
{
    while (x->result.end == SEARCH_PROBLEM || x->result.end == SEARCH_AGAIN || must_see_nodes(x) ||
           remember_readers(x) || ask_for_ages(x)) {
        x->options.sees_nodes |= must_see_nodes(x);
        if (x->result.end == SEARCH_PROBLEM && !explore_adapt_times(x, error)) {
            return false;
        }
        search_again(x);
    }
    if (x->result.end == SEARCH_JUDGED && scenario_callback_error(x->scenario) && !x->error_steps) {
        x->error_steps = g_string_new(NULL);
        explore_append_steps(x, "  ", true, x->error_steps);
    }
    return true;
}

static bool search_with(exploration *x, times_allowed allowed, GError **error)
{
    x->times.allowed = allowed;
    if (!explore_apply_times(x, error)) {
        return false;
    }
    search_again(x);
    return finish_search(x, error);
}

/* The search has allowed a little more than can happen. Is the violation among what can? If that
 * stays open, so does the result: a search with fewer times says nothing about all runs. */
static bool check_violation(exploration *x, GError **error)
{
    const char *excess = times_excess(&x->times, x->clients);
    while (excess && explore_verdict_of(x) == EXPLORE_VIOLATED) {
        times_allowed last = times_have_base(&x->times) ? LONGEST_BASE : SHORTEST_BASE;
        bool is_cut = false;
        for (times_allowed i = SHORTEST_BASE; i <= last; i++) {
            if (!search_with(x, i, error)) {
                return false;
            }
            if (explore_verdict_of(x) == EXPLORE_VIOLATED) {
                return true;
            }
            is_cut |= x->result.end != SEARCH_COMPLETE;
        }
        if (is_cut || !times_refine(&x->times)) {
            g_strlcpy(x->doubt, excess, sizeof x->doubt);
        } else if (!search_with(x, ALLOWS_MORE, error)) {
            return false;
        }
    }
    return true;
}

bool explore_allows_more(const exploration *x)
{
    /* A violation comes from a search with fewer times, see check_violation(). */
    return !x->result.steps && times_excess(&x->times, x->clients);
}

bool explore_less(const exploration *x, times_allowed allowed, exploration *less)
{
    *less = *x;
    less->result = (search_result){0};
    less->world = NULL;
    less->options.clients = less->clients;
    less->options.judge = NULL;
    less->options.on_progress = NULL;
    return search_with(less, allowed, NULL);
}

/* Can a handler run between two ticks? */
static bool has_free_times(const exploration *x)
{
    const search_options *o = &x->options;
    bool has = o->pauses > 0 || o->restarts > 0 || o->keeps || o->calls_elections;
    return has || times_vary(&x->times, x->clients);
}

/* Has the search seen a case of `reach` that `before` has not seen? */
static bool has_new_case(const search_result *r, const search_result *before)
{
    bool has = false;
    for (guint i = 0; i < r->cases->len; i++) {
        has |= g_array_index(r->cases, uint32_t, i) > 0 &&
               g_array_index(before->cases, uint32_t, i) == 0;
    }
    return has;
}

/* One way to round a run keeps the result of any single comparison. So rounding first changes a
 * result in a line for which the search has seen both. Returns those not yet reversible. */
static uint64_t doubtful_lines(const exploration *x)
{
    const close_lines *lines = &x->options.times.watch->lines;
    return lines->with_result[false] & lines->with_result[true] & ~lines->reversible;
}

static bool hides_ties(const exploration *x)
{
    const close_lines *lines = &x->options.times.watch->lines;
    return x->options.times.tick > 0 && (lines->has_untagged || lines->has_mixed);
}

/* `before` is the result that the user sees. It must name what a further search leaves out. */
static void keep_omissions(search_result *before, const search_result *further)
{
    before->omissions |= further->omissions & ~OMITS_TIES;
    before->large_draw = before->is_partial ? before->large_draw : further->large_draw;
    before->is_partial |= further->is_partial;
    before->is_sampled |= further->is_sampled;
    before->is_bounded |= further->is_bounded;
}

/* Allows a little more than can happen. Returns true if nothing is violated then. */
static bool holds_with_reversed_ties(exploration *x, search_result *before)
{
    close_lines *lines = &x->options.times.watch->lines;
    bool holds = true, had_untagged = lines->has_untagged;
    while (holds && (doubtful_lines(x) != 0 || had_untagged != lines->has_untagged)) {
        had_untagged = lines->has_untagged; /* steps before the first such duration rely on tags */
        lines->reversible |= doubtful_lines(x);
        holds = search_with(x, ALLOWS_MORE, NULL) && x->result.end == SEARCH_COMPLETE &&
                (x->result.omissions & OMITS_TIES) == 0;
        x->has_tied_case |= holds && has_new_case(&x->result, before);
        keep_omissions(before, &x->result);
    }
    lines->reversible = 0;
    return holds;
}

/* Returns true if a search with shorter ticks finds a violation. */
static bool is_violated_between_ticks(exploration *x, search_result *before)
{
    enum { HALVINGS = 3 };
    for (int i = 0; i < HALVINGS && x->times.tick % 2 == 0; i++) {
        times_add(&x->times, x->times.tick / 2, "compared times that can differ by");
        if (!search_with(x, ALLOWS_MORE, NULL) || !check_violation(x, NULL)) {
            return false;
        }
        keep_omissions(before, &x->result);
        if (x->result.end != SEARCH_COMPLETE) {
            return explore_verdict_of(x) == EXPLORE_VIOLATED;
        }
    }
    return false;
}

/* Nothing is violated at whole ticks. But `a < b` is also true if `a` is less than a tick earlier,
 * and the search has seen equal times instead. If nothing is violated with both results of each
 * such tie, this is a proof. Otherwise only a violation with shorter ticks changes the result.
 * If a handler calculates with measured durations, not all ties can be seen. Then a few states with
 * shorter ticks are searched in any case, although that is no proof. */
static void check_ties(exploration *x)
{
    enum { MORE_STATES = 16, FEW_STATES = 500000 };
    if (x->result.end != SEARCH_COMPLETE || (doubtful_lines(x) == 0 && !hides_ties(x)) ||
        x->doubt[0] != '\0' || !has_free_times(x)) {
        return;
    }
    search_result before = x->result;
    const search_options options = x->options;
    const times usual = x->times;
    const uint64_t most = MAX(before.states * MORE_STATES, FEW_STATES);
    x->result = (search_result){0};
    x->options.states = MIN(most, options.states > 0 ? options.states : UINT32_MAX - 1);
    const bool is_proof = holds_with_reversed_ties(x, &before);
    x->options.times = options.times;
    x->times = usual;
    x->options.states = is_proof ? MIN(x->options.states, FEW_STATES) : x->options.states;
    if ((!is_proof || hides_ties(x)) && is_violated_between_ticks(x, &before)) {
        x->options.states = options.states;
        search_clear(&before);
        return;
    }
    search_clear(&x->result);
    x->result = before;
    x->options = options;
    x->times = usual;
    x->doubt[0] = '\0';
    x->rests_on_ties |= !is_proof;
    explore_apply_times(x, NULL);
}

static bool messages_take_time(const exploration *x)
{
    const uint32_t nodes = x->config.nodes;
    bool take = true;
    for (uint32_t i = 0; i < nodes * nodes; i++) {
        take &= i / nodes == i % nodes || times_shortest_latency(&x->times, i) > 0;
    }
    return take;
}

/* If the violation can rest on an order of operations that overlap, searches without it. */
static bool check_instants(exploration *x, GError **error)
{
    if (!x->options.judge || !explore_orders_instant(x) || has_free_times(x) ||
        !messages_take_time(x)) {
        return true;
    }
    judge_use_exact_times(x->options.judge);
    search_again(x);
    return finish_search(x, error);
}

/* Searches until the times fit. `e`: gets how far it came. */
static bool search_once(exploration *x, search_extent *e, GError **error)
{
    gint64 begin = g_get_monotonic_time();
    search_again(x);
    bool fine = finish_search(x, error) && check_instants(x, error) && check_violation(x, error);
    if (fine) {
        check_ties(x);
    }
    const search_result *r = &x->result;
    double seconds = (double)(g_get_monotonic_time() - begin) / G_USEC_PER_SEC;
    *e = (search_extent){true, r->end, r->states, r->seen, r->may_repeat, seconds};
    return fine;
}

bool explore_first(exploration *x, GError **error)
{
    return search_once(x, &x->first, error);
}

/* Searches once more, and remembers more. If nothing is violated, the result stays as it is. */
static bool search_lock(exploration *x, lock_search *l, GError **error)
{
    search_result before = x->result;
    property_judge *judge = x->options.judge;
    uint32_t follows = x->options.follows;
    x->result = (search_result){0};
    x->options.judge = l->judge;
    x->options.follows = l->follows;
    bool fine = search_once(x, &l->extent, error);
    l->omissions = x->result.omissions;
    if (explore_verdict_of(x) == EXPLORE_VIOLATED) {
        x->about = &l->extent;
    } else {
        search_result other = x->result;
        x->result = before;
        before = other;
    }
    search_clear(&before);
    x->options.judge = judge;
    x->options.follows = follows;
    return fine;
}

/* Returns false and an error if a search is not possible. */
static bool search_locks(exploration *x, GError **error)
{
    bool fine = true;
    if (x->result.has_extra_grants || !x->first.has_run) {
        properties_find_of_lock(x, true);
    }
    for (int i = 0; i < LOCK_SEARCHES && fine; i++) {
        lock_search *l = &x->of_lock[i];
        if ((l->judge || l->follows) && x->about == &x->first &&
            explore_verdict_of(x) != EXPLORE_VIOLATED && x->result.end != SEARCH_INTERRUPTED) {
            fine = search_lock(x, l, error);
        }
    }
    return fine;
}

const char *explore_limit_of(const exploration *x, search_end end)
{
    return end == SEARCH_MEMORY && x->has_little_memory
               ? "the memory that this process may have is nearly used up"
               : search_limit(end);
}

/* Names a variable without which the search could have come to its end, or why it was slow. */
static void explain_limit(exploration *x)
{
    const char *limit = explore_limit_of(x, x->result.end);
    char *counter =
        limit && x->options.processes ? process_steps_counter(x->options.processes) : NULL;
    if (counter == NULL && x->result.end == SEARCH_TIMEOUT && x->options.processes) {
        counter = process_steps_slow_socket(x->options.processes);
    }
    if (counter) {
        x->limit = g_strdup_printf("%s: %s", limit, counter);
    } else if (x->has_little_memory) {
        x->limit = g_strdup(limit);
    }
    g_free(counter);
}

bool explore_run(exploration *x, GError **error)
{
    x->options.clients = x->clients;
    x->options.end_at = x->time > 0 ? g_get_monotonic_time() + x->time / 1000 : 0;
    x->about = &x->first;
    crashes_catch(x->options.interrupted, 0);
    module_watch_begin(x->scenario, 0);
    /* If all else may be violated, the first search can take long and find nothing. */
    bool is_last = x->options.may_overlap && x->options.may_wait;
    if ((is_last && !search_locks(x, error)) ||
        (x->about == &x->first && !explore_first(x, error)) ||
        (!is_last && !search_locks(x, error))) {
        return false;
    }
    for (int i = 0; i < LOCK_SEARCHES; i++) { /* only these kinds depend on the property */
        x->result.omissions |=
            x->of_lock[i].omissions & (OMITS_BRIEF_RIGHT | OMITS_OWN_MARKS | OMITS_OWN_TOKEN);
    }
    const char *reason = explore_process_error(x);
    explain_limit(x);
    scenario_check_memory(x->scenario);
    return reason ? explore_refuse(x->scenario, error, "processes", reason)
                  : explore_check_functions(x->scenario, error);
}

void explore_clear(exploration *x)
{
    client_programs_clear(x->clients, SEARCH_NODES_MAX);
    search_clear(&x->result);
    g_clear_pointer(&x->options.judge, judge_free);
    for (int i = 0; i < LOCK_SEARCHES; i++) {
        g_clear_pointer(&x->of_lock[i].judge, judge_free);
    }
    g_clear_pointer(&x->expected, g_ptr_array_unref);
    g_clear_pointer(&x->inapplicable, g_ptr_array_unref);
    g_clear_pointer(&x->limit, g_free);
    g_clear_pointer(&x->beyond_limit, g_free);
    g_clear_pointer(&x->unaccepted, g_free);
    g_clear_pointer(&x->ignored, g_free);
    g_clear_pointer(&x->case_seeds, g_free);
    g_clear_pointer(&x->case_in_run, g_free);
    g_clear_pointer(&x->case_steps, g_free);
    if (x->error_steps) {
        g_string_free(x->error_steps, TRUE);
    }
    g_clear_pointer(&x->tested, g_ptr_array_unref);
    sharing_clear(x);
    world_free(x->world);
    g_clear_pointer(&x->bounds, g_array_unref);
    g_clear_pointer(&x->lost_links, g_array_unref);
}

bool explore_is_selective(const exploration *x)
{
    bool is = false;
    for (uint32_t i = 0; i < x->config.stack_size; i++) {
        is |= x->config.stack[i].algorithm->accepts != NULL;
    }
    return is;
}

bool explore_violation(const exploration *x, violation *v)
{
    return violation_of(&x->result, &x->config, x->client_kind, v);
}

const char *explore_violated(const exploration *x)
{
    violation v;
    return explore_violation(x, &v) ? v.property : NULL;
}

const char *search_limit(search_end end)
{
    switch (end) {
    case SEARCH_LIMIT:
        return "the limit of --states is reached";
    case SEARCH_MEMORY:
        return "the limit of --memory is reached";
    case SEARCH_TIMEOUT:
        return "the limit of --time is reached";
    case SEARCH_FLOOD:
        return "over 1000 messages are sent in one step, or are on the way between two nodes";
    case SEARCH_INTERRUPTED:
        return "the search was interrupted";
    case SEARCH_COUNTS:
        return "a process has not come back to where it was, and only --states lets the search go "
               "on";
    default:
        return NULL;
    }
}

const char *explore_limit(const exploration *x)
{
    return x->limit ? x->limit : search_limit(x->result.end);
}

explore_verdict explore_verdict_of(const exploration *x)
{
    bool is_complete = x->result.end == SEARCH_COMPLETE;
    bool is_cut = false;
    for (int i = 0; i < LOCK_SEARCHES && is_complete; i++) {
        is_cut |= x->of_lock[i].extent.end != SEARCH_COMPLETE;
    }
    char *hidden = is_complete ? hidden_race(x) : NULL;
    is_cut |= hidden != NULL;
    g_free(hidden);
    return x->doubt[0] != '\0' || is_cut || explore_limit(x) ||
                   (is_complete && properties_are_left_out(x))
               ? EXPLORE_UNKNOWN
           : is_complete ? EXPLORE_HOLDS
                         : EXPLORE_VIOLATED;
}
