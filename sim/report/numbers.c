/* Counts decimals by multiplication, because the results of log10() differ between machines. */
#include "report/numbers.h"

#include <glib.h>
#include <math.h>
#include <string.h>

enum {
    DECIMALS_MAX = 12,
    DECIMALS_USUAL = 6, /* more only for a value that would have less than two digits */
    ASYMMETRY_MAX = 2   /* of an interval that "±" can describe: longer side / shorter side */
};

number_unit number_unit_for(const char *unit, double largest)
{
    static const number_unit durations[] = {{1, "ns"}, {1e3, "us"}, {1e6, "ms"}, {1e9, "s"}};
    guint index = 0;
    if (strcmp(unit, "ppm") == 0) {
        return (number_unit){1e6, ""};
    }
    if (strcmp(unit, "ns") != 0) {
        return (number_unit){1, ""};
    }
    while (index < G_N_ELEMENTS(durations) - 1 && largest >= durations[index + 1].divisor) {
        index++;
    }
    return durations[index];
}

/* Number of decimals with which `size` is at least `digits`, without its decimal point. */
static int decimals_of(double size, double digits)
{
    int decimals = 0;
    while (decimals < DECIMALS_MAX && size > 0 && size < digits) {
        size *= 10;
        decimals++;
    }
    return decimals;
}

static int decimals_for(double value, double half_width, number_unit unit)
{
    double size = fabs(value) / unit.divisor;
    /* An exact share of 0.99996 must not look like 1. */
    int decimals = isinf(half_width) || half_width == 0
                       ? MAX(decimals_of(size, 1000), decimals_of(1 - size, 0.51))
                       : decimals_of(half_width / unit.divisor, 10);
    int most = MAX(DECIMALS_USUAL, decimals_of(size, 10));
    if (half_width > fabs(value) / 1e6) { /* such an interval must not look like none */
        most = MAX(most, decimals_of(half_width / unit.divisor, 0.95));
    }
    return MIN(decimals, most);
}

/* Never "-0.00". */
static char *fixed(double value, int decimals)
{
    char *text = g_strdup_printf("%.*f", decimals, value);
    if (text[0] == '-' && strspn(text + 1, "0.") == strlen(text + 1)) {
        memmove(text, text + 1, strlen(text));
    }
    return text;
}

/* Removes the zeros at the end of an exact value. */
static char *without_zeros(char *text)
{
    if (strchr(text, '.')) {
        size_t length = strlen(text);
        while (text[length - 1] == '0') {
            length--;
        }
        text[length - (text[length - 1] == '.')] = '\0';
    }
    return text;
}

char *number_text(double value, double half_width, number_unit unit)
{
    /* "1" would say that 1.00001 messages per entry are exactly one, and "1000" that of 1000.1. */
    const bool has_fraction = unit.divisor == 1 && fabs(value - round(value)) > 1e-9;
    const int decimals = decimals_for(value, half_width, unit);
    char *text = fixed(value / unit.divisor, MAX(decimals, has_fraction && half_width == 0));
    bool seems_integer = has_fraction && g_ascii_strtod(text, NULL) == round(value);
    return (half_width == 0 || isinf(half_width)) && !seems_integer ? without_zeros(text) : text;
}

/* A number of an interval that lies above 0 must not look like 0, even if the interval is wide. */
static char *number_within(double value, estimate e, number_unit unit)
{
    const double half = estimate_half_width(e), size = value / unit.divisor;
    const int needed = e.low > 0 ? decimals_of(size, 0.51) : 0;
    return needed > decimals_for(value, half, unit) ? fixed(size, decimals_of(size, 0.95))
                                                    : number_text(value, half, unit);
}

char *number_interval(estimate e, number_unit unit)
{
    double half = estimate_half_width(e);
    if (isinf(half)) {
        return g_strdup("-");
    }
    char *low = number_within(e.low, e, unit), *high = number_text(e.high, half, unit);
    char *text = half == 0 ? g_strdup("all equal") : g_strdup_printf("%s .. %s", low, high);
    g_free(low);
    g_free(high);
    return text;
}

char *number_with_interval(estimate e, number_unit unit)
{
    double half = estimate_half_width(e);
    char *value = number_within(e.value, e, unit);
    if (isinf(half) || half == 0) {
        return value;
    }
    if (e.is_cut || half > ASYMMETRY_MAX * fmin(e.value - e.low, e.high - e.value)) {
        char *interval = number_interval(e, unit);
        char *text = g_strdup_printf("%s (%s)", value, interval);
        g_free(interval);
        g_free(value);
        return text;
    }
    char *width = fixed(half / unit.divisor, decimals_for(e.value, half, unit));
    char *text = g_strdup_printf("%s ± %s", value, width);
    g_free(width);
    g_free(value);
    return text;
}

/* 52341 as "52300", 58.149 as "58.1". A value without zeros at its end looks exact, so 1.004 is
 * "1.00". But 1.0009 is "1": a histogram can make that of 1. */
static char *three_digits(double value)
{
    double step = 1;
    while (value / step >= 1000) {
        step *= 10;
    }
    char *text = fixed(step > 1 ? round(value / step) * step : value, decimals_of(value, 100));
    return fabs(g_ascii_strtod(text, NULL) - value) <= value / 1024 ? without_zeros(text) : text;
}

char *number_quantile(estimate e, number_unit unit)
{
    enum { EXACT_BELOW = 2048 }; /* see base/histogram.h */
    double half = estimate_half_width(e);
    if (e.value >= EXACT_BELOW && (isinf(half) || half < e.value / 1024)) {
        return three_digits(e.value / unit.divisor);
    }
    if (e.value >= EXACT_BELOW) { /* the value is the upper end of its bin */
        e.low = fmin(e.low, e.value - e.value / 1024);
    }
    return number_with_interval(e, unit);
}

char *number_percent(double share, double half_width)
{
    static const number_unit percent = {0.01, "%"};
    double value = share / percent.divisor;
    int needed = decimals_of(fmin(value, 100 - value), 0.51);
    return fixed(value, MAX(needed, decimals_for(share, half_width, percent)));
}

char *number_p(double p)
{
    return p < 0.001 ? g_strdup("<0.001") : fixed(p, 3);
}
