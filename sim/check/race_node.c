/*
 * The index of a process on its node is used again after the process has ended. A call takes effect
 * when it is answered, except that a WAIT releases something first: this takes effect at the
 * request, when no other process can have acquired it yet. Which wait a signal ends depends on the
 * order in which the times of the calls pass, so these two take effect then.
 *
 * Files survive a crash.
 */
#include "check/race_node.h"

#include "base/map.h"

#include <dasim_channel.h>
#include <glib.h>
#include <string.h>

/* Calls with larger values are ignored. */
enum { PROCESSES_MAX = 1 << 20, DESCRIPTORS_MAX = 1 << 16 };

/* What an ATTACH of a file creates, and a fork does not copy. Here and below, the clocks are
 * objects of the process order; ORDER_NONE until they are needed. */
typedef struct open_file {
    uint32_t references; /* descriptors; 0: the entry is free */
    bool is_locked;      /* it holds a lock of the file ... */
    bool is_shared;      /* ... which others may share */
    /* Clocks as in `object`, for releases while it has several descriptors. They order only the
     * locks of other open files. */
    uint32_t released, shared_released;
    uint32_t closed; /* clock of the processes that have closed one of several descriptors */
} open_file;

/* A segment, file, semaphore or mutex. */
typedef struct object {
    char *name;
    uint32_t kind;
    uint32_t released;        /* clock: what processes did before they released the object */
    uint32_t shared_released; /* clock: the same for shared locks of a file */
    uint32_t owner;           /* of a mutex: a process of the order; ORDER_NONE: it is free */
    map *words;               /* word -> clock of its atomic accesses; NULL: there are none */
    GArray *open_files;       /* NULL: it is no file */
} object;

typedef struct descriptor {
    uint32_t object; /* index + 1; 0: the descriptor is free */
    uint32_t file;   /* index in its `open_files` */
    bool is_atomic;
} descriptor;

typedef struct process {
    uint32_t id; /* in the process order; ORDER_NONE: this index was never used */
    bool is_alive;
    bool end_is_seen; /* it, or its parent before the fork, has used a channel of ENDS_AFTER_USE */
    int64_t open;     /* descriptors in channels of ENDS_WITH_DESCRIPTOR; never too few */
    int32_t opening;  /* how its last call to another channel changes `open`, if it succeeds */
    uint32_t op;      /* the operation for whose answer it waits; 0: none */
    dasim_call call;
    char *text;
    int64_t expected; /* by a compare-and-swap */
    bool is_stepping; /* its wait for a condition or its signal has not taken effect yet */
    uint64_t turn;    /* among those that wait for a signal, from 1; 0: it is none of them */
    uint32_t signals; /* clock of those that have woken it; it counts when its wait returns */
    GArray *descriptors;
} process;

struct race_node {
    process_order *order;
    GArray *processes, *objects;
    GHashTable *indexes; /* "2 name" -> index of the object + 1 */
    uint64_t turns;      /* the last `turn` of a process */
    uint32_t outside;    /* clock of all other services */
    uint32_t ended;      /* clock of the processes that have ended */
    uint32_t initial; /* clock of the processes that have not made a call yet: everything before the
                       * last crash, and before the last indication of another service */
};

/* -------------------------------------------------------------------------------- the parts */

static object *object_at(const race_node *n, uint32_t index)
{
    return &g_array_index(n->objects, object, index);
}

static process *process_at(race_node *n, uint32_t index)
{
    while (n->processes->len <= index) {
        process new = {.id = ORDER_NONE,
                       .signals = ORDER_NONE,
                       .descriptors = g_array_new(FALSE, TRUE, sizeof(descriptor))};
        g_array_append_val(n->processes, new);
    }
    return &g_array_index(n->processes, process, index);
}

/* Starts the process if it is not alive. */
static process *live_process_at(race_node *n, uint32_t index)
{
    process *p = process_at(n, index);
    if (!p->is_alive) {
        p->is_alive = true;
        p->end_is_seen = false;
        p->open = 0;
        p->signals = ORDER_NONE;
        p->id = process_order_begin(n->order, n->initial);
    }
    return p;
}

/* NULL: the descriptor is free. */
static descriptor *descriptor_at(const process *p, int32_t index)
{
    bool exists = index >= 0 && (guint)index < p->descriptors->len;
    descriptor *d = exists ? &g_array_index(p->descriptors, descriptor, index) : NULL;
    return d && d->object ? d : NULL;
}

