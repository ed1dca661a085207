/*
 * A node learns the records of another one up to the SEND of a message that arrives at the same
 * instant, or up to the indications of the handler that has sent it, and everything that the sender
 * knew then. Before something has ended at this instant
 * there is nothing to know, so runs whose messages take time cost nothing.
 *
 * Each node keeps a list of the changes to what it knows in this instant. Without those after the
 * record of a SEND, this is what the sender knew then.
 */
#include "check/instant.h"

#include "base/map.h"

#include <stdlib.h>
#include <string.h>

typedef struct known_record {
    uint64_t record;
    uint32_t node;
} known_record;

typedef struct past_change {
    uint64_t receive;    /* the record with which the node learned more */
    known_record before; /* record 0: it knew nothing of that node */
} past_change;

/* The records from a handler to an indication that it has led to. */
typedef struct span {
    uint64_t handled; /* the record for which the handler was called */
    uint64_t indication;
} span;

/* An end by an indication. */
typedef struct indicated_end {
    span span;
    uint32_t node;
} indicated_end;

struct instant_past {
    uint32_t references, count;
    known_record known[]; /* sorted by node */
};

struct instant {
    int64_t at;
    uint64_t first;      /* no earlier SEND can report an end of this instant; 0: none yet */
    span *last_span;     /* by node: that of its last indication */
    GArray *ends;        /* indicated_end: those of this instant that can follow a SEND */
    GArray *all_ends;    /* known_record: each end of this instant, since it can be a trigger */
    instant_past **past; /* by node */
    GArray **changes;    /* by node: past_change, the oldest first; NULL without a past */
    GArray *nodes;       /* uint32_t: those whose past is not NULL */
    GHashTable *calls;   /* record -> instant_view, until its REQUEST follows; NULL: none yet */
};

static instant_past *past_new(uint32_t count)
{
    instant_past *p = g_malloc(sizeof *p + count * sizeof *p->known);
    *p = (instant_past){.references = 1, .count = count};
    return p;
}

void instant_past_drop(instant_past *p)
{
    if (p && --p->references == 0) {
        g_free(p);
    }
}

/* The index in `known`; UINT32_MAX: there is none. */
static uint32_t find_known(const instant_past *p, uint32_t node)
{
    uint32_t low = 0, high = p ? p->count : 0;
    while (low < high) {
        uint32_t middle = low + (high - low) / 2;
        if (p->known[middle].node == node) {
            return middle;
        }
        low = p->known[middle].node < node ? middle + 1 : low;
        high = p->known[middle].node < node ? high : middle;
    }
    return UINT32_MAX;
}

static uint64_t last_known(const instant_past *p, uint32_t node)
{
    uint32_t index = find_known(p, node);
    return index == UINT32_MAX ? 0 : p->known[index].record;
}

bool instant_past_has(const instant_past *p, uint32_t node, uint64_t number)
{
    return last_known(p, node) >= number;
}

/* Both are sorted. */
static instant_past *joined(const instant_past *a, const instant_past *b)
{
    instant_past *p = past_new(a->count + b->count);
    uint32_t i = 0, k = 0, count = 0;
    while (i < a->count || k < b->count) {
        bool has_a = i < a->count && (k == b->count || a->known[i].node <= b->known[k].node);
        bool has_b = k < b->count && (i == a->count || b->known[k].node <= a->known[i].node);
        uint64_t last = MAX(has_a ? a->known[i].record : 0, has_b ? b->known[k].record : 0);
        p->known[count++] = (known_record){last, has_a ? a->known[i].node : b->known[k].node};
        i += has_a;
        k += has_b;
    }
    p->count = count;
    return p;
}

