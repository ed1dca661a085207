/*
 * Messages between the processes of a sweep: frames of bytes in a stream. A frame is four bytes of
 * length (the length of the rest, low byte first), one byte of kind, and then numbers
 * (base/varint.h) and texts in an order that both ends know. Both ends run the same program, so a
 * frame in another format means a bug or a damaged process.
 */
#ifndef DASIM_SWEEP_FRAMES_H
#define DASIM_SWEEP_FRAMES_H

#include <glib.h>
#include <stdint.h>

typedef enum frame_kind {
    /* from the fork server, about the plan */
    FRAME_CELL = 1, /* facts about a cell (cells.h) */
    FRAME_ERROR,    /* the sweep is impossible: exit status, text */
    FRAME_PLANNED,  /* no more cells follow: digest of all keys */
    /* to and from a worker */
    FRAME_BATCH,  /* runs to do (worker.h) */
    FRAME_RESULT, /* a result: cell, seed, packed result (result.h) */
    FRAME_FAILED, /* no result: cell, seed, kind of failure, reason */
    /* to and from the fork server, about workers */
    FRAME_FORK,   /* start a worker: slot; the worker's end of a socket is attached */
    FRAME_EXITED, /* a worker has exited: slot, status of waitpid() or WORKER_NOT_STARTED */
    FRAME_KINDS
} frame_kind;

/* In place of an exit status: the system has refused a new process. The errno is added to it. */
enum { WORKER_NOT_STARTED = 1 << 24 };

enum { FRAME_HEAD = 5, FRAME_MAX = 64 << 20 };

/* ---------------------------------------------------------------------------------- writing */

/* Appends the head. frame_end() needs the result, to fill in the length. */
guint frame_begin(GByteArray *out, frame_kind kind);
void frame_end(GByteArray *out, guint begin);

void frame_put_number(GByteArray *out, uint64_t value);
void frame_put_signed(GByteArray *out, int64_t value); /* short for small values of either sign */
void frame_put_bytes(GByteArray *out, const void *bytes, size_t size); /* with their length */
void frame_put_text(GByteArray *out, const char *text);                /* NULL is not "" */

/* ---------------------------------------------------------------------------------- reading */

typedef struct frame {
    frame_kind kind;
    const unsigned char *at, *end;
    bool bad; /* a value was missing or damaged; every value taken since then is 0 or NULL */
} frame;

/* The first frame of `bytes`. Returns its size with the head, or 0 if it is not complete. If its
 * length is impossible, the frame is bad and contains all bytes. */
size_t frame_first(const unsigned char *bytes, size_t size, frame *f);

uint64_t frame_take_number(frame *f);
int64_t frame_take_signed(frame *f);
const void *frame_take_bytes(frame *f, size_t *size); /* points into the frame */
const char *frame_take_text(frame *f);                /* the same; may be NULL */

/* -------------------------------------------------------------------------- files and sockets */

/* Writes all bytes, even if signals arrive. Returns false, with errno, if that is impossible. */
bool write_fully(int fd, const void *bytes, size_t size);

/* Bytes that were received but not taken yet. */
typedef struct inbox {
    GByteArray *bytes;
    guint taken;
} inbox;
void inbox_init(inbox *in);
void inbox_clear(inbox *in);
/* Reads the available bytes, once. Returns 0 at the end of the stream, and -1 with errno (which can
 * be EINTR) if there is an error. */
ssize_t inbox_read(inbox *in, int fd);
/* Takes the next complete frame. It is valid until the next call of any of these functions. */
bool inbox_next(inbox *in, frame *f);

#endif
