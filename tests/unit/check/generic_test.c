/*
 * Properties of consensus, commit and broadcast. Runs are written as text, in words: a node, what
 * happens there, and a value of one digit. The time of each word is its number, from 1.
 *
 *   0p5 0d5   node 0 proposes 5; decides 5
 *   0b5 0r5   broadcasts 5; delivers 5
 *   0m2 0l2   sends a message to node 2, because of its last request or message; it is lost
 *   0X 0B     crashes; starts again. All four nodes have started before the first word
 */
#include "../record_script.h"

#include "check/property.h"

#include <string.h>

static const dasim_field value_fields[] = {{"value", DASIM_I64}, {0}};

#define OPERATIONS(first, second)                                                                  \
    (const dasim_message[])                                                                        \
    {                                                                                              \
        {first, 8, value_fields}, {second, 8, value_fields}, {0}                                   \
    }

static const dasim_algorithm stub =
    STUB(.name = "stub", .provides = "agreeing", .requests = OPERATIONS("PROPOSE", "BROADCAST"),
         .indications = OPERATIONS("DECIDE", "DELIVER"));
static const dasim_algorithm stub_echo =
    STUB(.name = "stub_echo", .provides = "echo", .requests = OPERATIONS("ECHO", "OTHER"),
         .indications = OPERATIONS("ECHO_OK", "OTHER_OK"));

static void play_message(record_script *h, int64_t at, uint32_t from, uint32_t to, bool is_lost)
{
    uint64_t sent = records_message(h, at, RECORD_SEND, from, to, h->handled[from], REASON_NONE);
    if (is_lost) {
        records_message(h, at, RECORD_LOST, from, to, sent, REASON_DROPPED);
    } else {
        records_message(h, at, RECORD_RECEIVE, to, from, sent, REASON_NONE);
    }
}

static void play(record_script *h, const char *text)
{
    for (uint32_t node = 0; node < 4; node++) {
        records_add(h, (record){.node = node, .peer = NOBODY, .kind = RECORD_BOOT});
    }
    for (int64_t at = 1; *text; at++, text += strcspn(text, " "), text += *text == ' ') {
        record r = {.at = at, .node = (uint32_t)(text[0] - '0'), .peer = NOBODY};
        if (text[1] == 'm' || text[1] == 'l') {
            play_message(h, at, r.node, (uint32_t)(text[2] - '0'), text[1] == 'l');
            continue;
        }
        int64_t value = text[1] == 'X' || text[1] == 'B' ? 0 : text[2] - '0';
        bool is_request = text[1] == 'p' || text[1] == 'b';
        r.kind = text[1] == 'X'   ? RECORD_CRASH
                 : text[1] == 'B' ? RECORD_BOOT
                 : is_request     ? RECORD_REQUEST
                                  : RECORD_INDICATION;
        if (r.kind == RECORD_REQUEST || r.kind == RECORD_INDICATION) {
            r.type = DASIM_OWN + (text[1] == 'b' || text[1] == 'r');
            r.component = (uint8_t)h->component;
            r.size = sizeof value;
            r.body = &value;
        }
        records_add(h, r);
    }
}

static finding finding_of(const property *p, const char *text)
{
    record_script h = records_of_stack(4, 1, NULL, p == &echo_repeats ? &stub_echo : &stub);
    finding f;
    h.self = p->make(p, h.world);
    h.watch = p->on_record;
    play(&h, text);
    p->judge(h.self, h.world, (run_end){.settled = true}, &f);
    p->destroy(h.self);
    records_end(&h);
    return f;
}

/* The verdict comes with the advice to give each message a value of its own. */
static void judge_equal_values(const property *p, const char *text, verdict expected)
{
    finding f = finding_of(p, text);
    cr_expect_eq(f.verdict, expected, "%s: %s", p->name, text);
    cr_expect(f.reason && strstr(f.reason, "a value of its own"), "%s: %s", p->name, text);
    finding_clear(&f);
}

/* `reason`: NULL if the property holds. */
static void judge(const property *p, const char *text, const char *reason)
{
    finding f = finding_of(p, text);
    cr_expect_eq(f.verdict, reason ? VERDICT_VIOLATED : VERDICT_HOLDS, "%s: %s: %s", p->name, text,
                 f.reason ? f.reason : "holds");
    cr_expect(g_strcmp0(f.reason, reason) == 0, "%s: %s", text, f.reason);
    finding_clear(&f);
}

