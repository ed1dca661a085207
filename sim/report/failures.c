/* The verdicts that are not as expected and the runs that failed, similar ones together. */
#include "report/report.h"
#include "report/seal.h"
#include "report/tables.h"
#include "base/plural.h"
#include "run/run.h"
#include "script/source.h"
#include "shrink/shrink.h"
#include "text/escape.h"
#include "text/digits.h"

#include <inttypes.h>
#include <sqlite3.h>
#include <string.h>
#include <sys/stat.h>

#define MODULE_FAILED "a module failed"
#define PROCESS_FAILED "a process failed"

enum {
    REASON_MAX = 120,        /* characters */
    MODULE_REASON_MAX = 300, /* characters */
    LINES_MAX = 40,          /* of a small scenario */
    GROUPS_MAX = 12          /* in a terminal */
};

/* Similar violations or failures; the strings are those of the run with the fewest records. */
typedef struct failure_group {
    char *what, *reason, *command;
    char *small;      /* the command that runs a small scenario with this failure, or else the one
                       * that makes it; NULL: there is none */
    char *small_text; /* that scenario; NULL: it does not exist yet */
    int64_t record;   /* number of the violating record; 0: unknown */
    int64_t length;   /* records of that run */
    const analysis_cell *cell;
    uint64_t seed, count;
} failure_group;

typedef struct failures {
    GPtrArray *groups;        /* failure_group * */
    GHashTable *by_signature; /* char * -> failure_group *, the same groups */
} failures;

/* ----------------------------------------------------------------------------------- grouping */

/* Two assertions can differ only in their lines: "an assertion failed: line 9: ...", "the
 * assertion `x > 1` in line 9 of ...". 0: the reason is another one. */
static long line_of_assertion(const char *reason)
{
    static const char mark[] = " line ";
    const bool is_assertion = g_str_has_prefix(reason, "an assertion failed: ") ||
                              g_str_has_prefix(reason, "the assertion ");
    const char *place = is_assertion ? strstr(reason, mark) : NULL;
    return place ? strtol(place + strlen(mark), NULL, 10) : 0;
}

/* The same string for similar reasons. Of a violation, what follows a comma, semicolon or colon is
 * a detail of one run: "node 3 waits since 1.5 s, node 4 waits since 3 s". */
static char *signature(const char *what, const char *reason, const char *age)
{
    size_t skipped = g_str_has_prefix(reason, POSSIBLE_CAUSE) ? strlen(POSSIBLE_CAUSE) : 0;
    char *plain = without_numbers(reason + skipped);
    if (g_str_has_suffix(what, " violated")) {
        plain[strcspn(plain, ",;:")] = '\0';
    }
    char *text =
        g_strdup_printf("%s\n%s\n%ld\n%s", what, plain, line_of_assertion(reason), age ? age : "");
    g_free(plain);
    return text;
}

/* "old" if the modules of the cell were built again, so that its commands run others; else NULL. */
static const char *age_of(const analysis_cell *c)
{
    return analysis_parameter(c, ANALYSIS_MODULES);
}

static void clear_example(failure_group *g)
{
    g_free(g->what);
    g_free(g->reason);
    g_free(g->command);
    g_free(g->small);
    g_free(g->small_text);
}

static void group_free(void *data)
{
    clear_example(data);
    g_free(data);
}

static char *text_of(sqlite3_stmt *row, int column)
{
    const char *text = (const char *)sqlite3_column_text(row, column);
    return visible_text(text ? text : "");
}

/* Returns true if each --set and --chaos among the words is also among the others. */
static bool has_options_in(char **words, char **others)
{
    bool has = true;
    for (; words[0] && words[1]; words++) {
        if (strcmp(words[0], "--set") == 0 || strcmp(words[0], "--chaos") == 0) {
            has &= g_strv_contains((const char *const *)others, words[1]) != FALSE;
        }
    }
    return has;
}

/* Has the cell run with each build of a module that these words name? */
static bool has_builds(const analysis_cell *c, const char *words, const char *end)
{
    static const char label[] = ", module ";
    bool has = true;
    while (has && (words = g_strstr_len(words, end - words, label))) {
        char build[9];
        words += strlen(label);
        g_strlcpy(build, words, sizeof build);
        has = strstr(c->builds, build) != NULL;
    }
    return has;
}

/* The first comment of a small scenario ends with the digest of its origin, the options of its run,
 * and a full stop. */
