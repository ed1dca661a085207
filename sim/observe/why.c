/*
 * A client releases a resource and requests the next one as reactions to the same event: its grant,
 * or an alarm. Both records have this event as their cause. But the client could not send the
 * request before the release, so the chain of causes leads through the release. The HTML page has
 * the same rule (plots/viewer/causes.js).
 */
#include "observe/why.h"

#include "observe/names.h"
#include "base/plural.h"
#include "plugin/plugin.h"

#include <inttypes.h>
#include <string.h>

enum { WAITS_FOLLOWED = 16, BLOCKERS_NAMED = 16 };

#define LOCAL_BIT (UINT32_C(1) << 31)

/* The part of an interval that matters here. A long trace has millions of them. */
typedef struct lock_span {
    uint64_t first, last;
    interval_kind kind;
    uint32_t node, resource;
    int32_t client;
    bool is_abandoned;
    bool reads;
} lock_span;

struct why {
    uint64_t number;
    why_find *find;
    void *context;
    lock_span *locks; /* waiting and holding, in the order of their ends */
    guint count, capacity;
    GHashTable *names; /* of local locks, by `resource` with LOCAL_BIT */
};

why *why_new(uint64_t number, why_find *find, void *context)
{
    why *y = g_new0(why, 1);
    *y = (why){.number = number, .find = find, .context = context};
    y->names = g_hash_table_new_full(NULL, NULL, NULL, g_free);
    return y;
}

void why_free(why *y)
{
    if (y) {
        g_free(y->locks);
        g_hash_table_destroy(y->names);
        g_free(y);
    }
}

static void add_lock(why *y, const interval *lock, uint32_t resource)
{
    if (y->count == y->capacity) {
        y->capacity = MAX(2 * y->capacity, 64);
        y->locks = g_renew(lock_span, y->locks, y->capacity);
    }
    y->locks[y->count++] = (lock_span){lock->first, lock->last,   lock->kind,         lock->node,
                                       resource,    lock->client, lock->is_abandoned, lock->reads};
}

void why_interval(why *y, const interval *ended)
{
    if (ended->kind == INTERVAL_WAITING || ended->kind == INTERVAL_HOLDING) {
        add_lock(y, ended, ended->resource);
    }
}

void why_local_lock(why *y, const interval *ended, const char *name)
{
    uint32_t resource = ended->resource | LOCAL_BIT;
    add_lock(y, ended, resource);
    g_hash_table_insert(y->names, GUINT_TO_POINTER(resource), g_strdup(name));
}

static const lock_span *lock_at(const why *y, guint index)
{
    return &y->locks[index];
}

static bool ends_after(const lock_span *lock, uint64_t number)
{
    return lock->last == 0 || lock->last > number;
}

/* Index of the first interval that ends after the record, or the number of intervals. */
static guint first_after(const why *y, uint64_t number)
{
    guint low = 0, high = y->count;
    while (low < high) {
        guint middle = low + (high - low) / 2;
        if (ends_after(lock_at(y, middle), number)) {
            high = middle;
        } else {
            low = middle + 1;
        }
    }
    return low;
}

/* The interval that begins when a client requests a lock with this record; NULL: there is none. */
static const lock_span *wait_from(const why *y, const record *r)
{
    bool is_request = r->kind == RECORD_CLIENT
                          ? r->type == CLIENT_WAITS
                          : r->kind == RECORD_REQUEST && request_acquires(r->type);
    for (guint i = first_after(y, r->number); is_request && i < y->count; i++) {
        const lock_span *lock = lock_at(y, i);
        if (lock->kind == INTERVAL_WAITING && lock->first == r->number) {
            return lock;
        }
    }
    return NULL;
}

/* A process can begin to wait without a record. Then the `cause` of its PROCESS record is only the
 * last record before, and belongs to it only if node and time are the same. Returns 0 if the step
 * is not known. The HTML page has the same rule (plots/viewer/causes.js). */
