/* Costs and times of Raft, compared with those of the literature. They must be equal. The delay T
 * of a link is 1 ms, and only CAMPAIGN starts elections. */
#include "test_run.h"

#include "observe/names.h"

#include <criterion/criterion.h>
#include <inttypes.h>
#include <string.h>

static const int64_t ms = 1000000;

/* What happened in a run: "0.APPENDED@12" is an indication of node 0 after 12 ms. */
typedef struct story {
    GString *indications;
    int64_t since; /* messages are counted from this time on */
    int ask, vote, append, ack, others, refusals;
    int entries;         /* in all APPENDs to node 2 */
    int64_t last_stored; /* when the last ACK of node 2 was sent */
} story;

static int *counter_of(story *s, const char *name)
{
    return strcmp(name, "ASK") == 0      ? &s->ask
           : strcmp(name, "VOTE") == 0   ? &s->vote
           : strcmp(name, "APPEND") == 0 ? &s->append
           : strcmp(name, "ACK") == 0    ? &s->ack
                                         : &s->others;
}

static void on_record(void *self, const world *w, const record *r)
{
    story *s = self;
    const char *name = r->at >= s->since ? record_type_name(w, r) : "";
    if (r->at < s->since) {
        return;
    }
    if (r->kind == RECORD_INDICATION) {
        g_string_append_printf(s->indications, "%s%" PRIu32 ".%s@%" PRId64,
                               s->indications->len > 0 ? " " : "", r->node, name, r->at / ms);
    } else if (r->kind == RECORD_SEND && r->peer != r->node) {
        ++*counter_of(s, name);
        if (strcmp(name, "APPEND") == 0 && r->peer == 2) {
            s->entries += (int)((const uint32_t *)r->body)[5]; /* its field `count` */
        }
        if (strcmp(name, "ACK") == 0) {
            bool stored = ((const bool *)r->body)[12]; /* after three numbers */
            s->refusals += !stored;
            s->last_stored = stored && r->node == 2 ? r->at : s->last_stored;
        }
    }
}

static story story_of(int nodes, int64_t since, const char *actions)
{
    story s = {.indications = g_string_new(NULL), .since = since * ms};
    run_observer watcher = {.self = &s, .on_record = on_record};
    run_options options = {.observers = &watcher, .observer_count = 1};
    char *text = g_strdup_printf(
        "return scenario { nodes = %d, links = { latency = '1ms' }, duration = '1s', "
        "run = log.raft { timeout = 0, heartbeat = 0, repeat_every = 0 }, "
        "faults = { at(0, request(0, 'CAMPAIGN')), %s } }",
        nodes, actions);
    outcome o = perform(text, 1, &options);
    cr_expect_eq(o.result->exit_status, 0);
    outcome_clear(&o);
    g_free(text);
    return s;
}

static void expect_story(story s, int ask, int vote, int append, int ack, int others,
                         const char *indications)
{
    cr_expect(s.ask == ask && s.vote == vote && s.append == append && s.ack == ack &&
                  s.others == others,
              "ASK %d, VOTE %d, APPEND %d, ACK %d, others %d", s.ask, s.vote, s.append, s.ack,
              s.others);
    cr_expect(indications == NULL || strcmp(s.indications->str, indications) == 0, "%s",
              s.indications->str);
    g_string_free(s.indications, TRUE);
}

Test (raft, an_election_costs_four_messages_for_each_other_node_and_takes_2T) {
    expect_story(story_of(3, 0, ""), 2, 2, 2, 2, 0, "0.LEADER@2 1.LEADER@3 2.LEADER@3");
    expect_story(story_of(4, 0, ""), 3, 3, 3, 3, 0, "0.LEADER@2 1.LEADER@3 2.LEADER@3 3.LEADER@3");
    expect_story(story_of(9, 0, ""), 8, 8, 8, 8, 0, NULL);
    expect_story(story_of(1, 0, ""), 0, 0, 0, 0, 0, "0.LEADER@0");
}

