/* The command line: options may stand anywhere; after `--` there are none. If an option is
 * repeated, the last value counts, but lists are joined. */
#include "cli/help.h"

#include "drive/chaos.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

static const option *find_in(const option *list, const char *name, size_t length)
{
    for (; list && list->name; list++) {
        if (strlen(list->name) == length && strncmp(list->name, name, length) == 0) {
            return list;
        }
    }
    return NULL;
}

static bool is_option_of_any_command(const char *name)
{
    bool is = false;
    for (const command_group *group = command_groups; group->title; group++) {
        for (const command *const *c = group->commands; *c; c++) {
            is |= find_in((*c)->options, name, strlen(name)) != NULL;
        }
    }
    return is;
}

/* False, for the caller to return. */
static bool complain_unknown(const command *c, const char *word)
{
    GPtrArray *names = g_ptr_array_new();
    char *typed = g_strndup(word, strcspn(word, "="));
    const char *found = typed + 1 + (typed[1] == '-');
    const option *const lists[] = {c->options, common_options};
    for (size_t i = 0; i < G_N_ELEMENTS(lists); i++) {
        for (const option *o = lists[i]; o && o->name; o++) {
            g_ptr_array_add(names, (char *)(uintptr_t)o->name);
        }
    }
    const char *near = nearest_name(found, (const char *const *)names->pdata, names->len);
    if (near && is_option_of_any_command(found) &&
        strncmp(found, near, MIN(strlen(found), strlen(near))) != 0) {
        near = NULL; /* it is no typing error; only a longer or shorter form can be meant */
    }
    /* --node, which is so near, only selects the records of a trace. */
    if (strcmp(found, "nodes") == 0 && find_in(c->options, "set", strlen("set"))) {
        complain("dasim %s has no option '%s'; if the scenario has nodes = param(\"nodes\", "
                 "3), write --set nodes=N",
                 c->name, typed);
    } else if (near) {
        complain("dasim %s has no option '%s'; did you mean '--%s'?", c->name, typed, near);
    } else {
        complain("dasim %s has no option '%s'; \"dasim %s --help\" lists the options", c->name,
                 typed, c->name);
    }
    g_free(typed);
    g_ptr_array_free(names, TRUE);
    return false;
}

static bool take_setting(arguments *a, const char *value)
{
    const char *equals = strchr(value, '=');
    if (equals == NULL || equals == value) {
        complain("--set needs a name and a value, for example --set nodes=12; found '%s'", value);
        return false;
    }
    char *name = g_strndup(value, (gsize)(equals - value));
    g_ptr_array_add(a->owned, name);
    scenario_setting setting = {name, equals + 1};
    g_array_append_val(a->settings, setting);
    return true;
}

static bool takes_name(const option *o)
{
    return g_strcmp0(o->argument, "FILE") == 0 || g_strcmp0(o->argument, "FOLDER") == 0;
}

static bool is_list(const option *o)
{
    return g_strcmp0(o->argument, "LIST") == 0 || g_strcmp0(o->argument, "KINDS") == 0;
}

/* `--faults "loss 1" --faults "crash 1"` means both. False: this is the first such option. */
static bool extend_list(arguments *a, const option *o, const char *value)
{
    guint index;
    if (!g_ptr_array_find(a->names, o->name, &index)) {
        return false;
    }
    a->values->pdata[index] = g_strconcat(a->values->pdata[index], ",", value, NULL);
    g_ptr_array_add(a->owned, a->values->pdata[index]);
    return true;
}

/* If the last value of an option counted, the first one would silently have no effect. That is
 * only useful to change a command that dasim has printed, or that a script has prepared. */
static bool may_be_repeated(const option *o)
{
    return o->argument == NULL || strstr(o->help, "may be repeated") ||
           g_str_equal(o->name, "seed") || g_str_equal(o->name, "jobs");
}

static bool take_option(arguments *a, const option *o, const char *value)
{
    if (strcmp(o->name, "set") == 0) {
        return take_setting(a, value);
    }
    if (strcmp(o->name, "plugin-path") == 0) {
        /* Otherwise a module of dasim with the same name would run in place of the user's. */
        if (!g_file_test(value, G_FILE_TEST_IS_DIR)) {
            complain("--plugin-path '%s' is not a folder", value);
            return false;
        }
        g_ptr_array_add(a->path, (char *)(uintptr_t)value);
        return true;
    }
    if (is_list(o) && extend_list(a, o, value)) {
        return true;
    }
    if (!may_be_repeated(o) && g_ptr_array_find(a->names, o->name, NULL)) {
        const bool is_output = takes_name(o) || g_str_equal(o->argument, "FIGURE");
        complain("--%s is given twice, but only one can be %s", o->name,
                 is_output ? "written" : "used; it applies to the whole command");
        return false;
    }
    a->help |= strcmp(o->name, "help") == 0;
    g_ptr_array_add(a->names, (char *)(uintptr_t)o->name);
    g_ptr_array_add(a->values, (char *)(uintptr_t)(value ? value : ""));
    return true;
}

