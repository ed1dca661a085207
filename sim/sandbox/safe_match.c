/*
 * string.find, match, gmatch and gsub. The matcher backtracks like that of Lua, but charges for
 * each step, so that a pattern that needs exponential time exhausts the budget.
 *
 * Captures need no undo. Their order is fixed in the pattern, so a successful path writes each
 * capture after all failed paths.
 */
#define _GNU_SOURCE /* memmem, which is linear */
#include "sandbox/safe_pattern.h"

#include <lauxlib.h>
#include <string.h>

#define STEPS_PER_UNIT 4
#define STEPS_UNTIL_CHECK 16384 /* steps between two checks of the limits */

static const char *match_from(matching *m, const char *s, size_t i);

void pattern_pay(matching *m)
{
    uint64_t units = m->steps / STEPS_PER_UNIT;
    m->steps = 0;
    sandbox_charge(m->lua, units);
}

static void step(matching *m, uint64_t steps)
{
    m->steps += steps;
    if (m->steps >= STEPS_UNTIL_CHECK) {
        pattern_pay(m);
        sandbox_check(sandbox_of(m->lua));
    }
}

static bool is_in(const uint64_t set[4], unsigned char c)
{
    return set[c / 64] >> c % 64 & 1;
}

static bool fits(const matching *m, const element *e, const char *s)
{
    return s < m->end && is_in(e->set, (unsigned char)*s);
}

/* A quick test: false if the rest of the pattern, from element `i` on, cannot match at `s`. */
static bool can_match(const matching *m, const char *s, size_t i)
{
    const element *e = &m->pattern->elements[i];
    bool needs_one = i < m->pattern->length && e->kind == CHARACTER &&
                     (e->count == ONCE || e->count == GREEDY_FROM_ONE);
    return !needs_one || fits(m, e, s);
}

static const char *match_greedy(matching *m, const char *s, size_t i, bool needs_one)
{
    const element *e = &m->pattern->elements[i];
    const char *last = s;
    while (fits(m, e, last))
        last++;
    step(m, (uint64_t)(last - s));
    for (; last >= s + needs_one; last--) {
        step(m, 1);
        const char *end = can_match(m, last, i + 1) ? match_from(m, last, i + 1) : NULL;
        if (end)
            return end;
    }
    return NULL;
}

static const char *match_lazy(matching *m, const char *s, size_t i)
{
    for (;; s++) {
        step(m, 1);
        const char *end = can_match(m, s, i + 1) ? match_from(m, s, i + 1) : NULL;
        if (end)
            return end;
        if (!fits(m, &m->pattern->elements[i], s))
            return NULL;
    }
}

static const char *match_repeated(matching *m, const char *s, size_t i)
{
    const element *e = &m->pattern->elements[i];
    if (e->count == LAZY)
        return match_lazy(m, s, i);
    if (e->count == AT_MOST_ONCE) {
        const char *end = fits(m, e, s) ? match_from(m, s + 1, i + 1) : NULL;
        return end ? end : match_from(m, s, i + 1);
    }
    return match_greedy(m, s, i, e->count == GREEDY_FROM_ONE);
}

static const char *match_balance(matching *m, const char *s, const element *e)
{
    if (s >= m->end || (unsigned char)*s != e->a)
        return NULL;
    int64_t depth = 1;
    const char *start = s;
    for (s++; s < m->end; s++) {
        if ((unsigned char)*s == e->b) {
            if (--depth == 0)
                break;
        } else if ((unsigned char)*s == e->a) {
            depth++;
        }
    }
    step(m, (uint64_t)(s - start));
    return s < m->end ? s + 1 : NULL;
}

static const char *match_reference(matching *m, const char *s, const element *e)
{
    if (m->pattern->is_place[e->a])
        return NULL; /* as in Lua: a position has no text */
    size_t n = (size_t)(m->captures[e->a].end - m->captures[e->a].start);
    if ((size_t)(m->end - s) < n)
        return NULL;
    step(m, n / 8);
    return memcmp(m->captures[e->a].start, s, n) == 0 ? s + n : NULL;
}

