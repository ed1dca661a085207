/* Bars show what a node does: it waits, holds a resource, has crashed. */
#include "export/diagram_internal.h"

#include <inttypes.h>
#include <string.h>

enum {
    BAR_HEIGHT = 180,    /* at most */
    BAR_WIDTH = 20,      /* at least, so that it can be seen between arrows */
    PARTITION_GAP = 30,  /* at least, between two partitions if the network has healed */
    GROUP_PADDING = 120, /* keeps heads of arrows and crosses away from the name of a group */
    ROW_WITH_TEXT = 170, /* height of a bar that has room for a text, with its share of the gap */
    GROUP_ROOM = 2 * TEXT_SIZE, /* for the name of a group below the bars, and as much above */
    ROWS_MAX = 32               /* bars of a node beside each other */
};

typedef struct bar {
    interval interval;
    int64_t row;
    box place;
} bar;

static diagram_style style_of(const interval *i)
{
    static const diagram_style styles[INTERVAL_KINDS] = {[INTERVAL_WAITING] = DIAGRAM_WAITING,
                                                         [INTERVAL_HOLDING] = DIAGRAM_HOLDING,
                                                         [INTERVAL_CRASHED] = DIAGRAM_CRASHED,
                                                         [INTERVAL_PAUSED] = DIAGRAM_PAUSED,
                                                         [INTERVAL_ACCESSING] = DIAGRAM_ACCESSING,
                                                         [INTERVAL_CALLING] = DIAGRAM_ACCESSING,
                                                         [INTERVAL_ASKING] = DIAGRAM_ACCESSING,
                                                         [INTERVAL_LEADING] = DIAGRAM_LEADING,
                                                         [INTERVAL_UNSTARTED] = DIAGRAM_UNSTARTED};
    return interval_is_shared_hold(i) ? DIAGRAM_SHARED : styles[i->kind];
}

/* A process that shares its node with others; -1: the node itself. */
static int32_t client_of(const interval *i)
{
    bool has_process =
        i->kind == INTERVAL_CALLING || i->kind == INTERVAL_WAITING || i->kind == INTERVAL_HOLDING;
    return has_process ? i->client : -1;
}

typedef struct bar_row {
    int64_t end; /* of its last bar; 0: it has none */
    int32_t client;
} bar_row;

/* Bars of one node that overlap in time lie in different rows. So do those of different processes,
 * until the node has ROWS_MAX rows. `count`: its rows so far. Returns ROWS_MAX if none is free. */
static int64_t find_row(const bar_row *rows, int64_t count, const interval *i)
{
    int64_t first_free = ROWS_MAX;
    for (int64_t row = 0; row < count; row++) {
        if (rows[row].end <= i->from && rows[row].client == client_of(i)) {
            return row;
        }
        first_free = rows[row].end <= i->from ? MIN(first_free, row) : first_free;
    }
    return count < ROWS_MAX ? count : first_free;
}

/* Adds the number of bars that find no row to `left_out`. */
static GArray *assign_rows(const drawing *d, int64_t *rows, uint64_t *left_out)
{
    const picture *p = d->picture;
    GArray *bars = g_array_new(FALSE, FALSE, sizeof(bar));
    bar_row *taken = g_new0(bar_row, (gsize)d->lanes * ROWS_MAX);
    for (guint k = 0; k < p->intervals->len; k++) {
        bar next = {.interval = g_array_index(p->intervals, interval, k)};
        uint32_t node = next.interval.node;
        bool is_of_links =
            next.interval.kind == INTERVAL_PARTITIONED || next.interval.kind == INTERVAL_CUT;
        if (is_of_links || next.interval.to < d->first || next.interval.from > d->last) {
            continue;
        }
        bar_row *own = &taken[d->lane_of[node] * ROWS_MAX];
        next.row = find_row(own, rows[node], &next.interval);
        if (next.row == ROWS_MAX) {
            ++*left_out;
            continue;
        }
        /* A bar of the last instant is drawn up to the edge, like those that go on. */
        own[next.row] =
            (bar_row){next.interval.last ? next.interval.to : INT64_MAX, client_of(&next.interval)};
        rows[node] = MAX(rows[node], next.row + 1);
        g_array_append_val(bars, next);
    }
    g_free(taken);
    return bars;
}

