/*
 * Messages are fast, and wait for their turn by a delay. If times do not matter, one step happens
 * in each millisecond. Otherwise each step happens at its time, and those at the same time follow
 * each other closely. A timer expires as long after its tick as it was armed after one.
 *
 * In a search without times, timers expire at any moment; in a run they keep their durations. So
 * further attempts place the other steps before and after them.
 *
 * A process that sleeps before a call does so in its turn, so this step is later by that time.
 *
 * If several steps of a node happen at the same instant, before its messages to itself arrive, the
 * node pauses until the last one: then it handles all of them at once, in their order. But if
 * the first one is a restart, or if a request comes between such messages, they all get its time.
 */
#include "explore/schedule.h"

#include "explore/client_state.h"

#include "base/rng.h"

static const int64_t ms = 1000000;

enum { RANDOM_GAPS = 100 }; /* a tick has at least 1,000 */

/* The attempts differ in what they keep of the run. `ascends`: a message is at least as late as the
 * timers that have expired on its node before, so the time since then is not shorter than in the
 * search. */
typedef struct attempt_kind {
    bool ascends;
    bool is_loose; /* at the same tick, nodes can do things in another order than in the search */
    bool stops_timers; /* a step that stops a timer at its tick comes before it would expire */
    bool ends_early;   /* so does the last step, for all timers that are due then */
    bool is_exact;     /* no time passes between the steps of a tick */
    bool pauses;       /* see schedule */
    uint32_t seed; /* not 0: steps are late by random times, so durations are longer or shorter */
} attempt_kind;

static const attempt_kind attempts[COUNTEREXAMPLE_EXACT + 1] = {
    {0},
    {.ascends = true},
    {.is_loose = true},
    {.ascends = true, .is_loose = true},
    {.pauses = true},
    {.pauses = true, .is_loose = true},
    [COUNTEREXAMPLE_EXACT] = {.is_exact = true},
};

/* It can take long to order thousands of steps. The first attempt is made even after `--time`. */
static bool must_stop(const exploration *x, const attempt_kind *a)
{
    const search_end end = search_outside_end(&x->options);
    return end == SEARCH_INTERRUPTED || (end == SEARCH_TIMEOUT && a != &attempts[0]);
}

static bool delay_until(int64_t *late, int64_t value)
{
    bool is_later = value > *late;
    *late = is_later ? value : *late;
    return is_later;
}

static bool is_pause(const search_step *s)
{
    return !s->is_message && (s->input == INPUT_PAUSE || s->input == INPUT_RESUME);
}

/* Is step i a request of at() that follows a message of a node to itself? */
static bool is_late_request(const exploration *x, guint i)
{
    const search_step *s = step_at(x, i), *before = step_at(x, i - 1);
    return !s->is_message && input_action(s->input) != UINT32_MAX &&
           client_acts_apart(&x->clients[s->node]) && !before->is_message &&
           before->input == INPUT_OWN;
}

/* The first step of the instant of step i, if all its steps get this time; 0: they do not. The
 * order of a late request need not matter, so some attempts pause nevertheless. */
static guint unpaused_from(const exploration *x, const schedule *t, guint i)
{
    while (i > 0 && step_at(x, i - 1)->is_first) {
        i--;
    }
    bool is = !step_at(x, i)->is_message && step_at(x, i)->input == INPUT_RESTART;
    const bool tries = !t->pauses && t->seed % 3 != 2;
    for (guint k = i + 1; tries && !is && k < x->result.steps->len && step_at(x, k - 1)->is_first;
         k++) {
        is = is_late_request(x, k);
    }
    return is ? i : 0;
}

/* Does step i get the time of an earlier one of its instant? */
static bool shares_time(const exploration *x, const schedule *t, guint i)
{
    const guint first = unpaused_from(x, t, i);
    return first > 0 && first < i;
}

