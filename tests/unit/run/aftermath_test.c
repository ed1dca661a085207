/* Messages of a broadcast that are in flight when its client has ended. */
#include "test_run.h"

#include <criterion/criterion.h>
#include <string.h>

/* A node passes the message on if `condition` is true. */
#define FLOOD(condition, rest)                                                                     \
    "local function hear(me) if " condition " then me:broadcast('M') end\n"                        \
    "  if not me.knows then me.knows = true me:indicate('DELIVER') end end\n"                      \
    "local a = algorithm { name = 'a', provides = 'broadcast', messages = { M = 'news' },\n"       \
    "  requests = { BROADCAST = { value = 0 } }, indications = { DELIVER = { value = 0 } },\n"     \
    "  state = { knows = false }, on_request = { BROADCAST = hear }, on_message = { M = hear } "   \
    "}\n"                                                                                          \
    "return scenario { run = a {}, " rest ",\n"                                                    \
    "  processes = { process(0, function(p) p:ask('BROADCAST') end) } }"
#define RELIABLE ", expect = { reliable_delivery = 'holds' }"

static uint64_t sent_in(const char *text)
{
    outcome o = perform(text, 1, NULL);
    uint64_t sent = o.result->metrics->sent;
    outcome_clear(&o);
    return sent;
}

Test (aftermath, the_last_broadcast_costs_all_its_messages) {
    cr_expect_eq(sent_in(FLOOD("not me.knows", "nodes = 5")), 20);
    cr_expect_eq(sent_in(FLOOD("not me.knows", "nodes = 5" RELIABLE)), 20);
    cr_expect_eq(sent_in(FLOOD("not me.knows", "nodes = 5, duration = '1s'" RELIABLE)), 20);
}

Test (aftermath, messages_that_go_on_for_ever_do_not_count) {
    cr_expect_eq(sent_in(FLOOD("true", "nodes = 2")), 1);
    cr_expect_eq(sent_in(FLOOD("true", "nodes = 2, duration = '1s'" RELIABLE)), 1);
}

Test (aftermath, the_verdict_names_a_message_that_is_still_in_flight) {
    outcome o = perform(FLOOD("not me.knows", "nodes = 2, duration = '1s', "
                                              "faults = { delay('M', nth(1), '5min') }" RELIABLE),
                        1, NULL);
    cr_expect(strstr(verdict_of(&o, "reliable_delivery")->finding.reason, "still in flight"));
    outcome_clear(&o);
}

Test (aftermath, the_last_request_of_a_workload_costs_all_its_messages) {
    const char *text =
        "local function hear(me) if not me.knows then me.knows = true me:broadcast('M') end end\n"
        "local a = algorithm { name = 'a', messages = { M = 'news' }, state = { knows = false },\n"
        "  requests = { BROADCAST = { value = 0 } }, indications = { OK = {} },\n"
        "  answers = { BROADCAST = 'OK' }, on_message = { M = hear },\n"
        "  on_request = { BROADCAST = function(me) hear(me) me:indicate('OK') end } }\n"
        "return scenario { nodes = 5, run = a {},\n"
        "  workload = request_clients { clients = { 0 }, requests = 1 } }";
    cr_expect_eq(sent_in(text), 20);
}
