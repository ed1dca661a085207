/*
 * Small random runs of memories. The search must find the same verdict and the same read as a test
 * of all orders, and the accesses that a reason names must have no order by themselves.
 */
#include "../random_cases.h"
#include "dice.h"
#include "memory_judging.h"

#include <glib.h>

enum { CASES = 4000, ACCESSES_MAX = 10 };

/* -------------------------------------------------------------------------- happened-before */

enum { NODES = 10 };

/* Ordinary vector clocks: the last record of each node that a node knows. */
typedef struct clocks {
    uint64_t now[NODES][NODES];
    uint64_t asked[ACCESSES_MAX][NODES]; /* at the request of each access */
} clocks;

static void message(memory_player *p, clocks *c, uint32_t from, uint32_t to)
{
    memory_message(p, from, to);
    c->now[from][from] = p->h.number - 1;
    for (uint32_t i = 0; i < NODES; i++) {
        c->now[to][i] = MAX(c->now[to][i], c->now[from][i]);
    }
}

/* ------------------------------------------------------------------------------- all orders */

typedef struct attempt {
    const clocks *clocks;
    const memory_access *first; /* of the history */
    const memory_access *all[ACCESSES_MAX];
    uint32_t count;
    uint64_t until; /* reads that ended after this record are omitted */
    bool real_time;
} attempt;

static bool is_certain(const attempt *t, uint32_t i)
{
    return t->all[i]->done <= (t->all[i]->is_write ? MEMORY_NEVER - 1 : t->until);
}

/* `a` ended before the request of `b`: earlier, or at the same instant and known there. */
static bool is_earlier(const attempt *t, const memory_access *a, const memory_access *b)
{
    return a->done < b->asked && (a->done_at < b->asked_at || a->node == b->node ||
                                  t->clocks->asked[b - t->first][a->node] >= a->done);
}

static bool may_come(const attempt *t, uint32_t i, uint32_t placed)
{
    const memory_access *a = t->all[i];
    if (!a->is_write && !is_certain(t, i)) {
        return false;
    }
    for (uint32_t k = 0; k < t->count; k++) {
        bool ordered = t->all[k]->client == a->client ? t->all[k]->done < a->asked
                                                      : t->real_time && is_earlier(t, t->all[k], a);
        if (ordered && is_certain(t, k) && !(placed >> k & 1)) {
            return false;
        }
    }
    return true;
}

static bool try_all(const attempt *t, uint32_t placed, const uint64_t *values)
{
    bool complete = true;
    for (uint32_t i = 0; i < t->count; i++) {
        complete &= (placed >> i & 1) || !is_certain(t, i);
    }
    for (uint32_t i = 0; !complete && i < t->count; i++) {
        const memory_access *a = t->all[i];
        if ((placed >> i & 1) || !may_come(t, i, placed) ||
            (!a->is_write && values[a->object] != a->value)) {
            continue;
        }
        uint64_t after[3] = {values[0], values[1], values[2]};
        after[a->object] = a->value;
        complete = try_all(t, placed | 1u << i, after);
    }
    return complete;
}

/* Record of the first read that cannot be explained; 0: there is none. */
static uint64_t reference(const memory_history *h, const clocks *c, memory_model model)
{
    uint32_t count;
    const memory_access *all = memory_history_accesses(h, &count);
    uint64_t worst = 0;
    for (uint32_t object = 0; object < (model == MEMORY_COHERENT ? 3 : 1); object++) {
        attempt t = {.clocks = c, .first = all, .real_time = model == MEMORY_LINEARIZABLE};
        for (uint32_t i = 0; i < count; i++) {
            if (model != MEMORY_COHERENT || all[i].object == object) {
                t.all[t.count++] = &all[i];
            }
        }
        for (uint32_t i = 0; i < t.count; i++) {
            t.until = t.all[i]->done;
            if (t.all[i]->is_write || t.until == MEMORY_NEVER) {
                continue;
            }
            if (!try_all(&t, 0, (const uint64_t[3]){0})) {
                worst = worst == 0 ? t.until : MIN(worst, t.until);
            }
        }
    }
    return worst;
}

static bool is_named(const char *reason, const memory_access *a)
{
    char words[64];
    g_snprintf(words, sizeof words, "(record %" PRIu64 ")", a->is_write ? a->request : a->done);
    return strstr(reason, words) != NULL;
}

/* Is there an order of the accesses that the reason names? A read without its write would have no
 * order either, but that is no explanation. So all writes of its value must be named, too. */
