#include "explore/search.h"

#include "explore/answers.h"
#include "explore/instants.h"
#include "explore/judge.h"
#include "explore/numbers.h"
#include "explore/sequels.h"
#include "explore/state_checks.h"
#include "explore/step_relay.h"
#include "explore/successors.h"
#include "script/scenario.h"

/* A property that is false in a state, but can become true. */
typedef struct unmet {
    const property *property;
    uint32_t next; /* the number of another one of the same state; 0: none */
    bool fails;    /* its function fails instead; `words` are the error */
    char words[];  /* judge_words() */
} unmet;

typedef struct search {
    const search_options *options;
    world *world;
    successors steps;
    found_states found;
    step_relay *relay;
    uint32_t n;
    uint32_t first[SEARCH_NODES_MAX]; /* the nodes before they start */
    uint64_t depth;
    uint32_t started;   /* nodes, in the states of this depth */
    uint32_t begun;     /* states that are not counted, because some nodes have not started */
    uint32_t starts;    /* states in which all nodes have just started */
    GArray *cases;      /* uint32_t: the first state in which each case was seen; 0: none */
    search_end stopped; /* from outside; SEARCH_COMPLETE: not */
    search_end cut;     /* the same for a limit that is reached within a state */
    recent_steps *recent;
    bool judges_endless; /* it notes all steps, so runs that never end can be judged */
    bool is_spoilt;      /* a handler has failed in a run that was only tried, see sequels.h */
    bool has_end;        /* some run has ended */
    bool stops_clients;  /* see search_result */
    numbers *unmets;     /* of `unmet` */
    GArray *unmet_in;    /* uint32_t, by state: one of these numbers; 0: none */
    GArray *doubts;      /* uint16_t, by state: doubts_in_state() */
} search;

/* ----------------------------------------------------------------------------------- the states */

static void load_nodes(search *x)
{
    for (uint32_t i = 0; i < x->n; i++) {
        node_steps_load(x->steps.nodes, x->steps.row.numbers[i]);
    }
}

static void look_for_cases(search *x, uint32_t state)
{
    const search_options *o = x->options;
    load_nodes(x);
    for (uint32_t i = 0; i < o->cases; i++) {
        uint32_t *seen = &g_array_index(x->cases, uint32_t, i);
        if (*seen == 0 && o->is_case(o->context, x->world, i)) {
            *seen = state;
        }
    }
}

/* A property has read something that the search has not remembered, so its verdicts are wrong. */
static bool must_begin_again(const search *x)
{
    const process_steps *p = x->options->processes;
    return x->is_spoilt || (x->options->judge && judge_lacks_operations(x->options->judge)) ||
           (p && process_steps_must_begin_again(p));
}

static search_end check_invariants(search *x)
{
    if (!judge_has_invariants(x->options->judge)) {
        return SEARCH_COMPLETE;
    }
    load_nodes(x);
    x->steps.violated =
        judge_invariants(x->options->judge, x->steps.row.numbers[row_past(&x->steps.row)]);
    return x->steps.violated ? SEARCH_JUDGED : SEARCH_COMPLETE;
}

/* Is a property of the past violated in a run to this state? */
static search_end judge_run(search *x, bool is_end)
{
    property_judge *j = x->options->judge;
    uint32_t number = x->steps.row.numbers[row_past(&x->steps.row)];
    if (j && judge_needs_nodes(j, number, is_end)) {
        load_nodes(x);
        x->steps.violated = judge_state(j, number, is_end);
    }
    if (j && is_end) {
        judge_note_end(j, number);
    }
    return must_begin_again(x) ? SEARCH_AGAIN : x->steps.violated ? SEARCH_JUDGED : SEARCH_COMPLETE;
}

/* The same if the run goes on. Only an end can violate a property that can become true again. If
 * that needs a write, the end of the clients is enough: timers may go on for ever. */
static search_end judge_run_so_far(search *x, uint32_t state)
{
    property_judge *j = x->options->judge;
    search_end end;
    while ((end = judge_run(x, false)) == SEARCH_JUDGED && judge_can_pass(j, x->steps.violated)) {
        const sequel_result sequel = sequels_follow(&x->steps, state);
        const char *text;
        int64_t need;
        if (must_begin_again(x) || sequel == SEQUEL_STAYS_FALSE) {
            return must_begin_again(x) ? SEARCH_AGAIN : SEARCH_JUDGED;
        }
        if (sequel != SEQUEL_HAS_PROBLEM) {
            judge_note_early(j, g_steal_pointer(&x->steps.violated), EARLY_PASSES);
        } else if (node_steps_problem(x->steps.nodes, &need, &text) == STEP_FAILED) {
            judge_note_early(j, x->steps.violated, EARLY_STAYS);
            x->is_spoilt = true;
        } else {
            return SEARCH_PROBLEM;
        }
    }
    const uint32_t *row = x->steps.row.numbers, number = row[row_past(&x->steps.row)];
    if (end == SEARCH_COMPLETE && judge_needs_write(j, number) &&
        state_clients_have_ended(x->options, x->steps.nodes, row, x->n)) {
        x->steps.violated = judge_without_clients(j, number);
        return x->steps.violated ? SEARCH_JUDGED : SEARCH_COMPLETE;
    }
    return end;
}

