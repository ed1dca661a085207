/* The facts that setbacks.c collects, for setbacks_suspects.c and setbacks_reasons.c. */
#ifndef DASIM_CHECK_SETBACKS_INTERNAL_H
#define DASIM_CHECK_SETBACKS_INTERNAL_H

#include "check/followups.h"
#include "check/setbacks.h"

#include "base/map.h"

typedef struct setback {
    record record;
    request_id request; /* that has led to a lost message */
    uint64_t fault;     /* equal for all records of one fault; of a crash, its record */
    bool has_more;      /* in `first_losses` and `first_altered`: it has hit further messages */
} setback;

/* Of the messages on one way after which none arrived. */
typedef struct losses {
    setback first, last;
    setback original; /* the first one of those that `last` repeats, or `last` itself */
} losses;

/* The messages on one way that arrived changed or corrupt. */
typedef struct alterations {
    setback first, last; /* of kind FAULT_ALTERED */
} alterations;

/* A message that the `loss` of a link has hit, and those that were sent on its way after that. A
 * message that gets through can wait for ever without a record, so the row counts the SENDs. */
typedef struct loss_row {
    record first, last;    /* of kind LOST */
    uint64_t sent, lost;   /* counts */
    uint64_t last_send;    /* record */
    bool has_several_hops; /* they were lost on different links of their route */
} loss_row;

struct setbacks {
    uint32_t components; /* bits */
    bool is_separate;    /* see setbacks_separate() */
    uint32_t below;      /* `components`, and those that they use */
    uint64_t partition;  /* the record of the last one */
    record last_cut;     /* the second half of a cut in both directions can follow it */
    map first_losses;    /* fault -> setback, even if later messages have arrived */
    map hit_requests;    /* of the first losses of outages: record -> 1 if it was served */
    map lost;            /* way of a message -> losses */
    map altered;         /* way of a message -> alterations */
    map first_altered;   /* fault -> setback */
    map rows;            /* key_of_way() -> loss_row */
    map cuts;            /* link, whose ends can be NOBODY -> the fault that cuts it now */
    map faults;          /* fault -> record, the first ones of the run; crashes are in `stops` */
    map lossy_pairs;     /* key_of_pair() -> 1: a message between these nodes was lost */
    map crashes;         /* node -> the record of its last crash */
    GArray *stops;       /* record: crashes, and pauses that have not ended */
    bool *is_paused;     /* by node */
    uint64_t
        *missed; /* by node: the last record of a message, of any component, that found it down */
    /* node -> setback: its last message of a component below that a cut or partition has lost */
    map cut_off;
    uint32_t used; /* a bit for each component that another one uses */
    map indicated; /* node and such a component -> the record of its last indication */
    followups *followups;
    reason_notes *notes;   /* only during judge() */
    prolonging prolonging; /* the same */
    bool is_cut;           /* a failure has ended the run, which explains any wait */
};

/* Some faults have no record in the run. A record of one of these kinds stands for them. */
enum {
    FAULT_NOT_JOINED = RECORD_BOOT, /* number, at: of the first message that the node has missed */
    FAULT_PROLONGING = RECORD_NOTE, /* only `at` */
    FAULT_ALTERED = RECORD_KINDS    /* a RECEIVE, but `node` is the sender, as in a LOST */
};
enum { CUT_BOTH_WAYS = 1 }; /* the `type` of a record in `faults` */

static inline uint64_t key_of_link(uint32_t from, uint32_t to)
{
    return (uint64_t)(from + 1) << 32 | (to + 1); /* NOBODY becomes 0 */
}

static inline uint64_t key_of_pair(uint32_t a, uint32_t b)
{
    return (uint64_t)MIN(a, b) << 32 | MAX(a, b);
}

static inline uint64_t key_of_way(const record *r, uint32_t from, uint32_t to)
{
    uint64_t nodes = (uint64_t)(from & 0xFFFFFF) << 24 | (to & 0xFFFFFF);
    return nodes << 15 | (uint64_t)(r->component & 31) << 10 | (r->type & 1023);
}

/* With more than 2^24 nodes, or if requests are separate, two ways can have the same key; then the
 * answer is less exact. */
static inline uint64_t way_of(const setbacks *s, const record *r, uint32_t from, uint32_t to)
{
    static const uint64_t spread = UINT64_C(0x9E3779B97F4A7C15);
    uint64_t way = key_of_way(r, from, to);
    return s->is_separate ? way ^ followups_request(s->followups, r->cause).record * spread : way;
}

enum { SUSPECTS_MAX = 3 };

typedef struct suspect {
    record record;
    uint64_t fault;
    closeness closeness;
    const record *crash; /* `record` is the only message that this crash has lost; or NULL */
    bool is_doubtful;    /* even if there is no other fault */
} suspect;

typedef struct suspects {
    suspect closest[SUSPECTS_MAX];
    uint32_t count;
    bool has_more;
    record silence;      /* its node sent nothing; number 0: none */
    moment_of_run since; /* the wait has been without hope */
} suspects;

/* No message waits for the node of this crash or pause, and none was sent to it or by it later. */
bool setbacks_is_unnoticed(const setbacks *s, const record *r);

/* `overdue`: the overdue message of followups_delays(); number 0: none. */
suspects setbacks_suspects(const setbacks *s, const world *w, const endless_wait *wait,
                           const record *overdue);
/* The crash with this record; NULL: none is known. */
const record *setbacks_crash(const setbacks *s, uint64_t number);
/* If the message was lost by chance or by a rule while its receiver was down, and that node has not
 * started again: the record of its crash. Otherwise 0. */
uint64_t setbacks_crash_of_receiver(const setbacks *s, const world *w, const record *loss);
/* Is the record a fault that still lasts, or a loss because of such a fault? */
bool setback_lasts(const world *w, const record *r);

#endif
