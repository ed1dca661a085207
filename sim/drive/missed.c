/* Which faults and message rules of the scenario did not happen? Without them, a verdict says less
 * than its reader thinks. */
#include "drive/fault_internal.h"

#include "drive/chaos.h"

#include "base/map.h"

static bool rule_is_missed(const message_rule *rule, const fault_progress *p, bool has_begun,
                           missed_fault *out)
{
    *out = (missed_fault){.line = rule->line,
                          .event = has_begun ? &rule->event : NULL,
                          .seen = p->count,
                          .at = rule->since,
                          .has_seen_short = p->has_seen_short,
                          .rule = rule};
    if (p->hits > 0 && p->unchanged == p->hits) {
        out->effect = EFFECT_UNCHANGED;
        out->seen = p->hits;
        return true;
    }
    if (p->hits + p->spared > 0) {
        out->effect = p->hits > 0 ? EFFECT_WASTED : EFFECT_SPARED;
        out->seen = p->hits > 0 ? p->wasted : p->spared;
    }
    return p->wasted >= p->hits;
}

static bool needs_disk(const action *a)
{
    return a->kind == ACTION_DISK ||
           (a->kind == ACTION_CRASH &&
            (a->lose_stable == STABLE_UNSYNCED_LOST || a->lose_stable == STABLE_TORN));
}

/* A sync during another fault of this disk counts, too. `is_of_act`: the action stands for all
 * that a line has given to act(), which can have different nodes. */
static bool has_idle_disk(const world *w, const action *a, bool is_of_act)
{
    const uint32_t node = a->who.kind == TARGET_NODE && !is_of_act ? a->who.number : NOBODY;
    return a->kind == ACTION_DISK && disk_has_fault(&a->disk) &&
           !world_has_synced_in_fault(w, node);
}

static bool fault_is_missed(const world *w, const fault *f, const fault_progress *p, bool is_of_act,
                            missed_fault *out)
{
    bool waits = f->trigger == TRIGGER_WHEN;
    *out = (missed_fault){.line = f->line,
                          .effect = (fault_effect)p->effect,
                          .event = waits ? &f->event : NULL,
                          .seen = p->count,
                          .requests = p->requests,
                          .made = p->made,
                          .from = p->from,
                          .to = p->to,
                          .at = f->at,
                          .early_repair = p->early_repair,
                          .action = &f->action};
    if (f->action.chosen_count > 0) {
        out->target = &f->action.chosen[p->member].who;
    } else if (f->action.kind != ACTION_KILL) {
        out->target = p->effect == EFFECT_NO_TARGET ? &f->action.who
                      : p->effect == EFFECT_NO_PEER ? &f->action.whom
                                                    : NULL;
    }
    if (p->effect == EFFECT_DONE && needs_disk(&f->action) && !world_has_synced(w)) {
        out->effect = EFFECT_NO_SYNC;
        return true;
    }
    if (p->effect == EFFECT_DONE && has_idle_disk(w, &f->action, is_of_act)) {
        out->effect = EFFECT_IDLE_DISK;
        return true;
    }
    if (p->effect == EFFECT_DONE) { /* a single request to all nodes means those that are up */
        return p->has_missed_loss || (p->count > 1 && p->made < p->requests);
    }
    if (p->delays > 0 && p->alarms == 0) {
        out->event = NULL;
        out->at = p->first_due;
        return true;
    }
    const bool has_not_acted = waits && p->count >= f->event.nth && p->effect == EFFECT_NONE;
    out->is_triggered_by_stop = has_not_acted && p->is_left_out;
    out->is_after_failure = has_not_acted && p->delays == 0 && world_failure(w) != NULL;
    return p->effect != EFFECT_NONE || p->count < (waits ? f->event.nth : 1) ||
           out->is_triggered_by_stop || out->is_after_failure;
}

/* `i` counts the faults, then the rules, and then the lines with actions of functions. */
static bool is_missed(const faults *f, const world *w, uint32_t i, missed_fault *out)
{
    const faults_config *c = &f->config;
    uint32_t planned = c->fault_count + c->rule_count;
    if (i >= planned) {
        const action_line *line = &g_array_index(f->action_lines, action_line, i - planned);
        return fault_is_missed(w, &line->fault, &line->progress, true, out);
    }
    const fault_progress *p = &fault_state_of(f, w)->progress[i];
    if (i >= c->fault_count) {
        const message_rule *rule = &c->rules[i - c->fault_count];
        const bool has_begun = rule_has_begun(rule, fault_state_of(f, w), world_now(w));
        return rule_is_missed(rule, p, has_begun, out);
    }
    const fault *t = &c->faults[i];
    bool is = fault_is_missed(w, t, p, false, out);
    out->has_no_time = is && t->draw_first && fault_first_time(f, i) > t->until;
    if (is && t->draw_first && out->at == t->at) {
        out->at = fault_first_time(f, i);
    }
    return is;
}

