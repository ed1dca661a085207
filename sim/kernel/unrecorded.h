/* Facts about the faults of a run that no record shows. The driver of the faults knows them,
 * properties need them, and a trace stores them at its end. */
#ifndef DASIM_KERNEL_UNRECORDED_H
#define DASIM_KERNEL_UNRECORDED_H

#include "kernel/record.h"

typedef enum prolonged_kind {
    PROLONGED_UNKNOWN, /* in an older trace */
    PROLONGED_CRASH,
    PROLONGED_PAUSE,
    PROLONGED_CUT
} prolonged_kind;

/* A crash, pause or cut has made an earlier one last longer. */
typedef struct prolonging {
    int64_t at; /* 0: never */
    prolonged_kind kind;
    uint32_t node, peer; /* of a cut: from and to; NOBODY: any node */
} prolonging;

typedef struct unrecorded_faults {
    prolonging last_prolonging;
    /* A rule for each() message has begun to drop or delay them, or a link loses all messages. */
    bool messages_fail_for_ever;
} unrecorded_faults;

#endif