/* NULL: `d` is NULL, or not the descriptor of a file. */
static open_file *file_of(const race_node *n, const descriptor *d)
{
    GArray *files = d ? object_at(n, d->object - 1)->open_files : NULL;
    return files ? &g_array_index(files, open_file, d->file) : NULL;
}

static uint32_t needed_clock(race_node *n, uint32_t *clock)
{
    *clock = *clock == ORDER_NONE ? process_order_object(n->order) : *clock;
    return *clock;
}

static void release(race_node *n, const process *p, uint32_t *clock)
{
    process_order_release(n->order, p->id, needed_clock(n, clock));
}

/* Adds a clock to another one (NULL: to none), and sets it to zero. */
static void move_clock(race_node *n, uint32_t from, uint32_t *to)
{
    if (from != ORDER_NONE && to) {
        process_order_pass(n->order, from, needed_clock(n, to));
    }
    if (from != ORDER_NONE) {
        process_order_clear(n->order, from);
    }
}

static void acquire(race_node *n, const process *p, uint32_t clock)
{
    if (clock != ORDER_NONE) {
        process_order_acquire(n->order, p->id, clock);
    }
}

race_node *race_node_new(size_t memory)
{
    race_node *n = g_new0(race_node, 1);
    n->order = process_order_new(memory);
    n->processes = g_array_new(FALSE, TRUE, sizeof(process));
    n->objects = g_array_new(FALSE, TRUE, sizeof(object));
    n->indexes = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    n->outside = process_order_object(n->order);
    n->ended = process_order_object(n->order);
    n->initial = process_order_object(n->order);
    return n;
}

void race_node_free(race_node *n)
{
    for (guint i = 0; i < n->processes->len; i++) {
        g_free(g_array_index(n->processes, process, i).text);
        g_array_free(g_array_index(n->processes, process, i).descriptors, TRUE);
    }
    for (guint i = 0; i < n->objects->len; i++) {
        g_free(object_at(n, i)->name);
        map_free(object_at(n, i)->words);
        if (object_at(n, i)->open_files) {
            g_array_free(object_at(n, i)->open_files, TRUE);
        }
    }
    process_order_free(n->order);
    g_array_free(n->processes, TRUE);
    g_array_free(n->objects, TRUE);
    g_hash_table_destroy(n->indexes);
    g_free(n);
}

/* --------------------------------------------------------------------------- attach, detach */

static uint32_t find_or_add_object(race_node *n, uint32_t kind, const char *name)
{
    char *key = g_strdup_printf("%u %s", kind, name);
    uint32_t index = GPOINTER_TO_UINT(g_hash_table_lookup(n->indexes, key));
    if (index > 0) {
        g_free(key);
        return index - 1;
    }
    object new = {g_strdup(name), kind, ORDER_NONE, ORDER_NONE, ORDER_NONE, NULL, NULL};
    if (kind == DASIM_ATTACH_FILE) {
        new.open_files = g_array_new(FALSE, FALSE, sizeof(open_file));
    }
    g_array_append_val(n->objects, new);
    g_hash_table_insert(n->indexes, key, GUINT_TO_POINTER(n->objects->len));
    return n->objects->len - 1;
}

/* Returns its index. A free entry is used again, with its clocks. */
static uint32_t add_open_file(GArray *files)
{
    guint i = 0;
    while (i < files->len && g_array_index(files, open_file, i).references > 0) {
        i++;
    }
    if (i == files->len) {
        open_file new = {.released = ORDER_NONE,
                         .shared_released = ORDER_NONE,
                         .closed = ORDER_NONE};
        g_array_append_val(files, new);
    }
    g_array_index(files, open_file, i).references = 1;
    return i;
}

static void attach(race_node *n, process *p, int32_t index)
{
    uint32_t flags = p->call.flags;
    uint32_t found = find_or_add_object(n, flags & DASIM_ATTACH_KIND, p->text);
    GArray *files = object_at(n, found)->open_files;
    if (p->descriptors->len <= (guint)index) {
        g_array_set_size(p->descriptors, (guint)index + 1);
    }
    g_array_index(p->descriptors, descriptor, index) =
        (descriptor){.object = found + 1,
                     .file = files ? add_open_file(files) : 0,
                     .is_atomic = (flags & DASIM_ATTACH_ATOMIC) != 0};
}

static void unlock_file(race_node *n, const process *p, object *o, open_file *f)
{
    if (f->is_locked && f->references > 1) {
        release(n, p, f->is_shared ? &f->shared_released : &f->released);
    } else if (f->is_locked) {
        release(n, p, f->is_shared ? &o->shared_released : &o->released);
    }
    f->is_locked = false;
}

