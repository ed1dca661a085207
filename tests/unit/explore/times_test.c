/* Times that are no simple intervals: a search allows exactly what a run can have, or says so. */
#include "explore/explore.h"

#include "../scenario_text.h"

#include <string.h>

/* `doubt`: a part of the reason why the result proves nothing. */
static void expect_end(search_end end, const char *doubt, const char *text)
{
    scenario *s = load_text(text, 1);
    exploration x = {0};
    GError *error = NULL;
    bool fine = explore_prepare(&x, s, &error) && explore_run(&x, &error);
    cr_assert(fine, "%s", error ? error->message : "");
    cr_expect_eq(x.result.end, end, "%d: %s", x.result.end, text);
    cr_expect(doubt ? strstr(x.doubt, doubt) != NULL : x.doubt[0] == '\0', "%s: %s", x.doubt, text);
    explore_clear(&x);
    scenario_free(s);
}

/* Node 0 enters 1 ms after its request and stays for 1 ms, and so does node 1. A process continues
 * up to 1 ms after its lock, and after its sleep. */
#define SLOTS(sleep, rest)                                                                         \
    "local slots = algorithm { name = \"slots\", provides = \"mutex\", state = {},\n"              \
    "  promises = { \"mutual_exclusion\" },\n"                                                     \
    "  on_request = { ACQUIRE = function(me) me:arm(\"enter\", \"1ms\") end,\n"                    \
    "    RELEASE = function(me) end },\n"                                                          \
    "  on_timer = { enter = function(me) me:indicate(\"GRANTED\") end } }\n"                       \
    "local function enter(p) p:lock(0) p:sleep(\"1ms\") p:unlock(0) end\n"                         \
    "return scenario { nodes = 2, run = slots {}, " rest " processes = { process(0, enter),\n"     \
    "  process(1, function(p) p:sleep(\"" sleep "\") enter(p) end) } }"

Test (times, processes_continue_some_time_after_a_step) {
    expect_end(SEARCH_OVERLAP, NULL, SLOTS("1200us", ""));
    expect_end(SEARCH_COMPLETE, NULL, SLOTS("1200us", "preempt = false,"));
    expect_end(SEARCH_COMPLETE, NULL, SLOTS("3400us", ""));
    expect_end(SEARCH_COMPLETE, "preempt=false", SLOTS("2400us", ""));
    expect_end(SEARCH_COMPLETE, "preempt=false", SLOTS("1200us", "preempt = \"priorities\","));
}

#define START(workload)                                                                            \
    "local late = algorithm { name = \"late\", provides = \"mutex\", state = { ready = false },\n" \
    "  on_boot = function(me) me:arm(\"ready\", \"3ms\") end,\n"                                   \
    "  on_timer = { ready = function(me) me.ready = true end },\n"                                 \
    "  on_request = { ACQUIRE = function(me) me:check(me.ready, \"ready\")\n"                      \
    "    me:indicate(\"GRANTED\") end, RELEASE = function(me) end } }\n"                           \
    "return scenario { nodes = 1, run = late {},\n"                                                \
    "  workload = lock_clients { " workload ", hold = \"1ms\", entries = 2 } }"

Test (times, clients_begin_after_their_start) {
    expect_end(SEARCH_COMPLETE, NULL, START("start = \"4ms\""));
    expect_end(SEARCH_COMPLETE, NULL, START("start = \"2ms\", think = \"2ms\""));
    expect_end(SEARCH_FAILED, NULL, START("start = \"2ms\""));
}

/* Node 1 sends X, and Y 1 ms later. */
#define BASE(on_message)                                                                           \
    "local news = algorithm { name = \"news\", messages = { X = \"\", Y = \"\" },\n"               \
    "  state = { x = false, y = false }, on_boot = function(me)\n"                                 \
    "    if me.id == 1 then me:send(0, \"X\") me:arm(\"next\", \"1ms\") end end,\n"                \
    "  on_timer = { next = function(me) me:send(0, \"Y\") end,\n"                                  \
    "    late = function(me) me:check(me.y, \"Y was in time\") end },\n"                           \
    "  on_message = { " on_message " } }\n"                                                        \
    "return scenario { nodes = 2, run = news {}, duration = \"1s\",\n"                             \
    "  links = { latency = \"2ms\", base = uniform(\"1ms\", \"9ms\") } }"

Test (times, each_link_has_one_base) {
    expect_end(SEARCH_COMPLETE, NULL,
               BASE("X = function(me) me.x = true end,\n"
                    "Y = function(me) me:check(me.x, \"X was first\") end"));
    expect_end(SEARCH_COMPLETE, "`base`",
               BASE("X = function(me) me:arm(\"late\", \"2ms\") end,\n"
                    "Y = function(me) me.y = true end"));
    expect_end(SEARCH_FAILED, NULL,
               BASE("X = function(me) me:check(false, \"no X\") end, Y = function(me) end"));
}

/* Node 1 checks how long the answer of node 0 has taken. */
#define AGE(condition, latency)                                                                    \
    "local ping = algorithm { name = \"ping\", messages = { PING = \"\", PONG = \"\" },\n"         \
    "  state = { sent = 0 * ms }, on_boot = function(me)\n"                                        \
    "    if me.id == 1 then me.sent = me:clock() me:send(0, \"PING\") end end,\n"                  \
    "  on_message = { PING = function(me) me:send(1, \"PONG\") end, PONG = function(me)\n"         \
    "    local age = me:clock() - me.sent me:check(" condition ", \"in time\") end } }\n"          \
    "return scenario { nodes = 2, run = ping {}, duration = \"1s\",\n"                             \
    "  links = { latency = " latency " } }"

Test (times, matter_if_only_some_ages_are_wrong) {
    expect_end(SEARCH_FAILED, NULL,
               AGE("age < 20 * ms or age > 40 * ms", "uniform(\"1ms\", \"30ms\")"));
    expect_end(SEARCH_COMPLETE, NULL,
               AGE("age < 20 * ms or age > 40 * ms", "uniform(\"1ms\", \"9ms\")"));
    expect_end(SEARCH_FAILED, NULL, AGE("age < 7200 * s", "uniform(\"1h\", \"2h\")"));
}
