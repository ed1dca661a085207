/*
 * Streams of messages. Runs are written as text; all numbers have one digit. The time of each word
 * is its number, from 1.
 *
 *   0s15 0o3       node 0 sends message 5 to stream 1; it gets offset 3
 *   0p02 0=135146  its client polls streams 0 and 1 from the offsets 0 and 2 on, and gets the
 *                  messages 5 and 6 of stream 1, which have the offsets 3 and 4
 *   0c04 0k04      it commits offsets; it learns what was committed
 */
#include "../record_script.h"
#include "numbers.h"

#include "check/property.h"

#include <string.h>

static const dasim_field sent[] = {{"stream", DASIM_I64}, {"value", DASIM_I64, 8}, {0}};
static const dasim_field offset[] = {{"value", DASIM_I64}, {0}};

#define NUMBERS(name) {name, sizeof(numbers), fields}
static const dasim_message requests[] = {{"SEND", 16, sent},
                                         NUMBERS("POLL"),
                                         NUMBERS("COMMIT"),
                                         {0}};
static const dasim_message answers[] = {{"SEND_OK", 8, offset},
                                        NUMBERS("POLL_OK"),
                                        NUMBERS("COMMITTED_OK"),
                                        {0}};
static const dasim_algorithm stub =
    STUB(.name = "stub", .provides = "streams", .requests = requests, .indications = answers);

static void play(record_script *h, const char *text)
{
    static const char letters[] = "spco=k"; /* requests, then indications */
    for (int64_t at = 1; *text; at++, text += strcspn(text, " "), text += *text == ' ') {
        uint32_t kind = (uint32_t)(strchr(letters, text[1]) - letters);
        numbers n = {.count = (uint32_t)strcspn(text, " ") - 2};
        for (uint32_t i = 0; i < n.count; i++) {
            n.all[i] = text[2 + i] - '0';
        }
        record r = {.at = at, .node = (uint32_t)(text[0] - '0'), .peer = NOBODY, .body = &n};
        r.kind = kind < 3 ? RECORD_REQUEST : RECORD_INDICATION;
        r.type = DASIM_OWN + kind % 3;
        r.size = (kind < 3 ? requests : answers)[kind % 3].size;
        records_add(h, r);
    }
}

static void judge_with(const property *p, const char *text, verdict expected, const char *reason)
{
    record_script h = records_of_stack(4, 1, NULL, &stub);
    finding f;
    h.self = p->make(p, h.world);
    h.watch = p->on_record;
    play(&h, text);
    p->judge(h.self, h.world, (run_end){.settled = true}, &f);
    p->destroy(h.self);
    records_end(&h);
    cr_expect_eq(f.verdict, expected, "%s", text);
    cr_expect(g_strcmp0(f.reason, reason) == 0, "%s: %s", text, f.reason);
    finding_clear(&f);
}

static void judge(const char *text, const char *reason)
{
    judge_with(&polls_in_order, text, reason ? VERDICT_VIOLATED : VERDICT_HOLDS, reason);
}

Test (polls_in_order, offsets_can_have_gaps_and_polls_can_be_late) {
    judge("", NULL);
    judge("0s05 0o1 0s06 0o4 1p0 1=015 1p2 1=046", NULL);
    judge("0s05 0o1 0s06 0o4 1p0 1= 1p0 1=015046", NULL);
    judge("1s05 2s15 0p00 0=005115 0p10 0=115", NULL);
}

Test (polls_in_order, a_poll_omits_no_message_before_a_later_one) {
    judge("0s05 0o1 0s06 0o2 1p0 1=026",
          "lost write: node 1 returns offset 2 of stream 0, but not message 5 at offset 1");
    judge("2s06 1p0 1=026 0s05 0o1",
          "lost write: node 0 acknowledges message 5 at offset 1 of stream 0, but at 3 ns node 1 "
          "has returned offset 2 without it");
    judge("0s06 0o2 2s07 1p0 1=037 0s05 0o1",
          "lost write: node 1 returns offset 3 of stream 0, but not message 6 at offset 2");
    judge("0s05 0o1 2s06 2o1", "lost write: offset 1 of stream 0 has the messages 5 and 6");
}

Test (polls_in_order, a_poll_returns_each_message_once_and_in_order) {
    judge("1p0 1=026015", "wrong order: node 1 returns offset 1 of stream 0 after offset 2");
    judge("1p3 1=026",
          "wrong order: node 1 returns offset 2 of stream 0 to a client that begins at 3");
    judge("1p0 1=015025", "duplicate: message 5 has the offsets 1 and 2 of stream 0");
}

Test (polls_in_order, a_message_stays_in_its_stream) {
    judge("0s15 0o1 1p00 1=015",
          "wrong stream: node 1 returns message 5 in stream 0, but it was sent to stream 1");
    judge("0s15 0o1 0s05 0o1 1p00 1=015115", NULL);
}

Test (polls_in_order, a_poll_returns_whole_messages) {
    judge("1p0 1=0151",
          "node 1 returns 4 numbers for a poll, but each message needs three: stream, "
          "offset and value");
}

Test (polls_in_order, only_clients_commit_offsets) {
    judge("0c14 1k13", NULL);
    judge("0c14 1k15",
          "node 1 says that offset 5 of stream 1 was committed, but no client has done so");
}

Test (polls_in_order, a_lost_commit_is_not_found) {
    judge("0c14 0k14 0k02", NULL);
}

Test (polls_in_order, a_poll_invents_no_message) {
    const char *reason = "node 1 returns message 5 in stream 0, but no client has sent it before";
    judge("1p0 1=015", reason);
    judge("1p0 1=015 0s05 0o1", reason);
}

Test (polls_in_order, only_the_last_poll_must_catch_up) {
    const property *p = &polls_catch_up;
    const char *open =
        "after the last acknowledgement, no client has polled until its node returned nothing";
    judge_with(p, "0s05 0o1 1p0 1= 1p0 1=015 1p2 1=", VERDICT_HOLDS, NULL);
    judge_with(p, "0s05 1p0 1= 2p0 2=015", VERDICT_HOLDS, NULL);
    judge_with(p, "0s05 1p0 0o1 1=", VERDICT_INCONCLUSIVE, open);
    judge_with(p, "0s05 0o1 0s06 0o2 1p0 1=015", VERDICT_INCONCLUSIVE, open);
    judge_with(p, "0s05 0o1 0s06 0o2 1p0 1=015 1p2 1=", VERDICT_VIOLATED,
               "node 1 returns nothing from offset 2 of stream 0 on, but node 0 has acknowledged "
               "message 6 at offset 2; this final poll is 4 ns after the last acknowledgement");
}

Test (polls_in_order, the_earliest_violation_counts_whatever_its_kind) {
    judge("0s05 0o1 1p0 1=017 1p0 1=025",
          "lost write: offset 1 of stream 0 has the messages 5 and 7");
    judge("1p0 1=015 1k1",
          "node 1 returns message 5 in stream 0, but no client has sent it before");
    judge("0s05 0o3 1p0 1=025 1p0 1=015",
          "duplicate: message 5 has the offsets 2 and 3 of stream 0");
}
