/* Collects the part of a run that a diagram shows. */
#include "base/duration.h"
#include "export/diagram_internal.h"
#include "export/in_flight.h"
#include "observe/local_locks.h"
#include "observe/names.h"
#include "text/escape.h"

#include <inttypes.h>
#include <string.h>

enum { ARROWS_MAX = 600, BARS_MAX = 5000, NODES_MAX = 100, ENDED_KEPT = 1 << 16 };

struct diagram {
    picture picture;
    bool without_state;  /* then the roles are not known */
    bool *has_role;      /* by node: `roles` has been set */
    uint32_t handling;   /* the node whose last handler can have changed its role; NOBODY: none */
    GPtrArray *expected; /* names of the properties in the scenario's `expect` */
    intervals *watch;
    local_locks *locks;
    map lock_index; /* `resource` of an interval of a local lock -> index in `locks` + 1 */
    map sent;       /* number of a SEND record -> index in `arrows` + 1, of the last copy */
    map earlier; /* the same -> message_arrow: it was sent before the selected time, or only its end
                  * can have a selected type */
    uint64_t *ended; /* ring buffer: the last messages in `earlier` that arrived or were lost */
    uint64_t end_count;
    const window *window;
    int64_t until; /* the end of the selected time, or when there was no room for a message */
    bool has_begun;
    arrivals arrived;
};

static void widen(picture *p, int64_t at)
{
    p->first = MIN(p->first, at);
    p->last = MAX(p->last, at);
}

static bool has_bars(const diagram *d, uint32_t node)
{
    return node < d->picture.nodes && d->picture.lanes[node] == LANE_SELECTED;
}

static bool shows_links(const diagram *d, uint32_t from, uint32_t to)
{
    return from == NOBODY || to == NOBODY || has_bars(d, from) || has_bars(d, to);
}

static void on_interval(void *self, const interval *found)
{
    diagram *d = self;
    bool is_call = (found->kind == INTERVAL_CALLING || found->kind == INTERVAL_ASKING) &&
                   (found->from < found->to || found->last == 0); /* or it goes on at the end */
    bool is_drawn = found->kind <= INTERVAL_PARTITIONED || found->kind == INTERVAL_ACCESSING ||
                    found->kind == INTERVAL_LEADING || is_call;
    bool shows_cut = found->kind == INTERVAL_CUT && shows_links(d, found->node, found->peer);
    if (((is_drawn && has_bars(d, found->node)) || shows_cut) &&
        window_overlaps(d->window, found->from, found->to)) {
        g_array_append_val(d->picture.intervals, *found);
        if (found->kind == INTERVAL_LEADING) { /* the bar says when the node has this role */
            d->has_role[found->node] = true;
            d->picture.roles[found->node] = NULL;
        }
    }
}

static uint32_t index_of_lock(diagram *d, const interval *lock, const char *name)
{
    GPtrArray *names = d->picture.locks;
    uint64_t *index = map_at(&d->lock_index, lock->resource);
    if (*index == 0) {
        g_ptr_array_add(names, g_strdup(name));
        *index = names->len;
    }
    return (uint32_t)*index - 1;
}

/* These locks follow the resources. A call that waits for one is drawn as this wait. */
static void on_local_lock(void *self, const interval *found, const char *name)
{
    diagram *d = self;
    picture *p = &d->picture;
    interval lock = *found;
    for (guint i = p->intervals->len; found->kind == INTERVAL_WAITING && i-- > 0;) {
        const interval *call = &g_array_index(p->intervals, interval, i);
        if (call->to < found->to) {
            break; /* they are in the order of their ends */
        }
        if (call->kind == INTERVAL_CALLING && call->node == found->node &&
            call->client == found->client &&
            (call->first == found->first || call->last == found->last)) {
            g_array_remove_index(p->intervals, i);
            break;
        }
    }
    if (found->from == found->to || !has_bars(d, found->node) ||
        !window_overlaps(d->window, found->from, found->to)) {
        return;
    }
    lock.resource = p->resources + index_of_lock(d, found, name);
    g_array_append_val(p->intervals, lock);
}

static void clear_name(void *data)
{
    g_free(((picture_name *)data)->text);
}

static void clear_instant(void *data)
{
    g_free(((instant_mark *)data)->text);
}

static void clear_violation(void *data)
{
    g_free(((violation_mark *)data)->text);
}

