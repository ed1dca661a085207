/* A string consists of digits, a point, more digits and a unit. All digits form one integer, so
 * that no value is rounded: value = digits * multiplier / (divisor * 10^decimals), without
 * remainder. */
#include "script/units.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

typedef struct unit {
    const char *name;
    dimension dimension;
    int64_t multiplier, divisor;
    const char *constant; /* name of the global constant; NULL: none */
} unit;

#define DIGITS_MAX UINT64_C(1000000000000000000) /* times 10 still fits */
enum { DECIMALS_MAX = 18 };
enum { EXPONENT_MAX = 100 }; /* from here on, every number but 0 is too large or too fine */

#define SECOND INT64_C(1000000000)
#define MOST ((INT64_C(1) << 62) - 1) /* two of them can be added */
#define CENTURY (INT64_C(36525) * 86400 * SECOND)

static const unit units[] = {
    {"ns", DIMENSION_DURATION, 1, 1, "ns"},
    {"us", DIMENSION_DURATION, 1000, 1, "us"},
    {"ms", DIMENSION_DURATION, 1000000, 1, "ms"},
    {"s", DIMENSION_DURATION, SECOND, 1, "s"},
    {"min", DIMENSION_DURATION, 60 * SECOND, 1, NULL},
    {"h", DIMENSION_DURATION, 3600 * SECOND, 1, NULL},
    {"%", DIMENSION_RATIO, 10000000, 1, "percent"},
    {"ppm", DIMENSION_RATIO, 1000, 1, "ppm"},
    {"ppb", DIMENSION_RATIO, 1, 1, "ppb"},
    {"B", DIMENSION_BYTES, 1, 1, NULL},
    {"kB", DIMENSION_BYTES, 1000, 1, NULL},
    {"MB", DIMENSION_BYTES, 1000000, 1, NULL},
    {"GB", DIMENSION_BYTES, 1000000000, 1, NULL},
    {"KiB", DIMENSION_BYTES, 1024, 1, "KiB"},
    {"MiB", DIMENSION_BYTES, 1048576, 1, "MiB"},
    {"GiB", DIMENSION_BYTES, 1073741824, 1, "GiB"},
    {"B/s", DIMENSION_RATE, 1, 1, NULL},
    {"kB/s", DIMENSION_RATE, 1000, 1, NULL},
    {"MB/s", DIMENSION_RATE, 1000000, 1, NULL},
    {"GB/s", DIMENSION_RATE, 1000000000, 1, NULL},
    {"KiB/s", DIMENSION_RATE, 1024, 1, NULL},
    {"MiB/s", DIMENSION_RATE, 1048576, 1, NULL},
    {"GiB/s", DIMENSION_RATE, 1073741824, 1, NULL},
    {"bit/s", DIMENSION_RATE, 1, 8, NULL},
    {"kbit/s", DIMENSION_RATE, 1000, 8, NULL},
    {"Mbit/s", DIMENSION_RATE, 1000000, 8, NULL},
    {"Gbit/s", DIMENSION_RATE, 1000000000, 8, NULL},
};
enum { UNITS = sizeof units / sizeof units[0] };

typedef struct decimal {
    bool negative;
    uint64_t digits;
    int decimals; /* number of digits after the point, minus the exponent */
} decimal;

/* Reads "-12.50" as -125 with 1 decimal, and sets `end` to the next character. */
static units_error read_decimal(const char *text, const char *stop, decimal *d, const char **end)
{
    *d = (decimal){.negative = text < stop && *text == '-'};
    const char *first = text + d->negative, *at = first, *point = NULL;
    for (; at < stop && ((*at >= '0' && *at <= '9') || (*at == '.' && !point)); at++) {
        point = *at == '.' ? at : point;
    }
    *end = at;
    if (at == first || at[-1] == '.') {
        return UNITS_NO_NUMBER;
    }
    while (point && at[-1] == '0') {
        at--; /* zeros at the end do not change the value */
    }
    for (const char *c = first; c < at; c++) {
        if (c == point) {
            continue;
        }
        bool in_fraction = point && c > point;
        if (d->digits >= DIGITS_MAX || d->decimals == DECIMALS_MAX) {
            return in_fraction ? UNITS_TOO_FINE : UNITS_TOO_LARGE;
        }
        d->digits = d->digits * 10 + (uint64_t)(*c - '0');
        d->decimals += in_fraction;
    }
    return UNITS_FINE;
}

