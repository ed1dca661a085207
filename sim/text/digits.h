/* Integers in decimal, for text that is written for each record: much faster than printf. */
#ifndef DASIM_TEXT_DIGITS_H
#define DASIM_TEXT_DIGITS_H

#include <glib.h>
#include <stdint.h>

/* Both append `before` first. */
void append_unsigned(GString *out, const char *before, uint64_t value);
void append_signed(GString *out, const char *before, int64_t value);
/* With at least `width` characters, at most 20: `fill` stands before the digits. */
void append_padded(GString *out, uint64_t value, int width, char fill);

#endif