static bool is_frontier(const matching *m, const char *s, const element *e)
{
    unsigned char before = s == m->start ? 0 : (unsigned char)s[-1];
    unsigned char after = s == m->end ? 0 : (unsigned char)*s;
    return !is_in(e->set, before) && is_in(e->set, after);
}

/* Matches an element that has only one way to match. */
static const char *match_once(matching *m, const char *s, const element *e)
{
    switch (e->kind) {
    case CHARACTER:
        return fits(m, e, s) ? s + 1 : NULL;
    case OPEN:
        m->captures[e->a].start = s;
        return s;
    case CLOSE:
        m->captures[e->a].end = s;
        return s;
    case PLACE:
        m->captures[e->a].start = s;
        return s;
    case REFERENCE:
        return match_reference(m, s, e);
    case BALANCE:
        return match_balance(m, s, e);
    case FRONTIER:
        return is_frontier(m, s, e) ? s : NULL;
    case END:
        return s == m->end ? s : NULL;
    }
    g_assert_not_reached();
}

static const char *match_from(matching *m, const char *s, size_t i)
{
    step(m, 2);
    for (; s && i < m->pattern->length; i++) {
        const element *e = &m->pattern->elements[i];
        if (e->kind == CHARACTER && e->count != ONCE)
            return match_repeated(m, s, i);
        step(m, 1);
        s = match_once(m, s, e);
    }
    return s;
}

/* Returns the next place where the pattern can match; m->end + 1 if there is none. Most of a long
 * text is skipped here, so this loop is short. */
static const char *next_candidate(matching *m, const char *from)
{
    const element *e = &m->pattern->elements[m->pattern->first];
    const char *s = from;
    if (m->pattern->first == m->pattern->length || e->kind != CHARACTER ||
        (e->count != ONCE && e->count != GREEDY_FROM_ONE))
        return from;
    while (s < m->end && !is_in(e->set, (unsigned char)*s))
        s++;
    step(m, (uint64_t)(s - from) / 2);
    return s < m->end ? s : m->end + 1;
}

const char *pattern_search(matching *m, const char *from, const char *last, const char **end)
{
    for (; from <= m->end; from++) {
        from = m->pattern->is_anchored ? from : next_candidate(m, from);
        *end = from <= m->end ? match_from(m, from, 0) : NULL;
        if (*end && *end != last)
            return from;
        if (m->pattern->is_anchored)
            break;
    }
    return NULL;
}

void pattern_push(matching *m, int i, const char *from, const char *end)
{
    if (i >= m->pattern->captures) {
        if (i > 0)
            luaL_error(m->lua, "invalid capture index %%%d", i + 1);
        lua_pushlstring(m->lua, from, (size_t)(end - from));
    } else if (m->pattern->is_place[i]) {
        lua_pushinteger(m->lua, m->captures[i].start - m->start + 1);
    } else {
        const capture *c = &m->captures[i];
        lua_pushlstring(m->lua, c->start, (size_t)(c->end - c->start));
    }
}

int pattern_push_all(matching *m, const char *from, const char *end)
{
    int n = MAX(m->pattern->captures, 1);
    luaL_checkstack(m->lua, n, "too many captures");
    for (int i = 0; i < n; i++)
        pattern_push(m, i, from, end);
    return n;
}

/* ------------------------------------------------------------------------- find and match */

static bool is_plain(const char *text, size_t size)
{
    for (size_t i = 0; i < size; i++)
        if (text[i] != 0 && strchr("^$*+?.([%-", text[i]))
            return false;
    return true;
}

/* Start of the search. Negative numbers count from the end; the result is an offset from 0. */
static size_t start_argument(lua_State *lua, int index, size_t size)
{
    lua_Integer i = luaL_optinteger(lua, index, 1);
    if (i < 0)
        i = i < -(lua_Integer)size ? 1 : (lua_Integer)size + i + 1;
    return i <= 1 ? 0 : (size_t)MIN(i - 1, (lua_Integer)size + 1);
}

