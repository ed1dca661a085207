/* What will the script do with the result of the C function that runs now? The next instructions of
 * its caller show it. */
#include "sandbox/sandbox_internal.h"

#include "sandbox/lua_layout.h"
#include "sandbox/opcodes.h"

/* NULL if the function is written in C. */
static const uint32_t *next_instruction(lua_State *lua, lua_Debug *call)
{
    lua_getinfo(lua, "f", call);
    const bool is_lua = !lua_iscfunction(lua, -1);
    lua_pop(lua, 1);
    return is_lua ? ((const lua_frame *)(const void *)call->i_ci)->next_instruction : NULL;
}

/* The operands of `..` stand in consecutive registers, which only `..` reads. The instructions
 * before it compute the further operands, in higher registers. */
bool sandbox_result_becomes_text(lua_State *lua)
{
    lua_Debug caller;
    const uint32_t *next = lua_getstack(lua, 1, &caller) ? next_instruction(lua, &caller) : NULL;
    if (next == NULL || instruction_decode(next[-1]).operation != OP_MMBIN) {
        return false;
    }
    for (const uint32_t result = instruction_decode(next[-2]).a;; next++) {
        const decoded i = instruction_decode(*next);
        bool is_metamethod = i.operation >= OP_MMBIN && i.operation <= OP_MMBINK;
        bool computes = (i.operation <= OP_GETFIELD && i.operation != OP_SETUPVAL) ||
                        (i.operation >= OP_SELF && i.operation <= OP_CONCAT) ||
                        i.operation == OP_CALL;
        if (!is_metamethod && !(computes && i.a > result)) {
            return i.operation == OP_CONCAT;
        }
    }
}

/* C of a call is 1 + the number of its results. */
static bool is_statement(decoded i)
{
    return i.operation == OP_CALL && i.c == 1;
}

/* assert(f()) or assert(f(), "text"), as a statement. */
static bool is_only_asserted(lua_State *lua, const lua_Debug *caller, const uint32_t *next)
{
    const decoded call = instruction_decode(next[-1]);
    const decoded outer =
        instruction_decode(next[instruction_decode(*next).operation == OP_LOADK ? 1 : 0]);
    if (call.operation != OP_CALL || !is_statement(outer) || outer.a + 1 != call.a) {
        return false;
    }
    const lua_value *registers = ((const lua_frame *)(const void *)caller->i_ci)->function + 1;
    return registers[outer.a].type == TYPE_C_FUNCTION &&
           registers[outer.a].as.function == sandbox_of(lua)->assertion;
}

bool sandbox_result_is_used(lua_State *lua)
{
    lua_Debug caller;
    for (int level = 1; lua_getstack(lua, level, &caller); level++) {
        const uint32_t *next = next_instruction(lua, &caller);
        if (next == NULL) {
            return true;
        }
        if (instruction_decode(next[-1]).operation != OP_TAILCALL) {
            return !is_statement(instruction_decode(next[-1])) &&
                   !is_only_asserted(lua, &caller, next);
        }
    }
    return false;
}
