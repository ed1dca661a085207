#include "recorded_run.h"

#include "export/native_columns.h"

#include <criterion/criterion.h>
#include <glib/gstdio.h>
#include <malloc.h>
#include <string.h>

static void expect_same(const recording *live, const recording *read)
{
    cr_expect_eq(live->records, read->records);
    cr_expect(g_string_equal(live->text, read->text), "the records are not the same");
    cr_expect(g_string_equal(live->states, read->states), "the states are not the same");
    cr_expect_str_eq(live->digest, read->digest);
}

static void expect_round_trip(int flags)
{
    recording live = record_run(flags), read;
    char *fault;
    cr_assert(replay_file(live.file, &read, &fault), "%s", fault);
    cr_expect_null(fault);
    if (flags & RECORD_NO_STATE) {
        cr_expect_eq(read.states->len, 0);
        g_string_assign(read.states, live.states->str);
    }
    expect_same(&live, &read);
    recording_clear(&live);
    recording_clear(&read);
}

Test (native, records_states_and_digest_are_read_unchanged) {
    expect_round_trip(0);
}

Test (native, runs_with_clocks_are_read_unchanged) {
    expect_round_trip(RECORD_WITH_CLOCKS);
}

Test (native, records_without_states_are_read_unchanged) {
    expect_round_trip(RECORD_NO_STATE);
}

Test (native, the_same_run_gives_the_same_bytes) {
    recording a = record_run(0), b = record_run(0);
    char *x, *y;
    gsize m, n;
    cr_assert(g_file_get_contents(a.file, &x, &m, NULL));
    cr_assert(g_file_get_contents(b.file, &y, &n, NULL));
    cr_expect(m == n && memcmp(x, y, m) == 0);
    g_free(x);
    g_free(y);
    recording_clear(&a);
    recording_clear(&b);
}

Test (native, contains_the_files_that_the_run_has_read) {
    recording live = record_run(RECORD_SHORT_RUN);
    native_trace *t = native_open(live.file, NULL);
    cr_assert_not_null(t);
    const export_about *about = native_about(t);
    cr_assert_eq(about->file_count, 3);
    cr_expect_str_eq(about->files[0].name, "chat.lua");
    cr_expect_str_eq(about->files[0].bytes, "return 1\n");
    cr_expect_str_eq(about->files[1].name, "data/delays.csv");
    cr_expect(about->files[1].size == 3 && memcmp(about->files[1].bytes, "1,\0", 3) == 0);
    cr_expect(about->files[2].size == 1u << 28 && about->files[2].bytes == NULL);
    native_close(t);
    recording_clear(&live);
}

Test (native, contains_the_scenario_and_the_end_of_the_run) {
    recording live = record_run(RECORD_SHORT_RUN);
    GError *error = NULL;
    native_trace *t = native_open(live.file, &error);
    cr_assert_not_null(t, "%s", error ? error->message : "");
    const export_about *about = native_about(t);
    cr_expect_str_eq(about->scenario, "chat.lua");
    cr_expect_str_eq(about->question, "Who greets whom?");
    cr_expect_str_eq(about->settings, "nodes=4");
    cr_expect_eq(about->seed, 7);
    cr_expect_eq(about->expectation_count, 1);
    cr_expect_str_eq(about->expectations[0].property, "mutual_exclusion");
    cr_expect_eq(about->expectations[0].verdict, EXPECT_VIOLATED);
    const export_end *end = native_end(t);
    cr_expect_eq(end->records, live.records);
    cr_expect_str_eq(end->digest, live.digest);
    cr_expect(end->settled && end->explanation == NULL && end->status == RUN_DONE);
    cr_expect_eq(end->verdict_count, 1);
    cr_expect_eq(end->verdicts[0].verdict, VERDICT_VIOLATED);
    cr_expect_str_eq(end->verdicts[0].reason, "two hold it");
    cr_expect_eq(end->verdicts[0].at, 1234);
    native_close(t);
    recording_clear(&live);
}

/* ------------------------------------------------------------------------------------- damage */

typedef struct bytes {
    char *data;
    gsize size;
    char *file; /* for changed copies */
} bytes;

static bytes load(const recording *r)
{
    bytes b;
    cr_assert(g_file_get_contents(r->file, &b.data, &b.size, NULL));
    b.file = g_strconcat(r->file, ".copy", NULL);
    return b;
}

static void bytes_clear(bytes *b)
{
    g_unlink(b->file);
    g_free(b->file);
    g_free(b->data);
}

