#include "explore/explore.h"
#include "explore/judge.h"
#include "plain_search.h"

#include "../scenario_text.h"

#include <inttypes.h>
#include <string.h>

static scenario *lock(const char *run, int nodes, int entries)
{
    char *text = g_strdup_printf("return scenario { nodes = %d, run = mutex.%s,\n"
                                 "workload = lock_clients { entries = %d } }",
                                 nodes, run, entries);
    scenario *s = load_text(text, 1);
    g_free(text);
    return s;
}

static exploration prepared(scenario *s, const char *list)
{
    exploration x = {.options.times.is_free = true};
    GError *error = NULL;
    cr_assert(list == NULL || explore_faults(&x, list, &error));
    cr_assert(explore_prepare(&x, s, &error), "%s", error ? error->message : "");
    return x;
}

/* --------------------------------------------------------------------------------------- counts */

/* The numbers that an independent search has found, see the README of sim/explore. */
Test (explore, finds_the_known_numbers_of_states) {
    static const struct {
        const char *run;
        int nodes, entries;
        const char *faults;
        uint64_t states, transitions;
    } known[] = {
        {"ricart_agrawala {}", 3, 1, NULL, 4604, 14749},
        {"ricart_agrawala { echo = true }", 3, 1, "duplicate 2", 472078, 0},
        {"maekawa {}", 3, 2, NULL, 180895, 0},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(known); i++) {
        scenario *s = lock(known[i].run, known[i].nodes, known[i].entries);
        exploration x = prepared(s, known[i].faults);
        cr_assert(explore_run(&x, NULL));
        cr_expect_eq(x.result.end, SEARCH_COMPLETE, "%s", known[i].run);
        cr_expect_eq(x.result.states, known[i].states, "%s: %" PRIu64, known[i].run,
                     x.result.states);
        cr_expect(known[i].transitions == 0 || x.result.transitions == known[i].transitions);
        explore_clear(&x);
        scenario_free(s);
    }
}

/* ------------------------------------------------------------------------------ a simple search */

static const char *const locks[] = {"ricart_agrawala {}", "lamport {}",
                                    "suzuki_kasami {}",   "raymond {}",
                                    "naimi_trehel {}",    "maekawa {}",
                                    "coordinator {}",     "carvalho_roucairol {}",
                                    "token_ring {}",      "read_write {}"};

Test (explore, agrees_with_a_plain_search_that_runs_every_handler) {
    static const char *const lists[] = {NULL, "loss 1", "duplicate 1", "restart 1"};
    for (size_t i = 0; i < G_N_ELEMENTS(locks) * G_N_ELEMENTS(lists); i++) {
        const char *run = locks[i / G_N_ELEMENTS(lists)], *list = lists[i % G_N_ELEMENTS(lists)];
        scenario *s = lock(run, 2, 1);
        exploration x = prepared(s, list), other = prepared(s, list);
        cr_assert(explore_run(&x, NULL));
        search_options options = other.options;
        options.clients = other.clients;
        plain_result plain = plain_search(other.world, other.component, &options, 0, NULL);
        if (x.first.end == SEARCH_COMPLETE) { /* the second one may have found a violation */
            cr_expect_not(plain.overlaps || plain.waits, "%s, %s", run, list);
            cr_expect_eq(x.first.states, plain.states, "%s, %s: %" PRIu64 " and %" PRIu64, run,
                         list, x.first.states, plain.states);
            cr_expect(x.about != &x.first || x.result.transitions == plain.transitions, "%s, %s",
                      run, list);
        } else {
            cr_expect(plain.overlaps || plain.waits, "%s, %s", run, list);
        }
        explore_clear(&x);
        explore_clear(&other);
        scenario_free(s);
    }
}

#define ONE_ENTRY "workload = lock_clients { entries = 1 }"
#define ONE_ACCESS "workload = memory_clients { accesses = 1, writes = '50%' }"
#define SMALL_PAGES " { page_size = '8B', object_size = '8B' }, "
#define PIPE(writer, reader)                                                                       \
    "channel.pipe { pool = '128KiB' }, processes = {\n"                                            \
    "process(0, function(p) p:mkfifo('f') local d = p:open('f', 'w') " writer " end),\n"           \
    "process(0, function(p) p:mkfifo('f') local d = p:open('f', 'r') " reader " end) }"
