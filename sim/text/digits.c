#include "text/digits.h"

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
