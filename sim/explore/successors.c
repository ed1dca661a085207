#include "explore/successors.h"

#include "explore/choices.h"
#include "explore/instants.h"
#include "explore/judge.h"
#include "explore/state_checks.h"

/* Has the step led to a state that is to be left out? */
static bool is_beyond(const successors *s)
{
    const search_options *options = s->options;
    bool beyond =
        options->bound_count > 0 && node_steps_view(s->nodes, s->row.numbers[s->node])->is_outside;
    for (uint32_t i = 0; options->in_flight > 0 && i < s->row.change_count; i++) {
        uint32_t place = s->row.changes[i].place;
        beyond |= place >= s->row.n && place < row_processes(&s->row) &&
                  channels_count(s->channels, s->row.numbers[place]) > options->in_flight;
    }
    return beyond;
}

/* Is it a request that its client can delay until the end of the run? */
static bool is_optional_request(const successors *s, uint32_t action)
{
    const client_program *p = &s->options->clients[s->node];
    const client_action *a = &p->actions[action];
    return (client_is_endless_request(p, action) || (p->stops_early && !a->releases)) &&
           a->wait.max == INTERVAL_ENDLESS;
}

static bool is_optional(const successors *s, uint32_t input, fate f)
{
    return f != FATE_ARRIVES || input == INPUT_CRASH || input == INPUT_PAUSE ||
           (input == INPUT_RESTART && s->can_stay_down) ||
           (input_action(input) != UINT32_MAX && is_optional_request(s, input_action(input)));
}

static origin origin_of(const successors *s, uint32_t input, fate f, uint32_t choice)
{
    static_assert(SEARCH_NODES_MAX <= 16, "an origin has four bits for a node");
    return (origin){.state = s->state,
                    .input = input,
                    .node = s->node % 16,
                    .from = s->from % 16,
                    .fate = (uint8_t)f,
                    .choice = choice % COMBINATIONS_MAX,
                    .is_optional = is_optional(s, input, f)};
}

/* A step is complete: notes the state that it led to, and goes back. */
static void finish_step(successors *s, uint32_t input, fate f, uint32_t choice)
{
    const origin o = origin_of(s, input, f, choice);
    const uint32_t durations = s->durations;
    s->durations = 0;
    if (s->tried > 0) {
        instant_try(s, &o);
        row_undo(&s->row);
        return;
    }
    bool is_left_out = is_beyond(s);
    if (s->recent && !is_left_out && recent_steps_contain(s->recent, s->row.fingerprint)) {
        s->block->repeated[s->position]++;
    } else {
        step_block_add(s->block, o, durations, &s->row, is_left_out);
    }
    s->events += !o.is_optional;
    s->can_request |= o.is_optional && f == FATE_ARRIVES && input_action(input) != UINT32_MAX;
    s->has_requests |= origin_can_stop(&o, s->options->clients);
    row_undo(&s->row);
}

static bool is_over(const successors *s)
{
    return s->block->end != SEARCH_COMPLETE;
}

/* ------------------------------------------------------------------------------------ the steps */

static bool is_timed(const successors *s)
{
    return s->options->times.tick > 0;
}

/* Answers to processes of the node. If it has crashed, they have ended. */
static void apply_answers(successors *s, const node_result *r)
{
    process_steps *p = s->options->processes;
    bool is_up = node_steps_view(s->nodes, r->node)->is_up;
    for (uint32_t i = 0; i < r->answers; i++) {
        const node_answer a = *node_steps_answer(s->nodes, r->first_answer + i);
        uint32_t place = row_processes(&s->row) + a.process;
        row_set(&s->row, place, process_steps_hear(p, s->row.numbers[place], a.answer));
    }
    for (uint32_t i = 0; p && !is_up && i < process_steps_count(p); i++) {
        if (process_steps_node(p, i) == s->node) {
            row_set(&s->row, row_processes(&s->row) + i, 0);
        }
    }
}

static void note_time_in_past(successors *s)
{
    if (s->options->judge) {
        const uint32_t place = row_past(&s->row);
        row_set(&s->row, place, judge_after_time(s->options->judge, s->row.numbers[place]));
    }
}

