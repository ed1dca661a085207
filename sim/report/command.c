/* The commands that repeat a run or a sweep. A database can come from a stranger, so the text of a
 * command is made here and not read from it. */
#include "report/report.h"

#include "observe/names.h"
#include "script/units.h"
#include "text/escape.h"

#include <string.h>

enum { SEEDS_BYTES_MAX = 200 }; /* of a list of seeds that is still easy to read */

/* "1..10,42": the seeds of all runs of the cell, also of those that failed. */
static char *seeds_text(const analysis_cell *c)
{
    GString *text = g_string_new(NULL);
    GArray *seeds = analysis_all_seeds(c);
    const uint64_t *all = (const uint64_t *)(const void *)seeds->data;
    for (guint first = 0, last; first < seeds->len; first = last + 1) {
        last = first;
        while (last + 1 < seeds->len && all[last + 1] == all[last] + 1) {
            last++;
        }
        g_string_append_printf(text, "%s%" G_GUINT64_FORMAT, first > 0 ? "," : "", all[first]);
        if (last > first) {
            g_string_append_printf(text, "..%" G_GUINT64_FORMAT, all[last]);
        }
    }
    g_array_free(seeds, TRUE);
    return g_string_free(text, FALSE);
}

/* " --seeds 1..100". Returns false unless all cells have the same seeds, with few gaps. */
static bool append_seeds(const analysis *a, GString *out)
{
    char *seeds = seeds_text(a->cells->pdata[0]);
    bool fine = *seeds != '\0' && strlen(seeds) <= SEEDS_BYTES_MAX;
    for (guint i = 1; fine && i < a->cells->len; i++) {
        char *others = seeds_text(a->cells->pdata[i]);
        fine = strcmp(others, seeds) == 0;
        g_free(others);
    }
    g_string_append_printf(out, " --seeds %s", seeds);
    g_free(seeds);
    return fine;
}

/* " --grid loss=0%,1%", in the order of the cells. Returns the number of values; 0 if the option
 * cannot describe them. */
static guint append_axis(const analysis *a, const char *name, GString *out)
{
    /* by quantity_spelling(): a grid cannot have both 1s and 1000ms */
    GHashTable *values = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    GString *pair = g_string_new(name);
    g_string_append_c(pair, '=');
    bool fine = strcmp(name, ANALYSIS_CHAOS) != 0;
    for (guint i = 0; i < a->cells->len; i++) {
        const char *value = analysis_parameter(a->cells->pdata[i], name);
        char buffer[32];
        fine &=
            value && *value != '\0' && strchr(value, ',') == NULL && strstr(value, "..") == NULL;
        if (fine && g_hash_table_add(values, g_strdup(quantity_spelling(value, buffer)))) {
            g_string_append_printf(pair, "%s%s", i > 0 ? "," : "", value);
        }
    }
    guint count = fine ? g_hash_table_size(values) : 0;
    g_string_append(out, " --grid ");
    append_shell_word(out, pair->str);
    g_string_free(pair, TRUE);
    g_hash_table_destroy(values);
    return count;
}

/* " --set nodes=4" for each parameter that is the same in all cells; " --chaos loss". */
static void append_fixed(const analysis *a, GString *out)
{
    const analysis_cell *first = a->cells->pdata[0];
    const char *chaos = analysis_chaos(first);
    for (guint i = 0; i + 1 < first->parameters->len; i += 2) {
        const char *name = first->parameters->pdata[i], *value = first->parameters->pdata[i + 1];
        if (!g_ptr_array_find_with_equal_func(a->varied, name, g_str_equal, NULL)) {
            append_shell_setting(out, name, value);
        }
    }
    if (chaos) {
        g_string_append_printf(out, " --chaos %s", chaos);
    }
}

/* The options of the cell that find and allow its modules: --plugin-path and --programs. */
static char *module_options(const analysis_cell *c)
{
    GString *text = g_string_new(NULL);
    char **words = NULL;
    g_shell_parse_argv(c->settings, NULL, &words, NULL);
    for (char **word = words; word && *word; word++) {
        if (g_str_equal(*word, "--programs")) {
            g_string_append(text, " --programs");
        } else if (g_str_equal(*word, "--plugin-path") && word[1]) {
            g_string_append(text, " --plugin-path ");
            append_shell_word(text, *++word);
        }
    }
    g_strfreev(words);
    return g_string_free(text, FALSE);
}

/* Returns false unless all cells have the same options. */
static bool append_module_options(const analysis *a, GString *out)
{
    char *options = module_options(a->cells->pdata[0]);
    bool fine = true;
    for (guint i = 1; fine && i < a->cells->len; i++) {
        char *others = module_options(a->cells->pdata[i]);
        fine = g_str_equal(others, options);
        g_free(others);
    }
    g_string_append(out, options);
    g_free(options);
    return fine;
}

static void append_command(const char *name, const analysis *a, const analysis_cell *c,
                           uint64_t seed, GString *out)
{
    g_string_append_printf(out, "dasim %s ", name);
    append_shell_file(out, a->scenario);
    append_shell_words(out, c->settings);
    g_string_append_printf(out, " --seed %" G_GUINT64_FORMAT, seed);
}

void report_append_run(const analysis *a, const analysis_cell *c, uint64_t seed, GString *out)
{
    append_command("run", a, c, seed, out);
}

void report_append_shrink(const analysis *a, const analysis_cell *c, uint64_t seed, GString *out)
{
    append_command("shrink", a, c, seed, out);
}

char *report_small_file(const char *file, uint64_t seed, const char *violated)
{
    size_t length = strlen(file) - (g_str_has_suffix(file, ".lua") ? strlen(".lua") : 0);
    return g_strdup_printf("%.*s.seed%" G_GUINT64_FORMAT "%s%s.lua", (int)length, file, seed,
                           violated ? "." : "", violated ? violated : "");
}

void report_append_cell_command(const analysis *a, const analysis_cell *c, GString *out)
{
    char *seeds = seeds_text(c);
    if (*seeds != '\0' && strlen(seeds) <= SEEDS_BYTES_MAX) {
        g_string_append(out, "dasim sweep ");
        append_shell_file(out, a->scenario);
        append_shell_words(out, c->settings);
        g_string_append_printf(out, " --seeds %s\n", seeds);
    } else if (*seeds != '\0') {
        g_string_append_printf(out,
                               "# no sweep for a cell with %u runs: its seeds have too many gaps; "
                               "is a shard missing?\n",
                               c->seeds->len + c->failed_seeds->len);
    }
    g_free(seeds);
}

bool report_append_command(const analysis *a, GString *out)
{
    gsize begin = out->len;
    guint64 product = 1;
    if (a->cells->len == 0) {
        return false;
    }
    g_string_append(out, "dasim sweep ");
    append_shell_file(out, a->scenario);
    bool fine = append_module_options(a, out) && append_seeds(a, out);
    for (guint i = 0; i < a->varied->len; i++) {
        product *= append_axis(a, a->varied->pdata[i], out);
    }
    append_fixed(a, out);
    if (!fine || product != a->cells->len) {
        g_string_truncate(out, begin);
        return false;
    }
    return true;
}
