#include "observe/descriptors.h"

#include "observe/improvised_lock.h"
#include "kernel/futile_calls.h"
#include "plugin/plugin.h"

#include <stdio.h>
#include <string.h>

enum { KEPT_TEXT_MAX = 4096 };

#define UNNAMED_BIT (UINT64_C(1) << 61)
#define ADDRESS_BIT (UINT64_C(1) << 60)

static void free_caller(void *data)
{
    caller *c = data;
    g_array_free(c->ends, TRUE);
    map_clear(&c->uses);
    g_array_free(c->failed, TRUE);
    g_free(c->text);
    g_free(c);
}

descriptors *descriptors_new(void)
{
    descriptors *d = g_new0(descriptors, 1);
    map_init(&d->index, sizeof(uint64_t));
    map_init(&d->left, sizeof(moment_of_run));
    map_init(&d->monitors, sizeof(uint64_t));
    map_init(&d->visited, sizeof(uint64_t));
    map_init(&d->called_from_outside, sizeof(uint64_t));
    map_init(&d->open_connects, sizeof(uint64_t));
    map_init(&d->openings, sizeof(uint64_t));
    d->callers = g_ptr_array_new_with_free_func(free_caller);
    d->touched = g_array_new(FALSE, FALSE, sizeof(const caller *));
    d->locks = g_array_new(FALSE, FALSE, sizeof(held_lock));
    map_init(&d->lock_index, sizeof(int64_t));
    map_init(&d->end_counts, sizeof(uint64_t));
    d->improvised = g_array_new(FALSE, FALSE, sizeof(improvised_lock));
    map_init(&d->improvised_index, sizeof(uint64_t));
    d->named = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    d->keys = g_ptr_array_new();
    return d;
}

void descriptors_free(descriptors *d)
{
    map_clear(&d->index);
    map_clear(&d->left);
    map_clear(&d->monitors);
    map_clear(&d->visited);
    map_clear(&d->called_from_outside);
    map_clear(&d->open_connects);
    map_clear(&d->openings);
    g_ptr_array_free(d->callers, TRUE);
    g_array_free(d->touched, TRUE);
    g_array_free(d->locks, TRUE);
    map_clear(&d->lock_index);
    map_clear(&d->end_counts);
    g_array_free(d->improvised, TRUE);
    map_clear(&d->improvised_index);
    g_hash_table_destroy(d->named);
    g_ptr_array_free(d->keys, TRUE);
    g_free(d);
}

/* ----------------------------------------------------------------------- processes, descriptors */

static uint64_t key_of(uint32_t node, uint32_t component, uint32_t index)
{
    return (uint64_t)component << 56 | (uint64_t)node << 24 | index;
}

const caller *find_caller(const descriptors *d, uint32_t node, uint32_t component, uint32_t index)
{
    const uint64_t *position = map_find(&d->index, key_of(node, component, index));
    return position ? d->callers->pdata[*position - 1] : NULL;
}

static caller *caller_at(descriptors *d, uint32_t node, uint32_t component, uint32_t index)
{
    uint64_t *position = map_at(&d->index, key_of(node, component, index));
    if (*position == 0) {
        caller *c = g_new0(caller, 1);
        *c = (caller){.node = node,
                      .component = component,
                      .index = index,
                      .position = d->callers->len,
                      .ends = g_array_new(FALSE, FALSE, sizeof(open_end)),
                      .failed = g_array_new(FALSE, FALSE, sizeof(call_target))};
        map_init(&c->uses, sizeof(object_use));
        g_ptr_array_add(d->callers, c);
        *position = d->callers->len;
    }
    return d->callers->pdata[*position - 1];
}

const open_end *end_at(const caller *c, int32_t descriptor)
{
    for (guint i = 0; i < c->ends->len; i++) {
        const open_end *end = &g_array_index(c->ends, open_end, i);
        if (end->descriptor == descriptor) {
            return end;
        }
    }
    return NULL;
}

bool has_opened(const caller *c, uint64_t opened)
{
    bool has = false;
    for (guint i = 0; i < c->ends->len && !has; i++) {
        has = g_array_index(c->ends, open_end, i).opened == opened;
    }
    return has;
}

