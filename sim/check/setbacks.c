#include "check/setbacks.h"

#include "check/followups.h"

#include "base/duration.h"
#include "base/hints.h"
#include "base/map.h"
#include "observe/names.h"

#include <string.h>

typedef struct lost_message {
    record record;
    request_id request;
} lost_message;

/* Of the messages on one way after which none arrived. */
typedef struct losses {
    lost_message first, last;
    uint64_t in_a_row; /* the last ones that the `loss` of the link has hit */
    int64_t row_since;
    bool has_several_hops; /* these were lost on different links of their route */
} losses;

typedef struct last_crash {
    record record;
    uint64_t last_message; /* that its node had sent or been sent until then */
} last_crash;

struct setbacks {
    uint32_t components; /* bits */
    bool is_separate;    /* see setbacks_separate() */
    bool prefers_own;    /* see setbacks_prefer_own_losses() */
    uint64_t served;     /* the latest beginning of a request that was served */
    map lost;            /* way of a message -> losses */
    map last_lost;       /* receiver and component -> record, even if later messages have arrived */
    map crashes;         /* node -> last_crash */
    GArray *stops;       /* record: crashes, and pauses that have not ended; after `served` */
    bool *is_paused;     /* by node */
    uint64_t
        *missed; /* by node: the last record of a message, of any component, that found it down */
    followups *followups;
    map *named; /* only during judge() */
};

uint32_t setbacks_components(const world *w, uint32_t top)
{
    return top < world_config_of(w)->stack_size ? world_below(w, top) : UINT32_MAX;
}

setbacks *setbacks_new(const world *w, const char *service)
{
    const world_config *config = world_config_of(w);
    setbacks *s = g_new0(setbacks, 1);
    for (uint32_t i = 0; i < config->stack_size; i++) {
        bool counts = !service || algorithm_provides(config->stack[i].algorithm, service);
        s->components |= (uint32_t)counts << i;
    }
    if (service) { /* raft provides an election, too, but perhaps not the one that is judged */
        s->components &= setbacks_components(w, world_component(w, service));
    }
    s->is_paused = g_new0(bool, world_nodes(w));
    s->missed = g_new0(uint64_t, world_nodes(w));
    map_init(&s->lost, sizeof(losses));
    map_init(&s->last_lost, sizeof(record));
    map_init(&s->crashes, sizeof(last_crash));
    s->stops = g_array_new(FALSE, FALSE, sizeof(record));
    s->followups = followups_new(world_nodes(w), s->components);
    return s;
}

void setbacks_separate(setbacks *s)
{
    s->is_separate = true;
}

void setbacks_prefer_own_losses(setbacks *s)
{
    s->prefers_own = true;
}

void setbacks_free(setbacks *s)
{
    map_clear(&s->lost);
    map_clear(&s->last_lost);
    map_clear(&s->crashes);
    g_array_free(s->stops, TRUE);
    g_free(s->is_paused);
    g_free(s->missed);
    followups_free(s->followups);
    g_free(s);
}

/* The node has resumed or crashed. */
static void end_pause(setbacks *s, uint32_t node)
{
    for (guint i = s->stops->len; s->is_paused[node] && i-- > 0;) {
        const record *r = &g_array_index(s->stops, record, i);
        if (r->kind == RECORD_PAUSE && r->node == node) {
            g_array_remove_index(s->stops, i);
        }
    }
}

/* With more than 2^24 nodes, or if requests are separate, two ways can have the same key; then the
 * answer is less exact. */
static uint64_t way_of(const setbacks *s, const record *r, uint32_t from, uint32_t to)
{
    static const uint64_t spread = UINT64_C(0x9E3779B97F4A7C15);
    uint64_t nodes = (uint64_t)(from & 0xFFFFFF) << 24 | (to & 0xFFFFFF);
    uint64_t way = nodes << 15 | (uint64_t)(r->component & 31) << 10 | (r->type & 1023);
    return s->is_separate ? way ^ followups_request(s->followups, r->cause).record * spread : way;
}

