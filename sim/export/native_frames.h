/* Finds the valid frames of a native trace. Private to the native_*.c files. */
#ifndef DASIM_EXPORT_NATIVE_FRAMES_H
#define DASIM_EXPORT_NATIVE_FRAMES_H

#include "export/native_format.h"

#include <glib.h>

typedef struct frame {
    frame_header header;
    const unsigned char *packed;
} frame;

typedef struct frames {
    GMappedFile *file;
    GArray *all; /* frame: all valid frames before the first damaged one */
    char *fault; /* describes the damage; NULL: none */
    uint64_t records;
    uint64_t checksum; /* of the last frame that was read */
    unsigned version;
    bool has_end;
    struct ZSTD_DCtx_s *decompressor;
} frames;

/* Returns false and an error (NATIVE_ERROR) if the file is not a trace. */
bool frames_open(frames *f, const char *file, GError **error);
void frames_close(frames *f);

/* Decompresses the contents of a frame. Returns false if that fails. */
bool frames_unpack(const frames *f, guint which, blob *contents);

/* Removes the frame with index `which`, which has invalid contents, and all later frames. */
void frames_damaged(frames *f, guint which, const char *how);

#endif