/* "help" for -h, "out" for -o; for others the word without its dashes. */
static const char *long_name(const char *word)
{
    return strcmp(word, "-h") == 0   ? "help"
           : strcmp(word, "-o") == 0 ? "out"
                                     : word + 1 + (word[1] == '-');
}

/* words[*i] is an option. If the next word is its value, *i moves there. */
static bool parse_option(const command *c, int count, char **words, int *i, arguments *a)
{
    const char *word = words[*i];
    const char *name = long_name(word);
    const char *equals = strchr(name, '=');
    size_t length = equals ? (size_t)(equals - name) : strlen(name);
    const option *o = find_in(c->options, name, length);
    o = o ? o : find_in(common_options, name, length);
    if (o && word[1] != '-' && name == word + 1) {
        complain("an option begins with two dashes: write --%s", name);
        return false;
    }
    if (o == NULL) {
        return complain_unknown(c, word);
    }
    if (o->argument == NULL && equals) {
        complain("--%s takes no value; found '%s'", o->name, equals + 1);
        return false;
    }
    const char *value = NULL;
    if (o->argument) {
        bool has_next = *i + 1 < count && !g_str_has_prefix(words[*i + 1], "--");
        value = equals ? equals + 1 : has_next ? words[++*i] : NULL;
        if (value == NULL) {
            complain("--%s needs a value: --%s %s", o->name, o->name, o->argument);
            return false;
        }
        if (takes_name(o) && *value == '\0') {
            complain("--%s needs a name, but it is empty: --%s %s", o->name, o->name, o->argument);
            return false;
        }
    }
    return take_option(a, o, value);
}

static bool check_words(const command *c, const arguments *a, guint min, guint max)
{
    if (a->path->len > 0 && arguments_value(a, "untrusted")) {
        complain("--untrusted uses only the modules of dasim itself; omit --plugin-path");
        return false;
    }
    if (arguments_value(a, "programs") && arguments_value(a, "untrusted")) {
        complain("--untrusted starts no programs; omit --programs");
        return false;
    }
    if (arguments_value(a, "stop-at") && arguments_value(a, "untrusted")) {
        complain("--untrusted starts no debugger, which reads files of the upload; omit --stop-at");
        return false;
    }
    if (a->words->len < min) {
        complain("dasim %s needs %s argument: dasim %s %s", c->name,
                 a->words->len > 0 ? "another" : "an", c->name, c->arguments);
        return false;
    }
    if (a->words->len > max) {
        complain("one argument too many: '%s'; usage: dasim %s%s%s",
                 (const char *)a->words->pdata[max], c->name, *c->arguments ? " " : "",
                 c->arguments);
        return false;
    }
    if (g_ptr_array_find_with_equal_func(a->words, "", g_str_equal, NULL)) {
        complain("an argument is empty; usage: dasim %s %s", c->name, c->arguments);
        return false;
    }
    return true;
}

bool arguments_parse(const command *c, int count, char **words, guint min, guint max, arguments *a)
{
    bool only_words = false;
    *a = (arguments){
        .words = g_ptr_array_new(),
        .settings = g_array_new(FALSE, FALSE, sizeof(scenario_setting)),
        .path = g_ptr_array_new(),
        .names = g_ptr_array_new(),
        .values = g_ptr_array_new(),
        .owned = g_ptr_array_new_with_free_func(g_free),
    };
    for (int i = 0; i < count; i++) {
        if (!only_words && strcmp(words[i], "--") == 0) {
            only_words = true;
        } else if (only_words || words[i][0] != '-' || words[i][1] == '\0') {
            g_ptr_array_add(a->words, words[i]);
        } else if (!parse_option(c, count, words, &i, a)) {
            return false;
        }
    }
    if (a->help) {
        help_print_command(c);
        return true;
    }
    bool fine = check_words(c, a, min, max);
    if (fine && !(c->access & CONFINES_ITSELF)) {
        cli_confine_reading(a, c->access, NULL);
    }
    return fine;
}

void arguments_clear(arguments *a)
{
    g_ptr_array_free(a->words, TRUE);
    g_array_free(a->settings, TRUE);
    g_ptr_array_free(a->path, TRUE);
    g_ptr_array_free(a->names, TRUE);
    g_ptr_array_free(a->values, TRUE);
    g_ptr_array_free(a->owned, TRUE);
}

const char *arguments_value(const arguments *a, const char *name)
{
    for (guint i = a->names->len; i-- > 0;) {
        if (strcmp(a->names->pdata[i], name) == 0) {
            return a->values->pdata[i];
        }
    }
    return NULL;
}

