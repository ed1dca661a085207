/*
 * Events that wait at their node: because it is paused or slow, or because an algorithm does not
 * accept a message yet. They are handled in the order in which they arrived, but a message that is
 * not accepted lets the others pass. It is offered again after each handler of the node.
 *
 * Until then, the answers cannot change. So if the first event of the list is a message, its
 * `last_refused` is the slot after which the next search begins; SLAB_NONE: at the beginning.
 */
#include "kernel/backlogs.h"
#include "kernel/events.h"

static bool is_message(const event *e)
{
    return (e->kind & ~EVENT_FLAGS) == EVENT_MESSAGE;
}

void wake_later(world *w, uint32_t node, core *c, int64_t at, wake_kind kind)
{
    event e = {.node = node, .peer = NOBODY, .generation = c->incarnation, .kind = EVENT_WAKE};
    c->wake_pending = (uint8_t)kind;
    event_new(w, at, &e, NULL, (uint64_t)w->g.now);
}

/* Alarms of clients take no time, and neither does a timer that was disarmed while it waited. */
static bool needs_service(const world *w, const core *c, const event *e)
{
    return (c->flags & CORE_SLOW) &&
           (is_message(e) || (e->kind == EVENT_TIMER && timer_is_valid(w, e)));
}

static void begin_service(world *w, uint32_t node, core *c)
{
    int64_t service = c->service;
    if (service == 0) {
        uint64_t draw = choose(w, PURPOSE_SERVICE, node, c->served++, 0);
        service = distribution_sample(&w->config.service_time, draw);
    }
    int64_t synced = disk_busy_until(w, node);
    int64_t start = service > 0 && synced > w->g.now ? synced : w->g.now;
    wake_later(w, node, c, duration_after(start, service > 0 ? service : 0), WAKE_SERVED);
}

/* The slot up to which all events are refused messages; SLAB_NONE: none is known. */
static uint32_t last_refused(const world *w, const core *c)
{
    const event *first = c->wait_head != SLAB_NONE ? event_at(w, c->wait_head) : NULL;
    return first && is_message(first) ? first->last_refused : SLAB_NONE;
}

void wait_set_refused(world *w, const core *c, uint32_t slot)
{
    if (c->wait_head != SLAB_NONE && is_message(event_at(w, c->wait_head))) {
        event_at(w, c->wait_head)->last_refused = slot;
    }
}

void wait_forget_refused(world *w)
{
    for (uint32_t node = 0; w->is_selective && node < w->config.nodes; node++) {
        wait_set_refused(w, core_of(w, node), SLAB_NONE);
        node_wake(w, node, core_of(w, node));
    }
}

/* If messages can be refused, only wait_take() finds out which event is the next one. */
void node_wake(world *w, uint32_t node, core *c)
{
    if (c->wait_head == SLAB_NONE || c->wake_pending || (c->flags & CORE_PAUSED)) {
        return;
    }
    if (!w->is_selective && needs_service(w, c, event_at(w, c->wait_head))) {
        begin_service(w, node, c);
    } else {
        wake_later(w, node, c, w->g.now, WAKE_LOOKS);
    }
}

/* The time that nine of ten events need at most; 0 if the node handles none. */
static int64_t time_per_event(const world *w, uint32_t node, int64_t configured)
{
    const core *c = core_of(w, node);
    if ((c->flags & (CORE_UP | CORE_PAUSED)) != CORE_UP) {
        return 0;
    }
    return duration_after(c->service > 0 ? c->service : configured, world_sync_time(w, node));
}

static int64_t configured_service(const world *w)
{
    int64_t service = distribution_sample(&w->config.service_time, UINT64_MAX / 10 * 9);
    return service > 0 ? service : 0;
}

int64_t world_service_tour(const world *w)
{
    int64_t sum = 0, configured = configured_service(w);
    for (uint32_t node = 0; node < w->node_count; node++) {
        sum = duration_after(sum, time_per_event(w, node, configured));
    }
    return sum;
}

static int64_t backlog_of(const world *w, uint32_t node, int64_t configured)
{
    int64_t sum = 0, each = time_per_event(w, node, configured);
    uint32_t slot = each > 0 ? first_waiting(w, core_of(w, node)) : SLAB_NONE;
    for (; slot != SLAB_NONE; slot = event_at(w, slot)->next) {
        sum = duration_after(sum, each);
    }
    return sum;
}

int64_t world_backlog(const world *w)
{
    int64_t longest = 0, configured = configured_service(w);
    for (uint32_t node = 0; node < w->node_count; node++) {
        int64_t length = backlog_of(w, node, configured);
        longest = length > longest ? length : longest;
    }
    return longest;
}

void world_node_backlogs(const world *w, map *lengths)
{
    const int64_t configured = configured_service(w);
    for (uint32_t node = 0; node < w->node_count; node++) {
        int64_t length = core_of(w, node)->wake_pending ? backlog_of(w, node, configured) : 0;
        if (length > 0) {
            map_put(lengths, node, length);
        }
    }
}

fullest_queue world_fullest_node(const world *w)
{
    fullest_queue fullest = {0};
    for (uint32_t node = 0; node < w->node_count; node++) {
        uint64_t messages = 0;
        uint32_t slot = first_waiting(w, core_of(w, node));
        for (; slot != SLAB_NONE; slot = event_at(w, slot)->next) {
            messages += is_message(event_at(w, slot));
        }
        if (messages > fullest.messages) {
            fullest = (fullest_queue){node, messages};
        }
    }
    return fullest;
}

