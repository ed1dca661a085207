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

static bool run_accesses(const experiment *e, access_sequence *a, char **error)
{
    a->interrupted = e->interrupted;
    a->seed = e->seed;
    *error = g_strdup(access_sequence_run(a));
    e->traffic->has_self_messages |= a->has_self_messages;
    e->traffic->has_draws |= a->has_drawn;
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

/* Adds the costs of the reads, or of the writes, from step `first` on that need at least `min`
 * messages. */
static void sample_accesses(const experiment *e, const access_sequence *a, uint32_t first,
                            uint64_t min, cost_sample *s)
{
    for (uint32_t i = first; i < a->count; i++) {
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

static bool is_asked_by_all(const access_sequence *a, uint32_t node)
{
    uint32_t asking = 0;
    for (uint32_t i = 0; i < a->count; i++) {
        if (a->steps[i].node != node && a->steps[i].messages > 0) {
            if (a->steps[i].asked != node) {
                return false;
            }
            asking++;
        }
    }
    return asking > 1;
}

/* Three nodes write in turn, twice. Changes *manager if one node receives the first message of each
 * write of the others. */
static bool find_asked_node(const experiment *e, uint32_t n, uint32_t *manager, char **error)
{
    access_sequence a;
    access_sequence_init(&a, e->algorithm, n, 1);
    for (uint32_t i = 0; i < 6; i++) {
        access_sequence_add(&a, i % 3, true, 0);
    }
    bool fine = run_accesses(e, &a, error);
    for (uint32_t node = 0; fine && node < n && !is_asked_by_all(&a, *manager); node++) {
        *manager = is_asked_by_all(&a, node) ? node : *manager;
    }
    return fine;
}

/* A memory without a parameter `manager` can have a fixed one. It is the node that the others ask
 * first, or else the first node whose write needs the fewest messages in a new memory. */
static bool find_manager(const experiment *e, uint32_t n, uint32_t *manager, char **error)
{
    char *key = g_strdup_printf("manager %u", n);
    const uint32_t *known = g_hash_table_lookup(e->cache, key);
    uint64_t fewest = UINT64_MAX;
    bool fine = true;
    *manager = known ? *known : 0;
    for (uint32_t node = 0; known == NULL && fine && fewest > 0 && node < n; node++) {
        access_sequence a;
        access_sequence_init(&a, e->algorithm, n, 1);
        access_sequence_add(&a, node, true, 0);
        fine = run_accesses(e, &a, error);
        if (a.steps[0].messages < fewest) {
            fewest = a.steps[0].messages;
            *manager = node;
        }
    }
    fine = fine && (known || find_asked_node(e, n, manager, error));
    if (known == NULL && fine) {
        g_hash_table_insert(e->cache, g_strdup(key), g_memdup2(manager, sizeof *manager));
    }
    g_free(key);
    return fine;
}

/* The owner writes, the other nodes read if they should have copies, then the reader has its
 * fault. */
static bool cause_fault(const experiment *e, uint32_t n, uint64_t run, access_sequence *a,
                        char **error)
{
    uint32_t distance = 1 + (uint32_t)(run % (n - 2)); /* from the reader to the manager */
    uint32_t manager = ((uint32_t)(run * n / PLACEMENTS) + distance) % n;
    if (!access_sequence_set(a, "manager", manager) && !find_manager(e, n, &manager, error)) {
        return false;
    }
    uint32_t reader = (manager + n - distance) % n, owner = (manager + 1) % n;
    bool have_copies = is_about(e, "if all read");
    access_sequence_add(a, owner, true, 0);
    for (uint32_t node = 0; have_copies && node < n; node++) {
        if (node != owner && node != reader) {
            access_sequence_add(a, node, false, 0);
        }
    }
    access_sequence_add(a, reader, is_about(e, "write"), 0);
    return run_accesses(e, a, error);
}

static bool measure_fault(const experiment *e, uint32_t n, uint64_t run, cost_sample *s,
                          char **error)
{
    access_sequence a;
    bool is_random = fault_runs(e, n) == SEQUENCES;
    access_sequence_init(&a, e->algorithm, n, 1);
    if (is_random) {
        add_random(&a, rng_key_of(1, n, run), 0, n);
    }
    if (!(is_random ? run_accesses(e, &a, error) : cause_fault(e, n, run, &a, error))) {
        return false;
    }
    sample_accesses(e, &a, is_random ? 0 : a.count - 1, 1, s);
    if (s->sum.denominator == 0) {
        *error = g_strdup_printf("a %s after the write of another node needs no message, so there "
                                 "is no fault to measure",
                                 is_about(e, "write") ? "write" : "read");
    }
    return *error == NULL;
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
    bool fine = run_accesses(e, &a, error);
    sample_accesses(e, &a, 0, 0, s);
    return fine;
}

const cost_method cost_methods_of_memories[] = {
    {DASIM_MEMORY, "messages per read", false, LOAD_ISOLATED, 2, access_runs, measure_access},
    {DASIM_MEMORY, "messages per write", false, LOAD_ISOLATED, 2, access_runs, measure_access},
    {DASIM_MEMORY, "messages per write, acknowledged", false, LOAD_ISOLATED, 2, access_runs,
     measure_access},
    {DASIM_MEMORY, "messages per write, with a sequencer", false, LOAD_ISOLATED, 2, access_runs,
     measure_access},
    {DASIM_MEMORY, "messages per read fault", false, LOAD_ISOLATED, 3, fault_runs, measure_fault},
    {DASIM_MEMORY, "messages per read fault if isolated", false, LOAD_ISOLATED, 3, fault_runs,
     measure_fault}, /* for "worst" */
    {DASIM_MEMORY, "messages per write fault", false, LOAD_ISOLATED, 3, fault_runs, measure_fault},
    {DASIM_MEMORY, "messages per write fault if all read", false, LOAD_ISOLATED, 3, fault_runs,
     measure_fault},
    {DASIM_MEMORY, "time of a read fault", true, LOAD_ISOLATED, 3, fault_runs, measure_fault},
    {DASIM_MEMORY, "time of a write fault", true, LOAD_ISOLATED, 3, fault_runs, measure_fault},
    {0},
};
