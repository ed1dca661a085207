/*
 * Tables with keys that are objects, such as `seen[message] = true`. The hash of such a key is its
 * address. Lua rebuilds a table when it finds no free entry, and the addresses decide whether a new
 * key can use the entry of a removed one. So the time of a rebuild would differ between processes,
 * and with it the units and the memory of a script, and the length of a list with holes.
 *
 * This file rebuilds such a table before Lua can: as soon as the new keys could have used up its
 * free entries. That depends only on the number of these keys.
 */
#include "sandbox/lua_wraps.h"

static bool is_nil(const lua_value *value)
{
    return (value->type & 0x0f) == LUA_TNIL;
}

static bool is_hashed_by_address(const lua_value *key)
{
    const int type = key->type & 0x0f;
    return type != LUA_TNIL && type != LUA_TBOOLEAN && type != LUA_TNUMBER && type != LUA_TSTRING;
}

/* Moves the end of a list from the hash part to the array part, as Lua does. Returns the number of
 * entries in the hash part that are free afterwards, at least 1. */
static size_t rebuild(lua_State *lua, lua_table *table)
{
    size_t keys = 0;
    for (size_t i = 0; i < (size_t)1 << table->log_size; i++)
        keys += (table->nodes[i].type & 0x0f) != LUA_TNIL;
    const unsigned array_size = luaH_realasize(table);
    unsigned length = array_size;
    while (!is_nil(luaH_getint(table, 1)) && !is_nil(luaH_getint(table, (lua_Integer)length + 1)))
        length++;
    keys -= length - array_size;
    const size_t wanted = MAX(keys + 1, MIN(keys + keys / 2 + 2, (size_t)SANDBOX_KEYS_MAX));
    luaH_resize(lua, table, length > array_size ? MAX(length, 2 * array_size) : array_size,
                (unsigned)wanted);
    return ((size_t)1 << table->log_size) - keys;
}

bool object_keys_make_room(lua_State *lua, lua_table *table, const lua_value *key,
                           const lua_value *value)
{
    const bool has_objects = table->flags & TABLE_HAS_OBJECT_KEYS;
    if (!(has_objects || is_hashed_by_address(key)) || is_nil(value) ||
        !is_nil(luaH_get(table, key)))
        return false;
    map *free_entries = &sandbox_of(lua)->free_entries;
    int64_t count = 0;
    if (has_objects)
        map_get(free_entries, (uintptr_t)table, &count);
    map_put(free_entries, (uintptr_t)table, (count > 0 ? count : (int64_t)rebuild(lua, table)) - 1);
    table->flags |= TABLE_HAS_OBJECT_KEYS;
    return count == 0;
}
