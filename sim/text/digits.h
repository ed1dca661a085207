/* Numbers in text. The functions that append are for text that is written for each record: they are
 * much faster than printf. */
#ifndef DASIM_TEXT_DIGITS_H
#define DASIM_TEXT_DIGITS_H

#include <glib.h>
#include <stdint.h>

/* Both append `before` first. */
void append_unsigned(GString *out, const char *before, uint64_t value);
void append_signed(GString *out, const char *before, int64_t value);
/* With at least `width` characters, at most 20: `fill` stands before the digits. */
void append_padded(GString *out, uint64_t value, int width, char fill);

/* A new string with the first `length` bytes of `text`, but without digits and decimal points. Two
 * sentences that differ only in their numbers give the same string. Units stay, so "999 us" and
 * "1.00 ms" differ. */
char *without_numbers(const char *text, size_t length);

#endif