static void on_lost(setbacks *s, const record *r)
{
    losses *lost = map_at(&s->lost, way_of(s, r, r->node, r->peer));
    bool is_other_hop = r->hop.from != lost->last.record.hop.from;
    lost->has_several_hops = lost->in_a_row > 0 && (lost->has_several_hops || is_other_hop);
    lost->last = (lost_message){*r, followups_request(s->followups, r->cause)};
    if (lost->first.record.number == 0) {
        lost->first = lost->last;
    }
    *(record *)map_at(&s->last_lost, (uint64_t)r->peer * STACK_MAX + r->component) = *r;
    lost->in_a_row = r->reason == REASON_LOSS ? lost->in_a_row + 1 : 0;
    lost->row_since = lost->in_a_row == 1 ? r->at : lost->row_since;
    followups_add(s->followups, r);
}

static void on_stop(setbacks *s, const record *r)
{
    followups_evaluate(s->followups); /* did the node take part? */
    end_pause(s, r->node);
    s->is_paused[r->node] = r->kind == RECORD_PAUSE;
    if (r->kind != RECORD_RESUME) {
        g_array_append_vals(s->stops, r, 1);
    }
    if (r->kind == RECORD_CRASH) {
        *(last_crash *)map_at(&s->crashes, r->node) =
            (last_crash){*r, followups_last_message(s->followups, r->node)};
    }
}

/* What is rare is not inlined, so that the functions below need no stack. */
COLD static void on_fault(setbacks *s, const record *r)
{
    if (r->kind == RECORD_LOST && r->reason == REASON_DOWN && r->peer != NOBODY) {
        s->missed[r->peer] = r->number;
    }
    if (r->kind != RECORD_LOST) {
        on_stop(s, r);
    } else if (s->components >> r->component & 1) {
        on_lost(s, r);
    }
}

/* The message can replace lost ones that were sent before it. */
static NOINLINE void on_receive_after_loss(setbacks *s, const record *r)
{
    uint64_t way = way_of(s, r, r->peer, r->node);
    losses *lost = map_find(&s->lost, way);
    if (lost && r->cause > lost->last.record.cause) { /* the causes are the records SEND */
        map_take(&s->lost, way, NULL);
    } else if (lost && r->cause > lost->first.record.cause) {
        *lost = (losses){.first = lost->last, .last = lost->last};
    }
    followups_add(s->followups, r);
}

static void on_send(void *self, const world *w, const record *r)
{
    (void)w;
    followups_add(((setbacks *)self)->followups, r);
}

static void on_receive(void *self, const world *w, const record *r)
{
    (void)w;
    setbacks *s = self;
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
    } else if (r->kind == RECORD_RECEIVE) {
        on_receive(s, NULL, r);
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
    guint old = 0;
    s->served = MAX(s->served, issued);
    while (old < s->stops->len && g_array_index(s->stops, record, old).number < s->served) {
        old++;
    }
    if (old > 0) {
        g_array_remove_range(s->stops, 0, old);
    }
}

/* ------------------------------------------------------------------------------- the answer */

typedef struct search {
    const setbacks *of;
    uint32_t node;    /* that waits */
    uint32_t object;  /* only for consider_lost(); NOBODY: any */
    uint32_t ignored; /* bits: components whose messages do not count */
    uint64_t since;
    record first; /* number 0: none yet */
} search;

static void consider(search *s, const record *r)
{
    if (r->number > s->since && (s->first.number == 0 || r->number < s->first.number)) {
        s->first = *r;
    }
}

static void consider_lost(void *context, uint64_t way, int64_t unused)
{
    (void)unused;
    search *s = context;
    const losses *all = map_find(&s->of->lost, way);
    /* A loss before the request must not hide that of a later message of the node. */
    bool is_old = all->first.record.number <= s->since && all->last.record.node == s->node;
    const lost_message *lost = is_old ? &all->last : &all->first;
    const record *r = &lost->record;
    bool was_for_node = lost->request.node == s->node && lost->request.record >= s->since;
    bool is_unrelated =
        s->object != NOBODY && lost->request.node != NOBODY && lost->request.object != s->object;
    if (is_unrelated || s->ignored >> r->component & 1) {
        return;
    }
    if (r->number > s->of->served || r->node == s->node || r->peer == s->node || was_for_node) {
        consider(s, r);
    }
}