static void apply(successors *s, const node_result *r)
{
    transit t = {.wait = {0, INTERVAL_ENDLESS}};
    bool is_flooded = r->count >= CHANNEL_MAX;
    row_set(&s->row, s->node, r->node);
    s->durations = r->durations;
    apply_answers(s, r);
    uint32_t now = s->row.numbers[row_past(&s->row)];
    for (uint32_t i = 0; i < r->facts; i++) {
        now = judge_after(s->options->judge, now, node_steps_fact(s->nodes, r->first_fact + i));
    }
    if (r->facts > 0) {
        row_set(&s->row, row_past(&s->row), now);
    }
    if (r->facts > 0 && !is_timed(s)) {
        note_time_in_past(s);
    }
    for (uint32_t i = 0; i < r->count && !is_flooded; i++) {
        const node_output *out = node_steps_output(s->nodes, r->first + i);
        uint32_t place = row_channel(&s->row, s->options->is_anonymous ? 0 : s->node, out->to);
        t.message = out->message;
        if (is_timed(s)) {
            t.wait = s->options->latency[s->node * s->row.n + out->to].all;
            t.gap = s->options->latency[s->node * s->row.n + out->to].gap;
        }
        row_set(&s->row, place, channels_add(s->channels, s->row.numbers[place], &t));
        is_flooded = channels_overflow(s->channels);
    }
    s->block->end = is_flooded ? SEARCH_FLOOD : s->block->end;
}

/* Judges the moment after the past `now`. In a run, operations begin when all nodes have booted.
 * So the nodes from `next` on do that first, in each possible way. */
static void judge_with_all_nodes(successors *s, const step_moment *m, uint32_t now, uint32_t *nodes,
                                 uint32_t next)
{
    if (next == s->row.n) {
        for (uint32_t k = 0; k < s->row.n; k++) {
            node_steps_load(s->nodes, nodes[k]);
        }
        node_steps_load_moment(s->nodes, m, s->node);
        s->violated = judge_moment(s->options->judge, now, m->record);
        return;
    }
    uint32_t index =
        node_steps_take(s->nodes, node_steps_patient(s->nodes, s->row.numbers[next]), INPUT_BOOT);
    for (; index != 0 && !s->violated; index = node_steps_result(s->nodes, index)->next) {
        nodes[next] = node_steps_result(s->nodes, index)->node;
        judge_with_all_nodes(s, m, now, nodes, next + 1);
    }
}

/* Is a property violated during the step? The row is still that of the state before it. */
static bool violates_during(successors *s, const node_result *r)
{
    uint32_t now = s->row.numbers[row_past(&s->row)], facts = 0, nodes[SEARCH_NODES_MAX];
    for (uint32_t i = 0; i < r->moments && !s->violated && !s->skips_moments; i++) {
        const step_moment m = *node_steps_moment(s->nodes, r->first_moment + i);
        for (; facts < m.facts; facts++) {
            uint32_t fact = node_steps_fact(s->nodes, r->first_fact + facts);
            now = judge_after(s->options->judge, now, fact);
        }
        memcpy(nodes, s->row.numbers, s->row.n * sizeof *nodes);
        judge_with_all_nodes(s, &m, now, nodes,
                             s->starts && m.is_operation ? s->node + 1 : s->row.n);
    }
    return s->violated != NULL;
}

/* The search ends within a step. */
static void end_within(successors *s, search_end end, uint32_t input, fate f, uint32_t choice)
{
    s->block->end = end;
    s->block->is_within = true;
    s->block->is_second = s->tried == 2;
    s->block->first_of_two = s->first;
    s->block->failing = origin_of(s, input, f, choice);
}

/* Bits of the faults in the row. */
enum { LOSSES = 0, DUPLICATES = 6, CRASHES = 12, PAUSES = 18, RESTARTS = 24 };

static uint32_t left_of(const successors *s, uint32_t fault)
{
    return s->row.numbers[row_faults(&s->row)] >> fault & FAULTS_MAX;
}

