/*
 * The moments of a handler at which its node can crash: before its first message, directly after
 * it, before the second message, and so on. What the handler stores and indicates between two
 * messages makes a difference; if there is nothing between them, both moments are the same.
 */
#include "explore/node_steps_internal.h"

static bool have_same_outputs(const node_steps *s, const node_result *a, const node_result *b)
{
    bool same = a->count == b->count;
    for (uint32_t i = 0; same && i < a->count; i++) {
        const node_output *x = node_steps_output(s, a->first + i);
        const node_output *y = node_steps_output(s, b->first + i);
        same = x->to == y->to && x->message == y->message;
    }
    return same;
}

/* Does the search remember the same of `a` as of `b` and then `c`? */
static bool have_same_facts(const node_steps *s, const node_result *a, const node_result *b,
                            const node_result *c)
{
    bool same = a->facts == b->facts + c->facts;
    for (uint32_t i = 0; same && i < a->facts; i++) {
        uint32_t other = i < b->facts ? b->first_fact + i : c->first_fact + i - b->facts;
        same = node_steps_fact(s, a->first_fact + i) == node_steps_fact(s, other);
    }
    return same;
}

/* Are the results, from the first ones `a` and `b` on, the same? A node that is still up in `b`
 * crashes after the handler. A property with `at` can see in `a` what the crash erases. */
static bool are_same(node_steps *s, uint32_t a, uint32_t b)
{
    static const node_result nothing = {0};
    bool same = true;
    for (node_result x, y; same && a != 0 && b != 0; a = x.next, b = y.next) {
        x = *node_steps_result(s, a);
        y = *node_steps_result(s, b);
        if (node_steps_view(s, x.node)->is_up) { /* the handler sends fewer messages */
            continue;
        }
        bool is_up = node_steps_view(s, y.node)->is_up;
        uint32_t crash = is_up ? node_steps_take(s, y.node, INPUT_CRASH) : 0;
        const node_result then = crash ? *node_steps_result(s, crash) : nothing;
        same = x.node == (is_up ? then.node : y.node) && x.answers == y.answers && x.moments == 0 &&
               have_same_outputs(s, &x, &y) && have_same_facts(s, &x, &y, &then);
    }
    return same && a == b;
}

/* Does the node crash in one of these results? */
static bool crashes(const node_steps *s, uint32_t result)
{
    bool is_up = true;
    for (; result != 0 && is_up; result = node_steps_result(s, result)->next) {
        is_up = node_steps_view(s, node_steps_result(s, result)->node)->is_up;
    }
    return !is_up;
}

static uint32_t result_at(node_steps *s, uint32_t node, uint32_t input, uint32_t moment)
{
    return node_steps_take(s, node_steps_doomed(s, node, moment), input);
}

uint32_t node_steps_crashes(node_steps *s, uint32_t node, uint32_t input)
{
    uint64_t *known = map_at(&s->crashes_of, (uint64_t)node << 32 | input);
    if (*known != 0) {
        return (uint32_t)*known - 1;
    }
    uint32_t first = s->crashes->len, now = result_at(s, node, input, 0);
    for (uint32_t moment = 0; moment < MOMENTS_MAX && crashes(s, now); moment++) {
        uint32_t next = result_at(s, node, input, moment + 1);
        if (!crash_is_immediate(moment) || !are_same(s, now, next)) {
            const node_crash c = {moment, now, 0};
            g_array_append_val(s->crashes, c);
        }
        now = next;
    }
    for (uint32_t i = first; i + 1 < s->crashes->len; i++) {
        g_array_index(s->crashes, node_crash, i).next = i + 1;
    }
    first = first < s->crashes->len ? first : 0;
    *(uint64_t *)map_at(&s->crashes_of, (uint64_t)node << 32 | input) = first + 1;
    return first;
}

const node_crash *node_steps_crash(const node_steps *s, uint32_t index)
{
    return &g_array_index(s->crashes, node_crash, index);
}
