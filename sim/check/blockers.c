#include "check/blockers.h"

#include "observe/improvised_lock.h"

#include <string.h>

static void take_leaving(moment_of_run *since, const map *left, uint64_t key)
{
    const moment_of_run *moment = map_find(left, key);
    take_later(since, moment ? *moment : *since);
}

static void add_process(blocked_call *out, uint32_t index)
{
    for (guint i = 0; i < out->processes->len; i++) {
        if (g_array_index(out->processes, uint32_t, i) == index) {
            return;
        }
    }
    g_array_append_val(out->processes, index);
}

/* Adds the processes that have the object open: on one of these sides of a pipe (0: it is none), or
 * with this lock of a file (0: any). */
static void add_users(const descriptors *d, const caller *c, uint64_t object, uint32_t sides,
                      uint64_t opened, blocked_call *out)
{
    for (guint i = 0; i < d->callers->len; i++) {
        const caller *other = d->callers->pdata[i];
        for (guint k = 0; other->node == c->node && k < other->ends->len; k++) {
            const open_end *end = &g_array_index(other->ends, open_end, k);
            if (end->object == object && (sides == 0 || end->side & sides) &&
                (opened == 0 || end->opened == opened)) {
                add_process(out, other->index);
            }
        }
    }
}

static void add_owner(const held_lock *held, blocked_call *out)
{
    if (held->owner) {
        add_process(out, held->owner->index);
    } else {
        out->is_abandoned = true;
        out->owner = held->index;
        out->ended_at = held->ended.at;
        take_later(&out->since, held->ended);
    }
}

static void add_owners(const descriptors *d, const caller *c, const open_end *end,
                       blocked_call *out)
{
    for (guint i = 0; i < d->locks->len; i++) {
        const held_lock *held = &g_array_index(d->locks, held_lock, i);
        if (held->object != end->object) {
            continue;
        }
        out->taken_at = MAX(out->taken_at, held->taken_at);
        if (held->opened) {
            add_users(d, c, held->object, 0, held->opened, out);
        } else {
            add_owner(held, out);
        }
    }
}

static bool is_locked(const descriptors *d, uint64_t object)
{
    bool is = false;
    for (guint i = 0; i < d->locks->len && !is; i++) {
        is = g_array_index(d->locks, held_lock, i).object == object;
    }
    return is;
}

/* What the descriptor contributes: SELECT waits for several. */
static void add_blockers(const descriptors *d, const caller *c, int32_t descriptor,
                         blocked_call *out)
{
    const open_end *end = end_at(c, descriptor);
    blocker_scope scope = BLOCKED_BY_ANY;
    if (out->streams && end && end->kind == KIND_STREAM && end->side > SIDE_BOUND) {
        g_array_append_val(out->streams, *end);
    } else {
        g_clear_pointer(&out->streams, g_array_unref);
    }
    if (end && end->users == USERS_HEIRS) {
        scope = BLOCKED_BY_ENDS;
        add_users(d, c, end->object, READS + WRITES - end->side, 0, out);
        take_leaving(&out->since, &d->left, end->object);
    } else if (end && c->op == DASIM_WAIT) {
        bool for_condition = c->call.size > 0 && !(c->is_woken && is_locked(d, end->object));
        bool has_owner = !for_condition && end->kind != DASIM_ATTACH_SEMAPHORE;
        scope = has_owner ? BLOCKED_BY_OWNERS : BLOCKED_BY_NODE;
        out->has_object = true;
        out->released = use_of(c, end->object).last_release;
        out->condition = for_condition ? g_strdup(c->text) : NULL;
        if (has_owner) {
            add_owners(d, c, end, out);
        } else {
            add_users(d, c, end->object, 0, 0, out);
        }
        const held_lock *taken = has_owner ? NULL : taken_as_lock(d, end->object, 0);
        if (taken) {
            out->is_taken = true;
            out->taken_at = taken->taken_at;
            out->taker = taken->owner ? taken->owner->index : NOBODY;
        }
    } else if (end && end->users == USERS_OF_NODE) {
        scope = BLOCKED_BY_NODE;
    }
    out->scope = MAX(out->scope, scope);
}

