/* Mistakes that show only during a run: in functions that watch it, and with `nobody`. */
#include "test_run.h"

#include <criterion/criterion.h>
#include <string.h>

/* `explanation`: a part of it; NULL: the run ends normally. */
static void expect_end(const char *text, const char *explanation)
{
    outcome o = perform(text, 1, NULL);
    const char *found = o.result->explanation;
    cr_expect(explanation ? found && strstr(found, explanation) : o.result->status == RUN_DONE,
              "%s: %s", text, found ? found : "no explanation");
    outcome_clear(&o);
}

/* The process uses the table t, and the variable n through a function in t. */
#define SHARING(body, rest)                                                                        \
    "local n, own = 0, {} local t = { count = 0, inner = {}, get = function() return n end }\n"    \
    "local alias, tools = t.inner, { add = function() t.inner.n = 1 end } t.inner.outer = t\n"     \
    "local function watch() " body " end\n" rest
#define PROCESS(more)                                                                              \
    "return scenario { nodes = 1, run = mutex.coordinator {}, " more " processes = { "             \
    "process(0, function(p) p:lock(0) t.count = t.get() + 1 p:unlock(0) end) } }"
#define DURING_RUN "property('x', 'y', watch, { at = 'GRANTED' })\n" PROCESS("")

Test (watching, a_function_cannot_change_a_table_that_a_process_uses) {
    expect_end(SHARING("t.count = t.count + 1", DURING_RUN), ":4: this function has changed t,");
    expect_end(SHARING("table.insert(alias, 1)", DURING_RUN), "has changed ");
    expect_end(SHARING("setmetatable(t, {})", DURING_RUN), "has changed t,");
    expect_end(SHARING("tools.add()", DURING_RUN), "has changed ");
    expect_end(SHARING("t.count = 7", PROCESS("reach = { seen = watch },")), "has changed t,");
}

Test (watching, it_can_read_such_a_table_and_change_its_own) {
    expect_end(SHARING("own[#own + 1] = t.count", DURING_RUN), NULL);
    expect_end(SHARING("t.count = 7", "property('x', 'y', watch)\n" PROCESS("")), NULL);
}

Test (watching, a_field_named_up_is_not_hidden) {
    expect_end("local a = algorithm { name = 'a', state = { up = false } }\n"
               "property('x', 'y', function(run) local _ = run.nodes[0].up end)\n"
               "return scenario { nodes = 1, run = a {}, duration = '1s' }",
               "`up` is ambiguous");
}

Test (watching, nobody_is_not_shown_as_a_number) {
    expect_end("local a = algorithm { name = 'a', provides = 'failure_detector', "
               "on_boot = function(me) me:indicate('SUSPECT', { peer = nobody }) end }\n"
               "return scenario { nodes = 2, run = a {}, duration = '1s' }",
               ":1: it sent SUSPECT for nobody, but the nodes are 0 to 1");
}

Test (watching, a_property_sees_the_whole_duration_although_an_election_has_settled) {
    outcome o = perform(
        "property('x', 'y', function() end) "
        "local a = algorithm { name = 'a', provides = 'election', on_request = { ELECT = "
        "function() end }, "
        "on_boot = function(me) me:indicate('LEADER', { leader = 0 }) me:arm('t', '1ms') end, "
        "on_timer = { t = function(me) me:arm('t', '1ms') end } } "
        "local above = algorithm { name = 'above', provides = 'other', uses = { 'election' }, "
        "on_indication = { LEADER = function() end } } "
        "return scenario { nodes = 1, run = above { election = a {} }, "
        "duration = '1s', settle = '100ms', "
        "preempt = false, processes = { process(0, function(p) end) } }",
        1, &(run_options){.restore_after = 500});
    cr_expect_eq(o.result->epilogue.at, 100000000);
    cr_expect_eq(o.result->ended_at, 1100000000);
    outcome_clear(&o);
}

