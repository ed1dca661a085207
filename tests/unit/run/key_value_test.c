/* request_clients of a key-value store. */
#include "test_run.h"

#include <criterion/criterion.h>
#include <string.h>

/* A store with three keys needs three slots. `cas`: the fields of CAS. To be freed. */
static char *store(int slots, const char *cas, const char *clients)
{
    return g_strdup_printf(
        "local function slot(r) return r.key %% %d + 1 end\n"
        "local a = algorithm { name = 'a', provides = 's', promises = { 'atomic_register' },\n"
        "  requests = { WRITE = { value = 0, key = 0 }, READ = { key = 0 }, CAS = { %s } },\n"
        "  indications = { WRITE_OK = {}, READ_OK = { value = 0 }, CAS_OK = {}, CAS_FAILED = {} },"
        "  answers = { WRITE = 'WRITE_OK', READ = 'READ_OK', CAS = { 'CAS_OK', 'CAS_FAILED' } },\n"
        "  state = { all = list(8, 0) },\n"
        "  on_boot = function(me) for i = 1, 8 do me.all[i] = 0 end end, on_request = {\n"
        "  WRITE = function(me, r) me:check(r.value >= 1 and r.value <= 5)\n"
        "    me.all[slot(r)] = r.value me:indicate('WRITE_OK') end,\n"
        "  READ = function(me, r) me:indicate('READ_OK', { value = me.all[slot(r)] }) end,\n"
        "  CAS = function(me, r) me:check(r.from >= 1 and r.to >= 1)\n"
        "    if me.all[slot(r)] ~= r.from then me:indicate('CAS_FAILED') return end\n"
        "    me.all[slot(r)] = r.to me:indicate('CAS_OK') end } }\n"
        "return scenario { nodes = 1, run = a {},\n"
        "  workload = request_clients { think = '1ms', %s } }",
        slots, cas, clients);
}

static void expect_store(int slots, const char *cas, const char *clients, verdict expected)
{
    char *text = store(slots, cas, clients);
    outcome o = perform(text, 1, NULL);
    const finding *f = &verdict_of(&o, "atomic_register")->finding;
    cr_expect_eq(f->verdict, expected, "%d slots, %s: %s", slots, clients, f->reason);
    cr_expect_eq(o.result->status, RUN_DONE);
    outcome_clear(&o);
    g_free(text);
}

#define CAS "key = 0, from = 0, to = 0"
#define BUSY "requests = 100, reads = '40%'"

Test (key_value, clients_use_all_keys_and_no_others) {
    expect_store(3, CAS, BUSY, VERDICT_HOLDS);
    expect_store(2, CAS, BUSY, VERDICT_VIOLATED);
    expect_store(2, CAS, BUSY ", keys = 2", VERDICT_HOLDS);
    expect_store(7, CAS, BUSY ", keys = 8", VERDICT_VIOLATED);
    expect_store(3, "to = 0, from = 0, key = 0", BUSY, VERDICT_HOLDS);
}

Test (key_value, the_final_read_is_one_read_of_each_key) {
    char *text = store(8, CAS, "requests = 5, keys = 4");
    char *trace = trace_of(text, TRACE_TEXT, 0);
    char **reads = g_strsplit(trace, "READ{key=", 0);
    cr_assert_eq(g_strv_length(reads), 5, "%s", trace);
    for (int key = 0; key < 4; key++) {
        cr_expect_eq(reads[key + 1][0], '0' + key);
    }
    g_strfreev(reads);
    free(trace);
    g_free(text);
}

/* The final reads take more than 30 rounds, but nothing is pending after them. */
Test (key_value, many_final_reads_leave_no_doubt_about_the_end) {
    outcome o =
        perform("local a = algorithm { name = 'a', provides = 's', messages = { M = {} },\n"
                "  requests = { WRITE = { key = 0, value = 0 }, READ = { key = 0 } },\n"
                "  indications = { WRITE_OK = {}, READ_OK = { value = 0 } },\n"
                "  answers = { WRITE = 'WRITE_OK', READ = 'READ_OK' }, on_request = {\n"
                "    WRITE = function(me) me:indicate('WRITE_OK') end,\n"
                "    READ = function(me) me:send(1, 'M') end },\n"
                "  on_message = { M = function(me)\n"
                "    if me.id == 1 then me:send(0, 'M') else me:indicate('READ_OK') end end } }\n"
                "property('never', 'x', function() return 'not yet' end)\n"
                "return scenario { nodes = 2, run = a {}, links = { latency = '100ms' },\n"
                "  workload = request_clients { clients = { 0 }, requests = 1, keys = 200 },\n"
                "  faults = { at('1s', request(1, 'WRITE', { key = 1, value = 9 })) } }",
                1, NULL);
    cr_expect_eq(verdict_of(&o, "never")->finding.verdict, VERDICT_VIOLATED, "%s",
                 o.result->explanation);
    outcome_clear(&o);
}

Test (key_value, a_long_cycle_of_transactions_names_only_the_first_twenty) {
    outcome o = perform(
        "local faults = {}\n"
        "for i = 0, 24 do\n"
        "  faults[i + 1] = at(0, request(i, 'TXN', { values = { i, 0, (i + 1) % 25, 1 } })) end\n"
        "return scenario { nodes = 25, duration = '1s', faults = faults, run = algorithm {\n"
        "  name = 'alone', provides = 'store', promises = { 'serializable' },\n"
        "  requests = { TXN = { values = list(8, 0) } },\n"
        "  indications = { TXN_OK = { values = list(8, 0) } }, on_request = {\n"
        "    TXN = function(me) me:indicate('TXN_OK', { values = { 0 } }) end } } {} }",
        1, NULL);
    const char *reason = verdict_of(&o, "serializable")->finding.reason;
    cr_expect(strstr(reason, "before T21 appends to it; and so on, until T25 is before T1") &&
                  !strstr(reason, "T22"),
              "%s", reason);
    outcome_clear(&o);
}
