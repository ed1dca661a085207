/* Arranges a diagram on a sheet, from top to bottom: title, texts of violations, nodes, time,
 * legend. Only what no text in the diagram explains is in the legend. */
#include "export/diagram_internal.h"
#include "observe/names.h"

#include <inttypes.h>

enum {
    INSET = 120, /* from the ends of the lines of nodes to the first and the last event */
    LINE = 150,  /* height of a line of text */
    TITLE_LINE = 200,
    TICK_WIDTH = 750, /* of the label of a time, with some room */
    LANE_EDGE = 260,  /* from the first and the last node to the edge of the diagram, at most */
    MARKS_MAX = 3,
    STEP_MIN = 10,      /* distance of two nodes */
    USUAL_WIDTH = 8000, /* of a sheet */
    SWATCH = 240        /* width of a sign in the legend */
};

/* ------------------------------------------------------------------------------------ elements */

static const struct look_of_text {
    int size;
    const char *colour;
    bool is_bold, has_halo;
} text_looks[] = {[TEXT_TITLE] = {150, "#1f2328", true, false},
                  [TEXT_SMALL] = {TEXT_SIZE, "#59636e", false, false},
                  [TEXT_NODE] = {TEXT_SIZE, "#1f2328", true, false},
                  [TEXT_LABEL] = {TEXT_SIZE, "#1f2328", false, true},
                  [TEXT_BAD] = {TEXT_SIZE, "#b71c1c", true, true},
                  [TEXT_INSIDE] = {TEXT_SIZE, "#1f2328", false, false},
                  [TEXT_LIGHT] = {TEXT_SIZE, "#ffffff", true, false}};

void diagram_write(const drawing *d, text_kind kind, diagram_anchor anchor, int64_t x, int64_t y,
                   const char *text)
{
    const struct look_of_text *look = &text_looks[kind];
    diagram_text next = {.text = g_strdup(text),
                         .x = x,
                         .y = y,
                         .width = diagram_text_width(text, look->size, look->is_bold),
                         .size = look->size,
                         .anchor = anchor,
                         .colour = look->colour,
                         .is_bold = look->is_bold,
                         .has_halo = look->has_halo};
    g_array_append_val(d->out->texts, next);
}

void diagram_line(const drawing *d, diagram_style style, const segment *s)
{
    diagram_shape next = {style, s->x1, s->y1, s->x2, s->y2};
    g_array_append_val(d->out->shapes, next);
}

void diagram_rectangle(const drawing *d, diagram_style style, const box *b)
{
    diagram_shape next = {style, b->left, b->top, b->right, b->bottom};
    g_array_append_val(d->out->shapes, next);
}

int64_t diagram_x_with_margins(const drawing *d, int64_t at)
{
    int64_t span = MAX(d->last - d->first, 1), width = d->right - d->left - 2 * INSET;
    __int128 x = d->left + INSET + ((__int128)at - d->first) * width / span;
    return (int64_t)CLAMP(x, d->left, d->right);
}

int64_t diagram_x(const drawing *d, int64_t at)
{
    return diagram_x_with_margins(d, CLAMP(at, d->first, d->last));
}

/* From the first and the last node to the edge of the diagram. */
static int64_t edge_of(const drawing *d)
{
    return d->sheet->has_messages ? MIN(d->step / 2, LANE_EDGE) : d->step / 2;
}

int64_t diagram_y(const drawing *d, uint32_t node)
{
    return d->top + edge_of(d) + d->lane_of[node] * d->step;
}

/* --------------------------------------------------------------------------------------- title */

/* As few lines as possible, and none much shorter than the others. */
static GPtrArray *balanced_lines(const struct look_of_text *look, const char *text, int64_t width,
                                 guint max)
{
    GPtrArray *lines = diagram_wrap(text, look->size, look->is_bold, width, max);
    for (int64_t next = width * 9 / 10; lines->len > 1 && next > width / 2; next -= width / 20) {
        GPtrArray *narrower = diagram_wrap(text, look->size, look->is_bold, next, max + 1);
        bool fits = narrower->len == lines->len;
        g_ptr_array_free(fits ? lines : narrower, TRUE);
        if (!fits) {
            break;
        }
        lines = narrower;
    }
    return lines;
}

