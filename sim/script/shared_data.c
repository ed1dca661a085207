/*
 * The variables and tables that are shared by functions that only watch a run (property() with
 * `at`, and `reach`) and functions that act on it (processes, on(), call()).
 *
 * The bytecode does not show which table an assignment changes. So the shared data is found once,
 * before the run, and its checksums are compared before and after each call of a watching function.
 * Most scenarios share nothing, and then this costs nothing.
 *
 * A search through all runs calls the same functions for one run after the other. So there, they
 * must not change any data outside of themselves, and the same checksums cover all that they reach.
 */
#include "sandbox/sandbox.h"
#include "script/data_search.h"
#include "script/script.h"

#include "base/rng.h"

#include <lauxlib.h>
#include <string.h>

/* Entries of tables that the checksums may visit: at first, and more with each call. If the shared
 * tables are larger, only some calls are checked, so that a run does not take quadratic time. */
enum { ENTRIES_AT_FIRST = 1 << 22, ENTRIES_PER_CALL = 1000 };
/* The same for a remark about functions that remember: they do so from their first calls on. */
enum { REMEMBERED_ENTRIES = 10000 };

/* The list of shared data has three entries for each part: its name, a holder, and a number. A
 * positive number is that of an upvalue of the holder. */
enum { PART_NAME = 1, PART_HOLDER, PART_NUMBER, PART_SIZE = PART_NUMBER };
enum { IS_GLOBAL = 0, IS_TABLE = -1 };
enum { ITERATOR_UPVALUES = 3 }; /* at least; the functions of the language have fewer */

/* ------------------------------------------------------------------------------------- finding */

/* `watched` and `shared` are tables on the Lua stack. The first has the key of each variable that
 * watching functions use: the name of a global, or the address of another. */
typedef struct search {
    data_search data;
    int watched, shared;
    int assigned; /* a third table: the names of the variables that acting functions assign */
    GHashTable *watched_tables; /* NULL: the watching functions are searched */
    bool is_incomplete;         /* a function uses _G or a library as a table */
    bool uses_all_globals;      /* _G or _ENV */
} search;

static void append(lua_State *L, int list)
{
    lua_rawseti(L, list, (lua_Integer)lua_rawlen(L, list) + 1);
}

static void add_part(const search *s, const char *name, int number)
{
    lua_State *L = s->data.L;
    lua_pushstring(L, name);
    append(L, s->shared);
    lua_pushvalue(L, s->data.object);
    append(L, s->shared);
    lua_pushinteger(L, number);
    append(L, s->shared);
}

/* Pops the key of a variable that the search has reached. */
static void meet(const search *s, const char *name, int number)
{
    lua_State *L = s->data.L;
    lua_pushvalue(L, -1);
    if (lua_rawget(L, s->watched) != LUA_TNIL && s->watched_tables) {
        add_part(s, name, number);
    }
    lua_pop(L, 1);
    if (s->watched_tables) {
        lua_pushnil(L); /* each part only once */
    } else {
        lua_pushboolean(L, true);
    }
    lua_rawset(L, s->watched);
}

static void on_fact(data_search *data, const fact *f)
{
    lua_State *L = data->L;
    bool is_whole_library = f->kind == FACT_READS_GLOBAL && f->text == NULL &&
                            g_strv_contains(lua_library_names, f->name); /* math.done = true */
    ((search *)data)->is_incomplete |= fact_uses_all_globals(f) || is_whole_library;
    ((search *)data)->uses_all_globals |= fact_uses_all_globals(f);
    if (((search *)data)->watched_tables &&
        (f->kind == FACT_SETS_GLOBAL || f->kind == FACT_SETS_UPVALUE)) {
        const bool is_global = f->kind == FACT_SETS_GLOBAL;
        const char *name = is_global ? f->name : lua_getupvalue(L, data->object, f->upvalue);
        lua_pop(L, name && !is_global);
        lua_pushstring(L, name ? name : "");
        lua_pushboolean(L, true);
        lua_rawset(L, ((search *)data)->assigned);
    }
    if ((f->kind != FACT_READS_GLOBAL && f->kind != FACT_SETS_GLOBAL) ||
        g_strv_contains(lua_library_names, f->name)) {
        return;
    }
    global_push(L, f->name);
    bool is_fixed = lua_isuserdata(L, -1) || /* such as ms; and pairs, but not its iterator */
                    (lua_iscfunction(L, -1) && lua_upvalueid(L, -1, ITERATOR_UPVALUES) == NULL);
    lua_pop(L, 1);
    if (!is_fixed) {
        lua_pushstring(L, f->name);
        meet((search *)data, f->name, IS_GLOBAL);
    }
}

