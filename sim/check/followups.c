#include "check/followups.h"

#include "base/map.h"

#include <glib.h>
#include <string.h>

enum { RECENT = 2048 }; /* evaluated records whose request is known */

#define IS_BRIEF(member) (offsetof(record, member) < BRIEF_BYTES)
static_assert(IS_BRIEF(at) && IS_BRIEF(number) && IS_BRIEF(cause) && IS_BRIEF(node) &&
                  IS_BRIEF(peer) && IS_BRIEF(type) && IS_BRIEF(kind) && IS_BRIEF(component),
              "the backlog keeps only the members of a record that stand before `size`");

/* A request, message or timer, and the request that led to it. */
typedef struct recent_record {
    uint64_t number;
    request_id request;
    uint32_t component;
    bool is_request;
    bool is_delayed;  /* a timer was in between */
    bool has_arrived; /* a message, or one of its copies */
} recent_record;

/* The last messages that arrived or timers that expired because of a request, and after which their
 * node sent nothing. */
typedef struct silence {
    request_id request; /* the latest of its node for this object */
    record there, here; /* at another node, at its own. number 0: none */
    record deferred;    /* at its own: the first message that the node of `there` has sent later */
} silence;

struct followups {
    followup_backlog backlog; /* first */
    uint64_t done;            /* records of the backlog that have been evaluated */
    uint32_t components;
    silence *latest;       /* by node: of its latest request that led to an arrival */
    map earlier;           /* node and object -> silence, of requests for other objects */
    record last;           /* such a message or timer, while its node has sent nothing */
    uint64_t *messages;    /* by node: record of the last message that it sent or was sent */
    recent_record *recent; /* by number; NULL: nothing has been evaluated */
};

followups *followups_new(uint32_t nodes, uint32_t components)
{
    followups *f = g_new0(followups, 1);
    f->components = components;
    f->latest = g_new0(silence, nodes);
    map_init(&f->earlier, sizeof(silence));
    f->messages = g_new0(uint64_t, nodes);
    f->backlog.ring = g_malloc_n(BACKLOG_RECORDS, BRIEF_BYTES);
    return f;
}

void followups_free(followups *f)
{
    g_free(f->latest);
    map_clear(&f->earlier);
    g_free(f->messages);
    g_free(f->recent);
    g_free(f->backlog.ring);
    g_free(f);
}

void followups_add_request(followups *f, const record *r)
{
    uint32_t object = 0;
    if (r->size >= sizeof object) {
        memcpy(&object, r->body, sizeof object);
    }
    memcpy(followups_add(f, r) + offsetof(record, peer), &object, sizeof object);
}

/* ------------------------------------------------------------------------------- evaluation */

/* The request that led to this record. */
static request_id request_before(const followups *f, uint64_t number)
{
    const recent_record *r = &f->recent[number % RECENT];
    return r->number == number ? r->request : (request_id){.node = NOBODY};
}

static void remember(followups *f, const record *r)
{
    recent_record *cause = &f->recent[r->cause % RECENT];
    cause->has_arrived |= r->kind == RECORD_RECEIVE && cause->number == r->cause;
    bool is_request = r->kind == RECORD_REQUEST;
    bool is_first = is_request && (cause->number != r->cause || !cause->is_request ||
                                   cause->component <= r->component);
    request_id request = request_before(f, r->cause);
    bool is_delayed = !is_first && cause->number == r->cause && cause->is_delayed;
    if (is_first) {
        request = (request_id){r->number, r->node, r->peer};
    } else if (r->kind == RECORD_TIMER) { /* timers that repeat something may do so forever */
        request.node = is_delayed || request.node == r->node ? NOBODY : request.node;
        is_delayed = true;
    }
    f->recent[r->number % RECENT] =
        (recent_record){r->number, request, r->component, is_request, is_delayed, false};
}

static uint64_t key_of(request_id request)
{
    return (uint64_t)request.node << 32 | request.object;
}

/* The silence of this request; NULL: there is a later request for the same object. */
static silence *silence_of(followups *f, request_id request)
{
    silence *latest = &f->latest[request.node];
    if (request.record > latest->request.record) {
        if (latest->request.record > 0 && latest->request.object != request.object) {
            *(silence *)map_at(&f->earlier, key_of(latest->request)) = *latest;
        }
        *latest = (silence){.request = request};
    }
    silence *found =
        request.record == latest->request.record ? latest : map_find(&f->earlier, key_of(request));
    return found && found->request.record == request.record ? found : NULL;
}

