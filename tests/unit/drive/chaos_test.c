#include "drive/chaos.h"

#include "base/duration.h"

#include <criterion/criterion.h>
#include <string.h>

static uint32_t allowed(uint32_t assumes, bool fifo)
{
    dasim_algorithm a = {.assumes = assumes};
    world_config config = {.stack = {{.algorithm = &a}}, .stack_size = 1};
    config.network.usual.fifo = fifo;
    return chaos_allowed(&config);
}

Test (chaos, no_delay_is_allowed_if_one_link_lacks_the_order_that_is_assumed) {
    dasim_algorithm a = {.assumes = DASIM_FIFO};
    const link_rule unordered = {0, 1};
    world_config config = {.stack = {{.algorithm = &a}}, .stack_size = 1};
    config.network = (network_config){.usual.fifo = true, .rules = &unordered, .rule_count = 1};
    cr_expect_eq(chaos_allowed(&config), allowed(DASIM_FIFO, false));
}

Test (chaos, only_what_assumptions_do_not_exclude_is_allowed) {
    uint32_t links = 1u << CHAOS_CUT | 1u << CHAOS_PARTITION | 1u << CHAOS_LOSS;
    cr_expect_eq(allowed(0, false), CHAOS_ALL);
    cr_expect_eq(allowed(DASIM_RELIABLE, false), CHAOS_ALL & ~(links | 1u << CHAOS_CRASH));
    cr_expect_eq(allowed(DASIM_NO_CRASH, false), CHAOS_ALL & ~(1u << CHAOS_CRASH));
    cr_expect_eq(allowed(DASIM_NO_DUPLICATES, false), CHAOS_ALL & ~(1u << CHAOS_DUPLICATE));
    cr_expect_eq(allowed(DASIM_FIFO, false),
                 CHAOS_ALL & ~(1u << CHAOS_REORDER | 1u << CHAOS_DELAY));
    cr_expect_eq(allowed(DASIM_FIFO, true), CHAOS_ALL & ~(1u << CHAOS_REORDER));
    cr_expect_eq(allowed(DASIM_TIMELY, true),
                 CHAOS_ALL & ~(1u << CHAOS_REORDER | 1u << CHAOS_DELAY | 1u << CHAOS_PAUSE |
                               1u << CHAOS_SLOW));
}

Test (chaos, a_timeout_that_is_set_excludes_delays) {
    static const dasim_param params[] = {
        {.name = "timeout", .unit = DASIM_DURATION, .max = 100, .help = "", .timely = true},
        {.name = NULL},
    };
    dasim_algorithm a = {.params = params};
    int64_t values[] = {0};
    world_config config = {.stack = {{.algorithm = &a, .params = values}}, .stack_size = 1};
    cr_expect_eq(chaos_allowed(&config), CHAOS_ALL);
    values[0] = 50;
    cr_expect_eq(chaos_allowed(&config), allowed(DASIM_TIMELY, false));
}

Test (chaos, a_number_of_tries_does_not_survive_cuts_or_losses) {
    static const dasim_param params[] = {
        {.name = "repeat", .unit = DASIM_DURATION, .help = "", .tolerates = DASIM_RELIABLE},
        {.name = "tries", .unit = DASIM_COUNT, .help = "", .needs = "repeat", .timely = true},
        {.name = NULL},
    };
    dasim_algorithm a = {.params = params, .assumes = DASIM_RELIABLE};
    int64_t values[] = {20, 0};
    world_config config = {.stack = {{.algorithm = &a, .params = values}}, .stack_size = 1};
    const uint32_t cuts = 1u << CHAOS_CUT | 1u << CHAOS_PARTITION;
    cr_expect_eq(chaos_allowed(&config), CHAOS_ALL);
    values[1] = 3;
    cr_expect_eq(component_timeout(&config.stack[0]), 60);
    cr_expect_eq(chaos_allowed(&config),
                 allowed(DASIM_TIMELY, false) & ~cuts & ~(1u << CHAOS_LOSS));
}

Test (chaos, delays_that_do_not_end_break_an_assumption_about_the_end) {
    cr_expect_eq(allowed(DASIM_EVENTUALLY_TIMELY, false), CHAOS_ALL & ~(1u << CHAOS_DELAY));
}

Test (chaos, a_number_of_losses_excludes_faults_that_repeat) {
    dasim_algorithm a = {.assumes = DASIM_RELIABLE, .losses_max = 1};
    world_config config = {.stack = {{.algorithm = &a}}, .stack_size = 1};
    cr_expect_eq(chaos_allowed(&config), allowed(DASIM_RELIABLE, false));
}

