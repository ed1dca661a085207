/*
 * Writes a diagram for gnuplot. Lines and rectangles are blocks of the table `data`, one for each
 * style; texts are labels in the script. The functions thick() and face() are in
 * plots/style.gp.
 */
#include "export/diagram.h"
#include "text/escape.h"

#include <inttypes.h>

/* Sizes and widths are fractions of the height of the smallest text. */
static void append_fraction(GString *out, int64_t units)
{
    g_string_append_printf(out, "%" PRId64 ".%03" PRId64, units / DIAGRAM_TEXT_SIZE,
                           units % DIAGRAM_TEXT_SIZE * 1000 / DIAGRAM_TEXT_SIZE);
}

/* ---------------------------------------------------------------------------------------- texts */

/* gnuplot puts the middle of the letters at the given height. */
static void append_label(GString *out, const diagram_text *t)
{
    static const char *const anchors[] = {[DIAGRAM_START] = "left",
                                          [DIAGRAM_MIDDLE] = "center",
                                          [DIAGRAM_END] = "right"};
    g_string_append(out, "set label ");
    append_gnuplot_text(out, t->text);
    g_string_append_printf(out, " at %" PRId64 ",%" PRId64 " %s front font face(", t->x,
                           t->y - t->size * 36 / 100, anchors[t->anchor]);
    append_fraction(out, t->size);
    g_string_append_printf(out, ", %d) textcolor rgb '%s'\n", t->is_bold, t->colour);
}

/* -------------------------------------------------------------------------------------- shapes */

static void append_plot(GString *script, const diagram_look *look, guint block)
{
    g_string_append_printf(script, "%s\\\n    data index %u using ", block > 0 ? ", " : "plot ",
                           block);
    if (look->fill) {
        g_string_append_printf(script,
                               "1:2:1:3:2:4 with boxxyerror fillcolor rgb '%s' fillstyle solid ",
                               look->fill);
    } else {
        g_string_append_printf(script, "1:2:($3 - $1):($4 - $2) with vectors %s ",
                               look->has_head ? "head filled size 85, 18" : "nohead");
    }
    if (look->stroke == NULL) {
        g_string_append(script, "noborder");
        return;
    }
    g_string_append_printf(script, "%s rgb '%s' linewidth thick(12 * ",
                           look->fill ? "border linecolor" : "linecolor", look->stroke);
    append_fraction(script, look->width);
    g_string_append_c(script, ')');
    if (look->dash > 0) {
        g_string_append_printf(script, " dashtype (%d, %d)", look->dash / 5, look->gap / 5);
    }
}

static guint append_block(GString *data, const GArray *shapes, diagram_style style, guint block)
{
    guint rows = 0;
    for (guint i = 0; i < shapes->len; i++) {
        const diagram_shape *s = &g_array_index(shapes, diagram_shape, i);
        if (s->style == style) {
            if (rows++ == 0) {
                g_string_append_printf(data, "%s# %s\n", block > 0 ? "\n\n" : "",
                                       diagram_looks[style].name);
            }
            g_string_append_printf(data, "%" PRId64 " %" PRId64 " %" PRId64 " %" PRId64 "\n", s->x1,
                                   s->y1, s->x2, s->y2);
        }
    }
    return rows;
}

/* A white rectangle behind each text that can lie on lines. */
static void append_halos(const diagram_drawing *drawing, GString *script)
{
    for (guint i = 0; i < drawing->texts->len; i++) {
        const diagram_text *t = &g_array_index(drawing->texts, diagram_text, i);
        if (t->has_halo) {
            int64_t left = t->x - (t->anchor == DIAGRAM_MIDDLE ? t->width / 2
                                   : t->anchor == DIAGRAM_END  ? t->width
                                                               : 0);
            g_string_append_printf(script,
                                   "set object rectangle from %" PRId64 ",%" PRId64 " to %" PRId64
                                   ",%" PRId64 " front fillcolor rgb '#ffffff' fillstyle solid "
                                   "noborder\n",
                                   left, t->y - t->size * 8 / 10, left + t->width,
                                   t->y + t->size * 15 / 100);
        }
    }
}

void diagram_append_gnuplot(const diagram_drawing *drawing, GString *script, GString *data)
{
    guint blocks = 0;
    g_string_append_printf(script, "set xrange [0:%" PRId64 "]\nset yrange [%" PRId64 ":0]\n",
                           drawing->width, drawing->height);
    append_halos(drawing, script);
    for (guint i = 0; i < drawing->texts->len; i++) {
        append_label(script, &g_array_index(drawing->texts, diagram_text, i));
    }
    for (diagram_style style = 0; style < DIAGRAM_STYLES; style++) {
        if (append_block(data, drawing->shapes, style, blocks) > 0) {
            append_plot(script, &diagram_looks[style], blocks++);
        }
    }
    g_string_append_c(script, '\n');
}