static int64_t most_rows(const drawing *d)
{
    int64_t *rows = g_new0(int64_t, d->picture->nodes), most = 1;
    g_array_free(assign_rows(d, rows, &(uint64_t){0}), TRUE);
    for (uint32_t node = 0; node < d->picture->nodes; node++) {
        most = MAX(most, rows[node]);
    }
    g_free(rows);
    return most;
}

static bool shows_partition(const drawing *d, const interval *i)
{
    return i->kind == INTERVAL_PARTITIONED && i->from <= d->last && i->to >= d->first;
}

static bool has_partition(const drawing *d)
{
    bool has = false;
    for (guint k = 0; k < d->picture->intervals->len && !has; k++) {
        has = shows_partition(d, &g_array_index(d->picture->intervals, interval, k));
    }
    return has;
}

/* The distance of two nodes at which all bars have room for a text. */
static int64_t step_for_bars(const drawing *d)
{
    return MAX(260, most_rows(d) * ROW_WITH_TEXT);
}

int64_t diagram_gantt_step(const drawing *d)
{
    return step_for_bars(d) + (has_partition(d) ? GROUP_ROOM : 0);
}

/* An interval that began before the diagram, or goes on after it, has its true length as far as the
 * lines of the nodes reach. One that never ends reaches their end, unless the run ended early: then
 * nobody knows how long it goes on. */
static int64_t left_of(const drawing *d, const interval *i)
{
    return diagram_x_with_margins(d, i->from);
}

static int64_t right_of(const drawing *d, const interval *i)
{
    return i->last == 0 && !d->picture->cut ? d->right : diagram_x_with_margins(d, i->to);
}

GArray *diagram_plan_bars(drawing *d)
{
    int64_t *rows = g_new0(int64_t, d->picture->nodes);
    GArray *bars = assign_rows(d, rows, &d->without_row);
    int64_t step = has_partition(d) ? MIN(d->step, step_for_bars(d)) : d->step;
    int64_t room = d->sheet->has_messages ? d->step * 2 / 5 : step * 4 / 5;
    for (guint k = 0; k < bars->len; k++) {
        bar *b = &g_array_index(bars, bar, k);
        const interval *i = &b->interval;
        int64_t count = rows[i->node], height = CLAMP(room / count, 1, BAR_HEIGHT);
        int64_t left = left_of(d, i), right = right_of(d, i);
        int64_t top = diagram_y(d, i->node) - height * count / 2 + height * b->row;
        int64_t least = d->sheet->has_messages ? BAR_WIDTH : 1;
        b->place = (box){left, top, MAX(right, left + least), top + height};
        g_array_append_val(d->taken, b->place);
    }
    g_free(rows);
    return bars;
}

void diagram_draw_bars(const drawing *d, const GArray *bars)
{
    for (guint k = 0; k < bars->len; k++) {
        const bar *b = &g_array_index(bars, bar, k);
        diagram_rectangle(d, style_of(&b->interval), &b->place);
    }
}

/* The texts of a bar, the longest first; %u is the resource, object or process. */
static const char *const *bar_texts(const drawing *d, const interval *i)
{
    const interval_kind kind = i->kind;
    static const char *const texts[INTERVAL_KINDS][5] = {
        [INTERVAL_WAITING] = {"waits for resource %u", "waits for %u", "%u"},
        [INTERVAL_HOLDING] = {"holds resource %u", "holds %u", "%u"},
        [INTERVAL_UNSTARTED] = {"not started"},
        [INTERVAL_CRASHED] = {"crashed"},
        [INTERVAL_PAUSED] = {"paused"},
        [INTERVAL_ACCESSING] = {"accesses object %u", "access"},
        [INTERVAL_ASKING] = {"waits for an answer", "waits"},
        [INTERVAL_CALLING] = {"%u waits in a call", "%u waits", "%u"},
        [INTERVAL_LEADING] = {"is the leader", "leader", "leads"},
    };
    static const char *const only_waits[] = {"waits", NULL};
    static const char *const only_holds[] = {"in the critical section", "holds", NULL};
    static const char *const waits_for_lock[] = {"waits for %u", "%u", NULL};
    static const char *const holds_lock[] = {"holds %u", "%u", NULL};
    static const char *const only_shared[] = {"holds (shared)", "shared", NULL};
    static const char *const shared[] = {"holds %u (shared)", "%u", NULL};
    bool has_one = d->picture->resources == 1, is_local = i->resource >= d->picture->resources;
    if (interval_is_shared_hold(i)) {
        return has_one && !is_local ? only_shared : shared;
    }
    return is_local && kind == INTERVAL_WAITING   ? waits_for_lock
           : is_local && kind == INTERVAL_HOLDING ? holds_lock
           : has_one && kind == INTERVAL_WAITING  ? only_waits
           : has_one && kind == INTERVAL_HOLDING  ? only_holds
                                                  : texts[kind];
}

