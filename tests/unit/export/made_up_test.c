/* Forged traces: frames and checksums are valid, but their contents are not. Nothing may crash, and
 * invalid records must be refused. */
#define _GNU_SOURCE /* memmem */
#include "../random_cases.h"
#include "recorded_run.h"

#include "export/native_columns.h"
#include "observe/metrics.h"
#include "run/verdicts.h"

#include <criterion/criterion.h>
#include <glib/gstdio.h>
#include <string.h>
#include <zstd.h>

typedef struct forged_frame {
    frame_header header;
    blob raw;
} forged_frame;

static GArray *take_apart(const char *file)
{
    char *bytes;
    gsize size;
    GArray *frames = g_array_new(FALSE, FALSE, sizeof(forged_frame));
    cr_assert(g_file_get_contents(file, &bytes, &size, NULL));
    for (gsize at = MAGIC_SIZE; at < size;) {
        forged_frame f = {0};
        memcpy(&f.header, bytes + at, sizeof f.header);
        blob_reserve(&f.raw, f.header.raw + 64u);
        f.raw.size =
            ZSTD_decompress(f.raw.bytes, f.header.raw, bytes + at + FRAME_HEADER, f.header.packed);
        cr_assert_eq(f.raw.size, f.header.raw);
        g_array_append_val(frames, f);
        at += FRAME_HEADER + f.header.packed + FRAME_CHECKSUM;
    }
    g_free(bytes);
    return frames;
}

static void put_together(const GArray *frames, const char *file)
{
    FILE *out = fopen(file, "w");
    blob packed = {0};
    uint64_t sum = 0;
    fwrite(NATIVE_MAGIC, 1, MAGIC_SIZE, out);
    for (guint i = 0; i < frames->len; i++) {
        forged_frame *f = &g_array_index(frames, forged_frame, i);
        size_t max = ZSTD_compressBound(f->raw.size);
        packed.size = 0;
        blob_reserve(&packed, FRAME_HEADER + max);
        f->header.raw = (uint32_t)f->raw.size;
        f->header.packed =
            (uint32_t)ZSTD_compress(packed.bytes + FRAME_HEADER, max, f->raw.bytes, f->raw.size, 1);
        memcpy(packed.bytes, &f->header, sizeof f->header);
        sum = frame_seal(packed.bytes, sum);
        fwrite(packed.bytes, 1, FRAME_HEADER + f->header.packed, out);
        fwrite(&sum, 1, sizeof sum, out);
    }
    blob_clear(&packed);
    fclose(out);
}

static void frames_clear(GArray *frames)
{
    for (guint i = 0; i < frames->len; i++) {
        blob_clear(&g_array_index(frames, forged_frame, i).raw);
    }
    g_array_free(frames, TRUE);
}

/* ----------------------------------------------------------------------------------- observers */

typedef struct audience {
    void *self[32];
    FILE *out;
} audience;

static void show_all(void *self, const world *w, const record *r)
{
    const audience *a = self;
    for (size_t i = 0; export_all()[i]; i++) {
        export_all()[i]->on_record(a->self[i], w, r, true);
    }
}

/* Exporters, metrics and properties read the trace; their results do not matter. */
static bool read_with_all(const char *file)
{
    native_trace *t = native_open(file, NULL);
    world *w = t ? native_world(t, NULL) : NULL;
    if (w == NULL) {
        native_close(t);
        return false;
    }
    audience a = {.out = fopen("/dev/null", "w")};
    metrics *m = metrics_new(w, 0, -1);
    checker *j = checker_new(w, property_all(), NULL, 0);
    GArray *verdicts = verdicts_new();
    observer counting = metrics_observer(m);
    for (size_t i = 0; export_all()[i]; i++) {
        a.self[i] = export_all()[i]->begin(a.out, w, native_about(t));
    }
    world_observe(w, &counting);
    checker_observe(j, w);
    world_observe(w, &(observer){&a, show_all});
    bool good = native_replay(t, NULL);
    cr_expect(good || (export_cut(native_end(t)) && native_end(t)->verdict_count == 0),
              "a trace with an invalid record keeps the end of the whole run");
    checker_finish(j, w, (run_end){true}, verdicts);
    for (size_t i = 0; export_all()[i]; i++) {
        export_all()[i]->end(a.self[i], w, native_end(t));
    }
    good = good && native_fault(t) == NULL;
    verdicts_free(verdicts);
    checker_free(j);
    metrics_free(m);
    fclose(a.out);
    native_close(t);
    return good;
}