object_use use_of(const caller *c, uint64_t object)
{
    const object_use *use = map_find(&c->uses, object);
    return use ? *use : (object_use){0};
}

static guint position_of(const caller *c, const open_end *end)
{
    return (guint)(end - (const open_end *)(const void *)c->ends->data);
}

static void add_end(descriptors *d, caller *c, int32_t descriptor, open_end end)
{
    end.descriptor = descriptor;
    g_array_append_val(c->ends, end);
    ++*(uint64_t *)map_at(&d->end_counts, end.opened);
}

static void touch(descriptors *d, const caller *c)
{
    g_array_append_val(d->touched, c);
}

static void note_leaving(descriptors *d, uint64_t key, const record *r)
{
    *(moment_of_run *)map_at(&d->left, key) = (moment_of_run){r->number, r->at};
}

/* ---------------------------------------------------------------------------------------- locks */

const held_lock *find_lock(const descriptors *d, uint64_t object, uint64_t opened)
{
    const int64_t *position = map_find(&d->lock_index, lock_key(object, opened));
    return position ? &g_array_index(d->locks, held_lock, *position) : NULL;
}

const held_lock *lock_at(const descriptors *d, const open_end *end)
{
    return find_lock(d, end->object, end->kind == DASIM_ATTACH_MUTEX ? 0 : end->opened);
}

static guint lock_position(const descriptors *d, const held_lock *held)
{
    return (guint)(held - (const held_lock *)(const void *)d->locks->data);
}

/* `c` changes the lock, and is touched already. */
static void touch_holders(descriptors *d, const caller *c, const held_lock *held)
{
    if (held->opened == 0) {
        touch(d, held->owner ? held->owner : find_caller(d, c->node, c->component, held->index));
        return;
    }
    const uint64_t *ends = map_find(&d->end_counts, held->opened);
    for (guint i = 0; ends && *ends > 1 && i < d->callers->len; i++) {
        if (has_opened(d->callers->pdata[i], held->opened)) {
            touch(d, d->callers->pdata[i]);
        }
    }
}

static void remove_lock(descriptors *d, guint position)
{
    const held_lock *held = &g_array_index(d->locks, held_lock, position),
                    *last = &g_array_index(d->locks, held_lock, d->locks->len - 1);
    map_put(&d->lock_index, lock_key(last->object, last->opened), position);
    map_take(&d->lock_index, lock_key(held->object, held->opened), NULL);
    g_array_remove_index_fast(d->locks, position);
}

static void unlock(descriptors *d, const caller *c, const open_end *end)
{
    const held_lock *held = lock_at(d, end);
    if (held && --g_array_index(d->locks, held_lock, lock_position(d, held)).depth == 0) {
        touch_holders(d, c, held);
        remove_lock(d, lock_position(d, held));
    }
}

/* The owner of a mutex is a process, so `opened` is 0 there. */
static void lock(descriptors *d, const caller *c, const open_end *end, int64_t now)
{
    bool is_mutex = end->kind == DASIM_ATTACH_MUTEX;
    held_lock new = {.object = end->object,
                     .opened = is_mutex ? 0 : end->opened,
                     .node = c->node,
                     .owner = is_mutex ? c : NULL,
                     .taken_at = now,
                     .depth = 1,
                     .is_robust = end->is_robust,
                     .is_shared = !is_mutex && (c->call.flags & DASIM_WAIT_SHARED)};
    const held_lock *old = lock_at(d, end);
    touch_holders(d, c, old ? old : &new);
    if (old) {
        new.depth = is_mutex && old->owner == c ? old->depth + 1 : 1;
        new.taken_at = new.depth > 1 || !is_mutex ? old->taken_at : now;
        g_array_index(d->locks, held_lock, lock_position(d, old)) = new;
    } else {
        map_put(&d->lock_index, lock_key(new.object, new.opened), d->locks->len);
        g_array_append_val(d->locks, new);
    }
}

