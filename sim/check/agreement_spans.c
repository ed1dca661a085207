/* See agreement_spans.h. */
#include "check/agreement_spans.h"

void agreement_spans_init(agreement_spans *s)
{
    *s = (agreement_spans){.sent = map_new(), .fastest = map_new()};
}

void agreement_spans_clear(agreement_spans *s)
{
    map_free(s->sent);
    map_free(s->fastest);
}

void agreement_spans_begin(agreement_spans *s, int64_t at)
{
    s->begin = at;
}

void agreement_spans_end(agreement_spans *s, const record *r)
{
    s->longest = agreement_spans_longest(s);
    s->last = (agreement_span){{r->number, r->at}, r->at - s->begin, r->node};
}

void agreement_spans_forget(agreement_spans *s, int64_t at)
{
    s->last = s->longest = (agreement_span){0};
    s->begin = at;
}

agreement_span agreement_spans_longest(const agreement_spans *s)
{
    return s->last.length > s->longest.length ? s->last : s->longest;
}

static void note_delivery(agreement_spans *s, const record *r, int64_t sent)
{
    const uint64_t way = (uint64_t)r->peer << 32 | r->node;
    int64_t fastest;
    if (!map_get(s->fastest, way, &fastest) || r->at - sent < fastest) {
        map_put(s->fastest, way, r->at - sent);
    } else if (sent + fastest <= s->last.end.at && s->last.end.at < r->at) {
        s->last = (agreement_span){0};
    }
}

/* Other losses follow from faults that have their own records, or from the load. */
static bool is_own_fault(record_reason reason)
{
    return reason == REASON_LOSS || reason == REASON_CORRUPT || reason == REASON_DROPPED;
}

void agreement_spans_record(agreement_spans *s, const record *r, uint32_t leader)
{
    int64_t sent;
    if (r->kind == RECORD_SLOW || r->kind == RECORD_CLOCK) {
        s->begin = r->at;
    } else if (r->kind == RECORD_SEND && (r->node == leader || r->peer == leader)) {
        map_put(s->sent, r->number, r->at);
    } else if (r->kind == RECORD_RECEIVE && map_take(s->sent, r->cause, &sent)) {
        note_delivery(s, r, sent);
    } else if (r->kind == RECORD_LOST && map_take(s->sent, r->cause, NULL) &&
               is_own_fault(r->reason)) {
        s->begin = r->at;
    }
}
