/*
 * Does a handler always do the same? It runs once more at other times: all times that matter must
 * be declared as DASIM_TIME. And it runs with other random numbers if it draws large ones.
 *
 * Such trials can miss a condition. A handler in Lua also shows what it does with times (see
 * script/time_watch.h), so the search knows whether its result is right for all of them. A handler
 * in C does not. So it gets more trials, and the result says that it relies on them.
 */
#include "explore/node_steps_internal.h"

#include "plugin/plugin.h"

#include <string.h>

static const int64_t an_hour = INT64_C(3600000000000);

/* A handler can use its clock modulo a period. So these times are spread over all periods from a
 * microsecond to ten minutes that people use: in each, they are less than half a period apart. */
static const int64_t odd_times[] = {INT64_C(2711383844008), INT64_C(1108642445030),
                                    INT64_C(1202573129680), INT64_C(2034526060264)};

/* A handler can compare the age of a time with any duration, or with two of them. So it is tried
 * with ages from a microsecond to four days, each a quarter longer than the one before. Only the
 * first steps of a search try all of them; each later step tries one, and the longest. */
enum { AGES = 120, THOROUGH_STEPS = 256 };

/* In C, it is also tried with so many multiples of the tick, or of a millisecond without times:
 * they find short windows among the times that most runs have. Each trial copies the node, so fewer
 * steps try all of them if it has more than SMALL_NODE bytes. */
enum { TICK_AGES = 256, SMALL_NODE = 8192 };

enum { MESSAGE_TIMES = 64 }; /* room for the times in a message */

/* The first index from `index` on that this step tries; AGES: none. */
static uint32_t next_age(uint64_t step, uint32_t index)
{
    const uint32_t own = (uint32_t)(step % AGES);
    return step < THOROUGH_STEPS || index == AGES ? index : index <= own ? own : AGES - 1;
}

static int64_t age_at(uint32_t index)
{
    static int64_t ages[AGES] = {1000};
    for (uint32_t i = 1; ages[index] == 0; i++) {
        ages[i] = ages[i - 1] + ages[i - 1] / 4;
    }
    return ages[index];
}

/* Runs the handler once more, with the same random numbers and other times: `before` changes the
 * times that it sees, and `after` changes them back. Is the result the same? `then`: gets what the
 * node then is; NULL: it only stays in the world. */
static bool acts_the_same(node_steps *s, uint32_t node, uint32_t input, const node_result *r,
                          int64_t clock, const time_shift *before, const time_shift *after,
                          uint32_t *then)
{
    const time_shift usual = s->after;
    uint32_t first = s->outputs->len, first_fact = s->facts->len, moments = s->moments->len;
    uint32_t answers = s->answers->len;
    s->first_fact = first_fact;
    choices_repeat(&s->choices);
    s->after = *after;
    node_steps_load(s, node);
    s->before = steps_shift_node(s->world, s->client.id, *before);
    steps_set_clock(s->world, clock);
    bool same = node_steps_run(s, input) && s->outputs->len - first == r->count &&
                s->facts->len - first_fact == r->facts;
    steps_set_clock(s->world, STEPS_NOW);
    /* A further large number is 0 here, and its other values would never be tried. */
    same &= s->choices.sample > 0 || (uint8_t)s->choices.large_count == r->large_draws;
    for (uint32_t i = 0; same && i < r->count; i++) {
        const node_output *a = node_steps_output(s, r->first + i);
        const node_output *b = node_steps_output(s, first + i);
        same = a->to == b->to && a->message == b->message;
    }
    for (uint32_t i = 0; same && i < r->facts; i++) {
        same = node_steps_fact(s, r->first_fact + i) == node_steps_fact(s, first_fact + i);
    }
    g_array_set_size(s->outputs, first);
    g_array_set_size(s->facts, first_fact);
    g_array_set_size(s->moments, moments);
    g_array_set_size(s->answers, answers);
    if (then) {
        *then = node_steps_save(s);
    }
    s->before = (time_shift){0};
    s->after = usual;
    return same;
}

