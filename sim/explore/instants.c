#include "explore/instants.h"

#include "explore/client_state.h"

#include <string.h>

static bool is_over(const successors *s)
{
    return s->block->end != SEARCH_COMPLETE;
}

/* Has the node more to itself than before, or names another leader? Then it matters what the others
 * are at the same time. */
static bool shows_more(const successors *s, uint32_t before, uint32_t after)
{
    if (s->options->follows) {
        const node_marks *x = node_steps_marks(s->nodes, before),
                         *y = node_steps_marks(s->nodes, after);
        if ((y->readable & ~x->readable) || (y->writable & ~x->writable) ||
            (y->tokens & ~x->tokens)) {
            return true;
        }
    }
    const node_view *a = node_steps_view(s->nodes, before), *b = node_steps_view(s->nodes, after);
    return (b->held & ~a->held) != 0 || (b->stray & ~a->stray) != 0 ||
           b->is_granted_twice > a->is_granted_twice || a->leader != b->leader ||
           memcmp(&a->led, &b->led, sizeof a->led) != 0;
}

/* `node`: what the node is after the first of two steps. If it shows more than before while its
 * messages to itself wait, is it also so if they do not? */
static void note_shown(successors *s, uint32_t node)
{
    if (s->is_patient && shows_more(s, s->before, node)) {
        g_array_append_val(s->shown, node);
    }
    for (guint i = s->is_patient ? 0 : s->shown->len; i-- > 0;) {
        if (!shows_more(s, node, g_array_index(s->shown, uint32_t, i))) {
            g_array_remove_index_fast(s->shown, i);
        }
    }
}

void instant_try(successors *s, const origin *first)
{
    state_row *r = &s->row;
    if (s->tried == 2) {
        g_array_append_val(s->after_two, r->fingerprint);
        return;
    }
    const uint32_t base = r->base, from = s->from;
    const uint64_t before = r->before;
    const bool was_patient = s->is_patient;
    note_shown(s, r->numbers[s->node]);
    s->first = *first;
    s->tried = 2;
    s->is_patient = true;
    r->base = r->change_count;
    r->before = r->fingerprint;
    successors_step_running(s, s->node);
    r->base = base;
    r->before = before;
    s->is_patient = was_patient;
    s->tried = 1;
    s->from = from;
}

/* Appends the states to which two steps of the node lead, of which the second one begins before its
 * messages to itself have arrived. `is_first`: it has sent them in the first step; otherwise in the
 * second one. */
static void try_two(successors *s, uint32_t node, bool is_first)
{
    s->tried = 1;
    s->is_patient = is_first;
    successors_step_running(s, node);
    s->is_patient = false;
    s->tried = 0;
}

/* The node can send itself messages now. In a run, they arrive after everything else that is due at
 * the same instant. Does it matter if they arrive at once?
 *
 * Not if each other step before they arrive leads to a state in which the node can also be if
 * another step comes first, and then one that sends such messages. For then each such run of
 * several steps at an instant is also one that begins with a complete step, and goes on with fewer
 * of them. A crash within the second step is one of its results. */
static bool is_order_seen(successors *s, uint32_t node)
{
    s->before = s->row.numbers[node];
    g_array_set_size(s->after_two, 0);
    g_array_set_size(s->shown, 0);
    try_two(s, node, true);
    const guint count = s->after_two->len;
    if (count + s->shown->len > 0) {
        try_two(s, node, false);
    }
    const uint64_t *found = (const uint64_t *)(const void *)s->after_two->data;
    bool is_seen = s->shown->len > 0;
    for (guint i = 0; i < count && !is_seen; i++) {
        guint k = count;
        while (k < s->after_two->len && found[k] != found[i]) {
            k++;
        }
        is_seen = k == s->after_two->len;
    }
    return is_seen;
}

bool instant_is_searched(successors *s)
{
    if (!search_has_instants(s->options)) {
        node_steps_omit(s->nodes, OMITS_OWN_LAST);
        return false;
    }
    return true;
}

