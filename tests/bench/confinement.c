/* Runs dasim as it is, and without confinement and guards. The two take turns, because other
 * programs also use the machine, and each figure is the median of the pairs. */
#include "bench.h"

#include <glib.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>

enum { SHORT_PAIRS = 101, LONG_PAIRS = 61 };

/* Elapsed seconds of `dasim run` with these arguments. */
static double run_once(const char *const *arguments, bool is_protected)
{
    char *program = in_build(is_protected ? "dasim" : "dasim-unguarded");
    GStrvBuilder *builder = g_strv_builder_new();
    g_strv_builder_add_many(builder, program, "run", "--quiet", NULL);
    g_strv_builder_addv(builder, (const char **)(uintptr_t)arguments);
    char **words = g_strv_builder_end(builder), **environment = g_get_environ();
    environment = is_protected ? g_environ_unsetenv(environment, "DASIM_CONFINE")
                               : g_environ_setenv(environment, "DASIM_CONFINE", "off", TRUE);
    int status = 1;
    gint64 begin = g_get_monotonic_time();
    if (!g_spawn_sync(NULL, words, environment, G_SPAWN_DEFAULT, NULL, NULL, NULL, NULL, &status,
                      NULL) ||
        status != 0) {
        fprintf(stderr, "bench: %s run %s has failed\n", program, arguments[0]);
        exit(1);
    }
    double seconds = (double)(g_get_monotonic_time() - begin) * 1e-6;
    g_strfreev(environment);
    g_strfreev(words);
    g_strv_builder_unref(builder);
    g_free(program);
    return seconds;
}

static void measure_short(const char *const *arguments)
{
    double added[SHORT_PAIRS];
    for (int i = 0; i < SHORT_PAIRS; i++) {
        double bare = run_once(arguments, false);
        added[i] = (run_once(arguments, true) - bare) * 1e3;
    }
    figure_add("a short run takes longer by", median(added, SHORT_PAIRS), "ms", AT_MOST, 3);
}

static void measure_long(const char *name, const char *const *arguments)
{
    double added[LONG_PAIRS];
    for (int i = 0; i < LONG_PAIRS; i++) {
        double seconds[2]; /* without and with protection; each is first in half of the pairs */
        seconds[i % 2] = run_once(arguments, i % 2);
        seconds[1 - i % 2] = run_once(arguments, 1 - i % 2);
        added[i] = (seconds[1] / seconds[0] - 1) * 100;
    }
    figure_add(name, median(added, LONG_PAIRS), "%", AT_MOST, 3);
}

void measure_confinement(void)
{
    char *trace = in_build("bench.dtrace"), *modules = in_build("bench-modules");
    figure_group("Confinement and guards of `dasim run` (elapsed time)");
    /* A trace with states reads past each state, so it needs the room of the guard bytes. */
    measure_short((const char *[]){"tests/bench/sweep.lua", "--trace", trace, "--no-state", NULL});
    measure_long("a long run of a coordinator takes longer by",
                 (const char *[]){"tests/bench/sweep.lua", "--set", "entries=100000", NULL});
    measure_long("a long run of Ricart and Agrawala's lock takes longer by",
                 (const char *[]){"tests/bench/locks.lua", "--set", "entries=15000", NULL});
    measure_long("a long run of PHOLD takes longer by",
                 (const char *[]){"tests/bench/phold.lua", "--plugin-path", modules, NULL});
    remove(trace);
    g_free(trace);
    g_free(modules);
}