#define MAILBOX                                                                                    \
    "channel.mailbox {}, processes = {\n"                                                          \
    "process(0, function(p) p:send(1, 'a') p:send(1, 'b') p:receive() end),\n"                     \
    "process(1, function(p) p:send(0, (p:receive())) end) }"
#define SOCKETS(processes)                                                                         \
    "channel.socket { sockets = 4, buffer = '2KiB',\n"                                             \
    "  transport = transport.sliding_window { pool = 1 } }, processes = {\n" processes " }"
#define STREAM(client)                                                                             \
    "process(0, function(p) local s = p:socket('unix', 'stream') " client " end),\n"               \
    "process(0, function(p) local s = p:socket('unix', 'stream')\n"                                \
    "  p:bind(s, 'name') p:listen(s) p:receive((p:accept(s))) end)"

/* The algorithms that the test above does not have. The properties of their past are left out:
 * judge_test.c compares them. */
static const struct {
    const char *keys, *faults, *bound;
    bool is_untimed;
    search_end end;
} services[] = {
    {"mutex.read_write {}, workload = lock_clients { entries = 2, shared = '50%' }"},
    {"mutex.two_tokens {}, " ONE_ENTRY, "loss 1", "number=3"},
    {"mutex.chandy_misra_haas { delay = '1ms', mutex = mutex.coordinator {} },\n"
     "  workload = lock_clients { entries = 1, hold = '5ms' }"},
    {"election.bully { timeout = '3ms' }, faults = { at(0, elect(0)) }", "crash 1"},
    {"election.chang_roberts {}, faults = { at(0, elect(0), elect(1)) }", "loss 1"},
    {"failure_detector.heartbeat { interval = '2ms', timeout = '5ms' }", "crash 1"},
    {"memory.broadcast_manager" SMALL_PAGES ONE_ACCESS},
    {"memory.improved_manager" SMALL_PAGES ONE_ACCESS},
    {"memory.probable_owner" SMALL_PAGES ONE_ACCESS},
    {"memory.write_invalidate" SMALL_PAGES ONE_ACCESS},
    {"memory.write_update {}, " ONE_ACCESS},
    {"log.raft { capacity = 64, waiting = 1, timeout = 0, heartbeat = 0, repeat_every = 0,\n"
     "  blank = false },\n"
     "  faults = { at(0, request(0, 'CAMPAIGN'), request(0, 'APPEND', { value = 1 })) }",
     "loss 1"},
    {"memory.replicated { log = log.raft { capacity = 64, waiting = 1, heartbeat = 0,\n"
     "  repeat_every = 0 } }, " ONE_ACCESS,
     NULL, "term=1", .is_untimed = true},
    {"transport.sliding_window { pool = 2, timeout = '3ms', shortest = '3ms', longest = '3ms' },\n"
     "  faults = { at(0, request(0, 'OUTPUT', { process = 1 }),\n"
     "                   request(0, 'OUTPUT', { process = 1 })) }",
     "loss 1, duplicate 1"},
    {PIPE("p:write(d, 'a') p:write(d, 'b')", "while p:read(d) ~= '' do end")},
    {PIPE("", "p:nonblock(d, true) assert(p:read(d) == '')"), .end = SEARCH_RAISES},
    {MAILBOX, "duplicate 1"},
    {MAILBOX, "loss 1", .end = SEARCH_STOPS},
    {SOCKETS("process(0, function(p) local s = p:socket('internet', 'datagram')\n"
             "  p:connect(s, 1, 7) p:send(s, 'a') p:send(s, 'b') end),\n"
             "process(1, function(p) local s = p:socket('internet', 'datagram')\n"
             "  p:bind(s, 7) p:nonblock(s, true) p:receive(s) end)"),
     "loss 1"},
    {SOCKETS(STREAM("while not p:connect(s, 'name') do end p:send(s, 'a')"))},
    {SOCKETS(STREAM("p:connect(s, 'name')")), .end = SEARCH_STOPS},
    /* The first process determines the value of the semaphore, so no call is private. */
    {"channel.shared_memory {}, processes = {\n"
     "process(0, function(p) p:mutex('m') p:post(p:semaphore('s', 0)) end),\n"
     "process(0, function(p) p:mutex('m') p:wait(p:semaphore('s', 1)) end) }"},
};

