/*
 * System calls: requests to channel components. The answer to a call is an indication with the same
 * operation for the same process. Each call has one answer, even if the process has given it up.
 */
#include "drive/process_internal.h"

#include "base/rng.h"
#include "kernel/futile_calls.h"

#include <string.h>

/* ID of the process with this index on the node; NOBODY: there is none. */
static uint32_t find_process(const processes *self, const process_state *s, uint32_t node,
                             uint32_t index)
{
    uint32_t host = self->host_of[node], own = process_first_child(self, node);
    if (index < own) {
        return self->order[self->first[host] + index];
    }
    /* If only one node forks, the first slot that is tried is the right one. */
    for (uint32_t i = 0; i < self->config.children; i++) {
        uint32_t id = self->config.count + (index - own + i) % self->config.children;
        if (s->processes[id].index == index && s->processes[id].node == node) {
            return id;
        }
    }
    return NOBODY;
}

bool process_send(const processes *self, world *w, uint32_t node, uint32_t component, uint32_t op,
                  dasim_call call, const char *text)
{
    call.size = text ? call.size : 0;
    g_byte_array_set_size(self->request, 0);
    g_byte_array_append(self->request, (const guint8 *)&call, sizeof call);
    g_byte_array_append(self->request, (const guint8 *)text, call.size);
    return world_request(w, node, component, op, self->request->data, self->request->len);
}

/* Its call can wait for something that another process could take first. */
static bool can_be_woken(const process *p)
{
    return p->loop.has_descriptor &&
           (p->call == DASIM_INPUT || p->call == DASIM_OUTPUT || p->call == DASIM_CONNECT ||
            p->call == DASIM_ACCEPT || p->call == DASIM_WAIT);
}

bool process_channel_can_wake(const dasim_algorithm *a)
{
    for (const dasim_use *use = a->uses; use && use->service; use++) {
        if (strcmp(use->service, DASIM_CHANNEL) == 0) {
            return false;
        }
    }
    return true;
}

static void take_answer(const processes *self, world *w, uint32_t id, const dasim_call *reply)
{
    if (can_be_woken(&process_state_of(self, w)->processes[id]) &&
        (reply->flags & DASIM_CALL_WAKE_FIRST)) {
        /* The module has copied this random flag, but a loop is recognised by equal answers. */
        g_byte_array_set_size(self->request, 0);
        g_byte_array_append(self->request, (const guint8 *)reply, sizeof *reply + reply->size);
        dasim_call *copy = (dasim_call *)(void *)self->request->data;
        copy->flags &= ~(uint32_t)DASIM_CALL_WAKE_FIRST;
        reply = copy;
    }
    process_take_answer(self, w, id, reply, sizeof *reply + reply->size);
    self->config.answered(self->config.context, id, reply);
    process_answer(self, w, id, 0);
}

void process_call(const processes *self, world *w, uint32_t id, const operation *o)
{
    process_state *s = process_state_of(self, w);
    process *p = &s->processes[id];
    dasim_call call = {.process = process_index(self, s, id),
                       .descriptor = o->descriptor,
                       .value = (int64_t)o->value,
                       .flags = o->flags,
                       .size = (uint32_t)o->size};
    if (o->call == DASIM_WAIT && self->config.preempt.kind == PREEMPT_NEVER) {
        call.flags &= ~(uint32_t)DASIM_WAIT_UNLOCKED; /* nobody overtakes a woken process */
    }
    p->known |= 1u << o->object;
    p->loop.has_descriptor = o->descriptor >= 0;
    p->loop.needs_room = dasim_needs_room(o->call, o->text, o->size);
    meetings_begin_call(self, w, id, o);
    if (can_be_woken(p) &&
        process_channel_can_wake(world_config_of(w)->stack[o->object].algorithm)) {
        call.flags |= process_wake_flag(self, w, id);
    }
    if (!process_send(self, w, process_node(self, s, id), o->object, o->call, call, o->text)) {
        call = (dasim_call){.process = call.process, .descriptor = -1, .value = -DASIM_ENOSYS};
        take_answer(self, w, id, &call);
    }
}

static void on_wake(const processes *self, world *w, uint32_t id)
{
    process *p = &process_state_of(self, w)->processes[id];
    p->is_woken = true;
    p->turn++; /* as in Linux, the attempt comes before a timeout */
    world_count_stale(w, p->until > world_now(w));
    process_wake(self, w, id, process_wake_delay(self, w, id));
}

void process_attempt_again(const processes *self, world *w, uint32_t id)
{
    process_state *s = process_state_of(self, w);
    process *p = &s->processes[id];
    const dasim_call call = {.process = process_index(self, s, id),
                             .descriptor = -1,
                             .flags = process_wake_flag(self, w, id)};
    p->is_woken = false;
    p->attempted = world_now(w);
    process_count_step(self, w, id, false);
    if (p->call == DASIM_OUTPUT) { /* it can write a part without an answer */
        process_has_changed(self, w, id);
    }
    process_send(self, w, process_node(self, s, id), p->object, DASIM_WAKE, call, NULL);
    if (p->until >= 0) {
        process_wake(self, w, id, MAX(0, p->until - world_now(w)));
    }
}

