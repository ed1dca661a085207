/* What the function of measure() returns: a duration, a number, or nothing. */
#include "script/script.h"

#include "sandbox/sandbox.h"

#include <math.h>

/* Of a number that is no integer; all numbers have it, so that the mean over runs is right. */
enum { STEPS = 1000000 };

void measured_take(lua_State *L, int index, const char *name, int line, measured_value *value)
{
    char found[128];
    const quantity_handle *q = handle_at(L, index, HANDLE_QUANTITY);
    double number = lua_type(L, index) == LUA_TNUMBER ? lua_tonumber(L, index) : -1;
    *value = (measured_value){0};
    if (lua_isnil(L, index)) {
        return;
    }
    if (q && q->quantity.dimension == DIMENSION_DURATION && q->quantity.value >= 0) {
        *value = (measured_value){true, true, q->quantity.value, 1};
    } else if (number >= 0 && number <= 1e12) {
        const double whole = floor(number); /* a double cannot have its product with STEPS */
        const int64_t steps = (int64_t)floor((number - whole) * STEPS + 0.5);
        *value = (measured_value){true, false, (int64_t)whole * STEPS + steps, STEPS};
    } else if (q && q->quantity.dimension == DIMENSION_DURATION) {
        fail_at(L, line, "measure '%s' returned %s, but a metric cannot be negative", name,
                describe(L, index, found));
    } else if (lua_type(L, index) == LUA_TSTRING && g_ascii_isdigit(*string_at(L, index))) {
        fail_at(L, line,
                "measure '%s' returned the string %s; write a duration as a product, such as 5 * "
                "ms, and a number without quotes",
                name, describe(L, index, found));
    } else {
        fail_at(
            L, line,
            "measure '%s' returned %s, but must return a duration or a number from 0 to 1e12, or "
            "nothing if this run has no value",
            name, describe(L, index, found));
    }
}
