/* A search must say the same as the runs of the scenario: each of these was once left out of it. */
#include "explore/confirm.h"

#include "../scenario_text.h"

/* Compares the result with runs. The file of the scenario exists only meanwhile. */
static void confirm(exploration *x, const char *text)
{
    catalogue *modules = modules_of_build();
    cr_assert(g_file_set_contents(x->scenario->file, text, -1, NULL));
    g_free(explore_confirm(x, modules));
    g_unlink(x->scenario->file);
    catalogue_free(modules);
}

/* `list`: as for --faults, or NULL. Returns the error in one line, or NULL; then `end` is that of
 * the search. */
static char *explored(const char *text, const char *list, search_end *end)
{
    scenario *s = load_text(text, 1);
    exploration x = {0};
    GError *error = NULL;
    char *reason = NULL;
    cr_assert(list == NULL || explore_faults(&x, list, NULL));
    if (explore_prepare(&x, s, &error) && explore_run(&x, &error)) {
        *end = x.result.end;
        confirm(&x, text);
        cr_expect_str_eq(x.doubt, "", "%s\n%s", x.doubt, text);
    } else {
        reason = g_strdup(strstr(error->message, "explored: ") + strlen("explored: "));
        g_error_free(error);
    }
    explore_clear(&x);
    scenario_free(s);
    return reason;
}

static void expect_end_with(const char *list, const char *text, search_end expected)
{
    search_end end = SEARCH_PROBLEM;
    char *reason = explored(text, list, &end);
    cr_expect_eq(end, expected, "%d, %s\n%s", end, reason, text);
    g_free(reason);
}

static void expect_end(const char *text, search_end expected)
{
    expect_end_with(NULL, text, expected);
}

#define LOCK(run, links)                                                                           \
    "return scenario { nodes = 3, run = mutex." run ", links = { " links " },\n"                   \
    "workload = lock_clients { think = uniform(0, \"4ms\"), hold = \"1ms\", entries = 1 } }"

Test (agreement, messages_overtake_each_other_if_they_do_so_in_runs) {
    expect_end(LOCK("maekawa {}", "latency = uniform(0, \"5ms\")"), SEARCH_WAITS);
    expect_end(LOCK("maekawa {}", "latency = uniform(0, \"5ms\"), fifo = true"), SEARCH_COMPLETE);
    expect_end(LOCK("maekawa {}", "latency = \"5ms\""), SEARCH_COMPLETE);
}

Test (agreement, a_link_can_lose_all_messages) {
    expect_end(LOCK("coordinator {}", "latency = \"1ms\", link(0, 2, { loss = \"100%\" })"),
               SEARCH_WAITS);
    expect_end(LOCK("coordinator {}", "latency = \"1ms\", link(1, 2, { loss = \"100%\" })"),
               SEARCH_COMPLETE);
}

#define PING(links)                                                                                \
    "return scenario { nodes = 2, duration = \"1s\", links = { latency = \"2ms\"" links " },\n"    \
    "run = algorithm { name = \"ping\", messages = { PING = \"?\", PONG = \"!\" },\n"              \
    "  state = { ok = false }, on_boot = function(me)\n"                                           \
    "    if me.id == 0 then me:send(1, \"PING\") me:arm(\"late\", \"10ms\") end end,\n"            \
    "  on_message = { PING = function(me) me:send(0, \"PONG\") end,\n"                             \
    "    PONG = function(me) me.ok = true end },\n"                                                \
    "  on_timer = { late = function(me) me:check(me.ok, \"in time\") end } } {} }"

Test (agreement, a_message_that_is_held_back_is_late) {
    expect_end(PING(""), SEARCH_COMPLETE);
    expect_end(PING(", reorder = { probability = \"10%\", by = \"8ms\" }"), SEARCH_FAILED);
    expect_end(PING(", base = exponential(\"1ms\")"), SEARCH_FAILED);
}

/* Node 2 leads from the start, so nobody needs an election. */
#define ELECTION(timeout)                                                                          \
    "return scenario { nodes = 3, duration = \"1s\", links = { latency = \"3ms\" },\n"             \
    "run = election.bully { timeout = \"" timeout "\" }, expect = { one_leader_per_term = "        \
    "\"holds\" }, faults = { at(\"1ms\", elect(1)) } }"