Test (explore, agrees_with_a_plain_search_about_other_services) {
    for (size_t i = 0; i < G_N_ELEMENTS(services); i++) {
        char *text = g_strdup_printf("return scenario { nodes = 2, duration = '1s', run = %s }",
                                     services[i].keys);
        scenario *s = load_text(text, 1);
        exploration x = {.options.times.is_free = services[i].is_untimed}, other = {0};
        GError *error = NULL;
        cr_assert(services[i].faults == NULL || explore_faults(&x, services[i].faults, NULL));
        cr_assert(explore_prepare(&x, s, &error) && explore_prepare(&other, s, &error), "%s",
                  error ? error->message : "");
        cr_assert(services[i].bound == NULL || explore_bound(&x, services[i].bound, NULL));
        g_clear_pointer(&x.options.judge, judge_free);
        x.options.elects = x.options.follows = 0;
        x.options.calls_elections = false;
        cr_assert(explore_run(&x, &error), "%s", error ? error->message : "");
        search_options options = x.options;
        options.processes = other.options.processes; /* without the positions that x has found */
        plain_result plain = plain_search(other.world, other.component, &options, 16, NULL);
        cr_expect_eq(x.result.end, services[i].end, "%s: %d", text, x.result.end);
        cr_expect_not(plain.overlaps, "%s", text);
        cr_expect_eq(plain.waits, services[i].end == SEARCH_STOPS, "%s", text);
        cr_expect_eq(plain.raises, services[i].end == SEARCH_RAISES, "%s", text);
        if (services[i].end == SEARCH_COMPLETE) {
            cr_expect_gt(plain.states, 10, "%s", text);
            cr_expect_eq(x.result.states, plain.states, "%s: %" PRIu64 " and %" PRIu64 " states",
                         text, x.result.states, plain.states);
            cr_expect_eq(x.result.transitions, plain.transitions,
                         "%s: %" PRIu64 " and %" PRIu64 " steps", text, x.result.transitions,
                         plain.transitions);
        }
        explore_clear(&x);
        explore_clear(&other);
        scenario_free(s);
        g_free(text);
    }
}

/* Only the top component of a case counts: the case can leave most of the others unused. */
Test (explore, compares_every_algorithm_with_a_plain_search) {
    GString *compared = g_string_new(NULL);
    for (size_t i = 0; i < G_N_ELEMENTS(locks); i++) {
        g_string_append_printf(compared, "|mutex.%s", locks[i]);
    }
    for (size_t i = 0; i < G_N_ELEMENTS(services); i++) {
        if (services[i].end == SEARCH_COMPLETE) {
            g_string_append_printf(compared, "|%s", services[i].keys);
        }
    }
    catalogue *modules = modules_of_build();
    char **names = catalogue_names(modules);
    cr_assert_gt(g_strv_length(names), G_N_ELEMENTS(locks));
    for (char **name = names; *name; name++) {
        const dasim_algorithm *a = catalogue_load(modules, *name, NULL);
        cr_assert_not_null(a, "%s", *name);
        char *start = g_strdup_printf("|%s.%s {", a->provides, *name);
        cr_expect_not_null(strstr(compared->str, start),
                           "%s is not compared with a plain search; add it to `services`", *name);
        g_free(start);
    }
    g_strfreev(names);
    catalogue_free(modules);
    g_string_free(compared, TRUE);
}

/* -------------------------------------------------------------------------------------- readers */

/* This lock grants every request immediately. `second`: the options of the second p:lock(). */
static search_end end_without_waiting(const char *second)
{
    char *text = g_strdup_printf(
        "local function grant(me) me:indicate('GRANTED') end\n"
        "local open = algorithm { name = 'open', provides = 'mutex', assumes = { 'shares' },\n"
        "  state = {},\n"
        "  on_request = { ACQUIRE = grant, ACQUIRE_SHARED = grant, RELEASE = function() end } }\n"
        "return scenario { nodes = 2, run = open {}, processes = {\n"
        "  process(0, function(p) p:lock(0, { shared = true }) p:unlock(0) end),\n"
        "  process(1, function(p) p:lock(0, %s) p:unlock(0) end) } }",
        second);
    scenario *s = load_text(text, 1);
    exploration x = prepared(s, NULL);
    cr_assert(explore_run(&x, NULL));
    search_end end = x.result.end;
    explore_clear(&x);
    scenario_free(s);
    g_free(text);
    return end;
}

