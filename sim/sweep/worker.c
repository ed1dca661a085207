/* Results are collected and sent together, to save system calls. They are sent when SEND_BYTES have
 * been collected, after HOLD_NS, and at the end of a batch. */
#include "sweep/worker.h"

#include "drive/chaos.h"
#include "script/external.h"
#include "sweep/result.h"

#include <errno.h>
#include <signal.h>
#include <time.h>

enum { SEND_BYTES = 48 << 10, HOLD_NS = 100000000 };

typedef struct worker {
    loader *loader;
    int socket;
    const run_limits *limits;
    volatile uint32_t *marks;
    GByteArray *out;
    int64_t sent_at;    /* ns of the monotonic clock */
    scenario *scenario; /* of the last run; NULL: none */
    scenario *first;    /* of the same cell with its first seed; NULL: not needed yet */
    uint32_t cell;
} worker;

const char *failure_name(failure_kind kind)
{
    static const char *const names[FAILURE_KINDS] = {
        [FAILURE_CRASHED] = "crashed",   [FAILURE_HANGS] = "hangs",
        [FAILURE_MEMORY] = "memory",     [FAILURE_KILLED] = "killed",
        [FAILURE_SCENARIO] = "scenario", [FAILURE_STOPPED] = "stopped",
    };
    return kind < FAILURE_KINDS && names[kind] ? names[kind] : "?";
}

static int64_t now(void)
{
    struct timespec t;
    clock_gettime(CLOCK_MONOTONIC, &t);
    return (int64_t)t.tv_sec * 1000000000 + t.tv_nsec;
}

static bool send_all(worker *w)
{
    bool sent = write_fully(w->socket, w->out->data, w->out->len);
    g_byte_array_set_size(w->out, 0);
    w->sent_at = now();
    return sent;
}

/* Here and in results, no text depends on the name under which this machine has read the file. */
static void fail(worker *w, uint32_t cell, uint64_t seed, failure_kind kind, const char *reason)
{
    guint begin = frame_begin(w->out, FRAME_FAILED);
    frame_put_number(w->out, cell);
    frame_put_number(w->out, seed);
    frame_put_number(w->out, kind);
    char *text = scenario_error_without_file(w->loader->file, reason);
    frame_put_text(w->out, text);
    g_free(text);
    frame_end(w->out, begin);
}

/* A later sweep would take the result for that of other files or parameters. */
static bool fits_key(worker *w, GError **error)
{
    const grid *g = w->loader->grid;
    if (!g->is_stored || !w->scenario->has_drawn) {
        return true;
    }
    if (w->first == NULL) {
        w->first = loader_scenario(w->loader, w->cell, grid_seed(g, 0), error);
    }
    char *problem = w->first ? cell_key_problem(w->first, w->scenario) : NULL;
    bool fits = w->first && problem == NULL;
    if (problem) {
        g_set_error_literal(error, SCENARIO_ERROR, SCENARIO_ERROR_BAD, problem);
    }
    g_free(problem);
    return fits;
}

/* Loads the scenario of the cell, unless the loaded one can be used for this seed, too. */
static bool load(worker *w, uint32_t cell, uint64_t seed, GError **error)
{
    if (w->scenario && w->cell == cell && w->scenario->serves_all_seeds) {
        return true;
    }
    if (w->cell != cell) {
        g_clear_pointer(&w->first, scenario_free);
    }
    scenario_free(w->scenario);
    w->scenario = loader_scenario(w->loader, cell, seed, error);
    w->cell = cell;
    return w->scenario != NULL && fits_key(w, error);
}

/* A failed run has no verdicts in the database. But an earlier violation can be the cause of the
 * failure, so the reason names it. */
static void fail_run(worker *w, uint32_t cell, failure_kind kind, const run_result *r)
{
    GString *reason = g_string_new(NULL);
    for (guint i = 0; i < r->verdicts->len; i++) {
        const run_verdict *v = &g_array_index(r->verdicts, run_verdict, i);
        if (v->finding.verdict == VERDICT_VIOLATED && !v->as_expected) {
            g_string_append_printf(reason, "%s is violated; ", v->property->name);
        }
    }
    g_string_append_printf(reason, "%s%s", reason->len > 0 ? "then: " : "", r->explanation);
    fail(w, cell, r->seed, kind, reason->str);
    g_string_free(reason, TRUE);
}

static void run_seed(worker *w, uint32_t cell, uint64_t seed)
{
    GError *error = NULL;
    run_options options = {.only_needed = true};
    bool loaded = load(w, cell, seed, &error);
    const char *chaos = w->loader->grid->chaos;
    options.chaos = loaded && chaos ? chaos_kinds(chaos, &w->scenario->world) : 0;
    run_result *r = loaded ? run_scenario(w->scenario, seed, &options, &error) : NULL;
    if (r == NULL) {
        fail(w, cell, seed, FAILURE_SCENARIO, error->message);
        g_error_free(error);
    } else if (r->status == RUN_CALLBACK) {
        fail_run(w, cell, FAILURE_SCENARIO, r);
    } else if (r->status == RUN_CRASH) {
        bool has_left = world_failure(r->world)->error == MODULE_LEAVE;
        fail_run(w, cell, has_left ? FAILURE_STOPPED : FAILURE_CRASHED, r);
    } else {
        char *named = r->explanation;
        r->explanation = named ? scenario_error_without_file(w->loader->file, named) : NULL;
        g_free(named);
        guint begin = frame_begin(w->out, FRAME_RESULT);
        frame_put_number(w->out, cell);
        result_pack_run(w->out, r);
        frame_end(w->out, begin);
    }
    run_result_free(r);
}

static bool run_batch(worker *w, frame *f)
{
    uint32_t cell = (uint32_t)frame_take_number(f);
    uint64_t count = frame_take_number(f), seed = 0;
    for (; count > 0 && !f->bad; count--) {
        seed += frame_take_number(f);
        confine_time(w->limits->cpu_ms);
        ++*w->marks;
        run_seed(w, cell, seed);
        ++*w->marks;
        confine_time(0);
        if (external_file_has_changed()) { /* the result can be that of another program */
            return false;
        }
        bool is_time = w->out->len >= SEND_BYTES || now() - w->sent_at >= HOLD_NS || count == 1;
        if (is_time && !send_all(w)) {
            return false;
        }
    }
    return !f->bad;
}

void worker_run(loader *l, int socket, const run_limits *limits, volatile uint32_t *marks)
{
    worker w = {.loader = l,
                .socket = socket,
                .limits = limits,
                .marks = marks,
                .out = g_byte_array_new()};
    inbox in;
    frame f;
    ssize_t got;
    bool good = true;
    inbox_init(&in);
    w.sent_at = now();
    while (good && (got = inbox_read(&in, socket)) != 0) {
        good = got > 0 || errno == EINTR;
        while (good && inbox_next(&in, &f)) {
            good = f.kind == FRAME_BATCH && run_batch(&w, &f);
        }
    }
    scenario_free(w.scenario);
    scenario_free(w.first);
    inbox_clear(&in);
    g_byte_array_free(w.out, TRUE);
}