Test (agreement, the_elections_of_a_scenario_take_place) {
    expect_end(ELECTION("7ms"), SEARCH_COMPLETE);
    expect_end(ELECTION("2ms"), SEARCH_TWO_LEADERS);
}

/* Node 0 knocks after 7 ms, so the message arrives at 9 ms. */
#define DOOR                                                                                       \
    "return scenario { nodes = 2, duration = \"1s\", links = { latency = \"2ms\" },\n"             \
    "run = algorithm { name = \"door\", messages = { KNOCK = \"knock\" }, state = {},\n"           \
    "  on_boot = function(me) if me.id == 0 then me:arm(\"go\", \"7ms\") end end,\n"               \
    "  on_timer = { go = function(me) me:send(1, \"KNOCK\") end },\n"                              \
    "  on_message = { KNOCK = function(me) local t = me:clock()\n"                                 \
    "    me:check(t - math.floor(t / (10 * ms)) * 10 * ms < 8 * ms, \"it is open\")\n"             \
    "  end } } {} }"

/* Each node may hold the lock in its own time slots: 0, 10, 20 ms, and 5, 15, 25 ms. */
#define SLOTS                                                                                      \
    "return scenario { nodes = 2, run = algorithm { name = \"slots\", provides = \"mutex\",\n"     \
    "  state = {}, on_request = { RELEASE = function(me) end, ACQUIRE = function(me)\n"            \
    "    local start, now = me.id * 5 * ms, me:clock()\n"                                          \
    "    local rounds = math.ceil((now - start) / (10 * ms))\n"                                    \
    "    me:arm(\"slot\", start + rounds * 10 * ms - now) end },\n"                                \
    "  on_timer = { slot = function(me) me:indicate(\"GRANTED\") end } } {},\n"                    \
    "workload = lock_clients { think = uniform(0, \"3ms\"), hold = \"3ms\", entries = 2 } }"

Test (agreement, nothing_is_said_of_algorithms_that_use_the_time_of_day) {
    static const char *const texts[] = {DOOR, SLOTS};
    for (size_t i = 0; i < G_N_ELEMENTS(texts); i++) {
        search_end end = SEARCH_PROBLEM;
        char *reason = explored(texts[i], NULL, &end);
        cr_expect_str_eq(reason, "what a node does depends on the time since the start of the run");
        g_free(reason);
    }
}

/* The earlier request wins. Node 1 is first, and has stored its time when that of node 0 comes. */
#define TIMESTAMPS                                                                                 \
    "local function ask(me, m)\n"                                                                  \
    "  if me.wants and (me.at < m.at or me.at == m.at and me.id < m.from) then me.later = true\n"  \
    "  else me:send(m.from, \"OK\") end end\n"                                                     \
    "return scenario { nodes = 2, links = { latency = \"1ms\" }, preempt = false,\n"               \
    "run = algorithm { name = \"ts\", provides = \"mutex\", promises = { \"mutual_exclusion\" "    \
    "},\n"                                                                                         \
    "  messages = { ASK = { \"{at}\", at = 0 * ms }, OK = \"ok\" },\n"                             \
    "  state = { wants = false, at = 0 * ms, later = false }, on_request = {\n"                    \
    "    ACQUIRE = function(me) me.wants = true me.at = me:clock()\n"                              \
    "      me:send(1 - me.id, \"ASK\", { at = me.at }) end,\n"                                     \
    "    RELEASE = function(me) me.wants = false\n"                                                \
    "      if me.later then me.later = false me:send(1 - me.id, \"OK\") end end },\n"              \
    "  on_message = { ASK = ask, OK = function(me) me:indicate(\"GRANTED\") end } } {},\n"         \
    "processes = {\n"                                                                              \
    "  process(1, function(p) p:lock(0) p:sleep(\"1ms\") p:unlock(0) end),\n"                      \
    "  process(0, function(p) p:sleep(\"1ms\") p:lock(0) p:sleep(\"1ms\") p:unlock(0) end) } }"

Test (agreement, times_in_messages_are_compared_with_those_of_nodes) {
    expect_end(TIMESTAMPS, SEARCH_COMPLETE);
}

#define RESTART(run)                                                                               \
    "return scenario { nodes = 3, run = mutex." run ",\n"                                          \
    "links = { latency = uniform(\"1ms\", \"2ms\") },\n"                                           \
    "workload = lock_clients { think = 0, hold = \"1ms\", entries = 1 } }"