static units_error scale(const decimal *d, int64_t multiplier, int64_t divisor, int64_t *value)
{
    unsigned __int128 product = (unsigned __int128)d->digits * (uint64_t)multiplier;
    int decimals = product > 0 ? d->decimals : 0;
    for (; decimals > 0 && product % 10 == 0; decimals--) {
        product /= 10;
    }
    if (decimals > 0 || product % (uint64_t)divisor != 0) {
        return UNITS_TOO_FINE;
    }
    product /= (uint64_t)divisor;
    for (; decimals < 0 && product <= (uint64_t)MOST; decimals++) {
        product *= 10;
    }
    if (product > (uint64_t)MOST) {
        return UNITS_TOO_LARGE;
    }
    *value = d->negative ? -(int64_t)product : (int64_t)product;
    return UNITS_FINE;
}

bool quantity_fits(quantity q)
{
    int64_t max = q.dimension == DIMENSION_DURATION ? CENTURY : MOST;
    return q.value >= -max && q.value <= max;
}

units_error quantity_parse(const char *text, quantity *q, const char **unit_at)
{
    decimal d;
    const char *at;
    const size_t length = strnlen(text, QUANTITY_LENGTH_MAX + 1);
    if (length > QUANTITY_LENGTH_MAX) {
        return UNITS_TOO_LONG;
    }
    units_error error = read_decimal(text, text + length, &d, &at);
    if (error == UNITS_NO_NUMBER || text[d.negative] == '.') { /* only data files can have ".5" */
        return UNITS_NO_NUMBER;
    }
    at += *at == ' ';
    if (unit_at) {
        *unit_at = at;
    }
    if (error != UNITS_FINE) {
        return error;
    }
    if (*at == '\0') {
        *q = (quantity){DIMENSION_NUMBER, 0};
        return d.digits == 0 ? UNITS_FINE : UNITS_NO_UNIT;
    }
    for (size_t i = 0; i < UNITS; i++) {
        if (strcmp(at, units[i].name) == 0) {
            q->dimension = units[i].dimension;
            error = scale(&d, units[i].multiplier, units[i].divisor, &q->value);
            return error != UNITS_FINE ? error : quantity_fits(*q) ? error : UNITS_TOO_LARGE;
        }
    }
    return UNITS_UNKNOWN;
}

/* Applies an exponent such as "e-03" to `d`. Returns the character after it, or `text` if there is
 * no exponent. */
static const char *read_exponent(const char *text, const char *stop, decimal *d)
{
    if (stop - text < 2 || (*text != 'e' && *text != 'E')) {
        return text;
    }
    const char *first = text + 1 + (text[1] == '+' || text[1] == '-'), *at = first;
    int exponent = 0;
    for (; at < stop && *at >= '0' && *at <= '9'; at++) {
        exponent = exponent < EXPONENT_MAX ? exponent * 10 + (*at - '0') : exponent;
    }
    d->decimals += text[1] == '-' ? exponent : -exponent;
    return at > first ? at : text;
}

/* To the nearest integer, but not to 0. */
static units_error scale_rounded(const decimal *d, int64_t multiplier, int64_t *value)
{
    const units_error error = scale(d, multiplier, 1, value);
    if (error != UNITS_TOO_FINE) {
        return error;
    }
    unsigned __int128 product = (unsigned __int128)d->digits * (uint64_t)multiplier;
    for (int decimals = d->decimals; decimals > 1; decimals--) {
        product /= 10;
    }
    product = (product + 5) / 10;
    if (product == 0 || product > (uint64_t)MOST) {
        return product == 0 ? UNITS_TOO_FINE : UNITS_TOO_LARGE;
    }
    *value = d->negative ? -(int64_t)product : (int64_t)product;
    return UNITS_FINE;
}

units_error decimal_parse(const char *text, size_t size, int64_t multiplier, int64_t *value)
{
    const char *stop = text + size, *end;
    while (text < stop && (*text == ' ' || *text == '\t')) {
        text++;
    }
    while (stop > text && (stop[-1] == ' ' || stop[-1] == '\t')) {
        stop--;
    }
    decimal d;
    units_error error = read_decimal(text, stop, &d, &end);
    if (error != UNITS_NO_NUMBER && read_exponent(end, stop, &d) != stop) {
        return UNITS_UNKNOWN;
    }
    const bool has_enough_digits = error == UNITS_TOO_FINE && d.digits >= 1000000000000;
    return error == UNITS_FINE || has_enough_digits ? scale_rounded(&d, multiplier, value) : error;
}

/* Prints value / step exactly, without zeros at the end. */
static void print_scaled(int64_t value, int64_t step, const char *name, char buffer[32])
{
    uint64_t size = value < 0 ? -(uint64_t)value : (uint64_t)value;
    uint64_t whole = size / (uint64_t)step, rest = size % (uint64_t)step;
    int length = snprintf(buffer, 32, "%s%llu", value < 0 ? "-" : "", (unsigned long long)whole);
    if (rest > 0) {
        buffer[length++] = '.';
        for (uint64_t tenth = (uint64_t)step / 10; rest > 0; tenth /= 10) {
            buffer[length++] = (char)('0' + rest / tenth);
            rest %= tenth;
        }
    }
    snprintf(buffer + length, 32 - (size_t)length, "%s", name);
}