static uint64_t step_of_process(const why *y, const record *r)
{
    process_body body;
    record step;
    if (r->size < sizeof body || r->cause == 0 || r->type == PROCESS_ENDED) {
        return r->cause;
    }
    memcpy(&body, r->body, sizeof body);
    bool is_missing = !y->find(y->context, r->cause, &step);
    return is_missing || (step.node == r->node && step.at == body.since) ? r->cause : 0;
}

static uint64_t cause_of(const why *y, const record *r)
{
    if (r->kind == RECORD_PROCESS) {
        return step_of_process(y, r);
    }
    const lock_span *wait = wait_from(y, r);
    for (guint i = wait ? first_after(y, r->number - 1) : 0; i > 0; i--) {
        const lock_span *lock = lock_at(y, i - 1);
        if (lock->last <= r->cause) {
            break;
        }
        if (lock->kind == INTERVAL_HOLDING && lock->node == wait->node &&
            lock->client == wait->client) {
            return lock->last;
        }
    }
    return r->cause;
}

static int ascending(const void *a, const void *b)
{
    const uint64_t *x = a, *y = b;
    return (*x > *y) - (*x < *y);
}

GArray *why_chain(const why *y, uint64_t *earlier)
{
    GArray *chain = g_array_new(FALSE, FALSE, sizeof(uint64_t));
    record r;
    *earlier = y->number;
    while (*earlier > 0 && chain->len < WHY_CHAIN_MAX && y->find(y->context, *earlier, &r)) {
        g_array_append_val(chain, r.number);
        *earlier = cause_of(y, &r);
    }
    g_array_sort(chain, ascending);
    return chain;
}

/* -------------------------------------------------------------------------------------- waits */

static void append_client(GString *text, const lock_span *lock)
{
    if (lock->client >= 0) { /* several children can have had this index */
        g_string_append_printf(text, "process %" PRId32 " of node %" PRIu32 " in record %" PRIu64,
                               lock->client, lock->node, lock->first);
    } else {
        g_string_append_printf(text, "n%" PRIu32, lock->node);
    }
}

static void append_moment(const why *y, GString *text, uint64_t number)
{
    record r = {0};
    y->find(y->context, number, &r);
    append_seconds(text, r.at);
    g_string_append_printf(text, " s (#%" PRIu64 ")", number);
}

static void append_span(const why *y, GString *text, const lock_span *lock)
{
    g_string_append(text, " from ");
    append_moment(y, text, lock->first);
    g_string_append(text, " to ");
    if (lock->last > 0) {
        append_moment(y, text, lock->last);
        g_string_append_c(text, '\n');
    } else {
        g_string_append(text, "the end\n");
    }
}

/* The call for a lock of the node was answered in its own step, for example because the mutex was
 * free. The HTML page has the same rule (plots/viewer/calls.js). */
static bool is_immediate(const why *y, const lock_span *wait)
{
    record answer, step;
    if (!(wait->resource & LOCAL_BIT) || wait->last == 0 ||
        !y->find(y->context, wait->last, &answer) || answer.kind != RECORD_INDICATION) {
        return false;
    }
    return answer.cause == wait->first || (y->find(y->context, answer.cause, &step) &&
                                           step.kind == RECORD_TIMER && step.cause == wait->first);
}

/* The first interval in which the client waits when record `number` happens. */
static const lock_span *waiting_at(const why *y, uint32_t node, int32_t client, uint64_t number)
{
    const lock_span *found = NULL;
    for (guint i = first_after(y, number - 1); i < y->count; i++) {
        const lock_span *lock = lock_at(y, i);
        if (lock->kind == INTERVAL_WAITING && lock->node == node && lock->client == client &&
            lock->first <= number && (found == NULL || lock->first < found->first) &&
            !is_immediate(y, lock)) {
            found = lock;
        }
    }
    return found;
}

static bool ends_with_grant(const why *y, const lock_span *wait)
{
    for (guint i = first_after(y, wait->last); wait->last > 0 && i < y->count; i++) {
        if (lock_at(y, i)->kind == INTERVAL_HOLDING && lock_at(y, i)->first == wait->last) {
            return true;
        }
    }
    return false;
}

/* Readers do not wait for each other, but for a client that waits to write, if it was first.
 * Readers of a file pass such a client. Processes of one node take turns at a resource, even if
 * they read. */