/* The number of times that the node stores, and that are not later than `latest`. */
static int64_t times_until(node_steps *s, uint32_t node, int64_t latest)
{
    node_steps_load(s, node);
    return steps_shift_node(s->world, s->client.id, (time_shift){.oldest = latest, .step = 1})
        .floor;
}

static int64_t message_times(node_steps *s, uint32_t input, int64_t latest)
{
    const time_shift counter = {.oldest = latest, .step = 1};
    return input < INPUT_BOOT ? node_steps_scan_message(s, input, counter).floor : 0;
}

/* The search does not know the age of stored times up to this one. */
static int64_t latest_old_time(const node_steps *s)
{
    return s->times.tick > 0 ? STEPS_NOW - s->times.memory : INT64_MAX;
}

/* The number of such times in the node and in the message that it handles. */
static int64_t old_times(node_steps *s, uint32_t node, uint32_t input)
{
    uint64_t *known = map_at(&s->old_times, node);
    if (*known == 0) {
        *known = 1 + (uint64_t)times_until(s, node, latest_old_time(s));
    }
    return (int64_t)*known - 1 + message_times(s, input, latest_old_time(s));
}

/* Makes all declared times of the present node the same. */
static void level_times(node_steps *s)
{
    steps_shift_node(s->world, s->client.id, (time_shift){.oldest = INT64_MAX, .floor = STEPS_NOW});
}

static uint32_t without_times(node_steps *s, uint32_t node)
{
    uint64_t *known = map_at(&s->timeless, node);
    if (*known == 0) {
        node_steps_load(s, node);
        level_times(s);
        *known = node_steps_save(s);
    }
    return (uint32_t)*known;
}

/* Would the handler do the same with this clock, and with other stored times? Only declared times
 * may differ afterwards, because later handlers are tried with other values of only these. */
static bool ignores_times(node_steps *s, uint32_t node, uint32_t input, const node_result *r,
                          int64_t clock, time_shift stored)
{
    static const time_shift none = {0};
    const uint32_t expected = without_times(s, r->node);
    const bool same = acts_the_same(s, node, input, r, clock, &stored, &none, NULL);
    level_times(s);
    return same && node_steps_is(s, expected);
}

/* Would the handler do the same if its clock were later by `by`? */
static bool is_same_later(node_steps *s, uint32_t node, uint32_t input, const node_result *r,
                          int64_t by)
{
    return ignores_times(s, node, input, r, STEPS_NOW + by, (time_shift){0});
}

/* Gives the times up to `oldest` irregular distances of about `by`, in an order that depends on
 * `by`. Equal distances would hide a comparison of two differences. */
static time_shift scattered(int64_t oldest, int64_t count, int64_t by)
{
    const int64_t step = MIN(by, STEPS_NOW / 128 / count);
    return (time_shift){.oldest = oldest,
                        .floor = MIN(oldest, STEPS_NOW) - count * step,
                        .step = step,
                        .scatter = (uint32_t)by | 1};
}

/* The same if the stored times were `by` apart, in ascending, descending or irregular order. */
static bool is_same_apart(node_steps *s, uint32_t node, uint32_t input, const node_result *r,
                          int64_t by)
{
    const int64_t count = old_times(s, node, input), step = MIN(by, STEPS_NOW / 4 / count);
    const time_shift ascending = {.oldest = INT64_MAX,
                                  .floor = STEPS_NOW - count * step,
                                  .step = step};
    const time_shift descending = {.oldest = INT64_MAX, .floor = STEPS_NOW - step, .step = -step};
    return ignores_times(s, node, input, r, STEPS_NOW, ascending) &&
           (count == 1 ||
            (ignores_times(s, node, input, r, STEPS_NOW, descending) &&
             ignores_times(s, node, input, r, STEPS_NOW, scattered(INT64_MAX, count, by))));
}

