/* exponential("2ms"), uniform("-50ppm", "50ppm"), ...: distributions of durations or ratios. The
 * units of the arguments determine which; the key that uses the distribution checks it. */
#include "script/data.h"
#include "script/script.h"
#include "script/writer.h"

#include "base/plural.h"

#include <lauxlib.h>
#include <stdlib.h>
#include <string.h>

typedef struct form {
    const char *name;
    distribution_kind kind;
    enum { SECOND_NONE, SECOND_QUANTITY, SECOND_NUMBER } second;
    const char *example;
} form;

static const form forms[] = {
    {"fixed", DISTRIBUTION_FIXED, SECOND_NONE, "fixed(\"2ms\")"},
    {"uniform", DISTRIBUTION_UNIFORM, SECOND_QUANTITY, "uniform(\"1ms\", \"5ms\")"},
    {"exponential", DISTRIBUTION_EXPONENTIAL, SECOND_NONE, "exponential(\"2ms\")"},
    {"normal", DISTRIBUTION_NORMAL, SECOND_QUANTITY, "normal(\"10ms\", \"2ms\")"},
    {"log_normal", DISTRIBUTION_LOG_NORMAL, SECOND_NUMBER, "log_normal(\"10ms\", 0.5)"},
    {"pareto", DISTRIBUTION_PARETO, SECOND_NUMBER, "pareto(\"1ms\", 1.5)"},
    {"weibull", DISTRIBUTION_WEIBULL, SECOND_NUMBER, "weibull(\"10ms\", 2)"},
};
enum { FORMS = sizeof forms / sizeof forms[0], TABLE_MAX = 1000000 };

static const char *const empirical_example =
    "empirical { \"1ms\", \"5ms\" } or empirical(\"file.csv\")";
static const char *const limit_keys[] = {"min", "max", NULL};
static const char *const empirical_keys[] = {"min", "max", "unit", NULL};

static dimension dimension_at(lua_State *L, int index)
{
    const quantity_handle *h = handle_at(L, index, HANDLE_QUANTITY);
    quantity q = {DIMENSION_NUMBER, 0};
    if (!h && lua_type(L, index) == LUA_TSTRING) {
        quantity_parse(string_at(L, index), &q, NULL);
    }
    return h ? h->quantity.dimension : q.dimension;
}

/* Reads a duration or a ratio. All arguments must have the same dimension *d, which is
 * DIMENSION_NUMBER while all values were 0. */
static int64_t take_part(lua_State *L, int index, const location *p, dimension *d)
{
    const dimension found = dimension_at(L, index);
    dimension wanted = *d;
    if (wanted == DIMENSION_NUMBER && (found == DIMENSION_BYTES || found == DIMENSION_RATE)) {
        fail_value(L, index, p,
                   "; sizes and rates take no distribution, but link() can give each "
                   "link its own",
                   "a duration or a ratio");
    }
    if (wanted == DIMENSION_NUMBER) {
        /* A first argument without a valid unit is probably meant to be like the second one. */
        const dimension meant =
            found == DIMENSION_NUMBER && index == 1 ? dimension_at(L, 2) : found;
        wanted = meant == DIMENSION_RATIO ? DIMENSION_RATIO : DIMENSION_DURATION;
    }
    int64_t value = take_quantity(L, index, p, wanted, INT64_MIN, INT64_MAX);
    time_use(L, index, TIME_FOR_TIMER);
    *d = value != 0 ? wanted : *d;
    return value;
}

/* Reads a shape or a sigma, and returns it in ppb. */
static int64_t take_shape(lua_State *L, int index, const location *p)
{
    if (lua_type(L, index) != LUA_TNUMBER) {
        fail_value(L, index, p, "", "a number without a unit");
    }
    volatile double scaled = lua_tonumber(L, index) * 1e9; /* no fused rounding */
    if (!(scaled > -1e15 && scaled < 1e15)) {
        fail_value(L, index, p, "", "a number from 0.01 to 100");
    }
    return (int64_t)(scaled < 0 ? scaled - 0.5 : scaled + 0.5);
}

static void read_limits(lua_State *L, int index, const char *name, const char *const *keys,
                        distribution_handle *h)
{
    if (lua_isnoneornil(L, index)) {
        return;
    }
    reader r = reader_of_argument(L, index, name, keys, false);
    location p;
    if (reader_get(&r, "min", &p)) {
        h->distribution.min = take_part(L, -1, &p, &h->dimension);
        lua_pop(L, 1);
    }
    if (reader_get(&r, "max", &p)) {
        h->distribution.max = take_part(L, -1, &p, &h->dimension);
        lua_pop(L, 1);
    }
    if (h->distribution.min > h->distribution.max) {
        fail_at(L, r.line, "%s(): min must not be greater than max", name);
    }
}