static void write_lines(drawing *d, text_kind kind, const char *text, int line, guint max)
{
    int64_t width = d->out->width - 2 * d->sheet->margin;
    GPtrArray *lines = balanced_lines(&text_looks[kind], text, width, max);
    for (guint i = 0; i < lines->len; i++) {
        d->top += line;
        diagram_write(d, kind, DIAGRAM_START, d->sheet->margin, d->top - line / 4, lines->pdata[i]);
    }
    g_ptr_array_free(lines, TRUE);
}

static void draw_title(drawing *d)
{
    const char *title = d->sheet->title;
    d->top = d->sheet->margin;
    if (title == NULL || *title) {
        write_lines(d, TEXT_TITLE, title ? title : d->picture->question, TITLE_LINE, 3);
    }
    if (title == NULL && !d->sheet->is_full) { /* a slide has no room for details */
        write_lines(d, TEXT_SMALL, d->picture->details, LINE, 2);
    }
    if (d->picture->cut) {
        write_lines(d, TEXT_SMALL, d->picture->cut, LINE, 2);
    }
    d->top += d->top > d->sheet->margin ? 80 : 0;
}

/* ---------------------------------------------------------------------------------- violations */

/* Each violation has a box with its text above the nodes, and a line from there across all nodes.
 * Moves d->top below the boxes. Returns the boxes, with the x of their lines. */
typedef struct mark {
    int64_t x;
    box place;
} mark;

static GArray *draw_marks(drawing *d)
{
    const GArray *violations = d->picture->violations;
    GArray *marks = g_array_new(FALSE, FALSE, sizeof(mark));
    for (guint i = 0; i < violations->len && marks->len < d->marks_max; i++) {
        const violation_mark *violation = &g_array_index(violations, violation_mark, i);
        if (violation->at > d->last) {
            continue;
        }
        int64_t room = d->right - d->sheet->margin, x = diagram_x(d, violation->at), width = 0;
        GPtrArray *lines = diagram_wrap(violation->text, TEXT_SIZE, false, room - 120, 4);
        for (guint k = 0; k < lines->len; k++) {
            width = MAX(width, diagram_text_width(lines->pdata[k], TEXT_SIZE, false) + 120);
        }
        int64_t left = CLAMP(x - width / 2, d->sheet->margin, d->right - width);
        mark next = {x, {left, d->top, left + width, d->top + 50 + lines->len * LINE}};
        diagram_rectangle(d, DIAGRAM_MARK, &next.place);
        for (guint k = 0; k < lines->len; k++) {
            diagram_write(d, TEXT_INSIDE, DIAGRAM_START, left + 60, d->top + 135 + k * LINE,
                          lines->pdata[k]);
        }
        d->top = next.place.bottom + 40;
        g_array_append_val(marks, next);
        g_ptr_array_free(lines, TRUE);
    }
    d->unmarked = violations->len - marks->len;
    return marks;
}

/* Appends to d->segments, so that labels avoid them. */
static void draw_mark_lines(drawing *d, const GArray *marks)
{
    for (guint i = 0; i < marks->len; i++) {
        const mark *m = &g_array_index(marks, mark, i);
        segment line = {m->x, m->place.bottom, m->x, d->bottom},
                inside = {m->x, d->top, m->x, d->bottom};
        diagram_line(d, DIAGRAM_VIOLATION, &line);
        g_array_append_val(d->segments, inside);
    }
}

/* ---------------------------------------------------------------------------------------- time */

/* 1, 2 or 5 times a power of ten, so that at most `count` steps fit into the span. */
static int64_t tick_of(int64_t span, int64_t count)
{
    static const int64_t steps[] = {1, 2, 5};
    int64_t unit = 1;
    for (int i = 0;; i++) {
        unit *= i > 0 && i % 3 == 0 ? 10 : 1;
        if (span / (steps[i % 3] * unit) <= count) {
            return steps[i % 3] * unit;
        }
    }
}

/* Exactly as many decimals as the ticks need: "0.25". */
static char *tick_text(int64_t at, int64_t tick, int64_t unit)
{
    int decimals = 0;
    int64_t scale = 1;
    while (tick % (unit / scale) != 0) {
        scale *= 10;
        decimals++;
    }
    int64_t part = at % unit / (unit / scale);
    return decimals == 0 ? g_strdup_printf("%" PRId64, at / unit)
                         : g_strdup_printf("%" PRId64 ".%0*" PRId64, at / unit, decimals, part);
}

typedef struct time_unit {
    const char *title;
    int64_t ns;
} time_unit;

/* The largest unit in which the last time has at least one digit before the point, but in which
 * two neighbouring ticks differ by at least 0.01. */
