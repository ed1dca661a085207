/* The order of the summary: scenario, a failure, verdicts, results, metrics, digest. */
#include "run/summary.h"

#include "run/missed_faults.h"
#include "run/session.h"
#include "run/summary_internal.h"

#include "base/plural.h"
#include "drive/shortened.h"
#include "observe/censored_times.h"
#include "observe/measured_work.h"
#include "observe/metric_table.h"
#include "check/operations.h"
#include "drive/chaos.h"
#include "observe/names.h"
#include "observe/stack_name.h"
#include "script/external.h"
#include "script/objects.h"
#include "text/digits.h"
#include "text/escape.h"

#include <inttypes.h>
#include <string.h>

#define TOO_LATE "only after the workload, too late for the properties of dasim"

enum { NOTES_MAX = 20, NOTE_TIME_WIDTH = 10, NOTE_INDENT = 18, MISSED_MAX = 5, FAILED_MAX = 5 };

/* ------------------------------------------------------------------------------------ scenario */

void summary_append_byzantine(const world_config *config, GString *text)
{
    const uint32_t count = config->byzantine.count;
    for (uint32_t i = 0; i < count; i++) {
        const char *first = count > 1 ? "\n  Byzantine nodes " : "\n  Byzantine node ";
        g_string_append_printf(text, "%s%" PRIu32, i == 0 ? first : ", ", config->byzantine.ids[i]);
    }
    if (count > 0) {
        g_string_append(text, ": left out by the properties of decisions and broadcasts, and "
                              "nodes_agree,\n  but not by the metrics");
    }
}

static void put_scenario(page *p, const scenario *s, const run_result *r)
{
    put(p, BOLD, s->file);
    g_string_append_c(p->text, '\n');
    if (s->question[0]) {
        g_string_append(p->text, "  ");
        put(p, PLAIN, s->question);
        g_string_append_c(p->text, '\n');
    }
    g_string_append(p->text, "\n  ");
    stack_append_name(r->world, true, p->text);
    g_string_append_printf(p->text, ", %" PRIu32 " node%s, seed %" PRIu64, s->world.nodes,
                           plural_s(s->world.nodes), r->seed);
    summary_append_byzantine(&s->world, p->text);
    for (uint32_t i = 0; i < s->world.stack_size; i++) {
        if (s->stack[i].has_name_of_module) {
            g_string_append_printf(p->text,
                                   "\n  %s is written in the scenario; it is not the module %s",
                                   s->stack[i].algorithm->name,
                                   s->stack[i].algorithm->name + strlen(OWN_PREFIX));
        }
    }
    for (guint i = 0; i < s->params->len; i++) {
        const scenario_param *param = &g_array_index(s->params, scenario_param, i);
        g_string_append_printf(p->text, "%s%s = ", i == 0 ? "\n  with " : ", ", param->name);
        put(p, PLAIN, param->value);
    }
    if (r->chaos) {
        char *words = chaos_words(r->chaos, r->seed, s->duration);
        g_string_append(p->text, "\n  chaos: ");
        put_wrapped(p, words, 4);
        g_free(words);
    }
    g_string_append(p->text, "\n\n");
}

/* ------------------------------------------------------------------------------------ verdicts */

static void put_verdict(page *p, const run_verdict *v, size_t width)
{
    verdict found = v->finding.verdict;
    style how = !v->as_expected             ? (found == VERDICT_INCONCLUSIVE ? YELLOW : RED)
                : v->expected == EXPECT_ANY ? PLAIN
                                            : GREEN;
    gsize line = p->text->len;
    g_string_append(p->text, "  ");
    mark_label(p, line, scenario_owns(v->property));
    put_padded(p, PLAIN, v->property->name, width);
    put_padded(p, how, verdict_name(found), 14);
    put(p, v->as_expected ? DIM : how, expectation_words(found, v->expected));
    g_string_append_c(p->text, '\n');
    if (v->finding.reason) {
        char *words = v->finding.record > 0 ? g_strdup_printf("record %" PRIu64 ": %s",
                                                              v->finding.record, v->finding.reason)
                                            : g_strdup(v->finding.reason);
        gsize from = p->text->len;
        g_string_append(p->text, "      ");
        put_wrapped(p, words, 6);
        mark_false_verdicts(p->text, from);
        g_string_append_c(p->text, '\n');
        g_free(words);
    }
}

static bool is_in_expect(const scenario *s, const property *p)
{
    bool is_named = false;
    for (guint i = 0; i < s->expectations->len; i++) {
        is_named |= g_str_equal(g_array_index(s->expectations, expectation, i).property, p->name);
    }
    return is_named;
}

/* A violation, but the scenario expects nothing: then the exit status is 0, which surprises. It
 * does not surprise an author who has written "any". */
static bool expects_nothing(const scenario *s, const GArray *verdicts)
{
    bool is_violated = false, expects = false;
    for (guint i = 0; i < verdicts->len; i++) {
        const run_verdict *v = &g_array_index(verdicts, run_verdict, i);
        is_violated |= v->finding.verdict == VERDICT_VIOLATED && !is_in_expect(s, v->property);
        expects |= v->expected != EXPECT_ANY;
    }
    return is_violated && !expects;
}

