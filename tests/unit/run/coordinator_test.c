/* The coordinator lock: size of its messages, invalid parameters, fencing tokens. */
#include "test_run.h"

#include <criterion/criterion.h>

static outcome one_client(const char *arguments)
{
    char *text = g_strdup_printf("return scenario { nodes = 3, run = mutex.coordinator { %s }, "
                                 "links = { latency = '1ms' }, workload = lock_clients { "
                                 "clients = { 1 }, hold = '10ms', entries = 10 } }",
                                 arguments);
    outcome o = perform(text, 1, NULL);
    g_free(text);
    return o;
}

static void expect_bytes(const char *arguments, uint64_t each)
{
    outcome o = one_client(arguments);
    uint32_t count;
    uint64_t bytes = 0;
    const message_count *all = metrics_messages(o.result->metrics, &count);
    for (uint32_t i = 0; i < count; i++) {
        bytes += all[i].bytes;
    }
    cr_expect_eq(o.result->metrics->sent, 30);
    cr_expect_eq(bytes, 30 * each, "%s: %d bytes", arguments, (int)bytes);
    outcome_clear(&o);
}

Test (coordinator, plain_messages_contain_only_the_resource) {
    expect_bytes("", 4);
    expect_bytes("fencing = true", 24);
    expect_bytes("request_timeout = '50ms'", 24);
}

/* The tokens are 1 and 2. Then the coordinator crashes and recovers. Its next epoch is 2, because
 * the epochs of node 0 are the multiples of the number of nodes. */
Test (coordinator, tokens_grow_with_each_grant_and_each_epoch) {
    outcome o =
        perform("local tokens, n = { 1, 2, 2 * 2^32 + 1 }, 0 "
                "on({ indication = 'GRANTED' }, function(e) "
                "  n = n + 1 "
                "  if e.body.fencing ~= tokens[n] then error('token ' .. e.body.fencing) end "
                "end) "
                "return scenario { nodes = 2, run = mutex.coordinator { "
                "request_timeout = '50ms', fencing = true, epochs = true }, "
                "links = { latency = '1ms' }, faults = { at('250ms', crash(0, { lasts = "
                "'1ms' })) }, workload = lock_clients { clients = { 1 }, think = '100ms', "
                "hold = '10ms', entries = 3 } }",
                1, NULL);
    cr_expect_eq(o.result->status, RUN_DONE, "%s", o.result->explanation);
    cr_expect_eq(o.result->metrics->entries, 3);
    outcome_clear(&o);
}

/* Node 1 recovers and takes over at 300 ms, but its QUERY is lost. Node 0 grants itself a lease
 * just before it learns of the new leader. The next request comes almost a lease later. */
Test (coordinator, silence_without_a_waiting_client_does_not_end_a_lease_of_the_old_coordinator) {
    outcome o = perform(
        "return scenario { nodes = 2, links = { latency = '5ms' }, preempt = false,\n"
        "  run = mutex.coordinator { request_timeout = '20ms', lease = '200ms', epochs = true,\n"
        "    election = election.bully { timeout = '20ms', terms = true, contest = true,\n"
        "      patience = '100ms', announce_every = '50ms' } },\n"
        "  processes = { process(0, function(p) p:sleep('50ms') p:lock(0) p:unlock(0)\n"
        "      p:sleep(304 * ms - p:now()) p:lock(0) p:sleep('199ms') p:unlock(0) end),\n"
        "    process(1, { on_recover = true }, function(p)\n"
        "      if p:now() < 300 * ms then p:sleep('1s') end\n"
        "      p:sleep('181ms') p:lock(0) p:sleep('50ms') p:unlock(0) end) },\n"
        "  faults = { at('10ms', crash(1, { lasts = '290ms' })), at('20ms', elect(0)),\n"
        "    drop('QUERY', nth(2), { from = 1, to = 0 }) } }",
        1, NULL);
    cr_expect_eq(o.result->exit_status, 0);
    outcome_clear(&o);
}

/* A round trip can take four times `request_timeout`, so clients call needless elections. Each one
 * restarts the wait for the crashed node. */
Test (coordinator, needless_elections_do_not_keep_a_takeover_from_ending) {
    for (uint64_t seed = 1; seed <= 5; seed++) {
        outcome o = perform(
            "return scenario { nodes = 4, duration = '1s', settle = '20s',\n"
            "  links = { latency = uniform('1ms', '20ms') },\n"
            "  run = mutex.coordinator { request_timeout = '10ms', lease = '2s', epochs = true,\n"
            "    election = election.bully {} },\n"
            "  workload = lock_clients { think = '20ms', hold = '5ms' },\n"
            "  faults = { at('500ms', crash(3)) } }",
            seed, NULL);
        cr_expect_eq(verdict_of(&o, "every_request_granted")->finding.verdict, VERDICT_HOLDS);
        outcome_clear(&o);
    }
}