Test (raft, a_command_of_the_leader_is_committed_after_2T_and_followers_apply_it_with_the_next) {
    expect_story(story_of(3, 10, "at('10ms', request(0, 'APPEND', { value = 7 }))"), 0, 0, 2, 2, 0,
                 "0.APPLIED@12 0.APPENDED@12");
    expect_story(story_of(5, 10,
                          "at('10ms', request(0, 'APPEND', { value = 7 })),"
                          "at('20ms', request(0, 'APPEND', { value = 8 }))"),
                 0, 0, 8, 8, 0,
                 "0.APPLIED@12 0.APPENDED@12 1.APPLIED@21 2.APPLIED@21 3.APPLIED@21 4.APPLIED@21 "
                 "0.APPLIED@22 0.APPENDED@22");
}

Test (raft, a_command_of_a_follower_is_answered_after_4T) {
    expect_story(story_of(3, 10, "at('10ms', request(2, 'APPEND', { value = 7 }))"), 0, 0, 3, 3, 1,
                 "0.APPLIED@13 2.APPLIED@14 2.APPENDED@14");
}

Test (raft, a_read_is_confirmed_after_2T_at_the_leader_and_4T_at_a_follower) {
    expect_story(story_of(5, 10, "at('10ms', request(0, 'CONFIRM'))"), 0, 0, 4, 4, 0,
                 "0.CONFIRMED@12");
    expect_story(story_of(5, 10, "at('10ms', request(3, 'CONFIRM'))"), 0, 0, 4, 4, 2,
                 "3.CONFIRMED@14");
}

/* Node 2 misses `missing` entries, which node 1 has when it becomes the leader at 102 ms. */
Test (raft, a_follower_that_lacks_d_entries_refuses_d_times_and_is_complete_after_2d_1_T) {
    for (int missing = 1; missing <= 20; missing++) {
        char *script = g_strdup_printf("at('10ms', partition({ 0, 1 }, { 2 })), "
                                       "every('2ms', request(0, 'APPEND', { value = 7 }), "
                                       "{ from = '20ms', times = %d }), "
                                       "at('90ms', heal()), at('100ms', request(1, 'CAMPAIGN'))",
                                       missing);
        story s = story_of(3, 100, script);
        cr_expect_eq(s.refusals, missing, "%d of %d", s.refusals, missing);
        cr_expect_eq(s.last_stored, (102 + 2 * missing + 1) * ms, "%d: %" PRId64, missing,
                     s.last_stored);
        expect_story(s, 2, 2, 3 + missing, 3 + missing, 0,
                     NULL); /* one more for the client of node 0 */
        g_free(script);
    }
}

/* Node 2 misses 200 commands. After the repair it refuses one APPEND, and then receives all 201
 * commands in four parts. */
Test (raft, a_full_append_is_repeated_only_if_the_follower_asks_for_it) {
    const char *script = "at('10ms', crash(2)), at('700ms', recover(2)), "
                         "every('3ms', request(0, 'APPEND'), { from = '20ms', times = 200 }), "
                         "at('710ms', request(0, 'APPEND'))";
    story all = story_of(3, 10, script), later = story_of(3, 700, script);
    cr_expect_eq(all.entries - later.entries, 64 * 65 / 2, "%d", all.entries - later.entries);
    cr_expect_eq(later.entries, 201, "%d", later.entries);
    cr_expect_eq(later.refusals, 1);
    cr_expect_eq(later.last_stored, 719 * ms, "%" PRId64, later.last_stored);
    g_string_free(all.indications, TRUE);
    g_string_free(later.indications, TRUE);
}

/* Node 2 lacks 5 entries. It refuses the APPENDs of all 3 reads, but gets the entries once. */
Test (raft, reads_repeat_no_entries_and_only_the_first_refusal_does) {
    story s = story_of(3, 50,
                       "at('10ms', crash(2)), at('70ms', recover(2)), "
                       "every('3ms', request(0, 'APPEND'), { from = '20ms', times = 5 }), "
                       "at('60ms', request(0, 'CONFIRM')), "
                       "every('100us', request(0, 'CONFIRM'), { from = '80ms', times = 3 })");
    cr_expect_eq(s.refusals, 3);
    cr_expect_eq(s.entries, 5, "%d", s.entries);
    g_string_free(s.indications, TRUE);
}

/* The APPEND for the read overtakes 5 entries, and their ACKs overtake its refusal. There are no
 * heartbeats, so only this refusal can make the leader say that the entries are committed. */
