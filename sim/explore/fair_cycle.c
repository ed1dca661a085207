/*
 * For each node, only the states in which its client waits count. A region is a strongly connected
 * component of them: a largest set of states that all lead to each other. The states that an
 * endless run visits again and again are part of one region. If the run is fair, so is a run
 * through the whole region: it takes more actions, and fewer actions are possible in all of its
 * states. So it is enough to examine whole regions. But if a message can be delivered in some
 * states of a region, and no step within the region delivers it, a fair run must avoid these
 * states. Then the search begins again without them.
 *
 * The regions are found with one depth-first search, after: D. J. Pearce, "A space-efficient
 * algorithm for finding strongly connected components", Information Processing Letters 116(1),
 * 2016, pp. 47-52. It needs two numbers for each state. The position among the edges of a state is
 * not stored: the search finds it again by the state from which it returns.
 */
#include "explore/fair_cycle.h"

#include "base/map.h"

#include <string.h>

/* Marks of states. All other marks are smaller than INSIDE. */
#define UNSEEN UINT32_C(0)
#define INSIDE (UINT32_MAX - 1) /* in the region that is being examined */
#define OUTSIDE UINT32_MAX      /* the client does not wait, or the region is complete */

#define LEADS_BACK (UINT32_C(1) << 31) /* a state on the path leads to an older one */
#define DELIVERY (UINT32_C(1) << 31)   /* + message: in `neglected`, any action that delivers it */

enum { EFFORT_MAX = 1000000 }; /* after so many visits to states, no shorter cycle is looked for */

typedef struct region {
    uint32_t node, size;
    uint32_t state; /* the first one: the shortest run leads to it */
} region;

typedef struct noted_action {
    uint32_t state; /* the last noted one in which it is possible */
    bool stays;     /* a step from there takes it, and stays in the region */
} noted_action;

typedef struct cycle_search {
    const state_graph *graph;
    uint32_t node;
    /* By state: its age, or that of an older state that it leads to. The first state that the
     * search finds has the age 1, the next one 2, ... */
    uint32_t *marks;
    /* From the beginning: states that the search has left, but whose region is not complete. From
     * the end: the path to the present state. No state is in both. */
    uint32_t *stack;
    uint32_t left, path, seen;
    /* uint32_t: the actions that were possible in all states so far, but were not taken. */
    GArray *neglected;
    /* By action. A state can have thousands of edges, too many to scan them for each action. */
    noted_action *actions;
    uint32_t noted;  /* the last state whose actions were noted */
    region best;     /* the smallest fair region; size UINT32_MAX: none yet */
    uint32_t start;  /* where the cycle begins and ends */
    uint64_t effort; /* states that were visited to make cycles */
    bool *recurs;    /* not NULL: gets the states of all fair regions, and none is the best */
    bool *avoided;   /* by state: no fair run in which the client waits comes back to it for ever */
    bool avoids_more; /* since the search for regions began */
    uint32_t calls;   /* of must_stop() */
    bool has_stopped; /* then the marks and the stack mean nothing */
} cycle_search;

/* Each loop whose time can grow faster than the graph calls this. */
static bool must_stop(cycle_search *x)
{
    enum { CALLS_PER_CHECK = 64 }; /* a check reads the clock */
    const state_graph *g = x->graph;
    if (g->must_stop && !x->has_stopped && x->calls++ % CALLS_PER_CHECK == 0) {
        x->has_stopped = g->must_stop(g->context);
    }
    return x->has_stopped;
}

/* --------------------------------------------------------------------------------- fair regions */

static bool takes_or_postpones(const state_graph *g, uint64_t edge, uint32_t action)
{
    return g->edges[edge].action == action ||
           (g->postpones && g->postpones(g->context, edge, action));
}

static void note_actions(cycle_search *x, uint32_t state)
{
    const state_graph *g = x->graph;
    x->noted = state;
    for (uint64_t e = g->first[state]; e < g->first[state + 1]; e++) {
        if (g->edges[e].action != ACTION_ALONE) {
            x->actions[g->edges[e].action] = (noted_action){state, false};
        }
    }
    for (uint64_t e = g->first[state]; e < g->first[state + 1]; e++) {
        if (g->edges[e].action != ACTION_ALONE && x->marks[g->edges[e].to] == INSIDE) {
            x->actions[g->edges[e].action].stays = true;
        }
    }
}