Test (explore, lets_a_reader_share_a_resource_only_with_readers) {
    cr_expect_eq(end_without_waiting("{ shared = true }"), SEARCH_COMPLETE);
    cr_expect_eq(end_without_waiting("{}"), SEARCH_OVERLAP);
}

/* ----------------------------------------------------------------------------------- violations */

static void expect_steps(const char *list, const char *expected)
{
    scenario *s = lock("ricart_agrawala {}", 2, 1);
    exploration x = prepared(s, list);
    GString *text = g_string_new(NULL);
    cr_assert(explore_run(&x, NULL));
    cr_assert_eq(x.result.end, SEARCH_WAITS);
    explore_append_steps(&x, "", false, text);
    cr_expect_str_eq(text->str, expected);
    g_string_free(text, TRUE);
    explore_clear(&x);
    scenario_free(s);
}

Test (explore, names_each_step_of_the_shortest_violation) {
    expect_steps("loss 1", "  1  the client of node 0 requests the lock\n"
                           "  2  the client of node 1 requests the lock\n"
                           "  3  node 0 receives REQUEST from node 1\n"
                           "  4  REQUEST from node 0 to node 1 is lost\n");
    expect_steps("crash 2", "  1  the client of node 0 requests the lock\n"
                            "  2  node 1 receives REQUEST from node 0, and node 1 crashes "
                            "before it sends anything\n");
}

/* Two messages of the same type differ only in what they contain. */
Test (explore, says_what_tells_messages_apart) {
    static const struct {
        const char *text, *steps[2];
    } cases[] = {
        {"return scenario { nodes = 2, duration = '1s', run = algorithm { name = 'flood',\n"
         "  provides = 'broadcast', promises = { 'fifo_order' },\n"
         "  messages = { M = { '{value}', value = 0, to_all = true } }, state = {},\n"
         "  requests = { BROADCAST = { value = 0 } },\n"
         "  indications = { DELIVER = { from = nobody, value = 0 } },\n"
         "  on_request = { BROADCAST = function(me, m)\n"
         "    me:broadcast('M', { value = m.value, to_all = true }) end },\n"
         "  on_message = { M = function(me, m)\n"
         "    me:indicate('DELIVER', { from = m.from, value = m.value }) end } } {},\n"
         "faults = { at('1ms', request(0, 'BROADCAST', { value = 1 })),\n"
         "           at('2ms', request(0, 'BROADCAST', { value = 2 })) } }",
         {"requests BROADCAST value=2\n", "node 1 receives M value=2 from node 0\n"}},
        {"return scenario { nodes = 2, run = channel.mailbox {}, processes = {\n"
         "  process(0, { name = 's' }, function(p) p:send('r', 'x') p:send('r', 'y') end),\n"
         "  process(1, { name = 'r' }, function(p)\n"
         "    assert(p:receive() == 'x', 'in order') end) } }",
         {"s calls p:send() with 'y'\n", "node 1 receives MAIL 'y' from node 0"}},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        scenario *s = load_text(cases[i].text, 1);
        exploration x = {0};
        GString *text = g_string_new(NULL);
        cr_assert(explore_prepare(&x, s, NULL) && explore_run(&x, NULL));
        cr_assert_not_null(x.result.steps);
        explore_append_steps(&x, "", false, text);
        for (size_t k = 0; k < G_N_ELEMENTS(cases[i].steps); k++) {
            cr_expect(strstr(text->str, cases[i].steps[k]) != NULL, "%s", text->str);
        }
        g_string_free(text, TRUE);
        explore_clear(&x);
        scenario_free(s);
    }
}

