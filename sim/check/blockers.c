#include "check/blockers.h"

#include "observe/improvised_lock.h"

#include <string.h>

static void take_leaving(moment_of_run *since, const map *left, uint64_t key)
{
    const moment_of_run *moment = map_find(left, key);
    take_later(since, moment ? *moment : *since);
}

/* ---------------------------------------------------------------------------------------- sets */

/* Lists by a key, all in one array. Positions count from 1, and 0 ends a list. */
typedef struct lists {
    map first;
    GArray *entries; /* entry */
} lists;

typedef struct entry {
    const caller *caller;
    open_end end; /* in `of_object` */
    guint next;
} entry;

struct blocker_sets {
    const descriptors *d;
    GHashTable *known; /* what the processes of the set have in common, as text -> blocker_set */
    lists on_node, of_object; /* callers, in the order of `d->callers` */
    map listed; /* index of a process -> 1 + ID of the last set to which it was added */
    uint64_t effort;
};

static void lists_init(lists *l)
{
    map_init(&l->first, sizeof(uint64_t));
    l->entries = g_array_new(FALSE, FALSE, sizeof(entry));
}

static void lists_clear(lists *l)
{
    map_clear(&l->first);
    g_array_free(l->entries, TRUE);
}

static void prepend(lists *l, uint64_t key, entry added)
{
    uint64_t *first = map_at(&l->first, key);
    added.next = (guint)*first;
    g_array_append_val(l->entries, added);
    *first = l->entries->len;
}

static const entry *first_entry(const lists *l, uint64_t key)
{
    const uint64_t *first = map_find(&l->first, key);
    return first ? &g_array_index(l->entries, entry, *first - 1) : NULL;
}

static const entry *next_entry(const lists *l, const entry *e)
{
    return e->next > 0 ? &g_array_index(l->entries, entry, e->next - 1) : NULL;
}

static void free_set(void *data)
{
    blocker_set *set = data;
    g_array_free(set->indexes, TRUE);
    g_clear_pointer(&set->shares, g_array_unref);
    g_free(set);
}

static void need_lists(blocker_sets *sets)
{
    const descriptors *d = sets->d;
    if (sets->known) {
        return;
    }
    sets->known = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, free_set);
    map_init(&sets->listed, sizeof(uint64_t));
    lists_init(&sets->on_node);
    lists_init(&sets->of_object);
    for (guint i = d->callers->len; i-- > 0;) {
        const caller *c = d->callers->pdata[i];
        prepend(&sets->on_node, c->node, (entry){.caller = c});
        for (guint k = 0; k < c->ends->len; k++) {
            const open_end *end = &g_array_index(c->ends, open_end, k);
            prepend(&sets->of_object, end->object, (entry){.caller = c, .end = *end});
        }
    }
}

blocker_sets *blocker_sets_new(const descriptors *d)
{
    blocker_sets *sets = g_new0(blocker_sets, 1);
    sets->d = d;
    return sets;
}

void blocker_sets_clear(blocker_sets *sets)
{
    if (sets->known) {
        g_hash_table_destroy(sets->known);
        map_clear(&sets->listed);
        lists_clear(&sets->on_node);
        lists_clear(&sets->of_object);
    }
    *sets = (blocker_sets){.d = sets->d};
}

void blocker_sets_free(blocker_sets *sets)
{
    blocker_sets_clear(sets);
    g_free(sets);
}

guint blocker_sets_count(const blocker_sets *sets)
{
    return sets->known ? g_hash_table_size(sets->known) : 0;
}

uint64_t blocker_sets_take_effort(blocker_sets *sets)
{
    uint64_t effort = sets->effort;
    sets->effort = 0;
    return effort;
}

/* Sets *found to the set with this key, which it takes. Returns the set if it is new and must be
 * filled, otherwise NULL. */
static blocker_set *find_set(blocker_sets *sets, uint32_t node, char *key,
                             const blocker_set **found)
{
    need_lists(sets);
    *found = g_hash_table_lookup(sets->known, key);
    if (*found) {
        g_free(key);
        return NULL;
    }
    blocker_set *empty = g_new(blocker_set, 1);
    *empty = (blocker_set){.node = node,
                           .id = blocker_sets_count(sets),
                           .indexes = g_array_new(FALSE, FALSE, sizeof(uint32_t))};
    g_hash_table_insert(sets->known, key, empty);
    *found = empty;
    return empty;
}

static void add_process(blocker_sets *sets, blocker_set *set, const caller *c)
{
    uint64_t *last = map_at(&sets->listed, c->index);
    sets->effort++;
    if (c->node == set->node && *last != set->id + 1u) {
        *last = set->id + 1u;
        g_array_append_val(set->indexes, c->index);
    }
}

