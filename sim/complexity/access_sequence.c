/* A driver starts the accesses, and an observer counts their messages. */
#include "complexity/access_sequence.h"

#include "complexity/internal.h"

#include "base/duration.h"

#include <assert.h>
#include <string.h>

#define INTERVAL (100 * DASIM_MS)

enum { DELAYS_MAX = 10000 }; /* of one access; after so many, the timers count as endless */

void access_sequence_init(access_sequence *s, const dasim_algorithm *a, uint32_t nodes,
                          uint32_t objects)
{
    *s = (access_sequence){.algorithm = a, .nodes = nodes, .objects = objects, .seed = 1};
    for (size_t i = 0; a->params && a->params[i].name; i++) {
        assert(i < ACCESS_PARAMS_MAX);
        s->params[i] = a->params[i].value;
    }
}

bool access_sequence_set(access_sequence *s, const char *name, int64_t value)
{
    const dasim_param *params = s->algorithm->params;
    for (size_t i = 0; params && params[i].name; i++) {
        if (strcmp(params[i].name, name) == 0) {
            s->params[i] = value;
            return true;
        }
    }
    return false;
}

void access_sequence_add(access_sequence *s, uint32_t node, bool writes, uint32_t object)
{
    assert(s->count < ACCESS_STEPS_MAX);
    s->steps[s->count++] =
        (access_step){.node = node, .object = object, .writes = writes, .took = -1};
}

/* The access begins at the next multiple of INTERVAL after this time. */
static void plan(const access_sequence *s, world *w, uint64_t i, int64_t after)
{
    if (i < s->count) {
        int64_t at = duration_after(after - after % INTERVAL, INTERVAL);
        world_alarm(w, s->driver, at, s->steps[i].node, i);
    }
}

static void on_start(void *self, world *w)
{
    plan(self, w, 0, 0);
}

static void on_alarm(void *self, world *w, uint32_t node, uint64_t i)
{
    access_sequence *s = self;
    int64_t busy_until = world_look_ahead(w).last_step;
    if (busy_until >= world_now(w)) {
        if (++s->delays > DELAYS_MAX) {
            world_stop(w);
        }
        plan(s, w, i, busy_until);
        return;
    }
    s->delays = 0;
    s->begun = (uint32_t)i + 1;
    s->began_at = world_now(w);
    dasim_access access = {.object = s->steps[i].object, .value = i + 1};
    uint32_t request = s->steps[i].writes ? DASIM_WRITE : DASIM_READ;
    world_request(w, node, 0, request, &access, sizeof access);
}

static void on_record(void *self, const world *w, const record *r)
{
    access_sequence *s = self;
    (void)w;
    s->has_self_messages |= r->kind == RECORD_SEND && r->node == r->peer;
    if (r->kind == RECORD_SEND && r->node != r->peer && s->begun > 0) {
        access_step *step = &s->steps[s->begun - 1];
        if (step->messages++ == 0) {
            step->asked = r->peer;
        }
    }
}

static void on_indication(void *self, world *w, uint32_t node, uint32_t component, uint32_t op,
                          const void *arg, size_t size)
{
    access_sequence *s = self;
    access_step *step = s->begun > 0 ? &s->steps[s->begun - 1] : NULL;
    (void)component, (void)arg, (void)size;
    if (step && op <= DASIM_WRITE_UNCERTAIN && step->node == node && step->took < 0) {
        step->took = world_now(w) - s->began_at;
        plan(s, w, s->begun, world_now(w));
    }
}

static const char *error_of(const access_sequence *s)
{
    for (uint32_t i = 0; i < s->count; i++) {
        if (s->steps[i].took < 0) {
            return "an access did not complete";
        }
    }
    return NULL;
}

const char *access_sequence_run(access_sequence *s)
{
    const char *error;
    world *w = cost_world_new(s->algorithm, s->params, s->nodes, s->objects, s->seed,
                              s->interrupted, &error);
    if (w == NULL) {
        return error;
    }
    driver d = {.self = s,
                .on_start = on_start,
                .on_alarm = on_alarm,
                .on_indication = on_indication};
    observer o = {s, on_record};
    s->driver = world_drive(w, &d);
    world_observe(w, &o);
    error = cost_world_run(w, INT64_MAX, &s->has_drawn);
    return error ? error : error_of(s);
}
