/* Messages of a node to itself arrive after everything else that is due at the same instant. */
#include "explore/confirm.h"

#include "../scenario_text.h"

#include <inttypes.h>

/* X makes node 0 busy until its message to itself arrives. GUARD makes it careful before. */
#define BUSY(FAULTS)                                                                               \
    "local busy = algorithm { name = 'busy', provides = 'consensus', promises = { 'agreement' "    \
    "},\n"                                                                                         \
    "  requests = { PROPOSE = { value = 0 } }, indications = { DECIDE = { value = 0 } },\n"        \
    "  messages = { GUARD = '', X = '', Y = '', NEXT = '' },\n"                                    \
    "  state = { busy = false, careful = false },\n"                                               \
    "  on_request = { PROPOSE = function(me, m)\n"                                                 \
    "    me:send(0, ({ 'GUARD', 'X', 'Y' })[m.value]) end },\n"                                    \
    "  on_message = {\n"                                                                           \
    "    GUARD = function(me) me.careful = true end,\n"                                            \
    "    X = function(me) me.busy = true me:send(me.id, 'NEXT') end,\n"                            \
    "    NEXT = function(me) me.busy = false end,\n"                                               \
    "    Y = function(me) me:indicate('DECIDE', { value = 1 })\n"                                  \
    "      if me.busy and not me.careful then me:indicate('DECIDE', { value = 2 }) end end } }\n"  \
    "return scenario { nodes = 3, run = busy {}, duration = '1s', links = { latency = '1ms' },\n"  \
    "  faults = { " FAULTS " } }"

#define REQUEST(AT, NODE, VALUE)                                                                   \
    "at('" AT "', request(" NODE ", 'PROPOSE', { value = " VALUE " })),"

/* Is the property violated, and does the scenario that is found fail, too? */
static bool is_violated(const char *text, const char *list, const char *name)
{
    scenario *s = load_text(text, 1);
    exploration x = {.options.times.is_free = true};
    catalogue *modules = modules_of_build();
    cr_assert(list == NULL || explore_faults(&x, list, NULL));
    cr_assert(explore_prepare(&x, s, NULL) && explore_run(&x, NULL), "%s", text);
    cr_assert(g_file_set_contents(s->file, text, -1, NULL));
    char *run = explore_confirm(&x, modules);
    bool is = g_strcmp0(explore_violated(&x), name) == 0;
    cr_expect_eq(is, run != NULL, "%s: %s", text, x.doubt);
    cr_expect_str_empty(x.doubt);
    g_unlink(s->file);
    g_free(run);
    catalogue_free(modules);
    explore_clear(&x);
    scenario_free(s);
    return is;
}

Test (instants, let_other_messages_arrive_before_those_of_a_node_to_itself) {
    static const char both[] = BUSY(REQUEST("1ms", "1", "2") REQUEST("1ms", "2", "3"));
    static const char guarded[] =
        BUSY(REQUEST("1ms", "0", "1") REQUEST("5ms", "1", "2") REQUEST("5ms", "2", "3"));
    cr_expect(is_violated(both, NULL, "agreement"));
    cr_expect(is_violated(guarded, NULL, "agreement"));
    cr_expect_not(is_violated(BUSY(REQUEST("1ms", "1", "2")), NULL, "agreement"));
}

/* Each node is busy only until its message to itself arrives. */
#define WORK(REST)                                                                                 \
    "local function ask(me) me:send(me.id < 2 and me.id + 1 or 0, 'ASK') end\n"                    \
    "local work = algorithm { name = 'work', provides = 'work',\n"                                 \
    "  requests = { BEGIN = {} }, indications = { DONE = {} },\n"                                  \
    "  messages = { ASK = '', NEXT = '' }, state = { busy = false },\n"                            \
    "  on_request = { BEGIN = function(me) ask(me) end },\n"                                       \
    "  on_message = {\n"                                                                           \
    "    ASK = function(me) me.busy = true me:send(me.id, 'NEXT')\n"                               \
    "      if me.id ~= 1 then ask(me) end end,\n"                                                  \
    "    NEXT = function(me) me.busy = false me:indicate('DONE') end } }\n"                        \
    "return scenario { nodes = 3, run = work {}, duration = '1s', " REST " }"

#define BOTH "reach = { both = function(run) return run.nodes[0].busy and run.nodes[1].busy end }"

/* 0: the case is unreachable. */
static uint32_t steps_to_case(const char *text)
{
    scenario *s = load_text(text, 1);
    exploration x = {.options.times.is_free = true};
    cr_assert(explore_prepare(&x, s, NULL) && explore_run(&x, NULL));
    uint32_t steps = g_array_index(x.result.cases, uint32_t, 0);
    explore_clear(&x);
    scenario_free(s);
    return steps > 0 ? steps - 1 : 0;
}

/* Node 2 asks node 0, which asks node 1. A message needs some time, so this is not enough. */
Test (instants, show_several_nodes_before_their_messages_to_themselves_arrive) {
    cr_expect_eq(steps_to_case(WORK("faults = { at('1ms', request(2, 'BEGIN')) }, " BOTH)), 0);
    cr_expect_eq(steps_to_case(WORK("faults = { at('1ms', request(2, 'BEGIN'),\n"
                                    "request(0, 'BEGIN')) }, " BOTH)),
                 4);
}

