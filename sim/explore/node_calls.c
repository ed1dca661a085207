/* Calls of the processes of a node, and the answers to them. */
#include "explore/node_steps_internal.h"

#include "observe/improvised_lock.h"
#include "kernel/futile_calls.h"

#include <string.h>

void node_steps_serve(node_steps *s, process_steps *served)
{
    uint32_t resources = MIN(world_config_of(s->world)->resources, CLIENT_RESOURCES_MAX);
    if (served) {
        s->desk_count = s->component < STACK_MAX ? resources : 0;
        size_t size = (s->desk_count * sizeof(node_desk) + 7) / 8 * 8;
        bool has_doubts = process_steps_have_servers(served);
        s->desks_size = size + (has_doubts ? sizeof(node_doubts) : 0);
        s->desks = g_malloc0(s->desks_size);
        s->all_doubts = numbers_new();
        s->doubts = has_doubts ? (node_doubts *)(void *)((char *)s->desks + size) : NULL;
    }
    s->size += s->desks_size;
    s->processes = served;
}

/* ---------------------------------------------------------------------------------- the answers */

/* `reply`: NULL for the request. */
static void follow_call(node_doubts *d, uint32_t process, uint32_t op, const dasim_call *reply)
{
    if (d->uses[process] != 0) {
        uint8_t *lock = &d->locks[d->uses[process] - 1];
        *lock = (uint8_t)improvised_lock_after(*lock, process, op, reply);
    }
    if (reply == NULL) {
        return;
    }
    d->uses[process] = 0;
    /* A loop can poll a word between its futile calls. */
    if (!dasim_is_access(op) || reply->descriptor < 0 || access_changes_word(op, reply)) {
        d->is_futile[process] = count_futile_calls(d->is_futile[process], op, reply) > 0 ||
                                call_finds_no_room(op, dasim_needs_room(op, NULL, 0), reply);
    }
}

static void give(node_steps *s, uint32_t process, uint32_t given)
{
    const node_answer a = {process, given};
    if (process != UINT32_MAX) {
        g_array_append_val(s->answers, a);
    }
}

static void ask_for(const node_steps *s, world *w, uint32_t op, uint32_t resource)
{
    const dasim_lock lock = {.resource = resource};
    if (op != 0) {
        world_request(w, s->client.id, s->component, op, &lock, sizeof lock);
    }
}

static void hear_lock(node_steps *s, world *w, uint32_t op, const dasim_lock *lock)
{
    uint32_t id = s->client.id, bit = UINT32_C(1) << lock->resource, held = s->client.held;
    node_desk *desk = &s->desks[lock->resource];
    if (op == DASIM_GRANTED && node_desk_refuses(desk)) {
        ask_for(s, w, DASIM_RELEASE, lock->resource);
        return;
    }
    if (op == DASIM_GRANTED) {
        uint32_t index = node_desk_granted(desk);
        if (index != UINT32_MAX) {
            s->client.held |= bit;
            give(s, process_steps_find(s->processes, id, index),
                 process_steps_value(s->processes, PROCESS_LOCKS, lock->fencing));
        }
    } else if (op == DASIM_LOST && desk->holder) {
        s->client.held &= ~bit;
        process_steps_note_loss(s->processes,
                                process_steps_find(s->processes, id, desk->holder - 1u));
        ask_for(s, w, node_desk_lost(desk), lock->resource);
    }
    client_note_stray_grant(&s->client, op, lock->resource, held);
}

static void hear_memory(node_steps *s, uint32_t op, const dasim_access *access)
{
    process_call_kind kind = op == DASIM_READ_DONE ? PROCESS_READS : PROCESS_WRITES;
    if (op < DASIM_OWN && access->tag < process_steps_count(s->processes) &&
        process_steps_node(s->processes, access->tag) == s->client.id) {
        give(s, access->tag, process_steps_access(s->processes, kind, access));
    }
}