static bool is_left(const successors *s, uint32_t fault)
{
    return left_of(s, fault) > 0;
}

/* A bit for each of the first `count` nodes that is down. */
static uint32_t down_nodes(const successors *s, uint32_t count)
{
    uint32_t down = 0;
    for (uint32_t i = 0; i < count; i++) {
        down |= (uint32_t)!node_steps_view(s->nodes, s->row.numbers[i])->is_up << i;
    }
    return down;
}

/* Those of `nodes` that the list of a fault does not allow. */
static uint32_t not_among(uint32_t nodes, uint64_t list)
{
    return list == 0 ? 0 : nodes & ~(uint32_t)list;
}

/* Each node that is down needs a fault of its own whose list allows it: a crash without a restart,
 * or one of the `restarts` that are left. Which one it is stays open as long as possible. */
static bool can_be_down(const search_options *o, uint32_t down, uint32_t restarts)
{
    const uint32_t must_stay = not_among(down, o->restart_nodes),
                   must_restart = not_among(down, o->crash_nodes), stay = o->crashes - o->restarts;
    return (must_stay & must_restart) == 0 && (uint32_t)__builtin_popcount(must_stay) <= stay &&
           (uint32_t)__builtin_popcount(must_restart) <= restarts &&
           (uint32_t)__builtin_popcount(down) <= stay + restarts;
}

static bool can_restart(const successors *s, uint32_t node, const node_view *v)
{
    return !v->is_up && is_left(s, RESTARTS) && !not_among(1u << node, s->options->restart_nodes) &&
           can_be_down(s->options, down_nodes(s, s->row.n) & ~(1u << node),
                       left_of(s, RESTARTS) - 1);
}

/* Can the node crash at this input? Nodes boot in the order of their IDs. */
static bool can_crash(const successors *s, uint32_t node, uint32_t input)
{
    return is_left(s, CRASHES) &&
           can_be_down(s->options,
                       down_nodes(s, input == INPUT_BOOT ? node : s->row.n) | 1u << node,
                       left_of(s, RESTARTS) - (input == INPUT_RESTART));
}

static uint32_t left_after(const successors *s, uint32_t fault)
{
    return s->row.numbers[row_faults(&s->row)] - (UINT32_C(1) << fault);
}

static void use(successors *s, uint32_t fault)
{
    row_set(&s->row, row_faults(&s->row), left_after(s, fault));
}

static bool can_crash_in(successors *s, uint32_t input)
{
    const uint32_t node = s->row.numbers[s->node];
    return can_crash(s, s->node, input) && !is_over(s) &&
           (input >= INPUT_BOOT || node_steps_accepts(s->nodes, node, input));
}

/* The node crashes while it handles the input. */
static void crash_within(successors *s, uint32_t input, uint32_t place, uint32_t rest)
{
    uint32_t next = node_steps_crashes(s->nodes, s->row.numbers[s->node], input);
    if (next == CRASHES_UNKNOWN) {
        end_within(s, SEARCH_PROBLEM, input, FATE_ARRIVES, 0);
        return;
    }
    static_assert(FATE_CRASH + STEP_CRASHES_MAX <= UINT8_MAX, "an origin has a byte for a fate");
    for (fate f = FATE_CRASH; next != 0 && !is_over(s); f++) {
        const node_crash crash = *node_steps_crash(s->nodes, next);
        uint32_t index = crash.result;
        for (uint32_t choice = 0; index != 0; choice++) {
            const node_result *r = node_steps_result(s->nodes, index);
            index = r->next;
            if (node_steps_view(s->nodes, r->node)->is_up) {
                continue;
            }
            if (s->tried == 0 && violates_during(s, r)) {
                end_within(s, SEARCH_JUDGED, input, f, choice);
                return;
            }
            if (place != 0) {
                row_set(&s->row, place, rest);
            }
            use(s, CRASHES);
            apply(s, r);
            finish_step(s, input, f, choice);
        }
        next = crash.next;
    }
}

