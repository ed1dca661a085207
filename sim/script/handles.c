/* Handles are full userdata. Each kind has a metatable in the registry, under the address of its
 * entry in `keys`. Scripts cannot read or change the metatables. Only quantities have arithmetic.
 * */
#include "script/comparisons.h"
#include "script/script.h"
#include "script/hints.h"
#include "script/shape.h"

#include "kernel/steps.h"
#include "sandbox/sandbox.h"

#include <lauxlib.h>
#include <math.h>
#include <stdckdint.h>
#include <string.h>

static const char keys[HANDLE_KINDS]; /* addresses only */

void *handle_new(lua_State *L, handle_kind kind, size_t size)
{
    handle *h = lua_newuserdatauv(L, size, 0);
    memset(h, 0, size);
    h->kind = kind;
    h->line = line_of_caller(L);
    int *first_line = &script_of(L)->first_lines[kind];
    *first_line = *first_line > 0 ? *first_line : h->line;
    lua_rawgetp(L, LUA_REGISTRYINDEX, &keys[kind]);
    lua_setmetatable(L, -2);
    return h;
}

void *handle_at(lua_State *L, int index, handle_kind kind)
{
    if (lua_type(L, index) != LUA_TUSERDATA || !lua_getmetatable(L, index)) {
        return NULL;
    }
    lua_rawgetp(L, LUA_REGISTRYINDEX, &keys[kind]);
    bool is = lua_rawequal(L, -1, -2);
    lua_pop(L, 2);
    return is ? lua_touserdata(L, index) : NULL;
}

void handle_metatable(lua_State *L, handle_kind kind)
{
    lua_rawgetp(L, LUA_REGISTRYINDEX, &keys[kind]);
}

void quantity_push(lua_State *L, quantity q)
{
    quantity_handle *h = lua_newuserdatauv(L, sizeof *h, 0);
    *h = (quantity_handle){.head = {.kind = HANDLE_QUANTITY}, .quantity = q};
    lua_rawgetp(L, LUA_REGISTRYINDEX, &keys[HANDLE_QUANTITY]);
    lua_setmetatable(L, -2);
}

/* ------------------------------------------------------------------------ times in a search */

/* A duration that depends on times, see time_watch.h. Only a search has them. */
typedef struct watched_handle {
    quantity_handle plain;
    time_terms terms;
} watched_handle;

time_watch *scenario_time_watch(scenario *s)
{
    s->script->time_watch.tables = &s->script->time_tables;
    return &s->script->time_watch;
}

static void push_watched(lua_State *L, int64_t value, time_terms terms)
{
    watched_handle *h = lua_newuserdatauv(L, sizeof *h, 0);
    *h = (watched_handle){{{.kind = HANDLE_QUANTITY}, {DIMENSION_DURATION, value}}, terms};
    lua_rawgetp(L, LUA_REGISTRYINDEX, &keys[HANDLE_QUANTITY]);
    lua_setmetatable(L, -2);
}

void time_push(lua_State *L, int64_t value, const time_field *field)
{
    time_watch *w = &script_of(L)->time_watch;
    const time_terms terms = w->is_on ? time_watch_read(w, value, field) : (time_terms){0};
    if (terms.weight > 0) {
        push_watched(L, value, terms);
    } else {
        quantity_push(L, (quantity){DIMENSION_DURATION, value});
    }
}

/* Only for a valid operand. */
static bool is_watched(lua_State *L, int index)
{
    return script_of(L)->time_watch.is_on && lua_type(L, index) == LUA_TUSERDATA &&
           lua_rawlen(L, index) == sizeof(watched_handle);
}

/* `q`: the value of the operand. */
static time_terms terms_of(lua_State *L, int index, quantity q)
{
    return is_watched(L, index) ? ((const watched_handle *)lua_touserdata(L, index))->terms
                                : (time_terms){.constant = (double)q.value};
}

