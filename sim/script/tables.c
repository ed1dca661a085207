/* Tables are read without metamethods, and strictly: each key must be one of those that the reader
 * knows. If several keys are wrong, the first one in the file is reported. */
#include "sandbox/sandbox.h"
#include "script/script.h"
#include "script/view.h"

#include <lauxlib.h>
#include <stdio.h>
#include <string.h>

enum { WRONG_MAX = 16, KEYS_SIZE = 320 /* bytes of a list of keys */ };

static bool is_known(const char *key, const char *const *keys)
{
    for (; keys && *keys; keys++) {
        if (strcmp(key, *keys) == 0) {
            return true;
        }
    }
    return false;
}

/* An unknown key: its name in the message, and its position in the file if that is known. */
typedef struct wrong_key {
    char name[128];
    size_t at;
    bool is_name;
} wrong_key;

/* Is the key on the stack below the value allowed? If not, fills `wrong`. */
static bool key_is_fine(const reader *r, const char *const *keys, bool lists, lua_Integer length,
                        wrong_key *wrong)
{
    lua_State *L = r->L;
    *wrong = (wrong_key){.at = SOURCE_NOWHERE};
    if (is_text(L, -2)) {
        const char *key = string_at(L, -2);
        if (is_known(key, keys)) {
            return true;
        }
        wrong->is_name = strlen(key) < sizeof wrong->name;
        snprintf(wrong->name, sizeof wrong->name, "%s", key);
        if (r->inside != SOURCE_NOWHERE) {
            wrong->at = source_key(&script_of(L)->text, r->inside, key);
        }
        return false;
    }
    if (lua_isinteger(L, -2) && lists) {
        lua_Integer i = lua_tointeger(L, -2);
        if (i >= 1 && i <= length) {
            return true;
        }
    }
    char text[128];
    snprintf(wrong->name, sizeof wrong->name, "[%.100s]", describe(L, -2, text));
    if (lua_isinteger(L, -2) && r->inside != SOURCE_NOWHERE) {
        wrong->at = source_entry(&script_of(L)->text, r->inside, (size_t)lua_tointeger(L, -2));
    }
    return false;
}

static bool comes_before(const wrong_key *a, const wrong_key *b)
{
    return a->at != b->at ? a->at < b->at : strcmp(a->name, b->name) < 0;
}

/* "a, b, c, ..." */
static void list_keys(const char *const *keys, char list[KEYS_SIZE])
{
    size_t used = 0;
    bool fits = true;
    for (size_t i = 0; keys[i] && fits; i++) {
        fits = used + strlen(keys[i]) < KEYS_SIZE - 40;
        used += (size_t)snprintf(list + used, KEYS_SIZE - used, "%s%s", i ? ", " : "",
                                 fits ? keys[i] : "...");
    }
}

/* Where a key belongs that is in this table by mistake, or NULL. */
static const char *home_of(const char *table, const char *key)
{
    static const struct {
        const char *table, *keys[5], *home;
    } homes[] = {
        {"scenario", {"latency", "loss", "fifo", "bandwidth"}, "links = { ... }"},
        {"scenario", {"think", "hold", "entries"}, "workload = lock_clients { ... }"},
        {"p:attach", {"size", "words", "length"}, "channel.shared_memory { words = 100 }"},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(homes); i++) {
        if (strcmp(table, homes[i].table) == 0 && is_known(key, homes[i].keys)) {
            return homes[i].home;
        }
    }
    return NULL;
}

static void fail_key(const reader *r, const wrong_key *wrong, const char *const *keys, bool lists)
{
    char hint[96] = "", list[KEYS_SIZE] = "", found[128], table[80];
    bool is_option = strchr(r->name, ':') != NULL, is_number = wrong->name[0] == '[';
    const char *kind = is_option ? "option" : is_number ? "entry" : "key";
    int line =
        wrong->at == SOURCE_NOWHERE ? r->line : source_line(&script_of(r->L)->text, wrong->at);
    snprintf(table, sizeof table, is_option ? "of %.60s()" : "in %.60s { ... }", r->name);
    const char *name = wrong->name;
    if (!is_number) {
        name = quote(wrong->name, strlen(wrong->name), found);
        found[0] = found[strlen(found) - 1] = '\'';
    }
    const bool follows_gap =
        lists && is_number && strchr("123456789", name[1]) && strcmp(name, "[1]") != 0;
    const bool has_keys = keys && keys[0];
    if (!has_keys || follows_gap) {
        fail_at(r->L, line, "unknown %s %s %s%s%s", kind, name, table,
                has_keys ? ""
                : lists  ? ", which is a list"
                         : ", which has no keys",
                follows_gap ? "; an earlier entry is nil or missing, and that ends a list" : "");
    }
    if (home_of(r->name, wrong->name)) {
        fail_at(r->L, line, "unknown %s %s %s; it belongs in %s", kind, name, table,
                home_of(r->name, wrong->name));
    }
    if (wrong->is_name && did_you_mean(wrong->name, keys, hint)[0]) {
        fail_at(r->L, line, "unknown %s %s %s%s", kind, name, table, hint);
    }
    list_keys(keys, list);
    fail_at(r->L, line, "unknown %s %s %s; the %s are %s", kind, name, table,
            is_option ? "options" : "keys", list);
}