static time_unit unit_of(const drawing *d, int64_t tick)
{
    static const time_unit units[] = {{"time (s)", 1000000000},
                                      {"time (ms)", 1000000},
                                      {"time (us)", 1000},
                                      {"time (ns)", 1}};
    size_t i = 0;
    while (i + 1 < G_N_ELEMENTS(units) && (d->last < units[i].ns * 2 || tick < units[i].ns / 100)) {
        i++;
    }
    return units[i];
}

/* Late times have long labels. A label at an end of the axis moves inwards by up to half of its
 * width, so it needs that room, too. */
static bool labels_fit(const drawing *d, int64_t tick)
{
    char *longest = tick_text(d->last, tick, unit_of(d, tick).ns);
    int64_t width = diagram_text_width(longest, TEXT_SIZE, false);
    g_free(longest);
    return diagram_x(d, d->last) - diagram_x(d, d->last - tick) >= width * 3 / 2;
}

static void draw_time(const drawing *d)
{
    int64_t span = MAX(d->last - d->first, 1);
    int64_t count = CLAMP((d->right - d->left) / TICK_WIDTH, 2, 8);
    while (count > 1 && !labels_fit(d, tick_of(span, count))) {
        count--;
    }
    int64_t tick = tick_of(span, count);
    time_unit unit = unit_of(d, tick);
    diagram_write(d, TEXT_SMALL, DIAGRAM_END, d->left - 80, d->bottom + LINE, unit.title);
    /* The time of the tick after the last one can be too large for an integer. */
    for (int64_t i = d->first / tick - (d->first % tick == 0); i < d->last / tick; i++) {
        int64_t at = (i + 1) * tick;
        int64_t x = diagram_x(d, at);
        char *text = tick_text(at, tick, unit.ns);
        diagram_line(d, DIAGRAM_GRID, &(segment){x, d->top, x, d->bottom});
        int64_t half = diagram_text_width(text, TEXT_SIZE, false) / 2;
        diagram_write(d, TEXT_SMALL, DIAGRAM_MIDDLE,
                      CLAMP(x, d->left - 20 + half, d->out->width - half), d->bottom + LINE, text);
        g_free(text);
    }
}

/* --------------------------------------------------------------------------------------- nodes */

/* "n1 Tokyo", "node 1" */
static char *node_name(const picture *p, uint32_t node)
{
    const char *place = diagram_name(p, node, NOBODY, 0);
    return place ? g_strdup_printf("n%" PRIu32 " %s", node, place)
                 : g_strdup_printf("node %" PRIu32, node);
}

/* Below the name: "coordinator", or the name of the only process. NULL: nothing. */
static const char *node_role_or_process(const picture *p, uint32_t node)
{
    bool has_one = diagram_name(p, node, 1, UINT64_MAX) == NULL;
    return p->roles[node] ? p->roles[node] : has_one ? diagram_name(p, node, 0, 0) : NULL;
}

/* There is room for the role below the name. */
static bool shows_roles(const drawing *d)
{
    return d->step >= 2 * LINE;
}

/* The names take at most a third of the sheet. */
static void plan_lanes(drawing *d)
{
    int64_t width = diagram_text_width("time (ms)", TEXT_SIZE, false);
    d->lane_of = g_new(int64_t, d->picture->nodes);
    for (uint32_t node = 0; node < d->picture->nodes; node++) {
        bool has_lane = d->picture->lanes[node] == LANE_SELECTED ||
                        (d->picture->lanes[node] == LANE_OF_PEER && d->sheet->has_messages);
        d->lane_of[node] = has_lane ? d->lanes++ : -1;
        if (!has_lane) {
            continue;
        }
        const char *role = node_role_or_process(d->picture, node);
        char *name = node_name(d->picture, node);
        width = MAX(width, diagram_text_width(name, TEXT_SIZE, true));
        width = MAX(width, role ? diagram_text_width(role, TEXT_SIZE, false) : 0);
        g_free(name);
    }
    d->left = d->sheet->margin + MIN(width, d->out->width / 3) + 80;
    d->right = d->out->width - d->sheet->margin;
}

static void write_node(const drawing *d, text_kind kind, int64_t y, const char *text)
{
    int64_t room = d->left - 80 - d->sheet->margin;
    char *fitting = diagram_shorten(text, TEXT_SIZE, text_looks[kind].is_bold, room);
    diagram_write(d, kind, DIAGRAM_END, d->left - 80, y, fitting);
    g_free(fitting);
}