static bool is_of_cell(const char *text, const analysis *a, const analysis_cell *c)
{
    char **own = NULL, **wanted = NULL, *command = g_strconcat("dasim", c->settings, NULL);
    GString *joined = g_string_new(text);
    g_string_replace(joined, "\n-- ", " ", 0);
    const char *origin = strstr(joined->str, " dasim shrink has made this of ");
    const char *seed = origin ? strstr(origin, ", --seed ") : NULL;
    char *options = seed ? g_strndup(seed, strcspn(seed, "\r\n") - 1) : NULL;
    char *version = g_strdup_printf("digest %.8s", a->digest);
    bool is = options && g_strstr_len(origin, seed - origin, version) &&
              has_builds(c, origin, seed) && g_shell_parse_argv(options, NULL, &own, NULL) &&
              g_shell_parse_argv(command, NULL, &wanted, NULL) && has_options_in(own, wanted) &&
              has_options_in(wanted, own);
    g_strfreev(own);
    g_strfreev(wanted);
    g_free(version);
    g_free(options);
    g_free(command);
    g_string_free(joined, TRUE);
    return is;
}

/* The name comes from a database, so it can be that of any file. NULL: it cannot be a scenario. */
static char *read_scenario(const char *file)
{
    char *text = NULL;
    struct stat facts;
    if (stat(file, &facts) == 0 && S_ISREG(facts.st_mode) && facts.st_size > 0 &&
        (size_t)facts.st_size <= scenario_size_max()) {
        g_file_get_contents(file, &text, NULL, NULL);
    }
    return text;
}

/* The text of the file if `dasim shrink` has written it for this failure, from the version of the
 * scenario that the sweep ran, and nobody has edited it; else NULL. Its first comment begins with
 * the failure. */
static char *read_small_file(const char *file, const analysis *a, const analysis_cell *c,
                             const char *violated)
{
    char *text = read_scenario(file);
    char *failure = shrink_failure_words(violated), *begin = g_strconcat("-- ", failure, NULL);
    if (text && !(g_str_has_prefix(text, begin) && is_of_cell(text, a, c) &&
                  seal_is_intact(file, SEAL_LUA))) {
        g_clear_pointer(&text, g_free);
    }
    g_free(begin);
    g_free(failure);
    return text;
}

/* A small scenario contains the other options of its cell, but not these. */
static void append_needed_options(GString *command, const char *settings)
{
    char **words = NULL;
    g_shell_parse_argv(settings, NULL, &words, NULL); /* fails if there are none */
    for (char **word = words; word && *word; word++) {
        if (strcmp(*word, "--programs") == 0) {
            g_string_append(command, " --programs");
        } else if (strcmp(*word, "--plugin-path") == 0 && word[1]) {
            append_shell_option(command, "plugin-path", *++word);
        }
    }
    g_strfreev(words);
}

/* Tries `first` ("a.lua"), then "a.2.lua", "a.3.lua", ..., as `dasim shrink` names its files. */
static void find_small_file(failure_group *g, const analysis *a, const analysis_cell *c,
                            const char *violated, const char *first, GString *command)
{
    char *file = g_strdup(first);
    for (int i = 2; g->small_text == NULL && g_file_test(file, G_FILE_TEST_IS_REGULAR); i++) {
        g->small_text = read_small_file(file, a, c, violated);
        g_string_assign(command, "dasim run ");
        append_shell_file(command, file);
        append_needed_options(command, c->settings);
        g_free(file);
        file = g_strdup_printf("%.*s.%d.lua", (int)(strlen(first) - strlen(".lua")), first, i);
    }
    g_free(file);
}

/* `dasim shrink` refuses a file without `scenario { ... }`. A file that cannot be read here can be
 * in another folder, so it counts as one that it accepts. */
static bool can_shrink(const char *file)
{
    char *text = read_scenario(file);
    bool can =
        !text || source_table(&(source){text, strlen(text)}, 1, "scenario") != SOURCE_NOWHERE;
    g_free(text);
    return can;
}

/* Only the violation of the group, which need not be the first one of the run. `violated`: the
 * property; NULL: a module has failed. */
static void find_small_scenario(failure_group *g, const analysis *a, const analysis_cell *c,
                                const char *violated, uint64_t seed)
{
    GString *command = g_string_new(NULL);
    char *files[] = {report_small_file(a->scenario, seed, violated),
                     report_small_file(a->scenario, seed, NULL)};
    for (size_t i = 0; i < G_N_ELEMENTS(files); i++) {
        find_small_file(g, a, c, violated, files[i], command);
        g_free(files[i]);
    }
    if (g->small_text == NULL) {
        g_string_truncate(command, 0);
        report_append_shrink(a, c, seed, command);
        if (violated) {
            g_string_append(command, " --property ");
            append_shell_word(command, violated);
        }
    }
    g->small = g_string_free(command, FALSE);
}

