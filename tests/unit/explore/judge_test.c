/* Properties that depend on what has happened before: of scenarios, memories and decisions. */
#include "explore/counterexample.h"
#include "explore/explore.h"
#include "explore/judge.h"
#include "plain_search.h"

#include "../scenario_text.h"

#include <inttypes.h>

/* A node decides what it hears first. */
#define DECIDE(property) DECIDE_AT(property, "")
#define DECIDE_AT(property, options)                                                               \
    "local decide = algorithm { name = \"decide\", provides = \"consensus\",\n"                    \
    "  requests = { PROPOSE = { value = 0 } }, indications = { DECIDE = { value = 0 } },\n"        \
    "  messages = { SAY = { \"{value}\", value = 0 } }, state = { done = false },\n"               \
    "  on_request = { PROPOSE = function(me, m)\n"                                                 \
    "    me:broadcast(\"SAY\", { value = m.value }) hear(me, m) end },\n"                          \
    "  on_message = { SAY = function(me, m) hear(me, m) end } }\n"                                 \
    "function hear(me, m)\n"                                                                       \
    "  if not me.done then me.done = true me:indicate(\"DECIDE\", { value = m.value }) end end\n"  \
    "property(\"own\", \"it holds\", function(run)\n" property " end" options ")\n"                \
    "return scenario { nodes = 2, run = decide {}, duration = \"1s\", faults = {\n"                \
    "  at(0, request(0, \"PROPOSE\", { value = 1 }), request(1, \"PROPOSE\", { value = 2 })),\n"   \
    "  at(\"1ms\", request(1, \"PROPOSE\", { value = 3 })) } }"

/* The plain search has no requests between two messages of a node to itself, so clients think. */
#define MEMORY(run, writes, rest)                                                                  \
    "return scenario { nodes = 2, run = memory." run ", workload = memory_clients {\n"             \
    "  accesses = 2, think = '1ms', writes = \"" writes "\" } " rest " }"

/* `first`: what violates the scenario; NULL: it holds. The plain search remembers all operations:
 * its states are the same if a property reads all of them, too. */
static void expect_the_same_within(const char *bound, const char *text, const char *list,
                                   const char *first, bool counts)
{
    scenario *s = load_text(text, 1);
    exploration x = {.options.times.is_free = true}, other = x;
    GPtrArray *properties = g_ptr_array_new();
    cr_assert(list == NULL ||
              (explore_faults(&x, list, NULL) && explore_faults(&other, list, NULL)));
    cr_assert(explore_prepare(&x, s, NULL), "%s", text);
    cr_assert((bound == NULL || explore_bound(&x, bound, NULL)) && explore_run(&x, NULL), "%s",
              text);
    cr_expect_str_eq(explore_violated(&x) ? explore_violated(&x) : "", first ? first : "", "%s",
                     text);
    for (uint32_t i = 0; i < judge_count(x.options.judge); i++) {
        const char *reason;
        const property *p = judge_property(x.options.judge, i, &reason);
        cr_expect_null(reason);
        g_ptr_array_add(properties, (gpointer)(uintptr_t)p);
    }
    const search_result found = x.result;
    x.result = (search_result){0};
    explore_clear(&x);
    cr_assert(explore_prepare(&other, s, NULL));
    cr_assert(bound == NULL || explore_bound(&other, bound, NULL));
    search_options options = other.options;
    options.clients = other.clients;
    plain_result plain = plain_search(other.world, other.component, &options, 0, properties);
    cr_expect_eq(plain.is_false || plain.waits, first != NULL, "%s", text);
    cr_expect(first || !counts || found.states == plain.states, "%s: %" PRIu64 " and %" PRIu64,
              text, found.states, plain.states);
    cr_expect(first || !counts || found.transitions == plain.transitions, "%s", text);
    cr_expect_leq(found.states, plain.states);
    search_clear(&(search_result){.steps = found.steps,
                                  .messages = found.messages,
                                  .cases = found.cases,
                                  .end = found.end});
    explore_clear(&other);
    g_ptr_array_free(properties, TRUE);
    scenario_free(s);
}

static void expect_the_same(const char *text, const char *list, const char *first, bool counts)
{
    expect_the_same_within(NULL, text, list, first, counts);
}