/* The steps of the block from `first` on are those of this state. Beyond the bound, the search
 * cannot see whether a write follows. */
static void note_left_out(search *x, uint32_t first)
{
    const step_block *b = x->steps.block;
    const uint32_t number = x->steps.row.numbers[row_past(&x->steps.row)];
    const bool needs_write = judge_needs_write(x->options->judge, number);
    for (uint32_t i = first; needs_write && i < b->step_count; i++) {
        if (b->steps[i].fingerprint == 0) {
            judge_note_bound(x->options->judge, number);
        }
    }
}

/* Must the step happen before time passes, if it is possible? A message can also come later, unless
 * its latency is fixed. */
static bool is_due(const search *x, const origin *o)
{
    if (o->is_optional || (o->fate != FATE_ARRIVES && o->fate != FATE_FIRST)) {
        return false;
    }
    if (o->input >= INPUT_BOOT) { /* no message */
        return true;
    }
    const interval latency = x->options->latency[o->from * x->n + o->node].all;
    return latency.min == latency.max;
}

/* The same steps. Time stops if it cannot pass, and all that is due is a timer that changes
 * nothing. */
static void note_stopped_time(search *x, uint32_t first)
{
    const step_block *b = x->steps.block;
    bool repeats = false, goes_on = x->options->times.tick == 0;
    for (uint32_t i = first; !goes_on && i < b->step_count; i++) {
        const found_step *s = &b->steps[i];
        const bool stays = s->fingerprint == x->steps.row.before;
        repeats |= stays && input_is_timer(s->origin.input);
        goes_on = input_is_time(s->origin.input) || (!stays && is_due(x, &s->origin));
    }
    if (repeats && !goes_on) {
        node_steps_omit(x->steps.nodes, OMITS_STOPPED_TIME);
    }
}

/* Notes the properties that would be violated if nothing else happened. Returns true if one can be
 * false on a cycle through this state. The past stays the same on a cycle, but the nodes do not. */
static bool note_unmet(search *x, uint32_t state)
{
    property_judge *j = x->options->judge;
    uint32_t number = x->steps.row.numbers[row_past(&x->steps.row)];
    if (!x->judges_endless || j == NULL || !judge_needs_nodes(j, number, true)) {
        return false;
    }
    load_nodes(x);
    uint32_t list = 0;
    bool fails;
    for (const property *p = NULL; (p = judge_possible_end(j, number, p, &fails));) {
        size_t size = sizeof(unmet) + strlen(judge_words(j)) + 1;
        unmet *u = g_malloc0(size);
        u->property = p;
        u->next = list;
        u->fails = fails;
        strcpy(u->words, judge_words(j));
        list = numbers_of(x->unmets, u, (uint32_t)size);
        g_free(u);
    }
    g_array_set_size(x->unmet_in, state + 1);
    g_array_index(x->unmet_in, uint32_t, state) = list;
    return judge_needs_nodes(j, number, true);
}

/* Waits that cost a verdict if they never end: a bit for each doubtful server or, without
 * processes, one for judge_lacks_holder(). Without `may_wait`, the latter is a violation. */
static uint16_t doubts_in_state(search *x)
{
    const search_options *o = x->options;
    const uint32_t *row = x->steps.row.numbers;
    return o->processes ? state_doubtful_servers(o, x->steps.nodes, row, x->n)
                        : o->may_wait && judge_lacks_holder(o->judge, row[row_past(&x->steps.row)]);
}

/* After note_unmet(). */
static bool has_doubt(search *x, uint32_t state)
{
    const uint16_t doubts = x->judges_endless ? doubts_in_state(x) : 0;
    if (doubts != 0) {
        g_array_set_size(x->doubts, state + 1);
        g_array_index(x->doubts, uint16_t, state) = doubts;
    }
    return doubts != 0;
}

/* Lets WAITING_PROPERTY mean that a state has one of these doubts. False: that is never so. */
static bool select_doubts(search *x, uint32_t doubts)
{
    bool is_ever = false;
    for (uint32_t state = 1; state < MAX(x->doubts->len, x->unmet_in->len); state++) {
        bool is = state < x->doubts->len && (g_array_index(x->doubts, uint16_t, state) & doubts);
        starvation_set_property(x->found.starvation, state, is);
        is_ever |= is;
    }
    return is_ever;
}

