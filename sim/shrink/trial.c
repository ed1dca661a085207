#include "shrink/trial.h"

#include "base/cut_text.h"
#include "observe/breaches.h"
#include "run/session.h"
#include "run/summary.h"
#include "script/source.h"
#include "shrink/draft.h"
#include "text/digits.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

/* A draft can need more events than the first run, but then it is hardly smaller. */
enum { EVENTS_TIMES = 4, EVENTS_MORE = 10000 };

void trial_begin(trial *t)
{
    scenario_label_prints(t->prints ? t->file : "");
    t->files = scenario_files_new();
    t->holding = g_hash_table_new(g_str_hash, g_str_equal);
    t->outcomes = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
}

void trial_end(trial *t)
{
    scenario_label_prints(NULL);
    scenario_files_free(t->files);
    g_hash_table_destroy(t->outcomes);
    g_hash_table_destroy(t->holding);
    g_clear_pointer(&t->permanent, g_array_unref);
    losses_free(t->losses);
    fault_model_free(t->model);
    fault_model_free(t->first_model);
    g_free(t->reason);
    g_free(t->own_words);
    g_free(t->assertion);
    g_free(t->first_text);
    g_free(t->error);
    g_free(t->builds);
}

scenario *trial_load(trial *t, const char *text, GError **error)
{
    scenario_files_add(t->files, t->file, text, strlen(text));
    return scenario_load_from(t->files, t->file, NULL, 0, t->seed, t->modules, error);
}

run_result *trial_execute(trial *t, scenario *s, run_options options, GError **error)
{
    run_observer observers[RUN_OBSERVERS_MAX];
    g_assert(options.observer_count + 2 <= RUN_OBSERVERS_MAX);
    for (size_t i = 0; i < options.observer_count; i++) {
        observers[i] = options.observers[i];
    }
    losses_free(t->losses);
    t->losses = losses_new();
    observers[options.observer_count++] = losses_observer(t->losses);
    fault_model_free(t->model);
    t->model = fault_model_new(s);
    observers[options.observer_count++] = fault_model_observer(t->model);
    options.observers = observers;
    options.interrupted = t->interrupted;
    t->limit = options.events < s->events ? options.events : 0;
    return run_scenario(s, t->seed, &options, error);
}

static bool is_cut(const trial *t, const run_result *result)
{
    return result->status == RUN_LIMIT && t->limit > 0 && result->events >= t->limit;
}

/* A property() that is checked at the end of a run can be true at the end of a longer one. */
static bool depends_on_end(const run_verdict *v)
{
    return v && scenario_owns(v->property) && !v->finding.is_final;
}

static bool is_failure(run_status status)
{
    return status == RUN_CHECK || status == RUN_CRASH;
}

static bool has_process_asserted(const run_result *result)
{
    return result->status == RUN_CHECK && world_failure(result->world) == NULL;
}

/* Has an assertion failed in a process, or in an algorithm that the scenario defines? */
static bool has_scenario_asserted(const run_result *result)
{
    const module_failure *f = world_failure(result->world);
    return result->status == RUN_CHECK &&
           (f == NULL || scenario_components_in_lua(result->session->scenario) >> f->component & 1);
}

/* The violation that the run shows first; those without a record, whose number is 0, come last. */
static const run_verdict *first_violation(const GArray *verdicts, const char *wanted,
                                          bool is_expected)
{
    const run_verdict *first = NULL;
    for (guint i = 0; i < verdicts->len; i++) {
        const run_verdict *v = &g_array_index(verdicts, run_verdict, i);
        bool is_wanted = v->finding.verdict == VERDICT_VIOLATED && v->as_expected == is_expected &&
                         (!wanted || strcmp(v->property->name, wanted) == 0);
        if (is_wanted && (first == NULL || v->finding.record - 1 < first->finding.record - 1)) {
            first = v;
        }
    }
    return first;
}