/* The only process has ended before the first message arrives. */
Test (watching, faults_still_hit_a_request_that_a_process_has_left) {
    static const char *const causes[] = {"at('500us', crash(1))", "when('NEWS', cut(2, 0))",
                                         "at('500us', set_links { loss = '99.99%' })"};
    for (size_t i = 0; i < G_N_ELEMENTS(causes); i++) {
        char *text = g_strdup_printf(
            "local function pass(me) me:send((me.id + 1) %% 3, 'NEWS') end\n"
            "local a = algorithm { name = 'a', provides = 'news', messages = { NEWS = 'news' },\n"
            "  requests = { TELL = {} }, indications = { BACK = {} },\n"
            "  answers = { TELL = 'BACK' },\n"
            "  on_request = { TELL = pass }, on_message = { NEWS = function(me)\n"
            "    if me.id == 0 then me:indicate('BACK') else pass(me) end end } }\n"
            "property('returns', 'it returns', function(run)\n"
            "  if #run.BACK == 0 then return 'lost' end end)\n"
            "return scenario { nodes = 3, preempt = false, run = a {}, faults = { %s },\n"
            "  processes = { process(0, function(p)\n"
            "    p:ask('TELL', {}, { timeout = '1us' }) end) } }",
            causes[i]);
        outcome o = perform(text, 1, NULL);
        cr_expect_eq(verdict_of(&o, "returns")->finding.verdict, VERDICT_VIOLATED, "%s", causes[i]);
        outcome_clear(&o);
        g_free(text);
    }
}

Test (watching, a_limit_that_only_a_measure_reaches_does_not_change_the_exit_status) {
    outcome o =
        perform("measure('m', 'x', function() error('it sees only a part of the run') end) "
                "local function tick(me) me:arm('t', '1ms') end "
                "local a = algorithm { name = 'a', on_boot = tick, on_timer = { t = tick } } "
                "return scenario { nodes = 1, run = a {}, duration = '1s', events = 100, "
                "processes = { process(0, function(p) end) } }",
                1, NULL);
    cr_expect_eq(o.result->exit_status, 0);
    cr_expect(g_str_has_prefix(o.result->measure_remark, "has no value"));
    outcome_clear(&o);
}

Test (watching, a_measure_has_no_value_if_a_property_reaches_the_same_limit) {
    outcome o =
        perform("measure('m', 'x', function() return 1 end) property('p', 'x', function() end) "
                "local function tick(me) me:arm('t', '1ms') end "
                "local a = algorithm { name = 'a', on_boot = tick, on_timer = { t = tick } } "
                "return scenario { nodes = 1, run = a {}, duration = '1s', events = 100, "
                "processes = { process(0, function(p) end) } }",
                1, NULL);
    cr_expect_eq(o.result->exit_status, 3);
    cr_expect(o.result->has_cut_measures);
    cr_expect(g_str_has_prefix(o.result->measure_remark, "has no value"));
    outcome_clear(&o);
}

/* The server forgets to answer, unless `answers` is set. */
static verdict verdict_of_silent_server(const char *watcher)
{
    g_autofree char *text = g_strdup_printf(
        "local answers, seen, box = false, 0, {} %s\n"
        "return scenario { nodes = 2, run = channel.mailbox {}, events = 20000, processes = {\n"
        "  process(0, function(p) p:serve() while true do p:receive({ timeout = '1s' })\n"
        "    if answers or box.answers or _answers or math.answers then\n"
        "      p:send(1, 'yes') return end end end),\n"
        "  process(1, function(p) p:send(0, 'hello') p:receive() end) } }",
        watcher);
    outcome o = perform(text, 1, NULL);
    verdict found = verdict_of(&o, "every_process_ends")->finding.verdict;
    outcome_clear(&o);
    return found;
}

#define AT_RECORD_5000(body)                                                                       \
    "_answers = false on('any', function() seen = seen + 1 if seen == 5000 then " body " end end)"

Test (watching, a_function_for_on_hides_an_endless_loop_only_if_it_can_end_the_loop) {
    cr_expect_eq(verdict_of_silent_server(AT_RECORD_5000("")), VERDICT_VIOLATED);
    cr_expect_eq(verdict_of_silent_server(AT_RECORD_5000("answers = true")), VERDICT_HOLDS);
    cr_expect_eq(verdict_of_silent_server(AT_RECORD_5000("box.answers = true")), VERDICT_HOLDS);
    cr_expect_eq(verdict_of_silent_server(AT_RECORD_5000("_answers = true")), VERDICT_HOLDS);
    cr_expect_eq(verdict_of_silent_server(AT_RECORD_5000("_G._answers = true")), VERDICT_HOLDS);
    cr_expect_eq(verdict_of_silent_server(AT_RECORD_5000("math.answers = true")), VERDICT_HOLDS);
}

