/* The objects that a process has open: which word it accesses, which locks it holds, and how its
 * calls are described. */
#include "explore/process_steps_internal.h"

#include "observe/descriptors.h"
#include "text/escape.h"

#include <inttypes.h>
#include <string.h>

typedef struct open_object {
    uint32_t component;
    int32_t descriptor;
    uint32_t name;  /* its number */
    uint32_t flags; /* of its ATTACH */
    uint32_t depth; /* how often the process has locked it */
} open_object;

#define DETACHED INT32_MIN /* the descriptor of a mutex that is closed, but still locked */

/* A segment, mutex, ... of a node, followed by its name. */
typedef struct object_name {
    uint32_t node, kind;
} object_name;

/* A request to a lock service or a distributed memory. */
static void append_request(const process_call *c, const process_answer *a, GString *text)
{
    switch (c->kind) {
    case PROCESS_LOCKS:
    case PROCESS_UNLOCKS:
        g_string_append_printf(text, "%s resource %" PRIu32,
                               c->kind == PROCESS_LOCKS ? "requests" : "releases", c->call.flags);
        break;
    case PROCESS_WRITES:
        g_string_append_printf(text, "writes %" PRId64 " to object %" PRIu32, c->call.value,
                               c->call.flags);
        break;
    default:
        g_string_append_printf(text, "reads object %" PRIu32, c->call.flags);
        if (a) {
            g_string_append_printf(text, ": %" PRId64, a->call.value);
        }
    }
}

static uint32_t component_of(const process_call *c)
{
    return (uint32_t)__builtin_ctz(c->components | 1u << 31);
}

static uint32_t name_of(process_steps *p, const process_call *attach, uint32_t size)
{
    const object_name head = {attach->node, attach->call.flags & DASIM_ATTACH_KIND};
    return process_number(p, p->names, &head, sizeof head, attach + 1, size - sizeof attach->call);
}

/* NULL: the descriptor is not open, or is none of a shared memory. */
static const open_object *find(const process_steps *p, uint32_t objects, const process_call *c)
{
    uint32_t size = 0;
    const open_object *all = objects ? numbers_bytes(p->objects, objects, &size) : NULL;
    for (uint32_t i = 0; i < size / sizeof *all; i++) {
        if (all[i].component == component_of(c) && all[i].descriptor == c->call.descriptor) {
            return &all[i];
        }
    }
    return NULL;
}

static uint32_t kind_of(const open_object *o)
{
    return o->flags & DASIM_ATTACH_KIND;
}

/* The mutex or file that the call locks or unlocks; NULL: it is another call. */
static const open_object *lock_of(const process_steps *p, uint32_t objects, const process_call *c)
{
    bool locks = c->kind == PROCESS_MAKES_CALL && (c->op == DASIM_WAIT || c->op == DASIM_POST) &&
                 c->call.size == 0;
    const open_object *o = locks ? find(p, objects, c) : NULL;
    return o && (kind_of(o) == DASIM_ATTACH_MUTEX || kind_of(o) == DASIM_ATTACH_FILE) ? o : NULL;
}

bool process_converts_lock(const process_steps *p, uint32_t objects, const process_call *c)
{
    const open_object *o = c->op == DASIM_WAIT ? lock_of(p, objects, c) : NULL;
    return o && kind_of(o) == DASIM_ATTACH_FILE && o->depth > 0;
}

uint32_t process_improvised(process_steps *p, uint32_t objects, const process_call *c)
{
    bool is_access = dasim_is_access(c->op);
    bool uses =
        c->kind == PROCESS_MAKES_CALL && (is_access || c->op == DASIM_WAIT || c->op == DASIM_POST);
    const open_object *o = uses ? find(p, objects, c) : NULL;
    if (o == NULL ||
        (is_access ? !(o->flags & DASIM_ATTACH_ATOMIC) : kind_of(o) != DASIM_ATTACH_SEMAPHORE)) {
        return 0;
    }
    const uint32_t word[] = {o->name, is_access ? c->call.flags : 0};
    return numbers_of(p->improvised, word, sizeof word);
}

/* The lock of a file belongs to its descriptor. A mutex belongs to the process, so the first entry
 * with its name counts. */
