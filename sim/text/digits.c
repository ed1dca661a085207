#include "text/digits.h"

#include <string.h>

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

/* Skips the number at the start of the text, and its unit: "-3", "1.5e+09", "20ms", "1.25 s". */
static const char *after_number(const char *text)
{
    static const char *const units[] = {" ns", " us", " ms", " s", " min", " h"};
    text++;
    while (g_ascii_isalnum(*text) ||
           ((*text == '.' || (*text == '+' && text[-1] == 'e')) && g_ascii_isdigit(text[1]))) {
        text++;
    }
    for (size_t i = 0; i < G_N_ELEMENTS(units); i++) {
        const size_t length = strlen(units[i]);
        if (strncmp(text, units[i], length) == 0 && !g_ascii_isalnum(text[length])) {
            return text + length;
        }
    }
    return text;
}

char *without_numbers(const char *text)
{
    GString *out = g_string_new(NULL);
    while (*text != '\0') {
        const bool is_number = g_ascii_isdigit(text[*text == '-']);
        g_string_append_c(out, is_number ? '#' : *text);
        text = is_number ? after_number(text) : text + 1;
    }
    return g_string_free(out, FALSE);
}

char *without_times(const char *text)
{
    GString *out = g_string_new(NULL);
    while (*text != '\0') {
        const size_t size = g_ascii_isdigit(*text) ? (size_t)(after_number(text) - text) : 1;
        if (size > 1 && memchr(text, ' ', size)) {
            g_string_append(out, "some time");
        } else {
            g_string_append_len(out, text, (gssize)size);
        }
        text += size;
    }
    return g_string_free(out, FALSE);
}

bool have_same_words(const char *a, const char *b, const char *ends)
{
    char *words_a = without_numbers(a), *words_b = without_numbers(b);
    const size_t length = strcspn(words_a, ends);
    const bool is_same = length == strcspn(words_b, ends) && strncmp(words_a, words_b, length) == 0;
    g_free(words_b);
    g_free(words_a);
    return is_same;
}