time_watch node_steps_watch_times(node_steps *s, bool is_on)
{
    time_watch before = {0};
    if (s->times.watch) {
        before = *s->times.watch;
        *s->times.watch = (time_watch){.lines = before.lines,
                                       .tables = before.tables,
                                       .is_on = is_on,
                                       .tick = s->times.tick,
                                       .oldest = latest_old_time(s),
                                       .ignores_timers = s->times.is_free,
                                       .reversed = is_on ? s->reversed : 0};
    }
    return before;
}

/* Says whether a handler does the same if the times that it has stored are older by `by`. */
typedef bool age_check(node_steps *s, uint32_t node, uint32_t input, const node_result *r,
                       int64_t by);

/* `steps`: counts the steps that were tried in this way. */
static bool is_same_at_all_ages(node_steps *s, uint32_t node, uint32_t input, const node_result *r,
                                age_check *is_same, uint64_t *steps)
{
    const uint64_t step = (*steps)++;
    const int64_t tick = s->times.tick > 0 ? s->times.tick : DASIM_MS;
    const bool is_thorough = step < THOROUGH_STEPS * SMALL_NODE / MAX(s->size, SMALL_NODE);
    const int64_t first = is_thorough ? 1 : 1 + (int64_t)(step % TICK_AGES);
    const int64_t last = MIN(is_thorough ? TICK_AGES : first, age_at(AGES - 1) / tick);
    bool same = true;
    for (int64_t ticks = first; same && s->readers_in_c != 0 && ticks <= last; ticks++) {
        same = is_same(s, node, input, r, ticks * tick);
    }
    for (uint32_t i = 0; same && (i = next_age(step, i)) < AGES; i++) {
        same = is_same(s, node, input, r, age_at(i));
    }
    return same;
}

/* Would the handler do the same at any time? `r`: what it did. */
static bool is_timeless(node_steps *s, uint32_t node, uint32_t input, const node_result *r)
{
    bool same = true;
    for (size_t i = 0; i < G_N_ELEMENTS(odd_times) && same; i++) {
        same = is_same_later(s, node, input, r, odd_times[i]);
    }
    return same && is_same_at_all_ages(s, node, input, r, is_same_later, &s->aged_steps);
}

/* Says in which byte two nodes differ. If they are equal, the difference is in a message. */
static void describe_difference(node_steps *s, const node_result *r, uint32_t other)
{
    size_t at = node_steps_head(s);
    const char *a = node_steps_bytes(s, r->node, 0);
    const char *b = node_steps_bytes(s, other, 1);
    while (at < s->size && a[at] == b[at]) {
        at++;
    }
    if (at < s->size) {
        steps_describe_byte(s->world, at - node_steps_head(s), s->text, sizeof s->text);
    } else {
        g_snprintf(s->text, sizeof s->text, "a message or an indication of node %" G_GUINT32_FORMAT,
                   s->client.id);
    }
}

/* A timer has no declaration: its duration depends on the clock. */
static bool differs_in_timer(node_steps *s, const node_result *r, uint32_t other)
{
    bool differs = false;
    for (uint32_t i = 0; i < steps_timers(s->world); i++) {
        node_steps_load(s, r->node);
        const int64_t left = steps_timer_left(s->world, s->client.id, i);
        node_steps_load(s, other);
        differs |= steps_timer_left(s->world, s->client.id, i) != left;
    }
    return differs;
}

static bool has_endless_timer(node_steps *s, const node_result *r)
{
    bool has = false;
    node_steps_load(s, r->node);
    for (uint32_t i = 0; i < steps_timers(s->world); i++) {
        has |= steps_timer_left(s->world, s->client.id, i) > INT64_MAX / 2;
    }
    return has;
}

/* All declared times and the clock are later by `by`: is the result the same, but later? */
static bool moves_along(node_steps *s, uint32_t node, uint32_t input, const node_result *r,
                        int64_t by, uint32_t *then)
{
    const int64_t oldest = STEPS_NOW - s->times.memory;
    const time_shift later = {.by = -by, .oldest = INT64_MIN};
    const time_shift back = {.by = by, .oldest = oldest, .floor = oldest};
    return acts_the_same(s, node, input, r, STEPS_NOW + by, &later, &back, then) &&
           *then == r->node;
}