static void count_lock(GArray *all, const open_object *lock, const process_call *c, int64_t result)
{
    bool is_file = kind_of(lock) == DASIM_ATTACH_FILE,
         is_done = result >= 0 || result == -DASIM_EOWNERDEAD;
    open_object *o = &g_array_index(all, open_object, 0);
    while (o->name != lock->name || (is_file && o->descriptor != lock->descriptor)) {
        o++;
    }
    if (is_file) {
        o->depth = c->op == DASIM_WAIT && is_done;
    } else if (result == -DASIM_ENOTRECOVERABLE) {
        o->depth = 0;
    } else if (is_done) {
        o->depth = c->op == DASIM_WAIT && c->call.size == 0 ? o->depth + 1 : o->depth - 1;
    }
}

uint32_t process_objects_after(process_steps *p, uint32_t before, uint32_t given)
{
    if (before == 0) {
        return 0;
    }
    uint32_t size, bytes, objects = g_array_index(p->positions, position, before).view.objects;
    const process_call *c =
        process_steps_call(p, g_array_index(p->positions, position, before).view.call, &size);
    const process_answer *a = numbers_bytes(p->answers, given, &bytes);
    bool opens = c->op == DASIM_ATTACH && a->call.value >= 0;
    bool has_left = c->op == DASIM_WAIT && ((a->call.flags & DASIM_WAIT_UNLOCKED) ||
                                            a->call.value == -DASIM_ENOTRECOVERABLE);
    const open_object *lock = has_left ? find(p, objects, c) : lock_of(p, objects, c),
                      *closed = c->op == DASIM_DETACH || c->op == DASIM_CLOSE ? find(p, objects, c)
                                                                              : NULL;
    if (!opens && !closed && !lock) {
        return objects;
    }
    GArray *all = g_array_new(FALSE, FALSE, sizeof(open_object));
    const open_object *old = objects ? numbers_bytes(p->objects, objects, &bytes) : NULL;
    for (uint32_t i = 0; old && i < bytes / sizeof *old; i++) {
        open_object o = old[i];
        o.descriptor = &old[i] == closed ? DETACHED : o.descriptor;
        if (o.descriptor != DETACHED || (kind_of(&o) == DASIM_ATTACH_MUTEX && o.depth > 0)) {
            g_array_append_val(all, o);
        }
    }
    if (lock) {
        count_lock(all, lock, c, a->call.value);
    }
    if (opens) {
        const open_object new = {component_of(c), a->call.descriptor, name_of(p, c, size),
                                 c->call.flags, 0};
        g_array_append_val(all, new);
    }
    objects = all->len > 0 ? numbers_of(p->objects, all->data, all->len * sizeof(open_object)) : 0;
    g_array_free(all, TRUE);
    return objects;
}

uint32_t process_held_after(const process_steps *p, uint32_t before)
{
    if (before == 0) {
        return 0;
    }
    uint32_t size;
    const process_view *v = &g_array_index(p->positions, position, before).view;
    const process_call *c = process_steps_call(p, v->call, &size);
    return c->kind == PROCESS_LOCKS     ? v->held | UINT32_C(1) << c->call.flags
           : c->kind == PROCESS_UNLOCKS ? v->held & ~(UINT32_C(1) << c->call.flags)
                                        : v->held;
}

bool process_steps_waits_for_lock(const process_steps *p, uint32_t number)
{
    uint32_t size;
    const process_view *v = process_steps_view(p, number);
    const process_call *c = process_waits(number) ? process_steps_call(p, v->call, &size) : NULL;
    return c && (c->kind == PROCESS_LOCKS || (c->op == DASIM_WAIT && lock_of(p, v->objects, c) &&
                                              !(c->call.flags & DASIM_WAIT_TRY)));
}

bool process_steps_waits_for_signal(const process_steps *p, uint32_t number)
{
    uint32_t size;
    const process_view *v = process_steps_view(p, number);
    return process_steps_waits_in(p, number, PROCESS_MAKES_CALL) &&
           (v->awaits || process_steps_call(p, v->call, &size)->improvised != 0);
}

bool process_steps_tries_lock(const process_steps *p, uint32_t number)
{
    uint32_t size;
    const process_view *v = process_steps_view(p, number);
    const process_call *c = v->next == PROCESS_CALLS ? process_steps_call(p, v->call, &size) : NULL;
    bool tries = c && c->op == DASIM_WAIT && c->call.flags & DASIM_WAIT_TRY;
    const open_object *lock = tries ? lock_of(p, v->objects, c) : NULL;
    /* A process can lock its file again and again. For its own mutex, the attempt fails or raises
     * the depth, so only a failure can be part of a cycle. */
    return lock && (lock->depth == 0 || kind_of(lock) == DASIM_ATTACH_MUTEX);
}

