/*
 * The tags of the accesses to a memory that request() makes at one node. An answer names its access
 * by the tag, so no two pending accesses may have the same. Runs and searches use the same tags.
 *
 * An access has the usual tag if no other one is pending. That is 0, or REQUEST_TAG if a workload
 * or processes make accesses, too. Otherwise it has a new tag above REQUEST_TAG.
 */
#ifndef DASIM_BASE_ACCESS_TAGS_H
#define DASIM_BASE_ACCESS_TAGS_H

#include "base/service.h"

#include <stdint.h>

enum { REQUEST_TAG = 1000000 }; /* no other client has this tag, or a higher one */

typedef struct access_tags {
    uint32_t pending;  /* accesses that have no answer yet; a crash ends them */
    uint32_t overlaps; /* accesses so far that began while another one was pending */
    uint32_t op;       /* 1 + the request of the pending access with the usual tag; 0: none */
    uint32_t object;   /* of this access, or 0 */
} access_tags;

static inline uint32_t access_tags_next(const access_tags *t, uint32_t usual)
{
    return t->pending > 0 ? REQUEST_TAG + t->overlaps + 1 : usual;
}

/* An access begins. Returns its tag. */
static inline uint32_t access_tags_take(access_tags *t, uint32_t usual, uint32_t op,
                                        uint32_t object)
{
    const uint32_t tag = access_tags_next(t, usual);
    if (tag == usual) {
        t->op = op + 1;
        t->object = object;
    }
    t->overlaps += t->pending++ > 0;
    return tag;
}

/* The memory has answered an access of any client of the node. The answer can be a duplicate, or
 * that of an access from before a crash. So only one that fits its access frees the usual tag. */
static inline void access_tags_answer(access_tags *t, uint32_t usual, uint32_t indication,
                                      const dasim_access *done)
{
    if (done->tag == usual && t->op > 0 && access_ends(indication, t->op - 1) &&
        done->object == t->object) {
        t->op = t->object = 0;
        t->pending--;
    } else if (done->tag > REQUEST_TAG && t->pending > (t->op > 0)) {
        t->pending--;
    }
}

#endif