Test (generic, agreement_is_about_nodes_that_are_up_at_the_end) {
    judge(&agreement, "0p1 0d1 1d1", NULL);
    judge(&agreement, "0p1 0d1 0X 1d2 2d2", NULL);
    judge(&agreement, "0p1 0d1 0X 1d2 0B",
          "node 0 has DECIDE 1 at 2 ns, but node 1 has DECIDE 2 at 4 ns");
}

Test (generic, uniform_agreement_is_about_all_nodes) {
    judge(&uniform_agreement, "0p1 0d1 0X 1d1", NULL);
    judge(&uniform_agreement, "0p1 0d1 0X 1d2",
          "node 0 has DECIDE 1 at 2 ns, but node 1 has DECIDE 2 at 4 ns");
}

Test (generic, validity_needs_a_proposal_before_the_decision) {
    judge(&validity, "0p1 1p2 2d2", NULL);
    judge(&validity, "0p1 1d2 1p2",
          "node 1 has DECIDE 2 at 2 ns, but no node has requested PROPOSE 2 before");
}

Test (generic, termination_needs_a_decision_of_every_live_node) {
    judge(&termination, "", NULL);
    judge(&termination, "0p1 0d1 1d1 2d1 3X", NULL);
    judge(&termination, "0p1 0d1 1d1",
          "nodes 2, 3 have not decided since the first PROPOSE at 1 ns");
}

#define OPEN "node 2 has not decided since the first PROPOSE at 2 ns"

Test (generic, a_lost_message_or_a_crash_explains_why_a_node_does_not_decide) {
    judge(&termination, "1l2 0p1 0d1 0m1 1d1 0l3 0l2 3d1",
          "possible cause: the ANSWER from node 0 to node 2 was lost at 7 ns; "
          "also possible: the ANSWER from node 0 to node 3 was lost at 6 ns; "
          "also possible: the ANSWER from node 1 to node 2 was lost at 1 ns; " OPEN);
    judge(&termination, "1l2 0p1 0d1 0m1 1d1 0m3 3d1 0X",
          "possible cause: node 0 crashed at 8 ns; "
          "also possible: the ANSWER from node 1 to node 2 was lost at 1 ns; " OPEN);
    judge(&termination, "3X 0p1 0d1 1d1", OPEN);
}

Test (generic, a_crash_ends_the_broadcasts_that_no_node_has_delivered) {
    const property *all[] = {&reliable_delivery, &uniform_delivery, &fifo_order, &causal_order};
    for (size_t i = 0; i < G_N_ELEMENTS(all); i++) {
        judge(all[i], "0b1 0X 0B 0b2 0r2 1r2 2r2 3r2", NULL);
    }
    judge(&fifo_order, "0b1 0b2 0X 0B 1r2",
          "node 1 has DELIVER 2 at 5 ns, before 1, which node 0 has sent before it");
    judge(&fifo_order, "0b1 0r1 0X 0B 0b2 1r2",
          "node 1 has DELIVER 2 at 6 ns, before 1, which node 0 has sent before it");
}

Test (generic, a_broadcast_that_is_delivered_after_the_crash_of_its_sender_can_be_a_cause) {
    judge(&causal_order, "0b1 0X 1r1 0B 1b2 0b3 2r1 2r3 2r2", NULL);
    judge(&causal_order, "0b1 0X 0B 1b2 1r1 0b3 2r3 2r2", NULL);
    judge(&causal_order, "0b1 0X 1r1 0B 1b2 0b3 2r3 2r2",
          "node 2 has DELIVER 2 at 8 ns, before 1, which node 1 has sent or delivered before it");
    judge(&causal_order, "0b1 0X 0B 0r1 0b2 1r2",
          "node 1 has DELIVER 2 at 6 ns, before 1, which node 0 has sent or delivered before it");
}