/* No cycle violates a property. Is there one in which a doubt stays? */
static void find_lasting_doubt(search *x)
{
    const process_steps *p = x->options->processes;
    GArray *cycle = g_array_new(FALSE, FALSE, sizeof(origin));
    bool stays = false;
    for (uint32_t i = 0, unused; i < (p ? process_steps_count(p) : 1) && !stays; i++) {
        stays = select_doubts(x, 1u << i) && starvation_find(x->found.starvation, &unused, cycle);
    }
    if (stays && p) {
        node_steps_omit(x->steps.nodes, OMITS_FURTHER_CLIENTS);
    } else if (stays) {
        judge_note_lack_of_holder(x->options->judge);
    }
    g_array_free(cycle, TRUE);
}

/* NULL: the property is not false in this state. */
static const unmet *find_unmet(const search *x, uint32_t state, const property *p)
{
    for (uint32_t size, number = g_array_index(x->unmet_in, uint32_t, state); number > 0;) {
        const unmet *u = numbers_bytes(x->unmets, number, &size);
        if (u->property == p) {
            return u;
        }
        number = u->next;
    }
    return NULL;
}

/* Lets WAITING_PROPERTY mean that the property is false. Returns false if it never is. */
static bool select_property(search *x, const property *p)
{
    bool is_ever_false = false;
    for (uint32_t state = 1; state < x->unmet_in->len; state++) {
        const unmet *u = find_unmet(x, state, p);
        starvation_set_property(x->found.starvation, state, u && !u->fails);
        is_ever_false |= u && !u->fails;
    }
    return is_ever_false;
}

/* The property in a state in which a run can be judged; NULL: it is true in all of them. */
static const unmet *find_final(const search *x, const bool *is_final, const property *p)
{
    const unmet *u = NULL;
    for (uint32_t state = 1; state < x->unmet_in->len && u == NULL; state++) {
        u = is_final[state] ? find_unmet(x, state, p) : NULL;
    }
    return u;
}

/* Does the cycle have a request that stops at `duration` in a run, but never in the search? */
static bool needs_duration(const search *x, const GArray *cycle)
{
    bool needs = false;
    for (guint i = 0; i < cycle->len; i++) {
        const origin *o = &g_array_index(cycle, origin, i);
        const uint32_t index = input_action(o->input);
        needs |= index != UINT32_MAX && !origin_can_stop(o, x->options->clients) &&
                 client_is_endless_request(&x->options->clients[o->node], index);
    }
    return needs;
}

/* As starvation_find(), for one property. A property() is for the end of a run. So it may stay
 * false while clients go on, if it becomes true after they stop. */
static uint32_t find_cycle_of(search *x, const property *p, const bool *is_final, uint32_t *starved,
                              GArray *cycle)
{
    const bool is_own = scenario_owns(p);
    if ((is_own && !find_final(x, is_final, p)) || !select_property(x, p)) {
        return 0;
    }
    uint32_t found = starvation_find(x->found.starvation, starved, cycle);
    if (is_own && *starved == WAITING_PROPERTY && needs_duration(x, cycle)) {
        judge_leave_out(x->options->judge, p,
                        "it can stay false while the clients go on, and they do not stop in this "
                        "search; use --entries");
        g_array_set_size(cycle, 0);
        return 0;
    }
    return found;
}

/* No property stays false. But one that is not true where a run can be judged does not hold. */
static void leave_out_unmet(search *x, const bool *is_final)
{
    property_judge *j = x->options->judge;
    for (uint32_t i = 0; is_final && i < judge_count(j); i++) {
        const char *reason;
        const property *p = judge_property(j, i, &reason);
        const unmet *u = find_final(x, is_final, p);
        if (u && u->fails) {
            char *words = g_strconcat("its function fails where a run can stop: ", u->words, NULL);
            judge_leave_out(j, p, words);
            g_free(words);
        } else if (u) {
            judge_leave_out(j, p,
                            "it can be true and false in turn for ever, so its verdict depends on "
                            "when a run stops");
        }
    }
}

/* A run that never ends, see starvation_find(). */
typedef struct endless_run {
    uint32_t state, starved; /* state 0: there is none */
    GArray *cycle;
    const property *property; /* that was selected for its search; NULL: none */
    bool postpones_timer, needs_draws;
} endless_run;

static bool wants_other_run(const endless_run *best)
{
    return best->state == 0 || best->needs_draws;
}

/* Replaces `best` if it finds a better run. `p`: NULL if only clients that wait count. */
static void find_better_run(search *x, const property *p, const bool *is_final, endless_run *best)
{
    starvation *s = x->found.starvation;
    endless_run run = {.cycle = g_array_new(FALSE, FALSE, sizeof(origin)), .property = p};
    run.state = p ? find_cycle_of(x, p, is_final, &run.starved, run.cycle)
                  : starvation_find(s, &run.starved, run.cycle);
    run.postpones_timer = starvation_postpones_timer(s);
    run.needs_draws = starvation_needs_draws(s);
    GArray *found = run.cycle;
    if (run.state != 0 && (best->state == 0 || !run.needs_draws)) {
        run.cycle = g_array_set_size(best->cycle, 0);
        g_array_append_vals(run.cycle, found->data, found->len);
        *best = run;
    }
    g_array_free(found, TRUE);
}