/* Chooses the name of this line, unless it would overlap one that is chosen already. */
static void choose_name(const drawing *d, int64_t lane, bool *is_named)
{
    int64_t near = (LINE - 1) / d->step;
    for (int64_t i = MAX(lane - near, 0); i <= lane + near && i < d->lanes; i++) {
        if (is_named[i]) {
            return;
        }
    }
    is_named[lane] = true;
}

/* By line: does it have a name? If there is no room for all names, the first node of each selected
 * range comes first, and then lines at a regular distance. To be freed. */
static bool *choose_names(const drawing *d)
{
    static const uint32_t distances[] = {1, 2, 5, 10, 20, 50, 100};
    size_t i = 0;
    while (i + 1 < G_N_ELEMENTS(distances) && distances[i] * d->step < LINE) {
        i++;
    }
    const lane_kind *kinds = d->picture->lanes;
    bool *is_named = g_new0(bool, (gsize)d->lanes);
    for (uint32_t node = 0; node < d->picture->nodes; node++) {
        if (kinds[node] == LANE_SELECTED && (node == 0 || kinds[node - 1] != LANE_SELECTED)) {
            choose_name(d, d->lane_of[node], is_named);
        }
    }
    for (int64_t lane = 0; lane < d->lanes; lane += distances[i]) {
        choose_name(d, lane, is_named);
    }
    return is_named;
}

static void draw_nodes(const drawing *d)
{
    bool *is_named = choose_names(d);
    for (uint32_t node = 0; node < d->picture->nodes; node++) {
        bool is_peer = d->picture->lanes[node] == LANE_OF_PEER;
        if (d->lane_of[node] < 0) {
            continue;
        }
        const char *role =
            shows_roles(d) && !is_peer ? node_role_or_process(d->picture, node) : NULL;
        int64_t y = diagram_y(d, node);
        char *name = node_name(d->picture, node);
        if (is_named[d->lane_of[node]]) {
            write_node(d, is_peer ? TEXT_SMALL : TEXT_NODE, role ? y : y + 42, name);
        }
        if (role) {
            write_node(d, TEXT_SMALL, y + 125, role);
        }
        diagram_line(d, DIAGRAM_LANE, &(segment){d->left, y, d->right, y});
        box place = {0, y - 110, d->left - 40, y + 130}, line = {d->left, y - 20, d->right, y + 20};
        g_array_append_val(d->taken, place);
        g_array_append_val(d->taken, line);
        g_free(name);
    }
    g_free(is_named);
}

/* -------------------------------------------------------------------------------------- legend */

typedef struct legend {
    drawing *d;
    int64_t x, y;
} legend;

/* Returns where the sign of this entry stands, which is `sign` wide; after it comes the text. */
static int64_t add_entry(legend *l, int64_t sign, const char *text)
{
    const drawing *d = l->d;
    int64_t width = sign + diagram_text_width(text, TEXT_SIZE, false);
    if (l->x > d->sheet->margin && l->x + width > d->right) {
        l->x = d->sheet->margin;
        l->y += LINE;
    }
    int64_t x = l->x;
    diagram_write(d, TEXT_SMALL, DIAGRAM_START, x + sign, l->y, text);
    l->x += width + 160;
    return x;
}

static void add_sign(legend *l, diagram_style style, const char *text)
{
    int64_t x = add_entry(l, SWATCH + 60, text), y = l->y - 40;
    if (style == DIAGRAM_DUPLICATE || style == DIAGRAM_MARK) { /* squares on arrows, not bars */
        diagram_rectangle(l->d, style, &(box){x + SWATCH - 80, y - 40, x + SWATCH, y + 40});
    } else if (diagram_looks[style].fill) {
        diagram_rectangle(l->d, style, &(box){x, y - 50, x + SWATCH, y + 50});
    } else if (style == DIAGRAM_INSTANT) {
        diagram_line(l->d, style, &(segment){x + SWATCH, y - 50, x + SWATCH, y + 50});
    } else {
        int64_t end = x + SWATCH - (style == DIAGRAM_LOST ? 50 : 0);
        diagram_line(l->d, style, &(segment){x, y, end, y});
        if (style == DIAGRAM_LOST) {
            diagram_cross(l->d, end, y);
        }
    }
}

