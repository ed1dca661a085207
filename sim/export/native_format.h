/* Constants of the native trace; README.md specifies the format. Private to the native_*.c
 * files. */
#ifndef DASIM_EXPORT_NATIVE_FORMAT_H
#define DASIM_EXPORT_NATIVE_FORMAT_H

#include "base/digest.h"
#include "export/native_bytes.h"
#include "kernel/world.h"

#define NATIVE_MAGIC "dasim trace 10\n\0" /* 16 bytes; it names NATIVE_NEWEST */
#define FRAME_MAGIC 0x46525444u           /* "DTRF" */

/* Versions. Their traces differ only in the parts of their end, and in the chain of checksums. */
enum { NATIVE_OLDEST = 7, NATIVE_CHAINED = 10, NATIVE_NEWEST = 10 };

enum {
    MAGIC_SIZE = 16,
    FRAME_HEADER = 32,
    FRAME_CHECKSUM = 8,
    FRAME_RECORDS = 4096,    /* in each frame except the last one, unless bodies are long */
    FRAME_BODIES = 1 << 20,  /* bytes of bodies, or of changes, after which a frame ends early */
    FRAME_RAW_MAX = 1 << 28, /* bytes of a frame before compression */
    CLIENTS_MAX = 1 << 22,
};

typedef enum frame_kind { FRAME_HEAD = 1, FRAME_OF_RECORDS, FRAME_END, FRAME_LOCKS } frame_kind;

typedef struct frame_header {
    uint32_t magic;
    uint32_t kind;
    uint32_t raw, packed; /* bytes of the contents before and after compression */
    uint64_t first;       /* number of the first record */
    uint32_t count;       /* of records */
    uint32_t previous;    /* low half of the checksum of the previous frame; 0 in the head */
} frame_header;

static_assert(sizeof(frame_header) == FRAME_HEADER, "frame_header is copied to the file");

/* `frame` is a header, followed by the compressed contents. Chains it to the frame with the
 * checksum `previous` (0: none), and returns its own checksum. */
static inline uint64_t frame_seal(unsigned char *frame, uint64_t previous)
{
    frame_header header;
    memcpy(&header, frame, sizeof header);
    header.previous = (uint32_t)previous;
    memcpy(frame, &header, sizeof header);
    return digest_of(frame, FRAME_HEADER + (size_t)header.packed).low;
}

/* The columns of a frame of records, in their order. */
typedef enum column {
    COLUMN_SHAPE,
    COLUMN_TIME,
    COLUMN_CAUSE,
    COLUMN_LOCAL,
    COLUMN_NODE,
    COLUMN_PEER,
    COLUMN_BODY,
    COLUMN_CHANGES,
    COLUMNS
} column;

/* Returns false if the trace contains only the time and the cause of such a record. */
static inline bool is_told(uint32_t kind, uint32_t reason)
{
    return kind != RECORD_RECEIVE || reason != REASON_NONE;
}

#endif
