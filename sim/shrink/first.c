#include "shrink/first.h"

#include "drive/chaos.h"
#include "script/writer.h"
#include "shrink/draft.h"
#include "shrink/plan.h"
#include "shrink/witness.h"

#include <inttypes.h>
#include <string.h>

/* The run that fails. */
typedef struct first_run {
    const char *text; /* of the file */
    scenario *scenario;
    run_result *result;
    witness *messages;
    GArray *log;              /* fault: what the faults have done */
    GArray *entries;          /* draft_entry: `faults` as the user has written them */
    GArray *parts;            /* draft_entry: the same as single faults, as far as possible */
    bool lacks_text;          /* a random part cannot be written */
    GHashTable *random_lines; /* the set of lines that have a random fault */
    bool keeps_random;        /* random entries stay as they are */
    shrink_size later;        /* the faults and requests that the last plan leaves out */
} first_run;

static bool is_random(const fault *f)
{
    const action *a = &f->action;
    bool follows = a->who.kind == TARGET_LAST || a->whom.kind == TARGET_LAST;
    return f->trigger == TRIGGER_EVERY || follows || fault_is_random(f);
}

static bool has_line(const draft_entry *e, int line)
{
    return line >= e->first_line && line <= e->last_line;
}

static GHashTable *random_lines_of(const scenario *s)
{
    GHashTable *lines = g_hash_table_new(NULL, NULL);
    for (guint i = 0; i < s->faults->len; i++) {
        const fault *f = &g_array_index(s->faults, fault, i);
        if (is_random(f)) {
            g_hash_table_add(lines, GINT_TO_POINTER(f->line));
        }
    }
    return lines;
}

static bool entry_is_random(const first_run *run, const draft_entry *e)
{
    bool is = false;
    for (int line = e->first_line; line <= e->last_line && !is; line++) {
        is = g_hash_table_contains(run->random_lines, GINT_TO_POINTER(line));
    }
    return is && !run->keeps_random;
}

/* Faults of --chaos have no line. */
static bool line_is_random(const first_run *run, int line)
{
    bool is = line == 0;
    bool can_be = g_hash_table_size(run->random_lines) > 0;
    for (guint i = 0; i < run->parts->len && can_be && !is; i++) {
        const draft_entry *e = &g_array_index(run->parts, draft_entry, i);
        is = has_line(e, line) && entry_is_random(run, e);
    }
    return is;
}

/* Only the fate of single messages depends on this fault. */
static bool is_about_fate(const fault *f)
{
    uint32_t fate = LINK_BIT(LINK_LOSS) | LINK_BIT(LINK_DUPLICATE);
    return f->action.kind == ACTION_QUALITY && (f->action.quality_mask & ~fate) == 0;
}

/* Takes `code`, which dasim has written, and returns it as it must stand in the file. */
static char *for_file(const first_run *run, GString *code)
{
    char *text = draft_calls(run->text, code->str);
    g_string_free(code, TRUE);
    return text;
}

static void add_text(GArray *plan, const char *text)
{
    planned p = {.kind = PLANNED_TEXT, .at = -1, .text = g_intern_string(text)};
    g_array_append_val(plan, p);
}

static void add_written(const first_run *run, GArray *plan)
{
    const GArray *list = run->keeps_random && run->lacks_text ? run->entries : run->parts;
    for (guint i = 0; i < list->len; i++) {
        const draft_entry *e = &g_array_index(list, draft_entry, i);
        if (!entry_is_random(run, e)) {
            add_text(plan, e->text);
        }
    }
}

/* The plan can be used after the run has been freed. */
static planned plan_of(const first_run *run, const fault *f, draft_scope *scope, GPtrArray *pool)
{
    planned p = {.kind = PLANNED_FAULT, .at = f->at, .fault = *f};
    uint32_t nodes = run->scenario->world.nodes;
    if (f->action.kind == ACTION_REQUEST) { /* its name belongs to the scenario */
        GString *code = g_string_new(NULL);
        write_fault(code, f, &run->scenario->world);
        char *text = draft_scope_calls(scope, code->str);
        g_string_free(code, TRUE);
        p = (planned){.kind = PLANNED_TEXT, .at = f->at, .text = g_intern_string(text)};
        g_free(text);
    } else if (f->action.kind == ACTION_PARTITION) {
        uint16_t *groups = g_memdup2(f->action.groups, nodes * sizeof *groups);
        p.fault.action.groups = groups;
        g_ptr_array_add(pool, groups);
    }
    return p;
}