static void on_variable(data_search *data, const char *name, int upvalue)
{
    lua_pushlightuserdata(data->L, lua_upvalueid(data->L, data->object, upvalue));
    meet((search *)data, name, upvalue);
}

static void on_table(data_search *data, const char *name)
{
    const search *s = (search *)data;
    if (s->watched_tables && !sandbox_is_protected(data->L, data->object) &&
        g_hash_table_contains(s->watched_tables, lua_topointer(data->L, data->object))) {
        add_part(s, name, IS_TABLE);
    }
}

/* Visits all that the functions with these references can reach. */
static void visit_all(search *s, const int *references)
{
    data_search_begin(&s->data);
    for (; *references != LUA_NOREF; references++) {
        data_search_visit(&s->data, *references);
    }
}

/* Through _G, an acting function can reach each global variable that is watched. */
static void share_all_globals(search *s)
{
    lua_State *L = s->data.L;
    script_of(L)->shares_all_globals = true;
    s->data.object = s->watched; /* a global needs no holder */
    for (lua_pushnil(L); lua_next(L, s->watched); lua_pop(L, 1)) {
        if (lua_type(L, -2) == LUA_TSTRING) {
            add_part(s, string_at(L, -2), IS_GLOBAL);
        }
    }
}

/* Leaves its tables on the stack. */
static search compare_reach(lua_State *L, const int *watching, const int *acting)
{
    int top = lua_gettop(L);
    search s = {{L, on_fact, on_variable, on_table},
                .watched = top + 1,
                .shared = top + 2,
                .assigned = top + 3};
    lua_newtable(L);
    lua_newtable(L);
    lua_newtable(L);
    visit_all(&s, watching);
    lua_pushnil(L);
    if (lua_next(L, s.watched)) {
        s.watched_tables = s.data.seen;
        visit_all(&s, acting);
    }
    if (s.uses_all_globals) {
        share_all_globals(&s);
    }
    return s;
}

bool shared_data_exists(lua_State *L, const int *first, const int *second)
{
    int top = lua_gettop(L);
    search s = compare_reach(L, first, second);
    bool exists = s.is_incomplete || lua_rawlen(L, s.shared) > 0;
    lua_settop(L, top);
    return exists;
}

bool shared_data_can_change(lua_State *L, const int *watching, const int *acting)
{
    const int top = lua_gettop(L);
    const search s = compare_reach(L, watching, acting);
    bool can = s.is_incomplete;
    for (lua_Integer i = 0; !can && i < (lua_Integer)lua_rawlen(L, s.shared); i += PART_SIZE) {
        lua_rawgeti(L, s.shared, i + PART_NUMBER);
        lua_rawgeti(L, s.shared, i + PART_NAME);
        can = lua_tointeger(L, -2) == IS_TABLE || lua_rawget(L, s.assigned) != LUA_TNIL;
        lua_pop(L, 2);
    }
    lua_settop(L, top);
    return can;
}

/* Returns the reference of the list; 0: nothing is shared. */
static int find_parts(lua_State *L, const int *watching, const int *acting)
{
    int top = lua_gettop(L), reference = 0;
    search s = compare_reach(L, watching, acting);
    if (lua_rawlen(L, s.shared) > 0) {
        lua_pushvalue(L, s.shared);
        reference = luaL_ref(L, LUA_REGISTRYINDEX);
        script_of(L)->shared_credit = ENTRIES_AT_FIRST;
    }
    lua_settop(L, top);
    return reference;
}