static node_rights union_of(node_rights a, node_rights b)
{
    return (node_rights){a.held | b.held,       a.writes | b.writes,     a.leads | b.leads,
                         a.fencing | b.fencing, a.readable | b.readable, a.writable | b.writable};
}

/* If two steps of a run have the same instant and neither causes the other, some state allows both.
 * But the search takes one after the other, so it does not see a conflict of their brief rights.
 * A first boot can have the same instant as any step. */
static void note_brief_rights(successors *s, uint32_t input, node_rights brief)
{
    static const node_rights all = {~0u, ~0u, 1, ~0u, ~0u, ~0u}, none;
    for (uint32_t i = 0; i < s->row.n; i++) {
        const node_rights known = s->with_brief >> i & 1 ? s->brief[i] : none;
        if (i == s->node) {
            s->brief[i] = union_of(known, brief);
        } else {
            state_compare_rights(s->options, s->nodes, brief, s->row.numbers[i],
                                 input == INPUT_BOOT ? all : known);
        }
    }
    s->with_brief |= 1u << s->node;
}

/* A violation that the state after the step does not show; SEARCH_COMPLETE: there is none. */
static inline search_end violation_within(successors *s, uint32_t input, const node_result *r)
{
    if (r->moments > 0 && violates_during(s, r)) {
        return SEARCH_JUDGED;
    }
    if (r->brief == 0) {
        return SEARCH_COMPLETE;
    }
    const node_rights brief = node_steps_brief_rights(s->nodes, r);
    note_brief_rights(s, input, brief);
    return state_brief_violation(s->options, s->nodes, s->row.numbers, s->row.n, s->node, brief);
}

/* The results of take_input() after which messages of the node to itself wait. If each event
 * of this instant is a step, all results. */
static void take_patiently(successors *s, uint32_t input, uint32_t place, uint32_t rest)
{
    const bool takes_all = s->options->sees_nodes && (s->starts || instant_node(s) < s->row.n);
    uint32_t node = node_steps_patient(s->nodes, s->row.numbers[s->node]);
    uint32_t index = node_steps_take(s->nodes, node, input);
    if (index == 0) {
        end_within(s, SEARCH_PROBLEM, input, FATE_ARRIVES, 0);
    }
    for (uint32_t choice = 0; index != 0 && index != STEP_MUST_WAIT && !is_over(s); choice++) {
        const node_result r = *node_steps_result(s->nodes, index);
        index = r.next;
        if (r.brief != 0 && node_steps_view(s->nodes, node)->has_own) {
            /* Only a search with `sees_nodes` has the steps of rivals here. */
            node_steps_omit(s->nodes, OMITS_OWN_MARKS);
        }
        const search_end end = takes_all ? violation_within(s, input, &r) : SEARCH_COMPLETE;
        if (end != SEARCH_COMPLETE) {
            end_within(s, end, input, FATE_FIRST, choice);
        } else if (takes_all || node_steps_view(s->nodes, r.node)->has_own) {
            if (r.facts > 0 && s->tried == 0) {
                node_steps_omit(s->nodes, OMITS_OWN_ORDER);
            }
            if (place != 0) {
                row_set(&s->row, place, rest);
            }
            apply(s, &r);
            finish_step(s, input, FATE_FIRST, choice);
        }
    }
}

/* Do messages of a node to itself wait, while all nodes make steps and can crash in them? */
static bool is_within_split_instant(const successors *s)
{
    return s->options->sees_nodes && s->tried == 0 && instant_node(s) < s->row.n;
}

/* All possible results of an input of the node. If the input is a message, `rest` is what remains
 * of the channel at `place`. If it is a call of the process at `place`, the process is then
 * `rest`. If it is a fault, `rest` contains the faults that are left. */