static call_target target_of(const caller *c, uint32_t op)
{
    return (call_target){c->call.descriptor, dasim_is_access(op) ? c->call.flags : 0};
}

static improvised_lock *find_improvised(const descriptors *d, uint64_t object, uint32_t word)
{
    const uint64_t *position =
        object & UNNAMED_BIT ? NULL : map_find(&d->improvised_index, object << 32 | word);
    return position ? &g_array_index(d->improvised, improvised_lock, *position - 1) : NULL;
}

/* `answer`: NULL for the request. */
static void follow_improvised(descriptors *d, caller *c, const open_end *end,
                              const dasim_call *answer, int64_t now)
{
    if (end == NULL || end->kind > DASIM_ATTACH_SEMAPHORE ||
        (end->kind != DASIM_ATTACH_SEMAPHORE && !dasim_is_access(c->op))) {
        return;
    }
    uint32_t word = target_of(c, c->op).word;
    improvised_lock *known = find_improvised(d, end->object, word);
    uint32_t before = known ? known->state : IMPROVISED_FREE;
    /* Indexes are used again, so the owner has the number 0 here, and all others have 1. */
    uint32_t is_other = improvised_lock_holder(before) >= 0 && known->held.owner != c;
    const improvised_lock after = {c->node,
                                   improvised_lock_after(before, is_other, c->op, answer),
                                   {.owner = c, .taken_at = now},
                                   c->since.record};
    if (after.state != before && improvised_lock_holder(before) >= 0 && !is_other) {
        ((object_use *)map_at(&c->uses, end->object))->last_release = c->since.record;
    }
    if (after.state != before && known) {
        *known = after;
    } else if (after.state != before) {
        g_array_append_val(d->improvised, after);
        *(uint64_t *)map_at(&d->improvised_index, end->object << 32 | word) = d->improvised->len;
    }
}

/* Does the process that has taken the only post wait for a lock that it has released since then?
 * Then it can have begun its next round, and the post was a request. */
static bool has_begun_next_round(const improvised_lock *l)
{
    const caller *c = l->held.owner;
    const open_end *end = c && c->op == DASIM_WAIT ? end_at(c, c->call.descriptor) : NULL;
    return (l->state & IMPROVISED_POSTED) && end &&
           use_of(c, end->object).last_release > l->changed_by;
}

const held_lock *taken_as_lock(const descriptors *d, uint64_t object, uint32_t word)
{
    const improvised_lock *known = find_improvised(d, object, word);
    return known && improvised_lock_holder(known->state) >= 0 && !has_begun_next_round(known)
               ? &known->held
               : NULL;
}

bool is_only_posted(const descriptors *d, uint64_t object, uint32_t word)
{
    const improvised_lock *known = find_improvised(d, object, word);
    return known && (known->state & IMPROVISED_POSTED);
}

/* The last descriptor of an open file releases its lock. */
static void close_end(descriptors *d, caller *c, guint position, const record *r)
{
    open_end end = g_array_index(c->ends, open_end, position);
    g_array_remove_index_fast(c->ends, position);
    const object_use use = use_of(c, end.object);
    if (use.posts > use.takes && r->kind != RECORD_CRASH) { /* a crash ends servers, too */
        *(uint64_t *)map_at(&d->visited, end.object) = 1;
    }
    const bool is_last = --*(uint64_t *)map_at(&d->end_counts, end.opened) == 0;
    if (is_last) {
        map_take(&d->end_counts, end.opened, NULL);
        map_take(&d->open_connects, end.opened, NULL);
    }
    if (end.kind == DASIM_ATTACH_FILE && is_last) {
        unlock(d, c, &end);
    }
    if (end.kind == KIND_PIPE && is_last) {
        map_take(&d->left, end.object, NULL);
    } else if (end.kind == KIND_PIPE) {
        note_leaving(d, end.object, r);
    }
}

static void close_descriptor(descriptors *d, caller *c, int32_t descriptor, const record *r)
{
    const open_end *end = end_at(c, descriptor);
    if (end) {
        close_end(d, c, position_of(c, end), r);
    }
}