static void note_start(lua_State *L)
{
    time_watch *w = &script_of(L)->time_watch;
    w->start_line = w->start_line > 0 ? w->start_line : line_of_caller(L);
}

/* `terms`: of a - b. Returns the result of the comparison. */
static bool watch_comparison(lua_State *L, time_relation relation, int64_t a, int64_t b,
                             time_terms terms)
{
    int64_t difference; /* a field can contain any value */
    if (ckd_sub(&difference, a, b) || difference == INT64_MIN) {
        difference = a > b ? INT64_MAX : -INT64_MAX;
    }
    time_watch *w = &script_of(L)->time_watch;
    if (!time_watch_compare(w, relation, difference, terms)) {
        note_start(L);
    }
    return time_watch_is_close(w, difference, terms)
               ? time_watch_decide(w, relation, difference, terms, line_of_caller(L))
               : time_relation_holds(relation, a, b);
}

static int64_t stored_value(const time_field *field)
{
    return field ? leaf_get(field->leaf, field->block, field->at) : 0;
}

static time_terms stored_terms(time_watch *w, const time_field *field)
{
    return time_watch_read(w, stored_value(field), field);
}

bool time_compare_stored(lua_State *L, time_relation relation, const time_field *a,
                         const time_field *b)
{
    time_watch *w = &script_of(L)->time_watch;
    if (!w->is_on) {
        return time_relation_holds(relation, stored_value(a), stored_value(b));
    }
    const time_terms first = stored_terms(w, a), second = stored_terms(w, b);
    return watch_comparison(L, relation, stored_value(a), stored_value(b),
                            time_terms_add(first, -1, second));
}

bool time_equals_stored(lua_State *L, int index, int64_t value, const time_field *field)
{
    time_watch *w = &script_of(L)->time_watch;
    if (!w->is_on) {
        return value == stored_value(field);
    }
    const time_terms given = terms_of(L, index, (quantity){DIMENSION_DURATION, value});
    return watch_comparison(L, TIME_EQUAL, value, stored_value(field),
                            time_terms_add(given, -1, stored_terms(w, field)));
}

void time_note_write(lua_State *L, int index, time_field to)
{
    time_watch *w = &script_of(L)->time_watch;
    if (w->is_on) {
        time_watch_write(w, to, stored_value(&to), terms_of(L, index, (quantity){0}));
    }
}

void time_note_copy(lua_State *L, time_field from, time_field to)
{
    time_watch *w = &script_of(L)->time_watch;
    if (w->is_on) {
        time_watch_write(w, to, stored_value(&to), stored_terms(w, &from));
    }
}

void time_use(lua_State *L, int index, time_purpose purpose)
{
    if (is_watched(L, index) && handle_at(L, index, HANDLE_QUANTITY)) {
        time_watch *w = &script_of(L)->time_watch;
        const watched_handle *h = lua_touserdata(L, index);
        const int64_t value = h->plain.quantity.value;
        if (purpose == TIME_FOR_TIMER ? !time_watch_arm(w, value, h->terms)
                                      : !time_watch_store(w, value, h->terms)) {
            note_start(L);
        }
    }
}

/* ------------------------------------------------------------------------------- arithmetic */

/* How to write a value that fits the operand at `index`. */
static const char *example_like(lua_State *L, int index)
{
    static const char *const examples[DIMENSIONS] = {
        [DIMENSION_NUMBER] = "5 * ms",
        [DIMENSION_DURATION] = "5 * ms",
        [DIMENSION_RATIO] = "5 * percent; ratio / (100 * percent) is a number without a unit",
        [DIMENSION_BYTES] = "4 * KiB",
        [DIMENSION_RATE] = "\"10Mbit/s\"",
    };
    const quantity_handle *h = handle_at(L, index, HANDLE_QUANTITY);
    return examples[h ? h->quantity.dimension : DIMENSION_NUMBER];
}

