#include "explore/starvation.h"

#include "base/map.h"
#include "explore/array_room.h"
#include "explore/fair_cycle.h"

/* Numbers of actions, see fair_cycle.h. That time passes is one action, however much it is. */
enum { ACTION_TIME = ACTION_OPTIONAL + 1, ACTION_FIRST };

struct starvation {
    const client_program *clients;
    GArray *first;   /* uint64_t, by state: see state_graph */
    GArray *waiting; /* uint16_t, by state */
    GArray *edges;   /* graph_edge */
    GArray *taken;   /* uint32_t: the step of each edge, as an index in `steps` */
    GArray *steps;   /* origin, without their states */
    map numbers;     /* step -> its index in `steps` + 1 */
};

starvation *starvation_new(const client_program *clients)
{
    starvation *s = g_new0(starvation, 1);
    *s = (starvation){.clients = clients,
                      .first = g_array_new(FALSE, FALSE, sizeof(uint64_t)),
                      .waiting = g_array_new(FALSE, FALSE, sizeof(uint16_t)),
                      .edges = g_array_new(FALSE, FALSE, sizeof(graph_edge)),
                      .taken = g_array_new(FALSE, FALSE, sizeof(uint32_t)),
                      .steps = g_array_new(FALSE, FALSE, sizeof(origin))};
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
        map_clear(&s->numbers);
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

static uint32_t number_step(starvation *s, const origin *step)
{
    const uint64_t key = (uint64_t)step->choice << 48 | (uint64_t)step->fate << 40 |
                         (uint64_t)step->from << 36 | (uint64_t)step->node << 32 | step->input;
    uint64_t *number = map_at(&s->numbers, key);
    if (*number == 0) {
        g_array_append_vals(s->steps, step, 1);
        *number = s->steps->len;
    }
    return (uint32_t)*number - 1;
}

void starvation_note_step(starvation *s, const origin *step, uint32_t to, bool is_alone)
{
    if (g_array_index(s->waiting, uint16_t, s->waiting->len - 1) != 0) {
        uint32_t number = number_step(s, step);
        bool is_optional = step->is_optional && !origin_can_stop(step, s->clients);
        graph_edge e = {to, is_optional                  ? ACTION_OPTIONAL
                            : is_alone                   ? ACTION_ALONE
                            : input_is_time(step->input) ? ACTION_TIME
                                                         : ACTION_FIRST + number};
        ARRAY_NEXT(s->edges, graph_edge) = e;
        ARRAY_NEXT(s->taken, uint32_t) = number;
    }
}

static bool is_request(const starvation *s, guint edge)
{
    return origin_can_stop(&g_array_index(s->steps, origin,
                                          g_array_index(s->taken, uint32_t, edge)),
                           s->clients);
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

uint64_t starvation_memory(const starvation *s, uint64_t states, uint64_t steps)
{
    states += s ? s->waiting->len : 0;
    steps += s ? s->edges->len : 0;
    return states * (sizeof(uint64_t) + sizeof(uint16_t) + FAIR_CYCLE_BYTES) +
           steps * (sizeof(graph_edge) + sizeof(uint32_t));
}

static state_graph graph_of(starvation *s)
{
    uint64_t end = s->edges->len;
    g_array_append_val(s->first, end);
    return (state_graph){.states = s->waiting->len - 1,
                         .first = (const uint64_t *)(const void *)s->first->data,
                         .edges = (const graph_edge *)(const void *)s->edges->data,
                         .waiting = (const uint16_t *)(const void *)s->waiting->data};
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
static void add_following(const state_graph *graph, bool *set)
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
            if (to != 0 && !set[to]) {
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
    GArray *requests = g_array_new(FALSE, FALSE, sizeof(graph_edge));
    for (guint i = 0; i < s->edges->len; i++) {
        if (is_request(s, i)) {
            g_array_append_val(requests, g_array_index(s->edges, graph_edge, i));
        }
    }
    if (requests->len > 0) {
        add_following(&graph, is_final);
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

uint32_t starvation_find(starvation *s, uint32_t *node, GArray *cycle)
{
    const state_graph graph = graph_of(s);
    fair_cycle *found = fair_cycle_find(&graph);
    uint32_t state = found ? found->state : 0;
    for (guint i = 0; found && i < found->edges->len; i++) {
        uint64_t edge = g_array_index(found->edges, uint64_t, i);
        uint32_t step = g_array_index(s->taken, uint32_t, edge);
        g_array_append_vals(cycle, &g_array_index(s->steps, origin, step), 1);
    }
    *node = found ? found->node : 0;
    fair_cycle_free(found);
    return state;
}
