/* Messages for wrong values in scenarios, and their lines. */
#include "loading.h"

static const struct {
    const char *parts, *message;
} wrong[] = {
    {"nodes = \"5\"", "case.lua:2: nodes is \"5\", but must be an integer from 1 to 1073741824"},
    {"nodes = {}", "case.lua:2: nodes is a table, but must be an integer from 1 to 1073741824"},
    {"nodes = 1/0", "case.lua:2: nodes is inf, but must be an integer from 1 to 1073741824"},
    {"shuffle_ties = 1", "case.lua:2: shuffle_ties is 1, but must be true or false"},
    {"duration = true", "case.lua:2: duration is true, but must be a duration such as \"250ms\""},
    {"duration = 5 * MiB",
     "case.lua:2: duration is 5MiB, but must be a duration such as \"250ms\""},
    {"settle = \"-1s\"", "case.lua:2: settle is \"-1s\", but must be at least 0"},
    {"links = { loss = 100.1 * percent }",
     "case.lua:2: links.loss is 100.1%, but must be at most 100%"},
    {"links = { loss = ring() }",
     "case.lua:2: links.loss is a topology, but must be a ratio such as \"1%\" or \"50ppm\""},
    {"links = { loss = \"5 %\\n\" }", "case.lua:2: links.loss is \"5 %\\n\", but must be a ratio "
                                      "such as \"1%\" or \"50ppm\"; did you mean '%'?"},
    {"expect = { no_deadlock = 5 }",
     "case.lua:2: expect.no_deadlock is 5, but must be \"holds\", \"violated\" or \"any\""},
    {"links = { header = \"70kB\", bandwidth = \"1B/s\" }",
     "case.lua:2: links.header is \"70kB\", but must be at most 64KiB"},
    {"workload = lock_clients { shared = 1 }",
     "case.lua:2: lock_clients.shared is 1, but a ratio needs a unit; did you mean \"100%\"?"},
    {"links = { loss = 1.0 }",
     "case.lua:2: links.loss is 1, but a ratio needs a unit; did you mean \"100%\"?"},
    {"links = { loss = 2 }",
     "case.lua:2: links.loss is 2, but a ratio needs a unit; did you mean \"2%\"?"},
    {"clocks = { drift = 1 }",
     "case.lua:2: clocks.drift is 1, but a ratio needs a unit; did you mean \"1%\"?"},
    {"run = lock_clients {}",
     "case.lua:2: run is a workload, but must be an algorithm such as mutex.coordinator {}"},
    {"run = crash(0)",
     "case.lua:2: run is an action, but must be an algorithm such as mutex.coordinator {}"},
    {"run = crash",
     "case.lua:2: run is a function, but must be an algorithm such as mutex.coordinator {}"},
    {"run = nth(1)",
     "case.lua:2: run is nth(), but must be an algorithm such as mutex.coordinator {}"},
    {"run = any()",
     "case.lua:2: run is a target, but must be an algorithm such as mutex.coordinator {}"},
    {"run = fixed(0)",
     "case.lua:2: run is a distribution, but must be an algorithm such as mutex.coordinator {}"},
    {"run = link(0, 1, {})",
     "case.lua:2: run is a link, but must be an algorithm such as mutex.coordinator {}"},
    {"topology = mutex.coordinator {}",
     "case.lua:2: topology is an algorithm, but must be ring(), line(), star(), tree(2), grid(8), "
     "torus(8), random_graph(\"10%\"), edges { {0, 1} } or full()"},
    {"workload = heal() == nil", "case.lua:2: workload is false, but must be lock_clients { ... }"},
};

Test (values, messages_name_the_value_and_the_rule) {
    for (size_t i = 0; i < G_N_ELEMENTS(wrong); i++) {
        refuses_parts(wrong[i].parts, wrong[i].message);
        cr_expect_eq(load_code, SCENARIO_ERROR_BAD);
    }
}

static const struct {
    const char *text, *message;
} places[] = {
    {"return scenario {\n  nodes = 5,\n  run = mutex.coordinator {},\n  links = {\n    loss = "
     "\"1%\",\n    latency = 5,\n  },\n}",
     "case.lua:6: links.latency is 5, but a duration needs a unit; did you mean \"5ms\"?"},
    {"local l = {\n  latency = 5 }\nreturn scenario { nodes = 5, run = mutex.coordinator {},\n  "
     "links = l }",
     "case.lua:4: links.latency is 5, but a duration needs a unit; did you mean \"5ms\"?"},
    {"return scenario {\n nodes = 5, duration = \"1s\",\n run = mutex.coordinator {},\n faults = "
     "{\n  at(\"1s\", heal()),\n  heal(),\n } }",
     "case.lua:6: an action in faults needs a time, for example at(\"1s\", crash(3))"},
    {"return scenario {\n nodes = 5, duration = \"1s\",\n run = mutex.coordinator {},\n faults = "
     "{\n  at(\"1s\", heal()),\n  at(\"1s\",\n   crash(7)),\n } }",
     "case.lua:7: crash(): there is no node 7; the nodes are 0 to 4"},
    {"local function faulty(n)\n  return at(\"1s\", crash(n))\nend\nreturn scenario { nodes = 5,\n "
     "duration = \"1s\", run = mutex.coordinator {}, faults = { faulty(7) } }",
     "case.lua:2: crash(): there is no node 7; the nodes are 0 to 4"},
};