static void abandon(held_lock *held, const caller *c, const record *r)
{
    if (held->owner == c) {
        held->owner = NULL;
        held->ended = (moment_of_run){r->number, r->at};
        held->index = c->index;
    }
}

static void end_process(descriptors *d, caller *c, const record *r)
{
    /* A child has the descriptors of its parent before its first call. */
    const bool was_alive = !c->has_ended || c->ends->len > 0;
    touch(d, c);
    while (c->ends->len > 0) {
        close_end(d, c, c->ends->len - 1, r);
    }
    for (guint i = d->locks->len; i-- > 0;) {
        held_lock *held = &g_array_index(d->locks, held_lock, i);
        if (held->owner == c && held->is_robust) {
            remove_lock(d, i);
        } else {
            abandon(held, c, r);
        }
    }
    for (guint i = 0; i < d->improvised->len; i++) {
        abandon(&g_array_index(d->improvised, improvised_lock, i).held, c, r);
    }
    map_clear(&c->uses);
    c->has_ended = true;
    c->op = c->failed_op = 0;
    c->looks = c->last_request = c->ends_read = 0;
    if (was_alive) {
        note_leaving(d, NODE_BIT | c->node, r);
        note_leaving(d, NODE_BIT | NOBODY, r);
    }
}

static void crash(descriptors *d, uint32_t node, const record *r)
{
    for (guint i = 0; i < d->improvised->len; i++) {
        improvised_lock *each = &g_array_index(d->improvised, improvised_lock, i);
        if (each->node == node) {
            each->state = IMPROVISED_FREE;
        }
    }
    for (guint i = d->locks->len; i-- > 0;) {
        if (g_array_index(d->locks, held_lock, i).node == node) {
            remove_lock(d, i);
        }
    }
    for (guint i = 0; i < d->callers->len; i++) {
        caller *c = d->callers->pdata[i];
        if (c->node == node) {
            end_process(d, c, r);
        }
    }
}

/* -------------------------------------------------------------------------------------- answers */

static char *name_key(const caller *c, uint32_t kind)
{
    return g_strdup_printf("%u %u %u %s", c->component, c->node, kind, c->text);
}

uint64_t descriptors_pipe(const descriptors *d, const caller *c)
{
    char *key = name_key(c, KIND_NAMED_PIPE);
    uint64_t number = GPOINTER_TO_SIZE(g_hash_table_lookup(d->named, key));
    g_free(key);
    return number;
}

/* The number of the object with the name in the call. */
static uint64_t name_of(descriptors *d, const caller *c, uint32_t kind)
{
    char *key = name_key(c, kind);
    uint64_t number = GPOINTER_TO_SIZE(g_hash_table_lookup(d->named, key));
    if (number > 0) {
        g_free(key);
        return number;
    }
    number = g_hash_table_size(d->named) + 1;
    g_hash_table_insert(d->named, key, GSIZE_TO_POINTER(number));
    g_ptr_array_add(d->keys, key);
    return number;
}

char *descriptors_name(const descriptors *d, uint64_t object)
{
    static const char *const kinds[] = {[DASIM_ATTACH_SEGMENT] = "segment",
                                        [DASIM_ATTACH_FILE] = "file",
                                        [DASIM_ATTACH_SEMAPHORE] = "semaphore",
                                        [DASIM_ATTACH_MUTEX] = "mutex",
                                        [KIND_PIPE] = "pipe",
                                        [KIND_NAMED_PIPE] = "pipe",
                                        [KIND_STREAM] = "socket"};
    const char *key = object > 0 && object <= d->keys->len ? d->keys->pdata[object - 1] : NULL;
    unsigned component, node, kind;
    int length = 0;
    if (key == NULL || sscanf(key, "%u %u %u %n", &component, &node, &kind, &length) != 3) {
        return NULL;
    }
    return g_strdup_printf("%s %s", map_find(&d->monitors, object) ? "monitor" : kinds[kind],
                           key + length);
}