const char *quantity_format(quantity q, char buffer[32])
{
    uint64_t size = q.value < 0 ? -(uint64_t)q.value : (uint64_t)q.value;
    if (q.dimension == DIMENSION_DURATION) {
        size_t i = size >= SECOND ? 3 : size >= 1000000 ? 2 : size >= 1000 ? 1 : 0;
        print_scaled(q.value, units[i].multiplier, units[i].name, buffer);
    } else if (q.dimension == DIMENSION_RATIO) {
        size_t i = size >= 1000000 ? 6 : size >= 1000 ? 7 : 8;
        print_scaled(q.value, units[i].multiplier, units[i].name, buffer);
    } else if (q.dimension == DIMENSION_BYTES) {
        size_t i = size % 1048576 == 0 ? 14 : size % 1024 == 0 ? 13 : 9;
        i = size == 0 ? 9 : i;
        print_scaled(q.value, units[i].multiplier, units[i].name, buffer);
    } else if (q.dimension == DIMENSION_RATE) {
        size_t i = size >= 1000000 ? 18 : size >= 1000 ? 17 : 16;
        print_scaled(q.value, units[i].multiplier, units[i].name, buffer);
    } else {
        snprintf(buffer, 32, "%lld", (long long)q.value);
    }
    return buffer;
}

const char *quantity_spelling(const char *text, char buffer[32])
{
    quantity q;
    if (quantity_parse(text, &q, NULL) != UNITS_FINE || q.dimension == DIMENSION_NUMBER) {
        return text;
    }
    return q.value == 0 ? "0" : quantity_format(q, buffer);
}

const char *unit_name(size_t i)
{
    return i < UNITS ? units[i].name : NULL;
}

const char *dimension_expected(dimension d)
{
    static const char *const texts[DIMENSIONS] = {
        [DIMENSION_NUMBER] = "a number without a unit",
        [DIMENSION_DURATION] = "a duration such as \"250ms\"",
        [DIMENSION_RATIO] = "a ratio such as \"1%\" or \"50ppm\"",
        [DIMENSION_BYTES] = "a size such as \"4KiB\"",
        [DIMENSION_RATE] = "a rate such as \"10Mbit/s\"",
    };
    return texts[d];
}

/* Other names of units. The edit distance does not help: "Mbps" is nearer to "MB/s", which is eight
 * times as much, than to "Mbit/s". */
static const char *other_name(const char *found)
{
    static const char *const names[][2] = {
        {"sec", "s"},       {"secs", "s"},      {"second", "s"},    {"seconds", "s"},
        {"minute", "min"},  {"minutes", "min"}, {"hour", "h"},      {"hours", "h"},
        {"usec", "us"},     {"\u00b5s", "us"},  {"\u03bcs", "us"},  {"nsec", "ns"},
        {"percent", "%"},   {"pct", "%"},       {"bps", "bit/s"},   {"b/s", "bit/s"},
        {"kbps", "kbit/s"}, {"kb/s", "kbit/s"}, {"Kb/s", "kbit/s"}, {"Mbps", "Mbit/s"},
        {"Mb/s", "Mbit/s"}, {"Gbps", "Gbit/s"}, {"Gb/s", "Gbit/s"}, {"mbps", "Mbit/s"},
        {"gbps", "Gbit/s"},
    };
    const char *other = found;
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        other = strcmp(found, names[i][0]) == 0 ? names[i][1] : other;
    }
    return other;
}

/* "Mbit" for "Mbit/s", or "mss" for "ms". */
static bool begins_alike(const char *a, const char *b)
{
    size_t size = strlen(a) < strlen(b) ? strlen(a) : strlen(b);
    return (size > 1 || *b == '%') && strncasecmp(a, b, size) == 0;
}

const char *unit_meant(const char *found, dimension d)
{
    const char *other = other_name(found), *meant = NULL;
    for (size_t i = 0; i < UNITS; i++) {
        const char *name = units[i].name;
        if (units[i].dimension == d && strcasecmp(other, name) == 0) {
            return name;
        }
        if (units[i].dimension == d && meant == NULL && begins_alike(other, name)) {
            meant = name;
        }
    }
    return meant;
}

size_t unit_constant(size_t i, const char **name, quantity *q)
{
    while (i < UNITS && units[i].constant == NULL) {
        i++;
    }
    if (i == UNITS) {
        return 0;
    }
    *name = units[i].constant;
    *q = (quantity){units[i].dimension, units[i].multiplier};
    return i + 1;
}
