#include "text/digits.h"

#include <stdbool.h>

void append_padded(GString *out, uint64_t value, int width, char fill)
{
    char digits[20], *end = digits + sizeof digits, *first = end;
    do {
        *--first = (char)('0' + value % 10);
        value /= 10;
    } while (value > 0);
    while (end - first < width && first > digits) {
        *--first = fill;
    }
    g_string_append_len(out, first, end - first);
}

void append_unsigned(GString *out, const char *before, uint64_t value)
{
    if (*before) {
        g_string_append(out, before);
    }
    append_padded(out, value, 0, ' ');
}

void append_signed(GString *out, const char *before, int64_t value)
{
    if (value < 0) {
        g_string_append(out, before);
        append_unsigned(out, "-", -(uint64_t)value);
    } else {
        append_unsigned(out, before, (uint64_t)value);
    }
}

char *without_numbers(const char *text, size_t length)
{
    char *letters = g_malloc(length + 1), *end = letters;
    for (size_t i = 0; i < length; i++) {
        bool is_point = text[i] == '.' && i + 1 < length && g_ascii_isdigit(text[i + 1]);
        if (!is_point && !g_ascii_isdigit(text[i])) {
            *end++ = text[i];
        }
    }
    *end = '\0';
    return letters;
}