static void count_requests(trial *t, const run_result *result)
{
    const GArray *listed = result->session->scenario->faults;
    missed_fault missed;
    t->missed_requests = 0;
    for (uint32_t next = 0;
         faults_missed(result->session->faults, result->world, &next, &missed);) {
        t->missed_requests +=
            missed.action && missed.action->kind == ACTION_REQUEST && missed.made == 0;
    }
    t->requests = -t->missed_requests;
    for (guint i = 0; i < listed->len; i++) {
        t->requests += g_array_index(listed, fault, i).action.kind == ACTION_REQUEST;
    }
}

/* A split has two sides here: that of node 0, and all other nodes. */
static majority majority_of(const scenario *s, const GArray *permanent, uint32_t nodes)
{
    enum { IS_SPLIT = 1, IS_STOPPED = 2 };
    guint8 *marks = g_new0(guint8, nodes);
    uint32_t count[(IS_SPLIT | IS_STOPPED) + 1] = {0};
    for (guint i = 0; i < permanent->len; i++) {
        const outage *o = &g_array_index(permanent, outage, i);
        if (o->kind <= OUTAGE_SPLIT && o->node < nodes) {
            marks[o->node] |= o->kind == OUTAGE_SPLIT ? IS_SPLIT : IS_STOPPED;
        }
    }
    for (uint32_t node = 0; node < nodes; node++) {
        count[marks[node]]++;
    }
    const guint8 smaller = count[0] < count[IS_SPLIT] ? 0 : IS_SPLIT;
    majority m = {.exists = MAX(count[0], count[IS_SPLIT]) > nodes / 2};
    for (uint32_t node = 0; node < nodes; node++) {
        m.cut_off += marks[node] == smaller && node_has_work(s, node);
    }
    g_free(marks);
    return m;
}

static int64_t time_of(const run_verdict *v)
{
    return v && v->finding.record > 0 ? v->finding.at : -1;
}

static GArray *permanent_of(const run_result *result)
{
    return faults_permanent(result->session->faults, result->status != RUN_DONE);
}

static loss_kind loss_of(const trial *t, const run_result *result)
{
    GArray *permanent = permanent_of(result);
    loss_kind loss = losses_of_working_nodes(t->losses, result->session->scenario, permanent);
    g_array_unref(permanent);
    return loss;
}

static void learn_what_holds(trial *t, const run_result *result)
{
    g_hash_table_remove_all(t->holding);
    for (guint i = 0; i < result->verdicts->len; i++) {
        const run_verdict *v = &g_array_index(result->verdicts, run_verdict, i);
        if (v->finding.verdict == VERDICT_HOLDS) {
            g_hash_table_add(t->holding, (gpointer)(uintptr_t)g_intern_string(v->property->name));
        }
    }
}

static void keep_further_violations(trial *t, const run_result *result)
{
    t->further_count = 0;
    for (guint i = 0; i < result->verdicts->len; i++) {
        const run_verdict *v = &g_array_index(result->verdicts, run_verdict, i);
        const char *name = v->finding.verdict == VERDICT_VIOLATED && !v->as_expected
                               ? g_hash_table_lookup(t->holding, v->property->name)
                               : NULL;
        if (name && t->further_count++ == 0) {
            t->further = name;
        }
    }
}

static void take(trial *t, const run_result *result, const run_verdict *v)
{
    const char *reason = v ? v->finding.reason : result->explanation;
    g_free(t->reason);
    t->reason = g_strdup(reason ? reason : "");
    t->at = time_of(v);
    t->is_long = result->status == RUN_LIMIT;
    t->is_cut = is_cut(t, result);
    t->is_final = v && v->finding.is_final;
    t->expected = v ? v->expected : EXPECT_HOLDS;
    t->nodes = world_nodes(result->world);
    keep_further_violations(t, result);
    count_requests(t, result);
    t->acts = faults_acts(result->session->faults);
    g_clear_pointer(&t->permanent, g_array_unref);
    t->permanent = permanent_of(result);
    t->majority = majority_of(result->session->scenario, t->permanent, t->nodes);
}