Test (judge, agrees_with_a_plain_search_about_properties_of_the_scenario) {
    static const char same[] =
        DECIDE("for _, e in ipairs(run.history) do\n"
               "  if e.name == \"DECIDE\" and e.value ~= run.DECIDE[1].value\n"
               "  then return \"node \" .. e.node .. \" differs\", e end end");
    static const char two[] =
        DECIDE("if #run.history > 5 then return \"too many\", run.history[6] end");
    static const char all[] =
        DECIDE("for i, node in pairs(run.nodes) do\n"
               "  if node.up and not node.done then return \"not \" .. i end end\n"
               "if #run.history < 4 then return \"too few\" end");
    expect_the_same(same, NULL, "own", true);
    expect_the_same(two, NULL, NULL, true);
    expect_the_same(all, NULL, NULL, true);
    expect_the_same(all, "loss 1", NULL, true);
    expect_the_same(all, "crash 1", "own", true);
}

Test (judge, remembers_only_the_operations_that_a_property_reads) {
    static const char text[] = DECIDE("if #run.DECIDE > 2 then return \"too many\" end");
    expect_the_same(text, NULL, NULL, false);
}

Test (judge, agrees_with_a_plain_search_about_memories) {
    expect_the_same(MEMORY("write_invalidate { page_size = \"8B\", object_size = \"8B\" }", "50%",
                           ""),
                    NULL, NULL, false);
    expect_the_same(MEMORY("write_update {}", "50%", ", expect = { linearizable = \"holds\" }"),
                    NULL, "linearizable", false);
    expect_the_same(MEMORY("write_update {}", "50%", ", expect = { coherent = \"holds\" }"), NULL,
                    "coherent", false);
    expect_the_same(MEMORY("write_update {}", "0%", ", expect = { linearizable = \"holds\" }"),
                    NULL, NULL, false);
    expect_the_same(MEMORY("improved_manager { page_size = \"8B\", object_size = \"8B\" }", "100%",
                           ""),
                    "loss 1", "every_access_completed", false);
    expect_the_same_within("term=1",
                           "return scenario { nodes = 2, run = memory.replicated {\n"
                           "  log = log.raft { capacity = 64, waiting = 1, heartbeat = 0,\n"
                           "    repeat_every = 0 } },\n"
                           "  workload = memory_clients { accesses = 1, writes = '50%' } }",
                           NULL, NULL, false);
}

/* A broadcast with vector clocks: three nodes, three messages. `accepts`: which ones they take. */
#define BROADCAST(accepts, promises)                                                               \
    "local b = algorithm { name = \"cb\", provides = \"broadcast\", promises = { " promises        \
    " },\n"                                                                                        \
    "  requests = { BROADCAST = { value = 0 } }, indications = { DELIVER = { value = 0 } },\n"     \
    "  messages = { M = { \"{value}\", value = 0, vc = per_node(0) } },\n"                         \
    "  state = { vc = per_node(0) }, on_request = { BROADCAST = function(me, m)\n"                 \
    "    me:broadcast(\"M\", { value = m.value, vc = me.vc })\n"                                   \
    "    me.vc[me.id] = me.vc[me.id] + 1 me:indicate(\"DELIVER\", { value = m.value }) end },\n"   \
    "  accepts = { M = function(me, m) return " accepts " end },\n"                                \
    "  on_message = { M = function(me, m) me.vc[m.from] = me.vc[m.from] + 1\n"                     \
    "    me:indicate(\"DELIVER\", { value = m.value }) end } }\n"                                  \
    "return scenario { nodes = 3, run = b {}, duration = \"1s\", faults = {\n"                     \
    "  at(\"1ms\", request(0, \"BROADCAST\", { value = 1 })),\n"                                   \
    "  at(\"2ms\", request(1, \"BROADCAST\", { value = 2 })),\n"                                   \
    "  at(\"3ms\", request(0, \"BROADCAST\", { value = 3 })) } }"

/* The search forgets the order of operations of different nodes, the simple search does not. */
/* Node 1 copies what is written at node 0. */
#define REGISTER(on_write, on_done)                                                                \
    "local copied = algorithm { name = 'copied', provides = 'register',\n"                         \
    "  promises = { 'atomic_register' },\n"                                                        \
    "  requests = { READ = {}, WRITE = { value = 0 }, CAS = { from = 0, to = 0 } },\n"             \
    "  indications = { READ_OK = { value = 0 }, WRITE_OK = {}, CAS_OK = {}, CAS_FAILED = {} },\n"  \
    "  messages = { SET = { '{value}', value = 0 }, DONE = 'done' }, state = { value = 0 },\n"     \
    "  on_request = { CAS = function(me) end,\n"                                                   \
    "    READ = function(me) me:indicate('READ_OK', { value = me.value }) end,\n"                  \
    "    WRITE = function(me, m) me:send(1, 'SET', { value = m.value }) " on_write " end },\n"     \
    "  on_message = { DONE = function(me) " on_done " end,\n"                                      \
    "    SET = function(me, m) me.value = m.value me:send(0, 'DONE') end } }\n"                    \
    "return scenario { nodes = 2, run = copied {}, duration = '1s', faults = {\n"                  \
    "  at(0, request(0, 'WRITE', { value = 5 }), request(1, 'READ')),\n"                           \
    "  at('1ms', request(1, 'READ')) } }"

