#include "cli/explore.h"

#include "base/plural.h"
#include "base/duration.h"
#include "explore/border.h"
#include "text/escape.h"
#include "explore/clients.h"
#include "explore/confirm.h"
#include "run/summary.h"

#include <inttypes.h>
#include <string.h>

typedef struct border_run {
    const exploration *options;
    const arguments *arguments;
    catalogue *modules;
    const char *name; /* of the parameter */
    dimension dimension;
    bool has_fractions; /* it is a number that need not be whole */
    int64_t tick;       /* of the last search; 0: times do not matter */
    GError *error;      /* why the last value could not be explored */
    bool has_begun, is_written;
    bool reorders;    /* a violation was found with explore_reorders_after_pause() */
    bool has_unknown; /* a search was inconclusive */
    uint64_t states;  /* of the longest search */
    uint64_t searches;
    GString *assumption; /* of the first safe value that has one */
    GString *properties; /* of the last safe value: they show what "safe" covers */
    uint32_t omissions;  /* bits: those that the head or `limits` names */
    GString *limits;     /* "; ...": the omissions of safe values that the head lacks */
    bool has_other_size; /* the searches differ in their number of states */
} border_run;

static const char *value_text(const border_run *r, int64_t value, char buffer[32])
{
    return quantity_format((quantity){r->dimension, value}, buffer);
}

static void print(border_run *r, const char *text)
{
    GString *page = g_string_new(text);
    bool is_quiet = arguments_value(r->arguments, "quiet") != NULL;
    r->is_written = r->is_written && (is_quiet || (cli_print(page) && cli_flush(stdout) == 0));
    g_string_free(page, TRUE);
}

static border_verdict verdict_of(const exploration *x)
{
    static const border_verdict verdicts[] = {[EXPLORE_HOLDS] = BORDER_SAFE,
                                              [EXPLORE_VIOLATED] = BORDER_VIOLATED,
                                              [EXPLORE_UNKNOWN] = BORDER_UNKNOWN};
    return verdicts[explore_verdict_of(x)];
}

static void append_indented_properties(const exploration *x, GString *text)
{
    GString *lines = g_string_new("    ");
    explore_append_properties(x, lines);
    g_string_replace(lines, "\n ", "\n     ", 0);
    g_string_append(text, lines->str);
    g_string_free(lines, TRUE);
}

static void print_verdict(border_run *r, const exploration *x, int64_t value)
{
    char buffer[32], words[64];
    const char *violated = verdict_of(x) == BORDER_VIOLATED ? explore_violated(x) : NULL;
    const char *safe = x->result.is_sampled   ? "safe with the numbers tried"
                       : x->result.is_bounded ? "safe within the bound"
                                              : "safe in all runs";
    GString *text = g_string_new(NULL);
    if (!r->has_begun) {
        append_visible(text, x->scenario->file);
        g_string_append_printf(text, ", %" PRIu32 " node%s", x->config.nodes,
                               plural_s(x->config.nodes));
        summary_append_byzantine(&x->config, text);
        g_string_append(text, "\n  ");
        exploration all = *x; /* a violation can come from a search with fewer times */
        all.times.allowed = ALLOWS_MORE;
        explore_append_bounds(&all, text);
        g_string_append_printf(text, "\n\n  %s\n", r->name);
        r->has_begun = true;
        r->omissions = x->result.steps ? 0 : x->result.omissions;
    }
    if (verdict_of(x) == BORDER_SAFE) {
        explore_append_omissions(x, x->result.omissions & ~r->omissions, r->limits);
        r->omissions |= x->result.omissions;
    }
    if (verdict_of(x) == BORDER_SAFE && r->assumption->len == 0) {
        explore_append_assumption(x, r->assumption);
    }
    if (verdict_of(x) == BORDER_SAFE) {
        g_string_printf(r->properties, "\nWhat \"safe\" means for %s:\n",
                        value_text(r, value, buffer));
        explore_append_properties(x, r->properties);
    }
    g_snprintf(words, sizeof words, "%s%s",
               violated                       ? violated
               : verdict_of(x) == BORDER_SAFE ? safe
               : verdict_of(x) == BORDER_VIOLATED
                   ? x->result.end == SEARCH_RAISES ? "an assertion fails" : "a module fails"
                   : "inconclusive",
               violated ? " violated" : "");
    g_string_append_printf(text, "  %-10s %-30s %11" PRIu64 " state%s",
                           value_text(r, value, buffer), words, x->result.states,
                           plural_s(x->result.states));
    if (x->options.times.tick > 0) {
        g_string_append_printf(text, ", ticks of %s", duration_format(x->times.tick).text);
    }
    if (verdict_of(x) == BORDER_VIOLATED && explore_reorders_after_pause(x)) {
        g_string_append(text, " (*)");
        r->reorders = true;
    }
    const char *reason = x->doubt[0]       ? x->doubt
                         : x->beyond_limit ? x->beyond_limit
                                           : explore_limit(x);
    if (verdict_of(x) == BORDER_UNKNOWN && reason) {
        g_string_append(text, "\n      ");
        gsize from = text->len;
        append_visible(text, reason);
        mark_false_verdicts(text, from);
    }
    g_string_append_c(text, '\n');
    if (verdict_of(x) == BORDER_UNKNOWN && !reason) {
        append_indented_properties(x, text);
    }
    print(r, text->str);
    g_string_free(text, TRUE);
}