static bool has_order_of_named(const memory_history *h, const clocks *c, memory_model model,
                               const char *reason)
{
    uint32_t count;
    const memory_access *all = memory_history_accesses(h, &count);
    attempt t = {c, all, .until = MEMORY_NEVER - 1, .real_time = model == MEMORY_LINEARIZABLE};
    for (const memory_access *a = all; a < all + count; a++) {
        if (!is_named(reason, a)) {
            continue;
        }
        t.all[t.count++] = a;
        cr_assert(model != MEMORY_COHERENT || a->object == t.all[0]->object, "%s", reason);
        for (const memory_access *w = all; !a->is_write && w < all + count; w++) {
            bool is_source = w->is_write && w->object == a->object && w->value == a->value;
            cr_assert(!is_source || is_named(reason, w), "a write is missing: %s", reason);
        }
    }
    return try_all(&t, 0, (const uint64_t[3]){0});
}

/* ------------------------------------------------------------------------- random histories */

typedef struct invention {
    uint32_t nodes, tags, objects, values; /* values 0: each write has a unique value */
    uint32_t writes;                       /* number of writes in 8 accesses */
    uint32_t care;                         /* number of reads in 8 that return the last value */
    bool copies;                           /* reads use the copy of the node: mostly coherent */
    bool instants;                         /* many steps at the same instant, and messages */
} invention;

/* The value of a read: mostly one that was written to the object. */
static uint64_t returned(dice *d, const invention *v, const memory_history *h, uint32_t object)
{
    uint32_t count;
    const memory_access *all = memory_history_accesses(h, &count);
    bool careful = roll(d, 8) < v->care;
    uint64_t value = 0;
    for (uint32_t i = 0; i < count; i++) {
        if (all[i].is_write && all[i].object == object && (careful || roll(d, 2))) {
            value = all[i].value;
        }
    }
    return value;
}

/* Each node has a copy of each object, which may be old but never goes back. */
static uint64_t copied(dice *d, const memory_history *h, uint32_t node, uint32_t object,
                       uint32_t *copy)
{
    uint32_t count, passed = 0;
    const memory_access *all = memory_history_accesses(h, &count);
    uint64_t value = 0;
    for (uint32_t i = 0; i < count; i++) {
        if (all[i].is_write && all[i].object == object) {
            passed++;
            if (passed <= *copy || all[i].node == node || roll(d, 3) == 0) {
                value = all[i].value;
                *copy = MAX(*copy, passed);
            }
        }
    }
    return value;
}

static void invent_instant(dice *d, const invention *v, memory_player *p, clocks *c)
{
    if (roll(d, 4) == 0) {
        p->instant = p->instant ? 0 : memory_now(p);
    }
    if (roll(d, 4) == 0) {
        uint32_t from = roll(d, v->nodes);
        message(p, c, from, (from + 1) % v->nodes);
    }
}

static void invent(dice *d, const invention *v, memory_player *p, clocks *c)
{
    bool busy[10][10] = {{false}};
    uint32_t copies[10][3] = {{0}};
    uint32_t asked = 0, min = 4 + roll(d, ACCESSES_MAX - 3);
    for (uint32_t steps = 0; steps < 3 * ACCESSES_MAX && asked < min + 2; steps++) {
        uint32_t node = roll(d, v->nodes), tag = roll(d, v->tags);
        const dasim_access *open = &p->open[node][tag];
        if (v->instants) {
            invent_instant(d, v, p, c);
        }
        if (roll(d, 40) == 0) {
            memory_play(p, (const char[]){(char)('0' + node), '!', '\0'});
            memset(busy[node], 0, sizeof busy[node]);
        } else if (busy[node][tag]) {
            if (!p->is_write[node][tag]) {
                p->open[node][tag].value = v->copies ? copied(d, p->h.self, node, open->object,
                                                              &copies[node][open->object])
                                                     : returned(d, v, p->h.self, open->object);
            }
            memory_end(p, node, tag);
            busy[node][tag] = false;
        } else if (asked < min && asked < ACCESSES_MAX) {
            bool is_write = roll(d, 8) < v->writes;
            memcpy(c->asked[asked], c->now[node], sizeof c->asked[asked]);
            uint64_t value = v->values ? roll(d, v->values) : asked + 1;
            memory_ask(p, node, tag, roll(d, v->objects), is_write, value);
            busy[node][tag] = true;
            asked++;
        }
    }
}

