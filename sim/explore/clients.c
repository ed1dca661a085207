#include "explore/clients.h"

#include "explore/client_process.h"
#include "explore/node_steps.h"

#include "drive/lock_clients.h"
#include "drive/memory_clients.h"
#include "drive/programs.h"

#include <inttypes.h>
#include <string.h>

/* Each action of a client is an input of its node. */
enum { ACTIONS_MAX = INPUT_TIMER - INPUT_ACTION };

static const interval any_time = {0, INTERVAL_ENDLESS};

/* ------------------------------------------------------------------------------------- bounds */

static int64_t limited(const distribution *d, int64_t value)
{
    value = value > d->max ? d->max : value;
    return MAX(value < d->min ? d->min : value, 0);
}

time_bounds bounds_of(const distribution *d)
{
    time_bounds b = {0, INT64_MAX};
    switch (d->kind) {
    case DISTRIBUTION_FIXED:
        b = (time_bounds){d->a, d->a};
        break;
    case DISTRIBUTION_UNIFORM:
        b = (time_bounds){d->a, d->b};
        break;
    case DISTRIBUTION_PARETO:
        b.min = d->a;
        break;
    case DISTRIBUTION_EMPIRICAL:
        b = (time_bounds){d->table->value[0], d->table->value[d->table->count - 1]};
        break;
    default: /* any value */
        break;
    }
    /* Such as normal("2ms", 0) or exponential(0): the first and the last draw have one value. */
    if (d->kind != DISTRIBUTION_FIXED &&
        distribution_sample(d, 0) == distribution_sample(d, UINT64_MAX)) {
        b.min = b.max = distribution_sample(d, 0);
    }
    return (time_bounds){limited(d, b.min), limited(d, b.max)};
}

bool is_often_zero(const distribution *d)
{
    const uint64_t rare = UINT64_MAX / 1000;
    return distribution_sample(d, rare) <= 0 || distribution_sample(d, UINT64_MAX - rare) <= 0;
}

/* ------------------------------------------------------------------------------------ actions */

client_action lock_action(const world *w, uint32_t resource, bool releases, time_bounds time,
                          const char *name)
{
    const dasim_lock lock = {.resource = resource};
    client_action a = {.component = world_component(w, DASIM_MUTEX),
                       .op = releases ? DASIM_RELEASE : DASIM_ACQUIRE,
                       .answer = releases ? 0 : DASIM_GRANTED,
                       .size = sizeof lock,
                       .resource = resource,
                       .acquires = !releases,
                       .releases = releases,
                       .wait = any_time,
                       .time = time,
                       .name = name};
    memcpy(a.argument, &lock, sizeof lock);
    return a;
}

/* The answer to an access names the same object and the same tag. */
client_action access_action(const world *w, uint32_t op, uint32_t object, uint64_t value,
                            time_bounds time)
{
    const dasim_access access = {.object = object, .value = value};
    client_action a = {.component = world_component(w, DASIM_MEMORY),
                       .op = op,
                       .answer = op == DASIM_READ ? DASIM_READ_DONE : DASIM_WRITE_DONE,
                       .size = sizeof access,
                       .same = offsetof(dasim_access, value),
                       .time = time,
                       .wait = any_time,
                       .name = "think"};
    memcpy(a.argument, &access, sizeof access);
    return a;
}

static void set_program(client_program *p, GArray *actions, uint32_t rounds)
{
    *p = (client_program){.count = actions->len, .rounds = rounds};
    p->actions = (client_action *)(void *)g_array_free(actions, actions->len == 0);
}

/* `entries`: of --entries. Then the clients make all of them. */
static bool can_think_to_the_end(const scenario *s, const distribution *think, uint32_t entries)
{
    return s->duration >= 0 && entries == 0 && bounds_of(think).max == INT64_MAX;
}

static GArray *new_actions(void)
{
    return g_array_new(FALSE, FALSE, sizeof(client_action));
}

/* ------------------------------------------------------------------------------- lock_clients */

/* The only resource of the clients, if fault_of() accepts them. */
static uint32_t resource_of(const lock_clients_config *c)
{
    return c->pick == PICK_FIXED ? c->resource : 0;
}

