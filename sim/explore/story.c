#include "explore/story.h"

#include "base/map.h"
#include "explore/answers.h"
#include "explore/client_state.h"
#include "explore/judge.h"
#include "explore/process_steps.h"
#include "explore/schedule.h"
#include "explore/state_checks.h"

#include <string.h>

typedef struct story {
    node_steps *steps;
    const search_options *options;
    const property_judge *judge;
    search_result *result;
    uint32_t nodes[SEARCH_NODES_MAX]; /* what each node is */
    GArray *numbers;                  /* uint32_t: number of each message of the result */
    GArray *present; /* guint: indexes of the messages that can still arrive, ascending */
    bool keeps;      /* a message can arrive again and again */
    map counts;      /* link, component and type -> uint64_t: messages so far */
    uint32_t n;
    int64_t now;                            /* ticks since the start */
    uint32_t armed[SEARCH_NODES_MAX][64];   /* the step that armed each timer */
    uint32_t pending[SEARCH_NODES_MAX][64]; /* 1 + its index in `timers` of the result; 0: none */
    uint64_t late[SEARCH_NODES_MAX];        /* timers that have expired while their node paused */
    /* Ticks since the start: when each timer and each client is due, and each node has resumed. */
    int64_t timer_due[SEARCH_NODES_MAX][64];
    time_bounds client_due[SEARCH_NODES_MAX];
    int64_t resumed[SEARCH_NODES_MAX];
    process_steps *processes; /* NULL: there are none */
    uint32_t numbers_of_processes[SEARCH_PROCESSES_MAX];
    int64_t slept[SEARCH_PROCESSES_MAX]; /* ns, before the next call of each process */
    uint32_t triggers[SEARCH_NODES_MAX][RECORD_KINDS]; /* counts, see node_steps_triggers() */
    record_kind last_trigger[SEARCH_NODES_MAX];
} story;

static search_message *message_at(const story *s, guint i)
{
    return &g_array_index(s->result->messages, search_message, i);
}

static guint present_at(const story *s, guint i)
{
    return g_array_index(s->present, guint, i);
}

/* Returns its index. */
static uint32_t append_message(story *s, search_message m, uint32_t number)
{
    const guint index = s->numbers->len;
    g_array_append_val(s->result->messages, m);
    g_array_append_val(s->numbers, number);
    g_array_append_val(s->present, index);
    return index;
}

static void add_message(story *s, uint32_t from, const node_output *out)
{
    search_message m = {.from = from, .to = out->to, .sent = s->result->steps->len};
    const void *body = node_steps_message(s->steps, out->message, &m.component, &m.type, &m.size);
    m.body = s->result->bodies->len;
    g_byte_array_append(s->result->bodies, body, m.size);
    g_byte_array_set_size(s->result->bodies, (m.body + m.size + 7) / 8 * 8);
    const uint64_t kind = (m.from * s->n + m.to) * STACK_MAX + m.component;
    uint64_t *count = map_at(&s->counts, kind << 32 | m.type);
    m.nth = (uint32_t)++*count;
    append_message(s, m, out->message);
}

static uint32_t add_copy(story *s, uint32_t index, uint32_t sent)
{
    search_message copy = *message_at(s, index);
    uint32_t number = g_array_index(s->numbers, uint32_t, index);
    copy.is_copy = true;
    copy.sent = sent;
    copy.arrived = copy.overtaken = 0;
    return append_message(s, copy, number);
}

/* The oldest one with this number that has not arrived; a fault can also hit a later one. If all
 * have arrived, messages stay, and it is a copy. */
static uint32_t find_message(story *s, const origin *o)
{
    guint arrived = 0;
    uint32_t skipped = o->fate == FATE_LOST || o->fate == FATE_DUPLICATE ? o->choice : 0;
    for (guint k = 0; k < s->present->len; k++) {
        const guint i = present_at(s, k);
        const search_message *m = message_at(s, i);
        if (m->to == o->node && g_array_index(s->numbers, uint32_t, i) == o->input) {
            if (m->arrived == 0 && skipped-- == 0) {
                return i;
            }
            arrived = m->is_lost ? arrived : i;
        }
    }
    return add_copy(s, arrived, message_at(s, arrived)->sent);
}

