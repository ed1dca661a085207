/* A small run with records of every kind, and its native trace. */
#ifndef TESTS_UNIT_EXPORT_RECORDED_RUN_H
#define TESTS_UNIT_EXPORT_RECORDED_RUN_H

#include "export/native.h"

#include <glib.h>

typedef struct recording {
    char *file;      /* of the trace */
    GString *text;   /* its records as JSON Lines */
    GString *states; /* all changes of fields, as text */
    char *digest;    /* 32 digits */
    uint64_t records;
} recording;

enum { RECORD_WITH_CLOCKS = 1, RECORD_NO_STATE = 2, RECORD_SHORT_RUN = 4, RECORD_FEW_FRAMES = 8 };

/* Records several frames; with RECORD_SHORT_RUN, less than one. */
recording record_run(int flags);
void recording_clear(recording *r);

/* Replays a trace; `file` of the result is NULL. *fault describes damage, or is NULL; the caller
 * frees it. Returns false if the trace cannot be opened or replayed. */
bool replay_file(const char *file, recording *r, char **fault);

#endif
