/*
 * Long runs of memories whose verdict is known. The check must find it, and with little effort.
 */
#include "dice.h"
#include "memory_judging.h"

#include "check/memory_order.h"

#include <glib.h>

enum { NODES_MAX = 128, OBJECTS = 8 };

/* Each node has one access at a time; each step of the simulation advances one node. */
typedef struct write_of {
    uint32_t object, node;
    uint64_t value;
} write_of;

typedef struct simulated {
    record_script h;
    dice d;
    uint32_t nodes, values; /* values 0: each write has a unique value */
    bool is_busy[NODES_MAX], has_effect[NODES_MAX];
    bool is_write[NODES_MAX];
    dasim_access open[NODES_MAX];
    uint64_t copies[NODES_MAX][OBJECTS];  /* if there is only one copy: [0] */
    GArray *log;                          /* write_of: all writes that took effect */
    uint32_t applied[NODES_MAX][OBJECTS]; /* entries of the log; if there is only one log: [0] */
    uint64_t effective_at[NODES_MAX];     /* index of its own write in the log + 1 */
} simulated;

static void report(simulated *s, uint32_t node, bool is_request)
{
    bool w = s->is_write[node];
    uint32_t op =
        is_request ? (w ? DASIM_WRITE : DASIM_READ) : (w ? DASIM_WRITE_DONE : DASIM_READ_DONE);
    records_access(&s->h, (int64_t)s->h.number + 1, is_request ? RECORD_REQUEST : RECORD_INDICATION,
                   op, node, s->open[node]);
}

static void ask_anything(simulated *s, uint32_t node)
{
    s->is_write[node] = roll(&s->d, 3) == 0;
    s->open[node] = (dasim_access){.object = roll(&s->d, OBJECTS)};
    if (s->is_write[node]) {
        s->open[node].value = s->values ? roll(&s->d, s->values) : s->h.number + 1;
    }
    s->is_busy[node] = true;
    s->has_effect[node] = false;
    report(s, node, true);
}

static void finish(simulated *s, uint32_t node)
{
    s->is_busy[node] = false;
    report(s, node, false);
}

static void log_write(simulated *s, uint32_t node)
{
    write_of write = {s->open[node].object, node, s->open[node].value};
    g_array_append_val(s->log, write);
    s->effective_at[node] = s->log->len;
    s->has_effect[node] = true;
}

/* One copy; each access takes effect at some moment between its request and its end. */
static void move_central(simulated *s, uint32_t node)
{
    dasim_access *a = &s->open[node];
    if (!s->has_effect[node]) {
        if (s->is_write[node]) {
            s->copies[0][a->object] = a->value;
        } else {
            a->value = s->copies[0][a->object];
        }
        s->has_effect[node] = true;
    } else {
        finish(s, node);
    }
}

/* All copies apply the writes in the same order, each at its own speed; reads are local. A write
 * completes when its own node has applied it. H. Attiya, J. Welch, "Sequential Consistency versus
 * Linearizability", ACM TOCS 12(2), 1994: local reads. */
static void move_sequenced(simulated *s, uint32_t node)
{
    dasim_access *a = &s->open[node];
    if (!s->is_write[node]) {
        a->value = s->copies[node][a->object];
        finish(s, node);
    } else if (!s->has_effect[node]) {
        log_write(s, node);
    } else if (s->applied[node][0] >= s->effective_at[node]) {
        finish(s, node);
    }
}

static void follow_log(simulated *s, uint32_t node)
{
    for (uint32_t n = roll(&s->d, 4); n > 0 && s->applied[node][0] < s->log->len; n--) {
        const write_of *w = &g_array_index(s->log, write_of, s->applied[node][0]++);
        s->copies[node][w->object] = w->value;
    }
}

/* The same, but with one order for each object: only coherent. */
static void move_by_object(simulated *s, uint32_t node)
{
    dasim_access *a = &s->open[node];
    if (s->is_write[node] && !s->has_effect[node]) {
        log_write(s, node);
    } else if (!s->is_write[node] || s->applied[node][a->object] >= s->effective_at[node]) {
        a->value = s->is_write[node] ? a->value : s->copies[node][a->object];
        finish(s, node);
    }
}

static void follow_one_object(simulated *s, uint32_t node)
{
    uint32_t object = roll(&s->d, OBJECTS), *applied = &s->applied[node][object];
    for (; *applied < s->log->len; (*applied)++) {
        const write_of *w = &g_array_index(s->log, write_of, *applied);
        if (w->object == object) {
            s->copies[node][object] = w->value;
        }
    }
}

/* Writes change the own copy immediately and the others later, in the order of each writer: R.
 * Lipton, J. Sandberg, "PRAM: A Scalable Shared Memory", Princeton TR-180-88, 1988. */
static void move_pipelined(simulated *s, uint32_t node)
{
    dasim_access *a = &s->open[node];
    if (s->is_write[node]) {
        log_write(s, node);
        s->copies[node][a->object] = a->value;
    } else {
        a->value = s->copies[node][a->object];
    }
    finish(s, node);
}

