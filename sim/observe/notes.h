/* The first notes of clients and components (RECORD_NOTE), for the summary and for JSON. */
#ifndef DASIM_OBSERVE_NOTES_H
#define DASIM_OBSERVE_NOTES_H

#include "kernel/world.h"

enum { NOTES_KEPT = 1000 };

typedef struct note {
    int64_t at;
    uint32_t node;
    char *text; /* as the client wrote it: escape it for each output */
} note;

typedef struct notes notes;

notes *notes_new(void);
void notes_free(notes *n); /* NULL is allowed */
observer notes_observer(notes *n);

/* In the order of the records, at most NOTES_KEPT; *total: the number of notes in the run. */
const note *notes_all(const notes *n, uint32_t *kept, uint64_t *total);

#endif
