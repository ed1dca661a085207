#include "sweep/work.h"

#include "statistics/statistics.h"

#include <criterion/criterion.h>

static grid *grid_of(const char *axis, const char *seeds)
{
    grid *g = grid_new();
    cr_assert(grid_add_axis(g, axis, NULL));
    cr_assert(grid_set_seeds(g, seeds, NULL));
    return g;
}

/* Takes all runs in batches of at most `max`. Returns them as "cell:seed". */
static char *take_all(work *w, uint32_t max)
{
    GString *taken = g_string_new(NULL);
    batch b;
    while (work_take(w, max, &b)) {
        for (uint32_t i = 0; i < b.count; i++) {
            g_string_append_printf(taken, "%u:%d ", b.cell, (int)b.seeds[i]);
        }
        for (uint32_t i = 0; i < b.count; i++) {
            work_done(w, b.cell, false);
        }
    }
    return g_string_free(taken, FALSE);
}

Test (work, runs_in_the_database_are_not_repeated) {
    grid *g = grid_of("a=1,2", "1..4");
    work *w = work_new(g, 0, 1);
    work_skip(w, 0, 2, false);
    work_skip(w, 0, 2, false); /* a duplicate */
    work_skip(w, 1, 4, true);
    work_skip(w, 1, 77, false); /* not in the grid */
    cr_expect_eq(work_skipped(w), 2);
    char *taken = take_all(w, 3);
    cr_expect_str_eq(taken, "0:1 0:3 0:4 1:1 1:2 1:3 ");
    cr_expect(work_is_over(w));
    cr_expect_eq(work_failures(w), 1);
    g_free(taken);
    work_free(w);
    grid_free(g);
}

Test (work, shards_contain_each_seed_exactly_once) {
    grid *g = grid_of("a=1", "1..5,9,20");
    static const char *const expected[] = {"0:1 0:4 0:20 ", "0:2 0:5 ", "0:3 0:9 "};
    for (uint32_t shard = 0; shard < 3; shard++) {
        work *w = work_new(g, shard, 3);
        char *taken = take_all(w, 8);
        cr_expect_str_eq(taken, expected[shard]);
        cr_expect(work_is_over(w));
        g_free(taken);
        work_free(w);
    }
    grid_free(g);
}

Test (work, returned_runs_are_assigned_alone_and_in_order) {
    grid *g = grid_of("a=1", "1..5");
    work *w = work_new(g, 0, 1);
    batch b;
    cr_assert(work_take(w, 4, &b));
    b.reported = 1;
    work_done(w, 0, false);
    work_return(w, &b);
    for (int seed = 2; seed <= 4; seed++) {
        cr_assert(work_take(w, 4, &b));
        cr_assert(b.is_suspect);
        cr_assert_eq(b.count, 1);
        cr_assert_eq(b.seeds[0], seed);
        work_done(w, 0, false);
    }
    cr_assert(work_take(w, 4, &b));
    cr_assert_not(b.is_suspect);
    cr_assert_eq(b.seeds[0], 5);
    work_free(w);
    grid_free(g);
}

static bool enough_at_14(void *context, uint32_t cell, uint64_t count)
{
    ++*(int *)context;
    return cell == 1 || count >= 14;
}

/* Cell 0 needs 14 runs, cell 1 the minimum. */
Test (work, in_steps_a_cell_ends_when_it_has_enough) {
    grid *g = grid_of("a=1,2", "1..100");
    work *w = work_new(g, 0, 1);
    int calls = 0;
    batch b;
    work_skip(w, 0, 11, false);
    work_skip(w, 0, 12, false);
    work_in_steps(w, enough_at_14, &calls);
    cr_assert(work_take(w, 64, &b));
    cr_assert_eq(b.count, PRECISION_RUNS_MIN);
    uint32_t others = 0;
    batch other;
    cr_assert(work_take(w, 64, &other));
    cr_assert_eq(other.cell, 1);
    cr_assert_eq(other.count, PRECISION_RUNS_MIN);
    cr_assert_not(work_take(w, 64, &other), "the first step is not finished");
    for (uint32_t i = 0; i < PRECISION_RUNS_MIN; i++) {
        work_done(w, 0, false);
        work_done(w, 1, false);
    }
    while (work_take(w, 64, &b)) {
        cr_assert_eq(b.cell, 0);
        others += b.count;
        for (uint32_t i = 0; i < b.count; i++) {
            work_done(w, 0, false);
        }
    }
    cr_expect_eq(others, 2); /* 13 and 14: 11 and 12 were in the database */
    cr_expect(work_is_over(w));
    cr_expect_eq(work_total(w), 14 + PRECISION_RUNS_MIN);
    work_free(w);
    grid_free(g);
}

static bool is_always_enough(void *context, uint32_t cell, uint64_t count)
{
    (void)context, (void)cell, (void)count;
    return true;
}

Test (work, the_total_includes_stored_runs_that_the_precision_does_not_need) {
    grid *hundred = grid_new();
    cr_assert(grid_set_seeds(hundred, "1..100", NULL));
    work *all = work_new(hundred, 0, 1);
    for (uint64_t seed = 1; seed <= 50; seed++) {
        work_skip(all, 0, seed, false);
    }
    work_in_steps(all, is_always_enough, NULL);
    cr_assert_eq(work_total(all), 50);
    work_free(all);
    grid_free(hundred);
}