/* Are all times that matter declared? If not, the result is another one at any other time. */
static bool has_declared_times(node_steps *s, uint32_t node, uint32_t input, const node_result *r,
                               bool has_read_clock)
{
    size_t count = has_read_clock ? G_N_ELEMENTS(odd_times) : 1;
    uint32_t then;
    for (size_t i = 0; i < count; i++) {
        if (!moves_along(s, node, input, r, odd_times[i], &then)) {
            bool is_periodic =
                world_failure(s->world) || moves_along(s, node, input, r, an_hour, &then);
            describe_difference(s, r, then);
            s->problem = has_endless_timer(s, r)                       ? STEP_NEVER_EXPIRES
                         : is_periodic || differs_in_timer(s, r, then) ? STEP_NEEDS_START
                                                                       : STEP_HIDES_TIME;
            return false;
        }
    }
    return true;
}

/* The clock of a search is late, but that of a run begins at 0. So the clock and all declared times
 * become earlier, until the oldest time is `start` after the start of a run: is the result the
 * same, but earlier? Other values stay, so a field that is still 0 means the start. */
static bool moves_to_start(node_steps *s, uint32_t node, uint32_t input, const node_result *r,
                           int64_t start)
{
    const int64_t clock = MIN(s->max_age + start, STEPS_NOW / 4) / 1000 * 1000 + STEPS_MARK;
    const time_shift earlier = {.by = STEPS_NOW - clock, .oldest = INT64_MIN};
    time_shift back = s->after;
    back.by = -earlier.by;
    back.is_early = true;
    s->need = clock;
    const bool same = acts_the_same(s, node, input, r, clock, &earlier, &back, NULL);
    steps_shift_node(s->world, s->client.id,
                     (time_shift){.by = back.by, .oldest = INT64_MIN, .is_early = true});
    return same && node_steps_is(s, r->node);
}

/* The age of the oldest time that the step can see. */
static int64_t max_age(node_steps *s, uint32_t node, uint32_t input)
{
    time_shift scan = {.oldest = INT64_MIN};
    scan.max_age = node_steps_view(s, node)->has_own ? s->times.memory : 0;
    scan = input < INPUT_BOOT ? node_steps_scan_message(s, input, scan) : scan;
    node_steps_load(s, node);
    return steps_shift_node(s->world, s->client.id, scan).max_age;
}

/* Does a handler in C do the same at the times of a run? The earliest one finds a comparison with
 * any fixed time. The others find windows between two of them. */
static bool ignores_start(node_steps *s, uint32_t node, uint32_t input, const node_result *r)
{
    s->max_age = max_age(s, node, input);
    if (moves_to_start(s, node, input, r, 0) &&
        is_same_at_all_ages(s, node, input, r, moves_to_start, &s->early_steps)) {
        return true;
    }
    /* If a late start fails, too, the step has times without the mark, and the trial is no use. */
    const int64_t clock = s->need;
    if (world_failure(s->world) || moves_to_start(s, node, input, r, STEPS_NOW / 4)) {
        s->need = clock;
        s->problem = STEP_NEEDS_EARLY;
    }
    return s->problem == STEP_FINE;
}

/* Is the result the same if the oldest times are earlier by `by`, and `step` apart? */
static bool is_same_older(node_steps *s, uint32_t node, uint32_t input, const node_result *r,
                          int64_t by, int64_t step)
{
    const int64_t oldest = STEPS_NOW - s->times.memory;
    const time_shift usual = {.oldest = oldest, .floor = oldest};
    const time_shift older = {.oldest = oldest, .floor = oldest - by, .step = step};
    uint32_t then;
    return acts_the_same(s, node, input, r, STEPS_NOW, &older, &usual, &then) && then == r->node;
}

