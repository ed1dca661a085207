/* One value of the scenario, checked for type, unit and range. */
#include "script/script.h"
#include "script/hints.h"

#include <lauxlib.h>
#include <stdio.h>
#include <string.h>

/* "from 0 to 5", "of at least 1". */
static const char *range_words(int64_t min, int64_t max, bool is_too_large, char words[64])
{
    if (max >= INT64_C(1) << 53 && !is_too_large) {
        snprintf(words, 64, "of at least %lld", (long long)min);
    } else {
        snprintf(words, 64, "from %lld to %lld", (long long)min, (long long)max);
    }
    return words;
}

int64_t take_integer(lua_State *L, int index, const location *p, int64_t min, int64_t max)
{
    char words[64];
    int exact = 0;
    lua_Integer value = 0;
    if (lua_type(L, index) == LUA_TNUMBER) {
        value = lua_tointegerx(L, index, &exact);
    }
    if (!exact && min == INT64_MIN && max == INT64_MAX) {
        fail_value(L, index, p, "", "an integer");
    }
    if (!exact || value < min || value > max) {
        bool is_too_large =
            exact ? value > max
                  : lua_type(L, index) == LUA_TNUMBER && lua_tonumber(L, index) >= (lua_Number)max;
        fail_value(L, index, p, "", "an integer %s", range_words(min, max, is_too_large, words));
    }
    return value;
}

/* The value with this unit, rounded until dasim accepts it: it has no exponent, as 1e-05 has, and
 * is a multiple of the smallest step. Returns NULL if only 0 would be accepted, or nothing. */
static const char *with_unit(double value, const char *unit, char buffer[96])
{
    for (int decimals = 9; decimals >= 0; decimals--) {
        int size = snprintf(buffer, 96, "%.*f", decimals, value);
        while (decimals > 0 && buffer[size - 1] == '0') {
            size--;
        }
        size -= buffer[size - 1] == '.';
        snprintf(buffer + size, 96 - (size_t)size, "%s", unit);
        quantity q;
        if (quantity_parse(buffer, &q, NULL) == UNITS_FINE) {
            return q.value != 0 ? buffer : NULL;
        }
    }
    return NULL;
}

/* Reports why the value is no quantity of dimension `d`. `max`: the largest one that is allowed. */
[[noreturn]] static void fail_quantity(lua_State *L, int index, const location *p, dimension d,
                                       int64_t max, units_error error, const char *unit)
{
    static const char *const usual[DIMENSIONS] = {"", "ms", "%", "B", "Mbit/s"};
    static const char *const kinds[DIMENSIONS] = {"", "a duration", "a ratio", "a size", "a rate"};
    static const char *const steps[DIMENSIONS] = {"", "1 ns", "1 ppb", "1 B", "1 B/s"};
    char words[160], found[128], hint[96] = "";
    int line = location_line(L, p);
    location_words(p, words);
    describe(L, index, found);
    const double value = lua_tonumber(L, index);                      /* also of a string */
    if (error == UNITS_NO_UNIT && !(value > -1e14 && value < 1e14)) { /* no hint with an exponent */
        fail_at(L, line, "%s is %s, but %s needs a finite number and a unit, for example \"1%s\"",
                words, found, kinds[d], usual[d]);
    }
    if (error == UNITS_NO_UNIT) {
        bool is_certain = value == 1 && max == 1000000000; /* a probability, unlike a drift */
        bool is_fraction = d == DIMENSION_RATIO && ((value > -1 && value < 1) || is_certain);
        bool is_in_bytes = d == DIMENSION_RATE && value >= 1000; /* the unit of the tables */
        bool is_in_seconds = d == DIMENSION_DURATION && value > -1 && value < 1;
        const char *likely = is_in_bytes ? "B/s" : is_in_seconds ? "s" : usual[d];
        if (with_unit(is_fraction ? value * 100 : value, likely, hint)) {
            fail_at(L, line, "%s is %s, but %s needs a unit; did you mean \"%s\"?", words, found,
                    kinds[d], hint);
        }
        fail_at(L, line, "%s is %s, but %s needs a unit, for example \"1%s\"", words, found,
                kinds[d], usual[d]);
    }
    if (error == UNITS_TOO_FINE) {
        fail_at(L, line, "%s is %s, but the smallest step is %s", words, found, steps[d]);
    }
    if (error == UNITS_TOO_LARGE) {
        fail_at(L, line, "%s is %s, which is too large%s", words, found,
                d == DIMENSION_DURATION ? "; " DURATION_LIMIT : "");
    }
    if (error == UNITS_TOO_LONG) {
        fail_at(L, line, "%s is %s, which has more than %d characters", words, found,
                QUANTITY_LENGTH_MAX);
    }
    if (error == UNITS_UNKNOWN) {
        const char *meant = unit_meant(unit, d);
        if (meant) {
            snprintf(hint, sizeof hint, "; did you mean '%s'?", meant);
        }
    }
    fail_value(L, index, p, hint, "%s", dimension_expected(d));
}