/* NULL: the node itself, or its only process. */
static const char *process_of(const picture *p, const interval *i)
{
    bool has_process =
        i->kind == INTERVAL_CALLING || i->kind == INTERVAL_WAITING || i->kind == INTERVAL_HOLDING;
    return has_process && i->client >= 0 ? diagram_name(p, i->node, (uint32_t)i->client, i->first)
                                         : NULL;
}

/* The name of the process, the number of the resource, or the name of a lock of the node. */
static char *subject_of(const picture *p, const interval *i)
{
    const char *process = i->kind == INTERVAL_CALLING ? process_of(p, i) : NULL;
    bool is_lock = i->kind == INTERVAL_WAITING || i->kind == INTERVAL_HOLDING;
    return process                       ? g_strdup(process)
           : i->kind == INTERVAL_CALLING ? g_strdup_printf("process %" PRId32, i->client)
           : is_lock && i->resource >= p->resources
               ? g_strdup(p->locks->pdata[i->resource - p->resources])
               : g_strdup_printf("%" PRIu32, i->resource);
}

static void write_text(GString *text, const char *format, const char *subject)
{
    const char *place = strstr(format, "%u");
    g_string_assign(text, format);
    if (place) {
        g_string_truncate(text, (gsize)(place - format));
        g_string_append_printf(text, "%s%s", subject, place + 2);
    }
}

/* The possible texts of a bar, the best first: with the process, if several share the node. */
static GPtrArray *texts_of(const drawing *d, const interval *i, const char *subject)
{
    GPtrArray *texts = g_ptr_array_new_with_free_func(g_free);
    GString *text = g_string_new(NULL);
    const char *process = i->kind == INTERVAL_CALLING ? NULL : process_of(d->picture, i);
    for (int with_process = process != NULL; with_process >= 0; with_process--) {
        if (process && !with_process) {
            g_ptr_array_add(texts, g_strdup(process));
        }
        for (const char *const *next = bar_texts(d, i); *next; next++) {
            write_text(text, *next, subject);
            if (!with_process) {
                g_ptr_array_add(texts, g_strdup(text->str));
            } else if (g_str_has_prefix(text->str, "waits") ||
                       g_str_has_prefix(text->str, "holds")) {
                g_ptr_array_add(texts, g_strdup_printf("%s %s", process, text->str));
            }
        }
    }
    g_string_free(text, TRUE);
    return texts;
}

/* A short text is better than a long one that lies on a line. */
static bool name_bar(drawing *d, const bar *b, const char *subject)
{
    GPtrArray *texts = texts_of(d, &b->interval, subject);
    const char *text = NULL;
    text_kind kind = b->interval.kind == INTERVAL_CRASHED ? TEXT_LIGHT : TEXT_INSIDE;
    bool has_room = false;
    for (int crossings = 0; crossings <= CROSSINGS_MAX && !has_room; crossings++) {
        for (guint i = 0; i < texts->len && !has_room; i++) {
            box place;
            text = texts->pdata[i];
            int64_t width = diagram_text_width(text, TEXT_SIZE, false) + 40;
            has_room = diagram_place_inside(d, &b->place, true, crossings, width, &place);
            if (has_room) {
                diagram_write(d, kind, DIAGRAM_MIDDLE, (place.left + place.right) / 2,
                              place.bottom - 17, text);
            }
        }
    }
    bool has_verb = has_room && strcmp(text, subject) != 0;
    d->has_numbers |= has_room && !has_verb;
    g_ptr_array_free(texts, TRUE);
    return has_verb;
}

