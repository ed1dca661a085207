/*
 * The template of the page contains marks, which are replaced by: the hashes of its script and
 * style (for the Content-Security-Policy), the title, and the runs. A run consists of a JSON object
 * that describes its columns, and the columns themselves, compressed with gzip, in base64. The
 * simulator follows in the same form, if there is one.
 *
 * The gzip header contains no time and no file name, so the bytes depend only on the run and on
 * zlib.
 */
#include "export/html_internal.h"
#include "text/escape.h"

#include <glib.h>
#include <inttypes.h>
#include <string.h>
#include <zlib.h>

enum { BUFFER_SIZE = 3 << 16 };

/* -------------------------------------------------------------------------------- the runs */

typedef struct sink {
    FILE *file;
    gint state, save; /* of g_base64_encode_step() */
} sink;

static void write_base64(sink *s, const guint8 *data, size_t size)
{
    static const size_t step = 12288;
    gchar text[4 * 4096 + 16];
    while (size > 0) {
        size_t now = MIN(size, step);
        gsize length = g_base64_encode_step(data, now, FALSE, text, &s->state, &s->save);
        fwrite(text, 1, length, s->file);
        data += now;
        size -= now;
    }
}

static void begin_compressed(z_stream *zip, int level)
{
    enum { GZIP = 16 }; /* the format; see zlib.h */
    *zip = (z_stream){0};
    int status = deflateInit2(zip, level, Z_DEFLATED, MAX_WBITS + GZIP, 8, Z_DEFAULT_STRATEGY);
    g_assert(status == Z_OK);
}

/* Compresses all of `data`; with Z_FINISH instead of Z_NO_FLUSH, also writes what is left. */
static void compress_part(sink *s, z_stream *zip, const void *data, size_t size, int flush)
{
    static guint8 out[BUFFER_SIZE];
    const guint8 *next = data, *end = next + size;
    do {
        zip->next_in = (Bytef *)(uintptr_t)next;
        zip->avail_in = (uInt)MIN((size_t)(end - next), UINT_MAX);
        zip->next_out = out;
        zip->avail_out = sizeof out;
        deflate(zip, flush);
        next = zip->next_in;
        write_base64(s, out, sizeof out - zip->avail_out);
    } while (next < end || zip->avail_out == 0);
}

/* Writes the end of the compressed data, and of their element. */
static void end_compressed(sink *s, z_stream *zip)
{
    gchar rest[8];
    compress_part(s, zip, "", 0, Z_FINISH);
    deflateEnd(zip);
    fwrite(rest, 1, g_base64_encode_close(FALSE, rest, &s->state, &s->save), s->file);
    fputs("</script>\n", s->file);
}

static void write_run(FILE *file, const html_run *h)
{
    sink s = {.file = file};
    z_stream zip;
    begin_compressed(&zip, 5);
    fputs("<script type=\"application/json\" class=\"about\">", file);
    fwrite(h->about->str, 1, h->about->len, file);
    fputs("</script>\n<script type=\"application/octet-stream\" class=\"columns\">", file);
    for (uint32_t i = 0; i < COLUMNS; i++) {
        if (h->columns[i].size > 0) {
            compress_part(&s, &zip, h->columns[i].bytes, h->columns[i].size, Z_NO_FLUSH);
        }
    }
    end_compressed(&s, &zip);
}

static void write_lessons(FILE *file, const GString *lessons)
{
    sink s = {.file = file};
    z_stream zip;
    begin_compressed(&zip, 9);
    fputs("<script type=\"application/octet-stream\" id=\"lesson-texts\">", file);
    compress_part(&s, &zip, "[", 1, Z_NO_FLUSH);
    compress_part(&s, &zip, lessons->str, lessons->len, Z_NO_FLUSH);
    compress_part(&s, &zip, "]", 1, Z_NO_FLUSH);
    end_compressed(&s, &zip);
}

/* ---------------------------------------------------------------------------- the simulator */

static struct {
    const guint8 *bytes; /* compressed with gzip */
    size_t size;
    bool old;
} simulator;

