/* A crash can lose what was written after the last dasim_sync(), whoever requests it. A run in
 * which nobody can request it makes no copies (sim/run/session.c). */
#include "explanations.h"

#include <criterion/criterion.h>

static const char store[] =
    "local crashes = crash(0, { stable = 'unsynced lost', lasts = '1ms' }) "
    "local store = algorithm { name = 'store', requests = { WRITE = { value = 0 }, READ = {} }, "
    "stable = { value = 0 }, on_request = { "
    "WRITE = function(me, m) me.value = m.value if m.value < 5 then me:sync() end end, "
    "READ = function(me) me:note(me.value) end } } "
    "%s return scenario { nodes = 1, run = store {}, duration = '9ms', %s faults = { %s "
    "at('1ms', request(0, 'WRITE', { value = 4 })), at('2ms', request(0, 'WRITE', { value = 5 })), "
    "at('5ms', request(0, 'READ')) } }";

static const struct {
    const char *name, *before, *keys, *faults, *notes;
} requests[] = {
    {"nobody", "", "", "", "5;"},
    {"another crash", "", "", "at('3ms', crash(0, { lasts = '1ms' })),", "5;"},
    {"a fault", "", "", "at('3ms', crashes),", "4;"},
    {"a function for call()", "", "", "at('3ms', call(function() act(crashes) end)),", "4;"},
    {"a function for on()",
     "on({ request = 'WRITE' }, function(e) if e.body.value == 5 then act(crashes) end end)", "",
     "", "4;"},
    {"a process", "", "processes = { process(0, function(p) p:sleep('3ms') act(crashes) end) },",
     "", "4;"},
};

Test (disk, any_part_of_a_scenario_can_request_that_unsynced_writes_are_lost) {
    for (size_t i = 0; i < G_N_ELEMENTS(requests); i++) {
        char *text =
            g_strdup_printf(store, requests[i].before, requests[i].keys, requests[i].faults);
        for (uint64_t restore_after = 0; restore_after < 5; restore_after += 4) {
            char *printed = notes_of(text, restore_after, false);
            cr_expect_str_eq(printed, requests[i].notes, "%s: %s", requests[i].name, printed);
            g_free(printed);
        }
        g_free(text);
    }
}

Test (disk, a_handler_does_not_sync_after_its_crash) {
    static const struct {
        const char *moment, *notes;
    } cases[] = {{"0", "1;"},
                 {"0, immediately = true", "1;"},
                 {"1, immediately = true", "1;"},
                 {"1", "2;"},
                 {"2", "2;"},
                 {"3, immediately = true", "2;"},
                 {"3", "3;"}};
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        char *text = g_strdup_printf(
            "local a = algorithm { name = 'a', requests = { GO = {} }, stable = { n = 0 }, "
            "messages = { M = {} }, on_message = { M = function() end }, "
            "on_boot = function(me, recovering) if recovering then me:note(me.n) end end, "
            "on_request = { GO = function(me) me.n = 1 me:sync() me:send(1, 'M') "
            "me.n = 2 me:sync() me:broadcast('M') me.n = 3 me:sync() me:send(1, 'M') end } } "
            "return scenario { nodes = 3, run = a {}, duration = '9ms', faults = { at('1ms', "
            "crash(0, { stable = 'unsynced lost', lasts = '1ms', after_sends = %s }), "
            "request(0, 'GO')) } }",
            cases[i].moment);
        char *printed = notes_of(text, 0, false);
        cr_expect_str_eq(printed, cases[i].notes, "%s: %s", cases[i].moment, printed);
        g_free(printed);
        g_free(text);
    }
}

Test (disk, after_a_lost_disk_a_crash_loses_unsynced_writes_but_not_the_first_values) {
    char *printed = notes_of(
        "local a = algorithm { name = 'a', requests = { WRITE = {} }, stable = { n = 5 }, "
        "on_boot = function(me, recovering) me:note(me.n) if not recovering then me:sync() end "
        "end, on_request = { WRITE = function(me) me.n = 7 end } } "
        "return scenario { nodes = 1, run = a {}, duration = '9ms', faults = { "
        "at('1ms', crash(0, { stable = 'lost', lasts = '1ms' })), at('3ms', request(0, 'WRITE')), "
        "at('4ms', crash(0, { stable = 'unsynced lost', lasts = '1ms' })) } }",
        0, false);
    cr_expect_str_eq(printed, "5;5;5;");
    g_free(printed);
}

