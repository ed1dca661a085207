/* Groups of cells that differ in one parameter, and the best value in each group. */
#include "report/analysis.h"

#include "base/plural.h"
#include "check/property.h"

#include <string.h>

/* Index of `text` in the list; appends it if it is not there. `indexes`: text -> index. */
static guint index_of(GPtrArray *list, GHashTable *indexes, const char *text)
{
    if (!g_hash_table_contains(indexes, text)) {
        g_hash_table_insert(indexes, (char *)(uintptr_t)text, GUINT_TO_POINTER(list->len));
        g_ptr_array_add(list, (char *)(uintptr_t)text);
    }
    return GPOINTER_TO_UINT(g_hash_table_lookup(indexes, text));
}

/* Do the cells differ only in `compared`, and in parameters of the scenario that `fewer` lacks? */
static bool also_stands_for(const analysis *a, const analysis_cell *fewer,
                            const analysis_cell *more, const char *compared)
{
    bool does = fewer->parameters->len < more->parameters->len;
    for (guint i = 0; does && i < a->varied->len; i++) {
        const char *name = a->varied->pdata[i], *value = analysis_value(fewer, name);
        does = !value || g_str_equal(name, compared) ||
               g_strcmp0(value, analysis_value(more, name)) == 0;
    }
    return does;
}

/* A scenario can have a parameter only for some algorithms. The cells of the others then fill the
 * gaps in the group of each of its values, and need no group of their own. `first`: a cell of each
 * group. */
static void share_cells(const analysis *a, analysis_comparison *c, const GPtrArray *first)
{
    const guint width = c->values->len;
    bool *is_shared = g_new0(bool, first->len);
    for (guint from = 0; from < first->len; from++) {
        for (guint to = 0; to < first->len; to++) {
            if (!also_stands_for(a, first->pdata[from], first->pdata[to], c->parameter)) {
                continue;
            }
            bool has_all = true;
            for (guint k = 0; k < width; k++) {
                const guint cell = g_array_index(c->cells, guint, from * width + k);
                guint *slot = &g_array_index(c->cells, guint, to * width + k);
                *slot = *slot == G_MAXUINT ? cell : *slot;
                has_all &= cell == G_MAXUINT || *slot == cell;
            }
            is_shared[from] |= has_all;
        }
    }
    for (guint group = first->len; group-- > 0;) {
        if (is_shared[group]) {
            g_ptr_array_remove_index(c->labels, group);
            g_array_remove_range(c->cells, group * width, width);
        }
    }
    g_free(is_shared);
}

analysis_comparison *analysis_compare(const analysis *a, const char *parameter)
{
    analysis_comparison *c = g_new0(analysis_comparison, 1);
    /* the other parameters -> index of the group */
    GHashTable *groups = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    GHashTable *indexes = g_hash_table_new(g_str_hash, g_str_equal);
    GPtrArray *first = g_ptr_array_new();
    c->parameter = parameter;
    c->values = g_ptr_array_new();
    c->labels = g_ptr_array_new_with_free_func(g_free);
    c->cells = g_array_new(FALSE, FALSE, sizeof(guint));
    for (guint i = 0; i < a->cells->len; i++) {
        const char *value = analysis_value(a->cells->pdata[i], parameter);
        if (value) {
            index_of(c->values, indexes, value);
        }
    }
    for (guint i = 0; i < a->cells->len; i++) {
        const analysis_cell *cell = a->cells->pdata[i];
        const char *value = analysis_value(cell, parameter);
        char *group = analysis_other_parameters(cell, parameter);
        void *found;
        bool is_new = !g_hash_table_lookup_extended(groups, group, NULL, &found);
        guint none = G_MAXUINT, index = is_new ? c->labels->len : GPOINTER_TO_UINT(found);
        if (is_new) {
            g_hash_table_insert(groups, group, GUINT_TO_POINTER(index));
            g_ptr_array_add(first, a->cells->pdata[i]);
            g_ptr_array_add(c->labels, analysis_label(a, cell, parameter));
            for (guint k = 0; k < c->values->len; k++) {
                g_array_append_val(c->cells, none);
            }
        } else {
            g_free(group);
        }
        if (value) {
            g_array_index(c->cells, guint,
                          index * c->values->len + index_of(c->values, indexes, value)) = i;
        }
    }
    for (guint i = 0; c->labels->len > 1 && i < c->labels->len; i++) {
        analysis_name_defaults((char **)&c->labels->pdata[i]);
    }
    if (c->cells->len > a->cells->len) { /* there are gaps */
        share_cells(a, c, first);
    }
    g_ptr_array_free(first, TRUE);
    g_hash_table_destroy(groups);
    g_hash_table_destroy(indexes);
    if (c->values->len < 2) {
        analysis_comparison_free(c);
        return NULL;
    }
    return c;
}

