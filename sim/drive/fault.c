/*
 * The driver of faults: triggers and message rules.
 *
 * An observer must not change the world. So a fault with TRIGGER_WHEN happens after the event whose
 * record matched; until then it waits in `posted`. This array is used only during an event, so it
 * is not part of the saved state.
 */
#include "drive/fault_internal.h"

#include "base/duration.h"
#include "base/rng.h"

#include <string.h>

/* Limit for one event; more is a cycle, such as a pause that triggers a resume, and so on. */
enum { POSTED_MAX = 1000000 };
/* No index in `posted`: the first boots and their requests are complete. */
enum { POST_STARTED = POSTED_MAX };
/* Limit for the repetitions of a fault that faults_last() computes. */
enum { REPETITIONS_MAX = 1000000 };

typedef struct posting {
    uint32_t fault;
    occasion event;
} posting;

fault_state *fault_state_of(const faults *f, const world *w)
{
    return world_driver_state((world *)(uintptr_t)w, f->driver);
}

void fault_note_time(const faults *f, const world *w)
{
    fault_state *s = fault_state_of(f, w);
    s->first = s->first > 0 ? s->first : (uint64_t)world_now(w) + 1;
}

/* ------------------------------------------------------------------- faults at a given time */

static int64_t period_of(const fault *t, uint64_t draw)
{
    int64_t value = distribution_sample(&t->every, draw);
    return value > 0 ? value : 1; /* 0 would repeat it without end at the same time */
}

static void plan(const faults *f, world *w, uint32_t i, int64_t at)
{
    world_alarm(w, f->driver, at, NOBODY, f->numbers[i]);
}

int64_t fault_repeats_at(const faults *f, world *w, uint32_t i, int64_t from, uint64_t n)
{
    const fault *t = &f->config.faults[i];
    uint64_t draw = t->every.kind == DISTRIBUTION_FIXED
                        ? 0
                        : world_choose(w, PURPOSE_EVERY, f->trigger_numbers[i], n, 0);
    int64_t at = duration_after(from, period_of(t, draw));
    return n < t->times && at <= t->until ? at : -1;
}

static void plan_repetition(faults *f, world *w, uint32_t i, int64_t from, uint64_t n)
{
    int64_t at = fault_repeats_at(f, w, i, from, n);
    if (at >= 0) {
        plan(f, w, i, at);
    }
}

/* Sets the first alarms: either those for time 0, or all others. */
static void plan_first(faults *f, world *w, bool at_zero)
{
    for (uint32_t i = 0; i < f->config.fault_count; i++) {
        const fault *t = &f->config.faults[i];
        bool repeats = t->trigger == TRIGGER_EVERY;
        bool is_at_zero = t->at == 0 && !(repeats && t->draw_first);
        if (t->trigger == TRIGGER_WHEN || (repeats && t->times == 0) || is_at_zero != at_zero) {
            continue;
        }
        if (repeats && t->draw_first) {
            plan_repetition(f, w, i, t->at, 0);
        } else if (!repeats || t->at <= t->until) {
            plan(f, w, i, t->at);
        }
    }
}

static void on_start(void *self, world *w)
{
    faults *f = self;
    if (f->in_handlers > 0) {
        world_post(w, f->driver, POST_STARTED);
    }
    plan_first(f, w, false);
}

/* A request that waits until its paused node continues was made before the stop. */
static bool is_stale(void *self, const world *w, int64_t at, uint32_t node, uint64_t data)
{
    return node == NOBODY &&
           (fault_state_of(self, w)->stopped ||
            (alarm_kind_of(data) == ALARM_END && fault_end_time(self, at, data) != at));
}

static void on_alarm(void *self, world *w, uint32_t node, uint64_t data)
{
    faults *f = self;
    fault_state *s = fault_state_of(f, w);
    if (is_stale(f, w, world_now(w), node, data)) {
        return;
    }
    if (alarm_kind_of(data) != ALARM_FAULT) {
        fault_end(f, w, data);
        return;
    }
    uint32_t i = fault_of_alarm(f, data);
    const fault *t = &f->config.faults[i];
    const uint64_t next = s->progress[i].count + 1;
    if (t->trigger == TRIGGER_EVERY && next < t->times) {
        plan_repetition(f, w, i, world_now(w), next);
    }
    fault_act_at_alarm(f, w, data);
}