uint32_t descriptors_namesake(const descriptors *d, uint32_t node, const char *name)
{
    uint32_t own = 0, lowest = NOBODY, component, other, kind; /* own: kinds, as bits */
    for (int pass = 0; pass < 2; pass++) {
        GHashTableIter all;
        gpointer key;
        g_hash_table_iter_init(&all, d->named);
        while (g_hash_table_iter_next(&all, &key, NULL)) {
            int size = 0;
            sscanf(key, "%u %u %u %n", &component, &other, &kind, &size);
            bool is_same = size > 0 && strcmp((const char *)key + size, name) == 0;
            if (pass == 0 && is_same && other == node) {
                own |= 1u << (kind & 31);
            } else if (pass == 1 && is_same && other != node && (own >> (kind & 31) & 1)) {
                lowest = MIN(lowest, other);
            }
        }
    }
    return lowest;
}

object_users object_users_of(uint32_t op, uint32_t flags)
{
    if (op == DASIM_PIPE || (op == DASIM_SOCKET && (flags & DASIM_CALL_PAIR))) {
        return USERS_HEIRS;
    }
    return op == DASIM_OPEN || op == DASIM_ATTACH ? USERS_OF_NODE : USERS_ANY;
}

static open_end new_end(descriptors *d, object_users users, uint32_t kind, uint32_t side,
                        uint64_t object)
{
    return (open_end){.kind = kind,
                      .side = side,
                      .users = users,
                      .object = object,
                      .opened = ++d->opened};
}

/* Two descriptors that only the process has, and those that inherit them. */
static void open_pair(descriptors *d, caller *c, const dasim_call *answer, bool are_sockets)
{
    uint64_t object = UNNAMED_BIT | ++d->unnamed;
    for (uint32_t side = READS; side <= WRITES; side++) {
        open_end end = new_end(d, USERS_HEIRS, KIND_PIPE, side, object);
        end.is_socket = are_sockets;
        add_end(d, c, side == READS ? answer->descriptor : (int32_t)answer->value, end);
    }
}

static void open_named_pipe(descriptors *d, caller *c, const dasim_call *answer)
{
    uint64_t pipe = name_of(d, c, KIND_NAMED_PIPE);
    add_end(d, c, answer->descriptor,
            new_end(d, USERS_OF_NODE, KIND_NAMED_PIPE, READS | WRITES, pipe));
    ((object_use *)map_at(&c->uses, pipe))->takes++;
    ++*(uint64_t *)map_at(&d->openings, pipe);
}

enum { PORTS = 65536 };

/* The object for a node and a port: node * PORTS + port. */
static uint64_t address_object(uint64_t address)
{
    return UNNAMED_BIT | ADDRESS_BIT | (address & (ADDRESS_BIT - 1));
}

/* Copies the side and the address to the other descriptors of the same socket. */
static void share_address(descriptors *d, const open_end *stream)
{
    const uint64_t *count = map_find(&d->end_counts, stream->opened);
    for (guint i = 0; count && *count > 1 && i < d->callers->len; i++) {
        const caller *each = d->callers->pdata[i];
        for (guint k = 0; k < each->ends->len; k++) {
            open_end *end = &g_array_index(each->ends, open_end, k);
            if (end->opened == stream->opened) {
                end->side = stream->side;
                end->object = stream->object;
            }
        }
    }
}

/* BIND or CONNECT has given the socket its side. */
static void set_address(descriptors *d, caller *c, const open_end *end)
{
    if (end == NULL || end->kind != KIND_STREAM) {
        return;
    }
    open_end *stream = &g_array_index(c->ends, open_end, position_of(c, end));
    uint64_t address =
        (uint64_t)c->call.value + (c->op == DASIM_BIND ? (uint64_t)PORTS * c->node : 0);
    stream->side = c->op == DASIM_BIND ? SIDE_BOUND : SIDE_CONNECTED;
    stream->object = c->call.size > 0 ? name_of(d, c, KIND_STREAM) : address_object(address);
    share_address(d, stream);
}

/* A CONNECT goes on after its timeout, and after EINPROGRESS. In the second case the address is
 * known, and the first bytes show that the socket is connected. */
