/*
 * Memory that the processes of a node share, and the locks that protect it.
 *
 * After: POSIX.1-2017 (shm_open, sem_wait, pthread_mutex_lock, pthread_cond_wait); flock(2) of
 * 4.2BSD; E. W. Dijkstra, "Cooperating sequential processes", 1968 (semaphores); C. A. R. Hoare,
 * "Monitors", CACM 17(10), 1974; B. Lampson, D. Redell, "Experience with processes and monitors in
 * Mesa", CACM 23(2), 1980.
 *
 * Idea: processes attach segments of words by name. A load or a store takes the time `step`, and
 * has its effect at one instant, at the end of that time. Between the load and the store of
 * "balance + 1" another process can change the balance; its update is then lost. Test-and-set,
 * compare-and-swap and fetch-and-add read and write a word in one such step.
 *
 * Three kinds of objects exclude other processes: a mutex, a semaphore, and a monitor. A monitor is
 * a mutex with named conditions, as in Mesa: a process that is signalled joins the end of the queue
 * for the mutex, and must check its condition again. With DASIM_WAIT_UNLOCKED it joins the queue
 * only with its next call, so others can overtake it.
 *
 * All queues are first come, first served. But if dasim asks to wake a process first, the object
 * stays free until this process runs, and others can take it. The parameter `fifo` prevents that.
 *
 * A file is a segment that survives a crash of the node; its accesses take `file_step`. The lock of
 * a file is advisory: a process that does not lock the file can still change it. As in Linux, a
 * reader passes a writer that waits.
 *
 * As in POSIX, a process that locks a mutex twice waits forever, unless the mutex has another type.
 * When a process ends, its file locks are released. Its mutexes stay locked forever, unless they
 * are robust: then the next owner receives the mutex together with the error EOWNERDEAD. The units
 * that the process has taken from a semaphore are lost.
 *
 * Cost:     no messages. A `step` per access, `lock` for each other call.
 * Assumes:  nothing about other nodes. Processes of a node do not slow each other down.
 * Promises: a linearizable memory. The property race_free checks the processes that use it.
 */
#include "shared_memory_state.h"

enum param { STEP, FILE_STEP, LOCK, OBJECTS, WORDS, PROCESSES, DESCRIPTORS, FIFO, SPURIOUS };

static const dasim_param params[] = {
    [STEP] = {"step", DASIM_DURATION, 100, 0, INT64_MAX / 4, "time of a load or a store"},
    [FILE_STEP] = {"file_step", DASIM_DURATION, 150000, 0, INT64_MAX / 4,
                   "time of a load or a store in a file"},
    [LOCK] = {"lock", DASIM_DURATION, 25, 0, INT64_MAX / 4,
              "time of each other call, without waiting"},
    [OBJECTS] = {"objects", DASIM_COUNT, 32, 1, 4096,
                 "largest number of segments, files, semaphores and mutexes"},
    [WORDS] = {"words", DASIM_COUNT, 64, 1, 65536, "number of words in each segment and file"},
    [PROCESSES] = {"processes", DASIM_COUNT, 32, 1, 65536,
                   "largest number of processes of a node, with their children"},
    [DESCRIPTORS] = {"descriptors", DASIM_COUNT, 16, 1, 1024,
                     "largest number of descriptors of a process"},
    [FIFO] = {"fifo", DASIM_SWITCH, 0, 0, 1,
              "strong semaphores and fair locks: a release serves the process that waits longest"},
    [SPURIOUS] = {"spurious", DASIM_SWITCH, 0, 0, 1,
                  "one of four waits for a condition ends without a signal, as POSIX allows"},
    {0},
};

static size_t table_size(const int64_t *p)
{
    return (size_t)(p[PROCESSES] * p[DESCRIPTORS]);
}

static size_t state_size(const dasim_config *config)
{
    const int64_t *p = config->params;
    return sizeof(state) + (size_t)p[PROCESSES] * sizeof(process_state) +
           table_size(p) * (sizeof(opened) + sizeof(uint64_t));
}

