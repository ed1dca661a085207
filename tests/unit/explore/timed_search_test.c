/* Searches that know the time. */
#include "explore/explore.h"
#include "plain_search.h"

#include "../scenario_text.h"

#include <inttypes.h>

/* Two clients of a coordinator that gives up a holder whose answer is late. An answer to QUERY can
 * take 20 ms: two messages of 10 ms. */
static search_end end_with_timeout(int alive_timeout)
{
    char *text = g_strdup_printf(
        "return scenario { nodes = 2, links = { latency = uniform(\"5ms\", \"10ms\") },\n"
        "run = mutex.coordinator { request_timeout = \"20ms\", alive_timeout = \"%dms\" },\n"
        "workload = lock_clients { entries = 1, think = uniform(0, \"5ms\"),\n"
        "hold = uniform(\"35ms\", \"40ms\") } }",
        alive_timeout);
    scenario *s = load_text(text, 1);
    exploration x = {0};
    cr_assert(explore_prepare(&x, s, NULL) && explore_run(&x, NULL));
    search_end end = x.result.end;
    explore_clear(&x);
    scenario_free(s);
    g_free(text);
    return end;
}

Test (timed_search, finds_the_exact_bound_of_a_timeout) {
    cr_expect_eq(end_with_timeout(20), SEARCH_OVERLAP);
    cr_expect_eq(end_with_timeout(21), SEARCH_COMPLETE);
}

/* Returns true if there is no violation: then both searches have also counted the same. */
static bool expect_same_search(const char *text, const char *list, search_options with)
{
    scenario *s = load_text(text, 1);
    exploration x = {.options = with}, other = {0};
    cr_assert(list == NULL || explore_faults(&x, list, NULL));
    cr_assert(explore_prepare(&x, s, NULL) && explore_run(&x, NULL), "%s", text);
    cr_assert(explore_prepare(&other, s, NULL));
    const search_end end = x.first.end;
    const GArray *steps = x.about != &x.first ? NULL : x.result.steps;
    bool is_endless = end == SEARCH_STARVES;
    uint32_t ticks =
        steps && !is_endless ? g_array_index(steps, search_step, steps->len - 1).at : 16;
    search_options options = x.options;
    options.clients = x.clients;
    options.latency = x.latency;
    plain_result plain = plain_search(other.world, other.component, &options, ticks, NULL);
    if (end == SEARCH_COMPLETE) {
        cr_expect_eq(x.first.states, plain.states, "%s, %s: %" PRIu64 " and %" PRIu64 " states",
                     text, list, x.first.states, plain.states);
        cr_expect(x.about != &x.first || x.result.transitions == plain.transitions,
                  "%s, %s: %" PRIu64 " and %" PRIu64 " steps", text, list, x.result.transitions,
                  plain.transitions);
    }
    if (end == SEARCH_OVERLAP) {
        cr_expect(plain.overlaps, "%s, %s", text, list);
    } else if (end == SEARCH_WAITS) {
        cr_expect(plain.overlaps || plain.waits, "%s, %s", text, list);
    } else {
        cr_expect(end == SEARCH_COMPLETE || is_endless, "%d: %s", end, text);
        cr_expect_not(plain.overlaps || plain.waits, "%s, %s", text, list);
    }
    bool is_safe = end == SEARCH_COMPLETE;
    explore_clear(&x);
    explore_clear(&other);
    scenario_free(s);
    return is_safe;
}

#define LEASE_IN_LUA                                                                               \
    "(algorithm { name = \"lease\", provides = \"mutex\",\n"                                       \
    "  messages = { ASK = { \"asks at {at}\", at = 0 * ms }, GRANT = \"\", RETURN = \"\" },\n"     \
    "  state = { holder = nobody, next = nobody, waits = false, since = 0 * ms },\n"               \
    "  on_request = { ACQUIRE = function(me) me.waits = true ask(me) end,\n"                       \
    "    RELEASE = function(me) me:send(0, \"RETURN\") end },\n"                                   \
    "  on_message = {\n"                                                                           \
    "    ASK = function(me, m)\n"                                                                  \
    "      if me.holder == nobody or me.holder == m.from then grant(me, m.from)\n"                 \
    "      else me.next = m.from end end,\n"                                                       \
    "    RETURN = function(me, m) if me.holder == m.from then free(me) end end,\n"                 \
    "    GRANT = function(me) if me.waits then\n"                                                  \
    "      me.waits = false me:indicate(\"GRANTED\") end end },\n"                                 \
    "  on_timer = { again = function(me) if me.waits then ask(me) end end,\n"                      \
    "    lease = function(me) if me:clock() - me.since >= 7 * ms then free(me)\n"                  \
    "      else me:arm(\"lease\", \"2ms\") end end } }) {}\n"