static const char *method_of(const descriptors *d, const caller *c, const open_end *end)
{
    bool tries = c->call.flags & DASIM_WAIT_TRY;
    switch (c->failed_op) {
    case DASIM_LOAD:
        return "read";
    case DASIM_TEST_AND_SET:
        return "test_and_set";
    case DASIM_COMPARE_AND_SWAP:
        return "compare_and_swap";
    case DASIM_FETCH_AND_ADD:
        return "fetch_and_add";
    case DASIM_STORE:
        return "write";
    default:
        break;
    }
    if (end->kind == DASIM_ATTACH_SEMAPHORE) {
        return tries ? "try_wait" : "wait";
    }
    if (end->kind == DASIM_ATTACH_FILE) {
        return "flock";
    }
    return map_find(&d->monitors, end->object) ? "enter" : tries ? "try_lock" : "lock";
}

/* "p:try_lock(mutex m)" */
static char *call_words(const descriptors *d, const caller *c, const open_end *end)
{
    char *name = descriptors_name(d, end->object);
    char *words = g_strdup_printf("p:%s(%s)", method_of(d, c, end), name ? name : "...");
    g_free(name);
    return words;
}

static bool is_real_lock(const caller *c, const open_end *end)
{
    return c->failed_op == DASIM_WAIT &&
           (end->kind == DASIM_ATTACH_MUTEX || end->kind == DASIM_ATTACH_FILE);
}

static bool tries_only_locks(const descriptors *d, const caller *c)
{
    bool only = c->failed_op == DASIM_WAIT ? c->call.size == 0 : dasim_is_access(c->failed_op);
    for (guint i = 0; only && i < c->failed->len; i++) {
        const call_target *target = &g_array_index(c->failed, call_target, i);
        const open_end *end = end_at(c, target->descriptor);
        only = end && (is_real_lock(c, end) || taken_as_lock(d, end->object, target->word));
    }
    return only;
}

char *blockers_of_try(const descriptors *d, uint32_t node, uint32_t index, guint nth,
                      blocked_call *out)
{
    for (uint32_t component = 0; component < STACK_MAX; component++) {
        const caller *c = find_caller(d, node, component, index);
        if (c && nth < c->failed->len && tries_only_locks(d, c)) {
            const call_target *target = &g_array_index(c->failed, call_target, nth);
            const open_end *end = end_at(c, target->descriptor);
            *out = (blocked_call){.processes = g_array_new(FALSE, FALSE, sizeof(uint32_t))};
            out->failures = c->failures;
            out->since = c->first_failure;
            out->tried_at = c->since.at;
            out->released = use_of(c, end->object).last_release;
            if (is_real_lock(c, end)) {
                add_owners(d, c, end, out);
            } else {
                const held_lock *taken = taken_as_lock(d, end->object, target->word);
                add_owner(taken, out);
                out->taken_at = taken->taken_at;
                out->can_be_request = !dasim_is_update(c->failed_op);
            }
            return call_words(d, c, end);
        }
    }
    return NULL;
}

char *blockers_of_polling(const descriptors *d, uint32_t node, uint32_t index, blocked_call *out)
{
    enum { LOOKS_MIN = 32 };
    const caller *c = NULL;
    uint64_t other_call = 0; /* the last one to another component */
    for (uint32_t component = 0; component < STACK_MAX; component++) {
        const caller *each = find_caller(d, node, component, index);
        if (each && each->looks >= LOOKS_MIN) {
            c = each;
        } else if (each) {
            other_call = MAX(other_call, each->last_answer);
        }
    }
    const open_end *end = c && c->first_look > other_call ? end_at(c, c->last_descriptor) : NULL;
    char *name = end ? descriptors_name(d, end->object) : NULL;
    if (name) {
        *out = (blocked_call){.processes = g_array_new(FALSE, FALSE, sizeof(uint32_t))};
        add_users(d, c, end->object, 0, 0, out);
    }
    return name;
}

