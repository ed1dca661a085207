/*
 * A program has one access at a time, so all accesses have the tag 0. Results are stored for the
 * steps of all programs: that of step i of a program has the index first + i.
 */
#include "drive/programs.h"

#include "base/service.h"

#include <dasim.h>
#include <glib.h>
#include <stdlib.h>

typedef enum program_phase {
    PHASE_NEW,     /* the node has not started yet */
    PHASE_WAITING, /* for an alarm */
    PHASE_BUSY,    /* an access is pending */
    PHASE_OVER     /* all steps completed, drained, or crashed */
} program_phase;

typedef struct progress {
    uint32_t next; /* the pending step, or the next one */
    uint32_t phase;
} progress;

typedef struct result {
    uint64_t value;
    uint64_t done;
} result;

/* The state of the driver contains no pointers. After the results comes the progress of each
 * program. */
typedef struct programs_state {
    load_counts counts; /* first */
    result results[];
} programs_state;

typedef struct step_position {
    uint32_t program, step;
} step_position;

typedef struct programs {
    client_load load; /* first */
    programs_config config;
    uint32_t steps;     /* of all programs */
    uint32_t component; /* that receives the requests; STACK_MAX: none provides a memory */
    uint32_t *first;    /* by program: index of its first result */
    uint32_t *programs; /* by node: index of its program; NOBODY: it has none */
    GArray *reads;      /* of step_position, in the order of the outcome */
} programs;

static programs_state *state_of(const programs *self, const world *w)
{
    return world_driver_state((world *)(uintptr_t)w, self->load.driver);
}

static progress *progress_of(const programs *self, const world *w, uint32_t index)
{
    return (progress *)(void *)&state_of(self, w)->results[self->steps] + index;
}

static void end(const programs *self, world *w, progress *p)
{
    load_counts *counts = &state_of(self, w)->counts;
    counts->busy -= p->phase == PHASE_BUSY;
    counts->unfinished--;
    p->phase = PHASE_OVER;
    load_check_end(&self->load, w);
}

static void begin_step(const programs *self, world *w, uint32_t index)
{
    load_counts *counts = &state_of(self, w)->counts;
    const program *list = &self->config.programs[index];
    progress *p = progress_of(self, w, index);
    load_progress(&self->load, w);
    if (counts->draining || p->next == list->count) {
        end(self, w, p);
        return;
    }
    const program_step *step = &list->steps[p->next];
    if (step->kind == STEP_WAIT) {
        p->phase = PHASE_WAITING;
        load_wake(&self->load, w, list->node, step->wait, ++p->next);
        return;
    }
    dasim_access access = {.object = step->object, .value = step->value};
    uint32_t op = step->kind == STEP_WRITE ? DASIM_WRITE : DASIM_READ;
    if (self->component < STACK_MAX &&
        world_client_request(w, list->node, self->component, op, &access, sizeof access,
                             world_alarm_time(w))) {
        p->phase = PHASE_BUSY;
        counts->busy++;
    } else {
        end(self, w, p); /* no component accepts requests */
    }
}

static void on_boot(void *context, world *w, uint32_t node, bool recovering)
{
    const programs *self = context;
    (void)recovering;
    if (self->programs[node] == NOBODY) {
        return;
    }
    progress *p = progress_of(self, w, self->programs[node]);
    if (p->phase == PHASE_NEW) {
        p->phase = PHASE_WAITING;
        state_of(self, w)->counts.unfinished++;
        load_wake(&self->load, w, node, 0, 0);
    }
}

static void on_crash(void *context, world *w, uint32_t node)
{
    const programs *self = context;
    if (self->programs[node] == NOBODY) {
        return;
    }
    progress *p = progress_of(self, w, self->programs[node]);
    if (p->phase == PHASE_WAITING || p->phase == PHASE_BUSY) {
        end(self, w, p);
    }
}

static void on_alarm(void *context, world *w, uint32_t node, uint64_t step)
{
    const programs *self = context;
    const progress *p = progress_of(self, w, self->programs[node]);
    if (p->phase == PHASE_WAITING && p->next == step) {
        begin_step(self, w, self->programs[node]);
    }
}