/* Selected nodes have a line, as far as there is room. */
static void select_lanes(picture *p, const window *seen)
{
    uint32_t count = 0;
    for (uint32_t node = 0; node < p->nodes; node++) {
        if (window_has_node(seen, node) && count++ < NODES_MAX) {
            p->lanes[node] = LANE_SELECTED;
        }
    }
    p->left_out_nodes = count - MIN(count, NODES_MAX);
}

diagram *diagram_new(const world *w, const export_about *about)
{
    diagram *d = g_new0(diagram, 1);
    uint32_t nodes = world_nodes(w);
    d->window = about->window;
    d->until = about->window->until;
    d->watch = intervals_new(w, on_interval, d);
    intervals_pair_answers(d->watch, w);
    d->locks = local_locks_new(on_local_lock, d);
    d->without_state = about->without_state;
    d->handling = NOBODY;
    d->has_role = g_new0(bool, nodes);
    d->expected = g_ptr_array_new_with_free_func(g_free);
    for (size_t i = 0; i < about->expectation_count; i++) {
        g_ptr_array_add(d->expected, g_strdup(about->expectations[i].property));
    }
    map_init(&d->lock_index, sizeof(uint64_t));
    map_init(&d->sent, sizeof(uint64_t));
    map_init(&d->earlier, sizeof(message_arrow));
    d->ended = g_new0(uint64_t, ENDED_KEPT);
    d->picture =
        (picture){.question = g_strdup(*about->question ? about->question : about->scenario),
                  .details =
                      g_strdup_printf("%s, seed %" G_GUINT64_FORMAT "%s%s", about->scenario,
                                      about->seed, *about->settings ? ", " : "", about->settings),
                  .arrows = g_array_new(FALSE, FALSE, sizeof(message_arrow)),
                  .intervals = g_array_new(FALSE, FALSE, sizeof(interval)),
                  .instants = g_array_new(FALSE, FALSE, sizeof(instant_mark)),
                  .violations = g_array_new(FALSE, FALSE, sizeof(violation_mark)),
                  .names = g_array_new(FALSE, FALSE, sizeof(picture_name)),
                  .locks = g_ptr_array_new_with_free_func(g_free),
                  .latencies = export_latencies(about, w),
                  .roles = g_new0(const char *, nodes),
                  .lanes = g_new0(lane_kind, nodes),
                  .nodes = nodes,
                  .resources = world_config_of(w)->resources,
                  .has_selected_types = about->window->types->len > 0,
                  .first = INT64_MAX};
    select_lanes(&d->picture, about->window);
    g_array_set_clear_func(d->picture.instants, clear_instant);
    g_array_set_clear_func(d->picture.violations, clear_violation);
    g_array_set_clear_func(d->picture.names, clear_name);
    return d;
}

static uint32_t count_lanes(const diagram *d)
{
    uint32_t count = 0;
    for (uint32_t node = 0; node < d->picture.nodes; node++) {
        count += d->picture.lanes[node] >= LANE_OF_PEER;
    }
    return count;
}

/* Gives the other node of a message a line if there is room. */
static bool has_lane(diagram *d, uint32_t node)
{
    lane_kind *lane = &d->picture.lanes[node];
    if (*lane == LANE_NONE && !window_has_node(d->window, node)) {
        *lane = count_lanes(d) < NODES_MAX ? LANE_OF_PEER : LANE_LEFT_OUT;
    }
    return *lane >= LANE_OF_PEER;
}

/* Time ends with the first message that has no room; otherwise later ones seem to be missing. */
static void add_arrow(diagram *d, const message_arrow *message, int64_t now)
{
    picture *p = &d->picture;
    if (p->arrows->len == ARROWS_MAX || !has_lane(d, message->sender) ||
        !has_lane(d, message->receiver)) {
        p->left_out++;
        if (p->arrows->len == ARROWS_MAX && now > p->first) {
            d->until = MIN(d->until, now);
        }
        return;
    }
    g_array_append_vals(p->arrows, message, 1);
    *(uint64_t *)map_at(&d->sent, message->number) = p->arrows->len;
    widen(p, MAX(message->from, d->window->from));
}

static void on_send(diagram *d, const world *w, const record *r, bool selected)
{
    message_arrow message = {.number = r->number,
                             .from = r->at,
                             .sender = r->node,
                             .receiver = r->peer,
                             .name = record_type_name(w, r),
                             .is_selected = window_concerns(d->window, w, r)};
    if (selected) {
        add_arrow(d, &message, r->at);
    } else if (r->at <= d->window->until) {
        *(message_arrow *)map_at(&d->earlier, r->number) = message;
    }
}

