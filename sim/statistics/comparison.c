/* Differences of runs with the same seed, and tables of many comparisons. */
#include "statistics/statistics.h"

#include "statistics/skew.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

static const double level = 1 - STATISTICS_CONFIDENCE;

/* Sums over the runs of one algorithm that are in a pair. */
typedef struct side {
    wide x, y;
    size_t runs;
    double scale; /* makes residual() relative to the mean denominator */
} side;

static bool is_pair(observation first, observation second)
{
    return observation_exists(first) && observation_exists(second);
}

static side side_of(const observation *own, const observation *other, size_t count)
{
    side s = {0};
    for (size_t i = 0; i < count; i++) {
        if (is_pair(own[i], other[i])) {
            s.x = wide_add(s.x, wide_of(own[i].numerator));
            s.y = wide_add(s.y, wide_of(own[i].denominator));
            s.runs++;
        }
    }
    double y = wide_to_double(s.y);
    s.scale = (double)s.runs / y / y;
    return s;
}

/* (x - R y) / mean(y); the subtraction is exact. */
static double residual(const side *s, observation run)
{
    wide error = wide_subtract(wide_multiply(wide_of(run.numerator), s->y),
                               wide_multiply(wide_of(run.denominator), s->x));
    return wide_to_double(error) * s->scale;
}

/* Sums of products with the residuals of the difference. */
typedef struct products {
    double residuals, denominators; /* of one side; the latter relative to their mean */
} products;

static void add_products(products *p, const side *s, observation run, double own, double deviation)
{
    p->residuals += deviation * own;
    p->denominators += deviation * (double)run.denominator * (double)s->runs / wide_to_double(s->y);
}

/* The difference of the ratios; exactly 0 if they are equal. */
static double subtract_ratios(const side *a, const side *b)
{
    wide numerator = wide_subtract(wide_multiply(a->x, b->y), wide_multiply(b->x, a->y));
    return wide_to_double(numerator) / wide_to_double(a->y) / wide_to_double(b->y);
}

/* Sets the interval and p, from the sums that skew_of() needs. */
static void test_difference(difference *d, double squares, double cubes, double curvature)
{
    uint64_t degrees = d->by.runs - 1;
    double n = (double)d->by.runs, value = d->by.value;
    double error = sqrt(squares / (n - 1) / n);
    skew s = skew_of(n, squares, cubes, curvature);
    double t = student_quantile(STATISTICS_CONFIDENCE, degrees);
    d->by.low = value - fmax(t, skew_apply(t, s)) * error;
    d->by.high = value + fmax(t, -skew_apply(-t, s)) * error;
    if (value == 0) {
        d->p = 1;
    } else if (error == 0) { /* There is no t. The sign test remains: all runs agree by chance. */
        d->p = degrees >= 64 ? 0 : 1 / (double)(UINT64_C(1) << degrees);
    } else {
        d->p =
            student_tail(fmin(fabs(value / error), fabs(skew_remove(value / error, s))), degrees);
    }
}

difference paired_difference(const observation *first, size_t first_count,
                             const observation *second, size_t second_count)
{
    size_t count = first_count < second_count ? first_count : second_count;
    side a = side_of(first, second, count), b = side_of(second, first, count);
    difference d = {.by = {.runs = a.runs, .low = -INFINITY, .high = INFINITY}, .p = 1};
    if (wide_is_zero(a.y) || wide_is_zero(b.y)) {
        return d;
    }
    d.by.value = subtract_ratios(&a, &b);
    if (a.runs < 2) {
        return d;
    }
    double squares = 0, cubes = 0;
    products of_a = {0}, of_b = {0};
    for (size_t i = 0; i < count; i++) {
        if (is_pair(first[i], second[i])) {
            double in_a = residual(&a, first[i]), in_b = residual(&b, second[i]);
            double deviation = in_a - in_b;
            add_products(&of_a, &a, first[i], in_a, deviation);
            add_products(&of_b, &b, second[i], in_b, deviation);
            squares += deviation * deviation;
            cubes += deviation * deviation * deviation;
        }
    }
    /* Each ratio adds its curvature, weighted by its share of the residuals of the difference. */
    double weighted = of_a.residuals * of_a.denominators - of_b.residuals * of_b.denominators;
    test_difference(&d, squares, cubes, squares > 0 ? weighted / squares : 0);
    return d;
}

typedef struct ranked {
    double p;
    size_t index;
} ranked;

static int by_p(const void *first, const void *second)
{
    const ranked *a = first, *b = second;
    int order = (a->p > b->p) - (a->p < b->p);
    return order ? order : (a->index > b->index) - (a->index < b->index);
}

