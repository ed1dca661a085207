/* Unusual but correct uses of the modules: each run ends normally, and a property holds. */
#include "test_run.h"

#include <criterion/criterion.h>

static void expect_holds(const char *name, const char *text)
{
    outcome o = perform(text, 1, NULL);
    const finding *f = &verdict_of(&o, name)->finding;
    cr_expect_eq(o.result->status, RUN_DONE);
    cr_expect_eq(f->verdict, VERDICT_HOLDS, "%s", f->reason ? f->reason : name);
    outcome_clear(&o);
}

Test (unusual_uses, a_recursive_mutex_protects_until_its_last_unlock) {
    expect_holds("race_free",
                 "local function f(p)\n"
                 "  local m, s = p:mutex('m', { type = 'recursive' }), p:attach('s', 'rw')\n"
                 "  p:lock(m) p:lock(m) p:unlock(m) p:write(s, 0, 1) p:unlock(m)\n"
                 "end\n"
                 "return scenario { nodes = 1, run = channel.shared_memory {},\n"
                 "  processes = { process(0, f), process(0, f) } }\n");
}

Test (unusual_uses, a_lock_service_orders_a_process_before_its_first_system_call) {
    expect_holds(
        "race_free",
        "local function f(p) p:lock(0) p:write(p:attach('s', 'rw'), 0, 1) p:unlock(0) end\n"
        "return scenario { nodes = 1, processes = { process(0, f), process(0, f) },\n"
        "  run = { channel.shared_memory {}, mutex.coordinator {} } }\n");
}

Test (unusual_uses, the_index_is_a_part_of_an_id) {
    expect_holds(
        "unique_ids",
        "local ids = algorithm { name = 'ids', promises = { 'unique_ids' }, state = { n = 0 },\n"
        "  requests = { GENERATE = {} }, answers = { GENERATE = 'GENERATE_OK' },\n"
        "  indications = { GENERATE_OK = { origin = 0, index = 0 } },\n"
        "  on_request = { GENERATE = function(me)\n"
        "    me.n = me.n + 1 me:indicate('GENERATE_OK', { origin = me.id, index = me.n })\n"
        "  end } }\n"
        "return scenario { nodes = 2, run = ids {},\n"
        "  workload = request_clients { requests = 3 } }\n");
}

Test (unusual_uses, a_write_to_a_pipe_can_be_longer_than_the_pool) {
    expect_holds(
        "every_process_ends",
        "local function f(p)\n"
        "  local r, w = p:pipe()\n"
        "  local text, parts = ('abcdefg'):rep(100000), {}\n"
        "  p:fork(function(c) c:close(r) assert(c:write(w, text) == #text) c:write(w, text) end)\n"
        "  p:close(w)\n"
        "  for i = 1, 250 do parts[i] = p:read(r) end\n"
        "  p:close(r)\n"
        "  assert(table.concat(parts):sub(1, #text) == text)\n"
        "  assert(select(2, p:wait()) == 'SIGPIPE')\n"
        "end\n"
        "return scenario { nodes = 1, run = channel.pipe {}, processes = { process(0, f) } }\n");
}

Test (unusual_uses, a_datagram_that_waits_keeps_all_its_bytes) {
    expect_holds(
        "every_process_ends",
        "local function f(p)\n"
        "  local a, b = p:socket('unix', 'datagram'), p:socket('unix', 'datagram')\n"
        "  local name, text = ('n'):rep(100), ('x'):rep(8150)\n"
        "  p:bind(a, name)\n"
        "  p:fork(function(c) c:send_to(b, name, text) c:send_to(b, name, text) end)\n"
        "  p:sleep('1s')\n"
        "  assert(p:read(a, 9000) == text and p:read(a, 9000) == text)\n"
        "end\n"
        "return scenario { nodes = 1, run = channel.socket {}, processes = { process(0, f) } }\n");
}

Test (unusual_uses, a_read_of_no_bytes_from_a_stream_does_not_wait) {
    expect_holds(
        "every_process_ends",
        "local function f(p)\n"
        "  local a, b = p:socketpair('stream')\n"
        "  p:write(a, 'x')\n"
        "  assert(p:read(b, 0) == '' and p:read(b) == 'x')\n"
        "end\n"
        "return scenario { nodes = 1, run = channel.socket {}, processes = { process(0, f) } }\n");
}

Test (unusual_uses, a_vote_expires_although_another_resource_is_busy) {
    expect_holds(
        "every_process_ends",
        "local function busy(p) for _ = 1, 99 do p:lock(1) p:unlock(1) p:sleep('9ms') end end\n"
        "local function late(p) p:sleep('9ms') assert(p:lock(0, { timeout = '200ms' })) end\n"
        "return scenario { nodes = 2, resources = 2,\n"
        "  run = mutex.maekawa { vote_timeout = '100ms' },\n"
        "  processes = { process(0, function(p) p:lock(0) end), process(1, late),\n"
        "                process(1, busy) } }\n");
}

Test (unusual_uses, a_token_is_regenerated_although_another_resource_is_busy) {
    expect_holds("every_process_ends",
                 "local function busy(p)\n"
                 "  p:sleep('9ms')\n"
                 "  for _ = 1, 99 do p:lock(1) p:unlock(1) p:sleep('9ms') end\n"
                 "end\n"
                 "local function first(p) assert(p:lock(0, { timeout = '200ms' })) end\n"
                 "return scenario { nodes = 2, resources = 2, faults = { drop('TOKEN', nth(1)) },\n"
                 "  run = mutex.suzuki_kasami { regenerate = '100ms' },\n"
                 "  processes = { process(1, first), process(0, busy), process(1, busy) } }\n");
}