static uint32_t timer_count(const dasim_config *config)
{
    return (uint32_t)config->params[PROCESSES];
}

static size_t stable_size(const dasim_config *config)
{
    const int64_t *p = config->params;
    return (size_t)p[OBJECTS] * (sizeof(object) + (size_t)p[WORDS] * sizeof(int64_t));
}

static process_state *processes_of(dasim_node *self)
{
    return (process_state *)((state *)self->state + 1);
}

static opened *opened_of(dasim_node *self)
{
    return (opened *)(processes_of(self) + self->params[PROCESSES]);
}

/* Returns the descriptors of a process: each is the index of an `opened` + 1, or 0 if it is
 * free. */
static uint64_t *descriptors_of(dasim_node *self, int64_t process)
{
    uint64_t *all = (uint64_t *)(opened_of(self) + table_size(self->params));
    return all + process * self->params[DESCRIPTORS];
}

static object *object_of(dasim_node *self, const opened *its)
{
    return (object *)self->stable + (its->object - 1);
}

static int64_t *words_of(dasim_node *self, int64_t index)
{
    int64_t *all = (int64_t *)((object *)self->stable + self->params[OBJECTS]);
    return all + index * self->params[WORDS];
}

static bool is_same(const text *a, const text *b)
{
    return __builtin_memcmp(a, b, sizeof *a) == 0;
}

/* ---- answers, descriptors */

/* The process no longer waits. Equal queues are then equal in memory, whatever has happened before,
 * so `dasim explore` finds the same state again. */
static void leave_queue(dasim_node *self, process_state *t)
{
    state *my = self->state;
    uint64_t ticket = t->ticket;
    for (uint32_t i = 0; ticket > 0 && i < my->seen; i++) {
        process_state *other = &processes_of(self)[i];
        other->ticket -= other->ticket > ticket;
    }
    my->waiting -= ticket > 0;
    t->ticket = 0;
}

static void answer(dasim_node *self, process_state *t, int64_t value)
{
    uint32_t op = t->op;
    struct {
        dasim_call call;
        text text;
    } a = {t->call, t->text};
    a.call.value = value;
    a.call.size = dasim_is_access(op) ? a.call.size : 0;
    leave_queue(self, t);
    *t = (process_state){.phase = AT_REST};
    dasim_indicate(self, op, &a, sizeof a.call + a.call.size);
}

static void refuse(dasim_node *self, process_state *t, int64_t error)
{
    t->call.descriptor = -1;
    answer(self, t, -error);
}

/* Returns the open object of the call's descriptor, or NULL. */
static opened *referred(dasim_node *self, const process_state *t)
{
    int64_t which = t->call.descriptor;
    bool exists = which >= 0 && which < self->params[DESCRIPTORS];
    uint64_t index = exists ? descriptors_of(self, t->call.process)[which] : 0;
    return index ? &opened_of(self)[index - 1] : NULL;
}

/* ---- queues */

/* Returns the process that has waited longest for the object, or for one of its conditions; or
 * NULL. Woken processes do not count. */
static process_state *first_in_queue(dasim_node *self, uint32_t index, const text *condition)
{
    const state *my = self->state;
    process_state *first = NULL;
    for (uint32_t i = 0; i < my->seen; i++) {
        process_state *t = &processes_of(self)[i];
        if (t->phase == (condition ? CONDITION : QUEUEING) && t->object == index &&
            t->wake != DASIM_WOKEN && (first == NULL || t->ticket < first->ticket) &&
            (condition == NULL || is_same(&t->text, condition))) {
            first = t;
        }
    }
    return first;
}

static void queue_up(dasim_node *self, process_state *t, enum phase phase, uint32_t index)
{
    leave_queue(self, t);
    t->phase = phase;
    t->object = index;
    t->ticket = ++((state *)self->state)->waiting;
}

