/* Every text has a few candidate places; the first one that covers the fewest lines is taken. */
#include "export/diagram_internal.h"
#include "text/escape.h"

#include <string.h>

enum {
    GAP = 40,     /* between an arrow and its label */
    PADDING = 15, /* around a text, where no other text can stand */
    DOT = 15,     /* half the width of the dot at the end of a leader line */
    NEAR = 60     /* at this distance, a label could belong to another arrow, too */
};

/* Thousandths of the font size: the characters from ' ' to '~' in DejaVu Sans. */
static const int16_t widths[] = {318, 401, 460, 838, 636, 950, 780, 275, 390,  390, 500, 838,
                                 318, 361, 318, 337, 636, 636, 636, 636, 636,  636, 636, 636,
                                 636, 636, 337, 337, 838, 838, 838, 531, 1000, 684, 686, 698,
                                 770, 632, 575, 775, 752, 295, 295, 656, 557,  863, 748, 787,
                                 603, 787, 695, 635, 611, 732, 684, 989, 685,  611, 685, 390,
                                 337, 390, 838, 500, 500, 613, 635, 550, 635,  615, 352, 635,
                                 634, 278, 278, 579, 278, 974, 634, 612, 635,  635, 411, 521,
                                 392, 634, 592, 818, 592, 592, 525, 636, 337,  636, 838};
enum { OTHER_WIDTH = 700, BOLD_PERCENT = 112 };

int64_t diagram_text_width(const char *text, int size, bool is_bold)
{
    int64_t thousandths = 0;
    for (const char *c = text; *c; c++) {
        bool is_continued = ((unsigned char)*c & 0xc0) == 0x80; /* of a character in UTF-8 */
        thousandths += *c >= ' ' && *c <= '~' ? widths[*c - ' '] : is_continued ? 0 : OTHER_WIDTH;
    }
    return thousandths * size / 1000 * (is_bold ? BOLD_PERCENT : 100) / 100;
}

char *diagram_shorten(const char *text, int size, bool is_bold, int64_t width)
{
    if (diagram_text_width(text, size, is_bold) <= width) {
        return g_strdup(text);
    }
    for (gsize length = MIN(strlen(text), 1000);;) {
        char *cut = g_strdup_printf("%.*s...", (int)length, text);
        if (length == 0 || diagram_text_width(cut, size, is_bold) <= width) {
            return cut;
        }
        g_free(cut);
        length = whole_characters(text, length, length - 1);
    }
}

GPtrArray *diagram_wrap(const char *text, int size, bool is_bold, int64_t width, guint max)
{
    GPtrArray *lines = g_ptr_array_new_with_free_func(g_free);
    GString *line = g_string_new(NULL);
    char **words = g_strsplit(text, " ", -1);
    for (char **word = words; *word; word++) {
        gsize length = line->len;
        g_string_append_printf(line, "%s%s", length > 0 ? " " : "", *word);
        if (length > 0 && diagram_text_width(line->str, size, is_bold) > width) {
            g_string_truncate(line, length);
            g_ptr_array_add(lines, g_strdup(line->str));
            g_string_assign(line, *word);
        }
    }
    g_ptr_array_add(lines, g_string_free(line, FALSE));
    g_strfreev(words);
    if (lines->len > max) {
        g_ptr_array_set_size(lines, (gint)max);
        char **last = (char **)&lines->pdata[max - 1], *cut = g_strconcat(*last, " ...", NULL);
        g_free(*last);
        *last = cut;
    }
    for (guint i = 0; i < lines->len; i++) { /* a single word can be too long */
        char *whole = lines->pdata[i];
        lines->pdata[i] = diagram_shorten(whole, size, is_bold, width);
        g_free(whole);
    }
    return lines;
}

/* On which side of the segment the point lies: -1, 1, or 0 on the line itself. */
static int side_of(const segment *s, int64_t x, int64_t y)
{
    int64_t cross = (s->x2 - s->x1) * (y - s->y1) - (s->y2 - s->y1) * (x - s->x1);
    return (cross > 0) - (cross < 0);
}