/* The operand as a quantity: a handle or a string with a unit; else an error. */
static quantity operand(lua_State *L, int index)
{
    static const char *const mistakes[] = {
        [UNITS_NO_NUMBER] = "is not a number with a unit",
        [UNITS_NO_UNIT] = "has no unit",
        [UNITS_UNKNOWN] = "has an unknown unit",
        [UNITS_TOO_FINE] = "is not a multiple of the smallest step",
        [UNITS_TOO_LARGE] = "is too large",
        [UNITS_TOO_LONG] = "has too many characters",
    };
    const quantity_handle *h = handle_at(L, index, HANDLE_QUANTITY);
    if (h) {
        return h->quantity;
    }
    quantity q = {DIMENSION_NUMBER, 0};
    char found[128];
    units_error error = lua_type(L, index) == LUA_TSTRING
                            ? quantity_parse(string_at(L, index), &q, NULL)
                            : UNITS_NO_UNIT;
    if (error == UNITS_FINE) {
        return q;
    }
    if (lua_isnil(L, index)) {
        fail_at(L, line_of_caller(L), "attempt to calculate or compare with %s and a nil value",
                describe(L, 3 - index, found));
    }
    if (lua_isfunction(L, index)) {
        fail_at(L, line_of_caller(L),
                "attempt to calculate or compare with %s and a function; call the function, as in "
                "me:clock() or p:now()",
                describe(L, 3 - index, found));
    }
    if (handle_at(L, index, HANDLE_DISTRIBUTION)) {
        fail_at(L, line_of_caller(L),
                "attempt to calculate or compare with a distribution; calculate its arguments "
                "instead, as in uniform(10 * ms, 10 * ms + spread)");
    }
    if (!(lua_type(L, index) == LUA_TNUMBER && lua_tonumber(L, index) == 0)) {
        fail_at(L, line_of_caller(L), "%s %s; write for example %s%s", describe(L, index, found),
                mistakes[error], example_like(L, 3 - index),
                error == UNITS_NO_NUMBER ? ", or .. to join texts" : "");
    }
    return q;
}

/* Both operands. They must have the same dimension; 0 without a unit has any dimension. */
static dimension operands(lua_State *L, quantity *a, quantity *b)
{
    *a = operand(L, 1);
    *b = operand(L, 2);
    dimension d = a->dimension == DIMENSION_NUMBER ? b->dimension : a->dimension;
    if (b->dimension != d && b->dimension != DIMENSION_NUMBER) {
        char left[32], right[32];
        fail_at(L, line_of_caller(L), "%s and %s cannot be combined, because their units differ",
                quantity_format(*a, left), quantity_format(*b, right));
    }
    return d;
}

/* `terms`: NULL if the result does not depend on times. */
static int push_checked(lua_State *L, quantity q, const time_terms *terms)
{
    if (!quantity_fits(q)) {
        fail_at(L, line_of_caller(L), "the result is too large%s%s",
                q.dimension == DIMENSION_DURATION ? "; " : " for ",
                q.dimension == DIMENSION_DURATION ? DURATION_LIMIT
                                                  : dimension_expected(q.dimension));
    }
    if (terms) {
        push_watched(L, q.value, *terms);
    } else {
        quantity_push(L, q);
    }
    return 1;
}

/* The first operand plus `sign` times the second one. */
static int push_sum(lua_State *L, int sign)
{
    quantity a, b;
    const dimension d = operands(L, &a, &b);
    const quantity sum = {d, a.value + sign * b.value};
    if (!is_watched(L, 1) && !is_watched(L, 2)) {
        return push_checked(L, sum, NULL);
    }
    const time_terms terms = time_terms_add(terms_of(L, 1, a), sign, terms_of(L, 2, b));
    return push_checked(L, sum, &terms);
}

/* A fraction is rounded to nanoseconds. So age / 1000 * 1000 is a division by a microsecond. */
enum { ROUNDING_FACTOR = 1000 };

