/*
 * Numbers with units: "250ms", "50ppm", "4KiB", "10Mbit/s". They are converted exactly to integers:
 * a number between two steps of 1 ns, 1 ppb, 1 byte or 1 byte per second is an error.
 */
#ifndef DASIM_SCRIPT_UNITS_H
#define DASIM_SCRIPT_UNITS_H

#include <stddef.h>
#include <stdint.h>

typedef enum dimension {
    DIMENSION_NUMBER,   /* no unit; a string can only be "0" */
    DIMENSION_DURATION, /* ns; at most 100 years, also negative */
    DIMENSION_RATIO,    /* ppb */
    DIMENSION_BYTES,    /* bytes */
    DIMENSION_RATE,     /* bytes per second */
    DIMENSIONS
} dimension;

typedef struct quantity {
    dimension dimension;
    int64_t value;
} quantity;

typedef enum units_error {
    UNITS_FINE,
    UNITS_NO_NUMBER, /* "fast" */
    UNITS_NO_UNIT,   /* "5" */
    UNITS_UNKNOWN,   /* "5mss" */
    UNITS_TOO_FINE,  /* "0.5ns" */
    UNITS_TOO_LARGE, /* "1000000h" */
    UNITS_TOO_LONG   /* more than QUANTITY_LENGTH_MAX characters */
} units_error;

enum { QUANTITY_LENGTH_MAX = 255 }; /* so that a scenario cannot spend its time in the parser */

/* Sets `unit` (can be NULL) to the start of the unit in `text`. */
units_error quantity_parse(const char *text, quantity *q, const char **unit);

/* "1.5ms", "0.1%", "4KiB", "10MB/s": exact, at most 31 characters. */
const char *quantity_format(quantity q, char buffer[32]);

/* The same text for "1s" and "1000ms", and for "0" and "0%"; `text` itself if it has no unit. */
const char *quantity_spelling(const char *text, char buffer[32]);

/* Returns true if the dimension allows a value of this size. */
bool quantity_fits(quantity q);

/* Reads a number such as "12.5" or "1.25e+01" and multiplies it by `scale`, at least 1. The
 * result is rounded; UNITS_TOO_FINE if that would make it 0. Spaces around the number are
 * allowed; anything else after it is UNITS_UNKNOWN. */
units_error decimal_parse(const char *text, size_t size, int64_t scale, int64_t *value);

/* "a duration such as \"250ms\"". */
const char *dimension_expected(dimension d);

/* The unit that is probably meant, for example "Mbit/s" for "Mbps"; NULL: it is not clear. */
const char *unit_meant(const char *found, dimension d);
/* Iterates over all units: begin with i = 0. NULL: end. */
const char *unit_name(size_t i);
/* Iterates over the units that are also constants, as in 5 * ms: begin with i = 0 and pass the
 * result. */
size_t unit_constant(size_t i, const char **name, quantity *q); /* 0: end */

#endif