/* If properties are false in turn, none of them stays false, so each has its own search. Then only
 * clients that wait count, before and after the requests stop. `cycle` becomes that of the run. */
static endless_run find_endless_run(search *x, GArray *cycle)
{
    starvation *s = x->found.starvation;
    property_judge *j = x->options->judge;
    bool *is_final = numbers_count(x->unmets) > 0 ? starvation_final_states(s) : NULL;
    endless_run best = {.cycle = cycle};
    for (uint32_t i = 0; is_final && wants_other_run(&best) && i < judge_count(j); i++) {
        const char *reason;
        find_better_run(x, judge_property(j, i, &reason), is_final, &best);
    }
    if (wants_other_run(&best)) {
        select_property(x, NULL);
        find_better_run(x, NULL, NULL, &best);
    }
    if (best.state == 0 && !starvation_is_cut(s)) {
        leave_out_unmet(x, is_final);
    }
    if (wants_other_run(&best) && starvation_stop_requests(s)) {
        find_better_run(x, NULL, NULL, &best);
    }
    g_free(is_final);
    return best;
}

static void explore_state(search *x, uint32_t state, uint16_t waiting)
{
    step_block *b = x->steps.block;
    bool can_end = instant_node(&x->steps) == x->n;
    if (x->options->cases > 0) {
        look_for_cases(x, state);
    }
    b->end =
        state_violation(x->options, x->steps.nodes, x->steps.channels, x->steps.row.numbers, x->n);
    b->end = b->end == SEARCH_COMPLETE ? check_invariants(x) : b->end;
    b->end = b->end == SEARCH_COMPLETE && can_end ? judge_run_so_far(x, state) : b->end;
    b->violating = state;
    if (b->end != SEARCH_COMPLETE) {
        return;
    }
    const uint32_t first_step = b->step_count;
    successors_find(&x->steps, state);
    note_left_out(x, first_step);
    note_stopped_time(x, first_step);
    if (b->end == SEARCH_COMPLETE && node_steps_refuse_accepts(x->steps.nodes)) {
        b->end = SEARCH_PROBLEM;
    }
    /* A waiting client must not depend on further requests, but a property() may. */
    can_end &= waiting != 0 || !x->steps.has_requests;
    if (x->options->processes && process_steps_error(x->options->processes)) {
        b->end = SEARCH_PROBLEM;
    } else if (b->end == SEARCH_COMPLETE && x->options->processes && !x->options->is_persistent &&
               process_steps_are_endless(x->options->processes)) {
        b->end = SEARCH_COUNTS;
    } else if (b->end == SEARCH_COMPLETE && x->steps.events == 0 && can_end) {
        x->has_end = true;
        bool stops = state_processes_left(x->options, x->steps.row.numbers, x->n);
        if (!stops &&
            state_doubtful_servers(x->options, x->steps.nodes, x->steps.row.numbers, x->n)) {
            node_steps_omit(x->steps.nodes, OMITS_FURTHER_CLIENTS);
        }
        b->end = waiting == 0                               ? judge_run(x, true)
                 : stops                                    ? SEARCH_STOPS
                 : x->options->elects & AGREEMENT_ON_LEADER ? SEARCH_DISAGREES
                                                            : SEARCH_WAITS;
        x->stops_clients = b->end == SEARCH_JUDGED && x->steps.can_request;
    }
}

search_end search_outside_end(const search_options *o)
{
    return o->interrupted && *o->interrupted                     ? SEARCH_INTERRUPTED
           : o->end_at > 0 && g_get_monotonic_time() > o->end_at ? SEARCH_TIMEOUT
                                                                 : SEARCH_COMPLETE;
}

static bool is_stopped(void *context)
{
    const search *x = context;
    return search_outside_end(x->options) != SEARCH_COMPLETE;
}

/* One state can have thousands of steps, each of which leads to a new, large node. */
static bool must_stop(void *context)
{
    search *x = context;
    const uint64_t max = x->options->memory;
    if (x->cut == SEARCH_COMPLETE) {
        x->cut = max > 0 && node_steps_memory(x->steps.nodes) > max
                     ? SEARCH_MEMORY
                     : search_outside_end(x->options);
    }
    return x->cut != SEARCH_COMPLETE;
}

