#include "explore/starvation.h"

#include "base/map.h"
#include "explore/array_room.h"
#include "explore/fair_cycle.h"

/* Numbers of actions, see fair_cycle.h. That time passes is one action, however much it is. */
enum { ACTION_TIME = ACTION_OPTIONAL + 1, ACTION_FIRST };

typedef struct noted_step {
    origin origin;      /* without its state */
    uint32_t durations; /* see node_result */
} noted_step;

struct starvation {
    const client_program *clients;
    const node_steps *nodes; /* only used after the search: another thread changes it */
    GArray *first;           /* uint64_t, by state: see state_graph */
    GArray *waiting;         /* uint16_t, by state */
    GArray *edges;           /* graph_edge */
    GArray *taken;           /* uint32_t: the step of each edge, as an index in `steps` */
    GArray *steps; /* noted_step; the action of a step is that of the first one with its origin */
    map numbers;   /* origin -> this first index + 1 */
    map arming;    /* this index and durations -> index in `steps` + 1 */
    GArray *messages;     /* uint32_t, by action: see state_graph */
    bool arms_timers;     /* some step has durations */
    bool postpones_timer; /* the last cycle does */
    bool needs_draws;     /* see starvation_needs_draws() */
    uint64_t spare;       /* see starvation_limit() */
    bool (*must_stop)(void *context);
    void *stop_context;
    bool is_cut;
};

starvation *starvation_new(const client_program *clients, const node_steps *nodes)
{
    starvation *s = g_new0(starvation, 1);
    *s = (starvation){.clients = clients,
                      .nodes = nodes,
                      .spare = UINT64_MAX,
                      .messages = g_array_new(FALSE, TRUE, sizeof(uint32_t)),
                      .first = g_array_new(FALSE, FALSE, sizeof(uint64_t)),
                      .waiting = g_array_new(FALSE, FALSE, sizeof(uint16_t)),
                      .edges = g_array_new(FALSE, FALSE, sizeof(graph_edge)),
                      .taken = g_array_new(FALSE, FALSE, sizeof(uint32_t)),
                      .steps = g_array_new(FALSE, FALSE, sizeof(noted_step))};
    map_init(&s->arming, sizeof(uint64_t));
    map_init(&s->numbers, sizeof(uint64_t));
    starvation_make_room(s, 1, 0);
    starvation_begin_state(s, 0); /* there is no state 0 */
    return s;
}

void starvation_free(starvation *s)
{
    if (s) {
        g_array_free(s->first, TRUE);
        g_array_free(s->waiting, TRUE);
        g_array_free(s->edges, TRUE);
        g_array_free(s->taken, TRUE);
        g_array_free(s->steps, TRUE);
        g_array_free(s->messages, TRUE);
        map_clear(&s->numbers);
        map_clear(&s->arming);
        g_free(s);
    }
}

void starvation_make_room(starvation *s, uint32_t states, uint32_t steps)
{
    array_make_room(s->first, states);
    array_make_room(s->waiting, states);
    array_make_room(s->edges, steps);
    array_make_room(s->taken, steps);
}

void starvation_begin_state(starvation *s, uint16_t waiting)
{
    ARRAY_NEXT(s->first, uint64_t) = s->edges->len;
    ARRAY_NEXT(s->waiting, uint16_t) = waiting;
}

void starvation_set_property(starvation *s, uint32_t state, bool is_false)
{
    uint16_t *waiting = &g_array_index(s->waiting, uint16_t, state);
    *waiting = (uint16_t)((*waiting & ~(1 << WAITING_PROPERTY)) | is_false << WAITING_PROPERTY);
}

static uint64_t key_of(const origin *step, uint32_t choice)
{
    return (uint64_t)choice << 48 | (uint64_t)step->fate << 40 | (uint64_t)step->from << 36 |
           (uint64_t)step->node << 32 | step->input;
}

static const noted_step *noted(const starvation *s, uint32_t index)
{
    return &g_array_index(s->steps, noted_step, index);
}

/* `number`: the entry of a map for this step. */
static uint32_t number_step(starvation *s, uint64_t *number, const origin *step, uint32_t durations)
{
    if (*number == 0) {
        const noted_step new = {*step, durations};
        g_array_append_val(s->steps, new);
        *number = s->steps->len;
    }
    return (uint32_t)*number - 1;
}

