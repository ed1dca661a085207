/* What dasim knows about the program of a node. external.c changes it during the run, and
 * external_reasons.c reads it afterwards. */
#ifndef DASIM_SCRIPT_EXTERNAL_INTERNAL_H
#define DASIM_SCRIPT_EXTERNAL_INTERNAL_H

#include "script/external.h"
#include "script/external_requests.h"

enum { OPEN_MAX = 64, SENT_MAX = 16, STRAY_MAX = 16, REMARK_SIZE = 124 };

#define FLUSH_HINT "does it write each line at once, as with flush=True or fflush(stdout)?"

/* An answer to a request that is no longer open. */
typedef struct ignored_answer {
    uint64_t number; /* its in_reply_to; 0: there is no such answer */
    char type[TYPE_SIZE];
} ignored_answer;

/* What a program has written to its standard error, in the order of importance. */
typedef enum remark_kind {
    REMARK_NONE,
    REMARK_TEXT,
    REMARK_ERROR,  /* the line that belongs to a stack trace */
    REMARK_WARNING /* dasim itself has added it */
} remark_kind;

typedef struct external_state {
    open_request open[OPEN_MAX];
    open_request sent[SENT_MAX];      /* the last ones, each at its number modulo SENT_MAX */
    ignored_answer last_ignored;      /* since the last answer that the client has taken */
    ignored_answer strays[STRAY_MAX]; /* a ring of the last ones that were not meant for it */
    uint64_t stray_count;
    uint64_t init, topology;      /* the numbers of these requests; 0: there was none */
    int64_t wake, stepped;        /* of the pending TIMER_WAKE, as in its request; wake 0: none */
    int64_t last;                 /* when the program got its last line */
    uint32_t at_once;             /* lines at this time, since the last request of the client */
    uint32_t requests_at_once;    /* of the client, at this time */
    uint16_t written;             /* the program has written a line */
    uint16_t lacks_source;        /* a message to a node had no valid `src` */
    uint16_t remark_kind;         /* the most important one that it has written */
    uint16_t may_need_files;      /* one of its errors can come from an attempt to change a file */
    uint32_t is_ready;            /* it has answered init; until then, requests wait */
    uint16_t owes_topology;       /* it has got the topology, but not answered it */
    uint16_t needs_topology;      /* it broadcasts, and has not got the topology yet */
    uint16_t sleeps;              /* it waits for a time, too, not only for the next line */
    uint8_t is_busy;              /* it is in a busy wait */
    uint8_t has_input;            /* it has not read all of its lines */
    char remark[REMARK_SIZE];     /* the first one of this kind */
    char last_error[REMARK_SIZE]; /* the last REMARK_ERROR */
    char service_error[60];       /* why a service could not understand a request; "": none */
} external_state;

/* The stack must contain a component that consists of programs. */
const external_state *external_state_of(const world *w, uint32_t node);

static inline bool has_open_request(const external_state *my)
{
    bool has = false;
    for (const open_request *r = my->open; r < my->open + OPEN_MAX; r++) {
        has |= r->number != 0;
    }
    return has;
}

#endif