/* States are counted between blocks. So a block ends early if its states have very many steps. */
static void explore_block(search *x, step_block *b)
{
    enum { STEPS_MAX = 64 * BLOCK_STATES };
    uint32_t repeated = 0;
    x->steps.block = b;
    node_steps_limit(x->steps.nodes, must_stop, x);
    for (uint32_t i = 0; i < b->count && b->end == SEARCH_COMPLETE; i++) {
        uint32_t state = x->found.first + b->first + i;
        row_load(&x->steps.row, found_states_row(&x->found, b->first + i));
        x->steps.position = i;
        b->repeated[i] = 0;
        b->is_alone[i] = false;
        b->waiting[i] = state_waiting(x->options, x->steps.nodes, x->steps.row.numbers, x->n);
        if (x->started < x->n) {
            successors_start_node(&x->steps, state, x->started);
        } else {
            uint16_t waiting = b->waiting[i];
            bool lasts = instant_node(&x->steps) == x->n;
            b->waiting[i] =
                lasts ? waiting | (uint16_t)(note_unmet(x, state) << WAITING_PROPERTY) : 0;
            b->waiting[i] |= (uint16_t)((lasts && has_doubt(x, state)) << WAITING_PROPERTY);
            explore_state(x, state, waiting);
        }
        if (x->cut != SEARCH_COMPLETE) { /* steps are missing, so the state shows no violation */
            b->end = x->cut;
            b->violating = 0;
            b->is_within = false;
        }
        repeated += b->repeated[i];
        if (b->step_count + repeated > STEPS_MAX) {
            b->count = i + 1;
        }
    }
    node_steps_limit(x->steps.nodes, NULL, NULL);
}

/* Explores the states of a depth. */
static void explore_depth(search *x, uint32_t count)
{
    const search_options *o = x->options;
    search_end end = SEARCH_COMPLETE;
    for (uint32_t i = 0; i < count && end == SEARCH_COMPLETE;) {
        step_block *b = step_relay_next(x->relay);
        if (o->on_progress) {
            o->on_progress(o->progress_context, b->found, x->depth);
        }
        x->stopped = search_outside_end(o);
        end = b->end != SEARCH_COMPLETE ? b->end : x->stopped;
        step_block_begin(b, i, end == SEARCH_COMPLETE ? MIN(count - i, BLOCK_STATES) : 0);
        explore_block(x, b);
        i += b->count;
        end = end != SEARCH_COMPLETE ? end : b->end;
        b->memory = node_steps_memory(x->steps.nodes) + channels_memory(x->steps.channels) +
                    judge_memory(o->judge) + process_steps_memory(o->processes) +
                    numbers_memory(x->unmets) + x->unmet_in->len * sizeof(uint32_t) +
                    x->doubts->len * sizeof(uint16_t);
        step_relay_hand_over(x->relay, b);
    }
    step_relay_wait(x->relay);
}

static bool may_go_on(const search *x)
{
    return x->found.end == SEARCH_COMPLETE && x->stopped == SEARCH_COMPLETE;
}

/* What the processes are before they have done anything. */
static void start_processes(const search *x, uint32_t *row)
{
    process_steps *p = x->options->processes;
    for (uint32_t i = 0; p && i < process_steps_count(p); i++) {
        row[row_processes(&x->steps.row) + i] = process_steps_start(p, i);
    }
}

static void explore_all(search *x)
{
    uint64_t most = x->options->states ? x->options->states : UINT64_MAX;
    uint32_t row[ROW_MAX] = {0};
    memcpy(row, x->first, x->n * sizeof *row);
    start_processes(x, row);
    row[row_faults(&x->steps.row)] = successors_faults(x->options);
    found_states_begin(&x->found, row);
    for (uint64_t depth = 0; x->found.next->len > 0 && may_go_on(x); depth++) {
        uint32_t count = found_states_go_deeper(&x->found);
        x->steps.recent = x->judges_endless ? NULL : x->recent;
        x->recent->depth++;
        if (depth < x->n) { /* nodes that draw numbers can start in very many ways */
            x->begun = x->found.deeper - 1;
            x->found.states_max = x->begun + 1 + (uint32_t)MIN(most, UINT32_MAX - 3 - x->begun);
        } else if (depth == x->n) { /* all nodes have started: the search begins */
            x->starts = count;
            x->found.states_max = x->begun + (uint32_t)MIN(most, UINT32_MAX - 2 - x->begun);
            x->found.steps = 0;
        }
        x->started = (uint32_t)MIN(depth, x->n);
        explore_depth(x, count);
        x->depth = depth >= x->n ? depth - x->n + 1 : 0;
    }
}

static bool is_unexplored(search_end end)
{
    return end == SEARCH_PROBLEM || end == SEARCH_AGAIN || end == SEARCH_FLOOD ||
           end == SEARCH_COUNTS;
}

/* The search has ended within a step. A state of the present depth needs one step less, so a
 * violation there is preferred. After the failure of a module, no further handler can run. */