/* `value` is `factor` times `q`, the operand at `index`. */
static int push_multiple(lua_State *L, int index, quantity q, double factor, int64_t value)
{
    if (!is_watched(L, index)) {
        return push_checked(L, (quantity){q.dimension, value}, NULL);
    }
    const time_terms given = terms_of(L, index, q);
    const time_terms terms = time_terms_add((time_terms){0}, factor, given);
    if (given.fraction > 0 && fabs(factor) >= ROUNDING_FACTOR && fabs(factor) < 1e18) {
        time_watch_divide(&script_of(L)->time_watch, given, (int64_t)fabs(factor));
    }
    return push_checked(L, (quantity){q.dimension, value}, &terms);
}

static int add(lua_State *L)
{
    return push_sum(L, 1);
}

static int subtract(lua_State *L)
{
    return push_sum(L, -1);
}

static int negate(lua_State *L)
{
    quantity a = operand(L, 1);
    return push_multiple(L, 1, a, -1, -a.value);
}

/* The nearest integer; INT64_MAX if the value is too large or not a number. */
static int64_t nearest_whole(double value)
{
    bool fits = value > -4.6e18 && value < 4.6e18;
    return fits ? (int64_t)(value < 0 ? value - 0.5 : value + 0.5) : INT64_MAX;
}

/* The factor or divisor at `index`, which must be a Lua number. */
static double number_operand(lua_State *L, int index)
{
    const double number = lua_tonumber(L, index);
    if (number != number) {
        fail_at(L, line_of_caller(L),
                "a value with a unit cannot be multiplied or divided by nan, the result of 0/0");
    }
    return number;
}

/* Multiplies by a number. With an integer, also one such as 2.0, the result is exact. */
static int scale(lua_State *L, quantity q, int factor)
{
    char found[128];
    if (lua_type(L, factor) != LUA_TNUMBER) {
        fail_at(L, line_of_caller(L),
                "a value with a unit cannot be multiplied by %s, only by a number",
                describe(L, factor, found));
    }
    const int other = 3 - factor;
    int is_integer;
    int64_t integer = lua_tointegerx(L, factor, &is_integer);
    if (is_integer) {
        int64_t product;
        bool over = ckd_mul(&product, q.value, integer);
        return push_multiple(L, other, q, (double)integer, over ? INT64_MAX : product);
    }
    const double number = number_operand(L, factor);
    volatile double product = (double)q.value * number; /* no fused rounding */
    return push_multiple(L, other, q, number, nearest_whole(product));
}

static int multiply(lua_State *L)
{
    const quantity_handle *left = handle_at(L, 1, HANDLE_QUANTITY);
    return left ? scale(L, left->quantity, 2) : scale(L, operand(L, 2), 1);
}

/* Rounds as nearest_whole() does. A double does not have enough digits. */
static int64_t nearest_quotient(int64_t value, int64_t divisor)
{
    __int128 halves = 2 * (__int128)value / divisor;
    return (int64_t)(halves / 2 + halves % 2);
}

/* The operands of /, // or %. */
static dimension division_operands(lua_State *L, quantity *a, quantity *b)
{
    const dimension d = operands(L, a, b);
    if (b->value == 0) {
        fail_at(L, line_of_caller(L), "division by 0");
    }
    time_watch *w = &script_of(L)->time_watch;
    const bool can_be_age = w->is_on && w->lines.has_stored_age && d == DIMENSION_DURATION;
    for (int i = 1; i <= 2; i++) {
        if (!is_watched(L, i) && !(i == 1 && can_be_age)) {
            continue;
        }
        if (sandbox_result_becomes_text(L)) {
            w->makes_text |= is_watched(L, i);
        } else {
            time_watch_divide(w, terms_of(L, i, i == 1 ? *a : *b), b->value);
        }
    }
    return d;
}