/* A coordinator must not crash, but its clients can, if their leases end. */
Test (explore, lets_only_the_named_nodes_crash) {
    static const struct {
        const char *faults, *bounds;
        search_end end;
    } cases[] = {{"crash 1", "with at most 1 crash; crashed nodes stay down", SEARCH_STARVES},
                 {"crash 2 of 1 2",
                  "with at most 2 crashes among nodes 1, 2; crashed nodes stay down; clocks are "
                  "read only at whole ticks",
                  SEARCH_COMPLETE}};
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        scenario *s =
            load_text("return scenario { nodes = 3, links = { latency = \"10ms\" },\n"
                      "run = mutex.coordinator { request_timeout = \"50ms\",\n"
                      "epochs = true, lease = \"50ms\" }, workload = lock_clients { entries = 1,\n"
                      "clients = { 1, 2 }, hold = \"10ms\" } }",
                      1);
        exploration x = {0};
        GString *text = g_string_new(NULL);
        cr_assert(explore_faults(&x, cases[i].faults, NULL));
        cr_assert(explore_prepare(&x, s, NULL) && explore_run(&x, NULL));
        cr_expect_eq(x.result.end, cases[i].end, "%s: %d", cases[i].faults, x.result.end);
        explore_append_bounds(&x, text);
        cr_expect(g_str_has_suffix(text->str, cases[i].bounds), "%s", text->str);
        g_string_free(text, TRUE);
        explore_clear(&x);
        scenario_free(s);
    }
}

Test (explore, names_the_assumptions_that_its_faults_break) {
    static const struct {
        const char *algorithm, *faults, *words; /* NULL: none */
    } cases[] = {
        {"mutex.lamport {}", "crash 1", "; lamport assumes that no node crashes"},
        {"mutex.two_tokens {}", "loss 1", NULL},
        {"mutex.two_tokens {}", "loss 2", "; two_tokens assumes that at most 1 message is lost"},
        {"mutex.coordinator { request_timeout = '1s' }", "loss 2", NULL},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        char *source = g_strdup_printf("return scenario { nodes = 3, links = { latency = '10ms' }, "
                                       "run = %s, workload = lock_clients { entries = 1 } }",
                                       cases[i].algorithm);
        scenario *s = load_text(source, 1);
        exploration x = {0};
        GString *text = g_string_new(NULL);
        cr_assert(explore_faults(&x, cases[i].faults, NULL));
        cr_assert(explore_prepare(&x, s, NULL));
        explore_append_bounds(&x, text);
        bool has = strstr(text->str, cases[i].words ? cases[i].words : " assumes") != NULL;
        cr_expect_eq(has, cases[i].words != NULL, "%s", text->str);
        g_string_free(text, TRUE);
        explore_clear(&x);
        scenario_free(s);
        g_free(source);
    }
}

Test (explore, refuses_faults_that_do_not_exist) {
    static const char *const lists[] = {"",
                                        "crash",
                                        "crash 0",
                                        "crash 1 of",
                                        "crash 1 of ",
                                        "crash 1 in 2",
                                        "crash 1 of x",
                                        "loss 1 of 2",
                                        "crash 1 of 1, 2",
                                        "crash 1 of 64",
                                        "crash 1 for 2ms",
                                        "pause 1 for 2",
                                        "pause 1 for 2KiB"};
    for (size_t i = 0; i < G_N_ELEMENTS(lists); i++) {
        exploration x = {0};
        GError *error = NULL;
        cr_expect_not(explore_faults(&x, lists[i], &error), "'%s'", lists[i]);
        g_clear_error(&error);
    }
    scenario *s = lock("raymond {}", 3, 1);
    exploration x = {0};
    GError *error = NULL;
    cr_assert(explore_faults(&x, "crash 1 of 1 3", NULL));
    cr_expect_not(explore_prepare(&x, s, &error));
    cr_assert_not_null(error);
    cr_expect(g_str_has_suffix(error->message, "--faults names a node that does not exist"));
    g_error_free(error);
    scenario_free(s);
}

Test (explore, finds_two_clients_in_a_lock_that_needs_ordered_links) {
    scenario *s = lock("lamport {}", 3, 1);
    exploration x = prepared(s, NULL);
    cr_assert(x.options.fifo, "the algorithm assumes it");
    x.options.fifo = false;
    cr_assert(explore_run(&x, NULL));
    cr_expect_eq(x.result.end, SEARCH_OVERLAP);
    explore_clear(&x);
    scenario_free(s);
}

