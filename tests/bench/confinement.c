/*
 * Runs dasim as it is, and without confinement and guards. Each figure is the median of many pairs.
 *
 * On a shared machine, two long runs in turn differ by more than the 3 % that are to be measured.
 * So they run at the same time on one processor, where the same disturbances hit both, and their
 * processor times are compared (after Bulej et al., "Duet Benchmarking", ICPE 2020). A last figure
 * compares a program with itself: it shows the noise that remains. It does not show differences
 * between builds: two builds of the same source have differed by 3 %.
 */
#define _GNU_SOURCE
#include "bench.h"

#include <glib.h>
#include <sched.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/wait.h>

enum { SHORT_PAIRS = 101, LONG_PAIRS = 41 };

/* Starts `dasim run` with these arguments. */
static GPid start_run(const char *const *arguments, bool is_protected)
{
    char *program = in_build(is_protected ? "dasim" : "dasim-unguarded");
    GStrvBuilder *builder = g_strv_builder_new();
    g_strv_builder_add_many(builder, program, "run", "--quiet", NULL);
    g_strv_builder_addv(builder, (const char **)(uintptr_t)arguments);
    char **words = g_strv_builder_end(builder), **environment = g_get_environ();
    environment = is_protected ? g_environ_unsetenv(environment, "DASIM_CONFINE")
                               : g_environ_setenv(environment, "DASIM_CONFINE", "off", TRUE);
    GPid run;
    if (!g_spawn_async(NULL, words, environment, G_SPAWN_DO_NOT_REAP_CHILD, NULL, NULL, &run,
                       NULL)) {
        fprintf(stderr, "bench: cannot start %s\n", program);
        exit(1);
    }
    g_strfreev(environment);
    g_strfreev(words);
    g_strv_builder_unref(builder);
    g_free(program);
    return run;
}

/* Waits for the end of a run, and returns its seconds of processor time. */
static double finish_run(GPid run, const char *scenario_file)
{
    int status = 1;
    double before = children_seconds();
    if (waitpid(run, &status, 0) != run || status != 0) {
        fprintf(stderr, "bench: a run of %s has failed\n", scenario_file);
        exit(1);
    }
    return children_seconds() - before;
}

static double elapsed_ms(const char *const *arguments, bool is_protected)
{
    gint64 begin = g_get_monotonic_time();
    finish_run(start_run(arguments, is_protected), arguments[0]);
    return (double)(g_get_monotonic_time() - begin) * 1e-3;
}

static void measure_short(const char *const *arguments)
{
    double added[SHORT_PAIRS];
    for (int i = 0; i < SHORT_PAIRS; i++) {
        double bare = elapsed_ms(arguments, false);
        added[i] = elapsed_ms(arguments, true) - bare;
    }
    figure_add("a short run takes longer by (elapsed time)", median(added, SHORT_PAIRS), "ms",
               AT_MOST, 3);
}

/* By how many percent a second run takes longer than a run without protection. */
static double percent_added(const char *const *arguments, bool second_is_protected)
{
    double added[LONG_PAIRS];
    cpu_set_t usual, one;
    sched_getaffinity(0, sizeof usual, &usual);
    CPU_ZERO(&one);
    CPU_SET(sched_getcpu(), &one);
    sched_setaffinity(0, sizeof one, &one);
    for (int i = 0; i < LONG_PAIRS; i++) {
        GPid runs[2]; /* each starts first in half of the pairs */
        for (int k = i; k < i + 2; k++) {
            runs[k % 2] = start_run(arguments, k % 2 == 1 && second_is_protected);
        }
        double bare = finish_run(runs[0], arguments[0]);
        added[i] = (finish_run(runs[1], arguments[0]) / bare - 1) * 100;
    }
    sched_setaffinity(0, sizeof usual, &usual);
    return median(added, LONG_PAIRS);
}

static void measure_long(const char *name, const char *const *arguments)
{
    figure_add(name, percent_added(arguments, true), "%", AT_MOST, 3);
}

void measure_confinement(void)
{
    char *trace = in_build("bench.dtrace"), *modules = in_build("bench-modules");
    const char *coordinator[] = {"tests/bench/sweep.lua", "--set", "entries=100000", NULL};
    figure_group("Confinement and guards of `dasim run`");
    /* A trace with states reads past each state, so it needs the room of the guard bytes. */
    measure_short((const char *[]){"tests/bench/sweep.lua", "--trace", trace, "--no-state", NULL});
    measure_long("a long run of a coordinator takes longer by", coordinator);
    measure_long("a long run of Ricart and Agrawala's lock takes longer by",
                 (const char *[]){"tests/bench/locks.lua", "--set", "entries=15000", NULL});
    measure_long("a long run of PHOLD takes longer by",
                 (const char *[]){"tests/bench/phold.lua", "--plugin-path", modules, NULL});
    figure_add("noise: two runs of the same program differ by", percent_added(coordinator, false),
               "%", NO_AIM, 0);
    remove(trace);
    g_free(trace);
    g_free(modules);
}