/* The function that failed in a foreign module, and its caller: "free, list_remove". */
static size_t last_calls_length(const module_failure *f)
{
    size_t length = strcspn(f->calls, ",");
    return length + (f->calls[length] ? 1 + strcspn(f->calls + length + 1, ",") : 0);
}

/* "a (line 4) waits for resource 1, which b holds; ...": compares the part before the semicolon,
 * but not its numbers, which are lines, times and records. */
static bool is_same_reason(const char *a, const char *b)
{
    return have_same_words(a, b, ";");
}

/* The condition of an assertion identifies it: its line can move. In Lua, its words do, which can
 * contain times and other numbers of the run. */
static bool is_same_module_failure(const module_failure *a, const trial *t)
{
    const module_failure *b = &t->module;
    size_t length = last_calls_length(a);
    const bool has_text = t->is_own ? is_same_reason(a->text, b->text) : !strcmp(a->text, b->text);
    return a->error == b->error && (a->error != MODULE_CHECK || t->any_text || has_text) &&
           length == last_calls_length(b) && strncmp(a->calls, b->calls, length) == 0;
}

static bool has_race(const run_result *result)
{
    bool has = false;
    for (guint i = 0; i < result->verdicts->len; i++) {
        const run_verdict *v = &g_array_index(result->verdicts, run_verdict, i);
        has |=
            v->finding.verdict == VERDICT_VIOLATED && strcmp(v->property->name, "race_free") == 0;
    }
    return has;
}

/* The assumptions that the run has broken. Timeouts count only until the violation `v`, which can
 * be NULL. */
static uint32_t broken_assumptions(const trial *t, const run_result *result, const run_verdict *v)
{
    bool is_dated = v && !v->property->liveness && v->finding.record > 0;
    moment_of_run until = is_dated ? (moment_of_run){v->finding.record, v->finding.at}
                                   : (moment_of_run){UINT64_MAX, INT64_MAX};
    return breaches_broken(result->breaches, result->world) |
           (summary_doubts_timing(result, until, t->usual_latency) ? DASIM_TIMELY : 0);
}

/* The words that a property() has returned, without numbers, their units, and punctuation. Its
 * reason is: "STATEMENT" is false at 32.0 ms: WORDS */
static char *own_words(const char *reason)
{
    const char *when = reason ? strstr(reason, "\" is false ") : NULL;
    char *words = without_numbers(when && strchr(when, ':') ? strchr(when, ':') : ""), *end = words;
    for (const char *next = words; *next; next++) {
        if (g_ascii_isalpha(*next) || (*next & 0x80)) {
            *end++ = *next;
        }
    }
    *end = '\0';
    return words;
}

/* One property() can check several things, and only its words tell them apart. */
static bool has_other_words(const trial *t, const run_verdict *v)
{
    char *words = t->own_words && v ? own_words(v->finding.reason) : NULL;
    bool has = words && strcmp(words, t->own_words) != 0;
    g_free(words);
    return has;
}

/* The line in which an assertion of the scenario has failed; 0: it is not known. */
static int line_of_assertion(const run_result *result)
{
    const module_failure *failure = world_failure(result->world);
    if (failure) {
        return (int)failure->line;
    }
    const char *file = result->session->scenario->file, *place = strstr(result->explanation, file);
    const char *after = place ? place + strlen(file) : "";
    return *after == ':' ? (int)strtol(after + 1, NULL, 10) : 0;
}

/* The line from its first assertion on, for g_free(). Drafts can renumber a node before it. */
static char *code_of_assertion(const char *text, int line)
{
    const char *start = text + source_line_start(&(source){text, strlen(text)}, line);
    const gssize size = (gssize)strcspn(start, "\n");
    const char *call = g_strstr_len(start, size, "assert");
    call = call ? call : g_strstr_len(start, size, "check");
    return call ? g_strndup(call, (gsize)(start + size - call)) : g_strndup(start, (gsize)size);
}

/* The words of two assertions can differ only in their lines, and drafts move the lines. So the
 * code decides, unless the draft has changed it. */
