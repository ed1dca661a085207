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

/* Returns false if a repair or another fault has replaced the end. */
static bool is_valid(const faults *f, planned_end end)
{
    return end.at > 0 && fault_end_time(f, end.at, end.data) == end.at;
}

static uint32_t progress_count(const faults *f)
{
    return f->config.fault_count + f->config.rule_count + f->action_lines->len;
}

void fault_forget_replaced_ends(faults *f)
{
    for (uint32_t i = 0; i < progress_count(f); i++) {
        fault_progress *p = fault_progress_at(f, f->world, i);
        p->end.at = is_valid(f, p->end) ? p->end.at : 0;
    }
}

/* `i` is as for fault_progress_at(). NULL: it is a message rule. */
static const fault *fault_at(const faults *f, uint32_t i)
{
    const uint32_t planned = f->config.fault_count + f->config.rule_count;
    if (i >= planned) {
        return &g_array_index(f->action_lines, action_line, i - planned).fault;
    }
    return i < f->config.fault_count ? &f->config.faults[i] : NULL;
}

static bool is_shortened(const faults *f, uint32_t i, int64_t at, shortened_fault *out)
{
    const fault *t = fault_at(f, i);
    const fault_progress *p = fault_progress_at(f, f->world, i);
    if (t == NULL || t->line == 0 || p->effect != EFFECT_DONE) {
        return false;
    }
    if (p->early_repair > at) {
        *out = (shortened_fault){.line = t->line, .is_repair = true, .planned = p->early_repair};
        return true;
    }
    *out = (shortened_fault){.line = t->line};
    return p->first_end > at && p->end.at > at &&
           (fault_state_of(f, f->world)->stopped || is_valid(f, p->end));
}

GArray *faults_shortened(const faults *f, int64_t at)
{
    GArray *all = g_array_new(FALSE, FALSE, sizeof(shortened_fault));
    map *lines = map_new();
    for (uint32_t i = 0; i < progress_count(f); i++) {
        shortened_fault found;
        if (is_shortened(f, i, at, &found) && map_find(lines, (uint64_t)found.line) == NULL) {
            map_at(lines, (uint64_t)found.line);
            g_array_append_val(all, found);
        }
    }
    map_free(lines);
    return all;
}