#define LEASE_FUNCTIONS                                                                            \
    "function ask(me) me:send(0, \"ASK\", { at = me:clock() }) me:arm(\"again\", \"3ms\") end\n"   \
    "function grant(me, to) me.holder = to me.since = me:clock() me:send(to, \"GRANT\")\n"         \
    "  me:arm(\"lease\", \"4ms\") end\n"                                                           \
    "function free(me) local next = me.next me.holder = nobody me.next = nobody\n"                 \
    "  if next ~= nobody then grant(me, next) end end\n"

Test (timed_search, agrees_with_a_plain_search_whose_clocks_run) {
    uint32_t safe = 0;
    static const char *const locks[] =
        {"mutex.coordinator { request_timeout = \"3ms\", alive_timeout = \"4ms\" }",
         "mutex.coordinator { request_timeout = \"4ms\", lease = \"9ms\" }",
         "mutex.ricart_agrawala { request_timeout = \"3ms\" }",
         "mutex.suzuki_kasami { regenerate = \"9ms\" }", LEASE_IN_LUA};
    static const char *const links[] = {"latency = uniform(\"1ms\", \"2ms\")",
                                        "latency = uniform(0, \"2ms\"), fifo = true"};
    static const char *const list[] = {NULL, "loss 1", "duplicate 1", "crash 1 of 1"};
    for (size_t i = 0; i < G_N_ELEMENTS(locks) * G_N_ELEMENTS(links) * G_N_ELEMENTS(list); i++) {
        size_t k = i / G_N_ELEMENTS(list);
        char *text =
            g_strdup_printf(LEASE_FUNCTIONS
                            "return scenario { nodes = 2, run = %s, links = { %s },\n"
                            "workload = lock_clients { entries = 1, think = uniform(0, \"1ms\"),\n"
                            "hold = \"3ms\" } }",
                            locks[k / G_N_ELEMENTS(links)], links[k % G_N_ELEMENTS(links)]);
        safe += expect_same_search(text, list[i % G_N_ELEMENTS(list)], (search_options){0});
        g_free(text);
    }
    cr_expect_geq(safe, 20, "only %u searches were complete", safe);
}

/* The holder of this lock is chosen by node 0, which accepts no request meanwhile, nor for 2 ms
 * afterwards. No message matters twice, and each contains its sender. */
Test (timed_search, agrees_if_messages_wait_or_stay_or_hide_their_sender) {
    static const char text[] =
        "local shy = algorithm { name = \"shy\", provides = \"mutex\",\n"
        "  messages = { ASK = { \"\", who = 0 }, GRANT = \"\", RETURN = { \"\", who = 0 } },\n"
        "  state = { holder = nobody, served = 0, rests = false, waits = false },\n"
        "  on_request = {\n"
        "    ACQUIRE = function(me) me.waits = true me:send(0, \"ASK\", { who = me.id }) end,\n"
        "    RELEASE = function(me) me:send(0, \"RETURN\", { who = me.id }) end },\n"
        "  on_message = {\n"
        "    ASK = function(me, m) if me.served & 1 << m.who == 0 then\n"
        "      me.served = me.served | 1 << m.who\n"
        "      me.holder = m.who me:send(m.who, \"GRANT\") end end,\n"
        "    RETURN = function(me, m) if me.holder == m.who and not me.rests then\n"
        "      me.rests = true me:arm(\"rest\", \"2ms\") end end,\n"
        "    GRANT = function(me) if me.waits then\n"
        "      me.waits = false me:indicate(\"GRANTED\") end end },\n"
        "  on_timer = { rest = function(me) me.rests = false me.holder = nobody end },\n"
        "  accepts = { ASK = function(me) return me.holder == nobody end } }\n"
        "return scenario { nodes = 3, run = shy {}, links = { latency = \"1ms\",\n"
        "  link(1, any(), { latency = uniform(\"2ms\", \"3ms\") }) },\n"
        "  workload = lock_clients { entries = 1, clients = { 1, 2 },\n"
        "    think = uniform(0, \"1ms\"), hold = \"1ms\" } }";
    cr_expect(expect_same_search(text, NULL, (search_options){0}));
    cr_expect(expect_same_search(text, NULL, (search_options){.is_anonymous = true}));
    cr_expect(expect_same_search(text, NULL, (search_options){.keeps = true}));
    expect_same_search(text, "loss 1", (search_options){0});
}