/* Gossip is in flight when the final reads end, so the run goes on for the property. */
Test (watching, a_property_causes_no_second_final_read) {
    outcome o = perform(
        "local function tick(me) me:broadcast('M') me:arm('t', '100ms') end "
        "local a = algorithm { name = 'a', provides = 'counter', messages = { M = {} }, "
        "requests = { ADD = { value = 0 }, READ = {} }, state = { n = 0 }, "
        "indications = { ADD_OK = {}, READ_OK = { value = 0 } }, "
        "answers = { ADD = 'ADD_OK', READ = 'READ_OK' }, on_boot = tick, on_timer = { t = tick }, "
        "on_message = { M = function(me) me.n = me.n + 1 end }, "
        "on_request = { ADD = function(me) me:indicate('ADD_OK') end, "
        "READ = function(me) me:indicate('READ_OK') end } } "
        "property('once', 'x', function(run) if #run.READ ~= 3 then "
        "return #run.READ .. ' reads', run.READ[1] end end) "
        "return scenario { nodes = 3, run = a {}, links = { latency = '400ms' }, "
        "workload = request_clients { think = '50ms', requests = 2 } }",
        1, NULL);
    const finding *found = &verdict_of(&o, "once")->finding;
    cr_expect_eq(found->verdict, VERDICT_HOLDS, "%s", found->reason);
    outcome_clear(&o);
}

#define WATCHED_HANDLER(body, faults)                                                              \
    "on('any', function() end) return scenario { nodes = 3, duration = '1s', run = algorithm { "   \
    "name = 'a', requests = { GO = {} }, messages = { M = {} }, stable = { x = 0 }, "              \
    "on_message = { M = function() end }, on_request = { GO = function(me) " body " end } } {}, "  \
    "faults = { " faults " at('2ms', request(0, 'GO')) } }"

Test (watching, a_failed_sync_is_shown_after_the_handler_and_in_its_order) {
    char *printed = notes_of(WATCHED_HANDLER("me:note('a') me:note(me:sync())",
                                             "at('1ms', disk(0, { full = true })),"),
                             0, false);
    cr_expect_str_eq(printed, "the disk is full;a;" SYNC_FAILS ";false;");
    g_free(printed);
}

Test (watching, a_failed_assert_stays_a_violation) {
    outcome o = perform(WATCHED_HANDLER("me:broadcast('M') assert(me.x == 1)", ""), 1, NULL);
    cr_expect_eq(o.result->exit_status, 1);
    outcome_clear(&o);
    o = perform(WATCHED_HANDLER("me:broadcast('M') assert(me.x == 1)",
                                "at('1ms', crash(0, { after_sends = 1 })),"),
                1, NULL);
    cr_expect_eq(o.result->exit_status, 0);
    outcome_clear(&o);
}

/* The nodes in the order of their entries. To be freed. */
static char *order_of_entries(const char *entries, uint64_t seed)
{
    char *text = g_strdup_printf(
        "property('order', 'x', function(run) local all = '' "
        "for _, e in ipairs(run.GRANTED) do all = all .. e.node end return all end) "
        "return scenario { nodes = 6, run = mutex.coordinator {}, shuffle_ties = true, "
        "workload = lock_clients { think = '5ms', hold = '1ms', entries = 1 }, faults = { %s } }",
        entries);
    outcome o = perform(text, seed, NULL);
    char *order = g_strdup(verdict_of(&o, "order")->finding.reason);
    outcome_clear(&o);
    g_free(text);
    return order;
}

Test (watching, a_function_that_does_nothing_changes_no_shuffled_tie) {
    char *first = order_of_entries("", 1);
    bool seeds_differ = false;
    for (uint64_t seed = 1; seed <= 8; seed++) {
        char *plain = order_of_entries("", seed);
        char *watched = order_of_entries("at('5ms', call(function() end))", seed);
        cr_expect_str_eq(watched, plain);
        seeds_differ |= strcmp(plain, first) != 0;
        g_free(plain);
        g_free(watched);
    }
    cr_expect(seeds_differ);
    g_free(first);
}