static void print_error(border_run *r, int64_t value)
{
    char buffer[32];
    GString *text = g_string_new(NULL);
    g_string_append_printf(text, "  %-10s cannot be searched\n      ",
                           value_text(r, value, buffer));
    gsize from = text->len;
    append_visible(text, r->error->message);
    mark_false_verdicts(text, from);
    g_string_append_c(text, '\n');
    print(r, text->str);
    g_string_free(text, TRUE);
}

/* Searches all runs of the scenario. Returns false, and r->error, if that is not possible. */
static bool explore_value(border_run *r, scenario *s, int64_t value, border_verdict *judgement)
{
    exploration x = *r->options;
    bool fine = explore_prepare(&x, s, &r->error) &&
                explore_set_bounds(&x, r->arguments, &r->error) && explore_run(&x, &r->error);
    if (fine && scenario_callback_error(s)) { /* in a handler of an algorithm in Lua */
        r->error = g_error_copy(scenario_callback_error(s));
        fine = false;
    }
    if (fine) {
        g_free(explore_confirm(&x, r->modules));
        fine = explore_check_failure(&x, &r->error);
    }
    if (fine && explore_mistake(&x)) {
        g_set_error(&r->error, SCENARIO_ERROR, SCENARIO_ERROR_CALLBACK, "%s", explore_mistake(&x));
        fine = false;
    }
    if (fine) {
        *judgement = verdict_of(&x);
        r->tick = x.options.times.tick;
        r->has_other_size |= r->searches++ > 0 && r->states != x.result.states;
        r->states = MAX(r->states, x.result.states);
        print_verdict(r, &x, value);
    }
    explore_clear(&x);
    return fine;
}

/* NULL and an error if the scenario does not allow this value. */
static scenario *load_with(const border_run *r, int64_t value, GError **error)
{
    GArray *settings = r->arguments->settings;
    char buffer[32];
    const scenario_setting set = {r->name, value_text(r, value, buffer)};
    g_array_append_val(settings, set); /* replaces an earlier one */
    scenario *s = scenario_load(r->arguments->words->pdata[0],
                                (const scenario_setting *)(const void *)settings->data,
                                settings->len, 1, r->modules, error);
    g_array_set_size(settings, settings->len - 1);
    return s;
}

/* Does the parameter determine the number that --entries replaces? `s` has the value `start`. */
static bool is_overridden(const border_run *r, const scenario *s, int64_t start)
{
    scenario *other =
        r->options->entries > 0 ? load_with(r, duration_after(start, start), NULL) : NULL;
    bool is = other && client_programs_entries(other) != client_programs_entries(s);
    scenario_free(other);
    return is;
}

static border_verdict judge(void *context, int64_t value)
{
    border_run *r = context;
    border_verdict judgement = BORDER_UNKNOWN;
    if (cli_signal != 0 || !r->is_written) {
        return BORDER_UNKNOWN;
    }
    g_clear_error(&r->error);
    scenario *s = load_with(r, value, &r->error);
    if (s) {
        explore_value(r, s, value, &judgement);
    }
    if (r->error && r->has_begun) { /* an error at the first value ends the command */
        print_error(r, value);
    }
    r->has_unknown |= judgement == BORDER_UNKNOWN;
    scenario_free(s);
    return judgement;
}

static bool is_fast(void *context)
{
    enum { STATES_MAX = 10000 };
    const border_run *r = context;
    return r->states <= STATES_MAX;
}

/* The value with which the search begins. Returns 0 after an error was printed. */
static int64_t start_of(border_run *r, const scenario *s)
{
    quantity q;
    gint64 number = 0;
    for (guint i = 0; i < s->params->len; i++) {
        const scenario_param *p = &g_array_index(s->params, scenario_param, i);
        if (!g_str_equal(p->name, r->name)) {
            continue;
        }
        if (quantity_parse(p->value, &q, NULL) == UNITS_FINE && q.dimension == DIMENSION_DURATION) {
            r->dimension = DIMENSION_DURATION;
            number = q.value;
        } else {
            char *end;
            r->has_fractions = strpbrk(p->fallback, ".eE") != NULL;
            number = g_ascii_strtoll(p->value, &end, 10);
            number = number <= INT32_MAX && (*end == '\0' || g_str_equal(end, ".0")) ? number : 0;
        }
        if (number <= 0) {
            complain("--for %s: its value %s is %s; set one with --set to begin with", r->name,
                     p->value,
                     r->dimension == DIMENSION_DURATION
                         ? "not a duration above 0"
                         : "neither a whole number from 1 to 2^31 - 1 nor a duration");
        }
        return MAX(number, 0);
    }
    complain("--for %s: the scenario has no param(\"%s\", ...) that it calls before the run",
             r->name, r->name);
    return 0;
}

