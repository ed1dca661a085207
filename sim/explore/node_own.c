/*
 * The messages of a node to itself, see instants.h.
 *
 * In a run, at() sets its alarm when all nodes have booted, and the alarm puts the request at the
 * end of the queue. So the request comes after the messages that earlier events of its instant have
 * sent, and before those that these messages cause. Such events are the timers and messages of a
 * first boot, and a restart.
 */
#include "explore/node_steps_internal.h"

#include <string.h>

/* The lists contain the number of such messages, then these messages, then a node_output for each
 * message to another node that cannot arrive before the first of them. */
static const uint32_t *own_of(const node_steps *s, const client *c, uint32_t *count,
                              const node_output **sent, uint32_t *sent_count)
{
    uint32_t size = sizeof(uint32_t);
    static const uint32_t none[1];
    const uint32_t *list = c->own ? numbers_bytes(s->waiting, c->own, &size) : none;
    *count = list[0];
    *sent = (const node_output *)(const void *)&list[1 + *count];
    *sent_count = (size / (uint32_t)sizeof *list - 1 - *count) / 2;
    return &list[1];
}

void node_steps_load_own(node_steps *s)
{
    uint32_t count, sent_count;
    const node_output *sent;
    const uint32_t *own = own_of(s, &s->client, &count, &sent, &sent_count);
    g_array_set_size(s->own, 0);
    g_array_append_vals(s->own, own, count);
    g_array_set_size(s->sent, 0);
    g_array_append_vals(s->sent, sent, sent_count);
    s->client.own = s->client.lets_wait = 0;
    s->has_own = false;
    s->own_record = s->before_own = 0;
}

/* Can this output of the present step arrive before the messages of the node to itself? */
static bool can_come_first(const node_steps *s, guint output)
{
    const uint32_t to = g_array_index(s->outputs, node_output, output).to;
    return (s->times.instant_to[s->client.id] >> to & 1) &&
           (s->times.shuffles || output < s->before_own);
}

void node_steps_note_events(node_steps *s, bool has_booted, guint first)
{
    for (uint32_t i = 0; i < steps_timers(s->world); i++) {
        const bool is_armed = steps_timer_left(s->world, s->client.id, i) >= 0;
        const bool is_zero = steps_timer_is_zero(s->world, s->client.id, i);
        s->boot_timers[s->client.id] |= (uint64_t)(has_booted && is_armed) << i;
        s->zero_timers[s->client.id] |= (uint64_t)is_zero << i;
    }
    for (guint i = first; has_booted && i < s->outputs->len; i++) {
        const node_output *out = node_steps_output(s, i);
        uint32_t component, type, size;
        node_steps_message(s, out->message, &component, &type, &size);
        s->boot_messages[out->to][component] |= UINT64_C(1) << type % 64;
    }
}

uint64_t node_steps_zero_timers(const node_steps *s, uint32_t id)
{
    return s->zero_timers[id];
}

/* Can a run have this input before an alarm of at() of the same instant? */
static bool can_precede_alarm(const node_steps *s, uint32_t input)
{
    if (input < INPUT_BOOT) {
        uint32_t component, type, size;
        node_steps_message(s, input, &component, &type, &size);
        return s->boot_messages[s->client.id][component] >> type % 64 & 1;
    }
    return input_is_timer(input) ? s->boot_timers[s->client.id] >> (input - INPUT_TIMER) & 1
                                 : input == INPUT_RESTART;
}

/* Can at() make a request to the present node at this instant? */
static bool is_request_due(const node_steps *s)
{
    return client_acts_apart(node_steps_program(s)) && s->client.rounds > 0 &&
           s->client.wait.min == 0;
}

/* Does it matter which messages are ahead of a request? With `sees_nodes`, it can be one to any
 * node. */
static bool expects_request(const node_steps *s)
{
    bool expects = is_request_due(s);
    for (uint32_t i = 0; s->sees_nodes && s->clients && i < world_nodes(s->world); i++) {
        expects |= client_acts_apart(&s->clients[i]) && s->clients[i].count > 0;
    }
    return expects;
}