Test (explore, finds_a_client_that_waits_for_ever_while_others_go_on) {
    scenario *s =
        load_text("local lock = algorithm {\n"
                  "  name = \"lowest_first\", provides = \"mutex\",\n"
                  "  messages = { ASK = \"\", GRANT = \"\", RETURN = \"\" },\n"
                  "  state = { waits = list(3, false), held = false },\n"
                  "  on_boot = function(me) for _ = 1, 3 do me.waits:add(false) end end,\n"
                  "  on_request = { ACQUIRE = function(me) me:send(0, \"ASK\") end,\n"
                  "    RELEASE = function(me) me:send(0, \"RETURN\") end },\n"
                  "  on_message = {\n"
                  "    ASK = function(me, m) me.waits[m.from + 1] = true serve(me) end,\n"
                  "    RETURN = function(me) me.held = false serve(me) end,\n"
                  "    GRANT = function(me) me:indicate(\"GRANTED\") end } }\n"
                  "function serve(me)\n"
                  "  for i = 1, 3 do if not me.held and me.waits[i] then\n"
                  "    me.waits[i] = false me.held = true me:send(i - 1, \"GRANT\") end end\n"
                  "end\n"
                  "return scenario { nodes = 3, run = lock {}, duration = \"1s\",\n"
                  "  workload = lock_clients {} }",
                  1);
    exploration x = {0};
    cr_assert(explore_prepare(&x, s, NULL) && explore_run(&x, NULL));
    cr_expect_eq(x.result.end, SEARCH_STARVES);
    cr_expect_eq(x.result.starved, 2);
    cr_expect_eq(x.result.steps->len - x.result.repeats, 7, "the cycle has seven steps");
    explore_clear(&x);
    scenario_free(s);
}

/* No request is granted. A message goes back and forth for ever, or three times. */
Test (explore, finds_messages_that_repeat_for_ever_whether_or_not_they_change_their_nodes) {
    static const struct {
        const char *handler;
        search_end end;
    } cases[] = {
        {"me:send(m.from, 'PING')", SEARCH_STARVES},
        {"me.count = (me.count + 1) % 3 me:send(m.from, 'PING')", SEARCH_STARVES},
        {"if me.count < 3 then me.count = me.count + 1 me:send(m.from, 'PING') end", SEARCH_WAITS},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        char *text = g_strdup_printf(
            "local lock = algorithm { name = 'busy', provides = 'mutex', messages = { PING = '' "
            "},\n"
            "  state = { count = 0 }, on_message = { PING = function(me, m) %s end },\n"
            "  on_request = { ACQUIRE = function(me) me:send(1 - me.id, 'PING') end,\n"
            "    RELEASE = function() end } }\n"
            "return scenario { nodes = 2, run = lock {}, workload = lock_clients { entries = 1 } }",
            cases[i].handler);
        scenario *s = load_text(text, 1);
        exploration x = {0};
        cr_assert(explore_prepare(&x, s, NULL) && explore_run(&x, NULL));
        cr_expect_eq(x.result.end, cases[i].end, "%s: %d", cases[i].handler, x.result.end);
        explore_clear(&x);
        scenario_free(s);
        g_free(text);
    }
}

/* ------------------------------------------------------------------------------------ processes */

/* Each philosopher takes the fork on one side, then the one on the other side. */
static search_end end_of_dinner(const char *second, bool repeats)
{
    char *text = g_strdup_printf(
        "local function eat(a, b)\n"
        "  return function(p)\n"
        "    repeat p:lock(a) p:lock(b) p:sleep(\"5ms\") p:unlock(b) p:unlock(a) until %s\n"
        "  end\n"
        "end\n"
        "return scenario { nodes = 2, resources = 2, run = mutex.coordinator {},\n"
        "  processes = { process(0, eat(0, 1)), process(1, eat(%s)) } }",
        repeats ? "false" : "true", second);
    scenario *s = load_text(text, 1);
    exploration x = {0};
    GError *error = NULL;
    cr_assert(explore_prepare(&x, s, &error), "%s", error ? error->message : "");
    cr_assert(explore_run(&x, NULL));
    search_end end = x.result.end;
    explore_clear(&x);
    scenario_free(s);
    g_free(text);
    return end;
}