static void add_count(legend *l, uint64_t count, const char *what, const char *text)
{
    if (count > 0) {
        char *line =
            g_strdup_printf("%" PRIu64 " %s%s %s", count, what, count == 1 ? " is" : "s are", text);
        add_entry(l, 0, line);
        g_free(line);
    }
}

static uint64_t left_out_nodes(const drawing *d)
{
    uint64_t count = d->picture->left_out_nodes;
    for (uint32_t node = 0; node < d->picture->nodes && d->sheet->has_messages; node++) {
        count += d->picture->lanes[node] == LANE_LEFT_OUT;
    }
    return count;
}

/* Returns the height of the diagram with its legend. */
static int64_t draw_legend(drawing *d)
{
    const bool has_one = d->picture->resources == 1;
    const struct {
        diagram_style style;
        const char *text;
    } signs[] = {{DIAGRAM_MESSAGE, d->types[0] ? d->types[0] : "message"},
                 {DIAGRAM_SECOND_TYPE, d->types[1]},
                 {DIAGRAM_THIRD_TYPE, d->types[2]},
                 {DIAGRAM_FOURTH_TYPE, d->types[3]},
                 {DIAGRAM_FIFTH_TYPE, d->types[4]},
                 {DIAGRAM_SIXTH_TYPE, d->types[5]},
                 {DIAGRAM_SEVENTH_TYPE, d->types[6]},
                 {DIAGRAM_LAST_TYPE, d->types[7]},
                 {DIAGRAM_DUPLICATE, "duplicate"},
                 {DIAGRAM_LATE, "late: at least 5 times the usual delay"},
                 {DIAGRAM_LOST, "lost"},
                 {DIAGRAM_MARK, "arrives changed or corrupt"},
                 {DIAGRAM_IN_FLIGHT, "in flight at the end"},
                 {DIAGRAM_WAITING, has_one          ? "waits"
                                   : d->has_numbers ? "waits for a resource (number)"
                                                    : "waits for a resource"},
                 {DIAGRAM_HOLDING, has_one          ? "in the critical section"
                                   : d->has_numbers ? "holds a resource (number)"
                                                    : "holds a resource"},
                 {DIAGRAM_SHARED, has_one          ? "holds (shared)"
                                  : d->has_numbers ? "holds a resource (number; shared)"
                                                   : "holds a resource (shared)"},
                 {DIAGRAM_LEADING, "leader"},
                 {DIAGRAM_ACCESSING, "a call or an access is in progress"},
                 {DIAGRAM_INSTANT, "read, write, or jump of a clock"},
                 {DIAGRAM_PARTITIONED, "a link of the node is cut"},
                 {DIAGRAM_PAUSED, "paused"},
                 {DIAGRAM_UNSTARTED, "not started"},
                 {DIAGRAM_CRASHED, "crashed"},
                 {DIAGRAM_CONFLICT, "both hold the same resource"}};
    legend l = {d, d->sheet->margin, d->bottom + LINE + 220};
    for (size_t i = 0; i < G_N_ELEMENTS(signs); i++) {
        if (d->needs_legend[signs[i].style]) {
            add_sign(&l, signs[i].style, signs[i].text);
        }
    }
    for (uint32_t node = 0; node < d->picture->nodes && d->sheet->has_messages; node++) {
        if (d->picture->lanes[node] == LANE_OF_PEER) {
            add_entry(&l, 0, "grey: only messages to and from the selected nodes");
            break;
        }
    }
    if (d->picture->has_selected_types) {
        add_entry(&l, 0, "messages and marks: only the selected types");
    }
    if (d->has_group_numbers) {
        add_sign(&l, DIAGRAM_PARTITIONED, "partition (number of the group)");
    }
    add_count(&l, d->unmarked, "violation", "left out");
    if (d->sheet->has_messages) {
        add_count(&l, d->unnamed, "message", "not named");
        add_count(&l, d->picture->left_out, "message", "left out");
    }
    if (diagram_has_too_many_instants(d)) {
        add_entry(&l, 0, "local accesses and jumps of clocks are left out");
    }
    uint64_t late_bars = d->picture->left_out_from <= d->last ? d->picture->left_out_bars : 0;
    add_count(&l, late_bars + d->without_row, "bar", "left out");
    add_count(&l, left_out_nodes(d), "node", "left out");
    return l.y + (l.x > d->sheet->margin ? 40 : -180) + d->sheet->margin;
}

/* --------------------------------------------------------------------------------------- sheet */

