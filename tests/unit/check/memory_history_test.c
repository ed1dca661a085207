#include "memory_judging.h"

#include <glib.h>

/* ----------------------------------------------------------------------------- litmus tests */

typedef struct litmus {
    const char *claim, *history;
    bool coherent, sequential, linearizable;
} litmus;

#define YES true
#define NO false

static const litmus all[] = {
    {"nothing happened", "", YES, YES, YES},
    {"an object is 0 at first", "0x?0", YES, YES, YES},
    {"one node", "0x=1 0x?1 0x=2 0x?2", YES, YES, YES},
    {"store buffering, both read 0", "(0x=1 (1y=1 0) 1) (0y?0 (1x?0 0) 1)", YES, NO, NO},
    {"store buffering, one reads 0", "(0x=1 (1y=1 0) 0y?0 1) 1x?1", YES, YES, YES},
    {"message passing, the message is not there", "0x=1 0y=1 | 1y?1 1x?0", YES, NO, NO},
    {"message passing", "0x=1 0y=1 | 1y?1 1x?1", YES, YES, YES},
    {"load buffering, both read 1", "0x?1 0y=1 | 1y?1 1x=1", YES, NO, NO},
    {"independent reads of independent writes", "0x=1 1y=1 | 2x?1 2y?0 | 3y?1 3x?0", YES, NO, NO},
    {"... in one order", "0x=1 1y=1 | 2x?1 2y?0 | 3y?1 3x?1", YES, YES, NO},
    {"write to read causality", "0x=1 | 1x?1 1y=1 | 2y?1 2x?0", YES, NO, NO},
    {"a value is there and gone", "0x=1 | 1x?1 1x?0", NO, NO, NO},
    {"writes in two orders", "0x=1 1x=2 | 2x?1 2x?2 | 3x?2 3x?1", NO, NO, NO},
    {"writes in one order", "0x=1 1x=2 | 2x?1 2x?2 | 3x?1 3x?2", YES, YES, NO},
    {"the own write is not there", "0x=1 0x?0", NO, NO, NO},
    {"the own write is there before", "0x?1 0x=1", NO, NO, NO},
    {"a value that was never written", "0x=1 1x?2", NO, NO, NO},
    /* real time */
    {"a stale value", "0x=1 1x?0", YES, YES, NO},
    {"a value while it is written", "(0x=1 1x?0 0)", YES, YES, YES},
    {"two values while it is written", "(0x=1 1x?0 1x?1 0)", YES, YES, YES},
    {"the new one and then the old one", "(0x=1 1x?1 2x?0 0)", YES, YES, NO},
    {"a value that is written later", "0x?1 1x=1", YES, YES, NO},
    {"each object by itself is not enough", "0x=1 1y=1 | 2x?0 2y?1", YES, YES, NO},
    /* the same instant */
    {"a write ends when a read begins", "[ 0x=1 1x?0 ]", YES, YES, YES},
    {"... and a moment later", "[ 0x=1 ] 1x?0", YES, YES, NO},
    {"... on the same node", "[ 0.1x=1 0.2x?0 ]", YES, YES, NO},
    {"... after a message", "[ 0x=1 0>1 1x?0 ]", YES, YES, NO},
    {"... after two messages", "[ 0x=1 0>2 2>1 1x?0 ]", YES, YES, NO},
    {"... after a message to another node", "[ 0x=1 0>2 1x?0 ]", YES, YES, YES},
    {"... after a message that was sent before", "[ 0>1 0x=1 1x?0 ]", YES, YES, YES},
    {"... after a message of an earlier instant", "[ 1x=1 0>1 ] [ 0x=2 1x?1 ]", YES, YES, YES},
    {"the new value and then the old one", "[ 0x=1 1x?1 1x?0 ]", NO, NO, NO},
    {"... on two nodes", "[ 0x=1 1x?1 2x?0 ]", YES, YES, YES},
    {"... on two nodes, after a message", "[ 0x=1 1x?1 1>2 2x?0 ]", YES, YES, NO},
    {"two objects at the same instant", "[ 0x=1 0y?0 1y=1 1x?0 ]", YES, NO, NO},
    {"two nodes see writes in two orders", "[ 0x=1 1y=1 2x?1 2y?0 3y?1 3x?0 ]", YES, NO, NO},
    {"0 is written at the same instant", "0x=1 [ 0x=0 1x?1 ] 1x?0", YES, YES, YES},
    /* a value with several writers */
    {"twice the same value", "0x=1 0x=2 1x=1 | 2x?1 2x?2 2x?1", YES, YES, NO},
    {"once the same value", "0x=1 0x=2 | 2x?1 2x?2 2x?1", NO, NO, NO},
    {"0 may be written, too", "0x=1 0x=0 | 1x?0 1x?1 1x?0", YES, YES, NO},
    {"two pairs make no more", "0x=1 0x=2 1x=1 1x=2 | 2x?2 2x?1 2x?2 2x?1", NO, NO, NO},
    /* accesses that never completed */
    {"a pending write may have an effect", "(0x=1 1x?1", YES, YES, YES},
    {"... or has none", "(0x=1 1x?0", YES, YES, YES},
    {"... but not forth and back", "(0x=1 1x?1 1x?0", NO, NO, NO},
    {"a pending read means nothing", "0x=1 (0x?0", YES, YES, YES},
    {"a crashed node's write has its effect late", "(0x=1 0! 1x?0 1x?1", YES, YES, YES},
    {"... also after another request of the node", "(0x=1 0! 0x?0 0x?1", YES, YES, YES},
    {"... but after what came before it", "0y=1 (0x=1 0! 1x?1 1y?0", YES, NO, NO},
    {"a crash undoes nothing", "0x=1 0! 0x?0", NO, NO, NO},
    {"an answer without a request is ignored", "(0x=1 0! 0) 1x?0 1x?1", YES, YES, YES},
    /* several clients on a node */
    {"tags are programs of their own", "0.1x=1 0.2x?0", YES, YES, NO},
    {"a tag is one program", "0.1x=1 0.1x?0", NO, NO, NO},
    {"tags overlap", "(0.1x=1 (0.2x=2 0.1) 0.2) | 1x?2 1x?1", YES, YES, NO},
    {"... and are ordered by themselves", "(0.1x=1 0.2x=2 0.1) 0.2x?1 0.1x?2", NO, NO, NO},
};