static void learn(instant *i, const record *r, const instant_past *news)
{
    static const instant_past nothing = {.count = 0};
    instant_past *old = i->past[r->node];
    if (i->changes[r->node] == NULL) {
        i->changes[r->node] = g_array_new(FALSE, FALSE, sizeof(past_change));
        g_array_append_val(i->nodes, r->node);
    }
    GArray *changes = i->changes[r->node];
    guint count = changes->len;
    for (const known_record *each = news->known; each < news->known + news->count; each++) {
        const past_change change = {r->number, {last_known(old, each->node), each->node}};
        if (change.before.record < each->record) {
            g_array_append_val(changes, change);
        }
    }
    if (changes->len > count) {
        i->past[r->node] = joined(old ? old : &nothing, news);
        instant_past_drop(old);
    }
}

/* What the node knew at this record of the instant, as a copy; NULL: nothing. */
static instant_past *past_at(const instant *i, uint32_t node, uint64_t number)
{
    const instant_past *now = i->past[node];
    const GArray *changes = i->changes[node];
    if (now == NULL || g_array_index(changes, past_change, 0).receive > number) {
        return NULL;
    }
    instant_past *p = past_new(now->count);
    memcpy(p->known, now->known, now->count * sizeof *p->known);
    for (guint k = changes->len - 1; g_array_index(changes, past_change, k).receive > number; k--) {
        const known_record before = g_array_index(changes, past_change, k).before;
        p->known[find_known(p, before.node)] = before;
    }
    return p;
}

static void forget(instant *i)
{
    for (guint k = 0; k < i->nodes->len; k++) {
        uint32_t node = g_array_index(i->nodes, uint32_t, k);
        instant_past_drop(i->past[node]);
        g_array_free(i->changes[node], TRUE);
        i->past[node] = NULL;
        i->changes[node] = NULL;
    }
    g_array_set_size(i->nodes, 0);
}

void instant_indication(instant *i, const record *r)
{
    span *last = &i->last_span[r->node];
    if (r->cause == 0 || r->cause > last->indication) { /* it passes no other indication on */
        last->handled = r->cause > 0 ? r->cause : r->number;
    }
    last->indication = r->number;
}

static void add_indicated_end(instant *i, const record *r)
{
    instant_indication(i, r);
    const indicated_end end = {i->last_span[r->node], r->node};
    if (end.span.handled + 1 < r->number) {
        i->first = MIN(i->first, end.span.handled);
        g_array_append_val(i->ends, end);
    }
}

void instant_end(instant *i, const record *r)
{
    if (i->first == 0 || r->at != i->at) {
        if (i->nodes->len > 0) { /* rare: messages take time */
            forget(i);
        }
        if (i->ends->len > 0) {
            g_array_set_size(i->ends, 0);
        }
        g_array_set_size(i->all_ends, 0);
        i->at = r->at;
        i->first = r->number;
    }
    g_array_append_val(i->all_ends, ((known_record){r->number, r->node}));
    if (r->kind == RECORD_INDICATION) {
        add_indicated_end(i, r);
    }
}

/* The last record of the sender that the message of this RECEIVE reports. */
static uint64_t last_reported(const instant *i, const record *r)
{
    const indicated_end *ends = (const indicated_end *)(const void *)i->ends->data;
    guint low = 0, high = i->ends->len;
    while (low < high) { /* finds the first end after the SEND */
        guint middle = low + (high - low) / 2;
        low = ends[middle].span.indication < r->cause ? middle + 1 : low;
        high = ends[middle].span.indication < r->cause ? high : middle;
    }
    uint64_t last = r->cause;
    for (; low < i->ends->len && ends[low].span.handled < r->cause; low++) {
        last = ends[low].node == r->peer ? ends[low].span.indication : last;
    }
    return last;
}

static bool can_follow_end(const instant *i, const record *r)
{
    return i->first > 0 && r->at == i->at && r->cause >= i->first;
}

/* The node of `r` learns the records of another node up to `last`, and what that node knew at the
 * cause of `r`. */
static void learn_from(instant *i, const record *r, known_record last)
{
    instant_past *source = past_new(1);
    source->known[0] = last;
    learn(i, r, source);
    instant_past_drop(source);
    instant_past *past = past_at(i, last.node, r->cause);
    if (past) {
        learn(i, r, past);
        instant_past_drop(past);
    }
}