static void put_explanation(page *p, const char *explanation, style how)
{
    gsize from = p->text->len;
    g_string_append(p->text, "  ");
    put_wrapped_as(p, how, explanation, 2);
    mark_false_verdicts(p->text, from);
    g_string_append_c(p->text, '\n');
}

/* A failure that ended the run comes first: it is the reason why verdicts are inconclusive. */
static void put_verdict_table(page *p, const GArray *verdicts, run_status status,
                              const char *explanation)
{
    size_t width = LABEL_WIDTH;
    bool is_failure = status == RUN_CHECK || status == RUN_CRASH || status == RUN_CALLBACK;
    if (explanation && is_failure) {
        put_explanation(p, explanation, RED);
        g_string_append(p->text, verdicts->len > 0 ? "\n" : "");
    }
    for (guint i = 0; i < verdicts->len; i++) {
        const run_verdict *v = &g_array_index(verdicts, run_verdict, i);
        width = MAX(width, strlen(v->property->name) + 1);
    }
    for (guint i = 0; i < verdicts->len; i++) {
        put_verdict(p, &g_array_index(verdicts, run_verdict, i), width);
    }
    if (explanation && !is_failure) {
        put_explanation(p, explanation, YELLOW);
    }
    if (verdicts->len > 0 || explanation) {
        g_string_append_c(p->text, '\n');
    }
}

void summary_append_verdicts(const GArray *verdicts, run_status status, const char *explanation,
                             bool colour, GString *text)
{
    page p = {.text = text, .colour = colour};
    put_verdict_table(&p, verdicts, status, explanation);
    put_replaced_properties(&p, verdicts);
}

static void put_verdicts(page *p, const scenario *s, const run_result *r)
{
    char *cause = r->explanation ? cause_of_failure(s, r) : NULL;
    char *words = cause ? g_strdup_printf("%s%s %s", r->explanation,
                                          g_str_has_suffix(r->explanation, "?") ? "" : ".", cause)
                        : g_strdup(r->explanation);
    put_verdict_table(p, r->verdicts, r->status, words);
    g_free(words);
    g_free(cause);
}

static void note_message(void *has_message, const record *send)
{
    (void)send;
    *(bool *)has_message = true;
}

/* Cases of `reach`: none of them is a mistake. */
static void put_cases(page *p, const run_result *r)
{
    uint32_t count;
    const reached_case *cases = reach_cases(r->reach, &count);
    size_t width = LABEL_WIDTH;
    for (uint32_t i = 0; i < count; i++) {
        width = MAX(width, (size_t)g_utf8_strlen(cases[i].of->name, -1) + 1);
    }
    for (uint32_t i = 0; i < count; i++) {
        gsize line = p->text->len;
        g_string_append(p->text, "  ");
        mark_label(p, line, true);
        gsize from = p->text->len;
        put(p, PLAIN, cases[i].of->name);
        mark_false_verdicts(p->text, from);
        size_t used = (size_t)g_utf8_strlen(p->text->str + from, -1);
        put_padded(p, PLAIN, "", width - MIN(used, width));
        if (cases[i].record > 0) {
            put_padded(p, PLAIN, "reached", 14);
            g_string_append_printf(p->text, "record %" PRIu64 ", at %s", cases[i].record,
                                   duration_format(cases[i].at).text);
            if (r->epilogue.record > 0 && cases[i].record > r->epilogue.record) {
                put(p, YELLOW, ", after the workload");
                keep_remark(p, "late_case", cases[i].of->name, "reached " TOO_LATE);
            }
            g_string_append_c(p->text, '\n');
        } else {
            bool is_pending = false;
            world_each_undelivered(r->world, note_message, &is_pending);
            put(p, YELLOW, "not reached");
            g_string_append(p->text,
                            is_pending ? "   but the run ended with messages in flight\n" : "\n");
        }
    }
    g_string_append_c(p->text, '\n');
}

/* ----------------------------------------------------------------------------------- processes */

/* Notes that processes wrote. */
static void put_notes(page *p, const run_result *r)
{
    uint32_t kept;
    uint64_t total;
    const note *all = notes_all(r->notes, &kept, &total);
    for (uint32_t i = 0; i < kept && i < NOTES_MAX; i++) {
        GString *time = g_string_new(NULL);
        append_duration(time, all[i].at);
        g_string_append_printf(p->text, "%*s  n%-4" PRIu32 " ", NOTE_TIME_WIDTH, time->str,
                               all[i].node);
        char *text = visible_text(all[i].text);
        gsize from = p->text->len;
        put_wrapped(p, text, NOTE_INDENT);
        mark_false_verdicts(p->text, from);
        g_free(text);
        g_string_append_c(p->text, '\n');
        g_string_free(time, TRUE);
    }
    if (total > NOTES_MAX) {
        g_string_append(p->text, "  ");
        append_grouped(p->text, total - NOTES_MAX);
        g_string_append(p->text, total == NOTES_MAX + 1 ? " more note: --trace - prints it\n"
                                                        : " more notes: --trace - prints them\n");
    }
    g_string_append(p->text, total > 0 ? "\n" : "");
}

