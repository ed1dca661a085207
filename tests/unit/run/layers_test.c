/* Stacks in which several components send, or have the same names. */
#include "test_run.h"

#include <criterion/criterion.h>

/* GO of node 0 sends 1 to 3 through the link of `cast`, and then 4 through that of `top`, which is
 * handled first. Node 1 notes the values. */
#define STACK(faults)                                                                              \
    "local link = algorithm { name = 'pl', provides = 'link', state = { sent = 0 },\n"             \
    "  requests = { SEND = { n = 0 } }, messages = { M = { n = 0 } },\n"                           \
    "  on_request = { SEND = function(me, m) me.sent = me.sent + 1 me:send(1, 'M', m) end },\n"    \
    "  on_message = { M = function(me, m) me:note(tostring(m.n)) end } }\n"                        \
    "local cast = algorithm { name = 'cast', provides = 'cast', uses = { 'link' },\n"              \
    "  requests = { CAST = {} }, on_request = { CAST = function(me)\n"                             \
    "    for n = 1, 3 do me:request('link', 'SEND', { n = n }) end end } }\n"                      \
    "local top = algorithm { name = 'top', provides = 'app', uses = { 'cast', 'link' },\n"         \
    "  requests = { GO = {} }, messages = { M = 'unused' }, on_message = { M = function() end "    \
    "},\n"                                                                                         \
    "  on_request = { GO = function(me)\n"                                                         \
    "    me:request('cast', 'CAST') me:request('link', 'SEND', { n = 4 }) end } }\n"               \
    "return scenario { nodes = 2, run = top { cast = cast { link = link {} }, link = link {} },\n" \
    "  duration = '1s', faults = { at('1ms', request(0, 'GO')), " faults " } }"

static void expect_notes(const char *text, const char *expected)
{
    char *found = notes_of(text, 0, false);
    cr_expect_str_eq(found, expected);
    g_free(found);
}

Test (layers, a_crash_counts_the_messages_of_all_handlers_of_a_step) {
    expect_notes(STACK("at(0, crash(0, { after_sends = 2 }))"), "4;1;");
    expect_notes(STACK("at(0, crash(0, { after_sends = 3, immediately = true }))"), "4;1;2;");
}

Test (layers, each_step_counts_from_zero) {
    expect_notes(STACK("at(0, crash(0, { after_sends = 4 })), at('1ms', request(0, 'GO'))"),
                 "4;1;2;3;4;1;2;3;");
}

Test (layers, a_change_applies_to_each_component_that_has_the_message_with_the_fields) {
    expect_notes(STACK("change('M', nth(1, 2), { n = 9 })"), "9;9;2;3;");
}

Test (layers, a_body_selects_in_each_component_that_has_the_message_with_the_fields) {
    expect_notes(STACK("drop('M', each(), { body = { n = 2 } })"), "4;1;3;");
    expect_notes(STACK("drop('M', each(), { body = { n = 4 } })"), "1;2;3;");
    expect_notes(STACK("change({ sent = 'M', body = { n = 3 } }, nth(1), { n = 9 })"), "4;1;2;9;");
}

/* Both components have a message M. That of `top` is sent first. */
#define TWO_MESSAGES(fields_of_top)                                                                \
    "local function show(me, m) me:note(tostring(m.a)) end\n"                                      \
    "local low = algorithm { name = 'low', provides = 'low', messages = { M = { a = 0 } },\n"      \
    "  requests = { GO = {} }, on_request = { GO = function(me) me:send(1, 'M', {}) end },\n"      \
    "  on_message = { M = show } }\n"                                                              \
    "local top = algorithm { name = 'top', provides = 'app', uses = { 'low' },\n"                  \
    "  messages = { M = { " fields_of_top " } }, on_message = { M = function() end },\n"           \
    "  requests = { GO = {} }, on_request = { GO = function(me)\n"                                 \
    "    me:send(1, 'M', {}) me:request('low', 'GO') end } }\n"                                    \
    "return scenario { nodes = 2, run = top { low = low {} }, duration = '1s',\n"                  \
    "  faults = { at('1ms', request(0, 'GO')), change('M', nth(1), { a = 5 }) } }"

Test (layers, a_change_counts_only_the_messages_that_it_fits) {
    expect_notes(TWO_MESSAGES("b = 0"), "5;");
    expect_notes(TWO_MESSAGES("a = false"), "5;");
    expect_notes(TWO_MESSAGES("a = 0"), "0;");
}