Test (explore, finds_the_deadlock_of_processes_that_lock_in_different_orders) {
    cr_expect_eq(end_of_dinner("1, 0", false), SEARCH_WAITS);
    cr_expect_eq(end_of_dinner("0, 1", false), SEARCH_COMPLETE);
    cr_expect_eq(end_of_dinner("1, 0", true), SEARCH_WAITS);
    cr_expect_eq(end_of_dinner("0, 1", true), SEARCH_COMPLETE);
}

/* What each process writes depends on what it has read. */
static search_end end_of_additions(const char *first, const char *last, uint64_t *states)
{
    char *text = g_strdup_printf(
        "local function add(p) %s p:write(0, p:read(0) + 1) %s end\n"
        "property(\"adds\", \"no addition is lost\", function(run)\n"
        "  if #run.WRITE_DONE == 2 and run.WRITE[2].value ~= 2 then return \"lost\" end end)\n"
        "return scenario { nodes = 2, run = { mutex.raymond {}, memory.improved_manager {} },\n"
        "  processes = { process(0, add), process(1, add) } }",
        first, last);
    scenario *s = load_text(text, 1);
    exploration x = {0};
    GError *error = NULL;
    cr_assert(explore_prepare(&x, s, &error), "%s", error ? error->message : "");
    cr_assert(explore_run(&x, &error), "%s", error ? error->message : "");
    search_end end = x.result.end;
    *states = x.result.states;
    explore_clear(&x);
    scenario_free(s);
    g_free(text);
    return end;
}

Test (explore, finds_an_addition_that_is_lost_between_a_read_and_a_write) {
    uint64_t states, again;
    cr_expect_eq(end_of_additions("", "", &states), SEARCH_JUDGED);
    cr_expect_eq(end_of_additions("p:lock(0)", "p:unlock(0)", &states), SEARCH_COMPLETE);
    cr_expect_eq(end_of_additions("p:lock(0) local x = 1 x = nil", "p:unlock(0)", &again),
                 SEARCH_COMPLETE);
    cr_expect_eq(states, again);
}

/* Waits until the other one has written: a loop, but only a few different positions. */
Test (explore, recognises_the_loop_of_a_process_that_reads_again_and_again) {
    scenario *s = load_text("return scenario { nodes = 2, run = memory.improved_manager {},\n"
                            "  processes = { process(0, function(p) p:write(0, 1) end),\n"
                            "    process(1, function(p) while p:read(0) == 0 do end end) },\n"
                            "  expect = { coherent = \"any\", linearizable = \"any\",\n"
                            "    sequentially_consistent = \"any\" } }", /* no past */
                            1);
    exploration x = {.options.states = 2000};
    cr_assert(explore_prepare(&x, s, NULL) && explore_run(&x, NULL));
    cr_expect_eq(x.result.end, SEARCH_COMPLETE);
    cr_expect_lt(x.result.states, 1000);
    explore_clear(&x);
    scenario_free(s);
}

/* ------------------------------------------------------------------------------------- refusals */

static void expect_refused(const char *text, const char *reason)
{
    scenario *s = load_text(text, 1);
    exploration x = {0};
    GError *error = NULL;
    cr_expect_not(explore_prepare(&x, s, &error));
    cr_assert_not_null(error);
    cr_expect(g_str_has_suffix(error->message, reason), "%s", error->message);
    g_error_free(error);
    explore_clear(&x);
    scenario_free(s);
}

#define RUN "return scenario { nodes = 3, run = mutex.raymond {}, "

#define LEASE(hold)                                                                                \
    "return scenario { nodes = 2, preempt = false,\n"                                              \
    "  run = mutex.coordinator { lease = \"10ms\", request_timeout = \"20ms\" }, processes = {\n"  \
    "  process(1, function(p) p:lock(0) p:sleep(" hold ") assert(p:unlock(0)) end) } }"

