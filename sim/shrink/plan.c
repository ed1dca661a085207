#include "shrink/plan.h"

#include "script/writer.h"
#include "shrink/draft.h"

#include <string.h>

static int by_time(const void *a, const void *b)
{
    const planned *x = a, *y = b;
    return (x->at > y->at) - (x->at < y->at);
}

void plan_sort(GArray *plan)
{
    g_array_sort(plan, by_time); /* stable */
}

bool plan_is_request(const planned *p)
{
    return p->kind == PLANNED_TEXT && (strstr(p->text, "elect(") || strstr(p->text, "request("));
}

bool plan_is_start(const planned *p)
{
    if (p->kind != PLANNED_TEXT) {
        return p->kind == PLANNED_FAULT && p->fault.action.kind == ACTION_RECOVER;
    }
    return (strstr(p->text, "join(") || strstr(p->text, "recover(")) && !strstr(p->text, "crash(");
}

bool plan_is_same_kind(const planned *a, const planned *b)
{
    if (a->kind == PLANNED_RULE && b->kind == PLANNED_RULE) {
        return a->rule.what.drop == b->rule.what.drop;
    }
    const action *x = &a->fault.action, *y = &b->fault.action;
    return a->kind == PLANNED_FAULT && b->kind == PLANNED_FAULT && x->kind == y->kind &&
           x->quality_mask == y->quality_mask;
}

bool plan_make_harmless(GArray *plan, guint index, const char *file)
{
    planned *p = &g_array_index(plan, planned, index);
    if (p->kind != PLANNED_FAULT || p->fault.action.lasts == 0) {
        return false;
    }
    GString *code = g_string_new("at(");
    write_quantity(code, DIMENSION_DURATION, p->fault.at);
    g_string_append(code, ", set_links({ loss = \"0%\" }, { lasts = ");
    write_quantity(code, DIMENSION_DURATION, p->fault.action.lasts);
    g_string_append(code, " })) --[[ only keeps the run going ]]");
    char *text = draft_calls(file, code->str);
    *p = (planned){.kind = PLANNED_TEXT, .at = p->at, .text = g_intern_string(text)};
    g_string_free(code, TRUE);
    g_free(text);
    return true;
}

static void write_planned(GString *out, const planned *p, uint32_t nodes, draft_scope *scope)
{
    const world_config config = {.nodes = nodes};
    if (p->kind == PLANNED_TEXT) {
        g_string_append(out, p->text);
        return;
    }
    GString *code = g_string_new(NULL);
    if (p->kind == PLANNED_FAULT) {
        write_fault(code, &p->fault, &config);
    } else {
        write_rule(code, &p->rule);
    }
    char *text = draft_scope_calls(scope, code->str);
    g_string_append(out, text);
    g_string_free(code, TRUE);
    g_free(text);
}

char *plan_text(const GArray *plan, uint32_t nodes, const char *file)
{
    enum { LINE_MAX_WIDTH = 80 };
    if (plan->len == 0) {
        return NULL;
    }
    GString *text = g_string_new("{ ");
    draft_scope *scope = draft_scope_new(file);
    write_planned(text, &g_array_index(plan, planned, 0), nodes, scope);
    if (plan->len == 1 && text->len < LINE_MAX_WIDTH && !strchr(text->str, '\n')) {
        g_string_append(text, " }");
    } else {
        g_string_assign(text, "{\n");
        for (guint i = 0; i < plan->len; i++) {
            g_string_append(text, "    ");
            write_planned(text, &g_array_index(plan, planned, i), nodes, scope);
            g_string_append(text, ",\n");
        }
        g_string_append(text, "  }");
    }
    draft_scope_free(scope);
    return g_string_free(text, FALSE);
}

/* ---------------------------------------------------------------------------------- other nodes */

enum { ENDS = 2 };

/* The nodes on which the fault acts. */
static void find_ends(planned *p, target *ends[ENDS])
{
    action *a = &p->fault.action;
    bool is_fault = p->kind == PLANNED_FAULT && a->kind != ACTION_PARTITION &&
                    a->kind != ACTION_HEAL && a->kind != ACTION_KILL;
    bool has_link = a->kind == ACTION_CUT || a->kind == ACTION_MEND || a->kind == ACTION_QUALITY;
    bool is_rule = p->kind == PLANNED_RULE;
    ends[0] = is_rule ? &p->rule.event.from : is_fault ? &a->who : NULL;
    ends[1] = is_rule ? &p->rule.event.to : is_fault && has_link ? &a->whom : NULL;
}

