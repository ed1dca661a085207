#include "sweep/result.h"

#include "run/run_fields.h"

/* Room for most runs; these arrays grow if it is not enough. */
enum { VERDICTS_USUAL = 16, METRICS_USUAL = 32, HISTOGRAMS_USUAL = 8, PACKED_USUAL = 4096 };

void result_init(result *r)
{
    *r = (result){0};
    r->verdicts = g_array_sized_new(FALSE, FALSE, sizeof(result_verdict), VERDICTS_USUAL);
    r->metrics = g_array_sized_new(FALSE, FALSE, sizeof(result_metric), METRICS_USUAL);
    r->histograms = g_array_sized_new(FALSE, FALSE, sizeof(result_histogram), HISTOGRAMS_USUAL);
}

void result_clear(result *r)
{
    g_array_free(r->verdicts, TRUE);
    g_array_free(r->metrics, TRUE);
    g_array_free(r->histograms, TRUE);
}

void result_reset(result *r)
{
    g_array_set_size(r->verdicts, 0);
    g_array_set_size(r->metrics, 0);
    g_array_set_size(r->histograms, 0);
}

/* --------------------------------------------------------------------------------- from a run */

static void fill_verdicts(result *r, const run_result *run)
{
    for (guint i = 0; i < run->verdicts->len; i++) {
        const run_verdict *v = &g_array_index(run->verdicts, run_verdict, i);
        bool holds = v->finding.verdict == VERDICT_HOLDS;
        result_verdict copy = {.property = v->property->name,
                               .verdict = v->finding.verdict,
                               .expected = v->expected,
                               .as_expected = v->as_expected,
                               .record = holds ? 0 : v->finding.record,
                               .at = holds ? 0 : v->finding.at,
                               .reason = holds && !v->finding.is_empty ? NULL : v->finding.reason};
        g_array_append_val(r->verdicts, copy);
    }
}

/* The checksum of a run depends on the order of its metrics, so each version of dasim must find the
 * same order, whatever metrics it knows. Never change this list, not even for a new metric. */
static const char *const first_metrics[] = {
    "requests",
    "entries",
    "entries_lost",
    "waits_given_up",
    "messages_per_entry",
    "entries_per_second",
    "fairness",
    "waiting_ns",
    "synchronisation_delay_ns",
    "holding_ns",
    "messages_sent",
    "messages_received",
    "messages_lost",
    "messages_lost_by_chance",
    "messages_lost_in_queues",
    "messages_lost_by_faults",
    "bytes_sent",
    "message_delay_ns",
    "read_requests",
    "write_requests",
    "reads",
    "writes",
    "writes_given_up",
    "accesses_per_second",
    "messages_per_access",
    "messages_per_read",
    "messages_per_write",
    "read_ns",
    "write_ns",
    "time_to_recover_ns",
    "not_recovered",
    "leaders_declared",
    "time_to_agree_ns",
    "not_agreed",
    "response_ns",
    "unanswered",
    "long_early_waits",
};

static size_t rank_of(const char *name)
{
    size_t rank = 0;
    while (rank < G_N_ELEMENTS(first_metrics) && strcmp(first_metrics[rank], name) != 0) {
        rank++;
    }
    return rank;
}

/* Compares the first members of two result_metric or two result_histogram: their names. */
static gint by_metric(gconstpointer a, gconstpointer b)
{
    const char *left = *(const char *const *)a, *right = *(const char *const *)b;
    size_t x = rank_of(left), y = rank_of(right);
    return x != y ? (x > y) - (x < y) : strcmp(left, right);
}

/* Most results are in the order of the list already, and a sweep has millions of them. */
static void sort_by_metric(GArray *all)
{
    const guint size = g_array_get_element_size(all);
    guint sorted = 0;
    for (size_t rank = 0; rank < G_N_ELEMENTS(first_metrics) && sorted < all->len; rank++) {
        const char *const *name = (const void *)(all->data + (size_t)sorted * size);
        sorted += strcmp(*name, first_metrics[rank]) == 0;
    }
    if (sorted < all->len) {
        g_array_sort(all, by_metric);
    }
}

void result_sort_metrics(result *r)
{
    sort_by_metric(r->metrics);
    sort_by_metric(r->histograms);
}

/* Packed histograms are appended to `bytes`. */
static void fill_metrics(result *r, const metrics *m, GByteArray *bytes)
{
    for (const metric_kind *kind = metric_all(); kind->name; kind++) {
        metric_value value = metric_read(kind, m);
        if (value.numerator == 0 && value.denominator == 0) {
            continue;
        }
        result_metric metric = {kind->name, value.numerator, value.denominator};
        g_array_append_val(r->metrics, metric);
        if (value.times) {
            guint begin = bytes->len;
            g_byte_array_set_size(bytes, begin + (guint)histogram_pack_size(value.times));
            size_t size = histogram_pack(value.times, bytes->data + begin);
            g_byte_array_set_size(bytes, begin + (guint)size);
            result_histogram h = {kind->name, NULL, size};
            g_array_append_val(r->histograms, h);
        }
    }
    const guint8 *next = bytes->data; /* valid now: the array does not grow any more */
    for (guint i = 0; i < r->histograms->len; i++) {
        result_histogram *h = &g_array_index(r->histograms, result_histogram, i);
        h->packed = next;
        next += h->size;
    }
    result_sort_metrics(r);
}

