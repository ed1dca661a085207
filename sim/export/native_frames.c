/*
 * There are no gaps between frames, nor between the numbers of their records, and each frame names
 * the checksum of the frame before it. The first frame that breaks these rules, or has a wrong
 * checksum itself, ends the valid part of the trace.
 */
#include "export/native_frames.h"

#include "export/native.h"

#include <errno.h>
#include <stdlib.h>
#include <inttypes.h>
#include <zstd.h>

G_DEFINE_QUARK(dasim - native - error - quark, native_error)

static uint64_t next_record(const frames *f)
{
    return f->records + 1;
}

/* "frame 3, records 8193 to 12288, is damaged". */
static void blame(frames *f, uint64_t first, uint32_t count, const char *how)
{
    g_free(f->fault);
    if (f->all->len == 0) {
        f->fault = g_strdup_printf("frame 1, which describes the run, %s", how);
    } else if (count > 0) {
        f->fault = g_strdup_printf("frame %u, records %" PRIu64 " to %" PRIu64 ", %s",
                                   f->all->len + 1, first, first + count - 1, how);
    } else {
        f->fault = g_strdup_printf("frame %u, from record %" PRIu64 " on, %s", f->all->len + 1,
                                   first, how);
    }
}

static bool is_sound(const frames *f, const frame_header *h)
{
    bool is_records = h->kind == FRAME_OF_RECORDS;
    return h->magic == FRAME_MAGIC && h->raw <= FRAME_RAW_MAX &&
           (f->all->len == 0 ? h->kind == FRAME_HEAD
                             : h->kind > FRAME_HEAD && h->kind <= FRAME_LOCKS) &&
           (is_records ? h->count <= FRAME_RECORDS : h->count == 0) &&
           h->first == (f->all->len == 0 ? 0 : next_record(f));
}

/* Adds the frame at `at`. Returns its size; 0 if it is invalid. */
static size_t take_frame(frames *f, const unsigned char *at, size_t left)
{
    frame next = {.packed = at + FRAME_HEADER};
    if (left < FRAME_HEADER + FRAME_CHECKSUM) {
        blame(f, next_record(f), 0, "is cut off");
        return 0;
    }
    memcpy(&next.header, at, sizeof next.header);
    bool fits = next.header.packed <= left - FRAME_HEADER - FRAME_CHECKSUM;
    uint32_t count = next.header.kind == FRAME_OF_RECORDS && next.header.count <= FRAME_RECORDS
                         ? next.header.count
                         : 0;
    if (!is_sound(f, &next.header)) {
        blame(f, next_record(f), 0, "is damaged");
        return 0;
    }
    if (!fits) {
        blame(f, next_record(f), count, "is cut off");
        return 0;
    }
    const size_t size = FRAME_HEADER + (size_t)next.header.packed;
    const uint64_t checksum = digest_of(at, size).low;
    if (memcmp(&checksum, at + size, FRAME_CHECKSUM) != 0) {
        blame(f, next_record(f), count, "is damaged");
        return 0;
    }
    if (next.header.previous != (f->version >= NATIVE_CHAINED ? (uint32_t)f->checksum : 0)) {
        blame(f, next_record(f), count, "is from another trace, or a frame before it is missing");
        return 0;
    }
    f->checksum = checksum;
    g_array_append_val(f->all, next);
    f->records += count;
    f->has_end = next.header.kind == FRAME_END;
    return size + FRAME_CHECKSUM;
}

static void take_all(frames *f, const unsigned char *at, size_t left)
{
    while (!f->has_end && f->fault == NULL) {
        size_t taken = left > 0 ? take_frame(f, at, left) : 0;
        if (left == 0) {
            f->fault = g_strdup_printf("it is cut off after record %" PRIu64 " (frame %u)",
                                       f->records, f->all->len);
        }
        at += taken;
        left -= taken;
    }
    if (f->has_end && left > 0) {
        f->fault = g_strdup_printf("there are %" G_GSIZE_FORMAT " bytes after its end", left);
    }
}

void frames_damaged(frames *f, guint which, const char *how)
{
    frame_header h = g_array_index(f->all, frame, which).header;
    g_array_set_size(f->all, which);
    f->records = h.first > 0 ? h.first - 1 : 0;
    f->has_end = false;
    blame(f, h.first, h.count, how);
}

bool frames_unpack(const frames *f, guint which, blob *contents)
{
    const frame *next = &g_array_index(f->all, frame, which);
    contents->size = 0;
    blob_reserve(contents, (size_t)next->header.raw + 1);
    size_t size = ZSTD_decompressDCtx(f->decompressor, contents->bytes, next->header.raw,
                                      next->packed, next->header.packed);
    contents->size = next->header.raw;
    return size == next->header.raw;
}