/* Does a step of the noted state take or postpone the action, and stay in the region? */
static bool has_step(const cycle_search *x, uint32_t action)
{
    const state_graph *g = x->graph;
    if (x->actions[action].state == x->noted && x->actions[action].stays) {
        return true;
    }
    for (uint64_t e = g->first[x->noted]; g->postpones && e < g->first[x->noted + 1]; e++) {
        if (x->marks[g->edges[e].to] == INSIDE && g->postpones(g->context, e, action)) {
            return true;
        }
    }
    return false;
}

/* For a state of a region, which has at least one edge. */
static bool steps_alone(const state_graph *g, uint32_t state)
{
    return g->edges[g->first[state]].action == ACTION_ALONE;
}

/* Does the state end the neglect of the action, because the action is not possible there? */
static bool prevents(cycle_search *x, uint32_t state, uint32_t action)
{
    if (x->noted != state) {
        note_actions(x, state);
    }
    return !steps_alone(x->graph, state) && x->actions[action].state != state;
}

static void neglect_all(cycle_search *x, uint32_t state, bool is_for_cycle)
{
    const state_graph *g = x->graph;
    while (steps_alone(g, state)) {
        state = g->edges[g->first[state]].to;
    }
    g_array_set_size(x->neglected, 0);
    for (uint64_t e = g->first[state]; e < g->first[state + 1]; e++) {
        const bool is_needless = is_for_cycle && g->is_needless && g->is_needless(g->context, e);
        if (g->edges[e].action != ACTION_OPTIONAL && !is_needless) {
            g_array_append_val(x->neglected, g->edges[e].action);
        }
    }
}

static uint32_t message_of(const state_graph *g, uint64_t edge)
{
    const uint32_t action = g->edges[edge].action;
    return g->messages && action != ACTION_ALONE ? g->messages[action] : 0;
}

/* Returns a message that can be delivered in the state, and is not among those; 0: none. */
static uint32_t other_message(const state_graph *g, uint32_t state, const map *those)
{
    for (uint64_t e = g->first[state]; e < g->first[state + 1]; e++) {
        if (message_of(g, e) != 0 && !map_find(those, message_of(g, e))) {
            return message_of(g, e);
        }
    }
    return 0;
}

/* Returns true if the region has states that a fair run must avoid, and marks them. */
static bool leaves_message_waiting(cycle_search *x, const uint32_t *states, uint32_t size)
{
    const state_graph *g = x->graph;
    map *delivered = map_new();
    bool leaves = false;
    for (uint32_t i = 0; i < size; i++) {
        for (uint64_t e = g->first[states[i]]; e < g->first[states[i] + 1]; e++) {
            if (message_of(g, e) != 0 && x->marks[g->edges[e].to] == INSIDE) {
                map_put(delivered, message_of(g, e), true);
            }
        }
    }
    for (uint32_t i = 0; i < size; i++) {
        x->avoided[states[i]] = other_message(g, states[i], delivered) != 0;
        leaves |= x->avoided[states[i]];
    }
    map_free(delivered);
    x->avoids_more |= leaves;
    return leaves;
}

static bool is_fair(cycle_search *x, const uint32_t *states, uint32_t size)
{
    neglect_all(x, states[0], false);
    for (uint32_t i = 0; i < size && x->neglected->len > 0 && !must_stop(x); i++) {
        note_actions(x, states[i]);
        for (uint32_t k = x->neglected->len; k-- > 0 && !must_stop(x);) {
            uint32_t action = g_array_index(x->neglected, uint32_t, k);
            if (prevents(x, states[i], action) || has_step(x, action)) {
                g_array_remove_index_fast(x->neglected, k);
            }
        }
    }
    return x->neglected->len == 0 &&
           !(x->graph->messages && leaves_message_waiting(x, states, size));
}

static bool has_loop(const state_graph *g, uint32_t state)
{
    uint64_t e = g->first[state];
    while (e < g->first[state + 1] && g->edges[e].to != state) {
        e++;
    }
    return e < g->first[state + 1];
}