/* ------------------------------------------------------------------------------------ forgeries */

static void change_bytes(forged_frame *f, GRand *random)
{
    for (int left = g_rand_int_range(random, 1, 4); left > 0 && f->raw.size > 0; left--) {
        gsize at = (gsize)g_rand_int_range(random, 0, (gint32)f->raw.size);
        f->raw.bytes[at] = (unsigned char)g_rand_int_range(random, 0, 256);
    }
}

static void take_bytes_out(forged_frame *f, GRand *random)
{
    gsize at = (gsize)g_rand_int_range(random, 0, (gint32)f->raw.size + 1);
    gsize count = (gsize)g_rand_int_range(random, 1, 9);
    count = MIN(count, f->raw.size - at);
    memmove(f->raw.bytes + at, f->raw.bytes + at + count, f->raw.size - at - count);
    f->raw.size -= count;
}

static void put_bytes_in(forged_frame *f, GRand *random)
{
    gsize at = (gsize)g_rand_int_range(random, 0, (gint32)f->raw.size + 1);
    memmove(f->raw.bytes + at + 1, f->raw.bytes + at, f->raw.size - at);
    f->raw.bytes[at] = (unsigned char)g_rand_int_range(random, 0, 256);
    f->raw.size++;
}

static void change_header(forged_frame *f, GRand *random)
{
    f->header.count = (uint32_t)g_rand_int_range(random, 0, 5000);
    f->header.first += (uint64_t)g_rand_int_range(random, 0, 2);
    f->header.kind = (uint32_t)g_rand_int_range(random, 0, 5);
}

static void forge(GArray *frames, GRand *random)
{
    static void (*const ways[])(forged_frame *f, GRand *random) = {change_bytes, change_bytes,
                                                                   change_bytes, take_bytes_out,
                                                                   put_bytes_in, change_header};
    guint which = (guint)g_rand_int_range(random, 0, (gint32)frames->len);
    ways[g_rand_int_range(random, 0, G_N_ELEMENTS(ways))](&g_array_index(frames, forged_frame,
                                                                         which),
                                                          random);
}

Test (made_up, an_unpacked_and_packed_trace_is_unchanged) {
    recording live = record_run(RECORD_SHORT_RUN), read;
    char *wrong;
    GArray *frames = take_apart(live.file);
    cr_expect(read_with_all(live.file));
    put_together(frames, live.file);
    cr_assert(replay_file(live.file, &read, &wrong), "%s", wrong);
    cr_expect_null(wrong);
    cr_expect(g_string_equal(live.text, read.text));
    recording_clear(&read);
    frames_clear(frames);
    recording_clear(&live);
}

Test (made_up, forged_traces_are_refused_or_replayed_without_a_crash) {
    enum { FORGERIES = 400 };
    const char *more = g_getenv("DASIM_FORGERIES");
    int count = more ? atoi(more) : (int)random_cases(FORGERIES), refused = 0;
    recording live = record_run(RECORD_SHORT_RUN | RECORD_WITH_CLOCKS);
    GRand *random = g_rand_new_with_seed(more ? (guint32)atoi(more) : 3);
    for (int i = 0; i < count; i++) {
        GArray *frames = take_apart(live.file);
        char *file = g_strconcat(live.file, ".forged", NULL);
        forge(frames, random);
        put_together(frames, file);
        refused += !read_with_all(file);
        g_unlink(file);
        g_free(file);
        frames_clear(frames);
    }
    cr_expect_gt(refused, count / 2, "only %d of %d were refused", refused, count);
    g_rand_free(random);
    recording_clear(&live);
}