static void add_happened(const first_run *run, bool with_messages, GPtrArray *pool, GArray *plan)
{
    draft_scope *scope = draft_scope_new(run->text);
    for (guint i = 0; i < run->log->len; i++) {
        const fault *f = &g_array_index(run->log, fault, i);
        bool is_replaced = with_messages && is_about_fate(f);
        if (line_is_random(run, f->line) && !is_replaced) {
            planned p = plan_of(run, f, scope, pool);
            g_array_append_val(plan, p);
        }
    }
    draft_scope_free(scope);
}

static void add_messages(const first_run *run, GArray *plan)
{
    GArray *rules = g_array_new(FALSE, FALSE, sizeof(witnessed_rule));
    witness_misfortunes(run->messages, rules);
    for (guint i = 0; i < rules->len; i++) {
        const witnessed_rule *r = &g_array_index(rules, witnessed_rule, i);
        planned p = {.kind = PLANNED_RULE, .at = r->at, .rule = r->rule};
        g_array_append_val(plan, p);
    }
    g_array_unref(rules);
}

/* Removes the entries after this time. Returns how many faults and requests they are. */
static shrink_size remove_later(GArray *plan, int64_t until)
{
    shrink_size count = {0};
    guint kept = 0;
    for (guint i = 0; i < plan->len; i++) {
        const planned p = g_array_index(plan, planned, i);
        if (p.at <= until) {
            g_array_index(plan, planned, kept++) = p;
        } else {
            count.faults += !plan_is_request(&p);
            count.requests += plan_is_request(&p);
        }
    }
    g_array_set_size(plan, kept);
    return count;
}

/* Without messages, the links lose and duplicate them by chance as before. */
static bool fails_with_plan(first_run *run, bool with_messages, trial *t, GPtrArray *pool,
                            candidate *c)
{
    g_array_set_size(c->plan, 0);
    add_written(run, c->plan);
    add_happened(run, with_messages, pool, c->plan);
    if (with_messages) {
        add_messages(run, c->plan);
    }
    run->later = remove_later(c->plan, t->decided_at);
    plan_sort(c->plan);
    char *text = candidate_text(c);
    t->is_replay = true;
    bool fails = text && trial_fails(t, text, NULL);
    t->is_replay = false;
    g_free(text);
    return fails;
}

/* ------------------------------------------------------------------------------------- settings */

static void refuse_without_keys(const shrink_options *o, GError **error)
{
    g_set_error(error, SHRINK_ERROR, SHRINK_ERROR_BAD,
                "%s: dasim shrink can change the scenario only if its keys stand in "
                "scenario { ... }",
                o->file);
}

static bool loads(void *t, const char *text)
{
    scenario *s = trial_load(t, text, NULL);
    bool is_valid = s != NULL;
    scenario_free(s);
    return is_valid;
}

/* Frees `text`. These are the keys in whose tables the search changes single values. */
static char *with_marked_alternatives(trial *t, char *text)
{
    static const char *const keys[] = {"workload", "links", "expect"};
    for (size_t i = 0; text && i < G_N_ELEMENTS(keys); i++) {
        char *marked = draft_mark_alternative(text, keys[i], loads, t);
        g_free(text);
        text = marked;
    }
    return text;
}

/* The file with the values of --set as defaults. */
static char *text_with_settings(const shrink_options *o, trial *t, GError **error)
{
    scenario_files_add(t->files, o->file, o->text, strlen(o->text));
    scenario *wanted = scenario_load_from(t->files, o->file, o->settings, o->setting_count, o->seed,
                                          o->modules, error);
    char *chosen = wanted == NULL               ? NULL
                   : draft_has_several(o->text) ? draft_choose(o->text, wanted->line)
                                                : g_strdup(o->text);
    char *set = chosen ? draft_with_settings(chosen, wanted->params) : NULL;
    char *text = set ? draft_choose_used(set, loads, t) : NULL; /* the line can mislead */
    if (wanted && text == NULL) {
        refuse_without_keys(o, error);
    }
    g_free(set);
    g_free(chosen);
    scenario_free(wanted);
    return text;
}