static void examine(cycle_search *x, const uint32_t *states, uint32_t size)
{
    region found = {x->node, size, UINT32_MAX};
    if (size > x->best.size || (size == 1 && !has_loop(x->graph, states[0]))) {
        return;
    }
    if (x->recurs) {
        for (uint32_t i = is_fair(x, states, size) ? size : 0; i-- > 0;) {
            x->recurs[states[i]] = true;
        }
        return;
    }
    for (uint32_t i = 0; i < size; i++) {
        found.state = MIN(found.state, states[i]);
    }
    if ((size < x->best.size || found.state < x->best.state) && is_fair(x, states, size)) {
        x->best = found;
    }
}

/* ---------------------------------------------------------------------------------- all regions */

static void enter(cycle_search *x, uint32_t state)
{
    x->marks[state] = ++x->seen;
    x->stack[--x->path] = state;
}

/* The search has followed all steps of the last state of the path. If this state leads to no older
 * one, it is the oldest one of a region, which is now complete. */
static void leave(cycle_search *x)
{
    uint32_t last = x->stack[x->path++], state = last & ~LEADS_BACK;
    x->stack[x->left++] = state;
    if (last & LEADS_BACK) {
        return;
    }
    uint32_t end = x->left, oldest = x->marks[state];
    while (x->left > 0 && x->marks[x->stack[x->left - 1]] >= oldest) {
        x->marks[x->stack[--x->left]] = INSIDE;
    }
    examine(x, x->stack + x->left, end - x->left);
    for (uint32_t i = x->left; i < end; i++) {
        x->marks[x->stack[i]] = OUTSIDE;
    }
}

/* Returns a new state that the last one of the path leads to, or 0. `after`: the state that this
 * function returned before for the same one, or 0. */
static uint32_t next_unseen(cycle_search *x, uint32_t after)
{
    const state_graph *g = x->graph;
    uint32_t state = x->stack[x->path] & ~LEADS_BACK;
    uint64_t e = g->first[state];
    while (after != 0 && g->edges[e].to != after) {
        e++;
    }
    for (; e < g->first[state + 1]; e++) {
        uint32_t mark = x->marks[g->edges[e].to];
        if (mark == UNSEEN) {
            return g->edges[e].to;
        }
        if (mark < x->marks[state]) {
            x->marks[state] = mark;
            x->stack[x->path] |= LEADS_BACK;
        }
    }
    return 0;
}

static void search_from(cycle_search *x, uint32_t state)
{
    enter(x, state);
    for (uint32_t after = 0; x->path < x->graph->states && !must_stop(x);) {
        uint32_t next = next_unseen(x, after);
        if (next != 0) {
            enter(x, next);
            after = 0;
        } else {
            after = x->stack[x->path] & ~LEADS_BACK;
            leave(x);
        }
    }
}

static void begin(cycle_search *x, uint32_t node)
{
    x->node = node;
    x->seen = 0;
    for (uint32_t s = 1; s <= x->graph->states; s++) {
        const bool waits = x->recurs || (x->graph->waiting[s] >> node & 1);
        x->marks[s] = waits && !x->avoided[s] ? UNSEEN : OUTSIDE;
    }
}

static void search_regions(cycle_search *x, uint32_t node)
{
    memset(x->avoided, 0, ((gsize)x->graph->states + 1) * sizeof *x->avoided);
    do {
        begin(x, node);
        x->avoids_more = false;
        for (uint32_t s = 1; s <= x->graph->states && !x->has_stopped; s++) {
            if (x->marks[s] == UNSEEN) {
                search_from(x, s);
            }
        }
    } while (x->avoids_more && !x->has_stopped);
}

/* -------------------------------------------------------------------------------- a short cycle */

static bool ends_neglect(cycle_search *x, const graph_edge *edge, uint32_t action)
{
    const uint64_t e = (uint64_t)(edge - x->graph->edges);
    return action & DELIVERY
               ? DELIVERY + message_of(x->graph, e) == action
               : takes_or_postpones(x->graph, e, action) || prevents(x, edge->to, action);
}

/* A cycle needs steps that end the neglect of each action, and then one that closes it. */
static bool is_useful(cycle_search *x, const graph_edge *edge)
{
    for (uint32_t k = 0; k < x->neglected->len; k++) {
        if (ends_neglect(x, edge, g_array_index(x->neglected, uint32_t, k))) {
            return true;
        }
    }
    return x->neglected->len == 0 && edge->to == x->start;
}