static void take_input(successors *s, uint32_t input, uint32_t place, uint32_t rest)
{
    bool has_moments = false; /* for a crash */
    bool has_own = false, waits = node_steps_view(s->nodes, s->row.numbers[s->node])->has_own;
    if (s->is_patient) {
        take_patiently(s, input, place, rest);
        if ((s->tried == 2 || is_within_split_instant(s)) && can_crash_in(s, input)) {
            crash_within(s, input, place, rest);
        }
        return;
    }
    uint32_t index = node_steps_take(s->nodes, s->row.numbers[s->node], input);
    if (index == STEP_MUST_WAIT) {
        row_undo(&s->row);
        return;
    }
    if (index == 0) {
        end_within(s, SEARCH_PROBLEM, input, FATE_ARRIVES, 0);
        return;
    }
    for (uint32_t choice = 0; index != 0; choice++) {
        const node_result *r = node_steps_result(s->nodes, index);
        index = r->next;
        const search_end end = s->tried == 0 ? violation_within(s, input, r) : SEARCH_COMPLETE;
        if (end != SEARCH_COMPLETE) {
            end_within(s, end, input, FATE_ARRIVES, choice);
            return;
        }
        if (place != 0) {
            row_set(&s->row, place, rest);
        }
        has_moments |= r->count > 0 || r->has_own || r->has_lost || r->has_synced;
        has_own |= r->has_own;
        apply(s, r);
        finish_step(s, input, FATE_ARRIVES, choice);
    }
    s->has_own |= has_own;
    if ((has_moments || waits) && s->tried == 0 && can_crash_in(s, input)) {
        crash_within(s, input, place, rest);
    }
}

/* The message at `position` of a channel is lost or duplicated. */
static void fail_message(successors *s, uint32_t place, uint32_t position, uint32_t message)
{
    const uint32_t channel = s->row.numbers[place];
    uint32_t choice = 0; /* equal messages before it */
    for (uint32_t i = 0; s->options->fifo && i < position; i++) {
        choice += channels_message(s->channels, channel, i).message == message;
    }
    if (is_left(s, LOSSES)) {
        row_set(&s->row, place, channels_remove(s->channels, channel, position));
        use(s, LOSSES);
        finish_step(s, message, FATE_LOST, choice);
    }
    if (is_left(s, DUPLICATES)) {
        row_set(&s->row, place, channels_repeat(s->channels, channel, position));
        use(s, DUPLICATES);
        finish_step(s, message, FATE_DUPLICATE, choice);
    }
}

/* What can happen to the message at `position` of a channel. */
static void step_message(successors *s, uint32_t place, uint32_t position, uint32_t message)
{
    uint32_t channel = s->row.numbers[place],
             rest = channels_remove(s->channels, channel, position);
    uint32_t then = s->options->keeps ? channels_stay(s->channels, channel, position) : rest;
    if ((s->options->follows & FOLLOW_TOKENS) && node_steps_token(s->nodes, message) != NO_TOKEN) {
        then = channels_hand_on(s->channels, then, message);
    }
    if (node_steps_view(s->nodes, s->row.numbers[s->node])->is_up) {
        take_input(s, message, place, then);
    } else {
        row_set(&s->row, place, then);
        finish_step(s, message, FATE_ARRIVES, 0);
    }
    const bool can_fail = is_left(s, LOSSES) || is_left(s, DUPLICATES);
    /* Within an instant of one node, faults have happened before: see fail_messages_early(). But if
     * all nodes make steps, the message itself can be from this instant. */
    if (can_fail && (is_within_split_instant(s) ||
                     (!s->is_patient && s->tried == 0 && instant_node(s) == s->row.n))) {
        fail_message(s, place, position, message);
    }
}

static bool are_equal(const transit *a, const transit *b)
{
    return a->message == b->message && a->wait.min == b->wait.min && a->wait.max == b->wait.max &&
           a->gap.min == b->gap.min && a->gap.max == b->gap.max;
}

/* Must the message wait for those of its sender to itself, and was it not also sent before? */
static bool is_just_sent(const successors *s, uint32_t channel, uint32_t message)
{
    uint32_t sender = s->row.numbers[s->from], count = 0;
    if (is_timed(s) || s->from == s->node || !node_steps_view(s->nodes, sender)->has_own) {
        return false;
    }
    for (uint32_t i = 0; i < channels_count(s->channels, channel); i++) {
        count += channels_message(s->channels, channel, i).message == message;
    }
    return node_steps_just_sent(s->nodes, sender, s->node, message) >= count;
}

