/*
 * Are all IDs different? After Maelstrom's workload unique-ids.
 *
 * GENERATE has no value, and the value of GENERATE_OK is the ID, together with its `index`.
 */
#include "check/operations.h"

#include "base/digest.h"
#include "base/map.h"

static const char *const requests[] = {"GENERATE", NULL};
static const char *const answers[] = {"GENERATE_OK", NULL};
static const operation_use uses[] = {{"GENERATE"}, {"GENERATE_OK", USES_VALUE, {"index"}}, {0}};
static const operation_names of_ids = {requests, answers, .only_indications = true, .uses = uses};

typedef struct generated {
    uint64_t record, node;
    int64_t at;
} generated;

typedef struct ids {
    operation_reader reader;
    map known;        /* ID -> generated */
    map pending;      /* node that has had a request -> how many of them have no ID yet */
    finding wrong;    /* the first ID that was there before */
    finding unjudged; /* see operations_check_answer() */
    bool is_given_up; /* a request is */
} ids;

static void *make(const property *p, const world *w)
{
    ids *self = g_new0(ids, 1);
    operations_find(world_config_of(w), p, &self->reader);
    map_init(&self->known, sizeof(generated));
    map_init(&self->pending, sizeof(uint64_t));
    return self;
}

static void on_record(void *state, const world *w, const record *r)
{
    ids *self = state;
    if (r->kind == RECORD_INDICATION && r->component == self->reader.component) {
        operations_check_answer(w, r, answers, &self->unjudged);
        self->is_given_up |= operations_gives_up(w, r, self->reader.request_op);
    }
    if (r->kind == RECORD_REQUEST && r->component == self->reader.component &&
        r->type == self->reader.request_op) {
        ++*(uint64_t *)map_at(&self->pending, r->node);
    }
    operation_step s = operations_read(&self->reader, r, NULL);
    if (s.direction != DIRECTION_INDICATION || self->wrong.record > 0) {
        return;
    }
    const uint64_t parts[] = {s.index, (uint64_t)s.value};
    int64_t id = s.index == 0 ? s.value : (int64_t)digest_of(parts, sizeof parts).low;
    generated *first = map_at(&self->known, (uint64_t)id);
    uint64_t *pending = map_find(&self->pending, r->node);
    if (pending && *pending == 0 && first->record > 0 && first->node == r->node) {
        return; /* a repeated answer, which no client takes */
    }
    if (pending && *pending > 0) {
        --*pending;
    }
    if (first->record > 0) {
        self->wrong = (finding){.verdict = VERDICT_VIOLATED, .record = r->number, .at = r->at};
        self->wrong.reason =
            g_strdup_printf("node %" PRIu32 " generates the same ID at %s as node %" PRIu64
                            " at %s (record "
                            "%" PRIu64 ")",
                            r->node, duration_format(r->at).text, first->node,
                            duration_format(first->at).text, first->record);
    }
    *first = (generated){r->number, r->node, r->at};
}

static void judge(void *state, const world *w, run_end end, finding *result)
{
    ids *self = state;
    (void)w, (void)end;
    *result = self->wrong;
    self->wrong.reason = NULL;
    result->verdict = result->record > 0 ? VERDICT_VIOLATED : VERDICT_HOLDS;
    result->is_empty = map_count(&self->known) == 0;
    result->given_up = result->is_empty && self->is_given_up ? "request" : NULL;
    operations_apply_doubt(&self->unjudged, result);
}

static void destroy(void *state)
{
    ids *self = state;
    finding_clear(&self->wrong);
    finding_clear(&self->unjudged);
    map_clear(&self->known);
    map_clear(&self->pending);
    g_free(self);
}

const property unique_ids = {
    .name = "unique_ids",
    .subject = "generated ID",
    .statement = "no ID is generated twice",
    .detail = "If GENERATE_OK has a field `index` besides its value, the two together are the ID.",
    .reference = "Maelstrom, doc/workloads.md, unique-ids",
    .operations = &of_ids,
    .make = make,
    .on_record = on_record,
    .records = RECORDS(RECORD_REQUEST) | RECORDS(RECORD_INDICATION),
    .judge = judge,
    .destroy = destroy,
};