Test (values, messages_name_the_line_of_the_value) {
    for (size_t i = 0; i < G_N_ELEMENTS(places); i++) {
        refuses_text(places[i].text, places[i].message);
    }
}

static const struct {
    const char *expression, *duration; /* or the message */
} sums[] = {
    {"5 * ms", "5ms"},
    {"ms * 5", "5ms"},
    {"5 * ms + \"2ms\"", "7ms"},
    {"\"2ms\" + 5 * ms", "7ms"},
    {"s - 1 * ms", "999ms"},
    {"-(-5 * ms)", "5ms"},
    {"s / 4", "250ms"},
    {"0 + 5 * ms", "5ms"},
    {"2.5 * ms", "2500us"},
    {"1 * s / (2 * ms) * ms", "500ms"},
    {"(s > 999 * ms and s >= \"1s\" and s ~= 2 * s and s == 1000 * ms) and 7 * ms", "7ms"},
    {"(1 / 3) * s", "333333333ns"},
    {"7 * ms % (3 * ms) + 7 * ms // (3 * ms) * s", "2001ms"},
    {"-7 * ms % \"3ms\" - (-7 * ms) // (3 * ms) * s", "3002ms"},
    {"math.abs(2 * ms - 7 * ms)", "5ms"},
    {"(1700000000 * s + 100 * ns) / 1 - 1700000000 * s", "100ns"},
    {"(1700000000 * s + 101 * ns) / 2.0 - 850000000 * s", "51ns"},
    {"-((1700000000 * s + 101 * ns) / -2) - 850000000 * s", "51ns"},
    {"(1500000000 * s + 100 * ns) / 3 - 500000000 * s", "33ns"},
    {"2.0 * (850000000 * s + ns) - 1700000000 * s", "2ns"},
    {"s / math.mininteger + ns", "1ns"},
};

Test (values, quantities_have_arithmetic) {
    for (size_t i = 0; i < G_N_ELEMENTS(sums); i++) {
        char parts[300], expected[40];
        g_snprintf(parts, sizeof parts, "duration = %s, settle = \"%s\"", sums[i].expression,
                   sums[i].duration);
        g_snprintf(expected, sizeof expected, "%s", sums[i].duration);
        scenario *s = load_parts(parts);
        cr_expect_eq(s->duration, s->settle, "%s is %lld ns", sums[i].expression,
                     (long long)s->duration);
        scenario_free(s);
    }
}

static const struct {
    const char *expression, *message;
} unsound[] = {
    {"5 * ms + 2 * ppm", "case.lua:2: 5ms and 2ppm cannot be combined, because their units differ"},
    {"5 * ms < 2 * ppm", "case.lua:2: 5ms and 2ppm cannot be combined, because their units differ"},
    {"5 * ms + 1", "case.lua:2: 1 has no unit; write for example 5 * ms"},
    {"5 * ms + {}", "case.lua:2: a table has no unit; write for example 5 * ms"},
    {"5 * ms + '5mss'", "case.lua:2: \"5mss\" has an unknown unit; write for example 5 * ms"},
    {"5 * ms + '0.5ns'",
     "case.lua:2: \"0.5ns\" is not a multiple of the smallest step; write for example 5 * ms"},
    {"5 * ms * ms",
     "case.lua:2: a value with a unit cannot be multiplied by 1ms, only by a number"},
    {"1e300 * s", "case.lua:2: the result is too large; a duration can be at most 100 years"},
    {"(0/0) * s", "case.lua:2: a value with a unit cannot be multiplied or divided by nan, the "
                  "result of 0/0"},
    {"s / (0/0)", "case.lua:2: a value with a unit cannot be multiplied or divided by nan, the "
                  "result of 0/0"},
    {"s // 3", "case.lua:2: `//` needs two values with a unit; to divide by a number, write `/`"},
    {"0.5 < 10 * percent", "case.lua:2: 0.5 has no unit; write for example 5 * percent; ratio / "
                           "(100 * percent) is a number without a unit"},
    {"KiB + 1", "case.lua:2: 1 has no unit; write for example 4 * KiB"},
    {"(1 << 40) * s", "case.lua:2: the result is too large; a duration can be at most 100 years"},
    {"s / 0", "case.lua:2: division by 0"},
    {"s // 0", "case.lua:2: division by 0"},
    {"s / (0 * ms)", "case.lua:2: division by 0"},
    {"3000000000 * s + 3000000000 * s",
     "case.lua:2: the result is too large; a duration can be at most 100 years"},
};

Test (values, wrong_arithmetic_is_an_error) {
    for (size_t i = 0; i < G_N_ELEMENTS(unsound); i++) {
        char parts[200];
        g_snprintf(parts, sizeof parts, "duration = %s", unsound[i].expression);
        refuses_parts(parts, unsound[i].message);
    }
}

Test (values, values_are_shown_without_addresses) {
    refuses_text("error(tostring(5 * ms) .. \" \" .. tostring(ring()) .. \" \" .. "
                 "tostring(mutex.coordinator {}))",
                 "case.lua:1: 5ms a topology an algorithm");
}

Test (values, scripts_cannot_reach_metatables_of_values) {
    refuses_text("error(tostring(getmetatable(ms)) .. tostring(getmetatable(mutex)))",
                 "case.lua:1: falsefalse");
    refuses_text("mutex.own = 5",
                 "case.lua:1: the table mutex cannot be changed; write mutex.NAME { ... }");
}