static bool read_file(frames *f, const char *file, GError **error)
{
    GError *why = NULL;
    if (g_file_test(file, G_FILE_TEST_IS_DIR)) {
        g_set_error(error, NATIVE_ERROR, NATIVE_ERROR_UNREADABLE, "%s is a directory, not a trace",
                    file);
        return false;
    }
    if (g_file_test(file, G_FILE_TEST_EXISTS) && !g_file_test(file, G_FILE_TEST_IS_REGULAR)) {
        g_set_error(error, NATIVE_ERROR, NATIVE_ERROR_UNREADABLE, "%s: this is not a regular file",
                    file); /* reading a pipe would wait for its writer */
        return false;
    }
    f->file = g_mapped_file_new(file, FALSE, &why);
    if (f->file == NULL) {
        bool is_missing = g_error_matches(why, G_FILE_ERROR, G_FILE_ERROR_NOENT);
        g_set_error(error, NATIVE_ERROR, NATIVE_ERROR_UNREADABLE, "%s: %s", file,
                    is_missing ? "no such file"
                    : g_error_matches(why, G_FILE_ERROR, G_FILE_ERROR_NOMEM)
                        ? "it needs more memory than this process may have"
                        : why->message);
        g_error_free(why);
    }
    return f->file != NULL;
}

enum { NAME_SIZE = sizeof "dasim trace " - 1, VERSION_DIGITS_MAX = 9 };

/* `bytes` are at least MAGIC_SIZE, and begin with the name of the format. */
static bool read_version(frames *f, const char *file, const char *bytes, size_t size,
                         GError **error)
{
    const char *version = bytes + NAME_SIZE;
    size_t digits = 0;
    while (digits < VERSION_DIGITS_MAX && NAME_SIZE + digits + 1 < size &&
           g_ascii_isdigit(version[digits])) {
        f->version = f->version * 10 + (unsigned)g_ascii_digit_value(version[digits++]);
    }
    const bool is_known = f->version >= NATIVE_OLDEST && f->version <= NATIVE_NEWEST;
    char magic[2 * MAGIC_SIZE] = "";
    snprintf(magic, sizeof magic, "%.*s%u\n", NAME_SIZE, NATIVE_MAGIC, f->version);
    if (is_known && memcmp(bytes, magic, MAGIC_SIZE) == 0) {
        return true;
    }
    if (!is_known && digits > 0 && version[digits] == '\n') {
        g_set_error(error, NATIVE_ERROR, NATIVE_ERROR_BAD,
                    "%s: this trace has version %u; this dasim reads versions %d to %d. "
                    "Record the run again",
                    file, f->version, NATIVE_OLDEST, NATIVE_NEWEST);
    } else {
        g_set_error(error, NATIVE_ERROR, NATIVE_ERROR_UNREADABLE, "%s: the trace is damaged%s",
                    file,
                    version[digits] == '\r'
                        ? ": its line ends were converted; copy it as a binary file"
                        : " in its first 16 bytes");
    }
    return false;
}

bool frames_open(frames *f, const char *file, GError **error)
{
    *f = (frames){.all = g_array_new(FALSE, FALSE, sizeof(frame))};
    f->decompressor = ZSTD_createDCtx();
    if (f->decompressor == NULL) {
        abort(); /* without a text: the handler of the signal names the limit of memory */
    }
    if (!read_file(f, file, error)) {
        return false;
    }
    size_t size = g_mapped_file_get_length(f->file);
    const char *bytes = g_mapped_file_get_contents(f->file);
    if (size < MAGIC_SIZE || memcmp(bytes, NATIVE_MAGIC, NAME_SIZE) != 0) {
        g_set_error(error, NATIVE_ERROR, NATIVE_ERROR_BAD,
                    "%s is %s; `dasim run SCENARIO --trace FILE.dtrace` writes a trace", file,
                    size == 0 ? "empty" : "not a trace");
        return false;
    }
    if (!read_version(f, file, bytes, size, error)) {
        return false;
    }
    take_all(f, (const unsigned char *)bytes + MAGIC_SIZE, size - MAGIC_SIZE);
    return true;
}

void frames_close(frames *f)
{
    if (f->file) {
        g_mapped_file_unref(f->file);
    }
    g_array_free(f->all, TRUE);
    g_free(f->fault);
    ZSTD_freeDCtx(f->decompressor);
}