static const char *fault_of(const scenario *s, const lock_clients_config *c)
{
    if ((s->world.resources > 1 && c->pick != PICK_FIXED) || c->together > 1) {
        return "its `lock_clients` use more than one resource; use processes";
    }
    if (resource_of(c) >= CLIENT_RESOURCES_MAX) {
        return "its `lock_clients` use a resource with a number above 31";
    }
    return c->isolated ? "its clients are `isolated`" : NULL;
}

/* One entry: as a writer or as a reader, as far as the scenario allows both. */
static GArray *entry_actions(const world *w, const lock_clients_config *c, uint32_t node)
{
    GArray *actions = new_actions();
    const distribution *think = CLIENT_TIME(c, node, think), *hold = CLIENT_TIME(c, node, hold);
    client_action a = lock_action(w, resource_of(c), false, bounds_of(think), "think");
    a.is_often_immediate = is_often_zero(think);
    if (c->shared < UINT64_MAX) {
        g_array_append_val(actions, a);
    }
    if (c->shared > 0) {
        a.op = DASIM_ACQUIRE_SHARED;
        a.is_other = actions->len > 0;
        g_array_append_val(actions, a);
    }
    a = lock_action(w, resource_of(c), true, bounds_of(hold), "hold");
    a.is_often_immediate = is_often_zero(hold);
    return g_array_append_val(actions, a);
}

static const char *read_lock_clients(const scenario *s, const world *w, uint32_t entries,
                                     client_program *programs)
{
    const lock_clients_config *c = s->workload.config;
    const char *problem = fault_of(s, c);
    if (problem) {
        return problem;
    }
    bool is_endless = c->entries == 0 || c->entries >= UINT32_MAX;
    uint32_t rounds = entries ? entries : is_endless ? UINT32_MAX : (uint32_t)c->entries;
    for (uint32_t i = 0; i < s->world.nodes; i++) {
        if (lock_clients_has_client(c, i)) {
            set_program(&programs[i], entry_actions(w, c, i), rounds);
            programs[i].start = bounds_of(CLIENT_TIME(c, i, start));
            programs[i].starts_often_at_zero = is_often_zero(CLIENT_TIME(c, i, start));
            programs[i].has_entries = true;
            programs[i].stops_early =
                !is_endless && can_think_to_the_end(s, CLIENT_TIME(c, i, think), entries);
            programs[i].returns = RETURN_TO_ENTRY;
        }
    }
    return NULL;
}

/* ------------------------------------------------------------------------------------- memory */

/* One access: a read or a write of any object, as far as the scenario allows both. `written`: the
 * number of writes before it, on which the value depends. */
static void add_access(GArray *actions, const world *w, const memory_config *c, uint32_t node,
                       uint64_t access, uint64_t written)
{
    uint32_t objects = world_config_of(w)->resources;
    uint32_t first = c->pick == PICK_FIXED         ? c->object
                     : c->pick == PICK_ROUND_ROBIN ? (uint32_t)((node + access) % objects)
                                                   : 0;
    uint32_t last = c->pick == PICK_RANDOM ? objects - 1 : first;
    const distribution *think = CLIENT_TIME(c, node, think);
    bool is_other = false;
    for (uint32_t i = 0; i < (last - first + 1) * 2 && actions->len <= ACTIONS_MAX; i++) {
        bool writes = i % 2 == 1;
        if (writes ? c->writes > 0 : c->writes < UINT64_MAX) {
            client_action a = access_action(w, writes ? DASIM_WRITE : DASIM_READ, first + i / 2,
                                            writes ? memory_clients_value(node, written + 1) : 0,
                                            bounds_of(think));
            a.is_often_immediate = is_often_zero(think);
            a.is_other = is_other;
            is_other = true;
            g_array_append_val(actions, a);
        }
    }
}

/* If an access can be a read or a write, the program has it once for each number of writes before:
 * 0, 1, ... So a read skips `access` of these copies, and a write skips one more. */
static void add_copies(GArray *actions, const world *w, const memory_config *c, uint32_t node,
                       uint64_t access)
{
    for (uint64_t written = 0; written <= access; written++) {
        const guint first = actions->len;
        add_access(actions, w, c, node, access, written);
        for (guint i = first; i < actions->len; i++) {
            client_action *a = &g_array_index(actions, client_action, i);
            a->skips = (uint16_t)((access + (a->op == DASIM_WRITE)) * (actions->len - first));
        }
    }
}