/* Reads a quantity of any dimension. */
static units_error to_quantity(lua_State *L, int index, quantity *q, const char **unit)
{
    const quantity_handle *h = handle_at(L, index, HANDLE_QUANTITY);
    if (h) {
        *q = h->quantity;
        return UNITS_FINE;
    }
    if (is_text(L, index)) {
        return quantity_parse(string_at(L, index), q, unit);
    }
    *q = (quantity){DIMENSION_NUMBER, 0};
    if (lua_type(L, index) != LUA_TNUMBER) {
        return UNITS_NO_NUMBER;
    }
    return lua_tonumber(L, index) == 0 ? UNITS_FINE : UNITS_NO_UNIT;
}

int64_t take_quantity(lua_State *L, int index, const location *p, dimension d, int64_t min,
                      int64_t max)
{
    quantity q;
    char bound[32];
    const char *unit = "";
    units_error error = to_quantity(L, index, &q, &unit);
    if (error != UNITS_FINE) {
        fail_quantity(L, index, p, d, max, error, unit);
    }
    if (q.dimension != d && q.dimension != DIMENSION_NUMBER) {
        fail_value(L, index, p, "", "%s", dimension_expected(d));
    }
    if (q.value < min) {
        fail_value(L, index, p, "", "at least %s",
                   quantity_format((quantity){min ? d : DIMENSION_NUMBER, min}, bound));
    }
    if (q.value > max) {
        fail_value(L, index, p, "", "at most %s", quantity_format((quantity){d, max}, bound));
    }
    return q.value;
}

int64_t take_duration(lua_State *L, int index, const location *p)
{
    return take_quantity(L, index, p, DIMENSION_DURATION, 0, INT64_MAX);
}

uint64_t take_probability(lua_State *L, int index, const location *p)
{
    return probability_of_ppb(take_quantity(L, index, p, DIMENSION_RATIO, 0, 1000000000));
}

bool take_switch(lua_State *L, int index, const location *p)
{
    if (lua_type(L, index) != LUA_TBOOLEAN) {
        fail_value(L, index, p, "", "true or false");
    }
    return lua_toboolean(L, index);
}

const char *string_at(lua_State *L, int index)
{
    enum { SHORT = 1024, BYTES_PER_UNIT = 16 };
    size_t size;
    const char *text = lua_tolstring(L, index, &size);
    if (text && size > SHORT) {
        sandbox_charge_later(size / BYTES_PER_UNIT);
    }
    return text;
}

bool is_text(lua_State *L, int index)
{
    return lua_type(L, index) == LUA_TSTRING && strlen(string_at(L, index)) == lua_rawlen(L, index);
}

const char *take_text(lua_State *L, int index, const location *p)
{
    if (!is_text(L, index)) {
        bool is_string = lua_type(L, index) == LUA_TSTRING;
        fail_value(L, index, p, "",
                   is_string ? "a string without zero bytes" : "a string in quotes");
    }
    return string_at(L, index);
}

size_t take_choice(lua_State *L, int index, const location *p, const char *const *choices)
{
    char list[256] = "", hint[96] = "";
    size_t used = 0;
    const char *text = is_text(L, index) ? string_at(L, index) : NULL;
    for (size_t i = 0; choices[i]; i++) {
        if (text && strcmp(text, choices[i]) == 0) {
            return i;
        }
        const char *separator = i == 0 ? "" : choices[i + 1] ? ", " : " or ";
        if (used < sizeof list) {
            used += (size_t)snprintf(list + used, sizeof list - used, "%s\"%s\"", separator,
                                     choices[i]);
        }
    }
    if (text && choices[0] && choices[1]) {
        did_you_mean(text, choices, hint);
    }
    fail_value(L, index, p, hint, "%s", list);
}

/* A distribution that may not be negative: its values where they are known, draws otherwise. */
static void refuse_negative(lua_State *L, const location *p, dimension d, distribution *out)
{
    bool below = (out->kind == DISTRIBUTION_FIXED && out->a < 0) ||
                 (out->kind == DISTRIBUTION_UNIFORM && out->a < 0) ||
                 (out->kind == DISTRIBUTION_EMPIRICAL && out->table->value[0] < 0) || out->max < 0;
    if (below && out->min < 0) {
        const bool is_list = out->kind == DISTRIBUTION_EMPIRICAL && out->table->value[0] < 0;
        char words[160], smallest[32];
        fail_at(L, location_line(L, p), "%s has values below 0, but must not be negative%s%s",
                location_words(p, words), is_list ? "; the smallest one is " : "",
                is_list ? quantity_format((quantity){d, out->table->value[0]}, smallest) : "");
    }
    if (out->min < 0) {
        out->min = 0;
    }
}

void take_distribution(lua_State *L, int index, const location *p, dimension d, bool negative,
                       distribution *out)
{
    const distribution_handle *h = handle_at(L, index, HANDLE_DISTRIBUTION);
    if (h == NULL) {
        int64_t min = negative ? INT64_MIN : 0;
        int64_t value = take_quantity(L, index, p, d, min, INT64_MAX);
        *out = (distribution){DISTRIBUTION_FIXED, value, 0, min, INT64_MAX, NULL};
        return;
    }
    if (h->dimension != d && h->dimension != DIMENSION_NUMBER) {
        char words[160];
        fail_at(L, location_line(L, p), "each value of %s is %s, but must be %s",
                location_words(p, words), dimension_expected(h->dimension), dimension_expected(d));
    }
    *out = h->distribution;
    if (!negative) {
        refuse_negative(L, p, d, out);
    }
}
