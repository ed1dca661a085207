/* During a run: collects lost messages, crashes and pauses. */
#include "check/setbacks_internal.h"

#include "base/digest.h"
#include "base/hints.h"

enum { REMOTE_FAULTS_MAX = 256 }; /* a long run keeps so many losses, and so many crashes */

uint32_t setbacks_components(const world *w, uint32_t top)
{
    return top < world_config_of(w)->stack_size ? world_below(w, top) : UINT32_MAX;
}

setbacks *setbacks_new(const world *w, const property *p)
{
    const world_config *config = world_config_of(w);
    setbacks *s = g_new0(setbacks, 1);
    for (uint32_t i = 0; i < config->stack_size; i++) {
        bool counts = !p || algorithm_provides(config->stack[i].algorithm, p->service);
        s->components |= (uint32_t)counts << i;
        s->used |= world_below(w, i) & ~(UINT32_C(1) << i);
    }
    /* raft provides an election, too, but perhaps not the one that is judged */
    s->below = p ? setbacks_components(w, property_component(config, p)) : UINT32_MAX;
    s->components &= s->below;
    s->is_paused = g_new0(bool, world_nodes(w));
    s->missed = g_new0(uint64_t, world_nodes(w));
    map_init(&s->lost, sizeof(losses));
    map_init(&s->altered, sizeof(alterations));
    map_init(&s->first_altered, sizeof(setback));
    map_init(&s->cut_off, sizeof(setback));
    map_init(&s->indicated, sizeof(uint64_t));
    map_init(&s->rows, sizeof(loss_row));
    map_init(&s->first_losses, sizeof(setback));
    map_init(&s->hit_requests, sizeof(uint64_t));
    map_init(&s->cuts, sizeof(uint64_t));
    map_init(&s->faults, sizeof(record));
    map_init(&s->lossy_pairs, sizeof(uint64_t));
    map_init(&s->crashes, sizeof(uint64_t));
    s->stops = g_array_new(FALSE, FALSE, sizeof(record));
    s->followups = followups_new(world_nodes(w), s->components);
    return s;
}

void setbacks_separate(setbacks *s)
{
    s->is_separate = true;
}

uint64_t setbacks_request(const setbacks *s, const record *r)
{
    const request_id request = followups_request(s->followups, r->cause);
    return request.node == NOBODY ? 0 : request.record;
}

void setbacks_free(setbacks *s)
{
    map_clear(&s->lost);
    map_clear(&s->altered);
    map_clear(&s->first_altered);
    map_clear(&s->cut_off);
    map_clear(&s->indicated);
    map_clear(&s->rows);
    map_clear(&s->first_losses);
    map_clear(&s->hit_requests);
    map_clear(&s->cuts);
    map_clear(&s->faults);
    map_clear(&s->lossy_pairs);
    map_clear(&s->crashes);
    g_array_free(s->stops, TRUE);
    g_free(s->is_paused);
    g_free(s->missed);
    followups_free(s->followups);
    g_free(s);
}

/* The node has resumed. A pause that ends in a crash stays a possible cause. */
static void end_pause(setbacks *s, uint32_t node)
{
    for (guint i = s->stops->len; i-- > 0;) {
        const record *r = &g_array_index(s->stops, record, i);
        if (r->kind == RECORD_PAUSE && r->node == node) {
            g_array_remove_index(s->stops, i);
        }
    }
}

static void keep_fault(setbacks *s, uint64_t fault, const record *r)
{
    if (map_count(&s->faults) < REMOTE_FAULTS_MAX && !map_find(&s->faults, fault)) {
        *(record *)map_at(&s->faults, fault) = *r;
    }
}

static uint64_t fault_of_absence(setbacks *s, uint32_t node, const record *loss)
{
    const uint64_t *crash = map_find(&s->crashes, node);
    if (crash) {
        return *crash;
    }
    uint64_t fault = (uint64_t)INT64_MAX + node;
    const record absence = {loss->at, loss->number, .node = node, .kind = FAULT_NOT_JOINED};
    keep_fault(s, fault, &absence);
    return fault;
}

