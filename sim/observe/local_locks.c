/* After each call, the open intervals are compared with what the processes wait for. If the call
 * can have changed a lock, they are also compared with what the processes hold. */
#include "observe/local_locks.h"

#include "base/map.h"
#include "observe/descriptors.h"

#include <inttypes.h>
#include <string.h>

typedef struct local_lock {
    interval interval;
    const caller *caller;
    uint64_t object;
    uint64_t opened; /* HOLDING of a file: see open_end; otherwise 0 */
    uint64_t call;   /* record of the request in which the process waits */
    char *condition; /* of a monitor, for which the process waits; NULL: it waits for the lock */
} local_lock;

struct local_locks {
    void (*on_lock)(void *self, const interval *ended, const char *name);
    void *self;
    descriptors *calls;
    GArray *open;          /* local_lock */
    GPtrArray *conditions; /* char *: "7 full", object and condition */
    GArray *held;          /* held_lock: a copy of those of `calls` */
    map positions;         /* held_key() -> position in `held` */
    bool has_files;        /* one of them is the lock of a file */
};

enum { CONDITION_BIT = 1 << 30 }; /* a condition is not held by the owner of its monitor */

static void clear_lock(void *data)
{
    g_free(((local_lock *)data)->condition);
}

local_locks *local_locks_new(void (*on_lock)(void *self, const interval *ended, const char *name),
                             void *self)
{
    local_locks *l = g_new0(local_locks, 1);
    *l = (local_locks){on_lock,
                       self,
                       descriptors_new(),
                       g_array_new(FALSE, FALSE, sizeof(local_lock)),
                       g_ptr_array_new_with_free_func(g_free),
                       g_array_new(FALSE, FALSE, sizeof(held_lock))};
    map_init(&l->positions, sizeof(int64_t));
    g_array_set_clear_func(l->open, clear_lock);
    return l;
}

void local_locks_free(local_locks *l)
{
    if (l) {
        descriptors_free(l->calls);
        g_array_free(l->open, TRUE);
        g_ptr_array_free(l->conditions, TRUE);
        g_array_free(l->held, TRUE);
        map_clear(&l->positions);
        g_free(l);
    }
}

/* The lock of a file is held by each process that has a descriptor of it. */
static bool has_opened(const caller *c, uint64_t opened)
{
    bool has = false;
    for (guint i = 0; i < c->ends->len && !has; i++) {
        has = g_array_index(c->ends, open_end, i).opened == opened;
    }
    return has;
}

/* A mutex has at most one lock, and so has each opening of a file. */
static uint64_t held_key(uint64_t object, uint64_t opened)
{
    return opened > 0 ? opened << 1 | 1 : object << 1;
}

/* Returns false if no process can have begun or ceased to hold a lock. Any call can change the
 * processes that have a file open. */
static bool update_held(local_locks *l)
{
    const GArray *now = l->calls->locks;
    if (now->len == l->held->len &&
        (now->len == 0 || memcmp(now->data, l->held->data, now->len * sizeof(held_lock)) == 0)) {
        return l->has_files;
    }
    g_array_set_size(l->held, 0);
    g_array_append_vals(l->held, now->data, now->len);
    map_clear(&l->positions);
    l->has_files = false;
    for (guint i = 0; i < now->len; i++) {
        const held_lock *held = &g_array_index(now, held_lock, i);
        map_put(&l->positions, held_key(held->object, held->opened), i);
        l->has_files |= held->opened > 0;
    }
    return true;
}

/* NULL if the hold has ended. A change between shared and exclusive begins a new one. */
static const held_lock *find_held(const local_locks *l, const local_lock *lock)
{
    int64_t position;
    if (!map_get(&l->positions, held_key(lock->object, lock->opened), &position)) {
        return NULL;
    }
    const held_lock *held = &g_array_index(l->held, held_lock, position);
    bool is_its = held->opened > 0 ? has_opened(lock->caller, held->opened)
                                   : held->owner == lock->caller || held->owner == NULL;
    return is_its && held->is_shared == lock->interval.reads ? held : NULL;
}

static bool is_in_call(const local_lock *lock)
{
    return lock->caller->op == DASIM_WAIT && lock->caller->since.record == lock->call;
}

static bool lasts(const local_locks *l, const local_lock *lock, bool has_changed)
{
    return lock->interval.kind == INTERVAL_HOLDING
               ? !has_changed || find_held(l, lock) != NULL
               : is_in_call(lock) && !(lock->condition && lock->caller->is_woken);
}

static void report(const local_locks *l, const local_lock *lock, int64_t at, uint64_t last)
{
    interval ended = lock->interval;
    char *name = descriptors_name(l->calls, lock->object);
    char *condition =
        lock->condition ? g_strdup_printf("condition %s of %s", lock->condition, name) : NULL;
    const held_lock *held = ended.kind == INTERVAL_HOLDING ? find_held(l, lock) : NULL;
    ended.is_abandoned = held && held->opened == 0 && held->owner == NULL;
    ended.to = at;
    ended.last = last;
    l->on_lock(l->self, &ended, condition ? condition : name);
    g_free(condition);
    g_free(name);
}

static uint32_t condition_id(local_locks *l, uint64_t object, const char *condition)
{
    char *key = g_strdup_printf("%" PRIu64 " %s", object, condition);
    guint i = 0;
    while (i < l->conditions->len && strcmp(l->conditions->pdata[i], key) != 0) {
        i++;
    }
    if (i < l->conditions->len) {
        g_free(key);
    } else {
        g_ptr_array_add(l->conditions, key);
    }
    return CONDITION_BIT | i;
}