/* ---------------------------------------------------------------------------------------- steps */

/* The inconclusive verdict of the property `wanted`. If that is NULL, the first one that is not as
 * expected. Returns NULL if there is none. */
static const run_verdict *find_inconclusive(const GArray *verdicts, const char *wanted)
{
    for (guint i = 0; i < verdicts->len; i++) {
        const run_verdict *v = &g_array_index(verdicts, run_verdict, i);
        if (v->finding.verdict == VERDICT_INCONCLUSIVE &&
            (wanted ? strcmp(v->property->name, wanted) == 0 : !v->as_expected)) {
            return v;
        }
    }
    return NULL;
}

static bool has_verdict(const GArray *verdicts, const char *name)
{
    bool has = false;
    for (guint i = 0; i < verdicts->len; i++) {
        has |= strcmp(g_array_index(verdicts, run_verdict, i).property->name, name) == 0;
    }
    return has;
}

/* Why is there nothing to shrink? */
static void explain_success(const shrink_options *o, const run_result *result, GError **error)
{
    const run_verdict *open = find_inconclusive(result->verdicts, o->property);
    bool has_failed = run_status_outcome(result->status) == OUTCOME_VIOLATED;
    if (result->status == RUN_CALLBACK) {
        g_set_error(error, SHRINK_ERROR, SHRINK_ERROR_BAD, "%s", result->explanation);
    } else if (o->property && !has_verdict(result->verdicts, o->property)) {
        g_set_error(error, SHRINK_ERROR, SHRINK_ERROR_BAD,
                    "%s does not check %s; add expect = { %s = \"holds\" } to the scenario",
                    o->file, o->property, o->property);
    } else if (o->property && open && has_failed) {
        g_set_error(error, SHRINK_ERROR, SHRINK_ERROR_INCONCLUSIVE,
                    "%s with seed %" PRIu64
                    " fails before %s is decided: %s; without --property, that failure is kept",
                    o->file, o->seed, o->property, result->explanation);
    } else if (o->property && open == NULL) {
        g_set_error(error, SHRINK_ERROR, SHRINK_ERROR_NO_FAILURE,
                    "%s with seed %" PRIu64 " does not violate %s", o->file, o->seed, o->property);
    } else if (result->status != RUN_DONE) {
        g_set_error(error, SHRINK_ERROR, SHRINK_ERROR_INCONCLUSIVE,
                    "%s with seed %" PRIu64 " is inconclusive: %s", o->file, o->seed,
                    result->explanation);
    } else if (open) {
        const char *reason = open->finding.reason;
        g_set_error(error, SHRINK_ERROR, SHRINK_ERROR_INCONCLUSIVE,
                    "%s with seed %" PRIu64 " is inconclusive: %s%s%s", o->file, o->seed,
                    open->property->name, reason ? ": " : "", reason ? reason : "");
    } else {
        g_set_error(error, SHRINK_ERROR, SHRINK_ERROR_NO_FAILURE,
                    "%s with seed %" PRIu64 " does not fail: it has no violation", o->file,
                    o->seed);
    }
}

/* The run was cut after these events. Only the whole run shows whether it breaks an expectation,
 * which matters more than a violation that it allows. */
static bool can_fail_later(const run_result *result, uint64_t events)
{
    bool is_open = result->status == RUN_LIMIT && result->events >= events &&
                   find_inconclusive(result->verdicts, NULL) != NULL;
    for (guint i = 0; i < result->verdicts->len; i++) {
        const run_verdict *v = &g_array_index(result->verdicts, run_verdict, i);
        is_open &= v->finding.verdict != VERDICT_VIOLATED ||
                   (v->as_expected && v->expected != EXPECT_VIOLATED);
    }
    return is_open;
}