/* Returns true if the open file `its` can have the lock of the file. */
static bool is_free_for(dasim_node *self, const opened *its, bool shared)
{
    for (size_t i = 0; i < table_size(self->params); i++) {
        const opened *other = &opened_of(self)[i];
        if (other != its && other->object == its->object && other->locked != UNLOCKED &&
            !(shared && other->locked == LOCKED_SHARED)) {
            return false;
        }
    }
    return true;
}

/* The process receives the object for which it waits, or is woken. False: it is not free. */
static bool take(dasim_node *self, process_state *t)
{
    object *o = (object *)self->stable + t->object;
    opened *its = &opened_of(self)[t->opened];
    bool shared = (t->call.flags & DASIM_WAIT_SHARED) != 0;
    if (t->call.size > 0 && (t->call.flags & DASIM_WAIT_UNLOCKED)) { /* it does not want it yet */
        if (!dasim_wake_first(self, t->call.process, &t->wake)) {
            answer(self, t, t->result);
        }
        return true;
    }
    if (t->call.size > 0 && o->owner == t->call.process + 1u) { /* it has kept a recursive mutex */
        o->count++;
        answer(self, t, t->result);
        return true;
    }
    if (o->kind == DASIM_ATTACH_SEMAPHORE ? o->count == 0
        : o->kind == DASIM_ATTACH_MUTEX   ? o->owner != 0
                                          : !is_free_for(self, its, shared)) {
        return false;
    }
    if (dasim_wake_first(self, t->call.process, &t->wake)) {
        return true;
    }
    if (o->kind == DASIM_ATTACH_SEMAPHORE) {
        o->count--;
    } else if (o->kind == DASIM_ATTACH_FILE) {
        its->locked = shared ? LOCKED_SHARED : LOCKED;
    } else {
        t->result = o->robust == LOST         ? -DASIM_ENOTRECOVERABLE
                    : o->robust == OWNER_DIED ? -DASIM_EOWNERDEAD
                                              : t->result;
        o->owner = o->robust == LOST ? 0 : t->call.process + 1u;
    }
    answer(self, t, t->result);
    return true;
}

/* The same for a process that runs. `flags`: of its request. */
static bool attempt(dasim_node *self, process_state *t, uint32_t flags)
{
    t->wake = 0;
    if (take(self, t)) {
        return true;
    }
    t->wake = self->params[FIFO] ? 0 : flags & DASIM_CALL_WAKE_FIRST;
    return false;
}

/* After a release: waiting processes receive the object, in the order of the queue. */
static void serve(dasim_node *self, uint32_t index)
{
    process_state *t;
    do {
        t = first_in_queue(self, index, NULL);
    } while (t && take(self, t));
    /* Readers behind a writer, and woken processes that do not want the mutex yet. */
    for (uint32_t i = 0; t && i < ((state *)self->state)->seen; i++) {
        process_state *other = &processes_of(self)[i];
        if (other->phase == QUEUEING && other->object == index) {
            take(self, other);
        }
    }
}

static void unlock_mutex(object *o)
{
    if (o->count > 0) {
        o->count--;
        return;
    }
    o->owner = 0;
    o->robust = o->robust == OWNER_DIED ? LOST : o->robust;
}

/* ---- the calls */

static bool may(const object *o, uint32_t process, uint32_t flags)
{
    uint32_t rights = flags & (DASIM_ATTACH_READ | DASIM_ATTACH_WRITE);
    return o->creator == process + 1 || o->kind == DASIM_ATTACH_SEMAPHORE ||
           o->kind == DASIM_ATTACH_MUTEX ||
           (rights & ~(o->others / (DASIM_ATTACH_OTHERS_READ / DASIM_ATTACH_READ))) == 0;
}

/* Returns the index of the object with the name in the call, which is created if necessary; or an
 * error. */
