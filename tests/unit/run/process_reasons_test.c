/* What dasim says about processes names the right process, fault and time. */
#include "test_run.h"

#include <criterion/criterion.h>
#include <string.h>

#define ON(node, body) "process(" #node ", function(p) " body " end),\n"
#define SCENARIO(keys, list) "return scenario { nodes = 4, " keys ", processes = {\n" list "} }"

static void expect_reason(const char *text, const char *name, const char *words)
{
    outcome o = perform(text, 1, NULL);
    const char *reason = verdict_of(&o, name)->finding.reason;
    cr_expect(reason && strstr(reason, words), "%s", reason);
    outcome_clear(&o);
}

#define READS(resource) "p:lock(" #resource ", { shared = true }) p:sleep('10ms') "

Test (process_reasons, readers_without_a_writer_are_in_no_cycle) {
    const char *text =
        SCENARIO("resources = 2, run = mutex.read_write {}, faults = { at('5ms', crash(0)) }",
                 ON(1, READS(0) READS(1)) ON(2, READS(1) READS(0)));
    expect_reason(text, "every_process_ends", "resource 1, which it could share");
    expect_reason(text, "every_request_granted", "node 0 crashed at 5.00 ms");
}

Test (process_reasons, a_reader_whose_grant_is_lost_does_not_wait_for_a_later_writer) {
    const char *text = SCENARIO(
        "resources = 2, run = mutex.read_write {}, faults = { drop('GRANT', nth(2), { to = 2 }) }",
        ON(1, READS(0) "p:lock(1)") ON(2, "p:lock(1) " READS(0))
            ON(3, "p:sleep('50ms') p:lock(0)"));
    expect_reason(text, "every_process_ends", "GRANT from node 0 to node 2 was lost");
    expect_reason(text, "every_request_granted", "GRANT from node 0 to node 2 was lost");
}

Test (process_reasons, a_reader_whose_request_is_in_flight_is_not_behind_a_writer) {
    const char *text =
        SCENARIO("resources = 2, run = mutex.read_write {}, faults = { delay('REQUEST', nth(2), "
                 "'50ms', { from = 2 }) }",
                 ON(1, READS(0) "p:lock(1, { timeout = '5ms' }) p:unlock(0)")
                     ON(2, "p:lock(1) " READS(0)) ON(3, "p:sleep('1ms') p:lock(0) p:unlock(0)"));
    expect_reason(text, "no_deadlock", "clients may wait in a cycle");
}

Test (process_reasons, readers_can_be_in_a_cycle_although_they_have_shared_another_resource) {
    const char *text = SCENARIO(
        "resources = 3, run = algorithm { name = 'a', provides = 'mutex', assumes = { 'shares' }, "
        "messages = { ASK = { resource = 0 }, GRANT = { resource = 0 } }, "
        "state = { taken = list(8, 0) }, on_request = { ACQUIRE = print, RELEASE = print, "
        "ACQUIRE_SHARED = function(me, m) me:send(0, 'ASK', m) end }, "
        "on_message = { GRANT = function(me, m) me:indicate('GRANTED', m) end, "
        "ASK = function(me, m) if m.resource == 2 or not me.taken:find(m.resource) then "
        "me.taken:add(m.resource) me:send(m.from, 'GRANT', m) end end } } {}",
        ON(1, READS(2) READS(0) READS(1)) ON(2, READS(2) READS(1) READS(0)));
    expect_reason(text, "no_deadlock", "holds resource 0 and waits for");
}

#define USES(time, resource) "p:sleep('" time "') p:lock(" #resource ") p:unlock(" #resource ")"

Test (process_reasons, a_wait_is_dated_by_its_lost_request_although_others_are_served) {
    const char *text =
        SCENARIO("resources = 2, run = mutex.coordinator {}, "
                 "faults = { drop('REQUEST', nth(1)), at('300ms', crash(3)) }",
                 ON(1, USES("10ms", 0)) ON(2, USES("100ms", 0)) ON(3, USES("200ms", 1)));
    expect_reason(text, "every_process_ends", "from 10.0 ms on");
    expect_reason(text, "every_process_ends", "the REQUEST from node 1 to node 0 was lost");
}