/* ----------------------------------------------------------------------- faults at an event */

static void post(faults *f, world *w, uint32_t i, const record *r)
{
    if (f->posted_in != world_events(w)) {
        f->posted_in = world_events(w);
        g_array_set_size(f->posted, 0);
    }
    if (f->posted->len < POSTED_MAX) {
        posting p = {i, occasion_of(r)};
        const fault *t = &f->config.faults[i];
        const bool acts_now = !fault_has_delay(t) && action_can_act(f, &t->action);
        (acts_now ? world_post_action : world_post)(w, f->driver, f->posted->len);
        g_array_append_val(f->posted, p);
    } else if (f->endless == NULL) {
        f->endless = &f->config.faults[i];
        world_stop(w);
    }
}

const fault *faults_endless(const faults *f)
{
    return f->endless;
}

bool rule_is_permanent(const message_rule *rule)
{
    return rule->event.times == UINT64_MAX && rule->until == 0 && rule->spares == 0;
}

bool rule_has_begun(const message_rule *rule, const fault_state *s, int64_t now)
{
    return rule->since <= (s->stopped ? s->stopped_at : now);
}

/* Counts the record for a fault or a rule (`i`: index in `progress`). Does it happen now? */
static bool is_triggered(faults *f, const world *w, uint32_t i, const record *r)
{
    fault_state *s = fault_state_of(f, w);
    fault_progress *p = &s->progress[i];
    uint64_t count = p->count;
    bool happens = matcher_counts(&f->matchers[i], f, w, r, &count, &p->matched_at);
    const bool is_rule = i >= f->config.fault_count;
    bool is_permanent = is_rule && rule_is_permanent(&f->config.rules[i - f->config.fault_count]);
    if ((is_rule ? s->stopping : s->stopped) && !is_permanent) {
        p->is_left_out |= happens;
        return false;
    }
    p->count = count;
    return happens;
}

static void on_record(void *self, world *w, const record *r)
{
    faults *f = self;
    uint32_t first = f->kinds[r->kind], end = f->kinds[r->kind + 1];
    if (r->kind == RECORD_INDICATION && (f->elections >> r->component & 1)) {
        fault_elected(f, w, r);
    }
    if (f->in_handlers > 0) {
        fault_watch_handlers(f, w, r);
    }
    if (first < end) {
        world_allows_effort(w, end - first);
    }
    for (uint32_t k = first; k < end; k++) {
        uint32_t i = f->by_kind[k];
        if (is_triggered(f, w, i, r)) {
            post(self, w, i, r);
        }
    }
    if (f->has_role_patterns) {
        world_allows_effort(w, f->config.fault_count + f->config.rule_count);
        for (uint32_t i = 0; i < f->config.fault_count + f->config.rule_count; i++) {
            matcher_follow_role(&f->matchers[i], f, r);
        }
    }
}

static void on_post(void *self, world *w, uint64_t data)
{
    faults *f = self;
    if (data == POST_STARTED) {
        for (uint32_t node = 0; node < world_nodes(w); node++) {
            fault_mark_of(f, w, node)->started_at = -1; /* faults at time 0 come later */
        }
        return;
    }
    posting p = g_array_index(f->posted, posting, data);
    fault_state *s = fault_state_of(f, w);
    s->progress[p.fault].is_left_out |= s->stopped; /* the stop itself has triggered it */
    const fault *t = &f->config.faults[p.fault];
    if (!fault_has_delay(t)) {
        fault_act(f, w, &t->action, &p.event, &s->progress[p.fault], f->numbers[p.fault]);
    } else if (!s->stopped) {
        fault_delay(f, w, p.fault, &p.event);
    }
}

/* NULL: the rule is a change() that does not fit the messages of this component. */
static const body_values *change_for(const message_rule *rule, uint32_t component)
{
    const body_values *c = &rule->change;
    while (c && c->value && c->component != component) {
        c = c->next;
    }
    return c;
}