void node_steps_take_answer(node_steps *s, world *w, uint32_t component, uint32_t op,
                            const void *arg, size_t size)
{
    const dasim_algorithm *a = world_config_of(w)->stack[component].algorithm;
    const dasim_lock *lock = arg;
    if (algorithm_provides(a, DASIM_CHANNEL) && op != DASIM_EXIT && size >= sizeof(dasim_call)) {
        const dasim_call *reply = arg;
        uint32_t process = process_steps_find(s->processes, s->client.id, reply->process);
        if (s->doubts && process != UINT32_MAX && op != DASIM_WAKE) {
            follow_call(s->doubts, process, op, reply);
        }
        give(s, process, process_steps_answer(s->processes, op, reply, size));
    } else if (component == s->component && size >= sizeof *lock) {
        node_steps_note_grant(s, op, lock);
        if (lock->resource < s->desk_count) {
            hear_lock(s, w, op, lock);
        }
    } else if (algorithm_provides(a, DASIM_MEMORY) && size >= sizeof(dasim_access)) {
        hear_memory(s, op, arg);
    }
}

/* ------------------------------------------------------------------------------------ the calls */

/* The timers of the node that are armed, a bit for each. */
static uint64_t armed_timers(const node_steps *s)
{
    uint64_t armed = 0;
    for (uint32_t i = 0; i < steps_timers(s->world); i++) {
        armed |= (uint64_t)(steps_timer_left(s->world, s->client.id, i) >= 0) << i;
    }
    return armed;
}

static bool request(node_steps *s, uint32_t component, uint32_t op, const void *arg, size_t size)
{
    bool fine =
        steps_request(s->world, s->client.id, component, op, arg, size, node_steps_take_message, s);
    s->clock_readers |= steps_clock_readers(s->world);
    return fine && node_steps_handle_own(s, false);
}

/* Is one of the answers from index `first` on for this process? */
static bool has_answer(const node_steps *s, guint first, uint32_t process)
{
    bool has = false;
    for (guint i = first; i < s->answers->len; i++) {
        has |= g_array_index(s->answers, node_answer, i).process == process;
    }
    return has;
}

/* A counter in the state of a mailbox; -1: the component is no mailbox. */
static int64_t mailbox_count(const node_steps *s, uint32_t component, const char *name)
{
    const dasim_algorithm *a = world_config_of(s->world)->stack[component].algorithm;
    const dasim_field *f = g_str_equal(a->name, "mailbox") && a->params ? a->state : NULL;
    for (; f && f->name; f++) {
        if (g_str_equal(f->name, name)) {
            return field_value(world_state(s->world, s->client.id, component), f, f->offset, 0);
        }
    }
    return -1;
}

/* Is the component a mailbox that has no room for another text? Parameter 0 is the limit. */
static bool is_full_mailbox(const node_steps *s, uint32_t component)
{
    const int64_t mails = mailbox_count(s, component, "mails");
    return mails >= 0 && mails == world_config_of(s->world)->stack[component].params[0];
}

void node_steps_note_lost_texts(node_steps *s)
{
    for (uint32_t i = 0; s->processes && i < world_config_of(s->world)->stack_size; i++) {
        if (mailbox_count(s, i, "lost") > 0) {
            process_steps_note_no_room(s->processes, s->client.id);
        }
    }
}

static bool call_channel(node_steps *s, uint32_t component, const process_call *c, size_t size)
{
    const bool can_make_room = c->op == DASIM_EXIT && is_full_mailbox(s, component);
    const bool fine = request(s, component, c->op, &c->call, size);
    if (can_make_room && !is_full_mailbox(s, component)) {
        process_steps_note_room(s->processes, s->client.id);
    }
    return fine;
}

/* A channel needs some time for a call, and then the call has its effect at one instant. Until then
 * nobody notices it, so both are one step. */
