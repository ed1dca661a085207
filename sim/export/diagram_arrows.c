#include "export/diagram_internal.h"
#include "observe/names.h"

#include <string.h>

enum { LATE_FACTOR = 5, CROSS_SIZE = 40, SQUARE_SIZE = 45, COPY_SIZE = 30 };

static const message_arrow *arrow_at(const drawing *d, guint index)
{
    return &g_array_index(d->picture->arrows, message_arrow, index);
}

static int64_t delay_of(const message_arrow *message)
{
    return message->to - message->from;
}

/* A message of a node to itself that takes no time has no length, so it has no visible colour. */
static bool is_point(const message_arrow *message)
{
    return message->sender == message->receiver && message->fate == MESSAGE_ARRIVED &&
           delay_of(message) == 0;
}

static gint by_size(gconstpointer a, gconstpointer b)
{
    const int64_t *x = a, *y = b;
    return (*x > *y) - (*x < *y);
}

static int64_t median_delay(const GArray *arrows)
{
    GArray *delays = g_array_new(FALSE, FALSE, sizeof(int64_t));
    for (guint i = 0; i < arrows->len; i++) {
        const message_arrow *message = &g_array_index(arrows, message_arrow, i);
        int64_t delay = delay_of(message);
        if (message->fate == MESSAGE_ARRIVED && message->sender != message->receiver) {
            g_array_append_val(delays, delay);
        }
    }
    g_array_sort(delays, by_size);
    int64_t median = delays->len > 0 ? g_array_index(delays, int64_t, delays->len / 2) : 0;
    g_array_free(delays, TRUE);
    return median;
}

/* That of its link, see export_latencies(); 0: it is not known. */
static int64_t latency_of(const picture *p, const message_arrow *message)
{
    size_t link = (size_t)message->sender * p->nodes + message->receiver;
    return link < p->latencies->len ? g_array_index(p->latencies, int64_t, link) : 0;
}

/* A message is late if it took at least five times as long as the median, and as some other message
 * on the same link, or else as its latency: on a long link all messages are slow, but not late. */
static bool is_late(const drawing *d, const message_arrow *message)
{
    int64_t limit = delay_of(message) / LATE_FACTOR;
    bool has_other = false;
    if (message->fate != MESSAGE_ARRIVED || d->usual_delay == 0 || d->usual_delay > limit) {
        return false;
    }
    for (guint i = 0; i < d->picture->arrows->len; i++) {
        const message_arrow *other = arrow_at(d, i);
        if (other != message && other->fate == MESSAGE_ARRIVED &&
            other->sender == message->sender && other->receiver == message->receiver) {
            has_other = true;
            if (delay_of(other) <= limit) {
                return true;
            }
        }
    }
    return !has_other && latency_of(d->picture, message) <= limit;
}

/* Only the part of the path that lies on the sheet, from the beginning of the lines of nodes. */
static segment cut(const drawing *d, const message_arrow *message, segment path)
{
    int64_t dy = path.y2 - path.y1, before = d->first - message->from;
    if (before > 0) {
        bool stays = message->fate == MESSAGE_IN_FLIGHT;
        path.y1 += stays ? dy / 2 : (int64_t)((__int128)dy * before / delay_of(message));
        path.x1 = d->left;
        path.x2 = stays ? d->right : path.x2;
    }
    if (path.x2 > d->out->width) {
        path.y2 = path.y1 + (path.y2 - path.y1) * (d->out->width - path.x1) / (path.x2 - path.x1);
        path.x2 = d->out->width;
    }
    return path;
}

/* The width of the whole arrow, if a message that was lost at its start had arrived. The median can
 * be that of messages that waited at a paused node, so the latency of the link is a limit. So is
 * the end of a cut or partition: a cross after it would contradict the figure. */