/* Frees the words, which can be NULL. */
static void put_about_program(page *p, const char *kind, char *words)
{
    if (words) {
        char *text = visible_text(words);
        keep_remark(p, kind, "", words);
        g_string_append(p->text, "  ");
        put_wrapped(p, text, 6);
        g_string_append(p->text, "\n\n");
        g_free(text);
        g_free(words);
    }
}

/* What only the trace would show, for example the error of a thread. An answer that comes twice is
 * no mistake, so an ignored answer is named only if the run fails. */
static void put_programs(page *p, const scenario *s, const run_result *r)
{
    static const char words[] = "a program has written to its standard error: --trace - prints it";
    if (r->world && external_has_remarks(s, r->world)) {
        put_about_program(p, "standard_error", external_warning(s, r->world));
        put_about_program(p, "standard_error", external_file_hint(s, r->world));
        put_about_program(p, "standard_error", g_strdup(words));
    }
    if (r->world && r->exit_status != 0) {
        put_about_program(p, "missing_answer", external_missing_source(s, r->world));
        put_about_program(p, IGNORED_REMARK, external_ignored_answer(s, r->world));
    }
    if (r->world && r->status != RUN_CRASH && (r->exit_status != 0 || r->explanation)) {
        put_about_program(p, "missing_answer", external_missing_answer(s, r->world));
        put_about_program(p, "missing_answer", external_buffered_line(s, r->world));
    } else if (r->world && r->status == RUN_DONE) { /* clients can have given all requests up */
        put_about_program(p, "missing_answer", external_missing_start(s, r->world));
    }
}

/* The first `failures` of the list are calls, the others global variables. The text shows only the
 * first mistakes. The remarks also have each different one, because a sweep counts them. */
static void put_mistake_list(page *p, const GPtrArray *list, guint failures)
{
    GHashTable *seen = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    for (guint i = 0; i < list->len; i++) {
        const char *words = list->pdata[i];
        bool is_new = g_hash_table_add(seen, without_numbers(words));
        if (is_new || i < FAILED_MAX) {
            keep_remark(p, i < failures ? "process_error" : "global_variable", "", words);
        }
        if (i < FAILED_MAX) {
            char *text = visible_text(words);
            g_string_append(p->text, "  ");
            put_wrapped(p, text, 6);
            g_string_append_c(p->text, '\n');
            g_free(text);
        }
    }
    if (list->len > FAILED_MAX) {
        g_string_append_printf(p->text, "  and %u more mistake%s\n", list->len - FAILED_MAX,
                               plural_s(list->len - FAILED_MAX));
    }
    g_string_append_c(p->text, '\n');
    g_hash_table_destroy(seen);
}

/* What a process has probably done by mistake: a call that fails in any run, a global variable. If
 * a process does not end, every failed call can be the reason. */
static void put_mistakes(page *p, const scenario *s, const run_result *r)
{
    bool all_end = true;
    for (guint i = 0; i < r->verdicts->len; i++) {
        const run_verdict *v = &g_array_index(r->verdicts, run_verdict, i);
        all_end &= strcmp(v->property->name, "every_process_ends") != 0 ||
                   v->finding.verdict == VERDICT_HOLDS;
    }
    uint32_t all = s->process_count + s->child_count;
    GPtrArray *list = g_ptr_array_new_with_free_func(g_free);
    for (uint32_t i = 0; i < all; i++) {
        const char *words;
        for (uint32_t k = 0; (words = scenario_process_failure(s, i, all_end, k)); k++) {
            g_ptr_array_add(list, g_strdup(words));
        }
    }
    char *separate = scenario_separate_objects(s);
    if (separate) {
        g_ptr_array_add(list, separate);
    }
    guint failures = list->len;
    for (uint32_t i = 0; all > 1 && i < all; i++) {
        if (scenario_process_global(s, i)) {
            g_ptr_array_add(list, g_strdup(scenario_process_global(s, i)));
        }
    }
    if (list->len > 0) {
        put_mistake_list(p, list, failures);
    }
    g_ptr_array_free(list, TRUE);
}

/* The values that the programs of a scenario read, one line for each node. */
static void put_values_read(page *p, const run_result *r)
{
    const client_load *load = r->session->load;
    reading value;
    uint32_t node = NOBODY;
    for (uint32_t i = 0; load && load->outcome && load->outcome(load, r->world, i, &value); i++) {
        if (i == VALUES_READ_LISTED) {
            g_string_append(p->text, "\n  the programs have more reads");
            break;
        }
        if (value.node != node) {
            char label[40];
            g_snprintf(label, sizeof label, "node %" PRIu32 " read", value.node);
            g_string_append(p->text, i > 0 ? "\n" : "");
            put_label(p, label);
        } else {
            g_string_append(p->text, ", ");
        }
        g_string_append_printf(p->text, "[%" PRIu32 "] = ", value.object);
        if (value.done) {
            g_string_append_printf(p->text, "%" PRId64, (int64_t)value.value);
        } else {
            g_string_append_c(p->text, '?');
        }
        node = value.node;
    }
    g_string_append(p->text, node != NOBODY ? "\n\n" : "");
}