static void consider_own(void *context, uint64_t way, int64_t unused)
{
    (void)unused;
    search *s = context;
    const losses *all = map_find(&s->of->lost, way);
    const lost_message *lost = all->first.request.record == s->since ? &all->first : &all->last;
    if (lost->request.record == s->since && lost->request.node == s->node) {
        consider(s, &lost->record);
    }
}

static record first_after(const setbacks *s, uint32_t node, uint32_t object, uint32_t ignored,
                          uint64_t since)
{
    search found = {.of = s, .node = node, .object = object, .ignored = ignored, .since = since};
    map_each(&s->lost, consider_lost, &found);
    for (guint i = 0; i < s->stops->len; i++) {
        const record *r = &g_array_index(s->stops, record, i);
        if (r->node == node || followups_last_message(s->followups, r->node) > since) {
            consider(&found, r);
        }
    }
    return found.first;
}

/* *is_earlier: the fault came before the request. */
static record find(const setbacks *s, uint32_t node, uint32_t object, uint32_t ignored,
                   uint64_t since, bool *is_earlier)
{
    record r = first_after(s, node, object, ignored, since);
    *is_earlier = false;
    if (r.number == 0) {
        r = first_after(s, node, object, ignored, s->served);
        *is_earlier = r.number > 0;
    }
    if (r.number == 0 && object != NOBODY) {
        return find(s, node, NOBODY, ignored, since, is_earlier);
    }
    return r.number > 0 ? r : followups_last_arrival(s->followups, node, since);
}

void setbacks_date(setbacks *s, uint32_t node, uint32_t object, uint32_t components,
                   moment_of_run *since)
{
    bool is_earlier;
    record r = find(s, node, object, ~components, since->record, &is_earlier);
    bool is_of_component = r.kind == RECORD_RECEIVE || r.kind == RECORD_TIMER;
    /* If nothing has arrived on this way since before the wait, the last loss decides nothing. */
    const losses *all =
        r.kind == RECORD_LOST ? map_find(&s->lost, way_of(s, &r, r.node, r.peer)) : NULL;
    if ((!is_of_component || components >> r.component & 1) &&
        (all == NULL || all->first.record.number > since->record)) {
        take_later(since, (moment_of_run){r.number, r.at});
    }
}

/* "node 3 crashed" */
static char *words_of(const world *w, const record *r)
{
    const char *name = record_type_name(w, r);
    return r->kind == RECORD_CRASH   ? g_strdup_printf("node %" PRIu32 " crashed", r->node)
           : r->kind == RECORD_PAUSE ? g_strdup_printf("node %" PRIu32 " was paused", r->node)
           : r->kind == RECORD_LOST || r->kind == RECORD_SEND
               ? g_strdup_printf("the %s from node %" PRIu32 " to node %" PRIu32 " was %s", name,
                                 r->node, r->peer, r->kind == RECORD_LOST ? "lost" : "sent")
           : r->kind == RECORD_TIMER
               ? g_strdup_printf("node %" PRIu32 " sent nothing when its timer %s expired", r->node,
                                 name)
               : g_strdup_printf("node %" PRIu32
                                 " sent nothing when it received the %s from node %" PRIu32,
                                 r->node, name, r->peer);
}

/* The reason of a loss, unless that is chance or a rule; or what became of a message. */
static const char *fault_of(const record *r)
{
    return r->kind == RECORD_SEND           ? " and is still in flight"
           : r->kind != RECORD_LOST         ? ""
           : r->reason == REASON_CUT        ? ", because the link was cut"
           : r->reason == REASON_PARTITION  ? ", because of a partition"
           : r->reason == REASON_DOWN       ? ", because its receiver was down"
           : r->reason == REASON_RELAY_DOWN ? ", because a node on its way was down"
           : r->reason == REASON_NO_LINK    ? ", because the topology has no link between them"
           : r->reason == REASON_QUEUE      ? ", because a queue was full"
           : r->reason == REASON_CORRUPT    ? ", because it was corrupt"
                                            : "";
}