Test (chaos, kinds_are_named) {
    cr_expect_eq(chaos_kinds("all", NULL), CHAOS_ALL);
    cr_expect_eq(chaos_kinds("crash,loss", NULL), 1u << CHAOS_CRASH | 1u << CHAOS_LOSS);
    cr_expect_eq(chaos_kinds("crash,lost", NULL), 0);
    cr_expect_eq(chaos_kinds("", NULL), 0);
}

Test (chaos, half_of_the_kinds_are_omitted_each_equally_often) {
    uint32_t on[CHAOS_KINDS] = {0};
    for (uint64_t seed = 1; seed <= 10000; seed++) {
        uint32_t kinds = chaos_on(CHAOS_ALL, seed);
        for (uint32_t kind = 0; kind < CHAOS_KINDS; kind++) {
            on[kind] += kinds >> kind & 1;
        }
    }
    for (uint32_t kind = 0; kind < CHAOS_KINDS; kind++) { /* 5,000 and four deviations of 50 */
        cr_expect(on[kind] > 4800 && on[kind] < 5200, "%s: %u", chaos_name(kind), on[kind]);
    }
}

Test (chaos, each_seed_has_at_least_one_of_the_named_kinds) {
    for (uint64_t seed = 1; seed <= 200; seed++) {
        const uint32_t two = 1u << CHAOS_PAUSE | 1u << CHAOS_LOSS, on = chaos_on(two, seed);
        cr_expect_eq(chaos_on(1u << CHAOS_CRASH, seed), 1u << CHAOS_CRASH);
        cr_expect(on != 0 && (on & ~two) == 0);
    }
}

static GArray *drawn(uint32_t kinds, uint64_t seed)
{
    GArray *out = g_array_new(FALSE, FALSE, sizeof(fault));
    chaos_draw(kinds, seed, -1, &(world_config){0}, out);
    return out;
}

Test (chaos, the_draws_of_a_kind_do_not_depend_on_the_others) {
    for (uint64_t seed = 1; seed <= 200; seed++) {
        GArray *all = drawn(CHAOS_ALL, seed);
        guint at = 0;
        for (uint32_t kind = 0; kind < CHAOS_KINDS; kind++) {
            if (!(chaos_on(CHAOS_ALL, seed) >> kind & 1)) {
                continue;
            }
            GArray *alone = drawn(1u << kind, seed);
            cr_assert(at + alone->len <= all->len);
            for (guint i = 0; i < alone->len; i++, at++) {
                const fault *x = &g_array_index(all, fault, at);
                const fault *y = &g_array_index(alone, fault, i);
                cr_expect(x->at == y->at && x->until == y->until && x->every.a == y->every.a &&
                          x->action.kind == y->action.kind && x->action.lasts == y->action.lasts &&
                          x->action.amount == y->action.amount);
            }
            g_array_free(alone, TRUE);
        }
        cr_assert_eq(at, all->len);
        g_array_free(all, TRUE);
    }
}

Test (chaos, a_slow_node_is_not_faster_than_its_service_time) {
    const world_config config = {.service_time = {DISTRIBUTION_FIXED, 20000000, .max = INT64_MAX}};
    for (uint64_t seed = 1; seed <= 50; seed++) {
        GArray *out = g_array_new(FALSE, FALSE, sizeof(fault));
        chaos_draw(1u << CHAOS_SLOW, seed, -1, &config, out);
        cr_expect_geq(g_array_index(out, fault, 0).action.amount, config.service_time.a);
        g_array_free(out, TRUE);
    }
}

Test (chaos, a_link_holds_messages_back_as_often_and_as_long_as_before) {
    const link_reorder own = {UINT64_MAX / 100, {DISTRIBUTION_FIXED, 5000000000, .max = INT64_MAX}};
    const world_config config = {.network.usual.reorder = own};
    for (uint64_t seed = 1; seed <= 50; seed++) {
        GArray *out = g_array_new(FALSE, FALSE, sizeof(fault));
        chaos_draw(1u << CHAOS_REORDER, seed, -1, &config, out);
        const link_reorder *faulty = &g_array_index(out, fault, 0).action.quality.reorder;
        cr_expect_geq(faulty->probability, own.probability);
        cr_expect_geq(distribution_sample(&faulty->by, 0), own.by.a);
        g_array_free(out, TRUE);
    }
}

Test (chaos, the_text_has_durations_with_fitting_units) {
    for (uint64_t seed = 1; seed <= 100; seed++) {
        char *words = chaos_words(CHAOS_ALL, seed, -1);
        cr_expect_null(strstr(words, "000 ms"), "%s", words);
        cr_expect_null(strstr(words, "000 us"), "%s", words);
        g_free(words);
    }
}