static int find_plain(lua_State *lua, const char *s, size_t size, const char *text, size_t n)
{
    sandbox_charge(lua, (size + n) / 8);
    size_t start = start_argument(lua, 3, size);
    const char *found = memmem(s + start, size - start, text, n);
    if (!found) {
        lua_pushnil(lua);
        return 1;
    }
    lua_pushinteger(lua, found - s + 1);
    lua_pushinteger(lua, found - s + (lua_Integer)n);
    return 2;
}

static int find_or_match(lua_State *lua, bool is_find)
{
    size_t size, n;
    const char *s = luaL_checklstring(lua, 1, &size), *text = luaL_checklstring(lua, 2, &n);
    size_t start = start_argument(lua, 3, size);
    if (start > size) {
        lua_pushnil(lua);
        return 1;
    }
    sandbox_charge(lua, n / 8);
    if (is_find && (lua_toboolean(lua, 4) || is_plain(text, n)))
        return find_plain(lua, s, size, text, n);
    matching m = {.lua = lua, .start = s, .end = s + size};
    m.pattern = pattern_read(lua, text, n, true);
    const char *end, *from = pattern_search(&m, s + start, NULL, &end);
    pattern_pay(&m);
    if (!from) {
        lua_pushnil(lua);
        return 1;
    }
    if (!is_find)
        return pattern_push_all(&m, from, end);
    lua_pushinteger(lua, from - s + 1);
    lua_pushinteger(lua, end - s);
    return 2 + (m.pattern->captures > 0 ? pattern_push_all(&m, from, end) : 0);
}

int safe_find(lua_State *lua)
{
    return find_or_match(lua, true);
}

int safe_match(lua_State *lua)
{
    return find_or_match(lua, false);
}

/* --------------------------------------------------------------------------------- gmatch */

/* Upvalues: the subject, the pattern, the next offset, the end of the last match or -1, and the
 * text of the pattern, for code that compares two iterators. An iterator that is constant has a
 * function instead of the offset, which raises the error. */
static int next_match(lua_State *lua)
{
    if (lua_iscfunction(lua, lua_upvalueindex(3)))
        return lua_tocfunction(lua, lua_upvalueindex(3))(lua);
    size_t size;
    const char *s = lua_tolstring(lua, lua_upvalueindex(1), &size);
    matching m = {.lua = lua, .start = s, .end = s + size};
    m.pattern = lua_touserdata(lua, lua_upvalueindex(2));
    lua_Integer start = lua_tointeger(lua, lua_upvalueindex(3));
    lua_Integer last = lua_tointeger(lua, lua_upvalueindex(4));
    const char *end = NULL, *from = NULL;
    if (start <= (lua_Integer)size)
        from = pattern_search(&m, s + start, last < 0 ? NULL : s + last, &end);
    pattern_pay(&m);
    lua_pushinteger(lua, from ? end - s : (lua_Integer)size + 1);
    lua_copy(lua, -1, lua_upvalueindex(3));
    lua_replace(lua, lua_upvalueindex(4));
    return from ? pattern_push_all(&m, from, end) : 0;
}

bool sandbox_is_iterator(lua_State *lua, int index)
{
    return lua_tocfunction(lua, index) == next_match;
}

void sandbox_stop_iterator(lua_State *lua, int index, lua_CFunction refuse)
{
    index = lua_absindex(lua, index);
    lua_pushcfunction(lua, refuse);
    lua_setupvalue(lua, index, 3);
}

int safe_gmatch(lua_State *lua)
{
    size_t size, n;
    luaL_checklstring(lua, 1, &size);
    const char *text = luaL_checklstring(lua, 2, &n);
    size_t start = start_argument(lua, 3, size);
    lua_settop(lua, 2);
    pattern_read(lua, text, n, false);
    lua_pushinteger(lua, (lua_Integer)start);
    lua_pushinteger(lua, -1);
    lua_rotate(lua, 2, -1);
    lua_pushcclosure(lua, next_match, 5);
    return 1;
}