Test (judge, remembers_all_operations_that_a_property_of_dasim_reads) {
    expect_the_same(REGISTER("me:indicate('WRITE_OK')", ""), NULL, "atomic_register", false);
    expect_the_same(REGISTER("", "me:indicate('WRITE_OK')"), NULL, NULL, false);
}

/* A search does not know which request led to an answer. */
Test (judge, does_not_decide_what_depends_on_the_pairing_of_answers) {
    scenario *s = load_text(
        "local a = algorithm { name = 'a', promises = { 'atomic_register' },\n"
        "requests = { CAS = { from = 0, to = 0 } }, indications = { CAS_OK = {} }, on_request = {\n"
        "CAS = function(me, m) if m.from == 0 then me:indicate('CAS_OK') end end } }\n"
        "return scenario { nodes = 1, run = a {}, duration = '1s', faults = {\n"
        "at('1ms', request(0, 'CAS', { from = 5 })), at('2ms', request(0, 'CAS')) } }",
        1);
    exploration x = {.options.times.is_free = true};
    cr_assert(explore_prepare(&x, s, NULL) && explore_run(&x, NULL));
    cr_expect_null(explore_violated(&x));
    const char *reason;
    cr_expect_eq(judge_property(x.options.judge, 0, &reason), &atomic_register);
    cr_expect_not_null(reason);
    explore_clear(&x);
    scenario_free(s);
}

Test (judge, needs_only_the_order_at_each_node) {
    expect_the_same(BROADCAST("m.vc <= me.vc", "\"causal_order\", \"reliable_delivery\""), NULL,
                    NULL, false);
    expect_the_same(BROADCAST("m.vc[m.from] == me.vc[m.from]", "\"causal_order\""), NULL,
                    "causal_order", false);
    expect_the_same(BROADCAST("m.vc[m.from] == me.vc[m.from]", "\"fifo_order\""), NULL, NULL,
                    false);
    expect_the_same(BROADCAST("true", "\"fifo_order\""), NULL, "fifo_order", false);
    expect_the_same(BROADCAST("m.vc <= me.vc", "\"total_order\""), NULL, "total_order", false);
    expect_the_same(BROADCAST("m.value < 3", "\"reliable_delivery\""), NULL, "reliable_delivery",
                    false);
}

/* The first handler sends the news to both others, and nobody repeats them. */
Test (judge, lets_a_node_crash_between_two_messages_of_a_handler) {
    scenario *s =
        load_text("local news = algorithm { name = \"news\", provides = \"broadcast\",\n"
                  "  requests = { TELL = {} }, indications = { HEAR = {} },\n"
                  "  messages = { NEWS = \"\" }, state = { knows = false },\n"
                  "  on_request = { TELL = function(me) me:broadcast(\"NEWS\") end },\n"
                  "  on_message = { NEWS = function(me) me.knows = true end } }\n"
                  "property(\"all_or_none\", \"both hear it, or none\", function(run)\n"
                  "  if run.nodes[1].knows ~= run.nodes[2].knows then return \"one\" end end)\n"
                  "return scenario { nodes = 3, run = news {}, duration = \"1s\",\n"
                  "  faults = { at(0, request(0, \"TELL\")) } }",
                  1);
    exploration x = {.options.times.is_free = true};
    GString *text = g_string_new(NULL);
    cr_assert(explore_faults(&x, "crash 1 of 0", NULL));
    cr_assert(explore_prepare(&x, s, NULL) && explore_run(&x, NULL));
    cr_assert_eq(x.result.end, SEARCH_JUDGED);
    explore_append_steps(&x, "", false, text);
    cr_expect_str_eq(text->str,
                     "  1  the client of node 0 requests TELL, and node 0 crashes after it "
                     "has sent 1 message\n"
                     "  2  node 1 receives NEWS from node 0\n");
    g_string_free(text, TRUE);
    explore_clear(&x);
    scenario_free(s);
}

