/* The list of figures, and what they share. */
#include "report/plot_internal.h"
#include "base/plural.h"
#include "report/tables.h"
#include "text/escape.h"

#include <inttypes.h>
#include <math.h>
#include <string.h>

static const plot_paper page = {"page", 17.5, 10, 23, 8, false},
                        column = {"column", 8.5, 6.5, 23, 7, false},
                        slide = {"slide", 33.867, 19.05, 19.05, 18, true};
const plot_paper *const plot_papers[] = {&page, &column, &slide, NULL};

enum { TITLE_LINES_MAX = 4 };

static const double wide_ratio = 20; /* max / min, from which an axis is logarithmic */

/* -------------------------------------------------------------------------------------- values */

bool plot_is_wide(double min, double max)
{
    return min > 0 && max > wide_ratio * min;
}

number_unit plot_unit(const plot_frame *f, const analysis_metric *m)
{
    double largest = 0;
    for (guint i = 0; i < f->cells->len; i++) {
        largest = fmax(largest, analysis_mean(&m->cells[g_array_index(f->cells, guint, i)]).value);
    }
    return number_unit_for(m->kind->unit, largest);
}

char *plot_title(const analysis_metric *m, number_unit unit)
{
    return *unit.name ? g_strdup_printf("%s (%s)", m->kind->title, unit.name)
                      : g_strdup(m->kind->title);
}

/* 15 digits keep the values of parameters apart, and hide the rounding errors of a double. */
void plot_append(GString *text, double value)
{
    char buffer[G_ASCII_DTOSTR_BUF_SIZE];
    g_string_append(text, g_ascii_formatd(buffer, sizeof buffer, "%.15g", value));
}

/* ------------------------------------------------------------------------------------ settings */

const char *plot_line_end(const char *text, size_t max)
{
    const char *end = text + strlen(text);
    for (const char *at = end; (size_t)(end - text) > max && at > text; at--) {
        if (*at == ' ' && (size_t)(at - text) <= max) {
            return at;
        }
    }
    return end;
}

/* Lines at the left, as in the diagrams of runs: gnuplot would centre a title above the axes, where
 * a long one has no room. A text with more than `lines_max` lines ends with "...".
 * Returns the height, in lines of the usual text. */
static double append_lines(GString *out, const plot_paper *paper, const char *text, double size,
                           double top, guint lines_max, const char *look)
{
    static const char more[] = " ...";
    const double character = 0.68; /* wider than the mean character of common fonts */
    size_t max = (size_t)(paper->width / 2.54 * 72 / (paper->points * size * character));
    for (const char *rest = text, *end; *rest && lines_max > 0; rest = end + (*end == ' ')) {
        char position[G_ASCII_DTOSTR_BUF_SIZE];
        bool is_cut = --lines_max == 0 && *plot_line_end(rest, max) != '\0';
        end = plot_line_end(rest, is_cut ? max - strlen(more) : max);
        char *line = g_strdup_printf("%.*s%s", (int)(end - rest), rest, is_cut ? more : "");
        g_string_append(out, "set label ");
        append_gnuplot_text(out, line);
        g_ascii_formatd(position, sizeof position, "%.2f", -top - size / 2);
        g_string_append_printf(out, " at screen 0,1 offset character 1,%s %s\n", position, look);
        g_free(line);
        top += 1.15 * size;
    }
    return top;
}

void plot_append_title(GString *text, const plot_paper *paper, const char *title,
                       const char *details)
{
    char margin[G_ASCII_DTOSTR_BUF_SIZE];
    double top = append_lines(text, paper, title, 1.36, 0.4, TITLE_LINES_MAX, "font face(1.36, 1)");
    top = append_lines(text, paper, details, 1, top, G_MAXUINT, "textcolor rgb '#59636e'");
    g_ascii_formatd(margin, sizeof margin, "%.2f", top + 0.8);
    g_string_append_printf(text, "set tmargin %s\n", margin);
}

void plot_set(plot *p, const char *name, const char *value)
{
    g_string_append_printf(p->settings, "%s = ", name);
    append_gnuplot_text(p->settings, value);
    g_string_append_c(p->settings, '\n');
}

/* gnuplot labels only powers of ten. If there is a single one, 2 and 5 times a power are added. */
static void add_ticks(plot *p, const char *axis, double min, double max)
{
    double power = pow(10, ceil(log10(min)));
    const double factors[] = {0.2, 0.5, 2, 5};
    for (size_t i = 0; 10 * power > max && i < G_N_ELEMENTS(factors); i++) {
        g_string_append_printf(p->settings, "set %stics add (", axis);
        plot_append(p->settings, factors[i] * power);
        g_string_append(p->settings, ")\n");
    }
}