static void prefer_shorter_run(search *x)
{
    found_states *f = &x->found;
    const property *violated = x->steps.violated;
    step_block *b = g_new0(step_block, 1);
    uint32_t state = f->violating;
    while (state >= f->deeper) {
        state = g_array_index(f->origins, origin, state).state;
    }
    x->steps.block = b;
    x->steps.position = 0;
    x->steps.skips_moments = true;
    node_steps_limit(x->steps.nodes, must_stop, x);
    for (; state < f->deeper && b->end == SEARCH_COMPLETE && !must_stop(x); state++) {
        step_block_begin(b, state - f->first, 1);
        row_load(&x->steps.row, found_states_row(f, state - f->first));
        x->steps.violated = NULL;
        explore_state(x, state,
                      state_waiting(x->options, x->steps.nodes, x->steps.row.numbers, x->n));
        if (b->end == SEARCH_RACES || (b->is_within && b->end != SEARCH_PROBLEM)) {
            b->end = SEARCH_COMPLETE; /* such a run has further steps, too */
        }
    }
    node_steps_limit(x->steps.nodes, NULL, NULL);
    if (b->end != SEARCH_COMPLETE && !is_unexplored(b->end) && x->cut == SEARCH_COMPLETE) {
        f->end = b->end;
        f->violating = b->violating;
    } else {
        x->steps.violated = violated;
        x->stops_clients = false;
    }
    step_block_clear(b);
    g_free(b);
}

/* A step has led to a state that is not deeper. Often that is only a longer way to this state. */
static bool may_repeat(search *x)
{
    const search_options *o = x->options;
    bool changes_messages = o->times.tick > 0 || o->keeps || (o->follows & FOLLOW_TOKENS);
    node_steps_limit(x->steps.nodes, is_stopped, x);
    const bool may = changes_messages || node_steps_may_repeat(x->steps.nodes, x->found.steps);
    node_steps_limit(x->steps.nodes, NULL, NULL);
    return may;
}

/* If some runs may never end: can a client wait for ever in them? Appends the steps that repeat
 * to `cycle`. All steps must be known, so this searches once more if they are not. */
static void judge_endless_runs(search *x, search_result *result, GArray *cycle)
{
    found_states *f = &x->found;
    if (f->starvation == NULL && found_states_can_keep_steps(f)) {
        f->starvation = starvation_new(x->options->clients, x->steps.nodes);
        x->judges_endless = true;
        explore_all(x);
    }
    if (f->starvation && may_go_on(x)) {
        starvation_limit(f->starvation, found_states_close(f), is_stopped, x);
        select_doubts(x, 0);
        const endless_run run = find_endless_run(x, cycle);
        f->violating = run.state;
        result->starved = run.starved;
        result->postpones_timer = run.postpones_timer;
        result->needs_draws = run.needs_draws;
        if (f->violating == 0 && x->doubts->len > 0) {
            find_lasting_doubt(x);
        }
        bool is_unmet = f->violating != 0 && result->starved == WAITING_PROPERTY;
        if (is_unmet) {
            const unmet *u = find_unmet(x, f->violating, run.property);
            x->steps.violated = u->property;
            result->reason = u->words[0] ? g_strdup(u->words) : NULL;
        }
        f->end = f->violating == 0                          ? SEARCH_COMPLETE
                 : is_unmet                                 ? SEARCH_JUDGED
                 : x->options->processes                    ? SEARCH_ENDLESS
                 : x->options->elects & AGREEMENT_ON_LEADER ? SEARCH_NEVER_AGREES
                                                            : SEARCH_STARVES;
        result->may_repeat = f->violating == 0 && starvation_is_cut(f->starvation);
    }
    x->stopped = SEARCH_COMPLETE; /* the first search was complete */
}

/* Without those in which the nodes start or time passes. */
static uint32_t steps_to(const search *x, uint32_t state)
{
    const GArray *origins = x->found.origins;
    uint32_t steps = 0;
    for (; state > 1; state = g_array_index(origins, origin, state).state) {
        const origin *o = &g_array_index(origins, origin, state);
        steps += (o->input != INPUT_BOOT || o->fate >= FATE_CRASH) && !input_is_time(o->input);
    }
    return steps;
}

/* --------------------------------------------------------------------------------------- public */

static void prepare(search *x, uint32_t component)
{
    const search_options *o = x->options;
    successors *s = &x->steps;
    g_assert(x->n <= SEARCH_NODES_MAX);
    s->options = o;
    s->shown = g_array_new(FALSE, FALSE, sizeof(uint32_t));
    s->after_two = g_array_new(FALSE, FALSE, sizeof(uint64_t));
    s->row.n = x->n;
    s->row.size = row_size(x->n, o->processes ? process_steps_count(o->processes) : 0);
    if (o->judge) {
        judge_begin(o->judge, x->world);
    }
    if (o->processes) {
        process_steps_begin(o->processes, o->promises & RACE_FREE);
    }
    if (o->crashes > 0) {
        steps_add_disks(x->world);
    }
    s->nodes = node_steps_new(x->world, component, o->clients, &o->times, o->judge);
    s->channels = channels_new(s->nodes, o->fifo, o->keeps, o->times.tick > 0);
    node_steps_bound(s->nodes, o->bounds, o->bound_count);
    node_steps_hide_senders(s->nodes, o->is_anonymous);
    if (o->restarts > 0) {
        node_steps_allow_restarts(s->nodes);
    }
    if (o->follows) {
        node_steps_follow(s->nodes, o->follows);
    }
    if (o->sees_nodes) {
        node_steps_show(s->nodes);
    }
    node_steps_serve(s->nodes, o->processes);
    node_steps_watch_leaders(s->nodes, o->elects ? o->election : STACK_MAX);
    found_states_init(&x->found, s->row.size);
    x->found.memory_max = o->memory ? o->memory : UINT64_MAX;
    x->relay = step_relay_new(&x->found, o->jobs > 1);
    if (o->times.tick > 0) { /* some run nearly always returns to an earlier state */
        x->found.starvation = starvation_new(o->clients, s->nodes);
        x->judges_endless = true;
    }
    g_array_set_size(x->cases, o->cases);
    for (uint32_t i = 0; i < x->n; i++) {
        x->first[i] = node_steps_start(s->nodes, i);
    }
}