/* `family`: the number of all tests. Those that are not in `p` count as if they had p = 1. */
static void adjust_in_family(double *p, size_t count, size_t family)
{
    ranked *all = malloc((count + 1) * sizeof *all);
    if (all == NULL) {
        abort();
    }
    for (size_t i = 0; i < count; i++) {
        all[i] = (ranked){p[i], i};
    }
    qsort(all, count, sizeof *all, by_p);
    double max = 0; /* adjusted values never decrease */
    for (size_t i = 0; i < count; i++) {
        double adjusted = all[i].p * (double)(family - i);
        adjusted = adjusted > 1 ? 1 : adjusted;
        max = adjusted > max ? adjusted : max;
        p[all[i].index] = max;
    }
    free(all);
}

void holm_adjust(double *p, size_t count)
{
    adjust_in_family(p, count, count);
}

/* ------------------------------------------------------------------------------- effect tables */

/* With more contenders, only the pairs with the winner are tested. */
enum { ALL_PAIRS_MAX = 32 };

typedef struct pair {
    size_t cell, a, b;
} pair;

typedef struct tests {
    pair *pairs;
    double *p;
    size_t count;
    size_t family; /* all pairs with values, tested or not */
} tests;

static bool has_values(const contender *c)
{
    for (size_t i = 0; c->runs && i < c->count; i++) {
        if (c->runs[i].denominator > 0) {
            return true;
        }
    }
    return false;
}

/* Finds the winner and the second of a cell. */
static void rank(const contender *all, size_t count, bool less_is_better, effect *e)
{
    double best = INFINITY, next = INFINITY;
    e->winner = e->second = SIZE_MAX;
    for (size_t i = 0; i < count; i++) {
        if (!has_values(&all[i])) {
            continue;
        }
        double value = observations_estimate(all[i].runs, all[i].count).value;
        value = less_is_better ? value : -value;
        if (value < best) {
            next = best;
            e->second = e->winner;
            best = value;
            e->winner = i;
        } else if (value < next) {
            next = value;
            e->second = i;
        }
    }
}

static difference difference_of(const contender *a, const contender *b)
{
    return paired_difference(a->runs, a->count, b->runs, b->count);
}

static void add_test(tests *t, const contender *all, pair tested)
{
    t->pairs[t->count] = tested;
    t->p[t->count++] = difference_of(&all[tested.a], &all[tested.b]).p;
}

/* In each pair with the winner, the winner is `a`. */
static void test_cell(tests *t, const contender *all, size_t count, size_t cell, size_t winner)
{
    size_t others = 0;
    for (size_t b = 0; b < count; b++) {
        if (b == winner || !has_values(&all[b])) {
            continue;
        }
        others++;
        add_test(t, all, (pair){cell, winner, b});
        for (size_t a = 0; count <= ALL_PAIRS_MAX && a < b; a++) {
            if (a != winner && has_values(&all[a])) {
                add_test(t, all, (pair){cell, a, b});
            }
        }
    }
    t->family += others * (others + 1) / 2;
}

void effect_table(const contender *cells, size_t cell_count, size_t contenders, bool less_is_better,
                  effect *effects)
{
    size_t pairs = contenders <= ALL_PAIRS_MAX ? contenders * contenders / 2 : contenders;
    tests t = {.pairs = calloc(cell_count * pairs + 1, sizeof *t.pairs),
               .p = calloc(cell_count * pairs + 1, sizeof *t.p)};
    if (t.pairs == NULL || t.p == NULL) {
        abort();
    }
    for (size_t cell = 0; cell < cell_count; cell++) {
        const contender *all = cells + cell * contenders;
        effect *e = &effects[cell];
        *e = (effect){.doubtful = SIZE_MAX};
        rank(all, contenders, less_is_better, e);
        if (e->second != SIZE_MAX) {
            e->lead = difference_of(&all[e->second], &all[e->winner]);
            e->significant = true;
            test_cell(&t, all, contenders, cell, e->winner);
        }
    }
    adjust_in_family(t.p, t.count, t.family);
    for (size_t i = 0; i < t.count; i++) {
        effect *e = &effects[t.pairs[i].cell];
        if (t.pairs[i].a == e->winner) {
            e->significant &= t.p[i] < level;
            e->lead.p = t.pairs[i].b == e->second ? t.p[i] : e->lead.p;
        }
    }
    for (size_t i = 0; i < t.count; i++) {
        effect *e = &effects[t.pairs[i].cell];
        if (t.pairs[i].a == e->winner && e->lead.p < level && t.p[i] >= level &&
            t.p[i] > e->doubtful_p) {
            e->doubtful = t.pairs[i].b;
            e->doubtful_p = t.p[i];
        }
    }
    free(t.pairs);
    free(t.p);
}

bool effect_is_first(const effect *e, const contender *cell, size_t index)
{
    return e->winner != SIZE_MAX && has_values(&cell[index]) &&
           (index == e->winner || difference_of(&cell[index], &cell[e->winner]).by.value == 0);
}