Test (memory_history, litmus_tests_have_their_known_verdicts) {
    for (size_t i = 0; i < G_N_ELEMENTS(all); i++) {
        const bool expected[] = {all[i].coherent, all[i].sequential, all[i].linearizable};
        for (memory_model m = MEMORY_COHERENT; m <= MEMORY_LINEARIZABLE; m++) {
            finding f = memory_judged(all[i].history, m);
            cr_expect_eq(f.verdict, expected[m] ? VERDICT_HOLDS : VERDICT_VIOLATED,
                         "%s: model %d: verdict %d, %s", all[i].claim, (int)m, (int)f.verdict,
                         f.reason ? f.reason : "no reason");
            cr_expect_eq(f.reason == NULL, f.verdict == VERDICT_HOLDS);
            finding_clear(&f);
        }
    }
}

/* -------------------------------------------------------------------------------- sentences */

static void expect_reason(const char *text, memory_model model, uint64_t number, const char *reason)
{
    finding f = memory_judged(text, model);
    cr_expect_eq(f.verdict, VERDICT_VIOLATED);
    cr_expect_eq(f.record, number, "%s: record %u", text, (unsigned)f.record);
    cr_expect_eq(f.at, (int64_t)number);
    cr_expect_str_eq(f.reason, reason, "%s: %s", text, f.reason);
    finding_clear(&f);
}

Test (memory_history, the_earliest_read_without_explanation_is_named) {
    expect_reason(
        "0x=1 0x=2 | 1x?2 1x?1 1x?2 | 0x?7", MEMORY_COHERENT, 8,
        "node 1 read 1 from object 0 at 8 ns, but no order of the accesses to this object explains "
        "this: node 0's write of 1 to object 0 (record 1) must come before its write of 2 to "
        "object 0 (record 3), which must come before node 1's read of 2 from object 0 (record 6), "
        "which must come before its read of 1 from object 0 (record 8), so the write of 2 to "
        "object 0 had replaced the value that this read returned");
    expect_reason(
        "0x?7 1x?8", MEMORY_COHERENT, 2,
        "node 0 read 7 from object 0 at 2 ns, a value that no client wrote to this object");
}

