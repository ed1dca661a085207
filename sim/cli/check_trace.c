/* dasim check-trace: checks all properties of a recorded run again. */
#include "cli/tracing.h"

#include "run/summary.h"
#include "script/invariants.h"
#include "text/escape.h"

#include <inttypes.h>
#include <string.h>

static const option options[] = {
    {"quiet", NULL, "print only errors; the exit status contains the result"},
    {0},
};

typedef struct checking {
    const char *file;
    native_trace *trace;
    world *world;
    digest *digest;
    checker *checker;
    GArray *verdicts;   /* run_verdict */
    int reading;        /* exit status of reading the trace */
    scenario *scenario; /* NULL: it defines no properties, or cannot be loaded */
    char *missing;      /* why the properties of the scenario are not checked; NULL: they are */
} checking;

/* Returns true if the text has the word `property` before a bracket. */
static bool calls_property(const source_file *file)
{
    static const char word[] = "property";
    const char *at = file->bytes, *end = at + file->size;
    while ((at = g_strstr_len(at, end - at, word)) != NULL) {
        at += strlen(word);
        while (at < end && g_ascii_isspace(*at)) {
            at++;
        }
        if (at < end && *at == '(') {
            return true;
        }
    }
    return false;
}

/* Usually the verdicts of the live run show it. But an incomplete trace has none, and a property of
 * the scenario can have the name of one of dasim. */
static bool defines_properties(const export_end *end, const source_file *file)
{
    for (size_t i = 0; i < end->verdict_count; i++) {
        if (property_find(end->verdicts[i].property) == NULL) {
            return true;
        }
    }
    return file && file->bytes && calls_property(file);
}

/* The scenario is needed only for the properties that it defines: the trace has all else. So other
 * traces can be checked without the modules of their run. */
static void load_scenario(checking *c, const arguments *a)
{
    const export_about *about = native_about(c->trace);
    const source_file *file = about->file_count > 0 ? &about->files[0] : NULL;
    GError *error = NULL;
    if (!defines_properties(native_end(c->trace), file)) {
        return;
    }
    if (file == NULL || file->bytes == NULL) {
        c->missing = g_strdup("the trace does not contain its text");
        return;
    }
    catalogue *modules = arguments_catalogue(a);
    c->scenario = scenario_load_recorded(about->files, about->file_count, about->settings,
                                         about->seed, modules, &error);
    catalogue_free(modules);
    if (error) {
        c->missing = g_strdup(error->message);
        g_error_free(error);
    }
}

static const property *const *properties_of(const checking *c)
{
    return c->scenario ? (const property *const *)c->scenario->properties->pdata : property_all();
}

static const export_verdict *recorded(const checking *c, const char *name)
{
    const export_end *end = native_end(c->trace);
    for (size_t i = 0; i < end->verdict_count; i++) {
        if (strcmp(end->verdicts[i].property, name) == 0) {
            return &end->verdicts[i];
        }
    }
    return NULL;
}

/* A violation at another time is another one, which the live run has not had. */
static bool contradicts(const finding *now, const export_verdict *then)
{
    return now->verdict != VERDICT_INCONCLUSIVE &&
           (now->verdict != then->verdict ||
            (now->verdict == VERDICT_VIOLATED && now->at != then->at));
}

/* A property of the scenario cannot decide more than in the live run: a trace does not show that a
 * function has failed, or that the run was halted. And processes and functions for on() or call()
 * do not run here. If the property reads their variables, its verdict says nothing. */
