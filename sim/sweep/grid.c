/* Values are texts, which only the scenario interprets. Only ranges are parsed here. */
#include "sweep/grid.h"

#include "script/units.h"

#include <inttypes.h>
#include <stdckdint.h>
#include <string.h>

G_DEFINE_QUARK(dasim - grid - error, grid_error)

/* ------------------------------------------------------------------------------------ numbers */

enum { DECIMALS_MAX = 18 };

typedef struct amount {
    int64_t value;
    const char *unit; /* the rest of the text; not terminated */
    size_t unit_size;
} amount;

/* Parses the whole text[0 .. size - 1] as an integer with a unit. */
static bool parse_amount(const char *text, size_t size, amount *out)
{
    char digits[24] = "";
    size_t sign = size > 0 && text[0] == '-', count = sign;
    while (count < size && g_ascii_isdigit(text[count])) {
        count++;
    }
    if (count == sign || count >= sizeof digits) {
        return false;
    }
    memcpy(digits, text, count);
    out->unit = text + count;
    out->unit_size = size - count;
    for (size_t i = count; i < size; i++) {
        if (!g_ascii_isalpha(text[i]) && text[i] != '%' && text[i] != '/') {
            return false;
        }
    }
    return g_ascii_string_to_signed(digits, 10, INT64_MIN, INT64_MAX, &out->value, NULL);
}

static bool same_unit(const amount *a, const amount *b)
{
    return a->unit_size == b->unit_size && memcmp(a->unit, b->unit, a->unit_size) == 0;
}

/* ------------------------------------------------------------------------------------- values */

static bool fail(const char *option, const char *text, const char *expected, GError **error)
{
    g_set_error(error, GRID_ERROR, 0, "found %s '%s', expected %s", option, text, expected);
    return false;
}

static bool is_padded(const char *item)
{
    return item[0] == '0' && strspn(item, "0123456789") == 3;
}

/* Refuses "1,000", which would be 1 and 0. "1,500" and "001,002" are lists. */
static bool check_commas(const char *option, const char *list, GError **error)
{
    const char *item = list;
    for (const char *comma; (comma = strchr(item, ',')); item = comma + 1) {
        if (comma > item && g_ascii_isdigit(comma[-1]) && is_padded(comma + 1) &&
            !is_padded(item)) {
            g_set_error(error, GRID_ERROR, 0,
                        "%s '%s': a comma separates values; write numbers without it, such as 1000 "
                        "or 0.001",
                        option, list);
            return false;
        }
    }
    return true;
}

/* Computes the next value. Returns false if it does not fit 64 bits. */
static bool step(int64_t value, char sign, int64_t by, int64_t *next)
{
    return sign == '*' ? !ckd_mul(next, value, by) : !ckd_add(next, value, by);
}

/* Multiplies by 10^places. Returns false if the product does not fit 64 bits. */
static bool shift(int64_t *value, int places)
{
    bool fits = true;
    for (int i = 0; fits && i < places; i++) {
        fits = step(*value, '*', 10, value);
    }
    return fits;
}

static bool add_value(grid_axis *axis, char *value, GError **error)
{
    for (guint i = 0; i < axis->values->len; i++) {
        if (strcmp(axis->values->pdata[i], value) == 0) {
            g_free(value); /* a duplicate */
            return true;
        }
    }
    g_ptr_array_add(axis->values, value);
    if (axis->values->len > GRID_VALUES_MAX) {
        g_set_error(error, GRID_ERROR, 0, "--grid has more than %d values of %s; use fewer values",
                    GRID_VALUES_MAX, axis->name);
        return false;
    }
    return true;
}

/* A number of a range: 0.25 has the value 25 and two decimals. */
typedef struct decimal {
    amount digits;
    int decimals;
} decimal;

static bool parse_decimal(const char *text, size_t size, decimal *out)
{
    const char *dot = memchr(text, '.', size);
    out->decimals = 0;
    if (dot == NULL) {
        return parse_amount(text, size, &out->digits);
    }
    amount whole, fraction;
    size_t before = (size_t)(dot - text);
    if (!parse_amount(text, before, &whole) || whole.unit_size > 0 || dot[1] == '-' ||
        !parse_amount(dot + 1, size - before - 1, &fraction)) {
        return false;
    }
    out->decimals = (int)(fraction.unit - dot - 1);
    out->digits = fraction;
    return out->decimals <= DECIMALS_MAX && shift(&whole.value, out->decimals) &&
           step(whole.value, '+', *text == '-' ? -fraction.value : fraction.value,
                &out->digits.value);
}

