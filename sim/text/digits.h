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

/* A new string in which '#' stands for each number and its unit. So "999 us" and "1.00 ms" give the
 * same string. */
char *without_numbers(const char *text);
/* A new string in which "some time" stands for each number with a unit of time. */
char *without_times(const char *text);
/* Do the texts differ only in numbers, before the first of the characters in `ends`? */
bool have_same_words(const char *a, const char *b, const char *ends);

#endif