Test (raft, a_follower_whose_entries_were_overtaken_still_completes_its_read) {
    story s =
        story_of(3, 28,
                 "every('10us', request(0, 'APPEND'), { from = '20ms', times = 5 }), "
                 "delay('APPEND', each(), '10ms', { to = 2, since = '19ms', until_ = '21ms' }), "
                 "delay('ACK', nth(1), '5ms', { from = 2, since = '30ms' }), "
                 "at('28500us', request(2, 'CONFIRM'))");
    cr_expect_eq(s.refusals, 1);
    cr_expect(strstr(s.indications->str, "2.CONFIRMED@37") != NULL, "%s", s.indications->str);
    g_string_free(s.indications, TRUE);
}

/* Only a majority that has heard of no later leader can confirm a read. */
Test (raft, a_leader_that_was_replaced_confirms_no_read) {
    expect_story(story_of(3, 14,
                          "at('10ms', partition({ 0 }, { 1, 2 })), "
                          "at('11ms', request(1, 'CAMPAIGN')), "
                          "at('14ms', request(1, 'APPEND', { value = 7 })), "
                          "at('20ms', request(0, 'CONFIRM'))"),
                 0, 0, 4, 2, 0, "2.LEADER@14 1.APPLIED@16 1.APPENDED@16");
}

/* An APPEND of term 1 for the second read arrives in term 2. Its acknowledgement must not confirm
 * the first read of term 2, when the leader is alone. */
Test (raft, an_acknowledgement_of_an_earlier_term_confirms_no_read) {
    expect_story(story_of(3, 40,
                          "at('4ms', request(0, 'CONFIRM')), at('5ms', request(0, 'CONFIRM')), "
                          "delay('APPEND', nth(6), '20ms'), "
                          "at('10ms', request(0, 'CAMPAIGN')), "
                          "at('30ms', partition({ 0 }, { 1, 2 })), "
                          "at('40ms', request(0, 'CONFIRM'))"),
                 0, 0, 2, 0, 0, "");
}

/* Otherwise the nodes would seem to agree on node 0 during the whole partition. */
Test (raft, a_node_that_begins_a_new_term_names_nobody) {
    outcome o = perform("return scenario { nodes = 3, links = { latency = '1ms' }, "
                        "run = log.raft { timeout = 0, heartbeat = 0, repeat_every = 0 }, "
                        "faults = { at(0, request(0, 'CAMPAIGN')), "
                        "at('10ms', partition({ 0, 1 }, { 2 }), request(2, 'CAMPAIGN')) }, "
                        "duration = '1s' }",
                        1, &(run_options){0});
    cr_expect_eq(o.result->metrics->disagreed_at, 10 * ms);
    outcome_clear(&o);
}

/* The clients of this lock call ELECT every 60 ms while they wait. */
Test (raft, clients_with_equal_timeouts_do_not_end_each_term) {
    for (uint64_t seed = 1; seed <= 5; seed++) {
        outcome o = perform("return scenario { nodes = 5, links = { latency = '5ms' }, "
                            "run = mutex.coordinator { request_timeout = '20ms', epochs = true, "
                            "election = log.raft {} }, workload = lock_clients { entries = 10, "
                            "think = exponential('30ms'), hold = '5ms' } }",
                            seed, &(run_options){0});
        cr_expect_eq(o.result->exit_status, 0, "seed %" PRIu64, seed);
        outcome_clear(&o);
    }
}

Test (raft, as_an_election_it_does_not_excuse_a_lock_that_is_blocked) {
    for (uint64_t seed = 1; seed <= 6; seed++) {
        outcome o =
            perform("return scenario { nodes = 5, run = mutex.coordinator { request_timeout "
                    "= '50ms', epochs = true, election = log.raft {} }, duration = '2s', "
                    "faults = { at('1s', crash(0)) }, workload = lock_clients { hold = "
                    "'5ms' } }",
                    seed, NULL);
        cr_expect_neq(verdict_of(&o, "every_request_granted")->finding.verdict,
                      VERDICT_INCONCLUSIVE);
        outcome_clear(&o);
    }
}