/* --------------------------------------------------------------------------- end of the run */

void summary_append_command(const scenario *s, uint64_t seed, bool is_untrusted, GString *text)
{
    g_string_append(text, "dasim run ");
    append_shell_file(text, s->file);
    for (char **folder = s->path; *folder; folder++) {
        append_shell_option(text, "plugin-path", *folder);
    }
    g_string_append(text, external_is_used(s) ? " --programs" : "");
    g_string_append(text, is_untrusted ? " --untrusted" : "");
    g_string_append_printf(text, " --seed %" PRIu64, seed);
    for (guint i = 0; i < s->params->len; i++) {
        const scenario_param *param = &g_array_index(s->params, scenario_param, i);
        if (param->is_set) {
            append_shell_setting(text, param->name, param->value);
        }
    }
}

/* The command that repeats this run. */
static void append_command(const scenario *s, const run_result *r, GString *text)
{
    summary_append_command(s, r->seed, r->is_untrusted, text);
    if (r->chaos & CHAOS_FEW_CRASHES) { /* no list of kinds says this */
        g_string_append(text, " --chaos allowed");
        return;
    }
    bool is_first = true;
    for (uint32_t kind = 0; kind < CHAOS_KINDS; kind++) {
        if (r->chaos >> kind & 1) {
            g_string_append_printf(text, "%s%s", is_first ? " --chaos " : ",", chaos_name(kind));
            is_first = false;
        }
    }
}

typedef struct short_label {
    char text[40];
} short_label;

static short_label fault_label(int line)
{
    short_label label;
    g_snprintf(label.text, sizeof label.text, "fault in line %d", line);
    return label;
}

/* "fault 2 in line 7"; the first fault of a line has no number, as in JSON. */
static short_label missed_label(const run_result *r, int line, uint32_t index)
{
    short_label label = fault_label(line);
    uint32_t *numbers = faults_numbers_in_lines(r->session->faults);
    if (numbers[index] > 1) {
        g_snprintf(label.text, sizeof label.text, "fault %u in line %d", numbers[index], line);
    }
    g_free(numbers);
    return label;
}

/* Moves `*next` after the missed faults that follow `first` with the same line and reason. Returns
 * their count. */
static uint32_t skip_equal_faults(const run_result *r, const missed_fault *first, uint32_t *next)
{
    char *words = missed_fault_words(first, r);
    missed_fault other;
    uint32_t count = 0, after = *next;
    while (faults_missed(r->session->faults, r->world, &after, &other)) {
        char *other_words = missed_fault_words(&other, r);
        const bool is_equal = other.line == first->line && strcmp(words, other_words) == 0;
        g_free(other_words);
        if (!is_equal) {
            break;
        }
        count++;
        *next = after;
    }
    g_free(words);
    return count;
}

/* A verdict says nothing about a fault that did not happen. */
static void put_missed_faults(page *p, const run_result *r)
{
    missed_fault missed;
    uint32_t next = 0;
    for (int i = 0; faults_missed(r->session->faults, r->world, &next, &missed); i++) {
        if (i == MISSED_MAX) {
            put(p, YELLOW, "  more faults did not happen");
            g_string_append_c(p->text, '\n');
            return;
        }
        put_label(p, missed_label(r, missed.line, next - 1).text);
        put(p, YELLOW, "did not happen");
        append_missed_reason(p->text, &missed, r);
        const uint32_t equal = skip_equal_faults(r, &missed, &next);
        if (equal > 0) {
            g_string_append(p->text, " (");
            append_grouped(p->text, equal + 1);
            g_string_append(p->text, " faults)");
        }
        g_string_append_c(p->text, '\n');
    }
}

/* A fault has done less than the reader expects. Frees the details. */
static void put_lesser_fault(page *p, const char *kind, const char *label, const char *head,
                             char *details)
{
    char *words = g_strconcat(head, details, NULL);
    keep_remark(p, kind, label, words);
    put_label(p, label);
    put(p, YELLOW, head);
    g_string_append_printf(p->text, "%s\n", details);
    g_free(words);
    g_free(details);
}

static void put_harmless(page *p, const char *label, const char *head, char *details)
{
    put_lesser_fault(p, "harmless_fault", label, head, details);
}