/* On a narrow range, labels with six digits can be equal. Longer ones need fewer ticks. */
static void set_long_labels(plot *p, const char *axis, double max, double span)
{
    double power = pow(10, floor(log10(span)));
    int digits = (int)fmax(9, log10(fabs(max) / power) + 3);
    g_string_append_printf(p->settings, "set format %s '%%.%dg'\nset %stics ", axis, digits, axis);
    plot_append(p->settings, power * (span < 2 * power ? 0.5 : span < 4 * power ? 1 : 2));
    g_string_append_c(p->settings, '\n');
}

void plot_set_range(plot *p, const char *axis, double min, double max, bool is_logarithmic)
{
    if (fabs(max - min) <= fabs(max) * 1e-13) { /* gnuplot refuses ends with the same digits */
        double margin = fabs(max) > 0 ? fabs(max) * 1e-5 : 1;
        min -= margin;
        max += margin;
    }
    g_string_append_printf(p->settings, "set %srange [", axis);
    plot_append(p->settings, min);
    g_string_append_c(p->settings, ':');
    plot_append(p->settings, max);
    g_string_append(p->settings, "]\n");
    if (max - min < fabs(max) * 1e-3 && max > min) {
        set_long_labels(p, axis, max, max - min);
    }
    if (is_logarithmic) {
        g_string_append_printf(p->settings, "set logscale %s\n", axis);
        add_ticks(p, axis, min, max);
    }
}

/* Adds a statement to the line below the title, unless `count` is 0. */
static void append_share(GString *text, uint64_t count, uint64_t runs, const char *words)
{
    if (count > 0) {
        g_string_append_printf(text, "%s%" PRIu64 " of %" PRIu64 " run%s %s",
                               text->len > 0 ? "; " : "", count, runs, plural_s(runs), words);
    }
}

/* It is enough to compare one cell with all others. */
static bool mixes_faults(const plot_frame *f, const analysis_metric *m)
{
    const guint *cells = (const guint *)(const void *)f->cells->data, count = f->cells->len;
    guint first = 0;
    while (first < count && !analysis_takes_part(f->analysis, m, cells[first])) {
        first++;
    }
    char *words =
        first < count ? analysis_other_faults(f->analysis, m, cells, count, cells[first]) : NULL;
    const bool mixes = words != NULL;
    g_free(words);
    return mixes;
}