static box extent_of(const segment *s)
{
    return (box){MIN(s->x1, s->x2), MIN(s->y1, s->y2), MAX(s->x1, s->x2) + 1,
                 MAX(s->y1, s->y2) + 1};
}

static bool crosses(const segment *s, const box *b)
{
    box extent = extent_of(s);
    if (!diagram_overlap(&extent, b)) {
        return false;
    }
    int side = side_of(s, b->left, b->top);
    return side != side_of(s, b->right, b->top) || side != side_of(s, b->left, b->bottom) ||
           side != side_of(s, b->right, b->bottom);
}

/* The segments and texts that reach into `area`. Only they can disturb a text in it. */
typedef struct surroundings {
    GArray *segments, *taken;
} surroundings;

static surroundings surroundings_of(const drawing *d, const box *area)
{
    surroundings near = {g_array_new(FALSE, FALSE, sizeof(segment)),
                         g_array_new(FALSE, FALSE, sizeof(box))};
    for (guint i = 0; i < d->segments->len; i++) {
        box extent = extent_of(&g_array_index(d->segments, segment, i));
        if (diagram_overlap(&extent, area)) {
            g_array_append_val(near.segments, g_array_index(d->segments, segment, i));
        }
    }
    for (guint i = 0; i < d->taken->len; i++) {
        if (diagram_overlap(&g_array_index(d->taken, box, i), area)) {
            g_array_append_val(near.taken, g_array_index(d->taken, box, i));
        }
    }
    return near;
}

/* How many lines a text at this place would cover. If there are more than CROSSINGS_MAX, or it
 * does not fit, the result is greater than CROSSINGS_MAX. */
static int crossings(const surroundings *near, const box *limits, bool is_bar, const box *place)
{
    bool is_inside = place->left >= limits->left && place->right <= limits->right &&
                     place->top >= limits->top && place->bottom <= limits->bottom;
    int count = is_inside ? 0 : CROSSINGS_MAX + 1;
    for (guint i = 0; i < near->taken->len && !is_bar && count <= CROSSINGS_MAX; i++) {
        count +=
            diagram_overlap(&g_array_index(near->taken, box, i), place) ? CROSSINGS_MAX + 1 : 0;
    }
    for (guint i = 0; i < near->segments->len && count <= CROSSINGS_MAX; i++) {
        count += crosses(&g_array_index(near->segments, segment, i), place);
    }
    return count;
}

static bool has_same_line(const segment *a, const segment *b)
{
    return a->x1 == b->x1 && a->y1 == b->y1 && a->x2 == b->x2 && a->y2 == b->y2;
}

/* The same for the label of an arrow. A line counts, too, if it is so near that the label could
 * belong to it. So a line that the label covers counts twice. */
static int disturbances(const surroundings *near, const box *limits, const segment *own,
                        const box *place)
{
    box around = {place->left - NEAR, place->top - NEAR / 2, place->right + NEAR,
                  place->bottom + NEAR / 2};
    int count = crossings(near, limits, false, place);
    for (guint i = 0; i < near->segments->len && count <= CROSSINGS_MAX; i++) {
        const segment *other = &g_array_index(near->segments, segment, i);
        count += !has_same_line(other, own) && crosses(other, &around);
    }
    return count;
}

/* The first part of the segment. */
static segment part_of(const segment *s, int64_t percent)
{
    return (segment){s->x1, s->y1, s->x1 + (s->x2 - s->x1) * percent / 100,
                     s->y1 + (s->y2 - s->y1) * percent / 100};
}