/* The distance of two nodes. */
static int64_t step_of(const drawing *d)
{
    int64_t nodes = d->lanes, room = d->sheet->height - d->foot - d->top;
    int64_t usual = nodes <= 4 ? 960 : nodes <= 8 ? 640 : nodes <= 20 ? 400 : 220;
    usual = d->sheet->has_messages ? usual * CLAMP(d->out->width, 4800, USUAL_WIDTH) / USUAL_WIDTH
                                   : diagram_gantt_step(d);
    if (d->sheet->height == 0) {
        return usual;
    }
    int64_t with_edges = (room - 2 * LANE_EDGE) / MAX(nodes - 1, 1);
    int64_t largest = d->sheet->has_messages ? MAX(room / nodes, with_edges) : room / nodes;
    return MAX(d->sheet->is_full ? MIN(largest, 1200) : MIN(largest, usual), STEP_MIN);
}

static void draw_content(drawing *d)
{
    GArray *marks = draw_marks(d);
    d->step = step_of(d);
    d->bottom = d->top + (d->lanes - 1) * d->step + 2 * edge_of(d);
    if (d->sheet->has_messages) {
        diagram_plan_arrows(d);
    }
    draw_mark_lines(d, marks);
    GArray *bars = diagram_plan_bars(d), *conflicts = diagram_find_conflicts(d);
    diagram_draw_partitions(d);
    draw_time(d);
    draw_nodes(d);
    for (guint i = 0; i < conflicts->len; i++) {
        diagram_rectangle(d, DIAGRAM_CONFLICT, &g_array_index(conflicts, box, i));
    }
    diagram_draw_bars(d, bars);
    diagram_name_bars(d, bars);
    diagram_name_conflicts(d, conflicts);
    diagram_draw_instants(d);
    if (d->sheet->has_messages) {
        diagram_name_arrows(d);
        diagram_draw_arrows(d);
    }
    diagram_draw_cuts(d);
    g_array_free(bars, TRUE);
    g_array_free(conflicts, TRUE);
    g_array_free(marks, TRUE);
}

static void clear_text(void *text)
{
    g_free(((diagram_text *)text)->text);
}

/* Returns the drawing, of which only `out` and the numbers are still valid. */
static drawing arrange(const picture *p, const diagram_sheet *sheet, int64_t foot, guint marks_max)
{
    diagram_drawing *out = g_new0(diagram_drawing, 1);
    out->width = sheet->width;
    out->name = p->question;
    out->shapes = g_array_new(FALSE, FALSE, sizeof(diagram_shape));
    out->texts = g_array_new(FALSE, FALSE, sizeof(diagram_text));
    g_array_set_clear_func(out->texts, clear_text);
    drawing d = {.picture = p,
                 .sheet = sheet,
                 .out = out,
                 .foot = foot,
                 .marks_max = marks_max,
                 .first = p->first,
                 .last = sheet->has_messages ? p->last : p->ended_at,
                 .segments = g_array_new(FALSE, FALSE, sizeof(segment)),
                 .taken = g_array_new(FALSE, FALSE, sizeof(box))};
    plan_lanes(&d);
    draw_title(&d);
    draw_content(&d);
    out->height = draw_legend(&d);
    g_array_free(d.segments, TRUE);
    g_array_free(d.taken, TRUE);
    g_free(d.lane_of);
    return d;
}

/* The height of the legend is known only at the end. If the diagram is then too high, the next
 * attempt has more room for the legend or, if the nodes cannot be closer, fewer violations. */
diagram_drawing *diagram_arrange(const picture *p, const diagram_sheet *sheet)
{
    enum { ATTEMPTS = 6 };
    drawing d = arrange(p, sheet, 4 * LINE + sheet->margin, MARKS_MAX);
    for (int i = 1; i < ATTEMPTS && sheet->height > 0 && d.out->height > sheet->height; i++) {
        int64_t foot = MAX(d.foot, d.out->height - d.bottom);
        guint marks_max = d.marks_max - (d.step == STEP_MIN && d.marks_max > 0);
        diagram_drawing_free(d.out);
        d = arrange(p, sheet, foot, marks_max);
    }
    d.out->height = sheet->is_full ? MAX(d.out->height, sheet->height) : d.out->height;
    return d.out;
}

void diagram_drawing_free(diagram_drawing *out)
{
    g_array_free(out->shapes, TRUE);
    g_array_free(out->texts, TRUE);
    g_free(out);
}
