/* Reads the records of a frame from its columns. Private to the native_*.c files. */
#ifndef DASIM_EXPORT_NATIVE_DECODE_H
#define DASIM_EXPORT_NATIVE_DECODE_H

#include "export/native_head.h"

typedef struct decoder {
    cursor column[COLUMNS];
    record *shapes; /* at most FRAME_RECORDS; only the fields of a shape are set */
    uint32_t shape_count;
    uint32_t count, done; /* records of the frame; records that have been read */
    uint32_t clocked;     /* records before the first one with a local time */
    uint64_t first;
    int64_t at, ahead, node;
} decoder;

void decoder_init(decoder *d);
void decoder_clear(decoder *d);
/* Returns false if the contents are invalid. They must stay valid until the next call. */
bool decoder_begin(decoder *d, const blob *contents, const frame_header *header);
/* Reads the next record. Returns false if the contents are invalid. A RECEIVE that was not
 * corrupted has only its time and cause. */
bool decoder_next(decoder *d, record *r);
/* The same, but reads only number, kind, reason and cause. */
bool decoder_skim(decoder *d, record *r);

#endif