/* The line below the title; "" if there is nothing to report about the runs of the chosen cells. */
static char *faults_in_words(const plot_frame *f, const analysis_metric *m, bool has_intervals)
{
    analysis_cell sum = {0};
    uint64_t runs = 0, missing = 0, single = 0, censored = 0, old = 0;
    GString *text = g_string_new(NULL), *violate = g_string_new(NULL);
    GPtrArray *violated = g_ptr_array_new();
    for (guint i = 0; i < f->cells->len; i++) {
        guint cell = g_array_index(f->cells, guint, i);
        const analysis_cell *c = f->analysis->cells->pdata[cell];
        const uint64_t values =
            analysis_has_values(&m->cells[cell]) ? analysis_mean(&m->cells[cell]).runs : 0;
        missing += c->seeds->len - values;
        single += values == 1;
        censored += analysis_censored(c, m);
        sum.unanswered += c->unanswered;
        sum.missed += c->missed;
        for (size_t k = 0; k < ANALYSIS_GAPS; k++) {
            sum.gaps[k] += c->gaps[k];
        }
        for (guint k = 0; k < c->violated->len; k++) {
            if (!analysis_has_name(violated, c->violated->pdata[k])) {
                g_ptr_array_add(violated, c->violated->pdata[k]);
            }
        }
        sum.violating += c->violating;
        sum.stalled += c->stalled;
        sum.undecided += c->undecided;
        sum.unexpected += c->unexpected;
        sum.failed += c->failed;
        sum.limited += c->limited;
        sum.asserted += c->asserted;
        sum.not_agreed += c->not_agreed;
        sum.not_recovered += c->not_recovered;
        runs += c->seeds->len + c->failed;
        old += analysis_parameter(c, ANALYSIS_MODULES) ? c->seeds->len + c->failed : 0;
    }
    append_share(text, old, runs, "used old modules or files");
    append_share(text, sum.stalled, runs,
                 "stalled: what never happened, such as a grant, is not in the values");
    append_share(text, sum.undecided, runs,
                 "ended undecided: what was still pending, such as a grant, is not in the values");
    append_share(text, sum.unexpected, runs,
                 plural_of(sum.unexpected, "has unexpected verdicts", "have unexpected verdicts"));
    g_string_append(violate, plural_of(sum.violating, "violates", "violate"));
    analysis_append_names(violate, violated->len > 1 ? " at least one of " : " ", violated);
    append_share(text, sum.violating, runs, violate->str);
    g_string_free(violate, TRUE);
    g_ptr_array_free(violated, TRUE);
    append_share(text, sum.failed, runs,
                 plural_of(sum.failed, "failed and is not in the values",
                           "failed and are not in the values"));
    append_share(text, sum.not_agreed, runs, "ended without an agreed leader");
    append_share(text, sum.not_recovered, runs, "did not recover from a fault");
    append_share(text, censored, runs,
                 "had a censored time: it ended only after losses and faults had stopped");
    append_share(text, sum.limited, runs, "ended early, at a limit");
    append_share(text, sum.asserted, runs, "ended early, at a failed assertion");
    append_share(text, sum.missed, runs, "missed a fault of the scenario");
    if (sum.missed == 0 && mixes_faults(f, m)) {
        g_string_append(text, text->len > 0 ? "; " : "");
        g_string_append(text, "--chaos has given the cells different kinds of faults");
    }
    append_share(text, sum.unanswered, runs, "left requests unanswered");
    for (size_t k = 0; k < ANALYSIS_GAPS; k++) {
        append_share(text, sum.gaps[k], runs, analysis_gaps[k].words);
    }
    append_share(text, missing, runs, "had no value");
    if (has_intervals && single > 0) {
        g_string_append_printf(text, "%s%" PRIu64 " %s from a single run, without an interval",
                               text->len > 0 ? "; " : "", single,
                               plural_of(single, "point is", "points are"));
    }
    return g_string_free(text, FALSE);
}

/* Takes `details`, the line below the title. */
static plot *new_plot(const plot_frame *f, const char *name, const char *script, char *details)
{
    plot *p = g_new0(plot, 1);
    p->name = g_strdup(name);
    p->script = script;
    p->height = f->paper->height;
    p->settings = g_string_new(NULL);
    p->data = g_string_new(NULL);
    const char *title = f->choice->title;
    GString *below = g_string_new(NULL);
    for (size_t i = 0; title == NULL && f->choice->where && f->choice->where[i]; i++) {
        g_string_append_printf(below, "%s%s", i > 0 ? ", " : "only ", f->choice->where[i]);
    }
    g_string_append_printf(below, "%s%s", below->len > 0 && *details ? "; " : "", details);
    plot_append_title(p->settings, f->paper, title ? title : f->analysis->question, below->str);
    g_string_free(below, TRUE);
    g_free(details);
    return p;
}

plot *plot_new(const plot_frame *f, const analysis_metric *m, const char *name, const char *script)
{
    return new_plot(f, name, script, faults_in_words(f, m, false));
}

void plot_free(void *data)
{
    plot *p = data;
    g_free(p->name);
    g_string_free(p->settings, TRUE);
    g_string_free(p->data, TRUE);
    g_free(p);
}

/* -------------------------------------------------------------------------------------- labels */

static gint by_height(gconstpointer a, gconstpointer b)
{
    const double *first = *(const double *const *)a, *second = *(const double *const *)b;
    return *first != *second ? (*first > *second) - (*first < *second)
                             : (first > second) - (first < second);
}

/* Labels that would overlap form a group, which is spread evenly around its mean. Then all labels
 * are moved up as far as the one below requires, and down again to stay in the figure. */
void plot_separate(double *heights, size_t count, double distance)
{
    GPtrArray *order = g_ptr_array_new();
    double space = count > 1 ? fmin(distance, 1.0 / (double)(count - 1)) : 0;
    for (size_t i = 0; i < count; i++) {
        g_ptr_array_add(order, &heights[i]);
    }
    g_ptr_array_sort(order, by_height);
    double **sorted = (double **)order->pdata;
    for (size_t first = 0; first < count;) {
        double sum = 0, middle;
        size_t end = first;
        do {
            sum += *sorted[end++];
            middle = sum / (double)(end - first);
        } while (end < count && *sorted[end] < middle + space * ((double)(end - first) + 1) / 2);
        for (size_t i = first; i < end; i++) {
            *sorted[i] = middle + space * ((double)(i - first) - (double)(end - first - 1) / 2);
        }
        first = end;
    }
    for (size_t i = 0; i < count; i++) {
        *sorted[i] = fmax(*sorted[i], i > 0 ? *sorted[i - 1] + space : 0);
    }
    for (size_t i = count; i-- > 0;) {
        *sorted[i] = fmin(*sorted[i], i + 1 < count ? *sorted[i + 1] - space : 1);
    }
    g_ptr_array_free(order, TRUE);
}