static void step_channel(successors *s, uint32_t place)
{
    uint32_t channel = s->row.numbers[place], count = channels_next(s->channels, channel);
    transit before = {0};
    for (uint32_t i = 0; i < count && !is_over(s); i++) {
        const transit t = channels_message(s->channels, channel, i);
        if (t.wait.min == 0 && (i == 0 || !are_equal(&t, &before)) &&
            !is_just_sent(s, channel, t.message)) {
            step_message(s, place, i, t.message);
        }
        before = t;
    }
}

/* A message usually fails when it would arrive. On a FIFO link, that leaves out those that would
 * arrive within an instant that begins now, and a first one that the node never accepts. */
static void fail_messages_early(successors *s, uint32_t node)
{
    for (s->from = 0; s->from < s->row.n && !is_over(s); s->from++) {
        const uint32_t place = row_channel(&s->row, s->from, node), channel = s->row.numbers[place];
        const uint32_t count = channels_count(s->channels, channel);
        transit before = {0};
        for (uint32_t i = 0; count > 1 && i < count; i++) {
            const transit t = channels_message(s->channels, channel, i);
            const bool is_left_out =
                i == 0 ? t.wait.min > 0 &&
                             !node_steps_accepts(s->nodes, s->row.numbers[node], t.message)
                       : s->has_own && search_has_instants(s->options) && !are_equal(&t, &before);
            if (is_left_out) {
                fail_message(s, place, i, t.message);
            }
            before = t;
        }
    }
    s->from = node;
}

static bool calls_election(const successors *s, uint32_t node)
{
    return state_calls_election(s->options, s->nodes, s->row.numbers, s->row.n, node);
}

/* The process makes its next call, or ends. */
static void step_process(successors *s, uint32_t process)
{
    uint32_t place = row_processes(&s->row) + process, number = s->row.numbers[place];
    if (number != 0 && !process_waits(number) && !is_over(s)) {
        s->node = s->from = process_steps_node(s->options->processes, process);
        uint32_t call = process_steps_next_call(s->options->processes,
                                                &s->row.numbers[row_processes(&s->row)], process);
        take_input(s, INPUT_CALL + call, place,
                   process_steps_after_call(s->options->processes, number));
    }
}

/* Does the process now do something that concerns no other one, and go on? Not if it comes back to
 * an earlier position: it could do so for ever. */
static bool acts_alone(successors *s, uint32_t process)
{
    process_steps *p = s->options->processes;
    uint32_t node = s->row.numbers[process_steps_node(p, process)];
    uint32_t number = s->row.numbers[row_processes(&s->row) + process];
    const node_view *view = node_steps_view(s->nodes, node);
    if (number == 0 || process_waits(number) || !process_steps_are_private(p, number) ||
        !view->is_up || view->is_paused) {
        return false;
    }
    uint32_t index =
        node_steps_take(s->nodes, node, INPUT_CALL + process_steps_view(p, number)->call);
    const node_result r = *node_steps_result(s->nodes, index);
    uint32_t after =
        r.answers == 1
            ? process_steps_hear(p, number + 1, node_steps_answer(s->nodes, r.first_answer)->answer)
            : 0;
    return index != 0 && r.next == 0 && r.count + r.facts + r.moments == 0 && r.answers <= 1 &&
           (after == 0 || after > number + 1);
}

/* If a process acts alone, it does not matter when: then this is the only step of the state. */
static bool step_alone(successors *s)
{
    uint32_t process = 0,
             count = s->options->processes ? process_steps_count(s->options->processes) : 0;
    while (process < count && !acts_alone(s, process)) {
        process++;
    }
    if (process < count) {
        s->block->is_alone[s->position] = true;
        step_process(s, process);
    }
    return process < count;
}