/* Breadth-first search inside the region, from the first state of the stack. Returns the nearest
 * useful step, and the state in which it is possible. The stack then contains all states that were
 * found; the mark of each is the state before it. If the search must stop, it returns any step. */
static uint64_t find_useful(cycle_search *x, uint32_t *state)
{
    const state_graph *g = x->graph;
    x->marks[x->stack[0]] = x->stack[0];
    x->left = 1;
    for (uint32_t i = 0; i < x->left; i++) {
        *state = x->stack[i];
        for (uint64_t e = g->first[*state]; e < g->first[*state + 1]; e++) {
            uint32_t to = g->edges[e].to;
            if (must_stop(x) || (x->marks[to] != OUTSIDE && is_useful(x, &g->edges[e]))) {
                return e;
            }
            if (x->marks[to] == UNSEEN) {
                x->marks[to] = *state;
                x->stack[x->left++] = to;
            }
        }
    }
    g_assert_not_reached(); /* the region is fair */
}

/* Appends the steps that lead from `from` to `to` according to the marks. */
static void append_steps(const cycle_search *x, uint32_t from, uint32_t to, GArray *edges)
{
    guint begin = edges->len, end;
    for (; to != from; to = x->marks[to]) {
        uint64_t e = x->graph->first[x->marks[to]];
        while (x->graph->edges[e].to != to) {
            e++;
        }
        g_array_append_val(edges, e);
    }
    for (end = edges->len; begin + 1 < end; begin++) {
        uint64_t *first = &g_array_index(edges, uint64_t, begin);
        uint64_t *last = &g_array_index(edges, uint64_t, --end);
        uint64_t e = *first;
        *first = *last;
        *last = e;
    }
}

/* Makes the next useful step, and those that lead to it. Returns the state after it. */
static uint32_t go_on(cycle_search *x, uint32_t from, GArray *edges)
{
    uint32_t state;
    x->stack[0] = from;
    uint64_t e = find_useful(x, &state);
    const graph_edge *edge = &x->graph->edges[e];
    append_steps(x, from, state, edges);
    g_array_append_val(edges, e);
    for (uint32_t k = x->neglected->len; k-- > 0;) {
        if (ends_neglect(x, edge, g_array_index(x->neglected, uint32_t, k))) {
            g_array_remove_index_fast(x->neglected, k);
        }
    }
    x->effort += x->left;
    while (x->left > 0) {
        x->marks[x->stack[--x->left]] = UNSEEN;
    }
    return edge->to;
}

static uint32_t state_after(const cycle_search *x, const GArray *edges, guint step)
{
    return x->graph->edges[g_array_index(edges, uint64_t, step)].to;
}

/* Does the cycle leave a message waiting? Then its delivery is neglected. */
static bool neglects_message(cycle_search *x, const GArray *edges)
{
    map *delivered = map_new();
    uint32_t message = 0;
    for (guint i = 0; i < edges->len; i++) {
        const uint32_t taken = message_of(x->graph, g_array_index(edges, uint64_t, i));
        if (taken != 0) {
            map_put(delivered, taken, true);
        }
    }
    for (guint i = 0; i < edges->len && message == 0; i++) {
        message = other_message(x->graph, state_after(x, edges, i), delivered);
    }
    map_free(delivered);
    g_array_append_vals(x->neglected, &(uint32_t){DELIVERY + message}, message != 0);
    return message != 0;
}

static GArray *cycle_from(cycle_search *x, uint32_t start)
{
    GArray *edges = g_array_new(FALSE, FALSE, sizeof(uint64_t));
    uint32_t state = start;
    x->start = start;
    neglect_all(x, start, true);
    do {
        state = go_on(x, state, edges);
    } while (!x->has_stopped &&
             (x->neglected->len > 0 || state != start || neglects_message(x, edges)));
    return edges;
}

/* A cycle that always goes to the nearest useful step is short, but a shorter one can begin in
 * another of its states. NULL: the search had to stop before the first cycle was complete. */