/* Returns false if the message already has the values. */
static bool change_body(const body_values *c, const record *send, interception *what)
{
    bool differs = false;
    for (uint32_t i = 0; i < c->size && i < send->size; i++) {
        differs |= ((what->body[i] ^ c->value[i]) & c->mask[i]) != 0;
        what->body[i] = (unsigned char)((what->body[i] & ~c->mask[i]) | (c->value[i] & c->mask[i]));
    }
    what->changed = send->size > 0 && memcmp(what->body, send->body, send->size) != 0;
    return differs;
}

/* Rule number `i` has counted this message: adds what it does to `all`, unless chance spares it. */
static void apply_rule(const faults *f, world *w, uint32_t i, const record *send, interception *all)
{
    const message_rule *rule = &f->config.rules[i];
    fault_progress *p = &fault_state_of(f, w)->progress[f->config.fault_count + i];
    interception what = rule->what;
    what.is_random = what.drop && rule->spares > 0 && rule->spares < UINT64_MAX;
    if (rule->spares > 0 && world_choose(w, PURPOSE_RULE_HIT, i, p->count, 0) <= rule->spares) {
        p->spared++;
        interception_add(all, &(interception){.is_random = what.is_random});
        return;
    }
    p->hits++;
    p->first_hit = p->first_hit > 0 ? p->first_hit : send->number;
    p->last_hit = send->number;
    fault_note_time(f, w);
    if (rule->random_delay.kind != DISTRIBUTION_FIXED) {
        *(what.duplicate ? &what.copy_delay[0] : &what.delay) =
            distribution_sample(&rule->random_delay,
                                world_choose(w, PURPOSE_RULE_DELAY, i, p->count, 0));
    }
    interception_add(all, &what);
    const body_values *change = change_for(rule, send->component);
    p->unchanged += change->value && !change_body(change, send, all);
}

static void on_send(void *self, world *w, const record *send, interception *what)
{
    faults *f = self;
    fault_state *s = fault_state_of(f, w);
    world_allows_effort(w, f->config.rule_count);
    for (uint32_t i = 0; i < f->config.rule_count; i++) {
        const message_rule *rule = &f->config.rules[i];
        const body_values *change = change_for(rule, send->component);
        const uint32_t index = f->config.fault_count + i;
        const bool is_over = rule->until > 0 && rule->until <= send->at;
        if (change == NULL || is_over || !rule_has_begun(rule, s, send->at)) {
            continue;
        }
        if (send->size < change->size_min) {
            s->progress[index].has_seen_short |= matcher_matches(&f->matchers[index], f, w, send);
        } else if (is_triggered(f, w, index, send)) {
            apply_rule(f, w, i, send, what);
        }
    }
}

/* The message can have waited for a disk, so it need not be the last one that a rule has hit. But a
 * rule without a probability hits all matching messages from its first to its last one. */
static void on_wasted(void *self, world *w, const record *send)
{
    faults *f = self;
    world_allows_effort(w, f->config.rule_count);
    for (uint32_t i = 0; i < f->config.rule_count; i++) {
        const message_rule *rule = &f->config.rules[i];
        const uint32_t index = f->config.fault_count + i;
        fault_progress *p = &fault_state_of(f, w)->progress[index];
        const body_values *change = change_for(rule, send->component);
        const uint64_t first_hit = rule->spares > 0 ? p->last_hit : p->first_hit;
        p->wasted += !rule->what.drop && first_hit <= send->number && send->number <= p->last_hit &&
                     change && send->size >= change->size_min &&
                     matcher_matches(&f->matchers[index], f, w, send);
    }
}

static void on_crash(void *self, world *w, uint32_t node)
{
    faults *f = self;
    if (!fault_state_of(f, w)->stopped) {
        fault_crashed(f, w, node);
    }
}

/* ----------------------------------------------------------------------------- construction */

/* Sorts the faults with TRIGGER_WHEN by the kind of record that they wait for. Returns false if
 * there are none. */