/* Only the last descriptor releases the lock, so the next lock waits for all that have closed. */
static void detach(race_node *n, const process *p, descriptor *d)
{
    object *o = object_at(n, d->object - 1);
    open_file *f = file_of(n, d);
    d->object = 0;
    if (f && --f->references > 0) {
        release(n, p, &f->closed);
    } else if (f) {
        uint32_t *of_lock = f->is_shared ? &o->shared_released : &o->released;
        move_clock(n, f->closed, f->is_locked ? of_lock : NULL);
        move_clock(n, f->released, &o->released);
        move_clock(n, f->shared_released, &o->shared_released);
        unlock_file(n, p, o, f);
    }
}

static void detach_all(race_node *n, const process *p)
{
    for (guint i = 0; i < p->descriptors->len; i++) {
        descriptor *d = descriptor_at(p, (int32_t)i);
        if (d) {
            detach(n, p, d);
        }
    }
}

/* ---------------------------------------------------------------------------- wait and post */

static void unlock_mutex(race_node *n, const process *p, object *o)
{
    if (o->owner == p->id) {
        release(n, p, &o->released);
        o->owner = ORDER_NONE;
    }
}

static bool wants_shared(const process *p)
{
    return (p->call.flags & DASIM_WAIT_SHARED) != 0;
}

static void lock_file(race_node *n, const process *p, const object *o, open_file *f)
{
    f->is_locked = true;
    f->is_shared = wants_shared(p);
    acquire(n, p, f->is_shared ? ORDER_NONE : o->shared_released);
    for (guint i = 0; i < o->open_files->len; i++) {
        const open_file *other = &g_array_index(o->open_files, open_file, i);
        if (other != f && other->references > 0) {
            acquire(n, p, other->released);
            acquire(n, p, f->is_shared ? ORDER_NONE : other->shared_released);
        }
    }
}

static void on_wait(race_node *n, process *p, descriptor *d, int64_t result)
{
    object *o = object_at(n, d->object - 1);
    acquire(n, p, p->signals);
    if (result == -DASIM_ENOTRECOVERABLE) { /* the process has not received the mutex */
        return;
    }
    acquire(n, p, o->released);
    if (o->kind == DASIM_ATTACH_MUTEX) {
        o->owner = p->id;
    } else if (o->kind == DASIM_ATTACH_FILE) {
        lock_file(n, p, o, file_of(n, d));
    }
}

/* `depth`: how often the process still has a recursive mutex locked. */
static void on_post(race_node *n, const process *p, descriptor *d, int64_t depth)
{
    object *o = object_at(n, d->object - 1);
    if (o->kind == DASIM_ATTACH_SEMAPHORE) {
        release(n, p, &o->released);
    } else if (o->kind == DASIM_ATTACH_FILE) {
        unlock_file(n, p, o, file_of(n, d));
    } else if (p->call.size == 0 && depth == 0) { /* with a text, it signals a condition */
        unlock_mutex(n, p, o);
    }
}

/* The process that has waited longest for the condition of this signal; NULL: there is none. */
static process *first_waiter(const race_node *n, const process *signaller)
{
    const descriptor *signalled = descriptor_at(signaller, signaller->call.descriptor);
    process *first = NULL;
    for (guint i = 0; signalled && i < n->processes->len; i++) {
        process *p = &g_array_index(n->processes, process, i);
        const descriptor *d = p->turn > 0 ? descriptor_at(p, p->call.descriptor) : NULL;
        if (d && d->object == signalled->object && strcmp(p->text, signaller->text) == 0 &&
            (first == NULL || p->turn < first->turn)) {
            first = p;
        }
    }
    return first;
}

void race_node_step(race_node *n, uint32_t index)
{
    process *p = index < n->processes->len ? process_at(n, index) : NULL, *woken;
    if (p == NULL || !p->is_stepping) {
        return;
    }
    p->is_stepping = false;
    p->turn = p->op == DASIM_WAIT ? ++n->turns : 0;
    for (bool wakes = p->op == DASIM_POST; wakes && (woken = first_waiter(n, p));
         wakes = (p->call.flags & DASIM_POST_ALL) != 0) {
        release(n, p, &woken->signals);
        woken->turn = 0;
    }
}

/* ---------------------------------------------------------------------------- fork and exit */

