#include "text/json.h"

#include "text/order.h"

#include <glib.h>
#include <stdckdint.h>
#include <stdlib.h>
#include <string.h>

static const char *skip_blanks(const char *p)
{
    return p + strspn(p, " \t\r\n");
}

/* These functions return the end of what begins at p, or NULL if it is no JSON. */
static const char *skip_string(const char *p)
{
    if (*p++ != '"') {
        return NULL;
    }
    while (*p != '"') {
        p += *p == '\\';
        if ((unsigned char)*p < ' ') {
            return NULL;
        }
        p++;
    }
    return p + 1;
}

static const char *skip_word(const char *p)
{
    static const char *const words[] = {"true", "false", "null"};
    for (size_t i = 0; i < sizeof words / sizeof *words; i++) {
        if (strncmp(p, words[i], strlen(words[i])) == 0) {
            return p + strlen(words[i]);
        }
    }
    size_t digits = strspn(p + (*p == '-'), "0123456789");
    return digits > 0 ? p + strspn(p, "+-.0123456789eE") : NULL;
}

static const char *skip_name(const char *p)
{
    p = skip_string(skip_blanks(p));
    p = p ? skip_blanks(p) : NULL;
    return p && *p == ':' ? skip_blanks(p + 1) : NULL;
}

/* `last`: the last part that was read; it is the wrong one if the result is NULL. */
static const char *skip_nested(const char *p, int depth, json_mistake *last);

static const char *skip_list(const char *p, int depth, json_mistake *last)
{
    bool is_object = *p == '{';
    const char end = is_object ? '}' : ']';
    p = skip_blanks(p + 1);
    if (*p == end) {
        return p + 1;
    }
    for (;; p++) {
        last->at = skip_blanks(p);
        p = is_object ? skip_name(p) : p;
        p = p ? skip_nested(p, depth + 1, last) : NULL;
        if (p == NULL) {
            return NULL;
        }
        last->at = p = skip_blanks(p);
        if (*p != ',') {
            return *p == end ? p + 1 : NULL;
        }
    }
}

static const char *skip_nested(const char *p, int depth, json_mistake *last)
{
    last->at = p = skip_blanks(p);
    if (*p == '{' || *p == '[') {
        last->is_too_deep = depth >= JSON_DEPTH_MAX;
        return last->is_too_deep ? NULL : skip_list(p, depth, last);
    }
    return *p == '"' ? skip_string(p) : skip_word(p);
}

static const char *skip_value(const char *p)
{
    return skip_nested(p, 0, &(json_mistake){0});
}

json_mistake json_find_mistake(const char *text)
{
    json_mistake last = {.at = text};
    const char *end = *skip_blanks(text) == '{' ? skip_nested(text, 0, &last) : NULL;
    if (end) {
        last.at = *skip_blanks(end) == '\0' ? NULL : skip_blanks(end);
    }
    return last;
}

bool json_is_object(const char *text)
{
    return json_find_mistake(text).at == NULL;
}

const char *json_member(const char *object, const char *name)
{
    char text[64];
    const char *p = object ? skip_blanks(object) : "";
    if (*p != '{' || *skip_blanks(p + 1) == '}') {
        return NULL;
    }
    do {
        const char *found = skip_blanks(p + 1), *value = skip_name(found);
        if (json_string(found, text, sizeof text) && strcmp(text, name) == 0) {
            return value;
        }
        p = skip_blanks(skip_value(value));
    } while (*p == ',');
    return NULL;
}

const char *json_element(const char *list, const char *previous)
{
    if (previous) {
        previous = skip_blanks(skip_value(previous));
        return *previous == ',' ? skip_blanks(previous + 1) : NULL;
    }
    const char *first = list && *list == '[' ? skip_blanks(list + 1) : "]";
    return *first == ']' ? NULL : first;
}

const char *json_next_value(const char *object, const char *previous)
{
    const char *p = previous ? skip_blanks(skip_value(previous))
                    : object ? skip_blanks(object)
                             : "";
    const bool has_more = previous ? *p == ',' : *p == '{' && *skip_blanks(p + 1) != '}';
    return has_more ? skip_name(skip_blanks(p + 1)) : NULL;
}

size_t json_size(const char *value)
{
    return (size_t)(skip_value(value) - value);
}

void json_copy(const char *value, char *to)
{
    const char *end = skip_value(value);
    for (const char *p = value; p < end;) {
        const char *next = *p == '"' ? skip_string(p) : p + 1;
        if (strchr(" \t\r\n", *p) == NULL) {
            to = (char *)memcpy(to, p, (size_t)(next - p)) + (next - p);
        }
        p = next;
    }
    *to = '\0';
}

/* The number in the escape sequence \uXXXX at p; -1: there is none. */
static long read_code(const char *p)
{
    char digits[5] = "";
    if (p[0] != '\\' || p[1] != 'u' || strspn(p + 2, "0123456789abcdefABCDEF") < 4) {
        return -1;
    }
    return strtol(memcpy(digits, p + 2, 4), NULL, 16);
}

/* Reads a byte or an escape sequence of a string, and moves *p to the next one. Returns the number
 * of its bytes in UTF-8. */