static bool sort_by_kind(faults *f)
{
    uint32_t count = 0;
    f->by_kind = g_new(uint32_t, f->config.fault_count + 1u);
    for (uint32_t kind = 0; kind < RECORD_KINDS; kind++) {
        f->kinds[kind] = count;
        for (uint32_t i = 0; i < f->config.fault_count; i++) {
            const fault *t = &f->config.faults[i];
            if (t->trigger == TRIGGER_WHEN && t->event.kind == (record_kind)kind) {
                f->by_kind[count++] = i;
            }
        }
    }
    f->kinds[RECORD_KINDS] = count;
    return count > 0;
}

bool fault_has_random_times(const fault *t)
{
    return t->every.kind != DISTRIBUTION_FIXED || t->after.kind != DISTRIBUTION_FIXED;
}

bool fault_is_random(const fault *t)
{
    const action *a = &t->action;
    return fault_has_random_times(t) || a->random_lasts.kind != DISTRIBUTION_FIXED ||
           a->who.kind == TARGET_RANDOM || a->whom.kind == TARGET_RANDOM ||
           (a->kind == ACTION_PARTITION && (a->groups == NULL || a->chosen_count > 0));
}

/* The faults that get their numbers one group after the other. A call, or a fixed fault at the end
 * of the list, must not change the draws of other faults, including those of drive/chaos.h. */
enum { NUMBERED_FIRST, NUMBERED_CALL, NUMBERED_FIXED, NUMBERED_GROUPS };

static int group_of(const fault *t, bool is_after_random)
{
    return t->action.kind == ACTION_CALL    ? NUMBERED_CALL
           : is_after_random && t->line > 0 ? NUMBERED_FIXED
                                            : NUMBERED_FIRST;
}

static void number_faults(faults *f)
{
    uint32_t count = f->config.fault_count, omitted = 0, next = 0, fixed_from = 0;
    for (uint32_t i = 0; i < count; i++) {
        const fault *t = &f->config.faults[i];
        omitted += t->omitted_before;
        fixed_from =
            t->line > 0 && t->action.kind != ACTION_CALL && fault_is_random(t) ? i + 1 : fixed_from;
    }
    f->numbers = g_new(uint32_t, count + 1u);
    f->with_number = g_new(uint32_t, count + omitted + 1u);
    for (int group = 0; group < NUMBERED_GROUPS; group++) {
        for (uint32_t i = 0; i < count; i++) {
            if (group_of(&f->config.faults[i], i >= fixed_from) == group) {
                next += f->config.faults[i].omitted_before;
                f->numbers[i] = next;
                f->with_number[next++] = i;
            }
        }
    }
}

/* The lowest number among the faults of a trigger, so that a call() does not change its times. */
static void number_triggers(faults *f)
{
    const uint32_t count = f->config.fault_count;
    f->trigger_numbers = g_new(uint32_t, count + 1u);
    for (uint32_t i = 0; i < count;) {
        uint32_t end = i + 1, lowest = f->numbers[i];
        for (; end < count && f->config.faults[end].shares_trigger; end++) {
            lowest = MIN(lowest, f->numbers[end]);
        }
        for (; i < end; i++) {
            f->trigger_numbers[i] = lowest;
        }
    }
}

static void make_matchers(faults *f)
{
    const faults_config *c = &f->config;
    f->matchers = g_new(matcher, c->fault_count + c->rule_count + 1u);
    for (uint32_t i = 0; i < c->fault_count; i++) {
        matcher_init(&f->matchers[i], &c->faults[i].event);
    }
    for (uint32_t i = 0; i < c->rule_count; i++) {
        g_assert(c->rules[i].event.kind == RECORD_SEND);
        matcher_init(&f->matchers[c->fault_count + i], &c->rules[i].event);
    }
}

static bool has_role_patterns(const faults_config *config)
{
    bool has = false;
    for (uint32_t i = 0; i < config->fault_count; i++) {
        has |= pattern_has_role(&config->faults[i].event);
    }
    for (uint32_t i = 0; i < config->rule_count; i++) {
        has |= pattern_has_role(&config->rules[i].event);
    }
    return has;
}

/* To follow an election costs time for each record, and only roles need it. */
static bool can_name_role(const faults_config *config)
{
    bool can = config->has_functions || has_role_patterns(config);
    for (uint32_t i = 0; i < config->fault_count; i++) {
        const action *a = &config->faults[i].action;
        can |= a->who.kind == TARGET_ROLE || a->whom.kind == TARGET_ROLE || a->chosen_count > 0 ||
               a->kind == ACTION_CALL;
    }
    return can;
}