void starvation_note_step(starvation *s, const origin *step, uint32_t durations, uint32_t to,
                          bool is_alone)
{
    if (g_array_index(s->waiting, uint16_t, s->waiting->len - 1) != 0) {
        uint32_t number = number_step(s, map_at(&s->numbers, key_of(step, step->choice)), step, 0);
        bool is_optional = step->is_optional && !origin_can_stop(step, s->clients);
        graph_edge e = {to, is_optional                  ? ACTION_OPTIONAL
                            : is_alone                   ? ACTION_ALONE
                            : input_is_time(step->input) ? ACTION_TIME
                                                         : ACTION_FIRST + number};
        if (durations != 0) {
            number = number_step(s, map_at(&s->arming, (uint64_t)number << 32 | durations), step,
                                 durations);
            s->arms_timers = true;
        }
        ARRAY_NEXT(s->edges, graph_edge) = e;
        ARRAY_NEXT(s->taken, uint32_t) = number;
    }
}

static bool is_request(const starvation *s, guint edge)
{
    return origin_can_stop(&noted(s, g_array_index(s->taken, uint32_t, edge))->origin, s->clients);
}

static bool remove_requests(starvation *s)
{
    bool has_requests = false;
    for (guint i = 0; i < s->edges->len; i++) {
        if (is_request(s, i)) {
            g_array_index(s->edges, graph_edge, i) = (graph_edge){0, ACTION_OPTIONAL};
            has_requests = true;
        }
    }
    return has_requests;
}

bool starvation_stop_requests(starvation *s)
{
    const bool has_requests = remove_requests(s);
    for (guint state = 1; has_requests && state < s->waiting->len; state++) {
        starvation_set_property(s, state, false);
    }
    return has_requests;
}

/* If most messages differ, there are nearly as many different steps as edges. */
static uint64_t memory_of_steps(const starvation *s)
{
    return s->steps->len * (sizeof(noted_step) + sizeof(uint32_t) + FAIR_CYCLE_ACTION_BYTES) +
           map_bytes(&s->numbers) + map_bytes(&s->arming);
}

uint64_t starvation_memory(const starvation *s, uint64_t states, uint64_t steps)
{
    states += s ? s->waiting->len : 0;
    steps += s ? s->edges->len : 0;
    return states * (sizeof(uint64_t) + sizeof(uint16_t) + FAIR_CYCLE_BYTES) +
           steps * (sizeof(graph_edge) + sizeof(uint32_t)) + (s ? memory_of_steps(s) : 0);
}

void starvation_limit(starvation *s, uint64_t spare, bool (*must_stop)(void *context),
                      void *context)
{
    s->spare = spare;
    s->must_stop = must_stop;
    s->stop_context = context;
}

bool starvation_is_cut(const starvation *s)
{
    return s->is_cut;
}

static bool must_stop(void *context)
{
    starvation *s = context;
    s->is_cut = s->is_cut || (s->must_stop && s->must_stop(s->stop_context));
    return s->is_cut;
}

static bool arms_anew(const void *context, uint64_t edge, uint32_t action)
{
    const starvation *s = context;
    const noted_step *step = noted(s, g_array_index(s->taken, uint32_t, edge));
    if (step->durations == 0 || action < ACTION_FIRST) {
        return false;
    }
    const origin *expiry = &noted(s, action - ACTION_FIRST)->origin;
    const node_result result = {.durations = step->durations};
    return expiry->node == step->origin.node && input_is_timer(expiry->input) &&
           node_steps_duration(s->nodes, &result, expiry->input - INPUT_TIMER) > 0;
}

/* Each result of a step is an action. A cycle with all of them could have thousands of steps. */
static bool is_further_result(const void *context, uint64_t edge)
{
    enum { RESULTS_IN_CYCLE = 16 };
    const starvation *s = context;
    return noted(s, g_array_index(s->taken, uint32_t, edge))->origin.choice >= RESULTS_IN_CYCLE;
}

/* A message that a node does not accept waits there, and is offered again after each handler. So it
 * cannot miss all moments at which the node accepts it. */
static const uint32_t *messages_of_actions(starvation *s)
{
    g_array_set_size(s->messages, ACTION_FIRST + s->steps->len);
    for (guint i = 0; i < s->steps->len; i++) {
        const origin *step = &noted(s, i)->origin;
        if (step->input < INPUT_BOOT && step->fate == FATE_ARRIVES) {
            const uint64_t *first = map_find(&s->numbers, key_of(step, 0));
            g_array_index(s->messages, uint32_t, ACTION_FIRST + i) = (uint32_t)*first;
        }
    }
    return (const uint32_t *)(const void *)s->messages->data;
}