static void check_form(lua_State *L, const char *name, const char *example,
                       const distribution_handle *h)
{
    const char *wrong = distribution_fault(&h->distribution);
    if (wrong) {
        const bool is_too_long = h->dimension == DIMENSION_DURATION && h->distribution.a >= 0 &&
                                 h->distribution.b >= 0 && g_str_has_suffix(wrong, "2^53");
        fail_at(L, h->head.line, "%s(): %s%s; write for example %s", name, wrong,
                is_too_long ? " ns (104 days)" : "", example);
    }
}

static int make_form(lua_State *L)
{
    const form *f = &forms[lua_tointeger(L, lua_upvalueindex(1))];
    int parts = f->second == SECOND_NONE ? 1 : 2, given = lua_gettop(L);
    if (given < parts || given > parts + 1) {
        fail_count(L, f->example);
    }
    distribution_handle *h = handle_new(L, HANDLE_DISTRIBUTION, sizeof *h);
    h->distribution = (distribution){f->kind, 0, 0, INT64_MIN, INT64_MAX, NULL};
    location p = argument_of(L, f->name, 1);
    if (f->kind == DISTRIBUTION_UNIFORM && lua_isinteger(L, 1) && lua_isinteger(L, 2) &&
        lua_tointeger(L, 2) != 0) { /* no unit helps if the user wants a random integer */
        fail_at(L, h->head.line,
                "uniform() draws durations or ratios, as in %s, but no integers; an algorithm "
                "draws these with me:random()",
                f->example);
    }
    h->distribution.a = take_part(L, 1, &p, &h->dimension);
    p.number = 2;
    if (f->second == SECOND_QUANTITY) {
        h->distribution.b = take_part(L, 2, &p, &h->dimension);
    } else if (f->second == SECOND_NUMBER) {
        h->distribution.b = take_shape(L, 2, &p);
    }
    if (given > parts) {
        read_limits(L, parts + 1, f->name, limit_keys, h);
    }
    const distribution *d = &h->distribution;
    if (d->kind == DISTRIBUTION_FIXED) { /* it needs no draw, so nothing else applies the limits */
        h->distribution.a = CLAMP(d->a, d->min, d->max);
    }
    check_form(L, f->name, f->example, h);
    return 1;
}

/* -------------------------------------------------------------------------------- empirical */

static int ascending(const void *a, const void *b)
{
    int64_t x = *(const int64_t *)a, y = *(const int64_t *)b;
    return (x > y) - (x < y);
}

static distribution_table *new_table(lua_State *L, size_t count)
{
    distribution_table *table = script_allocate(L, sizeof *table + count * sizeof(int64_t));
    table->count = (uint32_t)count;
    return table;
}

static distribution_table *table_of_list(lua_State *L, distribution_handle *h)
{
    reader r = reader_of_argument(L, 1, "empirical", NULL, true);
    size_t count = lua_rawlen(L, 1);
    if (count < 2 || count > TABLE_MAX) {
        fail_at(L, r.line, "empirical() has %zu value%s, but needs 2 to 1000000", count,
                plural_s(count));
    }
    distribution_table *table = new_table(L, count);
    location p;
    for (size_t i = 0; i < count && reader_entry(&r, i + 1, &p); i++) {
        table->value[i] = take_part(L, -1, &p, &h->dimension);
        lua_pop(L, 1);
    }
    return table;
}

/* Each cell has a unit, unless all values are in `unit`. */
static int64_t value_of_cell(const data *d, const cell *c, const quantity *unit, dimension *kind)
{
    quantity q;
    if (unit) {
        *kind = unit->dimension;
        return data_number(d, c, unit->value, "a number");
    }
    char text[64];
    g_snprintf(text, sizeof text, "%.*s", (int)MIN(c->size, 63), c->text);
    if (quantity_parse(text, &q, NULL) != UNITS_FINE ||
        (q.dimension != DIMENSION_DURATION && q.dimension != DIMENSION_RATIO &&
         q.dimension != DIMENSION_NUMBER)) {
        data_fail(d, c, "a value with a unit such as 5ms");
    }
    if (*kind != DIMENSION_NUMBER && q.dimension != DIMENSION_NUMBER && q.dimension != *kind) {
        data_fail(d, c, "a value of the same kind as those before");
    }
    *kind = q.dimension == DIMENSION_NUMBER ? *kind : q.dimension;
    return q.value;
}

static distribution_table *table_of_file(lua_State *L, distribution_handle *h, const quantity *unit)
{
    location p = argument_of(L, "empirical", 1);
    data d;
    cell c;
    size_t count = 0;
    data_open(L, 1, &p, &d);
    data again = d;
    while (data_next(&d, &c)) {
        if (!d.row_ended) {
            const cell row = {c.text, strcspn(c.text, "\r\n")};
            data_fail(&d, &row, "one value in each row");
        }
        count++;
    }
    if (count == 1 && data_next(&again, &c)) { /* it can be a row with another separator */
        value_of_cell(&again, &c, unit, &h->dimension);
    }
    if (count < 2 || count > TABLE_MAX) {
        fail_at(L, p.line, "the file for empirical() has %zu value%s, but needs 2 to 1000000",
                count, plural_s(count));
    }
    distribution_table *table = new_table(L, count);
    for (size_t i = 0; data_next(&again, &c); i++) {
        table->value[i] = value_of_cell(&again, &c, unit, &h->dimension);
    }
    data_close(&d);
    return table;
}