Test (chaos, the_text_names_the_kinds_that_occur_and_those_that_do_not) {
    char *words = chaos_words(1u << CHAOS_LOSS, 1, -1);
    cr_expect_eq(strncmp(words, "loss ", 5), 0, "%s", words);
    cr_expect_not_null(strstr(words, "not: crash, pause, slow, cut, partition, "));
    g_free(words);
}

Test (chaos, the_text_says_how_long_reordering_holds_a_message_back) {
    char *words = chaos_words(1u << CHAOS_REORDER, 1, -1);
    cr_expect(strstr(words, " % by ") && strstr(words, "s on average; until "), "%s", words);
    g_free(words);
}

Test (chaos, a_run_has_as_many_crashes_as_the_algorithm_survives) {
    dasim_algorithm a = {.assumes = DASIM_NO_CRASH, .crashes_max = 3};
    world_config config = {.stack = {{.algorithm = &a}}, .stack_size = 1};
    cr_expect_eq(chaos_allowed(&config), CHAOS_ALL | CHAOS_FEW_CRASHES);
    for (uint64_t seed = 1; seed <= 50; seed++) {
        GArray *out = g_array_new(FALSE, FALSE, sizeof(fault));
        fault planned = {.trigger = TRIGGER_AT, .times = 1, .action.kind = ACTION_CRASH};
        g_array_append_val(out, planned);
        chaos_draw(1u << CHAOS_CRASH | CHAOS_FEW_CRASHES, seed, -1, &config, out);
        cr_assert_eq(out->len, 2);
        cr_expect_eq(g_array_index(out, fault, 1).times, 2);
        cr_expect_eq(g_array_index(out, fault, 1).in_handlers, 0);
        g_array_free(out, TRUE);
    }
    GArray *out = g_array_new(FALSE, FALSE, sizeof(fault));
    fault of_all = {.times = 1, .action = {.kind = ACTION_CRASH, .who.kind = TARGET_ANY}};
    g_array_append_val(out, of_all);
    config.nodes = 3;
    chaos_draw(1u << CHAOS_CRASH | CHAOS_FEW_CRASHES, 1, -1, &config, out);
    cr_expect_eq(g_array_index(out, fault, 1).times, 0);
    g_array_free(out, TRUE);
    a.assumes |= DASIM_RELIABLE; /* a crash loses messages */
    cr_expect_eq(chaos_allowed(&config), allowed(DASIM_RELIABLE, false));
}

static fault first_fault(chaos_kind kind, uint64_t seed, int64_t duration)
{
    GArray *out = g_array_new(FALSE, FALSE, sizeof(fault));
    chaos_draw(1u << kind, seed, duration, &(world_config){0}, out);
    fault first = g_array_index(out, fault, 0);
    g_array_free(out, TRUE);
    return first;
}

Test (chaos, a_long_duration_stretches_the_times_of_faults_but_not_their_amounts) {
    const int64_t second = 1000000000;
    const struct {
        int64_t duration, largest_scale;
    } cases[] = {{1, 1},
                 {30 * second - 3, 1},
                 {30 * second, 2},
                 {600 * second, 40},
                 {INT64_MAX, 1000000}};
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        const int64_t duration = cases[i].duration;
        int64_t smallest = INT64_MAX, largest = 0;
        for (uint64_t seed = 1; seed <= 100; seed++) {
            fault usual = first_fault(CHAOS_SLOW, seed, -1);
            fault slow = first_fault(CHAOS_SLOW, seed, duration);
            const int64_t scale = slow.until / usual.until;
            cr_expect_eq(slow.every.a, scale * usual.every.a);
            cr_expect_eq(slow.action.lasts, scale * usual.action.lasts);
            cr_expect_eq(slow.action.amount, usual.action.amount);
            action reorder = first_fault(CHAOS_REORDER, seed, duration).action;
            cr_expect_eq(reorder.lasts, slow.until);
            cr_expect_eq(reorder.quality.reorder.by.a,
                         first_fault(CHAOS_REORDER, seed, -1).action.quality.reorder.by.a);
            char *words = chaos_words(1u << CHAOS_SLOW, seed, duration);
            char *times = g_strdup_printf(
                "every %s for %s; until %s%s;", duration_format(slow.every.a).text,
                duration_format(slow.action.lasts).text,
                duration_format(duration < 0 ? slow.until : MIN(slow.until, duration)).text,
                duration < 0 ? ", or the end of the workload" : "");
            cr_expect_not_null(strstr(words, times), "%s", words);
            g_free(times);
            g_free(words);
            smallest = MIN(smallest, scale);
            largest = MAX(largest, scale);
        }
        cr_expect_eq(smallest, 1);
        cr_expect_eq(largest, cases[i].largest_scale);
    }
}
