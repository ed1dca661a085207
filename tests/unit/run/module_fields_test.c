/* The fields that the modules of dasim declare are the values that their code uses. */
#include "test_run.h"

#include <criterion/criterion.h>

/* At some time, the field `field` of node `at` has an entry for the resource and the node, and it
 * never has one for another resource. Only nodes 0 and 7 have clients, so every shift shows. */
static void has_entry(const char *stack, const char *workload, const char *field, int at, int node)
{
    char *text = g_strdup_printf(
        "local function has(v) return v and v ~= 0 end\n"
        "property('no_other', 'only resource 1 is used', function(run)\n"
        "  for _, n in pairs(run.nodes) do for i = 0, 7 do\n"
        "    if has(n.%s[0][i]) or has(n.%s[2][i]) then return 'entry ' .. i end end end\n"
        "end, { at = 'any' })\n"
        "property('never', 'the entry is 0', function(run)\n"
        "  if has(run.nodes[%d].%s[1][%d]) then return 'it is set' end end, { at = 'any' })\n"
        "return scenario { nodes = 8, resources = 3, run = %s, workload = %s }",
        field, field, at, field, node, stack, workload);
    outcome o = perform(text, 1, NULL);
    cr_expect_eq(verdict_of(&o, "no_other")->finding.verdict, VERDICT_HOLDS, "%s %s", stack, field);
    cr_expect_eq(verdict_of(&o, "never")->finding.verdict, VERDICT_VIOLATED, "%s %s", stack, field);
    outcome_clear(&o);
    g_free(text);
}

Test (module_fields, locks_show_their_values_for_each_resource_and_node) {
    const char *clients =
        "lock_clients { clients = { 0, 7 }, pick = 1, hold = '5ms', entries = 2 }";
    has_entry("mutex.carvalho_roucairol {}", clients, "permitted", 0, 7);
    has_entry("mutex.carvalho_roucairol {}", clients, "deferred", 0, 7);
    has_entry("mutex.ricart_agrawala {}", clients, "deferred", 0, 7);
    has_entry("mutex.ricart_agrawala {}", clients, "standing", 7, 0);
    has_entry("mutex.lamport {}", clients, "queue", 0, 7);
    has_entry("mutex.lamport {}", clients, "acknowledged", 7, 0);
    has_entry("mutex.maekawa {}", clients, "answers", 0, 0);
    has_entry("mutex.suzuki_kasami {}", clients, "requested", 0, 7);
    has_entry("mutex.coordinator { request_timeout = '1s' }", clients, "id", 0, 7);
    has_entry("mutex.chandy_misra_haas { mutex = mutex.raymond {} }", clients, "grants", 1, 7);
}

Test (module_fields, memories_show_the_nodes_that_have_a_copy) {
    const char *reader = "programs { [7] = { read(1), wait('10ms') } }";
    has_entry("memory.write_invalidate {}", reader, "copies", 0, 7);
    has_entry("memory.improved_manager {}", reader, "copies", 0, 7);
    has_entry("memory.probable_owner {}", reader, "copies", 7, 0);
    has_entry("memory.broadcast_manager {}", reader, "copies", 0, 7);
}

Test (module_fields, the_token_ring_shows_the_nodes_that_have_answered_a_recall) {
    outcome o = perform(
        "property('only_live', 'node 2 is down, so it does not answer', function(run)\n"
        "  local n = run.nodes[0] if n.up and n.given_up[0][2] then return 'it has' end\n"
        "end, { at = 'any' })\n"
        "property('never', 'node 1 does not answer', function(run)\n"
        "  local n = run.nodes[0] if n.up and n.given_up[0][1] then return 'it has' end\n"
        "end, { at = 'any' })\n"
        "return scenario { nodes = 8, duration = '100ms', settle = '10ms',\n"
        "  run = mutex.token_ring { regenerate = '30ms', acknowledge = '5ms', recall = true },\n"
        "  workload = lock_clients { clients = { 1 }, entries = 1 }, faults = { at(0, crash(2)) } "
        "}",
        1, NULL);
    cr_expect_neq(verdict_of(&o, "only_live")->finding.verdict, VERDICT_VIOLATED);
    cr_expect_eq(verdict_of(&o, "never")->finding.verdict, VERDICT_VIOLATED);
    outcome_clear(&o);
}