/* The client of a node that returns begins its entry again. */
Test (agreement, clients_return_after_a_crash) {
    expect_end_with("restart 1",
                    RESTART("coordinator { request_timeout = \"10ms\", lease = \"20ms\" }"),
                    SEARCH_OVERLAP);
    expect_end_with("restart 1 of 1 2",
                    RESTART("coordinator { request_timeout = \"10ms\", lease = \"20ms\" }"),
                    SEARCH_COMPLETE);
}

/* Both nodes ask, refuse, and ask again. */
#define POLITE                                                                                     \
    "return scenario { nodes = 2, workload = lock_clients { entries = 1 }, run = algorithm {\n"    \
    "  name = \"polite\", provides = \"mutex\", promises = { \"every_request_granted\" },\n"       \
    "  messages = { ASK = \"ask\", OK = \"ok\", NO = \"no\" }, state = { wants = false },\n"       \
    "  on_request = { RELEASE = function(me) me.wants = false end,\n"                              \
    "    ACQUIRE = function(me) me.wants = true me:send(1 - me.id, \"ASK\") end },\n"              \
    "  on_message = { NO = function(me, m) me:send(m.from, \"ASK\") end,\n"                        \
    "    OK = function(me) me:indicate(\"GRANTED\") end,\n"                                        \
    "    ASK = function(me, m) me:send(m.from, me.wants and \"NO\" or \"OK\") end } } {} }"

static void expect_end_of_kill(const char *victim, const char *killer, search_end expected)
{
    char *text = g_strdup_printf(
        "return scenario { nodes = 1, run = channel.shared_memory {}, processes = {\n"
        "process(0, { name = 'a' }, function(p) %s end),\nprocess(0, function(p) %s end) } }",
        victim, killer);
    expect_end(text, expected);
    g_free(text);
}

Test (agreement, a_kill_comes_at_any_moment) {
#define USES(options) "local m = p:mutex('m', { " options " }) p:lock(m) p:unlock(m)"
    expect_end_of_kill(USES(""), "p:kill('a') " USES(""), SEARCH_STOPS);
    expect_end_of_kill(USES("robust = true"), "p:kill('a') " USES("robust = true"),
                       SEARCH_COMPLETE);
    expect_end_of_kill("p:wait(p:semaphore('s', 0))", "assert(p:kill('a')) assert(not p:kill('a'))",
                       SEARCH_COMPLETE);
    expect_end_of_kill("", "assert(p:kill('a'))", SEARCH_RAISES);
    expect_end_of_kill("", "assert(not p:kill('a'))", SEARCH_RAISES);
}

/* The process `a` and its killer are on node 1, and another client is on node 0. */
#define KILLS(victim, killer)                                                                      \
    "return scenario { nodes = 2, resources = 2, run = mutex.coordinator {}, processes = {\n"      \
    "process(1, { name = 'a' }, function(p) " victim " end),\n"                                    \
    "process(1, function(p) " killer " end), process(0, function(p) " ENTERS " end) } }"
#define ENTERS "p:lock(0) p:unlock(0) "

Test (agreement, a_killed_process_keeps_its_resource_but_leaves_the_queue) {
    expect_end(KILLS(ENTERS, "p:kill('a')"), SEARCH_STOPS);
    expect_end(KILLS(ENTERS, "p:lock(0) p:kill('a') p:unlock(0) " ENTERS), SEARCH_COMPLETE);
    expect_end(KILLS("p:lock(1) p:unlock(1)", "p:kill('a') " ENTERS), SEARCH_COMPLETE);
}

Test (agreement, a_grant_for_a_killed_process_is_returned) {
    expect_end("return scenario { nodes = 2, resources = 2, run = { mutex.coordinator {}, "
               "channel.mailbox {} }, processes = {\n"
               "process(1, { name = 'a' }, function(p) p:receive() " ENTERS "end),\n"
               "process(1, function(p) p:receive() p:kill('a') p:send('c', 'done') end),\n"
               "process(0, { name = 'c' }, function(p) p:lock(0) p:send('a', 'go') "
               "p:send('p2', 'go') p:receive() p:unlock(0) " ENTERS "end) } }",
               SEARCH_COMPLETE);
}

Test (agreement, a_run_that_never_ends_needs_no_scenario) {
    expect_end(POLITE, SEARCH_STARVES);
}

