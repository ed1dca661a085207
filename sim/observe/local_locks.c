/* After each call, the open intervals are compared with what the processes wait for and hold. */
#include "observe/local_locks.h"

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
    *l = (local_locks){on_lock, self, descriptors_new(),
                       g_array_new(FALSE, FALSE, sizeof(local_lock)),
                       g_ptr_array_new_with_free_func(g_free)};
    g_array_set_clear_func(l->open, clear_lock);
    return l;
}

void local_locks_free(local_locks *l)
{
    if (l) {
        descriptors_free(l->calls);
        g_array_free(l->open, TRUE);
        g_ptr_array_free(l->conditions, TRUE);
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

static const held_lock *find_held(const local_locks *l, const local_lock *lock)
{
    for (guint i = 0; i < l->calls->locks->len; i++) {
        const held_lock *held = &g_array_index(l->calls->locks, held_lock, i);
        bool is_its = held->opened > 0 ? has_opened(lock->caller, held->opened)
                                       : held->owner == lock->caller || held->owner == NULL;
        if (held->object == lock->object && held->opened == lock->opened && is_its) {
            return held;
        }
    }
    return NULL;
}

static bool is_in_call(const local_lock *lock)
{
    return lock->caller->op == DASIM_WAIT && lock->caller->since.record == lock->call;
}

static bool lasts(const local_locks *l, const local_lock *lock)
{
    return lock->interval.kind == INTERVAL_HOLDING
               ? find_held(l, lock) != NULL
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

static bool is_known(const local_locks *l, const held_lock *held, const caller *holder)
{
    for (guint i = 0; i < l->open->len; i++) {
        const local_lock *lock = &g_array_index(l->open, local_lock, i);
        if (lock->interval.kind == INTERVAL_HOLDING && lock->object == held->object &&
            lock->opened == held->opened && (held->opened == 0 || lock->caller == holder)) {
            return true;
        }
    }
    return false;
}

static void begin_holding(local_locks *l, const held_lock *held, const record *r)
{
    if (held->owner && !is_known(l, held, held->owner)) {
        begin(l, INTERVAL_HOLDING, held->owner, held->object, r);
    }
    for (guint i = 0; held->opened > 0 && i < l->calls->callers->len; i++) {
        const caller *c = l->calls->callers->pdata[i];
        if (has_opened(c, held->opened) && !is_known(l, held, c)) {
            local_lock *new = begin(l, INTERVAL_HOLDING, c, held->object, r);
            new->opened = held->opened;
            new->interval.reads = held->is_shared;
        }
    }
}

void local_locks_record(local_locks *l, const world *w, const record *r)
{
    bool is_call = r->kind == RECORD_REQUEST || r->kind == RECORD_INDICATION;
    if (!is_call && r->kind != RECORD_CRASH) {
        return;
    }
    descriptors_record(l->calls, w, r);
    for (guint i = 0; i < l->open->len;) {
        const local_lock *lock = &g_array_index(l->open, local_lock, i);
        if (lasts(l, lock)) {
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
    for (guint i = 0; i < l->calls->locks->len; i++) {
        begin_holding(l, &g_array_index(l->calls->locks, held_lock, i), r);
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
