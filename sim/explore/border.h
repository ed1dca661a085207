/*
 * Finds the value of a parameter at which a scenario stops being safe, without a range from
 * the user. It begins at a value, halves and doubles it until the verdict changes, and then looks
 * between both values. So it assumes that the verdict changes only once.
 */
#ifndef DASIM_EXPLORE_BORDER_H
#define DASIM_EXPLORE_BORDER_H

#include <stdint.h>

typedef enum border_verdict { BORDER_SAFE, BORDER_VIOLATED, BORDER_UNKNOWN } border_verdict;

typedef struct border_search {
    border_verdict (*judge)(void *context, int64_t value);
    void *context;
    /* Have all searches been fast? Those with smaller steps can need many more states. */
    bool (*is_fast)(void *context);
    /* First only multiples of `coarse` are tried, then of the power of ten below it. If both values
     * still differ by more than 1 % and the searches are fast, smaller steps follow. */
    int64_t coarse;
} border_search;

typedef struct border {
    int64_t safe, violated;
    bool is_done;   /* false: a search between them was inconclusive */
    bool is_coarse; /* closer values were not tried, because the searches are long */
} border;

/* `start`: above 0; `verdict`: that of `start`. Returns false if no border was found. */
bool border_find(const border_search *s, int64_t start, border_verdict verdict, border *found);

#endif