bool arguments_quantity(const arguments *a, const char *name, dimension d, int64_t *value)
{
    const char *text = arguments_value(a, name);
    quantity q;
    if (text == NULL) {
        return true;
    }
    if (quantity_parse(text, &q, NULL) != UNITS_FINE || (q.dimension != d && q.value != 0) ||
        (d == DIMENSION_BYTES && q.value <= 0)) {
        complain("--%s '%s' is not %s", name, text, dimension_expected(d));
        return false;
    }
    *value = q.value;
    return true;
}

bool arguments_seed(const arguments *a, uint64_t *seed)
{
    const char *value = arguments_value(a, "seed");
    GError *error = NULL;
    *seed = 1;
    if (value == NULL) {
        return true;
    }
    guint64 number = 0;
    if (!g_ascii_string_to_unsigned(value, 10, 0, G_MAXUINT64, &number, &error)) {
        complain("--seed must be an integer from 0 to 18446744073709551615; found '%s'", value);
        g_error_free(error);
        return false;
    }
    *seed = number;
    return true;
}

char **arguments_path(const arguments *a)
{
    GPtrArray *path = g_ptr_array_new();
    bool installed_only = arguments_value(a, "untrusted") != NULL;
    const char *more = installed_only ? NULL : g_getenv("DASIM_PLUGIN_PATH");
    char **folders = g_strsplit(more ? more : "", ":", -1);
    for (guint i = 0; i < a->path->len; i++) {
        g_ptr_array_add(path, g_strdup(a->path->pdata[i]));
    }
    for (char **folder = folders; *folder; folder++) {
        if (**folder) {
            g_ptr_array_add(path, g_strdup(*folder));
        }
    }
    g_ptr_array_add(path, NULL);
    g_strfreev(folders);
    return (char **)g_ptr_array_free(path, FALSE);
}

catalogue *arguments_catalogue(const arguments *a)
{
    char **path = arguments_path(a);
    catalogue *c = catalogue_new((const char *const *)path);
    g_strfreev(path);
    return c;
}

catalogue *arguments_catalogue_for_runs(const arguments *a)
{
    catalogue *c = arguments_catalogue(a);
    catalogue_try_all(c);
    confine_forbid_processes();
    return c;
}

static bool reads_all(const scenario *s)
{
    bool fine = true;
    for (uint32_t i = 0; fine && scenario_input(s, i); i++) {
        fine = cli_reads(scenario_input(s, i));
    }
    return fine;
}

/* `seed` is NULL: that of the scenario. */
static scenario *load(const char *file, const arguments *a, catalogue *modules,
                      const uint64_t *seed, int *status)
{
    GError *error = NULL;
    const scenario_setting *settings = (const void *)a->settings->data;
    guint count = a->settings->len;
    static bool has_loaded; /* then there can be results */
    cli_set_starting(!has_loaded);
    scenario *s = seed ? scenario_load(file, settings, count, *seed, modules, &error)
                       : scenario_load_with_its_seed(file, settings, count, modules, &error);
    cli_set_starting(false);
    has_loaded = true;
    if (s == NULL) {
        *status = g_error_matches(error, SCENARIO_ERROR, SCENARIO_ERROR_UNREADABLE) ? EXIT_FILE
                                                                                    : EXIT_USAGE;
        complain("%s", error->message);
        g_error_free(error);
    } else if (!reads_all(s)) {
        *status = EXIT_USAGE;
        scenario_free(s);
        return NULL;
    }
    for (uint32_t i = 0; s && i < s->world.stack_size; i++) {
        cli_warn_of_unused_files(a, file, s->stack[i].algorithm->name);
    }
    return s;
}

scenario *cli_load(const char *file, const arguments *a, catalogue *modules, uint64_t seed,
                   int *status)
{
    return load(file, a, modules, &seed, status);
}

scenario *cli_load_for_run(const char *file, const arguments *a, catalogue *modules, uint64_t *seed,
                           int *status)
{
    bool is_given = arguments_value(a, "seed") != NULL;
    scenario *s = load(file, a, modules, is_given ? seed : NULL, status);
    if (s && !is_given) {
        *seed = s->seed;
    }
    return s;
}

bool cli_chaos_fits(const char *list)
{
    if (list == NULL || chaos_kinds(list, NULL) != 0) {
        return true;
    }
    GString *known = g_string_new("'allowed', 'all', or a list of ");
    for (uint32_t kind = 0; kind < CHAOS_KINDS; kind++) {
        g_string_append_printf(known, "%s%s", kind > 0 ? "," : "", chaos_name(kind));
    }
    complain("--chaos must be %s; found '%s'", known->str, list);
    g_string_free(known, TRUE);
    return false;
}
