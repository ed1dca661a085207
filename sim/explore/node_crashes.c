/*
 * The moments of a step at which its node can crash, see node_crash. What a handler stores and
 * indicates between two messages makes a difference; if there is nothing between them, both moments
 * are the same. A crash with unsynced writes has two results, see steps_add_disks().
 */
#include "explore/node_steps_internal.h"

/* ------------------------------------------------------------------------------- during a step */

static void add_trigger(node_steps *s, uint8_t kind)
{
    g_byte_array_append(s->triggers, &kind, 1);
}

static void note_crash(node_steps *s, const record *r)
{
    s->loses_unsynced = r->type == STABLE_UNSYNCED_LOST;
    if (s->loses_unsynced) {
        node_steps_omit(s, OMITS_TORN);
    }
    if (world_has_synced(s->world)) {
        node_steps_omit(s, OMITS_SYNC_CRASH);
    }
    if (steps_store_without_disk(s->world, r->node)) {
        node_steps_omit(s, OMITS_NO_DISK);
    }
}

void node_steps_note_trigger(node_steps *s, const record *r)
{
    if (r->kind == RECORD_RECEIVE || r->kind == RECORD_TIMER || r->kind == RECORD_REQUEST ||
        r->kind == RECORD_BOOT) {
        add_trigger(s, r->kind);
    } else if (r->kind == RECORD_CRASH) {
        note_crash(s, r);
    }
}

const uint8_t *node_steps_triggers(const node_steps *s, const node_result *r, uint32_t *count)
{
    *count = 0;
    return r->triggers ? numbers_bytes(s->trigger_lists, r->triggers, count) : NULL;
}

void node_steps_begin_event(node_steps *s)
{
    const uint32_t index = s->events++, moment = s->doom - 1, id = s->client.id;
    if (s->doom == 0 || index < crash_event(moment) || !world_is_up(s->world, id)) {
        return;
    }
    add_trigger(s, TRIGGERS_CRASH);
    if (index == crash_event(moment) && crash_is_before_sync(moment)) {
        world_crash_before_sync(s->world, id, STABLE_KEPT);
    } else if (index == crash_event(moment)) {
        world_crash_in_broadcast(s->world, id, crash_sends(moment), crash_is_immediate(moment),
                                 STABLE_KEPT);
    } else {
        s->crashes_between = true;
        steps_crash(s->world, id, node_steps_take_message, s);
    }
}

/* --------------------------------------------------------------------------- the ways to crash */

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
        if (node_steps_view(s, x.node)->is_up || x.crashes_between) {
            continue; /* the handler sends fewer messages */
        }
        bool is_up = node_steps_view(s, y.node)->is_up;
        uint32_t crash = is_up ? node_steps_take(s, y.node, INPUT_CRASH) : 0;
        const node_result then = crash ? *node_steps_result(s, crash) : nothing;
        same = x.node == (is_up ? then.node : y.node) && x.answers == y.answers && x.moments == 0 &&
               have_same_outputs(s, &x, &y) && have_same_facts(s, &x, &y, &then);
    }
    return same && a == b;
}

/* Does the node crash in one of these results: between two events, or else within a handler? */
static bool crashes(const node_steps *s, uint32_t result, bool is_between)
{
    for (const node_result *r; result != 0; result = r->next) {
        r = node_steps_result(s, result);
        if (!node_steps_view(s, r->node)->is_up && r->crashes_between == is_between) {
            return true;
        }
    }
    return false;
}

static uint32_t result_at(node_steps *s, uint32_t node, uint32_t input, uint32_t moment)
{
    return node_steps_take(s, node_steps_doomed(s, node, moment), input);
}

static void add_crash(node_steps *s, uint32_t moment, uint32_t result)
{
    const node_crash c = {moment, result, 0};
    g_array_append_val(s->crashes, c);
}

/* An indication can come before the sync that it relies on. */
static void add_crash_before_sync(node_steps *s, uint32_t node, uint32_t input, uint32_t event)
{
    const uint32_t moment = event * EVENT_MOMENTS + SYNC_MOMENT;
    bool syncs = false;
    for (uint32_t i = node_steps_take(s, node, input); i != 0; i = node_steps_result(s, i)->next) {
        syncs |= node_steps_result(s, i)->has_synced;
    }
    const uint32_t result = syncs ? result_at(s, node, input, moment) : 0;
    if (crashes(s, result, false)) {
        add_crash(s, moment, result);
    }
}

/* Adds the crashes within this event of the step, and after it. Returns false if it is the last. */
static bool add_crashes_of(node_steps *s, uint32_t node, uint32_t input, uint32_t event)
{
    uint32_t moment = event * EVENT_MOMENTS, now = result_at(s, node, input, moment);
    for (; crashes(s, now, false); moment++) {
        if (crash_is_before_sync(moment + 1)) {
            node_steps_omit(s, OMITS_STEP_CRASH);
            return false;
        }
        uint32_t next = result_at(s, node, input, moment + 1);
        if (!crash_is_immediate(moment) || !are_same(s, now, next)) {
            add_crash(s, moment, now);
        }
        now = next;
    }
    add_crash_before_sync(s, node, input, event);
    if (!crashes(s, now, true)) {
        return false;
    }
    add_crash(s, moment, now);
    return true;
}

/* Does one of the crashes from `first` on leave exactly so many messages to other nodes? */
static bool has_crash_after(const node_steps *s, uint32_t first, uint32_t count)
{
    for (uint32_t i = first; i < s->crashes->len; i++) {
        const node_result *r;
        for (uint32_t index = node_steps_crash(s, i)->result; index != 0; index = r->next) {
            r = node_steps_result(s, index);
            if (r->count == count && !node_steps_view(s, r->node)->is_up) {
                return true;
            }
        }
    }
    return false;
}

/* As in a run, a crash counts only the messages of a node that is up. So it cannot separate those
 * of on_boot. */
static void note_inseparable(node_steps *s, uint32_t node, uint32_t input, uint32_t first)
{
    const bool boots = input == INPUT_BOOT || input == INPUT_RESTART;
    uint32_t most = 0, index = node_steps_take(s, node, input);
    for (; index != 0; index = node_steps_result(s, index)->next) {
        most = MAX(most, node_steps_result(s, index)->count);
    }
    for (uint32_t count = 0; count < most; count++) {
        if (!has_crash_after(s, first, count)) {
            node_steps_omit(s, boots ? OMITS_BOOT_CRASH : OMITS_STEP_CRASH);
            return;
        }
    }
}

uint32_t node_steps_crashes(node_steps *s, uint32_t node, uint32_t input)
{
    uint64_t *known = map_at(&s->crashes_of, (uint64_t)node << 32 | input);
    if (*known != 0) {
        return (uint32_t)*known - 1;
    }
    uint32_t first = s->crashes->len, event = 0;
    while (s->crashes->len - first <= STEP_CRASHES_MAX && add_crashes_of(s, node, input, event)) {
        event++;
    }
    if (s->crashes->len - first > STEP_CRASHES_MAX) {
        g_array_set_size(s->crashes, first + STEP_CRASHES_MAX);
        node_steps_omit(s, OMITS_STEP_CRASH);
    }
    note_inseparable(s, node, input, first);
    if (s->problem != STEP_FINE) {
        return CRASHES_UNKNOWN;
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