static int64_t find_or_make(dasim_node *self, const process_state *t)
{
    static const text nothing;
    object *all = self->stable, *free = NULL;
    uint32_t flags = t->call.flags, kind = flags & DASIM_ATTACH_KIND,
             all_rights = DASIM_ATTACH_OTHERS_READ | DASIM_ATTACH_OTHERS_WRITE,
             others = flags & all_rights;
    bool has_owner = kind <= DASIM_ATTACH_FILE && others != all_rights;
    for (int64_t i = self->params[OBJECTS]; i-- > 0;) {
        if (is_same(&all[i].name, &nothing)) {
            free = &all[i];
        } else if (all[i].kind == kind && is_same(&all[i].name, &t->text)) {
            return flags & DASIM_ATTACH_EXCLUSIVE         ? -DASIM_EEXIST
                   : may(&all[i], t->call.process, flags) ? i
                                                          : -DASIM_EACCES;
        }
    }
    if (!(flags & DASIM_ATTACH_CREATE) || free == NULL) {
        return flags & DASIM_ATTACH_CREATE ? -DASIM_ENOSPC : -DASIM_ENOENT;
    }
    *free = (object){.name = t->text,
                     .kind = kind,
                     .others = others,
                     .creator = has_owner ? t->call.process + 1 : 0,
                     .robust = flags & DASIM_ATTACH_ROBUST ? SOUND : STALLED,
                     .type = flags & (DASIM_ATTACH_ERRORCHECK | DASIM_ATTACH_RECURSIVE),
                     .count = t->call.value};
    return free - all;
}

static int64_t attach(dasim_node *self, process_state *t)
{
    uint64_t *mine = descriptors_of(self, t->call.process);
    opened *all = opened_of(self);
    uint32_t which, kind = t->call.flags & DASIM_ATTACH_KIND;
    int32_t descriptor = 0; /* the lowest free one */
    while (descriptor < self->params[DESCRIPTORS] && mine[descriptor]) {
        descriptor++;
    }
    int64_t index = kind > DASIM_ATTACH_MUTEX || t->text.bytes[0] == '\0' || t->call.value < 0
                        ? -DASIM_EINVAL
                    : descriptor == self->params[DESCRIPTORS] ? -DASIM_EMFILE
                                                              : find_or_make(self, t);
    if (index < 0) {
        return -index;
    }
    which = t->call.process * (uint32_t)self->params[DESCRIPTORS] + (uint32_t)descriptor;
    while (all[which].references) { /* there is one for each descriptor */
        which = (which + 1) % (uint32_t)table_size(self->params);
    }
    uint32_t rights =
        t->call.flags & (DASIM_ATTACH_READ | DASIM_ATTACH_WRITE | DASIM_ATTACH_ATOMIC);
    all[which] = (opened){(uint32_t)index + 1, rights, 1, UNLOCKED};
    mine[descriptor] = which + 1;
    t->call.descriptor = descriptor;
    if (kind == DASIM_ATTACH_MUTEX) { /* the answer has the options with which it was created */
        const object *o = object_of(self, &all[which]);
        t->call.flags &=
            ~(uint32_t)(DASIM_ATTACH_ROBUST | DASIM_ATTACH_ERRORCHECK | DASIM_ATTACH_RECURSIVE);
        t->call.flags |= o->type | (o->robust == STALLED ? 0 : DASIM_ATTACH_ROBUST);
    }
    answer(self, t, descriptor);
    return 0;
}

/* Closes a descriptor. The last one for an open file releases its lock. */
static void drop_reference(dasim_node *self, uint32_t process, int32_t descriptor)
{
    uint64_t *which = &descriptors_of(self, process)[descriptor];
    opened *its = *which ? &opened_of(self)[*which - 1] : NULL;
    *which = 0;
    if (its && --its->references == 0) {
        uint32_t index = its->object - 1;
        *its = (opened){0};
        serve(self, index);
    }
}

static void update_word(dasim_node *self, process_state *t, int64_t *word)
{
    dasim_update update = dasim_update_of(&t->call);
    int64_t old = *word;
    if (t->op == DASIM_FETCH_AND_ADD) {
        *word = (int64_t)((uint64_t)old + (uint64_t)t->call.value);
    } else if (t->op == DASIM_TEST_AND_SET || old == update.word) {
        *word = t->call.value;
    }
    update.word = *word;
    __builtin_memcpy(&t->text, &update, sizeof update);
    t->call.size = sizeof update;
    answer(self, t, old);
}