static int64_t limit_lost_width(const drawing *d, const message_arrow *message, int64_t width)
{
    const picture *p = d->picture;
    int64_t latency = latency_of(p, message);
    if (latency > 0 && latency < d->usual_delay) {
        width = diagram_x(d, d->first + latency) - diagram_x(d, d->first);
    }
    for (guint i = 0; i < p->intervals->len; i++) {
        const interval *fault = &g_array_index(p->intervals, interval, i);
        if ((fault->kind == INTERVAL_PARTITIONED || fault->kind == INTERVAL_CUT) &&
            fault->first < message->number && message->number < fault->last &&
            fault->to <= d->last) {
            width = MIN(width, diagram_x(d, fault->to) - diagram_x(d, message->from));
        }
    }
    return width;
}

/* A message that does not arrive ends halfway between two nodes: just before the end of the link
 * that has lost it, just after its sender if it is in flight at the end. A message that is lost on
 * its way ends at that time. Others are as steep as a usual message, but one in flight goes on
 * until the end. */
static segment path_of(const drawing *d, const message_arrow *message)
{
    route_hop link = message->lost_on;
    bool has_link = message->fate == MESSAGE_LOST && link.from != link.to;
    int64_t y1 = diagram_y(d, message->sender);
    int64_t y2 = diagram_y(d, has_link ? link.to : message->receiver);
    int64_t to = message->fate == MESSAGE_IN_FLIGHT ? message->from : message->to;
    segment path = {diagram_x(d, message->from), y1, diagram_x(d, to), y2};
    if (message->fate != MESSAGE_ARRIVED) {
        int64_t distance = ABS(y2 - y1), half = d->step / 2;
        bool turns_back = has_link && (link.from < link.to) != (y1 < y2);
        int64_t part = message->fate != MESSAGE_LOST ? half
                       : turns_back                  ? distance + half
                                                     : distance - half;
        int64_t first = d->first;
        int64_t usual = diagram_x(d, first + d->usual_delay) - diagram_x(d, first);
        int64_t dx = d->usual_delay > 0 ? usual : 2 * d->step;
        path.y2 = distance > 0 ? y1 + (y2 - y1) * part / distance : y1;
        if (to == message->from && distance > 0) {
            dx = message->fate == MESSAGE_LOST ? limit_lost_width(d, message, dx) : dx;
            path.x2 = path.x1 + dx * part / distance;
            if (message->fate == MESSAGE_LOST) { /* cut() would move its cross to another height */
                path.x2 = MAX(path.x1, MIN(path.x2, d->out->width - 2 * CROSS_SIZE));
            } else {
                path.x2 = MAX(path.x2, diagram_x(d, d->last));
            }
        }
    }
    return cut(d, message, path);
}

static box square_around(int64_t x, int64_t y, int64_t size)
{
    return (box){x - size, y - size, x + size, y + size};
}

/* A mark stands between the line of the receiver and the one before it, never on another line.
 * `quarters`: of that distance, from the end of the arrow. */
static box mark_on(const drawing *d, const segment *path, int64_t quarters, int64_t size)
{
    const int64_t dy = path->y2 - path->y1, whole = 4 * MAX(ABS(dy), d->step),
                  part = quarters * d->step;
    return square_around(path->x2 - (path->x2 - path->x1) * part / whole,
                         path->y2 - dy * part / whole, size);
}

static box mark_of_change(const drawing *d, const segment *path)
{
    return mark_on(d, path, 1, SQUARE_SIZE);
}

/* No label may hide that a message was lost or changed. */
static void reserve_marks(drawing *d, const message_arrow *message, const segment *path)
{
    const box cross = square_around(path->x2, path->y2, CROSS_SIZE),
              change = mark_of_change(d, path);
    g_array_append_vals(d->taken, &cross, message->fate == MESSAGE_LOST);
    g_array_append_vals(d->taken, &change, message->is_changed);
}

void diagram_plan_arrows(drawing *d)
{
    GArray *arrows = d->picture->arrows;
    d->usual_delay = median_delay(arrows);
    for (guint i = 0; i < arrows->len; i++) {
        message_arrow *message = &g_array_index(arrows, message_arrow, i);
        segment path = path_of(d, message);
        message->is_late = is_late(d, message);
        message->is_merged = false;
        g_array_append_val(d->segments, path);
        reserve_marks(d, message, &path);
    }
}

