#include "loading.h"

#include "drive/lock_clients.h"

#define MS INT64_C(1000000)

static const lock_clients_config *config_of(const scenario *s)
{
    return s->workload.config;
}

Test (workload, every_key_of_lock_clients_arrives) {
    scenario *s =
        load_parts("resources = 3, workload = lock_clients { think = exponential(\"40ms\"), hold = "
                   "\"5ms\", start = uniform(0, \"1ms\"), entries = 50, clients = { 3, 0, 2 }, "
                   "isolated = true, pick = 2, together = 3, ordered = true }");
    const lock_clients_config *w = config_of(s);
    const uint32_t clients[] = {0, 2, 3};
    cr_assert(s->workload.make);
    cr_expect_eq(w->think.kind, DISTRIBUTION_EXPONENTIAL);
    cr_expect_eq(w->hold.a, 5 * MS);
    cr_expect_eq(w->start.b, MS);
    cr_expect_eq(w->entries, 50);
    cr_expect(w->isolated);
    cr_expect(w->pick == PICK_FIXED && w->resource == 2);
    cr_expect(w->together == 3 && w->ordered);
    cr_assert_eq(w->client_count, 3);
    cr_expect_arr_eq(w->clients, clients, sizeof clients);
    scenario_free(s);
}

Test (workload, missing_keys_have_defaults) {
    scenario *s = load_parts("workload = lock_clients {}");
    const lock_clients_config *w = config_of(s);
    cr_expect(s->workload.make && w->clients == NULL && w->entries == 0 && !w->isolated);
    cr_expect(w->pick == PICK_ROUND_ROBIN && w->think.a == 0 && w->hold.a == 0);
    cr_expect(w->together == 1 && !w->ordered);
    scenario_free(s);
    s = load_parts("");
    cr_expect_not(s->workload.make);
    scenario_free(s);
}

Test (workload, clients_without_a_limit_need_a_duration) {
    static const char *const endless[] = {"lock_clients {}", "lock_clients { entries = 0 }"};
    for (size_t i = 0; i < G_N_ELEMENTS(endless); i++) {
        char parts[100], text[200];
        g_snprintf(parts, sizeof parts, "workload = %s", endless[i]);
        scenario *s = load_parts(parts);
        cr_expect(s->workload.make && config_of(s)->entries == 0);
        scenario_free(s);
        g_snprintf(text, sizeof text,
                   "return scenario { nodes = 5, run = mutex.coordinator {}, %s }", parts);
        refuses_text(text,
                     "case.lua:1: scenario { ... } needs a duration, for example duration = "
                     "\"60s\", or a workload with a number of `entries`, `accesses` or `requests`");
    }
}

Test (workload, resources_are_picked_in_turn_or_randomly) {
    scenario *s = load_parts("workload = lock_clients { pick = \"random\" }");
    cr_expect_eq(config_of(s)->pick, PICK_RANDOM);
    scenario_free(s);
    s = load_parts("workload = lock_clients { pick = \"round_robin\" }");
    cr_expect_eq(config_of(s)->pick, PICK_ROUND_ROBIN);
    scenario_free(s);
}

static const struct {
    const char *text, *message;
} wrong[] = {
    {"lock_clients { think = \"-1ms\" }", "lock_clients.think is \"-1ms\", but must be at least 0"},
    {"lock_clients { entries = -1 }",
     "lock_clients.entries is -1, but must be an integer of at least 0"},
    {"lock_clients { clients = { 5 } }", "lock_clients: there is no node 5; the nodes are 0 to 4"},
    {"lock_clients { clients = { 1, 1 } }", "clients contains node 1 twice"},
    {"lock_clients { clients = {} }", "lock_clients.clients is empty; write at least one node"},
    {"lock_clients { clients = { \"all\" } }",
     "entry 1 of clients is \"all\", but must be an integer from 0 to 1073741823"},
    {"lock_clients { clients = 3 }", "lock_clients.clients is 3, but must be a table { ... }"},
    {"lock_clients { pick = 1 }", "lock_clients.pick is 1, but must be a resource from 0 to 0"},
    {"lock_clients { pick = \"randm\" }", "lock_clients.pick is \"randm\", but must be "
                                          "\"round_robin\" or \"random\"; did you mean 'random'?"},
    {"lock_clients { together = 0 }",
     "lock_clients.together is 0, but must be an integer from 1 to 64"},
    {"lock_clients { together = 65 }",
     "lock_clients.together is 65, but must be an integer from 1 to 64"},
    {"lock_clients { together = 2 }",
     "lock_clients.together is 2, but the scenario has resources = 1"},
    {"lock_clients { ordered = 1 }", "lock_clients.ordered is 1, but must be true or false"},
    {"lock_clients { isolated = 1 }", "lock_clients.isolated is 1, but must be true or false"},
    {"lock_clients", "workload is a function, but must be lock_clients { ... }"},
    {"lock_clients(5)",
     "argument 1 of lock_clients() is 5, but must be a table: lock_clients { ... }"},
    {"lock_clients()",
     "argument 1 of lock_clients() is missing; it must be a table: lock_clients { ... }"},
    {"{}", "workload is a table, but must be lock_clients { ... }"},
};

Test (workload, wrong_keys_of_clients_are_errors) {
    for (size_t i = 0; i < G_N_ELEMENTS(wrong); i++) {
        char parts[200], message[300];
        g_snprintf(parts, sizeof parts, "workload = %s", wrong[i].text);
        g_snprintf(message, sizeof message, "case.lua:2: %s", wrong[i].message);
        refuses_parts(parts, message);
    }
}