/* The message has handed on its token, so its copies do not. */
static void hand_on(story *s, uint32_t index)
{
    const search_message *m = message_at(s, index);
    uint32_t number = g_array_index(s->numbers, uint32_t, index);
    for (guint k = 0; node_steps_token(s->steps, number) != NO_TOKEN && k < s->present->len; k++) {
        const guint i = present_at(s, k);
        uint32_t *other = &g_array_index(s->numbers, uint32_t, i);
        if (*other == number && message_at(s, i)->to == m->to && message_at(s, i)->arrived == 0) {
            *other = node_steps_copy(s->steps, number);
        }
    }
}

static void take_message(story *s, uint32_t index, fate f)
{
    if (f == FATE_DUPLICATE) {
        add_copy(s, index, s->result->steps->len);
        return;
    }
    search_message *m = message_at(s, index);
    m->arrived = s->result->steps->len;
    m->is_lost = f == FATE_LOST;
    m->overtaken = m->is_lost ? 0 : m->overtaken; /* it has never arrived */
    if (!m->is_lost) {
        hand_on(s, index);
    }
    for (guint k = 0; !s->keeps && k < s->present->len; k++) {
        if (present_at(s, k) == index) {
            g_array_remove_index(s->present, k);
        }
    }
}

/* Nodes and messages have other numbers when time has passed. */
static void pass_time(story *s, uint32_t ticks)
{
    s->now += ticks;
    for (uint32_t i = 0; i < s->n; i++) {
        for (uint32_t k = 0; k < node_steps_timers(s->steps); k++) {
            s->late[i] |= (uint64_t)(node_steps_timer(s->steps, s->nodes[i], k) < ticks) << k;
        }
        s->nodes[i] = node_steps_pass(s->steps, s->nodes[i], ticks);
    }
    for (guint k = 0; k < s->present->len; k++) {
        uint32_t *number = &g_array_index(s->numbers, uint32_t, present_at(s, k));
        *number = node_steps_pass_message(s->steps, *number, ticks);
    }
}

static void end_timer(story *s, const origin *o, uint32_t timer)
{
    uint32_t *pending = &s->pending[o->node][timer];
    if (*pending > 0) {
        search_timer *ended = &g_array_index(s->result->timers, search_timer, *pending - 1);
        ended->ended = s->result->steps->len;
        ended->expires = o->input == INPUT_TIMER + timer;
    }
    *pending = 0;
}

/* Notes which timers the step arms and stops. `before`: what the node was. */
static void note_timers(story *s, const origin *o, uint32_t before, const node_result *r,
                        search_step *step)
{
    for (uint32_t i = 0; i < node_steps_timers(s->steps); i++) {
        const int64_t left = node_steps_timer(s->steps, r->node, i);
        const search_timer new = {s->result->steps->len, UINT32_MAX,
                                  .duration = node_steps_duration(s->steps, r, i)};
        bool was_late = o->input == INPUT_RESUME && (s->late[o->node] >> i & 1);
        const int64_t left_before = node_steps_timer(s->steps, before, i);
        if (o->input != INPUT_TIMER + i && left_before == 0 && left != 0) {
            step->stops = 1 + s->armed[o->node][i];
        }
        if (o->input == INPUT_TIMER + i || left != left_before) {
            s->timer_due[o->node][i] = duration_after(s->now, left);
        }
        if (o->input == INPUT_TIMER + i || left != left_before || was_late || new.duration > 0) {
            end_timer(s, o, i);
            if (left != INT64_MAX) {
                g_array_append_val(s->result->timers, new);
                s->pending[o->node][i] = s->result->timers->len;
            }
            s->armed[o->node][i] = s->result->steps->len;
            s->late[o->node] &= ~(UINT64_C(1) << i);
        }
    }
}