static int64_t access_word(dasim_node *self, process_state *t, const opened *its)
{
    uint32_t missing = dasim_access_needs(t->op) & ~its->rights, which = t->call.flags;
    int64_t *word = words_of(self, its->object - 1) + which;
    int64_t error = object_of(self, its)->kind > DASIM_ATTACH_FILE ? DASIM_EINVAL
                    : which >= self->params[WORDS]                 ? DASIM_EFAULT
                    : missing & DASIM_ATTACH_ATOMIC                ? DASIM_EOPNOTSUPP
                    : missing                                      ? DASIM_EACCES
                                                                   : 0;
    if (error == 0 && t->op == DASIM_STORE) {
        *word = t->call.value;
        answer(self, t, 0);
    } else if (error == 0 && t->op == DASIM_LOAD) {
        answer(self, t, *word);
    } else if (error == 0) {
        update_word(self, t, word);
    }
    return error;
}

static int64_t wait(dasim_node *self, process_state *t, opened *its)
{
    object *o = object_of(self, its);
    uint32_t index = its->object - 1;
    bool owns = o->kind == DASIM_ATTACH_MUTEX && o->owner == t->call.process + 1u,
         waits = t->call.size > 0, tries = (t->call.flags & DASIM_WAIT_TRY) != 0;
    if (o->kind == DASIM_ATTACH_SEGMENT || (waits && !owns)) {
        return o->kind == DASIM_ATTACH_MUTEX ? DASIM_EPERM : DASIM_EINVAL;
    }
    bool is_late = t->result != 0; /* its timeout has already passed */
    if (waits) {
        bool ends = is_late || (self->params[SPURIOUS] && dasim_random(self, 4) == 3);
        queue_up(self, t, ends ? QUEUEING : CONDITION, index);
        t->wake = t->call.flags & DASIM_CALL_WAKE_FIRST;
        unlock_mutex(o);
        serve(self, index);
        return 0;
    }
    t->result = 0;
    if (owns && o->type == DASIM_ATTACH_RECURSIVE) {
        o->count++;
        answer(self, t, 0);
        return 0;
    }
    if (owns && o->type == DASIM_ATTACH_ERRORCHECK && !tries) {
        return DASIM_EDEADLK;
    }
    if (its->locked == (t->call.flags & DASIM_WAIT_SHARED ? LOCKED_SHARED : LOCKED)) {
        answer(self, t, 0);
        return 0;
    }
    if (its->locked) { /* to change the kind of lock, the old one is released first */
        its->locked = UNLOCKED;
        serve(self, index);
    }
    t->opened = (uint32_t)(its - opened_of(self));
    queue_up(self, t, QUEUEING, index);
    return attempt(self, t, t->call.flags) ? 0
           : tries                         ? DASIM_EAGAIN
           : is_late                       ? DASIM_ETIMEDOUT
                                           : 0;
}

/* Processes that are signalled join the end of the queue for the mutex. */
static void signal(dasim_node *self, const process_state *t, uint32_t index)
{
    process_state *woken = first_in_queue(self, index, &t->text);
    for (; woken;
         woken = t->call.flags & DASIM_POST_ALL ? first_in_queue(self, index, &t->text) : NULL) {
        queue_up(self, woken, QUEUEING, index);
    }
}

