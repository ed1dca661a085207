/*
 * Writes native traces. The run sorts its records, with the changes of fields between them, into
 * columns, 4,096 records at a time. A thread compresses these frames in order and writes them.
 * There is memory for only a few frames: if the thread is slower than the run, the run waits. The
 * timing of the thread does not influence the file.
 */
#include "export/native_columns.h"
#include "export/native_head.h"
#include "export/native_locks.h"

#include "base/hints.h"
#include "base/thread.h"

#include <stdlib.h>
#include <zstd.h>

enum { FRAMES = 3 };

/* With level 1 and shorter matches, a trace is a sixth smaller, but takes half as long again to
 * compress. The columns of numbers either repeat a long pattern, which a quick search finds, or are
 * random: a thorough search in them would take a quarter of the time and gain little. */
enum { USUAL_LEVEL = -1, NUMBERS_LEVEL = -30, SHORTEST_MATCH = 7 /* bytes */ };

typedef struct raw_frame {
    frame_kind kind;
    frame_contents contents;
    blob bytes;
    uint64_t handed;  /* `handed` of the writer with this frame */
    uint64_t written; /* bytes of the file after the thread has written this frame */
} raw_frame;

typedef struct native_writer {
    word_watch *states; /* NULL: the trace has no states */
    intervals *intervals;
    columns *columns;
    GArray *locks;   /* interval: those that no frame contains yet */
    uint64_t next;   /* first record of the next frame */
    uint64_t limit;  /* see export_about */
    uint64_t handed; /* bytes of all frames so far, before their compression */
    raw_frame *filling;
    raw_frame frames[FRAMES];
    GAsyncQueue *full, *empty;
    GThread *thread; /* NULL: none could be started, so the run does its work */

    /* Only the thread uses these. */
    FILE *file;
    blob packed;
    ZSTD_CCtx *compressor;
    uint64_t written;  /* bytes of the file */
    uint64_t checksum; /* of the last frame */
} native_writer;

/* ------------------------------------------------------------------------------------- thread */

/* Appends a zstd frame to x->packed. */
static void compress(native_writer *x, const unsigned char *bytes, size_t size, int level)
{
    size_t max = ZSTD_compressBound(size);
    blob_reserve(&x->packed, max);
    ZSTD_CCtx_setParameter(x->compressor, ZSTD_c_compressionLevel, level);
    size_t used = ZSTD_compress2(x->compressor, x->packed.bytes + x->packed.size, max, bytes, size);
    if (ZSTD_isError(used)) { /* `packed` has enough room, so zstd had no memory */
        abort(); /* without a text: the handler of the signal names the limit of memory */
    }
    x->packed.size += used;
}

static void write_frame(native_writer *x, const raw_frame *frame)
{
    const size_t numbers = frame->contents.numbers;
    frame_header header = {.magic = FRAME_MAGIC,
                           .kind = frame->kind,
                           .first = frame->contents.first,
                           .count = frame->contents.count};
    x->packed.size = 0;
    put_bytes(&x->packed, &header, sizeof header);
    if (numbers > 0) {
        compress(x, frame->bytes.bytes, numbers, NUMBERS_LEVEL);
    }
    compress(x, frame->bytes.bytes + numbers, frame->bytes.size - numbers, USUAL_LEVEL);
    header.raw = (uint32_t)frame->bytes.size;
    header.packed = (uint32_t)(x->packed.size - FRAME_HEADER);
    memcpy(x->packed.bytes, &header, sizeof header);
    x->checksum = frame_seal(x->packed.bytes, x->checksum);
    put_bytes(&x->packed, &x->checksum, FRAME_CHECKSUM);
    fwrite(x->packed.bytes, 1, x->packed.size, x->file);
    x->written += x->packed.size;
}

static void take(native_writer *x, raw_frame *frame)
{
    write_frame(x, frame);
    frame->bytes.size = 0;
    frame->written = x->written;
    g_async_queue_push(x->empty, frame);
}

static void *work(void *self)
{
    native_writer *x = self;
    thread_begin();
    for (bool is_last = false; !is_last;) {
        raw_frame *frame = g_async_queue_pop(x->full);
        is_last = frame->kind == FRAME_END;
        take(x, frame);
    }
    return NULL;
}

/* ------------------------------------------------------------------------------------- frames */

/* Waits until the thread has written all frames. */
static void catch_up(native_writer *x)
{
    raw_frame *all[FRAMES] = {x->filling};
    for (int i = 1; i < FRAMES; i++) {
        all[i] = g_async_queue_pop(x->empty);
    }
    const raw_frame last = *all[FRAMES - 1];
    for (int i = 0; i < FRAMES; i++) {
        all[i]->handed = last.handed;
        all[i]->written = last.written;
        if (i > 0) {
            g_async_queue_push(x->empty, all[i]);
        }
    }
}