static bool is_other_assertion(const trial *t, const run_result *result)
{
    if (t->assertion == NULL || !has_scenario_asserted(result)) {
        return false;
    }
    const int line = line_of_assertion(result);
    char *draft = scenario_text(result->session->scenario), *code = code_of_assertion(draft, line);
    const bool is_other =
        draft_original_line(draft, line, t->first_text) > 0 && strcmp(code, t->assertion) != 0;
    g_free(code);
    g_free(draft);
    return is_other;
}

static void learn_assertion(trial *t, const run_result *result)
{
    g_clear_pointer(&t->assertion, g_free);
    g_clear_pointer(&t->first_text, g_free);
    if (t->property == NULL && t->is_own && line_of_assertion(result) > 0) {
        t->first_text = scenario_text(result->session->scenario);
        t->assertion = code_of_assertion(t->first_text, line_of_assertion(result));
    }
}

/* Nobody has called an election that is needed. That also blocks a lock above it. */
static bool lacks_request(const run_result *result)
{
    bool lacks = false;
    for (guint i = 0; i < result->verdicts->len; i++) {
        lacks |= g_array_index(result->verdicts, run_verdict, i).finding.lacks_request;
    }
    return lacks;
}

/* Does the run fail for a reason that the first run has not had? */
static bool has_new_reason(const trial *t, const run_result *result, const run_verdict *v)
{
    return (t->kept & broken_assumptions(t, result, v)) || loss_of(t, result) > t->loss ||
           (t->first_model && fault_model_exceeds(t->model, t->first_model)) ||
           (t->must_end && result->status == RUN_LIMIT) ||
           (t->has_requests && v && v->property->liveness && lacks_request(result)) ||
           has_other_words(t, v);
}

static char *builds_of(const scenario *s)
{
    GString *words = g_string_new(NULL);
    for (uint32_t i = 0; i < s->world.stack_size; i++) {
        char *bytes, text[33];
        gsize size;
        if (s->stack[i].is_from_elsewhere &&
            g_file_get_contents(s->stack[i].file, &bytes, &size, NULL)) {
            digest_text(digest_of(bytes, size), text);
            g_string_append_printf(words, ", module %.8s", text);
            g_free(bytes);
        }
    }
    return g_string_free(words, FALSE);
}

bool trial_learn(trial *t, const run_result *result, const char *wanted)
{
    const run_verdict *unexpected = first_violation(result->verdicts, wanted, false);
    const run_verdict *v =
        unexpected ? unexpected : first_violation(result->verdicts, wanted, true);
    const bool is_violated_before = unexpected && !unexpected->property->liveness &&
                                    !depends_on_end(unexpected) &&
                                    unexpected->finding.at < world_now(result->world);
    bool has_failed = is_failure(result->status) && wanted == NULL && !is_violated_before;
    if (result->status == RUN_CALLBACK && !result->has_late_error && !unexpected && !wanted) {
        return false; /* the error matters more than a violation that the scenario allows */
    }
    if (!has_failed && (v == NULL || (depends_on_end(v) && is_cut(t, result)))) {
        return false;
    }
    t->property = has_failed ? NULL : g_intern_string(v->property->name);
    t->is_of_process = has_failed && has_process_asserted(result);
    if (has_failed && !t->is_of_process) {
        t->module = *world_failure(result->world);
    }
    t->needs_all_work =
        !has_failed && is_strong_validity(v->property, world_config_of(result->world));
    /* A violated safety property stays violated, and nearly every event writes a record. */
    bool is_early =
        !has_failed && !v->property->liveness && !t->needs_all_work && v->finding.record > 0;
    uint64_t needed = is_early ? v->finding.record : result->events;
    t->decided_at = is_early && !depends_on_end(v) ? v->finding.at : INT64_MAX;
    t->events = EVENTS_TIMES * needed + EVENTS_MORE;
    t->must_end = result->status != RUN_LIMIT;
    t->events_max = t->must_end ? EVENTS_TIMES * result->events + EVENTS_MORE : TRIAL_EVENTS_LONG;
    t->loss = loss_of(t, result);
    fault_model_free(t->first_model);
    t->first_model = g_steal_pointer(&t->model);
    fault_model_complete(t->first_model, result);
    /* For a hang, reduce_parts() knows better which processes are needed. */
    t->has_race = (has_failed || v->property != &every_process_ends) && has_race(result);
    t->usual_latency =
        distribution_sample(&world_config_of(result->world)->network.usual.delay, UINT64_MAX / 2);
    t->kept = ~broken_assumptions(t, result, has_failed ? NULL : v);
    t->is_safety = !has_failed && !v->property->liveness && !scenario_owns(v->property);
    t->needs_majority = !has_failed && !t->is_safety && (t->kept & DASIM_NO_CRASH);
    t->has_requests = has_failed || !lacks_request(result);
    g_free(t->own_words);
    t->own_words = !has_failed && scenario_owns(v->property) ? own_words(v->finding.reason) : NULL;
    t->is_own = has_failed ? has_scenario_asserted(result) : scenario_owns(v->property);
    t->has_error = result->status == RUN_CALLBACK;
    learn_assertion(t, result);
    learn_what_holds(t, result);
    t->builds = t->builds ? t->builds : builds_of(result->session->scenario);
    take(t, result, has_failed ? NULL : v);
    return true;
}