/* What a node does by itself, and which messages arrive. */
void successors_step_running(successors *s, uint32_t node)
{
    const node_view v = *node_steps_view(s->nodes, s->row.numbers[node]);
    s->node = s->from = node;
    if (v.action != 0 && v.client.min == 0) {
        for (uint32_t i = 0; i < v.actions && !is_over(s); i++) {
            take_input(s, v.action + i, 0, 0);
        }
    }
    for (uint32_t i = 0; i < row_faults(&s->row) - row_processes(&s->row); i++) {
        if (process_steps_node(s->options->processes, i) == node) {
            step_process(s, i);
        }
    }
    if (calls_election(s, node)) {
        take_input(s, INPUT_ELECT, 0, 0);
    }
    for (uint64_t left = v.timers; left != 0 && !is_over(s); left &= left - 1) {
        take_input(s, INPUT_TIMER + (uint32_t)__builtin_ctzll(left), 0, 0);
    }
    for (s->from = 0; s->from < s->row.n && !is_over(s); s->from++) {
        uint32_t place = row_channel(&s->row, s->from, node);
        if (s->row.numbers[place] != 0) {
            step_channel(s, place);
        }
    }
    s->from = node;
}

void successors_step_patiently(successors *s, uint32_t node, uint32_t input)
{
    s->node = s->from = node;
    take_patiently(s, input, 0, 0);
    if (is_within_split_instant(s) && can_crash_in(s, input)) {
        crash_within(s, input, 0, 0);
    }
}

void successors_fail_in_instant(successors *s, uint32_t node, bool can_start)
{
    const node_view v = *node_steps_view(s->nodes, s->row.numbers[node]);
    s->node = s->from = node;
    if (v.is_up && can_crash(s, node, INPUT_CRASH)) {
        take_patiently(s, INPUT_CRASH, row_faults(&s->row), left_after(s, CRASHES));
    } else if (can_start && can_restart(s, node, &v)) {
        take_input(s, INPUT_RESTART, row_faults(&s->row), left_after(s, RESTARTS));
    }
}

/* Nothing can reach the node before it starts, so the order of its own messages always matters. */
static void restart(successors *s)
{
    const uint32_t place = row_faults(&s->row), rest = left_after(s, RESTARTS);
    take_input(s, INPUT_RESTART, place, rest);
    if (s->has_own && !is_over(s) && instant_is_searched(s)) {
        take_patiently(s, INPUT_RESTART, place, rest);
    }
}

static void step_node(successors *s, uint32_t node)
{
    const node_view v = *node_steps_view(s->nodes, s->row.numbers[node]);
    s->node = s->from = node;
    s->has_own = false;
    if (v.is_paused) {
        take_input(s, INPUT_RESUME, 0, 0);
    } else {
        successors_step_running(s, node);
    }
    if (s->options->fifo && v.is_up && (is_left(s, LOSSES) || is_left(s, DUPLICATES))) {
        fail_messages_early(s, node);
    }
    if (s->has_own && !is_over(s)) {
        instant_begin(s, node);
    }
    if (can_restart(s, node, &v) && !is_over(s)) {
        restart(s);
    }
    if (v.is_up && can_crash(s, node, INPUT_CRASH) && !is_over(s)) {
        take_input(s, INPUT_CRASH, row_faults(&s->row), left_after(s, CRASHES));
    }
    if (v.is_up && !v.is_paused && is_timed(s) && is_left(s, PAUSES) && !is_over(s)) {
        take_input(s, INPUT_PAUSE, row_faults(&s->row), left_after(s, PAUSES));
    }
}

/* ---------------------------------------------------------------------------------------- time */

/* The time until a message of the channel arrives. If the node does not accept it yet, this changes
 * nothing. */
static interval next_message(const successors *s, uint32_t place)
{
    uint32_t channel = s->row.numbers[place], node = s->row.numbers[(place - s->row.n) % s->row.n];
    if (!node_steps_are_selective(s->nodes) || !node_steps_view(s->nodes, node)->is_up) {
        return channels_wait(s->channels, channel);
    }
    interval next = {INTERVAL_ENDLESS, INTERVAL_ENDLESS};
    for (uint32_t i = 0; i < channels_next(s->channels, channel); i++) {
        const transit t = channels_message(s->channels, channel, i);
        next = node_steps_accepts(s->nodes, node, t.message) ? interval_sooner(next, t.wait) : next;
    }
    return next;
}