void diagram_name_bars(drawing *d, const GArray *bars)
{
    for (guint i = 0; i < bars->len; i++) {
        const bar *b = &g_array_index(bars, bar, i);
        char *subject = subject_of(d->picture, &b->interval);
        d->needs_legend[style_of(&b->interval)] |= !name_bar(d, b, subject);
        g_free(subject);
    }
}

/* The mark becomes longer, and carries the text as a pole carries a flag. The text stands above the
 * line of the node, or else below it, and nearer to it than to the next one. It is to the left of
 * the pole only if there is no room to the right. */
static bool name_instant(drawing *d, segment *pole, const char *text, int crossings_max)
{
    enum { GAP = 40, CLEARANCE = 100 }; /* of the pole: from its own text, and from other texts */
    const int64_t x = pole->x1, y = (pole->y1 + pole->y2) / 2, distance = BAR_HEIGHT / 2 + 10;
    const int64_t width = GAP + diagram_text_width(text, TEXT_SIZE, false);
    for (int i = 0; i < 4 && distance + TEXT_SIZE <= d->step / 2; i++) {
        const bool is_above = i % 2 == 0, is_right = i < 2;
        const int64_t top = is_above ? y - distance - TEXT_SIZE : y + distance;
        box place, area = {x - (is_right ? CLEARANCE : width), MAX(top, d->top),
                           x + (is_right ? width : CLEARANCE), MIN(top + TEXT_SIZE, d->bottom)};
        if ((is_right ? area.right <= d->right : area.left >= d->left) &&
            diagram_place_inside(d, &area, false, crossings_max, width + CLEARANCE, &place)) {
            diagram_write(d, TEXT_LABEL, is_right ? DIAGRAM_START : DIAGRAM_END,
                          is_right ? x + GAP : x - GAP, place.bottom - 17, text);
            *pole = (segment){x, MIN(pole->y1, place.top), x, MAX(pole->y2, place.bottom)};
            return true;
        }
    }
    return false;
}

bool diagram_has_too_many_instants(const drawing *d)
{
    return d->picture->instant_count > INSTANTS_MAX && d->picture->last_instant_at <= d->last;
}

void diagram_draw_instants(drawing *d)
{
    const GArray *instants = d->picture->instants;
    for (guint i = 0; !diagram_has_too_many_instants(d) && i < instants->len; i++) {
        const instant_mark *mark = &g_array_index(instants, instant_mark, i);
        if (mark->at <= d->last) {
            int64_t x = diagram_x(d, mark->at), y = diagram_y(d, mark->node);
            int64_t half = MIN(BAR_HEIGHT / 2, d->step / 4);
            segment line = {x, y - half, x, y + half};
            d->needs_legend[DIAGRAM_INSTANT] |= !name_instant(d, &line, mark->text, 0) &&
                                                !name_instant(d, &line, mark->text, CROSSINGS_MAX);
            diagram_line(d, DIAGRAM_INSTANT, &line);
        }
    }
}

/* At the lower edge of `area`, between the arrows: "group 1", or else "1". If there is no room for
 * that either, the number covers the arrows. But it never covers one of the earlier `names`. */
