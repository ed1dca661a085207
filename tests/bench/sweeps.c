#define _GNU_SOURCE
#include "bench.h"

#include "sweep/sweep.h"

#include <sched.h>
#include <stdio.h>
#include <stdlib.h>

enum { RUNS = 20000, TRIALS = 5 };

static const char file[] = "tests/bench/sweep.lua";

static double processor_time(void)
{
    return own_seconds() + children_seconds();
}

static void bind_to(int processors)
{
    cpu_set_t set;
    CPU_ZERO(&set);
    for (int i = 0; i < processors; i++) {
        CPU_SET(i, &set);
    }
    sched_setaffinity(0, sizeof set, &set);
}

/* Runs a second; processor time of a run in *run_us. */
static double sweep_once(const char *const *path, const char *database, uint32_t jobs,
                         double *run_us)
{
    grid *g = grid_new();
    sweep s;
    char *seeds = g_strdup_printf("1..%d", RUNS);
    grid_set_seeds(g, seeds, NULL);
    sweep_options o =
        {.file = file, .grid = g, .path = path, .database = database, .jobs = jobs, .shards = 1};
    remove_output(database);
    double before = processor_time();
    gint64 begin = g_get_monotonic_time();
    sweep_run(&o, &s);
    sweep_close(&s);
    double seconds = (double)(g_get_monotonic_time() - begin) * 1e-6;
    *run_us = (processor_time() - before) * 1e6 / RUNS;
    if (s.error || s.progress.finished != RUNS) {
        fprintf(stderr, "bench: %s\n", s.error ? s.error : "a sweep has not come to its end");
        exit(1);
    }
    sweep_clear(&s);
    grid_free(g);
    g_free(seeds);
    remove_output(database);
    return RUNS / seconds;
}

/* The process is bound to one processor, then to two: workers and the writer share them. */
void measure_sweeps(void)
{
    char *folder = in_build("modules"), *database = in_build("bench.db");
    const char *path[] = {folder, NULL};
    double one[TRIALS], factors[TRIALS], run_us[TRIALS], unused;
    cpu_set_t usual;
    sched_getaffinity(0, sizeof usual, &usual);
    for (int i = 0; i < TRIALS; i++) {
        bind_to(1);
        one[i] = sweep_once(path, database, 1, &run_us[i]);
        if (CPU_COUNT(&usual) > 1) {
            bind_to(2);
            factors[i] = sweep_once(path, database, 2, &unused) / one[i];
        }
    }
    sched_setaffinity(0, sizeof usual, &usual);
    figure_group("Sweeps of short runs");
    figure_add("runs in a second on one core", median(one, TRIALS), "", AT_LEAST, 10000);
    figure_add("a run", median(run_us, TRIALS), "us", NO_AIM, 0);
    if (CPU_COUNT(&usual) > 1) {
        figure_add("runs on two cores against one", median(factors, TRIALS), "times", AT_LEAST,
                   1.9);
    }
    g_free(folder);
    g_free(database);
}