/* Gives the thread the frame that was filled, and takes an empty one. */
static void hand_over(native_writer *x, frame_kind kind, frame_contents contents)
{
    x->filling->kind = kind;
    x->filling->contents = contents;
    x->filling->handed = x->handed += x->filling->bytes.size;
    if (x->thread) {
        g_async_queue_push(x->full, x->filling);
    } else {
        take(x, x->filling);
    }
    x->filling = g_async_queue_pop(x->empty);
    const uint64_t unwritten = x->handed - x->filling->handed;
    if (x->limit > 0 && x->filling->written + unwritten >= x->limit) { /* size() must be exact */
        catch_up(x);
    }
}

/* Writes the first `count` intervals. */
static void write_locks(native_writer *x, guint count)
{
    native_write_locks(&x->filling->bytes, (const interval *)(const void *)x->locks->data, count);
    hand_over(x, FRAME_LOCKS, (frame_contents){.first = x->next});
    g_array_remove_range(x->locks, 0, count);
}

static NOINLINE void write_records(native_writer *x)
{
    frame_contents contents = columns_frame(x->columns, &x->filling->bytes);
    hand_over(x, FRAME_OF_RECORDS, contents);
    x->next = contents.first + contents.count;
    while (x->locks->len >= FRAME_INTERVALS) {
        write_locks(x, FRAME_INTERVALS);
    }
}

/* ---------------------------------------------------------------------------------------- run */

static void on_interval(void *self, const interval *ended)
{
    native_writer *x = self;
    if (ended->kind == INTERVAL_WAITING || ended->kind == INTERVAL_HOLDING) {
        g_array_append_vals(x->locks, ended, 1);
    }
}

static void *begin(FILE *file, const world *w, const export_about *about)
{
    native_writer *x = g_new0(native_writer, 1);
    if (!about->without_state) {
        x->states = word_watch_new(w);
    }
    x->intervals = intervals_new(w, on_interval, x);
    x->columns = columns_new(world_keeps_clocks(w));
    x->locks = g_array_new(FALSE, FALSE, sizeof(interval));
    x->next = 1;
    x->limit = about->limit;
    x->file = file;
    x->compressor = ZSTD_createCCtx();
    if (x->compressor == NULL) {
        abort(); /* as in compress() */
    }
    ZSTD_CCtx_setParameter(x->compressor, ZSTD_c_minMatch, SHORTEST_MATCH);
    x->full = g_async_queue_new();
    x->empty = g_async_queue_new();
    for (int i = 1; i < FRAMES; i++) {
        g_async_queue_push(x->empty, &x->frames[i]);
    }
    x->filling = &x->frames[0];
    fwrite(NATIVE_MAGIC, 1, MAGIC_SIZE, file);
    x->thread = g_thread_try_new("trace", work, x, NULL);
    native_write_head(&x->filling->bytes, w, about);
    hand_over(x, FRAME_HEAD, (frame_contents){0});
    return x;
}

/* The trace always contains the whole run, because any part of it can matter later. */
static void on_record(void *self, const world *w, const record *r, bool selected)
{
    (void)selected;
    native_writer *x = self;
    if (r->kind != RECORD_SEND) {
        if (x->states && follows_handler(r->kind)) {
            columns_add_changes(x->columns, word_watch_next(x->states, w, r));
        }
        if (!(RECORDS(r->kind) & MESSAGE_RECORDS)) {
            intervals_record(x->intervals, r);
        }
    }
    if (columns_add_record(x->columns, r)) {
        write_records(x);
    }
}

static void end(void *self, const world *w, const export_end *how)
{
    native_writer *x = self;
    if (x->states) {
        columns_add_changes(x->columns, word_watch_next(x->states, w, NULL));
    }
    intervals_end(x->intervals, how->ended_at);
    write_records(x);
    if (x->locks->len > 0) {
        write_locks(x, x->locks->len);
    }
    native_write_end(&x->filling->bytes, how);
    hand_over(x, FRAME_END, (frame_contents){.first = how->records + 1});
    if (x->thread) {
        g_thread_join(x->thread);
    }

    word_watch_free(x->states);
    intervals_free(x->intervals);
    columns_free(x->columns);
    for (int i = 0; i < FRAMES; i++) {
        blob_clear(&x->frames[i].bytes);
    }
    g_array_free(x->locks, TRUE);
    blob_clear(&x->packed);
    ZSTD_freeCCtx(x->compressor);
    g_async_queue_unref(x->full);
    g_async_queue_unref(x->empty);
    g_free(x);
}

/* The size of the file when the frame that is filled next was free: it does not depend on the
 * timing of the thread. */
static uint64_t size(const void *self)
{
    return ((const native_writer *)self)->filling->written;
}

const exporter export_dtrace = {
    .name = "dtrace",
    .extension = ".dtrace",
    .title = "the native trace: the whole run, for dasim export, show and check-trace",
    .is_whole = true,
    .has_files = true,
    .is_binary = true,
    .begin = begin,
    .on_record = on_record,
    .end = end,
    .size = size,
};