static size_t read_character(const char **p, char to[4])
{
    static const char letters[] = "bfnrt", controls[] = "\b\f\n\r\t";
    long code = read_code(*p);
    if (code < 0) {
        const char *letter = **p == '\\' ? strchr(letters, *++*p) : NULL;
        to[0] = letter ? controls[letter - letters] : **p;
        ++*p;
        return 1;
    }
    *p += 6;
    if (code >> 10 == 0xD800 >> 10 && read_code(*p) >= 0xDC00 && read_code(*p) <= 0xDFFF) {
        code = 0x10000 + ((code & 0x3FF) << 10 | (read_code(*p) & 0x3FF)); /* a surrogate pair */
        *p += 6;
    }
    size_t size = code < 0x80 ? 1 : code < 0x800 ? 2 : code < 0x10000 ? 3 : 4;
    for (size_t i = size - 1; i > 0; i--, code >>= 6) {
        to[i] = (char)(0x80 | (code & 0x3F));
    }
    to[0] = (char)(size == 1 ? code : (0xFF00 >> size & 0xFF) | code);
    return size;
}

bool json_string(const char *value, char *to, size_t size)
{
    size_t length = 0;
    if (value == NULL || *value++ != '"') {
        return false;
    }
    while (*value != '"') {
        char bytes[4];
        size_t more = read_character(&value, bytes);
        if (length + more >= size || bytes[0] == '\0') {
            to[0] = '\0';
            return false;
        }
        memcpy(to + length, bytes, more);
        length += more;
    }
    to[length] = '\0';
    return true;
}

static void append_normal_string(GString *text, const char *p)
{
    g_string_append_c(text, *p++);
    while (*p != '"') {
        char bytes[4];
        size_t size = read_character(&p, bytes);
        if ((unsigned char)bytes[0] < ' ' || bytes[0] == '"' || bytes[0] == '\\') {
            g_string_append_printf(text, "\\u%04x", (unsigned)bytes[0]);
        } else {
            g_string_append_len(text, bytes, (gssize)size);
        }
    }
    g_string_append_c(text, '"');
}

static void append_normal(GString *text, const char *value);

static void append_normal_object(GString *text, const char *p)
{
    GPtrArray *members = g_ptr_array_new_with_free_func(g_free);
    while (*p != '}' && *skip_blanks(p + 1) != '}') {
        const char *name = skip_blanks(p + 1), *value = skip_name(name);
        GString *member = g_string_new(NULL);
        append_normal_string(member, name);
        g_string_append_c(member, ':');
        append_normal(member, value);
        g_ptr_array_add(members, g_string_free(member, FALSE));
        p = skip_blanks(skip_value(value));
    }
    g_ptr_array_sort(members, compare_strings);
    g_string_append_c(text, '{');
    for (guint i = 0; i < members->len; i++) {
        g_string_append_printf(text, "%s%s", i > 0 ? "," : "", (const char *)members->pdata[i]);
    }
    g_string_append_c(text, '}');
    g_ptr_array_free(members, TRUE);
}

static void append_normal(GString *text, const char *value)
{
    if (*value == '{') {
        append_normal_object(text, value);
    } else if (*value == '[') {
        const char *first = json_element(value, NULL);
        g_string_append_c(text, '[');
        for (const char *e = first; e; e = json_element(value, e)) {
            g_string_append(text, e == first ? "" : ",");
            append_normal(text, e);
        }
        g_string_append_c(text, ']');
    } else if (*value == '"') {
        append_normal_string(text, value);
    } else {
        g_string_append_len(text, value, skip_word(value) - value);
    }
}

char *json_normal(const char *value)
{
    if (value == NULL) {
        return NULL;
    }
    GString *text = g_string_new(NULL);
    append_normal(text, value);
    return g_string_free(text, FALSE);
}

bool json_is_null(const char *value)
{
    return value && strncmp(value, "null", 4) == 0;
}

/* Returns false if the result has more than 64 bits. */
static bool append_digit(uint64_t *number, int digit)
{
    return !ckd_mul(number, *number, 10) && !ckd_add(number, *number, digit);
}

/* A double would round large numbers, and fractions that are nearly whole. */
bool json_number(const char *value, uint64_t *number)
{
    if (value == NULL || *value < '0' || *value > '9') {
        return false;
    }
    const long whole = (long)strspn(value, "0123456789");
    const char *end = value + whole;
    end += *end == '.' ? 1 + strspn(end + 1, "0123456789") : 0;
    const long exponent = *end == 'e' || *end == 'E' ? strtol(end + 1, NULL, 10) : 0;
    long before_point = whole + CLAMP(exponent, INT32_MIN / 2, INT32_MAX / 2); /* digits to come */
    uint64_t sum = 0;
    bool good = true;
    for (const char *p = value; p < end && good; p++) {
        good = *p == '.' || (before_point-- > 0 ? append_digit(&sum, *p - '0') : *p == '0');
    }
    while (good && sum > 0 && before_point-- > 0) {
        good = append_digit(&sum, 0);
    }
    if (good) {
        *number = sum;
    }
    return good;
}

bool json_integer(const char *value, int64_t *number)
{
    uint64_t size = 0;
    bool is_negative = value && *value == '-';
    if (!json_number(value + is_negative, &size) || size > (uint64_t)INT64_MAX + is_negative) {
        return false;
    }
    *number = (int64_t)(is_negative ? -size : size);
    return true;
}