static bool acts_on(planned *p, uint32_t node)
{
    target *ends[ENDS];
    bool acts = false;
    find_ends(p, ends);
    for (int end = 0; end < ENDS; end++) {
        acts |= ends[end] && ends[end]->kind == TARGET_NODE && ends[end]->number == node;
    }
    return acts;
}

bool plan_has_node(const GArray *plan, uint32_t node)
{
    bool has = false;
    for (guint i = 0; i < plan->len; i++) {
        has |= acts_on(&g_array_index(plan, planned, i), node);
    }
    return has;
}

bool plan_remove_faults_of(GArray *plan, uint32_t node)
{
    const guint before = plan->len;
    for (guint i = before; i-- > 0;) {
        planned *p = &g_array_index(plan, planned, i);
        char *moved = p->kind == PLANNED_TEXT ? draft_remove_node(p->text, node) : NULL;
        if (p->kind == PLANNED_TEXT ? !moved && !plan_is_request(p) : acts_on(p, node)) {
            g_array_remove_index(plan, i);
        }
        g_free(moved);
    }
    return plan->len < before;
}

static void move_groups(action *a, uint32_t node, uint32_t nodes, GPtrArray *pool)
{
    uint16_t *groups = g_new(uint16_t, nodes);
    for (uint32_t i = 0; i < nodes; i++) {
        if (i != node) {
            groups[i - (i > node)] = a->groups[i];
        }
    }
    a->groups = groups;
    g_ptr_array_add(pool, groups);
}

bool plan_remove_node(GArray *plan, uint32_t node, uint32_t nodes, GPtrArray *pool)
{
    for (guint i = 0; i < plan->len; i++) {
        planned *p = &g_array_index(plan, planned, i);
        target *ends[ENDS];
        if (p->kind == PLANNED_TEXT) {
            char *text = draft_remove_node(p->text, node);
            p->text = text ? g_intern_string(text) : p->text;
            g_free(text);
            if (text == NULL) {
                return false;
            }
        }
        if (p->kind == PLANNED_FAULT && p->fault.action.kind == ACTION_PARTITION) {
            move_groups(&p->fault.action, node, nodes, pool);
        }
        find_ends(p, ends);
        for (int end = 0; end < ENDS; end++) {
            if (ends[end] && ends[end]->kind == TARGET_NODE && ends[end]->number > node) {
                ends[end]->number--;
            }
        }
    }
    return true;
}

/* ---------------------------------------------------------------------------------- other times */

void plan_hurry(GArray *plan, uint64_t part, uint64_t whole)
{
    for (guint i = 0; i < plan->len; i++) {
        planned *p = &g_array_index(plan, planned, i);
        if (p->kind == PLANNED_FAULT) {
            p->fault.at = (int64_t)((uint64_t)p->fault.at / whole * part);
        } else if (p->kind == PLANNED_RULE) {
            p->rule.event.nth = MAX(1, (p->rule.event.nth * part + whole - 1) / whole);
        }
    }
}

bool plan_advance(GArray *plan)
{
    bool advances = false;
    for (guint i = 0; i < plan->len; i++) {
        planned *p = &g_array_index(plan, planned, i);
        if (p->kind == PLANNED_RULE && p->rule.event.nth > 1) {
            p->rule.event.nth--;
            advances = true;
        }
    }
    return advances;
}

int64_t round_to_digits(int64_t value, int digits)
{
    int64_t step = 1, limit = 1;
    for (int i = 0; i < digits; i++) {
        limit *= 10;
    }
    while (value / step >= limit) {
        step *= 10;
    }
    return (value + step / 2) / step * step;
}

bool plan_round(GArray *plan, guint index, int digits)
{
    planned *p = &g_array_index(plan, planned, index);
    int64_t *const times[] = {&p->fault.at, &p->fault.action.lasts, &p->rule.what.delay};
    bool changed = false;
    for (size_t i = 0; i < G_N_ELEMENTS(times) && p->kind != PLANNED_TEXT; i++) {
        int64_t before = *times[i];
        *times[i] = round_to_digits(before, digits);
        changed |= *times[i] != before;
    }
    return changed;
}
