/*
 * For Lua, { value = nil } is the same as {}. To distinguish a value that is nil by mistake from
 * one that is left out, the sandbox remembers the last nil that was assigned to a new field of a
 * table.
 */
#ifndef DASIM_SANDBOX_NIL_FIELDS_H
#define DASIM_SANDBOX_NIL_FIELDS_H

#include "sandbox/sandbox.h"

/* Begins or ends this. Both forget the last assignment. */
void sandbox_watch_nil_fields(sandbox *s, bool watches);
/* Was it to this field of the table at `index`? */
bool sandbox_is_nil_field(lua_State *lua, int index, const char *name);

#endif