static void store(const bytes *b, gsize size)
{
    FILE *out = fopen(b->file, "w"); /* g_file_set_contents would wait for the disk */
    cr_assert_not_null(out);
    cr_assert_eq(fwrite(b->data, 1, size, out), size);
    fclose(out);
}

/* The offsets of all frames, and of the end of the file. */
static GArray *borders_of(const bytes *b)
{
    GArray *borders = g_array_new(FALSE, FALSE, sizeof(gsize));
    gsize at = MAGIC_SIZE;
    while (at < b->size) {
        frame_header h;
        memcpy(&h, b->data + at, sizeof h);
        g_array_append_val(borders, at);
        at += FRAME_HEADER + h.packed + FRAME_CHECKSUM;
    }
    g_array_append_val(borders, b->size);
    return borders;
}

/* Of a trace that is cut off at `size`, the first `frames` frames of records can be read. */
static void expect_cut(const recording *live, const bytes *b, gsize size, guint frames)
{
    recording read;
    char *fault;
    store(b, size);
    cr_assert(replay_file(b->file, &read, &fault), "cut off at %zu: %s", size, fault);
    cr_assert_not_null(fault, "cut off at %zu: nothing is said", size);
    cr_expect(strstr(fault, "cut off") || strstr(fault, "is damaged"), "%s", fault);
    cr_expect_leq(read.records, (uint64_t)frames * FRAME_RECORDS);
    cr_expect_geq(read.records + FRAME_RECORDS, (uint64_t)frames * FRAME_RECORDS);
    cr_expect(g_str_has_prefix(live->text->str, read.text->str), "cut off at %zu", size);
    cr_expect(g_str_has_prefix(live->states->str, read.states->str), "cut off at %zu", size);
    g_free(fault);
    recording_clear(&read);
}

Test (native, a_truncated_trace_is_read_up_to_its_last_complete_frame) {
    recording live = record_run(RECORD_FEW_FRAMES);
    bytes b = load(&live);
    GArray *borders = borders_of(&b);
    cr_assert_geq(borders->len, 6, "too short to show anything");
    guint frames = 0; /* of records, before the cut */
    for (guint i = 1; i + 1 < borders->len; i++) {
        gsize at = g_array_index(borders, gsize, i), next = g_array_index(borders, gsize, i + 1);
        frame_header h;
        const gsize within[] =
            {at, at + 1, at + FRAME_HEADER - 1, at + FRAME_HEADER, (at + next) / 2, next - 1};
        for (size_t k = 0; k < G_N_ELEMENTS(within); k++) {
            expect_cut(&live, &b, within[k], frames);
        }
        memcpy(&h, b.data + at, sizeof h);
        frames += h.kind == FRAME_OF_RECORDS;
    }
    cr_expect_geq(frames, 3, "only %u frames of records", frames);
    g_array_free(borders, TRUE);
    bytes_clear(&b);
    recording_clear(&live);
}

Test (native, a_file_without_a_header_is_refused) {
    recording live = record_run(RECORD_SHORT_RUN), read;
    bytes b = load(&live);
    GArray *borders = borders_of(&b);
    char *fault;
    for (gsize size = 0; size < g_array_index(borders, gsize, 1); size += 7) {
        store(&b, size);
        cr_assert_not(replay_file(b.file, &read, &fault), "cut off at %zu", size);
        cr_expect(strstr(fault, "writes a trace") || strstr(fault, "frame 1,"), "%s", fault);
        g_free(fault);
    }
    g_array_free(borders, TRUE);
    bytes_clear(&b);
    recording_clear(&live);
}

Test (native, bytes_after_the_end_are_reported) {
    recording live = record_run(RECORD_SHORT_RUN), read;
    bytes b = load(&live);
    char *fault;
    store(&b, b.size);
    FILE *out = fopen(b.file, "a");
    fputs("more", out);
    fclose(out);
    cr_assert(replay_file(b.file, &read, &fault));
    cr_expect_str_eq(fault, "there are 4 bytes after its end");
    g_free(fault);
    recording_clear(&read);
    bytes_clear(&b);
    recording_clear(&live);
}

/* Stores the bytes of `a` before `end`, followed by those of `b` from `begin` on. */
static void expect_broken_chain(const bytes *a, gsize end, const bytes *b, gsize begin)
{
    recording read;
    char *fault;
    store(a, end);
    FILE *out = fopen(a->file, "a");
    fwrite(b->data + begin, 1, b->size - begin, out);
    fclose(out);
    cr_assert(replay_file(a->file, &read, &fault));
    cr_assert_not_null(fault, "the chain is broken at %zu: nothing is said", end);
    cr_expect(strstr(fault, "is from another trace, or a frame before it is missing"), "%s", fault);
    g_free(fault);
    recording_clear(&read);
}

