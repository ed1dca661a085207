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

Test (layers, the_user_of_an_instance_is_a_part_of_its_name) {
    outcome o = perform("property('counts', 'each link has its count', function(run)\n"
                        "  local node = run.nodes[0]\n"
                        "  if node['cast.pl.sent'] ~= 3 or node['top.pl.sent'] ~= 1 then\n"
                        "    return 'no' end end)\n" STACK(""),
                        1, NULL);
    cr_expect_eq(verdict_of(&o, "counts")->finding.verdict, VERDICT_HOLDS);
    outcome_clear(&o);
}
