/* What other folders must know about the properties of decisions. */
#ifndef DASIM_CHECK_DECISIONS_H
#define DASIM_CHECK_DECISIONS_H

#include "check/property.h"

#define STRONG_VALIDITY "the correct nodes decide no other value if they all propose the same"

/* With Byzantine nodes, `validity` is strong validity. A later proposal can make it true again, so
 * only a run with all its proposals violates it. judge() assumes that no proposal follows. */
static inline bool is_strong_validity(const property *p, const world_config *config)
{
    return p == &validity && config->byzantine.count > 0;
}

#endif