/* The last arrow of the message with this SEND record; NULL if it has none. */
static message_arrow *arrow_of(const diagram *d, uint64_t number)
{
    const uint64_t *index = map_find(&d->sent, number);
    return index ? &g_array_index(d->picture.arrows, message_arrow, *index - 1) : NULL;
}

/* Remembers a message without an arrow for its next copy, and forgets the oldest one. */
static void keep(diagram *d, message_arrow *message)
{
    uint64_t *slot = &d->ended[d->end_count++ % ENDED_KEPT];
    uint64_t oldest = *slot;
    message->fate = MESSAGE_ARRIVED;
    *slot = message->number;
    if (oldest > 0) {
        map_take(&d->earlier, oldest, NULL);
    }
}

static void on_end_of_message(diagram *d, const record *r, bool selected)
{
    const bool is_duplicate = arrivals_is_duplicate(&d->arrived, r);
    message_arrow *early = map_find(&d->earlier, r->cause);
    if (early && (selected || (early->is_selected && d->has_begun))) {
        early->fate = MESSAGE_IN_FLIGHT;
        early->is_duplicate = is_duplicate;
        add_arrow(d, early, r->at);
        map_take(&d->earlier, r->cause, NULL);
    } else if (early && early->fate == MESSAGE_IN_FLIGHT) {
        keep(d, early);
    }
    message_arrow *message = arrow_of(d, r->cause);
    const bool is_other_copy = message && message->fate != MESSAGE_IN_FLIGHT;
    if (is_other_copy && (selected || message->is_selected)) {
        message_arrow copy = *message;
        copy.fate = MESSAGE_IN_FLIGHT;
        copy.is_duplicate = is_duplicate;
        add_arrow(d, &copy, r->at);
        message = arrow_of(d, r->cause);
    }
    if (message && message->fate == MESSAGE_IN_FLIGHT && r->at <= d->until) {
        message->to = r->at;
        message->fate = r->kind == RECORD_LOST ? MESSAGE_LOST : MESSAGE_ARRIVED;
        message->is_changed = r->kind == RECORD_RECEIVE && r->reason != REASON_NONE;
        message->lost_on = record_has_hop(r) && has_lane(d, r->hop.to) ? r->hop : (route_hop){0};
        widen(&d->picture, r->at);
    }
}

/* The selected time begins: messages are already in flight. */
static void begin(diagram *d)
{
    GArray *numbers = in_flight_numbers(&d->earlier);
    for (guint i = 0; i < numbers->len; i++) {
        uint64_t number = g_array_index(numbers, uint64_t, i);
        const message_arrow *message = map_find(&d->earlier, number);
        if (message->is_selected && message->fate == MESSAGE_IN_FLIGHT) {
            add_arrow(d, message, d->window->from);
            map_take(&d->earlier, number, NULL);
        }
    }
    g_array_free(numbers, TRUE);
    d->has_begun = true;
}

/* A role is drawn beside the name of the node, so it must be the same all the time. */
static void follow_role(diagram *d, const world *w, uint32_t node)
{
    if (node == NOBODY) {
        return;
    }
    const char *role = d->without_state ? NULL : node_role(w, node);
    if (!d->has_role[node]) {
        d->has_role[node] = true;
        d->picture.roles[node] = role;
    } else if (g_strcmp0(role, d->picture.roles[node]) != 0) {
        d->picture.roles[node] = NULL;
    }
}

/* Looks before and after each handler: within it, the states in a live run and in its trace can
 * differ. A node that crashes keeps its role in the diagram, because a bar shows the crash. */
static void follow_roles(diagram *d, const world *w, const record *r)
{
    if (r->kind == RECORD_RECEIVE || r->kind == RECORD_TIMER || r->kind == RECORD_REQUEST) {
        bool is_drawn = has_bars(d, r->node) && window_overlaps(d->window, r->at, r->at);
        follow_role(d, w, d->handling);
        d->handling = is_drawn ? r->node : NOBODY;
        follow_role(d, w, d->handling);
    } else if (r->kind == RECORD_CRASH && r->node == d->handling) {
        d->handling = NOBODY;
    }
}

/* Keeps the bars that begin first, and one more for limit_bars(). */
static void drop_late_bars(picture *p)
{
    g_array_sort(p->intervals, interval_compare);
    p->left_out_bars += p->intervals->len - (BARS_MAX + 1);
    g_array_set_size(p->intervals, BARS_MAX + 1);
}

