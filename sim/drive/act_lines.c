/* Actions that functions of the scenario give to act(). Their effects are counted by line. */
#include "drive/fault_internal.h"

static uint32_t planned_count(const faults *f)
{
    return f->config.fault_count + f->config.rule_count;
}

uint32_t fault_index_of(const faults *f, const world *w, const fault_progress *p)
{
    uint32_t index = (uint32_t)(p - fault_state_of(f, w)->progress);
    return index < planned_count(f) ? index : index + f->acting;
}

fault_progress *fault_progress_at(const faults *f, const world *w, uint32_t index)
{
    if (index < planned_count(f)) {
        return &fault_state_of(f, w)->progress[index];
    }
    return &g_array_index(f->action_lines, action_line, index - planned_count(f)).progress;
}

int fault_line_at(const faults *f, uint32_t index)
{
    if (index < planned_count(f)) {
        return f->config.faults[index].line;
    }
    return g_array_index(f->action_lines, action_line, index - planned_count(f)).fault.line;
}

/* Adds the line if it is new. */
static uint32_t find_line(GArray *lines, const action *a)
{
    for (guint i = 0; i < lines->len; i++) {
        const fault *known = &g_array_index(lines, action_line, i).fault;
        if (known->line == a->line && known->action.kind == a->kind) {
            return i;
        }
    }
    action_line added = {.fault = {.action = *a, .line = a->line}};
    g_array_append_val(lines, added);
    return lines->len - 1;
}

void faults_act(faults *f, world *w, const action *a)
{
    fault_state *state = fault_state_of(f, w);
    uint32_t index = f->acting = find_line(f->action_lines, a);
    if (state->stopped) {
        fault_note_late_action(f, a);
        return;
    }
    fault_progress *now = &state->progress[planned_count(f)];
    *now = (fault_progress){.draws = now->draws, .lasts_draws = now->lasts_draws};
    fault_act(f, w, a, &no_occasion, now, UINT64_MAX);
    action_line *line = &g_array_index(f->action_lines, action_line, index);
    fault_progress *all = &line->progress;
    all->count++;
    all->changed_at = now->changed_at;
    all->requests += now->requests;
    all->has_missed_loss |= now->has_missed_loss;
    line->slowness_max = MAX(line->slowness_max, action_slowness(a));
    fault_note_end(all, now->end);
    if (now->effect > all->effect || now->end.at > 0) {
        line->fault.action = *a; /* it must be the action that has planned `end` */
    }
    if (now->effect > all->effect) {
        all->effect = now->effect;
        all->member = now->member;
        all->from = now->from;
        all->to = now->to;
    }
}

act_count faults_acts(const faults *f)
{
    act_count count = {0};
    for (guint i = 0; i < f->action_lines->len; i++) {
        const action_line *line = &g_array_index(f->action_lines, action_line, i);
        action_kind kind = line->fault.action.kind;
        if (line->progress.effect == EFFECT_DONE && kind != ACTION_CALL) {
            count.requests += kind == ACTION_REQUEST;
            count.faults += kind != ACTION_REQUEST;
        }
    }
    return count;
}