Test (memory_history, a_contradiction_is_reported_as_a_cycle) {
    expect_reason(
        "0x=1 1y=1 0y?0 1x?0", MEMORY_SEQUENTIAL, 8,
        "node 1 read 0 from object 0 at 8 ns, but no order of all accesses explains this: node 0's "
        "write of 1 to object 0 (record 1) must come before its read of 0 from object 1 (record "
        "6), which must come before node 1's write of 1 to object 1 (record 3), which must come "
        "before its read of 0 from object 0 (record 8), which must come before that write");
    expect_reason(
        "0x=1 1x?0", MEMORY_LINEARIZABLE, 4,
        "node 1 read 0 from object 0 at 4 ns, but no order of the accesses to this object that "
        "respects real time explains this: node 0's write of 1 to object 0 (record 1) ended "
        "before node 1's read of 0 from object 0 (record 4), which must come before that write");
}

Test (memory_history, a_new_old_inversion_names_the_read_of_the_new_value) {
    expect_reason(
        "0x=1 (0x=2 1x?2 2x?1 0)", MEMORY_LINEARIZABLE, 7,
        "node 2 read 1 from object 0 at 7 ns, but no order of the accesses to this object that "
        "respects real time explains this: node 0's write of 1 to object 0 (record 1) must come "
        "before its write of 2 to object 0 (record 3), which must come before node 1's read of 2 "
        "from object 0 (record 5), which ended before node 2's read of 1 from object 0 (record 7), "
        "so the write of 2 to object 0 had replaced the value that this read returned");
}

Test (memory_history, an_order_that_follows_from_other_accesses_is_shown_first) {
    expect_reason(
        "0x=1 1x=2 | 2x?1 2x?2 | 3x?2 3x?1", MEMORY_COHERENT, 12,
        "node 3 read 1 from object 0 at 12 ns, but no order of the accesses to this object "
        "explains this: node 0's write of 1 to object 0 (record 1) must come before node 2's read "
        "of 1 from object 0 (record 6), which must come before its read of 2 from object 0 (record "
        "8), so the write of 1 to object 0 must come before node 1's write of 2 to object 0 "
        "(record 3); node 0's write of 1 to object 0 (record 1) must come before node 1's write of "
        "2 to object 0 (record 3), which must come before node 3's read of 2 from object 0 (record "
        "10), which must come before its read of 1 from object 0 (record 12), so the write of 2 to "
        "object 0 had replaced the value that this read returned");
}

Test (memory_history, a_long_reason_says_that_it_is_shortened) {
    static const char *const histories[] = {
        /* a long cycle */
        "0x?9 0x=1 1x?1 1x=2 2x?2 2x=3 3x?3 3x=4 4x?4 4x=5 5x?5 5x=6 6x?6 6x=7 7x?7 7x=8 8x?8 8x=9",
        /* many premises */
        "0x=1 0x?2 1x=2 1x?3 2x=3 2x?4 3x=4 3x?5 4x=5 4x?6 5x=6 5x?1"};
    for (size_t i = 0; i < G_N_ELEMENTS(histories); i++) {
        finding f = memory_judged(histories[i], MEMORY_COHERENT);
        cr_expect(g_str_has_suffix(f.reason, "(shortened: the contradiction needs more accesses)"),
                  "%s", f.reason);
        cr_expect_lt(strlen(f.reason), 1500);
        finding_clear(&f);
    }
}

Test (memory_history, the_sentence_about_one_instant_names_accesses_to_all_objects) {
    finding f = memory_judged("[ 0x=1 0y?0 1y=1 1x?0 ]", MEMORY_LINEARIZABLE);
    cr_expect_eq(f.record, 8);
    cr_expect_str_eq(f.reason,
                     "node 1 read 0 from object 0 at 1 ns, but no order of all accesses that "
                     "respects real time explains this: node 0's write of 1 to object 0 (record 1) "
                     "must come before its read of 0 from object 1 (record 4), which must come "
                     "before node 1's write of 1 to object 1 (record 5), which must come before "
                     "its read of 0 from object 0 (record 8), which must come before that write",
                     "%s", f.reason);
    finding_clear(&f);
}