Test (unusual_uses, a_regenerated_token_passes_nodes_that_do_not_wait) {
    expect_holds("single_token",
                 "local function client(node, start)\n"
                 "  return process(node, function(p)\n"
                 "    p:sleep(start) p:lock(0) p:sleep('9ms') p:unlock(0)\n"
                 "  end)\n"
                 "end\n"
                 "return scenario { nodes = 4, faults = { drop('TOKEN', nth(2)) },\n"
                 "  run = mutex.suzuki_kasami { regenerate = '100ms' },\n"
                 "  processes = { client(2, '1ms'), client(1, '20ms'), client(3, '122ms') } }\n");
}

Test (unusual_uses, broadcast_manager_refuses_pages_that_no_message_can_carry) {
    outcome o = perform("return scenario { nodes = 4096, duration = '1ms',\n"
                        "  run = memory.broadcast_manager { page_size = '32KiB' } }",
                        1, NULL);
    cr_expect_eq(o.result->status, RUN_CRASH);
    outcome_clear(&o);
}

Test (unusual_uses, a_reader_that_restarts_while_it_waits_is_granted_as_a_reader) {
    outcome o = perform(
        "local function reads(p) p:sleep(2 * p.node * ms) p:lock(0, { shared = true }) "
        "p:sleep('50ms') p:unlock(0) end\n"
        "return scenario { nodes = 4, run = mutex.read_write {}, preempt = false, processes = { "
        "process(3, function(p) p:lock(0) p:sleep('20ms') p:unlock(0) end), process(1, reads), "
        "process(2, reads) }, faults = { at('4.5ms', crash(2, { lasts = '1ms' })) } }",
        1, NULL);
    cr_expect_eq(verdict_of(&o, "mutual_exclusion")->finding.verdict, VERDICT_HOLDS);
    cr_expect_eq(verdict_of(&o, "fencing_safe")->finding.verdict, VERDICT_HOLDS);
    outcome_clear(&o);
}

/* The manager stores the write fault, and crashes before it sends INVALIDATE. */
Test (unusual_uses, a_manager_that_recovers_does_not_give_up_on_a_reader_that_it_never_asked) {
    for (int crashes = 1; crashes <= 2; crashes++) {
        char *text = g_strdup_printf(
            "local function fail(time)\n"
            "  return at(time, crash(0, { after_sends = 0, lasts = '10ms' })) end\n"
            "return scenario { nodes = 4, faults = { fail('50ms'), %s },\n"
            "  run = memory.write_invalidate { retransmit = '20ms', give_up_after = %d,\n"
            "    durable = true },\n"
            "  workload = programs { [1] = { read(0), wait('500ms'), read(0) },\n"
            "    [2] = { wait('100ms'), write(0, 7) } } }",
            crashes == 2 ? "fail('115ms')" : "", crashes);
        outcome o = perform(text, 1, NULL);
        cr_expect_eq(o.result->exit_status, 0, "%d crashes", crashes);
        outcome_clear(&o);
        g_free(text);
    }
}

/* Node 0 keeps the token while it suspects both others. Node 1 misses the RECALL of node 2,
 * recovers and gets the old token. With the second links, its ALIVE is slow. */
Test (unusual_uses, a_recall_waits_for_a_node_that_recovers_during_it) {
    static const char *const links[] = {"", ", link(1, 2, { latency = '8800us' })"};
    for (size_t i = 0; i < G_N_ELEMENTS(links); i++) {
        char *text = g_strdup_printf(
            "local function client(wait) return function(p)\n"
            "  p:sleep(wait) p:lock(0) p:sleep('20ms') p:unlock(0) end end\n"
            "return scenario { nodes = 3, run = mutex.token_ring { first = 2, retries = 1,\n"
            "    acknowledge = '10ms', regenerate = '500ms', recall = true },\n"
            "  links = { latency = '1ms', link(2, 0, { latency = '3ms' })%s },\n"
            "  processes = { process(2, { on_recover = true }, client('100ms')),\n"
            "    process(1, { on_recover = true }, client('1ms')) },\n"
            "  faults = { at('500us', crash(1, { lasts = '537ms' })),\n"
            "    at('10ms', crash(2, { lasts = '6ms' })) } }",
            links[i]);
        outcome o = perform(text, 1, NULL);
        cr_expect_eq(o.result->exit_status, 0, "links %zu", i);
        outcome_clear(&o);
        g_free(text);
    }
}

/* Node 1 joins just before the timeout of node 0 expires, and its first heartbeat is late. */
Test (unusual_uses, rejoin_after_also_protects_a_node_that_joins_late) {
    outcome o = perform(
        "return scenario { nodes = 2, late = { 1 }, duration = '1s',\n"
        "  run = mutex.ricart_agrawala { request_timeout = '50ms', stable_clock = true,\n"
        "    rejoin_after = '300ms', failure_detector = failure_detector.heartbeat {} },\n"
        "  faults = { at('195ms', join(1)), delay('HEARTBEAT', nth(1), '10ms', { from = 1 }),\n"
        "    at('196ms', request(1, 'ACQUIRE')), at('201ms', request(0, 'ACQUIRE')),\n"
        "    when({ indication = 'GRANTED' }, each(), { after = '20ms' },\n"
        "      request(self(), 'RELEASE')) } }",
        1, NULL);
    cr_expect_eq(o.result->exit_status, 0);
    cr_expect_eq(o.result->metrics->entries, 2);
    outcome_clear(&o);
}
