/* The types of declared fields (dasim.h). */
#ifndef DASIM_BASE_FIELD_TYPES_H
#define DASIM_BASE_FIELD_TYPES_H

#include <dasim.h>

/* The bytes of one value. The type must be less than DASIM_TYPES. */
static inline uint32_t field_type_size(dasim_type type)
{
    static const uint32_t sizes[DASIM_TYPES] = {
        [DASIM_BOOL] = 1, [DASIM_U8] = 1,  [DASIM_U16] = 2,  [DASIM_U32] = 4,  [DASIM_U64] = 8,
        [DASIM_I32] = 4,  [DASIM_I64] = 8, [DASIM_NODE] = 4, [DASIM_TIME] = 8, [DASIM_STAMP] = 8,
    };
    return sizes[type];
}

#endif
