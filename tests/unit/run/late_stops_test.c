/* A fault can stop a service long after it has begun. The time to recover includes that. */
#include "test_run.h"

#include <criterion/criterion.h>

#define MS INT64_C(1000000)

/* Most accesses are reads of local copies, so the clients get stuck one after the other. */
#define MEMORY(fault, more)                                                                        \
    "return scenario { nodes = 5, objects = 20, run = memory.write_invalidate {}, "                \
    "duration = '5s', links = { latency = '2ms', fifo = true }, faults = { at('1s', " fault ") }," \
    "workload = memory_clients { think = exponential('10ms'), writes = '5%' }, " more " }"
#define LOCK(more)                                                                                 \
    "return scenario { nodes = 5, run = mutex.suzuki_kasami {}, "                                  \
    "links = { latency = exponential('2ms') }, faults = { at('1s', crash(4)) }, "                  \
    "workload = lock_clients { clients = { 0, 1, 2, 3 }, hold = '1ms' }, " more " }"

typedef struct recovered {
    int64_t took; /* 0: the fault has no time */
    uint64_t missing;
} recovered;

static recovered recovery_of(const char *text, uint64_t seed)
{
    outcome o = perform(text, seed, NULL);
    const recovery *y = o.result->metrics->recovery;
    const recovered found = {histogram_max(recovery_time(y)), recovery_missing(y)};
    outcome_clear(&o);
    return found;
}

Test (late_stops, last_until_the_end_of_a_pause) {
    for (uint64_t seed = 1; seed <= 8; seed++) {
        const recovered found = recovery_of(MEMORY("pause(2, { lasts = '2s' })", ""), seed);
        cr_expect(found.took > 1400 * MS && found.took < 2010 * MS && found.missing == 0);
    }
}

Test (late_stops, that_never_end_leave_the_fault_without_recovery) {
    for (uint64_t seed = 1; seed <= 8; seed++) {
        const recovered paused = recovery_of(MEMORY("pause(2)", ""), seed);
        const recovered crashed = recovery_of(MEMORY("crash(2)", ""), seed);
        cr_expect(paused.took == 0 && paused.missing == 1);
        cr_expect(crashed.took == 0 && crashed.missing == 1);
    }
}

/* Each request is also sent to the crashed node. */
Test (late_stops, are_not_the_usual_waits_after_a_harmless_crash) {
    const recovered first = recovery_of(LOCK("duration = '2s'"), 1);
    cr_expect(first.took > 0 && first.missing == 0);
    cr_expect_eq(recovery_of(LOCK("duration = '20s'"), 1).took, first.took);
    const recovered cut = recovery_of(LOCK("duration = '20s', events = 5000"), 1);
    cr_expect(cut.took == first.took && cut.missing == 0);
}

Test (late_stops, are_not_blamed_on_a_fault_that_has_ended_long_ago) {
    const recovered found = recovery_of(
        "return scenario { nodes = 3, run = mutex.coordinator {}, duration = '2s', "
        "workload = lock_clients { clients = { 1, 2 }, think = '1ms', hold = '1ms' }, faults = { "
        "at('20ms', pause(0, { lasts = '50ms' })), delay('RELEASE', nth(200), '1h') }, settle = "
        "'1s' }",
        1);
    cr_expect(found.took > 40 * MS && found.took < 60 * MS && found.missing == 0);
}

Test (late_stops, of_one_client_leave_the_time_of_the_majority) {
    const recovered found =
        recovery_of("return scenario { nodes = 5, run = memory.replicated { log = log.raft {} }, "
                    "duration = '3s', settle = '2s', workload = memory_clients { think = '10ms' }, "
                    "faults = { at('1s', partition({ leader() })) } }",
                    1);
    cr_expect(found.took > 100 * MS && found.took < 1000 * MS && found.missing == 0);
}

/* Node 2 is cut off from the start, and requests at this time. Node 1 is served in 2 ms. */
#define ONE_SIDE(at)                                                                               \
    "return scenario { nodes = 3, run = mutex.coordinator {}, preempt = false, "                   \
    "faults = { at('1ms', partition({ 2 })) }, processes = { "                                     \
    "process(1, function(p) for i = 1, 6 do p:lock(0) p:unlock(0) "                                \
    "p:sleep(i == 5 and '5s' or '10ms') end end), "                                                \
    "process(2, function(p) p:sleep('" at "') p:lock(0) end) } }"

Test (late_stops, are_not_the_waits_of_a_client_that_is_cut_off) {
    const recovered early = recovery_of(ONE_SIDE("100ms"), 1),
                    late = recovery_of(ONE_SIDE("9s"), 1);
    cr_expect(early.took == 2 * MS && early.missing == 0);
    cr_expect(late.took == 2 * MS && late.missing == 0);
}

Test (late_stops, after_a_dropped_token_are_not_those_of_a_harmless_pause) {
    const recovered found = recovery_of(
        "return scenario { nodes = 4, run = mutex.suzuki_kasami {}, duration = '2s', "
        "workload = lock_clients { clients = { 0, 1, 3 }, think = '5ms', hold = '2ms' }, "
        "faults = { at('50ms', pause(2, { lasts = '1s' })), drop('TOKEN', nth(60)) } }",
        1);
    cr_expect(found.took > 0 && found.took < 10 * MS && found.missing == 0);
}

Test (late_stops, a_node_that_the_stop_starts_loses_only_what_is_lost_for_ever) {
    static const struct {
        const char *fault;
        verdict expected;
    } cases[] = {
        {"at(0, set_links { loss = '99.9%' })", VERDICT_HOLDS},
        {"drop('TOKEN', each(), { until_ = '2s' })", VERDICT_HOLDS},
        {"at(0, set_links { loss = '100%' })", VERDICT_VIOLATED},
        {"drop('TOKEN', each())", VERDICT_VIOLATED},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        char *text = g_strdup_printf(
            "return scenario { nodes = 3, run = mutex.token_ring {}, late = { 0 }, "
            "duration = '1s', workload = lock_clients { clients = { 1 }, entries = 1 }, "
            "faults = { %s, at('3s', join(0)) } }",
            cases[i].fault);
        outcome o = perform(text, 1, NULL);
        cr_expect_eq(verdict_of(&o, "every_request_granted")->finding.verdict, cases[i].expected,
                     "%s", cases[i].fault);
        outcome_clear(&o);
        g_free(text);
    }
}