static void withdraw_contradictions(checking *c)
{
    static const char differs[] =
        "the function gives another verdict than in the live run; does it read a variable that "
        "another function changes? A trace does not contain such variables, nor all states between "
        "the events of one instant";
    for (guint i = 0; i < c->verdicts->len; i++) {
        run_verdict *v = &g_array_index(c->verdicts, run_verdict, i);
        const export_verdict *then = recorded(c, v->property->name);
        if (!scenario_owns(v->property) || then == NULL) {
            continue;
        }
        if (then->verdict == VERDICT_INCONCLUSIVE) {
            finding_clear(&v->finding);
            v->finding =
                (finding){VERDICT_INCONCLUSIVE, then->record, then->at, g_strdup(then->reason)};
        } else if (contradicts(&v->finding, then)) {
            finding_clear(&v->finding);
            v->finding = (finding){.verdict = VERDICT_INCONCLUSIVE, .reason = g_strdup(differs)};
        } else if (v->finding.verdict == VERDICT_VIOLATED) { /* a variable can be in the words */
            g_free(v->finding.reason);
            v->finding.reason = g_strdup(then->reason);
            v->finding.record = then->record;
        }
        v->as_expected = verdict_is_expected(v->finding.verdict, v->expected);
    }
}

/* Also true for the copy of an incomplete trace. */
static bool is_incomplete(const export_end *end)
{
    return end->digest[0] == '\0';
}

static void note_known_events(const checking *c)
{
    for (const property *const *p = properties_of(c); *p; p++) {
        const export_verdict *then = recorded(c, (*p)->name);
        if (then && then->verdict == VERDICT_VIOLATED) {
            invariant_note_event(*p, then->record);
        }
    }
}

static void on_epilogue(void *context)
{
    checking *c = context;
    checker_begin_epilogue(c->checker, c->world, native_end(c->trace)->unrecorded);
    world_remove_observers(c->world);
    checker_observe(c->checker, c->world);
}

static void judge(checking *c)
{
    const export_end *end = native_end(c->trace);
    run_end how = end_of_status(export_last_status(end));
    how.has_events = end->has_events;
    how.unrecorded = end->unrecorded;
    how.cuts_event |= end->is_halted || is_incomplete(end); /* a frame can end with any record */
    checker_finish(c->checker, c->world, how, c->verdicts);
    withdraw_contradictions(c);
    verdicts_name_processes(c->verdicts, end->names, end->name_count);
}

/* Verdicts that differ from those of the live run: another version of dasim may have made them. */
static void append_differences(const checking *c, GString *text)
{
    for (guint i = 0; i < c->verdicts->len; i++) {
        const run_verdict *v = &g_array_index(c->verdicts, run_verdict, i);
        const export_verdict *then = recorded(c, v->property->name);
        if (then && then->verdict != v->finding.verdict) {
            g_string_append_printf(text, "  %s: the verdict of the live run was \"%s\"\n",
                                   then->property, verdict_name(then->verdict));
        }
    }
}

/* Returns false if the digest differs from that of the live run. */
static bool append_digest(const checking *c, GString *text)
{
    char words[33];
    const char *then = native_end(c->trace)->digest;
    digest_text(digest_now(c->digest), words);
    bool same = strcmp(words, then) == 0;
    g_string_append_printf(text, "  %-24s%s%s%s\n", "digest", words,
                           then[0] == '\0' ? ", so far"
                           : same          ? ", that of the live run"
                                           : ", but that of the live run is ",
                           same ? "" : then);
    return same || then[0] == '\0';
}

static void append_head(const checking *c, GString *text)
{
    const export_about *about = native_about(c->trace);
    append_visible(text, c->file);
    g_string_append(text, "\n  ");
    append_visible(text, about->scenario);
    g_string_append_printf(text, ", seed %" PRIu64 "%s", about->seed,
                           about->settings[0] ? ", with " : "");
    append_visible(text, about->settings);
    summary_append_byzantine(world_config_of(c->world), text);
    g_string_append(text, "\n\n");
}

static bool lacks_liveness(const GArray *verdicts)
{
    for (guint i = 0; i < verdicts->len; i++) {
        const run_verdict *v = &g_array_index(verdicts, run_verdict, i);
        if (v->property->liveness && v->finding.verdict == VERDICT_INCONCLUSIVE) {
            return true;
        }
    }
    return false;
}

/* A signal that has only ended the checks of the live run does not count: they are repeated. As in
 * a live run, a second phase that was too short counts only if it has cost a verdict. */