static bool is_same_older_by(node_steps *s, uint32_t node, uint32_t input, const node_result *r,
                             int64_t by)
{
    return is_same_older(s, node, input, r, by, 0);
}

static bool is_same_scattered(node_steps *s, uint32_t node, uint32_t input, const node_result *r,
                              int64_t by)
{
    const time_shift usual = s->after;
    const time_shift older = scattered(usual.oldest, old_times(s, node, input) + MESSAGE_TIMES, by);
    uint32_t then;
    return acts_the_same(s, node, input, r, STEPS_NOW, &older, &usual, &then) && then == r->node;
}

/* Is `memory` long enough? It must not matter how long ago the oldest times are, nor in which
 * order. */
static bool has_long_memory(node_steps *s, uint32_t node, uint32_t input, const node_result *r,
                            bool has_read_clock)
{
    const int64_t a_day = 24 * an_hour, count = old_times(s, node, input);
    const int64_t step = a_day / (count + MESSAGE_TIMES);
    bool same = is_same_older(s, node, input, r, a_day, step) &&
                is_same_older(s, node, input, r, a_day, -step);
    if (same && has_read_clock && count > 0) {
        same = is_same_at_all_ages(s, node, input, r, is_same_older_by, &s->aged_steps);
    }
    for (uint32_t i = 0; same && count > 1 && (i = next_age(s->scattered_steps, i)) < AGES; i++) {
        same = is_same_scattered(s, node, input, r, age_at(i));
    }
    s->scattered_steps += count > 1;
    if (!same && (s->problem == STEP_FINE || s->problem == STEP_NEEDS_TICK)) {
        s->problem = STEP_NEEDS_MEMORY; /* and not a tick for the timer of a trial */
    }
    return same;
}

/* Old times are all equal in a state. If a handler in Lua compares them, it runs in ascending and
 * descending order, too, and `seen` gets what it does then. Is the result the same? */
static bool is_same_in_orders(node_steps *s, uint32_t node, uint32_t input, const node_result *r,
                              time_watch *seen)
{
    if (seen->orders == 0) {
        return true;
    }
    const int64_t count = old_times(s, node, input);
    *s->times.watch = *seen;
    const bool same =
        is_same_older(s, node, input, r, count, 1) && is_same_older(s, node, input, r, 0, -1);
    *seen = node_steps_watch_times(s, false);
    /* The three runs have all orders of two times, and all results of a single comparison. */
    seen->is_lost |= count > 2 && seen->orders > 3;
    if (!same) {
        s->problem = STEP_NEEDS_MEMORY; /* and not a tick for the nanoseconds of this trial */
    }
    return same;
}

/* Is what a handler in Lua has done right for all ages of old times? If no memory is long enough to
 * decide this, the search goes on, but is no proof. */
static bool knows_ages(node_steps *s, const time_watch *seen)
{
    if (seen->needs_age) {
        node_steps_refuse(s, s->times.tick > 0 ? STEP_NEEDS_MEMORY : STEP_NEEDS_TIME);
    } else if (seen->is_lost) {
        node_steps_omit(s, OMITS_AGES);
    }
    return s->problem == STEP_FINE;
}

/* STEP_FINE, or how a handler in Lua has compared or used a time since the start. */
static step_problem start_problem(node_steps *s, const time_watch *seen)
{
    if (seen->has_long_duration) {
        return STEP_LONG_DURATION;
    }
    if (seen->fixed > 0) {
        s->need = seen->fixed;
        return STEP_NEEDS_FIXED;
    }
    if (seen->start_line > 0) {
        g_snprintf(s->text, sizeof s->text, " (line %d)", seen->start_line);
        return STEP_USES_START;
    }
    return STEP_FINE;
}

bool node_steps_check_start(node_steps *s, const time_watch *seen)
{
    s->omissions |= (seen->meets_start ? OMITS_START : 0) |
                    (seen->backdates ? OMITS_BACKDATED : 0) |
                    (seen->makes_text ? OMITS_TIME_TEXT : 0);
    if (seen->divides_time) { /* the caller refuses that, which is the better reason */
        return true;
    }
    const step_problem problem = start_problem(s, seen);
    s->problem = problem != STEP_FINE ? problem : s->problem;
    return problem == STEP_FINE;
}