static GArray *short_cycle(cycle_search *x)
{
    GArray *edges = cycle_from(x, x->best.state);
    if (x->has_stopped) {
        g_array_unref(edges);
        return NULL;
    }
    for (guint i = 0; i < edges->len && x->effort < EFFORT_MAX && !x->has_stopped;) {
        GArray *other = cycle_from(x, state_after(x, edges, i));
        bool is_shorter = !x->has_stopped && other->len < edges->len;
        g_array_unref(is_shorter ? edges : other);
        edges = is_shorter ? other : edges;
        i = is_shorter ? 0 : i + 1;
    }
    return edges;
}

/* Leaves only the states of the best region unmarked. Returns false if the search must stop. */
static bool select_best_region(cycle_search *x)
{
    if (x->graph->messages) { /* once more, for the states that this client's runs avoid */
        x->best.size = UINT32_MAX;
        search_regions(x, x->best.node);
    }
    if (x->has_stopped) {
        return false;
    }
    begin(x, x->best.node);
    search_from(x, x->best.state); /* its region is the last one, and is still in the stack */
    for (uint32_t i = 0; i < x->best.size && !x->has_stopped; i++) {
        x->marks[x->stack[i]] = UNSEEN;
    }
    return !x->has_stopped;
}

static fair_cycle *make_cycle(cycle_search *x)
{
    GArray *edges = select_best_region(x) ? short_cycle(x) : NULL;
    if (edges == NULL) {
        return NULL;
    }
    fair_cycle *cycle = g_new(fair_cycle, 1);
    guint last = 0;
    for (guint i = 1; i < edges->len; i++) {
        last = state_after(x, edges, i) <= state_after(x, edges, last) ? i : last;
    }
    *cycle = (fair_cycle){x->best.node, state_after(x, edges, last), edges};
    for (guint i = 0; i <= last; i++) { /* the steps up to the lowest state move to the end */
        uint64_t e = g_array_index(edges, uint64_t, i);
        g_array_append_val(edges, e);
    }
    g_array_remove_range(edges, 0, last + 1);
    return cycle;
}

/* --------------------------------------------------------------------------------------- public */

static gsize count_actions(const state_graph *g)
{
    uint32_t last = 0;
    for (uint64_t e = 0; e < g->first[g->states + 1]; e++) {
        last = g->edges[e].action == ACTION_ALONE ? last : MAX(last, g->edges[e].action);
    }
    return (gsize)last + 1;
}

static cycle_search new_search(const state_graph *graph)
{
    cycle_search x = {.graph = graph,
                      .marks = g_new(uint32_t, (gsize)graph->states + 1),
                      .stack = g_new(uint32_t, graph->states),
                      .avoided = g_new(bool, (gsize)graph->states + 1),
                      .actions = g_new0(noted_action, count_actions(graph)),
                      .path = graph->states,
                      .neglected = g_array_new(FALSE, FALSE, sizeof(uint32_t)),
                      .best = {.size = UINT32_MAX}};
    g_assert(graph->states < LEADS_BACK);
    x.marks[0] = OUTSIDE; /* where the steps beyond a bound lead to */
    return x;
}

static void clear_search(cycle_search *x)
{
    g_free(x->marks);
    g_free(x->stack);
    g_free(x->avoided);
    g_free(x->actions);
    g_array_unref(x->neglected);
}

bool *fair_cycle_states(const state_graph *graph)
{
    cycle_search x = new_search(graph);
    x.recurs = g_new0(bool, (gsize)graph->states + 1);
    search_regions(&x, 0);
    clear_search(&x);
    return x.recurs;
}

fair_cycle *fair_cycle_find(const state_graph *graph)
{
    cycle_search x = new_search(graph);
    uint32_t nodes = 0; /* a bit for each one whose client waits in some state */
    for (uint32_t s = 1; s <= graph->states; s++) {
        nodes |= graph->waiting[s];
    }
    for (; nodes != 0 && !x.has_stopped; nodes &= nodes - 1) {
        search_regions(&x, (uint32_t)__builtin_ctz(nodes));
    }
    fair_cycle *cycle = x.best.size == UINT32_MAX ? NULL : make_cycle(&x);
    clear_search(&x);
    return cycle;
}

void fair_cycle_free(fair_cycle *cycle)
{
    if (cycle) {
        g_array_unref(cycle->edges);
        g_free(cycle);
    }
}