/* quantity / number is a quantity; quantity / quantity is a number. */
static int divide(lua_State *L)
{
    if (lua_type(L, 2) == LUA_TNUMBER) {
        quantity a = operand(L, 1);
        int64_t integer = lua_tointeger(L, 2); /* 0 if the number has a fraction */
        if (integer != 0) {
            return push_multiple(L, 1, a, 1 / (double)integer, nearest_quotient(a.value, integer));
        }
        const double divisor = number_operand(L, 2);
        if (divisor == 0) {
            fail_at(L, line_of_caller(L), "division by 0");
        }
        return push_multiple(L, 1, a, 1 / divisor, nearest_whole((double)a.value / divisor));
    }
    if (lua_type(L, 1) == LUA_TNUMBER && lua_tonumber(L, 1) != 0) {
        fail_at(L, line_of_caller(L),
                "a number cannot be divided by a value with a unit; for a rate per second, write "
                "count / (time / s)");
    }
    quantity a, b;
    division_operands(L, &a, &b);
    lua_pushnumber(L, (double)a.value / (double)b.value);
    return 1;
}

/* The largest integer that is not above a / b. */
static int64_t floored(int64_t a, int64_t b)
{
    return a / b - (a % b != 0 && (a < 0) != (b < 0));
}

/* As for integers: 7ms // 3ms is 2, and 7ms % 3ms is 1ms. */
static int divide_whole(lua_State *L)
{
    if (lua_type(L, 2) == LUA_TNUMBER && lua_tonumber(L, 2) != 0) {
        fail_at(L, line_of_caller(L),
                "`//` needs two values with a unit; to divide by a number, write `/`");
    }
    quantity a, b;
    division_operands(L, &a, &b);
    lua_pushinteger(L, floored(a.value, b.value));
    return 1;
}

static int remainder_of(lua_State *L)
{
    quantity a, b;
    dimension d = division_operands(L, &a, &b);
    return push_checked(L, (quantity){d, a.value - floored(a.value, b.value) * b.value}, NULL);
}

/* Does the first operand have this relation to the second one? */
static bool compare(lua_State *L, time_relation relation)
{
    quantity a, b;
    if (operands(L, &a, &b) == DIMENSION_DURATION && script_of(L)->time_watch.is_on) {
        return watch_comparison(L, relation, a.value, b.value,
                                time_terms_add(terms_of(L, 1, a), -1, terms_of(L, 2, b)));
    }
    return time_relation_holds(relation, a.value, b.value);
}

/* Lua calls this only for two different handles. Equal descriptors share one handle. */
static int is_equal(lua_State *L)
{
    const bool has_descriptor =
        handle_at(L, 1, HANDLE_DESCRIPTOR) || handle_at(L, 2, HANDLE_DESCRIPTOR);
    lua_pushboolean(L, !has_descriptor && compare(L, TIME_EQUAL));
    return 1;
}

static int is_less(lua_State *L)
{
    lua_pushboolean(L, compare(L, TIME_LESS));
    return 1;
}

static int is_at_most(lua_State *L)
{
    lua_pushboolean(L, compare(L, TIME_AT_MOST));
    return 1;
}

static bool is_quantity(const char *text, quantity *q)
{
    return quantity_parse(text, q, NULL) == UNITS_FINE && q->dimension != DIMENSION_NUMBER;
}

/* For Lua, "5ms" > "10ms". */
static void refuse_wrong_order(lua_State *L, const char *left, const char *right)
{
    quantity a, b;
    if (quantity_parse(left, &a, NULL) != UNITS_FINE ||
        quantity_parse(right, &b, NULL) != UNITS_FINE) {
        return;
    }
    /* "0" needs no unit, so it has that of the other side. */
    const int units = (a.dimension != DIMENSION_NUMBER) + (b.dimension != DIMENSION_NUMBER);
    if (units == 0 || (units == 2 && a.dimension != b.dimension)) {
        return;
    }
    int order = strcmp(left, right);
    if ((order < 0) != (a.value < b.value) || (order > 0) != (a.value > b.value)) {
        luaL_checkstack(L, LUA_MINSTACK, "comparison");
        fail_at(L, line_of_caller(L),
                "Lua compares the strings \"%s\" and \"%s\" by their letters, not by their values; "
                "write one of them as a product, such as 10 * ms",
                left, right);
    }
}