/* A deferred answer has another request as its cause, for example the release of the holder. */
static void note_deferred(followups *f, const record *r)
{
    silence *of = &f->latest[r->node];
    if (of->there.number > of->deferred.number && of->there.node == r->peer &&
        of->there.component == r->component && r->cause > of->there.number) {
        of->deferred = *r;
    }
}

/* The node has sent nothing because of the last arrival. */
static void note_silence(followups *f)
{
    request_id request = request_before(f, f->last.number);
    if (f->last.number > 0 && request.node != NOBODY) {
        silence *of = silence_of(f, request);
        if (of) {
            *(f->last.node == request.node ? &of->here : &of->there) = f->last;
        }
    }
    if (f->last.number > 0 && f->last.kind == RECORD_RECEIVE) {
        note_deferred(f, &f->last);
    }
    f->last.number = 0;
}

static void evaluate(followups *f, const record *r)
{
    bool counts = f->components >> r->component & 1;
    remember(f, r);
    if (r->kind == RECORD_SEND && counts) {
        f->messages[r->node] = f->messages[r->peer] = r->number;
        bool is_answer = f->last.node == r->node && f->last.at == r->at;
        f->last.number = is_answer ? 0 : f->last.number;
    } else if (r->kind != RECORD_REQUEST && counts) {
        note_silence(f);
        f->last = *r;
    }
}

static record backlog_at(const followups *f, uint64_t index)
{
    record whole = {0};
    memcpy(&whole, f->backlog.ring[index % BACKLOG_RECORDS], BRIEF_BYTES);
    return whole;
}

void followups_evaluate(followups *f)
{
    f->recent = f->recent ? f->recent : g_new0(recent_record, RECENT);
    const uint64_t added = f->backlog.added;
    f->done = added > BACKLOG_RECORDS ? MAX(f->done, added - BACKLOG_RECORDS) : f->done;
    for (; f->done < added; f->done++) {
        record whole = backlog_at(f, f->done);
        if (whole.kind != RECORD_LOST) {
            evaluate(f, &whole);
        }
    }
}

/* ---------------------------------------------------------------------------------- answers */

request_id followups_request(followups *f, uint64_t number)
{
    followups_evaluate(f);
    return request_before(f, number);
}

bool followups_has_arrived(followups *f, uint64_t send)
{
    followups_evaluate(f);
    const recent_record *r = &f->recent[send % RECENT];
    return r->number == send && r->has_arrived;
}

uint64_t followups_last_message(followups *f, uint32_t node)
{
    followups_evaluate(f);
    return f->messages[node];
}

record followups_last_except(followups *f, uint32_t node, uint64_t since, uint64_t *skipped)
{
    followups_evaluate(f);
    const uint64_t added = f->backlog.added;
    for (; *skipped < MIN(added, (uint64_t)BACKLOG_RECORDS); ++*skipped) {
        record r = backlog_at(f, added - 1 - *skipped);
        request_id request = request_before(f, r.kind == RECORD_LOST ? r.cause : r.number);
        if (request.node != node || request.record < since) {
            return r;
        }
    }
    return (record){0};
}

bool followups_has_message_for(const followups *f, uint32_t node)
{
    const uint64_t added = f->backlog.added;
    map *ended = map_new(); /* records of SENDs */
    bool has = false;
    for (uint64_t i = added; !has && i-- > added - MIN(added, (uint64_t)BACKLOG_RECORDS);) {
        record r = backlog_at(f, i);
        if ((r.kind == RECORD_RECEIVE || r.kind == RECORD_LOST) && r.cause > 0) {
            map_put(ended, r.cause, 0);
        } else if (r.kind == RECORD_SEND) {
            has = !map_take(ended, r.number, NULL) && r.peer == node;
        }
    }
    map_free(ended);
    return has;
}

typedef struct search {
    const map *earlier;
    uint32_t node;
    uint64_t request;
    record found;
} search;

static void take_silence(search *s, const silence *of)
{
    if (of->request.node == s->node && of->request.record == s->request) {
        s->found = of->there.number > 0 ? of->there : of->here;
    }
}

static void consider_silence(void *context, uint64_t key, int64_t unused)
{
    (void)unused;
    search *s = context;
    take_silence(s, map_find(s->earlier, key));
}

/* Has the handler of this message or timer armed a timer that led to a message, perhaps after
 * further timers? If the backlog begins later, this can be any timer that its node armed before. */