static bool is_in_front(const lock_span *lock, const lock_span *wait)
{
    bool is_local = lock->resource & LOCAL_BIT;
    if (lock->kind == INTERVAL_HOLDING) {
        bool takes_turns = !is_local && lock->node == wait->node && lock->client != wait->client;
        return takes_turns || !(wait->reads && lock->reads);
    }
    return !is_local && wait->reads && !lock->reads && lock->first < wait->first;
}

static int by_beginning(gconstpointer a, gconstpointer b)
{
    const lock_span *const *x = a, *const *y = b;
    return ((*x)->first > (*y)->first) - ((*x)->first < (*y)->first);
}

/* All intervals during `wait` in which another client keeps this one from the resource, in the
 * order of their beginnings. */
static GPtrArray *blockers_during(const why *y, const lock_span *wait)
{
    GPtrArray *found = g_ptr_array_new();
    const bool is_granted = ends_with_grant(y, wait);
    for (guint i = first_after(y, wait->first); i < y->count; i++) {
        const lock_span *lock = lock_at(y, i);
        bool is_passed =
            is_granted && lock->kind == INTERVAL_WAITING && ends_after(lock, wait->last);
        if (lock->resource == wait->resource && (wait->last == 0 || lock->first < wait->last) &&
            !is_passed && is_in_front(lock, wait)) {
            g_ptr_array_add(found, (void *)lock);
        }
    }
    g_ptr_array_sort(found, by_beginning);
    return found;
}

/* For a reader that waits for ever. A later request to write can have reached the lock first, and
 * the lock can keep that of a client that has given up or crashed. */
static void append_possible_writer(const why *y, const lock_span *wait, GString *text)
{
    uint64_t last_grant = 0; /* the lock can have served a request that had ended before */
    for (guint i = y->count; i-- > 0 && ends_after(lock_at(y, i), last_grant);) {
        const lock_span *lock = lock_at(y, i);
        if (lock->kind == INTERVAL_HOLDING && lock->resource == wait->resource) {
            last_grant = MAX(last_grant, lock->first);
        }
        if (lock->kind == INTERVAL_WAITING && lock->resource == wait->resource && !lock->reads &&
            !ends_with_grant(y, lock)) {
            g_string_append(text, "  it can be behind the request of ");
            append_client(text, lock);
            g_string_append(text, ", which waits to write it");
            append_span(y, text, lock);
            return;
        }
    }
}

static void append_wait(const why *y, const lock_span *wait, const GPtrArray *blockers,
                        GString *text)
{
    append_client(text, wait);
    const char *name = g_hash_table_lookup(y->names, GUINT_TO_POINTER(wait->resource));
    bool waits = !is_immediate(y, wait);
    if (name) {
        g_string_append_printf(text,
                               waits ? " waits for %s" : " does not wait for %s: its call lasts",
                               name);
    } else {
        g_string_append_printf(text, " waits for resource %" PRIu32, wait->resource);
    }
    append_span(y, text, wait);
    for (guint i = 0; i < blockers->len && i < BLOCKERS_NAMED; i++) {
        const lock_span *lock = blockers->pdata[i];
        bool holds = lock->kind == INTERVAL_HOLDING;
        g_string_append(text, holds ? "  held by " : "  ");
        append_client(text, lock);
        g_string_append(text, holds ? "" : " waits to write it");
        append_span(y, text, lock);
    }
    if (blockers->len > BLOCKERS_NAMED) {
        g_string_append_printf(text, "  and %u more client%s\n", blockers->len - BLOCKERS_NAMED,
                               plural_s(blockers->len - BLOCKERS_NAMED));
    }
    bool has_holders = name == NULL || g_str_has_prefix(name, "mutex ") ||
                       g_str_has_prefix(name, "monitor ") || g_str_has_prefix(name, "file ");
    if (blockers->len == 0 && has_holders && waits) {
        g_string_append_printf(text, "  no client %sholds it during this time\n",
                               wait->reads ? "that writes " : "");
        if (wait->reads && wait->last == 0 && name == NULL) {
            append_possible_writer(y, wait, text);
        }
    }
}