bool process_steps_waits_in(const process_steps *p, uint32_t number, process_call_kind kind)
{
    uint32_t size;
    return process_waits(number) &&
           process_steps_call(p, process_steps_view(p, number)->call, &size)->kind == kind;
}

static bool creates_pair(const process_call *c)
{
    return object_users_of(c->op, c->call.flags) == USERS_HEIRS;
}

/* See `opened` of a position. `at` is the last one in `positions`. */
static uint32_t latest_opened(const process_steps *p, const position *at)
{
    if (at->before == 0) {
        return 0;
    }
    uint32_t size;
    const position *before = &g_array_index(p->positions, position, at->before);
    const process_call *c = process_steps_call(p, before->view.call, &size);
    bool opens = creates_pair(c) || c->op == DASIM_OPEN || c->op == DASIM_SOCKET ||
                 c->op == DASIM_ACCEPT || c->op == DASIM_DUP || c->op == DASIM_LISTEN;
    return opens && process_steps_result(p, at->answer) >= 0 ? p->positions->len - 1
                                                             : before->opened;
}

/* The call that has created this descriptor of `use`, or has made it a listener; NULL: none. */
static const process_call *creator_of(const process_steps *p, const position *at,
                                      const process_call *use, int32_t descriptor)
{
    while (at->opened != 0 && descriptor >= 0) {
        uint32_t size;
        at = &g_array_index(p->positions, position, at->opened);
        const process_answer *a = numbers_bytes(p->answers, at->answer, &size);
        at = &g_array_index(p->positions, position, at->before);
        const process_call *c = process_steps_call(p, at->view.call, &size);
        bool returns_it =
            (c->op == DASIM_LISTEN ? c->call.descriptor : a->call.descriptor) == descriptor ||
            (creates_pair(c) && a->call.value == descriptor);
        if (c->components != use->components || !returns_it) {
            continue;
        }
        if (c->op != DASIM_DUP) {
            return c;
        }
        descriptor = c->call.descriptor;
    }
    return NULL;
}

static object_users users_of(const process_call *creator)
{
    return creator ? object_users_of(creator->op, creator->call.flags) : USERS_ANY;
}

static bool needs_room(const process_call *c)
{
    return c->kind == PROCESS_MAKES_CALL && dasim_needs_room(c->op, c + 1, c->call.size);
}

/* A search has no children, so only its creator has a pipe without a name, or a pair of sockets. */
static process_source source_of(const process_call *creator)
{
    return users_of(creator) == USERS_HEIRS                         ? SOURCE_ITSELF
           : creator && creates_stream(creator->op, &creator->call) ? SOURCE_PEER
                                                                    : SOURCE_ANY;
}

/* A select has the widest source of its descriptors. */
static process_source source_of_call(const process_steps *p, const position *at,
                                     const process_call *c)
{
    if (c->op == DASIM_INPUT) {
        return source_of(creator_of(p, at, c, c->call.descriptor));
    }
    bool selects = c->op == DASIM_SELECT && c->call.size > 0 && !needs_room(c);
    process_source source = selects ? SOURCE_ITSELF : SOURCE_ANY;
    for (size_t i = 0; selects && i < c->call.size / sizeof(dasim_poll); i++) {
        dasim_poll entry;
        memcpy(&entry, (const char *)(c + 1) + i * sizeof entry, sizeof entry);
        const process_source its = source_of(creator_of(p, at, c, entry.descriptor));
        source = MIN(source, its);
    }
    return source;
}

void process_find_peers(const process_steps *p, position *at)
{
    uint32_t size;
    process_view *v = &at->view;
    const process_call *c = process_steps_call(p, v->call, &size);
    at->opened = latest_opened(p, at);
    if (c->kind != PROCESS_MAKES_CALL) {
        return;
    }
    const open_object *o = c->op == DASIM_WAIT ? find(p, v->objects, c) : NULL;
    v->listens = o ? kind_of(o) == DASIM_ATTACH_SEMAPHORE || v->awaits
                   : call_listens(c->op, &c->call, c + 1);
    bool reads =
        c->op == DASIM_INPUT && c->call.descriptor >= 0 && !(c->call.flags & DASIM_CALL_ADDRESS);
    const process_call *creator =
        reads || needs_room(c) ? creator_of(p, at, c, c->call.descriptor) : NULL;
    v->source = source_of_call(p, at, c);
    v->reads_socket = v->source == SOURCE_PEER || (reads && users_of(creator) == USERS_ANY);
    const object_users users = needs_room(c) ? users_of(creator) : USERS_HEIRS;
    for (uint32_t i = 0; i < p->count && users != USERS_HEIRS; i++) {
        v->readers |= (uint32_t)(users == USERS_ANY || p->nodes[i] == c->node) << i;
    }
}