/* Eight of its unit, because one bit per second is less than the smallest rate. */
static bool measure_unit(const amount *a, quantity *out)
{
    char *text = g_strdup_printf("8%.*s", (int)a->unit_size, a->unit);
    bool is_known = quantity_parse(text, out, NULL) == UNITS_FINE;
    g_free(text);
    return is_known;
}

/* How many units of `small` make one of `large`; 0 if that is no integer. */
static int64_t unit_ratio(const amount *large, const amount *small)
{
    quantity a, b;
    bool is_multiple = measure_unit(large, &a) && measure_unit(small, &b) &&
                       a.dimension == b.dimension && a.value % b.value == 0;
    return is_multiple ? a.value / b.value : 0;
}

/* Gives all numbers the same decimals, and the smallest of their units. 0 needs no unit. Returns
 * false if that is not possible; *is_changed: a number had decimals, or another unit. */
static bool align(decimal *all, size_t count, bool *is_changed)
{
    amount unit = all[0].digits;
    int decimals = 0;
    for (size_t i = 0; i < count; i++) {
        if (unit.unit_size == 0 || unit_ratio(&unit, &all[i].digits) > 1) {
            unit = all[i].digits;
        }
        decimals = MAX(decimals, all[i].decimals);
    }
    *is_changed = decimals > 0;
    for (size_t i = 0; i < count; i++) {
        amount *q = &all[i].digits;
        int places = decimals - all[i].decimals;
        if (!same_unit(q, &unit) && (q->value != 0 || q->unit_size > 0)) {
            int64_t ratio = unit_ratio(q, &unit);
            if (ratio == 0 || !step(q->value, '*', ratio, &q->value)) {
                return false;
            }
            *is_changed = true;
        }
        if (!shift(&q->value, places)) {
            return false;
        }
        all[i] = (decimal){{q->value, unit.unit, unit.unit_size}, decimals};
    }
    return true;
}

/* `value` in the decimals and the unit of `like`, without zeros at the end of a fraction. */
static char *decimal_text(int64_t value, const decimal *like)
{
    int decimals = like->decimals;
    while (decimals > 0 && value % 10 == 0) {
        value /= 10;
        decimals--;
    }
    GString *text = g_string_new(value < 0 ? "-" : "");
    g_string_append_printf(text, "%0*" PRIu64, decimals + 1,
                           value < 0 ? -(uint64_t)value : (uint64_t)value);
    if (decimals > 0) {
        g_string_insert_c(text, (gssize)text->len - decimals, '.');
    }
    g_string_append_len(text, like->digits.unit, (gssize)like->digits.unit_size);
    return g_string_free(text, FALSE);
}

static bool counts_bits(const amount *a)
{
    return g_strstr_len(a->unit, (gssize)a->unit_size, "bit") != NULL;
}

/* Like decimal_text(), but in the largest unit of which the value is a whole number. The spelling
 * identifies a cell, so it must not depend on the end of the range: 1000ms is always 1s. */
static char *value_text(int64_t value, const decimal *like)
{
    amount best = like->digits;
    int64_t divisor = 1;
    for (size_t i = 0; value != 0 && unit_name(i); i++) {
        amount unit = {1, unit_name(i), strlen(unit_name(i))};
        int64_t ratio = unit_ratio(&unit, &like->digits);
        if (ratio > 1 && counts_bits(&unit) == counts_bits(&like->digits) &&
            shift(&ratio, like->decimals) && ratio > divisor && value % ratio == 0) {
            best = unit;
            divisor = ratio;
        }
    }
    return decimal_text(value / divisor, divisor > 1 ? &(decimal){best, 0} : like);
}