/* Node 0 needs 5 ms for each message, and 20 ms for each sync. */
Test (disk, a_slow_node_does_nothing_else_during_a_sync) {
    static const struct {
        const char *faults, *notes;
    } cases[] = {{"request(1, 'SEND'), request(1, 'SEND'))", "6ms;31ms;"},
                 {"request(1, 'SEND')), at('9ms', slow(0, '5ms', { lasts = '1ms' })), "
                  "at('12ms', request(1, 'SEND'))",
                  "6ms;26ms;"}, /* the node is fast again before the sync ends */
                 {"request(0, 'WRITE'), request(0, 'WRITE'))", "21ms;41ms;"}};
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        char *text = g_strdup_printf(
            "local a = algorithm { name = 'a', requests = { SEND = {}, WRITE = {} }, "
            "messages = { M = 'm', DONE = 'done' }, stable = { n = 0 }, on_request = { "
            "SEND = function(me) me:send(0, 'M') end, "
            "WRITE = function(me) me:sync() me:send(1, 'DONE') end }, on_message = { "
            "M = function(me) me:note(tostring(me:clock())) me:sync() end, "
            "DONE = function(me) me:note(tostring(me:clock())) end } } "
            "return scenario { nodes = 2, run = a {}, duration = '1s', faults = { "
            "at('0ms', slow(0, '5ms'), disk(0, { slow = '20ms' }), %s } }",
            cases[i].faults);
        char *printed = notes_of(text, 0, false);
        cr_expect(g_str_has_suffix(printed, cases[i].notes), "%s: %s", cases[i].faults, printed);
        g_free(printed);
        g_free(text);
    }
}

Test (disk, a_crash_before_a_sync_follows_the_earlier_effects_of_the_handler) {
    static const struct {
        const char *stable, *notes;
    } cases[] = {{"unsynced lost", "before;0;sent;"}, {"kept", "before;1;sent;"}};
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        char *text = g_strdup_printf(
            "local a = algorithm { name = 'a', requests = { GO = {}, IDLE = {} }, "
            "stable = { n = 0 }, messages = { M = {} }, "
            "on_message = { M = function(me) me:note('sent') end }, "
            "on_boot = function(me, recovering) if recovering then me:note(me.n) end me:sync() end,"
            "on_request = { IDLE = function() end, GO = function(me) me.n = 1 me:note('before') "
            "me:send(1, 'M') me:sync() me.n = 2 me:note('after') me:send(1, 'M') me:sync() end } } "
            "return scenario { nodes = 2, run = a {}, duration = '9ms', links = { latency = '3ms' "
            "}, faults = { at('1ms', crash(0, { stable = '%s', lasts = '1ms', before_sync = true "
            "}), request(0, 'IDLE')), at('2ms', request(0, 'GO')) } }",
            cases[i].stable);
        for (uint64_t restore_after = 0; restore_after < 5; restore_after += 4) {
            char *printed = notes_of(text, restore_after, false);
            cr_expect_str_eq(printed, cases[i].notes, "%s: %s", cases[i].stable, printed);
            g_free(printed);
        }
        g_free(text);
    }
}

Test (disk, after_a_crash_before_a_sync_no_component_above_syncs) {
    char *printed = notes_of(
        "local function boot(me, recovering) if recovering then me:note(me.n) end me:sync() end "
        "local low = algorithm { name = 'low', provides = 'wal', requests = { ADD = {} }, "
        "indications = { DONE = {} }, stable = { n = 0 }, on_boot = boot, "
        "on_request = { ADD = function(me) me.n = 1 me:indicate('DONE') me:sync() end } } "
        "local up = algorithm { name = 'up', uses = { 'wal' }, requests = { PUT = {} }, "
        "stable = { n = 0 }, on_boot = boot, "
        "on_request = { PUT = function(me) me:request('wal', 'ADD') end }, on_indication = { "
        "DONE = function(me) me:note('done') me.n = 1 me:sync() me:note('synced') end } } "
        "return scenario { nodes = 1, run = up { wal = low {} }, duration = '9ms', faults = { "
        "at('1ms', crash(0, { stable = 'unsynced lost', lasts = '1ms', before_sync = true }), "
        "request(0, 'PUT')) } }",
        0, false);
    cr_expect_str_eq(printed, "done;0;0;");
    g_free(printed);
}

Test (disk, a_fault_that_hits_no_sync_is_listed_as_missed) {
    static const struct {
        const char *fault;
        bool is_missed;
    } cases[] = {
        {"at('0.5ms', disk(0, { full = true, lasts = '1ms' }))", false},
        {"at('3ms', disk(0, { full = true }))", true},
        {"at('3ms', disk(0, { slow = '1ms' }))", true},
        {"at('3ms', disk(random_node(), { fails = '50%' }))", true},
        {"at('0.5ms', disk(0, { slow = '1us' })), at('3ms', disk(0, {}))", false},
        {"at('0.5ms', disk(0, { slow = '1us' })), at('0.5ms', disk(1, { slow = '1us' }))", true},
        {"at('0.5ms', call(function() for i = 1, 0, -1 do "
         "act(disk(i, { slow = '1us', lasts = '5ms' })) end end))",
         false},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        char *text = g_strdup_printf(
            "local a = algorithm { name = 'a', requests = { GO = {} }, stable = { n = 0 }, "
            "on_request = { GO = function(me) me.n = 1 me:sync() end } } "
            "return scenario { nodes = 2, run = a {}, duration = '9ms', "
            "faults = { at('1ms', request(0, 'GO')), %s } }",
            cases[i].fault);
        expect_words(text, "its node did not sync while it lasted", cases[i].is_missed);
        g_free(text);
    }
}