static const invention inventions[] = {
    /* unique values */
    {2, 1, 2, 0, 4, 2},
    {2, 1, 1, 0, 4, 1},
    {3, 1, 3, 0, 3, 0},
    {4, 1, 2, 0, 3, 2},
    /* several writes have the same value, or 0 */
    {2, 1, 2, 4, 3, 1},
    {3, 1, 2, 5, 3, 0},
    {3, 1, 1, 3, 2, 1},
    /* copies may be old */
    {2, 1, 2, 0, 4, 0, true},
    {3, 1, 3, 0, 4, 0, true},
    {4, 1, 2, 3, 3, 0, true},
    /* several clients on a node */
    {2, 2, 2, 4, 3, 1},
    /* many accesses touch at an instant */
    {3, 1, 2, 0, 4, 2, .instants = true},
    {3, 1, 2, 0, 4, 0, true, .instants = true},
    {3, 2, 2, 3, 3, 1, .instants = true},
};

/* Number of cases by verdict: coherent, sequentially consistent, linearizable. */
typedef struct tally {
    uint32_t found[2][2][2];
} tally;

static bool agree(const memory_player *p, const clocks *c, memory_model model, const char *where)
{
    uint64_t expected = reference(p->h.self, c, model);
    finding f;
    memory_history_judge(p->h.self, p->h.world, model, MEMORY_EFFORT, NULL, &f);
    cr_assert_eq(f.verdict, expected ? VERDICT_VIOLATED : VERDICT_HOLDS, "%s: model %d: %d", where,
                 (int)model, (int)f.verdict);
    cr_assert_eq(f.record, expected, "%s: model %d: record %u, expected %u", where, (int)model,
                 (unsigned)f.record, (unsigned)expected);
    cr_assert((f.reason != NULL) == (expected > 0));
    finding_clear(&f);
    return expected == 0;
}

static void invent_and_agree(const invention *v, uint64_t seed, tally *t)
{
    dice d = {seed};
    for (uint32_t i = 0; i < random_cases(CASES); i++) {
        char where[64];
        memory_player p = memory_player_new();
        clocks c = {0};
        g_snprintf(where, sizeof where, "seed %u, case %u", (unsigned)seed, i);
        invent(&d, v, &p, &c);
        bool coherent_one = agree(&p, &c, MEMORY_COHERENT, where);
        bool sequential_one = agree(&p, &c, MEMORY_SEQUENTIAL, where);
        t->found[coherent_one][sequential_one][agree(&p, &c, MEMORY_LINEARIZABLE, where)]++;
        memory_player_end(&p);
    }
}

/* The reference checks linearizability for all objects together, which is equivalent. */
Test (memory_fuzz, verdicts_equal_those_of_trying_all_orders) {
    tally t = {0};
    for (size_t i = 0; i < G_N_ELEMENTS(inventions); i++) {
        invent_and_agree(&inventions[i], 1000 * i + 7, &t);
    }
    /* Each of the four possible kinds is frequent. */
    cr_expect_gt(t.found[0][0][0], random_cases(3000));
    cr_expect_gt(t.found[1][0][0], random_cases(300));
    cr_expect_gt(t.found[1][1][0], random_cases(3000));
    cr_expect_gt(t.found[1][1][1], random_cases(3000));
    cr_expect_eq(t.found[0][0][1] + t.found[0][1][0] + t.found[0][1][1] + t.found[1][0][1], 0,
                 "the models imply each other");
}

Test (memory_fuzz, the_accesses_that_a_reason_names_have_no_order_by_themselves) {
    uint32_t reasons = 0, with_premises = 0;
    dice d = {11};
    for (uint32_t i = 0; i < random_cases(CASES) * G_N_ELEMENTS(inventions) / 2; i++) {
        const invention *v = &inventions[i % G_N_ELEMENTS(inventions)];
        memory_player p = memory_player_new();
        clocks c = {0};
        invent(&d, v, &p, &c);
        for (memory_model m = MEMORY_COHERENT; m <= MEMORY_LINEARIZABLE; m++) {
            finding f;
            memory_history_judge(p.h.self, p.h.world, m, MEMORY_EFFORT, NULL, &f);
            if (f.reason && strstr(f.reason, "(record") && !strstr(f.reason, "(shortened")) {
                cr_assert(!has_order_of_named(p.h.self, &c, m, f.reason), "case %u: %s", i,
                          f.reason);
                reasons++;
                with_premises += strstr(f.reason, "; ") != NULL;
            } else if (f.reason && v->values == 0) {
                cr_assert_fail("case %u has unique values, but: %s", i, f.reason);
            }
            finding_clear(&f);
        }
        memory_player_end(&p);
    }
    cr_expect_gt(reasons, random_cases(10000));
    cr_expect_gt(with_premises, random_cases(100));
}
