/* A native trace that is read: with a world (native_read.c), or without (native_find.c). Private to
 * these files. */
#ifndef DASIM_EXPORT_NATIVE_TRACE_H
#define DASIM_EXPORT_NATIVE_TRACE_H

#include "export/native.h"
#include "export/native_decode.h"
#include "export/native_frames.h"

#include "base/map.h"
#include "observe/changed_words.h"

/* All records of a frame, so that native_find() can read them in any order. */
typedef struct found_frame {
    decoder decoder;
    blob contents;
    record *records; /* NULL: no frame has been read yet */
    guint which;     /* index of the frame */
    uint32_t valid;  /* number of valid records */
} found_frame;

struct native_trace {
    frames frames;
    native_head *head;
    decoder decoder;
    blob contents;
    uint8_t *arrivals; /* by number of a SEND: how often it arrives; OFTEN: at least 255 times */
    word_blocks blocks;
    uint32_t handling;            /* the node to which the next changes belong; NOBODY: none */
    uint32_t messages[STACK_MAX]; /* by component: number of message types */
    world *world;
    map in_flight;        /* number of a SEND -> sent * */
    unsigned char *body;  /* of the current record, followed by zeros */
    size_t dirty;         /* bytes of it that are not zero */
    char *missing;        /* explains that the trace is damaged */
    bool is_partial_copy; /* its frames are valid, but `export` has made it from a part */
    const char *(*reason_to_stop)(const void *context); /* NULL: there is none */
    const void *stop_context;
    void (*on_epilogue)(void *context); /* NULL: there is none */
    void *epilogue_context;
    found_frame records, sends; /* of native_find(): for a record, and for the SEND of a RECEIVE */
    export_end whole;           /* the end of the run, once a replay has been stopped */
};

static inline const frame_header *native_header(const native_trace *t, guint which)
{
    return &g_array_index(t->frames.all, frame, which).header;
}

bool native_begin_frame(native_trace *t, guint which, decoder *d, blob *contents);
/* Returns true if the record fits the world. */
bool native_is_valid(const native_trace *t, const record *r);
/* Copies the body to a buffer that is followed by zeros. */
void native_set_body(native_trace *t, record *r);
void native_set_invalid(guint which, uint64_t number, GError **error);
/* The end of a damaged trace is its last valid record. */
void native_end_at(native_trace *t, int64_t last);

void native_find_clear(native_trace *t);

#endif
