/*
 * The simulator as a function for a page: texts in, a run out, as the viewer reads it. README.md
 * shows the whole way.
 *
 * An instance of the WebAssembly module makes one run. The next run begins with a fresh memory, so
 * nothing of the last one can change it.
 */
#ifndef DASIM_LIVE_LIVE_H
#define DASIM_LIVE_LIVE_H

#include <stdint.h>

#ifdef __wasm__ /* the page can call the function by this name */
#define LIVE_EXPORT(name) __attribute__((export_name(name)))
#else
#define LIVE_EXPORT(name)
#endif

/* Before live_run(): the files of the scenario, itself first, and values for its parameters. The
 * texts of live_set() must stay valid. The name "--chaos" sets that option of `dasim run`. */
LIVE_EXPORT("live_add_file") void live_add_file(const char *name, const char *text, uint32_t size);
LIVE_EXPORT("live_set") void live_set(const char *name, const char *value);

/* Runs the scenario. The run ends after `max_records` records. `only_verdicts`: the columns stay
 * empty. Returns false if there is no run; then live_text() is the error.
 * `text_seed`: the scenario's own seed when `seed` was chosen. If it has another one now, the run
 * uses that one. -1: the run uses `seed` in any case. */
LIVE_EXPORT("live_run")
bool live_run(uint64_t seed, int64_t text_seed, uint64_t max_records, bool only_verdicts);

/* The error, or the summary that `dasim run` prints. */
LIVE_EXPORT("live_text") const char *live_text(void);
/* The scenario's own seed; `text_seed` if it cannot be loaded with that seed. */
LIVE_EXPORT("live_text_seed") int64_t live_text_seed(void);
/* The run was ended by `max_records`. */
LIVE_EXPORT("live_is_cut") bool live_is_cut(void);
/* The JSON text that describes the run, and the columns: see export/html.h. */
LIVE_EXPORT("live_about") const char *live_about(void);
LIVE_EXPORT("live_columns") const unsigned char *live_columns(void);
LIVE_EXPORT("live_columns_size") uint32_t live_columns_size(void);

#endif