void shared_data_find(lua_State *L, const int *watching, const int *acting)
{
    script_of(L)->shared_data = find_parts(L, watching, acting);
}

/* ----------------------------------------------------------------------------------- comparing */

/* The sums are only compared with each other, so they can depend on addresses. */
static uint64_t identity(lua_State *L, int index)
{
    uint64_t bits = (uintptr_t)lua_topointer(L, index) + (uint64_t)lua_toboolean(L, index);
    if (lua_isinteger(L, index)) {
        bits = (uint64_t)lua_tointeger(L, index);
    } else if (lua_type(L, index) == LUA_TNUMBER) {
        lua_Number number = lua_tonumber(L, index);
        memcpy(&bits, &number, sizeof bits);
    }
    /* An iterator of pairs() or gmatch() remembers its position as an integer. */
    for (int i = 1; lua_iscfunction(L, index) && lua_getupvalue(L, index, i); i++) {
        bits = rng_combine(bits, lua_isinteger(L, -1) ? (uint64_t)lua_tointeger(L, -1) : 0);
        lua_pop(L, 1);
    }
    return rng_combine((uint64_t)lua_type(L, index), bits);
}

/* The value on top of the stack is the part `key` of the object at this address. It stays there, to
 * be visited later, if it has parts itself. */
static uint64_t sum_part(lua_State *L, const void *address, uint64_t key)
{
    uint64_t sum = rng_combine(rng_combine((uintptr_t)address, key), identity(L, -1));
    script_of(L)->shared_credit--;
    if (!value_leads_on(L, -1) || !lua_checkstack(L, 4)) {
        lua_pop(L, 1);
    }
    return sum;
}

/* Of the entries and the metatable of a table, or of the variables of a function. */
static uint64_t sum_parts(lua_State *L, int object)
{
    const void *address = lua_topointer(L, object);
    const char *name;
    uint64_t sum = 0;
    for (int i = 1; (name = lua_getupvalue(L, object, i)) != NULL; i++) {
        if (strcmp(name, "_ENV") == 0) {
            lua_pop(L, 1);
        } else {
            sum += sum_part(L, address, (uint64_t)i);
        }
    }
    if (!lua_istable(L, object)) {
        return sum;
    }
    for (lua_pushnil(L); lua_next(L, object);) {
        int key = lua_gettop(L) - 1;
        sum += sum_part(L, address, identity(L, key));
        lua_rotate(L, key, -1); /* the key is on top again */
    }
    return sum + (lua_getmetatable(L, object) ? sum_part(L, address, 0) : 0);
}

/* Pops a value. The objects that are still to be visited wait on the stack. */
static uint64_t take_sum(lua_State *L, GHashTable *seen)
{
    uint64_t sum = identity(L, -1);
    for (int bottom = lua_gettop(L), object = bottom; object >= bottom; object = lua_gettop(L)) {
        if (value_leads_on(L, object) && lua_checkstack(L, 4) &&
            g_hash_table_add(seen, (void *)(uintptr_t)lua_topointer(L, object))) {
            sum += sum_parts(L, object);
        }
        lua_remove(L, object);
    }
    return sum;
}

/* Of the value on top of the stack, and of `depth` levels of entries in it. */
static uint64_t sum_tables(lua_State *L, int depth)
{
    uint64_t sum = identity(L, -1);
    if (depth > 0 && lua_istable(L, -1)) {
        for (lua_pushnil(L); lua_next(L, -2); lua_pop(L, 1)) {
            sandbox_charge(L, 1);
            sum += rng_combine(identity(L, -2), sum_tables(L, depth - 1));
        }
    }
    return sum;
}

uint64_t tables_checksum(lua_State *L)
{
    luaL_checkstack(L, 8, "nested tables");
    uint64_t sum = sum_tables(L, 3);
    lua_pop(L, 1);
    return sum;
}