void diagram_cross(const drawing *d, int64_t x, int64_t y)
{
    const box b = square_around(x, y, CROSS_SIZE);
    diagram_line(d, DIAGRAM_CROSS, &(segment){b.left, b.top, b.right, b.bottom});
    diagram_line(d, DIAGRAM_CROSS, &(segment){b.left, b.bottom, b.right, b.top});
}

/* Its index in d->types; else that of the first free place, or of the last place. */
static size_t find_type(const drawing *d, const char *name)
{
    size_t type = 0;
    while (type + 1 < G_N_ELEMENTS(d->types) && d->types[type] &&
           strcmp(d->types[type], name) != 0) {
        type++;
    }
    return type;
}

static diagram_style style_of(const drawing *d, const message_arrow *message)
{
    if (message->is_late) {
        return DIAGRAM_LATE;
    }
    if (message->fate != MESSAGE_ARRIVED) {
        return message->fate == MESSAGE_LOST ? DIAGRAM_LOST : DIAGRAM_IN_FLIGHT;
    }
    return DIAGRAM_MESSAGE + find_type(d, message->name);
}

/* If colours replace the names, an arrow must not cover one of another type that takes the same way
 * at the same time. So it moves to the right, by one step for each such type before it. */
static segment path_beside_others(const drawing *d, guint index)
{
    enum { STEP = 25, STEPS_MAX = 3 };
    const message_arrow *message = arrow_at(d, index);
    segment path = g_array_index(d->segments, segment, index);
    guint first = index;
    while (d->types[0] && first > 0 && arrow_at(d, first - 1)->from == message->from) {
        first--;
    }
    uint64_t before = 0; /* a bit for each style */
    for (guint i = first; i < index; i++) {
        const message_arrow *other = arrow_at(d, i);
        const bool both_arrive = other->fate == MESSAGE_ARRIVED && message->fate == MESSAGE_ARRIVED;
        if (other->sender != message->sender || other->receiver != message->receiver ||
            (both_arrive && other->to != message->to)) {
            continue;
        }
        if (style_of(d, other) == style_of(d, message)) {
            break;
        }
        before |= UINT64_C(1) << style_of(d, other);
    }
    const int64_t shift = STEP * MIN(__builtin_popcountll(before), STEPS_MAX);
    path.x1 += shift;
    path.x2 += shift;
    return path;
}

void diagram_draw_arrows(drawing *d)
{
    for (guint i = 0; i < d->picture->arrows->len; i++) {
        if (d->types[0] && is_point(arrow_at(d, i))) {
            continue;
        }
        diagram_style style = style_of(d, arrow_at(d, i));
        const segment beside = path_beside_others(d, i), *path = &beside;
        diagram_line(d, style, path);
        if (style == DIAGRAM_LOST) {
            diagram_cross(d, path->x2, path->y2);
        }
        d->needs_legend[style] = true;
        if (arrow_at(d, i)->is_changed) {
            const box mark = mark_of_change(d, path);
            diagram_rectangle(d, DIAGRAM_MARK, &mark);
            d->needs_legend[DIAGRAM_MARK] = true;
        }
        if (d->types[0] && arrow_at(d, i)->is_duplicate) {
            const box mark = mark_on(d, path, 2, COPY_SIZE);
            diagram_rectangle(d, DIAGRAM_DUPLICATE, &mark);
            d->needs_legend[DIAGRAM_DUPLICATE] = true;
        }
    }
}

/* -------------------------------------------------------------------------------------- labels */

static bool has_same_ends(const message_arrow *a, const message_arrow *b)
{
    return a->from == b->from && a->to == b->to && a->sender == b->sender &&
           a->receiver == b->receiver && a->fate == b->fate && a->lost_on.from == b->lost_on.from &&
           a->lost_on.to == b->lost_on.to;
}