static const char *read_memory_clients(const scenario *s, const world *w, uint32_t accesses,
                                       client_program *programs)
{
    const memory_config *c = s->workload.config;
    uint64_t count = accesses > 0 ? accesses : c->accesses;
    if (count == 0 || count > 99) {
        return "its clients make too many accesses; limit them with --entries";
    }
    for (uint32_t i = 0; i < s->world.nodes; i++) {
        if (memory_clients_has_client(c, i)) {
            GArray *actions = new_actions();
            for (uint64_t k = 0; k < count; k++) {
                if (c->writes > 0 && c->writes < UINT64_MAX) {
                    add_copies(actions, w, c, i, k);
                } else {
                    add_access(actions, w, c, i, k, k);
                }
            }
            set_program(&programs[i], actions, 1);
            programs[i].stops_early = can_think_to_the_end(s, CLIENT_TIME(c, i, think), accesses);
            programs[i].start = bounds_of(CLIENT_TIME(c, i, start));
            programs[i].starts_often_at_zero = is_often_zero(CLIENT_TIME(c, i, start));
        }
    }
    return NULL;
}

static const char *read_programs(const scenario *s, const world *w, uint32_t unused,
                                 client_program *programs)
{
    (void)unused;
    const programs_config *c = s->workload.config;
    for (uint32_t i = 0; i < c->count; i++) {
        const program *p = &c->programs[i];
        GArray *actions = new_actions();
        time_bounds time = {0, 0};
        for (uint32_t k = 0; k < p->count; k++) {
            const program_step *step = &p->steps[k];
            if (step->kind == STEP_WAIT) {
                time = bounds_sum(time, (time_bounds){step->wait, step->wait});
                continue;
            }
            client_action a = access_action(w, step->kind == STEP_WRITE ? DASIM_WRITE : DASIM_READ,
                                            step->object, step->value, time);
            g_array_append_val(actions, a);
            time = (time_bounds){0, 0};
        }
        set_program(&programs[p->node], actions, 1);
    }
    return NULL;
}

/* ----------------------------------------------------------------------------------- requests */

/* Is it at("5ms", request(3, ...)), or at("5ms", elect(3))? */
static bool is_request(const fault *f)
{
    const target *who = &f->action.who;
    return f->trigger == TRIGGER_AT && f->action.kind == ACTION_REQUEST &&
           (who->kind == TARGET_NODE || who->kind == TARGET_ANY);
}

bool client_programs_take(const scenario *s, const fault *f)
{
    return s->process_count == 0 && s->workload.make == NULL && is_request(f) &&
           !client_programs_are_over(s, f);
}

bool client_programs_are_over(const scenario *s, const fault *f)
{
    return f->trigger == TRIGGER_AT && s->duration >= 0 && f->at > s->duration;
}

static int by_time(const void *a, const void *b)
{
    const fault *const *one = a, *const *other = b;
    int64_t difference = (*one)->at - (*other)->at;
    return difference != 0 ? (difference > 0) - (difference < 0)
                           : (*one > *other) - (*one < *other);
}

static client_action request_action(const fault *f, int64_t before)
{
    const client_request *r = &f->action.request;
    return (client_action){.component = r->component,
                           .op = r->op,
                           .size = r->size,
                           .time = {f->at - before, f->at - before},
                           .wait = any_time,
                           .name = "at",
                           .given = r->argument};
}

static bool are_all_equal(const client_action *requests, guint count)
{
    bool are = true;
    for (guint i = 1; i < count && are; i++) {
        const client_action *a = &requests[0], *b = &requests[i];
        are = a->component == b->component && a->op == b->op && a->size == b->size &&
              memcmp(a->given, b->given, a->size) == 0;
    }
    return are;
}

#define TIED_MAX 10 /* different requests of a node at the same time */

/* Lets the client make these requests in any order. For each subset that it has made, the list has
 * a choice between the others. A subset is a number with a bit for each request, so each choice
 * leads to a later one. */
static void add_in_any_order(GArray *actions, const client_action *tied, guint count)
{
    guint begins[1 << TIED_MAX] = {0};
    const guint all = (1u << count) - 1;
    for (guint made = 0; made < all; made++) {
        begins[made + 1] = begins[made] + count - (guint)__builtin_popcount(made);
    }
    for (guint made = 0; made < all; made++) {
        const guint first = actions->len;
        for (guint i = 0; i < count; i++) {
            if (!(made >> i & 1)) {
                client_action a = tied[i];
                a.time = made == 0 ? tied[0].time : (time_bounds){0, 0};
                a.is_other = actions->len > first;
                a.skips = (uint16_t)(begins[made | 1u << i] - begins[made + 1]);
                g_array_append_val(actions, a);
            }
        }
    }
}