static void follow_one_writer(simulated *s, uint32_t node)
{
    uint32_t writer = roll(&s->d, MIN(s->nodes, OBJECTS)), *applied = &s->applied[node][writer];
    for (; *applied < s->log->len && roll(&s->d, 16) > 0; (*applied)++) {
        const write_of *w = &g_array_index(s->log, write_of, *applied);
        if (w->node == writer && writer != node) {
            s->copies[node][w->object] = w->value;
        }
    }
}

typedef struct kind_of_memory {
    void (*move)(simulated *s, uint32_t node);
    void (*follow)(simulated *s, uint32_t node);
} kind_of_memory;

static const kind_of_memory central = {move_central, NULL};
static const kind_of_memory sequenced = {move_sequenced, follow_log};
static const kind_of_memory by_object = {move_by_object, follow_one_object};
static const kind_of_memory pipelined = {move_pipelined, follow_one_writer};

static void simulate(simulated *s, const kind_of_memory *kind, uint32_t accesses)
{
    uint32_t requested = 0, busy = 0;
    s->h = records_of_stack(NODES_MAX, OBJECTS, NULL, &stub_memory);
    s->h.self = memory_history_make(&linearizable, s->h.world);
    s->h.watch = memory_history_record;
    s->log = g_array_new(FALSE, FALSE, sizeof(write_of));
    while (requested < accesses || busy > 0) {
        uint32_t node = roll(&s->d, s->nodes);
        if (kind->follow && roll(&s->d, 2)) {
            kind->follow(s, node);
        } else if (s->is_busy[node]) {
            kind->move(s, node);
            busy -= !s->is_busy[node];
        } else if (requested < accesses) {
            ask_anything(s, node);
            requested++;
            busy++;
        }
    }
    g_array_free(s->log, TRUE);
}

typedef struct load_case {
    const char *claim;
    const kind_of_memory *kind;
    uint32_t nodes, accesses, values;
    verdict coherent, sequential, linearizable;
} load_case;

static simulated *simulated_new(const load_case *c)
{
    simulated *s = g_new0(simulated, 1);
    s->d.state = 4711;
    s->nodes = c->nodes;
    s->values = c->values;
    simulate(s, c->kind, c->accesses);
    return s;
}

static void simulated_free(simulated *s)
{
    memory_history_free(s->h.self);
    records_end(&s->h);
    g_free(s);
}

static void judge_load(const load_case *c)
{
    const verdict expected[] = {c->coherent, c->sequential, c->linearizable};
    simulated *s = simulated_new(c);
    for (memory_model m = MEMORY_COHERENT; m <= MEMORY_LINEARIZABLE; m++) {
        finding f;
        uint64_t spent = 0;
        memory_history_judge(s->h.self, s->h.world, m, MEMORY_EFFORT, &spent, &f);
        cr_expect_eq(f.verdict, expected[m], "%s: model %d: verdict %d, %s", c->claim, (int)m,
                     (int)f.verdict, f.reason ? f.reason : "no reason");
        cr_expect_lt(spent, MEMORY_EFFORT / 5, "%s: model %d: effort %u", c->claim, (int)m,
                     (unsigned)spent);
        finding_clear(&f);
    }
    simulated_free(s);
}

#define YES VERDICT_HOLDS
#define NO VERDICT_VIOLATED

static const load_case loads[] = {
    {"one copy", &central, 8, 10000, 0, YES, YES, YES},
    {"one copy, few values", &central, 8, 10000, 3, YES, YES, YES},
    {"one copy, many nodes", &central, 100, 10000, 0, YES, YES, YES},
    {"sequenced writes, local reads", &sequenced, 8, 10000, 0, YES, YES, NO},
    {"sequenced writes, few values", &sequenced, 8, 500, 3, YES, YES, NO},
    {"objects by themselves", &by_object, 8, 10000, 0, YES, NO, NO},
    {"writers by themselves", &pipelined, 8, 10000, 0, NO, NO, NO},
};

Test (memory_load, ten_thousand_accesses_are_decided_with_little_effort) {
    for (size_t i = 0; i < G_N_ELEMENTS(loads); i++) {
        judge_load(&loads[i]);
    }
}

Test (memory_load, coherence_of_unique_values_needs_no_search) {
    static const load_case many = {.kind = &sequenced, .nodes = NODES_MAX, .accesses = 100000};
    simulated *s = simulated_new(&many);
    finding f;
    uint64_t spent = 0;
    memory_history_judge(s->h.self, s->h.world, MEMORY_COHERENT, MEMORY_EFFORT, &spent, &f);
    cr_expect_eq(f.verdict, VERDICT_HOLDS, "%s", f.reason);
    cr_expect_eq(spent, 0);
    finding_clear(&f);
    simulated_free(s);
}