/* The same command for one value. */
static void append_command(const border_run *r, const char *value, GString *text)
{
    const arguments *a = r->arguments;
    g_string_append(text, "dasim explore ");
    append_shell_file(text, a->words->pdata[0]);
    for (guint i = 0; i < a->path->len; i++) {
        append_shell_option(text, "plugin-path", a->path->pdata[i]);
    }
    for (guint i = 0; i < a->names->len; i++) {
        if (!g_str_equal(a->names->pdata[i], "for")) {
            const char *given = a->values->pdata[i];
            append_shell_option(text, a->names->pdata[i], *given ? given : NULL);
        }
    }
    for (guint i = 0; i < a->settings->len; i++) {
        const scenario_setting *s = &g_array_index(a->settings, scenario_setting, i);
        if (!g_str_equal(s->name, r->name)) {
            append_shell_setting(text, s->name, s->value);
        }
    }
    append_shell_setting(text, r->name, value);
    g_string_append_c(text, '\n');
}

static void print_border(border_run *r, const border *found, bool is_found, border_verdict first)
{
    char safe[32], violated[32];
    GString *text = g_string_new(r->properties->str);
    if (r->limits->len > 0) {
        g_string_append_printf(text, "  further limits of safe searches: %s\n",
                               r->limits->str + strlen("; "));
    }
    g_string_append_printf(text, "%s%s", r->assumption->str,
                           r->assumption->len > 0 ? "\n\n" : "\n");
    if (r->reorders) {
        g_string_append(text, "(*) In the run that was found, an event overtakes one that has "
                              "waited longer during a pause.\nA real process can do that, but "
                              "`dasim run` keeps their order, so it cannot repeat this run.\nOther "
                              "runs can still fail with these values.\n");
    }
    g_string_append(text, r->has_fractions ? "Only whole numbers were tried.\n" : "");
    if (is_found) {
        value_text(r, found->safe, safe);
        value_text(r, found->violated, violated);
        g_string_append_printf(
            text,
            "%s: %s is violated, %s is safe%s.\n%s"
            "This assumes that the verdict changes only once.\n"
            "To see what goes wrong: ",
            r->name, violated, safe,
            found->is_done ? "" : "; between them, a search was inconclusive",
            found->is_coarse
                ? "Values between them need longer searches, and were not tried; --set tries one.\n"
                : "");
        append_command(r, violated, text);
    } else if (r->searches > 1 && !r->has_other_size && !r->has_unknown) {
        g_string_append_printf(text,
                               "%s: no border was found. All searches had the same number of "
                               "states, so this parameter\nprobably does not change what is "
                               "searched, at least in this range.\n",
                               r->name);
    } else {
        g_string_append_printf(text, "%s: no border was found%s.\n", r->name,
                               first == BORDER_UNKNOWN ? ""
                               : r->has_unknown        ? ", and not all values could be searched"
                               : first == BORDER_SAFE  ? ", all these values are safe"
                                                       : ", none of these values is safe");
    }
    if (!is_found && first != BORDER_UNKNOWN) {
        g_string_append_printf(text, "To try other values, begin at one of them: --set %s=VALUE\n",
                               r->name);
    }
    print(r, text->str);
    g_string_free(text, TRUE);
}

/* Returns the exit status. */
static int search_from(border_run *r, int64_t start)
{
    border found;
    border_verdict first = judge(r, start);
    if (r->error) {
        complain("%s", r->error->message);
        return EXIT_USAGE;
    }
    bool is_time = r->dimension == DIMENSION_DURATION;
    int64_t coarse = !is_time ? 1 : r->tick > 0 ? r->tick : start;
    const border_search search = {judge, r, is_fast, coarse};
    bool is_found = border_find(&search, start, first, &found);
    print_border(r, &found, is_found, first);
    return !r->is_written ? EXIT_FILE : is_found ? EXIT_AS_EXPECTED : EXIT_INCONCLUSIVE;
}

int explore_border(const exploration *options, const arguments *a, catalogue *modules)
{
    int status = EXIT_USAGE;
    border_run r = {.options = options,
                    .arguments = a,
                    .modules = modules,
                    .name = arguments_value(a, "for"),
                    .is_written = true};
    if (arguments_value(a, "out")) {
        complain("--for writes no scenario; omit --out, and use it with the value that fails");
        return EXIT_USAGE;
    }
    scenario *s = cli_load(a->words->pdata[0], a, modules, 1, &status);
    int64_t start = s ? start_of(&r, s) : 0;
    if (start > 0 && is_overridden(&r, s, start)) {
        complain("--for %s: this parameter sets the number of entries, which --entries replaces; "
                 "omit --entries",
                 r.name);
        start = 0;
    }
    scenario_free(s);
    if (start == 0) {
        return status;
    }
    r.assumption = g_string_new(NULL);
    r.properties = g_string_new(NULL);
    r.limits = g_string_new(NULL);
    status = search_from(&r, start);
    g_clear_error(&r.error);
    g_string_free(r.properties, TRUE);
    g_string_free(r.limits, TRUE);
    g_string_free(r.assumption, TRUE);
    return status;
}