/* Whoever prints the digest prints it as it is. */
Test (made_up, a_digest_that_is_not_one_is_refused) {
    recording live = record_run(RECORD_SHORT_RUN);
    GArray *frames = take_apart(live.file);
    blob *end = &g_array_index(frames, forged_frame, frames->len - 1).raw;
    unsigned char *digits = memmem(end->bytes, end->size, live.digest, strlen(live.digest));
    cr_assert_not_null(digits);
    digits[0] = '\x1b';
    put_together(frames, live.file);
    cr_expect_not(read_with_all(live.file));
    frames_clear(frames);
    recording_clear(&live);
}

/* Returns true if a trace is accepted whose records are all like this one. */
static bool is_accepted(record forged)
{
    recording live = record_run(RECORD_SHORT_RUN | RECORD_NO_STATE);
    GArray *frames = take_apart(live.file);
    forged_frame *f = &g_array_index(frames, forged_frame, 1);
    columns *c = columns_new(false);
    for (forged.number = 1; forged.number <= f->header.count; forged.number++) {
        columns_add_record(c, &forged);
    }
    f->raw.size = 0;
    columns_frame(c, &f->raw);
    columns_free(c);
    put_together(frames, live.file);
    bool accepted = read_with_all(live.file);
    frames_clear(frames);
    recording_clear(&live);
    return accepted;
}

static bool accepts_client(uint32_t step, client_body body)
{
    return is_accepted((record){.kind = RECORD_CLIENT,
                                .type = step,
                                .peer = NOBODY,
                                .size = sizeof body,
                                .body = &body});
}

static bool accepts_process(uint32_t step, process_body body)
{
    return is_accepted((record){.kind = RECORD_PROCESS,
                                .type = step,
                                .peer = NOBODY,
                                .size = sizeof body,
                                .body = &body});
}

Test (made_up, a_client_with_an_impossible_field_is_refused) {
    cr_expect(accepts_client(CLIENT_WAITS, (client_body){2, 1}));
    cr_expect(accepts_client(CLIENT_JOINS, (client_body){2, 1000}));
    cr_expect_not(accepts_client(CLIENT_WAITS, (client_body){2, 1000}));
    cr_expect_not(accepts_client(CLIENT_WAITS, (client_body){-2, 1}));
    cr_expect(accepts_client(CLIENT_WAITS_FOR_CHILD, (client_body){2, NOBODY}));
    cr_expect_not(accepts_client(CLIENT_JOINS, (client_body){2, NOBODY}));
    cr_expect(accepts_client(CLIENT_FORKED, (client_body){2, 1000}));
    cr_expect_not(accepts_client(CLIENT_FORKED, (client_body){2, NOBODY}));
    cr_expect_not(accepts_client(CLIENT_FORKED + 1, (client_body){2, 1}));
}

Test (made_up, a_process_with_an_impossible_field_is_refused) {
    cr_expect(accepts_process(PROCESS_WAITS, (process_body){.parent = NOBODY, .holder = NOBODY}));
    cr_expect_not(accepts_process(PROCESS_BEFORE_CALL + 1, (process_body){0}));
    cr_expect_not(accepts_process(PROCESS_WAITS, (process_body){.since = 1}));
    cr_expect_not(accepts_process(PROCESS_WAITS, (process_body){.process = NOBODY}));
    cr_expect_not(accepts_process(PROCESS_WAITS, (process_body){.awaits = AWAITS_ROOM + 1}));
}

/* Not every component has messages. */
static bool accepts_loss(route_hop hop)
{
    bool accepted = false;
    for (uint8_t component = 0; component < STACK_MAX && !accepted; component++) {
        accepted = is_accepted(
            (record){.kind = RECORD_LOST, .component = component, .peer = 2, .hop = hop});
    }
    return accepted;
}

Test (made_up, a_loss_on_a_link_to_an_unknown_node_is_refused) {
    cr_expect(accepts_loss((route_hop){0, 1}));
    cr_expect_not(accepts_loss((route_hop){0, 60000}));
}
