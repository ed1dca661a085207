/*
 * Writes a diagram as SVG. It is 800 pixels wide, as wide as the text of a page, and has its own
 * white background.
 */
#include "export/diagram.h"
#include "text/escape.h"

#include <inttypes.h>

enum { WIDTH = 8000, MARGIN = 200, PIXEL = 10 };

typedef struct svg {
    FILE *file;
    diagram *diagram;
} svg;

static void append_styles(GString *out)
{
    g_string_append(out, "<style>\n"
                         "text{font-family:Helvetica,Arial,'Liberation Sans',sans-serif}\n"
                         ".halo{paint-order:stroke;stroke:#fff;stroke-width:30px}\n");
    for (int style = 0; style < DIAGRAM_STYLES; style++) {
        const diagram_look *look = &diagram_looks[style];
        g_string_append_printf(out, ".%s{fill:%s", look->name, look->fill ? look->fill : "none");
        if (look->stroke) {
            g_string_append_printf(out, ";stroke:%s;stroke-width:%d", look->stroke, look->width);
        }
        if (look->dash > 0) {
            g_string_append_printf(out, ";stroke-dasharray:%d %d", look->dash, look->gap);
        }
        g_string_append(out, "}\n");
    }
    g_string_append(out, "</style>\n");
}

static void append_arrow_heads(GString *out)
{
    g_string_append(out, "<defs>");
    for (int style = 0; style < DIAGRAM_STYLES; style++) {
        const diagram_look *look = &diagram_looks[style];
        if (look->has_head) {
            int size = 55 + 3 * look->width;
            g_string_append_printf(out,
                                   "<marker id=\"%s\" viewBox=\"0 0 8 8\" refX=\"8\" refY=\"4\" "
                                   "markerWidth=\"%d\" markerHeight=\"%d\" "
                                   "markerUnits=\"userSpaceOnUse\" orient=\"auto\">"
                                   "<path d=\"M0 1L8 4L0 7z\" fill=\"%s\"/></marker>",
                                   look->name, size, size, look->stroke);
        }
    }
    g_string_append(out, "</defs>\n");
}

static void append_head(GString *out, const diagram_drawing *drawing)
{
    g_string_append_printf(out,
                           "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"%" PRId64
                           "\" height=\"%" PRId64 "\" viewBox=\"0 0 %" PRId64 " %" PRId64
                           "\">\n<title>",
                           drawing->width / PIXEL, drawing->height / PIXEL, drawing->width,
                           drawing->height);
    append_markup(out, drawing->name);
    g_string_append(out, "</title>\n");
    append_styles(out);
    append_arrow_heads(out);
    g_string_append_printf(out,
                           "<rect width=\"%" PRId64 "\" height=\"%" PRId64
                           "\" rx=\"60\" fill=\"#fff\"/>\n",
                           drawing->width, drawing->height);
}

static void append_shape(GString *out, const diagram_shape *s)
{
    const diagram_look *look = &diagram_looks[s->style];
    if (look->fill) {
        g_string_append_printf(out,
                               "<rect x=\"%" PRId64 "\" y=\"%" PRId64 "\" width=\"%" PRId64
                               "\" height=\"%" PRId64 "\" class=\"%s\"/>\n",
                               s->x1, s->y1, s->x2 - s->x1, s->y2 - s->y1, look->name);
        return;
    }
    g_string_append_printf(out,
                           "<line x1=\"%" PRId64 "\" y1=\"%" PRId64 "\" x2=\"%" PRId64
                           "\" y2=\"%" PRId64 "\" class=\"%s\"",
                           s->x1, s->y1, s->x2, s->y2, look->name);
    if (look->has_head) {
        g_string_append_printf(out, " marker-end=\"url(#%s)\"", look->name);
    }
    g_string_append(out, "/>\n");
}

static void append_text(GString *out, const diagram_text *t)
{
    static const char *const anchors[] = {[DIAGRAM_START] = "",
                                          [DIAGRAM_MIDDLE] = " text-anchor=\"middle\"",
                                          [DIAGRAM_END] = " text-anchor=\"end\""};
    g_string_append_printf(out,
                           "<text x=\"%" PRId64 "\" y=\"%" PRId64
                           "\" font-size=\"%d\" fill=\"%s\"%s%s%s>",
                           t->x, t->y, t->size, t->colour, anchors[t->anchor],
                           t->is_bold ? " font-weight=\"bold\"" : "",
                           t->has_halo ? " class=\"halo\"" : "");
    append_markup(out, t->text);
    g_string_append(out, "</text>\n");
}

static void append_svg(GString *out, const diagram_drawing *drawing)
{
    append_head(out, drawing);
    for (int style = 0; style < DIAGRAM_STYLES; style++) {
        for (guint i = 0; i < drawing->shapes->len; i++) {
            const diagram_shape *shape = &g_array_index(drawing->shapes, diagram_shape, i);
            if ((int)shape->style == style) {
                append_shape(out, shape);
            }
        }
    }
    for (guint i = 0; i < drawing->texts->len; i++) {
        append_text(out, &g_array_index(drawing->texts, diagram_text, i));
    }
    g_string_append(out, "</svg>\n");
}

static void *begin(FILE *file, const world *w, const export_about *about)
{
    svg *s = g_new0(svg, 1);
    s->file = file;
    s->diagram = diagram_new(w, about);
    return s;
}

static void on_record(void *self, const world *w, const record *r, bool selected)
{
    svg *s = self;
    diagram_record(s->diagram, w, r, selected);
}

static void end(void *self, const world *w, const export_end *how)
{
    svg *s = self;
    GString *text = g_string_new(NULL);
    diagram_end(s->diagram, w, how);
    diagram_drawing *drawing =
        diagram_draw(s->diagram,
                     &(diagram_sheet){.width = WIDTH, .margin = MARGIN, .has_messages = true});
    append_svg(text, drawing);
    fwrite(text->str, 1, text->len, s->file);
    g_string_free(text, TRUE);
    diagram_drawing_free(drawing);
    diagram_free(s->diagram);
    g_free(s);
}

const exporter export_svg = {
    .name = "svg",
    .extension = ".svg",
    .title = "a space-time diagram: nodes, messages, waiting and holding; at most 600 messages",
    .begin = begin,
    .on_record = on_record,
    .end = end,
};