void instant_begin(successors *s, uint32_t node)
{
    if (instant_is_searched(s) && (s->options->sees_nodes || is_order_seen(s, node)) &&
        !is_over(s)) {
        s->is_patient = true;
        successors_step_running(s, node);
        s->is_patient = false;
    }
}

/* Do only messages of this node to itself wait? */
static bool is_alone(const successors *s, uint32_t node)
{
    bool is = true;
    for (uint32_t i = 0; i < node; i++) {
        is &= !node_steps_view(s->nodes, s->row.numbers[i])->has_own;
    }
    return is;
}

/* Lets the next message of each node to itself arrive. Returns true if these messages had already
 * begun to arrive: everything that was due at this instant has happened before. */
static bool take_own_steps(successors *s)
{
    bool has_begun = false;
    for (uint32_t i = 0; i < s->row.n && !is_over(s); i++) {
        const node_view v = *node_steps_view(s->nodes, s->row.numbers[i]);
        has_begun |= v.takes_own != OWN_WAITS;
        if (v.has_own) {
            successors_step_patiently(s, i, INPUT_OWN);
        }
    }
    return has_begun;
}

/* Can all messages of nodes to themselves that have arrived be ahead of a request of at()? */
static bool lets_request(const successors *s)
{
    bool lets = true;
    for (uint32_t i = 0; i < s->row.n; i++) {
        const node_view *v = node_steps_view(s->nodes, s->row.numbers[i]);
        lets &= v->takes_own == OWN_WAITS || v->lets_request;
    }
    return lets;
}

/* What can have become due within the instant: timers of 0, requests of at(), and requests without
 * a delay. The whole step of a node has shown before whether the last ones can come between its own
 * messages. */
static void take_immediate_steps(successors *s, uint32_t node)
{
    const node_view v = *node_steps_view(s->nodes, s->row.numbers[node]);
    const bool is_free = v.takes_own == OWN_WAITS;
    const bool is_between =
        v.takes_own == OWN_ARRIVES && (node_steps_omissions(s->nodes) & OMITS_OWN_CLIENT);
    const client_program *p =
        v.action != 0 && v.client.min == 0 ? &s->options->clients[node] : NULL;
    if (p && (((is_free || is_between) && client_action_is_immediate(&p->actions[v.current])) ||
              (client_acts_apart(p) && lets_request(s)))) {
        for (uint32_t i = 0; i < v.actions && !is_over(s); i++) {
            successors_step_patiently(s, node, v.action + i);
        }
    }
    const uint64_t due =
        s->options->times.tick > 0 ? UINT64_MAX : node_steps_zero_timers(s->nodes, node);
    uint64_t timers = is_free ? v.timers & due : 0;
    for (; timers != 0 && !is_over(s); timers &= timers - 1) {
        successors_step_patiently(s, node, INPUT_TIMER + (uint32_t)__builtin_ctzll(timers));
    }
}

/* Messages of `node` and perhaps of others to themselves wait. They arrive after its next step, or
 * later. What several nodes do at the same instant is independent: only a function of the scenario
 * can see its order. */
void instant_go_on(successors *s, uint32_t node)
{
    const bool splits = s->options->sees_nodes, has_begun = splits && take_own_steps(s);
    if (!has_begun) {
        node_steps_omit(s->nodes, OMITS_OWN_CYCLE);
    }
    if (!has_begun && is_alone(s, node) && !is_over(s)) {
        successors_step_running(s, node);
    }
    s->is_patient = true;
    for (uint32_t i = 0; i < s->row.n && !is_over(s); i++) {
        if (splits) {
            successors_fail_in_instant(s, i, !has_begun);
        }
        const node_view *v = node_steps_view(s->nodes, s->row.numbers[i]);
        if (!v->is_up || v->is_paused) {
            continue;
        }
        if (has_begun) {
            take_immediate_steps(s, i);
        } else if (splits || i == node) {
            successors_step_running(s, i);
        }
    }
    s->is_patient = false;
}

uint32_t instant_node(const successors *s)
{
    uint32_t node = s->row.n;
    while (node > 0 && !node_steps_view(s->nodes, s->row.numbers[node - 1])->has_own) {
        node--;
    }
    return node > 0 ? node - 1 : s->row.n;
}
