/*
 * Runs dasim as it is, and without confinement and guards. Each figure is the median of many pairs.
 *
 * On a shared machine, two long runs in turn differ by more than the 3 % that are to be measured.
 * So they run at the same time on one processor, where the same disturbances hit both, and their
 * processor times are compared (after Bulej et al., "Duet Benchmarking", ICPE 2020). A last figure
 * compares a program with itself: it shows the noise that remains.
 *
 * Two files with the same bytes have differed by 10 %, probably because of the places of their
 * pages in memory. So the long runs use several copies of both programs in turn.
 */
#define _GNU_SOURCE
#include "bench.h"

#include <glib.h>
#include <sched.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/wait.h>

enum { SHORT_PAIRS = 101, LONG_PAIRS = 41, COPIES = 7 /* of each program */ };

static char *program_of(bool is_protected)
{
    return in_build(is_protected ? "dasim" : "dasim-unguarded");
}

/* Returns the name of a new file beside the program, where it finds the same modules. */
static char *copy_program(bool is_protected, int index)
{
    char *program = program_of(is_protected), *bytes = NULL;
    char *copy = g_strdup_printf("%s.copy%d", program, index);
    gsize size;
    if (!g_file_get_contents(program, &bytes, &size, NULL) ||
        !g_file_set_contents_full(copy, bytes, (gssize)size, G_FILE_SET_CONTENTS_CONSISTENT, 0755,
                                  NULL)) {
        fprintf(stderr, "bench: cannot copy %s\n", program);
        exit(1);
    }
    g_free(bytes);
    g_free(program);
    return copy;
}

static void remove_copy(void *copy)
{
    remove(copy);
    g_free(copy);
}

/* Starts `program run` with these arguments. */
static GPid start_run(const char *program, const char *const *arguments, bool is_protected)
{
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
    char *program = program_of(is_protected);
    gint64 begin = g_get_monotonic_time();
    finish_run(start_run(program, arguments, is_protected), arguments[0]);
    g_free(program);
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
    const bool is_protected[] = {false, second_is_protected};
    GPtrArray *copies = g_ptr_array_new_with_free_func(remove_copy);
    for (int i = 0; i < 2 * COPIES; i++) {
        g_ptr_array_add(copies, copy_program(is_protected[i % 2], i));
    }
    cpu_set_t usual, one;
    sched_getaffinity(0, sizeof usual, &usual);
    CPU_ZERO(&one);
    CPU_SET(sched_getcpu(), &one);
    sched_setaffinity(0, sizeof one, &one);
    for (int i = 0; i < LONG_PAIRS; i++) {
        GPid runs[2]; /* each starts first in half of the pairs */
        for (int k = i; k < i + 2; k++) {
            runs[k % 2] =
                start_run(copies->pdata[i % COPIES * 2 + k % 2], arguments, is_protected[k % 2]);
        }
        double bare = finish_run(runs[0], arguments[0]);
        added[i] = (finish_run(runs[1], arguments[0]) / bare - 1) * 100;
    }
    g_ptr_array_unref(copies);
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