/* Without these lines, the verdicts would seem to cover a fault of the planned length. */
static void put_shortened_faults(page *p, const scenario *s, const run_result *r)
{
    const int64_t at = r->stopped_at >= 0 ? r->stopped_at : r->ended_at;
    const bool is_by_duration = s->duration >= 0 && at >= s->duration;
    if (!is_by_duration && r->status != RUN_DONE) {
        return;
    }
    GArray *all = faults_shortened(r->session->faults, at);
    /* Without further events, a rule had no more messages to hit. */
    for (guint i = all->len; r->no_events_left && i-- > 0;) {
        if (g_array_index(all, shortened_fault, i).is_rule) {
            g_array_remove_index(all, i);
        }
    }
    for (guint i = 0; i < MIN(all->len, MISSED_MAX); i++) {
        const shortened_fault *f = &g_array_index(all, shortened_fault, i);
        GString *details = g_string_new(f->is_repair         ? ": at "
                                        : r->stopped_at >= 0 ? ": it ended at "
                                                             : ": the run ended at ");
        g_string_append(details, duration_format_beside(at, f->is_repair ? f->planned : at).text);
        if (f->is_repair) {
            g_string_append_printf(details, " instead of %s",
                                   duration_format_beside(f->planned, at).text);
        } else {
            g_string_append(details,
                            f->is_rule ? ", before `until_`" : ", before `lasts` had passed");
        }
        g_string_append(details,
                        is_by_duration ? "; increase `duration`" : "; the workload had ended");
        put_lesser_fault(p, SHORTENED_FAULT_REMARK, fault_label(f->line).text,
                         f->is_repair ? "came early" : "was cut short",
                         g_string_free(details, FALSE));
    }
    if (all->len > MISSED_MAX) {
        put(p, YELLOW, "  more faults were cut short");
        g_string_append_c(p->text, '\n');
    }
    g_array_free(all, TRUE);
}

/* Is it certain that no step has moved a timeout? A built-in module without timers has no use for a
 * clock. `sync` corrects a step by another rate, which a monotonic clock follows. */
static bool ignores_steps(const scenario *s)
{
    const clock_config *clocks = &s->world.clocks;
    bool has_monotonic = false;
    bool has_other = clocks->lacks_monotonic || clocks->sync_every > 0 || s->has_read_clock;
    for (uint32_t i = 0; i < s->world.stack_size; i++) {
        const dasim_algorithm *a = s->world.stack[i].algorithm;
        bool is_monotonic = a->assumes & DASIM_MONOTONIC_CLOCK;
        has_monotonic |= is_monotonic && !algorithm_provides(a, DASIM_CHANNEL);
        has_other |= a->foreign || (!is_monotonic && (a->timers || s->stack[i].is_of_user));
    }
    return has_monotonic && !has_other;
}

/* Do the parameters give no built-in algorithm a time that a step could move? */
static bool has_no_timeout(const scenario *s)
{
    bool has = s->has_read_clock || stack_longest_duration(&s->world) > 0;
    for (uint32_t i = 0; i < s->world.stack_size; i++) {
        const dasim_algorithm *a = s->world.stack[i].algorithm;
        has |= a->foreign || s->stack[i].is_of_user || algorithm_provides(a, DASIM_CHANNEL);
    }
    return !has;
}

/* Without this line, a run with step_clock() would look like a test that was passed. */
static void put_ignored_step(page *p, const scenario *s, const run_result *r)
{
    bool has_stepped = r->breaches && breaches_disturbances(r->breaches)->step.record > 0;
    const char *why = has_no_timeout(s) ? ": with these parameters, no algorithm has one"
                      : ignores_steps(s)
                          ? ": the clock is monotonic; add clocks = { monotonic = false }"
                          : NULL;
    for (guint i = 0; has_stepped && why && i < s->faults->len; i++) {
        const fault *f = &g_array_index(s->faults, fault, i);
        if (f->action.kind == ACTION_STEP && f->line > 0) {
            put_harmless(p, fault_label(f->line).text, "moved no timeout", g_strdup(why));
            return;
        }
    }
}

/* Without these lines, a crash that could lose nothing would look like a test that was passed. */
static void put_harmless_crashes(page *p, const run_result *r)
{
    uint32_t node = world_kept_unsynced(r->world);
    if (node != NOBODY) {
        put_harmless(p, "stable storage", "an algorithm lost nothing",
                     g_strdup_printf(" in a crash of node %" PRIu32
                                     ": it had no successful me:sync() or dasim_sync() yet",
                                     node));
    }
    node = world_not_torn(r->world);
    if (node != NOBODY) {
        put_harmless(p, "stable storage", "no write was torn",
                     g_strdup_printf(": the unsynced writes of node %" PRIu32 " were all in one "
                                     "sector, which has %d bytes unless the crash has a `sector`",
                                     node, SECTOR_USUAL));
    }
    node = world_crashed_in_sync(r->world);
    if (node != NOBODY) {
        put_harmless(
            p, "stable storage", "a slow sync was completed",
            g_strdup_printf(", although node %" PRIu32 " crashed during it: a crash changes "
                            "neither the result of a sync nor the messages that wait for it",
                            node));
    }
}

