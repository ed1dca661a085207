/*
 * What the measurements share. Each one prints its figures with figure_add(), which also collects
 * them for the JSON file. Machines are shared and noisy: so a figure is the ratio of two times that
 * were measured in turn, wherever there is something to compare with, and the median of several.
 * Times are processor time, unless the name of a figure says otherwise.
 */
#ifndef TESTS_BENCH_BENCH_H
#define TESTS_BENCH_BENCH_H

#include "run/run.h"

#include <stddef.h>

/* The aim of a figure. */
typedef enum aim_kind { NO_AIM, AT_MOST, AT_LEAST } aim_kind;

/* Prints a heading. */
void figure_group(const char *title);
/* Prints a figure and keeps it. `unit`: "ns", "%"; "times" for a ratio. `aim`: 0 with NO_AIM. */
void figure_add(const char *name, double value, const char *unit, aim_kind kind, double aim);
/* Writes [{"group":...,"name":...,"value":...,"unit":...,"aim":...}]. */
void figures_write(const char *file);

double median(double *values, size_t count); /* sorts them */

/* Seconds of processor time: of this process, and of its children that have ended. */
double own_seconds(void);
double children_seconds(void);

/* Ends the program with a message if the command fails. Its output is dropped. `limit` is the
 * highest exit status that is no failure. Returns seconds of processor time. */
double command_seconds(const char *const *words, int limit);

/* A scenario of tests/bench, with settings such as {"nodes", "10"}. */
typedef struct bench_run {
    const char *file;
    scenario_setting settings[4];
    size_t count;
    bool without_results, without_properties;
} bench_run;

/* Seconds of processor time of one run, without loading the scenario. Ends the program if the run
 * fails. `records` and `events` of the run are stored if the pointer is not NULL. */
double run_seconds(const bench_run *what, uint64_t *records);

/* Nanoseconds of the bare cost of an event, see events.c, with so many events in the queue. */
double bare_event_ns(uint64_t pending);

/* The build folder, and files in it. The result belongs to the caller. */
extern const char *build_folder;
char *in_build(const char *name);
void remove_output(const char *file); /* and the files that SQLite keeps beside it */

/* Prints how much longer an event of PHOLD takes in other simulators than `event_ns`; peers.c. */
void compare_peers(uint32_t nodes, double event_ns);
/* What tests/bench/peers/run prints for another simulator: nanoseconds of an event, or states in a
 * second. 0: it is not installed. */
double run_peer(const char *peer, uint32_t nodes, char version[32]);

void measure_events(void);      /* events.c */
void measure_runs(void);        /* runs.c */
void measure_starts(void);      /* starts.c */
void measure_processes(void);   /* processes.c */
void measure_sweeps(void);      /* sweeps.c */
void measure_confinement(void); /* confinement.c */
void measure_exports(void);     /* exports.c */
void measure_search(void);      /* search.c */
void measure_foreign(void);     /* foreign.c */
void measure_before(void);      /* before.c */

#endif