/* Counts one more fault in this line, and returns how many it has now. */
static uint32_t count_fault(map *counts, int line)
{
    return (uint32_t)++*(int64_t *)map_at(counts, (uint64_t)line);
}

uint32_t *faults_numbers_in_lines(const faults *f)
{
    const faults_config *c = &f->config;
    uint32_t planned = c->fault_count + c->rule_count;
    uint32_t *numbers = g_new(uint32_t, planned + f->action_lines->len);
    map *counts = map_new();
    for (uint32_t i = 0, k = 0; i + k < planned;) { /* merges the faults and the rules */
        if (k < c->rule_count && MIN(c->rules[k].faults_before, c->fault_count) <= i) {
            numbers[c->fault_count + k] = count_fault(counts, c->rules[k].line);
            k++;
        } else {
            numbers[i] = count_fault(counts, c->faults[i].line);
            i++;
        }
    }
    for (guint i = 0; i < f->action_lines->len; i++) {
        int line = g_array_index(f->action_lines, action_line, i).fault.line;
        numbers[planned + i] = count_fault(counts, line);
    }
    map_free(counts);
    return numbers;
}

bool faults_missed(const faults *f, const world *w, uint32_t *next, missed_fault *out)
{
    uint32_t count = f->config.fault_count + f->config.rule_count + f->action_lines->len;
    bool found = false;
    for (; !found && *next < count; ++*next) {
        found = is_missed(f, w, *next, out) && out->line > 0; /* not one that dasim has drawn */
    }
    return found;
}

/* `i` is as for is_missed(). */
static bool is_done(const faults *f, const world *w, uint32_t i, int *line)
{
    missed_fault state;
    const bool missed = is_missed(f, w, i, &state);
    *line = state.line;
    return state.action == NULL
               ? !missed
               : state.effect == EFFECT_DONE ||
                     (state.effect == EFFECT_NO_SYNC && state.action->kind != ACTION_DISK);
}

bool faults_any_drawn_done(const faults *f, const world *w)
{
    bool found = false;
    for (uint32_t i = 0; !found && i < f->config.fault_count; i++) {
        int line;
        found = is_done(f, w, i, &line) && line == 0;
    }
    return found;
}

/* chaos.c keeps what the scenario sets at time 0 as a lower bound. */
static bool replaces(const fault *own, const fault *drawn, link_key_id key)
{
    const bool is_milder =
        key == LINK_LATENCY || chaos_probability_in(&own->action.quality, key) <
                                   chaos_probability_in(&drawn->action.quality, key);
    const bool is_in_time =
        own->trigger != TRIGGER_AT || drawn->action.lasts == 0 || own->at < drawn->action.lasts;
    return own->action.kind == ACTION_QUALITY && own->action.lasts == 0 && is_in_time &&
           is_milder && (own->action.quality_mask & LINK_BIT(key)) != 0;
}

int faults_line_replacing_drawn(const faults *f, const world *w, link_key_id *key)
{
    for (uint32_t i = 0; i < f->config.fault_count; i++) {
        const fault *drawn = &f->config.faults[i];
        if (drawn->line != 0 || drawn->action.kind != ACTION_QUALITY) {
            continue;
        }
        *key = (link_key_id)__builtin_ctz(drawn->action.quality_mask);
        for (uint32_t k = 0; k < fault_progress_count(f); k++) {
            const fault *own = fault_at(f, k);
            const bool is_at_start =
                k < f->config.fault_count && own->trigger == TRIGGER_AT && own->at == 0;
            if (own && own->line > 0 && !is_at_start && replaces(own, drawn, *key) &&
                fault_progress_at(f, w, k)->effect == EFFECT_DONE) {
                return own->line;
            }
        }
    }
    return 0;
}

GArray *faults_lines_done(const faults *f, const world *w, const GArray *except)
{
    const uint32_t count = fault_progress_count(f);
    GArray *lines = g_array_new(FALSE, FALSE, sizeof(int));
    map *counts = map_new();
    for (guint i = 0; except && i < except->len; i++) {
        count_fault(counts, g_array_index(except, int, i));
    }
    for (uint32_t i = 0; i < count; i++) {
        int line;
        if (is_done(f, w, i, &line) && line > 0 && count_fault(counts, line) == 1) {
            g_array_append_val(lines, line);
        }
    }
    map_free(counts);
    return lines;
}
