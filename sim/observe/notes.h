/*
 * The first notes of clients and components (RECORD_NOTE), for the summary and for JSON.
 *
 * A channel or a transport writes a note if something goes wrong that no call returns as an error:
 * a full mailbox discards a text. These notes are warnings, which other notes must not displace.
 */
#ifndef DASIM_OBSERVE_NOTES_H
#define DASIM_OBSERVE_NOTES_H

#include "kernel/world.h"

enum { NOTES_KEPT = 1000, WARNINGS_KEPT = 5 };

typedef struct note {
    int64_t at;
    uint32_t node;
    char *text; /* as the client wrote it: escape it for each output */
} note;

/* The warnings whose texts differ at most in their numbers. */
typedef struct channel_warning {
    note first;
    uint64_t index; /* of the first one among all notes */
    uint64_t count;
} channel_warning;

typedef struct notes notes;

notes *notes_new(void);
void notes_free(notes *n); /* NULL is allowed */
observer notes_observer(notes *n);

/* In the order of the records, at most NOTES_KEPT; *total: the number of notes in the run. */
const note *notes_all(const notes *n, uint32_t *kept, uint64_t *total);
/* In the order of their first records, from 0; NULL after the last. */
const channel_warning *notes_warning(const notes *n, uint32_t index);
/* "at node 0, the mailbox is full: ... (9 such notes in all)". Not escaped; to be freed. */
char *warning_words(const channel_warning *w);

/* Is this RECORD_NOTE a warning? */
bool notes_is_warning(const world *w, const record *r);
/* Is the record the note about a fault of a disk, or about its end? */
bool notes_is_about_disk(const record *r);
bool notes_is_failed_sync(const record *r);
/* Is it the note that a process was killed? Its text is the name of the process and KILL_NOTE. */
bool notes_is_kill(const record *r);

#endif