static int64_t post(dasim_node *self, process_state *t, opened *its)
{
    object *o = object_of(self, its);
    uint32_t index = its->object - 1;
    bool signals = t->call.size > 0, is_owner = o->owner == t->call.process + 1u;
    if (o->kind == DASIM_ATTACH_SEGMENT || (signals && o->kind != DASIM_ATTACH_MUTEX)) {
        return DASIM_EINVAL;
    }
    if (o->kind == DASIM_ATTACH_MUTEX ? !signals && !is_owner : o->count >= INT32_MAX) {
        return o->kind == DASIM_ATTACH_MUTEX ? DASIM_EPERM : DASIM_EOVERFLOW;
    }
    if (signals) {
        signal(self, t, index);
    } else if (o->kind == DASIM_ATTACH_MUTEX) {
        unlock_mutex(o);
    } else {
        o->count += o->kind == DASIM_ATTACH_SEMAPHORE;
        its->locked = UNLOCKED;
    }
    bool still_locked = o->kind == DASIM_ATTACH_MUTEX && !signals && o->owner != 0;
    answer(self, t, still_locked ? o->count + 1 : 0); /* before the processes that can continue */
    serve(self, index);
    return 0;
}

static int64_t make_consistent(dasim_node *self, process_state *t, object *o)
{
    if (t->call.flags != DASIM_OPTION_CONSISTENT || o->robust != OWNER_DIED ||
        o->owner != t->call.process + 1u) {
        return DASIM_EINVAL;
    }
    o->robust = SOUND;
    answer(self, t, 0);
    return 0;
}

static int64_t forked(dasim_node *self, process_state *t)
{
    int64_t child = t->call.value;
    if (child < 0 || child >= self->params[PROCESSES]) {
        return DASIM_EAGAIN;
    }
    const uint64_t *from = descriptors_of(self, t->call.process);
    uint64_t *to = descriptors_of(self, child);
    for (int64_t i = 0; i < self->params[DESCRIPTORS]; i++) {
        to[i] = from[i];
        if (to[i]) {
            opened_of(self)[to[i] - 1].references++;
        }
    }
    for (uint32_t i = 0; i < self->params[OBJECTS]; i++) {
        object *o = (object *)self->stable + i;
        if (o->creator == child + 1) { /* an earlier child with this index, before a crash */
            o->creator = 0;
        }
    }
    answer(self, t, 0);
    return 0;
}

static void exited(dasim_node *self, uint32_t process)
{
    processes_of(self)[process] = (process_state){.phase = AT_REST};
    dasim_disarm(self, process);
    for (int32_t i = 0; i < self->params[DESCRIPTORS]; i++) {
        drop_reference(self, process, i);
    }
    for (uint32_t i = 0; i < self->params[OBJECTS]; i++) {
        object *o = (object *)self->stable + i;
        if (o->creator == process + 1u) { /* a later child can have the same index */
            o->creator = 0;
        }
        if (o->owner == process + 1u) {
            o->count = 0;
            o->owner = o->robust == STALLED ? DEAD : 0;
            o->robust = o->robust == STALLED ? STALLED : OWNER_DIED;
            serve(self, i);
        }
    }
}

/* ---- time */

/* Each process has a timer. The time of its call has passed: the call has its effect now. */
static void on_timer(dasim_node *self, uint32_t process)
{
    process_state *t = &processes_of(self)[process];
    opened *its = referred(self, t);
    int64_t error = its ? 0 : DASIM_EBADF;
    if (t->op == DASIM_ATTACH) {
        error = attach(self, t);
    } else if (t->op == DASIM_FORK) {
        error = forked(self, t);
    } else if (its && t->op == DASIM_WAIT) {
        error = wait(self, t, its);
    } else if (its && t->op == DASIM_POST) {
        error = post(self, t, its);
    } else if (its && t->op == DASIM_OPTION) {
        error = make_consistent(self, t, object_of(self, its));
    } else if (its && dasim_is_access(t->op)) {
        error = access_word(self, t, its);
    } else if (its) { /* DETACH, CLOSE */
        const dasim_call call = t->call;
        answer(self, t, 0);
        drop_reference(self, call.process, call.descriptor);
    }
    if (error) {
        refuse(self, t, error);
    }
}

/* A process that waits for a condition must receive the mutex first, also if it has already been
 * signalled. As in POSIX, it releases the mutex even if the timeout is shorter than the call,
 * and a call that need not wait has no timeout. */