/* NULL: the record is no read, write or step of a clock. To be freed. */
static char *instant_words(const world *w, const record *r)
{
    bool reads = r->kind == RECORD_INDICATION && r->type == DASIM_READ_DONE;
    bool writes = r->kind == RECORD_REQUEST && r->type == DASIM_WRITE;
    dasim_access access;
    int64_t step = 0;
    if ((reads || writes) && r->size >= sizeof access &&
        r->component == world_component(w, DASIM_MEMORY)) {
        memcpy(&access, r->body, sizeof access);
        return g_strdup_printf("%s [%" PRIu32 "] = %" PRId64, reads ? "read" : "write",
                               access.object, (int64_t)access.value);
    }
    if (r->kind == RECORD_CLOCK && r->size >= sizeof step) {
        memcpy(&step, r->body, sizeof step);
    }
    if (step == 0) {
        return NULL;
    }
    return g_strdup_printf("clock %c%s", step > 0 ? '+' : '-',
                           duration_format(ABS(MAX(step, -INT64_MAX))).text);
}

/* Records of a node at the same time share a mark, so that its text shows their order. */
static void add_instant(picture *p, const world *w, const record *r)
{
    instant_mark mark = {r->at, r->node,
                         p->instant_count <= INSTANTS_MAX ? instant_words(w, r) : NULL};
    if (mark.text == NULL) {
        return;
    }
    p->last_instant_at = r->at;
    p->instant_count++;
    for (guint i = 0; i < p->instants->len; i++) {
        instant_mark *other = &g_array_index(p->instants, instant_mark, i);
        if (other->at == mark.at && other->node == mark.node) {
            char *both = g_strconcat(other->text, ", ", mark.text, NULL);
            g_free(other->text);
            g_free(mark.text);
            other->text = both;
            return;
        }
    }
    g_array_append_val(p->instants, mark);
}

/* Must the time of the diagram contain this record? That does not depend on the selected types,
 * because bars do not. A partition or a cut need not name a node. */
static bool is_event(const diagram *d, const record *r)
{
    bool is_start = r->kind == RECORD_BOOT && r->at == 0;
    bool splits = r->kind == RECORD_LINKS &&
                  (r->reason == REASON_PARTITION || r->reason == REASON_CUT) &&
                  shows_links(d, r->node, r->peer);
    return r->at >= d->window->from && r->at <= d->until &&
           (splits || (has_bars(d, r->node) && !is_start));
}

void diagram_record(diagram *d, const world *w, const record *r, bool selected)
{
    if (!d->has_begun && r->at >= d->window->from) {
        begin(d);
    }
    if (d->picture.intervals->len > 4 * BARS_MAX) {
        drop_late_bars(&d->picture);
    }
    if (!d->without_state) {
        intervals_follow_roles(d->watch, w, r);
    }
    intervals_record(d->watch, r);
    local_locks_record(d->locks, w, r);
    if (r->kind == RECORD_SEND) {
        on_send(d, w, r, selected);
    } else if (r->kind == RECORD_RECEIVE || r->kind == RECORD_LOST) {
        on_end_of_message(d, r, selected);
    } else if (selected && r->at >= d->window->from && r->at <= d->window->until &&
               has_bars(d, r->node)) {
        add_instant(&d->picture, w, r); /* a diagram without messages goes on after `until` */
    }
    if (is_event(d, r)) {
        widen(&d->picture, r->at);
    }
    follow_roles(d, w, r);
}

/* ----------------------------------------------------------------------------------------- end */

static bool is_violation(const picture *p, const export_verdict *v)
{
    return v->record > 0 && v->at >= p->first && v->at <= p->ended_at &&
           v->verdict == VERDICT_VIOLATED;
}

/* Violations that are not as expected, then those that `expect` names; if there are none, all. */
static void add_violations(diagram *d, const export_end *how)
{
    enum { UNEXPECTED, NAMED, OTHER };
    for (int rank = UNEXPECTED; rank <= (d->picture.violations->len > 0 ? NAMED : OTHER); rank++) {
        for (size_t i = 0; i < how->verdict_count; i++) {
            const export_verdict *v = &how->verdicts[i];
            bool is_named =
                g_ptr_array_find_with_equal_func(d->expected, v->property, g_str_equal, NULL);
            int own = !verdict_is_expected(v->verdict, v->expected) ? UNEXPECTED
                      : is_named                                    ? NAMED
                                                                    : OTHER;
            if (own == rank && is_violation(&d->picture, v)) {
                violation_mark mark = {v->at, g_strdup_printf("%s is violated%s%s", v->property,
                                                              v->reason ? ": " : "",
                                                              v->reason ? v->reason : "")};
                g_array_append_val(d->picture.violations, mark);
            }
        }
    }
}