faults *faults_new(world *w, const faults_config *config)
{
    faults *f = g_new0(faults, 1);
    uint32_t nodes = world_nodes(w);
    f->config = *config;
    f->world = w;
    f->requests = g_array_new(FALSE, FALSE, sizeof(kept_request));
    f->action_lines = g_array_new(FALSE, FALSE, sizeof(action_line));
    f->request_index = g_hash_table_new(NULL, NULL);
    f->groups = g_new(uint16_t, nodes);
    f->posted = g_array_new(FALSE, FALSE, sizeof(posting));
    f->logged_groups = g_ptr_array_new_with_free_func(g_free);
    number_faults(f);
    number_triggers(f);
    make_matchers(f);
    f->elections = can_name_role(config) ? stack_providers(world_config_of(w), DASIM_ELECTION) : 0;
    f->election = world_component(w, DASIM_ELECTION);
    size_t terms_size = (size_t)__builtin_popcount(f->elections) * sizeof(uint64_t);
    for (uint32_t i = 0; i < config->fault_count; i++) {
        f->in_handlers = config->faults[i].in_handlers > 0 ? i + 1 : f->in_handlers;
    }
    f->has_role_patterns = has_role_patterns(config);
    bool watches =
        sort_by_kind(f) || f->has_role_patterns || f->elections != 0 || f->in_handlers > 0;
    driver d = {.self = f,
                .state_bytes = sizeof(fault_state) +
                               (config->fault_count + (size_t)config->rule_count + 1) *
                                   sizeof(fault_progress) +
                               nodes * (sizeof(node_mark) + terms_size),
                .on_start = on_start,
                .on_crash = on_crash,
                .on_indication =
                    world_component(w, DASIM_MEMORY) < STACK_MAX || faults_can_request(f)
                        ? fault_indicated
                        : NULL,
                .on_alarm = on_alarm,
                .is_stale = is_stale,
                .on_post = on_post,
                .on_record = watches ? on_record : NULL,
                .on_send = config->rule_count > 0 ? on_send : NULL,
                .on_wasted = on_wasted};
    f->driver = world_drive(w, &d);
    plan_first(f, w, true); /* before the nodes start, and their clients set alarms */
    return f;
}

void faults_free(faults *f)
{
    if (f) {
        g_array_free(f->posted, TRUE);
        g_ptr_array_free(f->logged_groups, TRUE);
        g_array_free(f->requests, TRUE);
        g_array_free(f->action_lines, TRUE);
        g_hash_table_destroy(f->request_index);
        g_free(f->groups);
        g_free(f->by_kind);
        g_free(f->matchers);
        g_free(f->numbers);
        g_free(f->with_number);
        g_free(f->trigger_numbers);
        g_free(f);
    }
}

/* -------------------------------------------------------------------------------- questions */

static rng_key key_of_periods(const faults *f, uint32_t i)
{
    return rng_key_of(world_config_of(f->world)->seed, PURPOSE_EVERY, f->trigger_numbers[i]);
}

/* The last time until `limit` for which a fault is planned; -1: there is none, or it is not
 * certain. Its random draws are known in advance, unless the world has a chooser. */
static int64_t last_time(const faults *f, uint32_t i, int64_t limit)
{
    const fault *t = &f->config.faults[i];
    if (t->trigger == TRIGGER_WHEN) {
        const fault_progress *p = &fault_state_of(f, f->world)->progress[i];
        const bool is_planned = p->delays > 0 && t->event.times <= REPETITIONS_MAX;
        return is_planned && p->first_due <= limit ? MIN(p->last_due, limit) : -1;
    }
    if (t->at > limit) {
        return -1;
    }
    if (t->trigger == TRIGGER_AT) {
        return t->at;
    }
    int64_t until = MIN(t->until, limit);
    if (t->times > REPETITIONS_MAX) {
        return t->until < INT64_MAX ? until : -1;
    }
    rng_key key = key_of_periods(f, i);
    int64_t at = t->at, last = t->draw_first ? -1 : t->at;
    for (uint64_t n = t->draw_first ? 0 : 1; n < t->times; n++) {
        at = duration_after(at, period_of(t, rng_draw(key, n)));
        if (at > until) {
            break;
        }
        last = at;
    }
    return t->times > 0 && last <= until ? last : -1;
}