bool process_steps_waits_for_room(const process_steps *p, uint32_t number)
{
    uint32_t size;
    const process_view *v = process_steps_view(p, number);
    const process_call *c = process_waits(number) ? process_steps_call(p, v->call, &size) : NULL;
    return c && needs_room(c);
}

/* The monitor or file that the process has released once with the call in which it waits; NULL:
 * none. */
static const open_object *released_by_wait(const process_steps *p, uint32_t number)
{
    uint32_t size;
    const process_view *v = process_steps_view(p, number);
    const process_call *c = process_steps_call(p, v->call, &size);
    bool waits = process_waits(number) && c->kind == PROCESS_MAKES_CALL && c->op == DASIM_WAIT;
    const open_object *o = waits ? find(p, v->objects, c) : NULL;
    return o && (v->awaits || kind_of(o) == DASIM_ATTACH_FILE) ? o : NULL;
}

bool process_steps_is_blocked_by(const process_steps *p, uint32_t number, uint32_t other)
{
    uint32_t size = 0;
    const process_view *v = process_steps_view(p, number), *owner = process_steps_view(p, other);
    const process_call *c = process_steps_call(p, v->call, &size);
    if (c->kind == PROCESS_LOCKS) {
        return owner->held >> c->call.flags & 1;
    }
    const open_object *wanted = find(p, v->objects, c), *released = released_by_wait(p, other);
    const open_object *all =
        owner->objects ? numbers_bytes(p->objects, owner->objects, &size) : NULL;
    bool holds = false;
    for (uint32_t i = 0; all && i < size / sizeof *all; i++) {
        bool is_released =
            released && (owner->awaits ? all[i].name == released->name : &all[i] == released);
        holds |= all[i].name == wanted->name && all[i].depth > (is_released ? 1u : 0u);
    }
    return holds;
}

bool process_steps_has_request(const process_steps *p, uint32_t number, uint32_t holder)
{
    uint32_t size;
    const process_view *idle = process_steps_view(p, holder);
    if (!process_waits(holder) || !idle->listens ||
        process_steps_waits_in(p, number, PROCESS_LOCKS)) {
        return false;
    }
    const uint32_t channel = process_steps_call(p, idle->call, &size)->components;
    for (uint32_t i = number / 2; i != 0; i = g_array_index(p->positions, position, i).before) {
        const process_view *v = process_steps_view(p, i * 2);
        const process_call *c = process_steps_call(p, v->call, &size);
        if (c->kind == PROCESS_MAKES_CALL && c->components == channel && v->source == SOURCE_ANY &&
            call_takes_request(c->op, &c->call, !v->reads_socket)) {
            return !process_steps_is_blocked_by(p, number, i * 2);
        }
    }
    return false;
}

bool process_steps_share_object(const process_steps *p, uint32_t number, uint32_t other)
{
    uint32_t size, objects = process_steps_view(p, other)->objects;
    const process_view *v = process_steps_view(p, number);
    const open_object *wanted = find(p, v->objects, process_steps_call(p, v->call, &size));
    const open_object *all = wanted && objects ? numbers_bytes(p->objects, objects, &size) : NULL;
    bool shares = false;
    for (uint32_t i = 0; all && i < size / sizeof *all; i++) {
        shares |= all[i].name == wanted->name;
    }
    return shares;
}

void process_note_role(process_steps *p, const position *at)
{
    uint32_t size;
    const process_call *c = process_steps_call(p, at->view.call, &size);
    const open_object *o = find(p, at->view.objects, c);
    if (o && c->kind == PROCESS_MAKES_CALL && c->op == DASIM_POST) {
        ((object_roles *)map_at(&p->roles, o->name))->posters |= 1u << at->process;
    } else if (o && c->improvised != 0 && c->op == DASIM_WAIT) {
        ((object_roles *)map_at(&p->roles, o->name))->takers |= 1u << at->process;
    } else if (at->view.pipe != 0) {
        ((object_roles *)map_at(&p->roles, at->view.pipe))->posters |= 1u << at->process;
    }
}