/* Equal times leave the order of tied steps to the kernel. A pause keeps their order. */
bool schedule_joins_next(const exploration *x, const schedule *t, guint i)
{
    return step_at(x, i)->is_first ||
           (t->pauses && !step_at(x, i)->is_of_start && i + 1 < x->result.repeats &&
            step_at(x, i + 1)->node == step_at(x, i)->node && step_at(x, i + 1)->tied_to <= i);
}

/* The last step before `end` that is handled at the same instant as step i. */
static guint last_of_instant(const exploration *x, const schedule *t, guint i, guint end)
{
    while (i + 1 < end && schedule_joins_next(x, t, i)) {
        i++;
    }
    return i;
}

/* The step whose time decides when step i happens: a timer expires as long after its tick as it was
 * armed, also one that was armed by another timer. Late timers expire when their node resumes. 0:
 * the start of the nodes, which cannot be late. `sources`: those of the earlier steps. */
static guint source_of(const exploration *x, const schedule *t, const guint *sources, guint i)
{
    const search_step *s = step_at(x, i);
    if (s->is_of_start) {
        return 0;
    }
    const guint earlier = step_is_timer(s)             ? last_of_instant(x, t, s->armed, i)
                          : unpaused_from(x, t, i) > 0 ? unpaused_from(x, t, i)
                          : t->pauses                  ? i
                                                       : s->tied_to;
    return earlier == i ? i : sources[earlier];
}

/* Must step i come after step k of the same tick? A module fails because of what its node has done
 * and received before. Other violations can depend on the order of all steps, but not on when nodes
 * pause. */
static bool must_follow(const exploration *x, guint i, guint k, bool is_loose)
{
    const search_step *s = step_at(x, i), *before = step_at(x, k);
    bool is_alone = is_loose || x->result.end == SEARCH_FAILED || is_pause(s) || is_pause(before);
    return s->at == before->at &&
           (!is_alone || s->node == before->node ||
            (s->is_message &&
             g_array_index(x->result.messages, search_message, s->input).sent == k));
}

/* Delays the timers that are due at the last step until after it. Returns true if a time has
 * changed. */
static bool delay_due_timers(const exploration *x, const guint *source, schedule *t)
{
    const guint last = source[x->result.repeats - 1];
    bool changes = false;
    for (guint i = 0; i < x->result.timers->len; i++) {
        const search_timer *timer = &g_array_index(x->result.timers, search_timer, i);
        changes |= timer->is_due && source[timer->armed] != last &&
                   delay_until(&t->at[source[timer->armed]], t->at[last] + t->gap);
    }
    return changes;
}

/* How long after its tick each step happens; less than 0: before it. Returns false if no times give
 * this order. */
static bool order_ticks(const exploration *x, const attempt_kind *a, schedule *t)
{
    const int64_t gap = t->gap;
    int64_t *late = t->at;
    guint count = x->result.repeats; /* what repeats for ever happens by itself */
    guint *source = g_new(guint, count + 1);
    bool changes = true;
    for (guint i = 0; i < count; i++) {
        source[i] = source_of(x, t, source, i);
        if (a->seed > 0 && step_at(x, i)->at > 0) {
            late[i] = gap * (int64_t)rng_below(rng_draw(rng_key_of(a->seed, 0, 0), i), RANDOM_GAPS);
        }
    }
    for (guint round = 0; changes && round <= count && !must_stop(x, a); round++) {
        int64_t latest_timer[SEARCH_NODES_MAX] = {0}; /* of each node so far; none is below 0 */
        changes = a->ends_early && delay_due_timers(x, source, t);
        for (guint i = x->config.nodes, first_of_tick = 0; i < count && !must_stop(x, a); i++) {
            const search_step *s = step_at(x, i);
            while (step_at(x, first_of_tick)->at != s->at) {
                first_of_tick++;
            }
            if (a->stops_timers && s->stops > 0 && source[s->stops - 1] != source[i]) {
                changes |= delay_until(&late[source[s->stops - 1]], late[source[i]] + gap);
            }
            int64_t *later = &late[source[i]];
            for (guint k = first_of_tick; k < i; k++) {
                changes |= source[i] != source[k] && must_follow(x, i, k, a->is_loose) &&
                           delay_until(later, late[source[k]] + gap);
            }
            changes |= a->ascends && s->is_message && delay_until(later, latest_timer[s->node]);
            if (step_is_timer(s)) {
                delay_until(&latest_timer[s->node], *later);
            }
        }
    }
    const int64_t start = late[0];
    for (guint i = count; i-- > 0;) {
        late[i] = late[source[i]] - start;
    }
    g_free(source);
    return !changes && !must_stop(x, a);
}

