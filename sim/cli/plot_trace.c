/* Figures of one run: diagrams, and the number of messages in flight. */
#include "cli/plot.h"

#include "cli/built_in.h"
#include "cli/gnuplot.h"
#include "cli/tracing.h"

#include "export/diagram.h"
#include "export/in_flight.h"
#include "observe/names.h"
#include "text/escape.h"

#include <string.h>

enum { INSTANT_LENGTH = 1000 }; /* time that the figure of an instant shows, in ns */

typedef struct trace_figures {
    plot_job *job;
    window seen;
    const export_about *about;
    diagram *diagram;
    writing in_flight; /* the table of messages in flight */
    const char *cut;   /* why the trace ended early; NULL: it did not */
    bool has_messages;
} trace_figures;

/* --------------------------------------------------------------------------------- the diagrams */

static int64_t units_of(const plot_paper *paper, double cm)
{
    return (int64_t)(cm / 2.54 * 72 / paper->points * DIAGRAM_TEXT_SIZE);
}

static void draw_diagram(const trace_figures *t, const char *name, bool has_messages)
{
    const plot_paper *paper = t->job->paper;
    diagram_drawing *drawing =
        diagram_draw(t->diagram, &(diagram_sheet){.width = units_of(paper, paper->width),
                                                  .height = units_of(paper, paper->height_max),
                                                  .is_full = paper->is_slide,
                                                  .margin = paper->is_slide ? 150 : 30,
                                                  .title = t->job->title,
                                                  .has_messages = has_messages});
    GString *commands = g_string_new(built_in_text("diagram.gp")), *data = g_string_new(NULL);
    diagram_append_gnuplot(drawing, commands, data);
    plot_draw(t->job, name, paper->width * (double)drawing->height / (double)drawing->width,
              commands->str, data);
    g_string_free(commands, TRUE);
    g_string_free(data, TRUE);
    diagram_drawing_free(drawing);
}

static void draw_space_time(const trace_figures *t)
{
    draw_diagram(t, "space_time", true);
}

static void draw_gantt(const trace_figures *t)
{
    draw_diagram(t, "gantt", false);
}

/* --------------------------------------------------------------------------- messages in flight */

/* Times are in ms up to ten seconds, else in s. */
static void draw_in_flight(const trace_figures *t)
{
    const plot_job *job = t->job;
    GString *s = g_string_new(NULL);
    static const char *const units[] = {"s", "ms", "us", "ns"};
    size_t unit = 0;
    int scale = 1; /* of seconds */
    for (; unit + 1 < G_N_ELEMENTS(units) && t->seen.until < INT64_C(10000000000) / scale; unit++) {
        scale *= 1000;
    }
    const char *question = *t->about->question ? t->about->question : t->about->scenario;
    bool is_part = t->seen.nodes->len > 0 || t->seen.types->len > 0;
    GString *details = g_string_new(NULL);
    if (job->title == NULL && !job->paper->is_slide) {
        enum { SETTINGS_MAX = 300 }; /* bytes */
        const char *settings = t->about->settings;
        const size_t shown = whole_characters(settings, strlen(settings), SETTINGS_MAX);
        g_string_printf(details, "%s, seed %" G_GUINT64_FORMAT "%s%.*s%s", t->about->scenario,
                        t->about->seed, *settings ? ", " : "", (int)shown, settings,
                        settings[shown] ? " ..." : "");
    }
    if (t->cut) {
        g_string_append_printf(details, "%sended early: %s", details->len > 0 ? "; " : "", t->cut);
    }
    plot_append_title(s, job->paper, job->title ? job->title : question, details->str);
    g_string_append_printf(s, "set ylabel '%smessages in flight'\n", is_part ? "selected " : "");
    g_string_append_printf(s,
                           "set datafile separator ','\nflight = '" GNUPLOT_TABLE "'\n"
                           "set xlabel 'simulated time (%s)'\nscale = %d\nfirst = scale * ",
                           units[unit], scale);
    append_seconds(s, MAX(t->seen.from, 0));
    g_string_append(s, "\nlast = scale * ");
    append_seconds(s, t->seen.until);
    g_string_append_printf(s, "\n\n%s", built_in_text("in_flight.gp"));
    plot_draw(t->job, "in_flight", job->paper->height, s->str, NULL);
    g_string_free(details, TRUE);
    g_string_free(s, TRUE);
}

/* ------------------------------------------------------------------------------------- figures */

static const struct run_figure {
    const char *name;
    void (*draw)(const trace_figures *t);
} figures[] = {{"gantt", draw_gantt},
               {"in_flight", draw_in_flight},
               {"space_time", draw_space_time}};

static bool knows_figure(const plot_job *job)
{
    const char *only = arguments_value(job->arguments, "figure");
    bool known = only == NULL;
    for (size_t i = 0; i < G_N_ELEMENTS(figures); i++) {
        known |= g_strcmp0(only, figures[i].name) == 0;
    }
    if (!known) {
        complain("%s: there is no figure '%s' of a run; choose gantt, in_flight or space_time",
                 job->file, only);
    }
    return known;
}

