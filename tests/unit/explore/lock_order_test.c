/* Properties of locks for which a second search remembers more: entries, requests and tokens. */
#include "explore/explore.h"
#include "plain_search.h"

#include "../scenario_text.h"

#define BYPASS(run)                                                                                \
    "local function enter(n) return function(p)\n"                                                 \
    "  for i = 1, n do p:lock(0) p:unlock(0) end end end\n"                                        \
    "return scenario { nodes = 3, run = mutex." run ",\n"                                          \
    "  processes = { process(0, enter(4)), process(1, enter(1)) },\n"                              \
    "  expect = { mutual_exclusion = \"any\", every_request_granted = \"any\",\n"                  \
    "             bounded_bypass = \"holds\" } }"

/* The simple search remembers everything that has happened, and the other one only what matters. */
static void expect_the_same(const char *text, const property *p, bool is_violated)
{
    scenario *s = load_text(text, 1);
    exploration x = {.options.times.is_free = true}, other = x;
    cr_assert(explore_prepare(&x, s, NULL) && explore_run(&x, NULL), "%s", text);
    const char *violated = explore_violated(&x);
    cr_expect_str_eq(violated ? violated : "", is_violated ? p->name : "", "%s", text);
    cr_assert(explore_prepare(&other, s, NULL));
    search_options options = other.options;
    options.clients = other.clients;
    GPtrArray *properties = g_ptr_array_new();
    g_ptr_array_add(properties, (gpointer)(uintptr_t)p);
    plain_result plain = plain_search(other.world, other.component, &options, 0, properties);
    cr_expect_eq(plain.is_false || plain.waits, is_violated, "%s", text);
    cr_expect(is_violated || x.of_lock[2].extent.states <= plain.states, "%s", text);
    g_ptr_array_free(properties, TRUE);
    explore_clear(&x);
    explore_clear(&other);
    scenario_free(s);
}

Test (lock_order, forgets_only_entries_that_do_not_matter) {
    expect_the_same(BYPASS("coordinator {}"), &bounded_bypass, true);
    expect_the_same(BYPASS("raymond {}"), &bounded_bypass, true);
    expect_the_same(BYPASS("token_ring {}"), &bounded_bypass, false);
    expect_the_same(BYPASS("maekawa {}"), &bounded_bypass, false);
}

/* Returns the property that is violated, "" if none is. Takes the text. */
static const char *violated_in(char *text, const char *list)
{
    static char name[64];
    scenario *s = load_text(text, 1);
    exploration x = {.options.times.is_free = true};
    cr_assert(list == NULL || explore_faults(&x, list, NULL));
    cr_assert(explore_prepare(&x, s, NULL) && explore_run(&x, NULL), "%s", text);
    const char *violated = explore_violated(&x);
    g_strlcpy(name, violated ? violated : "", sizeof name);
    explore_clear(&x);
    scenario_free(s);
    g_free(text);
    return name;
}

static const char *violated_by(const char *run, const char *wanted, const char *list)
{
    return violated_in(g_strdup_printf("return scenario { nodes = 3, run = mutex.%s {},\n"
                                       "  workload = lock_clients { entries = 2 }, expect = {\n"
                                       "  mutual_exclusion = \"any\", %s = \"holds\",\n"
                                       "  every_request_granted = \"any\" } }",
                                       run, wanted),
                       list);
}

/* Two clients that lock two resources, the second one in this order. */
static const char *violated_with(int first, int second)
{
    return violated_in(g_strdup_printf("local function both(a, b) return function(p)\n"
                                       "  p:lock(a) p:lock(b) p:unlock(b) p:unlock(a) end end\n"
                                       "return scenario { nodes = 2, resources = 2,\n"
                                       "  run = mutex.coordinator {}, processes = {\n"
                                       "    process(0, both(0, 1)), process(1, both(%d, %d)) },\n"
                                       "  expect = { every_request_granted = \"any\",\n"
                                       "             no_deadlock = \"holds\" } }",
                                       first, second),
                       NULL);
}

Test (lock_order, finds_deadlocks) {
    cr_expect_str_eq(violated_with(1, 0), "no_deadlock");
    cr_expect_str_eq(violated_with(0, 1), "");
}

Test (lock_order, finds_a_deadlock_that_a_lease_ends) {
    scenario *s =
        load_text("local function both(a, b) return function(p)\n"
                  "  p:lock(a) p:lock(b) p:unlock(b) p:unlock(a) end end\n"
                  "return scenario { nodes = 3, resources = 2, preempt = false,\n"
                  "  run = mutex.coordinator { lease = '4ms', request_timeout = '50ms' },\n"
                  "  processes = { process(1, both(0, 1)), process(2, both(1, 0)) },\n"
                  "  expect = { every_request_granted = 'any', every_process_ends = 'any',\n"
                  "             mutual_exclusion = 'any', no_deadlock = 'holds' } }",
                  1);
    exploration x = {0};
    GError *error = NULL;
    cr_assert(explore_prepare(&x, s, &error) && explore_run(&x, &error), "%s",
              error ? error->message : "");
    cr_expect_eq(x.result.property, &no_deadlock);
    explore_clear(&x);
    scenario_free(s);
}

