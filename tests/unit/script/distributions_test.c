#include "loading.h"

#define MS INT64_C(1000000)
#define FREE INT64_MAX

static const struct {
    const char *text;
    distribution_kind kind;
    int64_t a, b, min, max;
} right[] = {
    {"\"2ms\"", DISTRIBUTION_FIXED, 2 * MS, 0, 0, FREE},
    {"2 * ms", DISTRIBUTION_FIXED, 2 * MS, 0, 0, FREE},
    {"0", DISTRIBUTION_FIXED, 0, 0, 0, FREE},
    {"fixed(\"2ms\")", DISTRIBUTION_FIXED, 2 * MS, 0, 0, FREE},
    {"uniform(\"1ms\", \"5ms\")", DISTRIBUTION_UNIFORM, MS, 5 * MS, 0, FREE},
    {"uniform(0, 5 * ms)", DISTRIBUTION_UNIFORM, 0, 5 * MS, 0, FREE},
    {"exponential(\"2ms\")", DISTRIBUTION_EXPONENTIAL, 2 * MS, 0, 0, FREE},
    {"exponential(\"2ms\", { max = \"9ms\" })", DISTRIBUTION_EXPONENTIAL, 2 * MS, 0, 0, 9 * MS},
    {"normal(\"10ms\", \"2ms\")", DISTRIBUTION_NORMAL, 10 * MS, 2 * MS, 0, FREE},
    {"normal(\"10ms\", \"2ms\", { min = \"1ms\", max = \"20ms\" })", DISTRIBUTION_NORMAL, 10 * MS,
     2 * MS, MS, 20 * MS},
    {"normal(\"10ms\", \"2ms\", { min = \"-1ms\" })", DISTRIBUTION_NORMAL, 10 * MS, 2 * MS, 0,
     FREE},
    {"log_normal(\"10ms\", 0.5)", DISTRIBUTION_LOG_NORMAL, 10 * MS, 500000000, 0, FREE},
    {"pareto(\"1ms\", 1.5)", DISTRIBUTION_PARETO, MS, 1500000000, 0, FREE},
    {"weibull(\"10ms\", 2)", DISTRIBUTION_WEIBULL, 10 * MS, 2000000000, 0, FREE},
    {"pareto(\"1ms\", 0.01)", DISTRIBUTION_PARETO, MS, 10000000, 0, FREE},
    {"weibull(\"1ms\", 0.1 + 0.2)", DISTRIBUTION_WEIBULL, MS, 300000000, 0, FREE},
};

Test (distributions, each_constructor_gives_its_distribution) {
    for (size_t i = 0; i < G_N_ELEMENTS(right); i++) {
        char parts[200];
        g_snprintf(parts, sizeof parts, "links = { latency = %s }", right[i].text);
        scenario *s = load_parts(parts);
        const distribution *d = &s->world.network.usual.delay;
        cr_expect_eq(d->kind, right[i].kind, "%s", right[i].text);
        cr_expect_eq(d->a, right[i].a, "%s: a is %lld", right[i].text, (long long)d->a);
        cr_expect_eq(d->b, right[i].b, "%s: b is %lld", right[i].text, (long long)d->b);
        cr_expect_eq(d->min, right[i].min, "%s", right[i].text);
        cr_expect_eq(d->max, right[i].max, "%s", right[i].text);
        scenario_free(s);
    }
}

static const struct {
    const char *text, *message;
} wrong[] = {
    {"fixed()", "wrong number of arguments; write fixed(\"2ms\")"},
    {"normal(\"1ms\")", "wrong number of arguments; write normal(\"10ms\", \"2ms\")"},
    {"fixed(5)", "argument 1 of fixed() is 5, but a duration needs a unit; did you mean \"5ms\"?"},
    {"uniform(\"5ms\", \"1ms\")",
     "uniform(): the bounds are reversed; write for example uniform(\"1ms\", \"5ms\")"},
    {"uniform(\"1ms\", \"1ppm\")",
     "argument 2 of uniform() is \"1ppm\", but must be a duration such as \"250ms\""},
    {"uniform(\"-1ms\", \"1ms\")", "links.latency has values below 0, but must not be negative"},
    {"exponential(\"1ms\", { max = \"-1ms\" })",
     "links.latency has values below 0, but must not be negative"},
    {"exponential(\"1ms\", \"2ms\")",
     "argument 2 of exponential() is \"2ms\", but must be a table of options, such as "
     "{ min = ... }"},
    {"exponential(\"1ms\", { max = \"1ms\", min = \"2ms\" })",
     "exponential(): min must not be greater than max"},
    {"exponential(\"-1ms\")",
     "exponential(): the mean is negative or beyond 2^53; write for example exponential(\"2ms\")"},
    {"exponential(\"3000h\")", "exponential(): the mean is negative or beyond 2^53 ns (104 days); "
                               "write for example exponential(\"2ms\")"},
    {"weibull(\"1ms\", \"2\")",
     "argument 2 of weibull() is \"2\", but must be a number without a unit"},
    {"weibull(\"1ms\", 1e100)",
     "argument 2 of weibull() is 1e+100, but must be a number from 0.01 to 100"},
    {"weibull(\"1ms\", 0/0)",
     "argument 2 of weibull() is nan, but must be a number from 0.01 to 100"},
    {"pareto(\"1ms\", 0.001)",
     "pareto(): the shape is not within 0.01 .. 100; write for example pareto(\"1ms\", 1.5)"},
    {"exponential(\"2ppm\")", "each value of links.latency is a ratio such as \"1%\" or \"50ppm\", "
                              "but must be a duration such as \"250ms\""},
    {"empirical { \"1ms\" }", "empirical() has 1 value, but needs 2 to 1000000"},
    {"empirical { \"1ms\", \"2ppm\" }",
     "entry 2 of empirical is \"2ppm\", but must be a duration such as \"250ms\""},
    {"empirical { \"-1ms\", \"2ms\" }",
     "links.latency has values below 0, but must not be negative; the smallest one is -1ms"},
    {"empirical(5)", "argument 1 of empirical() is 5, but must be a table: empirical { ... }"},
    {"empirical(\"none.csv\")", "argument 1 of empirical() is \"none.csv\", but must be a file "
                                "that can be read: No such file or directory"},
};