/* Old reads of values with many writers: these cases really are hard. */
Test (memory_load, the_search_ends_at_its_limit) {
    static const load_case hard = {.kind = &sequenced, .nodes = 8, .accesses = 10000, .values = 3};
    simulated *s = simulated_new(&hard);
    finding f;
    uint64_t spent = 0, effort = 5000000;
    memory_history_judge(s->h.self, s->h.world, MEMORY_SEQUENTIAL, effort, &spent, &f);
    cr_expect_eq(f.verdict, VERDICT_INCONCLUSIVE);
    cr_expect(spent > effort / 2 && spent <= effort, "%u", (unsigned)spent);
    cr_expect_not_null(strstr(f.reason, "of 6156 reads"), "%s", f.reason);
    finding_clear(&f);
    simulated_free(s);
}

Test (memory_load, after_an_interrupt_only_a_small_history_is_decided) {
    static const volatile sig_atomic_t interrupted = 1;
    const load_case small = {.kind = &sequenced, .nodes = 8, .accesses = 1000};
    const load_case large = {.kind = &central, .nodes = 8, .accesses = 300000};
    for (int is_large = 0; is_large < 2; is_large++) {
        simulated *s = simulated_new(is_large ? &large : &small);
        finding f;
        world_set_interrupt(s->h.world, &interrupted);
        memory_history_judge(s->h.self, s->h.world, MEMORY_LINEARIZABLE, MEMORY_EFFORT, NULL, &f);
        cr_assert_eq(f.verdict, is_large ? VERDICT_INCONCLUSIVE : VERDICT_VIOLATED);
        cr_expect_eq(strstr(f.reason, "was interrupted") != NULL, is_large, "%s", f.reason);
        finding_clear(&f);
        simulated_free(s);
    }
}

Test (memory_load, after_an_interrupt_an_early_violation_is_still_found) {
    static const volatile sig_atomic_t interrupted = 1;
    const load_case cases[] = {
        {.kind = &pipelined, .nodes = 8, .accesses = 300000},
        {.kind = &sequenced, .nodes = 8, .accesses = 100000, .values = 3}, /* not linearizable */
    };
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        simulated *s = simulated_new(&cases[i]);
        world_set_interrupt(s->h.world, &interrupted);
        for (memory_model model = MEMORY_COHERENT; model <= MEMORY_LINEARIZABLE; model++) {
            finding f;
            world_begin_check(s->h.world);
            memory_history_decide(s->h.self, s->h.world, model, MEMORY_EFFORT, &f);
            cr_expect_eq(f.verdict == VERDICT_VIOLATED, i == 0 || model == MEMORY_LINEARIZABLE,
                         "case %zu, model %d: %s", i, model, f.reason);
            cr_expect(f.is_interrupted && world_allows_check(s->h.world, 0));
            finding_clear(&f);
        }
        simulated_free(s);
    }
}

Test (memory_load, an_interrupt_ends_an_attempt_that_has_begun) {
    static const volatile sig_atomic_t interrupted = 1;
    simulated *s = simulated_new(&(load_case){.kind = &central, .nodes = 128, .accesses = 10000});
    uint32_t count;
    const memory_access *all = memory_history_accesses(s->h.self, &count);
    const memory_access **list = g_new(const memory_access *, count);
    for (uint32_t i = 0; i < count; i++) {
        list[i] = &all[i];
    }
    uint64_t effort = MEMORY_EFFORT;
    memory_order *o =
        memory_order_new(s->h.world, list, count, MEMORY_NEVER, 0, TIES_BY_RECORD, effort);
    cr_assert_not(o->is_too_large);
    world_set_interrupt(s->h.world, &interrupted);
    cr_expect(memory_order_derive(o, &effort, NULL));
    cr_expect_eq(memory_order_search(o, &effort, NULL), MEMORY_UNKNOWN);
    memory_order_free(o);
    o = memory_order_new(s->h.world, list, count, MEMORY_NEVER, 0, TIES_BY_RECORD, MEMORY_EFFORT);
    cr_expect(o->is_too_large, "the preparation ends, too");
    memory_order_free(o);
    g_free(list);
    simulated_free(s);
}

/* Each of the accesses has its own client, and the last one reads an old value. */
Test (memory_load, a_violation_is_reported_even_if_its_order_is_too_large) {
    enum { CLIENTS = 5000 };
    simulated *s = simulated_new(&(load_case){.kind = &central, .nodes = 1});
    for (uint32_t i = 1; i <= CLIENTS; i++) {
        s->is_write[0] = i < CLIENTS;
        s->open[0] = (dasim_access){.tag = i, .value = i % CLIENTS};
        report(s, 0, true);
        report(s, 0, false);
    }
    finding f;
    memory_history_judge(s->h.self, s->h.world, MEMORY_LINEARIZABLE, MEMORY_EFFORT, NULL, &f);
    cr_expect_eq(f.verdict, VERDICT_VIOLATED);
    finding_clear(&f);
    simulated_free(s);
}