#define TWIN "process(0, { name = 'w' }, function(p) p:lock(p:mutex('m')) end),"

Test (process_reasons, distinguish_processes_of_a_node_with_the_same_name) {
    expect_reason(SCENARIO("run = channel.shared_memory {}, preempt = false", TWIN TWIN),
                  "every_process_ends", "which w (process 0) held");
}

static void expect_notes(const char *text, const char *expected)
{
    char *found = notes_of(text, 0, false);
    cr_expect_str_eq(found, expected);
    g_free(found);
}

Test (process_reasons, all_descendants_have_different_names) {
    expect_notes(
        "local seen = {} local function chain(p, n) assert(not seen[p.name]) seen[p.name] = true "
        "if n > 0 then p:fork(function(c) chain(c, n - 1) end) p:wait() end end " SCENARIO(
            "run = channel.pipe {}, children = 40", ON(0, "chain(p, 40) p:note('done')")),
        "p1: done;");
}

Test (process_reasons, an_inherited_signal_handler_receives_the_child) {
    expect_notes(SCENARIO("run = channel.pipe {}",
                          ON(0, "local r, w = p:pipe() p:close(r) "
                                "p:signal('SIGPIPE', function(_, c) c:exit(3) end) "
                                "p:fork(function(c) c:write(w, 'x') end) p:note(p:wait())")),
                 "p1: process p1.1 3;");
}

Test (process_reasons, a_child_that_returns_a_number_is_reported) {
    outcome o = perform(SCENARIO("run = channel.pipe {}",
                                 ON(0, "p:fork(function() return 1 end) p:wait()")),
                        1, NULL);
    const char *words = scenario_process_failure(o.scenario, 1, true, 0);
    cr_expect(words && strstr(words, "p1.1 returned a number, but its status is 0"));
    outcome_clear(&o);
}

Test (process_reasons, a_process_that_returns_a_reason_is_reported) {
    outcome o = perform(SCENARIO("run = channel.pipe {}", ON(0, "return 'lost update'")), 1, NULL);
    const char *words = scenario_process_failure(o.scenario, 0, true, 0);
    cr_expect(words && strstr(words, "p1 returned a text or false, but that is no violation"));
    outcome_clear(&o);
}

Test (process_reasons, posix_lets_a_long_write_into_an_empty_pipe_transfer_pipe_buf_bytes) {
    expect_notes(SCENARIO("run = channel.pipe { posix = true }",
                          ON(0, "local r, w = p:pipe() p:nonblock(w, true) local least = 600 "
                                "for _ = 1, 40 do "
                                "least = math.min(least, p:write(w, ('a'):rep(600))) p:read(r) end "
                                "p:note(least)")),
                 "p1: 512;");
}

Test (process_reasons, a_child_does_not_own_the_file_of_a_child_from_before_a_crash) {
    expect_notes("return scenario { nodes = 1, run = channel.shared_memory {}, "
                 "faults = { at('1ms', crash(0, { lasts = '1ms' })) }, processes = { "
                 "process(0, { on_recover = true }, function(p) local is_first = p:now() < 1 * ms "
                 "p:fork({ name = 'c' }, function(c) "
                 "local _, why = c:attach('f', 'rw', { file = true, others = 'none' }) "
                 "if is_first then c:sleep('1s') else c:note(why) end end) p:wait() end) } }",
                 "c: EACCES;");
}

Test (process_reasons, a_datagram_to_an_unbound_port_leaves_a_note) {
    expect_notes(SCENARIO("run = channel.socket {}",
                          ON(0, "p:send_to(p:socket('internet', 'datagram'), 0, 80, 'x')")),
                 "no socket receives at port 80: a datagram from node 0 is lost;");
}

static void expect_mistake(const char *calls, const char *expected)
{
    char *text = g_strdup_printf(
        SCENARIO("run = { channel.socket {}, channel.pipe {}, channel.shared_memory {} }",
                 ON(0, "%s")),
        calls);
    outcome o = perform(text, 1, NULL);
    const char *words = scenario_process_failure(o.scenario, 0, true, 0);
    cr_expect(words && strstr(words, expected), "%s: %s", calls, words ? words : "no mistake");
    outcome_clear(&o);
    g_free(text);
}