/* The processes that have the object of this descriptor open. */
static const blocker_set *users_of(blocker_sets *sets, const caller *c, const open_end *end)
{
    const blocker_set *set;
    char *key = g_strdup_printf("users %" PRIu32 " %" PRIu64, c->node, end->object);
    blocker_set *empty = find_set(sets, c->node, key, &set);
    const lists *l = &sets->of_object;
    for (const entry *e = empty ? first_entry(l, end->object) : NULL; e; e = next_entry(l, e)) {
        add_process(sets, empty, e->caller);
        if (end->kind == DASIM_ATTACH_SEMAPHORE) {
            const object_use use = use_of(e->caller, end->object);
            empty->has_used |= use.posts + use.takes > 0;
            empty->has_posted |= use.posts > 0;
        }
    }
    return set;
}

/* The processes that have the other side of one of these pipes or connections open, or with
 * `same_socket` the same side of a socket. `ends`: open_end */
static const blocker_set *peers_of(blocker_sets *sets, const caller *c, const GArray *ends,
                                   bool same_socket)
{
    const blocker_set *set;
    GString *key = g_string_new(same_socket ? "sharers" : "peers");
    for (guint i = 0; i < ends->len; i++) {
        const open_end *end = &g_array_index(ends, open_end, i);
        g_string_append_printf(key, " %" PRIu64 " %" PRIu32, end->object, end->side);
    }
    blocker_set *empty = find_set(sets, c->node, g_string_free(key, FALSE), &set);
    const lists *l = &sets->of_object;
    for (guint i = 0; empty && i < ends->len; i++) {
        const open_end *end = &g_array_index(ends, open_end, i);
        for (const entry *e = first_entry(l, end->object); e; e = next_entry(l, e)) {
            const bool is_socket = end->is_socket || end->kind == KIND_STREAM;
            if (e->end.side == end->side ? same_socket && is_socket : !same_socket) {
                add_process(sets, empty, e->caller);
            }
        }
    }
    return set;
}

/* The processes with a socket of which no record shows whether it is connected. */
static const blocker_set *connectors_of(blocker_sets *sets, uint32_t node)
{
    const blocker_set *set;
    blocker_set *empty = find_set(sets, node, g_strdup_printf("connectors %" PRIu32, node), &set);
    const lists *l = &sets->on_node;
    for (const entry *e = empty ? first_entry(l, node) : NULL; e; e = next_entry(l, e)) {
        const GArray *ends = e->caller->ends;
        for (guint i = 0; i < ends->len; i++) {
            if (map_find(&sets->d->open_connects, g_array_index(ends, open_end, i).opened)) {
                add_process(sets, empty, e->caller);
            }
        }
    }
    return set;
}

/* The processes that have ever opened the named pipe which the call opens. */
static const blocker_set *openers_of(blocker_sets *sets, const caller *c)
{
    const blocker_set *set;
    char *key =
        g_strdup_printf("openers %" PRIu32 " %" PRIu32 " %s", c->node, c->component, c->text);
    blocker_set *empty = find_set(sets, c->node, key, &set);
    const uint64_t pipe = descriptors_pipe(sets->d, c);
    const uint64_t *all = empty ? map_find(&sets->d->openings, pipe) : NULL;
    if (all) {
        const lists *l = &sets->on_node;
        uint64_t of_living = 0;
        for (const entry *e = first_entry(l, c->node); e; e = next_entry(l, e)) {
            uint64_t count = use_of(e->caller, pipe).takes;
            of_living += count;
            sets->effort++;
            if (count > 0) {
                add_process(sets, empty, e->caller);
            }
        }
        empty->had_client = *all > of_living;
    }
    return set;
}

/* ---------------------------------------------------------------------------------------- calls */

/* The owner of a mutex, or of a semaphore or a word that is used as a lock. */
static void set_owner(blocker_sets *sets, const held_lock *held, blocked_call *out)
{
    const caller *owner = held->owner;
    out->taken_at = held->taken_at;
    if (owner) {
        char *key = g_strdup_printf("process %" PRIu32 " %" PRIu32, owner->node, owner->index);
        blocker_set *empty = find_set(sets, owner->node, key, &out->processes);
        if (empty) {
            add_process(sets, empty, owner);
        }
    } else {
        out->is_abandoned = true;
        out->owner = held->index;
        out->ended_at = held->ended.at;
        take_later(&out->since, held->ended);
    }
}

static int by_lock(const void *a, const void *b)
{
    const lock_share *first = a, *second = b;
    return (first->lock > second->lock) - (first->lock < second->lock);
}

static void add_file_owners(blocker_sets *sets, blocker_set *set, uint64_t file)
{
    const lists *l = &sets->of_object;
    set->shares = g_array_new(FALSE, FALSE, sizeof(lock_share));
    for (const entry *e = first_entry(l, file); e; e = next_entry(l, e)) {
        const held_lock *held = lock_at(sets->d, &e->end);
        if (held) {
            const lock_share share = {e->end.opened, e->caller->index};
            g_array_append_val(set->shares, share);
            set->taken_at = MAX(set->taken_at, held->taken_at);
            add_process(sets, set, e->caller);
        }
    }
    g_array_sort(set->shares, by_lock);
}