Test (generic, a_broadcast_from_before_a_crash_is_delivered_in_order_or_not_at_all) {
    const property *all[] = {&fifo_order, &causal_order};
    const char *late =
        "node 2 has DELIVER 1 at 8 ns, after 3, which node 0 has sent later, after a crash";
    for (size_t i = 0; i < G_N_ELEMENTS(all); i++) {
        judge(all[i], "0b1 0X 0B 0b2 1r1 1r2 2r2", NULL);
        judge(all[i], "0b1 0X 1r1 0B 1b2 0b3 2r3 2r1 2r2", late);
        judge(all[i], "0b1 0b2 0X 0B 0b3 1r3 2r3 2r1", late);
    }
}

Test (generic, a_client_can_repeat_a_broadcast_after_a_crash) {
    const property *all[] = {&fifo_order, &causal_order};
    for (size_t i = 0; i < G_N_ELEMENTS(all); i++) {
        judge_equal_values(all[i], "0b1 0b2 0X 0B 0b2 0r2 1r1 1r2", VERDICT_HOLDS);
        judge_equal_values(all[i], "0b1 0X 0B 0b2 0b1 1r2 1r1 2r1 2r2", VERDICT_HOLDS);
    }
    judge(&fifo_order, "0b1 0b2 0X 0B 0b3 0b2 1r2",
          "node 1 has DELIVER 2 at 7 ns, before 3, which node 0 has sent before it");
    judge(&reliable_delivery, "0b1 0X 0B 0b1",
          "node 0 has never delivered 1, which node 0 broadcast at 4 ns");
}

Test (generic, after_a_crash_a_node_delivers_in_the_same_order) {
    const property *all[] = {&fifo_order, &causal_order, &total_order};
    for (size_t i = 0; i < G_N_ELEMENTS(all); i++) {
        judge(all[i], "0b1 0b2 1r1 1r2 1X 1B 1r1 1r2", NULL);
        judge(all[i], "0b1 0b2 1r1 1r2 1X 1B 1r2 1r1",
              "node 1 has DELIVER 1 at 8 ns, after 2, but before its crash it had it first");
    }
}

/* Here, p is ECHO and d is ECHO_OK. */
Test (generic, each_echo_is_answered_with_its_own_value) {
    judge(&echo_repeats, "0p1 0d1 0p2 0p3 0d3 0d2 1p5 1X", NULL);
    judge(&echo_repeats, "0p1 0p1 0d1 0d1", NULL);
    judge(&echo_repeats, "0p1 0p2 0d2 0d2", "node 0 answers 2 to ECHO 1 at 4 ns");
    judge(&echo_repeats, "0p1 0p2 0d2", "node 0 has not answered ECHO 1 since 1 ns");
}

Test (generic, a_message_must_be_broadcast_before_it_is_delivered) {
    judge(&no_creation, "0b1 1r1 0r1", NULL);
    judge(&no_creation, "0b1 1r2 0b2",
          "node 1 has DELIVER 2 at 2 ns, but no node has requested BROADCAST of it before");
}

Test (generic, a_node_delivers_a_message_once_in_each_incarnation) {
    judge(&no_duplication, "0b1 1r1 2r1 1X 1B 1r1", NULL);
    judge_equal_values(&no_duplication, "0b1 2b1 1r1 1r1", VERDICT_INCONCLUSIVE);
    judge(&no_duplication, "0b1 1r1 2r1 1r1",
          "node 1 has DELIVER 1 at 4 ns, for the second time since its start");
    judge(
        &no_duplication, "0b1 2b1 1r1 1r1 1r1",
        "node 1 has DELIVER 1 at 5 ns, 3 times since its start, but BROADCAST of it was requested "
        "only 2 times");
}

Test (generic, fifo_order_is_about_the_messages_of_one_sender) {
    judge(&fifo_order, "0b1 0b2 1b3 2r3 2r1 2r2 3r1 3r2", NULL);
    judge(&fifo_order, "0b1 1r1 1b2 2r2 2r1", NULL);
    judge(&fifo_order, "0b1 0b2 1r2 1r1",
          "node 1 has DELIVER 2 at 3 ns, before 1, which node 0 has sent before it");
}