Test (distributions, wrong_distributions_are_errors) {
    for (size_t i = 0; i < G_N_ELEMENTS(wrong); i++) {
        char parts[200], message[400];
        g_snprintf(parts, sizeof parts, "links = { latency = %s }", wrong[i].text);
        g_snprintf(message, sizeof message, "case.lua:2: %s", wrong[i].message);
        refuses_parts(parts, message);
    }
}

Test (distributions, empirical_values_are_sorted) {
    scenario *s = load_parts("links = { latency = empirical { \"5ms\", \"1ms\", \"3ms\" } }");
    const distribution *d = &s->world.network.usual.delay;
    cr_assert_eq(d->kind, DISTRIBUTION_EMPIRICAL);
    cr_assert_eq(d->table->count, 3);
    cr_expect_eq(d->table->value[0], MS);
    cr_expect_eq(d->table->value[1], 3 * MS);
    cr_expect_eq(d->table->value[2], 5 * MS);
    scenario_free(s);
}

static const struct {
    const char *data, *argument;
    int64_t min, max;
    const char *message;
} files[] = {
    {"3\n1\n2\n", ", { unit = \"ms\" }", MS, 3 * MS, NULL},
    {"# measured\n\n3.5\r\n1\r\n", ", { unit = \"us\" }", 1000, 3500, NULL},
    {"5ms\n\"1 ms\"\n", "", MS, 5 * MS, NULL},
    {"3\r# measured\r\r \"1\" \r2", ", { unit = \"ms\" }", MS, 3 * MS, NULL},
    {"5\r\n6\rfar\n", ", { unit = \"ms\" }", 0, 0,
     "values.csv:3: found \"far\", expected a number"},
    {"\"1\";\"500\"\n2\n", ", { unit = \"ms\" }", 0, 0,
     "values.csv:1: found \"\"1\";\"500\"\", expected a number"},
    {"1\n\"3\n", ", { unit = \"ms\" }", 0, 0, "values.csv:2: found \"\"3\", expected a number"},
    {"5ms\n1ppm\n", "", 0, 0,
     "values.csv:2: found \"1ppm\", expected a value of the same kind as those before"},
    {"5ms\n1\n", "", 0, 0, "values.csv:2: found \"1\", expected a value with a unit such as 5ms"},
    {"5\nfar\n", ", { unit = \"ms\" }", 0, 0, "values.csv:2: found \"far\", expected a number"},
    {"5,6\n", ", { unit = \"ms\" }", 0, 0,
     "values.csv:1: found \"5,6\", expected one value in each row"},
    {"5 6 7\n", ", { unit = \"ms\" }", 0, 0, "values.csv:1: found \"5 6 7\", expected a number"},
    {"5\n-1\n", ", { unit = \"ms\" }", 0, 0,
     "links.latency has values below 0, but must not be negative; the smallest one is -1ms"},
    {"5\n", ", { unit = \"ms\" }", 0, 0,
     "the file for empirical() has 1 value, but needs 2 to 1000000"},
};

Test (distributions, empirical_values_come_from_a_file) {
    for (size_t i = 0; i < G_N_ELEMENTS(files); i++) {
        char parts[200], message[400];
        case_data("values.csv", files[i].data);
        g_snprintf(parts, sizeof parts, "links = { latency = empirical(\"values.csv\"%s) }",
                   files[i].argument);
        if (files[i].message) {
            g_snprintf(message, sizeof message, "case.lua:2: %s", files[i].message);
            refuses_parts(parts, message);
            continue;
        }
        scenario *s = load_parts(parts);
        const distribution *d = &s->world.network.usual.delay;
        cr_expect_eq(d->table->value[0], files[i].min, "%s", files[i].data);
        cr_expect_eq(d->table->value[d->table->count - 1], files[i].max, "%s", files[i].data);
        scenario_free(s);
    }
}

Test (distributions, drift_can_be_negative) {
    scenario *s =
        load_parts("clocks = { drift = uniform(\"-50ppm\", \"50ppm\"), offset = \"-1s\" }");
    cr_expect_eq(s->world.clocks.drift.a, -50000);
    cr_expect_eq(s->world.clocks.drift.b, 50000);
    cr_expect_eq(s->world.clocks.drift.min, INT64_MIN);
    cr_expect_eq(s->world.clocks.offset.a, -1000 * MS);
    scenario_free(s);
}