/* EXPLORE_UNKNOWN, too, if the search is refused. */
static explore_verdict verdict_of_text(const char *text)
{
    scenario *s = load_text(text, 1);
    exploration x = {0};
    cr_assert(explore_prepare(&x, s, NULL));
    explore_verdict found = explore_run(&x, NULL) ? explore_verdict_of(&x) : EXPLORE_UNKNOWN;
    explore_clear(&x);
    scenario_free(s);
    return found;
}

Test (explore, does_not_assume_that_a_lease_lasts_until_the_unlock) {
    cr_expect_eq(verdict_of_text(LEASE("\"1ms\"")), EXPLORE_HOLDS);
    cr_expect_eq(verdict_of_text(LEASE("exponential(\"1ms\")")), EXPLORE_UNKNOWN);
}

Test (explore, does_not_know_that_processes_end_if_they_may_wait) {
    cr_expect_eq(verdict_of_text(RUN "expect = { every_request_granted = \"any\" }, processes = {\n"
                                     "  process(0, function(p) p:lock(0) end),\n"
                                     "  process(1, function(p) p:lock(0) end) } }"),
                 EXPLORE_UNKNOWN);
}

Test (explore, refuses_what_it_cannot_cover) {
    expect_refused(RUN
                   "processes = { process(0, function(p) p:lock(0, { timeout = \"1s\" }) end) } }",
                   "process p1 locks with a timeout (line 1)");
    expect_refused(RUN "processes = { process(0, function(p)\n"
                       "if p:now() > 1 * ms then\np:lock(0) end end) } }",
                   "process p1 uses the time, random numbers, state() or act() (line 2)");
    expect_refused(RUN "processes = { process(0, function(p)\n"
                       "if math.random(9) > 1 then p:lock(0) end end) } }",
                   "process p1 uses the time, random numbers, state() or act()");
    expect_refused("local first = true\n" RUN "processes = {\n"
                   "process(0, function(p) if first then p:lock(0) end first = false end),\n"
                   "process(1, function(p) if first then p:lock(0) end first = false end) } }",
                   "process p1 changes a variable that other processes can read");
    expect_refused("local first = nobody\n"
                   "local function client(p) p:lock(0)\n"
                   "if first == nobody then first = p.node end if first == 0 then p:unlock(0) end "
                   "end\n" RUN "processes = { process(0, client), process(1, client) } }",
                   "process p1 changes a variable that other processes can read");
    expect_refused(RUN "workload = lock_clients {}, duration = \"1s\", resources = 2 }",
                   "its `lock_clients` use more than one resource; use processes");
    expect_refused(RUN "workload = lock_clients { entries = 1 }, late = { 2 } }",
                   "it has nodes that start late");
    expect_refused(RUN "workload = lock_clients { entries = 1 }, topology = line(),\n"
                       "routing = 'shortest' }",
                   ":2: not all runs can be explored: it uses `routing`");
}

/* Node 0 sends to a random node again and again. With 2 targets, no draw reaches node 2. */
Test (explore, a_cycle_needs_its_draws_only_if_others_can_end_the_waiting) {
    for (int targets = 2; targets <= 3; targets++) {
        char *text = g_strdup_printf(
            "local function learn(me, m)\n"
            "  if not me.knows then me.knows = true me:indicate('DELIVER', { value = 1 }) end end\n"
            "return scenario { nodes = 3, duration = '1s', run = algorithm { name = 'push',\n"
            "  provides = 'broadcast', promises = { 'reliable_delivery' }, messages = { M = {} },\n"
            "  state = { knows = false }, requests = { BROADCAST = { value = 0 } },\n"
            "  indications = { DELIVER = { value = 0 } }, on_message = { M = learn },\n"
            "  on_request = { BROADCAST = function(me) learn(me) me:arm('t', '10ms') end },\n"
            "  on_timer = { t = function(me)\n"
            "    me:send(me:random(%d) - 1, 'M') me:arm('t', '10ms') end } } {},\n"
            "faults = { at(0, request(0, 'BROADCAST', { value = 1 })) } }",
            targets);
        scenario *s = load_text(text, 1);
        exploration x = {0};
        cr_assert(explore_prepare(&x, s, NULL) && explore_run(&x, NULL));
        cr_assert_not_null(x.result.steps);
        cr_expect_eq(x.result.needs_draws, targets == 3);
        explore_clear(&x);
        scenario_free(s);
        g_free(text);
    }
}