void process_note_taking(process_steps *p, uint32_t before, uint32_t given)
{
    if (before == 0) {
        return;
    }
    uint32_t size;
    const position *at = &g_array_index(p->positions, position, before);
    const process_call *c = process_steps_call(p, at->view.call, &size);
    if (c->improvised != 0 && c->op == DASIM_WAIT && process_steps_result(p, given) >= 0) {
        const open_object *o = find(p, at->view.objects, c);
        ((object_roles *)map_at(&p->roles, o->name))->have_taken |= 1u << at->process;
    }
}

object_roles process_steps_roles(const process_steps *p, uint32_t number)
{
    uint32_t size;
    const process_view *v = process_steps_view(p, number);
    const open_object *o = find(p, v->objects, process_steps_call(p, v->call, &size));
    const object_roles *roles = o || v->pipe ? map_find(&p->roles, o ? o->name : v->pipe) : NULL;
    return roles ? *roles : (object_roles){0};
}

/* Does the end of the process concern others? It can unlock something. */
static bool has_locks(const process_steps *p, uint32_t objects)
{
    uint32_t size = 0, unused;
    const open_object *all = objects ? numbers_bytes(p->objects, objects, &size) : NULL;
    bool has = false;
    for (uint32_t i = 0; i < size / sizeof *all; i++) {
        const object_name *name = numbers_bytes(p->names, all[i].name, &unused);
        has |= name->kind == DASIM_ATTACH_MUTEX || name->kind == DASIM_ATTACH_FILE;
    }
    return has;
}

/* A parameter of a shared memory; NULL: the component is another kind of channel. */
static const int64_t *param_of(const process_steps *p, uint32_t component, const char *name)
{
    const component_config *memory = &p->scenario->world.stack[component];
    const dasim_param *params = memory->algorithm->params;
    uint32_t i = 0;
    while (params && params[i].name && strcmp(params[i].name, name) != 0) {
        i++;
    }
    return params && params[i].name ? &memory->params[i] : NULL;
}

uint32_t process_signal_monitor(const process_steps *p, const process_view *v, bool *is_inside)
{
    uint32_t size;
    const process_call *c = process_steps_call(p, v->call, &size);
    bool signals = c->kind == PROCESS_MAKES_CALL && c->op == DASIM_POST && c->call.size > 0;
    const open_object *o = signals || v->awaits ? find(p, v->objects, c) : NULL;
    const int64_t *spurious = o ? param_of(p, o->component, "spurious") : NULL;
    if (o == NULL || (spurious && *spurious)) {
        return 0;
    }
    const open_object *all = numbers_bytes(p->objects, v->objects, &size);
    *is_inside = false;
    for (uint32_t i = 0; i < size / sizeof *all; i++) {
        *is_inside |= all[i].name == o->name && all[i].depth > 0;
    }
    return o->name;
}

/* Have the processes of the node named more objects than it has room for? */
static bool can_be_full(const process_steps *p, const process_call *c)
{
    const int64_t *max = param_of(p, component_of(c), "objects");
    int64_t count = 0;
    for (uint32_t i = 0, size; max && i < p->openings->len; i++) {
        count += g_array_index(p->openings, opening, i).is_known &&
                 ((const object_name *)numbers_bytes(p->names, i, &size))->node == c->node;
    }
    return max && count > *max;
}

/* A process that has the object open cannot create it, so its value and options have no effect. */
static bool opens_again(process_steps *p, const process_view *v)
{
    uint32_t size, bytes = 0;
    const process_call *c = process_steps_call(p, v->call, &size);
    const uint32_t name = name_of(p, c, size);
    const open_object *all = v->objects ? numbers_bytes(p->objects, v->objects, &bytes) : NULL;
    bool is_open = false;
    for (uint32_t i = 0; i < bytes / sizeof *all; i++) {
        is_open |= all[i].name == name;
    }
    return is_open;
}

/* Does it matter whether this process or another one opens an object first? In a channel of the
 * user, it always can. */
static void compare_openings(process_steps *p, const process_call *c, uint32_t size, bool is_again)
{
    static const uint32_t all = DASIM_ATTACH_OTHERS_READ | DASIM_ATTACH_OTHERS_WRITE,
                          of_object = DASIM_ATTACH_ROBUST | DASIM_ATTACH_ERRORCHECK |
                                      DASIM_ATTACH_RECURSIVE;
    uint32_t name = name_of(p, c, size), flags = c->call.flags, kind = flags & DASIM_ATTACH_KIND;
    if (name >= p->openings->len) {
        g_array_set_size(p->openings, name + 1);
    }
    opening *first = &g_array_index(p->openings, opening, name);
    opening now = {c->call.value, flags & of_object, true, first->is_disputed};
    now = is_again ? *first : now;
    now.is_disputed |= first->is_known && (first->value != now.value || first->flags != now.flags);
    p->first_matters |= (flags & DASIM_ATTACH_EXCLUSIVE) || !(flags & DASIM_ATTACH_CREATE) ||
                        (kind <= DASIM_ATTACH_FILE && (flags & all) != all) || now.is_disputed;
    *first = now;
    p->first_matters =
        p->first_matters || p->scenario->stack[component_of(c)].is_of_user || can_be_full(p, c);
}