/* A lock on node 0 that lets a reader enter unless the condition is true. */
static const char *violated_if_reader_waits(const char *condition)
{
    return violated_in(
        g_strdup_printf(
            "local function ask(reads) return function(me, m)\n"
            "  me:send(0, 'ASK', { resource = m.resource, reads = reads }) end end\n"
            "local entries = list(6, { node = 0, r = 0, reads = false })\n"
            "local lock = algorithm { name = 'own', provides = 'mutex', assumes = { 'shares' },\n"
            "  messages = { ASK = { resource = 0, reads = false }, GRANT = { resource = 0 },\n"
            "    FREE = { resource = 0 } }, state = { queue = entries, held = entries },\n"
            "  on_request = { ACQUIRE = ask(false), ACQUIRE_SHARED = ask(true),\n"
            "    RELEASE = function(me, m) me:send(0, 'FREE', m) end },\n"
            "  on_message = { GRANT = function(me, m) me:indicate('GRANTED', m) end,\n"
            "    ASK = function(me, m)\n"
            "      me.queue:add { node = m.from, r = m.resource, reads = m.reads } end,\n"
            "    FREE = function(me, m) local _, i = me.held:find { node = m.from, r = m.resource "
            "}\n"
            "      me.held:remove(i) end },\n"
            "  on_any = function(me) for i = 1, #me.queue do local e = me.queue[i]\n"
            "    local holder = me.held:find { r = e.r }\n"
            "    if not holder or holder.reads and e.reads and not (%s) then\n"
            "      me.held:add { node = e.node, r = e.r, reads = e.reads }\n"
            "      me:send(e.node, 'GRANT', { resource = e.r }) me.queue:remove(i) return true\n"
            "  end end end }\n"
            "local function both(a, b) return function(p) p:lock(a, { shared = a == 0 })\n"
            "  p:lock(b, { shared = b == 0 }) p:unlock(b) p:unlock(a) end end\n"
            "return scenario { nodes = 4, resources = 2, run = lock {}, processes = {\n"
            "    process(1, both(0, 1)), process(2, both(1, 0)),\n"
            "    process(3, function(p) p:lock(0) p:unlock(0) end) },\n"
            "  expect = { every_request_granted = 'any', no_deadlock = 'holds' } }",
            condition),
        NULL);
}

Test (lock_order, assumes_no_policy_for_readers) {
    cr_expect_str_eq(violated_if_reader_waits("false"), "");
    cr_expect_str_eq(violated_if_reader_waits("me.queue:find { r = e.r, reads = false }"),
                     "no_deadlock");
    cr_expect_str_eq(violated_if_reader_waits("not me.queue:find { r = e.r, reads = false }"),
                     "no_deadlock");
}

/* The order in which the clients came multiplied the states of three philosophers by 50 or more. */
Test (lock_order, a_search_for_deadlocks_remembers_only_the_clients_that_hold_or_wait) {
    scenario *s = load_text(
        "local function both(a, b) return function(p)\n"
        "  p:lock(a) p:lock(b) p:unlock(b) p:unlock(a) end end\n"
        "return scenario { nodes = 4, resources = 3, run = mutex.coordinator {}, processes = {\n"
        "    process(1, both(0, 1)), process(2, both(1, 2)), process(3, both(0, 2)) },\n"
        "  expect = { no_deadlock = \"holds\" } }",
        1);
    exploration x = {0};
    cr_assert(explore_prepare(&x, s, NULL) && explore_run(&x, NULL));
    cr_expect_null(explore_violated(&x));
    cr_expect_eq(explore_extent(&x, &no_deadlock)->states,
                 explore_extent(&x, &mutual_exclusion)->states);
    explore_clear(&x);
    scenario_free(s);
}

Test (lock_order, knows_which_request_happened_before) {
    cr_expect_str_eq(violated_by("ricart_agrawala", "granted_in_order", NULL), "");
    cr_expect_str_eq(violated_by("maekawa", "granted_in_order", NULL), "granted_in_order");
    cr_expect_str_eq(violated_by("coordinator", "granted_in_order", NULL), "");
}

Test (lock_order, counts_a_copy_of_a_token_when_it_is_accepted) {
    cr_expect_str_eq(violated_by("raymond", "single_token", NULL), "");
    cr_expect_str_eq(violated_by("raymond", "single_token", "duplicate 1"), "single_token");
    cr_expect_str_eq(violated_by("suzuki_kasami", "single_token", "loss 1"), "");
}