bool quantity_is_written_as(lua_State *L, int index, int other)
{
    const quantity_handle *h = handle_at(L, index, HANDLE_QUANTITY);
    quantity q = {.value = 0};
    bool has_same_unit =
        h && (lua_type(L, other) == LUA_TSTRING
                  ? is_quantity(string_at(L, other), &q) && q.dimension == h->quantity.dimension
                  : lua_isnumber(L, other) && lua_tonumber(L, other) == 0);
    return has_same_unit && q.value == h->quantity.value;
}

/* node.role == leader, me.votes.count == QUORUM. Argument 1 is the function. The source
 * decides, because a variable can be either a function or a mark such as "none". */
static void refuse_uncalled_function(lua_State *L)
{
    const script *s = script_of(L);
    if (!s->is_in_handler && !s->is_judging) {
        return;
    }
    const char *name = globals_name_of_function(L, 1);
    const int line = line_of_caller(L);
    const bool is_number = lua_type(L, 2) == LUA_TNUMBER;
    if (name && source_only_compares(&s->text, line, name)) {
        fail_at(L, line, "%s is a function of the language, so it is never equal to a %s", name,
                is_number ? "number; write a field or a variable"
                          : lua_pushfstring(L, "text; write \"%s\" in quotation marks", name));
    }
    if (is_number && source_only_compares(&s->text, line, "count")) {
        fail_at(L, line, "count is a method, so it is never a number; write :count()");
    }
}

/* Before the run, a file can compare a target with other things to find out what it has. */
static void refuse_target_in_run(lua_State *L, const char *other)
{
    if (script_of(L)->loaded) {
        fail_at(L, line_of_caller(L),
                "a target such as leader() is never equal to %s: it becomes a node only in an "
                "action; read the state of the node instead",
                other);
    }
}

/* For Lua, 5 * ms ~= "5ms", 0 * ms ~= 0, me.log ~= { 1, 2 } and leader() ~= 3. A value with a unit
 * may be compared with a mark such as -1 or "never", because that result is right. */
static int refuse_wrong_inequality(lua_State *L)
{
    if (lua_islightuserdata(L, 1)) {
        run_check_equal_to_number(L, 1);
        return 0;
    }
    if (lua_isfunction(L, 1)) {
        refuse_uncalled_function(L);
        return 0;
    }
    if (lua_istable(L, 1)) {
        value_check_equal_to_scalar(L);
        return 0;
    }
    char found[2][128];
    const handle *first = lua_touserdata(L, 1);
    if (first->kind == HANDLE_VIEW && lua_istable(L, 2)) {
        fail_at(L, line_of_caller(L), "a field of a node or a message is " NEVER_A_TABLE);
    }
    if (first->kind == HANDLE_TARGET && lua_type(L, 2) == LUA_TNUMBER) {
        refuse_target_in_run(L, "a number");
    }
    if (quantity_is_written_as(L, 1, 2)) {
        fail_at(L, line_of_caller(L),
                "for Lua, %s is not equal to %s; write both sides as products, such as 0 * ms or 5 "
                "* ms",
                describe(L, 1, found[0]), describe(L, 2, found[1]));
    }
    return 0;
}

/* __eq of targets. Because of it, refuse_wrong_inequality() sees them, too. */
static int is_never_equal(lua_State *L)
{
    if (handle_at(L, 1, HANDLE_NOBODY) || handle_at(L, 2, HANDLE_NOBODY)) {
        refuse_target_in_run(L, "nobody");
    } else if (handle_at(L, 1, HANDLE_TARGET) && handle_at(L, 2, HANDLE_TARGET)) {
        refuse_target_in_run(L, "another target");
    }
    lua_pushboolean(L, false);
    return 1;
}