/* The request GO of `low` indicates entries 1 to 3. `mid` passes them on to `top`. The
 * arguments run before a component notes or indicates entry n. */
#define ENTRIES(of_low, of_mid, of_top)                                                            \
    "local function layer(name, below, first) return algorithm { name = name, provides = name,\n"  \
    "  uses = below, messages = { M = {} }, on_message = { M = function() end },\n"                \
    "  requests = { GO = {} }, on_request = { GO = function(me)\n"                                 \
    "    if name == 'top' then me:request('mid', 'GO') end\n"                                      \
    "    if name == 'mid' then me:request('low', 'GO') end end },\n"                               \
    "  indications = { E = { n = 0 } }, on_indication = { E = function(me, m) first(me, m.n)\n"    \
    "    me:note(name .. m.n) me:indicate('E', m) end } } end\n"                                   \
    "local low = algorithm { name = 'low', provides = 'low', requests = { GO = {} },\n"            \
    "  messages = { M = {} }, on_message = { M = function() end },\n"                              \
    "  indications = { E = { n = 0 } }, on_request = { GO = function(me)\n"                        \
    "    for n = 1, 3 do " of_low " me:indicate('E', { n = n }) end end } }\n"                     \
    "local mid = layer('mid', { 'low' }, function(me, n) " of_mid " end)\n"                        \
    "local top = layer('top', { 'mid' }, function(me, n) " of_top " end)\n"                        \
    "return scenario { nodes = 2, run = top { mid = mid { low = low {} } }, duration = '1s',\n"    \
    "  faults = { at(0, crash(0, { after_sends = 0 })), at('1ms', request(0, 'GO')) } }"
#define SENDS_AT(n) "if n == " #n " then me:send(1, 'M') end"

Test (layers, a_component_runs_no_handler_after_the_one_in_which_it_crashes) {
    expect_notes(ENTRIES("", SENDS_AT(1), ""), "");
    expect_notes(ENTRIES("", SENDS_AT(2), ""), "mid1;top1;");
}

Test (layers, a_component_above_the_crash_stops_at_its_first_message) {
    expect_notes(ENTRIES(SENDS_AT(3), "", ""), "mid1;mid2;top1;top2;");
    expect_notes(ENTRIES(SENDS_AT(3), SENDS_AT(1), ""), "");
    expect_notes(ENTRIES(SENDS_AT(3), "", SENDS_AT(1)), "mid1;mid2;");
}

/* `top` requests GO of `low` and then of `mid`, which therefore handles it before E. */
Test (layers, a_component_that_loses_a_request_in_a_crash_handles_no_later_indication) {
    expect_notes(
        "local low = algorithm { name = 'low', provides = 'low', requests = { GO = {} },\n"
        "  messages = { M = {} }, on_message = { M = function() end }, indications = { E = {} },\n"
        "  on_request = { GO = function(me) me:note('low') me:indicate('E') me:send(1, 'M')\n"
        "  end } }\n"
        "local mid = algorithm { name = 'mid', provides = 'mid', uses = { 'low' },\n"
        "  requests = { GO = {} }, on_request = { GO = function(me) me:note('GO') end },\n"
        "  on_indication = { E = function(me) me:note('E') end } }\n"
        "local top = algorithm { name = 'top', provides = 'app', uses = { 'low', 'mid' },\n"
        "  requests = { START = {} }, on_indication = { E = function() end }, on_request = {\n"
        "  START = function(me) me:request('low', 'GO') me:request('mid', 'GO') end } }\n"
        "local shared = low {}\n"
        "return scenario { nodes = 2, run = top { low = shared, mid = mid { low = shared } },\n"
        "  duration = '1s',\n"
        "  faults = { at(0, crash(0, { after_sends = 0 })), at('1ms', request(0, 'START')) } }",
        "low;");
}

Test (layers, the_user_of_an_instance_is_a_part_of_its_name) {
    outcome o = perform("property('counts', 'each link has its count', function(run)\n"
                        "  local node = run.nodes[0]\n"
                        "  if node['cast.pl.sent'] ~= 3 or node['top.pl.sent'] ~= 1 then\n"
                        "    return 'no' end end)\n" STACK(""),
                        1, NULL);
    cr_expect_eq(verdict_of(&o, "counts")->finding.verdict, VERDICT_HOLDS);
    outcome_clear(&o);
}
