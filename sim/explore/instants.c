#include "explore/instants.h"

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
    }
    if (s->tried == 2 || s->only_looks) {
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
    if (s->options->processes || s->options->own_first) {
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

/* Is a property violated during a step of the node, because of what others are at this instant? */
static void look_at_steps(successors *s, uint32_t node)
{
    const node_view v = *node_steps_view(s->nodes, s->row.numbers[node]);
    if (v.is_up && !v.is_paused && !v.has_own && !is_over(s)) {
        s->node = s->from = node;
        s->tried = 1;
        s->only_looks = true;
        successors_step_running(s, node);
        s->only_looks = false;
        s->tried = 0;
    }
}

/* Shows what nodes are between two messages to themselves. Returns true if these messages have
 * begun to arrive: everything else of this instant has happened before. */
static bool show_own_steps(successors *s)
{
    bool has_begun = false;
    for (uint32_t i = 0; i < s->row.n && !is_over(s); i++) {
        const node_view v = *node_steps_view(s->nodes, s->row.numbers[i]);
        has_begun |= v.takes_own;
        if (v.has_own) {
            successors_step_own(s, i);
        }
    }
    return has_begun;
}

/* Messages of `node` and perhaps of others to themselves wait. They arrive after its next step, or
 * later. What several nodes do at the same instant is independent, so if messages of several nodes
 * wait, that is only to be seen: nothing new can follow. */
void instant_go_on(successors *s, uint32_t node)
{
    const uint32_t others = s->row.n - node - 1;
    node_steps_omit(s->nodes, OMITS_OWN_CYCLE);
    if (s->options->sees_nodes && show_own_steps(s)) {
        return;
    }
    s->node = s->from = node;
    if (is_alone(s, node)) {
        successors_step_running(s, node);
    }
    for (uint32_t i = 0; i < s->row.n && s->options->sees_nodes; i++) {
        look_at_steps(s, i);
    }
    s->is_patient = true;
    for (uint32_t i = 0; i <= (s->options->sees_nodes ? others : 0) && !is_over(s); i++) {
        const node_view v = *node_steps_view(s->nodes, s->row.numbers[node + i]);
        s->node = s->from = node + i;
        if (v.is_up && !v.is_paused) {
            successors_step_running(s, node + i);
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