/* A property judges one component, and none if two are equally high. A promise to clients always
 * has a verdict of its own. */
static bool is_unchecked(const scenario *s, const run_result *r, uint32_t component,
                         const char *name)
{
    const property *promise = property_find(name);
    bool has_verdict = false;
    for (guint i = 0; i < r->verdicts->len; i++) {
        has_verdict |= g_array_index(r->verdicts, run_verdict, i).property == promise;
    }
    uint32_t candidates = promise ? property_candidates(&s->world, promise) : 0;
    bool is_tied = (candidates >> component & 1) && candidates != 1u << component;
    bool needs_clients = promise && (promise->operations || promise == &every_request_answered);
    return (needs_clients || is_tied) && !world_is_heard(r->world, component) &&
           !(has_verdict && property_component(&s->world, promise) == component);
}

/* Without these lines, the verdicts would seem to cover every component of a stack. */
static void put_unchecked_promises(page *p, const scenario *s, const run_result *r)
{
    for (uint32_t i = 0; i < s->world.stack_size; i++) {
        const dasim_algorithm *a = s->world.stack[i].algorithm;
        GString *words = g_string_new(NULL);
        for (const char *const *name = a->promises; name && *name; name++) {
            if (is_unchecked(s, r, i, *name)) {
                g_string_append_printf(words, "%s%s", words->len > 0 ? ", " : "", *name);
            }
        }
        if (words->len > 0) {
            g_string_append_printf(words, " of %s, which is below another component",
                                   stack_component_name(&s->world, i).text);
            put_remark(p, "unchecked_promise", "not checked", g_strdup(words->str));
        }
        g_string_free(words, TRUE);
    }
}

/* Without this line, a run without verdicts on its results would look like a passed test. */
static void put_no_property(page *p, const scenario *s, const run_result *r)
{
    bool checks_results = false;
    for (guint i = 0; i < r->verdicts->len; i++) {
        const property *each = g_array_index(r->verdicts, run_verdict, i).property;
        checks_results |= each != &every_request_answered && each != &every_process_ends;
    }
    char *offer =
        checks_results
            ? NULL
            : verdicts_offer(r->world, (const property *const *)(void *)s->properties->pdata,
                             (const expectation *)(const void *)s->expectations->data,
                             s->expectations->len);
    if (offer) {
        put_remark(p, "no_property",
                   r->verdicts->len > 0 ? "results not checked" : "no property checked", offer);
    }
}

/* Of the metrics, only those of an election are also about a component below others. */
static void put_unmeasured_elections(page *p, const scenario *s)
{
    uint32_t elections = stack_best_providers(&s->world, DASIM_ELECTION);
    if (stack_are_several(elections)) {
        put_remark(p, "unmeasured_election", "not measured",
                   g_strdup_printf("the elections %s, because the metrics can describe only one; "
                                   "test each in a scenario of its own",
                                   stack_pair_name(&s->world, elections).text));
    }
}

/* A reader could think that all verdicts and counts include these faults and events. Events alone
 * are no remark: the properties of dasim have then missed no test. */
static void put_epilogue(page *p, const scenario *s, const run_result *r)
{
    static const char label[] = "after the workload";
    bool has_records = r->epilogue.record > 0 && world_records(r->world) > r->epilogue.record;
    if (r->epilogue_faults > 0 || has_records) {
        put_label(p, label);
        if (r->epilogue_faults > 0) {
            g_string_append_printf(p->text, "%" PRIu64 " fault%s; ", r->epilogue_faults,
                                   plural_s(r->epilogue_faults));
            keep_remark(p, "late_fault", label,
                        "faults happened too late for the properties of dasim");
        }
        /* Timers and messages that never end can be heartbeats. */
        const uint32_t work = RECORDS(RECORD_INDICATION) |
                              (r->no_events_left ? RECORDS(RECORD_TIMER) | RECORDS(RECORD_SEND) |
                                                       RECORDS(RECORD_RECEIVE)
                                                 : 0);
        if (*s->measures->pdata && (r->epilogue_kinds & work) && r->epilogue.at == s->duration &&
            s->workload.make == NULL && s->process_count == 0) {
            keep_remark(p, "late_events", label,
                        "the nodes went on after the `duration`; a measure() sees that, but the "
                        "metrics of dasim, such as the number of messages, do not");
        }
        g_string_append(p->text, "the properties and metrics of dasim end at ");
        append_duration(p->text, r->epilogue.at);
        g_string_append_c(p->text, '\n');
    }
    const guint lines = r->late_lines ? r->late_lines->len : 0;
    for (guint i = 0; i < lines; i++) {
        const short_label line = fault_label(g_array_index(r->late_lines, int, i));
        if (i < MISSED_MAX) {
            put_remark(p, "late_fault", line.text, g_strdup("happened " TOO_LATE));
        } else {
            keep_remark(p, "late_fault", line.text, "happened " TOO_LATE);
        }
    }
    if (lines > MISSED_MAX) {
        put(p, YELLOW, "  more faults happened only after the workload");
        g_string_append_c(p->text, '\n');
    }
}