void html_set_simulator(const void *bytes, size_t size, bool old)
{
    simulator.old = old;
    simulator.bytes = bytes;
    simulator.size = size;
}

static void write_simulator(FILE *file)
{
    sink s = {.file = file};
    gchar rest[8];
    fprintf(file, "<script type=\"application/octet-stream\" id=\"simulator\"%s>",
            simulator.old ? " class=\"old\"" : "");
    write_base64(&s, simulator.bytes, simulator.size);
    fwrite(rest, 1, g_base64_encode_close(FALSE, rest, &s.state, &s.save), file);
    fputs("</script>\n", file);
}

/* -------------------------------------------------------------------------------- the page */

/* The text between `before` and `after`. */
static const char *between(const char *page, const char *before, const char *after, gsize *size)
{
    const char *from = strstr(page, before) + strlen(before);
    *size = (gsize)(strstr(from, after) - from);
    return from;
}

static void write_hash(FILE *file, const char *page, const char *before, const char *after)
{
    gsize size, length = 32;
    guint8 hash[32];
    const char *text = between(page, before, after, &size);
    GChecksum *sum = g_checksum_new(G_CHECKSUM_SHA256);
    g_checksum_update(sum, (const guchar *)text, (gssize)size);
    g_checksum_get_digest(sum, hash, &length);
    gchar *words = g_base64_encode(hash, length);
    fprintf(file, "'sha256-%s'", words);
    g_free(words);
    g_checksum_free(sum);
}

static void write_title(FILE *file, const html_run *h)
{
    GString *title = g_string_new(NULL);
    append_markup(title, h->scenario);
    fprintf(file, "%s, seed %" PRIu64, title->str, h->seed);
    g_string_free(title, TRUE);
}

/* Writes the page up to `mark`. Returns the position after the mark. */
static const char *copy_to(FILE *file, const char *page, const char *mark)
{
    const char *end = strstr(page, mark);
    fwrite(page, 1, (size_t)(end - page), file);
    return end + strlen(mark);
}

void html_write(FILE *file, html_run *const *runs, size_t count, const GString *lessons)
{
    char *page = g_strndup((const char *)html_page, html_page_size);
    const char *rest = copy_to(file, page, "@script@");
    write_hash(file, page, "<script>", "</script>");
    if (simulator.bytes) {
        /* The page may compile it and start its worker, but still load nothing. */
        fputs(" 'wasm-unsafe-eval'; worker-src blob:", file);
    }
    rest = copy_to(file, rest, "@style@");
    write_hash(file, page, "<style>", "</style>");
    rest = copy_to(file, rest, "@title@");
    write_title(file, runs[0]);
    rest = copy_to(file, rest, "@runs@");
    for (size_t i = 0; i < count; i++) {
        write_run(file, runs[i]);
    }
    if (lessons) {
        write_lessons(file, lessons);
    }
    if (simulator.bytes) {
        write_simulator(file);
    }
    fputs(rest, file);
    g_free(page);
}

/* ------------------------------------------------------------------------------ the exporter */

typedef struct html {
    FILE *file;
    html_run *run;
} html;

static void *begin(FILE *file, const world *w, const export_about *about)
{
    html *self = g_new(html, 1);
    *self = (html){file, html_run_new(w, about)};
    return self;
}

static void on_record(void *state, const world *w, const record *r, bool selected)
{
    html *self = state;
    html_run_record(self->run, w, r, selected);
}

static void end(void *state, const world *w, const export_end *how)
{
    html *self = state;
    html_run_end(self->run, w, how);
    html_write(self->file, &self->run, 1, NULL);
    html_run_free(self->run);
    g_free(self);
}

static uint64_t size(const void *state)
{
    const html *self = state;
    return html_run_memory(self->run);
}

const exporter export_html = {
    .name = "html",
    .extension = ".html",
    .title = "an HTML page that shows the run in a browser",
    .has_files = true,
    .begin = begin,
    .on_record = on_record,
    .end = end,
    .size = size,
};