static void name_group(drawing *d, const box *area, uint32_t group, GArray *names)
{
    char *name = group == NOBODY ? g_strdup("group ?") : g_strdup_printf("group %" PRIu32, group);
    const char *number = strchr(name, ' ') + 1, *const texts[] = {name, number}, *text = NULL;
    /* It includes the edge, where the crosses of lost messages stand. */
    box place, strip = {area->left, area->bottom + 1 - TEXT_SIZE, area->right, area->bottom + 1};
    for (size_t i = 0; i < G_N_ELEMENTS(texts) && text == NULL; i++) {
        int64_t width = diagram_text_width(texts[i], TEXT_SIZE, false) + GROUP_PADDING;
        text = diagram_place_inside(d, &strip, true, 0, width, &place) ? texts[i] : NULL;
    }
    if (text == NULL) {
        place = strip;
        g_array_append_val(d->taken, place);
    }
    int64_t middle = (place.left + place.right) / 2;
    int64_t half = diagram_text_width(text ? text : number, TEXT_SIZE, false) / 2 + PARTITION_GAP;
    const box letters = {middle - half, strip.top, middle + half, strip.bottom};
    bool is_free = true;
    for (guint i = 0; i < names->len && is_free; i++) {
        is_free = !diagram_overlap(&g_array_index(names, box, i), &letters);
    }
    if (is_free) {
        diagram_write(d, text ? TEXT_SMALL : TEXT_LABEL, DIAGRAM_MIDDLE, middle, area->bottom - 30,
                      text ? text : number);
        g_array_append_val(names, letters);
    }
    d->has_group_numbers |= text != name;
    if (!d->sheet->has_messages) { /* so the text of a bar stands beside it */
        segment line = {place.left, place.top + 10, place.right, place.top + 10};
        g_array_append_val(d->segments, line);
    }
    g_free(name);
}

/* Lines can be closer than a text is high. The name of a group, which ends at `bottom`, must then
 * cover no line of another group, and nothing above the first line. */
static bool has_room_for_group(const drawing *d, const interval *own, int64_t bottom)
{
    const GArray *all = d->picture->intervals;
    const int64_t top = bottom - TEXT_SIZE;
    for (guint k = 0; d->step < TEXT_SIZE && k < all->len; k++) {
        const interval *other = &g_array_index(all, interval, k);
        if (other->from < own->to && own->from < other->to && other->resource != own->resource &&
            shows_partition(d, other) && diagram_y(d, other->node) >= top &&
            diagram_y(d, other->node) <= bottom) {
            return false;
        }
    }
    return top >= d->top;
}

/* The next partition of the node, if it begins so soon that both would look like one. */
static const interval *next_partition(const drawing *d, const interval *own)
{
    const GArray *all = d->picture->intervals;
    for (guint k = 0; k < all->len; k++) {
        const interval *other = &g_array_index(all, interval, k);
        if (other != own && other->node == own->node && other->from >= own->to &&
            shows_partition(d, other) && left_of(d, other) < right_of(d, own) + PARTITION_GAP) {
            return other;
        }
    }
    return NULL;
}

void diagram_draw_partitions(drawing *d)
{
    GArray *names = g_array_new(FALSE, FALSE, sizeof(box));
    const picture *p = d->picture;
    for (guint k = 0; k < p->intervals->len; k++) {
        const interval *i = &g_array_index(p->intervals, interval, k);
        if (shows_partition(d, i)) {
            int64_t y = diagram_y(d, i->node) - d->step / 2;
            box place = {left_of(d, i), MAX(y, d->top), right_of(d, i),
                         MIN(y + d->step, d->bottom)};
            const interval *next = next_partition(d, i);
            if (next && next->from == i->to) { /* a gap would say that the network had healed */
                diagram_line(d, DIAGRAM_REGROUPED,
                             &(segment){place.right, place.top, place.right, place.bottom});
            } else if (next && place.right - place.left > 2 * PARTITION_GAP) {
                place.right -= PARTITION_GAP;
            }
            diagram_rectangle(d, DIAGRAM_PARTITIONED, &place);
            if (has_room_for_group(d, i, place.bottom)) {
                name_group(d, &place, i->resource, names);
            } else {
                d->needs_legend[DIAGRAM_PARTITIONED] = true;
            }
        }
    }
    g_array_free(names, TRUE);
}

/* A strip beside the line of `node`, on the side of `other`. `direction`: "to" or "from". */
static void draw_cut(drawing *d, const interval *cut, uint32_t node, const char *direction,
                     uint32_t other)
{
    int64_t y = diagram_y(d, node);
    bool is_above = other == NOBODY ? d->lane_of[node] > 0 : other < node;
    box place, strip = {left_of(d, cut), is_above ? MAX(y - d->step / 2, d->top) : y,
                        right_of(d, cut), is_above ? y : MIN(y + d->step / 2, d->bottom)};
    strip.right = MAX(strip.right, strip.left + BAR_WIDTH);
    diagram_rectangle(d, DIAGRAM_PARTITIONED, &strip);
    char *text = other == NOBODY ? g_strdup_printf("no link %s any node", direction)
                                 : g_strdup_printf("no link %s node %" PRIu32, direction, other);
    int64_t width = diagram_text_width(text, TEXT_SIZE, false);
    if (diagram_place_inside(d, &strip, false, 0, width, &place)) {
        diagram_write(d, TEXT_SMALL, DIAGRAM_START, place.left, place.bottom - 17, text);
    } else {
        d->needs_legend[DIAGRAM_PARTITIONED] = true;
    }
    g_free(text);
}