/* Delays steps until the timer expires in its step, or after all steps during which it is pending.
 * Returns true if a time has changed. */
static bool fit_timer(const exploration *x, const search_timer *t, bool is_loose, schedule *s)
{
    bool changes = t->expires && delay_until(&s->at[t->ended], s->at[t->armed] + t->duration);
    for (guint i = t->armed + 1; i <= t->ended && i < x->result.repeats; i++) {
        if (!is_loose || step_at(x, i)->node == step_at(x, t->armed)->node) {
            int64_t margin = step_is_timer(step_at(x, i)) ? 0 : s->gap;
            changes |= delay_until(&s->at[t->armed], s->at[i] + margin - t->duration);
        }
    }
    return changes;
}

/* Delays step i of a search without times until after those that it must follow. `own`: the step of
 * its node before it. Three of them are enough, since the others precede these. The last step
 * follows all. */
static bool fit_step(const exploration *x, guint i, guint own, bool is_loose, schedule *s)
{
    const search_step *step = step_at(x, i);
    const int64_t after = step_is_timer(step) || step->is_of_start || shares_time(x, s, i)
                              ? 0
                              : 2 * s->gap + step->slept;
    const guint sent = step->is_message
                           ? g_array_index(x->result.messages, search_message, step->input).sent
                           : own;
    const guint before[] = {i - 1, own, sent};
    bool changes = false;
    for (size_t k = 0; k < G_N_ELEMENTS(before); k++) {
        changes |= must_follow(x, i, before[k], is_loose) &&
                   delay_until(&s->at[i], s->at[before[k]] + after);
    }
    for (guint k = 0; i + 1 == x->result.steps->len && k < i; k++) {
        changes |= delay_until(&s->at[i], s->at[k] + after);
    }
    return changes;
}

/* The earliest times at which the steps of a search without times have their order, and the timers
 * their durations. Returns false if there are none. */
static bool fit_durations(const exploration *x, const attempt_kind *a, schedule *s)
{
    const int64_t time_max = INT64_MAX / 4; /* sums do not overflow */
    const guint count = x->result.steps->len, nodes = x->config.nodes;
    bool changes = true, fits = true;
    for (guint round = 0; changes && fits && round <= count; round++) {
        changes = false;
        guint own[SEARCH_NODES_MAX] = {0};
        for (guint i = 0; i < count && (fits = !must_stop(x, a)); i++) {
            const uint32_t node = step_at(x, i)->node;
            changes |= i >= nodes && fit_step(x, i, own[node], a->is_loose, s);
            own[node] = i;
        }
        for (guint i = 0; fits && i < x->result.timers->len; i++) {
            const search_timer *t = &g_array_index(x->result.timers, search_timer, i);
            fits = !t->expires || t->duration < time_max - s->at[t->armed];
            changes |= fits && fit_timer(x, t, a->is_loose, s);
            fits &= !step_at(x, t->armed)->is_of_start || s->at[t->armed] == 0;
        }
    }
    s->at[count] = s->at[count - 1] + ms;
    return fits && !changes;
}

/* How long after its tick the node handles step i. */
static int64_t lateness_of(const exploration *x, const schedule *t, guint i)
{
    return schedule_handled_at(x, t, i) - step_at(x, i)->at * x->options.times.tick;
}

bool schedule_moves_request(const exploration *x, const schedule *t)
{
    bool moves = false;
    for (guint i = x->config.nodes; i < x->result.repeats && !moves; i++) {
        const search_step *s = step_at(x, i);
        moves = !s->is_message && input_action(s->input) != UINT32_MAX && lateness_of(x, t, i) != 0;
    }
    return moves;
}

