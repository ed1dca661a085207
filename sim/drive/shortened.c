#include "drive/shortened.h"

#include "drive/fault_internal.h"

#include "base/map.h"

void fault_note_end(fault_progress *p, planned_end end)
{
    if (end.at > 0) {
        p->end = end;
        p->first_end = p->first_end > 0 ? p->first_end : end.at;
    }
}

uint32_t fault_progress_count(const faults *f)
{
    return f->config.fault_count + f->config.rule_count + f->action_lines->len;
}

const fault *fault_at(const faults *f, uint32_t i)
{
    const uint32_t planned = f->config.fault_count + f->config.rule_count;
    if (i >= planned) {
        return &g_array_index(f->action_lines, action_line, i - planned).fault;
    }
    return i < f->config.fault_count ? &f->config.faults[i] : NULL;
}

static bool awaits_end(const faults *f, uint32_t i)
{
    const planned_end end = fault_progress_at(f, f->world, i)->end;
    return end.at > 0 && fault_awaits_end(f, &fault_at(f, i)->action, end);
}

void fault_forget_replaced_ends(faults *f)
{
    for (uint32_t i = 0; i < fault_progress_count(f); i++) {
        if (!awaits_end(f, i)) {
            fault_progress_at(f, f->world, i)->end.at = 0;
        }
    }
}

static bool is_shortened(const faults *f, uint32_t i, int64_t at, shortened_fault *out)
{
    const fault *t = fault_at(f, i);
    const fault_progress *p = fault_progress_at(f, f->world, i);
    if (t == NULL) {
        const message_rule *rule = &f->config.rules[i - f->config.fault_count];
        *out = (shortened_fault){.line = rule->line, .is_rule = true};
        return rule->until > at && p->hits > 0 && p->hits + p->spared < rule->event.times;
    }
    if (t->line == 0 || p->effect != EFFECT_DONE) {
        return false;
    }
    if (p->early_repair > at) {
        *out = (shortened_fault){.line = t->line, .is_repair = true, .planned = p->early_repair};
        return true;
    }
    *out = (shortened_fault){.line = t->line};
    return p->first_end > at && p->end.at > at &&
           (fault_state_of(f, f->world)->stopped || awaits_end(f, i));
}

static void collect_rule(void *rules, const link_rule *rule)
{
    g_array_append_vals(rules, rule, 1);
}

GArray *fault_link_rules(const faults *f)
{
    GArray *rules = g_array_new(FALSE, FALSE, sizeof(link_rule));
    world_each_link_rule(f->world, collect_rule, rules);
    return rules;
}

/* Were nodes or links better with this action than they are now, after its end? */
static bool has_helped(const faults *f, const action *a, const GArray *rules)
{
    if (a->kind == ACTION_SLOW && a->amount > 0) {
        const distribution time = {.kind = DISTRIBUTION_FIXED,
                                   .a = a->amount,
                                   .min = 0,
                                   .max = INT64_MAX};
        return distribution_can_exceed(&world_config_of(f->world)->service_time, &time);
    }
    bool has = false;
    for (guint i = 0; a->kind == ACTION_QUALITY && i < rules->len && !has; i++) {
        const link_rule *before = &g_array_index(rules, link_rule, i);
        const link_quality *now = world_quality(f->world, before->from, before->to);
        has = (link_worse_keys(&before->quality, now) & a->quality_mask) != 0;
    }
    return has;
}

void fault_note_shortened_help(faults *f, const GArray *rules)
{
    const int64_t now = world_now(f->world);
    for (uint32_t i = 0; i < fault_progress_count(f) && f->late_repair.line == 0; i++) {
        if (fault_progress_at(f, f->world, i)->end.at > now &&
            has_helped(f, &fault_at(f, i)->action, rules)) {
            const fault *t = fault_at(f, i);
            fault_keep_late(f, &t->action, (late_action){t->line, now, .is_shortened = true});
        }
    }
}

GArray *faults_shortened(const faults *f, int64_t at)
{
    GArray *all = g_array_new(FALSE, FALSE, sizeof(shortened_fault));
    map *lines = map_new();
    for (uint32_t i = 0; i < fault_progress_count(f); i++) {
        shortened_fault found;
        if (!is_shortened(f, i, at, &found)) {
            continue;
        }
        uint64_t *place = map_at(lines, (uint64_t)found.line); /* in `all`, + 1 */
        if (*place == 0) {
            g_array_append_val(all, found);
            *place = all->len;
        }
        shortened_fault *known = &g_array_index(all, shortened_fault, *place - 1);
        if (known->is_repair && found.planned > known->planned) {
            *known = found;
        }
    }
    map_free(lines);
    return all;
}