/* The last wait of the holder itself during `wait`, if another client has made it wait. */
static const lock_span *finished_wait(const why *y, const lock_span *wait, const lock_span *holder)
{
    const guint from = first_after(y, MAX(wait->first, holder->first));
    for (guint i = (guint)(holder - y->locks); i > from; i--) {
        const lock_span *lock = lock_at(y, i - 1);
        if (lock->kind == INTERVAL_WAITING && lock->node == holder->node &&
            lock->client == holder->client && lock->last > 0 &&
            (wait->last == 0 || lock->first < wait->last) && !is_immediate(y, lock)) {
            GPtrArray *blockers = blockers_during(y, lock);
            bool was_blocked = blockers->len > 0;
            g_ptr_array_free(blockers, TRUE);
            return was_blocked ? lock : NULL;
        }
    }
    return NULL;
}

/* What the blocker waits for at the time of the record or, if it waits for nothing then, at the end
 * of `wait`, or before. A wait that ends before it gets the resource is the last choice. */
static const lock_span *wait_of_blocker(const why *y, const lock_span *wait,
                                        const lock_span *blocker)
{
    if (blocker->kind == INTERVAL_WAITING) {
        return blocker;
    }
    if (blocker->is_abandoned) { /* a process that waits with its index is a later child */
        return NULL;
    }
    uint64_t end = wait->last > 0 ? wait->last - 1 : UINT64_MAX;
    const lock_span *now = waiting_at(y, blocker->node, blocker->client, y->number);
    bool is_before = now && !ends_after(now, blocker->first);
    const lock_span *next =
        now && !is_before ? now : waiting_at(y, blocker->node, blocker->client, end);
    if (next == NULL || !ends_after(blocker, next->first)) { /* or it has released before */
        next = finished_wait(y, wait, blocker);
    }
    return next == NULL && is_before ? now : next;
}

static bool is_acquire(const record *r)
{
    return r->kind == RECORD_REQUEST && request_acquires(r->type);
}

/* Several processes of the node can wait. That of the record has begun to wait with it, with its
 * cause, or directly before its request, which can also be the cause. */
static const lock_span *wait_of_record(const why *y, const record *r)
{
    record cause;
    bool is_requested = r->cause > 0 && y->find(y->context, r->cause, &cause) && is_acquire(&cause);
    uint64_t begins = is_acquire(r)                           ? r->number - 1
                      : is_requested && !wait_from(y, &cause) ? r->cause - 1
                                                              : r->cause;
    const lock_span *found = NULL;
    for (guint i = first_after(y, r->number - 1); i < y->count; i++) {
        const lock_span *lock = lock_at(y, i);
        if (lock->kind == INTERVAL_WAITING && lock->node == r->node &&
            (lock->first == r->number || (found == NULL && lock->first == begins))) {
            found = lock;
        }
    }
    return found;
}

/* The wait of the record or, if it has none, all waits of its node at that time. */
static GPtrArray *waits_to_explain(const why *y, const record *r)
{
    GPtrArray *waits = g_ptr_array_new();
    const lock_span *own = wait_of_record(y, r);
    for (guint i = first_after(y, r->number - 1); i < y->count; i++) {
        const lock_span *lock = lock_at(y, i);
        if (own ? lock == own
                : lock->kind == INTERVAL_WAITING && lock->node == r->node &&
                      lock->first <= r->number && !is_immediate(y, lock)) {
            g_ptr_array_add(waits, (void *)lock);
        }
    }
    g_ptr_array_sort(waits, by_beginning);
    return waits;
}

/* Returns true if there is a record during which all these intervals last. */
static bool have_common_record(const lock_span *const *locks, int count)
{
    uint64_t begins = 0;
    for (int i = 0; i < count; i++) {
        begins = MAX(begins, locks[i]->first);
    }
    for (int i = 0; i < count; i++) {
        if (!ends_after(locks[i], begins)) {
            return false;
        }
    }
    return true;
}