/* The record that the reason of a failure names; 0: none. */
static int64_t failed_after(const char *reason)
{
    static const char words[] = ", after record ";
    const char *found = g_strrstr(reason, words);
    return found ? g_ascii_strtoll(found + strlen(words), NULL, 10) : 0;
}

/* A crash of a module has a record. If a whole worker has crashed, the reason is only a signal. */
static bool is_module_failure(const failure_group *g)
{
    return g_str_equal(g->what, MODULE_FAILED) || g_str_equal(g->what, PROCESS_FAILED) ||
           g_str_equal(g->what, "stopped") ||
           (g_str_equal(g->what, "crashed") && failed_after(g->reason) > 0);
}

static void find_small(failure_group *g, const analysis *a, const analysis_cell *c, uint64_t seed)
{
    static const char violated[] = " violated";
    if (g_str_has_suffix(g->what, violated)) {
        char *name = g_strndup(g->what, strlen(g->what) - strlen(violated));
        find_small_scenario(g, a, c, name, seed);
        g_free(name);
    } else if (is_module_failure(g)) {
        find_small_scenario(g, a, c, NULL, seed);
    }
}

static void add_row(failures *f, const analysis *a, const analysis_cell *c, sqlite3_stmt *row)
{
    GString *command = g_string_new(NULL);
    uint64_t seed = (uint64_t)sqlite3_column_int64(row, 2);
    report_append_run(a, c, seed, command);
    failure_group example = {.what = text_of(row, 0),
                             .reason = text_of(row, 1),
                             .command = g_string_free(command, FALSE),
                             .record = sqlite3_column_int64(row, 3),
                             .length = sqlite3_column_int64(row, 4),
                             .cell = c,
                             .seed = seed};
    example.length = example.length > 0 ? example.length : failed_after(example.reason);
    char *key = signature(example.what, example.reason, age_of(c));
    failure_group *group = g_hash_table_lookup(f->by_signature, key);
    if (group == NULL) {
        group = g_memdup2(&example, sizeof example);
        g_ptr_array_add(f->groups, group);
        g_hash_table_insert(f->by_signature, g_strdup(key), group);
    } else if (example.length < group->length) {
        clear_example(group);
        example.count = group->count;
        *group = example;
    } else {
        clear_example(&example);
    }
    group->count++;
    g_free(key);
}

static bool read_rows(store *s, const analysis *a, const analysis_cell *c, const char *sql,
                      failures *f, GError **error)
{
    sqlite3_stmt *query = store_statement(s, sql);
    int code = SQLITE_ERROR;
    if (query) {
        sqlite3_bind_int64(query, 1, c->id);
        while ((code = sqlite3_step(query)) == SQLITE_ROW) {
            add_row(f, a, c, query);
        }
    }
    if (code != SQLITE_DONE) {
        store_set_error(s, error);
    }
    sqlite3_reset(query);
    return code == SQLITE_DONE;
}

/* The most frequent group comes first; the sort is stable. */
static int by_count(const void *first, const void *second)
{
    const failure_group *a = *(const failure_group *const *)first;
    const failure_group *b = *(const failure_group *const *)second;
    return (b->count > a->count) - (b->count < a->count);
}

/* ----------------------------------------------------------------------------------- printing */

/* The reason why a module has failed is at the end of its text, and so are the functions. An
 * error in a handler in Lua ends with the node and the time. */
static char *short_reason(const failure_group *g)
{
    glong max =
        is_module_failure(g) || g_str_equal(g->what, "scenario") ? MODULE_REASON_MAX : REASON_MAX;
    if (g_utf8_strlen(g->reason, -1) <= max) {
        return g_strdup(g->reason);
    }
    char *begin = g_utf8_substring(g->reason, 0, max);
    char *text = g_strconcat(begin, " ...", NULL);
    g_free(begin);
    return text;
}

static void append_table(const GPtrArray *groups, GString *out)
{
    bool has_small = false;
    for (guint i = 0; i < groups->len; i++) {
        has_small |= ((const failure_group *)groups->pdata[i])->small != NULL;
    }
    text_table *t = text_table_new(has_small ? "rllrll" : "rllrl");
    static const char *const titles[] = {"runs",   "what",    "shortest run",
                                         "record", "command", "small scenario"};
    for (size_t i = 0; i < G_N_ELEMENTS(titles) - !has_small; i++) {
        text_table_add(t, titles[i]);
    }
    for (guint i = 0; i < groups->len; i++) {
        const failure_group *g = groups->pdata[i];
        text_table_take(t, g_strdup_printf("%" PRIu64, g->count));
        const char *age = age_of(g->cell);
        text_table_take(t, age ? g_strdup_printf("%s with " ANALYSIS_MODULES "=%s", g->what, age)
                               : g_strdup(g->what));
        text_table_take(t, short_reason(g));
        text_table_take(t, g->record > 0 ? g_strdup_printf("%" PRId64, g->record) : g_strdup("-"));
        text_table_take_as(t, TEXT_CELL_CODE, g_strdup(g->command));
        if (has_small) {
            text_table_take_as(t, g->small ? TEXT_CELL_CODE : TEXT_CELL_PLAIN,
                               g_strdup(g->small ? g->small : "-"));
        }
    }
    text_table_append(t, TEXT_TABLE_MARKDOWN, out);
    text_table_free(t);
}