static void follow_connect(descriptors *d, const caller *c, const open_end *end,
                           const dasim_call *answer)
{
    int64_t has_address;
    if (end == NULL || !map_get(&d->open_connects, end->opened, &has_address)) {
        return;
    }
    const int64_t result = answer->value;
    const bool has_bytes = (c->op == DASIM_INPUT || c->op == DASIM_OUTPUT) && result > 0;
    const bool is_final = result >= 0 || result == -DASIM_ECONNREFUSED || result == -DASIM_ENOENT ||
                          (result == -DASIM_EISCONN && end->side == SIDE_CONNECTED);
    if (c->op == DASIM_CONNECT ? is_final : has_address && has_bytes) {
        map_take(&d->open_connects, end->opened, NULL);
    } else if (result == -DASIM_EINPROGRESS) {
        map_put(&d->open_connects, end->opened, true);
    }
}

/* The answer has the options of the process that has created the object. */
static void on_attach(descriptors *d, caller *c, object_users users, uint32_t kind,
                      const dasim_call *answer)
{
    open_end end = new_end(d, users, kind, 0, name_of(d, c, kind));
    end.is_robust = answer->flags & DASIM_ATTACH_ROBUST;
    add_end(d, c, answer->descriptor, end);
    if (c->call.flags & DASIM_ATTACH_MONITOR) {
        *(uint64_t *)map_at(&d->monitors, end.object) = 1;
    }
}

static void on_wait(descriptors *d, caller *c, const open_end *end, const dasim_call *answer,
                    int64_t now)
{
    if (answer->flags & DASIM_WAIT_UNLOCKED || answer->value == -DASIM_ENOTRECOVERABLE) {
        return;
    }
    bool has_waited_for_condition = c->call.size > 0;
    if ((answer->value >= 0 || answer->value == -DASIM_EOWNERDEAD || has_waited_for_condition) &&
        (end->kind == DASIM_ATTACH_MUTEX || end->kind == DASIM_ATTACH_FILE)) {
        lock(d, c, end, now);
    } else if (answer->value >= 0) {
        ((object_use *)map_at(&c->uses, end->object))->takes++;
    }
}

/* A signal wakes the process that has waited longest for the condition, a broadcast all of them. */
static void on_signal(descriptors *d, const caller *c, uint64_t monitor)
{
    caller *first = NULL;
    for (guint i = 0; i < d->callers->len; i++) {
        caller *other = d->callers->pdata[i];
        if (other->op != DASIM_WAIT || other->is_woken ||
            other->since.record >= (first ? first : c)->since.record) {
            continue;
        }
        const open_end *end = end_at(other, other->call.descriptor);
        if (end == NULL || end->object != monitor || strcmp(other->text, c->text) != 0) {
            continue;
        }
        if (c->call.flags & DASIM_POST_ALL) {
            other->is_woken = true;
            touch(d, other);
        } else {
            first = other;
        }
    }
    if (first) {
        first->is_woken = true;
        touch(d, first);
    }
}

static void on_fork(descriptors *d, const caller *parent, const record *r)
{
    if (parent->call.value < 0 || parent->call.value >= 1 << 24) {
        return;
    }
    caller *child = caller_at(d, parent->node, parent->component, (uint32_t)parent->call.value);
    if (child != parent) {
        end_process(d, child, r);
        for (guint i = 0; i < parent->ends->len; i++) {
            const open_end *end = &g_array_index(parent->ends, open_end, i);
            add_end(d, child, end->descriptor, *end);
        }
    }
}