static void fork_process(race_node *n, uint32_t parent, uint32_t child)
{
    process *to = process_at(n, child); /* first, because it may move the parent */
    const process *from = live_process_at(n, parent);
    to->is_alive = true;
    to->end_is_seen = from->end_is_seen;
    to->open = from->open;
    to->op = 0;
    to->signals = ORDER_NONE;
    to->id = process_order_fork_after(n->order, from->id, to->id);
    g_array_set_size(to->descriptors, 0);
    g_array_append_vals(to->descriptors, from->descriptors->data, from->descriptors->len);
    for (guint i = 0; i < to->descriptors->len; i++) {
        open_file *f = file_of(n, descriptor_at(to, (int32_t)i));
        if (f) {
            f->references++;
        }
    }
}

static void end_process(race_node *n, uint32_t index)
{
    process *p = live_process_at(n, index);
    detach_all(n, p);
    for (uint32_t i = 0; i < n->objects->len; i++) {
        unlock_mutex(n, p, object_at(n, i));
    }
    release(n, p, &n->ended);
    p->is_alive = false;
    p->op = 0;
}

void race_node_join(race_node *n, uint32_t parent, uint32_t child)
{
    if (parent < PROCESSES_MAX && child < n->processes->len) {
        uint32_t id = g_array_index(n->processes, process, child).id;
        const process *p = live_process_at(n, parent);
        if (id != ORDER_NONE) {
            process_order_join(n->order, p->id, id);
        }
    }
}

void race_node_crash(race_node *n)
{
    for (guint i = 0; i < n->processes->len; i++) {
        process *p = &g_array_index(n->processes, process, i);
        if (p->id != ORDER_NONE) {
            acquire(n, p, n->ended);
            release(n, p, &n->initial);
        }
        p->is_alive = false;
        p->op = 0;
        p->turn = 0;
        detach_all(n, p);
    }
    for (guint i = 0; i < n->objects->len; i++) {
        object_at(n, i)->owner = ORDER_NONE;
    }
}

/* ---------------------------------------------------------------------------------- records */

static void on_request(race_node *n, process *p, const record *r, const dasim_call *call)
{
    p->turn = 0;
    p->is_stepping = (r->type == DASIM_WAIT || r->type == DASIM_POST) && call->size > 0;
    if (call->flags & DASIM_CALL_CANCEL && r->type == DASIM_WAIT) {
        return; /* the answer belongs to the first call, and can still bring the mutex */
    }
    p->op = r->type;
    p->call = *call;
    p->expected = dasim_update_of(call).word;
    g_free(p->text);
    p->text = g_strndup((const char *)(call + 1), call->size);
    descriptor *d = descriptor_at(p, call->descriptor);
    if (r->type == DASIM_EXIT) {
        end_process(n, call->process);
    } else if (r->type == DASIM_WAIT && d) {
        object *o = object_at(n, d->object - 1);
        open_file *f = file_of(n, d);
        if (call->size > 0) { /* it waits for a condition, and releases the mutex */
            unlock_mutex(n, p, o);
        } else if (f && f->is_shared != wants_shared(p)) {
            unlock_file(n, p, o, f);
        }
    }
}

static uint32_t clock_of_word(race_node *n, object *o, uint32_t word)
{
    int64_t clock;
    o->words = o->words ? o->words : map_new();
    if (!map_get(o->words, word, &clock)) {
        clock = process_order_object(n->order);
        map_put(o->words, word, clock);
    }
    return (uint32_t)clock;
}

/* An atomic access synchronises. The clock of a word is that of its release sequence (C11,
 * 5.1.2.4): a store begins a new one, and an update continues it. */
static void on_access(race_node *n, const process *p, const descriptor *d, const record *r,
                      race_access *out)
{
    const dasim_call *call = r->body;
    object *o = object_at(n, d->object - 1);
    bool only_reads =
        r->type == DASIM_LOAD || (r->type == DASIM_COMPARE_AND_SWAP && call->value != p->expected);
    *out = (race_access){.when = process_order_now(n->order, p->id),
                         .process = call->process,
                         .object = d->object - 1,
                         .word = call->flags,
                         .is_write = !only_reads,
                         .is_atomic = d->is_atomic};
    if (dasim_is_update(r->type)) {
        out->line = dasim_update_of(call).line;
    } else if (call->size >= sizeof out->line) {
        memcpy(&out->line, call + 1, sizeof out->line);
    }
    if (!d->is_atomic) {
        return;
    }
    uint32_t clock = clock_of_word(n, o, out->word);
    if (r->type == DASIM_STORE) {
        process_order_clear(n->order, clock);
    } else {
        acquire(n, p, clock);
    }
    if (out->is_write) {
        release(n, p, &clock);
    }
}