static void note_due_timers(story *s)
{
    for (uint32_t node = 0; node < s->n; node++) {
        for (uint32_t i = 0; i < node_steps_timers(s->steps); i++) {
            if (s->pending[node][i] > 0) {
                g_array_index(s->result->timers, search_timer, s->pending[node][i] - 1).is_due =
                    node_steps_view(s->steps, s->nodes[node])->timers >> i & 1;
            }
        }
    }
}

/* In ticks. */
static time_bounds due_after(time_bounds start, interval wait)
{
    const int64_t max = wait.max == INTERVAL_ENDLESS ? INT64_MAX : wait.max;
    return bounds_sum(start, (time_bounds){wait.min, max});
}

/* When the message can reach its node, in ticks. A copy has the times of its original, unless
 * messages stay. */
static time_bounds message_due(const story *s, const search_message *m)
{
    if (m->is_copy && s->keeps) {
        return (time_bounds){0, INT64_MAX};
    }
    const search_message *original = m->is_copy ? search_original(s->result, m) : m;
    const int64_t sent = g_array_index(s->result->steps, search_step, original->sent).at;
    return due_after((time_bounds){sent, sent}, s->options->latency[m->from * s->n + m->to].all);
}

/* `before`: what the node was before the step. */
static void note_client_due(story *s, const origin *o, uint32_t before)
{
    const node_view *a = node_steps_view(s->steps, before),
                    *b = node_steps_view(s->steps, s->nodes[o->node]);
    const client_program *p = s->options->clients ? &s->options->clients[o->node] : NULL;
    const bool acts = input_action(o->input) != UINT32_MAX;
    time_bounds *due = &s->client_due[o->node];
    if (client_acts_apart(p) && o->input != INPUT_BOOT) { /* a pause does not move its times */
        *due = acts ? due_after(*due, p->actions[b->current].wait) : *due;
    } else if (acts || o->input == INPUT_BOOT || a->action != b->action ||
               a->client.max != b->client.max) {
        *due = due_after((time_bounds){s->now, s->now}, b->client);
    }
}

/* After a pause, the search lets the events that have waited happen in any order. Notes the
 * messages and the action of the client that a run would handle before this step, whatever their
 * times are. A counterexample delays them. It cannot delay a timer, so timers are not noted. */
static void note_overtaken(story *s, const origin *o, search_step *step)
{
    const node_view v = *node_steps_view(s->steps, s->nodes[o->node]);
    if (s->now == 0 || s->resumed[o->node] != s->now || !v.is_up || o->fate == FATE_LOST ||
        o->fate == FATE_DUPLICATE) {
        return;
    }
    const int64_t earliest = step->is_message ? message_due(s, message_at(s, step->input)).min
                             : input_is_timer(o->input)
                                 ? s->timer_due[o->node][o->input - INPUT_TIMER]
                             : input_action(o->input) != UINT32_MAX ? s->client_due[o->node].min
                                                                    : 0;
    step->passes_client = v.action != 0 && s->client_due[o->node].max < earliest;
    uint32_t blocked = 0; /* a bit for each sender whose messages wait behind a refused one */
    for (guint k = 0; k < s->present->len; k++) {
        const guint i = present_at(s, k);
        search_message *m = message_at(s, i);
        if (m->to != o->node || m->arrived > 0 || m->overtaken > 0 || (blocked >> m->from & 1) ||
            message_due(s, m).max >= earliest) {
            continue;
        }
        if (node_steps_accepts(s->steps, s->nodes[o->node],
                               g_array_index(s->numbers, uint32_t, i))) {
            m->overtaken = s->result->steps->len;
        } else {
            blocked |= (uint32_t)s->options->fifo << m->from;
        }
    }
}