static state_graph graph_of(starvation *s)
{
    uint64_t end = s->edges->len;
    g_array_append_val(s->first, end);
    return (state_graph){.states = s->waiting->len - 1,
                         .first = (const uint64_t *)(const void *)s->first->data,
                         .edges = (const graph_edge *)(const void *)s->edges->data,
                         .waiting = (const uint16_t *)(const void *)s->waiting->data,
                         .messages =
                             node_steps_are_selective(s->nodes) ? messages_of_actions(s) : NULL,
                         .postpones = s->arms_timers ? arms_anew : NULL,
                         .is_needless = is_further_result,
                         .must_stop = must_stop,
                         .context = s};
}

/* Returns for each state whether a fair run can be there at any late time: it comes back for ever,
 * or no step must follow. */
static bool *late_states(const state_graph *graph)
{
    bool *is_late = fair_cycle_states(graph);
    for (uint32_t state = 1; state <= graph->states; state++) {
        uint64_t edge = graph->first[state];
        while (edge < graph->first[state + 1] && graph->edges[edge].action == ACTION_OPTIONAL) {
            edge++;
        }
        is_late[state] |= edge == graph->first[state + 1];
    }
    return is_late;
}

/* Adds all states that can follow those in the set. */
static void add_following(const state_graph *graph, bool *set, bool skips_optional)
{
    uint32_t *left = g_new(uint32_t, graph->states), count = 0;
    for (uint32_t state = 1; state <= graph->states; state++) {
        if (set[state]) {
            left[count++] = state;
        }
    }
    while (count > 0) {
        const uint32_t state = left[--count];
        for (uint64_t edge = graph->first[state]; edge < graph->first[state + 1]; edge++) {
            const uint32_t to = graph->edges[edge].to;
            const bool is_skipped = skips_optional && graph->edges[edge].action == ACTION_OPTIONAL;
            if (to != 0 && !set[to] && !is_skipped) {
                set[to] = true;
                left[count++] = to;
            }
        }
    }
    g_free(left);
}

bool *starvation_final_states(starvation *s)
{
    const state_graph graph = graph_of(s);
    bool *is_final = late_states(&graph);
    guint count = 0;
    for (guint i = 0; i < s->edges->len; i++) {
        count += is_request(s, i);
    }
    s->is_cut |= count * sizeof(graph_edge) + 2 * sizeof(bool) * graph.states > s->spare;
    if (s->is_cut) {
        return is_final;
    }
    GArray *requests = g_array_sized_new(FALSE, FALSE, sizeof(graph_edge), count);
    for (guint i = 0; i < s->edges->len; i++) {
        if (is_request(s, i)) {
            g_array_append_val(requests, g_array_index(s->edges, graph_edge, i));
        }
    }
    if (requests->len > 0) {
        add_following(&graph, is_final, false);
        remove_requests(s);
        bool *is_late = late_states(&graph);
        for (uint32_t state = 1; state <= graph.states; state++) {
            is_final[state] &= is_late[state];
        }
        g_free(is_late);
    }
    for (guint i = 0, next = 0; next < requests->len; i++) {
        if (is_request(s, i)) {
            g_array_index(s->edges, graph_edge, i) = g_array_index(requests, graph_edge, next++);
        }
    }
    g_array_free(requests, TRUE);
    return is_final;
}

/* Equal for the steps of a state that differ only in their random numbers. */
static uint64_t key_of_edge(const starvation *s, uint64_t edge)
{
    return key_of(&noted(s, g_array_index(s->taken, uint32_t, edge))->origin, 0);
}

static bool needs_draws(const starvation *s, const state_graph *graph, const fair_cycle *cycle)
{
    bool *is_reached = g_new0(bool, (gsize)graph->states + 1), needs = false;
    const uint64_t *edges = (const uint64_t *)(const void *)cycle->edges->data;
    for (uint32_t i = 0, state = cycle->state; i < cycle->edges->len; i++) {
        for (uint64_t e = graph->first[state]; e < graph->first[state + 1]; e++) {
            is_reached[graph->edges[e].to] |= key_of_edge(s, e) == key_of_edge(s, edges[i]);
        }
        state = graph->edges[edges[i]].to;
    }
    for (guint i = 0; i < cycle->edges->len; i++) {
        is_reached[graph->edges[edges[i]].to] = false;
    }
    add_following(graph, is_reached, true);
    for (uint32_t state = 0; state <= graph->states; state++) { /* 0: beyond a bound */
        needs |= is_reached[state] && !(graph->waiting[state] >> cycle->node & 1);
    }
    g_free(is_reached);
    return needs;
}

