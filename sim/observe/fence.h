/*
 * Which accesses does a resource reject because of their fencing tokens? This rule is for the
 * metrics and for the property fencing_safe.
 *
 * The resource rejects a writer if it has accepted any client with a larger token. It rejects a
 * reader only if it has accepted a writer with a larger token: readers do each other no harm.
 */
#ifndef DASIM_OBSERVE_FENCE_H
#define DASIM_OBSERVE_FENCE_H

#include <stdint.h>

/* The largest tokens that one resource has accepted. */
typedef struct fence {
    uint64_t of_all, of_writers;
} fence;

/* The smallest token that the resource accepts from a reader or from a writer. It never falls. */
static inline uint64_t fence_minimum(const fence *f, bool reads)
{
    return reads ? f->of_writers : f->of_all;
}

/* Returns true if the resource accepts the access. A rejected access changes nothing. */
static inline bool fence_access(fence *f, uint64_t token, bool reads)
{
    if (token < fence_minimum(f, reads)) {
        return false;
    }
    f->of_all = token > f->of_all ? token : f->of_all;
    f->of_writers = reads ? f->of_writers : token;
    return true;
}

#endif