/* The folder can be that of another run. Its files stay, because the user can have changed them. */
static void mention_old_figure(const plot_job *job, const char *name)
{
    char *script = g_strdup_printf("%s/%s.gp", job->folder, name);
    if (g_file_test(script, G_FILE_TEST_EXISTS)) {
        complain("%s/%s.* is an earlier figure; it is not drawn for this run", job->folder, name);
    }
    g_free(script);
}

static void draw_all(const trace_figures *t)
{
    plot_job *job = t->job;
    const char *only = arguments_value(job->arguments, "figure");
    for (size_t i = 0; i < G_N_ELEMENTS(figures) && job->status == EXIT_AS_EXPECTED && !cli_signal;
         i++) {
        bool is_useful = figures[i].draw != draw_in_flight || t->has_messages;
        if (only ? strcmp(only, figures[i].name) == 0 : is_useful) {
            figures[i].draw(t);
        } else if (only == NULL) {
            mention_old_figure(job, figures[i].name);
        }
    }
}

/* ------------------------------------------------------------------------------------ the trace */

static void on_record(void *self, const world *w, const record *r)
{
    trace_figures *t = self;
    t->has_messages |= r->kind == RECORD_SEND;
    diagram_record(t->diagram, w, r, window_selects(&t->seen, w, r));
}

/* Another figure must not replace the table of an earlier in_flight. */
static bool needs_table(const plot_job *job)
{
    const char *only = arguments_value(job->arguments, "figure");
    return only == NULL || g_str_equal(only, "in_flight");
}

static bool open_table(trace_figures *t)
{
    char *file = g_build_filename(t->job->folder, GNUPLOT_TABLE, NULL);
    t->job->status = gnuplot_refuse_special(file);
    if (t->job->status == EXIT_AS_EXPECTED) {
        t->job->status = writing_open(&t->in_flight, file, &export_in_flight_figure, &t->seen);
    }
    g_free(file);
    return t->job->status == EXIT_AS_EXPECTED;
}

static void replay(trace_figures *t, native_trace *trace, world *w)
{
    export_about about = *t->about;
    about.window = &t->seen;
    t->diagram = diagram_new(w, &about);
    world_observe(w, &(observer){t, on_record});
    world_observe(w, &(observer){&t->in_flight, writing_record});
    writing_begin(&t->in_flight, w, about);
    t->job->is_damaged = reading_replay(trace, t->job->file, &t->in_flight, 1) != EXIT_AS_EXPECTED;
    diagram_end(t->diagram, w, native_end(trace));
    writing_end(&t->in_flight, w, native_end(trace));
    t->cut = export_cut(native_end(trace));
    const int64_t ended_at = native_end(trace)->ended_at;
    if (cli_signal) {
        complain("interrupted; no figure was drawn");
    } else if (t->job->is_damaged && ended_at <= MAX(t->seen.from, 0)) {
        complain("no figure was drawn, because the valid part of the trace ends at %s",
                 duration_format(ended_at).text);
        t->job->status = EXIT_FILE;
    } else if (needs_table(t->job) && !writing_close(&t->in_flight)) {
        t->job->status = EXIT_FILE;
    }
    t->seen.until = MIN(t->seen.until,
                        ended_at > MAX(t->seen.from, 0) ? ended_at : t->seen.from + INSTANT_LENGTH);
}

/* gnuplot draws no axis without length, so an instant becomes a microsecond. It computes with
 * 15 digits, so late in a long run a few nanoseconds are an instant, too. */
static void lengthen(window *seen, const native_trace *trace)
{
    int64_t ended_at = native_fault(trace) ? INT64_MAX : native_end(trace)->ended_at;
    const int64_t shortest = CLAMP(seen->from / INT64_C(1000000000000), 1, INSTANT_LENGTH);
    if (MIN(seen->until, ended_at) - shortest < MAX(seen->from, 0)) {
        seen->from = MAX(MIN(seen->from, ended_at - INSTANT_LENGTH), 0);
        seen->until = seen->from + INSTANT_LENGTH;
    }
}

void plot_trace(plot_job *job)
{
    trace_figures t = {.job = job};
    world *w;
    native_trace *trace = NULL;
    job->status = EXIT_USAGE;
    if (cli_window(job->arguments, &t.seen)) {
        trace = reading_open(job->file, &w, &job->status);
    }
    if (trace && knows_figure(job) && cli_window_fits_trace(&t.seen, trace, w) && open_table(&t)) {
        t.about = native_about(trace);
        lengthen(&t.seen, trace);
        replay(&t, trace, w);
        draw_all(&t);
        diagram_free(t.diagram);
    }
    writing_drop(&t.in_flight);
    if (trace) {
        native_close(trace);
    }
    window_clear(&t.seen);
}
