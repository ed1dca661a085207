/* At the end of a run: finds the setback that explains a wait, and puts it into words. */
#include "check/setbacks_internal.h"

#include "base/duration.h"
#include "observe/names.h"

#include <string.h>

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

/* Losses before this record have not stopped the service of the object. */
static uint64_t served_of(const setbacks *s, uint32_t object)
{
    if (object == NOBODY || map_count(&s->granted) == 0) {
        return s->served;
    }
    const uint64_t *latest = map_find(&s->granted, object);
    return latest ? *latest : 0;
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
    if (r->number > served_of(s->of, s->object) || r->node == s->node || r->peer == s->node ||
        was_for_node) {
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
        r = first_after(s, node, object, ignored, served_of(s, object));
        *is_earlier = r.number > 0;
    }
    if (r.number == 0 && object != NOBODY) {
        return find(s, node, NOBODY, ignored, since, is_earlier);
    }
    return r.number > 0 ? r : followups_last_arrival(s->followups, node, since);
}

bool setbacks_date(setbacks *s, uint32_t node, uint32_t object, uint32_t components,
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
    return all && since->record == r.number && (r.node == node || r.peer == node);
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
    record loss = first_after(s, node, object, 0, served_of(s, object));
    bool is_alike = r->kind == RECORD_LOST && r->reason == loss.reason &&
                    r->component == loss.component && r->type == loss.type;
    bool counts = loss.kind == RECORD_LOST && loss.number < since && since < r->number;
    return counts && !is_alike ? loss : (record){0};
}

/* For a silence that no fault explains. Later grants and messages do not prove that a loss was
 * harmless: they can be for another resource. So the only loss of a run is named, but it does not
 * give the time. */
static void prepend_only_loss(const setbacks *s, const world *w, GString *text)
{
    if (s->loss_count == 1 && map_count(&s->crashes) == 0) {
        prepend(s, w, &s->last_loss, text);
    }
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
    record deferred = is_silence && fault.number == 0
                          ? followups_deferred(s->followups, node, r.number)
                          : (record){0};
    if (deferred.number > 0) {
        prepend(s, w, &deferred, text);
    }
    prepend(s, w, &r, text);
    if (fault.number > 0) {
        prepend(s, w, &fault, text);
    } else if (is_silence) {
        prepend_only_loss(s, w, text);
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

bool setbacks_name_last_crash(const setbacks *s, const world *w, uint32_t node, GString *text)
{
    const last_crash *crash = map_find(&s->crashes, node);
    bool counts = crash && crash->last_message > 0;
    if (counts) {
        prepend(s, w, &crash->record, text);
    }
    return counts;
}