static void append_name(GString *label, const message_arrow *message, int count)
{
    g_string_append_printf(label, "%s%s%s", label->len > 0 ? ", " : "", message->name,
                           message->is_duplicate ? " (duplicate)" : "");
    if (count > 1) {
        g_string_append_printf(label, " x %d", count);
    }
}

/* The names of all messages with the same ends: "WAIT, GRANT", "REPLY x 3". */
static void append_names(const drawing *d, guint first, GString *label)
{
    const message_arrow *message = arrow_at(d, first), *named = message;
    int count = 1;
    for (guint i = first + 1; i < d->picture->arrows->len; i++) {
        message_arrow *other = &g_array_index(d->picture->arrows, message_arrow, i);
        if (other->from != message->from) {
            break; /* arrows are in the order of sending */
        }
        if (has_same_ends(other, message)) {
            other->is_merged = true;
            if (strcmp(other->name, named->name) != 0 ||
                other->is_duplicate != named->is_duplicate) {
                append_name(label, named, count);
                named = other;
                count = 0;
            }
            count++;
        }
    }
    append_name(label, named, count);
}

static bool write_label(drawing *d, guint index, bool is_bad, const char *text, int disturbances)
{
    box limits = {d->sheet->margin, d->top, d->out->width - d->sheet->margin, d->bottom}, place;
    int64_t width = diagram_text_width(text, TEXT_SIZE, is_bad);
    if (!diagram_place_beside(d, index, width, &limits, disturbances, &place)) {
        return false;
    }
    diagram_write(d, is_bad ? TEXT_BAD : TEXT_LABEL, DIAGRAM_MIDDLE, (place.left + place.right) / 2,
                  place.bottom - 20, text);
    return true;
}

/* The label of a late message has its delay, too, if there is much room. False: there is none. */
static bool name_arrow(drawing *d, guint index)
{
    const message_arrow *message = arrow_at(d, index);
    GString *label = g_string_new(NULL);
    bool is_bad = message->is_late || message->fate == MESSAGE_LOST, is_written = false;
    append_names(d, index, label);
    if (message->is_late) {
        gsize length = label->len;
        g_string_append(label, " takes ");
        append_duration(label, delay_of(message));
        is_written = write_label(d, index, true, label->str, 1);
        g_string_truncate(label, length);
    }
    is_written = is_written || write_label(d, index, is_bad, label->str, CROSSINGS_MAX);
    g_string_free(label, TRUE);
    return is_written;
}

/* The first types of messages get colours of their own, the others share the last colour. */
static void choose_types(drawing *d)
{
    for (guint i = 0; i < d->picture->arrows->len; i++) {
        const message_arrow *message = arrow_at(d, i);
        if (message->fate == MESSAGE_ARRIVED && !message->is_late && !is_point(message)) {
            const char **type = &d->types[find_type(d, message->name)];
            *type = *type && strcmp(*type, message->name) != 0 ? "other message" : message->name;
        }
    }
}

/* Names the late messages, or the others. Returns for how many there is no room. */
static guint name_arrows(drawing *d, bool are_late)
{
    guint without_room = 0;
    for (guint i = 0; i < d->picture->arrows->len; i++) {
        if (arrow_at(d, i)->is_late == are_late && !arrow_at(d, i)->is_merged &&
            !name_arrow(d, i)) {
            without_room++;
            d->unnamed += !is_point(arrow_at(d, i)); /* the legend counts what one can see */
        }
    }
    return without_room;
}

/* Late messages get the best places. They keep their names even if colours replace the others. */
void diagram_name_arrows(drawing *d)
{
    const guint texts_before = d->out->texts->len;
    guint without_room = name_arrows(d, true);
    const guint texts = d->out->texts->len, shapes = d->out->shapes->len, taken = d->taken->len;
    without_room += name_arrows(d, false);
    if (without_room * 2 > d->out->texts->len - texts_before) { /* a few names would only confuse */
        g_array_set_size(d->out->texts, texts);
        g_array_set_size(d->out->shapes, shapes);
        g_array_set_size(d->taken, taken);
        d->unnamed = 0;
        choose_types(d);
    }
}