void analysis_comparison_free(analysis_comparison *c)
{
    if (c) {
        g_ptr_array_free(c->values, TRUE);
        g_ptr_array_free(c->labels, TRUE);
        g_array_free(c->cells, TRUE);
        g_free(c);
    }
}

/* Index of the seed in an ascending list, or G_MAXUINT; the search begins at *from. */
static guint find_seed(const GArray *seeds, uint64_t seed, guint *from)
{
    while (*from < seeds->len && g_array_index(seeds, uint64_t, *from) < seed) {
        ++*from;
    }
    bool is_found = *from < seeds->len && g_array_index(seeds, uint64_t, *from) == seed;
    return is_found ? *from : G_MAXUINT;
}

uint64_t analysis_unfinished(const analysis_cell *c, const analysis_metric *m)
{
    const bool is_of_election = g_str_equal(m->kind->name, "time_to_agree_ns") ||
                                g_str_equal(m->kind->name, "leaders_declared");
    return is_of_election                                     ? c->not_agreed
           : g_str_equal(m->kind->name, "time_to_recover_ns") ? c->not_recovered
                                                              : 0;
}

uint64_t analysis_censored(const analysis_cell *c, const analysis_metric *m)
{
    for (time_kind kind = 0; kind < TIME_KINDS; kind++) {
        if (g_str_equal(m->kind->name, censored_metrics[kind])) {
            return c->censored[kind];
        }
    }
    return 0;
}

#define TOTALS "messages_sent", "messages_received", "messages_lost", METRIC_LOSSES, "bytes_sent"
static const char given_up[] = "the cell has given up waits, writes or requests. Values that can "
                               "look better for this\nreason take no part in comparisons.";
static const char undelivered[] =
    "many messages were in flight when the measured time ended. Values that can lack them,\n"
    "or the answers to them, take no part in comparisons. Try a longer run,\n"
    "unless a link or a node is overloaded.";

const analysis_gap analysis_gaps[ANALYSIS_GAPS] = {
    {"waits_given_up", "gave up waits", "given up", given_up, {TOTALS, "waiting_ns"}},
    {"writes_given_up", "gave up writes", "given up", given_up,
     .affected = {TOTALS, "write_ns", "messages_per_write", "messages_per_access",
                  "accesses_per_second"}},
    /* answers_per_second and messages_per_answer leave these three kinds of answers out. */
    {"requests_given_up", "gave up requests", "given up", given_up,
     .affected = {TOTALS, "response_ns"}},
    {"requests_failed", "had failed requests", "failed requests",
     "the cell has requests whose answer is NAME_FAILED. Values that can look better for this\n"
     "reason take no part in comparisons.",
     .affected = {TOTALS, "response_ns"}},
    {"requests_aborted", "aborted requests", "aborted",
     "the cell has aborted requests. Values that can look better for this reason take no part in\n"
     "comparisons; answers_per_second and messages_per_answer leave these answers out.",
     .affected = {TOTALS, "response_ns"}},
    {"long_early_waits", "left out long waits from the warm-up", "long waits",
     "waits that began before `warm_up` fill a large part of the measured time. The times of\n"
     "requests, and those to agree and to recover, leave them out, and take no part in "
     "comparisons.",
     .affected = {"waiting_ns", "read_ns", "write_ns", "response_ns", "synchronisation_delay_ns",
                  "time_to_agree_ns", "time_to_recover_ns"}},
    {"entries_lost", "lost entries", "loses entries",
     "the lock has taken the resource from holders, for example when a lease expired.\n"
     "Waiting and holding times can look better for this reason, and take no part in comparisons.",
     .affected = {"waiting_ns", "holding_ns"}},
    {MISSING_DELAYS_REMARK, "ended with many messages in flight", "undelivered", undelivered,
     .affected = {"message_delay_ns", "messages_received"}},
    {MISSING_COSTS_REMARK, "ended before all messages of their requests had arrived", "undelivered",
     undelivered,
     .affected = {"message_delay_ns", "messages_received", "messages_sent", "bytes_sent",
                  "messages_per_entry", "messages_per_access", "messages_per_read",
                  "messages_per_write", "messages_per_answer"}},
    {LATER_MESSAGES_REMARK, "sent further messages after the measured time", "cut short",
     "the nodes have sent further messages after the measured time, and then fell silent. The\n"
     "costs lack these, and take no part in comparisons. "
     "Try a longer `duration`, or more requests.",
     .affected = {TOTALS, "messages_per_answer"}},
    /* Only figures name these two. Tables of remarks have them, too. */
    {CUT_MEASURE_REMARK, "can have another value of measure() if they go on", ""},
    {SHORTENED_FAULT_REMARK, "had a fault that ended earlier than the scenario says", ""},
};