/* `events`: maximum; 0: none. Returns false if the run does not fail. */
static bool run_until(const shrink_options *o, trial *t, first_run *run, uint64_t events,
                      GError **error)
{
    g_clear_pointer(&run->result, run_result_free);
    scenario_free(run->scenario); /* an earlier run can have changed its variables */
    run->scenario = trial_load(t, run->text, error);
    if (run->scenario == NULL) {
        return false;
    }
    run_observer watches;
    run_options options = {.observers = &watches,
                           .observer_count = 1,
                           .chaos = o->chaos ? chaos_kinds(o->chaos, &run->scenario->world) : 0,
                           .faults_log = run->log,
                           .events = events};
    g_clear_pointer(&run->messages, witness_free);
    g_array_set_size(run->log, 0);
    run->messages = witness_new();
    watches = witness_observer(run->messages);
    run->result = trial_execute(t, run->scenario, options, error);
    if (run->result && events > 0 && o->property == NULL && can_fail_later(run->result, events)) {
        return false;
    }
    return run->result && trial_learn(t, run->result, o->property);
}

/* Some failures, such as tokens that multiply, make a run very long, but show early. */
static bool run_first(const shrink_options *o, trial *t, first_run *run, GError **error)
{
    if (run_until(o, t, run, TRIAL_EVENTS_LONG, error)) {
        return true;
    }
    if (run->result && run->result->status == RUN_LIMIT && run_until(o, t, run, 0, error)) {
        return true;
    }
    if (run->result) {
        explain_success(o, run->result, error);
    }
    return false;
}

/* A position in the faults and in the rules of the scenario. */
typedef struct position {
    guint faults, rules;
} position;

static position end_of(const scenario *s)
{
    return (position){s->faults->len, s->rules->len};
}

/* Finds the position after the first entries, by loading the scenario with only these. Returns
 * false if it is invalid, or if a signal has arrived. */
static bool find_position(trial *t, const first_run *run, guint count, position *out)
{
    if (t->interrupted && *t->interrupted) {
        return false;
    }
    GString *list = g_string_new("{ ");
    for (guint i = 0; i < count; i++) {
        g_string_append_printf(list, "%s,\n", g_array_index(run->entries, draft_entry, i).text);
    }
    g_string_append_c(list, '}');
    char *text = draft_set(run->text, "faults", list->str);
    scenario *s = text ? trial_load(t, text, NULL) : NULL;
    const position all = end_of(run->scenario);
    bool is_valid = s && s->faults->len <= all.faults && s->rules->len <= all.rules;
    *out = is_valid ? end_of(s) : all;
    scenario_free(s);
    g_free(text);
    g_string_free(list, TRUE);
    return is_valid;
}

static bool find_range(trial *t, const first_run *run, guint index, position *begin, position *end)
{
    return find_position(t, run, index, begin) && find_position(t, run, index + 1, end);
}

/* Takes `code`. */
static void add_part(first_run *run, GString *code, int first_line, int last_line)
{
    draft_entry e = {for_file(run, code), first_line, last_line};
    g_array_append_val(run->parts, e);
}

/* Several faults of one call, as in at("1s", crash(0), crash(1)), become parts, so that each can be
 * removed. Returns false if the entry must stay as it is. */
static bool split_call(trial *t, first_run *run, guint index)
{
    const draft_entry *e = &g_array_index(run->entries, draft_entry, index);
    bool shares_line = (index > 0 && e[-1].last_line >= e->first_line) ||
                       (index + 1 < run->entries->len && e[1].first_line <= e->last_line);
    position begin = {0}, end = end_of(run->scenario);
    const guint before = run->parts->len;
    bool can_split =
        !shares_line || (find_range(t, run, index, &begin, &end) && begin.rules == end.rules);
    for (guint i = begin.faults; i < end.faults && can_split; i++) {
        const fault *f = &g_array_index(run->scenario->faults, fault, i);
        if (has_line(e, f->line)) {
            GString *code = g_string_new(NULL);
            can_split = write_fault(code, f, &run->scenario->world);
            add_part(run, code, e->first_line, e->last_line);
        }
    }
    return can_split && run->parts->len >= before + 2;
}

/* Makes a part of each fault and rule that a variable or a function gives. Returns the line of one
 * that is more than data; 0: there is none. */