static void push_part(lua_State *L, int list, lua_Integer first)
{
    lua_rawgeti(L, list, first + PART_NAME);
    lua_rawgeti(L, list, first + PART_NUMBER);
    const char *name = string_at(L, -2);
    int number = (int)lua_tointeger(L, -1);
    lua_pop(L, 2);
    if (number == IS_GLOBAL) {
        global_push(L, name);
        return;
    }
    lua_rawgeti(L, list, first + PART_HOLDER);
    if (number != IS_TABLE) {
        lua_getupvalue(L, -1, number);
        lua_remove(L, -2);
    }
}

/* Replaces the sums. Returns the index of the first one that has changed; `count`: none. */
static size_t update_sums(lua_State *L, int list, uint64_t *sums, size_t count)
{
    GHashTable *seen = g_hash_table_new(NULL, NULL);
    size_t changed = count;
    for (size_t i = 0; i < count; i++) {
        push_part(L, list, (lua_Integer)i * PART_SIZE);
        uint64_t sum = take_sum(L, seen);
        changed = sum != sums[i] ? MIN(changed, i) : changed;
        sums[i] = sum;
    }
    g_hash_table_destroy(seen);
    script_of(L)->shared_credit -= (int64_t)count;
    return changed;
}

void shared_data_call(lua_State *L, int results, int line)
{
    script *s = script_of(L);
    s->shared_credit += ENTRIES_PER_CALL;
    if (s->shared_data == 0 || s->shared_credit <= 0) {
        lua_call(L, 1, results);
        return;
    }
    int list = lua_gettop(L) - 1;
    luaL_checkstack(L, 8, "shared data");
    lua_rawgeti(L, LUA_REGISTRYINDEX, s->shared_data);
    size_t count = lua_rawlen(L, -1) / PART_SIZE;
    uint64_t *sums = memset(lua_newuserdatauv(L, count * sizeof *sums, 0), 0, count * sizeof *sums);
    lua_rotate(L, list, 2);
    update_sums(L, list, sums, count);
    lua_call(L, 1, results);
    size_t changed = update_sums(L, list, sums, count);
    if (changed < count) {
        lua_rawgeti(L, list, (lua_Integer)changed * PART_SIZE + PART_NAME);
        lua_rawgeti(L, list, (lua_Integer)changed * PART_SIZE + PART_NUMBER);
        const bool is_through_globals = s->shares_all_globals && lua_tointeger(L, -1) == IS_GLOBAL;
        fail_at(L, line,
                "this function has changed %s, which a process or a function for on() or call() "
                "%s, but a function of property() or reach must not change the run; give it "
                "data of its own",
                string_at(L, -2), is_through_globals ? "can reach through _G" : "uses");
    }
}

bool shared_data_can_differ(script *s)
{
    lua_State *L = s->L;
    if (!lua_checkstack(L, 8)) {
        return true;
    }
    lua_rawgeti(L, LUA_REGISTRYINDEX, s->shared_data);
    const int list = lua_gettop(L);
    const uint64_t before = s->shared_sum;
    bool has_table = false;
    s->shared_sum = 0;
    for (size_t first = 0; !has_table && first < lua_rawlen(L, list); first += PART_SIZE) {
        push_part(L, list, (lua_Integer)first);
        has_table = lua_istable(L, -1);
        const bool is_text = lua_type(L, -1) == LUA_TSTRING; /* another can get its address */
        s->shared_sum = rng_combine(s->shared_sum + (is_text ? g_str_hash(string_at(L, -1)) : 0),
                                    identity(L, -1));
        lua_pop(L, 1);
    }
    lua_pop(L, 1);
    return has_table || s->shared_sum != before;
}

