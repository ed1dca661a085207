/* Finds out in what the cells of a sweep differ, and names each cell after that. */
#include "report/analysis.h"

#include "script/units.h"
#include "text/escape.h"

#include <math.h>
#include <string.h>

static void add_parameter(analysis_cell *c, const char *name, const char *value)
{
    g_ptr_array_add(c->parameters, g_strdup(name));
    g_ptr_array_add(c->parameters, g_strdup(value));
}

char *analysis_other_parameters(const analysis_cell *c, const char *omitted)
{
    GString *text = g_string_new(NULL);
    for (guint i = 0; i + 1 < c->parameters->len; i += 2) {
        if (g_strcmp0(c->parameters->pdata[i], omitted) != 0) {
            g_string_append_printf(text, "%s=%s\n", (char *)c->parameters->pdata[i],
                                   (char *)c->parameters->pdata[i + 1]);
        }
    }
    return g_string_free(text, FALSE);
}

char *analysis_label(const analysis *a, const analysis_cell *c, const char *omitted)
{
    GString *text = g_string_new(NULL);
    for (guint i = 0; i < a->varied->len; i++) {
        const char *name = a->varied->pdata[i], *value = analysis_parameter(c, name);
        if (value && g_strcmp0(name, omitted) != 0) {
            g_string_append_printf(text, "%s%s=%s", text->len > 0 ? " " : "", name, value);
        }
    }
    return g_string_free(text, FALSE);
}

const char *analysis_chaos(const analysis_cell *c)
{
    static const char option[] = " --chaos ";
    const char *last = g_strrstr(c->settings, option);
    const char *value = last ? last + strlen(option) : "";
    return *value && value[strspn(value, "-,abcdefghijklmnopqrstuvwxyz")] == '\0' ? value : NULL;
}

/* With other random faults, the same parameters are another cell. */
static void add_chaos(analysis *a)
{
    bool differs = false;
    for (guint i = 1; i < a->cells->len; i++) {
        const analysis_cell *c = a->cells->pdata[i], *before = a->cells->pdata[i - 1];
        differs |= g_strcmp0(analysis_chaos(c), analysis_chaos(before)) != 0;
    }
    for (guint i = 0; differs && i < a->cells->len; i++) {
        analysis_cell *c = a->cells->pdata[i];
        if (analysis_chaos(c)) {
            add_parameter(c, ANALYSIS_CHAOS, analysis_chaos(c));
        }
    }
}

/* Cells with an earlier build of a module become "modules=old", "modules=old2", ... So do those
 * that differ in nothing else from a later cell: a data file or a program has changed. */
static void add_old_modules(analysis *a)
{
    GHashTable *taken = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    for (guint i = a->cells->len; i-- > 0;) {
        analysis_cell *c = a->cells->pdata[i];
        char *parameters = analysis_other_parameters(c, NULL);
        guint count = c->newer_builds;
        while (!g_hash_table_add(taken, g_strdup_printf("%u %s", count, parameters))) {
            count++;
        }
        if (count > 0) {
            char *age = count == 1 ? g_strdup("old") : g_strdup_printf("old%u", count);
            add_parameter(c, ANALYSIS_MODULES, age);
            g_free(age);
        }
        g_free(parameters);
    }
    g_hash_table_destroy(taken);
}

/* Index of the first cell whose value differs from that of cell 0; G_MAXUINT: none. */
static guint first_change(const analysis *a, const char *name)
{
    const char *value = analysis_parameter(a->cells->pdata[0], name);
    for (guint i = 1; i < a->cells->len; i++) {
        if (g_strcmp0(analysis_parameter(a->cells->pdata[i], name), value) != 0) {
            return i;
        }
    }
    return G_MAXUINT;
}

/* The parameter that changes most slowly comes first, as in the grid. */
static void add_if_varied(analysis *a, char *name)
{
    guint change = first_change(a, name), index = 0;
    while (index < a->varied->len && first_change(a, a->varied->pdata[index]) > change) {
        index++;
    }
    if (change != G_MAXUINT) {
        g_ptr_array_insert(a->varied, (gint)index, name);
    }
}