static void on_indication(void *context, world *w, uint32_t node, uint32_t component, uint32_t op,
                          const void *arg, size_t size)
{
    const programs *self = context;
    const dasim_access *access = arg;
    uint32_t index = self->programs[node];
    if (index == NOBODY || component != self->component || size < sizeof *access) {
        return;
    }
    programs_state *s = state_of(self, w);
    progress *p = progress_of(self, w, index);
    if (p->phase != PHASE_BUSY) {
        return;
    }
    const program_step *step = &self->config.programs[index].steps[p->next];
    if (!access_ends(op, step->kind == STEP_READ ? DASIM_READ : DASIM_WRITE) || access->tag != 0 ||
        access->object != step->object) {
        return;
    }
    s->results[self->first[index] + p->next] = (result){.value = access->value, .done = 1};
    s->counts.busy--;
    p->phase = PHASE_WAITING;
    p->next++;
    begin_step(self, w, index);
    load_check_end(&self->load, w);
}

/* -------------------------------------------------------------------------------- as a load */

static bool outcome(const client_load *load, const world *w, uint32_t i, reading *out)
{
    const programs *self = (const programs *)load;
    if (i >= self->reads->len) {
        return false;
    }
    step_position at = g_array_index(self->reads, step_position, i);
    const program *list = &self->config.programs[at.program];
    const result *r = &state_of(self, w)->results[self->first[at.program] + at.step];
    *out = (reading){list->node, list->steps[at.step].object, r->value, r->done};
    return true;
}

static bool awaits_recovery(const client_load *load, const world *w, uint32_t node)
{
    const programs *self = (const programs *)load;
    uint32_t index = self->programs[node];
    return index != NOBODY && progress_of(self, w, index)->phase == PHASE_NEW;
}

static bool waits(const client_load *load, const world *w, uint32_t node)
{
    const programs *self = (const programs *)load;
    uint32_t index = self->programs[node];
    return index != NOBODY && progress_of(self, w, index)->phase == PHASE_BUSY;
}

static void destroy(client_load *load)
{
    programs *self = (programs *)load;
    g_free(self->first);
    g_free(self->programs);
    g_array_free(self->reads, TRUE);
    g_free(self);
}

static void index_programs(programs *self, uint32_t nodes)
{
    self->first = g_new(uint32_t, self->config.count);
    self->programs = g_new(uint32_t, nodes);
    self->reads = g_array_new(FALSE, FALSE, sizeof(step_position));
    for (uint32_t node = 0; node < nodes; node++) {
        self->programs[node] = NOBODY;
    }
    for (uint32_t i = 0; i < self->config.count; i++) {
        g_assert(self->config.programs[i].node < nodes);
        self->first[i] = self->steps;
        self->steps += self->config.programs[i].count;
        self->programs[self->config.programs[i].node] = i;
        for (step_position at = {i, 0}; at.step < self->config.programs[i].count; at.step++) {
            if (self->config.programs[i].steps[at.step].kind == STEP_READ) {
                g_array_append_val(self->reads, at);
            }
        }
    }
}

client_load *programs_make(world *w, const void *config)
{
    programs *self = g_new0(programs, 1);
    self->config = *(const programs_config *)config;
    self->component = world_component(w, DASIM_MEMORY);
    index_programs(self, world_nodes(w));
    driver d = {.self = self,
                .state_bytes = sizeof(programs_state) + self->steps * sizeof(result) +
                               self->config.count * sizeof(progress),
                .on_boot = on_boot,
                .on_crash = on_crash,
                .on_indication = on_indication,
                .on_alarm = on_alarm};
    self->load = (client_load){.drain = load_drain,
                               .is_complete = load_is_complete,
                               .is_idle = load_is_idle,
                               .waits = waits,
                               .awaits_recovery = awaits_recovery,
                               .outcome = outcome,
                               .free = destroy,
                               .driver = world_drive(w, &d)};
    return &self->load;
}

static int compare_nodes(const void *first, const void *second)
{
    const program *a = first, *b = second;
    return (a->node > b->node) - (a->node < b->node);
}

bool programs_has_client(const void *config, uint32_t node)
{
    const programs_config *c = config;
    const program wanted = {.node = node};
    return c->count > 0 && bsearch(&wanted, c->programs, c->count, sizeof wanted, compare_nodes);
}