/* The interval in which the next event happens, if it is no fault. */
static interval next_event(successors *s)
{
    interval next = {INTERVAL_ENDLESS, INTERVAL_ENDLESS};
    for (uint32_t i = 0; i < s->row.n; i++) {
        const node_view *v = node_steps_view(s->nodes, s->row.numbers[i]);
        /* A longer time passes in several steps. */
        uint16_t until = v->until == UINT32_MAX ? INTERVAL_ENDLESS
                                                : (uint16_t)MIN(v->until, INTERVAL_ENDLESS - 1);
        if (v->is_paused) {
            next = interval_sooner(next, v->resumes);
            continue;
        }
        next = interval_sooner(next, (interval){until, until});
        next.min = calls_election(s, i) || can_restart(s, i, v) ? 0 : next.min;
        next = v->action != 0 ? interval_sooner(next, v->client) : next;
        for (uint32_t from = 0; from < s->row.n; from++) {
            uint32_t place = row_channel(&s->row, from, i);
            next = s->row.numbers[place] ? interval_sooner(next, next_message(s, place)) : next;
        }
    }
    return next;
}

/* Lets time pass until something new can happen. If something can happen already, one tick passes:
 * what follows from it can depend on when it happens. */
static void step_time(successors *s)
{
    const interval next = next_event(s);
    if (next.max == 0 || next.min == INTERVAL_ENDLESS) {
        return;
    }
    uint32_t ticks = next.min > 0 ? next.min : 1;
    uint64_t before = s->row.fingerprint;
    uint32_t nodes[SEARCH_NODES_MAX];
    for (uint32_t i = 0; i < s->row.n; i++) {
        nodes[i] = s->row.numbers[i];
        row_set(&s->row, i, nodes[i] ? node_steps_pass(s->nodes, nodes[i], ticks) : 0);
    }
    for (uint32_t place = s->row.n; place < row_processes(&s->row); place++) {
        uint32_t number = s->row.numbers[place];
        if (number != 0) {
            row_set(&s->row, place,
                    channels_pass(s->channels, number, ticks, nodes[place % s->row.n]));
        }
    }
    note_time_in_past(s);
    if (s->row.fingerprint == before) {
        row_undo(&s->row); /* the same state: nothing depends on the time any more */
    } else {
        s->node = s->from = 0;
        finish_step(s, INPUT_TIME + ticks, FATE_ARRIVES, 0);
    }
}

/* --------------------------------------------------------------------------------------- public */

uint32_t successors_faults(const search_options *o)
{
    return o->losses << LOSSES | o->duplicates << DUPLICATES | o->crashes << CRASHES |
           o->pauses << PAUSES | o->restarts << RESTARTS;
}

void successors_start_node(successors *s, uint32_t state, uint32_t node)
{
    s->state = state;
    s->node = s->from = node;
    /* The whole step shows failures and omissions. */
    if (!s->options->sees_nodes || !search_has_instants(s->options) ||
        node_steps_take(s->nodes, s->row.numbers[node], INPUT_BOOT) == 0) {
        take_input(s, INPUT_BOOT, 0, 0);
        return;
    }
    s->starts = true;
    take_patiently(s, INPUT_BOOT, 0, 0);
    s->starts = false;
    if (can_crash_in(s, INPUT_BOOT)) {
        crash_within(s, INPUT_BOOT, 0, 0);
    }
}

void successors_find(successors *s, uint32_t state)
{
    s->state = state;
    s->events = s->with_brief = 0;
    s->has_requests = s->can_request = false;
    s->can_stay_down = is_left(s, RESTARTS) && can_be_down(s->options, down_nodes(s, s->row.n), 0);
    if (step_alone(s)) {
        return;
    }
    uint32_t waiting = instant_node(s);
    if (waiting < s->row.n) {
        instant_go_on(s, waiting);
        return;
    }
    for (uint32_t node = 0; node < s->row.n && !is_over(s); node++) {
        step_node(s, node);
    }
    if (is_timed(s) && !is_over(s)) {
        step_time(s);
    }
}