/* From here on, all intervals know a process by its index on the node. */
static void find_indexes(const picture *p, const export_end *how)
{
    for (guint i = 0; i < p->intervals->len; i++) {
        interval *lock = &g_array_index(p->intervals, interval, i);
        bool is_lock = (lock->kind == INTERVAL_WAITING || lock->kind == INTERVAL_HOLDING) &&
                       lock->resource < p->resources;
        if (is_lock && lock->client >= 0) {
            lock->client = (int32_t)export_process_index(how->names, how->name_count, lock->node,
                                                         (uint32_t)lock->client, lock->first);
        }
    }
}

/* The selected time. Without --from, it begins with the first event. Without --until, it ends a
 * little after the last one, to show how the run goes on: a crash can be the last event. If all
 * events are at the same time, it ends with the run. */
static void set_time(diagram *d, int64_t ended_at)
{
    picture *p = &d->picture;
    p->ended_at = MIN(ended_at, d->window->until);
    if (d->window->from > 0 || p->first == INT64_MAX) {
        p->first = CLAMP(d->window->from, 0, p->ended_at);
    }
    p->last = d->until < ended_at ? d->until
              : p->last <= p->first
                  ? p->ended_at
                  : p->last + MIN((p->last - p->first) / 10, p->ended_at - p->last);
}

static gint by_number(gconstpointer a, gconstpointer b)
{
    const message_arrow *x = a, *y = b;
    return (x->number > y->number) - (x->number < y->number);
}

/* As for messages, time ends with the first bar that has no room. */
static void limit_bars(picture *p)
{
    if (p->intervals->len <= BARS_MAX) {
        return;
    }
    int64_t from = g_array_index(p->intervals, interval, BARS_MAX).from;
    if (from > p->first) {
        p->ended_at = MIN(p->ended_at, from);
        p->last = MIN(p->last, from);
    }
    p->left_out_bars += p->intervals->len - BARS_MAX;
    p->left_out_from = from;
    g_array_set_size(p->intervals, BARS_MAX);
}

void diagram_end(diagram *d, const world *w, const export_end *how)
{
    picture *p = &d->picture;
    if (!d->has_begun) {
        begin(d);
    }
    follow_role(d, w, d->handling);
    if (!d->without_state) {
        intervals_follow_roles(d->watch, w, NULL);
    }
    intervals_end(d->watch, how->ended_at);
    local_locks_end(d->locks, how->ended_at);
    find_indexes(p, how);
    set_time(d, how->ended_at);
    g_array_sort(p->arrows, by_number);
    if (export_cut(how)) {
        p->cut = g_strdup_printf("ended early: %s", export_cut(how));
    }
    for (size_t i = 0; i < how->name_count; i++) {
        const export_name *name = &how->names[i];
        picture_name copy = {name->node, name->process, name->since, visible_text(name->name)};
        g_array_append_val(p->names, copy);
    }
    g_array_sort(p->intervals, interval_compare);
    add_violations(d, how);
    limit_bars(p);
}

const char *diagram_name(const picture *p, uint32_t node, uint32_t process, uint64_t number)
{
    const char *found = NULL;
    for (guint i = 0; i < p->names->len; i++) {
        const picture_name *name = &g_array_index(p->names, picture_name, i);
        bool is_its = name->node == node && name->process == process && name->since <= number;
        found = is_its ? name->text : found;
    }
    return found;
}

diagram_drawing *diagram_draw(diagram *d, const diagram_sheet *sheet)
{
    return diagram_arrange(&d->picture, sheet);
}

void diagram_free(diagram *d)
{
    picture *p = &d->picture;
    intervals_free(d->watch);
    local_locks_free(d->locks);
    map_clear(&d->lock_index);
    map_clear(&d->sent);
    map_clear(&d->earlier);
    g_free(d->ended);
    g_ptr_array_free(d->expected, TRUE);
    g_array_free(p->arrows, TRUE);
    g_array_free(p->intervals, TRUE);
    g_array_free(p->instants, TRUE);
    g_array_free(p->violations, TRUE);
    g_array_free(p->names, TRUE);
    g_array_free(p->latencies, TRUE);
    g_ptr_array_free(p->locks, TRUE);
    g_free(p->roles);
    g_free(p->lanes);
    g_free(p->question);
    g_free(p->details);
    g_free(p->cut);
    g_free(d->has_role);
    g_free(d);
}
