/* After each record, the open intervals of the processes that it has touched are compared with what
 * these processes wait for and hold. */
#include "observe/local_locks.h"

#include "base/map.h"
#include "observe/descriptors.h"

#include <inttypes.h>
#include <string.h>

typedef struct local_lock {
    interval interval;
    uint64_t number; /* intervals are reported in the order in which they have begun */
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
    GPtrArray *open;       /* by the position of the caller: GArray of local_lock */
    uint64_t begun;        /* number of intervals */
    map holdings;          /* the keys are the holding_key() of the open intervals */
    GPtrArray *conditions; /* char *: "7 full", object and condition */
};

enum { CONDITION_BIT = 1 << 30 }; /* a condition is not held by the owner of its monitor */

static void free_locks(void *locks)
{
    for (guint i = 0; i < ((GArray *)locks)->len; i++) {
        g_free(g_array_index((GArray *)locks, local_lock, i).condition);
    }
    g_array_free(locks, TRUE);
}

local_locks *local_locks_new(void (*on_lock)(void *self, const interval *ended, const char *name),
                             void *self)
{
    local_locks *l = g_new0(local_locks, 1);
    *l = (local_locks){.on_lock = on_lock,
                       .self = self,
                       .calls = descriptors_new(),
                       .open = g_ptr_array_new_with_free_func(free_locks),
                       .conditions = g_ptr_array_new_with_free_func(g_free)};
    map_init(&l->holdings, sizeof(int64_t));
    return l;
}

void local_locks_free(local_locks *l)
{
    if (l) {
        descriptors_free(l->calls);
        g_ptr_array_free(l->open, TRUE);
        g_ptr_array_free(l->conditions, TRUE);
        map_clear(&l->holdings);
        g_free(l);
    }
}

static GArray *open_of(local_locks *l, const caller *c)
{
    while (l->open->len <= c->position) {
        g_ptr_array_add(l->open, g_array_new(FALSE, FALSE, sizeof(local_lock)));
    }
    return l->open->pdata[c->position];
}

/* All holders of a lock are processes of the same node, and an index has 24 bits. */
static uint64_t holding_key(uint64_t object, uint64_t opened, const caller *holder)
{
    return lock_key(object, opened) << 24 | holder->index;
}

/* NULL if the hold has ended. A change between shared and exclusive begins a new one. */
static const held_lock *find_held(const local_locks *l, const local_lock *lock)
{
    const held_lock *held = find_lock(l->calls, lock->object, lock->opened);
    if (held == NULL) {
        return NULL;
    }
    bool is_its = held->opened > 0 ? has_opened(lock->caller, held->opened)
                                   : held->owner == lock->caller || held->owner == NULL;
    return is_its && held->is_shared == lock->interval.reads ? held : NULL;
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
                      .number = l->begun++,
                      .caller = c,
                      .object = object,
                      .call = c->since.record,
                      .condition = has_condition ? g_strdup(c->text) : NULL};
    GArray *open = open_of(l, c);
    g_array_append_val(open, new);
    return &g_array_index(open, local_lock, open->len - 1);
}

static int compare_numbers(const void *left, const void *right)
{
    const local_lock *a = left, *b = right;
    return (a->number > b->number) - (a->number < b->number);
}

static void end_intervals(local_locks *l, const record *r)
{
    GArray *ended = g_array_new(FALSE, FALSE, sizeof(local_lock));
    for (guint i = 0; i < l->calls->touched->len; i++) {
        GArray *open = open_of(l, g_array_index(l->calls->touched, const caller *, i));
        for (guint k = open->len; k-- > 0;) {
            if (!lasts(l, &g_array_index(open, local_lock, k))) {
                g_array_append_val(ended, g_array_index(open, local_lock, k));
                g_array_remove_index_fast(open, k);
            }
        }
    }
    g_array_sort(ended, compare_numbers);
    for (guint i = 0; i < ended->len; i++) {
        const local_lock *lock = &g_array_index(ended, local_lock, i);
        report(l, lock, r->at, r->number);
        if (lock->interval.kind == INTERVAL_HOLDING) {
            map_take(&l->holdings, holding_key(lock->object, lock->opened, lock->caller), NULL);
        } else if (is_in_call(lock) && !(lock->caller->call.flags & DASIM_WAIT_UNLOCKED)) {
            /* after its condition, the process waits for the monitor */
            begin(l, INTERVAL_WAITING, lock->caller, lock->object, r);
        }
    }
    free_locks(ended);
}

typedef struct holding {
    const held_lock *held; /* an element of `locks` */
    const caller *holder;
} holding;

static int compare_holdings(const void *left, const void *right)
{
    const holding *a = left, *b = right;
    return a->held != b->held ? (a->held > b->held ? 1 : -1)
                              : (a->holder->position > b->holder->position ? 1 : -1);
}

/* For the holders that have no open interval yet, in the order of the locks. */
static void begin_holdings(local_locks *l, const record *r)
{
    GArray *found = g_array_new(FALSE, FALSE, sizeof(holding));
    for (guint i = 0; i < l->calls->touched->len; i++) {
        const caller *c = g_array_index(l->calls->touched, const caller *, i);
        for (guint k = 0; k < c->ends->len; k++) {
            const held_lock *held = lock_at(l->calls, &g_array_index(c->ends, open_end, k));
            if (held && (held->opened > 0 || held->owner == c) &&
                !map_find(&l->holdings, holding_key(held->object, held->opened, c))) {
                map_put(&l->holdings, holding_key(held->object, held->opened, c), 0);
                g_array_append_val(found, ((holding){held, c}));
            }
        }
    }
    g_array_sort(found, compare_holdings);
    for (guint i = 0; i < found->len; i++) {
        const holding *h = &g_array_index(found, holding, i);
        local_lock *lock = begin(l, INTERVAL_HOLDING, h->holder, h->held->object, r);
        lock->opened = h->held->opened;
        lock->interval.reads = h->held->is_shared;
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
    end_intervals(l, r);
    begin_holdings(l, r);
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
    GArray *all = g_array_new(FALSE, FALSE, sizeof(local_lock));
    for (guint i = 0; i < l->open->len; i++) {
        const GArray *open = l->open->pdata[i];
        g_array_append_vals(all, open->data, open->len);
    }
    g_array_sort(all, compare_numbers);
    for (guint i = 0; i < all->len; i++) {
        report(l, &g_array_index(all, local_lock, i), at, 0);
    }
    g_array_free(all, TRUE);
}

void local_locks_end(local_locks *l, int64_t at)
{
    local_locks_report_open(l, at);
    g_ptr_array_free(l->open, TRUE);
    l->open = g_ptr_array_new_with_free_func(free_locks);
    map_clear(&l->holdings);
}