Test (native, a_missing_frame_of_locks_is_found) {
    recording live = record_run(RECORD_SHORT_RUN);
    bytes b = load(&live);
    GArray *borders = borders_of(&b);
    const gsize *last = &g_array_index(borders, gsize, borders->len - 2);
    frame_header locks;
    memcpy(&locks, b.data + last[-1], sizeof locks);
    cr_assert_eq(locks.kind, FRAME_LOCKS);
    expect_broken_chain(&b, last[-1], &b, last[0]);
    g_array_free(borders, TRUE);
    bytes_clear(&b);
    recording_clear(&live);
}

Test (native, frames_of_another_trace_are_found) {
    recording live[] = {record_run(RECORD_FEW_FRAMES),
                        record_run(RECORD_FEW_FRAMES | RECORD_WITH_CLOCKS)};
    bytes b[] = {load(&live[0]), load(&live[1])};
    GArray *borders[] = {borders_of(&b[0]), borders_of(&b[1])};
    for (guint i = 1; i <= 2; i++) {
        expect_broken_chain(&b[0], g_array_index(borders[0], gsize, i), &b[1],
                            g_array_index(borders[1], gsize, i));
    }
    for (int i = 0; i < 2; i++) {
        g_array_free(borders[i], TRUE);
        bytes_clear(&b[i]);
        recording_clear(&live[i]);
    }
}

/* The number of the frame with the byte `at`, from 1. */
static guint frame_of(const GArray *borders, gsize at)
{
    guint i = 0;
    while (i < borders->len && g_array_index(borders, gsize, i) <= at) {
        i++;
    }
    return i;
}

/* Every changed bit is found, and the error names its frame. */
static void expect_flip(const bytes *b, const GArray *borders, gsize at, unsigned bit)
{
    recording read;
    char *fault;
    b->data[at] = (char)(b->data[at] ^ 1 << bit);
    store(b, b->size);
    bool opened = replay_file(b->file, &read, &fault);
    cr_expect_not_null(fault, "bit %u of byte %zu", bit, at);
    if (at >= MAGIC_SIZE && fault) {
        char *name = g_strdup_printf("frame %u, ", frame_of(borders, at));
        cr_expect_not_null(strstr(fault, name), "bit %u of byte %zu: %s, expected %s", bit, at,
                           fault, name);
        cr_expect(frame_of(borders, at) == 1 || strstr(fault, "record"), "%s", fault);
        g_free(name);
    }
    if (opened) {
        recording_clear(&read);
    }
    g_free(fault);
    b->data[at] = (char)(b->data[at] ^ 1 << bit);
}

Test (native, a_changed_bit_is_found_and_its_frame_named) {
    enum { FLIPS = 500 };
    recording live = record_run(RECORD_SHORT_RUN);
    bytes b = load(&live);
    GArray *borders = borders_of(&b);
    GRand *random = g_rand_new_with_seed(1);
    for (int i = 0; i < FLIPS; i++) {
        gsize at = (gsize)g_rand_int_range(random, 0, (gint32)b.size);
        expect_flip(&b, borders, at, (unsigned)g_rand_int_range(random, 0, 8));
    }
    for (gsize at = 0; at < MAGIC_SIZE + FRAME_HEADER; at++) { /* magic, first header */
        expect_flip(&b, borders, at, (unsigned)(at % 8));
    }
    g_rand_free(random);
    g_array_free(borders, TRUE);
    bytes_clear(&b);
    recording_clear(&live);
}

static size_t allocated(void) /* bytes; always 0 with the address sanitizer */
{
    struct mallinfo2 now = mallinfo2();
    return now.uordblks + now.hblkhd;
}

Test (native, columns_need_bounded_memory) {
    enum { RECORDS = 1000000 };
    columns *c = columns_new(false);
    blob frame = {0};
    size_t before = 0;
    for (uint64_t i = 1; i <= RECORDS; i++) {
        columns_add_changes(c, &(changed_words){.count = 1, .all = &(changed_word){0, 1, 2}});
        if (columns_add_record(c,
                               &(record){.kind = RECORD_RECEIVE, .at = (int64_t)i, .number = i})) {
            cr_assert_eq(columns_frame(c, &frame).count, FRAME_RECORDS);
        }
        before = i == RECORDS / 10 ? allocated() : before;
    }
    cr_expect_leq(allocated(), before);
    columns_free(c);
    blob_clear(&frame);
}
