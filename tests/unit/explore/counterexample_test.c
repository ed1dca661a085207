/* A violation that a search finds is of use only if a scenario shows it. */
#include "explore/confirm.h"

#include "../scenario_text.h"

/* Does a scenario repeat the run that violates a property? Also true if nothing is violated. */
static bool is_repeated(const char *text, const char *list)
{
    scenario *s = load_text(text, 1);
    exploration x = {0};
    catalogue *modules = modules_of_build();
    cr_assert(list == NULL || explore_faults(&x, list, NULL));
    cr_assert(explore_prepare(&x, s, NULL) && explore_run(&x, NULL), "%s", text);
    cr_assert(g_file_set_contents(s->file, text, -1, NULL));
    char *run = explore_confirm(&x, modules);
    bool is = x.result.steps == NULL || run != NULL;
    g_unlink(s->file);
    g_free(run);
    catalogue_free(modules);
    explore_clear(&x);
    scenario_free(s);
    return is;
}

/* A process that can continue in the last step of the search must not do so in the run. */
Test (counterexample, shows_what_a_fault_does_to_processes_that_lock) {
    static const char *const locks[] = {"carvalho_roucairol", "coordinator", "maekawa",
                                        "naimi_trehel",       "raymond",     "ricart_agrawala",
                                        "suzuki_kasami",      "token_ring"};
    static const char *const lists[] = {"duplicate 1", "crash 1 of 1", "loss 1"};
    for (size_t i = 0; i < G_N_ELEMENTS(locks) * G_N_ELEMENTS(lists); i++) {
        const char *list = lists[i % G_N_ELEMENTS(lists)];
        char *text = g_strdup_printf(
            "local function add(p) local x = p:attach('x', 'rw')\n"
            "  p:lock(0) p:write(x, 0, p:read(x, 0) + 1) p:unlock(0) end\n"
            "return scenario { nodes = 2, run = { mutex.%s {}, channel.shared_memory {} },\n"
            "  processes = { process(0, add), process(1, add), process(1, add) } }",
            locks[i / G_N_ELEMENTS(lists)]);
        cr_expect(is_repeated(text, list), "%s: %s", list, text);
        g_free(text);
    }
}

/* After the first one has arrived, its copies do not hand on the token. */
Test (counterexample, shows_a_token_that_was_duplicated) {
    cr_expect(is_repeated("return scenario { nodes = 3, run = mutex.token_ring {},\n"
                          "  workload = lock_clients { entries = 1 }, expect = {\n"
                          "    mutual_exclusion = 'any', every_request_granted = 'any',\n"
                          "    single_token = 'holds' } }",
                          "duplicate 1"));
}

Test (counterexample, is_written_into_any_file) {
    static const char *const starts[] = {"local delay, process = 1, 2 return",
                                         "if false then return scenario { nodes = 1 } end\nreturn",
                                         "local function make(delay) return"};
    for (size_t i = 0; i < G_N_ELEMENTS(starts); i++) {
        char *text = g_strdup_printf(
            "property('p', 'node 2 is not first', function(run) local e = run.GRANTED[1]\n"
            "  if e and e.node == 2 then return 'it is', e end end)\n"
            "%s scenario { nodes = 3, run = mutex.coordinator {},\n"
            "  workload = lock_clients { entries = 1 } } %s",
            starts[i], i == 2 ? "end return make(1)" : "");
        cr_expect(is_repeated(text, NULL), "%s", text);
        g_free(text);
    }
}

Test (counterexample, shows_a_client_that_requests_again_after_it_has_lost_the_resource) {
    cr_expect(is_repeated(
        "local once = algorithm { name = 'once', provides = 'mutex', state = { used = false },\n"
        "  promises = { 'every_request_granted' },\n"
        "  on_timer = { t = function(me) me:indicate('LOST') end },\n"
        "  on_request = { RELEASE = function() end, ACQUIRE = function(me) if not me.used then\n"
        "    me.used = true me:indicate('GRANTED') me:arm('t', '1ms') end end } }\n"
        "return scenario { nodes = 1, run = once {},\n"
        "  workload = lock_clients { entries = 1, hold = '2ms' } }",
        NULL));
}

/* One of 36 runs. */
Test (counterexample, finds_a_seed_that_draws_the_random_numbers) {
    cr_expect(is_repeated(
        "local dice = algorithm { name = 'dice', provides = 'dice', requests = { THROW = {} },\n"
        "  indications = { RESULT = { value = 0 } }, on_request = { THROW = function(me)\n"
        "    me:indicate('RESULT', { value = me:random(6) + me:random(6) }) end } }\n"
        "property('never_two_sixes', 'the sum is less than 10', function(run)\n"
        "  for _, e in ipairs(run.RESULT) do if e.value >= 10 then return '10' end end end)\n"
        "return scenario { nodes = 1, run = dice {}, duration = '1s',\n"
        "  faults = { at('1ms', request(0, 'THROW')) } }",
        NULL));
}

/* A search has an order for timers that expire together; a run cannot choose it. */
Test (counterexample, shows_runs_in_which_timers_expire_at_the_same_time) {
    cr_expect(is_repeated("return scenario { nodes = 3, links = { latency = '1ms' },\n"
                          "  run = memory.write_invalidate { manager = 0, retransmit = '20ms' },\n"
                          "  workload = programs { [1] = { write(0, 1) },\n"
                          "    [2] = { wait('20ms'), read(1), read(0) } }, objects = 2 }",
                          "crash 1"));
    cr_expect(is_repeated("local beats = algorithm { name = 'beats', messages = { BEAT = '!' },\n"
                          "  on_boot = function(me) me:arm('a', '10ms') me:arm('b', '20ms') end,\n"
                          "  on_timer = { a = function(me) me:arm('a', '10ms') end,\n"
                          "    b = function(me) me:broadcast('BEAT') end }, state = {},\n"
                          "  on_message = { BEAT = function(me) me:check(false, 'none') end } }\n"
                          "return scenario { nodes = 3, links = { latency = '1ms' },\n"
                          "  run = beats {}, duration = '1s' }",
                          "loss 1"));
}

/* The request must come before the message that the node sends itself at the release. */
Test (counterexample, shows_a_release_and_a_request_at_the_same_instant) {
    cr_expect(is_repeated(
        "local a = algorithm { name = 'a', provides = 'mutex', messages = { DONE = 'done' },\n"
        "  state = { leaves = false }, on_message = { DONE = function(me) me.leaves = false end "
        "},\n"
        "  on_request = { RELEASE = function(me) me.leaves = true me:send(me.id, 'DONE') end,\n"
        "    ACQUIRE = function(me) me:check(not me.leaves, 'left') me:indicate('GRANTED') end } "
        "}\n"
        "return scenario { nodes = 1, run = a {}, workload = lock_clients { entries = 2 } }",
        NULL));
}