const char *analysis_excluded(const analysis_cell *c, const analysis_metric *m)
{
    bool counts_requests = m && g_str_equal(m->kind->name, "unanswered");
    bool hides_requests = c->unanswered > 0 && !counts_requests;
    bool hides_waits = c->undecided > 0 && !counts_requests;
    bool hides_times = m && analysis_unfinished(c, m) > 0;
    bool cuts_times = m && analysis_censored(c, m) > 0;
    const char *gap = NULL;
    for (size_t i = 0; m && gap == NULL && i < ANALYSIS_GAPS; i++) {
        bool affects = c->gaps[i] > 0 && g_strv_contains(analysis_gaps[i].affected, m->kind->name);
        gap = affects ? analysis_gaps[i].mark : NULL;
    }
    return c->stalled > 0      ? "stalled"
           : c->unexpected > 0 ? "unexpected"
           : c->failed > 0     ? "failed"
           : c->limited > 0    ? "incomplete"
           : hides_requests    ? "unanswered"
           : hides_times       ? "unfinished"
           : cuts_times        ? "censored"
           : hides_waits       ? "undecided"
                               : gap;
}

bool analysis_takes_part(const analysis *a, const analysis_metric *m, guint cell)
{
    return cell != G_MAXUINT && analysis_has_values(&m->cells[cell]) &&
           !analysis_excluded(a->cells->pdata[cell], m);
}

/* A property that reads the state of the nodes, such as single_token, is about the method of an
 * algorithm. Its clients lose nothing if another algorithm has no such state. */
static bool is_about_method(const char *name)
{
    const property *p = property_find(name);
    return p && p->reads_state;
}

GPtrArray *analysis_unchecked(const analysis *a, const analysis_metric *m, const guint *cells,
                              guint count, guint cell)
{
    const analysis_cell *own = a->cells->pdata[cell];
    GPtrArray *names = g_ptr_array_new();
    for (guint i = 0; i < count; i++) {
        const analysis_cell *other =
            analysis_takes_part(a, m, cells[i]) ? a->cells->pdata[cells[i]] : NULL;
        for (guint k = 0; other && k < other->checked->len; k++) {
            char *name = other->checked->pdata[k];
            if (!analysis_has_name(own->checked, name) &&
                !analysis_has_name(other->violated, name) && !analysis_has_name(names, name) &&
                !is_about_method(name)) {
                g_ptr_array_add(names, name);
            }
        }
    }
    return names;
}

static bool have_same_chaos(const analysis_cell *first, const analysis_cell *second)
{
    bool have = first->chaos_kinds->len == second->chaos_kinds->len;
    for (guint i = 0; have && i < first->chaos_kinds->len; i++) {
        have = analysis_has_name(second->chaos_kinds, first->chaos_kinds->pdata[i]);
    }
    return have;
}

static gint compare_faults(const void *left, const void *right)
{
    const missed_count *a = left, *b = right;
    return a->line != b->line ? (a->line < b->line ? -1 : 1)
                              : (a->nth > b->nth) - (a->nth < b->nth);
}

static uint64_t all_missed(const analysis_cell *cell)
{
    uint64_t count = 0;
    for (guint i = 0; i < cell->missed_faults->len; i++) {
        count += g_array_index(cell->missed_faults, missed_count, i).runs;
    }
    return count;
}

/* The largest number of runs in which `own` has missed a fault that `other` has had more often.
 * Cells can have their faults in different lines, so `own` must also miss more of them in all. */
static uint64_t missed_more_often(const analysis_cell *own, const analysis_cell *other)
{
    if (all_missed(own) * other->seeds->len <= all_missed(other) * own->seeds->len) {
        return 0;
    }
    uint64_t most = 0;
    for (guint i = 0, k = 0; i < own->missed_faults->len; i++) {
        const missed_count *here = &g_array_index(own->missed_faults, missed_count, i);
        const uint64_t there = g_array_binary_search(other->missed_faults, here, compare_faults, &k)
                                   ? g_array_index(other->missed_faults, missed_count, k).runs
                                   : 0;
        if (here->runs * other->seeds->len > there * own->seeds->len) {
            most = MAX(most, here->runs);
        }
    }
    return most;
}