Test (memory_history, a_violation_that_only_the_search_finds_is_reported_without_a_cycle) {
    expect_reason("0x=1 0x=2 1x=1 1x=2 | 2x?2 2x?1 2x?2 2x?1", MEMORY_COHERENT, 16,
                  "node 2 read 1 from object 0 at 16 ns, but no order of the accesses to this "
                  "object explains this");
}

Test (memory_history, of_several_objects_the_earliest_read_counts) {
    finding f = memory_judged("0z=1 0z?0 | 0x=1 0x?0", MEMORY_COHERENT);
    cr_expect_eq(f.record, 4);
    finding_clear(&f);
}

Test (memory_history, a_linearizable_history_is_sequentially_consistent_with_the_same_effort) {
    memory_player p = memory_player_new();
    uint32_t helped = 0;
    memory_play(&p, "[ 0x=1 1x?0 ] | 2y=1 3y=2 0z=1 1z=2 | 2x?1 3y?2 0z?2 1y?2 | 0y?2 1z?2");
    for (uint64_t effort = 8; effort < 100000; effort += effort / 8) {
        finding strong, alone, weak;
        memory_history_judge(p.h.self, p.h.world, MEMORY_LINEARIZABLE, effort, NULL, &strong);
        memory_history_judge(p.h.self, p.h.world, MEMORY_SEQUENTIAL, effort, NULL, &alone);
        memory_history_decide(p.h.self, p.h.world, MEMORY_SEQUENTIAL, effort, &weak);
        cr_expect_eq(weak.verdict, strong.verdict == VERDICT_HOLDS ? VERDICT_HOLDS : alone.verdict);
        helped += weak.verdict != alone.verdict;
        finding_clear(&strong);
        finding_clear(&alone);
        finding_clear(&weak);
    }
    cr_expect_gt(helped, 0);
    memory_player_end(&p);
}

Test (memory_history, without_effort_left_the_verdict_is_inconclusive) {
    memory_player p = memory_player_new();
    finding f;
    memory_play(&p, "0x=1 0x=2 1x=1 1x=2 | 2x?2 2x?1 2x?2 2x?1");
    memory_history_judge(p.h.self, p.h.world, MEMORY_COHERENT, 8, NULL, &f);
    cr_expect_eq(f.verdict, VERDICT_INCONCLUSIVE);
    cr_expect_str_eq(f.reason, "the search reached its limit: of 4 reads that one order must "
                               "explain, it explained only the first 0");
    finding_clear(&f);
    memory_player_end(&p);
}

/* ------------------------------------------------------------------------------- collecting */

Test (memory_history, only_the_answer_to_its_request_ends_an_access) {
    memory_player p = memory_player_new();
    dasim_access x = {.object = 0, .value = 5}, y = {.object = 1, .value = 5}, far = {.object = 3};
    memory_play(&p, "(0x?0");
    records_access(&p.h, 2, RECORD_INDICATION, DASIM_READ_DONE, 0, y);
    records_access(&p.h, 3, RECORD_INDICATION, DASIM_WRITE_DONE, 0, x);
    records_access(&p.h, 4, RECORD_INDICATION, DASIM_READ_DONE, 1, x);
    records_access(&p.h, 5, RECORD_REQUEST, DASIM_WRITE, 2, far);
    records_access(&p.h, 6, RECORD_REQUEST, DASIM_WRITE + 1, 2, x);
    p.h.component++;
    records_access(&p.h, 7, RECORD_REQUEST, DASIM_WRITE, 2, x);
    records_access(&p.h, 8, RECORD_INDICATION, DASIM_READ_DONE, 0, x);
    p.h.component--;
    uint32_t count;
    const memory_access *found = memory_history_accesses(p.h.self, &count);
    cr_assert_eq(count, 1);
    cr_expect_eq(found[0].done, MEMORY_NEVER);
    records_access(&p.h, 9, RECORD_INDICATION, DASIM_READ_DONE, 0, x);
    cr_expect_eq(found[0].done, 9);
    cr_expect_eq(found[0].done_at, 9);
    cr_expect_eq(found[0].value, 5);
    memory_player_end(&p);
}