bool trial_take_whole_run(trial *t)
{
    if (t->decided_at == INT64_MAX) {
        return false;
    }
    t->decided_at = INT64_MAX;
    t->events = MAX(t->events, t->events_max);
    g_hash_table_remove_all(t->outcomes); /* their runs can have been too short */
    return true;
}

typedef enum draft_outcome {
    DRAFT_UNKNOWN,
    DRAFT_FAILS,
    DRAFT_WORKS,
    DRAFT_HANGS,     /* it does not have the failure, but a process waits for ever */
    DRAFT_HAS_ERROR, /* the same, but a function of the scenario fails */
    DRAFT_HAS_NEW_REASON
} draft_outcome;

/* The run has the failure of the first one. */
static draft_outcome take_unless_new(trial *t, const run_result *result, const run_verdict *v)
{
    /* A replay lacks the faults after the violation, so it can break further assumptions: a message
     * that a later crash has destroyed now arrives late. That is no new reason. */
    if (t->is_replay && time_of(v) == t->at) {
        t->kept &= ~broken_assumptions(t, result, v);
        t->loss = MAX(t->loss, loss_of(t, result));
        t->must_end &= result->status != RUN_LIMIT;
    }
    if (has_new_reason(t, result, v)) {
        return DRAFT_HAS_NEW_REASON;
    }
    if (!t->any_reason) {
        take(t, result, v);
    }
    return DRAFT_FAILS;
}

/* Does the run have the failure of the first one? Sets `*found` if that is a violation. */
static bool has_failure(const trial *t, const run_result *result, const run_verdict **found)
{
    if (result->status == RUN_CALLBACK && !t->has_error) { /* it can name a node that was removed */
        return false;
    }
    if (is_other_assertion(t, result)) {
        return false;
    }
    if (t->property == NULL) {
        const module_failure *failure = world_failure(result->world);
        return t->is_of_process ? has_process_asserted(result) &&
                                      is_same_reason(result->explanation, t->reason) &&
                                      (!t->has_race || has_race(result))
                                : failure && is_same_module_failure(failure, t);
    }
    for (guint i = 0; i < result->verdicts->len && (!t->has_race || has_race(result)); i++) {
        const run_verdict *v = &g_array_index(result->verdicts, run_verdict, i);
        const char *reason = v->finding.reason ? v->finding.reason : "";
        if (v->finding.verdict == VERDICT_VIOLATED && strcmp(v->property->name, t->property) == 0 &&
            (!t->same_words || is_same_reason(reason, t->reason))) {
            *found = v;
            return true;
        }
    }
    return false;
}

