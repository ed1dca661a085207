/* The state of pipe.c: pages, pipes, open files and processes. Nothing here counts what has
 * happened, so that a search finds the same state again after a loop. */
#ifndef DASIM_CHANNEL_PIPE_STATE_H
#define DASIM_CHANNEL_PIPE_STATE_H

#include <dasim_channel.h>

enum { PAGE = 4096, SLOTS = 16, FILES_PER_PIPE = 4, FIRST_DESCRIPTOR = 3 };
enum { READS = 1, WRITES = 2, NAME_SIZE = 40 };              /* files */
enum { NOT_BLOCKED, IN_READ, IN_WRITE, IN_OPEN, IN_SELECT }; /* processes */

/* A page or a file is stored as its index + 1; 0: none. */
typedef struct page {
    uint32_t next, unused;
    uint8_t bytes[PAGE];
} page;
typedef struct slot {
    uint32_t page;
    uint16_t offset, size; /* of the bytes that are not read yet */
} slot;
typedef struct pipe {
    uint32_t is_used, name_size;  /* name_size > 0: a named pipe */
    uint32_t readers, writers;    /* files */
    uint32_t first, count, bytes; /* ring of used slots; number of bytes in them */
    uint32_t has_reported_end;    /* without a name, it cannot get another writer */
    uint8_t name[NAME_SIZE];
    slot slots[SLOTS];
} pipe;
typedef struct file {
    uint32_t references, pipe, mode, nonblock;
    uint32_t awaits_writer; /* SELECT reports no end before the next writer has opened the pipe */
} file;
typedef struct process_state {
    uint32_t blocked, pipe;
    uint32_t turn;         /* its position among the waiting processes, from 1 */
    uint32_t page, offset; /* first page and offset of the bytes to write, or of the dasim_polls */
    uint32_t left, size;   /* IN_READ: bytes to read. Else: bytes left, of so many */
    uint32_t reads;        /* IN_OPEN: it opens for reading */
    int32_t descriptor;    /* IN_OPEN: the new descriptor */
    uint32_t has_more;     /* IN_WRITE: the call has more than `size` bytes */
    uint32_t wake, unused; /* IN_READ, IN_WRITE: see dasim_wake_first() */
} process_state;
typedef struct state {
    uint32_t blocked;                      /* number of waiting processes */
    uint32_t pages, pages_used, free_page; /* pages in use; pages ever used; list of free pages */
    process_state processes[]; /* followed by the pipes, the files, the pages, and the descriptors
                                * of each process */
} state;

#endif