void wait_put(world *w, core *c, uint32_t slot)
{
    event_at(w, slot)->next = SLAB_NONE;
    if (is_message(event_at(w, slot))) {
        event_at(w, slot)->last_refused = SLAB_NONE;
    }
    if (c->wait_head == SLAB_NONE) {
        c->wait_head = slot;
    } else {
        event_at(w, c->wait_tail)->next = slot;
    }
    c->wait_tail = slot;
    c->flags |= CORE_WAITING;
}

void wait_add(world *w, core *c, uint32_t node, uint32_t slot)
{
    wait_put(w, c, slot);
    node_wake(w, node, c);
}

bool wait_has_alarm(const world *w, core *c)
{
    uint32_t slot = c->flags & CORE_ALARMS ? c->wait_head : SLAB_NONE;
    while (slot != SLAB_NONE && (event_at(w, slot)->kind & ~EVENT_FLAGS) != EVENT_ALARM) {
        slot = event_at(w, slot)->next;
    }
    if (slot == SLAB_NONE) {
        c->flags &= (uint8_t)~CORE_ALARMS;
    }
    return slot != SLAB_NONE;
}

/* With this, one search reads each waiting event only once for all calls of overtakes(). */
typedef struct earlier_senders {
    uint32_t unread; /* a slot in the list of waiting events */
    map senders;     /* of the messages before it */
} earlier_senders;

/* With routing, all links of the route must do so. */
static bool keeps_order(const world *w, uint32_t from, uint32_t to)
{
    for (uint32_t next; (next = hop_after(w, from, to)) != NOBODY; from = next) {
        if (!world_quality(w, from, next)->fifo) {
            return false;
        }
        if (next == to) {
            break;
        }
    }
    return true;
}

/* Would this message overtake an earlier one on a link that keeps the order? The calls of one
 * search must follow the order of the list. */
static bool overtakes(const world *w, earlier_senders *earlier, uint32_t slot)
{
    const event *e = event_at(w, slot);
    if (!is_message(e) || !keeps_order(w, e->peer, e->node)) {
        return false;
    }
    if (map_find(&earlier->senders, e->peer)) {
        return true;
    }
    for (; earlier->unread != slot; earlier->unread = event_at(w, earlier->unread)->next) {
        const event *other = event_at(w, earlier->unread);
        if (is_message(other) && other->peer == e->peer) {
            return true;
        }
        if (is_message(other)) {
            map_put(&earlier->senders, other->peer, 1);
        }
    }
    return false;
}

uint32_t wait_take(world *w, core *c, wake_kind kind)
{
    uint32_t before = last_refused(w, c);
    uint32_t slot = before == SLAB_NONE ? c->wait_head : event_at(w, before)->next;
    if (w->is_selective) {
        earlier_senders earlier = {.unread = c->wait_head};
        map_init(&earlier.senders, sizeof(int64_t));
        while (slot != SLAB_NONE && (overtakes(w, &earlier, slot) || !event_is_accepted(w, slot))) {
            before = slot;
            slot = event_at(w, slot)->next;
        }
        map_clear(&earlier.senders);
    }
    if (slot == SLAB_NONE) {
        wait_set_refused(w, c, before);
        return SLAB_NONE;
    }
    if (kind != WAKE_SERVED && needs_service(w, c, event_at(w, slot))) {
        begin_service(w, event_at(w, slot)->node, c);
        return SLAB_NONE;
    }
    wait_set_refused(w, c, SLAB_NONE); /* a handler follows */
    uint32_t next = event_at(w, slot)->next;
    if (before == SLAB_NONE) {
        c->wait_head = next;
    } else {
        event_at(w, before)->next = next;
    }
    if (next == SLAB_NONE) {
        c->wait_tail = before;
    }
    if (c->wait_head == SLAB_NONE) {
        c->flags &= (uint8_t)~(CORE_WAITING | CORE_ALARMS);
    }
    return slot;
}

bool message_is_accepted(world *w, const event *e, const void *body)
{
    const dasim_algorithm *a = w->stack[e->component].algorithm;
    if (a->accepts == NULL || e->node == e->peer) {
        return true;
    }
    const void *input = e->size > 0 ? message_pad(w, e, input_set(w, body, e->size, 0)) : NULL;
    w->cause = e->cause;
    w->view->message = (dasim_envelope){.from = e->peer,
                                        .type = e->type,
                                        .size = e->size,
                                        .corrupted = (e->kind & EVENT_CORRUPTED) != 0,
                                        .body = input};
    DECLARE_STACK_GAP(gap);
    handler_begin(w, gap, core_of(w, e->node), e->node, e->component, ACCEPTS, input, e->size);
    w->handler.calls_left = 1; /* it may not call any function of dasim.h */
    bool accepts = a->accepts(&w->view->self, &w->view->message);
    handler_end(w);
    return accepts;
}

bool world_refuses(const world *w, record *message)
{
    for (uint32_t node = 0; w->is_selective && node < w->node_count; node++) {
        const core *c = core_of(w, node);
        /* A node is woken after each handler, also after the last one of the run. */
        const bool is_busy = c->wake_pending && (c->flags & CORE_SLOW);
        const bool continues = !(c->flags & CORE_PAUSED) && !is_busy;
        if (continues && c->wait_head != SLAB_NONE) {
            const event *e = event_at(w, c->wait_head);
            *message = event_send_record(e);
            return is_message(e);
        }
    }
    return false;
}

bool event_is_accepted(world *w, uint32_t slot)
{
    const event *e = event_at(w, slot);
    return !w->g.failed &&
           (!is_message(e) || (message_is_accepted(w, e, event_body(w, slot)) && !w->g.failed));
}

bool world_has_waiting_events(const world *w, uint32_t node)
{
    return core_of(w, node)->wait_head != SLAB_NONE;
}