/* Does the table on top of the stack have only functions, with other names than `keys`? */
static bool has_only_methods(lua_State *L, const char *const *keys)
{
    for (lua_pushnil(L); lua_next(L, -2); lua_pop(L, 1)) {
        sandbox_charge(L, 2);
        const char *name = lua_type(L, -2) == LUA_TSTRING ? string_at(L, -2) : NULL;
        if (name == NULL || is_known(name, keys) ||
            (!lua_isfunction(L, -1) && !g_str_has_prefix(name, "__"))) {
            return false;
        }
    }
    return true;
}

bool table_inherits_values(lua_State *L, int index, const char *const *keys)
{
    enum { CLASSES_MAX = 16 }; /* a class can inherit from itself */
    int top = lua_gettop(L);
    bool inherits = false;
    luaL_checkstack(L, CLASSES_MAX + 8, "classes");
    lua_pushvalue(L, index);
    for (int n = 1; !inherits && luaL_getmetafield(L, -1, "__index") != LUA_TNIL; n++) {
        if (lua_tocfunction(L, -1) == value_get_missing_of_list) {
            break;
        }
        sandbox_open_constant(L, -1);
        inherits = n == CLASSES_MAX || !lua_istable(L, -1) || !has_only_methods(L, keys);
    }
    lua_settop(L, top);
    return inherits;
}

void table_refuse_inherited(lua_State *L, int index, int line, const char *name)
{
    if (luaL_getmetafield(L, index, SERVICE_NAME_KEY) != LUA_TNIL) {
        const char *service = luaL_tolstring(L, -1, NULL);
        fail_at(L, line,
                "%.60s is %.60s, the table of all algorithms of this service; write \"%.60s\" with "
                "quotation marks for the service, or %.60s.NAME { } for an algorithm",
                name, service, service, service);
    }
    if (luaL_getmetafield(L, index, "__index") != LUA_TNIL) {
        fail_at(L, line,
                "the table for %.60s inherits values through __index, which dasim does not read; "
                "copy them into the table",
                name);
    }
}

void table_refuse_hidden_values(lua_State *L, int index, int line, const char *name)
{
    if (table_inherits_values(L, index, NULL)) {
        table_refuse_inherited(L, index, line, name);
    }
}

static void copy_deeply(lua_State *L, int depth)
{
    int from = lua_gettop(L);
    if (!lua_istable(L, from) || depth == 0) {
        return;
    }
    luaL_checkstack(L, 8, "nested tables");
    lua_newtable(L);
    for (lua_pushnil(L); lua_next(L, from);) {
        sandbox_charge(L, 4);
        copy_deeply(L, depth - 1);
        lua_pushvalue(L, -2);
        lua_insert(L, -2);
        lua_rawset(L, from + 1);
    }
    if (lua_getmetatable(L, from)) {
        lua_setmetatable(L, -2);
    }
    lua_remove(L, from);
}

int table_keep_copy(lua_State *L, int index)
{
    enum { DEPTH_MAX = 8 }; /* a table can contain itself */
    lua_pushvalue(L, index);
    copy_deeply(L, DEPTH_MAX);
    return luaL_ref(L, LUA_REGISTRYINDEX);
}

static void check_keys(const reader *r, const char *const *keys, bool lists)
{
    lua_State *L = r->L;
    if (!lists || table_inherits_values(L, r->table, keys)) {
        table_refuse_inherited(L, r->table, r->line, r->name);
    }
    lua_Integer length = 0;
    while (lists && lua_rawgeti(L, r->table, length + 1) != LUA_TNIL) {
        length++;
        lua_pop(L, 1);
        sandbox_charge(L, 2);
    }
    lua_pop(L, lists ? 1 : 0);
    wrong_key first = {.at = SOURCE_NOWHERE}, other;
    int found = 0;
    for (lua_pushnil(L); lua_next(L, r->table); lua_pop(L, 1)) {
        sandbox_charge(L, 2);
        if (key_is_fine(r, keys, lists, length, &other)) {
            continue;
        }
        if (found == 0 || comes_before(&other, &first)) {
            first = other;
        }
        if (++found == WRONG_MAX) {
            break; /* it takes time to find the position of each key */
        }
    }
    if (found > 0) {
        fail_key(r, &first, keys, lists);
    }
}