void process_give_up(const processes *self, world *w, uint32_t id)
{
    process_state *s = process_state_of(self, w);
    const process *p = &s->processes[id];
    dasim_call call = {.process = process_index(self, s, id),
                       .descriptor = -1,
                       .flags = DASIM_CALL_CANCEL};
    process_send(self, w, process_node(self, s, id), p->object, p->call, call, NULL);
}

/* The read has found the end of a pipe or a stream. An empty message is no end. */
static bool has_read_nothing(const world *w, uint32_t component, uint32_t op,
                             const dasim_call *reply)
{
    return op == DASIM_INPUT && reply->value == 0 &&
           (reply->flags & DASIM_CALL_STILL_ENDED ||
            strcmp(world_config_of(w)->stack[component].algorithm->name, "pipe") == 0);
}

/* The call has read or written 0 bytes of a stream. Unlike an empty message, nobody sees it. */
static bool has_no_effect(uint32_t op, const dasim_call *reply)
{
    return (op == DASIM_INPUT || op == DASIM_OUTPUT) && reply->value == 0 &&
           reply->flags & DASIM_CALL_NO_EFFECT;
}

/* Time alone cannot give the same call another answer. A descriptor that is ready stays so. */
static bool is_final(uint32_t op, const dasim_call *reply)
{
    if (op == DASIM_SELECT && reply->value > 0) {
        return true;
    }
    switch (reply->value) {
    case 0:
        return (op == DASIM_INPUT && reply->flags & DASIM_CALL_STILL_ENDED) ||
               has_no_effect(op, reply);
    case -DASIM_ENOTCONN:
        return op == DASIM_INPUT;
    case -DASIM_EPIPE:
    case -DASIM_EBADF:
    case -DASIM_EINVAL:
    case -DASIM_EOPNOTSUPP:
    case -DASIM_EDESTADDRREQ:
    case -DASIM_EMSGSIZE:
        return true;
    default:
        return false;
    }
}

/* The second call of a wait for a condition only takes back what the first one has released. */
static bool enters_again(uint32_t op, const dasim_call *reply)
{
    return op == DASIM_WAIT && (reply->flags & DASIM_WAIT_AGAIN);
}

/* The call has failed, has moved no bytes, or has left its word or its monitor as it was. */
static bool has_changed_nothing(const world *w, uint32_t component, uint32_t op,
                                const dasim_call *reply)
{
    if (dasim_is_update(op)) { /* a word can be negative */
        return reply->descriptor < 0 || dasim_update_of(reply).word == reply->value;
    }
    return (reply->value < 0 && reply->value != -DASIM_EOWNERDEAD) ||
           has_read_nothing(w, component, op, reply) || has_no_effect(op, reply) ||
           enters_again(op, reply);
}

/* A checksum of what the call has taken from a semaphore or a lock. To give it back has the
 * negative value. */
static uint64_t taken_by(uint32_t op, const dasim_call *reply)
{
    uint64_t object = rng_mix((uint64_t)reply->descriptor ^ RNG_SECRET_0, RNG_SECRET_1);
    return reply->value < 0 ? 0 : op == DASIM_WAIT ? object : op == DASIM_POST ? -object : 0;
}

/* The call has taken data, room or a part of a semaphore, and a later one can find that nothing is
 * left. A p:wait() without a timeout would then only block. */
static bool uses_up(const process *p, uint32_t op, const dasim_call *reply)
{
    bool can_fail = p->until >= 0 || reply->flags & DASIM_WAIT_TRY;
    return op == DASIM_WAIT ? reply->value >= 0 && can_fail
                            : reply->value > 0 && (op == DASIM_INPUT ||
                                                   (op == DASIM_OUTPUT && p->loop.has_descriptor));
}

void process_on_answer(const processes *self, world *w, uint32_t node, uint32_t component,
                       uint32_t op, const dasim_call *reply, size_t size)
{
    process_state *s = process_state_of(self, w);
    uint32_t id = find_process(self, s, node, reply->process);
    if (id == NOBODY || reply->size > size - sizeof *reply) {
        return;
    }
    process *p = &s->processes[id];
    if (p->phase != PHASE_WAITING) {
        return;
    }
    if (op == DASIM_WAKE && p->kind == OPERATION_CALL && p->object == component) {
        on_wake(self, w, id);
        return;
    }
    p->is_idle |= has_changed_nothing(w, component, op, reply);
    if (p->kind == OPERATION_CALL && p->object == component && p->call == op) {
        p->is_idle |= polling_take_answer(self, w, id, reply);
        p->loop.can_change &= !is_final(op, reply);
        if ((p->is_idle || p->until >= 0) && !is_final(op, reply) &&
            reply->value != -DASIM_ENOSYS) { /* the call is for another channel */
            p->loop.looked_at = p->loop.steps.steps;
            meetings_end_call(self, w, id);
        }
        p->loop.futile = count_futile_calls(p->loop.futile, op, reply);
        p->loop.without_room =
            call_finds_no_room(op, p->loop.needs_room, reply) ? p->loop.without_room + 1 : 0;
        p->loop.orbit.unseen += enters_again(op, reply) ? 0 : taken_by(op, reply);
        p->loop.used_at = uses_up(p, op, reply) ? p->loop.steps.steps : p->loop.used_at;
        take_answer(self, w, id, reply);
    } else if (p->kind == OPERATION_FORK && op == DASIM_FORK) {
        process_on_fork(self, w, id, reply->value);
    }
}