/* A mutex has at most one lock. A file can have several, and each can have several owners. */
static void set_owners(blocker_sets *sets, const caller *c, const open_end *end, blocked_call *out)
{
    const held_lock *mutex = find_lock(sets->d, end->object, 0);
    if (mutex) {
        set_owner(sets, mutex, out);
        return;
    }
    char *key = g_strdup_printf("owners %" PRIu32 " %" PRIu64, c->node, end->object);
    blocker_set *empty = find_set(sets, c->node, key, &out->processes);
    if (empty) {
        add_file_owners(sets, empty, end->object);
    }
    out->taken_at = out->processes->taken_at;
}

/* What the descriptor contributes: SELECT waits for several. Adds its end to `pipes` if only heirs
 * can use it. */
static void add_blockers(blocker_sets *sets, const caller *c, int32_t descriptor, GArray *pipes,
                         blocked_call *out)
{
    const descriptors *d = sets->d;
    const open_end *end = end_at(c, descriptor);
    blocker_scope scope = BLOCKED_BY_ANY;
    if (out->streams && end && end->kind == KIND_STREAM && end->side > SIDE_BOUND) {
        g_array_append_val(out->streams, *end);
    } else {
        g_clear_pointer(&out->streams, g_array_unref);
    }
    if (end && end->users == USERS_HEIRS) {
        scope = BLOCKED_BY_ENDS;
        g_array_append_val(pipes, *end);
        take_leaving(&out->since, &d->left, end->object);
    } else if (end && c->op == DASIM_WAIT) {
        bool for_condition = c->call.size > 0 && !(c->is_woken && lock_at(d, end));
        bool has_owner = !for_condition && end->kind != DASIM_ATTACH_SEMAPHORE;
        scope = has_owner ? BLOCKED_BY_OWNERS : BLOCKED_BY_NODE;
        out->has_object = true;
        out->released = use_of(c, end->object).last_release;
        out->condition = for_condition ? g_strdup(c->text) : NULL;
        if (has_owner) {
            set_owners(sets, c, end, out);
        } else {
            out->processes = users_of(sets, c, end);
        }
        const held_lock *taken = has_owner ? NULL : taken_as_lock(d, end->object, 0);
        if (taken) {
            out->is_taken = true;
            out->taken_at = taken->taken_at;
            out->taker = taken->owner ? taken->owner->index : NOBODY;
            out->owner = taken->index;
            out->ended_at = taken->ended.at;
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

/* "p:try_lock(mutex m)", "p:test_and_set(word 1 of segment m)" */
static char *call_words(const descriptors *d, const caller *c, const open_end *end, uint32_t word)
{
    char *name = descriptors_name(d, end->object);
    char part[32] = "";
    if (name && dasim_is_access(c->failed_op)) {
        g_snprintf(part, sizeof part, "word %" PRIu32 " of ", word);
    }
    char *words = g_strdup_printf("p:%s(%s%s)", method_of(d, c, end), part, name ? name : "...");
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

char *blockers_of_try(blocker_sets *sets, uint32_t node, uint32_t index, guint nth,
                      blocked_call *out)
{
    const descriptors *d = sets->d;
    for (uint32_t component = 0; component < STACK_MAX; component++) {
        const caller *c = find_caller(d, node, component, index);
        if (c && nth < c->failed->len && tries_only_locks(d, c)) {
            const call_target *target = &g_array_index(c->failed, call_target, nth);
            const open_end *end = end_at(c, target->descriptor);
            *out = (blocked_call){.failures = c->failures};
            out->since = c->first_failure;
            out->tried_at = c->since.at;
            out->released = use_of(c, end->object).last_release;
            if (is_real_lock(c, end)) {
                set_owners(sets, c, end, out);
            } else {
                set_owner(sets, taken_as_lock(d, end->object, target->word), out);
                out->is_only_posted = is_only_posted(d, end->object, target->word);
                out->can_be_request = !dasim_is_update(c->failed_op);
            }
            return call_words(d, c, end, target->word);
        }
    }
    return NULL;
}

char *blockers_of_polling(blocker_sets *sets, uint32_t node, uint32_t index, blocked_call *out)
{
    enum { LOOKS_MIN = 32 };
    const descriptors *d = sets->d;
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
        *out = (blocked_call){.processes = users_of(sets, c, end)};
    }
    return name;
}

void blocked_call_clear(blocked_call *call)
{
    g_clear_pointer(&call->streams, g_array_unref);
    g_free(call->condition);
    g_free(call->pipe);
}

static void add_uses(const descriptors *d, const open_end *end, blocked_call *out)
{
    const blocker_set *set = out->processes;
    out->semaphore = set && set->has_used ? end->object : 0;
    out->is_internal = !is_for_requests(map_find(&d->visited, end->object) != NULL,
                                        blocker_count(set) > 1, set && set->has_posted);
}

/* Is the other end of this connection certainly open in a process of the same node? */
static bool has_local_peer(blocker_sets *sets, const open_end *own)
{
    bool has = false;
    need_lists(sets);
    const lists *l = &sets->of_object;
    for (const entry *e = first_entry(l, own->object); e && !has; e = next_entry(l, e)) {
        has = (e->end.side == SIDE_CONNECTED) != (own->side == SIDE_CONNECTED);
        sets->effort++;
    }
    return has && !map_find(&sets->d->called_from_outside, own->object);
}

void blockers_of_local_streams(blocker_sets *sets, uint32_t node, uint32_t component,
                               uint32_t index, blocked_call *call)
{
    bool are_local =
        call->streams && call->streams->len > 0 && blocker_count(connectors_of(sets, node)) == 0;
    for (guint i = 0; are_local && i < call->streams->len; i++) {
        are_local = has_local_peer(sets, &g_array_index(call->streams, open_end, i));
    }
    if (are_local) {
        const caller *c = find_caller(sets->d, node, component, index);
        call->scope = BLOCKED_BY_ENDS;
        call->has_possible_peers = true;
        call->processes = peers_of(sets, c, call->streams, false);
        call->sharers = peers_of(sets, c, call->streams, true);
    }
}

blocked_call blockers_of_room(blocker_sets *sets, uint32_t node, uint32_t index)
{
    const caller *last = NULL;
    for (uint32_t component = 0; component < STACK_MAX; component++) {
        const caller *c = find_caller(sets->d, node, component, index);
        last = c && (last == NULL || c->since.record > last->since.record) ? c : last;
    }
    const open_end *end = last ? end_at(last, last->call.descriptor) : NULL;
    blocked_call out = {.scope = end == NULL || end->users == USERS_ANY ? BLOCKED_BY_ANY
                                 : end->users == USERS_OF_NODE          ? BLOCKED_BY_NODE
                                                                        : BLOCKED_BY_ENDS};
    if (out.scope == BLOCKED_BY_ENDS) {
        GArray *pipes = g_array_append_vals(g_array_new(FALSE, FALSE, sizeof *end), end, 1);
        out.processes = peers_of(sets, last, pipes, false);
        g_array_free(pipes, TRUE);
    }
    return out;
}

blocked_call blockers_of(blocker_sets *sets, uint32_t node, uint32_t component, uint32_t index)
{
    const descriptors *d = sets->d;
    const caller *c = find_caller(d, node, component, index);
    blocked_call out = {0};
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
    /* Pipes and streams have an `end`. */
    out.reads_datagram = c->op == DASIM_INPUT && (c->call.flags & DASIM_CALL_ADDRESS ||
                                                  (c->call.descriptor >= 0 && end == NULL));
    out.reads_socket =
        c->op == DASIM_INPUT && !out.is_of_server && (end == NULL || end->users == USERS_ANY);
    out.streams = c->op == DASIM_OPEN ? NULL : g_array_new(FALSE, FALSE, sizeof(open_end));
    GArray *pipes = g_array_new(FALSE, FALSE, sizeof(open_end));
    if (c->op == DASIM_SELECT) {
        for (uint32_t at = 0; at + sizeof(dasim_poll) <= c->call.size; at += sizeof(dasim_poll)) {
            dasim_poll poll;
            memcpy(&poll, c->text + at, sizeof poll);
            add_blockers(sets, c, poll.descriptor, pipes, &out);
        }
    } else if (c->op == DASIM_OPEN) {
        out.scope = BLOCKED_BY_NODE;
        out.processes = openers_of(sets, c);
        out.pipe = out.processes->had_client ? NULL : g_strdup(c->text);
    } else {
        add_blockers(sets, c, c->call.descriptor, pipes, &out);
    }
    if (pipes->len > 0) {
        out.processes = peers_of(sets, c, pipes, false);
        out.sharers = peers_of(sets, c, pipes, true);
    }
    g_array_free(pipes, TRUE);
    out.reads_socket |= out.streams && out.streams->len > 0 && !out.needs_room;
    out.is_internal = out.scope == BLOCKED_BY_ENDS || out.pipe != NULL;
    if (end && out.has_object) {
        add_uses(d, end, &out);
    }
    if (out.scope >= BLOCKED_BY_NODE) {
        take_leaving(&out.since, &d->left,
                     NODE_BIT | (out.scope == BLOCKED_BY_NODE ? node : NOBODY));
    }
    return out;
}