reader reader_of_argument(lua_State *L, int index, const char *function, const char *const *keys,
                          bool lists)
{
    bool is_method = strchr(function, ':') != NULL; /* its argument 1 is the process */
    location p = argument_of(L, function, index - is_method);
    if (lua_type(L, index) != LUA_TTABLE && index > 1 && keys && keys[0]) {
        fail_value(L, index, &p, "", "a table of options, such as { %s = ... }", keys[0]);
    }
    if (lua_type(L, index) != LUA_TTABLE) {
        fail_value(L, index, &p, "", "a table: %s { ... }", function);
    }
    luaL_checkstack(L, 20, "too many values");
    sandbox_open_constant(L, index);
    reader r = {L, lua_absindex(L, index), p.line, SOURCE_NOWHERE, function};
    if (!script_of(L)->loaded) { /* during the run, the line of the call is enough */
        r.inside = source_table(&script_of(L)->text, p.line, function);
    }
    check_keys(&r, keys, lists);
    return r;
}

reader reader_of_any_keys(lua_State *L, int index, const location *p, const char *name)
{
    reader r = {L, lua_absindex(L, index), p->line, SOURCE_NOWHERE, name};
    if (p->table && p->table->inside != SOURCE_NOWHERE) {
        const source *text = &script_of(L)->text;
        size_t at = p->name ? source_key(text, p->table->inside, p->name)
                            : source_entry(text, p->table->inside, p->number);
        r.line = at == SOURCE_NOWHERE ? p->line : source_line(text, at);
        r.inside = source_inside(text, at);
    }
    return r;
}

reader reader_of_value(lua_State *L, int index, const location *p, const char *const *keys,
                       bool lists)
{
    const char *name = p->name ? p->name : p->table->name;
    if (lua_type(L, index) != LUA_TTABLE) {
        fail_value(L, index, p, "", "a table { ... }");
    }
    luaL_checkstack(L, 20, "too many values");
    sandbox_open_constant(L, index);
    reader r = reader_of_any_keys(L, index, p, name);
    check_keys(&r, keys, lists);
    return r;
}

bool reader_get(const reader *r, const char *key, location *p)
{
    *p = (location){.table = r, .name = key, .line = r->line};
    lua_pushstring(r->L, key);
    if (lua_rawget(r->L, r->table) == LUA_TNIL) {
        lua_pop(r->L, 1);
        return false;
    }
    sandbox_open_constant(r->L, -1);
    return true;
}

void reader_need(const reader *r, const char *key, const char *example, location *p)
{
    if (!reader_get(r, key, p)) {
        fail_at(r->L, r->line, "%.60s { ... } needs %s, for example %s", r->name, key, example);
    }
}

bool reader_entry(const reader *r, size_t number, location *p)
{
    *p = (location){.table = r, .number = number, .line = r->line};
    if (lua_rawgeti(r->L, r->table, (lua_Integer)number) == LUA_TNIL) {
        lua_pop(r->L, 1);
        return false;
    }
    sandbox_open_constant(r->L, -1);
    return true;
}

void read_integer(const reader *r, const char *key, int64_t min, int64_t max, int64_t *value)
{
    location p;
    if (reader_get(r, key, &p)) {
        *value = take_integer(r->L, -1, &p, min, max);
        lua_pop(r->L, 1);
    }
}

void read_duration(const reader *r, const char *key, int64_t *value)
{
    location p;
    if (reader_get(r, key, &p)) {
        *value = take_duration(r->L, -1, &p);
        lua_pop(r->L, 1);
    }
}

void read_probability(const reader *r, const char *key, uint64_t *value)
{
    location p;
    if (reader_get(r, key, &p)) {
        *value = take_probability(r->L, -1, &p);
        lua_pop(r->L, 1);
    }
}

void read_switch(const reader *r, const char *key, bool *value)
{
    location p;
    if (reader_get(r, key, &p)) {
        *value = take_switch(r->L, -1, &p);
        lua_pop(r->L, 1);
    }
}

bool read_distribution(const reader *r, const char *key, dimension d, bool negative,
                       distribution *value)
{
    location p;
    if (!reader_get(r, key, &p)) {
        return false;
    }
    take_distribution(r->L, -1, &p, d, negative, value);
    lua_pop(r->L, 1);
    return true;
}