/* Does the segment or file have this word? An access to another one fails, and concerns nobody. */
static bool has_word(const process_steps *p, const open_object *o, uint32_t word)
{
    const int64_t *words = param_of(p, o->component, "words");
    return words == NULL || word < *words;
}

/* Returns true if only shared memories receive the call. In other channels, the end of a process
 * concerns other processes: it closes pipes and sockets, and removes texts from a mailbox. */
static bool is_for_memories(const process_steps *p, const process_call *c)
{
    bool is = true;
    for (uint32_t left = c->components; left != 0; left &= left - 1) {
        is &= param_of(p, (uint32_t)__builtin_ctz(left), "words") != NULL;
    }
    return is;
}

bool process_opens_disputed(process_steps *p, const process_view *v)
{
    uint32_t size;
    const process_call *c = process_steps_call(p, v->call, &size);
    return v->opens && g_array_index(p->openings, opening, name_of(p, c, size)).is_disputed;
}

uint32_t process_wanted_mutex(const process_steps *p, const process_view *v)
{
    uint32_t size;
    const process_call *c = process_steps_call(p, v->call, &size);
    const open_object *o = c->op == DASIM_WAIT ? lock_of(p, v->objects, c) : NULL;
    return o && kind_of(o) == DASIM_ATTACH_MUTEX ? o->name : 0;
}

bool process_only_closes(const process_steps *p, const process_view *v)
{
    uint32_t size;
    const process_call *c = process_steps_call(p, v->call, &size);
    bool only = (c->op == DASIM_EXIT || c->op == DASIM_DETACH || c->op == DASIM_CLOSE) &&
                is_for_memories(p, c) && v->held == 0;
    const open_object *all = v->objects ? numbers_bytes(p->objects, v->objects, &size) : NULL;
    for (uint32_t i = 0; all && i < size / sizeof *all; i++) {
        only &= all[i].depth == 0;
    }
    return only;
}

bool process_hold_same_mutex(const process_steps *p, uint32_t objects, uint32_t others)
{
    uint32_t size = 0, other_size = 0;
    const open_object *a = objects ? numbers_bytes(p->objects, objects, &size) : NULL;
    const open_object *b = others ? numbers_bytes(p->objects, others, &other_size) : NULL;
    bool hold = false;
    for (uint32_t i = 0; i < size / sizeof *a; i++) {
        for (uint32_t k = 0; k < other_size / sizeof *b; k++) {
            hold |= kind_of(&a[i]) == DASIM_ATTACH_MUTEX && a[i].name == b[k].name &&
                    a[i].depth > 0 && b[k].depth > 0;
        }
    }
    return hold;
}

static void append_name(const process_steps *p, const open_object *o, GString *text);

/* The first access to a word that does not exist: most likely a mistake in the program. */
static void note_missing(process_steps *p, const process_view *v, const open_object *o,
                         uint32_t word)
{
    if (p->warning == NULL) {
        GString *text = g_string_new(NULL);
        append_name(p, o, text);
        g_string_append_printf(text, " has no word %" PRIu32 " (line %" PRIu32 ")", word, v->line);
        p->warning = g_string_free(text, FALSE);
    }
}

void process_find_access(process_steps *p, process_view *v)
{
    uint32_t size;
    const process_call *c = process_steps_call(p, v->call, &size);
    const open_object *o = find(p, v->objects, c);
    uint32_t needed = dasim_access_needs(c->op);
    if (c->kind == PROCESS_MAKES_CALL && c->op == DASIM_OPEN) {
        const object_name head = {c->node, KIND_NAMED_PIPE};
        v->pipe = process_number(p, p->names, &head, sizeof head, c + 1, size - sizeof c->call);
    }
    v->awaits = c->op == DASIM_WAIT && c->call.size > 0;
    v->opens = v->next == PROCESS_CALLS && c->op == DASIM_ATTACH;
    v->is_private =
        v->opens || (v->next == PROCESS_ENDS && is_for_memories(p, c) && !has_locks(p, v->objects));
    if (v->opens) {
        compare_openings(p, c, size, opens_again(p, v));
    }
    if (v->next != PROCESS_CALLS || !o || !dasim_is_access(c->op)) {
        return;
    }
    if (!has_word(p, o, c->call.flags)) {
        note_missing(p, v, o, c->call.flags);
    } else if ((o->flags & needed) == needed) {
        const uint32_t word[] = {o->name, c->call.flags};
        v->word = numbers_of(p->words, word, sizeof word);
        v->is_atomic = (o->flags & DASIM_ATTACH_ATOMIC) != 0;
    }
}