static bool sends_later(const followups *f, const record *arrival)
{
    const uint64_t added = f->backlog.added, begin = added - MIN(added, (uint64_t)BACKLOG_RECORDS);
    const uint64_t oldest = backlog_at(f, begin).number;
    map *effects = map_new(); /* records of timers and requests */
    bool sends = false;
    for (uint64_t i = begin; !sends && i < added; i++) {
        record r = backlog_at(f, i);
        if (r.node != arrival->node || r.cause < arrival->number) {
            continue;
        }
        bool follows = r.cause == arrival->number || r.cause < oldest || map_find(effects, r.cause);
        if (follows && (r.kind == RECORD_TIMER || r.kind == RECORD_REQUEST)) {
            map_put(effects, r.number, 0);
        }
        sends =
            r.kind == RECORD_SEND && f->components >> r.component & 1 && map_find(effects, r.cause);
    }
    map_free(effects);
    return sends;
}

static record if_dead_end(const followups *f, record arrival)
{
    return arrival.number > 0 && !sends_later(f, &arrival) ? arrival : (record){0};
}

record followups_last_arrival(followups *f, uint32_t node, uint64_t request)
{
    search s = {.earlier = &f->earlier, .node = node, .request = request};
    followups_evaluate(f);
    note_silence(f);
    map_each(&f->earlier, consider_silence, &s);
    take_silence(&s, &f->latest[node]);
    return if_dead_end(f, s.found);
}

uint32_t followups_count_messages(followups *f, uint64_t request)
{
    followups_evaluate(f);
    const uint64_t added = f->backlog.added;
    uint32_t count = 0;
    for (uint64_t i = added - MIN(added, (uint64_t)BACKLOG_RECORDS); i < added; i++) {
        const record r = backlog_at(f, i);
        count += r.kind == RECORD_SEND && request_before(f, r.number).record == request;
    }
    return count;
}

record followups_dead_end_at(followups *f, uint32_t node, uint64_t request)
{
    followups_evaluate(f);
    const uint64_t added = f->backlog.added;
    for (uint64_t i = added; i-- > added - MIN(added, (uint64_t)BACKLOG_RECORDS);) {
        const record r = backlog_at(f, i);
        if (r.number > request && (r.kind == RECORD_SEND || r.kind == RECORD_RECEIVE) &&
            request_before(f, r.number).record == request) {
            return r.kind == RECORD_RECEIVE && r.node == node ? if_dead_end(f, r) : (record){0};
        }
    }
    return (record){0};
}

record followups_deferred(const followups *f, uint32_t node, uint64_t arrival)
{
    const silence *of = &f->latest[node];
    return of->there.number == arrival && of->deferred.number > arrival
               ? if_dead_end(f, of->deferred)
               : (record){0};
}

record followups_final_message(const followups *f)
{
    const uint64_t added = f->backlog.added;
    for (uint64_t i = added; i-- > added - MIN(added, (uint64_t)BACKLOG_RECORDS);) {
        const record r = backlog_at(f, i);
        if ((RECORDS(r.kind) & MESSAGE_RECORDS) && f->components >> r.component & 1) {
            return r.kind == RECORD_RECEIVE ? r : (record){0};
        }
    }
    return (record){0};
}

bool followups_has_forgotten(const followups *f)
{
    return f->backlog.added > BACKLOG_RECORDS;
}

static bool passes_on(const record *received, const record *sent)
{
    return received->kind == RECORD_RECEIVE && sent->node == received->node &&
           sent->peer != received->peer &&
           (sent->cause == received->number || sent->at == received->at);
}

message_delays followups_delays(const followups *f, int64_t now, int64_t since,
                                const bool *is_paused)
{
    const uint64_t added = f->backlog.added;
    map *ends = map_new(); /* record of a SEND -> time of its arrival; -1: it was lost */
    record oldest = {0}, next_sent = {0};
    bool has_tour = false;
    int64_t longest = 0, longest_since = 0, end;
    for (uint64_t i = added; i-- > added - MIN(added, (uint64_t)BACKLOG_RECORDS);) {
        record r = backlog_at(f, i);
        if ((r.kind == RECORD_RECEIVE || r.kind == RECORD_LOST) && r.cause > 0) {
            map_put(ends, r.cause, r.kind == RECORD_LOST ? -1 : r.at);
            has_tour |= next_sent.number > 0 && r.at >= since && passes_on(&r, &next_sent);
        } else if (r.kind == RECORD_SEND && f->components >> r.component & 1) {
            next_sent = r;
            if (map_take(ends, r.number, &end)) {
                longest = MAX(longest, end - r.at);
                longest_since = MAX(longest_since, end - MAX(r.at, since));
            } else if (!is_paused[r.peer]) {
                oldest = r;
            }
        }
    }
    map_free(ends);
    return (message_delays){oldest, oldest.number > 0 && (now - oldest.at) / 2 > longest,
                            longest_since, has_tour};
}
