/* Sorts records and changes into the columns of a frame. Private to the native_*.c files. */
#ifndef DASIM_EXPORT_NATIVE_COLUMNS_H
#define DASIM_EXPORT_NATIVE_COLUMNS_H

#include "export/native_format.h"

#include "observe/changed_words.h"

typedef struct columns columns;

columns *columns_new(bool keeps_clocks); /* true: all records have local times */
void columns_free(columns *c);

/* Adds the changes that the handling of one record made, before the record that revealed them. */
void columns_add_changes(columns *c, const changed_words *words);

/* Returns true if the frame is full now. */
bool columns_add_record(columns *c, const record *r);

typedef struct frame_contents {
    uint64_t first; /* number of the first record */
    uint32_t count; /* of records */
    size_t numbers; /* bytes before the bodies */
} frame_contents;

/* Writes the contents of the frame to `out` and begins the next frame. */
frame_contents columns_frame(columns *c, blob *out);

#endif