/* Returns the states with a step to each state, except optional steps. Those of state s begin at
 * first[s], and end before first[s + 1]. `first` has states + 3 zeros. */
static uint32_t *states_before(const state_graph *graph, uint32_t *first)
{
    const uint64_t edges = graph->first[graph->states + 1];
    uint32_t *before = g_new(uint32_t, edges);
    for (uint64_t e = 0; e < edges; e++) {
        first[graph->edges[e].to + 2] += graph->edges[e].action != ACTION_OPTIONAL;
    }
    for (uint32_t state = 1; state <= graph->states + 1; state++) {
        first[state + 1] += first[state];
    }
    for (uint32_t state = 1; state <= graph->states; state++) {
        for (uint64_t e = graph->first[state]; e < graph->first[state + 1]; e++) {
            if (graph->edges[e].action != ACTION_OPTIONAL) {
                before[first[graph->edges[e].to + 1]++] = state;
            }
        }
    }
    return before;
}

/* Bytes that waiting_for_ever() needs in addition to starvation_memory(). */
static uint64_t more_for_waiting(const state_graph *graph)
{
    const uint64_t by_state = 2 * sizeof(uint32_t) + sizeof(uint16_t) - FAIR_CYCLE_BYTES;
    return graph->states * by_state + graph->first[graph->states + 1] * sizeof(uint32_t);
}

/* As `waiting` of the graph, but only the bits that no steps can clear any more. For g_free(). */
static uint16_t *waiting_for_ever(const state_graph *graph)
{
    const gsize size = (gsize)graph->states + 1;
    uint32_t *first = g_new0(uint32_t, size + 2), *before = states_before(graph, first);
    uint32_t *left = g_new(uint32_t, size);
    uint16_t *waiting = g_memdup2(graph->waiting, size * sizeof *waiting);
    for (uint16_t bit = 1; bit != 0; bit = (uint16_t)(bit << 1)) {
        uint32_t count = 0;
        for (uint32_t state = 0; state < size; state++) { /* 0: beyond a bound */
            if (!(waiting[state] & bit)) {
                left[count++] = state;
            }
        }
        while (count > 0) {
            const uint32_t state = left[--count];
            for (uint32_t i = first[state]; i < first[state + 1]; i++) {
                if (waiting[before[i]] & bit) {
                    waiting[before[i]] ^= bit;
                    left[count++] = before[i];
                }
            }
        }
    }
    g_free(first);
    g_free(before);
    g_free(left);
    return waiting;
}

/* If the first cycle needs its random numbers, one after which the waiting cannot end is better. */
static fair_cycle *best_cycle(starvation *s, const state_graph *graph)
{
    fair_cycle *found = fair_cycle_find(graph);
    if (found && more_for_waiting(graph) <= s->spare && needs_draws(s, graph, found)) {
        uint16_t *waiting = waiting_for_ever(graph);
        state_graph trapped = *graph;
        trapped.waiting = waiting;
        fair_cycle *better = fair_cycle_find(&trapped);
        fair_cycle_free(better ? found : NULL);
        found = better ? better : found;
        g_free(waiting);
    }
    s->needs_draws = found && needs_draws(s, graph, found);
    return found;
}

uint32_t starvation_find(starvation *s, uint32_t *node, GArray *cycle)
{
    const state_graph graph = graph_of(s);
    state_graph all_expire = graph;
    all_expire.postpones = NULL;
    fair_cycle *found = best_cycle(s, &all_expire);
    s->postpones_timer = !found && graph.postpones && (found = best_cycle(s, &graph));
    uint32_t state = found ? found->state : 0;
    for (guint i = 0; found && i < found->edges->len; i++) {
        uint64_t edge = g_array_index(found->edges, uint64_t, i);
        uint32_t step = g_array_index(s->taken, uint32_t, edge);
        g_array_append_vals(cycle, &noted(s, step)->origin, 1);
    }
    *node = found ? found->node : 0;
    fair_cycle_free(found);
    return state;
}

bool starvation_postpones_timer(const starvation *s)
{
    return s->postpones_timer;
}

bool starvation_needs_draws(const starvation *s)
{
    return s->needs_draws;
}