Test (generic, causal_order_is_also_about_what_the_sender_had_delivered) {
    judge(&causal_order, "0b1 1r1 1b2 2r1 2r2", NULL);
    judge(&causal_order, "0b1 1b2 2r2 2r1 3r1 3r2", NULL);
    judge(&causal_order, "0b1 0b2 1r2",
          "node 1 has DELIVER 2 at 3 ns, before 1, which node 0 has sent or delivered before it");
    judge(&causal_order, "0b1 1r1 1b2 2r2 2r1",
          "node 2 has DELIVER 2 at 4 ns, before 1, which node 1 has sent or delivered before it");
    judge(&causal_order, "0b1 1r1 1b2 2r1 2r2 2b3 3r1 3r3",
          "node 3 has DELIVER 3 at 8 ns, before 2, which node 2 has sent or delivered before it");
}

Test (generic, total_order_is_the_same_at_every_node) {
    judge(&total_order, "0b1 1b2 0r1 0r2 1r1 1r2 2r2", NULL);
    judge(&total_order, "0b1 1b2 1b3 0r1 0r2 0r3 1r1 1r3 2r2 2r3", NULL);
    judge(&total_order, "0b1 1b2 0r1 0r2 1r2 1r1",
          "node 1 has DELIVER 1 at 6 ns, after 2, but node 0 in the other order");
}

#define LATE "after a message that was sent after this repetition"

Test (generic, a_repeated_value_has_an_order_too) {
    judge_equal_values(&fifo_order, "0b1 0b2 0b1 0b3 1r1 1r2 1r1 1r3 2r1 2r2 2r3", VERDICT_HOLDS);
    judge_equal_values(&fifo_order, "0b1 0b1 0b2 0b1 1r1 1r2 1r1", VERDICT_HOLDS);
    judge_equal_values(&fifo_order, "0b1 0b2 0b1 1r1 1X 1B 1r1 1r2 1r1", VERDICT_HOLDS);
    judge(&fifo_order, "0b1 0b2 0b1 1r1 1r1",
          "node 1 has DELIVER 1 at 5 ns, before 2, which node 0 has sent before it");
    judge(&fifo_order, "0b1 0b1 0b2 1r1 1r2 1r1", "node 1 has DELIVER 1 at 6 ns, " LATE);
    judge(&causal_order, "0b1 0b1 1r1 1r1 1b2 2r1 2r2 2r1", "node 2 has DELIVER 1 at 8 ns, " LATE);
    judge_equal_values(&total_order, "0b1 1b2 0b1 0r1 0r2 0r1 1r1 1r2 1r1", VERDICT_HOLDS);
    judge(&total_order, "0b1 1b2 0b1 0r1 0r2 0r1 1r1 1r1 1r2",
          "node 1 has DELIVER 2 at 9 ns, after 1, but node 0 in the other order");
}

Test (generic, a_value_of_several_senders_can_be_that_of_each) {
    judge_equal_values(&fifo_order, "0b5 0b1 0b6 1b1 2r1 2r5 2r1 2r6", VERDICT_INCONCLUSIVE);
    judge(&fifo_order, "0b1 1b1 1b3 2r3",
          "node 2 has DELIVER 3 at 4 ns, before 1, which node 1 has sent before it");
    judge(&fifo_order, "0b5 0b1 1b6 1b1 2r1",
          "node 2 has DELIVER 1 at 5 ns, before 5, which node 0 has sent before it");
    judge(&causal_order, "0b1 1b1 2r1 2b2 3r2",
          "node 3 has DELIVER 2 at 5 ns, before 1, which node 2 has sent or delivered before it");
}

Test (generic, equal_values_give_no_verdict_that_depends_on_their_matching) {
    const char *lost = "0b1 0b2 1b1 0r1 0r2 0r1 2r2 2r1";
    judge_equal_values(&total_order, lost, VERDICT_INCONCLUSIVE);
    judge_equal_values(&total_order, "0b1 0b2 0b1 0r1 0r2 0r1 2r2 2r1", VERDICT_INCONCLUSIVE);
    judge_equal_values(&total_order, "0b1 1b1 0r1 0r1 1r1 1r1", VERDICT_INCONCLUSIVE);
    judge_equal_values(&total_order, "0r1 0r1 1r1 1r1", VERDICT_INCONCLUSIVE);
    judge_equal_values(&reliable_delivery, "0b1 1b1 0r1 1r1 2r1 3r1", VERDICT_INCONCLUSIVE);
    judge_equal_values(&uniform_delivery, "0b1 1b1 0r1 1r1 2r1 3r1", VERDICT_INCONCLUSIVE);
    judge_equal_values(&causal_order, "0b1 2r1 1b1 1b2 2r2", VERDICT_INCONCLUSIVE);
}