static export_end end_without_checks(const checking *c)
{
    export_end end = *native_end(c->trace);
    if (end.has_late_error && end.status == RUN_INTERRUPTED) {
        const bool is_cut = end.status_before == RUN_LIMIT;
        end.status = is_cut || lacks_liveness(c->verdicts) ? end.status_before : RUN_DONE;
        end.explanation = is_cut ? end.explanation : NULL;
    }
    return end;
}

static int report(const checking *c, bool quiet)
{
    const export_end ended = end_without_checks(c), *end = &ended;
    GString *text = g_string_new(NULL);
    append_head(c, text);
    mark_false_verdicts(text, 0);
    summary_append_verdicts(c->verdicts, end->status, end->explanation, cli_colour(), text);
    append_differences(c, text);
    if (c->missing) {
        const gsize from = text->len;
        g_string_append(text, "  the properties of the scenario are not checked: ");
        append_visible(text, c->missing);
        g_string_append_c(text, '\n');
        mark_false_verdicts(text, from);
    }
    bool same = append_digest(c, text);
    bool written = quiet || cli_print_page(text);
    g_string_free(text, TRUE);
    if (!written || c->reading != EXIT_AS_EXPECTED || is_incomplete(end)) {
        return EXIT_FILE;
    }
    if (!same) { /* checksums and records are valid */
        complain("%s: the digest of its records is not that of the live run: somebody has changed "
                 "the trace, or another version of dasim wrote it",
                 c->file);
        return EXIT_FILE;
    }
    const GError *error = c->scenario ? scenario_callback_error(c->scenario) : NULL;
    if (error && run_status_outcome(end->status) == OUTCOME_AS_EXPECTED) { /* else it is cut */
        complain("%s; the live run had no such error: does the function read a variable that "
                 "another function changes? A trace does not contain it",
                 error->message);
        return EXIT_INCONCLUSIVE;
    }
    if (error) {
        complain("%s", error->message);
    }
    int status = verdicts_exit_status(end->status, c->verdicts);
    return status == EXIT_AS_EXPECTED && c->missing ? EXIT_INCONCLUSIVE : status;
}

static int check(const arguments *a)
{
    int status;
    checking c = {.file = a->words->pdata[0]};
    c.trace = reading_open(c.file, &c.world, &status);
    if (c.trace == NULL) {
        return status;
    }
    load_scenario(&c, a);
    note_known_events(&c);
    cli_confine(&(confinement){0});
    c.digest = digest_new();
    const export_about *about = native_about(c.trace);
    c.checker =
        checker_new(c.world, properties_of(&c), about->expectations, about->expectation_count);
    c.verdicts = verdicts_new();
    world_set_digest(c.world, c.digest);
    checker_observe(c.checker, c.world);
    native_set_on_epilogue(c.trace, on_epilogue, &c);
    c.reading = reading_replay(c.trace, c.file, NULL, 0);
    judge(&c);
    status = report(&c, arguments_value(a, "quiet") != NULL);
    checker_free(c.checker);
    verdicts_free(c.verdicts);
    scenario_free(c.scenario);
    g_free(c.missing);
    digest_free(c.digest);
    native_close(c.trace);
    return status;
}

static int run(int count, char **words)
{
    arguments a;
    int status = EXIT_USAGE;
    if (arguments_parse(&command_check_trace, count, words, 1, 1, &a)) {
        status = a.help ? EXIT_AS_EXPECTED : check(&a);
    }
    arguments_clear(&a);
    return status;
}

const command command_check_trace = {
    .name = "check-trace",
    .arguments = "TRACE.dtrace",
    .summary = "check all properties again",
    .options = options,
    .more = "Verdicts, digest and exit status are those of the recorded run. But in a trace\n"
            "with --no-state, properties that read the states of nodes are inconclusive, so\n"
            "the exit status can be 3. So it can if a property reads a variable of on().\n"
            "If the trace is incomplete, damaged or changed, it is 4. If a signal has ended\n"
            "only the checks of the run, the new verdicts decide.\n"
            "If the scenario defines properties, its modules must be there, too: see\n"
            "--plugin-path.",
    .run = run,
};