/* ipairs(all()), #all(), leader().id */
static int refuse_as_table(lua_State *L)
{
    fail_at(L, line_of_caller(L),
            "a target such as all() or leader() is no table; in a handler, "
            "visit all nodes with: for i = 0, me.nodes - 1 do");
}

/* "5ms", "a distribution": without addresses. */
static int as_text(lua_State *L)
{
    char words[128];
    if (handle_at(L, 1, HANDLE_QUANTITY) && is_watched(L, 1)) {
        script_of(L)->time_watch.makes_text = true;
    }
    lua_pushstring(L, describe(L, 1, words));
    return 1;
}

/* "at " .. p:now(). It must not return a text: after a function for `..` that moves the stack, Lua
 * 5.4.4 can clear variables of its caller. */
int refuse_to_join(lua_State *L)
{
    char found[128];
    int which = lua_type(L, 1) == LUA_TUSERDATA ? 1 : 2;
    fail_at(L, line_of_caller(L), "`..` joins texts, not %s; write tostring(...) around this value",
            describe(L, which, found));
}

/* m.id > me.leader, while there is no leader */
static int refuse_to_calculate(lua_State *L)
{
    char found[128];
    int which = lua_type(L, 1) == LUA_TUSERDATA ? 1 : 2;
    fail_at(L, line_of_caller(L), "%s is no number%s", describe(L, which, found),
            handle_at(L, which, HANDLE_NOBODY) ? "; first test the node with `~= nobody`" : "");
}

void handles_open(lua_State *L)
{
    static const luaL_Reg arithmetic[] = {
        {"__add", add},           {"__sub", subtract},     {"__unm", negate}, {"__mul", multiply},
        {"__div", divide},        {"__eq", is_equal},      {"__lt", is_less}, {"__le", is_at_most},
        {"__idiv", divide_whole}, {"__mod", remainder_of}, {NULL, NULL},
    };
    static const luaL_Reg of_targets[] = {{"__eq", is_never_equal},
                                          {"__index", refuse_as_table},
                                          {"__len", refuse_as_table},
                                          {"__pairs", refuse_as_table},
                                          {NULL, NULL}};
    for (int kind = 0; kind < HANDLE_KINDS; kind++) {
        lua_newtable(L);
        lua_pushcfunction(L, as_text);
        lua_setfield(L, -2, "__tostring");
        lua_pushcfunction(L, refuse_to_join);
        lua_setfield(L, -2, "__concat");
        lua_pushboolean(L, 0);
        lua_setfield(L, -2, "__metatable");
        if (kind == HANDLE_QUANTITY) {
            luaL_setfuncs(L, arithmetic, 0);
        } else if (kind == HANDLE_TARGET) {
            luaL_setfuncs(L, of_targets, 0);
        }
        bool is_mistaken_for_number = kind == HANDLE_NOBODY || kind == HANDLE_DISTRIBUTION;
        for (const luaL_Reg *each = arithmetic; is_mistaken_for_number && each->name; each++) {
            if (each->func != is_equal) {
                lua_pushcfunction(L, refuse_to_calculate);
                lua_setfield(L, -2, each->name);
            }
        }
        lua_rawsetp(L, LUA_REGISTRYINDEX, &keys[kind]);
    }
    sandbox_check_string_order(sandbox_of(L), refuse_wrong_order);
    sandbox_check_equality(sandbox_of(L), refuse_wrong_inequality);
    const char *name;
    quantity q;
    for (size_t i = 0; (i = unit_constant(i, &name, &q)) > 0;) {
        quantity_push(L, q);
        lua_setfield(L, -2, name);
    }
}
