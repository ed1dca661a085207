/*
 * Functions that Lua calls, as the linker names their replacements and the originals.
 */
#ifndef DASIM_SANDBOX_LUA_WRAPS_H
#define DASIM_SANDBOX_LUA_WRAPS_H

#include "sandbox/lua_layout.h"
#include "sandbox/sandbox_internal.h"

struct lua_string; /* TString */

unsigned __wrap_luaS_hash(const char *text, size_t size, unsigned seed);
unsigned luaS_hash(const char *text, size_t size, unsigned seed);
double __wrap_pow(double x, double y);
void __wrap_luaO_tostring(lua_State *lua, struct lua_value *value);
void luaO_tostring(lua_State *lua, struct lua_value *value);

double __wrap_fmod(double x, double y);
size_t __wrap_luaO_str2num(const char *text, struct lua_value *value);
size_t luaO_str2num(const char *text, struct lua_value *value);
int __wrap_memcmp(const void *a, const void *b, size_t size);
int __wrap_strcoll(const char *a, const char *b);
const struct lua_value *__wrap_luaT_gettm(struct lua_table *events, int event,
                                          struct lua_string *name);
const struct lua_value *luaT_gettm(struct lua_table *events, int event, struct lua_string *name);
void __wrap_luaT_getvarargs(lua_State *lua, struct lua_call *call, struct lua_value *where,
                            int wanted);
void luaT_getvarargs(lua_State *lua, struct lua_call *call, struct lua_value *where, int wanted);
const struct lua_value *__wrap_luaT_gettmbyobj(lua_State *lua, const struct lua_value *object,
                                               int event);
const struct lua_value *luaT_gettmbyobj(lua_State *lua, const struct lua_value *object, int event);
void __wrap_luaD_poscall(lua_State *lua, struct lua_call *call, int results);
void luaD_poscall(lua_State *lua, struct lua_call *call, int results);
int __wrap_luaH_next(lua_State *lua, struct lua_table *table, struct lua_value *key);
int luaH_next(lua_State *lua, struct lua_table *table, struct lua_value *key);
void __wrap_luaC_checkfinalizer(lua_State *lua, void *object, struct lua_table *events);
void luaC_checkfinalizer(lua_State *lua, void *object, struct lua_table *events);
void *__wrap_luaM_malloc_(lua_State *lua, size_t size, int type);
void *luaM_malloc_(lua_State *lua, size_t size, int type);
void __wrap_luaH_finishset(lua_State *lua, struct lua_table *table, const struct lua_value *key,
                           const struct lua_value *slot, struct lua_value *value);
void luaH_finishset(lua_State *lua, struct lua_table *table, const struct lua_value *key,
                    const struct lua_value *slot, struct lua_value *value);
void __wrap_luaH_set(lua_State *lua, struct lua_table *table, const struct lua_value *key,
                     struct lua_value *value);
void luaH_set(lua_State *lua, struct lua_table *table, const struct lua_value *key,
              struct lua_value *value);
const struct lua_value *luaH_get(struct lua_table *table, const struct lua_value *key);
int __wrap_luaG_traceexec(lua_State *lua, const uint32_t *next);
int luaG_traceexec(lua_State *lua, const uint32_t *next);
void luaG_runerror(lua_State *lua, const char *format, ...);
const struct lua_value *luaH_getint(struct lua_table *table, lua_Integer key);
unsigned luaH_realasize(const struct lua_table *table);
void luaH_resize(lua_State *lua, struct lua_table *table, unsigned array_size, unsigned hash_size);

/* object_keys.c. Call it before table[key] = value. Returns true if it has moved the entries of the
 * table. It can raise the error of a limit. */
bool object_keys_make_room(lua_State *lua, lua_table *table, const lua_value *key,
                           const lua_value *value);

#endif