/* Bits for the `kinds` of last_of(). ONLY_ACTING leaves out each call() that only watches. */
enum { ALL_KINDS = (1 << 30) - 1, ONLY_ACTING = 1 << 30 };

/* Time of the last planned fault whose action is one of `kinds` (bits), or of its end. The faults
 * that have begun are over at the time `over`, perhaps earlier than planned. */
static int64_t last_of(const faults *f, uint32_t kinds, int64_t over)
{
    int64_t last = -1;
    for (uint32_t i = 0; i < f->config.fault_count; i++) {
        const fault *t = &f->config.faults[i];
        if (!(kinds >> t->action.kind & 1) ||
            ((kinds & ONLY_ACTING) && !action_can_act(f, &t->action))) {
            continue;
        }
        int64_t at = last_time(f, i, INT64_MAX), stop = f->config.stop_before;
        if (stop > 0 && at >= stop && !fault_is_needed(f, &t->action)) {
            at = last_time(f, i, stop - 1);
        }
        if (at >= 0 && action_has_end(&t->action)) {
            const int64_t drawn_end = fault_state_of(f, f->world)->progress[i].last_drawn_end;
            const int64_t end = MAX(duration_after(at, t->action.lasts), drawn_end);
            at = at >= world_now(f->world) || end <= over ? end : at;
        }
        last = MAX(at, last);
    }
    return last;
}

static void note_end(void *last, int64_t at, uint32_t node, uint64_t data)
{
    (void)node;
    *(int64_t *)last = MAX(*(int64_t *)last, alarm_kind_of(data) == ALARM_END ? at : -1);
}

/* Time of the last end, past or pending, of a fault that has happened; -1: none. A delayed repair,
 * such as a recovery after each crash, is an end, too. */
static int64_t last_end(const faults *f)
{
    const fault_state *s = fault_state_of(f, f->world);
    int64_t last = s->last_end;
    world_each_alarm(f->world, f->driver, note_end, &last);
    for (uint32_t i = 0; i < f->config.fault_count && !s->stopped; i++) {
        const fault_progress *p = &s->progress[i];
        const action *a = &f->config.faults[i].action;
        if (p->delays > p->alarms && p->last_due > last && action_only_repairs(a) &&
            fault_is_needed(f, a)) {
            last = p->last_due;
        }
    }
    return last > 0 ? last : -1;
}

/* The last time at which a rule begins or ends; -1: there is none. */
static int64_t last_change_of_rules(const faults *f)
{
    const int64_t stop = f->config.stop_before > 0 ? f->config.stop_before : INT64_MAX;
    int64_t last = 0;
    for (uint32_t i = 0; i < f->config.rule_count; i++) {
        const message_rule *rule = &f->config.rules[i];
        last = rule->since < stop ? MAX(last, MAX(rule->since, rule->until)) : last;
    }
    return last > 0 && !fault_state_of(f, f->world)->stopped ? last : -1;
}

static int64_t last_planned(const faults *f, uint32_t kinds)
{
    const int64_t of_faults = last_of(f, kinds, last_end(f));
    const int64_t of_rules = last_change_of_rules(f);
    return MAX(of_faults, of_rules);
}

int64_t faults_last_planned(const faults *f)
{
    return last_planned(f, ALL_KINDS);
}

static int64_t last_with_ends(const faults *f, uint32_t kinds)
{
    const int64_t over = last_end(f), planned = last_planned(f, kinds);
    return fault_state_of(f, f->world)->stopped ? -1 : MAX(planned, over);
}

int64_t faults_last(const faults *f)
{
    return last_with_ends(f, ALL_KINDS);
}

int64_t faults_last_change(const faults *f)
{
    return last_with_ends(f, ALL_KINDS | ONLY_ACTING);
}