/* ----------------------------------------------------------------------------------- words */

/* 'text', after other words. Of a long one: 'its beginning...' (30000 bytes) */
static void append_quoted(const void *bytes, size_t size, const char *before, GString *text)
{
    enum { SHOWN_MAX = 64 };
    size_t shown = whole_characters(bytes, size, SHOWN_MAX);
    g_string_append_printf(text, "%s'", before);
    append_visible_bytes(text, bytes, shown);
    g_string_append(text, shown < size ? "...'" : "'");
    if (shown < size) {
        g_string_append_printf(text, " (%zu bytes)", size);
    }
}

static void append_name(const process_steps *p, const open_object *o, GString *text)
{
    static const char *const kinds[] = {[DASIM_ATTACH_SEGMENT] = "",
                                        [DASIM_ATTACH_FILE] = "file ",
                                        [DASIM_ATTACH_SEMAPHORE] = "semaphore ",
                                        [DASIM_ATTACH_MUTEX] = ""};
    uint32_t size;
    const object_name *name = numbers_bytes(p->names, o->name, &size);
    append_quoted(name + 1, size - sizeof *name, kinds[name->kind], text);
}

/* The verb of a WAIT or a POST. */
static const char *verb_of(const process_call *c, const open_object *o)
{
    bool is_semaphore = kind_of(o) == DASIM_ATTACH_SEMAPHORE;
    if (c->op == DASIM_WAIT) {
        return c->call.size > 0 ? "waits for " : is_semaphore ? "decreases " : "locks ";
    }
    if (c->call.size > 0) {
        return c->call.flags & DASIM_POST_ALL ? "broadcasts " : "signals ";
    }
    return is_semaphore ? "increases " : "unlocks ";
}

/* "unlocks 'm'", "tries to lock 'm', which is locked" */
static void append_use(const process_steps *p, const process_call *c, uint32_t size,
                       const open_object *o, const process_answer *a, GString *text)
{
    int64_t value = a ? a->call.value : 0;
    bool is_semaphore = kind_of(o) == DASIM_ATTACH_SEMAPHORE;
    const char *mode =
        c->op == DASIM_WAIT && c->call.flags & DASIM_WAIT_SHARED ? " as a reader" : "";
    if (c->op == DASIM_WAIT && value == -DASIM_EAGAIN) {
        g_string_append(text, is_semaphore ? "tries to decrease " : "tries to lock ");
        append_name(p, o, text);
        g_string_append(text, mode);
        g_string_append(text, is_semaphore ? ", which is 0" : ", which is locked");
        return;
    }
    g_string_append(text, verb_of(c, o));
    if (c->call.size > 0) {
        append_quoted(c + 1, size - sizeof c->call, "", text);
        g_string_append(text, " of ");
    }
    append_name(p, o, text);
    g_string_append(text, mode);
    if (c->call.flags & DASIM_WAIT_AGAIN) {
        g_string_append(text, " again");
    }
    if (value < 0 && value != -DASIM_EOWNERDEAD) {
        g_string_append(text, ", which fails");
    }
}

static void append_access(const process_steps *p, const process_call *c, const open_object *o,
                          const process_answer *a, GString *text)
{
    int64_t expected = dasim_update_of(&c->call).word;
    bool compares = c->op == DASIM_COMPARE_AND_SWAP;
    bool has_swapped = a && a->call.descriptor >= 0 && a->call.value == expected;
    if (c->op == DASIM_STORE) {
        g_string_append_printf(text, "writes %" PRId64 " to ", c->call.value);
    } else if (c->op == DASIM_TEST_AND_SET) {
        g_string_append(text, "tests and sets ");
    } else if (c->op == DASIM_FETCH_AND_ADD) {
        g_string_append_printf(text, "adds %" PRId64 " to ", c->call.value);
    } else if (compares) {
        g_string_append(text, has_swapped ? "swaps " : "tries to swap ");
    } else {
        g_string_append(text, "reads ");
    }
    g_string_append_printf(text, "word %" PRIu32 " of ", c->call.flags);
    append_name(p, o, text);
    if (compares) {
        g_string_append_printf(text, " from %" PRId64 " to %" PRId64, expected, c->call.value);
    }
    if (a && a->call.descriptor < 0) {
        g_string_append(text, ", which fails");
    } else if (a && c->op == DASIM_LOAD) {
        g_string_append_printf(text, ": %" PRId64, a->call.value);
    } else if (a && dasim_is_update(c->op) && !(compares && has_swapped)) {
        g_string_append_printf(text, compares ? ", but it is %" PRId64 : ", which was %" PRId64,
                               a->call.value);
    }
}