/* The crash, absence, partition or cut that has lost the message; 0: none. */
static uint64_t fault_of_loss(setbacks *s, const record *r)
{
    bool has_hop = record_has_hop(r);
    uint32_t from = has_hop ? r->hop.from : r->node, to = has_hop ? r->hop.to : r->peer;
    int64_t fault = 0, cut = 0;
    if (r->reason == REASON_PARTITION) {
        return s->partition;
    }
    if (r->reason == REASON_DOWN || r->reason == REASON_RELAY_DOWN) {
        return fault_of_absence(s, to, r);
    }
    for (int any = 0; r->reason == REASON_CUT && any < 4; any++) {
        map_get(&s->cuts, key_of_link(any & 1 ? NOBODY : from, any & 2 ? NOBODY : to), &cut);
        fault = MAX(fault, cut);
    }
    return (uint64_t)fault;
}

/* Any other loss is a fault of its own, together with the losses of equal messages. */
static uint64_t hash_of_loss(const setbacks *s, const record *r)
{
    uint64_t content = digest_of(r->body, r->body ? r->size : 0).low;
    return (content ^ way_of(s, r, r->node, r->peer)) & INT64_MAX;
}

/* Without a new request, a message repeats the one before it, even if its content differs. */
static bool is_repetition(const setback *loss, const setback *before, bool has_own_fault)
{
    bool is_new = loss->request.node != NOBODY && loss->request.record != before->request.record;
    return before->record.number > 0 && !is_new &&
           (has_own_fault ? loss->record.reason == before->record.reason
                          : loss->fault == before->fault);
}

/* Will the request be served although its message was lost? */
static void watch_request(setbacks *s, const setback *loss)
{
    enum { REQUESTS_MAX = 65536 };
    if (loss->request.record > 0 && map_count(&s->hit_requests) < REQUESTS_MAX) {
        map_at(&s->hit_requests, loss->request.record);
    }
}

static void add_first_loss(setbacks *s, const record *r, uint64_t fault)
{
    setback first = {*r, .fault = fault};
    if (r->reason == REASON_DOWN) {
        first.request = followups_request(s->followups, r->cause);
    }
    watch_request(s, &first);
    *(setback *)map_at(&s->first_losses, fault) = first;
}

/* On a route, further messages can be sent before a message is lost. */
static void add_to_row(setbacks *s, const record *r)
{
    uint64_t way = key_of_way(r, r->node, r->peer);
    if (r->reason != REASON_LOSS) {
        map_take(&s->rows, way, NULL);
        return;
    }
    loss_row *row = map_at(&s->rows, way);
    if (r->cause < row->first.number || r->cause == row->last.cause) {
        return; /* it was sent before the row began, or it is a copy */
    }
    bool is_after_gap = r->cause == row->last_send && row->lost + 1 < row->sent;
    if (row->lost == 0 || is_after_gap) {
        *row = (loss_row){.first = *r, .sent = 1};
    }
    row->has_several_hops |= r->hop.from != row->first.hop.from;
    row->last = *r;
    row->lost++;
}

static void on_lost(setbacks *s, const record *r)
{
    uint64_t known = fault_of_loss(s, r), fault = known > 0 ? known : hash_of_loss(s, r);
    *(uint64_t *)map_at(&s->lossy_pairs, key_of_pair(r->node, r->peer)) = 1;
    setback *first = map_find(&s->first_losses, fault);
    if (first) {
        first->has_more |= first->record.cause != r->cause; /* else it is a copy */
    } else if (map_count(&s->first_losses) < REMOTE_FAULTS_MAX) {
        add_first_loss(s, r, fault);
    }
    if (!(s->components >> r->component & 1)) {
        if (r->reason == REASON_PARTITION || r->reason == REASON_CUT) {
            *(setback *)map_at(&s->cut_off, r->node) = (setback){*r, .fault = fault};
        }
        return;
    }
    losses *lost = map_at(&s->lost, way_of(s, r, r->node, r->peer));
    const setback loss = {*r, followups_request(s->followups, r->cause), fault};
    if (!is_repetition(&loss, &lost->last, known == 0)) {
        lost->original = loss;
    }
    lost->last = loss;
    if (lost->first.record.number == 0) {
        lost->first = lost->last;
        if (known > 0) {
            watch_request(s, &loss);
        }
    }
    add_to_row(s, r);
    followups_add(s->followups, r);
}

