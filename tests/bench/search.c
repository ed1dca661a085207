/* Searches through all runs of a lock, beside one of Spin if it is installed. */
#include "bench.h"

#include "explore/explore.h"

#include <malloc.h>
#include <stdio.h>
#include <string.h>

enum { ROUNDS = 3, STATES = 5000000, SETTINGS_MAX = 3 };

/* A search of search.lua. */
typedef struct bench_search {
    const char *title;
    scenario_setting settings[SETTINGS_MAX];
    const char *faults; /* NULL: none */
    bool own_first;
    /* The aims: what a prototype has needed for it. It did not look for runs that never end. */
    double states, seconds;
} bench_search;

typedef struct search_cost {
    double states;
    double processor, real; /* seconds */
    double bytes;           /* by which the memory of the process has grown at its peak */
} search_cost;

/* `name`: of a line of /proc/self/status, such as "VmRSS:". */
static double memory_bytes(const char *name)
{
    char *status = NULL;
    const char *line =
        g_file_get_contents("/proc/self/status", &status, NULL, NULL) ? strstr(status, name) : NULL;
    double bytes = line ? g_ascii_strtod(line + strlen(name), NULL) * 1024 : 0;
    g_free(status);
    return bytes;
}

/* Returns the present memory, which is now also the peak. */
static double reset_peak_memory(void)
{
    /* As in a new process: earlier measurements have let the allocator keep large blocks. */
    mallopt(M_MMAP_THRESHOLD, 128 * 1024);
    malloc_trim(0);
    FILE *file = fopen("/proc/self/clear_refs", "w");
    if (file) {
        fputs("5", file);
        fclose(file);
    }
    return memory_bytes("VmRSS:");
}

/* `limit`: of states, 0 for none. */
static search_cost search_once(const bench_search *search, uint64_t limit, uint32_t jobs)
{
    char *folder = in_build("modules");
    const char *const path[] = {folder, NULL};
    size_t count = 0;
    while (count < SETTINGS_MAX && search->settings[count].name) {
        count++;
    }
    catalogue *modules = catalogue_new(path);
    scenario *s =
        scenario_load("tests/bench/search.lua", search->settings, count, 1, modules, NULL);
    exploration x = {.options = {.states = limit, .jobs = jobs, .own_first = search->own_first}};
    bool is_ready = s && (!search->faults || explore_faults(&x, search->faults, NULL)) &&
                    explore_prepare(&x, s, NULL);
    double bytes = reset_peak_memory(), processor = own_seconds();
    gint64 real = g_get_monotonic_time();
    if (!is_ready || !explore_run(&x, NULL) || (limit == 0 && x.result.end != SEARCH_COMPLETE)) {
        fprintf(stderr, "bench: not all runs were explored: %s\n", search->title);
        exit(4);
    }
    search_cost cost = {(double)x.result.states, own_seconds() - processor,
                        (double)(g_get_monotonic_time() - real) / G_USEC_PER_SEC,
                        memory_bytes("VmHWM:") - bytes};
    explore_clear(&x);
    scenario_free(s);
    catalogue_free(modules);
    g_free(folder);
    return cost;
}

static void measure_one_processor(void)
{
    static const bench_search search = {"All runs of Ricart-Agrawala with 3 nodes and 3 entries",
                                        {{"entries", "3"}}};
    double ours[ROUNDS], ratios[ROUNDS], spin = 0;
    search_cost cost = {0};
    for (int i = 0; i < ROUNDS; i++) {
        char version[32];
        cost = search_once(&search, 0, 1);
        ours[i] = cost.states / cost.processor;
        spin = run_peer("Spin", 7, version);
        ratios[i] = spin > 0 ? ours[i] / spin : 0;
    }
    figure_group(search.title);
    figure_add("states", cost.states, "", NO_AIM, 0);
    figure_add("states in a second", median(ours, ROUNDS), "", NO_AIM, 0);
    if (spin > 0) {
        figure_add("... against Spin and its leader election", median(ratios, ROUNDS), "times",
                   AT_LEAST, 2);
    }
    figure_add("memory for a state", cost.bytes / cost.states, "bytes", AT_MOST, 60);
}

static void measure_two_processors(void)
{
    static const bench_search search = {"5 million states of Ricart-Agrawala with 4 nodes",
                                        {{"nodes", "4"}}};
    double ratios[ROUNDS];
    for (int i = 0; i < ROUNDS; i++) {
        double one = search_once(&search, STATES, 1).real;
        ratios[i] = one / search_once(&search, STATES, 2).real;
    }
    figure_group(search.title);
    figure_add("speed with a second processor, real time", median(ratios, ROUNDS), "times",
               AT_LEAST, 1.3);
}

/* The table in sim/explore/README.md. Each search is measured once, on one processor. */
static void measure_table(void)
{
    static const bench_search searches[] = {
        {"Ricart-Agrawala, 3 nodes", .states = 4604, .seconds = 0.01},
        {"Ricart-Agrawala, 4 nodes", {{"nodes", "4"}}, .states = 11314131, .seconds = 16.5},
        {"Coordinator, 5 nodes, 2 entries each",
         {{"algorithm", "coordinator"}, {"nodes", "5"}, {"entries", "2"}},
         .states = 1311124,
         .seconds = 2.6},
        {"Maekawa, 4 nodes, with --own-first",
         {{"algorithm", "maekawa"}, {"nodes", "4"}},
         .own_first = true,
         .states = 277620,
         .seconds = 0.2},
        {"Ricart-Agrawala with echo, 3 nodes, any 2 duplicates",
         {{"echo", "true"}},
         "duplicate 2",
         .states = 472078,
         .seconds = 0.5},
        {"Ricart-Agrawala with request_timeout, 3 nodes, any 2 losses",
         {{"timed", "true"}},
         "loss 2",
         .states = 1474661,
         .seconds = 1.2},
        {"Coordinator with a lease, 3 nodes, any crash of a client",
         {{"algorithm", "coordinator"}, {"timed", "true"}},
         "crash 1 of 1 2",
         .states = 1759863,
         .seconds = 1.5},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(searches); i++) {
        const search_cost cost = search_once(&searches[i], 0, 1);
        figure_group(searches[i].title);
        figure_add("states", cost.states, "", AT_MOST, searches[i].states);
        figure_add("time", cost.processor, "s", AT_MOST, searches[i].seconds);
        figure_add("memory for a state", cost.bytes / cost.states, "bytes", NO_AIM, 0);
    }
}

void measure_search(void)
{
    measure_one_processor();
    measure_table();
    measure_two_processors();
}