static void on_success(descriptors *d, caller *c, const dasim_call *answer, const record *r)
{
    const open_end *end = end_at(c, c->call.descriptor);
    uint32_t kind = c->call.flags & DASIM_ATTACH_KIND;
    const object_users users = object_users_of(r->type, c->call.flags);
    switch (r->type) {
    case DASIM_PIPE:
    case DASIM_SOCKET:
        if (users == USERS_HEIRS) {
            open_pair(d, c, answer, r->type == DASIM_SOCKET);
        } else if (creates_stream(r->type, &c->call)) {
            add_end(d, c, answer->descriptor, new_end(d, users, KIND_STREAM, 0, 0));
        }
        break;
    case DASIM_ACCEPT:
        if (end && end->kind == KIND_STREAM) {
            add_end(d, c, answer->descriptor,
                    new_end(d, users, KIND_STREAM, SIDE_ACCEPTED, end->object));
        }
        break;
    case DASIM_OPEN:
        open_named_pipe(d, c, answer);
        break;
    case DASIM_ATTACH:
        on_attach(d, c, users, MIN(kind, DASIM_ATTACH_MUTEX), answer);
        break;
    case DASIM_DUP:
        if (end && answer->descriptor != c->call.descriptor) {
            open_end copy = *end;
            close_descriptor(d, c, answer->descriptor, r);
            add_end(d, c, answer->descriptor, copy);
        }
        break;
    case DASIM_CLOSE:
    case DASIM_DETACH:
        close_descriptor(d, c, c->call.descriptor, r);
        break;
    case DASIM_POST:
        if (end) {
            object_use *use = map_at(&c->uses, end->object);
            use->posts++;
            use->last_release = r->number;
        }
        if (end && c->call.size == 0) {
            unlock(d, c, end);
        } else if (end) {
            on_signal(d, c, end->object);
        }
        break;
    case DASIM_FORK:
        on_fork(d, c, r);
        break;
    default:
        break;
    }
}

/* `failed` keeps the targets that were tried after the previous attempt with this one. */
static void count_failure(caller *c, call_target target)
{
    guint previous = 0;
    while (previous < c->failed->len &&
           memcmp(&g_array_index(c->failed, call_target, previous), &target, sizeof target) != 0) {
        previous++;
    }
    c->failures = previous == 0 ? c->failures + 1 : 1;
    c->first_failure = c->failures == 1 ? c->since : c->first_failure;
    if (previous < c->failed->len) {
        g_array_remove_range(c->failed, 0, previous + 1);
    }
    g_array_append_val(c->failed, target);
}

static void on_answer(descriptors *d, caller *c, const dasim_call *answer, const record *r)
{
    const open_end *end = end_at(c, c->call.descriptor);
    if (c->op != r->type) {
        return;
    }
    follow_improvised(d, c, end, answer, r->at);
    if ((c->op == DASIM_BIND || c->op == DASIM_CONNECT) &&
        (answer->value >= 0 || answer->value == -DASIM_EINPROGRESS)) {
        set_address(d, c, end);
    }
    follow_connect(d, c, end, answer);
    const call_target target = target_of(c, c->op);
    bool only_looks = dasim_is_access(c->op) && end && !access_changes_word(c->op, answer);
    bool fails = dasim_is_access(c->op) ? only_looks && taken_as_lock(d, end->object, target.word)
                                        : answer->value < 0;
    if (!call_is_futile(c->op, answer)) {
        c->first_look = c->looks == 0 ? r->number : c->first_look;
        c->looks = only_looks ? c->looks + 1 : 0;
        c->last_answer = r->number;
        c->last_descriptor = c->call.descriptor;
    }
    if (c->op == DASIM_INPUT && answer->value == 0 && call_is_futile(c->op, answer)) {
        c->ends_read++;
        c->end_read_at = r->at;
    }
    c->op = 0;
    c->failed_op = fails ? r->type : 0;
    if (c->failed_op && end) {
        count_failure(c, target);
    }
    if (r->type == DASIM_WAIT && end && answer->descriptor >= 0) {
        on_wait(d, c, end, answer, r->at);
    } else if (answer->value >= 0) {
        on_success(d, c, answer, r);
    }
}

/* A process that waits for a condition unlocks the mutex once, so it can still hold a recursive
 * one. A process that changes the mode of a file lock releases its old lock first. */
static void release_before_wait(descriptors *d, const caller *c)
{
    const open_end *end = end_at(c, c->call.descriptor);
    const held_lock *held = end ? lock_at(d, end) : NULL;
    const bool shares = c->call.flags & DASIM_WAIT_SHARED;
    if (held &&
        (c->call.size > 0 ? held->owner == c : held->opened > 0 && held->is_shared != shares)) {
        unlock(d, c, end);
    }
}