static void on_stop(setbacks *s, const record *r)
{
    followups_evaluate(s->followups); /* did the node take part? */
    if (r->kind != RECORD_CRASH) {
        end_pause(s, r->node);
    }
    s->is_paused[r->node] = r->kind == RECORD_PAUSE;
    if (r->kind != RECORD_RESUME) {
        g_array_append_vals(s->stops, r, 1);
    }
    if (r->kind == RECORD_CRASH) {
        *(uint64_t *)map_at(&s->crashes, r->node) = r->number;
    }
}

/* A cut in both directions has two records, but it is one fault. */
static void on_cut(setbacks *s, const record *r)
{
    const record *half = &s->last_cut;
    bool is_back = half->number > 0 && half->number + 1 == r->number && half->at == r->at &&
                   half->node == r->peer && half->peer == r->node;
    uint64_t fault = is_back ? half->number : r->number;
    keep_fault(s, fault, r);
    record *kept = map_find(&s->faults, fault);
    if (kept && is_back) {
        kept->type = CUT_BOTH_WAYS;
    }
    *(uint64_t *)map_at(&s->cuts, key_of_link(r->node, r->peer)) = fault;
    s->last_cut = *r;
}

static void on_links(setbacks *s, const record *r)
{
    bool heals_all = r->reason == REASON_HEAL && r->node == NOBODY && r->peer == NOBODY;
    const link_set cut = record_cut(r);
    if (r->reason == REASON_CUT) {
        on_cut(s, r);
    } else if (r->reason == REASON_STILL_CUT) {
        int64_t fault = 0;
        map_get(&s->cuts, key_of_link(cut.from, cut.to), &fault);
        *(int64_t *)map_at(&s->cuts, key_of_link(r->node, r->peer)) = fault;
    } else if (r->reason == REASON_PARTITION) {
        keep_fault(s, r->number, r);
        s->partition = r->number;
    } else if (heals_all) {
        map_clear(&s->cuts);
    } else if (r->reason == REASON_HEAL || r->reason == REASON_MEND) {
        map_take(&s->cuts, key_of_link(cut.from, cut.to), NULL);
    }
}

/* What is rare is not inlined, so that the functions below need no stack. */
COLD static void on_fault(setbacks *s, const record *r)
{
    if (r->kind == RECORD_LOST && r->reason == REASON_DOWN && r->peer != NOBODY) {
        s->missed[r->peer] = r->number;
    }
    if (r->kind == RECORD_LINKS) {
        on_links(s, r);
    } else if (r->kind != RECORD_LOST) {
        on_stop(s, r);
    } else if (s->below >> r->component & 1 && !followups_has_arrived(s->followups, r->cause)) {
        on_lost(s, r);
    }
}

/* If this message was among the lost ones, only a copy of it was lost. */
static void forget_copy(setbacks *s, const setback *loss, const record *arrival)
{
    const setback *first = map_find(&s->first_losses, loss->fault);
    if (first && first->record.cause == arrival->cause) {
        map_take(&s->first_losses, loss->fault, NULL);
    }
}

