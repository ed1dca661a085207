/* The terms in which a node was the leader. Another node can claim one of them later. */
#ifndef DASIM_EXPLORE_LED_TERMS_H
#define DASIM_EXPLORE_LED_TERMS_H

#include <stdint.h>

enum { LED_TERMS = 8 }; /* older ones are forgotten */

/* A term has 64 bits, but only equality matters. So the search gives each one a small number. */
typedef struct led_terms {
    uint32_t terms[LED_TERMS]; /* the last one first; 0: none */
} led_terms;

#endif