static bool has_hang(const run_result *result)
{
    bool has = false;
    for (guint i = 0; i < result->verdicts->len; i++) {
        const run_verdict *v = &g_array_index(result->verdicts, run_verdict, i);
        has |= v->property == &every_process_ends && v->finding.verdict == VERDICT_VIOLATED;
    }
    return has;
}

static draft_outcome outcome_of(trial *t, const run_result *result)
{
    const run_verdict *v = NULL;
    if (t->is_of_function && (result->status == RUN_CALLBACK || has_process_asserted(result))) {
        return DRAFT_FAILS;
    }
    if (has_failure(t, result, &v)) {
        return take_unless_new(t, result, v);
    }
    return result->status == RUN_CALLBACK ? DRAFT_HAS_ERROR
           : has_hang(result)             ? DRAFT_HANGS
                                          : DRAFT_WORKS;
}

/* Most drafts work, and a short run is enough to refuse them. */
static bool needs_longer_run(const trial *t, const run_result *result)
{
    const run_verdict *v = NULL;
    return is_cut(t, result) && t->limit < t->events_max && has_failure(t, result, &v) &&
           (t->must_end || depends_on_end(v));
}

static bool counts_as_failure(const trial *t, draft_outcome outcome)
{
    return outcome == DRAFT_FAILS ||
           (t->any_reason && (outcome == DRAFT_HAS_NEW_REASON || outcome == DRAFT_HAS_ERROR));
}

/* As in a search, the error of a handler in Lua is a failure without a line. Its text lacks the
 * final "(ping in on_message on node 0 ...)". */
static module_failure failure_in(const run_result *result)
{
    module_failure f = {0};
    const char *end = result->status == RUN_CALLBACK ? g_strrstr(result->explanation, " (") : NULL;
    if (world_failure(result->world)) {
        f = *world_failure(result->world);
    } else if (end) {
        world_last_handler(result->world, &f);
        f.at = world_now(result->world);
        const int length = (int)(end - result->explanation);
        g_snprintf(f.text, sizeof f.text, "%.*s", length, result->explanation);
        mark_cut(f.text, sizeof f.text, length);
    }
    return f;
}

bool trial_fails(trial *t, const char *text, const run_options *options)
{
    run_options choices = options ? *options : (run_options){0};
    bool interrupted = t->interrupted && *t->interrupted;
    char *key = g_strdup_printf("%" PRIu64 " %s", t->seed, text);
    draft_outcome known = (draft_outcome)GPOINTER_TO_INT(g_hash_table_lookup(t->outcomes, key));
    bool needs_run = known == DRAFT_UNKNOWN || (known == DRAFT_FAILS && !t->any_reason);
    if (!needs_run || t->runs >= t->runs_max || interrupted) {
        g_free(key);
        t->hangs = known == DRAFT_HANGS;
        return !needs_run && counts_as_failure(t, known);
    }
    scenario *s = trial_load(t, text, NULL);
    /* Observers must see only one run. */
    choices.events = choices.observer_count > 0 ? MAX(t->events, t->events_max) : t->events;
    run_result *result = s ? trial_execute(t, s, choices, NULL) : NULL;
    if (result && needs_longer_run(t, result)) {
        run_result_free(result);
        scenario_free(s); /* the run can have changed its variables */
        s = trial_load(t, text, NULL);
        choices.events = t->events_max;
        result = s ? trial_execute(t, s, choices, NULL) : NULL;
    }
    draft_outcome outcome = result ? outcome_of(t, result) : DRAFT_WORKS;
    bool fails = counts_as_failure(t, outcome);
    t->found = result ? failure_in(result) : (module_failure){0};
    t->hangs = outcome == DRAFT_HANGS;
    t->runs += result != NULL;
    t->all_events += result ? result->events : 0;
    g_free(t->error);
    t->error =
        result && !fails && result->status == RUN_CALLBACK ? g_strdup(result->explanation) : NULL;
    g_hash_table_replace(t->outcomes, key, GINT_TO_POINTER(outcome));
    run_result_free(result);
    scenario_free(s);
    return fails;
}
