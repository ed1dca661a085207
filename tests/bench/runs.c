/* Whole runs with their metrics and properties, compared with runs without them. */
#include "bench.h"

#include <glib/gstdio.h>

enum { ROUNDS = 9 };

/* The median ratio of the times of two runs, measured in turn. */
static double compare(const bench_run *a, const bench_run *b)
{
    double ratios[ROUNDS];
    for (int i = 0; i < ROUNDS; i++) {
        double slower = run_seconds(a, NULL);
        ratios[i] = slower / run_seconds(b, NULL);
    }
    return median(ratios, ROUNDS);
}

static void compare_properties(const char *name, const bench_run *with, aim_kind kind, double aim)
{
    bench_run without = *with;
    without.without_properties = true;
    figure_add(name, compare(with, &without), "times", kind, aim);
}

static void measure_properties(void)
{
    static const struct {
        const char *name, *nodes, *entries;
    } sizes[] = {{"locks of 10 nodes, all properties against none", "10", "3000"},
                 {"locks of 100 nodes, all properties against none", "100", "80"},
                 {"locks of 1,000 nodes, all properties against none", "1000", "1"}};
    for (size_t i = 0; i < G_N_ELEMENTS(sizes); i++) {
        const bench_run with = {.file = "tests/bench/locks.lua",
                                .settings = {{"nodes", sizes[i].nodes},
                                             {"entries", sizes[i].entries}},
                                .count = 2};
        compare_properties(sizes[i].name, &with, AT_MOST, 1.3);
    }
    const bench_run memory = {.file = "tests/bench/accesses.lua",
                              .settings = {{"nodes", "100"}, {"accesses", "1000"}},
                              .count = 2};
    compare_properties("memory of 100 clients, all properties against none", &memory, AT_MOST, 2);
}

/* Ricart and Agrawala's algorithm with all its verdicts. In November 2026, a record took 3.5 times
 * (10 nodes) and 4.5 times (100 nodes) the bare cost of an event; the aim is half of that. */
static void measure_records(void)
{
    static const struct {
        const char *name, *nodes, *entries;
        double aim;
    } sizes[] = {{"a record of 10 nodes with verdicts against a bare event", "10", "3000", 1.75},
                 {"a record of 100 nodes with verdicts against a bare event", "100", "80", 2.25}};
    for (size_t i = 0; i < G_N_ELEMENTS(sizes); i++) {
        const bench_run with = {.file = "tests/bench/locks.lua",
                                .settings = {{"nodes", sizes[i].nodes},
                                             {"entries", sizes[i].entries}},
                                .count = 2};
        double ratios[ROUNDS];
        uint64_t records;
        for (int k = 0; k < ROUNDS; k++) {
            double seconds = run_seconds(&with, &records);
            ratios[k] = seconds * 1e9 / (double)records / bare_event_ns(100);
        }
        figure_add(sizes[i].name, median(ratios, ROUNDS), "times", AT_MOST, sizes[i].aim);
    }
}

/* The program as a user runs it, with a native trace and without. */
static void measure_trace(void)
{
    char *program = in_build("dasim"), *trace = in_build("bench.dtrace");
    const char *without[] = {program,   "run", "tests/bench/locks.lua", "--set", "entries=3000",
                             "--quiet", NULL};
    const char *with[] = {program,   "run",          "tests/bench/locks.lua",
                          "--set",   "entries=3000", "--quiet",
                          "--trace", trace,          NULL};
    double ratios[ROUNDS];
    for (int i = 0; i < ROUNDS; i++) {
        double slower = command_seconds(with, 0);
        ratios[i] = slower / command_seconds(without, 0);
    }
    figure_add("a run with a native trace and states against none", median(ratios, ROUNDS), "times",
               AT_MOST, 2);
    g_unlink(trace);
    g_free(program);
    g_free(trace);
}

static void measure_why(void)
{
    char *program = in_build("dasim"), *trace = in_build("bench.dtrace");
    const char *run[] = {program,   "run",           "tests/bench/locks.lua",
                         "--set",   "entries=27000", "--quiet",
                         "--trace", trace,           NULL};
    const char *show[] = {program, "show", trace, "--why", "9000000", NULL};
    double seconds[ROUNDS];
    command_seconds(run, 0);
    for (int i = 0; i < ROUNDS; i++) {
        seconds[i] = command_seconds(show, 0);
    }
    figure_add("show --why in a trace of 10,000,000 records", median(seconds, ROUNDS), "s", AT_MOST,
               0.1);
    g_unlink(trace);
    g_free(program);
    g_free(trace);
}

void measure_runs(void)
{
    figure_group("Whole runs");
    measure_properties();
    measure_records();
    measure_trace();
    measure_why();
}