static int split_value(first_run *run, position begin, position end)
{
    const scenario *s = run->scenario;
    int wrong = 0;
    for (guint i = begin.faults; i < end.faults; i++) {
        const fault *f = &g_array_index(s->faults, fault, i);
        GString *code = g_string_new(NULL);
        if (!write_fault(code, f, &s->world)) {
            bool is_logged = is_random(f) && f->action.kind != ACTION_CALL;
            run->lacks_text |= is_logged;
            wrong = is_logged ? wrong : f->line;
        }
        add_part(run, code, f->line, f->line);
    }
    for (guint i = begin.rules; i < end.rules; i++) {
        const message_rule *rule = &g_array_index(s->rules, message_rule, i);
        GString *code = g_string_new(NULL);
        wrong = write_rule(code, rule) ? wrong : rule->line;
        add_part(run, code, rule->line, rule->line);
    }
    return wrong;
}

static void split_entries(trial *t, first_run *run)
{
    for (guint i = 0; i < run->entries->len;) {
        const draft_entry *e = &g_array_index(run->entries, draft_entry, i);
        const guint before = run->parts->len;
        position begin, end;
        bool is_split = draft_is_fault_call(e->text) ? split_call(t, run, i)
                                                     : find_range(t, run, i, &begin, &end) &&
                                                           split_value(run, begin, end) == 0;
        if (!is_split) {
            const draft_entry whole = {g_strdup(e->text), e->first_line, e->last_line};
            g_array_set_size(run->parts, before);
            g_array_append_val(run->parts, whole);
        }
        if (run->parts->len == before) { /* it can be nil, which no fault may follow */
            g_array_remove_index(run->entries, i);
        } else {
            i++;
        }
    }
}

static bool read_entries(const shrink_options *o, trial *t, const char *text, first_run *run,
                         GError **error)
{
    if (!draft_can_set(text, "faults")) {
        refuse_without_keys(o, error);
        return false;
    }
    run->random_lines = random_lines_of(run->scenario);
    run->parts = draft_entries_new();
    run->entries = draft_entries(text, "faults");
    if (run->entries) {
        split_entries(t, run);
        return true;
    }
    const draft_entry all = {.text = draft_value(text, "faults")}; /* a variable or a call */
    run->entries = g_array_append_val(draft_entries_new(), all);
    int wrong = split_value(run, (position){0}, end_of(run->scenario));
    if (wrong > 0) {
        g_set_error(
            error, SHRINK_ERROR, SHRINK_ERROR_BAD,
            "%s:%d: dasim shrink can keep this fault only if it stands in scenario { faults "
            "= { ... } }, in a plain list without indices",
            o->file, wrong);
    }
    return wrong == 0;
}

/* Returns false and an error if a random fault cannot be written as a single one. */
static bool can_write(const shrink_options *o, const first_run *run, GError **error)
{
    GString *text = g_string_new(NULL);
    const fault *wrong = NULL;
    for (guint i = 0; i < run->log->len && wrong == NULL; i++) {
        const fault *f = &g_array_index(run->log, fault, i);
        wrong =
            line_is_random(run, f->line) && !write_fault(text, f, &run->scenario->world) ? f : NULL;
    }
    if (wrong) {
        g_set_error(error, SHRINK_ERROR, SHRINK_ERROR_BAD,
                    "%s:%d: dasim shrink cannot write this random %s() as one at a fixed time%s",
                    o->file, wrong->line, action_name(wrong->action.kind),
                    wrong->action.kind == ACTION_QUALITY
                        ? "; has its empirical() more than 1,000 values?"
                        : "");
    }
    g_string_free(text, TRUE);
    return wrong == NULL;
}

/* Why does the candidate not fail? The file can have replaced a function such as slow(). */
static void explain_refusal(const shrink_options *o, trial *t, const candidate *c, GError **error)
{
    GError *invalid = NULL;
    char *text = candidate_text(c);
    scenario *s = trial_load(t, text ? text : "", &invalid);
    if (invalid) {
        g_set_error(error, SHRINK_ERROR, SHRINK_ERROR_BAD,
                    "%s: the faults of the run cannot be written into this file one by one: %s",
                    o->file, invalid->message);
        g_error_free(invalid);
    } else {
        g_set_error(error, SHRINK_ERROR, SHRINK_ERROR_BAD,
                    "%s with seed %" PRIu64
                    " does not fail if its random faults happen at fixed times",
                    o->file, o->seed);
    }
    scenario_free(s);
    g_free(text);
}

