/*
 * Distributed shared memories. A page fault is measured with reader, manager and owner on three
 * different nodes, in nine placements; either no other node has a copy, or all have one. Costs that
 * apply to every read or write are measured over random sequences of accesses.
 */
#include "complexity/internal.h"

#include "complexity/access_sequence.h"

#include "base/rng.h"

#include <string.h>

enum { PLACEMENTS = 9, SEQUENCES = 20, ACCESSES = 200 };

static bool run_accesses(access_sequence *a, char **error)
{
    *error = g_strdup(access_sequence_run(a));
    return *error == NULL;
}

static bool is_about(const experiment *e, const char *word)
{
    return strstr(e->cost->metric, word) != NULL;
}

/* Random accesses of the nodes first .. n - 1, one third of them writes. */
static void add_random(access_sequence *a, rng_key key, uint32_t first, uint32_t n)
{
    for (uint64_t i = 0; i < ACCESSES; i++) {
        uint64_t draw = rng_draw(key, i);
        access_sequence_add(a, first + (uint32_t)rng_below(draw, n - first), draw % 3 == 0, 0);
    }
}

/* The time or the messages, as the metric says. */
static int64_t cost_of(const experiment *e, const access_step *step)
{
    return is_about(e, "time") ? step->took : (int64_t)step->messages;
}

/* Adds the costs of all reads, or of all writes, that need at least `min` messages. */
static void sample_accesses(const experiment *e, const access_sequence *a, uint64_t min,
                            cost_sample *s)
{
    for (uint32_t i = 0; i < a->count; i++) {
        if (a->steps[i].writes == is_about(e, "write") && a->steps[i].messages >= min) {
            cost_sample_add(s, cost_of(e, &a->steps[i]));
        }
    }
}

/* -------------------------------------------------------------------------------------- faults */

static uint64_t fault_runs(const experiment *e, uint32_t n)
{
    (void)n;
    bool is_limit = strcmp(e->cost->when, "best") == 0 || strcmp(e->cost->when, "worst") == 0;
    return is_limit && !is_about(e, "if all read") ? SEQUENCES : PLACEMENTS;
}

/* The owner writes, the other nodes read if they should have copies, then the reader has its
 * fault. */
static bool cause_fault(const experiment *e, uint32_t n, uint64_t run, access_sequence *a,
                        char **error)
{
    uint32_t reader = (uint32_t)(run * n / PLACEMENTS), distance = 1 + (uint32_t)(run % (n - 2));
    uint32_t manager = (reader + distance) % n, owner = (manager + 1) % n;
    bool have_copies = is_about(e, "if all read");
    access_sequence_init(a, e->algorithm, n, 1);
    access_sequence_set(a, "manager", manager);
    access_sequence_add(a, owner, true, 0);
    for (uint32_t node = 0; have_copies && node < n; node++) {
        if (node != owner && node != reader) {
            access_sequence_add(a, node, false, 0);
        }
    }
    access_sequence_add(a, reader, is_about(e, "write"), 0);
    return run_accesses(a, error);
}

static bool measure_fault(const experiment *e, uint32_t n, uint64_t run, cost_sample *s,
                          char **error)
{
    access_sequence a;
    if (fault_runs(e, n) == SEQUENCES) {
        access_sequence_init(&a, e->algorithm, n, 1);
        add_random(&a, rng_key_of(1, n, run), 0, n);
        bool fine = run_accesses(&a, error);
        sample_accesses(e, &a, 1, s); /* an access without messages is no fault */
        return fine;
    }
    bool fine = cause_fault(e, n, run, &a, error);
    cost_sample_add(s, cost_of(e, &a.steps[a.count - 1]));
    return fine;
}

/* ------------------------------------------------------------------------------------ accesses */

static uint64_t access_runs(const experiment *e, uint32_t n)
{
    (void)e;
    (void)n;
    return SEQUENCES;
}

/* If there is a sequencer, it is node 0, and only the other nodes access the memory. */
static bool measure_access(const experiment *e, uint32_t n, uint64_t run, cost_sample *s,
                           char **error)
{
    access_sequence a;
    bool has_sequencer = is_about(e, "sequencer");
    access_sequence_init(&a, e->algorithm, n, 1);
    if (has_sequencer) {
        access_sequence_set(&a, "sequencer", 1);
        access_sequence_set(&a, "at", 0);
    }
    if (is_about(e, "acknowledged")) {
        access_sequence_set(&a, "acknowledge", 1);
    }
    add_random(&a, rng_key_of(e->seed + 1, n, run), has_sequencer ? 1 : 0, n);
    bool fine = run_accesses(&a, error);
    sample_accesses(e, &a, 0, s);
    return fine;
}

const cost_method cost_methods_of_memories[] = {
    {DASIM_MEMORY, "messages per read", false, false, 2, access_runs, measure_access},
    {DASIM_MEMORY, "messages per write", false, false, 2, access_runs, measure_access},
    {DASIM_MEMORY, "messages per write, acknowledged", false, false, 2, access_runs,
     measure_access},
    {DASIM_MEMORY, "messages per write, with a sequencer", false, false, 2, access_runs,
     measure_access},
    {DASIM_MEMORY, "messages per read fault", false, false, 3, fault_runs, measure_fault},
    {DASIM_MEMORY, "messages per read fault if isolated", false, false, 3, fault_runs,
     measure_fault}, /* for "worst" */
    {DASIM_MEMORY, "messages per write fault", false, false, 3, fault_runs, measure_fault},
    {DASIM_MEMORY, "messages per write fault if all read", false, false, 3, fault_runs,
     measure_fault},
    {DASIM_MEMORY, "time of a read fault", true, false, 3, fault_runs, measure_fault},
    {DASIM_MEMORY, "time of a write fault", true, false, 3, fault_runs, measure_fault},
    {0},
};
