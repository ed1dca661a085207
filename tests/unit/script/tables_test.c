/* Unknown keys are errors in all tables, with a suggestion. */
#include "loading.h"

static const struct {
    const char *parts, *message;
} wrong[] = {
    {"clock = {}", "case.lua:2: unknown key 'clock' in scenario { ... }; did you mean 'clocks'?"},
    {"clocks = { ofset = 0 }",
     "case.lua:2: unknown key 'ofset' in clocks { ... }; did you mean 'offset'?"},
    {"clocks = { sync = { evry = \"1s\" } }",
     "case.lua:2: unknown key 'evry' in sync { ... }; did you mean 'every'?"},
    {"links = { reorder = { chance = \"1%\" } }",
     "case.lua:2: unknown key 'chance' in reorder { ... }; the keys are probability, by"},
    {"links = { burst = { enter = \"1%\", leaves = \"1%\", loss = 0 } }",
     "case.lua:2: unknown key 'leaves' in burst { ... }; did you mean 'leave'?"},
    {"run = mutex.lamport { timeout = 5 }",
     "case.lua:2: unknown key 'timeout' in lamport { ... }, which has no keys"},
    {"links = { [true] = 5 }",
     "case.lua:2: unknown entry [true] in links { ... }; the keys are latency, loss, burst, "
     "duplicate, reorder, corrupt, fifo, bandwidth, uplink, downlink, queue, header, base, "
     "symmetric, matrix"},
    {"faults = { [2] = heal() }", "case.lua:2: unknown entry [2] in faults { ... }, which is a "
                                  "list; an earlier entry is nil or missing, and that ends a list"},
    {"faults = { x = heal() }", "case.lua:2: unknown key 'x' in faults { ... }, which is a list"},
    {"links = { [\"late\\nncy\"] = 5 }",
     "case.lua:2: unknown key 'late\\nncy' in links { ... }; did you mean 'latency'?"},
};

Test (tables, unknown_keys_are_errors_with_a_suggestion) {
    for (size_t i = 0; i < G_N_ELEMENTS(wrong); i++) {
        refuses_parts(wrong[i].parts, wrong[i].message);
    }
}

Test (tables, the_first_of_several_wrong_keys_is_reported) {
    refuses_text(
        "return scenario {\n zebra = 1,\n apple = 2,\n nodes = 5 }",
        "case.lua:2: unknown key 'zebra' in scenario { ... }; the keys are nodes, resources, "
        "objects, run, links, clocks, topology, routing, workload, processes, children, "
        "preempt, faults, expect, reach, duration, settle, warm_up, service_time, shuffle_ties, "
        "late, "
        "events, seed, byzantine");
}

Test (tables, metatables_do_not_make_keys) {
    refuses_parts("links = setmetatable({}, { __index = { loss = \"100%\" } })",
                  "case.lua:2: the table for links inherits values through __index, which dasim "
                  "does not read; copy them into the table");
}

Test (tables, entries_after_a_gap_in_a_list_are_errors) {
    refuses_parts("faults = { at(\"1s\", heal()), nil, at(\"1s\", heal()) }",
                  "case.lua:2: unknown entry [3] in faults { ... }, which is a list; an earlier "
                  "entry is nil or missing, and that ends a list");
}

Test (tables, a_nil_value_is_a_missing_key) {
    scenario *s = load_parts("links = nil, late = nil");
    cr_expect_eq(s->world.network.usual.delay.a, 1000000);
    scenario_free(s);
}

Test (tables, known_names_of_the_language_are_suggested) {
    refuses_text("return scenaro {}",
                 "case.lua:1: unknown name \"scenaro\"; did you mean 'scenario'?");
    refuses_text("return zzzzzzzzzz", "case.lua:1: unknown name \"zzzzzzzzzz\"");
}

Test (tables, names_that_the_file_defines_are_known) {
    scenario *s = load_text("count = 3\nfunction nodes() return count end\nreturn scenario { nodes "
                            "= nodes(), run = mutex.coordinator {},\n  duration = \"1s\" }");
    cr_assert_not_null(s, "%s", load_message);
    cr_expect_eq(s->world.nodes, 3);
    scenario_free(s);
}