int64_t faults_last_request(const faults *f)
{
    return fault_state_of(f, f->world)->stopped ? -1 : last_of(f, 1u << ACTION_REQUEST, -1);
}

static bool is_endless(const fault *t)
{
    return t->trigger == TRIGGER_WHEN ? t->event.times > REPETITIONS_MAX && fault_has_delay(t) &&
                                            !action_only_repairs(&t->action)
                                      : t->times > REPETITIONS_MAX && t->until == INT64_MAX;
}

int64_t faults_last_beside_endless(const faults *f)
{
    for (uint32_t i = 0; i < f->config.fault_count; i++) {
        if (is_endless(&f->config.faults[i])) {
            return faults_last_planned(f);
        }
    }
    return INT64_MAX;
}

typedef struct next_recovery {
    const faults *of;
    int64_t at; /* -1: none */
} next_recovery;

/* An endless every() has no last time. But its next one counts if it brings back a node. */
static void note_next_recovery(void *context, int64_t at, uint32_t node, uint64_t data)
{
    (void)node;
    next_recovery *next = context;
    const faults *f = next->of;
    if (alarm_kind_of(data) != ALARM_FAULT) {
        return;
    }
    const fault *t = &f->config.faults[fault_of_alarm(f, data)];
    if (t->trigger == TRIGGER_EVERY && is_endless(t) && t->action.kind == ACTION_RECOVER &&
        fault_is_needed(f, &t->action)) {
        next->at = MAX(next->at, at);
    }
}

int64_t faults_last_work(const faults *f)
{
    const fault_state *s = fault_state_of(f, f->world);
    uint32_t nodes = world_nodes(f->world), up = 0;
    while (up < nodes && world_is_up(f->world, up)) {
        up++;
    }
    if (s->stopped || up == nodes) {
        return faults_last_request(f);
    }
    int64_t last = last_of(f, 1u << ACTION_REQUEST | 1u << ACTION_RECOVER | 1u << ACTION_CALL, -1);
    next_recovery next = {f, MAX(last, last_end(f))};
    world_each_alarm(f->world, f->driver, note_next_recovery, &next);
    return next.at;
}

bool fault_comes_nearer(const faults *f, uint32_t i, int64_t recently)
{
    const fault_progress *p = &fault_state_of(f, f->world)->progress[i];
    return p->count < f->matchers[i].event.nth && p->matched_at > recently;
}

int64_t fault_first_time(const faults *f, uint32_t i)
{
    const fault *t = &f->config.faults[i];
    int64_t first = t->at;
    if (t->trigger == TRIGGER_EVERY && t->draw_first) {
        first = duration_after(first, period_of(t, rng_draw(key_of_periods(f, i), 0)));
    }
    return first;
}

static bool begins_after(const faults *f, uint32_t i, int64_t from, int64_t recently)
{
    const fault *t = &f->config.faults[i];
    if (t->trigger == TRIGGER_WHEN) {
        const fault_progress *p = &fault_state_of(f, f->world)->progress[i];
        return fault_comes_nearer(f, i, recently) || (p->delays > p->alarms && p->last_due > from);
    }
    int64_t first = fault_first_time(f, i);
    return t->times > 0 && first > from && first <= t->until;
}

static bool ends_process(const action *a, uint32_t node, const char *name)
{
    return a->kind == ACTION_KILL ? strcmp(a->process, name) == 0
                                  : a->kind == ACTION_CRASH && target_can_be(a->who, node);
}

bool faults_end_process(const faults *f, int64_t from, int64_t recently, uint32_t node,
                        const char *name)
{
    bool ends = false;
    for (uint32_t i = 0; i < f->config.fault_count && !ends; i++) {
        ends = begins_after(f, i, from, recently) &&
               ends_process(&f->config.faults[i].action, node, name);
    }
    return ends;
}

bool faults_begin_between(const faults *f, int64_t from, int64_t until)
{
    bool begins = false;
    for (uint32_t i = 0; i < f->config.fault_count && !begins; i++) {
        const fault *t = &f->config.faults[i];
        begins = t->line > 0 && t->trigger != TRIGGER_WHEN && !action_only_repairs(&t->action) &&
                 action_can_act(f, &t->action) && begins_after(f, i, from, INT64_MAX) &&
                 fault_first_time(f, i) <= until;
    }
    return begins;
}