/* Parses the two ends and the step or factor. A step without a unit has that of the ends. */
static bool parse_range(const char *text, const char *dots, const char *sign, decimal range[3])
{
    decimal *by = &range[2];
    bool is_changed;
    *by = (decimal){{1, "", 0}, 0};
    if (!parse_decimal(text, (size_t)(dots - text), &range[0]) ||
        !parse_decimal(dots + 2, (size_t)(sign - dots - 2), &range[1]) ||
        (*sign && !parse_decimal(sign + 1, strlen(sign + 1), by))) {
        return false;
    }
    if (*sign == '*') {
        return by->digits.unit_size == 0 && by->decimals == 0 && align(range, 2, &is_changed);
    }
    if (by->digits.unit_size == 0) {
        const amount *first = &range[0].digits, *last = &range[1].digits;
        if (first->unit_size > 0 && last->unit_size > 0 && !same_unit(first, last)) {
            return false;
        }
        const amount *unit = last->unit_size > 0 ? last : first;
        by->digits = (amount){by->digits.value, unit->unit, unit->unit_size};
    }
    return align(range, 3, &is_changed) && (*sign || !is_changed);
}

/* "2..64*2"; `dots` points to the two dots. */
static bool add_range(grid_axis *axis, const char *text, const char *dots, GError **error)
{
    static const char expected[] =
        "a range such as 1..9, 1..9+2, 2..64*2, 0..1%+0.25% or 1ms..1s*10 (a factor is an integer; "
        "fractions need a factor or a step, and two different units a factor or a step with a "
        "unit)";
    const char *sign = dots + 2 + strcspn(dots + 2, "+*");
    decimal range[3];
    if (!parse_range(text, dots, sign, range)) {
        return fail("--grid", text, expected, error);
    }
    amount from = range[0].digits, to = range[1].digits, by = range[2].digits;
    if (from.value > to.value) {
        return fail("--grid", text, "an ascending range", error);
    }
    if (by.value < 1 || (*sign == '*' && (by.value < 2 || from.value < 1))) {
        return fail("--grid", text, "a step that makes the first value greater", error);
    }
    for (int64_t value = from.value; value <= to.value;) {
        if (!add_value(axis, value_text(value, &range[0]), error)) {
            return false;
        }
        if (!step(value, *sign, by.value, &value)) {
            break;
        }
    }
    return true;
}

static bool add_values(grid_axis *axis, const char *list, GError **error)
{
    char **values = g_strsplit(list, ",", -1);
    bool fine = check_commas("--grid", list, error);
    for (char **each = values; fine && *each; each++) {
        const char *dots = strstr(*each, "..");
        if (**each == '\0') {
            fine = fail("--grid", list, "values separated by commas", error);
        } else if (dots) {
            fine = add_range(axis, *each, dots, error);
        } else {
            fine = add_value(axis, g_strdup(*each), error);
        }
    }
    g_strfreev(values);
    return fine;
}

static void axis_clear(void *data)
{
    grid_axis *axis = data;
    g_free(axis->name);
    g_ptr_array_free(axis->values, TRUE);
}

static bool has_parameter(const grid *g, const char *name)
{
    bool is_found = false;
    for (guint i = 0; i < g->fixed->len; i++) {
        is_found |= strcmp(g_array_index(g->fixed, scenario_setting, i).name, name) == 0;
    }
    for (guint i = 0; i < g->axes->len; i++) {
        is_found |= strcmp(g_array_index(g->axes, grid_axis, i).name, name) == 0;
    }
    return is_found;
}

bool grid_add_axis(grid *g, const char *text, GError **error)
{
    const char *equals = strchr(text, '=');
    if (equals == NULL || equals == text || equals[1] == '\0') {
        return fail("--grid", text, "--grid NAME=VALUE,VALUE or NAME=1..9", error);
    }
    grid_axis axis = {g_strndup(text, (gsize)(equals - text)),
                      g_ptr_array_new_with_free_func(g_free)};
    bool fine = !has_parameter(g, axis.name) ||
                fail("--grid", text, "each parameter only once in --grid and --set", error);
    if (!fine || !add_values(&axis, equals + 1, error)) {
        axis_clear(&axis);
        return false;
    }
    g_array_append_val(g->axes, axis);
    return true;
}

/* -------------------------------------------------------------------------------------- seeds */

static gint by_first(gconstpointer a, gconstpointer b)
{
    const seed_range *x = a, *y = b;
    return (x->first > y->first) - (x->first < y->first);
}