void blocked_call_clear(blocked_call *call)
{
    if (call->processes) {
        g_array_free(call->processes, TRUE);
    }
    g_clear_pointer(&call->streams, g_array_unref);
    g_free(call->condition);
    g_free(call->pipe);
}

static void add_uses(const descriptors *d, const caller *c, const open_end *end, blocked_call *out)
{
    bool user_posts = false;
    for (guint i = 0; end->kind == DASIM_ATTACH_SEMAPHORE && i < out->processes->len && !user_posts;
         i++) {
        uint32_t index = g_array_index(out->processes, uint32_t, i);
        const object_use use = use_of(find_caller(d, c->node, c->component, index), end->object);
        user_posts = use.posts > 0;
        out->semaphore = use.posts + use.takes > 0 ? end->object : out->semaphore;
    }
    out->is_internal = !is_for_requests(map_find(&d->visited, end->object) != NULL,
                                        out->processes->len > 1, user_posts);
}

/* Adds the processes that have ever opened the named pipe. One that has ended was a client. */
static void add_openers(const descriptors *d, const caller *c, blocked_call *out)
{
    const uint64_t pipe = descriptors_pipe(d, c), *all = map_find(&d->openings, pipe);
    uint64_t of_living = 0;
    for (guint i = 0; all && i < d->callers->len; i++) {
        const caller *other = d->callers->pdata[i];
        uint64_t count = use_of(other, pipe).takes;
        of_living += count;
        if (count > 0) {
            g_array_append_val(out->processes, other->index);
        }
    }
    out->pipe = all && *all > of_living ? NULL : g_strdup(c->text);
}

blocked_call blockers_of(const descriptors *d, uint32_t node, uint32_t component, uint32_t index)
{
    const caller *c = find_caller(d, node, component, index);
    blocked_call out = {.processes = g_array_new(FALSE, FALSE, sizeof(uint32_t))};
    if (c == NULL || c->op == 0) {
        out.scope = BLOCKED_BY_ANY;
        return out;
    }
    out.since = c->since;
    const open_end *end = end_at(c, c->call.descriptor);
    bool is_object = c->op == DASIM_ATTACH || (end && end->kind < KIND_PIPE);
    out.only_takes_time = is_object && c->op != DASIM_WAIT && c->op != DASIM_SELECT;
    out.is_undecided = is_object && !c->has_stepped;
    out.needs_room = dasim_needs_room(c->op, c->text, c->call.size);
    out.is_of_server =
        c->op == DASIM_ACCEPT || (c->op == DASIM_SELECT && !out.needs_room) ||
        (c->op == DASIM_INPUT && (c->call.descriptor < 0 || c->call.flags & DASIM_CALL_ADDRESS));
    out.reads_socket =
        c->op == DASIM_INPUT && !out.is_of_server && (end == NULL || end->users == USERS_ANY);
    out.streams = c->op == DASIM_OPEN ? NULL : g_array_new(FALSE, FALSE, sizeof(open_end));
    if (c->op == DASIM_SELECT) {
        for (uint32_t at = 0; at + sizeof(dasim_poll) <= c->call.size; at += sizeof(dasim_poll)) {
            dasim_poll entry;
            memcpy(&entry, c->text + at, sizeof entry);
            add_blockers(d, c, entry.descriptor, &out);
        }
    } else if (c->op == DASIM_OPEN) {
        out.scope = BLOCKED_BY_NODE;
        add_openers(d, c, &out);
    } else {
        add_blockers(d, c, c->call.descriptor, &out);
    }
    out.reads_socket |= out.streams && out.streams->len > 0 && !out.needs_room;
    out.is_internal = out.scope == BLOCKED_BY_ENDS || out.pipe != NULL;
    if (end && out.has_object) {
        add_uses(d, c, end, &out);
    }
    if (out.scope >= BLOCKED_BY_NODE) {
        take_leaving(&out.since, &d->left,
                     NODE_BIT | (out.scope == BLOCKED_BY_NODE ? node : NOBODY));
    }
    return out;
}
