/*
 * The random numbers of a step: a search tries every combination, one after the other. Numbers with
 * more than 256 values are 0. Usually they are the duration of a timer, which does not matter if
 * timers can expire at any moment: to find out, a search tries the others, or a few.
 */
#ifndef DASIM_EXPLORE_CHOICES_H
#define DASIM_EXPLORE_CHOICES_H

#include <stdint.h>

enum { CHOICES_MAX = 32, CHOICE_BOUND_MAX = 256, CHOICE_SAMPLES = 4 };

/* A number counts as large if its step would have more combinations with it. */
enum { COMBINATIONS_MAX = 1 << 15 };

typedef struct choices {
    uint64_t values[CHOICES_MAX], bounds[CHOICES_MAX];
    uint32_t count;        /* numbers that the step draws */
    uint32_t drawn;        /* so far */
    uint64_t combinations; /* of these numbers */
    uint32_t sample;       /* which values large numbers have; 0: they are 0 */
    bool tries_all;        /* `sample` is less than `large_values`; else than CHOICE_SAMPLES */
    uint64_t large_values; /* combinations of the large numbers so far; at most UINT32_MAX */
    bool has_drawn;        /* the algorithm has; what a crash loses is a choice, too */
    bool has_large;        /* the step draws a large number */
    uint32_t large_count;  /* large numbers that it has drawn so far */
    const int *line;       /* of the present draw, or 0; NULL: no line is known */
    int large_line;        /* of the first large number of the step */
    int64_t drawn_timer;   /* see node_steps_drawn_timer() */
    bool is_sampled;       /* some step has drawn a large number, and not all values were tried */
    bool is_partial;       /* other values were not tried, but matter */
} choices;

void choices_begin(choices *c); /* a new step */
/* The next combination. Returns false if all have been tried. */
bool choices_next(choices *c);
/* The same combination again. */
void choices_repeat(choices *c);

/* For world_set_chooser(); `self` is the choices. */
uint64_t choices_draw(void *self, uint32_t purpose, uint64_t subject, uint64_t n, uint64_t bound);

#endif