/* ------------------------------------------------------------------------------------- figures */

/* Takes `details` and the contents of `v`. Returns NULL if there is nothing to see. */
static plot *lines_or_dots(const plot_frame *f, const char *name, char *details, plot_values v)
{
    plot *p = new_plot(f, name, f->x ? "lines.gp" : "dots.gp", details);
    if (!(f->x ? plot_lines : plot_dots)(f, &v, p)) {
        g_clear_pointer(&p, plot_free);
    }
    g_free(v.title);
    g_free(v.cells);
    return p;
}

static void add_means(const plot_frame *f, const analysis_metric *m, GPtrArray *out)
{
    number_unit unit = plot_unit(f, m);
    plot_values v = {m, plot_title(m, unit), g_new(estimate, f->analysis->cells->len),
                     unit.divisor};
    for (guint i = 0; i < f->analysis->cells->len; i++) {
        v.cells[i] =
            analysis_has_values(&m->cells[i]) ? analysis_mean(&m->cells[i]) : (estimate){0};
    }
    plot *p = lines_or_dots(f, m->kind->name, faults_in_words(f, m, true), v);
    if (p) {
        g_ptr_array_add(out, p);
    }
}

/* The line below the title of a property. `n`: the runs of the cells that have a point. `missed`:
 * those of them in which a fault did not happen. */
static char *verdicts_in_words(tally n, uint64_t missed, uint64_t points, uint64_t cells)
{
    GString *text = g_string_new(NULL);
    uint64_t runs = n.runs + n.undecided;
    append_share(text, n.undecided - n.failed, runs, "ended inconclusive");
    append_share(text, n.failed, runs, "failed");
    g_string_append(
        text,
        n.undecided > 0
            ? ": they count as no violation in the points, and as a possible one in the intervals"
            : "");
    append_share(text, n.untested, runs, "never tested the property, which counts as no violation");
    append_share(text, missed, runs, "missed a fault of the scenario");
    if (points < cells) {
        g_string_append_printf(text,
                               "%sno point for %" PRIu64 " of %" PRIu64
                               " cells: the property was never tested or has no verdict",
                               text->len > 0 ? "; " : "", cells - points, cells);
    }
    return g_string_free(text, FALSE);
}

/* Appends the figure of the property whose shares begin at `first`. Returns their end. */
static guint add_property(const plot_frame *f, const GArray *shares, guint first, GPtrArray *out)
{
    const report_share *all = (const void *)shares->data, *head = &all[first];
    plot_values v = {NULL, g_strdup_printf("runs that violate %s (%%)", head->label),
                     g_new0(estimate, f->analysis->cells->len), 0.01};
    tally sum = {0};
    guint end = first, points = 0;
    uint64_t missed = 0;
    for (; end < shares->len && g_str_equal(all[end].label, head->label); end++) {
        const report_share *s = &all[end];
        const analysis_cell *cell = f->analysis->cells->pdata[s->cell];
        if (plot_is_chosen(f->analysis, cell, f->choice->where)) {
            v.cells[s->cell] = s->share;
            missed += cell->missed;
            sum.count += s->n.count;
            sum.runs += s->n.runs;
            sum.undecided += s->n.undecided;
            sum.failed += s->n.failed;
            sum.untested += s->n.untested;
            points++;
        }
    }
    /* The name of a file must not be empty, hidden or an option. A metric keeps its name even if
     * it has no figure, so that the names do not depend on --figure. */
    bool is_free = g_ascii_isalnum(*head->property) && metric_find(head->property) == NULL;
    GString *name = g_string_new(is_free ? "" : "property_");
    append_file_name(name, head->property);
    g_string_truncate(name, NAME_MAX_BYTES);
    plot *p = lines_or_dots(f, name->str, verdicts_in_words(sum, missed, points, f->cells->len), v);
    if (p) {
        p->is_optional = sum.count == 0;
        g_ptr_array_add(out, p);
    }
    g_string_free(name, TRUE);
    return end;
}