/* Sorts the ranges and joins those that overlap. */
static void join_ranges(grid *g)
{
    guint kept = 0;
    g->seed_count = 0;
    g_array_sort(g->seeds, by_first);
    seed_range *all = (seed_range *)(void *)g->seeds->data;
    for (guint i = 0; i < g->seeds->len; i++) {
        if (kept > 0 && all[i].first <= all[kept - 1].last + 1) {
            all[kept - 1].last = MAX(all[kept - 1].last, all[i].last);
        } else {
            all[kept++] = all[i];
        }
    }
    g_array_set_size(g->seeds, kept);
    for (guint i = 0; i < kept; i++) {
        g->seed_count += all[i].last - all[i].first + 1;
    }
}

bool grid_set_seeds(grid *g, const char *text, GError **error)
{
    if (!check_commas("--seeds", text, error)) {
        return false;
    }
    char **ranges = g_strsplit(text, ",", -1);
    bool fine = ranges[0] != NULL;
    g_array_set_size(g->seeds, 0);
    for (char **each = ranges; fine && *each; each++) {
        const char *dots = strstr(*each, "..");
        size_t size = dots ? (size_t)(dots - *each) : strlen(*each);
        amount first, last;
        fine = parse_amount(*each, size, &first) && first.unit_size == 0 && first.value >= 0;
        last = first;
        if (fine && dots) {
            fine = parse_amount(dots + 2, strlen(dots + 2), &last) && last.unit_size == 0;
        }
        fine = fine && last.value >= first.value;
        seed_range range = {(uint64_t)first.value, (uint64_t)last.value};
        if (fine) {
            g_array_append_val(g->seeds, range);
        }
    }
    g_strfreev(ranges);
    if (!fine) {
        return fail("--seeds", text, "integers below 2^63: 1..1000, or 1..10,42", error);
    }
    join_ranges(g);
    return true;
}

uint64_t grid_seed(const grid *g, uint64_t i)
{
    for (guint r = 0; r < g->seeds->len; r++) {
        seed_range range = g_array_index(g->seeds, seed_range, r);
        uint64_t count = range.last - range.first + 1;
        if (i < count) {
            return range.first + i;
        }
        i -= count;
    }
    g_assert_not_reached();
}

/* -------------------------------------------------------------------------------------- cells */

grid *grid_new(void)
{
    grid *g = g_new0(grid, 1);
    g->fixed = g_array_new(FALSE, FALSE, sizeof(scenario_setting));
    g->axes = g_array_new(FALSE, FALSE, sizeof(grid_axis));
    g->seeds = g_array_new(FALSE, FALSE, sizeof(seed_range));
    g_array_set_clear_func(g->axes, axis_clear);
    return g;
}

void grid_free(grid *g)
{
    if (g) {
        g_array_free(g->fixed, TRUE);
        g_array_free(g->axes, TRUE);
        g_array_free(g->seeds, TRUE);
        g_free(g);
    }
}

uint32_t grid_cells(const grid *g)
{
    uint64_t cells = 1;
    for (guint i = 0; i < g->axes->len && cells <= GRID_CELLS_MAX; i++) {
        cells *= g_array_index(g->axes, grid_axis, i).values->len;
    }
    return cells <= GRID_CELLS_MAX ? (uint32_t)cells : 0;
}

/* The value of axis i in a cell. */
static const char *value_of(const grid *g, guint i, uint32_t cell)
{
    for (guint below = g->axes->len; below-- > i + 1;) {
        cell /= g_array_index(g->axes, grid_axis, below).values->len;
    }
    const GPtrArray *values = g_array_index(g->axes, grid_axis, i).values;
    return values->pdata[cell % values->len];
}

GArray *grid_settings(const grid *g, uint32_t cell)
{
    GArray *all = g_array_new(FALSE, FALSE, sizeof(scenario_setting));
    if (g->fixed->len > 0) {
        g_array_append_vals(all, g->fixed->data, g->fixed->len);
    }
    for (guint i = 0; i < g->axes->len; i++) {
        scenario_setting setting = {g_array_index(g->axes, grid_axis, i).name,
                                    value_of(g, i, cell)};
        g_array_append_val(all, setting);
    }
    return all;
}

char *grid_label(const grid *g, uint32_t cell)
{
    GString *text = g_string_new(NULL);
    GArray *settings = grid_settings(g, cell);
    for (guint i = 0; i < settings->len; i++) {
        const scenario_setting *setting = &g_array_index(settings, scenario_setting, i);
        g_string_append_printf(text, "%s%s=%s", i > 0 ? " " : "", setting->name, setting->value);
    }
    g_array_free(settings, TRUE);
    return g_string_free(text, FALSE);
}