void setbacks_begin_reason(setbacks *s, run_end end)
{
    s->named = end.named_faults;
}

void setbacks_note(const setbacks *s, lasting_fault kind, uint32_t node)
{
    lasting_faults_note(s->named, kind, node);
}

/* "node 3 crashed at 12.0 ms; " */
static void prepend(const setbacks *s, const world *w, const record *r, GString *text)
{
    lasting_faults_note_record(s->named, r);
    char *what = words_of(w, r);
    char hop[48] = "";
    if (record_has_hop(r)) {
        g_snprintf(hop, sizeof hop, " on the link from node %u to node %u", r->hop.from, r->hop.to);
    }
    char *begin =
        g_strdup_printf("%s at %s%s%s; ", what, duration_format(r->at).text, hop, fault_of(r));
    g_string_prepend(text, begin);
    g_free(begin);
    g_free(what);
}

/* Is the record a fault that still lasts, or a loss because of such a fault? */
static bool is_lasting(const world *w, const record *r)
{
    if (r->number == 0 || r->kind != RECORD_LOST) {
        return r->number > 0 &&
               (r->kind == RECORD_PAUSE || (r->kind == RECORD_CRASH && !world_is_up(w, r->node)));
    }
    return r->reason == REASON_DOWN        ? !world_is_up(w, r->peer)
           : r->reason == REASON_PARTITION ? world_is_split(w)
           : r->reason == REASON_CUT       ? !world_is_reachable(w, r->node, r->peer)
                                           : r->reason == REASON_RELAY_DOWN;
}

typedef struct row_search {
    const map *lost;
    uint64_t since;
    const losses *longest; /* NULL: none yet */
} row_search;

static void consider_row(void *context, uint64_t way, int64_t unused)
{
    (void)unused;
    enum { IN_A_ROW_MIN = 3 };
    row_search *s = context;
    const losses *each = map_find(s->lost, way), *best = s->longest;
    bool is_longer =
        best == NULL || each->in_a_row > best->in_a_row ||
        (each->in_a_row == best->in_a_row && each->last.record.number < best->last.record.number);
    if (each->in_a_row >= IN_A_ROW_MIN && each->last.record.number > s->since && is_longer) {
        s->longest = each;
    }
}

/* Records do not contain the `loss` of a link, and a verdict must be the same from a trace. So a
 * loss of 100 % shows only in that no repetition of a message arrives. */
static void append_lossy_link(const setbacks *s, const world *w, uint64_t since, GString *text)
{
    row_search found = {&s->lost, since, NULL};
    map_each(&s->lost, consider_row, &found);
    if (found.longest) {
        const record *r = &found.longest->last.record;
        bool is_one_hop = record_has_hop(r) && !found.longest->has_several_hops;
        g_string_append_printf(text,
                               ", the %s from node %" PRIu32 " to node %" PRIu32
                               " has lost every %s since %s (",
                               found.longest->has_several_hops ? "route" : "link",
                               is_one_hop ? r->hop.from : r->node, is_one_hop ? r->hop.to : r->peer,
                               record_type_name(w, r),
                               duration_format(found.longest->row_since).text);
        append_grouped(text, found.longest->in_a_row);
        g_string_append(text, " in a row)");
    }
}

/* "node 1 is still down, the network is still split; ". A node counts only if it was sent a
 * message after the record `since`. */
static void prepend_lasting(const setbacks *s, const world *w, uint64_t since, GString *text)
{
    enum { NODES_NAMED_MAX = 3 };
    GString *all = g_string_new(NULL);
    uint32_t stopped = 0;
    for (uint32_t node = 0; node < world_nodes(w); node++) {
        bool is_down = s->missed[node] > since && !world_is_up(w, node);
        bool is_paused = s->is_paused[node] && followups_last_message(s->followups, node) > since;
        if ((is_down || is_paused) && stopped++ < NODES_NAMED_MAX) {
            g_string_append_printf(all, ", node %" PRIu32 " is still %s", node,
                                   is_down ? "down" : "paused");
            setbacks_note(s, is_down ? LASTING_CRASH : LASTING_PAUSE, node);
        }
    }
    g_string_append(all, stopped > NODES_NAMED_MAX ? ", more nodes are down or paused" : "");
    g_string_append(all, world_is_split(w) ? ", the network is still split" : "");
    lasting_faults_append_cuts(w, all);
    setbacks_note(s, LASTING_SPLIT, NOBODY);
    setbacks_note(s, LASTING_CUTS, NOBODY);
    append_lossy_link(s, w, since, all);
    if (all->len > 0) {
        g_string_append(all, "; ");
        g_string_prepend(text, all->str + strlen(", "));
    }
    g_string_free(all, TRUE);
}