/* A cut is drawn at its sender or, if the diagram has no such single node, at its receivers; if it
 * has no line for the only receiver either, at all senders. Then one cut can need a strip at each
 * node, so these strips have their own limit. */
void diagram_draw_cuts(drawing *d)
{
    enum { STRIPS_MAX = 5000 };
    const picture *p = d->picture;
    uint64_t strips = 0;
    for (guint k = 0; k < p->intervals->len; k++) {
        const interval *i = &g_array_index(p->intervals, interval, k);
        if (i->kind != INTERVAL_CUT || i->from > d->last || i->to < d->first) {
            continue;
        }
        if (i->node != NOBODY && d->lane_of[i->node] >= 0) {
            draw_cut(d, i, i->node, "to", i->peer);
            continue;
        }
        const bool is_at_senders =
            i->node == NOBODY && i->peer != NOBODY && d->lane_of[i->peer] < 0;
        const bool is_at_all = i->peer == NOBODY || is_at_senders;
        for (uint32_t node = is_at_all ? 0 : i->peer; node < (is_at_all ? p->nodes : i->peer + 1);
             node++) {
            if (d->lane_of[node] >= 0 && ++strips <= STRIPS_MAX) {
                draw_cut(d, i, node, is_at_senders ? "to" : "from",
                         is_at_senders ? i->peer : i->node);
            }
        }
    }
    d->without_row += strips - MIN(strips, STRIPS_MAX);
}

/* The areas between two nodes while both hold the same resource, and not only to read it. */
GArray *diagram_find_conflicts(const drawing *d)
{
    const picture *p = d->picture;
    GArray *areas = g_array_new(FALSE, FALSE, sizeof(box));
    enum { RIVALS_MAX = 8 }; /* for each resource, the holders that end last */
    const interval **holders = g_new0(const interval *, (gsize)p->resources *RIVALS_MAX);
    for (guint k = 0; k < p->intervals->len; k++) {
        const interval *i = &g_array_index(p->intervals, interval, k);
        bool is_local = i->resource >= p->resources;
        if (i->kind != INTERVAL_HOLDING || is_local || i->from > d->last || i->to < d->first) {
            continue;
        }
        const interval **rivals = &holders[(gsize)i->resource * RIVALS_MAX], **earliest = rivals;
        for (const interval **rival = rivals; rival < rivals + RIVALS_MAX; rival++) {
            const interval *holder = *rival;
            if (holder && holder->to > i->from && holder->node != i->node &&
                !(holder->reads && i->reads)) {
                box area = {left_of(d, i), diagram_y(d, MIN(holder->node, i->node)),
                            MIN(right_of(d, holder), right_of(d, i)),
                            diagram_y(d, MAX(holder->node, i->node))};
                g_array_append_val(areas, area);
            }
            earliest = *earliest && (!holder || holder->to < (*earliest)->to) ? rival : earliest;
        }
        if (*earliest == NULL || i->to > (*earliest)->to) {
            *earliest = i;
        }
    }
    g_free(holders);
    return areas;
}

void diagram_name_conflicts(drawing *d, const GArray *areas)
{
    const char *text = "both at the same time";
    for (guint i = 0; i < areas->len; i++) {
        box place;
        if (diagram_place_inside(d, &g_array_index(areas, box, i), false, 0,
                                 diagram_text_width(text, TEXT_SIZE, true) + 40, &place)) {
            diagram_write(d, TEXT_BAD, DIAGRAM_MIDDLE, (place.left + place.right) / 2,
                          place.bottom - 17, text);
        } else {
            d->needs_legend[DIAGRAM_CONFLICT] = true;
        }
    }
}