/* The process that makes the call; see process_steps.h. */
static void begin_call(story *s, uint32_t node, uint32_t call, search_step *step)
{
    uint32_t size;
    const process_call *c = process_steps_call(s->processes, call, &size);
    step->is_call = true;
    step->process = process_steps_find(s->processes, node, c->call.process);
    uint32_t *number = &s->numbers_of_processes[step->process];
    step->was = *number;
    step->slept = s->slept[step->process];
    *number = process_steps_after_call(s->processes, *number);
}

static void tell_answers(story *s, const node_result *r, search_step *step)
{
    for (uint32_t i = 0; i < r->answers; i++) {
        const node_answer a = *node_steps_answer(s->steps, r->first_answer + i);
        uint32_t *number = &s->numbers_of_processes[a.process];
        const uint32_t before = *number;
        *number = process_steps_hear(s->processes, before, a.answer);
        if (*number != before) { /* otherwise it has not waited for this answer */
            bool is_own = step->is_call && a.process == step->process;
            bool is_woken = !is_own && !process_steps_is_kill(s->processes, a.answer);
            step->answer = is_own ? a.answer : step->answer;
            step->woken |= (uint32_t)is_woken << a.process;
            s->slept[a.process] = process_steps_slept(s->processes, a.process, before, a.answer);
        }
    }
}

static void count_triggers(story *s, uint32_t node, const node_result *r, search_crash *crash)
{
    uint32_t count;
    const uint8_t *kinds = node_steps_triggers(s->steps, r, &count);
    for (uint32_t i = 0; i < count; i++) {
        if (kinds[i] == TRIGGERS_CRASH) {
            crash->is_between = r->crashes_between;
            crash->after = s->last_trigger[node];
            crash->nth = s->triggers[node][crash->after];
        } else {
            s->last_trigger[node] = (record_kind)kinds[i];
            s->triggers[node][kinds[i]]++;
        }
    }
}