/* Both nodes count to 3 at the same instant, with a message to themselves for each number. */
Test (instants, show_nodes_between_two_messages_to_themselves) {
    static const char text[] =
        "local function count(me) me.n = me.n + 1 if me.n < 3 then me:send(me.id, 'NEXT') end end\n"
        "local three = algorithm { name = 'three', provides = 'three', requests = { GO = {} },\n"
        "  messages = { NEXT = '' }, state = { n = 0 },\n"
        "  on_request = { GO = count }, on_message = { NEXT = count } }\n"
        "return scenario { nodes = 2, run = three {}, duration = '1s',\n"
        "  faults = { at('1ms', request(0, 'GO'), request(1, 'GO')) },\n"
        "  reach = { both = function(run) return run.nodes[0].n * run.nodes[1].n == 4 end } }";
    cr_expect_eq(steps_to_case(text), 4);
}

Test (instants, are_seen_by_a_property_that_looks_at_a_record) {
    static const char text[] =
        "property('alone', 'nobody begins while node 0 is busy', function(run)\n"
        "  if run.nodes[0].busy then return 'it is', run.history[#run.history] end\n"
        "end, { at = 'BEGIN' })\n" WORK("faults = { at('1ms', request(2, 'BEGIN')),\n"
                                        "  at('2ms', request(1, 'BEGIN')) }");
    cr_expect(is_violated(text, NULL, "alone"));
}

/* Node 0 counts. What it does before its message to itself arrives, it could also do before it
 * sends this message. So there are no more states than if it arrived at once. */
Test (instants, need_no_more_states_if_the_order_does_not_matter) {
    scenario *s =
        load_text("local count = algorithm { name = 'count', provides = 'count',\n"
                  "  requests = { ADD = {} }, indications = {},\n"
                  "  messages = { ONE = '', TWO = '', MORE = '' }, state = { sum = 0 },\n"
                  "  on_request = { ADD = function(me)\n"
                  "    me:send(0, me.id == 1 and 'ONE' or 'TWO') end },\n"
                  "  on_message = { ONE = function(me) me:send(0, 'MORE') end,\n"
                  "    TWO = function(me) me.sum = me.sum + 2 end,\n"
                  "    MORE = function(me) me.sum = me.sum + 1 end } }\n"
                  "return scenario { nodes = 3, run = count {}, duration = '1s', faults =\n"
                  "  { at('1ms', request(1, 'ADD'), request(2, 'ADD')) } }",
                  1);
    exploration x = {.options.times.is_free = true};
    cr_assert(explore_prepare(&x, s, NULL) && explore_run(&x, NULL));
    cr_expect_eq(x.result.states, 9, "%" PRIu64, x.result.states);
    explore_clear(&x);
    scenario_free(s);
}

Test (instants, are_left_out_if_messages_of_a_node_to_itself_come_first) {
    uint64_t states[2];
    for (int own_first = 0; own_first < 2; own_first++) {
        scenario *s = load_text("return scenario { nodes = 3, run = mutex.maekawa {},\n"
                                "  workload = lock_clients { entries = 1 } }",
                                1);
        exploration x = {.options.own_first = own_first};
        GString *bounds = g_string_new(NULL);
        cr_assert(explore_prepare(&x, s, NULL) && explore_run(&x, NULL));
        explore_append_bounds(&x, bounds);
        bool has = strstr(bounds->str, "a node handles its messages to itself at once") != NULL;
        cr_expect_eq(has, own_first == 1, "%s", bounds->str);
        states[own_first] = x.result.states;
        g_string_free(bounds, TRUE);
        explore_clear(&x);
        scenario_free(s);
    }
    cr_expect_lt(states[1], states[0]);
}

/* With processes, they arrive at once, and the result says so. */
Test (instants, are_left_out_with_processes) {
    for (int other = 0; other < 2; other++) {
        char *text = g_strdup_printf(
            "return scenario { nodes = 2, run = { mutex.%s {}, channel.shared_memory {} },\n"
            "  processes = { process(0, function(p) local x = p:attach('x', 'rw')\n"
            "    p:lock(0) p:write(x, 0, p:read(x, 0) + 1) p:unlock(0) end) } }",
            other == 0 ? "maekawa" : "coordinator");
        scenario *s = load_text(text, 1);
        exploration x = {.options.times.is_free = true};
        GString *bounds = g_string_new(NULL);
        cr_assert(explore_prepare(&x, s, NULL) && explore_run(&x, NULL), "%s", text);
        explore_append_bounds(&x, bounds);
        bool has = strstr(bounds->str, "a node handles its messages to itself at once") != NULL;
        cr_expect_eq(has, other == 0, "%s", bounds->str);
        g_string_free(bounds, TRUE);
        explore_clear(&x);
        scenario_free(s);
        g_free(text);
    }
}