static void consider_received(void *context, uint64_t way, int64_t unused)
{
    (void)unused;
    search *s = context;
    const record *r = &((const losses *)map_find(&s->of->lost, way))->first.record;
    if (r->peer == s->node && !(s->ignored >> r->component & 1)) {
        s->first = s->first.number == 0 || r->number < s->first.number ? *r : s->first;
    }
}

/* A node has sent nothing because of the request with the record `since`. Returns a fault that can
 * explain this, although later requests were served. Number 0: none. */
static record fault_of_silence(const setbacks *s, const world *w, uint32_t silent, uint64_t since)
{
    const last_crash *own = map_find(&s->crashes, silent);
    if (own && own->record.number > since) {
        return own->record;
    }
    search found = {.of = s, .node = silent, .since = since};
    for (uint32_t node = 0; node < world_nodes(w); node++) {
        const last_crash *crash = map_find(&s->crashes, node);
        if (crash && crash->last_message > since) {
            consider(&found, &crash->record);
        }
    }
    if (found.first.number == 0) {
        map_each(&s->lost, consider_received, &found);
    }
    return found.first.number == 0 && own ? own->record : found.first;
}

/* The fault `r` came after the request with the record `since`. Returns a lost message that can
 * have stopped the service before both, such as a RELEASE. Number 0: none. */
static record loss_before(const setbacks *s, uint32_t node, uint32_t object, uint64_t since,
                          const record *r)
{
    record loss = first_after(s, node, object, 0, s->served);
    bool is_alike = r->kind == RECORD_LOST && r->reason == loss.reason &&
                    r->component == loss.component && r->type == loss.type;
    bool counts = loss.kind == RECORD_LOST && loss.number < since && since < r->number;
    return counts && !is_alike ? loss : (record){0};
}

void setbacks_find(setbacks *s, const world *w, uint32_t node, uint32_t object, uint64_t *since,
                   int64_t *at, GString *text)
{
    bool is_earlier;
    record r = find(s, node, object, 0, *since, &is_earlier);
    if (s->prefers_own && r.kind == RECORD_LOST) {
        search own = {.of = s, .node = node, .since = *since};
        map_each(&s->lost, consider_own, &own);
        if (own.first.number > 0) {
            r = own.first;
            is_earlier = false;
        }
    }
    if (!is_lasting(w, &r)) {
        record overdue = followups_overdue(s->followups, world_now(w), s->is_paused);
        prepend_lasting(s, w, *since, text);
        bool is_fault = r.number > 0 && r.kind != RECORD_RECEIVE && r.kind != RECORD_TIMER;
        if (overdue.number > 0 && is_fault) {
            prepend(s, w, &overdue, text);
        } else if (overdue.number > 0) { /* it explains more than a message without an effect */
            r = overdue;
            is_earlier = r.number < *since;
        }
    }
    if (r.number == 0) {
        return;
    }
    bool is_silence = r.kind == RECORD_RECEIVE || r.kind == RECORD_TIMER;
    record fault = is_silence ? fault_of_silence(s, w, r.node, *since)
                              : loss_before(s, node, object, *since, &r);
    if (!is_earlier) {
        *since = MAX(r.number, fault.number);
        *at = MAX(r.at, fault.at);
    }
    prepend(s, w, &r, text);
    if (fault.number > 0) {
        prepend(s, w, &fault, text);
    }
}

/* ------------------------------------------------------------------- what happens at most once */

typedef struct single_search {
    search to_node, any;
} single_search;

