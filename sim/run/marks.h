/*
 * Marks: what a run notes at short distances during the last `settle` before its end. They show
 * whether messages are slow, or become slower and slower. Events do not store when they were sent,
 * and queues do not store how long they were.
 */
#ifndef DASIM_RUN_MARKS_H
#define DASIM_RUN_MARKS_H

#include "base/map.h"
#include "kernel/world.h"
#include "observe/moment.h"

/* The distance between two marks is between a half and a whole of `settle` / MARK_STEPS. */
enum { MARK_STEPS = 32, MARKS = 2 * MARK_STEPS + 2 };

typedef enum queue_kind { QUEUE_OF_NODE, QUEUE_OF_LINK, QUEUE_KINDS } queue_kind;

typedef struct mark {
    moment_of_run moment;
    map *lengths[QUEUE_KINDS]; /* see kernel/backlogs.h */
    uint64_t unread;           /* see unread_bytes() */
} mark;

/* Starts as zeros. */
typedef struct marks {
    mark all[MARKS]; /* the latest one first */
    uint64_t count;  /* including those that are forgotten */
} marks;

void marks_clear(marks *m);
void marks_set(marks *m, const world *w);
/* The time for the next mark, if the run can end at `limit` or later. */
int64_t marks_next(const marks *m, int64_t settle, int64_t limit);

/* Is a message pending that needs more than a quarter of `settle`? */
bool marks_show_slow_message(const marks *m, const world *w, int64_t settle);
/* The sum of the fields `unread` of all channels that use a transport. A long write makes it grow
 * without any answer to its process. */
uint64_t unread_bytes(const world *w);
/* Have the channels stored more and more bytes during the last quarter of `settle`? */
bool marks_show_arriving_bytes(const marks *m, const world *w, int64_t settle);
/* Names the queue that has grown most during the `settle` before the latest mark, and counts the
 * others: "the queue of node 2 has grown PERIOD (1 other queue, too)". To be freed; NULL: none has
 * grown. The marks do not show whether it has levelled off at the end. */
char *marks_growth_words(const marks *m, int64_t settle, const char *period);

/* For example "the queue of node 2", to be freed. `key`: see kernel/backlogs.h. */
char *queue_name(queue_kind kind, uint64_t key);

#endif
