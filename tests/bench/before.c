/* Whole commands against those of another build of dasim, measured in turn. */
#include "bench.h"

#include <glib.h>

enum { ROUNDS = 7, WORDS_MAX = 12 };

/* The aims hold against the last build of November 2026: half the time for a lock, and 10,000 short
 * runs in a second instead of 4,000. */
static const struct {
    const char *name;
    const char *words[WORDS_MAX];
    const char *output_option, *output; /* NULL: it writes no file */
    double aim;
} commands[] = {
    {"Ricart-Agrawala with its verdicts, 10 nodes",
     {"run", "tests/bench/locks.lua", "--set", "entries=3000"},
     .aim = 0.5},
    {"Ricart-Agrawala with its verdicts, 100 nodes",
     {"run", "tests/bench/locks.lua", "--set", "nodes=100", "--set", "entries=30"},
     .aim = 0.5},
    {"10 nodes with a native trace and states",
     {"run", "tests/bench/locks.lua", "--set", "entries=3000"},
     "--trace",
     "bench.dtrace"},
    {"a sweep of short runs",
     {"sweep", "tests/bench/sweep.lua", "--seeds", "1..5000", "--jobs", "1"},
     "--out",
     "bench.db",
     .aim = 0.4},
};

static double seconds_in(const char *folder, size_t command)
{
    char *program = g_build_filename(folder, "dasim", NULL), *output = NULL;
    const char *words[WORDS_MAX + 4] = {program}, **end = words + 1;
    for (const char *const *word = commands[command].words; *word; word++) {
        *end++ = *word;
    }
    *end++ = "--quiet";
    if (commands[command].output) {
        *end++ = commands[command].output_option;
        *end = output = in_build(commands[command].output);
    }
    double seconds = command_seconds(words, 0);
    if (output) {
        remove_output(output);
    }
    g_free(output);
    g_free(program);
    return seconds;
}

void measure_before(void)
{
    const char *before = g_getenv("BEFORE");
    if (before == NULL || *before == '\0') {
        return;
    }
    figure_group("Whole commands against those of the build BEFORE");
    for (size_t i = 0; i < G_N_ELEMENTS(commands); i++) {
        double ratios[ROUNDS];
        for (int k = 0; k < ROUNDS; k++) {
            double now = seconds_in(build_folder, i);
            ratios[k] = now / seconds_in(before, i);
        }
        figure_add(commands[i].name, median(ratios, ROUNDS), "times",
                   commands[i].aim > 0 ? AT_MOST : NO_AIM, commands[i].aim);
    }
}