/* The text does not repeat those that put_notes() has shown. */
static void put_warnings(page *p, const scenario *s, const run_result *r)
{
    const channel_warning *w;
    for (uint32_t i = 0; r->notes && (w = notes_warning(r->notes, i)); i++) {
        char *words = warning_words(w);
        if (w->index >= NOTES_MAX || s->process_count == 0) {
            put_remark(p, "channel_warning", "warning", words);
        } else {
            keep_remark(p, "channel_warning", "warning", words);
            g_free(words);
        }
    }
}

/* Without these lines, the `duration` would seem to be a time that the algorithm needs. */
static void put_censored_times(page *p, const run_result *r)
{
    for (time_kind kind = 0; r->metrics && kind < TIME_KINDS; kind++) {
        const int64_t part = censored_times_longest(r->metrics, kind);
        if (part > 0) {
            put_remark(p, CENSORED_REMARK, metric_find(censored_metrics[kind])->title,
                       g_strdup_printf("censored: one had lasted for %s when dasim stopped losses "
                                       "and faults at %s; with them, it can be much longer",
                                       duration_format(part).text,
                                       duration_format(r->stopped_at).text));
        }
    }
}

static void put_remarks(page *p, const scenario *s, const run_result *r)
{
    put_warnings(p, s, r);
    if (r->property_remark) {
        put_remark(p, "cut_property", "property()", g_strdup(r->property_remark));
    }
    if (r->measure_remark) {
        put_remark(p, CUT_MEASURE_REMARK, "measure()", g_strdup(r->measure_remark));
    }
    put_shortened_faults(p, s, r);
    put_censored_times(p, r);
    put_ignored_step(p, s, r);
    put_harmless_crashes(p, r);
    put_unchecked_promises(p, s, r);
    put_no_property(p, s, r);
    put_unmeasured_elections(p, s);
    put_causes(p, s, r);
}

/* Returns the new count. */
static guint count_kind(GHashTable *counts, const char *kind)
{
    guint count = GPOINTER_TO_UINT(g_hash_table_lookup(counts, kind)) + 1;
    g_hash_table_insert(counts, (char *)(uintptr_t)kind, GUINT_TO_POINTER(count));
    return count;
}

/* Keeps the first remarks of each kind, so that many of one kind cannot displace another kind. One
 * more remark of that kind counts the others. */
static void shorten_remarks(GArray *remarks)
{
    enum { OF_A_KIND_MAX = 100 };
    export_remark *all = (export_remark *)(void *)remarks->data;
    GHashTable *counts = g_hash_table_new(g_str_hash, g_str_equal);
    for (guint i = 0; i < remarks->len; i++) {
        count_kind(counts, all[i].kind);
    }
    GHashTable *seen = g_hash_table_new(g_str_hash, g_str_equal);
    guint kept = 0;
    for (guint i = 0; i < remarks->len; i++) {
        const export_remark remark = all[i];
        guint nth = count_kind(seen, remark.kind);
        if (nth <= OF_A_KIND_MAX) {
            all[kept++] = remark;
            continue;
        }
        g_free((char *)(uintptr_t)remark.label);
        g_free((char *)(uintptr_t)remark.text);
        if (nth == OF_A_KIND_MAX + 1) {
            guint more = GPOINTER_TO_UINT(g_hash_table_lookup(counts, remark.kind)) - OF_A_KIND_MAX;
            char *text = g_strdup_printf("and %u more remark%s of this kind", more, plural_s(more));
            all[kept++] = (export_remark){remark.kind, g_strdup(""), text};
        }
    }
    g_array_set_size(remarks, kept);
    g_hash_table_destroy(seen);
    g_hash_table_destroy(counts);
}

const export_remark *summary_remarks(const scenario *s, const run_result *r, size_t *count)
{
    page p = {.text = g_string_new(NULL),
              .remarks = g_array_new(FALSE, FALSE, sizeof(export_remark))};
    if (r->reached) {
        put_cases(&p, r);
    }
    put_programs(&p, s, r);
    put_mistakes(&p, s, r);
    put_epilogue(&p, s, r);
    put_remarks(&p, s, r);
    put_missing_measures(&p, s, r);
    if (r->metrics && !measured_work_is_in_warm_up(r->metrics)) {
        put_stray_answers(&p, r->metrics);
        put_undelivered(&p, r->metrics);
        put_later_messages(&p, r);
        put_huge_sums(&p, r->metrics);
    }
    g_string_free(p.text, TRUE);
    shorten_remarks(p.remarks);
    *count = p.remarks->len;
    return (const export_remark *)(const void *)g_array_free(p.remarks, FALSE);
}

void summary_remarks_free(const export_remark *remarks, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        g_free((char *)(uintptr_t)remarks[i].label);
        g_free((char *)(uintptr_t)remarks[i].text);
    }
    g_free((export_remark *)(uintptr_t)remarks);
}