/* Has the process returned all units that it has taken? Then it uses the semaphore as a lock. */
static bool returns_units(const caller *c, const open_end *semaphore)
{
    const object_use use = use_of(c, semaphore->object);
    return use.takes > 0 && use.posts == use.takes;
}

/* Notes the new call of the process if a request can arrive by it. */
static void note_listening(caller *c, const void *text)
{
    const open_end *end = c->op == DASIM_WAIT ? end_at(c, c->call.descriptor) : NULL;
    const bool listens = end == NULL                           ? call_listens(c->op, &c->call, text)
                         : end->kind == DASIM_ATTACH_SEMAPHORE ? !returns_units(c, end)
                                                               : c->call.size > 0;
    if (!listens) {
        return;
    }
    c->listened_at = c->since.at;
    if (end && !(c->call.flags & DASIM_WAIT_TRY)) {
        c->awaited = end->object;
        c->awaited_at = c->since.at;
    } else {
        c->looked_at = c->since.at;
    }
}

static void on_request(descriptors *d, caller *c, const dasim_call *call, const record *r)
{
    if (r->type == DASIM_EXIT) {
        end_process(d, c, r);
        return;
    }
    c->has_ended = false;
    c->is_woken = (call->flags & DASIM_CALL_CANCEL) != 0;
    if (call->flags & DASIM_CALL_CANCEL) {
        return;
    }
    bool has_text = r->type == DASIM_ATTACH || r->type == DASIM_OPEN || r->type == DASIM_SELECT ||
                    r->type == DASIM_WAIT || r->type == DASIM_POST || r->type == DASIM_BIND ||
                    r->type == DASIM_CONNECT;
    uint32_t size = has_text ? MIN(call->size, KEPT_TEXT_MAX) : 0;
    if (r->type != c->failed_op) {
        c->failures = 0;
        g_array_set_size(c->failed, 0);
    }
    c->op = r->type;
    c->has_stepped = false;
    c->call = *call;
    c->since = (moment_of_run){r->number, r->at};
    note_listening(c, has_text ? call + 1 : NULL);
    g_free(c->text);
    c->text = NULL;
    if (has_text) {
        c->text = g_malloc0(size + 1);
        memcpy(c->text, call + 1, size);
        c->call.size = size;
    }
    const open_end *end = end_at(c, call->descriptor);
    if ((end == NULL || end->users != USERS_HEIRS) &&
        call_takes_request(r->type, call, end && end->kind == KIND_NAMED_PIPE)) {
        c->last_request = r->number;
    }
    if (r->type == DASIM_CONNECT && end) {
        map_put(&d->open_connects, end->opened, false);
    }
    if (r->type == DASIM_CONNECT && size == 0 && (uint64_t)call->value / PORTS != c->node) {
        map_at(&d->called_from_outside, address_object((uint64_t)call->value));
    }
    if (r->type == DASIM_WAIT) {
        release_before_wait(d, c);
    }
    follow_improvised(d, c, end, NULL, r->at);
}

void descriptors_record(descriptors *d, const world *w, const record *r)
{
    g_array_set_size(d->touched, 0);
    if (r->kind == RECORD_CRASH) {
        crash(d, r->node, r);
        return;
    }
    if (r->kind == RECORD_TIMER && find_caller(d, r->node, r->component, r->type)) {
        caller_at(d, r->node, r->component, r->type)->has_stepped = true;
    }
    if ((r->kind != RECORD_REQUEST && r->kind != RECORD_INDICATION) ||
        !algorithm_provides(world_config_of(w)->stack[r->component].algorithm, DASIM_CHANNEL)) {
        return;
    }
    const dasim_call *call = r->body;
    if (call == NULL || r->size < sizeof *call || call->size > r->size - sizeof *call ||
        call->process >= 1 << 24 || r->type == DASIM_WAKE) {
        return;
    }
    caller *c = caller_at(d, r->node, r->component, call->process);
    touch(d, c);
    if (r->kind == RECORD_REQUEST) {
        on_request(d, c, call, r);
    } else {
        on_answer(d, c, call, r);
    }
}