/* A difference as large as the clock is one with a duration that stands for "never". */
bool node_steps_check_ticks(node_steps *s, const time_watch *seen)
{
    if (seen->divides_time) { /* no tick is right */
        node_steps_refuse(s, STEP_DIVIDES_TIME);
    } else if (seen->divisor > 0) {
        s->need = seen->divisor;
        node_steps_refuse(s, STEP_DIVIDES_AGE);
    } else if (seen->uneven > 0 && seen->uneven < STEPS_NOW / 4) {
        s->need = seen->uneven;
        node_steps_refuse(s, STEP_COMPARES);
    }
    return s->problem == STEP_FINE;
}

/* A node can also get such a duration as a default, or in C. With a much later clock, no time that
 * it stores at its start looks like one of the search. Also true if it fails with that clock. */
static bool starts_with_long_duration(node_steps *s, uint32_t node, const node_result *r)
{
    static const time_shift none = {0};
    node_steps_load(s, r->node);
    if (steps_with_times(s->world, s->client.id) == 0) {
        return false;
    }
    acts_the_same(s, node, INPUT_BOOT, r, 4 * STEPS_NOW, &none, &none, NULL);
    return world_failure(s->world) || steps_with_times(s->world, s->client.id) != 0;
}

/* A request of the scenario cannot contain a time of the search. */
static bool requests_long_duration(node_steps *s, uint32_t input)
{
    const uint32_t index = input_action(input);
    const client_action *a = index != UINT32_MAX ? &node_steps_program(s)->actions[index] : NULL;
    const dasim_message *o =
        a && a->given
            ? operation_of(world_config_of(s->world)->stack[a->component].algorithm, true, a->op)
            : NULL;
    return o && steps_have_time(s->world, o->fields, a->given, a->size);
}

bool node_steps_check_times(node_steps *s, uint32_t node, uint32_t input, const node_result *r,
                            bool has_read_clock)
{
    time_watch seen = node_steps_watch_times(s, false);
    const int64_t need = s->need;
    if (!node_steps_check_start(s, &seen)) {
        return false;
    }
    if (input == INPUT_BOOT ? starts_with_long_duration(s, node, r)
                            : requests_long_duration(s, input)) {
        s->problem = world_failure(s->world) ? STEP_NEEDS_START : STEP_LONG_DURATION;
        return false;
    }
    if (s->reversed != 0) { /* no trial can repeat this step */
        s->omissions |= seen.orders > 0 || seen.is_lost ? OMITS_TIES : 0;
        return node_steps_check_ticks(s, &seen) && knows_ages(s, &seen);
    }
    if (s->problem == STEP_NEEDS_TICK) { /* a better reason is that no tick is right */
        const bool is_drawn = s->choices.has_large;
        has_declared_times(s, node, input, r, has_read_clock);
        s->need = need;
        s->problem = s->problem == STEP_NEEDS_TICK && is_drawn ? STEP_NEEDS_DRAWN : s->problem;
        s->large_draw = (large_draw){.line = is_drawn ? s->choices.large_line : 0};
        return false;
    }
    if (s->problem != STEP_FINE) {
        return false;
    }
    /* A component sees only its own times, and those of its message. */
    const bool sees_times =
        s->with_times >> s->lowest != 0 || message_times(s, input, INT64_MAX) > 0;
    const bool can_see_start = s->readers_in_c != 0 && (has_read_clock || sees_times);
    if (s->times.tick > 0) {
        if (has_read_clock) {
            node_steps_omit(s, OMITS_OFF_TICK);
        }
        return has_declared_times(s, node, input, r, has_read_clock) &&
               is_same_in_orders(s, node, input, r, &seen) && node_steps_check_start(s, &seen) &&
               node_steps_check_ticks(s, &seen) && knows_ages(s, &seen) &&
               has_long_memory(s, node, input, r, has_read_clock) &&
               (!can_see_start || ignores_start(s, node, input, r));
    }
    if (seen.divides_time || (has_read_clock && !is_timeless(s, node, input, r)) ||
        (sees_times && old_times(s, node, input) > 0 &&
         !is_same_at_all_ages(s, node, input, r, is_same_apart, &s->aged_steps))) {
        node_steps_refuse(s, STEP_NEEDS_TIME);
    }
    return s->problem == STEP_FINE && knows_ages(s, &seen) &&
           (!can_see_start || ignores_start(s, node, input, r));
}

