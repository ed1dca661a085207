#include "observe/lock_requests.h"

#include "base/map.h"
#include "base/service.h"
#include "plugin/plugin.h"

/* LOST: a RELEASE can already be pending when the lock reports the loss, so both requests are
 * allowed. */
typedef enum lock_phase { PHASE_FREE, PHASE_REQUESTED, PHASE_HELD, PHASE_LOST } lock_phase;

struct lock_requests {
    uint32_t resources;
    bool is_used[STACK_MAX]; /* a lock with a component as its client */
    map phases[STACK_MAX];   /* node and resource -> lock_phase, as a uint64_t */
    wrong_lock_request first;
};

static bool uses_lock(const dasim_algorithm *a)
{
    const dasim_use *use = a->uses;
    while (use && use->service && !service_is(use->service, DASIM_MUTEX)) {
        use++;
    }
    return use && use->service;
}

lock_requests *lock_requests_new(const world *w)
{
    const world_config *config = world_config_of(w);
    lock_requests *self = NULL;
    uint32_t lock = STACK_MAX; /* the nearest one below */
    for (uint32_t i = 0; i < config->stack_size; i++) {
        const dasim_algorithm *a = config->stack[i].algorithm;
        if (lock < STACK_MAX && uses_lock(a) && !(self && self->is_used[lock])) {
            self = self ? self : g_new0(lock_requests, 1);
            self->resources = config->resources;
            self->is_used[lock] = true;
            map_init(&self->phases[lock], sizeof(uint64_t));
        }
        lock = algorithm_provides(a, DASIM_MUTEX) ? i : lock;
    }
    return self;
}

void lock_requests_free(lock_requests *self)
{
    for (uint32_t i = 0; self && i < STACK_MAX; i++) {
        if (self->is_used[i]) {
            map_clear(&self->phases[i]);
        }
    }
    g_free(self);
}

static uint64_t key_of(uint32_t node, uint32_t resource)
{
    return (uint64_t)node << 32 | resource;
}

static void on_crash(lock_requests *self, uint32_t node)
{
    for (uint32_t i = 0; i < STACK_MAX; i++) {
        for (uint32_t k = 0; self->is_used[i] && k < self->resources; k++) {
            map_take(&self->phases[i], key_of(node, k), NULL);
        }
    }
}

/* NULL: the request is allowed in this phase. */
static const char *reason_against(uint32_t op, uint64_t phase)
{
    if (!request_acquires(op)) {
        return phase == PHASE_HELD || phase == PHASE_LOST ? NULL : "did not hold it";
    }
    return phase == PHASE_REQUESTED ? "had already requested it"
           : phase == PHASE_HELD    ? "already held it"
                                    : NULL;
}

static void on_record(void *state, const world *w, const record *r)
{
    lock_requests *self = state;
    (void)w;
    if (r->kind == RECORD_CRASH) {
        on_crash(self, r->node);
        return;
    }
    if (!self->is_used[r->component] || r->type >= DASIM_OWN || r->size < sizeof(dasim_lock) ||
        self->first.reason) {
        return;
    }
    uint32_t resource = ((const dasim_lock *)r->body)->resource;
    uint64_t *phase = map_at(&self->phases[r->component], key_of(r->node, resource));
    if (r->kind == RECORD_REQUEST) {
        self->first = (wrong_lock_request){*r, resource, reason_against(r->type, *phase)};
        self->first.request.body = NULL;
        *phase = request_acquires(r->type) ? PHASE_REQUESTED : PHASE_FREE;
    } else if (r->type == DASIM_GRANTED) {
        *phase = PHASE_HELD;
    } else if (r->type == DASIM_LOST) {
        *phase = PHASE_LOST;
    }
}

observer lock_requests_observer(lock_requests *self)
{
    return (observer){self, on_record,
                      RECORDS(RECORD_REQUEST) | RECORDS(RECORD_INDICATION) | RECORDS(RECORD_CRASH)};
}

const wrong_lock_request *lock_requests_first_wrong(const lock_requests *self)
{
    return self && self->first.reason ? &self->first : NULL;
}