/* The small scenarios, as indented code. Those with a long algorithm are left out. */
static void append_small_scenarios(const GPtrArray *groups, GString *out)
{
    for (guint i = 0; i < groups->len; i++) {
        const failure_group *g = groups->pdata[i];
        char **lines = g_strsplit(g->small_text ? g->small_text : "", "\n", -1);
        guint count = g_strv_length(lines);
        if (count > 1 && count <= LINES_MAX) {
            g_string_append_c(out, '\n');
            append_markdown_code(out, g->small, FALSE);
            g_string_append(out, ":\n\n");
            for (guint k = 0; k < count; k++) {
                g_string_append(out, *lines[k] ? "    " : "");
                append_visible(out, lines[k]);
                g_string_append(out, k + 1 < count ? "\n" : "");
            }
        }
        g_strfreev(lines);
    }
}

/* Reasons and commands are too long for columns of a terminal. */
static void append_list(const GPtrArray *groups, GString *out)
{
    for (guint i = 0; i < groups->len && i < GROUPS_MAX; i++) {
        const failure_group *g = groups->pdata[i];
        char *reason = short_reason(g);
        g_string_append_printf(out, "  %" PRIu64 " run%s: %s", g->count, plural_s(g->count),
                               g->what);
        if (g->record > 0) {
            g_string_append_printf(out, " (record %" PRId64 ")", g->record);
        }
        g_string_append_printf(out, ": %s\n    %s\n", reason, g->command);
        if (g->small) {
            g_string_append_printf(out, "    %s\n", g->small);
        }
        g_free(reason);
    }
    if (groups->len > GROUPS_MAX) {
        g_string_append_printf(out,
                               "  and %u more kind%s: after a sweep with --out FILE, "
                               "dasim report FILE lists all\n",
                               groups->len - GROUPS_MAX, plural_s(groups->len - GROUPS_MAX));
    }
}

bool report_append_failures(store *s, const analysis *a, text_table_style style, GString *out,
                            GError **error)
{
    static const char verdicts[] =
        "SELECT u.property || ' ' || u.verdict, u.reason, u.seed, u.record, r.records "
        "FROM unexpected u JOIN runs r ON r.cell = u.cell AND r.seed = u.seed "
        "WHERE u.cell = ?1 AND (u.verdict = 'violated' OR r.status NOT IN (2, 5)) "
        "ORDER BY u.seed, u.property";
    static const char modules[] = "SELECT CASE WHEN explanation LIKE '" RUN_PROCESS_ASSERTION "%' "
                                  "THEN '" PROCESS_FAILED "' ELSE '" MODULE_FAILED "' END, "
                                  "explanation, seed, 0, records "
                                  "FROM runs WHERE cell = ?1 AND status IN (2, 5) ORDER BY seed";
    static const char failed[] =
        "SELECT kind, reason, seed, 0, 0 FROM failed WHERE cell = ?1 ORDER BY seed";
    failures f = {g_ptr_array_new_with_free_func(group_free),
                  g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL)};
    bool fine = true;
    for (guint i = 0; fine && i < a->cells->len; i++) {
        const analysis_cell *c = a->cells->pdata[i];
        fine = read_rows(s, a, c, verdicts, &f, error) && read_rows(s, a, c, modules, &f, error) &&
               read_rows(s, a, c, failed, &f, error);
    }
    g_ptr_array_sort(f.groups, by_count);
    const bool has_small = f.groups->len > 0 && can_shrink(a->scenario);
    for (guint i = 0; has_small && i < f.groups->len; i++) {
        failure_group *g = f.groups->pdata[i];
        find_small(g, a, g->cell, g->seed);
    }
    if (f.groups->len > 0) {
        (style == TEXT_TABLE_MARKDOWN ? append_table : append_list)(f.groups, out);
    }
    if (style == TEXT_TABLE_MARKDOWN) {
        append_small_scenarios(f.groups, out);
    }
    g_hash_table_destroy(f.by_signature);
    g_ptr_array_free(f.groups, TRUE);
    return fine;
}