static bool has_armed_zero_timer(const node_steps *s)
{
    bool has = s->client.has_zero_timer;
    for (uint32_t i = 0; i < steps_timers(s->world) && !has; i++) {
        has = steps_timer_is_zero(s->world, s->client.id, i);
    }
    return has;
}

void node_steps_note_before_own(node_steps *s, uint32_t input, guint first)
{
    if (can_precede_alarm(s, input)) {
        s->client.ahead = (uint16_t)MIN(1 + s->own->len, UINT16_MAX);
    }
    if (s->outputs->len > first && (s->times.early_replies >> s->client.id & 1)) {
        node_steps_omit(s, OMITS_OWN_BETWEEN);
    }
    if (s->times.delays_own) {
        node_steps_omit(s, OMITS_OWN_DELAY);
    }
    for (guint i = first; i < s->outputs->len; i++) {
        if (can_come_first(s, i)) {
            node_steps_omit(s, OMITS_OWN_REACTION);
        }
    }
}

/* Message `index` is the next one. Returns the first one that a request without a delay overtakes
 * in a run, but not in the search; G_MAXUINT: none. Such a request waits for the messages that are
 * already sent, unless it directly follows a release or a grant. */
static guint first_overtaken(const node_steps *s, guint index, bool has_booted)
{
    const client *c = &s->client;
    const client_program *p = node_steps_program(s);
    const client_action *a = c->rounds > 0 && !c->waits ? &p->actions[c->next] : NULL;
    if (a == NULL || !client_action_is_immediate(a)) {
        return G_MAXUINT;
    }
    if (has_booted) {
        return p->start.max > 0 && !p->starts_often_at_zero ? G_MAXUINT : s->own->len;
    }
    const bool follows_release = c->next > 0 && p->actions[c->next - 1].releases;
    if (client_acts_apart(p) || a->acquires || follows_release) {
        return index == 0 ? G_MAXUINT : index; /* see instants.h for the first message */
    }
    return s->own->len;
}

/* Notes what can happen in a run, but not in the search, before message `index` arrives. */
static void note_omissions(node_steps *s, guint index, bool has_booted)
{
    if ((index > 0 || has_booted) && (s->times.overtakes_own || has_armed_zero_timer(s))) {
        node_steps_omit(s, OMITS_OWN_BETWEEN);
    }
    if (index > 0 && index < s->client.ahead && is_request_due(s)) {
        node_steps_omit(s, OMITS_OWN_CLIENT);
    }
    if (index > 0 && !has_booted && s->is_selective) { /* a waiting message can be accepted now */
        node_steps_omit(s, OMITS_OWN_BETWEEN);
    }
}

/* The bit of the token in message `index`; 0: it has none, or the search does not follow tokens. */
static uint32_t carried_by(const node_steps *s, guint index)
{
    uint32_t component, type, size;
    const void *body =
        node_steps_message(s, g_array_index(s->own, uint32_t, index), &component, &type, &size);
    const uint32_t token = node_steps_token_in(s, component, type, body, size);
    return token == NO_TOKEN ? 0 : UINT32_C(1) << token;
}

/* Handles message `index`. If the node loses a page or a token here, perhaps no state shows that it
 * has had it. A state shows a token that was there before the step, or is in flight after it. */