static void append_kill(const process_steps *p, const process_call *c, const process_answer *a,
                        GString *text)
{
    if (c->call.flags >= p->count) {
        g_string_append(text, "tries to kill a process that its node does not have");
        return;
    }
    bool has_ended = a && a->call.value == 0;
    g_string_append(text, has_ended ? "tries to kill " : "kills ");
    append_visible(text, scenario_process_name(p->scenario, c->call.flags));
    g_string_append(text, has_ended ? ", which has ended" : "");
}

static void append_output(const process_call *c, GString *text)
{
    bool has_name = c->call.flags & DASIM_CALL_NAMED;
    size_t name_size = has_name ? MIN((size_t)c->call.value, c->call.size) : 0;
    if (c->call.size > name_size) {
        append_quoted((const char *)(c + 1) + name_size, c->call.size - name_size, " with ", text);
    }
    if (has_name) {
        append_quoted(c + 1, name_size, " to ", text);
    }
}

void process_steps_describe(const process_steps *p, uint32_t number, uint32_t given, GString *text)
{
    uint32_t size, bytes = 0;
    const process_view *v = process_steps_view(p, number);
    const process_call *c = process_steps_call(p, v->call, &size);
    const process_answer *a = given ? numbers_bytes(p->answers, given, &bytes) : NULL;
    const open_object *o = find(p, v->objects, c);
    if (c->kind == PROCESS_KILLS) {
        append_kill(p, c, a, text);
    } else if (c->kind != PROCESS_MAKES_CALL) {
        append_request(c, a, text);
    } else if (v->next != PROCESS_CALLS) {
        g_string_append(text, v->next == PROCESS_ENDS ? "ends" : "fails");
    } else if (o && dasim_is_access(c->op)) {
        append_access(p, c, o, a, text);
    } else if (o && (c->op == DASIM_WAIT || c->op == DASIM_POST)) {
        append_use(p, c, size, o, a, text);
    } else if (c->op == DASIM_ATTACH) {
        const open_object new = {0, 0, name_of((process_steps *)(uintptr_t)p, c, size), 0};
        g_string_append(text, "opens ");
        append_name(p, &new, text);
        g_string_append(text, a && a->call.value < 0 ? ", which fails" : "");
    } else {
        const position *at = &g_array_index(p->positions, position, number / 2);
        g_string_append_printf(text, "%s %s",
                               at->woken_at || at->has_written ? "continues" : "calls", at->words);
        if (at->has_written) { /* the write does not fail, even if this part does */
            return;
        }
        if (c->op == DASIM_OUTPUT) {
            append_output(c, text);
        }
        if (a && c->op == DASIM_INPUT && a->call.value >= 0) {
            size_t all = bytes - sizeof *a; /* with the address of the sender after the data */
            bool has_address = c->call.flags & DASIM_CALL_ADDRESS;
            append_quoted(a + 1, has_address ? MIN((size_t)a->call.value, all) : all, ": ", text);
        } else if (a && a->call.value < 0) {
            g_string_append(text, ", which fails");
        }
    }
}

bool process_steps_only_offers(process_steps *p, uint32_t number, uint32_t given)
{
    uint32_t size;
    const process_call *now = process_steps_call(p, process_steps_view(p, number)->call, &size);
    uint32_t after = given ? process_steps_hear(p, number | 1, given) : 0;
    const process_answer *a = after ? numbers_bytes(p->answers, given, &size) : NULL;
    if (a == NULL || a->kind != PROCESS_MAKES_CALL || a->call.value >= 0) {
        return false;
    }
    const process_call *next = process_steps_call(p, process_steps_view(p, after)->call, &size);
    return next->kind == PROCESS_MAKES_CALL && next->op == now->op && now->call.descriptor < 0 &&
           next->call.descriptor < 0 && component_of(next) > component_of(now);
}