/* Beside the point at `percent` of the segment, on the side 1 or -1. */
static box beside(const segment *s, int64_t percent, int side, int64_t width)
{
    const segment part = part_of(s, percent);
    int64_t dx = s->x2 - s->x1, dy = s->y2 - s->y1, height = TEXT_SIZE, x = part.x2, y = part.y2;
    bool is_steep = ABS(dx) * height < ABS(dy) * width;
    if (is_steep) {
        int64_t distance = GAP + ABS(dx) * height / 2 / ABS(dy);
        int64_t left = side > 0 ? x + distance : x - distance - width;
        return (box){left, y - height / 2, left + width, y + height / 2};
    }
    int64_t distance = GAP / 2 + ABS(dy) * width / 2 / MAX(ABS(dx), 1);
    int64_t top = side > 0 ? y - distance - height : y + distance;
    return (box){x - width / 2, top, x + width / 2, top + height};
}

static bool take(drawing *d, int crossings, int crossings_max, const box *place)
{
    if (crossings <= crossings_max) {
        box padded = {place->left - PADDING, place->top - PADDING, place->right + PADDING,
                      place->bottom + PADDING};
        g_array_append_val(d->taken, padded);
    }
    return crossings <= crossings_max;
}

static void draw_leader_line(const drawing *d, const segment *s, int64_t percent, const box *label)
{
    const segment part = part_of(s, percent);
    const int64_t x = part.x2, y = part.y2;
    diagram_line(d, DIAGRAM_LEADER_LINE,
                 &(segment){x, y, CLAMP(x, label->left, label->right),
                            CLAMP(y, label->top, label->bottom)});
    diagram_rectangle(d, DIAGRAM_LEADER_DOT, &(box){x - DOT, y - DOT, x + DOT, y + DOT});
}

bool diagram_place_beside(drawing *d, guint index, int64_t width, const box *limits,
                          int disturbances_max, box *place)
{
    static const int64_t percents[] = {50, 45, 55, 40, 60, 35, 65, 30, 70,
                                       25, 75, 20, 80, 15, 85, 10, 90};
    const segment *s = &g_array_index(d->segments, segment, index);
    box candidates[2 * G_N_ELEMENTS(percents)], area = extent_of(s);
    for (size_t i = 0; i < G_N_ELEMENTS(candidates); i++) {
        box c = candidates[i] = beside(s, percents[i / 2], i % 2 == 0 ? 1 : -1, width);
        area = (box){MIN(area.left, c.left - NEAR), MIN(area.top, c.top - NEAR),
                     MAX(area.right, c.right + NEAR), MAX(area.bottom, c.bottom + NEAR)};
    }
    surroundings near = surroundings_of(d, &area);
    int fewest = CROSSINGS_MAX + 1;
    int64_t percent = 0;
    for (size_t i = 0; i < G_N_ELEMENTS(candidates) && fewest > 0; i++) {
        int count = disturbances(&near, limits, s, &candidates[i]);
        if (count < fewest) {
            fewest = count;
            *place = candidates[i];
            percent = percents[i / 2];
        }
    }
    g_array_free(near.segments, TRUE);
    g_array_free(near.taken, TRUE);
    if (fewest > 0 && fewest <= disturbances_max) {
        draw_leader_line(d, s, percent, place);
    }
    return take(d, fewest, disturbances_max, place);
}

bool diagram_place_inside(drawing *d, const box *area, bool is_bar, int crossings_max,
                          int64_t width, box *place)
{
    static const int64_t percents[] = {50, 35, 65, 20, 80, 5, 95};
    int64_t across = area->right - area->left - width;
    int64_t down = area->bottom - area->top - TEXT_SIZE;
    const surroundings all = {d->segments, d->taken};
    int fewest = CROSSINGS_MAX + 1;
    for (size_t i = 0; i < 3 * G_N_ELEMENTS(percents) && fewest > 0; i++) {
        int64_t left = area->left + across * percents[i % G_N_ELEMENTS(percents)] / 100;
        int64_t top = area->top + down * percents[i / G_N_ELEMENTS(percents)] / 100;
        box candidate = {left, top, left + width, top + TEXT_SIZE};
        int count = crossings(&all, area, is_bar, &candidate);
        if (count < fewest) {
            fewest = count;
            *place = candidate;
        }
    }
    return take(d, fewest, crossings_max, place);
}