static bool handle_message(node_steps *s, guint index)
{
    const token_hands hands = s->hands;
    const guint count = s->own->len;
    const node_marks before = marks_of(&s->mark_fields, s->world, s->client.id);
    const bool fine = node_steps_step_message(s, g_array_index(s->own, uint32_t, index), false);
    const node_marks after = marks_of(&s->mark_fields, s->world, s->client.id);
    s->received.writable |= before.writable & ~after.writable;
    s->received.readable |= s->received.writable | (before.readable & ~after.readable);
    const uint32_t received = hands.received == NO_TOKEN ? 0 : UINT32_C(1) << hands.received;
    const uint32_t shown = hands.had | received | (s->hands.sent & ~hands.sent);
    if (before.tokens & ~after.tokens & ~shown) {
        node_steps_omit(s, OMITS_OWN_MARKS);
    }
    /* No state counts a token in such a message. It must be the only one here, and not vanish. */
    const uint32_t carried = carried_by(s, index);
    uint32_t kept = after.tokens | s->hands.sent;
    for (guint i = count; i < s->own->len; i++) {
        kept |= carried_by(s, i);
    }
    if (carried & (before.tokens | hands.sent | ~kept)) {
        node_steps_omit(s, OMITS_OWN_TOKEN);
    }
    return fine;
}

bool node_steps_handle_own(node_steps *s, bool has_booted)
{
    enum { OWN_MAX = 10000 };
    guint overtaken = G_MAXUINT;
    bool has_waited = true; /* the client, before the last event */
    bool fine = true;
    for (guint i = 0; i < s->own->len && fine; i++) {
        if (i == OWN_MAX) {
            node_steps_refuse(s, STEP_ENDLESS);
            break;
        }
        overtaken = has_waited ? first_overtaken(s, i, has_booted) : overtaken;
        has_waited = s->client.waits;
        if (i >= overtaken) {
            node_steps_omit(s, has_booted ? OMITS_OWN_REQUEST : OMITS_OWN_CLIENT);
        }
        note_omissions(s, i, has_booted);
        s->clock_readers |= steps_clock_readers(s->world);
        node_steps_begin_event(s);
        const guint facts = s->facts->len;
        s->own_handled++;
        fine = handle_message(s, i);
        if (s->facts->len > facts && (has_booted || facts > s->first_fact)) {
            node_steps_omit(s, OMITS_OWN_ORDER);
        }
    }
    g_array_set_size(s->own, 0);
    s->client.ahead = s->client.has_zero_timer = 0;
    return fine;
}

bool node_steps_handle_first_own(node_steps *s)
{
    uint32_t message = g_array_index(s->own, uint32_t, 0);
    g_array_remove_index(s->own, 0);
    s->client.takes_own = MAX(s->client.takes_own, OWN_ARRIVES);
    s->client.ahead -= s->client.ahead > 0;
    return node_steps_step_message(s, message, false);
}

void node_steps_save_own(node_steps *s, guint first)
{
    if (s->own->len == 0 || !world_is_up(s->world, s->client.id)) {
        s->client.takes_own = OWN_WAITS;
        s->client.ahead = s->client.has_zero_timer = 0;
        return;
    }
    s->client.ahead = expects_request(s) ? s->client.ahead : 0;
    s->client.has_zero_timer = has_armed_zero_timer(s);
    guint count = s->own->len;
    g_array_prepend_val(s->own, count);
    if (s->sees_nodes) {
        g_array_append_vals(s->own, s->sent->data, 2 * s->sent->len);
        for (guint i = first; i < s->outputs->len; i++) {
            if (!can_come_first(s, i)) {
                g_array_append_vals(s->own, &g_array_index(s->outputs, node_output, i), 2);
            }
        }
    }
    s->client.own = numbers_of(s->waiting, s->own->data, s->own->len * sizeof(uint32_t));
}

uint32_t node_steps_just_sent(node_steps *s, uint32_t node, uint32_t to, uint32_t message)
{
    uint32_t count, sent_count, same = 0;
    const node_output *sent;
    client c;
    memcpy(&c, node_steps_bytes(s, node, 0), sizeof c);
    own_of(s, &c, &count, &sent, &sent_count);
    for (uint32_t i = 0; i < sent_count; i++) {
        same += sent[i].to == to && sent[i].message == message;
    }
    return same;
}

void node_steps_show(node_steps *s)
{
    s->sees_nodes = true;
}

uint32_t node_steps_patient(node_steps *s, uint32_t node)
{
    return node_steps_result(s, node_steps_take(s, node, INPUT_LET_WAIT))->node;
}