static bool on_answer(race_node *n, process *p, const record *r, race_access *out)
{
    const dasim_call *call = r->body;
    descriptor *d = descriptor_at(p, p->call.descriptor);
    p->turn = 0;
    if (p->op != r->type || (call->descriptor < 0 && r->type != DASIM_FORK)) {
        return false; /* the call failed */
    }
    p->op = 0;
    if (r->type == DASIM_ATTACH) {
        attach(n, p, call->descriptor);
    } else if (r->type == DASIM_FORK) {
        if (call->value >= 0 && p->call.value >= 0 && p->call.value < PROCESSES_MAX) {
            fork_process(n, call->process, (uint32_t)p->call.value);
        }
    } else if (d && (r->type == DASIM_DETACH || r->type == DASIM_CLOSE)) {
        detach(n, p, d);
    } else if (d && r->type == DASIM_WAIT && !(call->flags & DASIM_WAIT_UNLOCKED)) {
        on_wait(n, p, d, call->value);
    } else if (d && r->type == DASIM_POST) {
        on_post(n, p, d, call->value);
    } else if (d && dasim_is_access(r->type)) {
        on_access(n, p, d, r, out);
        return true;
    }
    return false;
}

/* NULL: the record contains no call that is followed. */
static const dasim_call *call_of(const record *r)
{
    const dasim_call *call = r->body;
    bool is_whole = call && r->size >= sizeof *call && call->size <= r->size - sizeof *call;
    bool is_known = is_whole && call->process < PROCESSES_MAX && call->descriptor < DESCRIPTORS_MAX;
    return is_known && r->type != DASIM_WAKE ? call : NULL;
}

bool race_node_memory(race_node *n, const record *r, race_access *out)
{
    const dasim_call *call = call_of(r);
    if (call == NULL) {
        return false;
    }
    if (r->kind == RECORD_INDICATION) { /* an answer to a process that has ended has no effect */
        process *p = process_at(n, call->process);
        return p->is_alive && on_answer(n, p, r, out);
    }
    on_request(n, live_process_at(n, call->process), r, call);
    return false;
}

/* The number of descriptors that a successful call opens; -1: it closes one. */
static int32_t descriptors_opened(uint32_t op, const dasim_call *call)
{
    switch (op) {
    case DASIM_PIPE:
        return 2;
    case DASIM_SOCKET:
        return call->flags & DASIM_CALL_PAIR ? 2 : 1;
    case DASIM_OPEN:
    case DASIM_ACCEPT:
    case DASIM_DUP:
        return 1;
    case DASIM_CLOSE:
        return call->descriptor >= 0 ? -1 : 0;
    default:
        return 0;
    }
}

void race_node_channel(race_node *n, const record *r, visible_ends ends)
{
    const dasim_call *call = call_of(r);
    if (call == NULL || r->type == DASIM_FORK || r->type == DASIM_ATTACH) {
        return; /* others refuse an ATTACH: it is only on its way to the shared memory */
    }
    if (r->type == DASIM_EXIT) { /* it closes its descriptors; others may notice, for example by the
                                  * end of a pipe. The shared memory may already have its EXIT */
        const process *ended = process_at(n, call->process);
        if (ended->end_is_seen || ended->open > 0) {
            release(n, ended, &n->outside);
        }
        return;
    }
    if (r->kind == RECORD_REQUEST) {
        process *p = live_process_at(n, call->process);
        release(n, p, &n->outside);
        p->opening = descriptors_opened(r->type, call);
    } else if (process_at(n, call->process)->is_alive) {
        process *p = process_at(n, call->process);
        acquire(n, p, n->outside);
        p->end_is_seen |= ends == ENDS_AFTER_USE && call->value >= 0;
        p->open += ends == ENDS_WITH_DESCRIPTOR && call->value >= 0 ? p->opening : 0;
    }
}

void race_node_outside(race_node *n, bool is_indication)
{
    if (is_indication) {
        process_order_pass(n->order, n->outside, n->initial);
    }
    for (guint i = 0; i < n->processes->len; i++) {
        const process *p = &g_array_index(n->processes, process, i);
        if (p->is_alive && is_indication) {
            acquire(n, p, n->outside);
        } else if (p->is_alive) {
            release(n, p, &n->outside);
        }
    }
}

bool race_node_is_before(const race_node *n, const race_access *earlier, const race_access *now)
{
    return process_order_knows(n->order, now->when.process, earlier->when);
}

const char *race_node_name(const race_node *n, uint32_t index)
{
    return object_at(n, index)->name;
}

bool race_node_is_file(const race_node *n, uint32_t index)
{
    return object_at(n, index)->kind == DASIM_ATTACH_FILE;
}

bool race_node_is_full(const race_node *n)
{
    return process_order_is_full(n->order);
}