static bool can_have_times(const node_steps *s)
{
    return !s->times.is_free && s->processes == NULL;
}

bool node_steps_see_old_times_in_c(node_steps *s, uint32_t node, uint32_t message)
{
    uint32_t component, type, size;
    node_steps_message(s, message, &component, &type, &size);
    return (s->times.in_c >> component & 1) && old_times(s, node, message) > 0;
}

void node_steps_doubt_failure(node_steps *s, const time_watch *seen)
{
    node_steps_omit(s, seen->meets_start ? OMITS_START : 0);
    s->failure_doubt = seen->divides_time ? STEP_DIVIDES_TIME : start_problem(s, seen);
    if (s->failure_doubt == STEP_FINE && seen->needs_age && !can_have_times(s)) {
        s->failure_doubt = STEP_NEEDS_TIME;
    }
}

/* Does a step that has failed succeed at the start of a run? Its world can no longer be used, so
 * this trial has a new one. */
static bool succeeds_at_start(node_steps *s, uint32_t node, uint32_t input)
{
    const char *message;
    world *failed = s->world, *w = world_new(world_config_of(failed), &message);
    if (w == NULL) {
        return false;
    }
    if (steps_node_size(w) != steps_node_size(failed)) {
        steps_add_disks(w);
    }
    node_steps_use_world(s, w);
    s->max_age = max_age(s, node, input);
    moves_to_start(s, node, input, &(node_result){.node = node}, 0);
    const bool succeeds = world_failure(w) == NULL;
    s->world = failed;
    world_free(w);
    return succeeds;
}

void node_steps_note_failure(node_steps *s, uint32_t node, uint32_t input, bool has_read_clock)
{
    const time_watch seen = node_steps_watch_times(s, false);
    const module_error error = world_failure(s->world) ? world_failure(s->world)->error : 0;
    const bool can_measure =
        old_times(s, node, input) > 0 &&
        times_until(s, node, INT64_MAX) + message_times(s, input, INT64_MAX) + has_read_clock >= 2;
    if (can_have_times(s) && can_measure && error == MODULE_CHECK) {
        node_steps_refuse(s, s->times.tick > 0 ? STEP_NEEDS_MEMORY : STEP_NEEDS_TIME);
    }
    node_steps_refuse(s, STEP_FAILED);
    if (s->problem != STEP_FAILED || s->failure_doubt != STEP_FINE) {
        return;
    }
    node_steps_doubt_failure(s, &seen);
    /* After other errors, it is not safe to run the module again. */
    const bool can_repeat = (error == MODULE_CHECK || error == MODULE_MISUSE) && !s->processes;
    if (s->failure_doubt == STEP_FINE && s->readers_in_c != 0 && can_repeat &&
        succeeds_at_start(s, node, input)) {
        s->failure_doubt = STEP_FAILS_LATE;
    }
}

/* Tries other values of the large random numbers. If the step sends the same, and each number
 * changes a timer, returns the longest of these timers; otherwise -1. `name`: gets the
 * name of a timer that has changed. */