static void cancel(dasim_node *self, process_state *t)
{
    bool is_signalled = t->phase == QUEUEING && t->call.size > 0;
    if (t->phase == CONDITION) {
        t->result = -DASIM_ETIMEDOUT;
        queue_up(self, t, QUEUEING, t->object);
        serve(self, t->object);
    } else if (t->phase == STEPPING && t->op == DASIM_WAIT) {
        t->result = -DASIM_ETIMEDOUT;
    } else if (t->phase != AT_REST && t->result == 0 && !is_signalled) {
        dasim_disarm(self, t->call.process);
        refuse(self, t, DASIM_ETIMEDOUT);
    }
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)size;
    state *my = self->state;
    const dasim_call *call = arg;
    process_state unknown = {.op = op, .call = *call}, *t = &unknown;
    bool exists = call->process < self->params[PROCESSES], fits = call->size < sizeof(text);
    bool closes =
        op == DASIM_CLOSE && call->size == 0; /* with a text, it removes a socket's name */
    bool is_known = op == DASIM_FORK || op == DASIM_EXIT || closes || op == DASIM_OPTION ||
                    (op >= DASIM_ATTACH && op <= DASIM_POST) || dasim_is_update(op);
    if (!exists && op == DASIM_EXIT) { /* this call has no answer */
        return;
    }
    if (exists) {
        t = &processes_of(self)[call->process];
        my->seen = call->process < my->seen ? my->seen : call->process + 1u;
    }
    if (exists && call->flags & DASIM_CALL_CANCEL) {
        cancel(self, t);
        return;
    }
    if (op == DASIM_WAKE && t->wake == DASIM_WOKEN) {
        attempt(self, t, call->flags);
        return;
    }
    leave_queue(self, t); /* it was killed while it waited */
    *t = (process_state){.phase = STEPPING, .op = op, .call = *call};
    t->call.size = fits ? call->size : 0;
    __builtin_memcpy(&t->text, call + 1, t->call.size);
    if (!is_known || !exists || !fits) {
        refuse(self, t, !is_known ? DASIM_ENOSYS : exists ? DASIM_ENAMETOOLONG : DASIM_ENOMEM);
    } else if (op == DASIM_EXIT) {
        exited(self, call->process);
    } else {
        const opened *its = referred(self, t);
        bool is_file = its && object_of(self, its)->kind == DASIM_ATTACH_FILE;
        bool is_access = dasim_is_access(op);
        dasim_arm(self, call->process,
                  self->params[!is_access ? LOCK
                               : is_file  ? FILE_STEP
                                          : STEP]);
    }
}

/* Only files survive a crash. */
static void on_boot(dasim_node *self, bool recovering)
{
    object *all = self->stable;
    size_t size = (size_t)self->params[WORDS] * sizeof(int64_t);
    for (int64_t i = 0; recovering && i < self->params[OBJECTS]; i++) {
        if (all[i].kind != DASIM_ATTACH_FILE) {
            all[i] = (object){.kind = DASIM_ATTACH_SEGMENT};
            __builtin_memset(words_of(self, i), 0, size);
        }
    }
}

DASIM_ALGORITHM(
        .name = "shared_memory", .title = "shared memory, locks, semaphores and monitors of a node",
        .reference = "POSIX.1-2017; B. Lampson, D. Redell, CACM 23(2), 1980, pp. 105-117",
        .description =
            "Processes attach segments by name. A load and a store are two steps that take time,\n"
            "so an update can be lost between them, unless a mutex, a semaphore or a monitor\n"
            "excludes the other processes. Files are slower and survive a crash; their locks are\n"
            "advisory. With preemption, others can overtake a process that waits, as in Linux.",
        .provides = DASIM_CHANNEL, .assumes = DASIM_MONOTONIC_CLOCK, .params = params,
        .timers = (const char *const[]){"step", NULL}, .state_size = state_size,
        .stable_size = stable_size, .timer_count = timer_count, .on_boot = on_boot,
        .on_request = on_request, .on_timer = on_timer);