static void tell_step(story *s, const origin *o)
{
    if (input_is_time(o->input)) {
        pass_time(s, o->input - INPUT_TIME);
        return;
    }
    search_step step = {.node = o->node,
                        .input = o->input,
                        .at = s->now,
                        .tied_to = s->result->steps->len,
                        .is_of_start = o->input == INPUT_BOOT,
                        .is_message = o->input < INPUT_BOOT};
    const node_view *before = node_steps_view(s->steps, s->nodes[o->node]);
    for (uint32_t i = 0; i < s->n; i++) {
        step.is_of_start |= node_steps_view(s->steps, s->nodes[i])->takes_own == OWN_OF_START;
    }
    const uint32_t held = before->held, stray = before->stray;
    const bool was_granted_twice = before->is_granted_twice;
    const bool waited = before->waits || input_action(o->input) != UINT32_MAX;
    step.action = input_action(o->input) != UINT32_MAX ? input_action(o->input) : before->current;
    step.tag = before->tag;
    if (step.is_message) {
        step.input = find_message(s, o);
        step.is_duplicated = o->fate == FATE_DUPLICATE;
        take_message(s, step.input, o->fate);
    }
    const bool is_up = before->is_up;
    uint64_t due = before->timers;
    const uint32_t node_before = s->nodes[o->node];
    s->resumed[o->node] = o->input == INPUT_RESUME ? s->now : s->resumed[o->node];
    note_overtaken(s, o, &step);
    step.is_ignored = !is_up && (step.is_message || input_action(o->input) != UINT32_MAX);
    if (o->input >= INPUT_CALL) {
        begin_call(s, o->node, o->input - INPUT_CALL, &step);
    }
    if (input_is_timer(o->input)) {
        step.armed = s->armed[o->node][o->input - INPUT_TIMER];
        due &= ~(UINT64_C(1) << (o->input - INPUT_TIMER));
    }
    step.passes_timer = due != 0;
    if (o->fate >= FATE_CRASH) {
        step.crashes = true;
        uint32_t first = node_steps_crashes(s->steps, s->nodes[o->node], o->input);
        uint32_t moment = node_steps_crash(s->steps, first + o->fate - FATE_CRASH)->moment;
        step.crash = (search_crash){.own = crash_event(moment),
                                    .sends = crash_sends(moment),
                                    .is_immediate = crash_is_immediate(moment),
                                    .is_before_sync = crash_is_before_sync(moment)};
        s->nodes[o->node] = node_steps_doomed(s->steps, s->nodes[o->node], moment);
    }
    if (o->fate == FATE_FIRST) {
        s->nodes[o->node] = node_steps_patient(s->steps, s->nodes[o->node]);
    }
    if ((o->fate == FATE_ARRIVES && (is_up || !step.is_message)) || step.crashes ||
        o->fate == FATE_FIRST) {
        uint32_t index = node_steps_take(s->steps, s->nodes[o->node], o->input);
        step.is_random = index == 0 ? node_steps_fail_at_random(s->steps)
                                    : node_steps_result(s->steps, index)->next != 0;
        for (uint32_t i = index; i != 0; i = node_steps_result(s->steps, i)->next) {
            step.is_sampled |= node_steps_result(s->steps, i)->is_sampled;
        }
        for (uint32_t i = 0; i < o->choice; i++) {
            index = node_steps_result(s->steps, index)->next;
        }
        const node_result r = *node_steps_result(s->steps, index);
        for (uint32_t i = 0; index != 0 && i < r.count; i++) {
            add_message(s, o->node, node_steps_output(s->steps, r.first + i));
        }
        for (uint32_t i = 0; index != 0 && s->result->answers && i < r.facts; i++) {
            judge_add_answer(s->judge, node_steps_fact(s->steps, r.first_fact + i),
                             s->result->answers);
        }
        step.is_random &= index == 0 || r.has_drawn;
        step.sends_own = r.has_own;
        step.own_until_failure = index == 0 ? node_steps_own_until_failure(s->steps) : 0;
        step.loses_unsynced = r.loses_unsynced;
        tell_answers(s, &r, &step);
        count_triggers(s, o->node, &r, &step.crash);
        if (index != 0) {
            note_timers(s, o, s->nodes[o->node], &r, &step);
            s->nodes[o->node] = r.node;
        }
        const node_view *after = node_steps_view(s->steps, s->nodes[o->node]);
        step.is_granted = index != 0 && (after->held & ~held) != 0;
        step.stray = after->stray & ~stray;
        step.briefly_held = step.crashes ? 0 : node_steps_brief_rights(s->steps, &r).held;
        step.is_granted_twice = after->is_granted_twice && !was_granted_twice;
        step.is_answered = index != 0 && waited && after->is_up && !after->waits;
        step.has_own = index != 0 && after->has_own && o->input != INPUT_OWN;
    }
    for (uint32_t i = 0; i < s->n && o->fate == FATE_FIRST && !step.is_of_start; i++) {
        step.is_first |= node_steps_view(s->steps, s->nodes[i])->has_own;
    }
    note_client_due(s, o, node_before);
    g_array_append_val(s->result->steps, step);
}

/* The two accesses for which nothing decides which is first. */
static void tell_race(story *s)
{
    uint32_t race[2];
    bool is_race = state_race(s->processes, s->steps, s->nodes, s->numbers_of_processes, race);
    for (uint32_t i = 0; i < 2 && is_race; i++) {
        uint32_t node = process_steps_node(s->processes, race[i]);
        const process_view *v = process_steps_view(s->processes, s->numbers_of_processes[race[i]]);
        tell_step(s, &(origin){.node = node % 16, .input = INPUT_CALL + v->call});
    }
}

/* The process that has failed, as a number. */
static uint32_t find_raised(const story *s)
{
    uint32_t i = 0;
    while (process_steps_view(s->processes, s->numbers_of_processes[i])->next != PROCESS_FAILS) {
        i++;
    }
    return s->numbers_of_processes[i];
}