/* Does the scenario allow these times? Each message has its latency of the search or another one of
 * its link, and each request has its time of the search. */
static bool is_allowed(const exploration *x, const schedule *t)
{
    bool is = true;
    for (guint i = x->config.nodes; i < x->result.repeats && is; i++) {
        const search_step *s = step_at(x, i);
        if (s->is_message) {
            const search_message *m = &g_array_index(x->result.messages, search_message, s->input);
            is = m->is_lost || s->is_duplicated ||
                 lateness_of(x, t, i) == lateness_of(x, t, m->sent) ||
                 times_have_latency(&x->times, m->from * x->config.nodes + m->to,
                                    schedule_handled_at(x, t, i) -
                                        schedule_handled_at(x, t, m->sent));
        }
    }
    return is && !schedule_moves_request(x, t);
}

/* A handler that compares a time with 0 can notice if a step of the start is a little late. */
static bool keeps_start(const exploration *x, const schedule *t)
{
    bool keeps = true;
    for (guint i = 0; (x->result.omissions & OMITS_START) && x->options.times.tick > 0 &&
                      i < x->result.steps->len;
         i++) {
        keeps &= step_at(x, i)->at > 0 || lateness_of(x, t, i) == 0;
    }
    return keeps;
}

bool schedule_make(schedule *s, const exploration *x, uint32_t attempt)
{
    const attempt_kind drawn = {.is_loose = attempt % 2 == 0,
                                .stops_timers = attempt % 4 < 2,
                                .ends_early = attempt % 8 < 2,
                                .seed = attempt};
    const attempt_kind *a = attempt < G_N_ELEMENTS(attempts) ? &attempts[attempt] : &drawn;
    guint count = x->result.steps->len, nodes = x->config.nodes;
    int64_t tick = x->options.times.tick;
    for (s->gap = ms / 10; tick > 0 && s->gap * 1000 > tick; s->gap /= 10) {
    }
    s->gap = a->is_exact ? 0 : MAX(s->gap, 1);
    s->pauses = a->pauses;
    s->seed = a->seed;
    /* Trials have found no error of ages in C, so there a step can be late to come after a tie. */
    s->is_strict = explore_orders_instant(x) ||
                   (explore_lacks_ages(x) &&
                    ((x->result.omissions & OMITS_AGES) || attempt >= COUNTEREXAMPLE_EXACT));
    s->at = g_new0(int64_t, count + 1);
    if (tick == 0 && (attempt == 1 || attempt == 2) && x->result.timers->len > 0) {
        s->gap = ms / 1000;
        return fit_durations(x, a, s);
    }
    bool is_possible =
        tick == 0 ? attempt == 0 || (a->seed > 0 && schedule_has_ties(x)) : order_ticks(x, a, s);
    for (guint i = nodes; i < count; i++) {
        int64_t after = (1 + (step_at(x, i)->slept + ms - 1) / ms) * ms;
        after = step_at(x, i)->is_of_start || shares_time(x, s, i) ? 0 : after;
        s->at[i] = tick == 0 ? s->at[i - 1] + after : s->at[i] + step_at(x, i)->at * tick;
    }
    s->at[count] = s->at[count - 1] + MAX(tick, ms);
    return is_possible && keeps_start(x, s) && (!s->is_strict || is_allowed(x, s));
}

int64_t schedule_end(const exploration *x, const schedule *t)
{
    return t->at[x->result.steps->len - 1] + t->gap;
}

bool schedule_waits(const exploration *x, const schedule *t, guint i)
{
    return (schedule_joins_next(x, t, i) || (i > 0 && schedule_joins_next(x, t, i - 1))) &&
           unpaused_from(x, t, i) == 0;
}

/* Nodes resume in the order in which they have paused, and their messages to themselves arrive in
 * this order. The search has allowed any order, so the attempts try several. */