static int64_t drawn_timer_of(node_steps *s, uint32_t node, uint32_t input, const node_result *r,
                              const char **name)
{
    static const time_shift none = {0};
    int64_t left[64], longest = 0;
    const uint32_t timers = MIN(steps_timers(s->world), G_N_ELEMENTS(left));
    const bool is_timed = s->times.tick > 0;
    uint32_t changed = 0;
    s->choices.tries_all = false;
    s->choices.sample = CHOICE_SAMPLES - 1;
    const bool same = acts_the_same(s, node, input, r, STEPS_NOW, &none, &none, NULL);
    for (uint32_t i = 0; i < timers; i++) {
        left[i] = is_timed ? steps_timer_left(s->world, s->client.id, i)
                           : steps_timer_duration(s->world, s->client.id, i);
    }
    node_steps_load(s, r->node);
    for (uint32_t i = 0; i < timers; i++) {
        const int64_t usual =
            is_timed ? steps_timer_left(s->world, s->client.id, i) : node_steps_duration(s, r, i);
        if (left[i] != usual && MIN(left[i], usual) >= 0) {
            longest = MAX(longest, MAX(left[i], usual));
            *name = steps_timer_name(s->world, i);
            changed++;
        }
    }
    return same && changed >= s->choices.large_count ? longest : -1;
}

/* Does the step do the same with the present random numbers? It can also use times only with these
 * numbers; then no other check has seen that. `readers`: of the clock, with the usual numbers. */
static bool is_same_with_numbers(node_steps *s, uint32_t node, uint32_t input, const node_result *r,
                                 uint32_t readers)
{
    static const time_shift none = {0};
    uint32_t then;
    node_steps_watch_times(s, true);
    const bool same = acts_the_same(s, node, input, r, STEPS_NOW, &none, &none, &then);
    const time_watch seen = node_steps_watch_times(s, false);
    const bool uses_times = seen.needs_age || seen.is_lost || seen.divides_time || seen.fixed > 0 ||
                            seen.start_line > 0;
    const uint32_t new_readers = (steps_clock_readers(s->world) | s->clock_readers) & ~readers;
    return same && then == r->node && !uses_times && (new_readers & s->times.in_c) == 0;
}

/* A step runs with all values of its large random numbers if there are at most ALL_VALUES_MAX
 * combinations, and until a search has made ALL_VALUES_RUNS such runs. */
enum { ALL_VALUES_MAX = 100000, ALL_VALUES_RUNS = 1000000 };

bool node_steps_check_numbers(node_steps *s, uint32_t node, uint32_t input, node_result *r,
                              uint64_t course)
{
    choices *c = &s->choices;
    if (!c->has_large) {
        return s->problem == STEP_FINE;
    }
    const uint32_t readers = steps_clock_readers(s->world) | s->clock_readers;
    const uint64_t values = c->large_values;
    const bool has_one = c->large_count == 1;
    const char *name = NULL;
    bool same = s->times.tick == 0; /* else timers have these durations */
    if ((s->times.tick > 0 || s->times.is_free) && c->drawn_timer >= 0) {
        const int64_t timer = drawn_timer_of(s, node, input, r, &name);
        c->drawn_timer = timer < 0 ? timer : MAX(c->drawn_timer, timer);
    }
    c->tries_all = values <= ALL_VALUES_MAX && s->tried_numbers < ALL_VALUES_RUNS;
    bool is_complete = c->tries_all;
    for (c->sample = 1; c->sample < (c->tries_all ? values : CHOICE_SAMPLES) && same; c->sample++) {
        if (s->must_stop && s->must_stop(s->stop_context)) {
            c->sample = 0;
            return false;
        }
        same = is_same_with_numbers(s, node, input, r, readers) && s->course == course;
        is_complete &= c->large_values == values;
        s->tried_numbers++;
    }
    c->sample = 0;
    r->is_sampled = !is_complete;
    c->is_sampled |= !is_complete;
    if (!same && !c->is_partial) {
        s->large_draw = (large_draw){c->large_line, has_one && s->times.tick > 0 ? name : NULL};
    }
    c->is_partial |= !same;
    if (world_failure(s->world)) {
        node_steps_refuse(s, STEP_FAILED);
    }
    return s->problem == STEP_FINE;
}