static void consider_single(void *context, uint64_t way, int64_t unused)
{
    (void)unused;
    single_search *s = context;
    const setbacks *of = s->any.of;
    const lost_message *lost = &((const losses *)map_find(&of->lost, way))->first;
    const record *r = &lost->record;
    if (of->is_separate && lost->request.record != s->any.since) {
        return;
    }
    if (r->peer == s->any.node) {
        consider(&s->to_node, r);
    } else if (r->reason != REASON_DOWN) { /* then the crash is the reason */
        consider(&s->any, r);
    }
}

void setbacks_explain(const setbacks *s, const world *w, uint32_t node, uint64_t own,
                      moment_of_run *since, GString *text)
{
    single_search found = {{.of = s, .node = node, .since = own},
                           {.of = s, .node = node, .since = since->record}};
    map_each(&s->lost, consider_single, &found);
    for (guint i = 0; i < s->stops->len; i++) {
        const record *r = &g_array_index(s->stops, record, i);
        if (followups_last_message(s->followups, r->node) > since->record) {
            consider(&found.any, r);
        }
    }
    for (guint i = s->stops->len; i-- > 0 && found.any.first.number == 0;) {
        const record *r = &g_array_index(s->stops, record, i);
        bool lasts = r->kind == RECORD_PAUSE || !world_is_up(w, r->node);
        if (lasts && followups_last_message(s->followups, r->node) > since->record) {
            found.any.first = *r; /* it came earlier */
        }
    }
    const record *r = found.to_node.first.number > 0 ? &found.to_node.first : &found.any.first;
    record overdue = {0};
    if (r->number == 0) {
        overdue = followups_overdue(s->followups, world_now(w), s->is_paused);
        bool can_help = !s->is_separate || (overdue.peer == node && overdue.number > since->record);
        r = can_help ? &overdue : r;
    } else if (r->kind == RECORD_LOST && r->reason == REASON_LOSS) {
        prepend_lasting(s, w, since->record, text);
    }
    if (r->number > 0) {
        take_later(since, (moment_of_run){r->number, r->at});
        prepend(s, w, r, text);
    }
}

static void consider_repeated(void *context, uint64_t way, int64_t unused)
{
    (void)unused;
    search *s = context;
    const losses *all = map_find(&s->of->lost, way);
    const record *r = &all->first.record;
    if ((r->peer == s->node || r->node == s->node) && !(s->ignored >> r->component & 1) &&
        r->number < all->last.record.number && r->reason != REASON_DOWN) {
        consider(s, r);
    }
}

bool setbacks_name_lost(const setbacks *s, const world *w, uint32_t node, uint32_t component,
                        bool is_repeated, GString *text)
{
    search found = {.of = s, .node = node, .ignored = ~setbacks_components(w, component)};
    map_each(&s->lost, is_repeated ? consider_repeated : consider_received, &found);
    if (found.first.number > 0) {
        prepend(s, w, &found.first, text);
    }
    return found.first.number > 0;
}

bool setbacks_name_any_lost(const setbacks *s, const world *w, uint32_t node, uint32_t component,
                            GString *text)
{
    const record *r = map_find(&s->last_lost, (uint64_t)node * STACK_MAX + component);
    if (r) {
        prepend(s, w, r, text);
    }
    return r != NULL;
}

static void consider_number(void *context, uint64_t way, int64_t unused)
{
    (void)unused;
    search *s = context;
    const record *r = &((const losses *)map_find(&s->of->lost, way))->first.record;
    s->first = r->number == s->since ? *r : s->first;
}

bool setbacks_name_loss(const setbacks *s, const world *w, uint64_t number, GString *text)
{
    search found = {.of = s, .since = number};
    map_each(&s->lost, consider_number, &found);
    if (found.first.number > 0) {
        prepend(s, w, &found.first, text);
    }
    return found.first.number > 0;
}

bool setbacks_name_crash(const setbacks *s, const world *w, uint64_t number, GString *text)
{
    for (guint i = 0; i < s->stops->len; i++) {
        const record *r = &g_array_index(s->stops, record, i);
        if (r->number == number && r->kind == RECORD_CRASH) {
            prepend(s, w, r, text);
            return true;
        }
    }
    return false;
}