int64_t schedule_paused_at(const exploration *x, const schedule *t, guint i)
{
    int64_t earlier = t->gap / 2;
    if (t->seed > 0) {
        earlier -=
            (int64_t)rng_below(rng_draw(rng_key_of(t->seed, 1, 0), i), (uint64_t)t->gap / 4 + 1);
        while (i > 0 && schedule_joins_next(x, t, i - 1)) {
            i--;
        }
    }
    return MAX(t->at[i] - earlier, 0);
}

int64_t schedule_handled_at(const exploration *x, const schedule *t, guint i)
{
    return t->at[last_of_instant(x, t, i, x->result.steps->len)] +
           (schedule_waits(x, t, i) ? t->gap / 2 : 0);
}

bool schedule_has_ties(const exploration *x)
{
    bool has = false;
    for (guint i = x->config.nodes; i < x->result.repeats && !has; i++) {
        const search_step *s = step_at(x, i);
        has = s->is_first || s->tied_to != i || (s->passes_timer && x->options.times.tick > 0) ||
              (s->stops > 0 && step_at(x, s->stops - 1)->at == s->at);
    }
    return has;
}

bool schedule_is_overdue(const exploration *x, const search_message *m)
{
    const int64_t tick = x->options.times.tick;
    const guint until = m->arrived ? m->arrived : x->result.steps->len - 1;
    return tick > 0 && explore_is_selective(x) && !(m->is_copy && x->options.keeps) &&
           (step_at(x, until)->at - step_at(x, m->sent)->at) * tick >
               times_longest_latency(&x->times, m->from * x->config.nodes + m->to);
}

/* A node handles the messages that wait in the order of their arrival, so the attempts try several
 * orders. */
int64_t schedule_latency_before_wait(const exploration *x, const schedule *t,
                                     const search_message *m)
{
    const uint32_t link = m->from * x->config.nodes + m->to;
    const int64_t min = times_shortest_latency(&x->times, link),
                  max = times_longest_latency(&x->times, link);
    const uint64_t draw = rng_draw(rng_key_of(t->seed, 2, m->sent), m->arrived);
    const int64_t drawn = min + (int64_t)rng_below(draw, (uint64_t)(max - min) + 1);
    return t->seed > 0 && times_have_latency(&x->times, link, drawn) ? drawn : max;
}

/* A node that resumes first handles what has waited longest. So a message can overtake a timer that
 * has expired during the pause only if it arrives before. Some attempts try that. */
int64_t schedule_arrival(const exploration *x, const schedule *t, const search_message *m)
{
    guint pause = 0, resume = 0;
    for (guint i = 0; x->options.pauses > 0 && t->seed % 3 == 1 && i < m->arrived; i++) {
        if (step_at(x, i)->node == m->to && is_pause(step_at(x, i))) {
            *(step_at(x, i)->input == INPUT_PAUSE ? &pause : &resume) = i;
        }
    }
    if (resume <= pause || m->sent > resume ||
        step_at(x, resume)->at != step_at(x, m->arrived)->at) {
        return t->at[m->arrived];
    }
    const int64_t earliest = schedule_handled_at(x, t, m->sent) +
                             times_shortest_latency(&x->times, m->from * x->config.nodes + m->to);
    return MIN(MAX(earliest, t->at[pause] + t->gap), t->at[m->arrived]);
}

/* Does the message wait for ever, while its node sends itself messages again and again? A step
 * includes their handlers, but a run offers the message before each of them. */
static bool waits_among_own(const exploration *x, const search_message *m)
{
    const bool waits = m->arrived == 0 && m->sent < x->result.repeats;
    bool has_own = false;
    for (guint i = x->result.repeats; waits && i < x->result.steps->len; i++) {
        has_own |= step_at(x, i)->node == m->to && step_at(x, i)->sends_own;
    }
    return has_own;
}

bool schedule_can_pass_message(const exploration *x)
{
    bool can = false;
    for (guint i = 0; explore_is_selective(x) && i < x->result.messages->len; i++) {
        const search_message *m = &g_array_index(x->result.messages, search_message, i);
        can |= schedule_is_overdue(x, m) || waits_among_own(x, m);
    }
    return can;
}