/* Crashes of clients can repeat their requests for as long as the run lasts, so a wait that an
 * early fault has caused can be dated after thousands of others. This tries only the first ones. */
static bool fails_with_first_faults(first_run *run, trial *t, GPtrArray *pool, candidate *c)
{
    enum { GROWTH = 4, FAULTS_MAX = 256 };
    if (t->property == NULL || t->is_safety || run->log->len <= FAULTS_MAX) {
        return false;
    }
    const int64_t decided_at = t->decided_at, at = t->at;
    const guint permanent = t->permanent->len;
    bool fails = false;
    for (guint count = 1; count <= FAULTS_MAX && !fails; count *= GROWTH) {
        t->at = at;
        t->decided_at = g_array_index(run->log, fault, count - 1).at;
        /* The repair of an outage can be among the faults that are left out. */
        fails = fails_with_plan(run, true, t, pool, c) && t->permanent->len <= permanent;
    }
    t->decided_at = decided_at;
    t->at = fails ? t->at : at;
    return fails;
}

/* Tries the ways to write the faults until `decided_at`, the most useful one first. */
static bool find_plan(first_run *run, trial *t, GPtrArray *pool, candidate *out)
{
    run->keeps_random = false;
    candidate certain = candidate_copy(out);
    candidate_remove_chances(&certain);
    if (fails_with_plan(run, true, t, pool, &certain)) {
        candidate_clear(out);
        *out = certain;
        return true;
    }
    candidate_clear(&certain);
    if (fails_with_plan(run, true, t, pool, out) || fails_with_plan(run, false, t, pool, out) ||
        fails_with_first_faults(run, t, pool, out)) {
        return true;
    }
    /* A fault of when() happens directly after its record, which no fixed time can say. And
     * every() can cause more faults than a file has room for. */
    candidate written = candidate_copy(out);
    run->keeps_random = true;
    if (fails_with_plan(run, false, t, pool, &written)) {
        candidate_clear(out);
        *out = written;
        return true;
    }
    candidate_clear(&written);
    return false;
}

/* While clients wait for ever, thousands of random faults can follow: too many for a file. */
static bool find_plan_until_violation(first_run *run, trial *t, GPtrArray *pool, candidate *out)
{
    t->decided_at = t->at;
    const bool is_found = find_plan(run, t, pool, out);
    t->decided_at = INT64_MAX;
    return is_found;
}

static bool find_candidate(const shrink_options *o, trial *t, const char *text, first_run *run,
                           GPtrArray *pool, candidate *out, GError **error)
{
    if (!run_first(o, t, run, error) || !read_entries(o, t, text, run, error) ||
        !can_write(o, run, error)) {
        return false;
    }
    *out = candidate_new(run->scenario, text, o->seed);
    if (o->keeps_nodes) {
        out->nodes_min = out->nodes;
    } else if (!t->is_safety) {
        candidate_keep_counted_nodes(out);
    }
    if (find_plan(run, t, pool, out) || (trial_take_whole_run(t) && find_plan(run, t, pool, out))) {
        return true;
    }
    candidate shorter = candidate_copy(out);
    if (t->property && !t->is_safety && find_plan_until_violation(run, t, pool, &shorter)) {
        candidate_clear(out);
        *out = shorter;
        return true;
    }
    candidate_clear(&shorter);
    explain_refusal(o, t, out, error);
    candidate_clear(out);
    return false;
}

bool first_candidate(const shrink_options *o, trial *t, GPtrArray *pool, candidate *out,
                     shrink_size *later, GError **error)
{
    char *text = with_marked_alternatives(t, text_with_settings(o, t, error));
    first_run run = {.text = text, .log = g_array_new(FALSE, FALSE, sizeof(fault))};
    bool found = text && find_candidate(o, t, text, &run, pool, out, error);
    *later = run.later;
    later->can_have_more = later->faults > 0 && run.result && run.result->status == RUN_LIMIT;
    if (run.entries) {
        g_array_unref(run.entries);
        g_array_unref(run.parts);
    }
    g_clear_pointer(&run.random_lines, g_hash_table_destroy);
    if (run.messages) {
        witness_free(run.messages);
    }
    g_array_unref(run.log);
    run_result_free(run.result);
    scenario_free(run.scenario);
    g_free(text);
    return found;
}