static bool call_channels(node_steps *s, const process_call *c, size_t size)
{
    enum { EXPIRATIONS_MAX = 1000 };
    uint32_t expirations = 0;
    const guint seen = s->facts->len + s->moments->len, answers = s->answers->len;
    uint32_t process = process_steps_find(s->processes, s->client.id, c->call.process);
    uint64_t before = armed_timers(s), armed;
    bool fine = true;
    if (s->doubts && c->improvised > IMPROVISED_MAX) {
        process_steps_refuse(s->processes, process,
                             "uses more than 128 semaphores and atomic words beside a server");
    } else if (s->doubts) {
        s->doubts->uses[process] = (uint8_t)c->improvised;
        follow_call(s->doubts, process, c->op, NULL);
    }
    if (c->op == DASIM_WAIT && c->call.size > 0) {
        node_steps_omit(s, OMITS_WEAK_SIGNAL);
    }
    for (uint32_t left = c->components; left != 0 && fine; left &= left - 1) {
        fine = call_channel(s, (uint32_t)__builtin_ctz(left), c, size);
    }
    /* The timer of a connection that is still in progress is no part of its call. */
    bool is_over = c->op == DASIM_CONNECT && s->answers->len > answers;
    while (fine && !is_over && (armed = armed_timers(s) & ~before) != 0) {
        if (++expirations > EXPIRATIONS_MAX) {
            process_steps_refuse(s->processes, process,
                                 "makes a call after which a timer expires again and again, as for "
                                 "a stream to another node");
            break;
        }
        if (s->facts->len + s->moments->len > seen && process_steps_count(s->processes) > 1) {
            node_steps_omit(s, OMITS_OVERLAP); /* a property has seen the request */
        }
        fine = steps_expire(s->world, s->client.id, (uint32_t)__builtin_ctzll(armed),
                            node_steps_take_message, s) &&
               node_steps_handle_own(s, false);
    }
    if (s->answers->len == answers && c->op != DASIM_EXIT) {
        node_steps_omit(s, OMITS_OVERTAKING_CYCLE);
    }
    if (c->converts && !has_answer(s, answers, process)) {
        node_steps_omit(s, OMITS_CONVERSION);
    }
    return fine;
}

static bool lock_or_unlock(node_steps *s, const process_call *c)
{
    const dasim_lock lock = {.resource = c->call.flags};
    node_desk *desk = &s->desks[lock.resource];
    uint32_t index = c->call.process, then;
    bool fine = true, holds = desk->holder == index + 1;
    if (c->kind == PROCESS_LOCKS) {
        then = node_desk_lock(desk, index);
    } else {
        give(s, process_steps_find(s->processes, s->client.id, index),
             process_steps_value(s->processes, PROCESS_UNLOCKS, holds));
        s->client.held &= ~((uint32_t)holds << lock.resource);
        fine = !holds || request(s, s->component, DASIM_RELEASE, &lock, sizeof lock);
        then = holds ? node_desk_unlock(desk) : 0;
    }
    return fine && (then == 0 || request(s, s->component, then, &lock, sizeof lock));
}

static bool kill_process(node_steps *s, const process_call *c)
{
    uint32_t victim = c->call.flags;
    bool is_alive = victim != UINT32_MAX, fine = true;
    if (is_alive) {
        const process_call end = {.op = DASIM_EXIT,
                                  .components = c->components,
                                  .call = {.process = process_steps_index(s->processes, victim),
                                           .descriptor = -1}};
        for (uint32_t i = 0; i < s->desk_count; i++) {
            node_desk_leave(&s->desks[i], end.call.process);
        }
        give(s, victim,
             process_steps_value(s->processes, PROCESS_KILLS, (uint64_t)PROCESS_IS_KILLED));
        fine = call_channels(s, &end, sizeof end.call);
    }
    give(s, process_steps_find(s->processes, s->client.id, c->call.process),
         process_steps_value(s->processes, PROCESS_KILLS, is_alive));
    return fine;
}

bool node_steps_make_call(node_steps *s, uint32_t number)
{
    uint32_t size;
    const process_call *c = process_steps_call(s->processes, number, &size);
    dasim_access access = {.object = c->call.flags, .value = (uint64_t)c->call.value};
    switch (c->kind) {
    case PROCESS_LOCKS:
    case PROCESS_UNLOCKS:
        return lock_or_unlock(s, c);
    case PROCESS_READS:
    case PROCESS_WRITES:
        access.tag = process_steps_find(s->processes, s->client.id, c->call.process);
        return request(s, world_component(s->world, DASIM_MEMORY),
                       c->kind == PROCESS_READS ? DASIM_READ : DASIM_WRITE, &access, sizeof access);
    case PROCESS_KILLS:
        return kill_process(s, c);
    default:
        return call_channels(s, c, size);
    }
}