Test (process_reasons, an_address_of_the_other_domain_is_a_mistake) {
    static const char *const calls[] = {
        "p:bind(p:socket('internet', 'stream'), '80')",
        "p:bind(p:socket('internet', 'stream'), '')",
        "p:bind(p:socket('unix', 'stream'), 80)",
        "p:connect(p:socket('internet', 'stream'), 'server')",
        "p:connect(p:socket('internet', 'datagram'), 'server')",
        "p:connect(p:socket('internet', 'datagram'), '')",
        "p:connect(p:socket('unix', 'stream'), 0, 80)",
        "p:send_to(p:socket('internet', 'datagram'), 'server', 'hello')",
        "p:send_to(p:socket('internet', 'stream'), 'server', 'hello')",
        "p:send_to(p:socket('unix', 'datagram'), 0, 3, 'hello')",
    };
    for (size_t i = 0; i < G_N_ELEMENTS(calls); i++) {
        expect_mistake(calls[i], "failed with EAFNOSUPPORT: a \"unix\" socket needs a name");
    }
}

Test (process_reasons, a_pipe_has_no_addresses) {
    expect_mistake("local _, w = p:pipe() p:send_to(w, 'name', 'text')", "failed with ENOTSOCK");
    expect_mistake("local r, w = p:pipe() p:write(w, 'x') p:receive_from(r)", "with ENOTSOCK");
    expect_mistake("p:address((p:pipe()))", "failed with ENOTSOCK");
    expect_mistake("p:peer_address((p:pipe()))", "failed with ENOTSOCK");
}

Test (process_reasons, a_monitor_without_conditions_is_no_mutex) {
    expect_reason(
        SCENARIO(
            "run = channel.shared_memory {}",
            ON(0, "local m = p:monitor('m') p:enter(m) repeat until p:enter(m, { timeout = 0 })")),
        "every_process_ends", "p:enter(monitor m)");
}

Test (process_reasons, a_reader_waits_for_the_reader_of_its_own_node) {
    const char *text = SCENARIO("resources = 2, run = mutex.read_write {}",
                                ON(1, READS(0) READS(1)) ON(2, "p:sleep('1ms')" READS(0))
                                    ON(2, "p:lock(1) p:sleep('5ms')" READS(0)));
    expect_reason(text, "every_process_ends", "resource 0, which p2 held when it ended");
    expect_reason(text, "every_request_granted", "p2 has held resource 0");
}

Test (process_reasons, a_call_against_the_rules_of_an_object_is_a_mistake) {
    expect_mistake("p:mutex('')", "failed with EINVAL");
    expect_mistake("p:consistent(p:mutex('m'))", "failed with EINVAL");
    expect_mistake("p:post(p:semaphore('s', 0x7fffffff))", "failed with EOVERFLOW");
    expect_mistake("local m = p:mutex('m', { type = 'errorcheck' }) p:lock(m) p:lock(m)",
                   "failed with EDEADLK");
    expect_mistake("local s = p:socket('unix', 'stream') p:bind(s, ('x'):rep(108)) "
                   "assert(p:bind(s, ('x'):rep(107)))",
                   "EINVAL: the name of a socket has at most 107 bytes");
}

Test (process_reasons, a_name_that_is_too_long_is_an_error_with_the_limit) {
    static const struct {
        const char *call;
        int max;
    } cases[] = {{"p:wait(m, name, { timeout = '1ms' })", 47},
                 {"p:signal(m, name)", 47},
                 {"p:broadcast(m, name)", 47},
                 {"p:mutex(name)", 47},
                 {"p:monitor(name)", 47},
                 {"p:semaphore(name, 1)", 47},
                 {"p:attach(name, 'rw')", 47},
                 {"p:mkfifo(name)", 40}};
    for (size_t i = 0; i < 2 * G_N_ELEMENTS(cases); i++) {
        const int max = cases[i / 2].max, excess = (int)(i % 2);
        char *text = g_strdup_printf(
            SCENARIO(
                "run = { channel.pipe {}, channel.shared_memory {} }",
                ON(0,
                   "local m, name = p:monitor('m'), ('x'):rep(%d) p:enter(m) assert(%s ~= nil)")),
            max + excess, cases[i / 2].call);
        char *end = g_strdup_printf(" is %d", max);
        outcome o = perform(text, 1, NULL);
        cr_expect_eq(o.result->exit_status, excess ? 2 : 0, "%s", text);
        cr_expect(!excess || (o.result->explanation && strstr(o.result->explanation, end)), "%s",
                  text);
        outcome_clear(&o);
        g_free(end);
        g_free(text);
    }
}

