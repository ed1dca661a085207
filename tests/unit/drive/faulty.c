#include "faulty.h"

static const dasim_field roles[] = {
    {"leads", DASIM_U64, 0, 2, .role = "leader"},
    {0},
};
uint32_t type_name_calls;
faults *active_faults;

static void start_ticking(dasim_node *self, bool recovering)
{
    (void)recovering;
    dasim_arm(self, FIRST, 10 * ms);
}

static void tick(dasim_node *self, uint32_t timer)
{
    (void)timer;
    send_number(self, (self->id + 1) % self->nodes, self->id);
    dasim_arm(self, FIRST, 10 * ms);
}

/* A node that receives the request ACQUIRE with a number sends the number to all other nodes. */
static void broadcast_number(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op;
    dasim_broadcast(self, NUMBER, arg, size);
}

static const char *name_of(const world *w, const record *r)
{
    const dasim_algorithm *a = world_config_of(w)->stack[r->component].algorithm;
    type_name_calls++;
    if (r->kind == RECORD_TIMER) {
        return a->timers[r->type];
    }
    return r->kind == RECORD_REQUEST ? "ACQUIRE" : a->messages[r->type].name;
}

uint32_t calls, called;
bool call_acts;

static void call(void *context, world *w, int function)
{
    cr_assert_eq(context, &calls);
    calls++;
    called = (uint32_t)function;
    if (call_acts) {
        action crash = {.kind = ACTION_CRASH, .who = {TARGET_NODE, 2, NULL}};
        faults_act(active_faults, w, &crash);
    }
}

world_config ticking(uint32_t nodes)
{
    algorithms[0].on_boot = start_ticking;
    algorithms[0].on_timer = tick;
    algorithms[0].on_request = broadcast_number;
    algorithms[0].state = roles;
    return plain(nodes);
}

world *begin_with_rules(const world_config *c, const fault *list, uint32_t count,
                        const message_rule *rules, uint32_t rule_count)
{
    faults_config config = {list, count, rules, rule_count, call, &calls, name_of};
    world *w = prepare(c);
    active_faults = faults_new(w, &config);
    world_start(w);
    return w;
}

world *begin_with_faults(const world_config *c, const fault *list, uint32_t count)
{
    return begin_with_rules(c, list, count, NULL, 0);
}

void end_faults(world *w)
{
    faults_free(active_faults);
    world_free(w);
}

target node(uint32_t number)
{
    return (target){TARGET_NODE, number, NULL};
}

target some(target_kind kind)
{
    return (target){kind, 0, NULL};
}

action to(action_kind kind, target t)
{
    return (action){.kind = kind, .who = t};
}

action lasting(action_kind kind, target t, int64_t lasts)
{
    return (action){.kind = kind, .who = t, .lasts = lasts};
}

fault once(int64_t when, action a)
{
    return (fault){.trigger = TRIGGER_AT, .at = when, .action = a};
}

event_pattern on(record_kind kind, const char *type, uint64_t nth, uint64_t times)
{
    return (event_pattern){kind, type, some(TARGET_ANY), some(TARGET_ANY), nth, times};
}

fault when(event_pattern event, action a)
{
    return (fault){.trigger = TRIGGER_WHEN, .event = event, .action = a};
}

fault every(distribution period, action a)
{
    return (fault){.trigger = TRIGGER_EVERY,
                   .until = INT64_MAX,
                   .every = period,
                   .times = UINT64_MAX,
                   .action = a};
}

int64_t first_time(record_kind kind, uint32_t where)
{
    return seen_count(kind, where) ? seen_nth(kind, where, 0)->r.at : -1;
}