/* A depth-first search through the wait-for graph. */
typedef struct wait_search {
    const lock_span *path[2 * WAITS_FOLLOWED]; /* each wait, and its blocker */
    GPtrArray *printed;                        /* waits */
    bool is_cut;                               /* there are more than WAITS_FOLLOWED */
    GString *text;
} wait_search;

static gboolean is_same(gconstpointer a, gconstpointer b)
{
    return a == b;
}

static int latest_end_first(gconstpointer a, gconstpointer b)
{
    const lock_span *const *x = a, *const *y = b;
    return (*x < *y) - (*x > *y); /* why.locks is in the order of the ends */
}

/* The blockers that explain the wait: those at the time of the record, those at the end of the
 * wait, and the last one. The others only take their turns in between. */
static GPtrArray *select_blockers(const why *y, const lock_span *wait, const GPtrArray *all)
{
    GPtrArray *selected = g_ptr_array_new();
    guint count = is_immediate(y, wait) ? 0 : all->len;
    for (guint i = 0; i < count; i++) {
        const lock_span *lock = all->pdata[i];
        if (i + 1 == count || (ends_after(lock, y->number) &&
                               (lock->first <= y->number || ends_after(lock, wait->last - 1)))) {
            g_ptr_array_add(selected, all->pdata[i]);
        }
    }
    g_ptr_array_sort(selected, latest_end_first);
    return selected;
}

/* The path also returns to a client if clients only take turns. They wait for each other only if
 * they all wait and hold at the same time. `length`: of the path, with `blocker` at its end. */
static bool closes_cycle(const why *y, wait_search *s, int length, const lock_span *blocker)
{
    const lock_span *next = wait_of_blocker(y, s->path[length - 2], blocker);
    s->path[length - 1] = blocker;
    for (int i = 0; i < length - 2; i += 2) { /* not alone */
        if (s->path[i] == next) {
            return have_common_record(s->path + i, length - i);
        }
    }
    return false;
}

/* Prints the wait, and then those of its blockers. `length`: of the path that leads to it. */
static void follow_wait(const why *y, wait_search *s, int length, const lock_span *wait)
{
    if (wait == NULL || g_ptr_array_find_with_equal_func(s->printed, wait, is_same, NULL)) {
        return;
    }
    if (s->printed->len == WAITS_FOLLOWED) {
        s->is_cut = true;
        return;
    }
    GPtrArray *all = blockers_during(y, wait), *blockers = select_blockers(y, wait, all);
    append_wait(y, wait, all, s->text);
    g_ptr_array_free(all, TRUE);
    g_ptr_array_add(s->printed, (void *)wait);
    s->path[length] = wait;
    guint count = MIN(blockers->len, BLOCKERS_NAMED);
    for (guint i = 0; i < count; i++) {
        if (closes_cycle(y, s, length + 2, blockers->pdata[i])) {
            g_string_append(s->text, "and so on: these clients wait for each other\n");
            break;
        }
    }
    for (guint i = 0; i < count; i++) {
        s->path[length + 1] = blockers->pdata[i];
        follow_wait(y, s, length + 2, wait_of_blocker(y, wait, blockers->pdata[i]));
    }
    g_ptr_array_free(blockers, TRUE);
}

void why_append_waits(const why *y, GString *text)
{
    record r;
    if (!y->find(y->context, y->number, &r)) {
        return;
    }
    if (r.kind == RECORD_PROCESS && step_of_process(y, &r) != r.cause) {
        g_string_append_printf(text,
                               "#%" PRIu64 " is only the last record before the time `since`; "
                               "it need not be a cause\n",
                               r.cause);
    }
    if (r.kind == RECORD_PROCESS && r.type == PROCESS_ENDED) {
        return;
    }
    wait_search search = {.printed = g_ptr_array_new(), .text = text};
    GPtrArray *waits = waits_to_explain(y, &r);
    for (guint i = 0; i < waits->len; i++) {
        follow_wait(y, &search, 0, waits->pdata[i]);
    }
    if (search.is_cut) {
        g_string_append(text, "more clients wait; they are left out\n");
    }
    g_ptr_array_free(waits, TRUE);
    g_ptr_array_free(search.printed, TRUE);
}