/* For `shuffle_ties`. Returns false if too many requests have the same time. */
static bool shuffle_tied_requests(GArray *actions)
{
    gsize count;
    client_action *listed = g_array_steal(actions, &count);
    bool fits = true;
    for (guint i = 0, end = 1; i < count && fits && actions->len <= ACTIONS_MAX; i = end++) {
        while (end < count && listed[end].time.max == 0) {
            end++;
        }
        if (are_all_equal(&listed[i], end - i)) {
            g_array_append_vals(actions, &listed[i], end - i);
        } else if (end - i <= TIED_MAX) {
            add_in_any_order(actions, &listed[i], end - i);
        } else {
            fits = false;
        }
    }
    g_free(listed);
    return fits;
}

/* The requests that the scenario makes at given times, in this order. */
static const char *read_requests(const scenario *s, client_program *programs)
{
    GPtrArray *requests = g_ptr_array_new();
    for (guint i = 0; i < s->faults->len; i++) {
        fault *f = &g_array_index(s->faults, fault, i);
        if (is_request(f) && !client_programs_are_over(s, f)) {
            g_ptr_array_add(requests, f);
        }
    }
    g_ptr_array_sort(requests, by_time);
    bool fits = true;
    for (uint32_t node = 0; node < s->world.nodes; node++) {
        GArray *actions = new_actions();
        int64_t before = 0;
        for (guint i = 0; i < requests->len; i++) {
            const fault *f = requests->pdata[i];
            if (f->action.who.kind == TARGET_ANY || f->action.who.number == node) {
                client_action a = request_action(f, before);
                g_array_append_val(actions, a);
                before = f->at;
            }
        }
        fits &= !s->world.shuffle_ties || shuffle_tied_requests(actions);
        set_program(&programs[node], actions, 1);
        programs[node].returns = RETURN_APART;
    }
    g_ptr_array_free(requests, TRUE);
    return fits ? NULL
                : "a node has more than " G_STRINGIFY(
                      TIED_MAX) " requests at the same time, and `shuffle_ties` allows each order; "
                                "give them different times";
}

/* ------------------------------------------------------------------------------------- public */

static const struct {
    client_load *(*make)(world *w, const void *config);
    const char *(*read)(const scenario *s, const world *w, uint32_t entries,
                        client_program *programs);
} workloads[] = {{lock_clients_make, read_lock_clients},
                 {memory_clients_make, read_memory_clients},
                 {programs_make, read_programs}};

uint64_t client_programs_entries(const scenario *s)
{
    const void *config = s->workload.config;
    return s->workload.make == lock_clients_make ? ((const lock_clients_config *)config)->entries
           : s->workload.make == memory_clients_make ? ((const memory_config *)config)->accesses
                                                     : 0;
}

static const char *read_any_clients(scenario *s, const world *w, uint32_t entries,
                                    client_program *programs)
{
    if (s->process_count > 0) {
        return s->workload.make ? "it has processes and a workload"
                                : client_processes_read(s, w, programs);
    }
    if (s->workload.make == NULL) {
        return read_requests(s, programs);
    }
    for (size_t i = 0; i < G_N_ELEMENTS(workloads); i++) {
        if (workloads[i].make == s->workload.make) {
            return workloads[i].read(s, w, entries, programs);
        }
    }
    return "its workload cannot be searched; make single requests with at(..., request(...))";
}

const char *client_programs_read(scenario *s, const world *w, uint32_t entries,
                                 client_program *programs)
{
    const char *reason = read_any_clients(s, w, entries, programs);
    for (uint32_t i = 0; i < s->world.nodes && reason == NULL; i++) {
        if (programs[i].count > ACTIONS_MAX) {
            reason = "a client has too many possible requests; use fewer objects or requests";
        }
    }
    return reason;
}

void client_programs_clear(client_program *programs, uint32_t nodes)
{
    for (uint32_t i = 0; i < nodes; i++) {
        g_free(programs[i].actions);
        programs[i] = (client_program){0};
    }
}