Test (process_reasons, of_many_processes_in_the_way_ten_are_named) {
    const char *text = SCENARIO(
        "run = { channel.pipe {}, channel.shared_memory {} }",
        ON(0, "local function lock(c, how) c:flock(c:attach('f', 'rw', { file = true }), how) end "
              "for i = 1, 13 do p:fork({ name = 'r' .. i }, function(c) "
              "lock(c, 'shared') c:wait(c:semaphore('s', 0)) end) end "
              "p:sleep('1s') lock(p, 'exclusive')"));
    expect_reason(text, "every_process_ends", "r9 and r10 and 3 more hold");
    text = SCENARIO("run = { channel.pipe {}, channel.shared_memory {} }",
                    ON(0, "local r, w = p:pipe() for i = 1, 13 do p:fork({ name = 'w' .. i }, "
                          "function(c) c:wait(c:semaphore('s', 0)) end) end p:close(w) p:read(r)"));
    expect_reason(text, "every_process_ends", "w9, w10 and 3 more have open");
}

#define TWO_SOCKETS                                                                                \
    "local s, t = p:socket('internet', 'stream'), p:socket('internet', 'stream') p:bind(t, 80) "

Test (process_reasons, a_failed_bind_or_connect_is_a_mistake_if_the_socket_is_used_anyway) {
    expect_mistake(TWO_SOCKETS "p:bind(s, 80) p:listen(s)",
                   "p:bind(socket 3) failed with EADDRINUSE");
    expect_mistake(TWO_SOCKETS "p:connect(s, 0, 81) p:read(s)", "failed with ECONNREFUSED");
    outcome o = perform(SCENARIO("run = channel.socket {}",
                                 ON(0, TWO_SOCKETS "p:bind(s, 80) p:bind(s, 81) p:listen(s)")),
                        1, NULL);
    cr_expect_null(scenario_process_failure(o.scenario, 0, true, 0));
    outcome_clear(&o);
}

Test (process_reasons, a_call_that_a_channel_lacks_is_a_mistake) {
    expect_mistake("p:dup(p:attach('f', 'rw', { file = true }))", "does not have this call");
}

#define WRITES_AFTER_LOCK(time)                                                                    \
    "p:sleep('" time "') p:lock(p:mutex('m')) p:write(p:attach('d', 'rw'), 0, 1) "

Test (process_reasons, a_mutex_that_cannot_be_recovered_orders_no_accesses) {
    expect_reason(SCENARIO("run = channel.shared_memory {}",
                           ON(0, "p:lock(p:mutex('m', { robust = true }))")
                               ON(0, "p:sleep('1ms') local m = p:mutex('m') p:lock(m) p:unlock(m)")
                                   ON(0, WRITES_AFTER_LOCK("2ms")) ON(0, WRITES_AFTER_LOCK("3ms"))),
                  "race_free", "happened-before does not order the two accesses");
}

Test (process_reasons, a_token_that_stays_at_a_node_is_named) {
    expect_reason(SCENARIO("run = algorithm { name = 'a', provides = 'mutex', tokens = { 'T' }, "
                           "messages = { T = {} }, on_message = { T = function() end }, "
                           "on_boot = function(me) if me.id == 0 then me:send(1, 'T') end end, "
                           "on_request = { ACQUIRE = function() end, RELEASE = print } } {}",
                           ON(2, "p:sleep('5ms') p:lock(0)")),
                  "every_request_granted",
                  "node 1 has received the T at 1.00 ms, and has not passed it on");
}