/* Sets `tied_to` of the steps of the node, from the last one to the first. */
static void tie_steps(const search_result *result, uint32_t node, bool is_timed)
{
    GArray *all = result->steps;
    search_step *steps = (search_step *)(void *)all->data;
    uint32_t *arming = g_new(uint32_t, all->len + result->timers->len); /* for later timers of 0 */
    uint32_t count = 0;
    for (guint i = 0; is_timed && i < result->timers->len; i++) {
        const search_timer *t = &g_array_index(result->timers, search_timer, i);
        if (t->is_due && steps[t->armed].node == node &&
            steps[t->armed].at == steps[all->len - 1].at) {
            arming[count++] = t->armed; /* it would expire after the last step */
        }
    }
    for (guint i = all->len; i-- > 0;) {
        while (count > 0 && arming[count - 1] >= i) {
            count--;
        }
        if (steps[i].node == node) {
            steps[i].tied_to = count > 0 ? arming[count - 1] : i;
            if (step_is_timer(&steps[i]) && steps[steps[i].armed].at == steps[i].at) {
                arming[count++] = steps[i].armed;
            }
        }
    }
    g_free(arming);
}

const search_message *search_original(const search_result *r, const search_message *copy)
{
    const search_message *m = (const search_message *)(const void *)r->messages->data;
    while (m->is_copy || m->from != copy->from || m->to != copy->to || m->nth != copy->nth ||
           m->component != copy->component || m->type != copy->type) {
        m++;
    }
    return m;
}

void story_tell(const story_source *from, uint32_t state, const GArray *cycle,
                search_result *result)
{
    story s = {.steps = from->nodes,
               .options = from->options,
               .judge = from->options->judge,
               .result = result,
               .numbers = g_array_new(FALSE, FALSE, sizeof(uint32_t)),
               .present = g_array_new(FALSE, FALSE, sizeof(guint)),
               .keeps = from->options->keeps,
               .n = from->n,
               .processes = from->options->processes};
    GArray *path = g_array_new(FALSE, FALSE, sizeof(uint32_t));
    result->steps = g_array_new(FALSE, TRUE, sizeof(search_step));
    result->messages = g_array_new(FALSE, TRUE, sizeof(search_message));
    result->timers = g_array_new(FALSE, TRUE, sizeof(search_timer));
    result->bodies = g_byte_array_new();
    if (result->end == SEARCH_JUDGED && s.processes == NULL) {
        result->answers = judge_new_answers(s.judge, result->property);
    }
    map_init(&s.counts, sizeof(uint64_t));
    memcpy(s.nodes, from->first, from->n * sizeof *s.nodes);
    for (uint32_t i = 0; s.processes && i < process_steps_count(s.processes); i++) {
        s.numbers_of_processes[i] = process_steps_start(s.processes, i);
        s.slept[i] = process_steps_slept(s.processes, i, 0, 0);
    }
    for (; state > 1; state = g_array_index(from->origins, origin, state).state) {
        g_array_append_val(path, state);
    }
    for (guint i = path->len; i-- > 0;) {
        tell_step(&s, &g_array_index(from->origins, origin, g_array_index(path, uint32_t, i)));
    }
    if (result->end == SEARCH_RACES) {
        tell_race(&s);
    }
    result->raised = result->end == SEARCH_RAISES ? find_raised(&s) : 0;
    if (result->end == SEARCH_ENDLESS &&
        (state_requesting_servers(from->options, s.steps, s.nodes, s.numbers_of_processes) >>
             result->starved &
         1)) {
        result->end = SEARCH_STARVES;
    }
    if (result->answers && state_clients_have_ended(from->options, s.steps, s.nodes, s.n)) {
        g_clear_pointer(&result->answers, answers_free); /* a repetition has all requests */
    }
    note_due_timers(&s);
    for (uint32_t node = 0; node < s.n; node++) {
        tie_steps(result, node, from->options->times.tick > 0);
    }
    result->repeats = result->steps->len;
    for (guint i = 0; cycle && i < cycle->len; i++) {
        tell_step(&s, &g_array_index(cycle, origin, i));
    }
    g_array_free(path, TRUE);
    g_array_free(s.numbers, TRUE);
    g_array_free(s.present, TRUE);
    map_clear(&s.counts);
}