Test (memory_history, two_pending_accesses_with_one_tag_make_the_verdict_inconclusive) {
    static const char *const histories[] = {"(0x=1 (0y=1 0) 1x?0 1x?1", "(0x?0 (0x?9 0) 0)",
                                            "(0x=1 (0x=2 0) 0x?0 0! 0y?0"};
    for (size_t i = 0; i < G_N_ELEMENTS(histories); i++) {
        for (memory_model m = MEMORY_COHERENT; m <= MEMORY_LINEARIZABLE; m++) {
            finding f = memory_judged(histories[i], m);
            cr_assert_eq(f.verdict, VERDICT_INCONCLUSIVE, "%s", histories[i]);
            cr_expect_str_eq(f.reason, "two pending accesses of node 0 have the tag 0, so an "
                                       "answer can belong to either; give each its own tag");
            finding_clear(&f);
        }
    }
}

Test (memory_history, two_pending_accesses_with_one_tag_hide_no_violation_of_other_accesses) {
    static const char *const histories[] = {"(0x=1 (0x=2 0) 0.1x?7", "(0x=1 (0x=2 0! 0x?7"};
    for (size_t i = 0; i < G_N_ELEMENTS(histories); i++) {
        finding f = memory_judged(histories[i], MEMORY_COHERENT);
        cr_expect_eq(f.verdict, VERDICT_VIOLATED, "%s", histories[i]);
        finding_clear(&f);
    }
}

Test (memory_history, an_uncertain_write_frees_its_tag_and_can_take_effect_later) {
    memory_player p = memory_player_new();
    finding f;
    memory_play(&p, "(0x=1");
    records_access(&p.h, 2, RECORD_INDICATION, DASIM_WRITE_UNCERTAIN, 0, p.open[0][0]);
    memory_play(&p, "0x?0 0x?1");
    memory_history_judge(p.h.self, p.h.world, MEMORY_LINEARIZABLE, MEMORY_EFFORT, NULL, &f);
    cr_expect_eq(f.verdict, VERDICT_HOLDS);
    finding_clear(&f);
    memory_player_end(&p);
}

Test (memory_history, the_highest_memory_of_the_stack_counts) {
    dasim_algorithm top = stub_memory;
    top.uses = (const dasim_use[]){{DASIM_MEMORY}, {0}};
    memory_player p = {.h = records_of_stack(2, 3, &stub_memory, &top)};
    p.h.self = memory_history_make(&linearizable, p.h.world);
    p.h.watch = memory_history_record;
    uint32_t count;
    memory_play(&p, "0x=1 1x?1");
    memory_history_accesses(p.h.self, &count);
    cr_expect_eq(count, 2);
    p.h.component = 0;
    memory_play(&p, "0x=2 1x?2");
    memory_history_accesses(p.h.self, &count);
    cr_expect_eq(count, 2);
    memory_player_end(&p);
}

Test (memory_history, each_property_uses_its_own_model) {
    static const struct {
        const property *property;
        const char *right, *wrong;
    } each[] = {{&coherent, "0x=1 0y=1 | 1y?1 1x?0", "0x=1 | 1x?1 1x?0"},
                {&sequentially_consistent, "0x=1 1x?0", "0x=1 0y=1 | 1y?1 1x?0"},
                {&linearizable, "[ 0x=1 1x?0 ]", "[ 0x=1 0>1 1x?0 ]"}};
    for (size_t i = 0; i < G_N_ELEMENTS(each); i++) {
        const property *p = each[i].property;
        for (int wrong = 0; wrong < 2; wrong++) {
            memory_player player = {.h = records_of_stack(10, 3, NULL, &stub_memory)};
            player.h.self = p->make(p, player.h.world);
            player.h.watch = p->on_record;
            memory_play(&player, wrong ? each[i].wrong : each[i].right);
            finding f;
            p->judge(player.h.self, player.h.world, (run_end){.settled = true}, &f);
            cr_expect_eq(f.verdict, wrong ? VERDICT_VIOLATED : VERDICT_HOLDS, "%s", p->name);
            finding_clear(&f);
            p->destroy(player.h.self);
            records_end(&player.h);
        }
    }
}