void result_pack_run(GByteArray *out, const run_result *run)
{
    GByteArray *histograms = g_byte_array_sized_new(PACKED_USUAL);
    result r;
    result_init(&r);
    r.run = *run;
    fill_verdicts(&r, run);
    if (run->metrics) {
        fill_metrics(&r, run->metrics, histograms);
    }
    result_pack(out, &r);
    result_clear(&r);
    g_byte_array_free(histograms, TRUE);
}

/* --------------------------------------------------------------------------------------- bytes */

static void pack_field(GByteArray *out, const run_result *run, const run_field *field)
{
    switch (field->type) {
    case FIELD_DIGEST: {
        const digest_value *value = run_field_digest(run, field);
        frame_put_number(out, value->high);
        frame_put_number(out, value->low);
        break;
    }
    case FIELD_TEXT:
    case FIELD_JSON:
        frame_put_text(out, *run_field_text(run, field));
        break;
    default:
        frame_put_signed(out, run_field_integer(run, field));
    }
}

void result_pack(GByteArray *out, const result *r)
{
    frame_put_number(out, r->run.seed);
    for (const run_field *field = run_field_all(); field->name; field++) {
        pack_field(out, &r->run, field);
    }
    frame_put_number(out, r->verdicts->len);
    for (guint i = 0; i < r->verdicts->len; i++) {
        const result_verdict *v = &g_array_index(r->verdicts, result_verdict, i);
        frame_put_text(out, v->property);
        frame_put_number(out, v->verdict);
        frame_put_number(out, v->expected);
        frame_put_number(out, v->as_expected);
        frame_put_number(out, v->record);
        frame_put_signed(out, v->at);
        frame_put_text(out, v->reason);
    }
    frame_put_number(out, r->metrics->len);
    for (guint i = 0; i < r->metrics->len; i++) {
        const result_metric *m = &g_array_index(r->metrics, result_metric, i);
        frame_put_text(out, m->name);
        frame_put_signed(out, m->numerator);
        frame_put_signed(out, m->denominator);
    }
    frame_put_number(out, r->histograms->len);
    for (guint i = 0; i < r->histograms->len; i++) {
        const result_histogram *h = &g_array_index(r->histograms, result_histogram, i);
        frame_put_text(out, h->name);
        frame_put_bytes(out, h->packed, h->size);
    }
}

static void unpack_field(frame *f, run_result *run, const run_field *field)
{
    switch (field->type) {
    case FIELD_DIGEST: {
        digest_value *value = run_field_digest(run, field);
        value->high = frame_take_number(f);
        value->low = frame_take_number(f);
        break;
    }
    case FIELD_TEXT:
    case FIELD_JSON:
        *run_field_text(run, field) = frame_take_text(f);
        break;
    default:
        run_field_set_integer(run, field, frame_take_signed(f));
    }
}

bool result_unpack(frame *f, result *r)
{
    result_reset(r);
    r->run.seed = frame_take_number(f);
    for (const run_field *field = run_field_all(); field->name; field++) {
        unpack_field(f, &r->run, field);
    }
    for (uint64_t count = frame_take_number(f); count > 0 && !f->bad; count--) {
        result_verdict v = {.property = frame_take_text(f)};
        v.verdict = (verdict)frame_take_number(f);
        v.expected = (expected_verdict)frame_take_number(f);
        v.as_expected = frame_take_number(f) != 0;
        v.record = frame_take_number(f);
        v.at = frame_take_signed(f);
        v.reason = frame_take_text(f);
        f->bad |= v.property == NULL;
        g_array_append_val(r->verdicts, v);
    }
    for (uint64_t count = frame_take_number(f); count > 0 && !f->bad; count--) {
        result_metric m = {.name = frame_take_text(f)};
        m.numerator = frame_take_signed(f);
        m.denominator = frame_take_signed(f);
        f->bad |= m.name == NULL;
        g_array_append_val(r->metrics, m);
    }
    for (uint64_t count = frame_take_number(f); count > 0 && !f->bad; count--) {
        result_histogram h = {.name = frame_take_text(f)};
        h.packed = frame_take_bytes(f, &h.size);
        f->bad |= h.name == NULL;
        g_array_append_val(r->histograms, h);
    }
    return !f->bad && f->at == f->end;
}

digest_value result_hash(digest_value key, const void *packed, size_t size)
{
    digest_value hash = digest_of(packed, size);
    return (digest_value){hash.high ^ key.high, hash.low ^ key.low};
}