/* In the eager broadcast, a node can deliver, and crash before it sends the message on. Cachin,
 * Guerraoui and Rodrigues, 2011, algorithm 3.3. */
#define EAGER(first, second)                                                                       \
    "local eager = algorithm { name = \"eager\", provides = \"broadcast\",\n"                      \
    "  promises = { \"uniform_delivery\" }, state = { knows = false },\n"                          \
    "  requests = { BROADCAST = { value = 0 } }, indications = { DELIVER = { value = 0 } },\n"     \
    "  messages = { DATA = { \"{value}\", value = 0 } },\n"                                        \
    "  on_request = { BROADCAST = function(me, m) me:send(all(), \"DATA\", m) end },\n"            \
    "  on_message = { DATA = function(me, m) if me.knows then return end me.knows = true\n"        \
    "    " first " " second " end } }\n"                                                           \
    "return scenario { nodes = 3, run = eager {}, duration = \"1s\",\n"                            \
    "  faults = { at(0, request(0, \"BROADCAST\", { value = 1 })) } }"
#define DELIVER "me:indicate(\"DELIVER\", { value = m.value })"
#define SEND_ON "me:broadcast(\"DATA\", { value = m.value })"

/* The node answers before or after it has stored the answer. */
#define VOTE(first, second)                                                                        \
    "local vote = algorithm { name = \"vote\", provides = \"commit\", state = { got = false },\n"  \
    "  stable = { voted = false }, requests = { ASK = {} }, messages = { ASK = {}, YES = {} },\n"  \
    "  on_request = { ASK = function(me) me:send(1, \"ASK\") end },\n"                             \
    "  on_message = { ASK = function(me) " first " " second " end,\n"                              \
    "    YES = function(me) me.got = true end } }\n"                                               \
    "property(\"stored\", \"an answer is stored\", function(run)\n"                                \
    "  if run.nodes[0].got and not run.nodes[1].voted then return \"lost\" end end)\n"             \
    "return scenario { nodes = 2, run = vote {}, duration = \"1s\",\n"                             \
    "  faults = { at(0, request(0, \"ASK\")) } }"

Test (judge, lets_a_node_crash_after_its_last_message_and_before_it_stores) {
    expect_the_same(VOTE("me:send(0, \"YES\")", "me.voted = true"), "crash 1", "stored", false);
    expect_the_same(VOTE("me.voted = true", "me:send(0, \"YES\")"), "crash 1", NULL, false);
}

Test (judge, lets_a_node_crash_after_it_has_delivered_and_before_it_sends) {
    expect_the_same(EAGER(DELIVER, SEND_ON), "crash 1", NULL, false);
    expect_the_same(EAGER(DELIVER, SEND_ON), "crash 2", "uniform_delivery", false);
    expect_the_same(EAGER(SEND_ON, DELIVER), "crash 2", NULL, false);
}

/* One client holds the lock after the record, and none at the end of a run. */
#define NOBODY_HOLDS                                                                               \
    "property(\"own\", \"nobody holds\", function(run)\n"                                          \
    "  for i, node in pairs(run.nodes) do\n"                                                       \
    "    if node.phase[0] == \"holding\" then return \"\" .. i, run.history[1] end end end,\n"     \
    "  { at = { received = \"GRANT\" } })\n"                                                       \
    "return scenario { nodes = 2, run = mutex.coordinator {},\n"                                   \
    "  workload = lock_clients { entries = 1 } }"

/* With the option `at`, the function sees the nodes as they are at the record. */
Test (judge, checks_a_property_at_its_records) {
    static const struct {
        const char *text;
        guint steps; /* after the two that start the nodes; 0: it holds */
    } cases[] = {
        {DECIDE_AT("if run.nodes[1].done then return \"done\" end",
                   ", { at = { received = \"SAY\" } }"),
         2},
        {DECIDE_AT("if run.nodes[1].done then return \"done\" end",
                   ", { at = { received = \"SAY\", from = 1 } }"),
         2},
        {DECIDE_AT("if not run.nodes[run.DECIDE[#run.DECIDE].node].done then return \"\" end",
                   ", { at = \"DECIDE\" }"),
         0},
        {DECIDE_AT("if #run.PROPOSE == 1 and run.nodes[run.PROPOSE[1].node].done then\n"
                   "  return \"too early\" end",
                   ", { at = \"PROPOSE\" }"),
         0},
        {NOBODY_HOLDS, 0},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        scenario *s = load_text(cases[i].text, 1);
        exploration x = {.options.times.is_free = true};
        cr_assert(explore_prepare(&x, s, NULL) && explore_run(&x, NULL));
        cr_expect_null(scenario_callback_error(s));
        cr_expect_eq(x.result.end, cases[i].steps ? SEARCH_JUDGED : SEARCH_COMPLETE, "%zu", i);
        cr_expect_eq(x.result.steps ? x.result.steps->len - 2 : 0, cases[i].steps, "%zu", i);
        explore_clear(&x);
        scenario_free(s);
    }
}