static local_lock *begin(local_locks *l, interval_kind kind, const caller *c, uint64_t object,
                         const record *r)
{
    bool waits = kind == INTERVAL_WAITING,
         has_condition = waits && c->call.size > 0 && !c->is_woken;
    local_lock new = {.interval = {.kind = kind,
                                   .node = c->node,
                                   .peer = NOBODY,
                                   .resource = has_condition ? condition_id(l, object, c->text)
                                                             : (uint32_t)object,
                                   .client = (int32_t)c->index,
                                   .from = r->at,
                                   .first = r->number},
                      .caller = c,
                      .object = object,
                      .call = c->since.record,
                      .condition = has_condition ? g_strdup(c->text) : NULL};
    g_array_append_val(l->open, new);
    return &g_array_index(l->open, local_lock, l->open->len - 1);
}

typedef struct holding {
    guint position; /* of the lock in `held` */
    guint order;    /* of the process among the callers */
} holding;

static int compare_holdings(const void *left, const void *right)
{
    const holding *a = left, *b = right;
    return a->position != b->position ? (a->position > b->position ? 1 : -1)
                                      : (a->order > b->order) - (a->order < b->order);
}

/* The lock of a file can have several holders, but a mutex has only one. */
static uint64_t holding_key(const local_locks *l, const held_lock *held, const caller *holder)
{
    const uint64_t position = (uint64_t)(held - &g_array_index(l->held, held_lock, 0));
    return position << 32 | (held->opened > 0 ? holder->index : 0);
}

/* The holders that have no open interval yet, in the order of the locks. To be freed. */
static GArray *find_new_holdings(const local_locks *l)
{
    GArray *found = g_array_new(FALSE, FALSE, sizeof(holding));
    map known;
    map_init(&known, sizeof(int64_t));
    for (guint i = 0; i < l->open->len; i++) {
        const local_lock *lock = &g_array_index(l->open, local_lock, i);
        if (lock->interval.kind == INTERVAL_HOLDING) {
            map_put(&known, holding_key(l, find_held(l, lock), lock->caller), 1);
        }
    }
    for (guint i = 0; i < l->held->len; i++) {
        const held_lock *held = &g_array_index(l->held, held_lock, i);
        if (held->owner && held->opened == 0 && !map_find(&known, holding_key(l, held, NULL))) {
            g_array_append_val(found, ((holding){i}));
        }
    }
    for (guint i = 0; l->has_files && i < l->calls->callers->len; i++) {
        const caller *c = l->calls->callers->pdata[i];
        for (guint k = 0; k < c->ends->len; k++) {
            const uint64_t opened = g_array_index(c->ends, open_end, k).opened;
            int64_t position;
            if (opened == 0 || !map_get(&l->positions, held_key(0, opened), &position)) {
                continue;
            }
            const uint64_t key = holding_key(l, &g_array_index(l->held, held_lock, position), c);
            if (!map_find(&known, key)) {
                map_put(&known, key, 1);
                g_array_append_val(found, ((holding){(guint)position, i}));
            }
        }
    }
    map_clear(&known);
    g_array_sort(found, compare_holdings);
    return found;
}

static void begin_holdings(local_locks *l, const record *r)
{
    GArray *found = find_new_holdings(l);
    for (guint i = 0; i < found->len; i++) {
        const holding *h = &g_array_index(found, holding, i);
        const held_lock *held = &g_array_index(l->held, held_lock, h->position);
        const caller *c = held->opened > 0 ? l->calls->callers->pdata[h->order] : held->owner;
        local_lock *lock = begin(l, INTERVAL_HOLDING, c, held->object, r);
        lock->opened = held->opened;
        lock->interval.reads = held->is_shared;
    }
    g_array_free(found, TRUE);
}

void local_locks_record(local_locks *l, const world *w, const record *r)
{
    bool is_call = r->kind == RECORD_REQUEST || r->kind == RECORD_INDICATION;
    if (!is_call && r->kind != RECORD_CRASH) {
        return;
    }
    descriptors_record(l->calls, w, r);
    const bool has_changed = update_held(l);
    for (guint i = 0; i < l->open->len;) {
        const local_lock *lock = &g_array_index(l->open, local_lock, i);
        if (lasts(l, lock, has_changed)) {
            i++;
        } else {
            const local_lock ended = *lock;
            report(l, lock, r->at, r->number);
            g_array_remove_index(l->open, i);
            if (ended.interval.kind == INTERVAL_WAITING && is_in_call(&ended) &&
                !(ended.caller->call.flags & DASIM_WAIT_UNLOCKED)) {
                /* after its condition, the process waits for the monitor */
                begin(l, INTERVAL_WAITING, ended.caller, ended.object, r);
            }
        }
    }
    if (has_changed) {
        begin_holdings(l, r);
    }
    const dasim_call *call = r->body;
    const caller *c = r->kind == RECORD_REQUEST && r->type == DASIM_WAIT && r->size >= sizeof *call
                          ? find_caller(l->calls, r->node, r->component, call->process)
                          : NULL;
    const open_end *end = c && c->since.record == r->number ? end_at(c, call->descriptor) : NULL;
    if (end) {
        begin(l, INTERVAL_WAITING, c, end->object, r)->interval.reads =
            end->kind == DASIM_ATTACH_FILE && (call->flags & DASIM_WAIT_SHARED);
    }
}

void local_locks_report_open(const local_locks *l, int64_t at)
{
    for (guint i = 0; i < l->open->len; i++) {
        report(l, &g_array_index(l->open, local_lock, i), at, 0);
    }
}

void local_locks_end(local_locks *l, int64_t at)
{
    local_locks_report_open(l, at);
    g_array_set_size(l->open, 0);
}