void instant_receive(instant *i, const record *r)
{
    if (can_follow_end(i, r) && r->node != r->peer) {
        learn_from(i, r, (known_record){last_reported(i, r), r->peer});
    }
}

static int by_record(const void *a, const void *b)
{
    const known_record *x = a, *y = b;
    return (x->record > y->record) - (x->record < y->record);
}

/* A call that an end on another node has triggered, by when() or on(), is later than this end. */
static instant_view view_of_call(instant *i, const record *call)
{
    const known_record cause = {.record = call->cause};
    const known_record *trigger =
        can_follow_end(i, call)
            ? bsearch(&cause, i->all_ends->data, i->all_ends->len, sizeof cause, by_record)
            : NULL;
    if (trigger && trigger->node != call->node) {
        learn_from(i, call, *trigger);
    }
    return (instant_view){instant_event_of(call), instant_keep(i, call)};
}

instant_past *instant_keep(instant *i, const record *r)
{
    instant_past *p = r->at == i->at ? i->past[r->node] : NULL;
    if (p) {
        p->references++;
    }
    return p;
}

uint32_t instant_past_size(const instant_past *p)
{
    return p ? p->count : 0;
}

bool instant_is_before(instant_event first, const instant_view *second)
{
    if (first.at != second->event.at) {
        return first.at < second->event.at;
    }
    return first.node == second->event.node
               ? first.record < second->event.record
               : instant_past_has(second->past, first.node, first.record);
}

void instant_add_last(instant *i, GArray *last, const record *r)
{
    const instant_event new = instant_event_of(r);
    if (last->len > 0 && g_array_index(last, instant_event, 0).at != r->at) {
        g_array_set_size(last, 0);
    }
    g_array_append_val(last, new);
    instant_end(i, r);
}

bool instant_are_before(const GArray *last, const instant_view *later)
{
    for (guint k = last->len; k-- > 0;) {
        const instant_event each = g_array_index(last, instant_event, k);
        if (each.at < later->event.at) {
            return true; /* and so are the others */
        }
        if (!instant_is_before(each, later)) {
            return false;
        }
    }
    return true;
}

static void free_call(void *call)
{
    instant_past_drop(((instant_view *)call)->past);
    g_free(call);
}

void instant_record(instant *i, const record *r)
{
    if (r->kind == RECORD_RECEIVE) {
        instant_receive(i, r);
    } else if (r->kind == RECORD_NOTE && r->reason == REASON_WAITS) {
        instant_view *call = g_new(instant_view, 1);
        *call = view_of_call(i, r);
        if (i->calls == NULL) {
            i->calls = g_hash_table_new_full(int64_hash, g_int64_equal, NULL, free_call);
        }
        g_hash_table_insert(i->calls, &call->event.record, call);
    }
}

instant_view instant_call(instant *i, const record *request)
{
    instant_view *waiting = i->calls ? g_hash_table_lookup(i->calls, &request->cause) : NULL;
    if (waiting == NULL || waiting->event.node != request->node) {
        return view_of_call(i, request);
    }
    const instant_view call = *waiting;
    waiting->past = NULL;
    g_hash_table_remove(i->calls, &request->cause);
    return call;
}

instant *instant_new(uint32_t nodes)
{
    instant *i = g_new0(instant, 1);
    i->past = g_new0(instant_past *, nodes);
    i->changes = g_new0(GArray *, nodes);
    i->last_span = g_new0(span, nodes);
    i->ends = g_array_new(FALSE, FALSE, sizeof(indicated_end));
    i->all_ends = g_array_new(FALSE, FALSE, sizeof(known_record));
    i->nodes = g_array_new(FALSE, FALSE, sizeof(uint32_t));
    return i;
}

void instant_free(instant *i)
{
    forget(i);
    if (i->calls) {
        g_hash_table_destroy(i->calls);
    }
    g_array_free(i->nodes, TRUE);
    g_array_free(i->ends, TRUE);
    g_array_free(i->all_ends, TRUE);
    g_free(i->last_span);
    g_free(i->changes);
    g_free(i->past);
    g_free(i);
}
