#include "bench.h"

#include <glib.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/resource.h>

const char *build_folder;

/* --------------------------------------------------------------------------------- figures */

static GString *json;
static const char *group = "";

void figure_group(const char *title)
{
    group = title;
    printf("\n%s\n", title);
}

void figure_add(const char *name, double value, const char *unit, aim_kind kind, double aim)
{
    int decimals = value < 10 ? 2 : value < 100 ? 1 : 0;
    printf("  %-60s %8.*f %-9s", name, decimals, value, unit);
    if (kind != NO_AIM) {
        bool is_met = kind == AT_MOST ? value <= aim : value >= aim;
        printf(" %s %.10g%s", kind == AT_MOST ? "at most" : "at least", aim,
               is_met ? "" : "  missed");
    }
    printf("\n");
    fflush(stdout);
    json = json ? json : g_string_new("[");
    g_string_append_printf(json,
                           "%s\n{\"group\":\"%s\",\"name\":\"%s\",\"value\":%.10g,\"unit\":\"%s\"",
                           json->len > 1 ? "," : "", group, name, value, unit);
    if (kind != NO_AIM) {
        g_string_append_printf(json, ",\"%s\":%.10g", kind == AT_MOST ? "at_most" : "at_least",
                               aim);
    }
    g_string_append_c(json, '}');
}

void figures_write(const char *file)
{
    GError *error = NULL;
    g_string_append(json, "\n]\n");
    if (!g_file_set_contents(file, json->str, (gssize)json->len, &error)) {
        fprintf(stderr, "bench: %s\n", error->message);
        exit(4);
    }
    g_string_free(json, TRUE);
}

/* ------------------------------------------------------------------------------- measuring */

static int by_value(const void *a, const void *b)
{
    double x = *(const double *)a, y = *(const double *)b;
    return (x > y) - (x < y);
}

double median(double *values, size_t count)
{
    qsort(values, count, sizeof *values, by_value);
    return values[count / 2];
}

static double seconds_of(int who)
{
    struct rusage used;
    getrusage(who, &used);
    return (double)(used.ru_utime.tv_sec + used.ru_stime.tv_sec) +
           (double)(used.ru_utime.tv_usec + used.ru_stime.tv_usec) * 1e-6;
}

double own_seconds(void)
{
    return seconds_of(RUSAGE_SELF);
}

double children_seconds(void)
{
    return seconds_of(RUSAGE_CHILDREN);
}

double command_seconds(const char *const *words, int limit)
{
    GError *error = NULL;
    int status;
    double before = children_seconds();
    if (!g_spawn_sync(NULL, (char **)(uintptr_t)words, NULL,
                      G_SPAWN_SEARCH_PATH | G_SPAWN_STDOUT_TO_DEV_NULL, NULL, NULL, NULL, NULL,
                      &status, &error) ||
        (!g_spawn_check_wait_status(status, &error) && error->code > limit)) {
        fprintf(stderr, "bench: %s %s: %s\n", words[0], words[1] ? words[1] : "", error->message);
        exit(4);
    }
    g_clear_error(&error);
    return children_seconds() - before;
}

double run_seconds(const bench_run *what, uint64_t *records)
{
    char *modules_folder = in_build("modules");
    const char *const path[] = {modules_folder, NULL};
    catalogue *modules = catalogue_new(path);
    GError *error = NULL;
    scenario *s = scenario_load(what->file, what->settings, what->count, 1, modules, &error);
    if (s && what->without_properties) {
        s->properties->pdata[0] = NULL;
        g_array_set_size(s->expectations, 0);
    }
    run_options o = {.without_results = what->without_results};
    double begin = own_seconds();
    run_result *r = s ? run_scenario(s, 1, &o, &error) : NULL;
    double took = own_seconds() - begin;
    if (r == NULL || r->status != RUN_DONE) {
        fprintf(stderr, "bench: %s\n", error ? error->message : r->explanation);
        exit(4);
    }
    if (records) {
        *records = r->records;
    }
    run_result_free(r);
    scenario_free(s);
    catalogue_free(modules);
    g_free(modules_folder);
    return took;
}

void remove_output(const char *file)
{
    static const char *const ends[] = {"", "-wal", "-shm"};
    for (size_t i = 0; i < G_N_ELEMENTS(ends); i++) {
        char *name = g_strconcat(file, ends[i], NULL);
        remove(name);
        g_free(name);
    }
}

char *in_build(const char *name)
{
    return g_build_filename(build_folder, name, NULL);
}

/* bench BUILD JSON [PART]...: build folder, file to write, measurements (default: all) */
int main(int argc, char **argv)
{
    static const struct {
        const char *name;
        void (*measure)(void);
    } parts[] = {
        {"events", measure_events},   {"runs", measure_runs},
        {"starts", measure_starts},   {"processes", measure_processes},
        {"sweeps", measure_sweeps},   {"confinement", measure_confinement},
        {"exports", measure_exports}, {"search", measure_search},
        {"foreign", measure_foreign}, {"before", measure_before},
    };
    if (argc < 3) {
        fprintf(stderr, "usage: bench BUILD JSON [PART]...\n");
        return 2;
    }
    build_folder = argv[1];
    for (int k = 3; k < argc; k++) {
        size_t i = 0;
        while (i < G_N_ELEMENTS(parts) && !g_str_equal(argv[k], parts[i].name)) {
            i++;
        }
        if (i == G_N_ELEMENTS(parts)) {
            fprintf(stderr, "bench: there is no part '%s'; tests/bench/README.md lists them\n",
                    argv[k]);
            return 2;
        }
    }
    for (size_t i = 0; i < G_N_ELEMENTS(parts); i++) {
        bool is_wanted = argc == 3;
        for (int k = 3; k < argc; k++) {
            is_wanted |= g_str_equal(argv[k], parts[i].name);
        }
        if (is_wanted) {
            parts[i].measure();
        }
    }
    figures_write(argv[2]);
    return 0;
}