/* ------------------------------------------------------------------------- mistakes of a search */

static const char unordered[] = LOCK("maekawa {}", "latency = uniform(0, \"5ms\")");

Test (agreement, a_search_that_leaves_out_runs_proves_nothing) {
    scenario *s = load_text(unordered, 1);
    exploration x = {0};
    cr_assert(explore_prepare(&x, s, NULL));
    x.options.fifo = true; /* a mistake: the links have no order */
    cr_assert(explore_run(&x, NULL));
    cr_assert_eq(x.result.end, SEARCH_COMPLETE);
    cr_expect_eq(explore_verdict_of(&x), EXPLORE_HOLDS);
    confirm(&x, unordered);
    cr_expect_eq(explore_verdict_of(&x), EXPLORE_UNKNOWN);
    cr_expect(strstr(x.doubt, "` violates every_request_granted, which"), "%s", x.doubt);
    explore_clear(&x);
    scenario_free(s);
}

Test (agreement, a_violation_that_no_run_repeats_is_none) {
    scenario *s = load_text(unordered, 1);
    exploration x = {0};
    cr_assert(explore_prepare(&x, s, NULL) && explore_run(&x, NULL));
    cr_assert_eq(x.result.end, SEARCH_WAITS);
    x.result.end = SEARCH_OVERLAP; /* a mistake: no two clients hold the lock in this run */
    cr_expect_eq(explore_verdict_of(&x), EXPLORE_VIOLATED);
    confirm(&x, unordered);
    cr_expect_eq(explore_verdict_of(&x), EXPLORE_UNKNOWN);
    cr_expect_str_eq(x.doubt, "none of the runs that were tried repeats this violation");
    explore_clear(&x);
    scenario_free(s);
}

#define LEASE(condition)                                                                           \
    "return scenario { nodes = 2, duration = '1s', links = { latency = '1ms' },\n"                 \
    "run = algorithm { name = 'lease', messages = { M = 'm' }, state = { since = 0 * ms },\n"      \
    "  on_boot = function(me) me:broadcast('M') end,\n"                                            \
    "  on_message = { M = function(me) me:check(" condition ") end } } {} }"

/* The clocks of a search are much later than those of a run. */
Test (agreement, nothing_is_said_of_algorithms_that_compare_their_clock_with_a_fixed_time) {
    search_end end = SEARCH_PROBLEM;
    char *reason = explored(LEASE("me:clock() - me.since > 5 * ms"), NULL, &end);
    cr_assert_not_null(reason);
    cr_expect(g_str_has_prefix(reason, "a node compares its clock with 5.00 ms after the start"));
    g_free(reason);
    expect_end(LEASE("me.since == 0 * ms or me:clock() - me.since > 5 * ms"), SEARCH_COMPLETE);
}

/* Node 0 leads in terms 1 and 2. Only then does node 1 claim a term. */
#define STALE(term)                                                                                \
    "return scenario { nodes = 2, duration = '1s', expect = { one_leader_per_term = 'holds' },\n"  \
    "run = algorithm { name = 'stale', provides = 'election', messages = { M = 'm' },\n"           \
    "  on_request = { ELECT = function(me) me:send(1, 'M')\n"                                      \
    "    for t = 1, 2 do me:indicate('LEADER', { leader = 0, term = t }) end end },\n"             \
    "  on_message = { M = function(me) me:indicate('LEADER', { leader = 1, term = " term           \
    " }) end "                                                                                     \
    "} } {},\n"                                                                                    \
    "faults = { at('1ms', elect(0)) } }"

Test (agreement, an_earlier_term_of_a_leader_is_not_forgotten) {
    expect_end(STALE("1"), SEARCH_TWO_LEADERS);
    expect_end(STALE("3"), SEARCH_COMPLETE);
}

Test (agreement, a_property_sees_the_defaults_of_a_node_that_boots) {
    expect_end("property('money', 'm', function(run) for _, n in pairs(run.nodes) do\n"
               "  if n.up and n.money ~= 100 then return 'zero' end end end, { at = 'boot' })\n"
               "return scenario { nodes = 2, duration = '1s', run = algorithm { name = 'a',\n"
               "  state = { money = 100 }, messages = { M = 'm' },\n"
               "  on_boot = function(me) me:broadcast('M') end,\n"
               "  on_message = { M = function() end } } {} }",
               SEARCH_COMPLETE);
}