/* With few runs, a cell that has fewer than another one can lack a kind by chance. */
static bool can_compare_chaos(const analysis_cell *first, const analysis_cell *second)
{
    enum { RUNS_MIN = 20 };
    return first->seeds->len == second->seeds->len ||
           MIN(first->seeds->len, second->seeds->len) >= RUNS_MIN;
}

char *analysis_other_faults(const analysis *a, const analysis_metric *m, const guint *cells,
                            guint count, guint cell)
{
    if (!analysis_takes_part(a, m, cell)) {
        return NULL;
    }
    const analysis_cell *own = a->cells->pdata[cell];
    uint64_t missed = 0;
    for (guint i = 0; i < count; i++) {
        const analysis_cell *other = cells[i] != G_MAXUINT ? a->cells->pdata[cells[i]] : own;
        const bool differs = own->missed_faults->len > 0 || !have_same_chaos(own, other);
        if (!differs || !analysis_takes_part(a, m, cells[i])) {
            continue;
        }
        missed = MAX(missed, missed_more_often(own, other));
        /* A user who compares values of --chaos knows that the faults differ. */
        if (can_compare_chaos(own, other) && !have_same_chaos(own, other) &&
            g_str_equal(analysis_value(own, ANALYSIS_CHAOS),
                        analysis_value(other, ANALYSIS_CHAOS))) {
            return g_strdup_printf("with %u kind%s of faults", own->chaos_kinds->len,
                                   plural_s(own->chaos_kinds->len));
        }
    }
    return missed == 0 ? NULL
                       : g_strdup_printf("missed a fault in %" G_GUINT64_FORMAT " run%s", missed,
                                         plural_s(missed));
}

/* A sweep checks each liveness property that applies, unless it is generic: see verdicts_needed()
 * and is_asked(). */
bool analysis_was_tried(const analysis_cell *cell, const char *name)
{
    const property *p = property_find(name);
    return analysis_has_name(cell->reported, name) || (p && p->liveness && p->operations == NULL);
}

/* The runs of each cell of a group, for the seeds with which all these cells have a value. `cells`:
 * the indexes of `count` cells; those that take no part are ignored. */
static void pair_runs(const analysis *a, const analysis_metric *m, const guint *cells, guint count,
                      contender *out)
{
    const GArray **seeds = g_new0(const GArray *, count), *first = NULL;
    GArray **runs = g_new0(GArray *, count);
    guint *from = g_new0(guint, count);
    observation *found = g_new0(observation, count);
    for (guint i = 0; i < count; i++) {
        runs[i] = g_array_new(FALSE, FALSE, sizeof(observation));
        if (analysis_takes_part(a, m, cells[i])) {
            seeds[i] = ((const analysis_cell *)a->cells->pdata[cells[i]])->seeds;
        }
        first = first ? first : seeds[i];
    }
    for (guint k = 0; first && k < first->len; k++) {
        uint64_t seed = g_array_index(first, uint64_t, k);
        bool all_have_it = true;
        for (guint i = 0; i < count; i++) {
            guint run = seeds[i] ? find_seed(seeds[i], seed, &from[i]) : G_MAXUINT;
            found[i] = run == G_MAXUINT ? (observation){0, 0}
                                        : g_array_index(m->cells[cells[i]].runs, observation, run);
            all_have_it &= seeds[i] == NULL || observation_exists(found[i]);
        }
        for (guint i = 0; all_have_it && i < count; i++) {
            if (seeds[i]) {
                g_array_append_val(runs[i], found[i]);
            }
        }
    }
    for (guint i = 0; i < count; i++) {
        out[i].count = runs[i]->len;
        out[i].runs = (observation *)(void *)g_array_free(runs[i], FALSE);
    }
    g_free(found);
    g_free(from);
    g_free(runs);
    g_free(seeds);
}

effect *analysis_effects(const analysis *a, const analysis_comparison *c, const analysis_metric *m,
                         bool *is_first)
{
    guint groups = c->labels->len, values = c->values->len;
    contender *all = g_new0(contender, groups * values);
    effect *effects = g_new0(effect, groups);
    for (guint group = 0; group < groups; group++) {
        pair_runs(a, m, &g_array_index(c->cells, guint, group * values), values,
                  all + group * values);
    }
    effect_table(all, groups, values, m->kind->less_is_better, effects);
    for (guint i = 0; i < groups * values; i++) {
        is_first[i] = effect_is_first(&effects[i / values], all + i / values * values, i % values);
    }
    for (guint i = 0; i < groups * values; i++) {
        g_free((observation *)(uintptr_t)all[i].runs);
    }
    g_free(all);
    return effects;
}