char *summary_remarks_json(const scenario *s, const run_result *r)
{
    size_t count;
    const export_remark *remarks = summary_remarks(s, r, &count);
    GString *json = g_string_new(NULL);
    export_append_remarks(json, remarks, count);
    summary_remarks_free(remarks, count);
    return g_string_free(json, FALSE);
}

/* The record for --stop-at, which starts the handler; 0: there is none. No record starts `accepts`,
 * so gdb can stop in it only when it fails: at its crash, or at the next record, which
 * reports the failure. */
static uint64_t record_to_stop_at(const module_failure *f)
{
    if (f->function != ACCEPTS) {
        return f->cause;
    }
    return f->error == MODULE_WRITE || f->error == MODULE_LOOP ? 0 : f->record + 1;
}

/* One record starts on_boot of all components, so it needs a name for any but the first of them. */
static void append_stop(const scenario *s, const module_failure *f, GString *text)
{
    bool needs_name = false;
    for (uint32_t i = 0; f->function == ON_BOOT && i < f->component; i++) {
        needs_name |= s->world.stack[i].algorithm->on_boot != NULL;
    }
    g_string_append_printf(text, "add --stop-at %" PRIu64 "%s%s to this command\n",
                           record_to_stop_at(f), needs_name ? ":" : "",
                           needs_name ? s->world.stack[f->component].algorithm->name : "");
}

/* No command can repeat a signal, and this one has no trace that could be full. */
static void put_command(page *p, const scenario *s, const run_result *r)
{
    bool is_cut = r->status == RUN_INTERRUPTED || r->is_halted;
    put_label(p, is_cut ? "to start it again" : "to repeat this run");
    append_command(s, r, p->text);
    g_string_append_c(p->text, '\n');
    if (is_cut) {
        put_label(p, "");
        g_string_append(p->text, "this run was cut short; the new one can go further\n");
    }
}

/* Can a promise make a violation of this run an error? Only promises to clients count. */
static bool can_be_promised(const scenario *s, const run_result *r)
{
    bool can = false;
    for (guint i = 0; i < r->verdicts->len; i++) {
        const run_verdict *v = &g_array_index(r->verdicts, run_verdict, i);
        const uint32_t component = property_component(&s->world, v->property);
        can |= v->finding.verdict == VERDICT_VIOLATED && !is_in_expect(s, v->property) &&
               (component == STACK_MAX || world_is_heard(r->world, component));
    }
    return can;
}

static void put_end(page *p, const scenario *s, const run_result *r)
{
    char words[33];
    put_label(p, "ended at");
    append_duration(p->text, r->ended_at);
    g_string_append(p->text, " after ");
    append_grouped(p->text, r->events);
    g_string_append_printf(p->text, " event%s", plural_s(r->events));
    if (r->faults > 0) {
        g_string_append_printf(p->text, ", %" PRIu64 " fault%s", r->faults, plural_s(r->faults));
    }
    const processes *all = r->session->processes;
    bool could_continue = all && processes_have_stopped(all, r->world);
    g_string_append(p->text,
                    r->no_events_left && !could_continue ? "; no events are left\n" : "\n");
    put_epilogue(p, s, r);
    put_missed_faults(p, r);
    put_remarks(p, s, r);
    if (r->exit_status == 0 && expects_nothing(s, r->verdicts)) {
        put_label(p, "exit status 0");
        char *advice = g_strconcat(
            "a violation is an error only if the property is expected to hold: name it in "
            "`expect` of the scenario",
            can_be_promised(s, r) ? ", or in `promises` of the algorithm"
                                  : "; the promises of a component below another one do not count",
            NULL);
        put_wrapped_as(p, YELLOW, advice, LABEL_WIDTH + 2);
        g_free(advice);
        g_string_append_c(p->text, '\n');
    }
    put_label(p, "digest");
    digest_text(r->digest, words);
    put(p, BOLD, words);
    g_string_append_c(p->text, '\n');
    if (r->exit_status != 0) {
        put_command(p, s, r);
        const module_failure *failure = world_failure(r->world);
        if (failure && record_to_stop_at(failure) > 0 && *s->stack[failure->component].file &&
            !external_is_used(s)) {
            put_label(p, "to see it in gdb");
            append_stop(s, failure, p->text);
        }
    }
}

void summary_append(const scenario *s, const run_result *r, bool colour, GString *text)
{
    page p = {.text = text, .colour = colour, .is_untrusted = r->is_untrusted};
    gsize from = text->len;
    put_scenario(&p, s, r);
    mark_false_verdicts(text, from);
    put_verdicts(&p, s, r);
    if (r->reached) {
        put_cases(&p, r);
    }
    if (r->notes && s->process_count > 0) {
        put_notes(&p, r);
    }
    put_programs(&p, s, r);
    from = text->len;
    put_mistakes(&p, s, r);
    mark_false_verdicts(text, from);
    put_values_read(&p, r);
    if (r->metrics) {
        put_metrics(&p, s, r);
    }
    put_end(&p, s, r);
}
