/* Native traces, read by the commands of dasim. */
#include "fuzz.h"

#include "cli/cli.h"
#include "export/export.h"
#include "export/native_decode.h"

#include <string.h>
#include <zstd.h>

/* A body in the contents of a frame. */
typedef struct body_place {
    size_t offset;
    uint32_t words; /* of four bytes; 0: there is no body */
} body_place;

/* Each kind of record has the same chance, however rare it is in the frame. */
static body_place choose_body(input *in, const frame_header *h, const GByteArray *raw)
{
    body_place of_kind[RECORD_KINDS] = {0}, chosen = {0};
    uint32_t counts[RECORD_KINDS] = {0}, kinds = 0;
    decoder d;
    record r;
    decoder_init(&d);
    bool good = decoder_begin(&d, &(blob){.bytes = raw->data, .size = raw->len}, h);
    while (good && decoder_next(&d, &r)) {
        if (r.body && r.size >= 4 && random_below(in, ++counts[r.kind]) == 0) {
            of_kind[r.kind] =
                (body_place){(size_t)((const guint8 *)r.body - raw->data), r.size / 4};
        }
    }
    decoder_clear(&d);
    for (int kind = 0; kind < RECORD_KINDS; kind++) {
        chosen = counts[kind] > 0 && random_below(in, ++kinds) == 0 ? of_kind[kind] : chosen;
    }
    return chosen;
}

/* Random bytes seldom hit a certain field, and most of them make the frame unreadable. This changes
 * only fields of bodies, so the records reach the properties and the exporters. */
static void damage_fields(input *in, const frame_header *h, GByteArray *raw)
{
    static const uint32_t large[] = {255, 65535, 1 << 20, 1 << 28, INT32_MAX, 1u << 31, UINT32_MAX};
    for (uint64_t times = 1 + random_below(in, 1 + random_below(in, 4)); times > 0; times--) {
        body_place body = choose_body(in, h, raw);
        uint32_t value = random_below(in, 2) == 0 ? large[random_below(in, G_N_ELEMENTS(large))]
                                                  : (uint32_t)random_below(in, 12);
        if (body.words > 0) {
            memcpy(raw->data + body.offset + 4 * random_below(in, body.words), &value,
                   sizeof value);
        }
    }
}

static void correct_checksums(GByteArray *trace)
{
    uint64_t checksum = 0;
    frame_header h;
    for (guint at = MAGIC_SIZE; at < trace->len; at += FRAME_HEADER + h.packed + FRAME_CHECKSUM) {
        memcpy(&h, trace->data + at, sizeof h);
        checksum = frame_seal(trace->data + at, checksum);
        memcpy(trace->data + at + FRAME_HEADER + h.packed, &checksum, FRAME_CHECKSUM);
    }
}

/* Damages the contents of one frame, and corrects the checksums. `only_fields`: of records. */
static void damage_frame(input *in, GByteArray *trace, bool only_fields)
{
    GByteArray *out =
        g_byte_array_append(g_byte_array_new(), (const guint8 *)NATIVE_MAGIC, MAGIC_SIZE);
    guint frames = 0, chosen = 0, at;
    frame_header h;
    for (at = MAGIC_SIZE; at < trace->len; at += FRAME_HEADER + h.packed + FRAME_CHECKSUM) {
        memcpy(&h, trace->data + at, sizeof h);
        if ((!only_fields || h.kind == FRAME_OF_RECORDS) && random_below(in, ++frames) == 0) {
            chosen = at;
        }
    }
    for (at = MAGIC_SIZE; at < trace->len; at += FRAME_HEADER + h.packed + FRAME_CHECKSUM) {
        memcpy(&h, trace->data + at, sizeof h);
        if (at != chosen) {
            g_byte_array_append(out, trace->data + at, FRAME_HEADER + h.packed + FRAME_CHECKSUM);
            continue;
        }
        GByteArray *raw = g_byte_array_new();
        g_byte_array_set_size(raw, h.raw);
        ZSTD_decompress(raw->data, raw->len, trace->data + at + FRAME_HEADER, h.packed);
        if (only_fields) {
            damage_fields(in, &h, raw);
        } else {
            input_damage(in, raw);
        }
        guint begin = out->len;
        g_byte_array_set_size(out, begin + FRAME_HEADER + (guint)ZSTD_compressBound(raw->len));
        frame_header new = h;
        new.raw = raw->len;
        new.packed =
            (uint32_t)ZSTD_compress(out->data + begin + FRAME_HEADER,
                                    out->len - begin - FRAME_HEADER, raw->data, raw->len, 1);
        memcpy(out->data + begin, &new, sizeof new);
        g_byte_array_set_size(out, begin + FRAME_HEADER + new.packed + FRAME_CHECKSUM);
        g_byte_array_free(raw, TRUE);
    }
    correct_checksums(out);
    g_byte_array_set_size(trace, 0);
    g_byte_array_append(trace, out->data, out->len);
    g_byte_array_free(out, TRUE);
}

/* check-trace, which has most readers of records, and one of the other commands. */
bool try_trace(input *in)
{
    const exporter *const *formats = export_all();
    size_t count = 0;
    while (formats[count]) {
        count++;
    }
    GByteArray *trace = input_pick(in);
    if (input_is_undamaged(in) || random_below(in, 8) == 0) {
        input_damage(in, trace);
    } else {
        damage_frame(in, trace, random_below(in, 2) == 0);
    }
    input_write(in, trace);
    char *file = (char *)(uintptr_t)in->file, why[8];
    g_snprintf(why, sizeof why, "%u", (unsigned)random_below(in, 200));
    char *as = (char *)(uintptr_t)formats[random_below(in, count)]->name;
    int status = command_check_trace.run(1, (char *[]){file, NULL});
    g_assert(status != EXIT_BUG);
    cli_release_stdout();
    switch (random_below(in, 5)) {
    case 0:
        status = command_show.run(3, (char *[]){file, "--why", why, NULL});
        break;
    case 1:
        status = command_show.run(1, (char *[]){file, NULL});
        break;
    default:
        status = command_export.run(3, (char *[]){file, "--to", as, NULL});
    }
    g_assert(status != EXIT_BUG);
    return status == EXIT_AS_EXPECTED;
}