/* Of all parts of the list with this reference, which can be 0. */
static uint64_t sum_list(lua_State *L, int reference)
{
    luaL_checkstack(L, 8, "shared data");
    lua_rawgeti(L, LUA_REGISTRYINDEX, reference);
    GHashTable *seen = g_hash_table_new(NULL, NULL);
    int list = lua_gettop(L);
    uint64_t sum = 0;
    for (size_t first = 0; reference && first < lua_rawlen(L, list); first += PART_SIZE) {
        push_part(L, list, (lua_Integer)first);
        sum = rng_combine(sum, take_sum(L, seen));
    }
    g_hash_table_destroy(seen);
    lua_pop(L, 1);
    return sum;
}

/* --------------------------------------------------------------------- functions that remember */

void remembered_data_find(lua_State *L, const int *functions)
{
    script_of(L)->remembered_data = find_parts(L, functions, functions);
    script_of(L)->remembered_credit = REMEMBERED_ENTRIES;
}

/* These entries have a credit of their own. */
static uint64_t sum_remembered(lua_State *L)
{
    script *s = script_of(L);
    const int64_t credit = s->shared_credit;
    uint64_t sum = sum_list(L, s->remembered_data);
    s->remembered_credit -= 1 + credit - s->shared_credit;
    s->shared_credit = credit;
    return sum;
}

bool remembered_data_call(lua_State *L, int results, int line)
{
    const script *s = script_of(L);
    bool compares = s->remembered_data != 0 && s->remembered_credit > 0 && s->searched == NULL;
    uint64_t before = compares ? sum_remembered(L) : 0;
    shared_data_call(L, results, line);
    return compares && sum_remembered(L) != before;
}

/* ------------------------------------------------------------------ a search through all runs */

static uint64_t sum_outer(lua_State *L)
{
    return sum_list(L, script_of(L)->outer_data);
}

/* __newindex of a table that reports assignments. */
static int note_assignment(lua_State *L)
{
    sandbox_open_constant(L, 1);
    lua_pushvalue(L, 2);
    bool is_new = lua_rawget(L, 1) == LUA_TNIL;
    script_of(L)->outer_is_assigned |= is_new || identity(L, -1) != identity(L, 3);
    lua_pop(L, 1);
    lua_settable(L, 1);
    return 0;
}

/* Lets all tables of `outer_data` report assignments. Returns false if that would need too much
 * memory, or if an iterator could change without an assignment. */
static bool watch_tables(lua_State *L, int64_t entries)
{
    enum { TABLES_MAX = 50000, ENTRIES_MAX = 1 << 20 };
    lua_rawgeti(L, LUA_REGISTRYINDEX, script_of(L)->outer_data);
    int list = lua_gettop(L);
    lua_Integer end = (lua_Integer)lua_rawlen(L, list);
    bool can = end / PART_SIZE <= TABLES_MAX && entries <= ENTRIES_MAX;
    for (lua_Integer first = 0; can && first < end; first += PART_SIZE) {
        push_part(L, list, first);
        can = !sandbox_is_iterator(L, -1);
        sandbox_make_constant(L, note_assignment);
    }
    lua_pop(L, 1);
    return can;
}

void outer_data_find(lua_State *L, const int *watching)
{
    script *s = script_of(L);
    s->outer_data = find_parts(L, watching, watching);
    int64_t before = s->shared_credit;
    s->outer_sum = sum_outer(L);
    int64_t entries = before - s->shared_credit;
    if (entries > ENTRIES_PER_CALL) {
        s->outer_is_watched = watch_tables(L, entries);
        s->outer_sum = sum_outer(L);
    }
}

static int compare_outer(lua_State *L)
{
    return sum_outer(L) == script_of(L)->outer_sum ? 0 : luaL_error(L, "it has changed");
}

bool outer_data_has_changed(script *s, bool is_last)
{
    if (s->outer_data == 0 || (!is_last && s->outer_is_watched && !s->outer_is_assigned)) {
        return false;
    }
    s->outer_is_assigned = false;
    lua_checkstack(s->L, 1);
    lua_pushcfunction(s->L, compare_outer);
    return !sandbox_call(s->box, 0, 0, SANDBOX_CALLBACK_INSTRUCTIONS, NULL);
}