Test (raft, an_old_pause_is_not_blamed_if_the_majority_is_down) {
    outcome o = perform("return scenario { nodes = 3, run = memory.replicated { log = log.raft {} "
                        "}, workload = memory_clients { think = '10ms' }, duration = '4s', faults "
                        "= { at('500ms', pause(1, { lasts = '300ms' })), at('3s', crash(0), "
                        "crash(2)) } }",
                        1, NULL);
    char *remarks = summary_remarks_json(o.scenario, o.result);
    cr_expect(remarks == NULL || !strstr(remarks, "was paused"), "%s", remarks);
    g_free(remarks);
    outcome_clear(&o);
}

Test (raft, a_blank_entry_that_replaces_a_committed_command_is_a_violation) {
    for (int is_lost = 0; is_lost <= 1; is_lost++) {
        char *text = g_strdup_printf(
            "return scenario { nodes = 3, run = log.raft {}, duration = '3s', faults = { "
            "at('1ms', elect(0)), at('100ms', crash(2)), "
            "at('200ms', request(0, 'APPEND', { value = 7 })), "
            "at('300ms', crash(0), crash(1, { %s lasts = '10ms' }), recover(2)), "
            "at('1s', request(1, 'APPEND', { value = 8 })), at('1500ms', recover(0)) } }",
            is_lost ? "stable = 'lost'," : "");
        outcome o = perform(text, 1, NULL);
        const finding *f = &verdict_of(&o, "prefix_order")->finding;
        cr_expect_eq(f->verdict, is_lost ? VERDICT_VIOLATED : VERDICT_HOLDS);
        cr_expect(!is_lost || g_str_has_prefix(f->reason, "node 0 has APPLIED 7 for index 2 at 202 "
                                                          "ms, but node 2 skips this index"));
        outcome_clear(&o);
        g_free(text);
    }
}

/* `steps`: pairs of a node and the index that it applies; a node alone restarts.
 * `words` NULL: the property holds. */
static void expect_prefixes(const char *steps, const char *words)
{
    char *text = g_strdup_printf(
        "local faults = {} for i, s in ipairs { %s } do "
        "faults[i] = at(i * ms, s[2] and request(s[1], 'APPEND', { value = s[2] }) "
        "or crash(s[1], { lasts = '1us' })) end "
        "return scenario { nodes = 2, duration = '1s', faults = faults, run = algorithm { "
        "name = 'a', provides = 'b', promises = { 'prefix_order' }, requests = { APPEND = { value "
        "= 0 } }, indications = { APPLIED = { index = 0, value = 0 } }, on_request = { APPEND = "
        "function(me, m) me:indicate('APPLIED', { index = m.value, value = 5 }) end } } {} }",
        steps);
    outcome o = perform(text, 1, NULL);
    const finding *f = &verdict_of(&o, "prefix_order")->finding;
    cr_expect_eq(f->verdict, words ? VERDICT_VIOLATED : VERDICT_HOLDS, "%s", steps);
    cr_expect(words == NULL || (f->reason && strstr(f->reason, words)), "%s", f->reason);
    outcome_clear(&o);
    g_free(text);
}

Test (raft, a_log_may_lag_repeat_and_have_blank_entries_but_not_skip_a_command) {
    expect_prefixes("{0, 0}, {0, 2}, {1, 0}, {0, 0}, {0, 2}, {0, 5}, {1, 2}", NULL);
    expect_prefixes("{0, 1}, {0, 2}, {1, 1}, {1, 3}", "node 1 skips this index");
    expect_prefixes("{1, 1}, {1, 3}, {0, 1}, {0, 2}", "node 1 skips this index");
    expect_prefixes("{0, 0}, {1, 1}", "APPLIED 5 for index 0");
    expect_prefixes("{0, 2}, {0, 1}", "it has skipped this index before");
    expect_prefixes("{0, 1}, {0, 2}, {0, 3}, {0}, {0, 1}, {0}, {0, 2}, {0, 3}, {0}, {0, 4}", NULL);
    expect_prefixes("{0, 1}, {0, 2}, {0}, {0, 1}, {0, 3}", "node 0 skips this index");
    expect_prefixes("{0, 1}, {0, 2}, {0}, {0, 3}, {0, 1}, {0, 4}", NULL);
}