Test (judge, says_that_it_cannot_call_a_property_at_a_loss) {
    scenario *s = load_text(DECIDE_AT("", ", { at = \"lost\" }"), 1);
    exploration x = {.options.times.is_free = true};
    bool is_left_out = false;
    cr_assert(explore_prepare(&x, s, NULL) && explore_run(&x, NULL));
    for (uint32_t i = 0; i < judge_count(x.options.judge); i++) {
        const char *reason;
        is_left_out |=
            g_str_equal(judge_property(x.options.judge, i, &reason)->name, "own") && reason;
    }
    cr_expect(is_left_out);
    explore_clear(&x);
    scenario_free(s);
}

/* A node hears of a value once, and each node also has a timer that repeats, as every heartbeat. */
static const char *violated_with_timers(const char *list)
{
    static char name[32];
    scenario *s =
        load_text("local c = algorithm { name = \"t\", provides = \"consensus\",\n"
                  "  promises = { \"termination\" }, requests = { PROPOSE = { value = 0 } },\n"
                  "  indications = { DECIDE = { value = 0 } },\n"
                  "  messages = { D = { \"{value}\", value = 0 } }, state = {},\n"
                  "  on_boot = function(me) me:arm(\"beat\", \"10ms\") end,\n"
                  "  on_timer = { beat = function(me) me:arm(\"beat\", \"10ms\") end },\n"
                  "  on_request = { PROPOSE = function(me, m) me:indicate(\"DECIDE\", m)\n"
                  "    me:broadcast(\"D\", { value = m.value }) end },\n"
                  "  on_message = { D = function(me, m) me:indicate(\"DECIDE\", m) end } }\n"
                  "return scenario { nodes = 2, run = c {}, duration = \"1s\",\n"
                  "  faults = { at(\"1ms\", request(0, \"PROPOSE\", { value = 1 })) } }",
                  1);
    exploration x = {0};
    cr_assert(list == NULL || explore_faults(&x, list, NULL));
    cr_assert(explore_prepare(&x, s, NULL) && explore_run(&x, NULL));
    cr_expect_eq(explore_verdict_of(&x), list ? EXPLORE_VIOLATED : EXPLORE_HOLDS);
    char *run = list ? counterexample_text(&x, s, 0, 1) : NULL;
    cr_expect_eq(run != NULL, list != NULL, "timers that repeat need no place in it");
    g_free(run);
    const char *violated = explore_violated(&x);
    g_strlcpy(name, violated ? violated : "", sizeof name);
    explore_clear(&x);
    scenario_free(s);
    return name;
}

Test (judge, knows_what_never_becomes_true_in_runs_without_end) {
    cr_expect_str_eq(violated_with_timers(NULL), "");
    cr_expect_str_eq(violated_with_timers("loss 1"), "termination");
    cr_expect_str_eq(violated_with_timers("crash 1 of 0"), "termination"); /* before it sends */
}

/* --------------------------------------------------------------------------- what it cannot do */

static void expect_unchecked(const char *text, const char *expected)
{
    scenario *s = load_text(text, 1);
    exploration x = {.options.times.is_free = true};
    cr_assert(explore_prepare(&x, s, NULL) && explore_run(&x, NULL));
    const char *reason = NULL;
    cr_expect_eq(x.result.end, SEARCH_COMPLETE);
    cr_assert_eq(judge_count(x.options.judge), 2, "own and nodes_agree");
    judge_property(x.options.judge, 1, &reason);
    cr_expect_str_eq(reason ? reason : "", expected);
    cr_expect_null(scenario_callback_error(s));
    explore_clear(&x);
    scenario_free(s);
}

Test (judge, names_the_line_that_reads_a_time) {
    expect_unchecked(DECIDE("local e = run.DECIDE[1]\n"
                            "if e and e.at > 5 * ms then return \"late\" end"),
                     "line 11 reads the time of an operation, which a search through all runs does "
                     "not know");
    expect_unchecked(DECIDE(
                         "if #run.history > 0 and run.history[1].record > 7 then return \"\" end"),
                     "line 10 reads the number of a record, which a search through all runs does "
                     "not know");
}