/* Has a step that is no fault, and in which no time passes, led to a state after the start? */
static bool has_event(const search *x)
{
    bool has = false;
    for (guint i = x->begun + x->starts + 1; i < x->found.origins->len && !has; i++) {
        const origin *o = &g_array_index(x->found.origins, origin, i);
        has = (o->fate == FATE_ARRIVES || o->fate == FATE_FIRST) && !input_is_time(o->input) &&
              o->input != INPUT_CRASH && o->input != INPUT_RESTART && o->input != INPUT_PAUSE &&
              o->input != INPUT_RESUME;
    }
    return has;
}

enum { LONG_RUN = 100 }; /* steps; a search that gets this deep can be endless */

static bool mostly_waits(const found_states *f)
{
    uint64_t waits = 0, events = 0;
    for (uint32_t state = found_states_count(f); state > 1;) {
        const origin *o = &g_array_index(f->origins, origin, state);
        *(input_is_time(o->input) ? &waits : &events) += 1;
        state = o->state;
    }
    return waits >= LONG_RUN && waits >= 9 * events;
}

static bool own_messages_wait(const search *x)
{
    const found_states *f = &x->found;
    const uint32_t rows = f->now->len / f->row_size;
    bool waits = x->depth >= LONG_RUN && rows > 0;
    for (uint32_t i = 0; i < rows && waits; i++) {
        waits = false;
        for (uint32_t node = 0; node < x->steps.row.n; node++) {
            waits |= node_steps_view(x->steps.nodes, found_states_row(f, i)[node])->has_own;
        }
    }
    return waits;
}

static bool has_crowded_link(const search *x)
{
    enum { CROWDED = 4 }; /* messages */
    const found_states *f = &x->found;
    const uint32_t rows = f->now->len / f->row_size;
    bool has = false;
    for (uint32_t i = 0; i < rows && !has && x->options->in_flight == 0; i++) {
        for (uint32_t k = x->steps.row.n; k < row_processes(&x->steps.row); k++) {
            has |= channels_count(x->steps.channels, found_states_row(f, i)[k]) >= CROWDED;
        }
    }
    return has;
}

static void count(const search *x, search_result *result)
{
    const found_states *f = &x->found;
    result->may_repeat = f->may_repeat;
    result->is_bounded = f->is_bounded;
    result->is_idle = f->is_bounded && !has_event(x);
    result->own_messages_wait = own_messages_wait(x);
    result->has_crowded_link = has_crowded_link(x);
    result->mostly_waits = mostly_waits(f);
    result->states = found_states_count(f) - x->begun;
    result->transitions = f->steps;
    result->starts = x->starts;
    result->depth = x->depth;
    result->seen = x->depth > 1 ? x->depth - 2 : 0;
}

/* Those omissions of the steps that matter in this search. */
static uint32_t omissions_of(const search *x)
{
    const search_options *o = x->options;
    const uint32_t of_own =
        OMITS_OWN_BETWEEN | OMITS_OWN_REQUEST | OMITS_OWN_CLIENT | OMITS_OWN_DELAY;
    uint32_t all = node_steps_omissions(x->steps.nodes), needless = 0;
    if ((all & of_own) && (o->own_first || o->processes)) {
        all = (all & ~of_own) | OMITS_OWN_LAST; /* it includes them */
    }
    needless |= o->sees_nodes ? OMITS_OWN_CLIENT | OMITS_OWN_ORDER | OMITS_OWN_REACTION : 0;
    needless |= x->judges_endless && x->found.may_repeat
                    ? 0
                    : OMITS_LEADER_CYCLE | OMITS_OWN_CYCLE | OMITS_OVERTAKING_CYCLE;
    needless |= o->elects & AGREEMENT_ON_LEADER ? 0 : OMITS_LEADER_CYCLE;
    needless |= o->elects & ONE_LEADER_PER_TERM ? 0 : OMITS_OLD_TERMS;
    needless |= o->restarts > 0 || world_has_synced(x->world) ? 0 : OMITS_NO_DISK;
    return all & ~needless;
}

