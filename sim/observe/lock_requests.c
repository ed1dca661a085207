#include "observe/lock_requests.h"

#include "base/map.h"
#include "base/service.h"
#include "plugin/plugin.h"

/* ANY: both requests are allowed. A RELEASE can already be pending when the lock indicates LOST. A
 * client can also react to DEADLOCK, or to a grant that it has not requested, in either way. */
typedef enum lock_phase { PHASE_FREE, PHASE_REQUESTED, PHASE_HELD, PHASE_ANY } lock_phase;

typedef struct lock_use {
    uint32_t phase; /* lock_phase */
    int32_t line;   /* see wrong_lock_request */
} lock_use;

struct lock_requests {
    uint32_t resources;
    uint32_t below_component; /* a bit for each lock with a component as its client */
    bool is_used[STACK_MAX];  /* such a lock, or one that a request() can reach */
    map phases[STACK_MAX];    /* node and resource -> lock_use */
    request_line *line_of;
    const void *context;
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

lock_requests *lock_requests_new(const world *w, request_line *line_of, const void *context)
{
    const world_config *config = world_config_of(w);
    uint32_t locks = 0, below_component = 0, nearest = 0; /* a bit for each component */
    for (uint32_t i = 0; i < config->stack_size; i++) {
        const dasim_algorithm *a = config->stack[i].algorithm;
        below_component |= uses_lock(a) ? nearest : 0;
        nearest = algorithm_provides(a, DASIM_MUTEX) ? UINT32_C(1) << i : nearest;
        locks |= nearest;
    }
    uint32_t used = line_of ? locks : below_component;
    if (used == 0) {
        return NULL;
    }
    lock_requests *self = g_new0(lock_requests, 1);
    self->resources = config->resources;
    self->below_component = below_component;
    self->line_of = line_of;
    self->context = context;
    for (uint32_t i = 0; i < config->stack_size; i++) {
        self->is_used[i] = used >> i & 1;
        if (self->is_used[i]) {
            map_init(&self->phases[i], sizeof(lock_use));
        }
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
static const char *reason_against(uint32_t op, lock_phase phase)
{
    if (!request_acquires(op)) {
        return phase == PHASE_HELD || phase == PHASE_ANY ? NULL : "did not hold it";
    }
    return phase == PHASE_REQUESTED ? "had already requested it"
           : phase == PHASE_HELD    ? "already held it"
                                    : NULL;
}

static void on_request(lock_requests *self, const record *r, uint32_t resource, lock_use *use)
{
    int line = self->line_of ? self->line_of(self->context, r) : 0;
    use->line = line > 0 ? line : use->line;
    const char *reason = reason_against(r->type, use->phase);
    if (reason && (use->line > 0 || self->below_component >> r->component & 1)) {
        self->first = (wrong_lock_request){*r, resource, reason, use->line};
        self->first.request.body = NULL;
    }
    use->phase = request_acquires(r->type) ? PHASE_REQUESTED : PHASE_FREE;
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
    lock_use *use = map_at(&self->phases[r->component], key_of(r->node, resource));
    if (r->kind == RECORD_REQUEST) {
        on_request(self, r, resource, use);
    } else if (r->type == DASIM_GRANTED &&
               (use->phase == PHASE_REQUESTED || use->phase == PHASE_HELD)) {
        use->phase = PHASE_HELD;
    } else {
        use->phase = PHASE_ANY;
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
