#include "run/about.h"

#include "run/missed_faults.h"
#include "run/summary.h"
#include "run/session.h"

#include <string.h>

/* A trace contains only UTF-8, so all other outputs of a run get the same. NULL stays NULL. */
static char *utf8_copy(const char *text)
{
    return text ? g_utf8_make_valid(text, -1) : NULL;
}

/* The same, but frees the text. */
static char *as_utf8(char *text)
{
    char *valid = utf8_copy(text);
    g_free(text);
    return valid;
}

/* As words of a shell, so that a value can contain spaces. */
static char *settings_of(const scenario *s, bool with_defaults)
{
    GString *text = g_string_new(NULL);
    for (guint i = 0; i < s->params->len; i++) {
        const scenario_param *param = &g_array_index(s->params, scenario_param, i);
        if (!with_defaults && !param->is_set) {
            continue;
        }
        bool is_word = strpbrk(param->value, " \t\r\n'\"\\") == NULL;
        char *value = is_word ? g_strdup(param->value) : g_shell_quote(param->value);
        g_string_append_printf(text, "%s%s=%s", text->len > 0 ? " " : "", param->name, value);
        g_free(value);
    }
    return g_string_free(text, FALSE);
}

static bool replaces_module(const scenario *s)
{
    bool replaces = false;
    for (uint32_t i = 0; i < s->world.stack_size; i++) {
        replaces |= s->stack[i].is_from_elsewhere && !s->stack[i].is_of_user;
    }
    return replaces;
}

export_about run_about(const scenario *s, uint64_t seed)
{
    return (export_about){
        .scenario = as_utf8(g_path_get_basename(s->file)),
        .question = s->question,
        .settings = as_utf8(settings_of(s, true)),
        .seed = seed,
        .warm_up = s->warm_up,
        .duration = s->duration,
        .expectations = (const expectation *)(const void *)s->expectations->data,
        .expectation_count = s->expectations->len,
        .files = (const source_file *)(const void *)s->sources->data,
        .file_count = s->sources->len,
        .replaces_module = replaces_module(s),
    };
}

void run_about_remove_defaults(export_about *about, const scenario *s)
{
    g_free((char *)(uintptr_t)about->settings);
    about->settings = as_utf8(settings_of(s, false));
}

void run_about_add_chaos(export_about *about, const char *chaos)
{
    if (chaos) {
        char *before = (char *)(uintptr_t)about->settings;
        about->settings = g_strdup_printf("%s%s--chaos=%s", before, *before ? " " : "", chaos);
        g_free(before);
    }
}

void run_about_clear(export_about *about)
{
    g_free((char *)(uintptr_t)about->scenario);
    g_free((char *)(uintptr_t)about->settings);
}

static GArray *missed_faults_of(const run_result *r)
{
    GArray *all = g_array_new(FALSE, FALSE, sizeof(export_missed_fault));
    missed_fault missed;
    for (uint32_t next = 0; all->len < MISSED_FAULTS_LISTED &&
                            faults_missed(r->session->faults, r->world, &next, &missed);) {
        export_missed_fault each = {(uint32_t)missed.line, as_utf8(missed_fault_words(&missed, r))};
        g_array_append_val(all, each);
    }
    return all;
}

export_end run_end_of(const scenario *s, const run_result *r)
{
    char *sum = g_malloc(33);
    digest_text(r->digest, sum);
    export_verdict *all = g_new0(export_verdict, r->verdicts->len + 1);
    for (guint i = 0; i < r->verdicts->len; i++) {
        const run_verdict *v = &g_array_index(r->verdicts, run_verdict, i);
        all[i] =
            (export_verdict){v->property->name, v->finding.verdict, utf8_copy(v->finding.reason),
                             v->finding.record, v->finding.at,      v->expected,
                             v->finding.blamed};
        for (size_t k = 0; k < REASON_PARTS; k++) {
            all[i].parts[k] = utf8_copy(v->finding.parts[k]);
        }
    }
    uint32_t case_count = 0;
    const reached_case *cases = r->reach ? reach_cases(r->reach, &case_count) : NULL;
    export_case *reached = g_new0(export_case, case_count + 1);
    for (uint32_t i = 0; i < case_count; i++) {
        reached[i] = (export_case){cases[i].of->name, cases[i].record, cases[i].at};
    }
    GArray *names = scenario_names(s);
    guint name_count = names->len;
    for (guint i = 0; i < name_count; i++) {
        export_name *each = &g_array_index(names, export_name, i);
        each->name = utf8_copy(each->name);
    }
    GArray *missed = missed_faults_of(r);
    guint missed_count = missed->len;
    size_t remark_count = 0;
    const export_remark *remarks = r->remarks ? summary_remarks(s, r, &remark_count) : NULL;
    return (export_end){
        .ended_at = r->ended_at,
        .records = r->records,
        .events = r->events,
        .digest = sum,
        .status = r->status,
        .has_late_error = r->has_late_error,
        .status_before = r->status_before,
        .explanation = utf8_copy(r->explanation),
        .settled = r->settled,
        .has_events = !r->no_events_left,
        .is_halted = world_is_halted(r->world),
        .worked_until = r->worked_until,
        .clients_stopped_from = world_clients_stopped_from(r->world),
        .has_fault = r->has_fault,
        .first_fault_at = r->first_fault_at,
        .unrecorded = r->unrecorded,
        .faults_stop = {r->stop_from, r->stop_until},
        .epilogue = r->epilogue,
        .verdicts = all,
        .verdict_count = r->verdicts->len,
        .cases = reached,
        .case_count = case_count,
        .names = (const export_name *)(const void *)g_array_free(names, FALSE),
        .name_count = name_count,
        .missed_faults = (const export_missed_fault *)(const void *)g_array_free(missed, FALSE),
        .missed_fault_count = missed_count,
        .missed_faults_left_out = missed_faults_left_out(r),
        .remarks = remarks,
        .remark_count = remark_count,
    };
}

void run_end_clear(export_end *end)
{
    g_free((char *)(uintptr_t)end->digest);
    g_free((char *)(uintptr_t)end->explanation);
    for (size_t i = 0; i < end->verdict_count; i++) {
        g_free((char *)(uintptr_t)end->verdicts[i].reason);
        for (size_t k = 0; k < REASON_PARTS; k++) {
            g_free((char *)(uintptr_t)end->verdicts[i].parts[k]);
        }
    }
    g_free((export_verdict *)(uintptr_t)end->verdicts);
    g_free((export_case *)(uintptr_t)end->cases);
    for (size_t i = 0; i < end->name_count; i++) {
        g_free((char *)(uintptr_t)end->names[i].name);
    }
    g_free((export_name *)(uintptr_t)end->names);
    for (size_t i = 0; i < end->missed_fault_count; i++) {
        g_free((char *)(uintptr_t)end->missed_faults[i].text);
    }
    g_free((export_missed_fault *)(uintptr_t)end->missed_faults);
    summary_remarks_free(end->remarks, end->remark_count);
}