/* Both nodes lock. A pause that ends in time delays timers, clients and messages. */
Test (timed_search, agrees_with_a_plain_search_about_pauses) {
    static const char *const locks[] =
        {"mutex.coordinator { request_timeout = \"3ms\", alive_timeout = \"4ms\" }",
         "mutex.ricart_agrawala { request_timeout = \"3ms\" }"};
    for (size_t i = 0; i < G_N_ELEMENTS(locks); i++) {
        char *text = g_strdup_printf("return scenario { nodes = 2, run = %s,\n"
                                     "links = { latency = \"1ms\" }, workload = lock_clients {\n"
                                     "entries = 1, think = uniform(0, \"1ms\"), hold = \"2ms\" } }",
                                     locks[i]);
        expect_same_search(text, "pause 1 for 2ms", (search_options){0});
        expect_same_search(text, "pause 1 for 5ms", (search_options){0});
        g_free(text);
    }
}

/* The clients of a node begin their entry again when it returns, after their time to think. */
Test (timed_search, agrees_with_a_plain_search_about_restarts) {
    static const char *const locks[] =
        {"mutex.coordinator { request_timeout = \"3ms\", alive_timeout = \"4ms\" }",
         "mutex.coordinator { request_timeout = \"4ms\", lease = \"9ms\" }",
         "mutex.ricart_agrawala { request_timeout = \"3ms\" }"};
    for (size_t i = 0; i < G_N_ELEMENTS(locks); i++) {
        char *text = g_strdup_printf("return scenario { nodes = 2, run = %s,\n"
                                     "links = { latency = \"1ms\" }, workload = lock_clients {\n"
                                     "entries = 1, think = uniform(0, \"1ms\"), hold = \"2ms\" } }",
                                     locks[i]);
        expect_same_search(text, "restart 1", (search_options){0});
        expect_same_search(text, "restart 1 of 1", (search_options){0});
        g_free(text);
    }
}

/* The copy directly follows the original, as in a run: it cannot arrive after a later message. */
Test (timed_search, keeps_the_order_of_a_link_for_copies) {
    expect_same_search("return scenario { nodes = 2, run = mutex.suzuki_kasami {\n"
                       "regenerate = \"11ms\" },\n"
                       "links = { latency = uniform(\"3ms\", \"4ms\"), fifo = true },\n"
                       "workload = lock_clients { entries = 2, think = uniform(\"2ms\", \"4ms\"),\n"
                       "hold = uniform(\"4ms\", \"6ms\") } }",
                       "duplicate 1", (search_options){0});
}

Test (timed_search, waits_for_a_timer_of_more_than_65535_ticks) {
    scenario *s = load_text("return scenario { nodes = 2, run = mutex.coordinator {\n"
                            "request_timeout = \"100s\", lease = \"100s\" },\n"
                            "workload = lock_clients { entries = 2, hold = \"1ms\" } }",
                            1);
    exploration x = {0};
    cr_assert(explore_faults(&x, "crash 1 of 1", NULL));
    cr_assert(explore_prepare(&x, s, NULL) && explore_run(&x, NULL));
    cr_expect_eq(x.result.end, SEARCH_COMPLETE, "%d", x.result.end);
    explore_clear(&x);
    scenario_free(s);
}