/* After the omissions are known. */
static void tell_cases(search *x, const story_source *source, search_result *result)
{
    const bool begins_again = result->end == SEARCH_PROBLEM || result->end == SEARCH_AGAIN;
    result->cases = x->cases;
    result->case_runs = g_new0(search_result, x->cases->len);
    for (guint i = 0; i < x->cases->len; i++) {
        uint32_t *seen = &g_array_index(x->cases, uint32_t, i);
        search_result *run = &result->case_runs[i];
        if (*seen != 0 && !begins_again) {
            *run = (search_result){.omissions = result->omissions,
                                   .readers_in_c = result->readers_in_c,
                                   .is_partial = result->is_partial};
            story_tell(source, *seen, NULL, run);
        }
        *seen = *seen ? 1 + steps_to(x, *seen) : 0;
    }
}

static void finish(search *x, const GArray *cycle, search_result *result)
{
    node_steps *nodes = x->steps.nodes;
    const found_states *f = &x->found;
    const story_source source = {nodes, x->n, x->first, f->origins, x->options};
    const char *text;
    result->has_extra_grants = node_steps_have_extra_grants(nodes);
    result->problem = node_steps_problem(nodes, &result->need, &text);
    g_strlcpy(result->text, text, sizeof result->text);
    result->failure_doubt = node_steps_failure_doubt(nodes);
    result->property = x->steps.violated;
    result->stops_clients = x->stops_clients;
    result->end = must_begin_again(x)                                          ? SEARCH_AGAIN
                  : f->end == SEARCH_PROBLEM && result->problem == STEP_FAILED ? SEARCH_FAILED
                  : f->end != SEARCH_COMPLETE                                  ? f->end
                                                                               : x->stopped;
    if (f->violating && !is_unexplored(result->end)) {
        story_tell(&source, f->violating, cycle, result);
    }
    result->omissions = omissions_of(x);
    result->uncertain_answer = node_steps_uncertain_answer(x->steps.nodes);
    result->without_link = node_steps_without_link(nodes);
    result->used = node_steps_used(nodes);
    result->readers_in_c = node_steps_readers_in_c(nodes);
    result->is_sampled = node_steps_are_sampled(nodes);
    result->is_partial = node_steps_are_partial(nodes);
    result->large_draw = node_steps_large_draw(nodes);
    result->drawn_timer = node_steps_drawn_timer(nodes);
    tell_cases(x, &source, result);
}

void search_run(world *w, uint32_t component, const search_options *o, search_result *result)
{
    search *x = g_new0(search, 1);
    GArray *cycle = g_array_new(FALSE, FALSE, sizeof(origin));
    *x = (search){.options = o,
                  .recent = g_new0(recent_steps, 1),
                  .unmets = numbers_new(),
                  .unmet_in = g_array_new(FALSE, TRUE, sizeof(uint32_t)),
                  .doubts = g_array_new(FALSE, TRUE, sizeof(uint16_t)),
                  .world = w,
                  .n = world_nodes(w),
                  .cases = g_array_new(FALSE, TRUE, sizeof(uint32_t))};
    *result = (search_result){0};
    prepare(x, component);
    explore_all(x);
    count(x, result);
    if ((x->found.end == SEARCH_JUDGED || x->found.end == SEARCH_TWO_LEADERS ||
         x->found.end == SEARCH_OVERLAP) &&
        x->found.violating >= x->found.deeper && x->started == x->n) {
        prefer_shorter_run(x);
    }
    result->may_repeat = result->may_repeat && (!may_go_on(x) || may_repeat(x));
    if (may_go_on(x) && result->may_repeat) {
        judge_endless_runs(x, result, cycle);
    }
    finish(x, cycle, result);
    result->has_no_end = result->end == SEARCH_COMPLETE && result->is_bounded && !x->has_end;
    if (result->has_no_end) {
        judge_leave_out_final(o->judge);
    }
    step_relay_free(x->relay);
    world_remove_drivers(w); /* the caller keeps the world, and its driver is freed next */
    node_steps_free(x->steps.nodes);
    channels_free(x->steps.channels);
    found_states_clear(&x->found);
    g_array_free(x->steps.shown, TRUE);
    g_array_free(x->steps.after_two, TRUE);
    g_array_free(cycle, TRUE);
    numbers_free(x->unmets);
    g_array_free(x->unmet_in, TRUE);
    g_array_free(x->doubts, TRUE);
    g_free(x->recent);
    g_free(x);
}

void search_clear(search_result *result)
{
    g_clear_pointer(&result->steps, g_array_unref);
    g_clear_pointer(&result->messages, g_array_unref);
    g_clear_pointer(&result->bodies, g_byte_array_unref);
    g_clear_pointer(&result->timers, g_array_unref);
    g_clear_pointer(&result->answers, answers_free);
    for (guint i = 0; result->case_runs && i < result->cases->len; i++) {
        search_clear(&result->case_runs[i]);
    }
    g_clear_pointer(&result->case_runs, g_free);
    g_clear_pointer(&result->cases, g_array_unref);
    g_clear_pointer(&result->reason, g_free);
}