Test (generic, equal_values_keep_the_verdicts_that_do_not_depend_on_their_matching) {
    judge(&total_order, "0b1 1b1 0b2 0r1 0r2 1r1 1r2", NULL);
    judge(&fifo_order, "0b1 1b1 2r1 2r1", NULL);
    judge(&no_duplication, "0b1 1b1 2r1", NULL);
    judge(&total_order, "0b1 1b1 0b2 0b3 0r1 0r2 0r1 0r3 1r3 1r2",
          "node 1 has DELIVER 2 at 10 ns, after 3, but node 0 in the other order");
    judge(&total_order, "0b1 1b1 0b2 0r1 0r1 0r2 1r1 1r2 1r1",
          "node 1 has DELIVER 1 at 9 ns, after 2, but node 0 in the other order");
}

Test (generic, reliable_delivery_counts_only_live_nodes_and_uniform_delivery_all) {
    judge(&reliable_delivery, "0b1 0r1 1r1 2r1 3r1", NULL);
    judge(&reliable_delivery, "0b1 0r1 0X", NULL);
    judge(&uniform_delivery, "0b1 0r1 0X",
          "node 1 has never delivered 1, which node 0 broadcast at 1 ns, although node 0 delivered "
          "it before it crashed");
    judge(&uniform_delivery, "0b1 0X", NULL);
    judge(&reliable_delivery, "0b1 1r1 0X",
          "node 2 has never delivered 1, which node 0 broadcast at 1 ns, although node 1 has "
          "delivered it");
    judge(&reliable_delivery, "1r1",
          "node 0 has never delivered 1, which another node delivered at 1 ns");
    judge(&reliable_delivery, "0b1",
          "node 0 has never delivered 1, which node 0 broadcast at 1 ns");
}

Test (generic, all_nodes_deliver_a_repeated_value_equally_often) {
    const char *less =
        "node 3 has delivered 1 of the 2 broadcasts of 1, but node 0 has delivered 2";
    judge(&reliable_delivery, "0b1 0r1 1r1 2r1 3r1 0b1 0r1 1r1 2r1", less);
    judge_equal_values(&reliable_delivery, "0b1 0r1 1r1 2r1 3r1 0b1 0r1 1r1 2r1 3r1",
                       VERDICT_HOLDS);
    judge_equal_values(&reliable_delivery, "0b1 0b1 0r1 1r1 2r1 3r1", VERDICT_HOLDS);
    judge_equal_values(&reliable_delivery, "0b1 0b1 0r1 1r1 2r1 3r1 0X 0B 0r1", VERDICT_HOLDS);
    judge_equal_values(&reliable_delivery, "0b1 0r1 1r1 2r1 3r1 0b1 0r1 0X", VERDICT_HOLDS);
    judge(&uniform_delivery, "0b1 0r1 1r1 2r1 3r1 0b1 0r1 1r1 2r1 0X", less);
}

#define MISSING "node 2 has never delivered 1, which node 0 broadcast at 1 ns"

/* That a message of another broadcast is lost or arrives does not matter. */
Test (generic, a_lost_message_of_the_broadcast_explains_why_a_node_does_not_deliver) {
    judge(&reliable_delivery, "0b1 0r1 0m1 1r1 0l2 0m3 3r1 0b2 0m2",
          "possible cause: the ANSWER from node 0 to node 2 was lost at 5 ns; " MISSING);
    judge(&reliable_delivery, "0b1 0r1 0m1 1r1 0m3 3r1 0b2 0l2",
          "possible cause: the ANSWER from node 0 to node 2 was lost at 8 ns; " MISSING);
    judge(&reliable_delivery, "0b1 0r1 0m1 1r1 0l3 3r1",
          "possible cause: the ANSWER from node 0 to node 3 was lost at 5 ns; " MISSING);
}

Test (generic, equal_values_before_and_after_a_crash_can_hide_another_order) {
    judge_equal_values(&total_order, "0b1 1b1 0r1 0r1 1r1 1X 1B 1r1", VERDICT_INCONCLUSIVE);
}
