/* The facts that setbacks.c collects, and setbacks_reasons.c searches. */
#ifndef DASIM_CHECK_SETBACKS_INTERNAL_H
#define DASIM_CHECK_SETBACKS_INTERNAL_H

#include "check/followups.h"
#include "check/setbacks.h"

#include "base/map.h"

typedef struct lost_message {
    record record;
    request_id request;
} lost_message;

/* Of the messages on one way after which none arrived. */
typedef struct losses {
    lost_message first, last;
    uint64_t in_a_row; /* the last ones that the `loss` of the link has hit */
    int64_t row_since;
    bool has_several_hops; /* these were lost on different links of their route */
} losses;

typedef struct last_crash {
    record record;
    uint64_t last_message; /* that its node had sent or been sent until then */
} last_crash;

struct setbacks {
    uint32_t components; /* bits */
    bool is_separate;    /* see setbacks_separate() */
    bool prefers_own;    /* see setbacks_prefer_own_losses() */
    uint64_t served;     /* the latest beginning of a request that was served */
    map lost;            /* way of a message -> losses */
    map last_lost;       /* receiver and component -> record, even if later messages have arrived */
    map crashes;         /* node -> last_crash */
    GArray *stops;       /* record: crashes, and pauses that have not ended; after `served` */
    bool *is_paused;     /* by node */
    uint64_t
        *missed; /* by node: the last record of a message, of any component, that found it down */
    map granted; /* resource -> as `served`; only for grants after the first loss */
    uint64_t loss_count;
    record last_loss;
    followups *followups;
    map *named; /* only during judge() */
};

/* With more than 2^24 nodes, or if requests are separate, two ways can have the same key; then the
 * answer is less exact. */
static inline uint64_t way_of(const setbacks *s, const record *r, uint32_t from, uint32_t to)
{
    static const uint64_t spread = UINT64_C(0x9E3779B97F4A7C15);
    uint64_t nodes = (uint64_t)(from & 0xFFFFFF) << 24 | (to & 0xFFFFFF);
    uint64_t way = nodes << 15 | (uint64_t)(r->component & 31) << 10 | (r->type & 1023);
    return s->is_separate ? way ^ followups_request(s->followups, r->cause).record * spread : way;
}

#endif