static bool is_taken(const GPtrArray *all, guint count, const char *name)
{
    for (guint i = 0; i < count; i++) {
        if (strcmp(((const plot *)all->pdata[i])->name, name) == 0) {
            return true;
        }
    }
    return false;
}

/* Two figures can differ only in characters that the name of a file cannot have. Then the second
 * one gets a number. */
static void make_unique(const GPtrArray *all, guint index)
{
    plot *p = all->pdata[index];
    char *name = g_strdup(p->name);
    for (guint number = 2; is_taken(all, index, p->name); number++) {
        g_free(p->name);
        p->name = g_strdup_printf("%s_%u", name, number);
    }
    g_free(name);
}

/* Keeps the figure that was chosen. If it does not exist, the error names all figures. */
static GPtrArray *keep_chosen(GPtrArray *all, const plot_choice *choice, GError **error)
{
    GPtrArray *kept = g_ptr_array_new_with_free_func(plot_free);
    GString *names = g_string_new(NULL);
    for (guint i = 0; i < all->len; i++) {
        make_unique(all, i);
    }
    for (guint i = 0; i < all->len; i++) {
        plot *p = all->pdata[i];
        g_string_append_printf(names, "%s%s", i > 0 ? ", " : "", p->name);
        if (choice->only ? strcmp(choice->only, p->name) == 0 : !p->is_optional) {
            g_ptr_array_add(kept, p);
        } else {
            plot_free(p);
        }
    }
    if (kept->len == 0 && (all->len == 0 || choice->only == NULL)) {
        g_set_error_literal(error, PLOT_ERROR, PLOT_ERROR_EMPTY,
                            "there is nothing to draw: no mean differs between cells, and no "
                            "duration has a distribution; sweep more cells with --grid or --vary, "
                            "or name a metric or a property with --figure");
    } else if (kept->len == 0) {
        g_set_error(error, PLOT_ERROR, PLOT_ERROR_CHOICE,
                    "there is no figure '%s'; choose one of %s, or a metric whose means are equal; "
                    "a property has a figure only if a chosen run has tested it and has a verdict",
                    choice->only, names->str);
    }
    if (kept->len == 0) {
        g_ptr_array_free(kept, TRUE);
        kept = NULL;
    }
    g_string_free(names, TRUE);
    g_ptr_array_free(all, TRUE);
    return kept;
}

/* Some counts only follow from the scenario; they are drawn only if the user chooses them. So is a
 * metric that is always 0. */
static bool is_drawn(const analysis_metric *m, const plot_choice *choice)
{
    static const char *const omitted[] = {"entries", "messages_received", "bytes_sent", "requests",
                                          NULL};
    return g_strcmp0(choice->only, m->kind->name) == 0 ||
           (m->is_notable && (choice->only || !g_strv_contains(omitted, m->kind->name)));
}

/* Returns false and an error if no run of the chosen cells has a result. */
static bool has_results(const plot_frame *f, GError **error)
{
    uint64_t failed = 0;
    for (guint i = 0; i < f->cells->len; i++) {
        const analysis_cell *c = f->analysis->cells->pdata[g_array_index(f->cells, guint, i)];
        if (c->seeds->len > 0) {
            return true;
        }
        failed += c->failed;
    }
    g_set_error(error, PLOT_ERROR, PLOT_ERROR_EMPTY, "there is nothing to draw: %s",
                failed > 0 ? "every run has failed; `dasim report` says why" : "there are no runs");
    return false;
}

GPtrArray *plots_of(const analysis *a, const plot_choice *choice, GError **error)
{
    plot_frame f;
    GPtrArray *all = NULL;
    if (plot_frame_init(&f, a, choice, error) && has_results(&f, error)) {
        all = g_ptr_array_new();
        for (guint i = 0; i < a->metrics->len; i++) {
            const analysis_metric *m = a->metrics->pdata[i];
            if (is_drawn(m, choice)) {
                add_means(&f, m, all);
            }
        }
        for (guint i = 0; i < a->metrics->len; i++) {
            const analysis_metric *m = a->metrics->pdata[i];
            if (is_drawn(m, choice)) {
                plot_distribution(&f, m, all);
                plot_map(&f, m, all);
            }
        }
        for (guint i = 0; choice->shares && i < choice->shares->len;) {
            i = add_property(&f, choice->shares, i, all);
        }
        all = keep_chosen(all, choice, error);
    }
    plot_frame_clear(&f);
    return all;
}
