/* See agreement_spans.h. */
#include "check/agreement_spans.h"

void agreement_spans_init(agreement_spans *s)
{
    *s = (agreement_spans){.sent = map_new(), .fastest = map_new()};
    s->relapses = g_array_new(FALSE, FALSE, sizeof(relapse));
}

void agreement_spans_clear(agreement_spans *s)
{
    g_array_free(s->relapses, TRUE);
    map_free(s->sent);
    map_free(s->fastest);
}

void agreement_spans_begin(agreement_spans *s, int64_t at)
{
    s->begin[MESSAGES_EXPLAIN] = s->begin[MESSAGES_FAIL_FOR_EVER] = at;
}

void agreement_spans_relapse(agreement_spans *s, const record *r, bool ends_agreement)
{
    relapse new = {{r->number, r->at}, r->node};
    for (span_kind kind = 0; ends_agreement && kind < SPAN_KINDS; kind++) {
        new.span[kind] = r->at - s->begin[kind];
    }
    g_array_append_val(s->relapses, new);
    s->breach = ends_agreement ? s->relapses->len : s->breach;
}

void agreement_spans_forget(agreement_spans *s, int64_t at)
{
    g_array_set_size(s->relapses, 0);
    s->breach = 0;
    agreement_spans_begin(s, at);
}

relapse *agreement_spans_breach(const agreement_spans *s)
{
    return s->breach > 0 ? &g_array_index(s->relapses, relapse, s->breach - 1) : NULL;
}

static void note_delivery(agreement_spans *s, const record *r, int64_t sent)
{
    const uint64_t way = (uint64_t)r->peer << 32 | r->node;
    relapse *breach = agreement_spans_breach(s);
    int64_t fastest;
    if (!map_get(s->fastest, way, &fastest) || r->at - sent < fastest) {
        map_put(s->fastest, way, r->at - sent);
    } else if (breach && sent + fastest <= breach->moment.at && breach->moment.at < r->at) {
        breach->span[MESSAGES_EXPLAIN] = 0;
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
        agreement_spans_begin(s, r->at);
    } else if (r->kind == RECORD_LINKS && r->reason == REASON_QUALITY) {
        map_clear(s->sent);
        map_clear(s->fastest);
    } else if (r->kind == RECORD_SEND && (r->node == leader || r->peer == leader)) {
        map_put(s->sent, r->number, r->at);
    } else if (r->kind == RECORD_RECEIVE && map_take(s->sent, r->cause, &sent)) {
        note_delivery(s, r, sent);
    } else if (r->kind == RECORD_LOST && map_take(s->sent, r->cause, NULL) &&
               is_own_fault(r->reason)) {
        s->begin[MESSAGES_EXPLAIN] = r->at;
    }
}