static bool read_unit(lua_State *L, quantity *unit)
{
    static const char *const names[] = {"ns", "us", "ms", "s", "%", "ppm", "ppb", NULL};
    if (lua_type(L, 2) != LUA_TTABLE) {
        return false;
    }
    reader r = reader_of_argument(L, 2, "empirical", empirical_keys, false);
    location p;
    if (!reader_get(&r, "unit", &p)) {
        return false;
    }
    char text[16];
    g_snprintf(text, sizeof text, "1%s", names[take_choice(L, -1, &p, names)]);
    lua_pop(L, 1);
    return quantity_parse(text, unit, NULL) == UNITS_FINE;
}

static int make_empirical(lua_State *L)
{
    int given = lua_gettop(L);
    only_in_file(L, "empirical");
    if (given < 1 || given > 2) {
        fail_count(L, empirical_example);
    }
    distribution_handle *h = handle_new(L, HANDLE_DISTRIBUTION, sizeof *h);
    h->distribution = (distribution){DISTRIBUTION_EMPIRICAL, 0, 0, INT64_MIN, INT64_MAX, NULL};
    quantity unit;
    bool has_unit = given == 2 && read_unit(L, &unit);
    if (has_unit && lua_istable(L, 1)) {
        fail_at(L, line_of_caller(L),
                "`unit` is only for a file; in a list, each value has its unit, as in empirical { "
                "\"1ms\", \"5ms\" }");
    }
    distribution_table *table = lua_type(L, 1) == LUA_TSTRING
                                    ? table_of_file(L, h, has_unit ? &unit : NULL)
                                    : table_of_list(L, h);
    qsort(table->value, table->count, sizeof table->value[0], ascending);
    h->distribution.table = table;
    if (given == 2) {
        read_limits(L, 2, "empirical", empirical_keys, h);
    }
    check_form(L, "empirical", empirical_example, h);
    return 1;
}

/* -------------------------------------------------------------------------------------- writing */

static void write_limits(GString *out, dimension d, const distribution *value)
{
    bool has_min = value->min > (d == DIMENSION_DURATION ? 1 : INT64_MIN);
    const char *before = ", { ";
    if (has_min) {
        g_string_append_printf(out, "%smin = ", before);
        write_quantity(out, d, value->min);
        before = ", ";
    }
    if (value->max < INT64_MAX) {
        g_string_append_printf(out, "%smax = ", before);
        write_quantity(out, d, value->max);
    }
    g_string_append(out, has_min || value->max < INT64_MAX ? " })" : ")");
}

/* `shape` in ppb, without zeros at the end. */
static void write_shape(GString *out, int64_t shape)
{
    g_string_append_printf(out, ", %lld.%09lld", (long long)(shape / 1000000000),
                           (long long)(shape % 1000000000));
    while (g_str_has_suffix(out->str, "0")) {
        g_string_truncate(out, out->len - 1);
    }
    if (g_str_has_suffix(out->str, ".")) {
        g_string_truncate(out, out->len - 1);
    }
}

bool write_distribution(GString *out, dimension d, const distribution *value)
{
    if (value->kind == DISTRIBUTION_FIXED && value->min <= value->a && value->a <= value->max) {
        write_quantity(out, d, value->a);
        return true;
    }
    for (size_t i = 0; i < FORMS; i++) {
        if (forms[i].kind == value->kind) {
            g_string_append_printf(out, "%s(", forms[i].name);
            write_quantity(out, d, value->a);
            if (forms[i].second == SECOND_QUANTITY) {
                g_string_append(out, ", ");
                write_quantity(out, d, value->b);
            } else if (forms[i].second == SECOND_NUMBER) {
                write_shape(out, value->b);
            }
            write_limits(out, d, value);
            return true;
        }
    }
    if (value->table->count > WRITTEN_VALUES_MAX) {
        return false;
    }
    for (uint32_t i = 0; i < value->table->count; i++) {
        g_string_append(out, i == 0 ? "empirical({ " : ", ");
        write_quantity(out, d, value->table->value[i]);
    }
    g_string_append(out, " }");
    write_limits(out, d, value);
    return true;
}

void distributions_open(lua_State *L)
{
    for (size_t i = 0; i < FORMS; i++) {
        lua_pushinteger(L, (lua_Integer)i);
        lua_pushcclosure(L, make_form, 1);
        lua_setfield(L, -2, forms[i].name);
    }
    lua_pushcfunction(L, make_empirical);
    lua_setfield(L, -2, "empirical");
}