bool faults_follow(const faults *f, int64_t from, int64_t recently)
{
    /* The network has healed, so that these change nothing; faults_end_process() is about KILL. */
    uint32_t others = 1u << ACTION_PAUSE | 1u << ACTION_SLOW | 1u << ACTION_MEND |
                      1u << ACTION_HEAL | 1u << ACTION_KILL;
    others = fault_can_react(f, NULL) ? 0 : others;
    bool follow = false, all_up = true;
    for (uint32_t i = 0; i < f->config.fault_count && !follow; i++) {
        follow =
            begins_after(f, i, from, recently) && !(others >> f->config.faults[i].action.kind & 1);
    }
    for (uint32_t i = 0; i < f->config.rule_count && !follow; i++) {
        follow = f->config.rules[i].since > from ||
                 fault_comes_nearer(f, f->config.fault_count + i, recently);
    }
    for (uint32_t node = 0; node < world_nodes(f->world) && all_up; node++) {
        all_up = world_is_up(f->world, node);
    }
    return follow || (!all_up && last_end(f) > from);
}

bool faults_can_restart(const faults *f, uint32_t node)
{
    bool can = false;
    for (uint32_t i = 0; i < f->config.fault_count && !can; i++) {
        const fault *t = &f->config.faults[i];
        const action *a = &t->action;
        const bool acts = f->config.on_can_act || (a->kind == ACTION_CALL && action_can_act(f, a));
        can =
            t->trigger == TRIGGER_EVERY && fault_state_of(f, f->world)->progress[i].is_left_out &&
            (acts || (a->kind == ACTION_CRASH && action_has_end(a) && target_can_be(a->who, node)));
    }
    return can;
}

uint64_t faults_awaited(const faults *f)
{
    const fault_state *s = fault_state_of(f, f->world);
    uint64_t counted = 0;
    for (uint32_t i = 0; !s->stopped && i < f->config.fault_count; i++) {
        const fault *t = &f->config.faults[i];
        if (t->trigger == TRIGGER_WHEN) {
            counted += MIN(s->progress[i].count, t->event.nth);
        }
    }
    for (uint32_t i = 0; !s->stopped && i < f->config.rule_count; i++) {
        uint64_t spared = f->config.rules[i].event.nth - 1;
        counted += MIN(s->progress[f->config.fault_count + i].count, spared);
    }
    return counted;
}

uint64_t faults_series_hits(const faults *f)
{
    const fault_progress *p = &fault_state_of(f, f->world)->progress[f->config.fault_count];
    uint64_t hits = 0;
    for (uint32_t i = 0; i < f->config.rule_count; i++) {
        const message_rule *rule = &f->config.rules[i];
        hits += rule->event.times > 1 && !rule_is_permanent(rule) ? p[i].hits : 0;
    }
    return hits;
}

int64_t faults_first(const faults *f)
{
    uint64_t first = fault_state_of(f, f->world)->first;
    return first > 0 ? (int64_t)(first - 1) : -1;
}

void fault_note_prolonging(faults *f, const world *w, prolonged_kind kind, uint32_t node,
                           uint32_t peer)
{
    fault_state_of(f, w)->done++;
    f->last_prolonging = (prolonging){world_now(w), kind, node, peer};
}

static void note_total_loss(void *is_found, outage found)
{
    *(bool *)is_found |= found.kind == OUTAGE_QUALITY;
}

unrecorded_faults faults_unrecorded(const faults *f)
{
    const fault_progress *p = &fault_state_of(f, f->world)->progress[f->config.fault_count];
    bool fail = false;
    world_each_outage(f->world, note_total_loss, &fail);
    for (uint32_t i = 0; i < f->config.rule_count; i++) {
        const message_rule *rule = &f->config.rules[i];
        fail |=
            (rule->what.drop || rule->what.delay > 0) && rule_is_permanent(rule) && p[i].hits > 0;
    }
    return (unrecorded_faults){f->last_prolonging, fail};
}

uint64_t faults_done(const faults *f, const world *w)
{
    return fault_state_of(f, w)->done;
}