/* A cell can lack a parameter that others have. */
static void find_varied(analysis *a)
{
    GHashTable *seen = g_hash_table_new(g_str_hash, g_str_equal);
    for (guint i = 0; i < a->cells->len; i++) {
        const analysis_cell *c = a->cells->pdata[i];
        for (guint k = 0; k < c->parameters->len; k += 2) {
            if (g_hash_table_add(seen, c->parameters->pdata[k])) {
                add_if_varied(a, c->parameters->pdata[k]);
            }
        }
    }
    g_hash_table_destroy(seen);
}

/* The same text for "1s" and "1000ms", and for "0" and "0%". */
static char *values_of(const analysis_cell *c)
{
    GString *text = g_string_new(NULL);
    for (guint i = 0; i < c->parameters->len; i++) {
        char buffer[32];
        g_string_append_printf(text, "%s\n", quantity_spelling(c->parameters->pdata[i], buffer));
    }
    return g_string_free(text, FALSE);
}

/* The set of values_of() that several cells have in different spellings. */
static GHashTable *find_twins(const analysis *a)
{
    GHashTable *twins = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    GHashTable *spellings = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    for (guint i = 0; i < a->cells->len; i++) {
        char *values = values_of(a->cells->pdata[i]);
        char *spelling = analysis_other_parameters(a->cells->pdata[i], NULL);
        const char *before = g_hash_table_lookup(spellings, values);
        if (before && !g_str_equal(before, spelling)) {
            g_hash_table_add(twins, g_strdup(values));
        }
        g_hash_table_insert(spellings, values, spelling);
    }
    g_hash_table_destroy(spellings);
    return twins;
}

/* One sweep can have think=1s and another think=1000ms. Their cells can only be compared if they
 * have the same text, so each value gets its first spelling. Twins keep theirs: nothing else
 * distinguishes them. */
static void unify_spellings(analysis *a)
{
    GHashTable *twins = find_twins(a);
    GHashTable *first = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    for (guint i = 0; i < a->cells->len; i++) {
        const analysis_cell *c = a->cells->pdata[i];
        char **texts = (char **)c->parameters->pdata, *values = values_of(c), buffer[32];
        bool is_twin = g_hash_table_contains(twins, values);
        for (guint k = 0; k + 1 < c->parameters->len; k += 2) {
            char *key = g_strconcat(texts[k], "=", quantity_spelling(texts[k + 1], buffer), NULL);
            char *spelling = g_hash_table_lookup(first, key);
            if (spelling && !is_twin) {
                g_free(texts[k + 1]);
                texts[k + 1] = g_strdup(spelling);
            }
            g_hash_table_insert(first, key, spelling ? spelling : texts[k + 1]);
        }
        g_free(values);
    }
    g_hash_table_destroy(first);
    g_hash_table_destroy(twins);
}

bool analysis_parse_number(const char *text, dimension *d, double *value)
{
    char *end;
    quantity q;
    double number = g_ascii_strtod(text, &end);
    if (end != text && *end == '\0' && isfinite(number)) {
        *d = DIMENSION_NUMBER;
        *value = number;
        return true;
    }
    if (quantity_parse(text, &q, NULL) != UNITS_FINE) {
        return false;
    }
    *d = q.dimension;
    *value = (double)q.value;
    return true;
}

void analysis_name_defaults(char **label)
{
    if (**label == '\0') {
        g_free(*label);
        *label = g_strdup("defaults");
    }
}

void analysis_find_differences(analysis *a)
{
    add_chaos(a);
    unify_spellings(a);
    add_old_modules(a);
    find_varied(a);
    for (guint i = 0; i < a->cells->len; i++) {
        analysis_cell *c = a->cells->pdata[i];
        c->label = analysis_label(a, c, NULL);
        if (a->cells->len > 1) {
            analysis_name_defaults(&c->label);
        }
    }
}

void analysis_explain_equal_cells(const analysis *a, GString *out)
{
    GHashTable *labels = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    const char *first = NULL;
    for (guint i = 0; first == NULL && i < a->cells->len; i++) {
        const analysis_cell *c = a->cells->pdata[i];
        char *values = values_of(c);
        first = g_hash_table_lookup(labels, values);
        g_hash_table_insert(labels, values, c->label);
        if (first) {
            g_string_append(out, "\nTwo cells have the same values in different spellings: ");
            append_markdown_code(out, first, FALSE);
            g_string_append(out, " and ");
            append_markdown_code(out, c->label, FALSE);
            g_string_append(out, ".\nThey stay separate, because the scenario receives each value "
                                 "as it is written.\n");
        }
    }
    g_hash_table_destroy(labels);
}