/* The message can replace its own copies, and lost messages that were sent before it. */
static NOINLINE void on_receive_after_loss(setbacks *s, const record *r)
{
    uint64_t way = way_of(s, r, r->peer, r->node);
    losses *lost = map_find(&s->lost, way);
    if (lost) {
        forget_copy(s, &lost->first, r);
        forget_copy(s, &lost->last, r);
    }
    if (lost && r->cause >= lost->last.record.cause) { /* the causes are the records SEND */
        map_take(&s->lost, way, NULL);
    } else if (lost && r->cause >= lost->first.record.cause) {
        *lost = (losses){.first = lost->last, .last = lost->last, .original = lost->last};
    }
    const loss_row *row = map_find(&s->rows, key_of_way(r, r->peer, r->node));
    if (row && r->cause >= row->first.cause) {
        map_take(&s->rows, key_of_way(r, r->peer, r->node), NULL);
    }
    followups_add(s->followups, r);
}

static NOINLINE void on_send_after_loss(setbacks *s, const record *r)
{
    loss_row *row = map_find(&s->rows, key_of_way(r, r->node, r->peer));
    if (row) {
        row->sent++;
        row->last_send = r->number;
    }
    followups_add(s->followups, r);
}

/* The type and the reason identify the fault. Its ID is above those of all other faults. */
COLD static void on_altered(setbacks *s, const record *r)
{
    if (!(s->below >> r->component & 1)) {
        return;
    }
    setback next = {*r, followups_request(s->followups, r->cause),
                    UINT64_MAX - 1 - key_of_way(r, 0, r->reason)};
    next.record.kind = FAULT_ALTERED;
    next.record.node = r->peer;
    next.record.peer = r->node;
    alterations *known = map_at(&s->altered, way_of(s, r, r->peer, r->node));
    *known = (alterations){known->first.record.number > 0 ? known->first : next, next};
    setback *first = map_at(&s->first_altered, next.fault);
    *first = first->record.number > 0 ? *first : next;
    first->has_more |= first->record.cause != r->cause; /* else it is a copy */
}

static HOT void on_send(void *self, const world *w, const record *r)
{
    (void)w;
    setbacks *s = self;
    if (LIKELY(map_count(&s->rows) == 0)) {
        followups_add(s->followups, r);
    } else {
        on_send_after_loss(s, r);
    }
}

static HOT void on_receive(void *self, const world *w, const record *r)
{
    (void)w;
    setbacks *s = self;
    if (UNLIKELY(r->reason != REASON_NONE)) {
        on_altered(s, r);
    }
    if (LIKELY(map_count(&s->lost) == 0)) {
        followups_add(s->followups, r);
    } else {
        on_receive_after_loss(s, r);
    }
}

void setbacks_record(setbacks *s, const record *r)
{
    if (r->kind == RECORD_REQUEST) {
        followups_add_request(s->followups, r);
    } else if (r->kind == RECORD_SEND) {
        on_send(s, NULL, r);
    } else if (r->kind == RECORD_RECEIVE) {
        on_receive(s, NULL, r);
    } else if (r->kind == RECORD_INDICATION) {
        if (UNLIKELY(s->used >> r->component & 1)) {
            map_put(&s->indicated, (uint64_t)r->node << 32 | r->component, (int64_t)r->number);
        }
    } else if (RECORDS(r->kind) & FOLLOWUP_RECORDS) {
        followups_add(s->followups, r);
    } else if (RECORDS(r->kind) & SETBACK_RECORDS) {
        on_fault(s, r);
    }
}

static void on_loss(void *self, const world *w, const record *r)
{
    (void)w;
    on_fault(self, r);
}

void setbacks_observe_messages(setbacks *s, world *w)
{
    world_observe(w, &(observer){s, on_send, RECORDS(RECORD_SEND)});
    world_observe(w, &(observer){s, on_receive, RECORDS(RECORD_RECEIVE)});
    world_observe(w, &(observer){s, on_loss, RECORDS(RECORD_LOST)});
}

void setbacks_served(setbacks *s, uint64_t issued)
{
    uint64_t *is_served = map_find(&s->hit_requests, issued);
    if (is_served) {
        *is_served = true;
    }
    guint old = 0;
    while (old + REMOTE_FAULTS_MAX < s->stops->len &&
           g_array_index(s->stops, record, old).number < issued) {
        old++;
    }
    if (old > 0) {
        g_array_remove_range(s->stops, 0, old);
    }
}
