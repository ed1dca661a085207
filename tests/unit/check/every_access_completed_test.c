#include "../record_script.h"

#include "check/property.h"

#include <string.h>

static const dasim_algorithm stub_memory = STUB(.name = "stub_memory", .provides = DASIM_MEMORY);

/* At `at` ns, `node` requests a read or write ('R', 'W') of `object` with `tag`, or the access
 * completes ('r', 'w'), or the node crashes ('X') or sends a message to node `object` ('S'). */
typedef struct moment {
    int64_t at;
    char letter;
    uint32_t node, object, tag;
} moment;

static void add_moment(record_script *h, const moment *m)
{
    if (m->letter == 'S') {
        records_message(h, m->at, RECORD_SEND, m->node, m->object, 0, REASON_NONE);
        return;
    }
    dasim_access access = {.object = m->object, .tag = m->tag};
    record r = {.at = m->at, .node = m->node, .peer = NOBODY, .kind = RECORD_CRASH};
    if (m->letter != 'X') {
        bool asks = m->letter == 'R' || m->letter == 'W',
             reads = m->letter == 'R' || m->letter == 'r';
        r.kind = asks ? RECORD_REQUEST : RECORD_INDICATION;
        r.type = asks ? (reads ? DASIM_READ : DASIM_WRITE)
                      : (reads ? DASIM_READ_DONE : DASIM_WRITE_DONE);
        r.size = sizeof access;
        r.body = &access;
        r.component = (uint8_t)h->component;
    }
    records_add(h, r);
}

static finding judged(const moment *moments, bool settled)
{
    record_script h = records_of_stack(4, 3, NULL, &stub_memory);
    h.self = every_access_completed.make(&every_access_completed, h.world);
    h.watch = every_access_completed.on_record;
    for (; moments->letter; moments++) {
        add_moment(&h, moments);
    }
    finding f;
    every_access_completed.judge(h.self, h.world, (run_end){.settled = settled}, &f);
    every_access_completed.destroy(h.self);
    records_end(&h);
    return f;
}

typedef struct access_case {
    const char *claim;
    moment moments[12];
    uint64_t record; /* 0: it holds */
    const char *reason;
} access_case;

static const access_case cases[] = {
    {"nothing happens", {{0}}, 0, NULL},
    {"requested and completed",
     {{1, 'R', 0, 1, 7}, {2, 'r', 0, 1, 7}, {3, 'W', 0, 1, 8}, {3, 'w', 0, 1, 8}},
     0,
     NULL},
    {"several pending, completed in another order",
     {{1, 'R', 0, 1, 7}, {1, 'W', 0, 1, 8}, {2, 'w', 0, 1, 8}, {3, 'r', 0, 1, 7}},
     0,
     NULL},
    {"a crash ends them", {{1, 'R', 2, 1, 7}, {2, 'W', 2, 0, 8}, {3, 'X', 2, 0, 0}}, 0, NULL},
    {"one is left",
     {{1, 'R', 0, 1, 7}, {1234567890, 'W', 1, 2, 7}, {4, 'r', 0, 1, 7}},
     2,
     "node 1 has been writing object 2 since 1.23 s"},
    {"what is done once too often is no other access",
     {{1, 'R', 0, 1, 7}, {2, 'r', 0, 1, 7}, {3, 'r', 0, 1, 7}, {4, 'R', 0, 1, 8}},
     4,
     "node 0 has been reading object 1 since 4 ns"},
    {"another's answer is none",
     {{1, 'R', 0, 1, 7}, {2, 'r', 1, 1, 7}, {3, 'w', 0, 1, 7}},
     1,
     "node 0 has been reading object 1 since 1 ns, but was answered by WRITE_DONE"},
    {"an answer for another object ends nothing",
     {{1, 'R', 0, 1, 7}, {2, 'r', 0, 0, 7}},
     1,
     "node 0 has been reading object 1 since 1 ns, but was answered for object 0"},
    {"another's crash ends nothing",
     {{5, 'W', 0, 1, 7}, {5, 'S', 0, 1, 0}, {6, 'X', 1, 0, 0}},
     3,
     "node 1 crashed at 6 ns; node 0 has been writing object 1 since 5 ns"},
    {"the crash of a node that has nothing to do with it",
     {{5, 'W', 0, 1, 7}, {5, 'S', 0, 1, 0}, {6, 'X', 2, 0, 0}},
     1,
     "node 0 has been writing object 1 since 5 ns"},
    {"the oldest access is first, and five are named",
     {{1, 'R', 0, 0, 1},
      {2, 'R', 1, 1, 1},
      {3, 'W', 2, 2, 1},
      {4, 'R', 3, 0, 1},
      {5, 'R', 0, 1, 2},
      {6, 'R', 0, 1, 3},
      {7, 'R', 0, 1, 4}},
     1,
     "node 0 has been reading object 0 since 1 ns, node 1 has been reading object 1 since 2 ns, "
     "node 2 has been writing object 2 since 3 ns, node 3 has been reading object 0 since 4 ns, "
     "node 0 has been reading object 1 since 5 ns, and 2 more"},
};

Test (every_access_completed, is_violated_by_a_pending_access) {
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        const access_case *c = &cases[i];
        finding f = judged(c->moments, true);
        cr_expect_eq(f.verdict, c->record > 0 ? VERDICT_VIOLATED : VERDICT_HOLDS, "%s", c->claim);
        cr_expect_eq(f.record, c->record, "%s: record %d", c->claim, (int)f.record);
        cr_expect(g_strcmp0(f.reason, c->reason) == 0, "%s: %s", c->claim, f.reason);
        finding_clear(&f);
    }
}

Test (every_access_completed, is_inconclusive_if_the_run_ended_early) {
    finding f = judged(cases[4].moments, false);
    cr_expect_eq(f.verdict, VERDICT_INCONCLUSIVE);
    cr_expect_str_eq(
        f.reason,
        "node 1 has been writing object 2 since 1.23 s; the run ended too early to decide");
    finding_clear(&f);
}
